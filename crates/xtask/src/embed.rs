//! `cargo xtask embed`: regenerates the copies of the Rust core that the Java and Go libraries
//! embed.
//!
//! Java embeds the core as a WebAssembly module, and Go as source code that wasm2go translates from
//! that module. Both files are committed, so that their users do not need Rust.

use std::path::Path;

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

/// Regenerates both files. `toolchain` is a directory with `cargo` and `rustc`, for a machine whose
/// default toolchain lacks the WebAssembly target.
pub fn regenerate(workspace: &Workspace, toolchain: Option<&Path>) -> Result {
    let mut cargo = match toolchain {
        Some(directory) => wasm::cargo_from_directory(workspace, directory)?,
        None => wasm::cargo(workspace)?,
    };
    let mut go = go::command(workspace)?;

    run_step(WASM_MODULE, || {
        cargo.args(["build", "--package", "copartition-embed", "--profile", "embed"]);
        cargo.args(["--target", WASM_TARGET]);
        cargo.env("CARGO_ENCODED_RUSTFLAGS", [STACK_SIZE_FLAG, NO_UNROLLING_FLAG].join("\x1f"));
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
