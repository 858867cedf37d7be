//! Collects the keys of a topic for `plan`, and counts those that a change moves.
//!
//! A key's partitions before and after the change are computed from the key. If the input also says
//! which partition each record is on, that is used in three ways: to infer the current partitioner,
//! to recognize the records that the new partitioner already wrote, and to count **misplaced**
//! records, which neither partitioner explains.

use copartition::{PartitionCount, Placement, Resolved, resolve};
use hashbrown::HashMap;

use super::key_records::KeyRecords;
use super::partitioning::Partitioning;
use super::record_totals::RecordTotals;
use super::result::{Flow, PartitionerOrigin};
use crate::clients::clients_using;
use crate::error::{Error, ErrorKind};
use crate::inference::{
    Inference, Part, Verdict, infer, new_checked_topic, partitioner_name_for_rule,
};
use crate::key::{HashedForm, HashedInputEvidence, assigned_partition, place_record};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::ObservedTopic;
use crate::questions::doubtful_lines::check_named_rules;
use crate::records::{
    Batch, Coverage, DoubtfulLines, KeyTable, Record, RecordMetadata, RecordSource,
    checked_add_records, partition_range_error,
};

/// The memory limit, in bytes, for the keys from which the current partitioner is inferred.
const INFERENCE_KEY_MEMORY: usize = 16 << 20;

/// The key memory per key in a sample of records with partitions. A key itself needs a third of
/// this. The rest leaves room for the result's list of moved keys, and for the inference.
const BYTES_PER_SAMPLED_KEY: usize = 256;

/// Counts the keys that move when a topic's partition count or its partitioner changes.
///
/// Memory is bounded: if there are too many keys, a sample of the keys is kept, each with all its
/// records. The totals of records still cover all keys.
///
/// ```
/// use copartition::{PartitionCount, resolve};
/// use copartition_analysis::{KeyDisplay, MoveCounter, Partitioning};
///
/// let resolved = resolve("java")?;
/// let from = Partitioning { resolved, partition_count: PartitionCount::new(6).unwrap() };
/// let to = Partitioning { resolved, partition_count: PartitionCount::new(12).unwrap() };
/// let mut counter = MoveCounter::new(from, to);
/// for key in ["user-1", "user-2", "user-3", "user-4"] {
///     counter.add_key(Some(key.as_bytes()), 1);
/// }
/// let plan = counter.to_plan(&KeyDisplay::default());
///
/// // With twice the partitions, a key either stays or moves up by 6.
/// let flows = plan.flows.unwrap();
/// assert!(flows.iter().all(|flow| flow.to == flow.from || flow.to == flow.from + 6));
/// assert_eq!(plan.totals.expected_share, 0.5);
/// # Ok::<(), copartition::Error>(())
/// ```
pub struct MoveCounter {
    pub(super) from: Partitioning,
    pub(super) to: Partitioning,
    /// The partition counts that `to` may have in the result. There are several in a comparison.
    pub(super) new_counts: Vec<PartitionCount>,
    /// Whether the user named the partitioner of `to`, so that it does not depend on the records.
    pub(super) is_new_partitioner_named: bool,
    pub(super) keys: KeyTable<KeyRecords>,
    /// Whether any input was read, even if it had no keys.
    pub(super) has_input: bool,
    /// Whether the topic is compacted, or `None` if the input does not say.
    pub(super) is_compacted: Option<bool>,
    /// The records that could not be read.
    pub(super) coverage: Coverage,
    /// Whether an input was limited in a way that can leave out a hot key's records.
    pub(super) may_miss_hot_key: bool,
    /// The number of records so far, including those whose keys are not in the sample.
    pub(super) record_count: u64,
    pub(super) null_key_record_count: u64,
    /// How the partitioner of `from` was chosen.
    pub(super) partitioner_origin: PartitionerOrigin,
    /// The formula that explains the records, if it belongs to no known partitioner.
    pub(super) custom_formula: Option<String>,
    /// Which bytes of each key are hashed. Kafka's internal topics hash only a part of the key.
    hashed_form: HashedForm,
    /// What else a known partitioner has hashed, such as a long that the input shows as text.
    pub(super) other_hash_input: Option<HashedForm>,
    /// Set if the partitioner will be inferred from the records after reading.
    pub(super) inferred_sides: Option<InferredSides>,
    /// The inference over all records, if the current partitioner was inferred.
    inference: Option<Inference>,
    /// Present once `keys` has become a sample.
    overflow: Option<Box<Overflow>>,
    /// The lines of a log whose keys may include a message, if the partitioner will be inferred.
    doubtful_lines: DoubtfulLines,
    /// The records with a known partition, except for those lines. It starts at the first of them.
    without_doubtful: Option<Box<ObservedTopic>>,
}

