//! Fuzzy matching for the "did you mean" hints: finds the known names that a user may have
//! misspelled or shortened.
//!
//! The matching is deliberately strict. Many Kafka tools have similar names, and suggesting the
//! wrong tool leads to wrong partitions. So `kafkajz` is matched with `kafkajs`, but a name that
//! only shares a word or a prefix with a known name is not matched.

use alloc::string::String;
use alloc::vec::Vec;

/// The maximum number of names in the hint for a misspelling.
const MAX_SUGGESTIONS: usize = 4;
/// The maximum number of names that a prefix may stand for.
const MAX_COMPLETIONS: usize = 5;
/// The number of characters of a name that are compared. No known name is longer.
const MAX_NAME_LENGTH: usize = 80;
/// The letter keys of an English keyboard. Each row starts a little further right than the one
/// above.
const KEYBOARD: [&str; 3] = ["qwertyuiop", "asdfghjkl", "zxcvbnm"];
/// Names of real tools, languages, hashes and settings that look like a misspelled or shortened name
/// of ours, and must not be corrected to it. They are normalized, as .NET's
/// `Partitioner.Murmur2Random` is here.
const OTHER_NAMES: &[&str] = &[
    "crc32c",
    "fnv1",
    "franz",
    "kafe",
    "murmur2a",
    "node",
    "partitionermurmur2random",
    "python",
    "python3",
    "rskafka",
    "ruby",
    "scala",
    "strimzi",
];
/// The minimum length of a prefix that [`find_completions`] completes.
const MIN_PREFIX_LENGTH: usize = 4;

/// Takes pairs of a name and a value, and returns the values whose names need the fewest
/// corrections to match `typed`. The result keeps the input order, has no duplicates, and is empty
/// if no name is close.
pub(super) fn find_closest<T: PartialEq>(
    typed: &str,
    names: impl Iterator<Item = (&'static str, T)>,
) -> Vec<T> {
    let typed = normalize(typed);
    let mut min_typos = usize::MAX;
    let mut found = Vec::new();
    for (name, value) in names {
        let Some(typos) = count_typos(&typed, &normalize(name)) else { continue };
        if typos < min_typos {
            min_typos = typos;
            found.clear();
        }
        if typos == min_typos && found.len() < MAX_SUGGESTIONS && !found.contains(&value) {
            found.push(value);
        }
    }
    found
}

/// Returns the names that start with `typed`, unless there are more than [`MAX_COMPLETIONS`]. So
/// `confluent` is completed, and `kafka` is not.
pub(super) fn find_completions(
    typed: &str,
    names: impl Iterator<Item = &'static str>,
) -> Vec<&'static str> {
    let prefix = normalize(typed);
    let mut found = Vec::new();
    if prefix.len() < MIN_PREFIX_LENGTH || OTHER_NAMES.contains(&prefix.as_str()) {
        return found;
    }

    for name in names {
        if normalize(name).starts_with(prefix.as_str()) {
            found.push(name);
        }
    }
    if found.len() > MAX_COMPLETIONS {
        found.clear();
    }
    found
}

/// Returns only the ASCII letters and digits of a name, in lowercase.
fn normalize(name: &str) -> String {
    let letters = name.chars().filter(char::is_ascii_alphanumeric).take(MAX_NAME_LENGTH);
    letters.map(|letter| letter.to_ascii_lowercase()).collect()
}

/// Returns the edit distance between two normalized names, or `None` if `typed` is more likely a
/// different name than a misspelling of `name`.
fn count_typos(typed: &str, name: &str) -> Option<usize> {
    if typed == name {
        return Some(0);
    }
    if OTHER_NAMES.contains(&typed) || have_different_numbers(typed, name) {
        return None;
    }

    // So many names contain `kafka` that only the rest of the name distinguishes them.
    let both_contain_kafka = typed.contains("kafka") && name.contains("kafka");
    // The position of the word matters too: `kafka-node` is not a misspelled `node-kafka`.
    if both_contain_kafka && typed.starts_with("kafka") != name.starts_with("kafka") {
        return None;
    }
    let distinguishing_part = |text: &str| -> Vec<u8> {
        if both_contain_kafka { text.replacen("kafka", "", 1).into_bytes() } else { text.into() }
    };
    let typed = distinguishing_part(typed);
    let name = distinguishing_part(name);

    // The shorter the name, the fewer edits it takes to reach an unrelated name.
    let max_edits = match name.len() {
        // A short name with another first letter is a different name.
        0..=5 if typed.first() != name.first() => 0,
        // A very short name must match exactly.
        0..=3 if !both_contain_kafka => 0,
        // A short remainder, such as the `js` of `kafkajs`, allows one edit if that looks like a
        // slip on the keyboard.
        0..=4 if both_contain_kafka => usize::from(is_keyboard_typo(&typed, &name)),
        0..=11 => 1,
        _ => 2,
    };
    (1..=max_edits).find(|&edits| is_within_edit_distance(&typed, &name, edits))
}

