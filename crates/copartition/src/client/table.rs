//! The table of all known clients, with one [`Row`] per client, version range and [`Setting`].
//!
//! A row ends with its evidence: `run` if we executed the real client and recorded its results as
//! *test vectors*, or `read` if we only read its source. The strings are printed in reports and in
//! the manual. `tests/README.md` explains how to add a client.

use super::row::Row;
use super::setting::{Location, Remark, Setting};

// The reasons that `Row::read` can give for not running a client.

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

// The imports and functions that several settings refer to.

const GO_FNV1A: &str = "import \"hash/fnv\"\n\n\
    func fnv1a(key []byte) uint32 { h := fnv.New32a(); h.Write(key); return h.Sum32() }";
const GO_CRC32: &str = "import \"hash/crc32\"";
const KAFKAJS_PARTITIONERS: &str = "import { Partitioners } from 'kafkajs'\n\
    // In CommonJS: const { Partitioners } = require('kafkajs')";

/// The syntax of an entry in the `HashMap<String, String>` that configures Confluent's Rust client.
const RUST_MAP_INSERT: &str = r#"props.insert("NAME".into(), "VALUE".into());"#;

/// The setting with which rdkafka-ruby hashes all bytes of a partition key.
const RUBY_BYTESIZE: Setting = Setting::named("partitioner_key_uses_bytesize")
    .value("true")
    .syntax("Rdkafka::Config.NAME = VALUE")
    .prerequisite(&Setting::named("partition_key").value("").syntax("NAME:"));

