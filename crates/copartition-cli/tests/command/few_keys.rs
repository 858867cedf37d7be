//! Checks the cause that `verify` names for a topic with only a few keys.

use serde_json::Value;

use crate::{copartition, transcript};

/// Keys with the partitions that kafka-python chooses for them, of 6 and of 8.
type Key<'a> = (&'a str, [u32; 2]);

const MOVED: [Key<'_>; 12] = [
    ("user-1", [2, 4]),
    ("user-2", [2, 0]),
    ("user-3", [5, 3]),
    ("user-4", [1, 7]),
    ("user-5", [4, 6]),
    ("user-7", [2, 4]),
    ("user-8", [3, 1]),
    ("user-9", [5, 3]),
    ("user-10", [2, 6]),
    ("user-11", [4, 2]),
    ("user-12", [0, 6]),
    ("user-13", [1, 7]),
];
const UNMOVED: [Key<'_>; 20] = [
    ("user-6", [5, 5]),
    ("user-14", [5, 5]),
    ("user-23", [4, 4]),
    ("user-28", [1, 1]),
    ("user-33", [4, 4]),
    ("user-39", [0, 0]),
    ("user-41", [2, 2]),
    ("user-42", [4, 4]),
    ("user-49", [1, 1]),
    ("user-61", [1, 1]),
    ("user-62", [0, 0]),
    ("user-63", [3, 3]),
    ("user-71", [2, 2]),
    ("user-72", [2, 2]),
    ("user-74", [0, 0]),
    ("user-78", [2, 2]),
    ("user-79", [5, 5]),
    ("user-80", [1, 1]),
    ("user-81", [3, 3]),
    ("user-85", [0, 0]),
];
const GROWTH: &str = "found the topic grew: first 6, then 8 partitions";

/// Returns the dump of a topic that gets each key once an hour, and grows after the third hour.
fn dump(keys: &[Key<'_>]) -> String {
    let (mut lines, mut end_offsets) = (String::new(), [0; 8]);
    for hour in 0..6_u64 {
        for (key, partitions) in keys {
            let partition = partitions[usize::from(hour >= 3)];
            let offset = &mut end_offsets[partition as usize];
            let time = 1_790_000_000_000 + hour * 3_600_000;
            lines +=
                &format!("CreateTime:{time}\tPartition:{partition}\tOffset:{offset}\t{key}\tv\n");
            *offset += 1;
        }
    }
    lines
}

/// Runs `verify` on a topic with 8 partitions, and returns its exit status and its unwrapped output.
fn verify(flags: &[&str], input: &str) -> (Option<i32>, String) {
    let output = transcript::run(copartition(&["verify", "-", "-n", "8"]).args(flags), input);
    let text = String::from_utf8(output.stdout).unwrap();
    (output.status.code(), text.split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn growth_is_named_and_the_suggested_history_passes() {
    let input = dump(&[&MOVED[..5], &UNMOVED[..1]].concat());
    let (status, report) = verify(&[], &input);
    assert_eq!(status, Some(1));
    assert!(report.contains("15 of 36 records") && report.contains(GROWTH), "{report}");

    let (_, next_step) = report.split_once("--history ").unwrap();
    let (history, _) = next_step.split_once(' ').unwrap();
    assert_eq!((history, verify(&["--history", history], &input).0), ("6,8", Some(0)));
}

#[test]
fn the_json_still_describes_only_the_wrong_records() {
    let input = dump(&[&MOVED[..5], &UNMOVED[..1]].concat());
    let result: Value = serde_json::from_str(&verify(&["--format", "json"], &input).1).unwrap();
    let sentence = result["elsewhere"]["sentence"].as_str().unwrap();
    assert!(sentence.starts_with("no known partitioner explains all 5 keys"), "{sentence}");
}

#[test]
fn growth_needs_three_wrong_keys() {
    for (wrong_keys, is_named) in [(2, false), (3, true)] {
        let (_, report) = verify(&[], &dump(&[&MOVED[..wrong_keys], &UNMOVED[..4]].concat()));
        let names_growth = [GROWTH, "--history"].map(|text| report.contains(text));
        assert_eq!(names_growth, [is_named; 2], "{report}");
    }
}

#[test]
fn growth_must_explain_every_wrong_record() {
    // With this many keys, the whole topic shows the growth in spite of a stray record.
    let stray = "CreateTime:1790020000000\tPartition:7\tOffset:99\tuser-1\tv\n";
    let (_, report) = verify(&[], &(dump(&[&MOVED[..], &UNMOVED[..]].concat()) + stray));
    assert!(report.contains("37 of 193 records") && !report.contains("the topic grew"), "{report}");
}

#[test]
fn a_producer_that_used_only_partition_0_is_not_taken_for_growth() {
    // These keys have even hashes, so they are also on partition 0 with two partitions.
    let keys = [("user-1", 4), ("user-5", 6), ("user-7", 4), ("user-23", 4), ("user-41", 2)];
    let (_, report) = verify(&[], &dump(&keys.map(|(key, partition)| (key, [0, partition]))));
    assert!(report.contains("partition 0") && !report.contains("--history 2,8"), "{report}");
}
