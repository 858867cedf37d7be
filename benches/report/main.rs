//! Prints the results of a benchmark: `bench-report NAME [--check] < target/bench/NAME.tsv`.
//!
//! Writes `target/bench/NAME.json`, which can be recorded in `benches/results/`. With `--check` a
//! missed bar is an error; with `CI=true` as well, so is a host that could not be measured.

#![expect(clippy::print_stdout, reason = "the tables are what this program is for")]

use std::path::Path;
use std::process::ExitCode;

use benches::{Result, Run, format_tables, load_bars};

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let done = match arguments.as_slice() {
        [name] => report(name, false),
        [name, flag] if flag == "--check" => report(name, true),
        _ => Err("usage: bench-report NAME [--check] < target/bench/NAME.tsv".into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("bench-report: {why}");
            ExitCode::FAILURE
        }
    }
}

fn report(name: &str, check: bool) -> Result {
    let bars = load_bars(name)?;
    let printed = std::io::read_to_string(std::io::stdin()).map_err(|why| why.to_string())?;
    let run = Run::new(&bars, &printed)?;
    println!("{}\n{}", format_tables(&run), run.summary());
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../target/bench");
    let json = serde_json::to_string_pretty(&run).map_err(|why| why.to_string())?;
    std::fs::create_dir_all(&folder)
        .and_then(|()| std::fs::write(folder.join(format!("{name}.json")), json + "\n"))
        .map_err(|why| format!("{}: {why}", folder.display()))?;
    let ci = std::env::var("CI").is_ok_and(|value| value == "true");
    if check && run.has_missed_bar() {
        return Err("a bar was missed".into());
    }
    if check && ci && run.is_partial() {
        return Err("not everything was measured".into());
    }
    Ok(())
}
