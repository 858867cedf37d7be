//! Processing keys in batches gives the same counts, partitions and errors as processing them one
//! by one, wherever the input is cut.

use std::io::{self, Cursor, Read};

use copartition::key::KeyFormat;
use copartition::{PARTITIONERS, PartitionCount, Partitioner, UNASSIGNED, resolve};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::{KeyDisplay, RecordCounter, SimulatedAssigner, SpreadCounter};
use copartition_input::{InputFormat, ReadOptions, open};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Returns at most this many bytes per read.
struct Dribble(Cursor<Vec<u8>>, usize);

impl Read for Dribble {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let most = self.1.min(out.len());
        self.0.read(out.get_mut(..most).unwrap_or_default())
    }
}

/// Inputs with lines that are empty, long, cut by a block, or that end without a line end.
fn texts() -> Vec<Vec<u8>> {
    let users = |count: u64| (0..count).map(|user| format!("user-{user}\n")).collect::<String>();
    let mixed: String = (0..20_000_u32)
        .map(|row| match row % 7 {
            0 => "\n".into(),
            1 => "NULL\n".into(),
            2 => format!("{}\r\n", row * row % 977),
            3 => format!("{}\n", "é".repeat(row as usize % 40)),
            4 => "\r\r\n".into(),
            _ => format!("key-{row}\n"),
        })
        .collect();
    let long = format!("a\n{}\nb\n{}\n", "x".repeat(300_000), "y".repeat(600_001));
    let not_ended = users(70_000) + "NULL";
    let texts = ["", "\n", "a", "a\r\n", "\n\n\na", &users(5), &users(70_000), &mixed, &long];
    let texts = texts.into_iter().chain([not_ended.as_str()]);
    texts.map(|text| text.as_bytes().to_vec()).chain([vec![b'\n'; 300_000]]).collect()
}

fn lines(text: &[u8], step: usize, fields: &ReadOptions) -> Outcome<Box<dyn RecordSource>> {
    let input = Dribble(Cursor::new(text.to_vec()), step);
    Ok(open(InputFormat::Lines, "in", Box::new(input), fields)?)
}

fn with_null_token() -> ReadOptions {
    ReadOptions { null_token: Some(b"NULL".to_vec()), ..ReadOptions::default() }
}

/// The lines, split in the simplest way.
fn split<'a>(text: &'a [u8], fields: &ReadOptions) -> Vec<Option<&'a [u8]>> {
    let mut lines: Vec<_> = text.split(|byte| *byte == b'\n').map(Some).collect();
    // After the last line end there is no further line.
    lines.pop_if(|last| *last == Some(b""));
    for line in &mut lines {
        *line = line.map(|line| line.strip_suffix(b"\r").unwrap_or(line));
        *line = line.filter(|line| fields.null_token.as_deref() != Some(*line));
    }
    lines
}

#[test]
fn lines_are_keys_with_their_numbers_however_the_input_is_cut() -> Outcome {
    let mut cases = 0;
    for text in texts() {
        for fields in [ReadOptions::default(), with_null_token()] {
            let wanted = split(&text, &fields);
            for step in [usize::MAX, 100_003, 4096, 77, 1] {
                if step < 100 && text.len() > 10_000 {
                    continue;
                }
                let (mut source, mut batch) = (lines(&text, step, &fields)?, Batch::new());
                let mut row = 0;
                while source.read(&mut batch)? {
                    let keys = batch.keys()?;
                    assert_eq!(keys.len(), batch.len());
                    for (at, record) in batch.records().enumerate() {
                        assert_eq!(Some(&record.key), wanted.get(row), "row {row}, step {step}");
                        assert_eq!(keys.get(at).as_deref(), record.key);
                        row += 1;
                        assert_eq!(record.line, row as u64);
                    }
                }
                assert_eq!(row, wanted.len());
                cases += 1;
            }
        }
    }
    assert_eq!(cases, 2 * (5 * 6 + 3 * 5));
    Ok(())
}

