//! Reads the oldest and the newest records of a topic, up to a limit.

use std::ops::{ControlFlow, Range};
use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::records::{Batch, Source};
use copartition_analysis::{Error, Extent, Sample};

use super::consumer::{Consumer, Event, Message};
use super::offsets::shares;
use super::reader::push;

/// The mean size of a key, and of a whole record, above which fewer records are read. The first
/// limits the memory, the second the traffic.
const KEY_BYTES: u64 = 500;
const RECORD_BYTES: u64 = 5_000;

/// So many records are asked for the names of their headers.
const ASKED_FOR_HEADERS: usize = 100;

/// The records that were read of a topic.
pub struct TopicSample {
    consumer: Consumer,
    name: String,
    count: PartitionCount,
    extent: Extent,
    headers: Vec<String>,
    /// `None` after they were returned.
    records: Option<Batch>,
    skips_older_records: bool,
}

impl Sample for TopicSample {
    fn extent(&self) -> Extent {
        self.extent
    }

    fn ask_is_compacted(&self) -> bool {
        let policy = self.consumer.cleanup_policy(Duration::from_secs(10));
        policy.is_some_and(|policy| policy.contains("compact"))
    }
}

impl Source for TopicSample {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        let records = self.records.take();
        let has_records = records.is_some();
        *batch = records.unwrap_or_default();
        Ok(has_records)
    }

    fn headers(&self) -> &[String] {
        &self.headers
    }

    fn topic(&self) -> Option<&str> {
        Some(&self.name)
    }

    fn known_partition_count(&self) -> Option<PartitionCount> {
        Some(self.count)
    }

    fn skips_older_records(&self) -> bool {
        self.skips_older_records
    }
}

/// A topic while it is read.
pub(super) struct Sampling {
    /// When the last record arrived, or the last timeout ended.
    pub(super) heard: Instant,
    /// How many timeouts have ended since the last record.
    pub(super) silent_timeouts: u32,
    /// The most records that are read.
    pub(super) planned: u64,
    sample: TopicSample,
    /// What is left to read of each partition. The last stretch is read now.
    partitions: Vec<Vec<Stretch>>,
}

/// Offsets that are read from their start, until one of the limits is reached.
#[derive(Debug, PartialEq, Eq)]
struct Stretch {
    offsets: Range<i64>,
    records: u64,
    key_bytes: u64,
    bytes: u64,
}

impl Sampling {
    /// Starts to fetch at most `most` records of the offsets `logs`, which has a range per partition.
    pub(super) fn start(
        mut consumer: Consumer,
        name: &str,
        logs: &[Range<i64>],
        most: u64,
        skips_older_records: bool,
    ) -> Result<Self, String> {
        let count = PartitionCount::try_from(logs.len() as i64).map_err(|why| why.to_string())?;
        let held: Vec<u64> = logs.iter().map(length).collect();
        let shares = shares(most, &held);
        let planned: u64 = shares.iter().sum();
        // The bytes of a whole sample are also there for a topic with fewer records.
        let room = most / planned.max(1);
        let partitions: Vec<_> =
            logs.iter().zip(&shares).map(|(log, share)| stretches(log, *share, room)).collect();
        for (partition, stretches) in (0..).zip(&partitions) {
            if let Some(first) = stretches.last() {
                consumer.start(partition, first.offsets.start)?;
            }
        }
        let offsets = held.iter().fold(0, |sum: u64, held| sum.saturating_add(*held));
        let sample = TopicSample {
            consumer,
            name: name.into(),
            count,
            extent: Extent { offsets, is_whole: planned == offsets },
            headers: Vec::new(),
            records: Some(Batch::new()),
            skips_older_records,
        };
        Ok(Self { heard: Instant::now(), silent_timeouts: 0, planned, sample, partitions })
    }

    pub(super) fn name(&self) -> &str {
        &self.sample.name
    }

    pub(super) fn consumer(&self) -> &Consumer {
        &self.sample.consumer
    }

    pub(super) fn is_done(&self) -> bool {
        self.partitions.iter().all(Vec::is_empty)
    }

    pub(super) fn finish(self) -> TopicSample {
        self.sample
    }

