//! Reads `bars.toml`, which has the performance targets of the benchmarks. Each target, called a
//! bar, compares one of our calls with a baseline and limits the ratio of their times.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{Map, Processor, Result};

/// Returns the bars of a benchmark, grouped by the language or environment that they apply to.
///
/// # Errors
///
/// If there is no such benchmark, or `bars.toml` cannot be parsed.
pub fn load_bars(benchmark: &str) -> Result<Map<Vec<Bar>>> {
    let mut by_benchmark: Map<Map<Vec<Bar>>> = toml::from_str(include_str!("../bars.toml"))
        .map_err(|error| format!("bars.toml: {error}"))?;
    let known_names: Vec<String> = by_benchmark.keys().cloned().collect();
    by_benchmark
        .swap_remove(benchmark)
        .ok_or_else(|| format!("no benchmark {benchmark}, only {}", known_names.join(", ")))
}

/// A performance target: two calls, and a limit on the ratio of their times.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bar {
    /// The workloads that the bar applies to, such as a hash function, a key type or a CLI command.
    /// If empty, it applies to all workloads that were measured.
    #[serde(default)]
    pub keys: Vec<String>,
    /// The call that is being evaluated.
    pub call: String,
    /// The baseline that `call` is compared with.
    pub against: String,
    /// The limit for the ratio.
    pub bar: Limit,
    /// Limits that replace `bar` on particular CPU families.
    #[serde(default)]
    pub on: BTreeMap<Processor, Limit>,
    /// The input sizes that the bar applies to. If empty, it applies to all sizes that earlier bars
    /// for the same calls and workload do not cover.
    #[serde(default)]
    pub sizes: Vec<String>,
}

impl Bar {
    /// Returns the limit that applies to a CPU, given its description in a recorded run.
    pub fn limit_on(&self, cpu: &str) -> &Limit {
        Processor::from_cpu_name(cpu).and_then(|kind| self.on.get(&kind)).unwrap_or(&self.bar)
    }
}

/// A limit on a ratio, parsed from text such as `>= 4x faster` or `<= 1.1x its time`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct Limit {
    /// The original text, which the tables show.
    text: String,
    /// If true, the ratio is the baseline's time divided by ours, so higher is better. If false, it
    /// is our time divided by the baseline's.
    pub is_speedup: bool,
    /// Whether the limit is on memory use (`its size`) instead of time.
    pub(crate) is_memory_limit: bool,
    /// The minimum speedup or the maximum slowdown, or `None` if the ratio is only reported.
    pub ratio: Option<f64>,
}

impl Limit {
    /// Computes the ratio that this limit constrains, from the two times of one round.
    pub(crate) fn compute_ratio(&self, call: f64, against: f64) -> f64 {
        if self.is_speedup { against / call } else { call / against }
    }

    /// Returns whether `ratio` satisfies the limit. This is always true if there is no threshold.
    pub(crate) fn is_met(&self, ratio: f64) -> bool {
        let Some(threshold) = self.ratio else { return true };
        if self.is_speedup { ratio >= threshold } else { ratio <= threshold }
    }
}

impl TryFrom<String> for Limit {
    type Error = String;

    fn try_from(text: String) -> Result<Self> {
        let (is_speedup, ratio) = match *text.split(' ').collect::<Vec<_>>().as_slice() {
            ["faster"] => (true, Some("1")),
            [">=", ratio, "faster"] => (true, Some(ratio)),
            ["<=", ratio, "its", "time" | "size"] => (false, Some(ratio)),
            ["times", "faster,", "no", "bar"] => (true, None),
            ["times", "its", "time,", "no", "bar"] => (false, None),
            _ => return Err(format!("not a bar: {text}")),
        };
        let ratio = ratio.map(|ratio| ratio.trim_end_matches('x').parse()).transpose();
        let ratio = ratio.map_err(|error| format!("{text}: {error}"))?;
        Ok(Self { is_memory_limit: text.ends_with("size"), text, is_speedup, ratio })
    }
}

impl From<Limit> for String {
    fn from(limit: Limit) -> Self {
        limit.text
    }
}

impl std::fmt::Display for Limit {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.pad(&self.text)
    }
}
