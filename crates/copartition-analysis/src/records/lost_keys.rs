//! Reports the records of a dump whose original key bytes cannot be recovered.
//!
//! A tool that prints a topic may alter keys, such as by replacing invalid UTF-8. The partition of
//! such a *lost key* cannot be checked, so the source leaves its record out and counts it here.

use std::fmt;

const EXACT_DUMP_HINT: &str = "For an exact dump: kcat -C -J -e -b BROKERS -t TOPIC";

/// The number of records that a source left out, because the dump tool altered their keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostKeys {
    /// The number of records that were left out.
    pub lost_records: u64,
    /// The number of records that have a key, including the lost ones.
    pub keyed_records: u64,
    /// How the first lost key was altered.
    pub reason: &'static str,
}

impl LostKeys {
    /// Returns the error message for one lost key, for a command that cannot leave records out.
    pub fn single_key_message(reason: &str) -> String {
        format!(
            "the exact key bytes are needed, but the dump has lost them for some keys ({reason}). \
             {EXACT_DUMP_HINT}"
        )
    }

    /// Adds up the lost keys of two inputs. If both have some, the first one's reason is kept.
    pub fn merge(first: Option<Self>, second: Option<Self>) -> Option<Self> {
        match (first, second) {
            (Some(first), Some(second)) => Some(Self {
                lost_records: first.lost_records + second.lost_records,
                keyed_records: first.keyed_records + second.keyed_records,
                reason: first.reason,
            }),
            _ => first.or(second),
        }
    }
}

impl fmt::Display for LostKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { lost_records, keyed_records, reason } = self;
        write!(
            f,
            "the dump has lost the key bytes of {lost_records} of {keyed_records} records \
             ({reason}). {EXACT_DUMP_HINT}"
        )
    }
}
