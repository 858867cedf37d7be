//! One run of a benchmark: from times to ratios, their spread, and whether each bar is met.

use indexmap::IndexSet;
use serde::{Deserialize, Serialize};

use crate::machine::{self, Machine};
use crate::timings::Timings;
use crate::{Bar, Limit, Map, Result};

/// One run of a benchmark, as `benches/results/*.json` records it.
#[derive(Debug, Deserialize, Serialize)]
pub struct Run {
    format: u32,
    machine: Machine,
    load_after: String,
    versions: Map<String>,
    /// What was measured.
    pub hosts: Vec<Host>,
    /// What could not be measured here.
    pub not_measured: Vec<NotMeasured>,
}

/// What was measured in one language, or from the shell.
#[derive(Debug, Deserialize, Serialize)]
pub struct Host {
    /// Its name.
    pub host: String,
    /// The rows of its tables.
    pub bars: Vec<Row>,
    /// The median times by unit, keys, call and size.
    #[serde(flatten)]
    medians: Map<Map<Map<Map<f64>>>>,
}

/// A bar for one type of keys, and what was measured.
#[derive(Debug, Deserialize, Serialize)]
pub struct Row {
    /// What is timed.
    pub keys: String,
    /// The call that the bar is about.
    pub call: String,
    /// The call that it is compared with.
    pub against: String,
    /// The limit for the ratio.
    pub bar: Limit,
    /// By size: the median of the ratios within one round, the tenth and the ninetieth percentile.
    pub ratios: Map<[f64; 3]>,
    /// `met`, `missed`, `missed at SIZES`, `not measured: WHY`, or `-` where there is no bar.
    pub verdict: String,
}

/// What was not measured.
#[derive(Debug, Deserialize, Serialize)]
pub struct NotMeasured {
    /// Its name.
    pub host: String,
    /// The tool that is missing, or the program that failed.
    pub why: String,
    /// How many bars that leaves open.
    bars: usize,
}

