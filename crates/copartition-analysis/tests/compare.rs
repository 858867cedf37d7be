//! Tests whether topics are co-partitioned: "yes" only after comparing keys, and "no" with a
//! reason.

use copartition::key::{json_string, long, schema_id_prefix, uuid};
use copartition::{PartitionCount, Partitioner, Placement, Rule};
use copartition_analysis::records::{Batch, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::{
    AnalysisResult, Checked, CoPartitioned, Compared, Comparison, Identified, KeyDisplay,
    ObservedTopic, TopicToCompare,
};

use copartition_input::{InputFormat, ReadOptions, open};

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

fn empty_topic(n: i64) -> Outcome<ObservedTopic> {
    Ok(ObservedTopic::new(PartitionCount::try_from(n)?, usize::MAX))
}

/// A topic with some keys, all placed by one rule.
fn topic(rule: &str, n: i64, keys: impl IntoIterator<Item = Vec<u8>>) -> Outcome<ObservedTopic> {
    let rule = Rule::named(rule).ok_or("no such rule")?;
    let mut observed = empty_topic(n)?;
    let n = observed.partition_count();
    for key in keys {
        observed.add_key(Some(&key), rule.partition(&key, n), 1, RecordMetadata::default());
    }
    Ok(observed)
}

fn users(range: std::ops::Range<u32>) -> impl Iterator<Item = Vec<u8>> {
    range.map(|i| format!("user-{i}").into_bytes())
}

fn partition_of(observed: &ObservedTopic, key: &[u8]) -> Option<u32> {
    observed.occurrences(key).first().map(|seen| seen.partition)
}

/// Compares `one` and `other`.
fn compare(one: &ObservedTopic, other: &ObservedTopic) -> Comparison {
    comparisons(one, other).comparisons.swap_remove(0)
}

fn comparisons(one: &ObservedTopic, other: &ObservedTopic) -> Compared {
    let topics = [("one", one), ("other", other)].map(|(name, observed)| TopicToCompare {
        name: name.into(),
        input: name.into(),
        cli_arguments: name.into(),
        observed: observed.clone(),
    });
    copartition_analysis::compare(&topics, &KeyDisplay::default(), usize::MAX)
}

/// What differs.
fn differs(compared: &Comparison) -> Vec<Checked> {
    let checks = compared.checks.iter().filter(|check| check.fine == Some(false));
    checks.map(|check| check.check).collect()
}

fn found(compared: &Comparison, what: Checked) -> String {
    let check = compared.checks.iter().find(|check| check.check == what);
    check.map(|check| check.found.clone()).unwrap_or_default()
}

/// The whole numbers in a text.
fn numbers(text: &str) -> Vec<usize> {
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|number| number.parse().ok()).collect()
}

#[test]
fn every_shared_key_on_the_same_partition_is_yes() -> Outcome {
    let (one, other) = (topic("murmur2", 12, users(0..60))?, topic("murmur2", 12, users(20..80))?);
    let compared = compare(&one, &other);
    assert_eq!(compared.copartitioned, CoPartitioned::Yes);
    assert_eq!((compared.shared_keys, compared.same_partition_keys), (40, 40));
    assert_eq!(differs(&compared), []);
    assert!(compared.remedies.is_empty() && compared.advice.is_empty());
    assert_eq!(
        compared.sentence,
        "one and other are co-partitioned: all 40 shared keys are on the same partition in both"
    );
    let not_checked = compared.not_checked.join("\n");
    for what in [
        "timestamps",
        "records without a key, which no join finds: 0 in one, 0 in other",
        "tombstones",
        "order",
        "keys that only one of them has: 20 in one, 20 in other",
    ] {
        assert!(not_checked.contains(what), "{what}: {not_checked}");
    }
    Ok(())
}

