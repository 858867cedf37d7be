//! Scenarios in which producers agree or disagree about partitions.

use copartition::PartitionCount;
use copartition_analysis::{
    AnalysisResult, FindingKind, Identified, Part, PlanOptions, Status, TopicFinding,
};

use super::topic::{JAVA, LIBRDKAFKA, PARTITIONS, Producer, Record, Topic, partition_by};
use super::{Scale, TestResult, new_rng, user_key};

fn find_part(identified: &Identified, (rule, count): Producer) -> TestResult<&Part> {
    let identification = &identified.identification;
    let is_match = |part: &&Part| {
        part.partition_count.get() == count
            && part.candidates.first().is_some_and(|first| first.rule.name() == rule)
    };
    Ok(identification.components.iter().find(is_match).ok_or(identification.sentence.clone())?)
}

fn first_finding(identified: &Identified) -> TestResult<TopicFinding> {
    Ok(*identified.findings.first().ok_or("there is no finding")?)
}

/// Returns records by librdkafka for random keys that Java puts on another partition.
fn misplaced_records(scale: Scale, count: usize) -> Vec<Record> {
    let mut rng = new_rng();
    let draw = || Record::new(LIBRDKAFKA, user_key(rng.usize(..scale.keys)));
    std::iter::repeat_with(draw).filter(|record| !record.fits(JAVA)).take(count).collect()
}

pub(super) fn healthy_topic_passes(scale: Scale) -> TestResult {
    let [by_time, by_partition] = Topic::new(scale.healthy_records()).in_both_orders();
    for topic in [&by_time, &by_partition] {
        let identified = scale.identify(topic)?;
        let sentence = format!("matches java (murmur2) for all {} keys", scale.keys);
        assert_eq!(identified.record_counts.sampled, scale.exceeds_key_memory());
        assert_eq!(identified.identification.sentence, sentence);
        assert_eq!(identified.status(), Status::Passed);
        assert_eq!(find_part(&identified, JAVA)?.records, scale.keys as u64);
    }

    let totals = scale.split_keys(&by_partition)?.totals;
    assert_eq!((totals.passed, totals.keys), (Some(true), scale.keys));
    let compared = scale.compare([&by_time, &by_partition])?;
    assert_eq!(compared.status(), Status::Passed);
    assert_eq!(compared.comparisons.first().map(|only| only.shared_keys), Some(scale.keys));
    Ok(())
}

pub(super) fn busy_misplaced_keys_are_counted(scale: Scale) -> TestResult {
    let busy = misplaced_records(scale, 3).into_iter().cycle().take(scale.keys / 10);
    let topic = Topic::shuffled(scale.healthy_records().chain(busy), &mut new_rng());
    let (_, split) = topic.count_keys();

    for topic in topic.in_both_orders() {
        let identified = scale.identify(&topic)?;
        let finding = first_finding(&identified)?;
        assert_eq!((finding.kind, finding.keys), (FindingKind::MisplacedRecords, split.len()));
        assert_eq!(find_part(&identified, JAVA)?.records, scale.keys as u64);
    }

    let compared = scale.compare([&Topic::new(scale.healthy_records()), &topic])?;
    let listed = compared.comparisons.iter().flat_map(|only| &only.different_keys);
    assert!(listed.filter_map(|different| different.key.bytes()).eq(split));
    assert_eq!(compared.status(), Status::Failed);

    let to_partitions = PartitionCount::new(24);
    let options = PlanOptions { to_partitions, key_memory: scale.key_memory, ..Default::default() };
    let counts = topic.analyze(options.start(PARTITIONS)?)?.totals.counted.ok_or("no counts")?;
    let moved = topic.records.iter().filter(|record| {
        partition_by(JAVA, &record.key) != partition_by(("murmur2", 24), &record.key)
    });
    assert_eq!((counts.sampled, counts.records_estimated), (scale.exceeds_key_memory(), false));
    assert_eq!(counts.moved_records, moved.count() as u64);
    assert_eq!(counts.misplaced_records, topic.misplaced().count() as u64);
    Ok(())
}

