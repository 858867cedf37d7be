//! Runs external commands. Most functions hide a command's output, and put it into the error if the
//! command fails.

use std::ffi::{OsStr, OsString};
use std::io::{self, Read, Write};
use std::iter::once;
use std::process::{Command, Stdio};

use serde_json::{Map, Value, json};

use crate::error::{Error, Result};

/// Runs a command to completion, and discards its output unless it fails.
pub fn run(command: &mut Command) -> Result {
    capture_output(command)?;
    Ok(())
}

/// Runs a command to completion, and lets it write to our own stdout and stderr.
pub fn run_visibly(command: &mut Command) -> Result {
    let status =
        command.status().map_err(|error| Error::with_context(format_command(command), error))?;
    if !status.success() {
        return Err(format!("{status}: {}", format_command(command)).into());
    }
    Ok(())
}

/// Runs `cargo test`, pytest or `node --test`, and returns how many tests passed.
///
/// A count of zero is an error, because it means that the runner did not find the tests.
pub fn run_tests(command: &mut Command) -> Result<usize> {
    let output = capture_output(command)?;
    count_passed_tests(&output).map_err(|error| Error::with_context(format_command(command), error))
}

/// Returns how many tests passed according to a test runner's output. A count of zero is an error.
pub fn count_passed_tests(output: &str) -> Result<usize> {
    match output.lines().filter_map(parse_passed_count).sum() {
        0 => Err(format!("no test ran\n{output}").into()),
        count => Ok(count),
    }
}

/// Parses the number of passed tests from a summary line: `test result: ok. 12 passed; ...` from
/// cargo, `12 passed in 3s` from pytest, or `ℹ pass 12` from Node.js.
fn parse_passed_count(line: &str) -> Option<usize> {
    let words: Vec<&str> = line.split([' ', ';', ',']).collect();
    let count = match words.iter().position(|word| *word == "passed") {
        Some(index) if index > 0 => words[index - 1],
        None if words.len() == 3 && words[1] == "pass" => words[2],
        _ => return None,
    };
    count.parse().ok()
}

/// Runs a command, and returns its stdout and stderr interleaved in the order of writing.
pub fn capture_output(command: &mut Command) -> Result<String> {
    let command_line = format_command(command);
    let with_context = |error: io::Error| Error::with_context(&command_line, error);

    let (mut reader, writer) = io::pipe().map_err(with_context)?;
    command.stdout(writer.try_clone().map_err(with_context)?).stderr(writer);
    let mut child = command.spawn().map_err(with_context)?;
    // Drop the write ends that `command` still owns, or `read_to_end` would never return.
    command.stdout(Stdio::null()).stderr(Stdio::null());

    let mut bytes = Vec::new();
    reader.read_to_end(&mut bytes).map_err(with_context)?;
    let status = child.wait().map_err(with_context)?;

    let output = String::from_utf8_lossy(&bytes).into_owned();
    if !status.success() {
        return Err(format!("{status}: {command_line}\n{output}").into());
    }
    Ok(output)
}

/// Runs a command with an empty stdin, and returns its stdout.
pub fn capture_stdout(command: &mut Command) -> Result<String> {
    capture_stdout_with_input(command, String::new())
}

/// Runs a command with `input` on its stdin, and returns its stdout.
pub fn capture_stdout_with_input(command: &mut Command, input: String) -> Result<String> {
    let command_line = format_command(command);
    let with_context = |error: io::Error| Error::with_context(&command_line, error);

    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().map_err(with_context)?;
    let stdin = child.stdin.take();
    // Write from another thread. A child that prints while it reads could otherwise fill its stdout
    // pipe, and both processes would block.
    let writer = std::thread::spawn(move || match stdin {
        Some(mut stdin) => stdin.write_all(input.as_bytes()),
        None => Ok(()),
    });
    let output = child.wait_with_output().map_err(with_context)?;

    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        return Err(format!("{}: {command_line}\n{stderr}", output.status).into());
    }
    if !matches!(writer.join(), Ok(Ok(()))) {
        return Err(format!("did not read its input: {command_line}").into());
    }
    String::from_utf8(output.stdout).map_err(|_| format!("not UTF-8: {command_line}").into())
}

/// Joins paths into the value of a search path, such as `PATH` or a Java class path.
pub fn join_search_path(paths: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Result<OsString> {
    std::env::join_paths(paths).map_err(|error| error.to_string().into())
}

/// Serializes a command's arguments, working directory and environment, so that the tests in
/// `tests/` can start the command themselves.
pub fn command_to_json(command: &Command) -> Value {
    let to_json = |text: &OsStr| Value::from(text.to_string_lossy());
    let arguments: Vec<Value> =
        once(command.get_program()).chain(command.get_args()).map(to_json).collect();

    let mut environment = Map::new();
    for (name, value) in command.get_envs() {
        // Variables that the command removes have no value, and are omitted.
        if let Some(value) = value {
            environment.insert(name.to_string_lossy().into_owned(), to_json(value));
        }
    }

    json!({
        "command": arguments,
        "folder": command.get_current_dir(),
        "environment": environment,
    })
}

/// Formats a command's program and arguments for an error message.
fn format_command(command: &Command) -> String {
    let words: Vec<_> =
        once(command.get_program()).chain(command.get_args()).map(OsStr::to_string_lossy).collect();
    words.join(" ")
}
