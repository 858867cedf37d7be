//! Caveats that are printed next to a recommended setting or *drop-in*, which is a partitioner from
//! this project that users install in their client.
//!
//! A *condition* is something else that must be true for the recommendation to work. If it is not
//! true, the client silently uses different partitions. Each text is a clause that is printed after
//! the words "only if", and has its code in backticks.

use super::Client;
use super::package::look_up;
use crate::{Partitioner, Reduction};

/// The conditions for non-default settings, by client name.
///
/// librdkafka keeps the partitioner in the topic configuration, and does not merge a topic handle's
/// own configuration with the producer's (`rd_kafka_topic_new0`). Most of these clients let a
/// program pass such a configuration. ClickHouse reads a named collection instead of the server's
/// settings. Spring Cloud Stream's partition key never becomes the record's key.
const SETTING_CONDITIONS: &[(&str, &str)] = &[
    (
        "librdkafka",
        "each topic configuration that you pass to `rd_kafka_topic_new` or `Topic::create` has \
         this setting too",
    ),
    ("cppkafka", "each `TopicConfiguration` has this setting too"),
    ("php-rdkafka", "each `TopicConf` has this setting too"),
    (
        "confluent-kafka-go",
        "each message has `Partition: kafka.PartitionAny`, and any `default.topic.config` map has \
         this setting too",
    ),
    (
        "confluent-kafka-javascript",
        "each topic configuration that you pass to a classic `Producer`, even `{}`, has this \
         setting too",
    ),
    ("clickhouse", "each named collection that a table uses has this setting too"),
    ("rdkafka-ruby", "each `topic_config:` that you pass to `produce` has this setting too"),
    (
        "spring-cloud-stream",
        "you set each record's key to the id that you partition by, with `messageKeyExpression` \
         or the header `KafkaHeaders.KEY`, and leave `partitionKeyExtractorName` unset",
    ),
    ("fluentd", "no event has a field named `partition`"),
    ("kafka_ex", KAFKA_EX_CONDITION),
    ("sinek", SINEK_CONDITION),
];

/// The conditions for the default, by client name. Most of these clients obey a partition that a
/// program can set without meaning to: in Go, a field that is left out is partition 0.
const DEFAULT_CONDITIONS: &[(&str, &str)] = &[
    ("confluent-kafka-go", "each message has `Partition: kafka.PartitionAny`"),
    ("spark", "the DataFrame has no column named `partition`, which Spark's Kafka source adds"),
    (
        "spring-cloud-stream",
        "`partitionCount` is the topic's partition count, or it sends with `StreamBridge`",
    ),
    ("kafka-ts", "messages are sent without the `partition` field that consumed messages have"),
    ("fluentd", FLUENTD_KAFKA2_CONDITION),
    ("kafka_ex", KAFKA_EX_CONDITION),
    ("sinek", SINEK_CONDITION),
];

/// The condition for Fluentd's output `kafka2`, which also hashes a separate partition key.
const FLUENTD_KAFKA2_CONDITION: &str = "no event has a field named `partition` or `partition_key`";

/// The condition for sinek, whose producers assume one partition by default.
const SINEK_CONDITION: &str = "the producer's third argument is `\"auto\"` or the topic's partition count, \
    and `send` gets no `_partitionKey`";

/// The condition for KafkaEx, which chooses one partition for a whole list of messages.
const KAFKA_EX_CONDITION: &str = "all messages in one call of `produce` have the same key";

/// The condition for aiokafka, which uses the hash as an index into a list that it builds from a
/// set. PyPy does not sort that set (aiokafka issue 1127).
const AIOKAFKA_CONDITION: &str = "it runs on CPython, not on PyPy";

/// The condition for Faust, whose other transport is librdkafka with its default partitioner.
const FAUST_CONDITION: &str =
    "it runs on CPython, and the broker's URL does not start with `confluent://`";

/// The condition for FastStream, which passes a whole batch to aiokafka's `send_batch` and so
/// chooses only one partition for it.
const FASTSTREAM_CONDITION: &str = "it runs on CPython, and you send each record with `publish`, \
    not with `publish_batch` or `batch=True`";

