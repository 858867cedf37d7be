//! Tests the command: the answers of real clients, its own help, and its limits.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test must stop if it cannot read its cases"
)]

mod analysis;
mod batches;
mod completions;
mod corpus;
mod help;
mod manual;
#[cfg(target_os = "linux")]
mod memory;
mod pages;
mod pipes;
#[path = "../../../copartition-analysis/tests/scale.rs"]
mod scale;
mod secrets;
mod text;
mod transcript;
mod vectors;

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;
use snapbox::report::Palette;
use snapbox::{Assert, IntoData};

/// The command with these arguments, started in the checkout.
fn copartition(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_copartition"));
    command.args(arguments).current_dir(checkout(""));
    command
}

/// What the command prints.
fn printed(arguments: &[&str]) -> String {
    String::from_utf8(transcript::run(&mut copartition(arguments), "").stdout).unwrap()
}

/// The names of the commands, as the help lists them.
fn commands() -> Vec<String> {
    let help = printed(&["--help"]);
    let listed = help.lines().filter_map(|line| line.strip_prefix("  "));
    let listed = listed.filter(|line| line.starts_with(char::is_lowercase));
    let names = listed.map(|line| line.split_whitespace().next().unwrap());
    let commands: Vec<String> = names.map(Into::into).collect();
    assert!(commands.len() >= 18, "18 commands wanted in the help, got {commands:?}");
    commands
}

/// A path inside the checkout.
fn checkout(inside: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(inside)
}

/// An empty folder for what a test writes.
fn scratch(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

fn json(file: &Path) -> Value {
    serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap()
}

fn array(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Compares the expected with the real results, and fails with all differences.
///
/// Also fails with fewer cases than `least`: a test must not pass because a file is missing.
fn compare<Expected: IntoData>(
    least: usize,
    cases: impl IntoIterator<Item = (String, Expected, String)>,
) {
    let assert = Assert::new().action_env("SNAPSHOTS").palette(Palette::plain());
    let (mut count, mut wrong) = (0, Vec::new());
    for (name, expected, came) in cases {
        count += 1;
        let compared = assert.try_eq(Some(&name), came.into(), expected.into_data().raw());
        wrong.extend(compared.err().map(|difference| difference.to_string()));
    }
    assert!(wrong.is_empty(), "{} of {count} cases differ:\n{}", wrong.len(), wrong.join("\n"));
    assert!(count >= least, "{least} cases wanted, only {count} ran");
}
