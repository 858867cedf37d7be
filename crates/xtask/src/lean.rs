//! The Python and Node.js packages without the analysis: builds them, and runs the tests of placement.

use std::path::Path;

use crate::workspace::{Result, Workspace, copy, run, tests, write};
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

/// Tests the wheel, and returns how many tests passed.
pub fn test_python(workspace: &Workspace) -> Result<usize> {
    let (interpreter, folder) = (tools::any_python()?, workspace.target("wheels-lean"));
    python::build_wheel(workspace, &interpreter, &folder, &["--no-default-features"])?;
    let python = python::environment(workspace, "tools/python-lean", &interpreter, "kafka-python")?;
    let mut install = tools::pip_install(workspace, &python)?;
    run(install.args(["--no-deps", "--force-reinstall"]).arg(python::wheel_in(&folder)?))?;
    let mut pytest = workspace.command(python);
    pytest.current_dir(workspace.path("python")).args(["-P", "-m", "pytest", "--quiet"]);
    tests(pytest.args(PYTHON_TESTS.map(|file| Path::new("tests").join(file))))
}

/// Tests the npm package, and returns how many tests passed.
pub fn test_node(workspace: &Workspace, all: bool) -> Result<usize> {
    let package = node::scripts(workspace, "stage/node-lean/node_modules/copartition")?;
    workspace.build(&["--package", "copartition-node", "--no-default-features"])?;
    let module = format!("libcopartition_node{}", std::env::consts::DLL_SUFFIX);
    copy(&workspace.built(&module), &package.join("runtime/copartition.node"))?;
    let project = workspace.stage("node-lean");
    // Without its own manifest, the project would import the checkout's package of the same name.
    write(&project.join("package.json"), "{\"private\":true}\n")?;
    node::prepare_tests(workspace, &project, all)?;
    let mut node = workspace.command(tools::node()?);
    node.current_dir(project).env("COPARTITION_CHECKOUT", workspace.path(""));
    node.args(["--test", "--test-reporter=spec"]);
    tests(node.args(NODE_TESTS.map(|file| Path::new("test").join(file))))
}
