//! Checks that the committed files which are generated from the core's tables and from
//! `tests/vectors/` are up to date.
//!
//! To regenerate them, run `SNAPSHOTS=overwrite cargo test -p copartition --test integration
//! generated::`.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test must stop if its file cannot be generated"
)]

mod batches;
mod key_bytes;
mod names;
mod page;
mod rules;

use page::{assert_file, assert_part};

#[test]
fn the_key_bytes_page_matches_the_vectors() {
    assert_part("docs/key-bytes.md", "key bytes", &key_bytes::render_table());
}

#[test]
fn the_batch_cases_match_the_vectors() {
    assert_file("tests/batches/cases.json", &batches::render_cases());
}
