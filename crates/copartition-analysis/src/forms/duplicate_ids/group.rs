//! A group of keys that are written in the same way, and when its records were written.
//!
//! Duplicate ids are always reported between two groups. The times show which group is older, and
//! whether the newer group replaced it.

use std::collections::BTreeMap;

use crate::key::key_form::KeyForm;
use crate::key::spelling::Spelling;
use crate::observed::{ActivityBuilder, KeyOccurrence};

/// The most keys that one search indexes, of all groups together. This limits its memory. Beyond
/// it, the keys are sampled, and the reported counts are estimates.
pub(super) const MAX_INDEXED_KEYS: usize = 100_000;

/// A distinct key, and where its records are.
#[derive(Clone, Copy)]
pub(super) struct ObservedKey<'a> {
    pub(super) bytes: &'a [u8],
    pub(super) occurrences: &'a [KeyOccurrence],
}

/// The keys of one topic that have the same form and spelling.
#[derive(Clone, Debug)]
pub(crate) struct FormGroup {
    /// The index of the group's topic among the searched topics.
    pub(crate) topic_index: usize,
    pub(crate) form: KeyForm,
    /// How the keys depart from the plain spelling, or `None` if they have the plain spelling.
    pub(super) spelling: Option<&'static Spelling>,
    /// Whether the keys match those of another form when they are read as little-endian numbers.
    pub(super) is_little_endian: bool,
    /// The number of distinct keys. In a search by spelling, both groups get the number of spelled
    /// keys in the topic whose keys are looked up.
    pub(super) key_count: usize,
    /// The number of records that `activity`, `timestamps` and `offsets` cover.
    pub(crate) records: u64,
    pub(crate) activity: ActivityBuilder,
    /// The timestamps of the first and the last record.
    pub(crate) timestamps: Option<LogRange>,
    /// The first and the last offset on each partition.
    offsets: BTreeMap<u32, LogRange>,
}

impl FormGroup {
    /// Creates a group that has no records yet.
    pub(super) fn new(topic_index: usize, form: KeyForm, key_count: usize) -> Self {
        Self {
            topic_index,
            form,
            spelling: None,
            is_little_endian: false,
            key_count,
            records: 0,
            activity: ActivityBuilder::default(),
            timestamps: None,
            offsets: BTreeMap::new(),
        }
    }

    /// Adds the records of one key.
    pub(super) fn add_records(&mut self, key: ObservedKey<'_>) {
        for occurrence in key.occurrences {
            let (first, last) = (occurrence.first(), occurrence.last());
            self.records = self.records.saturating_add(occurrence.records);
            self.activity.add(occurrence);
            if let Some(added) = LogRange::new(first.timestamp, last.timestamp) {
                self.timestamps = Some(self.timestamps.unwrap_or(added).union(added));
            }
            if let Some(added) = LogRange::new(first.offset, last.offset) {
                let offsets = self.offsets.entry(occurrence.partition).or_insert(added);
                *offsets = offsets.union(added);
            }
        }
    }

    /// Raises the record count and widens the time span to those of `all_records`, of which the
    /// group has a sample.
    pub(super) fn extend_to(&mut self, all_records: &KeyOccurrence) {
        self.records = self.records.max(all_records.records);
        self.add_records(ObservedKey { bytes: &[], occurrences: &[all_records.without_weight()] });
    }

    /// Returns whether two groups of one topic were written side by side for more than half of the
    /// shorter group's extent.
    ///
    /// Two types of keys are written side by side, whereas an evolved schema replaces the old one.
    /// Offsets 0 to 100 and 10 to 90 are concurrent, and 0 to 50 and 45 to 100 are not. Timestamps
    /// are used only if the groups have offsets on no common partition.
    pub(super) fn is_concurrent_with(&self, other: &Self) -> bool {
        let mut range_pairs: Vec<(LogRange, LogRange)> = self
            .offsets
            .iter()
            .filter_map(|(partition, range)| Some((*range, *other.offsets.get(partition)?)))
            .collect();
        if range_pairs.is_empty() {
            range_pairs.extend(self.timestamps.zip(other.timestamps));
        }

        let mut total_overlap = 0.0;
        let mut total_shorter_length = 0.0;
        for (left, right) in range_pairs {
            total_overlap += left.overlap(right) as f64;
            total_shorter_length += left.length().min(right.length()) as f64;
        }
        total_overlap * 2.0 > total_shorter_length
    }

    /// Returns a key that sorts groups by topic, and then the older group first.
    pub(super) fn sort_key(&self) -> (usize, Option<LogRange>, Option<LogRange>, KeyForm) {
        (self.topic_index, self.timestamps, self.offsets.values().min().copied(), self.form)
    }
}

/// The first and the last of some records' offsets, or of their timestamps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LogRange {
    pub(crate) first: i64,
    pub(crate) last: i64,
}

impl LogRange {
    /// Returns the range, or `None` if either end is unknown.
    fn new(first: Option<i64>, last: Option<i64>) -> Option<Self> {
        Some(Self { first: first?, last: last? })
    }

    /// Returns the smallest range that contains both ranges.
    fn union(self, other: Self) -> Self {
        Self { first: self.first.min(other.first), last: self.last.max(other.last) }
    }

    fn length(self) -> i64 {
        self.last.saturating_sub(self.first)
    }

    /// Returns the length of the intersection, or 0 if the ranges are disjoint.
    fn overlap(self, other: Self) -> i64 {
        self.last.min(other.last).saturating_sub(self.first.max(other.first)).max(0)
    }
}