impl Run {
    /// Reads the output of the timed programs and checks it. A line `host, NAME` comes before what
    /// was printed there, and a line `load, AVERAGES` says how busy the machine was before.
    ///
    /// # Errors
    ///
    /// When a bar is about something that was not timed.
    pub fn new(bars: &Map<Vec<Bar>>, printed: &str) -> Result<Self> {
        let mut run = Self {
            format: 1,
            machine: Machine::current(),
            load_after: machine::current_load_averages(),
            versions: Map::from([
                (
                    "commit".to_owned(),
                    machine::command_output("git", &["describe", "--always", "--dirty"]),
                ),
                ("rustc".to_owned(), machine::command_output("rustc", &["--version"])),
            ]),
            hosts: Vec::new(),
            not_measured: Vec::new(),
        };
        let mut hosts: Vec<(&str, Timings)> = Vec::new();
        for line in printed.lines() {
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
            if let Some(why) = timings.not_measured {
                let bars = bars.iter().filter(|bar| bar.bar.ratio.is_some()).count();
                run.not_measured.push(NotMeasured { host, why, bars });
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

    /// The processor, the system and the day.
    pub(crate) fn machine_description(&self) -> String {
        self.machine.to_string()
    }

    /// The machine, the day, how busy the machine was, and the version of all that was timed.
    pub fn describe_conditions(&self) -> String {
        let load = self.load_after.split(' ').next().unwrap_or_default();
        let versions =
            self.versions.iter().map(|(name, version)| match version.starts_with(name) {
                true => version.clone(),
                false => format!("{name} {version}"),
            });
        let versions = versions.collect::<Vec<_>>().join(", ");
        format!("{}; load average {load} at the end.\n\nVersions: {versions}.", self.machine)
    }

    /// Every row of every host.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        self.hosts.iter().flat_map(|host| &host.bars)
    }

    /// Whether a bar was missed.
    pub fn has_missed_bar(&self) -> bool {
        self.rows().any(|row| row.verdict.starts_with("missed"))
    }

    /// Whether a host could not be measured.
    pub fn is_partial(&self) -> bool {
        !self.not_measured.is_empty()
    }

    /// One line: how many bars were met, were missed and were not measured.
    pub fn summary(&self) -> String {
        let judged = || self.rows().filter(|row| row.bar.ratio.is_some());
        let count = |verdict| judged().filter(|row| row.verdict.starts_with(verdict)).count();
        let (met, missed, absent) = (count("met"), count("missed"), count("not measured"));
        let not_measured = absent + self.not_measured.iter().map(|host| host.bars).sum::<usize>();
        format!("{met} bars met, {missed} missed, {not_measured} not measured")
    }
}

/// Checks the times of a host with its bars.
fn evaluate_bars(bars: &[Bar], cpu: &str, timings: &Timings) -> Result<Vec<Row>> {
    let mut rows: Vec<Row> = Vec::new();
    for bar in bars {
        let bar = &Bar { bar: bar.limit_on(cpu).clone(), ..bar.clone() };
        let all = || timings.cells.keys().cloned().collect();
        for keys in if bar.keys.is_empty() { all() } else { bar.keys.clone() } {
            let Bar { call, against, bar: limit, .. } = bar.clone();
            if limit.is_memory_limit != timings.units.get(&keys).is_some_and(|it| it == "megabytes")
            {
                return Err(format!(
                    "{keys}: a bar for memory, and no other, must say \"its size\", got {limit}"
                ));
            }
            let absent = timings.absent.get(&call).or(timings.absent.get(&against));
            let (ratios, verdict) = if let Some(why) = absent {
                (Map::new(), format!("not measured: {why}"))
            } else {
                let same =
                    |row: &&Row| (&row.keys, &row.call, &row.against) == (&keys, &call, &against);
                let taken = rows.iter().filter(same).flat_map(|row| row.ratios.keys()).collect();
                let ratios = compute_ratios(bar, &keys, &taken, timings)?;
                let verdict = format_verdict(&limit, &ratios);
                (ratios, verdict)
            };
            rows.push(Row { keys, call, against, bar: limit, ratios, verdict });
        }
    }
    if rows.is_empty() { Err("nothing was timed".into()) } else { Ok(rows) }
}

/// The ratios at the sizes of the bar, or at those that are not taken.
fn compute_ratios(
    bar: &Bar,
    keys: &str,
    taken: &IndexSet<&String>,
    timings: &Timings,
) -> Result<Map<[f64; 3]>> {
    let timed = timings.cells.get(keys).ok_or_else(|| format!("not timed: {keys}"))?;
    let left = || timed.keys().filter(|size| !taken.contains(size)).cloned().collect();
    let sizes: Vec<String> = if bar.sizes.is_empty() { left() } else { bar.sizes.clone() };
    let ratios = sizes.into_iter().map(|size| {
        let times = |call: &String| {
            let times = timed.get(&size).and_then(|calls| calls.get(call));
            times.ok_or_else(|| format!("{call} was not timed: {keys}, {size}"))
        };
        // Ratios are computed within one round, since the machine may be slower in the next.
        let rounds = times(&bar.call)?.iter().zip(times(&bar.against)?);
        let ratios = rounds.map(|(call, against)| bar.bar.compute_ratio(*call, *against)).collect();
        Ok((size, median_and_percentiles(ratios)))
    });
    ratios.collect()
}

fn format_verdict(bar: &Limit, ratios: &Map<[f64; 3]>) -> String {
    let missed = ratios.iter().filter(|(_, [median, ..])| !bar.is_met(*median));
    let missed: Vec<&str> = missed.map(|(size, _)| size.as_str()).collect();
    match missed.as_slice() {
        [] if bar.ratio.is_none() => "-".into(),
        [] => "met".into(),
        ["-"] => "missed".into(),
        missed => format!("missed at {}", missed.join(", ")),
    }
}

fn compute_medians(timings: &Timings) -> Map<Map<Map<Map<f64>>>> {
    let mut medians: Map<Map<Map<Map<f64>>>> = Map::new();
    for (keys, sizes) in &timings.cells {
        let unit = timings.units.get(keys).map_or("nanoseconds_a_key", String::as_str);
        let calls = medians.entry(unit.into()).or_default().entry(keys.clone()).or_default();
        for (size, times) in sizes {
            for (call, times) in times {
                let [median, ..] = median_and_percentiles(times.clone());
                calls.entry(call.clone()).or_default().insert(size.clone(), median);
            }
        }
    }
    medians
}

/// The median, the tenth and the ninetieth percentile, to a thousandth.
fn median_and_percentiles(mut values: Vec<f64>) -> [f64; 3] {
    values.sort_by(f64::total_cmp);
    [0.5, 0.1, 0.9].map(|share| {
        let index = (share * values.len().saturating_sub(1) as f64).round() as usize;
        let value = values.get(index).copied().unwrap_or(f64::NAN);
        (value * 1000.0).round() / 1000.0
    })
}
