//! The share of all keys that move.

use copartition::{Keyed, PartitionCount};

use super::{CountShare, Partitioning};
use crate::order;

/// How many hashes are tried if a formula would have too many cases.
const MOST_HASHES: u32 = 1 << 22;

/// Half of all hashes.
const HALF: u32 = 1 << 31;

/// If both sides use the same hash, a number below 2^31 stays if its remainders are equal: that is
/// true for min(n, m) numbers in each run of lcm(n, m). Above 2^31 it depends on how the two
/// reductions treat the sign. With two different hashes the partitions are independent.
pub(crate) fn expected_moved_share(from: Partitioning, to: Partitioning) -> f64 {
    let (n, m) = (from.partition_count.get(), to.partition_count.get());
    let (one, other) = match (from.partitioner().keyed(), to.partitioner().keyed()) {
        (Keyed::Rule(one), Keyed::Rule(other)) => (one, other),
        (Keyed::Partition0, Keyed::Partition0) => return 0.0,
        (Keyed::Partition0, Keyed::Rule(_)) => return 1.0 - 1.0 / f64::from(m),
        (Keyed::Rule(_), Keyed::Partition0) => return 1.0 - 1.0 / f64::from(n),
        // If keys are ignored, they have no partition. If only one side ignores them, every key
        // changes; if both do, none does.
        (Keyed::Rule(_) | Keyed::Partition0, _) | (_, Keyed::Rule(_) | Keyed::Partition0) => {
            return 1.0;
        }
        _ => return 0.0,
    };
    // A run of remainders may be longer than there are hashes.
    let cycle = (u64::from(n / gcd(n, m)) * u64::from(m)).min(HALF.into()) as u32;
    let stay_below = f64::from(n.min(m)) / f64::from(cycle);
    // With two partitions all reductions of one hash agree.
    let one_hash = PartitionCount::new(2).is_some_and(|two| one.agrees_with(other, two));
    match one.reduction().zip(other.reduction()).filter(|_| one_hash) {
        _ if !from.has_the_input_of(to) => 1.0 - 1.0 / f64::from(n.max(m)),
        _ if one.name() == other.name() => 1.0 - stay_below,
        None => 1.0 - 1.0 / f64::from(n.max(m)),
        Some((one, other)) => {
            let asked = cycle.min(MOST_HASHES);
            // Tries a sample from the whole of a longer run: the step is odd and has no small
            // common divisor with a count. The lowest hash is a special case and counts once.
            let step = if asked == cycle { 1 } else { 0x9e37_79b1 };
            let stay = (1..=asked).filter(|above| {
                let hash = HALF | above.wrapping_mul(step);
                one.partition(hash, from.partition_count)
                    == other.partition(hash, to.partition_count)
            });
            let stay_above = stay.count() as f64 / f64::from(asked);
            1.0 - (stay_below + stay_above) / 2.0
        }
    }
}

/// How far from the new count other counts are tried.
const NEAR: u32 = 1 << 15;

/// Finds counts near the new one with which a smaller share moves, the smallest share first. None
/// is below the old count.
pub(super) fn counts_that_move_less(from: Partitioning, to: Partitioning) -> Vec<CountShare> {
    let (n, m) = (from.partition_count.get(), to.partition_count.get());
    if m <= n || !from.has_the_rule_of(to) {
        return Vec::new();
    }
    let share = expected_moved_share(from, to);
    let reach = (m / 2).min(NEAR);
    let near = (n + 1).max(m - reach)..=m.saturating_add(reach);
    let mut counts: Vec<CountShare> = near
        .filter_map(PartitionCount::new)
        .map(|count| CountShare {
            partitions: count.get(),
            expected_share: expected_moved_share(
                from,
                Partitioning { partition_count: count, ..to },
            ),
            counted_share: None,
        })
        .filter(|less| less.expected_share < share)
        .collect();
    order::sort_ascending_by(&mut counts, |count| count.partitions.into());
    // A share is not negative, so its bits are in the order of its value.
    order::sort_ascending_by(&mut counts, |count| count.expected_share.to_bits());
    counts.truncate(3);
    counts
}

const fn gcd(mut a: u32, mut b: u32) -> u32 {
    while b != 0 {
        (a, b) = (b, a % b);
    }
    a
}
