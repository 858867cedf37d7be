//! Samples a sequence of keys by their positions.
//!
//! The sequence is divided into runs of consecutive items, and one pseudorandom item is taken from
//! each run (stratified sampling). Always taking the first item would alias with periodic input: if
//! two producers take turns, an even interval would sample only one of them.

use crate::digest::digest;

/// Returns which item is sampled from the run with this index. The result is below `run_length`,
/// which must not be 0, and is the same in every process and on every platform.
pub(crate) fn offset_in_run(run_index: usize, run_length: usize) -> usize {
    (digest(&(run_index as u64).to_le_bytes()) % run_length as u64) as usize
}

/// Returns whether the item at `index` is in a sample of one item in `interval`.
fn is_index_sampled(index: usize, interval: usize) -> bool {
    index % interval == offset_in_run(index / interval, interval)
}

/// Returns one of every `interval` consecutive items, in their order. An incomplete last run may
/// yield none. `interval` must not be 0.
pub(crate) fn sample_one_in<T>(
    interval: usize,
    items: impl Iterator<Item = T>,
) -> impl Iterator<Item = T> {
    items
        .enumerate()
        .filter(move |(index, _)| is_index_sampled(*index, interval))
        .map(|(_, item)| item)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_has_one_item_of_each_run_and_every_phase_of_a_periodic_pattern() {
        const RUNS: usize = 600;
        for interval in 1..=12 {
            let sample: Vec<usize> = sample_one_in(interval, 0..RUNS * interval).collect();
            assert!(sample.iter().map(|item| item / interval).eq(0..RUNS));

            for period in 2..=4 {
                for phase in 0..period {
                    let count = sample.iter().filter(|item| *item % period == phase).count();
                    let expected = RUNS / period;
                    assert!(count.abs_diff(expected) < expected / 4, "{interval} {period} {count}");
                }
            }
        }
    }
}