/// The sides of a change for which the user named no partitioner.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum InferredSides {
    Before,
    /// Only the partition count changes.
    Both,
}

/// What is known about all records of a topic whose keys do not fit in memory.
struct Overflow {
    /// The records with a known partition.
    observed: ObservedTopic,
    /// The totals for the partitioners that the first records suggested, one for each new partition
    /// count.
    totals: Vec<RecordTotals>,
}

/// Some records of one key, and where they go before and after the change.
pub(super) struct KeyRoute<'a> {
    pub(super) key: &'a [u8],
    pub(super) from: Placement,
    pub(super) to: Placement,
    pub(super) records: u64,
}

impl MoveCounter {
    /// Creates a counter without keys for the change from `from` to `to`.
    pub fn new(from: Partitioning, to: Partitioning) -> Self {
        Self::with_memory_limit([from, to], DEFAULT_KEY_MEMORY)
    }

    /// Creates a counter that keeps at most `key_memory` bytes of keys, instead of
    /// [`DEFAULT_KEY_MEMORY`].
    pub fn with_memory_limit([from, to]: [Partitioning; 2], key_memory: usize) -> Self {
        Self {
            from,
            to,
            new_counts: vec![to.partition_count],
            is_new_partitioner_named: false,
            // The number of keys is limited only by their memory.
            keys: KeyTable::new(usize::MAX, key_memory),
            has_input: false,
            is_compacted: None,
            coverage: Coverage::default(),
            may_miss_hot_key: false,
            record_count: 0,
            null_key_record_count: 0,
            partitioner_origin: PartitionerOrigin::Given,
            custom_formula: None,
            hashed_form: HashedForm::WholeKey,
            other_hash_input: None,
            inferred_sides: None,
            inference: None,
            overflow: None,
            doubtful_lines: DoubtfulLines::default(),
            without_doubtful: None,
        }
    }

    /// Adds every record of `source`. The key determines what moves. If the source also has a
    /// record's partition, that is compared with the key's partition before the change.
    ///
    /// # Errors
    ///
    /// Fails if the source is malformed, if a record lacks the input that a partitioner hashes, or
    /// if a record's partition does not exist before the change. The error includes the location.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.has_input = true;
        self.is_compacted = source.is_compacted().or(self.is_compacted);

