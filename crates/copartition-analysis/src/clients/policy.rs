//! Words a [`Policy`] for reports.

use copartition::{Assigner, EmptyKey, Keyed, NullKey, Partitioner};

use crate::key::Policy;

/// Returns a policy as reports print it, such as `round robin` for `round_robin`.
pub(crate) fn describe_policy(policy: Policy) -> String {
    match policy {
        Policy::Keyed(Keyed::Caller)
        | Policy::Empty(EmptyKey::Unassigned(Assigner::Caller))
        | Policy::Null(NullKey::Unassigned(Assigner::Caller)) => "chosen by the caller".into(),
        Policy::Null(NullKey::HashedAsEmpty) => "hashed like an empty key".into(),
        _ => {
            policy.to_string().replace("built_in", "built-in").replace('_', " ").replace(':', ", ")
        }
    }
}

/// Returns whether two partitioners send every non-empty key to the same partition. A partitioner
/// that chooses at send time, such as round robin, does not even match itself. Two that always use
/// partition 0 do match.
pub(crate) fn places_keys_equally(left: &Partitioner, right: &Partitioner) -> bool {
    match (left.keyed(), right.keyed()) {
        (Keyed::Rule(left_rule), Keyed::Rule(right_rule)) => {
            left_rule.name() == right_rule.name()
                && left.hashed_input().can_equal(right.hashed_input())
        }
        (Keyed::Partition0, Keyed::Partition0) => true,
        _ => false,
    }
}
