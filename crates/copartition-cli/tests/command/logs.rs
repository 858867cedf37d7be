//! Checks the verdicts for logs whose lines end with the key, where a key with a space may be a real
//! key or may include a message.

use std::process::Output;

use crate::ordinary_input::orders;
use crate::{copartition, scratch_dir, transcript};

/// Line formats with different separators between their fields.
const LAYOUTS: [&str; 3] = [
    "INFO Received: partition=PART, key=KEY",
    "partition=PART offset=7 key=KEY",
    "orders-PART@7 KEY",
];
const COMMANDS: [&str; 4] = ["verify", "identify", "split-keys", "compare ORDERS"];
const DOUBT_NOTE: &str = "records that may be truncated or have different columns";

// With 12 partitions, kafka-python puts user-7 on 8, Hong Kong on 9 and New York on 4.
const ERROR_LINE: (&str, u32) = ("user-7: timeout", 8);
const RIGHT_CITY: (&str, u32) = ("New York", 4);
const MISPLACED_CITY: (&str, u32) = ("Hong Kong", 1);
const MISPLACED_USER: (&str, u32) = ("user-7", 1);

/// Returns the log of a healthy topic with 40 records, between the lines `before` and `after`.
fn log(layout: &str, before: &[(&str, u32)], after: &[(&str, u32)]) -> String {
    let lines = |records: &[(&str, u32)]| -> String {
        let line = |(key, partition): &(&str, u32)| {
            layout.replace("PART", &partition.to_string()).replace("KEY", key) + "\n"
        };
        records.iter().map(line).collect()
    };
    lines(before) + &orders(layout) + &lines(after)
}

/// Runs a command on `input`. `ORDERS` stands for a dump of the healthy topic.
fn run(command: &str, flags: &[&str], input: &str) -> Output {
    let command = command.replace("ORDERS", "examples/data/orders.ndjson");
    let arguments: Vec<&str> = command.split(' ').chain(["-", "-n", "12"]).collect();
    transcript::run(copartition(&arguments).args(flags), input)
}

#[track_caller]
fn assert_result(output: &Output, exit_status: i32, phrases: &[&str]) {
    let text = transcript::format(output).split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(output.status.code(), Some(exit_status), "{text}");
    for phrase in phrases {
        assert!(text.contains(phrase), "{phrase:?} is not in {text}");
    }
}

#[test]
fn a_fault_stands_if_a_key_without_a_space_is_misplaced_too() {
    for layout in LAYOUTS {
        for first in [RIGHT_CITY, ("user-7", 8)] {
            let input = log(layout, &[first], &[MISPLACED_CITY, MISPLACED_USER]);
            assert_result(&run("verify", &[], &input), 1, &["2 of 43 records", DOUBT_NOTE]);
            for command in COMMANDS {
                assert_result(&run(command, &[], &input), 1, &[]);
            }
        }
    }
}

#[test]
fn an_error_line_in_a_healthy_log_is_named_wherever_it_is() {
    for layout in LAYOUTS {
        for (input, location, count) in [
            (log(layout, &[ERROR_LINE], &[]), "stdin:1: ", "the only one in doubt"),
            (log(layout, &[], &[RIGHT_CITY, ERROR_LINE, ERROR_LINE]), "stdin:42: ", "(2 are in"),
        ] {
            for command in COMMANDS {
                let phrases = [location, "\"user-7: timeout\"", "may include a message", count];
                assert_result(&run(command, &[], &input), 2, &phrases);
            }
        }
    }
}

#[test]
fn a_message_without_a_space_is_found_by_the_separator_of_the_fields() {
    let line = [("user-7,error=timeout", 8)];
    let layout = "partition=PART,offset=7,key=KEY";
    for input in [log(layout, &line, &[]), log(layout, &[], &line)] {
        assert_result(&run("verify", &[], &input), 2, &["may include a message"]);
    }
}

