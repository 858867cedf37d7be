use std::fmt;

/// The records that a source left out, because the tool that wrote its dump changed their keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostKeys {
    /// How many records.
    pub lost_records: u64,
    /// All records with a key.
    pub keyed_records: u64,
    /// What happened to the first of these keys.
    pub reason: &'static str,
}

const EXACT_DUMP: &str = "For an exact dump: kcat -C -J -e -b BROKERS -t TOPIC";

impl LostKeys {
    /// Returns the error about one key, for a command that cannot leave it out.
    pub fn single_key_message(why: &str) -> String {
        format!(
            "key must be the bytes that were sent, but the dump has lost those of some keys ({why}). {EXACT_DUMP}"
        )
    }

    /// Adds the losses of two inputs.
    pub fn merge(one: Option<Self>, other: Option<Self>) -> Option<Self> {
        let add = |one: Self, other: Self| Self {
            lost_records: one.lost_records + other.lost_records,
            keyed_records: one.keyed_records + other.keyed_records,
            ..one
        };
        one.into_iter().chain(other).reduce(add)
    }
}

impl fmt::Display for LostKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { lost_records: lost, keyed_records: of, reason: why } = self;
        write!(f, "the dump has lost the key bytes of {lost} of {of} records ({why}). {EXACT_DUMP}")
    }
}
