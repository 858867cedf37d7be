//! Reads a live topic up to its end.

use std::collections::BTreeSet;
use std::ffi::CString;
use std::ops::{ControlFlow, Range};
use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::Error;
use copartition_analysis::SOURCE_PARTITION_HEADERS;
use copartition_analysis::records::{
    Batch, FirstValues, HiddenOffsets, LabelInterner, LabelSource, RecordMetadata, RecordSource,
    SourceInfo,
};
use copartition_login::Properties;

use super::connection::{
    FORCED_PROPERTIES, NO_BROKER_MESSAGE, build_client_config, fetch_size_properties,
    timeout_message,
};
use super::consumer::{
    Client, Consumer, ConsumerEvent, EARLIEST_OFFSET, LATEST_OFFSET, Message, RequestError,
};
use super::offset_range::{OffsetRange, distribute_evenly, offset_count};
use super::transactions::{HighWatermarks, POLL_INTERVAL};
use super::value_field::extract_value_field;

/// What to read of a topic, and how.
#[derive(Clone)]
pub struct TopicRequest {
    /// The topic's name.
    pub topic: String,
    /// The client's configuration, at least `bootstrap.servers`. With `isolation.level` set to
    /// `read_uncommitted`, records of aborted and open transactions are read too.
    pub properties: Properties,
    /// Which part of each partition.
    pub offsets: OffsetRange,
    /// The most records to read, evenly from the partitions, each from its start.
    pub max_records: Option<u64>,
    /// What to group records by.
    pub group_by: Option<LabelSource>,
    /// How long a broker may take to answer.
    pub timeout: Duration,
}

/// Reads a live topic up to its end at the time when it was opened.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing. Some offsets have
/// no record (control records, compacted topics), so that a partition is finished when its end
/// offset is reached. The end is the last stable offset, unless uncommitted records are read too.
pub struct TopicReader {
    name: String,
    servers: String,
    count: PartitionCount,
    consumer: Consumer,
    partitions: Vec<Partition>,
    labels: LabelInterner,
    /// The header that records are grouped by.
    header: Option<CString>,
    timeout: Duration,
    /// The time since the last record.
    waited: Duration,
    ignored: Vec<String>,
    /// The partitions that [`select_partitions`](Self::select_partitions) has chosen so far; `None` if all are read.
    chosen: Option<BTreeSet<u32>>,
    /// The names of headers, and the number of records that were asked for theirs.
    headers: (Vec<String>, usize),
    first_values: FirstValues,
}

/// A larger fetch needs more memory, and a smaller one more round trips.
const BYTES_PER_FETCH: usize = 4 << 20;

/// So many records are asked for the names of their headers.
const ASKED_FOR_HEADERS: usize = 100;

#[derive(Default)]
struct Partition {
    range: Range<i64>,
    /// How many more records may be returned.
    left: u64,
    /// The length of the range before anything was read.
    readable: u64,
    /// How many wanted offsets are behind an open transaction.
    hidden: u64,
    is_open: bool,
    is_started: bool,
}