        let mut batch = Batch::new();
        while source.read(&mut batch)? {
            for (row, record) in batch.records().enumerate() {
                if let Some(keys) = batch.keys_to_prefetch(row) {
                    self.keys.prefetch(keys);
                }
                // If a partitioner hashes something other than the key, the caller must supply that
                // value as the key. Placing the record fails if the value is missing.
                for side in [self.from, self.to] {
                    if side.hashes_other_input() {
                        place_record(side.partitioner(), record.key, side.partition_count)
                            .map_err(|error| error.with_context(&source.location(record.line)))?;
                    }
                }
                if record.metadata.logged_key_doubt.is_some() && self.inferred_sides.is_some() {
                    self.note_doubtful_line(source.name(), &record);
                }
                self.add_record(&record)
                    .map_err(|message| Error::in_source(&source.location(record.line), message))?;
            }
        }
        self.doubtful_lines.read_confirming_flags(source);
        let info = source.info();
        self.coverage.merge(info.coverage());
        self.may_miss_hot_key |= info.is_key_sample || info.last_offsets.is_some();
        Ok(())
    }

    /// Notes a record whose key may include a message. Call this before the record is counted.
    #[cold]
    fn note_doubtful_line(&mut self, source: &str, record: &Record<'_>) {
        self.doubtful_lines.add(source, record);
        if self.without_doubtful.is_none() {
            self.without_doubtful = Some(Box::new(match &self.overflow {
                Some(overflow) => overflow.observed.clone(),
                None => self.to_observed_topic(),
            }));
        }
    }

    /// Validates and counts one record. Returns a message if its partition or weight is too large.
    fn add_record(&mut self, record: &Record<'_>) -> Result<(), String> {
        if let Some(partition) = record.partition
            && let Some(message) = partition_range_error(partition, self.from.partition_count.get())
        {
            return Err(message);
        }
        checked_add_records(self.record_count, record.weight)?;
        self.count_records(record.key, record.partition, record.weight);

        if let Some(topic) = &mut self.without_doubtful
            && let Some(partition) = record.partition
            && record.metadata.logged_key_doubt.is_none()
        {
            topic.add_key(record.key, partition, record.weight, RecordMetadata::default());
        }
        Ok(())
    }

    /// Adds `records` records with this key, whose partitions are unknown. `None` is a null key.
    pub fn add_key(&mut self, key: Option<&[u8]>, records: u64) {
        self.has_input = true;
        self.count_records(key, None, records);
    }

    fn count_records(&mut self, key: Option<&[u8]>, partition: Option<u32>, records: u64) {
        self.record_count = self.record_count.saturating_add(records);
        let Some(key) = key else {
            self.null_key_record_count = self.null_key_record_count.saturating_add(records);
            return;
        };

        if let Some(overflow) = &mut self.overflow {
            for totals in &mut overflow.totals {
                totals.add(key, partition, records);
            }
            if let Some(partition) = partition {
                overflow.observed.add_key(Some(key), partition, records, RecordMetadata::default());
            }
        }
        self.keys.update_without_shrinking(key, |counts| counts.add(partition, records));

        if self.keys.is_over_limit() {
            if self.overflow.is_none() {
                self.start_overflow();
                if partition.is_some() {
                    self.keys.limit_keys(BYTES_PER_SAMPLED_KEY);
                }
            }
            self.keys.shrink_sample();
        }
    }

    /// Counts the records of all keys so far, before the first of them is dropped.
    #[cold]
    fn start_overflow(&mut self) {
        let observed = self.to_observed_topic();
        let mut provisional = Self::new(self.from, self.to);
        if let Some(sides) = self.inferred_sides {
            provisional.apply_inference(&infer(&observed), sides == InferredSides::Both);
        }

        let mut totals = Vec::new();
        for &partition_count in &self.new_counts {
            provisional.to.partition_count = partition_count;
            totals.push(self.add_kept_records(provisional.new_totals()));
        }
        self.overflow = Some(Box::new(Overflow { observed, totals }));
    }

    /// Adds the records of the keys that are in memory to `totals`, with their partitions.
    fn add_kept_records(&self, mut totals: RecordTotals) -> RecordTotals {
        for (key, key_records) in self.keys.iter() {
            let mut without_partition = key_records.total;
            for (partition, records) in key_records.by_partition() {
                totals.add(key, Some(partition), records);
                without_partition = without_partition.saturating_sub(records);
            }
            if without_partition > 0 {
                totals.add(key, None, without_partition);
            }
        }
        totals
    }

    fn new_totals(&self) -> RecordTotals {
        RecordTotals::new([self.from, self.to], self.hashed_form)
    }

    /// Returns the totals for the keys that are in memory, regardless of their records' partitions.
    pub(super) fn count_totals_of_kept_keys(&self) -> RecordTotals {
        let mut totals = self.new_totals();
        for (key, key_records) in self.keys.iter() {
            totals.add(key, None, key_records.total);
        }
        totals
    }

    /// Returns the totals of all records if the keys are sampled, and whether they are estimates.
    /// They are if the later records changed which partitioner was inferred.
    pub(super) fn overflow_totals(&self) -> Option<(RecordTotals, bool)> {
        let overflow = self.overflow.as_ref()?;
        let mut totals = self.new_totals();
        if let Some(exact) = overflow.totals.iter().find(|other| totals.has_same_change(other)) {
            return Some((exact.clone(), false));
        }

        for (key, occurrence) in overflow.observed.representatives_with_empty_key() {
            totals.add(key, Some(occurrence.partition), occurrence.records);
        }
        Some((totals, overflow.observed.is_sampled()))
    }

    /// Returns whether there were too many keys, so that only a sample was kept.
    pub fn is_sampled(&self) -> bool {
        self.keys.is_sampled()
    }

    /// Replaces the partitioner before the change with the one that wrote the records, if their
    /// partitions identify it. Call this after reading if the user named no partitioner.
    ///
    /// If `keeps_partitioner` is true, only the partition count changes, so the partitioner after
    /// the change is replaced too. If several partitioners wrote the records, this picks the one
    /// with the most records among those that the change affects.
    pub fn infer_current_partitioner(&mut self, keeps_partitioner: bool) {
        let inference = self.run_inference();
        self.apply_inference(&inference, keeps_partitioner);
        self.inference = Some(inference);
    }

    fn run_inference(&self) -> Inference {
        match &self.overflow {
            Some(overflow) => infer(&overflow.observed),
            None => infer(&self.to_observed_topic()),
        }
    }

    /// Estimates the fraction of the keyed records that the old or the new partitioner wrote, with
    /// the current partition count or an earlier one.
    pub(super) fn estimate_explained_fraction(&self) -> f64 {
        let inference = self.inference.clone().unwrap_or_else(|| self.run_inference());
        if !has_identified_rule(&inference) {
            return 0.0;
        }
        let is_explained = |component: &&Part| {
            component.partition_count.get() <= self.from.partition_count.get()
                && [self.from, self.to].into_iter().any(|side| self.agrees_with(side, component))
        };
        inference.components.iter().filter(is_explained).map(|component| component.share).sum()
    }

    /// Returns whether something explains every record, but was not adopted as the current
    /// partitioner: a rule on too few keys, or a custom formula.
    pub(super) fn has_undetected_exact_fit(&self) -> bool {
        let verdict = self.inference.as_ref().map(|inference| inference.verdict);
        self.partitioner_origin == PartitionerOrigin::Given
            && matches!(verdict, Some(Verdict::TooFew | Verdict::ByHand))
    }

    /// Returns the partition counts before today's that the records show, in ascending order.
    /// Returns `None` if the current partitioner leaves a record unexplained even with these.
    pub(super) fn find_earlier_counts(&self) -> Option<Vec<u32>> {
        if self.explains_all_records(&[]) {
            return Some(Vec::new());
        }
        let counts = self.infer_earlier_counts();
        self.explains_all_records(&counts).then(|| counts.iter().map(|count| count.get()).collect())
    }

    /// Returns the partition counts before today's with which the current partitioner has written
    /// records, in ascending order.
    pub(super) fn infer_earlier_counts(&self) -> Vec<PartitionCount> {
        let inference = self.inference.clone().unwrap_or_else(|| self.run_inference());
        let mut counts = Vec::new();
        for component in &inference.components {
            if component.partition_count < self.from.partition_count
                && self.agrees_with(self.from, component)
            {
                counts.push(component.partition_count);
            }
        }
        counts.sort_unstable();
        counts.dedup();
        counts
    }

    /// Returns whether the input has the partition of any record with a key.
    pub(super) fn has_partitions(&self) -> bool {
        self.keys.iter().any(|(_, records)| records.by_partition().next().is_some())
    }

    /// Returns whether each record of the keys in memory is where the current partitioner puts it,
    /// with today's partition count or with one of `earlier_counts`.
    fn explains_all_records(&self, earlier_counts: &[PartitionCount]) -> bool {
        self.keys.iter().all(|(key, key_records)| {
            key_records.by_partition().all(|(partition, _)| {
                [self.from.partition_count].iter().chain(earlier_counts).any(|&partition_count| {
                    let placement = self.place(Partitioning { partition_count, ..self.from }, key);
                    assigned_partition(placement).is_none_or(|expected| expected == partition)
                })
            })
        })
    }

    /// Returns whether the partitioner of `side` places the keys like a component, given that
    /// component's partition count. Rules with different names can agree for some counts.
    fn agrees_with(&self, side: Partitioning, component: &Part) -> bool {
        let side = Partitioning { partition_count: component.partition_count, ..side };
        let keys = self.keys.iter().map(|(key, _)| key).filter(|key| !key.is_empty());
        keys.take(ObservedTopic::MAX_INFERENCE_KEYS).all(|key| {
            assigned_partition(self.place(side, key))
                .is_some_and(|partition| component.explains(key, partition))
        })
    }

    /// Takes the current partitioner and the hashed bytes from an inference.
    fn apply_inference(&mut self, inference: &Inference, keeps_partitioner: bool) {
        // `OtherBytes` means that a rule fits if it hashes something other than the whole key.
        // Kafka's internal topics hash only an inner key, such as the key without its window.
        if inference.verdict == Verdict::OtherBytes
            && let Some(main_component) = inference.components.first()
        {
            if main_component.hashed_form.is_internal() {
                self.hashed_form = main_component.hashed_form;
            } else {
                self.other_hash_input = Some(main_component.hashed_form);
            }
        }
        self.custom_formula = inference.sole_custom_formula().map(|custom| custom.formula.clone());

        let candidates: Vec<Partitioning> = find_writing_partitioners(inference, self.hashed_form)
            .into_iter()
            .map(|resolved| Partitioning { resolved, ..self.from })
            .collect();
        let first_affected = candidates
            .iter()
            .find(|candidate| keeps_partitioner || !candidate.has_same_rule(self.to));
        let Some(&current) = first_affected.or(candidates.first()) else { return };

        self.from = current;
        if keeps_partitioner {
            self.to.resolved = current.resolved;
        }
        let is_mixture = candidates.iter().any(|candidate| !candidate.has_same_rule(current));
        self.partitioner_origin = if is_mixture {
            PartitionerOrigin::InferredFromMixture
        } else {
            PartitionerOrigin::Inferred
        };
    }

    /// Returns the records with a known partition, in the form that inference takes.
    fn to_observed_topic(&self) -> ObservedTopic {
        let mut observed = new_checked_topic(
            self.from.partition_count,
            ObservedTopic::MAX_INFERENCE_KEYS,
            INFERENCE_KEY_MEMORY,
        );
        for (key, key_records) in self.keys.iter() {
            for (partition, records) in key_records.by_partition() {
                observed.add_key(Some(key), partition, records, RecordMetadata::default());
            }
        }
        observed
    }

    /// Fails if only the lines of a log whose keys may include a message show the partitioner that
    /// was inferred.
    pub(super) fn check_doubtful_lines(&self) -> Result<(), Error> {
        let Some(other_lines) = &self.without_doubtful else { return Ok(()) };
        check_named_rules(self.from.partitioner().rule(), &self.doubtful_lines, other_lines)
    }

    /// Fails with "cannot tell" if the partitioner before the change hashes something other than
    /// the key, and the records' partitions show that the input's keys are not that value.
    pub(super) fn check_keys_are_hashed_input(&self) -> Result<(), Error> {
        let partitioner = self.from.partitioner();
        let mut evidence = HashedInputEvidence::default();
        if self.from.hashes_other_input() {
            for (key, key_records) in self.keys.iter() {
                let expected = assigned_partition(self.place(self.from, key));
                for (partition, records) in key_records.by_partition() {
                    evidence.add(partitioner, Some(key), expected == Some(partition), records);
                }
            }
        }

        match evidence.inconclusive_reason(partitioner) {
            Some(reason) => Err(Error::new(reason).with_kind(ErrorKind::CannotTell)),
            None => Ok(()),
        }
    }

    /// Returns where `key` goes on one side of the change.
    pub(super) fn place(&self, side: Partitioning, key: &[u8]) -> Placement {
        self.hashed_form.place(side.partitioner(), Some(key), side.partition_count)
    }

    /// Counts the keys that would move if the topic got `partition_count` partitions instead.
    pub(super) fn count_keys_moved_by(&self, partition_count: PartitionCount) -> usize {
        let to = Partitioning { partition_count, ..self.to };
        self.keys
            .iter()
            .filter(|(key, _)| self.place(self.from, key) != self.place(to, key))
            .count()
    }

    /// Returns where a producer that has already switched to the new partitioner puts `key`, or
    /// `None` if the rule does not change. The topic still has its old partition count, so such a
    /// producer uses that count.
    fn place_after_early_switch(&self, key: &[u8]) -> Option<Placement> {
        if self.from.has_same_rule(self.to) {
            return None;
        }
        let switched = Partitioning { partition_count: self.from.partition_count, ..self.to };
        Some(self.place(switched, key))
    }

    /// Returns the routes of all keys, including the keys that stay.
    ///
    /// A key can have two routes if the rule changes and several partitioners wrote the key. The
    /// records that the new partitioner wrote move only if the partition count changes too.
    fn routes(&self) -> impl Iterator<Item = KeyRoute<'_>> {
        self.keys.iter().flat_map(|(key, key_records)| {
            let from = self.place(self.from, key);
            let to = self.place(self.to, key);
            let switched = self.place_after_early_switch(key).unwrap_or(from);
            let old_records = key_records.count_from_old_partitioner(from, switched);
            let other_records = key_records.total - old_records;

            // A key whose records all have weight 0 still gets one route.
            let old_route = (old_records > 0 || other_records == 0).then_some(KeyRoute {
                key,
                from,
                to,
                records: old_records,
            });
            // If the new partitioner wrote none of the other records, neither side of the change
            // applies to them, and they count as staying.
            let other_from = if key_records.count_at(switched) > 0 { switched } else { to };
            let other_route = (other_records > 0).then_some(KeyRoute {
                key,
                from: other_from,
                to,
                records: other_records,
            });
            old_route.into_iter().chain(other_route)
        })
    }

    /// Counts the records that are neither where the old partitioner puts them nor, if the rule
    /// changes, where the new one does. Both are tested with the partition count before the change.
    pub(super) fn count_misplaced_records(&self) -> u64 {
        let mut misplaced = 0;
        for (key, key_records) in self.keys.iter() {
            let Placement::Partition(old_partition) = self.place(self.from, key) else { continue };
            let new_partition = self.place_after_early_switch(key).and_then(assigned_partition);

            for (partition, records) in key_records.by_partition() {
                if partition != old_partition && Some(partition) != new_partition {
                    misplaced += records;
                }
            }
        }
        misplaced
    }

    /// Returns one route for each key whose partition changes.
    ///
    /// A key that moves from two partitions has the old partitioner's partition, and the records of
    /// both.
    pub(super) fn find_moves(&self) -> Vec<KeyRoute<'_>> {
        let mut moves: Vec<_> = self.routes().filter(|route| route.from != route.to).collect();
        moves.dedup_by(|second, first| {
            let is_same_key = second.key == first.key;
            if is_same_key {
                first.records += second.records;
            }
            is_same_key
        });
        moves
    }

    /// Returns the number of keys and records for each pair of an old and a new partition, sorted
    /// by those partitions. Keys without a partition on either side are not included.
    pub(super) fn compute_flows(&self) -> Vec<Flow> {
        let mut flows: HashMap<(u32, u32), Flow> = HashMap::new();
        for route in self.routes() {
            if let (Placement::Partition(from), Placement::Partition(to)) = (route.from, route.to) {
                let flow =
                    flows.entry((from, to)).or_insert(Flow { from, to, keys: 0, records: 0 });
                flow.keys += 1;
                flow.records = flow.records.saturating_add(route.records);
            }
        }

        let mut flows: Vec<Flow> = flows.into_values().collect();
        flows.sort_unstable_by_key(|flow| (flow.from, flow.to));
        flows
    }
}

