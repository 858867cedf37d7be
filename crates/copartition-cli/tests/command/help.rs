//! Runs the examples in each command's `--help`, and checks that they print what the help shows.
//! The examples that need a broker are not run.
//!
//! With `SNAPSHOTS=overwrite`, the actual output is written into the command's source file.

use crate::{Case, assert_cases, command_names, repo_path, stdout_of, transcript};

/// The commands whose examples need the `man` program or a broker.
const NOT_SELF_CONTAINED: [&str; 4] = ["man", "find", "scan", "watch"];

#[test]
#[cfg_attr(windows, ignore = "needs bash")]
fn every_help_example_prints_what_it_shows() {
    let mut commands = command_names();
    commands.retain(|command| !NOT_SELF_CONTAINED.contains(&command.as_str()));
    assert_cases(31, commands.iter().flat_map(|command| run_examples(command)));
}

#[test]
#[ignore = "needs man"]
fn the_manual_page_in_the_help_is_shown_by_man() {
    assert_cases(1, run_examples("man"));
}

/// Runs each example in a command's help with bash. An example is a line that starts with `$ `,
/// followed by its expected output.
fn run_examples(command: &str) -> Vec<Case> {
    let help = stdout_of(&[command, "--help"]);
    let (_, section) =
        help.split_once("Examples:\n").unwrap_or_else(|| panic!("{command} has no examples"));
    let lines = section.lines().map(|line| line.strip_prefix("  ").unwrap_or(line));
    let examples = lines.collect::<Vec<_>>().join("\n");

    let run_example = |example: &str| {
        let (script, expected) = example.split_once('\n').unwrap_or((example, ""));
        let output = transcript::run_bash(script, &repo_path(""));
        let stdout = String::from_utf8(output.stdout).unwrap();
        let (expected, actual) = (expected.trim_end(), stdout.trim_end());
        let expected = if overwrite_example(script, expected, actual) { actual } else { expected };
        Case { name: script.into(), expected: expected.to_owned(), actual: actual.into() }
    };
    examples.split("$ ").skip(1).map(run_example).collect()
}

/// With `SNAPSHOTS=overwrite`, replaces an example's `old` output in its source file with `new`.
/// Returns whether a file was changed.
fn overwrite_example(script: &str, old: &str, new: &str) -> bool {
    if old == new || !std::env::var("SNAPSHOTS").is_ok_and(|action| action == "overwrite") {
        return false;
    }
    // In the source, every line of output that is not empty is indented by two spaces.
    let [old, new] = [old, new].map(|output| {
        let lines = output.lines().map(|line| format!("\n{}", format!("  {line}").trim_end()));
        format!("$ {script}{}", lines.collect::<String>())
    });
    std::fs::read_dir(repo_path("crates/copartition-cli/src")).unwrap().any(|entry| {
        let path = entry.unwrap().path();
        let source = std::fs::read_to_string(&path).unwrap_or_default();
        source.contains(&old) && std::fs::write(path, source.replacen(&old, &new, 1)).is_ok()
    })
}