/// The setting with which rsyslog leaves the partition to librdkafka.
const RSYSLOG_AUTO: Setting =
    Setting::named("partitions.auto").value("on").syntax(r#"NAME="VALUE""#);

/// The outputs of Redpanda Connect that use franz-go. From 4.119.0 they send an empty key as a null
/// key, as the OpenTelemetry exporter does.
const REDPANDA_OUTPUT: Setting =
    Setting::named("partitioner").value("murmur2_hash").syntax("output: {redpanda: {NAME: VALUE}}");
const KAFKA_FRANZ_OUTPUT: Setting = Setting::named("partitioner")
    .value("murmur2_hash")
    .syntax("NAME: VALUE")
    .prerequisite(&Setting::described("output kafka_franz"));

/// The packages whose names Confluent's rewrite keeps, each with its last major version on
/// librdkafka. No row describes a later version. The source is confluentinc/kafka-clients 060233ec.
pub(super) const LAST_MAJOR_ON_LIBRDKAFKA: [(&str, u32); 3] =
    [("confluent-kafka", 2), ("confluent-kafka-dotnet", 2), ("confluent-kafka-javascript", 1)];

/// All known clients, with one row for each version range and setting. A client that is run also
/// needs a program in `tests/oracle/`, which records its test vectors.
pub(super) const ROWS: &[Row] = &[
    // The Java client, and what is built on it.
    Row::client("java")
        .setting(Setting::named("partitioner.class").unset())
        .partitioner("java")
        .since("3.3.0")
        .default()
        .checked("3.3.0"..="4.4.0")
        .run("kafka-clients 3.3.2, 3.9.2, 4.1.2, 4.4.0"),
    Row::client("java")
        .setting(
            Setting::named("partitioner.class")
                .unset()
                .remark(Remark::InParentheses("DefaultPartitioner")),
        )
        .partitioner("java@2.4")
        .since("2.4.0")
        .until("3.3.0")
        .default()
        .checked("2.4.0"..="3.2.3")
        .run("kafka-clients 2.4.1, 3.2.3"),
    Row::client("java")
        .setting(
            Setting::named("partitioner.class")
                .unset()
                .remark(Remark::InParentheses("DefaultPartitioner")),
        )
        .partitioner("java@0.8")
        .since("0.8.2")
        .until("2.4.0")
        .default()
        .checked("0.8.2.0"..="2.3.1")
        .run("kafka-clients 0.8.2.2, 0.10.2.2, 2.3.1"),
    Row::client("java")
        .short_name("ignore_keys")
        .setting(Setting::named("partitioner.ignore.keys").value("true"))
        .partitioner("java:ignore_keys")
        .since("3.3.0")
        .checked("3.3.0"..="4.4.0")
        .run("kafka-clients 3.3.2, 3.9.2, 4.1.2, 4.4.0"),
    Row::client("java")
        .short_name("round_robin")
        .setting(
            Setting::named("partitioner.class")
                .value("org.apache.kafka.clients.producer.RoundRobinPartitioner"),
        )
        .partitioner("java:round_robin")
        .since("2.4.0")
        .checked("2.4.0"..="4.4.0")
        .run("kafka-clients 2.4.1, 3.9.2, 4.4.0"),
    Row::client("java")
        .short_name("uniform_sticky")
        .setting(
            Setting::named("partitioner.class")
                .value("org.apache.kafka.clients.producer.UniformStickyPartitioner"),
        )
        .partitioner("java:uniform_sticky")
        .since("2.4.0")
        .until("4.0.0")
        .checked("2.4.0"..="3.9.2")
        .run("kafka-clients 2.4.1, 3.9.2"),
    Row::client("kafka-streams")
        .setting(Setting::described("no StreamPartitioner"))
        .partitioner("java")
        .default()
        .checked("0.10.0.0"..="4.4.0")
        .run("kafka-streams 3.9.2, 4.4.0"),
    Row::client("kafka-streams")
        .short_name("windowed")
        .setting(Setting::described("a time-windowed key, by its inner key"))
        .partitioner("kafka-streams:windowed")
        .checked("0.10.0.0"..="4.4.0")
        .run("kafka-streams 3.9.2, 4.4.0"),
    Row::client("kafka-streams")
        .short_name("session_windowed")
        .setting(Setting::described("a session-windowed key, by its inner key"))
        .partitioner("kafka-streams:session_windowed")
        .since("2.0.0")
        .checked("2.0.0"..="4.4.0")
        .run("kafka-streams 3.9.2, 4.4.0"),
    Row::client("kafka-streams")
        .short_name("session_windowed")
        .setting(Setting::described("a session-windowed key, by the whole key"))
        .partitioner("java@0.8")
        .until("2.0.0")
        .long_ago()
        .checked("0.10.2.0"..="1.1.1")
        .read("apache/kafka streams SessionKeySerde", DELEGATES_TO_JAVA),
    Row::client("logstash")
        .setting(Setting::named("partitioner").unset())
        .partitioner("java")
        .since("2.0.0")
        .default()
        .checked("2.0.0"..="9.4.5")
        .read("logstash-plugins/logstash-integration-kafka 41f1d0d", DELEGATES_TO_JAVA),
    Row::client("logstash")
        .setting(Setting::described("no setting: the Scala producer"))
        .partitioner("scala-producer")
        .until("2.0.0")
        .long_ago()
        .default()
        .checked("1.5.0"..="1.5.6")
        .read("logstash-plugins/logstash-output-kafka, joekiller/jruby-kafka", DELEGATES_TO_TESTED_CLIENT),
    Row::client("logstash")
        .short_name("round_robin")
        .setting(Setting::named("partitioner").value("round_robin").syntax(r#"NAME => "VALUE""#))
        .partitioner("java:round_robin")
        .since("7.8.0")
        .checked("7.8.0"..="9.4.5")
        .read("logstash-plugins/logstash-integration-kafka 41f1d0d", DELEGATES_TO_JAVA),
    Row::client("logstash")
        .short_name("default")
        .setting(Setting::named("partitioner").value("default").syntax(r#"NAME => "VALUE""#))
        .partitioner("java@2.4")
        .since("10.1.0")
        .until("12.0.0")
        .checked("10.1.0"..="11.8.10")
        .read("logstash-plugins/logstash-integration-kafka v11.8.10", DELEGATES_TO_JAVA),
    Row::client("logstash")
        .short_name("default")
        .setting(Setting::named("partitioner").value("default").syntax(r#"NAME => "VALUE""#))
        .partitioner("java@2.4")
        .since("7.8.0")
        .until("9.5.0")
        .checked("7.8.0"..="9.4.5")
        .read("logstash-plugins/logstash-integration-kafka, as elastic/logstash bundles it", DELEGATES_TO_JAVA),
    Row::client("logstash")
        .short_name("uniform_sticky")
        .setting(Setting::named("partitioner").value("uniform_sticky").syntax(r#"NAME => "VALUE""#))
        .partitioner("java:uniform_sticky")
        .since("10.1.0")
        .until("12.0.0")
        .checked("10.1.0"..="11.8.10")
        .read("logstash-plugins/logstash-integration-kafka v11.8.10", DELEGATES_TO_JAVA),
    Row::client("logstash")
        .short_name("uniform_sticky")
        .setting(Setting::named("partitioner").value("uniform_sticky").syntax(r#"NAME => "VALUE""#))
        .partitioner("java:uniform_sticky")
        .since("7.8.0")
        .until("9.5.0")
        .checked("7.8.0"..="9.4.5")
        .read("logstash-plugins/logstash-integration-kafka, as elastic/logstash bundles it", DELEGATES_TO_JAVA),
    Row::client("flink")
        .setting(Setting::named("sink.partitioner").either_value("default", "round-robin"))
        .partitioner("java")
        .since("1.14.0")
        .default()
        .checked("1.14.0"..="5.1.0")
        .run("flink-connector-kafka 5.1.0-2.3"),
    Row::client("flink")
        .short_name("fixed")
        .setting(Setting::named("sink.partitioner").value("fixed"))
        .partitioner("flink:fixed")
        .checked("1.5.0"..="5.1.0")
        .run("flink-connector-kafka 5.1.0-2.3"),
    Row::client("flink")
        .setting(
            Setting::named("FlinkKafkaProducer")
                .described_value("without a partitioner argument"),
        )
        .partitioner("flink:fixed")
        .until("1.14.0")
        .default()
        .checked("1.5.0"..="1.13.6")
        .read("apache/flink flink-connector-kafka FlinkKafkaProducer", SETS_PARTITION_ITSELF),
    Row::client("flink")
        .short_name("by_key")
        .setting(
            Setting::named("FlinkKafkaProducer")
                .described_value("with an empty partitioner argument, or a KafkaSerializationSchema"),
        )
        .partitioner("java")
        .until("1.14.0")
        .checked("1.5.0"..="1.13.6")
        .read("apache/flink flink-connector-kafka FlinkKafkaProducer", DELEGATES_TO_JAVA),
    Row::client("flink")
        .short_name("old_producer")
        .setting(
            Setting::named("FlinkKafkaProducer")
                .described_value("without a partitioner argument"),
        )
        .partitioner("flink:fixed")
        .since("1.14.0")
        .until("4.0.0")
        .checked("1.14.0"..="3.4.0")
        .read("apache/flink flink-connector-kafka FlinkKafkaProducer", SETS_PARTITION_ITSELF),
    Row::client("debezium")
        .setting(Setting::described("no PartitionRouting"))
        .partitioner("java")
        .default()
        .checked("0.9.0"..="3.6.0")
        .read("debezium/debezium: a source connector of Kafka Connect", DELEGATES_TO_JAVA),
    Row::client("debezium")
        .short_name("partition_routing")
        .setting(Setting::described("the SMT PartitionRouting over one text field"))
        .partitioner("debezium:partition_routing")
        .since("2.2.0")
        .checked("2.3.0"..="3.8.0")
        .run("debezium 2.7.4, 3.8.0"),
    Row::client("debezium")
        .short_name("partition_routing_murmur")
        .setting(
            Setting::named("partition.hash.function")
                .value("murmur")
                .prerequisite(&Setting::described("PartitionRouting")),
        )
        .partitioner("debezium:partition_routing_murmur")
        .since("2.3.0")
        .checked("2.3.0"..="3.8.0")
        .run("debezium 2.7.4, 3.8.0"),
    Row::client("mirrormaker")
        .setting(Setting::described("MirrorMaker 2: the source's partition"))
        .partitioner("mirrormaker")
        .since("2.4.0")
        .default()
        .checked("2.4.0"..="4.3.1")
        .read("apache/kafka 4.2.0 connect/mirror MirrorSourceTask", SETS_PARTITION_ITSELF),
    Row::client("mirrormaker")
        .setting(Setting::described("MirrorMaker 1: by the key"))
        .partitioner("java@0.8")
        .until("2.4.0")
        .default()
        .checked("0.9.0.0"..="2.3.1")
        .read("apache/kafka core/tools MirrorMaker.scala", DELEGATES_TO_JAVA),
    Row::client("mirrormaker")
        .short_name("mm1")
        .setting(Setting::described("MirrorMaker 1, kafka-mirror-maker.sh: by the key"))
        .partitioner("java")
        .since("2.4.0")
        .until("4.0.0")
        .checked("2.4.0"..="3.8.0")
        .read("apache/kafka core/tools MirrorMaker.scala", DELEGATES_TO_JAVA),
    Row::client("spring-cloud-stream")
        .setting(
            Setting::named("partitionKeyExpression")
                .described_value("set")
                .remark(Remark::AfterComma("no selector")),
        )
        .partitioner("spring-cloud-stream@5.1")
        .since("5.1.0")
        .default()
        .checked("5.1.0"..="5.1.1")
        .run("spring-cloud-stream 5.1.1"),
    Row::client("spring-cloud-stream")
        .setting(
            Setting::named("partitionKeyExpression")
                .described_value("set")
                .remark(Remark::AfterComma("no selector")),
        )
        .partitioner("spring-cloud-stream@5.0")
        .until("5.1.0")
        .default()
        .still_common()
        .checked("1.0.0"..="5.0.6")
        .run("spring-cloud-stream 5.0.6"),
    Row::client("spring-cloud-stream")
        .short_name("no_key_expression")
        .setting(Setting::named("partitionKeyExpression").unset())
        .partitioner("java")
        .since("1.1.0")
        .checked("1.1.0"..="5.1.1")
        .read("spring-cloud/spring-cloud-stream 93857b839 KafkaMessageChannelBinder", DELEGATES_TO_JAVA),
    Row::client("spring-kafka")
        .setting(Setting::named("spring.kafka.producer.properties.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("1.0.0"..="4.2.1")
        .read("spring-projects/spring-kafka 3f3cf7d88 KafkaTemplate", DELEGATES_TO_JAVA),
    Row::client("kafka-connect")
        .setting(Setting::named("producer.override.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("0.9.0.0"..="4.3.1")
        .read("apache/kafka 1eb7644349c connect/runtime AbstractWorkerSourceTask, Worker", DELEGATES_TO_JAVA),
    Row::client("ksqldb")
        .setting(Setting::named("ksql.streams.producer.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("0.2"..="8.3.1")
        .read("confluentinc/ksql 354e3d1c2d2 SinkBuilder", DELEGATES_TO_TESTED_CLIENT),
    Row::client("ksqldb")
        .short_name("windowed")
        .setting(Setting::named("WINDOW").either_value("TUMBLING", "HOPPING").syntax("NAME VALUE"))
        .partitioner("kafka-streams:windowed")
        .checked("0.2"..="8.3.1")
        .read("confluentinc/ksql 354e3d1c2d2 SinkBuilder, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Row::client("ksqldb")
        .short_name("session_windowed")
        .setting(Setting::named("WINDOW").value("SESSION").syntax("NAME VALUE"))
        .partitioner("kafka-streams:session_windowed")
        .since("5.2.0")
        .checked("5.2.0"..="8.3.1")
        .read("confluentinc/ksql 354e3d1c2d2 SinkBuilder, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Row::client("ksqldb")
        .short_name("session_windowed")
        .setting(Setting::named("WINDOW").value("SESSION").syntax("NAME VALUE"))
        .partitioner("kafka-streams:windowed")
        .since("1.0.0")
        .until("5.2.0")
        .long_ago()
        .checked("4.1.0"..="5.1.0")
        .read("confluentinc/ksql SchemaKStream, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Row::client("ksqldb")
        .short_name("session_windowed")
        .setting(Setting::named("WINDOW").value("SESSION").syntax("NAME VALUE"))
        .partitioner("kafka-streams:session_windowed")
        .until("1.0.0")
        .checked("0.6.0"..="0.29.0")
        .read("confluentinc/ksql SchemaKStream, GenericKeySerDe", DELEGATES_TO_TESTED_CLIENT),
    Row::client("quarkus")
        .setting(Setting::named("kafka.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("1.0.0"..="3.27.0")
        .read("smallrye/smallrye-reactive-messaging d22275a66 KafkaSink", DELEGATES_TO_JAVA),
    Row::client("spark")
        .setting(Setting::named("kafka.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("2.1.1"..="4.2.0")
        .read("apache/spark 009887c connector/kafka-0-10-sql KafkaWriteTask", DELEGATES_TO_JAVA),
    Row::client("maxwell")
        .setting(Setting::named("kafka_partition_hash").value("default"))
        .partitioner("maxwell")
        .default()
        .checked("0.17.0"..="1.45.0")
        .run("maxwell 1.22.6"),
    Row::client("maxwell")
        .short_name("database")
        .setting(Setting::named("producer_partition_by").value("database"))
        .partitioner("maxwell")
        .checked("1.0.0"..="1.45.0")
        .run("maxwell 1.22.6"),
    Row::client("maxwell")
        .short_name("table")
        .setting(Setting::named("producer_partition_by").value("table"))
        .partitioner("maxwell:table")
        .since("1.0.0")
        .checked("1.0.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("primary_key")
        .setting(Setting::named("producer_partition_by").value("primary_key"))
        .partitioner("maxwell:primary_key")
        .since("1.0.0")
        .checked("1.0.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("column")
        .setting(Setting::named("producer_partition_by").value("column"))
        .partitioner("maxwell:column")
        .since("1.4.0")
        .checked("1.4.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("transaction_id")
        .setting(Setting::named("producer_partition_by").value("transaction_id"))
        .partitioner("maxwell:transaction_id")
        .since("1.20.0")
        .checked("1.20.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("thread_id")
        .setting(Setting::named("producer_partition_by").value("thread_id"))
        .partitioner("maxwell:transaction_id")
        .since("1.27.0")
        .checked("1.27.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("random")
        .setting(Setting::named("producer_partition_by").value("random"))
        .partitioner("maxwell:random")
        .since("1.24.2")
        .checked("1.24.2"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("murmur3")
        .setting(Setting::named("kafka_partition_hash").value("murmur3"))
        .partitioner("maxwell:murmur3")
        .checked("1.0.0"..="1.45.0")
        .run("maxwell 1.22.6"),
    Row::client("maxwell")
        .short_name("murmur3_table")
        .setting(
            Setting::named("producer_partition_by")
                .value("table")
                .prerequisite(&Setting::named("kafka_partition_hash").value("murmur3")),
        )
        .partitioner("maxwell:murmur3_table")
        .since("1.0.0")
        .checked("1.0.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("murmur3_primary_key")
        .setting(
            Setting::named("producer_partition_by")
                .value("primary_key")
                .prerequisite(&Setting::named("kafka_partition_hash").value("murmur3")),
        )
        .partitioner("maxwell:murmur3_primary_key")
        .since("1.0.0")
        .checked("1.0.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("maxwell")
        .short_name("murmur3_column")
        .setting(
            Setting::named("producer_partition_by")
                .value("column")
                .prerequisite(&Setting::named("kafka_partition_hash").value("murmur3")),
        )
        .partitioner("maxwell:murmur3_column")
        .since("1.4.0")
        .checked("1.4.0"..="1.45.0")
        .read("zendesk/maxwell 1.45.0 AbstractMaxwellPartitioner", SETS_PARTITION_ITSELF),
    Row::client("flink-cdc")
        .short_name("all_to_zero")
        .setting(Setting::named("partition.strategy").value("all-to-zero").syntax("NAME: VALUE"))
        .partitioner("flink-cdc")
        .since("3.2.0")
        .default()
        .checked("3.2.0"..="3.6.0")
        .read("apache/flink-cdc 3.2.0 to 3.6.0 PipelineKafkaRecordSerializationSchema", SETS_PARTITION_ITSELF),
    Row::client("flink-cdc")
        .setting(Setting::described("no setting: FlinkFixedPartitioner, and records have no key"))
        .partitioner("flink:fixed")
        .until("3.2.0")
        .default()
        .checked("3.1.0"..="3.1.1")
        .read("apache/flink-cdc 3.1.0, 3.1.1 KafkaDataSinkFactory", SETS_PARTITION_ITSELF),
    Row::client("flink-cdc")
        .short_name("hash_by_key")
        .setting(Setting::named("partition.strategy").value("hash-by-key").syntax("NAME: VALUE"))
        .partitioner("java")
        .since("3.2.0")
        .checked("3.2.0"..="3.6.0")
        .read("apache/flink-cdc 3.2.0 to 3.6.0 PipelineKafkaRecordSerializationSchema", DELEGATES_TO_JAVA),
    Row::client("beam")
        .setting(Setting::named("partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("2.5.0"..="2.70.0")
        .read("beam-sdks-java-io-kafka 2.5.0, 2.70.0 KafkaWriter", DELEGATES_TO_JAVA),
    Row::client("nifi")
        .setting(
            Setting::named("Partitioner Class")
                .value("DefaultPartitioner")
                .syntax("NAME: VALUE"),
        )
        .partitioner("java")
        .since("2.4.0")
        .default()
        .checked("2.4.0"..="2.11.0")
        .read("apache/nifi 2.4.0 to 2.11.0 PublishKafka, Kafka3ConnectionService", DELEGATES_TO_JAVA),
    Row::client("nifi")
        .setting(
            Setting::named("Partitioner Class")
                .value("DefaultPartitioner")
                .syntax("NAME: VALUE"),
        )
        .partitioner("java@2.4")
        .since("1.12.0")
        .until("2.4.0")
        .default()
        .checked("1.12.0"..="2.3.0")
        .read("apache/nifi 1.12.0 to 2.3.0 PublishKafka_2_6, PublishKafka", DELEGATES_TO_JAVA),
    Row::client("nifi")
        .setting(
            Setting::named("Partitioner Class")
                .value("DefaultPartitioner")
                .syntax("NAME: VALUE"),
        )
        .partitioner("java@0.8")
        .until("1.12.0")
        .default()
        .checked("1.0.0"..="1.10.0")
        .read("apache/nifi 1.0.0, 1.10.0 PublishKafka_0_10", DELEGATES_TO_JAVA),
    Row::client("kafka-rest")
        .setting(Setting::named("producer.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("1.0.0"..="8.3.0")
        .read("confluentinc/kafka-rest 1.0 to 8.3.0: each ProducerRecord, KafkaRestConfig", DELEGATES_TO_JAVA),
    Row::client("strimzi-kafka-bridge")
        .setting(Setting::named("kafka.producer.partitioner.class").unset())
        .partitioner("java")
        .default()
        .checked("0.12.0"..="1.1.0")
        .read("strimzi/strimzi-kafka-bridge 0.12.0, 1.1.0: the message converters, KafkaProducerConfig", DELEGATES_TO_JAVA),
    Row::client("canal")
        .setting(Setting::named("canal.mq.partitionHash").value("TABLES:COLUMNS"))
        .partitioner("canal")
        .since("1.1.3")
        .default()
        .checked("1.1.3"..="1.1.8")
        .run("connector.core 1.1.7"),
    Row::client("canal")
        .setting(Setting::named("canal.mq.partitionHash").value("TABLE:COLUMN"))
        .partitioner("canal:no_database_hash")
        .until("1.1.3")
        .default()
        .checked("1.1.1"..="1.1.2")
        .read("alibaba/canal 1.1.1, 1.1.2 FlatMessage", SETS_PARTITION_ITSELF),
    Row::client("canal")
        .short_name("no_database_hash")
        .setting(Setting::named("canal.mq.database.hash").value("false"))
        .partitioner("canal:no_database_hash")
        .since("1.1.5")
        .checked("1.1.5"..="1.1.8")
        .run("connector.core 1.1.7"),
    Row::client("canal")
        .short_name("table")
        .setting(Setting::named("canal.mq.partitionHash").value("TABLES"))
        .partitioner("canal:table")
        .since("1.1.3")
        .checked("1.1.3"..="1.1.8")
        .run("connector.core 1.1.7"),
    Row::client("canal")
        .short_name("no_partition_hash")
        .setting(Setting::named("canal.mq.partitionHash").unset())
        .partitioner("canal:no_partition_hash")
        .checked("1.1.8"..="1.1.8")
        .read("alibaba/canal 1.1.8 CanalKafkaProducer", SETS_PARTITION_ITSELF),
    Row::client("scala-producer")
        .setting(
            Setting::named("partitioner.class")
                .unset()
                .remark(Remark::AfterComma("String keys")),
        )
        .partitioner("scala-producer")
        .since("0.8.2")
        .default()
        .retired()
        .checked("0.8.2.0"..="1.1.1")
        .run("kafka_2.11 0.8.2.2"),
    Row::client("scala-producer")
        .short_name("byte_array_keys")
        .setting(
            Setting::named("partitioner.class")
                .unset()
                .remark(Remark::AfterComma("byte[] keys")),
        )
        .partitioner("scala-producer:byte_array_keys")
        .retired()
        .checked("0.8.0"..="1.1.1")
        .run("kafka_2.11 0.8.2.2"),
    Row::client("scala-producer")
        .short_name("byte_array")
        .setting(Setting::named("partitioner.class").value("kafka.producer.ByteArrayPartitioner"))
        .partitioner("scala-producer:byte_array")
        .since("0.8.2")
        .retired()
        .checked("0.8.2.0"..="1.1.1")
        .run("kafka_2.11 0.8.2.2"),
    // librdkafka and its bindings.
    Row::client("librdkafka")
        .short_name("random")
        .setting(Setting::named("partitioner").value("random"))
        .partitioner("librdkafka:random")
        .checked("0.8.0"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .short_name("consistent")
        .setting(Setting::named("partitioner").value("consistent"))
        .partitioner("librdkafka:consistent")
        .checked("0.9.0"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .short_name("consistent_random")
        .setting(Setting::named("partitioner").value("consistent_random"))
        .partitioner("librdkafka:consistent_random")
        .since("0.9.1")
        .default()
        .checked("0.9.1"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .short_name("murmur2")
        .setting(Setting::named("partitioner").value("murmur2"))
        .partitioner("librdkafka:murmur2")
        .since("0.11.5")
        .checked("0.11.5"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random"))
        .partitioner("librdkafka:murmur2_random")
        .since("0.11.5")
        .checked("0.11.5"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .short_name("fnv1a")
        .setting(Setting::named("partitioner").value("fnv1a"))
        .partitioner("librdkafka:fnv1a")
        .since("1.4.0")
        .checked("1.4.0"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random"))
        .partitioner("librdkafka:fnv1a_random")
        .since("1.4.0")
        .checked("1.4.0"..="2.17.0")
        .run("librdkafka 2.17.0"),
    Row::client("librdkafka")
        .setting(Setting::described("no partitioner callback"))
        .partitioner("librdkafka:random")
        .until("0.9.1")
        .long_ago()
        .default()
        .checked("0.8.0"..="0.9.0")
        .read("confluentinc/librdkafka src/rdkafka_msg.c", RULE_TESTED_ELSEWHERE),
    Row::client("librdkafka")
        .short_name("murmur2")
        .setting(Setting::named("partitioner").value("murmur2"))
        .partitioner("librdkafka@0.11.4:murmur2")
        .since("0.11.4")
        .until("0.11.5")
        .long_ago()
        .checked("0.11.4"..="0.11.4")
        .read("confluentinc/librdkafka src/rdkafka_msg.c", RULE_TESTED_ELSEWHERE),
    Row::client("librdkafka")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random"))
        .partitioner("librdkafka@0.11.4:murmur2_random")
        .since("0.11.4")
        .until("0.11.5")
        .long_ago()
        .checked("0.11.4"..="0.11.4")
        .read("confluentinc/librdkafka src/rdkafka_msg.c", RULE_TESTED_ELSEWHERE),
    Row::client("confluent-kafka")
        .short_name("random")
        .setting(Setting::named("partitioner").value("random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:random")
        .checked("0.11.6"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka")
        .short_name("consistent")
        .setting(Setting::named("partitioner").value("consistent").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:consistent")
        .checked("0.11.6"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka")
        .short_name("consistent_random")
        .setting(Setting::named("partitioner").value("consistent_random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.9.1.2"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka")
        .short_name("murmur2")
        .setting(Setting::named("partitioner").value("murmur2").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:murmur2")
        .checked("0.11.6"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:murmur2_random")
        .checked("0.11.6"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka")
        .short_name("fnv1a")
        .setting(Setting::named("partitioner").value("fnv1a").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:fnv1a")
        .checked("1.4.0"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:fnv1a_random")
        .checked("1.4.0"..="2.17.0")
        .run("confluent-kafka 2.17.0"),
    Row::client("confluent-kafka-go")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#""NAME": "VALUE""#),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.9.2"..="2.16.1")
        .run("confluent-kafka-go 2.16.1"),
    Row::client("confluent-kafka-go")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random").syntax(r#""NAME": "VALUE""#))
        .partitioner("librdkafka:murmur2_random")
        .checked("1.4.0"..="2.16.1")
        .run("confluent-kafka-go 2.16.1"),
    Row::client("confluent-kafka-go")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random").syntax(r#""NAME": "VALUE""#))
        .partitioner("librdkafka:fnv1a_random")
        .checked("1.4.0"..="2.16.1")
        .run("confluent-kafka-go 2.16.1"),
    Row::client("confluent-kafka-javascript")
        .short_name("consistent_random")
        .setting(Setting::named("partitioner").value("consistent_random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.2.0"..="1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Row::client("confluent-kafka-javascript")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:murmur2_random")
        .checked("0.2.0"..="1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Row::client("confluent-kafka-javascript")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random").syntax("'NAME': 'VALUE'"))
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.2.0"..="1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Row::client("confluent-kafka-javascript")
        .short_name("kafkajs")
        .setting(Setting::named("kafkaJS").value("{...}").syntax("NAME: VALUE"))
        .partitioner("librdkafka:murmur2_random")
        .checked("0.2.0"..="1.11.1")
        .run("@confluentinc/kafka-javascript 1.11.1"),
    Row::client("confluent-kafka-dotnet")
        .short_name("consistent_random")
        .setting(
            Setting::named("Partitioner")
                .value("Partitioner.ConsistentRandom")
                .syntax("NAME = VALUE"),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.9.4"..="2.15.0")
        .read("confluentinc/confluent-kafka-dotnet f96837a9", DELEGATES_TO_TESTED_CLIENT),
    Row::client("confluent-kafka-dotnet")
        .short_name("murmur2_random")
        .setting(
            Setting::named("Partitioner")
                .value("Partitioner.Murmur2Random")
                .syntax("NAME = VALUE"),
        )
        .partitioner("librdkafka:murmur2_random")
        .checked("0.11.5"..="2.15.0")
        .read("confluentinc/confluent-kafka-dotnet f96837a9", DELEGATES_TO_TESTED_CLIENT),
    Row::client("confluent-kafka-dotnet")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"config.Set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("2.15.0"..="2.15.0")
        .read("confluentinc/confluent-kafka-dotnet f96837a9 Config.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("streamiz")
        .short_name("murmur2_random")
        .setting(
            Setting::named("Partitioner")
                .value("Partitioner.Murmur2Random")
                .syntax("NAME = VALUE"),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("1.8.0")
        .default()
        .checked("1.8.0"..="1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("streamiz")
        .setting(Setting::described("no partitioner: the source record's partition"))
        .partitioner("streamiz:source_partition")
        .since("1.7.0")
        .until("1.8.0")
        .default()
        .checked("1.7.0"..="1.7.1")
        .read("LGouellec/streamiz 1.7.1 core/Processors/DefaultStreamPartitioner.cs", SETS_PARTITION_ITSELF),
    Row::client("streamiz")
        .short_name("murmur2_random")
        .setting(
            Setting::named("Partitioner")
                .value("Partitioner.Murmur2Random")
                .syntax("NAME = VALUE"),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("1.5.0")
        .until("1.7.0")
        .default()
        .checked("1.5.0"..="1.6.0")
        .read("LGouellec/streamiz 1.6.0 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("streamiz")
        .setting(Setting::named("Partitioner").unset())
        .partitioner("librdkafka:consistent_random")
        .until("1.5.0")
        .default()
        .checked("0.1.0"..="1.4.2")
        .read("LGouellec/streamiz 1.4.2 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("streamiz")
        .short_name("source_partition")
        .setting(
            Setting::named("DefaultPartitionerReshuffleEveryKey")
                .value("false")
                .syntax("NAME = VALUE"),
        )
        .partitioner("streamiz:source_partition")
        .since("1.8.0")
        .checked("1.8.0"..="1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/Processors/DefaultStreamPartitioner.cs", SETS_PARTITION_ITSELF),
    Row::client("streamiz")
        .short_name("consistent_random")
        .setting(
            Setting::named("Partitioner")
                .value("Partitioner.ConsistentRandom")
                .syntax("NAME = VALUE"),
        )
        .partitioner("librdkafka:consistent_random")
        .since("1.8.0")
        .checked("1.8.0"..="1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("streamiz")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("producer.partitioner")
                .value("fnv1a_random")
                .syntax(r#"config.AddConfig("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .since("1.8.0")
        .checked("1.8.0"..="1.8.0")
        .read("LGouellec/streamiz 1.8.0-rc1 core/StreamConfig.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("clickhouse")
        .short_name("consistent_random")
        .setting(Setting::code("<kafka><partitioner>consistent_random</partitioner></kafka>"))
        .partitioner("librdkafka:consistent_random")
        .default()
        .without_versions()
        .read("ClickHouse/ClickHouse 022a885 src/Storages/Kafka/KafkaProducer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Row::client("clickhouse")
        .short_name("murmur2_random")
        .setting(Setting::code("<kafka><partitioner>murmur2_random</partitioner></kafka>"))
        .partitioner("librdkafka:murmur2_random")
        .without_versions()
        .read("ClickHouse/ClickHouse 022a885 src/Storages/Kafka/KafkaProducer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Row::client("clickhouse")
        .short_name("fnv1a_random")
        .setting(Setting::code("<kafka><partitioner>fnv1a_random</partitioner></kafka>"))
        .partitioner("librdkafka:fnv1a_random")
        .without_versions()
        .read("ClickHouse/ClickHouse 022a885 src/Storages/Kafka/KafkaProducer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Row::client("materialize")
        .setting(Setting::named("PARTITION BY").unset().syntax("no NAME"))
        .partitioner("materialize")
        .default()
        .without_versions()
        .read("MaterializeInc/materialize 03467ad src/storage/src/sink/kafka.rs", SETS_PARTITION_ITSELF),
    Row::client("materialize")
        .short_name("partition_by")
        .setting(Setting::named("PARTITION BY").value("EXPRESSION").syntax("NAME = VALUE"))
        .partitioner("materialize:partition_by")
        .without_versions()
        .read("MaterializeInc/materialize 03467ad src/storage/src/sink/kafka.rs", SETS_PARTITION_ITSELF),
    Row::client("materialize")
        .short_name("legacy")
        .setting(Setting::described("a sink from before the stable partitioning of 2024"))
        .partitioner("librdkafka:consistent_random")
        .retired()
        .without_versions()
        .read("MaterializeInc/materialize, issue 26353 and pull request 26423", DELEGATES_TO_TESTED_CLIENT),
    Row::client("node-rdkafka")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax("'NAME': 'VALUE'")
                .location(Location::TopicConfig),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.6.0"..="3.6.1")
        .run("node-rdkafka 3.6.1"),
    Row::client("node-rdkafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax("'NAME': 'VALUE'")
                .location(Location::TopicConfig),
        )
        .partitioner("librdkafka:murmur2_random")
        .checked("2.5.0"..="3.6.1")
        .run("node-rdkafka 3.6.1"),
    Row::client("node-rdkafka")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax("'NAME': 'VALUE'")
                .location(Location::TopicConfig),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("2.9.0"..="3.6.1")
        .run("node-rdkafka 3.6.1"),
    Row::client("rdkafka")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#".set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.6.0"..="0.40.0")
        .run("rdkafka 0.40.0"),
    Row::client("rdkafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#".set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("0.18.0")
        .checked("0.18.0"..="0.40.0")
        .run("rdkafka 0.40.0"),
    Row::client("rdkafka")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#".set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.24.0"..="0.40.0")
        .run("rdkafka 0.40.0"),
    Row::client("rdkafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#".set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka@0.11.4:murmur2_random")
        .until("0.18.0")
        .long_ago()
        .checked("0.16.0"..="0.17.0")
        .read("fede1024/rust-rdkafka and its librdkafka 0.11.4", RULE_TESTED_ELSEWHERE),
    Row::client("kcat")
        .short_name("consistent_random")
        .setting(Setting::named("partitioner").value("consistent_random").syntax("-X NAME=VALUE"))
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("1.1.0"..="1.7.1")
        .run("kcat 1.7.1"),
    Row::client("kcat")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random").syntax("-X NAME=VALUE"))
        .partitioner("librdkafka:murmur2_random")
        .checked("1.4.0"..="1.7.1")
        .run("kcat 1.7.1"),
    Row::client("kcat")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random").syntax("-X NAME=VALUE"))
        .partitioner("librdkafka:fnv1a_random")
        .checked("1.7.1"..="1.7.1")
        .read("edenhill/kcat 1.7.1 kcat.c", DELEGATES_TO_TESTED_CLIENT),
    Row::client("php-rdkafka")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax("$conf->set('NAME', 'VALUE')"),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("1.0.0"..="6.0.4")
        .read("arnaud-lb/php-rdkafka a5ddf70", DELEGATES_TO_TESTED_CLIENT),
    Row::client("php-rdkafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax("$conf->set('NAME', 'VALUE')"),
        )
        .partitioner("librdkafka:murmur2_random")
        .checked("3.0.0"..="6.0.4")
        .read("arnaud-lb/php-rdkafka a5ddf70", DELEGATES_TO_TESTED_CLIENT),
    Row::client("php-rdkafka")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax("$conf->set('NAME', 'VALUE')"),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("6.0.4"..="6.0.4")
        .read("arnaud-lb/php-rdkafka a5ddf70", DELEGATES_TO_TESTED_CLIENT),
    Row::client("cppkafka")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#"config.set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.4.1"..="0.4.1")
        .read("mfontanini/cppkafka src/producer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Row::client("cppkafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"config.set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:murmur2_random")
        .checked("0.4.1"..="0.4.1")
        .read("mfontanini/cppkafka src/producer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Row::client("cppkafka")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"config.set("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.4.1"..="0.4.1")
        .read("mfontanini/cppkafka src/producer.cpp", DELEGATES_TO_TESTED_CLIENT),
    Row::client("modern-cpp-kafka")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#"props.put("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:consistent_random")
        .since("2021.04.19")
        .default()
        .checked("2021.04.19"..="2024.07.03")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Row::client("modern-cpp-kafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"props.put("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("2021.04.19")
        .checked("2021.04.19"..="2024.07.03")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Row::client("modern-cpp-kafka")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"props.put("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("2020.11.11"..="2024.07.03")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Row::client("modern-cpp-kafka")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"props.put("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:murmur2_random")
        .until("2021.04.19")
        .default()
        .checked("2020.11.11"..="2021.02.26")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Row::client("modern-cpp-kafka")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#"props.put("NAME", "VALUE")"#),
        )
        .partitioner("librdkafka:consistent_random")
        .until("2021.04.19")
        .checked("2020.11.11"..="2021.02.26")
        .read("morganstanley/modern-cpp-kafka include/kafka/KafkaProducer.h", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rdkafka-ruby")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#""NAME": "VALUE""#),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.1.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 0.31.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rdkafka-ruby")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random").syntax(r#""NAME": "VALUE""#))
        .partitioner("librdkafka:murmur2_random")
        .checked("0.4.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 0.31.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rdkafka-ruby")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random").syntax(r#""NAME": "VALUE""#))
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.29.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 0.31.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rdkafka-ruby")
        .short_name("partition_key")
        .setting(
            Setting::named("partition_key")
                .described_value("beside or instead of key:")
                .syntax("NAME: VALUE"),
        )
        .partitioner("rdkafka-ruby:partition_key")
        .since("0.8.0")
        .checked("0.8.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 0.31.0, lib/rdkafka/bindings/producer.rb", SETS_PARTITION_ITSELF),
    Row::client("rdkafka-ruby")
        .short_name("partition_key_murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#""NAME": "VALUE""#)
                .prerequisite(&Setting::named("partition_key").value("").syntax("NAME:")),
        )
        .partitioner("rdkafka-ruby:partition_key_murmur2_random")
        .since("0.12.0")
        .checked("0.12.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 0.31.0, lib/rdkafka/bindings/producer.rb", SETS_PARTITION_ITSELF),
    Row::client("rdkafka-ruby")
        .short_name("partition_key_murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#""NAME": "VALUE""#)
                .prerequisite(&Setting::named("partition_key").value("").syntax("NAME:")),
        )
        .partitioner("rdkafka-ruby:partition_key")
        .until("0.12.0")
        .checked("0.8.0"..="0.11.0")
        .read("karafka/rdkafka-ruby lib/rdkafka/bindings.rb", SETS_PARTITION_ITSELF),
    Row::client("rdkafka-ruby")
        .short_name("partition_key_bytesize")
        .setting(RUBY_BYTESIZE)
        .partitioner("rdkafka-ruby:partition_key_bytesize")
        .since("0.30.0")
        .checked("0.30.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 8d9be39a, lib/rdkafka/bindings.rb", SETS_PARTITION_ITSELF),
    Row::client("rdkafka-ruby")
        .short_name("partition_key_bytesize_murmur2")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#""NAME": "VALUE""#)
                .prerequisite(&RUBY_BYTESIZE),
        )
        .partitioner("rdkafka-ruby:partition_key_bytesize_murmur2")
        .since("0.30.0")
        .checked("0.30.0"..="0.31.0")
        .read("karafka/rdkafka-ruby 8d9be39a, lib/rdkafka/bindings.rb", SETS_PARTITION_ITSELF),
    Row::client("vector")
        .short_name("consistent_random")
        .setting(
            Setting::named("librdkafka_options.partitioner")
                .value("consistent_random")
                .syntax(r#"NAME = "VALUE""#),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.2.0"..="0.57.0")
        .read("vectordotdev/vector src/sinks/kafka/config.rs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("vector")
        .short_name("murmur2_random")
        .setting(
            Setting::named("librdkafka_options.partitioner")
                .value("murmur2_random")
                .syntax(r#"NAME = "VALUE""#),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("0.18.0")
        .checked("0.18.0"..="0.57.0")
        .read("vectordotdev/vector src/sinks/kafka/config.rs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("vector")
        .short_name("murmur2_random")
        .setting(
            Setting::named("librdkafka_options.partitioner")
                .value("murmur2_random")
                .syntax(r#"NAME = "VALUE""#),
        )
        .partitioner("librdkafka:murmur2")
        .until("0.18.0")
        .checked("0.8.0"..="0.17.3")
        .read("vectordotdev/vector src/sinks/kafka.rs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("vector")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("librdkafka_options.partitioner")
                .value("fnv1a_random")
                .syntax(r#"NAME = "VALUE""#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.57.0"..="0.57.0")
        .read("vectordotdev/vector src/sinks/kafka/config.rs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluent-bit")
        .short_name("consistent_random")
        .setting(
            Setting::named("rdkafka.partitioner")
                .value("consistent_random")
                .syntax("NAME VALUE"),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.13.0"..="5.1.1")
        .read("fluent/fluent-bit plugins/out_kafka", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluent-bit")
        .short_name("murmur2_random")
        .setting(Setting::named("rdkafka.partitioner").value("murmur2_random").syntax("NAME VALUE"))
        .partitioner("librdkafka:murmur2_random")
        .since("1.0.0")
        .checked("1.0.0"..="5.1.1")
        .read("fluent/fluent-bit plugins/out_kafka", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluent-bit")
        .short_name("murmur2_random")
        .setting(Setting::named("rdkafka.partitioner").value("murmur2_random").syntax("NAME VALUE"))
        .partitioner("librdkafka@0.11.4:murmur2_random")
        .until("1.0.0")
        .long_ago()
        .checked("0.13.0"..="0.14.9")
        .read("fluent/fluent-bit plugins/out_kafka and its librdkafka 0.11.4", RULE_TESTED_ELSEWHERE),
    Row::client("fluent-bit")
        .short_name("fnv1a_random")
        .setting(Setting::named("rdkafka.partitioner").value("fnv1a_random").syntax("NAME VALUE"))
        .partitioner("librdkafka:fnv1a_random")
        .checked("5.1.1"..="5.1.1")
        .read("fluent/fluent-bit plugins/out_kafka", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rsyslog")
        .setting(Setting::named("partitions.auto").unset())
        .partitioner("rsyslog")
        .default()
        .checked("8.7.0"..="8.2612.1")
        .run("rsyslog 8.2302.0"),
    Row::client("rsyslog")
        .short_name("round_robin")
        .setting(Setting::named("partitions.number").described_value("above 1"))
        .partitioner("rsyslog:round_robin")
        .checked("8.7.0"..="8.2612.1")
        .run("rsyslog 8.2302.0"),
    Row::client("rsyslog")
        .short_name("auto")
        .setting(RSYSLOG_AUTO)
        .partitioner("librdkafka:consistent_random")
        .since("8.8.0")
        .checked("8.8.0"..="8.2612.1")
        .run("rsyslog 8.2302.0"),
    Row::client("rsyslog")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"topicConfParam=["NAME=VALUE"]"#)
                .prerequisite(&RSYSLOG_AUTO),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("8.8.0")
        .checked("8.2302.0"..="8.2612.1")
        .run("rsyslog 8.2302.0"),
    Row::client("rsyslog")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"topicConfParam=["NAME=VALUE"]"#)
                .prerequisite(&RSYSLOG_AUTO),
        )
        .partitioner("librdkafka:fnv1a_random")
        .since("8.8.0")
        .checked("8.2302.0"..="8.2612.1")
        .run("rsyslog 8.2302.0"),
    Row::client("syslog-ng")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"config("NAME" => "VALUE")"#),
        )
        .partitioner("syslog-ng")
        .since("3.24.1")
        .default()
        .checked("3.24.1"..="4.13.1")
        .run("syslog-ng 3.38.1"),
    Row::client("syslog-ng")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"config("NAME" => "VALUE")"#),
        )
        .partitioner("librdkafka:murmur2")
        .since("3.21.1")
        .until("3.24.1")
        .long_ago()
        .default()
        .checked("3.21.1"..="3.23.1")
        .read("syslog-ng/syslog-ng 3.21.1 modules/kafka/kafka-dest-worker.c", DELEGATES_TO_TESTED_CLIENT),
    Row::client("syslog-ng")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#"config("NAME" => "VALUE")"#),
        )
        .partitioner("librdkafka:consistent_random")
        .since("3.21.1")
        .checked("3.38.1"..="4.13.1")
        .run("syslog-ng 3.38.1"),
    Row::client("syslog-ng")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"config("NAME" => "VALUE")"#),
        )
        .partitioner("otel")
        .since("3.24.1")
        .checked("3.38.1"..="4.13.1")
        .run("syslog-ng 3.38.1"),
    Row::client("karapace")
        .setting(Setting::described("the REST proxy"))
        .partitioner("librdkafka:consistent_random")
        .since("3.10.6")
        .default()
        .checked("3.10.6"..="6.2.4")
        .read("Aiven-Open/karapace c146c0a2 kafka_rest_apis", DELEGATES_TO_TESTED_CLIENT),
    Row::client("karapace")
        .setting(Setting::described("the REST proxy, on aiokafka"))
        .partitioner("aiokafka")
        .until("3.10.6")
        .default()
        .checked("3.4.0"..="3.10.5")
        .read("Aiven-Open/karapace 3.10.5 kafka_rest_apis", DELEGATES_TO_TESTED_CLIENT),
    Row::client("quixstreams")
        .short_name("murmur2")
        .setting(
            Setting::named("partitioner")
                .value("murmur2")
                .syntax(r#""NAME": "VALUE""#)
                .location(Location::Other("producer_extra_config")),
        )
        .partitioner("librdkafka:murmur2")
        .since("2.0.0")
        .default()
        .checked("2.3.0"..="3.28.2")
        .run("quixstreams 3.28.2"),
    Row::client("quixstreams")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#""NAME": "VALUE""#)
                .location(Location::Other("producer_extra_config")),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("2.6.0")
        .checked("2.6.0"..="3.28.2")
        .run("quixstreams 3.28.2"),
    Row::client("quixstreams")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#""NAME": "VALUE""#)
                .location(Location::Other("producer_extra_config")),
        )
        .partitioner("librdkafka:consistent_random")
        .checked("3.28.1"..="3.28.2")
        .run("quixstreams 3.28.2"),
    Row::client("quixstreams")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#""NAME": "VALUE""#)
                .location(Location::Other("producer_extra_config")),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("3.28.1"..="3.28.2")
        .run("quixstreams 3.28.2"),
    Row::client("quixstreams")
        .setting(Setting::named("Partitioner").unset())
        .partitioner("librdkafka:consistent_random")
        .until("2.0.0")
        .default()
        .checked("0.5.0"..="0.5.7")
        .read("quixio/quix-streams PublisherConfiguration.cs", DELEGATES_TO_TESTED_CLIENT),
    Row::client("faststream.confluent")
        .short_name("consistent_random")
        .setting(Setting::named("partitioner").value("consistent_random").syntax(r#"NAME="VALUE""#))
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.5.0"..="0.7.9")
        .run("faststream 0.7.9"),
    Row::client("faststream.confluent")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner").value("murmur2_random").syntax(r#"NAME="VALUE""#))
        .partitioner("librdkafka:murmur2_random")
        .checked("0.5.0"..="0.7.9")
        .run("faststream 0.7.9"),
    Row::client("faststream.confluent")
        .short_name("fnv1a_random")
        .setting(Setting::named("partitioner").value("fnv1a_random").syntax(r#"NAME="VALUE""#))
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.5.0"..="0.7.9")
        .run("faststream 0.7.9"),
    Row::client("bytewax")
        .short_name("consistent_random")
        .setting(
            Setting::named("partitioner")
                .value("consistent_random")
                .syntax(r#"add_config={"NAME": "VALUE"}"#),
        )
        .partitioner("librdkafka:consistent_random")
        .default()
        .checked("0.16.0"..="0.21.1")
        .run("bytewax 0.21.1"),
    Row::client("bytewax")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"add_config={"NAME": "VALUE"}"#),
        )
        .partitioner("librdkafka:murmur2_random")
        .checked("0.16.0"..="0.21.1")
        .run("bytewax 0.21.1"),
    Row::client("bytewax")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"add_config={"NAME": "VALUE"}"#),
        )
        .partitioner("librdkafka:fnv1a_random")
        .checked("0.16.0"..="0.21.1")
        .run("bytewax 0.21.1"),
    Row::client("risingwave")
        .setting(Setting::described("a sink with connector = 'kafka'"))
        .partitioner("risingwave")
        .default()
        .checked("1.0.0"..="3.0.3")
        .read("risingwavelabs/risingwave 1.0.0 to 3.0.3 src/connector/src/sink/kafka.rs", DELEGATES_TO_TESTED_CLIENT),
    // Go.
    Row::client("sarama")
        .short_name("hash")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewHashPartitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:hash")
        .default()
        .checked("1.0.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("reference_hash")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewReferenceHashPartitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:reference_hash")
        .since("1.18.0")
        .checked("1.18.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("consistent_crc")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewConsistentCRCHashPartitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:consistent_crc")
        .since("1.41.0")
        .checked("1.41.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("murmur2")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewMurmur2Partitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:murmur2")
        .since("1.50.0")
        .checked("1.50.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("custom_crc32")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewCustomHashPartitioner(crc32.NewIEEE)")
                .syntax("NAME = VALUE")
                .declarations(GO_CRC32),
        )
        .partitioner("sarama:custom_crc32")
        .since("1.12.0")
        .checked("1.12.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("custom_crc32_abs_first")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewCustomPartitioner(sarama.WithAbsFirst(), sarama.WithCustomHashFunction(crc32.NewIEEE))")
                .syntax("NAME = VALUE")
                .declarations(GO_CRC32),
        )
        .partitioner("sarama:custom_crc32_abs_first")
        .since("1.18.0")
        .checked("1.18.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("custom_hash_unsigned")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewCustomPartitioner(sarama.WithHashUnsigned())")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:custom_hash_unsigned")
        .since("1.41.0")
        .checked("1.41.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("random")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewRandomPartitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:random")
        .checked("1.0.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("round_robin")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewRoundRobinPartitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:round_robin")
        .checked("1.0.0"..="1.63.0")
        .run("IBM/sarama 1.63.0"),
    Row::client("sarama")
        .short_name("manual")
        .setting(
            Setting::named("config.Producer.Partitioner")
                .value("sarama.NewManualPartitioner")
                .syntax("NAME = VALUE"),
        )
        .partitioner("sarama:manual")
        .checked("1.0.0"..="1.63.0")
        .read("IBM/sarama 1.63.0 partitioner.go", SETS_PARTITION_ITSELF),
    Row::client("telegraf")
        .setting(Setting::described("outputs.kafka (sarama's default)"))
        .partitioner("telegraf")
        .since("1.8.0")
        .default()
        .checked("1.8.0"..="1.41.0")
        .run("telegraf 1.41.0"),
    Row::client("telegraf")
        .setting(Setting::described("outputs.kafka: an empty key is hashed"))
        .partitioner("sarama:hash")
        .until("1.8.0")
        .default()
        .checked("0.1.7"..="1.7.4")
        .read("influxdata/telegraf plugins/outputs/kafka/kafka.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("cockroachdb")
        .setting(Setting::described("a changefeed into kafka://"))
        .partitioner("cockroachdb")
        .default()
        .checked("24.2.0"..="26.1.0")
        .read("cockroachdb/cockroach 0206d41 pkg/ccl/changefeedccl/sink_kafka_v2.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("cockroachdb")
        .short_name("murmur2")
        .setting(
            Setting::named("partition_alg")
                .value("murmur2")
                .syntax("SET CLUSTER SETTING changefeed.partition_alg.enabled=true; CREATE CHANGEFEED ... WITH NAME='VALUE'"),
        )
        .partitioner("cockroachdb:murmur2")
        .since("25.4.4")
        .checked("25.4.4"..="26.1.0")
        .read("cockroachdb/cockroach pull request 161265, its backports, and the release notes of 26.1", DELEGATES_TO_TESTED_CLIENT),
    // The option was added to 25.2 and 25.4 later, and never to 25.3.
    Row::client("cockroachdb")
        .short_name("murmur2")
        .setting(
            Setting::named("partition_alg")
                .value("murmur2")
                .syntax("SET CLUSTER SETTING changefeed.partition_alg.enabled=true; CREATE CHANGEFEED ... WITH NAME='VALUE'"),
        )
        .partitioner("cockroachdb:murmur2")
        .since("25.2.12")
        .until("25.3.0")
        .checked("25.2.12"..="25.2.12")
        .read("cockroachdb/cockroach pull request 161265, its backports, and the release notes of 26.1", DELEGATES_TO_TESTED_CLIENT),
    Row::client("goka")
        .setting(Setting::named("goka.DefaultHasher").value("").syntax("NAME(VALUE)"))
        .partitioner("sarama:hash")
        .default()
        .checked("0.1.0"..="1.1.16")
        .run("lovoo/goka 1.1.16"),
    Row::client("ticdc")
        .short_name("default")
        .setting(Setting::named("partition").value("default").syntax(r#"NAME = "VALUE""#))
        .partitioner("ticdc")
        .since("5.0.0")
        .default()
        .checked("5.0.0"..="8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Row::client("ticdc")
        .short_name("default")
        .setting(
            Setting::named("dispatcher")
                .value("default")
                .syntax(r#"NAME = "VALUE""#)
                .remark(Remark::AfterColon("by the unique index if the table has only one, else by the table")),
        )
        .partitioner("ticdc@4")
        .until("5.0.0")
        .default()
        .checked("4.0.6"..="4.0.16")
        .read("pingcap/tiflow 4.0.6, 4.0.16 cdc/sink/dispatcher", SETS_PARTITION_ITSELF),
    Row::client("ticdc")
        .short_name("table")
        .setting(Setting::named("partition").value("table").syntax(r#"NAME = "VALUE""#))
        .partitioner("ticdc")
        .checked("4.0.0"..="8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Row::client("ticdc")
        .short_name("index_value")
        .setting(Setting::named("partition").value("index-value").syntax(r#"NAME = "VALUE""#))
        .partitioner("ticdc:index_value")
        .checked("4.0.6"..="8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Row::client("ticdc")
        .short_name("columns")
        .setting(Setting::named("partition").value("columns").syntax(r#"NAME = "VALUE""#))
        .partitioner("ticdc:index_value")
        .since("7.5.0")
        .checked("7.5.0"..="8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    Row::client("ticdc")
        .short_name("ts")
        .setting(Setting::named("partition").value("ts").syntax(r#"NAME = "VALUE""#))
        .partitioner("ticdc:ts")
        .checked("8.5.7"..="8.5.7")
        .read("pingcap/tiflow 8.5.7 cdc/sink/dmlsink/mq/dispatcher/partition", SETS_PARTITION_ITSELF),
    // kafka-go.
    Row::client("kafka-go")
        .short_name("round_robin")
        .setting(Setting::named("Balancer").value("&kafka.RoundRobin{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go:round_robin")
        .default()
        .checked("0.1.0"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("hash")
        .setting(Setting::named("Balancer").value("&kafka.Hash{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go:hash")
        .since("0.3.1")
        .checked("0.3.1"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("hash")
        .setting(Setting::named("Balancer").value("&kafka.Hash{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go@0.2:hash")
        .since("0.1.0")
        .until("0.3.1")
        .checked("0.1.0"..="0.3.0")
        .run("segmentio/kafka-go 0.3.0"),
    Row::client("kafka-go")
        .short_name("reference_hash")
        .setting(Setting::named("Balancer").value("&kafka.ReferenceHash{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go:reference_hash")
        .since("0.4.32")
        .checked("0.4.32"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("crc32")
        .setting(Setting::named("Balancer").value("&kafka.CRC32Balancer{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go:crc32")
        .since("0.3.1")
        .checked("0.3.1"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("crc32_consistent")
        .setting(
            Setting::named("Balancer")
                .value("&kafka.CRC32Balancer{Consistent: true}")
                .syntax("NAME: VALUE"),
        )
        .partitioner("kafka-go:crc32_consistent")
        .since("0.3.1")
        .checked("0.3.1"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("murmur2")
        .setting(Setting::named("Balancer").value("&kafka.Murmur2Balancer{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go:murmur2")
        .since("0.3.1")
        .checked("0.3.1"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("murmur2_consistent")
        .setting(
            Setting::named("Balancer")
                .value("&kafka.Murmur2Balancer{Consistent: true}")
                .syntax("NAME: VALUE"),
        )
        .partitioner("kafka-go:murmur2_consistent")
        .since("0.3.1")
        .checked("0.3.1"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("least_bytes")
        .setting(Setting::named("Balancer").value("&kafka.LeastBytes{}").syntax("NAME: VALUE"))
        .partitioner("kafka-go:least_bytes")
        .checked("0.1.0"..="0.4.51")
        .run("segmentio/kafka-go 0.4.51"),
    Row::client("kafka-go")
        .short_name("new_writer")
        .setting(
            Setting::described("kafka.NewWriter, which drops the Balancer of its WriterConfig"),
        )
        .partitioner("kafka-go:round_robin")
        .since("0.4.1")
        .until("0.4.3")
        .checked("0.4.1"..="0.4.2")
        .read("segmentio/kafka-go 0.4.1 and 0.4.2 writer.go", LATER_VERSION_TESTED),
    Row::client("pgstream")
        .setting(Setting::described("a Kafka target"))
        .partitioner("kafka-go:crc32")
        .default()
        .checked("0.1.0"..="1.4.1")
        .read("xataio/pgstream 1.4.1 pkg/kafka/kafka_writer.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("xk6-kafka")
        .setting(Setting::described("no balancer"))
        .partitioner("librdkafka:consistent_random")
        .since("2.0.0")
        .default()
        .checked("2.0.0"..="2.1.0")
        .read("mostafa/xk6-kafka 2.0.0, 2.1.0 producer.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("xk6-kafka")
        .short_name("least_bytes")
        .setting(Setting::named("balancer").value("BALANCER_LEAST_BYTES").syntax("NAME: VALUE"))
        .partitioner("kafka-go:least_bytes")
        .until("2.0.0")
        .default()
        .checked("0.0.1"..="1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("xk6-kafka")
        .short_name("round_robin")
        .setting(Setting::named("balancer").value("BALANCER_ROUND_ROBIN").syntax("NAME: VALUE"))
        .partitioner("kafka-go:round_robin")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.12.0"..="1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("xk6-kafka")
        .short_name("hash")
        .setting(Setting::named("balancer").value("BALANCER_HASH").syntax("NAME: VALUE"))
        .partitioner("kafka-go:hash")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.14.0"..="1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("xk6-kafka")
        .short_name("crc32")
        .setting(Setting::named("balancer").value("BALANCER_CRC32").syntax("NAME: VALUE"))
        .partitioner("kafka-go:crc32")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.12.0"..="1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("xk6-kafka")
        .short_name("murmur2")
        .setting(Setting::named("balancer").value("BALANCER_MURMUR2").syntax("NAME: VALUE"))
        .partitioner("kafka-go:murmur2")
        .since("0.12.0")
        .until("2.0.0")
        .checked("0.14.0"..="1.3.0")
        .read("mostafa/xk6-kafka 0.13.0, 1.3.0", DELEGATES_TO_TESTED_CLIENT),
    // franz-go.
    Row::client("franz-go")
        .setting(Setting::described("no RecordPartitioner: UniformBytesPartitioner"))
        .partitioner("franz-go")
        .since("1.6.0")
        .default()
        .checked("1.6.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .setting(Setting::described("no RecordPartitioner: StickyKeyPartitioner"))
        .partitioner("franz-go")
        .since("0.1.0")
        .until("1.6.0")
        .default()
        .checked("0.1.0"..="1.5.3")
        .run("twmb/franz-go 1.5.3"),
    Row::client("franz-go")
        .short_name("sticky_key")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyKeyPartitioner(nil)")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("franz-go")
        .checked("0.1.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("kafka_hasher_fnv1a")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyKeyPartitioner(kgo.KafkaHasher(fnv1a))")
                .syntax("NAME(VALUE)")
                .declarations(GO_FNV1A),
        )
        .partitioner("franz-go:kafka_hasher_fnv1a")
        .checked("0.1.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("sarama_hasher")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyKeyPartitioner(kgo.SaramaHasher(fnv1a))")
                .syntax("NAME(VALUE)")
                .declarations(GO_FNV1A),
        )
        .partitioner("franz-go:sarama_hasher")
        .checked("0.1.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("sarama_hasher_crc32")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyKeyPartitioner(kgo.SaramaHasher(crc32.ChecksumIEEE))")
                .syntax("NAME(VALUE)")
                .declarations(GO_CRC32),
        )
        .partitioner("franz-go:sarama_hasher_crc32")
        .checked("0.1.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("sarama_compat_hasher")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(fnv1a))")
                .syntax("NAME(VALUE)")
                .declarations(GO_FNV1A),
        )
        .partitioner("franz-go:sarama_compat_hasher")
        .since("1.16.0")
        .checked("1.16.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("sarama_compat_hasher_crc32")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(crc32.ChecksumIEEE))")
                .syntax("NAME(VALUE)")
                .declarations(GO_CRC32),
        )
        .partitioner("franz-go:sarama_compat_hasher_crc32")
        .since("1.16.0")
        .checked("1.16.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("sticky")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.StickyPartitioner()")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("franz-go:sticky")
        .checked("0.1.0"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("round_robin")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.RoundRobinPartitioner()")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("franz-go:round_robin")
        .since("0.10.2")
        .checked("0.10.2"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("least_backup")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.LeastBackupPartitioner()")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("franz-go:least_backup")
        .since("0.10.1")
        .checked("0.10.1"..="1.22.6")
        .run("twmb/franz-go 1.22.6"),
    Row::client("franz-go")
        .short_name("manual")
        .setting(
            Setting::named("kgo.RecordPartitioner")
                .value("kgo.ManualPartitioner()")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("franz-go:manual")
        .since("0.8.1")
        .checked("0.8.1"..="1.22.6")
        .read("twmb/franz-go 1.22.6 pkg/kgo/partitioner.go", SETS_PARTITION_ITSELF),
    Row::client("rpk")
        .setting(Setting::named("rpk").described_value("topic produce, without --partition"))
        .partitioner("franz-go")
        .since("21.10.1")
        .default()
        .checked("21.10.1"..="24.3.2")
        .read("redpanda-data/redpanda 091f1b9 src/go/rpk/pkg/cli/topic/produce.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rpk")
        .setting(Setting::described("rpk topic produce: no key is sent as an empty one"))
        .partitioner("librdkafka:fnv1a")
        .until("21.10.1")
        .default()
        .checked("20.12.5"..="21.9.6")
        .read("redpanda-data/redpanda src/go/rpk/pkg/cli/cmd/topic/produce.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("rpk")
        .short_name("jvm_partitioner")
        .setting(Setting::code("--jvm-partitioner"))
        .partitioner("librdkafka:murmur2")
        .until("21.10.1")
        .checked("20.12.5"..="21.9.6")
        .read("redpanda-data/redpanda src/go/rpk/pkg/cli/cmd/topic/produce.go", RULE_TESTED_ELSEWHERE),
    // Shippers written in Go.
    Row::client("beats")
        .short_name("hash")
        .setting(Setting::named("partition.hash"))
        .partitioner("beats")
        .since("7.12.1")
        .default()
        .checked("7.12.1"..="9.6.0")
        .run("beats 7.17.5"),
    Row::client("beats")
        .short_name("hash")
        .setting(Setting::named("partition.hash"))
        .partitioner("beats@7.12.0")
        .until("7.12.1")
        .default()
        .checked("5.6.16"..="7.12.0")
        .run("beats 7.12.0"),
    Row::client("beats")
        .short_name("random")
        .setting(Setting::named("partition.random"))
        .partitioner("beats:random")
        .checked("5.6.16"..="9.6.0")
        .run("beats 7.17.5"),
    Row::client("beats")
        .short_name("round_robin")
        .setting(Setting::named("partition.round_robin"))
        .partitioner("beats:round_robin")
        .checked("5.6.16"..="9.6.0")
        .run("beats 7.17.5"),
    Row::client("beats")
        .short_name("fields")
        .setting(Setting::named("partition.hash.hash").value("[FIELDS]").syntax("NAME: VALUE"))
        .partitioner("beats:fields")
        .since("7.12.1")
        .checked("7.12.1"..="9.6.0")
        .run("beats 7.17.5"),
    Row::client("beats")
        .short_name("fields")
        .setting(Setting::named("partition.hash.hash").value("[FIELDS]").syntax("NAME: VALUE"))
        .partitioner("beats@7.12.0:fields")
        .until("7.12.1")
        .checked("7.12.0"..="7.12.0")
        .read("elastic/beats 7.12.0 libbeat/outputs/kafka/partition.go", SETS_PARTITION_ITSELF),
    Row::client("otel")
        .setting(
            Setting::named("hasher")
                .value("sarama_compat")
                .syntax("record_partitioner: {sticky_key: {NAME: VALUE}}"),
        )
        .partitioner("otel")
        .since("0.135.0")
        .default()
        .checked("0.135.0"..="0.167.0")
        .run("kafkaexporter 0.167.0"),
    Row::client("otel")
        .setting(Setting::described("no setting"))
        .partitioner("sarama:hash")
        .since("0.126.0")
        .until("0.135.0")
        .default()
        .checked("0.126.0"..="0.134.0")
        .read("kafkaexporter 0.126.0, 0.134.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("otel")
        .setting(Setting::described("no setting: a null key is hashed as an empty one"))
        .partitioner("librdkafka:fnv1a")
        .since("0.124.0")
        .until("0.126.0")
        .default()
        .checked("0.124.1"..="0.125.0")
        .read("kafkaexporter 0.124.1, 0.125.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("otel")
        .setting(Setting::described("no setting"))
        .partitioner("sarama:hash")
        .since("0.27.0")
        .until("0.124.0")
        .default()
        .checked("0.27.0"..="0.123.0")
        .read("kafkaexporter 0.100.0, 0.123.0", DELEGATES_TO_TESTED_CLIENT),
    Row::client("otel")
        .setting(Setting::described("no setting: a null key is hashed as an empty one"))
        .partitioner("librdkafka:fnv1a")
        .since("0.25.0")
        .until("0.27.0")
        .default()
        .checked("0.25.0"..="0.26.0")
        .read("go.opentelemetry.io/collector exporter/kafkaexporter", DELEGATES_TO_TESTED_CLIENT),
    Row::client("otel")
        .setting(Setting::described("no setting"))
        .partitioner("sarama:hash")
        .until("0.25.0")
        .default()
        .checked("0.24.0"..="0.24.0")
        .read("go.opentelemetry.io/collector exporter/kafkaexporter", DELEGATES_TO_TESTED_CLIENT),
    Row::client("otel")
        .short_name("murmur2")
        .setting(
            Setting::named("hasher")
                .value("murmur2")
                .syntax("record_partitioner: {sticky_key: {NAME: VALUE}}"),
        )
        .partitioner("otel:murmur2")
        .since("0.150.0")
        .checked("0.150.0"..="0.167.0")
        .run("kafkaexporter 0.167.0"),
    Row::client("redpanda-connect")
        .short_name("fnv1a_hash")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_hash")
                .syntax("NAME: VALUE")
                .prerequisite(&Setting::described("output kafka")),
        )
        .partitioner("redpanda-connect:fnv1a_hash")
        .default()
        .checked("3.7.0"..="4.125.0")
        .run("benthos 4.27.0"),
    Row::client("redpanda-connect")
        .short_name("murmur2_hash")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_hash")
                .syntax("NAME: VALUE")
                .prerequisite(&Setting::described("output kafka")),
        )
        .partitioner("redpanda-connect:murmur2_hash")
        .since("3.7.0")
        .checked("3.7.0"..="4.125.0")
        .run("benthos 4.27.0"),
    Row::client("redpanda-connect")
        .short_name("redpanda")
        .setting(REDPANDA_OUTPUT)
        .partitioner("otel:murmur2")
        .since("4.119.0")
        .checked("4.119.0"..="4.125.0")
        .read("redpanda-data/connect b57cfa2fd internal/impl/kafka/franz_writer.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("redpanda-connect")
        .short_name("redpanda")
        .setting(REDPANDA_OUTPUT)
        .partitioner("franz-go")
        .since("4.39.0")
        .until("4.119.0")
        .checked("4.39.0"..="4.118.0")
        .read("redpanda-data/connect 4.39.0, 4.106.0 internal/impl/kafka/franz_writer.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("redpanda-connect")
        .short_name("kafka_franz")
        .setting(KAFKA_FRANZ_OUTPUT)
        .partitioner("otel:murmur2")
        .since("4.119.0")
        .retired()
        .checked("4.119.0"..="4.125.0")
        .read("redpanda-data/connect b57cfa2fd internal/impl/kafka/franz_writer.go", DELEGATES_TO_TESTED_CLIENT),
    Row::client("redpanda-connect")
        .short_name("kafka_franz")
        .setting(KAFKA_FRANZ_OUTPUT)
        .partitioner("franz-go")
        .since("3.61.0")
        .until("4.119.0")
        .checked("3.61.0"..="4.118.0")
        .run("benthos 4.27.0"),
    // Node.js.
    Row::client("kafkajs")
        .setting(
            Setting::named("createPartitioner")
                .value("Partitioners.DefaultPartitioner")
                .syntax("NAME: VALUE")
                .declarations(KAFKAJS_PARTITIONERS),
        )
        .partitioner("kafkajs")
        .since("2.0.0")
        .default()
        .checked("2.0.0"..="2.2.4")
        .run("kafkajs 2.2.4"),
    Row::client("kafkajs")
        .setting(
            Setting::named("createPartitioner")
                .value("Partitioners.DefaultPartitioner")
                .syntax("NAME: VALUE")
                .declarations(KAFKAJS_PARTITIONERS),
        )
        .partitioner("kafkajs@1")
        .since("0.1.0")
        .until("2.0.0")
        .default()
        .checked("0.1.0"..="1.16.0")
        .run("kafkajs 1.16.0"),
    Row::client("kafkajs")
        .short_name("java_compatible")
        .setting(
            Setting::named("createPartitioner")
                .value("Partitioners.JavaCompatiblePartitioner")
                .syntax("NAME: VALUE")
                .declarations(KAFKAJS_PARTITIONERS),
        )
        .partitioner("kafkajs")
        .since("1.8.0")
        .checked("1.8.0"..="2.2.4")
        .run("kafkajs 1.16.0"),
    Row::client("kafkajs")
        .short_name("legacy")
        .setting(
            Setting::named("createPartitioner")
                .value("Partitioners.LegacyPartitioner")
                .syntax("NAME: VALUE")
                .declarations(KAFKAJS_PARTITIONERS),
        )
        .partitioner("kafkajs@1")
        .since("2.0.0")
        .checked("2.0.0"..="2.2.4")
        .run("kafkajs 2.2.4"),
    Row::client("platformatic")
        .setting(Setting::described("no partitioner"))
        .partitioner("platformatic")
        .default()
        .checked("0.1.0"..="2.20.0")
        .run("@platformatic/kafka 1.35.0, 2.20.0"),
    Row::client("platformatic")
        .short_name("compatibility")
        .setting(
            Setting::named("partitioner")
                .value("compatibilityPartitioner")
                .syntax("NAME: VALUE")
                .declarations("import { compatibilityPartitioner } from '@platformatic/kafka'"),
        )
        .partitioner("platformatic:compatibility")
        .since("1.32.0")
        .checked("1.32.0"..="2.20.0")
        .run("@platformatic/kafka 1.35.0, 2.20.0"),
    Row::client("kafka-node")
        .setting(
            Setting::named("partitionerType")
                .value("0")
                .syntax("NAME: VALUE")
                .prerequisite(&Setting::described("Producer")),
        )
        .partitioner("kafka-node")
        .default()
        .retired()
        .checked("0.0.4"..="5.0.0")
        .run("kafka-node 5.0.0"),
    Row::client("kafka-node")
        .short_name("random")
        .setting(Setting::named("partitionerType").value("1").syntax("NAME: VALUE"))
        .partitioner("kafka-node:random")
        .retired()
        .checked("0.3.1"..="5.0.0")
        .run("kafka-node 5.0.0"),
    Row::client("kafka-node")
        .short_name("cyclic")
        .setting(
            Setting::named("partitionerType")
                .value("2")
                .syntax("NAME: VALUE")
                .remark(Remark::AfterComma("and HighLevelProducer")),
        )
        .partitioner("kafka-node:cyclic")
        .retired()
        .checked("0.3.1"..="5.0.0")
        .run("kafka-node 5.0.0"),
    Row::client("kafka-node")
        .short_name("keyed")
        .setting(Setting::named("partitionerType").value("3").syntax("NAME: VALUE"))
        .partitioner("kafka-node:keyed")
        .retired()
        .checked("0.3.1"..="5.0.0")
        .run("kafka-node 5.0.0"),
    Row::client("no-kafka")
        .setting(Setting::code("DefaultPartitioner"))
        .partitioner("no-kafka")
        .since("3.0.0")
        .default()
        .retired()
        .checked("3.0.0"..="3.4.4")
        .run("no-kafka 3.4.4"),
    Row::client("no-kafka")
        .short_name("hash_crc32")
        .setting(
            Setting::named("partitioner")
                .value("new Kafka.HashCRC32Partitioner()")
                .syntax("NAME: VALUE"),
        )
        .partitioner("no-kafka:hash_crc32")
        .since("3.0.1")
        .retired()
        .checked("3.0.1"..="3.4.4")
        .run("no-kafka 3.4.4"),
    Row::client("no-kafka")
        .setting(Setting::described("a partition in each message"))
        .partitioner("brod")
        .until("3.0.0")
        .long_ago()
        .default()
        .checked("0.2.4"..="2.9.2")
        .read("oleksiyk/kafka lib/producer.js", SETS_PARTITION_ITSELF),
    Row::client("kafka-ts")
        .setting(Setting::code("defaultPartitioner"))
        .partitioner("kafka-ts")
        .since("1.4.0")
        .default()
        .checked("1.4.0"..="1.5.0")
        .run("kafka-ts 1.5.0"),
    Row::client("sinek")
        .short_name("murmur3")
        .setting(Setting::named("murmurHashVersion").value("3").syntax("options: {NAME: 'VALUE'}"))
        .partitioner("sinek")
        .since("9.1.0")
        .default()
        .retired()
        .checked("9.1.0"..="9.1.0")
        .run("sinek 9.1.0"),
    Row::client("sinek")
        .short_name("murmur2")
        .setting(Setting::named("murmurHashVersion").value("2").syntax("options: {NAME: 'VALUE'}"))
        .partitioner("sinek:murmur2")
        .since("9.1.0")
        .retired()
        .checked("9.1.0"..="9.1.0")
        .run("sinek 9.1.0"),
    // Python.
    Row::client("kafka-python")
        .setting(Setting::named("partitioner").value("DefaultPartitioner()"))
        .partitioner("kafka-python")
        .since("1.0.0")
        .default()
        .checked("1.0.0"..="3.0.13")
        .run("kafka-python 1.4.7, 2.3.3, 3.0.13"),
    Row::client("kafka-python")
        .short_name("sticky")
        .setting(
            Setting::named("partitioner")
                .value("StickyPartitioner()")
                .declarations("from kafka.partitioner import StickyPartitioner"),
        )
        .partitioner("kafka-python:sticky")
        .since("3.0.0")
        .checked("3.0.0"..="3.0.13")
        .run("kafka-python 3.0.13"),
    Row::client("kafka-python")
        .short_name("hashed")
        .setting(Setting::described("KeyedProducer, HashedPartitioner on Python 2"))
        .partitioner("kafka-python@0.8:hashed")
        .since("0.8.0")
        .until("2.0.0")
        .checked("0.8.0"..="1.4.7")
        .run("kafka-python 0.9.5"),
    Row::client("aiokafka")
        .setting(Setting::named("partitioner").value("DefaultPartitioner()"))
        .partitioner("aiokafka")
        .default()
        .checked("0.0.1"..="0.15.0")
        .run("aiokafka 0.15.0"),
    Row::client("faust")
        .setting(Setting::named("producer_partitioner").unset())
        .partitioner("aiokafka")
        .default()
        .checked("0.1.0"..="0.15.6")
        .run("faust-streaming 0.15.6"),
    Row::client("faststream.kafka")
        .setting(Setting::named("partitioner").value("DefaultPartitioner()"))
        .partitioner("aiokafka")
        .default()
        .checked("0.1.0"..="0.7.9")
        .run("faststream 0.7.9"),
    Row::client("pykafka")
        .short_name("random")
        .setting(Setting::named("partitioner").value("RandomPartitioner()"))
        .partitioner("pykafka:random")
        .default()
        .retired()
        .checked("1.0.0"..="2.8.0")
        .run("pykafka 2.8.0"),
    #[cfg(feature = "digests")]
    Row::client("pykafka")
        .short_name("hashing")
        .setting(
            Setting::named("partitioner")
                .value("HashingPartitioner()")
                .declarations("from pykafka.partitioners import HashingPartitioner"),
        )
        .partitioner("pykafka:hashing")
        .since("2.2.0")
        .retired()
        .checked("2.2.0"..="2.8.0")
        .run("pykafka 2.8.0"),
    // Ruby, Rust, Erlang, Elixir, PHP.
    Row::client("ruby-kafka")
        // The constructor's argument is optional, so the text leaves it out.
        .setting(
            Setting::named("Kafka::Partitioner.new")
                .either_value("", "hash_function: :crc32")
                .syntax("NAME"),
        )
        .partitioner("ruby-kafka")
        .default()
        .checked("0.1.0"..="1.5.1")
        .read("zendesk/ruby-kafka 1.5.1 lib/kafka/partitioner.rb, with Ruby's own Zlib.crc32 run", RULE_TESTED_ELSEWHERE),
    Row::client("ruby-kafka")
        .short_name("murmur2")
        .setting(
            Setting::named("Kafka::Partitioner.new")
                .value("hash_function: :murmur2")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("ruby-kafka:murmur2")
        .since("1.4.0")
        .checked("1.4.0"..="1.5.1")
        .read("zendesk/ruby-kafka 1.5.1 lib/kafka/partitioner.rb", RULE_TESTED_ELSEWHERE),
    Row::client("ruby-kafka")
        .short_name("partition_key")
        .setting(
            Setting::named("partition_key")
                .described_value("beside or instead of key:")
                .syntax("NAME: VALUE"),
        )
        .partitioner("ruby-kafka:partition_key")
        .checked("1.5.0"..="1.5.0")
        .read("zendesk/ruby-kafka 1.5.0 lib/kafka/partitioner.rb", SETS_PARTITION_ITSELF),
    Row::client("fluentd")
        .setting(Setting::named("partitioner_hash_function").value("crc32").syntax("NAME VALUE"))
        .partitioner("ruby-kafka")
        .default()
        .checked("0.17.0"..="0.19.7")
        .read("fluent/fluent-plugin-kafka 0.19.7 out_kafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluentd")
        .short_name("murmur2")
        .setting(Setting::named("partitioner_hash_function").value("murmur2").syntax("NAME VALUE"))
        .partitioner("ruby-kafka:murmur2")
        .since("0.17.0")
        .checked("0.17.0"..="0.19.7")
        .read("fluent/fluent-plugin-kafka 0.19.7 out_kafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluentd")
        .short_name("rdkafka2")
        .setting(Setting::named("@type").described_value("rdkafka2 without rdkafka_options"))
        .partitioner("librdkafka:consistent_random")
        .since("0.9.0")
        .checked("0.9.0"..="0.19.7")
        .read("fluent/fluent-plugin-kafka 0.9.0 to 0.19.7 out_rdkafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluentd")
        .short_name("murmur2_random")
        .setting(
            Setting::named("partitioner")
                .value("murmur2_random")
                .syntax(r#"rdkafka_options {"NAME": "VALUE"}"#)
                .location(Location::Other("a match of @type rdkafka2")),
        )
        .partitioner("librdkafka:murmur2_random")
        .since("0.9.0")
        .checked("0.9.0"..="0.19.7")
        .read("fluent/fluent-plugin-kafka 0.9.0 to 0.19.7 out_rdkafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Row::client("fluentd")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("partitioner")
                .value("fnv1a_random")
                .syntax(r#"rdkafka_options {"NAME": "VALUE"}"#)
                .location(Location::Other("a match of @type rdkafka2")),
        )
        .partitioner("librdkafka:fnv1a_random")
        .since("0.9.0")
        .checked("0.9.0"..="0.19.7")
        .read("fluent/fluent-plugin-kafka 0.9.0 to 0.19.7 out_rdkafka2.rb", DELEGATES_TO_TESTED_CLIENT),
    Row::client("confluent-kafka-rust")
        .short_name("consistent_random")
        .setting(Setting::named("partitioner.type").value("ConsistentRandomPartitioner").syntax(RUST_MAP_INSERT))
        .partitioner("confluent-kafka-rust")
        .default()
        .checked("1.0.0"..="1.0.0")
        .run("confluent-kafka 1.0.0"),
    Row::client("confluent-kafka-rust")
        .short_name("murmur2_random")
        .setting(Setting::named("partitioner.type").value("Murmur2RandomPartitioner").syntax(RUST_MAP_INSERT))
        .partitioner("java")
        .checked("1.0.0"..="1.0.0")
        .run("confluent-kafka 1.0.0"),
    Row::client("confluent-kafka-rust")
        .short_name("round_robin")
        .setting(Setting::named("partitioner.type").value("RoundRobinPartitioner").syntax(RUST_MAP_INSERT))
        .partitioner("java:round_robin")
        .checked("1.0.0"..="1.0.0")
        .run("confluent-kafka 1.0.0"),
    Row::client("confluent-kafka-rust")
        .short_name("ignore_keys")
        .setting(Setting::named("partitioner.ignore.keys").value("true").syntax(RUST_MAP_INSERT))
        .partitioner("java:ignore_keys")
        .checked("1.0.0"..="1.0.0")
        .run("confluent-kafka 1.0.0"),
    #[cfg(feature = "digests")]
    Row::client("kafka-rust")
        .setting(Setting::code("DefaultPartitioner"))
        .partitioner("kafka-rust")
        .default()
        .since("0.6.0")
        .checked("0.6.0"..="0.10.0")
        .run("kafka 0.6.2, 0.8.0, 0.10.0"),
    Row::client("kafka-rust")
        .setting(Setting::code("DefaultPartitioner"))
        .partitioner("kafka-rust@0.5")
        .since("0.3.0")
        .until("0.6.0")
        .default()
        .checked("0.3.0"..="0.5.0")
        .run("kafka 0.5.0"),
    Row::client("brod")
        .setting(Setting::described("a partition in each call"))
        .partitioner("brod")
        .default()
        .checked("1.0"..="4.6.2")
        .read("kafka4beam/brod 33075eb", RULE_TESTED_ELSEWHERE),
    Row::client("brod")
        .short_name("random")
        .setting(Setting::named("Partition").value("random").syntax("NAME = VALUE"))
        .partitioner("brod:random")
        .since("3.7.1")
        .checked("3.7.1"..="4.6.2")
        .read("kafka4beam/brod 33075eb", RULE_TESTED_ELSEWHERE),
    Row::client("brod")
        .short_name("hash")
        .setting(Setting::named("Partition").value("hash").syntax("NAME = VALUE"))
        .partitioner("brod:hash")
        .since("3.7.1")
        .checked("3.7.1"..="4.6.2")
        .run("erlang:phash2 on OTP 25, as brod 4.6.2 calls it"),
    Row::client("kafka_ex")
        .setting(
            Setting::named("partitioner")
                .value("KafkaEx.Producer.Partitioner.Default")
                .syntax("NAME: VALUE"),
        )
        .partitioner("kafka_ex")
        .default()
        .since("0.11.0")
        .checked("0.11.0"..="1.1.0")
        .read("kafkaex/kafka_ex 7f51188", RULE_TESTED_ELSEWHERE),
    Row::client("kafka_ex")
        .setting(Setting::described("no partitioner"))
        .partitioner("kafka_ex:legacy")
        .since("0.10.0")
        .until("0.11.0")
        .default()
        .checked("0.10.0"..="0.10.0")
        .read("kafkaex/kafka_ex 7f51188", RULE_TESTED_ELSEWHERE),
    Row::client("kafka_ex")
        .setting(Setting::described("a partition in each call"))
        .partitioner("brod")
        .until("0.10.0")
        .long_ago()
        .default()
        .checked("0.0.1"..="0.9.0")
        .read("kafkaex/kafka_ex lib/kafka_ex.ex", SETS_PARTITION_ITSELF),
    Row::client("kafka_ex")
        .short_name("legacy")
        .setting(
            Setting::named("partitioner")
                .value("KafkaEx.Producer.Partitioner.Legacy")
                .syntax("NAME: VALUE"),
        )
        .partitioner("kafka_ex:legacy")
        .since("0.11.0")
        .checked("0.11.0"..="1.1.0")
        .read("kafkaex/kafka_ex 7f51188", RULE_TESTED_ELSEWHERE),
    #[cfg(feature = "digests")]
    Row::client("kaffe")
        .short_name("md5")
        .setting(Setting::named("partition_strategy").value(":md5").syntax("NAME: VALUE"))
        .partitioner("kaffe")
        .since("0.5.0")
        .default()
        .checked("0.5.0"..="2.2.0")
        .read("spreedly/kaffe 1e0facb", RULE_TESTED_ELSEWHERE),
    Row::client("kaffe")
        .short_name("random")
        .setting(Setting::named("partition_strategy").value(":random").syntax("NAME: VALUE"))
        .partitioner("kaffe:random")
        .checked("0.1.1"..="2.2.0")
        .read("spreedly/kaffe 1e0facb", RULE_TESTED_ELSEWHERE),
    Row::client("emqx")
        .short_name("random")
        .setting(Setting::named("partition_strategy").value("random").syntax("NAME = VALUE"))
        .partitioner("emqx")
        .default()
        .checked("5.0.0"..="6.3.4")
        .read("emqx/emqx 6.3.4 emqx_bridge_kafka, kafka4beam/wolff 2f94801", RULE_TESTED_ELSEWHERE),
    Row::client("emqx")
        .short_name("key_dispatch")
        .setting(Setting::named("partition_strategy").value("key_dispatch").syntax("NAME = VALUE"))
        .partitioner("emqx:key_dispatch")
        .checked("5.0.0"..="6.3.4")
        .read("emqx/emqx 6.3.4 emqx_bridge_kafka, kafka4beam/wolff 2f94801", RULE_TESTED_ELSEWHERE),
    Row::client("sequin")
        .setting(Setting::described("a Kafka sink"))
        .partitioner("sequin")
        .since("0.6.50")
        .default()
        .checked("0.6.50"..="0.14.6")
        .read("sequinstream/sequin 0.14.6 kafka_pipeline.ex, with Erlang's own phash2 run", SETS_PARTITION_ITSELF),
    Row::client("sequin")
        .setting(Setting::described("a Kafka sink, with brod's hash"))
        .partitioner("brod:hash")
        .until("0.6.50")
        .default()
        .checked("0.6.0"..="0.6.49")
        .read("sequinstream/sequin 0.6.49 sinks/kafka/client.ex", DELEGATES_TO_TESTED_CLIENT),
    Row::client("phpkafka")
        .setting(Setting::code("DefaultPartitioner"))
        .partitioner("phpkafka")
        .since("1.1.2")
        .default()
        .checked("1.1.2"..="1.2.5")
        .read("swoole/phpkafka f42bfa7, with PHP's own crc32 run", RULE_TESTED_ELSEWHERE),
    Row::client("phpkafka")
        .setting(Setting::described("no partitioner: partition 0"))
        .partitioner("kafka-node")
        .until("1.1.2")
        .default()
        .checked("1.0.0"..="1.1.1")
        .read("swoole/phpkafka src/Producer/Producer.php", SETS_PARTITION_ITSELF),
    Row::client("kafka-php")
        .setting(Setting::described("no partId"))
        .partitioner("kafka-php")
        .since("0.2.0")
        .default()
        .retired()
        .checked("0.2.0"..="0.2.0.8")
        .read("weiboad/kafka-php c7ab268", RULE_TESTED_ELSEWHERE),
    Row::client("kafka-php")
        .setting(Setting::described("a partition in each call"))
        .partitioner("brod")
        .until("0.2.0")
        .long_ago()
        .default()
        .checked("0.1.1"..="0.1.6")
        .read("weiboad/kafka-php src/Kafka/Produce.php", SETS_PARTITION_ITSELF),
    // Lua.
    Row::client("lua-resty-kafka")
        .setting(Setting::described("no partitioner"))
        .partitioner("phpkafka")
        .default()
        .checked("0.01"..="0.23")
        .read("doujiang24/lua-resty-kafka 6b06270 lib/resty/kafka/producer.lua", RULE_TESTED_ELSEWHERE),
    // C#.
    Row::client("dekaf")
        .setting(Setting::named("PartitionerType.Default"))
        .partitioner("dekaf")
        .default()
        .checked("1.0.2498"..="1.13.0")
        .read("thomhurst/Dekaf 1.0.2498, 1.13.0 src/Dekaf/Producer/Partitioner.cs", RULE_TESTED_ELSEWHERE),
    Row::client("dekaf")
        .short_name("consistent_random")
        .setting(
            Setting::named("WithPartitioner")
                .value("PartitionerType.ConsistentRandom")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("kafka-go:crc32")
        .checked("1.0.2498"..="1.13.0")
        .read("thomhurst/Dekaf 1.13.0 src/Dekaf/Producer/Partitioner.cs", RULE_TESTED_ELSEWHERE),
    Row::client("dekaf")
        .short_name("fnv1a_random")
        .setting(
            Setting::named("WithPartitioner")
                .value("PartitionerType.Fnv1ARandom")
                .syntax("NAME(VALUE)"),
        )
        .partitioner("sarama:hash")
        .checked("1.13.0"..="1.13.0")
        .read("thomhurst/Dekaf 1.13.0 src/Dekaf/Producer/Partitioner.cs", RULE_TESTED_ELSEWHERE),
    // Redpanda's HTTP Proxy has a client of its own.
    Row::client("pandaproxy")
        .setting(Setting::described("a record without a partition field"))
        .partitioner("pandaproxy")
        .default()
        .checked("21.4.10"..="26.2.2")
        .read("redpanda-data/redpanda d99448713f src/v/kafka/client/partitioners.cc", RULE_TESTED_ELSEWHERE),
    // Azure Event Hubs. The service hashes the partition key, and a buffered producer does so
    // itself.
    Row::client("event-hubs")
        .setting(Setting::described("a partition key, in Azure's own clients"))
        .partitioner("event-hubs")
        .default()
        .checked("5.8.0"..="6.0.4")
        .run("@azure/event-hubs 6.0.4"),
    Row::client("azure-eventhub")
        .setting(
            Setting::named("buffered_mode")
                .unset()
                .prerequisite(&Setting::named("partition_key").value("")),
        )
        .partitioner("event-hubs")
        .default()
        .checked("5.10.0"..="5.15.1")
        .read("azure-messaging-eventhubs 5.21.0 PartitionResolver, a port of the service's code", DELEGATES_TO_SERVICE),
    Row::client("azure-eventhub")
        .short_name("buffered_mode")
        .setting(
            Setting::named("buffered_mode")
                .value("True")
                .prerequisite(&Setting::named("partition_key").value("")),
        )
        .partitioner("azure-eventhub:buffered_mode")
        .since("5.10.0")
        .checked("5.10.0"..="5.15.1")
        .run("azure-eventhub 5.15.1"),
    // Hand-written ports of partitioners, listed under the pseudo-client `port`.
    Row::client("port")
        .short_name("murmur2_unsigned")
        .setting(Setting::described("murmur2 without the sign mask"))
        .partitioner("murmur2-unsigned")
        .port()
        .run("murmurhash2 0.2.10"),
    Row::client("port")
        .short_name("murmur2_abs")
        .setting(Setting::described("abs(murmur2) instead of the mask"))
        .partitioner("murmur2-abs")
        .port()
        .run("murmurhash2 0.2.10"),
    Row::client("port")
        .short_name("murmur2_seed0")
        .setting(Setting::described("murmur2 with seed 0"))
        .partitioner("murmur2-seed0")
        .port()
        .run("murmurhash2 0.2.10"),
    Row::client("port")
        .short_name("murmur2_seed0_unsigned")
        .setting(Setting::described("murmur2 with seed 0 and without the mask"))
        .partitioner("murmur2-seed0-unsigned")
        .port()
        .run("murmurhash2 0.2.10"),
    Row::client("port")
        .short_name("murmur2_characters")
        .setting(Setting::described("murmur2 over as many bytes as there are characters"))
        .partitioner("murmur2-characters")
        .port()
        .read("", HAND_WRITTEN),
    Row::client("port")
        .short_name("murmur2_signed_tail")
        .setting(Setting::described("murmur2 with signed bytes in the tail"))
        .partitioner("murmur2-signed-tail")
        .port()
        .read("", HAND_WRITTEN),
    Row::client("port")
        .short_name("murmur3")
        .setting(Setting::described("murmur3 instead of murmur2"))
        .partitioner("murmur3-mask")
        .port()
        .run("mmh3 5.3.2"),
    Row::client("port")
        .short_name("crc32_abs")
        .setting(Setting::described("abs(crc32)"))
        .partitioner("crc32-abs")
        .port()
        .run("Python's zlib"),
    Row::client("port")
        .short_name("crc32_mask")
        .setting(Setting::described("crc32 with Java's mask"))
        .partitioner("crc32-mask")
        .port()
        .run("Python's zlib"),
    Row::client("port")
        .short_name("fnv1a_unsigned")
        .setting(Setting::described("FNV-1a without a sign rule"))
        .partitioner("fnv1a-unsigned")
        .port()
        .run("franz-go 1.22.6, whose SaramaHasher is this"),
    Row::client("port")
        .short_name("java_string_abs")
        .setting(Setting::described("abs(String.hashCode % n)"))
        .partitioner("java-string-abs")
        .port()
        .run("maxwell 1.22.6, whose default is this"),
    #[cfg(feature = "digests")]
    Row::client("port")
        .short_name("md5")
        .setting(Setting::described("int(md5(key), 16) % n"))
        .partitioner("md5")
        .port()
        .run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Row::client("port")
        .short_name("md5_prefix")
        .setting(Setting::described("the first eight digits of md5(key), as a number"))
        .partitioner("md5-prefix")
        .port()
        .run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Row::client("port")
        .short_name("sha1")
        .setting(Setting::described("int(sha1(key), 16) % n"))
        .partitioner("sha1")
        .port()
        .run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Row::client("port")
        .short_name("sha1_prefix")
        .setting(Setting::described("the first eight digits of sha1(key), as a number"))
        .partitioner("sha1-prefix")
        .port()
        .run("Python's hashlib"),
    #[cfg(feature = "digests")]
    Row::client("port")
        .short_name("xxhash32")
        .setting(Setting::described("xxHash32 % n"))
        .partitioner("xxhash32")
        .port()
        .run("xxhash 4.1.0"),
];
