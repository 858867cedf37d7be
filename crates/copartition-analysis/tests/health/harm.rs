//! Says what harm is, from what the producers meant. It uses nothing of the analysis.
//!
//! A consumer expects all records of an entity on one partition and under one key: order, joins and
//! compaction rely on that. An entity is harmed if that is not so, or if the next record of a producer
//! that still writes will end it. Nothing else is harm, however odd the topic looks.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;

use crate::Outcome;
use crate::history::{History, TODAY, start_of};
use crate::key_form::{Entity, KeyForm};
use crate::topic::Topic;

/// For each entity, the partitions that it is on and the form of its key there.
type Places = BTreeMap<Entity, BTreeSet<(u32, KeyForm)>>;

/// Returns the entities that are in two places, or will be with their next record.
pub(crate) fn harmed_entities(history: &History, topic: &Topic) -> Outcome<BTreeSet<Entity>> {
    let mut places = places_in_the_log(topic);
    for (entity, next) in places_of_the_next_records(history)? {
        places.entry(entity).or_default().extend(next);
    }
    Ok(places.into_iter().filter(|(_, places)| places.len() > 1).map(|(it, _)| it).collect())
}

/// Returns whether the cause of harm is still there: the producers of today disagree about an entity.
pub(crate) fn is_going_on(history: &History) -> Outcome<bool> {
    Ok(places_of_the_next_records(history)?.values().any(|places| places.len() > 1))
}

/// Counts the entities that are on two partitions already, under one key or under two.
pub(crate) fn split_entities(topic: &Topic) -> usize {
    let partitions = |places: BTreeSet<_>| BTreeMap::from_iter(places).len();
    places_in_the_log(topic).into_values().map(partitions).filter(|count| *count > 1).count()
}

/// Whether all keys of each tenant are on one partition.
pub(crate) fn are_tenants_together(topic: &Topic) -> bool {
    let places =
        BTreeSet::from_iter(topic.records.iter().map(|it| (it.entity.tenant(), it.partition)));
    places.len() == BTreeMap::from_iter(places).len()
}

/// Counts the keys whose very bytes are on two partitions already.
pub(crate) fn split_keys(topic: &Topic) -> usize {
    let mut partitions: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for record in &topic.records {
        partitions.entry(&record.key).or_default().insert(record.partition);
    }
    partitions.values().filter(|partitions| partitions.len() > 1).count()
}

fn places_in_the_log(topic: &Topic) -> Places {
    let mut places = Places::new();
    for record in &topic.records {
        places.entry(record.entity).or_default().insert((record.partition, record.form));
    }
    places
}

fn places_of_the_next_records(history: &History) -> Outcome<Places> {
    let (mut places, mut rng) = (Places::new(), Rng::with_seed(history.seed));
    for producer in history.current_producers() {
        for number in history.future_entities() {
            let entity = Entity { family: producer.family, number };
            let next = history.place(producer, entity, start_of(TODAY), &mut rng)?;
            places.entry(entity).or_default().insert((next, producer.form));
        }
    }
    Ok(places)
}
