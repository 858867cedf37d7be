//! Reads a sample of each of many topics, over one connection to each broker.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use copartition_analysis::Error;
use copartition_login::{ClientConfig, Properties};

use super::connection::{NO_SERVERS, OWN, properties_for, within};
use super::consumer::{Client, Consumer, END, START, Unanswered};
use super::names::Names;
use super::sample::{Sampling, TopicLogs, TopicSample};
use super::transactions::{POLL_INTERVAL, WrittenEnds};

/// Which topics to read, and how much of each.
pub struct SampleRequest {
    /// Their names, or regular expressions for whole names; none for all topics.
    pub topics: Vec<String>,
    /// The same for topics that are left out.
    pub excluded: Vec<String>,
    /// The client's configuration, at least `bootstrap.servers`.
    pub properties: Properties,
    /// The most records to read of each topic.
    pub sample: u64,
    /// The time of the first records to read, in milliseconds since 1970.
    pub since: Option<i64>,
    /// How long a broker may take to answer.
    pub timeout: Duration,
}

/// A topic that could not be read.
pub struct UnreadTopic {
    /// Its name.
    pub name: String,
    /// The reason, in one line.
    pub why: String,
}

/// Returns a sample of each topic, in the order in which they are finished. Several are fetched at once.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing.
pub struct TopicSamples<'a> {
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
    blocked: VecDeque<TopicLogs>,
    /// When the offsets of blocked topics are asked for again.
    next_poll: Instant,
    /// The topics that are read next.
    waiting: VecDeque<TopicLogs>,
    reading: Vec<Sampling>,
    unread: VecDeque<UnreadTopic>,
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

