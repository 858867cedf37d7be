//! Tests that the analyses are not misled by keys that follow a periodic pattern, such as two
//! producers that take turns. A sample at even steps would see only one phase of the pattern.

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{Analysis, ObservedTopic, SplitKeysOptions, Verdict, identify};
use copartition_input::{InputFormat, ReadOptions, open};
use fastrand::Rng;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

fn find_rule(name: &str) -> TestResult<&'static Rule> {
    Rule::named(name).ok_or_else(|| format!("no rule {name}").into())
}

#[test]
fn split_keys_finds_no_dominant_rule_if_two_partitioners_take_turns() -> TestResult {
    let partition_count = PartitionCount::try_from(12)?;
    let (murmur2, crc32) = (find_rule("murmur2")?, find_rule("crc32")?);
    let count_misplaced = |rules: [&Rule; 2], key_memory: usize| -> TestResult<Option<u64>> {
        let mut csv = String::from("key,partition\n");
        for (index, rule) in (0..6_000).zip(rules.iter().cycle()) {
            let key = format!("user-{index}");
            csv += &format!("{key},{}\n", rule.partition(key.as_bytes(), partition_count));
        }
        let read_options = ReadOptions {
            key_field: Some("key".into()),
            partition_field: Some("partition".into()),
            ..ReadOptions::default()
        };
        let input = Box::new(std::io::Cursor::new(csv));

        let options = SplitKeysOptions { key_memory: Some(key_memory), ..Default::default() };
        let mut analysis = options.start(partition_count)?;
        analysis.read_source(open(InputFormat::Csv, "rows.csv", input, &read_options)?.as_mut())?;
        Ok(analysis.finish()?.totals.misplaced_records)
    };

    // The memory limit decides the sampling interval, which is even for some of these limits.
    for key_memory in [100_000, 150_000, 200_000, 250_000, 300_000] {
        assert_eq!(count_misplaced([murmur2, murmur2], key_memory)?, Some(0), "{key_memory}");
        assert_eq!(count_misplaced([murmur2, crc32], key_memory)?, None, "{key_memory}");
    }
    Ok(())
}

/// The inference tests its hypotheses on 256 of these 1,024 keys, which is one in four.
#[test]
fn identify_finds_the_main_partitioner_if_every_fourth_key_is_misplaced() -> TestResult {
    let partition_count = PartitionCount::try_from(12)?;
    let murmur2 = find_rule("murmur2")?;
    let mut rng = Rng::with_seed(1);
    let mut observed = ObservedTopic::new(partition_count, usize::MAX);
    for index in 0..1_024 {
        let key = format!("user-{index:04}");
        let partition = if index % 4 == 0 {
            rng.u32(0..12)
        } else {
            murmur2.partition(key.as_bytes(), partition_count)
        };
        observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
    }

    let identified = identify(&observed);
    assert_eq!(identified.verdict, Verdict::Mixture);
    let main_rule = identified.components.first().and_then(|main| main.candidates.first());
    assert_eq!(main_rule.map(|candidate| candidate.rule.name()), Some("murmur2"));
    Ok(())
}
