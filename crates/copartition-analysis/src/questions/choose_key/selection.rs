//! Selects the fields, the pairs of fields and the entity that the result of `choose-key` shows.
//!
//! The rules take rated candidates, so they apply both to the sample and to the counts of all
//! events.

use super::counters::EntityField;
use super::entity_tracker::{EntityTracker, MAX_ENTITY_MEMORY};
use super::events::EventTable;
use super::result::{KeyVerdict, PossibleKey};
use super::verdict::MAX_SPLIT_FRACTION;

/// The number of best single fields that the result lists.
const MAX_CANDIDATE_FIELDS: usize = 12;

/// The number of best pairs of fields that are suggested. More would not help the user to decide.
const MAX_CANDIDATE_PAIRS: usize = 3;

/// A pair is suggested only if it can load this many times as many partitions evenly as the better
/// of its two fields can. A higher value suggests fewer pairs.
const MIN_PAIR_GAIN: f64 = 1.5;

/// A field is guessed to be the entity only if at least this many of its values occur more than
/// once. With fewer, other fields could stay constant for those values by coincidence.
const MIN_REPEATED_ENTITIES: usize = 20;

/// Returns the best single fields among `ranked`, and the entity that the user named even if it is
/// not one of them.
pub(super) fn select_fields(
    ranked: &[PossibleKey],
    entity: Option<EntityField>,
) -> Vec<&PossibleKey> {
    let mut fields = ranked.iter().filter(|key| key.columns.len() == 1);
    let mut best_fields: Vec<_> = fields.by_ref().take(MAX_CANDIDATE_FIELDS).collect();
    if let Some(entity) = entity {
        best_fields.extend(fields.find(|key| key.columns == [entity.column]));
    }
    best_fields
}

/// Returns the pairs of id-like `fields`, or none if a single field is already a good key.
pub(super) fn possible_pairs(fields: &[&PossibleKey]) -> Vec<Vec<usize>> {
    if fields.iter().any(|field| field.verdict == KeyVerdict::Good) {
        return Vec::new();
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
    pairs
}

/// Returns the [`possible_pairs`] among `ranked` that make a much better key than either of their
/// fields does.
///
/// In `examples/data/flights.csv` with `--weight-field count`, `origin` and `destination` are
/// each only fair because of busy airports, so their pair is suggested. A pair is rejected if
/// it is a poor key, if it splits entities, or if it gains less than [`MIN_PAIR_GAIN`], as a
/// tenant does when it is added to a user who belongs to just that tenant.
pub(super) fn select_pairs(ranked: &[PossibleKey], fields: &[&PossibleKey]) -> Vec<Vec<usize>> {
    let possible_pairs = possible_pairs(fields);
    let pairs = ranked.iter().filter(|key| possible_pairs.contains(&key.columns));
    let useful_pairs = pairs.filter(|pair| {
        let best_single_field_partitions = fields
            .iter()
            .filter(|field| field.columns.iter().all(|column| pair.columns.contains(column)))
            .map(|field| field.max_balanced_partitions)
            .max()
            .unwrap_or(0);
        pair.verdict != KeyVerdict::Poor
            && pair.keeps_entities_together()
            && pair.max_balanced_partitions as f64
                >= MIN_PAIR_GAIN * best_single_field_partitions as f64
    });
    useful_pairs.take(MAX_CANDIDATE_PAIRS).map(|pair| pair.columns.clone()).collect()
}

/// Guesses which field identifies the entity: the id-like field that determines the most other
/// fields. Among equals, the field with the most distinct values wins.
///
/// In events about orders, `order_id` is chosen, because all events of one order have the same
/// `user_id` and `tenant`. `tenant` is rejected, because it determines no other field.
///
/// `measure_splits` gets the column of an id and a list of columns that includes it. It returns the
/// [`reliable_split_fractions`] of the listed columns, with that id as the entity.
pub(super) fn infer_entity(
    fields: &[&PossibleKey],
    measure_splits: impl Fn(usize, &[usize]) -> Option<Vec<f64>>,
) -> Option<EntityField> {
    let repeating_columns = columns_where(fields, PossibleKey::has_repeating_values);
    let scores = fields.iter().filter(|field| field.looks_like_id()).filter_map(|field| {
        let column = *field.columns.first()?;
        let splits = measure_splits(column, &repeating_columns)?;
        let determined_count = splits.iter().filter(|split| **split <= MAX_SPLIT_FRACTION).count();
        // The id always determines itself, which does not count.
        (determined_count > 1).then_some((determined_count, field.distinct_keys, column))
    });
    let (_, _, column) = scores.max()?;
    Some(EntityField { column, is_inferred: true })
}

/// Guesses the entity from the events of `sample`, as [`infer_entity`] describes.
pub(super) fn infer_entity_from_sample(
    fields: &[&PossibleKey],
    sample: &[EventTable],
) -> Option<EntityField> {
    infer_entity(fields, |id_column, columns| {
        let mut tracker = EntityTracker::new(columns.len(), MAX_ENTITY_MEMORY);
        for events in sample {
            let values = columns.iter().map(|&column| events.column(column));
            tracker.add_events(events.column(id_column)?, values);
        }
        reliable_split_fractions(&tracker)
    })
}

/// Returns the split fractions of `tracker`, or `None` if too few entities repeat for a guess.
pub(super) fn reliable_split_fractions(tracker: &EntityTracker) -> Option<Vec<f64>> {
    if tracker.count_repeated() < MIN_REPEATED_ENTITIES {
        return None;
    }
    tracker.split_fractions()
}

/// Returns the columns of those `fields` that satisfy `predicate`.
fn columns_where(fields: &[&PossibleKey], predicate: fn(&PossibleKey) -> bool) -> Vec<usize> {
    let matching = fields.iter().filter(|field| predicate(field));
    matching.flat_map(|field| field.columns.iter().copied()).collect()
}
