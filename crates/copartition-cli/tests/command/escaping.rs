//! Tests that a user's keys, file names and arguments are never executed: not as a formula by a
//! spreadsheet, as a control sequence by a terminal, or as a command by a shell.

#![cfg(unix)]

use std::error::Error;
use std::path::Path;

use copartition_analysis::key_hex;

type Result<T = ()> = std::result::Result<T, Box<dyn Error>>;

/// Runs a bash script in a directory that is named after `test`, and returns its stdout.
///
/// The script can call `copartition`. `$TEXT` holds `text`, and `$FIELDS` holds the flags that name
/// the fields `key` and `partition`.
fn run_bash(test: &str, script: &str, text: &str) -> Result<String> {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("escaping").join(test);
    std::fs::create_dir_all(&directory)?;
    let script = format!("copartition() {{ \"$PROGRAM\" \"$@\"; }}\n{script}");
    let mut bash = crate::transcript::isolated_command("bash");
    bash.args(["-c", &script]).current_dir(directory);
    bash.env("PROGRAM", env!("CARGO_BIN_EXE_copartition")).env("TEXT", text);
    bash.env("FIELDS", "--key-field key --partition-field partition");
    Ok(String::from_utf8(bash.output()?.stdout)?)
}

#[test]
fn csv_escapes_a_formula_and_keeps_its_bytes_in_hex() -> Result {
    // The text is used as a key in a file, and as a file's name.
    let setup = r#"
        printf '{"key":"%s","partition":%s}\n' "$TEXT" 0 "$TEXT" 1 > keys.ndjson
        printf '{"key":"user-3","partition":0}\n' > "./$TEXT"
        csv() { copartition "$1" --format csv "${@:2}"; }"#;
    let commands = [
        r#"where -n 6 -- "$TEXT""#,
        r#"key -n 6 -- "$TEXT""#,
        r#"group -- "$TEXT""#,
        r#"verify $FIELDS -n 6 --input ndjson -- "$TEXT""#,
        "place --key-field key -n 6 keys.ndjson",
        "split-keys $FIELDS -n 6 keys.ndjson",
        "verify $FIELDS -n 6 keys.ndjson",
    ];
    let texts_and_cells = [
        ("=1+1", "'=1+1"),
        ("@SUM(1,2)", "'@SUM(1,2)"),
        ("+1+1", "'+1+1"),
        ("-1+1", "'-1+1"),
        (" =1", "' =1"),
        ("a;=1", "a;'=1"),
        ("-42", "-42"),
    ];
    for command in commands {
        for (text, expected_cell) in texts_and_cells {
            let stdout = run_bash("csv", &format!("{setup}\ncsv {command}"), text)?;
            let row = csv::Reader::from_reader(stdout.as_bytes()).into_records().next();
            let row = row.ok_or_else(|| format!("{command} printed no row for {text}"))??;

            let has_cell = |wanted: &str| row.iter().any(|cell| cell == wanted);
            assert!(has_cell(expected_cell), "{command}: {stdout}");
            assert!(has_cell(&key_hex(text.as_bytes())), "{command}: {stdout}");
            // The raw text may appear only if it needs no escaping.
            assert_eq!(has_cell(text), text == expected_cell, "{command}: {stdout}");
        }
    }
    Ok(())
}

#[test]
fn suggested_command_has_no_control_characters_and_names_the_same_file() -> Result {
    let script = r#"
        printf '{"key":"a","partition":%s}\n' 0 1 > "$TEXT"
        copartition split-keys $FIELDS "$TEXT" -n 6 --input ndjson"#;
    for name in ["a\x1b[31m1", "it's\n\\!", "a\u{202e}é", "my $(file)", "it's \"é\"!"] {
        let stdout = run_bash("next", script, name)?;
        assert!(!stdout.contains(['\x1b', '\u{202e}']), "{stdout:?}");

        // bash parses the suggested command, and `printf` shows each word in angle brackets.
        let suggested = stdout.lines().rfind(|line| line.trim_start().starts_with("copartition "));
        let suggested = suggested.ok_or("the report suggests no command")?;
        let words = run_bash("next", &format!("printf '<%s>' {suggested}"), "")?;
        assert!(words.contains(&format!("<{name}>")), "{words:?}");
    }
    Ok(())
}

#[test]
fn github_action_splits_its_arguments_like_a_shell_but_executes_nothing() -> Result {
    // Take the script of the last step in `action.yml`.
    let (_, step) = include_str!("../../../../action.yml").rsplit_once("run: |").ok_or("no run")?;
    let (step, _) = step.split_once("shell: bash").ok_or("no shell")?;
    // A stub in place of the CLI prints its arguments in angle brackets, without the command's
    // name, and returns 3. The trap then prints the step's exit status.
    let script = format!(
        "touch a.csv 'b c.csv'; RUNNER_TEMP=.
         ./copartition/bin/copartition() {{ printf '<%s>' \"${{@:2}}\"; return 3; }}
         trap 'printf $?' EXIT; set -eo pipefail; ARGUMENTS=$TEXT {step}"
    );
    for (arguments, expected) in [
        (r#""my file.ndjson" -n 12"#, "<my file.ndjson><-n><12>3"),
        (" -X a='b \"c'\n--null-token ''\n", "<-X><a=b \"c><--null-token><>3"),
        ("*.csv '*.csv'", "<a.csv><b c.csv><*.csv>3"),
        (r#"$(id) "`id`" ; é\b $TEXT"#, r"<$(id)><`id`><;><é\b><$TEXT>3"),
        ("a.csv \\\n  -n 12\\\n  -P ja\\\nva \\\n", "<a.csv><-n><12><-P><java>3"),
        // YAML folds line endings into spaces, unless the value starts with `|`.
        (r"a.csv \ -n 12 --null-token \ 'a \ b'", r"<a.csv><-n><12><--null-token><\><a \ b>3"),
        ("it's -n 12", "2"),
    ] {
        assert_eq!(run_bash("action", &script, arguments)?, expected);
    }
    Ok(())
}
