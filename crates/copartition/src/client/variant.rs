//! What must be undone before a client with a non-default setting can match another partitioner.
//!
//! A *variant* is the row of such a setting, which the user names as in `java:ignore_keys`. Most
//! advice replaces the variant, because it gives the same setting another value. Other advice would
//! leave the variant in force, and so needs a [condition](super::condition) that undoes it.
//!
//! Each condition here replaces that of the advice, and therefore repeats it if there is one.

use super::Client;

/// The settings that advice under another name leaves in force, as the client, the setting's name,
/// and the condition.
const REMAINING_SETTINGS: &[(&str, &str, &str)] = &[
    ("beats", "partition.hash.hash", "you remove `partition.hash.hash`"),
    ("beats", "partition.random", "you remove `partition.random`"),
    ("beats", "partition.round_robin", "you remove `partition.round_robin`"),
    ("canal", "canal.mq.database.hash", "you remove `canal.mq.database.hash=false`"),
    ("canal", "canal.mq.partitionHash", "`canal.mq.partitionHash` has the form `TABLES:COLUMNS`"),
    ("cockroachdb", "partition_alg", "you remove the option `partition_alg`"),
    ("confluent-kafka-rust", "partitioner.ignore.keys", REMOVE_IGNORE_KEYS),
    ("confluent-kafka-rust", "partitioner.type", "you remove `partitioner.type`"),
    ("flink", "sink.partitioner", "you remove `sink.partitioner`"),
    ("java", "partitioner.class", "you remove `partitioner.class`"),
    ("java", "partitioner.ignore.keys", REMOVE_IGNORE_KEYS),
    ("maxwell", "kafka_partition_hash", "you remove `kafka_partition_hash`"),
    ("maxwell", "producer_partition_by", "you remove `producer_partition_by`"),
    (
        "rdkafka-ruby",
        "partition_key",
        "you pass `key:` and no `partition_key:` to `produce`, and each `topic_config:` that you \
         pass has this setting too",
    ),
    ("rdkafka-ruby", "partitioner", "you remove the setting `partitioner`"),
    ("rsyslog", "partitioner", "you remove `partitioner` from `topicConfParam`"),
    ("ruby-kafka", "Kafka::Partitioner.new", "you remove `hash_function: :murmur2`"),
    ("ruby-kafka", "partition_key", "you pass `key:` and no `partition_key:` to `produce`"),
    (
        "streamiz",
        "DefaultPartitionerReshuffleEveryKey",
        "you remove `DefaultPartitionerReshuffleEveryKey = false`",
    ),
    ("streamiz", "Partitioner", "you remove your other value of `Partitioner`"),
    ("streamiz", "producer.partitioner", "you remove `producer.partitioner`"),
];

const REMOVE_IGNORE_KEYS: &str = "you remove `partitioner.ignore.keys=true`";

/// Returns the condition that undoes `variant`, if the advice does not replace that variant.
///
/// `advised` is the row with the recommended setting, or `None` if the advice is code. `client` is
/// the client that gets the advice, which may be a framework around the variant's client.
pub(super) fn undo_condition(
    client: &str,
    variant: &Client,
    advised: Option<&Client>,
) -> Option<&'static str> {
    if variant.default || advised.is_some_and(|row| row.partitioner == variant.partitioner) {
        return None;
    }

    let is_code = advised.is_none();
    let is_advised = |name| advised.is_some_and(|row| row.typed_setting().involves(name));
    let condition = match (variant.name, variant.setting) {
        // copartition's class for Java refuses to start with this setting.
        ("java", "ignore_keys") if is_code => match client {
            "debezium" | "kafka-connect" => {
                "you remove `partitioner.ignore.keys=true`, and replace any `TOPIC` with the \
                 topic's name"
            }
            _ => REMOVE_IGNORE_KEYS,
        },
        ("debezium", _) if is_code => {
            "you remove the SMT `PartitionRouting`, and replace any `TOPIC` with the topic's name"
        }
        ("debezium", "partition_routing_murmur") if advised.is_some_and(|row| !row.default) => {
            "you remove `partition.hash.function`"
        }
        ("flink", "old_producer") => {
            "you replace `FlinkKafkaProducer` with `KafkaSink` or the SQL connector"
        }
        ("fluentd", _)
            if variant.partitioner.starts_with("librdkafka:")
                && is_advised("partitioner_hash_function") =>
        {
            "you change `@type` to `kafka2`, and no event has a field named `partition` or \
             `partition_key`"
        }
        ("kafka-go", "new_writer") => {
            "you update to 0.4.3 or later, where `kafka.NewWriter` keeps the `Balancer`"
        }
        ("kafka-python", "hashed") => "you replace `KeyedProducer` with `KafkaProducer`",
        ("ksqldb", _) if !is_advised("WINDOW") => {
            "you remove the query's `WINDOW`: no setting changes the partition of a windowed key"
        }
        ("materialize", "legacy") => "you drop the sink and create it again",
        ("rdkafka-ruby", setting)
            if setting.contains("bytesize")
                && advised.is_some_and(|row| {
                    row.setting.starts_with("partition_key") && !row.setting.contains("bytesize")
                }) =>
        {
            "you remove `partitioner_key_uses_bytesize = true`, and any other value of `partitioner`"
        }
        ("rpk", "jvm_partitioner") if !is_code => "you remove `--jvm-partitioner`",
        ("rsyslog", "round_robin") if !is_code => "you remove `partitions.number`",
        ("rsyslog", _) if advised.is_some_and(|row| row.setting == "round_robin") => {
            "you remove `partitions.auto`"
        }
        // In all other clients, custom code overrides the settings.
        _ if is_code => return None,
        _ => {
            let (.., condition) = REMAINING_SETTINGS.iter().find(|(client, name, _)| {
                *client == variant.name
                    && variant.typed_setting().involves(name)
                    && !is_advised(name)
            })?;
            condition
        }
    };
    Some(condition)
}

/// Returns whether `row` is out of reach for a client with `variant`. Kafka Streams' default is,
/// for a windowed key: the key's type selects that variant, and no setting undoes it.
pub(super) fn rules_out(variant: &Client, row: &Client) -> bool {
    row.default && variant.name == "kafka-streams" && variant.partitioner.ends_with("windowed")
}
