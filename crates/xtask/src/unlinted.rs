//! Reads `.ci/unlinted`, the list of files that the linters skip, and checks that it only shrinks.
//!
//! The listed files are older than the linters. The check does not use git, because a shallow clone
//! and an unpacked archive have no history. Instead it compares the list with a frozen baseline and
//! with an expected length. It therefore cannot detect:
//!
//! - a change to [`BASELINE_CHECKSUM`] or [`COUNT`],
//! - a new file that takes over the name and the entry of a deleted file, or
//! - a baseline entry that is restored while another entry is removed.

use std::collections::BTreeSet;

use crate::error::Result;
use crate::files::read;
use crate::workspace::Workspace;

const LIST: &str = ".ci/unlinted";

/// The frozen first version of the list, which has every path that the list may contain.
const BASELINE: &str = ".ci/unlinted-first";

/// The checksum of the baseline. Never change it: it proves that no path was added.
const BASELINE_CHECKSUM: u64 = 0x189b_65c8_dca7_4be4;

/// The number of files in the list. Only ever lower it, so that a deleted entry cannot come back.
const COUNT: usize = 234;

/// Removes the listed files from `files`, and returns a message for each problem with the list.
pub fn check_and_exclude(
    workspace: &Workspace,
    files: &mut BTreeSet<String>,
) -> Result<Vec<String>> {
    let list_text = read(&workspace.path(LIST))?;
    let baseline_text = read(&workspace.path(BASELINE))?;
    let list = parse_paths(&list_text);
    let baseline = parse_paths(&baseline_text);

    let mut problems = find_problems(&list, &baseline, COUNT, files);
    if checksum(&baseline) != BASELINE_CHECKSUM {
        problems.push(format!("{BASELINE} must never change: restore it"));
    }
    files.retain(|file| !list.contains(file.as_str()));
    Ok(problems)
}

/// Returns a message for each listed path that does not exist or is new, and one if the list does
/// not have the expected length.
fn find_problems(
    list: &BTreeSet<&str>,
    baseline: &BTreeSet<&str>,
    expected_count: usize,
    existing_files: &BTreeSet<String>,
) -> Vec<String> {
    // A path outside the baseline is accepted as a move if a baseline path with the same file name
    // no longer exists. Each such path can account for only one move.
    let mut vanished: Vec<&str> =
        baseline.iter().copied().filter(|path| !existing_files.contains(*path)).collect();
    let mut problems = Vec::new();
    for path in list {
        if !existing_files.contains(*path) {
            problems.push(format!("{LIST}: {path} does not exist: change or delete its line"));
        } else if !baseline.contains(path) {
            if let Some(index) = vanished.iter().position(|old| file_name(old) == file_name(path)) {
                vanished.swap_remove(index);
            } else {
                problems.push(format!(
                    "{LIST}: {path} is new, so it must pass the linters: delete its line"
                ));
            }
        }
    }

    let count = list.len();
    if count > expected_count {
        problems.push(format!(
            "{LIST} may only shrink, but it has grown from {expected_count} to {count} files"
        ));
    } else if count < expected_count {
        problems.push(format!("{LIST} has shrunk: set COUNT to {count} in {}", file!()));
    }
    problems
}

/// Returns the paths in a list, without its comments and empty lines.
fn parse_paths(text: &str) -> BTreeSet<&str> {
    text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect()
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// Returns a polynomial hash of the paths. The standard library's hashers are not used, because
/// they may change with each release of Rust.
fn checksum(paths: &BTreeSet<&str>) -> u64 {
    let bytes = paths.iter().flat_map(|path| path.bytes().chain([b'\n']));
    bytes.fold(0, |sum, byte| sum.wrapping_mul(257).wrapping_add(byte.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the problems of a list whose baseline is `a/one.py` and `a/two.py`, one per line.
    /// The paths in `list` and `existing_files` are separated by spaces.
    fn problems(list: &str, count: usize, existing_files: &str) -> String {
        let baseline = ["a/one.py", "a/two.py"].into();
        let existing_files = existing_files.split(' ').map(str::to_owned).collect();
        find_problems(&list.split(' ').collect(), &baseline, count, &existing_files).join("\n")
    }

    #[test]
    fn new_entry_is_rejected_even_if_the_count_is_raised() {
        let all = "a/one.py a/two.py a/new.py";
        assert!(problems(all, 3, all).contains("a/new.py is new"));
    }

    #[test]
    fn new_entry_is_rejected_even_if_it_replaces_another() {
        for files in ["a/one.py a/two.py a/new.py", "a/one.py a/new.py"] {
            assert!(problems("a/one.py a/new.py", 2, files).contains("a/new.py is new"));
        }
    }

    #[test]
    fn deleted_entry_requires_a_lower_count_and_cannot_be_restored() {
        let all = "a/one.py a/two.py";
        assert!(problems("a/one.py", 2, all).contains("set COUNT to 1"));
        assert_eq!(problems("a/one.py", 1, all), "");
        assert!(problems(all, 1, all).contains("has grown from 1 to 2"));
    }

    #[test]
    fn moved_file_is_accepted_but_copied_file_is_rejected() {
        let list = "a/one.py b/two.py";
        assert_eq!(problems(list, 2, list), "");
        assert!(problems(list, 2, "a/one.py a/two.py b/two.py").contains("b/two.py is new"));
        let moved_twice = problems("b/two.py c/two.py", 2, "a/one.py b/two.py c/two.py");
        assert!(moved_twice.contains("c/two.py is new"));
    }

    #[test]
    fn entry_of_a_deleted_file_is_rejected() {
        assert!(problems("a/one.py a/two.py", 2, "a/one.py").contains("a/two.py does not exist"));
    }

    #[test]
    fn committed_baseline_matches_its_checksum() -> Result {
        let baseline = read(&Workspace::find().path(BASELINE))?;
        assert_eq!(checksum(&parse_paths(&baseline)), BASELINE_CHECKSUM);
        Ok(())
    }
}
