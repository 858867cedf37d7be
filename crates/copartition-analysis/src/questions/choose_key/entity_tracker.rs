//! Measures how often a candidate key **splits** an entity.
//!
//! An entity is the thing whose records must stay in order, such as a user. A candidate key splits
//! it if its records get different keys, because they can then land on different partitions. For
//! example, `order_id` splits a user who has two orders, and `tenant` does not.

use hashbrown::HashMap;

use crate::digest::{DigestSample, digest};
use crate::records::Batch;

/// Stored in place of a key's digest when an entity has had more than one key.
const SEVERAL_KEYS: u64 = 0;

/// Stored in place of a key's digest when a record has no key. This counts as one more key value.
const NULL_KEY: u64 = 2;

/// The memory limit for the entities of one field. A lower limit makes their sample smaller.
pub(super) const MAX_ENTITY_MEMORY: usize = 64 << 20;

/// The estimated memory of one tracked entity, excluding its key digests.
const ENTITY_OVERHEAD_BYTES: usize = 64;

/// Tracks, for each entity and each candidate key, whether the entity's records have several keys.
///
/// If there are too many entities, only those with a low digest are kept. That is a uniform sample
/// in which each entity still has all its records.
pub(super) struct EntityTracker {
    /// The tracked entities, by the digest of their id.
    entities: HashMap<u64, EntityKeys>,
    max_entities: usize,
    /// The entities that are tracked.
    sample: DigestSample,
    candidate_count: usize,
}

/// The keys that one entity's records have had so far.
struct EntityKeys {
    /// Whether the entity has more than one record.
    is_repeated: bool,
    /// For each candidate, the digest of the entity's key, or [`SEVERAL_KEYS`] or [`NULL_KEY`].
    key_digests: Box<[u64]>,
}

impl EntityTracker {
    pub(super) fn new(candidate_count: usize, max_bytes: usize) -> Self {
        let bytes_per_entity = ENTITY_OVERHEAD_BYTES + size_of::<u64>() * candidate_count;
        Self {
            entities: HashMap::new(),
            max_entities: max_bytes / bytes_per_entity,
            sample: DigestSample::ALL,
            candidate_count,
        }
    }

    /// Adds a batch of events. `entity_ids` holds each event's entity, and `candidate_keys` yields
    /// one column of keys per candidate. A column of `None` means that all its keys are null.
    pub(super) fn add_events<'a>(
        &mut self,
        entity_ids: &Batch,
        candidate_keys: impl Iterator<Item = Option<&'a Batch>> + Clone,
    ) {
        for row in 0..entity_ids.len() {
            let Some(entity_digest) = entity_ids.key(row).map(digest) else { continue };
            if !self.sample.contains(entity_digest) {
                continue;
            }

            let key_digests = candidate_keys.clone().map(|keys| key_digest(keys, row));
            if let Some(entity) = self.entities.get_mut(&entity_digest) {
                entity.is_repeated = true;
                for (stored, new) in entity.key_digests.iter_mut().zip(key_digests) {
                    if *stored != new {
                        *stored = SEVERAL_KEYS;
                    }
                }
            } else {
                let entity = EntityKeys { is_repeated: false, key_digests: key_digests.collect() };
                self.entities.insert(entity_digest, entity);
            }

            if self.entities.len() > self.max_entities {
                self.halve_sample();
            }
        }
    }

    /// Drops about half of the entities, and ignores their future records.
    fn halve_sample(&mut self) {
        self.sample.halve();
        self.entities.retain(|entity_digest, _| self.sample.contains(*entity_digest));
    }

    /// Returns the number of entities in the sample, or `None` if all entities are tracked.
    pub(super) fn sample_size(&self) -> Option<usize> {
        (!self.sample.is_complete()).then_some(self.entities.len())
    }

    /// Returns the number of tracked entities that have more than one record.
    pub(super) fn count_repeated(&self) -> usize {
        self.entities.values().filter(|entity| entity.is_repeated).count()
    }

    /// Returns, for each candidate, the fraction of the repeated entities that it splits. Returns
    /// `None` if no entity has more than one record.
    pub(super) fn split_fractions(&self) -> Option<Vec<f64>> {
        let repeated_count = self.count_repeated();
        if repeated_count == 0 {
            return None;
        }

        let fractions = (0..self.candidate_count).map(|candidate| {
            let split_count = self
                .entities
                .values()
                .filter(|entity| entity.key_digests.get(candidate) == Some(&SEVERAL_KEYS))
                .count();
            split_count as f64 / repeated_count as f64
        });
        Some(fractions.collect())
    }
}

/// Returns the digest of the key in `row`, or [`NULL_KEY`]. A real digest is made odd, so that it
/// never equals [`SEVERAL_KEYS`] or [`NULL_KEY`].
fn key_digest(keys: Option<&Batch>, row: usize) -> u64 {
    match keys.and_then(|keys| keys.key(row)) {
        Some(key) => digest(key) | 1,
        None => NULL_KEY,
    }
}
