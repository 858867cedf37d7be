//! The list of the files that are older than the linters. It can only shrink.
//!
//! The check does not use git, because a shallow clone and an unpacked archive have no history. It
//! compares the list with a fixed copy and with a count instead. So it cannot detect a change to the
//! two constants below, a new file that takes the name and the line of a deleted one, or a line of the
//! fixed copy that comes back while another line goes.

use std::collections::BTreeSet;

use crate::workspace::{Result, Workspace, read};

const LIST: &str = ".ci/unlinted";

/// The fixed copy: every path that the list may have.
const FIRST: &str = ".ci/unlinted-first";

/// Never change this number: it shows that no path was added to the fixed copy.
const FIRST_CHECKSUM: u64 = 0x189b_65c8_dca7_4be4;

/// How many files the list has. Only lower this number, so that a deleted line cannot come back.
const COUNT: usize = 234;

/// Removes the listed files from `files`, and returns what is wrong with the list.
pub fn skip(workspace: &Workspace, files: &mut BTreeSet<String>) -> Result<Vec<String>> {
    let (list, first) = (read(&workspace.path(LIST))?, read(&workspace.path(FIRST))?);
    let (list, first) = (paths(&list), paths(&first));
    let mut faults = faults(&list, &first, COUNT, files);
    if checksum(&first) != FIRST_CHECKSUM {
        faults.push(format!("{FIRST} must never change: restore it"));
    }
    files.retain(|file| !list.contains(file.as_str()));
    Ok(faults)
}

fn faults(
    list: &BTreeSet<&str>,
    first: &BTreeSet<&str>,
    count: usize,
    files: &BTreeSet<String>,
) -> Vec<String> {
    // A file has moved if its old path is gone and its name is the same.
    let mut gone: Vec<&str> = first.iter().copied().filter(|old| !files.contains(*old)).collect();
    let mut faults = Vec::new();
    for path in list {
        if !files.contains(*path) {
            faults.push(format!("{LIST}: {path} does not exist: change or delete its line"));
        } else if !first.contains(path) {
            match gone.iter().position(|old| name(old) == name(path)) {
                Some(moved) => drop(gone.swap_remove(moved)),
                None => faults.push(format!(
                    "{LIST}: {path} is new, so it must pass the linters: delete its line"
                )),
            }
        }
    }
    let lines = list.len();
    if lines > count {
        faults.push(format!(
            "{LIST} may only shrink, but it has grown from {count} to {lines} files"
        ));
    } else if lines < count {
        faults.push(format!("{LIST} has shrunk: set COUNT to {lines} in {}", file!()));
    }
    faults
}

fn paths(list: &str) -> BTreeSet<&str> {
    list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect()
}

fn name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// The hashers of the standard library may change with each release of Rust.
fn checksum(paths: &BTreeSet<&str>) -> u64 {
    let bytes = paths.iter().flat_map(|path| path.bytes().chain([b'\n']));
    bytes.fold(0, |sum, byte| sum.wrapping_mul(257).wrapping_add(byte.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks a list whose fixed copy has `a/one.py` and `a/two.py`. Spaces separate the paths.
    fn checked(list: &str, count: usize, files: &str) -> String {
        let files = files.split(' ').map(str::to_owned).collect();
        faults(&list.split(' ').collect(), &["a/one.py", "a/two.py"].into(), count, &files)
            .join("\n")
    }

    #[test]
    fn a_new_line_fails_even_with_a_higher_count() {
        let all = "a/one.py a/two.py a/new.py";
        assert!(checked(all, 3, all).contains("a/new.py is new"));
    }

    #[test]
    fn a_line_cannot_replace_another() {
        for files in ["a/one.py a/two.py a/new.py", "a/one.py a/new.py"] {
            assert!(checked("a/one.py a/new.py", 2, files).contains("a/new.py is new"));
        }
    }

    #[test]
    fn a_deleted_line_lowers_the_count_and_cannot_come_back() {
        let all = "a/one.py a/two.py";
        assert!(checked("a/one.py", 2, all).contains("set COUNT to 1"));
        assert_eq!(checked("a/one.py", 1, all), "");
        assert!(checked(all, 1, all).contains("has grown from 1 to 2"));
    }

    #[test]
    fn a_file_may_move_but_a_copy_is_new() {
        let list = "a/one.py b/two.py";
        assert_eq!(checked(list, 2, list), "");
        assert!(checked(list, 2, "a/one.py a/two.py b/two.py").contains("b/two.py is new"));
        let twice = checked("b/two.py c/two.py", 2, "a/one.py b/two.py c/two.py");
        assert!(twice.contains("c/two.py is new"));
    }

    #[test]
    fn the_line_of_a_deleted_file_fails() {
        assert!(checked("a/one.py a/two.py", 2, "a/one.py").contains("a/two.py does not exist"));
    }

    #[test]
    fn the_fixed_copy_has_not_changed() -> Result {
        let first = read(&Workspace::find().path(FIRST))?;
        assert_eq!(checksum(&paths(&first)), FIRST_CHECKSUM);
        Ok(())
    }
}
