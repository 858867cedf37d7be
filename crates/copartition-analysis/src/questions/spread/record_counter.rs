use copartition::{HashedInput, PartitionCount, Partitioner, Placement, Resolved};

use super::record_counts::{RecordTotals, SpreadCounts};
use super::simulated_assigner::{Assigner, SimulatedAssigner};
use crate::error::Error;
use crate::key::{RuleInput, missing_input_error};
use crate::limits::MAX_COUNTED_PARTITIONS;
use crate::records::{
    Batch, LineError, Record, RecordSource, checked_add_records, for_each_batch,
    partition_range_error,
};

/// Counts the records of each partition, and keeps no keys.
///
/// [`SpreadCounter`](super::SpreadCounter) returns more, but takes many times as long.
///
/// ```
/// use copartition::{PartitionCount, resolve};
/// use copartition_input::{ReadOptions, InputFormat, open};
/// use copartition_analysis::{RecordCounter, SimulatedAssigner};
///
/// let (java, n) = (resolve("java")?, PartitionCount::try_from(6)?);
/// let mut counter = RecordCounter::new(&java, n, SimulatedAssigner::Apart, 0)?;
/// let keys = Box::new(&b"user-1\nuser-2\nuser-3\nuser-1\n"[..]);
/// let mut lines = open(InputFormat::Lines, "keys.txt", keys, &ReadOptions::default())?;
/// counter.read_source(lines.as_mut())?;
///
/// let counts = counter.to_result();
/// assert_eq!(counts.per_partition[2].records, 3);
/// assert_eq!(counts.totals.skew, Some(4.5));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub struct RecordCounter {
    pub(super) partitioner: &'static Partitioner,
    pub(super) count: PartitionCount,
    assigner: Assigner,
    pub(super) partition_records: Vec<u64>,
    /// The running sums. [`totals`](Self::totals) adds the minimum, the maximum and the skew.
    totals: RecordTotals,
}

/// Where a record was counted.
pub(super) struct CountedOn {
    /// The partition from the input, or else the one of its key.
    pub(super) partition: Option<u32>,
    /// Whether it was counted on a partition: this one, or one that the assigner chose.
    pub(super) is_placed: bool,
}

impl RecordCounter {
    /// Starts with no records. `seed` is for assigners that choose at random: the same seed gives
    /// the same choices.
    ///
    /// # Errors
    ///
    /// More partitions than [`MAX_COUNTED_PARTITIONS`].
    pub fn new(
        by: &Resolved,
        count: PartitionCount,
        assigner: SimulatedAssigner,
        seed: u64,
    ) -> Result<Self, Error> {
        if count.get() > MAX_COUNTED_PARTITIONS {
            return Err(Error::new(format_args!(
                "a spread must be over at most {MAX_COUNTED_PARTITIONS} partitions, got {}",
                count.get()
            )));
        }
        Ok(Self {
            partitioner: by.partitioner,
            count,
            assigner: Assigner::new(assigner, seed),
            partition_records: vec![0; count.get() as usize],
            totals: RecordTotals {
                partitions: count.get(),
                partitioner: by.partitioner.name(),
                resolved_to: by.client.map(ToString::to_string),
                version_note: by.version_note.map(|note| note.to_string()),
                assigner,
                seed,
                ..RecordTotals::default()
            },
        })
    }

