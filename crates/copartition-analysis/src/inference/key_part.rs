//! The parts of a key that custom partitioners hash instead of the whole key.
//!
//! The core's [`KeyPart`] covers only the parts that a partitioner name can express, such as
//! `java+before=:`. [`CustomKeyPart`] adds further parts, which `custom_formula` can only describe.

use copartition::{Cut, KeyPart};

use crate::key::strip_window_times;

/// The most separators of a path before which a key is cut. With four,
/// `/eu/store-7/shelf-2/order/19` can be partitioned by its shelf.
const MAX_PATH_SEPARATORS: usize = 4;

/// The longest prefix or suffix that is tried, in bytes. The first 12 bytes of a German IBAN
/// identify its bank.
const MAX_AFFIX_BYTES: usize = 12;

/// The size of a timestamp at the end of a windowed key.
const TIMESTAMP_BYTES: usize = 8;

/// A way to cut a part out of a key.
#[derive(Clone, Copy)]
pub(super) enum CustomKeyPart {
    /// A part that a partitioner name can express.
    Named(KeyPart),
    /// The bytes before a later occurrence of a separator. `index` counts from 0, and is at least
    /// 1.
    BeforeSeparator { separator: u8, index: usize },
    /// The first bytes, up to this many.
    Prefix(usize),
    /// All but this many first bytes.
    WithoutPrefix(usize),
    /// The last bytes, up to this many.
    Suffix(usize),
    /// All but this many trailing timestamps. See [`strip_window_times`].
    WithoutTimestamps(usize),
}

impl CustomKeyPart {
    /// Returns all parts that are tried. The first that fits is taken, so the simplest come first.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let named = KeyPart::all().map(Self::Named);
        let path_levels = KeyPart::SEPARATORS.iter().flat_map(|&separator| {
            (1..MAX_PATH_SEPARATORS).map(move |index| Self::BeforeSeparator { separator, index })
        });
        let without_timestamps = [Self::WithoutTimestamps(1), Self::WithoutTimestamps(2)];
        let affixes = (1..=MAX_AFFIX_BYTES).flat_map(|bytes| {
            [Self::Prefix(bytes), Self::WithoutPrefix(bytes), Self::Suffix(bytes)]
        });
        named.chain(path_levels).chain(without_timestamps).chain(affixes)
    }

    /// Returns this part of a key, or `None` if the key has no such part.
    pub(super) fn extract(self, key: &[u8]) -> Option<&[u8]> {
        match self {
            Self::Named(part) => Some(part.of(key)),
            Self::BeforeSeparator { separator, index } => {
                key.get(..memchr::memchr_iter(separator, key).nth(index)?)
            }
            Self::Prefix(bytes) => Some(key.get(..bytes).unwrap_or(key)),
            // The end of a binary key may be the payload after a schema id, which some clients
            // hash.
            Self::Suffix(_) | Self::WithoutPrefix(_) if key.contains(&0) => None,
            Self::WithoutPrefix(bytes) => key.get(bytes..),
            Self::Suffix(bytes) => Some(key.get(key.len().saturating_sub(bytes)..).unwrap_or(key)),
            // Cutting off real window timestamps is Kafka Streams' own rule, not a custom formula.
            Self::WithoutTimestamps(count) if strip_window_times(key, count).is_some() => None,
            Self::WithoutTimestamps(count) => {
                key.get(..key.len().checked_sub(TIMESTAMP_BYTES * count)?)
            }
        }
    }

    /// Describes the part for a report, such as "the key's first 4 bytes".
    pub(super) fn describe(self) -> String {
        match self {
            Self::Named(part) => {
                let side = match part.cut() {
                    Cut::Before => "before its first",
                    Cut::BeforeLast => "before its last",
                    Cut::After => "after its first",
                    Cut::AfterLast => "after its last",
                };
                format!("the key {side} `{}`", char::from(part.separator()))
            }
            Self::BeforeSeparator { separator, index } => {
                format!("the key before its `{}` number {}", char::from(separator), index + 1)
            }
            Self::Prefix(bytes) => format!("the key's first {bytes} bytes"),
            Self::WithoutPrefix(bytes) => format!("the key without its first {bytes} bytes"),
            Self::Suffix(bytes) => format!("the key's last {bytes} bytes"),
            Self::WithoutTimestamps(count) => {
                format!("the key without its last {} bytes", TIMESTAMP_BYTES * count)
            }
        }
    }
}
