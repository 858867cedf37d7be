//! [`KeyOccurrence`], a fixed-size summary of one key's records on one partition.
//!
//! It keeps the number of records, the first and the last record's offset and timestamp, and what
//! later stages need to know about tombstones and pauses. The records themselves are not kept.
//!
//! A *label* is the value by which the user groups records, such as a header or the hour. A
//! *tombstone* is a record without a value, which deletes its key in a compacted topic.

use std::cmp::Ordering;
use std::num::NonZeroI64;

use crate::records::RecordMetadata;

/// One minute, in milliseconds.
pub(crate) const MINUTE_MILLIS: i64 = 60_000;

/// The records of one key on one partition, with one label.
///
/// Every kept key has at least one occurrence, so this struct is as small as possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyOccurrence {
    /// The partition.
    pub partition: u32,
    /// The records' label, as an index into
    /// [`ObservedTopic::labels`](super::ObservedTopic::labels).
    pub label: Option<u32>,
    /// The number of records.
    pub records: u64,
    first: PackedPosition,
    last: PackedPosition,
    /// Whether the last record is a tombstone, or `None` if the input does not say.
    last_is_tombstone: Option<bool>,
    /// Whether any of the records is a tombstone.
    pub(crate) has_tombstone: bool,
    /// The longest time between two consecutive records, rounded up. `u16::MAX` means unbounded.
    /// The unit is minutes so that the field fits into the struct's padding.
    longest_pause_minutes: u16,
}

impl KeyOccurrence {
    /// Creates an occurrence of a number of `records` that have the same metadata.
    pub(crate) fn new(partition: u32, records: u64, metadata: RecordMetadata) -> Self {
        let position = PackedPosition::new(metadata);
        Self {
            partition,
            label: metadata.label,
            records,
            first: position,
            last: position,
            last_is_tombstone: metadata.tombstone,
            has_tombstone: metadata.tombstone == Some(true),
            longest_pause_minutes: 0,
        }
    }

    /// Returns a copy that has the same offsets and times, but adds nothing to a count of records.
    #[inline]
    pub(crate) const fn without_weight(&self) -> Self {
        Self { records: 0, ..*self }
    }

    /// Returns the offset and the timestamp of the first record, as far as the input has them.
    pub fn first(&self) -> RecordMetadata {
        self.first.to_metadata(self.label)
    }

    /// Returns the offset and the timestamp of the last record, and whether it is a tombstone, as
    /// far as the input has them.
    pub fn last(&self) -> RecordMetadata {
        RecordMetadata { tombstone: self.last_is_tombstone, ..self.last.to_metadata(self.label) }
    }

    /// Returns whether a key's occurrences are on more than one partition.
    pub(crate) fn spans_partitions(occurrences: &[Self]) -> bool {
        let [first, others @ ..] = occurrences else { return false };
        others.iter().any(|other| other.partition != first.partition)
    }

    /// Merges a key's occurrences into one per partition, regardless of their labels, and returns
    /// them in the order of the partitions.
    pub(crate) fn merge_by_partition(occurrences: &[Self]) -> Vec<Self> {
        let mut merged = occurrences.to_vec();
        merged.sort_by_key(|occurrence| occurrence.partition);
        merged.dedup_by(|next, kept| {
            let is_same_partition = next.partition == kept.partition;
            if is_same_partition {
                kept.merge(next);
            }
            is_same_partition
        });
        merged
    }

    /// Compares the time of the newest tombstone with that of the newest value, among the last
    /// records of the occurrences. `Greater` means that the tombstone is newer.
    ///
    /// Returns `Equal` if a timestamp is missing, or if it is not known whether a tombstone is the
    /// last record of its partition. Returns `None` unless there are both a tombstone and a value.
    pub(crate) fn compare_tombstone_to_value(occurrences: &[Self]) -> Option<Ordering> {
        if occurrences
            .iter()
            .any(|occurrence| occurrence.has_tombstone && occurrence.last_is_tombstone.is_none())
        {
            return Some(Ordering::Equal);
        }
        let newest_timestamp = |is_tombstone: bool| {
            occurrences
                .iter()
                .filter(|occurrence| occurrence.last_is_tombstone == Some(is_tombstone))
                .map(|occurrence| occurrence.last().timestamp)
                .reduce(|left, right| Some(left?.max(right?)))
        };
        match (newest_timestamp(true)?, newest_timestamp(false)?) {
            (Some(tombstone_time), Some(value_time)) => Some(tombstone_time.cmp(&value_time)),
            _ => Some(Ordering::Equal),
        }
    }

