//! The JSON document of `choose-key`.

use serde::Serialize;

use super::value_shapes::{Amounts, MadeFrom};
use crate::key::ShownKey;
use crate::report::format_percent;

/// Which field, or which fields together, make a good key: the document of `choose-key`.
///
/// All counts of records are weighted: a row of weight 5 is five records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyChoice {
    /// The version of this shape.
    pub schema: u32,
    /// The topic's partition count.
    pub partitions: u32,
    /// All records.
    pub records: u64,
    /// The field that identifies what must stay in order, such as a customer; null where none was
    /// given or found.
    pub entity: Option<String>,
    /// Whether the entity was guessed: most other fields stay the same for one value of it.
    pub entity_assumed: bool,
    /// The possible keys, the best first.
    pub keys: Vec<PossibleKey>,
    /// How many fields are left out because others make better keys.
    pub left_out: usize,
}

/// One or several fields as the key of every record. `key` is the busiest key.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PossibleKey {
    /// The fields; the key is their text with a colon between.
    pub fields: Vec<String>,
    /// How good it is.
    pub verdict: KeyVerdict,
    /// Why, in one sentence.
    pub sentence: String,
    /// The busiest key.
    #[serde(flatten)]
    pub heaviest: ShownKey,
    /// Its share of all records, from 0 to 1.
    pub heaviest_share: f64,
    /// Distinct keys; an estimate unless keys_exact.
    pub distinct_keys: u64,
    /// Whether every distinct key was counted.
    pub keys_exact: bool,
    /// The records with a key divided by the distinct keys; null when no record has one.
    pub records_per_key: Option<f64>,
    /// The records of the fullest partition divided by their mean: 1 is even. Null when no record has
    /// a key.
    pub skew: Option<f64>,
    /// With more partitions than this, the busiest key has more records than an average partition.
    pub most_partitions: u64,
    /// Records in which one of the fields is missing or empty.
    pub null_key_records: u64,
    /// How its values change with time; null if they do not.
    pub made_from: Option<MadeFrom>,
    /// The share of the entities with several records that have several keys, from 0 to 1; null
    /// without an entity that has several records.
    pub split_entities: Option<f64>,
    /// Whether one of its fields has amounts, or numbers that may be amounts.
    #[serde(skip)]
    pub(super) amounts: Amounts,
    /// The places of its fields among those of the events.
    #[serde(skip)]
    pub(super) columns: Vec<usize>,
}

/// How good a key is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum KeyVerdict {
    /// It has many values, spreads evenly, and stays the same.
    Good,
    /// It works, but has a disadvantage.
    Fair,
    /// It overloads a partition, or loses the order.
    Poor,
}

impl KeyVerdict {
    pub(super) const fn word(self) -> &'static str {
        match self {
            Self::Good => "good",
            Self::Fair => "fair",
            Self::Poor => "poor",
        }
    }
}

/// A key that has fewer records than this on average is a new one with nearly every record.
const NEW_EACH_TIME: f64 = 1.1;
/// With more records without a key, the key is of little use.
const MANY_MISSING: f64 = 0.1;
/// From this skew on, a key is only fair.
const UNEVEN: f64 = 1.5;
/// From this skew on, a key is poor: one consumer falls behind while the others wait.
const OVERLOADED: f64 = 2.5;
/// Up to this share of the entities may have several keys, because real data has mistakes.
pub(super) const FEW_SPLIT: f64 = 0.01;

impl KeyChoice {
    /// Judges each key by its numbers, and sorts them: the best is first.
    pub(super) fn judge(&mut self) {
        let mut keys = std::mem::take(&mut self.keys);
        for key in &mut keys {
            let poor = key.why_poor(self).map(|why| (KeyVerdict::Poor, why));
            let fair = || Some((KeyVerdict::Fair, key.why_fair(self)?));
            let good = || (KeyVerdict::Good, key.why_good(self));
            (key.verdict, key.sentence) = poor.or_else(fair).unwrap_or_else(good);
        }
        keys.sort_by_cached_key(|key| {
            let is_entity = key.fields.iter().eq(&self.entity);
            // Rounded as it is printed, so that smaller differences do not count.
            let skew = key.skew.map_or(u64::MAX, |skew| (skew * 10.0).round() as u64);
            let by_load = match key.verdict {
                KeyVerdict::Poor => u64::MAX - key.distinct_keys,
                _ => skew,
            };
            // Among poor keys, the ones that people are likely to consider come first.
            (key.verdict, !is_entity, !key.looks_like_id(), key.fields.len(), by_load)
        });
        self.keys = keys;
    }
}

