//! Checks that the tables and charts in `benches/results/`, and the speed summaries in the README
//! and the manual, match the recorded runs in `benches/results/*.json`.
//!
//! To update them, run `SNAPSHOTS=overwrite cargo test -p benches --test generated`.

use std::path::{Path, PathBuf};

use benches::{Result, Run, chart};
use libtest_mimic::{Arguments, Failed, Trial};
use snapbox::Data;

/// The name of each Markdown page with full tables, and the recorded runs that it shows.
const SECTIONS: [(&str, &[&str]); 10] = [
    ("single", &["single"]),
    ("columns", &["batches", "columns"]),
    ("hooks", &["hooks"]),
    ("overhead", &["overhead"]),
    ("files", &["files"]),
    ("live", &["live"]),
    ("scan", &["scan"]),
    ("copy", &["copy"]),
    ("wasm", &["wasm"]),
    ("embedded", &["embedded"]),
];

/// The rows of the summary table. Each has the text of the columns "task" and "compared with", and
/// then selects a ratio by its run, workload, call, baseline and input size.
#[rustfmt::skip]
const SUMMARY: [(&str, &str, [&str; 5]); 19] = [
    ("one key in Python, with a `Partitioner`", "`confluent_kafka.murmur2`",
        ["single", "bytes", "Partitioner.partition", "confluent_kafka.murmur2", "36"]),
    ("one integer in Python, as a `long`", "`to_bytes` and `confluent_kafka.murmur2`",
        ["single", "long", "Partitioner.partition", "confluent_kafka.murmur2", "8"]),
    ("one string in Node.js, with a `Partitioner`", "a murmur2 in plain JavaScript",
        ["single", "string", "Partitioner#partition", "plain JavaScript", "36"]),
    ("one Buffer in Node.js, with a `Partitioner`", "a murmur2 in plain JavaScript",
        ["single", "Buffer", "Partitioner#partition", "plain JavaScript", "36"]),
    ("one integer in Node.js, as a `long`", "`writeBigInt64BE` and a murmur2 in plain JavaScript",
        ["single", "long", "Partitioner#partition", "plain JavaScript", "8"]),
    ("one key in C", "librdkafka's partitioner",
        ["single", "murmur2", "cop_partition_java", "librdkafka", "36"]),
    ("a list of keys in Python", "`confluent_kafka.murmur2` in a loop",
        ["columns", "bytes", "list[bytes] batch", "confluent_kafka.murmur2 comprehension", "uuid"]),
    ("a whole producer: confluent-kafka", "its built-in partitioner",
        ["hooks", "confluent-kafka", "drop-in", "built-in", "36"]),
    ("one key in Java", "`Utils.murmur2` of kafka-clients",
        ["embedded", "one key", "Partitioner, murmur2", "Utils.murmur2", "1"]),
    ("one key in Go", "Sarama's murmur2 partitioner",
        ["embedded", "murmur2", "copsarama", "Sarama", "1"]),
    ("packed Buffers in Node.js", "a murmur2 in plain JavaScript, in a loop",
        ["columns", "Buffer", "partitionBatch(packed)", "plain JavaScript", "36"]),
    ("a column of keys in Rust, with AVX2", "a plain loop",
        ["batches", "murmur2, in cache", "avx2", "naive", "UUID"]),
    ("a whole producer: kafka-python 3", "its built-in partitioner",
        ["hooks", "kafka-python 3", "drop-in", "built-in", "36"]),
    ("a whole producer: kafkajs, 1,000 records per send", "its built-in partitioner",
        ["hooks", "kafkajs, 1,000 records per send", "drop-in", "built-in", "36"]),
    ("a whole producer: kafkajs, 1 record per send", "its built-in partitioner",
        ["hooks", "kafkajs, 1 record per send", "drop-in", "built-in", "36"]),
    ("a whole producer: @platformatic/kafka, 1,000 records per send", "its built-in partitioner",
        ["hooks", "platformatic, 1,000 records per send", "drop-in", "built-in", "36"]),
    ("a whole producer: librdkafka", "its built-in partitioner",
        ["hooks", "librdkafka", "drop-in", "built-in", "36"]),
    ("the partitioner in kafka-python 3", "the client's own",
        ["hooks", "bytes", "kafka-python 3 hook", "kafka-python 3", "36"]),
    ("`kafka_partition` in DuckDB, on all cores", "DuckDB's own `hash`",
        ["columns", "text, all threads", "kafka_partition", "hash", "uuid"]),
];

/// The number of rows of [`SUMMARY`] that the README shows. They cover a single key in Python,
/// Node.js and C, a batch and a whole producer.
const README_ROWS: usize = 8;

/// An SVG chart of the ratios in `run` for the workload `keys` and the baseline `against`.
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
        title: "murmur2 of a column in memory: times faster than the naive loop",
        run: "batches", keys: "murmur2, from memory", against: "naive",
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
    let mut trials = Vec::new();
    for (file, rows) in
        [("../../docs/benchmarks.md", SUMMARY.len()), ("../../README.md", README_ROWS)]
    {
        trials.push(Trial::test(file, move || {
            assert_up_to_date(file, replace_section(file, "speed", &format_summary(rows)?))
        }));
    }
    trials.extend(SECTIONS.map(|(section, runs)| {
        let file = format!("{section}.md");
        Trial::test(file.clone(), move || {
            let tables = runs.iter().map(|run| format_run(run)).collect::<Result<String>>()?;
            assert_up_to_date(
                &file,
                replace_section(&file, section, &tables.replace("\n### ", "\n## ")),
            )
        })
    }));
    trials.extend(CHARTS.iter().map(|Chart { file, title, run, keys, against }| {
        let svg =
            || read_recorded_run(run).map(|run| chart::render_svg(title, &run, keys, against));
        Trial::test(*file, move || assert_up_to_date(file, svg()))
    }));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

