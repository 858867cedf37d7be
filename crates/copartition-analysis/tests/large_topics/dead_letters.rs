//! Scenarios for a topic that only its name marks as a dead-letter topic.

use copartition_analysis::{AnalysisResult, MismatchLimit, Status, Verified, VerifyOptions};

use super::topic::{JAVA, LIBRDKAFKA, PARTITIONS, Record, Topic, report_text};
use super::{SMALL, Scale, TestResult, user_key};

/// Returns a topic with the dead letters of two sources, and then the `further` records.
fn build_topic(scale: Scale, further: impl Iterator<Item = Record>) -> Topic {
    let orders = (0..scale.keys / 2).map(|id| Record::new(LIBRDKAFKA, format!("order-{id}")));
    Topic { name: "orders.dlq", ..Topic::new(scale.healthy_records().chain(orders).chain(further)) }
}

/// Returns records by librdkafka for keys that Java puts on another partition.
fn strays(first_user: usize, count: usize) -> impl Iterator<Item = Record> + Clone {
    let records = (first_user..).map(|number| Record::new(LIBRDKAFKA, user_key(number)));
    records.filter(|record| !record.fits(JAVA)).take(count)
}

fn verify(scale: Scale, topic: &Topic, limit: u64) -> TestResult<Verified> {
    let max_mismatch = Some(MismatchLimit::Records(limit));
    let options =
        VerifyOptions { max_mismatch, key_memory: scale.key_memory, ..Default::default() };
    topic.analyze(options.start(PARTITIONS)?)
}

pub(super) fn split_dead_letters_are_counted(scale: Scale) -> TestResult {
    let topic = build_topic(scale, strays(0, 45).chain(strays(0, 10)));
    for (limit, passed) in [(54, false), (55, true)] {
        let totals = verify(scale, &topic, limit)?.totals;
        assert_eq!((totals.wrong_records, totals.passed), (55, Some(passed)));
    }
    assert_eq!(scale.identify(&build_topic(scale, strays(0, 1)))?.status(), Status::Failed);
    assert_eq!(scale.identify(&build_topic(scale, strays(0, 0)))?.status(), Status::Passed);
    Ok(())
}

#[test]
fn no_check_passes_if_a_split_key_may_have_no_digest() -> TestResult {
    let scale = Scale { key_memory: Some(64 << 10), ..SMALL };
    let topic = build_topic(scale, strays(0, 0));
    assert_eq!(scale.identify(&topic)?.status(), Status::Unknown);
    assert_eq!(scale.split_keys(&topic)?.status(), Status::Unknown);
    assert_eq!(scale.verify(&topic)?.status(), Status::Unknown);
    assert_eq!(SMALL.verify(&topic)?.status(), Status::Passed);
    Ok(())
}

#[test]
fn a_lower_bound_of_wrong_records_can_fail_but_not_pass() -> TestResult {
    // Each key has five wrong records before it is split, and a digest counts only two.
    let wrong = strays(SMALL.keys, 20);
    let right = wrong.clone().map(|record| Record::new(JAVA, record.key));
    let topic = build_topic(SMALL, wrong.cycle().take(100).chain(right));
    assert_eq!(verify(SMALL, &topic, 99)?.status(), Status::Unknown);
    assert!(report_text(&verify(SMALL, &topic, 39)?).contains("FAIL orders: at least "));
    Ok(())
}
