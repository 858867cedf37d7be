//! Counts the keys that a change moves.

use std::collections::BTreeMap;

use copartition::{HashedInput, PartitionCount, Partitioner, Placement, Resolved, resolve};
use hashbrown::HashMap;

use super::{Flow, MovedKey, PlanCounts};
use crate::clients::clients_using;
use crate::error::{Error, ErrorKind};
use crate::inference::{Inference, Verdict, infer, partitioner_name_for_rule};
use crate::key::{
    HashedForm, HashedInputEvidence, KeyDisplay, ShownKey, assigned_partition, place_record,
};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::ObservedTopic;
use crate::records::{
    Batch, HeapBytes, KeyTable, Record, RecordMetadata, RecordSource, checked_add_records,
    partition_range_error,
};

/// A partitioner with a partition count.
#[derive(Clone, Copy, Debug)]
pub struct Partitioning {
    /// The partitioner, and what its name was resolved to.
    pub resolved: Resolved,
    /// The partition count.
    pub partition_count: PartitionCount,
}

/// What moves when a topic's partition count or its producers' partitioner changes.
///
/// Memory is bounded: if there are too many keys, a sample of them is kept, each with all its records.
///
/// ```
/// use copartition::{PartitionCount, resolve};
/// use copartition_analysis::{MoveCounter, KeyDisplay, Partitioning};
///
/// let java = resolve("java")?;
/// let side =
///     |n| Ok::<_, copartition::Error>(Partitioning { resolved: java, partition_count: PartitionCount::try_from(n)? });
/// let mut moves = MoveCounter::new(side(6)?, side(12)?);
/// for key in ["user-1", "user-2", "user-3", "user-4"] {
///     moves.add_key(Some(key.as_bytes()), 1);
/// }
/// let plan = moves.to_plan(&KeyDisplay::default());
///
/// // Twice the partitions: a key stays, or moves by 6.
/// assert!(plan.flows.unwrap().iter().all(|flow| flow.to == flow.from || flow.to == flow.from + 6));
/// assert_eq!(plan.totals.expected_share, 0.5);
/// # Ok::<(), copartition::Error>(())
/// ```
pub struct MoveCounter {
    pub(super) from: Partitioning,
    pub(super) to: Partitioning,
    pub(super) keys: KeyTable<KeyRecords>,
    /// Whether an input was read, even one without keys.
    pub(super) is_counted: bool,
    /// Whether the topic is compacted; `None` if the input does not say.
    pub(super) is_compacted: Option<bool>,
    /// The records so far. The moves are counted at the end.
    pub(super) counted: PlanCounts,
    /// Whether the records told the partitioner before the change.
    pub(super) is_found: bool,
    /// The formula that placed the records, if no partitioner has it.
    pub(super) unnamed_formula: Option<String>,
    /// Which bytes of the keys it hashed: in Kafka's own topics, not all.
    hashed: HashedForm,
}

/// The records of a key.
#[derive(Default)]
pub(super) struct KeyRecords {
    all: u64,
    /// How many are on each partition, as far as the source says.
    on: BTreeMap<u32, u64>,
}

impl HeapBytes for KeyRecords {
    fn heap_bytes(&self) -> usize {
        /// A node has room for eleven.
        const NODE: usize = 11 * size_of::<(u32, u64)>() + 16;
        self.on.len().div_ceil(6) * NODE
    }
}

impl KeyRecords {
    fn on(&self, partition: Option<u32>) -> u64 {
        partition.and_then(|partition| self.on.get(&partition)).copied().unwrap_or(0)
    }
}

impl MoveCounter {
    /// Starts with no keys.
    pub fn new(from: Partitioning, to: Partitioning) -> Self {
        Self::with_memory_limit([from, to], DEFAULT_KEY_MEMORY)
    }

    /// The same with another limit than [`DEFAULT_KEY_MEMORY`] for the memory of the keys, in bytes.
    pub fn with_memory_limit([from, to]: [Partitioning; 2], key_memory: usize) -> Self {
        Self {
            from,
            to,
            keys: KeyTable::new(usize::MAX, key_memory),
            is_counted: false,
            is_compacted: None,
            counted: PlanCounts::default(),
            is_found: false,
            unnamed_formula: None,
            hashed: HashedForm::WholeKey,
        }
    }

