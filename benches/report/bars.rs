//! The bars of `bars.toml`: which calls are compared, and how fast they must be.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{Map, Processor, Result};

/// Returns the bars of a benchmark, by language.
///
/// # Errors
///
/// When there is no such benchmark, or `bars.toml` cannot be read.
pub fn load_bars(benchmark: &str) -> Result<Map<Vec<Bar>>> {
    let mut all: Map<Map<Vec<Bar>>> =
        toml::from_str(include_str!("../bars.toml")).map_err(|why| format!("bars.toml: {why}"))?;
    let known: Vec<String> = all.keys().cloned().collect();
    all.swap_remove(benchmark)
        .ok_or_else(|| format!("no benchmark {benchmark}, only {}", known.join(", ")))
}

/// Two calls, and the limit for the ratio of their times.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bar {
    /// What is timed: a hash, a type of keys or a command. All that a host times when empty.
    #[serde(default)]
    pub keys: Vec<String>,
    /// The call that the bar is about.
    pub call: String,
    /// The call that it is compared with.
    pub against: String,
    /// The limit for the ratio.
    pub bar: Limit,
    /// The limits that replace `bar` on some kinds of processors.
    #[serde(default)]
    pub on: BTreeMap<Processor, Limit>,
    /// The columns of the table that it is for. Those that the bars before it leave when empty.
    #[serde(default)]
    pub sizes: Vec<String>,
}

impl Bar {
    /// Returns the limit for a processor, by its name in a recorded run.
    pub fn limit_on(&self, cpu: &str) -> &Limit {
        Processor::from_cpu_name(cpu).and_then(|kind| self.on.get(&kind)).unwrap_or(&self.bar)
    }
}

/// The limit for a ratio, written as in the tables: `>= 4x faster`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct Limit {
    text: String,
    /// Whether the ratio is how many times faster the call is, not how many times as long it takes.
    pub is_speedup: bool,
    pub(crate) is_memory_limit: bool,
    /// The most or the least that the ratio may be; `None` when it is only shown.
    pub ratio: Option<f64>,
}

impl Limit {
    /// Turns the two times of one round into the ratio that the bar is about.
    pub(crate) fn compute_ratio(&self, call: f64, against: f64) -> f64 {
        if self.is_speedup { against / call } else { call / against }
    }

    /// Whether a ratio meets the bar. Without a limit it always does.
    pub(crate) fn is_met(&self, ratio: f64) -> bool {
        self.ratio.is_none_or(|bar| if self.is_speedup { ratio >= bar } else { ratio <= bar })
    }
}

impl TryFrom<String> for Limit {
    type Error = String;

    fn try_from(text: String) -> Result<Self> {
        let (faster, ratio) = match *text.split(' ').collect::<Vec<_>>().as_slice() {
            ["faster"] => (true, Some("1")),
            [">=", ratio, "faster"] => (true, Some(ratio)),
            ["<=", ratio, "its", "time" | "size"] => (false, Some(ratio)),
            ["times", "faster,", "no", "bar"] => (true, None),
            ["times", "its", "time,", "no", "bar"] => (false, None),
            _ => return Err(format!("not a bar: {text}")),
        };
        let ratio = ratio.map(|ratio| ratio.trim_end_matches('x').parse()).transpose();
        let ratio = ratio.map_err(|why| format!("{text}: {why}"))?;
        Ok(Self { is_memory_limit: text.ends_with("size"), text, is_speedup: faster, ratio })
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
