//! Recognizes tools that hash something other than the record's key.
//!
//! Change data capture tools and Beats can partition by a database name, a table name or a field.
//! No rule over the key explains such a topic, but the JSON of its keys or values reveals the tool.
//! For example, values with the fields `database`, `table`, `type` and an object in `data` are
//! Maxwell's.

use std::collections::HashSet;

use copartition::{HashedInput, PartitionCount, Partitioner, Placement, client_rows};
use serde::Serialize;
use serde_json::Value;

use super::observation::Observation;
use super::p_value_limits::MAX_P_VALUE;
use super::verdict::Verdict;
use crate::answer::as_json;
use crate::key::{CdcKey, RuleInput};
use crate::observed::ObservedTopic;
use crate::sampling::sample_one_in;

/// The most keys that are parsed to recognize a tool.
const MAX_SAMPLED_KEYS: usize = 64;

/// A tool whose records look like the topic's, and which can hash something other than the key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Tool {
    /// The client's name.
    pub client: &'static str,
    /// What the tool hashes, such as database: with the partitioner that fits, or else with the
    /// tool's usual setting.
    #[serde(serialize_with = "as_json::hashed_input")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed_input: HashedInput,
    /// The tool's setting that chooses what is hashed.
    pub input_setting: Option<&'static str>,
    /// The tool's partitioner that explains every key; null if none does, or if the keys do not
    /// contain what is hashed.
    pub partitioner: Option<&'static str>,
    /// The partitioner that fits, or else the tool's usual partitioner.
    #[serde(skip)]
    pub(super) assumed_partitioner: &'static Partitioner,
}

/// How to recognize one tool's record values.
struct ValueSignature {
    /// The name of the tool's usual partitioner that does not hash the key.
    partitioner: &'static str,
    matches: fn(&Value) -> bool,
}

/// The signatures, in the order in which they are tried. TiCDC comes first, because it also writes
/// the formats of Canal and Debezium.
const VALUE_SIGNATURES: [ValueSignature; 5] = [
    ValueSignature {
        // TiCDC adds `_tidb` to Canal's format, and names itself in Debezium's. `commitTs` with
        // `buildTs` is a format of its own.
        partitioner: "ticdc",
        matches: |value| {
            let connector = connect_payload(value).pointer("/source/connector");
            has_fields(value, &["/_tidb"])
                || has_fields(value, &["/commitTs", "/buildTs"])
                || connector.is_some_and(|name| name == "TiCDC")
        },
    },
    ValueSignature {
        // For example, `{"database":"shop","table":"users","data":[{"id":"7"}]}`. Canal's `data` is
        // an array, so this test must come before Maxwell's, which accepts any `data`.
        partitioner: "canal",
        matches: |value| {
            has_fields(value, &["/database", "/table"])
                && (has_fields(value, &["/data/0"]) || has_fields(value, &["/isDdl"]))
        },
    },
    ValueSignature {
        // For example, `{"database":"shop","table":"users","type":"insert","data":{"id":7}}`.
        partitioner: "maxwell",
        matches: |value| has_fields(value, &["/database", "/table", "/type", "/data"]),
    },
    ValueSignature {
        // For example, `{"op":"c","source":{"connector":"mysql"}}`.
        partitioner: "debezium:partition_routing",
        matches: |value| has_fields(connect_payload(value), &["/source/connector", "/op"]),
    },
    ValueSignature {
        // For example, `{"agent":{"type":"filebeat"}}`.
        partitioner: "beats:fields",
        matches: |value| {
            let agent = value.pointer("/agent/type").and_then(Value::as_str);
            has_fields(value, &["/@metadata/beat"])
                || has_fields(value, &["/@timestamp", "/beat/name"])
                || agent.is_some_and(|name| name.ends_with("beat"))
        },
    },
];

