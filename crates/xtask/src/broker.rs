//! The `broker` and `live` suites, which test against a local Apache Kafka with real producers and
//! consumers.
//!
//! The tests themselves are in `tests/interop/broker` and run under pytest. This module builds the
//! programs that they start, and lists those in `target/broker/*.ndjson`.

mod frameworks;
mod programs;

use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::thread;

use serde_json::{Value, json};

use crate::clients::ClientList;
use crate::error::{Failures, Result};
use crate::files::{lock_directory, write};
use crate::process::{run, run_tests};
use crate::tool_versions::ToolVersions;
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{cli, copier, go, maven, tools};

/// The directory of the tests of both suites. The lists below are relative to it.
const TESTS: &str = "tests/interop/broker";

/// The directories of the suite `live`, beside `command`. All other tests are in the suite `broker`.
const LIVE_DIRECTORIES: [&str; 3] = ["jvm", "plain_clients", "registry"];

/// The tests in `command` that are in the suite `broker`: the CLI reads a live topic, and the steps
/// that it prints lose no record.
const BROKER_COMMAND_TESTS: [&str; 5] = [
    "command/test_add_partitions.py",
    "command/test_cutover.py",
    "command/test_live_topic.py",
    "command/test_retention_bytes.py",
    "command/test_steps.py",
];

/// The script that downloads Kafka (`--download`), or runs a command while a broker is up
/// (`--run`).
pub const BROKER_SCRIPT: &str = "tests/interop/broker/kafka_broker.py";

/// Stops a test whose broker or client hangs. The longest test takes about a minute.
const TIMEOUT_OPTION: &str = "--timeout=300";

/// One run of pytest.
struct PytestRun<'a> {
    python: &'a Path,
    tests: Vec<&'a str>,
    ignored: Vec<&'a str>,
}

/// Runs the `broker` suite, and returns how many tests passed.
///
/// `all` adds the clients that take minutes to build, and the large frameworks. A client that
/// cannot be installed is reported after the others have run.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let newest = &install_clients(workspace, "kafka-python")?;
    let oldest_clients = ToolVersions::load()?.python.oldest_clients;
    let oldest = &create_environment(workspace, "oldest-clients", oldest_clients)?;
    let copying = [&["copying"], &BROKER_COMMAND_TESTS[..]].concat();
    let elsewhere = [&["command", "copying"], &LIVE_DIRECTORIES[..]].concat();

    let runs = [
        PytestRun { python: newest, tests: copying, ignored: vec![] },
        PytestRun { python: newest, tests: vec!["."], ignored: elsewhere },
        PytestRun {
            python: oldest,
            tests: vec!["drop_ins/test_library_recipes.py"],
            ignored: vec![],
        },
    ];
    Ok(run_pytest(workspace, &runs, all)? + cli::test_live_topic_units(workspace)?)
}

/// Runs the `live` suite, and returns how many tests passed. `all` is as for [`test()`].
pub fn test_live(workspace: &Workspace, all: bool) -> Result<usize> {
    let newest = &install_clients(workspace, "kafka-python")?;
    let previous = &install_clients(workspace, "kafka-python@2")?;

    let runs = [
        PytestRun { python: newest, tests: vec!["command"], ignored: BROKER_COMMAND_TESTS.into() },
        PytestRun { python: newest, tests: LIVE_DIRECTORIES.into(), ignored: vec![] },
        PytestRun {
            python: previous,
            tests: vec!["plain_clients/test_kafka_python.py"],
            ignored: vec![],
        },
    ];
    run_pytest(workspace, &runs, all)
}

/// Prepares the programs once for both suites, and then starts two `runs` at a time, each on
/// brokers of its own, because a test spends most of its time waiting for Kafka.
fn run_pytest(workspace: &Workspace, runs: &[PytestRun<'_>], all: bool) -> Result<usize> {
    static PREPARED: OnceLock<Result> = OnceLock::new();
    download_kafka(workspace)?;
    let mut failures = Failures::default();
    failures.record(PREPARED.get_or_init(|| prepare_programs(workspace, all)).clone());

    let start = |run: &PytestRun<'_>| {
        let mut pytest = workspace.command(run.python);
        pytest.args(["-P", "-m", "pytest", "-p", "no:cacheprovider", TIMEOUT_OPTION]);
        pytest.arg(format!("--config-file={TESTS}/pytest.ini"));
        pytest.args(run.tests.iter().map(|path| format!("{TESTS}/{path}")));
        pytest.args(run.ignored.iter().map(|path| format!("--ignore={TESTS}/{path}")));
        run_tests(pytest.env("COPARTITION_ALL", all.to_string()))
    };
    let mut passed = 0;
    for pair in runs.chunks(2) {
        thread::scope(|threads| {
            let handles: Vec<_> = pair.iter().map(|run| threads.spawn(|| start(run))).collect();
            for handle in handles {
                let result = handle.join().unwrap_or_else(|_| Err("a thread panicked".into()));
                passed += failures.record(result).unwrap_or(0);
            }
        });
    }

    // A tool that is not installed is noted in the suite's report instead of failing the suite. Any
    // other failure is returned.
    tools::skip_if_missing(failures.into_result())?;
    Ok(passed)
}

