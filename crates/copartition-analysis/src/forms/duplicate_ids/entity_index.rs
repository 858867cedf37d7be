//! An index from entities to keys, for matching the keys of different forms.
//!
//! Each key is decoded into the entities that it may name. The text `42` and the `long` 42 both
//! give the entity 42, so looking up one key finds the other. A key also gives the entities that it
//! would have named without one of its fields, which finds a schema that gained a field.
//!
//! An *entity* is the thing that a key identifies, such as customer 42. A *group* (`FormGroup`) is
//! the keys of one topic that are serialized in the same way.

use std::collections::{BTreeMap, BTreeSet};

use hashbrown::HashSet;

use super::group::{FormGroup, ObservedKey};
use super::matches::MatchCounter;
use crate::forms::number_ranges::{NumberRanges, are_numbers};
use crate::key::entity::{Entity, EntityCandidates, MAX_KEY_FIELDS, MAX_PAYLOAD_LENGTHS};
use crate::key::key_form::{KeyBody, is_text};

/// The most groups that are compared, which is also the number of bits in a [`GroupSet`]. Keys with
/// more forms, such as JSON objects whose field names are ids, do not come from a few producers.
pub(super) const MAX_GROUPS: usize = 64;

/// The value of [`GroupPair::added_field`] if the keys match as they are.
const NO_ADDED_FIELD: usize = 0;

/// A set of groups, in which bit `i` stands for group `i`.
type GroupSet = u64;

/// A key, and the index of its [`FormGroup`].
#[derive(Clone, Copy)]
pub(super) struct GroupedKey<'a> {
    pub(super) group_index: usize,
    pub(super) key: ObservedKey<'a>,
}

/// Two groups, and the way in which their keys match.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct GroupPair {
    /// The group whose keys were found in the index.
    pub(super) indexed_group: usize,
    /// The group whose keys were looked up.
    pub(super) other_group: usize,
    /// The position, from 1, of the field that only `other_group` has, or [`NO_ADDED_FIELD`].
    added_field: usize,
    /// Whether the keys of `indexed_group`, and those of `other_group`, match as little-endian.
    pub(super) are_little_endian: [bool; 2],
}

impl GroupPair {
    pub(super) const fn has_added_field(self) -> bool {
        self.added_field != NO_ADDED_FIELD
    }
}

/// The matches that the lookups have found so far.
pub(super) type MatchesByPair = BTreeMap<GroupPair, MatchCounter>;

/// The keys that a lookup may match, searchable by the entities that they may name.
pub(super) struct EntityIndex<'a> {
    keys: Vec<GroupedKey<'a>>,
    /// Each entity with the index of its key in `keys`, sorted by the entity's digest.
    entities: Vec<(Entity, usize)>,
    /// The distinct lengths of the indexed payloads that follow a schema id, ascending.
    payload_lengths: Vec<usize>,
    /// The ranges of binary numbers in each topic.
    number_ranges: &'a [NumberRanges],
}

/// One side of a possible match: a key, its group, and the entity that it was decoded into.
#[derive(Clone, Copy)]
struct DecodedKey<'a> {
    bytes: &'a [u8],
    group: &'a FormGroup,
    entity: &'a Entity,
}

