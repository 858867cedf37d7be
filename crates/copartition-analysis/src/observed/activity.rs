//! Estimates how long a producer pauses between records, and decides whether it is still writing.
//!
//! Silence alone does not show that a producer has stopped: a nightly job is silent all day. So its
//! current silence is compared with its longest earlier pause. The topic's newest record stands for
//! "now", so the result does not depend on when the analysis runs.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::occurrence::{KeyOccurrence, MINUTE_MILLIS};
use super::span::{SIGNIFICANT_GAP_FACTOR, Span};

/// A silence up to this long always counts as a pause, such as a restart or the time between two
/// batches.
const MAX_TRIVIAL_SILENCE_MILLIS: i64 = 5 * MINUTE_MILLIS;

/// How long after its first record a producer must have been observed before it can count as
/// stopped. Within 36 hours, a nightly job has run again, and so has shown its pause.
const MIN_OBSERVATION_MILLIS: i64 = 36 * 60 * MINUTE_MILLIS;

/// The fewest records that a producer needs before it can count as stopped. With this many records
/// at random times, the next pause is significantly longer for one producer in 1,000.
const MIN_RECORDS_TO_KNOW_PAUSE: u64 = 5;

/// The most occurrences that an [`ActivityBuilder`] keeps, which limits its memory. A smaller
/// sample can only make the longest pause look longer.
const MAX_SAMPLED_OCCURRENCES: usize = 1 << 12;

/// The time that the records read from a topic cover.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ObservationWindow {
    pub(crate) period: Span,
    /// Whether only some offset ranges of the topic were read.
    pub(crate) is_partial: bool,
    /// Whether the topic's newest records were not read.
    pub(crate) is_missing_newest: bool,
}

/// When a producer wrote, and its longest pause in that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Activity {
    pub(crate) period: Span,
    /// The longest pause in milliseconds. It is an upper bound, because not every record's
    /// timestamp is kept.
    pub(crate) longest_pause: i64,
}

impl Activity {
    /// Returns the activity of the occurrences' records, or `None` if none has timestamps.
    pub(crate) fn from_occurrences<'a>(
        occurrences: impl IntoIterator<Item = &'a KeyOccurrence>,
    ) -> Option<Self> {
        let mut builder = ActivityBuilder::default();
        for occurrence in occurrences {
            builder.add(occurrence);
        }
        builder.build()
    }

    /// Returns the activity of several streams of records together, or `None` if there are none.
    ///
    /// Only each stream's first and last timestamps are known. A sweep visits the intervals between
    /// those timestamps. A pause within an interval is no longer than the interval itself, and no
    /// longer than the longest pause of any stream that spans the interval.
    pub(crate) fn combine(activities: impl IntoIterator<Item = Self>) -> Option<Self> {
        let mut activities: Vec<Self> = activities.into_iter().collect();
        activities.sort_unstable_by_key(|activity| activity.period.first);
        let mut timestamps: Vec<i64> = activities
            .iter()
            .flat_map(|activity| [activity.period.first, activity.period.last])
            .collect();
        timestamps.sort_unstable();

        let mut not_started = activities.iter().peekable();
        // The started streams with their end times. The one with the shortest pause is on top.
        let mut started = BinaryHeap::new();
        let mut longest_pause = 0;
        for (&start, &end) in timestamps.iter().zip(timestamps.iter().skip(1)) {
            while let Some(activity) =
                not_started.next_if(|activity| activity.period.first <= start)
            {
                started.push((Reverse(activity.longest_pause), activity.period.last));
            }
            while started.peek().is_some_and(|(_, stream_end)| *stream_end < end) {
                started.pop();
            }
            let max_pause = started.peek().map_or(i64::MAX, |(Reverse(pause), _)| *pause);
            longest_pause = longest_pause.max(end.saturating_sub(start).min(max_pause));
        }

        let period = Span::covering(activities.iter().map(|activity| activity.period))?;
        Some(Self { period, longest_pause })
    }

    /// Returns whether this producer is still writing beside another producer that began at
    /// `other_start`, or `None` if the records cannot tell. Every `ongoing` field of a result comes
    /// from here.
    ///
    /// A nightly job that ran last night is ongoing. After 5 silent days the result is `None`, and
    /// after 20 it is `Some(false)`.
    pub(crate) fn is_ongoing(self, other_start: i64, window: ObservationWindow) -> Option<bool> {
        if window.is_missing_newest {
            return None;
        }
        let Span { first, last, records } = self.period;
        let now = window.period.last;
        let silence = now.saturating_sub(last);

        // The producer may have been replaced, if the other producer has written without it for
        // longer than beside it.
        let time_together = last.saturating_sub(other_start).max(self.period.longest_random_gap());
        let time_other_alone = now.saturating_sub(last.max(other_start));
        let may_be_replaced = time_other_alone > time_together.max(MAX_TRIVIAL_SILENCE_MILLIS);
        let is_usual_pause = silence <= self.longest_pause.max(MAX_TRIVIAL_SILENCE_MILLIS);
        if is_usual_pause && !may_be_replaced {
            return Some(true);
        }

        // A partial read can miss all later runs of a job, so its silence does not count as
        // observed.
        let observed_until = if window.is_partial { last } else { now };
        let is_pause_known = records >= MIN_RECORDS_TO_KNOW_PAUSE
            && observed_until.saturating_sub(first) >= MIN_OBSERVATION_MILLIS;
        if is_pause_known && silence > self.longest_pause.saturating_mul(SIGNIFICANT_GAP_FACTOR) {
            return Some(false);
        }
        None
    }
}

/// Builds an [`Activity`] from any number of occurrences, in bounded memory.
///
/// The period is exact. The longest pause comes from a sample: whenever the sample is full, every
/// second entry is dropped, and the sampling rate is halved.
#[derive(Clone, Debug, Default)]
pub(crate) struct ActivityBuilder {
    period: Option<Span>,
    /// The activity of one in `2^halvings` occurrences.
    sample: Vec<Activity>,
    /// The number of occurrences with timestamps that were added.
    occurrence_count: u64,
    halvings: u32,
}

impl ActivityBuilder {
    /// Adds an occurrence, unless it has no timestamps.
    pub(crate) fn add(&mut self, occurrence: &KeyOccurrence) {
        let Some(period) = Span::from_occurrences([occurrence]) else { return };
        period.add_to(&mut self.period);

        let is_sampled = self.occurrence_count.trailing_zeros() >= self.halvings;
        if is_sampled {
            self.sample.push(Activity { period, longest_pause: occurrence.longest_pause() });
        }
        self.occurrence_count += 1;
        if self.sample.len() == MAX_SAMPLED_OCCURRENCES {
            self.sample = self.sample.iter().copied().step_by(2).collect();
            self.halvings += 1;
        }
    }

    /// Returns the period, or `None` if no occurrence had timestamps.
    pub(crate) const fn period(&self) -> Option<Span> {
        self.period
    }

    /// Returns the activity, or `None` if no occurrence had timestamps.
    pub(crate) fn build(&self) -> Option<Activity> {
        let period = self.period?;
        // The sample may lack the first and the last record, so this entry supplies their times.
        let endpoints = Activity { period, longest_pause: i64::MAX };
        let combined = Activity::combine(self.sample.iter().copied().chain([endpoints]))?;
        Some(Activity { period, longest_pause: combined.longest_pause })
    }
}
