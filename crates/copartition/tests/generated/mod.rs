//! The committed files that are made from the tables of the core and from `tests/vectors/`.
//!
//! `SNAPSHOTS=overwrite cargo test -p copartition --test integration generated::` writes them.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test must stop if its file cannot be made"
)]

mod batches;
mod key_bytes;
mod page;

use page::{assert_file, assert_part};

#[test]
fn the_page_of_key_bytes_matches_the_vectors() {
    assert_part("docs/key-bytes.md", "key bytes", &key_bytes::table());
}

#[test]
fn the_batches_are_made_from_the_vectors() {
    assert_file("tests/batches/cases.json", &batches::cases());
}