#[test]
fn the_printed_format_confirms_a_misplaced_key_with_a_space() {
    for layout in LAYOUTS {
        let input = log(layout, &[], &[MISPLACED_CITY]);
        let error = String::from_utf8(run("verify", &[], &input).stderr).unwrap();
        let (_, quoted_format) = error.rsplit_once("add: --line-format ").unwrap();
        let flags = ["--line-format", quoted_format.trim().trim_matches('\'')];
        assert_result(&run("verify", &flags, &input), 1, &["1 of 41 records"]);

        let redacted = transcript::format(&run("verify", &["--redact"], &input));
        assert!(redacted.contains("may include a message") && !redacted.contains("Kong"));
    }
}

#[test]
fn error_lines_cannot_exceed_the_limit_of_mismatches() {
    let input = log(LAYOUTS[0], &[], &[MISPLACED_USER, ERROR_LINE]);
    for (limit, exit_status) in [("0", 1), ("1", 2), ("2", 0)] {
        assert_result(&run("verify", &["--max-mismatch", limit], &input), exit_status, &[]);
    }
}

#[test]
fn the_named_partitioner_decides_which_lines_are_misplaced() {
    let flags = ["-P", "java+before=:"];
    for layout in LAYOUTS {
        let with_suffix = |suffix: &str| orders(&layout.replace("KEY", &format!("KEY{suffix}")));
        let healthy = orders(layout) + &with_suffix(":admin") + &with_suffix(":Grace Smith");
        assert_result(&run("verify", &flags, &healthy), 0, &["all 120 records"]);

        let error_line = layout.replace("PART", "8").replace("KEY", "user-7 (attempt 3)");
        let input = format!("{healthy}{error_line}\n");
        assert_result(&run("verify", &flags, &input), 2, &["stdin:121: "]);
    }
}

#[test]
fn identify_names_no_part_of_the_key_that_only_doubtful_lines_show() {
    let layout = LAYOUTS[0];
    let with_suffix = |suffix: &str| orders(&format!("{layout}{suffix}"));
    let ambiguous = orders(layout) + &with_suffix(": timeout");
    assert_result(&run("identify", &[], &ambiguous), 2, &["may include a message"]);
    assert_result(&run("split-keys", &[], &ambiguous), 0, &[]);
    assert_result(&run("compare ORDERS", &[], &ambiguous), 0, &[]);
    for command in ["compare examples/data/payments.ndjson", "plan --to 24"] {
        assert_result(&run(command, &[], &ambiguous), 2, &["stdin:41: "]);
    }

    let by_tenant = ambiguous + &with_suffix(":admin");
    assert_result(&run("identify", &[], &by_tenant), 0, &["matches 'java+before=:'"]);
}

/// The commands that name the partitioner of a topic with split keys.
const NAMING_COMMANDS: [&str; 5] =
    ["verify", "identify", "split-keys", "compare ORDERS", "plan --to 24"];

/// Returns the log of a faulty topic, in which each key is also logged with each of `suffixes`.
fn faulty_log(layout: &str, suffixes: &[&str]) -> String {
    let more_lines = suffixes.iter().map(|suffix| orders(&format!("{layout}{suffix}")));
    log(layout, &[], &[MISPLACED_USER]) + &more_lines.collect::<String>()
}

#[test]
fn error_lines_in_a_faulty_log_invent_no_partitioner() {
    // `--line-format` applies to all inputs, so `compare` then needs a second log.
    let other_log = scratch_dir("invented_partitioner").join("orders.log");
    for layout in LAYOUTS {
        std::fs::write(&other_log, orders(layout)).unwrap();
        let input = faulty_log(layout, &["", "", ": timeout"]);
        for command in NAMING_COMMANDS {
            let output = run(command, &[], &input);
            assert_result(&output, 2, &["stdin:122: ", "all such lines (37 are in doubt)"]);

            // Both remedies of the error lead to a result.
            let error = String::from_utf8(output.stderr).unwrap();
            let (_, quoted_format) = error.rsplit_once("add: --line-format ").unwrap();
            let mut flags = vec!["--line-format", quoted_format.trim().trim_matches('\'')];
            if command == "compare ORDERS" {
                flags.push(other_log.to_str().unwrap());
            }
            let confirmed = run(command.trim_end_matches(" ORDERS"), &flags, &input);
            let confirmed = transcript::format(&confirmed);
            assert!(confirmed.contains("+before=:"), "{command}: {confirmed}");

            let cleaned = run(command, &[], &faulty_log(layout, &["", ""]));
            assert!(matches!(cleaned.status.code(), Some(0 | 1)), "{command}");
            assert!(!transcript::format(&cleaned).contains("+before"), "{command}");
        }
    }
}

