//! Measures each candidate key of `choose-key`: how it loads the partitions, and how many entities
//! (such as customers) it would spread over several keys.

use copartition::{PartitionCount, Resolved};

use super::entity_tracker::EntityTracker;
use super::events::EventTable;
use crate::error::Error;
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::questions::spread::{SimulatedAssigner, SpreadCounter};
use crate::records::{Batch, RecordSource};

/// The counters of all candidate keys.
pub(super) struct CandidateCounters {
    pub(super) candidates: Vec<Candidate>,
    pub(super) entity: Option<EntityField>,
    /// Tracks which candidates split an entity. It stays empty if there is no entity field.
    pub(super) entity_tracker: EntityTracker,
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
        let entity_tracker = EntityTracker::new(candidate_columns.len());
        // The candidates share one counter's limit on the number of distinct keys.
        let max_keys = SpreadCounter::MAX_KEYS / candidate_columns.len().max(1);

        let mut candidates = Vec::new();
        for columns in candidate_columns {
            // Records without a key are counted on no partition, so that they do not affect skew.
            // Nothing is then chosen at random, so the seed (`0`) has no effect.
            let load =
                SpreadCounter::new(partitioner, partition_count, SimulatedAssigner::Apart, 0)?
                    .with_limits(max_keys, DEFAULT_KEY_MEMORY);
            candidates.push(Candidate { columns, load });
        }
        Ok(Self { candidates, entity, entity_tracker, omitted_field_count: 0 })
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

        if let Some(entity_ids) = self.entity.and_then(|entity| events.column(entity.column)) {
            self.entity_tracker.add_events(entity_ids, key_batches.iter().map(Some));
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
