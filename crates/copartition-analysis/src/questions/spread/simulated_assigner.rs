//! Simulates where a client sends the records that its partitioner leaves unassigned, which are
//! usually those with a null key.
//!
//! [`SimulatedAssigner`] is the value of the `--unassigned` option. [`Assigner`] runs the
//! simulation with the core crate's ports of the clients' assigners. It works in **runs**,
//! consecutive records that go to the same partition, so that an input row that stands for many
//! records does not need one step per record.

use std::fmt;
use std::num::NonZeroU64;
use std::str::FromStr;

use copartition::PartitionCount;
use copartition::assign::{BuiltIn, RoundRobin, Sticky, StickyCache};
use fastrand::Rng;
use serde::{Serialize, Serializer};

use crate::arguments::parse_unsigned;
use crate::error::Error;

/// How to count unassigned records, whose partition the client chooses when it sends: on no
/// partition, or by simulating the client's assigner.
///
/// The text form is the CLI's: `apart`, `round-robin`, `sticky:1000`, `builtin:16384`.
///
/// ```
/// use copartition_analysis::SimulatedAssigner;
///
/// assert_eq!("builtin:16384".parse(), Ok(SimulatedAssigner::BuiltIn { bytes: 16384 }));
/// assert_eq!(
///     "sticky".parse::<SimulatedAssigner>(),
///     Err("use apart, round-robin, sticky:RECORDS_PER_BATCH or builtin:BYTES, such as sticky:100".into())
/// );
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SimulatedAssigner {
    /// Unassigned records are counted on no partition.
    #[default]
    Apart,
    /// Records go to each partition in turn, starting with partition 0.
    RoundRobin,
    /// Records are placed by [`StickyCache`], as in kafka-clients 2.4 to 3.2. A batch ends only
    /// when it is full.
    Sticky {
        /// How many records fill a batch.
        records_per_batch: NonZeroU64,
    },
    /// Records are placed by [`BuiltIn`], as in kafka-clients 3.3 and later, with equally busy
    /// partitions.
    ///
    /// A record's size is its key's size plus [`Self::RECORD_OVERHEAD_BYTES`], as in a batch
    /// without values, headers and compression.
    BuiltIn {
        /// `batch.size`: after this many bytes another partition is chosen. From 1 to
        /// [`Self::MAX_BATCH_BYTES`].
        bytes: u32,
    },
}

impl SimulatedAssigner {
    /// The size of a record with an empty key and no value in Kafka's record format 2. It has one
    /// byte each for the length, the attributes, the timestamp delta, the offset delta, the key
    /// length, the value length and the header count.
    pub const RECORD_OVERHEAD_BYTES: u32 = 7;

    /// The largest supported `batch.size`. From 2^30 on, the client's own `2 * batch.size`
    /// overflows.
    pub const MAX_BATCH_BYTES: u32 = (1 << 30) - 1;

    /// Parses the value of an option. `name` is the option's name, for the error message.
    ///
    /// # Errors
    ///
    /// Fails if the text names no assigner, or if its number is out of range.
    pub fn parse_option(name: &str, text: &str) -> Result<Self, Error> {
        text.parse().map_err(|error| Error::new(format_args!("{name}: {error}, got {text:?}")))
    }
}

impl FromStr for SimulatedAssigner {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.split_once(':').map(|(kind, number)| (kind, number.as_bytes())) {
            None if text == "apart" => Ok(Self::Apart),
            None if text == "round-robin" => Ok(Self::RoundRobin),
            Some(("sticky", number)) => match parse_unsigned(number).and_then(NonZeroU64::new) {
                Some(records_per_batch) => Ok(Self::Sticky { records_per_batch }),
                None => Err("give the records per batch, 1 or more, such as sticky:100".into()),
            },
            Some(("builtin", number)) => match parse_unsigned(number) {
                Some(bytes @ 1..=Self::MAX_BATCH_BYTES) => Ok(Self::BuiltIn { bytes }),
                _ => Err(format!(
                    "give batch.size in bytes, from 1 to {}, such as builtin:16384",
                    Self::MAX_BATCH_BYTES
                )),
            },
            _ => Err("use apart, round-robin, sticky:RECORDS_PER_BATCH or builtin:BYTES, such as \
                      sticky:100"
                .into()),
        }
    }
}

impl fmt::Display for SimulatedAssigner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Apart => f.write_str("apart"),
            Self::RoundRobin => f.write_str("round-robin"),
            Self::Sticky { records_per_batch } => write!(f, "sticky:{records_per_batch}"),
            Self::BuiltIn { bytes } => write!(f, "builtin:{bytes}"),
        }
    }
}

/// Serializes the text form, such as `sticky:100`.
impl Serialize for SimulatedAssigner {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// The number of runs per input row that are simulated with random draws. Further records are
/// spread evenly, because simulating a large weight would take too long. With this many runs and 12
/// partitions, the relative standard deviation of a partition's share is 1.4%.
const MAX_RANDOM_RUNS_PER_ROW: u64 = 1 << 16;

/// The running state of a [`SimulatedAssigner`].
pub(super) enum Assigner {
    Apart,
    RoundRobin(RoundRobin),
    Sticky(StickySimulation),
    BuiltIn(BuiltInSimulation),
}

/// Consecutive records that go to the same partition.
#[derive(Clone, Copy)]
struct Run {
    partition: u32,
    records: u64,
}

impl Assigner {
    /// Starts a simulation. `seed` makes its random choices repeatable.
    pub(super) fn new(kind: SimulatedAssigner, seed: u64) -> Self {
        let rng = Rng::with_seed(seed);
        match kind {
            SimulatedAssigner::Apart => Self::Apart,
            SimulatedAssigner::RoundRobin => Self::RoundRobin(RoundRobin::new()),
            SimulatedAssigner::Sticky { records_per_batch } => Self::Sticky(StickySimulation {
                cache: StickyCache::new(),
                records_per_batch: records_per_batch.get(),
                current_batch: None,
                rng,
            }),
            SimulatedAssigner::BuiltIn { bytes } => {
                let batch_bytes = bytes.clamp(1, SimulatedAssigner::MAX_BATCH_BYTES);
                Self::BuiltIn(BuiltInSimulation {
                    built_in: BuiltIn::new(batch_bytes.cast_signed()),
                    batch_bytes: batch_bytes.into(),
                    produced_bytes: 0,
                    rng,
                })
            }
        }
    }