impl<'a> TopicSamples<'a> {
    /// Connects, and lists the topics. When `stopped` is set, the rest of them is returned as unread.
    ///
    /// # Errors
    ///
    /// Invalid properties or patterns, no answer from a broker in time, and refused credentials.
    pub fn open(request: SampleRequest, stopped: &'a AtomicBool) -> Result<Self, Error> {
        let SampleRequest { topics, excluded, properties, sample, since, timeout } = request;
        let (wanted, excluded) = (Names::parse(topics)?, Names::parse(excluded)?);
        let servers = properties.get("bootstrap.servers").unwrap_or_default().to_string();
        if servers.is_empty() {
            return Err(Error::asked(NO_SERVERS));
        }
        let settings = properties_for(&properties, &FETCHING.map(|(name, it)| (name, it.into())))?;
        let (client, ignored) = connect(&settings).map_err(Error::asked)?;
        let listed = client.topics(Instant::now() + timeout);
        let listed = listed.map_err(|why| Error::of(&servers, unanswered(why, timeout)))?;
        let listed = listed.into_iter().filter(|(name, _)| wanted.is_empty() || wanted.has(name));
        // A cluster does not list the topics that the user may not describe.
        let mut topics: BTreeMap<_, _> = wanted.plain().map(|name| (name.into(), None)).collect();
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
            unasked: topics.into_iter().filter(|(name, _)| !excluded.has(name)).collect(),
            alone: 0,
            blocked: VecDeque::new(),
            next_poll: Instant::now(),
            waiting: VecDeque::new(),
            reading: Vec::new(),
            unread: VecDeque::new(),
        })
    }

    /// Returns how many topics are still to be returned.
    pub fn left(&self) -> usize {
        let not_started = self.unasked.len() + self.blocked.len() + self.waiting.len();
        not_started + self.reading.len() + self.unread.len()
    }

    /// Returns the ignored properties of files: those that librdkafka does not have.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored
    }

    /// Starts to read more topics, while there is room for them.
    fn start(&mut self) {
        let has_room = |reading: &[Sampling]| {
            let records = reading.iter().fold(0, |sum, it| it.planned.saturating_add(sum));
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
                .and_then(|consumer| Sampling::start(consumer, topic, self.sample, self.since));
            match started {
                Ok(sampling) => self.reading.push(sampling),
                Err(why) => self.unread.push_back(UnreadTopic { name, why }),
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
        let written = self.client.written_ends(&listed, self.timeout.min(PATIENCE)).ok();
        let offsets = written.and_then(|written| Some((written, self.ask_for_logs(&listed)?)));
        let Some((written, logs)) = offsets else {
            self.alone = asked;
            return;
        };
        let names: Vec<&str> = listed.iter().map(|(name, _)| *name).collect();
        let policies = self.client.cleanup_policies(&names, self.timeout.min(PATIENCE));
        let policies = policies.unwrap_or_else(|| vec![None; asked]);
        for ((logs, written), cleanup_policy) in logs.into_iter().zip(written).zip(policies) {
            let Some((name, _)) = self.unasked.pop_front() else { break };
            self.used_for += logs.len();
            let written = WrittenEnds::new(written);
            self.enqueue(TopicLogs { name, logs, written, cleanup_policy });
        }
    }

    /// Queues a topic to be read, or to wait for its open transactions.
    fn enqueue(&mut self, topic: TopicLogs) {
        match topic.written.should_wait(topic.logs.iter().map(|log| log.end)) {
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
            partitions += topic.logs.len() as i32;
            topics.push(topic);
        }
        let listed: Vec<_> = topics.iter().map(|it| (&*it.name, it.logs.len() as i32)).collect();
        // Without an answer, the transactions count as still open.
        let mut logs = self.ask_for_logs(&listed).into_iter().flatten();
        for topic in topics {
            self.enqueue(TopicLogs { logs: logs.next().unwrap_or(topic.logs), ..topic });
        }
        self.next_poll = Instant::now() + POLL_INTERVAL;
    }

    /// Returns the offsets of each partition of these topics; `None` if any of them has a problem.
    fn ask_for_logs(&self, topics: &[(&str, i32)]) -> Option<Vec<Vec<Range<i64>>>> {
        let within = self.timeout.min(PATIENCE);
        let ends = self.client.offsets_of(topics, END, within)?;
        let starts = self.client.offsets_of(topics, self.since.unwrap_or(START), within)?;
        Some(starts.iter().zip(&ends).map(|(starts, ends)| logs(starts, ends)).collect())
    }

    fn ask_for_one(&mut self) {
        let Some((name, _)) = self.unasked.pop_front() else { return };
        self.alone = self.alone.saturating_sub(1);
        let topic = Consumer::new(&self.client, &name).and_then(|consumer| {
            let count = self.readable_partitions(&consumer)?;
            let at = |time| consumer.offsets(count, time, Instant::now() + self.timeout);
            let written = consumer.written_ends(count, Instant::now() + self.timeout)?;
            let ends = at(END)?;
            Ok(TopicLogs {
                name: name.clone(),
                logs: logs(&at(self.since.unwrap_or(START))?, &ends),
                cleanup_policy: consumer.cleanup_policy(self.timeout.min(PATIENCE)),
                written: WrittenEnds::new(written),
            })
        });
        match topic {
            Ok(topic) => {
                self.used_for += topic.logs.len();
                self.enqueue(topic);
            }
            Err(why) => self.unread.push_back(UnreadTopic { name, why }),
        }
    }

    /// Returns a topic's partition count, or why it cannot be read. If no broker answers, the other
    /// topics are not tried either: each would take as long.
    fn readable_partitions(&mut self, topic: &Consumer) -> Result<i32, String> {
        let deadline = Instant::now() + self.timeout;
        let count = topic.partition_count(deadline).unwrap_or_else(|why| {
            let why = format!("{}: {}", self.servers, unanswered(why, self.timeout));
            self.give_up(&why);
            Err(why)
        })?;
        match topic.leaders(deadline)?.iter().position(Option::is_none) {
            Some(partition) => Err(format!("partition {partition} has no leader")),
            None => Ok(count),
        }
    }

    fn give_up(&mut self, why: &str) {
        let reading = self.reading.drain(..).map(|topic| topic.name().to_owned());
        let waiting = self.waiting.drain(..).chain(self.blocked.drain(..)).map(|topic| topic.name);
        let names = reading.chain(waiting).chain(self.unasked.drain(..).map(|(name, _)| name));
        self.unread.extend(names.map(|name| UnreadTopic { name, why: why.into() }));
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
            let taken = topic.take(wait);
            is_idle &= taken == Ok(false);
            let name = || topic.name().into();
            taken.map_err(|why| unread.push_back(UnreadTopic { name: name(), why })).is_ok()
        });
        let is_silent =
            |topic: &Sampling| !topic.is_done() && topic.heard.elapsed() >= self.timeout;
        if let Some(at) = self.reading.iter().position(is_silent).filter(|_| is_idle) {
            let topic = self.reading.remove(at);
            self.ask_why(topic);
        }
    }

    /// Finds out why no record of a topic arrives. It is read further if it may only be slow.
    fn ask_why(&mut self, mut topic: Sampling) {
        topic.silent_timeouts += 1;
        let why = match self.readable_partitions(topic.consumer()) {
            Err(why) => why,
            Ok(_) if topic.silent_timeouts < SILENT_TIMEOUTS => {
                topic.heard = Instant::now();
                return self.reading.push(topic);
            }
            Ok(_) => {
                format!("no record arrived for {} s", (self.timeout * SILENT_TIMEOUTS).as_secs())
            }
        };
        self.unread.push_back(UnreadTopic { name: topic.name().into(), why });
    }
}

impl Iterator for TopicSamples<'_> {
    type Item = Result<TopicSample, UnreadTopic>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.left() > 0 {
            if self.stopped.load(Ordering::Relaxed) {
                self.give_up("the scan was stopped");
            }
            if let Some(unread) = self.unread.pop_front() {
                return Some(Err(unread));
            }
            self.start();
            if let Some(at) = self.reading.iter().position(Sampling::is_done) {
                return Some(Ok(self.reading.remove(at).finish()));
            }
            self.take();
        }
        None
    }
}

fn connect(settings: &ClientConfig) -> Result<(Rc<Client>, Vec<String>), String> {
    Client::new(settings, &OWN.into_iter().chain(SAMPLING).collect::<Vec<_>>())
}

fn unanswered(why: Unanswered, timeout: Duration) -> String {
    match why {
        Unanswered::Ever(why) => why,
        Unanswered::InTime(why) => format!("{}: {why}", within(timeout)),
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
