//! Snapshot assertions for generated files, and for generated sections of Markdown pages. The tests
//! of `copartition-analysis` also use this module.
//!
//! With `SNAPSHOTS=overwrite`, the assertions update the files instead of failing.

use std::path::{Path, PathBuf};

use snapbox::Data;
use snapbox::data::DataFormat;

/// Asserts that the file at `path`, relative to the repository root, contains exactly `text`.
#[track_caller]
pub(crate) fn assert_file(path: &str, text: &str) {
    // Force a text comparison even for `.json`, because another crate may enable snapbox's JSON
    // feature.
    let committed = Data::read_from(&repository_path(path), Some(DataFormat::Text)).raw();
    snapbox::assert_data_eq!(text, committed);
}

/// Asserts that the generated section `part` of a page contains exactly `text`. The section lies
/// between two marker comments, and the rest of the page is written by hand.
#[track_caller]
pub(crate) fn assert_part(path: &str, part: &str, text: &str) {
    let start_marker = format!("<!-- {part}: written by `cargo xtask generate` -->\n");
    let end_marker = format!("<!-- end of {part} -->\n");
    let page = std::fs::read_to_string(repository_path(path)).unwrap();

    if let Some((before, rest)) = page.split_once(&start_marker)
        && let Some((_, after)) = rest.split_once(&end_marker)
    {
        assert_file(path, &format!("{before}{start_marker}{text}{end_marker}{after}"));
    } else {
        panic!("{path}: its {part} must be between these two lines:\n{start_marker}{end_marker}");
    }
}

/// Returns a Markdown table. `header` is the complete first line, including its `|` characters.
pub(crate) fn table<const N: usize>(
    header: &str,
    rows: impl Iterator<Item = [String; N]>,
) -> String {
    let mut table = format!("{header}\n|{}\n", "---|".repeat(N));
    for row in rows {
        table += &format!("| {} |\n", row.join(" | "));
    }
    table
}

pub(crate) fn repository_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}
