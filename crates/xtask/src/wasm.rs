//! Compiles Rust to WebAssembly. If the default toolchain lacks that target, a second toolchain is
//! installed from conda-forge.

use std::iter::once;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::Result;
use crate::files::{lock_directory, write};
use crate::process::{join_search_path, run};
use crate::tool_versions::ToolVersions;
use crate::tools;
use crate::workspace::Workspace;

/// The Rust target triple for WebAssembly without an operating system.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Finds Rust's standard library for WebAssembly, or else micromamba, which can install it.
pub fn find_toolchain() -> Result<PathBuf> {
    if let Some(standard_library) = tools::find_rust_std(WASM_TARGET)? {
        return Ok(standard_library);
    }
    let description =
        format!("Rust for WebAssembly (rustup target add {WASM_TARGET}), or micromamba");
    tools::find_program("micromamba", &description)
}

/// Returns a command for a cargo that can build for WebAssembly, installing one if necessary.
pub fn cargo(workspace: &Workspace) -> Result<Command> {
    if tools::find_rust_std(WASM_TARGET)?.is_some() {
        return Ok(workspace.cargo());
    }

    let version = ToolVersions::load()?.conda_rust;
    let prefix = workspace.target_path(&format!("tools/rust-{version}"));
    let _lock = lock_directory(&prefix)?;
    let marker = prefix.join("complete");
    if !marker.exists() {
        let micromamba = find_toolchain()?;
        run(workspace
            .command(micromamba)
            .args(["create", "--yes", "--override-channels", "--channel=conda-forge", "--prefix"])
            .arg(&prefix)
            .args([format!("rust={version}"), format!("rust-std-{WASM_TARGET}={version}")]))?;
        write(&marker, "")?;
    }
    cargo_from_directory(workspace, &prefix.join("bin"))
}

/// Returns a command for the cargo in `directory`, which also uses the rustc and Clippy from there.
pub fn cargo_from_directory(workspace: &Workspace, directory: &Path) -> Result<Command> {
    let old_path = std::env::var_os("PATH").unwrap_or_default();
    let path = join_search_path(once(directory.into()).chain(std::env::split_paths(&old_path)))?;

    let mut cargo = workspace.command(directory.join("cargo"));
    cargo.env("PATH", path).env("RUSTC", directory.join("rustc")).env_remove("CARGO");
    cargo.env("CARGO_TARGET_DIR", workspace.target_path(""));
    Ok(cargo)
}

/// Builds a crate with the `web` profile and additional options for cargo and for rustc, and
/// returns the module.
pub fn build(
    workspace: &Workspace,
    package: &str,
    options: &[&str],
    rustc_options: &[&str],
) -> Result<PathBuf> {
    let mut cargo = cargo(workspace)?;
    cargo.args(["rustc", "--package", package, "--target", WASM_TARGET, "--profile", "web"]);
    cargo.args(options);
    // Cargo only applies link-time optimization if it does not also build an `rlib`.
    cargo.arg("--crate-type=cdylib");
    // By default, the linker pads each address to five bytes.
    run(cargo.args(["--", "-Clink-arg=--compress-relocations"]).args(rustc_options))?;

    let output_directory = workspace.target_path(WASM_TARGET).join("web");
    Ok(output_directory.join(package.replace('-', "_")).with_extension("wasm"))
}
