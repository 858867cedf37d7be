//! Checks every record against the rules that the keys so far suggest.
//!
//! A record that some rules explain is counted in the [`RecordClass`] of those rules. Any other
//! record waits in a table, from which further rules are proposed as it grows. So the start of the
//! input does not decide, and a single misplaced record is never lost among the others.
//!
//! Proposals only sort the records into classes. The inference decides afterwards, from the
//! representatives of all classes, so a wrong proposal cannot become a verdict.

use copartition::PartitionCount;

use super::record_class::RecordClass;
use crate::key::Hypothesis;
use crate::limits::MAX_HASHED_KEY_BYTES;
use crate::observed::occurrence::{KeyOccurrence, flatten_occurrences};
use crate::observed::occurrence_list::OccurrenceList;
use crate::records::KeyTable;
use crate::sampling::sample_one_in;

/// The most rules against which each record is checked, which is the number of bits in a
/// [`ProposalSet`].
const MAX_PROPOSALS: usize = 8;

/// The number of waiting keys at which rules are first proposed for them. Fewer keys fit too many
/// rules by chance.
const MIN_KEYS_TO_PROPOSE: usize = 16;

/// After an attempt without a proposal, the next one needs this many times as many keys. That
/// bounds the time spent on a producer that follows no known rule.
const BACKOFF_FACTOR: usize = 4;

/// The most keys from which rules are proposed at a time.
const MAX_EVIDENCE_KEYS: usize = 256;

/// The most unexplained keys that wait with all their unexplained records. Above 16,384, the
/// index of their table would take twice the memory.
const MAX_WAITING_KEYS: usize = 16_000;

/// The waiting keys get the census's memory limit divided by this.
const WAITING_MEMORY_DIVISOR: usize = 16;

/// The sample of each class gets the census's memory limit divided by this.
const CLASS_MEMORY_DIVISOR: usize = 128;

/// The smallest memory limit, in bytes, for the waiting keys and for the sample of a class.
const MIN_TABLE_BYTES: usize = 16 << 10;

/// The largest memory limit, in bytes, for the sample of a class. That is about 5,000 records.
const MAX_CLASS_BYTES: usize = 512 << 10;

/// A function that returns the rules which may explain some keys on their partitions. The inference
/// supplies it, because this earlier stage must not import the inference.
pub(crate) type ProposeRules = fn(&[(&[u8], u32)], PartitionCount) -> Vec<Hypothesis>;

/// A set of proposals, in which bit `i` stands for proposal `i`.
type ProposalSet = u8;

/// The set of a record that no proposal explains.
const UNEXPLAINED: ProposalSet = 0;

/// The result of checking a record, which all records of a class share.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Outcome {
    /// The number of proposals at the time of the check.
    proposal_count: usize,
    /// Those of them that explain the record.
    explanations: ProposalSet,
}

/// All records with a non-empty key, classified by the rules that explain them.
#[derive(Clone)]
pub(crate) struct PlacementCheck {
    partition_count: PartitionCount,
    key_memory: usize,
    propose_rules: ProposeRules,
    proposals: Vec<Hypothesis>,
    classes: Vec<(Outcome, RecordClass)>,
    /// The records that no proposal explains. When the table is full, they move into a class.
    waiting: KeyTable<OccurrenceList>,
    /// The number of keys that began to wait since the last proposal.
    unexplained_keys: usize,
    /// The value of `unexplained_keys` at which rules are proposed again.
    next_attempt: usize,
    /// The keys from which rules were proposed, with the weight 0. A class's representatives may
    /// all have one busy key, from which the inference could not find its rule again.
    evidence: Vec<(Box<[u8]>, KeyOccurrence)>,
}

