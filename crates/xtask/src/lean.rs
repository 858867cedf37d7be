//! The libraries without the analysis, which build quickly: stages them, and runs the tests of placement.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::thread;

use crate::place::Libraries;
use crate::steps::run_step;
use crate::suites::StagedPackage;
use crate::virtualenv::{self, Requirements};
use crate::workspace::{Result, Workspace, copy, run, run_tests, write};
use crate::{node, python, tools};

/// The files of `python/tests/` that must pass without the analysis.
const PYTHON_TESTS: [&str; 7] = [
    "lean.py",
    "test_batches.py",
    "test_clients.py",
    "test_confluent.py",
    "test_kafka_python.py",
    "test_key_bytes.py",
    "test_vectors.py",
];

/// The same of `node/test/`.
const NODE_TESTS: [&str; 5] =
    ["lean.mjs", "clients.test.mjs", "kafkajs.test.mjs", "key_bytes.test.mjs", "vectors.test.mjs"];

/// Stages the libraries for C, Node.js and Python.
pub fn stage(workspace: &Workspace) -> Result<Libraries> {
    thread::scope(|threads| {
        // maturin is downloaded while the other libraries compile.
        let python = threads.spawn(|| {
            let interpreter = tools::find_default_python()?;
            let empty = virtualenv::create(
                workspace,
                "stage/venv-lean",
                &interpreter,
                &Requirements::default(),
            )?;
            install_wheel(workspace, empty)
        });
        run_step("building the C library", || {
            StagedPackage::C.stage(&workspace.with_lean_profile())
        })?;
        let node = stage_node(workspace)?;
        Ok(Libraries { node, python: python.join().map_err(|_| "a thread panicked")?? })
    })
}

/// Tests the wheel, and returns how many tests passed.
pub fn test_python(workspace: &Workspace) -> Result<usize> {
    let interpreter = tools::find_default_python()?;
    let python = python::environment(workspace, "tools/python-lean", &interpreter, "kafka-python")?;
    let mut pytest = python::pytest(workspace, &install_wheel(workspace, python)?);
    run_tests(pytest.args(PYTHON_TESTS.map(|file| Path::new("tests").join(file))))
}

/// Tests the npm package, and returns how many tests passed.
pub fn test_node(workspace: &Workspace) -> Result<usize> {
    let project = stage_node(workspace)?;
    node::prepare_tests(workspace, &project)?;
    let mut node = node::test_runner(workspace, &tools::find_node()?, &project);
    run_tests(node.args(NODE_TESTS.map(|file| Path::new("test").join(file))))
}

/// Installs the wheel, which is built once, into the environment of a Python. Returns that Python.
fn install_wheel(workspace: &Workspace, python: PathBuf) -> Result<PathBuf> {
    static WHEEL: OnceLock<Result<PathBuf>> = OnceLock::new();
    let build = || {
        let (interpreter, folder) =
            (tools::find_default_python()?, workspace.target_path("wheels-lean"));
        python::build_wheel(
            &workspace.with_lean_profile(),
            &interpreter,
            &folder,
            &["--no-default-features"],
        )?;
        python::wheel_in(&folder)
    };
    let wheel =
        WHEEL.get_or_init(|| run_step("building the Python wheel, without the analysis", build));
    let mut install = virtualenv::pip_install(workspace, &python)?;
    run(install.args(["--no-deps", "--force-reinstall"]).arg(wheel.as_ref()?))?;
    Ok(python)
}

/// Builds and installs the npm package, once. Returns its project.
fn stage_node(workspace: &Workspace) -> Result<PathBuf> {
    static STAGED: OnceLock<Result<PathBuf>> = OnceLock::new();
    let stage = || {
        let package = node::scripts(workspace, "stage/node-lean/node_modules/copartition")?;
        let lean = workspace.with_lean_profile();
        lean.build(&["--package", "copartition-node", "--no-default-features"])?;
        let module = format!("libcopartition_node{}", std::env::consts::DLL_SUFFIX);
        copy(&lean.artifact_path(&module), &package.join("runtime/copartition.node"))?;
        let project = workspace.staged_path("node-lean");
        // Without its own manifest, the project would import the checkout's package of the same name.
        write(&project.join("package.json"), "{\"private\":true}\n")?;
        Ok(project)
    };
    STAGED.get_or_init(|| run_step("building the npm package, without the analysis", stage)).clone()
}
