//! The flags that select which records are read, and limit the memory for their keys. They apply to
//! files and to live topics.

use clap::Args;
use copartition_analysis::limits::{DEFAULT_KEY_MEMORY, LIVE_KEY_MEMORY};
use copartition_analysis::records::{KeySample, RecordFilter};
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{Error, MemorySize, check_period, parse_timestamp_or_age};

use crate::stderr::print_note;

const MIB: usize = 1 << 20;

/// The flags that select records by time or by key, and limit how many keys are kept.
#[derive(Args)]
pub(super) struct SelectionArgs {
    /// Use only records from this time on. A check of a live topic without --until or -o reads each
    /// partition's first record with such a timestamp, and all records after it. TIME is an age such
    /// as 90s, 30m, 1h or 2d, a UTC date or time such as 2026-11-30 or 2026-11-30T02:10, or seconds
    /// or milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Use only records before this time, which has the same format as --since
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Use only a percentage of the keys, such as 1%, each with all its records. The same keys are
    /// chosen in every input
    #[arg(long, value_name = "P%")]
    pub(super) sample_keys: Option<KeySample>,
    /// The memory limit for the keys of all inputs, such as 64M or 2G. If the keys need more, only
    /// a sample of them is stored, but every record is still checked [default: 256M, or 64M for
    /// identify, verify and live topics]
    #[arg(long, value_name = "SIZE")]
    pub(super) key_memory: Option<MemorySize>,
}

impl SelectionArgs {
    /// Prints a reminder that the result is about a sample, if `--sample-keys` is set, and a note
    /// if `--key-memory` seems to lack its unit.
    pub(super) fn print_notes(&self) {
        if let Some(note) = self.key_memory.and_then(|size| size.missing_unit_note("--key-memory"))
        {
            print_note(&note);
        }
        if let Some(fraction) = self.sample_keys {
            print_note(&format!("sampling {fraction} of the keys, each with all its records"));
        }
    }

    /// Returns the memory limit for the keys of all inputs together, in bytes.
    pub(super) fn key_memory(&self, has_live_topic: bool) -> usize {
        match self.key_memory {
            Some(size) => size.bytes,
            None if has_live_topic => LIVE_KEY_MEMORY,
            None => DEFAULT_KEY_MEMORY,
        }
    }

    /// Converts the flags to a filter. An age such as `1h` is measured from the current time.
    /// `end_time` is the TIME of `-o e@TIME`, which means the same as `--until`.
    pub(super) fn to_filter(&self, end_time: Option<&str>) -> Result<RecordFilter, Error> {
        if self.until.is_some() && end_time.is_some() {
            return Err(Error::new("-o e@TIME means the same as --until: use only one of them"));
        }
        // Each call reads the clock. The end is parsed first, so that `--since 1h --until 1h` is
        // always rejected as an empty period, even if the clock advances between the calls.
        let until = self.until.as_deref().or(end_time).map(parse_timestamp_or_age).transpose()?;
        let since = self.since.as_deref().map(parse_timestamp_or_age).transpose()?;
        check_period(since, until)?;
        Ok(RecordFilter { key_sample: self.sample_keys, since, until, stop_flag: None })
    }

    /// Formats `--since` and `--until` for a suggested command that reads the same period.
    /// `end_time` is the TIME of `-o e@TIME`.
    pub(super) fn to_cli_arguments(&self, end_time: Option<&str>) -> Vec<String> {
        let times =
            [("--since", self.since.as_deref()), ("--until", self.until.as_deref().or(end_time))];
        times.into_iter().filter_map(|(flag, time)| Some(shell_quote_option(flag, time?))).collect()
    }
}

/// Prints that the keys of the input `name` needed more than `key_memory` bytes.
pub(super) fn print_memory_limit_note(name: &str, key_memory: usize) {
    let limit = if key_memory >= MIB {
        format!("{} MiB", key_memory / MIB)
    } else {
        format!("{key_memory} bytes")
    };
    print_note(&format!(
        "{name}: the keys need more than {limit}, so only a sample of them was kept, each with all \
         its records; --key-memory changes this limit"
    ));
}
