//! Maps the names under which users know a client, such as its package name, to the name in
//! [`CLIENTS`]. It also records which version numbers apply to each.

use super::CLIENTS;

/// Pairs of a package or project name and the client's name in [`CLIENTS`].
pub(super) const PACKAGE_ALIASES: &[(&str, &str)] = &[
    ("@azure/event-hubs", "event-hubs"),
    ("@confluentinc/kafka-javascript", "confluent-kafka-javascript"),
    ("@platformatic/kafka", "platformatic"),
    ("Azure.Messaging.EventHubs", "event-hubs"),
    ("Confluent.Kafka", "confluent-kafka-dotnet"),
    ("IBM/sarama", "sarama"),
    ("Shopify/sarama", "sarama"),
    ("alibaba/canal", "canal"),
    ("apache-beam", "beam"),
    ("apache-kafka-java", "java"),
    ("apache-nifi", "nifi"),
    ("auditbeat", "beats"),
    ("azeventhubs", "event-hubs"),
    ("azure-event-hubs", "event-hubs"),
    ("azure-eventhubs", "event-hubs"),
    ("azure-messaging-eventhubs", "event-hubs"),
    ("beam-sdks-java-io-kafka", "beam"),
    ("benthos", "redpanda-connect"),
    ("cockroach", "cockroachdb"),
    ("confluent-kafka-python", "confluent-kafka"),
    ("confluent-rest-proxy", "kafka-rest"),
    ("cp-kafka-rest", "kafka-rest"),
    ("elastic-agent", "beats"),
    ("eventhub", "event-hubs"),
    ("eventhubs", "event-hubs"),
    ("faststream-confluent", "faststream.confluent"),
    ("faststream-kafka", "faststream.kafka"),
    ("faststream[confluent]", "faststream.confluent"),
    ("faststream[kafka]", "faststream.kafka"),
    ("faust-streaming", "faust"),
    ("filebeat", "beats"),
    ("flink-connector-kafka", "flink"),
    ("fluent-plugin-kafka", "fluentd"),
    ("functionbeat", "beats"),
    ("heartbeat", "beats"),
    ("journalbeat", "beats"),
    ("kafka-clients", "java"),
    ("kafka-python-ng", "kafka-python"),
    ("kafka-rest-proxy", "kafka-rest"),
    ("kafkacat", "kcat"),
    ("kafkaexporter", "otel"),
    ("libbeat", "beats"),
    ("logstash-integration-kafka", "logstash"),
    ("longlang/phpkafka", "phpkafka"),
    ("lovoo/goka", "goka"),
    ("metricbeat", "beats"),
    ("node-sinek", "sinek"),
    ("omkafka", "rsyslog"),
    ("opentelemetry-collector", "otel"),
    ("otelcol", "otel"),
    ("packetbeat", "beats"),
    ("pingcap/ticdc", "ticdc"),
    ("pingcap/tiflow", "ticdc"),
    ("platformatic/kafka", "platformatic"),
    ("quix", "quixstreams"),
    ("redpanda-http-proxy", "pandaproxy"),
    ("redpanda-proxy", "pandaproxy"),
    ("rest-proxy", "kafka-rest"),
    ("rust-rdkafka", "rdkafka"),
    ("segmentio/kafka-go", "kafka-go"),
    ("strimzi-bridge", "strimzi-kafka-bridge"),
    ("tidb", "ticdc"),
    ("tiflow", "ticdc"),
    ("twmb/franz-go", "franz-go"),
    ("weiboad/kafka-php", "kafka-php"),
    ("winlogbeat", "beats"),
    ("zendesk/maxwell", "maxwell"),
];

/// Pairs of a package and the client that it is built on. Unlike [`PACKAGE_ALIASES`], these
/// packages have their own version numbers.
pub(super) const FRAMEWORK_PACKAGES: &[(&str, &str)] = &[
    ("@nestjs/microservices", "kafkajs"),
    ("karafka", "rdkafka-ruby"),
    ("logstash-output-kafka", "logstash"),
    ("nestjs", "kafkajs"),
    ("waterdrop", "rdkafka-ruby"),
];

/// Pairs of a client that has two version numberings and a text that says which one its rows use.
/// The text is printed after "the versions are".
const NUMBERINGS: &[(&str, &str)] = &[
    ("java", APACHE_KAFKA_NUMBERING),
    ("kafka-streams", APACHE_KAFKA_NUMBERING),
    ("kafka-connect", APACHE_KAFKA_NUMBERING),
    ("mirrormaker", APACHE_KAFKA_NUMBERING),
    ("flink", "Flink's below 3.0, and its Kafka connector's from 3.0"),
    ("logstash", "Logstash's below 10.0, and its Kafka plugin's from 10.0"),
    ("ksqldb", "ksqlDB's own below 1.0, and Confluent Platform's from 4.1"),
    ("fluentd", "those of fluent-plugin-kafka, not Fluentd's"),
    ("redpanda-connect", "Benthos's, which Redpanda Connect continues"),
    ("faust", "those of faust-streaming"),
    ("pandaproxy", "Redpanda's"),
];
const APACHE_KAFKA_NUMBERING: &str =
    "Apache Kafka's, not Confluent Platform's: Confluent's 7.6 is Kafka 3.6";

/// The clients whose first version number says nothing about how much has changed: it is a year, or
/// it can be that of the product around the client, such as Confluent Platform or Fluentd.
const WITHOUT_MAJOR_VERSIONS: &[&str] = &[
    "cockroachdb",
    "fluentd",
    "java",
    "kafka-connect",
    "kafka-streams",
    "mirrormaker",
    "modern-cpp-kafka",
    "pandaproxy",
    "rpk",
];

/// Returns whether a higher first number in a version of `client` means a new major version.
pub(super) fn has_major_versions(client: &str) -> bool {
    !WITHOUT_MAJOR_VERSIONS.contains(&client)
}

/// Returns the name in [`CLIENTS`] for a client or package name, or `name` itself if it is unknown.
pub(super) fn canonical_client_name(name: &str) -> &str {
    look_up(PACKAGE_ALIASES, name)
        .or_else(|| look_up(FRAMEWORK_PACKAGES, name))
        .or_else(|| CLIENTS.iter().map(|row| row.name).find(|known| is_same_name(known, name)))
        .unwrap_or(name)
}

/// Returns whether `package` is a framework whose version numbers are unrelated to its client's.
pub(super) fn has_own_versions(package: &str) -> bool {
    look_up(FRAMEWORK_PACKAGES, package).is_some()
}

/// Returns which version numbering a client's rows use, or `None` if the client has only one.
pub(super) fn numbering(client: &str) -> Option<&'static str> {
    look_up(NUMBERINGS, client)
}

/// Returns the value for `name` in a table of pairs, comparing names with [`is_same_name`].
pub(super) fn look_up(table: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    table.iter().find(|(key, _)| is_same_name(key, name)).map(|(_, value)| *value)
}

/// Compares two names, ignoring ASCII case and treating `_` as `-`, because people write `KafkaJS`
/// and `kafka_python`.
fn is_same_name(left: &str, right: &str) -> bool {
    let normalize = |byte: u8| if byte == b'_' { b'-' } else { byte.to_ascii_lowercase() };
    left.len() == right.len() && left.bytes().map(normalize).eq(right.bytes().map(normalize))
}