/// Returns whether both names have digits, but not the same ones. Such names stand for different
/// hashes: `murmur3` is not a misspelled `murmur2`, although `murmur` is.
fn have_different_numbers(typed: &str, name: &str) -> bool {
    let digits = |text: &str| -> String { text.chars().filter(char::is_ascii_digit).collect() };
    let (typed, name) = (digits(typed), digits(name));
    !typed.is_empty() && !name.is_empty() && typed != name
}

/// Returns whether a single edit between `typed` and `name` looks like a slip on the keyboard: a
/// missing or doubled letter, two swapped letters, or a neighbouring key.
///
/// For the name `js`, it accepts `jz`, because Z is next to S, and rejects `jl`. The caller checks
/// that the names are only one edit apart.
fn is_keyboard_typo(typed: &[u8], name: &[u8]) -> bool {
    if typed.len() != name.len() {
        // A missing or doubled letter introduces no new letter.
        return typed.iter().all(|letter| name.contains(letter));
    }

    let mut differences = typed.iter().zip(name).filter(|(left, right)| left != right);
    match (differences.next(), differences.next()) {
        (Some((&left, &right)), None) => are_adjacent_keys(left, right),
        // Two differences can only be one edit if they are a swap.
        (Some(_), Some(_)) => true,
        (None, _) => false,
    }
}

/// Returns whether two letters are neighbours on the [`KEYBOARD`].
fn are_adjacent_keys(left: u8, right: u8) -> bool {
    let Some((left_row, left_column)) = key_position(left) else { return false };
    let Some((right_row, right_column)) = key_position(right) else { return false };
    // Columns count half keys. Neighbours are two columns apart in one row, or one row and one
    // column apart. The sum also accepts keys two rows apart in one column, such as W and Z.
    left_row.abs_diff(right_row) + left_column.abs_diff(right_column) == 2
}

/// Returns the row and column of a letter on the [`KEYBOARD`]. Columns count half keys, because
/// each row starts half a key further right than the row above.
fn key_position(letter: u8) -> Option<(usize, usize)> {
    KEYBOARD.iter().enumerate().find_map(|(row, keys)| {
        let index = keys.find(char::from(letter))?;
        Some((row, 2 * index + row))
    })
}

/// Returns whether at most `max_edits` edits turn `left` into `right`. An edit inserts, deletes or
/// replaces a letter, or swaps two adjacent letters.
fn is_within_edit_distance(left: &[u8], right: &[u8], max_edits: usize) -> bool {
    let ([left_first, left_rest @ ..], [right_first, right_rest @ ..]) = (left, right) else {
        return left.len().max(right.len()) <= max_edits;
    };
    if left_first == right_first {
        return is_within_edit_distance(left_rest, right_rest, max_edits);
    }

    // The first letters differ, so try each kind of edit and compare what remains.
    let Some(remaining_edits) = max_edits.checked_sub(1) else { return false };
    let after_deletion = (left_rest, right);
    let after_insertion = (left, right_rest);
    let after_replacement = (left_rest, right_rest);
    // This is `Some` only if each side's second letter is the other side's first letter.
    let after_swap =
        left_rest.strip_prefix(&[*right_first]).zip(right_rest.strip_prefix(&[*left_first]));
    [after_deletion, after_insertion, after_replacement]
        .into_iter()
        .chain(after_swap)
        .any(|(left, right)| is_within_edit_distance(left, right, remaining_edits))
}
