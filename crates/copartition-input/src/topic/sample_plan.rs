//! Chooses which offsets of a partition a sample reads.
//!
//! The newest records come first, since they show who writes now. The rest of the budget goes to the
//! oldest records, and to stretches all over the log. Neither the size of the records nor the share of
//! offsets without a record is known beforehand. So each stretch is planned by what the one before it
//! has cost.

use std::collections::VecDeque;
use std::ops::Range;

use super::offset_range::offset_count;

/// So many stretches are read between the oldest and the newest records of a topic, but at least one
/// per partition. Each costs a request, and most of what that fetches is dropped.
const STRETCHES_PER_TOPIC: u64 = 32;

/// While the newest records are read, the plan is checked each time that this part of the budget is
/// spent.
const PARTS_OF_BUDGET: u64 = 8;

/// However large records are, so many of the last offsets are read: the very last one may be the
/// marker of a transaction.
const FEWEST_NEWEST: u64 = 2;

/// What reading costs, or may cost.
#[derive(Clone, Copy, Default)]
pub(super) struct ReadCost {
    pub(super) records: u64,
    pub(super) key_bytes: u64,
    /// The bytes of keys and values.
    pub(super) bytes: u64,
}

/// What is read of one partition, and what is left.
pub(super) struct SamplePlan {
    /// `None` when the partition is finished.
    stretch: Option<Stretch>,
    stage: Stage,
    /// The other offsets that may still be read, in ascending order.
    unread: VecDeque<Range<i64>>,
    /// How many offsets were passed over for good.
    passed: u64,
    budget: ReadCost,
    /// What the last stretch with a record has cost, and how many offsets it had.
    measured: (ReadCost, u64),
    /// How many stretches this partition has between its oldest and its newest records.
    middle_stretches: u64,
    /// From 0 to 1: how far these stretches are shifted. Each partition has another shift, so that
    /// together they cover more moments of the topic's history.
    shift: f64,
}

/// Offsets that are read from their start, until they end or the allowance is spent.
struct Stretch {
    offsets: Range<i64>,
    /// The first offset that is not read yet.
    next: i64,
    allowance: ReadCost,
    spent: ReadCost,
}

#[derive(Clone, Copy)]
enum Stage {
    /// The last `width` unread offsets are read.
    Newest { width: u64, has_record: bool },
    /// So many stretches were begun after the newest records. The first one has the oldest records.
    Older { begun: u64 },
}

impl SamplePlan {
    /// Plans to read the offsets `log` of one of a topic's partitions.
    pub(super) fn new(log: Range<i64>, budget: ReadCost, partition: u32, partitions: u32) -> Self {
        let all = offset_count(&log);
        let mut plan = Self {
            stretch: None,
            stage: Stage::Older { begun: 0 },
            unread: (all > 0).then_some(log).into_iter().collect(),
            passed: 0,
            budget,
            measured: (ReadCost { records: 1, ..ReadCost::default() }, 1),
            middle_stretches: (STRETCHES_PER_TOPIC / u64::from(partitions)).max(1),
            shift: (f64::from(partition) + 0.5) / f64::from(partitions),
        };
        plan.read_newest(
            if all <= budget.records { all } else { budget.records.div_ceil(2) },
            false,
        );
        plan
    }

    /// Returns the offsets that are wanted next; `None` when the partition is finished.
    pub(super) fn next_range(&self) -> Option<Range<i64>> {
        self.stretch.as_ref().map(|stretch| stretch.next..stretch.offsets.end)
    }

    /// Counts the first record of the [wanted](Self::next_range) offsets.
    pub(super) fn count_record(&mut self, offset: i64, cost: ReadCost) {
        let Some(stretch) = &mut self.stretch else { return };
        stretch.next = offset + 1;
        stretch.spent = stretch.spent.combine(cost, u64::saturating_add);
        self.budget = self.budget.combine(cost, u64::saturating_sub);
        let left = stretch.allowance.combine(stretch.spent, u64::saturating_sub);
        if stretch.next >= stretch.offsets.end || left.is_used_up() {
            self.end_stretch();
        }
    }

    /// Goes on after it turned out that the [wanted](Self::next_range) offsets have no record.
    pub(super) fn skip_empty_range(&mut self) {
        if let Some(stretch) = &mut self.stretch {
            stretch.next = stretch.offsets.end;
        }
        self.end_stretch();
    }

