//! Finds a client's rows without a search through the whole table, so that a new row does not make
//! other names slower.

use super::{CLIENTS, Client};

/// For each [`bucket`], the start and the end of the part of the table that has all its names.
static BUCKET_RANGES: [(u16, u16); 256] = build_bucket_ranges();

/// Returns the rows of a client, in the table's order.
pub(super) fn rows(client: &str) -> impl Iterator<Item = &'static Client> {
    let (start, end) = BUCKET_RANGES.get(bucket(client)).copied().unwrap_or_default();
    let part = CLIENTS.get(start.into()..end.into()).unwrap_or_default();
    part.iter().filter(move |row| row.name == client)
}

/// A hash of a name that needs no loop.
const fn bucket(name: &str) -> usize {
    match name.as_bytes() {
        [first, .., last] => (*first as usize * 31 + *last as usize * 7 + name.len()) % 256,
        _ => 0,
    }
}

#[expect(clippy::indexing_slicing, reason = "it runs in the compiler, where a panic is an error")]
const fn build_bucket_ranges() -> [(u16, u16); 256] {
    let mut parts = [(0, 0); 256];
    let mut row = 0;
    while (row as usize) < CLIENTS.len() {
        let part = &mut parts[bucket(CLIENTS[row as usize].name)];
        *part = (if part.1 == 0 { row } else { part.0 }, row + 1);
        row += 1;
    }
    parts
}
