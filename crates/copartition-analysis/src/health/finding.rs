//! [`TopicFinding`]: one conclusion about a topic's health, with the times at which its cause was
//! active.
//!
//! The times come from an [`Activity`], which summarizes when a group of records was written, such
//! as those of one producer.

use serde::Serialize;

use super::{FindingKind, ScanState};
use crate::observed::{Activity, KeyEstimate, ObservationWindow};

/// Something that is wrong with a topic, or deserves attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TopicFinding {
    /// What was found.
    pub kind: FindingKind,
    /// Whether the finding is a fault, a notice or neither.
    pub state: ScanState,
    /// How many of the keys that were read are affected, for example by being split or about to
    /// move.
    pub keys: usize,
    /// True if `keys` is estimated from a sample; otherwise absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub estimated: bool,
    /// When the finding began, in milliseconds since 1970; null if the first records already show
    /// it, or if that is not known.
    pub since: Option<i64>,
    /// When its cause ended, in milliseconds since 1970; null unless `ongoing` is false. Old
    /// records stay where they are.
    pub until: Option<i64>,
    /// Whether the cause is still active. It is false only after a silence far longer than the
    /// cause's longest pause, and null if the records cannot tell.
    pub ongoing: Option<bool>,
    /// When its cause was last seen, in milliseconds since 1970; null if that is not known.
    pub last_seen: Option<i64>,
    /// An upper bound for the cause's longest pause so far, in milliseconds; null if it is not
    /// known.
    pub longest_pause: Option<i64>,
}

impl TopicFinding {
    /// Creates a finding without times, which affects `keys` keys.
    pub(super) const fn new(kind: FindingKind, keys: usize) -> Self {
        let state = kind.to_scan_finding().state();
        Self {
            kind,
            state,
            keys,
            estimated: false,
            since: None,
            until: None,
            ongoing: None,
            last_seen: None,
            longest_pause: None,
        }
    }

    /// Creates a finding without times, whose number of keys may be an estimate.
    pub(super) const fn from_estimate(kind: FindingKind, keys: KeyEstimate) -> Self {
        Self { estimated: keys.is_estimate, ..Self::new(kind, keys.count) }
    }

    /// Fills in the times from the activity of the records that cause the finding. `rivals` are the
    /// records that they conflict with, and default to all records of the topic. The finding is
    /// returned unchanged if `cause` or `window` is `None`, as for records without timestamps.
    pub(super) fn with_cause_times(
        self,
        cause: Option<Activity>,
        rivals: Option<Activity>,
        window: Option<ObservationWindow>,
    ) -> Self {
        let Some((cause, window)) = cause.zip(window) else { return self };
        let rivals = rivals.map_or(window.period, |rivals| rivals.period);
        // The conflict begins when the second of its two sides starts to write.
        let later = if rivals.first > cause.period.first { rivals } else { cause.period };
        let ongoing = cause.is_ongoing(rivals.first, window);
        Self {
            since: later.late_start_within(window.period),
            // If one producer stopped before the other began, the conflict ends with the first
            // record of the new producer, so that it never ends before it begins.
            until: (ongoing == Some(false)).then_some(cause.period.last.max(later.first)),
            ongoing,
            last_seen: Some(cause.period.last),
            longest_pause: Some(cause.longest_pause),
            ..self
        }
    }

    /// Fills in the times of a conflict between producers. The producer that wrote last is taken as
    /// the reference, and the conflict lasts while any other producer is still active.
    pub(super) fn with_conflict_times(
        self,
        producers: impl Iterator<Item = Activity>,
        window: Option<ObservationWindow>,
    ) -> Self {
        let mut producers: Vec<Activity> = producers.collect();
        producers.sort_by_key(|producer| producer.period.last);
        let newest = producers.pop();
        let conflicts = producers
            .into_iter()
            .map(|producer| self.with_cause_times(Some(producer), newest, window));
        self.with_combined_times(conflicts)
    }

    /// Fills in the times from several causes: `since` from the earliest, and all other times from
    /// the most active. Without causes, the finding is returned unchanged.
    pub(super) fn with_combined_times(self, causes: impl Iterator<Item = Self> + Clone) -> Self {
        // `None` is the minimum, which is right: that cause may be older than all records.
        let since = causes.clone().map(|cause| cause.since).min().flatten();
        // An ongoing cause beats an undecided one, which beats one that has ended. Among equals,
        // the one seen last wins.
        let most_active = causes.max_by_key(|cause| {
            (cause.ongoing == Some(true), cause.ongoing.is_none(), cause.last_seen)
        });

        let Some(most_active) = most_active else { return self };
        let Self { kind, state, keys, estimated, .. } = self;
        Self { kind, state, keys, estimated, since, ..most_active }
    }

    pub(crate) fn is_fault(&self) -> bool {
        self.state == ScanState::Fault
    }

    /// Returns a sort key that is lowest for the most urgent finding: faults before notices, a
    /// cause before the split keys that result from it, and an active fault before one that has
    /// ended. The order of [`FindingKind`] breaks ties.
    pub(super) fn urgency_rank(&self) -> impl Ord + use<> {
        let is_fault = self.is_fault();
        let is_effect = matches!(self.kind, FindingKind::SplitKeys | FindingKind::SplitWindows);
        let is_ended_fault = is_fault && self.ongoing == Some(false);
        (!is_fault, is_effect, is_ended_fault, self.kind)
    }
}
