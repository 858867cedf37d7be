//! Finds the parts of a mixture, one after the other.

use std::cmp::Reverse;

use copartition::PartitionCount;

use super::coincidence::is_matched;
use super::hypothesis::{Hypothesis, of_key_parts, ranked, simple};
use super::{
    Found, HashedForm, MAX_CHANCE_OF_A_RARE_ONE, MAX_P_VALUE, Pair, candidates, explains,
    has_split_key, only_partition, significance,
};
use crate::key::as_printable_text;

/// How many pairs are checked against every hypothesis: enough to find two partitioners that wrote half of
/// a topic each with 2 partitions, and one that wrote a sixth with 25.
pub(super) const SCREENED: usize = 256;
/// How many partition counts are tried, the greatest first. This limits the time.
const MOST_COUNTS: usize = 1024;
/// Two partitioners in a topic that grew twice are six parts.
const MOST_PARTS: usize = 6;
/// The greatest chance of coincidence at which a hypothesis is a part of a mixture. A mixture means that
/// producers disagree: that needs better evidence than one partitioner for everything.
pub(super) const MAX_CHANCE_OF_A_PART: f64 = 1e-6;

/// A hash that follows the digits of a key often agrees with another formula over the same digits. So it
/// counts only if no more than this share of the keys is unexplained.
const FEW_STRAYS: f64 = 0.05;

