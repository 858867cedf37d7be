//! How to plug a custom partitioner into each client.
//!
//! A *hook* is a client's extension point for choosing partitions, such as Java's
//! `partitioner.class`. [`HOOKS`] describes each one in prose. For some clients this project also
//! ships a ready-made *drop-in* partitioner, and [`DROP_INS`] has the code that installs it.
//! Reports print both when no built-in setting gives the required partitions.

use alloc::string::String;

use super::package::canonical_client_name;
use crate::{Keyed, Partitioner};

/// Pairs of a client's name and a description of its hook, the extension point through which it can
/// use a partitioner for which it has no setting.
pub static HOOKS: &[(&str, &str)] = &[
    (
        "java",
        "an implementation of org.apache.kafka.clients.producer.Partitioner, named in \
         partitioner.class",
    ),
    ("kafka-streams", "a StreamPartitioner for the topic, passed to Produced.streamPartitioner"),
    ("logstash", "a Partitioner class, with its fully qualified name in the partitioner option"),
    (
        "flink",
        "a Partitioner class named in properties.partitioner.class, with sink.partitioner unset. \
         Use the jar flink-connector-kafka: flink-sql-connector-kafka renames Kafka's packages",
    ),
    ("debezium", CONNECT_HOOK),
    ("mirrormaker", "a transformation, such as io.github.copartition.PartitionByKey"),
    ("spring-cloud-stream", "a PartitionSelectorStrategy bean named in partition-selector-name"),
    (
        "spring-kafka",
        "a Partitioner class named in spring.kafka.producer.properties.partitioner.class",
    ),
    ("kafka-connect", CONNECT_HOOK),
    ("ksqldb", "a Partitioner class named in ksql.streams.producer.partitioner.class"),
    ("quarkus", "a Partitioner class named in mp.messaging.outgoing.CHANNEL.partitioner.class"),
    ("spark", "a Partitioner class named in kafka.partitioner.class, or a column named partition"),
    ("beam", "a Partitioner class named in partitioner.class of withProducerConfigUpdates"),
    ("kafka-rest", "a Partitioner class named in producer.partitioner.class"),
    ("strimzi-kafka-bridge", "a Partitioner class named in kafka.producer.partitioner.class"),
    ("librdkafka", "a callback registered with rd_kafka_topic_conf_set_partitioner_cb"),
    ("confluent-kafka", "the partition= argument of each produce() call"),
    ("confluent-kafka-go", "the TopicPartition.Partition field of each message"),
    ("confluent-kafka-javascript", "the partition field of each message"),
    ("confluent-kafka-dotnet", "a delegate passed to ProducerBuilder.SetPartitioner"),
    ("streamiz", "an IStreamPartitioner passed to To()"),
    ("dekaf", "an IPartitioner passed to ProducerBuilder.WithCustomPartitioner"),
    ("materialize", "PARTITION BY in the sink's options, such as kafka_murmur2(KEY) for Java"),
    ("node-rdkafka", "the partition argument of each produce() call"),
    (
        "rdkafka",
        "an implementation of Partitioner, returned by ProducerContext::get_custom_partitioner",
    ),
    ("kcat", "the -p option, which sets the partition for a whole run"),
    ("php-rdkafka", "the partition argument of each produce() call"),
    ("cppkafka", "the partition of each MessageBuilder"),
    ("modern-cpp-kafka", "the partition of each ProducerRecord"),
    ("rdkafka-ruby", "the partition: argument of each produce() call"),
    (
        "quixstreams",
        "the partition= argument of each app.get_producer().produce() call; to_topic() has no such \
         argument",
    ),
    ("faststream.confluent", "the partition= argument of each publish() call"),
    ("karapace", "the partition field of each record"),
    ("sarama", "a sarama.PartitionerConstructor in config.Producer.Partitioner"),
    ("goka", "the same hash.Hash32 in WithHasher, WithEmitterHasher and WithViewHasher"),
    ("kafka-go", "a kafka.BalancerFunc in Writer.Balancer"),
    (
        "franz-go",
        "a kgo.PartitionerHasher or kgo.BasicConsistentPartitioner, passed to \
         kgo.RecordPartitioner",
    ),
    ("rpk", "the --partition option, which sets the partition for a whole run"),
    ("redpanda-connect", "an expression in the partition field, with partitioner: manual"),
    ("kafkajs", "a function in the createPartitioner option"),
    ("platformatic", "a function in the partitioner option"),
    ("kafka-node", "partitionerType: 4 and a customPartitioner function"),
    ("no-kafka", "an object with a partition method, in the partitioner option"),
    ("kafka-ts", "a function in the partitioner option"),
    ("sinek", "the partition argument of each send() call"),
    ("kafka-python", "a callable (2.x) or a Partitioner (3.x) in the partitioner= argument"),
    ("aiokafka", "a callable in the partitioner= argument"),
    ("faust", "a callable in the producer_partitioner setting"),
    ("faststream.kafka", "a callable in the partitioner= argument of KafkaBroker"),
    ("pykafka", "a callable in the partitioner= argument"),
    ("ruby-kafka", "an object with call(partition_count, message), in the partitioner: argument"),
    ("fluentd", "a field named partition in each record"),
    (
        "confluent-kafka-rust",
        "an implementation of Partitioner, passed to ProducerConfig::set_partitioner",
    ),
    ("kafka-rust", "an implementation of Partitioner, passed to Builder::with_partitioner"),
    ("brod", "a function of topic, count, key and value, passed instead of the partition"),
    ("kafka_ex", "a KafkaEx.Producer.Partitioner module in the partitioner setting"),
    ("kaffe", "a function in the partition_strategy setting"),
    ("phpkafka", "a class that implements PartitionerInterface, passed to setPartitioner"),
    ("kafka-php", "the partId field of each message"),
    ("lua-resty-kafka", "a function of key, count and request number, in the partitioner option"),
    ("pandaproxy", "the partition field of each record"),
];

