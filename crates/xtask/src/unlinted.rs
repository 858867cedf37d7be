//! Reads `.ci/unlinted`, the list of files that the linters skip, and checks that they exist.

use std::collections::BTreeSet;

use crate::error::Result;
use crate::files::read;
use crate::workspace::Workspace;

const LIST: &str = ".ci/unlinted";

/// Removes the listed files from `files`, and returns a message for each one that does not exist.
pub fn check_and_exclude(
    workspace: &Workspace,
    files: &mut BTreeSet<String>,
) -> Result<Vec<String>> {
    Ok(exclude(&read(&workspace.path(LIST))?, files))
}

fn exclude(list: &str, files: &mut BTreeSet<String>) -> Vec<String> {
    let paths: BTreeSet<&str> =
        list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    let mut problems = Vec::new();
    for path in paths {
        if !files.remove(path) {
            problems.push(format!("{LIST}: {path} does not exist: change or delete its line"));
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn listed_file_is_excluded_and_missing_file_is_reported() {
        let mut files = ["new.py", "old.py"].map(String::from).into();
        let problems = exclude("# A comment.\n\ngone.py\nold.py\n", &mut files);
        assert_eq!(problems, [".ci/unlinted: gone.py does not exist: change or delete its line"]);
        assert_eq!(Vec::from_iter(files), ["new.py"]);
    }
}
