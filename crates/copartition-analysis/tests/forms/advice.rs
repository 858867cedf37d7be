//! Tests that the advice for a topic with two partitioners, added partitions or empty keys is not
//! misleading.
//!
//! `Topic::send` appends records where the named rule puts them: `murmur2` is Java's default, and
//! `crc32` is librdkafka's. `Topic::verify` expects Java's partitioner.

use copartition::PartitionCount;
use copartition_analysis::SplitKeysOptions;
use copartition_analysis::report::Severity;

use super::{TestResult, ToReport, Topic, html_text, user_keys};

/// Returns a topic to which librdkafka and then Java have sent this many keys. Both start at
/// `user-0`, so their keys overlap.
fn mixture(librdkafka_keys: u32, java_keys: u32) -> TestResult<Topic> {
    Topic::new("orders", 6)?
        .send("crc32", user_keys(0..librdkafka_keys))?
        .send("murmur2", user_keys(0..java_keys))
}

#[test]
fn the_partitioner_of_nearly_all_records_is_kept_unless_a_join_needs_another() -> TestResult {
    let topic = mixture(940, 60)?;
    let identified = topic.identify()?;
    assert_eq!(identified.partitioner, Some("librdkafka:consistent_random"));
    assert!(html_text(&identified.report()).contains("with one that Java clients write"));
    assert!(html_text(&topic.verify()?.report()).contains("own partitioner is librdkafka"));

    let advice = mixture(0, 100)?.compare(&topic)?.advice;
    assert!(
        advice.iter().all(|sentence| sentence.contains("matches java. At the cutover"))
            && !advice.is_empty(),
        "{advice:?}"
    );
    assert_eq!(mixture(200, 100)?.identify()?.partitioner, Some("java"));
    Ok(())
}

#[test]
fn verify_says_that_a_topic_of_one_other_partitioner_is_consistent() -> TestResult {
    let verified = mixture(100, 0)?.verify()?;
    assert_eq!(verified.actual_partitioner, Some("librdkafka:consistent_random"));
    assert!(html_text(&verified.report()).contains("one partitioner wrote the whole topic"));
    assert_eq!(mixture(100, 100)?.verify()?.actual_partitioner, None);
    Ok(())
}

#[test]
fn keeping_the_topic_is_offered_only_if_it_is_not_compacted() -> TestResult {
    for is_compacted in [true, false] {
        let topic = Topic { is_compacted: Some(is_compacted), ..mixture(40, 40)? };
        assert_eq!(
            html_text(&topic.split_keys()?.report()).contains("keep the topic, unless"),
            !is_compacted
        );
    }
    Ok(())
}

#[test]
fn growth_is_only_a_notice_if_no_key_repeats_and_the_topic_is_not_compacted() -> TestResult {
    let before = Topic::new("events", 6)?.send("murmur2", user_keys(0..150))?;
    let grown = Topic { partition_count: PartitionCount::try_from(12)?, ..before }
        .send("murmur2", user_keys(150..300))?;
    assert_eq!(grown.identify()?.report().severity(), Severity::Notice);

    let compacted = Topic { is_compacted: Some(true), ..grown.clone() };
    for topic in [compacted, grown.send("murmur2", user_keys(299..300))?] {
        assert_eq!(topic.identify()?.report().severity(), Severity::Failure);
    }
    Ok(())
}

#[test]
fn the_headline_says_when_its_counts_come_from_a_sample() -> TestResult {
    let topic = mixture(2_000, 2_000)?;
    let headline = |options: SplitKeysOptions| -> TestResult<String> {
        Ok(topic.analyze(options.start(topic.partition_count)?)?.report().headline().into())
    };

    let exact = headline(SplitKeysOptions::default())?;
    assert!(!exact.contains("sample") && !exact.contains("about"), "{exact}");
    // The digests of the keys give exact counts while they fit in memory.
    assert_eq!(
        headline(SplitKeysOptions { key_memory: Some(128 << 10), ..Default::default() })?,
        exact
    );
    let estimated =
        headline(SplitKeysOptions { key_memory: Some(16 << 10), ..Default::default() })?;
    assert!(estimated.starts_with("about ") && estimated.contains(" of about "), "{estimated}");
    Ok(())
}

#[test]
fn identify_names_the_clients_that_put_empty_keys_on_one_partition() -> TestResult {
    for non_empty_keys in [0, 40] {
        let topic = mixture(0, non_empty_keys)?.send("murmur2", vec![Vec::new(); 200])?;
        let page = html_text(&topic.identify()?.report());
        assert!(page.contains("These clients put it on this partition: java, "), "{page}");
    }
    Ok(())
}