/// Asserts that `file` has the given contents, or overwrites it if `SNAPSHOTS=overwrite` is set.
fn assert_up_to_date(file: &str, contents: Result<String>) -> std::result::Result<(), Failed> {
    snapbox::assert_data_eq!(contents?, Data::read_from(&results_path(file), None).raw());
    Ok(())
}

/// Returns the contents of `file`, with `text` between the marker comments of `section`.
fn replace_section(file: &str, section: &str, text: &str) -> Result<String> {
    let page = read_results_file(file)?;
    let start = format!("<!-- {section}: written by `cargo xtask generate` -->\n");
    let end = format!("<!-- end of {section} -->\n");
    let (before, rest) = page.split_once(&start).ok_or_else(|| format!("no line {start}"))?;
    let (_, after) = rest.split_once(&end).ok_or_else(|| format!("no line {end}"))?;
    Ok(format!("{before}{start}{text}{end}{after}"))
}

/// Returns the first `rows` rows of [`SUMMARY`] as a table, followed by their version and CPU.
fn format_summary(rows: usize) -> Result<String> {
    let mut table = String::from(
        "\n| task | compared with | its time | our time | our speed (above 1× is faster) |\n\
         |---|---|---:|---:|---:|\n",
    );
    for (task, baseline, [run, keys, call, against, size]) in SUMMARY.into_iter().take(rows) {
        let run = read_recorded_run(run)?;
        let not_recorded = || format!("not recorded: {task}");
        let (host, (_, [_, p10, p90])) = run
            .hosts
            .iter()
            .find_map(|host| Some((host, host.find_ratios(keys, call, against, size)?)))
            .ok_or_else(not_recorded)?;
        let time =
            |call| host.nanoseconds(keys, call, size).map(round_time).ok_or_else(not_recorded);
        let (theirs, ours) = (time(against)?, time(call)?);

        // Readers divide the printed times, and the median of the rounds' ratios can differ from that.
        let speedup = theirs / ours;
        let (theirs, ours) = (format_time(theirs), format_time(ours));
        let decimals = match speedup {
            ..1.0 => 2,
            ..10.0 => 1,
            _ => 0,
        };
        let about = if (p10..=p90).contains(&1.0) { "about " } else { "" };
        table += &format!(
            "| {task} | {baseline} | {theirs} | {ours} | {about}{speedup:.decimals$}× |\n"
        );
    }
    Ok(format!("{table}\n{}\n\n", describe_summary_runs()?))
}

/// Returns the sentence that names the version and the CPU of the runs in [`SUMMARY`]. Fails unless
/// they are from one CPU and one commit without changes, because readers compare the rows' times.
fn describe_summary_runs() -> Result<String> {
    let reference = read_recorded_run("single")?;
    let commit = reference.version("commit").ok_or("single.json has no commit")?;
    let version = reference.version("copartition").ok_or("single.json has no version")?;
    let cpu = reference.cpu();
    if commit.ends_with("-dirty") {
        return Err(format!("single.json must be from a commit without changes, got {commit}"));
    }

    for (_, _, [name, ..]) in SUMMARY {
        let run = read_recorded_run(name)?;
        if (run.version("commit"), run.cpu()) != (Some(commit), cpu) {
            return Err(format!("{name}.json must be from {commit} on {cpu}, as single.json is"));
        }
    }
    Ok(format!("Measured with copartition {version} (commit {commit}) on {cpu}."))
}

/// Rounds to the three significant digits that [`format_time`] prints.
fn round_time(nanoseconds: f64) -> f64 {
    let step = 10_f64.powf(nanoseconds.log10().floor() - 2.0);
    (nanoseconds / step).round() * step
}

fn format_time(nanoseconds: f64) -> String {
    let (time, unit) =
        if nanoseconds < 1000.0 { (nanoseconds, "ns") } else { (nanoseconds / 1000.0, "µs") };
    let decimals = match time {
        ..10.0 => 2,
        ..100.0 => 1,
        _ => 0,
    };
    format!("{time:.decimals$} {unit}")
}

/// Returns the Markdown for one recorded run: its conditions, its charts and its tables.
fn format_run(name: &str) -> Result<String> {
    let run = read_recorded_run(name)?;
    let charts = CHARTS.iter().filter(|chart| chart.run == name);
    let charts: String =
        charts.map(|chart| format!("![{}]({})\n", chart.title, chart.file)).collect();
    let gap = if charts.is_empty() { "" } else { "\n" };
    Ok(format!("\n{}\n{gap}{charts}{}\n", run.describe_conditions(), benches::format_tables(&run)))
}

fn read_recorded_run(run: &str) -> Result<Run> {
    serde_json::from_str(&read_results_file(&format!("{run}.json"))?)
        .map_err(|error| format!("{run}.json: {error}"))
}

fn read_results_file(file: &str) -> Result<String> {
    std::fs::read_to_string(results_path(file))
        .map_err(|error| format!("benches/results/{file}: {error}"))
}

/// Resolves a path relative to `benches/results/`.
fn results_path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("results").join(file)
}
