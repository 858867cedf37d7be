//! Compiles Rust to WebAssembly, with the usual toolchain or else with conda-forge's.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::tool_versions::ToolVersions;
use crate::tools;
use crate::workspace::{Result, Workspace, lock_directory, run, write};

/// Rust's name of WebAssembly without an operating system.
pub const WASM: &str = "wasm32-unknown-unknown";

/// Finds Rust's standard library for WebAssembly, or the program that can install it.
pub fn toolchain() -> Result<PathBuf> {
    let what = format!("Rust for WebAssembly (rustup target add {WASM}), or micromamba");
    tools::find_rust_std(WASM)?.map_or_else(|| tools::find_program("micromamba", &what), Ok)
}

/// Returns a cargo that has the target.
pub fn cargo(workspace: &Workspace) -> Result<Command> {
    if tools::find_rust_std(WASM)?.is_some() {
        return Ok(workspace.cargo());
    }
    let version = ToolVersions::load()?.conda_rust;
    let folder = workspace.target_path(&format!("tools/rust-{version}"));
    let _alone = lock_directory(&folder)?;
    if !folder.join("complete").exists() {
        run(workspace
            .command(toolchain()?)
            .args(["create", "--yes", "--override-channels", "--channel=conda-forge", "--prefix"])
            .arg(&folder)
            .args([format!("rust={version}"), format!("rust-std-{WASM}={version}")]))?;
        write(&folder.join("complete"), "")?;
    }
    cargo_in(workspace, &folder.join("bin"))
}

/// Returns the cargo of a folder, which then also finds its own rustc and Clippy.
pub fn cargo_in(workspace: &Workspace, folder: &Path) -> Result<Command> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let path = std::iter::once(folder.to_path_buf()).chain(std::env::split_paths(&path));
    let mut cargo = workspace.command(folder.join("cargo"));
    cargo.env("PATH", std::env::join_paths(path).map_err(|why| why.to_string())?);
    cargo.env("RUSTC", folder.join("rustc")).env("CARGO_TARGET_DIR", workspace.target_path(""));
    cargo.env_remove("CARGO");
    Ok(cargo)
}

/// Builds a package as WebAssembly, and returns the module.
pub fn build(workspace: &Workspace, package: &str, options: &[&str]) -> Result<PathBuf> {
    let build = ["rustc", "--package", package, "--target", WASM, "--profile", "web"];
    // Cargo optimizes across crates only if it builds no `rlib` too. The linker writes each address
    // with five bytes unless it is asked for the shortest form.
    let small = ["--crate-type=cdylib", "--", "-Clink-arg=--compress-relocations"];
    run(cargo(workspace)?.args(build).args(options).args(small))?;
    Ok(workspace
        .target_path(WASM)
        .join("web")
        .join(package.replace('-', "_"))
        .with_extension("wasm"))
}