impl<'a> EntityIndex<'a> {
    /// Indexes the keys that `all_keys` returns, and adds every key's records to its group.
    ///
    /// The last group is the largest. Its direct matches are found from its own keys, so it needs
    /// an entry only where another group's key may have added a field.
    pub(super) fn new<Keys: Iterator<Item = GroupedKey<'a>>>(
        groups: &mut [FormGroup],
        number_ranges: &'a [NumberRanges],
        all_keys: impl Fn() -> Keys,
    ) -> Self {
        let largest_group = groups.len().saturating_sub(1);
        let mut keys = Vec::new();
        let mut payload_lengths = BTreeSet::new();
        for GroupedKey { group_index, key } in all_keys() {
            let Some(group) = groups.get_mut(group_index) else { continue };
            group.add_records(key);
            if group.form.schema_prefix.is_some() {
                payload_lengths.insert(group.form.payload(key.bytes).len());
            }
            if group_index != largest_group {
                keys.push(GroupedKey { group_index, key });
            }
        }
        let payload_lengths: Vec<_> =
            payload_lengths.into_iter().take(MAX_PAYLOAD_LENGTHS).collect();

        let decode = |GroupedKey { group_index, key }: GroupedKey<'_>, lengths: &[usize]| {
            let decode_in = |group| decode_key(key.bytes, group, number_ranges, lengths);
            groups.get(group_index).map(decode_in).unwrap_or_default()
        };
        let mut entities = Vec::new();
        let mut needed_digests = HashSet::new();
        for (index, key) in keys.iter().enumerate() {
            let EntityCandidates { current, before_added_field, .. } =
                decode(*key, &payload_lengths);
            if !before_added_field.is_empty() {
                // A direct match is needed too, because it rules out one with an added field.
                let shorter = before_added_field.iter().map(|(_, entity)| entity);
                needed_digests.extend(current.iter().chain(shorter).map(|entity| entity.digest));
            }
            entities.extend(current.into_iter().map(|entity| (entity, index)));
        }

        if !needed_digests.is_empty() {
            for key in all_keys().filter(|key| key.group_index == largest_group) {
                let EntityCandidates { current, .. } = decode(key, &[]);
                if current.iter().any(|entity| needed_digests.contains(&entity.digest)) {
                    entities.extend(current.into_iter().map(|entity| (entity, keys.len())));
                    keys.push(key);
                }
            }
        }

        entities.sort_unstable();
        Self { keys, entities, payload_lengths, number_ranges }
    }

    /// Finds the indexed keys that name the same entity as `query`, and counts them in `matches`.
    ///
    /// For each position of an added field, the key matches at most one key of each other group. A
    /// group that matches without an added field is not tried with one.
    pub(super) fn look_up(
        &self,
        groups: &[FormGroup],
        query: GroupedKey<'_>,
        matches: &mut MatchesByPair,
    ) {
        let GroupedKey { group_index, key } = query;
        let Some(group) = groups.get(group_index) else { return };
        let EntityCandidates { current, before_added_field, .. } =
            decode_key(key.bytes, group, self.number_ranges, &self.payload_lengths);
        let interpretations =
            current.into_iter().map(|entity| (NO_ADDED_FIELD, entity)).chain(before_added_field);

        let mut matched_groups_by_field: [GroupSet; MAX_KEY_FIELDS + 1] = [0; MAX_KEY_FIELDS + 1];
        for (added_field, entity) in interpretations {
            let matched_directly = matched_groups_by_field[NO_ADDED_FIELD];
            let Some(matched_groups) = matched_groups_by_field.get_mut(added_field) else {
                continue;
            };
            let decoded_query = DecodedKey { bytes: key.bytes, group, entity: &entity };

            for (hit_entity, hit_index) in self.entries_with_digest(entity.digest) {
                let Some(hit) = self.keys.get(*hit_index) else { continue };
                let Some(hit_group) = groups.get(hit.group_index) else { continue };
                let decoded_hit =
                    DecodedKey { bytes: hit.key.bytes, group: hit_group, entity: hit_entity };
                let group_bit: GroupSet = 1 << hit.group_index;
                let is_already_matched = (matched_directly | *matched_groups) & group_bit != 0;
                if is_already_matched || !self.is_same_entity(decoded_hit, decoded_query) {
                    continue;
                }
                *matched_groups |= group_bit;

                // A direct match is found from both of its keys, and must count once. It counts
                // when the hit is in the smaller group, which has the lower index.
                let pair = GroupPair {
                    indexed_group: hit.group_index,
                    other_group: group_index,
                    added_field,
                    are_little_endian: [hit_entity.is_little_endian, entity.is_little_endian],
                };
                if pair.has_added_field() || hit.group_index < group_index {
                    matches.entry(pair).or_default().add(
                        *hit_index,
                        [hit.key, key],
                        entity.is_distinctive,
                    );
                }
            }
        }
    }

    /// Returns up to [`MAX_GROUPS`] entries of `entities` that have this digest.
    fn entries_with_digest(&self, digest: u64) -> impl Iterator<Item = &(Entity, usize)> {
        let start = self.entities.partition_point(|(entity, _)| entity.digest < digest);
        let entries = self.entities.iter().skip(start).take(MAX_GROUPS);
        entries.take_while(move |(entity, _)| entity.digest == digest)
    }

    /// Returns whether two keys whose entities have the same digest are one entity in two forms.
    ///
    /// The text `42` and the `long` 42 are. Within one topic, `{"order":1}` and `{"user":1}` are
    /// not.
    fn is_same_entity(&self, hit: DecodedKey<'_>, query: DecodedKey<'_>) -> bool {
        if hit.group.form == query.group.form || hit.bytes == query.bytes {
            return false;
        }
        // One number in both byte orders is a matter of spelling, which has its own search.
        if (hit.entity.is_little_endian || query.entity.is_little_endian)
            && hit.bytes.iter().rev().eq(query.bytes)
        {
            return false;
        }
        // Types are compared only within a topic. Two topics have different types anyway, and a
        // join compares their values.
        let is_same_topic = hit.group.topic_index == query.group.topic_index;
        if is_same_topic
            && (is_unreliable_guess(hit, query) || query.entity.is_different_type(hit.entity))
        {
            return false;
        }
        !self.is_binary_number_misread_as_text(hit, query)
    }

    /// Returns whether two keys match only because a binary number was decoded as text.
    fn is_binary_number_misread_as_text(&self, hit: DecodedKey<'_>, query: DecodedKey<'_>) -> bool {
        let (Some(hit_ranges), Some(query_ranges)) = (
            self.number_ranges.get(hit.group.topic_index),
            self.number_ranges.get(query.group.topic_index),
        ) else {
            return false;
        };
        if hit.group.topic_index != query.group.topic_index
            && (hit_ranges.is_binary_number_resembling_digits(hit.bytes)
                || query_ranges.is_binary_number_resembling_digits(query.bytes))
        {
            return true;
        }
        // Two `int`s whose bytes read as `[1 ]` and `[ 1]` are not the same JSON array.
        is_text(hit.bytes)
            && is_text(query.bytes)
            && are_numbers([(hit.bytes, hit_ranges), (query.bytes, query_ranges)])
    }
}

