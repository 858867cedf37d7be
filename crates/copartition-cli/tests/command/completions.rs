//! Tests the scripts of `copartition completions` in their shells.

use std::process::Command;

use crate::{Case, assert_cases, stdout_of, transcript};

/// Unfinished command lines, each with the completions that its last word must get.
const COMPLETIONS: [(&str, &str); 4] = [
    ("copartition spr", "spread"),
    ("copartition verify --max-m", "--max-mismatch"),
    ("copartition spread --format js", "json"),
    ("copartition k", "key keys-for"),
];

#[test]
#[cfg_attr(windows, ignore = "needs bash")]
fn bash_completes_commands_flags_and_values() {
    // The script calls the function that `complete -F` has registered, as the Tab key does.
    assert_completions(
        "bash",
        r#"
eval "$(cat)"
read -ra COMP_WORDS <<<"$0"
COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
[[ $(complete -p copartition) =~ -F\ ([^ ]+) ]]
"${BASH_REMATCH[1]}" copartition "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
printf '%s\n' "${COMPREPLY[@]}""#,
    );
}

#[test]
#[ignore = "needs fish"]
fn fish_completes_commands_flags_and_values() {
    // `string split` removes the description from each completion.
    assert_completions(
        "fish",
        r"source; complete --do-complete $argv[1] | string split --fields 1 \t",
    );
}

/// zsh completes only in a terminal, so this test checks only the script's syntax.
#[test]
#[ignore = "needs zsh"]
fn zsh_script_has_valid_syntax() {
    let script = stdout_of(&["completions", "zsh"]);
    let output = transcript::run(Command::new("zsh").arg("-n"), &script);
    assert_eq!(transcript::format(&output), "--- exit 0\n");
}

/// Checks each line of [`COMPLETIONS`] in `shell`. The `driver` script gets the completion script
/// on stdin and the line as its argument, and must print the completions.
fn assert_completions(shell: &str, driver: &str) {
    let completion_script = stdout_of(&["completions", shell]);
    let cases = COMPLETIONS.map(|(line, expected)| {
        let mut command = Command::new(shell);
        let output = transcript::run(command.args(["-c", driver, line]), &completion_script);
        let stdout = String::from_utf8(output.stdout).unwrap();
        let mut words: Vec<&str> = stdout.split_whitespace().collect();
        words.sort_unstable();
        Case { name: format!("{shell}: {line}"), expected, actual: words.join(" ") }
    });
    assert_cases(4, cases);
}
