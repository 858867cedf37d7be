//! One live topic that is followed: where its reading is, and whether it works.

use std::ops::ControlFlow;
use std::rc::Rc;
use std::time::Duration;

use copartition::PartitionCount;
use copartition_analysis::records::Batch;

use super::connection::UNKNOWN_TOPIC_MESSAGE;
use super::consumer::{Client, Consumer, ConsumerEvent, EARLIEST_OFFSET};
use super::reader::push_message;
use super::topic_description::TopicDescription;

/// One of the topics of [`TopicFollower`](super::TopicFollower).
pub struct FollowedTopic {
    name: String,
    /// Whether the user named it, and no pattern.
    is_named: bool,
    count: PartitionCount,
    id: Option<[i64; 2]>,
    /// `None` until it is started.
    consumer: Option<Consumer>,
    /// Empty until it is known where to start.
    partitions: Vec<Partition>,
    /// Why the last check did not describe it.
    undescribed: Option<String>,
    /// Whether that was the cluster's answer about this topic, which librdkafka remembers for minutes.
    was_refused: bool,
    was_deleted: bool,
    without_leader: Option<i32>,
    /// Whether its leaders did not tell their ends.
    is_silent: bool,
    has_unchecked_records: bool,
    is_recreated: bool,
}

#[derive(Clone, Default)]
struct Partition {
    /// The offset to read next; `None` for the partition's start.
    next: Option<i64>,
    /// Records before this offset are read only to learn from them.
    first: i64,
    /// Its end, as its leader last told it.
    end: i64,
    /// Whether a fetch has returned records or the partition's end. Nothing else proves that it is read.
    is_read: bool,
    /// Why the last fetch failed. librdkafka tells a missing ACL only once.
    failed: Option<String>,
}

impl FollowedTopic {
    /// Makes a topic that waits for [`set_start_offsets`](Self::set_start_offsets).
    pub(super) fn new(name: String, count: PartitionCount, is_named: bool) -> Self {
        Self {
            name,
            is_named,
            count,
            id: None,
            consumer: None,
            partitions: Vec::new(),
            undescribed: None,
            was_refused: false,
            was_deleted: false,
            without_leader: None,
            is_silent: false,
            has_unchecked_records: false,
            is_recreated: false,
        }
    }

    /// Returns the topic's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the partition count that was last seen.
    pub fn partition_count(&self) -> PartitionCount {
        self.count
    }

    /// Replaces the records of `batch` with those that have arrived, perhaps none, and those of `earlier`
    /// with the ones from before the start. Never waits.
    pub fn read(&mut self, batch: &mut Batch, earlier: &mut Batch) {
        batch.clear();
        earlier.clear();
        let Self { consumer: Some(consumer), partitions, .. } = self else { return };
        consumer.poll(Duration::ZERO, |event| {
            let (number, next) = match &event {
                ConsumerEvent::Message(message) => (message.partition, message.offset + 1),
                ConsumerEvent::PartitionEnd { partition, offset } => (*partition, *offset),
                ConsumerEvent::Failed { partition, .. } => (*partition, 0),
            };
            let partition = usize::try_from(number).ok().and_then(|at| partitions.get_mut(at));
            let Some(partition) = partition else { return ControlFlow::Continue(()) };
            match event {
                ConsumerEvent::Failed { error: why, .. } => {
                    partition.failed = Some(why);
                    return ControlFlow::Continue(());
                }
                ConsumerEvent::Message(it) if it.offset < partition.first => {
                    push_message(&it, None, earlier)
                }
                ConsumerEvent::Message(it) => push_message(&it, None, batch),
                ConsumerEvent::PartitionEnd { .. } => {}
            }
            // If the log is shortened later, its new records are not earlier ones.
            let first = if next < partition.first { partition.first } else { 0 };
            *partition =
                Partition { next: Some(next), first, is_read: true, failed: None, ..*partition };
            match batch.is_full() || earlier.is_full() {
                true => ControlFlow::Break(()),
                false => ControlFlow::Continue(()),
            }
        });
        self.has_unchecked_records |= !batch.is_empty();
    }

    /// Returns whether records from before the start are still to come.
    pub fn has_warm_up_records(&self) -> bool {
        self.partitions.iter().any(|partition| partition.first > partition.next.unwrap_or(0))
    }

    /// Returns whether the last check has shown of which topic, with how many partitions, the records are
    /// that were read before it. Until then they cannot be judged.
    pub fn is_checked(&self) -> bool {
        !self.has_unchecked_records
    }

    /// Returns once that the topic was deleted and created again. Reading then starts at its beginning, so
    /// that the records since the last successful check come again.
    pub fn take_recreated(&mut self) -> bool {
        std::mem::take(&mut self.is_recreated)
    }

    /// Returns whether every partition is read; `None` if the topic only matched a pattern, and is deleted.
    pub fn is_readable(&self) -> Option<bool> {
        let is_read = self.consumer.is_some() && self.partitions.iter().all(|it| it.is_read);
        (self.is_named || !self.was_deleted).then(|| is_read && self.read_error().is_none())
    }

