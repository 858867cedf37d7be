//! `cargo xtask embed`: regenerates the copies of the Rust core that the Java and Go libraries
//! embed.
//!
//! Java embeds the core as a WebAssembly module, and Go as source code that wasm2go translates from
//! that module. Both files are committed, so that their users do not need Rust.

use std::ffi::OsString;
use std::process::Command;

use crate::error::{Error, Result};
use crate::files::{read, write};
use crate::go;
use crate::process::run;
use crate::steps::run_step;
use crate::tool_versions::ToolVersions;
use crate::wasm::{self, WASM_TARGET};
use crate::workspace::Workspace;

const WASM_MODULE: &str = "java/generated/core.wasm";
const GO_SOURCE: &str = "go/internal/generated/core.go";

/// Shrinks the stack from Rust's default of 1 MiB, because every instance allocates all of it.
const STACK_SIZE_FLAG: &str = "-Clink-arg=-zstack-size=32768";

/// Disables loop unrolling. Unrolled, murmur2 is too long for HotSpot to inline, and every call in
/// Java then allocates.
const NO_UNROLLING_FLAG: &str = "-Cllvm-args=-unroll-runtime=false";

/// A constructor that is appended to the generated Go source. The module's memory is private to its
/// package, and if another package set it through a pointer, Go would move the memory to the heap.
const GO_CONSTRUCTOR: &str = "
// WithMemory returns a module that has only this memory. It can only run Xplace_by_shortcut.
func WithMemory(memory []byte) Module {
\treturn Module{wasmMemory: wasmMemory{memory}}
}
";

/// Regenerates both files.
pub fn regenerate(workspace: &Workspace) -> Result {
    wasm::find_toolchain()?;
    let mut cargo = workspace.cargo();
    let mut go = go::command(workspace)?;

    run_step(WASM_MODULE, || {
        cargo.args(["build", "--package", "copartition-embed", "--profile", "embed"]);
        cargo.args(["--target", WASM_TARGET]);
        pin_build_settings(&mut cargo, std::env::vars_os().map(|(name, _)| name));
        run(&mut cargo)?;

        let path = workspace.target_path(WASM_TARGET).join("embed/copartition_embed.wasm");
        let module =
            std::fs::read(&path).map_err(|error| Error::with_context(path.display(), error))?;
        // Panic messages contain source paths, and those of dependencies are machine-specific.
        let registry_path = b"/registry/src/";
        if module.windows(registry_path.len()).any(|bytes| bytes == registry_path) {
            return Err("the module has a path of this machine: add --remap-path-prefix".into());
        }
        write(&workspace.path(WASM_MODULE), module)
    })?;

    run_step(GO_SOURCE, || {
        let wasm2go = ToolVersions::load()?.go.wasm2go;
        run(go.args(["run", &wasm2go, "-pkg", "generated", "-o", GO_SOURCE, WASM_MODULE]))?;
        let source = workspace.path(GO_SOURCE);
        write(&source, read(&source)? + GO_CONSTRUCTOR)
    })
}

/// Overrides or removes the inherited environment variables that would change the committed files.
fn pin_build_settings(cargo: &mut Command, inherited: impl IntoIterator<Item = OsString>) {
    for name in inherited {
        if name.to_string_lossy().starts_with("CARGO_PROFILE_") {
            cargo.env_remove(name);
        }
    }
    // These two take precedence over `RUSTFLAGS`, `CARGO_BUILD_*` and cargo's configuration files.
    cargo.env("CARGO_INCREMENTAL", "0");
    cargo.env("CARGO_ENCODED_RUSTFLAGS", [STACK_SIZE_FLAG, NO_UNROLLING_FLAG].join("\x1f"));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::capture_stdout;

    #[test]
    fn a_contributors_build_settings_do_not_reach_cargo() -> Result {
        let settings = ["CARGO_INCREMENTAL", "CARGO_PROFILE_RELEASE_OPT_LEVEL", "CARGO_BUILD_JOBS"];
        let mut env = Command::new("env");
        env.env_clear().envs(settings.map(|name| (name, "1")));
        pin_build_settings(&mut env, settings.map(OsString::from));

        let output = capture_stdout(&mut env)?;
        let unchanged: Vec<&str> = output.lines().filter(|line| line.ends_with("=1")).collect();
        assert_eq!(unchanged, ["CARGO_BUILD_JOBS=1"]);
        Ok(())
    }
}
