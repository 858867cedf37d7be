//! Messages about tools that have several back ends or modes, each with its own partitioner.
//!
//! A *back end* is the Kafka library or output through which a tool produces records. For example,
//! FastStream can use aiokafka or confluent-kafka.
//!
//! Such a tool's name alone does not determine the partitioner. If several back ends are common, the
//! user must choose one, as in `faststream.kafka`. Otherwise the name implies the usual one, and the
//! user gets a note about that assumption.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::{CLIENTS, Client, ClientName};

/// The clients whose plain name stands for two partitioners, each with the names to choose from.
///
/// Such a name is refused as a partitioner. It still names the client whose settings a user asks for.
const AMBIGUOUS_CLIENTS: &[(&str, &str)] = &[
    (
        "confluent-kafka-javascript",
        "name confluent-kafka-javascript:kafkajs if its configuration has a kafkaJS block that is \
         not empty, or else confluent-kafka-javascript:consistent_random",
    ),
    (
        "redpanda-connect",
        "name redpanda-connect:fnv1a_hash for the output kafka, or redpanda-connect:redpanda for \
         the outputs redpanda and kafka_franz",
    ),
];

/// The two rows of each client in [`AMBIGUOUS_CLIENTS`], as its name, the setting's short name, and
/// the condition under which the client uses that row although no partitioner is configured.
const BACK_END_CONDITIONS: &[(&str, &str, &str)] = &[
    ("confluent-kafka-javascript", "consistent_random", "with no kafkaJS block, or an empty one"),
    ("confluent-kafka-javascript", "kafkajs", "with a kafkaJS block that is not empty"),
    ("redpanda-connect", "fnv1a_hash", "with the output kafka"),
    ("redpanda-connect", "redpanda", "with the output redpanda or kafka_franz"),
];

/// The tools whose plain name implies one back end, each with the note that tells the user so.
const ASSUMPTIONS: &[(&str, &str)] = &[
    (
        "canal",
        "this assumes that canal.mq.partitionHash names columns, and that canal.mq.partitionsNum is \
         the partition count. Without partitionHash, name canal:no_partition_hash",
    ),
    (
        "confluent-kafka-javascript",
        "this assumes that confluent-kafka-javascript has no kafkaJS block in its configuration. With \
         one that is not empty, it matches Java: name confluent-kafka-javascript:kafkajs",
    ),
    ("kafka-rest", KEY_AS_JSON),
    (
        "materialize",
        "this assumes a sink from April 2024 or later. For an older one, name materialize:legacy",
    ),
    (
        "redpanda-connect",
        "this assumes the output kafka. The outputs redpanda and kafka_franz match Java by default: \
         for them, name redpanda-connect:redpanda",
    ),
    ("strimzi-kafka-bridge", KEY_AS_JSON),
];
/// The note for HTTP proxies, whose JSON format changes the key's bytes.
const KEY_AS_JSON: &str = "this assumes the key's bytes as they are in the topic. With the format \
    json, a text gets quotes, and these are part of the key";

impl Client {
    /// If the client's plain name stands for two partitioners and this row is one of them, returns
    /// when the client uses this row, such as `with the output kafka`.
    #[doc(hidden)]
    pub fn back_end_condition(&self) -> Option<&'static str> {
        if !self.is_current() {
            return None;
        }
        BACK_END_CONDITIONS
            .iter()
            .find(|(client, setting, _)| *client == self.name && *setting == self.setting)
            .map(|&(_, _, condition)| condition)
    }
}

/// Returns the note about which back end `name` implies. Returns `None` if the tool is not in
/// [`ASSUMPTIONS`], or if `name` selects a setting explicitly.
pub(super) fn assumption(name: &ClientName<'_>) -> Option<&'static str> {
    if name.setting.is_some() {
        return None;
    }
    ASSUMPTIONS.iter().find(|(tool, _)| *tool == name.client).map(|&(_, note)| note)
}

/// Returns the settings that select one of the two partitioners of `client`, or none if its plain
/// name stands for only one.
pub(super) fn settings(client: &str) -> impl Iterator<Item = &'static str> {
    BACK_END_CONDITIONS.iter().filter(move |row| row.0 == client).map(|&(_, setting, _)| setting)
}

/// Returns the names to choose from, if the plain name of `client` stands for two partitioners.
pub(super) fn choices(client: &str) -> Option<&'static str> {
    AMBIGUOUS_CLIENTS
        .iter()
        .find(|(ambiguous, _)| *ambiguous == client)
        .map(|&(_, choices)| choices)
}

/// Returns an error hint that lists a tool's back ends, if the client table has them under names of
/// the form `TOOL.BACK_END`. For example, the hint for `faststream` includes `faststream.kafka`.
pub(super) fn hint_for_ambiguous_tool(tool: &str) -> Option<String> {
    let defaults = CLIENTS.iter().filter(|row| row.default && row.is_current());
    let is_back_end = |client: &&str| {
        client.split_once('.').is_some_and(|(prefix, _)| prefix.eq_ignore_ascii_case(tool))
    };
    let back_ends: Vec<&str> = defaults.map(|row| row.name).filter(is_back_end).collect();
    if back_ends.is_empty() {
        return None;
    }

    let choices = back_ends.join(" or ");
    Some(format!("its back ends put keys on different partitions: name {choices}"))
}
