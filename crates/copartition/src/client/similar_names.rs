//! Finds the names that somebody may have misspelled or shortened.
//!
//! The names of Kafka's tools are close to each other, and a wrong tool gives wrong partitions. So a
//! name that shares a word or a beginning with a known one, and then goes on differently, is not similar.

use alloc::string::String;
use alloc::vec::Vec;

/// The most names in a suggestion.
const MAX_SUGGESTIONS: usize = 4;
/// No name is longer, so that further letters do not matter.
const MAX_NAME_LENGTH: usize = 80;
/// The letter keys of an English keyboard. Each row starts a little further right than the one above.
const KEYBOARD: [&str; 3] = ["qwertyuiop", "asdfghjkl", "zxcvbnm"];
/// Real tools and languages that no rule can tell from a misspelled or shortened name of a client.
const OTHER_TOOLS: &[&str] =
    &["franz", "kafe", "node", "python", "python3", "rskafka", "ruby", "scala", "strimzi"];
/// The fewest letters that count as the beginning of a name.
const MIN_PREFIX_LENGTH: usize = 4;

/// Returns what the closest names stand for, in the given order; empty if no name is close.
pub(super) fn find_closest<T: PartialEq>(
    typed: &str,
    names: impl Iterator<Item = (&'static str, T)>,
) -> Vec<T> {
    let typed = normalize(typed);
    let (mut fewest, mut found) = (usize::MAX, Vec::new());
    for (name, meant) in names {
        let Some(typos) = count_typos(&typed, &normalize(name)) else { continue };
        if typos < fewest {
            fewest = typos;
            found.clear();
        }
        if typos == fewest && found.len() < MAX_SUGGESTIONS && !found.contains(&meant) {
            found.push(meant);
        }
    }
    found
}

/// Returns the names that start with `typed`, if they all fit into one suggestion. So `confluent` is
/// completed, and `kafka` is not.
pub(super) fn find_completions(
    typed: &str,
    names: impl Iterator<Item = &'static str>,
) -> Vec<&'static str> {
    let prefix = normalize(typed);
    let mut found = Vec::new();
    if prefix.len() < MIN_PREFIX_LENGTH || OTHER_TOOLS.contains(&prefix.as_str()) {
        return found;
    }

    for name in names {
        if normalize(name).starts_with(prefix.as_str()) {
            found.push(name);
        }
    }
    if found.len() > MAX_SUGGESTIONS {
        found.clear();
    }
    found
}

/// The letters and digits of a name, in lower case.
fn normalize(name: &str) -> String {
    let letters = name.chars().filter(char::is_ascii_alphanumeric).take(MAX_NAME_LENGTH);
    letters.map(|letter| letter.to_ascii_lowercase()).collect()
}

/// Counts the typing mistakes; `None` if `typed` is more probably another name.
fn count_typos(typed: &str, name: &str) -> Option<usize> {
    if typed == name {
        return Some(0);
    }
    if OTHER_TOOLS.contains(&typed) {
        return None;
    }
    // So many names contain "kafka" that only the rest tells them apart.
    let is_crowded = typed.contains("kafka") && name.contains("kafka");
    if is_crowded && typed.starts_with("kafka") != name.starts_with("kafka") {
        return None;
    }
    let [typed, name] = [typed, name].map(|text| match is_crowded {
        true => text.replacen("kafka", "", 1).into_bytes(),
        false => text.into(),
    });
    let most = match name.len() {
        // A short name with another first letter is another name.
        0..=5 if typed.first() != name.first() => 0,
        0..=3 if !is_crowded => 0,
        0..=4 if is_crowded => usize::from(is_keyboard_typo(&typed, &name)),
        0..=11 => 1,
        _ => 2,
    };
    (1..=most).find(|&edits| is_within_edit_distance(&typed, &name, edits))
}

/// Whether a letter is missing or doubled, two are swapped, or one is replaced by its neighbor on the
/// keyboard.
fn is_keyboard_typo(typed: &[u8], name: &[u8]) -> bool {
    if typed.len() != name.len() {
        return typed.iter().all(|letter| name.contains(letter));
    }
    let place = |letter: u8| {
        let mut rows = KEYBOARD.iter().enumerate();
        rows.find_map(|(row, keys)| Some((row, 2 * keys.find(char::from(letter))? + row)))
    };
    let mut differences = typed.iter().zip(name).filter(|(one, other)| one != other);
    match (differences.next(), differences.next()) {
        (Some((&one, &other)), None) => place(one)
            .zip(place(other))
            .is_some_and(|(one, other)| one.0.abs_diff(other.0) + one.1.abs_diff(other.1) == 2),
        (_, second) => second.is_some(),
    }
}

/// Whether so many edits make one text the other. An edit adds, removes or replaces a letter, or swaps
/// two that are next to each other.
fn is_within_edit_distance(one: &[u8], other: &[u8], edits: usize) -> bool {
    let ([first, rest @ ..], [other_first, other_rest @ ..]) = (one, other) else {
        return one.len().max(other.len()) <= edits;
    };
    if first == other_first {
        return is_within_edit_distance(rest, other_rest, edits);
    }
    let Some(edits) = edits.checked_sub(1) else { return false };
    let after_swap = rest.strip_prefix(&[*other_first]).zip(other_rest.strip_prefix(&[*first]));
    let mut ways =
        [(rest, other), (one, other_rest), (rest, other_rest)].into_iter().chain(after_swap);
    ways.any(|(one, other)| is_within_edit_distance(one, other, edits))
}