/// Lists the entities that a key may name, in the byte orders that its topic's other keys allow.
fn decode_key(
    key: &[u8],
    group: &FormGroup,
    number_ranges: &[NumberRanges],
    payload_lengths: &[usize],
) -> EntityCandidates {
    let mut candidates = EntityCandidates::from_key(key, group.form, payload_lengths);
    if matches!(group.form.body, KeyBody::Int | KeyBody::Long)
        && let Some(ranges) = number_ranges.get(group.topic_index)
        && ranges.byte_orders.may_be_little_endian(key)
    {
        // Read as big-endian, the little-endian 65,536 would match the unrelated id 256.
        if key.starts_with(&[0]) && ranges.byte_orders.is_small_little_endian(key) {
            candidates.current.clear();
        }
        candidates.current.extend(Entity::from_little_endian(key));
    }
    candidates
}

/// Returns whether two binary payloads with schema ids match only through a guess at a short value.
///
/// Without the schema, two small fields look like one nullable field. So such payloads must be
/// equal as bytes, unless the value is distinctive.
fn is_unreliable_guess(hit: DecodedKey<'_>, query: DecodedKey<'_>) -> bool {
    let is_binary_payload = |key: DecodedKey<'_>| {
        key.group.form.schema_prefix.is_some() && key.group.form.body == KeyBody::Binary
    };
    is_binary_payload(hit)
        && is_binary_payload(query)
        && (query.entity.is_guess || hit.entity.is_guess)
        && !query.entity.is_distinctive
}
