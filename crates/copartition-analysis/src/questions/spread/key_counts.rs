//! A hash table from key bytes to the key's record count and partitions.
//!
//! `spread` updates this table once per record, so it is laid out for few cache misses. The table
//! has no size limit of its own: its owners check [`KeyCounts::memory_bytes`] and call
//! [`KeyCounts::retain`].

use std::collections::BTreeSet;
use std::hash::BuildHasher;

use hashbrown::{DefaultHashBuilder, HashTable};

/// The record count and the partitions of each distinct key.
///
/// The counts of all keys share one vector, and their bytes share another. So only a key on several
/// partitions needs its own allocation, and a lookup needs one memory access each for the index,
/// the counts and the bytes.
#[derive(Default)]
pub(super) struct KeyCounts {
    /// Randomly seeded, so that nobody can craft keys that all have the same hash.
    hasher: DefaultHashBuilder,
    /// Maps a key's hash to its position in `entries`.
    index: HashTable<Slot>,
    /// One entry per key, in the order in which the keys were first seen.
    entries: Vec<Entry>,
    /// The concatenated keys, in the order of `entries`.
    key_bytes: Vec<u8>,
    /// The total length of all [`KeyPartitions::Several`] sets, for the memory estimate.
    heap_partitions: usize,
}

/// The approximate memory use of one element of a [`KeyPartitions::Several`] set.
const BYTES_PER_HEAP_PARTITION: usize = 8;

/// An element of the hash index, which points to a key's [`Entry`].
#[derive(Clone, Copy)]
struct Slot {
    /// The low 32 bits of the key's hash. Comparing tags avoids most comparisons of key bytes.
    tag: u32,
    /// A position in [`KeyCounts::entries`]. 32 bits are enough for the keys that fit in memory.
    entry_index: u32,
}

/// The stored form of a [`CountedKey`], whose bytes are in [`KeyCounts::key_bytes`].
struct Entry {
    key_start: usize,
    key_len: usize,
    records: u64,
    max_uncounted: u64,
    partitions: KeyPartitions,
}

impl Entry {
    fn key<'a>(&self, key_bytes: &'a [u8]) -> &'a [u8] {
        key_bytes
            .get(self.key_start..self.key_start + self.key_len)
            .expect("the buffer has the key of every entry")
    }

    fn to_counted_key<'a>(&'a self, key_bytes: &'a [u8]) -> CountedKey<'a> {
        CountedKey {
            key: self.key(key_bytes),
            records: self.records,
            max_uncounted: self.max_uncounted,
            partitions: &self.partitions,
        }
    }
}

/// The partitions on which a key has records.
pub(super) enum KeyPartitions {
    /// The partitioner does not assign the key a partition.
    None,
    One(u32),
    /// Two or more partitions.
    #[expect(
        clippy::box_collection,
        reason = "this variant is rare, and would enlarge every entry"
    )]
    Several(Box<BTreeSet<u32>>),
}

impl KeyPartitions {
    /// Adds a partition, and returns by how much [`heap_len`](Self::heap_len) has grown.
    #[inline]
    fn add(&mut self, partition: u32) -> usize {
        match self {
            Self::None => {
                *self = Self::One(partition);
                0
            }
            Self::One(existing) if *existing == partition => 0,
            Self::One(existing) => {
                *self = Self::Several(Box::new([*existing, partition].into()));
                2
            }
            Self::Several(partitions) => usize::from(partitions.insert(partition)),
        }
    }

    /// Returns how many partitions are stored on the heap.
    fn heap_len(&self) -> usize {
        match self {
            Self::None | Self::One(_) => 0,
            Self::Several(partitions) => partitions.len(),
        }
    }

    /// Returns the partitions in ascending order.
    pub(super) fn iter(&self) -> impl Iterator<Item = u32> {
        let (single, set) = match self {
            Self::None => (None, None),
            Self::One(partition) => (Some(*partition), None),
            Self::Several(partitions) => (None, Some(partitions)),
        };
        single.into_iter().chain(set.into_iter().flat_map(|set| set.iter().copied()))
    }
}

