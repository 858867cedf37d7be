//! Checks the repository's layout for mistakes that no build would report.

use std::fs;
use std::io::Result;
use std::path::{Path, PathBuf};

/// With `autotests = false`, cargo silently ignores a test file that nothing declares.
#[test]
fn every_test_file_is_compiled() -> Result<()> {
    let mut checked = 0;
    for package in list_directory(&root().join("crates"))? {
        let Ok(modules) = fs::read_to_string(package.join("tests/integration.rs")) else {
            continue;
        };
        let manifest = fs::read_to_string(package.join("Cargo.toml"))?;
        for path in list_directory(&package.join("tests"))? {
            if !has_tests(&path)? {
                continue;
            }
            let name = path.file_stem().unwrap_or_default().display();
            let is_module = modules.lines().any(|line| line == format!("mod {name};"));
            let is_binary = manifest.contains(&format!("[[test]]\nname = \"{name}\""));
            assert!(is_module || is_binary, "{path:?}: add `mod {name};` to integration.rs");
            checked += 1;
        }
    }
    assert!(checked >= 40, "only {checked} test modules were found");
    Ok(())
}

/// Where git makes no symbolic links, as on Windows, a link becomes a file that holds only a path.
#[test]
fn published_packages_have_copies_of_the_licenses_instead_of_symlinks() -> Result<()> {
    let mut packages =
        Vec::from(["copier", "go", "java", "python"].map(|directory| root().join(directory)));
    for package in list_directory(&root().join("crates"))? {
        let manifest = fs::read_to_string(package.join("Cargo.toml"));
        if manifest.is_ok_and(|text| !text.contains("publish = false")) {
            packages.push(package);
        }
    }
    for license in ["LICENSE-APACHE", "LICENSE-MIT"] {
        let original = fs::read(root().join(license))?;
        for package in &packages {
            let path = package.join(license);
            let is_copy = !path.is_symlink() && fs::read(&path).is_ok_and(|text| text == original);
            assert!(is_copy, "{path:?} must be a copy of the root's {license}");
        }
    }
    Ok(())
}

/// Returns whether a Rust file, or any Rust file in a directory, defines a test.
fn has_tests(path: &Path) -> Result<bool> {
    if !path.is_dir() {
        let is_rust = path.extension().is_some_and(|extension| extension == "rs");
        return Ok(is_rust && fs::read_to_string(path)?.contains("#[test]"));
    }
    for child in list_directory(path)? {
        if has_tests(&child)? {
            return Ok(true);
        }
    }
    Ok(false)
}

fn list_directory(directory: &Path) -> Result<Vec<PathBuf>> {
    fs::read_dir(directory)?.map(|entry| Ok(entry?.path())).collect()
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}
