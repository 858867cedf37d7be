//! What moves when a partition count or a partitioner changes, and what to do about it.

mod checklist;
mod expected_share;
mod move_counter;
mod report;
mod result;

use copartition::{PartitionCount, Placement, Resolved};

pub use self::checklist::Checklist;
pub(crate) use self::expected_share::expected_moved_share;
pub use self::move_counter::{MoveCounter, Partitioning};
pub use self::result::{
    CountShare, Flow, MovedKey, Plan, PlanCounts, PlanSide, PlanTotals, Policies, PolicyMet,
};
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::key::{KeyDisplay, assigned_partition, placement_kind};
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::records::RecordSource;

/// Asks what moves when a topic's partition count or its producers' partitioner changes.
#[derive(Clone, Debug, Default)]
pub struct PlanOptions {
    /// The partitioner before the change; by default the one that wrote the records, or else
    /// [`defaults::PARTITIONER`].
    pub partitioner: Option<Resolved>,
    /// The partition count after the change; by default the one before.
    pub to_partitions: Option<PartitionCount>,
    /// The partitioner after the change; by default the one before.
    pub to_partitioner: Option<Resolved>,
    /// The most memory for keys in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl PlanOptions {
    /// Starts with no records of a topic that has this many partitions before the change.
    ///
    /// # Errors
    ///
    /// Neither `to` nor `to_partitioner` is given.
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
        let moves = MoveCounter::with_memory_limit(
            [from, to],
            self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY),
        );
        Ok(PlanAnalysis { options: self, moves })
    }

    /// Answers without records: the share of all possible keys that moves.
    ///
    /// # Errors
    ///
    /// As for [`start`](Self::start).
    pub fn run_without_records(self, partitions: PartitionCount) -> Result<Plan, Error> {
        // Calling `finish` would link the code for records into the small WebAssembly module.
        let PlanAnalysis { options, moves } = self.start(partitions)?;
        Ok(moves.expected_plan(&options.key_display))
    }
}

/// Reads the records for [`PlanOptions`].
pub struct PlanAnalysis {
    options: PlanOptions,
    moves: MoveCounter,
}

impl Analysis for PlanAnalysis {
    type Output = Plan;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.moves.read_source(source)
    }

    fn finish(mut self) -> Result<Plan, Error> {
        if self.options.partitioner.is_none() {
            self.moves.infer_current_partitioner(self.options.to_partitioner.is_none());
        }
        self.moves.require_fitting_keys()?;
        Ok(self.moves.to_plan(&self.options.key_display))
    }
}

impl MoveCounter {
    /// Returns what moves.
    pub fn to_plan(&self, shown: &KeyDisplay) -> Plan {
        let mut plan = self.expected_plan(shown);
        if !self.is_counted {
            return plan;
        }

        let moved = self.moved_keys(shown);
        let counted = PlanCounts {
            keys: self.keys.len(),
            moved_keys: moved.len(),
            moved_records: moved.iter().fold(0, |sum: u64, key| sum.saturating_add(key.records)),
            elsewhere_records: self.elsewhere(),
            sampled: self.is_sampled(),
            keyed: self.keyed(),
            ..self.counted.clone()
        };
        plan.totals.sentence =
            report::sentence(Some(&counted), plan.totals.expected_share, self.from);
        plan.totals.counted = Some(counted);
        let expected_counts = std::mem::take(&mut plan.totals.counts_that_move_less);
        plan.totals.counts_that_move_less =
            self.counts_that_move_less(expected_counts, moved.len());
        plan.flows = Some(self.flows());
        plan.moved = Some(moved);
        plan
    }

    /// Returns the plan for all possible keys, whatever records were read.
    fn expected_plan(&self, shown: &KeyDisplay) -> Plan {
        let [from, to] = [self.from, self.to];
        let expected_share = expected_share::expected_moved_share(from, to);
        let policy = |side: Partitioning, key: Option<&[u8]>| {
            let policy = match key {
                Some(_) => side.partitioner().empty_key().to_string(),
                None => side.partitioner().null_key().to_string(),
            };
            PolicyMet::new(policy, side.place(key))
        };
        let policies = |key| Policies { from: policy(from, key), to: policy(to, key) };
        let [n, m] = [from.partition_count.get(), to.partition_count.get()];
        let is_multiple = m > n && m.is_multiple_of(n) && from.has_the_rule_of(to);
        Plan {
            schema: SCHEMA_VERSION,
            totals: PlanTotals {
                from: PlanSide::new(from),
                to: PlanSide::new(to),
                sentence: report::sentence(None, expected_share, from),
                expected_share,
                multiple_of: is_multiple.then_some(n),
                counted: None,
                empty_key: policies(Some(b"")),
                null_key: policies(None),
                counts_that_move_less: expected_share::counts_that_move_less(from, to),
                checklists: match expected_share == 0.0 {
                    true => Vec::new(),
                    false => checklist::checklists(from, to, self.is_compacted),
                },
                is_found: self.is_found,
                unnamed_formula: self.unnamed_formula.clone(),
            },
            flows: None,
            moved: None,
            shown: *shown,
        }
    }

    /// Filters the counts that are `expected` to move fewer keys. Real keys can be far from the
    /// expectation, so with an input, a count must also move fewer than its `moved` keys.
    fn counts_that_move_less(&self, expected: Vec<CountShare>, moved: usize) -> Vec<CountShare> {
        let keys = self.keys.len();
        if keys == 0 {
            return expected;
        }
        let confirm = |less: CountShare| {
            let moving = self.keys_that_move_with(PartitionCount::new(less.partitions)?);
            let counted_share = Some(moving as f64 / keys as f64);
            (moving < moved).then_some((moving, CountShare { counted_share, ..less }))
        };
        let mut confirmed: Vec<_> = expected.into_iter().filter_map(confirm).collect();
        confirmed.sort_by_key(|(moving, _)| *moving);
        confirmed.into_iter().map(|(_, less)| less).collect()
    }
}

impl PlanSide {
    fn new(side: Partitioning) -> Self {
        Self {
            partitions: side.partition_count.get(),
            partitioner: side.partitioner().name(),
            resolved_to: side.resolved.client.map(ToString::to_string),
            version_note: side.resolved.version_note.map(|note| note.to_string()),
        }
    }
}

impl PolicyMet {
    fn new(policy: String, placement: Placement) -> Self {
        Self {
            policy,
            placement: placement_kind(placement),
            partition: assigned_partition(placement),
        }
    }
}
