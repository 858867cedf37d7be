//! Checks the order of the repair steps: it must match the manual, and the model must detect the
//! harm that other orders cause.
//!
//! A `User` follows a report's steps in a simulation, in which the producers keep writing and
//! tombstones expire during slow steps. Its fields then say what went wrong. `NEW` is the reports'
//! name for the topic that receives the copy.

use crate::history::Placement::Custom;
use crate::history::{History, Producer, TODAY};
use crate::key_form::KeyForm::Json;
use crate::step::{Step, parse_steps};
use crate::support::{JAVA, LIBRDKAFKA, assert_contains};
use crate::user::User;
use crate::{TestResult, commands};

/// Returns the history of a compacted topic in which Java wrote the values, and `deleter` wrote
/// tombstones that do not delete them.
fn ineffective_tombstones(deleter: Producer) -> History {
    let deleter =
        Producer { sends_only_tombstones: true, ..deleter.weight(30).days(25..TODAY - 1) };
    History {
        is_compacted: true,
        entity_count: Some(300),
        record_count: 1500,
        ..History::new([JAVA, deleter])
    }
}

/// Follows the steps of a report in their printed order, and returns the user afterwards.
fn follow(history: &History, report: &str) -> TestResult<User> {
    let mut user = User::new(history, &history.to_topic()?);
    user.follow(report)?;
    Ok(user)
}

/// Follows the steps of a report, but takes the step whose text starts with `moved` earlier: just
/// before the step whose text starts with `before`.
fn follow_reordered(
    history: &History,
    report: &str,
    moved: &str,
    before: &str,
) -> TestResult<User> {
    let mut steps = parse_steps(report);
    let position = |start| steps.iter().position(|step| step.text.starts_with(start)).ok_or(report);
    let (old_index, new_index) = (position(moved)?, position(before)?);
    let step = steps.remove(old_index);
    steps.insert(new_index, step);

    let mut user = User::new(history, &history.to_topic()?);
    user.follow_steps(&steps)?;
    Ok(user)
}

#[test]
fn changing_a_running_producer_reorders_keys() -> TestResult {
    let history = History::new([LIBRDKAFKA]);
    let report = commands::verify(&history.to_topic()?)?.report;
    assert!(!follow(&history, &report)?.consumer.has_reordered);
    assert!(follow_reordered(&history, &report, "Make the", "Create")?.consumer.has_reordered);
    Ok(())
}

#[test]
fn the_settings_for_the_copy_are_restored_even_if_the_old_ones_are_unknown() -> TestResult {
    let history = History::new([LIBRDKAFKA]);
    let report = commands::verify(&history.to_topic()?)?.report;
    assert!(!follow(&history, &report)?.has_temporary_settings);
    assert!(follow_reordered(&history, &report, "Restore", "Create")?.has_temporary_settings);
    Ok(())
}

#[test]
fn a_setting_for_the_whole_producer_damages_its_second_topic() -> TestResult {
    let history = ineffective_tombstones(LIBRDKAFKA);
    let report = commands::identify(&history.to_topic()?)?.report;
    assert!(!follow(&history, &report)?.has_damaged_second_topic);
    let unlimited = report.replace("or a second producer for this topic", "");
    assert!(follow(&history, &unlimited)?.has_damaged_second_topic);
    Ok(())
}

#[test]
fn a_table_that_is_not_rebuilt_stays_wrong() -> TestResult {
    let history = ineffective_tombstones(LIBRDKAFKA);
    let report = commands::identify(&history.to_topic()?)?.report;
    assert!(!follow(&history, &report)?.has_wrong_table);
    assert!(follow(&history, &report.replace("--to-earliest", "--to-latest"))?.has_wrong_table);
    Ok(())
}

#[test]
fn a_slow_step_before_the_tombstones_are_saved_revives_deleted_keys() -> TestResult {
    for (deleter, slow_step, saving_step) in [
        (LIBRDKAFKA, "Measure the outage", "Copy the records now"),
        (Producer::new(Custom), "Find out", "Save the tombstones"),
        (JAVA.form(Json), "Choose one format", "Save the tombstones"),
    ] {
        let history = ineffective_tombstones(deleter);
        let report = commands::identify(&history.to_topic()?)?.report;
        assert!(!follow(&history, &report)?.has_kept_deleted_value, "{report}");
        assert!(
            follow_reordered(&history, &report, slow_step, saving_step)?.has_kept_deleted_value,
            "{report}"
        );
    }
    Ok(())
}

#[test]
fn the_check_of_the_copy_fails_after_deletes_in_the_new_topic() -> TestResult {
    let history = ineffective_tombstones(LIBRDKAFKA);
    let report = commands::identify(&history.to_topic()?)?.report;
    let error = follow_reordered(&history, &report, "In NEW, delete", "Check the copy")
        .err()
        .ok_or("the check of the copy passed")?;
    assert_contains(&error.to_string(), "--check fails");
    Ok(())
}

#[test]
fn the_offsets_for_going_back_are_saved_at_the_end_of_the_copy() -> TestResult {
    let history = ineffective_tombstones(LIBRDKAFKA);
    let report = commands::identify(&history.to_topic()?)?.report;
    follow(&history, &report)?;
    for (moved, before) in [("Save the end", "Stop all"), ("In NEW, delete", "Save the end")] {
        let error = follow_reordered(&history, &report, moved, before).err().ok_or(moved)?;
        assert_contains(&error.to_string(), "not the end of the copy");
    }
    Ok(())
}

#[test]
fn the_report_says_when_the_tombstones_may_expire() -> TestResult {
    let report = commands::identify_text(&ineffective_tombstones(LIBRDKAFKA).to_topic()?)?;
    assert_contains(&report, "The oldest one that missed its value was written at 2026-01-26");
    assert_contains(&report, "older than the previous delete.retention.ms");
    Ok(())
}

#[test]
fn a_topic_that_is_not_compacted_gets_no_steps_for_deletes() -> TestResult {
    let topic = History { is_compacted: false, ..ineffective_tombstones(LIBRDKAFKA) }.to_topic()?;
    let report = commands::identify(&topic)?.report;
    assert_eq!(parse_steps(&report).len(), 16, "{report}");

    for Step { text, .. } in parse_steps(&report) {
        let text = text.to_lowercase();
        for word in ["compact", "delete", "tombstone"] {
            assert!(!text.contains(word), "{text}");
        }
    }
    Ok(())
}

#[test]
fn the_reports_have_their_steps_in_the_order_of_the_manual() -> TestResult {
    let page = include_str!("../../../../docs/tasks/new-topic.md").replace("`orders-2`", "NEW");
    let topic = ineffective_tombstones(LIBRDKAFKA).to_topic()?;
    for output in
        [commands::identify(&topic)?, commands::split_keys(&topic)?, commands::verify(&topic)?]
    {
        let (_, mut rest) = page.split_once("<!-- steps").ok_or("the page has no steps")?;
        assert_eq!(parse_steps(&output.report).len(), 18);

        for Step { text, .. } in parse_steps(&output.report) {
            // The manual's steps are those of `plan`, which makes the rebuild a condition.
            if text.starts_with("Rebuild") {
                assert_contains(&page, "stored state must rebuild it");
                continue;
            }
            // A report names the producers, and can add details after the first clause.
            let text = text.replace("the librdkafka producers", "all producers");
            let clause = text.split([',', '.']).next().unwrap_or_default();
            (_, rest) = rest.split_once(clause).ok_or_else(|| format!("out of order: {text}"))?;
        }
    }
    Ok(())
}
