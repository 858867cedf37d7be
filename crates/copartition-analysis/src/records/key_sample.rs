use std::fmt;
use std::str::FromStr;

use twox_hash::XxHash3_64;

use super::Record;

/// A share of all keys, picked by a digest: the same keys in every input.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct KeySample(f64);

impl KeySample {
    pub(super) fn holds(self, record: &Record<'_>) -> bool {
        let digest = match record.key {
            Some(key) => XxHash3_64::oneshot_with_seed(SEED, key),
            // Records without a key are sampled too, so that their share stays the same.
            None => {
                let [line, partition] = [record.line, record.partition.map_or(0, u64::from)];
                let at = [line.to_le_bytes(), partition.to_le_bytes()];
                XxHash3_64::oneshot_with_seed(SEED, at.as_flattened())
            }
        };
        (digest as f64) < self.0 / 100.0 * TWO_TO_THE_64
    }
}

const TWO_TO_THE_64: f64 = 18_446_744_073_709_551_616.0;

/// Tables that run out of memory sample by the unseeded digest. The seed keeps both independent.
const SEED: u64 = 0x6b65_7973;

impl FromStr for KeySample {
    type Err = &'static str;

    /// Reads a share such as `1%` or `0.5%`.
    ///
    /// ```
    /// use copartition_analysis::records::KeySample;
    ///
    /// assert_eq!("0.5%".parse::<KeySample>()?.to_string(), "0.5%");
    /// assert!("0%".parse::<KeySample>().is_err());
    /// # Ok::<(), &str>(())
    /// ```
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let is_number =
            |text: &&str| text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
        let percent = text.strip_suffix('%').filter(is_number).and_then(|text| text.parse().ok());
        let share = percent.filter(|percent| *percent > 0.0 && *percent <= 100.0);
        share.map(Self).ok_or("must be a share above 0% and up to 100%")
    }
}

impl fmt::Display for KeySample {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}%", self.0)
    }
}
