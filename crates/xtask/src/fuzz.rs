//! `cargo xtask fuzz`: runs the libFuzzer targets in `fuzz/`, and prints statistics for each.

use std::env::consts::ARCH;
use std::fs::File;
use std::process::Stdio;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use crate::error::{Error, Result};
use crate::files::{create_directory, read};
use crate::process::{self, capture_stdout};
use crate::virtualenv;
use crate::workspace::Workspace;

/// Runs the selected targets, or all if none is selected, for `seconds` each and one per CPU.
///
/// A *finding* is an input that crashes a target, takes too long or uses too much memory. It is
/// saved in `fuzz/artifacts/`, and the target continues. Any finding makes the task fail.
pub fn run(workspace: &Workspace, selected: &[String], seconds: u32) -> Result {
    let targets = build_targets(workspace, selected)?;

    let next_index = AtomicUsize::new(0);
    let failed_count = AtomicUsize::new(0);
    let worker = || {
        while let Some(target) = targets.get(next_index.fetch_add(1, Ordering::Relaxed)) {
            let has_failed = match run_target(workspace, target, seconds) {
                Ok(Statistics { runs, coverage, findings }) => {
                    println!("{target:16} {runs:>11} {coverage:>9}  {findings}");
                    findings != "0/0/0"
                }
                Err(error) => {
                    println!("{error}");
                    true
                }
            };
            if has_failed {
                failed_count.fetch_add(1, Ordering::Relaxed);
            }
        }
    };

    println!("target                  runs  coverage  large/slow/crashed");
    thread::scope(|threads| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            threads.spawn(worker);
        }
    });

    match failed_count.into_inner() {
        0 => Ok(()),
        count => Err(format!("{count} targets have findings: see fuzz/artifacts/").into()),
    }
}

/// Builds the selected targets, or all if none is selected, and returns their names.
fn build_targets(workspace: &Workspace, selected: &[String]) -> Result<Vec<String>> {
    let python = virtualenv::create_for_group(workspace, "fuzz")?;
    let cargo_fuzz = |subcommand: &str| {
        let mut command = workspace.command("rustup");
        command.args(["run", "nightly"]).arg(python.with_file_name("cargo-fuzz"));
        // `CARGO` names the cargo that started xtask, which is not the nightly one.
        command.args(["fuzz", subcommand]).env_remove("CARGO");
        command
    };

    let all_targets = capture_stdout(&mut cargo_fuzz("list"))?;
    let targets: Vec<String> = if selected.is_empty() {
        all_targets.lines().map(String::from).collect()
    } else {
        selected.to_vec()
    };
    for target in &targets {
        process::run(cargo_fuzz("build").arg(target))?;
    }
    Ok(targets)
}

/// Runs one target that is already built, and logs its output to `target/fuzz/TARGET.log`.
fn run_target(workspace: &Workspace, target: &str, seconds: u32) -> Result<Statistics> {
    let artifacts = workspace.path("fuzz/artifacts").join(target);
    let corpus = workspace.target_path("fuzz").join(target);
    create_directory(&artifacts)?;
    create_directory(&corpus)?;
    let log_path = corpus.with_extension("log");
    let log =
        File::create(&log_path).map_err(|error| Error::with_context(log_path.display(), error))?;

    // Start the binary directly: `cargo fuzz run` would rebuild sources that were edited meanwhile.
    let binaries = workspace.path(&format!("fuzz/target/{ARCH}-unknown-linux-gnu/release"));
    let mut fuzzer = workspace.command(binaries.join(target));
    // libFuzzer reads both directories, and adds new inputs only to the first.
    fuzzer.arg(corpus).arg(workspace.path("fuzz/corpus").join(target));
    fuzzer.arg(format!("-artifact_prefix={}/", artifacts.display()));
    fuzzer.args(["-fork=1", "-ignore_crashes=1", "-ignore_ooms=1", "-ignore_timeouts=1"]);
    fuzzer.args(["-timeout=20", "-rss_limit_mb=3072", &format!("-max_total_time={seconds}")]);
    let status =
        fuzzer.stdout(Stdio::null()).stderr(log).status().map_err(|error| error.to_string())?;

    match Statistics::parse(&read(&log_path)?) {
        Some(statistics) if status.success() => Ok(statistics),
        _ => Err(format!("{target}: {status}, see {}", log_path.display()).into()),
    }
}

/// The final statistics of a fuzz target, as libFuzzer printed them.
struct Statistics {
    /// The number of inputs that were run.
    runs: String,
    /// The number of code edges that the inputs reached.
    coverage: String,
    /// The number of findings of each kind, as `OUT_OF_MEMORY/TIMEOUTS/CRASHES`.
    findings: String,
}

impl Statistics {
    /// Parses the last status line of a log, which looks like
    /// `#58: cov: 77 ft: 83 corp: 5 exec/s 20 oom/timeout/crash: 0/0/0 time: 2s ...`.
    fn parse(log: &str) -> Option<Self> {
        let line = log.lines().rfind(|line| line.starts_with('#'))?;
        let words: Vec<&str> = line.split([' ', ':']).filter(|word| !word.is_empty()).collect();
        let value_after = |label| words.iter().copied().skip_while(|word| *word != label).nth(1);
        Some(Self {
            runs: words.first()?.trim_start_matches('#').to_owned(),
            coverage: value_after("cov")?.to_owned(),
            findings: value_after("oom/timeout/crash")?.to_owned(),
        })
    }
}
