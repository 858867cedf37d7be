//! Tests that no line of a file is silently dropped or misread, especially when dumps of different
//! formats were concatenated. Each line must be a record, a header, counted as skipped, or an
//! error.
//!
//! The partitions are those of Java's partitioner for 12 partitions, as in
//! `examples/data/orders.ndjson`.
//!
//! Among the kinds of skipped text, `Title` is a line above the first record, and `PossibleRecord`
//! stands where a title or a total would but is also a valid record. `Continuation` is a further
//! line of a value, and `Element` is a JSON element outside the arrays of records. `CutLine` is an
//! unterminated last line that may be truncated.

#![expect(clippy::unwrap_used, reason = "a test must stop if it cannot read")]

use std::io::Cursor;

use copartition_analysis::Error;
use copartition_analysis::records::{Batch, SkippedKind};
use copartition_input::{KeyField, ReadOptions, ReadPurpose, detect};

use crate::common::options_for;

const RECORDS: [(&str, u32); 4] = [("user-1", 8), ("user-2", 8), ("user-3", 11), ("user-4", 7)];

#[derive(Debug, PartialEq, Eq)]
struct ReadResult {
    records: Vec<(String, Option<u32>)>,
    /// Each kind of skipped text, with its count and its first line number.
    skipped: Vec<(SkippedKind, u64, u64)>,
}

/// Returns the options of a command that needs keys and partitions, for a topic with 12 partitions
/// and with no format specified.
fn default_options() -> ReadOptions {
    options_for(ReadPurpose::KeysAndPartitions)
}

/// Detects the format of `text`, and reads all its records. A null key becomes `NULL`.
fn read(text: &str, options: &ReadOptions) -> Result<ReadResult, Error> {
    let mut source = detect(None, "in", Box::new(Cursor::new(text.to_owned())), options)?.source;
    let (mut batch, mut records) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        let text = |key: Option<&[u8]>| String::from_utf8_lossy(key.unwrap_or(b"NULL")).into();
        records.extend(batch.records().map(|record| (text(record.key), record.partition)));
    }
    let skipped = source.info().skipped.into_iter();
    Ok(ReadResult {
        records,
        skipped: skipped.map(|skipped| (skipped.kind, skipped.count, skipped.first_line)).collect(),
    })
}

/// Expands a pattern to a file. Text between a pair of `§` is written once for each of the
/// [`RECORDS`], with `$K` replaced by the key and `$P` by the partition. Other text is copied.
///
/// For example, `"key,partition\n§$K,$P\n§"` gives a header and four rows.
fn render(pattern: &str) -> String {
    let mut text = String::new();
    for (index, section) in pattern.split('§').enumerate() {
        let is_between_markers = index % 2 == 1;
        if is_between_markers {
            for (key, partition) in RECORDS {
                text += &section.replace("$K", key).replace("$P", &partition.to_string());
            }
        } else {
            text += section;
        }
    }
    text
}

/// Returns the [`RECORDS`], repeated, in the type of [`ReadResult::records`].
fn expected_records(repetitions: usize) -> Vec<(String, Option<u32>)> {
    RECORDS
        .repeat(repetitions)
        .into_iter()
        .map(|(key, partition)| (key.into(), Some(partition)))
        .collect()
}

/// The pattern of the records as elements of a JSON array, each followed by a comma.
const JSON_RECORDS: &str = r#"§{"key":"$K","partition":$P},§"#;

