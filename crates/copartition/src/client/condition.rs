//! What must be true besides a setting or a drop-in line, or else the client silently uses other partitions.

use super::Client;
use super::package::look_up;

/// librdkafka has the partitioner in the topic configuration, and does not merge a handle's own one with
/// the producer's (`rd_kafka_topic_new0`). These clients let a program pass such a configuration.
const SETTING_CONDITIONS: &[(&str, &str)] = &[
    (
        "librdkafka",
        "each topic configuration for rd_kafka_topic_new or Topic::create has this setting too: it \
         inherits nothing from the producer",
    ),
    (
        "cppkafka",
        "each TopicConfiguration has this setting too: it inherits nothing from the producer",
    ),
    ("php-rdkafka", "each TopicConf has this setting too: it inherits nothing from the producer"),
];

/// aiokafka takes the hash as an index into a list that it makes from a set (its issue 1127).
const AIOKAFKA_CONDITION: &str = "it runs on CPython: on PyPy, aiokafka does not sort the partitions, so keys \
    can go to other ones";

/// FastStream gives a whole batch to aiokafka's `send_batch`, which asks for only one partition.
const FASTSTREAM_CONDITION: &str = "it runs on CPython, and sends each record with publish: publish_batch and \
    publishers with batch=True ignore keys, and put a whole batch on one partition";

const DROP_IN_CONDITIONS: &[(&str, &str)] = &[
    ("confluent-kafka-javascript", WRAPPED_PRODUCER_CONDITION),
    ("debezium", CONNECT_CONDITION),
    ("faststream.kafka", FASTSTREAM_CONDITION),
    ("kafka-connect", CONNECT_CONDITION),
    ("node-rdkafka", WRAPPED_PRODUCER_CONDITION),
    ("platformatic", "the client has version 1.33.0 or later: older ones do not pass it the key"),
];
const CONNECT_CONDITION: &str = "you replace TOPIC with the name of the topic";
const WRAPPED_PRODUCER_CONDITION: &str = "producer is declared with let, and all your code sends with its new value: \
    the original object keeps its old partitioner";

/// Returns what else must be true for a client's drop-in line to work.
pub(super) fn for_drop_in(client: &str) -> Option<&'static str> {
    DROP_IN_CONDITIONS.iter().find(|(name, _)| *name == client).map(|&(_, condition)| condition)
}

const FRAMEWORK_CONDITIONS: &[(&str, &str)] =
    &[("@nestjs/microservices", NESTJS_CONDITION), ("nestjs", NESTJS_CONDITION)];
const NESTJS_CONDITION: &str =
    "the line is in options.producer: NestJS silently ignores it in options itself";

/// Returns what must be true for a framework to pass a partitioner on to the client inside it.
pub(super) fn for_framework(package: &str) -> Option<&'static str> {
    look_up(FRAMEWORK_CONDITIONS, package)
}

impl Client {
    /// Returns what else must be true for the client to use this row's partitioner, as the words after
    /// "only if"; `None` if the setting is enough.
    ///
    /// ```
    /// let row = copartition::resolve("librdkafka:murmur2_random")?.client.unwrap();
    /// assert!(row.condition().unwrap().contains("rd_kafka_topic_new"));
    /// assert_eq!(copartition::resolve("librdkafka")?.client.unwrap().condition(), None);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn condition(&self) -> Option<&'static str> {
        if self.partitioner == "aiokafka" {
            return Some(if self.name == "faststream.kafka" {
                FASTSTREAM_CONDITION
            } else {
                AIOKAFKA_CONDITION
            });
        }
        let found =
            SETTING_CONDITIONS.iter().find(|(client, _)| *client == self.name && !self.default);
        found.map(|&(_, condition)| condition)
    }
}
