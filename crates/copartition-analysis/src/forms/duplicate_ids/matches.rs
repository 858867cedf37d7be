//! Counts the pairs of keys in two groups that name the same entity, and decides whether those
//! matches are reported as [`DuplicateIds`].
//!
//! An *entity* is the thing that a key identifies, such as customer 42. A *group* (`FormGroup`) is
//! the keys of one topic that are serialized in the same way.

use std::collections::BTreeMap;

use hashbrown::HashSet;

use super::group::{FormGroup, ObservedKey};
use super::result::DuplicateIds;
use crate::forms::key_set::KeySet;
use crate::key::schema_id_prefix::SchemaIdPrefix;
use crate::key::spelling::has_partial_spelling;
use crate::observed::KeyOccurrence;

/// The fewest entities that show an added field. Fewer keys may start with another key by chance.
const MIN_IDS_WITH_ADDED_FIELD: usize = 3;

/// With an added field, at least this percentage of the matches must be distinct entities. Several
/// keys that start alike are an entity's children, such as the lines of an order.
const MIN_ONE_TO_ONE_PERCENT: usize = 90;

/// The shortest payload, in bytes, for which the only key with a large schema id is trusted. A few
/// random keys start like a schema id prefix, and two shorter payloads may be equal by chance.
const MIN_LONE_PAYLOAD_BYTES: usize = 4;

/// The matches between the keys of two groups.
#[derive(Default)]
pub(super) struct MatchCounter {
    /// The index of each key of the first group that has a match. Each stands for one entity.
    matched_indexes: HashSet<usize>,
    /// The number of matches, which is larger if several keys match the same entity.
    match_count: usize,
    /// The number of entities whose records are on more than one partition.
    split_ids: usize,
    /// The number of entities that are deleted under only one of their keys.
    ineffective_tombstones: usize,
    /// The number of entities whose id is too long to be shared by two types by chance.
    distinctive_ids: usize,
    /// The smallest matching pair, so that the example does not depend on the order of the records.
    pub(super) examples: Option<[Vec<u8>; 2]>,
    /// The entities, by which of their two keys have a partial spelling. One group can have keys
    /// with and without such a spelling, and a large topic samples those at different rates.
    strata: BTreeMap<[bool; 2], MatchStratum>,
}

/// The entities whose keys are sampled at the same rates.
#[derive(Default)]
struct MatchStratum {
    ids: usize,
    /// The smallest matching pair.
    examples: Option<[Vec<u8>; 2]>,
}

