//! The part of `spread`'s result that says how much of the load comes from a few busy keys.
//!
//! `SpreadCounter` computes it, and the evenness check in `key_health` judges it.

use serde::Serialize;

/// How concentrated the load is on a few keys, regardless of which partitions they are on.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyWeight {
    /// The number of equally busy keys that would concentrate the load as much. It is the squared
    /// number of keyed records, divided by the sum of each key's squared record count. It is
    /// an estimate unless keys_exact is true.
    pub effective_keys: f64,
    /// The busiest key's share of all records, from 0 to 1; a lower bound unless keys_exact is
    /// true.
    #[serde(rename = "heaviest_share")]
    pub busiest_key_share: f64,
    /// The number of keys that each have more records than the average partition. Adding partitions
    /// cannot fix that. It is a lower bound unless keys_exact is true.
    #[serde(rename = "keys_above_even")]
    pub keys_above_mean_load: u64,
    /// The largest partition count at which the busiest key has no more records than the average
    /// partition; a lower bound unless keys_exact is true.
    pub most_even_partitions: u64,
}
