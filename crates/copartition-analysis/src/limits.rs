//! Size limits that keep any input from exhausting memory. A limit that only one module needs is
//! defined in that module.

pub use copartition_message::MAX_SETTINGS;

/// The maximum size of a line or row, in bytes. Without it, an input with no line endings, such as
/// a disk image, would be buffered in full.
pub const MAX_LINE_BYTES: usize = 64 << 20;

/// The maximum number of fields in a row.
pub const MAX_FIELDS: usize = 100_000;

/// The default memory budget, in bytes, for the stored keys and what is known about each. If the
/// keys need more, only a sample of them is kept.
pub const DEFAULT_KEY_MEMORY: usize = 256 << 20;

/// The default memory budget, in bytes, for the keys of all live topics of one command together. It
/// is below [`DEFAULT_KEY_MEMORY`] because such a command often runs in a small container.
pub const LIVE_KEY_MEMORY: usize = 64 << 20;

/// The memory budget, in bytes, for the keys of `identify` and `verify`, which list few keys.
pub const IDENTIFY_KEY_MEMORY: usize = 64 << 20;

/// The memory budget, in bytes, for the keys that `scan` keeps of all topics together, in order to
/// find topics that share keys.
pub const SCAN_KEY_MEMORY: usize = 32 << 20;

/// The largest partition count for which per-partition counters are kept.
pub const MAX_COUNTED_PARTITIONS: u32 = copartition::PartitionCount::MAX_COUNTED;

/// The most partition counts that `plan` compares in one run. Each of them costs a pass over the keys.
pub const MAX_COMPARED_COUNTS: usize = 100;

/// The maximum number of records that `find` lists in one result.
pub const MAX_LISTED_RECORDS: usize = 100_000;

/// The maximum total size, in bytes, of the keys that `verify` stores to list misplaced records.
pub const MAX_LISTED_BYTES: usize = 64 << 20;

/// The budget, in bytes, for the keys that inference hashes with every known rule. If the keys are
/// larger in total, a sample is hashed.
pub const MAX_HASHED_BYTES: usize = 8 << 20;

/// The length, in bytes, of the longest key that inference hashes. By default, Kafka rejects
/// records above about a megabyte.
pub const MAX_HASHED_KEY_BYTES: usize = 1 << 20;
