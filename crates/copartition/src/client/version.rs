//! Versions of clients, such as `1.16.0`.

use alloc::format;
use alloc::string::String;
use core::cmp::Ordering;
use core::iter::repeat;

/// Returns the numbers of a version as people write it: `7.6.2` of `v7.6.2`, `3.4.0` of `3.4.0-1.20`
/// and of `3.4.0.Final`, `7` of `7.x`. Returns `None` for a text that is not a version.
pub(super) fn numeric_part(text: &str) -> Option<&str> {
    let text = text.strip_prefix(['v', 'V']).unwrap_or(text);
    let end = text.find(|character: char| !character.is_ascii_digit() && character != '.');
    let (numbers, label) = text.split_at(end.unwrap_or(text.len()));
    let is_label_part = |byte: u8| byte.is_ascii_alphanumeric() || b".-+_~*".contains(&byte);
    // Without the dot, the start of a commit's hash would pass for a version.
    if !label.is_empty() && (!numbers.contains('.') || !label.bytes().all(is_label_part)) {
        return None;
    }
    let numbers = numbers.strip_suffix('.').filter(|_| !label.is_empty()).unwrap_or(numbers);
    numbers.split('.').all(|part| part.parse::<u32>().is_ok()).then_some(numbers)
}

/// Compares a version with a bound of a range, number by number. `1` is the newest 1.x.
pub fn order(version: &str, bound: &str) -> Ordering {
    let length = version.split('.').count().max(bound.split('.').count());
    let filled = |text, missing| components(text).chain(repeat(missing)).take(length);
    filled(version, u32::MAX).cmp(filled(bound, 0))
}

/// Compares two versions as far as both have numbers, so that `7.6` equals `7.6.2`.
pub(super) fn compare_common_prefix(one: &str, other: &str) -> Ordering {
    let mut orders = components(one).zip(components(other)).map(|(one, other)| one.cmp(&other));
    orders.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
}

/// Returns whether a short version stands for releases on both sides of a bound, as `7.12` does for
/// `7.12.1`.
pub(super) fn spans_bound(version: &str, bound: &str) -> bool {
    let mut further = components(bound).skip(version.split('.').count());
    compare_common_prefix(version, bound).is_eq() && further.any(|number| number > 0)
}

/// Returns whether a version is in a range. `None` is the current version, which is after every
/// `until`.
pub fn is_within(version: Option<&str>, since: Option<&str>, until: Option<&str>) -> bool {
    let Some(version) = version else { return until.is_none() };
    let at_least = |bound| order(version, bound) != Ordering::Less;
    since.is_none_or(at_least) && !until.is_some_and(at_least)
}

/// Returns the newest version before a bound: `1`, which is any 1.x, before `2.0.0`.
pub(super) fn newest_before(bound: &str) -> String {
    let bound = bound.trim_end_matches(".0");
    let (head, last) = bound.split_at(bound.rfind('.').map_or(0, |dot| dot + 1));
    let last = last.parse::<u32>().unwrap_or(0).saturating_sub(1);
    format!("{head}{last}")
}

fn components(version: &str) -> impl Iterator<Item = u32> {
    version.split('.').map(|part| part.parse().unwrap_or(0))
}
