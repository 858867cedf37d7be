//! [`SamplePlan`], which chooses the offsets that a sample reads from one partition.
//!
//! A partition is read in *chunks* of consecutive offsets, until its *budget* of records and bytes
//! is spent. The newest records come first, since they show the current producers. The rest of the
//! budget goes to the oldest records, and to middle chunks that are spread over the log:
//!
//! ```text
//! offsets:  [oldest]...[middle]......[middle]......[middle]...[   newest   ]
//! order:       2          3             4             5             1
//! ```
//!
//! For example, with a budget of 1,000 small records and 1,000,000 offsets, the plan reads the last
//! 500 offsets, and then 500 more in chunks from offset 0 upwards. A partition that fits into the
//! budget is read completely, in order.
//!
//! Neither the size of the records nor the fraction of offsets without a record is known in
//! advance, so each chunk is planned from the cost of the previous one. The plan does no I/O: the
//! caller fetches [`SamplePlan::next_range`], and reports what it has found.

use std::collections::VecDeque;
use std::ops::Range;

use super::offset_range::offset_count;

/// The number of middle chunks in all partitions of a topic together, with at least one per
/// partition. More chunks cover the history more evenly, but each costs a fetch, most of which is
/// discarded.
const MIDDLE_CHUNKS_PER_TOPIC: u64 = 32;

/// A chunk of the newest records may spend the remaining budget divided by this. The plan then
/// checks whether it can still afford to reach the end, or must jump forward. A larger divisor
/// notices large records sooner.
const NEWEST_BUDGET_DIVISOR: u64 = 8;

/// At least this many of the last offsets are read, however large the records are, if the budget
/// still allows that many records. One is not enough, because the very last offset may be a
/// transaction marker.
const MIN_NEWEST_OFFSETS: u64 = 2;

/// An amount of records and bytes: either a cost or a budget. A budget is used up as soon as any
/// of its three amounts is.
#[derive(Clone, Copy, Default)]
pub(super) struct ReadCost {
    pub(super) records: u64,
    pub(super) key_bytes: u64,
    /// The bytes of keys and values.
    pub(super) bytes: u64,
}

/// The state of sampling one partition: the current chunk, the unread offsets and the budget.
pub(super) struct SamplePlan {
    /// The chunk that is being read, or `None` when the partition is finished.
    chunk: Option<Chunk>,
    stage: Stage,
    /// The offsets outside the current chunk that may still be read, in ascending order.
    unread: VecDeque<Range<i64>>,
    /// How many offsets were left in the gaps between chunks, and will never be read.
    skipped: u64,
    /// The budget that is left.
    budget: ReadCost,
    /// The cost of the latest chunk that had a record.
    measured_cost: ReadCost,
    /// The number of offsets that `measured_cost` has covered.
    measured_offsets: u64,
    /// How many chunks this partition has between its oldest and its newest records.
    middle_chunks: u64,
    /// The width of the first gap as a fraction of a full gap, from 0 to 1. Each partition has a
    /// different shift, so that together they cover more moments of the topic's history.
    shift: f64,
}

/// Consecutive offsets that are read from their start, until they end or the allowance is spent.
struct Chunk {
    offsets: Range<i64>,
    /// The first offset that is not read yet.
    next: i64,
    /// The part of the budget that this chunk may spend.
    allowance: ReadCost,
    spent: ReadCost,
}

/// The kind of chunk that a plan is reading.
#[derive(Clone, Copy)]
enum Stage {
    /// The plan is reading the last `width` unread offsets. `has_record` is true if they directly
    /// follow a record that was read. That record is then the newest one if they have none.
    Newest { width: u64, has_record: bool },
    /// The newest record was read or does not exist, and `chunks_started` older chunks were started
    /// since. The first of them has the oldest records.
    Older { chunks_started: u64 },
}

