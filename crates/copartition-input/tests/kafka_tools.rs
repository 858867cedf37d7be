//! Tests the formats of kcat, kafka-console-consumer and kafka-dump-log, with the tools' real
//! output for one small topic (see `data/README.md`). Also tests compressed, oversized and damaged
//! inputs, and Parquet files.
//!
//! A key is *lost* if the dump tool has altered its bytes. The default `ReadPurpose` leaves its
//! record out. `PartitionLoad` keeps the record if its partition is known, and `EachKey` fails.

use std::fs;
use std::io::{self, Read, Write};

use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, LabelSource, LostKeys, RecordMetadata, RecordSource};
use copartition_input::{InputFormat, ReadOptions, ReadPurpose, open};

use crate::common::ChunkedReader;

type Result<T, E = Box<dyn std::error::Error>> = std::result::Result<T, E>;

const CONTINUED_VALUES_WARNING: &str =
    "in: skipped lines that seem to continue a value (3 in total, the first in line 3)";
const SPLIT_KEYS_WARNING: &str =
    "in: skipped lines with part of a binary key (2 in total, the first in line 10)";

/// A record as it was produced, or as it was read back from a dump.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TestRecord {
    partition: Option<u32>,
    offset: Option<i64>,
    timestamp: Option<i64>,
    key: Option<Vec<u8>>,
    /// The length of the value, or `None` for a tombstone or if the input has no value size.
    value_bytes: Option<u64>,
}

/// Everything that reading an input has produced.
struct ReadResult {
    records: Vec<(TestRecord, RecordMetadata)>,
    labels: Vec<String>,
    warnings: Vec<String>,
    lost_keys: Option<LostKeys>,
}

fn read_data_file(name: &str) -> Result<Vec<u8>> {
    let path = format!("{}/tests/data/{name}", env!("CARGO_MANIFEST_DIR"));
    Ok(fs::read(&path).map_err(|error| format!("{path}: {error}"))?)
}

/// Reads all records of an input that arrives `chunk_size` bytes at a time.
fn read_in_chunks(
    name: &str,
    format: InputFormat,
    input: &[u8],
    options: &ReadOptions,
    chunk_size: usize,
) -> Result<ReadResult, String> {
    let input = Box::new(ChunkedReader::new(input, chunk_size));
    read_all(open(format, name, input, options).map_err(|error| error.to_string())?)
}

fn read_all(mut source: Box<dyn RecordSource>) -> Result<ReadResult, String> {
    let (mut batch, mut records) = (Batch::new(), Vec::new());
    while source.read(&mut batch).map_err(|error| error.to_string())? {
        records.extend(batch.records().map(|record| {
            let is_tombstone = record.metadata.tombstone == Some(true);
            let test_record = TestRecord {
                partition: record.partition,
                offset: record.metadata.offset,
                timestamp: record.metadata.timestamp,
                key: record.key.map(<[u8]>::to_vec),
                value_bytes: if is_tombstone { None } else { record.metadata.value_bytes },
            };
            (test_record, record.metadata)
        }));
    }
    Ok(ReadResult {
        records,
        labels: source.info().labels.to_vec(),
        warnings: source.info().warnings,
        lost_keys: source.info().lost_keys,
    })
}

fn read(format: InputFormat, input: &[u8], options: &ReadOptions) -> Result<ReadResult, String> {
    read_in_chunks("in", format, input, options, usize::MAX)
}

/// Returns the error message of reading an input, or `no error`.
fn read_error(format: InputFormat, input: &[u8], options: &ReadOptions) -> String {
    read(format, input, options).err().unwrap_or_else(|| "no error".into())
}

fn records(result: &ReadResult) -> Vec<TestRecord> {
    result.records.iter().map(|(record, _)| record.clone()).collect()
}

fn keys(result: &ReadResult) -> Vec<Option<&[u8]>> {
    result.records.iter().map(|(record, _)| record.key.as_deref()).collect()
}

/// Returns the 23 records of the topic that the files in `data/` were dumped from, ordered by
/// partition and offset. Two of them belong to an aborted transaction.
fn produced_records() -> Vec<TestRecord> {
    const START: i64 = 1_767_225_600_000;
    let value_like_dump_log = "key: tricky\n| offset: 99 CreateTime: 1 keySize: 1 valueSize: 1 sequence: 0 \
                headerKeys: [] key: a payload: b";
    type Bytes<'a> = Option<&'a [u8]>;
    // Seconds after `START`, key and value. The offsets are consecutive.
    let partition_0: [(i64, Bytes<'_>, Bytes<'_>); 14] = [
        (0, Some(b"user-1"), Some(b"hello")),
        (1, Some(b"user-2"), Some(b"two\nlines")),
        (2, None, Some(b"no key")),
        (3, Some(b""), Some(b"empty key")),
        (4, Some(b"null"), Some(b"a key that says null")),
        (5, Some(b"\xff\0\xfe"), Some(b"bytes")),
        (6, Some(b"\0\0\0\0\0\0\0*"), Some(b"long")),
        (7, Some(b"a\"b\\c\td\ne\rf\x7f/\x1b"), Some(b"escapes")),
        (8, Some("café ☃ 😀".as_bytes()), Some(b"unicode")),
        (9, Some(b"user-1"), None),
        (10, None, None),
        (3600, Some(b"user-3"), Some(b"")),
        (3601, Some(b" payload: x"), Some(value_like_dump_log.as_bytes())),
        (3602, Some(b"last"), Some(b"\xff\xfe\nbinary")),
    ];
    // Offset, milliseconds after `START`, key and value. Transaction markers have offsets 4 and 7.
    let partition_1: [(i64, i64, &[u8], &[u8]); 9] = [
        (0, 11_000, b"user-4", b"on one"),
        (1, 11_000, b"user-5", b"on one"),
        (2, 20_000, b"abort-0", b"abort"),
        (3, 20_001, b"abort-1", b"abort"),
        (5, 20_000, b"commit-0", b"commit"),
        (6, 20_001, b"commit-1", b"commit"),
        (8, 30_000, b"z-0", b"squeezed"),
        (9, 30_001, b"z-1", b"squeezed"),
        (10, 30_002, b"z-2", b"squeezed"),
    ];
    let partition_0 = (0..).zip(partition_0).map(|(offset, (seconds, key, value))| TestRecord {
        partition: Some(0),
        offset: Some(offset),
        timestamp: Some(START + 1000 * seconds),
        key: key.map(<[u8]>::to_vec),
        value_bytes: value.map(|value| value.len() as u64),
    });
    let partition_1 = partition_1.map(|(offset, milliseconds, key, value)| TestRecord {
        partition: Some(1),
        offset: Some(offset),
        timestamp: Some(START + milliseconds),
        key: Some(key.to_vec()),
        value_bytes: Some(value.len() as u64),
    });
    partition_0.chain(partition_1).collect()
}

fn is_committed(record: &TestRecord) -> bool {
    !record.key.as_ref().is_some_and(|key| key.starts_with(b"abort"))
}

/// Sorts records by partition and offset, because a consumer interleaves the partitions.
fn sorted(mut records: Vec<TestRecord>) -> Vec<TestRecord> {
    records.sort_by_key(|record| (record.partition, record.offset));
    records
}

