//! [`TopicReader`], which reads one live topic up to the end that it had when it was opened.
//!
//! Opening fixes an offset range for each partition. Reading then fetches all partitions into one
//! queue, and stops each partition at the end of its range.

use std::collections::BTreeSet;
use std::ffi::{CStr, CString};
use std::ops::{ControlFlow, Range};
use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::records::{
    Batch, DeadLetter, FirstValues, HiddenOffsets, LabelInterner, LabelSource, RecordFilter,
    RecordMetadata, RecordSource, SourceInfo,
};
use copartition_analysis::{Error, GroupDescription, GroupProgress, TopicSettings};
use copartition_login::Properties;

use super::client::Client;
use super::connection::{FORCED_PROPERTIES, bootstrap_servers, build_client_config};
use super::consumer::{Consumer, ConsumerEvent, EARLIEST_OFFSET, LATEST_OFFSET, Message};
use super::fetch_size::{FetchSize, TRIAL_PROPERTIES};
use super::leader_monitor::{LeaderMonitor, METADATA_TIMEOUT};
use super::offset_range::{OffsetRange, offset_count};
use super::transactions::{HighWatermarks, POLL_INTERVAL};
use super::value_field::extract_value_field;
use crate::FEWER_LABELS_HINT;

/// The arguments of [`TopicReader::open`]: which records of a topic to read.
#[derive(Clone)]
pub struct TopicRequest {
    /// The topic's name.
    pub topic: String,
    /// The client's configuration, at least `bootstrap.servers`. With `isolation.level` set to
    /// `read_uncommitted`, but not by a file, aborted and open transactions are read too.
    pub properties: Properties,
    /// The part of each partition to read.
    pub offsets: OffsetRange,
    /// What to group records by.
    pub group_by: Option<LabelSource>,
    /// The filter that the caller will apply. Records outside its period get no label.
    pub filter: RecordFilter,
    /// How long the cluster may take to respond at first.
    pub timeout: Duration,
    /// How long a partition's leader may be unavailable once the cluster has responded.
    pub leader_timeout: Duration,
    /// Tells the user what the reader is waiting for.
    pub print_note: fn(&str),
}

/// Reads a live topic up to its end at the time when it was opened.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing. Some offsets have
/// no record (control records, compacted topics), so a partition is finished when its end offset is
/// reached, not after a number of records. The end offset is the last stable offset, unless
/// uncommitted records are read too.
pub struct TopicReader {
    name: String,
    servers: String,
    partition_count: PartitionCount,
    consumer: Consumer,
    /// It has a client of its own, because librdkafka closes a connection if a request on it times
    /// out, which would abort a slow fetch.
    monitor: LeaderMonitor,
    partitions: Vec<PartitionState>,
    /// Assigns an id to each label, the text by which a record is grouped (`--by`).
    labels: LabelInterner,
    /// The header that records are grouped by.
    label_header: Option<CString>,
    timeout: Duration,
    /// The time spent waiting since the last event.
    idle_time: Duration,
    ignored_properties: Vec<String>,
    /// All partitions that `select_partitions` has ever selected, or `None` if it was never called.
    selected_partitions: Option<BTreeSet<u32>>,
    /// The distinct header names of the first records.
    header_names: Vec<String>,
    /// How many records have contributed to `header_names`.
    records_scanned_for_headers: usize,
    /// The values of the first records.
    first_values: FirstValues,
}

/// The properties that the reader forces in addition to [`FORCED_PROPERTIES`].
const READER_PROPERTIES: [(&str, &str); 2] = [
    ("enable.partition.eof", "true"),
    // If an offset no longer exists, fail instead of silently continuing at another one.
    ("auto.offset.reset", "error"),
];

/// The fetch size for all partitions together. A larger fetch needs more memory, and a smaller one
/// more round trips.
const BYTES_PER_FETCH: usize = 4 << 20;

/// Header names are collected from only this many records at the start.
pub(super) const MAX_RECORDS_FOR_HEADER_NAMES: usize = 100;

/// How long one call of `read` waits for a record.
const POLL_TIMEOUT: Duration = Duration::from_millis(100);

/// The longest wait for a topic's settings, which only improve the advice.
pub(super) const MAX_CONFIG_TIMEOUT: Duration = Duration::from_secs(3);

