//! Runs the Go toolchain: builds Go programs for other suites, and tests and packs the modules in
//! `go/`.
//!
//! `go/` is the main module. Each of its *adapters* is a separate module that plugs copartition
//! into one Kafka client.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Failures, Result};
use crate::files::copy;
use crate::native_results::{NATIVE_RESULTS_VARIABLE, write_native_results};
use crate::process::{capture_output, run};
use crate::scope::Scope;
use crate::tool_versions::ToolVersions;
use crate::tools;
use crate::workspace::Workspace;

/// An adapter module. Its `go.mod` requires the oldest client version that works, so that it does
/// not force applications to upgrade.
struct Adapter {
    /// The module's directory, relative to the root of the checkout.
    directory: &'static str,
    /// The directory of its example, relative to [`EXAMPLES_MODULE`].
    example: &'static str,
}

const ADAPTERS: [Adapter; 3] = [
    Adapter { directory: "go/copsarama", example: "sarama_producer" },
    Adapter { directory: "go/copfranz", example: "franz_go_producer" },
    Adapter { directory: "go/copkafka", example: "kafka_go_producer" },
];

/// The module that combines the adapters with the newest clients. The adapters are tested from
/// there, which reuses the clients that other suites compile.
const EXAMPLES_MODULE: &str = "examples/go";

/// The modules that contain programs instead of libraries. The broker tests run them.
const PROGRAM_MODULES: [&str; 2] = [EXAMPLES_MODULE, "tests/interop/clients/go/drop_in"];

/// The packages of the main module that are not generated.
const HANDWRITTEN_PACKAGES: [&str; 2] = [".", "./internal/vectors"];

/// The option that includes the benchmark, which only compiles with the newest Sarama.
const BENCHMARK_TAG: &str = "-tags=benchmark";

/// The arguments that run the concurrent tests with the race detector. The other tests have only
/// one goroutine, and checking the test vectors with the race detector would take minutes.
const RACE_TEST_ARGUMENTS: [&str; 3] = ["test", "-race", "-run=Concurrent"];

/// Options for faster builds, without optimization and debug information. kafka-go is still
/// optimized, because its `LeastBytes` balancer visits every partition for each key.
pub const FAST_BUILD_OPTIONS: [&str; 2] =
    ["-gcflags=all=-N -l -dwarf=false", "-gcflags=github.com/segmentio/kafka-go=-dwarf=false"];

/// The value of `GOFLAGS` in [`command`].
const GO_FLAGS: &str = "-mod=readonly -modcacherw -buildvcs=false";

/// Returns the command `go`, which downloads no other version of Go.
pub fn command(workspace: &Workspace) -> Result<Command> {
    let mut go = workspace.command(tools::find_go()?);
    // A higher GOGC speeds up the compiler, which then collects garbage less often.
    go.env("GOGC", "400").env("GOFLAGS", GO_FLAGS).env("GOTOOLCHAIN", "local");
    Ok(go)
}

/// Builds the Go program in the directory `sources` as `target/OUTPUT`, and returns that path.
pub fn build_program(workspace: &Workspace, output: &str, sources: &Path) -> Result<PathBuf> {
    let executable = workspace.target_path(output);
    let mut go = command(workspace)?;
    go.current_dir(sources).arg("build").args(FAST_BUILD_OPTIONS);
    run(go.args(["-ldflags=-s -w", "-o"]).arg(&executable).arg("."))?;
    Ok(executable)
}

/// Downloads a module (`path@version`), verifies its checksum, and returns the path of its zip
/// file.
pub fn download_module(workspace: &Workspace, module: &str, checksum: &str) -> Result<PathBuf> {
    let mut go = workspace.command(tools::find_go()?);
    go.args(["mod", "download", "-json", module]);
    go.env("GOTOOLCHAIN", "local");
    // Ignore the exit status: `go` fails if the module needs a newer Go, but still downloads it.
    let output = go.output().map_err(|error| Error::with_context("go", error))?;

    let download: serde_json::Value = serde_json::from_slice(&output.stdout)
        .map_err(|error| format!("go mod download {module}: {error}"))?;
    match download["Zip"].as_str() {
        Some(zip) if download["Sum"] == checksum => Ok(zip.into()),
        _ => Err(format!("{module}: wanted the checksum {checksum}, got {download}").into()),
    }
}

