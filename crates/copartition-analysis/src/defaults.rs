//! The default values of options. They are public so that the CLI's help can show them.

use copartition::{Partitioner, Resolved, resolve};

use crate::error::Error;

/// The partitioner that records are placed with, or that a client is compared with.
pub const PARTITIONER: &str = Partitioner::DEFAULT_NAME;

/// How many keys or records a result lists.
pub const TOP: usize = 10;

/// The seed for the random choices of a simulated assigner.
pub const SEED: u64 = 0;

/// How many keys `keys-for` makes for each partition.
pub const KEYS_PER_PARTITION: usize = 1;

/// The prefix of the keys that `keys-for` generates.
pub const KEY_PREFIX: &str = "key-";

/// The partition count that `choose-key` compares keys for.
pub const CHOOSE_KEY_PARTITIONS: u32 = 12;

/// The maximum number of records that `scan` reads from each topic.
pub const SCAN_SAMPLE_RECORDS: u64 = 10_000;

/// The brokers in the commands that `where` prints.
pub const BOOTSTRAP_SERVERS: &str = "localhost:9092";

/// Returns the partitioner that the user chose, or [`PARTITIONER`] if there is none.
pub(crate) fn partitioner_or_default(chosen: Option<Resolved>) -> Result<Resolved, Error> {
    match chosen {
        Some(partitioner) => Ok(partitioner),
        None => resolve(PARTITIONER).map_err(Error::new),
    }
}