/// The progress of reading one partition.
struct PartitionState {
    /// The offsets that are left to read.
    range: Range<i64>,
    /// The length of the range before anything was read.
    readable_offsets: u64,
    /// How many offsets cannot be read because they are behind an open transaction.
    hidden_offsets: u64,
    /// Whether the partition is selected and has records left to read.
    is_active: bool,
    /// Whether librdkafka is fetching the partition.
    is_started: bool,
}

impl TopicReader {
    /// Connects, and determines the offsets to read from each partition. Waits a few seconds for
    /// transactions that are open now to end.
    ///
    /// # Errors
    ///
    /// Fails with a one-line message for invalid properties, rejected credentials, a topic that
    /// does not exist, and if no broker responds in time.
    pub fn open(request: TopicRequest) -> Result<Self, Error> {
        let TopicRequest {
            topic,
            properties,
            offsets,
            group_by,
            filter,
            timeout,
            leader_timeout,
            print_note,
        } = request;
        let servers = bootstrap_servers(&properties)?;
        let forced_properties: Vec<_> =
            FORCED_PROPERTIES.into_iter().chain(READER_PROPERTIES).collect();
        let monitor_properties = [forced_properties.as_slice(), &TRIAL_PROPERTIES].concat();
        let (client, ignored_properties) =
            Client::new(&build_client_config(&properties, &[])?, &monitor_properties)
                .map_err(Error::new)?;
        let consumer = Consumer::new(&client, &topic).map_err(Error::new)?;

        let deadline = Instant::now() + timeout;
        let topic_error = |error: String| Error::in_source(&topic, error);
        let count = consumer
            .fetch_partition_count(deadline)
            .map_err(|error| Error::in_source(&servers, error.into_message(timeout)))?
            .map_err(|error| {
                topic_error(consumer.error_with_suggestion(&error, &servers, deadline))
            })?;
        let partition_count =
            PartitionCount::try_from(count).map_err(|error| topic_error(error.to_string()))?;

        let mut monitor = LeaderMonitor::new(consumer, &topic, leader_timeout, print_note);
        let high_watermarks = if properties.reads_uncommitted() {
            // Open transactions hide nothing, so there is nothing to wait for.
            Vec::new()
        } else {
            monitor
                .request(|consumer, deadline| consumer.fetch_high_watermarks(count, deadline))
                .map_err(topic_error)?
        };
        let high_watermarks = HighWatermarks::new(high_watermarks);
        let partitions = resolve_partitions(&mut monitor, count, &offsets, &high_watermarks)
            .map_err(topic_error)?;

        // The fetch size depends on the records to read, which are known only now. A
        // client's configuration cannot be changed, so a second client fetches the records.
        let active_count = partitions.iter().filter(|partition| partition.is_active).count();
        let unread: Vec<_> = partitions.iter().map(|partition| partition.range.clone()).collect();
        let fetch_size =
            FetchSize::new(BYTES_PER_FETCH).fit_to_topic(monitor.consumer_mut(), &unread);
        let client_config =
            build_client_config(&properties, &fetch_size.to_properties(active_count))?;
        let (client, _) = Client::new(&client_config, &forced_properties).map_err(Error::new)?;
        let consumer = Consumer::new(&client, &topic).map_err(Error::new)?;

        Ok(Self {
            labels: LabelInterner::new(group_by.as_ref(), &topic, "a live topic", |source| {
                matches!(source, LabelSource::Header(_) | LabelSource::Hour | LabelSource::Field(_))
            })?
            .with_filter(filter),
            label_header: to_label_header(group_by, &topic)?,
            name: topic,
            servers,
            partition_count,
            consumer,
            monitor,
            partitions,
            timeout,
            idle_time: Duration::ZERO,
            ignored_properties,
            selected_partitions: None,
            header_names: Vec::new(),
            records_scanned_for_headers: 0,
            first_values: FirstValues::default(),
        })
    }

    /// Returns the number of partitions that the topic had when it was opened.
    pub fn partition_count(&self) -> PartitionCount {
        self.partition_count
    }

    /// Asks the broker for the topic's settings. Those that the user may not read are left out.
    pub fn fetch_settings(&self) -> TopicSettings {
        self.consumer.fetch_settings(self.timeout.min(MAX_CONFIG_TIMEOUT))
    }

