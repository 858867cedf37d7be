//! The modules in `go/`: tests and packs them.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::clients::Failures;
use crate::scope::Scope;
use crate::tool_versions::ToolVersions;
use crate::workspace::{Result, Workspace, capture_output, copy, run};
use crate::{embed, tools};

/// The folder of each adapter and of its example. An adapter's `go.mod` requires the oldest client
/// that works, so that it makes no application upgrade.
const ADAPTERS: [(&str, &str); 3] = [
    ("go/copsarama", "sarama_producer"),
    ("go/copfranz", "franz_go_producer"),
    ("go/copkafka", "kafka_go_producer"),
];

/// The module that has the adapters with the newest clients. Other suites compile these clients too.
const NEWEST: &str = "examples/go";

/// Adds the benchmark, which only compiles with the newest Sarama.
const WITH_BENCHMARK: &str = "-tags=benchmark";

/// The packages of `go/` itself that are written by hand.
const WRITTEN: [&str; 2] = [".", "./internal/vectors"];

/// The modules that are programs. The broker's tests run them.
const PROGRAMS: [&str; 2] = [NEWEST, "tests/interop/clients/go/drop_in"];

/// The other tests have one goroutine, and the vectors would take minutes with the race detector.
const RACE: [&str; 3] = ["test", "-race", "-run=Concurrent"];

/// Runs the tests with the newest clients, `go vet` and the race detector, and returns how many tests
/// passed. `--full` adds staticcheck.
///
/// `--all` adds the oldest Go with the oldest clients, and the race detector for kafka-go,
/// the one client that calls its adapter concurrently. The last two compile clients again.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let answers = embed::native_answers(workspace)?;
    let go = |module: &str, arguments: &[&str]| -> Result<Command> {
        let mut go = tools::go_command(workspace)?;
        go.current_dir(workspace.path(module)).args(arguments).envs([answers.clone()]);
        Ok(go)
    };
    let mut passed = tests(&mut go("go", &["test", "./..."])?)?;
    passed += tests(go("go", &RACE)?.arg("."))?;
    run(go("go", &["vet"])?.args(WRITTEN))?;
    for (adapter, _) in ADAPTERS {
        let mut test = go(NEWEST, &["test", "-vet=all", WITH_BENCHMARK])?;
        passed += tests(test.args(tools::QUICK_GO).arg(package(adapter)))?;
    }
    for module in PROGRAMS {
        run(go(module, &["vet"])?.args(tools::QUICK_GO).arg("./..."))?;
    }
    if scope >= Scope::Full {
        staticcheck(workspace)?;
    }
    if scope < Scope::All {
        return Ok(passed);
    }
    for module in ADAPTERS.map(|(adapter, _)| adapter).into_iter().chain(["go"]) {
        passed += tests(with_oldest(workspace, module, "test")?.arg(".").envs([answers.clone()]))?;
    }
    Ok(passed + tests(go(NEWEST, &RACE)?.arg(package("go/copkafka")))?)
}

/// Builds each example with the oldest Go and the oldest client, and returns the programs.
pub fn oldest_examples(workspace: &Workspace) -> Result<Vec<PathBuf>> {
    let build = |(adapter, example): (&str, &str)| {
        let program = workspace.target_path("broker/oldest-go").join(example);
        // A file, unlike a package, is built with the modules of the current folder.
        let source = workspace.path(NEWEST).join(example).join("main.go");
        run(with_oldest(workspace, adapter, "build")?.arg("-o").arg(&program).arg(source))?;
        Ok(program)
    };
    ADAPTERS.into_iter().map(build).collect()
}

/// Builds the optimized benchmark of the adapter for Sarama, and returns the program.
pub fn benchmark(workspace: &Workspace) -> Result<PathBuf> {
    let program = workspace.target_path("bench/copsarama.test");
    let mut go = tools::go_command(workspace)?;
    go.current_dir(workspace.path(NEWEST)).args(["test", WITH_BENCHMARK, "-c", "-o"]).arg(&program);
    run(go.arg(package("go/copsarama"))).map(|()| program)
}

/// Builds the program of `tests/place/`, and returns the command that starts it.
pub fn place(workspace: &Workspace) -> Result<Command> {
    let program = workspace.target_path("place/place_go");
    let mut go = tools::go_command(workspace)?;
    go.current_dir(workspace.path("go")).arg("build").args(tools::QUICK_GO).arg("-o").arg(&program);
    run(go.arg(workspace.path("tests/place/place.go")))?;
    Ok(workspace.command(program))
}

/// Copies the sources of all modules into a folder.
pub fn install(workspace: &Workspace, folder: &Path) -> Result {
    let mut git = workspace.command(tools::git()?);
    let files = capture_output(git.current_dir(workspace.path("go")).arg("ls-files"))?;
    files.lines().try_for_each(|file| copy(&workspace.path("go").join(file), &folder.join(file)))
}

/// Runs staticcheck on every module, also after one has failed.
fn staticcheck(workspace: &Workspace) -> Result {
    let (mut go, folder) =
        (tools::go_command(workspace)?, workspace.target_path("tools/staticcheck"));
    run(go.args(["install", &ToolVersions::load()?.go.staticcheck]).env("GOBIN", &folder))?;
    // staticcheck has `go` compile the clients. With the options of the tests, they are in Go's cache.
    let flags = format!("{} '{}'", tools::GO_FLAGS, tools::QUICK_GO.join("' '"));
    let check = |module: &str| {
        let mut check = workspace.command(folder.join("staticcheck"));
        check.envs(go.get_envs().filter_map(|(name, value)| Some((name, value?))));
        check.env("GOFLAGS", &flags).env("STATICCHECK_CACHE", folder.join("cache"));
        check.current_dir(workspace.path(module));
        check
    };
    let adapters = ADAPTERS.map(|(adapter, _)| package(adapter));
    let mut failures = Failures::default();
    failures.record(run(check("go").args(WRITTEN)));
    failures.record(run(check(NEWEST).arg(WITH_BENCHMARK).args(adapters)));
    for module in PROGRAMS {
        failures.record(run(check(module).arg("./...")));
    }
    failures.into_result()
}

/// Returns `go ACTION` of the oldest Go, in a module's own folder.
fn with_oldest(workspace: &Workspace, module: &str, action: &str) -> Result<Command> {
    let mut go = tools::go_command(workspace)?;
    go.env("GOTOOLCHAIN", ToolVersions::load()?.go.oldest_toolchain)
        .current_dir(workspace.path(module));
    go.arg(action).args(tools::QUICK_GO);
    Ok(go)
}

fn package(folder: &str) -> String {
    format!("github.com/copartition/copartition/{folder}")
}

fn tests(go: &mut Command) -> Result<usize> {
    // Go's cache does not notice a change of the vectors, which are outside of the module.
    let printed = capture_output(go.args(["-v", "-count=1"]))?;
    match printed.lines().filter(|line| line.starts_with("--- PASS")).count() {
        0 => Err(format!("no test ran: go test\n{printed}")),
        count => Ok(count),
    }
}
