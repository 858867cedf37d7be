//! `spread`: how evenly a topic's records are spread over its partitions, and what causes skew.
//!
//! [`RecordCounter`] counts the records of each partition, which is all that `--counts-only` needs.
//! [`SpreadCounter`] wraps it and also counts keys, to find hot keys and the cause of skew.
//!
//! # Terms
//!
//! - A **row** of the input has a **weight**: the number of records that it stands for.
//! - A record's partition is **explicit** if the input has it. Otherwise it is computed from the
//!   key, with the partitioner that the user chose.
//! - A record is **unassigned** if that partitioner leaves the choice to the client at send time,
//!   as most do for a null key. A [`SimulatedAssigner`] can choose a partition for it.
//! - A record is **placed** if it is counted on a partition, in any of these three ways.

mod form_counts;
mod heavy_hitters;
mod key_counts;
mod key_health;
mod key_sketch;
mod key_weight;
mod load_pattern;
mod partition_keys;
mod record_counter;
mod record_counts;
mod report;
mod result;
mod simulated_assigner;
mod skew_cause;
mod spread_counter;
mod statistics;
mod timestamp_key;
mod uniformity_test;

use copartition::{PartitionCount, Resolved};

pub use self::key_health::{KeyAspect, KeyHealth, KeyState};
pub use self::key_weight::KeyWeight;
pub use self::load_pattern::{LoadPattern, LoadPatternKind};
pub use self::record_counter::RecordCounter;
pub use self::record_counts::{PartitionRecords, RecordTotals, SpreadCounts};
pub use self::result::{FullestPartition, HotKey, KeyTotals, KeylessLoad, PartitionLoad, Spread};
pub use self::simulated_assigner::SimulatedAssigner;
pub use self::spread_counter::SpreadCounter;
pub(crate) use self::timestamp_key::{TimestampDetector, parse_unix_seconds};
pub use self::uniformity_test::{ChanceVerdict, HashChance};
use crate::analysis::Analysis;
use crate::defaults;
use crate::error::Error;
use crate::key::KeyDisplay;
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::records::RecordSource;

/// The options of `spread`, which measures the load of each partition and explains skew.
#[derive(Clone, Debug, Default)]
pub struct SpreadOptions {
    /// The partitioner for records whose partition is not in the input;
    /// [`defaults::PARTITIONER`] by default. If it is set, a record that is on another partition
    /// than it chooses is an error.
    pub partitioner: Option<Resolved>,
    /// How to count unassigned records. By default they are counted on no partition.
    pub unassigned: Option<SimulatedAssigner>,
    /// The seed for the assigner's random choices; [`defaults::SEED`] by default.
    pub seed: Option<u64>,
    /// How many hot keys to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// The memory limit for keys, in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl SpreadOptions {
    /// Starts the analysis of a topic with this many partitions.
    ///
    /// # Errors
    ///
    /// Fails if there are more partitions than
    /// [`MAX_COUNTED_PARTITIONS`](crate::limits::MAX_COUNTED_PARTITIONS).
    pub fn start(self, partitions: PartitionCount) -> Result<SpreadAnalysis, Error> {
        let record_counter = self.start_counts_only(partitions)?;
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let counter = SpreadCounter::from_record_counter(record_counter)
            .with_limits(SpreadCounter::MAX_KEYS, key_memory);
        Ok(SpreadAnalysis { options: self, counter, is_interrupted: false })
    }

    /// Starts an analysis that counts only records. It is many times faster than
    /// [`start`](Self::start), but finds neither hot keys nor the cause of skew.
    ///
    /// # Errors
    ///
    /// Fails in the same cases as [`start`](Self::start).
    pub fn start_counts_only(&self, partitions: PartitionCount) -> Result<RecordCounter, Error> {
        let partitioner = defaults::partitioner_or_default(self.partitioner)?;
        let seed = self.seed.unwrap_or(defaults::SEED);
        let assigner = self.unassigned.unwrap_or_default();
        let mut counter = RecordCounter::new(&partitioner, partitions, assigner, seed)?;
        counter.totals.is_partitioner_named = self.partitioner.is_some();
        Ok(counter)
    }
}

/// A `spread` analysis in progress, created by [`SpreadOptions::start`].
pub struct SpreadAnalysis {
    options: SpreadOptions,
    counter: SpreadCounter,
    /// Whether any source was stopped before its end.
    is_interrupted: bool,
}

impl SpreadAnalysis {
    /// Returns each key such as the text `null` or `None` that occurred, with its record count.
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
        let spread = self.counter.to_result(top, &self.options.key_display);
        Ok(Spread { is_partial: self.is_interrupted, ..spread })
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