    /// Returns why the topic, or a part of it, cannot be read now. It is tried again.
    pub fn read_error(&self) -> Option<String> {
        let mut partitions = (0..).zip(&self.partitions);
        let failed =
            |(at, it): (u32, &Partition)| Some(format!("partition {at}: {}", it.failed.as_ref()?));
        (self.undescribed.clone())
            .or_else(|| self.without_leader.map(|at| format!("partition {at} has no leader")))
            .or_else(|| self.is_silent.then(|| "a leader does not tell its offsets".into()))
            .or_else(|| partitions.find_map(failed))
    }

    /// Returns how many offsets are written and not read yet; `None` if the cluster does not tell.
    pub fn lag(&self) -> Option<u64> {
        let consumer =
            self.consumer.as_ref().filter(|_| self.has_all_leaders() && !self.is_silent)?;
        let of = |(at, partition): (i32, &Partition)| {
            let end = consumer.cached_end_offset(at).unwrap_or(0).max(partition.end);
            u64::try_from(end - partition.next.unwrap_or(0).max(partition.first)).unwrap_or(0)
        };
        Some((0..).zip(&self.partitions).map(of).sum())
    }

    /// Whether each partition had a leader at the last check.
    pub(super) fn has_all_leaders(&self) -> bool {
        self.undescribed.is_none() && self.without_leader.is_none()
    }

    pub(super) fn has_start_offsets(&self) -> bool {
        !self.partitions.is_empty()
    }

    /// Notes that no broker has answered.
    pub(super) fn set_request_error(&mut self, why: &str) {
        self.undescribed = Some(why.into());
    }

    /// Takes the cluster's answer, and returns whether a client that has read the topic is outdated.
    pub(super) fn apply_description(&mut self, answer: Result<TopicDescription, String>) -> bool {
        let TopicDescription { id, partition_count: count, leaderless_partition: without_leader } =
            match answer {
                Ok(description) => description,
                Err(why) => {
                    if why == UNKNOWN_TOPIC_MESSAGE {
                        // The client must not go on in a new topic of this name.
                        (self.was_deleted, self.consumer) = (true, None);
                        self.has_unchecked_records = false;
                    }
                    (self.undescribed, self.was_refused) = (Some(why), true);
                    return false;
                }
            };
        let is_other = match (self.id, id) {
            (Some(before), Some(id)) => before != id,
            _ => self.was_deleted || count.get() < self.count.get(),
        };
        let has_grown = count.get() > self.count.get();
        let is_outdated = is_other || self.has_start_offsets() && (has_grown || self.was_refused);
        // A smaller count of the same topic is from a broker with older metadata.
        if is_other || has_grown {
            self.count = count;
        }
        if is_other {
            (self.is_recreated, self.consumer) = (true, None);
            self.partitions.clear();
        }
        if is_other || self.has_start_offsets() {
            self.start_new_partitions_at_beginning();
        }
        (self.id, self.without_leader) = (id.or(self.id), without_leader);
        (self.undescribed, self.was_refused, self.was_deleted) = (None, false, false);
        self.has_unchecked_records = false;
        is_outdated
    }

    /// Lets the partitions that have no place yet start at their beginning.
    pub(super) fn start_new_partitions_at_beginning(&mut self) {
        self.partitions.resize(self.count.get() as usize, Partition::default());
    }

    /// Sets where each partition starts. About `earlier` records before that are read too.
    pub(super) fn set_start_offsets(&mut self, starts: impl Iterator<Item = i64>, earlier: u32) {
        let earlier = i64::from(earlier.div_ceil(self.count.get()));
        let partition = |first: i64| Partition {
            next: Some((first - earlier).max(0)),
            first,
            ..Partition::default()
        };
        self.partitions = starts.map(partition).collect();
    }

    /// Takes the ends of the partitions; `None` if their leaders have not answered.
    pub(super) fn set_end_offsets(&mut self, ends: Option<&[Option<i64>]>) {
        self.is_silent = ends.is_none();
        for (partition, end) in self.partitions.iter_mut().zip(ends.unwrap_or_default()) {
            partition.end = end.unwrap_or(0);
        }
    }

    /// Stops fetching. What is fetched and not read yet comes again after [`start`](Self::start).
    pub(super) fn stop(&mut self) {
        self.consumer = None;
    }

    /// Starts to fetch if it does not yet. Partitions that have failed start again, since only then a
    /// fetch without records tells that it works.
    pub(super) fn start(&mut self, client: &Rc<Client>) {
        let is_new = self.consumer.is_none();
        if is_new && self.has_start_offsets() && !self.was_deleted {
            let made = Consumer::new(client, &self.name);
            self.consumer = made.map_err(|why| self.undescribed = Some(why)).ok();
        }
        let Some(consumer) = &mut self.consumer else { return };
        for (at, partition) in (0..).zip(&mut self.partitions) {
            if is_new || partition.failed.is_some() {
                consumer.stop_partition(at);
                let failed =
                    consumer.start_partition(at, partition.next.unwrap_or(EARLIEST_OFFSET)).err();
                partition.failed = failed.or(partition.failed.take());
            }
        }
    }
}
