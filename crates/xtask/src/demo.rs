//! The demo: two real clients disagree about the same keys, and every language matches each of them.

use std::io::Write;
use std::process::Command;

use serde_json::Value;

use crate::clients::ClientList;
use crate::place::Libraries;
use crate::steps::run_step;
use crate::virtualenv::{self, Requirements};
use crate::workspace::{Result, Workspace, capture_stdout, capture_stdout_with_input};
use crate::{cli, go, java, lean, tools};

/// The keys of the table, each after its heading.
const KEYS: [(&str, &[u8]); 6] = [
    ("user-1", b"user-1"),
    ("user-2", b"user-2"),
    ("user-3", b"user-3"),
    ("sku-1042", b"sku-1042"),
    ("caf\u{e9}", "caf\u{e9}".as_bytes()),
    ("long 42", &42_i64.to_be_bytes()),
];

const PARTITIONS: u32 = 6;

/// A real client for Python.
struct Client {
    name: &'static str,
    /// The program of `tests/oracle/python/` that asks it.
    program: &'static str,
    /// The client's own name of its default partitioner.
    default: &'static str,
}

const KAFKA_PYTHON: Client =
    Client { name: "kafka-python", program: "ask_kafka_python.py", default: "DefaultPartitioner" };

const CONFLUENT_KAFKA: Client = Client {
    name: "confluent-kafka",
    program: "ask_confluent_kafka.py",
    default: "consistent_random",
};

/// Shows the partitions of the same keys in real clients and in each language, and an example of the
/// command. Fails if a language differs from the client that it should match.
pub fn run(workspace: &Workspace) -> Result {
    tools::require_all(&[tools::find_oldest_python, tools::find_node, tools::find_c_compiler])?;
    let libraries = lean::stage(workspace)?;
    say(&format!("\nOn which of {PARTITIONS} partitions is each key?\n"));
    row("", &KEYS.map(|(heading, _)| heading.to_owned()));
    let of_kafka_python = show_client(workspace, &libraries, &KAFKA_PYTHON)?;
    match tools::skip_if_missing(show_client(workspace, &libraries, &CONFLUENT_KAFKA))? {
        Some(of_confluent) => {
            let differ =
                of_kafka_python.iter().zip(&of_confluent).filter(|(one, other)| one != other);
            let (differ, all) = (differ.count(), KEYS.len());
            say(&format!(
                "With their defaults, the two clients disagree on {differ} of {all} keys."
            ));
        }
        None => say("confluent-kafka is left out: it has no wheel for this Python."),
    }
    say("copartition matches the client that you name, in every language.\n");
    show_command(workspace)?;
    show_java_and_go(workspace, &of_kafka_python)?;
    say("These were unoptimized builds. To install copartition, see docs/install.md");
    Ok(())
}

/// Prints the row of a real client, and the rows of C, Node.js and Python. Returns its partitions.
fn show_client(
    workspace: &Workspace,
    libraries: &Libraries,
    client: &Client,
) -> Result<Vec<String>> {
    let wanted = ask_client(workspace, client)?;
    compare(client, &wanted, libraries.programs(workspace)).map(|()| wanted)
}

fn show_command(workspace: &Workspace) -> Result {
    run_step("building the command", || cli::stage_quickly(&workspace.with_lean_profile()))?;
    let arguments = "identify examples/data/payments.ndjson -n 12";
    let mut command = workspace.command(workspace.staged_path("bin/copartition"));
    let result = capture_stdout(command.args(arguments.split(' ')))?;
    say(&format!("\nWhich client wrote this topic?\n$ copartition {arguments}\n\n{result}"));
    Ok(())
}

/// Prints the rows of those of the two languages that are installed.
fn show_java_and_go(workspace: &Workspace, wanted: &[String]) -> Result {
    let mut programs = Vec::new();
    if tools::find_java().is_ok() {
        programs.push(("Java", run_step("building the jar", || java::place(workspace))?));
    }
    if tools::find_go().is_ok() {
        programs.push(("Go", run_step("building the Go module", || go::place(workspace))?));
    }
    if programs.is_empty() {
        return Ok(());
    }
    say("");
    row("", &KEYS.map(|(heading, _)| heading.to_owned()));
    compare(&KAFKA_PYTHON, wanted, programs)
}

/// Prints a client's partitions, and those of each program of `tests/place/`. Fails if they differ.
fn compare(
    client: &Client,
    wanted: &[String],
    programs: impl IntoIterator<Item = (&'static str, Command)>,
) -> Result {
    let name = client.name;
    row(&format!("the real {name}"), wanted);
    for (language, mut program) in programs {
        let questions = KEYS.map(|(_, key)| format!("{name}\t{PARTITIONS}\t{}\n", hex(key)));
        let answers = capture_stdout_with_input(&mut program, questions.concat())?;
        let answers: Vec<String> = answers.lines().map(str::to_owned).collect();
        row(&format!("  copartition in {language}"), &answers);
        if answers != wanted {
            return Err(format!("the partitions in {language} differ from those of {name}"));
        }
    }
    say("");
    Ok(())
}

fn ask_client(workspace: &Workspace, client: &Client) -> Result<Vec<String>> {
    let directory = format!("tools/demo-{}", client.name);
    let pinned = ClientList::read(workspace)?.pip_requirement(client.name)?;
    let requirements = Requirements::default().with([pinned]).wheels_only();
    let python =
        virtualenv::create(workspace, &directory, &tools::find_default_python()?, &requirements)?;
    let questions =
        KEYS.map(|(_, key)| format!("{{\"key\":\"{}\",\"partitions\":{PARTITIONS}}}\n", hex(key)));
    let mut program = workspace.command(python);
    program.arg(workspace.path("tests/oracle/python").join(client.program));
    let answers = capture_stdout_with_input(program.arg(client.default), questions.concat())?;
    let placed = answers.lines().map(|line| {
        let answer: Value = serde_json::from_str(line).map_err(|why| format!("{why}: {line}"))?;
        Ok(answer["placement"].to_string())
    });
    placed.collect()
}

/// Prints a line of the table. Each cell is as wide as its heading.
fn row(name: &str, cells: &[String]) {
    let widths = KEYS.map(|(heading, _)| heading.chars().count());
    let cells = cells.iter().zip(widths).map(|(cell, width)| format!("  {cell:>width$}"));
    say(&format!("{name:24}{}", cells.collect::<String>()));
}

/// Prints a line. If this fails, the reader is gone, as with `| head`.
fn say(text: &str) {
    if writeln!(std::io::stdout(), "{text}").is_err() {
        std::process::exit(0);
    }
}

fn hex(key: &[u8]) -> String {
    key.iter().map(|byte| format!("{byte:02x}")).collect()
}
