//! The released packages that contain compiled Rust code, and the crates in each of them.

use std::collections::BTreeSet;
use std::path::Path;

use crate::error::Result;
use crate::files::copy;
use crate::process::capture_stdout;
use crate::workspace::Workspace;
use crate::{notices, sbom};

/// A released package, which has a [notices file](notices) and an [SBOM](sbom).
pub struct Package {
    /// Our crate that is compiled into the package.
    pub crate_name: &'static str,
    /// The features that a release enables in addition to the default ones.
    pub features: &'static str,
    /// The directory in which both files are committed.
    pub directory: &'static str,
    /// The package URL of what users install, without the version.
    pub purl: &'static str,
}

pub const C: Package = Package::new(
    "copartition-capi",
    "crates/copartition-capi/package",
    "pkg:generic/libcopartition",
);
/// The same executable is released on PyPI, on npm and in an archive, so its URL names no registry.
pub const CLI: Package = Package {
    features: "librdkafka",
    ..Package::new(
        "copartition-cli",
        "crates/copartition-cli/package",
        "pkg:generic/copartition-cli",
    )
};
pub const JAVA: Package =
    Package::new("copartition-embed", "java", "pkg:maven/io.github.copartition/copartition");
pub const NODE: Package = Package::new("copartition-node", "node", "pkg:npm/copartition");

pub const ALL: [Package; 7] = [
    C,
    CLI,
    Package::new("copartition-copier", "copier", "pkg:pypi/copartition-copier"),
    Package::new("copartition-embed", "go", "pkg:golang/github.com/copartition/copartition/go"),
    JAVA,
    NODE,
    Package::new("copartition-python", "python", "pkg:pypi/copartition"),
];

/// A crate whose code is in a package.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkedCrate {
    /// `NAME VERSION`.
    pub id: String,
    /// Whether the crate is a member of our workspace.
    pub is_ours: bool,
}

impl Package {
    const fn new(crate_name: &'static str, directory: &'static str, purl: &'static str) -> Self {
        Self { crate_name, features: "", directory, purl }
    }

    /// Copies our own licenses, and the package's notices file and SBOM, into a directory.
    pub fn copy_legal_files(&self, workspace: &Workspace, destination: &Path) -> Result {
        for license in ["LICENSE-APACHE", "LICENSE-MIT"] {
            copy(&workspace.path(license), &destination.join(license))?;
        }
        for file in [notices::FILE_NAME, sbom::FILE_NAME] {
            copy(&workspace.path(self.directory).join(file), &destination.join(file))?;
        }
        Ok(())
    }

    /// Returns each crate that the package links on any platform, including its own.
    pub fn list_linked_crates(&self, workspace: &Workspace) -> Result<BTreeSet<LinkedCrate>> {
        let mut cargo = workspace.cargo();
        cargo.args(["tree", "--locked", "--prefix=none", "--no-dedupe", "--target=all"]);
        cargo.args(["--features", self.features]);
        cargo.args(["--edges=normal,no-proc-macro", "--package", self.crate_name]);
        let tree = capture_stdout(&mut cargo)?;

        // A line is `NAME vVERSION`. For our own crates, their path follows in parentheses.
        let crates = tree.lines().map(|line| {
            let (name_and_version, path) = line.split_once(" (").unwrap_or((line, ""));
            LinkedCrate { id: name_and_version.replacen(" v", " ", 1), is_ours: !path.is_empty() }
        });
        Ok(crates.collect())
    }
}
