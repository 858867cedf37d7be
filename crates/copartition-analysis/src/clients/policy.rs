//! What a partitioner does with keys, empty keys and null keys, in words.

use copartition::Assigner;

/// Returns a policy for people, such as `round robin` for `round_robin`.
pub(crate) fn describe_policy(policy: &str) -> String {
    match policy {
        "caller" => "chosen by the caller".into(),
        "hashed_as_empty" => "hashed like an empty key".into(),
        _ => policy.replace("built_in", "built-in").replace('_', " ").replace(':', ", "),
    }
}

/// Returns whether the client chooses a partition when it sends, so that none can be relied on.
pub(crate) fn is_unassigned_policy(policy: &str) -> bool {
    Assigner::ALL.iter().any(|assigner| assigner.name() == policy)
}