    /// Asks the topic's cluster for a consumer group's state and members.
    ///
    /// # Errors
    ///
    /// Fails if the user may not describe the group, or its coordinator does not respond in time.
    pub fn describe_group(&self, group: &str) -> Result<GroupDescription, Error> {
        let description = self.consumer.describe_group(group, Instant::now() + self.timeout);
        description.map_err(|error| self.to_group_error(group, &error))
    }

    /// Returns a consumer group's committed offset and the end offset, for each partition.
    ///
    /// # Errors
    ///
    /// Fails in the same cases as [`describe_group`](Self::describe_group).
    pub fn fetch_group_progress(&self, group: &str) -> Result<Vec<GroupProgress>, Error> {
        let count = self.partition_count.get().cast_signed();
        let deadline = || Instant::now() + self.timeout;
        let commits = self.consumer.list_group_offsets(group, count, deadline());
        let commits = commits.map_err(|error| self.to_group_error(group, &error))?;
        let ends = self.consumer.fetch_high_watermarks(count, deadline());
        let ends = ends.map_err(|error| Error::in_source(&self.name, error))?;
        let to_progress =
            |(committed_offset, end_offset)| GroupProgress { committed_offset, end_offset };
        Ok(commits.into_iter().zip(ends).map(to_progress).collect())
    }

    fn to_group_error(&self, group: &str, error: &str) -> Error {
        Error::in_source(
            &self.servers,
            format!("the request for the group {group} failed: {error}"),
        )
    }

    /// Reads only the partitions for which `is_wanted` is true from now on. A partition that is
    /// selected again continues where it stopped.
    pub fn select_partitions(&mut self, is_wanted: impl Fn(u32) -> bool) {
        let wanted =
            (0..self.partition_count.get()).filter(|partition_id| is_wanted(*partition_id));
        self.selected_partitions.get_or_insert_default().extend(wanted);
        for (partition_id, partition) in (0..).zip(&mut self.partitions) {
            partition.is_active = is_wanted(partition_id) && partition.has_records_left();
            if partition.is_started
                && !partition.is_active
                && let Ok(partition_id) = i32::try_from(partition_id)
            {
                self.consumer.stop_partition(partition_id);
                partition.is_started = false;
            }
        }
    }

    /// Starts fetching the active partitions that are not being fetched yet.
    fn start_partitions(&mut self) -> Result<(), Error> {
        let unstarted = (0..).zip(&mut self.partitions);
        let unstarted =
            unstarted.filter(|(_, partition)| partition.is_active && !partition.is_started);
        for (partition_id, partition) in unstarted {
            let started = self.consumer.start_partition(partition_id, partition.range.start);
            started.map_err(|error| Error::in_source(&self.name, error))?;
            partition.is_started = true;
        }
        Ok(())
    }

    /// Returns an upper bound on the number of records that are left to read.
    pub fn remaining_offsets(&self) -> u64 {
        let active = self.partitions.iter().filter(|partition| partition.is_active);
        active.map(|partition| offset_count(&partition.range)).sum()
    }

    /// Counts the offsets that open transactions hide in the partitions that were ever selected.
    fn hidden_offsets(&self) -> Option<HiddenOffsets> {
        let (mut hidden_offsets, mut readable_offsets) = (0_u64, 0_u64);
        for (partition_id, partition) in (0..).zip(&self.partitions) {
            if self
                .selected_partitions
                .as_ref()
                .is_none_or(|selected_partitions| selected_partitions.contains(&partition_id))
            {
                hidden_offsets = hidden_offsets.saturating_add(partition.hidden_offsets);
                readable_offsets = readable_offsets.saturating_add(partition.readable_offsets);
            }
        }
        HiddenOffsets::new(hidden_offsets, readable_offsets)
    }

