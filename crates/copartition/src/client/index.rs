//! A compile-time hash index from a client's name to its rows in [`CLIENTS`].
//!
//! It avoids scanning the whole table, so adding rows does not slow down lookups of other names.

use super::{CLIENTS, Client};

/// The number of hash buckets. It affects only the speed of a lookup.
const BUCKET_COUNT: usize = 256;

/// The rows `start .. end` of [`CLIENTS`].
#[derive(Clone, Copy)]
struct RowRange {
    start: u16,
    end: u16,
}

/// For each [`bucket`], the smallest range that contains all rows whose name hashes to it. The
/// range may also contain rows of other clients.
static BUCKET_RANGES: [RowRange; BUCKET_COUNT] = build_bucket_ranges();

/// Returns the rows of a client, in the table's order.
#[expect(clippy::indexing_slicing, reason = "the ranges are computed from the table")]
pub(super) fn rows(client: &str) -> impl Iterator<Item = &'static Client> {
    let RowRange { start, end } = BUCKET_RANGES[bucket(client)];
    let candidates = &CLIENTS[start.into()..end.into()];
    candidates.iter().filter(move |row| row.name == client)
}

/// Hashes a name by its first byte, last byte and length, which needs no loop. The factors only
/// spread the names over the buckets. Collisions are harmless, because [`rows`] compares names.
const fn bucket(name: &str) -> usize {
    match name.as_bytes() {
        [first, .., last] => {
            (*first as usize * 31 + *last as usize * 7 + name.len()) % BUCKET_COUNT
        }
        _ => 0,
    }
}

#[expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]
const fn build_bucket_ranges() -> [RowRange; BUCKET_COUNT] {
    let mut ranges = [RowRange { start: 0, end: 0 }; BUCKET_COUNT];
    let mut row = 0;
    while (row as usize) < CLIENTS.len() {
        let range = &mut ranges[bucket(CLIENTS[row as usize].name)];
        let is_first_in_bucket = range.end == 0;
        if is_first_in_bucket {
            range.start = row;
        }
        range.end = row + 1;
        row += 1;
    }
    ranges
}