    /// Returns how many offsets were not read, once the partition is finished.
    pub(super) fn skipped_offsets(&self) -> u64 {
        self.passed + self.unread.iter().map(offset_count).sum::<u64>()
    }

    /// Returns whether the last record was read, or there is none.
    pub(super) const fn has_newest_record(&self) -> bool {
        matches!(self.stage, Stage::Older { .. })
    }

    fn end_stretch(&mut self) {
        let Some(Stretch { offsets, next, spent, .. }) = self.stretch.take() else { return };
        if spent.records > 0 {
            self.measured = (spent, offset_count(&(offsets.start..next)));
        }
        let rest = next..offsets.end;
        match self.stage {
            Stage::Newest { has_record, .. }
                if rest.is_empty() && (has_record || spent.records > 0) =>
            {
                self.read_older(0);
            }
            // The log ends with markers or aborted records, so the newest record is further back.
            Stage::Newest { width, .. } if rest.is_empty() => {
                self.read_newest(width.saturating_mul(2), false);
            }
            Stage::Newest { .. } => {
                let (left, affordable) =
                    (offset_count(&rest), self.affordable().min(self.budget.records));
                let fewer = (affordable / 2).max(FEWEST_NEWEST).min(self.budget.records);
                let width = if left <= affordable { left } else { fewer.min(left) };
                self.unread.push_back(rest);
                self.read_newest(width, width == left);
            }
            Stage::Older { begun } => {
                if !rest.is_empty() {
                    self.unread.push_front(rest);
                }
                self.read_older(begun);
            }
        }
    }

    /// Starts to read the last `width` unread offsets. `has_record` says that the offset just before
    /// them had a record which was read.
    fn read_newest(&mut self, width: u64, has_record: bool) {
        let Some(last) = self.unread.back_mut() else { return self.read_older(0) };
        self.stage = Stage::Newest { width, has_record };
        if self.budget.records == 0 {
            return;
        }
        let offsets = last.end.saturating_sub_unsigned(width).max(last.start)..last.end;
        last.end = offsets.start;
        if last.is_empty() {
            self.unread.pop_back();
        }
        self.read(offsets, PARTS_OF_BUDGET);
    }

    /// Starts the next stretch of older records, after `begun` others.
    fn read_older(&mut self, begun: u64) {
        self.stage = Stage::Older { begun: begun + 1 };
        if self.budget.is_used_up() {
            return;
        }
        let stretches_left = (self.middle_stretches + 1).saturating_sub(begun);
        // The offsets that the budget does not cover are divided among the gaps between the stretches.
        // The first and the last gap are together as wide as each other one.
        let part_of_excess = match begun {
            _ if begun == 0 || stretches_left == 0 => 0.0,
            1 => self.shift / stretches_left as f64,
            _ => 1.0 / (stretches_left as f64 + 1.0 - self.shift),
        };
        let excess =
            self.unread.iter().map(offset_count).sum::<u64>().saturating_sub(self.affordable());
        let mut gap = (excess as f64 * part_of_excess) as u64;
        while let Some(first) = self.unread.pop_front() {
            let passed = gap.min(offset_count(&first));
            self.passed += passed;
            gap -= passed;
            let offsets = first.start.saturating_add_unsigned(passed)..first.end;
            if !offsets.is_empty() {
                return self.read(offsets, stretches_left.max(1));
            }
        }
    }

    /// Starts a stretch that may spend one of so many parts of the budget.
    fn read(&mut self, offsets: Range<i64>, parts: u64) {
        let allowance = self.budget.map(|amount| amount.div_ceil(parts));
        self.stretch =
            Some(Stretch { next: offsets.start, offsets, allowance, spent: ReadCost::default() });
    }

    /// Estimates how many offsets the budget still covers.
    fn affordable(&self) -> u64 {
        let (cost, offsets) = self.measured;
        let covered = self.budget.combine(cost, |budget, cost| {
            let covered = (u128::from(budget) * u128::from(offsets)).checked_div(cost.into());
            covered.and_then(|covered| covered.try_into().ok()).unwrap_or(u64::MAX)
        });
        covered.least()
    }
}