impl PossibleKey {
    pub(super) fn missing_share(&self, records: u64) -> f64 {
        self.null_key_records as f64 / records.max(1) as f64
    }

    /// Whether values repeat, as ids of things with several records do.
    pub(super) fn has_repeating_values(&self) -> bool {
        self.made_from != Some(MadeFrom::Time)
            && self.amounts != Amounts::Sure
            && self.distinct_keys > 1
            && self.records_per_key.is_some_and(|records| records >= NEW_EACH_TIME)
    }

    pub(super) fn looks_like_id(&self) -> bool {
        self.has_repeating_values() && self.amounts == Amounts::No
    }

    pub(super) fn keeps_entities(&self) -> bool {
        self.split_entities.is_none_or(|split| split <= FEW_SPLIT)
    }

    fn is_new_each_time(&self) -> bool {
        self.records_per_key.unwrap_or_default() < NEW_EACH_TIME
    }

    /// Whether it is the key that the records of a dump already have.
    pub(super) fn is_current(&self) -> bool {
        self.fields == ["key"]
    }

    /// If the current key is new each time, the topic is a table, such as one of customers.
    fn is_table_key(&self) -> bool {
        self.is_current() && self.made_from.is_none()
    }

    fn why_poor(&self, choice: &KeyChoice) -> Option<String> {
        let n = u64::from(choice.partitions);
        let missing = self.missing_share(choice.records);
        if self.distinct_keys == 0 {
            return Some("no record has it".into());
        }
        if self.distinct_keys == 1 && n > 1 {
            return Some("always the same: one partition gets everything".into());
        }
        if self.made_from == Some(MadeFrom::Time) {
            return Some("a time: records that belong together go to many partitions".into());
        }
        if self.is_new_each_time() && !self.is_table_key() {
            return Some("different in nearly every record: no records stay in order".into());
        }
        if self.amounts == Amounts::Sure {
            return Some("an amount: records with the same one do not belong together".into());
        }
        if missing >= MANY_MISSING {
            return Some(format!("missing in {} of the records", format_percent(missing)));
        }
        if !self.keeps_entities() && !choice.entity_assumed {
            let split = format_percent(self.split_entities.unwrap_or_default());
            let entity = choice.entity.as_deref().unwrap_or_default();
            return Some(format!(
                "{split} of the {entity} values get several keys, and lose their order"
            ));
        }
        if self.distinct_keys < n {
            return Some(format!("only {} values for {n} partitions", self.distinct_keys));
        }
        self.is_skewed(OVERLOADED).then(|| self.load(n))
    }

    fn why_fair(&self, choice: &KeyChoice) -> Option<String> {
        if self.is_new_each_time() {
            return Some(
                "the current key, different in nearly every record: right only for a table, such as \
                 customers"
                    .into(),
            );
        }
        if !self.keeps_entities() {
            let entity = choice.entity.as_deref().unwrap_or_default();
            return Some(format!("records with the same {entity} lose their order"));
        }
        if self.amounts == Amounts::Perhaps {
            return Some("numbers: a key only if they are ids, not amounts".into());
        }
        let missing = self.missing_share(choice.records);
        if missing > 0.0 {
            let missing = format_percent(missing);
            return Some(format!("missing in {missing} of the records, which then have no order"));
        }
        self.is_skewed(UNEVEN).then(|| self.load(choice.partitions.into()))
    }

    fn why_good(&self, choice: &KeyChoice) -> String {
        let key = self.fields.join(",");
        if self.is_current() {
            return "the current key: even load; records with the same key stay in order".into();
        }
        match &choice.entity {
            Some(entity) if *entity != key => {
                format!("even load; keeps the order of each {key}, and so of each {entity}")
            }
            None if self.fields.len() > 1 => {
                format!("even load; keeps order only within each {key}")
            }
            _ => format!("even load; keeps the order of each {key}"),
        }
    }

    fn is_skewed(&self, limit: f64) -> bool {
        self.skew.is_some_and(|skew| skew >= limit)
    }

    /// How full the fullest partition is, and the key that fills it alone.
    fn load(&self, partitions: u64) -> String {
        let skew = self.skew.unwrap_or_default();
        let fullest = format!("the fullest partition has {skew:.1} times the average");
        if self.most_partitions >= partitions {
            return fullest;
        }
        let (field, key) = (self.fields.join(","), self.heaviest.to_text());
        format!(
            "{field} {key} has {} of the records: {fullest}",
            format_percent(self.heaviest_share)
        )
    }
}
