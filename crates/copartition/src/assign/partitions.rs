//! [`Partitions`], the list of partitions from which an assigner chooses.

use crate::PartitionCount;

/// A topic's partitions as a client currently sees them: their count `n`, and which of them are
/// *available*, meaning that they have a leader.
///
/// A [`PartitionCount`] converts to all partitions, in ascending order. If the client orders them
/// differently, pass its list to [`Partitions::available`]. For Java, that list is
/// [`java_partition_order`](fn@super::java_partition_order).
///
/// ```
/// use copartition::{PartitionCount, assign::{Partitions, RoundRobin}};
///
/// let n = PartitionCount::try_from(4)?;
/// let mut assigner = RoundRobin::new();
/// assert_eq!(assigner.partition(Partitions::all(n)), 0);
/// assert_eq!(assigner.partition(n), 1);
/// // Partition 1 has lost its leader: the counter is 2, and index 2 is partition 3.
/// assert_eq!(assigner.partition(Partitions::available(n, &[0, 2, 3])), 3);
/// // No partition has a leader: like Java, the assigner uses the counter modulo `n`.
/// assert_eq!(assigner.partition(Partitions::available(n, &[])), 3);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Partitions<'a> {
    n: PartitionCount,
    /// The available partitions, or `None` for all of `0 .. n`.
    available: Option<&'a [u32]>,
    /// The partitions whose leader is in the producer's rack.
    in_rack: &'a [u32],
}

impl<'a> Partitions<'a> {
    /// Creates a list in which all `n` partitions are available, in ascending order.
    pub const fn all(n: PartitionCount) -> Self {
        Self { n, available: None, in_rack: &[] }
    }

    /// Creates a list in which only `ids` are available. The ids must be distinct and below `n`, in
    /// the client's own order.
    ///
    /// If `ids` is empty, no partition is available. Clients then choose among all `n` partitions,
    /// in ascending order.
    pub const fn available(n: PartitionCount, ids: &'a [u32]) -> Self {
        Self { n, available: Some(ids), in_rack: &[] }
    }

    /// Sets the partitions whose leader is in the producer's own rack, in any order.
    ///
    /// Only [`BuiltIn`](super::BuiltIn) uses racks, like kafka-clients 4.4.0 with
    /// `partitioner.rack.aware` (KIP-1123). Racks are ignored if `ids` is empty or this method is
    /// not called.
    #[must_use]
    pub const fn in_rack(self, ids: &'a [u32]) -> Self {
        Self { in_rack: ids, ..self }
    }

    /// Returns how many partitions are available.
    pub(super) const fn available_count(self) -> usize {
        match self.available {
            Some(ids) => ids.len(),
            None => self.n.get() as usize,
        }
    }

    /// Returns the number of partitions to choose from: the available ones, or all if none is
    /// available.
    pub(super) const fn candidate_count(self) -> u32 {
        match self.available_count() {
            0 => self.n.get(),
            count => count as u32,
        }
    }

    /// Returns whether `partition` can be chosen: it is available, or it is below `n` and no
    /// partition is available.
    pub(super) fn has_candidate(self, partition: u32) -> bool {
        match self.available {
            Some(ids) if !ids.is_empty() => ids.contains(&partition),
            _ => partition < self.n.get(),
        }
    }

    /// Returns the available partition at index `number`, wrapping around at the end of the list.
    /// If no partition is available, returns `number % n`.
    pub(super) fn choose(self, number: u32) -> u32 {
        let ids = self.available.unwrap_or_default();
        // `ids` is empty both if all partitions are available and if none is. In both cases there
        // is no index, and the choice is among `0 .. n`.
        let index = (number as usize).checked_rem(ids.len());
        index.and_then(|index| ids.get(index)).copied().unwrap_or(number % self.n.get())
    }

    /// Like [`choose`](Self::choose), but only among the available partitions in the producer's
    /// rack. Returns `None` if there are none.
    ///
    /// Without racks it does not scan the list, because a topic may have very many partitions.
    pub(super) fn choose_in_rack(self, number: u32) -> Option<u32> {
        match self.in_rack {
            [] => None,
            in_rack => self.choose_matching(number, |id| in_rack.contains(&id)),
        }
    }

    /// Like [`choose`](Self::choose), but never returns `excluded`. Returns `None` if no other
    /// partition is available.
    pub(super) fn choose_other_than(self, number: u32, excluded: Option<u32>) -> Option<u32> {
        if self.available.is_some() {
            return self.choose_matching(number, |id| Some(id) != excluded);
        }

        // All of `0 .. n` are available. Use arithmetic, because `n` may be in the billions.
        match excluded {
            Some(excluded) if excluded < self.n.get() => {
                // Choose among the other `n - 1` partitions, and step over the excluded one.
                let index = number.checked_rem(self.n.get() - 1)?;
                Some(if index < excluded { index } else { index + 1 })
            }
            _ => Some(number % self.n.get()),
        }
    }

    /// Like [`choose`](Self::choose), but only among the available partitions that satisfy
    /// `predicate`. Returns `None` if there are none.
    fn choose_matching(self, number: u32, predicate: impl Fn(u32) -> bool) -> Option<u32> {
        // At most one of the list and the range has elements.
        let (ids, range) = match self.available {
            Some(ids) => (ids, 0..0),
            None => (&[][..], 0..self.n.get()),
        };
        let mut matching = ids.iter().copied().chain(range).filter(|&id| predicate(id));
        let index = (number as usize).checked_rem(matching.clone().count())?;
        matching.nth(index)
    }
}

impl From<PartitionCount> for Partitions<'_> {
    fn from(n: PartitionCount) -> Self {
        Self::all(n)
    }
}

/// Clears the sign bit of a random number or a counter, like Java's `Utils.toPositive`.
pub(super) const fn to_positive(number: i32) -> u32 {
    number.cast_unsigned() & 0x7fff_ffff
}
