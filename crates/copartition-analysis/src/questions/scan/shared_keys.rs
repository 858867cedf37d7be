//! Finds topics that share keys and are not co-partitioned.
//!
//! Comparing every topic with every other one would take too long, so this works in three steps:
//!
//! 1. Topics that share keys form a *family*, such as all topics keyed by customer.
//! 2. Within a family, topics that are co-partitioned form a *group*. A topic is compared with only
//!    the first topic of each group.
//! 3. Each group that differs from a group of its family that is at least as large gets a hint.
//!
//! For example, two topics with the same 100 customer ids, one written by Java and one by
//! librdkafka, get a hint. Two topics that share only the keys 1 to 5 do not.
//!
//! An *entity* is the thing that a key identifies, so `42` as text and as a `long` are one entity.

use std::cmp::Reverse;

use copartition::PartitionCount;
use hashbrown::HashMap;

use super::result::ScanHint;
use crate::forms::NumberRanges;
use crate::key::entity::Entity;
use crate::key::{KeyDisplay, entity_digest};
use crate::observed::ObservedTopic;
use crate::questions::compare::{Checked, CoPartitioned, CompareOptions, Comparison, compare};
use crate::records::RecordMetadata;

/// The maximum number of keys kept per topic. More keys find smaller overlaps between large topics,
/// and need more memory.
const MAX_SAMPLED_KEYS: usize = 4096;
/// The minimum number of keys that two topics must share to be related. A smaller overlap may be an
/// accident, such as the numbers 1 to 5.
const MIN_SHARED_KEYS: usize = 10;
/// The maximum number of shared keys that one comparison uses. More keys would notice rarer
/// differences, and take longer.
const MAX_COMPARED_KEYS: usize = 64;
/// The maximum number of groups that a topic, or another group, is compared with. This bounds the
/// time for a family with many groups.
const MAX_COMPARED_GROUPS: usize = 16;

/// A sample of a topic's keys. Every topic keeps the entities with the smallest digests, so that
/// topics with the same entities keep the same ones.
pub(super) struct KeySample {
    name: String,
    partition_count: PartitionCount,
    /// One key per entity, sorted by the entity's digest.
    keys: Vec<SampledKey>,
}

struct SampledKey {
    /// The digest of the entity that the key identifies, whichever form the key has.
    entity: u64,
    key: Box<[u8]>,
    /// The first partition on which the key was observed.
    partition: u32,
}

impl KeySample {
    /// Keeps as many keys as fit in `memory` bytes, up to `MAX_SAMPLED_KEYS`.
    pub(super) fn new(name: &str, observed: &ObservedTopic, memory: usize) -> Self {
        // Skip binary numbers whose bytes happen to be digits: they would be read as ids in text.
        let number_ranges = NumberRanges::from_keys(observed.unsorted_keys().map(|(key, _)| key));
        let keys = observed.unsorted_keys().filter(|(key, _)| {
            !key.is_empty() && !number_ranges.is_binary_number_resembling_digits(key)
        });
        let keys = keys.filter_map(|(key, occurrences)| {
            let entity = if number_ranges.byte_orders.is_small_little_endian(key) {
                Entity::from_little_endian(key)?.digest
            } else {
                entity_digest(key)
            };
            Some((entity, key, occurrences.first()?.partition))
        });
        let mut keys: Vec<(u64, &[u8], u32)> = keys.collect();
        keys.sort_unstable();
        keys.dedup_by_key(|(entity, ..)| *entity);

        let mut bytes = 0;
        let keys = keys.into_iter().take(MAX_SAMPLED_KEYS).take_while(|(_, key, _)| {
            bytes += size_of::<SampledKey>() + key.len();
            bytes <= memory
        });
        let keys =
            keys.map(|(entity, key, partition)| SampledKey { entity, key: key.into(), partition });
        Self {
            name: name.into(),
            partition_count: observed.partition_count(),
            keys: keys.collect(),
        }
    }

    fn get(&self, entity: u64) -> Option<&SampledKey> {
        self.keys.get(self.keys.binary_search_by_key(&entity, |sampled| sampled.entity).ok()?)
    }

    /// Runs `compare` on some entities that both topics have; `None` if they share too few.
    fn compare(&self, other: &Self, key_display: &KeyDisplay) -> Option<Comparison> {
        let options = CompareOptions::default();
        let mut topics = [self, other]
            .map(|sample| options.new_topic(sample.name.clone(), sample.partition_count));
        let shared =
            self.keys.iter().filter_map(|sampled| Some([sampled, other.get(sampled.entity)?]));
        let shared: Vec<[&SampledKey; 2]> = shared.take(MAX_COMPARED_KEYS).collect();
        if shared.len() < MIN_SHARED_KEYS {
            return None;
        }

        for pair in shared {
            for (topic, sampled) in topics.iter_mut().zip(pair) {
                // Each key counts as one record, without an offset or a time.
                topic.observed.add_key(
                    Some(&sampled.key),
                    sampled.partition,
                    1,
                    RecordMetadata::default(),
                );
            }
        }

        let listed_keys = 0;
        compare(&topics, key_display, listed_keys).comparisons.pop()
    }
}