#[test]
fn two_rules_mean_no_and_the_answer_has_the_setting() -> Outcome {
    let (one, other) = (topic("murmur2", 12, users(0..40))?, topic("crc32", 12, users(0..40))?);
    let compared = compare(&one, &other);
    assert_eq!(compared.copartitioned, CoPartitioned::No);
    assert_eq!(differs(&compared), [Checked::Partitioner, Checked::SharedKeys]);
    assert_eq!(
        found(&compared, Checked::Partitioner),
        "murmur2 (java) in one, crc32 (librdkafka) in other"
    );
    let elsewhere = compared.shared_keys - compared.same_partition_keys;
    assert_eq!((compared.different_keys.len(), compared.split_keys), (elsewhere, 0));
    for different in &compared.different_keys {
        let at = ["murmur2", "crc32"].map(|rule| {
            let rule = Rule::named(rule)?;
            Some(vec![rule.partition(different.key.bytes()?, one.partition_count())])
        });
        let is_on = [&different.one_lies_on, &different.other_lies_on];
        assert_eq!(at, is_on.map(|partitions| Some(partitions.clone())));
    }
    let remedies = compared.remedies;
    let [of_other, of_one] = remedies.as_slice() else { return Err("two remedies".into()) };
    assert_eq!((of_other.topic.as_str(), of_other.like), ("other", "java"));
    let librdkafka = of_other.settings.first().ok_or("no setting")?;
    assert_eq!(librdkafka.written, "partitioner=murmur2_random");
    assert!(librdkafka.clients.contains(&"librdkafka"));
    // Java has no setting to match librdkafka, so that no Java client may be named.
    assert_eq!((of_one.topic.as_str(), of_one.like), ("one", "librdkafka:consistent_random"));
    assert!(of_one.settings.iter().all(|setting| !setting.clients.contains(&"java")));
    Ok(())
}

/// SA-12: confluent-kafka-dotnet#1729, one key, CRC-32 on 12 and Java on 13, of 30.
#[test]
fn one_key_on_two_partitions_is_enough_for_no() -> Outcome {
    let key = b"UFJPRDAuQVNTRVQuMzEwMQ.002.AC000HN.01_RMSVel";
    let (mut one, mut other) = (empty_topic(30)?, empty_topic(30)?);
    one.add_key(Some(key), 12, 1, RecordMetadata::default());
    other.add_key(Some(key), 13, 1, RecordMetadata::default());
    let compared = compare(&one, &other);
    assert_eq!(compared.copartitioned, CoPartitioned::No);
    assert_eq!(found(&compared, Checked::Count), "30 in both");
    assert_eq!(differs(&compared), [Checked::Partitioner, Checked::SharedKeys]);
    let found = found(&compared, Checked::Partitioner);
    for words in ["crc32 (librdkafka)", "in one", "murmur2 (java)", "in other", "only a guess"] {
        assert!(found.contains(words), "{found}");
    }
    let remedy = compared.remedies.into_iter().next().ok_or("no remedy")?;
    assert_eq!((remedy.rule, remedy.like), ("murmur2", "librdkafka:consistent_random"));
    Ok(())
}

#[test]
fn different_counts_mean_no_even_without_shared_keys() -> Outcome {
    let one = topic("murmur2", 12, users(0..40))?;
    for keys in [0..40, 40..80] {
        let compared = compare(&one, &topic("murmur2", 24, users(keys.clone()))?);
        assert_eq!(compared.copartitioned, CoPartitioned::No, "{keys:?}");
        assert_eq!(differs(&compared).first(), Some(&Checked::Count));
        assert!(!differs(&compared).contains(&Checked::Partitioner));
        assert_eq!(found(&compared, Checked::Count), "12 in one, 24 in other");
        let advice = compared.advice.join("\n");
        assert!(advice.contains("give one 24 partitions"), "{advice}");
    }
    Ok(())
}

#[test]
fn no_shared_key_is_not_tested() -> Outcome {
    let one = topic("murmur2", 12, users(0..40))?;
    for other in [topic("murmur2", 12, users(40..80))?, empty_topic(12)?] {
        for compared in [compare(&one, &other), compare(&other, &one)] {
            assert_eq!(compared.copartitioned, CoPartitioned::NotTested);
            assert!(compared.sentence.starts_with("cannot tell"));
        }
    }
    // Except if it is known that they were placed by two rules.
    let compared = compare(&one, &topic("crc32", 12, users(40..80))?);
    assert_eq!(compared.copartitioned, CoPartitioned::No);
    // A few keys are not enough for that.
    let (one, other) = (topic("murmur2", 12, users(0..1))?, topic("crc32", 12, users(1..2))?);
    assert_eq!(compare(&one, &other).copartitioned, CoPartitioned::NotTested);
    Ok(())
}

