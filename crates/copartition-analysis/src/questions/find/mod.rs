//! Finds the records of one key in a topic, and why some are on another partition.

mod report;
mod result;

use std::collections::BTreeSet;

use copartition::{CLIENTS, PartitionCount, Placement, Resolved, Usage};

pub use self::result::{Elsewhere, Find, FoundOn, FoundRecord, WriteOrder};
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::{Error, ErrorKind};
use crate::key::{KeyDisplay, RuleInput, SchemaKey, ShownKey, describe_hashed_input};
use crate::limits::MAX_LISTED_RECORDS;
use crate::observed::KeyOccurrence;
use crate::records::{Batch, Record, RecordMetadata, RecordSource};

/// Asks for the records of one key.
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
    /// Starts with no records; `None` looks for records without a key.
    ///
    /// # Errors
    ///
    /// A key that the client refuses, and an unassigned one unless all partitions are read.
    pub fn start(self, key: Option<&[u8]>, n: PartitionCount) -> Result<Find, Error> {
        let resolved = defaults::partitioner_or_default(self.partitioner)?;
        let by = resolved.partitioner;
        let input = match RuleInput::from_key(by, key) {
            // `where` accepts a bare name, such as a database for Maxwell. Here it is a record's
            // key.
            RuleInput::Assumed(_) if !by.hashed_input().can_be_the_key() => RuleInput::Missing,
            input => input,
        };
        let placed_on = match input {
            RuleInput::Missing if !self.all_partitions => {
                return Err(Error::new(format_args!(
                    "cannot tell: {} hashes {}, not the record's key. Add --all-partitions",
                    by.name(),
                    describe_hashed_input(by)
                ))
                .with_kind(ErrorKind::CannotTell));
            }
            RuleInput::Missing | RuleInput::Unassigned => None,
            input => by.partition(input.bytes(), n).map_err(Error::new)?,
        };
        if placed_on.is_none() && !self.all_partitions {
            return Err(Error::new(format_args!(
                "with {} the client chooses a partition when it sends such a record: add \
                 --all-partitions",
                resolved.partitioner.name()
            )));
        }
        Ok(Find {
            schema: SCHEMA_VERSION,
            key: ShownKey::new(key, &self.key_display),
            topic: self.topic,
            partitions: n.get(),
            partitioner: resolved.partitioner,
            resolved_to: resolved.client,
            version_note: resolved.version_note.map(|note| note.to_string()),
            placed_on,
            all_partitions: self.all_partitions,
            records: Vec::new(),
            lies_on: Vec::new(),
            elsewhere: Vec::new(),
            versions: Vec::new(),
            versions_on: BTreeSet::new(),
            seen: Vec::new(),
            count: n,
            most_records: self.top.unwrap_or(usize::MAX).min(MAX_LISTED_RECORDS),
            shown: self.key_display,
        })
    }

    /// The same for a value with a key under each version of its schema, the oldest first.
    ///
    /// # Errors
    ///
    /// The same, and no version.
    pub fn start_with_versions(
        self,
        versions: &[SchemaKey],
        n: PartitionCount,
    ) -> Result<Find, Error> {
        let mut find = self.start(Some(&SchemaKey::newest(versions)?.key), n)?;
        find.versions =
            versions.iter().map(|it| it.to_key_version(find.partitioner, n, &find.shown)).collect();
        Ok(find)
    }
}

impl Find {
    /// Returns which partitions to read, one pass after the other. The key's own partition comes
    /// first, so that its records are not delayed by the others.
    pub fn read_passes(&self) -> impl Iterator<Item = impl Fn(u32) -> bool + use<>> + use<> {
        let of_versions = self.versions.iter().filter_map(|version| version.partition);
        let own: Vec<u32> = self.placed_on.into_iter().chain(of_versions).collect();
        let passes =
            [self.placed_on.is_some().then_some(true), self.all_partitions.then_some(false)];
        let passes = passes.into_iter().flatten();
        passes.map(move |is_own| {
            let own = own.clone();
            move |partition| own.contains(&partition) == is_own
        })
    }

    /// Reads a source to its end. `each` is called after each batch, before the list of records is
    /// cut to [`top`](FindOptions::top): with 0, it sees each record once.
    ///
    /// # Errors
    ///
    /// What the source finds malformed, a record of the key without a partition, and what `each`
    /// returns.
    pub fn read_source<E: From<Error>>(
        &mut self,
        source: &mut dyn RecordSource,
        mut each: impl FnMut(&Self) -> Result<(), E>,
    ) -> Result<(), E> {
        let (mut batch, key) = (Batch::new(), self.key.clone());
        loop {
            let more = source.read(&mut batch)?;
            for record in batch.records() {
                let version = self.versions.iter().position(|it| it.key.bytes() == record.key);
                if version.is_none() && record.key != key.bytes() {
                    continue;
                }
                let partition = record.partition.ok_or_else(|| {
                    Error::missing_partition().with_context(&source.location(record.line))
                })?;
                self.add_record(partition, &record, version);
            }
            each(self)?;
            self.records.truncate(self.most_records);
            if !more {
                break;
            }
        }
        self.conclude();
        Ok(())
    }

