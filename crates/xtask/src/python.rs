//! Builds wheels with maturin, stages the Python library, and runs the `python` suite.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::clients::ClientList;
use crate::error::{Error, Result};
use crate::files::{lock_directory, read, remove_directory, write};
use crate::platforms::Platform;
use crate::process::{run, run_tests};
use crate::scope::Scope;
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{npm, tools};

/// The directory of the library's Python project.
pub const LIBRARY: &str = "python";

/// The directory of the topic copier's Python project.
pub const COPIER: &str = "copier";

/// Builds the wheel, and installs it into `target/stage/venv-bare`.
///
/// That environment has no other package, so the `parity` suite also runs on a CPython for which
/// the pinned test dependencies have no wheels.
pub fn stage(workspace: &Workspace) -> Result {
    let interpreter = tools::find_default_python()?;
    let python =
        virtualenv::create(workspace, "stage/venv-bare", &interpreter, &Requirements::default())?;
    // `cargo test` turns this feature on, so the analysis crate is compiled once for both.
    let is_for_tests = workspace.profile() == "dev";
    let options: &[&str] =
        if is_for_tests { &["--features=copartition-analysis/schema"] } else { &[] };
    build_wheel(workspace, LIBRARY, &workspace.target_path("wheels"), options)?;
    install_wheel(workspace, &python)
}

/// Installs the wheel that [`stage`] built and its test dependencies into `target/stage/venv`, and
/// returns that environment's Python.
pub fn stage_with_test_dependencies(workspace: &Workspace) -> Result<PathBuf> {
    let interpreter = tools::find_default_python()?;
    let python = create_test_environment(workspace, "stage/venv", &interpreter, "kafka-python")?;
    install_wheel(workspace, &python)?;
    Ok(python)
}

/// Installs the wheel that [`stage`] built into the environment of `python`.
pub fn install_wheel(workspace: &Workspace, python: &Path) -> Result {
    install_wheel_from(workspace, &workspace.target_path("wheels"), python)
}

/// Installs the wheel in `directory` into the environment of `python`, without dependencies.
///
/// Does nothing if that build is already installed, because tests may be running in the
/// environment.
pub fn install_wheel_from(workspace: &Workspace, directory: &Path, python: &Path) -> Result {
    let wheel = find_wheel(directory)?;
    let modified = wheel.metadata().and_then(|metadata| metadata.modified());
    let build_time = format!("{:?}", modified.map_err(|error| error.to_string())?);

    // The interpreter's path is `ENVIRONMENT/bin/python`.
    let environment = python.ancestors().nth(2).unwrap_or(python);
    let _lock = lock_directory(environment)?;
    let stamp = environment.join(directory.file_name().unwrap_or_default()).with_extension("txt");
    if read(&stamp).is_ok_and(|installed| installed == build_time) {
        return Ok(());
    }

    let mut install = virtualenv::pip_install_command(workspace, python)?;
    run(install.args(["--no-deps", "--force-reinstall"]).arg(wheel))?;
    write(&stamp, build_time)
}

/// Tests the staged wheel, and returns how many tests passed. A quick run skips the type checkers.
///
/// The tests run on the CPython on `PATH`. With `--full` they instead run on the oldest and the
/// newest supported version, and with `--all` on every supported version.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let mut staged_pytest =
        pytest_command(workspace, LIBRARY, &stage_with_test_dependencies(workspace)?);
    if scope == Scope::Quick {
        return run_tests(staged_pytest.args(["-m", "not typecheck"]));
    }
    run_pyright(workspace)?;
    if scope == Scope::Named {
        return run_tests(&mut staged_pytest);
    }

    let versions = read_supported_versions(workspace)?;
    let mut passed = 0;
    for version in &versions {
        let is_oldest = Some(version) == versions.first();
        let is_newest = Some(version) == versions.last();
        if scope == Scope::Full && !is_oldest && !is_newest {
            continue;
        }
        let found = tools::find_python(version)
            .ok_or_else(|| Error::missing_tool(format!("CPython {version}")));
        if let Some(interpreter) = tools::skip_if_missing(found)? {
            let kafka_python = if is_oldest { "kafka-python@2" } else { "kafka-python" };
            let directory = format!("tools/python-{version}-clients");
            let python =
                create_test_environment(workspace, &directory, &interpreter, kafka_python)?;
            install_wheel(workspace, &python)?;
            passed += run_tests(&mut pytest_command(workspace, LIBRARY, &python))?;
        }
    }

    // If none of those versions is installed, fall back to the CPython on `PATH`.
    if passed == 0 { run_tests(&mut staged_pytest) } else { Ok(passed) }
}

/// Returns the CPython versions that the package's classifiers list, from the oldest to the newest.
fn read_supported_versions(workspace: &Workspace) -> Result<Vec<String>> {
    let manifest: toml::Table = toml::from_str(&read(&workspace.path("python/pyproject.toml"))?)
        .map_err(|error| format!("python/pyproject.toml: {error}"))?;
    let classifiers = manifest["project"]["classifiers"].as_array().into_iter().flatten();
    let minor_versions = classifiers.filter_map(|classifier| {
        classifier.as_str()?.strip_prefix("Programming Language :: Python :: 3.")
    });
    Ok(minor_versions.map(|minor| format!("3.{minor}")).collect())
}

/// Returns each supported CPython version, with its executable if this machine has it.
pub fn find_interpreters(workspace: &Workspace) -> Result<BTreeMap<String, Option<PathBuf>>> {
    let versions = read_supported_versions(workspace)?;
    Ok(versions.iter().map(|version| (version.clone(), tools::find_python(version))).collect())
}

