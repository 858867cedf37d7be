//! The files of a release, in `target/dist`: all that can be built on Linux, for each platform.
//!
//! zig, which is a package on PyPI, compiles C for every platform and links. No old distribution and no
//! other compiler is needed.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use serde_json::{Value, json};

use crate::clients::ClientList;
use crate::platforms::Platform;
use crate::steps::run_step;
use crate::tool_versions::ToolVersions;
use crate::virtualenv::{self, Requirements};
use crate::wasm::{self, WASM};
use crate::workspace::{
    Result, Workspace, capture_output, capture_stdout, remove_directory, run, write,
};
use crate::{c, cli, go, java, node, python, tools};

/// What is released.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Package {
    /// The npm package, and one with the native module for each platform.
    Node,
    /// The C library: archives with the header, the library, and files for CMake and pkg-config.
    C,
    /// The Python package: wheels, and the sources for other platforms.
    Python,
    /// The command: archives with its manual and completions, and packages for pip and npm.
    Cli,
    /// The jar and its pom, for all platforms.
    Java,
    /// The sources of the Go modules, for all platforms.
    Go,
}

/// Which files of the packages are made. The release workflow has a job for each kind but `All`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum FileSelection {
    /// The native and the portable files.
    All,
    /// The files that are compiled for one platform.
    Native,
    /// The files that are the same for every platform.
    Portable,
    /// No file: only test the files that are there. This is for macOS and Windows too.
    Nothing,
}

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Makes the packages for the platforms, all when none is given. Then writes the checksums of all files
/// that are there, and tests these files.
pub fn make(
    workspace: &Workspace,
    packages: &[Package],
    platforms: &[String],
    files: FileSelection,
) -> Result {
    let dist = workspace.target_path("dist");
    if packages.is_empty() && platforms.is_empty() && files == FileSelection::All {
        remove_directory(&dist)?;
    }
    // Every test would be skipped, and the task would pass.
    if files == FileSelection::Nothing && !dist.read_dir().is_ok_and(|mut it| it.next().is_some()) {
        return Err(format!("{} has no files to test: run `cargo xtask dist`", dist.display()));
    }
    std::fs::create_dir_all(&dist).map_err(|why| format!("{}: {why}", dist.display()))?;
    let platforms = Platform::named(platforms)?;
    let packages = if packages.is_empty() { Package::value_variants() } else { packages };
    let zig =
        run_step("installing zig and the tools of the tests", || tools_of_release(workspace))?;
    if files == FileSelection::Nothing {
        // The other tests are about the machine that builds, whose results are in docs/platforms.md.
        return test(workspace, &zig, "tests/dist/test_install.py");
    }
    let mut failures = Vec::new();
    if files != FileSelection::Portable {
        failures = make_native(workspace, packages, &platforms, &zig)?;
    }
    if files != FileSelection::Native {
        failures.extend(make_portable(workspace, packages, &dist).err());
    }
    failures.extend(write_checksums(workspace, &dist).err());
    failures.extend(test(workspace, &zig, "tests/dist").err());
    if failures.is_empty() { Ok(()) } else { Err(failures.join("\n")) }
}

/// Makes each package for each platform, also after one has failed. Returns the failures.
fn make_native(
    workspace: &Workspace,
    packages: &[Package],
    platforms: &[Platform],
    zig: &Path,
) -> Result<Vec<String>> {
    let mut failures = Vec::new();
    for platform in platforms.iter().filter(|it| packages.iter().any(|one| one.is_for(it))) {
        add_target(workspace, &platform.rust)?;
        let released = workspace.with_cross_target(&platform.rust, zig);
        for package in packages.iter().filter(|package| package.is_for(platform)) {
            let made = run_step(&format!("{}, {}", platform.rust, package.name()), || {
                package.make(workspace, &released, platform, zig)
            });
            failures.extend(made.err());
        }
    }
    Ok(failures)
}

fn make_portable(workspace: &Workspace, packages: &[Package], dist: &Path) -> Result {
    for package in packages {
        match package {
            Package::Python => {
                run_step("python, sources", || python::release_sources(workspace, dist))?
            }
            Package::Node => run_step("node, JavaScript and WebAssembly", || {
                if wasm::toolchain().is_err() {
                    add_target(workspace, WASM)?;
                }
                node::pack_with_wasm(workspace, &Platform::named(&[])?, dist)
            })?,
            Package::Cli => run_step("cli, JavaScript", || {
                let all = Platform::named(&[])?;
                let names = all.iter().filter(|it| package.is_for(it)).map(Platform::npm_system);
                node::pack_command(workspace, &names.collect::<Vec<_>>(), dist)
            })?,
            Package::Java => run_step("java", || java::release(workspace, dist))?,
            Package::Go => run_step("go", || {
                let name = format!("copartition-{VERSION}-go");
                archive(workspace, &name, |folder| go::install(workspace, folder))
            })?,
            Package::C => {}
        }
    }
    write_sbom(workspace, dist)
}

/// Runs tests with the tools of the release, and prints which tests were skipped.
fn test(workspace: &Workspace, tools: &Path, tests: &str) -> Result {
    let mut python = workspace.command(tools.join("python"));
    // On Windows, Python would read text files in the system's code page.
    python.args([
        "-Xutf8",
        "-P",
        "-m",
        "pytest",
        "--quiet",
        "-rs",
        "-p",
        "no:cacheprovider",
        tests,
    ]);
    python.env("COPARTITION_PYTHONS", json!(python::interpreters(workspace)?).to_string());
    let printed = run_step("installing and testing each package", || capture_output(&mut python))?;
    let summary = printed.lines().skip_while(|line| !line.starts_with("==="));
    summary.for_each(|line| eprintln!("{line}"));
    Ok(())
}

