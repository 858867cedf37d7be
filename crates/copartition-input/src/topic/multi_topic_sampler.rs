//! Reads a sample of each of many topics, over one connection to each broker.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use copartition_analysis::Error;
use copartition_login::{ClientConfig, Properties};

use super::connection::{
    FORCED_PROPERTIES, NO_BROKER_MESSAGE, build_client_config, timeout_message,
};
use super::consumer::{Client, Consumer, EARLIEST_OFFSET, LATEST_OFFSET, RequestError};
use super::sample::{PendingTopic, TopicSample, TopicSampler};
use super::topic_filter::TopicFilter;
use super::transactions::{HighWatermarks, POLL_INTERVAL};

/// Which topics to read, and how much of each.
pub struct SampleRequest {
    /// Their names, or regular expressions for whole names; none for all topics.
    pub topics: Vec<String>,
    /// The same for topics that are left out.
    pub excluded: Vec<String>,
    /// The client's configuration, at least `bootstrap.servers`.
    pub properties: Properties,
    /// The most records to read of each topic.
    pub max_records: u64,
    /// The time of the first records to read, in milliseconds since 1970.
    pub since: Option<i64>,
    /// How long a broker may take to answer.
    pub timeout: Duration,
}

/// A topic that could not be read.
pub struct FailedTopic {
    /// Its name.
    pub name: String,
    /// The reason, in one line.
    pub error: String,
}

/// Returns a sample of each topic, in the order in which they are finished. Several are fetched at once.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing.
pub struct MultiTopicSampler<'a> {
    client: Rc<Client>,
    settings: ClientConfig,
    /// How many partitions this client was asked for.
    used_for: usize,
    servers: String,
    ignored: Vec<String>,
    sample: u64,
    since: Option<i64>,
    timeout: Duration,
    stopped: &'a AtomicBool,
    /// The topics whose offsets are not known yet, with their partition counts if the cluster lists them
    /// without an error.
    unasked: VecDeque<(String, Option<i32>)>,
    /// How many of these are asked for one by one, since one of them has a problem.
    alone: usize,
    /// The topics whose open transactions may still end in time. Other topics are read meanwhile.
    blocked: VecDeque<PendingTopic>,
    /// When the offsets of blocked topics are asked for again.
    next_poll: Instant,
    /// The topics that are read next.
    waiting: VecDeque<PendingTopic>,
    reading: Vec<TopicSampler>,
    unread: VecDeque<FailedTopic>,
}

/// More properties that the user cannot change.
const SAMPLING: [(&str, &str); 2] = [
    ("enable.partition.eof", "true"),
    // Kafka may delete the oldest records just before they are read.
    ("auto.offset.reset", "earliest"),
];

/// Defaults for short reads of many partitions.
const FETCHING: [(&str, &str); 5] = [
    // A broker gets one request at a time: while it waits for a partition that is at its end, it is
    // not asked for the next topic.
    ("fetch.wait.max.ms", "5"),
    ("fetch.message.max.bytes", "65536"),
    ("fetch.max.bytes", "2097152"),
    // Each topic has a queue of its own.
    ("queued.min.messages", "1000"),
    ("queued.max.messages.kbytes", "1024"),
];

/// The most topics, and the most records, that are read at once.
const TOPICS_AT_ONCE: usize = 32;
const RECORDS_AT_ONCE: u64 = 100_000;
/// The most partitions whose offsets are asked for in one request.
const PARTITIONS_AT_ONCE: i32 = 256;
/// librdkafka keeps each partition that it has read, and looks at all of them for each request. So a
/// new client takes over after this many.
const PARTITIONS_PER_CLIENT: usize = 1024;
/// How long a request about many topics may take. One topic without a leader holds up all of them.
const PATIENCE: Duration = Duration::from_secs(3);
/// For so many timeouts a topic may have no record to return: aborted ones are skipped in silence.
const SILENT_TIMEOUTS: u32 = 3;

