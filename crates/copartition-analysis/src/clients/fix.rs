//! Finds settings with which the clients of one rule match another partitioner.

use copartition::{Client, Partitioner, Rule};
use serde::Serialize;

use super::{clients_using, find_matching_settings};
use crate::answer::as_json;
use crate::report::shell_quote;

/// What to set so that clients match another partitioner.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Fix {
    /// The rule by which the clients place keys now.
    #[serde(serialize_with = "as_json::rule")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub rule: &'static Rule,
    /// The partitioner to match.
    #[serde(serialize_with = "as_json::partitioner")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub like: &'static Partitioner,
    /// The settings, for the clients that have the rule by default, or else for those that had it by
    /// default or have a setting for it; the most common first. Empty if no setting does this.
    pub settings: Vec<RemedySetting>,
}

/// A setting, and the clients that have it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RemedySetting {
    /// The setting as it is written.
    pub written: &'static str,
    /// The first version of these clients that has it; an older one must be updated first. Null if all
    /// known versions have it.
    pub since: Option<&'static str>,
    /// What else must be true for the client to match, as the words after "only if"; null if the
    /// setting is enough.
    pub condition: Option<&'static str>,
    /// The clients that take it.
    pub clients: Vec<&'static str>,
}

/// At most this many settings are listed; `copartition settings` prints the others.
const MOST_SETTINGS: usize = 3;

impl Fix {
    /// Finds the settings with which the clients of `rule` match `like`.
    pub(crate) fn new(rule: &'static Rule, like: &'static Partitioner) -> Self {
        let mut found: Vec<RemedySetting> = Vec::new();
        for writer in writers(rule) {
            let Ok(set) = find_matching_settings(&writer.full_name(), like.name()) else {
                continue;
            };
            let (Some(written), since, client) = (set.written, set.since, set.client) else {
                continue;
            };
            let condition = set.condition;
            let is_same = |it: &&mut RemedySetting| {
                (it.written, it.since, it.condition) == (written, since, condition)
            };
            match found.iter_mut().find(is_same) {
                Some(setting) if setting.clients.contains(&client) => {}
                Some(setting) => setting.clients.push(client),
                None => {
                    found.push(RemedySetting { written, since, condition, clients: vec![client] })
                }
            }
        }
        Self { rule, like, settings: found }
    }

    /// Finds the settings with which all producers of a topic match one of them. `rules` are their
    /// rules, the biggest share first. That one stays, unless a setting exists only for matching
    /// another one, such as Java.
    pub(crate) fn unify_rules(rules: &[&'static Rule]) -> Vec<Self> {
        let to_match = |like: &&'static Rule| {
            let partitioner = clients_using(like).first()?.partitioner()?;
            let others = rules.iter().filter(|rule| rule.name() != like.name());
            Some(others.map(|rule| Self::new(rule, partitioner)).collect::<Vec<_>>())
        };
        let mut ways = rules.iter().filter_map(to_match);
        let Some(first) = ways.next() else { return Vec::new() };
        match first.iter().all(Self::covers_most_common_client) {
            true => first,
            false => {
                ways.find(|way| way.iter().all(Self::covers_most_common_client)).unwrap_or(first)
            }
        }
    }

    /// Whether the most common client of the rule has such a setting.
    pub(crate) fn covers_most_common_client(&self) -> bool {
        let first = writers(self.rule).first().map(|row| row.name);
        let mut clients = self.settings.iter().flat_map(|setting| &setting.clients);
        clients.any(|client| Some(*client) == first)
    }

    /// Names the clients to change, by the most common one.
    pub(crate) fn client_name(&self) -> String {
        likely_client_name(self.rule)
    }

    /// Returns the settings to paste, one per line.
    pub(crate) fn setting_lines(&self) -> Vec<String> {
        RemedySetting::lines(&self.settings, &shell_quote(self.like.name()))
    }

    /// Returns the settings to paste, as names and values.
    pub(crate) fn to_facts(&self) -> Vec<(String, String)> {
        let whose = self.client_name();
        RemedySetting::fix_facts(
            &self.settings,
            &format!("the {whose} producers"),
            &whose,
            self.like.name(),
        )
    }
}

impl RemedySetting {
    /// Names the clients, and the first version that has the setting.
    pub(crate) fn describe_clients(&self) -> String {
        let since = self.since.map(|since| format!(", {since} and later"));
        self.clients.join(", ") + &since.unwrap_or_default()
    }

    /// Says what else must be true for the setting to work.
    pub(crate) fn describe_condition(&self) -> Option<String> {
        self.condition.map(|condition| format!("it works only if {condition}"))
    }

    fn lines(settings: &[Self], like: &str) -> Vec<String> {
        let mut lines = Vec::new();
        for set in settings.iter().take(MOST_SETTINGS) {
            lines.push(format!("{}  ({})", set.written, set.describe_clients()));
            lines.extend(set.describe_condition().map(|condition| format!("({condition})")));
        }
        if settings.len() > MOST_SETTINGS {
            lines.push(format!("other clients: copartition settings CLIENT --like {like}"));
        }
        lines
    }

    /// Tells `who` has to set what, ready to be pasted, as names and values. Most of them use `client`.
    pub(crate) fn fix_facts(
        settings: &[Self],
        who: &str,
        client: &str,
        like: &str,
    ) -> Vec<(String, String)> {
        let like = shell_quote(like);
        let mut lines = vec![match settings.is_empty() {
            true => format!(
                "no setting makes {who} match {like}; for what it takes: copartition settings \
                 {client} --like {like}"
            ),
            false => format!("set this in {who}, to match {like}:"),
        }];
        lines.extend(Self::lines(settings, &like));
        let names = std::iter::once("fix").chain(std::iter::repeat(""));
        names.map(Into::into).zip(lines).collect()
    }
}

/// Names the clients that most probably wrote by a rule, by the most common one.
pub(crate) fn likely_client_name(rule: &Rule) -> String {
    writers(rule).first().map_or_else(|| rule.name().into(), |writer| writer.full_name())
}

/// The rows that most probably wrote by a rule: today's defaults, or else earlier ones, or else
/// settings.
fn writers(rule: &Rule) -> Vec<&'static Client> {
    let rank = |row: &Client| (!row.default, !row.is_current());
    let mut writers = clients_using(rule);
    let first = writers.iter().map(|row| rank(row)).min();
    writers.retain(|row| Some(rank(row)) == first);
    writers
}
