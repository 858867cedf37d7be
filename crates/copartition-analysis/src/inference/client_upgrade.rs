//! Finds a client whose upgrade explains why two rules wrote a topic.
//!
//! Some clients changed their default partitioner between versions. A topic with both of those
//! rules may then have a single application whose instances run different versions.
//!
//! The [glossary](crate#glossary) defines *component*.

use std::sync::LazyLock;

use copartition::{CLIENTS, Client, Partitioner, Rule};
use serde::Serialize;

use super::component::Part;
use crate::answer::as_json;
use crate::clients::clients_using;
use crate::key::HashedForm;

/// The upgrades that [`Upgrade::find`] considers. They are cached because `scan` needs them for
/// each topic, and searching the client catalog takes longer than analyzing a topic.
static PLAUSIBLE_UPGRADES: LazyLock<Vec<Upgrade>> = LazyLock::new(|| {
    CLIENTS
        .iter()
        .filter(|client| client.default)
        .filter_map(Upgrade::from_new_default)
        .filter(Upgrade::is_plausible)
        .collect()
});

/// A client that changed its default from one of the topic's rules to another.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Upgrade {
    /// The client's name.
    pub client: &'static str,
    /// The first version with the new rule.
    pub version: &'static str,
    /// The rule of earlier versions.
    #[serde(serialize_with = "as_json::rule")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub old_rule: &'static Rule,
    /// The rule from that version on.
    #[serde(serialize_with = "as_json::rule")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub new_rule: &'static Rule,
}

impl Upgrade {
    /// Finds an upgrade whose old and new rules are two of the components, in a possible order.
    pub(super) fn find(components: &[Part]) -> Option<Self> {
        let with_rule = |rule: &'static Rule| {
            components.iter().filter(move |component| {
                component.hashed_form == HashedForm::WholeKey && component.has_rule(rule)
            })
        };
        let fits = |upgrade: &&Self| {
            with_rule(upgrade.old_rule)
                .any(|old| with_rule(upgrade.new_rule).any(|new| may_precede(old, new)))
        };
        PLAUSIBLE_UPGRADES.iter().find(fits).cloned()
    }

    /// Returns the label and the text that describe the upgrade in a report.
    pub(crate) fn to_fact(&self) -> (&'static str, String) {
        let Self { client, version, old_rule, new_rule } = self;
        let text = format!(
            "{client} uses {} before {version}, and {} from then on. If only {client} writes this \
             topic, upgrade every instance: no other producer has to change",
            old_rule.name(),
            new_rule.name()
        );
        ("upgrade", text)
    }

    /// Returns the upgrade that introduced a client's default, or `None` if it kept the rule.
    fn from_new_default(client: &'static Client) -> Option<Self> {
        let rule_of = |client: &Client| client.partitioner().and_then(Partitioner::rule);
        let old_rule = rule_of(client.earlier_default()?)?;
        let new_rule = rule_of(client)?;
        if old_rule.name() == new_rule.name() {
            return None;
        }
        Some(Self { client: client.name, version: client.since?, old_rule, new_rule })
    }

    /// Returns whether this client is the most common user of at least one of the two rules. If
    /// more common clients use both rules, two different producers are the likelier explanation.
    fn is_plausible(&self) -> bool {
        let most_common_client = |rule| clients_using(rule).first().map(|client| client.name);
        [self.old_rule, self.new_rule].map(most_common_client).contains(&Some(self.client))
    }
}

/// Returns whether `old` can be the older component: it neither began nor ended later than `new`.
fn may_precede(old: &Part, new: &Part) -> bool {
    let end = |component: &Part| component.until.unwrap_or(i64::MAX);
    // `since` is `None` for a component that was written from the start, and `None` is the minimum.
    old.since <= new.since && end(old) <= end(new)
}
