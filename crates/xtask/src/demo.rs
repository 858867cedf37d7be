//! `cargo xtask demo`: prints a table that shows two real Kafka clients putting the same keys on
//! different partitions, and copartition matching each client in every language.

use std::io::Write;
use std::process::Command;

use serde_json::Value;

use crate::clients::ClientList;
use crate::error::{Error, Result};
use crate::files::write;
use crate::place::StagedLibraries;
use crate::process::{capture_stdout, capture_stdout_with_input};
use crate::steps::run_step;
use crate::virtualenv::{self, Requirements};
use crate::workspace::Workspace;
use crate::{cli, go, java, lean, tools};

/// The columns of the table: a heading, and the bytes of the key.
const KEYS: [(&str, &[u8]); 6] = [
    ("user-1", b"user-1"),
    ("user-2", b"user-2"),
    ("user-3", b"user-3"),
    ("sku-1042", b"sku-1042"),
    ("caf\u{e9}", "caf\u{e9}".as_bytes()),
    ("long 42", &42_i64.to_be_bytes()),
];

const PARTITIONS: u32 = 6;

/// A real Kafka client for Python.
struct PythonClient {
    name: &'static str,
    /// The script in `tests/oracle/python/` that prints the client's partitions.
    script: &'static str,
    /// The client's own name for its default partitioner.
    default_partitioner: &'static str,
}

const KAFKA_PYTHON: PythonClient = PythonClient {
    name: "kafka-python",
    script: "ask_kafka_python.py",
    default_partitioner: "DefaultPartitioner",
};

const CONFLUENT_KAFKA: PythonClient = PythonClient {
    name: "confluent-kafka",
    script: "ask_confluent_kafka.py",
    default_partitioner: "consistent_random",
};

/// Prints the table and an example of the CLI. Fails if a language does not match its client.
pub fn run(workspace: &Workspace) -> Result {
    tools::require_prerequisites()?;
    let libraries = lean::stage(workspace)?;

    print_line(&format!("\nOn which of {PARTITIONS} partitions is each key?\n"));
    print_headings();
    let kafka_python = show_client(workspace, &libraries, &KAFKA_PYTHON)?;
    match tools::skip_if_missing(show_client(workspace, &libraries, &CONFLUENT_KAFKA))? {
        Some(confluent) => {
            let differing = kafka_python.iter().zip(&confluent).filter(|(a, b)| a != b).count();
            let total = KEYS.len();
            print_line(&format!(
                "With their defaults, the two clients disagree on {differing} of {total} keys."
            ));
        }
        None => print_line("confluent-kafka is left out: it has no wheel for this Python."),
    }
    print_line("copartition matches the client that you name, in every language.\n");

    show_cli_example(workspace)?;
    show_java_and_go(workspace, &kafka_python)?;
    print_line("These were unoptimized builds. To install copartition, see docs/install.md");
    Ok(())
}

/// Prints the rows for a real client and for C, Node.js and Python. Returns the client's
/// partitions.
fn show_client(
    workspace: &Workspace,
    libraries: &StagedLibraries,
    client: &PythonClient,
) -> Result<Vec<String>> {
    let expected = query_client(workspace, client)?;
    print_and_compare(client, &expected, libraries.place_programs(workspace))?;
    Ok(expected)
}

/// Builds the CLI, and prints a run of `copartition identify` on an example file.
fn show_cli_example(workspace: &Workspace) -> Result {
    run_step("building the CLI", || cli::stage_minimal(workspace))?;
    let arguments = "identify examples/data/payments.ndjson -n 12";
    let mut command = workspace.command(workspace.staged_path("bin/copartition"));
    let report = capture_stdout(command.args(arguments.split(' ')))?;
    print_line(&format!("\nWhich client wrote this topic?\n$ copartition {arguments}\n\n{report}"));
    Ok(())
}

