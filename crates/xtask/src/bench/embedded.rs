//! The `embedded` benchmark: times the Java library with JMH and the Go module with `go test`.
//!
//! Both libraries [embed the Rust core](crate::embed). A broker runs during the measurement,
//! because the benchmark also times complete producers.

use std::collections::BTreeMap;
use std::process::Command;

use crate::broker::BROKER_SCRIPT;
use crate::clients::ClientList;
use crate::error::Result;
use crate::files::remove_directory;
use crate::process::{capture_stdout, join_search_path, run};
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;
use crate::{go, java, maven, tools};

/// A shell script that runs the Go benchmark binary `$0` in 21 rounds. Go's own `-count` would run
/// all rounds of one competitor before those of the other, instead of interleaving them.
const GO_ROUNDS_SCRIPT: &str = r#"for round in $(seq 21); do
    "$0" -test.run=NONE -test.bench=Partition -test.benchtime=100ms || exit
    "$0" -test.run=NONE -test.bench=Producer -test.benchtime=100000x || exit
done"#;

/// Compiles and runs the JMH benchmark, and returns its timings for `bench-report`.
pub(super) fn time_java(workspace: &Workspace) -> Result<String> {
    let version = ClientList::read(workspace)?.newest("kafka-clients")?.version.clone();
    let kafka_clients =
        maven::download_artifact(workspace, &format!("org.apache.kafka:kafka-clients:{version}"))?;
    let classes = workspace.target_path("bench/java");
    remove_directory(&classes)?;
    let jmh = maven::download_artifact(workspace, &ToolVersions::load()?.maven.jmh)?;
    let class_path = join_search_path([&classes, &java::stage(workspace)?, &kafka_clients, &jmh])?;

    let mut javac = workspace.command("javac");
    javac.args(["-processor", "org.openjdk.jmh.generators.BenchmarkProcessor", "-cp"]);
    run(javac.arg(&class_path).arg("-d").arg(&classes).arg("benches/java/Placement.java"))?;

    let mut java = command_with_broker(workspace, "java")?;
    let timings = capture_stdout(java.arg("-cp").arg(&class_path).arg("benches.Placement"))?;
    Ok(format!("version\tkafka-clients\t{version}\n{timings}"))
}

/// Builds and runs the Go benchmark, and returns its timings for `bench-report`.
pub(super) fn time_go(workspace: &Workspace) -> Result<String> {
    let benchmark = go::build_benchmark(workspace)?;
    let mut shell = command_with_broker(workspace, "sh")?;
    let output = capture_stdout(shell.args(["-c", GO_ROUNDS_SCRIPT]).arg(benchmark))?;

    // A result line is `BenchmarkNAME/KEYS/SIZE/CALL-CPUS RUNS TIME ns/op ...`.
    let mut times_by_case: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for line in output.lines().filter(|line| line.contains(" ns/op")) {
        let columns: Vec<&str> = line.split_whitespace().collect();
        let name_parts: Vec<&str> = columns[0].split('/').collect();
        let (keys, size) = (name_parts[1], name_parts[2]);
        let call = name_parts[3].split('-').next().unwrap_or_default();
        times_by_case.entry(format!("{keys}\t{size}\t{call}")).or_default().push(columns[2]);
    }

    let version_line = capture_stdout(go::command(workspace)?.args(["env", "GOVERSION"]))?;
    let mut timings = format!("version\tGo\t{version_line}");
    for (case, times) in times_by_case {
        timings += &format!("{case}\t{}\n", times.join(","));
    }
    Ok(timings)
}

/// Returns a command that starts a Kafka broker, runs `program`, and stops the broker.
fn command_with_broker(workspace: &Workspace, program: &str) -> Result<Command> {
    // The broker needs Java and Maven, even for the Go benchmark. The script finds them on `PATH`,
    // so this call only reports early if they are missing.
    tools::find_java()?;
    let mut command = workspace.command(tools::find_oldest_python()?);
    command.args([BROKER_SCRIPT, "--run"]).arg(program);
    Ok(command)
}
