//! Advice that does no harm.

use copartition::PartitionCount;
use copartition_analysis::report::Severity;
use copartition_analysis::{AnalysisResult, SplitKeysOptions};

use super::{Outcome, Topic, users, words};

fn mixture(by_librdkafka: u32, by_java: u32) -> Outcome<Topic> {
    Topic::new("orders", 6)?
        .send("crc32", users(0..by_librdkafka))?
        .send("murmur2", users(0..by_java))
}

#[test]
fn the_producers_of_nearly_all_records_stay_unless_a_join_says_otherwise() -> Outcome {
    let topic = mixture(940, 60)?;
    let identified = topic.identify()?;
    assert_eq!(identified.partitioner, Some("librdkafka:consistent_random"));
    assert!(words(&identified.to_report("", 10)).contains("joined with a topic that Java wrote"));
    assert!(words(&topic.verify()?.to_report("", 10)).contains("own partitioner is librdkafka"));
    let advice = mixture(0, 100)?.compare(&topic)?.advice;
    assert!(
        advice.iter().all(|it| it.contains("matches java. At the switch")) && !advice.is_empty(),
        "{advice:?}"
    );
    assert_eq!(mixture(200, 100)?.identify()?.partitioner, Some("java"));
    Ok(())
}

#[test]
fn verify_says_that_a_topic_of_one_other_partitioner_is_consistent() -> Outcome {
    let verified = mixture(100, 0)?.verify()?;
    assert_eq!(verified.written_by, Some("librdkafka:consistent_random"));
    assert!(words(&verified.to_report("", 10)).contains("one partitioner wrote the whole topic"));
    assert_eq!(mixture(100, 100)?.verify()?.written_by, None);
    Ok(())
}

#[test]
fn nobody_is_told_to_wait_for_a_compacted_topic() -> Outcome {
    for is_compacted in [true, false] {
        let topic = Topic { is_compacted: Some(is_compacted), ..mixture(40, 40)? };
        assert_eq!(
            words(&topic.split_keys()?.to_report("", 10)).contains("keep the topic, unless"),
            !is_compacted
        );
    }
    Ok(())
}

#[test]
fn growth_is_harmless_if_no_key_has_two_records() -> Outcome {
    let before = Topic::new("events", 6)?.send("murmur2", users(0..150))?;
    let grown = Topic { count: PartitionCount::try_from(12)?, ..before }
        .send("murmur2", users(150..300))?;
    assert_eq!(grown.identify()?.to_report("", 10).severity(), Severity::Notice);
    let compacted = Topic { is_compacted: Some(true), ..grown.clone() };
    for topic in [compacted, grown.send("murmur2", users(299..300))?] {
        assert_eq!(topic.identify()?.to_report("", 10).severity(), Severity::Failure);
    }
    Ok(())
}

#[test]
fn counts_from_a_sample_say_so() -> Outcome {
    let topic = mixture(2_000, 2_000)?;
    let options = SplitKeysOptions { max_keys: Some(500), ..SplitKeysOptions::default() };
    let report = topic.ask(options.start(topic.count)?)?.to_report("", 10);
    assert!(report.headline().contains("keys of a sample are on"), "{}", report.headline());
    assert!(!topic.split_keys()?.to_report("", 10).headline().contains("sample"));
    Ok(())
}

#[test]
fn empty_keys_on_one_partition_name_the_clients() -> Outcome {
    for keyed in [0, 40] {
        let topic = mixture(0, keyed)?.send("murmur2", vec![Vec::new(); 200])?;
        let page = words(&topic.identify()?.to_report("", 10));
        assert!(page.contains("These put it on this partition: java, "), "{page}");
    }
    Ok(())
}
