//! Tests `identify` and `verify` on *mixtures*: topics that were written with more than one rule or
//! partition count.
//!
//! The tests check each component's share of the topic, and when the change happened.

use copartition::{PartitionCount, Rule, group_partition};
use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{
    Analysis, HashedForm, Identification, ObservedTopic, PartitionCountPeriod, Verdict,
    VerifyOptions, format_timestamp, identify,
};
use copartition_input::{InputFormat, ReadOptions, open};
use fastrand::Rng;

use crate::scale::is_full_run;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Returns the rule called `name`, or an error if there is none.
fn find_rule(name: &str) -> TestResult<&'static Rule> {
    Rule::named(name).ok_or_else(|| format!("no rule {name}").into())
}

fn to_partition_count(partition_count: i64) -> TestResult<PartitionCount> {
    Ok(PartitionCount::try_from(partition_count)?)
}

/// Builds a topic record by record, assigning offsets and timestamps as a broker would.
struct TopicWriter {
    observed: ObservedTopic,
    /// The next offset of each partition.
    end_offsets: Vec<i64>,
    /// The number of records so far, which is also the next record's timestamp in seconds.
    records: i64,
}

impl TopicWriter {
    fn new(partition_count: PartitionCount) -> Self {
        let end_offsets = vec![0; partition_count.get() as usize];
        Self { observed: ObservedTopic::new(partition_count, 20_000), end_offsets, records: 0 }
    }

    /// Appends a record to `partition`, one second after the topic's previous record.
    fn append(&mut self, key: &str, partition: u32) {
        let Some(end) = self.end_offsets.get_mut(partition as usize) else { return };
        let metadata = RecordMetadata {
            offset: Some(*end),
            timestamp: Some(self.records * 1000),
            ..RecordMetadata::default()
        };
        *end += 1;
        self.records += 1;
        self.observed.add_key(Some(key.as_bytes()), partition, 1, metadata);
    }
}

/// Returns each component's best rule, partition count and share in percent, sorted by rule and
/// count.
fn component_shares(identification: &Identification) -> Vec<(&'static str, u32, f64)> {
    let components = identification.components.iter().filter_map(|component| {
        let rule = component.candidates.first()?.rule.name();
        Some((rule, component.partition_count.get(), component.share * 100.0))
    });
    let mut shares: Vec<_> = components.collect();
    shares.sort_by_key(|&(rule, count, _)| (rule, count));
    shares
}

#[test]
fn keys_that_fit_two_components_do_not_distort_the_shares() -> TestResult {
    let mut rng = Rng::with_seed(1);
    let (java, librdkafka) = (find_rule("murmur2")?, find_rule("crc32")?);
    let partition_count = to_partition_count(3)?;
    // Java writes 50% of the keys, librdkafka 30%, and 20% are random. With 3 partitions, the two
    // rules agree on a third of the keys.
    let mut observed = ObservedTopic::new(partition_count, 20_000);
    for i in 0..6_000 {
        let key = format!("user-{i}");
        let partition = match rng.u8(0..10) {
            0..5 => java.partition(key.as_bytes(), partition_count),
            5..8 => librdkafka.partition(key.as_bytes(), partition_count),
            _ => rng.u32(0..3),
        };
        observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
    }

    let identification = identify(&observed);
    assert_eq!(identification.verdict, Verdict::Mixture);
    let shares = component_shares(&identification);
    let [(crc32, 3, crc32_share), (murmur2, 3, murmur2_share)] = shares.as_slice() else {
        return Err(format!("{shares:?}").into());
    };
    assert_eq!((*crc32, *murmur2), ("crc32", "murmur2"));
    assert!((murmur2_share - 50.0).abs() < 3.0 && (crc32_share - 30.0).abs() < 3.0, "{shares:?}");
    assert!((identification.unexplained_share - 0.2).abs() < 0.03, "{identification:?}");
    Ok(())
}

