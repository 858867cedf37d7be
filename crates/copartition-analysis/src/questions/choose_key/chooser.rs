//! The options and the main loop of `choose-key`.
//!
//! Counting every field and every pair of fields over all events would take too much memory. So the
//! analysis buffers the first events as a **sample**, and uses it to pick the **candidates**: the
//! fields and pairs of fields that are worth comparing as keys. It then counts only those.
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
use super::value_shapes::ValueShapes;
use super::verdict::MAX_SPLIT_FRACTION;
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::key::{KeyDisplay, ShownKey};
use crate::questions::spread::Spread;
use crate::records::{Batch, RecordSource};

/// The sample is complete once it has this many events. A larger sample picks candidates more
/// reliably, but takes more memory and time.
const MAX_SAMPLE_EVENTS: usize = 100_000;

/// The sample is also complete once it takes this much memory.
const MAX_SAMPLE_BYTES: usize = 64 << 20;

/// The number of best single fields that are counted over all events. Each takes memory and time.
const MAX_CANDIDATE_FIELDS: usize = 12;

/// The number of best pairs of fields that are suggested. More would not help the user to decide.
const MAX_CANDIDATE_PAIRS: usize = 3;

/// A pair is suggested only if it can load this many times as many partitions evenly as the better
/// of its two fields can. A higher value suggests fewer pairs.
const MIN_PAIR_GAIN: f64 = 1.5;

/// A field is guessed to be the entity only if at least this many of its values occur more than
/// once. With fewer, other fields could stay constant for those values by coincidence.
const MIN_REPEATED_ENTITIES: usize = 20;

/// The options of `choose-key`, which finds the field or pair of fields that makes the best key.
///
/// The source must encode each event as the key of a record, with
/// [`push_event_field`](crate::records::push_event_field). The first 100,000 events, or the first
/// 64 MiB, determine which fields and pairs of fields are compared. The comparison then counts all
/// events, in bounded memory.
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
    /// Fails if the partition count exceeds [`MAX_PARTITIONS`](Self::MAX_PARTITIONS).
    pub fn start(self) -> Result<ChooseKeyAnalysis, Error> {
        let partitioner = defaults::partitioner_or_default(None)?;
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

        Ok(ChooseKeyAnalysis {
            options: self,
            partitioner,
            partition_count,
            field_names: FieldNames::default(),
            display_names: Vec::new(),
            value_shapes: Vec::new(),
            sample: Vec::new(),
            sample_bytes: 0,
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
    sample_bytes: usize,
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
                None => self.add_to_sample(events)?,
            }
        }
        Ok(())
    }

    fn finish(mut self) -> Result<KeyChoice, Error> {
        let counters = match self.counters.take() {
            Some(counters) => counters,
            None => self.pick_candidates()?,
        };
        Ok(self.build_result(&counters, &self.options.key_display))
    }
}

impl ChooseKeyAnalysis {
    /// Buffers `events`, and picks the candidates once the sample is complete.
    fn add_to_sample(&mut self, events: EventTable) -> Result<(), Error> {
        self.sample_bytes += events.estimated_bytes();
        self.sample.push(events);

        let event_count: usize = self.sample.iter().map(EventTable::len).sum();
        if event_count >= MAX_SAMPLE_EVENTS || self.sample_bytes >= MAX_SAMPLE_BYTES {
            let counters = self.pick_candidates()?;
            self.field_names.restrict_to(&counters.used_columns());
            self.counters = Some(counters);
        }
        Ok(())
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
        self.value_shapes = (0..names.len())
            .map(|column| {
                ValueShapes::count(sample.iter().filter_map(|events| events.column(column)))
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
            let error = Error::new(format_args!("there is no field {name}"))
                .with_value("; the fields are: ", all_names);
            Error::in_source(&self.source_name, error)
        })
    }

    /// Picks the best single fields and pairs of fields, when the user has not named any keys.
    fn search_candidates(
        &self,
        sample: &[EventTable],
        entity: Option<EntityField>,
    ) -> Result<CandidateCounters, Error> {
        let single_fields = (0..self.field_names.all().len()).map(|column| vec![column]).collect();
        let ranked_fields = self.rank_candidates(sample, single_fields, entity)?;

        // The entity that the user named stays a candidate even if it is not among the best fields.
        let (top, rest) = ranked_fields.split_at(ranked_fields.len().min(MAX_CANDIDATE_FIELDS));
        let mut best_fields: Vec<&PossibleKey> = top.iter().collect();
        if let Some(entity) = entity {
            best_fields.extend(rest.iter().find(|key| key.columns == [entity.column]));
        }
        let entity = entity.or_else(|| infer_entity(sample, &best_fields));

        let mut candidates: Vec<_> = best_fields.iter().map(|key| key.columns.clone()).collect();
        candidates.sort_unstable();
        candidates.extend(self.find_useful_pairs(sample, &best_fields, entity)?);

        let mut counters = self.count_sample(sample, candidates, entity)?;
        counters.omitted_field_count = ranked_fields.len() - best_fields.len();
        Ok(counters)
    }

