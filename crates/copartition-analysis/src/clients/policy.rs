//! Words a [`Policy`] for reports.

use copartition::{Assigner, EmptyKey, Keyed, NullKey};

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
