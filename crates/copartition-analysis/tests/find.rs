//! Tests `find`, which lists the records of one key, and explains why some of them are not on the
//! partition that the partitioner chooses.

use copartition::{PartitionCount, Partitioner, Placement, Rule, resolve};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, Error, Find, FindOptions, KeyDisplay, WriteOrder};
use copartition_input::{InputFormat, ReadOptions, open};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Java's partitioner puts this key on partition 5 of 6, and on partition 3 of 8.
const KEY: &[u8] = b"user-3";

/// Feeds CSV `rows` with the columns `key,partition,timestamp` to the search.
fn search_rows(find: &mut Find, rows: &str) -> TestResult {
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        timestamp_field: Some("timestamp".into()),
        ..ReadOptions::default()
    };
    let csv = Box::new(std::io::Cursor::new(format!("key,partition,timestamp\n{rows}")));
    let mut source = open(InputFormat::Csv, "orders.csv", csv, &options)?;
    Ok(find.read_source(source.as_mut(), |_| Ok::<_, Error>(()))?)
}

/// Starts a search for `key` on all partitions, expecting the partitioner `name`.
fn start_find(name: &str, partition_count: i64, key: Option<&[u8]>) -> TestResult<Find> {
    let options = FindOptions {
        partitioner: Some(resolve(name)?),
        all_partitions: true,
        ..Default::default()
    };
    Ok(options.start(key, PartitionCount::try_from(partition_count)?)?)
}

/// Returns the one-line summary of the search's report.
fn headline(find: &Find) -> String {
    find.to_report("orders", 10).headline().to_owned()
}

#[test]
fn only_records_with_exactly_the_keys_bytes_are_found() -> TestResult {
    let mut user_3 = start_find("java", 6, Some(KEY))?;
    assert_eq!(user_3.expected_partition, Some(5));
    assert_eq!(headline(&user_3), "not found on any partition");

    search_rows(&mut user_3, "user-33,5,1\nuser-3,5,2\n,5,3\nuser-3,5,4\nUser-3,5,5\n")?;
    assert_eq!(
        user_3.records.iter().map(|record| record.timestamp).collect::<Vec<_>>(),
        [Some(2), Some(4)]
    );
    assert_eq!(headline(&user_3), "2 records on partition 5, where java puts it");
    let partitions: Vec<_> =
        user_3.locations.iter().map(|found| (found.partition, found.records)).collect();
    assert_eq!(partitions, [(5, 2)]);
    Ok(())
}

#[test]
fn older_records_of_a_grown_topic_are_explained_by_the_earlier_count() -> TestResult {
    let mut grown = start_find("java", 8, Some(KEY))?;
    let current_partition = grown.expected_partition.ok_or("no placement")?;
    assert_ne!(current_partition, 5);
    search_rows(&mut grown, &format!("user-3,5,10\nuser-3,5,20\nuser-3,{current_partition},30\n"))?;

    let misplaced = &grown.unexpected_locations;
    assert_eq!(misplaced.len(), 1);
    for misplaced in misplaced {
        assert_eq!(misplaced.partition, 5);
        assert_eq!(misplaced.write_order, WriteOrder::Before);
        assert!(misplaced.counts.contains(&6), "{:?}", misplaced.counts);
        assert!(misplaced.counts.iter().all(|count| (6..8).contains(count)));
    }
    Ok(())
}

#[test]
fn smaller_counts_that_explain_the_partition_are_listed_largest_first() -> TestResult {
    let (java, mut checked_count) = (Partitioner::named("java")?, 0);
    for partition_count in 2..40 {
        let place = |partition_count| java.place(Some(KEY), partition_count);
        let previous_count = PartitionCount::try_from(partition_count - 1)?;
        let mut grown = start_find("java", partition_count, Some(KEY))?;
        let Placement::Partition(other_partition) = place(previous_count) else {
            return Err("java gave the key no partition".into());
        };
        if grown.expected_partition == Some(other_partition) {
            continue;
        }

        search_rows(&mut grown, &format!("user-3,{other_partition},1\n"))?;
        let counts =
            &grown.unexpected_locations.first().ok_or("expected a misplaced record")?.counts;
        assert_eq!(counts.first(), Some(&previous_count.get()), "{partition_count}");
        assert!(
            counts.is_sorted_by(|one, other| one > other) && counts.len() <= 10,
            "{partition_count}"
        );
        let mut placements =
            counts.iter().filter_map(|count| PartitionCount::new(*count)).map(place);
        assert!(
            placements.all(|placement| placement == Placement::Partition(other_partition)),
            "{partition_count}"
        );
        checked_count += 1;
    }
    assert!(checked_count > 20, "{checked_count}");
    Ok(())
}

