//! The value of `--history` that a report suggests.

use crate::arguments::format_timestamp;
use crate::inference::Inference;

/// Returns the value for these ascending partition counts.
///
/// Records do not show when a count changed, since many keys fit both counts, and a wrong time fails right
/// records. Only a stale count gets a time at which it ended, because its later records are to fail.
pub(crate) fn format_history_argument(counts: &[u32], inference: &Inference) -> String {
    let stale = inference.stale_component();
    let end = stale.and_then(|stale| {
        Some((stale.partition_count.get(), inference.period_with_larger_count(stale)?.first))
    });
    let befores = std::iter::once(&0).chain(counts);
    let eras = counts.iter().zip(befores).map(|(count, before)| match end {
        Some((stale, time)) if stale == *before => format!("{count}@{}", format_timestamp(time)),
        _ => count.to_string(),
    });
    eras.collect::<Vec<_>>().join(",")
}
