//! Prints a benchmark's results as tables, and checks them against the performance targets ("bars")
//! in `bars.toml`.
//!
//! Usage: `bench-report NAME [--check] < target/bench/NAME.tsv`
//!
//! It also writes `target/bench/NAME.json`, which can be copied to `benches/results/` to record the
//! run. With `--check`, a missed target is an error. If `CI=true` is set as well, it is also an
//! error if a language or environment could not be measured.

#![expect(clippy::print_stdout, reason = "the tables are what this program is for")]

use std::path::Path;
use std::process::ExitCode;

use benches::{Result, Run, format_tables, load_bars};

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
    if check && run.has_missed_bar() {
        return Err("a bar was missed".into());
    }
    if check && is_ci && run.is_partial() {
        return Err("not everything was measured".into());
    }
    Ok(())
}
