//! The Python package: its wheel, staged, and its tests.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::clients::Clients;
use crate::platforms::Platform;
use crate::scope::Scope;
use crate::tools::{self, MISSING, PYTEST};
use crate::workspace::{Result, Workspace, alone, read, remove, run, tests, write};

/// The supported versions of CPython, and the kafka-python that the tests of each run with.
const PYTHONS: [(&str, &str); 3] =
    [("3.11", "kafka-python@2"), ("3.12", "kafka-python"), ("3.13", "kafka-python")];

/// Not supported yet: only tested with `--all`, if it is installed.
const NEXT_PYTHON: &str = "3.14";

/// No release of NumPy has wheels for both the oldest and the newest CPython.
pub const NUMPY: [&str; 2] =
    ["numpy==2.4.6; python_version < '3.15'", "numpy==2.5.5; python_version >= '3.15'"];

/// Builds the wheel, and installs it and the packages for its tests into `target/stage/venv`.
pub fn stage(workspace: &Workspace) -> Result {
    let interpreter = tools::default_python()?;
    let staged = environment(workspace, "stage/venv", &interpreter, "kafka-python")?;
    build_wheel(workspace, &interpreter, &workspace.target("wheels"), &[])?;
    install_wheel(workspace, &staged)
}

/// Installs the wheel from `stage` into another environment, without its dependencies. Only once,
/// since tests may already run there.
pub fn install_wheel(workspace: &Workspace, python: &Path) -> Result {
    let wheel = wheel_in(&workspace.target("wheels"))?;
    let built = wheel.metadata().and_then(|file| file.modified()).map_err(|why| why.to_string())?;
    let built = format!("{built:?}");
    let environment = python.ancestors().nth(2).unwrap_or(python);
    let _alone = alone(environment)?;
    let installed = environment.join("wheel.txt");
    if read(&installed).is_ok_and(|installed| installed == built) {
        return Ok(());
    }
    let mut install = tools::pip_install(workspace, python)?;
    run(install.args(["--no-deps", "--force-reinstall"]).arg(wheel))?;
    write(&installed, built)
}

/// Runs the tests with the staged wheel: on the CPython on `PATH`, with `--full` on the oldest and the
/// newest, and with `--all` on every supported one. Stubs, types and docstrings are tested too.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    pyright(workspace)?;
    let mut passed = 0;
    let [oldest, .., newest] = PYTHONS;
    let versions = match scope {
        Scope::All => PYTHONS.to_vec(),
        Scope::Full => vec![oldest, newest],
        _ => Vec::new(),
    };
    for (version, kafka_python) in versions {
        let found = tools::python(version).ok_or_else(|| format!("{MISSING}CPython {version}"));
        if let Some(interpreter) = tools::unless_missing(found)? {
            passed += test_on(workspace, version, &interpreter, kafka_python)?;
        }
    }
    if let Some(interpreter) = (scope == Scope::All).then(|| tools::python(NEXT_PYTHON)).flatten() {
        passed += test_on(workspace, NEXT_PYTHON, &interpreter, "kafka-python")?;
    }
    match passed {
        0 => tests(&mut pytest(workspace, &workspace.stage("venv/bin/python"))),
        _ => Ok(passed),
    }
}

/// Returns each supported CPython and the next one, with its program if this machine has it.
pub fn interpreters() -> BTreeMap<&'static str, Option<PathBuf>> {
    let versions = PYTHONS.map(|(version, _)| version).into_iter().chain([NEXT_PYTHON]);
    versions.map(|version| (version, tools::python(version))).collect()
}

/// Checks the typed sample with pyright, as the tests do with mypy, and the producers that the docs show.
/// Unlike mypy, pyright infers types for the clients that have no annotations.
fn pyright(workspace: &Workspace) -> Result {
    let folder = tools::npm(workspace, "tools/pyright", &["pyright@1.1.414"])?;
    let producers = ["aiokafka", "confluent_kafka", "confluent_kafka_aio", "kafka_python"];
    run(workspace
        .command(folder.join("node_modules/.bin/pyright"))
        .args(producers.map(|client| format!("examples/python/{client}_producer.py")))
        .args(["--warnings", "python/tests/typed_sample.py", "--pythonpath"])
        .arg(workspace.stage("venv/bin/python")))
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
    tests(&mut pytest(workspace, &python))
}

/// Returns the command that runs `python/tests` in an environment.
pub fn pytest(workspace: &Workspace, python: &Path) -> Command {
    let mut pytest = workspace.command(python);
    // As CONTRIBUTING.md says. -P: do not import from the working folder.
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
    let clients = Clients::read(workspace)?;
    let pinned = ["aiokafka", "confluent-kafka", kafka_python].map(|name| clients.pinned(name));
    let pinned = pinned.into_iter().collect::<Result<Vec<_>>>()?;
    let mut requirements = vec!["mypy==2.4.1", NUMPY[0], NUMPY[1], PYTEST];
    requirements.extend(pinned.iter().map(String::as_str));
    tools::venv_of_wheels(workspace, inside, interpreter, &requirements)
}

/// Builds a wheel as the only file of a folder, with these options of maturin.
pub fn build_wheel(
    workspace: &Workspace,
    interpreter: &Path,
    folder: &Path,
    options: &[&str],
) -> Result {
    remove(folder)?;
    run(workspace
        .command(maturin(workspace)?)
        .current_dir(workspace.path("python"))
        .env("CARGO_TARGET_DIR", workspace.target(""))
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
        .env("CARGO_TARGET_DIR", workspace.target(""))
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
        .command(maturin(workspace)?)
        .current_dir(workspace.path("python"))
        .args(["-m", "maturin", "sdist", "--out"])
        .arg(dist))
}

/// An environment with maturin.
fn maturin(workspace: &Workspace) -> Result<PathBuf> {
    tools::venv(workspace, "tools/maturin", &tools::any_python()?, &[&pinned_maturin(workspace)?])
}

/// maturin, at the version that the package's own file names.
pub fn pinned_maturin(workspace: &Workspace) -> Result<String> {
    let project = read(&workspace.path("python/pyproject.toml"))?;
    let pinned = project.split('"').find(|text| text.starts_with("maturin=="));
    Ok(pinned.ok_or("python/pyproject.toml: maturin==VERSION wanted")?.to_owned())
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
