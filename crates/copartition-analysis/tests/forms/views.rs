//! `compare` and `watch` say about a topic what `identify` and `verify` say.

use copartition::key::{Candidate, candidates, schema_id_prefix, session_windowed, time_windowed};
use copartition::{Placement, Rule, resolve};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::report::Severity;
use copartition_analysis::{
    AnalysisResult, CoPartitioned, HashedForm, KeyDisplay, Status, TopicWatcher,
};

use super::history::written;
use super::{Outcome, Topic, topic, users, words};

fn by_java(count: i64) -> Outcome<Topic> {
    written("orders", count, &[("murmur2", count, 0..80, 0..=9)])
}

fn watch(topic: &Topic) -> Outcome<TopicWatcher> {
    Ok(TopicWatcher::new(&topic.name, resolve("java")?, topic.count, 1000, &KeyDisplay::default()))
}

/// Gives the watch all records, and lets it judge those that it holds back.
fn follow(watch: &mut TopicWatcher, mut topic: Topic) -> Outcome<u64> {
    let mut batch = Batch::new();
    while topic.read(&mut batch)? {
        watch.add_batch(&batch);
    }
    watch.try_infer_partitioner();
    for now in [0, 60_000] {
        watch.evaluate(topic.count, now);
    }
    Ok(watch.totals().wrong_records())
}

#[test]
fn compare_tells_a_stale_count_from_growth() -> Outcome {
    for (last_day, is_stale) in [(9, true), (4, false)] {
        let first_day = if is_stale { 0 } else { 5 };
        let producers =
            [("murmur2", 12, 0..80, 0..=last_day), ("murmur2", 18, 0..80, first_day..=9)];
        let other = written("payments", 18, &producers)?;
        let compared = by_java(18)?.compared(&other)?;
        assert_eq!(compared.topics.last().ok_or("no topic")?.findings, other.identify()?.findings);
        let page = words(&compared.to_report("", 10));
        assert_eq!(page.contains("find the producer that computes partitions with 12"), is_stale);
        assert_eq!(page.contains("partitions were added"), !is_stale, "{page}");
        assert!(!page.contains("make all producers"), "{page}");
    }
    Ok(())
}

#[test]
fn compare_also_changes_the_producers_that_are_silent() -> Outcome {
    for (old, new, advice) in [
        ("crc32", "murmur2", "make all producers of payments match java, also idle jobs"),
        ("murmur2", "crc32", "make all producers of payments match java"),
    ] {
        let other = written("payments", 6, &[(old, 6, 0..80, 0..=5), (new, 6, 0..80, 6..=9)])?;
        let all = by_java(6)?.compare(&other)?.advice;
        assert!(matches!(all.as_slice(), [it] if it.contains(advice)), "{all:?}");
    }
    Ok(())
}

#[test]
fn compare_names_a_tool_that_does_not_hash_the_key() -> Outcome {
    let keys = || (0..80).map(|id| format!(r#"{{"database":"shop","table":"t","pk.id":{id}}}"#));
    let mut changes = Topic::new("changes", 6)?;
    let Placement::Partition(at) =
        resolve("maxwell")?.partitioner.place(Some(b"shop"), changes.count)
    else {
        return Err("Maxwell places every database".into());
    };
    keys().for_each(|key| changes.put(key.as_bytes(), at));
    let compared = topic(keys().map(String::into_bytes))?.compared(&changes)?;
    assert_eq!(compared.status(), Status::Failed);
    let page = words(&compared.to_report("", 10));
    assert!(
        page.contains("if it is maxwell, producer_partition_by chooses what it hashes"),
        "{page}"
    );
    assert!(!page.contains("ignore the key"), "{page}");
    Ok(())
}

#[test]
fn compare_has_notices_for_letter_case_and_leading_zeros() -> Outcome {
    type Spell = fn(u32) -> String;
    let keys = |spell: Spell| (100..180).map(move |id| spell(id).into_bytes());
    let spellings: [[Spell; 2]; 2] = [
        [|id| format!("user-{id}"), |id| format!("User-{id}")],
        [|id| format!("{id}"), |id| format!("{id:06}")],
    ];
    let notice = "That is fine if they are different ids";
    for [plain, other] in spellings {
        let between = topic(keys(plain))?.compared(&topic(keys(other))?)?;
        assert_eq!(between.status(), Status::Unknown);
        assert!(words(&between.to_report("", 10)).contains(notice));
        let within = topic(keys(plain))?.compared(&topic(keys(plain).chain(keys(other)))?)?;
        assert_eq!(within.comparisons.first().map(|it| it.copartitioned), Some(CoPartitioned::Yes));
        assert_eq!(within.to_report("", 10).severity(), Severity::Notice);
        assert!(words(&within.to_report("", 10)).contains("in orders: 80 ids occur"));
    }
    Ok(())
}

#[test]
fn watch_expects_the_partitioner_that_still_writes() -> Outcome {
    let topic = written("orders", 6, &[("crc32", 6, 0..80, 0..=7), ("murmur2", 6, 0..80, 8..=9)])?;
    let mut watch = watch(&topic)?.with_inferred_partitioner();
    follow(&mut watch, topic)?;
    assert_eq!(watch.expected_partitioner(), Some("java"));
    Ok(())
}

#[test]
fn watch_and_verify_agree_on_dead_letters() -> Outcome {
    for (sources, is_right) in [(&["murmur2", "crc32"][..], true), (&["crc32"], false)] {
        let mut topic = Topic::new("orders.DLT", 6)?;
        for (first, rule) in (0..).step_by(80).zip(sources) {
            topic = topic.send(rule, users(first..first + 80))?;
        }
        let wrong = topic.verify()?.totals.wrong_records;
        assert_eq!(wrong == 0, is_right);
        assert_eq!(follow(&mut watch(&topic)?, topic)?, wrong);
    }
    Ok(())
}

#[test]
fn a_schema_id_is_no_window_even_if_the_first_record_fits_one() -> Outcome {
    let mut topic = Topic::new("orders", 18)?;
    let java = Rule::named("murmur2").ok_or("no such rule")?;
    let key = schema_id_prefix(1, b"\x10report-3");
    let inner =
        HashedForm::WindowStore.hashed_bytes(&key).ok_or("the key does not look like a window")?;
    topic.put(&key, java.partition(&inner, topic.count));
    assert_ne!(java.partition(&key, topic.count), java.partition(&inner, topic.count));
    assert_eq!(topic.verify()?.totals.wrong_records, 1);
    assert_eq!(follow(&mut watch(&topic)?, topic)?, 1);
    Ok(())
}

#[test]
fn every_likely_window_is_one_that_the_core_lists() {
    let times = [0, 946_684_800_000, 1_764_450_000_000, 4_102_444_799_999, 1 << 43, i64::MAX];
    let mut likely = 0;
    for (start, end) in times.into_iter().flat_map(|start| times.map(|end| (start, end))) {
        for (form, key) in [
            (HashedForm::TimeWindow, time_windowed(b"k", start)),
            (HashedForm::SessionWindow, session_windowed(b"k", start, end)),
        ] {
            let is_listed = candidates(&key).iter().any(|it| match it {
                Candidate::TimeWindowed { .. } => form == HashedForm::TimeWindow,
                Candidate::SessionWindowed { .. } => form == HashedForm::SessionWindow,
                _ => false,
            });
            likely += usize::from(form.hashed_bytes(&key).is_some());
            assert!(is_listed || form.hashed_bytes(&key).is_none(), "{form:?}, {start} to {end}");
        }
    }
    assert_eq!(likely, 3 * 6 + 6);
}
