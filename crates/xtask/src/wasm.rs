//! Compiles Rust to WebAssembly.

use std::path::PathBuf;

use crate::error::{Error, Result};
use crate::process::run;
use crate::tools;
use crate::workspace::Workspace;

/// The Rust target triple for WebAssembly without an operating system.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Finds Rust's standard library for WebAssembly.
pub fn find_toolchain() -> Result<PathBuf> {
    tools::find_rust_std(WASM_TARGET)?.ok_or_else(|| {
        Error::missing_tool(format!("Rust for WebAssembly (rustup target add {WASM_TARGET})"))
    })
}

/// Builds a crate with the `web` profile and additional options for cargo and for rustc, and
/// returns the module.
pub fn build(
    workspace: &Workspace,
    package: &str,
    options: &[&str],
    rustc_options: &[&str],
) -> Result<PathBuf> {
    find_toolchain()?;
    let mut cargo = workspace.cargo();
    cargo.args(["rustc", "--package", package, "--target", WASM_TARGET, "--profile", "web"]);
    cargo.args(options);
    // Cargo only applies link-time optimization if it does not also build an `rlib`.
    cargo.arg("--crate-type=cdylib");
    // By default, the linker pads each address to five bytes.
    run(cargo.args(["--", "-Clink-arg=--compress-relocations"]).args(rustc_options))?;

    let output_directory = workspace.target_path(WASM_TARGET).join("web");
    Ok(output_directory.join(package.replace('-', "_")).with_extension("wasm"))
}