impl ReadCost {
    fn combine(self, other: Self, each: impl Fn(u64, u64) -> u64) -> Self {
        Self {
            records: each(self.records, other.records),
            key_bytes: each(self.key_bytes, other.key_bytes),
            bytes: each(self.bytes, other.bytes),
        }
    }

    fn map(self, each: impl Fn(u64) -> u64) -> Self {
        self.combine(self, |amount, _| each(amount))
    }

    fn least(self) -> u64 {
        self.records.min(self.key_bytes).min(self.bytes)
    }

    fn is_used_up(self) -> bool {
        self.least() == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BUDGET: ReadCost = ReadCost { records: 1000, key_bytes: 500_000, bytes: 5_000_000 };

    /// Returns the offsets of the records that are read of a log, in the order of reading. `size` gives
    /// the bytes of the record at an offset, if there is one.
    fn follow(plan: &mut SamplePlan, size: impl Fn(i64) -> Option<u64>) -> Vec<i64> {
        let mut read = Vec::new();
        while let Some(mut wanted) = plan.next_range() {
            match wanted.find_map(|offset| Some((offset, size(offset)?))) {
                Some((offset, bytes)) => {
                    plan.count_record(offset, ReadCost { records: 1, key_bytes: 10, bytes });
                    read.push(offset);
                }
                None => plan.skip_empty_range(),
            }
        }
        read
    }

    #[test]
    fn a_small_partition_is_read_in_one_pass() {
        let mut plan = SamplePlan::new(10..1010, BUDGET, 0, 6);
        assert_eq!(follow(&mut plan, |_| Some(100)), (10..1010).collect::<Vec<_>>());
        assert_eq!((plan.skipped_offsets(), plan.has_newest_record()), (0, true));
    }

    #[test]
    fn the_partitions_together_leave_no_wide_gap() {
        let mut all = Vec::new();
        for partition in 0..6 {
            let mut plan = SamplePlan::new(0..1_000_000, BUDGET, partition, 6);
            let read = follow(&mut plan, |_| Some(100));
            assert!(read.iter().copied().take(501).eq((999_500..1_000_000).chain([0])));
            assert_eq!((read.len(), plan.skipped_offsets()), (1000, 999_000));
            all.extend(read);
        }
        all.sort_unstable();
        let widest = all.iter().zip(all.iter().skip(1)).map(|(one, next)| next - one).max();
        assert!(widest < Some(1_000_000 / 29), "{widest:?}");
    }

    #[test]
    fn a_compacted_log_with_few_records_is_read_whole() {
        let mut plan = SamplePlan::new(0..100_000, BUDGET, 3, 6);
        let read = follow(&mut plan, |offset| (offset % 200 == 0).then_some(100));
        assert_eq!((read.len(), plan.skipped_offsets()), (500, 0));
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
        const LARGEST: u64 = 1_000_000;
        let mut random = fastrand::Rng::with_seed(1);
        for case in 0..500 {
            // A log has periods, each with its own size of records and its own share of empty offsets.
            let mut log = Vec::new();
            for _ in 0..random.usize(1..5) {
                let bytes = random.choice([20, 4_000, 20_000, LARGEST]);
                let every = random.choice([1, 1, 2, 50, usize::MAX]).unwrap_or(1);
                let offsets = random.choice([3, 300, 3000]).unwrap_or(0);
                log.extend((1..=offsets).map(|at| bytes.filter(|_| at % every == 0)));
            }
            let size = |offset: i64| log.get(offset as usize).copied().flatten();
            let mut plan = SamplePlan::new(0..log.len() as i64, BUDGET, random.u32(0..6), 6);
            let mut read = follow(&mut plan, size);
            let records = read.len();
            read.sort_unstable();
            read.dedup();
            let newest = log.iter().rposition(Option::is_some).map(|at| at as i64);
            assert_eq!((read.last().copied(), plan.has_newest_record()), (newest, true), "{case}");
            assert!(read.len() == records && records <= 1000, "{case}");
            let bytes: u64 = read.iter().filter_map(|offset| size(*offset)).sum();
            assert!(bytes <= BUDGET.bytes + 10 * LARGEST, "{case}: {bytes}");
            let missed = log.iter().flatten().count() - records;
            assert!(missed as u64 <= plan.skipped_offsets(), "{case}");
        }
    }
}
