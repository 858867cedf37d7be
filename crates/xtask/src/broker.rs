//! The `broker` suite, which tests against a local Apache Kafka with real producers and consumers.
//!
//! The tests themselves are in `tests/interop/broker` and run under pytest. This module builds the
//! programs that they start, and lists those in `target/broker/*.ndjson`.

mod frameworks;
mod programs;

use std::path::{Path, PathBuf};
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

/// The directory of all tests of this suite.
const ALL_TESTS: &str = "tests/interop/broker";

/// About half of the tests, by their duration. They run beside the others, on brokers of their own,
/// because a test spends most of its time waiting for Kafka.
const CONCURRENT_TESTS: [&str; 2] =
    ["tests/interop/broker/command", "tests/interop/broker/copying"];

/// The tests of [`BROKER_SCRIPT`]. They watch the directory of all running brokers, so no other test
/// may start a broker meanwhile.
const SCRIPT_TESTS: &str = "tests/interop/broker/test_kafka_broker.py";

/// The tests that also run on kafka-python 2.
const KAFKA_PYTHON_TESTS: &str = "tests/interop/broker/plain_clients/test_kafka_python.py";

/// The tests that also run on the oldest supported Python clients.
const RECIPE_TESTS: &str = "tests/interop/broker/drop_ins/test_library_recipes.py";

/// The script that downloads Kafka (`--download`), or runs a command while a broker is up
/// (`--run`).
pub const BROKER_SCRIPT: &str = "tests/interop/broker/kafka_broker.py";

/// Stops a test whose broker or client hangs. The longest test takes about a minute.
const TIMEOUT_OPTION: &str = "--timeout=300";

/// Runs the suite, and returns how many tests passed. The tests start and stop their own brokers.
///
/// `all` adds the clients that take minutes to build, and the large frameworks. A client that
/// cannot be installed is reported after the others have run.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let interpreter = tools::find_oldest_python()?;
    download_kafka(workspace)?;
    let clients = ClientList::read(workspace)?;
    let mut failures = Failures::default();
    prepare_programs(workspace, &clients, all, &mut failures)?;

    let with_kafka_python = |release_line| -> Result<Requirements> {
        Ok(Requirements::tool_group("broker").with([
            clients.pip_requirement(release_line)?,
            clients.pip_requirement("confluent-kafka")?,
            clients.pip_requirement("aiokafka")?,
        ]))
    };
    let oldest_clients =
        Requirements::tool_group("broker").with(ToolVersions::load()?.python.oldest_clients);
    let install = |name: &str, requirements: &Requirements| -> Result<PathBuf> {
        let directory = format!("tools/broker-{name}");
        let python = virtualenv::create(workspace, &directory, &interpreter, requirements)?;
        copier::install_with_library(workspace, &python)?;
        Ok(python)
    };
    let newest = install("kafka-python", &with_kafka_python("kafka-python")?)?;
    let previous = install("kafka-python@2", &with_kafka_python("kafka-python@2")?)?;
    let oldest = install("oldest-clients", &oldest_clients)?;

    let run_pytest = |python: &Path, arguments: &[&str]| {
        let mut pytest = workspace.command(python);
        pytest.args(["-P", "-m", "pytest", "-p", "no:cacheprovider", TIMEOUT_OPTION]);
        pytest.args(["-c", "tests/interop/broker/pytest.ini"]).args(arguments);
        run_tests(pytest.env("COPARTITION_ALL", all.to_string()))
    };
    let mut other_tests = vec![ALL_TESTS];
    for path in CONCURRENT_TESTS.into_iter().chain([SCRIPT_TESTS]) {
        other_tests.extend(["--ignore", path]);
    }

    let mut results = vec![cli::test_live_topic_units(workspace)];
    thread::scope(|threads| {
        let concurrent = threads.spawn(|| run_pytest(&newest, &CONCURRENT_TESTS));
        results.push(run_pytest(&newest, &other_tests));
        results.push(concurrent.join().unwrap_or_else(|_| Err("a thread panicked".into())));
    });
    results.push(run_pytest(&newest, &[SCRIPT_TESTS]));
    results.push(run_pytest(&previous, &[KAFKA_PYTHON_TESTS]));
    results.push(run_pytest(&oldest, &[RECIPE_TESTS]));
    let passed = results.into_iter().filter_map(|result| failures.record(result)).sum();

    // A tool that is not installed is noted in the suite's report instead of failing the suite. Any
    // other failure is returned.
    tools::skip_if_missing(failures.into_result())?;
    Ok(passed)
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
fn prepare_programs(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
    failures: &mut Failures,
) -> Result {
    // A sender is a program that produces records with an unmodified client. A drop-in program does
    // so with this project's partitioner installed in the client.
    let senders = programs::build_senders(workspace, clients, all, failures);
    let drop_ins = programs::build_drop_ins(workspace, clients, all, failures)?;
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
    write_ndjson(&workspace.target_path("broker/oldest_go.ndjson"), &oldest_go)
}

/// Writes one JSON value per line.
fn write_ndjson(file: &Path, rows: &[Value]) -> Result {
    write(file, rows.iter().map(|row| format!("{row}\n")).collect::<String>())
}
