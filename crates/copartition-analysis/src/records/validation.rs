//! Checks that all questions share, so that their errors have the same text.

/// Returns the error for a partition outside `0 .. n`; `None` if it is inside.
pub(crate) fn partition_range_error(partition: u32, n: u32) -> Option<String> {
    (partition >= n).then(|| {
        format!("partition must be a whole number below {n}, the partition count, got {partition}")
    })
}

/// Adds `more` records. A record may have a weight, so that the sum could overflow: that is an
/// error.
pub(crate) fn checked_add_records(records: u64, more: u64) -> Result<u64, &'static str> {
    records.checked_add(more).ok_or("records must add up to less than 2^64")
}
