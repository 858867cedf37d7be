//! The serialized form of an inference, shared by the results of `identify` and `verify`.

use std::collections::BTreeMap;

use copartition::PartitionCount;
use serde::Serialize;

use crate::answer::as_json;
use crate::clients::Fix;
use crate::inference::{ByHand, CountChange, DecidingKey, Inference, Part, Tool, Upgrade, Verdict};

/// The partitioners that explain the partitions of a topic's keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Identification {
    /// The kind of explanation that was found.
    pub verdict: Verdict,
    /// The verdict in one sentence.
    pub sentence: String,
    /// The topic's partition count.
    #[serde(rename = "partitions", serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub partition_count: PartitionCount,
    /// The number of distinct keys. The empty key is excluded, because clients that agree on all
    /// other keys can differ on it.
    pub keys: usize,
    /// How many of these keys are on more than one partition.
    pub split_keys: usize,
    /// True if `keys` and `split_keys` are estimates, because there were too many keys; otherwise
    /// absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keys_estimated: bool,
    /// True if keys were sampled, and the records, shares and times of the parts are estimates, for
    /// example because some records fit several parts; otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub shares_estimated: bool,
    /// The p-value, from 0 to 1: the probability that keys fit a known partitioner this well by
    /// coincidence. It is 0 if the result names no partitioner.
    #[serde(rename = "chance")]
    pub p_value: f64,
    /// The share of the keyed records that no part explains, from 0 to 1.
    pub unexplained_share: f64,
    /// The groups of records that one rule explains each, the largest first. A mixture has several.
    /// Empty if no known partitioner fits.
    #[serde(rename = "parts")]
    pub components: Vec<Part>,
    /// A custom formula that no client uses and that gives the right partitions; null if none was
    /// found. If `parts` is not empty, the formula explains as many keys as they do, and these keys
    /// cannot decide between them unless the formula has a `partitioner`.
    #[serde(rename = "by_hand")]
    pub custom_formula: Option<ByHand>,
    /// A client whose upgrade explains two of the parts, so that it may be the only producer; null
    /// if there is none.
    pub upgrade: Option<Upgrade>,
    /// The tool whose records look like these, if no rule explains the keys themselves; otherwise
    /// absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tool: Option<Tool>,
    /// The settings that make all producers agree. Empty if they already agree, or if their keys
    /// repeat but no key is shared between them.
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
        let inference = inference.clone();

        // A rule over a key part is in `components`, but programs also read it from
        // `custom_formula`.
        let sole_key_part_rule =
            if inference.verdict == Verdict::One { inference.key_part_rule() } else { None };
        Self {
            sentence,
            fixes,
            verdict: inference.verdict,
            partition_count: inference.partition_count,
            keys: inference.key_count,
            split_keys: inference.split_key_count,
            keys_estimated: inference.are_key_counts_estimated,
            shares_estimated: inference.are_shares_estimated,
            p_value: inference.p_value,
            unexplained_share: inference.unexplained_share,
            components: inference.components,
            custom_formula: inference
                .custom_formula
                .or_else(|| ByHand::from_key_part_rule(sole_key_part_rule?)),
            upgrade: inference.upgrade,
            tool: inference.tool,
            changes: inference.count_changes,
            deciding_keys: inference.distinguishing_keys,
            labels: inference.records_by_label,
        }
    }
}
