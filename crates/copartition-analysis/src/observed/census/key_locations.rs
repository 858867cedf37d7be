//! Remembers the partition of each key in 16 bytes, without the key's own bytes.
//!
//! That is a ninth of the memory of a stored key, and enough to count keys, to notice the record
//! that splits a key, and to compare two topics. It needs no known partitioner.

use copartition::PartitionCount;

use crate::digest::DigestSample;
use crate::key::is_broadcast_key;
use crate::observed::occurrence::KeyOccurrence;
use crate::observed::offset_ranges::ReadOrder;
use crate::records::{KeyDigestMap, RecordMetadata};

/// The bits of a packed location below its partition: two for the status, two for the tombstone,
/// and three for the stratum.
const FLAG_BITS: u32 = 7;

/// The packed value of a stratum that is unknown, or whose index is too large for its bits.
const NO_STRATUM: usize = 0b111;

/// How many records a key has, and on how many partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyStatus {
    /// The key has one record.
    Single,
    /// The key has several records, all on one partition.
    Repeated,
    /// The key is on more than one partition.
    Split,
    /// The key is on more than one partition on purpose. See [`is_broadcast_key`].
    Broadcast,
}

/// Where a key's records are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyLocation {
    /// The partition on which the key was read first.
    pub(crate) partition: u32,
    pub(crate) status: KeyStatus,
    /// The time of the key's last record on `partition`.
    timestamp: Option<i64>,
    /// Whether that record is a tombstone, or `None` if that is not known.
    tombstone: Option<bool>,
    /// The index of the key's sample in [`FormSamples`](super::FormSamples), which saves
    /// classifying the key for each record.
    pub(super) stratum: Option<usize>,
}

impl KeyLocation {
    /// Returns the location of a new key.
    #[inline]
    pub(super) fn new(partition: u32, records: u64, metadata: RecordMetadata) -> Self {
        let status = if records > 1 { KeyStatus::Repeated } else { KeyStatus::Single };
        let RecordMetadata { timestamp, tombstone, .. } = metadata;
        Self { partition, status, timestamp, tombstone, stratum: None }
    }

    /// Returns the location of a stored key, or `None` if it has no occurrences.
    pub(crate) fn from_occurrences(key: &[u8], occurrences: &[KeyOccurrence]) -> Option<Self> {
        let (first, others) = occurrences.split_first()?;
        let mut location = Self::new(first.partition, first.records, first.last());
        let mut last = first.last();
        for other in others {
            location.count_records(key, other.partition, other.records);
            if other.partition == first.partition && !other.last().is_before(&last) {
                last = other.last();
            }
        }
        Some(Self { timestamp: last.timestamp, tombstone: last.tombstone, ..location })
    }

    /// Updates the status of `key` for further records.
    #[inline]
    pub(super) fn count_records(&mut self, key: &[u8], partition: u32, records: u64) {
        if matches!(self.status, KeyStatus::Split | KeyStatus::Broadcast) {
            return;
        }
        if partition != self.partition {
            self.status =
                if is_broadcast_key(key) { KeyStatus::Broadcast } else { KeyStatus::Split };
        } else if records > 0 {
            self.status = KeyStatus::Repeated;
        }
    }

    /// Notes a record on the key's first partition, and returns what is then known about the last
    /// record there. As for a stored key, the timestamps decide only if there are no offsets.
    #[inline]
    pub(super) fn update_last(
        &mut self,
        added: RecordMetadata,
        order: Option<ReadOrder>,
    ) -> RecordMetadata {
        let known = self.to_occurrence().last();
        let last = match order {
            Some(ReadOrder::Before) => known,
            None if added.is_before(&known) => known,
            Some(ReadOrder::After) | None => added,
            Some(ReadOrder::Unknown) => RecordMetadata {
                timestamp: known.timestamp.max(added.timestamp),
                tombstone: if known.tombstone == added.tombstone { known.tombstone } else { None },
                ..known
            },
        };
        (self.timestamp, self.tombstone) = (last.timestamp, last.tombstone);
        last
    }

