//! Builds the C library, installs it into a prefix (`include/`, `lib/`, `share/`), and runs the `c`
//! suite against that prefix.

mod optional_tools;
#[path = "../../copartition-capi/package/system.rs"]
mod system;

use std::path::Path;

use crate::clients::ClientList;
use crate::error::Result;
use crate::files::{copy, create_directory, create_symlink, read, write};
use crate::process::{run, run_tests};
use crate::scope::Scope;
use crate::steps::run_step;
use crate::templates::with_version;
use crate::workspace::Workspace;
use crate::{cli, packages, tools};

use system::System;

const HEADERS: [&str; 4] =
    ["copartition.h", "copartition.hpp", "copartition_rdkafka.h", "copartition_rdkafka.hpp"];

/// Each template for pkg-config and CMake, with the path below `lib/` that it is installed at.
const TEMPLATES: [(&str, &str); 3] = [
    ("copartition.pc.in", "pkgconfig/copartition.pc"),
    ("copartition-config.cmake.in", "cmake/copartition/copartition-config.cmake"),
    ("copartition-config-version.cmake.in", "cmake/copartition/copartition-config-version.cmake"),
];

/// Installs the library into `target/stage/c`, and builds C's [place program](crate::place).
pub fn stage(workspace: &Workspace) -> Result {
    let prefix = workspace.staged_path("c");
    install(workspace, &prefix)?;
    build_place_program(workspace, &prefix)
}

/// `cargo xtask install-c`: installs an optimized build for this machine into a user's prefix.
pub fn install_optimized(workspace: &Workspace, prefix: &Path) -> Result {
    let describe = |error| format!("cannot install into {}: {error}", prefix.display());
    std::fs::create_dir_all(prefix.join("lib")).map_err(describe)?;
    let prefix = prefix.canonicalize().map_err(describe)?;

    run_step("the C library, optimized", || install(&workspace.with_published_profile(), &prefix))?;
    println!("for pkg-config: PKG_CONFIG_PATH={}", prefix.join("lib/pkgconfig").display());
    println!("for CMake:      -DCMAKE_PREFIX_PATH={}", prefix.display());
    Ok(())
}

/// Builds the library with the workspace's profile and target, and installs it into `prefix`.
pub fn install(workspace: &Workspace, prefix: &Path) -> Result {
    let target = &workspace.target_triple()?;
    workspace.build(&["--locked", "--package", "copartition-capi"])?;
    let system = System::from_target(target);
    let lib = prefix.join("lib");

    packages::C.copy_legal_files(workspace, &prefix.join("share/doc/copartition"))?;
    for header in HEADERS {
        copy(&workspace.path("include").join(header), &prefix.join("include").join(header))?;
    }
    install_static_library(workspace, target, &lib)?;

    // Overwriting a loaded shared library would crash running programs, so unlink it first. If that
    // fails, the next steps report the problem.
    for previous in [system.shared_library, system.link_library] {
        let _ = std::fs::remove_file(prefix.join(previous));
    }
    copy(&workspace.artifact_path(system.cargo_library), &prefix.join(system.shared_library))?;
    let linker_input = prefix.join(system.link_library);
    if target.contains("windows") {
        copy(&workspace.artifact_path("libcopartition_capi.dll.a"), &linker_input)?;
    } else {
        create_symlink(system.shared_library_name(), &linker_input)?;
    }

    for (template, destination) in TEMPLATES {
        let template = read(&workspace.path("crates/copartition-capi/package").join(template))?;
        let contents = with_version(&template)
            .replace("@SHARED@", system.shared_library)
            .replace("@NATIVE_LIBRARIES@", system.static_link_flags);
        write(&lib.join(destination), contents)?;
    }
    Ok(())
}

/// Installs the static library. On ELF targets, a script hides the symbols of Rust's runtime in it.
/// The Rust toolchain has no tools for doing that on Windows or macOS.
fn install_static_library(workspace: &Workspace, target: &str, lib: &Path) -> Result {
    let archive = workspace.artifact_path("libcopartition_capi.a");
    let destination = lib.join("libcopartition.a");
    if target.contains("windows") || target.contains("darwin") {
        return copy(&archive, &destination);
    }
    run(workspace
        .command("sh")
        .args(["crates/copartition-capi/package/static_library.sh", "include/copartition.h"])
        .args([archive, destination]))
}

/// Compiles `tests/place/place.c` against the static library in `prefix`.
fn build_place_program(workspace: &Workspace, prefix: &Path) -> Result {
    let directory = workspace.target_path("place");
    create_directory(&directory)?;
    run(workspace
        .command(tools::find_c_compiler()?)
        .args(["-std=c23", "-O2", "-I"])
        .arg(prefix.join("include"))
        .arg(workspace.path("tests/place/place.c"))
        .arg(prefix.join("lib/libcopartition.a"))
        .args(System::from_target(&workspace.target_triple()?).static_link_flags.split(' '))
        .arg("-o")
        .arg(directory.join("place_c")))
}

/// Tests the staged prefix, and returns how many tests passed.
///
/// The partitioner callbacks are tested with both the system's librdkafka and a current one. Except
/// in a quick run, they are also tested from Rust, through `copartition-rdkafka`. `--full` compiles
/// the test programs once more with clang.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let mut skip_filters = optional_tools::find_skip_filters();
    let mut current_librdkafka = None;
    if !skip_filters.contains(&"linux") && !skip_filters.contains(&"librdkafka") {
        let installed = ClientList::read(workspace)?.install_shared_librdkafka(workspace);
        current_librdkafka = tools::skip_if_missing(installed)?;
    }
    if current_librdkafka.is_none() {
        skip_filters.push("current_librdkafka");
    }

    let prefix_tests = || {
        let mut cargo = workspace.cargo();
        cargo.args(["test", "--test", "prefix", "--", "--ignored"]);
        cargo.args(skip_filters.iter().map(|filter| format!("--skip={filter}")));
        cargo.env("COPARTITION_PREFIX", workspace.staged_path("c"));
        if let Some(library) = &current_librdkafka {
            cargo.env("COPARTITION_LIBRDKAFKA", library);
        }
        cargo
    };
    let mut passed = run_tests(&mut prefix_tests())?;
    if scope >= Scope::Full && tools::find_optional(tools::find_clang).is_some() {
        let mut cargo = prefix_tests();
        cargo.env("CC", "clang-22").env("CXX", "clang++-22");
        passed += run_tests(cargo.args([
            "compiler::",
            "ignored_results::",
            "librdkafka::",
            "--skip=sanitizers",
            "--skip=valgrind",
        ]))?;
    }

    // The Rust tests link a prebuilt librdkafka, which can only be downloaded if Go is installed.
    if scope != Scope::Quick
        && let Some(options) = tools::skip_if_missing(cli::prebuilt_librdkafka_options(workspace))?
    {
        for features in ["--features=", "--features=rdkafka-0-40"] {
            let mut cargo = workspace.cargo();
            cargo.args(["test", "--package", "copartition-rdkafka", features]);
            passed += run_tests(cargo.args(&options))?;
        }
    }
    Ok(passed)
}
