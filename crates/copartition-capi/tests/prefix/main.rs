//! Tests the installed C library the way its users do: by compiling and running C programs against
//! an installation prefix. The programs are in `tests/c/`, `tests/place/` and `examples/c/`.
//!
//! `cargo xtask stage` installs the library into `target/stage/c`. Set `COPARTITION_PREFIX` to test
//! another directory.
//!
//! A test that needs more than a C compiler has the name of each tool in its own name, so `--
//! --ignored --skip valgrind` runs all tests that do not need valgrind. Tests that need ELF files
//! or the GNU linker have `linux` in their names. xtask's `c/optional_tools.rs` lists all such names.

#![cfg(unix)]
#![expect(clippy::unwrap_used, reason = "a test must stop if it cannot start its program")]

mod compiler;
mod ignored_results;
mod librdkafka;
mod linux_linking;
mod linux_symbols;
mod packages;
mod valgrind;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The options that compile a program with sanitizers, and make it fail on their first finding.
const SANITIZERS: [&str; 2] = ["-fsanitize=address,undefined", "-fno-sanitize-recover=all"];

/// Whether a program links the static or the shared library.
#[derive(Clone, Copy, Debug)]
enum Linkage {
    Static,
    Shared,
}

impl Linkage {
    const BOTH: [Self; 2] = [Self::Static, Self::Shared];
}

/// Returns a path inside the installation prefix, and asserts that it exists.
fn installed_path(relative_path: &str) -> PathBuf {
    let configured_prefix = std::env::var_os("COPARTITION_PREFIX").map(PathBuf::from);
    let path =
        configured_prefix.unwrap_or_else(|| repository_path("target/stage/c")).join(relative_path);
    assert!(path.exists(), "no {}: `cargo xtask stage` installs it", path.display());
    path
}

/// Returns a path inside the repository.
fn repository_path(relative_path: &str) -> PathBuf {
    let crate_directory = Path::new(env!("CARGO_MANIFEST_DIR"));
    crate_directory.ancestors().nth(2).unwrap().join(relative_path)
}

/// Creates and returns a directory for the temporary files of the test `name`.
fn scratch_directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("prefix").join(name);
    std::fs::create_dir_all(&directory).unwrap();
    directory
}

/// Compiles and links `source`, a path relative to `tests/`, with warnings as errors. Writes the
/// executable to the directory `scratch` and returns its path.
fn compile(source: &str, linkage: Linkage, options: &[&str], scratch: &Path) -> PathBuf {
    let program = scratch.join(format!("{linkage:?}"));
    let mut compiler = compiler_command(options);
    // valgrind before 3.20 cannot read the DWARF 5 that clang writes by default.
    compiler.args(["-Wall", "-Wextra", "-Wpedantic", "-Werror", "-gdwarf-4"]).args(options);
    compiler.arg("-I").arg(installed_path("include")).arg(repository_path("tests").join(source));
    compiler.args(["-pthread", "-o"]).arg(&program);

    let lib = installed_path("lib");
    match linkage {
        Linkage::Static => {
            let package = std::fs::read_to_string(lib.join("pkgconfig/copartition.pc")).unwrap();
            let link_flags = package.lines().find_map(|line| line.strip_prefix("Libs.private: "));
            // After `-x c++`, the compiler would read the archive as source code.
            compiler.args(["-x", "none"]);
            compiler.arg(lib.join("libcopartition.a")).args(link_flags.unwrap().split(' '));
        }
        Linkage::Shared => {
            compiler.arg("-L").arg(&lib).arg("-lcopartition");
            compiler.arg(format!("-Wl,-rpath,{}", lib.display()));
        }
    }

    run(&mut compiler);
    program
}

/// Returns a command that runs the C compiler, or the C++ compiler if `options` has `-x c++`.
fn compiler_command(options: &[&str]) -> Command {
    if options.contains(&"c++") {
        require_tool(&std::env::var("CXX").unwrap_or_else(|_| "c++".into()), "g++")
    } else {
        require_tool(&std::env::var("CC").unwrap_or_else(|_| "cc".into()), "gcc")
    }
}

/// Returns a command that runs `program`. If the program is not installed, fails with the name of
/// its Debian package.
fn require_tool(program: &str, package: &str) -> Command {
    let version_check = Command::new(program).arg("--version").stdin(Stdio::null()).output();
    assert!(version_check.is_ok(), "{program} is missing (Debian: {package})");
    Command::new(program)
}

/// Runs a command, asserts that it succeeds, and returns its standard output.
fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let stdout = String::from_utf8(output.stdout).unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{}: {command:?}\n{stdout}{stderr}", output.status);
    stdout
}
