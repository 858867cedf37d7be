//! Tests the limits at which a search stops, or decides from a sample.

use copartition::key::time_windowed;
use copartition::resolve;
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::{
    AnalysisResult, CheckConfigOptions, KeyDisplay, PlanOptions, RuleFit, SplitKeysOptions, Status,
    TopicWatcher,
};

use super::{Row, TestResult, analyze, count, identify, place, source, user_keys};

/// Returns a record for each pair of a hashed part and a key, on Java's partition for the part.
fn place_by_part(pairs: impl Iterator<Item = (String, Vec<u8>)>) -> TestResult<Vec<Row>> {
    let (parts, keys): (Vec<_>, Vec<_>) = pairs.unzip();
    let rows = place("murmur2", 12, parts.into_iter())?.into_iter().zip(keys);
    Ok(rows.map(|(row, key)| Row { key, ..row }).collect())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_majority_of_more_than_64_keys_names_a_tool() -> TestResult {
    for keys in [60, 3000] {
        // The keys without the tool's format come first, also in sorted order.
        let tool_keys =
            (keys / 5..keys).map(|id| format!(r#"{{"database":"shop","table":"t","pk.id":{id}}}"#));
        let rows = user_keys(0..keys / 5).chain(tool_keys).map(|key| Row::new(key, Some(3)));
        let tool = identify(12, rows.collect())?.identification.tool;
        assert_eq!(tool.map(|tool| tool.client), Some("maxwell"), "{keys}");
    }
    Ok(())
}

/// Of the inner keys, 16 MiB are stored. That is about 15,000 of these.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn a_split_inner_key_is_found_beyond_256_keys_and_16_mib() -> TestResult {
    const HOUR: i64 = 1_789_999_200_000;
    for keys in [250, 14_000, 40_000] {
        let inner_key = |id: usize| format!("{id:x>1000}");
        let window = |id, start| time_windowed(inner_key(id).as_bytes(), start);
        let mut rows = place_by_part((0..keys).map(|id| (inner_key(id), window(id, HOUR))))?;
        let status = |rows: &[Row]| -> TestResult<Status> {
            Ok(analyze(SplitKeysOptions::default().start(count(12)?)?, rows.to_vec())?.status())
        };
        assert_eq!(status(&rows)?, Status::Passed, "{keys}");

        let partition = rows.first().and_then(|row| row.partition).ok_or("no record")?;
        rows.push(Row::new(window(0, HOUR + 3_600_000), Some((partition + 1) % 12)));
        assert_eq!(status(&rows)?, Status::Failed, "{keys}");
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn watch_infers_the_main_partitioner_of_more_than_5000_keys() -> TestResult {
    for keys in [5000, 40_000] {
        let mut rows = place("murmur2", 12, user_keys(0..keys / 5))?;
        rows.extend(place("crc32", 12, user_keys(keys / 5..keys))?);
        let mut watcher =
            TopicWatcher::new("orders", resolve("java")?, count(12)?, 1000, &KeyDisplay::default())
                .with_inferred_partitioner();
        let (mut topic, mut batch) = (source(rows), Batch::new());
        while topic.read(&mut batch)? {
            watcher.add_history(&batch);
        }
        assert_eq!(watcher.try_infer_partitioner(), Some("librdkafka:consistent_random"));
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_format_is_recognized_by_one_of_64_other_partition_counts() -> TestResult {
    for (partitions, is_found) in [(101 + 64, true), (401, false)] {
        // Without the last partition, the records themselves do not suggest their count.
        let mut rows = place("murmur2", 101, user_keys(0..50))?;
        rows.retain(|row| row.partition != Some(100));
        let observations: Vec<_> =
            rows.iter().filter_map(|row| Some((row.key.as_slice(), row.partition?))).collect();
        assert_eq!(RuleFit::find(&observations, Some(count(partitions)?), 1).is_some(), is_found);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_hashed_part_is_named_up_to_12_bytes_or_4_separators() -> TestResult {
    let find_formula = |part: &dyn Fn(usize) -> String, rest: &str| -> TestResult<_> {
        let pairs = (0..200).map(|id| (part(id), format!("{}{rest}{id}", part(id)).into_bytes()));
        let formula = identify(12, place_by_part(pairs)?)?.identification.custom_formula;
        Ok(formula.map(|found| found.formula))
    };
    for (bytes, is_named) in [(12, true), (30, false)] {
        let formula = find_formula(&|id| format!("{id:x>bytes$}"), "order")?;
        assert_eq!(formula.map(|text| text.contains("first 12 bytes")), is_named.then_some(true));
    }
    for (separators, is_named) in [(4, true), (8, false)] {
        let path = |id| format!("{}shelf{id}", "level/".repeat(separators - 1));
        let formula = find_formula(&path, "/order/")?;
        assert_eq!(formula.map(|text| text.contains("number 4")), is_named.then_some(true));
    }
    Ok(())
}

#[test]
fn plan_suggests_a_multiple_only_within_32768_partitions() -> TestResult {
    for (requested, is_suggested) in [(200_000 - 32_768, true), (140_001, false)] {
        let options = PlanOptions { to_partitions: Some(count(requested)?), ..Default::default() };
        let plan = options.run_without_records(count(100_000)?)?;
        let best = plan.totals.counts_that_move_less.first().ok_or("no suggestion")?;
        assert_eq!(best.partitions == 200_000, is_suggested);
    }
    Ok(())
}

#[test]
fn check_config_reads_8_nested_maps_and_moderately_padded_code() -> TestResult {
    let check = |client, setting: String| {
        CheckConfigOptions { settings: vec![setting], target_partitioner: None }.run(client)
    };
    for (maps, is_read) in [(8, true), (20, false)] {
        let (open, close) = ("{producer: ".repeat(maps - 1), "}".repeat(maps));
        let checked = check("librdkafka", format!("kafka: {open}{{partitioner: murmur2{close}"))?;
        assert_eq!(checked.partitioner == Some("librdkafka:murmur2"), is_read, "{checked:?}");
        assert_eq!(checked.cannot_tell, !is_read, "{checked:?}");
    }
    // A line may be four times as long as the code that it is compared with.
    for (bytes, is_read) in [(190, true), (10_000, false)] {
        let code = "createPartitioner('sarama:hash')";
        let width = bytes - "createPartitioner:".len();
        let checked = check("kafkajs", format!("createPartitioner:{code:>width$}"))?;
        assert_eq!(checked.partitioner == Some("sarama:hash"), is_read, "{checked:?}");
        assert_eq!(checked.cannot_tell, !is_read, "{checked:?}");
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn an_added_avro_field_is_found_after_the_16_shortest_payloads() -> TestResult {
    for (lengths, ids) in [(16, 80), (40, 80)] {
        // The first schema has a string, and the second one adds a string of 60 bytes.
        let keys = (8..8 + lengths).flat_map(|length: u8| {
            (0..5).flat_map(move |id| {
                let text = format!("{id:x>width$}", width = usize::from(length));
                let key = |schema_id, added: &[u8]| {
                    [&[0, 0, 0, 0, schema_id, 2 * length], text.as_bytes(), added].concat()
                };
                [key(1, b""), key(2, &[120; 61])]
            })
        });
        let mut rows = place("murmur2", 12, keys)?;
        // The second schema replaces the first. Side by side, they could be two types of keys.
        rows.sort_by(|left, right| left.key.cmp(&right.key));
        let totals = analyze(SplitKeysOptions::default().start(count(12)?)?, rows)?.totals;
        assert_eq!(totals.ids_in_two_forms.first().map(|found| found.ids), Some(ids));
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_empty_key_keeps_its_records_on_more_than_65536_partitions() -> TestResult {
    for partitions in [65_536, 150_000] {
        let rows = (0..partitions).map(|partition| Row::new("", Some(partition)));
        let options = SplitKeysOptions { key_memory: Some(1 << 20), ..Default::default() };
        let result = analyze(options.start(count(partitions)?)?, rows)?;
        assert_eq!(result.totals.records, u64::from(partitions));
        assert_eq!(result.split.first().map(|key| key.locations.len()), Some(65_536));
    }
    Ok(())
}
