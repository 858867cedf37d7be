//! Generates large topics, and counts the truth about them by brute force.

use std::collections::{BTreeSet, HashMap};

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::{Batch, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{Analysis, AnalysisResult, Error};
use fastrand::Rng;

use super::TestResult;

pub(super) const PARTITIONS: PartitionCount = PartitionCount::new(12).expect("12 is a valid count");
const START_MILLIS: i64 = 1_790_000_000_000;
const WEEK_MILLIS: i64 = 7 * 24 * 3_600_000;

/// A rule and the partition count with which a producer uses it.
pub(super) type Producer = (&'static str, u32);
pub(super) const JAVA: Producer = ("murmur2", 12);
pub(super) const LIBRDKAFKA: Producer = ("crc32", 12);

pub(super) fn partition_by((rule, count): Producer, key: &[u8]) -> u32 {
    let rule = Rule::named(rule).expect("the tests name known rules");
    rule.partition(key, PartitionCount::new(count).expect("the tests use valid counts"))
}

#[derive(Clone)]
pub(super) struct Record {
    pub(super) key: Vec<u8>,
    pub(super) partition: u32,
    pub(super) metadata: RecordMetadata,
}

impl Record {
    /// Creates a record with a value. Its label is 0 if Java sends it, and otherwise 1.
    pub(super) fn new(producer: Producer, key: impl Into<Vec<u8>>) -> Self {
        let key = key.into();
        let label = Some(u32::from(producer != JAVA));
        let metadata = RecordMetadata { label, tombstone: Some(false), ..Default::default() };
        Self { partition: partition_by(producer, &key), key, metadata }
    }

    pub(super) fn fits(&self, producer: Producer) -> bool {
        self.partition == partition_by(producer, &self.key)
    }
}

#[derive(Clone)]
pub(super) struct Topic {
    pub(super) name: &'static str,
    pub(super) records: Vec<Record>,
    /// The names of the labels. If it is empty, the records are read without labels.
    pub(super) labels: Vec<String>,
}

impl Topic {
    /// Writes the records in their order, at even intervals over one week.
    pub(super) fn new(records: impl IntoIterator<Item = Record>) -> Self {
        let mut records: Vec<Record> = records.into_iter().collect();
        let interval = WEEK_MILLIS / records.len() as i64;
        let mut next_offsets: HashMap<u32, i64> = HashMap::new();
        for (index, record) in (0..).zip(&mut records) {
            let next_offset = next_offsets.entry(record.partition).or_default();
            record.metadata.offset = Some(*next_offset);
            record.metadata.timestamp = Some(START_MILLIS + index * interval);
            *next_offset += 1;
        }
        Self { name: "orders", records, labels: Vec::new() }
    }

    /// Writes the records in a random order.
    pub(super) fn shuffled(records: impl IntoIterator<Item = Record>, rng: &mut Rng) -> Self {
        let mut records: Vec<Record> = records.into_iter().collect();
        rng.shuffle(&mut records);
        Self::new(records)
    }

    /// Returns the topic as it is read in the order of time, and one partition after another.
    pub(super) fn in_both_orders(&self) -> [Self; 2] {
        let mut by_partition = self.clone();
        by_partition.records.sort_by_key(|record| record.partition);
        [self.clone(), by_partition]
    }

    /// Returns the number of distinct keys, and the keys that are on several partitions.
    pub(super) fn count_keys(&self) -> (usize, BTreeSet<&[u8]>) {
        let mut first_partitions = HashMap::new();
        let mut split = BTreeSet::new();
        for Record { key, partition, .. } in &self.records {
            if *first_partitions.entry(key).or_insert(partition) != partition {
                split.insert(key.as_slice());
            }
        }
        (first_partitions.len(), split)
    }

    /// Returns the records that Java puts on another partition.
    pub(super) fn misplaced(&self) -> impl Iterator<Item = &Record> {
        self.records.iter().filter(|record| !record.fits(JAVA))
    }

    pub(super) fn reader(&self) -> impl RecordSource {
        Reader { name: self.name, labels: &self.labels, batches: self.records.chunks(1000) }
    }

    pub(super) fn analyze<A: Analysis>(&self, mut analysis: A) -> TestResult<A::Output> {
        analysis.read_source(&mut self.reader())?;
        Ok(analysis.finish()?)
    }
}

/// Returns a result's report with its details, without line breaks inside its sentences.
pub(super) fn report_text(result: &impl AnalysisResult) -> String {
    let terminal = TerminalOptions { width: 1000, has_color: false, show_details: true };
    result.to_report("orders", 1).to_text(terminal)
}

struct Reader<'a> {
    name: &'a str,
    labels: &'a [String],
    batches: std::slice::Chunks<'a, Record>,
}

impl RecordSource for Reader<'_> {
    fn name(&self) -> &str {
        self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        for record in self.batches.next().unwrap_or_default() {
            let label = if self.labels.is_empty() { None } else { record.metadata.label };
            batch.key_buffer().extend(&record.key);
            batch.push(
                true,
                Some(record.partition),
                1,
                0,
                RecordMetadata { label, ..record.metadata },
            );
        }
        Ok(!batch.is_empty())
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(PARTITIONS), labels: self.labels, ..Default::default() }
    }
}
