//! Tests the forms of keys: one entity under two keys is a fault, and Kafka's own topics are not.
//!
//! `topics.csv` has some records of topics that Kafka 3.9.1 and 4.1.0, its Streams library and confluent-kafka's
//! `AvroSerializer` wrote. `out-windowed-2` is `out-windowed` after a copy with a plain producer.

mod advice;
mod binary_keys;
mod entities;
mod few_values;
mod framings;
mod history;
mod own_topics;
mod spellings;
mod views;

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::{Batch, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::report::Report;
use copartition_analysis::{
    Analysis, CompareOptions, Compared, Comparison, Error, Identified, IdentifyOptions, SplitKeys,
    SplitKeysOptions, Verified, VerifyOptions,
};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// A topic in memory.
#[derive(Clone)]
struct Topic {
    name: String,
    count: PartitionCount,
    /// Each with its key and partition, and whether a header names that as the source's partition.
    records: Vec<(Vec<u8>, u32, RecordMetadata, bool)>,
    is_compacted: Option<bool>,
}

impl Topic {
    fn new(name: &str, count: i64) -> Outcome<Self> {
        let count = PartitionCount::try_from(count)?;
        Ok(Self { name: name.into(), count, records: Vec::new(), is_compacted: None })
    }

    /// Reads a topic of `topics.csv`.
    fn real(name: &str) -> Outcome<Self> {
        let mut topic = Self::new(name, if name.starts_with("__") { 50 } else { 6 })?;
        for line in include_str!("topics.csv").lines() {
            let cells: Vec<&str> = line.split(',').collect();
            let &[of, hex, partition, offset, time] = cells.as_slice() else { continue };
            if of == name {
                let key = bytes(hex)?;
                let (offset, timestamp) = (Some(offset.parse()?), Some(time.parse()?));
                let log = RecordMetadata { offset, timestamp, ..RecordMetadata::default() };
                topic.records.push((key, partition.parse()?, log, false));
            }
        }
        assert!(!topic.records.is_empty(), "{name}");
        Ok(topic)
    }

    /// Appends a record.
    fn put(&mut self, key: &[u8], partition: u32) {
        let at = Some(self.records.len() as i64);
        let log = RecordMetadata {
            offset: at,
            timestamp: at,
            tombstone: Some(false),
            ..RecordMetadata::default()
        };
        self.records.push((key.to_vec(), partition, log, false));
    }

    /// Appends records as a producer with this rule does.
    fn send(mut self, rule: &str, keys: impl IntoIterator<Item = Vec<u8>>) -> Outcome<Self> {
        let rule = Rule::named(rule).ok_or("no such rule")?;
        keys.into_iter().for_each(|key| self.put(&key, rule.partition(&key, self.count)));
        Ok(self)
    }

    fn ask<A: Analysis>(&self, mut analysis: A) -> Outcome<A::Output> {
        analysis.read_source(&mut self.clone())?;
        Ok(analysis.finish()?)
    }

    fn identify(&self) -> Outcome<Identified> {
        self.ask(IdentifyOptions::default().start(self.count)?)
    }

    fn verify(&self) -> Outcome<Verified> {
        self.ask(VerifyOptions::default().start(self.count)?)
    }

    fn split_keys(&self) -> Outcome<SplitKeys> {
        self.ask(SplitKeysOptions::default().start(self.count)?)
    }

    fn compare(&self, other: &Self) -> Outcome<Comparison> {
        Ok(self.compared(other)?.comparisons.swap_remove(0))
    }

    fn compared(&self, other: &Self) -> Outcome<Compared> {
        let options = CompareOptions::default();
        let mut topics = Vec::new();
        for topic in [self, other] {
            let mut read = options.new_topic(topic.name.clone(), topic.count);
            read.read_source(&mut topic.clone())?;
            topics.push(read);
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
        // Small batches, as a live topic has them.
        for (key, partition, log, is_forwarded) in self.records.drain(..self.records.len().min(500))
        {
            batch.key_buffer().extend(key);
            batch.push(true, Some(partition), 1, 1, log);
            if is_forwarded {
                batch.mark_on_source_partition();
            }
        }
        Ok(!batch.is_empty())
    }

    fn is_compacted(&self) -> Option<bool> {
        self.is_compacted
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.count), ..SourceInfo::default() }
    }
}

fn bytes(hex: &str) -> Outcome<Vec<u8>> {
    let byte = |at: usize| u8::from_str_radix(hex.get(at..at + 2).unwrap_or(""), 16);
    Ok((0..hex.len()).step_by(2).map(byte).collect::<Result<_, _>>()?)
}

/// A topic that Java wrote.
fn topic(keys: impl IntoIterator<Item = Vec<u8>>) -> Outcome<Topic> {
    Topic::new("orders", 6)?.send("murmur2", keys)
}

fn users(range: std::ops::Range<u32>) -> impl Iterator<Item = Vec<u8>> {
    range.map(|i| format!("user-{i}").into_bytes())
}

/// The text of a report as a page has it: on one line.
fn words(report: &Report) -> String {
    report.to_html_page().replace("&#39;", "'")
}
