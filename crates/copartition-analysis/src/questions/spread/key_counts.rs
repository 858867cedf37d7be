use std::collections::BTreeSet;
use std::hash::BuildHasher;

use hashbrown::{DefaultHashBuilder, HashTable};

/// Counts records per key, with the partitions of each key.
///
/// The counts of all keys are in one column and their bytes in another one. So no key needs an
/// allocation, and a look-up needs one memory access each for index, counts and bytes.
#[derive(Default)]
pub(super) struct KeyCounts {
    /// Seeded anew in each process: nobody can choose keys that all have the same hash.
    hasher: DefaultHashBuilder,
    index: HashTable<Slot>,
    /// In the order in which the keys were first seen.
    numbers: Vec<Numbers>,
    /// The keys' bytes, in the same order.
    bytes: Vec<u8>,
    /// The size of all sets in [`Partitions::Several`] together, for the estimate of memory.
    listed: usize,
}

/// About how many bytes a partition takes in a list.
const LISTED_BYTES: usize = 8;

/// Where the counts of a key are.
#[derive(Clone, Copy)]
struct Slot {
    /// A part of the key's hash, so that few other keys are compared before the right one.
    tag: u32,
    /// An index of the counts. 32 bits are enough for the keys that fit in memory.
    at: u32,
}

/// The counts of a key.
struct Numbers {
    /// Where its bytes start, and how many there are.
    start: usize,
    len: usize,
    records: u64,
    unseen: u64,
    partitions: Partitions,
}

/// The partitions that have a key.
pub(super) enum Partitions {
    None,
    One(u32),
    /// Two or more.
    #[expect(clippy::box_collection, reason = "few keys have several, and all take their room")]
    Several(Box<BTreeSet<u32>>),
}

impl Partitions {
    /// Adds a partition, and returns by how much [`listed`](Self::listed) has grown.
    #[inline]
    fn add(&mut self, partition: u32) -> usize {
        match self {
            Self::None => *self = Self::One(partition),
            Self::One(known) if *known == partition => {}
            Self::One(known) => {
                *self = Self::Several(Box::new([*known, partition].into()));
                return 2;
            }
            Self::Several(known) => return known.insert(partition).into(),
        }
        0
    }

    /// Returns how many partitions are stored on the heap.
    fn listed(&self) -> usize {
        match self {
            Self::None | Self::One(_) => 0,
            Self::Several(partitions) => partitions.len(),
        }
    }

    /// Returns them, ascending.
    pub(super) fn iter(&self) -> impl Iterator<Item = u32> {
        let (one, several) = match self {
            Self::None => (None, None),
            Self::One(partition) => (Some(*partition), None),
            Self::Several(partitions) => (None, Some(partitions)),
        };
        one.into_iter().chain(several.into_iter().flat_map(|several| several.iter().copied()))
    }
}

/// A key and its counts.
#[derive(Clone, Copy)]
pub(super) struct Counted<'a> {
    pub(super) key: &'a [u8],
    pub(super) records: u64,
    /// The most records that it may have had before it was counted.
    pub(super) unseen: u64,
    /// The partitions that have the key.
    pub(super) partitions: &'a Partitions,
}

/// The index at which [`KeyCounts::look_up`] found a key's tag. Another key may be there.
#[derive(Clone, Copy)]
pub(super) struct Hint(Option<u32>);

impl Hint {
    /// Nothing is known.
    pub(super) const NONE: Self = Self(None);
}

impl KeyCounts {
    /// Starts without keys, with the same hashes as another table.
    pub(super) fn with_hasher_of(other: &Self) -> Self {
        Self { hasher: other.hasher.clone(), ..Self::default() }
    }

    /// Returns the hash of a key in this table.
    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> u64 {
        self.hasher.hash_one(key)
    }

    /// Returns how much memory the keys and their numbers take, in bytes.
    pub(super) fn memory(&self) -> usize {
        let numbers = self.numbers.len() * size_of::<Numbers>();
        self.bytes.len() + numbers + self.listed * LISTED_BYTES
    }

    /// The number of keys.
    pub(super) fn len(&self) -> usize {
        self.numbers.len()
    }

    /// Looks up many keys by their hashes at once, so that their memory accesses overlap, and returns
    /// for each where it probably is; nothing for `None`.
    pub(super) fn look_up(&self, hashes: impl Iterator<Item = Option<u64>>, found: &mut Vec<Hint>) {
        found.clear();
        found.extend(hashes.map(|hash| {
            let tag = hash.map(|hash| hash as u32);
            let find = |tag| self.index.find(hash_of_tag(tag), |slot| slot.tag == tag);
            Hint(tag.and_then(find).map(|slot| slot.at))
        }));
        // Reading a key's first byte brings it into the CPU's cache, where `add` then finds it.
        for at in found.iter().filter_map(|hint| hint.0) {
            let start = self.numbers.get(at as usize).map(|numbers| numbers.start);
            std::hint::black_box(start.and_then(|start| self.bytes.get(start)).copied());
        }
    }

