//! The checks of a record's partition and weight. All analyses share them, so that their error
//! messages are the same.

/// Returns an error message if a topic with `partition_count` partitions has no such partition.
pub(crate) fn partition_range_error(partition: u32, partition_count: u32) -> Option<String> {
    if partition < partition_count {
        return None;
    }
    Some(format!(
        "partition must be an integer below {partition_count} (the partition count), got \
         {partition}"
    ))
}

/// Adds a row's weight to a record count. Fails on overflow, which huge weights in an input can
/// cause.
pub(crate) fn checked_add_records(records: u64, weight: u64) -> Result<u64, &'static str> {
    records.checked_add(weight).ok_or("records must add up to less than 2^64")
}
