//! The table of all partitioners, built at compile time.
//!
//! It has three sections: the clients' partitioners, one partitioner for each [`Rule`] under the
//! rule's own name, and the generated partitioners that hash a part of the key. The constructors
//! that the rows use are at the end of this file.

use super::Assigner::{Balanced, BuiltIn, Caller, Random, RoundRobin, Sticky};
use super::EmptyKey::{self, Hashed};
use super::HashedInput::{self, Columns, Database, Fields, PartitionKey, PrimaryKey, Table};
use super::InputType::{self, BeatsField, JavaString, Text, TextColumn};
use super::NullKey::{HashedAs, HashedAsEmpty, Partition0, Refused, Unassigned};
use super::defaults::{JAVA, LIBRDKAFKA, SARAMA};
use super::{Assigner, Keyed, Partitioner, by_part};
use crate::rule::{self, RULES, Rule};

/// All listed partitioners: those of the clients, then one for each rule under the rule's name.
///
/// A row's partitions never change. The clients that use it, and since when, are in
/// [`CLIENTS`](crate::CLIENTS).
pub static PARTITIONERS: &[Partitioner] = ALL_ROWS.split_at(LISTED_COUNT).0;

/// [`PARTITIONERS`], followed by the unlisted partitioners that hash a part of the key. The
/// bindings use an index into this slice as a handle.
pub static PARTITIONER_ROWS: &[Partitioner] = &ALL_ROWS;

/// The length of [`PARTITIONERS`].
const LISTED_COUNT: usize = CLIENT_PARTITIONERS.len() + RULES.len();

// The names of settings that select what a tool hashes, each shared by several rows.
const BEATS_HASH: &str = "partition.hash.hash";
const CANAL_HASH: &str = "canal.mq.partitionHash";
const DEBEZIUM_FIELDS: &str = "partition.payload.fields";
const TICDC_PARTITION: &str = "partition in sink.dispatchers";

