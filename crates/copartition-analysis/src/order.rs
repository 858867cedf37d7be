//! Stable sorts for the short lists of reports, written to keep the WebAssembly module small.

/// Sorts by an integer key, the lowest first. Items with equal keys keep their order.
///
/// Each use of `sort_by_key` compiles to its own sort, which adds 4 kB to the WebAssembly module
/// that the web page loads first. `sort_by_cached_key` sorts pairs of a key and an index instead,
/// so all callers of this function share one compiled sort.
pub(crate) fn sort_ascending_by<T>(items: &mut [T], sort_key: impl Fn(&T) -> u64) {
    items.sort_by_cached_key(sort_key);
}

/// Sorts like [`sort_ascending_by`], with the highest key first.
pub(crate) fn sort_descending_by<T>(items: &mut [T], sort_key: impl Fn(&T) -> u64) {
    sort_ascending_by(items, |item| u64::MAX - sort_key(item));
}