    /// Returns what is known about the key's records on its first partition. Their number is a
    /// lower bound, and they have no offsets.
    pub(crate) fn to_occurrence(self) -> KeyOccurrence {
        let Self { partition, status, timestamp, tombstone, .. } = self;
        let records = if status == KeyStatus::Repeated { 2 } else { 1 };
        let metadata = RecordMetadata { timestamp, tombstone, ..RecordMetadata::default() };
        KeyOccurrence::new(partition, records, metadata)
    }

    /// Packs the location into a number that is never 0. From the lowest bit, it has the flags, the
    /// partition, and the timestamp. A timestamp that does not fit is dropped; with up to 32,768
    /// partitions, that is a time before 1970 or after 2109.
    #[inline]
    fn pack(self, partition_bits: u32) -> u64 {
        let tombstone = self.tombstone.map_or(1, |is_tombstone| 2 + u64::from(is_tombstone));
        let stratum = self.stratum.unwrap_or(NO_STRATUM).min(NO_STRATUM) as u64;
        let flags = self.status as u64 | tombstone << 2 | stratum << 4;

        let time_shift = FLAG_BITS + partition_bits;
        let time = match self.timestamp.map(i64::cast_unsigned) {
            Some(time) if time < u64::MAX >> time_shift => time + 1,
            _ => 0,
        };
        flags | u64::from(self.partition) << FLAG_BITS | time << time_shift
    }

    /// Reverses [`pack`](Self::pack).
    #[inline]
    fn unpack(packed: u64, partition_bits: u32) -> Self {
        let stratum = (packed >> 4 & 0b111) as usize;
        Self {
            partition: ((packed >> FLAG_BITS) & ((1 << partition_bits) - 1)) as u32,
            status: match packed & 0b11 {
                0 => KeyStatus::Single,
                1 => KeyStatus::Repeated,
                2 => KeyStatus::Split,
                _ => KeyStatus::Broadcast,
            },
            timestamp: (packed >> (FLAG_BITS + partition_bits))
                .checked_sub(1)
                .map(u64::cast_signed),
            tombstone: (packed & 0b1000 != 0).then_some(packed & 0b100 != 0),
            stratum: (stratum != NO_STRATUM).then_some(stratum),
        }
    }
}

/// The numbers of a topic's distinct non-empty keys.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct KeyCounts<N = usize> {
    pub(crate) distinct: N,
    /// The keys with more than one record.
    pub(crate) repeated: N,
    /// The keys that are [split](KeyStatus::Split).
    pub(crate) split: N,
}

impl KeyCounts {
    /// Counts the keys at these locations.
    pub(crate) fn from_locations(locations: impl Iterator<Item = KeyLocation>) -> Self {
        let mut counts = Self::default();
        for location in locations {
            counts.count_change(None, location.status);
        }
        counts
    }

    /// Converts each of the counts.
    pub(crate) fn map<N>(self, convert: impl Fn(usize) -> N) -> KeyCounts<N> {
        let [distinct, repeated, split] = [self.distinct, self.repeated, self.split].map(convert);
        KeyCounts { distinct, repeated, split }
    }

    /// Counts a key whose status has changed. `old` is `None` for a new key.
    #[inline]
    fn count_change(&mut self, old: Option<KeyStatus>, new: KeyStatus) {
        let was_repeated = old.is_some_and(|old| old != KeyStatus::Single);
        self.distinct += usize::from(old.is_none());
        self.repeated += usize::from(new != KeyStatus::Single && !was_repeated);
        self.split += usize::from(new == KeyStatus::Split && old != Some(new));
    }
}

