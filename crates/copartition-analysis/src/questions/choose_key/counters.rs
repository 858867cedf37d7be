//! Measures each candidate key of `choose-key`: how it loads the partitions, and how many entities
//! (such as customers) it would spread over several keys.

use std::collections::BTreeMap;

use copartition::{PartitionCount, Resolved};

use super::entity_tracker::{EntityTracker, MAX_ENTITY_MEMORY};
use super::events::EventTable;
use crate::error::Error;
use crate::questions::spread::{SimulatedAssigner, SpreadCounter};
use crate::records::{Batch, RecordSource};

/// The memory limit that the fields of [`CandidateCounters::track_possible_entities`] share.
const MAX_POSSIBLE_ENTITY_MEMORY: usize = 16 << 20;

/// The counters of all candidate keys.
pub(super) struct CandidateCounters {
    pub(super) candidates: Vec<Candidate>,
    pub(super) entity: Option<EntityField>,
    /// Tracks which candidates split an entity, by the column of each field that may be the entity.
    pub(super) entity_trackers: BTreeMap<usize, EntityTracker>,
    /// The number of fields that are not candidates because other fields make better keys.
    pub(super) omitted_field_count: usize,
}

/// One field, or a combination of fields, that could be the key.
pub(super) struct Candidate {
    /// The columns of the fields in an [`EventTable`].
    pub(super) columns: Vec<usize>,
    /// The load that each partition would have with this key.
    pub(super) load: SpreadCounter,
}

/// The field that identifies what must stay in order, such as a customer.
#[derive(Clone, Copy)]
pub(super) struct EntityField {
    pub(super) column: usize,
    /// Whether the field was guessed from the events, and not named by the user.
    pub(super) is_inferred: bool,
}

impl CandidateCounters {
    /// Creates empty counters. Each element of `candidate_columns` lists one candidate's columns.
    pub(super) fn new(
        candidate_columns: Vec<Vec<usize>>,
        entity: Option<EntityField>,
        partitioner: &Resolved,
        partition_count: PartitionCount,
    ) -> Result<Self, Error> {
        let candidate_count = candidate_columns.len();
        let mut entity_trackers = BTreeMap::new();
        if let Some(entity) = entity {
            entity_trackers
                .insert(entity.column, EntityTracker::new(candidate_count, MAX_ENTITY_MEMORY));
        }

        let mut candidates = Vec::new();
        for columns in candidate_columns {
            // Unassigned records are counted on no partition, so that they do not affect skew.
            // Nothing is then chosen at random, so the seed (`0`) has no effect.
            let load =
                SpreadCounter::new(partitioner, partition_count, SimulatedAssigner::Apart, 0)?
                    .with_shared_limits(candidate_count);
            candidates.push(Candidate { columns, load });
        }
        Ok(Self { candidates, entity, entity_trackers, omitted_field_count: 0 })
    }

    /// Also tracks `columns` as entities, so that one of them can become the entity after all
    /// events are counted. Call this before adding events.
    pub(super) fn track_possible_entities(&mut self, columns: &[usize]) {
        for &column in columns {
            let max_bytes = MAX_POSSIBLE_ENTITY_MEMORY / columns.len();
            self.entity_trackers
                .insert(column, EntityTracker::new(self.candidates.len(), max_bytes));
        }
    }

    /// Returns the tracker of the entity, if there is an entity.
    pub(super) fn entity_tracker(&self) -> Option<&EntityTracker> {
        self.entity_trackers.get(&self.entity?.column)
    }

    /// Returns the columns that the candidates and the entity need, possibly with duplicates.
    pub(super) fn used_columns(&self) -> Vec<usize> {
        let key_columns = self.candidates.iter().flat_map(|candidate| &candidate.columns).copied();
        key_columns.chain(self.entity.map(|entity| entity.column)).collect()
    }

    /// Counts `events`, which are rows of named fields, for every candidate.
    /// `source_name` is used in error messages.
    pub(super) fn add_events(
        &mut self,
        events: &EventTable,
        source_name: &str,
    ) -> Result<(), Error> {
        let key_batches: Vec<Batch> =
            self.candidates.iter().map(|candidate| events.build_keys(&candidate.columns)).collect();

        for (&column, tracker) in &mut self.entity_trackers {
            if let Some(entity_ids) = events.column(column) {
                tracker.add_events(entity_ids, key_batches.iter().map(Some));
            }
        }
        for (candidate, batch) in self.candidates.iter_mut().zip(key_batches) {
            let mut source = SingleBatchSource { name: source_name, batch: Some(batch) };
            candidate.load.read_source(&mut source)?;
        }
        Ok(())
    }
}

/// A [`RecordSource`] that yields one batch, to feed that batch to a [`SpreadCounter`].
struct SingleBatchSource<'a> {
    name: &'a str,
    batch: Option<Batch>,
}

impl RecordSource for SingleBatchSource<'_> {
    fn name(&self) -> &str {
        self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        let has_batch = self.batch.is_some();
        *batch = self.batch.take().unwrap_or_default();
        Ok(has_batch)
    }
}
