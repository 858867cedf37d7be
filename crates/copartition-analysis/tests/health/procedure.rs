//! Checks the repair procedure against the manual, and shows that the model detects unsafe orders.

use crate::details::{JAVA, LIBRDKAFKA, assert_says};
use crate::history::Placing::Custom;
use crate::history::{History, Producer, TODAY};
use crate::key_form::KeyForm::Json;
use crate::user::{User, steps};
use crate::{Outcome, commands};

/// Returns a compacted topic whose deletes, by `deleter`, have missed Java's values.
fn missed_deletes(deleter: Producer) -> History {
    let deleter = Producer { sends_tombstones: true, ..deleter.share(30).days(25..TODAY - 1) };
    History {
        is_compacted: true,
        entities: Some(300),
        records: 1500,
        ..History::of([JAVA, deleter])
    }
}

/// Follows the steps of `verify` or `identify`, with the step that starts with `moved` in the place of
/// the one that starts with `before`.
fn follow(history: &History, report: &str, moved: &str, before: &str) -> Outcome<User> {
    let mut steps = steps(report);
    let position = |start| steps.iter().position(|(text, _)| text.starts_with(start)).ok_or(report);
    let (from, to) = (position(moved)?, position(before)?);
    let step = steps.remove(from);
    steps.insert(to, step);

    let mut user = User::new(history, &history.topic()?, 0);
    user.follow_steps(&steps)?;
    Ok(user)
}

#[test]
fn changing_a_running_producer_reorders_keys() -> Outcome {
    let history = History::of([LIBRDKAFKA]);
    let report = commands::verify(&history.topic()?)?.printed;
    assert!(!follow(&history, &report, "Make the", "Make the")?.consumer.has_reordered);
    assert!(follow(&history, &report, "Make the", "Create")?.consumer.has_reordered);
    Ok(())
}

#[test]
fn a_slow_step_before_the_deletes_are_captured_revives_keys() -> Outcome {
    for (deleter, slow_step, capture) in [
        (LIBRDKAFKA, "Stop all producers", "Copy the records now"),
        (Producer::new(Custom), "Find out", "Save the deletes"),
        (JAVA.form(Json), "Choose one form", "Save the deletes"),
    ] {
        let history = missed_deletes(deleter);
        let report = commands::identify(&history.topic()?)?.printed;
        assert!(!follow(&history, &report, capture, capture)?.left_deleted_value, "{report}");
        assert!(follow(&history, &report, slow_step, capture)?.left_deleted_value, "{report}");
    }
    Ok(())
}

#[test]
fn the_check_of_the_copy_fails_after_deletes_in_the_new_topic() -> Outcome {
    let history = missed_deletes(LIBRDKAFKA);
    let report = commands::identify(&history.topic()?)?.printed;
    let error =
        follow(&history, &report, "Delete in NEW", "Check the copy").err().ok_or("it passed")?;
    assert_says(&error.to_string(), "--check fails");
    Ok(())
}

#[test]
fn the_report_says_how_long_the_deletes_are_safe() -> Outcome {
    let report = commands::identify_text(&missed_deletes(LIBRDKAFKA).topic()?)?;
    assert_says(&report, "The oldest was written at 2026-01-26");
    assert_says(&report, "older than the previous delete.retention.ms");
    Ok(())
}

#[test]
fn a_topic_that_is_not_compacted_gets_no_steps_for_deletes() -> Outcome {
    let topic = History { is_compacted: false, ..missed_deletes(LIBRDKAFKA) }.topic()?;
    let report = commands::identify(&topic)?.printed;
    assert_eq!(steps(&report).len(), 10, "{report}");
    for (text, _) in steps(&report) {
        let text = text.to_lowercase();
        assert!(!text.contains("compact") && !text.contains("delete"), "{text}");
    }
    Ok(())
}

#[test]
fn the_reports_have_their_steps_in_the_order_of_the_manual() -> Outcome {
    let page = include_str!("../../../../docs/tasks/new-topic.md").replace("`orders-2`", "NEW");
    let topic = missed_deletes(LIBRDKAFKA).topic()?;
    for output in
        [commands::identify(&topic)?, commands::split_keys(&topic)?, commands::verify(&topic)?]
    {
        let (_, mut rest) = page.split_once("<!-- steps").ok_or("the page has no steps")?;
        assert_eq!(steps(&output.printed).len(), 12);
        for (text, _) in steps(&output.printed) {
            // A report names the producers, and can add details after the first clause.
            let text = text.replace("the librdkafka producers", "all producers");
            let clause = text.split([',', '.']).next().unwrap_or_default();
            (_, rest) = rest.split_once(clause).ok_or_else(|| format!("out of order: {text}"))?;
        }
    }
    Ok(())
}
