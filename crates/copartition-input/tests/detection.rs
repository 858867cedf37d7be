//! Tests that dumps and tables are read without options, in the shapes that tools and people give them.
//!
//! The shapes follow the tools' sources. The keys and partitions are those of `examples/data/orders.ndjson`.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read"
)]

use std::io::Cursor;

use copartition::PartitionCount;
use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, LabelSource, LostKeys};
use copartition_input::{DateOrder, ReadOptions, ReadPurpose, detect};
use fastrand::Rng;

use crate::scale::is_full_run;

type Placed = (Option<Vec<u8>>, Option<u32>);

#[derive(Debug, Default)]
struct Read {
    records: Vec<Placed>,
    lines: Vec<u64>,
    times: Vec<Option<i64>>,
    labels: Vec<String>,
    note: String,
    warnings: Vec<String>,
    lost: Option<LostKeys>,
}

fn options() -> ReadOptions {
    let partitions = PartitionCount::try_from(12).ok();
    ReadOptions {
        partition_count: partitions,
        purpose: ReadPurpose::KeysAndPartitions,
        ..ReadOptions::default()
    }
}

fn read(name: &str, input: impl Into<Vec<u8>>, fields: &ReadOptions) -> Result<Read, String> {
    let found = detect(None, name, Box::new(Cursor::new(input.into())), fields);
    let found = found.map_err(|why| why.to_string())?;
    let (mut source, mut batch, mut read) = (found.source, Batch::new(), Read::default());
    while source.read(&mut batch).map_err(|why| why.to_string())? {
        for record in batch.records() {
            read.records.push((record.key.map(Into::into), record.partition));
            read.lines.push(record.line);
            read.times.push(record.metadata.timestamp);
        }
    }
    let (note, labels) = (found.note.unwrap_or_default(), source.info().labels.into());
    Ok(Read {
        note,
        labels,
        warnings: source.info().warnings,
        lost: source.info().lost_keys,
        ..read
    })
}

fn orders() -> Vec<(String, u32)> {
    let record = |line| {
        let record: serde_json::Value = serde_json::from_str(line).unwrap();
        (record["key"].as_str().unwrap().into(), record["partition"].as_u64().unwrap() as u32)
    };
    include_str!("../../../examples/data/orders.ndjson").lines().map(record).collect()
}

fn base64(bytes: &[u8]) -> String {
    const DIGITS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let digits = bytes.chunks(3).flat_map(|three| {
        let bits = (0..3).fold(0, |bits, at| bits << 8 | usize::from(*three.get(at).unwrap_or(&0)));
        (0..4)
            .map(move |at| if at > three.len() { b'=' } else { DIGITS[bits >> (18 - 6 * at) & 63] })
    });
    digits.map(char::from).collect()
}

/// Writes records by a pattern: `$K` is the key, `$B` its base64, `$S` its size, `$P` the partition and
/// `$O` the offset.
fn written(pattern: &str, records: &[(String, u32)]) -> String {
    let one = |(offset, (key, partition)): (usize, &(String, u32))| {
        let text =
            pattern.replace("$B", &base64(key.as_bytes())).replace("$S", &key.len().to_string());
        text.replace("$P", &partition.to_string())
            .replace("$O", &offset.to_string())
            .replace("$K", key)
    };
    records.iter().enumerate().map(one).collect()
}

fn placed(records: &[(String, u32)]) -> Vec<Placed> {
    records.iter().map(|(key, partition)| (Some(key.clone().into()), Some(*partition))).collect()
}

