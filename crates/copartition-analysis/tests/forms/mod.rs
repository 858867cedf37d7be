//! Tests how the analysis treats key forms, which are the ways to serialize an id as a key.
//!
//! One entity under two keys, such as `42` as text and as a long, is a fault. Keys that only look
//! alike are not, and neither are the unusual keys of Kafka's internal topics. This file has the
//! in-memory [`Topic`] that the tests share.
//!
//! `topics.csv` has records that Kafka 3.9.1 and 4.1.0, Kafka Streams and confluent-kafka's
//! `AvroSerializer` wrote. Its columns are the topic, the key in hex, the partition, the offset and
//! the timestamp. `out-windowed-2` is a copy of `out-windowed` made with a plain producer.

mod advice;
mod agreement;
mod binary_keys;
mod entities;
mod few_values;
mod history;
mod internal_topics;
mod plain_protobuf;
mod schema_prefixes;
mod spellings;

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::{Batch, DeadLetter, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::report::Report;
use copartition_analysis::{
    Analysis, AnalysisResult, CompareOptions, Compared, Comparison, Error, Identified,
    IdentifyOptions, SplitKeys, SplitKeysOptions, Verified, VerifyOptions,
};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// The most records in one batch. It is small, as the batches of a live topic are.
const MAX_BATCH_SIZE: usize = 500;

/// A topic in memory. Reading it as a [`RecordSource`] removes its records, so tests read clones.
#[derive(Clone)]
struct Topic {
    name: String,
    partition_count: PartitionCount,
    records: Vec<Record>,
    /// Whether the topic is compacted, or `None` if that is unknown.
    is_compacted: Option<bool>,
}

#[derive(Clone)]
struct Record {
    key: Vec<u8>,
    partition: u32,
    metadata: RecordMetadata,
    /// Whether a header says that this dead letter had the same partition in its source topic.
    is_on_source_partition: bool,
}

/// Builds a result's report with the arguments that all these tests use.
trait ToReport: AnalysisResult {
    /// Returns the report for an unnamed input, which lists at most 10 keys or records.
    fn report(&self) -> Report {
        self.to_report("", 10)
    }
}

impl<T: AnalysisResult> ToReport for T {}

impl Topic {
    fn new(name: &str, partition_count: i64) -> TestResult<Self> {
        let partition_count = PartitionCount::try_from(partition_count)?;
        Ok(Self { name: name.into(), partition_count, records: Vec::new(), is_compacted: None })
    }

    /// Loads the topic with this name from `topics.csv`. The broker's topics have 50 partitions,
    /// and the others have 6.
    fn recorded(name: &str) -> TestResult<Self> {
        let mut topic = Self::new(name, if name.starts_with("__") { 50 } else { 6 })?;
        for line in include_str!("topics.csv").lines() {
            let cells: Vec<&str> = line.split(',').collect();
            let &[topic_name, hex, partition, offset, timestamp] = cells.as_slice() else {
                continue;
            };
            if topic_name == name {
                let key = decode_hex(hex)?;
                let (offset, timestamp) = (Some(offset.parse()?), Some(timestamp.parse()?));
                let metadata = RecordMetadata { offset, timestamp, ..RecordMetadata::default() };
                topic.records.push(Record {
                    key,
                    partition: partition.parse()?,
                    metadata,
                    is_on_source_partition: false,
                });
            }
        }
        assert!(!topic.records.is_empty(), "{name}");
        Ok(topic)
    }

    /// Appends a record that is no tombstone. Its offset and timestamp are its index in the topic.
    fn push(&mut self, key: &[u8], partition: u32) {
        let index = Some(self.records.len() as i64);
        let metadata = RecordMetadata {
            offset: index,
            timestamp: index,
            tombstone: Some(false),
            ..RecordMetadata::default()
        };
        self.records.push(Record {
            key: key.to_vec(),
            partition,
            metadata,
            is_on_source_partition: false,
        });
    }

    /// Appends a record for each key, on the partition that the named rule chooses.
    fn send(mut self, rule: &str, keys: impl IntoIterator<Item = Vec<u8>>) -> TestResult<Self> {
        let rule = Rule::named(rule).ok_or("no such rule")?;
        for key in keys {
            self.push(&key, rule.partition(&key, self.partition_count));
        }
        Ok(self)
    }

    /// Gives all records to `analysis`, and returns its result.
    fn analyze<A: Analysis>(&self, mut analysis: A) -> TestResult<A::Output> {
        analysis.read_source(&mut self.clone())?;
        Ok(analysis.finish()?)
    }

    fn identify(&self) -> TestResult<Identified> {
        self.analyze(IdentifyOptions::default().start(self.partition_count)?)
    }

    /// Runs `verify` against Java's partitioner, which is the default.
    fn verify(&self) -> TestResult<Verified> {
        self.analyze(VerifyOptions::default().start(self.partition_count)?)
    }

    fn split_keys(&self) -> TestResult<SplitKeys> {
        self.analyze(SplitKeysOptions::default().start(self.partition_count)?)
    }

    /// Runs `compare`, and returns the comparison of the two topics.
    fn compare(&self, other: &Self) -> TestResult<Comparison> {
        Ok(self.run_compare(other)?.comparisons.swap_remove(0))
    }

    /// Runs `compare`, and returns its entire result.
    fn run_compare(&self, other: &Self) -> TestResult<Compared> {
        let options = CompareOptions::default();
        let mut topics = Vec::new();
        for topic in [self, other] {
            let mut compared_topic = options.new_topic(topic.name.clone(), topic.partition_count);
            compared_topic.read_source(&mut topic.clone())?;
            topics.push(compared_topic);
        }
        Ok(options.run(&topics)?)
    }
}

impl RecordSource for Topic {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let batch_size = self.records.len().min(MAX_BATCH_SIZE);
        for record in self.records.drain(..batch_size) {
            batch.key_buffer().extend(record.key);
            batch.push(true, Some(record.partition), 1, 1, record.metadata);
            if record.is_on_source_partition {
                batch.mark_dead_letter(DeadLetter::OnSourcePartition);
            }
        }
        Ok(!batch.is_empty())
    }

    fn is_compacted(&self) -> Option<bool> {
        self.is_compacted
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.partition_count), ..SourceInfo::default() }
    }
}

fn decode_hex(hex: &str) -> TestResult<Vec<u8>> {
    let byte = |index: usize| u8::from_str_radix(hex.get(index..index + 2).unwrap_or(""), 16);
    Ok((0..hex.len()).step_by(2).map(byte).collect::<Result<_, _>>()?)
}

/// Returns a topic with 6 partitions to which the Java client has sent these keys.
fn java_topic(keys: impl IntoIterator<Item = Vec<u8>>) -> TestResult<Topic> {
    Topic::new("orders", 6)?.send("murmur2", keys)
}

/// Returns keys such as `user-7` for a range of ids.
fn user_keys(ids: std::ops::Range<u32>) -> impl Iterator<Item = Vec<u8>> {
    ids.map(|id| format!("user-{id}").into_bytes())
}

/// Renders a report as HTML, in which no sentence is wrapped, and restores its apostrophes and
/// the plain text of its commands.
fn html_text(report: &Report) -> String {
    let page = report.to_html_page().replace("&#39;", "'");
    page.replace("<span class=\"option\">", "").replace("</span>", "")
}
