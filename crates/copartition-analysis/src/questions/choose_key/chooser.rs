//! The options and the main loop of `choose-key`.
//!
//! The **candidates** are the fields and pairs of fields that are compared as keys. Counting every
//! pair over all events would take too much memory. So the analysis buffers the first events as a
//! **sample**, which proposes pairs and entities. Every single field is counted over all events,
//! because the sample cannot rule one out: the ids of a million customers look unique in it.
//!
//! Internally a field is identified by its column index in [`FieldNames`], and a candidate by the
//! list of its columns.
//!
//! An **event** is a set of named fields, such as a CSV row. The **entity** is the thing whose
//! records must stay in order, such as a customer. A candidate **splits** an entity if it gives
//! that entity's records several keys.

use copartition::{PartitionCount, Resolved};

use super::counters::{Candidate, CandidateCounters, EntityField};
use super::entity_tracker::EntityTracker;
use super::events::{EventTable, FieldNames};
use super::redaction::redact_field_names;
use super::result::{KeyChoice, KeyVerdict, PossibleKey};
use super::selection::{
    infer_entity, infer_entity_from_sample, possible_pairs, reliable_split_fractions,
    select_fields, select_pairs,
};
use super::value_shapes::ValueShapes;
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::key::{KeyDisplay, ShownKey};
use crate::observed::Span;
use crate::questions::spread::{Spread, TimestampDetector};
use crate::records::{Batch, RecordSource};

/// The sample is complete once it has this many events. A larger sample picks candidates more
/// reliably, but takes more memory and time.
const MAX_SAMPLE_EVENTS: usize = 100_000;

/// The sample is also complete once it takes this much memory.
const MAX_SAMPLE_BYTES: usize = 64 << 20;

/// The options of `choose-key`, which finds the field or pair of fields that makes the best key.
///
/// The source must encode each event as the key of a record, with
/// [`push_event_field`](crate::records::push_event_field). The first 100,000 events, or the first
/// 64 MiB, determine which pairs of fields are compared. Those pairs and all fields of these events
/// are then counted over all events, in bounded memory.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::{Analysis, ChooseKeyOptions, KeyVerdict};
/// use copartition_input::{InputFormat, KeyField, ReadOptions, open};
///
/// let rows: String = (0..6000).map(|row| format!("user-{},{row}\n", row % 600)).collect();
/// let events = Box::new(std::io::Cursor::new(format!("user,event\n{rows}")));
/// let options = ReadOptions { key_field: Some(KeyField::AllFields), ..ReadOptions::default() };
/// let partitions = PartitionCount::new(6);
/// let mut analysis = ChooseKeyOptions { partitions, ..Default::default() }.start()?;
/// analysis.read_source(open(InputFormat::Csv, "events.csv", events, &options)?.as_mut())?;
///
/// let choice = analysis.finish()?;
/// assert_eq!(choice.keys[0].fields, ["user"]);
/// assert_eq!(choice.keys[0].verdict, KeyVerdict::Good);
/// assert_eq!(choice.keys[1].verdict, KeyVerdict::Poor);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct ChooseKeyOptions {
    /// The partition count. The default is [`defaults::CHOOSE_KEY_PARTITIONS`].
    pub partitions: Option<PartitionCount>,
    /// The partitioner whose load is rated. The default is [`defaults::PARTITIONER`].
    pub partitioner: Option<Resolved>,
    /// The keys to compare, each as a list of field names. If this is empty, the analysis picks the
    /// keys from the fields of the events.
    pub keys: Vec<Vec<String>>,
    /// The field that identifies what must stay in order, such as a customer. All records with the
    /// same value in this field must get the same key.
    pub entity: Option<String>,
    /// How keys are shown in the result.
    pub key_display: KeyDisplay,
}

impl ChooseKeyOptions {
    /// The largest supported partition count. Each candidate key has counters for every partition.
    pub const MAX_PARTITIONS: u32 = 10_000;

    /// Starts an analysis that has not read any events.
    ///
    /// # Errors
    ///
    /// Fails if the partition count exceeds [`MAX_PARTITIONS`](Self::MAX_PARTITIONS), or if the
    /// partitioner ignores keys.
    pub fn start(self) -> Result<ChooseKeyAnalysis, Error> {
        let partitioner = defaults::partitioner_or_default(self.partitioner)?;
        if partitioner.partitioner.rule().is_none() {
            return Err(Error::new(format_args!(
                "{} does not hash keys, so no key is good with it: name the partitioner that your \
                 producer will use for them, such as java",
                partitioner.partitioner.name()
            )));
        }

        let partition_count = match self.partitions {
            Some(partition_count) => partition_count,
            None => PartitionCount::try_from(i64::from(defaults::CHOOSE_KEY_PARTITIONS))
                .map_err(Error::new)?,
        };
        if partition_count.get() > Self::MAX_PARTITIONS {
            return Err(Error::new(format_args!(
                "the partition count must be at most {} to choose a key, got {}",
                Self::MAX_PARTITIONS,
                partition_count.get()
            )));
        }

        let explicit_names = self.keys.iter().flatten().chain(&self.entity).cloned().collect();
        Ok(ChooseKeyAnalysis {
            options: self,
            partitioner,
            partition_count,
            field_names: FieldNames::new(explicit_names),
            display_names: Vec::new(),
            value_shapes: Vec::new(),
            sample: Vec::new(),
            sample_events: 0,
            sample_bytes: 0,
            sample_times: None,
            counters: None,
            source_name: String::new(),
        })
    }
}