/// What the note has; the start of a dump, with a record without a key on partition 4; the other records;
/// and the end.
#[rustfmt::skip]
const DUMPS: [[&str; 4]; 23] = [
    ["rpk", "{\n  \"topic\": \"t\",\n  \"value\": \"v\",\n  \"timestamp\": 1,\n  \"partition\": 4,\n  \"offset\": 0\n}\n",
        "{\n  \"topic\": \"t\",\n  \"key\": \"$K\",\n  \"headers\": [{\"key\": \"h\", \"value\": \"x\"}],\n  \"timestamp\": 1,\n  \"partition\": $P,\n  \"offset\": $O\n}\n", ""],
    ["Redpanda Console", r#"[{"partitionID":4,"key":{"payload":null,"encoding":"null","schemaId":0,"size":0}}"#,
        r#",{"partitionID":$P,"key":{"payload":"$K","encoding":"text","schemaId":0,"size":$S}}"#, "]"],
    ["Redpanda Console", r#"[{"partitionID":4,"key":{"payload":null,"encoding":"null","size":0}}"#,
        r#",{"partitionID":$P,"key":{"payload":{"id":1},"rawPayload":"$B","encoding":"avro","schemaId":7,"size":$S}}"#, "]"],
    ["Redpanda Console", "timestamp,partitionID,offset,key,value,keySize,valueSize\n1,4,0,,\"a,,2\n",
        "1,$P,$O,$K,{\"a\":1;\"b\":2},$S,13\n", ""],
    ["Kafbat", "{\n\t\"Value\": \"v\",\n\t\"Offset\": 0,\n\t\"Partition\": 4,\n\t\"Headers\": {},\n\t\"Timestamp\": \"2026-01-01T00:00:00Z\"\n}",
        r#"{"Value":"v","Offset":$O,"Key":"$K","Partition":$P}"#, ""],
    ["AKHQ", r#"[{"partition":4,"offset":0,"timestamp":1790000000.123,"keySchemaId":null,"valueSchemaId":3,"key":null}"#,
        r#",{"partition":$P,"offset":$O,"keySchemaId":null,"valueSchemaId":3,"key":"$K"}"#, "]"],
    ["kafkactl", r#"{"Partition":4,"Offset":0,"Value":null}"#, r#"{"Partition":$P,"Offset":$O,"Key":"$K","Value":"v"}"#, ""],
    ["base64", r#"{"Partition":4,"Offset":0,"Value":null}"#, r#"{"Partition":$P,"Offset":$O,"Key":"$B","Value":"v"}"#, ""],
    ["kaf;", r#"{"key":"","offset":0,"partition":4,"payload":{},"timestamp":"2026-01-01T00:00:00+01:00"}"#,
        r#"{"key":"$K","offset":$O,"partition":$P,"payload":"v"}"#, ""],
    ["REST proxy", r#"[{"topic":"t","key":null,"value":"dg==","partition":4,"offset":0}"#,
        r#",{"topic":"t","key":"$B","value":"dg==","partition":$P,"offset":$O}"#, "]"],
    ["Lambda", r#"{"eventSource":"aws:kafka","records":{"t-4":[{"topic":"t","partition":4,"timestampType":"CREATE_TIME"}]"#,
        r#","t-$P":[{"topic":"t","partition":$P,"timestampType":"CREATE_TIME","key":"$B"}]"#, r#"},"n":12}"#],
    ["Spark", r#"{"topic":"t","partition":4,"offset":0,"timestampType":0}"#, "\n{\"key\":\"$B\",\"partition\":$P}", ""],
    ["Spark", r#"{"topic":"t","partition":4,"offset":0,"timestampType":0}"#, "\n{\"key\":\"$K\",\"partition\":$P}", ""],
    ["in messages", r#"{"count":41,"messages":[{"kafka":{"partition":"4"}}"#, r#",{"kafka":{"key":"$K","partition":$P.0}}"#, "]}"],
    ["Confluent", "null\tTimestamp:1 Partition:4 Offset:0\tv\n% Headers: [h=\"x\"]\n", "$K\tTimestamp:1 Partition:$P Offset:$O\ttwo\nlines\n", ""],
    ["ksqlDB", "Key format: KAFKA_STRING\nValue format: JSON\nrowtime: N/A, key: <null>, value: <null>, partition: 4\n",
        "rowtime: 2026/09/21 14:13:21.123 Z, key: $K, value: {\"a\": \", partition: 3\"}, partition: $P\r\n", "Topic printing ceased\n"],
    ["", "Option --property is deprecated and will be removed in a future version.\nPartition:4\tnull\tv\n", "Partition:$P\t$K\tv\n", ""],
    ["'%p\\t%k'", "4\t\n", "$P\t$K\n", "% Reached end of topic t [4] at offset 1\n"],
    ["Offset:%o - %k - %s", "CreateTime:1 - Partition:4 - Offset:0 - null - v\n", "CreateTime:1 - Partition:$P - Offset:$O - $K - v\n", ""],
    ["a space", "key partition\nNULL 4\n", "$K $PE+00\n", ""],
    ["'%k %p'", "NULL 4\n", "$K $P\n", ""],
    ["key in column 4, partition in column 2", "t|4|0||v\n", "t|$P|$O|$K|v|$O\n", ""],
    ["Key: %k", "Partition: 4, Offset: 0, Key: , Value: v\n", "Partition: $P, Offset: $O, Key: $K, Value: a, b\n", ""],
];

#[test]
fn every_tool_gives_the_same_records() {
    let orders = orders();
    let expected = [vec![(None, Some(4))], placed(&orders)].concat();
    for [told, start, record, end] in DUMPS {
        let dump = [start, &written(record, &orders), end].concat();
        for purpose in [ReadPurpose::KeysAndPartitions, ReadPurpose::PartitionLoad] {
            let found = read("dump", &*dump, &ReadOptions { purpose, ..options() }).unwrap();
            assert_eq!(found.records, expected, "{record}");
            assert!(found.note.contains(told) && found.lost.is_none(), "{record}: {}", found.note);
        }
    }
}

#[test]
fn options_win() {
    let spark = r#"{"topic":"t","partition":4,"offset":0,"timestampType":0,"key":"YQ==","other":"b","p":7}"#;
    let first = |fields| read("in", spark, &fields).unwrap().records.remove(0);
    assert_eq!(first(options()), (Some("a".into()), Some(4)));
    assert_eq!(
        first(ReadOptions { is_key_format_explicit: true, ..options() }).0,
        Some("YQ==".into())
    );
    assert_eq!(first(ReadOptions { partition_field: Some("p".into()), ..options() }).1, Some(7));
    let other = ReadOptions { key_field: Some("other".into()), ..options() };
    assert_eq!(first(other.clone()), (Some("b".into()), Some(4)));
    assert_eq!(first(ReadOptions { purpose: ReadPurpose::PartitionLoad, ..other }).1, None);
    let format = ReadOptions { line_format: Some("%K [%p] %k: %s\\n".into()), ..options() };
    let found = read("in", "-1 [3] : v\n0 [4] : v\n1 [5] a: b: c\n", &format).unwrap();
    assert_eq!(
        found.records,
        [(None, Some(3)), (Some("".into()), Some(4)), (Some("a".into()), Some(5))]
    );
}

#[test]
fn keys_that_a_tool_changed_are_recovered_where_that_is_certain() {
    let key = |dump: &str| read("in", dump, &options()).unwrap().records.remove(0).0.unwrap();
    let long = |number: i64| number.to_be_bytes().to_vec();
    let ksql = |format, key| {
        format!("Key format: {format}\nrowtime: N/A, key: {key}, value: v, partition: 1")
    };
    assert_eq!(
        key(&ksql("KAFKA_BIGINT or KAFKA_STRING", "8463219665868435506")),
        long(8_463_219_665_868_435_506)
    );
    assert_eq!(
        key(&ksql("HOPPING(KAFKA_STRING)", "[a@b@7/-]")),
        [b"a@b".to_vec(), long(7)].concat()
    );
    assert_eq!(
        key(&ksql("SESSION(KAFKA_INT)", "[1@7/9]")),
        [vec![0, 0, 0, 1], long(9), long(7)].concat()
    );
    assert_eq!(key(r#"{"Partition":1,"Offset":0,"Key":"AAAAAAAACJo=","Value":""}"#), long(2202));
    assert_eq!(key(r#"{"Partition":1,"Offset":0,"Key":"user1234","Value":""}"#), b"user1234");
    let console = |key| format!(r#"[{{"partitionID":1,"key":{key}}}]"#);
    assert_eq!(
        key(&console(r#"{"payload":{ "a b": 1 },"encoding":"json","size":9}"#)),
        br#"{"a b":1}"#
    );
    assert_eq!(key(&console(r#"{"payload":42,"encoding":"uint","size":8}"#)), long(42));

    for dump in [
        &*ksql("AVRO", "a"),
        &console(r#"{"payload":{"a":1},"encoding":"json","size":8}"#),
        &console(r#"{"payload":"a","encoding":"avro","size":1}"#),
        r#"{"Partition":1,"Offset":0,"Key":"/+4=","Value":""}"#,
        r#"{"key":9007199254740993,"offset":0,"partition":4,"payload":"","timestamp":null}"#,
        "partitionID,key,keySize,valueSize\n1,a;b,3,1\n",
        "key,partition\n1.23457E+11,1\n",
    ] {
        let found = read("in", dump, &options()).unwrap();
        assert!(found.records.is_empty() && found.lost.is_some(), "{dump}");
    }
}

#[test]
fn json_keys_of_the_console_consumer_count_as_decoded_unless_a_rule_explains_them() {
    let decoded = written("Partition:$P\t\"$K\"\t{}\n", &orders());
    assert_eq!(read("in", &*decoded, &options()).unwrap().lost.map(|it| it.lost_records), Some(40));
    let exact = ReadOptions { exact_bytes: true, ..options() };
    assert_eq!(read("in", decoded, &exact).unwrap().records.len(), 40);

    let (rule, count) =
        (copartition::Rule::named("crc32").unwrap(), options().partition_count.unwrap());
    let json = orders().into_iter().map(|(key, _)| format!("\"{key}\""));
    let sent: Vec<_> =
        json.map(|key| (key.clone(), rule.partition(key.as_bytes(), count))).collect();
    let found = read("in", written("Partition:$P\t$K\t{}\n", &sent), &options()).unwrap();
    assert_eq!(found.records, placed(&sent));
}

#[test]
fn headers_are_found_in_every_shape() {
    let by = ReadOptions { group_by: Some(LabelSource::Header("h".into())), ..options() };
    for headers in [
        r#"["g","y","h","x"]"#,
        r#"{"g":"y","h":"x"}"#,
        r#"[{"key":"h","value":"old"},{"key":"h","value":"x"}]"#,
        r#"[{"key":"h","value":{"payload":"x"}}]"#,
        r#"[{"h":[120]}]"#,
    ] {
        let dump = format!(r#"{{"key":"a","partition":1,"headers":{headers}}}"#);
        assert_eq!(read("in", dump, &by).unwrap().labels, ["x"], "{headers}");
    }
}

#[test]
fn times_are_read_in_their_usual_spellings() {
    // 2026-09-21T14:13:20Z, as `date -u -d @1790000000` prints.
    const TIME: i64 = 1_790_000_000_000;
    let named = ReadOptions { timestamp_field: Some("time".into()), ..options() };
    let time = |text: &str, fields: &ReadOptions| {
        read("in.csv", format!("key,time\na,\"{text}\"\n"), fields).map(|found| found.times[0])
    };
    for (text, more) in [
        ("1790000000", 0),
        ("1790000000.123", 123),
        ("1790000000123.0", 123),
        ("1790000000123456", 123),
        ("2026-09-21 14:13:20,5", 500),
        ("2026-09-21T16:13:20+0200", 0),
        ("2026-09-21 09:13:20 -0500 CDT", 0),
        ("2026/09/21 14:13:20.123 Z", 123),
        ("21.09.2026 14:13", -20_000),
        ("21/09/2026 14:13:20", 0),
        ("9/21/26 2:13:20 PM", 0),
        ("Sep 21, 2026, 2:13:20\u{202f}PM", 0),
        ("Mon, 21 Sep 2026 14:13:20 GMT", 0),
        ("Mon Sep 21 14:13:20 UTC 2026", 0),
        ("20260921T141320Z", 0),
        ("21-Sep-26", -51_200_000),
    ] {
        assert_eq!(time(text, &named), Ok(Some(TIME + more)), "{text}");
    }
    for text in ["2026-09-21 14:13:20 CET", "31/31/2026", "14:13", "46286.59", "2026-02-30"] {
        assert!(time(text, &named).is_err(), "{text}");
    }
    assert_eq!(
        time("01/02/2026", &named).unwrap_err(),
        "in.csv:2: timestamp in field time must show which number is the day (add --date-order dmy or \
         mdy), got \"01/02/2026\""
    );
    let day_first = ReadOptions { date_order: Some(DateOrder::DayFirst), ..named.clone() };
    assert_eq!(time("01/02/2026", &day_first), time("2026-02-01", &named));
    let later = read("in.csv", "key,time\na,01/02/2026\nb,01/13/2026\n", &named).unwrap();
    assert_eq!(Ok(later.times[0]), time("2026-01-02", &named));
    let unnamed = read("in.csv", "key,time\na,01/02/2026\n", &options()).unwrap();
    assert!(unnamed.times == [None] && unnamed.warnings[0].contains("--date-order"), "{unnamed:?}");
    let days = read("in.csv", "key,time\na,46000\n", &options()).unwrap();
    assert!(days.times == [None] && days.warnings[0].contains("number of days"), "{days:?}");
    assert_eq!(time("46000", &named), Ok(Some(46_000)));
}

#[test]
fn a_table_in_a_random_dialect_is_read_back() {
    let seeds = if is_full_run() { 400 } else { 60 };
    for seed in 0..seeds {
        let random = &mut Rng::with_seed(seed);
        let pick = |random: &mut Rng, all: &[&'static str]| all[random.usize(..all.len())];
        let (separator, end) =
            (pick(random, &[",", ";", "\t", "|"]), pick(random, &["\n", "\r\n", "\r"]));
        let parts = ["a", "7", " ", "é", "😀", "\"", ",", ";", "\t", "|", "#", "\n", "\r\n", "key"];
        let key =
            |random: &mut Rng| (0..random.usize(1..6)).map(|_| pick(random, &parts)).collect();
        let records: Vec<(String, u32)> =
            (0..random.usize(20..40)).map(|_| (key(random), random.u32(..12))).collect();
        let (quotes_all, is_key_last) = (random.u8(..4) == 0, random.bool());
        let row = |cells: [&str; 3]| {
            let mut cells = cells.map(|cell| {
                let needs_quotes = cell.starts_with('"')
                    || cell.contains(['\r', '\n'])
                    || cell.contains(separator);
                if quotes_all || needs_quotes {
                    format!("\"{}\"", cell.replace('"', "\"\""))
                } else {
                    cell.into()
                }
            });
            cells.rotate_left(usize::from(is_key_last));
            cells.join(separator) + end
        };
        let mut text = pick(random, &["", "\u{feff}"]).to_string();
        if random.u8(..4) == 0 {
            text += &format!("sep={separator}{end}");
        }
        for _ in 0..random.u8(..3) {
            text += &(pick(random, &["", "Export of \"orders\", 2026", "# key and partition"])
                .to_string()
                + end);
        }
        let names = [
            pick(random, &["key", " Key ", "MESSAGE_KEY"]),
            pick(random, &["partition", "Partition ID"]),
        ];
        text += &row([names[0], names[1], "note"]);
        for (key, partition) in &records {
            let partition =
                pick(random, &["$", "$.0", " $ ", "$,00"]).replace('$', &partition.to_string());
            text += &row([key, &partition, pick(random, &["", "5\" pipe", "a,b"])]);
            match random.u8(..20) {
                0 => text += end,
                1 => text += &row([""; 3]),
                2 => text += &format!("# a comment{end}"),
                _ => {}
            }
        }
        let bytes: Vec<u8> = match random.u8(..4) {
            0 if text.starts_with('\u{feff}') => {
                text.encode_utf16().flat_map(u16::to_le_bytes).collect()
            }
            _ => text.clone().into(),
        };
        let found = read(pick(random, &["in", "in.csv", "in.tsv"]), bytes, &options());
        assert_eq!(found.map(|it| it.records), Ok(placed(&records)), "seed {seed}: {text:?}");
    }
}

/// Chunks are cut at line ends. If records have several lines, many of these are inside a record.
#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn large_inputs_keep_their_order_their_lines_and_their_counts() {
    let records: Vec<_> =
        (0..40_000).map(|number| (format!("user-{number:040}"), number % 12)).collect();
    for (start, record, lines, broken) in [
        ("key,partition\n", "$K,$P\n", 1, "a,x\n"),
        ("key,partition,value\n", "$K,$P,\"\na,1,\n\"\n", 3, "a,x,\n"),
        // From its second line on, this is a valid table too.
        ("key,partition,value\n", "$K,$P,\"\n$K,1,\"\n", 2, "a,x,\n"),
        ("\n", "{\"key\":\"$K\",\"partition\":$P}\n", 1, "{]\n"),
        ("\n", "{\n\"key\":\"$K\",\"partition\":$P,\"value\":\n{\"key\":\"a\"}\n}\n", 4, "{]\n"),
    ] {
        let lost = written(record, &[("\u{fffd}".into(), 0)]);
        let text = [start, &written(record, &records), &lost].concat();
        let found = read("in", &*text, &options()).unwrap();
        assert!(found.records == placed(&records), "{record}");
        assert!(found.lines.iter().copied().eq((0..40_000).map(|at| 2 + at * lines)), "{record}");
        assert_eq!(found.lost.map(|it| (it.lost_records, it.keyed_records)), Some((1, 40_001)));
        let why =
            read("in", [&*text, broken, &text[start.len()..]].concat(), &options()).unwrap_err();
        assert!(why.starts_with(&format!("in:{}: ", 2 + 40_001 * lines)), "{why}");
    }
}

#[test]
fn a_record_with_the_word_key_is_no_header() {
    let why = read("in.csv", "name,kind\nfront,key\nback,lock\n", &options()).unwrap_err();
    assert!(why.contains("the partition of each record") && why.contains("name,kind"), "{why}");
    let records = [&orders()[..10], &[("key".into(), 2)]].concat();
    assert_eq!(
        read("in.csv", written("$K,$P\n", &records), &options()).unwrap().records,
        placed(&records)
    );
}

#[test]
fn keys_of_several_parts_stay_whole_lines() {
    let keys = ReadOptions { purpose: ReadPurpose::Keys, key_format: KeyFormat::Utf8, ..options() };
    for pattern in
        ["$K:$P\n", "tenant,$P\n", "$K|$K\n", "{\"id\":\"$K\"}\n", "[$K]\n", "the key $K\n"]
    {
        let text = written(
            pattern,
            &orders().into_iter().map(|(key, at)| (key, at / 2)).collect::<Vec<_>>(),
        );
        let lines: Vec<_> = text.lines().map(|line| (Some(line.into()), None)).collect();
        assert_eq!(read("keys.txt", &*text, &keys).unwrap().records, lines, "{pattern}");
    }
}

#[test]
fn a_log_or_yaml_is_read_as_keys_only_with_a_warning() {
    let log = "2026-03-01 10:00:00 INFO started\n2026-03-01 10:00:02 WARN slow\n";
    for (text, looks_like) in [
        (log, Some("looks like a log")),
        ("users:\n  - ann\n  - bob\n", Some("looks like YAML")),
        ("tenant:1\n-7\nINFO\n", None),
    ] {
        let found = read("in", text, &ReadOptions::default()).unwrap();
        assert_eq!(found.records.len(), text.lines().count());
        let warning =
            found.warnings.first().and_then(|it| it.strip_prefix("in: ")?.split(',').next());
        assert_eq!(warning, looks_like, "{text}");
    }
}