/// The hook of connectors that run in Kafka Connect.
const CONNECT_HOOK: &str =
    "a Partitioner class on the worker's class path, named in producer.override.partitioner.class";

/// Returns the description of a client's hook from [`HOOKS`], or `None` if the client has no known
/// way to use a custom partitioner.
pub fn hook(client: &str) -> Option<&'static str> {
    let client = canonical_client_name(client);
    HOOKS.iter().find(|(name, _)| *name == client).map(|&(_, hook)| hook)
}

/// The code that installs this project's drop-in partitioner in one client. `NAME` in the code is a
/// placeholder for the partitioner's name.
pub(super) struct DropInTemplate {
    /// The client's name in [`CLIENTS`](super::CLIENTS).
    client: &'static str,
    /// The short form that [`drop_in`] returns. For JavaScript, it uses `require`.
    pub(super) line: &'static str,
    /// The lines for the top of the user's file.
    pub(super) imports: &'static str,
    /// The code that goes with `imports`, if it differs from `line`.
    pub(super) full_code: Option<&'static str>,
    /// Where the code goes, and which of the user's variables it refers to.
    pub(super) location: &'static str,
    /// Whether the code is JavaScript, which needs an ES module and a CommonJS variant.
    pub(super) is_javascript: bool,
    /// Whether the drop-in also supports partitioners that ignore keys and spread records by round
    /// robin or by sticking to one partition for a while.
    pub(super) can_ignore_keys: bool,
}

/// The values of the fields that an entry of [`DROP_INS`] leaves out.
const TEMPLATE_DEFAULTS: DropInTemplate = DropInTemplate {
    client: "",
    line: "",
    imports: "",
    full_code: None,
    location: "",
    is_javascript: false,
    can_ignore_keys: true,
};

