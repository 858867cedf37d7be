//! [`MultiTopicSampler`], which reads a sample of each of many topics over shared connections.
//!
//! Each topic moves through these queues, which are fields of the sampler:
//!
//! 1. `needs_offsets`: its offsets are requested, together with those of other topics if possible.
//! 2. `blocked`: only if it has open transactions, it waits a few seconds for them to end.
//! 3. `ready`: it waits until there is capacity to read it.
//! 4. `active`: a [`TopicSampler`] reads it. The iterator returns the finished sample.
//!
//! After an error in any step, the topic moves to `failed`, and the iterator returns the error. A
//! *group* in this file is a set of topics that share one request, and not a consumer group. A
//! partition's *readable range* runs from its first offset (or from `since`) to its end, which is
//! before any open transaction unless uncommitted records are read.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use copartition_analysis::Error;
use copartition_login::{ClientConfig, Properties};

use super::client::Client;
use super::connection::{FORCED_PROPERTIES, bootstrap_servers, build_client_config};
use super::consumer::{Consumer, EARLIEST_OFFSET, LATEST_OFFSET};
use super::leader_monitor::{LeaderMonitor, waiting_note};
use super::sample::{PendingTopic, TopicSample, TopicSampler};
use super::topic_filter::TopicFilter;
use super::transactions::{HighWatermarks, POLL_INTERVAL};

/// The arguments of [`MultiTopicSampler::open`]: which topics to sample, and how much of each.
pub struct SampleRequest {
    /// Topic names, or regular expressions that must match a whole name. Empty for all topics.
    pub topics: Vec<String>,
    /// Names or regular expressions of the topics to leave out.
    pub excluded: Vec<String>,
    /// The client's configuration, at least `bootstrap.servers`.
    pub properties: Properties,
    /// The maximum number of records to read from each topic.
    pub max_records: u64,
    /// The time of the first records to read, in milliseconds since 1970.
    pub since: Option<i64>,
    /// How long a broker may take to respond.
    pub timeout: Duration,
    /// Tells the user what the sampler is waiting for.
    pub print_note: fn(&str),
}

/// A topic that could not be read.
pub struct FailedTopic {
    /// The topic's name.
    pub name: String,
    /// The reason, in one line.
    pub error: String,
}

/// An iterator over a sample of each topic. Several topics are fetched concurrently, and the
/// samples are returned in the order in which they finish.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing.
pub struct MultiTopicSampler<'a> {
    client: Rc<Client>,
    client_config: ClientConfig,
    /// How many partitions the current client has handled. See [`PARTITIONS_PER_CLIENT`].
    partitions_on_client: usize,
    servers: String,
    ignored_properties: Vec<String>,
    max_records: u64,
    since: Option<i64>,
    timeout: Duration,
    print_note: fn(&str),
    stopped: &'a AtomicBool,
    /// The topics whose offsets are not known yet, with their partition counts. The count is
    /// `None` if the cluster lists the topic with an error, or not at all.
    needs_offsets: VecDeque<(String, Option<i32>)>,
    /// How many topics at the front of `needs_offsets` must be requested one by one, because the
    /// request for all of them failed.
    separate_requests_left: usize,
    /// The topics whose open transactions may still end in time. Other topics are read meanwhile.
    blocked: VecDeque<PendingTopic>,
    /// When the offsets of the blocked topics are requested again.
    next_poll: Instant,
    /// The topics that can be read as soon as there is capacity.
    ready: VecDeque<PendingTopic>,
    /// The topics that are being read.
    active: Vec<TopicSampler>,
    /// The errors that the iterator has not returned yet.
    failed: VecDeque<FailedTopic>,
}

/// The properties that the sampler forces in addition to [`FORCED_PROPERTIES`].
const SAMPLER_PROPERTIES: [(&str, &str); 2] = [
    ("enable.partition.eof", "true"),
    // Kafka may delete the oldest records just before they are read.
    ("auto.offset.reset", "earliest"),
];

