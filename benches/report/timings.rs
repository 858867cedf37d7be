//! The output of the timed programs: one line per cell, with its time in each round.

use crate::{Map, Result};

/// What the programs of one host printed.
#[derive(Default)]
pub(crate) struct Timings {
    /// The time of each round, by keys, size and call.
    pub(crate) cells: Map<Map<Map<Vec<f64>>>>,
    pub(crate) versions: Map<String>,
    /// Calls that this machine cannot run, and why.
    pub(crate) absent: Map<String>,
    /// By keys, where the numbers are not nanoseconds per key.
    pub(crate) units: Map<String>,
    /// Why nothing was timed.
    pub(crate) not_measured: Option<String>,
}

impl Timings {
    /// Reads a line: `KEYS, SIZE, CALL, TIME,TIME,...`, `version, NAME, VERSION`, `absent, CALL, WHY`,
    /// `unit, KEYS, UNIT` or `not measured, WHY`, with tabs between.
    pub(crate) fn parse_line(&mut self, line: &str) -> Result {
        match *line.split('\t').collect::<Vec<_>>().as_slice() {
            ["not measured", why] => self.not_measured = Some(why.into()),
            ["version", name, version] => _ = self.versions.insert(name.into(), version.into()),
            ["absent", call, why] => _ = self.absent.insert(call.into(), why.into()),
            ["unit", keys, unit] => _ = self.units.insert(keys.into(), unit.into()),
            [keys, size, call, times] => {
                let time = |text: &str| text.parse().map_err(|why| format!("{line}: {why}"));
                let times = times.split(',').map(time).collect::<Result<_>>()?;
                let sizes = self.cells.entry(keys.into()).or_default();
                sizes.entry(size.into()).or_default().insert(call.into(), times);
            }
            _ => return Err(format!("not a line of timings: {line}")),
        }
        Ok(())
    }
}