/// The clients' partitioners. The arguments of [`Partitioner::new`] are the name, the aliases, the
/// rule, the policy for empty keys and the policy for null keys.
const CLIENT_PARTITIONERS: &[Partitioner] = &[
    // Apache Kafka's Java producer: `BuiltInPartitioner`, `DefaultPartitioner` and their siblings.
    JAVA,
    Partitioner::new(
        "java@2.4",
        &["org.apache.kafka.clients.producer.internals.DefaultPartitioner"],
        &rule::MURMUR2,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::new("java@0.8", &[], &rule::MURMUR2, Hashed, Unassigned(RoundRobin)),
    Partitioner::ignoring_keys("java:ignore_keys", &["partitioner.ignore.keys"], BuiltIn, BuiltIn),
    Partitioner::ignoring_keys(
        "java:round_robin",
        &["RoundRobinPartitioner", "org.apache.kafka.clients.producer.RoundRobinPartitioner"],
        RoundRobin,
        RoundRobin,
    ),
    Partitioner::ignoring_keys(
        "java:uniform_sticky",
        &["UniformStickyPartitioner", "org.apache.kafka.clients.producer.UniformStickyPartitioner"],
        Sticky,
        Sticky,
    ),
    // Kafka Streams' WindowedStreamPartitioner.
    Partitioner::new(
        "kafka-streams:windowed",
        &["WindowedStreamPartitioner"],
        &rule::MURMUR2_WINDOWED,
        EmptyKey::Refused,
        Refused,
    ),
    Partitioner::new(
        "kafka-streams:session_windowed",
        &[],
        &rule::MURMUR2_SESSION_WINDOWED,
        EmptyKey::Refused,
        Refused,
    ),
    // The old Scala producer, `kafka.producer`.
    Partitioner::new(
        "scala-producer",
        &["kafka.producer.DefaultPartitioner"],
        &rule::JAVA_STRING_JAVA_ABS,
        Hashed,
        Unassigned(Sticky),
    )
    .with_input_type(JavaString),
    Partitioner::new(
        "scala-producer:byte_array",
        &["kafka.producer.ByteArrayPartitioner", "ByteArrayPartitioner"],
        &rule::JAVA_BYTES_JAVA_ABS,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::ignoring_keys("scala-producer:byte_array_keys", &[], Random, Sticky),
    // librdkafka's `partitioner` setting (src/rdkafka_msg.c), and all its bindings.
    Partitioner::ignoring_keys("librdkafka:random", &[], Random, Sticky),
    Partitioner::new("librdkafka:consistent", &["consistent"], &rule::CRC32, Hashed, HashedAsEmpty),
    LIBRDKAFKA,
    Partitioner::new("librdkafka:murmur2", &[], &rule::MURMUR2, Hashed, HashedAsEmpty),
    Partitioner::new(
        "librdkafka:murmur2_random",
        &["murmur2_random"],
        &rule::MURMUR2,
        Hashed,
        Unassigned(Sticky),
    ),
    // librdkafka 0.11.4 introduced murmur2 without the sign mask, which 0.11.5 added.
    Partitioner::new(
        "librdkafka@0.11.4:murmur2",
        &[],
        &rule::MURMUR2_UNSIGNED,
        Hashed,
        HashedAsEmpty,
    ),
    Partitioner::new(
        "librdkafka@0.11.4:murmur2_random",
        &[],
        &rule::MURMUR2_UNSIGNED,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new("librdkafka:fnv1a", &["fnv1a"], &rule::FNV1A_ABS, Hashed, HashedAsEmpty),
    Partitioner::new(
        "librdkafka:fnv1a_random",
        &["fnv1a_random"],
        &rule::FNV1A_ABS,
        Hashed,
        Unassigned(Sticky),
    ),
    // karafka/rdkafka-ruby lib/rdkafka/bindings.rb, `partition_key:`.
    Partitioner::new(
        "rdkafka-ruby:partition_key",
        &[],
        &rule::CRC32_CHARACTERS,
        EmptyKey::Unassigned(Random),
        Unassigned(Sticky),
    )
    .with_hashed_input(PartitionKey, "partition_key:")
    .with_input_type(Text),
    Partitioner::new(
        "rdkafka-ruby:partition_key_murmur2_random",
        &[],
        &rule::MURMUR2_CHARACTERS,
        EmptyKey::Unassigned(Random),
        Unassigned(Sticky),
    )
    .with_hashed_input(PartitionKey, "partition_key:")
    .with_input_type(Text),
    Partitioner::new(
        "rdkafka-ruby:partition_key_bytesize",
        &[],
        &rule::CRC32,
        EmptyKey::Unassigned(Random),
        Unassigned(Sticky),
    )
    .with_hashed_input(PartitionKey, "partition_key:")
    .with_input_type(Text),
    Partitioner::new(
        "rdkafka-ruby:partition_key_bytesize_murmur2",
        &[],
        &rule::MURMUR2,
        EmptyKey::Unassigned(Random),
        Unassigned(Sticky),
    )
    .with_hashed_input(PartitionKey, "partition_key:")
    .with_input_type(Text),
    // IBM/sarama partitioner.go.
    SARAMA,
    Partitioner::new(
        "sarama:reference_hash",
        &["NewReferenceHashPartitioner"],
        &rule::FNV1A_MASK,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new(
        "sarama:consistent_crc",
        &["NewConsistentCRCHashPartitioner"],
        &rule::CRC32,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new(
        "sarama:murmur2",
        &["NewMurmur2Partitioner"],
        &rule::MURMUR2,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new("sarama:custom_crc32", &[], &rule::CRC32_ABS, Hashed, Unassigned(Random)),
    Partitioner::new(
        "sarama:custom_crc32_abs_first",
        &[],
        &rule::CRC32_MASK,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new(
        "sarama:custom_hash_unsigned",
        &[],
        &rule::FNV1A_UNSIGNED,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::ignoring_keys("sarama:random", &["NewRandomPartitioner"], Random, Random),
    Partitioner::ignoring_keys(
        "sarama:round_robin",
        &["NewRoundRobinPartitioner"],
        RoundRobin,
        RoundRobin,
    ),
    Partitioner::manual("sarama:manual", &["NewManualPartitioner"]),
    // segmentio/kafka-go balancer.go.
    Partitioner::ignoring_keys("kafka-go:round_robin", &[], RoundRobin, RoundRobin),
    Partitioner::new("kafka-go:hash", &[], &rule::FNV1A_ABS, Hashed, Unassigned(RoundRobin)),
    Partitioner::new(
        "kafka-go@0.2:hash",
        &[],
        &rule::FNV1A_UNSIGNED,
        Hashed,
        Unassigned(RoundRobin),
    ),
    Partitioner::new(
        "kafka-go:reference_hash",
        &["ReferenceHash"],
        &rule::FNV1A_MASK,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new(
        "kafka-go:crc32",
        &["CRC32Balancer"],
        &rule::CRC32,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    Partitioner::new("kafka-go:crc32_consistent", &[], &rule::CRC32, Hashed, HashedAsEmpty),
    Partitioner::new(
        "kafka-go:murmur2",
        &["Murmur2Balancer"],
        &rule::MURMUR2,
        Hashed,
        Unassigned(Random),
    ),
    Partitioner::new("kafka-go:murmur2_consistent", &[], &rule::MURMUR2, Hashed, HashedAsEmpty),
    Partitioner::ignoring_keys("kafka-go:least_bytes", &["LeastBytes"], Balanced, Balanced),
    // twmb/franz-go pkg/kgo/partitioner.go.
    Partitioner::new(
        "franz-go",
        &["UniformBytesPartitioner", "StickyKeyPartitioner"],
        &rule::MURMUR2,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::new(
        "franz-go:kafka_hasher_fnv1a",
        &[],
        &rule::FNV1A_MASK,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::new(
        "franz-go:sarama_hasher",
        &["SaramaHasher"],
        &rule::FNV1A_UNSIGNED,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::new("franz-go:sarama_hasher_crc32", &[], &rule::CRC32, Hashed, Unassigned(Sticky)),
    Partitioner::new(
        "franz-go:sarama_compat_hasher",
        &["SaramaCompatHasher"],
        &rule::FNV1A_ABS,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::new(
        "franz-go:sarama_compat_hasher_crc32",
        &[],
        &rule::CRC32_ABS,
        Hashed,
        Unassigned(Sticky),
    ),
    Partitioner::ignoring_keys("franz-go:sticky", &["StickyPartitioner"], Sticky, Sticky),
    Partitioner::ignoring_keys("franz-go:round_robin", &[], RoundRobin, RoundRobin),
    Partitioner::ignoring_keys(
        "franz-go:least_backup",
        &["LeastBackupPartitioner"],
        Balanced,
        Balanced,
    ),
    Partitioner::manual("franz-go:manual", &["ManualPartitioner"]),
    // tulios/kafkajs: DefaultPartitioner, and the 1.x default, now called LegacyPartitioner.
    Partitioner::new(
        "kafkajs",
        &["JavaCompatiblePartitioner"],
        &rule::MURMUR2,
        Hashed,
        Unassigned(RoundRobin),
    ),
    Partitioner::new(
        "kafkajs@1",
        &["LegacyPartitioner"],
        &rule::KAFKAJS_LEGACY,
        Hashed,
        Unassigned(RoundRobin),
    ),
    // platformatic/kafka: defaultPartitioner and compatibilityPartitioner.
    Partitioner::new("platformatic", &[], &rule::MURMUR2_UNSIGNED, Hashed, Unassigned(RoundRobin)),
    Partitioner::new(
        "platformatic:compatibility",
        &["compatibilityPartitioner"],
        &rule::MURMUR2,
        Hashed,
        Partition0,
    ),
    // SOHU-Co/kafka-node lib/partitioner.js.
    Partitioner::always_partition_0("kafka-node", &[]),
    Partitioner::ignoring_keys("kafka-node:cyclic", &["CyclicPartitioner"], RoundRobin, RoundRobin),
    Partitioner::ignoring_keys("kafka-node:random", &[], Random, Random),
    Partitioner::new(
        "kafka-node:keyed",
        &["KeyedPartitioner"],
        &rule::KAFKA_NODE,
        Hashed,
        HashedAsEmpty,
    ),
    // oleksiyk/kafka (no-kafka) lib/assignment/partitioners.
    Partitioner::new("no-kafka", &[], &rule::MURMUR2, Hashed, Unassigned(RoundRobin)),
    Partitioner::new(
        "no-kafka:hash_crc32",
        &["HashCRC32Partitioner"],
        &rule::CRC32_NO_KAFKA,
        Hashed,
        Partition0,
    ),
    // priitkaard/kafka-ts src/distributors/partitioner.ts.
    Partitioner::new(
        "kafka-ts",
        &[],
        &rule::MURMUR2,
        EmptyKey::Unassigned(RoundRobin),
        Unassigned(RoundRobin),
    ),
    // dpkp/kafka-python and aio-libs/aiokafka.
    Partitioner::new("kafka-python", &[], &rule::MURMUR2, Hashed, Unassigned(Random)),
    Partitioner::new("kafka-python:sticky", &[], &rule::MURMUR2, Hashed, Unassigned(Sticky)),
    Partitioner::new(
        "kafka-python@0.8:hashed",
        &["HashedPartitioner"],
        &rule::PYTHON2,
        Hashed,
        Unassigned(Caller),
    ),
    Partitioner::new("aiokafka", &[], &rule::MURMUR2, Hashed, Unassigned(Random)),
    // Parsely/pykafka pykafka/partitioners.py.
    Partitioner::ignoring_keys("pykafka:random", &[], RoundRobin, RoundRobin),
    #[cfg(feature = "digests")]
    Partitioner::new("pykafka:hashing", &["HashingPartitioner"], &rule::SHA1, Hashed, Refused),
    // zendesk/ruby-kafka lib/kafka/partitioner.rb.
    Partitioner::new("ruby-kafka", &[], &rule::CRC32, Hashed, Unassigned(Random)),
    Partitioner::new(
        "ruby-kafka:murmur2",
        &[],
        &rule::MURMUR2_SIGNED_TAIL,
        Hashed,
        Unassigned(Random),
    ),
    // Unlike rdkafka-ruby, it hashes all bytes of the partition key, which may be a binary String.
    Partitioner::new("ruby-kafka:partition_key", &[], &rule::CRC32, Hashed, Unassigned(Random))
        .with_hashed_input(PartitionKey, "partition_key:"),
    // Confluent's crate confluent-kafka: librdkafka's hash, with Java's choice for unassigned keys.
    Partitioner::new(
        "confluent-kafka-rust",
        &[],
        &rule::CRC32,
        EmptyKey::Unassigned(BuiltIn),
        Unassigned(BuiltIn),
    ),
    // kafka-rust/kafka-rust src/producer.rs.
    #[cfg(feature = "digests")]
    Partitioner::new(
        "kafka-rust",
        &[],
        &rule::XXHASH32,
        EmptyKey::Unassigned(RoundRobin),
        Unassigned(RoundRobin),
    ),
    Partitioner::new(
        "kafka-rust@0.5",
        &[],
        &rule::SIPHASH,
        EmptyKey::Unassigned(RoundRobin),
        Unassigned(RoundRobin),
    ),
    // kafka4beam/brod, kafkaex/kafka_ex and spreedly/kaffe.
    Partitioner::manual("brod", &[]),
    Partitioner::ignoring_keys("brod:random", &[], Random, Random),
    Partitioner::new("brod:hash", &[], &rule::PHASH2, Hashed, HashedAs(45_914_356)),
    Partitioner::new("kafka_ex", &[], &rule::MURMUR2, Hashed, Unassigned(Random)),
    Partitioner::new("kafka_ex:legacy", &[], &rule::MURMUR2_UNSIGNED, Hashed, Unassigned(Random)),
    #[cfg(feature = "digests")]
    Partitioner::new("kaffe", &[], &rule::MD5_SUM, Hashed, Refused),
    Partitioner::ignoring_keys("kaffe:random", &[], Random, Random),
    // longlang/phpkafka and weiboad/kafka-php.
    Partitioner::new("phpkafka", &[], &rule::CRC32, Hashed, Unassigned(RoundRobin)),
    Partitioner::ignoring_keys("kafka-php", &[], Random, Random),
    // Shippers: Beats, Telegraf, the OpenTelemetry collector, Redpanda Connect.
    Partitioner::new(
        "beats",
        &[],
        &rule::FNV1A_MASK,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    Partitioner::new(
        "beats@7.12.0",
        &[],
        &rule::FNV1A_ABS,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    Partitioner::ignoring_keys("beats:random", &[], Random, Random),
    Partitioner::ignoring_keys("beats:round_robin", &[], RoundRobin, RoundRobin),
    Partitioner::new("beats:fields", &[], &rule::FNV1A_MASK, Hashed, Unassigned(Random))
        .with_hashed_input(Fields, BEATS_HASH)
        .with_input_type(BeatsField),
    Partitioner::new("beats@7.12.0:fields", &[], &rule::FNV1A_ABS, Hashed, Unassigned(Random))
        .with_hashed_input(Fields, BEATS_HASH)
        .with_input_type(BeatsField),
    Partitioner::new(
        "telegraf",
        &[],
        &rule::FNV1A_ABS,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    Partitioner::new(
        "otel",
        &[],
        &rule::FNV1A_ABS,
        EmptyKey::Unassigned(Sticky),
        Unassigned(Sticky),
    ),
    Partitioner::new(
        "otel:murmur2",
        &[],
        &rule::MURMUR2,
        EmptyKey::Unassigned(Sticky),
        Unassigned(Sticky),
    ),
    Partitioner::new(
        "redpanda-connect:fnv1a_hash",
        &["fnv1a_hash"],
        &rule::FNV1A_ABS,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    Partitioner::new(
        "redpanda-connect:murmur2_hash",
        &["murmur2_hash"],
        &rule::MURMUR2,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    // Flink, Debezium, Maxwell, Spring Cloud Stream, MirrorMaker.
    Partitioner::manual("flink:fixed", &["FlinkFixedPartitioner"]),
    Partitioner::new(
        "debezium:partition_routing",
        &["PartitionRouting"],
        &rule::DEBEZIUM_STRING,
        Hashed,
        Unassigned(BuiltIn),
    )
    .with_hashed_input(Fields, DEBEZIUM_FIELDS)
    .with_input_type(TextColumn),
    Partitioner::new(
        "debezium:partition_routing_murmur",
        &[],
        &rule::DEBEZIUM_MURMUR,
        Hashed,
        Unassigned(BuiltIn),
    )
    .with_hashed_input(Fields, DEBEZIUM_FIELDS)
    .with_input_type(TextColumn),
    Partitioner::maxwell("maxwell", &rule::JAVA_STRING_ABS, Database),
    Partitioner::maxwell("maxwell:table", &rule::JAVA_STRING_ABS, Table),
    Partitioner::maxwell("maxwell:primary_key", &rule::JAVA_STRING_ABS, PrimaryKey),
    Partitioner::maxwell("maxwell:column", &rule::JAVA_STRING_ABS, Columns),
    Partitioner::maxwell(
        "maxwell:transaction_id",
        &rule::JAVA_STRING_ABS,
        HashedInput::Transaction,
    ),
    Partitioner::ignoring_keys("maxwell:random", &[], Random, Random),
    Partitioner::maxwell("maxwell:murmur3", &rule::MURMUR3_ABS, Database),
    Partitioner::maxwell("maxwell:murmur3_table", &rule::MURMUR3_ABS, Table),
    Partitioner::maxwell("maxwell:murmur3_primary_key", &rule::MURMUR3_ABS, PrimaryKey),
    Partitioner::maxwell("maxwell:murmur3_column", &rule::MURMUR3_ABS, Columns),
    Partitioner::new("spring-cloud-stream@5.1", &[], &rule::MURMUR2, Hashed, Refused)
        .with_hashed_input(PartitionKey, "partitionKeyExpression")
        .with_input_type(Text),
    Partitioner::new("spring-cloud-stream@5.0", &[], &rule::JAVA_STRING_JAVA_ABS, Hashed, Refused)
        .with_hashed_input(PartitionKey, "partitionKeyExpression")
        .with_input_type(JavaString),
    Partitioner::manual("mirrormaker", &[]),
    // Flink CDC's default, and RisingWave, whose librdkafka cannot be given another partitioner.
    Partitioner::always_partition_0("flink-cdc", &["all-to-zero"]),
    Partitioner::new(
        "risingwave",
        &[],
        &rule::CRC32,
        EmptyKey::Unassigned(Sticky),
        Unassigned(Sticky),
    ),
    // Streamiz, Dekaf, CockroachDB's changefeeds, Materialize's sinks.
    Partitioner::manual("streamiz:source_partition", &[]),
    Partitioner::new(
        "dekaf",
        &[],
        &rule::MURMUR2,
        EmptyKey::Unassigned(Sticky),
        Unassigned(Sticky),
    ),
    // Only CockroachDB's "resolved" timestamps have no key. They go to every partition.
    Partitioner::new("cockroachdb:murmur2", &[], &rule::MURMUR2, Hashed, Unassigned(Caller)),
    Partitioner::new("cockroachdb", &[], &rule::FNV1A_ABS, Hashed, Unassigned(Caller)),
    Partitioner::new("materialize", &[], &rule::SEAHASH, Hashed, Partition0)
        .with_hashed_input(HashedInput::KeyWithoutSchemaId, "PARTITION BY"),
    Partitioner::manual("materialize:partition_by", &[])
        .with_hashed_input(HashedInput::Expression, "PARTITION BY"),
    // alibaba/canal MQMessageUtils.java.
    Partitioner::new("canal", &[], &rule::JAVA_STRING_XOR, Hashed, Refused)
        .with_hashed_input(HashedInput::DatabaseAndColumns, CANAL_HASH)
        .with_input_type(Text),
    Partitioner::new("canal:no_database_hash", &[], &rule::JAVA_STRING_XOR, Hashed, HashedAsEmpty)
        .with_hashed_input(Columns, CANAL_HASH)
        .with_input_type(Text),
    Partitioner::new("canal:table", &[], &rule::JAVA_STRING_ABS, Hashed, Refused)
        .with_hashed_input(Table, CANAL_HASH)
        .with_input_type(Text),
    Partitioner::always_partition_0("canal:no_partition_hash", &[]),
    // pingcap/tiflow, the package dispatcher.
    Partitioner::new("ticdc", &[], &rule::CRC32_XOR, Hashed, HashedAsEmpty)
        .with_hashed_input(HashedInput::DatabaseAndTable, TICDC_PARTITION)
        .with_input_type(Text),
    Partitioner::new("ticdc:index_value", &[], &rule::CRC32_XOR, Hashed, HashedAsEmpty)
        .with_hashed_input(HashedInput::TableAndColumns, TICDC_PARTITION)
        .with_input_type(Text),
    Partitioner::manual("ticdc:ts", &[])
        .with_hashed_input(HashedInput::Transaction, TICDC_PARTITION),
    Partitioner::manual("ticdc@4", &[])
        .with_hashed_input(HashedInput::TableAndColumns, TICDC_PARTITION),
    // Azure Event Hubs' own clients, which do not use Kafka's protocol.
    Partitioner::new("event-hubs", &[], &rule::LOOKUP3, Hashed, Unassigned(RoundRobin))
        .with_hashed_input(PartitionKey, "partitionKey")
        .with_input_type(Text),
    Partitioner::new(
        "azure-eventhub:buffered_mode",
        &[],
        &rule::LOOKUP3_PYTHON,
        Hashed,
        Unassigned(RoundRobin),
    )
    .with_hashed_input(PartitionKey, "partition_key")
    .with_input_type(Text),
    // rsyslog's omkafka, and syslog-ng, which sends an empty key as a null key.
    Partitioner::always_partition_0("rsyslog", &[]),
    Partitioner::ignoring_keys("rsyslog:round_robin", &[], RoundRobin, RoundRobin),
    Partitioner::new(
        "syslog-ng",
        &[],
        &rule::MURMUR2,
        EmptyKey::Unassigned(Sticky),
        Unassigned(Sticky),
    ),
    // sinek replaces an empty or null key with a random UUID.
    Partitioner::new(
        "sinek",
        &[],
        &rule::MURMUR3_UNSIGNED,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    Partitioner::new(
        "sinek:murmur2",
        &[],
        &rule::MURMUR2,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    // EMQX and Sequin send an empty key if the message has none.
    Partitioner::ignoring_keys("emqx", &[], Random, Random),
    Partitioner::new("emqx:key_dispatch", &[], &rule::PHASH2, Hashed, HashedAsEmpty),
    Partitioner::new(
        "sequin",
        &[],
        &rule::PHASH2_32,
        EmptyKey::Unassigned(Random),
        Unassigned(Random),
    ),
    // redpanda-data/redpanda src/v/kafka/client/partitioners.cc.
    Partitioner::new(
        "pandaproxy",
        &[],
        &rule::MURMUR2_UNSIGNED,
        EmptyKey::Unassigned(RoundRobin),
        Unassigned(RoundRobin),
    ),
];

impl Partitioner {
    /// Sets what the client hashes instead of the record's key, and the setting that selects it.
    const fn with_hashed_input(self, hashed_input: HashedInput, setting: &'static str) -> Self {
        Self { hashed_input, input_setting: Some(setting), ..self }
    }

    /// Sets the type of the hashed value, for a client that does not hash a serializer's bytes.
    const fn with_input_type(self, input_type: InputType) -> Self {
        Self { input_type, ..self }
    }

    /// Creates one of Maxwell's partitioners, which combine each of its hashes with each input.
    const fn maxwell(name: &'static str, rule: &'static Rule, input: HashedInput) -> Self {
        Self::new(name, &[], rule, Hashed, Refused)
            .with_hashed_input(input, "producer_partition_by")
            .with_input_type(Text)
    }

    /// Creates the partitioner that a rule's own name resolves to.
    const fn from_rule(rule: &'static Rule) -> Self {
        Self::new(rule.name(), &[], rule, Hashed, Unassigned(Caller))
    }

    /// Creates a partitioner that never hashes keys. `keyed` is the assigner for records with a
    /// key, including an empty key, and `null_key` is the assigner for the others.
    const fn ignoring_keys(
        name: &'static str,
        aliases: &'static [&'static str],
        keyed: Assigner,
        null_key: Assigner,
    ) -> Self {
        Self {
            name,
            aliases,
            keyed: Keyed::Ignored(keyed),
            empty_key: EmptyKey::Unassigned(keyed),
            null_key: Unassigned(null_key),
            hashed_input: HashedInput::Key,
            input_type: InputType::Bytes,
            input_setting: None,
        }
    }

    /// Creates the entry for a client or setting where the caller chooses each record's partition.
    const fn manual(name: &'static str, aliases: &'static [&'static str]) -> Self {
        Self { keyed: Keyed::Caller, ..Self::ignoring_keys(name, aliases, Caller, Caller) }
    }

    /// Creates a partitioner that sends every record to partition 0.
    const fn always_partition_0(name: &'static str, aliases: &'static [&'static str]) -> Self {
        Self {
            keyed: Keyed::Partition0,
            empty_key: EmptyKey::Partition0,
            null_key: Partition0,
            ..Self::manual(name, aliases)
        }
    }
}

/// The three sections of the table, concatenated. The array starts with placeholders, because const
/// code cannot collect.
static ALL_ROWS: [Partitioner; LISTED_COUNT + by_part::ROW_COUNT] = {
    let mut rows =
        [const { Partitioner::from_rule(&rule::MURMUR2) }; LISTED_COUNT + by_part::ROW_COUNT];
    let mut index = 0;
    while index < rows.len() {
        #[expect(clippy::indexing_slicing, reason = "runs at compile time")]
        let row = if index < CLIENT_PARTITIONERS.len() {
            CLIENT_PARTITIONERS[index]
        } else if index < LISTED_COUNT {
            Partitioner::from_rule(RULES[index - CLIENT_PARTITIONERS.len()])
        } else {
            by_part::build_row(index - LISTED_COUNT)
        };
        #[expect(clippy::indexing_slicing, reason = "runs at compile time")]
        {
            rows[index] = row;
        }
        index += 1;
    }
    rows
};
