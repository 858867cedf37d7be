//! The properties and messages that all connections to a cluster share.

use std::time::Duration;

use copartition_analysis::Error;

use crate::config::{Properties, Property};

pub(super) const NO_SERVERS: &str = "the broker must be given, such as -b localhost:9092, got none";

pub(super) const NO_TOPIC: &str = "the topic does not exist";

/// The topic in which brokers keep consumer groups.
pub(super) const OFFSETS: &str = "__consumer_offsets";

/// Properties that the user cannot change.
pub(super) const OWN: [(&str, &str); 5] = [
    ("allow.auto.create.topics", "false"),
    ("enable.auto.commit", "false"),
    ("auto.commit.enable", "false"),
    ("enable.auto.offset.store", "false"),
    // A broker may ask clients to send metrics.
    ("enable.metrics.push", "false"),
];

/// Good defaults for reading a lot.
const DEFAULTS: [(&str, &str); 2] = [
    // The default waits a second after each full queue, which makes reading slow.
    ("fetch.queue.backoff.ms", "2"),
    // How long a broker waits at the end before it answers.
    ("fetch.wait.max.ms", "100"),
];

/// The most that is fetched ahead, for all partitions together. They share one queue, but the size of a
/// fetch is set per partition.
const RECORDS_AHEAD: usize = 16 * 1024;
const KILOBYTES_AHEAD: usize = 4 * 1024;
const BYTES_PER_FETCH: usize = 4 << 20;

/// The properties for these limits.
pub(super) fn fetching(partitions: usize) -> [(&'static str, String); 3] {
    let per_partition = (BYTES_PER_FETCH / partitions.max(1)).max(32 << 10);
    [
        ("queued.min.messages", RECORDS_AHEAD.to_string()),
        ("queued.max.messages.kbytes", KILOBYTES_AHEAD.to_string()),
        ("fetch.message.max.bytes", per_partition.to_string()),
    ]
}

/// The user's properties, and defaults for the others.
pub(super) fn properties_for(
    given: &Properties,
    defaults: &[(&str, String)],
) -> Result<Vec<Property>, Error> {
    let mut properties = given.clone();
    let defaults = defaults.iter().map(|(name, value)| (*name, value.as_str()));
    for (name, value) in DEFAULTS.into_iter().chain(defaults) {
        if given.get(name).is_none() {
            properties.add(name, value);
        }
    }
    properties.for_librdkafka()
}

pub(super) fn within(timeout: Duration) -> String {
    format!("broker must answer within {} s", timeout.as_secs_f64())
}
