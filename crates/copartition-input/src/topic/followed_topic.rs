//! [`FollowedTopic`], the state of one topic of a [`TopicFollower`](super::TopicFollower): the
//! position in each partition, and the errors that currently prevent reading.
//!
//! The follower sends the requests, and passes their results to the `pub(super)` methods. *Warm-up
//! records* are records from before the requested start. They are read only so that the caller can
//! learn how the topic is partitioned.

use std::ops::{ControlFlow, Range};
use std::rc::Rc;
use std::time::Duration;

use copartition::PartitionCount;
use copartition_analysis::TopicSettings;
use copartition_analysis::records::Batch;

use super::client::Client;
use super::connection::UNKNOWN_TOPIC_MESSAGE;
use super::consumer::{Consumer, ConsumerEvent, EARLIEST_OFFSET};
use super::fetch_size::{FetchSize, MIN_OFFSETS_FOR_TRIAL};
use super::offset_range::offset_count;
use super::reader::MAX_CONFIG_TIMEOUT;
use super::reader::push_message;
use super::topic_description::TopicDescription;

/// One of the topics that a [`TopicFollower`](super::TopicFollower) follows.
pub struct FollowedTopic {
    name: String,
    /// Whether the user gave the topic's exact name, as opposed to a pattern that matches it.
    is_named: bool,
    partition_count: PartitionCount,
    /// The topic's UUID, which changes when the topic is recreated. `None` if it is unknown.
    id: Option<[i64; 2]>,
    /// `None` while the topic is not being fetched.
    consumer: Option<Consumer>,
    /// One entry per partition. Empty until the start offsets are known.
    partitions: Vec<PartitionState>,
    /// The error of the latest attempt to describe the topic or to create its consumer.
    describe_error: Option<String>,
    /// Whether the cluster has returned an error for this topic since its last description.
    /// librdkafka caches such errors for minutes, so reading can resume only with a new client.
    had_topic_error: bool,
    was_deleted: bool,
    leaderless_partition: Option<i32>,
    /// Whether the latest request for the end offsets failed.
    has_offsets_error: bool,
    /// Whether records were read since the last description. See [`is_checked`](Self::is_checked).
    has_unchecked_records: bool,
    is_recreated: bool,
    /// The fetch size with which this topic's records fit in memory, or `None` before its trial
    /// fetch.
    fetch_size: Option<FetchSize>,
}

/// The reading position and the fetch status of one partition.
#[derive(Clone, Default)]
struct PartitionState {
    /// The offset to read next, or `None` for the partition's beginning.
    next_offset: Option<i64>,
    /// Records before this offset are warm-up records. It is reset to 0 once it has been reached.
    warm_up_end: i64,
    /// The end offset that the leader last returned.
    end: i64,
    /// Whether a fetch has returned a record or the partition's end. Nothing else proves that the
    /// partition is readable.
    has_fetched: bool,
    /// The latest fetch error. It is kept until a fetch succeeds, because librdkafka reports a
    /// missing ACL only once.
    fetch_error: Option<String>,
}

impl FollowedTopic {
    /// Creates a topic that cannot be started until it has start offsets.
    pub(super) fn new(name: String, partition_count: PartitionCount, is_named: bool) -> Self {
        Self {
            name,
            is_named,
            partition_count,
            id: None,
            consumer: None,
            partitions: Vec::new(),
            describe_error: None,
            had_topic_error: false,
            was_deleted: false,
            leaderless_partition: None,
            has_offsets_error: false,
            has_unchecked_records: false,
            is_recreated: false,
            fetch_size: None,
        }
    }

    /// Returns the topic's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the partition count that was last seen.
    pub fn partition_count(&self) -> PartitionCount {
        self.partition_count
    }

    /// Asks the broker for the topic's settings. Those that the user may not read are left out.
    pub fn fetch_settings(&self) -> TopicSettings {
        self.consumer
            .as_ref()
            .map(|consumer| consumer.fetch_settings(MAX_CONFIG_TIMEOUT))
            .unwrap_or_default()
    }

