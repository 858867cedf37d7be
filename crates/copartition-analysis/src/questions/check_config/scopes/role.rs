//! Which kind of client a setting is for, as the levels of its name say.

use super::super::Effect;
use super::name_level::Level;

/// What a setting is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in super::super) enum Role {
    /// The producer of the records, or all clients of a program.
    Producer,
    /// A consumer or an admin client.
    Reader,
    /// The producer of Debezium's schema history.
    SchemaHistory,
    /// The producer of dead letters.
    DeadLetters,
    /// No client of the user's records: logging, metrics, templates, the metadata of Kubernetes.
    Other,
}

/// The levels whose members are producers, and have names that the user chose.
pub(super) const PRODUCER_LISTS: [&str; 3] = ["bindings", "outgoing", "producers"];
/// The levels whose members also have such names, but may have nothing to do with Kafka.
const OTHER_LISTS: [&str; 6] =
    ["binders", "connectors", "exporters", "outputs", "sinks", "transforms"];

const READERS: [&str; 5] = ["admin", "adminclient", "consumer", "consumers", "listener"];
/// What frameworks and tools call the place where they read.
const INPUTS: [&str; 6] = ["incoming", "input", "inputs", "receivers", "signal", "sources"];
const OTHERS: [&str; 6] = ["interceptor", "kafkastore", "log4j", "logger", "logging", "reporter"];

impl Role {
    /// `outer` are the levels of a setting's name without the last one.
    pub(super) fn from_levels(outer: &[Level]) -> Self {
        let (mut role, mut before) = (Self::Producer, &Level::new(""));
        for level in outer {
            let is_dead = level.has(&["dlq", "dlt"])
                || level.letters.contains("deadletter")
                || before.is(&["dead"]) && level.letters.starts_with("letter");
            let is_history = level.letters.contains("schemahistory")
                || before.is(&["schema", "database"]) && level.is(&["history"]);
            // Spring Cloud Stream names the input of a function FUNCTION-in-0.
            let is_input = before.is(&["bindings"]) && level.has(&["in", "input"]);
            role = match role {
                // Each of these has a producer of its own.
                Self::SchemaHistory | Self::DeadLetters | Self::Other => role,
                _ if is_input => Self::Reader,
                _ if has_named_members(before) => role,
                _ if is_dead => Self::DeadLetters,
                _ if is_history => Self::SchemaHistory,
                _ if level.is(&OTHERS) => Self::Other,
                _ if READERS.contains(&level.noun()) || level.is(&INPUTS) => Self::Reader,
                // A service with a name such as `order-consumer` may have a producer too.
                _ if level.noun() == "producer" || level.has(&["env", "environment"]) => {
                    Self::Producer
                }
                _ => role,
            };
            before = level;
        }
        role
    }

    /// Says what becomes of a setting that would choose a partitioner, if it does not reach the producer
    /// of the records.
    pub(in super::super) const fn effect(self) -> Option<(Effect, &'static str)> {
        match self {
            Self::Reader => Some((Effect::Ignored, "not in the settings of the producer")),
            Self::SchemaHistory => Some((
                Effect::Used,
                "only for the schema history, not for the producer of the records",
            )),
            Self::DeadLetters => {
                Some((Effect::Used, "only for dead letters, not for the producer of the records"))
            }
            Self::Producer | Self::Other => None,
        }
    }
}

/// Whether the next level is a name that the user chose, whose words mean nothing.
pub(super) fn has_named_members(level: &Level) -> bool {
    level.is(&PRODUCER_LISTS) || level.is(&OTHER_LISTS)
}
