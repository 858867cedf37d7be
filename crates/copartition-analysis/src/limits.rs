//! The limits that no input exceeds, so that none takes all memory. A limit that only one module needs
//! is in that module.

pub use copartition_message::MAX_SETTINGS;

/// The most bytes that a line or a row may have: an input without line ends, such as a disk image,
/// must not take all memory.
pub const MAX_LINE_BYTES: usize = 64 << 20;

/// The most fields that a row may have.
pub const MAX_FIELDS: usize = 100_000;

/// The default for the memory of the keys that are kept, with what is known about each. If they need
/// more, a sample is kept.
pub const DEFAULT_KEY_MEMORY: usize = 256 << 20;

/// The same for all live topics of a command together, which often runs in a small container.
pub const LIVE_KEY_MEMORY: usize = 64 << 20;

/// The same for `identify`, which hashes each key many times.
pub const IDENTIFY_KEY_MEMORY: usize = 64 << 20;

/// The same for the keys that `scan` keeps of all topics, to find those that share keys.
pub const SCAN_KEY_MEMORY: usize = 32 << 20;

/// The most partitions for which something is counted one by one. Kafka has fewer in a whole cluster.
pub const MAX_COUNTED_PARTITIONS: u32 = 1 << 20;

/// The most records that `find` keeps to list them in one answer.
pub const MAX_LISTED_RECORDS: usize = 100_000;

/// The most bytes of keys that `verify` keeps to list their records.
pub const MAX_LISTED_BYTES: usize = 64 << 20;

/// The most digests of keys that `verify` keeps to count them.
pub const MAX_DIGESTS: usize = 1 << 20;

/// The most bytes of keys that are hashed with every known rule.
pub const MAX_HASHED_BYTES: usize = 8 << 20;

/// The longest key that is: Kafka refuses records above a megabyte by default.
pub const MAX_HASHED_KEY_BYTES: usize = 1 << 20;
