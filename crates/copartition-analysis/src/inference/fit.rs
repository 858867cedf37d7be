//! Whether known rules explain the partitions of some keys beyond chance.
//!
//! A partition is a checksum of its key. So a fit proves that a dump was read in the right way.

use std::cmp::Reverse;
use std::collections::HashSet;

use copartition::{PartitionCount, Rule};

use super::coincidence::is_matched;
use super::hypothesis::{Hypothesis, ranked, simple};
use super::{HashedForm, MAX_CHANCE_OF_A_RARE_ONE, Pair, explains, screened, significance};

/// The rules that explain the partitions of more keys than a coincidence would.
#[derive(Clone, Debug)]
pub struct RuleFit {
    /// One rule, or two that each placed a part of the keys.
    pub rules: Vec<&'static Rule>,
    /// The bytes that the first rule hashes.
    pub hashed_form: HashedForm,
    /// How many of the checked observations they explain.
    pub explained: usize,
    /// How many distinct observations were checked: at most a few hundred.
    pub checked: usize,
}

/// How many other partition counts are tried. This limits the time.
const OTHER_COUNTS: usize = 64;
/// Greater counts that are tried if the topic's is not known.
const ROUND_COUNTS: [u32; 7] = [72, 96, 100, 120, 128, 200, 256];

impl RuleFit {
    /// Finds what explains keys and their partitions; `None` if every fit may be a coincidence.
    ///
    /// The records may be the first ones of a topic: from a few of its partitions only, or from before it
    /// grew to `count`. `readings` is the number of sets of observations among which the caller chooses,
    /// since each of them is another chance for a coincidence.
    ///
    /// ```
    /// use copartition_analysis::RuleFit;
    ///
    /// let keys = ["user-1", "user-2", "user-3", "user-4", "user-5", "user-6"].map(str::as_bytes);
    /// let placed = |partitions: [u32; 6]| keys.into_iter().zip(partitions).collect::<Vec<_>>();
    /// assert_eq!(RuleFit::find(&placed([2, 2, 5, 1, 4, 5]), None, 1).map(|it| it.explained), Some(6));
    /// assert!(RuleFit::find(&placed([2, 2, 5, 0, 0, 3]), None, 1).is_none());
    /// ```
    pub fn find(
        observations: &[(&[u8], u32)],
        count: Option<PartitionCount>,
        readings: usize,
    ) -> Option<Self> {
        let all = distinct_pairs(observations);
        let pairs = screened(&all.iter().collect::<Vec<_>>());
        let (likely, others) = counts(pairs.iter().map(|pair| pair.partition).max()?, count);
        let trial = Trial { pairs: &pairs, readings };
        let defaults = simple(&pairs, *likely.first().or(others.first())?);
        let defaults: Vec<_> = defaults.into_iter().filter(Hypothesis::is_common).collect();
        let with = |counts: &[PartitionCount]| -> Vec<Hypothesis> {
            let at = |&count| defaults.iter().map(move |it| Hypothesis { count, ..*it });
            counts.iter().flat_map(at).collect()
        };

        // There are few defaults of clients, so that few keys prove one.
        let usual = with(&likely);
        // A small count explains more keys by chance, so each count has its own best default.
        let best: Vec<_> = likely.iter().filter_map(|it| trial.best(&with(&[*it]))).collect();
        let tried = significance::predictions(&usual, &pairs);
        let of_one = best.iter().filter_map(|best| trial.of_one(*best, tried));
        let of_one = of_one.min_by_key(|fit| Reverse(fit.explained));
        if of_one.as_ref().is_some_and(Self::explains_all) {
            return of_one;
        }
        let of_two = best.iter().find_map(|(first, _)| trial.of_two(first, &usual));

        let seen: Vec<_> = pairs.iter().map(|pair| (pair.key, pair.partition)).collect();
        let (rare, resized) = (ranked(&seen, &likely, &HashedForm::ALL), with(&others));
        let best = rare.first().copied().into_iter().chain(trial.best(&resized));
        let of_any = best.filter_map(|best| trial.of_one(best, rare.len() + resized.len()));
        of_one.into_iter().chain(of_any).chain(of_two).min_by_key(|fit| Reverse(fit.explained))
    }

    /// Returns whether every checked observation is explained.
    pub const fn explains_all(&self) -> bool {
        self.explained == self.checked
    }
}

/// The test of hypotheses on one set of observations.
struct Trial<'a> {
    pairs: &'a [&'a Pair<'a>],
    readings: usize,
}

