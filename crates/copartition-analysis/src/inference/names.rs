//! Names a rule, or a part of the records, by its most common clients.

use copartition::{Rule, Usage};

use super::{HashedForm, Part};
use crate::clients::clients_of;

impl Part {
    /// The same as [`Self::who`], and which bytes were hashed if these are not the key's own.
    pub(crate) fn who_by_what(&self) -> String {
        match self.form {
            HashedForm::Itself => self.who(),
            form => format!("{} by {}", self.who(), form.words()),
        }
    }

    /// Names the most common candidates, each by its most common client.
    pub fn who(&self) -> String {
        const MOST: usize = 3;
        let names = self.candidates.iter().take(MOST).map(|candidate| rule_name(candidate.rule));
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
pub(crate) fn rule_name(rule: &Rule) -> String {
    match clients_of(rule).first() {
        Some(client) if client.usage == Usage::Default => {
            format!("{} ({})", client.name, rule.name())
        }
        Some(client) if client.usage != Usage::Port => {
            format!("{} ({})", client.partitioner, rule.name())
        }
        _ => format!("a hand-made {}", rule.name()),
    }
}