/// Defaults for short reads of many partitions.
const FETCH_DEFAULTS: [(&str, &str); 5] = [
    // A broker handles one fetch at a time. While it waits for new records in a partition that is
    // at its end, the next topic cannot be fetched.
    ("fetch.wait.max.ms", "5"),
    // A trial fetch for each topic would take longer than many samples. One partition's fetch
    // of this size stays under 300 MB even if it expands 5,000 times.
    ("fetch.message.max.bytes", "40960"),
    ("fetch.max.bytes", "2097152"),
    // Each topic has a queue of its own.
    ("queued.min.messages", "1000"),
    ("queued.max.messages.kbytes", "1024"),
];

/// The maximum number of topics that are read concurrently.
const MAX_ACTIVE_TOPICS: usize = 32;

/// No further topic is started while the active topics plan to read this many records in total.
/// This limits memory, since a sample is kept until it is complete.
const MAX_ACTIVE_RECORDS: u64 = 100_000;

/// No further topic is added to a request for offsets once it has this many partitions.
const PARTITIONS_PER_REQUEST: i32 = 256;

/// The client is replaced after it has handled this many partitions. librdkafka keeps every
/// partition that it has read, and scans all of them for each request.
const PARTITIONS_PER_CLIENT: usize = 1024;

/// The longest timeout of a request about a group of topics, or for a cleanup policy. It is short
/// because one topic without a leader holds up its whole group.
const MAX_GROUP_TIMEOUT: Duration = Duration::from_secs(3);

/// How long a round over the active topics waits for a record if none has arrived.
const IDLE_WAIT: Duration = Duration::from_millis(2);

/// A silent topic is checked twice per timeout, and fails at this check. One timeout is not enough,
/// because a failover takes as long, and librdkafka skips aborted records without any event.
const MAX_SILENT_CHECKS: u32 = 6;

impl<'a> MultiTopicSampler<'a> {
    /// Connects, and lists the topics. Once `stopped` is set, the iterator returns all remaining
    /// topics as failed.
    ///
    /// # Errors
    ///
    /// Fails for invalid properties or patterns, rejected credentials, and if no broker responds in
    /// time.
    pub fn open(request: SampleRequest, stopped: &'a AtomicBool) -> Result<Self, Error> {
        let SampleRequest { topics, excluded, properties, max_records, since, timeout, print_note } =
            request;
        let (included, excluded) = (TopicFilter::parse(topics)?, TopicFilter::parse(excluded)?);
        let servers = bootstrap_servers(&properties)?;
        let client_config = build_client_config(
            &properties,
            &FETCH_DEFAULTS.map(|(name, value)| (name, value.into())),
        )?;
        let (client, ignored_properties) = connect(&client_config).map_err(Error::new)?;

        let listed = client.list_topics(Instant::now() + timeout);
        let listed =
            listed.map_err(|error| Error::in_source(&servers, error.into_message(timeout)))?;
        let listed =
            listed.into_iter().filter(|(name, _)| included.is_empty() || included.matches(name));
        // A cluster does not list topics that the user may not describe. Start with the literal
        // names, so that such a topic is reported with its error.
        let mut topics: BTreeMap<_, _> =
            included.literal_names().map(|name| (name.into(), None)).collect();
        topics.extend(listed);

        Ok(Self {
            client,
            client_config,
            partitions_on_client: 0,
            servers,
            ignored_properties,
            max_records,
            since,
            timeout,
            print_note,
            stopped,
            needs_offsets: topics.into_iter().filter(|(name, _)| !excluded.matches(name)).collect(),
            separate_requests_left: 0,
            blocked: VecDeque::new(),
            next_poll: Instant::now(),
            ready: VecDeque::new(),
            active: Vec::new(),
            failed: VecDeque::new(),
        })
    }

    /// Returns how many topics are still to be returned.
    pub fn remaining_topics(&self) -> usize {
        let not_started = self.needs_offsets.len() + self.blocked.len() + self.ready.len();
        not_started + self.active.len() + self.failed.len()
    }

