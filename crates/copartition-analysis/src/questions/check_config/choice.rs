//! Decides which setting wins when several settings of one producer select a partitioner.
//!
//! Each such setting is a [`PartitionerChoice`]. [`remove_overridden`] first keeps one choice per
//! setting name, and [`find_winner`] then picks among the different settings.
//!
//! The **client table** is the core crate's `CLIENTS`. Each of its **rows** says which partitioner
//! a client uses with one setting. An **argument** is a setting that the caller passes directly,
//! and not in a file.

use copartition::{Client, Partitioner, resolve};

use super::setting::Precedence;

/// The partitioner that a configuration selects. The default value means that it is unknown.
#[derive(Clone, Copy, Default)]
pub(super) struct Decision {
    /// The row of the client table that describes the configuration, if there is such a row.
    pub(super) row: Option<&'static Client>,
    /// The partitioner, or `None` if custom code or an unknown value decides.
    pub(super) partitioner: Option<&'static Partitioner>,
}

impl Decision {
    /// Returns the decision for a row of the client table.
    pub(super) fn from_row(row: &'static Client) -> Self {
        Self { row: Some(row), partitioner: row.partitioner() }
    }

    /// Returns the decision for the name of a partitioner, or of a row of the client table. Only
    /// a name that is not the partitioner's own name yields a row.
    pub(super) fn from_name(name: &str) -> Self {
        let Ok(resolved) = resolve(name) else { return Self::default() };
        let row = if resolved.partitioner.name() == name { None } else { resolved.client };
        Self { row, partitioner: Some(resolved.partitioner) }
    }

    pub(super) fn partitioner_name(&self) -> Option<&'static str> {
        self.partitioner.map(Partitioner::name)
    }
}

/// A setting that selects a partitioner.
pub(super) struct PartitionerChoice<'a> {
    /// The setting's name as the user wrote it, such as `producer.override.partitioner.class`.
    pub(super) display_name: &'a str,
    /// The client's own name for the setting, such as `partitioner.class`.
    pub(super) known_name: &'static str,
    /// The text before the known name, such as `producer.override.`.
    pub(super) prefix: &'a str,
    /// How specific the setting is to the producer. It is `None` for an argument without a prefix,
    /// which overrides every earlier choice with the same `known_name`.
    pub(super) precedence: Option<Precedence>,
    /// Whether this is a setting of the Java producer. The producer does not call its partitioner
    /// if a framework around it has already set the record's partition.
    pub(super) is_java_setting: bool,
    /// The partitioner that the setting selects.
    pub(super) decision: Decision,
}

/// Keeps one choice for each known name: the one with the highest precedence, and among equals the
/// last one. An argument without a prefix overrides all earlier choices with its name.
///
/// For example, `producer.override.partitioner.class` overrides `producer.partitioner.class` in
/// either order.
pub(super) fn remove_overridden(choices: Vec<PartitionerChoice<'_>>) -> Vec<PartitionerChoice<'_>> {
    let mut kept: Vec<PartitionerChoice<'_>> = Vec::new();
    for choice in choices {
        let is_overridden = choice.precedence.is_some()
            && kept.iter().any(|earlier| {
                earlier.known_name == choice.known_name && earlier.precedence > choice.precedence
            });
        if !is_overridden {
            kept.retain(|earlier| earlier.known_name != choice.known_name);
            kept.push(choice);
        }
    }
    kept
}

/// Returns the choice that takes effect, by these rules in order:
///
/// 1. A framework's setting beats a setting of the Java producer inside the framework.
/// 2. An unknown partitioner beats a known one.
/// 3. The last choice wins.
pub(super) fn find_winner<'a, 'b>(
    choices: &'b [PartitionerChoice<'a>],
) -> Option<&'b PartitionerChoice<'a>> {
    // `max_by_key` returns the last of several equal maxima, which implements the third rule.
    choices
        .iter()
        .max_by_key(|choice| (!choice.is_java_setting, choice.decision.partitioner.is_none()))
}