/// The clients that have a drop-in. The test `test_pasted_lines.py` runs this code, so a new entry
/// also needs a producer program in that test.
static DROP_INS: &[DropInTemplate] = &[
    DropInTemplate {
        client: "java",
        line: "partitioner.class=io.github.copartition.ProducerPartitioner\ncopartition.partitioner=NAME",
        location: "in the producer's properties",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "kafka-streams",
        line: "Produced.streamPartitioner(new StreamsPartitioner<>(\"NAME\", keySerializer))",
        imports: "import io.github.copartition.StreamsPartitioner;\n\
             import org.apache.kafka.streams.kstream.Produced;",
        location: "as the second argument of to(); keySerializer is your Serializer for that topic's keys",
        can_ignore_keys: false,
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "flink",
        line: "'properties.partitioner.class' = 'io.github.copartition.ProducerPartitioner',\n\
             'properties.copartition.partitioner' = 'NAME'",
        location: "in the WITH clause of the sink's table",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "debezium",
        line: CONNECT_SETTINGS,
        location: "in the connector's configuration",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "spring-kafka",
        line: "spring.kafka.producer.properties.partitioner.class=io.github.copartition.ProducerPartitioner\n\
             spring.kafka.producer.properties.copartition.partitioner=NAME",
        location: "in application.properties",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "kafka-connect",
        line: CONNECT_SETTINGS,
        location: "in the connector's configuration",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "sarama",
        line: "config.Producer.Partitioner = copsarama.Partitioner(copartition.MustNew(\"NAME\"))",
        imports: "import copartition \"github.com/copartition/copartition/go\"\n\
             import \"github.com/copartition/copartition/go/copsarama\"",
        location: "before you create the producer; config is its sarama.Config",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "franz-go",
        line: "kgo.RecordPartitioner(copfranz.Partitioner(copartition.MustNew(\"NAME\")))",
        imports: "import copartition \"github.com/copartition/copartition/go\"\n\
             import \"github.com/copartition/copartition/go/copfranz\"",
        location: "as an argument of kgo.NewClient",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "kafka-go",
        line: "Balancer: copkafka.Balancer(copartition.MustNew(\"NAME\"))",
        imports: "import copartition \"github.com/copartition/copartition/go\"\n\
             import \"github.com/copartition/copartition/go/copkafka\"",
        location: "as a field of kafka.Writer",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "librdkafka",
        line: "cop_rdkafka_conf_set_partitioner(conf, \"NAME\", COP_UNASSIGNED_CLIENT, why, sizeof why)\n\
             /* Make each topic configuration with rd_kafka_default_topic_conf_dup(producer). */",
        imports: "#include <copartition_rdkafka.h>\n\
             #include <stdio.h>\n\
             #include <stdlib.h>",
        full_code: Some(LIBRDKAFKA_CODE),
        location: "before rd_kafka_new; conf is the producer's rd_kafka_conf_t",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "rdkafka",
        line: "let partitioner = copartition_rdkafka::Partitioner::named(\"NAME\", \"client\")?;\n\
             let producer = copartition_rdkafka::threaded_producer(&config, context, partitioner)?;",
        location: "in place of config.create(), in a function that returns a Result with a boxed error; \
             context is your ProducerContext, or rdkafka::producer::DefaultProducerContext",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "confluent-kafka",
        line: "copartition.confluent.Producer(conf, partitioner=\"NAME\")",
        imports: "import copartition",
        location: "in place of confluent_kafka.Producer(conf)",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "confluent-kafka-javascript",
        line: "require('copartition/confluent').setPartitioner(producer, 'NAME')",
        imports: "import { setPartitioner } from 'copartition/confluent'",
        full_code: Some("setPartitioner(producer, 'NAME')"),
        location: "right after you create the producer",
        is_javascript: true,
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "node-rdkafka",
        line: "require('copartition/node-rdkafka').setPartitioner(producer, 'NAME')\n\
             await producer.fetchPartitionCount(topic) // for each topic, after the event 'ready'",
        imports: "import { setPartitioner } from 'copartition/node-rdkafka'",
        full_code: Some(
            "setPartitioner(producer, 'NAME')\n\
             await producer.fetchPartitionCount(topic) // for each topic, after the event 'ready'",
        ),
        location: "in an async function, before the first produce(); topic is the topic's name",
        is_javascript: true,
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "kafkajs",
        line: "createPartitioner: require('copartition/kafkajs').createPartitioner('NAME')",
        imports: "import { createPartitioner } from 'copartition/kafkajs'",
        full_code: Some("createPartitioner: createPartitioner('NAME')"),
        location: "in the options of kafka.producer(); with NestJS, in options.producer",
        is_javascript: true,
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "platformatic",
        line: "partitioner: require('copartition/platformatic').partitioner('NAME')",
        imports: "import { partitioner } from 'copartition/platformatic'",
        full_code: Some("partitioner: partitioner('NAME')"),
        location: "in the options of new Producer()",
        is_javascript: true,
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "kafka-python",
        line: "partitioner=copartition.kafka_python.partitioner(\"NAME\")",
        imports: "import copartition",
        location: "as an argument of KafkaProducer",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "aiokafka",
        line: "partitioner=copartition.aiokafka.partitioner(\"NAME\")",
        imports: "import copartition",
        location: "as an argument of AIOKafkaProducer",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "faust",
        line: "producer_partitioner=copartition.aiokafka.partitioner(\"NAME\")",
        imports: "import copartition",
        location: "as an argument of faust.App",
        ..TEMPLATE_DEFAULTS
    },
    DropInTemplate {
        client: "faststream.kafka",
        line: "partitioner=copartition.aiokafka.partitioner(\"NAME\")",
        imports: "import copartition",
        location: "as an argument of KafkaBroker",
        ..TEMPLATE_DEFAULTS
    },
];

