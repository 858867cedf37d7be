//! A memory limit, such as the value of `--key-memory`.

use std::str::FromStr;

use super::parse_unsigned;
use crate::error::Error;

/// The smallest number without a unit that is plausible as bytes. A smaller one probably means MiB.
const MIN_PLAUSIBLE_BYTES: usize = 64 << 10;

/// A positive size such as `64M`. The units K, M and G are powers of 1024 however they are spelled,
/// so `M`, `m`, `MB`, `Mi` and `MiB` are equal.
///
/// ```
/// use copartition_analysis::MemorySize;
///
/// assert_eq!("64M".parse::<MemorySize>()?.bytes, 64 << 20);
/// assert!("65535".parse::<MemorySize>()?.missing_unit_note("size").is_some());
/// assert!("65536".parse::<MemorySize>()?.missing_unit_note("size").is_none());
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemorySize {
    /// The size in bytes.
    pub bytes: usize,
    has_unit: bool,
}

impl MemorySize {
    /// Parses the value of a library's option into bytes. `name` is the option's name, for the
    /// error message.
    ///
    /// # Errors
    ///
    /// Fails unless the text is a positive size. It also fails for a tiny size without a unit,
    /// because a library cannot print a note.
    pub fn parse_option(name: &str, text: &str) -> Result<usize, Error> {
        let size: Self =
            text.parse().map_err(|error| Error::new(format_args!("{name} {error}, got {text}")))?;
        match size.missing_unit_note(name) {
            Some(note) => Err(Error::new(note)),
            None => Ok(size.bytes),
        }
    }

    /// Returns a note if the size is so small that its unit was probably forgotten. `name` is the
    /// option's name.
    pub fn missing_unit_note(self, name: &str) -> Option<String> {
        let Self { bytes, has_unit } = self;
        (!has_unit && bytes < MIN_PLAUSIBLE_BYTES)
            .then(|| format!("{name} {bytes} means {bytes} bytes; for {bytes} MiB, write {bytes}M"))
    }
}

impl FromStr for MemorySize {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const ERROR: &str = "must be a number of bytes, such as 64M or 2G";

        let (digits, unit) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
        let unit = unit.trim_start().to_ascii_lowercase();
        let bytes_per_unit = match unit.as_str() {
            "" | "b" => 1,
            "k" | "kb" | "ki" | "kib" => 1 << 10,
            "m" | "mb" | "mi" | "mib" => 1 << 20,
            "g" | "gb" | "gi" | "gib" => 1 << 30,
            _ => return Err(ERROR),
        };
        let number = parse_unsigned::<usize>(digits.as_bytes()).filter(|number| *number > 0);
        let bytes = number.and_then(|number| number.checked_mul(bytes_per_unit)).ok_or(ERROR)?;
        Ok(Self { bytes, has_unit: !unit.is_empty() })
    }
}
