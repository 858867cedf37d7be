//! Whether a setting that is not understood may choose the partitioner.

use super::setting::Setting;

/// Words that are about a topic, a consumer, a broker or a database, and never choose a record's partition.
const HARMLESS: [&str; 18] = [
    "partitions",
    "partition.assignment",
    "partition.assignor",
    "partition.count",
    "partition.discovery",
    "partition.eof",
    "partition.event",
    "partition.fetch",
    "partition.info",
    "partition.root",
    "partition.verification",
    "partition.wait",
    "partitioned",
    "per.partition",
    "confluent.balancer",
    "group.balancers",
    "load.balancer",
    "loadbalancer",
];

/// Returns why a setting may choose the partitioner; `None` if nothing suggests it.
pub(super) fn why_suspect(setting: &Setting<'_>) -> Option<&'static str> {
    let name = words(setting.name());
    let rest = HARMLESS.iter().fold(name.clone(), |it, word| it.replace(&format!(".{word}."), "."));
    if rest.contains("partit") || rest.contains("balancer") {
        return Some("unknown setting; its name suggests that it affects partitioning");
    }
    // A value can name a partitioner too: in the options of a JVM, or as a transform of Connect.
    let value = setting.value().to_ascii_lowercase();
    let is_class = name.ends_with(".type.") || name.ends_with(".class.");
    (value.contains("partitioner") || is_class && value.contains("partition"))
        .then_some("unknown setting; its value suggests that it affects partitioning")
}

/// The words of a name in lower case, each between dots, whatever separated them.
pub(super) fn words(name: &str) -> String {
    let mut words = String::from(".");
    let mut before = '.';
    for c in name.chars() {
        if before.is_ascii_lowercase() && c.is_ascii_uppercase() {
            words.push('.');
        }
        words.push(if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '.' });
        before = c;
    }
    words + "."
}