/// A key of a [`KeyCounts`] table, with its counts.
#[derive(Clone, Copy)]
pub(super) struct CountedKey<'a> {
    pub(super) key: &'a [u8],
    /// The records that were counted since the key entered the table.
    pub(super) records: u64,
    /// An upper bound on the records that the key had before it entered the table. It is 0 unless
    /// the table's owner evicts keys that can come back.
    pub(super) max_uncounted: u64,
    pub(super) partitions: &'a KeyPartitions,
}

impl CountedKey<'_> {
    /// Returns an upper bound on the key's true record count.
    pub(super) fn max_records(&self) -> u64 {
        self.records.saturating_add(self.max_uncounted)
    }
}

/// The index of the entry that probably belongs to a key, from [`KeyCounts::prefetch`].
///
/// Only the tag was compared, and entries may have moved since, so [`KeyCounts::add`] checks it.
#[derive(Clone, Copy)]
pub(super) struct LookupHint(Option<u32>);

impl LookupHint {
    /// The hint for a key that was not looked up in advance.
    pub(super) const NONE: Self = Self(None);
}

impl KeyCounts {
    /// Creates an empty table that accepts the hashes that `other` computes.
    pub(super) fn with_same_hasher(other: &Self) -> Self {
        Self { hasher: other.hasher.clone(), ..Self::default() }
    }

    /// Returns the hash of a key in this table.
    #[inline]
    pub(super) fn hash(&self, key: &[u8]) -> u64 {
        self.hasher.hash_one(key)
    }

    /// Estimates the memory use of the keys and their entries.
    pub(super) fn memory_bytes(&self) -> usize {
        let entry_bytes = self.entries.len() * size_of::<Entry>();
        self.key_bytes.len() + entry_bytes + self.heap_partitions * BYTES_PER_HEAP_PARTITION
    }

    /// Returns the number of keys.
    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Loads the entries of many keys into the CPU cache, and fills `hints` with one hint per hash.
    ///
    /// Looking the keys up together lets their cache misses overlap. A hash of `None` is skipped,
    /// and gets [`LookupHint::NONE`].
    pub(super) fn prefetch(
        &self,
        hashes: impl Iterator<Item = Option<u64>>,
        hints: &mut Vec<LookupHint>,
    ) {
        hints.clear();
        hints.extend(hashes.map(|hash| {
            let slot = hash.and_then(|hash| {
                let tag = hash as u32;
                self.index.find(widen_tag(tag), |slot| slot.tag == tag)
            });
            LookupHint(slot.map(|slot| slot.entry_index))
        }));

        // Reading a key's first byte brings the key into the cache, where `add` then finds it.
        for entry_index in hints.iter().filter_map(|hint| hint.0) {
            let key_start = self.entries.get(entry_index as usize).map(|entry| entry.key_start);
            std::hint::black_box(key_start.and_then(|start| self.key_bytes.get(start)).copied());
        }
    }

    /// Adds records of a key, and notes their partition if they have one.
    ///
    /// `hash` is the key's [`hash`](Self::hash). `max_uncounted` is stored only if the key is new;
    /// see [`CountedKey::max_uncounted`].
    #[inline]
    pub(super) fn add(
        &mut self,
        key: &[u8],
        hash: u64,
        hint: LookupHint,
        records: u64,
        partition: Option<u32>,
        max_uncounted: u64,
    ) {
        let entry_index = match hint.0 {
            Some(index) if is_entry_for_key(&self.entries, &self.key_bytes, index, key) => index,
            _ => self.find_or_insert(key, hash, max_uncounted),
        };

        if let Some(entry) = self.entries.get_mut(entry_index as usize) {
            entry.records = entry.records.saturating_add(records);
            if let Some(partition) = partition {
                self.heap_partitions += entry.partitions.add(partition);
            }
        }
    }

