//! Tests that the installed ELF libraries export only the header's functions, and that the static
//! library can be linked together with another Rust library. The tests use binutils, which are
//! installed with the C compiler.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{installed_path, repository_path, require_tool, run, scratch_directory};

#[test]
#[ignore = "needs the staged C library"]
fn the_shared_library_exports_exactly_the_header() {
    let shared = installed_path("lib/libcopartition.so");
    let dynamic = run(require_tool("readelf", "binutils").arg("-d").arg(&shared));
    assert!(dynamic.contains("Library soname: [libcopartition.so.0]"), "{dynamic}");
    assert_eq!(exported_symbols(&shared, "--dynamic"), declared_functions());
}

#[test]
#[ignore = "needs the staged C library"]
fn the_static_library_exports_exactly_the_header() {
    assert_eq!(
        exported_symbols(&installed_path("lib/libcopartition.a"), "--extern-only"),
        declared_functions()
    );
}

#[test]
#[ignore = "needs the staged C library"]
fn the_static_library_links_beside_another_rust_library() {
    let (copartition, other_library) =
        (installed_path("lib/libcopartition.a"), build_other_library("beside"));
    link_and_run("beside", &[&copartition, &other_library]);
    link_and_run("beside", &[&other_library, &copartition]);
}

/// Checks that `static_library.sh` preserves panic unwinding. No function of copartition can be
/// made to panic, so the test runs the script on `other_library.rs` instead.
#[test]
#[ignore = "needs the staged C library"]
fn a_library_with_a_hidden_runtime_still_unwinds() {
    let other_library = build_other_library("unwinds");
    let (header, hidden) =
        (other_library.with_extension("h"), other_library.with_file_name("hidden.a"));
    std::fs::write(&header, "bool cop_test_catches_a_panic(void);\n").unwrap();
    let script = repository_path("crates/copartition-capi/package/static_library.sh");
    run(Command::new("sh").args([&script, &header, &other_library, &hidden]));
    assert_eq!(exported_symbols(&hidden, "--extern-only"), ["cop_test_catches_a_panic"]);
    link_and_run("unwinds", &[&hidden, &installed_path("lib/libcopartition.a")]);
}

/// Compiles `tests/c/other_library.rs` into a static library. Like other libraries built with LTO,
/// it has the whole Rust runtime in one object file.
fn build_other_library(test_name: &str) -> PathBuf {
    let library = scratch_directory(test_name).join("libother.a");
    let mut rustc = Command::new("rustc");
    rustc.args(["--edition=2024", "--crate-type=staticlib", "-Clto", "-o"]).arg(&library);
    run(rustc.arg(repository_path("tests/c/other_library.rs")));
    library
}

/// Links `tests/c/test_beside_rust.c` with `libraries`, in that order, and runs it.
fn link_and_run(test_name: &str, libraries: &[&Path]) {
    let program = scratch_directory(test_name).join("program");
    let mut cc = require_tool("cc", "gcc");
    cc.arg("-I").arg(installed_path("include")).arg(repository_path("tests/c/test_beside_rust.c"));
    run(cc.args(libraries).args(["-lpthread", "-ldl", "-lm", "-o"]).arg(&program));
    run(&mut Command::new(program));
}

/// Returns the sorted symbols that a library exports. `nm_option` selects the symbols of a shared
/// or a static library.
fn exported_symbols(library: &Path, nm_option: &str) -> Vec<String> {
    let symbols =
        run(require_tool("nm", "binutils").args([nm_option, "--defined-only"]).arg(library));
    let names = symbols.lines().filter_map(|line| line.split_whitespace().nth(2));
    let mut names: Vec<String> = names.map(str::to_owned).collect();
    names.sort_unstable();
    names
}

/// Returns the sorted names of the functions that the installed header declares.
fn declared_functions() -> Vec<String> {
    let header = std::fs::read_to_string(installed_path("include/copartition.h")).unwrap();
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