/// Compares Java and Go with kafka-python's partitions, each only if its toolchain works.
fn show_java_and_go(workspace: &Workspace, expected: &[String]) -> Result {
    let java = build_optional("the jar", tools::find_java, || java::build_place_program(workspace));
    let go = build_optional("the Go module", tools::find_go, || go::build_place_program(workspace));

    let mut programs = Vec::new();
    for (language, program) in [("Java", java), ("Go", go)] {
        match program {
            Ok(program) => programs.push((language, program)),
            Err(Error::MissingTool(tool)) => {
                print_line(&format!("{language} is left out: it needs {tool}."));
            }
            Err(Error::Failed(output)) => {
                let log = format!("demo-{}.log", language.to_lowercase());
                write(&workspace.target_path(&log), output)?;
                print_line(&format!("{language} is left out: its build failed, see target/{log}"));
            }
        }
    }
    if programs.is_empty() {
        return Ok(());
    }

    print_line("");
    print_headings();
    print_and_compare(&KAFKA_PYTHON, expected, programs)
}

/// Builds a [place program](crate::place) if its toolchain is installed.
fn build_optional(
    description: &str,
    find_toolchain: tools::Finder,
    build: impl FnOnce() -> Result<Command>,
) -> Result<Command> {
    find_toolchain()?;
    run_step(&format!("building {description}"), build)
}

/// Prints a client's partitions, and then those of each language's [place program](crate::place).
/// Fails if they differ.
fn print_and_compare(
    client: &PythonClient,
    expected: &[String],
    programs: impl IntoIterator<Item = (&'static str, Command)>,
) -> Result {
    let name = client.name;
    print_row(&format!("the real {name}"), expected);
    for (language, mut program) in programs {
        let requests = KEYS.map(|(_, key)| format!("{name}\t{PARTITIONS}\t{}\n", to_hex(key)));
        let output = capture_stdout_with_input(&mut program, requests.concat())?;
        let actual: Vec<String> = output.lines().map(str::to_owned).collect();
        print_row(&format!("  copartition in {language}"), &actual);
        if actual != expected {
            return Err(format!("the partitions in {language} differ from those of {name}").into());
        }
    }
    print_line("");
    Ok(())
}

/// Installs a real client, and returns the partition that it chooses for each of [`KEYS`].
fn query_client(workspace: &Workspace, client: &PythonClient) -> Result<Vec<String>> {
    let directory = format!("tools/demo-{}", client.name);
    let requirement = ClientList::read(workspace)?.pip_requirement(client.name)?;
    let requirements = Requirements::default().with([requirement]).wheels_only();
    let python =
        virtualenv::create(workspace, &directory, &tools::find_default_python()?, &requirements)?;

    let requests = KEYS
        .map(|(_, key)| format!("{{\"key\":\"{}\",\"partitions\":{PARTITIONS}}}\n", to_hex(key)));
    let mut command = workspace.command(python);
    command.arg(workspace.path("tests/oracle/python").join(client.script));
    command.arg(client.default_partitioner);
    let output = capture_stdout_with_input(&mut command, requests.concat())?;

    let mut partitions = Vec::new();
    for line in output.lines() {
        let response: Value =
            serde_json::from_str(line).map_err(|error| format!("{error}: {line}"))?;
        partitions.push(response["placement"].to_string());
    }
    Ok(partitions)
}

fn print_headings() {
    print_row("", &KEYS.map(|(heading, _)| heading.to_owned()));
}

/// Prints a row of the table. Each cell is as wide as its heading.
fn print_row(label: &str, cells: &[String]) {
    let widths = KEYS.map(|(heading, _)| heading.chars().count());
    let cells = cells.iter().zip(widths).map(|(cell, width)| format!("  {cell:>width$}"));
    print_line(&format!("{label:24}{}", cells.collect::<String>()));
}

/// Prints a line, and exits quietly if stdout is closed, as in `cargo xtask demo | head`.
fn print_line(text: &str) {
    if writeln!(std::io::stdout(), "{text}").is_err() {
        std::process::exit(0);
    }
}

fn to_hex(key: &[u8]) -> String {
    key.iter().map(|byte| format!("{byte:02x}")).collect()
}
