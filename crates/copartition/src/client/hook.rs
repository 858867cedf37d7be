use alloc::string::String;

use super::package::client_of;
use crate::{HashedInput, Keyed, Partitioner};

/// How a client can use a partitioner for which it has no setting: the client, and its hook in its
/// own words.
pub static HOOKS: &[(&str, &str)] = &[
    (
        "java",
        "a class that implements org.apache.kafka.clients.producer.Partitioner, in partitioner.class",
    ),
    ("kafka-streams", "a StreamPartitioner for the topic, in Produced.streamPartitioner"),
    ("logstash", "a Partitioner class with its package, in partitioner"),
    (
        "flink",
        "a Partitioner class, in properties.partitioner.class, with sink.partitioner unset. Use the \
         jar flink-connector-kafka: flink-sql-connector-kafka renames Kafka's packages",
    ),
    ("debezium", IN_CONNECT),
    ("mirrormaker", "a transformation, such as io.github.copartition.PartitionByKey"),
    ("spring-cloud-stream", "a PartitionSelectorStrategy bean, in partition-selector-name"),
    ("spring-kafka", "a Partitioner class, in spring.kafka.producer.properties.partitioner.class"),
    ("kafka-connect", IN_CONNECT),
    ("ksqldb", "a Partitioner class, in ksql.streams.producer.partitioner.class"),
    ("quarkus", "a Partitioner class, in mp.messaging.outgoing.CHANNEL.partitioner.class"),
    (
        "spark",
        "a Partitioner class, in kafka.partitioner.class, or a column with the name partition",
    ),
    ("beam", "a Partitioner class, in partitioner.class of withProducerConfigUpdates"),
    ("kafka-rest", "a Partitioner class, in producer.partitioner.class"),
    ("strimzi-kafka-bridge", "a Partitioner class, in kafka.producer.partitioner.class"),
    ("librdkafka", "a callback, by rd_kafka_topic_conf_set_partitioner_cb"),
    ("confluent-kafka", "the argument partition= of each produce()"),
    ("confluent-kafka-go", "TopicPartition.Partition of each message"),
    ("confluent-kafka-javascript", "partition in each message"),
    ("confluent-kafka-dotnet", "a delegate, by ProducerBuilder.SetPartitioner"),
    ("streamiz", "an IStreamPartitioner, in To()"),
    ("dekaf", "an IPartitioner, by ProducerBuilder.WithCustomPartitioner"),
    ("materialize", "PARTITION BY in the sink's options, such as kafka_murmur2(KEY) for Java"),
    ("node-rdkafka", "the partition argument of each produce()"),
    ("rdkafka", "an implementation of Partitioner, by ProducerContext::get_custom_partitioner"),
    ("kcat", "the partition of each run, -p"),
    ("php-rdkafka", "the partition argument of each produce()"),
    ("cppkafka", "the partition of each MessageBuilder"),
    ("modern-cpp-kafka", "the partition of each ProducerRecord"),
    ("rdkafka-ruby", "partition: of each produce()"),
    (
        "quixstreams",
        "the argument partition= of each produce() of app.get_producer(); to_topic() has no such argument",
    ),
    ("faststream.confluent", "the argument partition= of each publish()"),
    ("sarama", "a sarama.PartitionerConstructor, in config.Producer.Partitioner"),
    ("goka", "a hash.Hash32, the same in WithHasher, WithEmitterHasher and WithViewHasher"),
    ("kafka-go", "a kafka.BalancerFunc, in Writer.Balancer"),
    (
        "franz-go",
        "a kgo.PartitionerHasher or kgo.BasicConsistentPartitioner, in kgo.RecordPartitioner",
    ),
    ("rpk", "the partition of each run, --partition"),
    ("redpanda-connect", "an expression in partition, with partitioner: manual"),
    ("kafkajs", "a function, in createPartitioner"),
    ("platformatic", "a function, in partitioner"),
    ("kafka-node", "partitionerType: 4 and a customPartitioner function"),
    ("no-kafka", "an object with a partition method, in partitioner"),
    ("kafka-ts", "a function, in partitioner"),
    ("kafka-python", "a callable (2.x) or a Partitioner (3.x), in partitioner="),
    ("aiokafka", "a callable, in partitioner="),
    ("faust", "a callable, in producer_partitioner"),
    ("faststream.kafka", "a callable, in partitioner= of KafkaBroker"),
    ("pykafka", "a callable, in partitioner="),
    ("ruby-kafka", "an object with call(partition_count, message), in partitioner:"),
    ("fluentd", "a field with the name partition in each record"),
    ("kafka-rust", "an implementation of Partitioner, by Builder::with_partitioner"),
    ("brod", "a function of topic, count, key and value, in the place of the partition"),
    ("kafka_ex", "a KafkaEx.Producer.Partitioner module, in partitioner"),
    ("kaffe", "a function, in partition_strategy"),
    ("phpkafka", "a class that implements PartitionerInterface, by setPartitioner"),
    ("kafka-php", "partId of each message"),
    ("lua-resty-kafka", "a function of key, count and request number, in partitioner"),
];

