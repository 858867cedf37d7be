//! Tests that the format of dumps and tables is detected without options, in the variants that
//! tools and people produce.
//!
//! The sample dumps follow the tools' source code. Their keys and partitions are those of
//! `examples/data/orders.ndjson`, a topic with 12 partitions.
//!
//! A key is *lost* if the dump tool has altered it and its bytes cannot be recovered. With
//! `default_options`, its record is left out and counted in `lost_keys`.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read"
)]

use std::io::Cursor;

use copartition::key::KeyFormat;
use copartition_analysis::records::{Batch, LabelSource, LostKeys};
use copartition_input::{DateOrder, ReadOptions, ReadPurpose, detect};
use fastrand::Rng;

use crate::common::{base64, options_for, orders};
use crate::scale::is_full_run;

type KeyAndPartition = (Option<Vec<u8>>, Option<u32>);

/// Everything that reading an input has produced. The first three lists have one entry per record.
#[derive(Debug, Default)]
struct ReadResult {
    records: Vec<KeyAndPartition>,
    lines: Vec<u64>,
    timestamps: Vec<Option<i64>>,
    labels: Vec<String>,
    /// The detection note, which tells the user what format was detected.
    note: String,
    warnings: Vec<String>,
    lost_keys: Option<LostKeys>,
}

/// Returns the options of a command that needs keys and partitions, for a topic with 12 partitions
/// and with no format specified.
fn default_options() -> ReadOptions {
    options_for(ReadPurpose::KeysAndPartitions)
}

/// Detects the format of an input with the file name `name`, and reads all its records.
fn read(
    name: &str,
    input: impl Into<Vec<u8>>,
    options: &ReadOptions,
) -> Result<ReadResult, String> {
    let detected = detect(None, name, Box::new(Cursor::new(input.into())), options)
        .map_err(|error| error.to_string())?;
    let mut source = detected.source;
    let mut batch = Batch::new();
    let mut result = ReadResult::default();
    while source.read(&mut batch).map_err(|error| error.to_string())? {
        for record in batch.records() {
            result.records.push((record.key.map(Into::into), record.partition));
            result.lines.push(record.line);
            result.timestamps.push(record.metadata.timestamp);
        }
    }

    let info = source.info();
    Ok(ReadResult {
        note: detected.note.unwrap_or_default(),
        labels: info.labels.into(),
        warnings: info.warnings,
        lost_keys: info.lost_keys,
        ..result
    })
}

/// Writes `pattern` once for each record. `$K` is replaced by the key, `$B` by its base64, `$S` by
/// its size, `$P` by the partition and `$O` by the offset.
fn render(pattern: &str, records: &[(String, u32)]) -> String {
    let render_record = |(offset, (key, partition)): (usize, &(String, u32))| {
        let text =
            pattern.replace("$B", &base64(key.as_bytes())).replace("$S", &key.len().to_string());
        text.replace("$P", &partition.to_string())
            .replace("$O", &offset.to_string())
            .replace("$K", key)
    };
    records.iter().enumerate().map(render_record).collect()
}

/// Converts records to the type of [`ReadResult::records`].
fn to_expected(records: &[(String, u32)]) -> Vec<KeyAndPartition> {
    records.iter().map(|(key, partition)| (Some(key.clone().into()), Some(*partition))).collect()
}

/// Dumps in the formats of different tools. Each entry has four texts:
///
/// 1. a text that the detection note must contain,
/// 2. the start of the dump, which includes one record with a null key on partition 4,
/// 3. the pattern of the other records, for [`render`],
/// 4. the end of the dump.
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
fn the_dump_of_every_tool_is_detected_and_gives_the_same_records() {
    let orders = orders();
    let expected = [vec![(None, Some(4))], to_expected(&orders)].concat();
    for [expected_note, start, record, end] in DUMPS {
        let dump = [start, &render(record, &orders), end].concat();
        for purpose in [ReadPurpose::KeysAndPartitions, ReadPurpose::PartitionLoad] {
            let result =
                read("dump", &*dump, &ReadOptions { purpose, ..default_options() }).unwrap();
            assert_eq!(result.records, expected, "{record}");
            assert!(
                result.note.contains(expected_note) && result.lost_keys.is_none(),
                "{record}: {}",
                result.note
            );
        }
    }
}