/// Finds the parts of a mixture: each time the hypothesis that explains the most of the remaining pairs.
///
/// Sets `chance` to the greatest chance of coincidence among them.
pub(super) fn split_up(pairs: &[&Pair<'_>], n: PartitionCount, chance: &mut f64) -> Vec<Found> {
    let counts: Vec<PartitionCount> =
        (2..=n.get()).rev().take(MOST_COUNTS).filter_map(PartitionCount::new).collect();
    let mut found: Vec<Found> = Vec::new();
    let mut rest: Vec<&Pair<'_>> = pairs.to_vec();
    while !rest.is_empty() && found.len() < MOST_PARTS {
        if let Some(only) = found.first().and_then(|first| first.before_growth(&rest, pairs)) {
            found.push(only);
            rest.clear();
            break;
        }
        let few = screened(&rest);
        let seen: Vec<(&[u8], u32)> = few.iter().map(|pair| (pair.key, pair.partition)).collect();
        let ranked = ranked(&seen, &counts, &HashedForm::ALL);
        let of_whole_key = best(&ranked, &few, &rest).and_then(|(best, explained)| {
            let by_chance = significance::of_matches(explained, &few, &best, ranked.len());
            let whole = found.is_empty() && rest.iter().all(|pair| explains(&best, pair));
            let limit = if whole { best.max_chance() } else { best.max_chance_of_a_part() };
            let equals = ranked.iter().filter(|(_, as_many)| *as_many == explained);
            (by_chance <= limit).then(|| (best, by_chance, equals.map(|it| it.0).collect()))
        });
        let of_key_part = || {
            best_cut(pairs, &few, &counts)
                .filter(|_| !fit_a_smaller_count(&rest, n))
                .map(|(it, odds)| (it, odds, vec![it]))
        };
        let Some((best, by_chance, mut fits)) = of_whole_key.or_else(of_key_part) else { break };
        *chance = if found.is_empty() { by_chance } else { chance.max(by_chance) };
        let (of_part, others): (Vec<_>, Vec<_>) =
            rest.into_iter().partition(|pair| explains(&best, pair));
        rest = others;
        fits.retain(|fit| (fit.form, fit.count) == (best.form, best.count));
        fits.retain(|fit| of_part.iter().all(|pair| explains(fit, pair)));
        let candidates = candidates(&fits, &of_part, best.count);
        found.push(Found { hypothesis: best, candidates });
    }
    prefer_common(&mut found, pairs);
    while let Some(next) = other_count(&found, &rest, &counts).filter(|_| found.len() < MOST_PARTS)
    {
        rest.retain(|pair| !explains(&next.hypothesis, pair));
        found.push(next);
    }
    if rest.len() as f64 > FEW_STRAYS * pairs.len() as f64 {
        found.retain(|found| !found.hypothesis.follows_digits());
    }
    // A plain client also fits the keys that have no separator, which does not show that it wrote any.
    let cuts: Vec<_> = found.iter().map(|it| it.hypothesis).filter(Hypothesis::cuts_keys).collect();
    let others = || pairs.iter().filter(|pair| !cuts.iter().any(|cut| explains(cut, pair)));
    found.retain(|it| it.hypothesis.cuts_keys() || others().any(|at| explains(&it.hypothesis, at)));
    found
}

/// Whether a common client gives every key's partition with a smaller count than `n`.
///
/// Cutting off a fixed prefix flips fixed bits of a CRC-32. So does half the count, for the keys that it
/// misplaces. Only these keys are left beside a right producer, and in `verify`.
pub(super) fn fit_a_smaller_count(pairs: &[&Pair<'_>], n: PartitionCount) -> bool {
    let counts = || (2..n.get()).rev().take(MOST_COUNTS).filter_map(PartitionCount::new);
    let common = simple(pairs, n).into_iter().filter(Hypothesis::is_common);
    let mut tried = common.flat_map(|it| counts().map(move |count| Hypothesis { count, ..it }));
    tried.any(|it| pairs.iter().all(|pair| explains(&it, pair)))
}

/// Returns the rule over a part of the key that explains the most of a `few` pairs, and its chance of
/// coincidence, if that is small enough. `counts` starts with the topic's own.
fn best_cut(
    all: &[&Pair<'_>],
    few: &[&Pair<'_>],
    counts: &[PartitionCount],
) -> Option<(Hypothesis, f64)> {
    let n = *counts.first()?;
    let rules = of_key_parts(all, n);
    let with = |&count| rules.iter().map(move |it| Hypothesis { count, ..*it });
    let own = |it: Hypothesis| {
        few.iter().filter(move |at| it.rule.partition(at.key, it.count) == at.partition)
    };
    let best = counts.iter().flat_map(with).min_by_key(|it| Reverse(own(*it).count()))?;
    let (by_chance, share) = significance::of_groups(&best, few);
    let own: Vec<_> = own(best).copied().collect();
    let (followers, right) = (own.len() - best.inputs(&own), 1.0 / f64::from(n.get()));
    let has_large_groups =
        significance::at_least(followers, few.len(), right) <= MAX_CHANCE_OF_A_PART;
    // In a binary key, a byte is a separator only by chance.
    if !has_large_groups && own.iter().all(|pair| as_printable_text(pair.key).is_none()) {
        return None;
    }
    // CRC-32 and FNV agree in part with many formulas over the same digits.
    let may_be_formula = !best.rule.name().starts_with("murmur2")
        && (share < 0.9 && !has_large_groups || best.count.get() == 2 || is_matched(&best, few));
    // A few large groups that each share a partition prove the cut, and leave only the hash in question.
    // That is enough if keys are split, because a repair with a plain client would scatter these groups.
    let is_cut_proved = (share, best.count) == (1.0, n)
        && has_large_groups
        && only_partition(&own).is_none()
        && has_split_key(all);
    let rivals =
        rules.iter().filter(|it| !is_cut_proved || it.rule.key_part() == best.rule.key_part());
    let tried = rivals.count() * if best.count == n { 1 } else { counts.len() };
    let limit = if is_cut_proved { MAX_P_VALUE } else { best.max_chance() };
    Some((best, by_chance * tried as f64)).filter(|(_, chance)| *chance <= limit && !may_be_formula)
}

/// Replaces a rare rule by a common one that explains all of its own pairs. The rare one came first only
/// because it also fits some pairs of another part by chance.
fn prefer_common(found: &mut [Found], pairs: &[&Pair<'_>]) {
    for place in 0..found.len() {
        let all: Vec<Hypothesis> = found.iter().map(|it| it.hypothesis).collect();
        let Some(rare) = found.get_mut(place).filter(|it| !it.hypothesis.is_common()) else {
            continue;
        };
        let is_own = |pair: &&Pair<'_>| {
            all.iter().enumerate().all(|(at, it)| explains(it, pair) == (at == place))
        };
        let own: Vec<&Pair<'_>> = pairs.iter().copied().filter(is_own).collect();
        let mut fits = simple(&own, rare.hypothesis.count);
        fits.retain(|it| own.iter().all(|pair| explains(it, pair)));
        if let Some(&hypothesis) = fits.first().filter(|it| it.is_common() && !own.is_empty()) {
            *rare = Found { hypothesis, candidates: candidates(&fits, &own, hypothesis.count) };
        }
    }
}

/// Finds a common client of the parts again, with another partition count. These are few hypotheses, so
/// that fewer pairs are evidence. `counts` starts with the topic's own.
fn other_count(found: &[Found], rest: &[&Pair<'_>], counts: &[PartitionCount]) -> Option<Found> {
    let few = screened(rest);
    let known =
        || found.iter().map(|it| it.hypothesis).filter(|it| it.is_common() || it.cuts_keys());
    let explained = |it: &Hypothesis| few.iter().filter(|pair| explains(it, pair)).count();
    // After a growth, each client is expected with today's count and with those of the others. Then it is
    // enough that they leave nothing over.
    let today = *counts.first()?;
    let expected: Vec<_> = found.iter().map(|it| it.hypothesis.count).chain([today]).collect();
    let with = |counts: &[PartitionCount]| -> Vec<Hypothesis> {
        counts.iter().flat_map(|&count| known().map(move |it| Hypothesis { count, ..it })).collect()
    };
    let after_growth = with(&expected);
    let is_growth = rest.iter().all(|pair| after_growth.iter().any(|it| explains(it, pair)));
    let tried = if is_growth { after_growth } else { with(counts) };
    let tried = tried.into_iter().map(|it| (it, explained(&it)));
    let (best, explained) = tried.min_by_key(|(_, explained)| Reverse(*explained))?;
    let tried = known().count() * if best.count == today { 1 } else { counts.len() };
    let is_shown = is_growth
        || explained == few.len()
            && significance::of_inputs(tried, best.inputs(&few), best.count) <= MAX_P_VALUE
        || significance::of_matches(explained, &few, &best, tried) <= MAX_CHANCE_OF_A_RARE_ONE;
    (is_shown && explained > 0)
        .then(|| Found { hypothesis: best, candidates: candidates(&[best], rest, best.count) })
}

/// Some of the pairs, evenly from all.
pub(super) fn screened<'a, 'b>(pairs: &[&'a Pair<'b>]) -> Vec<&'a Pair<'b>> {
    let few = pairs.len().min(SCREENED);
    (0..few).filter_map(|i| pairs.get(i * pairs.len() / few).copied()).collect()
}

/// How many rules are checked against every pair, see [`best`]. This limits the time.
const FINALISTS: usize = 4;

/// Returns the hypothesis that explains the most and is not a coincidence of regular keys.
///
/// Of a few pairs, a rare rule may explain one more than the right one. So all pairs decide.
fn best(
    ranked: &[(Hypothesis, usize)],
    few: &[&Pair<'_>],
    all: &[&Pair<'_>],
) -> Option<(Hypothesis, usize)> {
    let (first, _) = ranked.first()?;
    let is_accident = !first.is_common() && is_matched(first, few);
    let mut others = ranked.iter().filter(|(it, _)| !is_accident || it.is_common());
    let first = others.next()?;
    let alike = others.filter(|(it, _)| (it.form, it.count) == (first.0.form, first.0.count));
    let explained = |it: &Hypothesis| all.iter().filter(|pair| explains(it, pair)).count();
    let finalists = || std::iter::once(first).chain(alike.clone()).take(FINALISTS);
    let best = finalists().min_by_key(|(it, _)| Reverse(explained(it)))?;
    let plain = finalists().find(|(it, _)| it.is_common() && !best.0.is_common());
    Some(*plain.filter(|(plain, _)| !is_better(&best.0, plain, all)).unwrap_or(best))
}

/// Whether a rare rule is right where it differs from a common one. If another producer placed those
/// pairs, either of the two gets more of them by chance.
fn is_better(rare: &Hypothesis, common: &Hypothesis, pairs: &[&Pair<'_>]) -> bool {
    let differ = |pair: &&Pair<'_>| rare.partition(pair.key) != common.partition(pair.key);
    let telling: Vec<&Pair<'_>> = pairs.iter().copied().filter(differ).collect();
    let explained = telling.iter().filter(|pair| explains(rare, pair)).count();
    explained == telling.len()
        || significance::of_matches(explained, &telling, rare, 1) <= MAX_CHANCE_OF_A_RARE_ONE
}
