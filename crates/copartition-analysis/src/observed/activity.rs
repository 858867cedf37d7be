//! How long a producer pauses, and whether it still writes.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::KeyOccurrence;
use super::period::{FAR_LONGER, MINUTE_MILLIS, Period};

/// A shorter silence is a restart, or the time between two batches.
const LEAST_SILENCE: i64 = 5 * MINUTE_MILLIS;
/// Within this time after its first record, a nightly job has run again and so has shown its pause.
const LEAST_OBSERVATION: i64 = 36 * 60 * MINUTE_MILLIS;
/// With this many records at random times, one producer in 1,000 next makes a far longer pause.
const LEAST_RECORDS: u64 = 5;
/// This limits the memory. Fewer keys can only make a pause look longer.
const MOST_KEPT_KEYS: usize = 1 << 12;

/// The time that a topic's records cover. Its newest record stands for "now".
#[derive(Clone, Copy, Debug)]
pub(crate) struct ObservationWindow {
    pub(crate) period: Period,
    /// Whether only some stretches of the log were read.
    pub(crate) is_partial: bool,
    pub(crate) is_missing_newest: bool,
}

/// When a producer wrote, and its longest pause in that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Activity {
    pub(crate) period: Period,
    /// An upper bound in milliseconds, because the time of each record is not kept.
    pub(crate) longest_pause: i64,
}

/// Collects records for an [`Activity`], in bounded memory.
#[derive(Clone, Debug, Default)]
pub(crate) struct ActivityBuilder {
    period: Option<Period>,
    kept: Vec<Activity>,
    added: u64,
    /// How often every second entry of `kept` was dropped.
    halvings: u32,
}

impl ActivityBuilder {
    pub(crate) fn add(&mut self, seen: &KeyOccurrence) {
        let Some(period) = Period::from_occurrences([seen]) else { return };
        self.period = Period::spanning(self.period.into_iter().chain([period]));
        if self.added.trailing_zeros() >= self.halvings {
            self.kept.push(Activity { period, longest_pause: seen.longest_pause() });
        }
        self.added += 1;
        if self.kept.len() == MOST_KEPT_KEYS {
            self.kept = self.kept.iter().copied().step_by(2).collect();
            self.halvings += 1;
        }
    }

    pub(crate) fn build(&self) -> Option<Activity> {
        let whole = Activity { period: self.period?, longest_pause: i64::MAX };
        let combined = Activity::combine(self.kept.iter().copied().chain([whole]))?;
        Some(Activity { period: whole.period, ..combined })
    }
}

impl Activity {
    /// Returns `None` if no record has a time.
    pub(crate) fn from_occurrences<'a>(
        seen: impl IntoIterator<Item = &'a KeyOccurrence>,
    ) -> Option<Self> {
        let mut log = ActivityBuilder::default();
        seen.into_iter().for_each(|seen| log.add(seen));
        log.build()
    }

    /// Returns the activity of several writers together.
    ///
    /// The first and the last time of each are known records. A pause between two known records is no
    /// longer than the longest pause of any writer that was active throughout it.
    pub(crate) fn combine(all: impl IntoIterator<Item = Self>) -> Option<Self> {
        let mut all: Vec<Self> = all.into_iter().collect();
        all.sort_unstable_by_key(|it| it.period.first);
        let mut times: Vec<i64> =
            all.iter().flat_map(|it| [it.period.first, it.period.last]).collect();
        times.sort_unstable();
        let (mut waiting, mut active) = (all.iter().peekable(), BinaryHeap::new());
        let mut longest_pause = 0;
        for (&from, &to) in times.iter().zip(times.iter().skip(1)) {
            while let Some(started) = waiting.next_if(|it| it.period.first <= from) {
                active.push((Reverse(started.longest_pause), started.period.last));
            }
            while active.peek().is_some_and(|(_, last)| *last < to) {
                active.pop();
            }
            let bound = active.peek().map_or(i64::MAX, |(Reverse(pause), _)| *pause);
            longest_pause = longest_pause.max(to.saturating_sub(from).min(bound));
        }
        Some(Self { period: Period::spanning(all.iter().map(|it| it.period))?, longest_pause })
    }

    /// Whether the producer still writes, beside another one that began at `other_start`; `None` if the
    /// records cannot tell. Every `ongoing` in an answer comes from here.
    pub(crate) fn is_ongoing(self, other_start: i64, topic: ObservationWindow) -> Option<bool> {
        let Period { first, last, records } = self.period;
        let silence = topic.period.last.saturating_sub(last);
        // It may have been replaced, if the other one has written without it for longer than beside it.
        let beside = last.saturating_sub(other_start).max(self.period.longest_random_gap());
        let without = topic.period.last.saturating_sub(last.max(other_start));
        // A sample can miss all later runs of a job, so its silence there is no observation.
        let observed_until = if topic.is_partial { last } else { topic.period.last };
        let is_pause_known =
            records >= LEAST_RECORDS && observed_until.saturating_sub(first) >= LEAST_OBSERVATION;
        if topic.is_missing_newest {
            None
        } else if silence <= self.longest_pause.max(LEAST_SILENCE)
            && without <= beside.max(LEAST_SILENCE)
        {
            Some(true)
        } else {
            (is_pause_known && silence > self.longest_pause.saturating_mul(FAR_LONGER))
                .then_some(false)
        }
    }
}