    /// Assigns partitions to an input row that stands for `records` records with the same key.
    ///
    /// Calls `add_records(partition, records)` for each group of records that it places. Returns
    /// `false` if this assigner places no records.
    pub(super) fn assign(
        &mut self,
        partition_count: PartitionCount,
        records: u64,
        key: Option<&[u8]>,
        mut add_records: impl FnMut(u32, u64),
    ) -> bool {
        let key_bytes = key.map_or(0, <[u8]>::len) as u64;
        let record_bytes = u64::from(SimulatedAssigner::RECORD_OVERHEAD_BYTES) + key_bytes;
        let (records_per_run, random_runs) = match self {
            Self::Apart => return false,
            // Each run is one record, and no run is random, so all full rounds are added at once.
            Self::RoundRobin(_) => (1, 0),
            Self::Sticky(sticky) => (sticky.records_per_batch, MAX_RANDOM_RUNS_PER_ROW),
            Self::BuiltIn(built_in) => {
                (built_in.batch_bytes.div_ceil(record_bytes), MAX_RANDOM_RUNS_PER_ROW)
            }
        };

        // Spread the runs beyond `random_runs` evenly. A round is one run on every partition.
        let runs_per_round = u64::from(partition_count.get());
        let records_per_round = records_per_run.saturating_mul(runs_per_round);
        let rounds = (records / records_per_run).saturating_sub(random_runs) / runs_per_round;
        if rounds > 0 {
            for partition in 0..partition_count.get() {
                add_records(partition, rounds * records_per_run);
            }
        }

        // Simulate the remaining records run by run.
        let mut remaining = records - rounds * records_per_round;
        while remaining > 0 {
            let run = match self {
                Self::Apart => return false,
                Self::RoundRobin(round_robin) => {
                    Run { partition: round_robin.partition(partition_count), records: 1 }
                }
                Self::Sticky(sticky) => sticky.next_run(partition_count, remaining),
                Self::BuiltIn(built_in) => {
                    built_in.next_run(partition_count, remaining, record_bytes)
                }
            };
            add_records(run.partition, run.records);
            remaining -= run.records;
        }
        true
    }
}

/// The state of [`SimulatedAssigner::Sticky`], which stays on a partition until its batch is full.
pub(super) struct StickySimulation {
    cache: StickyCache,
    records_per_batch: u64,
    /// The partition and the size of the newest batch. No other batch is unfinished.
    current_batch: Option<Run>,
    rng: Rng,
}

impl StickySimulation {
    /// Places up to `max_records` records, stopping when the batch is full.
    fn next_run(&mut self, partition_count: PartitionCount, max_records: u64) -> Run {
        let Self { cache, records_per_batch, current_batch, rng } = self;
        let has_open_batch = |partition| {
            current_batch.is_some_and(|batch| {
                batch.partition == partition && batch.records < *records_per_batch
            })
        };
        let partition = cache.place(partition_count, has_open_batch, || rng.i32(..));

        let records_in_batch = match *current_batch {
            Some(batch) if has_open_batch(partition) => batch.records,
            _ => 0,
        };
        let records = max_records.min(*records_per_batch - records_in_batch);
        *current_batch = Some(Run { partition, records: records_in_batch + records });
        Run { partition, records }
    }
}

/// The state of [`SimulatedAssigner::BuiltIn`], which stays on a partition for `batch.size` bytes.
pub(super) struct BuiltInSimulation {
    built_in: BuiltIn,
    /// The client's `batch.size`.
    batch_bytes: u64,
    /// The bytes sent to the current partition since it was chosen.
    produced_bytes: u64,
    rng: Rng,
}

impl BuiltInSimulation {
    /// Places up to `max_records` records of `record_bytes` each, stopping when the assigner
    /// switches to another partition.
    fn next_run(
        &mut self,
        partition_count: PartitionCount,
        max_records: u64,
        record_bytes: u64,
    ) -> Run {
        let Self { built_in, batch_bytes, produced_bytes, rng } = self;
        let sticky: Sticky = built_in.peek(partition_count, || rng.i32(..));
        let records = max_records.min((*batch_bytes - *produced_bytes).div_ceil(record_bytes));

        // The assigner only sums bytes, so one update for the run equals one update per record.
        // Appending more than `batch.size` has the same effect as appending exactly that much.
        let appended_bytes = records.saturating_mul(record_bytes).min(*batch_bytes);
        *produced_bytes += appended_bytes;
        let appended_bytes = i32::try_from(appended_bytes).unwrap_or(i32::MAX);
        let is_batch_full = true;
        built_in.update(sticky, appended_bytes, is_batch_full, partition_count, || rng.i32(..));
        if built_in.is_changed(sticky) {
            *produced_bytes = 0;
        }
        Run { partition: sticky.partition(), records }
    }
}
