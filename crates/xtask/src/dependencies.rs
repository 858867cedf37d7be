//! Checks which crates a user's build compiles.

use std::collections::BTreeSet;

use crate::workspace::{Result, Workspace, capture_stdout};

/// A build for users, as the options of cargo, and all that it may depend on directly.
const LEAN: [(&str, &[&str]); 4] = [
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

/// How many crates each package compiles on Linux, its own too. Each one adds to the time of an install.
const CRATES: [(&str, usize); 5] = [
    ("--package copartition-capi", 12),
    ("--package copartition-python", 126),
    ("--package copartition-python --no-default-features", 38),
    ("--package copartition-node", 67),
    ("--package copartition-node --no-default-features", 42),
];

/// Checks that the wrappers need only the core and their binding libraries, that no package has got more
/// crates, and that no build has `workspace-hack`.
pub fn check(workspace: &Workspace) -> Result {
    for (build, allowed) in LEAN {
        let direct = crates(workspace, &format!("{build} --depth 1"))?;
        let is_other = |name: &&String| {
            !allowed.contains(&name.as_str()) && !build.split(' ').any(|word| word == *name)
        };
        if let Some(other) = direct.iter().map(|(name, _)| name).find(is_other) {
            return Err(format!(
                "`cargo build {build}` may only use {allowed:?}, but uses {other}"
            ));
        }
    }
    for (build, most) in CRATES {
        let count = crates(workspace, &format!("{build} --target x86_64-unknown-linux-gnu"))?.len();
        if count > most {
            return Err(format!("`cargo build {build}` may compile {most} crates, got {count}"));
        }
    }
    // The crate `oracle` is a test, and in no package.
    let users = "--workspace --exclude workspace-hack --exclude oracle --all-features";
    match crates(workspace, users)?.iter().any(|(name, _)| name == "workspace-hack") {
        true => Err("workspace-hack may only be in [dev-dependencies]".into()),
        false => Ok(()),
    }
}

/// The name and version of each crate that cargo compiles with these options, without those for tests.
fn crates(workspace: &Workspace, options: &str) -> Result<BTreeSet<(String, String)>> {
    let tree = ["tree", "--locked", "--edges", "normal,build", "--prefix", "none"];
    let tree = capture_stdout(workspace.cargo().args(tree).args(options.split(' ')))?;
    let without_notes = tree.lines().filter_map(|line| line.split(" (").next()?.split_once(' '));
    Ok(without_notes.map(|(name, version)| (name.into(), version.into())).collect())
}
