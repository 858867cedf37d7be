//! The table of all known clients, with one [`Client`] row per client, version range and setting.
//!
//! A row starts with `Client::new(client_name, partitioner_name)`, followed by the builder methods
//! at the end of this file. It ends with its evidence: `run` if we executed the real client and
//! recorded its results as *test vectors*, or `read` if we only read its source. The strings are
//! printed in reports and in the manual. `tests/README.md` explains how to add a client.

use super::{Client, Known, Usage};

// The reasons that `Client::read` can give for not running a client.

/// The client has its own implementation of a [`Rule`](crate::Rule) (a function from key to
/// partition) that another client's test vectors cover.
const RULE_TESTED_ELSEWHERE: &str = "its source has a rule that other vectors prove";
/// The tool leaves partitioning to the Java producer.
const DELEGATES_TO_JAVA: &str = "it passes the record to the Java producer, which is run";
/// The tool leaves partitioning to another client that was run.
const DELEGATES_TO_TESTED_CLIENT: &str = "it passes the record to a client that is run";
/// The same behaviour was run in a later version of the client.
const LATER_VERSION_TESTED: &str = "its round robin is run, at a later version";
/// The tool sets each record's partition explicitly, so no client's partitioner is involved.
const SETS_PARTITION_ITSELF: &str = "it sets the partition of each record itself";
/// A cloud service computes the partition, not the client.
const DELEGATES_TO_SERVICE: &str = "it passes the partition key to the service, which hashes it";
/// The row describes code that people write by hand, so there is no client to run.
const HAND_WRITTEN: &str =
    "written by hand: each hash and each reduction is proven by a client that is run";

