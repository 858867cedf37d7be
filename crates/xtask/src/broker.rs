//! Apache Kafka on this machine, with real producers and consumers.

mod frameworks;
mod programs;

use std::path::Path;

use serde_json::{Value, json};

use crate::clients::{ClientList, Failures};
use crate::virtualenv::{self, Requirements};
use crate::workspace::{Result, Workspace, lock_directory, run, run_tests, write};
use crate::{go, python, tools};

/// The releases of kafka-python and what each runs; only its own tests need more than one.
const RELEASES: [(&str, &str); 2] = [
    ("kafka-python", "tests/interop/broker"),
    ("kafka-python@2", "tests/interop/broker/plain_clients/test_kafka_python.py"),
];

/// The program that runs a command beside a broker.
pub const BROKER: &str = "tests/interop/broker/kafka_broker.py";

/// Stops a broker or client that hangs. The longest test takes about a minute.
const TIMEOUT_OPTION: &str = "--timeout=300";

/// Runs the tests in `tests/interop/broker`, which start and stop the broker themselves and count their
/// cases; with `all`, also the clients that take minutes to build, and the large frameworks.
///
/// If a client cannot be installed, this is reported after the others have run.
pub fn test(workspace: &Workspace, all: bool) -> Result<usize> {
    let interpreter = tools::find_oldest_python()?;
    download(workspace)?;
    let (clients, mut failures) = (ClientList::read(workspace)?, Failures::default());
    let senders = programs::senders(workspace, &clients, all, &mut failures);
    let drop_ins = programs::drop_ins(workspace, &clients, all, &mut failures)?;
    // pytest also finds them there by itself.
    write_lines(&workspace.target_path("broker/clients.ndjson"), &senders)?;
    write_lines(&workspace.target_path("broker/drop_ins.ndjson"), &drop_ins)?;
    let streams = Vec::from_iter(failures.record(programs::streams(workspace, &clients)));
    write_lines(&workspace.target_path("broker/streams.ndjson"), &streams)?;
    let runners = failures.record(programs::runners(workspace, &clients));
    write_lines(&workspace.target_path("broker/runners.ndjson"), &runners.unwrap_or_default())?;
    workspace.build(&["--package", "copartition", "--example", "obeys"])?;
    let frameworks = failures.record(frameworks::download(workspace, &clients, all));
    write_lines(
        &workspace.target_path("broker/frameworks.ndjson"),
        &frameworks.unwrap_or_default(),
    )?;
    let oldest_go = all.then(|| failures.record(go::oldest_examples(workspace))).flatten();
    let oldest_go = Vec::from_iter(oldest_go.into_iter().flatten().map(|program| json!(program)));
    write_lines(&workspace.target_path("broker/oldest_go.ndjson"), &oldest_go)?;
    let mut passed = 0;
    for (release, folder) in RELEASES {
        let directory = format!("tools/broker-{release}");
        let requirements = Requirements::tool_group("broker")
            .with([clients.pip_requirement(release)?, clients.pip_requirement("confluent-kafka")?]);
        let python = virtualenv::create(workspace, &directory, &interpreter, &requirements)?;
        python::install_wheel(workspace, &python)?;
        let mut pytest = workspace.command(&python);
        pytest.args(["-P", "-m", "pytest", "-p", "no:cacheprovider", TIMEOUT_OPTION]);
        pytest.env("COPARTITION_ALL", all.to_string());
        let tested = run_tests(pytest.args(["-c", "tests/interop/broker/pytest.ini", folder]));
        passed += failures.record(tested).unwrap_or(0);
    }
    tools::skip_if_missing(failures.into_result()).map(|_| passed)
}

fn download(workspace: &Workspace) -> Result {
    let _alone = lock_directory(&workspace.target_path(tools::MAVEN_REPOSITORY))?;
    let mut python = workspace.command(tools::find_oldest_python()?);
    run(python
        .args([BROKER, "--download"])
        .env("MAVEN_OPTS", tools::FAST_START_JVM_OPTIONS.join(" ")))
}

fn write_lines(file: &Path, rows: &[Value]) -> Result {
    write(file, rows.iter().map(|row| format!("{row}\n")).collect::<String>())
}
