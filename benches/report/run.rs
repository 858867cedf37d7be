//! Evaluates one run of a benchmark. It converts the measured times to ratios, summarizes them as
//! percentiles, and decides whether each performance target (a [`Bar`]) is met.
//!
//! The types in this file define the format of `benches/results/*.json`.

use indexmap::IndexSet;
use serde::{Deserialize, Serialize};

use crate::machine::{self, Machine};
use crate::timings::Timings;
use crate::{Bar, Limit, Map, Result};

/// The unit of every workload that does not name another one.
const TIME_UNIT: &str = "nanoseconds_a_key";

/// The results of one run of a benchmark.
#[derive(Debug, Deserialize, Serialize)]
pub struct Run {
    format: u32,
    pub(crate) machine: Machine,
    /// The load averages at the end of the run.
    load_after: String,
    versions: Map<String>,
    /// The results of each environment that was measured.
    pub hosts: Vec<Host>,
    /// The environments that could not be measured on this machine.
    pub not_measured: Vec<NotMeasured>,
}

/// The results of one environment, such as a language or the shell.
#[derive(Debug, Deserialize, Serialize)]
pub struct Host {
    /// The name of the environment, as in `bars.toml`.
    pub host: String,
    /// The result of each bar, for each workload.
    pub bars: Vec<Row>,
    /// The median measurements, by unit, workload, call and input size.
    #[serde(flatten)]
    medians: Map<Map<Map<Map<f64>>>>,
}

impl Host {
    /// Returns the row that compares two calls on a workload, and its ratios at an input size.
    pub fn find_ratios(
        &self,
        keys: &str,
        call: &str,
        against: &str,
        size: &str,
    ) -> Option<(&Row, [f64; 3])> {
        self.bars
            .iter()
            .filter(|row| row.keys == keys && row.call == call && row.against == against)
            .find_map(|row| Some((row, *row.ratios.get(size)?)))
    }

    /// Returns the median time per key of a call, for a workload and an input size.
    pub fn nanoseconds(&self, keys: &str, call: &str, size: &str) -> Option<f64> {
        self.medians.get(TIME_UNIT)?.get(keys)?.get(call)?.get(size).copied()
    }
}

/// The result of one bar for one workload, which is a row in the tables.
#[derive(Debug, Deserialize, Serialize)]
pub struct Row {
    /// The workload, such as a hash function, a key type or a CLI command.
    pub keys: String,
    /// The call that is being evaluated.
    pub call: String,
    /// The baseline that `call` is compared with.
    pub against: String,
    /// The limit for the ratio.
    pub bar: Limit,
    /// For each input size: the median, the 10th and the 90th percentile of the rounds' ratios.
    pub ratios: Map<[f64; 3]>,
    /// One of `met`, `missed`, `missed at SIZES` and `not measured: REASON`, or `-` if the bar has
    /// no threshold.
    pub verdict: String,
}

/// An environment that could not be measured.
#[derive(Debug, Deserialize, Serialize)]
pub struct NotMeasured {
    /// The name of the environment, as in `bars.toml`.
    pub host: String,
    /// The reason: a tool that is missing, or a program that failed.
    pub why: String,
    /// The number of bars that could not be checked as a result.
    bars: usize,
}

