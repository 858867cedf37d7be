//! The members that an inference has in JSON.

use std::collections::BTreeMap;

use copartition::PartitionCount;
use serde::Serialize;

use crate::answer::as_json;
use crate::clients::Fix;
use crate::inference::{ByHand, CountChange, DecidingKey, Inference, Part, Tool, Upgrade, Verdict};

/// Which partitioners explain where keys are.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Identification {
    /// The answer.
    pub verdict: Verdict,
    /// The answer in one sentence.
    pub sentence: String,
    /// The topic's partition count.
    #[serde(rename = "partitions", serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub partition_count: PartitionCount,
    /// The number of distinct keys. Empty keys are left out: clients that agree on all other keys can
    /// differ for them.
    pub keys: usize,
    /// How many of these keys are on more than one partition.
    pub split_keys: usize,
    /// The chance of coincidence, from 0 to 1: how often keys fit a known partitioner that did not place
    /// them. 0 if the answer names none.
    pub chance: f64,
    /// The share of the keyed records that no part explains, from 0 to 1.
    pub unexplained_share: f64,
    /// What explains the records: one part, or the parts of a mixture, the biggest first. Empty if no known
    /// partitioner does.
    pub parts: Vec<Part>,
    /// A formula that no client uses and that gives the right partitions; null if none is found. If there
    /// are parts too, the formula explains as many keys as they do: these keys cannot decide, unless the
    /// formula has a `partitioner`.
    pub by_hand: Option<ByHand>,
    /// A client whose upgrade explains two of the parts, so that it may be the only producer; null if
    /// there is none.
    pub upgrade: Option<Upgrade>,
    /// The tool whose records look like these, if no rule explains the keys themselves; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tool: Option<Tool>,
    /// What to set so that all producers agree; empty if they do, or if their keys repeat and
    /// never meet.
    pub fixes: Vec<Fix>,
    /// The changes of the topic's partition count, the earliest first.
    pub changes: Vec<CountChange>,
    /// Keys that would decide between the candidates; empty unless several fit.
    pub deciding_keys: Vec<DecidingKey>,
    /// The number of keyed records with each label.
    #[serde(skip)]
    pub labels: BTreeMap<String, u64>,
}

impl Identification {
    pub(crate) fn new(inference: &Inference, sentence: String, fixes: Vec<Fix>) -> Self {
        let found = inference.clone();
        let only_rule = found.key_part_rule().filter(|_| found.verdict == Verdict::One);
        Self {
            sentence,
            fixes,
            verdict: found.verdict,
            partition_count: found.partition_count,
            keys: found.key_count,
            split_keys: found.split_key_count,
            chance: found.p_value,
            unexplained_share: found.unexplained_share,
            parts: found.components,
            by_hand: found.custom_formula.or_else(|| ByHand::from_key_part_rule(only_rule?)),
            upgrade: found.upgrade,
            tool: found.tool,
            changes: found.count_changes,
            deciding_keys: found.distinguishing_keys,
            labels: found.records_by_label,
        }
    }
}