    /// Takes the records that have arrived, and returns whether anything has. Waits at most this long.
    pub(super) fn take(&mut self, within: Duration) -> Result<bool, String> {
        let Self { partitions, sample, .. } = self;
        let TopicSample { consumer, records, headers, extent, .. } = sample;
        let records = records.get_or_insert_default();
        let (mut ended, mut failed, mut has_arrived) = (Vec::new(), None, false);
        consumer.poll(within, |event| {
            has_arrived = true;
            let (Event::Message(Message { partition, .. })
            | Event::End { partition, .. }
            | Event::Failed { partition, .. }) = event;
            let stretches = usize::try_from(partition).ok().and_then(|at| partitions.get_mut(at));
            let stretch = stretches.and_then(|stretches| stretches.last_mut());
            let Some(stretch) = stretch.filter(|_| !ended.contains(&partition)) else {
                // A busy partition would fill the queue for as long as it is not stopped.
                return ControlFlow::Break(());
            };
            let is_ended = match event {
                Event::Message(message) if message.offset < stretch.offsets.end => {
                    if records.len() < ASKED_FOR_HEADERS {
                        message.add_header_names(headers);
                    }
                    push(&message, None, records);
                    let is_ended = stretch.take(&message);
                    extent.is_whole &= !is_ended || stretch.offsets.is_empty();
                    is_ended
                }
                Event::Message(_) => true,
                Event::End { offset, .. } => offset >= stretch.offsets.end,
                Event::Failed { why, .. } => {
                    failed = Some(why);
                    return ControlFlow::Break(());
                }
            };
            ended.extend(is_ended.then_some(partition));
            ControlFlow::Continue(())
        });
        if let Some(why) = failed {
            return Err(why);
        }
        for partition in ended {
            consumer.stop(partition);
            let stretches = usize::try_from(partition).ok().and_then(|at| partitions.get_mut(at));
            let Some(stretches) = stretches else { continue };
            stretches.pop();
            if let Some(next) = stretches.last() {
                consumer.start(partition, next.offsets.start)?;
            }
        }
        if has_arrived {
            (self.heard, self.silent_timeouts) = (Instant::now(), 0);
        }
        Ok(has_arrived)
    }
}

impl Stretch {
    /// Counts a record, and returns whether it is the last one to read.
    fn take(&mut self, message: &Message<'_>) -> bool {
        let key = message.key.map_or(0, <[u8]>::len) as u64;
        self.offsets.start = message.offset + 1;
        self.records -= 1;
        self.key_bytes = self.key_bytes.saturating_sub(key);
        self.bytes = self.bytes.saturating_sub(key + message.value_bytes.unwrap_or(0) as u64);
        self.offsets.is_empty() || [self.records, self.key_bytes, self.bytes].contains(&0)
    }
}

/// Plans to read `share` records of a partition: all, or the newest and the oldest ones. A change of
/// the producers or of the key's form shows only if both are read. Each record may be `room` times as
/// large as usual.
fn stretches(log: &Range<i64>, share: u64, room: u64) -> Vec<Stretch> {
    let stretch = |offsets, records: u64| {
        let bytes = |each| records.saturating_mul(room).saturating_mul(each);
        Stretch { offsets, records, key_bytes: bytes(KEY_BYTES), bytes: bytes(RECORD_BYTES) }
    };
    let newest = if share < length(log) { share.div_ceil(2) } else { share };
    let middle = log.end.saturating_sub_unsigned(newest);
    let both = [stretch(middle..log.end, newest), stretch(log.start..middle, share - newest)];
    both.into_iter().filter(|stretch| stretch.records > 0).collect()
}

fn length(range: &Range<i64>) -> u64 {
    u64::try_from(range.end - range.start).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partition_is_read_whole_or_at_both_ends() {
        for (share, expected) in [
            (0, &[][..]),
            (1, &[(99..100, 1)]),
            (5, &[(97..100, 3), (10..97, 2)]),
            (89, &[(55..100, 45), (10..55, 44)]),
            (90, &[(10..100, 90)]),
        ] {
            let planned = stretches(&(10..100), share, 1);
            let planned: Vec<_> = planned.into_iter().map(|it| (it.offsets, it.records)).collect();
            assert_eq!(planned, expected, "{share}");
        }
    }
}
