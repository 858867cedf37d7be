//! Checks which crates a user's build compiles.

use std::collections::BTreeSet;

use crate::workspace::{Result, Workspace, output};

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

/// The C library, the core, and the libraries of the core's digests.
const MOST_CRATES_OF_C: usize = 13;

/// Checks that the wrappers need only the core and their binding libraries, and that no build has
/// `workspace-hack`.
pub fn check(workspace: &Workspace) -> Result {
    for (build, allowed) in LEAN {
        let direct = crates(workspace, &format!("{build} --depth 1"))?;
        let is_other = |name: &&String| {
            !allowed.contains(&name.as_str()) && !build.split(' ').any(|word| word == *name)
        };
        if let Some(other) = direct.iter().find(is_other) {
            return Err(format!(
                "`cargo build {build}` may only use {allowed:?}, but uses {other}"
            ));
        }
    }
    let of_c = crates(workspace, "--package copartition-capi")?;
    if of_c.len() > MOST_CRATES_OF_C {
        return Err(format!("the C library may have {MOST_CRATES_OF_C} crates, got {of_c:?}"));
    }
    // The crate `oracle` is a test, and in no package.
    let users = "--workspace --exclude workspace-hack --exclude oracle --all-features";
    match crates(workspace, users)?.contains("workspace-hack") {
        true => Err("workspace-hack may only be in [dev-dependencies]".into()),
        false => Ok(()),
    }
}

/// The names of the crates that cargo compiles with these options, without those for tests.
fn crates(workspace: &Workspace, options: &str) -> Result<BTreeSet<String>> {
    let tree = ["tree", "--locked", "--edges", "normal,build", "--prefix", "none"];
    let tree = output(workspace.cargo().args(tree).args(options.split(' ')))?;
    Ok(tree.lines().filter_map(|line| line.split_whitespace().next()).map(Into::into).collect())
}
