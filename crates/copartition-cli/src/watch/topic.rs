//! A watched topic, and what was last shown of it.

use std::time::{SystemTime, UNIX_EPOCH};

use copartition_analysis::{TopicWatcher, WatchFinding};
use copartition_input::FollowedTopic;

use crate::stderr::print_note;

pub(super) struct TopicState {
    pub(super) watch: TopicWatcher,
    records: u64,
    pub(super) per_second: u64,
    pub(super) behind: Option<u64>,
    pub(super) is_readable: Option<bool>,
    pub(super) trouble: Option<String>,
    /// Whether a note has said that the keys are not what the partitioner hashes.
    is_doubt_told: bool,
}

impl TopicState {
    pub(super) fn new(watch: TopicWatcher) -> Self {
        Self {
            watch,
            records: 0,
            per_second: 0,
            behind: None,
            is_readable: None,
            trouble: None,
            is_doubt_told: false,
        }
    }

    /// Takes what the last check has found, and returns what is new.
    pub(super) fn judge(&mut self, live: &mut FollowedTopic) -> Vec<WatchFinding> {
        let (count, now) = (live.partition_count(), now());
        let recreated =
            live.take_recreated().then(|| self.watch.restart_after_recreation(count, now));
        let mut findings = Vec::from_iter(recreated);
        let name = live.name();
        if live.is_checked() {
            if !live.has_warm_up_records()
                && let Some(own) = self.watch.try_infer_partitioner()
            {
                print_note(&format!(
                    "{name}: expecting {own}, which identify finds in its records"
                ));
            }
            findings.extend(self.watch.evaluate(count, now));
        }
        if let Some(why) = self.watch.inconclusive_reason().filter(|_| !self.is_doubt_told) {
            print_note(&format!("{name}: {why}"));
            self.is_doubt_told = true;
        }
        (self.behind, self.is_readable) = (live.lag(), live.is_readable());
        let trouble = live.read_error().filter(|_| self.is_readable.is_some());
        match (&self.trouble, &trouble, self.is_readable) {
            (None, Some(why), _) => print_note(&format!("{name}: {why}; trying again")),
            (Some(_), None, Some(_)) => print_note(&format!("{name}: reading again")),
            _ => {}
        }
        self.trouble = trouble;
        findings
    }

    /// Notes the rate of the seconds since the last call.
    pub(super) fn tick(&mut self, seconds: f64) {
        let records = self.watch.totals().records();
        self.per_second = ((records - self.records) as f64 / seconds).round() as u64;
        self.records = records;
    }
}

/// The time in milliseconds since 1970.
fn now() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
}
