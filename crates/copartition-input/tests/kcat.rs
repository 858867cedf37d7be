//! Tests dumps with raw binary keys, with fractional times, and without records.

use std::io::Cursor;

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::{Batch, LabelSource, RecordSource};
use copartition_input::{ReadOptions, ReadPurpose, detect};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

const CONSOLE_CONSUMER: &str = "Partition:%p\t%k\t%s\n";

fn open(name: &str, dump: &[u8], fields: ReadOptions) -> Outcome<Box<dyn RecordSource>> {
    let partitions = Some(PartitionCount::try_from(12)?);
    let fields = ReadOptions {
        partition_count: partitions,
        purpose: ReadPurpose::KeysAndPartitions,
        ..fields
    };
    Ok(detect(None, name, Box::new(Cursor::new(dump.to_vec())), &fields)?.source)
}

/// Prints keys in a line format and reads them again. Returns the keys that were read, and the gap.
fn round_trip(keys: &[Vec<u8>], format: &str) -> Outcome<(Vec<Vec<u8>>, Option<String>)> {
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
    let (mut batch, mut read) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        read.extend(batch.records().map(|record| record.key.unwrap_or_default().to_vec()));
    }
    Ok((read, source.info().coverage().describe_gap()))
}

fn longs(ids: std::ops::Range<u64>) -> Vec<Vec<u8>> {
    ids.map(|id| id.to_be_bytes().into()).collect()
}

fn assert_only_cut_keys_are_skipped(keys: &[Vec<u8>], format: &str) -> Outcome {
    let (read, gap) = round_trip(keys, format)?;
    assert!(
        gap.is_some_and(|gap| gap.contains("cuts binary keys") && gap.contains("-J")),
        "{format}"
    );
    assert_eq!(read.iter().find(|key| !keys.contains(key)), None, "{format}");
    let mut plain = keys.iter().filter(|key| !key.iter().any(u8::is_ascii_whitespace));
    assert_eq!(plain.find(|key| !read.contains(key)), None, "{format}");
    Ok(())
}

#[test]
fn a_cut_binary_key_is_a_gap_and_never_another_key() -> Outcome {
    let little_endian = (1..300_u32).map(|id| id.to_le_bytes().into()).collect();
    let seconds = (1_801_610_000..1_801_610_300_u32).map(|id| id.to_be_bytes().into()).collect();
    for keys in [longs(1..300), longs(2400..2900), little_endian, seconds] {
        for format in ["%p %k\n", "%p\t%k\n", "%k\t%p\n", "%p %k %s\n", "%p\t%k\t%s\n"] {
            assert_only_cut_keys_are_skipped(&keys, format)?;
        }
        assert_only_cut_keys_are_skipped(&keys, CONSOLE_CONSUMER)?;
    }
    Ok(())
}

#[test]
fn binary_keys_of_any_length_are_never_read_up_to_a_tab() -> Outcome {
    let mut random = fastrand::Rng::with_seed(1);
    let mut draw_key = |_| (0..random.usize(4..20)).map(|_| random.u8(..)).collect();
    for keys in [longs(2304..2500), (0..600).map(&mut draw_key).collect()] {
        assert_only_cut_keys_are_skipped(&keys, CONSOLE_CONSUMER)?;
        // Without named columns, a cut line could also belong to the whole record before it.
        let (read, gap) = round_trip(&keys, "%p\t%k\t%s\n")?;
        assert!(gap.is_some() && read.iter().all(|key| keys.contains(key)));
    }
    Ok(())
}

#[test]
fn a_dump_in_which_every_key_is_cut_is_a_gap() -> Outcome {
    let protobuf: Vec<_> = (10..60).map(|id| format!("\n\x07user-{id}").into_bytes()).collect();
    assert_only_cut_keys_are_skipped(&protobuf, "%p %k\n")?;
    assert_only_cut_keys_are_skipped(&longs(2560..2700), CONSOLE_CONSUMER)
}

#[test]
fn latin_1_and_composite_keys_are_text() -> Outcome {
    for prefix in [&b"j\xf6rg"[..], b"shop\x1f"] {
        let keys: Vec<_> =
            (1..500).map(|id: u32| [prefix, id.to_string().as_bytes()].concat()).collect();
        assert_eq!(round_trip(&keys, "%p,%k,%s\n")?, (keys, None));
    }
    Ok(())
}

#[test]
fn whole_binary_keys_are_all_read() -> Outcome {
    for format in ["%p %k\n", "%p %k\r\n", "Partition:%p\t%k\ta value\twith a tab\n"] {
        assert_eq!(round_trip(&longs(14..200), format)?, (longs(14..200), None));
    }
    Ok(())
}

#[test]
fn a_fractional_ts_is_read_or_gets_a_warning() -> Outcome {
    for (ts, expected, warnings) in [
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
        assert_eq!(source.info().warnings.len(), warnings, "{ts}");
    }
    Ok(())
}

#[test]
fn an_empty_dump_can_be_grouped_by_anything() -> Outcome {
    for (name, dump) in
        [("stdin", ""), ("a.csv", ""), ("a.ndjson", ""), ("a.ndjson", "\n"), ("a.json", "[]\n")]
    {
        for by in ["header:service", "field:service", "hour", "producer-id"] {
            let fields =
                ReadOptions { group_by: LabelSource::from_name(by), ..ReadOptions::default() };
            assert!(!open(name, dump.as_bytes(), fields)?.read(&mut Batch::new())?, "{name} {by}");
        }
    }
    Ok(())
}