#[test]
fn kcat_json_gives_all_committed_records_without_options() -> Result<()> {
    let input = read_data_file("kcat-1.7.1.ndjson")?;
    let expected: Vec<_> = produced_records().into_iter().filter(is_committed).collect();
    assert_eq!(expected.len(), 21);
    for format in [InputFormat::Kcat, InputFormat::Ndjson] {
        let result = read(format, &input, &ReadOptions::default())?;
        assert_eq!(sorted(records(&result)), expected, "{format:?}");
        assert_eq!(result.warnings, [""; 0]);
    }
    Ok(())
}

#[test]
fn the_console_consumer_loses_only_records_with_tabs_or_line_endings() -> Result<()> {
    let mut expected = produced_records();
    for record in &mut expected {
        // The key with the text `null` is printed like a null key.
        record.key.take_if(|key| key == b"null");
    }
    // A record with a tab in its key or in a printed header (`user-5`) is skipped, because it is
    // unclear which field is the key.
    expected.retain(|record| record.key.as_deref() != Some(b"a\"b\\c\td\ne\rf\x7f/\x1b"));
    let without_headers = expected.clone();
    expected.retain(|record| record.key.as_deref() != Some(b"user-5"));
    let result = read(
        InputFormat::ConsoleConsumer,
        &read_data_file("console-consumer-4.1.0.txt")?,
        &ReadOptions::default(),
    )?;
    assert_eq!(sorted(records(&result)), expected);
    assert_eq!(
        result.warnings,
        [
            "in: keys printed as null, read as null keys (the string \"null\" looks the same; to \
             tell them apart, dump with null.literal=X and use --null-token X): 3",
            CONTINUED_VALUES_WARNING,
            SPLIT_KEYS_WARNING
        ]
    );

    // Version 2.3.1 prints no partitions, offsets or headers.
    let old = read(
        InputFormat::ConsoleConsumer,
        &read_data_file("console-consumer-2.3.1.txt")?,
        &ReadOptions::default(),
    )?;
    assert_eq!(old.records.len(), 22);
    assert!(
        old.records.iter().all(|(record, _)| record.partition.is_none() && record.offset.is_none())
    );
    let timestamps =
        |records: &[TestRecord]| records.iter().map(|record| record.timestamp).collect::<Vec<_>>();
    let mut times = [timestamps(&records(&old)), timestamps(&without_headers)];
    times.iter_mut().for_each(|times| times.sort_unstable());
    assert_eq!(times[0], times[1]);
    Ok(())
}

#[test]
fn the_console_consumers_other_columns_are_detected() -> Result<()> {
    let with_null_token =
        ReadOptions { null_token: Some(b"NULL".to_vec()), ..ReadOptions::default() };
    let result = read(
        InputFormat::ConsoleConsumer,
        &read_data_file("console-consumer-4.1.0-epoch.txt")?,
        &with_null_token,
    )?;
    let sorted_records = sorted(records(&result));
    assert_eq!(sorted_records.len(), 21);
    let null_key = sorted_records
        .iter()
        .find(|record| record.offset == Some(4) && record.partition == Some(0));
    assert_eq!(null_key.and_then(|record| record.key.as_deref()), Some(&b"null"[..]));
    assert_eq!(result.records.iter().filter(|(record, _)| record.key.is_none()).count(), 2);
    let tombstones = result.records.iter().filter(|(_, metadata)| metadata.tombstone == Some(true));
    assert_eq!(tombstones.count(), 2);
    assert_eq!(result.warnings, [CONTINUED_VALUES_WARNING, SPLIT_KEYS_WARNING]);

    let for_load = ReadOptions { purpose: ReadPurpose::PartitionLoad, ..with_null_token.clone() };
    let text = read(
        InputFormat::ConsoleConsumer,
        &read_data_file("console-consumer-4.1.0-text.txt")?,
        &for_load,
    )?;
    assert!(keys(&text).contains(&Some("\u{fffd}\0\u{fffd}".as_bytes())));
    assert_eq!(
        text.warnings,
        [
            "in: keys that contain U+FFFD (tools print it in place of invalid UTF-8, so their \
             partitions are probably wrong): 1",
            CONTINUED_VALUES_WARNING,
            SPLIT_KEYS_WARNING
        ]
    );

    // With only keys and values printed, a value's second line cannot be told from a record.
    assert_eq!(
        read_error(
            InputFormat::ConsoleConsumer,
            &read_data_file("console-consumer-4.1.0-key.txt")?,
            &with_null_token
        ),
        format!("in:3: {NO_TAB_ERROR}. {DUMP_HINT}")
    );
    let lines = read(InputFormat::ConsoleConsumer, b"a\tx\nb\ty\tz\n\tx\n", &with_null_token)?;
    assert_eq!(keys(&lines), [Some(&b"a"[..]), Some(b"b"), Some(b"")]);
    Ok(())
}

#[test]
fn records_are_grouped_by_header_hour_or_field() -> Result<()> {
    use InputFormat::{ConsoleConsumer, Csv, Kcat, Ndjson};
    let count_labels = |format,
                        input: &[u8],
                        options: &ReadOptions,
                        label_source|
     -> Result<Vec<(String, usize)>> {
        let result =
            read(format, input, &ReadOptions { group_by: Some(label_source), ..options.clone() })?;
        let count_records =
            |id| result.records.iter().filter(|(_, metadata)| metadata.label == Some(id)).count();
        Ok((0..)
            .zip(result.labels.iter().cloned())
            .map(|(id, label)| (label, count_records(id)))
            .collect())
    };
    let assert_counts = |counts: &[(String, usize)], expected: &[(&str, usize)]| {
        let mut counts: Vec<_> =
            counts.iter().map(|(label, count)| (label.as_str(), *count)).collect();
        counts.sort_unstable();
        assert_eq!(counts, expected);
    };
    let defaults = ReadOptions::default();
    let (kcat, console) =
        (read_data_file("kcat-1.7.1.ndjson")?, read_data_file("console-consumer-4.1.0.txt")?);
    let service = || LabelSource::Header("service".into());
    // The last header of a name is used, and a header without a value gives the label `null`.
    let services =
        [("(no such header)", 17), ("billing", 1), ("checkout", 1), ("null", 1), ("retry", 1)];
    assert_counts(&count_labels(Kcat, &kcat, &defaults, service())?, &services);
    assert_counts(&count_labels(ConsoleConsumer, &console, &defaults, service())?, &services);
    for (format, input) in [(Kcat, &kcat), (ConsoleConsumer, &console)] {
        let hours = [("2026-01-01T00:00Z", 18), ("2026-01-01T01:00Z", 3)];
        assert_counts(&count_labels(format, input, &defaults, LabelSource::Hour)?, &hours);
    }
    let with_fields = ReadOptions {
        key_field: Some("k".into()),
        timestamp_field: Some("t".into()),
        ..ReadOptions::default()
    };
    let csv = b"k,s,t\na,x,0\nb,,3600000\nc,x,\n";
    assert_counts(
        &count_labels(Csv, csv, &with_fields, LabelSource::Field("s".into()))?,
        &[("", 1), ("x", 2)],
    );
    let ndjson = b"{\"k\":\"a\",\"s\":\"x\",\"t\":0}\n{\"k\":\"b\",\"s\":7}\n{\"k\":\"c\"}\n";
    let field_counts = [("(no such field)", 1), ("7", 1), ("x", 1)];
    assert_counts(
        &count_labels(Ndjson, ndjson, &with_fields, LabelSource::Field("s".into()))?,
        &field_counts,
    );
    let hours = [("(no timestamp)", 1), ("1970-01-01T00:00Z", 1), ("1970-01-01T01:00Z", 1)];
    assert_counts(&count_labels(Csv, csv, &with_fields, LabelSource::Hour)?, &hours);

    let with_json_value = br#"{"topic":"t","partition":0,"offset":0,"ts":0,"key":"a","payload":"{\"s\":{\"name\":\"x\"}}"}"#;
    for path in ["s.name", "payload.s.name"] {
        assert_counts(
            &count_labels(Kcat, with_json_value, &defaults, LabelSource::Field(path.into()))?,
            &[("x", 1)],
        );
    }

    assert_eq!(
        read_error(
            InputFormat::Lines,
            &kcat,
            &ReadOptions { group_by: Some(LabelSource::Hour), ..ReadOptions::default() }
        ),
        "in: --by cannot be used with one key per line, because there is nothing to group by; \
         choose another format with --input"
    );
    let without_headers = b"CreateTime:1\tPartition:0\ta\tb\n";
    assert_eq!(
        read_error(
            ConsoleConsumer,
            without_headers,
            &ReadOptions { group_by: Some(service()), ..ReadOptions::default() }
        ),
        "in:1: cannot group records by a header, because the dump has no headers; dump the topic \
         again with print.headers=true"
    );
    Ok(())
}

