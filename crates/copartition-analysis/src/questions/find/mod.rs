//! The `find` question: lists the records of one key, and explains any that are misplaced.
//!
//! The caller starts a [`Find`], and reads the partitions of each of its
//! [`read_passes`](Find::read_passes) into it. A key with a schema has different bytes, and so
//! perhaps a different partition, under each *version* of that schema. All versions are searched.
//!
//! `RuleInput` says whether a key shows what the partitioner hashes. It is `Known` if the key is or
//! contains that input, `Assumed` if the key may be the input, `Missing` if the key lacks it, and
//! `Unassigned` if the tool sends such a record to any partition.

mod group;
mod report;
mod result;

use std::collections::BTreeSet;

use copartition::{CLIENTS, PartitionCount, Partitioner, Placement, Resolved, Usage};

pub use self::group::{GroupProgress, KeyConsumer, KeyGroup};
pub use self::result::{Elsewhere, Find, FoundOn, FoundRecord, WriteOrder};
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::{Error, ErrorKind};
use crate::key::{KeyDisplay, RuleInput, SchemaKey, ShownKey, describe_hashed_input};
use crate::limits::MAX_LISTED_RECORDS;
use crate::observed::KeyOccurrence;
use crate::records::{Batch, Record, RecordMetadata, RecordSource};

/// The maximum number of earlier partition counts that are listed for a misplaced key.
const MAX_LISTED_COUNTS: usize = 10;

/// The options of `find`, which lists the records of one key.
#[derive(Clone, Debug, Default)]
pub struct FindOptions {
    /// The topic's name.
    pub topic: String,
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// Whether to read the other partitions too, besides the one where the key should be.
    pub all_partitions: bool,
    /// How many records to list; at most [`MAX_LISTED_RECORDS`], which is the default.
    pub top: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl FindOptions {
    /// Starts a search for `key`; `None` looks for records with a null key.
    ///
    /// # Errors
    ///
    /// Returns an error if the client refuses the key, or if the key does not determine a partition
    /// and `all_partitions` is not set.
    pub fn start(self, key: Option<&[u8]>, partition_count: PartitionCount) -> Result<Find, Error> {
        let resolved = defaults::partitioner_or_default(self.partitioner)?;
        let placed_on = self.expected_partition(resolved.partitioner, key, partition_count)?;
        Ok(Find {
            schema: SCHEMA_VERSION,
            key: ShownKey::new(key, &self.key_display),
            topic: self.topic,
            partitions: partition_count.get(),
            partitioner: resolved.partitioner,
            resolved_to: resolved.client,
            version_note: resolved.version_note.map(|note| note.to_string()),
            expected_partition: placed_on,
            all_partitions: self.all_partitions,
            records_read: 0,
            records: Vec::new(),
            locations: Vec::new(),
            unexpected_locations: Vec::new(),
            versions: Vec::new(),
            example_key: None,
            group: None,
            has_newest_records: true,
            version_partitions: BTreeSet::new(),
            occurrences: Vec::new(),
            partition_count,
            max_listed_records: self.top.unwrap_or(usize::MAX).min(MAX_LISTED_RECORDS),
            key_display: self.key_display,
        })
    }

    /// Returns the key's partition, or `None` if the key does not determine one. That is an error
    /// unless all partitions are read.
    fn expected_partition(
        &self,
        partitioner: &'static Partitioner,
        key: Option<&[u8]>,
        partition_count: PartitionCount,
    ) -> Result<Option<u32>, Error> {
        let input = match RuleInput::from_key(partitioner, key) {
            // `where` accepts a bare name as the hashed input, such as a database for Maxwell. Here
            // the argument is always a record's key.
            RuleInput::Assumed(_) if !partitioner.hashed_input().can_be_the_key() => {
                RuleInput::Missing
            }
            input => input,
        };

        let partition = match input {
            RuleInput::Missing if !self.all_partitions => {
                return Err(Error::new(format_args!(
                    "cannot tell: {} hashes {}, not the record's key. Add --all-partitions",
                    partitioner.name(),
                    describe_hashed_input(partitioner)
                ))
                .with_kind(ErrorKind::CannotTell));
            }
            RuleInput::Missing | RuleInput::Unassigned => None,
            input => {
                partitioner.partition_input(input.bytes(), partition_count).map_err(Error::new)?
            }
        };

        if partition.is_none() && !self.all_partitions {
            return Err(Error::new(format_args!(
                "with {}, the client chooses such a record's partition at send time: add \
                 --all-partitions",
                partitioner.name()
            )));
        }
        Ok(partition)
    }

    /// Starts a search for a value that has one key under each version of its schema. `versions`
    /// has the oldest first.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`start`](Self::start), and an error if `versions` is empty.
    pub fn start_with_versions(
        self,
        versions: &[SchemaKey],
        partition_count: PartitionCount,
    ) -> Result<Find, Error> {
        let mut find = self.start(Some(&SchemaKey::newest(versions)?.key), partition_count)?;
        find.versions = versions
            .iter()
            .map(|version| {
                version.to_key_version(find.partitioner, partition_count, &find.key_display)
            })
            .collect();
        Ok(find)
    }
}

impl Find {
    /// Returns one filter for each pass over the topic. A filter accepts the partitions to read in
    /// that pass. The key's expected partitions come first, so that the others do not delay its
    /// records.
    pub fn read_passes(&self) -> impl Iterator<Item = impl Fn(u32) -> bool + use<>> + use<> {
        let version_partitions = self.versions.iter().filter_map(|version| version.partition);
        let expected: Vec<u32> =
            self.expected_partition.into_iter().chain(version_partitions).collect();
        let make_filter = |accepts_expected: bool| {
            let expected = expected.clone();
            move |partition| expected.contains(&partition) == accepts_expected
        };

        // The first pass reads the expected partitions, and the second reads all others.
        let mut passes = Vec::new();
        if self.expected_partition.is_some() {
            passes.push(make_filter(true));
        }
        if self.all_partitions {
            passes.push(make_filter(false));
        }
        passes.into_iter()
    }