    /// Counts every record of a source.
    ///
    /// A record is counted on the partition that the source has. Only without one does the key
    /// decide.
    ///
    /// # Errors
    ///
    /// What the source finds malformed, a partition outside `0 .. n`, weights that add up to 2^64
    /// or more, and a record that the client refuses, with its line number.
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        for_each_batch(source, |batch| {
            self.require_inputs(batch)?;
            if self.count_keys(batch) {
                return Ok(());
            }
            for record in batch.records() {
                self.count(&record, None, |_, _, _| {}).map_err(LineError::at_line(record.line))?;
            }
            Ok(())
        })
    }

    /// Fails for a record without a partition whose key lacks what the partitioner hashes.
    pub(super) fn require_inputs(&self, batch: &Batch) -> Result<(), LineError> {
        let by = self.partitioner;
        let mut to_place = batch.records().filter(|record| record.partition.is_none());
        let missing = match by.hashed_input() {
            HashedInput::Key => None,
            _ => to_place.find(|record| RuleInput::from_key(by, record.key) == RuleInput::Missing),
        };
        missing.map_or(Ok(()), |it| Err(LineError::at_line(it.line)(missing_input_error(by))))
    }

    /// Counts a batch of plain keys at once; returns `false` and counts nothing if they must be
    /// counted one by one.
    fn count_keys(&mut self, batch: &Batch) -> bool {
        let Self { partitioner, count, partition_records, totals, .. } = self;
        let is_key_hashed = partitioner.hashed_input() == HashedInput::Key;
        if totals.assigner != SimulatedAssigner::Apart || !batch.has_only_keys() || !is_key_hashed {
            return false;
        }
        let rows = batch.len() as u64;
        let (Some(records), Ok(keys)) = (totals.records.checked_add(rows), batch.keys()) else {
            return false;
        };
        // If the client refuses a key, the caller counts one by one, which finds the key's line.
        let Ok(unassigned) = partitioner.count_batch(&keys, *count, partition_records) else {
            return false;
        };
        totals.rows += rows;
        totals.records = records;
        totals.placed_records += rows - unassigned;
        let (missing, empty) = batch.count_null_and_empty_keys();
        totals.null_key_records += missing;
        totals.empty_key_records += empty;
        true
    }

    /// Counts a record; `placed` is where its key goes, if that is known already. Calls `on` with
    /// each partition, its number of records, and whether the assigner chose it.
    #[inline]
    pub(super) fn count(
        &mut self,
        record: &Record<'_>,
        placed: Option<Placement>,
        mut on: impl FnMut(u32, u64, bool),
    ) -> Result<CountedOn, String> {
        let (weight, totals) = (record.weight, &mut self.totals);
        totals.rows += 1;
        totals.records = checked_add_records(totals.records, weight)?;
        let known = record.partition.map(Placement::Partition).or(placed);
        let placement = known.unwrap_or_else(|| {
            RuleInput::from_key(self.partitioner, record.key).place(self.partitioner, self.count)
        });
        if let Some(partition) = record.partition {
            if let Some(why) = partition_range_error(partition, self.count.get()) {
                return Err(why);
            }
            totals.explicit_records += weight;
        }
        match record.key {
            None => totals.null_key_records += weight,
            Some(b"") => totals.empty_key_records += weight,
            Some(_) => {}
        }
        let partition_records = &mut self.partition_records;
        let mut add = |partition: u32, records, is_assigned| {
            if let Some(on_partition) = partition_records.get_mut(partition as usize) {
                *on_partition += records;
                on(partition, records, is_assigned);
            }
        };
        match placement {
            Placement::Partition(partition) => {
                add(partition, weight, false);
                totals.placed_records += weight;
                Ok(CountedOn { partition: Some(partition), is_placed: true })
            }
            Placement::Unassigned => {
                let add = |partition, records| add(partition, records, true);
                let is_placed = self.assigner.assign(self.count, weight, record.key, add);
                if is_placed {
                    totals.placed_records += weight;
                    totals.assigned_records += weight;
                }
                Ok(CountedOn { partition: None, is_placed })
            }
            Placement::Refused => {
                let refused = self.partitioner.partition(record.key, self.count);
                let why = refused.err().map(|why| why.to_string());
                Err(why.unwrap_or_default())
            }
        }
    }

    /// Returns the answer so far.
    pub fn to_result(&self) -> SpreadCounts {
        SpreadCounts::new(self.totals(), &self.partition_records)
    }

    pub(super) fn totals(&self) -> RecordTotals {
        self.totals.with_statistics(&self.partition_records)
    }
}
