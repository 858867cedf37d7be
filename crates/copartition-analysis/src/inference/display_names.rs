//! Names a rule, or a part of the records, by its most common clients.

use copartition::{PARTITIONER_ROWS, Partitioner, Rule, Usage};

use super::{HashedForm, Part};
use crate::clients::{clients_using, common_partitioner_name};
use crate::report::shell_quote;

impl Part {
    /// The same as [`Self::describe_clients`], and which bytes were hashed if these are not the key's own.
    pub(crate) fn describe_clients_and_form(&self) -> String {
        match self.hashed_form {
            HashedForm::WholeKey => self.describe_clients(),
            form => format!("{} by {}", self.describe_clients(), form.description()),
        }
    }

    /// Names the most common candidates, each by its most common client.
    pub fn describe_clients(&self) -> String {
        const MOST: usize = 3;
        let names =
            self.candidates.iter().take(MOST).map(|candidate| describe_rule(candidate.rule));
        let more = self.candidates.len().saturating_sub(MOST);
        let more = (more > 0).then(|| format!("{more} more"));
        let names: Vec<String> = names.chain(more).collect();
        match names.split_last() {
            Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
            _ => names.concat(),
        }
    }
}

/// Names a rule by its most common client: `java (murmur2)`.
pub(crate) fn describe_rule(rule: &'static Rule) -> String {
    match clients_using(rule).first() {
        Some(client) if client.usage == Usage::Default => {
            format!("{} ({})", client.name, rule.name())
        }
        Some(client) if client.usage != Usage::Port => {
            format!("{} ({})", client.partitioner, rule.name())
        }
        None if rule.key_part().is_some() => shell_quote(partitioner_name_for_rule(rule)),
        _ => format!("a hand-made {}", rule.name()),
    }
}

/// Names the partitioner to match for a rule, such as `java` or `java+before=:`.
pub(crate) fn partitioner_name_for_rule(rule: &'static Rule) -> &'static str {
    with_key_part(rule).map_or_else(|| common_partitioner_name(rule), Partitioner::name)
}

/// Returns the only partitioner of a rule over a part of the key.
pub(super) fn with_key_part(rule: &Rule) -> Option<&'static Partitioner> {
    rule.key_part()?;
    PARTITIONER_ROWS.iter().find(|by| by.rule().is_some_and(|it| it.name() == rule.name()))
}

/// Names a rule over a part of the key that fits the unexplained records, without claiming it.
pub(crate) fn describe_possible_key_part(rule: &'static Rule) -> String {
    format!(
        "a producer uses {}, which keeps related keys together and fits the unexplained records",
        describe_rule(rule)
    )
}