pub(super) fn rare_producer_is_named_and_its_keys_are_listed(scale: Scale) -> TestResult {
    let records = scale.healthy_records().chain(misplaced_records(scale, 22));
    let labels = vec!["checkout".into(), "refunds".into()];
    let topic = Topic { labels, ..Topic::shuffled(records, &mut new_rng()) };
    let (key_count, split) = topic.count_keys();

    for topic in topic.in_both_orders() {
        let identified = scale.identify(&topic)?;
        let identification = &identified.identification;
        assert_eq!((identification.keys, identification.split_keys), (key_count, split.len()));
        assert_eq!(first_finding(&identified)?.kind, FindingKind::TwoPartitioners);
        assert_eq!(identification.fixes.len(), 1);
        assert_eq!(find_part(&identified, LIBRDKAFKA)?.labels.get("refunds"), Some(&22));
        assert_eq!(find_part(&identified, JAVA)?.labels.get("checkout"), Some(&(key_count as u64)));

        let result = scale.split_keys(&topic)?;
        assert!(result.split.iter().filter_map(|split| split.key.bytes()).eq(split.clone()));
        assert_eq!(result.totals.misplaced_records, scale.exceeds_key_memory().then_some(22));
    }
    Ok(())
}

pub(super) fn shares_count_the_records_of_busy_keys(scale: Scale) -> TestResult {
    // The busy keys follow Zipf's law. Records that fit both rules are left out, so that the true
    // shares need no estimate.
    let busy =
        (1..=500).flat_map(|rank| vec![Record::new(JAVA, user_key(rank)); scale.keys / 4 / rank]);
    let others = (0..scale.keys).map(|number| Record::new(LIBRDKAFKA, user_key(number)));
    let records = others.chain(busy).filter(|record| record.fits(JAVA) != record.fits(LIBRDKAFKA));
    let topic = Topic::shuffled(records, &mut new_rng());
    let misplaced = topic.misplaced().count();

    let identified = scale.identify(&topic)?;
    assert_eq!(find_part(&identified, LIBRDKAFKA)?.records, misplaced as u64);
    assert_eq!(find_part(&identified, JAVA)?.records, (topic.records.len() - misplaced) as u64);
    assert!(!identified.identification.shares_estimated);

    let elsewhere = scale.verify(&topic)?.misplaced_identification.ok_or("no record is wrong")?;
    assert_eq!(elsewhere.keys_estimated, elsewhere.keys != misplaced);
    assert!(elsewhere.keys.abs_diff(misplaced) < misplaced / 100);
    Ok(())
}

pub(super) fn last_instance_of_a_fixed_producer_is_ongoing(scale: Scale) -> TestResult {
    // Most instances are fixed after a third of the week. One still writes twice a day.
    let mut rng = new_rng();
    let mut rare_records = misplaced_records(scale, 14).into_iter();
    let topic = Topic::new((0..scale.keys).filter_map(|index| {
        if index % (scale.keys / 14) == scale.keys / 15 {
            return rare_records.next();
        }
        let producer = if index < scale.keys / 3 && rng.bool() { LIBRDKAFKA } else { JAVA };
        Some(Record::new(producer, user_key(rng.usize(..scale.keys))))
    }));
    let last_seen = topic.misplaced().last().and_then(|record| record.metadata.timestamp);

    for topic in topic.in_both_orders() {
        let finding = first_finding(&scale.identify(&topic)?)?;
        assert_eq!((finding.last_seen, finding.ongoing), (last_seen, Some(true)));
    }
    Ok(())
}

pub(super) fn late_producer_is_dated(scale: Scale) -> TestResult {
    let topic = Topic::new(scale.healthy_records().chain(misplaced_records(scale, scale.keys / 5)));
    let since = topic.misplaced().next().and_then(|record| record.metadata.timestamp);
    let (_, split) = topic.count_keys();

    for topic in topic.in_both_orders() {
        let identified = scale.identify(&topic)?;
        assert_eq!(find_part(&identified, LIBRDKAFKA)?.since, since);
        assert_eq!(first_finding(&identified)?.keys, split.len());
    }
    Ok(())
}

pub(super) fn late_event_does_not_change_the_start_time(scale: Scale) -> TestResult {
    for old in [("murmur2", 6), LIBRDKAFKA] {
        let old_records = (0..scale.keys).map(|number| Record::new(old, user_key(number)));
        let new_records = scale.healthy_records().filter(|record| !record.fits(old));
        let mut topic = Topic::new(old_records.chain(new_records));
        let time_of = |index: usize| topic.records.get(index)?.metadata.timestamp;
        let (event_time, since) = (time_of(1), time_of(scale.keys));
        let late = topic.records.get_mut(scale.keys * 5 / 4).ok_or("there are too few records")?;
        late.metadata.timestamp = event_time;

        for topic in topic.in_both_orders() {
            let identified = scale.identify(&topic)?;
            assert_eq!(find_part(&identified, JAVA)?.since, since, "{old:?}");
            assert_eq!(first_finding(&identified)?.since, since, "{old:?}");
        }
    }
    Ok(())
}

