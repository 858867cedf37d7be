//! Starts the clients' programs, and exchanges lines with them.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde::Deserialize;

use crate::client_list::Client;
use crate::{Result, vectors};

/// Every program that was built.
#[derive(Deserialize)]
pub(crate) struct Programs {
    programs: Vec<OfClient>,
}

#[derive(Deserialize)]
struct OfClient {
    package: String,
    version: String,
    program: String,
    start: Program,
}

/// How a program is started.
#[derive(Deserialize)]
pub(crate) struct Program {
    command: Vec<String>,
    folder: PathBuf,
    environment: BTreeMap<String, String>,
}

impl Programs {
    pub(crate) fn read(path: &str) -> Result<Self> {
        serde_json::from_str(&vectors::read(path)?).map_err(|why| format!("{path}: {why}"))
    }

    /// Finds a client's program; `None` when it was not built, since others were asked for.
    pub(crate) fn of(&self, client: &Client, program: &str) -> Option<&Program> {
        let names = (&client.package, &client.version, program);
        let found = |built: &&OfClient| (&built.package, &built.version, &*built.program) == names;
        self.programs.iter().find(found).map(|built| &built.start)
    }
}

impl Program {
    /// Runs the program with these lines on stdin; returns as many from its stdout.
    pub(crate) fn ask(&self, arguments: &[&str], lines: &[String]) -> Result<Vec<String>> {
        let name = || [&self.command.join(" "), " ", &arguments.join(" ")].concat();
        let failed = |why: std::io::Error| format!("{}: {why}", name());
        let mut child = Command::new(&self.command[0])
            .args(&self.command[1..])
            .args(arguments)
            .current_dir(&self.folder)
            .envs(&self.environment)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(failed)?;
        let (stdin, input) = (child.stdin.take(), lines.concat());
        // Written in another thread: otherwise a program that answers line by line would block.
        let writer = std::thread::spawn(move || stdin.map(|mut to| to.write_all(input.as_bytes())));
        let output = child.wait_with_output().map_err(failed)?;
        if !output.status.success() {
            return Err(format!("{}: {}", name(), output.status));
        }
        if !matches!(writer.join(), Ok(None | Some(Ok(())))) {
            return Err(format!("{} did not read its input", name()));
        }
        let text = String::from_utf8(output.stdout).map_err(|why| format!("{}: {why}", name()))?;
        let answers: Vec<String> = text.lines().map(str::to_owned).collect();
        match (lines.len(), answers.len()) {
            (wanted, got) if wanted == got => Ok(answers),
            (wanted, got) => Err(format!("{}: {wanted} answers wanted, got {got}", name())),
        }
    }
}