impl<'a> MultiTopicSampler<'a> {
    /// Connects, and lists the topics. When `stopped` is set, the rest of them is returned as unread.
    ///
    /// # Errors
    ///
    /// Invalid properties or patterns, no answer from a broker in time, and refused credentials.
    pub fn open(request: SampleRequest, stopped: &'a AtomicBool) -> Result<Self, Error> {
        let SampleRequest { topics, excluded, properties, max_records: sample, since, timeout } =
            request;
        let (wanted, excluded) = (TopicFilter::parse(topics)?, TopicFilter::parse(excluded)?);
        let servers = properties.get("bootstrap.servers").unwrap_or_default().to_string();
        if servers.is_empty() {
            return Err(Error::new(NO_BROKER_MESSAGE));
        }
        let settings =
            build_client_config(&properties, &FETCHING.map(|(name, it)| (name, it.into())))?;
        let (client, ignored) = connect(&settings).map_err(Error::new)?;
        let listed = client.list_topics(Instant::now() + timeout);
        let listed = listed.map_err(|why| Error::in_source(&servers, unanswered(why, timeout)))?;
        let listed =
            listed.into_iter().filter(|(name, _)| wanted.is_empty() || wanted.matches(name));
        // A cluster does not list the topics that the user may not describe.
        let mut topics: BTreeMap<_, _> =
            wanted.literal_names().map(|name| (name.into(), None)).collect();
        topics.extend(listed);
        Ok(Self {
            client,
            settings,
            used_for: 0,
            servers,
            ignored,
            sample,
            since,
            timeout,
            stopped,
            unasked: topics.into_iter().filter(|(name, _)| !excluded.matches(name)).collect(),
            alone: 0,
            blocked: VecDeque::new(),
            next_poll: Instant::now(),
            waiting: VecDeque::new(),
            reading: Vec::new(),
            unread: VecDeque::new(),
        })
    }

    /// Returns how many topics are still to be returned.
    pub fn remaining_topics(&self) -> usize {
        let not_started = self.unasked.len() + self.blocked.len() + self.waiting.len();
        not_started + self.reading.len() + self.unread.len()
    }