#[test]
fn another_client_is_named_if_its_default_partitioner_explains_the_partition() -> TestResult {
    let mut split = start_find("java", 12, Some(KEY))?;
    let (partition_count, crc32) = (PartitionCount::try_from(12)?, Rule::named("crc32"));
    let other_partition = crc32.ok_or("no crc32")?.partition(KEY, partition_count);
    let java_partition = split.expected_partition.ok_or("no placement")?;
    assert_ne!(java_partition, other_partition);
    search_rows(
        &mut split,
        &format!(
            "user-3,{java_partition},10\nuser-3,{other_partition},20\nuser-3,{java_partition},30\n"
        ),
    )?;

    let misplaced = &split.unexpected_locations;
    assert_eq!(misplaced.len(), 1);
    for misplaced in misplaced {
        assert_eq!(misplaced.write_order, WriteOrder::Among);
        let names = &misplaced.partitioners;
        assert!(names.contains(&"librdkafka:consistent_random"), "{names:?}");
        assert!(!names.contains(&"java"), "{names:?}");
    }
    Ok(())
}

#[test]
fn misplaced_records_are_ordered_in_time_against_the_correct_ones() -> TestResult {
    for (rows, expected) in [
        ("user-3,5,10\nuser-3,0,20\n", WriteOrder::After),
        ("user-3,0,10\nuser-3,5,20\n", WriteOrder::Before),
        ("user-3,0,10\nuser-3,5,10\n", WriteOrder::Among),
        ("user-3,0,10\n", WriteOrder::NotKnown),
    ] {
        let mut user_3 = start_find("java", 6, Some(KEY))?;
        search_rows(&mut user_3, rows)?;
        assert_eq!(
            user_3.unexpected_locations.first().map(|misplaced| misplaced.write_order),
            Some(expected),
            "{rows}"
        );
    }
    Ok(())
}

#[test]
fn records_without_a_fixed_partition_are_never_misplaced() -> TestResult {
    for (name, key) in [
        ("java", None),
        ("librdkafka:consistent_random", Some(&b""[..])),
        ("java:ignore_keys", Some(KEY)),
    ] {
        let mut unassigned = start_find(name, 6, key)?;
        assert_eq!(unassigned.expected_partition, None);
        let text = key.map_or("NULL".into(), |key| String::from_utf8_lossy(key).into_owned());
        search_rows(&mut unassigned, &format!("{text},0,1\n{text},3,2\n"))?;

        let found_count = unassigned.records.len();
        // An empty CSV field is an empty key. Without a null token, CSV has no null keys.
        assert_eq!(found_count, if key.is_some() { 2 } else { 0 }, "{name}");
        assert!(unassigned.unexpected_locations.is_empty(), "{name}");
    }
    Ok(())
}

#[test]
fn the_report_shows_the_keys_partitions_and_possible_causes() -> TestResult {
    let mut grown = start_find("java", 8, Some(KEY))?;
    search_rows(&mut grown, "user-3,5,10\nuser-3,5,20\nuser-3,3,30\n")?;
    let terminal = TerminalOptions { width: 100, has_color: false, show_details: false };
    let text = grown.to_report("orders", 2).with_input("-t orders").to_text(terminal);
    snapbox::assert_data_eq!(
        text,
        snapbox::str![[r#"
2 records on partition 5; java puts it on partition 3, which has 1 record

Partition 5: written before the others: the topic has grown, or its producer changed. java puts it
there with 6 partitions.

partition  offset  time                      value
        5       -  1970-01-01 00:00:00.010Z  -
        5       -  1970-01-01 00:00:00.020Z  -

1 more record is not shown.

next  find out which partitioners wrote the whole topic
      copartition identify -t orders

"#]]
    );
    Ok(())
}

#[test]
fn a_failed_search_says_how_many_records_it_read_and_shows_one_key() -> TestResult {
    let notes = |rows: &str, redact| -> TestResult<String> {
        let key_display = KeyDisplay { redact, ..Default::default() };
        let options = FindOptions { all_partitions: true, key_display, ..Default::default() };
        let mut find = options.start(Some(KEY), PartitionCount::try_from(6)?)?;
        search_rows(&mut find, rows)?;
        Ok(find.notes().join("\n"))
    };

    let other_spelling = ",0,1\nUSER-1,2,2\nUSER-3,4,3\n";
    let text = notes(other_spelling, false)?;
    assert!(
        text.starts_with("read 3 records, with keys such as `USER-1`\nwanted exactly `user-3`")
    );
    assert_eq!(
        notes(other_spelling, true)?,
        "read 3 records; without --redact, one of their keys is shown"
    );
    assert_eq!(notes("", false)?, "read 0 records");
    assert_eq!(notes(",0,1\n", false)?, "read 1 record, all with a null or empty key");
    assert_eq!(notes("USER-1,2,2\nuser-3,5,3\n", false)?, "");
    Ok(())
}
