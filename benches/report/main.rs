//! Prints a benchmark's results as tables, and checks them against the performance targets ("bars")
//! in `bars.toml`.
//!
//! Usage: `bench-report NAME [--check] < target/bench/NAME.tsv`
//!
//! It also writes `target/bench/NAME.json`, which can be copied to `benches/results/` to record the
//! run. With `--check`, a slowdown against the recorded run or too much memory is an error. With
//! `CI=true` as well, it is also an error if a language or environment could not be measured.

#![expect(clippy::print_stdout, reason = "the tables are what this program is for")]

use std::path::Path;
use std::process::ExitCode;

use benches::{Result, Run, find_slowdowns, format_tables, load_bars};

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let result = match arguments.as_slice() {
        [name] => report(name, false),
        [name, flag] if flag == "--check" => report(name, true),
        _ => Err("usage: bench-report NAME [--check] < target/bench/NAME.tsv".into()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("bench-report: {error}");
            ExitCode::FAILURE
        }
    }
}

fn report(name: &str, check: bool) -> Result {
    let bars = load_bars(name)?;
    let timings = std::io::read_to_string(std::io::stdin()).map_err(|error| error.to_string())?;
    let run = Run::new(&bars, &timings)?;
    println!("{}\n{}", format_tables(&run), run.summary());

    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../target/bench");
    let json = serde_json::to_string_pretty(&run).map_err(|error| error.to_string())?;
    std::fs::create_dir_all(&directory)
        .and_then(|()| std::fs::write(directory.join(format!("{name}.json")), json + "\n"))
        .map_err(|error| format!("{}: {error}", directory.display()))?;

    let is_ci = std::env::var("CI").is_ok_and(|value| value == "true");
    if check && run.exceeds_memory_limit() {
        return Err("a memory limit was exceeded".into());
    }
    if check {
        check_for_slowdowns(name, &run)?;
    }
    if check && is_ci && run.is_partial() {
        return Err("not everything was measured".into());
    }
    Ok(())
}

/// Compares `run` with the one of `results/NAME.json` and `results/NAME-*.json` that has its CPU.
fn check_for_slowdowns(name: &str, run: &Run) -> Result {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("results");
    for entry in std::fs::read_dir(directory).map_err(|error| error.to_string())?.flatten() {
        let file = entry.file_name().to_string_lossy().into_owned();
        if !file.ends_with(".json") || file.split(['-', '.']).next() != Some(name) {
            continue;
        }
        let json =
            std::fs::read_to_string(entry.path()).map_err(|error| format!("{file}: {error}"))?;
        let recorded = serde_json::from_str(&json).map_err(|error| format!("{file}: {error}"))?;
        if let Some(slowdowns) = find_slowdowns(run, &recorded) {
            if !slowdowns.is_empty() {
                return Err(format!("slower than in {file}:\n{}", slowdowns.join("\n")));
            }
            println!("no slowdown against {file}");
            return Ok(());
        }
    }
    println!("slowdowns were not checked: no run is recorded on this kind of CPU");
    Ok(())
}