impl Tool {
    /// Looks for a tool, unless the topic has one partition or `verdict` says that a rule or
    /// formula over the keys explains records.
    ///
    /// That leaves the topics with no keys (`NoKeys`), with too few keys to trust a fit (`TooFew`),
    /// whose producer ignores the keys (`Constant`, `RoundRobin`, `KeysIgnored`), or that no known
    /// rule fits (`None`).
    pub(super) fn find(
        verdict: Verdict,
        observed: &ObservedTopic,
        observations: &[&Observation<'_>],
    ) -> Option<Self> {
        let partition_count = observed.partition_count();
        let is_unexplained = matches!(
            verdict,
            Verdict::NoKeys
                | Verdict::TooFew
                | Verdict::Constant
                | Verdict::RoundRobin
                | Verdict::KeysIgnored
                | Verdict::None
        );
        if partition_count.get() == 1 || !is_unexplained {
            return None;
        }

        let usual_name = recognize_by_keys(observations)
            .or_else(|| recognize_by_values(&observed.metadata().first_values))?;
        // A partitioner's name starts with its client's, as in `beats:fields`.
        let client = usual_name.split(':').next()?;
        let fitting = find_fitting_partitioner(client, observations, partition_count);
        let assumed_partitioner = fitting.or(Partitioner::find(usual_name))?;
        // A tool whose input can be the key, such as Debezium, hashes the key unless it is
        // configured otherwise. `TooFew` means that a rule fits every key, although that may be
        // chance. Such a tool probably hashed the key then, so it is not reported.
        if verdict == Verdict::TooFew && assumed_partitioner.hashed_input().can_be_the_key() {
            return None;
        }

        Some(Self {
            client,
            hashed_input: assumed_partitioner.hashed_input(),
            input_setting: assumed_partitioner.input_setting(),
            partitioner: fitting.map(Partitioner::name),
            assumed_partitioner,
        })
    }
}

/// Returns the name of the tool whose key format most of the sampled keys have. That is `maxwell`
/// or `ticdc`, and each is also the name of the tool's usual partitioner.
fn recognize_by_keys(observations: &[&Observation<'_>]) -> Option<&'static str> {
    let interval = observations.len() / MAX_SAMPLED_KEYS + 1;
    let votes: Vec<_> = sample_one_in(interval, observations.iter())
        .map(|observation| Some(CdcKey::parse(observation.key)?.client()))
        .collect();
    find_majority(&votes)
}

/// Returns the usual partitioner's name for the tool whose signature most of the values have.
fn recognize_by_values(values: &[Vec<u8>]) -> Option<&'static str> {
    let recognize = |bytes: &Vec<u8>| {
        let value: Value = serde_json::from_slice(bytes).ok()?;
        let signature = VALUE_SIGNATURES.iter().find(|signature| (signature.matches)(&value))?;
        Some(signature.partitioner)
    };
    let votes: Vec<_> = values.iter().map(recognize).collect();
    find_majority(&votes)
}

/// Returns the name that has more than half of the votes. `None` is a vote for no tool.
fn find_majority(votes: &[Option<&'static str>]) -> Option<&'static str> {
    let count_votes = |name: &str| votes.iter().filter(|vote| **vote == Some(name)).count();
    votes.iter().flatten().copied().find(|name| count_votes(name) * 2 > votes.len())
}

/// Finds the client's partitioner that explains every observation (a key on a partition) from what
/// the key contains.
///
/// For the client's default, one distinct input, such as a single database, is enough. Any other
/// setting must be significant, because one of many settings would fit a single input by chance.
fn find_fitting_partitioner(
    client: &str,
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<&'static Partitioner> {
    for row in client_rows(client).ok()?.filter(|row| row.is_current()) {
        if let Some(partitioner) = row.partitioner()
            && partitioner.input_setting().is_some()
            && let Some(inputs) = count_explained_inputs(partitioner, observations, partition_count)
        {
            let p_value = f64::from(partition_count.get()).powf(-(inputs as f64));
            if p_value <= MAX_P_VALUE || (row.default && inputs > 0) {
                return Some(partitioner);
            }
        }
    }
    None
}

/// Returns the number of distinct inputs that the partitioner hashes for these keys, or `None` if a
/// key lacks the input or is on another partition.
///
/// Only a `RuleInput::Known` input with bytes counts. `Unassigned` is an event that the tool sends
/// to any partition, and is skipped. A null key (`Known(None)`), a key that merely may be the input
/// (`Assumed`) and a key without it (`Missing`) all give `None`.
fn count_explained_inputs(
    partitioner: &'static Partitioner,
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
) -> Option<usize> {
    let mut inputs = HashSet::new();
    for observation in observations {
        let input = match RuleInput::from_key(partitioner, Some(observation.key)) {
            RuleInput::Unassigned => continue,
            RuleInput::Known(Some(input)) => input,
            _ => return None,
        };
        let placement = partitioner.place_input(Some(&input), partition_count);
        if placement != Placement::Partition(observation.partition) {
            return None;
        }
        inputs.insert(input);
    }
    Some(inputs.len())
}

/// Returns whether a JSON value has something at each of the JSON pointers.
fn has_fields(value: &Value, pointers: &[&str]) -> bool {
    pointers.iter().all(|pointer| value.pointer(pointer).is_some())
}

/// Returns the payload of a Kafka Connect envelope, or the value itself if it has no envelope.
fn connect_payload(value: &Value) -> &Value {
    value.get("payload").unwrap_or(value)
}
