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

mod form_samples;
mod key_locations;
mod placement_check;
mod record_class;

use copartition::PartitionCount;

pub(crate) use self::form_samples::FormSamples;
pub(crate) use self::key_locations::{KeyCounts, KeyLocation, KeyLocations, KeyStatus};
pub(crate) use self::placement_check::{PlacementCheck, Proposal, ProposeRules};
use super::occurrence::KeyOccurrence;
use super::occurrence_list::OccurrenceList;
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
        let Self { placements, locations, forms, split_keys } = self;
        let occurrence = KeyOccurrence::new(partition, records, metadata);
        placements.add(key, &occurrence);

        let added = std::slice::from_ref(&occurrence);
        let is_tracked = locations.update(digest, |known| {
            let mut location = match known {
                Some(known) => known.with_records(key, partition, records, metadata),
                None => KeyLocation::new(partition, records, metadata),
            };
            location.stratum = forms.add(key, digest, location.stratum, added);

            if let Some(known) = known
                && location.status == KeyStatus::Split
            {
                split_keys.update(key, |list| {
                    if list.as_slice().is_empty() {
                        list.extend(&[known.to_occurrence()]);
                    }
                    list.add(partition, records, metadata);
                });
            }
            location
        });
        if !is_tracked {
            forms.add(key, digest, None, added);
        }
    }
}
