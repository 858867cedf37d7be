use crate::PartitionCount;

/// A topic's partitions as a client sees them at one moment: how many, and which have a leader.
///
/// A [`PartitionCount`] stands for all of them, in ascending order. If the client has another
/// order, like Java, pass its list: [`java_partition_order`](super::java_partition_order).
///
/// ```
/// use copartition::{PartitionCount, assign::{Partitions, RoundRobin}};
///
/// let n = PartitionCount::try_from(4)?;
/// let mut assigner = RoundRobin::new();
/// assert_eq!(assigner.partition(Partitions::all(n)), 0);
/// assert_eq!(assigner.partition(n), 1);
/// // Partition 1 has lost its leader: two of three are passed, 3 is next.
/// assert_eq!(assigner.partition(Partitions::available(n, &[0, 2, 3])), 3);
/// // None has one: Java takes the number itself.
/// assert_eq!(assigner.partition(Partitions::available(n, &[])), 3);
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Partitions<'a> {
    n: PartitionCount,
    available: Option<&'a [u32]>,
    in_rack: &'a [u32],
}

impl<'a> Partitions<'a> {
    /// All `n` partitions have a leader; their order is ascending.
    pub const fn all(n: PartitionCount) -> Self {
        Self { n, available: None, in_rack: &[] }
    }

    /// Only these of the `n` partitions have a leader: distinct ids below `n`, in the client's own
    /// order.
    ///
    /// No ids mean that none is available; the clients then choose among all `n`, ascending.
    pub const fn available(n: PartitionCount, ids: &'a [u32]) -> Self {
        Self { n, available: Some(ids), in_rack: &[] }
    }

    /// Sets the partitions whose leader is in the producer's own rack, in any order.
    ///
    /// Only [`BuiltIn`](super::BuiltIn) uses them, like kafka-clients 4.4.0 with
    /// `partitioner.rack.aware` (KIP-1123). Without ids, or without this call, racks are ignored.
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

    /// Returns whether the partition is one of those to choose from.
    pub(super) fn has_candidate(self, partition: u32) -> bool {
        match self.available {
            Some(ids) if !ids.is_empty() => ids.contains(&partition),
            _ => partition < self.n.get(),
        }
    }

    /// Returns the available partition at index `number` modulo their count; if none is available,
    /// the number modulo `n`.
    pub(super) fn choose(self, number: u32) -> u32 {
        let ids = self.available.unwrap_or_default();
        let index = (number as usize).checked_rem(ids.len());
        index.and_then(|index| ids.get(index)).copied().unwrap_or(number % self.n.get())
    }

    /// The same among those in the producer's own rack. Without racks the list is not read, since a
    /// topic may have very many partitions.
    pub(super) fn choose_in_rack(self, number: u32) -> Option<u32> {
        match self.in_rack {
            [] => None,
            in_rack => self.choose_matching(number, |id| in_rack.contains(&id)),
        }
    }

    /// The same among the available partitions other than `old`; `None` if there is none.
    pub(super) fn choose_other_than(self, number: u32, old: Option<u32>) -> Option<u32> {
        if self.available.is_some() {
            return self.choose_matching(number, |id| Some(id) != old);
        }
        // Computed, since there may be billions.
        let old = old.filter(|old| *old < self.n.get());
        let index = number.checked_rem(self.n.get() - u32::from(old.is_some()))?;
        Some(index + u32::from(old.is_some_and(|old| old <= index)))
    }

    /// The same among the available ones for which `keep` is true; `None` if there are none.
    fn choose_matching(self, number: u32, keep: impl Fn(u32) -> bool) -> Option<u32> {
        let all = 0..if self.available.is_none() { self.n.get() } else { 0 };
        let ids = self.available.unwrap_or_default().iter().copied();
        let kept = ids.chain(all).filter(|&id| keep(id));
        let index = (number as usize).checked_rem(kept.clone().count())?;
        { kept }.nth(index)
    }
}

impl From<PartitionCount> for Partitions<'_> {
    fn from(n: PartitionCount) -> Self {
        Self::all(n)
    }
}

/// Drops the sign bit of a raw draw or counter, as Java's `Utils.toPositive`.
pub(super) const fn to_positive(number: i32) -> u32 {
    number.cast_unsigned() & 0x7fff_ffff
}