    fn add_record(&mut self, partition: u32, record: &Record<'_>, version: Option<usize>) {
        self.versions_on.extend(version.map(|version| (version, partition)));
        let log = RecordMetadata { label: None, ..record.metadata };
        self.records.push(FoundRecord {
            partition,
            offset: log.offset,
            timestamp: log.timestamp,
            value_bytes: log.value_bytes,
            tombstone: log.tombstone,
            schema_id: version.and_then(|at| self.versions.get(at)).map(|it| it.schema_id),
        });
        let once = KeyOccurrence::new(partition, record.weight, log);
        match self.seen.iter_mut().find(|seen| seen.partition == partition) {
            Some(seen) => seen.merge(&once),
            None => self.seen.push(once),
        }
    }

    /// Completes the answer: where the key is, and the possible reasons.
    fn conclude(&mut self) {
        self.seen.sort_unstable_by_key(|on| on.partition);
        let on = |seen: &KeyOccurrence| FoundOn {
            partition: seen.partition,
            records: seen.records,
            first_offset: seen.first().offset,
            last_offset: seen.last().offset,
            last_timestamp: seen.last().timestamp,
            last_tombstone: seen.last().tombstone,
        };
        self.lies_on = self.seen.iter().map(on).collect();
        if let Some(newest) = self.versions_on.last().and_then(|(at, _)| self.versions.get(*at)) {
            (self.key, self.placed_on) = (newest.key.clone(), newest.partition);
        }
        let Some(placed_on) = self.placed_on else { return };
        let on_expected = self.seen.iter().find(|on| on.partition == placed_on);
        let others = self.seen.iter().filter(|on| on.partition != placed_on);
        self.elsewhere = others.map(|on| self.explain_misplaced(on, on_expected)).collect();
    }

    /// Finds what can have put the key on an unexpected partition: an older schema id, a smaller
    /// partition count, or another client's default.
    fn explain_misplaced(
        &self,
        seen: &KeyOccurrence,
        on_expected: Option<&KeyOccurrence>,
    ) -> Elsewhere {
        let partition = seen.partition;
        let written = on_expected.map_or(WriteOrder::NotKnown, |it| compare_times(seen, it));
        let found_here = self.versions_on.iter().rev().filter(|(_, on)| *on == seen.partition);
        let versions: Vec<_> = found_here.filter_map(|(at, _)| self.versions.get(*at)).collect();
        if let Some(older) = versions.iter().find(|it| it.partition == Some(seen.partition)) {
            let (counts, partitioners, schema_id) = (Vec::new(), Vec::new(), Some(older.schema_id));
            return Elsewhere { partition, written, counts, partitioners, schema_id };
        }
        let key = versions.first().map_or(&self.key, |version| &version.key).bytes();
        let there = Placement::Partition(seen.partition);
        // The partition must exist with this count.
        let counts = (seen.partition.saturating_add(1)..self.partitions).rev();
        let by = self.partitioner;
        let place = |count| RuleInput::from_key(by, key).place(by, count);
        let is_there = |count: &u32| PartitionCount::new(*count).map(place) == Some(there);
        let defaults = CLIENTS.iter().filter(|row| row.usage == Usage::Default);
        let mut partitioners: Vec<&'static str> = Vec::new();
        for partitioner in defaults.filter_map(|row| row.partitioner()) {
            let input = RuleInput::from_key(partitioner, key);
            if matches!(input, RuleInput::Known(_))
                && input.place(partitioner, self.count) == there
                && !partitioners.contains(&partitioner.name())
            {
                partitioners.push(partitioner.name());
            }
        }
        let counts = counts.filter(is_there).take(10).collect();
        Elsewhere { partition, written, counts, partitioners, schema_id: None }
    }
}

/// Offsets of different partitions cannot be compared. Timestamps can, though most come from
/// producers' clocks.
fn compare_times(seen: &KeyOccurrence, on_expected: &KeyOccurrence) -> WriteOrder {
    let times = |seen: &KeyOccurrence| Some((seen.first().timestamp?, seen.last().timestamp?));
    match (times(seen), times(on_expected)) {
        (Some((_, last)), Some((first_here, _))) if last < first_here => WriteOrder::Before,
        (Some((first, _)), Some((_, last_here))) if first > last_here => WriteOrder::After,
        (Some(_), Some(_)) => WriteOrder::Among,
        _ => WriteOrder::NotKnown,
    }
}
