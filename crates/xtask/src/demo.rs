//! The demo: one key, and the same partition from every language.

use std::io::Write;
use std::process::Command;

use serde_json::Value;

use crate::steps::step;
use crate::suites::Host;
use crate::workspace::{Result, Workspace, output, pipe};
use crate::{cli, go, java, python, tools};

/// The keys of the table: a heading for neighboring keys, the key, and the partition count.
const KEYS: [(&str, &[u8], u32); 13] = [
    ("user-1 to user-6", b"user-1", 6),
    ("", b"user-2", 6),
    ("", b"user-3", 6),
    ("", b"user-4", 6),
    ("", b"user-5", 6),
    ("", b"user-6", 6),
    ("kunci-1..3", b"kunci-1", 3),
    ("", b"kunci-2", 3),
    ("", b"kunci-3", 3),
    ("sku-1042", b"sku-1042", 8),
    ("caf\u{e9}", "caf\u{e9}".as_bytes(), 12),
    ("empty", b"", 12),
    ("long 42", &[0, 0, 0, 0, 0, 0, 0, 42], 12),
];

/// Shows some answers of the command, and then the partitions of the same keys in each language,
/// next to those of a real client. Fails if any answer differs.
pub fn run(workspace: &Workspace) -> Result {
    tools::all_of(&[tools::any_python, tools::node, tools::cc])?;
    step("the command, for text files", || cli::stage_quickly(workspace))?;
    show(
        "How does every client place the key user-3?",
        workspace,
        &["explain", "user-3", "-n", "6"],
    )?;
    show(
        "How do real flights spread over 12 partitions, keyed by their airport?",
        workspace,
        &SPREAD,
    )?;
    say("The same keys from every language, and from the real kafka-python\n")?;
    headings()?;
    row("partitions", &KEYS.map(|(.., n)| n.to_string()))?;
    let mut answers = vec![row_of("the command", placed(workspace, Host::Bin)?)?];
    // Packages are downloaded while others are compiled.
    std::thread::scope(|scope| {
        let prepared = scope.spawn(|| python::prepare(workspace));
        for (host, name) in [(Host::C, "C"), (Host::Node, "Node.js")] {
            step(host.what(), || host.stage(workspace))?;
            answers.push(row_of(name, placed(workspace, host)?)?);
        }
        step("packages for Python", || prepared.join().map_err(|_| "a thread panicked")?)
    })?;
    let wanted = row_of("kafka-python", from_kafka_python(workspace)?)?;
    step(Host::Venv.what(), || Host::Venv.stage(workspace))?;
    answers.push(row_of("Python", placed(workspace, Host::Venv)?)?);
    // Java and Go are not among the tools that the demo needs.
    if tools::go_compiler().is_ok() {
        answers.push(row_of("Go", asked(step("the Go module", || go::place(workspace))?)?)?);
    }
    if tools::java().is_ok() {
        answers.push(row_of("Java", asked(step("the jar", || java::place(workspace))?)?)?);
    }
    if answers.iter().any(|answers| *answers != wanted) {
        return Err("not every answer is kafka-python's".into());
    }
    say("\nThese were unoptimized builds. To install copartition, see docs/install.md")
}

/// Prints a language's answers, and returns them.
fn row_of(name: &str, answers: Vec<String>) -> Result<Vec<String>> {
    row(name, &answers).map(|()| answers)
}

const SPREAD: [&str; 8] = [
    "spread",
    "examples/data/flights.csv",
    "--key-field",
    "origin",
    "--weight-field",
    "count",
    "-n",
    "12",
];

fn show(question: &str, workspace: &Workspace, arguments: &[&str]) -> Result {
    let command = workspace.stage("bin/copartition");
    let answer = output(workspace.command(command).args(arguments))?;
    say(&format!("\n{question}\n$ copartition {}\n\n{answer}", arguments.join(" ")))
}

/// The first line of the table: each heading above its keys.
fn headings() -> Result {
    let mut line = format!("{:12}", "key");
    for (i, (heading, ..)) in
        KEYS.iter().enumerate().filter(|(_, (heading, ..))| !heading.is_empty())
    {
        let of_heading = 1 + KEYS[i + 1..].iter().take_while(|(next, ..)| next.is_empty()).count();
        let cells = width(i) + 4 * (of_heading - 1);
        line += &format!("{heading:>cells$}");
    }
    say(&line)
}

/// A line of the table.
fn row(name: &str, cells: &[String]) -> Result {
    let cells = cells.iter().enumerate().map(|(i, cell)| format!("{cell:>0$}", width(i)));
    say(&format!("{name:12}{}", cells.collect::<String>()))
}

/// The width of a cell: it has room for its heading.
fn width(i: usize) -> usize {
    let is_alone = KEYS.get(i + 1).is_none_or(|(next, ..)| !next.is_empty());
    match KEYS[i].0 {
        heading if is_alone && !heading.is_empty() => heading.chars().count() + 2,
        _ => 4,
    }
}

/// Prints a line. If this fails, the reader is gone, as with `| head`.
fn say(text: &str) -> Result {
    if writeln!(std::io::stdout(), "{text}").is_err() {
        std::process::exit(0);
    }
    Ok(())
}

/// The answers of a staged language.
fn placed(workspace: &Workspace, host: Host) -> Result<Vec<String>> {
    if host == Host::Bin {
        let place = |(_, key, n): &(_, &[u8], u32)| {
            let arguments = ["where", "--key-format", "hex", "-n", &n.to_string(), "--", &hex(key)];
            let answer =
                output(workspace.command(workspace.stage("bin/copartition")).args(arguments));
            answer.map(|answer| answer.trim().to_owned())
        };
        return KEYS.iter().map(place).collect();
    }
    asked(program(workspace, host))
}

/// The answers of a program of `tests/place/`.
fn asked(mut program: Command) -> Result<Vec<String>> {
    let questions = KEYS.map(|(_, key, n)| format!("java\t{n}\t{}\n", hex(key))).concat();
    let answers = pipe(&mut program, questions)?;
    Ok(answers.lines().map(str::to_owned).collect())
}

/// The program that places keys with the staged package. Its protocol is in `tests/README.md`.
fn program(workspace: &Workspace, host: Host) -> Command {
    match host {
        Host::Venv => {
            let mut python = workspace.command(workspace.stage("venv/bin/python"));
            python.arg(workspace.path("tests/place/place.py"));
            python
        }
        Host::Node => {
            let mut node = workspace.command("node");
            node.arg(workspace.path("tests/place/place.mjs")).current_dir(workspace.stage("node"));
            node
        }
        Host::Bin | Host::BinWithTopics | Host::C => {
            workspace.command(workspace.target("place/place_c"))
        }
    }
}

/// The real client's answers.
fn from_kafka_python(workspace: &Workspace) -> Result<Vec<String>> {
    let questions =
        KEYS.map(|(_, key, n)| format!("{{\"key\":\"{}\",\"partitions\":{n}}}\n", hex(key)));
    let mut program = workspace.command(workspace.stage("venv/bin/python"));
    program.arg(workspace.path("tests/oracle/python/ask_kafka_python.py"));
    let answers = pipe(program.arg("DefaultPartitioner"), questions.concat())?;
    let placed = answers.lines().map(|line| {
        let answer: Value = serde_json::from_str(line).map_err(|why| format!("{why}: {line}"))?;
        Ok(answer["placement"].to_string())
    });
    placed.collect()
}

fn hex(key: &[u8]) -> String {
    key.iter().map(|byte| format!("{byte:02x}")).collect()
}
