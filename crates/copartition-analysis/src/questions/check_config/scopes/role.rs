//! Infers from the levels of a setting's name which kind of client the setting configures.
//!
//! `ConsumerConfig.Partitioner` and `DeadLetter.Producer.Partitioner` both name a partitioner, but
//! neither affects the producer of the application's records. `Kafka.Partitioner` does.

use super::super::result::Effect;
use super::name_level::NameLevel;

/// The kind of client that a setting configures.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in super::super) enum Role {
    /// The producer of the application's records, or all clients of a program.
    Producer,
    /// A consumer or an admin client.
    Reader,
    /// The producer of Debezium's schema history.
    SchemaHistory,
    /// The producer of dead letters.
    DeadLetters,
    /// No client for the application's records: logging, metrics, templates or Kubernetes metadata.
    Other,
}

/// The levels whose children are producers with user-chosen names, as in `bindings.orders`.
pub(super) const PRODUCER_COLLECTIONS: [&str; 3] = ["bindings", "outgoing", "producers"];

/// The levels whose children also have user-chosen names, but may be unrelated to Kafka.
const OTHER_COLLECTIONS: [&str; 6] =
    ["binders", "connectors", "exporters", "outputs", "sinks", "transforms"];

/// The head nouns of levels that configure a consumer or an admin client. A level's head noun is
/// its last meaningful word, such as `consumer` in `OrderConsumerConfig`.
const READER_NOUNS: [&str; 5] = ["admin", "adminclient", "consumer", "consumers", "listener"];

/// The levels under which frameworks and tools configure their inputs.
const INPUT_LEVELS: [&str; 6] = ["incoming", "input", "inputs", "receivers", "signal", "sources"];

/// The levels that configure clients for logging, metrics or other internal data.
const AUXILIARY_LEVELS: [&str; 6] =
    ["interceptor", "kafkastore", "log4j", "logger", "logging", "reporter"];

impl Role {
    /// Infers the role from `parent_levels`, which are all levels of a name except the last.
    ///
    /// An inner level overrides an outer one, so `OrderConsumer.Producer` configures a producer.
    /// Without any indication, the role is [`Role::Producer`].
    pub(super) fn from_levels(parent_levels: &[NameLevel]) -> Self {
        let mut role = Self::Producer;
        let mut previous = &NameLevel::new("");
        for level in parent_levels {
            role = Self::from_level(level, previous).unwrap_or(role);
            // These roles have producers of their own, so an inner `producer` level changes
            // nothing.
            if matches!(role, Self::SchemaHistory | Self::DeadLetters | Self::Other) {
                break;
            }
            previous = level;
        }
        role
    }

    /// Returns the role that `level` indicates after the level `previous`, if it indicates one.
    fn from_level(level: &NameLevel, previous: &NameLevel) -> Option<Self> {
        // Spring Cloud Stream names the input binding of a function FUNCTION-in-0.
        if previous.is_any(&["bindings"]) && level.has_any_word(&["in", "input"]) {
            return Some(Self::Reader);
        }
        if has_user_named_children(previous) || is_producer_named_admin(level, previous) {
            return None;
        }

        let is_dead_letters = level.has_any_word(&["dlq", "dlt"])
            || level.compact.contains("deadletter")
            || (previous.is_any(&["dead"]) && level.compact.starts_with("letter"));
        let is_schema_history = level.compact.contains("schemahistory")
            || (previous.is_any(&["schema", "database"]) && level.is_any(&["history"]));

        if is_dead_letters {
            Some(Self::DeadLetters)
        } else if is_schema_history {
            Some(Self::SchemaHistory)
        } else if level.is_any(&AUXILIARY_LEVELS) {
            Some(Self::Other)
        } else if READER_NOUNS.contains(&level.head_noun()) || level.is_any(&INPUT_LEVELS) {
            Some(Self::Reader)
        } else if level.head_noun() == "producer" || level.has_any_word(&["env", "environment"]) {
            // The environment of a service named `order-consumer` may configure a producer too.
            Some(Self::Producer)
        } else {
            None
        }
    }

    /// Returns the effect and the explanation to report for a partitioner setting with this role.
    /// Returns `None` if the role itself gives no reason to report the setting.
    pub(in super::super) const fn partitioner_effect(self) -> Option<(Effect, &'static str)> {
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

/// Returns whether `level` names a producer, as in `producer.admin`. In `producer.adminClient`, and
/// for a service as in `order-producer.admin`, it is an admin client.
fn is_producer_named_admin(level: &NameLevel, previous: &NameLevel) -> bool {
    let is_in_producer_section = previous.head_noun() == "producer" && previous.is_filler();
    is_in_producer_section && level.head_noun() == "admin" && !level.has_any_word(&["client"])
}

/// Returns whether the level after `level` is a name that the user chose. The words in such a name
/// say nothing about its role.
pub(super) fn has_user_named_children(level: &NameLevel) -> bool {
    level.is_any(&PRODUCER_COLLECTIONS) || level.is_any(&OTHER_COLLECTIONS)
}