/// Topics that are co-partitioned with the first topic in the list.
type Group<'a> = Vec<&'a KeySample>;

/// Returns a hint for each group of topics that differs from a group with the same keys that is at
/// least as large. Only the `MAX_COMPARED_GROUPS` largest groups of a family are tried. `command`
/// builds the command line that compares two topics.
pub(super) fn find_join_hints(
    mut topics: Vec<KeySample>,
    key_display: &KeyDisplay,
    command: impl Fn([&str; 2]) -> String,
) -> Vec<ScanHint> {
    // A topic with many keys comes first, since more topics share keys with it.
    topics.sort_by(|one, other| {
        (Reverse(one.keys.len()), &one.name).cmp(&(Reverse(other.keys.len()), &other.name))
    });

    let mut hints = Vec::new();
    for family in split_into_families(&topics) {
        let mut groups = split_into_groups(&family, key_display);
        // The sort is stable, so of two groups of equal size, the later one gets the hint.
        groups.sort_by_key(|group| Reverse(group.len()));
        for (index, group) in groups.iter().enumerate() {
            let mut larger = groups.iter().take(index.min(MAX_COMPARED_GROUPS));
            hints.extend(larger.find_map(|larger| make_hint(group, larger, key_display, &command)));
        }
    }
    hints
}

/// Puts each topic into the family with which it shares the most keys, or into a new family.
fn split_into_families(topics: &[KeySample]) -> Vec<Vec<&KeySample>> {
    let mut families: Vec<Vec<&KeySample>> = Vec::new();
    let mut family_by_entity: HashMap<u64, usize> = HashMap::new();
    for topic in topics.iter().filter(|topic| topic.keys.len() >= MIN_SHARED_KEYS) {
        let mut shared_keys_by_family: HashMap<usize, usize> = HashMap::new();
        for family in topic.keys.iter().filter_map(|sampled| family_by_entity.get(&sampled.entity))
        {
            *shared_keys_by_family.entry(*family).or_default() += 1;
        }
        let related_families =
            shared_keys_by_family.into_iter().filter(|(_, keys)| *keys >= MIN_SHARED_KEYS);

        // On a tie, the earlier family wins, whatever the order of the hash map.
        let best = related_families.max_by_key(|(family, keys)| (*keys, Reverse(*family)));
        let index = best.map_or(families.len(), |(family, _)| family);
        match families.get_mut(index) {
            Some(family) => family.push(topic),
            None => families.push(vec![topic]),
        }

        for sampled in &topic.keys {
            family_by_entity.entry(sampled.entity).or_insert(index);
        }
    }
    families
}

/// Puts each topic of a family into the first group with which it is co-partitioned, or into a new
/// group.
fn split_into_groups<'a>(family: &[&'a KeySample], key_display: &KeyDisplay) -> Vec<Group<'a>> {
    let mut groups: Vec<Group<'a>> = Vec::new();
    for topic in family {
        let is_copartitioned = |first: &&KeySample| {
            first
                .compare(topic, key_display)
                .is_some_and(|comparison| comparison.copartitioned == CoPartitioned::Yes)
        };
        let same_count_groups = groups.iter_mut().filter(|group| {
            group.first().is_some_and(|first| first.partition_count == topic.partition_count)
        });
        match same_count_groups
            .take(MAX_COMPARED_GROUPS)
            .find(|group| group.first().is_some_and(is_copartitioned))
        {
            Some(group) => group.push(topic),
            None => groups.push(vec![topic]),
        }
    }
    groups
}

/// Compares the first topics of two groups. Returns `None` if they share too few keys, or no check
/// fails.
fn make_hint(
    group: &Group<'_>,
    larger: &Group<'_>,
    key_display: &KeyDisplay,
    command: impl Fn([&str; 2]) -> String,
) -> Option<ScanHint> {
    let (one, other) = (larger.first()?, group.first()?);
    let comparison = one.compare(other, key_display)?;

    // Shared keys on different partitions are only a consequence, so any other failed check is
    // preferred as the cause. `false` sorts first, and `min_by_key` returns the first minimum.
    let failed = comparison.checks.iter().filter(|check| check.passed == Some(false));
    let cause = failed.min_by_key(|check| check.check == Checked::SharedKeys)?;
    let names = |group: &Group<'_>| group.iter().map(|topic| topic.name.clone()).collect();
    Some(ScanHint {
        topics: names(group),
        others: names(larger),
        evidence: match cause.check {
            Checked::Count | Checked::Partitioner => cause.describe_failure(),
            _ => format!("{} (in a sample of the shared keys)", cause.describe_failure()),
        },
        next_command: command([&one.name, &other.name]),
    })
}
