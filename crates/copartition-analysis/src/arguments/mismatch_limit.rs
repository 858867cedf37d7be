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
    /// Reads the text of an option; `name` is its name in the error.
    ///
    /// # Errors
    ///
    /// A text that is neither a whole number nor a share.
    pub fn parse_option(name: &str, text: &str) -> Result<Self, Error> {
        text.parse().map_err(|why| Error::new(format_args!("{name} {why}, got {text}")))
    }

    /// Returns whether this many wrong records are allowed.
    pub fn allows(self, wrong: u64, of: u64) -> bool {
        match self {
            Self::Records(most) => wrong <= most,
            Self::Percent(most) => wrong as f64 * 100.0 <= most * of as f64,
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
            Self::Records(most) => write!(f, "{most}"),
            Self::Percent(most) => write!(f, "{most}%"),
        }
    }
}

impl FromStr for MismatchLimit {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let number = match text.strip_suffix('%') {
            Some(share) => {
                let is_number = share.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
                let percent = share.parse().ok().filter(|most| is_number && *most <= 100.0);
                percent.map(Self::Percent)
            }
            None => parse_unsigned(text.as_bytes()).map(Self::Records),
        };
        number.ok_or("must be a whole number of 0 or more, or a share from 0% to 100%")
    }
}
