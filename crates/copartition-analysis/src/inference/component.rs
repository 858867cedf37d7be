//! One [component](crate#glossary) of an inference, with its candidate rules.
//!
//! For example, a topic that Java wrote with 6 partitions and later with 12 has two components.
//!
//! In the public API and in JSON, a component is called a *part* (`Part`). The doc comments of the
//! serialized types use that word, because the JSON reference is generated from them. A *key part*,
//! such as the tenant in `tenant:order`, is unrelated.

use std::collections::BTreeMap;

use copartition::{PartitionCount, Rule, Usage};
use serde::Serialize;

use super::log_spans::LogSpan;
use crate::answer::as_json;
use crate::clients::{rule_usage, serialize_rule_with_clients};
use crate::key::{HashedForm, Hypothesis};
use crate::observed::{Activity, Span};

/// The records of a topic that one rule explains with one partition count. A topic has several
/// parts if several partitioners wrote it, or if its partition count changed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Part {
    /// The partition count with which the rule fits.
    #[serde(rename = "partitions", serialize_with = "as_json::count")]
    #[cfg_attr(feature = "schema", schemars(with = "u32"))]
    pub partition_count: PartitionCount,
    /// Which bytes were hashed: the whole key, or a form of it.
    #[serde(rename = "hashed")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed_form: HashedForm,
    /// The number of records in this part. In a mixture this is an estimate, because some records
    /// fit several parts.
    pub records: u64,
    /// This part's fraction of the keyed records, from 0 to 1.
    pub share: f64,
    /// The time of this part's first record in milliseconds since 1970, if it began after the other
    /// parts; null if it was written from the start, or if the input has no timestamps.
    pub since: Option<i64>,
    /// The time of this part's last record in milliseconds since 1970, if other parts were written
    /// clearly later; otherwise null. Its producer may still come back.
    pub until: Option<i64>,
    /// The rules that explain this part, the most common first; more than one if these keys cannot
    /// decide between them.
    pub candidates: Vec<CandidateRule>,
    /// The number of this part's records with each label.
    pub labels: BTreeMap<String, u64>,
    /// The offset range, per partition, of the records that no other part explains; empty if the
    /// input has neither offsets nor timestamps.
    pub spans: Vec<LogSpan>,
    /// When the records that only this part explains were written. Set only in a mixture.
    #[serde(skip)]
    pub(crate) activity: Option<Activity>,
}

impl Part {
    /// Returns the most common of the rules that explain this component.
    pub(crate) fn rule(&self) -> Option<&'static Rule> {
        self.candidates.first().map(|candidate| candidate.rule)
    }

    /// Returns how this component's producers compute partitions.
    pub(crate) fn hypothesis(&self) -> Option<Hypothesis> {
        let (form, partition_count) = (self.hashed_form, self.partition_count);
        Some(Hypothesis { rule: self.rule()?, form, partition_count })
    }

    /// Returns the component's rule in the form in which records are checked against it.
    pub(crate) fn to_proposal(&self) -> Option<Hypothesis> {
        self.hypothesis().map(Hypothesis::to_proposal)
    }

    /// Returns whether this component's producers send `key` to `partition`.
    pub(crate) fn explains(&self, key: &[u8], partition: u32) -> bool {
        self.hypothesis().is_some_and(|hypothesis| hypothesis.partition(key) == Some(partition))
    }

    /// Returns whether both components have the same rule and hashed form, with any partition
    /// count.
    pub(crate) fn has_same_partitioner(&self, other: &Self) -> bool {
        self.hashed_form == other.hashed_form
            && self.rule().map(Rule::name) == other.rule().map(Rule::name)
    }

    /// Returns whether `rule` is this component's most common rule.
    pub(super) fn has_rule(&self, rule: &Rule) -> bool {
        self.rule().is_some_and(|own| own.name() == rule.name())
    }

    /// Returns when the records that only this component of a mixture explains were written.
    pub(crate) fn period(&self) -> Option<Span> {
        self.activity.map(|activity| activity.period)
    }
}

/// A rule that explains the keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CandidateRule {
    /// The rule. If several rules are equivalent for keys like these, this is the most common one.
    #[serde(flatten, serialize_with = "serialize_rule_with_clients")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::clients::RuleAndClients"))]
    pub rule: &'static Rule,
    /// Other rules that give the same partitions for keys like these.
    #[serde(rename = "same_here")]
    pub equivalent_rules: Vec<SameRule>,
}

impl CandidateRule {
    /// Returns the most common way in which clients use the rule, or `None` if no client is known.
    pub fn usage(&self) -> Option<Usage> {
        rule_usage(self.rule)
    }

    /// Returns whether another client's default rule agrees with this rule for every possible key,
    /// but only with the current partition count.
    pub(super) fn has_equivalent_default(&self) -> bool {
        self.equivalent_rules
            .iter()
            .any(|equivalent| equivalent.diverging_count.is_some() && equivalent.is_default())
    }
}

/// A rule that gives the same partitions as a candidate rule for keys like the topic's.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SameRule {
    /// The equivalent rule.
    #[serde(serialize_with = "as_json::rule")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub rule: &'static Rule,
    /// A partition count at which the two rules differ, if they agree for every possible key with
    /// the current count; null if other keys would tell them apart.
    #[serde(rename = "part_at", serialize_with = "as_json::optional_count")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<u32>"))]
    pub diverging_count: Option<PartitionCount>,
}

impl SameRule {
    /// Returns whether the rule is a current client's default.
    pub(super) fn is_default(&self) -> bool {
        rule_usage(self.rule) == Some(Usage::Default)
    }
}