#[test]
fn explicit_options_override_the_detected_format() {
    let spark = r#"{"topic":"t","partition":4,"offset":0,"timestampType":0,"key":"YQ==","other":"b","p":7}"#;
    let first_record = |options| read("in", spark, &options).unwrap().records.remove(0);
    assert_eq!(first_record(default_options()), (Some("a".into()), Some(4)));
    assert_eq!(
        first_record(ReadOptions { is_key_format_explicit: true, ..default_options() }).0,
        Some("YQ==".into())
    );
    assert_eq!(
        first_record(ReadOptions { partition_field: Some("p".into()), ..default_options() }).1,
        Some(7)
    );
    let other_key = ReadOptions { key_field: Some("other".into()), ..default_options() };
    assert_eq!(first_record(other_key.clone()), (Some("b".into()), Some(4)));
    assert_eq!(
        first_record(ReadOptions { purpose: ReadPurpose::PartitionLoad, ..other_key }).1,
        None
    );
    let format = ReadOptions { line_format: Some("%K [%p] %k: %s\\n".into()), ..default_options() };
    let result = read("in", "-1 [3] : v\n0 [4] : v\n1 [5] a: b: c\n", &format).unwrap();
    assert_eq!(
        result.records,
        [(None, Some(3)), (Some("".into()), Some(4)), (Some("a".into()), Some(5))]
    );
}

