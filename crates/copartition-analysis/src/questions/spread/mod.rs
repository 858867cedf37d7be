//! `spread`: how even the load of the partitions is, and why it is not.
//!
//! [`RecordCounter`] counts the records of each partition, which is all that `--counts-only` needs.
//! [`SpreadCounter`] wraps it and also counts keys, to find hot keys and the cause of skew. A
//! **row** of the input has a **weight**: the number of records that it stands for.

mod heavy_hitters;
mod key_counts;
mod key_health;
mod key_sketch;
mod key_weight;
mod load_pattern;
mod offset_gaps;
mod record_counter;
mod record_counts;
mod report;
mod result;
mod simulated_assigner;
mod skew_cause;
mod spread_counter;
mod statistics;
mod time_range;
mod uniformity_test;

use copartition::{PartitionCount, Resolved};

pub(crate) use self::key_health::looks_like_timestamp;
pub use self::key_health::{KeyAspect, KeyHealth, KeyState};
pub use self::key_weight::KeyWeight;
pub use self::load_pattern::LoadPattern;
pub use self::record_counter::RecordCounter;
pub use self::record_counts::{PartitionRecords, RecordTotals, SpreadCounts};
pub use self::result::{FullestPartition, HotKey, KeyTotals, KeylessLoad, PartitionLoad, Spread};
pub use self::simulated_assigner::SimulatedAssigner;
pub use self::spread_counter::SpreadCounter;
pub use self::uniformity_test::{ChanceVerdict, HashChance};
use crate::analysis::Analysis;
use crate::defaults;
use crate::error::Error;
use crate::key::KeyDisplay;
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::records::RecordSource;

/// Asks how even the load of the partitions is, and why it is not.
#[derive(Clone, Debug, Default)]
pub struct SpreadOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// How to count unassigned records; apart by default.
    pub unassigned: Option<SimulatedAssigner>,
    /// The seed for the assigner's random choices; [`defaults::SEED`] by default.
    pub seed: Option<u64>,
    /// How many hot keys to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// The most memory for keys in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl SpreadOptions {
    /// Starts with no records of a topic with this many partitions.
    ///
    /// # Errors
    ///
    /// More partitions than [`MAX_COUNTED_PARTITIONS`](crate::limits::MAX_COUNTED_PARTITIONS).
    pub fn start(self, partitions: PartitionCount) -> Result<SpreadAnalysis, Error> {
        let counter = SpreadCounter::wrapping(self.start_counts_only(partitions)?)
            .with_limits(SpreadCounter::MAX_KEYS, self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY));
        Ok(SpreadAnalysis { options: self, counter, is_interrupted: false })
    }

    /// Starts to count only records. That is many times faster, but finds no hot keys and no causes.
    ///
    /// # Errors
    ///
    /// As for [`start`](Self::start).
    pub fn start_counts_only(&self, partitions: PartitionCount) -> Result<RecordCounter, Error> {
        let partitioner = defaults::partitioner_or_default(self.partitioner)?;
        let seed = self.seed.unwrap_or(defaults::SEED);
        RecordCounter::new(&partitioner, partitions, self.unassigned.unwrap_or_default(), seed)
    }
}

/// Reads the records for [`SpreadOptions`].
pub struct SpreadAnalysis {
    options: SpreadOptions,
    counter: SpreadCounter,
    is_interrupted: bool,
}

impl SpreadAnalysis {
    /// Returns the keys with a text that programs write for a null key, and their records.
    pub fn null_like_keys(&self) -> Vec<(&'static str, u64)> {
        self.counter.null_like_keys()
    }
}

impl Analysis for SpreadAnalysis {
    type Output = Spread;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.counter.read_source(source)?;
        self.is_interrupted |= source.info().is_interrupted;
        Ok(())
    }

    fn finish(self) -> Result<Spread, Error> {
        let top = self.options.top.unwrap_or(defaults::TOP);
        let answer = self.counter.to_result(top, &self.options.key_display);
        Ok(Spread { is_partial: self.is_interrupted, ..answer })
    }
}

impl Analysis for RecordCounter {
    type Output = SpreadCounts;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        Self::read_source(self, source)
    }

    fn finish(self) -> Result<SpreadCounts, Error> {
        Ok(self.to_result())
    }
}
