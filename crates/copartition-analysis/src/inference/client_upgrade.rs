//! Finds a client whose own upgrade explains why two rules wrote a topic.

use std::sync::LazyLock;

use copartition::{CLIENTS, Client, Partitioner, Rule};
use serde::Serialize;

use super::Part;
use crate::answer::as_json;
use crate::clients::clients_using;
use crate::key::HashedForm;

/// A client that changed its default from one rule of the topic to another.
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
    /// Finds an upgrade that explains two of the parts.
    pub(super) fn find(parts: &[Part]) -> Option<Self> {
        // `scan` asks for each topic, and going through the catalogue takes longer than judging one.
        static LIKELY: LazyLock<Vec<Upgrade>> = LazyLock::new(|| {
            let upgrades = CLIENTS.iter().filter(|row| row.default).filter_map(Upgrade::to);
            upgrades.filter(Upgrade::is_likely).collect()
        });
        let found = LIKELY.iter().find(|upgrade| {
            let mut olds = parts_of(upgrade.old_rule, parts);
            olds.any(|old| parts_of(upgrade.new_rule, parts).any(|new| may_follow(old, new)))
        });
        found.cloned()
    }

    /// Returns what to tell a reader, as a name and a value.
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

    /// The upgrade that leads to a default, if it changes the rule.
    fn to(new: &'static Client) -> Option<Self> {
        let rule = |row: &Client| row.partitioner().and_then(Partitioner::rule);
        let (old_rule, new_rule) = (rule(new.earlier_default()?)?, rule(new)?);
        let upgrade = Self { client: new.name, version: new.since?, old_rule, new_rule };
        (old_rule.name() != new_rule.name()).then_some(upgrade)
    }

    /// Where more common clients have both rules, two producers are the better guess.
    fn is_likely(&self) -> bool {
        let commonest = |rule| clients_using(rule).first().map(|row| row.name);
        [self.old_rule, self.new_rule].map(commonest).contains(&Some(self.client))
    }
}

fn parts_of<'a>(rule: &'static Rule, parts: &'a [Part]) -> impl Iterator<Item = &'a Part> {
    parts.iter().filter(|part| {
        part.hashed_form == HashedForm::WholeKey
            && part.candidates.first().is_some_and(|first| first.rule.name() == rule.name())
    })
}

/// Whether the times allow that one part is the older: it neither started later nor stopped later.
fn may_follow(old: &Part, new: &Part) -> bool {
    let end = |part: &Part| part.until.unwrap_or(i64::MAX);
    old.since <= new.since && end(old) <= end(new)
}