impl SamplePlan {
    /// Plans the sample of a partition that has the readable `offsets`. `partition` and
    /// `partition_count` determine the number of middle chunks and their shift.
    pub(super) fn new(
        offsets: Range<i64>,
        budget: ReadCost,
        partition: u32,
        partition_count: u32,
    ) -> Self {
        let total_offsets = offset_count(&offsets);
        let mut plan = Self {
            chunk: None,
            stage: Stage::Older { chunks_started: 0 },
            unread: (total_offsets > 0).then_some(offsets).into_iter().collect(),
            skipped: 0,
            budget,
            // Until a chunk is measured, assume one record per offset and no bytes.
            measured_cost: ReadCost { records: 1, ..ReadCost::default() },
            measured_offsets: 1,
            middle_chunks: (MIDDLE_CHUNKS_PER_TOPIC / u64::from(partition_count)).max(1),
            shift: (f64::from(partition) + 0.5) / f64::from(partition_count),
        };
        // If the partition does not fit into the budget, half of that goes to the newest records.
        let width = if total_offsets <= budget.records {
            total_offsets
        } else {
            budget.records.div_ceil(2)
        };
        let has_record = false;
        plan.start_newest_chunk(width, has_record);
        plan
    }

    /// Returns the offsets to fetch next, or `None` when the partition is finished.
    pub(super) fn next_range(&self) -> Option<Range<i64>> {
        self.chunk.as_ref().map(|chunk| chunk.next..chunk.offsets.end)
    }

    /// Reports the first record in [`next_range`](Self::next_range), and charges it to the budget.
    pub(super) fn count_record(&mut self, offset: i64, cost: ReadCost) {
        let Some(chunk) = &mut self.chunk else { return };
        chunk.next = offset + 1;
        chunk.spent = chunk.spent.combine(cost, u64::saturating_add);
        self.budget = self.budget.combine(cost, u64::saturating_sub);
        let allowance_left = chunk.allowance.combine(chunk.spent, u64::saturating_sub);
        if chunk.next >= chunk.offsets.end || allowance_left.is_used_up() {
            self.finish_chunk();
        }
    }

    /// Reports that [`next_range`](Self::next_range) has no record, and moves on.
    pub(super) fn skip_empty_range(&mut self) {
        if let Some(chunk) = &mut self.chunk {
            chunk.next = chunk.offsets.end;
        }
        self.finish_chunk();
    }

    /// Returns how many offsets were not read, once the partition is finished.
    pub(super) fn skipped_offsets(&self) -> u64 {
        self.skipped + self.unread.iter().map(offset_count).sum::<u64>()
    }

    /// Returns whether the partition's newest record was read, or the partition has no record.
    pub(super) const fn has_newest_record(&self) -> bool {
        matches!(self.stage, Stage::Older { .. })
    }

    /// Measures the current chunk, and starts the next one if there is any.
    fn finish_chunk(&mut self) {
        let Some(Chunk { offsets, next, spent, .. }) = self.chunk.take() else { return };
        if spent.records > 0 {
            self.measured_cost = spent;
            self.measured_offsets = offset_count(&(offsets.start..next));
        }

        let unread_rest = next..offsets.end;
        match self.stage {
            // The newest record was read.
            Stage::Newest { has_record, .. }
                if unread_rest.is_empty() && (has_record || spent.records > 0) =>
            {
                self.start_older_chunk(0);
            }
            // The log ends with transaction markers or aborted records, so the newest record is
            // further back.
            Stage::Newest { width, .. } if unread_rest.is_empty() => {
                let has_record = false;
                self.start_newest_chunk(width.saturating_mul(2), has_record);
            }
            Stage::Newest { .. } => self.continue_newest(unread_rest),
            Stage::Older { chunks_started } => {
                if !unread_rest.is_empty() {
                    self.unread.push_front(unread_rest);
                }
                self.start_older_chunk(chunks_started);
            }
        }
    }

    /// Continues after a chunk of the newest records has spent its allowance before its end.
    ///
    /// If the budget covers the chunk's `unread_rest`, reading simply continues. Otherwise it jumps
    /// forward, so that reaching the end takes about half of the remaining budget.
    fn continue_newest(&mut self, unread_rest: Range<i64>) {
        let offsets_left = offset_count(&unread_rest);
        let affordable = self.affordable_offsets().min(self.budget.records);
        let width = if offsets_left <= affordable {
            offsets_left
        } else {
            (affordable / 2).max(MIN_NEWEST_OFFSETS).min(self.budget.records).min(offsets_left)
        };
        self.unread.push_back(unread_rest);

        // Without a jump, the new chunk directly follows the record that used up the allowance.
        let has_record = width == offsets_left;
        self.start_newest_chunk(width, has_record);
    }

