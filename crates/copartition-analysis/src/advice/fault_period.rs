//! [`FaultPeriod`]: when a fault began and was last seen. Every report takes these times from here.
//!
//! A finding's own times describe a conflict, which ends when either side stops. But the user asks
//! about the side that must change, and whether the harm is still growing.

use crate::clients::{Fix, likely_client_name};
use crate::health::{FindingKind, Health, TopicFinding};
use crate::inference::Inference;
use crate::observed::{ActivityBuilder, KeyOccurrence, ObservedTopic};
use crate::report::{format_duration, format_time_to_minute};

/// The times of a finding, in milliseconds since 1970, as the reports state them.
#[derive(Clone, Debug)]
pub(crate) struct FaultPeriod {
    pub(super) kind: FindingKind,
    /// When the fault began; `None` if the first records already show it, or if that is not known.
    pub(crate) since: Option<i64>,
    /// The newest record of the fault's cause. Of two partitioners, that is the one to change.
    pub(crate) last_seen: Option<i64>,
    /// An upper bound for the cause's longest pause, in milliseconds.
    longest_pause: Option<i64>,
    /// The old and the new client, if one partitioner has replaced the other.
    switch: Option<[String; 2]>,
    /// Whether new records still split keys, although the conflict has ended.
    pub(crate) are_keys_moving: bool,
    /// Whether the cause is a single event, such as growth, and not a producer that may return.
    is_one_time_event: bool,
}

impl FaultPeriod {
    /// Dates a finding, whose repair changes the producers that `fixes` name.
    pub(super) fn new(
        finding: &TopicFinding,
        fixes: &[Fix],
        observed: &ObservedTopic,
        inference: &Inference,
    ) -> Self {
        let &TopicFinding { kind, since, last_seen, longest_pause, ongoing, .. } = finding;
        let mut period = Self {
            kind,
            since,
            last_seen,
            longest_pause,
            switch: None,
            are_keys_moving: false,
            is_one_time_event: kind == FindingKind::Grown,
        };
        if kind != FindingKind::TwoPartitioners {
            return period;
        }

        if let Some((old_rule, new)) = inference.find_handover(observed)
            && inference.components_by_partitioner().len() == 2
            && new.since == since
        {
            period.switch = new.rule().map(|new_rule| [old_rule, new_rule].map(likely_client_name));
        }
        let to_change = fixes.iter().filter_map(|fix| inference.rule_activity(fix.rule));
        if let Some(newest) = to_change.max_by_key(|activity| activity.period.last)
            && Some(newest.period.last) > last_seen
        {
            period.last_seen = Some(newest.period.last);
            period.longest_pause = Some(newest.longest_pause);
        } else {
            period.is_one_time_event = period.switch.is_some();
        }
        period.are_keys_moving = ongoing != Some(true) && are_keys_moving(observed, inference);
        period
    }

    /// Words the period, or returns `None` without timestamps. `names_cause` is for a topic with
    /// several faults.
    pub(super) fn describe(&self, health: &Health, names_cause: bool) -> Option<String> {
        let cause = if names_cause { format!("{} ", self.describe_cause()) } else { String::new() };
        let mut text = match (&self.switch, self.since.map(format_time_to_minute)) {
            (Some([old, new]), Some(time)) => {
                format!("the partitioner changed from {old} to {new} at {time}Z")
            }
            (None, Some(time)) => format!("{cause}since {time}Z"),
            (_, None) if self.is_one_time_event => return None,
            (_, None) => format!("{cause}from the first records"),
        };

        if !self.is_one_time_event {
            let silence = health.observation_window?.period.last.saturating_sub(self.last_seen?);
            text += "; last seen: ";
            if silence > 0 {
                text += &format!("{} before ", format_duration(silence));
            }
            text += "the newest record";
        }
        if self.are_keys_moving {
            text += "; keys are still moving";
        }
        if self.kind == FindingKind::TwoKeyForms
            && let Some(largest) =
                health.key_forms.ids_in_two_forms.iter().max_by_key(|pair| pair.ids)
            && largest.has_sampled_times
        {
            text += " (in a sample)";
        }
        Some(text)
    }

    /// Words the cause's longest pause, which helps the user judge whether it will return.
    pub(super) fn describe_pause(&self) -> Option<String> {
        let pause = self.longest_pause?;
        if pause == 0 || self.is_one_time_event {
            return None;
        }
        let (cause, pause) = (self.describe_cause(), format_duration(pause));
        Some(format!("the longest gap between records with {cause} was at most {pause}"))
    }

    fn describe_cause(&self) -> &'static str {
        match self.kind {
            FindingKind::TwoPartitioners => "a second partitioner",
            FindingKind::TwoKeyForms => "a second key format",
            FindingKind::StalePartitionCount | FindingKind::Grown => "a smaller partition count",
            FindingKind::SplitKeys => "split keys",
            _ => "a wrong partition",
        }
    }
}

/// Returns whether keys have kept splitting up to the newest records, and others are yet to follow.
///
/// After a change of client, that holds for customers who return over months. It does not hold for
/// orders that are complete within an hour, or once every key has been written again.
fn are_keys_moving(observed: &ObservedTopic, inference: &Inference) -> bool {
    let components = inference.components.iter();
    let newest = components.max_by_key(|component| component.period().map(|period| period.last));
    let Some((newest, window)) = newest.zip(inference.observation_window) else { return false };
    let has_unmoved_keys = observed.nonempty_keys().any(|(key, occurrences)| {
        !occurrences.iter().any(|occurrence| newest.explains(key, occurrence.partition))
    });
    if !has_unmoved_keys {
        return false;
    }

    // A key moves with its first record on a further partition.
    let mut moves = ActivityBuilder::default();
    for (_, occurrences) in observed.split_keys() {
        let per_partition = KeyOccurrence::merge_by_partition(occurrences);
        if let Some(latest) = per_partition.iter().max_by_key(|place| place.first().timestamp) {
            moves.add(&KeyOccurrence::new(latest.partition, 1, latest.first()));
        }
    }
    moves.build().is_some_and(|moves| {
        moves.period.early_end_within(window.period).is_none()
            || moves.is_ongoing(window.period.first, window) == Some(true)
    })
}
