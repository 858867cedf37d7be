//! Times Java and Go, each with its usual tool, beside a broker.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::process::Command;

use crate::broker::BROKER;
use crate::clients::ClientList;
use crate::tool_versions::ToolVersions;
use crate::workspace::{Result, Workspace, capture_stdout, remove_directory, run};
use crate::{go, java, tools};

/// Runs a program once per round. With `-count` the two sides would not take turns.
const ROUNDS: &str = r#"for round in $(seq 21); do
    "$0" -test.run=NONE -test.bench=Partition -test.benchtime=100ms || exit
    "$0" -test.run=NONE -test.bench=Producer -test.benchtime=100000x || exit
done"#;

pub(super) fn java(workspace: &Workspace) -> Result<String> {
    let version = ClientList::read(workspace)?.newest("kafka-clients")?.version.clone();
    let kafka = tools::class_path(workspace, &format!("org.apache.kafka:kafka-clients:{version}"))?;
    let classes = workspace.target_path("bench/java");
    remove_directory(&classes)?;
    let jmh = tools::class_path(workspace, &ToolVersions::load()?.maven.jmh)?;
    let paths = [&classes, &java::stage(workspace)?, &kafka, &jmh];
    let class_path = std::env::join_paths(paths).map_err(|why| why.to_string())?;
    let mut javac = workspace.command("javac");
    javac.args(["-processor", "org.openjdk.jmh.generators.BenchmarkProcessor", "-cp"]);
    run(javac.arg(&class_path).arg("-d").arg(&classes).arg("benches/java/Placement.java"))?;
    let mut java = beside_a_broker(workspace, "java")?;
    let times = capture_stdout(java.arg("-cp").arg(&class_path).arg("benches.Placement"))?;
    Ok(format!("version\tkafka-clients\t{version}\n{times}"))
}

pub(super) fn go(workspace: &Workspace) -> Result<String> {
    let program = go::benchmark(workspace)?;
    let printed =
        capture_stdout(beside_a_broker(workspace, "sh")?.args(["-c", ROUNDS]).arg(program))?;
    // A line is `BenchmarkNAME/KEYS/SIZE/CALL-PROCESSORS RUNS TIME ns/op ...`.
    let mut cells: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for line in printed.lines().filter(|line| line.contains(" ns/op")) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let name: Vec<&str> = words[0].split('/').collect();
        let call = name[3].split('-').next().unwrap_or_default();
        cells.entry(format!("{}\t{}\t{call}", name[1], name[2])).or_default().push(words[2]);
    }
    let version = capture_stdout(tools::go_command(workspace)?.args(["env", "GOVERSION"]))?;
    let cells = cells.iter().map(|(cell, times)| format!("{cell}\t{}\n", times.join(",")));
    Ok(format!("version\tGo\t{version}{}", cells.collect::<String>()))
}

fn beside_a_broker(workspace: &Workspace, program: impl AsRef<OsStr>) -> Result<Command> {
    tools::find_java()?;
    let mut command = workspace.command(tools::find_oldest_python()?);
    command.args([BROKER, "--run"]).arg(program);
    Ok(command)
}