/// The complete C code for librdkafka. It exits on an error, because the return type of the user's
/// function is not known.
const LIBRDKAFKA_CODE: &str = r#"char cop_error[512];
if (cop_rdkafka_conf_set_partitioner(conf, "NAME", COP_UNASSIGNED_CLIENT,
                                     cop_error, sizeof cop_error) != COP_STATUS_OK) {
    fprintf(stderr, "%s\n", cop_error);
    exit(EXIT_FAILURE);
}
/* Make each topic configuration with rd_kafka_default_topic_conf_dup(producer). */"#;

/// The settings for Kafka Connect. They name the topic, because the partitioner class also applies
/// to the connector's own topics.
const CONNECT_SETTINGS: &str = "producer.override.partitioner.class=io.github.copartition.ProducerPartitioner\n\
    producer.override.copartition.partitioner.TOPIC=NAME";

/// Returns the one or two lines of code that install `partitioner` in `client` as a *drop-in*: a
/// custom partitioner that this project ships for that client.
///
/// Returns `None` if this project has no drop-in for the client, or if the key's bytes do not
/// determine the partition. [`drop_in_snippets`](crate::drop_in_snippets) returns the complete
/// code, with imports.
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
    // The same key must always get the same partition, either from a rule (a pure function of the
    // key and the partition count) or because every key goes to partition 0.
    let is_deterministic = matches!(partitioner.keyed(), Keyed::Rule(_) | Keyed::Partition0);
    // A drop-in sees only the record's key, so the partitioner's input must be able to equal the
    // key. `KeyWithoutSchemaId` is excluded too, because a drop-in cannot tell from the bytes
    // whether they start with a schema id.
    let input = partitioner.hashed_input();
    let can_hash_whole_key = input.can_be_the_whole_key();
    if !is_deterministic || !can_hash_whole_key {
        return None;
    }

    let template = drop_in_template(canonical_client_name(client))?;
    Some(template.line.replace("NAME", partitioner.name()))
}

/// Finds the template for `client`, which must be spelled as in [`CLIENTS`](super::CLIENTS).
pub(super) fn drop_in_template(client: &str) -> Option<&'static DropInTemplate> {
    DROP_INS.iter().find(|template| template.client == client)
}