impl MatchCounter {
    /// Counts two keys that name the same entity. `key_index` identifies the first of them.
    /// `is_distinctive` says that the id is too long to be shared by two types by chance.
    pub(super) fn add(
        &mut self,
        key_index: usize,
        keys: [ObservedKey<'_>; 2],
        is_distinctive: bool,
    ) {
        self.match_count += 1;
        let is_new_entity = self.matched_indexes.insert(key_index);
        if !is_new_entity {
            return;
        }

        self.split_ids += usize::from(spans_partitions(keys));
        self.ineffective_tombstones += usize::from(has_ineffective_tombstone(keys));
        self.distinctive_ids += usize::from(is_distinctive);
        let pair = keys.map(|key| key.bytes);
        keep_smallest(&mut self.examples, pair);

        let stratum = self.strata.entry(pair.map(has_partial_spelling)).or_default();
        stratum.ids += 1;
        keep_smallest(&mut stratum.examples, pair);
    }

    /// Returns the fraction of all entities with a match that have both keys in the samples.
    /// `key_sets` has the topic of each group.
    pub(super) fn sampling_rate(&self, key_sets: [&KeySet<'_>; 2]) -> f64 {
        let [first_set, second_set] = key_sets;
        let pair_rate = |[first, second]: &[Vec<u8>; 2]| {
            KeySet::pair_sampling_rate([(first_set, first), (second_set, second)])
        };
        if self.strata.len() <= 1 {
            return self.examples.as_ref().map_or(1.0, pair_rate);
        }

        let extrapolate = |stratum: &MatchStratum| {
            stratum.ids as f64 / stratum.examples.as_ref().map_or(1.0, pair_rate)
        };
        self.matched_indexes.len() as f64 / self.strata.values().map(extrapolate).sum::<f64>()
    }

    /// Returns whether enough keys match one to one, as they do if a field was added. `rate` is the
    /// fraction of the longer keys that was searched, and so that of the repeated matches found.
    pub(super) fn show_added_field(&self, rate: f64) -> bool {
        let ids = self.matched_indexes.len();
        let all_matches = ids as f64 + (self.match_count - ids) as f64 / rate;
        ids >= MIN_IDS_WITH_ADDED_FIELD
            && ids as f64 * 100.0 >= all_matches * MIN_ONE_TO_ONE_PERCENT as f64
    }

    /// Returns whether there are clearly more matches than `expected`, the number that a sample
    /// would have if every entity had one. A sparse sample shows an entity's children only this way.
    pub(super) fn exceed(&self, expected: f64) -> bool {
        // Both numbers come from samples, so allow a third and four standard deviations more.
        self.match_count as f64 > expected * 4.0 / 3.0 + 4.0 * expected.sqrt()
    }

    /// Returns the duplicate ids, or `None` if there are no matches or they are probably chance.
    ///
    /// `scale` is the number of entities that each match stands for, which is above 1 in a sample.
    /// `has_added_field` says that the second group's keys have one more field than the first
    /// group's.
    ///
    /// Ids 1 to 80 side by side in two schemas are returned, but marked as possibly two types. The
    /// same UUIDs in two schemas are certain duplicates.
    pub(super) fn into_duplicate_ids(
        self,
        groups: [&FormGroup; 2],
        has_added_field: bool,
        scale: f64,
    ) -> Option<DuplicateIds> {
        let ids = self.matched_indexes.len();
        let examples = self.examples?;
        if groups.iter().zip(&examples).any(|(group, key)| is_accidental_schema_id(group, key)) {
            return None;
        }

        let extrapolate = |count: usize| ((count as f64 * scale).round() as usize).max(count);
        let mut duplicates = DuplicateIds {
            groups: groups.map(FormGroup::clone),
            examples,
            id_count: extrapolate(ids),
            split_id_count: extrapolate(self.split_ids),
            ineffective_tombstone_count: extrapolate(self.ineffective_tombstones),
            is_estimate: scale > 1.0,
            has_added_field,
            ids_may_coincide: false,
            may_be_different_types: false,
            both_topics_have_both_forms: false,
        };

        // Two types of keys have two schemas, are written side by side in one topic, and have ids
        // that can coincide.
        let [first, second] = groups;
        let prefixes = first.form.schema_prefix.zip(second.form.schema_prefix);
        duplicates.ids_may_coincide = has_added_field
            || self.distinctive_ids * 2 < ids
            || prefixes.is_some_and(|(left, right)| left.may_be_numbers(right));
        duplicates.may_be_different_types = duplicates.has_two_schemas()
            && duplicates.ids_may_coincide
            && first.topic_index == second.topic_index
            && first.is_concurrent_with(second);

        if second.sort_key() < first.sort_key() {
            duplicates.groups.reverse();
            duplicates.examples.reverse();
        }
        Some(duplicates)
    }
}

/// Replaces `smallest` with a copy of `pair` if that is smaller, or is the first pair.
fn keep_smallest(smallest: &mut Option<[Vec<u8>; 2]>, pair: [&[u8]; 2]) {
    if smallest.as_ref().is_none_or(|[first, second]| pair < [first, second]) {
        *smallest = Some(pair.map(<[u8]>::to_vec));
    }
}

/// Returns whether the records of two keys together are on more than one partition.
fn spans_partitions(keys: [ObservedKey<'_>; 2]) -> bool {
    let occurrences = keys.iter().flat_map(|key| key.occurrences);
    let mut partitions = occurrences.map(|occurrence| occurrence.partition);
    let first = partitions.next();
    partitions.any(|partition| Some(partition) != first)
}

/// Returns whether exactly one of an entity's two keys is deleted, and the other key's value is not
/// known to be newer than the tombstone.
fn has_ineffective_tombstone(keys: [ObservedKey<'_>; 2]) -> bool {
    let [is_first_deleted, is_second_deleted] = keys.map(|key| {
        key.occurrences.iter().all(|occurrence| occurrence.last().tombstone == Some(true))
    });
    if is_first_deleted == is_second_deleted {
        return false;
    }
    let occurrences = keys.map(|key| key.occurrences).concat();
    KeyOccurrence::compare_tombstone_to_value(&occurrences).is_none_or(|order| order.is_ge())
}

/// Returns whether a group is a single random key that only happens to start like a schema id.
fn is_accidental_schema_id(group: &FormGroup, key: &[u8]) -> bool {
    group.key_count == 1
        && group.form.schema_prefix.is_some_and(SchemaIdPrefix::has_large_id)
        && group.form.payload(key).len() < MIN_LONE_PAYLOAD_BYTES
}