    /// Returns the ignored properties of files: those that librdkafka does not have.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored
    }

    /// Starts to read more topics, while there is room for them.
    fn start(&mut self) {
        let has_room = |reading: &[TopicSampler]| {
            let records = reading.iter().fold(0, |sum, it| it.planned_records.saturating_add(sum));
            reading.len() < TOPICS_AT_ONCE && records < RECORDS_AT_ONCE
        };
        if self.waiting.is_empty() && has_room(&self.reading) {
            self.poll_blocked();
            self.ask();
        }
        while has_room(&self.reading)
            && let Some(topic) = self.waiting.pop_front()
        {
            let name = topic.name.clone();
            let started = Consumer::new(&self.client, &name)
                .and_then(|consumer| TopicSampler::start(consumer, topic, self.sample, self.since));
            match started {
                Ok(sampling) => self.reading.push(sampling),
                Err(why) => self.unread.push_back(FailedTopic { name, error: why }),
            }
        }
    }

    /// Asks for the offsets of the next topics.
    fn ask(&mut self) {
        if self.unasked.is_empty() {
            return;
        }
        if self.used_for >= PARTITIONS_PER_CLIENT
            && let Ok((client, _)) = connect(&self.settings)
        {
            (self.client, self.used_for) = (client, 0);
        }
        let mut partitions = 0;
        let listed = self.unasked.iter().map_while(|(name, count)| {
            let count = count.filter(|_| self.alone == 0 && partitions < PARTITIONS_AT_ONCE)?;
            partitions += count;
            Some((name.as_str(), count))
        });
        let listed: Vec<(&str, i32)> = listed.collect();
        if listed.is_empty() {
            return self.ask_for_one();
        }
        let asked = listed.len();
        let written = self.client.fetch_high_watermarks(&listed, self.timeout.min(PATIENCE)).ok();
        let offsets = written.and_then(|written| Some((written, self.ask_for_logs(&listed)?)));
        let Some((written, logs)) = offsets else {
            self.alone = asked;
            return;
        };
        let names: Vec<&str> = listed.iter().map(|(name, _)| *name).collect();
        let policies = self.client.fetch_cleanup_policies(&names, self.timeout.min(PATIENCE));
        let policies = policies.unwrap_or_else(|| vec![None; asked]);
        for ((logs, written), cleanup_policy) in logs.into_iter().zip(written).zip(policies) {
            let Some((name, _)) = self.unasked.pop_front() else { break };
            self.used_for += logs.len();
            let written = HighWatermarks::new(written);
            self.enqueue(PendingTopic {
                name,
                readable_ranges: logs,
                high_watermarks: written,
                cleanup_policy,
            });
        }
    }

    /// Queues a topic to be read, or to wait for its open transactions.
    fn enqueue(&mut self, topic: PendingTopic) {
        match topic.high_watermarks.should_wait(topic.readable_ranges.iter().map(|log| log.end)) {
            true => self.blocked.push_back(topic),
            false => self.waiting.push_back(topic),
        }
    }

    /// Asks how far the next blocked topics can be read now.
    fn poll_blocked(&mut self) {
        if self.blocked.is_empty() {
            return;
        }
        if self.unasked.is_empty() && self.reading.is_empty() {
            std::thread::sleep(self.next_poll.saturating_duration_since(Instant::now()));
        } else if Instant::now() < self.next_poll {
            return;
        }
        let (mut topics, mut partitions) = (Vec::new(), 0);
        while partitions < PARTITIONS_AT_ONCE
            && let Some(topic) = self.blocked.pop_front()
        {
            partitions += topic.readable_ranges.len() as i32;
            topics.push(topic);
        }
        let listed: Vec<_> =
            topics.iter().map(|it| (&*it.name, it.readable_ranges.len() as i32)).collect();
        // Without an answer, the transactions count as still open.
        let mut logs = self.ask_for_logs(&listed).into_iter().flatten();
        for topic in topics {
            self.enqueue(PendingTopic {
                readable_ranges: logs.next().unwrap_or(topic.readable_ranges),
                ..topic
            });
        }
        self.next_poll = Instant::now() + POLL_INTERVAL;
    }

    /// Returns the offsets of each partition of these topics; `None` if any of them has a problem.
    fn ask_for_logs(&self, topics: &[(&str, i32)]) -> Option<Vec<Vec<Range<i64>>>> {
        let within = self.timeout.min(PATIENCE);
        let ends = self.client.fetch_offsets(topics, LATEST_OFFSET, within)?;
        let starts =
            self.client.fetch_offsets(topics, self.since.unwrap_or(EARLIEST_OFFSET), within)?;
        Some(starts.iter().zip(&ends).map(|(starts, ends)| logs(starts, ends)).collect())
    }

    fn ask_for_one(&mut self) {
        let Some((name, _)) = self.unasked.pop_front() else { return };
        self.alone = self.alone.saturating_sub(1);
        let topic = Consumer::new(&self.client, &name).and_then(|consumer| {
            let count = self.readable_partitions(&consumer)?;
            let at = |time| consumer.fetch_offsets(count, time, Instant::now() + self.timeout);
            let written = consumer.fetch_high_watermarks(count, Instant::now() + self.timeout)?;
            let ends = at(LATEST_OFFSET)?;
            Ok(PendingTopic {
                name: name.clone(),
                readable_ranges: logs(&at(self.since.unwrap_or(EARLIEST_OFFSET))?, &ends),
                cleanup_policy: consumer.fetch_cleanup_policy(self.timeout.min(PATIENCE)),
                high_watermarks: HighWatermarks::new(written),
            })
        });
        match topic {
            Ok(topic) => {
                self.used_for += topic.readable_ranges.len();
                self.enqueue(topic);
            }
            Err(why) => self.unread.push_back(FailedTopic { name, error: why }),
        }
    }

    /// Returns a topic's partition count, or why it cannot be read. If no broker answers, the other
    /// topics are not tried either: each would take as long.
    fn readable_partitions(&mut self, topic: &Consumer) -> Result<i32, String> {
        let deadline = Instant::now() + self.timeout;
        let count = topic.fetch_partition_count(deadline).unwrap_or_else(|why| {
            let why = format!("{}: {}", self.servers, unanswered(why, self.timeout));
            self.give_up(&why);
            Err(why)
        })?;
        match topic.fetch_leaders(deadline)?.iter().position(Option::is_none) {
            Some(partition) => Err(format!("partition {partition} has no leader")),
            None => Ok(count),
        }
    }

    fn give_up(&mut self, why: &str) {
        let reading = self.reading.drain(..).map(|topic| topic.name().to_owned());
        let waiting = self.waiting.drain(..).chain(self.blocked.drain(..)).map(|topic| topic.name);
        let names = reading.chain(waiting).chain(self.unasked.drain(..).map(|(name, _)| name));
        self.unread.extend(names.map(|name| FailedTopic { name, error: why.into() }));
    }

    /// Takes what has arrived for each topic, and waits a moment if nothing has.
    fn take(&mut self) {
        let mut is_idle = true;
        let last = self.reading.len().saturating_sub(1);
        let mut at = 0;
        let Self { reading, unread, .. } = self;
        reading.retain_mut(|topic| {
            let wait =
                if is_idle && at == last { Duration::from_millis(2) } else { Duration::ZERO };
            at += 1;
            let taken = topic.poll(wait);
            is_idle &= taken == Ok(false);
            let name = || topic.name().into();
            taken.map_err(|why| unread.push_back(FailedTopic { name: name(), error: why })).is_ok()
        });
        let is_silent = |topic: &TopicSampler| {
            !topic.is_done() && topic.last_activity.elapsed() >= self.timeout
        };
        if let Some(at) = self.reading.iter().position(is_silent).filter(|_| is_idle) {
            let topic = self.reading.remove(at);
            self.ask_why(topic);
        }
    }

    /// Finds out why no record of a topic arrives. It is read further if it may only be slow.
    fn ask_why(&mut self, mut topic: TopicSampler) {
        topic.silent_timeouts += 1;
        let why = match self.readable_partitions(topic.consumer()) {
            Err(why) => why,
            Ok(_) if topic.silent_timeouts < SILENT_TIMEOUTS => {
                topic.last_activity = Instant::now();
                return self.reading.push(topic);
            }
            Ok(_) => {
                format!("no record arrived for {} s", (self.timeout * SILENT_TIMEOUTS).as_secs())
            }
        };
        self.unread.push_back(FailedTopic { name: topic.name().into(), error: why });
    }
}

