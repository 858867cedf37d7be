use copartition::{PartitionCount, Resolved};

use super::entities::Entities;
use super::events::{Events, FieldNames};
use super::redaction::shown_names;
use super::result::{FEW_SPLIT, KeyChoice, KeyVerdict, PossibleKey};
use super::value_shapes::ValueShapes;
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::key::{KeyDisplay, ShownKey};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::questions::spread::{SimulatedAssigner, Spread, SpreadCounter};
use crate::records::{Batch, RecordSource};

/// Asks which field of events, or which pair of fields, makes a good key.
///
/// A source gives each event as its record's key, see [`push_event_field`](crate::records::push_event_field). The
/// first 100,000 events, or 64 MiB of them, tell which fields there are and which pairs are worth a
/// look; then all events are counted. Memory is bounded in bytes.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::{Analysis, ChooseKeyOptions, KeyVerdict};
/// use copartition_input::{ReadOptions, InputFormat, KeyField, open};
///
/// let rows: String = (0..6000).map(|row| format!("user-{},{row}\n", row % 600)).collect();
/// let events = Box::new(std::io::Cursor::new(format!("user,event\n{rows}")));
/// let fields = ReadOptions { key_field: Some(KeyField::AllFields), ..ReadOptions::default() };
/// let partitions = PartitionCount::new(6);
/// let mut choose = ChooseKeyOptions { partitions, ..Default::default() }.start()?;
/// choose.read_source(open(InputFormat::Csv, "events.csv", events, &fields)?.as_mut())?;
///
/// let choice = choose.finish()?;
/// assert_eq!(choice.keys[0].fields, ["user"]);
/// assert_eq!(choice.keys[0].verdict, KeyVerdict::Good);
/// assert_eq!(choice.keys[1].verdict, KeyVerdict::Poor);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct ChooseKeyOptions {
    /// The partition count; [`defaults::CHOOSE_KEY_PARTITIONS`] by default.
    pub partitions: Option<PartitionCount>,
    /// The fields of each key to compare; without any, the fields of the events are compared.
    pub keys: Vec<Vec<String>>,
    /// The field that identifies what must stay in order: all its records must have one key.
    pub entity: Option<String>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

/// Reads the events for [`ChooseKeyOptions`].
pub struct ChooseKeyAnalysis {
    options: ChooseKeyOptions,
    by: Resolved,
    count: PartitionCount,
    names: FieldNames,
    /// The name of each field in the answer.
    shown_names: Vec<String>,
    /// What the values of each field look like.
    looks: Vec<ValueShapes>,
    /// The first events, until it is known what to count.
    first: Vec<Events>,
    first_bytes: usize,
    counted: Option<Counted>,
    source: String,
}

/// What is counted of all events.
struct Counted {
    /// The fields of each key, and its load.
    keys: Vec<(Vec<usize>, SpreadCounter)>,
    entity: Option<Entity>,
    entities: Entities,
    left_out: usize,
}

/// The field that identifies what must stay in order, such as a customer.
#[derive(Clone, Copy)]
struct Entity {
    field: usize,
    is_assumed: bool,
}

/// After this many events, or bytes of them, it decides what to count.
const FIRST_EVENTS: usize = 100_000;
const FIRST_BYTES: usize = 64 << 20;
/// If there are more fields, the worst are left out: each one takes memory and time.
const MOST_FIELDS: usize = 12;
/// More pairs would not help to decide.
const MOST_PAIRS: usize = 3;
/// A pair must support this many times as many partitions as the better one of its fields.
const LEAST_GAIN: f64 = 1.5;
/// With fewer entities that repeat, it is not known which fields stay the same for them.
const LEAST_ENTITIES: usize = 20;

impl ChooseKeyOptions {
    /// The most partitions: their load is counted for each key.
    pub const MAX_PARTITIONS: u32 = 10_000;

    /// Starts with no events.
    ///
    /// # Errors
    ///
    /// More partitions than [`MAX_PARTITIONS`](Self::MAX_PARTITIONS).
    pub fn start(self) -> Result<ChooseKeyAnalysis, Error> {
        let by = defaults::partitioner_or_default(None)?;
        let default = PartitionCount::try_from(i64::from(defaults::CHOOSE_KEY_PARTITIONS));
        let count = self.partitions.map_or(default, Ok).map_err(Error::new)?;
        if count.get() > Self::MAX_PARTITIONS {
            let (most, got) = (Self::MAX_PARTITIONS, count.get());
            let why = format_args!("a key must be chosen for at most {most} partitions, got {got}");
            return Err(Error::new(why));
        }
        Ok(ChooseKeyAnalysis {
            options: self,
            by,
            count,
            names: FieldNames::default(),
            shown_names: Vec::new(),
            looks: Vec::new(),
            first: Vec::new(),
            first_bytes: 0,
            counted: None,
            source: String::new(),
        })
    }
}

