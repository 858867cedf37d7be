//! Tests that nothing of a file is dropped: each line is a record, a header, or counted as skipped.
//!
//! The partitions are Java's for 12 partitions, as in `examples/data/orders.ndjson`.

#![expect(clippy::unwrap_used, reason = "a test must stop if it cannot read")]

use std::io::Cursor;

use copartition::PartitionCount;
use copartition_analysis::Error;
use copartition_analysis::records::{Batch, SkippedKind};
use copartition_input::{KeyField, ReadOptions, ReadPurpose, detect};

const RECORDS: [(&str, u32); 4] = [("user-1", 8), ("user-2", 8), ("user-3", 11), ("user-4", 7)];

#[derive(Debug, PartialEq, Eq)]
struct Read {
    records: Vec<(String, Option<u32>)>,
    /// Each kind with its count and its first line.
    skipped: Vec<(SkippedKind, u64, u64)>,
}

fn options() -> ReadOptions {
    let partitions = PartitionCount::try_from(12).ok();
    ReadOptions {
        partition_count: partitions,
        purpose: ReadPurpose::KeysAndPartitions,
        ..ReadOptions::default()
    }
}

fn read(text: &str, fields: &ReadOptions) -> Result<Read, Error> {
    let mut source = detect(None, "in", Box::new(Cursor::new(text.to_owned())), fields)?.source;
    let (mut batch, mut records) = (Batch::new(), Vec::new());
    while source.read(&mut batch)? {
        let text = |key: Option<&[u8]>| String::from_utf8_lossy(key.unwrap_or(b"NULL")).into();
        records.extend(batch.records().map(|record| (text(record.key), record.partition)));
    }
    let skipped = source.info().skipped.into_iter();
    Ok(Read { records, skipped: skipped.map(|it| (it.kind, it.count, it.first_line)).collect() })
}

/// Writes the records once for each part between two `§`, in which `$K` is the key and `$P` the partition.
fn written(pattern: &str) -> String {
    let one = |(at, text): (usize, &str)| match at % 2 {
        0 => text.to_string(),
        _ => {
            RECORDS.map(|(key, at)| text.replace("$K", key).replace("$P", &at.to_string())).concat()
        }
    };
    pattern.split('§').enumerate().map(one).collect()
}

fn records(times: usize) -> Vec<(String, Option<u32>)> {
    RECORDS.repeat(times).into_iter().map(|(key, at)| (key.into(), Some(at))).collect()
}

const JSON: &str = r#"§{"key":"$K","partition":$P},§"#;