#[test]
fn labels_show_which_service_uses_which_partitioner() -> TestResult {
    let csv: String = (0..900)
        .map(|i| {
            let service = ["billing", "shop", "web"].get(i % 3).copied().unwrap_or_default();
            let rule =
                if service == "billing" { find_rule("crc32")? } else { find_rule("murmur2")? };
            let key = format!("user-{i}");
            Ok(format!(
                "{key},{},{service}\n",
                rule.partition(key.as_bytes(), to_partition_count(6)?)
            ))
        })
        .collect::<TestResult<String>>()?;
    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        group_by: copartition_analysis::records::LabelSource::from_name("field:service"),
        ..ReadOptions::default()
    };
    let csv = Box::new(std::io::Cursor::new(format!("key,partition,service\n{csv}").into_bytes()));
    let mut observed = ObservedTopic::new(to_partition_count(6)?, 20_000);
    observed.read_source(open(InputFormat::Csv, "in.csv", csv, &options)?.as_mut())?;

    let identification = identify(&observed);
    assert_eq!(observed.labels(), ["billing", "shop", "web"]);
    assert!(identification.labels.values().eq(&[300, 300, 300]));

    let records_per_label = |rule: &str| {
        let component = identification.components.iter().find(|component| {
            component.candidates.first().is_some_and(|candidate| candidate.rule.name() == rule)
        });
        component.map(|component| component.labels.values().copied().collect::<Vec<_>>())
    };
    assert_eq!(records_per_label("crc32"), Some(vec![300, 0, 0]));
    assert_eq!(records_per_label("murmur2"), Some(vec![0, 300, 300]));
    Ok(())
}

#[test]
fn the_reported_offset_bounds_contain_the_moment_that_partitions_were_added() -> TestResult {
    let mut rng = Rng::with_seed(2);
    let (java, librdkafka) = (find_rule("murmur2")?, find_rule("crc32")?);
    let (six, eight) = (to_partition_count(6)?, to_partition_count(8)?);
    let mut writer = TopicWriter::new(eight);
    let mut ends_at_growth = Vec::new();
    for i in 0..3_000 {
        if i == 1_500 {
            ends_at_growth.clone_from(&writer.end_offsets);
        }
        let key = format!("user-{}", rng.u32(0..1_000));
        let partition_count = if i < 1_500 { six } else { eight };
        // Another client writes a third of the records, which must not blur the bounds.
        let rule = if i % 3 == 2 { librdkafka } else { java };
        writer.append(&key, rule.partition(key.as_bytes(), partition_count));
    }

    let identification = identify(&writer.observed);
    let components = component_shares(&identification);
    let counts: Vec<_> = components.iter().map(|(rule, count, _)| (*rule, *count)).collect();
    assert_eq!(counts, [("crc32", 6), ("crc32", 8), ("murmur2", 6), ("murmur2", 8)]);
    for ((_, _, share), expected) in components.iter().zip([16.7, 16.7, 33.3, 33.3]) {
        assert!((share - expected).abs() < 2.0, "{components:?}");
    }

    let [change] = identification.changes.as_slice() else {
        return Err("expected one count change".into());
    };
    assert_eq!((change.from, change.to, change.bounds.len()), (six, eight, 8));
    for (bound, end) in change.bounds.iter().zip(ends_at_growth) {
        let last = bound.last_before.and_then(|last| last.offset);
        let first = bound.first_after.and_then(|first| first.offset);
        // A partition that did not exist before the change has no earlier record.
        let (lower, upper) =
            (last.unwrap_or(-1), first.ok_or("expected a record after the change")?);
        assert!(lower < end && end <= upper, "{bound:?} does not contain {end}");
        assert!(upper - lower < 30, "{bound:?} is too wide");
    }
    assert!(identification.sentence.contains("; the topic grew: first 6, then 8 partitions; "));
    Ok(())
}