    /// Returns the properties from files that were ignored because librdkafka does not support
    /// them.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored_properties
    }

    /// Investigates why no record has arrived for a while. Returns an error message if the first
    /// active partition was truncated, or if its leader has been unavailable for too long.
    fn check_for_stall(&mut self) -> Option<String> {
        let (partition_id, partition) =
            (0..).zip(&self.partitions).find(|(_, partition)| partition.is_active)?;
        let (probe_start, was_waiting) = (Instant::now(), self.monitor.is_waiting());
        let error = match self.monitor.probe(partition_id, self.idle_time) {
            Err(error) => error,
            Ok(None) => {
                self.idle_time += probe_start.elapsed();
                return None;
            }
            Ok(Some(end)) if end < partition.range.end => {
                format!("the log now ends at {end}: it was truncated while it was read")
            }
            // librdkafka may be skipping many aborted records, which produce no events.
            Ok(Some(_)) => {
                if was_waiting {
                    // If the old leader hangs, librdkafka would look for the new one much later.
                    let _ = self.consumer.fetch_leaders(Instant::now() + METADATA_TIMEOUT);
                }
                self.idle_time = Duration::ZERO;
                return None;
            }
        };
        let Range { start, end } = partition.range;
        Some(format!(
            "partition {partition_id} was read to offset {start} of {end}: {}: {error}",
            self.servers
        ))
    }
}

impl PartitionState {
    fn has_records_left(&self) -> bool {
        !self.range.is_empty()
    }
}

/// Resolves `offsets` to a range for each partition, after waiting for open transactions.
fn resolve_partitions(
    monitor: &mut LeaderMonitor,
    partition_count: i32,
    offsets: &OffsetRange,
    high_watermarks: &HighWatermarks,
) -> Result<Vec<PartitionState>, String> {
    let mut fetch_offsets = |time| {
        monitor
            .request(|consumer, deadline| consumer.fetch_offsets(partition_count, time, deadline))
    };
    let ends = loop {
        let ends = fetch_offsets(LATEST_OFFSET)?;
        if !high_watermarks.should_wait(ends.iter().map(|end| end.unwrap_or(0))) {
            break ends;
        }
        std::thread::sleep(POLL_INTERVAL);
    };

    // The start time is looked up after the wait, because a broker's search by time does not see
    // past an open transaction.
    let at_start_time = offsets.start_time().map(&mut fetch_offsets);
    let starts = fetch_offsets(EARLIEST_OFFSET)?;
    let committed = offsets
        .consumer_group()
        .map(|group| {
            monitor.request(|consumer, deadline| {
                consumer.fetch_committed_offsets(group, partition_count, deadline)
            })
        })
        .transpose()?;
    let looked_up_starts = at_start_time.transpose()?.or(committed).unwrap_or_default();

    let mut partitions = Vec::new();
    for (index, (start, end)) in starts.into_iter().zip(ends).enumerate() {
        let (start, end) = (start.unwrap_or(0), end.unwrap_or(0));
        let range = offsets.resolve(start..end, looked_up_starts.get(index).copied().flatten());
        partitions.push(PartitionState {
            readable_offsets: offset_count(&range),
            hidden_offsets: high_watermarks.hidden_offsets(index, end),
            is_active: !range.is_empty(),
            is_started: false,
            range,
        });
    }
    Ok(partitions)
}

impl RecordSource for TopicReader {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        self.start_partitions()?;
        let Self {
            consumer,
            partitions,
            labels,
            label_header,
            header_names,
            records_scanned_for_headers,
            first_values,
            ..
        } = self;
        if !partitions.iter().any(|partition| partition.is_active) {
            return Ok(false);
        }

