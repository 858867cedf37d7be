//! The number or percentage of misplaced records that a check such as `verify` tolerates.

use std::fmt;
use std::str::FromStr;

use super::parse_unsigned;
use crate::error::Error;

/// How many records may be on a wrong partition.
///
/// ```
/// use copartition_analysis::MismatchLimit;
///
/// let allowed: MismatchLimit = "0.5%".parse()?;
/// assert!(allowed.allows(1, 200) && !allowed.allows(2, 200));
/// assert!(!MismatchLimit::Records(1).allows(2, 200));
/// assert!("5 records".parse::<MismatchLimit>().is_err());
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MismatchLimit {
    /// A number of records.
    Records(u64),
    /// A percentage, from 0 to 100.
    Percent(f64),
}

impl MismatchLimit {
    /// Parses the value of an option, such as `5` or `0.5%`. `name` is the option's name, for the
    /// error message.
    ///
    /// # Errors
    ///
    /// Fails unless the text is a non-negative integer or a percentage from 0 to 100.
    pub fn parse_option(name: &str, text: &str) -> Result<Self, Error> {
        text.parse().map_err(|error| Error::new(format_args!("{name} {error}, got {text}")))
    }

    /// Returns whether `misplaced` records out of `total` are within the limit.
    pub fn allows(self, misplaced: u64, total: u64) -> bool {
        match self {
            Self::Records(limit) => misplaced <= limit,
            Self::Percent(limit) => misplaced as f64 * 100.0 <= limit * total as f64,
        }
    }
}

impl Default for MismatchLimit {
    fn default() -> Self {
        Self::Records(0)
    }
}

impl fmt::Display for MismatchLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Records(limit) => write!(f, "{limit}"),
            Self::Percent(limit) => write!(f, "{limit}%"),
        }
    }
}

impl FromStr for MismatchLimit {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let limit = match text.strip_suffix('%') {
            Some(percent) => parse_percent(percent).map(Self::Percent),
            None => parse_unsigned(text.as_bytes()).map(Self::Records),
        };
        limit.ok_or("must be an integer of 0 or more, or a share from 0% to 100%")
    }
}

/// Parses a decimal number from 0 to 100. Signs, exponents and `NaN` are rejected.
fn parse_percent(text: &str) -> Option<f64> {
    if !text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return None;
    }
    text.parse().ok().filter(|percent| *percent <= 100.0)
}
