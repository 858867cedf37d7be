//! Checks that growth from one partition is told apart from a producer that chooses partition 0.

use crate::history::Placement::Always;
use crate::history::{Growth, History, Producer, START, start_of};
use crate::promises::Trial;
use crate::support::{JAVA, LIBRDKAFKA, assert_contains, assert_not_contains};
use crate::topic::{Topic, sort_and_assign_offsets};
use crate::{TestResult, commands};

const MINUTE: i64 = 60_000;

fn grown_on(day: u32, producers: impl Into<Vec<Producer>>) -> History {
    History { growth: Some(Growth { old_count: 1, day }), ..History::new(producers) }
}

fn is_called_grown(topic: &Topic) -> TestResult<bool> {
    let identified = commands::identify(topic)?;
    assert_eq!(identified.exit_code, 1);
    let kinds = identified.array_field("/findings", "kind")?;
    assert!(kinds.iter().all(|kind| kind != "stale_partition_count"));
    Ok(kinds.iter().any(|kind| kind == "grown"))
}

#[test]
fn growth_is_named_however_much_of_the_topic_is_older() -> TestResult {
    for (partition_count, day) in [(2, 15), (3, 5), (3, 27), (12, 15), (12, 27)] {
        for producer in [JAVA, LIBRDKAFKA] {
            let history = History { partition_count, ..grown_on(day, [producer]) };
            assert!(is_called_grown(&history.to_topic()?)?, "{history}");
        }
    }
    Ok(())
}

#[test]
fn with_few_keys_growth_is_named_only_if_partition_0_began_first() -> TestResult {
    for (key_count, is_enough) in [(6, true), (3, false)] {
        let entity_count = Some(key_count);
        let history = History { partition_count: 6, entity_count, ..grown_on(15, [JAVA]) };
        assert_eq!(is_called_grown(&history.to_topic()?)?, is_enough, "{history}");
    }

    let concurrent = History::new([JAVA, Producer::new(Always(0)).days(5..30)]);
    let continuing = grown_on(15, [JAVA, Producer::new(Always(0))]);
    for (history, is_possible) in [(continuing, true), (concurrent, false)] {
        let topic = History { partition_count: 4, entity_count: Some(9), ..history }.to_topic()?;
        assert!(!is_called_grown(&topic)?);
        let sentence = commands::identify(&topic)?.text_at("/sentence")?;
        assert_eq!(sentence.contains("whether the topic grew from 1"), is_possible, "{sentence}");
    }
    Ok(())
}

#[test]
fn the_steps_repair_the_topic_and_verify_suggests_its_history() -> TestResult {
    let history = grown_on(25, [JAVA]);
    let trial = Trial::run(&history)?;
    for check in &trial.checks {
        assert!(check.is_kept, "{}", check.promise);
    }
    assert_contains(&trial.verify.report, "--history 1,12");
    for output in [&trial.identify, &trial.verify, &trial.split_keys] {
        assert_not_contains(&output.report, "keys are ignored");
        assert_not_contains(&output.report, "unexplained");
        assert_contains(&output.report, "Leave its other topics as they are");
    }
    Ok(())
}

#[test]
fn a_producer_may_stay_on_partition_0_only_for_a_metadata_refresh() -> TestResult {
    for (delay, is_growth) in [(10 * MINUTE, true), (10 * MINUTE + 1, false)] {
        let mut topic = grown_on(15, [JAVA]).to_topic()?;
        let mut moved = topic.records.iter_mut().filter(|record| record.partition > 0);
        moved.next().ok_or("no key moved")?.timestamp = start_of(15);
        let late = moved.next().ok_or("one key moved")?;
        (late.partition, late.timestamp) = (0, start_of(15) + delay);
        sort_and_assign_offsets(&mut topic.records);
        assert_eq!(is_called_grown(&topic)?, is_growth, "{delay}");
    }
    Ok(())
}

#[test]
fn a_producer_that_still_chooses_partition_0_is_not_growth_even_in_a_short_dump() -> TestResult {
    let producers = [JAVA, Producer::new(Always(0)).weight(20)];
    for history in [History::new(producers.clone()), grown_on(20, producers)] {
        let mut topic = history.to_topic()?;
        assert!(!is_called_grown(&topic)?, "{history}");
        let sentence = commands::identify(&topic)?.text_at("/sentence")?;
        assert_contains(&sentence, "is all on partition 0");

        // This shortens the 30 days to about four minutes.
        for record in &mut topic.records {
            record.timestamp = START + (record.timestamp - START) / 10_000;
        }
        assert!(!is_called_grown(&topic)?, "{history}");
    }
    Ok(())
}

#[test]
fn a_producer_on_partition_0_is_named_even_if_it_wrote_most_records() -> TestResult {
    let producers = [JAVA.days(0..9), Producer::new(Always(0)).days(9..30)];
    let history =
        History { partition_count: 6, entity_count: Some(200), ..History::new(producers) };
    let topic = history.to_topic()?;
    assert!(!is_called_grown(&topic)?);
    assert_contains(&commands::identify(&topic)?.text_at("/sentence")?, "is all on partition 0");
    Ok(())
}

#[test]
fn the_records_of_a_producer_on_partition_0_do_not_date_another_producer() -> TestResult {
    let always_zero = Producer::new(Always(0));
    for (java_days, field) in [(15..30, "/parts/0/since"), (0..15, "/parts/0/until")] {
        let history = History::new([JAVA.days(java_days), always_zero.clone()]);
        let time = commands::identify(&history.to_topic()?)?.integer_at(field)? as i64;
        assert!((start_of(14)..start_of(16)).contains(&time), "{history}");
    }
    Ok(())
}

#[test]
fn growth_is_only_a_possible_cause_unless_another_partition_starts_at_offset_0() -> TestResult {
    for (whole_partition, is_claimed) in [(0, false), (3, true)] {
        let mut topic = grown_on(15, [JAVA]).to_topic()?;
        topic.records.retain(|record| record.offset > 0 || record.partition == whole_partition);
        assert_eq!(is_called_grown(&topic)?, is_claimed);

        let sentence = commands::identify(&topic)?.text_at("/sentence")?;
        let expected = if is_claimed {
            "or at first a producer wrote only to partition 0"
        } else {
            "cannot tell whether the topic grew from 1 partition"
        };
        assert_contains(&sentence, expected);
    }
    Ok(())
}
