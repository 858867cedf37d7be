//! Parses and compares client versions, such as `1.16.0`.
//!
//! A version is a string of dot-separated integers. Users may give a partial version such as `1`,
//! which means the newest 1.x release. A *bound* is the `since` or `until` version of a
//! [`Client`](super::Client) row.

use alloc::format;
use alloc::string::String;
use core::cmp::Ordering;
use core::iter::repeat;

/// Returns the numeric part of a version, or `None` if `text` is not a version.
///
/// For example, `v7.6.2` gives `7.6.2`, both `3.4.0-1.20` and `3.4.0.Final` give `3.4.0`, and `7.x`
/// gives `7`.
pub(super) fn numeric_part(text: &str) -> Option<&str> {
    let text = text.trim_prefix(['v', 'V']);
    let label_start = text.find(|character: char| !character.is_ascii_digit() && character != '.');
    let (mut numbers, label) = text.split_at(label_start.unwrap_or(text.len()));

    if !label.is_empty() {
        let is_label_byte = |byte: u8| byte.is_ascii_alphanumeric() || b".-+_~*".contains(&byte);
        // Require a dot, so that a commit hash such as `41f1d0d` is not read as version 41.
        if !numbers.contains('.') || !label.bytes().all(is_label_byte) {
            return None;
        }
        numbers = numbers.trim_suffix('.');
    }

    let is_valid = numbers.split('.').all(|component| component.parse::<u32>().is_ok());
    is_valid.then_some(numbers)
}

/// Returns the first number of a version.
pub(super) fn major(version: &str) -> Option<u32> {
    version.split('.').next()?.parse().ok()
}

/// Compares a version with a bound, component by component. Missing components count as the maximum
/// in `version` and as 0 in `bound`, so the version `1` is the newest 1.x.
pub fn order(version: &str, bound: &str) -> Ordering {
    let length = version.split('.').count().max(bound.split('.').count());
    let padded = |text, padding| components(text).chain(repeat(padding)).take(length);
    padded(version, u32::MAX).cmp(padded(bound, 0))
}

/// Compares only the components that both versions have, so `7.6` equals `7.6.2`.
pub(super) fn compare_common_prefix(left: &str, right: &str) -> Ordering {
    let mut orderings =
        components(left).zip(components(right)).map(|(left, right)| left.cmp(&right));
    orderings.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
}

/// Returns whether a partial version includes releases on both sides of `bound`. For example,
/// `7.12` spans `7.12.1` but not `7.12.0`.
pub(super) fn spans_bound(version: &str, bound: &str) -> bool {
    let mut extra_components = components(bound).skip(version.split('.').count());
    compare_common_prefix(version, bound).is_eq() && extra_components.any(|number| number > 0)
}

/// Returns whether `since <= version < until`, where a missing bound is unlimited. A `version` of
/// `None` means the current version, which is newer than every `until`.
pub fn is_within(version: Option<&str>, since: Option<&str>, until: Option<&str>) -> bool {
    let Some(version) = version else { return until.is_none() };
    let is_at_least = |bound| order(version, bound) != Ordering::Less;
    since.is_none_or(is_at_least) && !until.is_some_and(is_at_least)
}

/// Returns the partial version for the newest release before `bound`. For `2.0.0` this is `1`,
/// which means the newest 1.x.
pub(super) fn newest_before(bound: &str) -> String {
    // Drop trailing zero components, and decrement the last one: `2.4.0` becomes `2.3`.
    let bound = bound.trim_end_matches(".0");
    let (head, last) = bound.split_at(bound.rfind('.').map_or(0, |dot| dot + 1));
    let last = last.parse::<u32>().unwrap_or(0).saturating_sub(1);
    format!("{head}{last}")
}

/// Returns the dot-separated integers of a version. A component that does not parse counts as 0.
fn components(version: &str) -> impl Iterator<Item = u32> {
    version.split('.').map(|part| part.parse().unwrap_or(0))
}
