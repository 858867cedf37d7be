//! The values of options that are not given. They are public, so that help texts can show them.

use copartition::{Partitioner, Resolved, resolve};

use crate::error::Error;

/// The partitioner that records are placed with, or that a client is compared with.
pub const PARTITIONER: &str = Partitioner::DEFAULT_NAME;

/// How many keys or records an answer lists.
pub const TOP: usize = 10;

/// The seed for the random choices of a simulated assigner.
pub const SEED: u64 = 0;

/// How many keys `keys-for` makes for each partition.
pub const KEYS_PER_PARTITION: usize = 1;

/// What these keys start with.
pub const KEY_PREFIX: &str = "key-";

/// The partition count that `choose-key` compares keys for.
pub const CHOOSE_KEY_PARTITIONS: u32 = 12;

/// The most records that `scan` reads of a topic.
pub const SCAN_SAMPLE_RECORDS: u64 = 10_000;

/// The brokers in the commands that `where` prints.
pub const BOOTSTRAP_SERVERS: &str = "localhost:9092";

/// Returns the given partitioner, or else [`PARTITIONER`].
pub(crate) fn partitioner_or_default(given: Option<Resolved>) -> Result<Resolved, Error> {
    given.map_or_else(|| resolve(PARTITIONER).map_err(Error::new), Ok)
}
