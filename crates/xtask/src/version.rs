//! The version, which all packages share.

use crate::workspace::{Result, Workspace, read, run, write};

/// The files that people read or that tools demand it in. It is on lines that name copartition or
/// begin with `version`. All other files get it from `Cargo.toml`.
const FILES: [&str; 13] = [
    "Cargo.toml",
    "README.md",
    "docs/c.md",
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

/// Writes another version into all files. What the changelog has under "Unreleased" becomes its section.
pub fn set_version(workspace: &Workspace, version: &str) -> Result {
    if !is_version(version) {
        return Err(format!("the version must be like 0.2.0, got {version}"));
    }
    for file in FILES {
        let path = workspace.path(file);
        let raise = |line| versions(line).fold(line.to_owned(), |it, old| it.replace(old, version));
        let raised: String = read(&path)?.split_inclusive('\n').map(raise).collect();
        write(&path, raised)?;
    }
    let changelog = workspace.path("CHANGELOG.md");
    let section = format!("## Unreleased\n\n## {version}\n");
    write(&changelog, read(&changelog)?.replacen("## Unreleased\n", &section, 1))?;
    for manifest in ["Cargo.toml", "fuzz/Cargo.toml"] {
        let update = ["update", "--workspace", "--offline", "--manifest-path", manifest];
        run(workspace.cargo().args(update))?;
    }
    let update_lock_file = ["install", "--package-lock-only", "--offline"];
    run(workspace.command("npm").current_dir(workspace.path("node")).args(update_lock_file))?;
    let header = ["test", "--package", "copartition-capi", "--test", "integration", "generated::"];
    run(workspace.cargo().args(header).env("SNAPSHOTS", "overwrite"))
}

/// The versions of copartition on a line.
fn versions(line: &str) -> impl Iterator<Item = &str> {
    let is_ours =
        line.contains("copartition") || line.trim_start_matches([' ', '"']).starts_with("version");
    let words = line.split(|letter: char| !letter.is_ascii_digit() && letter != '.');
    words.filter(move |word| is_ours && is_version(word))
}

fn is_version(word: &str) -> bool {
    let parts: Vec<&str> = word.split('.').collect();
    parts.len() == 3 && parts.iter().all(|part| part.parse::<u32>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_files_have_the_same_version() -> Result {
        for file in FILES {
            let text = read(&Workspace::find().path(file))?;
            let found: Vec<&str> = text.lines().flat_map(versions).collect();
            assert!(!found.is_empty(), "{file} has no version");
            assert!(found.iter().all(|it| *it == env!("CARGO_PKG_VERSION")), "{file}: {found:?}");
        }
        Ok(())
    }
}
