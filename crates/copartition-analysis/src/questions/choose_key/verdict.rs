//! Rates each candidate key of `choose-key` as good, fair or poor, and ranks the candidates.
//!
//! A candidate is poor if it has a serious flaw, fair if it has a minor one, and otherwise good.
//! The first flaw that is found becomes the explanation. For events about orders:
//!
//! | candidate | verdict | reason |
//! |---|---|---|
//! | `order_id` | good | its many values repeat, and spread evenly |
//! | `tenant` | poor | one tenant has half of the records, which overloads a partition |
//! | `event_id` | poor | every record has a new value, so no two records stay in order |
//! | `price` | poor | records with the same amount are unrelated |
//!
//! The **entity** is the thing whose records must stay in order. **Skew** is the record count of
//! the fullest partition divided by the average.

use std::cmp::Reverse;

use super::result::{KeyChoice, KeyVerdict, PossibleKey};
use super::value_shapes::{AmountLikelihood, MadeFrom};
use crate::report::format_percent;

/// The average number of records per key at which values count as repeating. Below it, nearly every
/// record has a new key, so the key keeps no records in order.
const MIN_RECORDS_PER_KEY: f64 = 1.1;

/// The fraction of records without a key at which a candidate becomes poor. Any smaller fraction
/// above zero makes it fair.
const MIN_POOR_MISSING_FRACTION: f64 = 0.1;

/// The skew at which a candidate becomes only fair.
const MIN_FAIR_SKEW: f64 = 1.5;

/// The skew at which a candidate becomes poor: one consumer falls behind while the others wait.
const MIN_POOR_SKEW: f64 = 2.5;

/// The largest fraction of entities that may get several keys while a candidate still counts as
/// keeping each entity together. It is above zero because real data contains mistakes.
pub(super) const MAX_SPLIT_FRACTION: f64 = 0.01;

/// Formats a fraction as a percentage, with `~` before the number if it is an estimate.
pub(super) fn format_share(fraction: f64, is_exact: bool) -> String {
    let mut percent = format_percent(fraction);
    if !is_exact {
        percent.insert(percent.find(char::is_numeric).unwrap_or(0), '~');
    }
    percent
}

impl KeyChoice {
    /// Formats the fraction of the entities that a key splits.
    pub(super) fn format_split_fraction(&self, fraction: f64) -> String {
        format_share(fraction, self.sampled_entities.is_none())
    }

    /// Sets the verdict and the sentence of each key, and sorts the keys with the best first.
    pub(super) fn rate_and_sort_keys(&mut self) {
        let mut keys = std::mem::take(&mut self.keys);
        for key in &mut keys {
            (key.verdict, key.sentence) = key.rate(self);
        }
        keys.sort_by_cached_key(|key| key.rank(self));
        self.keys = keys;
    }
}

/// The sort key of a candidate, where less is better. The fields are compared in order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// The variants are ordered from good to poor.
    verdict: KeyVerdict,
    /// Within a verdict, the entity and then other ids come first, because users are most likely to
    /// consider them.
    is_entity: Reverse<bool>,
    looks_like_id: Reverse<bool>,
    field_count: usize,
    /// The skew in tenths. For a poor key, a number that falls as its distinct values increase.
    load_score: u64,
}

impl PossibleKey {
    /// Returns the field names as the user would write them, such as `tenant,user_id`.
    pub(super) fn joined_fields(&self) -> String {
        self.fields.join(",")
    }

    /// Returns the fraction of `total_records` that would have no key.
    pub(super) fn missing_fraction(&self, total_records: u64) -> f64 {
        self.null_key_records as f64 / total_records.max(1) as f64
    }

    /// Returns whether the key has several values that repeat, and is neither a time nor certainly
    /// an amount. That is true of `order_id`, and not of `event_id` or `price`.
    pub(super) fn has_repeating_values(&self) -> bool {
        self.time_dependence != Some(MadeFrom::Time)
            && self.amount_likelihood != AmountLikelihood::Certain
            && self.distinct_keys > 1
            && self.records_per_key.is_some_and(|records| records >= MIN_RECORDS_PER_KEY)
    }

