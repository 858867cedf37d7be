//! The smallest and the largest of a set of keys, which a sample of them rarely has.
//!
//! Keys are ordered as numbers are: a shorter key is smaller. The bytes of equally long keys are
//! compared from their start, and for little-endian numbers also from their end.

use std::cmp::Ordering;

type Order = fn(&[u8], &[u8]) -> Ordering;

const ORDERS: [Order; 2] = [
    |one, other| (one.len(), one).cmp(&(other.len(), other)),
    |one, other| one.len().cmp(&other.len()).then_with(|| one.iter().rev().cmp(other.iter().rev())),
];

/// The smallest and the largest key in each of the [`ORDERS`].
#[derive(Clone)]
pub(crate) struct Extremes([[Vec<u8>; 2]; ORDERS.len()]);

impl Extremes {
    pub(super) fn new(first_key: &[u8]) -> Self {
        Self(ORDERS.map(|_| [first_key.to_vec(), first_key.to_vec()]))
    }

    #[inline]
    pub(super) fn add(&mut self, key: &[u8]) {
        for (order, [smallest, largest]) in ORDERS.iter().zip(&mut self.0) {
            if order(key, largest).is_gt() {
                key.clone_into(largest);
            } else if order(key, smallest).is_lt() {
                key.clone_into(smallest);
            }
        }
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &[u8]> {
        self.0.iter().flatten().map(Vec::as_slice)
    }

    /// Returns whether `key` may be one of the keys that were added.
    pub(crate) fn enclose(&self, key: &[u8]) -> bool {
        ORDERS.iter().zip(&self.0).all(|(order, [smallest, largest])| {
            order(key, smallest).is_ge() && order(key, largest).is_le()
        })
    }
}
