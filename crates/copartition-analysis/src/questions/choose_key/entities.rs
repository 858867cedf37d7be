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
    comes_again: bool,
    /// The digest of its key for each way to make one.
    keys: Box<[u64]>,
}

/// Stored instead of a digest: there was more than one key.
const SEVERAL: u64 = 0;
/// Stored instead of a digest: no key. It counts as another key.
const MISSING: u64 = 2;

/// The most memory that they take.
const MOST_BYTES: usize = 64 << 20;
/// The memory of an entity besides its digests.
const ENTITY_BYTES: usize = 64;

impl Entities {
    /// Compares this many ways to make a key.
    pub(super) fn new(keys: usize) -> Self {
        let most = MOST_BYTES / (ENTITY_BYTES + 8 * keys);
        Self { seen: HashMap::new(), most, digest_below: u64::MAX, keys }
    }

    /// Adds the events of a column of entities, and the column of keys that each way makes of them.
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
            match self.seen.get_mut(&entity) {
                Some(seen) => {
                    seen.comes_again = true;
                    for (known, digest) in seen.keys.iter_mut().zip(digests) {
                        if *known != digest {
                            *known = SEVERAL;
                        }
                    }
                }
                None => {
                    let seen = Seen { comes_again: false, keys: digests.collect() };
                    self.seen.insert(entity, seen);
                }
            }
            if self.seen.len() > self.most {
                self.digest_below /= 2;
                let below = self.digest_below;
                self.seen.retain(|entity, _| *entity <= below);
            }
        }
    }

    /// Returns how many entities have several records.
    pub(super) fn coming_again(&self) -> usize {
        self.seen.values().filter(|seen| seen.comes_again).count()
    }

    /// Returns for each way to make a key the share of the entities with several records that have
    /// several keys; `None` where no entity has several records.
    pub(super) fn split(&self) -> Option<Vec<f64>> {
        let all = self.coming_again();
        let split = |at: usize| {
            let is_split = |seen: &&Seen| seen.keys.get(at) == Some(&SEVERAL);
            self.seen.values().filter(is_split).count() as f64 / all as f64
        };
        (all > 0).then(|| (0..self.keys).map(split).collect())
    }
}
