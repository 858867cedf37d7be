//! The C library: installs it in a prefix, which its own tests then use.

#[path = "../../copartition-capi/package/system.rs"]
mod system;

use std::path::{Path, PathBuf};

use crate::clients::ClientList;
use crate::scope::Scope;
use crate::steps::run_step;
use crate::templates::with_version;
use crate::workspace::{Result, Workspace, copy, read, run, run_tests, write};
use crate::{cli, notices, tools};

use system::System;

/// Each tool, and the word in the names of the tests of the prefix that need it.
const OPTIONAL_TOOLS: [(tools::Finder, &str); 8] = [
    (linux_binutils, "linux"),
    (tools::cmake, "cmake"),
    (tools::find_cpp_compiler, "cpp"),
    (tools::find_librdkafka_headers, "librdkafka"),
    (tools::make, "cmake"),
    (tools::make, "makefile"),
    (tools::pkg_config, "pkg_config"),
    (tools::valgrind, "valgrind"),
];

/// Finds the tools for ELF files. Other systems report the tests that need them as skipped.
fn linux_binutils() -> Result<PathBuf> {
    if !cfg!(target_os = "linux") {
        return Err(format!(
            "{}Linux, for the tests of ELF files and GNU's linker",
            tools::MISSING
        ));
    }
    tools::find_program("readelf", "binutils")
}

/// Builds the library and installs it into `target/stage/c`, and the place program beside it.
pub fn stage(workspace: &Workspace) -> Result {
    install(workspace, &workspace.staged_path("c"))?;
    compile_place(workspace, &workspace.staged_path("c"))
}

/// Builds the optimized library for this machine, and installs it into a user's prefix.
pub fn install_here(workspace: &Workspace, prefix: &Path) -> Result {
    let unusable = |why| format!("cannot install into {}: {why}", prefix.display());
    std::fs::create_dir_all(prefix.join("lib")).map_err(unusable)?;
    let prefix = prefix.canonicalize().map_err(unusable)?;
    run_step("the C library, optimized", || install(&workspace.with_published_profile(), &prefix))?;
    println!("for pkg-config: PKG_CONFIG_PATH={}", prefix.join("lib/pkgconfig").display());
    println!("for CMake:      -DCMAKE_PREFIX_PATH={}", prefix.display());
    Ok(())
}

/// Builds the library and installs it into a folder.
pub fn install(workspace: &Workspace, prefix: &Path) -> Result {
    let target = &workspace.target_triple()?;
    workspace.build(&["--package", "copartition-capi"])?;
    let system = System::from_target(target);
    let lib = prefix.join("lib");
    notices::C.ship(workspace, &prefix.join("share/doc/copartition"))?;
    for header in
        ["copartition.h", "copartition.hpp", "copartition_rdkafka.h", "copartition_rdkafka.hpp"]
    {
        copy(&workspace.path("include").join(header), &prefix.join("include").join(header))?;
    }
    install_static(workspace, target, &lib)?;
    // Programs that use an earlier install would crash if its file were overwritten. If it cannot be
    // removed, the next steps report that.
    for earlier in [system.shared_library, system.link_library] {
        let _ = std::fs::remove_file(prefix.join(earlier));
    }
    copy(&workspace.artifact_path(system.cargo_library), &prefix.join(system.shared_library))?;
    let linked = prefix.join(system.link_library);
    if target.contains("windows") {
        copy(&workspace.artifact_path("libcopartition_capi.dll.a"), &linked)?;
    } else {
        link(system.shared_library_name(), &linked)?;
    }
    for (template, installed) in [
        ("copartition.pc.in", "pkgconfig/copartition.pc"),
        ("copartition-config.cmake.in", "cmake/copartition/copartition-config.cmake"),
        (
            "copartition-config-version.cmake.in",
            "cmake/copartition/copartition-config-version.cmake",
        ),
    ] {
        let template = read(&workspace.path("crates/copartition-capi/package").join(template))?;
        let filled = with_version(&template)
            .replace("@SHARED@", system.shared_library)
            .replace("@NATIVE_LIBRARIES@", system.static_link_flags);
        write(&lib.join(installed), filled)?;
    }
    Ok(())
}

/// Installs the static library. Only for ELF files does Rust have the tools that hide its runtime.
fn install_static(workspace: &Workspace, target: &str, lib: &Path) -> Result {
    let (built, installed) =
        (workspace.artifact_path("libcopartition_capi.a"), lib.join("libcopartition.a"));
    if target.contains("windows") || target.contains("darwin") {
        return copy(&built, &installed);
    }
    run(workspace
        .command("sh")
        .args(["crates/copartition-capi/package/static_library.sh", "include/copartition.h"])
        .args([built, installed]))
}

fn compile_place(workspace: &Workspace, prefix: &Path) -> Result {
    let folder = workspace.target_path("place");
    std::fs::create_dir_all(&folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    run(workspace
        .command(tools::find_c_compiler()?)
        .args(["-std=c99", "-O2", "-I"])
        .arg(prefix.join("include"))
        .arg(workspace.path("tests/place/place.c"))
        .arg(prefix.join("lib/libcopartition.a"))
        .args(System::from_target(&workspace.target_triple()?).static_link_flags.split(' '))
        .arg("-o")
        .arg(folder.join("place_c")))
}

/// Tests the staged prefix, and the callbacks of librdkafka: of this machine's and of a current one,
/// from C and from Rust.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let mut prefix = workspace.cargo();
    prefix.args(["test", "--test", "prefix", "--", "--ignored"]);
    prefix.env("COPARTITION_PREFIX", workspace.staged_path("c"));
    for (tool, word) in OPTIONAL_TOOLS {
        if tools::find_optional(tool).is_none() {
            prefix.args(["--skip", word]);
        }
    }
    if cfg!(target_os = "linux") && tools::find_librdkafka_headers().is_ok() {
        prefix.env("COPARTITION_LIBRDKAFKA", ClientList::read(workspace)?.librdkafka(workspace)?);
    }
    let passed = run_tests(&mut prefix)?;
    if scope == Scope::Quick {
        return Ok(passed);
    }
    // Go downloads the librdkafka that the tests in Rust link.
    let Some(options) = tools::skip_if_missing(cli::prebuilt_librdkafka_options(workspace))? else {
        return Ok(passed);
    };
    let mut rust = workspace.cargo();
    Ok(passed + run_tests(rust.args(["test", "--package", "copartition-rdkafka"]).args(options))?)
}

fn link(to: &str, at: &Path) -> Result {
    crate::workspace::symlink(to, at).map_err(|why| format!("{}: {why}", at.display()))
}