/// The [`KeyLocation`] of each key, by the key's digest. If even the digests do not fit in memory,
/// only the smallest are kept.
#[derive(Clone)]
pub(crate) struct KeyLocations {
    packed: KeyDigestMap<u64>,
    /// The number of bits that a partition needs.
    partition_bits: u32,
    /// The counts of the keys in `packed`.
    counts: KeyCounts,
}

impl KeyLocations {
    /// Creates an empty table that grows to about `max_bytes`.
    pub(super) fn new(partition_count: PartitionCount, max_bytes: usize) -> Self {
        Self {
            packed: KeyDigestMap::with_memory_limit(max_bytes),
            partition_bits: partition_count.get().next_power_of_two().ilog2(),
            counts: KeyCounts::default(),
        }
    }

    /// Allocates room for this many keys, as far as the limit allows.
    pub(super) fn reserve(&mut self, key_count: usize) {
        self.packed.reserve(key_count);
    }

    /// Replaces the location of the key with this digest by the result of `modify`, which gets
    /// `None` for a new key. Returns `false` without calling it if the key is outside the sample.
    #[inline]
    pub(super) fn update(
        &mut self,
        digest: u64,
        modify: impl FnOnce(Option<KeyLocation>) -> KeyLocation,
    ) -> bool {
        let sample = self.sample();
        if !sample.contains(digest) {
            return false;
        }

        self.packed.update_by_digest(digest, |packed| {
            let old = (*packed != 0).then(|| KeyLocation::unpack(*packed, self.partition_bits));
            let new = modify(old);
            *packed = new.pack(self.partition_bits);
            self.counts.count_change(old.map(|old| old.status), new.status);
        });

        if self.sample() != sample {
            self.counts = KeyCounts::from_locations(self.iter().map(|(_, location)| location));
        }
        true
    }

    /// Loads the entries of the next keys into the CPU cache.
    pub(crate) fn prefetch<'a>(&self, keys: impl Iterator<Item = &'a [u8]>) {
        self.packed.prefetch(keys);
    }

    /// Returns the location of the key with this digest, or `None` if it is absent or outside the
    /// sample.
    pub(crate) fn get(&self, digest: u64) -> Option<KeyLocation> {
        Some(KeyLocation::unpack(*self.packed.get(digest)?, self.partition_bits))
    }

    /// Returns the digest and the location of each key, in no particular order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, KeyLocation)> {
        let entries = self.packed.iter();
        entries.map(|(digest, packed)| (digest, KeyLocation::unpack(*packed, self.partition_bits)))
    }

    /// Returns which keys have a location if the topic has them.
    pub(crate) const fn sample(&self) -> DigestSample {
        self.packed.sample()
    }

    /// Returns the counts of all keys. They are extrapolated if the digests are sampled.
    pub(crate) fn counts(&self) -> KeyCounts {
        self.counts.map(|count| self.sample().extrapolate(count))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packing_keeps_everything_but_a_timestamp_that_does_not_fit() {
        use KeyStatus::{Broadcast, Repeated, Single, Split};
        const YEAR_2100: i64 = 4_102_444_800_000;

        for (bits, timestamp, kept_timestamp) in [
            (0, None, None),
            (4, Some(0), Some(0)),
            (4, Some(-1), None),
            (4, Some(i64::MAX), None),
            (15, Some(YEAR_2100), Some(YEAR_2100)),
            (31, Some(YEAR_2100), None),
        ] {
            for status in [Single, Repeated, Split, Broadcast] {
                for tombstone in [None, Some(false), Some(true)] {
                    let partition = (1 << bits) - 1;
                    let stratum = tombstone.map(|is_tombstone| 6 * usize::from(is_tombstone));
                    let location = KeyLocation { partition, status, timestamp, tombstone, stratum };

                    assert_ne!(location.pack(bits), 0);
                    let expected = KeyLocation { timestamp: kept_timestamp, ..location };
                    assert_eq!(KeyLocation::unpack(location.pack(bits), bits), expected);
                }
            }
        }
    }
}
