//! What the libraries export, as ELF files. binutils come with the C compiler.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{checkout, prefix, run, scratch, tool};

#[test]
#[ignore = "needs the staged C library"]
fn the_shared_library_exports_exactly_the_header() {
    let shared = prefix("lib/libcopartition.so");
    let dynamic = run(tool("readelf", "binutils").arg("-d").arg(&shared));
    assert!(dynamic.contains("Library soname: [libcopartition.so.0]"), "{dynamic}");
    assert_eq!(exported(&shared, "--dynamic"), declared());
}

#[test]
#[ignore = "needs the staged C library"]
fn the_static_library_exports_exactly_the_header() {
    assert_eq!(exported(&prefix("lib/libcopartition.a"), "--extern-only"), declared());
}

#[test]
#[ignore = "needs the staged C library"]
fn the_static_library_links_beside_another_rust_library() {
    let (ours, other) = (prefix("lib/libcopartition.a"), other_library("beside"));
    runs_with("beside", &[&ours, &other]);
    runs_with("beside", &[&other, &ours]);
}

/// No function of copartition can be made to panic, so the script gets the other library instead.
#[test]
#[ignore = "needs the staged C library"]
fn a_library_with_a_hidden_runtime_still_unwinds() {
    let other = other_library("unwinds");
    let (header, hidden) = (other.with_extension("h"), other.with_file_name("hidden.a"));
    std::fs::write(&header, "bool cop_test_catches_a_panic(void);\n").unwrap();
    let script = checkout("crates/copartition-capi/package/static_library.sh");
    run(Command::new("sh").args([&script, &header, &other, &hidden]));
    assert_eq!(exported(&hidden, "--extern-only"), ["cop_test_catches_a_panic"]);
    runs_with("unwinds", &[&hidden, &prefix("lib/libcopartition.a")]);
}

/// Compiles a static library that has all of Rust's runtime in one object, as optimized ones do.
fn other_library(test: &str) -> PathBuf {
    let library = scratch(test).join("libother.a");
    let mut rustc = Command::new("rustc");
    rustc.args(["--edition=2024", "--crate-type=staticlib", "-Clto", "-o"]).arg(&library);
    run(rustc.arg(checkout("tests/c/other_library.rs")));
    library
}

fn runs_with(test: &str, libraries: &[&Path]) {
    let program = scratch(test).join("program");
    let mut cc = tool("cc", "gcc");
    cc.arg("-I").arg(prefix("include")).arg(checkout("tests/c/test_beside_rust.c"));
    run(cc.args(libraries).args(["-lpthread", "-ldl", "-lm", "-o"]).arg(&program));
    run(&mut Command::new(program));
}

/// Returns the symbols that a library defines for others, sorted.
fn exported(library: &Path, which: &str) -> Vec<String> {
    let symbols = run(tool("nm", "binutils").args([which, "--defined-only"]).arg(library));
    let names = symbols.lines().filter_map(|line| line.split_whitespace().nth(2));
    let mut names: Vec<String> = names.map(str::to_owned).collect();
    names.sort_unstable();
    names
}

/// Returns the functions of the header, sorted.
fn declared() -> Vec<String> {
    let header = std::fs::read_to_string(prefix("include/copartition.h")).unwrap();
    let mut declared: Vec<String> = header
        .lines()
        .filter(|line| !line.starts_with([' ', '/', '#']) && !line.starts_with("typedef"))
        .filter_map(|line| line.split_once('(')?.0.rsplit([' ', '*']).next())
        .map(str::to_owned)
        .collect();
    declared.sort_unstable();
    assert!(declared.len() > 30, "only {declared:?}");
    declared
}