    /// Adds the keys of every record of a source. Only the key decides what moves. If the source
    /// has the record's partition, it is compared with the partition of the key before the change.
    ///
    /// # Errors
    ///
    /// What the source finds malformed, and a partition that is outside `0 .. n` before the change,
    /// with its line number.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.is_counted = true;
        self.is_compacted = source.is_compacted().or(self.is_compacted);
        let mut batch = Batch::new();
        while source.read(&mut batch)? {
            for record in batch.records() {
                for side in [self.from, self.to].into_iter().filter(Partitioning::has_another_input)
                {
                    place_record(side.partitioner(), record.key, side.partition_count)
                        .map_err(|why| why.with_context(&source.location(record.line)))?;
                }
                self.add_record(&record)
                    .map_err(|why| Error::in_source(&source.location(record.line), why))?;
            }
        }
        Ok(())
    }

    fn add_record(&mut self, record: &Record<'_>) -> Result<(), String> {
        let n = self.from.partition_count.get();
        if let Some(why) =
            record.partition.and_then(|partition| partition_range_error(partition, n))
        {
            return Err(why);
        }
        checked_add_records(self.counted.records, record.weight)?;
        self.count(record.key, record.partition, record.weight);
        Ok(())
    }

    /// Adds records of a key, or without one.
    pub fn add_key(&mut self, key: Option<&[u8]>, records: u64) {
        self.is_counted = true;
        self.count(key, None, records);
    }

    fn count(&mut self, key: Option<&[u8]>, partition: Option<u32>, records: u64) {
        let counted = &mut self.counted;
        counted.records = counted.records.saturating_add(records);
        let Some(key) = key else {
            counted.null_key_records = counted.null_key_records.saturating_add(records);
            return;
        };
        self.keys.update(key, |of_key| {
            of_key.all = of_key.all.saturating_add(records);
            if let Some(partition) = partition {
                let here = of_key.on.entry(partition).or_default();
                *here = here.saturating_add(records);
            }
        });
    }

    /// Returns whether there were too many keys, so that only a sample was kept.
    pub fn is_sampled(&self) -> bool {
        self.keys.is_sampled()
    }

    /// Takes the partitioner that wrote the records for the one before the change, where their
    /// partitions tell it: for a caller that was told none. `is_kept` is whether the change keeps it.
    ///
    /// Of several that wrote them it is the one with the most records that the change is for.
    pub fn infer_current_partitioner(&mut self, is_kept: bool) {
        let mut observed =
            ObservedTopic::new(self.from.partition_count, ObservedTopic::MAX_INFERENCE_KEYS);
        for (key, records) in self.keys.iter() {
            for (partition, records) in &records.on {
                observed.add_key(Some(key), *partition, *records, RecordMetadata::default());
            }
        }
        let identified = infer(&observed);
        let own = identified
            .components
            .first()
            .map(|part| part.hashed_form)
            .filter(|form| form.is_internal());
        self.hashed =
            own.filter(|_| identified.verdict == Verdict::OtherBytes).unwrap_or(self.hashed);
        let tool = identified.tool.as_ref().and_then(|tool| resolve(tool.partitioner?).ok());
        self.unnamed_formula = identified.sole_custom_formula().map(|it| it.formula.clone());
        let written_by = written_by(&identified, self.hashed).into_iter().chain(tool);
        let sides = written_by.map(|resolved| Partitioning { resolved, ..self.from });
        let sides: Vec<Partitioning> = sides.collect();
        let changes = |side: &&Partitioning| is_kept || !side.has_the_rule_of(self.to);
        let Some(found) = sides.iter().find(changes).or(sides.first()) else { return };
        self.from = *found;
        if is_kept {
            self.to.resolved = found.resolved;
        }
        self.is_found = true;
    }

    /// Fails if the records' partitions show that their keys are not what the partitioner hashes.
    pub(super) fn require_fitting_keys(&self) -> Result<(), Error> {
        let (by, mut evidence) = (self.from.partitioner(), HashedInputEvidence::default());
        for (key, records) in self.keys.iter().filter(|_| self.from.has_another_input()) {
            let wanted = assigned_partition(self.place(self.from, key));
            for (at, records) in &records.on {
                evidence.add(by, Some(key), wanted == Some(*at), *records);
            }
        }
        let why = evidence.inconclusive_reason(by);
        why.map_or(Ok(()), |why| Err(Error::new(why).with_kind(ErrorKind::CannotTell)))
    }

    fn place(&self, side: Partitioning, key: &[u8]) -> Placement {
        self.hashed.place(side.partitioner(), Some(key), side.partition_count)
    }

    /// Counts the keys that would move if the topic got this partition count instead.
    pub(super) fn keys_that_move_with(&self, count: PartitionCount) -> usize {
        let to = Partitioning { partition_count: count, ..self.to };
        self.keys
            .iter()
            .filter(|(key, _)| self.place(self.from, key) != self.place(to, key))
            .count()
    }

    /// Each key with where its records go before and after the change, and how many they are.
    ///
    /// A key comes twice if several partitioners wrote it: only the records of the one that changes
    /// move.
    fn placed(&self) -> impl Iterator<Item = (&[u8], [Placement; 2], u64)> {
        self.keys.iter().flat_map(|(key, records)| {
            let placed = [self.from, self.to].map(|side| self.place(side, key));
            let moving = self.moving(records, placed);
            let staying = records.all - moving;
            let moving = (moving > 0 || staying == 0).then_some((key, placed, moving));
            moving.into_iter().chain((staying > 0).then_some((key, [placed[1]; 2], staying)))
        })
    }

    /// Counts the records of a key that its partitioner before the change wrote. They are all if no
    /// partitioner changes, or if it is not known who wrote them.
    fn moving(&self, records: &KeyRecords, [from, to]: [Placement; 2]) -> u64 {
        if from == to || self.from.has_the_rule_of(self.to) {
            return records.all;
        }
        let [before, after] = [from, to].map(|placement| records.on(assigned_partition(placement)));
        match from {
            Placement::Partition(_) if before + after > 0 => before,
            _ => records.all - after,
        }
    }

    /// Counts the records of the keys.
    pub(super) fn keyed(&self) -> u64 {
        self.keys.iter().fold(0, |sum, (_, records)| sum.saturating_add(records.all))
    }

    /// Counts the records that neither the partitioner before the change put where they are, nor the
    /// new one.
    pub(super) fn elsewhere(&self) -> u64 {
        let elsewhere = self.keys.iter().map(|(key, records)| {
            let Placement::Partition(before) = self.place(self.from, key) else {
                return 0;
            };
            // A change of the count keeps the rule: then no record is where it goes yet.
            let after = match self.from.has_the_rule_of(self.to) {
                true => None,
                false => assigned_partition(self.place(self.to, key)),
            };
            let known = [Some(before), after];
            let others = records.on.iter().filter(|(on, _)| !known.contains(&Some(**on)));
            others.map(|(_, records)| records).sum()
        });
        elsewhere.sum()
    }

    /// Returns the keys whose partition changes, in ascending order.
    pub(super) fn moved_keys(&self, shown: &KeyDisplay) -> Vec<MovedKey> {
        let mut moved: Vec<_> = self.placed().filter(|(_, [from, to], _)| from != to).collect();
        moved.sort_unstable_by_key(|(key, ..)| *key);
        let key = |(key, [from, to], records): (&[u8], [Placement; 2], u64)| MovedKey {
            key: ShownKey::new(Some(key), shown),
            from: assigned_partition(from),
            to: assigned_partition(to),
            records,
        };
        moved.into_iter().map(key).collect()
    }

    /// Returns how much goes where, for keys that have a partition before and after, in the order of
    /// the partitions.
    pub(super) fn flows(&self) -> Vec<Flow> {
        let mut flows: HashMap<(u32, u32), Flow> = HashMap::new();
        for (_, placed, records) in self.placed() {
            if let [Placement::Partition(from), Placement::Partition(to)] = placed {
                let flow =
                    flows.entry((from, to)).or_insert(Flow { from, to, keys: 0, records: 0 });
                flow.keys += 1;
                flow.records = flow.records.saturating_add(records);
            }
        }
        let mut flows: Vec<Flow> = flows.into_values().collect();
        flows.sort_unstable_by_key(|flow| (flow.from, flow.to));
        flows
    }
}

