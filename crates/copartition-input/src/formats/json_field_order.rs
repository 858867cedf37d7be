//! The fast path for a JSON object that has the same fields in the same order as an earlier one.
//!
//! Nearly all records of a dump do. The text between their values can then be compared in one step,
//! which is faster than finding and looking up each name.

use super::json_paths::FieldPaths;
use super::json_scanner::{JsonScanner, ScanError};
use super::row::Row;

/// The fields of an earlier object, in their order.
#[derive(Clone, Default)]
pub(super) struct FieldOrder {
    /// The text before each value, such as `,"key":`, and the [slot](crate#glossary) that gets the
    /// value; `None` if the field is not wanted.
    fields: Vec<(ValuePrefix, Option<usize>)>,
    /// The hash of the names, as [`JsonScanner::names_hash`] has it.
    names_hash: u64,
    /// How many objects did not match the learned order.
    misses: u32,
}

/// The text before a value, prepared for a fast comparison.
#[derive(Clone)]
struct ValuePrefix {
    /// The first 16 bytes, as a little-endian integer.
    first_bytes: u128,
    /// Has all bits set in the bytes of `first_bytes` that belong to the text.
    mask: u128,
    length: usize,
    /// The bytes after the first 16.
    rest: Vec<u8>,
}

/// The order is learned again after this many objects that did not match, so that learning costs
/// little.
const MISSES_PER_RELEARN: u32 = 64;
/// Objects with more fields do not use the fast path.
const MAX_FIELDS: usize = 100;

impl FieldOrder {
    /// Parses the object at the start of the scanner's text, if it has the learned order. After
    /// `false`, the scanner and the row must be discarded.
    #[inline(always)]
    pub(super) fn try_parse<'a>(&self, scanner: &mut JsonScanner<'a>, row: &mut Row<'a>) -> bool {
        for (prefix, slot) in &self.fields {
            if !prefix.matches(scanner.rest()) {
                return false;
            }
            scanner.position += prefix.length;
            // The 1 is the nesting depth: the value is inside one object.
            let Ok(cell) = scanner.scan_value(1) else { return false };
            if let Some(slot) = slot {
                row.set(*slot, cell);
            }
        }
        let is_closed = scanner.rest().first() == Some(&b'}');
        scanner.position += usize::from(is_closed);
        scanner.names_hash = self.names_hash;
        is_closed
    }

    /// Counts an object that did not match, and sometimes learns its order. `object` is the scanner
    /// with which `paths` has just parsed it.
    pub(super) fn record_miss(&mut self, object: &JsonScanner<'_>, paths: &FieldPaths) {
        if self.misses.is_multiple_of(MISSES_PER_RELEARN) {
            // The fast path would not count a line feed between two values.
            let fields = if object.line_count == 0 {
                learn_fields(object.text_since(0), paths)
            } else {
                None
            };
            self.fields = fields.unwrap_or_default();
            self.names_hash = object.names_hash;
        }
        self.misses = self.misses.wrapping_add(1);
    }
}

/// Returns the prefix and the slot of each field of an object. Returns `None` if it has too many
/// fields, if a field fills several slots, or if a wanted field is nested.
fn learn_fields(object: &[u8], paths: &FieldPaths) -> Option<Vec<(ValuePrefix, Option<usize>)>> {
    let mut fields = Vec::new();
    let mut value_end = 0;
    let scanned = JsonScanner::new(object).scan_object(|scanner, name| {
        let slot = match paths.slots_for_field(name) {
            Some(slots) if slots.len() <= 1 && fields.len() < MAX_FIELDS => slots.first().copied(),
            // Any error stops the scan.
            _ => return Err(ScanError::UnexpectedEnd),
        };
        fields.push((ValuePrefix::new(scanner.text_since(value_end)), slot));
        scanner.scan_value(1)?;
        value_end = scanner.position;
        Ok(())
    });
    scanned.ok().map(|()| fields)
}

impl ValuePrefix {
    fn new(text: &[u8]) -> Self {
        let (first, rest) = text.split_at(text.len().min(16));
        let first_bytes =
            first.iter().rfold(0, |first_bytes, byte| first_bytes << 8 | u128::from(*byte));
        let mask = first.iter().fold(0, |mask, _| mask << 8 | 0xff);
        Self { first_bytes, mask, length: text.len(), rest: rest.into() }
    }

    /// Returns whether `text` starts with this prefix. A text of less than 16 bytes never matches.
    #[inline(always)]
    fn matches(&self, text: &[u8]) -> bool {
        text.split_first_chunk().is_some_and(|(first, rest)| {
            u128::from_le_bytes(*first) & self.mask == self.first_bytes
                && (self.rest.is_empty() || rest.starts_with(&self.rest))
        })
    }
}
