//! Decides whether a line-based dump has raw binary keys, and whether a separator has cut one.
//!
//! Tools such as `kcat -f` and kafka-console-consumer escape nothing. If a byte of a binary key
//! equals the separator or a line feed, the parser sees only the start of that key.

use std::collections::{BTreeMap, BTreeSet};

use memchr::memmem;

/// How many of the first lines decide whether the keys are binary.
pub(super) const MAX_SAMPLED_LINES: usize = 1000;
/// The keys count as binary if at least one in this many is binary. The fraction is small because
/// many binary integers are printable by chance.
const MAX_KEYS_PER_BINARY_KEY: usize = 20;
/// Largest number of distinct control characters that text keys may use between their fields.
const MAX_CONTROL_CHARACTERS_IN_TEXT: usize = 2;
/// A key length counts as common if the most frequent length is at most this many times as
/// frequent.
const MAX_WIDTH_FREQUENCY_RATIO: usize = 10;

/// The typical keys and values of a dump with binary keys, learned from its first records.
#[derive(Clone)]
pub(super) struct BinaryKeyProfile {
    /// The length of a complete key, in bytes. This is the longest common length rather than the
    /// most frequent one, because cut keys may be the majority.
    pub(super) width: usize,
    /// The text between a key and its value.
    separator: Vec<u8>,
    /// Whether most values end in text.
    has_text_values: bool,
    /// Whether most values contain the separator, as JSON contains commas.
    has_separators_in_values: bool,
}

impl BinaryKeyProfile {
    /// Builds the profile from the keys and values of the first records. Returns `None` if the keys
    /// are text.
    ///
    /// Big-endian `long`s are binary, since they start with zero bytes. Latin-1 text and
    /// `acme\x1f17` are text.
    pub(super) fn detect(records: &[(&[u8], &[u8])], separator: &[u8]) -> Option<Self> {
        let keys = || records.iter().map(|(key, _)| *key).filter(|key| !key.is_empty());
        let control_bytes: BTreeSet<&u8> =
            keys().flatten().filter(|byte| is_control(byte)).collect();
        if control_bytes.len() <= MAX_CONTROL_CHARACTERS_IN_TEXT
            && !keys().filter_map(<[u8]>::first).any(is_control)
        {
            return None;
        }

        let mut counts_by_width: BTreeMap<usize, usize> = BTreeMap::new();
        for key in keys().filter(|key| is_binary(key)) {
            *counts_by_width.entry(key.len()).or_default() += 1;
        }
        if counts_by_width.values().sum::<usize>() * MAX_KEYS_PER_BINARY_KEY < keys().count() {
            return None;
        }
        let max_count = *counts_by_width.values().max()?;
        let is_common = |count: usize| count * MAX_WIDTH_FREQUENCY_RATIO >= max_count;
        let (width, _) = counts_by_width.into_iter().rfind(|(_, count)| is_common(*count))?;

        let (mut text_values, mut values_with_separator) = (0, 0);
        for (_, value) in records {
            let last_separator = memmem::rfind(value, separator);
            let (_, end) = value.split_at(last_separator.unwrap_or(0));
            text_values += usize::from(!is_binary(end));
            values_with_separator += usize::from(last_separator.is_some());
        }
        Some(Self {
            width,
            separator: separator.into(),
            has_text_values: text_values * 2 > records.len(),
            has_separators_in_values: values_with_separator * 2 > records.len(),
        })
    }

    /// Returns whether `next_line`, which is not a record, may hold the rest of `key`. That happens
    /// if the real key contains a separator and then a line feed.
    pub(super) fn may_continue_on_next_line(&self, key: &[u8], next_line: &[u8]) -> bool {
        !self.is_complete(key)
            && memmem::find(next_line, &self.separator).is_some()
            && (self.has_text_values || key.len() < self.width)
    }

    /// Returns whether the real key contains a separator, so that `value` may begin with the rest
    /// of `key`.
    ///
    /// With 8-byte keys and tabs, the `long` 9 is cut: it is read as seven zeros, and its "value"
    /// starts with a tab. A key that has all 8 bytes is not cut.
    pub(super) fn is_cut_at_separator(&self, key: &[u8], value: &[u8]) -> bool {
        if self.is_complete(key) {
            return false;
        }
        let Some(last_separator) = memmem::rfind(value, &self.separator) else { return false };
        // The key is cut if a second separator stands where a key of full width would end.
        let missing_bytes = self.width.checked_sub(key.len() + self.separator.len());
        let after_full_key = missing_bytes.and_then(|length| value.get(length..));
        if after_full_key.is_some_and(|rest| rest.starts_with(&self.separator)) {
            return true;
        }

        // A text value has no binary bytes, and hardly ever a tab.
        let (start, _) = value.split_at(last_separator);
        let is_unusual =
            self.separator == b"\t" || key.len() < self.width && !self.has_separators_in_values;
        self.has_text_values && (is_unusual || has_control_byte(start))
    }

    /// Returns whether `key` is a complete `long` or UUID among keys of that length. A width of
    /// four bytes does not count, since those could be the leading zeros of a `long`.
    fn is_complete(&self, key: &[u8]) -> bool {
        key.len() == self.width && matches!(self.width, 8 | 16)
    }
}

/// Returns whether `bytes` contain an ASCII control character other than white space. Text seldom
/// has one, whether in UTF-8 or in Latin-1.
pub(super) fn has_control_byte(bytes: &[u8]) -> bool {
    bytes.iter().any(is_control)
}

fn is_binary(bytes: &[u8]) -> bool {
    has_control_byte(bytes) || std::str::from_utf8(bytes).is_err()
}

fn is_control(byte: &u8) -> bool {
    byte.is_ascii_control() && !byte.is_ascii_whitespace()
}