    /// Replaces the contents of `batch` with the records that have arrived, if any. Warm-up
    /// records, which are from before the requested start, go to `warm_up_batch` instead. Never
    /// blocks.
    pub fn read(&mut self, batch: &mut Batch, warm_up_batch: &mut Batch) {
        batch.clear();
        warm_up_batch.clear();
        let Self { consumer: Some(consumer), partitions, .. } = self else { return };

        consumer.poll(Duration::ZERO, |event| {
            let (partition_id, next_offset) = match &event {
                ConsumerEvent::Message(message) => (message.partition, message.offset + 1),
                ConsumerEvent::PartitionEnd { partition, offset } => (*partition, *offset),
                // The offset of a failure is not used.
                ConsumerEvent::Failed { partition, .. } => (*partition, 0),
            };
            let partition =
                usize::try_from(partition_id).ok().and_then(|index| partitions.get_mut(index));
            let Some(partition) = partition else { return ControlFlow::Continue(()) };
            match event {
                ConsumerEvent::Failed { error, .. } => {
                    partition.fetch_error = Some(error);
                    return ControlFlow::Continue(());
                }
                // Followed records are not grouped, so their label is `None`.
                ConsumerEvent::Message(message) if message.offset < partition.warm_up_end => {
                    push_message(&message, None, warm_up_batch)
                }
                ConsumerEvent::Message(message) => push_message(&message, None, batch),
                ConsumerEvent::PartitionEnd { .. } => {}
            }

            // Reset the boundary once it is reached. If the log is truncated later, new records at
            // lower offsets must not count as warm-up records.
            if next_offset >= partition.warm_up_end {
                partition.warm_up_end = 0;
            }
            partition.next_offset = Some(next_offset);
            partition.has_fetched = true;
            partition.fetch_error = None;

            if batch.is_full() || warm_up_batch.is_full() {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        });
        self.has_unchecked_records |= !batch.is_empty();
    }

    /// Returns whether any partition has warm-up records left to read.
    pub fn has_warm_up_records(&self) -> bool {
        self.partitions
            .iter()
            .any(|partition| partition.warm_up_end > partition.next_offset.unwrap_or(0))
    }

    /// Returns whether a refresh has confirmed the topic's identity and partition count since
    /// records were last read. Warm-up records do not count, and a refresh that finds the topic
    /// deleted also counts as a check.
    ///
    /// Until then the records cannot be judged: partitions may just have been added, or the topic
    /// may have been recreated.
    pub fn is_checked(&self) -> bool {
        !self.has_unchecked_records
    }

    /// Returns whether the topic was deleted and recreated, and clears that flag. Reading restarts
    /// at the new topic's beginning, so the records since the last successful refresh come again.
    pub fn take_recreated(&mut self) -> bool {
        std::mem::take(&mut self.is_recreated)
    }

    /// Returns whether every partition is being read without an error. Returns `None` for a deleted
    /// topic that only matched a pattern, since the user does not expect that topic to exist.
    pub fn is_readable(&self) -> Option<bool> {
        if self.was_deleted && !self.is_named {
            return None;
        }
        let is_fetching = self.consumer.is_some()
            && self.partitions.iter().all(|partition| partition.has_fetched);
        Some(is_fetching && self.read_error().is_none())
    }

    /// Returns why the topic or one of its partitions cannot be read now. Each refresh retries.
    pub fn read_error(&self) -> Option<String> {
        if let Some(error) = &self.describe_error {
            return Some(error.clone());
        }
        if let Some(partition) = self.leaderless_partition {
            return Some(format!("partition {partition} has no leader"));
        }
        if self.has_offsets_error {
            return Some("cannot fetch the end offsets from a partition leader".into());
        }
        self.partitions.iter().enumerate().find_map(|(partition_id, partition)| {
            let error = partition.fetch_error.as_ref()?;
            Some(format!("partition {partition_id}: {error}"))
        })
    }

    /// Returns how many offsets are written but not read yet, in all partitions and without
    /// warm-up records. Returns `None` if the end offsets are unknown or the topic is not started.
    pub fn lag(&self) -> Option<u64> {
        let consumer = self.consumer.as_ref()?;
        if !self.has_all_leaders() || self.has_offsets_error {
            return None;
        }
        let partition_lag = |(partition_id, partition): (i32, &PartitionState)| {
            // Either the latest fetch or the latest refresh may have seen the newer end.
            let end = consumer.cached_end_offset(partition_id).unwrap_or(0).max(partition.end);
            let position = partition.next_offset.unwrap_or(0).max(partition.warm_up_end);
            u64::try_from(end - position).unwrap_or(0)
        };
        Some((0..).zip(&self.partitions).map(partition_lag).sum())
    }

    /// Returns whether the latest description succeeded and showed a leader for every partition.
    pub(super) fn has_all_leaders(&self) -> bool {
        self.describe_error.is_none() && self.leaderless_partition.is_none()
    }

    pub(super) fn has_start_offsets(&self) -> bool {
        !self.partitions.is_empty()
    }

    /// Records that no broker responded to the request for the topic's description.
    pub(super) fn set_request_error(&mut self, error: &str) {
        self.describe_error = Some(error.into());
    }

    /// Updates the topic from the cluster's description of it, or from the cluster's error for it.
    ///
    /// Returns whether the fetching client must be replaced, because what it has cached about the
    /// topic is outdated.
    pub(super) fn apply_description(
        &mut self,
        description: Result<TopicDescription, String>,
    ) -> bool {
        let TopicDescription { id, partition_count, leaderless_partition } = match description {
            Ok(description) => description,
            Err(error) => {
                self.set_topic_error(error);
                return false;
            }
        };

        let is_recreated = match (self.id, id) {
            (Some(old_id), Some(new_id)) => old_id != new_id,
            // Without ids, fewer partitions reveal a new topic, since Kafka cannot remove any.
            _ => self.was_deleted || partition_count.get() < self.partition_count.get(),
        };
        let has_grown = partition_count.get() > self.partition_count.get();
        let needs_new_client =
            is_recreated || (self.has_start_offsets() && (has_grown || self.had_topic_error));

        // A smaller count with the same id comes from a broker with stale metadata, and is ignored.
        if is_recreated || has_grown {
            self.partition_count = partition_count;
        }
        if is_recreated {
            self.is_recreated = true;
            self.consumer = None;
            self.partitions.clear();
        }
        if is_recreated || self.has_start_offsets() {
            self.start_new_partitions_at_beginning();
        }

        self.id = id.or(self.id);
        self.leaderless_partition = leaderless_partition;
        self.describe_error = None;
        self.had_topic_error = false;
        self.was_deleted = false;
        self.has_unchecked_records = false;
        needs_new_client
    }

    /// Records an error that the cluster has returned instead of the topic's description.
    fn set_topic_error(&mut self, error: String) {
        if error == UNKNOWN_TOPIC_MESSAGE {
            self.was_deleted = true;
            // The consumer must not continue at its old offsets in a new topic of the same name.
            self.consumer = None;
            self.has_unchecked_records = false;
        }
        self.describe_error = Some(error);
        self.had_topic_error = true;
    }

    /// Makes every partition that has no position yet start at its beginning.
    pub(super) fn start_new_partitions_at_beginning(&mut self) {
        self.partitions.resize(self.partition_count.get() as usize, PartitionState::default());
    }

    /// Sets each partition's start offset. Reading begins earlier, by about `warm_up_records`
    /// offsets for all partitions together.
    pub(super) fn set_start_offsets(
        &mut self,
        starts: impl Iterator<Item = i64>,
        warm_up_records: u32,
    ) {
        let warm_up_per_partition = i64::from(warm_up_records.div_ceil(self.partition_count.get()));
        let new_partition = |start: i64| PartitionState {
            next_offset: Some((start - warm_up_per_partition).max(0)),
            warm_up_end: start,
            ..PartitionState::default()
        };
        self.partitions = starts.map(new_partition).collect();
    }

    /// Stores each partition's end offset. `None` records that the request for them failed.
    pub(super) fn set_end_offsets(&mut self, ends: Option<&[Option<i64>]>) {
        self.has_offsets_error = ends.is_none();
        for (partition, end) in self.partitions.iter_mut().zip(ends.unwrap_or_default()) {
            partition.end = end.unwrap_or(0);
        }
    }

    /// Returns the number of unread offsets, if they are enough to need a trial fetch and the topic
    /// has not had one.
    pub(super) fn unmeasured_backlog(&self) -> Option<u64> {
        let backlog = self.unread_ranges().iter().map(offset_count).fold(0, u64::saturating_add);
        let needs_trial = backlog >= MIN_OFFSETS_FOR_TRIAL && self.fetch_size.is_none();
        (needs_trial && self.has_all_leaders()).then_some(backlog)
    }

    /// Makes the trial fetch with `client`. Returns and remembers `size`, or a smaller one if this
    /// topic's records need that.
    pub(super) fn fit_fetch_size(&mut self, size: FetchSize, client: &Rc<Client>) -> FetchSize {
        let fitted_size = match Consumer::new(client, &self.name) {
            Ok(mut consumer) => size.fit_to_topic(&mut consumer, &self.unread_ranges()),
            Err(_) => size,
        };
        self.fetch_size = Some(fitted_size);
        fitted_size
    }

    /// Returns the result of [`fit_fetch_size`](Self::fit_fetch_size), if that was called.
    pub(super) fn fetch_size(&self) -> Option<FetchSize> {
        self.fetch_size
    }

    fn unread_ranges(&self) -> Vec<Range<i64>> {
        let unread = |partition: &PartitionState| partition.next_offset.unwrap_or(0)..partition.end;
        self.partitions.iter().map(unread).collect()
    }

    /// Stops fetching. Queued records are discarded, and fetched again after
    /// [`start`](Self::start).
    pub(super) fn stop(&mut self) {
        self.consumer = None;
    }

    /// Starts fetching, unless the topic is deleted or has no start offsets yet.
    ///
    /// If the topic is already started, this restarts the partitions that have failed. Only after
    /// a restart does librdkafka report the end of an idle partition, which shows that it works.
    pub(super) fn start(&mut self, client: &Rc<Client>) {
        let is_new = self.consumer.is_none();
        if is_new && self.has_start_offsets() && !self.was_deleted {
            match Consumer::new(client, &self.name) {
                Ok(consumer) => self.consumer = Some(consumer),
                Err(error) => self.describe_error = Some(error),
            }
        }

        let Some(consumer) = &mut self.consumer else { return };
        for (partition_id, partition) in (0..).zip(&mut self.partitions) {
            if is_new || partition.fetch_error.is_some() {
                consumer.stop_partition(partition_id);
                let offset = partition.next_offset.unwrap_or(EARLIEST_OFFSET);
                if let Err(error) = consumer.start_partition(partition_id, offset) {
                    partition.fetch_error = Some(error);
                }
            }
        }
    }
}
