//! Runs the fuzz targets of `fuzz/` for a while, and tells what each did.

use std::env::consts::ARCH;
use std::fs::{File, create_dir_all};
use std::process::Stdio;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use crate::virtualenv;
use crate::workspace::{Result, Workspace, capture_stdout, read, run};

/// Runs these targets, or all, for so many seconds each: one per processor at a time.
///
/// An input that takes too long or too much memory, or that ends the program, is a finding. It is kept in
/// `fuzz/artifacts/`, and the target goes on.
pub fn run_targets(workspace: &Workspace, given: &[String], seconds: u32) -> Result {
    let python = virtualenv::with_tools(workspace, "fuzz")?;
    let cargo_fuzz = |task: &str| {
        let mut command = workspace.command("rustup");
        command.args(["run", "nightly"]).arg(python.with_file_name("cargo-fuzz"));
        // The one that runs this task is of another toolchain.
        command.args(["fuzz", task]).env_remove("CARGO");
        command
    };
    let all = capture_stdout(&mut cargo_fuzz("list"))?;
    let all = all.lines().map(String::from).collect::<Vec<_>>();
    let targets = if given.is_empty() { &all } else { given };
    for target in targets {
        run(cargo_fuzz("build").arg(target))?;
    }
    // Not run by cargo-fuzz, which would build again whatever is edited meanwhile.
    let programs = workspace.path(&format!("fuzz/target/{ARCH}-unknown-linux-gnu/release"));
    let fuzz = |target: &String| {
        let findings = workspace.path("fuzz/artifacts").join(target);
        let corpus = workspace.target_path("fuzz").join(target);
        for folder in [&findings, &corpus] {
            create_dir_all(folder).map_err(|why| format!("{}: {why}", folder.display()))?;
        }
        let log = corpus.with_extension("log");
        let file = File::create(&log).map_err(|why| format!("{}: {why}", log.display()))?;
        let mut command = workspace.command(programs.join(target));
        // New inputs go to the first folder.
        command.arg(corpus).arg(workspace.path("fuzz/corpus").join(target));
        command.arg(format!("-artifact_prefix={}/", findings.display()));
        command.args(["-fork=1", "-ignore_crashes=1", "-ignore_ooms=1", "-ignore_timeouts=1"]);
        command.args(["-timeout=20", "-rss_limit_mb=3072", &format!("-max_total_time={seconds}")]);
        let done =
            command.stdout(Stdio::null()).stderr(file).status().map_err(|why| why.to_string())?;
        let told = told(&read(&log)?).filter(|_| done.success());
        told.ok_or_else(|| format!("{target}: {done}, see {}", log.display()))
    };
    let (next, failed) = (AtomicUsize::new(0), AtomicUsize::new(0));
    println!("target                  runs  coverage  large/slow/crashed");
    thread::scope(|threads| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            threads.spawn(|| {
                while let Some(target) = targets.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let outcome = fuzz(target);
                    match &outcome {
                        Ok([runs, coverage, findings]) => {
                            println!("{target:16} {runs:>11} {coverage:>9}  {findings}");
                        }
                        Err(why) => println!("{why}"),
                    }
                    if outcome.map_or(true, |[.., findings]| findings != "0/0/0") {
                        failed.fetch_add(1, Ordering::Relaxed);
                    }
                }
            });
        }
    });
    match failed.into_inner() {
        0 => Ok(()),
        failed => Err(format!("{failed} targets have findings: see fuzz/artifacts/")),
    }
}

/// Reads how many inputs were run, how many places of the code they reached, and the number of findings
/// of each kind: `#58: cov: 77 ft: 83 corp: 5 exec/s 20 oom/timeout/crash: 0/0/0 time: 2s ...`.
fn told(log: &str) -> Option<[String; 3]> {
    let last = log.lines().rfind(|line| line.starts_with('#'))?;
    let words: Vec<&str> = last.split([' ', ':']).filter(|word| !word.is_empty()).collect();
    let after = |name| words.iter().skip_while(|word| **word != name).nth(1);
    let runs = words.first()?.trim_start_matches('#');
    Some([runs.into(), (*after("cov")?).into(), (*after("oom/timeout/crash")?).into()])
}
