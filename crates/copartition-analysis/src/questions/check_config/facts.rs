//! Facts about settings that are not in the table of clients: which ones are ignored, refused or
//! deprecated.

use super::Effect::{self, Deprecated, Ignored, Refused, Unknown, Used};

/// A fact about one setting, or about the client where `setting` is empty.
pub(super) struct Fact {
    /// The client; `librdkafka` and `java` also stand for what is built on them.
    pub(super) client: &'static str,
    /// The first version for which this is true; `None` for all known earlier versions.
    pub(super) since: Option<&'static str>,
    /// The first version for which it is no longer true; `None` if it is still true.
    pub(super) until: Option<&'static str>,
    /// The setting's name, without a prefix.
    pub(super) setting: &'static str,
    /// Its value.
    pub(super) value: Value,
    /// Further conditions.
    pub(super) when: When,
    /// What the client does with the setting.
    pub(super) effect: Effect,
    /// The partitioner that it selects; empty where the table of clients or another setting
    /// decides, and [`CODE`] where the user's code does.
    pub(super) gives: &'static str,
    /// One line for people.
    pub(super) text: &'static str,
    /// The source: what was run or read.
    pub(super) source: &'static str,
}

/// The partitioner is the user's own code.
pub(super) const CODE: &str = "code";
/// Another setting selects the partitioner, and takes this one into account.
pub(super) const WITH_ANOTHER: &str = "with another";
/// Why a partitioner has no effect at another level of NestJS's options.
pub(super) const NESTJS_OPTIONS: &str =
    "NestJS passes only options.producer to the producer: set it there";

#[derive(PartialEq, Eq)]
pub(super) enum Value {
    Any,
    Is(&'static [&'static str]),
    IsNot(&'static [&'static str]),
    Has(char),
    /// It is from a file whose reader keeps the quotes around it.
    Quoted,
}

#[derive(PartialEq, Eq)]
pub(super) enum When {
    Always,
    /// The client is built on the fact's client, as kcat is on librdkafka.
    Wrapped,
    /// Another setting is given.
    Given(&'static str),
    /// Another setting is not given.
    NotGiven(&'static str),
    /// Another setting is given with this value.
    GivenAs(&'static str, &'static str),
    /// One of these partitioners decides.
    By(&'static [&'static str]),
    /// Another partitioner than these decides.
    NotBy(&'static [&'static str]),
}

const DEFAULT_PARTITIONER: &str = "org.apache.kafka.clients.producer.internals.DefaultPartitioner";
const UNIFORM_STICKY: &str = "org.apache.kafka.clients.producer.UniformStickyPartitioner";
const ROUND_ROBIN: &str = "org.apache.kafka.clients.producer.RoundRobinPartitioner";
/// A list in a file has one setting for each of its items.
const BEATS_FIELDS: &str = "partition.hash.hash.*";
const CANAL: &str = "alibaba/canal 1.1.8, MQMessageUtils and CanalKafkaProducer";
const MAXWELL: &str = "zendesk/maxwell 1.45.0, MaxwellKafkaPartitioner";
const PARTITION_ROUTING: &str = "io.debezium.transforms.partitions.PartitionRouting";
const REDPANDA_CONNECT: &str = "redpanda-data/connect 4.106.0, internal/impl/kafka";
const FLUENTD: &str = "fluent/fluent-plugin-kafka 0.19.7, out_kafka2.rb and out_rdkafka2.rb";
const SPRING_CLOUD_STREAM: &str =
    "spring-cloud-stream 472a0faec, ProducerProperties and PartitionHandler";