#[test]
fn rules_that_agree_for_a_count_do_not_differ_there() -> Outcome {
    let compared = compare(
        &topic("murmur2", 16, users(0..200))?,
        &topic("murmur2-unsigned", 16, users(0..200))?,
    );
    assert_eq!((compared.copartitioned, differs(&compared)), (CoPartitioned::Yes, vec![]));
    let compared = compare(
        &topic("murmur2", 12, users(0..200))?,
        &topic("murmur2-unsigned", 12, users(0..200))?,
    );
    assert_eq!(compared.copartitioned, CoPartitioned::No);
    assert_eq!(differs(&compared), [Checked::Partitioner, Checked::SharedKeys]);
    Ok(())
}

#[test]
fn equal_values_in_different_bytes_are_found() -> Outcome {
    type Pair = fn(u32) -> (Vec<u8>, Vec<u8>);
    let cases: [(Pair, &str); 6] = [
        (
            |i| (i.to_string().into(), long(i.into()).to_vec()),
            "one has keys as text, other as 8-byte numbers",
        ),
        (
            |i| (long(i.into()).to_vec(), i.to_string().into()),
            "one has keys as 8-byte numbers, other as text",
        ),
        (
            |i| (i.to_string().into(), json_string(&i.to_string()).into()),
            "one has keys as text, other as text in quotes",
        ),
        (
            |i| {
                let [one, other] = [1, 21].map(|id| schema_id_prefix(id, &[2, 107, i as u8, 9]));
                (one, other)
            },
            "one has keys with schema id 1, other with schema id 21",
        ),
        (
            |i| ((i as i32).to_be_bytes().to_vec(), long(i.into()).to_vec()),
            "one has keys as 4-byte numbers, other as 8-byte numbers",
        ),
        (
            |i| {
                let bytes = [i.to_be_bytes(), [7, 7, 0x47, 7], [0x87, 7, 7, 7], [9; 4]].concat();
                let bytes: [u8; 16] = bytes.try_into().unwrap_or_default();
                (uuid(bytes).to_vec(), bytes.to_vec())
            },
            "one has keys as text, other as 16-byte UUIDs",
        ),
    ];
    for (pair, written) in cases {
        let keys = (0..60).map(|i| pair(i * 3 + 1_000_000));
        let (ones, others): (Vec<_>, Vec<_>) = keys.unzip();
        let compared = compare(&topic("murmur2", 12, ones)?, &topic("murmur2", 12, others)?);
        let found = found(&compared, Checked::KeyBytes);
        assert!(found.starts_with(&format!("{written}; 60 keys are the same value, and")));
        assert!(numbers(&found).last().is_some_and(|same| *same < 30), "{found}");
        assert_eq!((compared.copartitioned, compared.shared_keys), (CoPartitioned::No, 0));
        assert_eq!(differs(&compared), [Checked::KeyBytes]);
        assert!(compared.sentence.ends_with("the same values are written as different key bytes"));
        let same =
            if written.contains("schema id") { "one key schema" } else { "same key serializer" };
        let advice = compared.advice;
        assert!(advice.iter().any(|advice| advice.contains(same)), "{written}: {advice:?}");
    }
    Ok(())
}

#[test]
fn a_few_equal_values_are_not_reported() -> Outcome {
    // A few numbers equal the text of the other topic's keys by accident.
    let numbers = (0..100).map(|i: i64| long(i).to_vec());
    let texts = users(0..200).chain([b"1".to_vec(), b"2".to_vec()]);
    let compared = compare(&topic("murmur2", 12, numbers)?, &topic("murmur2", 12, texts)?);
    let bytes = "no key is in both: they look like `0x0000000000000000` in one and `1` in other";
    assert_eq!(found(&compared, Checked::KeyBytes), bytes);
    assert_eq!(compared.copartitioned, CoPartitioned::NotTested);
    Ok(())
}