impl Iterator for MultiTopicSampler<'_> {
    type Item = Result<TopicSample, FailedTopic>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.remaining_topics() > 0 {
            if self.stopped.load(Ordering::Relaxed) {
                self.give_up("the scan was stopped");
            }
            if let Some(unread) = self.unread.pop_front() {
                return Some(Err(unread));
            }
            self.start();
            if let Some(at) = self.reading.iter().position(TopicSampler::is_done) {
                return Some(Ok(self.reading.remove(at).finish()));
            }
            self.take();
        }
        None
    }
}

fn connect(settings: &ClientConfig) -> Result<(Rc<Client>, Vec<String>), String> {
    Client::new(settings, &FORCED_PROPERTIES.into_iter().chain(SAMPLING).collect::<Vec<_>>())
}

fn unanswered(why: RequestError, timeout: Duration) -> String {
    match why {
        RequestError::Fatal(why) => why,
        RequestError::Timeout(why) => format!("{}: {why}", timeout_message(timeout)),
    }
}

/// The offsets of each partition. One without a record as late as the start has none to read.
///
/// `ends` must have been asked for first. A broker finds no time behind an open transaction, so the
/// records of a transaction that ends between the two requests would be left out unnoticed.
fn logs(starts: &[Option<i64>], ends: &[Option<i64>]) -> Vec<Range<i64>> {
    let ends = ends.iter().map(|end| end.unwrap_or(0));
    starts.iter().zip(ends).map(|(start, end)| start.unwrap_or(end).min(end)..end).collect()
}
