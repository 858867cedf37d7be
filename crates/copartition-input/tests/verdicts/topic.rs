//! Draws the records of a topic, and knows the truth about them.

use std::collections::HashMap;

use copartition::{PartitionCount, Rule};
use fastrand::Rng;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Record {
    pub(crate) key: Option<Vec<u8>>,
    pub(crate) partition: u32,
}

/// So many records are longer than the sample in most formats.
pub(crate) const LONG: usize = 5500;

/// Half of the topics are written by Java only. A tricky one may have signs in its keys, no partitioner, or
/// more records than the detection looks at.
pub(crate) fn draw(random: &mut Rng, count: PartitionCount, is_tricky: bool) -> Vec<Record> {
    let styles = if is_tricky { 13 } else { 5 };
    let (length, style, salt) = (random.usize(30..90), random.u8(..styles), random.u64(..));
    let (is_long, is_scattered) =
        (is_tricky && random.u8(..16) == 0, is_tricky && random.u8(..4) == 0);
    let length = if is_long { length + LONG } else { length };
    let first_nulls = if is_long && random.bool() { LONG } else { 0 };
    let key = |number: u64| match style {
        0 => format!("user-{number}"),
        1 => format!("{:016x}", Rng::with_seed(salt ^ number).u64(..)),
        2 => format!("{}", 100_000 + number * 37),
        3 => format!("tenant{}/order.{number}", number % 3),
        4 => format!("müller{number}@example.org"),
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
    let of_librdkafka = match random.u8(..8) {
        0 => 0..length,
        1 => length / 2..length,
        2 => length - 1..length,
        3 => length / 3..length / 3 + 2,
        _ => 0..0,
    };
    let has_nulls = random.u8(..4) == 0;
    let record = |at| {
        if at < first_nulls || has_nulls && random.u8(..10) == 0 {
            return Record { key: None, partition: random.u32(..count.get()) };
        }
        let key = key(random.u64(1..60)).into_bytes();
        if is_scattered {
            return Record { partition: random.u32(..count.get()), key: Some(key) };
        }
        let rule = Rule::named(if of_librdkafka.contains(&at) { "crc32" } else { "murmur2" });
        Record { partition: rule.unwrap().partition(&key, count), key: Some(key) }
    };
    (0..length).map(record).collect()
}

/// Whether each key is where Java puts it.
pub(crate) fn is_right(records: &[Record], count: PartitionCount) -> bool {
    let java = Rule::named("murmur2").unwrap();
    records
        .iter()
        .all(|it| it.key.as_ref().is_none_or(|key| java.partition(key, count) == it.partition))
}

/// Whether no key is on two partitions.
pub(crate) fn is_whole(records: &[Record]) -> bool {
    let mut partitions = HashMap::new();
    let mut keyed = records.iter().filter(|it| it.key.is_some());
    keyed.all(|it| *partitions.entry(&it.key).or_insert(it.partition) == it.partition)
}
