use std::fmt;
use std::num::NonZeroU64;
use std::str::FromStr;

use copartition::PartitionCount;
use copartition::assign::{BuiltIn, RoundRobin, Sticky, StickyCache};
use fastrand::Rng;
use serde::{Serialize, Serializer};

use crate::arguments::parse_unsigned;
use crate::error::Error;

/// How to count unassigned records, whose partition the client chooses when it sends: apart, or by
/// simulating its assigner.
///
/// Written as on the command line: `apart`, `round-robin`, `sticky:1000`, `builtin:16384`.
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
    /// They are counted on no partition.
    #[default]
    Apart,
    /// They go to one partition after the other, from 0.
    RoundRobin,
    /// They are placed by [`StickyCache`], as in kafka-clients 2.4 to 3.2. A batch ends only when
    /// it is full.
    Sticky {
        /// How many records fill a batch.
        records_per_batch: NonZeroU64,
    },
    /// They are placed by [`BuiltIn`], as in kafka-clients 3.3 and later, with equally busy
    /// partitions.
    ///
    /// The size of a record is that of its key plus [`Self::RECORD_OVERHEAD_BYTES`], as in a batch without
    /// values, headers and compression.
    BuiltIn {
        /// `batch.size`: after this many bytes another partition is chosen. From 1 to
        /// [`Self::MAX_BATCH_BYTES`].
        bytes: u32,
    },
}

impl SimulatedAssigner {
    /// The size of a record of format 2 in a batch, with an empty key and no value: its length, its
    /// attributes, the deltas of its time and offset, two lengths and the number of its headers.
    pub const RECORD_OVERHEAD_BYTES: u32 = 7;

    /// From 2^30 on, the client's own `2 * batch.size` overflows.
    pub const MAX_BATCH_BYTES: u32 = (1 << 30) - 1;

    /// Reads the text of an option; `name` is its name in the error.
    ///
    /// # Errors
    ///
    /// A text that names no assigner, and a number that is out of range.
    pub fn parse_option(name: &str, text: &str) -> Result<Self, Error> {
        text.parse().map_err(|why| Error::new(format_args!("{name}: {why}, got {text:?}")))
    }
}

impl FromStr for SimulatedAssigner {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.split_once(':').map(|(how, number)| (how, number.as_bytes())) {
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

/// As its text.
impl Serialize for SimulatedAssigner {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Places records in runs. A run is a series of records for one partition.
pub(crate) enum Assigner {
    Apart,
    RoundRobin(RoundRobin),
    Sticky(StickyRuns),
    BuiltIn(BuiltInRuns),
}

/// The most runs that are simulated for one row. Further records are spread evenly, since a large
/// weight would take too long. With this many runs, the relative standard deviation of a
/// partition's share is 1.4 % with 12 partitions.
const MOST_DRAWN_RUNS: u64 = 1 << 16;

impl Assigner {
    pub(crate) fn new(simulated: SimulatedAssigner, seed: u64) -> Self {
        let rng = Rng::with_seed(seed);
        match simulated {
            SimulatedAssigner::Apart => Self::Apart,
            SimulatedAssigner::RoundRobin => Self::RoundRobin(RoundRobin::new()),
            SimulatedAssigner::Sticky { records_per_batch } => Self::Sticky(StickyRuns {
                cache: StickyCache::new(),
                per_batch: records_per_batch.get(),
                open: None,
                rng,
            }),
            SimulatedAssigner::BuiltIn { bytes } => {
                let bytes = bytes.clamp(1, SimulatedAssigner::MAX_BATCH_BYTES);
                let built_in = BuiltIn::new(bytes.cast_signed());
                Self::BuiltIn(BuiltInRuns { built_in, bytes: bytes.into(), produced: 0, rng })
            }
        }
    }

    /// Places a row that stands for `records` records with one key. Calls `place` with each
    /// partition and its number of new records.
    ///
    /// Returns whether the records get a partition.
    pub(crate) fn assign(
        &mut self,
        n: PartitionCount,
        records: u64,
        key: Option<&[u8]>,
        mut place: impl FnMut(u32, u64),
    ) -> bool {
        let key_bytes = key.map_or(0, <[u8]>::len) as u64;
        let record_bytes = u64::from(SimulatedAssigner::RECORD_OVERHEAD_BYTES) + key_bytes;
        let (per_run, drawn) = match self {
            Self::Apart => return false,
            Self::RoundRobin(_) => (1, 0),
            Self::Sticky(runs) => (runs.per_batch, MOST_DRAWN_RUNS),
            Self::BuiltIn(runs) => (runs.bytes.div_ceil(record_bytes), MOST_DRAWN_RUNS),
        };
        // A round is one run on each partition. Beyond `drawn` runs, whole rounds are added at
        // once.
        let per_round = per_run.saturating_mul(u64::from(n.get()));
        let rounds = (records / per_run).saturating_sub(drawn) / u64::from(n.get());
        if rounds > 0 {
            (0..n.get()).for_each(|partition| place(partition, rounds * per_run));
        }
        let mut left = records - rounds * per_round;
        while left > 0 {
            let (partition, run) = match self {
                Self::Apart => return false,
                Self::RoundRobin(round_robin) => (round_robin.partition(n), 1),
                Self::Sticky(runs) => runs.next(n, left),
                Self::BuiltIn(runs) => runs.next(n, left, record_bytes),
            };
            place(partition, run);
            left -= run;
        }
        true
    }
}

pub(crate) struct StickyRuns {
    cache: StickyCache,
    per_batch: u64,
    /// The partition with an unfinished batch, and its number of records. No other partition has
    /// one.
    open: Option<(u32, u64)>,
    rng: Rng,
}

impl StickyRuns {
    fn next(&mut self, n: PartitionCount, most: u64) -> (u32, u64) {
        let Self { cache, per_batch, open, rng } = self;
        let has_room =
            |partition| open.is_some_and(|(of, records)| of == partition && records < *per_batch);
        let partition = cache.place(n, has_room, || rng.i32(..));
        let records = open.filter(|_| has_room(partition)).map_or(0, |(_, records)| records);
        let run = most.min(*per_batch - records);
        *open = Some((partition, records + run));
        (partition, run)
    }
}

pub(crate) struct BuiltInRuns {
    built_in: BuiltIn,
    bytes: u64,
    /// The bytes for the partition since it was chosen.
    produced: u64,
    rng: Rng,
}

impl BuiltInRuns {
    /// Returns the partition and the length of the next run, which has at most `most` records. The
    /// assigner only sums bytes, so one update for the run equals one update per record.
    fn next(&mut self, n: PartitionCount, most: u64, record_bytes: u64) -> (u32, u64) {
        let Self { built_in, bytes, produced, rng } = self;
        let sticky: Sticky = built_in.peek(n, || rng.i32(..));
        let run = most.min((*bytes - *produced).div_ceil(record_bytes));
        // A larger record has the same effect as one of exactly the threshold's size.
        let appended = run.saturating_mul(record_bytes).min(*bytes);
        *produced += appended;
        let appended = i32::try_from(appended).unwrap_or(i32::MAX);
        built_in.update(sticky, appended, true, n, || rng.i32(..));
        if built_in.is_changed(sticky) {
            *produced = 0;
        }
        (sticky.partition(), run)
    }
}
