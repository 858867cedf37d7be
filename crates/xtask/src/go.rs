//! The modules in `go/`: tests and packs them.

use std::path::Path;
use std::process::Command;

use crate::workspace::{Result, Workspace, copy, run, transcript};
use crate::{embed, tools};

const ADAPTERS: [&str; 3] = ["go/copsarama", "go/copfranz", "go/copkafka"];

/// The packages of `go/` itself that are written by hand.
const WRITTEN: [&str; 2] = [".", "./internal/vectors"];

/// The modules that are programs. The broker's tests run them.
const PROGRAMS: [&str; 2] = ["examples/go", "tests/interop/clients/go/drop_in"];

/// The other tests have one goroutine, and the vectors would take minutes with the race detector.
const RACE: [&str; 4] = ["test", "-race", "-run=Concurrent", "."];

const STATICCHECK: &str = "honnef.co/go/tools/cmd/staticcheck@v0.8.2";

/// Runs the tests, `go vet` and the race detector, and returns how many tests passed. `all` adds
/// staticcheck and the race detector for kafka-go, the one client that calls its adapter concurrently.
/// Both compile clients again.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let answers = embed::native_answers(workspace)?;
    let go = |module: &str, arguments: &[&str]| -> Result<Command> {
        let mut go = tools::go_command(workspace)?;
        go.current_dir(workspace.path(module)).args(arguments).envs([answers.clone()]);
        Ok(go)
    };
    let mut passed = tests(&mut go("go", &["test", "./..."])?)?;
    passed += tests(&mut go("go", &RACE)?)?;
    run(go("go", &["vet"])?.args(WRITTEN))?;
    for module in ADAPTERS {
        passed += tests(go(module, &["test", "-vet=all"])?.args(tools::QUICK_GO).arg("."))?;
    }
    for module in PROGRAMS {
        run(go(module, &["vet"])?.args(tools::QUICK_GO).arg("./..."))?;
    }
    if !all {
        return Ok(passed);
    }
    run(go("go", &["run", STATICCHECK])?.args(WRITTEN))?;
    for module in ADAPTERS.into_iter().chain(PROGRAMS) {
        run(&mut go(module, &["run", STATICCHECK, "./..."])?)?;
    }
    Ok(passed + tests(&mut go("go/copkafka", &RACE)?)?)
}

/// Builds the program of `tests/place/`, and returns the command that starts it.
pub fn place(workspace: &Workspace) -> Result<Command> {
    let program = workspace.target("place/place_go");
    let mut go = tools::go_command(workspace)?;
    go.current_dir(workspace.path("go")).arg("build").args(tools::QUICK_GO).arg("-o").arg(&program);
    run(go.arg(workspace.path("tests/place/place.go")))?;
    Ok(workspace.command(program))
}

/// Copies the sources of all modules into a folder.
pub fn install(workspace: &Workspace, folder: &Path) -> Result {
    let mut git = workspace.command(tools::git()?);
    let files = transcript(git.current_dir(workspace.path("go")).arg("ls-files"))?;
    files.lines().try_for_each(|file| copy(&workspace.path("go").join(file), &folder.join(file)))
}

fn tests(go: &mut Command) -> Result<usize> {
    // Go's cache does not notice a change of the vectors, which are outside of the module.
    let printed = transcript(go.args(["-v", "-count=1"]))?;
    match printed.lines().filter(|line| line.starts_with("--- PASS")).count() {
        0 => Err(format!("no test ran: go test\n{printed}")),
        count => Ok(count),
    }
}
