//! A user's text stays text: in a spreadsheet, in a terminal and in a shell.

#![cfg(unix)]

use std::error::Error;
use std::path::Path;
use std::process::Command;

use copartition_analysis::key_hex;

type Result<T = ()> = std::result::Result<T, Box<dyn Error>>;

/// Runs a script that has the text in `$TEXT`, in a folder of its own. Returns what it prints.
fn bash(test: &str, script: &str, text: &str) -> Result<String> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("text").join(test);
    std::fs::create_dir_all(&folder)?;
    let script = format!("copartition() {{ \"$PROGRAM\" \"$@\"; }}\n{script}");
    let mut bash = Command::new("bash");
    bash.args(["-c", &script]).current_dir(folder);
    bash.env("PROGRAM", env!("CARGO_BIN_EXE_copartition")).env("TEXT", text);
    bash.env("FIELDS", "--key-field key --partition-field partition");
    Ok(String::from_utf8(bash.output()?.stdout)?)
}

#[test]
fn csv_guards_a_formula_and_keeps_its_bytes() -> Result {
    let files = r#"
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
    let texts = [
        ("=1+1", "'=1+1"),
        ("@SUM(1,2)", "'@SUM(1,2)"),
        ("+1+1", "'+1+1"),
        ("-1+1", "'-1+1"),
        (" =1", "' =1"),
        ("a;=1", "a;'=1"),
        ("-42", "-42"),
    ];
    for (command, (text, shown)) in commands.iter().flat_map(|it| texts.map(|text| (it, text))) {
        let printed = bash("csv", &format!("{files}\ncsv {command}"), text)?;
        let row = csv::Reader::from_reader(printed.as_bytes()).into_records().next();
        let row = row.ok_or_else(|| format!("{command} printed no row for {text}"))??;
        let has = |cell: &str| row.iter().any(|it| it == cell);
        assert!(has(shown) && has(&key_hex(text.as_bytes())), "{command}: {printed}");
        assert_eq!(has(text), text == shown, "{command}: {printed}");
    }
    Ok(())
}

#[test]
fn the_next_command_has_no_raw_escape_and_names_the_same_file() -> Result {
    let script = r#"
        printf '{"key":"a","partition":%s}\n' 0 1 > "$TEXT"
        copartition split-keys $FIELDS "$TEXT" -n 6 --input ndjson"#;
    for name in ["a\x1b[31m1", "it's\n\\!", "a\u{202e}é", "my $(file)", "it's \"é\"!"] {
        let printed = bash("next", script, name)?;
        assert!(!printed.contains(['\x1b', '\u{202e}']), "{printed:?}");
        let next = printed.lines().rfind(|line| line.trim_start().starts_with("copartition "));
        let words = bash("next", &format!("printf '<%s>' {}", next.ok_or("no next line")?), "")?;
        assert!(words.contains(&format!("<{name}>")), "{words:?}");
    }
    Ok(())
}

#[test]
fn the_action_splits_its_arguments_at_spaces_outside_quotes_and_runs_none() -> Result {
    let (_, step) = include_str!("../../../../action.yml").rsplit_once("run: |").ok_or("no run")?;
    let (step, _) = step.split_once("shell: bash").ok_or("no shell")?;
    let script = format!(
        "touch a.csv 'b c.csv'; RUNNER_TEMP=.
         ./copartition/bin/copartition() {{ printf '<%s>' \"${{@:2}}\"; return 3; }}
         trap 'printf $?' EXIT; set -eo pipefail; ARGUMENTS=$TEXT {step}"
    );
    for (arguments, words) in [
        (r#""my file.ndjson" -n 12"#, "<my file.ndjson><-n><12>3"),
        (" -X a='b \"c'\n--null-token ''\n", "<-X><a=b \"c><--null-token><>3"),
        ("*.csv '*.csv'", "<a.csv><b c.csv><*.csv>3"),
        (r#"$(id) "`id`" ; é\b $TEXT"#, r"<$(id)><`id`><;><é\b><$TEXT>3"),
        ("a.csv \\\n  -n 12\\\n  -P ja\\\nva \\\n", "<a.csv><-n><12><-P><java>3"),
        // YAML turns the line ends into spaces, unless the text starts with `|`.
        (r"a.csv \ -n 12 --null-token \ 'a \ b'", r"<a.csv><-n><12><--null-token><\><a \ b>3"),
        ("it's -n 12", "2"),
    ] {
        assert_eq!(bash("action", &script, arguments)?, words);
    }
    Ok(())
}
