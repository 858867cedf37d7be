//! Reads a sample of a topic, up to a limit on records and bytes.

use std::ops::{ControlFlow, Range};
use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, RecordSource, SourceInfo};
use copartition_analysis::{Error, ReadExtent, SampledSource};

use super::consumer::{Consumer, ConsumerEvent, Message};
use super::offset_range::{distribute_evenly, offset_count};
use super::reader::push_message;
use super::sample_plan::{ReadCost, SamplePlan};
use super::transactions::HighWatermarks;

/// The mean size of a key, and of a whole record, above which fewer records are read. The first
/// limits the memory, the second the traffic.
const KEY_BYTES: u64 = 500;
const RECORD_BYTES: u64 = 5_000;

/// So many records are asked for the names of their headers.
const ASKED_FOR_HEADERS: usize = 100;

/// What is known of a topic before its records are read.
pub(super) struct PendingTopic {
    pub(super) name: String,
    /// The offsets that can be read of each partition.
    pub(super) readable_ranges: Vec<Range<i64>>,
    pub(super) high_watermarks: HighWatermarks,
    /// `None` if the broker does not tell it.
    pub(super) cleanup_policy: Option<String>,
}

/// The records that were read of a topic.
pub struct TopicSample {
    name: String,
    count: PartitionCount,
    extent: ReadExtent,
    is_compacted: Option<bool>,
    headers: Vec<String>,
    /// `None` after they were returned.
    records: Option<Batch>,
    /// Records before this time are left out.
    since: Option<i64>,
}

impl SampledSource for TopicSample {
    fn extent(&self) -> ReadExtent {
        self.extent
    }
}

impl RecordSource for TopicSample {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        let records = self.records.take();
        let has_records = records.is_some();
        *batch = records.unwrap_or_default();
        Ok(has_records)
    }

    fn is_compacted(&self) -> Option<bool> {
        self.is_compacted
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo {
            topic: Some(&self.name),
            partition_count: Some(self.count),
            header_names: &self.headers,
            skips_older_records: self.since.is_some(),
            ..SourceInfo::default()
        }
    }
}

/// A topic while it is read.
pub(super) struct TopicSampler {
    /// When the last record arrived, or the last timeout ended.
    pub(super) last_activity: Instant,
    /// How many timeouts have ended since the last record.
    pub(super) silent_timeouts: u32,
    /// The most records that are read.
    pub(super) planned_records: u64,
    consumer: Consumer,
    sample: TopicSample,
    plans: Vec<SamplePlan>,
}

impl TopicSampler {
    /// Starts to fetch at most `most` records.
    pub(super) fn start(
        mut consumer: Consumer,
        PendingTopic { name, readable_ranges: logs, high_watermarks: written, cleanup_policy }: PendingTopic,
        most: u64,
        since: Option<i64>,
    ) -> Result<Self, String> {
        let count = PartitionCount::try_from(logs.len() as i64).map_err(|why| why.to_string())?;
        let held: Vec<u64> = logs.iter().map(offset_count).collect();
        let shares = distribute_evenly(most, &held);
        let planned: u64 = shares.iter().sum();
        // The bytes of a whole sample are also there for a topic with fewer records.
        let room = most / planned.max(1);
        let mut plans = Vec::new();
        for (partition, (log, records)) in (0_i32..).zip(logs.iter().zip(shares)) {
            let bytes = |each| records.saturating_mul(room).saturating_mul(each);
            let budget =
                ReadCost { records, key_bytes: bytes(KEY_BYTES), bytes: bytes(RECORD_BYTES) };
            let plan = SamplePlan::new(log.clone(), budget, partition as u32, count.get());
            if let Some(wanted) = plan.next_range() {
                consumer.start_partition(partition, wanted.start)?;
            }
            plans.push(plan);
        }
        let hidden = logs.iter().enumerate().map(|(at, log)| written.hidden_offsets(at, log.end));
        let (offsets, behind_transaction) = (total(held.into_iter()), total(hidden));
        let sample = TopicSample {
            name,
            count,
            extent: ReadExtent { offsets, behind_transaction, ..ReadExtent::default() },
            is_compacted: cleanup_policy.map(|policy| policy.contains("compact")),
            headers: Vec::new(),
            records: Some(Batch::new()),
            since,
        };
        Ok(Self {
            last_activity: Instant::now(),
            silent_timeouts: 0,
            planned_records: planned,
            consumer,
            sample,
            plans,
        })
    }

