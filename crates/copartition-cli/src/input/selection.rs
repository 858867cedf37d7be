//! The flags that limit the records to read, and the memory for their keys.

use clap::Args;
use copartition_analysis::limits::{DEFAULT_KEY_MEMORY, LIVE_KEY_MEMORY};
use copartition_analysis::records::{KeySample, RecordFilter};
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{Error, check_period, parse_timestamp_or_age, parse_unsigned};

use crate::stderr::print_note;

/// Which records to read, and how many keys to keep.
#[derive(Args)]
pub(super) struct SelectionArgs {
    /// Only the records since a time: 1h (an hour ago; or 90s, 30m, 2d), or like 2026-11-30 or
    /// 2026-11-30T02:10 in UTC, or in milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Only the records before a time
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Read only a share of the keys, such as 1%, each with all its records; it is the same keys in
    /// every input
    #[arg(long, value_name = "P%")]
    sample_keys: Option<KeySample>,
    /// The most memory for keys, such as 64M or 2G. If they need more, a sample of them is kept, each
    /// with all its records [default: 256M, or 64M for live topics and for identify]
    #[arg(long, value_name = "SIZE", value_parser = parse_memory_size)]
    key_memory: Option<usize>,
}

/// Reads a number of bytes; K, M and G are the powers of 1024, also as `MiB`, `Mi`, `MB` or `m`.
fn parse_memory_size(text: &str) -> Result<usize, &'static str> {
    let (number, unit) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    let power = match unit.trim_start().to_ascii_lowercase().as_str() {
        "" | "b" => Some(0),
        "k" | "kb" | "ki" | "kib" => Some(10),
        "m" | "mb" | "mi" | "mib" => Some(20),
        "g" | "gb" | "gi" | "gib" => Some(30),
        _ => None,
    };
    let bytes = parse_unsigned::<usize>(number.as_bytes()).filter(|number| *number > 0);
    let bytes = bytes.and_then(|number| number.checked_mul(1 << power?));
    bytes.ok_or("must be a number of bytes, such as 64M or 2G")
}

impl SelectionArgs {
    pub(super) fn say(&self) {
        if let Some(share) = self.sample_keys {
            print_note(&format!("a sample: {share} of the keys, each with all its records"));
        }
    }

    /// The most memory for the keys of each input, in bytes.
    pub(super) fn key_memory(&self, live_topics: usize) -> usize {
        let mib = (LIVE_KEY_MEMORY >> 20).checked_div(live_topics);
        self.key_memory.unwrap_or(mib.map_or(DEFAULT_KEY_MEMORY, |mib| mib.max(1) << 20))
    }

    /// Prints that this limit was met.
    pub(super) fn say_full(name: &str, key_memory: usize) {
        let most = match key_memory {
            bytes if bytes.is_multiple_of(1 << 20) => format!("{} MiB", bytes >> 20),
            bytes => format!("{bytes} bytes"),
        };
        print_note(&format!(
            "{name}: the keys need more than {most}, so only a sample of them was kept, each with all \
             its records; --key-memory changes this limit"
        ));
    }

    pub(super) fn part(&self) -> Result<RecordFilter, Error> {
        // The end is read first, so that the running clock cannot put `1h` after `1h`.
        let until = self.until.as_deref().map(parse_timestamp_or_age).transpose()?;
        let since = self.since.as_deref().map(parse_timestamp_or_age).transpose()?;
        check_period(since, until)?;
        Ok(RecordFilter { key_sample: self.sample_keys, since, until, stop_flag: None })
    }

    /// The flags that choose records by their time.
    pub(super) fn arguments(&self) -> impl Iterator<Item = String> {
        let times = [("--since", &self.since), ("--until", &self.until)];
        times.into_iter().filter_map(|(flag, time)| Some(shell_quote_option(flag, time.as_ref()?)))
    }
}
