//! Stages and tests the *lean* builds of the bindings, which omit the topic analysis functions.
//!
//! They compile quickly, so the demo uses them. The `python` and `node` suites compile them with the
//! optimization that users get, under which a mistake in `unsafe` code can behave differently.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::thread;

use crate::error::Result;
use crate::files::{copy, write};
use crate::place::StagedLibraries;
use crate::process::run_tests;
use crate::staging::StagedPackage;
use crate::steps::run_step;
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{node, parity, python, tools};

/// The files in `python/tests/` that must pass with the lean wheel.
const PYTHON_TESTS: [&str; 17] = [
    "lean.py",
    "test_arrow.py",
    "test_assign.py",
    "test_batches.py",
    "test_call_forms.py",
    "test_clients.py",
    "test_confluent.py",
    "test_drop_ins.py",
    "test_fast_path.py",
    "test_fork.py",
    "test_kafka_python.py",
    "test_key_bytes.py",
    "test_key_formats.py",
    "test_keys.py",
    "test_partitioner.py",
    "test_threads.py",
    "test_vectors.py",
];

/// The files in `node/test/` that must pass with the lean npm package.
const NODE_TESTS: [&str; 14] = [
    "lean.mjs",
    "arrow_extensions.test.mjs",
    "batches.test.mjs",
    "clients.test.mjs",
    "column_types.test.mjs",
    "kafkajs.test.mjs",
    "key_bytes.test.mjs",
    "key_formats.test.mjs",
    "keys.test.mjs",
    "partitioner.test.mjs",
    "request.test.mjs",
    "request_buffer.test.mjs",
    "vectors.test.mjs",
    "workers.test.mjs",
];

/// Stages the lean libraries for C, Node.js and Python.
pub fn stage(workspace: &Workspace) -> Result<StagedLibraries> {
    thread::scope(|threads| {
        // Use a thread, so that maturin is downloaded while the other libraries compile.
        let python_thread = threads.spawn(|| stage_python(workspace));
        // Node.js comes first, because its dependencies can compile beside the core.
        let node_project = stage_node(workspace)?;
        run_step("building the C library", || StagedPackage::C.stage(workspace))?;
        let python = python_thread.join().map_err(|_| "a thread panicked")??;
        Ok(StagedLibraries { python, node_project })
    })
}

/// Tests the optimized lean wheel, and returns how many tests passed.
pub fn test_python(workspace: &Workspace) -> Result<usize> {
    let interpreter = tools::find_default_python()?;
    let directory = "tools/python-lean";
    let python =
        python::create_test_environment(workspace, directory, &interpreter, "kafka-python")?;
    install_wheel(&workspace.with_published_profile(), &python)?;

    let builds = [("Python (optimized)", workspace.command(&python))];
    let passed = parity::test_builds(workspace, "python", builds)?;
    let mut pytest = python::pytest_command(workspace, python::LIBRARY, &python);
    pytest.args(["-m", "not analysis"]);
    Ok(passed + run_tests(pytest.args(PYTHON_TESTS.map(|file| Path::new("tests").join(file))))?)
}

/// Tests the optimized lean npm package, and returns how many tests passed.
pub fn test_node(workspace: &Workspace) -> Result<usize> {
    let project = stage_node(&workspace.with_published_profile())?;
    let mut interpreter = workspace.command(tools::find_node()?);
    interpreter.current_dir(&project);
    let passed = parity::test_builds(workspace, "node", [("Node.js (optimized)", interpreter)])?;

    node::prepare_tests(workspace, &project)?;
    let mut node = node::test_command(workspace, &project)?;
    node.env("COPARTITION_LEAN_TESTS", "1");
    Ok(passed + run_tests(node.args(NODE_TESTS.map(|file| Path::new("test").join(file))))?)
}

/// Installs the lean wheel into an otherwise empty virtual environment, and returns its Python.
fn stage_python(workspace: &Workspace) -> Result<PathBuf> {
    let interpreter = tools::find_default_python()?;
    let python =
        virtualenv::create(workspace, "stage/venv-lean", &interpreter, &Requirements::default())?;
    install_wheel(workspace, &python)?;
    Ok(python)
}

/// Builds the lean wheel once per run, and installs it into the virtual environment of `python`.
pub fn install_wheel(workspace: &Workspace, python: &Path) -> Result {
    static BUILT: OnceLock<Result> = OnceLock::new();
    let directory = workspace.target_path("wheels-lean");
    let build =
        || python::build_wheel(workspace, python::LIBRARY, &directory, &["--no-default-features"]);
    BUILT
        .get_or_init(|| run_step("building the Python wheel, without the analysis", build))
        .clone()?;
    python::install_wheel_from(workspace, &directory, python)
}

/// Builds and installs the lean npm package, and returns the project that contains it.
fn stage_node(workspace: &Workspace) -> Result<PathBuf> {
    run_step("building the npm package, without the analysis", || {
        let package = node::copy_sources(workspace, "stage/node-lean/node_modules/copartition")?;
        workspace.build(&["--package", "copartition-node", "--no-default-features"])?;
        let module = format!("libcopartition_node{}", std::env::consts::DLL_SUFFIX);
        copy(&workspace.artifact_path(&module), &package.join("runtime/copartition.node"))?;

        // Without its own manifest, the project would import the checkout's `copartition` package.
        let project = workspace.staged_path("node-lean");
        write(&project.join("package.json"), "{\"private\":true}\n")?;
        Ok(project)
    })
}