    /// Returns the properties from files that were ignored because librdkafka does not support
    /// them.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored_properties
    }

    /// Starts reading more topics while there is capacity, and requests more offsets if no topic
    /// is ready.
    fn start_topics(&mut self) {
        let has_capacity = |active: &[TopicSampler]| {
            let records =
                active.iter().fold(0, |sum, topic| topic.planned_records.saturating_add(sum));
            active.len() < MAX_ACTIVE_TOPICS && records < MAX_ACTIVE_RECORDS
        };
        if self.ready.is_empty() && has_capacity(&self.active) {
            self.poll_blocked();
            self.fetch_group_offsets();
        }
        while has_capacity(&self.active)
            && let Some(topic) = self.ready.pop_front()
        {
            let name = topic.name.clone();
            let started = Consumer::new(&self.client, &name).and_then(|consumer| {
                TopicSampler::start(consumer, topic, self.max_records, self.since)
            });
            match started {
                Ok(sampler) => self.active.push(sampler),
                Err(error) => self.failed.push_back(FailedTopic { name, error }),
            }
        }
    }

    /// Requests the offsets and cleanup policies of the next group of topics in `needs_offsets`,
    /// and enqueues these topics.
    fn fetch_group_offsets(&mut self) {
        if self.needs_offsets.is_empty() {
            return;
        }
        if self.partitions_on_client >= PARTITIONS_PER_CLIENT
            && let Ok((client, _)) = connect(&self.client_config)
        {
            (self.client, self.partitions_on_client) = (client, 0);
        }

        let group = self.next_group();
        if group.is_empty() {
            return self.fetch_single_topic_offsets();
        }

        // `HighWatermarks` needs the watermarks to be requested before the readable ranges.
        let timeout = self.timeout.min(MAX_GROUP_TIMEOUT);
        let Ok(high_watermarks) = self.client.fetch_high_watermarks(&group, timeout) else {
            self.separate_requests_left = group.len();
            return;
        };
        let Some(readable_ranges) = self.fetch_readable_ranges(&group) else {
            self.separate_requests_left = group.len();
            return;
        };
        let names: Vec<&str> = group.iter().map(|(name, _)| *name).collect();
        let policies = self.client.fetch_cleanup_policies(&names, timeout);
        let policies = policies.unwrap_or_else(|| vec![None; group.len()]);

        for ((readable_ranges, high_watermarks), cleanup_policy) in
            readable_ranges.into_iter().zip(high_watermarks).zip(policies)
        {
            let Some((name, _)) = self.needs_offsets.pop_front() else { break };
            self.partitions_on_client += readable_ranges.len();
            let high_watermarks = HighWatermarks::new(high_watermarks);
            self.enqueue(PendingTopic { name, readable_ranges, high_watermarks, cleanup_policy });
        }
    }

    /// Returns the names and partition counts of the topics at the front of `needs_offsets` that
    /// can share a request. The result is empty if the first topic needs a request of its own.
    fn next_group(&self) -> Vec<(&str, i32)> {
        let mut group = Vec::new();
        if self.separate_requests_left > 0 {
            return group;
        }
        let mut total_partitions = 0;
        for (name, partition_count) in &self.needs_offsets {
            let Some(partition_count) = *partition_count else { break };
            group.push((name.as_str(), partition_count));
            total_partitions += partition_count;
            if total_partitions >= PARTITIONS_PER_REQUEST {
                break;
            }
        }
        group
    }

    /// Adds a topic to `blocked` if it should wait for open transactions, and otherwise to `ready`.
    fn enqueue(&mut self, topic: PendingTopic) {
        let ends = topic.readable_ranges.iter().map(|range| range.end);
        if topic.high_watermarks.should_wait(ends) {
            self.blocked.push_back(topic);
        } else {
            self.ready.push_back(topic);
        }
    }

    /// Updates the readable ranges of the next group of blocked topics, and enqueues them again.
    /// Before `next_poll`, it sleeps if there is no other work, and otherwise does nothing.
    fn poll_blocked(&mut self) {
        if self.blocked.is_empty() {
            return;
        }
        if self.needs_offsets.is_empty() && self.active.is_empty() {
            std::thread::sleep(self.next_poll.saturating_duration_since(Instant::now()));
        } else if Instant::now() < self.next_poll {
            return;
        }

        let (mut topics, mut partitions) = (Vec::new(), 0);
        while partitions < PARTITIONS_PER_REQUEST
            && let Some(topic) = self.blocked.pop_front()
        {
            partitions += topic.readable_ranges.len() as i32;
            topics.push(topic);
        }
        let group: Vec<_> =
            topics.iter().map(|topic| (&*topic.name, topic.readable_ranges.len() as i32)).collect();
        // If the request fails, the old ranges stay, so the transactions count as still open.
        let mut readable_ranges = self.fetch_readable_ranges(&group).into_iter().flatten();
        for topic in topics {
            self.enqueue(PendingTopic {
                readable_ranges: readable_ranges.next().unwrap_or(topic.readable_ranges),
                ..topic
            });
        }
        self.next_poll = Instant::now() + POLL_INTERVAL;
    }

    /// Returns the readable offset range of each partition of `topics`, or `None` if any partition
    /// fails.
    fn fetch_readable_ranges(&self, topics: &[(&str, i32)]) -> Option<Vec<Vec<Range<i64>>>> {
        let timeout = self.timeout.min(MAX_GROUP_TIMEOUT);
        let ends = self.client.fetch_offsets(topics, LATEST_OFFSET, timeout)?;
        let starts =
            self.client.fetch_offsets(topics, self.since.unwrap_or(EARLIEST_OFFSET), timeout)?;
        Some(
            starts
                .iter()
                .zip(&ends)
                .map(|(starts, ends)| to_readable_ranges(starts, ends))
                .collect(),
        )
    }

    /// Requests the offsets of only the first topic in `needs_offsets`, so that an error can be
    /// attributed to it. Moves the topic to `failed` in that case, and otherwise enqueues it.
    fn fetch_single_topic_offsets(&mut self) {
        let Some((name, _)) = self.needs_offsets.pop_front() else { return };
        self.separate_requests_left = self.separate_requests_left.saturating_sub(1);
        let topic = Consumer::new(&self.client, &name).and_then(|consumer| {
            let count = self.check_readable(&consumer)?;
            let mut monitor =
                LeaderMonitor::new(consumer, &name, self.max_silence(), self.print_note);
            let high_watermarks = monitor
                .request(|consumer, deadline| consumer.fetch_high_watermarks(count, deadline))?;
            let mut fetch_offsets = |time| {
                monitor.request(|consumer, deadline| consumer.fetch_offsets(count, time, deadline))
            };
            let ends = fetch_offsets(LATEST_OFFSET)?;
            let starts = fetch_offsets(self.since.unwrap_or(EARLIEST_OFFSET))?;
            Ok(PendingTopic {
                name: name.clone(),
                readable_ranges: to_readable_ranges(&starts, &ends),
                cleanup_policy: monitor
                    .consumer()
                    .fetch_cleanup_policy(self.timeout.min(MAX_GROUP_TIMEOUT)),
                high_watermarks: HighWatermarks::new(high_watermarks),
            })
        });
        match topic {
            Ok(topic) => {
                self.partitions_on_client += topic.readable_ranges.len();
                self.enqueue(topic);
            }
            Err(error) => self.failed.push_back(FailedTopic { name, error }),
        }
    }

    /// Checks that the topic exists and that each partition has a leader, and returns the partition
    /// count. If no broker responds, all remaining topics fail too, since each would take as long.
    fn check_readable(&mut self, topic: &Consumer) -> Result<i32, String> {
        let deadline = Instant::now() + self.timeout;
        let count = match topic.fetch_partition_count(deadline) {
            Ok(count) => count?,
            Err(error) => {
                let message = format!("{}: {}", self.servers, error.into_message(self.timeout));
                self.fail_remaining(&message);
                return Err(message);
            }
        };
        match topic.fetch_leaders(deadline)?.iter().position(Option::is_none) {
            Some(partition) => Err(format!("partition {partition} has no leader")),
            None => Ok(count),
        }
    }

    /// Returns how long the sampler waits for a topic's leaders or records.
    fn max_silence(&self) -> Duration {
        self.timeout / 2 * MAX_SILENT_CHECKS
    }

    /// Moves every unfinished topic to `failed`, with the same error.
    fn fail_remaining(&mut self, error: &str) {
        let active = self.active.drain(..).map(|topic| topic.name().to_owned());
        let ready = self.ready.drain(..).chain(self.blocked.drain(..)).map(|topic| topic.name);
        let names = active.chain(ready).chain(self.needs_offsets.drain(..).map(|(name, _)| name));
        self.failed.extend(names.map(|name| FailedTopic { name, error: error.into() }));
    }

    /// Polls each active topic once. If nothing has arrived for any of them, it also examines one
    /// topic that has been silent for half a timeout.
    fn poll_active(&mut self) {
        let mut is_idle = true;
        let mut topics_left = self.active.len();
        self.active.retain_mut(|topic| {
            topics_left -= 1;
            // Only the last topic of an idle round waits, which prevents a busy loop.
            let wait = if is_idle && topics_left == 0 { IDLE_WAIT } else { Duration::ZERO };
            match topic.poll(wait) {
                Ok(has_events) => {
                    is_idle &= !has_events;
                    true
                }
                Err(error) => {
                    is_idle = false;
                    self.failed.push_back(FailedTopic { name: topic.name().into(), error });
                    false
                }
            }
        });

        let is_silent = |topic: &TopicSampler| {
            !topic.is_done() && topic.last_activity.elapsed() >= self.timeout / 2
        };
        if is_idle && let Some(index) = self.active.iter().position(is_silent) {
            let topic = self.active.remove(index);
            self.handle_silent_topic(topic);
        }
    }

    /// Checks a topic from which nothing has arrived for half a timeout. The topic returns to
    /// `active` if it may only be slow, and otherwise fails.
    fn handle_silent_topic(&mut self, mut topic: TopicSampler) {
        topic.silent_checks += 1;
        let error = match self.check_readable(topic.consumer()) {
            Err(error) => error,
            Ok(_) if topic.silent_checks < MAX_SILENT_CHECKS => {
                if topic.silent_checks == 1
                    && let Some(partition) = topic.first_unfinished_partition()
                    && let Ok(leaders) =
                        topic.consumer().fetch_leaders(Instant::now() + self.timeout)
                {
                    (self.print_note)(&waiting_note(
                        topic.name(),
                        partition,
                        &leaders,
                        self.max_silence(),
                    ));
                }
                topic.last_activity = Instant::now();
                return self.active.push(topic);
            }
            Ok(_) => {
                format!(
                    "no record arrived for {} s. To wait longer, raise --timeout",
                    self.max_silence().as_secs()
                )
            }
        };
        self.failed.push_back(FailedTopic { name: topic.name().into(), error });
    }
}

