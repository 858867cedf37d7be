//! Finds two producers in a topic with a few busy keys.
//!
//! Each of the two explains only about half of the places, which is no evidence with a dozen keys. That
//! both together explain every place is, and more so if one explains the old places and one the new.

use copartition::PartitionCount;

use super::hypothesis::{Hypothesis, simple};
use super::timeline::LONGEST_REFRESH;
use super::{Found, MAX_CHANCE_OF_A_RARE_ONE, MAX_P_VALUE, Pair, SCREENED, candidates, explains};

/// How many smaller partition counts are tried.
const MOST_COUNTS: usize = 64;

/// Returns two common clients, or one with two partition counts, that explain all pairs, and the chance of
/// coincidence. Some key must be on two partitions, which proves that one rule is not enough.
pub(super) fn two_producers(pairs: &[&Pair<'_>], n: PartitionCount) -> Option<(Vec<Found>, f64)> {
    let keys: Vec<&[&Pair<'_>]> = pairs.chunk_by(|a, b| a.key == b.key).collect();
    if pairs.len() > SCREENED || keys.iter().map(|places| places.len()).max() != Some(2) {
        return None;
    }
    let at_any_time = |[one, other]: &[Hypothesis; 2]| {
        let [by_one, by_other] = [one, other].map(by_accident);
        let of_key = |places: &&[&Pair<'_>]| {
            let fit = places.iter().all(|at| explains(one, at) || explains(other, at));
            fit.then_some(if places.len() == 1 {
                by_one + by_other
            } else {
                2.0 * by_one * by_other
            })
        };
        let by_chance: f64 = keys.iter().map(of_key).product::<Option<f64>>()?;
        // Two rules are tried in both orders, which are one explanation here.
        Some(if one.count == other.count { by_chance / 2.0 } else { by_chance })
    };
    both(pairs, n, at_any_time, MAX_CHANCE_OF_A_RARE_ONE).or_else(|| {
        let (from, to) = handover(&keys)?;
        let in_turn = |[new, old]: &[Hypothesis; 2]| {
            let of_pair = |at: &&Pair<'_>| {
                let period = at.period()?;
                match (period.first <= from, period.last >= to) {
                    (false, false) => (explains(old, at) || explains(new, at))
                        .then(|| by_accident(old) + by_accident(new)),
                    (is_old, is_new) => ((!is_old || explains(old, at))
                        && (!is_new || explains(new, at)))
                    .then(|| by_accident(if is_new { new } else { old })),
                }
            };
            pairs.iter().map(of_pair).product()
        };
        both(pairs, n, in_turn, MAX_P_VALUE)
    })
}

fn by_accident(hypothesis: &Hypothesis) -> f64 {
    1.0 / f64::from(hypothesis.count.get())
}

/// Returns two times between which all split keys left one partition for another, if they did.
fn handover(keys: &[&[&Pair<'_>]]) -> Option<(i64, i64)> {
    let (mut last_old, mut first_new) = (i64::MIN, i64::MAX);
    for places in keys {
        let [one, other] = places else { continue };
        let (one, other) = (one.period()?, other.period()?);
        last_old = last_old.max(one.last.min(other.last));
        first_new = first_new.min(one.first.max(other.first));
    }
    match last_old.saturating_sub(first_new) {
        ..0 => Some((last_old, first_new)),
        // Producers learn of new partitions one after the other.
        0..=LONGEST_REFRESH => Some((first_new.saturating_sub(1), last_old.saturating_add(1))),
        _ => None,
    }
}

/// Finds two hypotheses that fit, of which the first has the topic's count. `fit` returns how often two
/// fit by chance, or `None` if these do not.
fn both(
    pairs: &[&Pair<'_>],
    n: PartitionCount,
    fit: impl Fn(&[Hypothesis; 2]) -> Option<f64>,
    max_chance: f64,
) -> Option<(Vec<Found>, f64)> {
    let common: Vec<Hypothesis> =
        simple(pairs, n).into_iter().filter(Hypothesis::is_common).collect();
    let two_rules = common.iter().flat_map(|one| {
        let others = common.iter().filter(|other| other.rule.name() != one.rule.name());
        others.map(|other| [*one, *other])
    });
    let two_counts = common.iter().flat_map(|one| {
        let counts = (2..n.get()).rev().take(MOST_COUNTS).filter_map(PartitionCount::new);
        counts.map(move |count| [*one, Hypothesis { count, ..*one }])
    });
    // Two clients are the simpler explanation, so the many counts do not weaken its evidence.
    let mut tried = 0;
    [two_rules.collect::<Vec<_>>(), two_counts.collect()].into_iter().find_map(|ways| {
        tried += ways.len();
        let (both, by_chance) = ways.into_iter().find_map(|both| Some((both, fit(&both)?)))?;
        let chance = tried as f64 * by_chance;
        let found = both.map(|hypothesis| {
            let own: Vec<&Pair<'_>> =
                pairs.iter().copied().filter(|pair| explains(&hypothesis, pair)).collect();
            let fits = common.iter().map(|it| Hypothesis { count: hypothesis.count, ..*it });
            let fits = fits.filter(|fit| {
                pairs.iter().all(|pair| explains(fit, pair) == explains(&hypothesis, pair))
            });
            let candidates = candidates(&fits.collect::<Vec<_>>(), &own, hypothesis.count);
            Found { hypothesis, candidates }
        });
        (chance <= max_chance).then(|| (found.into(), chance))
    })
}