#[test]
fn a_key_on_two_partitions_of_a_topic_is_split() -> Outcome {
    let one = topic("murmur2", 12, users(0..40))?;
    let mut other = topic("murmur2", 12, users(0..40))?;
    let n = other.partition_count();
    let crc32 = Rule::named("crc32").ok_or("no rule")?;
    let second = |key: &Vec<u8>| crc32.partition(key, n);
    let split: Vec<Vec<u8>> =
        users(0..40).filter(|key| partition_of(&one, key) != Some(second(key))).collect();
    for key in split.iter().take(5) {
        other.add_key(Some(key), second(key), 1, RecordMetadata::default());
    }
    let compared = compare(&one, &other);
    assert_eq!(compared.copartitioned, CoPartitioned::No);
    assert_eq!((compared.split_keys, compared.same_partition_keys), (5, 35));
    assert!(differs(&compared).contains(&Checked::SplitKeys));
    let advice = "copy other into a new topic with a producer that matches java. At the switch, make all \
                  producers of other match java, also idle jobs";
    assert_eq!(compared.advice, [advice]);
    let page = comparisons(&one, &other).to_report("", 10).to_html_page();
    assert!(page.contains("copartition split-keys other") && page.contains("identify other"));
    // Keys that are split in the same way in both topics count as split: a join finds only some of
    // their records.
    let twice = compare(&other, &other);
    assert_eq!(twice.copartitioned, CoPartitioned::No);
    assert_eq!((twice.same_partition_keys, twice.split_keys), (35, 5));
    Ok(())
}

/// kcat's records stop three seconds before those of kafkajs with Java's partitioner.
#[test]
fn a_topic_whose_producer_was_exchanged_matches_since_then() -> Outcome {
    let data = "../../examples/data";
    let topic = |name: &str| -> Outcome<ObservedTopic> {
        let mut observed = empty_topic(12)?;
        let file = std::fs::File::open(format!("{data}/{name}.ndjson"))?;
        let fields = ReadOptions::default();
        observed.read_source(open(InputFormat::Ndjson, name, Box::new(file), &fields)?.as_mut())?;
        Ok(observed)
    };
    let (orders, switched) = (topic("orders")?, topic("payments-switched")?);
    let advice = compare(&orders, &switched).advice;
    let since = "(all records after 2026-11-30 09:21:54.693Z match)";
    assert!(advice.iter().any(|it| it.contains(since)), "{advice:?}");
    // What both wrote in turn does not.
    let advice = compare(&orders, &topic("purchases")?).advice;
    assert!(advice.iter().any(|it| it.contains("make all producers of other match java")));
    Ok(())
}

#[test]
fn keys_that_may_not_be_shown_are_no_examples() -> Outcome {
    let topics = [0..40, 40..80].map(|range| topic("murmur2", 12, users(range)));
    let mut named = Vec::new();
    for (observed, name) in topics.into_iter().zip(["one", "other"]) {
        let [name, input, arguments] = [name; 3].map(String::from);
        named.push(TopicToCompare { name, input, cli_arguments: arguments, observed: observed? });
    }
    for redact in [false, true] {
        let shown = KeyDisplay { redact, ..KeyDisplay::default() };
        let page =
            copartition_analysis::compare(&named, &shown, 10).to_report("", 10).to_html_page();
        assert_eq!(page.contains("user-"), !redact);
    }
    Ok(())
}

#[test]
fn the_empty_key_has_its_own_check() -> Outcome {
    let [mut java, mut other] = [(); 2].map(|()| topic("murmur2", 12, users(0..40)));
    let (java, other) = (java.as_mut().map_err(|_| "java")?, other.as_mut().map_err(|_| "other")?);
    let placed = Partitioner::named("java")?.place(Some(b""), java.partition_count());
    let Placement::Partition(at) = placed else { return Err("java hashes empty keys".into()) };
    java.add_key(Some(b""), at, 1, RecordMetadata::default());
    let is_same_in = |compared: &Comparison| {
        let check = compared.checks.iter().find(|check| check.check == Checked::EmptyKey);
        check.and_then(|check| check.fine)
    };
    assert_eq!(is_same_in(&compare(java, other)), None);
    for partition in [at, (at + 1) % 12] {
        other.add_key(Some(b""), partition, 1, RecordMetadata::default());
        let compared = compare(java, other);
        let is_same = partition == at;
        assert_eq!(is_same_in(&compared), Some(is_same));
        assert_eq!((compared.shared_keys, compared.same_partition_keys), (40, 40));
        assert_eq!(differs(&compared).contains(&Checked::EmptyKey), !is_same);
    }
    Ok(())
}

