//! Generates the TypeScript declarations of the Node.js native module, with napi's own generator.

use std::time::SystemTime;

use crate::error::Result;
use crate::files::{read, write};
use crate::process::{capture_stdout, run};
use crate::workspace::Workspace;
use crate::{npm, tools};

const GENERATED_FILE: &str = "node/runtime/binding.d.ts";

/// A script that calls napi's generator directly. `napi build` would call it too, but would first
/// recompile every dependency in a separate directory.
const GENERATOR_SCRIPT: &str = "
    import { generateTypeDef } from '@napi-rs/cli'
    const [typeDefDir, cwd] = process.argv.slice(1)
    const options = { typeDefDir, cwd, dtsHeaderFile: 'header.d.ts', constEnum: false }
    process.stdout.write((await generateTypeDef(options)).dts)";

/// Writes the declarations. With `check`, writes nothing and fails if the file is out of date.
///
/// `build_options` are the options with which cargo builds the native module.
pub fn generate(workspace: &Workspace, build_options: &[&str], check: bool) -> Result {
    // napi's macros record the types in this directory as they expand, so force a recompilation.
    let type_directory = workspace.target_path("napi-types");
    write(&type_directory.join("copartition-node"), "")?;
    run(workspace
        .cargo_build()
        .args(build_options)
        .env("NAPI_TYPE_DEF_TMP_FOLDER", &type_directory)
        .env("NAPI_FORCE_BUILD_COPARTITION_NODE", format!("{:?}", SystemTime::now())))?;

    let declarations = capture_stdout(
        workspace
            .command(tools::find_node()?)
            .current_dir(npm::install_tools(workspace, "lint")?)
            .args(["--input-type=module", "--eval", GENERATOR_SCRIPT])
            .args([type_directory, workspace.path("crates/copartition-node")]),
    )?;

    let path = workspace.path(GENERATED_FILE);
    if !check {
        return write(&path, declarations);
    }
    if read(&path)? != declarations {
        return Err(format!("{GENERATED_FILE} is not current: run `cargo xtask generate`").into());
    }
    Ok(())
}
