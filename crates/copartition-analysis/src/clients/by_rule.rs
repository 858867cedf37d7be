//! Finds the clients that use a rule.

use std::sync::LazyLock;

use copartition::{CLIENTS, Client, Partitioner, RULES, Rule, Usage};
use hashbrown::HashMap;
use serde::{Serialize, Serializer};

/// A rule, and the clients that use it.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(crate) struct RuleAndClients {
    /// The rule; the most common one where several give the same partitions for such keys.
    rule: &'static str,
    /// The commonest way in which it is used: default, setting, retired or port; null where no
    /// client is known.
    usage: Option<&'static str>,
    /// The clients that use it, the most common first.
    clients: Vec<RuleClient>,
}

/// A client that has a rule.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct RuleClient {
    /// The client's name.
    client: &'static str,
    /// The setting's short name; null for the default.
    setting: Option<&'static str>,
    /// The client versions for which this is true, in words.
    versions: String,
    /// How the client uses it: default, setting, retired or port.
    usage: &'static str,
    /// The partitioner that it is.
    partitioner: &'static str,
}

pub(crate) fn serialize_rule_with_clients<S: Serializer>(
    rule: &&'static Rule,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let client = |client: &Client| RuleClient {
        client: client.name,
        setting: client.setting_name(),
        versions: client.versions(),
        usage: client.usage.name(),
        partitioner: client.partitioner,
    };
    let clients = clients_using(rule).into_iter().map(client).collect();
    let usage = rule_usage(rule).map(|usage| usage.name());
    RuleAndClients { rule: rule.name(), usage, clients }.serialize(serializer)
}

/// Returns the clients that use a rule, the most common first: defaults of current clients, then
/// settings, retired versions and ports.
pub fn clients_using(rule: &Rule) -> Vec<&'static Client> {
    static BY_RULE: LazyLock<HashMap<&str, Vec<&Client>>> = LazyLock::new(|| {
        let mut clients: Vec<&Client> = CLIENTS.iter().collect();
        clients.sort_by_key(|client| client.usage);
        let mut by_rule: HashMap<_, Vec<_>> = HashMap::new();
        for client in clients {
            if let Some(rule) = client.partitioner().and_then(Partitioner::rule) {
                by_rule.entry(rule.name()).or_default().push(client);
            }
        }
        by_rule
    });
    BY_RULE.get(rule.name()).cloned().unwrap_or_default()
}

/// The rules, the most common first, each with the most common way in which it is used; `None` for one
/// that no client row has. Rules over several values place no key, and are left out. Computed once: the
/// tables never change.
pub(crate) fn ranked_rules() -> &'static [(&'static Rule, Option<Usage>)] {
    static RANKED: LazyLock<Vec<(&Rule, Option<Usage>)>> = LazyLock::new(|| {
        let usage = |rule| clients_using(rule).first().map(|client| client.usage);
        let of_keys = RULES.iter().filter(|rule| rule.separator().is_none());
        let mut rules: Vec<_> = of_keys.map(|rule| (*rule, usage(rule))).collect();
        rules.sort_by_key(|(_, usage)| (usage.is_none(), *usage));
        rules
    });
    &RANKED
}

/// The commonest way in which a rule is used.
pub(crate) fn rule_usage(rule: &Rule) -> Option<Usage> {
    ranked_rules()
        .iter()
        .find(|(ranked, _)| ranked.name() == rule.name())
        .and_then(|(_, usage)| *usage)
}

/// Names the clients that have a rule in the most common way, each once; a port by its code.
pub(crate) fn common_client_names(rule: &Rule) -> Vec<&'static str> {
    let mut names: Vec<&'static str> = Vec::new();
    for client in clients_using(rule).iter().filter(|client| Some(client.usage) == rule_usage(rule))
    {
        let name = if client.usage == Usage::Port { client.written } else { client.name };
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// Names the partitioner of a rule's most common client, or the rule if no client has it.
pub(crate) fn common_partitioner_name(rule: &'static Rule) -> &'static str {
    clients_using(rule).first().map_or(rule.name(), |client| client.partitioner)
}
