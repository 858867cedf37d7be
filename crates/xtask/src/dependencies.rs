//! Limits the crates that users have to compile when they install a package. Part of the `lint`
//! suite.

use std::collections::BTreeSet;

use crate::error::Result;
use crate::process::capture_stdout;
use crate::workspace::Workspace;

/// The cargo options of each minimal build, with the only crates that it may depend on directly.
const ALLOWED_DIRECT_DEPENDENCIES: [(&str, &[&str]); 4] = [
    ("--package copartition --no-default-features", &[]),
    ("--package copartition-capi", &["copartition"]),
    (
        "--package copartition-python --no-default-features",
        &["copartition", "pyo3", "arrow-buffer", "arrow-data", "arrow-schema"],
    ),
    (
        "--package copartition-node --no-default-features",
        &["copartition", "napi", "napi-build", "napi-derive"],
    ),
];

/// The cargo options of a build, with the number of crates that it may compile on Linux, including
/// our own. Every crate makes the installation slower.
const MAX_CRATE_COUNTS: [(&str, usize); 6] = [
    ("--package copartition-capi", 12),
    ("--package copartition-copier", 108),
    ("--package copartition-python", 66),
    ("--package copartition-python --no-default-features", 39),
    ("--package copartition-node", 69),
    ("--package copartition-node --no-default-features", 42),
];

/// One entry of `cargo tree`. Two versions of a crate count as two entries.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct CrateVersion {
    name: String,
    version: String,
}

/// Checks the two tables above, that no library can log in, and that no user's build includes
/// `workspace-hack`.
pub fn check(workspace: &Workspace) -> Result {
    for (build, allowed) in ALLOWED_DIRECT_DEPENDENCIES {
        for CrateVersion { name, .. } in list_crates(workspace, &format!("{build} --depth 1"))? {
            let is_root_package = build.split(' ').any(|word| word == name);
            if !is_root_package && !allowed.contains(&name.as_str()) {
                let message =
                    format!("`cargo build {build}` may only use {allowed:?}, but uses {name}");
                return Err(message.into());
            }
        }
    }

    for (build, max_count) in MAX_CRATE_COUNTS {
        let options = format!("{build} --target x86_64-unknown-linux-gnu");
        let count = list_crates(workspace, &options)?.len();
        if count > max_count {
            let message =
                format!("`cargo build {build}` may compile {max_count} crates, got {count}");
            return Err(message.into());
        }
    }

    for library in ["copartition-capi", "copartition-node", "copartition-python"] {
        let crates = list_crates(workspace, &format!("--package {library} --target all"))?;
        if crates.iter().any(|entry| entry.name == "copartition-login") {
            return Err(format!("{library} is a library, and may not use copartition-login").into());
        }
    }

    // `oracle` and `xtask` are part of no package. The wheels have the dependency as a feature.
    let other_crates = "--workspace --exclude workspace-hack --exclude oracle --exclude xtask \
                        --exclude copartition-copier --exclude copartition-python --all-features";
    for build in [other_crates, "--package copartition-copier", "--package copartition-python"] {
        if list_crates(workspace, build)?.iter().any(|entry| entry.name == "workspace-hack") {
            return Err(format!("`cargo build {build}` may not use workspace-hack").into());
        }
    }
    Ok(())
}

/// Returns the crates that cargo compiles with these options, excluding dev-dependencies.
fn list_crates(workspace: &Workspace, options: &str) -> Result<BTreeSet<CrateVersion>> {
    let mut cargo = workspace.cargo();
    cargo.args(["tree", "--locked", "--edges", "normal,build", "--prefix", "none"]);
    let tree = capture_stdout(cargo.args(options.split(' ')))?;

    // A line is `NAME VERSION`, optionally followed by notes in parentheses.
    let entries = tree.lines().filter_map(|line| {
        let (name, version) = line.split(" (").next()?.split_once(' ')?;
        Some(CrateVersion { name: name.into(), version: version.into() })
    });
    Ok(entries.collect())
}