/// Every fact. Those about one setting of a client are together and read like a `match`: the first one
/// that fits is taken. No other order has a meaning, as the test below makes sure.
pub(super) static FACTS: &[Fact] = &[
    // Java.
    Fact::new("java", "partitioner.class", Refused)
        .value(Value::Quoted)
        .text("the quotes are a part of the value, so the class is not found; the producer does not start")
        .source("kafka-clients 4.4.0, run"),
    Fact::new("java", "partitioner.class", Refused)
        .value(Value::Is(&[DEFAULT_PARTITIONER]))
        .since("4.0.0")
        .text(
            "the class was removed in 4.0.0 and the producer does not start; remove the setting: \
             the default puts keys on the same partitions",
        )
        .source("kafka-clients 4.0.0, 4.4.0, run"),
    Fact::new("java", "partitioner.class", Deprecated)
        .value(Value::Is(&[DEFAULT_PARTITIONER]))
        .between("3.3.0", "4.0.0")
        .gives("java@2.4")
        .text(
            "deprecated since 3.3.0 and removed in 4.0.0; remove the setting: the default puts \
             keys on the same partitions",
        )
        .source("KIP-794; kafka-clients 3.9.2, run"),
    Fact::new("java", "partitioner.class", Used)
        .value(Value::Is(&[DEFAULT_PARTITIONER]))
        .until("3.3.0")
        .gives("java@2.4")
        .text("the default")
        .source("kafka-clients 3.2.3, run"),
    Fact::new("java", "partitioner.class", Refused)
        .value(Value::Is(&[UNIFORM_STICKY]))
        .since("4.0.0")
        .text(
            "the class was removed in 4.0.0 and the producer does not start; \
             partitioner.ignore.keys=true does the same",
        )
        .source("kafka-clients 4.0.0, 4.4.0, run"),
    Fact::new("java", "partitioner.class", Deprecated)
        .value(Value::Is(&[UNIFORM_STICKY]))
        .between("3.3.0", "4.0.0")
        .text(
            "deprecated since 3.3.0 and removed in 4.0.0; partitioner.ignore.keys=true does the \
             same",
        )
        .source("KIP-794; kafka-clients 3.9.2, run"),
    Fact::new("java", "partitioner.class", Refused)
        .value(Value::Is(&[
            "DefaultPartitioner",
            "RoundRobinPartitioner",
            "UniformStickyPartitioner",
            "",
        ]))
        .text("must be a class with its package; the producer does not start")
        .source("kafka-clients 3.2.3 to 4.4.0, run"),
    Fact::new("java", "partitioner.class", Used)
        .value(Value::Is(&[ROUND_ROBIN]))
        .between("2.4.0", "3.9.2")
        .text(
            "keys are ignored, and each record that opens a batch takes two turns: with little \
             traffic and an even partition count half of the partitions stay empty (KAFKA-9965)",
        )
        .source("kafka-clients 2.4.1, 3.9.1, run"),
    Fact::new("java", "partitioner.class", Used)
        .value(Value::IsNot(&[ROUND_ROBIN, UNIFORM_STICKY]))
        .gives(CODE)
        .text("your own class decides")
        .source("kafka-clients, KafkaProducer.partition"),
    Fact::new("java", "partitioner.ignore.keys", Ignored)
        .until("3.3.0")
        .text("unknown before 3.3.0: the producer only logs a warning")
        .source("kafka-clients 3.2.3, run"),
    Fact::new("java", "partitioner.ignore.keys", Ignored)
        .value(Value::Is(&["true"]))
        .when(When::Given("partitioner.class"))
        .text("no effect with partitioner.class: the class decides")
        .source("kafka-clients 4.4.0, KafkaProducer.partition"),
    Fact::new("java", "partitioner.ignore.keys", Used)
        .value(Value::Is(&["false"]))
        .when(When::NotGiven("partitioner.class"))
        .gives("java")
        .text("the default"),
    Fact::new("java", "partitioner.ignore.keys", Used)
        .value(Value::Is(&["false"]))
        .text("the default"),
    Fact::new("java", "partitioner.ignore.keys", Refused)
        .value(Value::IsNot(&["true", "false"]))
        .text("must be true or false; the producer does not start")
        .source("kafka-clients 3.9.2, 4.4.0, run"),
    Fact::new("java", "partitioner.adaptive.partitioning.enable", Ignored)
        .until("3.3.0")
        .text("unknown before 3.3.0: the producer only logs a warning")
        .source("kafka-clients 3.2.3, run"),
    Fact::new("java", "partitioner.adaptive.partitioning.enable", Ignored)
        .when(When::Given("partitioner.class"))
        .text("no effect with partitioner.class")
        .source("kafka-clients 4.4.0, ProducerConfig and KafkaProducer"),
    Fact::new("java", "partitioner.adaptive.partitioning.enable", Used)
        .text("affects only records without a key")
        .source("kafka-clients 4.4.0, BuiltInPartitioner"),
    Fact::new("java", "partitioner.availability.timeout.ms", Ignored)
        .until("3.3.0")
        .text("unknown before 3.3.0: the producer only logs a warning")
        .source("kafka-clients 3.2.3, run"),
    Fact::new("java", "partitioner.availability.timeout.ms", Ignored)
        .when(When::Given("partitioner.class"))
        .text("no effect with partitioner.class")
        .source("kafka-clients 4.4.0, ProducerConfig and KafkaProducer"),
    Fact::new("java", "partitioner.availability.timeout.ms", Ignored)
        .when(When::GivenAs("partitioner.adaptive.partitioning.enable", "false"))
        .text("no effect with partitioner.adaptive.partitioning.enable=false")
        .source("kafka-clients 4.4.0, ProducerConfig"),
    Fact::new("java", "partitioner.availability.timeout.ms", Used)
        .text("affects only records without a key")
        .source("kafka-clients 4.4.0, RecordAccumulator"),
    Fact::new("java", "partitioner.rack.aware", Ignored)
        .until("4.2.1")
        .text("unknown before 4.2.1 (KIP-1123): the producer only logs a warning")
        .source("kafka-clients 3.2.3 to 4.2.0, run"),
    Fact::new("java", "partitioner.rack.aware", Ignored)
        .when(When::Given("partitioner.class"))
        .text("no effect with partitioner.class")
        .source("kafka-clients 4.4.0, KafkaProducer"),
    Fact::new("java", "partitioner.rack.aware", Refused)
        .value(Value::Is(&["true"]))
        .when(When::NotGiven("client.rack"))
        .text("must come with client.rack; the producer does not start")
        .source("kafka-clients 4.4.0, run"),
    Fact::new("java", "partitioner.rack.aware", Used)
        .text("affects only records without a key")
        .source("kafka-clients 4.4.0, run"),
    Fact::new("java", "partitioner", Ignored)
        .text(
            "a setting of other clients, Java's is partitioner.class: the producer only logs a \
             warning",
        )
        .source("kafka-clients 3.2.3 to 4.4.0, run"),
    Fact::new("java", "sticky.partitioning.linger.ms", Ignored)
        .text("a setting of librdkafka: the producer only logs a warning")
        .source("kafka-clients 4.4.0, ProducerConfig"),
    Fact::new("java", "batch.size", Used)
        .text("how many bytes of records without a key go to one partition; keys are not affected")
        .source("kafka-clients 4.4.0, BuiltInPartitioner"),
    // MirrorMaker names the partition of each record.
    Fact::new("mirrormaker", "partitioner.class", Ignored)
        .text("MirrorMaker uses no partitioner: each record keeps its partition")
        .source("apache/kafka 4.2.0, MirrorSourceTask"),
    Fact::new("debezium", "partition.topic.num", Used)
        .text("PartitionRouting uses this count, even if the topic has another one")
        .source("debezium-core 2.7.4, 3.4.3, run"),
    Fact::new("debezium", "partition.hash.function", Used)
        .value(Value::Is(&["java"]))
        .gives("debezium:partition_routing")
        .text("the default of the SMT PartitionRouting")
        .source("debezium-core 2.7.4, 3.4.3, run"),
    Fact::new("debezium", "type", Used)
        .value(Value::Is(&[PARTITION_ROUTING]))
        .when(When::NotGiven("partition.hash.function"))
        .gives("debezium:partition_routing")
        .text("PartitionRouting names the partition of each record")
        .source("debezium-core 2.7.4, 3.4.3, run"),
    Fact::new("debezium", "type", Used)
        .value(Value::Is(&[PARTITION_ROUTING]))
        .text("PartitionRouting names the partition of each record")
        .source("debezium-core 2.7.4, 3.4.3, run"),
    Fact::new("debezium", "partition.payload.fields", Used)
        .text("PartitionRouting hashes these fields, not the record's key")
        .source("debezium-core 2.7.4, 3.4.3, run"),
    // Spring.
    Fact::new("spring-cloud-stream", "partitionKeyExpression", Used)
        .gives("spring-cloud-stream")
        .text("the hashCode of its value decides, not Kafka's partitioner")
        .source(SPRING_CLOUD_STREAM),
    Fact::new("spring-cloud-stream", "partitionKeyExtractorName", Used)
        .gives("spring-cloud-stream")
        .text("the hashCode of what this bean returns decides, not Kafka's partitioner")
        .source(SPRING_CLOUD_STREAM),
    Fact::new("spring-cloud-stream", "partitionSelectorExpression", Used)
        .gives(CODE)
        .text("your own expression decides, if there is a partitionKeyExpression")
        .source(SPRING_CLOUD_STREAM),
    Fact::new("spring-cloud-stream", "partitionSelectorName", Used)
        .gives(CODE)
        .text("your own bean decides, if there is a partitionKeyExpression")
        .source(SPRING_CLOUD_STREAM),
    Fact::about("spring-cloud-stream")
        .when(When::By(&["java"]))
        .text("without a partitionKeyExpression, Kafka's producer chooses by the record's key")
        .source(SPRING_CLOUD_STREAM),
    Fact::new("quarkus", "partition", Used)
        .value(Value::Is(&["-1"]))
        .text("the default: the producer chooses")
        .source("smallrye-reactive-messaging d22275a66, KafkaSink"),
    Fact::about("spark")
        .text("a column with the name partition overrides the partitioner")
        .source("apache/spark 009887c, KafkaWriteTask"),
    Fact::about("kafka-connect")
        .text("a connector or a transform that names a record's partition overrides the partitioner")
        .source("apache/kafka 1eb7644349c, AbstractWorkerSourceTask"),
    Fact::new("maxwell", "kafka_partition_hash", Used)
        .when(When::Given("producer_partition_by"))
        .gives(WITH_ANOTHER)
        .text("the hash of what producer_partition_by names")
        .source(MAXWELL),
    maxwell_murmur3(&["database"], "maxwell:murmur3"),
    maxwell_murmur3(&["table"], "maxwell:murmur3_table"),
    maxwell_murmur3(&["primary_key"], "maxwell:murmur3_primary_key"),
    maxwell_murmur3(&["column"], "maxwell:murmur3_column"),
    maxwell_murmur3(&["transaction_id", "thread_id"], "murmur3-maxwell-abs"),
    Fact::new("maxwell", "producer_partition_columns", Used)
        .text("the columns for producer_partition_by=column")
        .source(MAXWELL),
    Fact::new("maxwell", "producer_partition_by_fallback", Used)
        .text("what is hashed for a row without these columns")
        .source(MAXWELL),
    // A rule of Canal is TABLES, or TABLES:COLUMNS.
    Fact::new("canal", "canal.mq.partitionHash", Used)
        .value(Value::Has(':'))
        .when(When::GivenAs("canal.mq.database.hash", "false"))
        .since("1.1.5")
        .gives("canal:no_database_hash")
        .source(CANAL),
    Fact::new("canal", "canal.mq.partitionHash", Used)
        .value(Value::Has(':'))
        .since("1.1.3")
        .gives("canal")
        .text("for the tables that have columns here; others are hashed by their name")
        .source(CANAL),
    Fact::new("canal", "canal.mq.partitionHash", Used)
        .value(Value::IsNot(&[""]))
        .since("1.1.3")
        .gives("canal:table")
        .source(CANAL),
    Fact::new("canal", "canal.mq.database.hash", Used)
        .when(When::Given("canal.mq.partitionHash"))
        .since("1.1.5")
        .gives(WITH_ANOTHER)
        .source(CANAL),
    Fact::new("canal", "canal.mq.partitionsNum", Used)
        .text("Canal takes the remainder by this number, not by the topic's partition count")
        .source(CANAL),
    Fact::new("canal", "canal.mq.partition", Used)
        .value(Value::Is(&["0"]))
        .text("the partition of all records, unless canal.mq.partitionHash is set")
        .source(CANAL),
    Fact::about("maxwell")
        .text(
            "Maxwell hashes what producer_partition_by names (default: the database), not the \
             record's key",
        )
        .source("maxwell 1.22.6, run"),
    beats_fields("beats:fields").since("7.12.1"),
    beats_fields("beats@7.12.0:fields").until("7.12.1"),
    // Flink. Its SQL left the choice to the producer before its DataStream API did.
    Fact::new("flink", "sink.partitioner", Used)
        .value(Value::Is(&["default", "round-robin"]))
        .since("1.12.0")
        .until("1.14.0")
        .gives("flink@1.13:by_key")
        .text("the producer decides, and hashes keys")
        .source("apache/flink pull request 14246"),
    Fact::new("flink", "sink.partitioner", Ignored)
        .value(Value::Is(&["round-robin"]))
        .text("not round robin, but the same as default: the producer decides, and hashes keys")
        .source("flink-connector-kafka 5.0.0-2.2, run"),
    // librdkafka and its bindings.
    Fact::new("node-rdkafka", "topic.partitioner", Used)
        .value(Value::Is(LIBRDKAFKA_NAMES))
        .source("node-rdkafka 3.6.1, run"),
    Fact::new("node-rdkafka", "partitioner", Ignored)
        .value(Value::Is(LIBRDKAFKA_NAMES))
        .text(
            "no effect in the Producer's first argument, the global configuration; set it in the \
             second one, the topic configuration (written topic.partitioner=... here)",
        )
        .source("node-rdkafka 3.6.1, run"),
    Fact::new("node-rdkafka", "partitioner_cb", Ignored)
        .text("accepted, but never called")
        .source("node-rdkafka 3.6.1, run"),
    Fact::new("confluent-kafka-javascript", "topic.partitioner", Used)
        .value(Value::Is(LIBRDKAFKA_NAMES))
        .source("@confluentinc/kafka-javascript 1.10.1, run"),
    Fact::new("confluent-kafka-javascript", "partitioner", Ignored)
        .value(Value::Is(LIBRDKAFKA_NAMES))
        .when(When::Given("topic.*"))
        .text(
            "no effect when the Producer has a second argument, the topic configuration, even an \
             empty one; set it there (written topic.partitioner=... here)",
        )
        .source("@confluentinc/kafka-javascript 1.10.1, run"),
    Fact::new("confluent-kafka-javascript", "partitioner_cb", Refused)
        .text("there is no such callback: the producer does not start")
        .source("@confluentinc/kafka-javascript 1.10.1, run"),
    Fact::new("confluent-kafka-javascript", "createPartitioner", Refused)
        .text("not supported: the producer throws; set `partitioner` outside the kafkaJS block")
        .source("@confluentinc/kafka-javascript 1.10.1, lib/kafkajs/_producer.js"),
    Fact::new("confluent-kafka-javascript", "kafkaJS.createPartitioner", Refused)
        .text("not supported: the producer throws; set `partitioner` outside the kafkaJS block")
        .source("@confluentinc/kafka-javascript 1.10.1, lib/kafkajs/_producer.js"),
    Fact::new("confluent-kafka-javascript", "kafkaJS.partitioner", Refused)
        .text("not a property of the kafkaJS block: the producer throws; set it outside the block")
        .source("@confluentinc/kafka-javascript 1.10.1, lib/kafkajs/_common.js"),
    Fact::new("confluent-kafka-javascript", "kafkaJS.*", Used)
        .when(When::NotGiven("partitioner"))
        .gives("librdkafka:murmur2_random")
        .text("a kafkaJS block that is not empty sets partitioner=murmur2_random")
        .source("@confluentinc/kafka-javascript 1.10.1, run"),
    Fact::new("confluent-kafka-javascript", "kafkaJS.*", Used)
        .text("the partitioner outside the block overrides this block's murmur2_random")
        .source("@confluentinc/kafka-javascript 1.10.1, run"),
    Fact::new("confluent-kafka-dotnet", "SetPartitioner", Used)
        .gives(CODE)
        .text(
            "your own code decides; without sticky.partitioning.linger.ms=0 it is not called for \
             records without a key",
        )
        .source("librdkafka 2.15.0, rdkafka_msg.c"),
    Fact::new("confluent-kafka-dotnet", "SetDefaultPartitioner", Used)
        .gives(CODE)
        .text(
            "your own code decides; without sticky.partitioning.linger.ms=0 it is not called for \
             records without a key",
        )
        .source("librdkafka 2.15.0, rdkafka_msg.c"),
    Fact::new("rdkafka", "get_custom_partitioner", Used)
        .gives(CODE)
        .text(
            "your own code decides; the program crashes unless a topic property such as acks is \
             set, and without sticky.partitioning.linger.ms=0 the code is not called for records \
             without a key",
        )
        .source("rdkafka 0.39.0, run"),
    Fact::new("risingwave", "partitioner", Ignored)
        .text("RisingWave has no such option, and does not pass it to librdkafka")
        .source("risingwavelabs/risingwave 3.0.3, src/connector/src/sink/kafka.rs"),
    Fact::new("librdkafka", "partitioner_cb", Refused)
        .when(When::Wrapped)
        .text(
            "librdkafka takes this callback only from C or C++ code, and rejects it as a property \
             at startup: remove it",
        )
        .source("confluent-kafka 2.16.2 and kcat 1.7.1, run"),
    Fact::new("librdkafka", "partitioner_cb", Used)
        .gives(CODE)
        .text(
            "your own code decides; without sticky.partitioning.linger.ms=0 it is not called for \
             records without a key",
        )
        .source("librdkafka 2.15.0, rdkafka_msg.c"),
    Fact::new("librdkafka", "partitioner", Refused)
        .value(Value::Quoted)
        .text("the quotes are a part of the value: remove them, or the client does not start")
        .source("kcat 1.7.1, run"),
    Fact::new("librdkafka", "partitioner", Refused)
        .value(Value::IsNot(LIBRDKAFKA_NAMES))
        .text(
            "must be random, consistent, consistent_random, murmur2, murmur2_random, fnv1a or \
             fnv1a_random, in lower case; the client does not start",
        )
        .source("confluent-kafka 2.16.1, run"),
    Fact::new("librdkafka", "sticky.partitioning.linger.ms", Ignored)
        .when(When::By(&["librdkafka:consistent", "librdkafka:murmur2", "librdkafka:fnv1a"]))
        .text(
            "no effect with consistent, murmur2 and fnv1a: records without a key all go to one \
             partition",
        )
        .source("librdkafka 2.16.0, rdkafka_topic.c; run on its mock broker"),
    Fact::new("librdkafka", "sticky.partitioning.linger.ms", Used)
        .value(Value::Is(&["0"]))
        .text("each record without a key goes to a random partition")
        .source("librdkafka 2.16.0, run"),
    Fact::new("librdkafka", "sticky.partitioning.linger.ms", Used)
        .text("how long records without a key go to one partition; keys are not affected")
        .source("librdkafka 2.16.0, rdkafka_msg.c"),
    Fact::new("librdkafka", "linger.ms", Used)
        .value(Value::Is(&["0"]))
        .when(When::NotGiven("sticky.partitioning.linger.ms"))
        .text(
            "each record without a key goes to a random partition: sticky partitioning needs \
             linger.ms",
        )
        .source("librdkafka 2.16.0, run"),
    Fact::new("librdkafka", "partitioner.class", Refused)
        .text("a setting of Java, which librdkafka does not have: the client does not start")
        .source("confluent-kafka 2.16.1, run"),
    Fact::new("librdkafka", "partitioner.ignore.keys", Refused)
        .text("a setting of Java, which librdkafka does not have: the client does not start")
        .source("confluent-kafka 2.16.1, run"),
    Fact::new("librdkafka", "partitioner.adaptive.partitioning.enable", Refused)
        .text("a setting of Java, which librdkafka does not have: the client does not start")
        .source("confluent-kafka 2.16.1, run"),
    Fact::new("librdkafka", "partitioner.availability.timeout.ms", Refused)
        .text("a setting of Java, which librdkafka does not have: the client does not start")
        .source("confluent-kafka 2.16.1, run"),
    // Go.
    Fact::new("sarama", "Partition", Ignored)
        .when(When::NotBy(&["sarama:manual"]))
        .text("only NewManualPartitioner reads ProducerMessage.Partition")
        .source("IBM/sarama 1.61.1, partitioner.go and async_producer.go"),
    Fact::new("sarama", "Partition", Used)
        .text("NewManualPartitioner reads it")
        .source("IBM/sarama 1.61.1, partitioner.go"),
    Fact::about("sarama")
        .when(When::NotBy(&["sarama:manual"]))
        .text("ProducerMessage.Partition is ignored: only NewManualPartitioner reads it")
        .source("IBM/sarama 1.61.1, partitioner.go and async_producer.go"),
    Fact::new("kafka-go", "Partition", Ignored)
        .text("the Writer overwrites Message.Partition")
        .source("segmentio/kafka-go 0.4.51, message.go and writer.go"),
    Fact::about("kafka-go")
        .when(When::By(&["kafka-go:round_robin"]))
        .text("a Writer without a Balancer ignores keys: &kafka.Murmur2Balancer{} (0.3.1 and later) hashes them")
        .source("segmentio/kafka-go 0.4.51, run"),
    Fact::new("franz-go", "Partition", Ignored)
        .when(When::NotBy(&["franz-go:manual"]))
        .text("only ManualPartitioner and BasicConsistentPartitioner read Record.Partition")
        .source("twmb/franz-go 1.22.3, pkg/kgo/record_and_fetch.go"),
    Fact::about("franz-go")
        .when(When::By(&["franz-go:sarama_hasher", "franz-go:sarama_hasher_crc32"]))
        .text("SaramaHasher does not match Sarama: SaramaCompatHasher (1.16.0 and later) does")
        .source("twmb/franz-go 1.22.3, pkg/kgo/partitioner.go; run"),
    Fact::new("beats", "partition.hash.reachable_only", Used)
        .when(When::Given(BEATS_FIELDS))
        .gives(WITH_ANOTHER)
        .text("if it is true, keys move while a broker is down")
        .source("elastic/beats, libbeat/outputs/kafka/partition.go"),
    Fact::new("beats", "partition.hash.reachable_only", Used)
        .value(Value::Is(&["true"]))
        .until("7.12.1")
        .gives("beats@7.12.0")
        .text("only partitions that can be reached are used: keys move while a broker is down")
        .source("elastic/beats, libbeat/outputs/kafka/partition.go"),
    Fact::new("beats", "partition.hash.reachable_only", Used)
        .value(Value::Is(&["true"]))
        .gives("beats")
        .text("only partitions that can be reached are used: keys move while a broker is down")
        .source("elastic/beats, libbeat/outputs/kafka/partition.go"),
    Fact::new("redpanda-connect", "partition", Ignored)
        .when(When::NotGiven("partitioner"))
        .text("no effect without partitioner: manual")
        .source("redpanda-data/connect, documentation of the kafka outputs"),
    Fact::new("redpanda-connect", "output.kafka_franz.*", Used)
        .when(When::NotGiven("partitioner"))
        .gives("franz-go")
        .text("this output uses murmur2_hash by default")
        .source("benthos 4.27.0, run"),
    // An output is known by its topic, also inside a broker, a switch or a resource. Inputs have `topics`.
    Fact::new("redpanda-connect", "kafka.topic", Used)
        .when(When::NotGiven("kafka.partitioner"))
        .gives("redpanda-connect:fnv1a_hash")
        .text("the output kafka uses fnv1a_hash by default")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "redpanda.topic", Used)
        .when(When::NotGiven("redpanda.partitioner"))
        .gives("redpanda-connect:redpanda")
        .text("the output redpanda uses murmur2_hash by default")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "redpanda.partitioner", Used)
        .value(Value::Is(&["murmur2_hash"]))
        .gives("redpanda-connect:redpanda")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "redpanda.partitioner", Used)
        .value(Value::Is(&["round_robin"]))
        .gives("franz-go:round_robin")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "redpanda.partitioner", Unknown)
        .text("of its values, only murmur2_hash lets the key decide; fnv1a_hash is for the output kafka")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "kafka_franz.topic", Used)
        .when(When::NotGiven("kafka_franz.partitioner"))
        .gives("redpanda-connect:kafka_franz")
        .text("the output kafka_franz uses murmur2_hash by default")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "kafka_franz.partitioner", Used)
        .value(Value::Is(&["murmur2_hash"]))
        .gives("redpanda-connect:kafka_franz")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "kafka_franz.partitioner", Used)
        .value(Value::Is(&["round_robin"]))
        .gives("franz-go:round_robin")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "kafka_franz.partitioner", Unknown)
        .text("of its values, only murmur2_hash lets the key decide; fnv1a_hash is for the output kafka")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "redpanda_common.topic", Used)
        .when(When::NotGiven("redpanda.partitioner"))
        .gives("franz-go")
        .text("the output redpanda_common uses murmur2_hash by default")
        .source(REDPANDA_CONNECT),
    Fact::new("redpanda-connect", "output.redpanda_migrator.*", Used)
        .gives("franz-go:manual")
        .text("the migrator sets the partition of each record itself")
        .source(REDPANDA_CONNECT),
    Fact::new("cockroachdb", "partition_alg", Used)
        .value(Value::Is(&["fnv-1a"]))
        .gives("cockroachdb")
        .text("the default")
        .source("cockroachdb/cockroach pull request 161265"),
    Fact::new("cockroachdb", "changefeed.partition_alg.enabled", Used)
        .text("a changefeed can be given partition_alg only while this is true")
        .source("cockroachdb/cockroach pull request 161265"),
    Fact::new("xk6-kafka", "balancer", Refused)
        .since("2.0.0")
        .text("not supported since 2.0.0: the Writer throws")
        .source("mostafa/xk6-kafka 2.0.0, writer.go"),
    Fact::new("xk6-kafka", "partitioner", Ignored)
        .text("not an option of the Writer, which passes no such setting to librdkafka")
        .source("mostafa/xk6-kafka 2.0.0, writer.go"),
    Fact::new("otel", "record_partitioner", Used)
        .value(Value::Is(&["sticky_key"]))
        .text("the default")
        .source("kafkaexporter 0.165.1, run"),
    // Programs may have kept these two texts from an earlier result of `settings`.
    Fact::new("otel", "record_partitioner", Used)
        .value(Value::Is(&["sticky_key, hasher: murmur2"]))
        .since("0.150.0")
        .gives("otel:murmur2"),
    Fact::new("otel", "record_partitioner", Used)
        .value(Value::Is(&["sticky_key, hasher: sarama_compat"]))
        .text("the default"),
    Fact::new("otel", "record_partitioner", Used)
        .value(Value::Is(&["round_robin"]))
        .gives("franz-go:round_robin")
        .source("kafkaexporter 0.165.1, README"),
    Fact::new("otel", "record_partitioner", Used)
        .value(Value::Is(&["least_backup"]))
        .gives("franz-go:least_backup")
        .source("kafkaexporter 0.165.1, README"),
    // Node.js.
    Fact::new("kafkajs", "options.client.createPartitioner", Ignored)
        .text(NESTJS_OPTIONS)
        .source("@nestjs/microservices 12.6.3, client/client-kafka.js"),
    Fact::new("kafkajs", "partitioner", Ignored)
        .text("not an option of producer(): use createPartitioner")
        .source("kafkajs 1.16.0 and 2.2.4, src/index.js"),
    Fact::new("kafkajs", "createPartitioner", Deprecated)
        .value(Value::Is(&["Partitioners.JavaCompatiblePartitioner", "JavaCompatiblePartitioner"]))
        .since("2.0.0")
        .text("deprecated since 2.0.0: DefaultPartitioner is the same, and the default")
        .source("kafkajs 2.2.4, src/producer/partitioners/index.js"),
    Fact::new("kafkajs", "createPartitioner", Used)
        .value(Value::IsNot(KAFKAJS_NAMES))
        .gives(CODE)
        .text(
            "your own code decides; if it returns a partition that the topic does not have, the \
             record is dropped without an error. To check one of kafkajs' own partitioners, give its \
             name as text, such as LegacyPartitioner",
        )
        .source("kafkajs 2.2.4, run"),
    Fact::new("kafkajs", "KAFKAJS_NO_PARTITIONER_WARNING", Used)
        .text("only silences the warning about the new default of 2.0.0")
        .source("kafkajs 2.2.4, src/index.js"),
    Fact::about("kafkajs")
        .since("2.0.0")
        .when(When::NotGiven("createPartitioner"))
        .text(
            "the default changed in 2.0.0: keys go to other partitions than with 1.x. For a topic \
             that 1.x wrote, set LegacyPartitioner",
        )
        .source("kafkajs 1.16.0, 2.2.4, run"),
    Fact::about("platformatic")
        .when(When::By(&["platformatic"]))
        .text("murmur2 with another sign rule than Java: compatibilityPartitioner (1.32.0 and later) matches Java")
        .source("@platformatic/kafka 1.35.0, 2.12.1, run"),
    // Python, Lua and Ruby.
    Fact::new("kafka-python", "partitioner", Refused)
        .value(Value::Is(&["Murmur2Partitioner", "HashedPartitioner", "RoundRobinPartitioner"]))
        .since("2.0.0")
        .text("removed in 2.0.0; the default is murmur2 as in Java")
        .source("kafka-python 1.4.7, 2.3.3, kafka/partitioner"),
    Fact::new("kafka-python", "partitioner.class", Refused)
        .text("a setting of Java: the producer raises an error for a setting that it does not have")
        .source("kafka-python 2.3.3, 3.0.12, kafka/producer/kafka.py"),
    Fact::about("pykafka")
        .when(When::By(&["pykafka:random"]))
        .text("RandomPartitioner is not random, but round robin")
        .source("pykafka 2.8.0, run"),
    Fact::new("lua-resty-kafka", "partitioner", Used)
        .gives(CODE)
        .text("your own function decides")
        .source("doujiang24/lua-resty-kafka 6b06270, producer.lua"),
    Fact::about("lua-resty-kafka")
        .text("a nil key is written as an empty key, so that empty keys are on all partitions")
        .source("doujiang24/lua-resty-kafka 6b06270, producer.lua and request.lua"),
    Fact::new("fluentd", "@type", Used)
        .value(Value::Is(&["rdkafka2"]))
        .when(When::NotGiven("rdkafka_options.partitioner"))
        .gives("fluentd:rdkafka2")
        .source(FLUENTD),
    Fact::new("fluentd", "@type", Used)
        .source(FLUENTD),
    Fact::new("fluentd", "rdkafka_options.partitioner", Ignored)
        .when(When::GivenAs("@type", "kafka2"))
        .text("only @type rdkafka2 has this option")
        .source(FLUENTD),
    Fact::new("fluentd", "partitioner_hash_function", Ignored)
        .when(When::GivenAs("@type", "rdkafka2"))
        .text("@type rdkafka2 does not have this option: set partitioner in rdkafka_options")
        .source(FLUENTD),
    Fact::new("fluentd", "partitioner", Ignored)
        .text("not an option of the plugin: set it in rdkafka_options, with @type rdkafka2")
        .source(FLUENTD),
    Fact::about("faststream.kafka")
        .text("publish_batch() ignores keys: it sends the whole batch to one random partition")
        .source("ag2ai/faststream 0.7.4, faststream/kafka/publisher/producer.py"),
    Fact::about("rdkafka-ruby")
        .text(
            "partition_key: hashes only as many bytes as the text has characters: text beyond \
             ASCII goes to another partition than with key:",
        )
        .source("karafka/rdkafka-ruby 0.29.0, lib/rdkafka/bindings.rb"),
];

