//! The C library: installs it in a prefix, which its own tests then use.

#[path = "../../copartition-capi/package/system.rs"]
mod system;

use std::path::Path;

use crate::clients::Clients;
use crate::steps::step;
use crate::templates::with_version;
use crate::workspace::{Result, Workspace, copy, output, read, run, tests, write};
use crate::{cli, tools};

use system::System;

/// Builds the library and installs it into `target/stage/c`, and the place program beside it.
pub fn stage(workspace: &Workspace) -> Result {
    install(workspace, &workspace.stage("c"))?;
    compile_place(workspace, &workspace.stage("c"))
}

/// Builds the optimized library for this machine, and installs it into a user's prefix.
pub fn install_here(workspace: &Workspace, prefix: &Path) -> Result {
    let unusable = |why| format!("cannot install into {}: {why}", prefix.display());
    std::fs::create_dir_all(prefix.join("lib")).map_err(unusable)?;
    let prefix = prefix.canonicalize().map_err(unusable)?;
    step("the C library, optimized", || install(&workspace.as_released(), &prefix))?;
    println!("for pkg-config: PKG_CONFIG_PATH={}", prefix.join("lib/pkgconfig").display());
    println!("for CMake:      -DCMAKE_PREFIX_PATH={}", prefix.display());
    Ok(())
}

/// Builds the library and installs it into a folder.
pub fn install(workspace: &Workspace, prefix: &Path) -> Result {
    let target = &workspace.platform()?;
    workspace.build(&["--package", "copartition-capi"])?;
    let system = System::of(target);
    let lib = prefix.join("lib");
    for license in ["LICENSE-APACHE", "LICENSE-MIT"] {
        copy(&workspace.path(license), &prefix.join("share/doc/copartition").join(license))?;
    }
    for header in ["copartition.h", "copartition.hpp"] {
        copy(&workspace.path("include").join(header), &prefix.join("include").join(header))?;
    }
    copy(&workspace.built("libcopartition_capi.a"), &lib.join("libcopartition.a"))?;
    if !target.contains("windows") && !target.contains("darwin") {
        shrink(workspace, &lib.join("libcopartition.a"))?;
    }
    // Programs that use an earlier install would crash if its file were overwritten. If it cannot be
    // removed, the next steps report that.
    for earlier in [system.shared, system.linked] {
        let _ = std::fs::remove_file(prefix.join(earlier));
    }
    copy(&workspace.built(system.built), &prefix.join(system.shared))?;
    let linked = prefix.join(system.linked);
    if target.contains("windows") {
        copy(&workspace.built("libcopartition_capi.dll.a"), &linked)?;
    } else {
        link(system.name(), &linked)?;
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
            .replace("@SHARED@", system.shared)
            .replace("@NATIVE_LIBRARIES@", system.needs);
        write(&lib.join(installed), filled)?;
    }
    Ok(())
}

/// Removes what no C linker uses: most of a static library is the standard library in LLVM's own
/// format, and debug information.
fn shrink(workspace: &Workspace, library: &Path) -> Result {
    let asked = output(workspace.command("rustc").args(["--print", "target-libdir"]))?;
    let tools = Path::new(asked.trim()).with_file_name("bin");
    // A distribution's Rust may come without this tool. The library is then only larger.
    if !tools.join("rust-objcopy").exists() {
        return Ok(());
    }
    let sysroot = tools.ancestors().nth(3).unwrap_or(&tools);
    run(workspace
        .command(tools.join("rust-objcopy"))
        .env("LD_LIBRARY_PATH", sysroot)
        .args(["--strip-debug", "--remove-section=.llvmbc", "--remove-section=.llvmcmd"])
        .arg(library))
}

fn compile_place(workspace: &Workspace, prefix: &Path) -> Result {
    let folder = workspace.target("place");
    std::fs::create_dir_all(&folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    run(workspace
        .command(tools::cc()?)
        .args(["-std=c99", "-O2", "-I"])
        .arg(prefix.join("include"))
        .arg(workspace.path("tests/place/place.c"))
        .arg(prefix.join("lib/libcopartition.a"))
        .args(System::of(&workspace.platform()?).needs.split(' '))
        .arg("-o")
        .arg(folder.join("place_c")))
}

/// Tests the staged prefix, and the callbacks of librdkafka: of this machine's and of a current one,
/// from C and from Rust.
pub fn test(workspace: &Workspace) -> Result<usize> {
    let librdkafka = Clients::read(workspace)?.librdkafka(workspace)?;
    let prefix = tests(
        workspace
            .cargo()
            .args(["test", "--test", "prefix", "--", "--ignored"])
            .env("COPARTITION_PREFIX", workspace.stage("c"))
            .env("COPARTITION_LIBRDKAFKA", librdkafka),
    )?;
    let mut rust = workspace.cargo();
    rust.args(["test", "--package", "copartition-rdkafka"]).args(cli::ready_librdkafka(workspace)?);
    Ok(prefix + tests(&mut rust)?)
}

fn link(to: &str, at: &Path) -> Result {
    std::os::unix::fs::symlink(to, at).map_err(|why| format!("{}: {why}", at.display()))
}
