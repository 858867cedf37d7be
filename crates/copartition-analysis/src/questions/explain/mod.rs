//! What every client does with one key, side by side.

mod report;
mod result;

use std::cmp::Reverse;

use copartition::{CLIENTS, PARTITIONERS, PartitionCount, Partitioner, RULES, Rule, Usage};

use self::result::UNKNOWN;
pub use self::result::{
    ClientsOnPartition, EquivalentClients, ExplainedKey, Explanation, PartitionerAnswer, SameHere,
};
use crate::answer::SCHEMA_VERSION;
use crate::key::{KeyDisplay, RuleInput, ShownKey, assigned_partition, placement_kind};

/// Asks what every client does with a key.
#[derive(Clone, Debug, Default)]
pub struct ExplainOptions {
    /// Whether to add the partitioners of retired clients, and the rules under their own names.
    pub all: bool,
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
    pub fn run(&self, key: Option<&[u8]>, n: PartitionCount) -> Explanation {
        let shown = &self.key_display;
        let mut answers = Vec::new();
        for partitioner in PARTITIONERS {
            let usage = usage(partitioner);
            if !self.all && !matches!(usage, Some(Usage::Default | Usage::Setting)) {
                continue;
            }
            let input = RuleInput::from_key(partitioner, key);
            let placement = input.place(partitioner, n);
            answers.push(PartitionerAnswer {
                partitioner,
                kind: if Rule::named(partitioner.name()).is_some() { "rule" } else { "client" },
                default: usage == Some(Usage::Default),
                keyed: partitioner.keyed().to_string(),
                hash: shown.visible_hash(input.hash(partitioner)),
                placement: if input == RuleInput::Missing {
                    UNKNOWN
                } else {
                    placement_kind(placement)
                },
                partition: assigned_partition(placement),
                empty_key: partitioner.empty_key().to_string(),
                null_key: partitioner.null_key().to_string(),
                hashed_input: partitioner.hashed_input().name(),
                is_assumed: matches!(input, RuleInput::Assumed(_)),
            });
        }
        // Clients come first, grouped by partition: the largest group first, and defaults first in
        // each. The rules follow in the order of their table.
        let place = |answer: &PartitionerAnswer| (answer.placement, answer.partition);
        let clients: Vec<_> = answers.iter().filter(|it| it.kind == "client").map(place).collect();
        answers.sort_by_cached_key(|answer| {
            let place = Some(place(answer)).filter(|_| answer.kind == "client");
            let first = clients.iter().position(|other| Some(*other) == place);
            let as_many = clients.iter().filter(|other| Some(**other) == place).count();
            (answer.kind == "rule", Reverse(as_many), first, place.is_some() && !answer.default)
        });
        let same_here = key.map(|_| same_here(n, &answers)).unwrap_or_default();
        let asked = ExplainedKey { key: ShownKey::new(key, shown), partitions: n.get() };
        Explanation { schema: SCHEMA_VERSION, query: asked, answers, same_here }
    }
}

/// Finds pairs of rules that agree on every key with `n` partitions, but not with 1.5 times as
/// many. With one partition all rules agree, so none are listed.
fn same_here(n: PartitionCount, answers: &[PartitionerAnswer]) -> Vec<SameHere> {
    let larger_count = n.get().checked_add(n.get() / 2).and_then(PartitionCount::new);
    let (Some(part_at), 2..) = (larger_count, n.get()) else {
        return Vec::new();
    };
    let is_among = |rule: &&Rule| {
        let mut of_answers = answers.iter().filter_map(|answer| answer.partitioner.rule());
        of_answers.any(|answer| answer.name() == rule.name())
    };
    let rules: Vec<&Rule> = RULES.iter().copied().filter(is_among).collect();
    let mut pairs = Vec::new();
    for (i, &one) in rules.iter().enumerate() {
        for &other in rules.iter().skip(i + 1) {
            if one.agrees_with(other, n) && !one.agrees_with(other, part_at) {
                let rules = [one.name(), other.name()];
                pairs.push(SameHere { rules, part_at: part_at.get() });
            }
        }
    }
    pairs
}

/// How common the partitioner is: that of its most common client row.
fn usage(partitioner: &Partitioner) -> Option<Usage> {
    let rows = CLIENTS.iter().filter(|client| client.partitioner == partitioner.name());
    rows.map(|client| client.usage).min()
}
