//! Samples a percentage of a topic's keys, at the user's request.
//!
//! Sampling keys instead of records keeps every record of a sampled key, so split keys are still
//! found. [`RecordFilter`](super::RecordFilter) applies the sample.

use std::fmt;
use std::str::FromStr;

use twox_hash::XxHash3_64;

use super::Record;
use crate::digest::DigestSample;

/// The seed of the sampling digest. Tables that run out of memory also sample their keys, by the
/// unseeded digest. A different seed keeps the two samples independent.
const DIGEST_SEED: u64 = 0x6b65_7973;

/// A percentage of all keys. Keys are chosen by their digest, so every input yields the same keys.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct KeySample {
    percent: f64,
}

impl KeySample {
    /// Returns whether a record is in the sample.
    pub(super) fn contains(self, record: &Record<'_>) -> bool {
        let digest = match record.key {
            Some(key) => XxHash3_64::oneshot_with_seed(DIGEST_SEED, key),
            // Records with a null key are sampled by their location, so that they keep their
            // proportion of the records.
            None => {
                let partition = record.partition.map_or(0, u64::from);
                let location = [record.line.to_le_bytes(), partition.to_le_bytes()];
                XxHash3_64::oneshot_with_seed(DIGEST_SEED, location.as_flattened())
            }
        };
        DigestSample::ALL.scaled_by(self.percent / 100.0).contains(digest)
    }
}

impl FromStr for KeySample {
    type Err = &'static str;

    /// Parses a percentage above 0 and up to 100, such as `1%` or `0.5%`.
    ///
    /// ```
    /// use copartition_analysis::records::KeySample;
    ///
    /// assert_eq!("0.5%".parse::<KeySample>()?.to_string(), "0.5%");
    /// assert!("0%".parse::<KeySample>().is_err());
    /// # Ok::<(), &str>(())
    /// ```
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        // `parse` alone would also accept signs and exponents.
        if let Some(number) = text.strip_suffix('%')
            && number.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
            && let Ok(percent) = number.parse::<f64>()
            && percent > 0.0
            && percent <= 100.0
        {
            return Ok(Self { percent });
        }
        Err("must be a share above 0% and up to 100%")
    }
}

impl fmt::Display for KeySample {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}%", self.percent)
    }
}