    /// Starts a chunk with the last `width` unread offsets. See [`Stage::Newest`] for `has_record`.
    fn start_newest_chunk(&mut self, width: u64, has_record: bool) {
        let Some(last) = self.unread.back_mut() else { return self.start_older_chunk(0) };
        self.stage = Stage::Newest { width, has_record };
        if self.budget.records == 0 {
            return;
        }
        let offsets = last.end.saturating_sub_unsigned(width).max(last.start)..last.end;
        last.end = offsets.start;
        if last.is_empty() {
            self.unread.pop_back();
        }
        self.start_chunk(offsets, NEWEST_BUDGET_DIVISOR);
    }

    /// Skips a gap and starts the next chunk of older records, after `chunks_started` earlier ones.
    /// With 0, that is the chunk of the oldest records.
    fn start_older_chunk(&mut self, chunks_started: u64) {
        self.stage = Stage::Older { chunks_started: chunks_started + 1 };
        if self.budget.is_used_up() {
            return;
        }

        // The older chunks are the oldest one and the middle chunks.
        let chunks_left = (self.middle_chunks + 1).saturating_sub(chunks_started);
        // The excess, which is the unread offsets that the budget does not cover, is divided among
        // the remaining gaps. The gap after the oldest chunk is `shift` of a full gap, and the gap
        // before the newest records is `1 - shift` of one.
        let gap_fraction = if chunks_started == 0 || chunks_left == 0 {
            // There is no gap before the oldest chunk, or after all planned chunks.
            0.0
        } else if chunks_started == 1 {
            // All gaps are left. They add up to `chunks_left` full gaps.
            self.shift / chunks_left as f64
        } else {
            // One full gap per chunk is left, and the last gap.
            1.0 / (chunks_left as f64 + 1.0 - self.shift)
        };
        let unread_offsets: u64 = self.unread.iter().map(offset_count).sum();
        let excess = unread_offsets.saturating_sub(self.affordable_offsets());
        let mut gap = (excess as f64 * gap_fraction) as u64;

        while let Some(first) = self.unread.pop_front() {
            let skipped = gap.min(offset_count(&first));
            self.skipped += skipped;
            gap -= skipped;
            let offsets = first.start.saturating_add_unsigned(skipped)..first.end;
            if !offsets.is_empty() {
                return self.start_chunk(offsets, chunks_left.max(1));
            }
        }
    }

    /// Starts a chunk that may spend the remaining budget divided by `budget_divisor`.
    fn start_chunk(&mut self, offsets: Range<i64>, budget_divisor: u64) {
        let allowance = self.budget.map(|amount| amount.div_ceil(budget_divisor));
        self.chunk =
            Some(Chunk { next: offsets.start, offsets, allowance, spent: ReadCost::default() });
    }

    /// Estimates how many offsets the remaining budget covers, at the measured cost per offset.
    fn affordable_offsets(&self) -> u64 {
        let covered = self.budget.combine(self.measured_cost, |budget, cost| {
            // An amount with a cost of zero sets no limit.
            let covered =
                (u128::from(budget) * u128::from(self.measured_offsets)).checked_div(cost.into());
            covered.and_then(|covered| covered.try_into().ok()).unwrap_or(u64::MAX)
        });
        covered.min_amount()
    }
}

impl ReadCost {
    /// Applies `operation` to each pair of corresponding amounts.
    fn combine(self, other: Self, operation: impl Fn(u64, u64) -> u64) -> Self {
        Self {
            records: operation(self.records, other.records),
            key_bytes: operation(self.key_bytes, other.key_bytes),
            bytes: operation(self.bytes, other.bytes),
        }
    }

    fn map(self, operation: impl Fn(u64) -> u64) -> Self {
        self.combine(self, |amount, _| operation(amount))
    }

    fn min_amount(self) -> u64 {
        self.records.min(self.key_bytes).min(self.bytes)
    }

