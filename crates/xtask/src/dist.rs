//! `cargo xtask dist`: builds and tests the files of a release in `target/dist`.
//!
//! The packages for all platforms are cross-compiled on Linux. zig, installed from PyPI, is the C
//! compiler and linker, so no old Linux distribution is needed to support an old glibc.

use std::path::{Path, PathBuf};

use clap::ValueEnum;
use serde_json::json;

use crate::clients::ClientList;
use crate::error::{Error, Result, fail_if_any};
use crate::files::{create_directory, remove_directory, write};
use crate::platforms::Platform;
use crate::process::{self, capture_output, capture_stdout};
use crate::steps::run_step;
use crate::virtualenv::{self, Requirements};
use crate::wasm::{self, WASM_TARGET};
use crate::workspace::Workspace;
use crate::{c, cli, go, java, node, python, tools};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// A product that is released.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Package {
    /// The main npm package, and one package with the native module for each platform.
    Node,
    /// The C library: archives with the header, the library, and files for CMake and pkg-config.
    C,
    /// The Python library and the topic copier: wheels, and sources for other platforms.
    Python,
    /// The CLI: archives with its man pages and completions, and packages for pip and npm.
    Cli,
    /// The jar and its pom, for all platforms.
    Java,
    /// The sources of the Go modules, for all platforms.
    Go,
}

/// Which files of the packages to build. The tests run in every case, so `Nothing` is how files
/// from an earlier build are tested on another machine. The release workflow uses each variant
/// except `All`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum FileSelection {
    /// The native and the portable files.
    All,
    /// The files that are compiled for one platform.
    Native,
    /// The files that are the same for every platform.
    Portable,
    /// Build nothing, and only test the existing files. This also works on macOS and Windows.
    Nothing,
}

/// Builds the packages for the platforms, then writes checksums for and tests all files in
/// `target/dist`. An empty list of packages or of target triples selects all of them.
pub fn run(
    workspace: &Workspace,
    packages: &[Package],
    triples: &[String],
    selection: FileSelection,
) -> Result {
    let dist = workspace.target_path("dist");
    if packages.is_empty() && triples.is_empty() && selection == FileSelection::All {
        remove_directory(&dist)?;
    }
    // Without any files, every test would be skipped, and the task would pass.
    if selection == FileSelection::Nothing && !has_entries(&dist) {
        let message = format!("{} has no files to test: run `cargo xtask dist`", dist.display());
        return Err(message.into());
    }
    create_directory(&dist)?;

    let platforms = Platform::select(triples)?;
    let packages = if packages.is_empty() { Package::value_variants() } else { packages };
    let tools_directory =
        run_step("installing zig and the tools of the tests", || install_tools(workspace))?;
    if selection == FileSelection::Nothing {
        // Only check that the packages install and work here. The other tests in `tests/dist` are
        // for the Linux build machine: they test the test helpers, and compare that machine's
        // results with docs/platforms.md.
        return test_packages(workspace, &tools_directory, "tests/dist/test_install.py");
    }

    let mut errors = Vec::new();
    if selection != FileSelection::Portable {
        errors = build_native_files(workspace, packages, &platforms, &tools_directory)?;
    }
    if selection != FileSelection::Native {
        errors.extend(build_portable_files(workspace, packages, &dist).err());
    }
    errors.extend(write_checksums(workspace, &dist).err());
    errors.extend(test_packages(workspace, &tools_directory, "tests/dist").err());
    fail_if_any(&errors)
}

fn has_entries(directory: &Path) -> bool {
    directory.read_dir().is_ok_and(|mut entries| entries.next().is_some())
}

/// Builds each package for each platform, even after a build has failed. Returns the build errors.
fn build_native_files(
    workspace: &Workspace,
    packages: &[Package],
    platforms: &[Platform],
    tools_directory: &Path,
) -> Result<Vec<Error>> {
    let mut errors = Vec::new();
    for platform in platforms {
        let native_packages: Vec<&Package> =
            packages.iter().filter(|package| package.has_native_files_for(platform)).collect();
        if native_packages.is_empty() {
            continue;
        }

        install_rust_target(workspace, &platform.triple)?;
        let cross = workspace.with_cross_target(&platform.triple, tools_directory);
        for package in native_packages {
            let result = run_step(&format!("{}, {}", platform.triple, package.name()), || {
                package.build_native(workspace, &cross, platform, tools_directory)
            });
            errors.extend(result.err());
        }
    }
    Ok(errors)
}

/// Builds the files that are the same for every platform. Stops at the first error.
fn build_portable_files(workspace: &Workspace, packages: &[Package], dist: &Path) -> Result {
    for package in packages {
        match package {
            Package::Python => run_step("python, sources", || {
                python::build_sdist(workspace, python::LIBRARY, dist)?;
                python::build_sdist(workspace, python::COPIER, dist)
            })?,
            Package::Node => run_step("node, JavaScript and WebAssembly", || {
                if wasm::find_toolchain().is_err() {
                    install_rust_target(workspace, WASM_TARGET)?;
                }
                node::pack_with_wasm(workspace, &Platform::all()?, dist)
            })?,
            Package::Cli => run_step("cli, JavaScript", || {
                let platforms = Platform::all()?;
                let npm_names: Vec<&str> = platforms
                    .iter()
                    .filter(|platform| package.has_native_files_for(platform))
                    .map(Platform::npm_name_without_musl)
                    .collect();
                node::pack_cli_launcher(workspace, &npm_names, dist)
            })?,
            Package::Java => run_step("java", || java::build_release(workspace, dist))?,
            Package::Go => run_step("go", || {
                let name = format!("copartition-{VERSION}-go");
                create_archive(workspace, &name, |directory| go::copy_sources(workspace, directory))
            })?,
            Package::C => {}
        }
    }
    Ok(())
}