#[test]
fn a_topic_that_has_grown_is_named() -> Outcome {
    // Mirrored from 12 partitions by number.
    let one = topic("murmur2", 24, users(0..200))?;
    let twelve = topic("murmur2", 12, users(0..200))?;
    let mut mirrored = empty_topic(24)?;
    for (key, seen) in twelve.sorted_keys() {
        mirrored.add_key(
            Some(key),
            seen.first().ok_or("nowhere")?.partition,
            1,
            RecordMetadata::default(),
        );
    }
    let compared = compare(&one, &mirrored);
    assert_eq!(compared.copartitioned, CoPartitioned::No);
    assert!(differs(&compared).contains(&Checked::Partitioner));
    let found = found(&compared, Checked::Partitioner);
    assert!(found.contains("as for 12 partitions in other"), "{found}");
    assert!(compared.remedies.is_empty(), "no setting helps");
    // Two topics that were mirrored in this way are co-partitioned.
    assert_eq!(compare(&mirrored, &mirrored).copartitioned, CoPartitioned::Yes);
    Ok(())
}

#[test]
fn samples_of_two_topics_hold_the_same_keys() -> Outcome {
    let n = PartitionCount::try_from(12)?;
    let murmur2 = Rule::named("murmur2").ok_or("no rule")?;
    let sampled = |keys: std::ops::Range<u32>, most| {
        let mut observed = ObservedTopic::new(n, most);
        for key in users(keys) {
            observed.add_key(Some(&key), murmur2.partition(&key, n), 1, RecordMetadata::default());
        }
        observed
    };
    let (one, other) = (sampled(0..20_000, 1_000), sampled(10_000..40_000, 500));
    assert!(comparisons(&one, &other).topics.iter().all(|topic| topic.sampled));
    let compared = compare(&one, &other);
    assert_eq!(compared.copartitioned, CoPartitioned::Yes);
    // Half of the one topic's and a third of the other's keys are shared.
    let numbers = numbers(&found(&compared, Checked::KeyBytes));
    let [shared, one, other] = numbers[..] else { return Err("three numbers".into()) };
    let [shared, one, other] = [shared, one, other].map(|keys| keys as f64);
    assert!((shared / one - 0.5).abs() < 0.15, "{compared:?}");
    assert!((shared / other - 1.0 / 3.0).abs() < 0.1, "{compared:?}");
    Ok(())
}

#[test]
fn one_shared_key_on_the_same_partition_may_be_chance() -> Outcome {
    let topic = || -> Outcome<ObservedTopic> {
        let mut seen = ObservedTopic::new(PartitionCount::try_from(2)?, 10);
        seen.add_key(Some(b"user-1"), 0, 1, RecordMetadata::default());
        Ok(seen)
    };
    let compared = compare(&topic()?, &topic()?);
    assert_eq!(compared.copartitioned, CoPartitioned::NotTested);
    let sentence = "cannot tell whether one and other are co-partitioned: \
                    the one shared key may be on the same partition by chance";
    assert_eq!(compared.sentence, sentence);
    Ok(())
}

/// A topic that knows its partition count, as a live one does.
struct Live {
    count: Option<PartitionCount>,
    placed_with: PartitionCount,
    is_read: bool,
}

impl RecordSource for Live {
    fn name(&self) -> &'static str {
        "live"
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, copartition_analysis::Error> {
        batch.clear();
        let rule = Rule::named("murmur2").filter(|_| !self.is_read);
        for key in rule.iter().flat_map(|_| users(0..200)) {
            let partition = rule.map(|rule| rule.partition(&key, self.placed_with));
            batch.key_buffer().extend_from_slice(&key);
            batch.push(true, partition, 1, 1, RecordMetadata::default());
        }
        Ok(!std::mem::replace(&mut self.is_read, true))
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: self.count, ..SourceInfo::default() }
    }
}

#[test]
fn a_count_that_a_user_gave_is_asked_about_and_that_of_a_live_topic_is_not() -> Outcome {
    let [n, placed_with] = [12, 6].map(PartitionCount::try_from);
    let (n, placed_with) = (n?, placed_with?);
    for (count, is_asked) in [(None, true), (Some(n), false)] {
        let mut observed = ObservedTopic::new(n, usize::MAX);
        observed.read_source(&mut Live { count, placed_with, is_read: false })?;
        let identified = Identified::new(&observed).to_report("", 10).to_html_page();
        assert_eq!(identified.contains("use -n 6"), is_asked);
        let compared = compare(&observed, &observed);
        let [one, _] = compared.advice.as_slice() else { return Err("two".into()) };
        assert_eq!(one.contains("use -n 6"), is_asked, "{one}");
        assert_eq!(one.contains("copy one into a new topic"), !is_asked, "{one}");
    }
    Ok(())
}
