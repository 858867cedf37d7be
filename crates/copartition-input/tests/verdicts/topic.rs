//! Generates the records of a random topic, and computes the true verdicts about them.

use std::collections::HashMap;

use copartition::{PartitionCount, Rule};
use fastrand::Rng;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Record {
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) partition: u32,
}

/// The kind of topic to generate.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Difficulty {
    /// A short topic whose keys have no spaces, commas or quotes.
    Simple,
    /// A topic that may have such keys, random partitions, or more records than detection examines.
    Tricky,
}

/// A long topic has more than this many records, which in most formats is more than detection
/// examines.
pub(crate) const LONG_TOPIC_RECORDS: usize = 5500;

/// Generates a topic. In half of the topics, librdkafka's partitioner places some or all records.
/// Java's places the others, unless a tricky topic has random partitions.
pub(crate) fn generate(
    rng: &mut Rng,
    partition_count: PartitionCount,
    difficulty: Difficulty,
) -> Vec<Record> {
    let is_tricky = difficulty == Difficulty::Tricky;
    let key_style_count = if is_tricky { 13 } else { 5 };
    let base_length = rng.usize(30..90);
    let key_style = rng.u8(..key_style_count);
    let salt = rng.u64(..);
    let is_long = is_tricky && rng.u8(..16) == 0;
    let is_scattered = is_tricky && rng.u8(..4) == 0;
    let length = if is_long { base_length + LONG_TOPIC_RECORDS } else { base_length };
    let leading_nulls = if is_long && rng.bool() { LONG_TOPIC_RECORDS } else { 0 };

    let format_key = |number: u64| match key_style {
        0 => format!("user-{number}"),
        1 => format!("{:016x}", Rng::with_seed(salt ^ number).u64(..)),
        2 => format!("{}", 100_000 + number * 37),
        3 => format!("tenant{}/order.{number}", number % 3),
        4 => format!("müller{number}@example.org"),
        // The remaining styles are for tricky topics.
        5 => format!("{} Berg{number}", ["Ana", "Bo", "Chidi"][number as usize % 3]),
        6 => format!("{}town{number}", ["", "", "", "New "][number as usize % 4]),
        7 => format!("Berg{number}, Ana"),
        8 => format!("eu,shop{number}"),
        9 => format!(r#"{{"id":{number}}}"#),
        10 => format!(r#"{{"tenant": "a", "id": {number}}}"#),
        11 => format!(r#"pipe-{number}"-long"#),
        // These are valid base64.
        _ => format!("user{number:04}"),
    };

    let librdkafka_records = match rng.u8(..8) {
        0 => 0..length,
        1 => length / 2..length,
        2 => length - 1..length,
        3 => length / 3..length / 3 + 2,
        _ => 0..0,
    };
    let has_nulls = rng.u8(..4) == 0;

    let generate_record = |index| {
        if index < leading_nulls || (has_nulls && rng.u8(..10) == 0) {
            return Record { key: None, partition: rng.u32(..partition_count.get()) };
        }
        let key = format_key(rng.u64(1..60)).into_bytes();
        if is_scattered {
            return Record { partition: rng.u32(..partition_count.get()), key: Some(key) };
        }
        let rule =
            Rule::named(if librdkafka_records.contains(&index) { "crc32" } else { "murmur2" });
        Record { partition: rule.unwrap().partition(&key, partition_count), key: Some(key) }
    };
    (0..length).map(generate_record).collect()
}

/// Returns whether every key is on the partition that Java's partitioner chooses.
pub(crate) fn is_placed_like_java(records: &[Record], partition_count: PartitionCount) -> bool {
    let java = Rule::named("murmur2").unwrap();
    records.iter().all(|record| {
        record
            .key
            .as_ref()
            .is_none_or(|key| java.partition(key, partition_count) == record.partition)
    })
}

/// Returns whether no key is on two partitions.
pub(crate) fn has_no_split_keys(records: &[Record]) -> bool {
    let mut partitions = HashMap::new();
    let mut keyed = records.iter().filter(|record| record.key.is_some());
    keyed.all(|record| {
        *partitions.entry(&record.key).or_insert(record.partition) == record.partition
    })
}
