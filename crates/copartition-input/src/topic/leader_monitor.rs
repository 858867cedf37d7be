//! [`LeaderMonitor`], which finds out whether a reader is waiting for a partition's leader.
//!
//! When a broker fails, Kafka takes about ten seconds to move its partitions to other replicas.
//! librdkafka retries silently meanwhile, so the monitor tells the user what the wait is for.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use super::connection::{RequestError, timeout_message};
use super::consumer::Consumer;

/// A leader is asked whether it is available after a reader has waited for this long.
const PROBE_DELAY: Duration = Duration::from_secs(3);

/// The longest wait for one response of a leader. Another broker may be the leader by then.
const MAX_PROBE_TIMEOUT: Duration = Duration::from_secs(10);

/// The longest wait for the current leaders. The request can go to the broker that has failed.
pub(super) const METADATA_TIMEOUT: Duration = Duration::from_secs(1);

/// Asks the leaders of one topic for their end offsets, and reports those that do not respond.
pub(super) struct LeaderMonitor {
    consumer: Consumer,
    topic: String,
    /// The broker id of each partition's last known leader.
    leaders: Vec<Option<i32>>,
    timeout: Duration,
    print_note: fn(&str),
    /// Whether the user has been told about a wait that has not ended yet.
    is_waiting: bool,
}

impl LeaderMonitor {
    /// Creates a monitor that lets a leader be unavailable for `timeout`.
    pub(super) fn new(
        consumer: Consumer,
        topic: &str,
        timeout: Duration,
        print_note: fn(&str),
    ) -> Self {
        let leaders = consumer.fetch_leaders(Instant::now() + timeout).unwrap_or_default();
        Self { consumer, topic: topic.into(), leaders, timeout, print_note, is_waiting: false }
    }

    pub(super) fn consumer(&self) -> &Consumer {
        &self.consumer
    }

    pub(super) fn consumer_mut(&mut self) -> &mut Consumer {
        &mut self.consumer
    }

    /// Returns whether the last [`probe`](Self::probe) got no response.
    pub(super) fn is_waiting(&self) -> bool {
        self.is_waiting
    }

    /// Returns how long a reader should wait before it calls [`probe`](Self::probe).
    pub(super) fn probe_delay(&self) -> Duration {
        PROBE_DELAY.min(self.timeout / 2)
    }

    /// Calls `request`, which needs all leaders, with its deadline. If it does not succeed quickly,
    /// waits until each leader responds, and calls it once more.
    pub(super) fn request<T>(
        &mut self,
        request: impl Fn(&Consumer, Instant) -> Result<T, String>,
    ) -> Result<T, String> {
        let start = Instant::now();
        if let Ok(response) = request(&self.consumer, start + self.probe_delay()) {
            return Ok(response);
        }

        let mut first_partitions = BTreeMap::new();
        for (partition, leader) in (0..).zip(&self.leaders) {
            first_partitions.entry(*leader).or_insert(partition);
        }
        for partition in first_partitions.into_values() {
            let with_partition = |error| format!("partition {partition}: {error}");
            while self.probe(partition, start.elapsed()).map_err(with_partition)?.is_none() {}
        }
        request(&self.consumer, Instant::now() + self.timeout)
    }

    /// Asks the leader of a partition for which a reader has already `waited`. Returns its end
    /// offset, or `None` if the leader is unavailable and the timeout has not passed.
    pub(super) fn probe(
        &mut self,
        partition: i32,
        waited: Duration,
    ) -> Result<Option<i64>, String> {
        let remaining = self.timeout.saturating_sub(waited);
        let wait = waited.min(MAX_PROBE_TIMEOUT).min(remaining).max(self.probe_delay());
        let error = match self.consumer.fetch_end_offset(partition, Instant::now() + wait) {
            Ok(end) => {
                self.is_waiting = false;
                return Ok(Some(end));
            }
            Err(RequestError::Fatal(error)) => return Err(error),
            Err(RequestError::Timeout(error)) => error,
        };

        let leader = describe_leader(&self.leaders, partition);
        if wait >= remaining {
            let timeout = timeout_message(self.timeout);
            return Err(format!("{timeout}: {error} ({leader}). To wait longer, raise --timeout"));
        }
        if !self.is_waiting {
            self.is_waiting = true;
            (self.print_note)(&waiting_note(&self.topic, partition, &self.leaders, self.timeout));
        }
        // This also makes librdkafka send the next request to the new leader.
        if let Ok(leaders) = self.consumer.fetch_leaders(Instant::now() + METADATA_TIMEOUT) {
            self.leaders = leaders;
        }
        Ok(None)
    }
}

/// Returns the note that a reader waits for a partition. `leaders` has each partition's broker id.
pub(super) fn waiting_note(
    topic: &str,
    partition: i32,
    leaders: &[Option<i32>],
    timeout: Duration,
) -> String {
    let (leader, seconds) = (describe_leader(leaders, partition), timeout.as_secs());
    format!("{topic}: waiting for partition {partition} ({leader}), for up to {seconds} s")
}

fn describe_leader(leaders: &[Option<i32>], partition: i32) -> String {
    match usize::try_from(partition).ok().and_then(|index| leaders.get(index)) {
        Some(Some(broker)) => format!("last leader: broker {broker}"),
        _ => "no leader".into(),
    }
}