const IN_CONNECT: &str =
    "a Partitioner class on the worker's class path, in producer.override.partitioner.class";

/// Returns a client's hook; `None` if other code cannot choose its partitions.
pub fn hook(client: &str) -> Option<&'static str> {
    let client = client_of(client);
    HOOKS.iter().find(|(name, _)| *name == client).map(|&(_, hook)| hook)
}

/// How to use a partitioner of this project in a client: the client, and the lines in its language,
/// with `NAME` for the partitioner's name. `test_pasted_lines.py` needs a producer for each client here.
static DROP_INS: &[(&str, &str)] = &[
    (
        "java",
        "partitioner.class=io.github.copartition.ProducerPartitioner\ncopartition.partitioner=NAME",
    ),
    (
        "kafka-streams",
        "Produced.streamPartitioner(new StreamsPartitioner<>(\"NAME\", keySerializer))",
    ),
    (
        "flink",
        "'properties.partitioner.class' = 'io.github.copartition.ProducerPartitioner',\n\
         'properties.copartition.partitioner' = 'NAME'",
    ),
    ("debezium", FOR_CONNECT),
    (
        "spring-kafka",
        "spring.kafka.producer.properties.partitioner.class=io.github.copartition.ProducerPartitioner\n\
         spring.kafka.producer.properties.copartition.partitioner=NAME",
    ),
    ("kafka-connect", FOR_CONNECT),
    (
        "sarama",
        "config.Producer.Partitioner = copsarama.Partitioner(copartition.MustNew(\"NAME\"))",
    ),
    ("franz-go", "kgo.RecordPartitioner(copfranz.Partitioner(copartition.MustNew(\"NAME\")))"),
    ("kafka-go", "Balancer: copkafka.Balancer(copartition.MustNew(\"NAME\"))"),
    (
        "librdkafka",
        "cop_rdkafka_conf_set_partitioner(conf, \"NAME\", COP_UNASSIGNED_CLIENT, why, sizeof why)\n\
         /* Make each topic configuration with rd_kafka_default_topic_conf_dup(producer). */",
    ),
    (
        "rdkafka",
        "let partitioner = copartition_rdkafka::Partitioner::named(\"NAME\", \"client\")?;\n\
         let producer = copartition_rdkafka::threaded_producer(&config, context, partitioner)?;",
    ),
    ("confluent-kafka", "copartition.confluent.Producer(conf, partitioner=\"NAME\")"),
    (
        "confluent-kafka-javascript",
        "producer = require('copartition/confluent').partitioned(producer, 'NAME')",
    ),
    (
        "node-rdkafka",
        "producer = require('copartition/node-rdkafka').partitioned(producer, 'NAME')\n\
         await producer.fetchPartitionCount(topic) // for each topic, after the event 'ready'",
    ),
    ("kafkajs", "createPartitioner: require('copartition/kafkajs').createPartitioner('NAME')"),
    ("platformatic", "partitioner: require('copartition/platformatic').partitioner('NAME')"),
    ("kafka-python", "partitioner=copartition.kafka_python.partitioner(\"NAME\")"),
    ("aiokafka", "partitioner=copartition.aiokafka.partitioner(\"NAME\")"),
    ("faust", "producer_partitioner=copartition.aiokafka.partitioner(\"NAME\")"),
    ("faststream.kafka", "partitioner=copartition.aiokafka.partitioner(\"NAME\")"),
];

/// It names the topic, because the setting also reaches the connector's own topics.
const FOR_CONNECT: &str = "producer.override.partitioner.class=io.github.copartition.ProducerPartitioner\n\
    producer.override.copartition.partitioner.TOPIC=NAME";

/// Returns the line that installs a partitioner in a client, or two lines; `None` if this project does not
/// support the client, and if the bytes of the key do not decide the partition.
///
/// ```
/// use copartition::{Partitioner, drop_in};
///
/// let sarama = Partitioner::named("sarama")?;
/// let written = "partitioner=copartition.kafka_python.partitioner(\"sarama:hash\")";
/// assert_eq!(drop_in("kafka-python", sarama).as_deref(), Some(written));
/// assert_eq!(drop_in("kafka-ts", sarama), None);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn drop_in(client: &str, partitioner: &Partitioner) -> Option<String> {
    let places = matches!(partitioner.keyed(), Keyed::Rule(_) | Keyed::Partition0)
        && partitioner.hashed_input().can_be_the_key()
        // A drop-in hashes the whole key, because bytes do not show whether they start with a schema id.
        && partitioner.hashed_input() != HashedInput::KeyWithoutSchemaId;
    let client = client_of(client);
    let (_, written) = DROP_INS.iter().find(|(name, _)| *name == client && places)?;
    Some(written.replace("NAME", partitioner.name()))
}