    fn is_used_up(self) -> bool {
        self.min_amount() == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BUDGET: ReadCost = ReadCost { records: 1000, key_bytes: 500_000, bytes: 5_000_000 };

    /// Runs a plan against a simulated log, and returns the offsets of the records that it reads,
    /// in order. `record_size` returns the bytes of the record at an offset, if there is one.
    fn run_plan(plan: &mut SamplePlan, record_size: impl Fn(i64) -> Option<u64>) -> Vec<i64> {
        let mut read_offsets = Vec::new();
        while let Some(mut wanted) = plan.next_range() {
            match wanted.find_map(|offset| Some((offset, record_size(offset)?))) {
                Some((offset, bytes)) => {
                    plan.count_record(offset, ReadCost { records: 1, key_bytes: 10, bytes });
                    read_offsets.push(offset);
                }
                None => plan.skip_empty_range(),
            }
        }
        read_offsets
    }

    #[test]
    fn a_small_partition_is_read_in_one_pass() {
        let mut plan = SamplePlan::new(10..1010, BUDGET, 0, 6);
        assert_eq!(run_plan(&mut plan, |_| Some(100)), (10..1010).collect::<Vec<_>>());
        assert_eq!((plan.skipped_offsets(), plan.has_newest_record()), (0, true));
    }

    #[test]
    fn the_partitions_together_leave_no_wide_gap() {
        let mut all_offsets = Vec::new();
        for partition in 0..6 {
            let mut plan = SamplePlan::new(0..1_000_000, BUDGET, partition, 6);
            let read_offsets = run_plan(&mut plan, |_| Some(100));
            assert!(read_offsets.iter().copied().take(501).eq((999_500..1_000_000).chain([0])));
            assert_eq!((read_offsets.len(), plan.skipped_offsets()), (1000, 999_000));
            all_offsets.extend(read_offsets);
        }
        all_offsets.sort_unstable();
        let widest = all_offsets
            .iter()
            .zip(all_offsets.iter().skip(1))
            .map(|(previous, next)| next - previous)
            .max();
        assert!(widest < Some(1_000_000 / 29), "{widest:?}");
    }

    #[test]
    fn a_compacted_log_with_few_records_is_read_completely() {
        let mut plan = SamplePlan::new(0..100_000, BUDGET, 3, 6);
        let read_offsets = run_plan(&mut plan, |offset| (offset % 200 == 0).then_some(100));
        assert_eq!((read_offsets.len(), plan.skipped_offsets()), (500, 0));
    }

    #[test]
    fn a_partition_without_a_budget_lacks_its_newest_record() {
        let plan = SamplePlan::new(0..5, ReadCost::default(), 0, 6);
        assert_eq!(
            (plan.next_range(), plan.skipped_offsets(), plan.has_newest_record()),
            (None, 5, false)
        );
        assert!(SamplePlan::new(5..5, ReadCost::default(), 0, 6).has_newest_record());
    }

    #[test]
    fn the_newest_record_of_any_log_is_read_within_the_budget() {
        const MAX_RECORD_BYTES: u64 = 1_000_000;
        let mut rng = fastrand::Rng::with_seed(1);
        for case in 0..500 {
            // Each period of the log has its own record size and its own fraction of empty offsets.
            let mut log = Vec::new();
            for _ in 0..rng.usize(1..5) {
                let bytes = rng.choice([20, 4_000, 20_000, MAX_RECORD_BYTES]);
                let record_interval = rng.choice([1, 1, 2, 50, usize::MAX]).unwrap_or(1);
                let offsets = rng.choice([3, 300, 3000]).unwrap_or(0);
                log.extend(
                    (1..=offsets)
                        .map(|index| if index % record_interval == 0 { bytes } else { None }),
                );
            }
            let record_size = |offset: i64| log.get(offset as usize).copied().flatten();
            let mut plan = SamplePlan::new(0..log.len() as i64, BUDGET, rng.u32(0..6), 6);
            let mut read_offsets = run_plan(&mut plan, record_size);
            let records = read_offsets.len();
            read_offsets.sort_unstable();
            read_offsets.dedup();
            let newest = log.iter().rposition(Option::is_some).map(|index| index as i64);
            assert_eq!(
                (read_offsets.last().copied(), plan.has_newest_record()),
                (newest, true),
                "{case}"
            );
            assert!(read_offsets.len() == records && records <= 1000, "{case}");
            let bytes: u64 = read_offsets.iter().filter_map(|offset| record_size(*offset)).sum();
            assert!(bytes <= BUDGET.bytes + 10 * MAX_RECORD_BYTES, "{case}: {bytes}");
            let missed = log.iter().flatten().count() - records;
            assert!(missed as u64 <= plan.skipped_offsets(), "{case}");
        }
    }
}