#[test]
fn a_pass_within_the_limit_stands_and_names_no_invented_partitioner() {
    let input = faulty_log(LAYOUTS[0], &["", "", ": timeout"]);
    assert_result(&run("verify", &["--max-mismatch", "37"], &input), 2, &["stdin:122: "]);
    for format in ["table", "json"] {
        let flags = ["--max-mismatch", "38", "--details", "--format", format];
        let output = run("verify", &flags, &input);
        assert_result(&output, 0, &[]);
        assert!(!transcript::format(&output).contains("+before"));
    }
}

#[test]
fn a_part_of_the_key_is_named_if_other_lines_show_it() {
    let input = faulty_log(LAYOUTS[0], &["", "", "", "", ": timeout", ":admin"]);
    for command in NAMING_COMMANDS {
        let output = run(command, &[], &input);
        assert!(matches!(output.status.code(), Some(0 | 1)), "{command}");
        assert!(transcript::format(&output).contains("+before=:"), "{command}");
    }
}

#[test]
fn a_partitioner_that_the_user_names_needs_no_other_lines() {
    let mut input = faulty_log(LAYOUTS[0], &["", "", ": timeout"]);
    input += "INFO Received: partition=1, key=Hong Kong\n";
    assert_result(&run("verify", &["-P", "java+before=:"], &input), 1, &["2 of 162 records"]);
    for partitioner in ["java", "java+before=:"] {
        assert_result(&run("plan --to 24", &["-P", partitioner], &input), 0, &["keys move"]);
    }
}

#[test]
fn plan_checks_the_other_lines_even_if_the_keys_exceed_their_memory() {
    let flags = ["--key-memory", "1KiB"];
    let ambiguous = faulty_log(LAYOUTS[0], &["", "", ": timeout"]);
    assert_result(&run("plan --to 24", &flags, &ambiguous), 2, &["stdin:122: "]);
    let by_tenant = faulty_log(LAYOUTS[0], &["", "", "", "", ":admin", ": timeout"]);
    assert_result(&run("plan --to 24", &flags, &by_tenant), 0, &["java+before=:"]);
}

#[test]
fn split_keys_does_not_pass_if_an_error_line_may_hide_a_split_key() {
    // The first key is misplaced but not split. Without its message, the second one is split.
    let input = log(LAYOUTS[0], &[], &[("user-700", 1), ("user-7: timeout", 2)]);
    assert_result(&run("verify", &[], &input), 1, &["2 of 42 records"]);
    assert_result(&run("split-keys", &[], &input), 2, &["stdin:42: "]);
}

#[test]
fn the_misplaced_key_can_be_in_another_file() {
    let file = scratch_dir("misplaced_key_in_another_log").join("older.log");
    std::fs::write(&file, log(LAYOUTS[0], &[], &[MISPLACED_CITY])).unwrap();
    let other_file = [file.to_str().unwrap()];
    for command in ["verify", "identify", "split-keys"] {
        let faulty = log(LAYOUTS[0], &[], &[MISPLACED_USER]);
        assert_result(&run(command, &other_file, &faulty), 1, &[]);
        let healthy = log(LAYOUTS[0], &[], &[]);
        assert_result(&run(command, &other_file, &healthy), 2, &["older.log:41: "]);
    }
}
