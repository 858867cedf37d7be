//! Decides which field names `choose-key` may show when the user asks to redact keys.
//!
//! A field name comes from the input, and may itself be sensitive data. That happens when the first
//! row of a table without a header is read as the header, and when a JSON object uses ids as its
//! field names. So a name is shown only if the events (the input's rows or objects) give a reason
//! to believe that it really is a name. Any other name is replaced by a placeholder such as
//! `(field 3)`.

use hashbrown::{HashMap, HashSet};

use super::events::EventTable;

/// The start of the placeholder for a hidden name.
const PLACEHOLDER_PREFIX: &str = "(field ";

/// The number of values needed to conclude that all values of a field contain a digit or `@`. A
/// higher number hides the names of more small inputs.
const MIN_VALUES_FOR_PATTERN: usize = 20;

/// If a field has at least this many values for each value that occurs only once, then a name that
/// equals none of its values is unlikely to be data. A higher number hides more names.
const MIN_VALUES_PER_UNIQUE_VALUE: usize = 100;

/// The percentage of events that must have a field for its name to be shown. A real field is in
/// nearly all events, while an id that is used as a field name is in only a few.
const MIN_PRESENCE_PERCENT: usize = 90;

/// Returns the name to show for each of `names`, based on the field's values in `sample`.
///
/// `explicit_names` are the names that the user typed, which are always shown. Any other name is
/// hidden if the entire header may be data, if its field is often missing, or if the name itself
/// looks like a value.
pub(super) fn redact_field_names(
    names: &[String],
    sample: &[EventTable],
    explicit_names: &[&String],
) -> Vec<String> {
    let header_may_be_data = header_may_be_data(names, sample);
    let event_count: usize = sample.iter().map(EventTable::len).sum();
    let levels_seen_as_values = find_levels_seen_as_values(names, sample);

    let is_often_missing =
        |column| 100 * column_values(sample, column).count() < MIN_PRESENCE_PERCENT * event_count;
    let mut display_names = Vec::new();
    for (column, name) in names.iter().enumerate() {
        let is_hidden = !explicit_names.contains(&name)
            && (header_may_be_data
                || is_often_missing(column)
                || looks_like_value(name, &levels_seen_as_values));
        if is_hidden {
            display_names.push(format!("{PLACEHOLDER_PREFIX}{})", column + 1));
        } else {
            display_names.push(name.clone());
        }
    }
    display_names
}

/// Returns whether `name` is a placeholder such as `(field 3)`.
pub(super) fn is_placeholder(name: &str) -> bool {
    name.starts_with(PLACEHOLDER_PREFIX)
}

/// Returns whether the names may be a row of data. They are trusted as a header only if no name
/// resembles its field's values, and at least one name clearly differs from them.
fn header_may_be_data(names: &[String], sample: &[EventTable]) -> bool {
    let fields = || names.iter().map(String::as_bytes).enumerate();
    fields().any(|(column, name)| resembles_values(name, sample, column))
        || !fields().any(|(column, name)| differs_from_values(name, sample, column))
}

/// Returns whether `name` could be one of the values in `column`: it equals one, or it contains a
/// digit or `@` and has the same punctuation as one.
///
/// The name `user-1` resembles the value `user-27`, and the name `user` does not.
fn resembles_values(name: &[u8], sample: &[EventTable], column: usize) -> bool {
    let name_has_digit_or_at = has_digit_or_at_sign(name);
    column_values(sample, column).any(|value| {
        value == name || (name_has_digit_or_at && punctuation(value).eq(punctuation(name)))
    })
}

/// Returns whether there is evidence that `name` is not a value of `column`, assuming that it does
/// not resemble any of those values.
///
/// `user` differs from 20 values such as `user-27`, because only the name has no digit. `status`
/// differs from hundreds of `paid` and `sent`, because a value would almost surely occur again.
/// `alice` above other names that each occur once shows no such evidence.
fn differs_from_values(name: &[u8], sample: &[EventTable], column: usize) -> bool {
    let values = || column_values(sample, column);
    let value_count = values().count();

    let only_values_have_digits = value_count >= MIN_VALUES_FOR_PATTERN
        && !has_digit_or_at_sign(name)
        && values().all(has_digit_or_at_sign);
    if only_values_have_digits {
        return true;
    }
    value_count >= MIN_VALUES_PER_UNIQUE_VALUE
        && value_count >= MIN_VALUES_PER_UNIQUE_VALUE * count_unique(values())
}

/// Returns the dot-separated levels of `names` that also occur as a value of any field.
fn find_levels_seen_as_values<'a>(names: &[String], sample: &'a [EventTable]) -> HashSet<&'a [u8]> {
    let levels: HashSet<&[u8]> =
        names.iter().flat_map(|name| name.split('.')).map(str::as_bytes).collect();
    (0..names.len())
        .flat_map(|column| column_values(sample, column))
        .filter(|value| levels.contains(*value))
        .collect()
}

/// Returns whether any level of `name` contains a digit or `@`, or also occurs as a value. That is
/// true of `seen.4711`, and not of `customer.id` or `@timestamp`.
fn looks_like_value(name: &str, levels_seen_as_values: &HashSet<&[u8]>) -> bool {
    name.split('.').any(|level| {
        // Logstash starts some names with `@`.
        has_digit_or_at_sign(level.trim_start_matches('@').as_bytes())
            || levels_seen_as_values.contains(level.as_bytes())
    })
}

/// Returns the values of one field in all of `sample`, without the missing ones.
fn column_values(sample: &[EventTable], column: usize) -> impl Iterator<Item = &[u8]> {
    sample
        .iter()
        .filter_map(move |events| events.column(column))
        .flat_map(|values| (0..values.len()).filter_map(|row| values.key(row)))
}

/// Counts the values that occur exactly once.
fn count_unique<'a>(values: impl Iterator<Item = &'a [u8]>) -> usize {
    let mut counts: HashMap<&[u8], usize> = HashMap::new();
    for value in values {
        *counts.entry(value).or_default() += 1;
    }
    counts.values().filter(|count| **count == 1).count()
}

/// Returns whether `text` has a digit or `@`. Ids and email addresses do, and names rarely do.
fn has_digit_or_at_sign(text: &[u8]) -> bool {
    text.iter().any(|byte| byte.is_ascii_digit() || *byte == b'@')
}

/// Returns the bytes of `text` that are neither ASCII letters nor digits.
fn punctuation(text: &[u8]) -> impl Iterator<Item = &u8> {
    text.iter().filter(|byte| !byte.is_ascii_alphanumeric())
}
