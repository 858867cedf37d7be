//! Tools that have several back ends or modes with different partitioners.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::{CLIENTS, parts};

/// Tools whose name stands for one of their back ends, and what to tell who uses the name. Programs
/// rely on these names. A new tool gets a name for each back end instead, as `faststream.kafka` has.
const ASSUMPTIONS: &[(&str, &str)] = &[
    (
        "canal",
        "this assumes that canal.mq.partitionHash names columns, and that canal.mq.partitionsNum is \
         the partition count. Without partitionHash, name canal:no_partition_hash",
    ),
    (
        "confluent-kafka-javascript",
        "this assumes that confluent-kafka-javascript has no kafkaJS block in its configuration. With \
         that block, it matches Java by default: name confluent-kafka-javascript:kafkajs",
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
const KEY_AS_JSON: &str = "this assumes the key's bytes as they are in the topic. With the format \
    json, a text gets quotes, and these are part of the key";

/// Says which back end a name stands for, if its tool has others that put keys on other partitions;
/// `None` also if the name has a setting.
pub(super) fn assumption(name: &str) -> Option<&'static str> {
    let (client, _, None) = parts(name) else { return None };
    ASSUMPTIONS.iter().find(|(tool, _)| *tool == client).map(|&(_, text)| text)
}

/// Asks for the back end, if the name is that of a tool whose clients are named `TOOL.BACK_END`.
pub(super) fn hint_for_ambiguous_tool(name: &str) -> Option<String> {
    let (tool, ..) = parts(name);
    let defaults = CLIENTS.iter().filter(|row| row.default && row.is_current());
    let is_back_end = |client: &&str| {
        client.split_once('.').is_some_and(|(head, _)| head.eq_ignore_ascii_case(tool))
    };
    let back_ends: Vec<&str> = defaults.map(|row| row.name).filter(is_back_end).collect();
    (!back_ends.is_empty()).then(|| {
        format!("its back ends put keys on different partitions: name {}", back_ends.join(" or "))
    })
}
