//! The frameworks that are built on Java's producer, and the prefixes under which they pass
//! settings on to it.
//!
//! For example, Kafka Connect passes `producer.partitioner.class` to its producer. A plain
//! `partitioner.class` does not reach the producer, and may be a setting of a connector.

use super::setting::Setting;

/// Each client that uses Java's producer, with the prefixes that must directly precede a producer
/// setting. The first prefix is the one that reports recommend.
///
/// The prefix `""` means that the name may also appear without any prefix, as it does in code. An
/// empty list means that any prefix is accepted.
const FRAMEWORKS: &[(&str, &[&str])] = &[
    ("java", &[]),
    ("kafka-streams", &[]),
    ("ksqldb", &[]),
    ("quarkus", &[]),
    ("kafka-connect", &["producer.override.", "producer."]),
    ("debezium", &["producer.override.", "producer."]),
    ("flink", &["properties.", ""]),
    ("spark", &["kafka."]),
    ("beam", &[]),
    ("kafka-rest", &["producer."]),
    ("strimzi-kafka-bridge", &["kafka.producer."]),
    ("spring-kafka", &["properties.", ""]),
    ("spring-cloud-stream", &["configuration.", "properties.", "Properties.", ""]),
];

/// The prefixes that a one-word setting needs if its framework accepts any prefix. Under another
/// prefix, as in `app.partitioner`, the word is the application's own setting.
const ONE_WORD_PREFIXES: &[&str] = &["producer.", "override.", "properties.", ""];

/// The clients whose version number is also the version of their Java producer.
const VERSIONED_LIKE_KAFKA: [&str; 3] = ["java", "kafka-streams", "kafka-connect"];

/// The settings of Java's producer that select its partitioner.
const PARTITIONER_SETTINGS: [&str; 2] = ["partitioner.class", "partitioner.ignore.keys"];

/// Returns whether `client` is the Java client, or a framework built on it.
pub(super) fn uses_java_producer(client: &str) -> bool {
    FRAMEWORKS.iter().any(|(name, _)| *name == client)
}

/// Returns the version of the Java producer in this version of `client`. If that is unknown,
/// returns `None`, which stands for the current version.
pub(super) fn java_version<'a>(client: &str, version: Option<&'a str>) -> Option<&'a str> {
    if VERSIONED_LIKE_KAFKA.contains(&client) { version } else { None }
}

/// Returns whether `client` passes the Java setting `known_name` to its producer when the setting
/// is written with `prefix`. In `producer.partitioner.class`, the prefix is `producer.` and the
/// known name is `partitioner.class`.
pub(super) fn passes_to_producer(client: &str, prefix: &str, known_name: &str) -> bool {
    let mut accepted_prefixes = required_prefixes(client);
    if accepted_prefixes.is_empty() {
        if known_name.contains('.') {
            return true;
        }
        accepted_prefixes = ONE_WORD_PREFIXES;
    }

    accepted_prefixes.iter().any(|accepted| {
        if accepted.is_empty() { prefix.is_empty() } else { prefix.ends_with(accepted) }
    })
}

/// Returns an explanation if `setting` would select Java's partitioner, but has a prefix that
/// `client` does not pass on to its producer.
pub(super) fn describe_wrong_prefix(client: &str, setting: &Setting<'_>) -> Option<String> {
    let recommended_prefix = required_prefixes(client).first()?;
    let (known_name, prefix) = PARTITIONER_SETTINGS
        .into_iter()
        .find_map(|known_name| Some((known_name, setting.prefix_before(known_name)?)))?;
    if passes_to_producer(client, prefix, known_name) {
        return None;
    }
    Some(format!(
        "{client} passes {recommended_prefix}{known_name} to its producer, but not this name"
    ))
}

/// Returns the prefixes of `client` in [`FRAMEWORKS`], or an empty list if it is not listed.
fn required_prefixes(client: &str) -> &'static [&'static str] {
    FRAMEWORKS.iter().find(|(name, _)| *name == client).map_or(&[], |(_, prefixes)| prefixes)
}
