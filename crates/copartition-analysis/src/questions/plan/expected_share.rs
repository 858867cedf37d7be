//! Computes the fraction of all possible keys that a change moves, without looking at any records.
//!
//! A rule hashes a key to 32 bits, and its **reduction** then maps that hash to a partition, by
//! some form of remainder. The hashes are assumed to be uniformly distributed. For example, with
//! the same rule, going from 6 to 12 partitions moves 1/2 of the keys, and going from 6 to 7 moves
//! 6/7.

use copartition::{Keyed, PartitionCount, Rule};

use super::partitioning::Partitioning;
use super::result::CountShare;
use crate::order;

/// The sign bit of a hash. It is also the number of hashes with each sign.
const SIGN_BIT: u32 = 1 << 31;

/// The largest number of negative hashes that are tested to compare two reductions. If the
/// remainders have a longer period, a sample of this size is tested. A larger sample is more
/// precise, but slower.
const MAX_TESTED_HASHES: u32 = 1 << 22;

/// The distance between sampled hashes, modulo 2^31. It is a large prime, so the sample covers the
/// entire range of hashes, and the step shares no small factor with a partition count.
const SAMPLE_STEP: u32 = 0x9e37_79b1;

/// The largest distance from the requested partition count at which other counts are considered.
/// This bounds the running time for very large counts.
const MAX_SUGGESTION_DISTANCE: u32 = 1 << 15;

/// The largest number of alternative partition counts that are suggested.
const MAX_SUGGESTIONS: usize = 3;

/// Returns the fraction of all non-empty keys whose partition differs between `from` and `to`.
pub(crate) fn expected_moved_share(from: Partitioning, to: Partitioning) -> f64 {
    match (from.partitioner().keyed(), to.partitioner().keyed()) {
        (Keyed::Rule(old_rule), Keyed::Rule(new_rule)) => {
            moved_share_between_rules(from, old_rule, to, new_rule)
        }
        // `Partition0` sends every key to partition 0.
        (Keyed::Partition0, Keyed::Partition0) => 0.0,
        // Only the keys that the rule puts on partition 0 stay.
        (Keyed::Partition0, Keyed::Rule(_)) => 1.0 - 1.0 / f64::from(to.partition_count.get()),
        (Keyed::Rule(_), Keyed::Partition0) => 1.0 - 1.0 / f64::from(from.partition_count.get()),
        // A partitioner that ignores keys gives them no fixed partition. If only one side does so,
        // every key counts as moved. If both do, none does.
        (Keyed::Rule(_) | Keyed::Partition0, _) | (_, Keyed::Rule(_) | Keyed::Partition0) => 1.0,
        _ => 0.0,
    }
}

/// Returns the fraction of keys that moves if both sides hash the key.
fn moved_share_between_rules(
    from: Partitioning,
    old_rule: &Rule,
    to: Partitioning,
    new_rule: &Rule,
) -> f64 {
    let old_count = from.partition_count.get();
    let new_count = to.partition_count.get();

    // With different inputs or hash functions, the two partitions of a key are independent.
    let independent_share = 1.0 - 1.0 / f64::from(old_count.max(new_count));
    if !from.may_hash_same_input(to) {
        return independent_share;
    }

    // A non-negative hash stays if it has the same remainder for both counts. The remainders repeat
    // with a period of lcm(old, new), and agree for the first min(old, new) hashes of each period.
    // The period is capped, because it can exceed the number of hashes.
    let lcm = u64::from(old_count / gcd(old_count, new_count)) * u64::from(new_count);
    let period = lcm.min(SIGN_BIT.into()) as u32;
    let non_negative_staying = f64::from(old_count.min(new_count)) / f64::from(period);
    if old_rule.name() == new_rule.name() {
        return 1.0 - non_negative_staying;
    }

    // Find out whether the rules differ only in their reduction. With a partition count of 2, every
    // reduction yields the hash's lowest bit. So two rules agree for that count exactly if they
    // apply the same hash function to the same bytes of the key.
    let has_same_hash =
        PartitionCount::new(2).is_some_and(|two| old_rule.agrees_with(new_rule, two));
    if has_same_hash
        && let Some(old_reduction) = old_rule.reduction()
        && let Some(new_reduction) = new_rule.reduction()
    {
        // The reductions differ in how they treat the sign, so negative hashes are tested directly.
        let negative_staying = fraction_of_negative_hashes(period, |hash| {
            old_reduction.partition(hash, from.partition_count)
                == new_reduction.partition(hash, to.partition_count)
        });
        return 1.0 - (non_negative_staying + negative_staying) / 2.0;
    }
    independent_share
}

/// Returns the fraction of the hashes with the sign bit that satisfy `predicate`, whose results
/// repeat every `period` hashes. Tests one entire period, or a sample if the period is too long.
fn fraction_of_negative_hashes(period: u32, predicate: impl Fn(u32) -> bool) -> f64 {
    let tested_count = period.min(MAX_TESTED_HASHES);
    let step = if tested_count == period { 1 } else { SAMPLE_STEP };

    // The range starts at 1 to skip `i32::MIN`. That hash is a special case for some reductions,
    // and occurs once in total instead of once per period.
    let hashes = (1..=tested_count).map(|index| SIGN_BIT | index.wrapping_mul(step));
    let matching_count = hashes.filter(|&hash| predicate(hash)).count();
    matching_count as f64 / f64::from(tested_count)
}

/// Suggests partition counts near the requested one that move a smaller fraction of the keys, with
/// the smallest fraction first. For a change from 6 to 10 partitions, the best suggestion is 12.
///
/// Counts are suggested only if the topic grows and keeps its rule. They are greater than the old
/// count, and differ from the requested count by at most half of it.
pub(super) fn find_counts_that_move_less(from: Partitioning, to: Partitioning) -> Vec<CountShare> {
    let old_count = from.partition_count.get();
    let new_count = to.partition_count.get();
    if new_count <= old_count || !from.has_same_rule(to) {
        return Vec::new();
    }

    let requested_share = expected_moved_share(from, to);
    let max_distance = (new_count / 2).min(MAX_SUGGESTION_DISTANCE);
    let min_count = (old_count + 1).max(new_count - max_distance);
    let max_count = new_count.saturating_add(max_distance);

    let mut suggestions = Vec::new();
    for partition_count in (min_count..=max_count).filter_map(PartitionCount::new) {
        let expected_share = expected_moved_share(from, Partitioning { partition_count, ..to });
        if expected_share < requested_share {
            let partitions = partition_count.get();
            suggestions.push(CountShare { partitions, expected_share, counted_share: None });
        }
    }

    // The second sort is stable, so among equal shares the smaller partition count stays first.
    order::sort_ascending_by(&mut suggestions, |suggestion| suggestion.partitions.into());
    // A share is never negative, so the order of its bits is the order of its value.
    order::sort_ascending_by(&mut suggestions, |suggestion| suggestion.expected_share.to_bits());
    suggestions.truncate(MAX_SUGGESTIONS);
    suggestions
}

/// Returns the greatest common divisor.
const fn gcd(mut a: u32, mut b: u32) -> u32 {
    while b != 0 {
        (a, b) = (b, a % b);
    }
    a
}