/// `murmur2` and `murmur2-unsigned` are equivalent for 8 partitions, but not for 6.
#[test]
fn an_earlier_partition_count_distinguishes_otherwise_equivalent_rules() -> TestResult {
    let platformatic = find_rule("murmur2-unsigned")?;
    let mut writer = TopicWriter::new(to_partition_count(8)?);
    for i in 0..1_000 {
        let key = format!("user-{i}");
        let partition_count = if i < 500 { to_partition_count(6)? } else { to_partition_count(8)? };
        writer.append(&key, platformatic.partition(key.as_bytes(), partition_count));
    }

    let identification = identify(&writer.observed);
    let components = component_shares(&identification);
    let counts: Vec<_> = components.iter().map(|(rule, count, _)| (*rule, *count)).collect();
    assert_eq!(counts, [("murmur2-unsigned", 6), ("murmur2-unsigned", 8)]);
    assert_eq!(identification.changes.len(), 1);
    Ok(())
}

#[test]
fn a_count_change_after_the_last_record_has_only_lower_bounds() -> TestResult {
    let (java, twelve) = (find_rule("murmur2")?, to_partition_count(12)?);
    let mut writer = TopicWriter::new(to_partition_count(24)?);
    for i in 0..500 {
        let key = format!("user-{i}");
        writer.append(&key, java.partition(key.as_bytes(), twelve));
    }

    let identification = identify(&writer.observed);
    assert_eq!(identification.verdict, Verdict::OtherCount);
    let [change] = identification.changes.as_slice() else {
        return Err("expected one count change".into());
    };
    assert_eq!((change.from.get(), change.to.get(), change.bounds.len()), (12, 24, 12));
    assert!(change.bounds.iter().all(|bound| bound.first_after.is_none()));
    assert!(change.bounds.iter().all(|bound| bound.last_before.is_some()));
    Ok(())
}

#[test]
fn the_coordinator_formula_is_identified_in_the_offsets_and_transaction_topics() -> TestResult {
    let partition_count = to_partition_count(50)?;
    let mut offsets = ObservedTopic::new(partition_count, 1_000);
    let mut transactions = ObservedTopic::new(partition_count, 1_000);
    for i in 0..100 {
        let id = format!("group-{i}");
        let length_prefixed =
            |text: &str| [&(text.len() as u16).to_be_bytes()[..], text.as_bytes()].concat();
        let partition = group_partition(&id, partition_count);
        // The keys of an offset commit, of group metadata and of a transaction. Each starts with a
        // two-byte version.
        let commit =
            [&[0, 1][..], &length_prefixed(&id), &length_prefixed("orders"), &[0, 0, 0, i]]
                .concat();
        let group = [&[0, 2][..], &length_prefixed(&id)].concat();
        let transaction = [&[0, 0][..], &length_prefixed(&id)].concat();
        for key in [commit, group] {
            offsets.add_key(Some(&key), partition, 1, RecordMetadata::default());
        }
        transactions.add_key(Some(&transaction), partition, 1, RecordMetadata::default());
    }

    for observed in [offsets, transactions] {
        let identification = identify(&observed);
        assert_eq!(identification.verdict, Verdict::OtherBytes, "{}", identification.sentence);
        let [component] = identification.components.as_slice() else {
            return Err("expected one component".into());
        };
        assert_eq!(component.hashed_form, HashedForm::Coordinator);
        let rules: Vec<_> =
            component.candidates.iter().map(|candidate| candidate.rule.name()).collect();
        assert_eq!(rules, ["java-string-java-abs"]);
        assert!(
            identification
                .sentence
                .starts_with("matches the formula of Kafka's coordinators for all ")
        );
    }
    Ok(())
}

