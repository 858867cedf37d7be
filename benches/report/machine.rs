//! Describes the machine that a benchmark ran on, so that the description can be stored with the
//! results.

use std::process::Command;

use serde::{Deserialize, Serialize};

/// The CPU, the operating system and the date of a run.
#[derive(Debug, Deserialize, Serialize)]
pub(crate) struct Machine {
    pub(crate) cpu: String,
    cores: usize,
    system: String,
    /// The load averages of the last 1, 5 and 15 minutes before the run.
    pub(crate) load: String,
    date: String,
}

impl Machine {
    /// Describes this machine. `load` is left empty, because it was measured before the run and
    /// comes from the benchmark's output.
    pub(crate) fn current() -> Self {
        Self {
            cpu: cpu_description(),
            cores: std::thread::available_parallelism().map_or(0, usize::from),
            system: command_output("uname", &["-srm"]),
            load: String::new(),
            date: command_output("date", &["-u", "+%F"]),
        }
    }
}

impl std::fmt::Display for Machine {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { cpu, cores, system, date, .. } = self;
        write!(f, "{cpu}, {cores} cores, {system}; {date}")
    }
}

/// A CPU family that can have its own performance targets in `bars.toml`.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(rename_all = "lowercase")]
pub enum Processor {
    /// AMD Zen 5.
    Zen5,
    /// Intel Xeon.
    Xeon,
}

impl Processor {
    /// Recognizes the family in a description such as `AMD EPYC, family 26, model 2`.
    pub(crate) fn from_cpu_name(cpu: &str) -> Option<Self> {
        let cpu = cpu.to_lowercase();
        if cpu.starts_with("amd") && cpu.contains(", family 26,") {
            return Some(Self::Zen5);
        }
        cpu.contains("xeon").then_some(Self::Xeon)
    }
}

/// Runs a program and returns its trimmed standard output, or `unknown` if it cannot be started.
pub(crate) fn command_output(program: &str, arguments: &[&str]) -> String {
    let output = Command::new(program).args(arguments).output();
    let text = output.map(|output| String::from_utf8_lossy(&output.stdout).trim().to_owned());
    text.unwrap_or_else(|_| "unknown".into())
}

/// Returns the load averages of the last 1, 5 and 15 minutes.
pub(crate) fn current_load_averages() -> String {
    parse_load_averages(&std::fs::read_to_string("/proc/loadavg").unwrap_or_default())
}

/// Extracts the three load averages from the contents of `/proc/loadavg`.
pub(crate) fn parse_load_averages(loadavg: &str) -> String {
    loadavg.split_whitespace().take(3).collect::<Vec<_>>().join(" ")
}

/// Returns the CPU's name, family and model. A name such as `AMD EPYC` alone does not identify the
/// generation.
fn cpu_description() -> String {
    let info = std::fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let field = |name: &str| {
        let mut fields = info.lines().filter_map(|line| line.split_once(':'));
        fields.find(|(field, _)| field.trim() == name).map_or("unknown", |(_, value)| value.trim())
    };
    format!("{}, family {}, model {}", field("model name"), field("cpu family"), field("model"))
}