    /// Adds the records of another occurrence of the same key and partition. Apart from their
    /// number, only the first and the last record are taken into account.
    pub(crate) fn merge(&mut self, other: &Self) {
        self.add(other.records, other.first());
        // This adds no records, and only extends the range of offsets and timestamps.
        self.add(0, other.last());
    }

    /// Adds a number of `records` that have the same metadata. Records may arrive in any order.
    pub(super) fn add(&mut self, records: u64, metadata: RecordMetadata) {
        self.records = self.records.saturating_add(records);
        self.has_tombstone |= metadata.tombstone == Some(true);

        // If neither offsets nor timestamps order two records, the order of the input does.
        if metadata.is_before(&self.first()) {
            self.update_longest_pause(self.first(), metadata);
            self.first = PackedPosition::new(metadata);
        }
        if !metadata.is_before(&self.last()) {
            self.set_last(metadata);
        }
    }

    /// Makes a record the last one, without counting it.
    #[inline]
    pub(super) fn set_last(&mut self, metadata: RecordMetadata) {
        self.update_longest_pause(self.last(), metadata);
        self.last = PackedPosition::new(metadata);
        self.last_is_tombstone = metadata.tombstone;
    }

    /// Returns an upper bound for the longest time between two consecutive records, in
    /// milliseconds.
    pub(super) fn longest_pause(&self) -> i64 {
        match self.longest_pause_minutes {
            u16::MAX => i64::MAX,
            minutes => i64::from(minutes) * MINUTE_MILLIS,
        }
    }

    /// Takes into account the pause between a newly added record and its known neighbor.
    fn update_longest_pause(&mut self, neighbor: RecordMetadata, added: RecordMetadata) {
        if let (Some(neighbor_time), Some(added_time)) = (neighbor.timestamp, added.timestamp) {
            let minutes = neighbor_time.abs_diff(added_time).div_ceil(MINUTE_MILLIS.unsigned_abs());
            let minutes = u16::try_from(minutes).unwrap_or(u16::MAX);
            self.longest_pause_minutes = self.longest_pause_minutes.max(minutes);
        }
    }
}

/// Returns each occurrence of each key, with the key.
pub(super) fn flatten_occurrences<'a>(
    keys: impl Iterator<Item = (&'a [u8], &'a [KeyOccurrence])> + Clone,
) -> impl Iterator<Item = (&'a [u8], &'a KeyOccurrence)> + Clone {
    keys.flat_map(|(key, occurrences)| occurrences.iter().map(move |occurrence| (key, occurrence)))
}

/// An optional offset and an optional timestamp in 16 bytes, half the size of two `Option<i64>`s.
///
/// Each number is stored with its sign bit flipped. That turns `i64::MIN`, which no record has,
/// into the zero that `Option<NonZeroI64>` uses for `None`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PackedPosition {
    offset: Option<NonZeroI64>,
    timestamp: Option<NonZeroI64>,
}

impl PackedPosition {
    fn new(metadata: RecordMetadata) -> Self {
        let pack = |number: i64| NonZeroI64::new(number ^ i64::MIN);
        Self {
            offset: metadata.offset.and_then(pack),
            timestamp: metadata.timestamp.and_then(pack),
        }
    }

    fn to_metadata(self, label: Option<u32>) -> RecordMetadata {
        let unpack = |packed: NonZeroI64| packed.get() ^ i64::MIN;
        RecordMetadata {
            offset: self.offset.map(unpack),
            timestamp: self.timestamp.map(unpack),
            label,
            value_bytes: None,
            tombstone: None,
            logged_key_doubt: None,
            is_key_lost: false,
        }
    }
}
