//! `plan`: predicts which keys move when a topic's partition count or partitioner changes, and
//! lists the steps for making that change safely.
//!
//! A key **moves** if its new records go to a different partition than its old ones, which Kafka
//! leaves where they are. Each side of the change, `from` and `to`, is a [`Partitioning`].
//!
//! Without records, `expected_share.rs` computes the fraction of all possible keys that moves. With
//! records, `move_counter.rs` also counts the actual keys. `to_plan.rs` combines both in a
//! [`Plan`]. `count_comparison.rs` has the totals of several plans side by side.

mod checklist;
mod count_comparison;
mod expected_share;
mod key_records;
mod move_counter;
mod partition_load;
mod partitioning;
mod record_totals;
mod report;
mod result;
mod rivals;
mod to_plan;

use copartition::{PartitionCount, Resolved};

pub use self::checklist::Checklist;
pub use self::count_comparison::CountComparison;
pub(crate) use self::expected_share::expected_moved_share;
use self::move_counter::InferredSides;
pub use self::move_counter::MoveCounter;
pub use self::partitioning::Partitioning;
pub use self::result::{
    CountShare, Flow, MovedKey, Plan, PlanCounts, PlanSide, PlanTotals, Policies, PolicyMet,
};
use crate::analysis::Analysis;
use crate::defaults;
use crate::error::Error;
use crate::key::KeyDisplay;
use crate::limits::{DEFAULT_KEY_MEMORY, MAX_COMPARED_COUNTS};
use crate::records::RecordSource;

/// The options of `plan`, which predicts the keys that a new partition count or partitioner moves.
#[derive(Clone, Debug, Default)]
pub struct PlanOptions {
    /// The partitioner before the change. By default it is inferred from the records, and is
    /// [`defaults::PARTITIONER`] if that is not possible.
    pub partitioner: Option<Resolved>,
    /// The partition count after the change. By default the count does not change.
    pub to_partitions: Option<PartitionCount>,
    /// The partitioner after the change. By default the partitioner does not change.
    pub to_partitioner: Option<Resolved>,
    /// The memory limit for keys, in bytes. The default is [`DEFAULT_KEY_MEMORY`].
    pub key_memory: Option<usize>,
    /// How keys are shown in the result.
    pub key_display: KeyDisplay,
}

impl PlanOptions {
    /// Starts an analysis of a topic that has `partitions` partitions before the change.
    ///
    /// # Errors
    ///
    /// Fails if neither `to_partitions` nor `to_partitioner` is set.
    pub fn start(self, partitions: PartitionCount) -> Result<PlanAnalysis, Error> {
        if self.to_partitions.is_none() && self.to_partitioner.is_none() {
            return Err(Error::missing_option(&["to", "to_partitioner"], str::to_owned));
        }

        let from = Partitioning {
            resolved: defaults::partitioner_or_default(self.partitioner)?,
            partition_count: partitions,
        };
        let to = Partitioning {
            resolved: self.to_partitioner.unwrap_or(from.resolved),
            partition_count: self.to_partitions.unwrap_or(partitions),
        };
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let mut counter = MoveCounter::with_memory_limit([from, to], key_memory);
        counter.is_new_partitioner_named = self.to_partitioner.is_some();
        if self.partitioner.is_none() {
            counter.inferred_sides = Some(if self.to_partitioner.is_none() {
                InferredSides::Both
            } else {
                InferredSides::Before
            });
        }
        Ok(PlanAnalysis { options: self, counter })
    }

    /// Starts an analysis that compares several new partition counts, which take the place of
    /// `to_partitions`. Read the records, if any, and then call [`PlanAnalysis::finish_comparison`].
    ///
    /// # Errors
    ///
    /// Fails unless there are 1 to [`MAX_COMPARED_COUNTS`] new counts.
    pub fn start_comparison(
        self,
        partitions: PartitionCount,
        new_counts: &[PartitionCount],
    ) -> Result<PlanAnalysis, Error> {
        if !(1..=MAX_COMPARED_COUNTS).contains(&new_counts.len()) {
            return Err(Error::new(format_args!(
                "plan compares 1 to {MAX_COMPARED_COUNTS} partition counts in one run, got {}",
                new_counts.len()
            )));
        }
        let options = Self { to_partitions: new_counts.first().copied(), ..self };
        let mut analysis = options.start(partitions)?;
        analysis.counter.new_counts = new_counts.into();
        Ok(analysis)
    }

    /// Returns a plan with the fraction of all possible keys that moves, without reading records.
    ///
    /// # Errors
    ///
    /// Fails in the same case as [`start`](Self::start).
    pub fn run_without_records(self, partitions: PartitionCount) -> Result<Plan, Error> {
        // Calling `finish` would link the code that analyzes records into the small WebAssembly
        // module.
        let PlanAnalysis { options, counter } = self.start(partitions)?;
        Ok(counter.to_expected_plan(&options.key_display))
    }
}

/// A running `plan` analysis, created by [`PlanOptions::start`].
pub struct PlanAnalysis {
    options: PlanOptions,
    counter: MoveCounter,
}

impl PlanAnalysis {
    /// Returns the result for each count of [`PlanOptions::start_comparison`].
    ///
    /// # Errors
    ///
    /// Fails in the same cases as [`finish`](Analysis::finish).
    pub fn finish_comparison(mut self) -> Result<CountComparison, Error> {
        self.settle_current_partitioner()?;
        let mut rows = Vec::new();
        for partition_count in self.counter.new_counts.clone() {
            self.counter.to.partition_count = partition_count;
            rows.push(self.counter.to_totals());
        }
        Ok(CountComparison { rows })
    }

    /// Infers the partitioner before the change unless the user named it, and checks that the
    /// records support it.
    fn settle_current_partitioner(&mut self) -> Result<(), Error> {
        if let Some(sides) = self.counter.inferred_sides {
            self.counter.infer_current_partitioner(sides == InferredSides::Both);
        }
        self.counter.check_doubtful_lines()?;
        self.counter.check_keys_are_hashed_input()
    }
}

impl Analysis for PlanAnalysis {
    type Output = Plan;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.counter.read_source(source)
    }

    fn finish(mut self) -> Result<Plan, Error> {
        self.settle_current_partitioner()?;
        Ok(self.counter.to_plan(&self.options.key_display))
    }
}
