//! Helpers for policy names. A *policy* is what a partitioner does with one class of keys
//! (non-empty, empty or null), under the name that it has in JSON, such as `hashed` or
//! `round_robin`.

use copartition::Assigner;

/// Returns a policy's name as reports print it, such as `round robin` for `round_robin`.
pub(crate) fn describe_policy(policy: &str) -> String {
    match policy {
        "caller" => "chosen by the caller".into(),
        "hashed_as_empty" => "hashed like an empty key".into(),
        _ => policy.replace("built_in", "built-in").replace('_', " ").replace(':', ", "),
    }
}

/// Returns whether a policy leaves the choice of the partition to the client at send time, as
/// `sticky` does. The partition of such a record cannot be predicted.
pub(crate) fn is_unassigned_policy(policy: &str) -> bool {
    Assigner::ALL.iter().any(|assigner| assigner.name() == policy)
}