/// All known clients, with one row for each version range and setting. A new client needs rows
/// here, test vectors, and a program in `tests/oracle/` that records them.
pub static CLIENTS: &[Client] = &[
    // The Java client, and what is built on it.
    Client::new("java", "java")
        .setting("", "partitioner.class unset")
        .since("3.3.0")
        .default()
        .checked("3.3.0", "4.4.0")
        .run("kafka-clients 3.3.2, 3.9.2, 4.1.2, 4.4.0"),
    Client::new("java", "java@2.4")
        .setting("", "partitioner.class unset (DefaultPartitioner)")
        .since("2.4.0")
        .until("3.3.0")
        .default()
        .checked("2.4.0", "3.2.3")
        .run("kafka-clients 2.4.1, 3.2.3"),
    Client::new("java", "java@0.8")
        .setting("", "partitioner.class unset (DefaultPartitioner)")
        .since("0.8.2")
        .until("2.4.0")
        .default()
        .checked("0.8.2.0", "2.3.1")
        .run("kafka-clients 0.8.2.2, 0.10.2.2, 2.3.1"),
    Client::new("java", "java:ignore_keys")
        .setting("ignore_keys", "partitioner.ignore.keys=true")
        .since("3.3.0")
        .checked("3.3.0", "4.4.0")
        .run("kafka-clients 3.3.2, 3.9.2, 4.1.2, 4.4.0"),
    Client::new("java", "java:round_robin")
        .setting("round_robin", "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner")
        .since("2.4.0")
        .checked("2.4.0", "4.4.0")
        .run("kafka-clients 2.4.1, 3.9.2, 4.4.0"),
    Client::new("java", "java:uniform_sticky")
        .setting("uniform_sticky", "partitioner.class=org.apache.kafka.clients.producer.UniformStickyPartitioner")
        .since("2.4.0")
        .until("4.0.0")
        .checked("2.4.0", "3.9.2")
        .run("kafka-clients 2.4.1, 3.9.2"),
    Client::new("kafka-streams", "java")
        .setting("", "no StreamPartitioner")
        .default()
        .checked("0.10.0.0", "4.4.0")
        .run("kafka-streams 3.9.2, 4.4.0"),
    Client::new("kafka-streams", "kafka-streams:windowed")
        .setting("windowed", "a time-windowed key, by its inner key")
        .checked("0.10.0.0", "4.4.0")
        .run("kafka-streams 3.9.2, 4.4.0"),
    Client::new("kafka-streams", "kafka-streams:session_windowed")
        .setting("session_windowed", "a session-windowed key, by its inner key")
        .since("2.0.0")
        .checked("2.0.0", "4.4.0")
        .run("kafka-streams 3.9.2, 4.4.0"),
    Client::new("kafka-streams", "java@0.8")
        .setting("session_windowed", "a session-windowed key, by the whole key")
        .until("2.0.0")
        .long_ago()
        .checked("0.10.2.0", "1.1.1")
        .read("apache/kafka streams SessionKeySerde", DELEGATES_TO_JAVA),
    Client::new("logstash", "java")
        .setting("", "partitioner unset")
        .since("2.0.0")
        .default()
        .checked("2.0.0", "9.4.5")
        .read("logstash-plugins/logstash-integration-kafka 41f1d0d", DELEGATES_TO_JAVA),
    Client::new("logstash", "scala-producer")
        .setting("", "no setting: the Scala producer")
        .until("2.0.0")
        .long_ago()
        .default()
        .checked("1.5.0", "1.5.6")
        .read("logstash-plugins/logstash-output-kafka, joekiller/jruby-kafka", DELEGATES_TO_TESTED_CLIENT),
    Client::new("logstash", "java:round_robin")
        .setting("round_robin", "partitioner => \"round_robin\"")
        .since("7.8.0")
        .checked("7.8.0", "9.4.5")
        .read("logstash-plugins/logstash-integration-kafka 41f1d0d", DELEGATES_TO_JAVA),
    Client::new("logstash", "java@2.4")
        .setting("default", "partitioner => \"default\"")
        .since("10.1.0")
        .until("12.0.0")
        .checked("10.1.0", "11.8.10")
        .read("logstash-plugins/logstash-integration-kafka v11.8.10", DELEGATES_TO_JAVA),
    Client::new("logstash", "java@2.4")
        .setting("default", "partitioner => \"default\"")
        .since("7.8.0")
        .until("9.5.0")
        .checked("7.8.0", "9.4.5")
        .read("logstash-plugins/logstash-integration-kafka, as elastic/logstash bundles it", DELEGATES_TO_JAVA),
    Client::new("logstash", "java:uniform_sticky")
        .setting("uniform_sticky", "partitioner => \"uniform_sticky\"")
        .since("10.1.0")
        .until("12.0.0")
        .checked("10.1.0", "11.8.10")
        .read("logstash-plugins/logstash-integration-kafka v11.8.10", DELEGATES_TO_JAVA),
    Client::new("logstash", "java:uniform_sticky")
        .setting("uniform_sticky", "partitioner => \"uniform_sticky\"")
        .since("7.8.0")
        .until("9.5.0")
        .checked("7.8.0", "9.4.5")
        .read("logstash-plugins/logstash-integration-kafka, as elastic/logstash bundles it", DELEGATES_TO_JAVA),
    Client::new("flink", "java")
        .setting("", "sink.partitioner=default or round-robin")
        .since("1.14.0")
        .default()
        .checked("1.14.0", "5.0.0")
        .run("flink-connector-kafka 5.0.0-2.2"),
    Client::new("flink", "flink:fixed")
        .setting("fixed", "sink.partitioner=fixed")
        .checked("1.5.0", "5.0.0")
        .run("flink-connector-kafka 5.0.0-2.2"),
    Client::new("flink", "flink:fixed")
        .setting("", "FlinkKafkaProducer without a partitioner argument")
        .until("1.14.0")
        .default()
        .checked("1.5.0", "1.13.6")
        .read("apache/flink flink-connector-kafka FlinkKafkaProducer", SETS_PARTITION_ITSELF),
    Client::new("flink", "java")
        .setting("by_key", "FlinkKafkaProducer with an empty partitioner argument, or a KafkaSerializationSchema")
        .until("1.14.0")
        .checked("1.5.0", "1.13.6")
        .read("apache/flink flink-connector-kafka FlinkKafkaProducer", DELEGATES_TO_JAVA),
    Client::new("flink", "flink:fixed")
        .setting("old_producer", "FlinkKafkaProducer without a partitioner argument")
        .since("1.14.0")
        .until("4.0.0")
        .checked("1.14.0", "3.4.0")
        .read("apache/flink flink-connector-kafka FlinkKafkaProducer", SETS_PARTITION_ITSELF),
    Client::new("debezium", "java")
        .setting("", "no PartitionRouting")
        .default()
        .checked("0.9.0", "3.6.0")
        .read("debezium/debezium: a source connector of Kafka Connect", DELEGATES_TO_JAVA),
    Client::new("debezium", "debezium:partition_routing")
        .setting("partition_routing", "the SMT PartitionRouting over one text field")
        .since_accepting_older("2.2.0")
        .checked("2.3.0", "3.6.0")
        .run("debezium-core 2.7.4, 3.4.3"),
    Client::new("debezium", "debezium:partition_routing_murmur")
        .setting("partition_routing_murmur", "PartitionRouting, partition.hash.function=murmur")
        .since_accepting_older("2.3.0")
        .checked("2.3.0", "3.6.0")
        .run("debezium-core 2.7.4, 3.4.3"),
    Client::new("mirrormaker", "mirrormaker")
        .setting("", "MirrorMaker 2: the source's partition")
        .since("2.4.0")
        .default()
        .checked("2.4.0", "4.3.1")
        .read("apache/kafka 4.2.0 connect/mirror MirrorSourceTask", SETS_PARTITION_ITSELF),
    Client::new("mirrormaker", "java@0.8")
        .setting("", "MirrorMaker 1: by the key")
        .until("2.4.0")
        .default()
        .checked("0.9.0.0", "2.3.1")
        .read("apache/kafka core/tools MirrorMaker.scala", DELEGATES_TO_JAVA),
    Client::new("mirrormaker", "java")
        .setting("mm1", "MirrorMaker 1, kafka-mirror-maker.sh: by the key")
        .since("2.4.0")
        .until("4.0.0")
        .checked("2.4.0", "3.8.0")
        .read("apache/kafka core/tools MirrorMaker.scala", DELEGATES_TO_JAVA),
    Client::new("spring-cloud-stream", "spring-cloud-stream")
        .setting("", "partitionKeyExpression set, no selector")
        .default()
        .checked("1.0.0", "5.0.4")
        .run("spring-cloud-stream 5.0.4"),
    Client::new("spring-cloud-stream", "java")
        .setting("no_key_expression", "partitionKeyExpression unset")
        .since_accepting_older("1.1.0")
        .checked("1.1.0", "5.0.0")
        .read("spring-cloud/spring-cloud-stream 472a0faec KafkaMessageChannelBinder", DELEGATES_TO_JAVA),
    Client::new("spring-kafka", "java")
        .setting("", "spring.kafka.producer.properties.partitioner.class unset")
        .default()
        .checked("1.0.0", "4.2.1")
        .read("spring-projects/spring-kafka 3f3cf7d88 KafkaTemplate", DELEGATES_TO_JAVA),
    Client::new("kafka-connect", "java")
        .setting("", "producer.override.partitioner.class unset")
        .default()
        .checked("0.9.0.0", "4.3.1")
        .read("apache/kafka 1eb7644349c connect/runtime AbstractWorkerSourceTask, Worker", DELEGATES_TO_JAVA),
    Client::new("ksqldb", "java")
        .setting("", "ksql.streams.producer.partitioner.class unset")
        .default()
        .checked("0.2", "8.3.1")
        .read("confluentinc/ksql 354e3d1c2d2 SinkBuilder", DELEGATES_TO_TESTED_CLIENT),
    Client::new("ksqldb", "kafka-streams:windowed")
        .setting("windowed", "WINDOW TUMBLING or HOPPING")
        .checked("0.2", "8.3.1")
        .read("confluentinc/ksql 354e3d1c2d2 SinkBuilder, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Client::new("ksqldb", "kafka-streams:session_windowed")
        .setting("session_windowed", "WINDOW SESSION")
        .since("5.2.0")
        .checked("5.2.0", "8.3.1")
        .read("confluentinc/ksql 354e3d1c2d2 SinkBuilder, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Client::new("ksqldb", "kafka-streams:windowed")
        .setting("session_windowed", "WINDOW SESSION")
        .since("1.0.0")
        .until("5.2.0")
        .long_ago()
        .checked("4.1.0", "5.1.0")
        .read("confluentinc/ksql SchemaKStream, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Client::new("ksqldb", "kafka-streams:session_windowed")
        .setting("session_windowed", "WINDOW SESSION")
        .until("1.0.0")
        .checked("0.6.0", "0.29.0")
        .read("confluentinc/ksql SchemaKStream, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Client::new("quarkus", "java")
        .setting("", "kafka.partitioner.class unset")
        .default()
        .checked("1.0.0", "3.27.0")
        .read("smallrye/smallrye-reactive-messaging d22275a66 KafkaSink", DELEGATES_TO_JAVA),
    Client::new("spark", "java")
        .setting("", "kafka.partitioner.class unset")
        .default()
        .checked("2.1.1", "4.2.0")
        .read("apache/spark 009887c connector/kafka-0-10-sql KafkaWriteTask", DELEGATES_TO_JAVA),
    Client::new("maxwell", "maxwell")
        .setting("", "kafka_partition_hash=default")
        .default()
        .checked("0.17.0", "1.45.0")
        .run("maxwell 1.22.6"),
    Client::new("maxwell", "maxwell")
        .setting("database", "producer_partition_by=database")
        .checked("1.0.0", "1.45.0")
        .run("maxwell 1.22.6"),
    Client::new("maxwell", "maxwell:table")
        .setting("table", "producer_partition_by=table")
        .since("1.0.0")
        .checked("1.0.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:primary_key")
        .setting("primary_key", "producer_partition_by=primary_key")
        .since("1.0.0")
        .checked("1.0.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:column")
        .setting("column", "producer_partition_by=column")
        .since("1.4.0")
        .checked("1.4.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:transaction_id")
        .setting("transaction_id", "producer_partition_by=transaction_id")
        .since("1.20.0")
        .checked("1.20.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:transaction_id")
        .setting("thread_id", "producer_partition_by=thread_id")
        .since("1.27.0")
        .checked("1.27.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:random")
        .setting("random", "producer_partition_by=random")
        .since("1.24.2")
        .checked("1.24.2", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:murmur3")
        .setting("murmur3", "kafka_partition_hash=murmur3")
        .checked("1.0.0", "1.45.0")
        .run("maxwell 1.22.6"),
    Client::new("flink-cdc", "flink-cdc")
        .setting("all_to_zero", "partition.strategy: all-to-zero")
        .since("3.2.0")
        .default()
        .checked("3.2.0", "3.6.0")
        .read("apache/flink-cdc 3.2.0 to 3.6.0 PipelineKafkaRecordSerializationSchema", SETS_PARTITION_ITSELF),
    Client::new("flink-cdc", "flink:fixed")
        .setting("", "no setting: FlinkFixedPartitioner, and records have no key")
        .until("3.2.0")
        .default()
        .checked("3.1.0", "3.1.1")
        .read("apache/flink-cdc 3.1.0, 3.1.1 KafkaDataSinkFactory", SETS_PARTITION_ITSELF),
    Client::new("flink-cdc", "java")
        .setting("hash_by_key", "partition.strategy: hash-by-key")
        .since("3.2.0")
        .checked("3.2.0", "3.6.0")
        .read("apache/flink-cdc 3.2.0 to 3.6.0 PipelineKafkaRecordSerializationSchema", DELEGATES_TO_JAVA),
    Client::new("beam", "java")
        .setting("", "partitioner.class unset")
        .default()
        .checked("2.5.0", "2.70.0")
        .read("beam-sdks-java-io-kafka 2.5.0, 2.70.0 KafkaWriter", DELEGATES_TO_JAVA),
    Client::new("nifi", "java")
        .setting("", "Partitioner Class: DefaultPartitioner")
        .since("2.4.0")
        .default()
        .checked("2.4.0", "2.11.0")
        .read("apache/nifi 2.4.0 to 2.11.0 PublishKafka, Kafka3ConnectionService", DELEGATES_TO_JAVA),
    Client::new("nifi", "java@2.4")
        .setting("", "Partitioner Class: DefaultPartitioner")
        .since("1.12.0")
        .until("2.4.0")
        .default()
        .checked("1.12.0", "2.3.0")
        .read("apache/nifi 1.12.0 to 2.3.0 PublishKafka_2_6, PublishKafka", DELEGATES_TO_JAVA),
    Client::new("nifi", "java@0.8")
        .setting("", "Partitioner Class: DefaultPartitioner")
        .until("1.12.0")
        .default()
        .checked("1.0.0", "1.10.0")
        .read("apache/nifi 1.0.0, 1.10.0 PublishKafka_0_10", DELEGATES_TO_JAVA),
    Client::new("kafka-rest", "java")
        .setting("", "producer.partitioner.class unset")
        .default()
        .checked("1.0.0", "8.3.0")
        .read("confluentinc/kafka-rest 1.0 to 8.3.0: each ProducerRecord, KafkaRestConfig", DELEGATES_TO_JAVA),
    Client::new("strimzi-kafka-bridge", "java")
        .setting("", "kafka.producer.partitioner.class unset")
        .default()
        .checked("0.12.0", "1.1.0")
        .read("strimzi/strimzi-kafka-bridge 0.12.0, 1.1.0: the message converters, KafkaProducerConfig", DELEGATES_TO_JAVA),
    Client::new("maxwell", "maxwell:murmur3_table")
        .setting("murmur3_table", "kafka_partition_hash=murmur3, producer_partition_by=table")
        .since("1.0.0")
        .checked("1.0.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:murmur3_primary_key")
        .setting("murmur3_primary_key", "kafka_partition_hash=murmur3, producer_partition_by=primary_key")
        .since("1.0.0")
        .checked("1.0.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("maxwell", "maxwell:murmur3_column")
        .setting("murmur3_column", "kafka_partition_hash=murmur3, producer_partition_by=column")
        .since("1.4.0")
        .checked("1.4.0", "1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Client::new("canal", "canal")
        .setting("", "canal.mq.partitionHash=TABLES:COLUMNS")
        .since("1.1.3")
        .default()
        .checked("1.1.3", "1.1.8")
        .run("connector.core 1.1.7"),
    Client::new("canal", "canal:no_database_hash")
        .setting("", "canal.mq.partitionHash=TABLE:COLUMN")
        .until("1.1.3")
        .default()
        .checked("1.1.1", "1.1.2")
        .read("alibaba/canal 1.1.1, 1.1.2 FlatMessage", SETS_PARTITION_ITSELF),
    Client::new("canal", "canal:no_database_hash")
        .setting("no_database_hash", "canal.mq.database.hash=false")
        .since("1.1.5")
        .checked("1.1.5", "1.1.8")
        .run("connector.core 1.1.7"),
    Client::new("canal", "canal:table")
        .setting("table", "canal.mq.partitionHash=TABLES")
        .since("1.1.3")
        .checked("1.1.3", "1.1.8")
        .run("connector.core 1.1.7"),
    Client::new("canal", "canal:no_partition_hash")
        .setting("no_partition_hash", "canal.mq.partitionHash unset")
        .checked("1.1.8", "1.1.8")
        .read("alibaba/canal 1.1.8 CanalKafkaProducer", SETS_PARTITION_ITSELF),
    Client::new("scala-producer", "scala-producer")
        .setting("", "partitioner.class unset, String keys")
        .since_accepting_older("0.8.2")
        .default()
        .retired()
        .checked("0.8.2.0", "1.1.1")
        .run("kafka_2.11 0.8.2.2"),
    Client::new("scala-producer", "scala-producer:byte_array_keys")
        .setting("byte_array_keys", "partitioner.class unset, byte[] keys")
        .retired()
        .checked("0.8.0", "1.1.1")
        .run("kafka_2.11 0.8.2.2"),
    Client::new("scala-producer", "scala-producer:byte_array")
        .setting("byte_array", "partitioner.class=kafka.producer.ByteArrayPartitioner")
        .since_accepting_older("0.8.2")
        .retired()
        .checked("0.8.2.0", "1.1.1")
        .run("kafka_2.11 0.8.2.2"),
    // librdkafka and its bindings.
    Client::new("librdkafka", "librdkafka:random")
        .setting("random", "partitioner=random")
        .checked("0.8.0", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:consistent")
        .setting("consistent", "partitioner=consistent")
        .checked("0.9.0", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:consistent_random")
        .setting("consistent_random", "partitioner=consistent_random")
        .since("0.9.1")
        .default()
        .checked("0.9.1", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:murmur2")
        .setting("murmur2", "partitioner=murmur2")
        .since("0.11.5")
        .checked("0.11.5", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "partitioner=murmur2_random")
        .since("0.11.5")
        .checked("0.11.5", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:fnv1a")
        .setting("fnv1a", "partitioner=fnv1a")
        .since("1.4.0")
        .checked("1.4.0", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "partitioner=fnv1a_random")
        .since("1.4.0")
        .checked("1.4.0", "2.16.0")
        .run("librdkafka 2.16.0"),
    Client::new("librdkafka", "librdkafka:random")
        .setting("", "no partitioner callback")
        .until("0.9.1")
        .long_ago()
        .default()
        .checked("0.8.0", "0.9.0")
        .read("confluentinc/librdkafka src/rdkafka_msg.c", RULE_TESTED_ELSEWHERE),
    Client::new("librdkafka", "librdkafka@0.11.4:murmur2")
        .setting("murmur2", "partitioner=murmur2")
        .since("0.11.4")
        .until("0.11.5")
        .long_ago()
        .checked("0.11.4", "0.11.4")
        .read("confluentinc/librdkafka src/rdkafka_msg.c", RULE_TESTED_ELSEWHERE),
    Client::new("librdkafka", "librdkafka@0.11.4:murmur2_random")
        .setting("murmur2_random", "partitioner=murmur2_random")
        .since("0.11.4")
        .until("0.11.5")
        .long_ago()
        .checked("0.11.4", "0.11.4")
        .read("confluentinc/librdkafka src/rdkafka_msg.c", RULE_TESTED_ELSEWHERE),
    Client::new("confluent-kafka", "librdkafka:random")
        .setting("random", "'partitioner': 'random'")
        .checked("0.11.6", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka", "librdkafka:consistent")
        .setting("consistent", "'partitioner': 'consistent'")
        .checked("0.11.6", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka", "librdkafka:consistent_random")
        .setting("consistent_random", "'partitioner': 'consistent_random'")
        .default()
        .checked("0.9.1.2", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka", "librdkafka:murmur2")
        .setting("murmur2", "'partitioner': 'murmur2'")
        .checked("0.11.6", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "'partitioner': 'murmur2_random'")
        .checked("0.11.6", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka", "librdkafka:fnv1a")
        .setting("fnv1a", "'partitioner': 'fnv1a'")
        .checked("1.4.0", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "'partitioner': 'fnv1a_random'")
        .checked("1.4.0", "2.16.2")
        .run("confluent-kafka 2.16.2"),
    Client::new("confluent-kafka-go", "librdkafka:consistent_random")
        .setting("consistent_random", "\"partitioner\": \"consistent_random\"")
        .default()
        .checked("0.9.2", "2.16.1")
        .run("confluent-kafka-go 2.11.1"),
    Client::new("confluent-kafka-go", "librdkafka:murmur2_random")
        .setting("murmur2_random", "\"partitioner\": \"murmur2_random\"")
        .checked("1.4.0", "2.16.1")
        .run("confluent-kafka-go 2.11.1"),
    Client::new("confluent-kafka-go", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "\"partitioner\": \"fnv1a_random\"")
        .checked("1.4.0", "2.16.1")
        .run("confluent-kafka-go 2.11.1"),
    Client::new("confluent-kafka-javascript", "librdkafka:consistent_random")
        .setting("consistent_random", "'partitioner': 'consistent_random'")
        .default()
        .checked("0.2.0", "1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Client::new("confluent-kafka-javascript", "librdkafka:murmur2_random")
        .setting("murmur2_random", "'partitioner': 'murmur2_random'")
        .checked("0.2.0", "1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Client::new("confluent-kafka-javascript", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "'partitioner': 'fnv1a_random'")
        .checked("0.2.0", "1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Client::new("confluent-kafka-javascript", "librdkafka:murmur2_random")
        .setting("kafkajs", "kafkaJS: {...}")
        .checked("0.2.0", "1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Client::new("confluent-kafka-dotnet", "librdkafka:consistent_random")
        .setting("consistent_random", "Partitioner = Partitioner.ConsistentRandom")
        .default()
        .checked("0.9.4", "2.15.0")
        .read("confluentinc/confluent-kafka-dotnet f96837a9", DELEGATES_TO_TESTED_CLIENT),
    Client::new("confluent-kafka-dotnet", "librdkafka:murmur2_random")
        .setting("murmur2_random", "Partitioner = Partitioner.Murmur2Random")
        .checked("0.11.5", "2.15.0")
        .read("confluentinc/confluent-kafka-dotnet f96837a9", DELEGATES_TO_TESTED_CLIENT),
    Client::new("confluent-kafka-dotnet", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "config.Set(\"partitioner\", \"fnv1a_random\")")
        .checked("2.15.0", "2.15.0")
        .read("confluentinc/confluent-kafka-dotnet f96837a9 Config.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("streamiz", "librdkafka:murmur2_random")
        .setting("murmur2_random", "Partitioner = Partitioner.Murmur2Random")
        .since("1.8.0")
        .default()
        .checked("1.8.0", "1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("streamiz", "streamiz:source_partition")
        .setting("", "no partitioner: the source record's partition")
        .since("1.7.0")
        .until("1.8.0")
        .default()
        .checked("1.7.0", "1.7.1")
        .read("LGouellec/streamiz 1.7.1 core/Processors/DefaultStreamPartitioner.cs", SETS_PARTITION_ITSELF),
    Client::new("streamiz", "librdkafka:murmur2_random")
        .setting("murmur2_random", "Partitioner = Partitioner.Murmur2Random")
        .since("1.5.0")
        .until("1.7.0")
        .default()
        .checked("1.5.0", "1.6.0")
        .read("LGouellec/streamiz 1.6.0 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("streamiz", "librdkafka:consistent_random")
        .setting("", "Partitioner unset")
        .until("1.5.0")
        .default()
        .checked("0.1.0", "1.4.2")
        .read("LGouellec/streamiz 1.4.2 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("streamiz", "streamiz:source_partition")
        .setting("source_partition", "DefaultPartitionerReshuffleEveryKey = false")
        .since("1.8.0")
        .checked("1.8.0", "1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/Processors/DefaultStreamPartitioner.cs", SETS_PARTITION_ITSELF),
    Client::new("streamiz", "librdkafka:consistent_random")
        .setting("consistent_random", "Partitioner = Partitioner.ConsistentRandom")
        .since("1.8.0")
        .checked("1.8.0", "1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("streamiz", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "config.AddConfig(\"producer.partitioner\", \"fnv1a_random\")")
        .since("1.8.0")
        .checked("1.8.0", "1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("clickhouse", "librdkafka:consistent_random")
        .setting("consistent_random", "<kafka><partitioner>consistent_random</partitioner></kafka>")
        .default()
        .without_versions()
        .read("ClickHouse/ClickHouse 022a885 src/Storages/Kafka/KafkaProducer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Client::new("clickhouse", "librdkafka:murmur2_random")
        .setting("murmur2_random", "<kafka><partitioner>murmur2_random</partitioner></kafka>")
        .without_versions()
        .read("ClickHouse/ClickHouse 022a885 src/Storages/Kafka/KafkaProducer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Client::new("clickhouse", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "<kafka><partitioner>fnv1a_random</partitioner></kafka>")
        .without_versions()
        .read("ClickHouse/ClickHouse 022a885 src/Storages/Kafka/KafkaProducer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Client::new("materialize", "materialize")
        .setting("", "no PARTITION BY")
        .default()
        .without_versions()
        .read("MaterializeInc/materialize 03467ad src/storage/src/sink/kafka.rs", SETS_PARTITION_ITSELF),
    Client::new("materialize", "materialize:partition_by")
        .setting("partition_by", "PARTITION BY = EXPRESSION")
        .without_versions()
        .read("MaterializeInc/materialize 03467ad src/storage/src/sink/kafka.rs", SETS_PARTITION_ITSELF),
    Client::new("materialize", "librdkafka:consistent_random")
        .setting("legacy", "a sink from before the stable partitioning of 2024")
        .retired()
        .without_versions()
        .read("MaterializeInc/materialize, issue 26353 and pull request 26423", DELEGATES_TO_TESTED_CLIENT),
    Client::new("node-rdkafka", "librdkafka:consistent_random")
        .setting("consistent_random", "'partitioner': 'consistent_random' in the topic configuration")
        .default()
        .checked("0.6.0", "3.6.1")
        .run("node-rdkafka 3.6.1"),
    Client::new("node-rdkafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "'partitioner': 'murmur2_random' in the topic configuration")
        .checked("2.5.0", "3.6.1")
        .run("node-rdkafka 3.6.1"),
    Client::new("node-rdkafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "'partitioner': 'fnv1a_random' in the topic configuration")
        .checked("2.9.0", "3.6.1")
        .run("node-rdkafka 3.6.1"),
    Client::new("rdkafka", "librdkafka:consistent_random")
        .setting("consistent_random", ".set(\"partitioner\", \"consistent_random\")")
        .default()
        .checked("0.6.0", "0.39.0")
        .run("rdkafka 0.39.0"),
    Client::new("rdkafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", ".set(\"partitioner\", \"murmur2_random\")")
        .since("0.18.0")
        .checked("0.18.0", "0.39.0")
        .run("rdkafka 0.39.0"),
    Client::new("rdkafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", ".set(\"partitioner\", \"fnv1a_random\")")
        .checked("0.24.0", "0.39.0")
        .run("rdkafka 0.39.0"),
    Client::new("rdkafka", "librdkafka@0.11.4:murmur2_random")
        .setting("murmur2_random", ".set(\"partitioner\", \"murmur2_random\")")
        .until("0.18.0")
        .long_ago()
        .checked("0.16.0", "0.17.0")
        .read("fede1024/rust-rdkafka and its librdkafka 0.11.4", RULE_TESTED_ELSEWHERE),
    Client::new("kcat", "librdkafka:consistent_random")
        .setting("consistent_random", "-X partitioner=consistent_random")
        .default()
        .checked("1.1.0", "1.7.1")
        .run("kcat 1.7.1"),
    Client::new("kcat", "librdkafka:murmur2_random")
        .setting("murmur2_random", "-X partitioner=murmur2_random")
        .checked("1.4.0", "1.7.1")
        .run("kcat 1.7.1"),
    Client::new("kcat", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "-X partitioner=fnv1a_random")
        .checked("1.7.1", "1.7.1")
        .read("edenhill/kcat 1.7.1 kcat.c", DELEGATES_TO_TESTED_CLIENT),
    Client::new("php-rdkafka", "librdkafka:consistent_random")
        .setting("consistent_random", "$conf->set('partitioner', 'consistent_random')")
        .default()
        .checked("1.0.0", "6.0.4")
        .read("arnaud-lb/php-rdkafka a5ddf70", DELEGATES_TO_TESTED_CLIENT),
    Client::new("php-rdkafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "$conf->set('partitioner', 'murmur2_random')")
        .checked("3.0.0", "6.0.4")
        .read("arnaud-lb/php-rdkafka a5ddf70", DELEGATES_TO_TESTED_CLIENT),
    Client::new("php-rdkafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "$conf->set('partitioner', 'fnv1a_random')")
        .checked("6.0.4", "6.0.4")
        .read("arnaud-lb/php-rdkafka a5ddf70", DELEGATES_TO_TESTED_CLIENT),
    Client::new("cppkafka", "librdkafka:consistent_random")
        .setting("consistent_random", "config.set(\"partitioner\", \"consistent_random\")")
        .default()
        .checked("0.4.1", "0.4.1")
        .read("mfontanini/cppkafka src/producer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Client::new("cppkafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "config.set(\"partitioner\", \"murmur2_random\")")
        .checked("0.4.1", "0.4.1")
        .read("mfontanini/cppkafka src/producer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Client::new("cppkafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "config.set(\"partitioner\", \"fnv1a_random\")")
        .checked("0.4.1", "0.4.1")
        .read("mfontanini/cppkafka src/producer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Client::new("modern-cpp-kafka", "librdkafka:consistent_random")
        .setting("consistent_random", "props.put(\"partitioner\", \"consistent_random\")")
        .since("2021.04.19")
        .default()
        .checked("2021.04.19", "2024.07.03")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Client::new("modern-cpp-kafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "props.put(\"partitioner\", \"murmur2_random\")")
        .since("2021.04.19")
        .checked("2021.04.19", "2024.07.03")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Client::new("modern-cpp-kafka", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "props.put(\"partitioner\", \"fnv1a_random\")")
        .checked("2020.11.11", "2024.07.03")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Client::new("modern-cpp-kafka", "librdkafka:murmur2_random")
        .setting("murmur2_random", "props.put(\"partitioner\", \"murmur2_random\")")
        .until("2021.04.19")
        .default()
        .checked("2020.11.11", "2021.02.26")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Client::new("modern-cpp-kafka", "librdkafka:consistent_random")
        .setting("consistent_random", "props.put(\"partitioner\", \"consistent_random\")")
        .until("2021.04.19")
        .checked("2020.11.11", "2021.02.26")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Client::new("rdkafka-ruby", "librdkafka:consistent_random")
        .setting("consistent_random", "\"partitioner\": \"consistent_random\"")
        .default()
        .checked("0.1.0", "0.29.0")
        .read("karafka/rdkafka-ruby 81be258f", DELEGATES_TO_TESTED_CLIENT),
    Client::new("rdkafka-ruby", "librdkafka:murmur2_random")
        .setting("murmur2_random", "\"partitioner\": \"murmur2_random\"")
        .checked("0.4.0", "0.29.0")
        .read("karafka/rdkafka-ruby 81be258f", DELEGATES_TO_TESTED_CLIENT),
    Client::new("rdkafka-ruby", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "\"partitioner\": \"fnv1a_random\"")
        .checked("0.29.0", "0.29.0")
        .read("karafka/rdkafka-ruby 81be258f", DELEGATES_TO_TESTED_CLIENT),
    Client::new("rdkafka-ruby", "rdkafka-ruby:partition_key")
        .setting("partition_key", "partition_key: beside or instead of key:")
        .since_accepting_older("0.8.0")
        .checked("0.8.0", "0.29.0")
        .read("karafka/rdkafka-ruby 81be258f, lib/rdkafka/bindings.rb", SETS_PARTITION_ITSELF),
    Client::new("rdkafka-ruby", "rdkafka-ruby:partition_key_murmur2_random")
        .setting("partition_key_murmur2_random", "partition_key:, \"partitioner\": \"murmur2_random\"")
        .since("0.12.0")
        .checked("0.12.0", "0.29.0")
        .read("karafka/rdkafka-ruby 81be258f, lib/rdkafka/bindings.rb", SETS_PARTITION_ITSELF),
    Client::new("rdkafka-ruby", "rdkafka-ruby:partition_key")
        .setting("partition_key_murmur2_random", "partition_key:, \"partitioner\": \"murmur2_random\"")
        .until("0.12.0")
        .checked("0.8.0", "0.11.0")
        .read("karafka/rdkafka-ruby lib/rdkafka/bindings.rb", SETS_PARTITION_ITSELF),
    Client::new("vector", "librdkafka:consistent_random")
        .setting("consistent_random", "librdkafka_options.partitioner = \"consistent_random\"")
        .default()
        .checked("0.2.0", "0.57.0")
        .read("vectordotdev/vector src/sinks/kafka/config.rs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("vector", "librdkafka:murmur2_random")
        .setting("murmur2_random", "librdkafka_options.partitioner = \"murmur2_random\"")
        .since("0.18.0")
        .checked("0.18.0", "0.57.0")
        .read("vectordotdev/vector src/sinks/kafka/config.rs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("vector", "librdkafka:murmur2")
        .setting("murmur2_random", "librdkafka_options.partitioner = \"murmur2_random\"")
        .until("0.18.0")
        .checked("0.8.0", "0.17.3")
        .read("vectordotdev/vector src/sinks/kafka.rs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("vector", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "librdkafka_options.partitioner = \"fnv1a_random\"")
        .checked("0.57.0", "0.57.0")
        .read("vectordotdev/vector src/sinks/kafka/config.rs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluent-bit", "librdkafka:consistent_random")
        .setting("consistent_random", "rdkafka.partitioner consistent_random")
        .default()
        .checked("0.13.0", "5.1.1")
        .read("fluent/fluent-bit plugins/out_kafka", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluent-bit", "librdkafka:murmur2_random")
        .setting("murmur2_random", "rdkafka.partitioner murmur2_random")
        .since("1.0.0")
        .checked("1.0.0", "5.1.1")
        .read("fluent/fluent-bit plugins/out_kafka", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluent-bit", "librdkafka@0.11.4:murmur2_random")
        .setting("murmur2_random", "rdkafka.partitioner murmur2_random")
        .until("1.0.0")
        .long_ago()
        .checked("0.13.0", "0.14.9")
        .read("fluent/fluent-bit plugins/out_kafka and its librdkafka 0.11.4", RULE_TESTED_ELSEWHERE),
    Client::new("fluent-bit", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "rdkafka.partitioner fnv1a_random")
        .checked("5.1.1", "5.1.1")
        .read("fluent/fluent-bit plugins/out_kafka", DELEGATES_TO_TESTED_CLIENT),
    Client::new("quixstreams", "librdkafka:murmur2")
        .setting("murmur2", "\"partitioner\": \"murmur2\" in producer_extra_config")
        .since_accepting_older("2.0.0")
        .default()
        .checked("2.3.0", "3.28.1")
        .run("quixstreams 3.28.1"),
    Client::new("quixstreams", "librdkafka:murmur2_random")
        .setting("murmur2_random", "\"partitioner\": \"murmur2_random\" in producer_extra_config")
        .since_accepting_older("2.6.0")
        .checked("2.6.0", "3.28.1")
        .run("quixstreams 3.28.1"),
    Client::new("quixstreams", "librdkafka:consistent_random")
        .setting("consistent_random", "\"partitioner\": \"consistent_random\" in producer_extra_config")
        .checked("3.28.1", "3.28.1")
        .run("quixstreams 3.28.1"),
    Client::new("quixstreams", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "\"partitioner\": \"fnv1a_random\" in producer_extra_config")
        .checked("3.28.1", "3.28.1")
        .run("quixstreams 3.28.1"),
    Client::new("quixstreams", "librdkafka:consistent_random")
        .setting("", "Partitioner unset")
        .until("2.0.0")
        .default()
        .checked("0.5.0", "0.5.7")
        .read("quixio/quix-streams PublisherConfiguration.cs", DELEGATES_TO_TESTED_CLIENT),
    Client::new("faststream.confluent", "librdkafka:consistent_random")
        .setting("consistent_random", "partitioner=\"consistent_random\"")
        .default()
        .checked("0.5.0", "0.7.8")
        .run("faststream 0.7.8"),
    Client::new("faststream.confluent", "librdkafka:murmur2_random")
        .setting("murmur2_random", "partitioner=\"murmur2_random\"")
        .checked("0.5.0", "0.7.8")
        .run("faststream 0.7.8"),
    Client::new("faststream.confluent", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "partitioner=\"fnv1a_random\"")
        .checked("0.5.0", "0.7.8")
        .run("faststream 0.7.8"),
    Client::new("bytewax", "librdkafka:consistent_random")
        .setting("consistent_random", "add_config={\"partitioner\": \"consistent_random\"}")
        .default()
        .checked("0.16.0", "0.21.1")
        .run("bytewax 0.21.1"),
    Client::new("bytewax", "librdkafka:murmur2_random")
        .setting("murmur2_random", "add_config={\"partitioner\": \"murmur2_random\"}")
        .checked("0.16.0", "0.21.1")
        .run("bytewax 0.21.1"),
    Client::new("bytewax", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "add_config={\"partitioner\": \"fnv1a_random\"}")
        .checked("0.16.0", "0.21.1")
        .run("bytewax 0.21.1"),
    Client::new("risingwave", "risingwave")
        .setting("", "a sink with connector = 'kafka'")
        .default()
        .checked("1.0.0", "3.0.3")
        .read("risingwavelabs/risingwave 1.0.0 to 3.0.3 src/connector/src/sink/kafka.rs", DELEGATES_TO_TESTED_CLIENT),
    // Go.
    Client::new("sarama", "sarama:hash")
        .setting("hash", "config.Producer.Partitioner = sarama.NewHashPartitioner")
        .default()
        .checked("1.0.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:reference_hash")
        .setting("reference_hash", "config.Producer.Partitioner = sarama.NewReferenceHashPartitioner")
        .since("1.18.0")
        .checked("1.18.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:consistent_crc")
        .setting("consistent_crc", "config.Producer.Partitioner = sarama.NewConsistentCRCHashPartitioner")
        .since("1.41.0")
        .checked("1.41.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:murmur2")
        .setting("murmur2", "config.Producer.Partitioner = sarama.NewMurmur2Partitioner")
        .since("1.50.0")
        .checked("1.50.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:custom_crc32")
        .setting("custom_crc32", "config.Producer.Partitioner = sarama.NewCustomHashPartitioner(crc32.NewIEEE)")
        .since_accepting_older("1.12.0")
        .checked("1.12.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:custom_crc32_abs_first")
        .setting("custom_crc32_abs_first", "config.Producer.Partitioner = sarama.NewCustomPartitioner(sarama.WithAbsFirst(), sarama.WithCustomHashFunction(crc32.NewIEEE))")
        .since_accepting_older("1.18.0")
        .checked("1.18.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:custom_hash_unsigned")
        .setting("custom_hash_unsigned", "config.Producer.Partitioner = sarama.NewCustomPartitioner(sarama.WithHashUnsigned())")
        .since_accepting_older("1.41.0")
        .checked("1.41.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:random")
        .setting("random", "config.Producer.Partitioner = sarama.NewRandomPartitioner")
        .checked("1.0.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:round_robin")
        .setting("round_robin", "config.Producer.Partitioner = sarama.NewRoundRobinPartitioner")
        .checked("1.0.0", "1.62.0")
        .run("IBM/sarama 1.61.1"),
    Client::new("sarama", "sarama:manual")
        .setting("manual", "config.Producer.Partitioner = sarama.NewManualPartitioner")
        .checked("1.0.0", "1.62.0")
        .read("IBM/sarama 1.61.1 partitioner.go", SETS_PARTITION_ITSELF),
    Client::new("telegraf", "telegraf")
        .setting("", "outputs.kafka (sarama's default)")
        .since("1.8.0")
        .default()
        .checked("1.8.0", "1.39.3")
        .run("telegraf 1.37.2"),
    Client::new("telegraf", "sarama:hash")
        .setting("", "outputs.kafka: an empty key is hashed")
        .until("1.8.0")
        .default()
        .checked("0.1.7", "1.7.4")
        .read("influxdata/telegraf plugins/outputs/kafka/kafka.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("cockroachdb", "cockroachdb")
        .setting("", "a changefeed into kafka://")
        .default()
        .checked("24.2.0", "26.1.0")
        .read("cockroachdb/cockroach 0206d41 pkg/ccl/changefeedccl/sink_kafka_v2.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("cockroachdb", "cockroachdb:murmur2")
        .setting("murmur2", "SET CLUSTER SETTING changefeed.partition_alg.enabled=true; CREATE CHANGEFEED ... WITH partition_alg='murmur2'")
        .since("25.4.4")
        .checked("25.4.4", "26.1.0")
        .read("cockroachdb/cockroach pull request 161265, its backports, and the release notes of 26.1", DELEGATES_TO_TESTED_CLIENT),
    // The option was added to 25.2 and 25.4 later, and never to 25.3.
    Client::new("cockroachdb", "cockroachdb:murmur2")
        .setting("murmur2", "SET CLUSTER SETTING changefeed.partition_alg.enabled=true; CREATE CHANGEFEED ... WITH partition_alg='murmur2'")
        .since("25.2.12")
        .until("25.3.0")
        .checked("25.2.12", "25.2.12")
        .read("cockroachdb/cockroach pull request 161265, its backports, and the release notes of 26.1", DELEGATES_TO_TESTED_CLIENT),
    Client::new("goka", "sarama:hash")
        .setting("", "goka.DefaultHasher()")
        .default()
        .checked("0.1.0", "1.1.16")
        .run("lovoo/goka 1.1.16"),
    Client::new("ticdc", "ticdc")
        .setting("default", "partition = \"default\"")
        .since("5.0.0")
        .default()
        .checked("5.0.0", "8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Client::new("ticdc", "ticdc@4")
        .setting("default", "dispatcher = \"default\": by the unique index if the table has only one, else by the table")
        .until("5.0.0")
        .default()
        .checked("4.0.6", "4.0.16")
        .read("pingcap/tiflow 4.0.6, 4.0.16 cdc/sink/dispatcher", SETS_PARTITION_ITSELF),
    Client::new("ticdc", "ticdc")
        .setting("table", "partition = \"table\"")
        .checked("4.0.0", "8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Client::new("ticdc", "ticdc:index_value")
        .setting("index_value", "partition = \"index-value\"")
        .checked("4.0.6", "8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Client::new("ticdc", "ticdc:index_value")
        .setting("columns", "partition = \"columns\"")
        .since("7.5.0")
        .checked("7.5.0", "8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Client::new("ticdc", "ticdc:ts")
        .setting("ts", "partition = \"ts\"")
        .checked("8.5.7", "8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    // kafka-go.
    Client::new("kafka-go", "kafka-go:round_robin")
        .setting("round_robin", "Balancer: &kafka.RoundRobin{}")
        .default()
        .checked("0.1.0", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:hash")
        .setting("hash", "Balancer: &kafka.Hash{}")
        .since("0.3.1")
        .checked("0.3.1", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go@0.2:hash")
        .setting("hash", "Balancer: &kafka.Hash{}")
        .since("0.1.0")
        .until("0.3.1")
        .checked("0.1.0", "0.3.0")
        .run("segmentio/kafka-go 0.3.0"),
    Client::new("kafka-go", "kafka-go:reference_hash")
        .setting("reference_hash", "Balancer: &kafka.ReferenceHash{}")
        .since("0.4.32")
        .checked("0.4.32", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:crc32")
        .setting("crc32", "Balancer: &kafka.CRC32Balancer{}")
        .since("0.3.1")
        .checked("0.3.1", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:crc32_consistent")
        .setting("crc32_consistent", "Balancer: &kafka.CRC32Balancer{Consistent: true}")
        .since("0.3.1")
        .checked("0.3.1", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:murmur2")
        .setting("murmur2", "Balancer: &kafka.Murmur2Balancer{}")
        .since("0.3.1")
        .checked("0.3.1", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:murmur2_consistent")
        .setting("murmur2_consistent", "Balancer: &kafka.Murmur2Balancer{Consistent: true}")
        .since("0.3.1")
        .checked("0.3.1", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:least_bytes")
        .setting("least_bytes", "Balancer: &kafka.LeastBytes{}")
        .checked("0.1.0", "0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Client::new("kafka-go", "kafka-go:round_robin")
        .setting("new_writer", "kafka.NewWriter, which drops the Balancer of its WriterConfig")
        .since("0.4.1")
        .until("0.4.3")
        .checked("0.4.1", "0.4.2")
        .read("segmentio/kafka-go 0.4.1 and 0.4.2 writer.go", LATER_VERSION_TESTED),
    Client::new("pgstream", "kafka-go:crc32")
        .setting("", "a Kafka target")
        .default()
        .checked("0.1.0", "1.4.1")
        .read("xataio/pgstream 1.4.1 pkg/kafka/kafka_writer.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("xk6-kafka", "librdkafka:consistent_random")
        .setting("", "no balancer")
        .since("2.0.0")
        .default()
        .checked("2.0.0", "2.1.0")
        .read("mostafa/xk6-kafka 2.0.0, 2.1.0 producer.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("xk6-kafka", "kafka-go:least_bytes")
        .setting("least_bytes", "balancer: BALANCER_LEAST_BYTES")
        .until("2.0.0")
        .default()
        .checked("0.0.1", "1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("xk6-kafka", "kafka-go:round_robin")
        .setting("round_robin", "balancer: BALANCER_ROUND_ROBIN")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.12.0", "1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("xk6-kafka", "kafka-go:hash")
        .setting("hash", "balancer: BALANCER_HASH")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.14.0", "1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("xk6-kafka", "kafka-go:crc32")
        .setting("crc32", "balancer: BALANCER_CRC32")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.12.0", "1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("xk6-kafka", "kafka-go:murmur2")
        .setting("murmur2", "balancer: BALANCER_MURMUR2")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.14.0", "1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    // franz-go.
    Client::new("franz-go", "franz-go")
        .setting("", "no RecordPartitioner: UniformBytesPartitioner")
        .since("1.6.0")
        .default()
        .checked("1.6.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go")
        .setting("", "no RecordPartitioner: StickyKeyPartitioner")
        .since("0.1.0")
        .until("1.6.0")
        .default()
        .checked("0.1.0", "1.5.3")
        .run("twmb/franz-go 1.5.3"),
    Client::new("franz-go", "franz-go")
        .setting("sticky_key", "kgo.RecordPartitioner(kgo.StickyKeyPartitioner(nil))")
        .checked("0.1.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:kafka_hasher_fnv1a")
        .setting("kafka_hasher_fnv1a", "kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.KafkaHasher(fnv1a)))")
        .checked("0.1.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:sarama_hasher")
        .setting("sarama_hasher", "kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaHasher(fnv1a)))")
        .checked("0.1.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:sarama_hasher_crc32")
        .setting("sarama_hasher_crc32", "kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaHasher(crc32.ChecksumIEEE)))")
        .checked("0.1.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:sarama_compat_hasher")
        .setting("sarama_compat_hasher", "kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(fnv1a)))")
        .since("1.16.0")
        .checked("1.16.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:sarama_compat_hasher_crc32")
        .setting("sarama_compat_hasher_crc32", "kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(crc32.ChecksumIEEE)))")
        .since("1.16.0")
        .checked("1.16.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:sticky")
        .setting("sticky", "kgo.RecordPartitioner(kgo.StickyPartitioner())")
        .checked("0.1.0", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:round_robin")
        .setting("round_robin", "kgo.RecordPartitioner(kgo.RoundRobinPartitioner())")
        .since_accepting_older("0.10.2")
        .checked("0.10.2", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:least_backup")
        .setting("least_backup", "kgo.RecordPartitioner(kgo.LeastBackupPartitioner())")
        .since_accepting_older("0.10.1")
        .checked("0.10.1", "1.22.4")
        .run("twmb/franz-go 1.22.3"),
    Client::new("franz-go", "franz-go:manual")
        .setting("manual", "kgo.RecordPartitioner(kgo.ManualPartitioner())")
        .since_accepting_older("0.8.1")
        .checked("0.8.1", "1.22.4")
        .read("twmb/franz-go 1.22.3 pkg/kgo/partitioner.go", SETS_PARTITION_ITSELF),
    Client::new("rpk", "franz-go")
        .setting("", "rpk topic produce, without --partition")
        .since("21.10.1")
        .default()
        .checked("21.10.1", "24.3.2")
        .read("redpanda-data/redpanda 091f1b9 src/go/rpk/pkg/cli/topic/produce.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("rpk", "librdkafka:fnv1a")
        .setting("", "rpk topic produce: no key is sent as an empty one")
        .until("21.10.1")
        .default()
        .checked("20.12.5", "21.9.6")
        .read("redpanda-data/redpanda src/go/rpk/pkg/cli/cmd/topic/produce.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("rpk", "librdkafka:murmur2")
        .setting("jvm_partitioner", "--jvm-partitioner")
        .until("21.10.1")
        .checked("20.12.5", "21.9.6")
        .read("redpanda-data/redpanda src/go/rpk/pkg/cli/cmd/topic/produce.go", RULE_TESTED_ELSEWHERE),
    // Shippers written in Go.
    Client::new("beats", "beats")
        .setting("hash", "partition.hash")
        .since("7.12.1")
        .default()
        .checked("7.12.1", "7.17.29")
        .run("beats 7.17.0"),
    Client::new("beats", "beats@7.12.0")
        .setting("hash", "partition.hash")
        .until("7.12.1")
        .default()
        .checked("5.6.16", "7.12.0")
        .run("beats 7.12.0"),
    Client::new("beats", "beats:random")
        .setting("random", "partition.random")
        .checked("5.6.16", "7.17.29")
        .run("beats 7.17.0"),
    Client::new("beats", "beats:round_robin")
        .setting("round_robin", "partition.round_robin")
        .checked("5.6.16", "7.17.29")
        .run("beats 7.17.0"),
    Client::new("beats", "beats:fields")
        .setting("fields", "partition.hash.hash: [FIELDS]")
        .since("7.12.1")
        .checked("7.12.1", "7.17.0")
        .run("beats 7.17.0"),
    Client::new("beats", "beats@7.12.0:fields")
        .setting("fields", "partition.hash.hash: [FIELDS]")
        .until("7.12.1")
        .checked("7.12.0", "7.12.0")
        .read("elastic/beats 7.12.0 libbeat/outputs/kafka/partition.go", SETS_PARTITION_ITSELF),
    Client::new("otel", "otel")
        .setting("", "record_partitioner: {sticky_key: {hasher: sarama_compat}}")
        .since("0.135.0")
        .default()
        .checked("0.135.0", "0.167.0")
        .run("kafkaexporter 0.165.1"),
    Client::new("otel", "sarama:hash")
        .setting("", "no setting")
        .since("0.126.0")
        .until("0.135.0")
        .default()
        .checked("0.126.0", "0.134.0")
        .read("kafkaexporter 0.126.0, 0.134.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("otel", "librdkafka:fnv1a")
        .setting("", "no setting: a null key is hashed as an empty one")
        .since("0.124.0")
        .until("0.126.0")
        .default()
        .checked("0.124.1", "0.125.0")
        .read("kafkaexporter 0.124.1, 0.125.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("otel", "sarama:hash")
        .setting("", "no setting")
        .since("0.27.0")
        .until("0.124.0")
        .default()
        .checked("0.27.0", "0.123.0")
        .read("kafkaexporter 0.100.0, 0.123.0", DELEGATES_TO_TESTED_CLIENT),
    Client::new("otel", "librdkafka:fnv1a")
        .setting("", "no setting: a null key is hashed as an empty one")
        .since("0.25.0")
        .until("0.27.0")
        .default()
        .checked("0.25.0", "0.26.0")
        .read("go.opentelemetry.io/collector exporter/kafkaexporter", DELEGATES_TO_TESTED_CLIENT),
    Client::new("otel", "sarama:hash")
        .setting("", "no setting")
        .until("0.25.0")
        .default()
        .checked("0.24.0", "0.24.0")
        .read("go.opentelemetry.io/collector exporter/kafkaexporter", DELEGATES_TO_TESTED_CLIENT),
    Client::new("otel", "otel:murmur2")
        .setting("murmur2", "record_partitioner: {sticky_key: {hasher: murmur2}}")
        .since("0.150.0")
        .checked("0.150.0", "0.167.0")
        .run("kafkaexporter 0.165.1"),
    Client::new("redpanda-connect", "redpanda-connect:fnv1a_hash")
        .setting("fnv1a_hash", "output kafka, partitioner: fnv1a_hash")
        .default()
        .checked("3.7.0", "4.106.0")
        .run("benthos 4.27.0"),
    Client::new("redpanda-connect", "redpanda-connect:murmur2_hash")
        .setting("murmur2_hash", "output kafka, partitioner: murmur2_hash")
        .since_accepting_older("3.7.0")
        .checked("3.7.0", "4.106.0")
        .run("benthos 4.27.0"),
    Client::new("redpanda-connect", "franz-go")
        .setting("redpanda", "output: {redpanda: {partitioner: murmur2_hash}}")
        .since("4.39.0")
        .checked("4.39.0", "4.106.0")
        .read("redpanda-data/connect 4.39.0, 4.106.0 internal/impl/kafka/franz_writer.go", DELEGATES_TO_TESTED_CLIENT),
    Client::new("redpanda-connect", "franz-go")
        .setting("kafka_franz", "output kafka_franz, partitioner: murmur2_hash")
        .since_accepting_older("3.61.0")
        .retired()
        .checked("3.61.0", "4.106.0")
        .run("benthos 4.27.0"),
    // Node.js.
    Client::new("kafkajs", "kafkajs")
        .setting("", "createPartitioner: Partitioners.DefaultPartitioner")
        .since("2.0.0")
        .default()
        .checked("2.0.0", "2.2.4")
        .run("kafkajs 2.2.4"),
    Client::new("kafkajs", "kafkajs@1")
        .setting("", "createPartitioner: Partitioners.DefaultPartitioner")
        .since("0.1.0")
        .until("2.0.0")
        .default()
        .checked("0.1.0", "1.16.0")
        .run("kafkajs 1.16.0"),
    Client::new("kafkajs", "kafkajs")
        .setting("java_compatible", "createPartitioner: Partitioners.JavaCompatiblePartitioner")
        .since("1.8.0")
        .checked("1.8.0", "2.2.4")
        .run("kafkajs 1.16.0"),
    Client::new("kafkajs", "kafkajs@1")
        .setting("legacy", "createPartitioner: Partitioners.LegacyPartitioner")
        .since("2.0.0")
        .checked("2.0.0", "2.2.4")
        .run("kafkajs 2.2.4"),
    Client::new("platformatic", "platformatic")
        .setting("", "no partitioner")
        .default()
        .checked("0.1.0", "2.15.0")
        .run("@platformatic/kafka 1.35.0, 2.15.0"),
    Client::new("platformatic", "platformatic:compatibility")
        .setting("compatibility", "partitioner: compatibilityPartitioner")
        .since("1.32.0")
        .checked("1.32.0", "2.15.0")
        .run("@platformatic/kafka 1.35.0, 2.15.0"),
    Client::new("kafka-node", "kafka-node")
        .setting("", "Producer, partitionerType: 0")
        .default()
        .retired()
        .checked("0.0.4", "5.0.0")
        .run("kafka-node 5.0.0"),
    Client::new("kafka-node", "kafka-node:random")
        .setting("random", "partitionerType: 1")
        .retired()
        .checked("0.3.1", "5.0.0")
        .run("kafka-node 5.0.0"),
    Client::new("kafka-node", "kafka-node:cyclic")
        .setting("cyclic", "partitionerType: 2, and HighLevelProducer")
        .retired()
        .checked("0.3.1", "5.0.0")
        .run("kafka-node 5.0.0"),
    Client::new("kafka-node", "kafka-node:keyed")
        .setting("keyed", "partitionerType: 3")
        .retired()
        .checked("0.3.1", "5.0.0")
        .run("kafka-node 5.0.0"),
    Client::new("no-kafka", "no-kafka")
        .setting("", "DefaultPartitioner")
        .since("3.0.0")
        .default()
        .retired()
        .checked("3.0.0", "3.4.4")
        .run("no-kafka 3.4.3"),
    Client::new("no-kafka", "no-kafka:hash_crc32")
        .setting("hash_crc32", "partitioner: new Kafka.HashCRC32Partitioner()")
        .since_accepting_older("3.0.1")
        .retired()
        .checked("3.0.1", "3.4.3")
        .run("no-kafka 3.4.3"),
    Client::new("no-kafka", "brod")
        .setting("", "a partition in each message")
        .until("3.0.0")
        .long_ago()
        .default()
        .checked("0.2.4", "2.9.2")
        .read("oleksiyk/kafka lib/producer.js", SETS_PARTITION_ITSELF),
    Client::new("kafka-ts", "kafka-ts")
        .setting("", "defaultPartitioner")
        .since_accepting_older("1.4.0")
        .default()
        .checked("1.4.0", "1.5.0")
        .run("kafka-ts 1.5.0"),
    // Python.
    Client::new("kafka-python", "kafka-python")
        .setting("", "partitioner=DefaultPartitioner()")
        .since("1.0.0")
        .default()
        .checked("1.0.0", "3.0.13")
        .run("kafka-python 1.4.7, 2.3.3, 3.0.13"),
    Client::new("kafka-python", "kafka-python:sticky")
        .setting("sticky", "partitioner=StickyPartitioner()")
        .since("3.0.0")
        .checked("3.0.0", "3.0.13")
        .run("kafka-python 3.0.13"),
    Client::new("kafka-python", "kafka-python@0.8:hashed")
        .setting("hashed", "KeyedProducer, HashedPartitioner on Python 2")
        .since("0.8.0")
        .until("2.0.0")
        .checked("0.8.0", "1.4.7")
        .run("kafka-python 0.9.5"),
    Client::new("aiokafka", "aiokafka")
        .setting("", "partitioner=DefaultPartitioner()")
        .default()
        .checked("0.0.1", "0.15.0")
        .run("aiokafka 0.15.0"),
    Client::new("faust", "aiokafka")
        .setting("", "producer_partitioner unset")
        .default()
        .checked("0.1.0", "0.15.3")
        .run("faust-streaming 0.15.3"),
    Client::new("faststream.kafka", "aiokafka")
        .setting("", "partitioner=DefaultPartitioner()")
        .default()
        .checked("0.1.0", "0.7.8")
        .run("faststream 0.7.8"),
    Client::new("pykafka", "pykafka:random")
        .setting("random", "partitioner=RandomPartitioner()")
        .default()
        .retired()
        .checked("1.0.0", "2.8.0")
        .run("pykafka 2.8.0"),
    #[cfg(feature = "digests")]
    Client::new("pykafka", "pykafka:hashing")
        .setting("hashing", "partitioner=HashingPartitioner()")
        .since_accepting_older("2.2.0")
        .retired()
        .checked("2.2.0", "2.8.0")
        .run("pykafka 2.8.0"),
    // Ruby, Rust, Erlang, Elixir, PHP.
    Client::new("ruby-kafka", "ruby-kafka")
        .setting("", "Kafka::Partitioner.new")
        .default()
        .checked("0.1.0", "1.5.1")
        .read("zendesk/ruby-kafka 1.5.1 lib/kafka/partitioner.rb, with Ruby's own Zlib.crc32 run", RULE_TESTED_ELSEWHERE),
    Client::new("ruby-kafka", "ruby-kafka:murmur2")
        .setting("murmur2", "Kafka::Partitioner.new(hash_function: :murmur2)")
        .since("1.4.0")
        .checked("1.4.0", "1.5.1")
        .read("zendesk/ruby-kafka 1.5.1 lib/kafka/partitioner.rb", RULE_TESTED_ELSEWHERE),
    Client::new("ruby-kafka", "ruby-kafka:partition_key")
        .setting("partition_key", "partition_key: beside or instead of key:")
        .checked("1.5.0", "1.5.0")
        .read("zendesk/ruby-kafka 1.5.0 lib/kafka/partitioner.rb", SETS_PARTITION_ITSELF),
    Client::new("fluentd", "ruby-kafka")
        .setting("", "partitioner_hash_function crc32")
        .default()
        .checked("0.17.0", "0.19.7")
        .read("fluent/fluent-plugin-kafka 0.19.7 out_kafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluentd", "ruby-kafka:murmur2")
        .setting("murmur2", "partitioner_hash_function murmur2")
        .since_accepting_older("0.17.0")
        .checked("0.17.0", "0.19.7")
        .read("fluent/fluent-plugin-kafka 0.19.7 out_kafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluentd", "librdkafka:consistent_random")
        .setting("rdkafka2", "@type rdkafka2 without rdkafka_options")
        .since("0.9.0")
        .checked("0.9.0", "0.19.7")
        .read("fluent/fluent-plugin-kafka 0.9.0 to 0.19.7 out_rdkafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluentd", "librdkafka:murmur2_random")
        .setting("murmur2_random", "rdkafka_options {\"partitioner\": \"murmur2_random\"} in a match of @type rdkafka2")
        .since("0.9.0")
        .checked("0.9.0", "0.19.7")
        .read("fluent/fluent-plugin-kafka 0.9.0 to 0.19.7 out_rdkafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Client::new("fluentd", "librdkafka:fnv1a_random")
        .setting("fnv1a_random", "rdkafka_options {\"partitioner\": \"fnv1a_random\"} in a match of @type rdkafka2")
        .since("0.9.0")
        .checked("0.9.0", "0.19.7")
        .read("fluent/fluent-plugin-kafka 0.9.0 to 0.19.7 out_rdkafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    #[cfg(feature = "digests")]
    Client::new("kafka-rust", "kafka-rust")
        .setting("", "DefaultPartitioner")
        .default()
        .since("0.6.0")
        .checked("0.6.0", "0.10.0")
        .run("kafka 0.6.2, 0.8.0, 0.10.0"),
    Client::new("kafka-rust", "kafka-rust@0.5")
        .setting("", "DefaultPartitioner")
        .since("0.3.0")
        .until("0.6.0")
        .default()
        .checked("0.3.0", "0.5.0")
        .run("kafka 0.5.0"),
    Client::new("brod", "brod")
        .setting("", "a partition in each call")
        .default()
        .checked("1.0", "4.6.2")
        .read("kafka4beam/brod 33075eb", RULE_TESTED_ELSEWHERE),
    Client::new("brod", "brod:random")
        .setting("random", "Partition = random")
        .since_accepting_older("3.7.1")
        .checked("3.7.1", "4.6.2")
        .read("kafka4beam/brod 33075eb", RULE_TESTED_ELSEWHERE),
    Client::new("brod", "brod:hash")
        .setting("hash", "Partition = hash")
        .since_accepting_older("3.7.1")
        .checked("3.7.1", "4.6.2")
        .run("erlang:phash2 on OTP 25, as brod 4.6.2 calls it"),
    Client::new("kafka_ex", "kafka_ex")
        .setting("", "partitioner: KafkaEx.Producer.Partitioner.Default")
        .default()
        .since("0.11.0")
        .checked("0.11.0", "1.1.0")
        .read("kafkaex/kafka_ex 7f51188", RULE_TESTED_ELSEWHERE),
    Client::new("kafka_ex", "kafka_ex:legacy")
        .setting("", "no partitioner")
        .since("0.10.0")
        .until("0.11.0")
        .default()
        .checked("0.10.0", "0.10.0")
        .read("kafkaex/kafka_ex 7f51188", RULE_TESTED_ELSEWHERE),
    Client::new("kafka_ex", "brod")
        .setting("", "a partition in each call")
        .until("0.10.0")
        .long_ago()
        .default()
        .checked("0.0.1", "0.9.0")
        .read("kafkaex/kafka_ex lib/kafka_ex.ex", SETS_PARTITION_ITSELF),
    Client::new("kafka_ex", "kafka_ex:legacy")
        .setting("legacy", "partitioner: KafkaEx.Producer.Partitioner.Legacy")
        .since("0.11.0")
        .checked("0.11.0", "1.1.0")
        .read("kafkaex/kafka_ex 7f51188", RULE_TESTED_ELSEWHERE),
    #[cfg(feature = "digests")]
    Client::new("kaffe", "kaffe")
        .setting("md5", "partition_strategy: :md5")
        .since_accepting_older("0.5.0")
        .default()
        .checked("0.5.0", "2.2.0")
        .read("spreedly/kaffe 1e0facb", RULE_TESTED_ELSEWHERE),
    Client::new("kaffe", "kaffe:random")
        .setting("random", "partition_strategy: :random")
        .checked("0.1.1", "2.2.0")
        .read("spreedly/kaffe 1e0facb", RULE_TESTED_ELSEWHERE),
    Client::new("phpkafka", "phpkafka")
        .setting("", "DefaultPartitioner")
        .since("1.1.2")
        .default()
        .checked("1.1.2", "1.2.5")
        .read("swoole/phpkafka f42bfa7, with PHP's own crc32 run", RULE_TESTED_ELSEWHERE),
    Client::new("phpkafka", "kafka-node")
        .setting("", "no partitioner: partition 0")
        .until("1.1.2")
        .default()
        .checked("1.0.0", "1.1.1")
        .read("swoole/phpkafka src/Producer/Producer.php", SETS_PARTITION_ITSELF),
    Client::new("kafka-php", "kafka-php")
        .setting("", "no partId")
        .since("0.2.0")
        .default()
        .retired()
        .checked("0.2.0", "0.2.0.8")
        .read("weiboad/kafka-php c7ab268", RULE_TESTED_ELSEWHERE),
    Client::new("kafka-php", "brod")
        .setting("", "a partition in each call")
        .until("0.2.0")
        .long_ago()
        .default()
        .checked("0.1.1", "0.1.6")
        .read("weiboad/kafka-php src/Kafka/Produce.php", SETS_PARTITION_ITSELF),
    // Lua.
    Client::new("lua-resty-kafka", "phpkafka")
        .setting("", "no partitioner")
        .default()
        .checked("0.01", "0.23")
        .read("doujiang24/lua-resty-kafka 6b06270 lib/resty/kafka/producer.lua", RULE_TESTED_ELSEWHERE),
    // C#.
    Client::new("dekaf", "dekaf")
        .setting("", "PartitionerType.Default")
        .default()
        .checked("1.0.2498", "1.13.0")
        .read("thomhurst/Dekaf 1.0.2498, 1.13.0 src/Dekaf/Producer/Partitioner.cs", RULE_TESTED_ELSEWHERE),
    Client::new("dekaf", "kafka-go:crc32")
        .setting("consistent_random", "WithPartitioner(PartitionerType.ConsistentRandom)")
        .checked("1.0.2498", "1.13.0")
        .read("thomhurst/Dekaf 1.13.0 src/Dekaf/Producer/Partitioner.cs", RULE_TESTED_ELSEWHERE),
    Client::new("dekaf", "sarama:hash")
        .setting("fnv1a_random", "WithPartitioner(PartitionerType.Fnv1ARandom)")
        .checked("1.13.0", "1.13.0")
        .read("thomhurst/Dekaf 1.13.0 src/Dekaf/Producer/Partitioner.cs", RULE_TESTED_ELSEWHERE),
    // Azure Event Hubs. The service hashes the partition key, and a buffered producer does so
    // itself.
    Client::new("event-hubs", "event-hubs")
        .setting("", "a partition key, in Azure's own clients")
        .default()
        .checked("5.8.0", "6.0.4")
        .run("@azure/event-hubs 6.0.4"),
    Client::new("azure-eventhub", "event-hubs")
        .setting("", "partition_key=, buffered_mode unset")
        .default()
        .checked("5.10.0", "5.15.1")
        .read("azure-messaging-eventhubs 5.21.0 PartitionResolver, a port of the service's code", DELEGATES_TO_SERVICE),
    Client::new("azure-eventhub", "azure-eventhub:buffered_mode")
        .setting("buffered_mode", "partition_key=, buffered_mode=True")
        .since("5.10.0")
        .checked("5.10.0", "5.15.1")
        .run("azure-eventhub 5.15.1"),
    // Hand-written ports of partitioners, listed under the pseudo-client `port`.
    Client::new("port", "murmur2-unsigned")
        .setting("murmur2_unsigned", "murmur2 without the sign mask")
        .port()
        .run("murmurhash2 0.2.10"),
    Client::new("port", "murmur2-abs")
        .setting("murmur2_abs", "abs(murmur2) instead of the mask")
        .port()
        .run("murmurhash2 0.2.10"),
    Client::new("port", "murmur2-seed0")
        .setting("murmur2_seed0", "murmur2 with seed 0")
        .port()
        .run("murmurhash2 0.2.10"),
    Client::new("port", "murmur2-seed0-unsigned")
        .setting("murmur2_seed0_unsigned", "murmur2 with seed 0 and without the mask")
        .port()
        .run("murmurhash2 0.2.10"),
    Client::new("port", "murmur2-characters")
        .setting("murmur2_characters", "murmur2 over as many bytes as there are characters")
        .port()
        .read("", HAND_WRITTEN),
    Client::new("port", "murmur2-signed-tail")
        .setting("murmur2_signed_tail", "murmur2 with signed bytes in the tail")
        .port()
        .read("", HAND_WRITTEN),
    Client::new("port", "murmur3-mask")
        .setting("murmur3", "murmur3 instead of murmur2")
        .port()
        .run("mmh3 5.3.1"),
    Client::new("port", "crc32-abs").setting("crc32_abs", "abs(crc32)").port().run("Python's zlib"),
    Client::new("port", "crc32-mask")
        .setting("crc32_mask", "crc32 with Java's mask")
        .port()
        .run("Python's zlib"),
    Client::new("port", "fnv1a-unsigned")
        .setting("fnv1a_unsigned", "FNV-1a without a sign rule")
        .port()
        .run("franz-go 1.22.3, whose SaramaHasher is this"),
    Client::new("port", "java-string-abs")
        .setting("java_string_abs", "abs(String.hashCode % n)")
        .port()
        .run("maxwell 1.22.6, whose default is this"),
    #[cfg(feature = "digests")]
    Client::new("port", "md5").setting("md5", "int(md5(key), 16) % n").port().run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Client::new("port", "md5-prefix")
        .setting("md5_prefix", "the first eight digits of md5(key), as a number")
        .port()
        .run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Client::new("port", "sha1").setting("sha1", "int(sha1(key), 16) % n").port().run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Client::new("port", "sha1-prefix")
        .setting("sha1_prefix", "the first eight digits of sha1(key), as a number")
        .port()
        .run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Client::new("port", "xxhash32").setting("xxhash32", "xxHash32 % n").port().run("xxhash 4.1.0"),
];

impl Client {
    /// Starts a row in which the client `name` uses the partitioner named `partitioner`.
    const fn new(name: &'static str, partitioner: &'static str) -> Self {
        Self {
            name,
            since: None,
            until: None,
            setting: "",
            written: "",
            default: false,
            partitioner,
            usage: Usage::Setting,
            known: Known::Read { source: "", why: "" },
            checked: None,
            accepts_older: false,
            is_without_versions: false,
            is_long_ago: false,
        }
    }

    /// Sets the short name used in `client:setting`, and the setting in the client's own syntax.
    const fn setting(self, setting: &'static str, written: &'static str) -> Self {
        Self { setting, written, ..self }
    }

    /// Sets the first version that the row describes.
    const fn since(self, version: &'static str) -> Self {
        Self { since: Some(version), ..self }
    }

    /// Like [`since`](Self::since), but older versions still resolve to this row, with a warning.
    /// Use it if no row describes them and a release of this project already accepted them.
    const fn since_accepting_older(self, version: &'static str) -> Self {
        Self { accepts_older: true, ..self.since(version) }
    }

    /// Sets the first version that the row no longer describes, which also retires the row.
    const fn until(self, version: &'static str) -> Self {
        Self { until: Some(version), usage: Usage::Retired, ..self }
    }

    /// Sets the oldest and the newest version that were run or read.
    const fn checked(self, oldest: &'static str, newest: &'static str) -> Self {
        Self { checked: Some((oldest, newest)), ..self }
    }

    /// Replaces [`checked`](Self::checked) for code that has no releases, or whose release is not
    /// known. Every name with a version then gets a warning.
    const fn without_versions(self) -> Self {
        Self { is_without_versions: true, ..self }
    }

    /// Marks versions too old to mention in the CLI's warning that a client's earlier versions
    /// behaved differently.
    const fn long_ago(self) -> Self {
        Self { is_long_ago: true, ..self }
    }

    /// Marks the row as the client's behaviour when no partitioner is configured.
    const fn default(self) -> Self {
        // A row that is already retired or a port keeps that usage.
        let usage = match self.usage {
            Usage::Setting => Usage::Default,
            other => other,
        };
        Self { default: true, usage, ..self }
    }

    /// Marks a client or a setting that is no longer maintained or is deprecated.
    const fn retired(self) -> Self {
        Self { usage: Usage::Retired, ..self }
    }

    /// Marks a hand-written reimplementation, which has no versions.
    const fn port(self) -> Self {
        Self { usage: Usage::Port, ..self.without_versions() }
    }

    /// Records that the real client was run, with the package and versions that were used.
    const fn run(self, version: &'static str) -> Self {
        Self { known: Known::Run(version), ..self }
    }

    /// Records which source was read, and the reason why the client was not run.
    const fn read(self, source: &'static str, reason: &'static str) -> Self {
        Self { known: Known::Read { source, why: reason }, ..self }
    }
}