/// Returns the partitioners that wrote a topic by hashing `hashed_form`, starting with the one that
/// wrote the most records. Each rule is represented by its most common client. The partitioner of a
/// tool that inference recognized comes last. The list is empty if the records identify none.
fn find_writing_partitioners(inference: &Inference, hashed_form: HashedForm) -> Vec<Resolved> {
    let mut partitioners = Vec::new();
    if has_identified_rule(inference) {
        let rules = inference
            .components
            .iter()
            .filter(|component| component.hashed_form == hashed_form)
            .filter_map(|component| component.rule())
            .filter(|rule| rule.key_part().is_some() || !clients_using(rule).is_empty());
        partitioners.extend(rules.filter_map(|rule| resolve(partitioner_name_for_rule(rule)).ok()));
    }
    if let Some(name) = inference.tool.as_ref().and_then(|tool| tool.partitioner) {
        partitioners.extend(resolve(name).ok());
    }
    partitioners
}

/// Returns whether one or several rules fit, a rule fits with another partition count or other
/// hashed bytes, or different rules explain different records.
fn has_identified_rule(inference: &Inference) -> bool {
    matches!(
        inference.verdict,
        Verdict::One
            | Verdict::Several
            | Verdict::OtherCount
            | Verdict::OtherBytes
            | Verdict::Mixture
    )
}