impl Iterator for MultiTopicSampler<'_> {
    type Item = Result<TopicSample, FailedTopic>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.remaining_topics() > 0 {
            if self.stopped.load(Ordering::Relaxed) {
                self.fail_remaining("the scan was stopped");
            }
            if let Some(failed) = self.failed.pop_front() {
                return Some(Err(failed));
            }
            self.start_topics();
            if let Some(index) = self.active.iter().position(TopicSampler::is_done) {
                return Some(Ok(self.active.remove(index).finish()));
            }
            self.poll_active();
        }
        None
    }
}

/// Creates a client, and returns it with the properties that it has ignored.
fn connect(client_config: &ClientConfig) -> Result<(Rc<Client>, Vec<String>), String> {
    let forced_properties: Vec<_> =
        FORCED_PROPERTIES.into_iter().chain(SAMPLER_PROPERTIES).collect();
    Client::new(client_config, &forced_properties)
}

/// Combines each partition's start and end offsets into a range. The range is empty if the start is
/// `None`, which means that no record is as late as the requested time.
///
/// `ends` must have been requested before `starts`. A broker's search by time does not see past an
/// open transaction. In the other order, the records of a transaction that ends between the two
/// requests would be left out unnoticed.
fn to_readable_ranges(starts: &[Option<i64>], ends: &[Option<i64>]) -> Vec<Range<i64>> {
    let ends = ends.iter().map(|end| end.unwrap_or(0));
    starts.iter().zip(ends).map(|(start, end)| start.unwrap_or(end).min(end)..end).collect()
}