        let poll_start = Instant::now();
        let mut finished = Vec::new();
        let mut first_failure = None;
        let mut is_idle = true;
        consumer.poll(POLL_TIMEOUT, |event| {
            is_idle = false;
            let partition_id = match &event {
                ConsumerEvent::Message(Message { partition, .. })
                | ConsumerEvent::PartitionEnd { partition, .. }
                | ConsumerEvent::Failed { partition, .. } => *partition,
            };
            let partition =
                usize::try_from(partition_id).ok().and_then(|index| partitions.get_mut(index));
            let Some(partition) = partition.filter(|partition| partition.is_active) else {
                return ControlFlow::Continue(());
            };

            match event {
                ConsumerEvent::Message(message) if message.offset < partition.range.end => {
                    partition.range.start = message.offset + 1;
                    if *records_scanned_for_headers < MAX_RECORDS_FOR_HEADER_NAMES {
                        *records_scanned_for_headers += 1;
                        message.add_header_names(header_names);
                    }
                    if first_values.wants_more() {
                        first_values.add(message.value().unwrap_or_default());
                    }
                    let label = intern_label(&message, labels, label_header.as_deref());
                    push_message(&message, label, batch);
                    partition.is_active = partition.has_records_left();
                }
                // This record is past the range, whose last offsets therefore have no records.
                ConsumerEvent::Message(_) => partition.is_active = false,
                ConsumerEvent::PartitionEnd { offset, .. } => {
                    partition.is_active = offset < partition.range.end;
                }
                ConsumerEvent::Failed { error, .. } => {
                    first_failure.get_or_insert((partition_id, error));
                }
            }
            if !partition.is_active {
                partition.is_started = false;
                finished.push(partition_id);
            }
            if batch.is_full() || first_failure.is_some() {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        });

        if let Some((partition, error)) = first_failure {
            return Err(Error::in_source(
                &self.name,
                format_args!("partition {partition}: {error}"),
            ));
        }
        labels
            .require_all_labels(FEWER_LABELS_HINT)
            .map_err(|error| Error::in_source(&self.name, error))?;
        for partition in finished {
            consumer.stop_partition(partition);
        }

        self.idle_time =
            if is_idle { self.idle_time + poll_start.elapsed() } else { Duration::ZERO };
        if self.idle_time >= self.monitor.probe_delay()
            && let Some(error) = self.check_for_stall()
        {
            return Err(Error::in_source(&self.name, error));
        }
        Ok(true)
    }

    fn is_compacted(&self) -> Option<bool> {
        let policy = self.consumer.fetch_cleanup_policy(self.timeout.min(MAX_CONFIG_TIMEOUT))?;
        Some(policy.contains("compact"))
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo {
            labels: self.labels.texts(),
            first_values: self.first_values.values(),
            header_names: &self.header_names,
            hidden_offsets: self.hidden_offsets(),
            ..SourceInfo::default()
        }
    }
}

/// Returns the id of the label by which a record is grouped, or `None` without grouping.
#[inline]
fn intern_label(
    message: &Message<'_>,
    labels: &mut LabelInterner,
    label_header: Option<&CStr>,
) -> Option<u32> {
    let header = label_header.and_then(|name| message.header(name));
    let field = match labels.label_source() {
        Some(LabelSource::Field(name)) => {
            message.value().and_then(|value| extract_value_field(value, name))
        }
        _ => None,
    };
    labels.intern(message.timestamp(), header.or(field.as_deref()))
}

/// Appends a librdkafka message to `batch` as one record. The value itself is not copied. `label`
/// is the id of the text by which the record is grouped (`--by`), or `None` without grouping.
pub(super) fn push_message(message: &Message<'_>, label: Option<u32>, batch: &mut Batch) {
    let metadata = RecordMetadata {
        offset: Some(message.offset),
        timestamp: message.timestamp(),
        value_bytes: Some(message.value_bytes.unwrap_or(0) as u64),
        tombstone: Some(message.value_bytes.is_none()),
        label,
        logged_key_doubt: None,
        is_key_lost: false,
    };
    batch.key_buffer().extend_from_slice(message.key.unwrap_or_default());
    // A topic has no lines, so the offset serves as the record's location.
    let line = u64::try_from(message.offset).unwrap_or(0);
    let weight = 1;
    batch.push(
        message.key.is_some(),
        u32::try_from(message.partition).ok(),
        weight,
        line,
        metadata,
    );

    // A dead letter (a failed record that was copied to another topic) has a header with the
    // partition of the original record. If it kept that partition, its own key did not decide where
    // it went.
    let mut spring_headers = DeadLetter::SOURCE_PARTITION_HEADERS.iter();
    if let Some(source_partition) = spring_headers.find_map(|name| message.header(name)) {
        let is_on_source_partition = source_partition == message.partition.to_be_bytes();
        batch.mark_dead_letter(DeadLetter::from_spring(is_on_source_partition));
    } else if message.header(DeadLetter::CONNECT_HEADER).is_some() {
        batch.mark_dead_letter(DeadLetter::FromConnect);
    }
}

/// Returns the header's name as a C string if records are grouped by a header.
fn to_label_header(group_by: Option<LabelSource>, topic: &str) -> Result<Option<CString>, Error> {
    let Some(LabelSource::Header(name)) = group_by else {
        return Ok(None);
    };
    let name = CString::new(name);
    name.map(Some)
        .map_err(|_| Error::in_source(topic, "the header name must not contain a NUL byte"))
}
