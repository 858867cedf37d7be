//! The names of fields where keys are redacted. A name comes from the input, and may itself be a value:
//! the first row of a table without a header, or a member of a JSON object that maps ids to something.
//! So a name is shown only if the events give a reason to take it for one.

use hashbrown::{HashMap, HashSet};

use super::events::Events;

/// Returns the names to show. `given` are those that the user wrote, which stay.
pub(super) fn shown_names(names: &[String], first: &[Events], given: &[&String]) -> Vec<String> {
    let values = |field| {
        let columns = first.iter().filter_map(move |events| events.column(field));
        columns.flat_map(|column| (0..column.len()).filter_map(|row| column.key(row)))
    };
    let is_like_its_values = |(field, name): (usize, &String)| {
        let name = name.as_bytes();
        let has_sign = name.iter().any(is_sign_of_value);
        values(field).any(|value| value == name || has_sign && shape(value).eq(shape(name)))
    };
    let is_unlike_its_values = |(field, name): (usize, &String)| {
        let has_sign = |text: &[u8]| text.iter().any(is_sign_of_value);
        let count = values(field).count();
        count >= LEAST_VALUES && !has_sign(name.as_bytes()) && values(field).all(has_sign)
            || count >= RARELY && RARELY * count_unique(values(field)) <= count
    };
    let fields = || names.iter().enumerate();
    let header_may_be_data =
        fields().any(is_like_its_values) || !fields().any(is_unlike_its_values);
    let events: usize = first.iter().map(Events::len).sum();
    // An id is a member of some events, and a field is one of nearly all.
    let is_often_missing = |field| 10 * values(field).count() < 9 * events;
    let levels: HashSet<&[u8]> =
        names.iter().flat_map(|name| name.split('.')).map(str::as_bytes).collect();
    let also_values: HashSet<&[u8]> =
        (0..names.len()).flat_map(values).filter(|value| levels.contains(value)).collect();
    let may_be_value = |name: &str| {
        name.split('.').any(|level| {
            // Logstash starts some names with `@`.
            let letters = level.trim_start_matches('@').as_bytes();
            letters.iter().any(is_sign_of_value) || also_values.contains(level.as_bytes())
        })
    };
    let shown = |(field, name): (usize, &String)| {
        let is_hidden = !given.contains(&name)
            && (header_may_be_data || is_often_missing(field) || may_be_value(name));
        if is_hidden { format!("{HIDDEN}{})", field + 1) } else { name.clone() }
    };
    fields().map(shown).collect()
}

/// Fewer values do not show what the values of a field look like.
const LEAST_VALUES: usize = 20;
/// If at most one value in this many is unique, a name that equals no value is unlikely to be data.
const RARELY: usize = 100;

/// Counts the values that occur only once.
fn count_unique<'a>(values: impl Iterator<Item = &'a [u8]>) -> usize {
    let mut counts: HashMap<&[u8], usize> = HashMap::new();
    for value in values {
        *counts.entry(value).or_default() += 1;
    }
    counts.values().filter(|count| **count == 1).count()
}

/// Whether a name is a placeholder such as `(field 3)`.
pub(super) fn is_hidden(name: &str) -> bool {
    name.starts_with(HIDDEN)
}

const HIDDEN: &str = "(field ";

/// Ids and addresses have these, and names seldom do.
const fn is_sign_of_value(byte: &u8) -> bool {
    byte.is_ascii_digit() || *byte == b'@'
}

/// The signs of a text without its letters and digits.
fn shape(text: &[u8]) -> impl Iterator<Item = &u8> {
    text.iter().filter(|byte| !byte.is_ascii_alphanumeric())
}