#[test]
fn the_summary_names_the_rule_and_its_caveats_or_says_what_is_missing() -> TestResult {
    let java = find_rule("murmur2")?;
    let sentence =
        |partition_count: i64, key_count: u32, producer_count: i64| -> TestResult<String> {
            let mut observed = ObservedTopic::new(to_partition_count(partition_count)?, 1_000);
            for i in 0..key_count {
                let key = format!("user-{i}");
                let partition = java.partition(key.as_bytes(), to_partition_count(producer_count)?);
                observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
            }
            Ok(identify(&observed).sentence)
        };

    assert_eq!(sentence(12, 40, 12)?, "matches java (murmur2) for all 40 keys");
    assert_eq!(
        sentence(16, 200, 16)?,
        "matches java (murmur2) for all 200 keys; platformatic (murmur2-unsigned) gives the same \
         result with 16 partitions, but not with 24"
    );
    assert_eq!(
        sentence(24, 200, 12)?,
        "matches java (murmur2) for all 200 keys, but with 12 partitions instead of 24"
    );
    assert_eq!(
        sentence(12, 2, 12)?,
        "cannot tell yet: the 2 keys match java (murmur2), platformatic (murmur2-unsigned), beats \
         (fnv1a-mask) or 1 more, but the chance of coincidence is 1 in 5; 4 keys would be enough",
        "each of the {} rules is one more way to match by coincidence: if you have added a rule, \
         update the chance, the other matches and the number of keys in this test",
        copartition::RULES.len()
    );
    assert_eq!(
        sentence(1, 200, 1)?,
        "cannot tell: with one partition, every partitioner puts every key there"
    );
    assert_eq!(sentence(12, 0, 12)?, "cannot tell: there are no records");
    Ok(())
}

#[test]
fn verify_checks_each_record_against_the_partition_count_at_its_timestamp() -> TestResult {
    let java = find_rule("murmur2")?;
    let key = "user-582";
    let [old_partition, new_partition] = [6, 8].map(|partition_count| {
        to_partition_count(partition_count)
            .map(|partition_count| java.partition(key.as_bytes(), partition_count))
    });
    let (old_partition, new_partition) = (old_partition?, new_partition?);
    assert_ne!(old_partition, new_partition);
    // Lines 2 to 5 of the CSV: both partitions, just before and exactly at 00:01:40.
    let rows = [
        (99_000, old_partition),
        (99_000, new_partition),
        (100_000, old_partition),
        (100_000, new_partition),
    ];
    let csv: String = rows
        .iter()
        .map(|(time, partition)| format!("{key},{partition},{}\n", format_timestamp(*time)))
        .collect();

    let mismatched_lines = |history: &str| -> TestResult<Vec<u64>> {
        let options = ReadOptions {
            key_field: Some("key".into()),
            partition_field: Some("partition".into()),
            timestamp_field: Some("time".into()),
            ..ReadOptions::default()
        };
        let csv = format!("key,partition,time\n{csv}").into_bytes();
        let csv = Box::new(std::io::Cursor::new(csv));
        let mut source = open(InputFormat::Csv, "in.csv", csv, &options)?;
        let current_count =
            PartitionCountPeriod::parse_history(history)?.last().ok_or("no count")?.partition_count;
        let mut verify = VerifyOptions { history: Some(history.into()), ..Default::default() }
            .start(current_count)?;
        verify.read_source(source.as_mut())?;
        let verified = verify.finish()?;
        Ok(verified.mismatches.iter().map(|mismatch| mismatch.line).collect())
    };

    assert_eq!(mismatched_lines("8")?, [2, 4]);
    assert_eq!(mismatched_lines("6,8@1970-01-01T00:01:40Z")?, [3, 4]);
    // Without a time for the change, either count is accepted.
    assert_eq!(mismatched_lines("6,8")?, [0_u64; 0]);
    // A partition that exists only with 8 partitions is an error in a topic that has 6.
    let result = mismatched_lines("6").map_err(|error| error.to_string());
    assert!(new_partition >= 6);
    assert!(result.is_err_and(|message| message.contains("below 6")));
    Ok(())
}

