//! Tests that reading and counting keys in batches gives the same counts, partitions and errors as
//! processing them one by one, wherever the batch boundaries fall.
//!
//! Two counters are compared throughout. [`SpreadCounter`] implements `spread`, and also tracks
//! distinct keys. [`RecordCounter`] implements `spread --counts-only`, and only counts records.

use std::io::{self, Cursor, Read};

use copartition::key::KeyFormat;
use copartition::{PARTITIONERS, PartitionCount, Partitioner, UNASSIGNED, resolve};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::{KeyDisplay, RecordCounter, SimulatedAssigner, SpreadCounter};
use copartition_input::{InputFormat, ReadOptions, open};

use crate::error_vectors::refused_null_key;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// A reader that returns its data in pieces, like a pipe.
struct ChunkedReader {
    data: Cursor<Vec<u8>>,
    /// The largest number of bytes that one call of `read` returns.
    max_read_size: usize,
}

impl Read for ChunkedReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.data.by_ref().take(self.max_read_size as u64).read(buffer)
    }
}

/// Returns 11 inputs with one key per line: 6 tiny ones and 5 large ones. They cover empty lines,
/// very long lines, lines that span two reads, and a last line without a line ending.
fn sample_inputs() -> Vec<Vec<u8>> {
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
    let unterminated = users(70_000) + "NULL";

    let inputs = ["", "\n", "a", "a\r\n", "\n\n\na", &users(5), &users(70_000), &mixed, &long];
    let inputs = inputs.into_iter().chain([unterminated.as_str()]);
    inputs.map(|text| text.as_bytes().to_vec()).chain([vec![b'\n'; 300_000]]).collect()
}

/// Opens `text` as one key per line, delivering at most `max_read_size` bytes per read.
fn open_lines(
    text: &[u8],
    max_read_size: usize,
    options: &ReadOptions,
) -> TestResult<Box<dyn RecordSource>> {
    let input = ChunkedReader { data: Cursor::new(text.to_vec()), max_read_size };
    Ok(open(InputFormat::Lines, "in", Box::new(input), options)?)
}

/// Returns read options under which the text `NULL` stands for a null key.
fn with_null_token() -> ReadOptions {
    ReadOptions { null_token: Some(b"NULL".to_vec()), ..ReadOptions::default() }
}

/// Returns the keys in `text`, one per line. This is the simple reference implementation that the
/// real parser is compared with.
fn split_lines<'a>(text: &'a [u8], options: &ReadOptions) -> Vec<Option<&'a [u8]>> {
    let mut lines: Vec<_> = text.split(|byte| *byte == b'\n').map(Some).collect();
    // A final line feed ends the last line, and does not start an empty one.
    lines.pop_if(|last| *last == Some(b""));
    for line in &mut lines {
        *line = line.map(|line| line.trim_suffix(b"\r"));
        *line = line.filter(|line| options.null_token.as_deref() != Some(*line));
    }
    lines
}

#[test]
fn lines_give_the_same_keys_and_line_numbers_for_every_read_size() -> TestResult {
    let mut case_count = 0;
    for text in sample_inputs() {
        for options in [ReadOptions::default(), with_null_token()] {
            let expected = split_lines(&text, &options);
            for max_read_size in [usize::MAX, 100_003, 4096, 77, 1] {
                // Tiny reads of a large input would take too long.
                if max_read_size < 100 && text.len() > 10_000 {
                    continue;
                }

                let (mut source, mut batch) =
                    (open_lines(&text, max_read_size, &options)?, Batch::new());
                let mut row = 0;
                while source.read(&mut batch)? {
                    let keys = batch.keys()?;
                    assert_eq!(keys.len(), batch.len());
                    for (index, record) in batch.records().enumerate() {
                        assert_eq!(
                            Some(&record.key),
                            expected.get(row),
                            "row {row}, read size {max_read_size}"
                        );
                        assert_eq!(keys.get(index).as_deref(), record.key);
                        row += 1;
                        assert_eq!(record.line, row as u64);
                    }
                }
                assert_eq!(row, expected.len());
                case_count += 1;
            }
        }
    }

    // Two sets of options, each with 5 read sizes for 6 tiny inputs and 3 for 5 large inputs.
    assert_eq!(case_count, 2 * (5 * 6 + 3 * 5));
    Ok(())
}

/// Returns the number of records that `counter` has counted on each partition.
fn records_per_partition(counter: &RecordCounter) -> Vec<u64> {
    counter.to_result().per_partition.iter().map(|load| load.records).collect()
}