impl Trial<'_> {
    /// Returns the first hypothesis that explains the most pairs, and their number.
    fn best(&self, hypotheses: &[Hypothesis]) -> Option<(Hypothesis, usize)> {
        let counted = hypotheses.iter().map(|it| (*it, self.explained(&[it])));
        counted.min_by_key(|(_, explained)| Reverse(*explained))
    }

    fn explained(&self, hypotheses: &[&Hypothesis]) -> usize {
        self.pairs.iter().filter(|pair| hypotheses.iter().any(|it| explains(it, pair))).count()
    }

    /// Tests the best of `tried` hypotheses.
    fn of_one(&self, (best, explained): (Hypothesis, usize), tried: usize) -> Option<RuleFit> {
        let (pairs, tried) = (self.pairs, tried * self.readings);
        // A hash that scatters keys is right for one in n, even if the sample has only one partition.
        let by_chance = match best.follows_digits() {
            true => significance::of_matches(explained, pairs, &best, tried),
            false => significance::of_trials(explained, pairs, &best, by_accident(&best), tried),
        };
        let is_proved = match explained == pairs.len() {
            true => by_chance <= best.max_chance() && !self.may_be_counter(&best),
            false => by_chance <= max_chance_of_a_part(&best) && !self.is_regular(&best),
        };
        is_proved.then(|| self.fit(&best, None, explained))
    }

    /// Tests two partitioners together. With few partitions, neither explains enough without the other.
    fn of_two(&self, first: &Hypothesis, usual: &[Hypothesis]) -> Option<RuleFit> {
        let counted = usual.iter().map(|second| (second, self.explained(&[first, second])));
        let (second, explained) = counted.min_by_key(|(_, explained)| Reverse(*explained))?;
        let right = 1.0 - (1.0 - by_accident(first)) * (1.0 - by_accident(second));
        let tried = usual.len() * usual.len() / 2 * self.readings;
        let by_chance = significance::of_trials(explained, self.pairs, first, right, tried);
        // A second rule always explains some of the rest by chance, so it must explain all of it.
        let is_needed = explained == self.pairs.len() && second.rule.name() != first.rule.name();
        (is_needed && by_chance <= MAX_CHANCE_OF_A_RARE_ONE)
            .then(|| self.fit(first, Some(second), explained))
    }

    /// Whether the keys are so regular that the rule agrees with another formula over their digits.
    /// Murmur2 mixes too well for that.
    fn is_regular(&self, hypothesis: &Hypothesis) -> bool {
        !hypothesis.rule.name().starts_with("murmur2") && is_matched(hypothesis, self.pairs)
    }

    /// Whether the numbers may only count along with the keys. A hash that follows the digits of `user-7`
    /// then gives them too.
    fn may_be_counter(&self, hypothesis: &Hypothesis) -> bool {
        let without_digits = |pair: &&Pair<'_>| -> Vec<u8> {
            pair.key.iter().copied().filter(|byte| !byte.is_ascii_digit()).collect()
        };
        let texts: HashSet<_> = self.pairs.iter().map(without_digits).collect();
        hypothesis.follows_digits() && 2 * texts.len() <= self.pairs.len()
    }

    fn fit(&self, first: &Hypothesis, second: Option<&Hypothesis>, explained: usize) -> RuleFit {
        let rules = [first].into_iter().chain(second).map(|it| it.rule).collect();
        RuleFit { rules, hashed_form: first.form, explained, checked: self.pairs.len() }
    }
}

fn by_accident(hypothesis: &Hypothesis) -> f64 {
    1.0 / f64::from(hypothesis.count.get())
}

/// A fit does not claim a mixture, so a client's default needs less evidence than a part of one.
fn max_chance_of_a_part(hypothesis: &Hypothesis) -> f64 {
    if hypothesis.is_common() {
        MAX_CHANCE_OF_A_RARE_ONE
    } else {
        hypothesis.max_chance_of_a_part()
    }
}

/// Clients treat an empty key in their own ways, so it is left out.
fn distinct_pairs<'a>(observations: &[(&'a [u8], u32)]) -> Vec<Pair<'a>> {
    let mut distinct: Vec<_> = observations.iter().filter(|(key, _)| !key.is_empty()).collect();
    distinct.sort_unstable();
    distinct.dedup();
    let pair = |&(key, partition)| Pair { key, partition, records: 1, seen: Vec::new() };
    distinct.into_iter().map(pair).collect()
}

/// Returns the likely partition counts of records whose greatest partition is `last`, and the other
/// possible ones.
fn counts(last: u32, given: Option<PartitionCount>) -> (Vec<PartitionCount>, Vec<PartitionCount>) {
    let least = last.saturating_add(1);
    let given = given.map(PartitionCount::get).filter(|given| *given >= least);
    let others: Vec<u32> = match given {
        Some(given) => (2..given).rev().take(OTHER_COUNTS).collect(),
        None => (least..u32::MAX).skip(1).take(OTHER_COUNTS).chain(ROUND_COUNTS).collect(),
    };
    let likely = given.into_iter().chain(Some(least).filter(|least| Some(*least) != given));
    let valid = |count: u32| PartitionCount::new(count).filter(|_| count > 1);
    (likely.filter_map(valid).collect(), others.into_iter().filter_map(valid).collect())
}
