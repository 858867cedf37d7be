//! Finds topics that share keys and are not co-partitioned.
//!
//! To compare each topic with each other one would take too long. So topics with the same keys become a
//! family, and a topic is compared with one topic of each co-partitioned group in its family.

use std::cmp::Reverse;

use copartition::PartitionCount;
use hashbrown::HashMap;

use super::result::ScanHint;
use crate::forms::NumberRanges;
use crate::key::{KeyDisplay, entity_digest};
use crate::observed::ObservedTopic;
use crate::questions::compare::{Checked, CoPartitioned, CompareOptions, Comparison, compare};
use crate::records::RecordMetadata;

/// The most keys that are kept of a topic.
const MOST_KEPT: usize = 4096;
/// Fewer keys in common may be an accident, such as the numbers 1 to 5.
const LEAST_SHARED: usize = 10;
/// This many shared keys show whether two topics are co-partitioned.
const MOST_COMPARED: usize = 64;
/// A topic is compared with at most so many groups, the oldest first.
const MOST_GROUPS: usize = 16;

/// Some keys of a topic. All topics keep those with the smallest digests, so that they keep the same.
pub(super) struct KeptKeys {
    name: String,
    count: PartitionCount,
    /// In the order of their digests.
    keys: Vec<Kept>,
}

struct Kept {
    /// The digest of the entity that the key names.
    entity: u64,
    key: Box<[u8]>,
    partition: u32,
}

impl KeptKeys {
    /// Keeps as many keys as fit in `memory` bytes.
    pub(super) fn new(name: &str, observed: &ObservedTopic, memory: usize) -> Self {
        let numbers = NumberRanges::from_keys(observed.unsorted_keys().map(|(key, _)| key));
        let keys = observed
            .unsorted_keys()
            .filter(|(key, _)| !key.is_empty() && !numbers.is_binary_number_resembling_digits(key));
        let keys =
            keys.filter_map(|(key, seen)| Some((entity_digest(key), key, seen.first()?.partition)));
        let mut keys: Vec<(u64, &[u8], u32)> = keys.collect();
        keys.sort_unstable();
        keys.dedup_by_key(|(entity, ..)| *entity);
        let mut bytes = 0;
        let keys = keys.into_iter().take(MOST_KEPT).take_while(|(_, key, _)| {
            bytes += size_of::<Kept>() + key.len();
            bytes <= memory
        });
        let keys = keys.map(|(entity, key, partition)| Kept { entity, key: key.into(), partition });
        Self { name: name.into(), count: observed.partition_count(), keys: keys.collect() }
    }

    fn get(&self, entity: u64) -> Option<&Kept> {
        self.keys.get(self.keys.binary_search_by_key(&entity, |kept| kept.entity).ok()?)
    }

    /// Asks `compare` about some keys that both topics have; `None` if there are too few.
    fn compare(&self, other: &Self, shown: &KeyDisplay) -> Option<Comparison> {
        let options = CompareOptions::default();
        let mut topics = [self, other].map(|it| options.new_topic(it.name.clone(), it.count));
        let shared = self.keys.iter().filter_map(|kept| Some([kept, other.get(kept.entity)?]));
        let shared: Vec<[&Kept; 2]> = shared.take(MOST_COMPARED).collect();
        if shared.len() < LEAST_SHARED {
            return None;
        }
        for both in shared {
            for (topic, kept) in topics.iter_mut().zip(both) {
                topic.observed.add_key(
                    Some(&kept.key),
                    kept.partition,
                    1,
                    RecordMetadata::default(),
                );
            }
        }
        compare(&topics, shown, 0).comparisons.pop()
    }
}

/// Topics that are co-partitioned with the first one.
type Group<'a> = Vec<&'a KeptKeys>;

/// Returns a hint for each group of topics that differs from the largest one with the same keys.
/// `command` makes the command that compares two topics.
pub(super) fn hints(
    mut topics: Vec<KeptKeys>,
    shown: &KeyDisplay,
    command: impl Fn([&str; 2]) -> String,
) -> Vec<ScanHint> {
    // A topic with many keys comes first, since more topics share keys with it.
    topics.sort_by(|one, other| {
        (Reverse(one.keys.len()), &one.name).cmp(&(Reverse(other.keys.len()), &other.name))
    });
    let mut hints = Vec::new();
    for family in families(&topics) {
        let mut groups = groups(&family, shown);
        groups.sort_by_key(|group| Reverse(group.len()));
        for (at, group) in groups.iter().enumerate() {
            let mut larger = groups.iter().take(at.min(MOST_GROUPS));
            hints.extend(larger.find_map(|larger| hint(group, larger, shown, &command)));
        }
    }
    hints
}

/// Puts each topic into the family with which it shares the most keys.
fn families(topics: &[KeptKeys]) -> Vec<Vec<&KeptKeys>> {
    let mut families: Vec<Vec<&KeptKeys>> = Vec::new();
    let mut family_of: HashMap<u64, usize> = HashMap::new();
    for topic in topics.iter().filter(|topic| topic.keys.len() >= LEAST_SHARED) {
        let mut shared: HashMap<usize, usize> = HashMap::new();
        for family in topic.keys.iter().filter_map(|kept| family_of.get(&kept.entity)) {
            *shared.entry(*family).or_default() += 1;
        }
        let shared = shared.into_iter().filter(|(_, keys)| *keys >= LEAST_SHARED);
        let most = shared.max_by_key(|(family, keys)| (*keys, Reverse(*family)));
        let at = most.map_or(families.len(), |(family, _)| family);
        match families.get_mut(at) {
            Some(family) => family.push(topic),
            None => families.push(vec![topic]),
        }
        for kept in &topic.keys {
            family_of.entry(kept.entity).or_insert(at);
        }
    }
    families
}

fn groups<'a>(family: &[&'a KeptKeys], shown: &KeyDisplay) -> Vec<Group<'a>> {
    let mut groups: Vec<Group<'a>> = Vec::new();
    for topic in family {
        let is_same = |first: &&KeptKeys| {
            first.compare(topic, shown).is_some_and(|it| it.copartitioned == CoPartitioned::Yes)
        };
        let alike =
            groups.iter_mut().filter(|it| it.first().is_some_and(|it| it.count == topic.count));
        match alike.take(MOST_GROUPS).find(|group| group.first().is_some_and(is_same)) {
            Some(group) => group.push(topic),
            None => groups.push(vec![topic]),
        }
    }
    groups
}

fn hint(
    group: &Group<'_>,
    larger: &Group<'_>,
    shown: &KeyDisplay,
    command: impl Fn([&str; 2]) -> String,
) -> Option<ScanHint> {
    let (one, other) = (larger.first()?, group.first()?);
    let comparison = one.compare(other, shown)?;
    // The partitions of the shared keys are only the consequence.
    let differ = comparison.checks.iter().filter(|check| check.fine == Some(false));
    let cause = differ.min_by_key(|check| check.check == Checked::SharedKeys)?;
    let names = |group: &Group<'_>| group.iter().map(|topic| topic.name.clone()).collect();
    Some(ScanHint {
        topics: names(group),
        others: names(larger),
        evidence: match cause.check {
            Checked::Count | Checked::Partitioner => cause.describe_failure(),
            _ => format!("{} (in a sample of the shared keys)", cause.describe_failure()),
        },
        next: command([&one.name, &other.name]),
    })
}