#[test]
fn every_chunk_size_gives_the_same_records() -> Result<()> {
    let mut compared = 0;
    for (format, name) in [
        (InputFormat::Kcat, "kcat-1.7.1.ndjson"),
        (InputFormat::ConsoleConsumer, "console-consumer-4.1.0.txt"),
    ] {
        let input = read_data_file(name)?;
        let expected = records(&read(format, &input, &ReadOptions::default())?);
        for chunk_size in [1, 2, 3, 7, 64, 1000] {
            let result = read_in_chunks("in", format, &input, &ReadOptions::default(), chunk_size)?;
            assert_eq!(records(&result), expected, "{name} by {chunk_size}");
            compared += 1;
        }
    }
    assert_eq!(compared, 12);
    Ok(())
}

#[test]
fn records_with_decoded_keys_are_left_out_and_counted() -> Result<()> {
    let (decoded, parsed) = ("they were decoded", "they were parsed as JSON");
    let replaced = "invalid UTF-8 was replaced with U+FFFD; if the dump is straight from kcat, a \
        producer did that: add --exact-bytes";
    for (key_fields, reason) in [
        (r#""key":{"id":5}"#, parsed),
        (r#""key":[5]"#, parsed),
        (r#""key":5"#, decoded),
        (r#""key":true"#, decoded),
        (r#""key":"\ud800""#, replaced),
        (r#""key_schema_id":7,"key":"a""#, decoded),
    ] {
        let line =
            |key_fields| format!(r#"{{"topic":"t","partition":0,"offset":0,"ts":1,{key_fields}}}"#);
        let input = line(key_fields) + &line(r#""key":"b""#);
        let result = read(InputFormat::Kcat, input.as_bytes(), &ReadOptions::default())?;
        assert_eq!(keys(&result), [Some(&b"b"[..])], "{key_fields}");
        assert_eq!(
            result.lost_keys,
            Some(LostKeys { lost_records: 1, keyed_records: 2, reason }),
            "{key_fields}"
        );
        let for_each_key = ReadOptions { purpose: ReadPurpose::EachKey, ..ReadOptions::default() };
        let error = read_error(InputFormat::Kcat, input.as_bytes(), &for_each_key);
        assert!(error.starts_with("in:1: the exact key bytes are needed"), "{error}");
    }

    // A schema id next to the key shows that it was decoded, unless the key is given as hex.
    let with_key_field = ReadOptions { key_field: Some("m.key".into()), ..ReadOptions::default() };
    let line = br#"{"m":{"key":"a","keySchemaId":7}}"#;
    assert_eq!(
        read(InputFormat::Ndjson, line, &with_key_field)?.lost_keys.map(|lost| lost.reason),
        Some(decoded)
    );
    let unset = br#"{"m":{"key":"a","keySchemaId":null},"keySchemaId":5}"#;
    assert_eq!(
        read(InputFormat::Ndjson, unset, &with_key_field).map(|result| result.records.len()),
        Ok(1)
    );
    let hex = ReadOptions { key_format: KeyFormat::Hex, ..with_key_field };
    let line = br#"{"m":{"key":"0000000007aa","keySchemaId":7}}"#;
    assert_eq!(read(InputFormat::Ndjson, line, &hex).map(|result| result.records.len()), Ok(1));
    Ok(())
}

#[test]
fn unknown_fields_two_topics_and_truncated_json_are_rejected() {
    let options = ReadOptions::default();
    assert_eq!(
        read_error(InputFormat::Ndjson, b"{\"id\":\"a\",\"p\":1}\n", &options),
        "in: cannot find the key field: name it with --key-field NAME, and the partition field \
         (if any) with --partition-field NAME; the fields are: id, p"
    );
    let named = ReadOptions { partition_field: Some("p".into()), ..options.clone() };
    assert_eq!(
        read_error(InputFormat::ConsoleConsumer, b"", &named),
        "in: input format console-consumer has no field p; use an input format with named fields: \
         csv, tsv, ndjson or parquet"
    );
    let envelope = r#"{"topic":"t","partition":0,"offset":0,"ts":1,"key":"a"}"#;
    let other = envelope.replace("\"t\"", "\"u\"");
    let two = format!("{envelope}\n{other}\n");
    assert_eq!(
        read_error(InputFormat::Kcat, two.as_bytes(), &options),
        "in:2: all records must belong to one topic, got u after t: write each topic to a \
         separate file"
    );
    let broken = [envelope; 6].join("\n") + "\n{\"topic\":\"t\",\n";
    assert_eq!(
        read_error(InputFormat::Ndjson, broken.as_bytes(), &options),
        "in:7: invalid JSON: unexpected end of input"
    );
}

#[test]
fn explicit_fields_give_the_offset_timestamp_and_value() -> Result<()> {
    let options = ReadOptions {
        key_field: Some("k".into()),
        partition_field: Some("p".into()),
        offset_field: Some("o".into()),
        timestamp_field: Some("t".into()),
        value_field: Some("v".into()),
        null_token: Some(b"\\N".to_vec()),
        ..ReadOptions::default()
    };
    let new_record = |key: Option<&[u8]>, partition, offset, timestamp, value_bytes| TestRecord {
        partition,
        offset,
        timestamp,
        key: key.map(<[u8]>::to_vec),
        value_bytes,
    };
    let expected = [
        new_record(Some(b"a"), Some(1), Some(7), Some(1500), Some(2)),
        new_record(Some(b"b"), None, None, None, None),
        new_record(None, Some(0), Some(0), Some(1_767_225_600_500), Some(0)),
    ];
    let csv = "k,p,o,t,v\na,1,7,1500,xy\nb,,,,\\N\n\\N,0,0,2026-01-01T00:00:00.5Z,\n";
    let tsv = csv.replace(',', "\t");
    let ndjson = br#"{"k":"a","p":1,"o":7,"t":1500,"v":"xy"}
{"k":"b","o":null,"t":-1,"v":null}
{"k":null,"p":0,"o":0,"t":"2026-01-01T00:00:00.5Z","v":""}
"#;
    for (format, input) in [
        (InputFormat::Csv, csv.as_bytes()),
        (InputFormat::Tsv, tsv.as_bytes()),
        (InputFormat::Ndjson, ndjson),
    ] {
        let result = read(format, input, &options)?;
        assert_eq!(records(&result), expected, "{format:?}");
        let tombstones: Vec<_> =
            result.records.iter().map(|(_, metadata)| metadata.tombstone).collect();
        assert_eq!(tombstones, [Some(false), Some(true), Some(false)], "{format:?}");
    }
    let requirement = "in:2: timestamp in field t must be milliseconds since 1970 or a date such \
        as 2026-11-30T02:10:08, got";
    let offset = "in:2: offset in field o must be an integer from 0 to 9223372036854775807, got";
    for (row, expected) in [
        ("a,0,0,2026-01,x", format!("{requirement} \"2026-01\"")),
        ("a,0,0,12.5,x", format!("{requirement} \"12.5\"")),
        ("a,0,-x,1,x", format!("{offset} \"-x\"")),
        ("a,0,9223372036854775808,1,x", format!("{offset} \"9223372036854775808\"")),
    ] {
        let input = format!("k,p,o,t,v\n{row}\n");
        assert_eq!(read_error(InputFormat::Csv, input.as_bytes(), &options), expected);
    }
    let negative_offset = read(InputFormat::Csv, b"k,p,o,t,v\na,0,-1,1,x\n", &options)?;
    assert_eq!(negative_offset.records.first().map(|record| record.1.offset), Some(None));
    let without_value_field =
        read(InputFormat::Ndjson, b"{\"k\":\"a\",\"p\":1,\"o\":1,\"t\":1,\"w\":1}\n", &options)?;
    assert_eq!(without_value_field.warnings, ["in: no record has a field v"]);
    assert_eq!(
        read_error(InputFormat::Tsv, b"k\tp\to\tt\tv\n\"a\"b\t\t\t\t\n", &options),
        "in:2: a quoted field must be followed by a tab or a line break, got 'b'"
    );
    Ok(())
}

#[test]
fn dump_log_keys_are_delimited_by_their_printed_size() -> Result<()> {
    let mut expected = produced_records();
    for record in &mut expected {
        if record.key.as_deref() == Some(b"\xff\0\xfe") {
            record.key = Some("\u{fffd}\0\u{fffd}".into());
        }
    }
    let markers = "in: skipped transaction markers (2 in total, the first in line 31)";
    let aborted = "in: aborted transactions (their records are counted too): 1";
    let replaced = "in: keys that contain U+FFFD (tools print it in place of invalid UTF-8, so \
        their partitions are probably wrong): 1";
    let for_load = ReadOptions { purpose: ReadPurpose::PartitionLoad, ..ReadOptions::default() };
    for version in ["2.8.2", "4.1.0"] {
        let input = read_data_file(&format!("dump-log-{version}.txt"))?;
        let result = read(InputFormat::DumpLog, &input, &for_load)?;
        assert_eq!(records(&result), expected, "{version}");
        assert_eq!(result.warnings, [aborted, replaced, markers], "{version}");
    }
    let result = read(InputFormat::DumpLog, &read_data_file("dump-log-2.3.1.txt")?, &for_load)?;
    expected.retain(|record| record.key.is_none() || record.value_bytes.is_some());
    assert_eq!(records(&result), expected);
    let unprinted =
        "in: skipped tombstones (this old version of kafka-dump-log does not print their keys): 1";
    assert_eq!(result.warnings, [aborted, unprinted, replaced, markers]);
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_truncated_dump_log_is_accepted_only_at_the_end_of_a_batch() -> Result<()> {
    let input = read_data_file("dump-log-4.1.0.txt")?;
    // Truncation after a complete batch cannot be detected. Within a key or a value, the printed
    // size reveals it.
    let mut accepted = 0;
    for end in 1..input.len() {
        let (truncated, next) = input.split_at(end);
        if let Ok(result) = read(
            InputFormat::DumpLog,
            truncated,
            &ReadOptions { exact_bytes: true, ..ReadOptions::default() },
        ) {
            let batch_starts = [&b"baseOffset: "[..], b"\nbaseOffset: ", b"Dumping", b"\nDumping"];
            let count = result.records.len();
            let is_at_batch_end = batch_starts.iter().any(|start| next.starts_with(start))
                || next.is_empty()
                || next == b"\n"
                || count == 0
// These are the record counts at the ends of the dump's batches.
                || matches!(count, 14 | 16 | 18 | 20 | 23);
            assert!(is_at_batch_end, "cut at {end}: {count} records");
            accepted += 1;
        }
    }
    assert!(accepted > 5, "{accepted}");
    Ok(())
}

#[test]
fn the_error_for_a_malformed_dump_log_has_its_line_number() {
    let dump_error = |rest: &str| {
        let input = format!("Dumping t-0/0.log\nLog starting offset: 0\n{rest}");
        read_error(InputFormat::DumpLog, input.as_bytes(), &ReadOptions::default())
    };
    let record = "| offset: 0 CreateTime: 1 keySize: 3 valueSize: 2 sequence: 0 headerKeys: []";
    let batch = "baseOffset: 0 lastOffset: 0 count: 1 producerId: -1 isControl: false\n";
    let truncated_error = "in:3: the printed record does not match its declared sizes (key: 3 \
        bytes, value: 2 bytes): the dump is truncated, or was made with a decoder class (use \
        --key-format)";
    for (rest, expected) in [
        (format!("{record} key: abc payload: xy\n"), "no error"),
        (format!("{record} key: abc payload: x\n"), truncated_error),
        (format!("{record} key: 42 payload: xy\n{record} key: abc payload: xy\n"), truncated_error),
        (format!("{record} key: abcd payload: xy\n"), truncated_error),
        (format!("{record} key: abc payload: x\n{record} key: abc payload: xy\n"), truncated_error),
        (
            format!("{record}\n"),
            "in:3: the dump does not show this record's key: run kafka-dump-log with \
             --print-data-log",
        ),
        (
            batch.to_string(),
            "in:3: the batch's record count is 1, but the dump shows 0: run kafka-dump-log with \
             --print-data-log",
        ),
        (
            batch.replace("count: 1", "count: 3") + record + " key: abc payload: xy\n",
            "in:3: the batch's record count is 3, but the dump shows 1: the dump is truncated",
        ),
        (
            "| key: abc payload: xy\n".into(),
            "in:3: record must have an offset, keySize and valueSize (run kafka-dump-log without \
             --skip-record-metadata), got \"| key: abc payload: xy\"",
        ),
        (
            "hello\n".into(),
            "in:3: line must be a batch or a record as kafka-dump-log prints them, got \"hello\"",
        ),
        (
            "Dumping u-1/0.log\n".into(),
            "in:3: all log segments must belong to one topic, got u after t",
        ),
    ] {
        assert_eq!(dump_error(&rest), expected, "{rest}");
    }
    assert_eq!(
        read_error(InputFormat::DumpLog, b"user-1\n", &ReadOptions::default()),
        "in:1: the output of kafka-dump-log must start with the line \"Dumping FILE\", got \
         \"user-1\""
    );
}

#[test]
fn dump_log_gives_the_partition_in_its_directory_name_and_may_have_decoded_keys() -> Result<()> {
    let record = "| offset: 0 CreateTime: 1 keySize: 8 valueSize: 2 sequence: 0 headerKeys: []";
    for (directory, partition) in [
        ("orders-3/", Some(3)),
        ("/var/kafka/a.b-c-12/", Some(12)),
        ("C:\\kafka\\orders-3\\", Some(3)),
        ("orders-3.0f5a-delete/", Some(3)),
        ("orders-3.0f5a-future/", Some(3)),
        ("", None),
        ("data/", None),
    ] {
        let input = format!("Dumping {directory}0.log\n{record} key: 12345678 payload: xy\n");
        let result = read(InputFormat::DumpLog, input.as_bytes(), &ReadOptions::default())?;
        let partitions: Vec<_> =
            result.records.iter().map(|(record, _)| record.partition).collect();
        assert_eq!(partitions, [partition], "{directory}");
    }
    let input = format!(
        "Dumping t-0/0.log\n{record} key: 42 payload: xy\n{record} key: -1 payload: x\ny\n\
         Dumping t-0/0.index\noffset: 0 position: 0\nMismatches in :t-0/0.index\n  Index offset: 0\n"
    );
    let long = ReadOptions { key_format: KeyFormat::Long, ..ReadOptions::default() };
    let result = read(InputFormat::DumpLog, input.as_bytes(), &long)?;
    let expected = [42_i64, -1].map(i64::to_be_bytes);
    assert_eq!(keys(&result), expected.each_ref().map(|key| Some(key.as_slice())));
    Ok(())
}

/// If each line made the reader search all lines before it, this would take hours.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_dumped_key_of_a_million_lines_is_read_in_linear_time() -> Result<()> {
    let key = "\u{fffd}\n".repeat(1_000_000);
    let input = format!(
        "Dumping t-0/0.log\n| offset: 0 CreateTime: 1 keySize: 2000000 valueSize: 1 sequence: 0 \
         headerKeys: [{}{}] key: {key} payload: x\n",
        "]x".repeat(500_000),
        " ".repeat(500_000),
    );
    let exact = ReadOptions { exact_bytes: true, ..ReadOptions::default() };
    let result = read(InputFormat::DumpLog, input.as_bytes(), &exact)?;
    assert!(keys(&result) == [Some(key.as_bytes())]);
    Ok(())
}

fn gzip(input: &[u8]) -> io::Result<Vec<u8>> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
    encoder.write_all(input)?;
    encoder.finish()
}

#[test]
fn compressed_files_are_read_completely_or_rejected() -> Result<()> {
    let lines: String = (0..5000).map(|line| format!("key-{line}\n")).collect();
    let (first, second) = lines.split_at(lines.len() / 3);
    let [first_member, second_member] = [first, second].map(|half| gzip(half.as_bytes()));
    let inputs = [
        ("in.gz", gzip(lines.as_bytes())?),
        ("in.csv.GZ", [first_member?, second_member?].concat()),
        ("in.zst", include_bytes!("data/keys-one-frame.zst").to_vec()),
        ("in.zst", include_bytes!("data/keys-frames.zst").to_vec()),
    ];
    let read = |name: &str, input: &[u8]| {
        read_in_chunks(name, InputFormat::Lines, input, &ReadOptions::default(), usize::MAX)
    };
    let mut truncations = 0;
    for (name, input) in inputs {
        let result = read(name, &input)?;
        assert_eq!(result.records.len(), 5000);
        let last = result.records.last().and_then(|(record, _)| record.key.clone());
        assert_eq!(last.as_deref(), Some(&b"key-4999"[..]));
        for length in [5, 20, input.len() / 2, input.len() - 9, input.len() - 1] {
            let (truncated, _) = input.split_at(length);
            assert_eq!(
                read(name, truncated).err(),
                Some(format!("{name}: the compressed data is truncated"))
            );
            truncations += 1;
        }
        for garbage in [&b"plain text\n"[..], b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"] {
            assert!(
                read(name, garbage).is_err_and(|error| error.starts_with(&format!("{name}: ")))
            );
        }
        assert_eq!(read("in", &input)?.records.len(), 5000, "{name} with another name");
    }
    assert_eq!(truncations, 20);
    for name in ["in.gz", "in.zst"] {
        assert!(read(name, b"").is_err() || read(name, b"")?.records.is_empty());
    }
    for (name, format) in [
        ("a.csv", Some(InputFormat::Csv)),
        ("a.b/c.csv.gz", Some(InputFormat::Csv)),
        ("a.TSV.zst", Some(InputFormat::Tsv)),
        ("a.jsonl.gz", Some(InputFormat::Ndjson)),
        ("a.gz", None),
        ("csv", None),
    ] {
        assert_eq!(InputFormat::from_file_name(name), format, "{name}");
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_line_of_100_megabytes_is_rejected_and_a_key_of_1_megabyte_is_read() -> Result<()> {
    let mut checked = 0;
    let with_key_field = ReadOptions { key_field: Some("k".into()), ..ReadOptions::default() };
    for (format, options, start, subject) in [
        (InputFormat::Lines, &ReadOptions::default(), "a\n", "line"),
        (InputFormat::Csv, &with_key_field, "k\n", "row"),
        (InputFormat::Tsv, &with_key_field, "k\n", "row"),
        (InputFormat::Ndjson, &with_key_field, "{\"k\":\"a\"}\n{\"k\":\"", "record"),
        (InputFormat::Kcat, &ReadOptions::default(), "{\"key\":null}\n{\"key\":\"", "record"),
        (InputFormat::ConsoleConsumer, &ReadOptions::default(), "a\tb\n", "line"),
    ] {
        let input = start.as_bytes().chain(io::repeat(b'x').take(100_000_000));
        let mut source = open(format, "in", Box::new(input), options)?;
        let mut batch = Batch::new();
        let error = loop {
            match source.read(&mut batch) {
                Ok(true) => {}
                Ok(false) => break "no error".into(),
                Err(error) => break error.to_string(),
            }
        };
        assert_eq!(error, format!("in:2: the {subject} exceeds the size limit of 67108864 bytes"));
        checked += 1;
    }
    assert_eq!(checked, 6);

    let key = "k".repeat(1_000_000);
    let kcat = format!(r#"{{"topic":"t","partition":0,"offset":0,"ts":1,"key":"{key}"}}"#);
    for (format, input, options) in [
        (InputFormat::Lines, key.clone(), &ReadOptions::default()),
        (InputFormat::Csv, format!("k\n\"{key}\"\n"), &with_key_field),
        (InputFormat::Ndjson, format!("{{\"k\":\"{key}\"}}"), &with_key_field),
        (InputFormat::Kcat, kcat, &ReadOptions::default()),
        (InputFormat::ConsoleConsumer, format!("Offset:0\t{key}\tv\n"), &ReadOptions::default()),
    ] {
        let result = read(format, input.as_bytes(), options)?;
        assert_eq!(keys(&result), [Some(key.as_bytes())], "{format:?}");
    }
    Ok(())
}

#[test]
fn garbage_is_rejected_by_every_format() {
    let garbage: Vec<u8> =
        (0..10_000_u32).map(|index| (index.wrapping_mul(2_654_435_761) >> 13) as u8).collect();
    let with_key_field = ReadOptions { key_field: Some("k".into()), ..ReadOptions::default() };
    for format in InputFormat::ALL {
        let options = match format {
            InputFormat::Csv | InputFormat::Tsv | InputFormat::Ndjson => &with_key_field,
            _ => &ReadOptions::default(),
        };
        let error = read(format, &garbage, options).err().unwrap_or_default();
        assert!(error.starts_with("in:"), "{format:?}: {error}");
    }
}

const NO_TAB_ERROR: &str = "the line has no tab between a key and a value, so it is not a record \
    that kafka-console-consumer printed with print.key=true";
const DUMP_HINT: &str = "Dump the topic with `kcat -C -J -e -b BROKERS -t TOPIC`, or with \
    `kafka-console-consumer.sh --bootstrap-server BROKERS --topic TOPIC --from-beginning --timeout-ms \
    10000 --property print.key=true --property print.partition=true --property print.offset=true \
    --property print.timestamp=true`";

#[test]
fn the_error_for_a_malformed_console_consumer_line_has_its_line_number() {
    for (input, expected) in [
        (
            "Offset:0\tNO_HEADERS\ta\tx\nOffset:1\tb\tx\n",
            "in:2: headers must be NO_HEADERS or have the form name:value, got \"b\"".to_string(),
        ),
        (
            "Offset:0\tonly\n",
            format!(
                "in:1: {NO_TAB_ERROR}; a key that contains a line break cannot be read. \
                 {DUMP_HINT}"
            ),
        ),
        ("just text\n", format!("in:1: {NO_TAB_ERROR}. {DUMP_HINT}")),
    ] {
        assert_eq!(
            read_error(InputFormat::ConsoleConsumer, input.as_bytes(), &ReadOptions::default()),
            expected
        );
    }
    // The fields `a:b` and `c:d` are only probably headers, so there is a warning.
    let result = read(
        InputFormat::ConsoleConsumer,
        b"Offset:0\ta:b\tk\tx\nOffset:1\tc:d\tl\ty\n",
        &ReadOptions::default(),
    );
    let warnings = result.map(|result| result.warnings);
    let expected = "in: the column before the key was read as record headers (print.headers)";
    assert_eq!(warnings, Ok(vec![expected.to_string()]));
}

/// Tests with the files that `data/parquet_files.py` writes.
#[cfg(feature = "parquet")]
mod parquet {
    use std::fs::File;

    use copartition_input::{KeyField, open_parquet};

    use super::*;

    const COMPRESSIONS: [&str; 5] = ["none", "snappy", "gzip", "zstd", "lz4"];

    fn read(path: &str, options: &ReadOptions) -> Result<ReadResult, String> {
        let file = File::open(path).map_err(|error| format!("{path}: {error}"))?;
        read_all(open_parquet("in", file, options).map_err(|error| error.to_string())?.source)
    }

    /// Returns the path of the data file for a compression or another variant, such as `types`.
    fn path(variant: &str) -> String {
        let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data");
        format!("{directory}/pyarrow-26.0.1-{variant}.parquet")
    }

    fn with_key(key: &str) -> ReadOptions {
        ReadOptions { key_field: Some(key.into()), ..ReadOptions::default() }
    }

    #[test]
    fn columns_are_read_by_name_with_every_compression() -> Result<()> {
        let options = ReadOptions {
            partition_field: Some("log.partition".into()),
            weight_field: Some("count".into()),
            offset_field: Some("log.offset".into()),
            timestamp_field: Some("time".into()),
            value_field: Some("value".into()),
            group_by: Some(LabelSource::Field("text".into())),
            ..with_key("key")
        };
        for compression in COMPRESSIONS {
            let result = read(&path(compression), &options)?;
            assert_eq!(result.records.len(), 120, "{compression}");
            for (row, (record, metadata)) in (0_i64..).zip(&result.records) {
                let key = (row % 10 != 0).then(|| [b"\xff", row.to_string().as_bytes()].concat());
                let expected = TestRecord {
                    partition: u32::try_from(row % 12).ok(),
                    offset: Some(row),
                    timestamp: Some(1_767_225_600_000 + row),
                    key,
                    value_bytes: (row % 5 != 0).then_some(row as u64 % 3),
                };
                assert_eq!(record, &expected, "{compression}");
                assert_eq!(metadata.label, Some(row as u32 % 7), "{compression}");
            }
            assert_eq!(result.labels, (0..7).map(|row| format!("user-{row}")).collect::<Vec<_>>());
        }
        Ok(())
    }

    fn with_format(column: &str, key_format: KeyFormat) -> ReadOptions {
        ReadOptions { key_format, is_key_format_explicit: true, ..with_key(column) }
    }

    #[test]
    fn a_numeric_column_is_serialized_by_the_key_format() -> Result<()> {
        let first_key = |column: &str, key_format| {
            let result = read(&path("snappy"), &with_format(column, key_format))?;
            Ok::<_, String>(result.records.first().and_then(|(record, _)| record.key.clone()))
        };
        assert_eq!(first_key("id", KeyFormat::Utf8)?, Some(b"-60".to_vec()));
        assert_eq!(first_key("id", KeyFormat::Long)?, Some((-60_i64).to_be_bytes().to_vec()));
        assert_eq!(first_key("short", KeyFormat::Int)?, Some((-60_i32).to_be_bytes().to_vec()));
        assert_eq!(first_key("half", KeyFormat::Double)?, Some(0_f64.to_be_bytes().to_vec()));
        assert_eq!(first_key("even", KeyFormat::Boolean)?, Some(vec![1]));
        assert_eq!(first_key("text", KeyFormat::Utf8)?, Some(b"user-0".to_vec()));
        assert_eq!(first_key("uuid", KeyFormat::Utf8)?, Some(b"0000000000000000".to_vec()));
        let requirement = "in:1: key must be text, or match --key-format: an integer for \
            utf8, int or long, a floating-point number for double, true or false for boolean, got";
        for (column, key_format, actual) in [
            ("id", KeyFormat::Boolean, "-60"),
            ("half", KeyFormat::Long, "0.0"),
            ("even", KeyFormat::Int, "true"),
            ("time", KeyFormat::Boolean, "a time"),
        ] {
            assert_eq!(first_key(column, key_format), Err(format!("{requirement} {actual}")));
        }
        Ok(())
    }

    #[test]
    fn a_logical_type_gives_its_value_and_not_its_physical_bytes() -> Result<()> {
        let first_key = |column: &str, key_format| {
            let result = read(&path("types"), &with_format(column, key_format))?;
            Ok::<_, String>(result.records.first().and_then(|(record, _)| record.key.clone()))
        };
        for (column, text) in [
            ("wide", "-42"),
            ("narrow", "42"),
            ("cents", "0.05"),
            ("u32", "4294967295"),
            ("u64", "18446744073709551615"),
            ("uuid", "00010203-0405-0607-0809-0a0b0c0d0e0f"),
            ("date", "2026-01-02"),
        ] {
            assert_eq!(first_key(column, KeyFormat::Utf8)?, Some(text.into()), "{column}");
        }
        assert_eq!(first_key("wide", KeyFormat::Long)?, Some((-42_i64).to_be_bytes().into()));
        assert_eq!(first_key("cents", KeyFormat::Double)?, Some(0.05_f64.to_be_bytes().into()));
        assert_eq!(first_key("uuid", KeyFormat::UuidBytes)?, Some((0..16).collect()));
        for column in ["moment", "clock", "half"] {
            assert!(
                first_key(column, KeyFormat::Utf8).is_err_and(|error| error.contains(" must be ")),
                "{column}"
            );
        }
        Ok(())
    }

    #[test]
    fn the_error_for_an_unusable_column_or_a_stream_names_the_problem() {
        let read_error =
            |options: &ReadOptions| read(&path("none"), options).err().unwrap_or_default();
        let columns = "key, text, id, short, half, even, uuid, log.partition, log.offset, time, value, \
                       list.list.element, count";
        assert_eq!(read_error(&ReadOptions::default()), "");
        assert_eq!(
            read_error(&with_key("kee")),
            format!("in: the file has no column kee; its columns are: {columns}")
        );
        assert_eq!(
            read_error(&with_key("list.list.element")),
            "in: column list.list.element must have one value per row, got a list"
        );
        let partition =
            |column: &str| ReadOptions { partition_field: Some(column.into()), ..with_key("key") };
        let requirement = |column| {
            format!("in:1: partition in field {column} must be an integer of 0 or more, got")
        };
        assert_eq!(read_error(&partition("id")), format!("{} -60", requirement("id")));
        assert_eq!(read_error(&partition("text")), format!("{} \"user-0\"", requirement("text")));
        let time =
            |column: &str| ReadOptions { timestamp_field: Some(column.into()), ..with_key("key") };
        assert!(read_error(&time("text")).ends_with("got \"user-0\""));
        assert_eq!(
            super::read_error(InputFormat::Parquet, b"PAR1", &with_key("key")),
            "in: Parquet cannot be read from a pipe or a compressed file; pass the path of the \
             .parquet file itself"
        );
    }

    #[test]
    fn a_long_dictionary_value_that_many_rows_repeat_is_rejected() -> Result<()> {
        let file = File::open(path("bomb"))?;
        assert!(file.metadata()?.len() < 1000);
        let (mut source, mut batch) =
            (open_parquet("in", file, &with_key("key"))?.source, Batch::new());
        let error = loop {
            match source.read(&mut batch) {
                // The value has 4 MB, so it fills a batch by itself.
                Ok(has_records) => assert!(has_records && batch.len() == 1, "{}", batch.len()),
                Err(error) => break error.to_string(),
            }
        };
        assert!(error.contains("values longer than 4096 bytes add up to more than"), "{error}");
        Ok(())
    }

    #[test]
    fn a_page_above_256_mib_is_refused_from_its_header() -> Result<()> {
        // These varints are the sizes 2^28 and 2^28 + 1 in zigzag encoding.
        let sizes = [([0x80, 0x80, 0x80, 0x80, 2], false), ([0x82, 0x80, 0x80, 0x80, 2], true)];
        let changed = std::env::temp_dir().join(format!("copartition-size-{}", std::process::id()));
        for (size, is_refused) in sizes {
            // The first page's size starts at byte 7. The rest of its header does not matter here.
            let mut bytes = fs::read(path("none"))?;
            bytes.splice(7..12, size);
            fs::write(&changed, bytes)?;
            let error =
                read(&changed.to_string_lossy(), &with_key("key")).err().unwrap_or_default();
            let expected = "a page has 268435457 bytes, and the limit is 268435456";
            assert_eq!(error.contains("the limit is"), is_refused, "{error}");
            assert_eq!(error.contains(expected), is_refused, "{error}");
        }
        Ok(fs::remove_file(changed)?)
    }

    /// Writes a file of one row, whose columns hold the given texts. Returns its path, and the
    /// position of the last column's first page.
    fn write_row(name: &str, columns: &[(&str, &str)]) -> Result<(String, usize)> {
        write_row_with(name, columns, Default::default())
    }

    fn write_row_with(
        name: &str,
        columns: &[(&str, &str)],
        properties: ::parquet::file::properties::WriterProperties,
    ) -> Result<(String, usize)> {
        use ::parquet::data_type::ByteArrayType;
        use ::parquet::file::writer::SerializedFileWriter;

        let fields = columns.iter().map(|(name, _)| format!("required binary {name} (UTF8);"));
        let schema = format!("message row {{ {} }}", fields.collect::<String>());
        let schema = ::parquet::schema::parser::parse_message_type(&schema)?;
        let path = format!("{}/{name}.parquet", env!("CARGO_TARGET_TMPDIR"));
        let mut writer =
            SerializedFileWriter::new(File::create(&path)?, schema.into(), properties.into())?;
        let mut group = writer.next_row_group()?;
        for (_, text) in columns {
            let mut column = group.next_column()?.ok_or("a column is missing")?;
            column.typed::<ByteArrayType>().write_batch(&[(*text).into()], None, None)?;
            column.close()?;
        }
        let (start, _) = group.close()?.column(columns.len() - 1).byte_range();
        writer.close()?;
        Ok((path, usize::try_from(start)?))
    }

    #[test]
    fn the_error_for_a_large_page_of_values_names_the_flags_that_read_the_rest() -> Result<()> {
        let columns = [("key", "user-3"), ("partition", "5"), ("value", "paid")];
        let (path, page_start) = write_row("large-value", &columns)?;
        let mut bytes = fs::read(&path)?;
        // This varint is the size 2^28 + 1 in zigzag encoding.
        bytes.splice(page_start + 3..page_start + 8, [0x82, 0x80, 0x80, 0x80, 2]);
        fs::write(&path, bytes)?;

        let error = read(&path, &ReadOptions::default()).err().unwrap_or_default();
        assert!(error.ends_with("add --key-field key --partition-field partition"), "{error}");
        let options = ReadOptions { partition_field: Some("partition".into()), ..with_key("key") };
        assert_eq!(read(&path, &options)?.records.len(), 1);
        Ok(())
    }

    #[test]
    fn a_page_is_not_inflated_beyond_the_size_in_its_header() -> Result<()> {
        use ::parquet::basic::Compression::{BROTLI, GZIP, LZ4, LZ4_RAW, SNAPPY, ZSTD};
        use ::parquet::file::properties::{WriterProperties, WriterVersion};

        let key = "k".repeat(3000);
        let unbounded = [GZIP(Default::default()), BROTLI(Default::default())];
        for compression in
            unbounded.into_iter().chain([LZ4, LZ4_RAW, SNAPPY, ZSTD(Default::default())])
        {
            for version in [WriterVersion::PARQUET_1_0, WriterVersion::PARQUET_2_0] {
                let properties = WriterProperties::builder()
                    .set_compression(compression)
                    .set_writer_version(version)
                    .set_dictionary_enabled(false);
                let (path, start) =
                    write_row_with("inflated", &[("key", &key)], properties.build())?;
                assert_eq!(read(&path, &with_key("key"))?.records.len(), 1, "{compression}");

                // The header's second field is the size, as a varint of two bytes. This one is 64.
                let mut bytes = fs::read(&path)?;
                bytes.splice(start + 3..start + 5, [0x80, 1]);
                fs::write(&path, bytes)?;
                let error = read(&path, &with_key("key")).err().ok_or("the page was read")?;
                let is_stopped = error.contains("inflates to more than the 64 bytes");
                assert_eq!(is_stopped, unbounded.contains(&compression), "{compression}: {error}");
            }
        }
        Ok(())
    }

    #[test]
    fn a_page_in_the_frame_format_of_lz4_is_not_inflated_beyond_its_size() -> Result<()> {
        use std::io::Write as _;

        use ::parquet::basic::Compression;
        use ::parquet::file::properties::WriterProperties;

        let properties = WriterProperties::builder().set_compression(Compression::LZ4);
        let key: String = (0..500).map(|number| format!("{number},")).collect();
        let (path, start) = write_row_with("frame", &[("key", &key)], properties.build())?;
        let mut frame = lz4_flex::frame::FrameEncoder::new(Vec::new());
        frame.write_all(&[0; 100_000])?;
        let frame = frame.finish()?;

        // The page starts with its size in Hadoop's format, which has four bytes for the key's length.
        let mut bytes = fs::read(&path)?;
        let size = u32::try_from(key.len() + 4)?.to_be_bytes();
        let page = start + memchr::memmem::find(bytes.split_at(start).1, &size).ok_or("no page")?;
        bytes.splice(page..page + frame.len(), frame);
        fs::write(&path, bytes)?;
        let error = read(&path, &with_key("key")).err().unwrap_or_default();
        assert!(error.contains("inflates to more than"), "{error}");
        Ok(())
    }

    #[test]
    fn a_changed_byte_in_a_page_with_a_checksum_is_an_error() -> Result<()> {
        assert_eq!(read(&path("checksums"), &with_key("text"))?.records.len(), 120);
        let mut bytes = fs::read(path("checksums"))?;
        let key = memchr::memmem::find(&bytes, b"user-3").ok_or("no key")?;
        bytes.splice(key..key + 6, *b"user-4");
        let damaged = format!("{}/checksums.parquet", env!("CARGO_TARGET_TMPDIR"));
        fs::write(&damaged, bytes)?;
        assert!(read(&damaged, &with_key("text")).is_err_and(|error| error.contains("checksum")));
        Ok(())
    }

    #[test]
    fn integers_need_a_key_format_unless_their_partitions_are_checked() -> Result<()> {
        use ReadPurpose::{EachKey, Keys, KeysAndPartitions, PartitionLoad};

        let is_refused = |options: &ReadOptions| {
            read(&path("none"), options).err().is_some_and(|error| error.contains("--key-format"))
        };
        for key in ["id", "short", "count"] {
            for purpose in [EachKey, Keys, PartitionLoad, KeysAndPartitions] {
                let options = ReadOptions { purpose, ..with_key(key) };
                let partition_field = Some("log.partition".into());
                let checked = ReadOptions { partition_field, ..options.clone() };
                assert_eq!(is_refused(&options), purpose != KeysAndPartitions, "{purpose:?}");
                assert_eq!(is_refused(&checked), purpose == EachKey, "{purpose:?}");
                assert!(!is_refused(&ReadOptions { is_key_format_explicit: true, ..options }));
            }
        }
        let joined = KeyField::Joined(vec!["id".into(), "short".into()], ":".into());
        for key_field in [joined, "text".into()] {
            read(&path("none"), &ReadOptions { key_field: Some(key_field), ..with_key("") })?;
        }

        let partitioner = copartition::Partitioner::find("debezium:partition_routing");
        let error = read(&path("none"), &ReadOptions { partitioner, ..with_key("id") }).err();
        assert!(error.is_some_and(|error| error.ends_with("in the topic's records instead")));
        Ok(())
    }

    #[test]
    fn text_ids_that_were_printed_as_floats_are_refused() -> Result<()> {
        let (path, _) = write_row("float-id", &[("key", "1007.0")])?;
        assert!(read(&path, &with_key("key")).is_err_and(|error| error.contains("ends in .0")));
        let options = ReadOptions { is_key_format_explicit: true, ..with_key("key") };
        assert_eq!(read(&path, &options)?.records.len(), 1);
        Ok(())
    }

    #[test]
    #[ignore = "is slow: the suite `scale` runs it"]
    fn a_page_is_read_unless_it_claims_too_many_values() -> Result<()> {
        // This varint, read as a count, requests 2^32 lengths or 2^31 dictionary entries.
        const HUGE_VARINT: [u8; 5] = [0xfe, 0xff, 0xff, 0xff, 0x0f];
        let damaged =
            std::env::temp_dir().join(format!("copartition-pages-{}", std::process::id()));
        let keys = (0..200).map(|row| (row % 10 != 0).then(|| format!("user-{row}").into_bytes()));
        for file in ["delta1", "delta2"].map(path) {
            for column in ["lengths", "prefixes"] {
                let records = read(&file, &with_key(column))?.records;
                assert!(
                    records.into_iter().map(|(record, _)| record.key).eq(keys.clone()),
                    "{file} {column}"
                );
            }

            // Put the varint at every position, so that it also replaces each page's count.
            let (intact, mut rejected) = (fs::read(&file)?, std::collections::BTreeSet::new());
            for position in 0..intact.len() {
                let mut bytes = intact.clone();
                bytes.splice(position..=position, HUGE_VARINT);
                fs::write(&damaged, bytes)?;
                rejected.extend(["lengths", "prefixes", "dictionary"].into_iter().filter(
                    |column| {
                        let read = read(&damaged.to_string_lossy(), &with_key(column));
                        read.is_err_and(|error| error.ends_with("a page claims too many values"))
                    },
                ));
            }
            assert_eq!(rejected.len(), 3, "{file}: {rejected:?}");
        }
        Ok(fs::remove_file(damaged)?)
    }

    #[test]
    fn a_damaged_file_is_an_error_and_never_ends_the_process() -> Result<()> {
        let options = ReadOptions {
            partition_field: Some("log.partition".into()),
            timestamp_field: Some("time".into()),
            value_field: Some("value".into()),
            ..with_key("key")
        };
        let directory = std::env::temp_dir().join(format!("copartition-{}", std::process::id()));
        fs::create_dir_all(&directory)?;
        let damaged = directory.join("damaged.parquet");
        let (mut tried, mut rejected) = (0, 0);
        let mut lcg_state = 1_u32;
        for compression in COMPRESSIONS {
            let intact = fs::read(path(compression))?;
            for length in [0, 3, 4, 100, intact.len() / 2, intact.len() - 5, intact.len() - 1] {
                let (truncated, _) = intact.split_at(length);
                fs::write(&damaged, truncated)?;
                assert!(
                    read(&damaged.to_string_lossy(), &options).is_err(),
                    "{compression} cut at {length}"
                );
            }

            // Flip bits in three bytes, chosen by a linear congruential generator.
            for _ in 0..100 {
                let mut bytes = intact.clone();
                for _ in 0..3 {
                    lcg_state = lcg_state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                    let position = lcg_state as usize % bytes.len();
                    if let Some(byte) = bytes.get_mut(position) {
                        *byte ^= (lcg_state >> 24) as u8 | 1;
                    }
                }
                fs::write(&damaged, bytes)?;
                rejected += usize::from(read(&damaged.to_string_lossy(), &options).is_err());
                tried += 1;
            }
        }
        fs::remove_dir_all(&directory)?;
        assert_eq!(tried, 500);
        assert!(rejected > 100, "{rejected}");
        Ok(())
    }
}
