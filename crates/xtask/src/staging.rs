//! Stages packages: builds them, and installs them in `target/stage/` the way a user would.
//!
//! The suites test these installed packages instead of the source tree, so they also catch
//! packaging mistakes. `cargo xtask stage` stages everything without running tests.

use std::sync::OnceLock;
use std::thread;

use crate::error::{Error, Result, fail_if_any};
use crate::files::remove_directory;
use crate::steps::run_step;
use crate::workspace::Workspace;
use crate::{c, cli, copier, java, node, python, tools};

/// A package that can be installed in `target/stage/`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StagedPackage {
    /// The CLI without librdkafka, which only reads files.
    Cli,
    /// The CLI with librdkafka, which also reads live topics. It replaces [`Self::Cli`].
    CliWithKafka,
    /// The C library.
    C,
    /// The Python wheel, in an otherwise empty virtual environment.
    Python,
    /// The topic copier's wheel, which is not installed yet.
    Copier,
    /// The npm package, in an otherwise empty project.
    Node,
}

impl StagedPackage {
    /// One package for each installation directory.
    pub const ALL: &[Self] = &[Self::Cli, Self::C, Self::Python, Self::Copier, Self::Node];

    /// Builds and installs the package.
    ///
    /// The previous installation is removed first, so that no test uses it after a failed build.
    /// The exception is Python's virtual environment, in which only the wheel is replaced.
    pub fn stage(self, workspace: &Workspace) -> Result {
        if self != Self::Python {
            remove_directory(&workspace.staged_path(self.directory()))?;
        }
        match self {
            Self::Cli => cli::stage(workspace),
            Self::CliWithKafka => cli::stage_with_kafka(workspace),
            Self::C => c::stage(workspace),
            Self::Python => python::stage(workspace),
            Self::Copier => copier::stage(workspace),
            Self::Node => node::stage(workspace),
        }
    }

    fn stage_with_progress(self, workspace: &Workspace) -> Result {
        run_step(&format!("building {}", self.description()), || self.stage(workspace))
    }

    /// Returns the package's installation directory, relative to `target/stage/`.
    pub fn directory(self) -> &'static str {
        match self {
            Self::Cli | Self::CliWithKafka => "bin",
            Self::C => "c",
            Self::Python => "venv-bare",
            Self::Copier => copier::WHEEL_DIRECTORY,
            Self::Node => "node",
        }
    }

    fn description(self) -> &'static str {
        match self {
            Self::Cli => "the CLI, for files",
            Self::CliWithKafka => "the CLI, with live topics",
            Self::C => "the C library",
            Self::Python => "the Python wheel",
            Self::Copier => "the topic copier",
            Self::Node => "the npm package",
        }
    }
}

/// Stages every package, and the jar if Java is installed. A failure does not stop the others.
pub fn stage_all(workspace: &Workspace) -> Result {
    let mut errors = Vec::new();
    for package in StagedPackage::ALL {
        errors.extend(package.stage_with_progress(workspace).err());
    }
    if errors.is_empty() {
        errors.extend(python::stage_with_test_dependencies(workspace).err());
    }
    if tools::find_java().is_ok() {
        errors.extend(run_step("the jar", || java::stage(workspace)).err());
    }
    fail_if_any(&errors)
}

/// Stages each package at most once for suites that run in parallel. The first suite that needs a
/// package builds it, and the others wait for the result.
pub struct StagingCache {
    /// Whether some suite needs [`StagedPackage::CliWithKafka`]. All suites then get that build.
    needs_kafka: bool,
    /// The result of staging each element of [`StagedPackage::ALL`].
    results: [OnceLock<Result>; StagedPackage::ALL.len()],
}

impl StagingCache {
    /// Creates an empty cache. With `needs_kafka`, the CLI is always built with librdkafka.
    pub fn new(needs_kafka: bool) -> Self {
        Self { needs_kafka, results: Default::default() }
    }

    /// Stages the packages concurrently, so that downloading and packing overlap with compiling.
    pub fn stage(&self, packages: &[StagedPackage], workspace: &Workspace) -> Result {
        thread::scope(|threads| {
            let handles: Vec<_> = packages
                .iter()
                .map(|package| threads.spawn(|| self.stage_once(*package, workspace)))
                .collect();
            for handle in handles {
                handle.join().map_err(|_| "a staging thread panicked")??;
            }
            Ok(())
        })
    }

    fn stage_once(&self, mut package: StagedPackage, workspace: &Workspace) -> Result {
        if package == StagedPackage::Cli && self.needs_kafka {
            package = StagedPackage::CliWithKafka;
        }
        let index = StagedPackage::ALL
            .iter()
            .position(|other| other.directory() == package.directory())
            .unwrap_or(0);

        let stage = || match package.stage_with_progress(workspace) {
            Err(Error::Failed(build_output)) => {
                // Print the long output once, instead of once per suite that needs the package.
                eprintln!("{build_output}");
                Err(format!("{} could not be built", package.description()).into())
            }
            result => result,
        };
        self.results[index].get_or_init(stage).clone()
    }
}
