//! Tests that the CLI's memory stays bounded, however long its input is.
//!
//! Most tests run a command on a large file under `ulimit -v`, and check that it read all records.

use std::io::Write;
use std::process::Stdio;
use std::sync::LazyLock;

use serde_json::Value;

use crate::{copartition, scratch_dir, transcript};

/// The number of distinct keys in [`KEY_FILE`]. It is more than `spread` counts exactly, so that
/// `spread` has to estimate.
const KEY_COUNT: u64 = 1_200_000;

/// The path of a CSV file with one record per key. The keys start with pseudo-random digits, and
/// their partitions do not follow any hash.
static KEY_FILE: LazyLock<String> = LazyLock::new(|| {
    let file = scratch_dir("memory").join("keys.csv");
    let row = |key: u64| {
        let digits = key.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        format!("{digits:016x}-0123456789-{key:08x},{}\n", key % 12)
    };
    let rows: String = (0..KEY_COUNT).map(row).collect();
    std::fs::write(&file, format!("key,partition\n{rows}")).unwrap();
    file.to_str().unwrap().into()
});

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn spread_of_many_keys_fits_in_128_mib() {
    assert_eq!(run_on_keys(128, &["spread", &KEY_FILE])["records"], KEY_COUNT);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn identify_of_many_keys_fits_in_twice_its_key_memory() {
    assert_eq!(run_on_keys(128, &["identify", &KEY_FILE])["records"], KEY_COUNT);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn split_keys_fits_in_its_key_memory_plus_at_most_80_mib() {
    for (limit_mib, key_memory) in [(96, "16M"), (128, "64M")] {
        let result = run_on_keys(limit_mib, &["split-keys", &KEY_FILE, "--key-memory", key_memory]);
        assert_eq!(result["records"], KEY_COUNT);
    }
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn compare_with_16_mib_of_key_memory_fits_in_160_mib() {
    let result = run_on_keys(160, &["compare", &KEY_FILE, &KEY_FILE, "--key-memory", "16M"]);
    assert_eq!(result["topics"][0]["records"], KEY_COUNT);
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn choose_key_of_many_values_fits_in_192_mib() {
    assert_eq!(run_with_memory_limit(192, &["choose-key", &KEY_FILE])["records"], KEY_COUNT);
}

/// Calls [`run_with_memory_limit`], and adds the flags that name the columns of [`KEY_FILE`].
fn run_on_keys(limit_mib: u32, arguments: &[&str]) -> Value {
    let fields = ["--key-field", "key", "--partition-field", "partition"];
    run_with_memory_limit(limit_mib, &[arguments, &fields].concat())
}

/// Runs the CLI with its address space limited to `limit_mib`, and returns its JSON result.
fn run_with_memory_limit(limit_mib: u32, arguments: &[&str]) -> Value {
    let mut shell = transcript::isolated_command("sh");
    shell.args(["-c", r#"ulimit -v "$0" && exec "$@""#, &(limit_mib * 1024).to_string()]);
    shell.arg(env!("CARGO_BIN_EXE_copartition")).args(arguments);
    let output = transcript::run(shell.args(["-n", "12", "--format", "json"]), "");
    let stderr = String::from_utf8_lossy(&output.stderr);
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{error}: {stderr}"))
}

#[test]
fn spread_of_few_keys_uses_at_most_3600_kib_besides_its_code() {
    let with_assigner = ["-P", "kafka-go:round_robin", "--unassigned", "builtin:16384"];
    for flags in [&[][..], &with_assigner] {
        let arguments = ["spread", "-", "-n", "12", "--format", "json"];
        let mut command = copartition(&[&arguments, flags].concat());
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let mut stdin = child.stdin.take().unwrap();
        // The input repeats 1,000 keys 400 times, which makes 26 MB.
        let lines: String = (0..1000).map(|key| format!("{}-{key}\n", "x".repeat(60))).collect();
        // The code of a test build takes 14 MiB. The kernel can evict its pages after they have
        // counted towards the peak, so their own peak is needed.
        let mut code_kib = 0;
        for _ in 0..400 {
            stdin.write_all(lines.as_bytes()).unwrap();
            code_kib = code_kib.max(status_kib(child.id(), "RssFile:"));
        }

        // Measure before stdin is closed, because `/proc` has no data about a finished process.
        code_kib += relocated_kib(child.id());
        let used_kib = status_kib(child.id(), "VmHWM:").saturating_sub(code_kib);
        drop(stdin);

        let result: Value =
            serde_json::from_slice(&child.wait_with_output().unwrap().stdout).unwrap();
        assert_eq!((&result["records"], &result["keys"]), (&400_000.into(), &1000.into()));
        assert!(used_kib <= 3600, "{arguments:?} {flags:?} took {used_kib} KiB");
    }
}

/// Returns one of the sizes in the status of a process.
fn status_kib(pid: u32, label: &str) -> u32 {
    parse_kib(&std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap(), label)
}

/// Returns the size of the executable's address tables. The loader writes to them, so they count as
/// anonymous memory and not as `RssFile`.
fn relocated_kib(pid: u32) -> u32 {
    let smaps = std::fs::read_to_string(format!("/proc/{pid}/smaps")).unwrap();
    let executable_mappings = smaps.split("/copartition\n").skip(1);
    executable_mappings.map(|mapping| parse_kib(mapping, "Anonymous:")).sum()
}

/// Parses the number after the first `label` in a file of `/proc`, as in `VmHWM: 1234 kB`.
fn parse_kib(text: &str, label: &str) -> u32 {
    let (_, rest) = text.split_once(label).unwrap();
    rest.split_whitespace().next().unwrap().parse().unwrap()
}
