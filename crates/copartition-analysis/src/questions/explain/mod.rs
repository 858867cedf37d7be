//! The `explain` question: shows what every client does with one key, side by side.

mod report;
mod result;

use copartition::key::KeyFormat;
use copartition::{CLIENTS, PARTITIONERS, PartitionCount, Partitioner, RULES, Rule, Usage};

pub use self::result::{
    ClientCondition, ClientsOnPartition, EquivalentClients, ExplainedKey, Explanation,
    PartitionerAnswer, PartitionerKind, SameHere,
};
use crate::answer::SCHEMA_VERSION;
use crate::key::{KeyDisplay, PlacementKind, Policy, RuleInput, ShownKey, assigned_partition};
use crate::order;

/// The options of `explain`, which shows what every client does with a key.
#[derive(Clone, Debug, Default)]
pub struct ExplainOptions {
    /// Whether to include the partitioners of retired clients and of hand-written ports, and each
    /// rule under its own name.
    pub all: bool,
    /// The format that gave the key's bytes. A client that does not hash keys in that format gets no
    /// partition.
    pub key_format: KeyFormat,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl ExplainOptions {
    /// Returns where each partitioner puts a key; `None` is a null key.
    ///
    /// ```
    /// use copartition::PartitionCount;
    /// use copartition_analysis::ExplainOptions;
    ///
    /// let n = PartitionCount::try_from(6)?;
    /// let explained = ExplainOptions::default().run(Some(b"user-3"), n);
    /// let first = &explained.answers[0];
    /// assert_eq!((first.partitioner.name(), first.partition), ("java", Some(5)));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn run(&self, key: Option<&[u8]>, partition_count: PartitionCount) -> Explanation {
        let key_display = &self.key_display;
        let mut answers = Vec::new();
        for partitioner in PARTITIONERS {
            let usage = most_common_usage(partitioner);
            if !self.all && !matches!(usage, Some(Usage::Default | Usage::Setting)) {
                continue;
            }

            let input = match partitioner.check_key_format(self.key_format) {
                Ok(()) => RuleInput::from_key(partitioner, key),
                Err(_) => RuleInput::Missing,
            };
            let placement = input.place(partitioner, partition_count);
            answers.push(PartitionerAnswer {
                partitioner,
                kind: if Rule::named(partitioner.name()).is_some() {
                    PartitionerKind::Rule
                } else {
                    PartitionerKind::Client
                },
                default: usage == Some(Usage::Default),
                keyed: Policy::Keyed(partitioner.keyed()),
                hash: key_display.visible_hash(input.hash(partitioner)),
                placement: if input == RuleInput::Missing {
                    PlacementKind::Unknown
                } else {
                    PlacementKind::from(placement)
                },
                partition: assigned_partition(placement),
                empty_key: Policy::Empty(partitioner.empty_key()),
                null_key: Policy::Null(partitioner.null_key()),
                hashed_input: partitioner.hashed_input(),
                is_assumed: matches!(input, RuleInput::Assumed(_)),
            });
        }
        sort_by_placement(&mut answers);

        let equivalent_rules = if key.is_some() {
            find_equivalent_rules(partition_count, &answers)
        } else {
            Vec::new()
        };
        let query = ExplainedKey {
            key: ShownKey::new(key, key_display),
            partitions: partition_count.get(),
        };
        Explanation { schema: SCHEMA_VERSION, query, answers, equivalent_rules }
    }
}

/// Sorts clients before rules. Clients are grouped by placement, with the largest group first and
/// with defaults first in each group. Rules keep their order.
fn sort_by_placement(answers: &mut [PartitionerAnswer]) {
    let placement_of = |answer: &PartitionerAnswer| (answer.placement, answer.partition);
    let clients = answers.iter().filter(|answer| answer.kind == PartitionerKind::Client);
    let client_placements: Vec<_> = clients.map(placement_of).collect();

    // The sorts are stable, so the last one has the highest priority.
    order::sort_ascending_by(answers, |answer| (answer.kind == PartitionerKind::Rule).into());
    let (clients, _) = answers.split_at_mut(client_placements.len());
    order::sort_descending_by(clients, |answer| answer.default.into());
    // The group's first position keeps groups of equal size apart.
    order::sort_ascending_by(clients, |answer| {
        client_placements.iter().take_while(|other| **other != placement_of(answer)).count() as u64
    });
    order::sort_descending_by(clients, |answer| {
        client_placements.iter().filter(|other| **other == placement_of(answer)).count() as u64
    });
}

/// Finds pairs of rules that agree on every key with `partition_count` partitions, but not with 1.5
/// times as many. With one partition all rules agree, so none are listed.
fn find_equivalent_rules(
    partition_count: PartitionCount,
    answers: &[PartitionerAnswer],
) -> Vec<SameHere> {
    if partition_count.get() == 1 {
        return Vec::new();
    }
    let Some(larger_count) =
        partition_count.get().checked_add(partition_count.get() / 2).and_then(PartitionCount::new)
    else {
        return Vec::new();
    };

    let is_listed = |rule: &&Rule| {
        let mut listed_rules = answers.iter().filter_map(|answer| answer.partitioner.rule());
        listed_rules.any(|listed| listed.name() == rule.name())
    };
    let rules: Vec<&Rule> = RULES.iter().copied().filter(is_listed).collect();

    let mut pairs = Vec::new();
    for (index, &one) in rules.iter().enumerate() {
        for &other in rules.iter().skip(index + 1) {
            if one.agrees_with(other, partition_count) && !one.agrees_with(other, larger_count) {
                let rules = [one.name(), other.name()];
                pairs.push(SameHere { rules, diverging_count: larger_count.get() });
            }
        }
    }
    pairs
}

/// Returns the first usage that any client has for a partitioner, in the order `Default`,
/// `Setting`, `Retired` and `Port` (a hand-written reimplementation). Returns `None` if no client
/// uses it.
fn most_common_usage(partitioner: &Partitioner) -> Option<Usage> {
    let clients = CLIENTS.iter().filter(|client| client.partitioner == partitioner.name());
    clients.map(|client| client.usage).min()
}