const KAFKAJS_NAMES: &[&str] = &[
    "Partitioners.DefaultPartitioner",
    "DefaultPartitioner",
    "Partitioners.LegacyPartitioner",
    "LegacyPartitioner",
    "Partitioners.JavaCompatiblePartitioner",
    "JavaCompatiblePartitioner",
];

const LIBRDKAFKA_NAMES: &[&str] = &[
    "random",
    "consistent",
    "consistent_random",
    "murmur2",
    "murmur2_random",
    "fnv1a",
    "fnv1a_random",
];

const fn beats_fields(partitioner: &'static str) -> Fact {
    Fact::new("beats", BEATS_FIELDS, Used)
        .value(Value::IsNot(&["", "[]"]))
        .gives(partitioner)
        .text("Beats hashes these fields, not the record's key")
        .source("beats 7.12.0 and 7.17.0, libbeat/outputs/kafka/partition.go")
}

/// Two settings of Maxwell select its partitioner together: the input and the hash.
const fn maxwell_murmur3(inputs: &'static [&'static str], partitioner: &'static str) -> Fact {
    Fact::new("maxwell", "producer_partition_by", Used)
        .value(Value::Is(inputs))
        .when(When::GivenAs("kafka_partition_hash", "murmur3"))
        .gives(partitioner)
        .text("Maxwell hashes this with murmur3")
        .source(MAXWELL)
}