    /// Returns the index of a key's entry. A new key gets an entry without records.
    #[inline]
    fn find_or_insert(&mut self, key: &[u8], hash: u64, max_uncounted: u64) -> u32 {
        let Self { index, entries, key_bytes, .. } = self;
        let tag = hash as u32;
        let is_match = |slot: &Slot| {
            slot.tag == tag && is_entry_for_key(entries, key_bytes, slot.entry_index, key)
        };

        let slot = index.entry(widen_tag(tag), is_match, |slot| widen_tag(slot.tag));
        let slot = slot.or_insert_with(|| {
            entries.push(Entry {
                key_start: key_bytes.len(),
                key_len: key.len(),
                records: 0,
                max_uncounted,
                partitions: KeyPartitions::None,
            });
            key_bytes.extend_from_slice(key);
            Slot { tag, entry_index: (entries.len() - 1) as u32 }
        });
        slot.get().entry_index
    }

    /// Copies a key with its counts and partitions from another table.
    pub(super) fn add_counted(&mut self, counted: &CountedKey<'_>) {
        let &CountedKey { key, records, max_uncounted, partitions } = counted;
        let hash = self.hash(key);
        // Add the records once, without a partition. Then add each partition with 0 records. The
        // entry exists by then, so the last argument, `max_uncounted`, is ignored.
        self.add(key, hash, LookupHint::NONE, records, None, max_uncounted);
        for partition in partitions.iter() {
            self.add(key, hash, LookupHint::NONE, 0, Some(partition), 0);
        }
    }

    /// Returns the counts of a key, or `None` if the table does not have the key.
    pub(super) fn get(&self, key: &[u8]) -> Option<CountedKey<'_>> {
        let Self { index, entries, key_bytes, .. } = self;
        let tag = self.hash(key) as u32;
        let is_match = |slot: &Slot| {
            slot.tag == tag && is_entry_for_key(entries, key_bytes, slot.entry_index, key)
        };

        let slot = index.find(widen_tag(tag), is_match)?;
        entries.get(slot.entry_index as usize).map(|entry| entry.to_counted_key(key_bytes))
    }

    /// Returns the record count of a key, or 0 if the table does not have the key.
    pub(super) fn records(&self, key: &[u8]) -> u64 {
        self.get(key).map_or(0, |counted| counted.records)
    }

    /// Returns the keys in the order in which they were first seen.
    pub(super) fn iter(&self) -> impl Iterator<Item = CountedKey<'_>> {
        self.entries.iter().map(|entry| entry.to_counted_key(&self.key_bytes))
    }

    /// Removes the keys for which `should_keep` returns `false`.
    pub(super) fn retain(&mut self, should_keep: impl Fn(&CountedKey<'_>) -> bool) {
        let Self { hasher, index, entries, key_bytes, heap_partitions } = self;
        entries.retain(|entry| should_keep(&entry.to_counted_key(key_bytes)));

        // Move the remaining keys to the front of `key_bytes`, and rebuild the index.
        index.clear();
        let mut end = 0;
        for (entry, entry_index) in entries.iter_mut().zip(0..) {
            key_bytes.copy_within(entry.key_start..entry.key_start + entry.key_len, end);
            entry.key_start = end;
            end += entry.key_len;

            let tag = hasher.hash_one(entry.key(key_bytes)) as u32;
            let slot = Slot { tag, entry_index };
            index.insert_unique(widen_tag(tag), slot, |slot| widen_tag(slot.tag));
        }
        key_bytes.truncate(end);

        *heap_partitions = entries.iter().map(|entry| entry.partitions.heap_len()).sum();
    }
}

/// Returns whether the entry at `entry_index` exists and belongs to `key`.
#[inline]
fn is_entry_for_key(entries: &[Entry], key_bytes: &[u8], entry_index: u32, key: &[u8]) -> bool {
    let entry = entries.get(entry_index as usize);
    entry.is_some_and(|entry| entry.key_len == key.len() && entry.key(key_bytes) == key)
}

/// Spreads a tag over 64 bits, because hashbrown uses both the top and the bottom bits of a hash.
/// The factor is 2^64 divided by the golden ratio, as in Fibonacci hashing.
fn widen_tag(tag: u32) -> u64 {
    u64::from(tag).wrapping_mul(0x9E37_79B9_7F4A_7C15)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_new_table_hashes_the_same_key_differently() {
        let hashes: BTreeSet<u64> = (0..8).map(|_| KeyCounts::default().hash(b"user-1")).collect();
        assert_eq!(hashes.len(), 8);
    }
}
