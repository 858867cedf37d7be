//! Generates the TypeScript types of the native module for Node.js, with napi's own generator.

use std::time::SystemTime;

use crate::workspace::{Result, Workspace, capture_stdout, read, run, write};
use crate::{node, npm, tools};

/// The generated file.
const FILE: &str = "node/runtime/binding.d.ts";

/// `napi build` would also compile every dependency again, into another folder.
const GENERATE: &str = "
    import { generateTypeDef } from '@napi-rs/cli'
    const [typeDefDir, cwd] = process.argv.slice(1)
    const options = { typeDefDir, cwd, dtsHeaderFile: 'header.d.ts', constEnum: false }
    process.stdout.write((await generateTypeDef(options)).dts)";

/// Writes the file; with `check`, fails if it is not current.
pub fn generate(workspace: &Workspace, check: bool) -> Result {
    let folder = workspace.target_path("napi-types");
    write(&folder.join("copartition-node"), "")?;
    // The macros write the types while they run, so the crate must be compiled again.
    run(workspace
        .cargo_build()
        .args(node::module(workspace))
        .env("NAPI_TYPE_DEF_TMP_FOLDER", &folder)
        .env("NAPI_FORCE_BUILD_COPARTITION_NODE", format!("{:?}", SystemTime::now())))?;
    let types = capture_stdout(
        workspace
            .command(tools::find_node()?)
            .current_dir(npm::install_tools(workspace, "lint")?)
            .args(["--input-type=module", "--eval", GENERATE])
            .args([folder, workspace.path("crates/copartition-node")]),
    )?;
    if !check {
        return write(&workspace.path(FILE), types);
    }
    match read(&workspace.path(FILE))? == types {
        true => Ok(()),
        false => Err(format!("{FILE} is not current: run `cargo xtask generate`")),
    }
}
