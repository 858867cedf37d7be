//! Reads a JSON object that has the same members in the same order as an earlier one.
//!
//! Nearly all records of a dump do. The text between their values can then be compared as a whole, which is
//! faster than finding and looking up each name.

use super::json_paths::FieldPaths;
use super::json_scanner::{JsonScanner, ScanError};
use super::row::Row;

/// The members of an earlier object.
#[derive(Clone, Default)]
pub(super) struct FieldOrder {
    /// The text before each value, such as `,"key":`, and the slot that gets the value.
    members: Vec<(Lead, Option<usize>)>,
    /// The hash of the names, as [`JsonScanner::names_hash`] has it.
    names: u64,
    misses: u32,
}

/// A text, with its first 16 bytes as a number.
#[derive(Clone)]
struct Lead {
    start: u128,
    mask: u128,
    length: usize,
    rest: Vec<u8>,
}

/// The order is learned again after this many other objects, so that learning costs little.
const MISSES: u32 = 64;
const MOST_MEMBERS: usize = 100;

impl FieldOrder {
    /// Reads the object at the start of the scanner's text. After `false`, the scanner and the row are of no
    /// further use.
    #[inline(always)]
    pub(super) fn try_parse<'a>(&self, scanner: &mut JsonScanner<'a>, row: &mut Row<'a>) -> bool {
        for (lead, slot) in &self.members {
            if !lead.starts(scanner.rest()) {
                return false;
            }
            scanner.position += lead.length;
            let Ok(cell) = scanner.scan_value(1) else { return false };
            if let Some(slot) = slot {
                row.set(*slot, cell);
            }
        }
        let is_closed = scanner.rest().first() == Some(&b'}');
        (scanner.position, scanner.names_hash) = (scanner.position + 1, self.names);
        is_closed
    }

    /// Counts an object with another order, which `paths` has read without an error.
    pub(super) fn record_miss(&mut self, object: &JsonScanner<'_>, paths: &FieldPaths) {
        if self.misses.is_multiple_of(MISSES) {
            // A line end between two values would not be counted.
            let members = members(object.text_since(0), paths).filter(|_| object.line_count == 0);
            (self.members, self.names) = (members.unwrap_or_default(), object.names_hash);
        }
        self.misses = self.misses.wrapping_add(1);
    }
}

/// Returns `None` for an object with very many members, or with wanted fields inside a member.
fn members(object: &[u8], paths: &FieldPaths) -> Option<Vec<(Lead, Option<usize>)>> {
    let (mut members, mut end) = (Vec::new(), 0);
    let read = JsonScanner::new(object).scan_object(|scanner, name| {
        let slots =
            paths.slots_for_field(name).filter(|it| it.len() <= 1 && members.len() < MOST_MEMBERS);
        members.push((
            Lead::new(scanner.text_since(end)),
            slots.ok_or(ScanError::UnexpectedEnd)?.first().copied(),
        ));
        scanner.scan_value(1)?;
        end = scanner.position;
        Ok(())
    });
    read.ok().map(|()| members)
}

impl Lead {
    fn new(text: &[u8]) -> Self {
        let (first, rest) = text.split_at(text.len().min(16));
        let start = first.iter().rfold(0, |start, byte| start << 8 | u128::from(*byte));
        let mask = first.iter().fold(0, |mask, _| mask << 8 | 0xff);
        Self { start, mask, length: text.len(), rest: rest.into() }
    }

    #[inline(always)]
    fn starts(&self, text: &[u8]) -> bool {
        text.split_first_chunk().is_some_and(|(first, rest)| {
            u128::from_le_bytes(*first) & self.mask == self.start
                && (self.rest.is_empty() || rest.starts_with(&self.rest))
        })
    }
}
