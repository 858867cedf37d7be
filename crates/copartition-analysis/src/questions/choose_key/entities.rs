use hashbrown::HashMap;

use crate::digest::digest;
use crate::records::Batch;

/// Counts whether the records of each entity have one key or several. If there are many entities, a
/// sample by digest is kept, each with all its records.
pub(super) struct Entities {
    seen: HashMap<u64, Seen>,
    most: usize,
    digest_below: u64,
    keys: usize,
}

struct Seen {
    is_repeated: bool,
    /// The digest of the entity's key under each candidate, or [`SEVERAL`] or [`MISSING`].
    keys: Box<[u64]>,
}

/// Stored instead of a digest: there was more than one key.
const SEVERAL: u64 = 0;
/// Stored instead of a digest: no key. It counts as another key.
const MISSING: u64 = 2;

/// The most memory for all entities.
const MOST_BYTES: usize = 64 << 20;
/// The memory of an entity besides its digests.
const ENTITY_BYTES: usize = 64;

impl Entities {
    /// Starts without entities, for this number of candidate keys.
    pub(super) fn new(keys: usize) -> Self {
        let most = MOST_BYTES / (ENTITY_BYTES + 8 * keys);
        Self { seen: HashMap::new(), most, digest_below: u64::MAX, keys }
    }

    /// Adds events. `entities` has the entity of each event, and `keys` has a column per candidate.
    pub(super) fn add<'a>(
        &mut self,
        entities: &Batch,
        keys: impl Iterator<Item = Option<&'a Batch>> + Clone,
    ) {
        for row in 0..entities.len() {
            let Some(entity) = entities.key(row).map(digest) else { continue };
            if entity > self.digest_below {
                continue;
            }
            // A digest must not be one of the two special values.
            let digest = |keys: Option<&Batch>| keys?.key(row).map(|key| digest(key) | 1);
            let digests = keys.clone().map(|keys| digest(keys).unwrap_or(MISSING));
            if let Some(seen) = self.seen.get_mut(&entity) {
                seen.is_repeated = true;
                for (known, digest) in seen.keys.iter_mut().zip(digests) {
                    if *known != digest {
                        *known = SEVERAL;
                    }
                }
            } else {
                self.seen.insert(entity, Seen { is_repeated: false, keys: digests.collect() });
            }
            if self.seen.len() > self.most {
                self.digest_below /= 2;
                let below = self.digest_below;
                self.seen.retain(|entity, _| *entity <= below);
            }
        }
    }

    /// Returns how many entities have several records.
    pub(super) fn count_repeated(&self) -> usize {
        self.seen.values().filter(|seen| seen.is_repeated).count()
    }

    /// Returns, per candidate, the share of the repeated entities that get several keys; `None` if
    /// no entity is repeated.
    pub(super) fn split(&self) -> Option<Vec<f64>> {
        let all = self.count_repeated();
        let split = |at: usize| {
            let is_split = |seen: &&Seen| seen.keys.get(at) == Some(&SEVERAL);
            self.seen.values().filter(is_split).count() as f64 / all as f64
        };
        (all > 0).then(|| (0..self.keys).map(split).collect())
    }
}
