//! The state that `copartition watch` keeps for each topic: the analysis of its records, and how
//! well the topic can be read.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use copartition_analysis::{TopicWatcher, WatchFinding};
use copartition_input::FollowedTopic;

use crate::stderr::print_note;

/// One watched topic, with the values that the status table and the metrics show for it.
pub(super) struct TopicState {
    pub(super) watcher: TopicWatcher,
    /// The total number of records at the last call of [`update_rate`](Self::update_rate).
    previous_record_count: u64,
    pub(super) records_per_second: u64,
    /// The number of records that are written but not yet read, if it is known.
    pub(super) lag: Option<u64>,
    /// Whether all partitions are being read. It is `None` before the first evaluation, and for a
    /// deleted topic that only matched a pattern.
    pub(super) is_readable: Option<bool>,
    /// The reason why the topic, or a part of it, cannot be read at the moment.
    pub(super) read_error: Option<String>,
    /// Whether a note has already said that the partitioner hashes something other than these keys.
    has_reported_inconclusive: bool,
}

impl TopicState {
    pub(super) fn new(watcher: TopicWatcher) -> Self {
        Self {
            watcher,
            previous_record_count: 0,
            records_per_second: 0,
            lag: None,
            is_readable: None,
            read_error: None,
            has_reported_inconclusive: false,
        }
    }

    /// Evaluates the records that were read since the last call, and returns the new findings.
    /// Call this after the metadata of `topic` was refreshed.
    pub(super) fn evaluate(&mut self, topic: &mut FollowedTopic) -> Vec<WatchFinding> {
        let partition_count = topic.partition_count();
        let now = now_millis();
        let mut findings = Vec::new();
        if topic.take_recreated() {
            findings.push(self.watcher.restart_after_recreation(partition_count, now));
        }

        // The watcher keeps records in its backlog until a metadata refresh has confirmed their
        // partition count, which `is_checked` reports.
        let name = topic.name();
        if topic.is_checked() {
            if !topic.has_warm_up_records()
                && let Some(inferred) = self.watcher.try_infer_partitioner()
            {
                print_note(&format!(
                    "{name}: expecting {inferred}, which was detected from the topic's records"
                ));
            }
            findings.extend(self.watcher.evaluate(partition_count, now));
        }
        if !self.has_reported_inconclusive
            && let Some(reason) = self.watcher.inconclusive_reason()
        {
            print_note(&format!("{name}: {reason}"));
            self.has_reported_inconclusive = true;
        }

        self.update_read_status(topic);
        findings
    }

    /// Copies the lag and any read error from `topic`. Prints a note when reading starts to fail,
    /// and when it recovers.
    fn update_read_status(&mut self, topic: &FollowedTopic) {
        self.lag = topic.lag();
        self.is_readable = topic.is_readable();
        // It is no error if a topic that only matched a pattern is deleted.
        if self.is_readable.is_none() {
            self.read_error = None;
            return;
        }

        let name = topic.name();
        let read_error = topic.read_error();
        match (&self.read_error, &read_error) {
            (None, Some(error)) => print_note(&format!("{name}: {error}; trying again")),
            (Some(_), None) => print_note(&format!("{name}: reading again")),
            _ => {}
        }
        self.read_error = read_error;
    }

    /// Recomputes `records_per_second`. `elapsed` is the time since the previous call.
    pub(super) fn update_rate(&mut self, elapsed: Duration) {
        let record_count = self.watcher.totals().records();
        let new_records = record_count - self.previous_record_count;
        self.records_per_second = (new_records as f64 / elapsed.as_secs_f64()).round() as u64;
        self.previous_record_count = record_count;
    }
}

/// Returns the current time in milliseconds since 1970.
fn now_millis() -> i64 {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since_epoch.as_millis()).unwrap_or(i64::MAX)
}