impl TopicReader {
    /// Connects, and reads the topic's partitions and their ends. Waits a few seconds for the
    /// transactions that are open now.
    ///
    /// # Errors
    ///
    /// Invalid properties, no answer from a broker in time, refused credentials, and a topic that
    /// does not exist, each in one line.
    pub fn open(request: TopicRequest) -> Result<Self, Error> {
        let TopicRequest { topic, properties, offsets, max_records: sample, group_by: by, timeout } =
            request;
        let servers = properties.get("bootstrap.servers").filter(|servers| !servers.is_empty());
        let Some(servers) = servers.map(str::to_string) else {
            return Err(Error::new(NO_BROKER_MESSAGE));
        };
        let own: Vec<_> = FORCED_PROPERTIES.into_iter().chain(UP_TO_AN_END).collect();
        let (client, ignored) =
            Client::new(&build_client_config(&properties, &[])?, &own).map_err(Error::new)?;
        let consumer = Consumer::new(&client, &topic).map_err(Error::new)?;
        let deadline = Instant::now() + timeout;
        let of_servers = |why: String| Error::in_source(&servers, why);
        let of_topic = |why: String| Error::in_source(&topic, why);
        let count = match consumer.fetch_partition_count(deadline) {
            Ok(count) => count.map_err(|why| {
                of_topic(consumer.error_with_suggestion(&why, &servers, deadline))
            })?,
            Err(RequestError::Fatal(why)) => return Err(of_servers(why)),
            Err(RequestError::Timeout(why)) => {
                return Err(of_servers(format!("{}: {why}", timeout_message(timeout))));
            }
        };
        let partition_count =
            PartitionCount::try_from(count).map_err(|why| of_topic(why.to_string()))?;
        let is_committed = properties.get("isolation.level") != Some("read_uncommitted");
        let written = HighWatermarks::new(match is_committed {
            true => consumer.fetch_high_watermarks(count, deadline).map_err(of_topic)?,
            false => Vec::new(),
        });
        let ends = loop {
            let ends = consumer
                .fetch_offsets(count, LATEST_OFFSET, Instant::now() + timeout)
                .map_err(of_topic)?;
            if !written.should_wait(ends.iter().map(|end| end.unwrap_or(0))) {
                break ends;
            }
            std::thread::sleep(POLL_INTERVAL);
        };
        // The times come after the ends, because a broker finds no time behind an open transaction.
        let deadline = Instant::now() + timeout;
        let at = |time| consumer.fetch_offsets(count, time, deadline).map_err(of_topic);
        let [start_times, end_times] = offsets.timestamps().map(|time| time.map(at));
        let committed = offsets
            .consumer_group()
            .map(|group| consumer.fetch_committed_offsets(group, count, deadline));
        let committed = committed.transpose().map_err(of_topic)?;
        let times = [start_times.transpose()?.or(committed), end_times.transpose()?];
        let mut partitions = Vec::new();
        for (number, (start, end)) in at(EARLIEST_OFFSET)?.into_iter().zip(ends).enumerate() {
            let [start, end] = [start, end].map(|offset| offset.unwrap_or(0));
            let at_times = times.each_ref().map(|times| times.as_ref()?.get(number).copied()?);
            let range = offsets.resolve(start..end, at_times);
            // The offsets after an end that the user gave are not missing.
            let wanted = at_times[1].map_or(u64::MAX, |given| offset_count(&(end..given)));
            let (readable, hidden) =
                (offset_count(&range), written.hidden_offsets(number, end).min(wanted));
            partitions.push(Partition { range, readable, hidden, ..Partition::default() });
        }
        let held: Vec<u64> = partitions.iter().map(|partition| partition.readable).collect();
        let shares = match sample {
            Some(most) => distribute_evenly(most, &held),
            None => held,
        };
        for (partition, left) in partitions.iter_mut().zip(shares) {
            (partition.left, partition.is_open) = (left, left > 0);
        }
        // Only now it is known among how many partitions the memory is divided.
        let open = partitions.iter().filter(|partition| partition.is_open).count();
        let settings =
            build_client_config(&properties, &fetch_size_properties(open, BYTES_PER_FETCH))?;
        let (client, _) = Client::new(&settings, &own).map_err(Error::new)?;
        let consumer = Consumer::new(&client, &topic).map_err(Error::new)?;
        Ok(Self {
            labels: LabelInterner::new(by.as_ref(), &topic, "a live topic", |by| {
                matches!(by, LabelSource::Header(_) | LabelSource::Hour | LabelSource::Field(_))
            })?,
            header: header_name(by, &topic)?,
            name: topic,
            servers,
            count: partition_count,
            consumer,
            partitions,
            timeout,
            waited: Duration::ZERO,
            ignored,
            chosen: None,
            headers: (Vec::new(), 0),
            first_values: FirstValues::default(),
        })
    }

