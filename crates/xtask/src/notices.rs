//! Generates each package's `LICENSE-THIRD-PARTY`, with the licenses of the crates compiled into
//! it.
//!
//! The files are committed, so that an installation from source ships them too. The license texts
//! come from cargo-bundle-licenses, which is only compiled when a package's crates have changed.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde_json::Value;

use crate::error::Result;
use crate::files::{read, write};
use crate::json::{array_items, as_str, parse_json};
use crate::packages::{self, CLI};
use crate::process::capture_stdout;
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;

/// The name of the notices file. Maven, Go and npm pack it because it starts with `LICENSE`.
pub const FILE_NAME: &str = "LICENSE-THIRD-PARTY";

const LICENSE_TOOL: &str = "cargo-bundle-licenses";

/// The license files of code that a crate vendors from other projects, as the crate's name and a
/// path inside the crate. cargo-bundle-licenses does not find these files.
const VENDORED_LICENSES: [(&str, &str); 9] = [
    ("granit-parser", ".licenses/ChenYuheng-MIT"),
    ("granit-parser", ".licenses/Ethiraric-MIT"),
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

/// The start of each line in a notices file that names a crate and its version.
const CRATE_LINE_PREFIX: &str = "Crate: ";

/// The license and notice texts of each crate, keyed by `NAME VERSION`.
type TextsByCrate = BTreeMap<String, Vec<String>>;

/// Rewrites each notices file whose list of crates is out of date. With `check`, fails instead.
pub fn generate(workspace: &Workspace, check: bool) -> Result {
    let mut cached_texts = None;
    for package in packages::ALL {
        let file = format!("{}/{FILE_NAME}", package.directory);
        let crates = package.list_linked_crates(workspace)?.into_iter();
        let linked: BTreeSet<String> =
            crates.filter(|linked| !linked.is_ours).map(|linked| linked.id).collect();
        let listed: BTreeSet<String> = read(&workspace.path(&file))
            .unwrap_or_default()
            .lines()
            .filter_map(|line| line.strip_prefix(CRATE_LINE_PREFIX))
            .map(str::to_owned)
            .collect();
        if listed == linked {
            continue;
        }

        if check {
            let changed: Vec<_> = listed.symmetric_difference(&linked).collect();
            let message =
                format!("{file} is not current for {changed:?}: run `cargo xtask generate`");
            return Err(message.into());
        }
        let texts = match &cached_texts {
            Some(texts) => texts,
            None => cached_texts.insert(collect_texts(workspace)?),
        };
        write(&workspace.path(&file), render_notices(&linked, texts)?)?;
    }
    Ok(())
}

/// Returns the contents of a notices file. Each distinct text appears once, after the names of the
/// crates that it applies to.
fn render_notices(crates: &BTreeSet<String>, texts: &TextsByCrate) -> Result<String> {
    let mut headings_by_text: BTreeMap<&str, String> = BTreeMap::new();
    for name in crates {
        let Some(crate_texts) = texts.get(name).filter(|texts| !texts.is_empty()) else {
            return Err(format!("{LICENSE_TOOL} found no license of {name}").into());
        };
        for text in crate_texts {
            *headings_by_text.entry(text).or_default() += &format!("{CRATE_LINE_PREFIX}{name}\n");
        }
    }

    let separator = "=".repeat(100);
    let mut notices = INTRODUCTION.to_owned();
    for (text, heading) in headings_by_text {
        notices += &format!("\n{separator}\n{heading}{text}\n");
    }
    Ok(notices)
}

/// Installs cargo-bundle-licenses, and returns the texts of every crate that the workspace uses.
fn collect_texts(workspace: &Workspace) -> Result<TextsByCrate> {
    let version = ToolVersions::load()?.cargo_bundle_licenses;
    let mut tool = workspace.install_cargo_tool(LICENSE_TOOL, &version)?;
    tool.args(["--format=json", "--prefer=MIT,Apache-2.0", "--features", CLI.features]);
    let bundle = parse_json(&capture_stdout(&mut tool)?)?;
    let mut cargo = workspace.cargo();
    cargo.args(["metadata", "--locked", "--format-version=1", "--features", CLI.features]);
    let metadata = parse_json(&capture_stdout(&mut cargo)?)?;

    let mut texts_by_crate = BTreeMap::new();
    for library in array_items(&bundle["third_party_libraries"]) {
        let (name, version) = (&library["package_name"], &library["package_version"]);
        let manifest = array_items(&metadata["packages"])
            .find(|package| package["name"] == *name && package["version"] == *version)
            .ok_or_else(|| format!("cargo does not know {name} {version}"))?;

        let texts = array_items(&library["licenses"])
            .map(|license| format_license(license, manifest))
            .chain(read_vendored_licenses(manifest)?)
            .chain(read_notice_file(manifest))
            .map(|text| text.replace("\r\n", "\n"))
            .collect();
        texts_by_crate.insert(format!("{} {}", as_str(name), as_str(version)), texts);
    }
    Ok(texts_by_crate)
}

/// Formats a license that cargo-bundle-licenses found. `manifest` is the crate's `cargo metadata`.
fn format_license(license: &Value, manifest: &Value) -> String {
    let terms = match as_str(&license["text"]) {
        "NOT FOUND" => format!(
            "The crate has no license file, so the standard text of this license applies.\n\
             Authors: {}\nSource: {}",
            array_items(&manifest["authors"]).map(as_str).collect::<Vec<_>>().join(", "),
            as_str(&manifest["repository"]),
        ),
        terms => terms.trim_matches(['\r', '\n']).to_owned(),
    };
    format!("License: {}\n\n{terms}", as_str(&license["license"]))
}

/// Reads a crate's files from [`VENDORED_LICENSES`].
fn read_vendored_licenses(manifest: &Value) -> Result<Vec<String>> {
    let manifest_path = Path::new(as_str(&manifest["manifest_path"]));
    let mut texts = Vec::new();
    for (crate_name, file) in VENDORED_LICENSES {
        if manifest["name"] == crate_name {
            let terms = read(&manifest_path.with_file_name(file))?;
            texts.push(format!("File: {file}\n\n{}", terms.trim_matches(['\r', '\n'])));
        }
    }
    Ok(texts)
}

/// Reads a crate's `NOTICE` file, if it has one. Apache-2.0 requires us to pass that file on, but
/// cargo-bundle-licenses ignores it.
fn read_notice_file(manifest: &Value) -> Option<String> {
    let manifest_path = Path::new(as_str(&manifest["manifest_path"]));
    let notice = ["NOTICE", "NOTICE.md", "NOTICE.txt"]
        .into_iter()
        .find_map(|name| read(&manifest_path.with_file_name(name)).ok())?;
    Some(format!("Notice\n\n{}", notice.trim_end()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn committed_notices_list_exactly_the_linked_crates() -> Result {
        generate(&Workspace::find(), true)
    }
}
