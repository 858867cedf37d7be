//! Tests the formats of Kafka's own tools, with real output (see `data/README.md`), and compressed
//! and malicious inputs.

use std::fs;
use std::io::{self, Read, Write};

use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, LabelSource, LostKeys, RecordMetadata, RecordSource};
use copartition_input::{InputFormat, ReadOptions, ReadPurpose, open};

type Result<T, E = Box<dyn std::error::Error>> = std::result::Result<T, E>;

const CONTINUED: &str = "in: skipped lines that seem to continue a value: 3, the first in line 3";
const CUT_KEYS: &str = "in: skipped lines with a part of a binary key: 2, the first in line 10";

/// A record as it was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Sent {
    partition: Option<u32>,
    offset: Option<i64>,
    timestamp: Option<i64>,
    key: Option<Vec<u8>>,
    /// The length of its value; `None` without one.
    value: Option<u64>,
}

/// What was read.
struct Read1 {
    records: Vec<(Sent, RecordMetadata)>,
    labels: Vec<String>,
    warnings: Vec<String>,
    lost: Option<LostKeys>,
}

fn data(name: &str) -> Result<Vec<u8>> {
    let path = format!("{}/tests/data/{name}", env!("CARGO_MANIFEST_DIR"));
    Ok(fs::read(&path).map_err(|why| format!("{path}: {why}"))?)
}

/// Returns at most `step` bytes per read, so that lines are split between reads.
struct Dribble<'a> {
    bytes: &'a [u8],
    step: usize,
}

impl Read for Dribble<'_> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let most = self.step.min(out.len());
        self.bytes.read(out.get_mut(..most).unwrap_or_default())
    }
}

fn read_by(
    name: &str,
    format: InputFormat,
    input: &[u8],
    fields: &ReadOptions,
    step: usize,
) -> Result<Read1, String> {
    let text = |why: copartition_analysis::Error| why.to_string();
    let input = Dribble { bytes: input.to_vec().leak(), step };
    read_all(open(format, name, Box::new(input), fields).map_err(text)?)
}

fn read_all(mut source: Box<dyn RecordSource>) -> Result<Read1, String> {
    let text = |why: copartition_analysis::Error| why.to_string();
    let (mut batch, mut records) = (Batch::new(), Vec::new());
    while source.read(&mut batch).map_err(text)? {
        records.extend(batch.records().map(|record| {
            let is_there = record.metadata.tombstone != Some(true);
            let sent = Sent {
                partition: record.partition,
                offset: record.metadata.offset,
                timestamp: record.metadata.timestamp,
                key: record.key.map(<[u8]>::to_vec),
                value: record.metadata.value_bytes.filter(|_| is_there),
            };
            (sent, record.metadata)
        }));
    }
    Ok(Read1 {
        records,
        labels: source.info().labels.to_vec(),
        warnings: source.info().warnings,
        lost: source.info().lost_keys,
    })
}

fn read(format: InputFormat, input: &[u8], fields: &ReadOptions) -> Result<Read1, String> {
    read_by("in", format, input, fields, usize::MAX)
}

fn error(format: InputFormat, input: &[u8], fields: &ReadOptions) -> String {
    read(format, input, fields).err().unwrap_or_else(|| "no error".into())
}

fn sent(read: &Read1) -> Vec<Sent> {
    read.records.iter().map(|(sent, _)| sent.clone()).collect()
}

fn keys(read: &Read1) -> Vec<Option<&[u8]>> {
    read.records.iter().map(|(sent, _)| sent.key.as_deref()).collect()
}