    pub(super) fn name(&self) -> &str {
        &self.sample.name
    }

    pub(super) fn consumer(&self) -> &Consumer {
        &self.consumer
    }

    pub(super) fn is_done(&self) -> bool {
        self.plans.iter().all(|plan| plan.next_range().is_none())
    }

    /// Returns the records, with what is unread.
    pub(super) fn finish(self) -> TopicSample {
        let extent = ReadExtent {
            skipped: total(self.plans.iter().map(SamplePlan::skipped_offsets)),
            is_missing_newest: !self.plans.iter().all(SamplePlan::has_newest_record),
            ..self.sample.extent
        };
        TopicSample { extent, ..self.sample }
    }

    /// Takes the records that have arrived, and returns whether anything has. Waits at most this long.
    pub(super) fn poll(&mut self, within: Duration) -> Result<bool, String> {
        let Self { plans, consumer, sample, .. } = self;
        let TopicSample { records, headers, since, .. } = sample;
        let records = records.get_or_insert_default();
        // The partitions that are finished or go on elsewhere, each with the offset that is wanted next.
        let mut moved: Vec<(i32, Option<i64>)> = Vec::new();
        let (mut failed, mut has_arrived) = (None, false);
        consumer.poll(within, |event| {
            has_arrived = true;
            let (ConsumerEvent::Message(Message { partition, .. })
            | ConsumerEvent::PartitionEnd { partition, .. }
            | ConsumerEvent::Failed { partition, .. }) = event;
            let plan = usize::try_from(partition).ok().and_then(|at| plans.get_mut(at));
            let plan = plan.filter(|_| moved.iter().all(|(moved, _)| *moved != partition));
            let Some((wanted, plan)) = plan.and_then(|plan| Some((plan.next_range()?, plan)))
            else {
                // A busy partition would fill the queue for as long as it is not stopped.
                return ControlFlow::Break(());
            };
            let fetched_up_to = match event {
                ConsumerEvent::Message(message) if wanted.contains(&message.offset) => {
                    // Older records can follow the first offset of a time: producers set the times of
                    // records, and the marker of a transaction has the broker's time.
                    if since.is_none_or(|since| message.timestamp() >= Some(since)) {
                        if records.len() < ASKED_FOR_HEADERS {
                            message.add_header_names(headers);
                        }
                        push_message(&message, None, records);
                    }
                    plan.count_record(message.offset, cost(&message));
                    Some(message.offset + 1)
                }
                ConsumerEvent::Message(Message { offset, .. })
                | ConsumerEvent::PartitionEnd { offset, .. } => {
                    if offset < wanted.end {
                        return ControlFlow::Continue(());
                    }
                    plan.skip_empty_range();
                    None
                }
                ConsumerEvent::Failed { error: why, .. } => {
                    failed = Some(why);
                    return ControlFlow::Break(());
                }
            };
            let next = plan.next_range().map(|wanted| wanted.start);
            if next.is_none() || next != fetched_up_to {
                moved.push((partition, next));
            }
            ControlFlow::Continue(())
        });
        if let Some(why) = failed {
            return Err(why);
        }
        for (partition, next) in moved {
            consumer.stop_partition(partition);
            if let Some(next) = next {
                consumer.start_partition(partition, next)?;
            }
        }
        if has_arrived {
            (self.last_activity, self.silent_timeouts) = (Instant::now(), 0);
        }
        Ok(has_arrived)
    }
}

fn cost(message: &Message<'_>) -> ReadCost {
    let key_bytes = message.key.map_or(0, <[u8]>::len) as u64;
    ReadCost { records: 1, key_bytes, bytes: key_bytes + message.value_bytes.unwrap_or(0) as u64 }
}

fn total(counts: impl Iterator<Item = u64>) -> u64 {
    counts.fold(0, u64::saturating_add)
}
