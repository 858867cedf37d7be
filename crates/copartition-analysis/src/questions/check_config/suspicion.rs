//! Guesses whether an unknown setting could select the partitioner. A setting is unknown if it is
//! neither in the core crate's client table nor in `facts.rs`.
//!
//! If such a setting is present, `check-config` reports the partitioner as unknown, because any
//! result could be wrong. All other unknown settings are treated as unrelated to partitioning.

use super::setting::Setting;
use super::syntax::to_dotted_words;

/// Phrases that mention partitions or balancing, but configure a topic, a consumer, a broker or a
/// database. They never select a record's partition. A dot separates the words of a phrase.
const HARMLESS_PHRASES: [&str; 18] = [
    "partitions",
    "partition.assignment",
    "partition.assignor",
    "partition.count",
    "partition.discovery",
    "partition.eof",
    "partition.event",
    "partition.fetch",
    "partition.info",
    "partition.root",
    "partition.verification",
    "partition.wait",
    "partitioned",
    "per.partition",
    "confluent.balancer",
    "group.balancers",
    "load.balancer",
    "loadbalancer",
];

/// Returns the reason why `setting` may select the partitioner, or `None` if nothing suggests it.
///
/// The misspelled `partitoner.class=x` is suspicious because of its name, and
/// `transforms.r.type=com.example.SetPartition` because of its value. `KAFKA_NUM_PARTITIONS=3` and
/// `max.partition.fetch.bytes=1` are not suspicious.
pub(super) fn find_reason(setting: &Setting<'_>) -> Option<&'static str> {
    let name = to_dotted_words(setting.name());
    let mut remaining_words = name.clone();
    for phrase in HARMLESS_PHRASES {
        remaining_words = remaining_words.replace(&format!(".{phrase}."), ".");
    }
    // The stem `partit` also matches misspellings. kafka-go calls its partitioner a balancer.
    if remaining_words.contains("partit") || remaining_words.contains("balancer") {
        return Some("unknown setting; its name suggests that it affects partitioning");
    }

    // A value can name a partitioner too, for example in JVM options or as a Connect transform.
    let value = setting.text_after_name().to_ascii_lowercase();
    let value_is_class = name.ends_with(".type.") || name.ends_with(".class.");
    if value.contains("partitioner") || (value_is_class && value.contains("partition")) {
        return Some("unknown setting; its value suggests that it affects partitioning");
    }

    // Code that loads one of our modules for Node.js probably installs a drop-in.
    if value.contains("'copartition/") || value.contains("\"copartition/") {
        return Some("unknown code; it uses copartition, so it may install a partitioner");
    }
    None
}
