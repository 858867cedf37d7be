//! Tests dumps with raw binary keys, fractional timestamps, or no records.
//!
//! `kcat -f` and the console consumer print a key's bytes unescaped. A binary key that contains a
//! line feed or the field separator is therefore *split*, and a fragment of it looks like another
//! key. Such records must be skipped and reported as a *gap* in the input's coverage.

use std::io::Cursor;

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::{Batch, LabelSource, RecordSource};
use copartition_input::{ReadOptions, ReadPurpose, detect};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// The output of kafka-console-consumer with keys and partitions, as a line format.
const CONSOLE_CONSUMER: &str = "Partition:%p\t%k\t%s\n";

/// Detects the format of a dump of a topic with 12 partitions, and opens it.
fn open(name: &str, dump: &[u8], options: ReadOptions) -> TestResult<Box<dyn RecordSource>> {
    let options = ReadOptions {
        partition_count: Some(PartitionCount::try_from(12)?),
        purpose: ReadPurpose::KeysAndPartitions,
        ..options
    };
    Ok(detect(None, name, Box::new(Cursor::new(dump.to_vec())), &options)?.source)
}

/// Prints keys in a line format and reads them back. Returns the keys that were read, and the
/// description of the gap, if there is one.
fn round_trip(keys: &[Vec<u8>], format: &str) -> TestResult<(Vec<Vec<u8>>, Option<String>)> {
    let java = Rule::named("murmur2").ok_or("no rule")?;
    let value = if format.contains(',') { "1,kim,paid" } else { "paid" };
    let mut dump = Vec::new();
    for key in keys {
        let partition = java.partition(key, PartitionCount::try_from(12)?);
        let line = format.replace("%p", &partition.to_string()).replace("%s", value);
        let (before, after) = line.split_once("%k").ok_or("no key")?;
        dump.extend([before.as_bytes(), key, after.as_bytes()].concat());
    }

    let is_console_consumer = format.starts_with("Partition:");
    let line_format = (!is_console_consumer).then(|| format.trim_end().into());
    let mut source = open("dump", &dump, ReadOptions { line_format, ..ReadOptions::default() })?;
    let (mut batch, mut read_keys) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        read_keys.extend(batch.records().map(|record| record.key.unwrap_or_default().to_vec()));
    }
    Ok((read_keys, source.info().coverage().describe_gap()))
}

/// Serializes ids like Java's `LongSerializer`. Some contain the bytes of a tab (9), a line feed
/// (10) or a space (32).
fn long_keys(ids: std::ops::Range<u64>) -> Vec<Vec<u8>> {
    ids.map(|id| id.to_be_bytes().into()).collect()
}

/// Asserts that a gap is reported, that no fragment is read as a key, and that every key without
/// whitespace is read.
fn assert_only_split_keys_are_skipped(keys: &[Vec<u8>], format: &str) -> TestResult {
    let (read_keys, gap) = round_trip(keys, format)?;
    assert!(
        gap.is_some_and(|gap| gap.contains("truncates binary keys") && gap.contains("-J")),
        "{format}"
    );
    assert_eq!(read_keys.iter().find(|key| !keys.contains(key)), None, "{format}");
    let mut intact_keys = keys.iter().filter(|key| !key.iter().any(u8::is_ascii_whitespace));
    assert_eq!(intact_keys.find(|key| !read_keys.contains(key)), None, "{format}");
    Ok(())
}

#[test]
fn a_split_binary_key_is_a_gap_and_never_read_as_another_key() -> TestResult {
    let little_endian = (1..300_u32).map(|id| id.to_le_bytes().into()).collect();
    let seconds = (1_801_610_000..1_801_610_300_u32).map(|id| id.to_be_bytes().into()).collect();
    for keys in [long_keys(1..300), long_keys(2400..2900), little_endian, seconds] {
        for format in ["%p %k\n", "%p\t%k\n", "%k\t%p\n", "%p %k %s\n", "%p\t%k\t%s\n"] {
            assert_only_split_keys_are_skipped(&keys, format)?;
        }
        assert_only_split_keys_are_skipped(&keys, CONSOLE_CONSUMER)?;
    }
    Ok(())
}

