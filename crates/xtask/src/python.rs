//! The Python package: its wheel, staged, and its tests.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::clients::ClientList;
use crate::npm;
use crate::platforms::Platform;
use crate::scope::Scope;
use crate::tools::{self, MISSING};
use crate::virtualenv::{self, Requirements};
use crate::workspace::{
    Result, Workspace, lock_directory, read, remove_directory, run, run_tests, write,
};

/// Builds the wheel, and installs it and the packages for its tests into `target/stage/venv`.
pub fn stage(workspace: &Workspace) -> Result {
    let interpreter = tools::find_default_python()?;
    let staged = environment(workspace, "stage/venv", &interpreter, "kafka-python")?;
    build_wheel(workspace, &interpreter, &workspace.target_path("wheels"), &[])?;
    install_wheel(workspace, &staged)
}

/// Installs the wheel from `stage` into another environment, without its dependencies. Only once,
/// since tests may already run there.
pub fn install_wheel(workspace: &Workspace, python: &Path) -> Result {
    let wheel = wheel_in(&workspace.target_path("wheels"))?;
    let built = wheel.metadata().and_then(|file| file.modified()).map_err(|why| why.to_string())?;
    let built = format!("{built:?}");
    let environment = python.ancestors().nth(2).unwrap_or(python);
    let _alone = lock_directory(environment)?;
    let installed = environment.join("wheel.txt");
    if read(&installed).is_ok_and(|installed| installed == built) {
        return Ok(());
    }
    let mut install = virtualenv::pip_install(workspace, python)?;
    run(install.args(["--no-deps", "--force-reinstall"]).arg(wheel))?;
    write(&installed, built)
}

/// Runs the tests with the staged wheel: on the CPython on `PATH`, with `--full` on the oldest and the
/// newest, and with `--all` on every supported one. A quick run leaves out the type checkers.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let mut staged_pytest = pytest(workspace, &workspace.staged_path("venv/bin/python"));
    if scope == Scope::Quick {
        return run_tests(staged_pytest.args(["-m", "not typecheck"]));
    }
    pyright(workspace)?;
    if scope == Scope::Named {
        return run_tests(&mut staged_pytest);
    }

    let versions = supported_versions(workspace)?;
    let mut passed = 0;
    for version in &versions {
        let is_oldest = Some(version) == versions.first();
        let is_newest = Some(version) == versions.last();
        if scope == Scope::Full && !is_oldest && !is_newest {
            continue;
        }
        let found =
            tools::find_python(version).ok_or_else(|| format!("{MISSING}CPython {version}"));
        if let Some(interpreter) = tools::skip_if_missing(found)? {
            let kafka_python = if is_oldest { "kafka-python@2" } else { "kafka-python" };
            passed += test_on(workspace, version, &interpreter, kafka_python)?;
        }
    }
    // If none of those versions is installed, the one on `PATH` is tested instead.
    if passed == 0 { run_tests(&mut staged_pytest) } else { Ok(passed) }
}

/// Returns the CPython versions that the package's classifiers list, from the oldest to the newest.
fn supported_versions(workspace: &Workspace) -> Result<Vec<String>> {
    let manifest: toml::Table = toml::from_str(&read(&workspace.path("python/pyproject.toml"))?)
        .map_err(|error| format!("python/pyproject.toml: {error}"))?;
    let classifiers = manifest["project"]["classifiers"].as_array().into_iter().flatten();
    let minor_versions = classifiers.filter_map(|classifier| {
        classifier.as_str()?.strip_prefix("Programming Language :: Python :: 3.")
    });
    Ok(minor_versions.map(|minor| format!("3.{minor}")).collect())
}

/// Returns each supported CPython version, with its executable if this machine has it.
pub fn interpreters(workspace: &Workspace) -> Result<BTreeMap<String, Option<PathBuf>>> {
    let versions = supported_versions(workspace)?;
    Ok(versions.iter().map(|version| (version.clone(), tools::find_python(version))).collect())
}