/// Finds the newest supported CPython that this machine has.
pub fn find_newest_interpreter(workspace: &Workspace) -> Result<PathBuf> {
    let versions = read_supported_versions(workspace)?;
    let newest = versions.iter().rev().find_map(|version| tools::find_python(version));
    newest.map_or_else(tools::find_oldest_python, Ok)
}

/// Type-checks `typed_sample.py` and the example producers with pyright. The tests also run mypy on
/// the sample, but only pyright infers types for the Kafka clients that have no annotations.
fn run_pyright(workspace: &Workspace) -> Result {
    let linters = npm::install_tools(workspace, "lint")?;
    let clients = ["aiokafka", "confluent_kafka", "confluent_kafka_aio", "kafka_python"];
    run(workspace
        .command(linters.join("node_modules/.bin/pyright"))
        .args(clients.map(|client| format!("examples/python/{client}_producer.py")))
        .args(["--warnings", "python/tests/typed_sample.py", "--pythonpath"])
        .arg(workspace.staged_path("venv/bin/python")))
}

/// Returns the command that runs the tests of a `project` with the interpreter `python`.
pub fn pytest_command(workspace: &Workspace, project: &str, python: &Path) -> Command {
    let mut pytest = workspace.command(python);
    // With -P, Python does not import from the working directory.
    pytest.current_dir(workspace.path(project)).args(["-P", "-m", "pytest", "--quiet"]);
    pytest
}

/// Creates a virtual environment in `target/DIRECTORY` with the test dependencies but without our
/// wheel, and returns its Python. `kafka_python` selects a release line, such as `kafka-python@2`.
pub fn create_test_environment(
    workspace: &Workspace,
    directory: &str,
    interpreter: &Path,
    kafka_python: &str,
) -> Result<PathBuf> {
    let kafka_python = ClientList::read(workspace)?.pip_requirement(kafka_python)?;
    let requirements = Requirements::package_group("test").with([kafka_python]).wheels_only();
    virtualenv::create(workspace, directory, interpreter, &requirements)
}

/// Builds a project's wheel for this machine, as the only file in `output_directory`.
pub fn build_wheel(
    workspace: &Workspace,
    project: &str,
    output_directory: &Path,
    maturin_options: &[&str],
) -> Result {
    remove_directory(output_directory)?;
    let mut maturin = workspace.command(virtualenv::create_for_group(workspace, "maturin")?);
    maturin
        .current_dir(workspace.path(project))
        .env("CARGO_TARGET_DIR", workspace.target_path(""))
        .args(["-m", "maturin", "build", "--quiet", "--profile", workspace.profile()])
        .arg("--interpreter")
        .arg(tools::find_default_python()?)
        .arg("--out")
        .arg(output_directory)
        .args(maturin_options);
    if workspace.profile() == "dev" {
        // With this feature, the dependencies are compiled once for the wheel and `cargo test`.
        maturin.arg("--features=workspace-hack");
    }
    run(&mut maturin)
}

/// Builds a project's three release wheels for `platform`, which must be the target of `workspace`.
///
/// The `abi3` wheel serves every CPython with the GIL, and the `abi3t` wheel serves free-threaded
/// CPython from 3.15 on. Free-threaded 3.14 has no stable ABI, so it needs a wheel of its own.
pub fn build_release_wheels(
    workspace: &Workspace,
    project: &str,
    platform: &Platform,
    dist: &Path,
) -> Result {
    // With a name such as "python3.14t", maturin would use this machine's interpreter even for
    // Windows. The feature is not in the manifest, because then a wheel that is built from source
    // with CPython 3.15 would not work with 3.14.
    let variants: [&[&str]; 3] =
        [&[], &["--interpreter=3.14t"], &["--interpreter=3.15t", "--features=pyo3/abi3t-py315"]];
    for options in variants {
        run(release_wheel_command(workspace, project, platform, dist)?.args(options))?;
    }
    Ok(())
}

/// Returns the command that builds a release wheel for `platform` into `dist`.
fn release_wheel_command(
    workspace: &Workspace,
    project: &str,
    platform: &Platform,
    dist: &Path,
) -> Result<Command> {
    let mut maturin = workspace.command("maturin");
    maturin
        .current_dir(workspace.path(project))
        .env("CARGO_TARGET_DIR", workspace.target_path(""))
        .args(["build", "--quiet", "--profile", workspace.profile()])
        .args(["--target", &platform.triple, "--out"])
        .arg(dist);
    if !platform.is_windows() {
        // cargo-zigbuild generates its linker during its first build, so build our smallest
        // library.
        workspace.build(&["--package", "copartition-capi"])?;
        let (variable, linker) = workspace.zig_linker_variable()?;
        maturin.arg("--zig").env(variable, linker);
    }
    if platform.is_linux() {
        // For example, the tag `manylinux2014_x86_64` becomes `manylinux2014`.
        let policy =
            platform.wheel_tag.trim_end_matches(platform.architecture()).trim_end_matches('_');
        maturin.args(["--compatibility", policy]);
    }
    Ok(maturin)
}

/// Builds a project's source distribution, which pip uses on platforms without a wheel.
pub fn build_sdist(workspace: &Workspace, project: &str, dist: &Path) -> Result {
    run(workspace
        .command(virtualenv::create_for_group(workspace, "maturin")?)
        .current_dir(workspace.path(project))
        .args(["-m", "maturin", "sdist", "--out"])
        .arg(dist))
}

/// Returns the wheel in a directory. Fails unless there is exactly one.
fn find_wheel(directory: &Path) -> Result<PathBuf> {
    let entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
    let wheels: Vec<PathBuf> = entries
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "whl"))
        .collect();
    if let [wheel] = wheels.as_slice() {
        return Ok(wheel.clone());
    }
    Err(format!("wanted one wheel in {}, got {}", directory.display(), wheels.len()).into())
}
