//! Tests the installed C library like a program that uses it. Of the checkout, only `tests/c/`,
//! `tests/place/` and `examples/c/` are used.
//!
//! `cargo xtask stage` installs it into `target/stage/c`; `COPARTITION_PREFIX` names another
//! folder. A test that needs more than a C compiler has each tool in its name, so that
//! `-- --ignored --skip valgrind` runs all that need no valgrind. Tests that need ELF files or
//! GNU's linker have `linux` in their names.

#![cfg(unix)]
#![expect(clippy::unwrap_used, reason = "a test must stop if it cannot start its program")]

mod compiler;
mod librdkafka;
mod linux_linking;
mod linux_symbols;
mod packages;
mod valgrind;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

#[derive(Clone, Copy, Debug)]
enum Linkage {
    Static,
    Shared,
}

impl Linkage {
    const BOTH: [Self; 2] = [Self::Static, Self::Shared];
}

/// A folder or file of the installed library.
fn installed_path(inside: &str) -> PathBuf {
    let named = std::env::var_os("COPARTITION_PREFIX").map(PathBuf::from);
    let path = named.unwrap_or_else(|| repository_path("target/stage/c")).join(inside);
    assert!(path.exists(), "no {}: `cargo xtask stage` installs it", path.display());
    path
}

fn repository_path(inside: &str) -> PathBuf {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.ancestors().nth(2).unwrap().join(inside)
}

/// A folder for the files of the test `name`.
fn scratch_directory(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("prefix").join(name);
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

/// Compiles a C program of `tests/` into a scratch folder, without a warning.
fn compile(source: &str, linkage: Linkage, options: &[&str], scratch: &Path) -> PathBuf {
    let program = scratch.join(format!("{linkage:?}"));
    let mut compiler = match options.contains(&"c++") {
        true => require_tool(&std::env::var("CXX").unwrap_or_else(|_| "c++".into()), "g++"),
        false => require_tool(&std::env::var("CC").unwrap_or_else(|_| "cc".into()), "gcc"),
    };
    compiler.args(["-Wall", "-Wextra", "-Wpedantic", "-Werror", "-g"]).args(options);
    compiler.arg("-I").arg(installed_path("include")).arg(repository_path("tests").join(source));
    compiler.args(["-x", "none", "-pthread", "-o"]).arg(&program);
    let lib = installed_path("lib");
    match linkage {
        Linkage::Static => {
            let package = std::fs::read_to_string(lib.join("pkgconfig/copartition.pc")).unwrap();
            let needed = package.lines().find_map(|line| line.strip_prefix("Libs.private: "));
            compiler.arg(lib.join("libcopartition.a")).args(needed.unwrap().split(' '));
        }
        Linkage::Shared => {
            compiler.arg("-L").arg(&lib).arg("-lcopartition");
            compiler.arg(format!("-Wl,-rpath,{}", lib.display()));
        }
    }
    run(&mut compiler);
    program
}

/// Finds a program, or fails with the name of its Debian package.
fn require_tool(program: &str, package: &str) -> Command {
    let asked = Command::new(program).arg("--version").stdin(Stdio::null()).output();
    assert!(asked.is_ok(), "{program} is missing (Debian: {package})");
    Command::new(program)
}

/// Runs a program that has to succeed; returns what it printed.
fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{}: {command:?}\n{printed}{errors}", output.status);
    printed
}
