//! Recognizes a tool that does not hash the record's key, by the shape of its records.

use std::collections::HashSet;

use copartition::{PartitionCount, Partitioner, Placement, client_rows};
use serde::Serialize;
use serde_json::Value;

use super::{Inference, MAX_P_VALUE, Pair, Verdict};
use crate::key::{CdcKey, RuleInput, describe_hashed_input};
use crate::observed::ObservedTopic;

/// A tool whose records look like the topic's, and which can hash something else than the key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Tool {
    /// The client's name.
    pub client: &'static str,
    /// What it hashes, such as database: with the partitioner that fits, or else with its usual setting.
    pub hashed_input: &'static str,
    /// The tool's setting that chooses this.
    pub input_setting: Option<&'static str>,
    /// The tool's partitioner that puts every key where it is; null if none does, or if the keys do not
    /// contain what is hashed.
    pub partitioner: Option<&'static str>,
    #[serde(skip)]
    by: &'static Partitioner,
}

type HasShape = fn(&Value) -> bool;

/// Each tool's usual partitioner that does not hash the key, and how the tool's values look. TiCDC is
/// first, because it also writes the formats of Canal and Debezium.
const SHAPES: [(&str, HasShape); 5] = [
    ("ticdc", |it| {
        has(it, &["/_tidb"])
            || has(it, &["/commitTs", "/buildTs"])
            || payload(it).pointer("/source/connector").is_some_and(|name| name == "TiCDC")
    }),
    ("canal", |it| {
        has(it, &["/database", "/table"]) && (has(it, &["/data/0"]) || has(it, &["/isDdl"]))
    }),
    ("maxwell", |it| has(it, &["/database", "/table", "/type", "/data"])),
    ("debezium:partition_routing", |it| has(payload(it), &["/source/connector", "/op"])),
    ("beats:fields", |it| {
        let agent = it.pointer("/agent/type").and_then(Value::as_str);
        has(it, &["/@metadata/beat"])
            || has(it, &["/@timestamp", "/beat/name"])
            || agent.is_some_and(|name| name.ends_with("beat"))
    }),
];

/// So many keys are enough to see their shape.
const ASKED_KEYS: usize = 64;

impl Tool {
    /// Looks for the tool if no rule over the keys explains the topic.
    pub(super) fn find(
        found: &Inference,
        observed: &ObservedTopic,
        pairs: &[&Pair<'_>],
    ) -> Option<Self> {
        use Verdict::{Constant, KeysIgnored, NoKeys, RoundRobin, TooFew};
        let n = found.partition_count;
        let is_open = [NoKeys, TooFew, Constant, RoundRobin, KeysIgnored, Verdict::None];
        if n.get() == 1 || !is_open.contains(&found.verdict) {
            return None;
        }
        let name = of_keys(pairs).or_else(|| of_values(&observed.metadata().first_values))?;
        let client = name.split(':').next()?;
        let fit = fit(client, pairs, n);
        let by = fit.or(Partitioner::find(name))?;
        // These tools hash the key unless they are told otherwise, and some rule fits it.
        if found.verdict == TooFew && by.hashed_input().can_be_the_key() {
            return None;
        }
        Some(Self {
            client,
            hashed_input: by.hashed_input().name(),
            input_setting: by.input_setting(),
            partitioner: fit.map(Partitioner::name),
            by,
        })
    }

    /// Says what it hashes, in words.
    pub(crate) fn describe_hashed_input(&self) -> String {
        describe_hashed_input(self.by).to_string()
    }

    /// Names the setting that chooses what the tool hashes. A tool's user cannot change more than that.
    pub(crate) fn setting_hint(&self) -> Option<String> {
        Some(format!("if it is {}, {} chooses what it hashes", self.client, self.input_setting?))
    }

    /// Returns the answer in one sentence, given that of the keys alone.
    pub(crate) fn describe(&self, found: &Inference, of_keys: &str) -> String {
        let (client, hashed) = (self.client, self.describe_hashed_input());
        if let Some(name) = self.partitioner {
            return format!("placed like {name}, which hashes {hashed}, not the record's key");
        }
        let also = if client == "canal" { " (or of ticdc, with canal-json)" } else { "" };
        let tool = format!(
            "the records look like those of {client}{also}, which can hash {hashed} instead of the key"
        );
        match found.may_hash_hidden_input() {
            true => format!("cannot tell by the keys: {tool}"),
            false => format!("{of_keys}; {tool}"),
        }
    }
}

impl Inference {
    /// Whether a tool may have hashed something that the keys do not show. Split keys are a fault
    /// whichever tool wrote them.
    pub(crate) fn may_hash_hidden_input(&self) -> bool {
        let is_open = matches!(self.verdict, Verdict::NoKeys | Verdict::TooFew | Verdict::None);
        self.tool.as_ref().is_some_and(|tool| tool.partitioner.is_none())
            && is_open
            && self.split_key_count == 0
    }
}

fn of_keys(pairs: &[&Pair<'_>]) -> Option<&'static str> {
    let asked = pairs.iter().step_by(pairs.len() / ASKED_KEYS + 1);
    of_most(&asked.map(|pair| Some(CdcKey::parse(pair.key)?.client())).collect::<Vec<_>>())
}

fn of_values(values: &[Vec<u8>]) -> Option<&'static str> {
    let shape = |value: &Vec<u8>| {
        let value: Value = serde_json::from_slice(value).ok()?;
        SHAPES.iter().find(|(_, is_its)| is_its(&value)).map(|(name, _)| *name)
    };
    of_most(&values.iter().map(shape).collect::<Vec<_>>())
}

/// Returns the name that more than half of the records have.
fn of_most(names: &[Option<&'static str>]) -> Option<&'static str> {
    let count = |name: &str| names.iter().filter(|other| **other == Some(name)).count();
    names.iter().flatten().copied().find(|name| count(name) * 2 > names.len())
}

/// Finds the client's partitioner that explains every key by what the key contains. One database is
/// enough for the default, but with many settings one would fit it by chance.
fn fit(client: &str, pairs: &[&Pair<'_>], n: PartitionCount) -> Option<&'static Partitioner> {
    let mut rows = client_rows(client).ok()?.filter(|row| row.is_current());
    rows.find_map(|row| {
        let (by, mut inputs) = (row.partitioner()?, HashSet::new());
        by.input_setting()?;
        for pair in pairs {
            match RuleInput::from_key(by, Some(pair.key)) {
                RuleInput::Unassigned => {}
                RuleInput::Known(Some(input))
                    if by.place(Some(&input), n) == Placement::Partition(pair.partition) =>
                {
                    inputs.insert(input);
                }
                _ => return None,
            }
        }
        let chance = f64::from(n.get()).powf(-(inputs.len() as f64));
        (chance <= MAX_P_VALUE || row.default && !inputs.is_empty()).then_some(by)
    })
}

fn has(value: &Value, paths: &[&str]) -> bool {
    paths.iter().all(|path| value.pointer(path).is_some())
}

/// Kafka Connect can put a value into an envelope, beside its schema.
fn payload(value: &Value) -> &Value {
    value.get("payload").unwrap_or(value)
}
