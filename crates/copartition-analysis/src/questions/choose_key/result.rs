//! The result types of `choose-key`, which serialize to its JSON document.

use serde::Serialize;

use super::value_shapes::{AmountLikelihood, MadeFrom};
use crate::key::ShownKey;

/// The result of `choose-key`: a comparison of fields, or combinations of fields, as the key.
///
/// All record counts are weighted: a row with weight 5 counts as five records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyChoice {
    /// The version of the JSON format.
    pub schema: u32,
    /// The topic's partition count.
    pub partitions: u32,
    /// The partitioner whose load was rated.
    pub partitioner: &'static str,
    /// The total number of records.
    pub records: u64,
    /// The field that identifies what must stay in order, such as a customer. Null if none was
    /// specified or detected.
    pub entity: Option<String>,
    /// Whether the entity was guessed, as the field that determines the most other fields.
    pub entity_assumed: bool,
    /// The candidate keys, best first.
    pub keys: Vec<PossibleKey>,
    /// The number of fields that are omitted because other fields make better keys.
    pub left_out: usize,
    /// The number of values in fields that were not compared, because the events have more than 200
    /// fields, or because the first events lack the field. Absent if all fields were compared.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ignored_values: Option<u64>,
    /// The number of entities from which split_entities is estimated. Absent if all entities were
    /// checked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sampled_entities: Option<usize>,
}

/// A candidate key, made of one or more fields. `key` is its most frequent value.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PossibleKey {
    /// The names of the fields. The key is their values, joined with colons.
    pub fields: Vec<String>,
    /// The rating of the candidate.
    pub verdict: KeyVerdict,
    /// The reason for the verdict, in one sentence.
    pub sentence: String,
    /// The most frequent key.
    #[serde(flatten)]
    pub busiest_key: ShownKey,
    /// The most frequent key's share of all records, from 0 to 1; a lower bound unless keys_exact
    /// is true.
    #[serde(rename = "heaviest_share")]
    pub busiest_key_share: f64,
    /// The number of distinct keys. It is an estimate unless keys_exact is true.
    pub distinct_keys: u64,
    /// Whether every distinct key was counted. If not, records_per_key is an estimate too, and key
    /// is the most frequent value that was found.
    pub keys_exact: bool,
    /// The average number of records per distinct key; null if no record has a key.
    pub records_per_key: Option<f64>,
    /// The record count of the fullest partition divided by the average, so 1 means an even load.
    /// Null if no record has a key.
    pub skew: Option<f64>,
    /// The largest partition count at which the most frequent key has no more records than an
    /// average partition; a lower bound unless keys_exact is true.
    #[serde(rename = "most_partitions")]
    pub max_balanced_partitions: u64,
    /// The number of records in which one of the fields is missing or empty.
    pub null_key_records: u64,
    /// How the values depend on time; null if they do not.
    #[serde(rename = "made_from")]
    pub time_dependence: Option<MadeFrom>,
    /// Of the entities that have several records, the share (from 0 to 1) that would get several
    /// keys. Null if no entity has several records. It is an estimate if the result has
    /// sampled_entities.
    pub split_entities: Option<f64>,
    /// The range of the partitions' loads in words, if one partition would be nearly idle.
    #[serde(skip)]
    pub(super) idle_load: Option<String>,
    /// The highest likelihood that one of the fields holds amounts, such as prices.
    #[serde(skip)]
    pub(super) amount_likelihood: AmountLikelihood,
    /// Whether one of the fields holds ids that are written as floats, such as `5000.0`.
    #[serde(skip)]
    pub(super) has_float_ids: bool,
    /// Whether some of those ids are too long to be versions.
    #[serde(skip)]
    pub(super) has_long_float_ids: bool,
    /// The column indexes of the fields in the table of events.
    #[serde(skip)]
    pub(super) columns: Vec<usize>,
}

/// The rating of a candidate key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum KeyVerdict {
    /// The key has many values, spreads the load evenly, and keeps related records together.
    Good,
    /// The key works, but has a drawback.
    Fair,
    /// The key overloads a partition, or does not keep related records in order.
    Poor,
}

impl KeyVerdict {
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Good => "good",
            Self::Fair => "fair",
            Self::Poor => "poor",
        }
    }
}
