//! Builds the value of `verify --history` that a report suggests for a topic with several partition
//! counts.

use crate::arguments::format_timestamp;
use crate::inference::Inference;

/// Formats ascending partition counts as a `--history` value, such as `6,12` or `6,12@TIME`.
///
/// The time of a change is normally omitted. The records do not show it exactly, since many keys
/// fit both counts, and a wrong time would make correct records fail. The exception is a stale
/// count, which a producer kept using after the topic grew. It gets an end time, because that
/// producer's later records are meant to fail.
pub(crate) fn format_history_argument(counts: &[u32], inference: &Inference) -> String {
    // The stale count, and the first time that a larger count was used.
    let stale_end = inference.stale_component().and_then(|stale| {
        Some((stale.partition_count.get(), inference.period_with_larger_count(stale)?.first))
    });

    let mut entries = Vec::new();
    let mut previous_count = None;
    for &count in counts {
        // In `--history`, the end of a count is written as the start of the next count.
        if let Some((stale_count, end)) = stale_end
            && previous_count == Some(stale_count)
        {
            entries.push(format!("{count}@{}", format_timestamp(end)));
        } else {
            entries.push(count.to_string());
        }
        previous_count = Some(count);
    }
    entries.join(",")
}