    /// Returns whether the values repeat and show no sign of being amounts. That is true of
    /// integers in a field named `user_id`, and not of integers in a field named `age`.
    pub(super) fn looks_like_id(&self) -> bool {
        self.has_repeating_values() && self.amount_likelihood == AmountLikelihood::Unlikely
    }

    /// Returns whether the values would look like ids if later events repeated them. That is true
    /// of `customer_id` while each customer has had one event, and not of `occurred_at`.
    pub(super) fn may_be_id_that_repeats_later(&self) -> bool {
        self.is_nearly_unique()
            && self.time_dependence != Some(MadeFrom::Time)
            && self.amount_likelihood == AmountLikelihood::Unlikely
    }

    /// Returns whether the busiest value certainly has more records than an average partition.
    pub(super) fn has_hot_value(&self, partitions: u64) -> bool {
        if self.keys_exact {
            self.max_balanced_partitions < partitions
        } else {
            self.busiest_key_share * partitions as f64 > 1.0
        }
    }

    /// Returns the prefix for a measurement of the keys: `~` if it is an estimate.
    pub(super) fn estimate_marker(&self) -> &'static str {
        if self.keys_exact { "" } else { "~" }
    }

    /// Returns whether (nearly) every entity gets a single key, or there is no entity to check.
    pub(super) fn keeps_entities_together(&self) -> bool {
        self.split_entities.is_none_or(|fraction| fraction <= MAX_SPLIT_FRACTION)
    }

    /// Returns whether this is the field `key`, which holds the existing keys in a topic dump.
    pub(super) fn is_current_key(&self) -> bool {
        self.fields == ["key"]
    }

    fn is_nearly_unique(&self) -> bool {
        self.records_per_key.unwrap_or_default() < MIN_RECORDS_PER_KEY
    }

    /// Returns whether unique values may be intentional. If a topic's existing key is unique and
    /// does not depend on time, the topic may be a table, such as one with a record per customer.
    fn may_be_table_key(&self) -> bool {
        self.is_current_key() && self.time_dependence.is_none()
    }

    /// Returns whether this is the field that the user named as the entity. Unique values are then
    /// no flaw, because no other records need to stay in order.
    fn is_named_entity(&self, choice: &KeyChoice) -> bool {
        !choice.entity_assumed && self.fields.iter().eq(&choice.entity)
    }

    fn has_skew_of_at_least(&self, min_skew: f64) -> bool {
        self.skew.is_some_and(|skew| skew >= min_skew)
    }

    /// Returns the verdict, and the sentence that explains it.
    fn rate(&self, choice: &KeyChoice) -> (KeyVerdict, String) {
        if let Some(flaw) = self.find_serious_flaw(choice) {
            (KeyVerdict::Poor, flaw)
        } else if let Some(flaw) = self.find_minor_flaw(choice) {
            (KeyVerdict::Fair, flaw)
        } else {
            (KeyVerdict::Good, self.describe_good_key(choice))
        }
    }

    fn rank(&self, choice: &KeyChoice) -> Rank {
        let load_score = if self.verdict == KeyVerdict::Poor {
            u64::MAX - self.distinct_keys
        } else {
            // The skew is rounded as it is printed, so that invisible differences do not count.
            self.skew.map_or(u64::MAX, |skew| (skew * 10.0).round() as u64)
        };
        Rank {
            verdict: self.verdict,
            is_entity: Reverse(self.fields.iter().eq(&choice.entity)),
            looks_like_id: Reverse(self.looks_like_id()),
            field_count: self.fields.len(),
            load_score,
        }
    }

    /// Describes the first flaw that makes this key poor, if it has one.
    fn find_serious_flaw(&self, choice: &KeyChoice) -> Option<String> {
        let partitions = u64::from(choice.partitions);
        let missing_fraction = self.missing_fraction(choice.records);

        if self.distinct_keys == 0 {
            return Some("no record has this field".into());
        }
        if self.distinct_keys == 1 && partitions > 1 {
            return Some("constant: one partition gets all records".into());
        }
        if self.time_dependence == Some(MadeFrom::Time) {
            return Some("a timestamp: records that belong together go to many partitions".into());
        }
        if self.is_nearly_unique() && !self.may_be_table_key() && !self.is_named_entity(choice) {
            return Some("unique in nearly every record, so no order is preserved".into());
        }
        if self.amount_likelihood == AmountLikelihood::Certain {
            return Some("an amount: records with the same amount are unrelated".into());
        }
        if missing_fraction >= MIN_POOR_MISSING_FRACTION {
            return Some(format!("missing in {} of the records", format_percent(missing_fraction)));
        }
        // Splitting an entity that was only guessed is a minor flaw, since the guess may be wrong.
        if !self.keeps_entities_together() && !choice.entity_assumed {
            let percent = choice.format_split_fraction(self.split_entities.unwrap_or_default());
            let entity = choice.entity.as_deref().unwrap_or_default();
            return Some(format!(
                "{percent} of the {entity} values get several keys, and lose their order"
            ));
        }
        if self.distinct_keys < partitions {
            return Some(format!(
                "only {}{} values for {partitions} partitions",
                self.estimate_marker(),
                self.distinct_keys
            ));
        }
        if self.has_skew_of_at_least(MIN_POOR_SKEW) {
            return Some(self.describe_skew(partitions));
        }
        None
    }

    /// Describes the first flaw that makes this key only fair, assuming that it is not poor.
    fn find_minor_flaw(&self, choice: &KeyChoice) -> Option<String> {
        let missing_fraction = self.missing_fraction(choice.records);

        if self.is_nearly_unique() && !self.is_named_entity(choice) {
            return Some(
                "the current key is unique in nearly every record, which suits only a table, such \
                 as customers"
                    .into(),
            );
        }
        if !self.keeps_entities_together() {
            let entity = choice.entity.as_deref().unwrap_or_default();
            return Some(format!("records with the same {entity} lose their order"));
        }
        if self.amount_likelihood == AmountLikelihood::Possible {
            return Some("numeric: suitable only if the values are ids, not amounts".into());
        }
        if missing_fraction > 0.0 {
            let percent = format_percent(missing_fraction);
            return Some(format!(
                "missing in {percent} of the records, which are then not ordered"
            ));
        }
        if self.has_skew_of_at_least(MIN_FAIR_SKEW) {
            return Some(self.describe_skew(choice.partitions.into()));
        }
        None
    }

    /// Describes which records a good key keeps in order.
    fn describe_good_key(&self, choice: &KeyChoice) -> String {
        if self.is_current_key() {
            let order = "keeps records with the same key in order";
            return match &self.idle_load {
                Some(load) => format!("the current key {order}; {load}"),
                None => format!("the current key gives an even load, and {order}"),
            };
        }
        let load = self.idle_load.as_deref().unwrap_or("even load");
        let key = self.joined_fields();
        match &choice.entity {
            Some(entity) if *entity != key => {
                format!("{load}; keeps the order of each {key}, and so of each {entity}")
            }
            None if self.fields.len() > 1 => {
                format!("{load}; keeps order only within each {key}")
            }
            _ => format!("{load}; keeps the order of each {key}"),
        }
    }

    /// Describes the fullest partition, and names the busiest key if that key by itself has more
    /// records than an average partition.
    fn describe_skew(&self, partitions: u64) -> String {
        let skew = self.skew.unwrap_or_default();
        let fullest = format!("the fullest partition has {skew:.1} times the average");
        if !self.has_hot_value(partitions) {
            return fullest;
        }

        let fields = self.joined_fields();
        let busiest_key = self.busiest_key.to_text();
        let percent = format_share(self.busiest_key_share, self.keys_exact);
        format!("{fields} {busiest_key} has {percent} of the records: {fullest}")
    }
}
