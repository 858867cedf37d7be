use std::cmp::Ordering;
use std::num::NonZeroI64;
use std::ops::Deref;

use super::period::MINUTE_MILLIS;
use crate::records::RecordMetadata;

/// The records of one key on one partition, with one label.
///
/// There is one for each key that is kept, so it is as small as possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyOccurrence {
    /// The partition.
    pub partition: u32,
    /// The records' label, as an index of [`ObservedTopic::labels`](super::ObservedTopic::labels).
    pub label: Option<u32>,
    /// How many records.
    pub records: u64,
    first: Position,
    last: Position,
    last_is_tombstone: Option<bool>,
    /// Whether any of the records is a tombstone.
    pub(crate) has_tombstone: bool,
    /// The longest time between two of the records, rounded up. Minutes fit into the struct's padding.
    pause_minutes: u16,
}

/// An offset and a timestamp. The smallest number, which no record has, stands for none.
type Position = [Option<NonZeroI64>; 2];

impl KeyOccurrence {
    pub(crate) fn new(partition: u32, records: u64, log: RecordMetadata) -> Self {
        let (first, last) = (position(log), position(log));
        Self {
            partition,
            label: log.label,
            records,
            first,
            last,
            last_is_tombstone: log.tombstone,
            has_tombstone: log.tombstone == Some(true),
            pause_minutes: 0,
        }
    }

    /// Returns the offset and the time of the first record in the log, as far as the input has them.
    pub fn first(&self) -> RecordMetadata {
        self.entry(self.first)
    }

    /// Returns the same for the last record, and whether it is a tombstone.
    pub fn last(&self) -> RecordMetadata {
        RecordMetadata { tombstone: self.last_is_tombstone, ..self.entry(self.last) }
    }

    /// Returns whether the records of a key are on more than one partition.
    pub(crate) fn spans_partitions(all: &[Self]) -> bool {
        all.iter().any(|seen| all.first().is_some_and(|first| first.partition != seen.partition))
    }

    /// Returns the records of a key with one entry per partition, whatever their labels.
    pub(crate) fn merge_by_partition(all: &[Self]) -> Vec<Self> {
        let mut places = all.to_vec();
        places.sort_by_key(|on| on.partition);
        places.dedup_by(|next, on| {
            let is_same = next.partition == on.partition;
            if is_same {
                on.merge(next);
            }
            is_same
        });
        places
    }

    /// Compares the time of the newest tombstone with that of the newest value, among the last records of
    /// these places. A missing time makes them equal. Returns `None` unless there are both.
    pub(crate) fn compare_tombstone_to_value(places: &[Self]) -> Option<Ordering> {
        let newest = |is_tombstone| {
            let lasts = places.iter().filter(|on| on.last_is_tombstone == Some(is_tombstone));
            lasts.map(|on| on.last().timestamp).reduce(|one, other| Some(one?.max(other?)))
        };
        let times = newest(true)?.zip(newest(false)?);
        Some(times.map_or(Ordering::Equal, |(delete, value)| delete.cmp(&value)))
    }

    /// Adds more records of the same key and partition.
    pub(crate) fn merge(&mut self, other: &Self) {
        self.add(other.records, other.first());
        self.add(0, other.last());
    }

    pub(super) fn add(&mut self, records: u64, log: RecordMetadata) {
        self.records = self.records.saturating_add(records);
        self.has_tombstone |= log.tombstone == Some(true);
        // Where neither offsets nor timestamps order two records, the order of the input does.
        if log.is_before(&self.first()) {
            self.add_pause(self.first(), log);
            self.first = position(log);
        }
        if !log.is_before(&self.last()) {
            self.add_pause(self.last(), log);
            (self.last, self.last_is_tombstone) = (position(log), log.tombstone);
        }
    }

    /// Returns an upper bound for the longest time between two of the records, in milliseconds.
    pub(super) fn longest_pause(&self) -> i64 {
        match self.pause_minutes {
            u16::MAX => i64::MAX,
            minutes => i64::from(minutes) * MINUTE_MILLIS,
        }
    }

    fn add_pause(&mut self, one: RecordMetadata, other: RecordMetadata) {
        if let Some((one, other)) = one.timestamp.zip(other.timestamp) {
            let minutes = one.abs_diff(other).div_ceil(MINUTE_MILLIS.unsigned_abs());
            self.pause_minutes = self.pause_minutes.max(minutes.try_into().unwrap_or(u16::MAX));
        }
    }

    fn entry(&self, [offset, timestamp]: Position) -> RecordMetadata {
        let read = |number: NonZeroI64| number.get() ^ i64::MIN;
        let (offset, timestamp) = (offset.map(read), timestamp.map(read));
        RecordMetadata { offset, timestamp, label: self.label, value_bytes: None, tombstone: None }
    }
}

/// The [`KeyOccurrence`] of one key. Most keys have one, which needs no memory of its own.
#[derive(Clone)]
pub(super) enum SeenList {
    One(KeyOccurrence),
    Others(Vec<KeyOccurrence>),
}

impl SeenList {
    #[inline]
    pub(super) fn as_slice(&self) -> &[KeyOccurrence] {
        match self {
            Self::One(one) => std::slice::from_ref(one),
            Self::Others(all) => all,
        }
    }

    #[inline]
    pub(super) fn as_mut_slice(&mut self) -> &mut [KeyOccurrence] {
        match self {
            Self::One(one) => std::slice::from_mut(one),
            Self::Others(all) => all,
        }
    }

    #[inline]
    pub(super) fn push(&mut self, seen: KeyOccurrence) {
        match self {
            Self::Others(all) if all.is_empty() => *self = Self::One(seen),
            Self::Others(all) => all.push(seen),
            Self::One(first) => *self = Self::Others(vec![*first, seen]),
        }
    }

    #[inline]
    pub(super) fn heap_bytes(&self) -> usize {
        match self {
            Self::One(_) => 0,
            Self::Others(all) => all.capacity() * size_of::<KeyOccurrence>(),
        }
    }
}

impl Default for SeenList {
    fn default() -> Self {
        Self::Others(Vec::new())
    }
}

impl Deref for SeenList {
    type Target = [KeyOccurrence];

    #[inline]
    fn deref(&self) -> &[KeyOccurrence] {
        self.as_slice()
    }
}

fn position(log: RecordMetadata) -> Position {
    let kept = |number: i64| NonZeroI64::new(number ^ i64::MIN);
    [log.offset.and_then(kept), log.timestamp.and_then(kept)]
}

/// The partitions that some records are on.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum PartitionSpread {
    #[default]
    Empty,
    One(u32),
    Several,
}

impl PartitionSpread {
    pub(crate) fn add(&mut self, partition: u32) {
        let one = Self::One(partition);
        *self = if [Self::Empty, one].contains(self) { one } else { Self::Several };
    }

    /// Returns the partition if there is exactly one.
    pub(super) const fn only(self) -> Option<u32> {
        match self {
            Self::One(partition) => Some(partition),
            Self::Empty | Self::Several => None,
        }
    }
}