/// A running `choose-key` analysis, created by [`ChooseKeyOptions::start`].
pub struct ChooseKeyAnalysis {
    options: ChooseKeyOptions,
    partitioner: Resolved,
    partition_count: PartitionCount,
    field_names: FieldNames,
    /// The name of each column in the result, which may be redacted.
    display_names: Vec<String>,
    /// What the values of each column look like in the sample, such as timestamps or amounts.
    value_shapes: Vec<ValueShapes>,
    /// The first events. They are buffered until the candidates are picked.
    sample: Vec<EventTable>,
    sample_events: usize,
    sample_bytes: usize,
    sample_times: Option<Span>,
    /// The counters of the candidates, or `None` while the sample is still being collected.
    counters: Option<CandidateCounters>,
    /// The name of the most recent source, for error messages.
    source_name: String,
}

impl Analysis for ChooseKeyAnalysis {
    type Output = KeyChoice;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.source_name = source.name().into();
        let mut batch = Batch::new();
        while source.read(&mut batch)? {
            let events = EventTable::from_batch(&batch, &mut self.field_names);
            match &mut self.counters {
                Some(counters) => counters.add_events(&events, &self.source_name)?,
                None => {
                    for record in batch.records() {
                        if let Some(timestamp) = record.metadata.timestamp {
                            Span::at(timestamp, record.weight).add_to(&mut self.sample_times);
                        }
                    }
                    self.add_to_sample(events)?;
                }
            }
        }
        Ok(())
    }

    fn finish(mut self) -> Result<KeyChoice, Error> {
        let choice = match self.counters.take() {
            Some(counters) if self.options.keys.is_empty() => self.select_best(counters),
            Some(counters) => self.build_result(&counters, &self.options.key_display),
            None => {
                let counters = self.pick_candidates()?;
                self.build_result(&counters, &self.options.key_display)
            }
        };
        self.check_float_ids(&choice)?;
        Ok(choice)
    }
}

impl ChooseKeyAnalysis {
    /// Fails if a key that the user named, or else the recommended one, has ids such as `5000.0`.
    /// Its load would not be that of the real ids. Any other candidate only gets a warning, because
    /// its field may be a quantity.
    fn check_float_ids(&self, choice: &KeyChoice) -> Result<(), Error> {
        let is_named = !self.options.keys.is_empty();
        let is_decisive = |rank: usize, key: &PossibleKey| {
            is_named || (rank == 0 && key.verdict != KeyVerdict::Poor)
        };
        for (rank, key) in choice.keys.iter().enumerate() {
            if is_decisive(rank, key) && key.has_long_float_ids {
                let message = format_args!(
                    "{} has ids such as 5000.0, and the .0 would be hashed as part of the key. \
                     Remove it, or name other candidate keys. If the producer really sends it, \
                     check that key with spread",
                    key.joined_fields()
                );
                return Err(Error::in_source(&self.source_name, message));
            }
        }
        Ok(())
    }

    /// Buffers `events`, and picks the candidates once the sample is complete.
    fn add_to_sample(&mut self, events: EventTable) -> Result<(), Error> {
        self.sample_bytes += events.estimated_bytes();
        self.sample_events += events.len();
        self.sample.push(events);

        if self.is_sample_full() {
            let counters = self.pick_candidates()?;
            self.field_names.restrict_to(&counters.used_columns());
            self.counters = Some(counters);
        }
        Ok(())
    }

    /// Returns whether the sample has reached a limit, so that the input may have more events.
    fn is_sample_full(&self) -> bool {
        self.sample_events >= MAX_SAMPLE_EVENTS || self.sample_bytes >= MAX_SAMPLE_BYTES
    }

    /// Consumes the sample to pick the candidates. The returned counters already include the
    /// sample.
    fn pick_candidates(&mut self) -> Result<CandidateCounters, Error> {
        let sample = std::mem::take(&mut self.sample);
        self.inspect_fields(&sample);

        let entity = match &self.options.entity {
            Some(name) => Some(EntityField { column: self.find_column(name)?, is_inferred: false }),
            None => None,
        };
        if self.options.keys.is_empty() {
            return self.search_candidates(&sample, entity);
        }

        let mut candidates = Vec::new();
        for names in &self.options.keys {
            let columns = names.iter().map(|name| self.find_column(name));
            candidates.push(columns.collect::<Result<_, Error>>()?);
        }
        self.count_sample(&sample, candidates, entity)
    }

