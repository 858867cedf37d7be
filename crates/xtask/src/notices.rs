//! The license notices of the crates that are compiled into each package. They are committed, so that
//! an install from the sources ships them too.
//!
//! cargo-bundle-licenses finds the texts. It is compiled only when a package's crates have changed.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde_json::Value;

use crate::tool_versions::ToolVersions;
use crate::workspace::{Result, Workspace, capture_stdout, copy, read, run, write};

/// A package with notices.
pub struct Package {
    /// The crate that is compiled into it.
    library: &'static str,
    /// The features that a release has besides the default ones.
    features: &'static str,
    /// The folder of its committed file.
    folder: &'static str,
}

pub const C: Package = Package::of("copartition-capi", "crates/copartition-capi/package");
pub const COMMAND: Package = Package {
    features: "librdkafka",
    ..Package::of("copartition-cli", "crates/copartition-cli/package")
};
pub const NODE: Package = Package::of("copartition-node", "node");

const ALL: [Package; 6] = [
    C,
    COMMAND,
    Package::of("copartition-embed", "go"),
    Package::of("copartition-embed", "java"),
    NODE,
    Package::of("copartition-python", "python"),
];

/// Maven, Go and npm pack it with the other files whose names start with `LICENSE`.
const FILE: &str = "LICENSE-THIRD-PARTY";

const TOOL: &str = "cargo-bundle-licenses";

/// The licenses of code that a crate has taken from other projects. The tool does not find these files.
const BUNDLED: [(&str, &str); 7] = [
    ("libmimalloc-sys", "mimalloc/LICENSE"),
    ("ring", "LICENSE-BoringSSL"),
    ("ring", "LICENSE-other-bits"),
    ("ring", "src/polyfill/once_cell/LICENSE-MIT"),
    ("ring", "third_party/fiat/LICENSE"),
    ("zstd-sys", "LICENSE.BSD-2-Clause"),
    ("zstd-sys", "zstd/LICENSE"),
];

const INTRODUCTION: &str = "\
Third-party licenses. Written by `cargo xtask generate`, with cargo-bundle-licenses.

This package contains compiled code of the Rust crates below. A build for one platform, or without
the analysis, contains only some of them. Where a crate offers several licenses, one is given.

It also contains parts of Rust's standard library, copyright The Rust Project Contributors, under the
license Apache-2.0: see the file LICENSE-APACHE.
";

/// The start of a line that names a crate and its version.
const CRATE: &str = "Crate: ";

/// Writes the files whose crates have changed; with `check`, fails if there is one.
pub fn generate(workspace: &Workspace, check: bool) -> Result {
    let mut found = None;
    for package in ALL {
        let file = format!("{}/{FILE}", package.folder);
        let linked = package.crates(workspace)?;
        let committed = read(&workspace.path(&file)).unwrap_or_default();
        let named = committed.lines().filter_map(|line| line.strip_prefix(CRATE));
        let named: BTreeSet<String> = named.map(str::to_owned).collect();
        if named == linked {
            continue;
        }
        if check {
            let differ: Vec<_> = named.symmetric_difference(&linked).collect();
            return Err(format!(
                "{file} is not current for {differ:?}: run `cargo xtask generate`"
            ));
        }
        let texts = match &found {
            Some(texts) => texts,
            None => found.insert(texts(workspace)?),
        };
        write(&workspace.path(&file), document(&linked, texts)?)?;
    }
    Ok(())
}

impl Package {
    const fn of(library: &'static str, folder: &'static str) -> Self {
        Self { library, features: "", folder }
    }

    /// Copies our own licenses and the notices into a folder.
    pub fn ship(&self, workspace: &Workspace, into: &Path) -> Result {
        for license in ["LICENSE-APACHE", "LICENSE-MIT"] {
            copy(&workspace.path(license), &into.join(license))?;
        }
        copy(&workspace.path(self.folder).join(FILE), &into.join(FILE))
    }

    /// Returns each crate of others that is linked on any platform, as `NAME VERSION`.
    fn crates(&self, workspace: &Workspace) -> Result<BTreeSet<String>> {
        let mut tree = workspace.cargo();
        tree.args(["tree", "--locked", "--prefix=none", "--no-dedupe", "--target=all"]);
        tree.args(["--features", self.features]);
        let tree =
            capture_stdout(tree.args(["--edges=normal,no-proc-macro", "--package", self.library]))?;
        // Our own crates have their folder behind the version.
        let others = tree.lines().filter(|line| !line.contains(" ("));
        Ok(others.map(|line| line.replacen(" v", " ", 1)).collect())
    }
}

