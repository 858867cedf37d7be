//! A finding, with the times of its cause.

use serde::Serialize;

use super::{FindingKind, ScanState};
use crate::observed::{Activity, ObservationWindow};

/// Something that is wrong with a topic, or deserves attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TopicFinding {
    /// What it is.
    pub kind: FindingKind,
    /// Whether it is a fault.
    pub state: ScanState,
    /// How many of the keys that were read it has split, or will move.
    pub keys: usize,
    /// When it began, in milliseconds since 1970; null if the first records already show it, or if that
    /// is not known.
    pub since: Option<i64>,
    /// When its cause ended, in milliseconds since 1970; null unless `ongoing` is false. Old records stay
    /// where they are.
    pub until: Option<i64>,
    /// Whether its cause still goes on. It is false only after a silence far longer than the cause's
    /// longest pause, and null if the records cannot tell.
    pub ongoing: Option<bool>,
    /// When its cause was last seen, in milliseconds since 1970; null if that is not known.
    pub last_seen: Option<i64>,
    /// An upper bound for the cause's longest pause before that, in milliseconds; null if it is not known.
    pub longest_pause: Option<i64>,
}

impl TopicFinding {
    pub(super) const fn new(kind: FindingKind, keys: usize) -> Self {
        let state = kind.to_scan_finding().state();
        Self {
            kind,
            state,
            keys,
            since: None,
            until: None,
            ongoing: None,
            last_seen: None,
            longest_pause: None,
        }
    }

    /// Adds the times of the records that cause it. The records that they conflict with are `others`, or
    /// else all records of the topic.
    pub(super) fn caused_by(
        self,
        cause: Option<Activity>,
        others: Option<Activity>,
        topic: Option<ObservationWindow>,
    ) -> Self {
        let Some((cause, topic)) = cause.zip(topic) else { return self };
        let others = others.map_or(topic.period, |others| others.period);
        let later = if others.first > cause.period.first { others } else { cause.period };
        let ongoing = cause.is_ongoing(others.first, topic);
        Self {
            since: later.late_start_within(topic.period),
            // After a handover, the conflict lasts until the first record of the new producer.
            until: (ongoing == Some(false)).then_some(cause.period.last.max(later.first)),
            ongoing,
            last_seen: Some(cause.period.last),
            longest_pause: Some(cause.longest_pause),
            ..self
        }
    }

    /// Adds the times of a conflict between writers. It lasts while any of them writes beside the newest.
    pub(super) fn between(
        self,
        writers: impl Iterator<Item = Activity>,
        topic: Option<ObservationWindow>,
    ) -> Self {
        let mut writers: Vec<Activity> = writers.collect();
        writers.sort_by_key(|writer| writer.period.last);
        let newest = writers.pop();
        self.with_times_of(writers.into_iter().map(|it| self.caused_by(Some(it), newest, topic)))
    }

    /// Adds the times of several causes: the start of the first one, and the rest from the most active.
    pub(super) fn with_times_of(self, causes: impl Iterator<Item = Self> + Clone) -> Self {
        let since = causes.clone().map(|cause| cause.since).min().flatten();
        let activity = |it: &Self| (it.ongoing == Some(true), it.ongoing.is_none(), it.last_seen);
        let Self { kind, state, keys, .. } = self;
        causes.max_by_key(activity).map_or(self, |cause| Self { kind, state, keys, since, ..cause })
    }

    pub(crate) fn is_fault(&self) -> bool {
        self.state == ScanState::Fault
    }

    /// Orders the findings of one topic: faults first, a cause before the split keys that follow from it,
    /// and what goes on before what has ended.
    pub(super) fn urgency(&self) -> impl Ord + use<> {
        let is_fault = self.is_fault();
        let is_effect = matches!(self.kind, FindingKind::SplitKeys | FindingKind::SplitWindows);
        (!is_fault, is_effect, is_fault && self.ongoing == Some(false), self.kind)
    }
}