#[test]
fn keys_that_a_tool_decoded_are_recovered_if_certain_and_otherwise_lost() {
    let read_key =
        |dump: &str| read("in", dump, &default_options()).unwrap().records.remove(0).0.unwrap();
    let long_bytes = |number: i64| number.to_be_bytes().to_vec();
    let ksql_dump = |format, key| {
        format!("Key format: {format}\nrowtime: N/A, key: {key}, value: v, partition: 1")
    };
    assert_eq!(
        read_key(&ksql_dump("KAFKA_BIGINT or KAFKA_STRING", "8463219665868435506")),
        long_bytes(8_463_219_665_868_435_506)
    );
    assert_eq!(
        read_key(&ksql_dump("HOPPING(KAFKA_STRING)", "[a@b@7/-]")),
        [b"a@b".to_vec(), long_bytes(7)].concat()
    );
    assert_eq!(
        read_key(&ksql_dump("SESSION(KAFKA_INT)", "[1@7/9]")),
        [vec![0, 0, 0, 1], long_bytes(9), long_bytes(7)].concat()
    );
    assert_eq!(
        read_key(r#"{"Partition":1,"Offset":0,"Key":"AAAAAAAACJo=","Value":""}"#),
        long_bytes(2202)
    );
    assert_eq!(read_key(r#"{"Partition":1,"Offset":0,"Key":"user1234","Value":""}"#), b"user1234");
    let console_dump = |key| format!(r#"[{{"partitionID":1,"key":{key}}}]"#);
    assert_eq!(
        read_key(&console_dump(r#"{"payload":{ "a b": 1 },"encoding":"json","size":9}"#)),
        br#"{"a b":1}"#
    );
    assert_eq!(
        read_key(&console_dump(r#"{"payload":42,"encoding":"uint","size":8}"#)),
        long_bytes(42)
    );

    // The original bytes of these keys cannot be determined.
    for dump in [
        &*ksql_dump("AVRO", "a"),
        &console_dump(r#"{"payload":{"a":1},"encoding":"json","size":8}"#),
        &console_dump(r#"{"payload":"a","encoding":"avro","size":1}"#),
        r#"{"Partition":1,"Offset":0,"Key":"/+4=","Value":""}"#,
        r#"{"key":9007199254740993,"offset":0,"partition":4,"payload":"","timestamp":null}"#,
        "partitionID,key,keySize,valueSize\n1,a;b,3,1\n",
        "key,partition\n1.23457E+11,1\n",
    ] {
        let result = read("in", dump, &default_options()).unwrap();
        assert!(result.records.is_empty() && result.lost_keys.is_some(), "{dump}");
    }
}

#[test]
fn json_keys_of_the_console_consumer_are_lost_unless_a_partitioner_confirms_them() {
    let decoded = render("Partition:$P\t\"$K\"\t{}\n", &orders());
    assert_eq!(
        read("in", &*decoded, &default_options()).unwrap().lost_keys.map(|lost| lost.lost_records),
        Some(40)
    );
    let exact = ReadOptions { exact_bytes: true, ..default_options() };
    assert_eq!(read("in", decoded, &exact).unwrap().records.len(), 40);

    let (rule, count) =
        (copartition::Rule::named("crc32").unwrap(), default_options().partition_count.unwrap());
    let json_keys = orders().into_iter().map(|(key, _)| format!("\"{key}\""));
    let sent: Vec<_> =
        json_keys.map(|key| (key.clone(), rule.partition(key.as_bytes(), count))).collect();
    let result = read("in", render("Partition:$P\t$K\t{}\n", &sent), &default_options()).unwrap();
    assert_eq!(result.records, to_expected(&sent));
}

#[test]
fn a_header_is_found_in_every_json_representation() {
    let by_header =
        ReadOptions { group_by: Some(LabelSource::Header("h".into())), ..default_options() };
    for headers in [
        r#"["g","y","h","x"]"#,
        r#"{"g":"y","h":"x"}"#,
        r#"[{"key":"h","value":"old"},{"key":"h","value":"x"}]"#,
        r#"[{"key":"h","value":{"payload":"x"}}]"#,
        r#"[{"h":[120]}]"#,
    ] {
        let dump = format!(r#"{{"key":"a","partition":1,"headers":{headers}}}"#);
        assert_eq!(read("in", dump, &by_header).unwrap().labels, ["x"], "{headers}");
    }
}

#[test]
fn timestamps_are_parsed_in_common_notations_and_ambiguous_ones_are_reported() {
    // 2026-09-21T14:13:20Z, as `date -u -d @1790000000` prints.
    const TIME: i64 = 1_790_000_000_000;
    let with_time_field = ReadOptions { timestamp_field: Some("time".into()), ..default_options() };
    let read_time = |text: &str, options: &ReadOptions| {
        read("in.csv", format!("key,time\na,\"{text}\"\n"), options)
            .map(|result| result.timestamps[0])
    };
    for (text, difference_ms) in [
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
        assert_eq!(read_time(text, &with_time_field), Ok(Some(TIME + difference_ms)), "{text}");
    }

    for text in ["2026-09-21 14:13:20 CET", "31/31/2026", "14:13", "46286.59", "2026-02-30"] {
        assert!(read_time(text, &with_time_field).is_err(), "{text}");
    }

    // The order of day and month comes from an option or from a later row.
    assert_eq!(
        read_time("01/02/2026", &with_time_field).unwrap_err(),
        "in.csv:2: timestamp in field time must have an unambiguous day and month (add \
         --date-order dmy or mdy), got \"01/02/2026\""
    );
    let day_first =
        ReadOptions { date_order: Some(DateOrder::DayFirst), ..with_time_field.clone() };
    assert_eq!(read_time("01/02/2026", &day_first), read_time("2026-02-01", &with_time_field));
    let with_later_row =
        read("in.csv", "key,time\na,01/02/2026\nb,01/13/2026\n", &with_time_field).unwrap();
    assert_eq!(Ok(with_later_row.timestamps[0]), read_time("2026-01-02", &with_time_field));

    // A column that the user has not named causes a warning instead of an error.
    let unnamed = read("in.csv", "key,time\na,01/02/2026\n", &default_options()).unwrap();
    assert!(
        unnamed.timestamps == [None] && unnamed.warnings[0].contains("--date-order"),
        "{unnamed:?}"
    );
    let days = read("in.csv", "key,time\na,46000\n", &default_options()).unwrap();
    assert!(
        days.timestamps == [None] && days.warnings[0].contains("serial day number"),
        "{days:?}"
    );
    assert_eq!(read_time("46000", &with_time_field), Ok(Some(46_000)));
}

fn choose(rng: &mut Rng, choices: &[&'static str]) -> &'static str {
    choices[rng.usize(..choices.len())]
}

/// Generates records whose keys are full of characters that have a meaning in CSV.
fn random_records(rng: &mut Rng) -> Vec<(String, u32)> {
    let fragments = ["a", "7", " ", "é", "😀", "\"", ",", ";", "\t", "|", "#", "\n", "\r\n", "key"];
    let random_key =
        |rng: &mut Rng| (0..rng.usize(1..6)).map(|_| choose(rng, &fragments)).collect();
    (0..rng.usize(20..40)).map(|_| (random_key(rng), rng.u32(..12))).collect()
}

/// Writes records as a delimited table, with random quoting, column order, preamble, column names,
/// number notations and filler lines.
fn render_random_table(
    rng: &mut Rng,
    records: &[(String, u32)],
    separator: &str,
    line_ending: &str,
) -> String {
    let always_quotes = rng.u8(..4) == 0;
    let is_key_last = rng.bool();
    let render_row = |cells: [&str; 3]| {
        let mut cells = cells.map(|cell| {
            let needs_quotes =
                cell.starts_with('"') || cell.contains(['\r', '\n']) || cell.contains(separator);
            if always_quotes || needs_quotes {
                format!("\"{}\"", cell.replace('"', "\"\""))
            } else {
                cell.into()
            }
        });
        cells.rotate_left(usize::from(is_key_last));
        cells.join(separator) + line_ending
    };

    let mut text = choose(rng, &["", "\u{feff}"]).to_string();
    if rng.u8(..4) == 0 {
        text += &format!("sep={separator}{line_ending}");
    }
    for _ in 0..rng.u8(..3) {
        text += choose(rng, &["", "Export of \"orders\", 2026", "# key and partition"]);
        text += line_ending;
    }

    let key_column = choose(rng, &["key", " Key ", "MESSAGE_KEY"]);
    let partition_column = choose(rng, &["partition", "Partition ID"]);
    text += &render_row([key_column, partition_column, "note"]);
    for (key, partition) in records {
        let partition =
            choose(rng, &["$", "$.0", " $ ", "$,00"]).replace('$', &partition.to_string());
        text += &render_row([key, &partition, choose(rng, &["", "5\" pipe", "a,b"])]);
        match rng.u8(..20) {
            0 => text += line_ending,
            1 => text += &render_row([""; 3]),
            2 => text += &format!("# a comment{line_ending}"),
            _ => {}
        }
    }
    text
}

#[test]
fn a_table_in_a_random_dialect_is_read_back() {
    let seed_count = if is_full_run() { 400 } else { 60 };
    for seed in 0..seed_count {
        let rng = &mut Rng::with_seed(seed);
        let separator = choose(rng, &[",", ";", "\t", "|"]);
        let line_ending = choose(rng, &["\n", "\r\n", "\r"]);
        let records = random_records(rng);
        let text = render_random_table(rng, &records, separator, line_ending);
        let bytes: Vec<u8> = if rng.u8(..4) == 0 && text.starts_with('\u{feff}') {
            text.encode_utf16().flat_map(u16::to_le_bytes).collect()
        } else {
            text.clone().into()
        };

        let result = read(choose(rng, &["in", "in.csv", "in.tsv"]), bytes, &default_options());
        assert_eq!(
            result.map(|result| result.records),
            Ok(to_expected(&records)),
            "seed {seed}: {text:?}"
        );
    }
}

/// A large input is split at line endings into chunks that are parsed in parallel. If records have
/// several lines, many of these splits fall inside a record.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_large_input_keeps_its_record_order_line_numbers_and_counts() {
    let records: Vec<_> =
        (0..40_000).map(|number| (format!("user-{number:040}"), number % 12)).collect();
    for (start, record, lines_per_record, broken_record) in [
        ("key,partition\n", "$K,$P\n", 1, "a,x\n"),
        ("key,partition,value\n", "$K,$P,\"\na,1,\n\"\n", 3, "a,x,\n"),
        // From its second line on, this is a valid table too.
        ("key,partition,value\n", "$K,$P,\"\n$K,1,\"\n", 2, "a,x,\n"),
        ("\n", "{\"key\":\"$K\",\"partition\":$P}\n", 1, "{]\n"),
        ("\n", "{\n\"key\":\"$K\",\"partition\":$P,\"value\":\n{\"key\":\"a\"}\n}\n", 4, "{]\n"),
    ] {
        let lost_record = render(record, &[("\u{fffd}".into(), 0)]);
        let text = [start, &render(record, &records), &lost_record].concat();
        let result = read("in", &*text, &default_options()).unwrap();
        assert!(result.records == to_expected(&records), "{record}");
        assert!(
            result.lines.iter().copied().eq((0..40_000).map(|index| 2 + index * lines_per_record)),
            "{record}"
        );
        assert_eq!(
            result.lost_keys.map(|lost| (lost.lost_records, lost.keyed_records)),
            Some((1, 40_001))
        );
        let error =
            read("in", [&*text, broken_record, &text[start.len()..]].concat(), &default_options())
                .unwrap_err();
        assert!(error.starts_with(&format!("in:{}: ", 2 + 40_001 * lines_per_record)), "{error}");
    }
}

#[test]
fn a_data_row_that_contains_the_word_key_is_not_a_header() {
    let error =
        read("in.csv", "name,kind\nfront,key\nback,lock\n", &default_options()).unwrap_err();
    assert!(error.contains("each record's partition") && error.contains("name,kind"), "{error}");
    let records = [&orders()[..10], &[("key".into(), 2)]].concat();
    assert_eq!(
        read("in.csv", render("$K,$P\n", &records), &default_options()).unwrap().records,
        to_expected(&records)
    );
}

#[test]
fn a_list_of_keys_that_contain_separators_is_not_split_into_fields() {
    let keys_only = ReadOptions {
        purpose: ReadPurpose::Keys,
        key_format: KeyFormat::Utf8,
        ..default_options()
    };
    for pattern in
        ["$K:$P\n", "tenant,$P\n", "$K|$K\n", "{\"id\":\"$K\"}\n", "[$K]\n", "the key $K\n"]
    {
        let text = render(
            pattern,
            &orders().into_iter().map(|(key, partition)| (key, partition / 2)).collect::<Vec<_>>(),
        );
        let lines: Vec<_> = text.lines().map(|line| (Some(line.into()), None)).collect();
        let each_key = ReadOptions { purpose: ReadPurpose::EachKey, ..keys_only.clone() };
        assert_eq!(read("keys.txt", &*text, &each_key).unwrap().records, lines, "{pattern}");

        // A summary would not show that a table's rows were hashed whole.
        match read("keys.txt", &*text, &keys_only) {
            Ok(result) => assert!(result.records == lines && !pattern.contains(','), "{pattern}"),
            Err(error) => assert!(error.contains("--input lines") && pattern.contains(',')),
        }
    }
}

#[test]
fn a_log_or_yaml_file_is_read_as_keys_with_a_warning() {
    let log = "2026-03-01 10:00:00 INFO started\n2026-03-01 10:00:02 WARN slow\n";
    for (text, expected_warning) in [
        (log, Some("the input looks like a log")),
        ("users:\n  - ann\n  - bob\n", Some("the input looks like YAML")),
        ("tenant:1\n-7\nINFO\n", None),
    ] {
        let result = read("in", text, &ReadOptions::default()).unwrap();
        assert_eq!(result.records.len(), text.lines().count());
        let warning = result
            .warnings
            .first()
            .and_then(|warning| warning.strip_prefix("in: ")?.split(',').next());
        assert_eq!(warning, expected_warning, "{text}");
    }
}

#[test]
fn the_error_for_a_list_of_pairs_names_the_first_line_without_a_partition() {
    for name in ["stdin", "a.txt", "a.csv"] {
        for pair in ["KEY,PARTITION", "PARTITION\tKEY", "KEY -> PARTITION", "a:KEY:PARTITION"] {
            let line = |key: usize, partition: &str| {
                pair.replace("KEY", &format!("user-{key}")).replace("PARTITION", partition) + "\n"
            };
            for (good_count, typo) in [(1, "x"), (2, "-1"), (20, "2x"), (20, "99999"), (400, "x")] {
                let good_lines: String = (0..good_count).map(|key| line(key, "2")).collect();
                let text = format!("# pairs\n{good_lines}{}", line(good_count, typo));
                let error = read(name, text, &default_options()).unwrap_err();
                let prefix = format!("{name}:{}: ", good_count + 2);
                assert!(error.starts_with(&prefix) && error.contains(typo), "{pair}: {error}");
            }
        }
    }

    // A number in fewer than half of the lines is no sign of pairs.
    let error = read("a.csv", "a,2\nb,x\nc,y\n", &default_options()).unwrap_err();
    assert!(error.starts_with("a.csv: cannot find a field"), "{error}");
    assert_eq!(
        read("a.txt", "a:2\nb:5\nc:x\n", &options_for(ReadPurpose::Keys)).unwrap().lines.len(),
        3
    );
}
