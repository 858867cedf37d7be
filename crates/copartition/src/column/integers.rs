//! [`Integers`], a column of integers of any width.
//!
//! The bindings use it for numeric keys, which a [`KeyFormat`](crate::key::KeyFormat) converts to
//! key bytes, and for the indices of dictionary-encoded columns.

use alloc::borrow::Cow;
use alloc::vec::Vec;

use super::is_valid;
use crate::{Error, Validity};

/// A column of integers, in the element type that the caller's array has.
pub enum Integers<'a> {
    Int8(Cow<'a, [i8]>),
    UInt8(Cow<'a, [u8]>),
    Int16(Cow<'a, [i16]>),
    UInt16(Cow<'a, [u16]>),
    Int32(Cow<'a, [i32]>),
    UInt32(Cow<'a, [u32]>),
    Int64(Cow<'a, [i64]>),
    UInt64(Cow<'a, [u64]>),
}

/// A value that does not fit in the target type of [`Integers::convert`].
pub(super) struct OutOfRange {
    pub(super) row: usize,
    pub(super) value: i128,
}

/// Evaluates `$result` with `$values` bound to the column's elements, whatever their type.
macro_rules! with_values {
    ($integers:expr, $values:ident => $result:expr) => {
        match $integers {
            Integers::Int8($values) => $result,
            Integers::UInt8($values) => $result,
            Integers::Int16($values) => $result,
            Integers::UInt16($values) => $result,
            Integers::Int32($values) => $result,
            Integers::UInt32($values) => $result,
            Integers::Int64($values) => $result,
            Integers::UInt64($values) => $result,
        }
    };
}

impl<'a> Integers<'a> {
    /// Returns the number of rows.
    #[expect(clippy::len_without_is_empty, reason = "no binding needs `is_empty`")]
    pub fn len(&self) -> usize {
        with_values!(self, values => values.len())
    }

    /// Returns the value in `row`, or `None` if `row` is out of bounds.
    #[inline]
    pub fn get(&self, row: usize) -> Option<i128> {
        with_values!(self, values => values.get(row).copied().map(i128::from))
    }

    /// Returns a column with the value at each of `indices`. An out-of-bounds index gives 0.
    pub fn take(mut self, indices: &[u32]) -> Self {
        with_values!(&mut self, values => {
            let value_at = |&index: &u32| values.get(index as usize).copied().unwrap_or_default();
            *values = indices.iter().map(value_at).collect();
        });
        self
    }

    /// Converts the values to dictionary indices. Fails if a non-null value does not fit in a
    /// `u32`.
    pub fn into_indices(self, validity: Option<Validity<'_>>) -> Result<Cow<'a, [u32]>, Error> {
        if let Self::UInt32(indices) = self {
            return Ok(indices);
        }
        self.convert(validity).map(Cow::Owned).map_err(|OutOfRange { row, value }| {
            Error::column(format_args!("row {row} has value {value} of the dictionary"))
        })
    }

    /// Converts each value to `N`, or returns the first one that does not fit. A null row may hold
    /// any value, so it never fails, and becomes 0 if its value does not fit.
    pub(super) fn convert<N: TryFrom<i128> + Default>(
        &self,
        validity: Option<Validity<'_>>,
    ) -> Result<Vec<N>, OutOfRange> {
        let convert_row = |row| {
            let value = self.get(row).unwrap_or_default();
            match N::try_from(value) {
                Ok(converted) => Ok(converted),
                Err(_) if is_valid(validity, row) => Err(OutOfRange { row, value }),
                Err(_) => Ok(N::default()),
            }
        };
        (0..self.len()).map(convert_row).collect()
    }
}