impl Analysis for ChooseKeyAnalysis {
    type Output = KeyChoice;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.source = source.name().into();
        let mut batch = Batch::new();
        while source.read(&mut batch)? {
            let events = Events::from_batch(&batch, &mut self.names);
            if let Some(counted) = &mut self.counted {
                counted.add(&events, &self.source)?;
                continue;
            }
            self.first_bytes += events.bytes();
            self.first.push(events);
            let events: usize = self.first.iter().map(Events::len).sum();
            if events >= FIRST_EVENTS || self.first_bytes >= FIRST_BYTES {
                let counted = self.pick_candidates()?;
                self.names.keep(&counted.fields());
                self.counted = Some(counted);
            }
        }
        Ok(())
    }

    fn finish(mut self) -> Result<KeyChoice, Error> {
        let counted = self.counted.take().map_or_else(|| self.pick_candidates(), Ok)?;
        Ok(self.choice(&counted, &self.options.key_display))
    }
}

impl ChooseKeyAnalysis {
    /// Uses the first events to decide what to count, and then counts them.
    fn pick_candidates(&mut self) -> Result<Counted, Error> {
        let first = std::mem::take(&mut self.first);
        let fields = 0..self.names.all().len();
        let columns = |field| first.iter().filter_map(move |events| events.column(field));
        self.looks = fields.clone().map(|field| ValueShapes::count(columns(field))).collect();
        let ChooseKeyOptions { keys, entity, key_display: shown, .. } = &self.options;
        let given: Vec<_> = keys.iter().flatten().chain(entity).collect();
        self.shown_names = match shown.redact {
            true => shown_names(self.names.all(), &first, &given),
            false => self.names.all().to_vec(),
        };

        let entity = self.options.entity.as_ref().map(|name| self.field(name)).transpose()?;
        let mut entity = entity.map(|field| Entity { field, is_assumed: false });
        if !self.options.keys.is_empty() {
            let fields = |key: &Vec<String>| key.iter().map(|name| self.field(name)).collect();
            let keys = self.options.keys.iter().map(fields).collect::<Result<Vec<_>, Error>>()?;
            return self.count(&first, keys, entity);
        }

        let all = self.rank_keys(&first, fields.map(|field| vec![field]).collect(), entity)?;
        let is_entity = |key: &PossibleKey| entity.is_some_and(|it| key.columns == [it.field]);
        let (best, others) = all.split_at(all.len().min(MOST_FIELDS));
        let best: Vec<&PossibleKey> =
            best.iter().chain(others.iter().find(|key| is_entity(key))).collect();
        entity = entity.or_else(|| infer_entity(&first, &best));
        let mut keys: Vec<Vec<usize>> = best.iter().map(|key| key.columns.clone()).collect();
        keys.sort_unstable();
        keys.extend(self.pairs(&first, &best, entity)?);
        let left_out = all.len() - best.len();
        Ok(Counted { left_out, ..self.count(&first, keys, entity)? })
    }

    fn field(&self, name: &str) -> Result<usize, Error> {
        self.names.column(name).ok_or_else(|| {
            let got = self.names.all().join(", ");
            Error::in_source(
                &self.source,
                Error::invalid_value(format_args!("there must be a field {name}"), got),
            )
        })
    }

    /// Finds pairs of fields that are much better together, where no field is good.
    fn pairs(
        &self,
        first: &[Events],
        fields: &[&PossibleKey],
        entity: Option<Entity>,
    ) -> Result<Vec<Vec<usize>>, Error> {
        if fields.iter().any(|key| key.verdict == KeyVerdict::Good) {
            return Ok(Vec::new());
        }
        let ids = fields.iter().filter(|key| key.looks_like_id());
        let ids: Vec<usize> = ids.flat_map(|key| key.columns.clone()).collect();
        let mut pairs = Vec::new();
        for one in &ids {
            pairs.extend(ids.iter().filter(|other| one < other).map(|other| vec![*one, *other]));
        }
        let mut pairs = self.rank_keys(first, pairs, entity)?;
        pairs.retain(|pair| {
            let is_part =
                |key: &&&PossibleKey| key.columns.iter().all(|field| pair.columns.contains(field));
            let best_single = fields.iter().filter(is_part).map(|key| key.most_partitions);
            let best_single = best_single.max().unwrap_or(0);
            pair.verdict != KeyVerdict::Poor
                && pair.keeps_entities()
                && pair.most_partitions as f64 >= LEAST_GAIN * best_single as f64
        });
        Ok(pairs.into_iter().take(MOST_PAIRS).map(|pair| pair.columns).collect())
    }

    /// Compares keys of these fields by the first events; the best is first.
    fn rank_keys(
        &self,
        first: &[Events],
        keys: Vec<Vec<usize>>,
        entity: Option<Entity>,
    ) -> Result<Vec<PossibleKey>, Error> {
        Ok(self.choice(&self.count(first, keys, entity)?, &KeyDisplay::default()).keys)
    }