impl Partitioning {
    pub(super) fn partitioner(self) -> &'static Partitioner {
        self.resolved.partitioner
    }

    pub(super) fn place(self, key: Option<&[u8]>) -> Placement {
        self.partitioner().place(key, self.partition_count)
    }

    fn has_another_input(&self) -> bool {
        self.partitioner().hashed_input() != HashedInput::Key
    }

    /// Whether both can hash the same bytes of a record.
    pub(super) fn has_the_input_of(self, other: Self) -> bool {
        self.partitioner().hashed_input().can_equal(other.partitioner().hashed_input())
    }

    /// Whether one rule places the keys of both.
    pub(super) fn has_the_rule_of(self, other: Self) -> bool {
        match (self.partitioner().rule(), other.partitioner().rule()) {
            (Some(rule), Some(its)) => rule.name() == its.name() && self.has_the_input_of(other),
            _ => false,
        }
    }
}

/// Finds the partitioners that wrote a topic, each by its commonest client, the biggest share first.
/// Empty where the records do not tell.
fn written_by(identified: &Inference, hashed: HashedForm) -> Vec<Resolved> {
    let is_told = matches!(
        identified.verdict,
        Verdict::One
            | Verdict::Several
            | Verdict::OtherCount
            | Verdict::OtherBytes
            | Verdict::Mixture
    );
    let parts = identified.components.iter().filter(|part| is_told && part.hashed_form == hashed);
    let rules = parts.filter_map(|part| part.rule());
    let known = rules.filter(|rule| rule.key_part().is_some() || !clients_using(rule).is_empty());
    known.filter_map(|rule| resolve(partitioner_name_for_rule(rule)).ok()).collect()
}
