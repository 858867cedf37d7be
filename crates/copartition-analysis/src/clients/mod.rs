//! Looks things up in the core crate's table of Kafka clients, and words the results.
//!
//! A **row** of that table ([`copartition::Client`]) is one setting of one client over a range of
//! versions, with the partitioner that it selects.
//!
//! | module | job |
//! |---|---|
//! | `catalogue` | the `clients` command, which lists the table |
//! | `settings` | the `settings` command, which makes one client match a target partitioner |
//! | `by_rule` | finds the clients that use a rule |
//! | `fix` | finds the settings for all likely clients of a rule |
//! | `skew_causes` | names the clients that put many records on one partition |
//! | `recipe` | has code for the client APIs without a drop-in line |
//! | `policy`, `snippet` | word key policies, and show code to paste |

mod by_rule;
mod catalogue;
mod fix;
mod policy;
mod recipe;
mod settings;
mod skew_causes;
mod snippet;

#[cfg(feature = "schema")]
pub(crate) use self::by_rule::RuleAndClients;
pub use self::by_rule::clients_using;
pub(crate) use self::by_rule::{
    common_client_names, common_partitioner_name, ranked_rules, rule_usage,
    serialize_rule_with_clients,
};
pub use self::catalogue::{ClientSetting, Clients, PartitionerNames, list_clients};
pub(crate) use self::fix::likely_client_name;
pub use self::fix::{Fix, RemedySetting};
pub(crate) use self::policy::{describe_policy, places_keys_equally};
pub use self::settings::{PolicyDifference, Settings, find_matching_settings};
pub(crate) use self::settings::{format_since_version, partition_key_condition};
pub(crate) use self::skew_causes::{
    EMPTY_KEYS_HINT, SkewExplanation, explain_constant_partition, explain_empty_key_skew,
    explain_null_key_skew, explain_other_null_key_skew,
};
pub(crate) use self::snippet::{add_setting, add_snippets};

/// The sentence that accompanies all advice to change a producer's partitioner. Such a change also
/// moves the keys of the producer's healthy topics.
pub(crate) const OTHER_TOPICS_WARNING: &str = "A producer's partitioner applies to all its topics: \
    if it writes others, use a per-topic partitioner (docs/drop-in/README.md) or a second producer \
    for this topic.";

/// The short form of [`OTHER_TOPICS_WARNING`].
pub(crate) const OTHER_TOPICS_SUMMARY: &str = "the fix also moves the keys of a producer's other \
    topics: if it has any, use a per-topic partitioner or a second producer";

/// Returns [`OTHER_TOPICS_WARNING`] as a report's fact, which has no capital and no period.
pub(crate) fn other_topics_fact() -> (&'static str, String) {
    let mut text = OTHER_TOPICS_WARNING.trim_end_matches('.').to_string();
    if let Some(initial) = text.get_mut(..1) {
        initial.make_ascii_lowercase();
    }
    ("note", text)
}
