//! Formats numbers, times and long text for reports.

use crate::arguments::format_timestamp;

/// The maximum number of characters shown of a key or another user-supplied text. A key can be a
/// megabyte long.
const MAX_SHOWN_CHARS: usize = 100;

/// Truncates text to [`MAX_SHOWN_CHARS`] characters, and appends `…` if it was longer.
pub(crate) fn truncate_for_display(text: String) -> String {
    truncate_chars(MAX_SHOWN_CHARS, text)
}

/// Truncates text to `max_chars` characters, and appends `…` if it was longer.
pub(crate) fn truncate_chars(max_chars: usize, mut text: String) -> String {
    if let Some((end, _)) = text.char_indices().nth(max_chars) {
        text.replace_range(end.., "…");
    }
    text
}

/// Formats partitions as `0, 3, 7`. A long list ends with the number of omitted ones: `5 more`.
pub(crate) fn format_partitions(partitions: &[u32]) -> String {
    const MAX_LISTED: usize = 12;
    let mut items: Vec<_> = partitions.iter().take(MAX_LISTED).map(ToString::to_string).collect();
    if partitions.len() > MAX_LISTED {
        items.push(format!("{} more", partitions.len() - MAX_LISTED));
    }
    items.join(", ")
}

/// Formats a fraction from 0 to 1 as a percentage with one decimal. A value that would only round
/// to 0% or 100% becomes "under 0.1%" or "over 99.9%", so that it does not read as none or all.
pub(crate) fn format_percent(fraction: f64) -> String {
    match fraction {
        0.0..0.0005 if fraction > 0.0 => "under 0.1%".into(),
        0.9995..1.0 => "over 99.9%".into(),
        _ => format!("{:.1}%", fraction * 100.0),
    }
}

/// Formats a timestamp as `2026-11-30 02:10:08.500Z`, and `None` as `-`. The space lets a line wrap
/// after the date.
pub(crate) fn format_time(milliseconds: Option<i64>) -> String {
    milliseconds.map_or_else(|| "-".into(), |time| format_timestamp(time).replacen('T', " ", 1))
}

/// Formats a timestamp as `2026-11-30 02:10`, for a narrow column.
pub(crate) fn format_time_to_minute(milliseconds: i64) -> String {
    let time = format_time(Some(milliseconds));
    time.rsplit_once(':').map_or(time.as_str(), |(minute, _)| minute).into()
}

/// Formats a duration such as `7 hours`, rounded to the largest unit that fits at least twice. The
/// unit is therefore never needed in the singular.
pub(crate) fn format_duration(milliseconds: i64) -> String {
    let units = [("days", 86_400_000), ("hours", 3_600_000), ("min", 60_000), ("s", 1000)];
    let (name, unit_millis) = units
        .into_iter()
        .find(|(_, unit_millis)| milliseconds >= 2 * unit_millis)
        .unwrap_or(("ms", 1));
    format!("{} {name}", milliseconds.saturating_add(unit_millis / 2) / unit_millis)
}

/// Formats an integer, and `None` as `-`.
pub(crate) fn format_optional_number(number: Option<i64>) -> String {
    number.map_or_else(|| "-".into(), |number| number.to_string())
}

/// Formats a number of keys, as `1 key` or `3 keys`.
pub(crate) fn format_key_count(key_count: usize) -> String {
    format!("{key_count} {}", if key_count == 1 { "key" } else { "keys" })
}

/// Formats a number of partitions, as `1 partition` or `3 partitions`.
pub(crate) fn format_partition_count(count: u32) -> String {
    format!("{count} {}", if count == 1 { "partition" } else { "partitions" })
}