pub(super) fn few_records_in_the_second_half_have_a_start_time(scale: Scale) -> TestResult {
    for (first_percent, starts_late) in [(49, false), (51, true)] {
        let mut records: Vec<Record> = scale.healthy_records().collect();
        for (number, percent) in [first_percent, 75, 99].into_iter().enumerate() {
            let mut stray = Record::new(JAVA, user_key(number));
            stray.partition = (stray.partition + 5) % PARTITIONS.get();
            records.insert(scale.keys * percent / 100, stray);
        }
        let topic = Topic::new(records);
        let first = topic.misplaced().next().and_then(|record| record.metadata.timestamp);
        let expected = if starts_late { first } else { None };
        let finding = first_finding(&scale.identify(&topic)?)?;
        assert_eq!(finding.since, expected, "{first_percent}%");
    }
    Ok(())
}

pub(super) fn growth_is_located(scale: Scale) -> TestResult {
    const BEFORE: Producer = ("murmur2", 6);
    let producer_for = |number| if number < scale.keys / 2 { BEFORE } else { JAVA };
    let topic = Topic::new(
        (0..scale.keys).map(|number| Record::new(producer_for(number), user_key(number))),
    );
    let last_old = topic.misplaced().filter(|record| record.partition == 0).last();

    for topic in topic.in_both_orders() {
        let identified = scale.identify(&topic)?;
        assert_eq!(first_finding(&identified)?.kind, FindingKind::GrownWithUniqueKeys);
        assert_eq!(identified.status(), Status::Passed);
        assert!((find_part(&identified, BEFORE)?.share - 0.5).abs() < 0.03);

        let mut bounds = identified.identification.changes.iter().flat_map(|change| &change.bounds);
        let last_before = bounds.next().and_then(|bound| bound.last_before?.offset);
        assert_eq!(last_before, last_old.and_then(|record| record.metadata.offset));
    }
    Ok(())
}

pub(super) fn missed_tombstones_are_counted(scale: Scale) -> TestResult {
    let mut tombstones = misplaced_records(scale, 30);
    for record in &mut tombstones {
        record.metadata.tombstone = Some(true);
    }
    // One key is written again after its tombstone, and so is not deleted.
    let rewritten = tombstones.first().map(|record| Record::new(JAVA, record.key.clone()));
    let topic = Topic::new(scale.healthy_records().chain(tombstones).chain(rewritten));
    let (_, split) = topic.count_keys();

    for topic in topic.in_both_orders() {
        let totals = scale.split_keys(&topic)?.totals;
        assert_eq!(totals.sampled, scale.exceeds_key_memory());
        assert_eq!((totals.undead_keys, totals.undecided_tombstones), (split.len() - 1, 0));
    }
    Ok(())
}

pub(super) fn offsets_order_a_partition_despite_clock_skew(scale: Scale) -> TestResult {
    const KEYS: usize = 60;

    // Java deletes each key, and writes it again from a host whose clock is behind. Every second key
    // is instead written and then deleted. An older value is on another partition.
    let strays = (0..).map(|number| Record::new(LIBRDKAFKA, format!("account-{number}")));
    let mut skewed = Vec::new();
    for (index, stray) in strays.filter(|record| !record.fits(JAVA)).take(KEYS).enumerate() {
        let java = Record::new(JAVA, stray.key.clone());
        let is_deleted = index % 2 == 0;
        let mut writes = vec![(java.clone(), 9000, !is_deleted), (java, 8000, is_deleted)];
        writes.insert(index % 3, (stray, 0, false));
        skewed.extend(writes);
    }
    let records = skewed.iter().map(|(record, ..)| record.clone());
    let mut topic =
        Topic::new(scale.healthy_records().chain(records).chain(scale.healthy_records()));
    for (record, (_, time, is_tombstone)) in topic.records.iter_mut().skip(scale.keys).zip(skewed) {
        record.metadata.timestamp = Some(time);
        record.metadata.tombstone = Some(is_tombstone);
    }

    for direction in ["oldest first", "newest first"] {
        let totals = scale.split_keys(&topic)?.totals;
        assert_eq!((totals.undead_keys, totals.undecided_tombstones), (KEYS / 2, 0), "{direction}");
        topic.records.reverse();
    }

    // In an unsorted input, a key may stay undecided, but no live key counts as deleted.
    new_rng().shuffle(&mut topic.records);
    let result = scale.split_keys(&topic)?;
    assert!(result.totals.undead_keys + result.totals.undecided_tombstones >= KEYS / 2);
    for undead in result.split.iter().filter(|key| key.has_ineffective_tombstone) {
        let last = topic.records.iter().find(|record| {
            record.metadata.timestamp == Some(8000) && undead.key.bytes() == Some(&record.key)
        });
        assert_eq!(last.and_then(|record| record.metadata.tombstone), Some(true));
    }
    Ok(())
}
