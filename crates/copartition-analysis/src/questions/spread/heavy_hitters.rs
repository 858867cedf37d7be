use super::key_counts::{Hint, KeyCounts};

/// The keys with the most records, in bounded memory and with a guaranteed error: Space-Saving
/// (Metwally, Agrawal, El Abbadi 2005), but the lighter half of the counted keys is removed at once
/// (Anderson et al. 2017), so that each record needs only one look-up.
///
/// A counted key has between `records` and `records + unseen` records; any other key has at most
/// [`floor`](Self::floor). With m keys kept and N records, the floor is at most N / m: each time it
/// rises by some number, at least m counted keys have that many records and lose them.
pub(super) struct HeavyKeys {
    pub(super) counts: KeyCounts,
    max_keys: usize,
    max_bytes: usize,
    /// The most records that a key without a count can have.
    pub(super) floor: u64,
}

impl HeavyKeys {
    /// Starts with the heaviest of the keys, all of whose records were seen.
    pub(super) fn from_exact_counts(all: &KeyCounts, max_keys: usize, max_bytes: usize) -> Self {
        let mut heavy =
            Self { counts: KeyCounts::with_hasher_of(all), max_keys, max_bytes, floor: 0 };
        heavy.raise_floor(all);
        for counted in all.iter().filter(|counted| counted.records > heavy.floor) {
            heavy.counts.add_all_of(&counted);
        }
        heavy
    }

    #[inline]
    pub(super) fn add(&mut self, key: &[u8], hash: u64, records: u64, partition: Option<u32>) {
        self.counts.add(key, hash, Hint::NONE, records, partition, self.floor);
        if self.counts.len() > 2 * self.max_keys || self.counts.memory() > self.max_bytes {
            self.keep_heaviest();
        }
    }

    #[cold]
    fn keep_heaviest(&mut self) {
        let counts = std::mem::take(&mut self.counts);
        self.raise_floor(&counts);
        self.counts = counts;
        let floor = self.floor;
        self.counts.retain(|key| key.records.saturating_add(key.unseen) > floor);
    }

    /// The heaviest removed key sets the floor, and keys with the same number of records are
    /// removed too.
    fn raise_floor(&mut self, all: &KeyCounts) {
        let mut at_most: Vec<u64> =
            all.iter().map(|key| key.records.saturating_add(key.unseen)).collect();
        let kept = self.max_keys.min(at_most.len() / 2);
        if kept < at_most.len() {
            let (_, &mut floor, _) =
                at_most.select_nth_unstable_by(kept, |one, other| other.cmp(one));
            self.floor = self.floor.max(floor);
        }
    }
}