    /// Returns the number of partitions that the topic has now.
    pub fn partition_count(&self) -> PartitionCount {
        self.count
    }

    /// Reads only some of the partitions from now on, each from where it was.
    pub fn select_partitions(&mut self, is_wanted: impl Fn(u32) -> bool) {
        let wanted = (0..self.count.get()).filter(|number| is_wanted(*number));
        self.chosen.get_or_insert_default().extend(wanted);
        for (number, partition) in (0..).zip(&mut self.partitions) {
            let Partition { range, left, .. } = partition;
            partition.is_open = is_wanted(number) && *left > 0 && !range.is_empty();
            if let (false, true, Ok(number)) =
                (partition.is_open, partition.is_started, i32::try_from(number))
            {
                self.consumer.stop_partition(number);
                partition.is_started = false;
            }
        }
    }

    /// Starts to fetch partitions that must be read and are not fetched yet.
    fn start(&mut self) -> Result<(), Error> {
        let waiting = (0..).zip(&mut self.partitions);
        let waiting = waiting.filter(|(_, partition)| partition.is_open && !partition.is_started);
        for (number, partition) in waiting {
            let started = self.consumer.start_partition(number, partition.range.start);
            started.map_err(|why| Error::in_source(&self.name, why))?;
            partition.is_started = true;
        }
        Ok(())
    }

    /// Returns the greatest number of offsets that are left to read.
    pub fn remaining_offsets(&self) -> u64 {
        let open = self.partitions.iter().filter(|partition| partition.is_open);
        open.map(|partition| offset_count(&partition.range).min(partition.left)).sum()
    }

    /// Returns the offsets that open transactions hide in the partitions that are read.
    fn hidden(&self) -> Option<HiddenOffsets> {
        let (mut hidden, mut readable) = (0_u64, 0_u64);
        for (number, partition) in (0..).zip(&self.partitions) {
            if self.chosen.as_ref().is_none_or(|chosen| chosen.contains(&number)) {
                hidden = hidden.saturating_add(partition.hidden);
                readable = readable.saturating_add(partition.readable);
            }
        }
        HiddenOffsets::new(hidden, readable)
    }

    /// Returns the ignored properties of files: those that librdkafka does not have.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored
    }

    /// The error when no record arrived for a long time; `None` if the broker is only slow.
    fn stalled(&mut self) -> Option<String> {
        let open = (0..).zip(&self.partitions).find(|(_, partition)| partition.is_open);
        let (at, partition): (usize, _) = open?;
        let deadline = Instant::now() + self.timeout / 2;
        let count = i32::try_from(self.partitions.len()).unwrap_or(i32::MAX);
        let why = match self.consumer.fetch_offsets(count, LATEST_OFFSET, deadline) {
            Err(why) => format!("{}: {why}", timeout_message(self.timeout)),
            Ok(ends) => match ends.get(at).copied().flatten() {
                Some(end) if end < partition.range.end => {
                    format!("the log now ends at {end}: it was truncated while it was read")
                }
                // There may be many aborted records between two others.
                _ => {
                    self.waited = Duration::ZERO;
                    return None;
                }
            },
        };
        let Range { start, end } = partition.range;
        Some(format!("partition {at} was read to offset {start} of {end}: {}: {why}", self.servers))
    }
}

/// More properties that the user cannot change, where a topic is read up to its end.
const UP_TO_AN_END: [(&str, &str); 2] = [
    ("enable.partition.eof", "true"),
    // Fails instead of continuing at another offset.
    ("auto.offset.reset", "error"),
];

