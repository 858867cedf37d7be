//! Parsers for option values that the CLI and the bindings share: integers, times, memory sizes,
//! mismatch limits and partition count histories.

mod history;
mod integer;
mod memory_size;
mod mismatch_limit;
mod time;

pub use history::PartitionCountPeriod;
pub use integer::{MAX_VERSION_BYTES, parse_unsigned, zero_fraction_separator};
pub use memory_size::MemorySize;
pub use mismatch_limit::MismatchLimit;
pub use time::{
    check_period, epoch_to_millis, format_timestamp, fractional_epoch_to_millis, parse_timestamp,
    parse_timestamp_or_age, set_clock,
};
pub(crate) use time::{is_before, now_millis};
