//! A JSON value that preserves the order of an object's fields.
//!
//! In a key, a different order means different bytes, and so possibly a different partition.

use std::fmt;

use indexmap::IndexMap;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// A JSON value whose objects keep their fields in insertion order, unlike [`Value`].
#[derive(Clone, Deserialize, Serialize)]
#[serde(untagged)]
pub(super) enum OrderedJson {
    Object(IndexMap<String, OrderedJson>),
    Array(Vec<OrderedJson>),
    Scalar(Value),
}

impl OrderedJson {
    /// Converts to a [`Value`], for libraries to which the order of fields does not matter.
    pub(super) fn to_value(&self) -> Value {
        serde_json::to_value(self).unwrap_or_default()
    }
}

/// Writes compact JSON without spaces, as the serializers of Confluent's clients do.
impl fmt::Display for OrderedJson {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}
