//! One type for the core crate's policies for non-empty, empty and null keys.

use std::fmt;

use copartition::{Assigner, EmptyKey, Keyed, NullKey};
use serde::{Serialize, Serializer};

use crate::names::string_schema;

/// What a partitioner does with one class of keys. It is displayed and serialized as its name, such
/// as `hashed` or `round_robin`, and policies with the same name are equal.
#[derive(Clone, Copy, Debug)]
pub enum Policy {
    /// The policy for non-empty keys.
    Keyed(Keyed),
    /// The policy for empty keys.
    Empty(EmptyKey),
    /// The policy for null keys.
    Null(NullKey),
}

impl Policy {
    /// Returns how the client chooses a partition at send time, or `None` if it does not.
    pub(crate) const fn assigner(self) -> Option<Assigner> {
        match self {
            Self::Keyed(Keyed::Caller) => Some(Assigner::Caller),
            Self::Keyed(Keyed::Ignored(assigner))
            | Self::Empty(EmptyKey::Unassigned(assigner))
            | Self::Null(NullKey::Unassigned(assigner)) => Some(assigner),
            _ => None,
        }
    }
}

impl fmt::Display for Policy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Keyed(policy) => policy.fmt(f),
            Self::Empty(policy) => policy.fmt(f),
            Self::Null(policy) => policy.fmt(f),
        }
    }
}

impl PartialEq for Policy {
    fn eq(&self, other: &Self) -> bool {
        self.to_string() == other.to_string()
    }
}

impl Eq for Policy {}

impl Serialize for Policy {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

string_schema!(Policy);
