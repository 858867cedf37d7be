//! The properties and messages that all connections to a cluster share.

use std::time::Duration;

use copartition_analysis::Error;
use copartition_login::{ClientConfig, Properties};

pub(super) const NO_BROKER_MESSAGE: &str =
    "the broker must be given, such as -b localhost:9092, got none";

pub(super) const UNKNOWN_TOPIC_MESSAGE: &str = "the topic does not exist";

/// The topic in which brokers keep consumer groups.
pub(super) const CONSUMER_OFFSETS_TOPIC: &str = "__consumer_offsets";

/// Properties that the user cannot change.
pub(super) const FORCED_PROPERTIES: [(&str, &str); 5] = [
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

/// No fetch starts while so many records wait, in the queue that all partitions of a topic share.
const RECORDS_AHEAD: usize = 16 * 1024;

/// Returns the properties that limit a fetch, and the queue, to about `bytes` for all partitions together.
///
/// librdkafka queues all records of a fetch at once, and needs some 300 bytes for each. A fetch of tiny
/// records therefore takes 25 times its size in memory.
pub(super) fn fetch_size_properties(
    partitions: usize,
    bytes: usize,
) -> [(&'static str, String); 3] {
    let per_partition = (bytes / partitions.max(1)).max(32 << 10);
    [
        ("queued.min.messages", RECORDS_AHEAD.to_string()),
        // It is also the default of `fetch.max.bytes`.
        ("queued.max.messages.kbytes", (bytes >> 10).to_string()),
        ("fetch.message.max.bytes", per_partition.to_string()),
    ]
}

/// The user's properties, and defaults for the others.
pub(super) fn build_client_config(
    given: &Properties,
    defaults: &[(&str, String)],
) -> Result<ClientConfig, Error> {
    let defaults = defaults.iter().map(|(name, value)| (*name, value.as_str()));
    given.with_defaults(DEFAULTS.into_iter().chain(defaults)).to_librdkafka_config()
}

pub(super) fn timeout_message(timeout: Duration) -> String {
    format!("broker must answer within {} s", timeout.as_secs_f64())
}