impl Run {
    /// Parses the output of the benchmark programs, and evaluates `bars` on it.
    ///
    /// A tab-separated line `host, NAME` starts the output of an environment. A line `load,
    /// AVERAGES` gives the load averages before the run. `Timings::parse_line` describes all other
    /// lines.
    ///
    /// # Errors
    ///
    /// If the output is malformed, or a bar refers to something that was not timed.
    pub fn new(bars: &Map<Vec<Bar>>, output: &str) -> Result<Self> {
        let mut run = Self {
            format: 1,
            machine: Machine::current(),
            load_after: machine::current_load_averages(),
            versions: Map::from([
                (
                    "commit".to_owned(),
                    machine::command_output("git", &["describe", "--always", "--dirty"]),
                ),
                ("copartition".to_owned(), env!("CARGO_PKG_VERSION").to_owned()),
                ("rustc".to_owned(), machine::command_output("rustc", &["--version"])),
            ]),
            hosts: Vec::new(),
            not_measured: Vec::new(),
        };

        let mut hosts: Vec<(&str, Timings)> = Vec::new();
        for line in output.lines() {
            match (line.split_once('\t'), hosts.last_mut()) {
                (Some(("load", load)), _) => run.machine.load = machine::parse_load_averages(load),
                (Some(("host", name)), _) => hosts.push((name, Timings::default())),
                (_, Some((_, timings))) => timings.parse_line(line)?,
                (_, None) => return Err(format!("no host before: {line}")),
            }
        }

        for (name, timings) in hosts {
            let host = name.to_owned();
            let bars = bars.get(name).ok_or_else(|| format!("bars.toml has no bars for {name}"))?;
            if let Some(reason) = timings.not_measured {
                let bars = bars.iter().filter(|bar| bar.bar.ratio.is_some()).count();
                run.not_measured.push(NotMeasured { host, why: reason, bars });
                continue;
            }
            run.hosts.push(Host {
                host,
                bars: evaluate_bars(bars, &run.machine.cpu, &timings)?,
                medians: compute_medians(&timings),
            });
            run.versions.extend(timings.versions);
        }
        run.versions.sort_keys();
        Ok(run)
    }

    /// Returns the CPU, the operating system and the date of the run.
    pub(crate) fn machine_description(&self) -> String {
        self.machine.to_string()
    }

    /// Describes the machine, the date, the load and the versions of all measured software.
    pub fn describe_conditions(&self) -> String {
        let load = self.load_after.split(' ').next().unwrap_or_default();
        let versions = self.versions.iter().map(|(name, version)| {
            // Some tools print their name as part of their version.
            if version.starts_with(name) { version.clone() } else { format!("{name} {version}") }
        });
        let versions = versions.collect::<Vec<_>>().join(", ");
        format!("{}; load average {load} at the end.\n\nVersions: {versions}.", self.machine)
    }

    /// Returns the version of a measured package or tool. The name `commit` gives the checkout's.
    pub fn version(&self, name: &str) -> Option<&str> {
        self.versions.get(name).map(String::as_str)
    }

    /// Returns the CPU's name, family and model.
    pub fn cpu(&self) -> &str {
        &self.machine.cpu
    }

    /// Returns the rows of all environments.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        self.hosts.iter().flat_map(|host| &host.bars)
    }

    /// Returns whether a bar for memory was missed. Unlike a speed goal, that is a documented limit.
    pub fn exceeds_memory_limit(&self) -> bool {
        let mut rows = self.rows().filter(|row| row.bar.is_memory_limit);
        rows.any(|row| row.ratios.values().any(|[median, ..]| !row.bar.is_met(*median)))
    }

    /// Returns whether any environment could not be measured.
    pub fn is_partial(&self) -> bool {
        !self.not_measured.is_empty()
    }

    /// Returns a line with the numbers of bars that were met, missed and not measured.
    pub fn summary(&self) -> String {
        let count = |verdict: &str| {
            let rows_with_threshold = self.rows().filter(|row| row.bar.ratio.is_some());
            rows_with_threshold.filter(|row| row.verdict.starts_with(verdict)).count()
        };
        let met = count("met");
        let missed = count("missed");
        let in_skipped_hosts: usize = self.not_measured.iter().map(|host| host.bars).sum();
        let not_measured = count("not measured") + in_skipped_hosts;
        format!("{met} bars met, {missed} missed, {not_measured} not measured")
    }
}

/// Evaluates the bars of one environment, with the limits for `cpu`. Returns a row for each bar and
/// each of its workloads.
fn evaluate_bars(bars: &[Bar], cpu: &str, timings: &Timings) -> Result<Vec<Row>> {
    let mut rows: Vec<Row> = Vec::new();
    for bar in bars {
        let bar_for_cpu = Bar { bar: bar.limit_on(cpu).clone(), ..bar.clone() };
        let workloads: Vec<&String> = if bar.keys.is_empty() {
            timings.cells.keys().collect()
        } else {
            bar.keys.iter().collect()
        };
        for workload in workloads {
            let row = evaluate_bar(&bar_for_cpu, workload, &rows, timings)?;
            rows.push(row);
        }
    }
    if rows.is_empty() { Err("nothing was timed".into()) } else { Ok(rows) }
}

