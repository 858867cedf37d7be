//! `cargo xtask sanitize`: runs existing tests with the nightly compiler's sanitizers.
//!
//! AddressSanitizer finds invalid memory accesses, and ThreadSanitizer finds data races.

use std::env::consts::ARCH;
use std::path::{Path, PathBuf};
use std::process::Command;

use clap::ValueEnum;

use crate::error::{Result, fail_if_any};
use crate::files::{copy, remove_directory};
use crate::process::{self, capture_stdout, run_tests};
use crate::staging::StagedPackage;
use crate::steps::run_step;
use crate::workspace::Workspace;
use crate::{node, tools};

/// A group of tests that can run with a sanitizer.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum TestGroup {
    /// The core and the functions of the C library, with AddressSanitizer.
    Core,
    /// The Python package, with AddressSanitizer.
    Python,
    /// The npm package, with AddressSanitizer.
    Node,
    /// The CLI, with ThreadSanitizer.
    Threads,
}

/// Runs the selected groups, or all if none is selected. A failure does not stop the other groups.
pub fn run(workspace: &Workspace, selected: &[TestGroup]) -> Result {
    let groups = if selected.is_empty() { TestGroup::value_variants() } else { selected };
    let mut errors = Vec::new();
    for group in groups {
        let result = run_step(&format!("{group:?}"), || match group {
            TestGroup::Core => test_core(workspace),
            TestGroup::Python => test_python(workspace),
            TestGroup::Node => test_node(workspace),
            TestGroup::Threads => test_cli(workspace),
        });
        match result {
            Ok(passed) => println!("{group:?}: {passed} tests passed"),
            Err(error) => errors.push(error),
        }
    }
    fail_if_any(&errors)
}

fn test_core(workspace: &Workspace) -> Result<usize> {
    let packages = ["--package", "copartition", "--package", "copartition-capi"];
    run_tests(sanitized_cargo(workspace, "address", "test").args(packages).arg("--tests"))
}

fn test_python(workspace: &Workspace) -> Result<usize> {
    StagedPackage::Python.stage(workspace)?;
    crate::python::stage_with_test_dependencies(workspace)?;
    let python = copy_staged_directory(workspace, "venv")?.join("bin/python");
    let print_module_path = "import copartition._native as it; print(it.__file__, end='')";
    let module = capture_stdout(workspace.command(&python).args(["-P", "-c", print_module_path]))?;
    replace_native_module(workspace, "copartition-python", module.as_ref())?;

    let mut pytest = command_with_asan_runtime(workspace, &python)?;
    // Python's own pooling allocator would hide errors from the sanitizer.
    pytest.env("PYTHONMALLOC", "malloc");
    pytest.args(["-P", "-m", "pytest", "--quiet", "-c", "python/pyproject.toml"]);
    // By default, pytest captures at the file descriptor level and loses the sanitizer's report.
    pytest.arg("--capture=sys");
    // AddressSanitizer stops any process that loads a library with `RTLD_DEEPBIND`.
    pytest.args(["-k", "not deepbind"]);
    run_tests(pytest.args(["--ignore=python/tests/test_types.py", "python/tests"]))
}

fn test_node(workspace: &Workspace) -> Result<usize> {
    StagedPackage::Node.stage(workspace)?;
    let project = copy_staged_directory(workspace, "node")?;
    let print_platform = ["-p", "require('./node_modules/copartition/runtime/platform.cjs')"];
    let platform =
        capture_stdout(workspace.command("node").current_dir(&project).args(print_platform))?;
    let native_package = project.join("node_modules/@copartition").join(platform.trim());
    replace_native_module(workspace, "copartition-node", &native_package.join("copartition.node"))?;

    let files = node::prepare_tests(workspace, &project)?;
    let mut node = command_with_asan_runtime(workspace, &tools::find_node()?)?;
    node.current_dir(&project).env("COPARTITION_CHECKOUT", workspace.path(""));
    run_tests(node.args(["--test", "--test-reporter=spec"]).args(files))
}

fn test_cli(workspace: &Workspace) -> Result<usize> {
    let mut cargo = sanitized_cargo(workspace, "thread", "test");
    cargo.args(["--package", "copartition-cli", "--test", "cases"]);
    // These cases run with a memory limit, but the sanitizer reserves terabytes of address space.
    run_tests(cargo.args(["--", "--skip", "hostile_"]))
}

/// Returns the command `cargo SUBCOMMAND`, set up to compile with `-Zsanitizer=SANITIZER`.
fn sanitized_cargo(workspace: &Workspace, sanitizer: &str, subcommand: &str) -> Command {
    let mut cargo = workspace.command("rustup");
    cargo.args(["run", "nightly", "cargo", subcommand, "--target", &host_triple()]);
    cargo.env("CARGO_TARGET_DIR", workspace.target_path("sanitized").join(sanitizer));
    cargo.env("RUSTFLAGS", format!("-Zsanitizer={sanitizer}"));
    // Line tables let the sanitizer's reports show source locations.
    cargo.env("CARGO_PROFILE_DEV_DEBUG", "line-tables-only");
    if sanitizer == "thread" {
        // ThreadSanitizer must also instrument the locks in the standard library.
        cargo.arg("-Zbuild-std");
    }
    cargo
}

fn host_triple() -> String {
    format!("{ARCH}-unknown-linux-gnu")
}

/// Copies `target/stage/NAME` to `target/sanitized-NAME`, so that the original stays unmodified.
fn copy_staged_directory(workspace: &Workspace, name: &str) -> Result<PathBuf> {
    let source = workspace.staged_path(name);
    let destination = workspace.target_path(&format!("sanitized-{name}"));
    remove_directory(&destination)?;
    process::run(workspace.command("cp").arg("-a").arg(source).arg(&destination))?;
    Ok(destination)
}

/// Builds a binding crate with AddressSanitizer, and overwrites `installed_module` with the result.
fn replace_native_module(workspace: &Workspace, package: &str, installed_module: &Path) -> Result {
    let mut cargo = sanitized_cargo(workspace, "address", "build");
    // Like maturin, do not link libpython: the interpreter provides its symbols at load time.
    process::run(cargo.args(["--package", package]).env("PYO3_BUILD_EXTENSION_MODULE", "1"))?;

    let library = format!("lib{}.so", package.replace('-', "_"));
    let directory = workspace.target_path("sanitized/address").join(host_triple()).join("debug");
    copy(&directory.join(library), installed_module)
}

/// Returns a command for an interpreter with the AddressSanitizer runtime preloaded, which a
/// sanitized module requires. Leak detection is off, because interpreters leak at exit.
fn command_with_asan_runtime(workspace: &Workspace, interpreter: &Path) -> Result<Command> {
    let mut cc = workspace.command(tools::find_c_compiler()?);
    let runtime = capture_stdout(cc.arg("-print-file-name=libasan.so"))?;

    let mut command = workspace.command(interpreter);
    // The sanitizer needs libstdc++ at startup to handle exceptions in modules loaded later.
    command.env("LD_PRELOAD", format!("{} libstdc++.so.6", runtime.trim()));
    command.env("ASAN_OPTIONS", "detect_leaks=0:allocator_may_return_null=1");
    Ok(command)
}