fn counted_records(counter: &RecordCounter) -> Vec<u64> {
    counter.to_result().per_partition.iter().map(|load| load.records).collect()
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn counts_only_equals_a_spread_for_every_partitioner() -> Outcome {
    let (mut cases, mut refused) = (0, 0);
    let n = PartitionCount::try_from(7)?;
    for (text, partitioner) in texts().iter().flat_map(|text| {
        // A short text for each partitioner, and all texts in full for java.
        let short = text.get(..8_000).unwrap_or(text);
        PARTITIONERS.iter().map(move |it| (if it.name() == "java" { text } else { short }, it))
    }) {
        let counted = |spread: &mut dyn FnMut(&mut dyn RecordSource) -> Result<(), String>| {
            let mut source = lines(text, 50_000, &with_null_token())?;
            Ok::<_, Box<dyn std::error::Error>>(spread(source.as_mut()))
        };
        let by = resolve(partitioner.name())?;
        assert_eq!(by.partitioner.name(), partitioner.name());
        let mut spread = SpreadCounter::new(&by, n, SimulatedAssigner::Apart, 0)?;
        let mut counts = RecordCounter::new(&by, n, SimulatedAssigner::Apart, 0)?;
        let wanted =
            counted(&mut |source| spread.read_source(source).map_err(|why| why.to_string()))?;
        let got = counted(&mut |source| counts.read_source(source).map_err(|why| why.to_string()))?;
        assert_eq!(got, wanted, "{}", partitioner.name());
        cases += 1;
        if wanted.is_err() {
            refused += 1;
            continue;
        }
        let report = spread.to_result(0, &KeyDisplay::default());
        let records: Vec<u64> = report.per_partition.iter().map(|load| load.records).collect();
        assert_eq!(counted_records(&counts), records, "{}", partitioner.name());
        assert_eq!(
            (
                counts.to_result().totals.rows,
                counts.to_result().totals.records,
                counts.to_result().totals.placed_records
            ),
            (report.totals.rows, report.totals.records, report.totals.placed_records)
        );
        assert_eq!(
            (
                counts.to_result().totals.null_key_records,
                counts.to_result().totals.empty_key_records
            ),
            (report.totals.null_key_records, report.totals.empty_key_records)
        );
        // The expected result comes from single calls, one per key.
        let mut alone = vec![0; 7];
        for key in split(text, &with_null_token()) {
            if let Some(partition) = partitioner.partition(key, n)?
                && let Some(count) = alone.get_mut(partition as usize)
            {
                *count += 1;
            }
        }
        assert_eq!(records, alone, "{}", partitioner.name());
    }
    assert_eq!(cases, texts().len() * PARTITIONERS.len());
    assert!(refused > 0 && refused < cases);
    Ok(())
}

#[test]
fn counts_only_has_weights_partitions_and_assigners() -> Outcome {
    let csv = "k,p,w\nuser-1,3,2\n\"\",0,1\nNULL,5,7\nuser-2,1,0\n";
    let n = PartitionCount::try_from(6)?;
    let mut cases = 0;
    for how in ["apart", "round-robin", "sticky:3", "builtin:40"] {
        for (partition, weight) in [(None, None), (Some("p"), None), (None, Some("w"))] {
            for name in ["java", "kafka-go:round_robin", "sarama:random"] {
                let fields = ReadOptions {
                    key_field: Some("k".into()),
                    partition_field: partition.map(str::to_string),
                    weight_field: weight.map(str::to_string),
                    ..with_null_token()
                };
                let source = || open(InputFormat::Csv, "in", Box::new(csv.as_bytes()), &fields);
                let (by, how) = (resolve(name)?, how.parse::<SimulatedAssigner>()?);
                let mut spread = SpreadCounter::new(&by, n, how, 9)?;
                let mut counts = RecordCounter::new(&by, n, how, 9)?;
                spread.read_source(source()?.as_mut())?;
                counts.read_source(source()?.as_mut())?;
                let report = spread.to_result(0, &KeyDisplay::default());
                let records: Vec<u64> =
                    report.per_partition.iter().map(|load| load.records).collect();
                assert_eq!(counted_records(&counts), records, "{name}, {how}");
                assert_eq!(
                    counts.to_result().totals.explicit_records,
                    report.totals.explicit_records
                );
                assert_eq!(
                    counts.to_result().totals.assigned_records,
                    report.totals.assigned_records
                );
                assert_eq!(counts.to_result().totals.skew, report.totals.skew);
                cases += 1;
            }
        }
    }
    assert_eq!(cases, 4 * 3 * 3);
    Ok(())
}

#[test]
fn errors_have_their_line_in_every_batch() -> Outcome {
    let n = PartitionCount::try_from(6)?;
    let (refusing, java) = (resolve("pykafka:hashing")?, resolve("java")?);
    let hex = ReadOptions { key_format: KeyFormat::Hex, ..ReadOptions::default() };
    let mut cases = 0;
    for line in [1, 2, 100_000, 150_000] {
        for (by, bad, fields, why) in [
            (refusing, "NULL", with_null_token(), "refuses a record without a key"),
            (java, "xy", hex.clone(), "key must be an even number of hexadecimal digits"),
        ] {
            // A second error follows: the first one is reported.
            let text: String =
                (1..=200_000)
                    .map(|at| {
                        if at == line || at > 190_000 { format!("{bad}\n") } else { "61\n".into() }
                    })
                    .collect();
            let mut counts = RecordCounter::new(&by, n, SimulatedAssigner::Apart, 0)?;
            let mut spread = SpreadCounter::new(&by, n, SimulatedAssigner::Apart, 0)?;
            let source = || lines(text.as_bytes(), usize::MAX, &fields);
            for came in
                [counts.read_source(source()?.as_mut()), spread.read_source(source()?.as_mut())]
            {
                let came = came.err().map(|why| why.to_string()).unwrap_or_default();
                assert!(came.starts_with(&format!("in:{line}: ")) && came.contains(why), "{came}");
                cases += 1;
            }
        }
    }
    assert_eq!(cases, 4 * 2 * 2);
    Ok(())
}

#[test]
fn a_refused_record_is_reported_before_a_later_read_error() -> Outcome {
    // Both errors are after the first batch. The malformed row is read first.
    let rows = |from, to| (from..to).map(|row| format!("a-{row}\n")).collect::<String>();
    let csv = format!("k\n{}NULL\n{}\"x\"y\n", rows(0, 40_000), rows(0, 10_000));
    let fields = ReadOptions { key_field: Some("k".into()), ..with_null_token() };
    let n = PartitionCount::try_from(6)?;
    let mut counts =
        RecordCounter::new(&resolve("pykafka:hashing")?, n, SimulatedAssigner::Apart, 0)?;
    let input = Box::new(Cursor::new(csv.clone()));
    let came = counts.read_source(open(InputFormat::Csv, "in", input, &fields)?.as_mut());
    let came = came.err().map(|why| why.to_string()).unwrap_or_default();
    assert_eq!(came, "in:40002: pykafka:hashing refuses a record without a key");
    let mut counts = RecordCounter::new(&resolve("java")?, n, SimulatedAssigner::Apart, 0)?;
    let input = Box::new(Cursor::new(csv));
    let came = counts.read_source(open(InputFormat::Csv, "in", input, &fields)?.as_mut());
    let came = came.err().map(|why| why.to_string()).unwrap_or_default();
    assert!(came.starts_with("in:50003: "), "{came}");
    Ok(())
}

#[test]
fn a_batch_that_was_pushed_is_a_column_too() -> Outcome {
    let csv = "k\na\n\"\"\nNULL\nb\nNULL\nc\nd\ne\nf\ng\n";
    let fields = ReadOptions { key_field: Some("k".into()), ..with_null_token() };
    let mut source = open(InputFormat::Csv, "in", Box::new(csv.as_bytes()), &fields)?;
    let (mut batch, n) = (Batch::new(), PartitionCount::try_from(6)?);
    assert!(source.read(&mut batch)? && batch.has_only_keys());
    let mut placed = vec![0; batch.len()];
    let java = Partitioner::named("java")?;
    java.place_batch(&batch.keys()?, n, &mut placed)?;
    let single = |key| Ok(java.partition(key, n)?.map_or(UNASSIGNED, u32::cast_signed));
    let wanted: Outcome<Vec<i32>> = batch.records().map(|record| single(record.key)).collect();
    assert_eq!(placed, wanted?);
    assert_eq!(placed.iter().filter(|partition| **partition == UNASSIGNED).count(), 2);
    Ok(())
}