/// Installs Rust's standard library for a target, unless it is there.
fn add_target(workspace: &Workspace, target: &str) -> Result {
    match tools::find_rust_std(target)? {
        Some(_) => Ok(()),
        None => run(workspace.command("rustup").args(["target", "add", target])),
    }
}

impl Package {
    fn name(self) -> String {
        self.to_possible_value().map_or(String::new(), |it| it.get_name().to_owned())
    }

    /// Whether there is one for the platform.
    fn is_for(self, platform: &Platform) -> bool {
        match self {
            Self::Node | Self::C | Self::Python => true,
            Self::Cli => !platform.command.is_empty(),
            Self::Java | Self::Go => false,
        }
    }

    /// Makes it for a platform, which `released` builds for. `tools` are those of the release.
    fn make(
        self,
        here: &Workspace,
        released: &Workspace,
        platform: &Platform,
        tools: &Path,
    ) -> Result {
        let (target, dist) = (&platform.rust, &here.target_path("dist"));
        match self {
            Self::Python => python::release(released, platform, dist),
            Self::Node => node::pack_native(released, &platform.npm, dist),
            Self::C => archive(here, &format!("libcopartition-{VERSION}-{target}"), |prefix| {
                c::install(released, prefix)
            }),
            Self::Cli => archive(here, &format!("copartition-{VERSION}-{target}"), |prefix| {
                let program = cli::install_for(platform, here, released, prefix)?;
                cli::wheel(here, platform, &program, tools, dist)?;
                node::pack_program(here, platform.npm_system(), &program, dist)
            }),
            Self::Java | Self::Go => Ok(()),
        }
    }
}

/// Installs zig, and what builds and tests with it. Returns the folder of their programs.
fn tools_of_release(workspace: &Workspace) -> Result<PathBuf> {
    let kafka_python = ClientList::read(workspace)?.pip_requirement("kafka-python")?;
    let requirements = Requirements::tool_group("dist").with([kafka_python]);
    let python =
        virtualenv::create(workspace, "tools/zig", &tools::find_default_python()?, &requirements)?;
    Ok(python.parent().unwrap_or(&python).to_path_buf())
}

/// Packs the folder that `install` fills as `target/dist/NAME.tar.gz`: the same bytes each time.
fn archive(workspace: &Workspace, name: &str, install: impl FnOnce(&Path) -> Result) -> Result {
    let parent = workspace.target_path("tools/dist");
    remove_directory(&parent)?;
    install(&parent.join(name))?;
    let date = capture_stdout(workspace.command("git").args(["log", "-1", "--format=@%ct"]))?;
    let file = workspace.target_path("dist").join(format!("{name}.tar.gz"));
    write(&file, "")?;
    run(workspace
        .command("tar")
        .args(["--create", "--gzip", "--sort=name", "--owner=0", "--group=0", "--numeric-owner"])
        .arg(format!("--mtime={}", date.trim()))
        .arg("--file")
        .arg(file)
        .arg("--directory")
        .arg(parent)
        .arg(name))
}

/// Writes the list of what is compiled into the packages (SBOM), in the format CycloneDX.
fn write_sbom(workspace: &Workspace, dist: &Path) -> Result {
    let mut tree = workspace.cargo();
    tree.args(["tree", "--locked", "--prefix=none", "--no-dedupe", "--edges=normal,no-proc-macro"]);
    tree.arg("--target=all");
    for package in ["cli", "python", "node", "capi", "embed"] {
        tree.args(["--package", &format!("copartition-{package}")]);
    }
    let tree =
        capture_stdout(tree.args(["--features=copartition-cli/librdkafka", "--format={p}\t{l}"]))?;
    let crates: BTreeSet<(&str, &str, &str)> = tree
        .lines()
        .filter_map(|line| {
            let (package, license) = line.split_once('\t')?;
            let mut words = package.split(' ');
            Some((words.next()?, words.next()?.trim_start_matches('v'), license))
        })
        .collect();
    let component = |&(name, version, license): &(&str, &str, &str)| {
        json!({
            "type": "library",
            "name": name,
            "version": version,
            "licenses": [{ "expression": license.replace('/', " OR ") }],
            "purl": format!("pkg:cargo/{name}@{version}"),
        })
    };
    let mut components: Vec<Value> = crates.iter().map(component).collect();
    components.push(json!({
        "type": "library",
        "name": "librdkafka",
        "purl": format!("pkg:golang/{}", ToolVersions::load()?.go.librdkafka),
    }));
    let list = json!({
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": { "component": {
            "type": "application",
            "name": "copartition",
            "version": VERSION,
        } },
        "components": components,
    });
    write(&dist.join(format!("copartition-{VERSION}.cdx.json")), format!("{list:#}\n"))
}

/// Writes `SHA256SUMS`, which `sha256sum --check` reads.
fn write_checksums(workspace: &Workspace, dist: &Path) -> Result {
    let sums = "rm -f SHA256SUMS && sha256sum -- *";
    let sums = capture_stdout(workspace.command("sh").current_dir(dist).args(["-c", sums]))?;
    write(&dist.join("SHA256SUMS"), sums)
}
