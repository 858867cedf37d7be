//! What must be true besides a row's setting, or else the client silently uses other partitions.

use super::Client;

/// librdkafka has the partitioner in the topic configuration, and does not merge a handle's own one with
/// the producer's (`rd_kafka_topic_new0`). These clients let a program pass such a configuration.
const OF_SETTINGS: &[(&str, &str)] = &[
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
const OF_AIOKAFKA: &str = "it runs on CPython: on PyPy, aiokafka does not sort the partitions, so keys \
    can go to other ones";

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
            return Some(OF_AIOKAFKA);
        }
        let found = OF_SETTINGS.iter().find(|(client, _)| *client == self.name && !self.default);
        found.map(|&(_, condition)| condition)
    }
}