#[test]
fn binary_keys_of_any_length_are_never_truncated_at_a_tab() -> TestResult {
    let mut rng = fastrand::Rng::with_seed(1);
    let mut random_key = |_| (0..rng.usize(4..20)).map(|_| rng.u8(..)).collect();
    for keys in [long_keys(2304..2500), (0..600).map(&mut random_key).collect()] {
        assert_only_split_keys_are_skipped(&keys, CONSOLE_CONSUMER)?;
        // Without labelled fields, a fragment could also continue the complete record before it, so
        // intact keys may be skipped too.
        let (read_keys, gap) = round_trip(&keys, "%p\t%k\t%s\n")?;
        assert!(gap.is_some() && read_keys.iter().all(|key| keys.contains(key)));
    }
    Ok(())
}

#[test]
fn a_dump_in_which_every_key_is_split_is_a_gap() -> TestResult {
    let protobuf: Vec<_> = (10..60).map(|id| format!("\n\x07user-{id}").into_bytes()).collect();
    assert_only_split_keys_are_skipped(&protobuf, "%p %k\n")?;
    assert_only_split_keys_are_skipped(&long_keys(2560..2700), CONSOLE_CONSUMER)
}

#[test]
fn latin_1_keys_and_keys_with_a_unit_separator_are_read_without_a_gap() -> TestResult {
    for prefix in [&b"j\xf6rg"[..], b"shop\x1f"] {
        let keys: Vec<_> =
            (1..500).map(|id: u32| [prefix, id.to_string().as_bytes()].concat()).collect();
        assert_eq!(round_trip(&keys, "%p,%k,%s\n")?, (keys, None));
    }
    Ok(())
}

#[test]
fn binary_keys_that_are_not_split_are_all_read() -> TestResult {
    for format in ["%p %k\n", "%p %k\r\n", "Partition:%p\t%k\ta value\twith a tab\n"] {
        assert_eq!(round_trip(&long_keys(14..200), format)?, (long_keys(14..200), None));
    }
    Ok(())
}

#[test]
fn a_fractional_ts_is_read_or_gets_a_warning() -> TestResult {
    for (ts, expected, warning_count) in [
        ("1790000000123.5", Some(1_790_000_000_123), 0),
        ("1790000000.123", Some(1_790_000_000_123), 0),
        ("1.79e12", Some(1_790_000_000_000), 0),
        ("1790000000", Some(1_790_000_000), 0),
        ("-1", None, 0),
        ("0.5", None, 1),
    ] {
        let dump = format!(r#"{{"topic":"t","partition":8,"offset":0,"ts":{ts},"key":"user-1"}}"#);
        let (mut source, mut batch) =
            (open("dump", dump.as_bytes(), ReadOptions::default())?, Batch::new());
        source.read(&mut batch)?;
        assert_eq!(
            batch.records().next().map(|record| record.metadata.timestamp),
            Some(expected),
            "{ts}"
        );
        assert_eq!(source.info().warnings.len(), warning_count, "{ts}");
    }
    Ok(())
}

#[test]
fn an_empty_dump_can_be_grouped_by_anything() -> TestResult {
    for (name, dump) in
        [("stdin", ""), ("a.csv", ""), ("a.ndjson", ""), ("a.ndjson", "\n"), ("a.json", "[]\n")]
    {
        for label_name in ["header:service", "field:service", "hour", "producer-id"] {
            let options = ReadOptions {
                group_by: LabelSource::from_name(label_name),
                ..ReadOptions::default()
            };
            assert!(
                !open(name, dump.as_bytes(), options)?.read(&mut Batch::new())?,
                "{name} {label_name}"
            );
        }
    }
    Ok(())
}