impl Fact {
    const fn new(client: &'static str, setting: &'static str, effect: Effect) -> Self {
        Self {
            client,
            since: None,
            until: None,
            setting,
            value: Value::Any,
            when: When::Always,
            effect,
            gives: "",
            text: "",
            source: "",
        }
    }

    /// What to know about a client.
    const fn about(client: &'static str) -> Self {
        Self::new(client, "", Used)
    }

    const fn since(self, version: &'static str) -> Self {
        Self { since: Some(version), ..self }
    }

    const fn until(self, version: &'static str) -> Self {
        Self { until: Some(version), ..self }
    }

    const fn between(self, since: &'static str, until: &'static str) -> Self {
        Self { since: Some(since), until: Some(until), ..self }
    }

    const fn value(self, value: Value) -> Self {
        Self { value, ..self }
    }

    const fn when(self, when: When) -> Self {
        Self { when, ..self }
    }

    const fn gives(self, gives: &'static str) -> Self {
        Self { gives, ..self }
    }

    const fn text(self, text: &'static str) -> Self {
        Self { text, ..self }
    }

    const fn source(self, source: &'static str) -> Self {
        Self { source, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn facts_about_a_setting_are_together_and_each_can_be_met() {
        let about = |fact: &Fact| (fact.client, fact.setting);
        let settings: Vec<&[Fact]> = FACTS
            .chunk_by(|one, next| about(one) == about(next))
            .filter(|facts| facts.iter().all(|fact| !fact.setting.is_empty()))
            .collect();
        let mut seen = std::collections::HashSet::new();
        for facts in &settings {
            let fits_always = |fact: &Fact| {
                (fact.since, fact.until) == (None, None)
                    && fact.value == Value::Any
                    && fact.when == When::Always
            };
            let first = facts.iter().position(fits_always).unwrap_or(facts.len());
            let about = facts.first().map(about);
            assert!(seen.insert(about), "{about:?}: its facts are in two places");
            assert!(first + 1 >= facts.len(), "{about:?}: a fact is behind one that always fits");
        }
        assert!(settings.len() > 40, "{}", settings.len());
    }
}