/// Runs the `go` suite, and returns how many tests passed: the tests with the newest clients,
/// `go vet` and the race detector. `--full` adds staticcheck.
///
/// `--all` adds two steps that compile clients again: the tests with the oldest clients, and the
/// race detector for kafka-go, which is the only client that calls its adapter concurrently.
pub fn test(workspace: &Workspace, scope: Scope) -> Result<usize> {
    let native_results = write_native_results(workspace)?;
    let go_in = |module: &str, arguments: &[&str]| -> Result<Command> {
        let mut go = command(workspace)?;
        go.current_dir(workspace.path(module)).args(arguments);
        go.env(NATIVE_RESULTS_VARIABLE, &native_results);
        Ok(go)
    };

    let mut passed = run_go_tests(&mut go_in("go", &["test", "./..."])?)?;
    passed += run_go_tests(go_in("go", &RACE_TEST_ARGUMENTS)?.arg("."))?;
    run(go_in("go", &["vet"])?.args(HANDWRITTEN_PACKAGES))?;

    for adapter in ADAPTERS {
        let mut go = go_in(EXAMPLES_MODULE, &["test", "-vet=all", BENCHMARK_TAG])?;
        passed += run_go_tests(go.args(FAST_BUILD_OPTIONS).arg(import_path(adapter.directory)))?;
    }
    for module in PROGRAM_MODULES {
        run(go_in(module, &["vet"])?.args(FAST_BUILD_OPTIONS).arg("./..."))?;
    }
    if scope >= Scope::Full {
        run_staticcheck(workspace)?;
    }

    if scope == Scope::All {
        for adapter in ADAPTERS {
            let mut go = go_in(adapter.directory, &["test"])?;
            passed += run_go_tests(go.args(FAST_BUILD_OPTIONS).arg("."))?;
        }
        let mut go = go_in(EXAMPLES_MODULE, &RACE_TEST_ARGUMENTS)?;
        passed += run_go_tests(go.arg(import_path("go/copkafka")))?;
    }
    Ok(passed)
}

/// Builds each example with the oldest client, and returns the executables.
pub fn build_oldest_examples(workspace: &Workspace) -> Result<Vec<PathBuf>> {
    let mut executables = Vec::new();
    for Adapter { directory, example } in ADAPTERS {
        let executable = workspace.target_path("broker/oldest-go").join(example);
        // A single file, unlike a package, is built with the `go.mod` of the working directory.
        let source = workspace.path(EXAMPLES_MODULE).join(example).join("main.go");
        let mut go = command(workspace)?;
        go.current_dir(workspace.path(directory)).arg("build").args(FAST_BUILD_OPTIONS);
        run(go.arg("-o").arg(&executable).arg(source))?;
        executables.push(executable);
    }
    Ok(executables)
}

/// Builds the Sarama adapter's benchmark with optimization, and returns the executable.
pub fn build_benchmark(workspace: &Workspace) -> Result<PathBuf> {
    let executable = workspace.target_path("bench/copsarama.test");
    let mut go = command(workspace)?;
    go.current_dir(workspace.path(EXAMPLES_MODULE));
    go.args(["test", BENCHMARK_TAG, "-c", "-o"]).arg(&executable);
    run(go.arg(import_path("go/copsarama")))?;
    Ok(executable)
}

/// Builds Go's [place program](crate::place), and returns the command that starts it.
pub fn build_place_program(workspace: &Workspace) -> Result<Command> {
    let executable = workspace.target_path("place/place_go");
    let mut go = command(workspace)?;
    go.current_dir(workspace.path("go")).arg("build").args(FAST_BUILD_OPTIONS);
    run(go.arg("-o").arg(&executable).arg(workspace.path("tests/place/place.go")))?;
    Ok(workspace.command(executable))
}

/// Copies the files in `go/` that git tracks into `destination`.
pub fn copy_sources(workspace: &Workspace, destination: &Path) -> Result {
    let sources = workspace.path("go");
    let mut git = workspace.command(tools::find_git()?);
    for file in capture_output(git.current_dir(&sources).arg("ls-files"))?.lines() {
        copy(&sources.join(file), &destination.join(file))?;
    }
    Ok(())
}

/// Installs staticcheck and runs it on every module, even after it has failed on one.
fn run_staticcheck(workspace: &Workspace) -> Result {
    let directory = workspace.target_path("tools/staticcheck");
    let mut go = command(workspace)?;
    run(go.args(["install", &ToolVersions::load()?.go.staticcheck]).env("GOBIN", &directory))?;

    // staticcheck calls `go` to compile the clients. With the same environment and options as the
    // tests, it finds them in Go's build cache.
    let flags = format!("{GO_FLAGS} '{}'", FAST_BUILD_OPTIONS.join("' '"));
    let staticcheck_in = |module: &str| {
        let mut staticcheck = workspace.command(directory.join("staticcheck"));
        staticcheck.envs(go.get_envs().filter_map(|(name, value)| Some((name, value?))));
        staticcheck.env("GOFLAGS", &flags);
        staticcheck.current_dir(workspace.path(module));
        staticcheck
    };

    let adapters = ADAPTERS.map(|adapter| import_path(adapter.directory));
    let mut failures = Failures::default();
    failures.record(run(staticcheck_in("go").args(HANDWRITTEN_PACKAGES)));
    failures.record(run(staticcheck_in(EXAMPLES_MODULE).arg(BENCHMARK_TAG).args(adapters)));
    for module in PROGRAM_MODULES {
        failures.record(run(staticcheck_in(module).arg("./...")));
    }
    failures.into_result()
}

/// Returns the import path of the package in a directory of the checkout.
fn import_path(directory: &str) -> String {
    format!("github.com/copartition/copartition/{directory}")
}

/// Runs a `go test` command, and returns how many tests passed. A count of zero is an error.
fn run_go_tests(go: &mut Command) -> Result<usize> {
    // `-count=1` bypasses Go's test cache, which would not notice a change of the test vectors
    // because they are outside the module.
    let output = capture_output(go.args(["-v", "-count=1"]))?;
    match output.lines().filter(|line| line.starts_with("--- PASS")).count() {
        0 => Err(format!("no test ran: go test\n{output}").into()),
        count => Ok(count),
    }
}
