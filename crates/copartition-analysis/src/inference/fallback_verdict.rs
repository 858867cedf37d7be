//! What can be said about a topic if no rule explains any part of it.

use copartition::PartitionCount;
use hashbrown::HashMap;

use super::{MAX_CHANCE_OF_A_PART, Pair, Verdict, only_partition, records};
use crate::observed::ObservedTopic;

/// The least share of records that are in turn with round robin: a few are sent again.
const IN_TURN: f64 = 0.9;
/// One or two keys on two partitions may have been moved by hand.
const LEAST_SPLIT: usize = 3;
/// If keys are ignored, they stay on a partition at most twice as often as they return to it. This is
/// twice that ratio.
const STAYS_PER_RETURN: usize = 4;
/// If keys are ignored, they reach at least this share of the further partitions that chance gives them.
const REACHED_SHARE: f64 = 0.7;

/// Returns the verdict if no rule explains anything, and the chance of coincidence.
pub(super) fn verdict(
    observed: &ObservedTopic,
    pairs: &[&Pair<'_>],
    keys: usize,
    n: PartitionCount,
) -> (Verdict, f64) {
    let by_accident = |following: f64| f64::from(n.get()).powf(-following);
    let all_on_one = by_accident(keys.saturating_sub(1) as f64);
    if only_partition(pairs).is_some() && all_on_one <= MAX_CHANCE_OF_A_PART {
        return (Verdict::Constant, all_on_one);
    }
    let in_turn = observed.round_robin_fraction();
    let all_in_turn = by_accident(in_turn * observed.record_count() as f64);
    if in_turn > IN_TURN && all_in_turn <= MAX_CHANCE_OF_A_PART {
        return (Verdict::RoundRobin, 0.0);
    }
    let split = pairs.chunk_by(|one, other| one.key == other.key).filter(|it| it.len() > 1).count();
    let are_ignored =
        split >= LEAST_SPLIT && !stay_on_few_partitions(pairs, keys) && !never_return(pairs);
    (if are_ignored { Verdict::KeysIgnored } else { Verdict::None }, 0.0)
}

/// Whether keys stay on a partition for several records, and seldom come back once they have left it. They
/// then moved at some moments, such as deployments.
fn never_return(pairs: &[&Pair<'_>]) -> bool {
    let (mut stays, mut returns) = (0, 0);
    for of_key in pairs.chunk_by(|one, other| one.key == other.key).filter(|it| it.len() > 1) {
        let places: Vec<_> = of_key.iter().filter_map(|pair| pair.period()).collect();
        for place in places.iter().filter(|place| place.first < place.last) {
            let was_left = places
                .iter()
                .any(|it| it != place && it.first < place.last && place.first < it.last);
            *(if was_left { &mut returns } else { &mut stays }) += 1;
        }
    }
    // If partitions are random, a key's third record is between the two others once in three times.
    stays > STAYS_PER_RETURN * (returns + 1)
}

/// Whether keys are on fewer partitions than if each record went to any of the partitions in use.
fn stay_on_few_partitions(pairs: &[&Pair<'_>], keys: usize) -> bool {
    let mut shares: HashMap<u32, f64> = HashMap::new();
    let all = records(pairs) as f64;
    for pair in pairs {
        *shares.entry(pair.partition).or_default() += pair.records as f64 / all;
    }
    let reached = |of_key: &[&Pair<'_>]| {
        let records = records(of_key) as f64;
        shares.values().map(|share| 1.0 - (1.0 - share).max(0.0).powf(records)).sum::<f64>()
    };
    let by_chance: f64 = pairs.chunk_by(|one, other| one.key == other.key).map(reached).sum();
    ((pairs.len() - keys) as f64) < REACHED_SHARE * (by_chance - keys as f64)
}