#[test]
fn both_parts_are_read_if_each_names_its_fields() {
    for pattern in [
        "key,partition\n§$K,$P\n§Partition,note,message_key\n§$P,x,$K\n§",
        "key,partition,\n§$K,$P,\n§§$K,$P\n§",
        "§Partition:$P\tOffset:0\t$K\tv\n§§Partition:$P\t$K\tv\n§",
        "§Partition:$P\t$K\tv\n§§CreateTime:1\tPartition:$P\tOffset:0\t$K\tv\n§",
        "§{\"key\":\"$K\",\"partition\":$P}\n§§{\"Key\":\"$K\",\"partition\":$P}\n§",
        "§{\"msg_key\":\"$K\",\"partition\":$P}\n§§{\"key\":\"$K\",\"partitionId\":$P}\n§",
        &format!(r#"{{"0":[{JSON}],"1":[{JSON}]}}"#),
        &format!(r#"{{"messages":[{JSON}]}} {{"messages":[{JSON}]}}"#),
    ] {
        let expected = Read { records: records(2), skipped: Vec::new() };
        assert_eq!(read(&written(pattern), &options()).unwrap(), expected, "{pattern}");
    }
}

#[test]
fn any_other_change_is_an_error_with_its_line() {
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
        (&format!("{{\"orders\":[{JSON}],\n\"payments\":[{JSON}]}}"), 2),
        (&format!("{{\"topics\":{{\"orders\":[{JSON}],\n\"payments\":[{JSON}]}}}}"), 2),
        (&format!("{{\"messages\":[{JSON}]}}\n{JSON}"), 2),
        (&format!("{{\"topic\":\"a\",\"m\":[{JSON}]}}\n{{\"topic\":\"b\",\"m\":[{JSON}]}}"), 2),
        ("key,partition\n§$K,$P\n§user-5,\n", 6),
        ("partition,key\n§$P,$K\n§#N/A,user-5\n", 6),
    ] {
        let why = read(&written(pattern), &options()).unwrap_err().to_string();
        assert!(why.starts_with(&format!("in:{line}: ")), "{pattern}: {why}");
    }
}

#[test]
fn what_is_no_record_is_counted() {
    use SkippedKind::{
        Blank, ByteOrderMark, Comment, Continuation, Element, Message, OmittedRows, PossibleRecord,
        Title, Total,
    };
    const LOG: &str = "[2026-11-30 02:10:08,123] WARN Connection to node 1 was lost\n";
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
        (&format!("key,partition\n§$K,$P\n§{LOG}"), vec![(Message, 1, 6)]),
        (&format!("{LOG}§{{\"key\":\"$K\",\"partition\":$P}}\n§{LOG}"), vec![(Message, 2, 1)]),
        ("§Partition:$P\t$K\tline 1\nline 2\nline 3\nline 4\n§", vec![(Continuation, 12, 2)]),
        ("§Partition:$P\t$K\t{\n  \"key\": 1,\n  \"partition\": 2\n}\n§", vec![]),
        (&format!(r#"{{"messages":[{JSON}],"brokers":[{{"id":[1]}},2]}}"#), vec![(Element, 2, 1)]),
    ] {
        let expected = Read { records: records(1), skipped };
        assert_eq!(read(&written(pattern), &options()).unwrap(), expected, "{pattern}");
    }
    let key = read("key,partition\ntotal,4\nuser-3,11\n", &options()).unwrap();
    assert_eq!((key.records.len(), key.skipped), (2, vec![]));
}

#[test]
fn a_last_line_without_an_end_is_read_only_if_its_partition_proves_it() {
    for (pattern, whole, cut) in [
        ("partition,key\n§$P,$K\n§", "11,user-3", "11,user-"),
        ("key,partition\n§$K,$P\n§", "user-3,11", "user-3,1"),
    ] {
        let text = written(pattern);
        assert_eq!(read(&(text.clone() + whole), &options()).unwrap().records.len(), 5);
        let expected = Read { records: records(1), skipped: vec![(SkippedKind::CutLine, 1, 6)] };
        assert_eq!(read(&(text.clone() + cut), &options()).unwrap(), expected);
        assert_eq!(read(&(text + cut + "\n"), &options()).unwrap().records.len(), 5);
    }
}

#[test]
fn two_topics_are_refused_with_a_named_key_too() {
    for purpose in [ReadPurpose::KeysAndPartitions, ReadPurpose::PartitionLoad] {
        let fields = ReadOptions { key_field: Some("id".into()), purpose, ..options() };
        for pattern in [
            "topic,partition,id\n§a,$P,$K\n§§b,$P,$K\n§",
            "partition,id\n§$P,$K\n§topic,id,partition\n§a,$K,$P\n§§b,$K,$P\n§",
            r#"§{"Topic":"a","partition":$P,"id":"$K"}§§{"topic":"b\u002d","partition":$P,"id":"$K"}§"#,
        ] {
            let why = read(&written(pattern), &fields).unwrap_err().to_string();
            assert!(why.contains("must be of one topic"), "{pattern}: {why}");
        }
    }
    let events = ReadOptions { key_field: Some("id".into()), ..ReadOptions::default() };
    assert_eq!(read("topic,id\nsport,a\nnews,b\n", &events).unwrap().records.len(), 2);
}

#[test]
fn two_topics_are_refused_in_a_guessed_format_too() {
    for line in ["$T [$P] at offset 1: key $K", "$T\t$P\t$K", "$T, $P, $K", "$T-$P@1 $K"] {
        let of = |topic| written(&format!("§{line}\n§")).replace("$T", topic).repeat(2);
        assert_eq!(read(&of("orders"), &options()).unwrap().records, records(2), "{line}");
        let why = read(&(of("orders") + &of("pay")), &options()).unwrap_err();
        assert!(why.to_string().starts_with("in:9: all records must be of one topic"), "{why}");
        assert!(!why.redacted().contains("pay"), "{why}");
    }
}

#[test]
fn events_are_the_same_in_a_table_that_was_made_for_people() {
    let events = ReadOptions { key_field: Some(KeyField::AllFields), ..ReadOptions::default() };
    let events = |pattern| read(&written(pattern), &events).unwrap().records;
    let plain = events("customer,amount,count\n§$K,$P,1\n§");
    assert_eq!(plain.len(), 4);
    for pattern in [
        "Details,Values,\ncustomer,amount,count\n§$K,$P,1\n§",
        "customer,amount,count\n,$,-\n§$K,$P,1\n§",
        "customer,amount,count,\n§$K,$P,1,\n§",
        "customer,amount,count\n§$K,$P,1\n§Total,34,4\n",
    ] {
        assert_eq!(events(pattern), plain, "{pattern}");
    }
}

/// Other threads have read ahead with the old columns when the change is found.
#[test]
fn a_change_deep_in_a_large_file_holds_for_all_later_records() {
    const TIMES: usize = 2500;
    let note = "x".repeat(50);
    let (first, second) = (format!("§$K,$P,{note}\n§"), format!("§$P,{note},$K\n§"));
    let (first, second) = (written(&first).repeat(TIMES), written(&second).repeat(TIMES));
    let text = format!("key,partition,note\n{first}partition,note,key\n{second}\n{second}\n");
    let found = read(&text, &options()).unwrap();
    assert!(found.records == records(3 * TIMES));
    assert_eq!(found.skipped, [(SkippedKind::Blank, 2, 20_003)]);
}

#[test]
fn a_json_record_is_read_by_its_own_names_whatever_the_earlier_ones_had() {
    let usual = r#"{"key":"a","the_partition_of_it":1,"the_partition_of_us":2}"#;
    let fields = ReadOptions {
        partition_field: Some("the_partition_of_it".into()),
        ..ReadOptions::default()
    };
    for other in [
        r#"{"key":"b","the_partition_of_us":2,"the_partition_of_it":3}"#,
        r#"{"kez":"a","the_partition_of_it":3,"the_partition_of_us":2,"key":"b"}"#,
        r#"{"key":"b","the_partition_of_it":3.00000000,"the_partition_of_us":123456789012e1,"x":1}"#,
    ] {
        let text = Cursor::new([usual, usual, other, usual].join("\n"));
        let mut source = detect(None, "in", Box::new(text), &fields).unwrap().source;
        let (mut batch, mut read) = (Batch::new(), Vec::new());
        while source.read(&mut batch).unwrap() {
            read.extend(
                batch.records().map(|it| (it.key.unwrap().to_vec(), it.partition.unwrap())),
            );
        }
        assert_eq!(
            read,
            [("a", 1), ("a", 1), ("b", 3), ("a", 1)].map(|(key, at)| (key.into(), at))
        );
    }
}
