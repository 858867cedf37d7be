//! Parses the tab-separated lines that the benchmark programs print.

use crate::{Map, Result};

/// The measurements of one environment, such as Python or Node.js.
#[derive(Default)]
pub(crate) struct Timings {
    /// The time of each round, by workload, input size and call.
    pub(crate) cells: Map<Map<Map<Vec<f64>>>>,
    /// The version of each measured library or tool, by its name.
    pub(crate) versions: Map<String>,
    /// The calls that this machine cannot run, each with the reason.
    pub(crate) absent: Map<String>,
    /// The unit of each workload that is not measured in nanoseconds per key.
    pub(crate) units: Map<String>,
    /// The reason, if the environment could not be measured at all.
    pub(crate) not_measured: Option<String>,
}

impl Timings {
    /// Parses one line and stores its data. The fields are separated by tabs, in one of these
    /// forms:
    ///
    /// - `WORKLOAD SIZE CALL TIME,TIME,...`
    /// - `version NAME VERSION`
    /// - `absent CALL REASON`
    /// - `unit WORKLOAD UNIT`
    /// - `not measured REASON`
    pub(crate) fn parse_line(&mut self, line: &str) -> Result {
        let fields: Vec<&str> = line.split('\t').collect();
        match *fields.as_slice() {
            ["not measured", reason] => self.not_measured = Some(reason.into()),
            ["version", name, version] => {
                self.versions.insert(name.into(), version.into());
            }
            ["absent", call, reason] => {
                self.absent.insert(call.into(), reason.into());
            }
            ["unit", workload, unit] => {
                self.units.insert(workload.into(), unit.into());
            }
            [workload, size, call, times] => {
                let parse_time =
                    |text: &str| text.parse().map_err(|error| format!("{line}: {error}"));
                let times = times.split(',').map(parse_time).collect::<Result<_>>()?;
                let by_size = self.cells.entry(workload.into()).or_default();
                by_size.entry(size.into()).or_default().insert(call.into(), times);
            }
            _ => return Err(format!("not a line of timings: {line}")),
        }
        Ok(())
    }
}