    /// Determines the value shapes and the display name of each field from the sample.
    fn inspect_fields(&mut self, sample: &[EventTable]) {
        let names = self.field_names.all();
        self.value_shapes = names
            .iter()
            .enumerate()
            .map(|(column, name)| {
                let batches = sample.iter().filter_map(|events| events.column(column));
                ValueShapes::count(batches, &TimestampDetector::new(name, self.sample_times))
            })
            .collect();

        let ChooseKeyOptions { keys, entity, key_display, .. } = &self.options;
        self.display_names = if key_display.redact {
            let explicit_names: Vec<_> = keys.iter().flatten().chain(entity).collect();
            redact_field_names(names, sample, &explicit_names)
        } else {
            names.to_vec()
        };
    }

    /// Returns the column of a field that the user named, or an error that lists all fields.
    fn find_column(&self, name: &str) -> Result<usize, Error> {
        self.field_names.find_column(name).ok_or_else(|| {
            let all_names = self.field_names.all().join(", ");
            let scope = if self.is_sample_full() {
                format!(
                    " in the first {} events (if later events have it, put them first)",
                    self.sample_events
                )
            } else {
                String::new()
            };
            let error = Error::new(format_args!("there is no field {name}{scope}"))
                .with_value("; the fields are: ", all_names);
            Error::in_source(&self.source_name, error)
        })
    }

    /// Picks the fields and pairs of fields to count, when the user has not named any keys.
    fn search_candidates(
        &self,
        sample: &[EventTable],
        named_entity: Option<EntityField>,
    ) -> Result<CandidateCounters, Error> {
        let all_fields = || (0..self.field_names.all().len()).map(|column| vec![column]);
        let ranked_fields = self.rank_candidates(sample, all_fields().collect(), named_entity)?;
        let best_fields = select_fields(&ranked_fields, named_entity);
        let entity = named_entity.or_else(|| infer_entity_from_sample(&best_fields, sample));
        let ranked_pairs = self.rank_candidates(sample, possible_pairs(&best_fields), entity)?;
        let pairs = select_pairs(&ranked_pairs, &best_fields);

        // If the sample is the entire input, this selection is final.
        if !self.is_sample_full() {
            let mut candidates: Vec<_> =
                best_fields.iter().map(|key| key.columns.clone()).collect();
            candidates.sort_unstable();
            candidates.extend(pairs);
            let mut counters = self.count_sample(sample, candidates, entity)?;
            counters.omitted_field_count = ranked_fields.len() - best_fields.len();
            return Ok(counters);
        }

        let candidates = all_fields().chain(pairs).collect();
        let mut counters =
            CandidateCounters::new(candidates, entity, &self.partitioner, self.partition_count)?;
        if named_entity.is_none() {
            let unique_ids =
                ranked_fields.iter().filter(|field| field.may_be_id_that_repeats_later());
            let columns: Vec<usize> =
                unique_ids.flat_map(|field| &field.columns).copied().collect();
            counters.track_possible_entities(&columns);
        }
        for events in sample {
            counters.add_events(events, &self.source_name)?;
        }
        Ok(counters)
    }

    /// Builds the result of a search whose input did not fit in the sample. The counts of all
    /// events decide which fields and pairs are listed, and which field is the entity.
    fn select_best(&self, mut counters: CandidateCounters) -> KeyChoice {
        let named_entity = counters.entity.filter(|entity| !entity.is_inferred);
        counters.entity = named_entity;
        let ranked = self.build_result(&counters, &KeyDisplay::default()).keys;
        let best_fields = select_fields(&ranked, named_entity);
        counters.omitted_field_count = self.field_names.all().len() - best_fields.len();

        if named_entity.is_none() {
            counters.entity = infer_entity(&best_fields, |id_column, columns| {
                // The candidates start with all fields, so a column is also a candidate's index.
                let splits = reliable_split_fractions(counters.entity_trackers.get(&id_column)?)?;
                columns.iter().map(|&column| splits.get(column).copied()).collect()
            });
        }

        let mut choice = self.build_result(&counters, &self.options.key_display);
        let mut selected = select_pairs(&choice.keys, &best_fields);
        selected.extend(best_fields.iter().map(|field| field.columns.clone()));
        choice.keys.retain(|key| selected.contains(&key.columns));
        choice
    }

