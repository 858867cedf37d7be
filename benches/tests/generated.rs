//! Tests that the tables and charts of `docs/benchmarks/` match the recorded runs.
//!
//! `SNAPSHOTS=overwrite cargo test -p benches --test generated` writes them.

use std::path::{Path, PathBuf};

use benches::{Result, Run, chart};
use libtest_mimic::{Arguments, Failed, Trial};
use snapbox::Data;

/// The parts of the page that are made, and the runs that each shows.
const SECTIONS: [(&str, &[&str]); 6] = [
    ("single", &["single"]),
    ("columns", &["batches", "columns"]),
    ("hooks", &["hooks"]),
    ("files", &["files"]),
    ("live", &["live"]),
    ("wasm", &["wasm"]),
];

/// A chart of one run: the keys, and what they are measured against.
struct Chart {
    file: &'static str,
    title: &'static str,
    run: &'static str,
    keys: &'static str,
    against: &'static str,
}

#[rustfmt::skip]
const CHARTS: [Chart; 5] = [
    Chart {
        file: "murmur2.svg",
        title: "murmur2 of a column in the cache: times faster than the naive loop",
        run: "batches", keys: "murmur2, in cache", against: "naive",
    },
    Chart {
        file: "crc32.svg",
        title: "CRC-32 of a column in the cache: times faster than a table loop",
        run: "batches", keys: "crc32, in cache", against: "naive",
    },
    Chart {
        file: "memory.svg",
        title: "murmur2 of a column in memory: time over reading and writing alone",
        run: "batches", keys: "murmur2, from memory", against: "floor",
    },
    Chart {
        file: "python.svg",
        title: "Columns in Python: times faster than a list of the same keys",
        run: "columns", keys: "bytes", against: "list[bytes] batch",
    },
    Chart {
        file: "node.svg",
        title: "Batches in Node.js: times faster than murmur2-partitioner in a loop",
        run: "columns", keys: "Buffer", against: "murmur2-partitioner",
    },
];

fn main() {
    let mut trials = vec![Trial::test("README.md", || is_current("README.md", page()))];
    trials.extend(CHARTS.iter().map(|Chart { file, title, run, keys, against }| {
        let svg = || recorded(run).map(|run| chart::svg(title, &run, keys, against));
        Trial::test(*file, move || is_current(file, svg()))
    }));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

fn is_current(file: &str, contents: Result<String>) -> std::result::Result<(), Failed> {
    snapbox::assert_data_eq!(contents?, Data::read_from(&path(file), None).raw());
    Ok(())
}

/// The page, with the tables of its runs between the marks.
fn page() -> Result<String> {
    let mut page = read("README.md")?;
    for (section, runs) in SECTIONS {
        let start = format!("<!-- {section}: written by `cargo xtask generate` -->\n");
        let end = format!("<!-- end of {section} -->\n");
        let (before, rest) = page.split_once(&start).ok_or_else(|| format!("no line {start}"))?;
        let (_, after) = rest.split_once(&end).ok_or_else(|| format!("no line {end}"))?;
        let shown = runs.iter().map(|run| shown(run)).collect::<Result<String>>()?;
        page = format!("{before}{start}{shown}{end}{after}");
    }
    Ok(page)
}

/// Where a run was measured, its charts and its tables.
fn shown(name: &str) -> Result<String> {
    let run = recorded(name)?;
    let charts = CHARTS.iter().filter(|chart| chart.run == name);
    let charts: String = charts.map(|it| format!("![{}]({})\n", it.title, it.file)).collect();
    let gap = if charts.is_empty() { "" } else { "\n" };
    Ok(format!("\n{}\n{gap}{charts}{}\n", run.machine(), benches::tables(&run)))
}

fn recorded(run: &str) -> Result<Run> {
    serde_json::from_str(&read(&format!("{run}.json"))?).map_err(|why| format!("{run}.json: {why}"))
}

fn read(file: &str) -> Result<String> {
    std::fs::read_to_string(path(file)).map_err(|why| format!("docs/benchmarks/{file}: {why}"))
}

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/benchmarks").join(file)
}