/// All that was sent, in the order of partitions and offsets; two of them were aborted.
fn all_sent() -> Vec<Sent> {
    const START: i64 = 1_767_225_600_000;
    let tricky = "key: tricky\n| offset: 99 CreateTime: 1 keySize: 1 valueSize: 1 sequence: 0 \
                headerKeys: [] key: a payload: b";
    type Bytes<'a> = Option<&'a [u8]>;
    let first: [(i64, Bytes<'_>, Bytes<'_>); 14] = [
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
        (3601, Some(b" payload: x"), Some(tricky.as_bytes())),
        (3602, Some(b"last"), Some(b"\xff\xfe\nbinary")),
    ];
    let second: [(i64, i64, &[u8], &[u8]); 9] = [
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
    let first = (0..).zip(first).map(|(offset, (seconds, key, value))| Sent {
        partition: Some(0),
        offset: Some(offset),
        timestamp: Some(START + 1000 * seconds),
        key: key.map(<[u8]>::to_vec),
        value: value.map(|value| value.len() as u64),
    });
    let second = second.map(|(offset, milliseconds, key, value)| Sent {
        partition: Some(1),
        offset: Some(offset),
        timestamp: Some(START + milliseconds),
        key: Some(key.to_vec()),
        value: Some(value.len() as u64),
    });
    first.chain(second).collect()
}

fn is_committed(sent: &Sent) -> bool {
    !sent.key.as_ref().is_some_and(|key| key.starts_with(b"abort"))
}

/// In the order of partitions and offsets: a consumer of several partitions mixes them.
fn sorted(mut records: Vec<Sent>) -> Vec<Sent> {
    records.sort_by_key(|sent| (sent.partition, sent.offset));
    records
}

#[test]
fn kcat_envelopes_lose_nothing_and_need_no_field() -> Result<()> {
    let input = data("kcat-1.7.1.ndjson")?;
    let expected: Vec<_> = all_sent().into_iter().filter(is_committed).collect();
    assert_eq!(expected.len(), 21);
    for format in [InputFormat::Kcat, InputFormat::Ndjson] {
        let found = read(format, &input, &ReadOptions::default())?;
        assert_eq!(sorted(sent(&found)), expected, "{format:?}");
        assert_eq!(found.warnings, [""; 0]);
    }
    Ok(())
}

#[test]
fn the_console_consumer_only_loses_tabs_and_line_ends() -> Result<()> {
    let mut expected = all_sent();
    for sent in &mut expected {
        // This text is printed like a null key.
        sent.key.take_if(|key| key == b"null");
    }
    // A record with a tab in its key or in a printed header is skipped, because its key is not certain.
    expected.retain(|sent| sent.key.as_deref() != Some(b"a\"b\\c\td\ne\rf\x7f/\x1b"));
    let without_headers = expected.clone();
    expected.retain(|sent| sent.key.as_deref() != Some(b"user-5"));
    let found = read(
        InputFormat::ConsoleConsumer,
        &data("console-consumer-4.1.0.txt")?,
        &ReadOptions::default(),
    )?;
    assert_eq!(sorted(sent(&found)), expected);
    assert_eq!(
        found.warnings,
        [
            "in: keys printed as null, read as null keys; a key with the text null looks the same (to \
             tell them apart, print with null.literal=X and use --null-token X): 3",
            CONTINUED,
            CUT_KEYS
        ]
    );

    let old = read(
        InputFormat::ConsoleConsumer,
        &data("console-consumer-2.3.1.txt")?,
        &ReadOptions::default(),
    )?;
    assert_eq!(old.records.len(), 22);
    assert!(old.records.iter().all(|(sent, _)| sent.partition.is_none() && sent.offset.is_none()));
    let timestamps = |sent: &[Sent]| sent.iter().map(|sent| sent.timestamp).collect::<Vec<_>>();
    let mut times = [timestamps(&sent(&old)), timestamps(&without_headers)];
    times.iter_mut().for_each(|times| times.sort_unstable());
    assert_eq!(times[0], times[1]);
    Ok(())
}

#[test]
fn the_console_consumers_other_columns_are_detected() -> Result<()> {
    let null = ReadOptions { null_token: Some(b"NULL".to_vec()), ..ReadOptions::default() };
    let found =
        read(InputFormat::ConsoleConsumer, &data("console-consumer-4.1.0-epoch.txt")?, &null)?;
    let found_sent = sorted(sent(&found));
    assert_eq!(found_sent.len(), 21);
    let null_key =
        found_sent.iter().find(|sent| sent.offset == Some(4) && sent.partition == Some(0));
    assert_eq!(null_key.and_then(|sent| sent.key.as_deref()), Some(&b"null"[..]));
    assert_eq!(found.records.iter().filter(|(sent, _)| sent.key.is_none()).count(), 2);
    let tombstones = found.records.iter().filter(|(_, log)| log.tombstone == Some(true));
    assert_eq!(tombstones.count(), 2);
    assert_eq!(found.warnings, [CONTINUED, CUT_KEYS]);

    let load = ReadOptions { purpose: ReadPurpose::PartitionLoad, ..null.clone() };
    let text =
        read(InputFormat::ConsoleConsumer, &data("console-consumer-4.1.0-text.txt")?, &load)?;
    assert!(keys(&text).contains(&Some("\u{fffd}\0\u{fffd}".as_bytes())));
    assert_eq!(
        text.warnings,
        [
            "in: keys with U+FFFD, which tools print for bytes that are not UTF-8; their partitions \
             are probably wrong: 1",
            CONTINUED,
            CUT_KEYS
        ]
    );

    // Only the key is printed: it is not known where a value continues.
    assert_eq!(
        error(InputFormat::ConsoleConsumer, &data("console-consumer-4.1.0-key.txt")?, &null),
        format!("in:3: {NO_TAB}. {HOW_TO_DUMP}")
    );
    let lines = read(InputFormat::ConsoleConsumer, b"a\tx\nb\ty\tz\n\tx\n", &null)?;
    assert_eq!(keys(&lines), [Some(&b"a"[..]), Some(b"b"), Some(b"")]);
    Ok(())
}

#[test]
fn records_are_grouped_by_what_the_tools_print() -> Result<()> {
    use InputFormat::{ConsoleConsumer, Csv, Kcat, Ndjson};
    let labels = |format, input: &[u8], fields: &ReadOptions, by| -> Result<Vec<(String, usize)>> {
        let found = read(format, input, &ReadOptions { group_by: Some(by), ..fields.clone() })?;
        let of = |at| found.records.iter().filter(|(_, log)| log.label == Some(at)).count();
        Ok((0..).zip(found.labels.iter().cloned()).map(|(at, label)| (label, of(at))).collect())
    };
    let is = |found: &[(String, usize)], expected: &[(&str, usize)]| {
        let mut found: Vec<_> = found.iter().map(|(label, n)| (label.as_str(), *n)).collect();
        found.sort_unstable();
        assert_eq!(found, expected);
    };
    let none = ReadOptions::default();
    let (kcat, console) = (data("kcat-1.7.1.ndjson")?, data("console-consumer-4.1.0.txt")?);
    let service = || LabelSource::Header("service".into());
    // The last header of a name counts, and one without a value is null.
    let services =
        [("(no such header)", 17), ("billing", 1), ("checkout", 1), ("null", 1), ("retry", 1)];
    is(&labels(Kcat, &kcat, &none, service())?, &services);
    is(&labels(ConsoleConsumer, &console, &none, service())?, &services);
    for (format, input) in [(Kcat, &kcat), (ConsoleConsumer, &console)] {
        let hours = [("2026-01-01T00:00Z", 18), ("2026-01-01T01:00Z", 3)];
        is(&labels(format, input, &none, LabelSource::Hour)?, &hours);
    }
    let key = ReadOptions {
        key_field: Some("k".into()),
        timestamp_field: Some("t".into()),
        ..ReadOptions::default()
    };
    let csv = b"k,s,t\na,x,0\nb,,3600000\nc,x,\n";
    is(&labels(Csv, csv, &key, LabelSource::Field("s".into()))?, &[("", 1), ("x", 2)]);
    let ndjson = b"{\"k\":\"a\",\"s\":\"x\",\"t\":0}\n{\"k\":\"b\",\"s\":7}\n{\"k\":\"c\"}\n";
    let fields = [("(no such field)", 1), ("7", 1), ("x", 1)];
    is(&labels(Ndjson, ndjson, &key, LabelSource::Field("s".into()))?, &fields);
    let hours = [("(no timestamp)", 1), ("1970-01-01T00:00Z", 1), ("1970-01-01T01:00Z", 1)];
    is(&labels(Csv, csv, &key, LabelSource::Hour)?, &hours);

    let of_value = br#"{"topic":"t","partition":0,"offset":0,"ts":0,"key":"a","payload":"{\"s\":{\"name\":\"x\"}}"}"#;
    for path in ["s.name", "payload.s.name"] {
        is(&labels(Kcat, of_value, &none, LabelSource::Field(path.into()))?, &[("x", 1)]);
    }

    assert_eq!(
        error(
            InputFormat::Lines,
            &kcat,
            &ReadOptions { group_by: Some(LabelSource::Hour), ..ReadOptions::default() }
        ),
        "in: one key per line has nothing for --by; name another format with --input"
    );
    let without = b"CreateTime:1\tPartition:0\ta\tb\n";
    assert_eq!(
        error(
            ConsoleConsumer,
            without,
            &ReadOptions { group_by: Some(service()), ..ReadOptions::default() }
        ),
        "in:1: headers must be printed (print.headers=true) to group records by them, got none"
    );
    Ok(())
}

#[test]
fn reads_of_any_size_give_the_same_records() -> Result<()> {
    let mut compared = 0;
    for (format, name) in [
        (InputFormat::Kcat, "kcat-1.7.1.ndjson"),
        (InputFormat::ConsoleConsumer, "console-consumer-4.1.0.txt"),
    ] {
        let input = data(name)?;
        let whole = sent(&read(format, &input, &ReadOptions::default())?);
        for step in [1, 2, 3, 7, 64, 1000] {
            let found = read_by("in", format, &input, &ReadOptions::default(), step)?;
            assert_eq!(sent(&found), whole, "{name} by {step}");
            compared += 1;
        }
    }
    assert_eq!(compared, 12);
    Ok(())
}

#[test]
fn records_with_decoded_keys_are_left_out_and_counted() -> Result<()> {
    let (decoded, parsed) = ("they were decoded", "they were parsed as JSON");
    let replaced = "U+FFFD stands for bytes that are not UTF-8; if the dump is straight from kcat, a \
                    producer replaced them: add --exact-bytes";
    for (members, why) in [
        (r#""key":{"id":5}"#, parsed),
        (r#""key":[5]"#, parsed),
        (r#""key":5"#, decoded),
        (r#""key":true"#, decoded),
        (r#""key":"\ud800""#, replaced),
        (r#""key_schema_id":7,"key":"a""#, decoded),
    ] {
        let line =
            |members| format!(r#"{{"topic":"t","partition":0,"offset":0,"ts":1,{members}}}"#);
        let input = line(members) + &line(r#""key":"b""#);
        let found = read(InputFormat::Kcat, input.as_bytes(), &ReadOptions::default())?;
        assert_eq!(keys(&found), [Some(&b"b"[..])], "{members}");
        assert_eq!(
            found.lost,
            Some(LostKeys { lost_records: 1, keyed_records: 2, reason: why }),
            "{members}"
        );
        let each = ReadOptions { purpose: ReadPurpose::EachKey, ..ReadOptions::default() };
        let refused = error(InputFormat::Kcat, input.as_bytes(), &each);
        assert!(refused.starts_with("in:1: key must be the bytes that were sent"), "{refused}");
    }
    let own = ReadOptions { key_field: Some("m.key".into()), ..ReadOptions::default() };
    let line = br#"{"m":{"key":"a","keySchemaId":7}}"#;
    assert_eq!(read(InputFormat::Ndjson, line, &own)?.lost.map(|it| it.reason), Some(decoded));
    let unset = br#"{"m":{"key":"a","keySchemaId":null},"keySchemaId":5}"#;
    assert_eq!(read(InputFormat::Ndjson, unset, &own).map(|read| read.records.len()), Ok(1));
    let hex = ReadOptions { key_format: KeyFormat::Hex, ..own };
    let line = br#"{"m":{"key":"0000000007aa","keySchemaId":7}}"#;
    assert_eq!(read(InputFormat::Ndjson, line, &hex).map(|read| read.records.len()), Ok(1));
    Ok(())
}

#[test]
fn json_without_a_usual_key_field_or_of_two_topics_is_refused() {
    let fields = ReadOptions::default();
    assert_eq!(
        error(InputFormat::Ndjson, b"{\"id\":\"a\",\"p\":1}\n", &fields),
        "in: add --key-field NAME for the field with the key, and --partition-field NAME for the one \
         with the partition, if there is one, got the fields id, p"
    );
    let named = ReadOptions { partition_field: Some("p".into()), ..fields.clone() };
    assert_eq!(
        error(InputFormat::ConsoleConsumer, b"", &named),
        "in: input format must be csv, tsv, ndjson or parquet to have a field p, got console-consumer"
    );
    let envelope = r#"{"topic":"t","partition":0,"offset":0,"ts":1,"key":"a"}"#;
    let other = envelope.replace("\"t\"", "\"u\"");
    let two = format!("{envelope}\n{other}\n");
    assert_eq!(
        error(InputFormat::Kcat, two.as_bytes(), &fields),
        "in:2: all records must be of one topic, got u after t: write each topic into a file of \
         its own"
    );
    let broken = [envelope; 6].join("\n") + "\n{\"topic\":\"t\",\n";
    assert_eq!(
        error(InputFormat::Ndjson, broken.as_bytes(), &fields),
        "in:7: JSON must be complete, got the end of the input"
    );
}

#[test]
fn own_fields_say_offset_time_and_value() -> Result<()> {
    let fields = ReadOptions {
        key_field: Some("k".into()),
        partition_field: Some("p".into()),
        offset_field: Some("o".into()),
        timestamp_field: Some("t".into()),
        value_field: Some("v".into()),
        null_token: Some(b"\\N".to_vec()),
        ..ReadOptions::default()
    };
    let sent_as = |key: Option<&[u8]>, partition, offset, timestamp, value| Sent {
        partition,
        offset,
        timestamp,
        key: key.map(<[u8]>::to_vec),
        value,
    };
    let expected = [
        sent_as(Some(b"a"), Some(1), Some(7), Some(1500), Some(2)),
        sent_as(Some(b"b"), None, None, None, None),
        sent_as(None, Some(0), Some(0), Some(1_767_225_600_500), Some(0)),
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
        let found = read(format, input, &fields)?;
        assert_eq!(sent(&found), expected, "{format:?}");
        let tombstones: Vec<_> = found.records.iter().map(|(_, log)| log.tombstone).collect();
        assert_eq!(tombstones, [Some(false), Some(true), Some(false)], "{format:?}");
    }
    let wanted = "in:2: timestamp in field t must be milliseconds since 1970 or like \
                  2026-11-30T02:10:08, got";
    let offset =
        "in:2: offset in field o must be a whole number from 0 to 9223372036854775807, got";
    for (row, expected) in [
        ("a,0,0,2026-01,x", format!("{wanted} \"2026-01\"")),
        ("a,0,0,12.5,x", format!("{wanted} \"12.5\"")),
        ("a,0,-1,1,x", format!("{offset} \"-1\"")),
        ("a,0,9223372036854775808,1,x", format!("{offset} \"9223372036854775808\"")),
    ] {
        let input = format!("k,p,o,t,v\n{row}\n");
        assert_eq!(error(InputFormat::Csv, input.as_bytes(), &fields), expected);
    }
    let unseen =
        read(InputFormat::Ndjson, b"{\"k\":\"a\",\"p\":1,\"o\":1,\"t\":1,\"w\":1}\n", &fields)?;
    assert_eq!(unseen.warnings, ["in: no record has a field v"]);
    assert_eq!(
        error(InputFormat::Tsv, b"k\tp\to\tt\tv\n\"a\"b\t\t\t\t\n", &fields),
        "in:2: quoted field must have a tab or a line end after it, got 'b'"
    );
    Ok(())
}

#[test]
fn a_dump_of_the_log_tells_keys_by_their_length() -> Result<()> {
    let mut expected = all_sent();
    for sent in &mut expected {
        if sent.key.as_deref() == Some(b"\xff\0\xfe") {
            sent.key = Some("\u{fffd}\0\u{fffd}".into());
        }
    }
    let markers = "in: skipped transaction markers: 2, the first in line 31";
    let aborted = "in: transactions that were aborted, whose records are counted too: 1";
    let lost = "in: keys with U+FFFD, which tools print for bytes that are not UTF-8; their partitions \
                are probably wrong: 1";
    let load = ReadOptions { purpose: ReadPurpose::PartitionLoad, ..ReadOptions::default() };
    for version in ["2.8.2", "4.1.0"] {
        let input = data(&format!("dump-log-{version}.txt"))?;
        let found = read(InputFormat::DumpLog, &input, &load)?;
        assert_eq!(sent(&found), expected, "{version}");
        assert_eq!(found.warnings, [aborted, lost, markers], "{version}");
    }
    let found = read(InputFormat::DumpLog, &data("dump-log-2.3.1.txt")?, &load)?;
    expected.retain(|sent| sent.key.is_none() || sent.value.is_some());
    assert_eq!(sent(&found), expected);
    let unprinted = "in: records left out, since this old kafka-dump-log does not print the key of a \
                     record without a value: 1";
    assert_eq!(found.warnings, [aborted, unprinted, lost, markers]);
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn no_cut_of_a_dump_is_taken_for_a_whole_one() -> Result<()> {
    let input = data("dump-log-4.1.0.txt")?;
    // A cut after a whole batch cannot be found. One in a key or a value is found by its length.
    let mut ends = 0;
    for end in 1..input.len() {
        let cut = input.get(..end).unwrap_or_default();
        if let Ok(found) = read(
            InputFormat::DumpLog,
            cut,
            &ReadOptions { exact_bytes: true, ..ReadOptions::default() },
        ) {
            let next = input.get(end..).unwrap_or_default();
            let behind = [&b"baseOffset: "[..], b"\nbaseOffset: ", b"Dumping", b"\nDumping"];
            let count = found.records.len();
            let is_end = behind.iter().any(|start| next.starts_with(start))
                || next.is_empty()
                || next == b"\n"
                || count == 0
                || matches!(count, 14 | 16 | 18 | 20 | 23);
            assert!(is_end, "cut at {end}: {count} records");
            ends += 1;
        }
    }
    assert!(ends > 5, "{ends}");
    Ok(())
}

#[test]
fn a_malformed_dump_is_named_with_its_line() {
    let dump = |rest: &str| {
        let input = format!("Dumping t-0/0.log\nLog starting offset: 0\n{rest}");
        error(InputFormat::DumpLog, input.as_bytes(), &ReadOptions::default())
    };
    let record = "| offset: 0 CreateTime: 1 keySize: 3 valueSize: 2 sequence: 0 headerKeys: []";
    let batch = "baseOffset: 0 lastOffset: 0 count: 1 producerId: -1 isControl: false\n";
    let cut = "in:3: record must be printed whole, a key of 3 bytes and a value of 2 bytes, got other \
               text: the dump is cut, or was made with a decoder class (use --key-format)";
    for (rest, expected) in [
        (format!("{record} key: abc payload: xy\n"), "no error"),
        (format!("{record} key: abc payload: x\n"), cut),
        (format!("{record} key: 42 payload: xy\n{record} key: abc payload: xy\n"), cut),
        (format!("{record} key: abcd payload: xy\n"), cut),
        (format!("{record} key: abc payload: x\n{record} key: abc payload: xy\n"), cut),
        (
            format!("{record}\n"),
            "in:3: key must be printed, got none: run kafka-dump-log with --print-data-log",
        ),
        (
            batch.to_string(),
            "in:3: batch must have 1 records, got 0: run kafka-dump-log with --print-data-log",
        ),
        (
            batch.replace("count: 1", "count: 3") + record + " key: abc payload: xy\n",
            "in:3: batch must have 3 records, got 1: the dump is cut",
        ),
        (
            "| key: abc payload: xy\n".into(),
            "in:3: record must be printed with its offset, keySize and valueSize (without \
             --skip-record-metadata), got \"| key: abc payload: xy\"",
        ),
        (
            "hello\n".into(),
            "in:3: line must be a batch or a record as kafka-dump-log prints them, got \"hello\"",
        ),
        ("Dumping u-1/0.log\n".into(), "in:3: topic must be t as before, got u"),
    ] {
        assert_eq!(dump(&rest), expected, "{rest}");
    }
    assert_eq!(
        error(InputFormat::DumpLog, b"user-1\n", &ReadOptions::default()),
        "in:1: line must be what kafka-dump-log prints, which starts with Dumping and a file, got \
         \"user-1\""
    );
}

#[test]
fn a_dump_says_its_partition_in_the_folder_and_may_have_decoded_keys() -> Result<()> {
    let record = "| offset: 0 CreateTime: 1 keySize: 8 valueSize: 2 sequence: 0 headerKeys: []";
    for (folder, partition) in [
        ("orders-3/", Some(3)),
        ("/var/kafka/a.b-c-12/", Some(12)),
        ("C:\\kafka\\orders-3\\", Some(3)),
        ("orders-3.0f5a-delete/", Some(3)),
        ("orders-3.0f5a-future/", Some(3)),
        ("", None),
        ("data/", None),
    ] {
        let input = format!("Dumping {folder}0.log\n{record} key: 12345678 payload: xy\n");
        let found = read(InputFormat::DumpLog, input.as_bytes(), &ReadOptions::default())?;
        let partitions: Vec<_> = found.records.iter().map(|(sent, _)| sent.partition).collect();
        assert_eq!(partitions, [partition], "{folder}");
    }
    let input = format!(
        "Dumping t-0/0.log\n{record} key: 42 payload: xy\n{record} key: -1 payload: x\ny\n\
         Dumping t-0/0.index\noffset: 0 position: 0\nMismatches in :t-0/0.index\n  Index offset: 0\n"
    );
    let long = ReadOptions { key_format: KeyFormat::Long, ..ReadOptions::default() };
    let found = read(InputFormat::DumpLog, input.as_bytes(), &long)?;
    let expected = [42_i64, -1].map(i64::to_be_bytes);
    assert_eq!(keys(&found), expected.each_ref().map(|key| Some(key.as_slice())));
    Ok(())
}

/// If each line made the reader search all lines before it, this would take hours.
#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn a_dumped_key_of_a_million_lines_is_read_in_linear_time() -> Result<()> {
    let key = "\u{fffd}\n".repeat(1_000_000);
    let input = format!(
        "Dumping t-0/0.log\n| offset: 0 CreateTime: 1 keySize: 2000000 valueSize: 1 sequence: 0 \
         headerKeys: [{}{}] key: {key} payload: x\n",
        "]x".repeat(500_000),
        " ".repeat(500_000),
    );
    let exact = ReadOptions { exact_bytes: true, ..ReadOptions::default() };
    let found = read(InputFormat::DumpLog, input.as_bytes(), &exact)?;
    assert!(keys(&found) == [Some(key.as_bytes())]);
    Ok(())
}

fn gzip(input: &[u8]) -> io::Result<Vec<u8>> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
    encoder.write_all(input)?;
    encoder.finish()
}

#[test]
fn compressed_files_are_read_whole_or_not_at_all() -> Result<()> {
    let lines: String = (0..5000).map(|line| format!("key-{line}\n")).collect();
    let (first, second) = lines.split_at(lines.len() / 3);
    let [one, two] = [first, second].map(|half| gzip(half.as_bytes()));
    let inputs = [
        ("in.gz", gzip(lines.as_bytes())?),
        ("in.csv.GZ", [one?, two?].concat()),
        ("in.zst", include_bytes!("data/keys-one-frame.zst").to_vec()),
        ("in.zst", include_bytes!("data/keys-frames.zst").to_vec()),
    ];
    let read = |name: &str, input: &[u8]| {
        read_by(name, InputFormat::Lines, input, &ReadOptions::default(), usize::MAX)
    };
    let mut cuts = 0;
    for (name, input) in inputs {
        let found = read(name, &input)?;
        assert_eq!(found.records.len(), 5000);
        let last = found.records.last().and_then(|(sent, _)| sent.key.clone());
        assert_eq!(last.as_deref(), Some(&b"key-4999"[..]));
        for cut in [5, 20, input.len() / 2, input.len() - 9, input.len() - 1] {
            let cut = input.get(..cut).unwrap_or_default();
            assert_eq!(
                read(name, cut).err(),
                Some(format!("{name}: compressed data is incomplete"))
            );
            cuts += 1;
        }
        for garbage in [&b"plain text\n"[..], b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"] {
            assert!(read(name, garbage).is_err_and(|why| why.starts_with(&format!("{name}: "))));
        }
        assert_eq!(read("in", &input)?.records.len(), 5000, "{name} with another name");
    }
    assert_eq!(cuts, 20);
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
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn a_line_of_100_megabytes_is_refused_and_a_key_of_one_is_read() -> Result<()> {
    let mut checked = 0;
    let own = ReadOptions { key_field: Some("k".into()), ..ReadOptions::default() };
    for (format, fields, start, what) in [
        (InputFormat::Lines, &ReadOptions::default(), "a\n", "line"),
        (InputFormat::Csv, &own, "k\n", "row"),
        (InputFormat::Tsv, &own, "k\n", "row"),
        (InputFormat::Ndjson, &own, "{\"k\":\"a\"}\n{\"k\":\"", "record"),
        (InputFormat::Kcat, &ReadOptions::default(), "{\"key\":null}\n{\"key\":\"", "record"),
        (InputFormat::ConsoleConsumer, &ReadOptions::default(), "a\tb\n", "line"),
    ] {
        let input = start.as_bytes().chain(io::repeat(b'x').take(100_000_000));
        let mut source = open(format, "in", Box::new(input), fields)?;
        let mut batch = Batch::new();
        let why = loop {
            match source.read(&mut batch) {
                Ok(true) => {}
                Ok(false) => break "no error".into(),
                Err(why) => break why.to_string(),
            }
        };
        assert_eq!(why, format!("in:2: {what} must end within 67108864 bytes, got more"));
        checked += 1;
    }
    assert_eq!(checked, 6);

    let key = "k".repeat(1_000_000);
    let kcat = format!(r#"{{"topic":"t","partition":0,"offset":0,"ts":1,"key":"{key}"}}"#);
    for (format, input, fields) in [
        (InputFormat::Lines, key.clone(), &ReadOptions::default()),
        (InputFormat::Csv, format!("k\n\"{key}\"\n"), &own),
        (InputFormat::Ndjson, format!("{{\"k\":\"{key}\"}}"), &own),
        (InputFormat::Kcat, kcat, &ReadOptions::default()),
        (InputFormat::ConsoleConsumer, format!("Offset:0\t{key}\tv\n"), &ReadOptions::default()),
    ] {
        let found = read(format, input.as_bytes(), fields)?;
        assert_eq!(keys(&found), [Some(key.as_bytes())], "{format:?}");
    }
    Ok(())
}

#[test]
fn garbage_is_refused_by_every_format_that_has_a_shape() {
    let garbage: Vec<u8> =
        (0..10_000_u32).map(|i| (i.wrapping_mul(2_654_435_761) >> 13) as u8).collect();
    let own = ReadOptions { key_field: Some("k".into()), ..ReadOptions::default() };
    let mut refused = 0;
    for format in InputFormat::ALL {
        let fields = match format {
            InputFormat::Csv | InputFormat::Tsv | InputFormat::Ndjson => &own,
            _ => &ReadOptions::default(),
        };
        let read = read(format, &garbage, fields);
        match format {
            InputFormat::Lines => assert!(read.is_ok()),
            _ => {
                let why = read.err().unwrap_or_default();
                assert!(why.starts_with("in:"), "{format:?}: {why}");
                refused += 1;
            }
        }
    }
    assert_eq!(refused, InputFormat::ALL.len() - 1);
}

const NO_TAB: &str = "line must be a record as kafka-console-consumer prints it with print.key=true, a \
                      tab between its key and its value, got no tab";
const HOW_TO_DUMP: &str = "Dump the topic with `kcat -C -J -e -b BROKERS -t TOPIC`, or with \
    `kafka-console-consumer.sh --bootstrap-server BROKERS --topic TOPIC --from-beginning --timeout-ms \
    10000 --property print.key=true --property print.partition=true`";

#[test]
fn a_malformed_line_of_the_console_consumer_is_named() {
    for (input, expected) in [
        (
            "Offset:0\tNO_HEADERS\ta\tx\nOffset:1\tb\tx\n",
            "in:2: headers must be NO_HEADERS or like name:value, got \"b\"".to_string(),
        ),
        (
            "Offset:0\tonly\n",
            format!("in:1: {NO_TAB}; a key with a line end cannot be read. {HOW_TO_DUMP}"),
        ),
        ("just text\n", format!("in:1: {NO_TAB}. {HOW_TO_DUMP}")),
    ] {
        assert_eq!(
            error(InputFormat::ConsoleConsumer, input.as_bytes(), &ReadOptions::default()),
            expected
        );
    }
    // It is not certain that these are headers, so that there is a warning.
    let perhaps = read(
        InputFormat::ConsoleConsumer,
        b"Offset:0\ta:b\tk\tx\nOffset:1\tc:d\tl\ty\n",
        &ReadOptions::default(),
    );
    let warnings = perhaps.map(|read| read.warnings);
    let expected = "in: the text before the key's column was read as headers (print.headers)";
    assert_eq!(warnings, Ok(vec![expected.to_string()]));
}

#[cfg(feature = "parquet")]
mod parquet {
    use std::fs::File;

    use copartition_input::open_parquet;

    use super::*;

    const FILES: [&str; 5] = ["none", "snappy", "gzip", "zstd", "lz4"];

    fn read(path: &str, fields: &ReadOptions) -> Result<Read1, String> {
        let file = File::open(path).map_err(|why| format!("{path}: {why}"))?;
        read_all(open_parquet("in", file, fields).map_err(|why| why.to_string())?.source)
    }

    fn path(compression: &str) -> String {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data");
        format!("{folder}/pyarrow-26.0.1-{compression}.parquet")
    }

    fn fields(key: &str) -> ReadOptions {
        ReadOptions { key_field: Some(key.into()), ..ReadOptions::default() }
    }

    #[test]
    fn columns_of_every_writer_are_read_by_name() -> Result<()> {
        let asked = ReadOptions {
            partition_field: Some("log.partition".into()),
            weight_field: Some("count".into()),
            offset_field: Some("log.offset".into()),
            timestamp_field: Some("time".into()),
            value_field: Some("value".into()),
            group_by: Some(LabelSource::Field("text".into())),
            ..fields("key")
        };
        for compression in FILES {
            let found = read(&path(compression), &asked)?;
            assert_eq!(found.records.len(), 120, "{compression}");
            for (n, (sent, log)) in (0_i64..).zip(&found.records) {
                let key = (n % 10 != 0).then(|| [b"\xff", n.to_string().as_bytes()].concat());
                let expected = Sent {
                    partition: u32::try_from(n % 12).ok(),
                    offset: Some(n),
                    timestamp: Some(1_767_225_600_000 + n),
                    key,
                    value: (n % 5 != 0).then_some(n as u64 % 3),
                };
                assert_eq!(sent, &expected, "{compression}");
                assert_eq!(log.label, Some(n as u32 % 7), "{compression}");
            }
            assert_eq!(found.labels, (0..7).map(|n| format!("user-{n}")).collect::<Vec<_>>());
        }
        Ok(())
    }

    #[test]
    fn a_column_of_numbers_is_text_or_has_a_key_format() -> Result<()> {
        let first = |column: &str, key_format| {
            let found = read(&path("snappy"), &ReadOptions { key_format, ..fields(column) })?;
            Ok::<_, String>(found.records.first().and_then(|(sent, _)| sent.key.clone()))
        };
        assert_eq!(first("id", KeyFormat::Utf8)?, Some(b"-60".to_vec()));
        assert_eq!(first("id", KeyFormat::Long)?, Some((-60_i64).to_be_bytes().to_vec()));
        assert_eq!(first("short", KeyFormat::Int)?, Some((-60_i32).to_be_bytes().to_vec()));
        assert_eq!(first("half", KeyFormat::Double)?, Some(0_f64.to_be_bytes().to_vec()));
        assert_eq!(first("even", KeyFormat::Boolean)?, Some(vec![1]));
        assert_eq!(first("text", KeyFormat::Utf8)?, Some(b"user-0".to_vec()));
        assert_eq!(first("uuid", KeyFormat::Utf8)?, Some(b"0000000000000000".to_vec()));
        let wanted = "in:1: key must be text, or fit its --key-format: a whole number for utf8, int \
                      or long, a fraction for double, true or false for boolean, got";
        for (column, key_format, got) in [
            ("id", KeyFormat::Boolean, "-60"),
            ("half", KeyFormat::Long, "0.0"),
            ("even", KeyFormat::Int, "true"),
            ("time", KeyFormat::Boolean, "a time"),
        ] {
            assert_eq!(first(column, key_format), Err(format!("{wanted} {got}")));
        }
        Ok(())
    }

    #[test]
    fn a_logical_type_is_its_value_and_not_what_is_stored() -> Result<()> {
        let first = |column: &str, key_format| {
            let found = read(&path("types"), &ReadOptions { key_format, ..fields(column) })?;
            Ok::<_, String>(found.records.first().and_then(|(sent, _)| sent.key.clone()))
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
            assert_eq!(first(column, KeyFormat::Utf8)?, Some(text.into()), "{column}");
        }
        assert_eq!(first("wide", KeyFormat::Long)?, Some((-42_i64).to_be_bytes().into()));
        assert_eq!(first("cents", KeyFormat::Double)?, Some(0.05_f64.to_be_bytes().into()));
        assert_eq!(first("uuid", KeyFormat::UuidBytes)?, Some((0..16).collect()));
        for column in ["moment", "clock", "half"] {
            assert!(
                first(column, KeyFormat::Utf8).is_err_and(|why| why.contains(" must be ")),
                "{column}"
            );
        }
        Ok(())
    }

    #[test]
    fn errors_name_the_problem() {
        let error = |fields: &ReadOptions| read(&path("none"), fields).err().unwrap_or_default();
        let columns = "key, text, id, short, half, even, uuid, log.partition, log.offset, time, value, \
                       list.list.element, count";
        assert_eq!(error(&ReadOptions::default()), "");
        assert_eq!(
            error(&fields("kee")),
            format!("in: file must have a column kee, got {columns}")
        );
        assert_eq!(
            error(&fields("list.list.element")),
            "in: column list.list.element must have one value per row, got a list"
        );
        let partition =
            |column: &str| ReadOptions { partition_field: Some(column.into()), ..fields("key") };
        let wanted = |column| {
            format!("in:1: partition in field {column} must be a whole number of 0 or more, got")
        };
        assert_eq!(error(&partition("id")), format!("{} -60", wanted("id")));
        assert_eq!(error(&partition("text")), format!("{} \"user-0\"", wanted("text")));
        let time =
            |column: &str| ReadOptions { timestamp_field: Some(column.into()), ..fields("key") };
        assert!(error(&time("text")).ends_with("got \"user-0\""));
        assert_eq!(
            super::error(InputFormat::Parquet, b"PAR1", &fields("key")),
            "in: parquet must be a file that is not compressed, got a stream"
        );
    }

    #[test]
    fn a_long_value_that_is_stored_once_does_not_take_all_memory() -> Result<()> {
        let file = File::open(path("bomb"))?;
        assert!(file.metadata()?.len() < 1000);
        let (mut source, mut batch) =
            (open_parquet("in", file, &fields("key"))?.source, Batch::new());
        let why = loop {
            match source.read(&mut batch) {
                // The value has 4 MB.
                Ok(is_there) => assert!(is_there && batch.len() == 1, "{}", batch.len()),
                Err(why) => break why.to_string(),
            }
        };
        assert!(why.contains("values above 4096 bytes must take less than"), "{why}");
        Ok(())
    }

    #[test]
    #[ignore = "is slow: `cargo xtask test --full` runs it"]
    fn a_page_is_read_unless_it_claims_too_many_values() -> Result<()> {
        // As a count, this asks for 2^32 lengths or for 2^31 words of a dictionary.
        const HUGE: [u8; 5] = [0xfe, 0xff, 0xff, 0xff, 0x0f];
        let damaged =
            std::env::temp_dir().join(format!("copartition-pages-{}", std::process::id()));
        let keys = (0..200).map(|n| (n % 10 != 0).then(|| format!("user-{n}").into_bytes()));
        for file in ["delta1", "delta2"].map(path) {
            for column in ["lengths", "prefixes"] {
                let records = read(&file, &fields(column))?.records;
                assert!(
                    records.into_iter().map(|(sent, _)| sent.key).eq(keys.clone()),
                    "{file} {column}"
                );
            }
            let (whole, mut refused) = (fs::read(&file)?, std::collections::BTreeSet::new());
            for at in 0..whole.len() {
                let mut bytes = whole.clone();
                bytes.splice(at..=at, HUGE);
                fs::write(&damaged, bytes)?;
                refused.extend(["lengths", "prefixes", "dictionary"].into_iter().filter(
                    |column| {
                        let read = read(&damaged.to_string_lossy(), &fields(column));
                        read.is_err_and(|why| why.ends_with("a page claims too many values"))
                    },
                ));
            }
            assert_eq!(refused.len(), 3, "{file}: {refused:?}");
        }
        Ok(fs::remove_file(damaged)?)
    }

    #[test]
    fn a_damaged_file_is_an_error_and_never_ends_the_process() -> Result<()> {
        let asked = ReadOptions {
            partition_field: Some("log.partition".into()),
            timestamp_field: Some("time".into()),
            value_field: Some("value".into()),
            ..fields("key")
        };
        let folder = std::env::temp_dir().join(format!("copartition-{}", std::process::id()));
        fs::create_dir_all(&folder)?;
        let damaged = folder.join("damaged.parquet");
        let (mut tried, mut refused) = (0, 0);
        let mut random = 1_u32;
        for compression in FILES {
            let whole = fs::read(path(compression))?;
            for cut in [0, 3, 4, 100, whole.len() / 2, whole.len() - 5, whole.len() - 1] {
                fs::write(&damaged, whole.get(..cut).unwrap_or_default())?;
                assert!(
                    read(&damaged.to_string_lossy(), &asked).is_err(),
                    "{compression} cut at {cut}"
                );
            }
            for _ in 0..100 {
                let mut bytes = whole.clone();
                for _ in 0..3 {
                    random = random.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                    let at = random as usize % bytes.len();
                    if let Some(byte) = bytes.get_mut(at) {
                        *byte ^= (random >> 24) as u8 | 1;
                    }
                }
                fs::write(&damaged, bytes)?;
                refused += usize::from(read(&damaged.to_string_lossy(), &asked).is_err());
                tried += 1;
            }
        }
        fs::remove_dir_all(&folder)?;
        assert_eq!(tried, 500);
        assert!(refused > 100, "{refused}");
        Ok(())
    }
}
