//! Sorts the short lists of reports.

/// Sorts by a number, the lowest first. Items with the same number keep their order.
///
/// Each use of `sort_by_key` adds 4 kB to the module that the web page loads first. All uses of this
/// function share one sort, of the numbers with their positions.
pub(crate) fn sort_ascending_by<T>(items: &mut [T], number: impl Fn(&T) -> u64) {
    items.sort_by_cached_key(number);
}

/// Sorts like [`sort_ascending_by`], with the highest number first.
pub(crate) fn sort_descending_by<T>(items: &mut [T], number: impl Fn(&T) -> u64) {
    sort_ascending_by(items, |item| u64::MAX - number(item));
}
