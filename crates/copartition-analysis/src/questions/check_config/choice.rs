//! Finds the setting that wins, if several settings of one producer choose a partitioner.

use copartition::{Client, Partitioner, resolve};

/// The partitioner that a configuration selects. The default value means "cannot tell".
#[derive(Clone, Copy, Default)]
pub(super) struct Decision {
    /// The client's row; `None` where the user's code or an unknown value decides.
    pub(super) row: Option<&'static Client>,
    /// The partitioner; `None` as for `row`.
    pub(super) partitioner: Option<&'static Partitioner>,
}

impl Decision {
    pub(super) fn from_row(row: &'static Client) -> Self {
        Self { row: Some(row), partitioner: row.partitioner() }
    }

    /// Takes a partitioner's name, or that of a client's row.
    pub(super) fn from_name(name: &str) -> Self {
        let Ok(found) = resolve(name) else { return Self::default() };
        let row = found.client.filter(|_| found.partitioner.name() != name);
        Self { row, partitioner: Some(found.partitioner) }
    }

    pub(super) fn name(&self) -> Option<&'static str> {
        self.partitioner.map(Partitioner::name)
    }
}

/// A setting that chooses the partitioner.
pub(super) struct Choice<'a> {
    /// Its name as it was given.
    pub(super) shown: &'a str,
    /// The client's name for it.
    pub(super) known: &'static str,
    /// What comes before that, such as `producer.override.`.
    pub(super) prefix: &'a str,
    /// How closely its name is tied to the producer; `None` for an argument without a prefix.
    pub(super) precedence: Option<usize>,
    /// Whether it is a setting of Java's producer, which is not asked if a framework names the partition.
    pub(super) is_java_setting: bool,
    pub(super) decision: Decision,
}

/// Removes the choices of one producer that others replace: a later one of the same setting, or one that
/// is closer to the producer, as `producer.override.` is. An argument without a prefix replaces all before it.
pub(super) fn remove_overridden(choices: Vec<Choice<'_>>) -> Vec<Choice<'_>> {
    let mut kept: Vec<Choice<'_>> = Vec::new();
    for choice in choices {
        let is_same = |other: &Choice<'_>| other.known == choice.known;
        let is_closer = |other: &Choice<'_>| {
            choice.precedence.is_some() && other.precedence > choice.precedence
        };
        if !kept.iter().any(|other| is_same(other) && is_closer(other)) {
            kept.retain(|other| !is_same(other));
            kept.push(choice);
        }
    }
    kept
}

/// Returns the choice that wins. A framework's setting beats one of the Java producer inside it.
/// Next, an unknown partitioner beats a known one, and then the last choice wins.
pub(super) fn deciding<'a, 'b>(choices: &'b [Choice<'a>]) -> Option<&'b Choice<'a>> {
    choices.iter().max_by_key(|it| (!it.is_java_setting, it.decision.partitioner.is_none()))
}