    /// Returns the pairs of id-like fields that make a much better key than either field does. If
    /// a single field is already a good key, no pair is needed.
    ///
    /// In `examples/data/flights.csv` with `--weight-field count`, `origin` and `destination` are
    /// each only fair because of busy airports, so their pair is suggested. A pair is rejected if
    /// it is a poor key, if it splits entities, or if it gains less than [`MIN_PAIR_GAIN`], as a
    /// tenant does when it is added to a user who belongs to just that tenant.
    fn find_useful_pairs(
        &self,
        sample: &[EventTable],
        fields: &[&PossibleKey],
        entity: Option<EntityField>,
    ) -> Result<Vec<Vec<usize>>, Error> {
        if fields.iter().any(|field| field.verdict == KeyVerdict::Good) {
            return Ok(Vec::new());
        }

        let id_columns = columns_where(fields, PossibleKey::looks_like_id);
        let mut pairs = Vec::new();
        for &first in &id_columns {
            for &second in &id_columns {
                if first < second {
                    pairs.push(vec![first, second]);
                }
            }
        }

        let mut ranked_pairs = self.rank_candidates(sample, pairs, entity)?;
        // `most_partitions` is the largest partition count at which a candidate's busiest key has
        // no more records than an average partition.
        ranked_pairs.retain(|pair| {
            let best_single_field_partitions = fields
                .iter()
                .filter(|field| field.columns.iter().all(|column| pair.columns.contains(column)))
                .map(|field| field.most_partitions)
                .max()
                .unwrap_or(0);
            pair.verdict != KeyVerdict::Poor
                && pair.keeps_entities_together()
                && pair.most_partitions as f64
                    >= MIN_PAIR_GAIN * best_single_field_partitions as f64
        });
        Ok(ranked_pairs.into_iter().take(MAX_CANDIDATE_PAIRS).map(|pair| pair.columns).collect())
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
        let mut choice = KeyChoice {
            schema: SCHEMA_VERSION,
            partitions: self.partition_count.get(),
            records: 0,
            entity: counters.entity.map(|entity| self.display_name(entity.column)),
            entity_assumed: counters.entity.is_some_and(|entity| entity.is_inferred),
            keys: Vec::new(),
            left_out: counters.omitted_field_count,
        };

        let split_fractions = counters.entity_tracker.split_fractions().unwrap_or_default();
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
        let (heaviest, heaviest_share) = match hot_keys.into_iter().next() {
            Some(hot_key) => (hot_key.key, hot_key.share),
            None => (ShownKey::new(None, key_display), 0.0),
        };

        let fields = columns.iter().filter_map(|&column| {
            Some((self.field_names.all().get(column)?, self.value_shapes.get(column)?))
        });
        // If the fields have different time patterns, the first variant of `MadeFrom` wins. So a
        // pair that includes a timestamp counts as a time.
        let time_pattern = fields.clone().filter_map(|(_, shapes)| shapes.time_pattern()).min();
        let amount_likelihood = fields.map(|(name, shapes)| shapes.amount_likelihood(name)).max();

        PossibleKey {
            fields: columns.iter().map(|&column| self.display_name(column)).collect(),
            verdict: KeyVerdict::Poor,
            sentence: String::new(),
            heaviest,
            heaviest_share,
            distinct_keys,
            keys_exact: key_totals.keys_exact,
            records_per_key: (distinct_keys > 0).then(|| keyed_records / distinct_keys as f64),
            skew: totals.skew,
            most_partitions: key_totals.key_weight.map_or(0, |weight| weight.most_even_partitions),
            null_key_records: totals.null_key_records,
            made_from: time_pattern,
            split_entities: split_fraction,
            amount_likelihood: amount_likelihood.unwrap_or_default(),
            columns: columns.to_vec(),
        }
    }

    fn display_name(&self, column: usize) -> String {
        self.display_names.get(column).cloned().unwrap_or_default()
    }
}

/// Guesses which field identifies the entity: the id-like field that determines the most other
/// fields. Among equals, the field with the most distinct values wins.
///
/// In events about orders, `order_id` is chosen, because all events of one order have the same
/// `user_id` and `tenant`. `tenant` is rejected, because it determines no other field.
fn infer_entity(sample: &[EventTable], fields: &[&PossibleKey]) -> Option<EntityField> {
    let repeating_columns = columns_where(fields, PossibleKey::has_repeating_values);
    let scores = fields.iter().filter(|field| field.looks_like_id()).filter_map(|field| {
        let column = *field.columns.first()?;
        let determined_count = count_determined_fields(sample, column, &repeating_columns)?;
        (determined_count > 0).then_some((determined_count, field.distinct_keys, column))
    });
    let (_, _, column) = scores.max()?;
    Some(EntityField { column, is_inferred: true })
}

/// Counts the other `columns` that stay constant within (nearly) each value of `id_column`, which
/// must be one of `columns`. Returns `None` if the sample has too little data for `id_column`.
fn count_determined_fields(
    sample: &[EventTable],
    id_column: usize,
    columns: &[usize],
) -> Option<usize> {
    let mut tracker = EntityTracker::new(columns.len());
    for events in sample {
        let values = columns.iter().map(|&column| events.column(column));
        tracker.add_events(events.column(id_column)?, values);
    }
    if tracker.count_repeated() < MIN_REPEATED_ENTITIES {
        return None;
    }

    let split_fractions = tracker.split_fractions()?;
    let constant_count =
        split_fractions.iter().filter(|split| **split <= MAX_SPLIT_FRACTION).count();
    // The id always determines itself, which does not count.
    Some(constant_count - 1)
}

/// Returns the columns of those `fields` that satisfy `predicate`.
fn columns_where(fields: &[&PossibleKey], predicate: fn(&PossibleKey) -> bool) -> Vec<usize> {
    let matching = fields.iter().filter(|field| predicate(field));
    matching.flat_map(|field| field.columns.iter().copied()).collect()
}
