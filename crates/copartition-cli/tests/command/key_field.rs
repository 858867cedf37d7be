//! Checks that the repair steps hash the record's key only if that is what was analyzed.

use crate::{copartition, scratch_dir, transcript};

const COMMANDS: [&str; 4] = ["identify", "verify", "split-keys", "plan --to-partitioner sarama"];

/// Returns each command's report, on one line, about a dump whose keys are all split. In `row`,
/// `ID` and `PART` stand for a number and a partition.
fn reports(header: &str, row: &str, key_field: &str) -> [String; 4] {
    let mut dump = String::from(header);
    for number in 0..600 {
        dump += &row
            .replace("ID", &(number / 10).to_string())
            .replace("PART", &(number % 12).to_string());
        dump.push('\n');
    }
    COMMANDS.map(|command| {
        let line = format!("{command} - -n 12 --details --key-field {key_field}");
        let arguments: Vec<&str> = line.split(' ').collect();
        let output = transcript::run(&mut copartition(&arguments), &dump);
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    })
}

#[test]
fn another_field_gets_no_command_that_hashes_the_key() {
    let kcat = r#"{"topic":"t","partition":PART,"offset":1,"key":"o","payload":"{\"c\":\"cID\"}"}"#;
    for (header, row, field) in [
        ("", kcat, "payload.c"),
        ("key,customer,partition\n", "o,cID,PART", "customer"),
        ("key,customer,partition\n", "o,cID,PART", "key --key-field customer"),
        ("", "Partition:PART\to\t{\"c\":\"cID\"}", "value.c"),
    ] {
        for report in reports(header, row, field) {
            assert!(report.contains("Make all producers set each record's partition"), "{report}");
            for command in ["copartition.copy", "-t NEW", "--like", "the misplaced ones"] {
                assert!(!report.contains(command), "{report}");
            }
        }
    }
}

#[test]
fn the_condition_is_stated_only_if_the_field_may_not_be_the_key() {
    for (field, is_stated) in [("customer", true), ("key", false), ("message_key", false)] {
        for report in reports(&format!("{field},partition\n"), "cID,PART", field) {
            assert!(report.contains("copartition.copy"), "{report}");
            assert_eq!(report.contains("Continue only if --key-field"), is_stated, "{report}");
        }
    }
}

#[test]
fn the_first_screen_and_the_json_settings_state_the_condition() {
    let dump = include_str!("../../../../examples/data/purchases.ndjson");
    for (field, is_stated) in [("customer", true), ("key", false)] {
        let dump = dump.replace("\"key\"", &format!("\"{field}\""));
        for command in ["identify", "verify"] {
            let [text, json] = ["table", "json"].map(|format| {
                let arguments =
                    [command, "-", "-n", "12", "--key-field", field, "--format", format];
                String::from_utf8(transcript::run(&mut copartition(&arguments), &dump).stdout)
                    .unwrap()
            });
            assert_eq!(text.contains("only if --key-field"), is_stated, "{text}");

            let document: serde_json::Value = serde_json::from_str(&json).unwrap();
            let settings = document["fixes"][0]["settings"].as_array().unwrap();
            assert!(settings[0]["condition"].to_string().contains("rd_kafka_topic_new"));
            for setting in settings {
                assert_eq!(setting["condition"].to_string().contains("--key-field"), is_stated);
            }
        }
    }
}

#[test]
fn compare_states_the_condition_beside_its_advice() {
    let directory = scratch_dir("compare-key-field");
    let [one, other] = [0, 1].map(|shift| {
        let rows: String =
            (0..60).map(|id| format!("o{id},c{id},{}\n", (id + shift) % 12)).collect();
        let file = directory.join(format!("{shift}.csv"));
        std::fs::write(&file, format!("key,customer,partition\n{rows}")).unwrap();
        file.to_str().unwrap().to_string()
    });
    for (field, is_stated) in [("customer", true), ("key", false)] {
        let arguments = ["compare", &one, &other, "-n", "12", "--key-field", field];
        let report = transcript::run(&mut copartition(&arguments), "").stdout;
        let report = String::from_utf8(report).unwrap();
        assert!(report.contains("not co-partitioned"), "{report}");
        assert_eq!(report.contains("a setting helps only if"), is_stated, "{report}");
    }
}

#[test]
fn the_last_step_of_a_plan_checks_a_dump_by_the_same_field() {
    let run = |line: &str, partition: u32| {
        let fields = r#""topic":"t","offset":1,"ts":1790000000000,"key":"o""#;
        let payload = r#""payload":"{\"c\":\"user-3\"}""#;
        let dump = format!("{{\"partition\":{partition},{fields},{payload}}}\n");
        let line = format!("{line} - --key-field payload.c");
        transcript::run(&mut copartition(&line.split(' ').collect::<Vec<_>>()), &dump)
    };
    let plan = String::from_utf8(run("plan -n 3 --to 6 --details", 2).stdout).unwrap();
    let plan = plan.split_whitespace().collect::<Vec<_>>().join(" ");
    let step = "run verify -P java --since TIME with the same --key-field, and with the dump's \
                --timestamp-field.";
    assert!(plan.contains(step), "{plan}");

    // Java puts `user-3` on partition 5 of 6, and on partition 2 of 3.
    let check = "verify -P java --since 2026-01-01T00:00:00Z --timestamp-field ts -n 6";
    assert_eq!([5, 2].map(|partition| run(check, partition).status.code()), [Some(0), Some(1)]);
}