/// Checks the typed sample with pyright, as the tests do with mypy, and the producers that the docs show.
/// Unlike mypy, pyright infers types for the clients that have no annotations.
fn pyright(workspace: &Workspace) -> Result {
    let folder = npm::install_tools(workspace, "lint")?;
    let producers = ["aiokafka", "confluent_kafka", "confluent_kafka_aio", "kafka_python"];
    run(workspace
        .command(folder.join("node_modules/.bin/pyright"))
        .args(producers.map(|client| format!("examples/python/{client}_producer.py")))
        .args(["--warnings", "python/tests/typed_sample.py", "--pythonpath"])
        .arg(workspace.staged_path("venv/bin/python")))
}

fn test_on(
    workspace: &Workspace,
    version: &str,
    interpreter: &Path,
    kafka_python: &str,
) -> Result<usize> {
    let inside = format!("tools/python-{version}-clients");
    let python = environment(workspace, &inside, interpreter, kafka_python)?;
    install_wheel(workspace, &python)?;
    run_tests(&mut pytest(workspace, &python))
}

/// Returns the command that runs `python/tests` in an environment.
pub fn pytest(workspace: &Workspace, python: &Path) -> Command {
    let mut pytest = workspace.command(python);
    // With -P, Python does not import from the working directory.
    pytest.current_dir(workspace.path("python")).args(["-P", "-m", "pytest", "--quiet"]);
    pytest
}

/// An environment with the packages that the tests need besides the wheel.
pub fn environment(
    workspace: &Workspace,
    inside: &str,
    interpreter: &Path,
    kafka_python: &str,
) -> Result<PathBuf> {
    let kafka_python = ClientList::read(workspace)?.pip_requirement(kafka_python)?;
    let requirements = Requirements::package_group("test").with([kafka_python]).wheels_only();
    virtualenv::create(workspace, inside, interpreter, &requirements)
}

/// Builds a wheel as the only file of a folder, with these options of maturin.
pub fn build_wheel(
    workspace: &Workspace,
    interpreter: &Path,
    folder: &Path,
    options: &[&str],
) -> Result {
    remove_directory(folder)?;
    run(workspace
        .command(virtualenv::with_tools(workspace, "maturin")?)
        .current_dir(workspace.path("python"))
        .env("CARGO_TARGET_DIR", workspace.target_path(""))
        .args(["-m", "maturin", "build", "--quiet", "--profile", workspace.profile()])
        .arg("--interpreter")
        .arg(interpreter)
        .arg("--out")
        .arg(folder)
        .args(options))
}

/// Makes the wheels for `platform`, which `workspace` builds for: one for every CPython with the GIL, and one
/// for the free-threaded one, which has no stable interface yet.
pub fn release(workspace: &Workspace, platform: &Platform, dist: &Path) -> Result {
    let mut maturin = workspace.command("maturin");
    maturin
        .current_dir(workspace.path("python"))
        .env("CARGO_TARGET_DIR", workspace.target_path(""))
        .args(["build", "--quiet", "--profile", workspace.profile()])
        .args(["--target", &platform.rust, "--out"])
        .arg(dist);
    if !platform.is_windows() {
        // cargo-zigbuild makes its linker during its first build. This is the smallest one.
        workspace.build(&["--package", "copartition-capi"])?;
        let (setting, linker) = workspace.linker()?;
        maturin.arg("--zig").env(setting, linker);
    }
    if platform.is_linux() {
        let system = platform.wheel.trim_end_matches(platform.processor()).trim_end_matches('_');
        maturin.args(["--compatibility", system]);
    }
    run(&mut maturin)?;
    // With "python3.14t", maturin would take this machine's own Python for Windows too.
    run(maturin.args(["--interpreter", "3.14t"]))
}

/// Makes the package of the sources, for platforms without a wheel.
pub fn release_sources(workspace: &Workspace, dist: &Path) -> Result {
    run(workspace
        .command(virtualenv::with_tools(workspace, "maturin")?)
        .current_dir(workspace.path("python"))
        .args(["-m", "maturin", "sdist", "--out"])
        .arg(dist))
}

/// Finds the one wheel in a folder.
pub fn wheel_in(folder: &Path) -> Result<PathBuf> {
    let wheels: Vec<PathBuf> = std::fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "whl"))
        .collect();
    match wheels.as_slice() {
        [wheel] => Ok(wheel.clone()),
        others => Err(format!("wanted one wheel in {}, got {}", folder.display(), others.len())),
    }
}
