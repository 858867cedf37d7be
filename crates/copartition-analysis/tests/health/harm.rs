//! Computes the truth about a simulated topic from its history, without using the analysis.
//!
//! An *entity* is what a key identifies, such as one customer, and a *key form* is a way to
//! serialize it. A consumer expects all records of an entity on one partition and under one key:
//! order, joins and compaction rely on that. An entity is *harmed* if its records violate this, or
//! if the next record of an active producer will violate it. Nothing else is harm, however odd the
//! topic looks.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;

use crate::TestResult;
use crate::history::{History, TODAY, start_of};
use crate::key_form::{Entity, KeyForm};
use crate::topic::{Record, Topic};

/// For each entity, the distinct pairs of partition and key form that its records have.
type Locations = BTreeMap<Entity, BTreeSet<(u32, KeyForm)>>;

/// Returns the entities that have more than one partition or key form, or will have with their next
/// record.
pub(crate) fn harmed_entities(history: &History, topic: &Topic) -> TestResult<BTreeSet<Entity>> {
    let mut locations = stored_locations(topic);
    for (entity, future) in future_locations(history)? {
        locations.entry(entity).or_default().extend(future);
    }
    locations.retain(|_, entity_locations| entity_locations.len() > 1);
    Ok(locations.into_keys().collect())
}

/// Returns whether the cause of harm still exists: the active producers disagree about the
/// partition or key form of an entity.
pub(crate) fn is_ongoing(history: &History) -> TestResult<bool> {
    Ok(future_locations(history)?.values().any(|locations| locations.len() > 1))
}

/// Counts the entities that already have records on more than one partition, in any key form.
pub(crate) fn count_split_entities(topic: &Topic) -> usize {
    count_split_groups(topic, |record| record.entity)
}

/// Returns whether all keys of each tenant are on one partition.
pub(crate) fn are_tenants_together(topic: &Topic) -> bool {
    count_split_groups(topic, |record| record.entity.tenant()) == 0
}

/// Counts the keys, compared by their bytes, that already have records on more than one partition.
pub(crate) fn count_split_keys(topic: &Topic) -> usize {
    count_split_groups(topic, |record| &record.key)
}

/// Groups the records by `group_by`, and counts the groups that are on more than one partition.
fn count_split_groups<'a, G: Ord>(topic: &'a Topic, group_by: impl Fn(&'a Record) -> G) -> usize {
    let mut partitions_by_group: BTreeMap<G, BTreeSet<u32>> = BTreeMap::new();
    for record in &topic.records {
        partitions_by_group.entry(group_by(record)).or_default().insert(record.partition);
    }
    partitions_by_group.values().filter(|partitions| partitions.len() > 1).count()
}

/// Returns the locations of the records that are in the topic.
fn stored_locations(topic: &Topic) -> Locations {
    let mut locations = Locations::new();
    for record in &topic.records {
        locations.entry(record.entity).or_default().insert((record.partition, record.form));
    }
    locations
}

/// Returns the locations to which the active producers would send each entity today.
fn future_locations(history: &History) -> TestResult<Locations> {
    let mut locations = Locations::new();
    let mut rng = Rng::with_seed(history.seed);
    for producer in history.current_producers() {
        for number in history.future_entities() {
            let entity = Entity { family: producer.family, number };
            let partition = history.place(producer, entity, start_of(TODAY), &mut rng)?;
            locations.entry(entity).or_default().insert((partition, producer.form));
        }
    }
    Ok(locations)
}
