//! Estimates the number of distinct keys on each partition from a sample of the keys.

/// What is known about the keys of one partition.
#[derive(Clone, Copy)]
pub(super) struct PartitionSample {
    /// The sampled keys that are on the partition.
    pub(super) keys: u64,
    /// The partition's input rows that have a key, whether or not that key is sampled.
    pub(super) rows: u64,
}

/// Returns the number of keys on each partition, if a sampled key stands for `scale` keys.
///
/// A partition with rows has at least one key, and at most one per row. The keys that this upper
/// bound takes from a partition go to the others, because the total would otherwise be too low.
pub(super) fn estimate_partition_keys(samples: &[PartitionSample], mut scale: f64) -> Vec<f64> {
    let max_scale = |sample: &PartitionSample| sample.rows as f64 / sample.keys as f64;
    let mut tightest_first: Vec<_> = samples.iter().filter(|sample| sample.keys > 0).collect();
    tightest_first.sort_by(|left, right| max_scale(left).total_cmp(&max_scale(right)));

    let mut remaining_keys: u64 = samples.iter().map(|sample| sample.keys).sum();
    for sample in tightest_first {
        let excess = sample.keys as f64 * scale - sample.rows as f64;
        remaining_keys -= sample.keys;
        if excess <= 0.0 || remaining_keys == 0 {
            break;
        }
        scale += excess / remaining_keys as f64;
    }

    samples
        .iter()
        .map(|sample| (sample.keys as f64 * scale).max(1.0).min(sample.rows as f64))
        .collect()
}