/// Returns the file: each text once, after the crates that have it.
fn document(crates: &BTreeSet<String>, texts: &BTreeMap<String, Vec<String>>) -> Result<String> {
    let mut sections: BTreeMap<&str, String> = BTreeMap::new();
    for name in crates {
        let texts = texts.get(name).filter(|texts| !texts.is_empty());
        for text in texts.ok_or_else(|| format!("{TOOL} found no license of {name}"))? {
            *sections.entry(text).or_default() += &format!("{CRATE}{name}\n");
        }
    }
    let rule = "=".repeat(100);
    let sections = sections.iter().map(|(text, names)| format!("\n{rule}\n{names}{text}\n"));
    Ok(std::iter::once(INTRODUCTION.to_owned()).chain(sections).collect())
}

/// Returns the licenses and notices of every crate that the workspace uses, by `NAME VERSION`.
fn texts(workspace: &Workspace) -> Result<BTreeMap<String, Vec<String>>> {
    let version = ToolVersions::load()?.cargo_bundle_licenses;
    let folder = workspace.target_path(&format!("tools/{TOOL}-{version}"));
    let install = ["install", "--locked", "--debug", TOOL, "--version", &version, "--root"];
    run(workspace.cargo().args(install).arg(&folder))?;
    let mut tool = workspace.command(folder.join("bin").join(TOOL));
    let bundle = json(&capture_stdout(tool.args(["--format=json", "--prefer=MIT,Apache-2.0"]))?)?;
    let metadata = ["metadata", "--locked", "--format-version=1"];
    let metadata = json(&capture_stdout(workspace.cargo().args(metadata))?)?;
    let mut texts = BTreeMap::new();
    for library in items(&bundle["third_party_libraries"]) {
        let (name, version) = (&library["package_name"], &library["package_version"]);
        let manifest = items(&metadata["packages"])
            .find(|package| package["name"] == *name && package["version"] == *version)
            .ok_or_else(|| format!("cargo does not know {name} {version}"))?;
        let licenses = items(&library["licenses"]).map(|license| license_text(license, manifest));
        let all = licenses.chain(bundled(manifest)?).chain(notice(manifest));
        let all = all.map(|it| it.replace("\r\n", "\n"));
        texts.insert(format!("{} {}", text(name), text(version)), all.collect());
    }
    Ok(texts)
}

fn license_text(license: &Value, manifest: &Value) -> String {
    let terms = match text(&license["text"]) {
        "NOT FOUND" => format!(
            "The crate has no license file, so the standard text of this license applies.\n\
             Authors: {}\nSource: {}",
            items(&manifest["authors"]).map(text).collect::<Vec<_>>().join(", "),
            text(&manifest["repository"]),
        ),
        terms => terms.trim_matches(['\r', '\n']).to_owned(),
    };
    format!("License: {}\n\n{terms}", text(&license["license"]))
}

fn bundled(manifest: &Value) -> Result<Vec<String>> {
    let files = BUNDLED.iter().filter(|(name, _)| manifest["name"] == *name);
    let license = |(_, file): &(&str, &str)| {
        let terms = read(&Path::new(text(&manifest["manifest_path"])).with_file_name(file))?;
        Ok(format!("File: {file}\n\n{}", terms.trim_matches(['\r', '\n'])))
    };
    files.map(license).collect()
}

/// Returns a crate's file `NOTICE`. Apache-2.0 requires passing it on, and the tool does not read it.
fn notice(manifest: &Value) -> Option<String> {
    let manifest = Path::new(text(&manifest["manifest_path"]));
    let files = ["NOTICE", "NOTICE.md", "NOTICE.txt"].map(|name| manifest.with_file_name(name));
    let notice = files.iter().find_map(|file| read(file).ok())?;
    Some(format!("Notice\n\n{}", notice.trim_end()))
}

fn json(printed: &str) -> Result<Value> {
    serde_json::from_str(printed).map_err(|why| format!("not JSON: {why}"))
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

fn text(string: &Value) -> &str {
    string.as_str().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_package_has_the_notices_of_the_crates_that_it_links() -> Result {
        generate(&Workspace::find(), true)
    }
}
