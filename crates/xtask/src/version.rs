//! `cargo xtask version`: changes the version number that all packages share.

use crate::error::Result;
use crate::files::{read, write};
use crate::process::run;
use crate::sbom;
use crate::workspace::Workspace;

/// The files that spell out the version, either for readers or because a tool requires that. All
/// other files get it from `Cargo.toml`.
const VERSIONED_FILES: [&str; 13] = [
    "Cargo.toml",
    "docs/c.md",
    "docs/install.md",
    "docs/java.md",
    "examples/go/go.mod",
    "go/copfranz/go.mod",
    "go/copkafka/go.mod",
    "go/copsarama/go.mod",
    "java/pom.xml",
    "node/package.json",
    "package.json",
    "tests/c/cmake/CMakeLists.txt",
    "tests/interop/clients/go/drop_in/go.mod",
];

/// Writes `version` into all files, and starts a section for it at the top of the changelog.
pub fn set_version(workspace: &Workspace, version: &str) -> Result {
    if !is_version(version) {
        return Err(format!("the version must be like 0.2.0, got {version}").into());
    }

    for file in VERSIONED_FILES {
        let path = workspace.path(file);
        let mut updated = String::new();
        for line in read(&path)?.split_inclusive('\n') {
            let mut new_line = line.to_owned();
            for old_version in find_our_versions(line) {
                new_line = new_line.replace(old_version, version);
            }
            updated += &new_line;
        }
        write(&path, updated)?;
    }

    let changelog = workspace.path("CHANGELOG.md");
    let changes = read(&changelog)?;
    let heading = format!("\n## {version}\n");
    if !changes.contains(&heading) {
        write(&changelog, changes.replacen("\n## ", &format!("{heading}\n## "), 1))?;
    }

    // Update the lock files, the SBOMs and the generated C header, which also contain the version.
    for manifest in ["Cargo.toml", "fuzz/Cargo.toml"] {
        let update = ["update", "--workspace", "--manifest-path", manifest];
        run(workspace.cargo().args(update))?;
    }
    let update_lock_file = ["install", "--package-lock-only", "--offline"];
    run(workspace.command("npm").current_dir(workspace.path("node")).args(update_lock_file))?;
    sbom::generate(workspace, false)?;
    let generate_header =
        ["test", "--package", "copartition-capi", "--test", "integration", "generated::"];
    run(workspace.cargo().args(generate_header).env("SNAPSHOTS", "overwrite"))
}

/// Returns the version numbers on a line that names copartition or starts with `version`.
///
/// For example, this finds `0.1.0` in `"version": "0.1.0"`, but nothing in `serde = "1.0.0"`.
fn find_our_versions(line: &str) -> Vec<&str> {
    let is_ours =
        line.contains("copartition") || line.trim_start_matches([' ', '"']).starts_with("version");
    if !is_ours {
        return Vec::new();
    }
    let words = line.split(|character: char| !character.is_ascii_digit() && character != '.');
    words.filter(|word| is_version(word)).collect()
}

/// Returns whether `word` has the form `MAJOR.MINOR.PATCH`.
fn is_version(word: &str) -> bool {
    let parts: Vec<&str> = word.split('.').collect();
    parts.len() == 3 && parts.iter().all(|part| part.parse::<u32>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_files_have_the_same_version() -> Result {
        for file in VERSIONED_FILES {
            let text = read(&Workspace::find().path(file))?;
            let found: Vec<&str> = text.lines().flat_map(find_our_versions).collect();
            assert!(!found.is_empty(), "{file} has no version");
            assert!(
                found.iter().all(|version| *version == env!("CARGO_PKG_VERSION")),
                "{file}: {found:?}"
            );
        }
        Ok(())
    }
}