    /// Rates `candidates` by the sample only, and returns them with the best first.
    fn rank_candidates(
        &self,
        sample: &[EventTable],
        candidates: Vec<Vec<usize>>,
        entity: Option<EntityField>,
    ) -> Result<Vec<PossibleKey>, Error> {
        let counters = self.count_sample(sample, candidates, entity)?;
        Ok(self.build_result(&counters, &KeyDisplay::default()).keys)
    }

    /// Creates counters for `candidates`, and adds the sample to them.
    fn count_sample(
        &self,
        sample: &[EventTable],
        candidates: Vec<Vec<usize>>,
        entity: Option<EntityField>,
    ) -> Result<CandidateCounters, Error> {
        let mut counters =
            CandidateCounters::new(candidates, entity, &self.partitioner, self.partition_count)?;
        for events in sample {
            counters.add_events(events, &self.source_name)?;
        }
        Ok(counters)
    }

    /// Builds the result from `counters`, with the candidates rated and sorted.
    fn build_result(&self, counters: &CandidateCounters, key_display: &KeyDisplay) -> KeyChoice {
        let tracker = counters.entity_tracker();
        // If the user has named the keys, other fields do not matter.
        let has_ignored_fields =
            self.options.keys.is_empty() && self.field_names.ignored_values > 0;
        let mut choice = KeyChoice {
            schema: SCHEMA_VERSION,
            partitions: self.partition_count.get(),
            partitioner: self.partitioner.partitioner.name(),
            records: 0,
            entity: counters.entity.map(|entity| self.display_name(entity.column)),
            entity_assumed: counters.entity.is_some_and(|entity| entity.is_inferred),
            keys: Vec::new(),
            left_out: counters.omitted_field_count,
            ignored_values: has_ignored_fields.then_some(self.field_names.ignored_values),
            sampled_entities: tracker.and_then(EntityTracker::sample_size),
        };

        let split_fractions = tracker.and_then(EntityTracker::split_fractions).unwrap_or_default();
        for (index, Candidate { columns, load }) in counters.candidates.iter().enumerate() {
            // The `1` is the number of hot keys to list: only the busiest key is needed.
            let spread = load.to_result(1, key_display);
            let split_fraction = split_fractions.get(index).copied();
            choice.records = spread.totals.records;
            choice.keys.push(self.build_possible_key(columns, spread, split_fraction, key_display));
        }
        choice.rate_and_sort_keys();
        choice
    }

    /// Collects the measurements of one candidate. Its verdict and sentence are only placeholders,
    /// which [`KeyChoice::rate_and_sort_keys`] replaces.
    fn build_possible_key(
        &self,
        columns: &[usize],
        spread: Spread,
        split_fraction: Option<f64>,
        key_display: &KeyDisplay,
    ) -> PossibleKey {
        let Spread { totals, keys: key_totals, hot_keys, .. } = spread;
        let distinct_keys = key_totals.keys;
        let keyed_records = (totals.records - totals.null_key_records) as f64;
        let (busiest_key, busiest_key_share) = match hot_keys.into_iter().next() {
            Some(hot_key) => (hot_key.key, hot_key.share),
            None => (ShownKey::new(None, key_display), 0.0),
        };

        let fields = columns.iter().filter_map(|&column| {
            Some((self.field_names.all().get(column)?, self.value_shapes.get(column)?))
        });
        // If the fields have different time patterns, the first variant of `MadeFrom` wins. So a
        // pair that includes a timestamp counts as a time.
        let time_pattern = fields.clone().filter_map(|(_, shapes)| shapes.time_pattern()).min();
        let has_float_ids = fields.clone().any(|(name, shapes)| shapes.has_float_ids(name));
        let has_long_float_ids = fields
            .clone()
            .any(|(name, shapes)| shapes.has_float_ids(name) && shapes.has_long_zero_fraction);
        let amount_likelihood = fields.map(|(name, shapes)| shapes.amount_likelihood(name)).max();

        PossibleKey {
            fields: columns.iter().map(|&column| self.display_name(column)).collect(),
            verdict: KeyVerdict::Poor,
            sentence: String::new(),
            busiest_key,
            busiest_key_share,
            distinct_keys,
            keys_exact: key_totals.keys_exact,
            records_per_key: (distinct_keys > 0).then(|| keyed_records / distinct_keys as f64),
            skew: totals.skew,
            idle_load: totals.describe_idle_load(),
            max_balanced_partitions: key_totals
                .key_weight
                .map_or(0, |weight| weight.most_even_partitions),
            null_key_records: totals.null_key_records,
            time_dependence: time_pattern,
            split_entities: split_fraction,
            amount_likelihood: amount_likelihood.unwrap_or_default(),
            has_float_ids,
            has_long_float_ids,
            columns: columns.to_vec(),
        }
    }

    fn display_name(&self, column: usize) -> String {
        self.display_names.get(column).cloned().unwrap_or_default()
    }
}
