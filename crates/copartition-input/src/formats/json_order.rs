//! Reads a JSON object that has the same members in the same order as an earlier one.
//!
//! Nearly all records of a dump do. The text between their values can then be compared as a whole, which is
//! faster than finding and looking up each name.

use super::cell::Row;
use super::json_paths::Paths;
use super::json_scanner::{Scanner, Stop};

/// The members of an earlier object.
#[derive(Clone, Default)]
pub(super) struct Order {
    /// The text before each value, such as `,"key":`, and the slot that gets the value.
    members: Vec<(Lead, Option<usize>)>,
    /// The hash of the names, as [`Scanner::names`] has it.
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

impl Order {
    /// Reads the object at the start of the scanner's text. After `false`, the scanner and the row are of no
    /// further use.
    #[inline(always)]
    pub(super) fn read<'a>(&self, scanner: &mut Scanner<'a>, row: &mut Row<'a>) -> bool {
        for (lead, slot) in &self.members {
            if !lead.starts(scanner.rest()) {
                return false;
            }
            scanner.at += lead.length;
            let Ok(cell) = scanner.value(1) else { return false };
            if let Some(slot) = slot {
                row.set(*slot, cell);
            }
        }
        let is_closed = scanner.rest().first() == Some(&b'}');
        (scanner.at, scanner.names) = (scanner.at + 1, self.names);
        is_closed
    }

    /// Counts an object with another order, which `paths` has read without an error.
    pub(super) fn miss(&mut self, object: &Scanner<'_>, paths: &Paths) {
        if self.misses.is_multiple_of(MISSES) {
            // A line end between two values would not be counted.
            let members = members(object.since(0), paths).filter(|_| object.lines == 0);
            (self.members, self.names) = (members.unwrap_or_default(), object.names);
        }
        self.misses = self.misses.wrapping_add(1);
    }
}

/// Returns `None` for an object with very many members, or with wanted fields inside a member.
fn members(object: &[u8], paths: &Paths) -> Option<Vec<(Lead, Option<usize>)>> {
    let (mut members, mut end) = (Vec::new(), 0);
    let read = Scanner::new(object).members(|scanner, name| {
        let slots = paths.slots_of(name).filter(|it| it.len() <= 1 && members.len() < MOST_MEMBERS);
        members.push((Lead::new(scanner.since(end)), slots.ok_or(Stop::End)?.first().copied()));
        scanner.value(1)?;
        end = scanner.at;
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
