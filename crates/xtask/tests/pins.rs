//! Checks that the manifests, lock files and `tests/clients.toml` agree on versions.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a malformed file fails the test"
)]

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

const PYTHON_MANIFESTS: [&str; 3] =
    ["copier/pyproject.toml", "python/pyproject.toml", "crates/xtask/tools/pyproject.toml"];

/// A package name and its exact version.
type Pin = (String, String);

#[test]
fn manifests_pin_clients_at_a_version_of_the_client_list() {
    let list: Value = toml::from_str(&read("tests/clients.toml")).unwrap();
    let clients = list["client"].as_array().unwrap();

    let mut checked = 0;
    for (name, version) in python_pins().into_iter().chain(npm_pins()) {
        let releases: Vec<_> = clients.iter().filter(|client| client["package"] == name).collect();
        if !releases.is_empty() {
            let is_listed = releases.iter().any(|client| client["version"] == version);
            assert!(is_listed, "a manifest pins {name} {version}, but tests/clients.toml does not");
            checked += 1;
        }
    }
    assert!(checked >= 9, "only {checked} clients were found in the manifests");
}

#[test]
fn constraints_match_the_versions_in_the_python_manifests() {
    let constraints = read("crates/xtask/tools/constraints.txt");
    let locked: Vec<Pin> = constraints.lines().filter_map(parse_requirement).collect();

    let mut checked = 0;
    for (name, version) in python_pins() {
        if locked.iter().any(|(locked_name, _)| *locked_name == name) {
            let hint = "compile constraints.txt again, see crates/xtask/tools/README.md";
            assert!(locked.contains(&(name.clone(), version)), "{name}: {hint}");
            checked += 1;
        }
    }
    assert!(checked >= 30, "only {checked} pins were found in the constraints");
}

#[test]
fn lock_files_contain_no_registry_urls() {
    assert!(!read("crates/xtask/tools/constraints.txt").contains("://"));
    for project in npm_projects() {
        let lock_file = project.join("package-lock.json");
        assert!(!read(&lock_file).contains("\"resolved\""), "{lock_file:?} has download URLs");
    }
}

/// Returns every quoted `name==version` of the Python manifests, including the build backend.
fn python_pins() -> Vec<Pin> {
    PYTHON_MANIFESTS.map(read).concat().split('"').filter_map(parse_requirement).collect()
}

/// Parses `name==version`, and ignores an environment marker after it.
fn parse_requirement(requirement: &str) -> Option<Pin> {
    let (name, version) = requirement.split(';').next()?.trim().split_once("==")?;
    Some((name.to_owned(), version.to_owned()))
}

/// Returns the `devDependencies` of all npm projects, with aliases resolved.
fn npm_pins() -> Vec<Pin> {
    let mut pins = Vec::new();
    for project in npm_projects() {
        let manifest: Value = serde_json::from_str(&read(project.join("package.json"))).unwrap();
        for (name, specifier) in manifest["devDependencies"].as_object().unwrap() {
            let specifier = specifier.as_str().unwrap();
            let (name, version) = match specifier.strip_prefix("npm:") {
                Some(aliased) => aliased.rsplit_once('@').unwrap(),
                None => (name.as_str(), specifier),
            };
            pins.push((name.to_owned(), version.to_owned()));
        }
    }
    pins
}

/// Returns `node/` and the directory of every npm project for development tools.
fn npm_projects() -> Vec<PathBuf> {
    let tools = fs::read_dir(root().join("crates/xtask/tools/npm")).unwrap();
    let paths = tools.map(|entry| entry.unwrap().path());
    paths.filter(|path| path.is_dir()).chain([root().join("node")]).collect()
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}