/// Evaluates one bar for one workload. `earlier_rows` show which input sizes are already covered.
fn evaluate_bar(bar: &Bar, workload: &str, earlier_rows: &[Row], timings: &Timings) -> Result<Row> {
    let Bar { call, against, bar: limit, .. } = bar.clone();
    let measures_memory = timings.units.get(workload).is_some_and(|unit| unit == "megabytes");
    if limit.is_memory_limit != measures_memory {
        return Err(format!(
            "{workload}: a bar for memory, and no other, must say \"its size\", got {limit}"
        ));
    }

    let absence_reason = timings.absent.get(&call).or(timings.absent.get(&against));
    let (ratios, verdict) = if let Some(reason) = absence_reason {
        (Map::new(), format!("not measured: {reason}"))
    } else {
        let covered_sizes = earlier_rows
            .iter()
            .filter(|row| row.keys == workload && row.call == call && row.against == against)
            .flat_map(|row| row.ratios.keys())
            .collect();
        let ratios = compute_ratios(bar, workload, &covered_sizes, timings)?;
        let verdict = format_verdict(&limit, &ratios);
        (ratios, verdict)
    };
    Ok(Row { keys: workload.to_owned(), call, against, bar: limit, ratios, verdict })
}

/// Computes [`Row::ratios`] for the input sizes of `bar`. If the bar lists no sizes, uses all
/// measured sizes that are not in `covered_sizes`.
fn compute_ratios(
    bar: &Bar,
    workload: &str,
    covered_sizes: &IndexSet<&String>,
    timings: &Timings,
) -> Result<Map<[f64; 3]>> {
    let by_size = timings.cells.get(workload).ok_or_else(|| format!("not timed: {workload}"))?;
    let sizes: Vec<&String> = if bar.sizes.is_empty() {
        by_size.keys().filter(|size| !covered_sizes.contains(size)).collect()
    } else {
        bar.sizes.iter().collect()
    };

    let mut summaries = Map::new();
    for size in sizes {
        let find_times = |call: &String| {
            let times = by_size.get(size).and_then(|by_call| by_call.get(call));
            times.ok_or_else(|| format!("{call} was not timed: {workload}, {size}"))
        };
        // Each ratio compares times from the same round, because the machine's speed can change
        // between rounds.
        let rounds = find_times(&bar.call)?.iter().zip(find_times(&bar.against)?);
        let ratios = rounds.map(|(call, against)| bar.bar.compute_ratio(*call, *against)).collect();
        summaries.insert(size.clone(), median_and_percentiles(ratios));
    }
    Ok(summaries)
}

/// Returns [`Row::verdict`], which depends on the median ratio at each input size.
fn format_verdict(limit: &Limit, ratios: &Map<[f64; 3]>) -> String {
    let missed_sizes: Vec<&str> = ratios
        .iter()
        .filter(|(_, [median, ..])| !limit.is_met(*median))
        .map(|(size, _)| size.as_str())
        .collect();
    match missed_sizes.as_slice() {
        [] if limit.ratio.is_none() => "-".into(),
        [] => "met".into(),
        // A workload without input sizes has `-` as its only size.
        ["-"] => "missed".into(),
        sizes => format!("missed at {}", sizes.join(", ")),
    }
}

/// Returns the median of each measurement, by unit, workload, call and input size.
fn compute_medians(timings: &Timings) -> Map<Map<Map<Map<f64>>>> {
    let mut medians: Map<Map<Map<Map<f64>>>> = Map::new();
    for (keys, sizes) in &timings.cells {
        let unit = timings.units.get(keys).map_or(TIME_UNIT, String::as_str);
        let calls = medians.entry(unit.into()).or_default().entry(keys.clone()).or_default();
        for (size, by_call) in sizes {
            for (call, times) in by_call {
                let [median, ..] = median_and_percentiles(times.clone());
                calls.entry(call.clone()).or_default().insert(size.clone(), median);
            }
        }
    }
    medians
}

/// Returns the median, the 10th and the 90th percentile, each rounded to three decimal places.
fn median_and_percentiles(mut values: Vec<f64>) -> [f64; 3] {
    values.sort_by(f64::total_cmp);
    [0.5, 0.1, 0.9].map(|quantile| {
        let index = (quantile * values.len().saturating_sub(1) as f64).round() as usize;
        let value = values.get(index).copied().unwrap_or(f64::NAN);
        (value * 1000.0).round() / 1000.0
    })
}
