//! Compares a run with a recorded one, to find real slowdowns.

use crate::{Row, Run};

/// How much slower than the recorded run's slow rounds a median may be. Two runs of the same code
/// have differed by a factor of 1.28.
const MAX_SLOWDOWN: f64 = 1.3;

/// Describes each ratio of `run` that is clearly worse than in `recorded`. Returns `None` if the two
/// ran on different kinds of CPU, because their ratios are then not comparable.
pub fn find_slowdowns(run: &Run, recorded: &Run) -> Option<Vec<String>> {
    if run.machine.cpu != recorded.machine.cpu {
        return None;
    }

    let mut slowdowns = Vec::new();
    for host in &run.hosts {
        let Some(before) = recorded.hosts.iter().find(|other| other.host == host.host) else {
            continue;
        };
        for row in host.bars.iter().filter(|row| !row.bar.is_memory_limit) {
            let Row { keys, call, against, .. } = row;
            for (size, ratios) in &row.ratios {
                let Some((old_row, old_ratios)) = before.find_ratios(keys, call, against, size)
                else {
                    continue;
                };
                let [median, ..] = to_time_ratios(row, *ratios);
                let [old_median, _, old_p90] = to_time_ratios(old_row, old_ratios);
                if median > old_p90 * MAX_SLOWDOWN {
                    slowdowns.push(format!(
                        "{call} ({keys}, {size}) takes {median:.3} of the time of {against}, and \
                         took {old_median:.3}"
                    ));
                }
            }
        }
    }
    Some(slowdowns)
}

/// Converts a row's median and percentiles to our time divided by the baseline's.
fn to_time_ratios(row: &Row, [median, p10, p90]: [f64; 3]) -> [f64; 3] {
    if row.bar.is_speedup { [median, p90, p10].map(f64::recip) } else { [median, p10, p90] }
}
