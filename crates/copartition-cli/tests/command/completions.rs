//! Tests the scripts of `copartition completions` in their shells.

use std::process::Command;

use crate::{compare, printed, transcript};

/// A line, and the completions for its last word.
const OFFERED: [(&str, &str); 4] = [
    ("copartition spr", "spread"),
    ("copartition verify --max-m", "--max-mismatch"),
    ("copartition spread --format js", "json"),
    ("copartition k", "key keys-for"),
];

#[test]
#[cfg_attr(windows, ignore = "needs bash")]
fn bash_completes_commands_flags_and_values() {
    // Calls the function that was passed to `complete`, like Tab does.
    completes(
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
    // The completions without their descriptions.
    completes("fish", r"source; complete --do-complete $argv[1] | string split --fields 1 \t");
}

/// zsh only completes in a terminal: here it only reads the script.
#[test]
#[ignore = "needs zsh"]
fn zsh_can_read_its_script() {
    let done = transcript::run(Command::new("zsh").arg("-n"), &printed(&["completions", "zsh"]));
    assert_eq!(transcript::of(&done), "--- exit 0\n");
}

/// Runs a shell's script for each line, with the completions on its stdin.
fn completes(shell: &str, script: &str) {
    let completions = printed(&["completions", shell]);
    let cases = OFFERED.map(|(line, expected)| {
        let done = transcript::run(Command::new(shell).args(["-c", script, line]), &completions);
        let came = String::from_utf8(done.stdout).unwrap();
        let mut came: Vec<&str> = came.split_whitespace().collect();
        came.sort_unstable();
        (format!("{shell}: {line}"), expected, came.join(" "))
    });
    compare(4, cases);
}
