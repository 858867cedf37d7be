//! The chance that a fit is a coincidence.

use std::collections::{BTreeMap, HashMap};

use copartition::{PartitionCount, RULES};
use statrs::distribution::{Binomial, DiscreteCDF};

use super::hypothesis::Hypothesis;
use super::{HashedForm, MAX_CHANCE_OF_A_PART, Pair};

/// How many different predictions the hypotheses make for these keys. Rules that agree on all of them count
/// once.
///
/// Most rules differ from all others after a few keys, and are not asked about the rest.
pub(super) fn predictions(tried: &[Hypothesis], pairs: &[&Pair<'_>]) -> usize {
    let [first, others @ ..] = tried else { return 0 };
    if others.is_empty() {
        return 1;
    }
    let mut rest = pairs.iter();
    let deciding = rest.find(|pair| {
        let partition = first.partition(pair.key);
        others.iter().any(|other| other.partition(pair.key) != partition)
    });
    let Some(deciding) = deciding else { return 1 };
    let mut groups: BTreeMap<Option<u32>, Vec<Hypothesis>> = BTreeMap::new();
    for hypothesis in tried {
        groups.entry(hypothesis.partition(deciding.key)).or_default().push(*hypothesis);
    }
    groups.values().map(|group| predictions(group, rest.as_slice())).sum()
}

/// The chance that keys fit one of the predictions although none of these rules placed them. There are n^k
/// equally likely ways to place k inputs, and each prediction is one of them.
///
/// An input is what is hashed: keys that are cut to the same bytes are only one input.
pub(super) fn of_inputs(predictions: usize, inputs: usize, n: PartitionCount) -> f64 {
    let placements = inputs as f64 * f64::from(n.get()).ln();
    ((predictions as f64).ln() - placements).exp().min(1.0)
}

/// The chance that the best of `tried` hypotheses explains `explained` pairs by coincidence.
///
/// For a key that it did not place, a rule is right by chance: more often if it predicts busy partitions
/// more often.
pub(super) fn of_matches(
    explained: usize,
    pairs: &[&Pair<'_>],
    hypothesis: &Hypothesis,
    tried: usize,
) -> f64 {
    let (mut seen, mut predicted) = (HashMap::new(), HashMap::new());
    for pair in pairs {
        *seen.entry(pair.partition).or_insert(0.0) += 1.0;
        if let Some(partition) = hypothesis.partition(pair.key) {
            *predicted.entry(partition).or_insert(0.0) += 1.0;
        }
    }
    let meet = |(partition, times): (&u32, &f64)| times * predicted.get(partition).unwrap_or(&0.0);
    let all = pairs.len().max(1) as f64;
    let right = seen.iter().map(meet).sum::<f64>() / (all * all);
    of_trials(explained, pairs, hypothesis, right, tried)
}

/// The same, if `right` is the chance that a rule is right for a key that it did not place.
pub(super) fn of_trials(
    explained: usize,
    pairs: &[&Pair<'_>],
    hypothesis: &Hypothesis,
    right: f64,
    tried: usize,
) -> f64 {
    // Keys with the same hash are one trial.
    let inputs = hypothesis.inputs(pairs);
    let explained = (explained * inputs) / pairs.len().max(1);
    (at_least(explained, inputs, right) * tried as f64).min(1.0)
}

/// The chance of this many hits or more, if each trial is a hit with the chance `right`.
pub(super) fn at_least(hits: usize, trials: usize, right: f64) -> f64 {
    let all = Binomial::new(right.min(1.0), trials as u64).ok();
    all.zip(hits.checked_sub(1)).map_or(1.0, |(all, fewer)| all.sf(fewer as u64))
}

/// The chance that a rule over a part of the key fits by coincidence, and the share of the groups that it
/// fits. A group is the keys with the same part, such as a tenant's. It is one trial however large it is,
/// and fits if the rule gives one of its fullest partitions.
pub(super) fn of_groups(hypothesis: &Hypothesis, pairs: &[&Pair<'_>]) -> (f64, f64) {
    let Hypothesis { rule, count, .. } = *hypothesis;
    let group = |pair: &&Pair<'_>| {
        // A key that stays whole also fits the plain client, so it is no evidence.
        let is_cut = (1..pair.key.len()).contains(&rule.key_part()?.of(pair.key).len());
        is_cut.then(|| (rule.hash(pair.key), pair.partition, rule.partition(pair.key, count)))
    };
    let mut keys: Vec<_> = pairs.iter().filter_map(group).collect();
    keys.sort_unstable();
    let (mut groups, mut hits, mut possible_hits) = (0, 0, 0.0);
    for group in keys.chunk_by(|one, other| one.0 == other.0) {
        let places = || group.chunk_by(PartialEq::eq);
        let most = places().map(<[_]>::len).max().unwrap_or(0);
        for (_, at, wanted) in places().filter(|it| it.len() * 2 > most).filter_map(<[_]>::first) {
            hits += usize::from(at == wanted);
            possible_hits += f64::from(*at < count.get());
        }
        groups += 1;
    }
    let right = possible_hits / groups as f64 / f64::from(count.get());
    (at_least(hits, groups, right), hits as f64 / groups.max(1) as f64)
}

/// How many keys are enough to find two partitioners that wrote one half each, rounded up to tens.
///
/// Each is right for its half, and by chance for one n-th of the other. The chance that as many keys agree
/// with a rule that placed none of them is at most e^(-keys * surprise) (Chernoff).
pub(crate) fn min_keys_for_even_mixture(n: PartitionCount) -> u64 {
    // Enough also for a topic with less agreement than the average.
    const MARGIN: f64 = 1.5;
    let by_accident = 1.0 / f64::from(n.get());
    let right = (1.0 + by_accident) / 2.0;
    let surprise = right * (right / by_accident).ln()
        + (1.0 - right) * ((1.0 - right) / (1.0 - by_accident)).ln();
    // The keys of a topic have at most two of Kafka's own forms.
    let forms = HashedForm::ALL.len() - HashedForm::INTERNAL.len() + 2;
    let tried = RULES.len() as f64 * forms as f64 / by_accident;
    let keys = (tried / MAX_CHANCE_OF_A_PART).ln() / surprise * MARGIN;
    (keys / 10.0).ceil() as u64 * 10
}