/// Asserts that both counters, and one partitioner call per key, give the same counts for `text`.
///
/// Returns `false` if the partitioner refuses a key. Both counters must then report the same error.
fn check_counters_agree(partitioner: &Partitioner, text: &[u8]) -> TestResult<bool> {
    let name = partitioner.name();
    let partition_count = PartitionCount::try_from(7)?;
    let resolved = resolve(name)?;
    assert_eq!(resolved.partitioner.name(), name);

    let mut spread_counter =
        SpreadCounter::new(&resolved, partition_count, SimulatedAssigner::Apart, 0)?;
    let mut record_counter =
        RecordCounter::new(&resolved, partition_count, SimulatedAssigner::Apart, 0)?;
    let source = || open_lines(text, 50_000, &with_null_token());
    let expected =
        spread_counter.read_source(source()?.as_mut()).map_err(|error| error.to_string());
    let actual = record_counter.read_source(source()?.as_mut()).map_err(|error| error.to_string());
    assert_eq!(actual, expected, "{name}");
    if expected.is_err() {
        return Ok(false);
    }

    let spread = spread_counter.to_result(0, &KeyDisplay::default());
    let records: Vec<u64> = spread.per_partition.iter().map(|load| load.records).collect();
    assert_eq!(records_per_partition(&record_counter), records, "{name}");
    let totals = record_counter.to_result().totals;
    assert_eq!(totals.rows, spread.totals.rows);
    assert_eq!(totals.records, spread.totals.records);
    assert_eq!(totals.placed_records, spread.totals.placed_records);
    assert_eq!(totals.null_key_records, spread.totals.null_key_records);
    assert_eq!(totals.empty_key_records, spread.totals.empty_key_records);

    let mut counted_one_by_one = vec![0; 7];
    for key in split_lines(text, &with_null_token()) {
        if let Some(partition) = partitioner.partition_input(key, partition_count)?
            && let Some(count) = counted_one_by_one.get_mut(partition as usize)
        {
            *count += 1;
        }
    }
    assert_eq!(records, counted_one_by_one, "{name}");
    Ok(true)
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn counts_only_matches_the_full_spread_for_every_partitioner() -> TestResult {
    let (mut case_count, mut refused_count) = (0, 0);
    for text in sample_inputs() {
        // To save time, only Java's partitioner gets the entire input.
        let prefix = text.get(..8_000).unwrap_or(&text);
        for partitioner in PARTITIONERS {
            let input = if partitioner.name() == "java" { &text } else { prefix };
            let is_accepted = check_counters_agree(partitioner, input)?;
            case_count += 1;
            if !is_accepted {
                refused_count += 1;
            }
        }
    }

    assert_eq!(case_count, sample_inputs().len() * PARTITIONERS.len());
    assert!(refused_count > 0 && refused_count < case_count);
    Ok(())
}

#[test]
fn counts_only_matches_the_full_spread_with_weights_explicit_partitions_and_assigners() -> TestResult
{
    // The columns are the key, the partition and the weight.
    let csv = "k,p,w\nuser-1,3,2\n\"\",0,1\nNULL,5,7\nuser-2,1,0\n";
    let partition_count = PartitionCount::try_from(6)?;
    let mut case_count = 0;
    for assigner in ["apart", "round-robin", "sticky:3", "builtin:40"] {
        for (partition, weight) in [(None, None), (Some("p"), None), (None, Some("w"))] {
            for name in ["java", "kafka-go:round_robin", "sarama:random"] {
                let options = ReadOptions {
                    key_field: Some("k".into()),
                    partition_field: partition.map(str::to_string),
                    weight_field: weight.map(str::to_string),
                    ..with_null_token()
                };
                let source = || open(InputFormat::Csv, "in", Box::new(csv.as_bytes()), &options);

                let (resolved, assigner) = (resolve(name)?, assigner.parse::<SimulatedAssigner>()?);
                let mut spread_counter =
                    SpreadCounter::new(&resolved, partition_count, assigner, 9)?;
                let mut record_counter =
                    RecordCounter::new(&resolved, partition_count, assigner, 9)?;
                spread_counter.read_source(source()?.as_mut())?;
                record_counter.read_source(source()?.as_mut())?;

                let spread = spread_counter.to_result(0, &KeyDisplay::default());
                let records: Vec<u64> =
                    spread.per_partition.iter().map(|load| load.records).collect();
                assert_eq!(records_per_partition(&record_counter), records, "{name}, {assigner}");
                let totals = record_counter.to_result().totals;
                assert_eq!(totals.explicit_records, spread.totals.explicit_records);
                assert_eq!(totals.assigned_records, spread.totals.assigned_records);
                assert_eq!(totals.skew, spread.totals.skew);
                case_count += 1;
            }
        }
    }

    assert_eq!(case_count, 4 * 3 * 3);
    Ok(())
}

#[test]
fn an_error_names_its_line_in_early_and_late_batches() -> TestResult {
    let partition_count = PartitionCount::try_from(6)?;
    let (refuses_null_keys, java) = (resolve("pykafka:hashing")?, resolve("java")?);
    let hex_options = ReadOptions { key_format: KeyFormat::Hex, ..ReadOptions::default() };
    let mut case_count = 0;
    for bad_line in [1, 2, 100_000, 150_000] {
        for (resolved, bad_key, options, reason) in [
            (refuses_null_keys, "NULL", with_null_token(), refused_null_key()?.as_str()),
            (java, "xy", hex_options.clone(), "key must be an even number of hexadecimal digits"),
        ] {
            // The last 10,000 lines are invalid too, but only the first error must be reported.
            let text: String = (1..=200_000)
                .map(|line_number| {
                    if line_number == bad_line || line_number > 190_000 {
                        format!("{bad_key}\n")
                    } else {
                        "61\n".into()
                    }
                })
                .collect();

            let mut record_counter =
                RecordCounter::new(&resolved, partition_count, SimulatedAssigner::Apart, 0)?;
            let mut spread_counter =
                SpreadCounter::new(&resolved, partition_count, SimulatedAssigner::Apart, 0)?;
            let source = || open_lines(text.as_bytes(), usize::MAX, &options);
            for result in [
                record_counter.read_source(source()?.as_mut()),
                spread_counter.read_source(source()?.as_mut()),
            ] {
                let message = result.err().map(|error| error.to_string()).unwrap_or_default();
                assert!(message.starts_with(&format!("in:{bad_line}: ")), "{message}");
                assert!(message.contains(reason), "{message}");
                case_count += 1;
            }
        }
    }

    assert_eq!(case_count, 4 * 2 * 2);
    Ok(())
}

#[test]
fn a_refused_record_is_reported_before_a_later_read_error() -> TestResult {
    // The null key on line 40,002 and the malformed row on line 50,003 both come after the first
    // batch. The parser reaches the malformed row before the null key is counted.
    let rows = |from, to| (from..to).map(|row| format!("a-{row}\n")).collect::<String>();
    let csv = format!("k\n{}NULL\n{}\"x\"y\n", rows(0, 40_000), rows(0, 10_000));
    let options = ReadOptions { key_field: Some("k".into()), ..with_null_token() };
    let partition_count = PartitionCount::try_from(6)?;
    let first_error = |partitioner: &str| -> TestResult<String> {
        let mut counter = RecordCounter::new(
            &resolve(partitioner)?,
            partition_count,
            SimulatedAssigner::Apart,
            0,
        )?;
        let input = Box::new(Cursor::new(csv.clone()));
        let result = counter.read_source(open(InputFormat::Csv, "in", input, &options)?.as_mut());
        Ok(result.err().map(|error| error.to_string()).unwrap_or_default())
    };

    assert_eq!(first_error("pykafka:hashing")?, format!("in:40002: {}", refused_null_key()?));

    // Java accepts the null key, so the malformed row is the first error.
    let message = first_error("java")?;
    assert!(message.starts_with("in:50003: "), "{message}");
    Ok(())
}

#[test]
fn the_keys_of_a_csv_batch_get_the_same_partitions_together_as_one_by_one() -> TestResult {
    let csv = "k\na\n\"\"\nNULL\nb\nNULL\nc\nd\ne\nf\ng\n";
    let options = ReadOptions { key_field: Some("k".into()), ..with_null_token() };
    let mut source = open(InputFormat::Csv, "in", Box::new(csv.as_bytes()), &options)?;
    let (mut batch, partition_count) = (Batch::new(), PartitionCount::try_from(6)?);
    assert!(source.read(&mut batch)? && batch.has_only_keys());

    let mut partitions = vec![0; batch.len()];
    let java = Partitioner::named("java")?;
    java.place_batch(&batch.keys()?, partition_count, &mut partitions)?;

    let partition_one_key =
        |key| Ok(java.partition(key, partition_count)?.map_or(UNASSIGNED, u32::cast_signed));
    let expected: TestResult<Vec<i32>> =
        batch.records().map(|record| partition_one_key(record.key)).collect();
    assert_eq!(partitions, expected?);
    assert_eq!(partitions.iter().filter(|partition| **partition == UNASSIGNED).count(), 2);
    Ok(())
}
