//! Tests that memory stays bounded for inputs of any length.

use std::io::Write;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use serde_json::Value;

use crate::{copartition, scratch, transcript};

/// More keys than a spread counts exactly: above that it estimates.
const KEYS: u64 = 1_200_000;

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn a_spread_of_any_number_of_keys_takes_at_most_128_mib() {
    assert_eq!(document(128, &["spread", &FILE])["records"], KEYS);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn identify_takes_at_most_64_mib_for_any_number_of_keys() {
    assert_eq!(document(64, &["identify", &FILE])["records"], KEYS);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn split_keys_takes_little_more_than_the_memory_for_keys() {
    assert_eq!(document(96, &["split-keys", &FILE, "--key-memory", "16M"])["records"], KEYS);
    assert_eq!(document(128, &["split-keys", &FILE, "--key-memory", "64M"])["records"], KEYS);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn compare_takes_at_most_160_mib_for_50_000_keys_of_any_number() {
    let document = document(160, &["compare", &FILE, &FILE, "--key-memory", "16M"]);
    assert_eq!(document["topics"][0]["records"], KEYS);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn choose_key_takes_at_most_192_mib_for_any_number_of_values() {
    assert_eq!(limited(192, &["choose-key", &FILE])["records"], KEYS);
}

/// Runs a command on the keys of the file.
fn document(mib: u32, arguments: &[&str]) -> Value {
    let fields = ["--key-field", "key", "--partition-field", "partition"];
    limited(mib, &[arguments, &fields].concat())
}

/// Runs the command with no more than this memory, and returns its document.
fn limited(mib: u32, arguments: &[&str]) -> Value {
    let mut shell = Command::new("sh");
    shell.args(["-c", r#"ulimit -v "$0" && exec "$@""#, &(mib * 1024).to_string()]);
    shell.arg(env!("CARGO_BIN_EXE_copartition")).args(arguments);
    let done = transcript::run(shell.args(["-n", "12", "--format", "json"]), "");
    let stderr = String::from_utf8_lossy(&done.stderr);
    serde_json::from_slice(&done.stdout).unwrap_or_else(|why| panic!("{why}: {stderr}"))
}

/// Keys on random partitions, in random order.
static FILE: LazyLock<String> = LazyLock::new(|| {
    let file = scratch("memory").join("keys.csv");
    let row = |key: u64| {
        let digits = key.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        format!("{digits:016x}-0123456789-{key:08x},{}\n", key % 12)
    };
    let rows: String = (0..KEYS).map(row).collect();
    std::fs::write(&file, format!("key,partition\n{rows}")).unwrap();
    file.to_str().unwrap().into()
});

#[test]
fn a_spread_of_few_keys_takes_at_most_3600_kib_besides_its_code() {
    let by_assigner = ["-P", "kafka-go:round_robin", "--unassigned", "builtin:16384"];
    for flags in [&[][..], &by_assigner] {
        let arguments = ["spread", "-", "-n", "12", "--format", "json"];
        let mut command = copartition(&[&arguments, flags].concat());
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let mut stdin = child.stdin.take().unwrap();
        // 26 MB in all.
        let lines: String = (0..1000).map(|key| format!("{}-{key}\n", "x".repeat(60))).collect();
        for _ in 0..400 {
            stdin.write_all(lines.as_bytes()).unwrap();
        }
        // Read before the end, since `/proc` has no finished processes.
        let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap();
        let relocated = relocated_kib(child.id());
        drop(stdin);
        let report: Value =
            serde_json::from_slice(&child.wait_with_output().unwrap().stdout).unwrap();
        assert_eq!((&report["records"], &report["keys"]), (&400_000.into(), &1000.into()));
        let field = |name: &str| -> u32 {
            let (_, value) = status.split_once(name).unwrap();
            value.split_whitespace().next().unwrap().parse().unwrap()
        };
        // The code of a build for tests takes 14 MiB, whatever the input is.
        let kib = field("VmHWM:").saturating_sub(field("RssFile:") + relocated);
        assert!(kib <= 3600, "{arguments:?} {flags:?} took {kib} KiB");
    }
}

/// Returns the size of the code's tables of addresses. The loader writes them, so `RssFile` lacks them.
fn relocated_kib(process: u32) -> u32 {
    let maps = std::fs::read_to_string(format!("/proc/{process}/smaps")).unwrap();
    let of_program = maps.split("/copartition\n").skip(1);
    let sizes = of_program.map(|fields| fields.split_once("Anonymous:").unwrap().1);
    sizes.map(|size| size.split_whitespace().next().unwrap().parse::<u32>().unwrap()).sum()
}
