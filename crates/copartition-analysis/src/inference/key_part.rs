//! The parts of a key that people hash instead of the whole key.

use copartition::{Cut, KeyPart as NamedPart};

use crate::key::strip_window_times;

/// How many levels of a path are tried: `/eu/store-7/shelf-2/order/19` may be placed by its shelf.
const LEVELS: usize = 4;
/// How many first or last bytes are tried: the bank is in the first 12 of a German IBAN.
const MOST_BYTES: usize = 12;

/// Where a key is cut.
#[derive(Clone, Copy)]
pub(super) enum KeyPart {
    /// A part that a partitioner's name can have.
    Named(NamedPart),
    /// What is before a later separator than the first one, counted from 0.
    Before(u8, usize),
    First(usize),
    WithoutFirst(usize),
    Last(usize),
    /// All but one or two times of eight bytes, see [`strip_window_times`].
    WithoutTimes(usize),
}

impl KeyPart {
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let levels = |&separator| (1..LEVELS).map(move |level| Self::Before(separator, level));
        // If several parts fit, the first one is taken, so the simplest come first.
        let separated =
            NamedPart::all().map(Self::Named).chain(NamedPart::SEPARATORS.iter().flat_map(levels));
        let times = [Self::WithoutTimes(1), Self::WithoutTimes(2)];
        separated.chain(times).chain(
            (1..=MOST_BYTES).flat_map(|bytes| {
                [Self::First(bytes), Self::WithoutFirst(bytes), Self::Last(bytes)]
            }),
        )
    }

    /// Returns the part of a key; `None` for a key that has no such part.
    pub(super) fn of(self, key: &[u8]) -> Option<&[u8]> {
        let places = |separator| (0..key.len()).filter(move |at| key.get(*at) == Some(&separator));
        match self {
            Self::Before(separator, level) => key.get(..places(separator).nth(level)?),
            Self::Named(part) => Some(part.of(key)),
            Self::First(bytes) => Some(key.get(..bytes).unwrap_or(key)),
            // The end of a binary key may be a payload, which some clients hash.
            Self::Last(_) | Self::WithoutFirst(_) if key.contains(&0) => None,
            Self::WithoutFirst(bytes) => key.get(bytes..),
            Self::Last(bytes) => Some(key.get(key.len().saturating_sub(bytes)..).unwrap_or(key)),
            // Kafka Streams cuts off its times: that is a client's rule.
            Self::WithoutTimes(times) if strip_window_times(key, times).is_some() => None,
            Self::WithoutTimes(times) => key.get(..key.len().checked_sub(8 * times)?),
        }
    }

    pub(super) fn words(self) -> String {
        let shown = |separator| char::from(separator);
        match self {
            Self::Named(part) => {
                let side = match part.cut() {
                    Cut::Before => "before its first",
                    Cut::BeforeLast => "before its last",
                    Cut::After => "after its first",
                    Cut::AfterLast => "after its last",
                };
                format!("the key {side} `{}`", shown(part.separator()))
            }
            Self::Before(separator, level) => {
                format!("the key before its `{}` number {}", shown(separator), level + 1)
            }
            Self::First(bytes) => format!("the key's first {bytes} bytes"),
            Self::WithoutFirst(bytes) => format!("the key without its first {bytes} bytes"),
            Self::Last(bytes) => format!("the key's last {bytes} bytes"),
            Self::WithoutTimes(times) => format!("the key without its last {} bytes", 8 * times),
        }
    }
}
