//! Clients that are built on Java's producer, and under which names they pass its settings on.

use super::Effect;
use super::setting::Setting;

/// The client, and what must come directly before a setting of Java. With an empty prefix, the name may
/// also stand alone, as in the client's code. Without a list, any prefix is accepted.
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

/// The clients whose version is also that of their Java producer.
const NUMBERED_LIKE_KAFKA: [&str; 3] = ["java", "kafka-streams", "kafka-connect"];

/// The settings of Java that choose its partitioner.
const CHOOSING: [&str; 2] = ["partitioner.class", "partitioner.ignore.keys"];

pub(super) fn is_on_java(client: &str) -> bool {
    FRAMEWORKS.iter().any(|(name, _)| *name == client)
}

/// Returns the version of Java's producer in a client; `None`, the current one, if it is not known.
pub(super) fn java_version<'a>(client: &str, version: Option<&'a str>) -> Option<&'a str> {
    version.filter(|_| NUMBERED_LIKE_KAFKA.contains(&client))
}

/// Whether a client passes Java's setting `known` to its producer, if it is written with this prefix.
pub(super) fn passes(client: &str, prefix: &str, known: &str) -> bool {
    // A single word under any other prefix is the application's own setting.
    let prefixes = match (prefixes(client), known.contains('.')) {
        ([], false) => &["producer.", "override.", "properties.", ""],
        (prefixes, _) => prefixes,
    };
    let fits = |end: &&str| prefix.ends_with(end) && end.is_empty() == prefix.is_empty();
    prefixes.is_empty() || prefixes.iter().any(fits)
}

/// Says why a setting that would choose Java's partitioner may not reach the producer.
pub(super) fn misplaced(client: &str, setting: &Setting<'_>) -> Option<(Effect, String)> {
    let mut choosing = CHOOSING.into_iter().filter(|_| is_on_java(client));
    let (known, prefix) = choosing.find_map(|known| Some((known, setting.prefix(known)?)))?;
    let right = prefixes(client).first().filter(|_| !passes(client, prefix, known))?;
    let text = format!("{client} passes {right}{known} to its producer, but not this name");
    Some((Effect::Unknown, text))
}

fn prefixes(client: &str) -> &'static [&'static str] {
    FRAMEWORKS.iter().find(|(name, _)| *name == client).map_or(&[], |(_, prefixes)| prefixes)
}
