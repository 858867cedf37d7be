//! Decides whether a line-based dump has raw binary keys, and whether a separator has cut one.

use std::collections::{BTreeMap, BTreeSet};

use memchr::memmem;

/// How many of the first lines decide whether the keys are binary.
pub(super) const MAX_SAMPLED_LINES: usize = 1000;
/// The keys are binary if at least one in this many is. Many numbers are printable by chance.
const MAX_KEYS_PER_BINARY_KEY: usize = 20;
/// Text keys can have this many different control characters between their fields.
const MAX_CONTROL_CHARACTERS_IN_TEXT: usize = 2;

/// What the first records of a dump with binary keys show.
#[derive(Clone)]
pub(super) struct BinaryKeyProfile {
    /// The longest length that many keys have. The cut ones may be the majority.
    pub(super) width: usize,
    /// The text between a key and its value.
    separator: Vec<u8>,
    has_text_values: bool,
    /// Whether most values contain the separator, as JSON contains commas.
    have_values_separators: bool,
}

impl BinaryKeyProfile {
    /// Takes the keys and values of the first records. Returns `None` if the keys are text, which
    /// includes Latin-1 and `acme\x1f17`.
    pub(super) fn detect(records: &[(&[u8], &[u8])], separator: &[u8]) -> Option<Self> {
        let keys = || records.iter().map(|(key, _)| *key).filter(|key| !key.is_empty());
        let control_bytes: BTreeSet<&u8> =
            keys().flatten().filter(|byte| is_control(byte)).collect();
        if control_bytes.len() <= MAX_CONTROL_CHARACTERS_IN_TEXT
            && !keys().filter_map(<[u8]>::first).any(is_control)
        {
            return None;
        }

        let mut widths: BTreeMap<usize, usize> = BTreeMap::new();
        for key in keys().filter(|key| is_binary(key)) {
            *widths.entry(key.len()).or_default() += 1;
        }
        if widths.values().sum::<usize>() * MAX_KEYS_PER_BINARY_KEY < keys().count() {
            return None;
        }
        let max_count = *widths.values().max()?;
        let (width, _) = widths.into_iter().rfind(|(_, count)| count * 10 >= max_count)?;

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
            have_values_separators: values_with_separator * 2 > records.len(),
        })
    }

    /// Returns whether a line that is no record may have the rest of the key on the line before it.
    /// That happens if the key has a separator and then a line end.
    pub(super) fn may_continue_on_next_line(&self, key: &[u8], next_line: &[u8]) -> bool {
        !self.is_complete(key)
            && memmem::find(next_line, &self.separator).is_some()
            && (self.has_text_values || key.len() < self.width)
    }

    /// Returns whether what was read as the value may begin with the rest of the key.
    pub(super) fn is_cut_at_separator(&self, key: &[u8], value: &[u8]) -> bool {
        if self.is_complete(key) {
            return false;
        }
        let Some(last_separator) = memmem::rfind(value, &self.separator) else { return false };
        let missing_bytes = self.width.checked_sub(key.len() + self.separator.len());
        let after_full_key = missing_bytes.and_then(|length| value.get(length..));
        if after_full_key.is_some_and(|rest| rest.starts_with(&self.separator)) {
            return true;
        }

        // A text value has no binary bytes, and hardly ever a tab.
        let (start, _) = value.split_at(last_separator);
        let is_unusual =
            self.separator == b"\t" || key.len() < self.width && !self.have_values_separators;
        self.has_text_values && (is_unusual || has_control_byte(start))
    }

    /// Returns whether a key is a whole `long` or UUID among others of its kind. Four bytes could also be
    /// the leading zeros of a `long`.
    fn is_complete(&self, key: &[u8]) -> bool {
        key.len() == self.width && matches!(self.width, 8 | 16)
    }
}

/// Returns whether bytes have a control character other than white space, which text in Latin-1 lacks too.
pub(super) fn has_control_byte(bytes: &[u8]) -> bool {
    bytes.iter().any(is_control)
}

fn is_binary(bytes: &[u8]) -> bool {
    has_control_byte(bytes) || std::str::from_utf8(bytes).is_err()
}

fn is_control(byte: &u8) -> bool {
    byte.is_ascii_control() && !byte.is_ascii_whitespace()
}