    /// Adds records of a key, on a partition or on none. A new key had at most `unseen` records
    /// before.
    #[inline]
    pub(super) fn add(
        &mut self,
        key: &[u8],
        hash: u64,
        hint: Hint,
        records: u64,
        partition: Option<u32>,
        unseen: u64,
    ) {
        let Self { index, numbers, bytes, listed, .. } = self;
        let at = hint.0.filter(|&at| is_at(numbers, bytes, at, key)).unwrap_or_else(|| {
            let tag = hash as u32;
            let is_key = |slot: &Slot| slot.tag == tag && is_at(numbers, bytes, slot.at, key);
            let entry = index.entry(hash_of_tag(tag), is_key, |slot| hash_of_tag(slot.tag));
            let slot = entry.or_insert_with(|| {
                let (start, len, partitions) = (bytes.len(), key.len(), Partitions::None);
                numbers.push(Numbers { start, len, records: 0, unseen, partitions });
                bytes.extend_from_slice(key);
                Slot { tag, at: (numbers.len() - 1) as u32 }
            });
            slot.get().at
        });
        if let Some(numbers) = numbers.get_mut(at as usize) {
            numbers.records = numbers.records.saturating_add(records);
            if let Some(partition) = partition {
                *listed += numbers.partitions.add(partition);
            }
        }
    }

    /// Adds a key with its counts from another table.
    pub(super) fn add_all_of(&mut self, counted: &Counted<'_>) {
        let &Counted { key, records, unseen, partitions } = counted;
        let hash = self.hash(key);
        self.add(key, hash, Hint::NONE, records, None, unseen);
        for partition in partitions.iter() {
            self.add(key, hash, Hint::NONE, 0, Some(partition), 0);
        }
    }

    /// Returns the counts of a key.
    pub(super) fn get(&self, key: &[u8]) -> Option<Counted<'_>> {
        let tag = self.hash(key) as u32;
        let is_key =
            |slot: &Slot| slot.tag == tag && is_at(&self.numbers, &self.bytes, slot.at, key);
        let slot = self.index.find(hash_of_tag(tag), is_key)?;
        self.numbers.get(slot.at as usize).map(|numbers| counted(numbers, &self.bytes))
    }

    /// Returns the records of a key; 0 where it is not counted.
    pub(super) fn records(&self, key: &[u8]) -> u64 {
        self.get(key).map_or(0, |counted| counted.records)
    }

    /// Returns the keys in the order in which they were first seen.
    pub(super) fn iter(&self) -> impl Iterator<Item = Counted<'_>> {
        self.numbers.iter().map(|numbers| counted(numbers, &self.bytes))
    }

    /// Keeps some of the keys with their counts, and removes the others.
    pub(super) fn retain(&mut self, is_kept: impl Fn(&Counted<'_>) -> bool) {
        let Self { hasher, index, numbers, bytes, listed } = self;
        numbers.retain(|numbers| is_kept(&counted(numbers, bytes)));
        index.clear();
        let mut end = 0;
        for (numbers, at) in numbers.iter_mut().zip(0..) {
            bytes.copy_within(numbers.start..numbers.start + numbers.len, end);
            numbers.start = end;
            end += numbers.len;
            let tag = hasher.hash_one(key_of(numbers, bytes)) as u32;
            index.insert_unique(hash_of_tag(tag), Slot { tag, at }, |slot| hash_of_tag(slot.tag));
        }
        bytes.truncate(end);
        *listed = numbers.iter().map(|numbers| numbers.partitions.listed()).sum();
    }
}

fn key_of<'a>(numbers: &Numbers, bytes: &'a [u8]) -> &'a [u8] {
    bytes.get(numbers.start..numbers.start + numbers.len).unwrap_or_default()
}

fn counted<'a>(numbers: &'a Numbers, bytes: &'a [u8]) -> Counted<'a> {
    let &Numbers { records, unseen, ref partitions, .. } = numbers;
    Counted { key: key_of(numbers, bytes), records, unseen, partitions }
}

#[inline]
fn is_at(numbers: &[Numbers], bytes: &[u8], at: u32, key: &[u8]) -> bool {
    let numbers = numbers.get(at as usize);
    numbers.is_some_and(|numbers| numbers.len == key.len() && key_of(numbers, bytes) == key)
}

/// Widens a tag to 64 bits, because hashbrown uses both the top and the bottom bits of a hash.
fn hash_of_tag(tag: u32) -> u64 {
    u64::from(tag).wrapping_mul(0x9E37_79B9_7F4A_7C15)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_can_foresee_which_keys_have_the_same_hash() {
        let hashes: BTreeSet<u64> = (0..8).map(|_| KeyCounts::default().hash(b"user-1")).collect();
        assert_eq!(hashes.len(), 8);
    }
}