/// Runs pytest on `tests`, and prints its summary, which lists the skipped tests.
fn test_packages(workspace: &Workspace, tools_directory: &Path, tests: &str) -> Result {
    let mut pytest = workspace.command(tools_directory.join("python"));
    // On Windows, Python would otherwise read text files in the system's code page.
    pytest.arg("-Xutf8");
    pytest.args(["-P", "-m", "pytest", "--quiet", "-rs", "-p", "no:cacheprovider", tests]);
    pytest.env("COPARTITION_PYTHONS", json!(python::find_interpreters(workspace)?).to_string());

    let output = run_step("installing and testing each package", || capture_output(&mut pytest))?;
    for line in output.lines().skip_while(|line| !line.starts_with("===")) {
        eprintln!("{line}");
    }
    Ok(())
}

/// Installs Rust's standard library for a target triple, unless it is already installed.
fn install_rust_target(workspace: &Workspace, target: &str) -> Result {
    if tools::find_rust_std(target)?.is_some() {
        return Ok(());
    }
    process::run(workspace.command("rustup").args(["target", "add", target]))
}

impl Package {
    /// Returns the package's name on the command line.
    fn name(self) -> String {
        self.to_possible_value().map_or(String::new(), |value| value.get_name().to_owned())
    }

    /// Returns whether the package has files that are compiled for `platform`.
    fn has_native_files_for(self, platform: &Platform) -> bool {
        match self {
            Self::Node | Self::C | Self::Python => true,
            Self::Cli => !platform.cli_libraries.is_empty(),
            Self::Java | Self::Go => false,
        }
    }

    /// Builds the package's files for one platform. `host` builds for this machine, and `cross` for
    /// `platform`.
    fn build_native(
        self,
        host: &Workspace,
        cross: &Workspace,
        platform: &Platform,
        tools_directory: &Path,
    ) -> Result {
        let target = &platform.triple;
        let dist = &host.target_path("dist");
        match self {
            Self::Python => {
                python::build_release_wheels(cross, python::LIBRARY, platform, dist)?;
                python::build_release_wheels(cross, python::COPIER, platform, dist)
            }
            Self::Node => node::pack_native_module(cross, &platform.npm_name, dist),
            Self::C => {
                let name = format!("libcopartition-{VERSION}-{target}");
                create_archive(host, &name, |prefix| c::install(cross, prefix))
            }
            Self::Cli => {
                create_archive(host, &format!("copartition-{VERSION}-{target}"), |prefix| {
                    // The wheel and the npm package contain the same executable as the archive, so
                    // they are packed here too. They go to `dist`, not into the archive.
                    let executable = cli::install_release(platform, host, cross, prefix)?;
                    cli::pack_wheel(host, platform, &executable, tools_directory, dist)?;
                    node::pack_cli_executable(
                        host,
                        platform.npm_name_without_musl(),
                        &executable,
                        dist,
                    )
                })
            }
            Self::Java | Self::Go => Ok(()),
        }
    }
}

/// Installs zig and the other build and test tools into a virtual environment. Returns the
/// directory of their executables.
fn install_tools(workspace: &Workspace) -> Result<PathBuf> {
    let kafka_python = ClientList::read(workspace)?.pip_requirement("kafka-python")?;
    let requirements = Requirements::tool_group("dist").with([kafka_python]);
    let python =
        virtualenv::create(workspace, "tools/zig", &tools::find_default_python()?, &requirements)?;
    Ok(python.parent().unwrap_or(&python).to_path_buf())
}

/// Creates `target/dist/NAME.tar.gz`, whose only top-level entry is the directory `NAME`.
///
/// `fill` gets the path of that directory in a staging area, and must create it with the files to
/// pack. The archive is reproducible: its order and owners are fixed, and all files get the time of
/// the last commit.
fn create_archive(workspace: &Workspace, name: &str, fill: impl FnOnce(&Path) -> Result) -> Result {
    let parent = workspace.target_path("tools/dist");
    remove_directory(&parent)?;
    fill(&parent.join(name))?;

    let commit_time =
        capture_stdout(workspace.command("git").args(["log", "-1", "--format=@%ct"]))?;
    let archive = workspace.target_path("dist").join(format!("{name}.tar.gz"));
    // `write` creates the archive's parent directory if it is missing, which `tar` does not do.
    // `tar` then overwrites the empty file.
    write(&archive, "")?;
    process::run(
        workspace
            .command("tar")
            .args(["--create", "--gzip", "--sort=name"])
            .args(["--owner=0", "--group=0", "--numeric-owner"])
            .arg(format!("--mtime={}", commit_time.trim()))
            .arg("--file")
            .arg(archive)
            .arg("--directory")
            .arg(parent)
            .arg(name),
    )
}

/// Writes `SHA256SUMS`, which `sha256sum --check` reads.
fn write_checksums(workspace: &Workspace, dist: &Path) -> Result {
    let script = "rm -f SHA256SUMS && sha256sum -- *";
    let checksums = capture_stdout(workspace.command("sh").current_dir(dist).args(["-c", script]))?;
    write(&dist.join("SHA256SUMS"), checksums)
}
