//! The core as a WebAssembly module for Java, and the same module as Go source. Both are committed,
//! so that their users need no Rust.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::steps::run_step;
use crate::tool_versions::ToolVersions;
use crate::tools;
use crate::wasm::{self, WASM};
use crate::workspace::{Result, Workspace, capture_stdout, read, run, write};

const MODULE: &str = "java/generated/core.wasm";
const GO_SOURCE: &str = "go/internal/generated/core.go";

/// Every instance has the whole stack in its memory, and Rust's default is 1 MiB.
const STACK: &str = "-Clink-arg=-zstack-size=32768";

/// Unrolled, murmur2 is too long for HotSpot to inline, and every call in Java then allocates.
const NO_UNROLLING: &str = "-Cllvm-args=-unroll-runtime=false";

/// The module's memory is private to its package. If another package set it through a pointer, Go
/// would move the memory to the heap.
const WITH_MEMORY: &str = "
// WithMemory returns a module that has only this memory. It can only run Xplace_by_shortcut.
func WithMemory(memory []byte) Module {
\treturn Module{wasmMemory: wasmMemory{memory}}
}
";

/// Writes both again. `toolchain` is a folder with `cargo` and `rustc`, for a machine whose usual
/// ones have no target for WebAssembly.
pub fn make(workspace: &Workspace, toolchain: Option<&Path>) -> Result {
    let mut cargo = match toolchain {
        Some(folder) => wasm::cargo_in(workspace, folder)?,
        None => wasm::cargo(workspace)?,
    };
    let mut go = tools::go_command(workspace)?;
    cargo.args(["build", "--package", "copartition-embed", "--profile", "embed", "--target", WASM]);
    run_step(MODULE, || {
        run(cargo.env("CARGO_ENCODED_RUSTFLAGS", [STACK, NO_UNROLLING].join("\x1f")))?;
        let built = workspace.target_path(WASM).join("embed/copartition_embed.wasm");
        let module = std::fs::read(&built).map_err(|why| format!("{}: {why}", built.display()))?;
        // The messages of panics name source files, also those of dependencies.
        if module.windows(14).any(|bytes| bytes == b"/registry/src/") {
            return Err("the module has a path of this machine: add --remap-path-prefix".into());
        }
        write(&workspace.path(MODULE), module)
    })?;
    run_step(GO_SOURCE, || {
        let wasm2go = ToolVersions::load()?.go.wasm2go;
        run(go.args(["run", &wasm2go, "-pkg", "generated", "-o", GO_SOURCE, MODULE]))?;
        let source = workspace.path(GO_SOURCE);
        write(&source, read(&source)? + WITH_MEMORY)
    })
}

/// Writes what the native core answers, once, and returns the variable that names the file. With it
/// the tests of Java and Go fail if the committed files are out of date.
pub fn native_answers(workspace: &Workspace) -> Result<(&'static str, PathBuf)> {
    static WRITTEN: OnceLock<Result> = OnceLock::new();
    let path = workspace.target_path("embed/answers.tsv");
    let written = WRITTEN.get_or_init(|| {
        workspace.build(&["--package", "copartition-embed", "--example", "answers"])?;
        write(
            &path,
            capture_stdout(&mut workspace.command(workspace.artifact_path("examples/answers")))?,
        )
    });
    written.clone().map(|()| ("COPARTITION_ANSWERS", path))
}
