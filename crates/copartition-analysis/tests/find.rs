//! Tests `find`: the records of one key, and why some are on another partition.

use copartition::{PartitionCount, Partitioner, Placement, Rule, resolve};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, Error, Find, FindOptions, WriteOrder};
use copartition_input::{InputFormat, ReadOptions, open};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

const KEY: &[u8] = b"user-3";

/// Finds a key in `key,partition,timestamp` lines.
fn searched(find: &mut Find, rows: &str) -> Outcome {
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        timestamp_field: Some("timestamp".into()),
        ..ReadOptions::default()
    };
    let csv = Box::new(std::io::Cursor::new(format!("key,partition,timestamp\n{rows}")));
    let mut source = open(InputFormat::Csv, "orders.csv", csv, &fields)?;
    Ok(find.read_source(source.as_mut(), |_| Ok::<_, Error>(()))?)
}

fn find(name: &str, n: i64, key: Option<&[u8]>) -> Outcome<Find> {
    let options = FindOptions {
        partitioner: Some(resolve(name)?),
        all_partitions: true,
        ..Default::default()
    };
    Ok(options.start(key, PartitionCount::try_from(n)?)?)
}

/// The answer in one sentence.
fn verdict(find: &Find) -> String {
    find.to_report("orders", 10).headline().to_owned()
}

#[test]
fn only_a_keys_bytes_matter_to_find_it() -> Outcome {
    let mut user_3 = find("java", 6, Some(KEY))?;
    assert_eq!(user_3.placed_on, Some(5));
    assert_eq!(verdict(&user_3), "not found on any partition");
    searched(&mut user_3, "user-33,5,1\nuser-3,5,2\n,5,3\nuser-3,5,4\nUser-3,5,5\n")?;
    assert_eq!(
        user_3.records.iter().map(|it| it.timestamp).collect::<Vec<_>>(),
        [Some(2), Some(4)]
    );
    assert_eq!(verdict(&user_3), "2 records on partition 5, where java puts it");
    let on = user_3.lies_on.iter();
    assert_eq!(on.map(|on| (on.partition, on.records)).collect::<Vec<_>>(), [(5, 2)]);
    Ok(())
}

#[test]
fn a_topic_that_grew_has_the_older_records_where_the_older_count_puts_them() -> Outcome {
    // With 6 partitions the key is on 5, with 8 on 3.
    let mut grown = find("java", 8, Some(KEY))?;
    let now = grown.placed_on.ok_or("no placement")?;
    assert_ne!(now, 5);
    searched(&mut grown, &format!("user-3,5,10\nuser-3,5,20\nuser-3,{now},30\n"))?;
    let found = &grown.elsewhere;
    assert_eq!(found.len(), 1);
    for found in found {
        assert_eq!(found.partition, 5);
        assert_eq!(found.written, WriteOrder::Before);
        assert!(found.counts.contains(&6), "{:?}", found.counts);
        assert!(found.counts.iter().all(|count| (6..8).contains(count)));
    }
    Ok(())
}

#[test]
fn every_smaller_count_that_puts_the_key_there_is_named_the_largest_first() -> Outcome {
    let (java, mut tried) = (Partitioner::named("java")?, 0);
    for n in 2..40 {
        let place = |n| java.place(Some(KEY), n);
        let before = PartitionCount::try_from(n - 1)?;
        let mut grown = find("java", n, Some(KEY))?;
        let Placement::Partition(there) = place(before) else { return Err("no place".into()) };
        if grown.placed_on == Some(there) {
            continue;
        }
        searched(&mut grown, &format!("user-3,{there},1\n"))?;
        let counts = &grown.elsewhere.first().ok_or("nowhere else")?.counts;
        assert_eq!(counts.first(), Some(&before.get()), "{n}");
        assert!(counts.is_sorted_by(|one, other| one > other) && counts.len() <= 10, "{n}");
        let mut counts = counts.iter().filter_map(|n| PartitionCount::new(*n)).map(place);
        assert!(counts.all(|place| place == Placement::Partition(there)), "{n}");
        tried += 1;
    }
    assert!(tried > 20, "{tried}");
    Ok(())
}

#[test]
fn another_client_is_named_where_its_default_puts_the_key_there() -> Outcome {
    let mut split = find("java", 12, Some(KEY))?;
    let (n, crc32) = (PartitionCount::try_from(12)?, Rule::named("crc32"));
    let there = crc32.ok_or("no crc32")?.partition(KEY, n);
    let here = split.placed_on.ok_or("no placement")?;
    assert_ne!(here, there);
    searched(&mut split, &format!("user-3,{here},10\nuser-3,{there},20\nuser-3,{here},30\n"))?;
    let found = &split.elsewhere;
    assert_eq!(found.len(), 1);
    for found in found {
        assert_eq!(found.written, WriteOrder::Among);
        let names = &found.partitioners;
        assert!(names.contains(&"librdkafka:consistent_random"), "{names:?}");
        assert!(!names.contains(&"java"), "{names:?}");
    }
    Ok(())
}

#[test]
fn records_on_other_partitions_are_earlier_later_or_of_unknown_time() -> Outcome {
    for (rows, expected) in [
        ("user-3,5,10\nuser-3,0,20\n", WriteOrder::After),
        ("user-3,0,10\nuser-3,5,20\n", WriteOrder::Before),
        ("user-3,0,10\nuser-3,5,10\n", WriteOrder::Among),
        ("user-3,0,10\n", WriteOrder::NotKnown),
    ] {
        let mut user_3 = find("java", 6, Some(KEY))?;
        searched(&mut user_3, rows)?;
        assert_eq!(user_3.elsewhere.first().map(|found| found.written), Some(expected), "{rows}");
    }
    Ok(())
}

#[test]
fn records_that_the_client_places_are_never_wrong() -> Outcome {
    for (name, key) in [
        ("java", None),
        ("librdkafka:consistent_random", Some(&b""[..])),
        ("java:ignore_keys", Some(KEY)),
    ] {
        let mut unassigned = find(name, 6, key)?;
        assert_eq!(unassigned.placed_on, None);
        let text = key.map_or("NULL".into(), |key| String::from_utf8_lossy(key).into_owned());
        searched(&mut unassigned, &format!("{text},0,1\n{text},3,2\n"))?;
        let found = unassigned.records.len();
        // An empty CSV field is an empty key. Without a null token, CSV has no null keys.
        assert_eq!(found, if key.is_some() { 2 } else { 0 }, "{name}");
        assert!(unassigned.elsewhere.is_empty(), "{name}");
    }
    Ok(())
}

#[test]
fn the_report_has_the_keys_partitions_and_possible_reasons() -> Outcome {
    let mut grown = find("java", 8, Some(KEY))?;
    searched(&mut grown, "user-3,5,10\nuser-3,5,20\nuser-3,3,30\n")?;
    let screen = TerminalOptions { width: 100, has_color: false, show_details: false };
    let text = grown.to_report("orders", 2).with_input("-t orders").to_text(screen);
    snapbox::assert_data_eq!(
        text,
        snapbox::str![[r#"
2 records on partition 5; java puts it on partition 3, which has 1 record

Partition 5: written before the others: the topic has grown, or its producer changed. java puts it
there with 6 partitions.

partition  offset  time                      value
        5       -  1970-01-01 00:00:00.010Z  -
        5       -  1970-01-01 00:00:00.020Z  -

1 more record is left out here.

next  one key proves little: who wrote this topic
      copartition identify -t orders

"#]]
    );
    Ok(())
}