    /// Reads a source to its end, and updates the result.
    ///
    /// `after_batch` is called after each batch, before the list of records is cut to
    /// [`top`](FindOptions::top). With a `top` of 0, it therefore sees each record exactly once.
    ///
    /// # Errors
    ///
    /// Returns an error if the source is malformed or a record of the key has no partition, and
    /// passes on the errors of `after_batch`.
    pub fn read_source<E: From<Error>>(
        &mut self,
        source: &mut dyn RecordSource,
        mut after_batch: impl FnMut(&Self) -> Result<(), E>,
    ) -> Result<(), E> {
        let (mut batch, key) = (Batch::new(), self.key.clone());
        loop {
            let has_more = source.read(&mut batch)?;
            for record in batch.records() {
                self.records_read = self.records_read.saturating_add(record.weight);
                let version =
                    self.versions.iter().position(|version| version.key.bytes() == record.key);
                if version.is_none() && record.key != key.bytes() {
                    self.keep_as_example(record.key);
                    continue;
                }
                let partition = record.partition.ok_or_else(|| {
                    Error::missing_partition().with_context(&source.location(record.line))
                })?;
                self.add_record(partition, &record, version);
            }

            after_batch(self)?;
            self.records.truncate(self.max_listed_records);
            if !has_more {
                break;
            }
        }
        self.has_newest_records &= source.info().coverage().has_newest();
        self.summarize();
        Ok(())
    }

    /// Keeps the first key that is neither null nor empty, while the wanted key has no record.
    fn keep_as_example(&mut self, key: Option<&[u8]>) {
        let is_needed = self.example_key.is_none() && self.occurrences.is_empty();
        if is_needed && key.is_some_and(|key| !key.is_empty()) {
            self.example_key = Some(ShownKey::new(key, &self.key_display));
        }
    }

    /// Stores a record of the key. `version` is the index of the schema version that its key
    /// matches.
    fn add_record(&mut self, partition: u32, record: &Record<'_>, version: Option<usize>) {
        self.example_key = None;
        self.version_partitions.extend(version.map(|version| (version, partition)));
        let metadata = RecordMetadata { label: None, ..record.metadata };
        self.records.push(FoundRecord {
            partition,
            offset: metadata.offset,
            timestamp: metadata.timestamp,
            value_bytes: metadata.value_bytes,
            tombstone: metadata.tombstone,
            schema_id: version
                .and_then(|index| self.versions.get(index))
                .map(|version| version.schema_id),
        });

        let occurrence = KeyOccurrence::new(partition, record.weight, metadata);
        match self.occurrences.iter_mut().find(|known| known.partition == partition) {
            Some(known) => known.merge(&occurrence),
            None => self.occurrences.push(occurrence),
        }
    }