/// Returns a Python that has our wheels, a release line of kafka-python, and the newest other clients.
fn install_clients(workspace: &Workspace, kafka_python: &str) -> Result<PathBuf> {
    let list = ClientList::read(workspace)?;
    let clients =
        [kafka_python, "confluent-kafka", "aiokafka"].map(|name| list.pip_requirement(name));
    create_environment(workspace, kafka_python, clients.into_iter().collect::<Result<_>>()?)
}

fn create_environment(workspace: &Workspace, name: &str, clients: Vec<String>) -> Result<PathBuf> {
    let requirements = Requirements::tool_group("broker").with(clients);
    let directory = format!("tools/broker-{name}");
    let python =
        virtualenv::create(workspace, &directory, &tools::find_oldest_python()?, &requirements)?;
    copier::install_with_library(workspace, &python)?;
    Ok(python)
}

/// Downloads the jars of the Kafka broker with Maven.
fn download_kafka(workspace: &Workspace) -> Result {
    // The script uses the same local Maven repository as the other suites, and only one Maven
    // process may use that at a time.
    let _lock = lock_directory(&workspace.target_path(maven::REPOSITORY))?;
    run(workspace
        .command(tools::find_oldest_python()?)
        .args([BROKER_SCRIPT, "--download"])
        .env("MAVEN_OPTS", tools::FAST_START_JVM_OPTIONS.join(" ")))
}

/// Builds the programs that the tests start, and lists them in `target/broker/`. The tests look
/// there by default, so pytest can afterwards also be run by hand.
fn prepare_programs(workspace: &Workspace, all: bool) -> Result {
    let clients = &ClientList::read(workspace)?;
    let mut failures = Failures::default();

    // A sender is a program that produces records with an unmodified client. A drop-in program does
    // so with this project's partitioner installed in the client.
    let senders = programs::build_senders(workspace, clients, all, &mut failures);
    let drop_ins = programs::build_drop_ins(workspace, clients, all, &mut failures)?;
    write_ndjson(&workspace.target_path("broker/clients.ndjson"), &senders)?;
    write_ndjson(&workspace.target_path("broker/drop_ins.ndjson"), &drop_ins)?;

    let streams = failures.record(programs::build_streams_application(workspace, clients));
    write_ndjson(&workspace.target_path("broker/streams.ndjson"), streams.as_slice())?;

    // A runner is a command with which a test runs a source file of its own, such as `go run`.
    let runners = failures.record(programs::prepare_runners(workspace, clients, all));
    write_ndjson(&workspace.target_path("broker/runners.ndjson"), &runners.unwrap_or_default())?;

    // The example `obeys` checks whether the partitions that a real producer chose for records
    // without a key could have come from our model of that client.
    workspace.build(&["--package", "copartition", "--example", "obeys"])?;

    let frameworks =
        failures.record(frameworks::download(workspace, clients, all)).unwrap_or_default();
    write_ndjson(&workspace.target_path("broker/frameworks.ndjson"), &frameworks)?;

    // These are the Go examples, built with the oldest supported client versions. The list
    // is empty without `all`.
    let mut oldest_go = Vec::new();
    if all && let Some(examples) = failures.record(go::build_oldest_examples(workspace)) {
        oldest_go.extend(examples.iter().map(|example| json!(example)));
    }
    write_ndjson(&workspace.target_path("broker/oldest_go.ndjson"), &oldest_go)?;
    failures.into_result()
}

/// Writes one JSON value per line.
fn write_ndjson(file: &Path, rows: &[Value]) -> Result {
    write(file, rows.iter().map(|row| format!("{row}\n")).collect::<String>())
}
