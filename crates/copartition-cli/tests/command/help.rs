//! Runs the examples in each command's `--help`.

use crate::{checkout, commands, compare, printed, transcript};

#[test]
#[cfg_attr(windows, ignore = "needs bash")]
fn every_example_of_the_help_prints_what_it_shows() {
    let commands = commands();
    // Their examples need a program and a broker.
    let commands = commands
        .iter()
        .filter(|command| !["man", "find", "scan", "watch"].contains(&command.as_str()));
    compare(31, commands.flat_map(|command| examples(command)));
}

#[test]
#[ignore = "needs man"]
fn the_manual_page_in_the_help_is_shown_by_man() {
    compare(1, examples("man"));
}

/// Runs the examples of a command with bash, and returns the expected and the real output of each.
fn examples(command: &str) -> Vec<(String, String, String)> {
    let help = printed(&[command, "--help"]);
    let (_, shown) = help.split_once("Examples:\n").unwrap_or_else(|| panic!("{command}: none"));
    let lines = shown.lines().map(|line| line.strip_prefix("  ").unwrap_or(line));
    let examples = lines.collect::<Vec<_>>().join("\n");
    let run = |example: &str| {
        let (script, expected) = example.split_once('\n').unwrap_or((example, ""));
        let came = String::from_utf8(transcript::bash(script, &checkout("")).stdout).unwrap();
        let (expected, came) = (expected.trim_end(), came.trim_end());
        let expected = if overwrite(script, expected, came) { came } else { expected };
        (script.to_owned(), expected.to_owned(), came.to_owned())
    };
    examples.split("$ ").skip(1).map(run).collect()
}

/// With `SNAPSHOTS=overwrite`, writes an example's new output into its source file. Returns whether it did.
fn overwrite(script: &str, old: &str, new: &str) -> bool {
    if old == new || !std::env::var("SNAPSHOTS").is_ok_and(|action| action == "overwrite") {
        return false;
    }
    let [old, new] = [old, new].map(|output| {
        let lines = output.lines().map(|line| format!("\n{}", format!("  {line}").trim_end()));
        format!("$ {script}{}", lines.collect::<String>())
    });
    std::fs::read_dir(checkout("crates/copartition-cli/src")).unwrap().any(|entry| {
        let path = entry.unwrap().path();
        let source = std::fs::read_to_string(&path).unwrap_or_default();
        source.contains(&old) && std::fs::write(path, source.replacen(&old, &new, 1)).is_ok()
    })
}
