//! Checks that everyday exports, dumps and logs are not misread without a word.

use serde_json::Value;

use crate::{copartition, repo_path, transcript};

/// Returns a command's stdout and stderr, on one line.
fn run(command: &str, input: &str) -> String {
    let arguments: Vec<&str> = command.split(' ').collect();
    let output = transcript::run(&mut copartition(&arguments), input);
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_says(command: &str, input: &str, phrase: &str, is_expected: bool) {
    let output = run(command, input);
    assert_eq!(output.contains(phrase), is_expected, "{phrase:?} for {input:.200}\n{output}");
}

/// Returns 40 records that Java wrote to 12 partitions, with `KEY` and `PART` replaced in `line`.
pub(crate) fn orders(line: &str) -> String {
    let dump = std::fs::read_to_string(repo_path("examples/data/orders.ndjson")).unwrap();
    let format = |json| {
        let record: Value = serde_json::from_str(json).unwrap();
        let line = line.replace("KEY", record["key"].as_str().unwrap());
        line.replace("PART", &record["partition"].to_string()) + "\n"
    };
    dump.lines().map(format).collect()
}

#[test]
fn ids_that_became_floats_get_a_warning() {
    let table = "id,shop\n100000.0,a\n,b\n100977.0,c\n";
    for (command, input, is_warned) in [
        ("place - -n 6 --key-field id", table, true),
        ("spread - -n 6 --key-field id", table, true),
        ("plan - -n 6 --to 8 --key-field id", table, true),
        ("place - -n 6 --key-field id --key-field shop", table, true),
        ("place - -n 6 --key-field id", "{\"id\":\"7.0\"}\n", true),
        ("spread - -n 6 --input lines", "7.0\n\"\"\n8.0\n", true),
        ("place - -n 6 --key-field id --key-format utf8", table, false),
        ("place - -n 6 --key-field shop", table, false),
        ("place - -n 6 --key-field id", "id,shop\n1.0,a\n1.1,b\n2.0,c\n", false),
    ] {
        assert_says(command, input, "each of the first keys ends in .0", is_warned);
    }
    assert_says("place - -n 6 --key-field id", "id;shop\n7,0;a\n8,0;b\n", "ends in ,0", true);
}

#[test]
fn a_missing_id_does_not_hide_the_notation_of_the_others() {
    let table = format!("id,partition\n,3\n{}", orders("b'KEY',PART"));
    assert_says("identify - -n 12 --key-field id", &table, "matches java (murmur2) for all", true);
}

#[test]
fn a_number_is_a_time_in_a_field_that_is_named_like_one() {
    for (name, first, is_time) in [
        ("account", 1_200_000_000_u64, false),
        ("candidate", 1_764_460_800, false),
        ("user_id", 1_800_000_000_000_000_000, false),
        ("created_at", 1_764_460_800, true),
        ("orderDate", 1_064_460_800_000, true),
    ] {
        let rows: String = (0..500).map(|row| format!("{},x\n", first + row / 9)).collect();
        let table = format!("{name},page\n{rows}");
        assert_says(&format!("choose-key - --entity {name}"), &table, "a timestamp", is_time);
        let spread = format!("spread - -n 6 --details --key-field {name}");
        assert_says(&spread, &table, "are timestamps", is_time);
    }
}

#[test]
fn a_number_is_a_time_within_a_day_of_the_records() {
    for (hours, is_time) in [(-25, false), (-23, true), (23, true), (25, false)] {
        let record = |row: i64| {
            let key = 1_764_460_800 + row / 9;
            let fields = format!(r#""ts":{},"key":"{key}""#, (key + hours * 3600) * 1000);
            format!(r#"{{"topic":"t","partition":0,"offset":{row},{fields},"payload":"x"}}"#) + "\n"
        };
        let dump: String = (0..500).map(record).collect();
        assert_says("choose-key - --format json", &dump, "a timestamp", is_time);
        assert_says("spread - -n 6 --details", &dump, "are timestamps", is_time);
    }
}

#[test]
fn a_value_that_may_be_null_is_unknown_until_the_token_is_named() {
    for (header, flag) in [
        ("key,partition,timestamp,value\n", ""),
        (
            "key,partition,timestamp,value\n",
            " --key-field key --timestamp-field timestamp --value-field value",
        ),
        ("", " --line-format %k,%p,%T,%s"),
    ] {
        for token in ["", "NULL", "\\N", "None"] {
            let input = format!("{header}a,1,1790000000000,v\na,2,1790000001000,{token}\n");
            let command = format!("split-keys - -n 6 --format json{flag}");
            assert_says(&command, &input, r#""last_is_tombstone": null"#, true);
            assert_says(&command, &input, "--null-token", true);
            let named = format!("{command} --null-token={token}");
            assert_says(&named, &input, r#""undead_keys": 1"#, true);
            assert_says(&format!("{command} --null-token X"), &input, "may be tombstones", false);
        }
    }
    let json = "{\"key\":\"a\",\"partition\":1,\"value\":\"\"}\n";
    assert_says("split-keys - -n 6", json, "may be tombstones", false);
}

#[test]
fn lines_after_a_tombstone_do_not_make_it_a_value() {
    let dump = "CreateTime:1\tPartition:5\tuser-3\tpaid\nCreateTime:9\tPartition:0\tuser-3\tnull\n";
    for end in ["", "\n", "\r\n\r\n", " \n", "^CProcessed a total of 2 messages\n"] {
        let input = format!("{dump}{end}");
        assert_says("split-keys - -n 6 --format json", &input, r#""undead_keys": 1"#, true);
    }
}

#[test]
fn a_blank_last_line_belongs_to_no_record() {
    let spread = "spread - -n 1 --format json --input console-consumer";
    for dump in ["Partition:0\tuser-3\tpaid\n\n", "user-3\tpaid\n\n"] {
        assert_says(spread, dump, r#""bytes": 10"#, true);
    }
    let binary: String = ('a'..='z').map(|last| format!("0\t\0\0\x01{last}\tv\n")).collect();
    assert_says("verify - -n 1 --line-format %p\\t%k\\t%s", &(binary + "\n"), "empty lines", true);
}

#[test]
fn log_lines_are_not_taken_for_headers() {
    for partition in ["#PART", "[PART]", "(PART)", "pPART", "PART."] {
        let log = orders(&format!("sent key KEY to partition {partition}"));
        assert_says("verify - -n 12", &log, "all 40 records", true);
    }
    assert_says("verify - -n 12", "sent key a to partition #2\n", "there are no records", false);
    let table = format!("key partition crc32\n{}", orders("KEY PART x"));
    assert_says("verify - -n 12", &table, "read as a table", true);
}

#[test]
fn lines_that_were_not_understood_are_counted_with_a_hint() {
    let log = orders("12:00:00 INFO sent key KEY to partition PART");
    let table = format!("key partition\n{}", orders("KEY PART"));
    for input in
        [log + "12:00:01 INFO sent key a to partition #2\n", table + "key a partition #2\n"]
    {
        assert_says(
            "verify - -n 12",
            &input,
            "skipped lines that were not understood (line 4",
            true,
        );
        assert_says("verify - -n 12", &input, "--line-format", true);
    }
}

#[test]
fn similar_field_names_do_not_hide_a_key() {
    for other in ["message_day", "massage_key"] {
        let keyed = orders(&format!(r#"{{"key":"KEY","partition":PART,"{other}":"x"}}"#));
        let keyless = format!(r#"{{"partition":1,"{other}":"x"}}"#);
        let misplaced = orders(r#"{"partition":0,"message_key":"KEY"}"#);
        let input = format!("{}{keyless}\n{misplaced}", keyed.repeat(75));
        assert_says("verify - -n 12 --format json", &input, r#""passed": false"#, true);
    }
}

#[test]
fn bursts_without_keys_point_to_sticky_partitioning() {
    let bursts = |partitions: &[u32]| -> String {
        let burst = |partition| format!("{{\"key\":null,\"partition\":{partition}}}\n").repeat(200);
        partitions.iter().map(burst).collect()
    };
    let setting = "sticky.partitioning.linger.ms=0";
    assert_says("spread - -n 12", &bursts(&[0, 1, 3, 11]), setting, true);
    assert_says("spread - -n 12 --details", &bursts(&[0, 1, 3, 11]), "this is fine", false);
    let mixed = orders(r#"{"key":"KEY","partition":PART}"#) + &bursts(&[0, 1, 3, 11]);
    assert_says("spread - -n 12", &mixed, setting, true);
    assert_says("spread - -n 4", &bursts(&[0, 1, 2, 3]), setting, false);
}

#[test]
fn white_space_after_a_tombstone_does_not_make_it_a_value() {
    let console = "CreateTime:1796000000000\tPartition:5\tuser-3\tpaid$\n\
        CreateTime:1796000009000\tPartition:0\tuser-3\tnull$\n";
    let lines = "a,1,1790000000000,v$\na,2,1790000001000,NULL$\n";
    let table = format!("key,partition,timestamp,value\n{lines}");
    for (flags, dump) in [
        ("", console),
        (" --null-token NULL", &table),
        (" --null-token NULL --line-format %k,%p,%T,%s", lines),
    ] {
        for (end, undead) in [("", 1), (" ", 1), ("   \r", 1), (" x", 0)] {
            let command = format!("split-keys - -n 6 --format json{flags}");
            let expected = format!(r#""undead_keys": {undead}"#);
            assert_says(&command, &dump.replace('$', end), &expected, true);
        }
    }

    let blank = table.replace("NULL$", " ");
    assert_says("split-keys - -n 6 --null-token=", &blank, "may be tombstones", true);
}

#[test]
fn an_event_with_nan_or_infinity_keeps_its_other_fields() {
    for (number, missing) in [("NaN", 1), ("Infinity", 0), ("-Infinity", 0)] {
        let (mut events, mut dump) = (String::new(), String::new());
        for row in 0..200 {
            let amount = if row == 99 { number } else { "1.5" };
            let event = format!(r#"{{"user": "u{}", "cart": {{"amount": {amount}}}}}"#, row % 50);
            events += &format!("{event}\n");
            dump += &format!("Partition:0\tk\t{event}\n");
        }
        for (input, field, missing) in
            [(&events, "user", 0), (&events, "cart.amount", missing), (&dump, "value.user", 0)]
        {
            let command = format!("choose-key - --format json --key {field}");
            assert_says(&command, input, &format!(r#""null_key_records": {missing},"#), true);
        }
    }
}

#[test]
fn choose_key_warns_of_ids_that_became_floats() {
    for (name, fraction, is_warned) in
        [("user", ".0", true), ("user", "", false), ("user", ".5", false), ("price", ".0", false)]
    {
        let ids = || (0..600).map(|row| format!("{}{fraction}", 5000 + row % 200));
        let rows: String = ids().map(|id| format!("{id},a\n")).collect();
        let events: String = ids().map(|id| format!("{{\"{name}\":{id}}}\n")).collect();
        for input in [format!("{name},shop\n,a\n{rows}"), events] {
            for command in ["choose-key -", "choose-key - --format json"] {
                assert_says(command, &input, &format!("{name} has ids such as 5000.0"), is_warned);
            }
        }
    }

    let integers: String = (0..600).map(|row| format!("{},a\n", 5000 + row % 200)).collect();
    let with_one_float = format!("user,shop\n{integers}5000.0,a\n");
    assert_says("choose-key -", &with_one_float, "user has ids such as 5000.0", true);
}