    /// Summarizes the records per partition, and explains those on unexpected partitions.
    fn summarize(&mut self) {
        self.occurrences.sort_unstable_by_key(|occurrence| occurrence.partition);
        let to_summary = |occurrence: &KeyOccurrence| FoundOn {
            partition: occurrence.partition,
            records: occurrence.records,
            first_offset: occurrence.first().offset,
            last_offset: occurrence.last().offset,
            last_timestamp: occurrence.last().timestamp,
            last_tombstone: occurrence.last().tombstone,
        };
        self.locations = self.occurrences.iter().map(to_summary).collect();

        // The newest version that has records decides which partition is the expected one. The set
        // is ordered by version index, so that version is its last entry.
        if let Some((index, _)) = self.version_partitions.last()
            && let Some(newest) = self.versions.get(*index)
        {
            self.key = newest.key.clone();
            self.expected_partition = newest.partition;
        }

        let Some(placed_on) = self.expected_partition else { return };
        let expected = self.occurrences.iter().find(|occurrence| occurrence.partition == placed_on);
        let misplaced =
            self.occurrences.iter().filter(|occurrence| occurrence.partition != placed_on);
        self.unexpected_locations =
            misplaced.map(|occurrence| self.explain_misplaced(occurrence, expected)).collect();
    }

    /// Finds what may have put the key on an unexpected partition: an older schema id, a smaller
    /// partition count, or another client's default.
    ///
    /// `expected` has the key's records on the expected partition, if there are any.
    fn explain_misplaced(
        &self,
        misplaced: &KeyOccurrence,
        expected: Option<&KeyOccurrence>,
    ) -> Elsewhere {
        let partition = misplaced.partition;
        let written =
            expected.map_or(WriteOrder::NotKnown, |expected| compare_times(misplaced, expected));

        // These are the versions that have records on this partition, the newest first.
        let versions: Vec<_> = self
            .version_partitions
            .iter()
            .rev()
            .filter(|(_, found_on)| *found_on == partition)
            .filter_map(|(index, _)| self.versions.get(*index))
            .collect();
        if let Some(older) = versions.iter().find(|version| version.partition == Some(partition)) {
            return Elsewhere {
                partition,
                write_order: written,
                counts: Vec::new(),
                partitioners: Vec::new(),
                schema_id: Some(older.schema_id),
            };
        }

        let key = versions.first().map_or(&self.key, |version| &version.key).bytes();
        Elsewhere {
            partition,
            write_order: written,
            counts: self.find_explaining_counts(key, partition),
            partitioners: self.find_explaining_defaults(key, partition),
            schema_id: None,
        }
    }

    /// Returns the smaller partition counts with which the expected partitioner puts `key` on
    /// `partition`, the largest first.
    fn find_explaining_counts(&self, key: Option<&[u8]>, partition: u32) -> Vec<u32> {
        let place =
            |count| RuleInput::from_key(self.partitioner, key).place(self.partitioner, count);
        let explains = |count: &u32| {
            PartitionCount::new(*count).map(place) == Some(Placement::Partition(partition))
        };

        // With fewer partitions than this, the partition would not exist.
        let min_count = partition.saturating_add(1);
        (min_count..self.partitions).rev().filter(explains).take(MAX_LISTED_COUNTS).collect()
    }

    /// Returns the clients' default partitioners that put `key` on `partition` with the current
    /// count.
    fn find_explaining_defaults(&self, key: Option<&[u8]>, partition: u32) -> Vec<&'static str> {
        let defaults = CLIENTS.iter().filter(|client| client.usage == Usage::Default);
        let mut names = Vec::new();
        for partitioner in defaults.filter_map(|client| client.partitioner()) {
            let input = RuleInput::from_key(partitioner, key);
            if matches!(input, RuleInput::Known(_))
                && input.place(partitioner, self.partition_count) == Placement::Partition(partition)
                && !names.contains(&partitioner.name())
            {
                names.push(partitioner.name());
            }
        }
        names
    }
}

/// Says when a key's misplaced records were written, relative to those on the expected partition.
///
/// Offsets of different partitions cannot be compared. Timestamps can, although most of them come
/// from the producers' clocks.
fn compare_times(misplaced: &KeyOccurrence, expected: &KeyOccurrence) -> WriteOrder {
    let times = |occurrence: &KeyOccurrence| {
        Some((occurrence.first().timestamp?, occurrence.last().timestamp?))
    };
    match (times(misplaced), times(expected)) {
        (Some((_, last)), Some((expected_first, _))) if last < expected_first => WriteOrder::Before,
        (Some((first, _)), Some((_, expected_last))) if first > expected_last => WriteOrder::After,
        (Some(_), Some(_)) => WriteOrder::Among,
        _ => WriteOrder::NotKnown,
    }
}