    /// Counts the first events by keys of these fields.
    fn count(
        &self,
        first: &[Events],
        keys: Vec<Vec<usize>>,
        entity: Option<Entity>,
    ) -> Result<Counted, Error> {
        let entities = Entities::new(keys.len());
        let max_keys = SpreadCounter::MAX_KEYS / keys.len().max(1);
        let counter = |key| {
            let spread = SpreadCounter::new(&self.by, self.count, SimulatedAssigner::Apart, 0)?;
            Ok((key, spread.with_limits(max_keys, DEFAULT_KEY_MEMORY)))
        };
        let keys = keys.into_iter().map(counter).collect::<Result<_, Error>>()?;
        let mut counted = Counted { keys, entity, entities, left_out: 0 };
        first.iter().try_for_each(|events| counted.add(events, &self.source))?;
        Ok(counted)
    }

    fn choice(&self, counted: &Counted, shown: &KeyDisplay) -> KeyChoice {
        let name = |field: &usize| self.shown_names.get(*field).cloned().unwrap_or_default();
        let mut choice = KeyChoice {
            schema: SCHEMA_VERSION,
            partitions: self.count.get(),
            records: 0,
            entity: counted.entity.map(|entity| name(&entity.field)),
            entity_assumed: counted.entity.is_some_and(|entity| entity.is_assumed),
            keys: Vec::new(),
            left_out: counted.left_out,
        };
        let split = counted.entities.split().unwrap_or_default();
        for (at, (columns, spread)) in counted.keys.iter().enumerate() {
            let Spread { totals, keys, hot_keys, .. } = spread.to_result(1, shown);
            let heaviest = hot_keys.into_iter().next();
            let keyed = (totals.records - totals.null_key_records) as f64;
            let looks = columns
                .iter()
                .filter_map(|field| Some((self.names.all().get(*field)?, self.looks.get(*field)?)));
            let amounts = looks.clone().map(|(name, looks)| looks.amounts(name));
            choice.records = totals.records;
            choice.keys.push(PossibleKey {
                fields: columns.iter().map(name).collect(),
                verdict: KeyVerdict::Poor,
                sentence: String::new(),
                heaviest_share: heaviest.as_ref().map_or(0.0, |heaviest| heaviest.share),
                heaviest: heaviest.map_or_else(|| ShownKey::new(None, shown), |hot| hot.key),
                distinct_keys: keys.keys,
                keys_exact: keys.keys_exact,
                records_per_key: (keys.keys > 0).then(|| keyed / keys.keys as f64),
                skew: totals.skew,
                most_partitions: keys.key_weight.map_or(0, |weight| weight.most_even_partitions),
                null_key_records: totals.null_key_records,
                made_from: looks.filter_map(|(_, looks)| looks.made_from()).min(),
                split_entities: split.get(at).copied(),
                amounts: amounts.max().unwrap_or_default(),
                columns: columns.clone(),
            });
        }
        choice.judge();
        choice
    }
}

/// Guesses the entity: the id that determines most other fields, as an order determines its
/// customer.
fn infer_entity(first: &[Events], fields: &[&PossibleKey]) -> Option<Entity> {
    let repeating = fields.iter().filter(|key| key.has_repeating_values());
    let repeating: Vec<usize> = repeating.flat_map(|key| key.columns.clone()).collect();
    let ids = fields.iter().filter(|key| key.looks_like_id());
    let found = ids.filter_map(|key| {
        let field = *key.columns.first()?;
        let mut entities = Entities::new(repeating.len());
        for events in first {
            let columns = repeating.iter().map(|field| events.column(*field));
            entities.add(events.column(field)?, columns);
        }
        let is_enough = entities.count_repeated() >= LEAST_ENTITIES;
        let split = entities.split().filter(|_| is_enough)?;
        // One of them is the field itself.
        let same = split.iter().filter(|split| **split <= FEW_SPLIT).count() - 1;
        (same > 0).then_some((same, key.distinct_keys, field))
    });
    found.max().map(|(_, _, field)| Entity { field, is_assumed: true })
}

impl Counted {
    /// The fields that it needs.
    fn fields(&self) -> Vec<usize> {
        let of_keys = self.keys.iter().flat_map(|(key, _)| key).copied();
        of_keys.chain(self.entity.map(|entity| entity.field)).collect()
    }

    fn add(&mut self, events: &Events, source: &str) -> Result<(), Error> {
        let keys: Vec<Batch> = self.keys.iter().map(|(key, _)| events.keys(key)).collect();
        if let Some(entities) = self.entity.and_then(|entity| events.column(entity.field)) {
            self.entities.add(entities, keys.iter().map(Some));
        }
        for ((_, spread), batch) in self.keys.iter_mut().zip(keys) {
            spread.read_source(&mut SingleBatch { name: source, batch: Some(batch) })?;
        }
        Ok(())
    }
}

/// Gives one batch.
struct SingleBatch<'a> {
    name: &'a str,
    batch: Option<Batch>,
}

impl RecordSource for SingleBatch<'_> {
    fn name(&self) -> &str {
        self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        let next = self.batch.take();
        let is_there = next.is_some();
        *batch = next.unwrap_or_default();
        Ok(is_there)
    }
}