#[test]
fn concatenated_dumps_are_both_read_if_each_names_its_fields() {
    for pattern in [
        "key,partition\n§$K,$P\n§Partition,note,message_key\n§$P,x,$K\n§",
        "key,partition,\n§$K,$P,\n§§$K,$P\n§",
        "§Partition:$P\tOffset:0\t$K\tv\n§§Partition:$P\t$K\tv\n§",
        "§Partition:$P\t$K\tv\n§§CreateTime:1\tPartition:$P\tOffset:0\t$K\tv\n§",
        "§{\"key\":\"$K\",\"partition\":$P}\n§§{\"Key\":\"$K\",\"partition\":$P}\n§",
        "§{\"msg_key\":\"$K\",\"partition\":$P}\n§§{\"key\":\"$K\",\"partitionId\":$P}\n§",
        &format!(r#"{{"0":[{JSON_RECORDS}],"1":[{JSON_RECORDS}]}}"#),
        &format!(r#"{{"messages":[{JSON_RECORDS}]}} {{"messages":[{JSON_RECORDS}]}}"#),
    ] {
        let expected = ReadResult { records: expected_records(2), skipped: Vec::new() };
        assert_eq!(read(&render(pattern), &default_options()).unwrap(), expected, "{pattern}");
    }
}

#[test]
fn any_other_change_of_format_is_an_error_with_its_line_number() {
    for (pattern, line) in [
        ("§Partition:$P\t$K\tv\n§key,partition\n§$K,$P\n§", 5),
        ("§Partition:$P\t$K\tv\n§§$P,$K\n§", 5),
        ("§Partition:$P\t$K\tv\n§§{\n  \"key\": \"$K\",\n  \"partition\": $P\n}\n§", 6),
        ("§Partition:$P\t$K\tv\n§§Partition:$P\tapp:shop\t$K\tv\n§", 5),
        ("§Partition:$P\t$K\tv\n§Partition:8\tuser-1\tv§Partition:$P\t$K\tv\n§", 5),
        ("key,partition\n§$K,$P\n§§Partition:$P\t$K\tv\n§", 1),
        ("key,partition,offset\n§$K,$P,0\n§key,partition\n§$K,$P\n§", 6),
        ("§{\"key\":\"$K\",\"partition\":$P}\n§§{\"id\":\"$K\",\"partition\":$P}\n§", 5),
        ("§{\"key\":\"$K\",\"partition\":$P}\n§# {\"key\":\"a\",\"partition\":1}\n", 5),
        (&format!("{{\"orders\":[{JSON_RECORDS}],\n\"payments\":[{JSON_RECORDS}]}}"), 2),
        (
            &format!(
                "{{\"topics\":{{\"orders\":[{JSON_RECORDS}],\n\"payments\":[{JSON_RECORDS}]}}}}"
            ),
            2,
        ),
        (&format!("{{\"messages\":[{JSON_RECORDS}]}}\n{JSON_RECORDS}"), 2),
        (
            &format!(
                "{{\"topic\":\"a\",\"m\":[{JSON_RECORDS}]}}\n{{\"topic\":\"b\",\"m\":[{JSON_RECORDS}]}}"
            ),
            2,
        ),
        ("key,partition\n§$K,$P\n§user-5,\n", 6),
        ("partition,key\n§$P,$K\n§#N/A,user-5\n", 6),
    ] {
        let error = read(&render(pattern), &default_options()).unwrap_err().to_string();
        assert!(error.starts_with(&format!("in:{line}: ")), "{pattern}: {error}");
    }
}

#[test]
fn text_that_is_not_a_record_is_counted_by_kind() {
    use SkippedKind::{
        Blank, ByteOrderMark, Comment, Continuation, Element, Message, OmittedRows, PossibleRecord,
        Title, Total,
    };
    const LOG_LINE: &str = "[2026-11-30 02:10:08,123] WARN Connection to node 1 was lost\n";
    for (pattern, skipped) in [
        ("Orders\n\nkey,partition\n§$K,$P\n§", vec![(Title, 1, 1), (Blank, 1, 2)]),
        ("key,partition\nstring,int32\n§$K,$P\n§# end\n", vec![(Title, 1, 2), (Comment, 1, 7)]),
        ("key,partition\n,-\n§$K,$P\n§", vec![(Title, 1, 2)]),
        ("key,partition\n§$K,$P\n§Total,34\n", vec![(Total, 1, 6)]),
        ("key,partition\n§$K,$P\n§total,4\n", vec![(PossibleRecord, 1, 6)]),
        ("Orders,2026\nkey,partition\n§$K,$P\n§", vec![(Title, 1, 1)]),
        ("#7,3\nalice,10\nkey,partition\n§$K,$P\n§", vec![(PossibleRecord, 2, 1)]),
        (" bob | 6\n key | partition\n-----+----\n§ $K | $P\n§", vec![(PossibleRecord, 1, 1)]),
        (" key | partition\n-----+----\n§ $K | $P\n§ · | ·\n", vec![(OmittedRows, 1, 7)]),
        ("key|partition\n§$K|$P\n§(4 rows)\n", vec![]),
        ("key,partition\n\u{feff}\"key\",partition\n§$K,$P\n§", vec![(ByteOrderMark, 1, 2)]),
        (&format!("key,partition\n§$K,$P\n§{LOG_LINE}"), vec![(Message, 1, 6)]),
        (
            &format!("{LOG_LINE}§{{\"key\":\"$K\",\"partition\":$P}}\n§{LOG_LINE}"),
            vec![(Message, 2, 1)],
        ),
        ("§Partition:$P\t$K\tline 1\nline 2\nline 3\nline 4\n§", vec![(Continuation, 12, 2)]),
        ("§Partition:$P\t$K\t{\n  \"key\": 1,\n  \"partition\": 2\n}\n§", vec![]),
        (
            &format!(r#"{{"messages":[{JSON_RECORDS}],"brokers":[{{"id":[1]}},2]}}"#),
            vec![(Element, 2, 1)],
        ),
    ] {
        let expected = ReadResult { records: expected_records(1), skipped };
        assert_eq!(read(&render(pattern), &default_options()).unwrap(), expected, "{pattern}");
    }

    // In the first row, `total` is a key and not a summary line.
    let result = read("key,partition\ntotal,4\nuser-3,11\n", &default_options()).unwrap();
    assert_eq!((result.records.len(), result.skipped), (2, vec![]));
}

#[test]
fn the_key_total_is_read_before_a_row_with_a_quoted_line_break() {
    // The line after `total` is tested for being a header, but is not a complete row.
    let text = "key,partition,value\ntotal,4,a\nuser-3,11,\"b\nc\"\n";
    let result = read(text, &default_options()).unwrap();
    assert_eq!((result.records.len(), result.skipped), (2, vec![]));
}

#[test]
fn an_unterminated_last_line_is_read_only_if_its_key_fits_its_partition() {
    for (pattern, complete, truncated) in [
        ("partition,key\n§$P,$K\n§", "11,user-3", "11,user-"),
        ("key,partition\n§$K,$P\n§", "user-3,11", "user-3,1"),
    ] {
        let text = render(pattern);
        assert_eq!(read(&(text.clone() + complete), &default_options()).unwrap().records.len(), 5);
        let expected = ReadResult {
            records: expected_records(1),
            skipped: vec![(SkippedKind::CutLine, 1, 6)],
        };
        assert_eq!(read(&(text.clone() + truncated), &default_options()).unwrap(), expected);
        assert_eq!(read(&(text + truncated + "\n"), &default_options()).unwrap().records.len(), 5);
    }
}

#[test]
fn records_of_two_topics_are_rejected_with_an_explicit_key_field() {
    for purpose in [ReadPurpose::KeysAndPartitions, ReadPurpose::PartitionLoad] {
        let options = ReadOptions { key_field: Some("id".into()), purpose, ..default_options() };
        for pattern in [
            "topic,partition,id\n§a,$P,$K\n§§b,$P,$K\n§",
            "partition,id\n§$P,$K\n§topic,id,partition\n§a,$K,$P\n§§b,$K,$P\n§",
            r#"§{"Topic":"a","partition":$P,"id":"$K"}§§{"topic":"b\u002d","partition":$P,"id":"$K"}§"#,
        ] {
            let error = read(&render(pattern), &options).unwrap_err().to_string();
            assert!(error.contains("must belong to one topic"), "{pattern}: {error}");
        }
    }

    // If the rows are not Kafka records, a column named `topic` is ordinary data.
    let events = ReadOptions { key_field: Some("id".into()), ..ReadOptions::default() };
    assert_eq!(read("topic,id\nsport,a\nnews,b\n", &events).unwrap().records.len(), 2);
}

#[test]
fn records_of_two_topics_are_rejected_in_a_guessed_format() {
    for line in ["$T [$P] at offset 1: key $K", "$T\t$P\t$K", "$T, $P, $K", "$T-$P@1 $K"] {
        let render_topic = |topic| render(&format!("§{line}\n§")).replace("$T", topic).repeat(2);
        assert_eq!(
            read(&render_topic("orders"), &default_options()).unwrap().records,
            expected_records(2),
            "{line}"
        );
        let error =
            read(&(render_topic("orders") + &render_topic("pay")), &default_options()).unwrap_err();
        assert!(
            error.to_string().starts_with("in:9: all records must belong to one topic"),
            "{error}"
        );
        assert!(!error.redacted().contains("pay"), "{error}");
    }
}

#[test]
fn titles_units_and_totals_do_not_change_the_rows_of_a_table() {
    let options = ReadOptions { key_field: Some(KeyField::AllFields), ..ReadOptions::default() };
    let read_rows = |pattern| read(&render(pattern), &options).unwrap().records;
    let plain = read_rows("customer,amount,count\n§$K,$P,1\n§");
    assert_eq!(plain.len(), 4);
    for pattern in [
        "Details,Values,\ncustomer,amount,count\n§$K,$P,1\n§",
        "customer,amount,count\n,$,-\n§$K,$P,1\n§",
        "customer,amount,count,\n§$K,$P,1,\n§",
        "customer,amount,count\n§$K,$P,1\n§Total,34,4\n",
    ] {
        assert_eq!(read_rows(pattern), plain, "{pattern}");
    }
}

/// When the new header is found, other threads have already parsed ahead with the old columns.
#[test]
fn a_new_header_deep_in_a_large_file_applies_to_all_later_records() {
    const REPETITIONS: usize = 2500;
    let note = "x".repeat(50);
    let (first, second) = (format!("§$K,$P,{note}\n§"), format!("§$P,{note},$K\n§"));
    let (first, second) = (render(&first).repeat(REPETITIONS), render(&second).repeat(REPETITIONS));
    let text = format!("key,partition,note\n{first}partition,note,key\n{second}\n{second}\n");
    let result = read(&text, &default_options()).unwrap();
    assert!(result.records == expected_records(3 * REPETITIONS));
    assert_eq!(result.skipped, [(SkippedKind::Blank, 2, 20_003)]);
}

#[test]
fn each_json_record_is_read_by_its_own_field_names_and_order() {
    let typical = r#"{"key":"a","the_partition_of_it":1,"the_partition_of_us":2}"#;
    let options = ReadOptions {
        partition_field: Some("the_partition_of_it".into()),
        ..ReadOptions::default()
    };
    for unusual in [
        r#"{"key":"b","the_partition_of_us":2,"the_partition_of_it":3}"#,
        r#"{"kez":"a","the_partition_of_it":3,"the_partition_of_us":2,"key":"b"}"#,
        r#"{"key":"b","the_partition_of_it":3.00000000,"the_partition_of_us":123456789012e1,"x":1}"#,
    ] {
        let text = Cursor::new([typical, typical, unusual, typical].join("\n"));
        let mut source = detect(None, "in", Box::new(text), &options).unwrap().source;
        let (mut batch, mut records) = (Batch::new(), Vec::new());
        while source.read(&mut batch).unwrap() {
            records.extend(
                batch
                    .records()
                    .map(|record| (record.key.unwrap().to_vec(), record.partition.unwrap())),
            );
        }
        assert_eq!(
            records,
            [("a", 1), ("a", 1), ("b", 3), ("a", 1)]
                .map(|(key, partition)| (key.into(), partition))
        );
    }
}
