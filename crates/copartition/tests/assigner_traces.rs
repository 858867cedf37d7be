//! Replays `tests/vectors/assigner_traces.json` with our assigners.
//!
//! An assigner chooses the partition of a record that its key does not place. A trace records the
//! calls made to a real client's assigner, their results, and the random numbers that it drew.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read its vectors"
)]

#[path = "replay/mod.rs"]
mod replay;

use std::collections::BTreeMap;

use serde_json::Value;

/// Each recorded assigner and its client, with the minimum number of traces that must exist.
const MIN_TRACE_COUNTS: [(&str, &str, usize); 11] = [
    ("built_in", "kafka-clients", 100),
    ("java_partition_order", "kafka-clients", 100),
    ("round_robin", "@platformatic/kafka", 10),
    ("round_robin", "github.com/IBM/sarama", 5),
    ("round_robin", "github.com/segmentio/kafka-go", 5),
    ("round_robin", "github.com/twmb/franz-go", 5),
    ("round_robin", "kafka-clients", 100),
    ("round_robin", "kafkajs", 10),
    ("round_robin", "pykafka", 5),
    ("sticky_cache", "kafka-clients", 100),
    ("sticky_cache", "kafka-python", 16),
];

#[test]
fn every_assigner_reproduces_the_traces_of_the_real_client() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/vectors/assigner_traces.json");
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    assert_eq!(file["format"], 1);

    let mut trace_counts = BTreeMap::new();
    let mut step_count = 0;
    let mut mismatches = Vec::new();
    for (index, trace) in file["traces"].as_array().unwrap().iter().enumerate() {
        let string_field = |field: &str| trace[field].as_str().unwrap().to_owned();
        *trace_counts.entry((string_field("assigner"), string_field("client"))).or_insert(0) += 1;
        match replay::replay(trace) {
            Ok(matched_steps) => step_count += matched_steps,
            Err(error) => {
                let (client, version) = (string_field("client"), string_field("version"));
                mismatches.push(format!(
                    "trace {index}, {} of {client} {version}: {error}",
                    string_field("assigner")
                ));
            }
        }
    }

    assert!(
        mismatches.is_empty(),
        "{} traces differ:\n{}",
        mismatches.len(),
        mismatches.join("\n")
    );
    for (assigner, client, min_count) in MIN_TRACE_COUNTS {
        let recorded = trace_counts.remove(&(assigner.into(), client.into())).unwrap_or(0);
        assert!(recorded >= min_count, "only {recorded} traces of {client}'s {assigner}");
    }
    assert!(trace_counts.is_empty(), "MIN_TRACE_COUNTS has no entry for: {trace_counts:?}");
    assert!(step_count >= 10_000, "only {step_count} steps ran");
}
