//! The value that inference returns.

use std::collections::BTreeMap;

use copartition::{PartitionCount, Rule, Usage};
use serde::Serialize;

use super::{ByHand, CountChange, DecidingKey, HashedForm, LogSpan, Residual, Tool, Upgrade};
use crate::answer::as_json;
use crate::clients::{rule_usage, serialize_rule_with_clients};
use crate::observed::{Activity, ObservationWindow};

/// Which rules explain which records of a topic. Only this module writes it.
#[derive(Clone, Debug)]
pub(crate) struct Inference {
    pub(crate) verdict: Verdict,
    /// The topic's partition count today.
    pub(crate) partition_count: PartitionCount,
    /// The number of distinct keys, without the empty one.
    pub(crate) key_count: usize,
    pub(crate) split_key_count: usize,
    /// The chance that the fit is a coincidence.
    pub(crate) p_value: f64,
    /// The groups of records that one rule explains, the biggest first.
    pub(crate) components: Vec<Part>,
    /// The share of the keyed records that no part explains.
    pub(crate) unexplained_share: f64,
    /// What these records have in common, if there are parts beside them.
    pub(crate) residual: Residual,
    /// A rule over a part of the key that fits the unexplained records, with too few parts to be sure.
    pub(crate) possible_key_part_rule: Option<&'static Rule>,
    pub(crate) custom_formula: Option<ByHand>,
    pub(crate) upgrade: Option<Upgrade>,
    pub(crate) tool: Option<Tool>,
    /// The changes of the partition count that the records show, the earliest first.
    pub(crate) count_changes: Vec<CountChange>,
    pub(crate) distinguishing_keys: Vec<DecidingKey>,
    /// The number of keyed records with each label.
    pub(crate) records_by_label: BTreeMap<String, u64>,
    /// The partition that all keys are on, if there is only one.
    pub(crate) only_partition: Option<u32>,
    /// Whether the keys are a sample.
    pub(crate) is_sampled: bool,
    /// Whether the shares are those of this sample. A few misplaced records are counted among all records.
    pub(crate) are_shares_sampled: bool,
    /// A partitioner's name and its share, if it placed too few of the records to be a part.
    pub(crate) partial_fit: Option<(String, f64)>,
    pub(crate) observation_window: Option<ObservationWindow>,
    /// Whether compaction has removed the records that tell a growth from a stale partition count.
    pub(crate) is_growth_ambiguous: bool,
}

/// The kind of answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub enum Verdict {
    /// No record has a key of one byte or more.
    NoKeys,
    /// Too few keys: a rule that fits may fit by chance.
    TooFew,
    /// One candidate explains every key.
    One,
    /// Several candidates explain every key. More keys, or another partition count, would decide.
    Several,
    /// One rule explains every key at another partition count than the topic's.
    OtherCount,
    /// One rule explains every key over other bytes than the key's own.
    OtherBytes,
    /// No client, but a formula that people write by hand.
    ByHand,
    /// Several rules together explain the records: several producers, or the partition count changed.
    Mixture,
    /// Keys are ignored: all are on one partition.
    Constant,
    /// Keys are ignored: records of one key go to one partition after the other.
    RoundRobin,
    /// Keys are ignored: records of one key are on many partitions.
    KeysIgnored,
    /// No known rule: explicit partitions, a custom partitioner or other key bytes.
    None,
}

impl Verdict {
    /// Returns the verdict's name, such as `other_count`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::NoKeys => "no_keys",
            Self::TooFew => "too_few",
            Self::One => "one",
            Self::Several => "several",
            Self::OtherCount => "other_count",
            Self::OtherBytes => "other_bytes",
            Self::ByHand => "by_hand",
            Self::Mixture => "mixture",
            Self::Constant => "constant",
            Self::RoundRobin => "round_robin",
            Self::KeysIgnored => "keys_ignored",
            Self::None => "none",
        }
    }
}

/// A part of the records, and what explains it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Part {
    /// The partition count under which it fits.
    #[serde(rename = "partitions", serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub partition_count: PartitionCount,
    /// Which bytes were hashed: the key itself, or a form of it.
    #[serde(rename = "hashed")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed_form: HashedForm,
    /// The records that it explains. For a mixture this is an estimate: some records fit several parts.
    pub records: u64,
    /// Their share of the keyed records, from 0 to 1.
    pub share: f64,
    /// The time of the first of them in milliseconds since 1970, if it began after the others; null if it
    /// wrote from the start, or if the input has no times.
    pub since: Option<i64>,
    /// The time of the last of them in milliseconds since 1970, if the others wrote clearly later; otherwise
    /// null. Its producer may still come back.
    pub until: Option<i64>,
    /// The rules that explain it, the most common first; more than one if these keys cannot decide.
    pub candidates: Vec<CandidateRule>,
    /// The number of these records with each label.
    pub labels: BTreeMap<String, u64>,
    /// Where in the log the records are that only this part explains, by partition; empty without offsets.
    pub spans: Vec<LogSpan>,
    /// When the records were written that only this part explains; `None` if it explains all records.
    #[serde(skip)]
    pub(crate) activity: Option<Activity>,
}

/// A rule that explains the keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CandidateRule {
    /// The rule; if several are the same for keys like these, the most common one.
    #[serde(flatten, serialize_with = "serialize_rule_with_clients")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::clients::RuleAndClients"))]
    pub rule: &'static Rule,
    /// Other rules that are the same for keys like these.
    pub same_here: Vec<SameRule>,
}

/// A rule that gives the same partitions as another one for keys like these.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SameRule {
    /// The rule.
    #[serde(serialize_with = "as_json::rule")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub rule: &'static Rule,
    /// If the two are the same for every key with this partition count: another count with which they
    /// differ. Null if they differ for other keys.
    #[serde(serialize_with = "as_json::optional_count")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<u32>"))]
    pub part_at: Option<PartitionCount>,
}

impl CandidateRule {
    /// Returns the most common way in which the rule is used; `None` where no client is known.
    pub fn usage(&self) -> Option<Usage> {
        rule_usage(self.rule)
    }
}