#[test]
fn a_rule_is_identified_although_40_percent_of_the_records_are_random() -> TestResult {
    let java = find_rule("murmur2")?;
    for partition_count in [6, 12, 30] {
        let partition_count = to_partition_count(partition_count)?;
        let seeds = if is_full_run() { 5 } else { 1 };
        for seed in 0..seeds {
            let mut rng = Rng::with_seed(seed);
            let mut writer = TopicWriter::new(partition_count);
            for key in 0..2_000 {
                let key = format!("user-{key}");
                let partition = if rng.u8(0..10) < 6 {
                    java.partition(key.as_bytes(), partition_count)
                } else {
                    rng.u32(0..partition_count.get())
                };
                writer.append(&key, partition);
            }

            let identification = identify(&writer.observed);
            let context =
                format!("{} seed {seed}: {}", partition_count.get(), identification.sentence);
            assert_eq!(identification.verdict, Verdict::Mixture, "{context}");
            let [(name, inferred_count, share)] = component_shares(&identification)[..] else {
                return Err(context.into());
            };
            assert_eq!((name, inferred_count), ("murmur2", partition_count.get()), "{context}");
            assert!((55.0..65.0).contains(&share), "{context}");
        }
    }
    Ok(())
}

/// A producer that writes rarely may miss the start of a topic by chance. So a component gets a
/// start time only if it was absent for ten times its usual gap between records.
#[test]
fn a_component_has_a_start_time_only_after_an_absence_of_ten_gaps() -> TestResult {
    let partition_count = to_partition_count(50)?;
    let (java, librdkafka) = (find_rule("murmur2")?, find_rule("crc32")?);
    // librdkafka writes every fifth record, starting after 7 such gaps or after 13.
    for (first_record, began_later) in [(35, false), (65, true)] {
        let mut writer = TopicWriter::new(partition_count);
        for i in 0..1_000 {
            let key = format!("user-{i}");
            let rule = if i >= first_record && i % 5 == 0 { librdkafka } else { java };
            writer.append(&key, rule.partition(key.as_bytes(), partition_count));
        }

        let identification = identify(&writer.observed);
        let smaller_component =
            identification.components.last().ok_or("expected two components")?;
        assert_eq!(
            smaller_component.candidates.first().map(|first| first.rule.name()),
            Some("crc32")
        );
        assert_eq!(smaller_component.since.is_some(), began_later, "{:?}", smaller_component.since);
    }
    Ok(())
}

/// Maxwell hashes the database's name, which only the last two keys contain. `verify` cannot check
/// the other 600 records, although CRC-32 explains them as dead letters of a smaller topic.
#[test]
fn verify_counts_an_uncheckable_dead_letter_only_once() -> TestResult {
    let (crc32, source_count) = (find_rule("crc32")?, to_partition_count(4)?);
    let mut csv = String::from("key,partition\n");
    for index in 0..600 {
        let key = format!("user{}", index * 7919);
        csv += &format!("{key},{}\n", crc32.partition(key.as_bytes(), source_count));
    }
    for partition in [0, 1] {
        csv += r#""{""database"":""shop"",""table"":""t"",""pk.id"":1}""#;
        csv += &format!(",{partition}\n");
    }

    let options = ReadOptions {
        key_field: Some("key".into()),
        partition_field: Some("partition".into()),
        ..ReadOptions::default()
    };
    let input = Box::new(std::io::Cursor::new(csv));
    let mut source = open(InputFormat::Csv, "orders-dlq.csv", input, &options)?;
    let partitioner = Some(copartition::resolve("maxwell")?);
    let mut verify =
        VerifyOptions { partitioner, ..Default::default() }.start(to_partition_count(6)?)?;
    verify.read_source(source.as_mut())?;

    let totals = verify.finish()?.totals;
    assert_eq!(totals.right_records + totals.wrong_records + totals.unassigned_records, 602);
    assert!(totals.wrong_records + totals.dead_letters_on_source_partition <= 2);
    Ok(())
}
