//! Runs the tests again with the sanitizers of the nightly compiler.

use std::env::consts::ARCH;
use std::path::{Path, PathBuf};
use std::process::Command;

use clap::ValueEnum;

use crate::steps::run_step;
use crate::suites::StagedPackage;
use crate::workspace::{Result, Workspace, capture_stdout, copy, remove_directory, run, run_tests};
use crate::{node, tools};

/// What is tested.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Part {
    /// The core and the functions of the C library, with AddressSanitizer.
    Core,
    /// The Python package, with the same.
    Python,
    /// The npm package, with the same.
    Node,
    /// The command, with ThreadSanitizer.
    Threads,
}

/// Tests these parts, or all. AddressSanitizer finds accesses outside of memory, ThreadSanitizer data that
/// threads share without a lock.
pub fn run_parts(workspace: &Workspace, given: &[Part]) -> Result {
    let parts = if given.is_empty() { Part::value_variants() } else { given };
    let mut failed = Vec::new();
    for part in parts {
        let test = match part {
            Part::Core => core,
            Part::Python => python_package,
            Part::Node => npm_package,
            Part::Threads => command,
        };
        match run_step(&format!("{part:?}"), || test(workspace)) {
            Ok(passed) => println!("{part:?}: {passed} tests passed"),
            Err(why) => failed.push(why),
        }
    }
    if failed.is_empty() { Ok(()) } else { Err(failed.join("\n")) }
}

fn core(workspace: &Workspace) -> Result<usize> {
    let packages = ["--package", "copartition", "--package", "copartition-capi"];
    run_tests(cargo(workspace, "address", "test").args(packages).arg("--tests"))
}

fn python_package(workspace: &Workspace) -> Result<usize> {
    StagedPackage::Venv.stage(workspace)?;
    let python = copy_of(workspace, "venv")?.join("bin/python");
    let module = "import copartition._native as it; print(it.__file__, end='')";
    let module = capture_stdout(workspace.command(&python).args(["-P", "-c", module]))?;
    replace(workspace, "copartition-python", module.as_ref())?;
    let mut pytest = with_runtime(workspace, &python)?;
    // Python's own pools of memory would hide errors.
    pytest.env("PYTHONMALLOC", "malloc");
    pytest.args(["-P", "-m", "pytest", "--quiet", "-c", "python/pyproject.toml"]);
    // Otherwise pytest would swallow the sanitizer's report.
    pytest.arg("--capture=sys");
    run_tests(pytest.args(["--ignore=python/tests/test_types.py", "python/tests"]))
}

fn npm_package(workspace: &Workspace) -> Result<usize> {
    StagedPackage::Node.stage(workspace)?;
    let project = copy_of(workspace, "node")?;
    let platform = "require('./node_modules/copartition/runtime/platform.cjs')";
    let platform =
        capture_stdout(workspace.command("node").current_dir(&project).args(["-p", platform]))?;
    let module = project.join("node_modules/@copartition").join(platform.trim());
    replace(workspace, "copartition-node", &module.join("copartition.node"))?;
    let files = node::prepare_tests(workspace, &project)?;
    let mut node = with_runtime(workspace, &tools::find_node()?)?;
    node.current_dir(&project).env("COPARTITION_CHECKOUT", workspace.path(""));
    run_tests(node.args(["--test", "--test-reporter=spec"]).args(files))
}

fn command(workspace: &Workspace) -> Result<usize> {
    let cases = ["--package", "copartition-cli", "--test", "cases"];
    // These limit the memory, of which the sanitizer reserves terabytes.
    run_tests(cargo(workspace, "thread", "test").args(cases).args(["--", "--skip", "hostile_"]))
}

/// A task of cargo whose results have this sanitizer.
fn cargo(workspace: &Workspace, sanitizer: &str, task: &str) -> Command {
    let mut cargo = workspace.command("rustup");
    cargo.args(["run", "nightly", "cargo", task, "--target", &platform()]);
    cargo.env("CARGO_TARGET_DIR", workspace.target_path("sanitized").join(sanitizer));
    cargo.env("RUSTFLAGS", format!("-Zsanitizer={sanitizer}"));
    // A report then names the lines of the source.
    cargo.env("CARGO_PROFILE_DEV_DEBUG", "line-tables-only");
    // This one must also see the locks of the standard library.
    cargo.args((sanitizer == "thread").then_some("-Zbuild-std"));
    cargo
}

fn platform() -> String {
    format!("{ARCH}-unknown-linux-gnu")
}

/// Copies a staged package, which stays as it is.
fn copy_of(workspace: &Workspace, staged: &str) -> Result<PathBuf> {
    let to = workspace.target_path(&format!("sanitized-{staged}"));
    remove_directory(&to)?;
    run(workspace.command("cp").arg("-a").arg(workspace.staged_path(staged)).arg(&to))?;
    Ok(to)
}

/// Puts a native module with AddressSanitizer in the place of the installed one.
fn replace(workspace: &Workspace, package: &str, module: &Path) -> Result {
    let mut build = cargo(workspace, "address", "build");
    // As maturin does: Python itself has the functions that the module needs.
    run(build.args(["--package", package]).env("PYO3_BUILD_EXTENSION_MODULE", "1"))?;
    let library = format!("lib{}.so", package.replace('-', "_"));
    let folder = workspace.target_path("sanitized/address").join(platform()).join("debug");
    copy(&folder.join(library), module)
}

/// A program that can load such a module: it needs the sanitizer's functions from the start. What the
/// program itself does not free at its end is no error.
fn with_runtime(workspace: &Workspace, program: &Path) -> Result<Command> {
    let runtime = capture_stdout(
        workspace.command(tools::find_c_compiler()?).arg("-print-file-name=libasan.so"),
    )?;
    let mut command = workspace.command(program);
    // The sanitizer needs C++'s library for the exceptions of modules that are loaded later.
    command.env("LD_PRELOAD", format!("{} libstdc++.so.6", runtime.trim()));
    command.env("ASAN_OPTIONS", "detect_leaks=0:allocator_may_return_null=1");
    Ok(command)
}