impl PlacementCheck {
    /// Proposes rules for some non-empty keys, and checks their records.
    pub(crate) fn from_keys<'a>(
        keys: impl Iterator<Item = (&'a [u8], &'a [KeyOccurrence])> + Clone,
        partition_count: PartitionCount,
        key_memory: usize,
        propose_rules: ProposeRules,
    ) -> Self {
        let mut check = Self {
            partition_count,
            key_memory,
            propose_rules,
            proposals: Vec::new(),
            classes: Vec::new(),
            waiting: new_waiting_table(key_memory),
            unexplained_keys: 0,
            next_attempt: MIN_KEYS_TO_PROPOSE,
            evidence: Vec::new(),
        };
        let records = flatten_occurrences(keys);
        check.propose(records.clone());
        for (key, occurrence) in records {
            check.add(key, occurrence);
        }
        check
    }

    /// Adds the records of one occurrence of a non-empty key. Keys that are too long for the
    /// inference are skipped.
    #[inline]
    pub(super) fn add(&mut self, key: &[u8], occurrence: &KeyOccurrence) {
        if key.len() > MAX_HASHED_KEY_BYTES {
            return;
        }
        match self.find_explanations(key, occurrence.partition) {
            UNEXPLAINED => self.add_unexplained(key, occurrence),
            explanations => self.count(explanations, key, occurrence),
        }
    }

    #[inline]
    fn find_explanations(&self, key: &[u8], partition: u32) -> ProposalSet {
        let mut explanations = UNEXPLAINED;
        for (index, proposal) in self.proposals.iter().enumerate() {
            let is_explained = proposal.partition(key) == Some(partition);
            explanations |= u8::from(is_explained) << index;
        }
        explanations
    }

    /// Counts records in the class of their `explanations`, which is created if necessary.
    #[inline]
    fn count(&mut self, explanations: ProposalSet, key: &[u8], occurrence: &KeyOccurrence) {
        let outcome = Outcome { proposal_count: self.proposals.len(), explanations };
        if let Some((_, class)) = self.classes.iter_mut().rfind(|(known, _)| *known == outcome) {
            class.add(key, occurrence);
        } else {
            let mut class = RecordClass::new(self.partition_count, self.class_bytes());
            class.add(key, occurrence);
            self.classes.push((outcome, class));
        }
    }

    fn class_bytes(&self) -> usize {
        (self.key_memory / CLASS_MEMORY_DIVISOR).clamp(MIN_TABLE_BYTES, MAX_CLASS_BYTES)
    }

    /// Lets records wait, and proposes rules or empties the table when that is due.
    fn add_unexplained(&mut self, key: &[u8], occurrence: &KeyOccurrence) {
        let known_keys = self.waiting.len();
        self.waiting.update_without_shrinking(key, |list| list.extend(&[*occurrence]));
        let new_keys = self.waiting.len() - known_keys;
        self.unexplained_keys = self.unexplained_keys.saturating_add(new_keys);

        let is_full = self.waiting.is_over_limit();
        // A table that was just emptied has too few keys for an attempt.
        let has_enough_keys = is_full || self.waiting.len() == self.unexplained_keys;
        let is_attempt_due = self.unexplained_keys >= self.next_attempt && has_enough_keys;
        if !is_attempt_due && !is_full {
            return;
        }

        let waiting = std::mem::replace(&mut self.waiting, new_waiting_table(self.key_memory));
        let records = flatten_occurrences(waiting.iter().map(|(key, list)| (key, list.as_slice())));
        let has_new_proposals = is_attempt_due && self.propose(records.clone());
        for (key, occurrence) in records {
            if has_new_proposals {
                self.add(key, occurrence);
            } else if is_full {
                self.count(UNEXPLAINED, key, occurrence);
            }
        }
        if !has_new_proposals && !is_full {
            self.waiting = waiting;
        }
    }

    /// Adds the rules that a sample of `records` suggests, and returns whether any is new.
    #[cold]
    fn propose<'a>(
        &mut self,
        records: impl Iterator<Item = (&'a [u8], &'a KeyOccurrence)> + Clone,
    ) -> bool {
        let records = records.filter(|(key, _)| key.len() <= MAX_HASHED_KEY_BYTES);
        let (count, bytes) =
            records.clone().fold((0, 0), |(count, bytes), (key, _)| (count + 1, bytes + key.len()));
        let interval = usize::max(count / MAX_EVIDENCE_KEYS, bytes / MAX_CLASS_BYTES) + 1;
        let sample: Vec<_> = sample_one_in(interval, records).collect();
        let observations: Vec<_> =
            sample.iter().map(|(key, occurrence)| (*key, occurrence.partition)).collect();

        let known_count = self.proposals.len();
        for proposal in (self.propose_rules)(&observations, self.partition_count) {
            let is_known = self.proposals.iter().any(|known| known.is_equivalent(&proposal));
            if !is_known && self.proposals.len() < MAX_PROPOSALS {
                self.proposals.push(proposal);
            }
        }
        if self.proposals.len() == known_count {
            self.next_attempt = self.next_attempt.saturating_mul(BACKOFF_FACTOR);
            return false;
        }

        for (key, occurrence) in sample {
            self.evidence.push((key.into(), occurrence.without_weight()));
        }
        self.unexplained_keys = 0;
        self.next_attempt = MIN_KEYS_TO_PROPOSE;
        true
    }

    /// Returns records that stand for all that were added. An occurrence's `records` is its weight,
    /// which may be 0. A key can be returned several times.
    pub(crate) fn representatives(&self) -> impl Iterator<Item = (&[u8], &KeyOccurrence)> {
        let classified = self.classes.iter().flat_map(|(_, class)| class.representatives());
        let waiting =
            flatten_occurrences(self.waiting.iter().map(|(key, list)| (key, list.as_slice())));
        let evidence = self.evidence.iter().map(|(key, occurrence)| (&**key, occurrence));
        classified.chain(waiting).chain(evidence)
    }

    /// Returns the most records that a single proposal is known to explain.
    pub(crate) fn max_explained_records(&self) -> u64 {
        let count_explained = |index: usize| -> u64 {
            self.classes
                .iter()
                .filter(|(outcome, _)| outcome.explanations & (1 << index) != 0)
                .flat_map(|(_, class)| class.representatives())
                .map(|(_, occurrence)| occurrence.records)
                .sum()
        };
        (0..self.proposals.len()).map(count_explained).max().unwrap_or(0)
    }

    /// Returns whether each record is itself a representative, or is known to be explained by one
    /// of `rules`. The representatives then include every record that those rules do not explain.
    pub(crate) fn has_all_exceptions_to(&self, rules: &[Hypothesis]) -> bool {
        let mut accepted = UNEXPLAINED;
        for (index, proposal) in self.proposals.iter().enumerate() {
            accepted |= u8::from(rules.iter().any(|rule| rule.is_equivalent(proposal))) << index;
        }
        self.classes
            .iter()
            .all(|(outcome, class)| outcome.explanations & accepted != 0 || class.is_complete())
    }

    /// Returns whether every record was checked against `rule`, so that the weights give the exact
    /// number of records that it explains.
    pub(crate) fn has_checked_all_against(&self, rule: &Hypothesis) -> bool {
        let index = self.proposals.iter().position(|proposal| proposal.is_equivalent(rule));
        self.classes.iter().all(|(outcome, class)| {
            class.is_complete() || index.is_some_and(|index| index < outcome.proposal_count)
        })
    }
}

fn new_waiting_table(key_memory: usize) -> KeyTable<OccurrenceList> {
    KeyTable::new(MAX_WAITING_KEYS, (key_memory / WAITING_MEMORY_DIVISOR).max(MIN_TABLE_BYTES))
}