impl RecordSource for TopicReader {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        self.start()?;
        let Self {
            consumer,
            partitions,
            labels,
            header,
            headers: (names, asked),
            first_values,
            ..
        } = self;
        if !partitions.iter().any(|partition| partition.is_open) {
            return Ok(false);
        }
        let started = Instant::now();
        let (mut done, mut failed, mut is_idle) = (Vec::new(), None, true);
        consumer.poll(Duration::from_millis(100), |event| {
            is_idle = false;
            let number = match &event {
                ConsumerEvent::Message(Message { partition, .. })
                | ConsumerEvent::PartitionEnd { partition, .. }
                | ConsumerEvent::Failed { partition, .. } => *partition,
            };
            let partition = usize::try_from(number).ok().and_then(|at| partitions.get_mut(at));
            let Some(partition) = partition.filter(|partition| partition.is_open) else {
                return ControlFlow::Continue(());
            };
            match event {
                ConsumerEvent::Message(message) if message.offset < partition.range.end => {
                    partition.range.start = message.offset + 1;
                    partition.left -= 1;
                    if *asked < ASKED_FOR_HEADERS {
                        *asked += 1;
                        message.add_header_names(names);
                    }
                    if first_values.wants_more() {
                        first_values.add(message.value().unwrap_or_default());
                    }
                    let header = header.as_deref().and_then(|header| message.header(header));
                    let field = match labels.label_source() {
                        Some(LabelSource::Field(name)) => {
                            message.value().and_then(|it| extract_value_field(it, name))
                        }
                        _ => None,
                    };
                    push_message(
                        &message,
                        labels.intern(message.timestamp(), header.or(field.as_deref())),
                        batch,
                    );
                    partition.is_open = partition.left > 0 && !partition.range.is_empty();
                }
                ConsumerEvent::Message(_) => partition.is_open = false,
                ConsumerEvent::PartitionEnd { offset, .. } => {
                    partition.is_open = offset < partition.range.end
                }
                ConsumerEvent::Failed { error: why, .. } => {
                    failed = failed.take().or(Some((number, why)))
                }
            }
            if !partition.is_open {
                partition.is_started = false;
                done.push(number);
            }
            match batch.is_full() || failed.is_some() {
                true => ControlFlow::Break(()),
                false => ControlFlow::Continue(()),
            }
        });
        if let Some((partition, why)) = failed {
            return Err(Error::in_source(&self.name, format_args!("partition {partition}: {why}")));
        }
        for partition in done {
            consumer.stop_partition(partition);
        }
        self.waited = if is_idle { self.waited + started.elapsed() } else { Duration::ZERO };
        if self.waited >= self.timeout / 2
            && let Some(why) = self.stalled()
        {
            return Err(Error::in_source(&self.name, why));
        }
        Ok(true)
    }

    fn is_compacted(&self) -> Option<bool> {
        // The answer only improves the advice, and is not worth a long wait.
        let policy =
            self.consumer.fetch_cleanup_policy(self.timeout.min(Duration::from_secs(3)))?;
        Some(policy.contains("compact"))
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo {
            labels: self.labels.texts(),
            first_values: self.first_values.values(),
            header_names: &self.headers.0,
            hidden_offsets: self.hidden(),
            ..SourceInfo::default()
        }
    }
}

pub(super) fn push_message(message: &Message<'_>, label: Option<u32>, batch: &mut Batch) {
    let log = RecordMetadata {
        offset: Some(message.offset),
        timestamp: message.timestamp(),
        value_bytes: Some(message.value_bytes.unwrap_or(0) as u64),
        tombstone: Some(message.value_bytes.is_none()),
        label,
    };
    batch.key_buffer().extend_from_slice(message.key.unwrap_or_default());
    let line = u64::try_from(message.offset).unwrap_or(0);
    batch.push(message.key.is_some(), u32::try_from(message.partition).ok(), 1, line, log);
    let source = SOURCE_PARTITION_HEADERS.iter().find_map(|name| message.header(name));
    if source == Some(&message.partition.to_be_bytes()) {
        batch.mark_on_source_partition();
    }
}

fn header_name(by: Option<LabelSource>, topic: &str) -> Result<Option<CString>, Error> {
    let Some(LabelSource::Header(name)) = by else {
        return Ok(None);
    };
    let name = CString::new(name);
    name.map(Some).map_err(|_| Error::in_source(topic, "header's name must be text without a NUL"))
}
