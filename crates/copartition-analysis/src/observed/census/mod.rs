//! Accounts for every record of a topic whose keys do not fit in memory.
//!
//! A sample of the keys misses rare faults, and misjudges shares if some keys are busy. So just
//! before [`ObservedTopic`](super::ObservedTopic) drops its first key, it starts a [`Census`] from
//! the keys so far, and then passes every record to it.
//!
//! | question | answered by | exact |
//! |---|---|---|
//! | which rule placed how many records, and when | [`PlacementCheck`] | at any size |
//! | how many keys exist, repeat and are split | [`KeyLocations`] | while their digests fit |
//! | which keys are split | [`Census::split_keys`] | while those keys fit in memory |
//! | which keys are serialized differently | [`FormSamples`] | for the rare forms |

mod extremes;
mod form_samples;
mod key_locations;
mod placement_check;
mod record_class;

use copartition::PartitionCount;

pub(crate) use self::form_samples::{FormSamples, StratumSample};
pub(crate) use self::key_locations::{KeyCounts, KeyLocation, KeyLocations, KeyStatus};
pub(crate) use self::placement_check::{PlacementCheck, ProposeRules};
use super::occurrence::KeyOccurrence;
use super::occurrence_list::OccurrenceList;
use super::offset_ranges::OffsetRanges;
use crate::digest::digest;
use crate::records::{KEYS_PER_PREFETCH, KeyTable, RecordMetadata};

/// The digests start with room for this many keys, as far as their limit allows. Growing from a
/// smaller table would take time, and leave its memory unused.
const MIN_RESERVED_KEYS: usize = 1 << 17;

/// What a [`Census`] needs besides the records.
#[derive(Clone, Copy)]
pub(crate) struct CensusOptions {
    /// The memory limit for the keys' digests, in bytes. The other limits are fractions of it.
    pub(crate) key_memory: usize,
    /// The most split keys whose bytes are kept.
    pub(crate) max_split_keys: usize,
    pub(crate) propose_rules: ProposeRules,
}

impl CensusOptions {
    /// Returns the memory limit, in bytes, for the sample of keys beside the census. It is small,
    /// because the census makes better use of the memory.
    pub(super) fn sample_memory(&self) -> usize {
        (self.key_memory / 64).clamp(1 << 20, 4 << 20)
    }
}

/// A bounded summary of all records with a non-empty key.
#[derive(Clone)]
pub(crate) struct Census {
    pub(crate) placements: PlacementCheck,
    pub(crate) locations: KeyLocations,
    pub(crate) forms: FormSamples,
    /// The keys that are on more than one partition. A key enters with the record that splits it,
    /// so its first occurrence has only what its [`KeyLocation`] knew about the earlier records.
    pub(super) split_keys: KeyTable<OccurrenceList>,
    offsets: OffsetRanges,
}

impl Census {
    /// Starts a census from all non-empty keys that were read so far.
    pub(super) fn from_keys<'a>(
        keys: impl Iterator<Item = (&'a [u8], &'a [KeyOccurrence])> + Clone,
        partition_count: PartitionCount,
        options: CensusOptions,
    ) -> Self {
        let CensusOptions { key_memory, max_split_keys, propose_rules } = options;
        let mut census = Self {
            placements: PlacementCheck::from_keys(
                keys.clone(),
                partition_count,
                key_memory,
                propose_rules,
            ),
            locations: KeyLocations::new(partition_count, key_memory),
            forms: FormSamples::new(key_memory),
            split_keys: KeyTable::new(max_split_keys, key_memory / 2),
            offsets: OffsetRanges::default(),
        };

        census.locations.reserve(keys.clone().count().max(MIN_RESERVED_KEYS));
        let mut upcoming = keys.clone().map(|(key, _)| key);
        for (index, (key, occurrences)) in keys.enumerate() {
            if index.is_multiple_of(KEYS_PER_PREFETCH) {
                census.locations.prefetch(&mut upcoming);
            }
            let Some(mut location) = KeyLocation::from_occurrences(key, occurrences) else {
                continue;
            };
            for occurrence in occurrences {
                census.offsets.add(occurrence.partition, occurrence.first().offset);
                census.offsets.add(occurrence.partition, occurrence.last().offset);
            }
            let digest = digest(key);
            location.stratum = census.forms.add(key, digest, None, occurrences);
            let is_tracked = census.locations.update(digest, |_| location);
            if is_tracked && location.status == KeyStatus::Split {
                census.split_keys.update(key, |list| list.extend(occurrences));
            }
        }
        census
    }

    /// Adds a number of `records` that have the same non-empty key and metadata. `digest` is the
    /// key's.
    #[inline]
    pub(super) fn add(
        &mut self,
        key: &[u8],
        digest: u64,
        partition: u32,
        records: u64,
        metadata: RecordMetadata,
    ) {
        let Self { placements, locations, forms, split_keys, offsets } = self;
        let occurrence = KeyOccurrence::new(partition, records, metadata);
        placements.add(key, &occurrence);
        let order = offsets.add(partition, metadata.offset);

        let added = std::slice::from_ref(&occurrence);
        let is_tracked = locations.update(digest, |known| {
            let stratum = forms.add(key, digest, known.and_then(|known| known.stratum), added);
            let mut location =
                known.unwrap_or_else(|| KeyLocation::new(partition, records, metadata));
            location.stratum = stratum;
            let Some(known) = known else { return location };

            location.count_records(key, partition, records);
            let last =
                (partition == known.partition).then(|| location.update_last(metadata, order));
            if location.status == KeyStatus::Split {
                split_keys.update(key, |list| add_to_split_key(list, known, &occurrence, last));
            }
            location
        });
        if !is_tracked {
            forms.add(key, digest, None, added);
        }
    }
}

/// Adds records to the list of a split key, which was at `known` before them. If they are on that
/// partition, `last` is the result of [`KeyLocation::update_last`].
fn add_to_split_key(
    list: &mut OccurrenceList,
    known: KeyLocation,
    added: &KeyOccurrence,
    last: Option<RecordMetadata>,
) {
    if list.as_slice().is_empty() {
        let mut earlier = known.to_occurrence();
        // If the input marks tombstones, a location is unsure only after a tombstone and a value.
        earlier.has_tombstone |=
            earlier.last().tombstone.is_none() && added.last().tombstone.is_some();
        list.extend(&[earlier]);
    }

    // Records that are known only from their digest have no offset, by which the list could order
    // them against the added ones.
    if let Some(last) = last
        && let Some(earlier) = list.first_mut()
        && earlier.last().offset.is_none()
        && added.last().offset.is_some()
    {
        if last.offset.is_none() {
            earlier.merge(added);
            earlier.set_last(last);
            return;
        }
        earlier.set_last(last);
    }
    list.add(added.partition, added.records, added.last());
}