/// The conditions for drop-in partitioners, by client name.
const DROP_IN_CONDITIONS: &[(&str, &str)] = &[
    ("debezium", CONNECT_CONDITION),
    ("faststream.kafka", FASTSTREAM_CONDITION),
    ("faust", "the broker's URL does not start with `confluent://`"),
    ("kafka-connect", CONNECT_CONDITION),
    ("platformatic", "you use version 1.33.0 or later. Older ones do not pass it the key"),
];
/// The condition for Kafka Connect, whose drop-in settings contain a placeholder.
const CONNECT_CONDITION: &str = "you replace `TOPIC` with the topic's name";

/// The conditions for the user's own code in a hook, by client name.
const HOOK_CONDITIONS: &[(&str, &str)] = &[
    ("kafka_ex", KAFKA_EX_CONDITION),
    ("lua-resty-kafka", "each call of `producer:new` in async mode has this option"),
    ("materialize", "the other producer's key is exactly the text of the column that you hash"),
];

/// Returns the condition for a client's drop-in partitioner, if it has one.
pub(super) fn for_drop_in(client: &str) -> Option<&'static str> {
    DROP_IN_CONDITIONS.iter().find(|(name, _)| *name == client).map(|&(_, condition)| condition)
}

/// Returns what must be true for the user's own code in a client's [hook](super::hook) to match
/// `target`.
pub(super) fn for_hook(client: &str, target: &Partitioner) -> Option<&'static str> {
    // The other hooks return a partition. goka's returns a hash, which goka reduces as Sarama does.
    if client != "goka" {
        return look_up(HOOK_CONDITIONS, client);
    }
    let rule = target.rule()?;
    match rule.reduction() {
        Some(Reduction::Abs) => None,
        _ if rule.name() == "murmur2" => Some("the hasher returns `murmur2(key) & 0x7fffffff`"),
        Some(Reduction::Mask) => {
            Some("the hasher returns the other client's hash as `hash & 0x7fffffff`")
        }
        _ => Some("the hasher returns the partition itself, not a hash"),
    }
}

/// The conditions for frameworks that wrap a client, by package name.
const FRAMEWORK_CONDITIONS: &[(&str, &str)] =
    &[("@nestjs/microservices", NESTJS_CONDITION), ("nestjs", NESTJS_CONDITION)];
const NESTJS_CONDITION: &str = "the line is in `options.producer`, not directly in `options`";

/// Returns what must be true for a framework to pass a partitioner on to the client inside it.
pub(super) fn for_framework(package: &str) -> Option<&'static str> {
    look_up(FRAMEWORK_CONDITIONS, package)
}

impl Client {
    /// Returns what else must be true for the client to use this row's partitioner, as a clause to
    /// print after "only if". Returns `None` if the setting alone is enough.
    ///
    /// ```
    /// let row = copartition::resolve("librdkafka:murmur2_random")?.client.unwrap();
    /// assert!(row.condition().unwrap().contains("rd_kafka_topic_new"));
    /// assert_eq!(copartition::resolve("librdkafka")?.client.unwrap().condition(), None);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn condition(&self) -> Option<&'static str> {
        // aiokafka's condition applies to every client that is built on it, even by default.
        if self.partitioner == "aiokafka" {
            return Some(match self.name {
                "faststream.kafka" => FASTSTREAM_CONDITION,
                "faust" => FAUST_CONDITION,
                _ => AIOKAFKA_CONDITION,
            });
        }
        // These settings do not have the condition of their client's other settings.
        match (self.name, self.setting) {
            ("confluent-kafka-javascript", "kafkajs") => {
                return Some("the `kafkaJS` block is not empty");
            }
            ("fluentd", "murmur2") => return Some(FLUENTD_KAFKA2_CONDITION),
            ("rdkafka-ruby", setting) if setting.starts_with("partition_key") => return None,
            _ => {}
        }

        let conditions = if self.default { DEFAULT_CONDITIONS } else { SETTING_CONDITIONS };
        let (_, condition) = conditions.iter().find(|(client, _)| *client == self.name)?;
        Some(condition)
    }
}
