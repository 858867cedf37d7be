//! Finds which rules explain which records of a topic, and when these records were written.
//!
//! A record does not name its producer. But its partition is a checksum of its key, so it can be compared
//! with the partition that each known client would choose. There are three nouns:
//!
//! - A **pair** is a key on a partition. It is one observation, however many records it has.
//! - A **hypothesis** is a rule, the bytes that it hashes and a partition count. It explains a pair if it
//!   gives the key that partition. A wrong hypothesis still explains one pair in n, so each fit has a
//!   chance of coincidence (`significance`, `coincidence`).
//! - A **part** is the group of records that one hypothesis explains. A healthy topic has one part. A
//!   second partitioner or an earlier partition count adds another, and the topic is then a mixture.
//!
//! [`infer`] tries the simplest explanation first:
//!
//! | explanation | where |
//! |---|---|
//! | one rule explains all pairs, by the whole key or by a part of it | this file, and `distinguishing_keys` if several do |
//! | a formula of the producer's own does | `custom_formula`, `custom_hash`, `key_part` |
//! | several parts do | `mixture`, `small_mixture` and `mixture_weights`; `outliers` for a very large topic |
//! | some records fit no part | `residual`, `heartbeat` |
//! | no rule fits | `fallback_verdict`, `tool` |
//!
//! Then `timeline`, `log_spans`, `count_change` and `client_upgrade` put the parts in order of time. The result is an
//! [`Inference`]. Whether it shows harm is decided in `health`, and what to do in `advice`.

mod client_upgrade;
mod coincidence;
mod count_change;
mod custom_formula;
mod custom_hash;
mod display_names;
mod distinguishing_keys;
mod fallback_verdict;
mod fit;
mod heartbeat;
mod hypothesis;
mod key_part;
mod log_spans;
mod mixture;
mod mixture_weights;
mod outliers;
mod residual;
mod result;
mod significance;
mod small_mixture;
mod timeline;
mod tool;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use copartition::{PartitionCount, Partitioner, Placement, Rule, Usage};
use hashbrown::HashMap;

pub use self::client_upgrade::Upgrade;
use self::coincidence::{is_coincidence, is_matched};
pub use self::count_change::{CountBound, CountChange};
pub use self::custom_formula::ByHand;
pub(crate) use self::custom_formula::UNNAMED_FORMULA_HINT;
pub(crate) use self::display_names::{
    describe_possible_key_part, describe_rule, partitioner_name_for_rule,
};
pub use self::distinguishing_keys::DecidingKey;
pub(crate) use self::distinguishing_keys::find_distinguishing_keys;
use self::distinguishing_keys::{deciding_keys, parting_count};
pub use self::fit::RuleFit;
pub(crate) use self::heartbeat::count_heartbeat_keys;
use self::hypothesis::{Hypothesis, of_kafka, of_key_parts, simple, windows_of};
pub use self::log_spans::{LogPosition, LogSpan};
use self::mixture::{MAX_CHANCE_OF_A_PART, SCREENED, screened, split_up};
pub(crate) use self::outliers::{infer_from_sample, new_sample_for_inference};
pub(crate) use self::residual::Residual;
pub(crate) use self::result::Inference;
pub use self::result::{CandidateRule, Part, SameRule, Verdict};
pub(crate) use self::significance::min_keys_for_even_mixture;
pub use self::tool::Tool;
use crate::clients::rule_usage;
use crate::digest::digest;
use crate::forms::InternalKeyLayout;
use crate::key::HashedForm;
use crate::limits::{MAX_HASHED_BYTES, MAX_HASHED_KEY_BYTES};
use crate::observed::{KeyOccurrence, ObservedTopic, Period};
use crate::records::RecordMetadata;

/// The greatest chance of coincidence at which a fit is an answer.
pub const MAX_P_VALUE: f64 = 0.01;
/// The same for a client that few people run. There are many such rules: of the topics that send five keys
/// in turn to nine partitions, one in 2,000 fits one of them.
const MAX_CHANCE_OF_A_RARE_ONE: f64 = 1e-4;

/// Finds the rules that explain on which partitions a topic's keys are.
pub(crate) fn infer(observed: &ObservedTopic) -> Inference {
    let all = Pair::all(observed);
    let pairs: Vec<&Pair<'_>> = all.iter().collect();
    let pairs_per_key: Vec<usize> =
        pairs.chunk_by(|one, other| one.key == other.key).map(<[_]>::len).collect();
    let mut inference = Inference {
        partition_count: observed.partition_count(),
        key_count: pairs_per_key.len(),
        split_key_count: pairs_per_key.iter().filter(|pairs| **pairs > 1).count(),
        verdict: Verdict::NoKeys,
        components: Vec::new(),
        upgrade: None,
        unexplained_share: 0.0,
        records_by_label: named(&labels(&pairs), observed),
        only_partition: only_partition(&pairs),
        count_changes: Vec::new(),
        p_value: 1.0,
        distinguishing_keys: Vec::new(),
        possible_key_part_rule: None,
        custom_formula: None,
        tool: None,
        is_sampled: observed.is_sampled(),
        are_shares_sampled: observed.is_sampled(),
        partial_fit: None,
        observation_window: observed.observation_window(),
        residual: Residual::default(),
        is_growth_ambiguous: false,
    };
    if !pairs.is_empty() {
        inference.explain(observed, &pairs);
    }
    let has_rest =
        observed.outliers().is_some_and(|(rule, rest)| inference.add_rest(rule, rest, observed));
    let rest = if has_rest { observed.outliers().map(|(_, rest)| Pair::all(rest)) } else { None };
    let rest = rest.as_ref().unwrap_or(&all);
    if inference.verdict == Verdict::Mixture {
        inference.add_times(&all, rest, observed);
    }
    if inference.unexplained_share > 0.0 && inference.key_part_rule().is_none() {
        inference.possible_key_part_rule = residual::find_possible_key_part(
            rest,
            &inference.components,
            inference.partition_count,
        );
    }
    if let Some(main) = inference.components.first_mut().filter(|_| has_rest) {
        // A sample does not have its last records.
        (main.since, main.until) = (None, None);
    }
    inference.upgrade = Upgrade::find(&inference.components);
    inference.tool = Tool::find(&inference, observed, &pairs);
    inference.forget_doubtful_changes(observed);
    inference
}

impl Inference {
    /// Finds what explains the pairs: one client, custom code or several clients.
    fn explain(&mut self, observed: &ObservedTopic, pairs: &[&Pair<'_>]) {
        let n = self.partition_count;
        let form = InternalKeyLayout::detect_hashed_form(observed);
        // One of the many rules fits the few keys of a small cluster by chance.
        let is_coordinated = n.get() > 1 && form == HashedForm::Coordinator;
        let fits = if is_coordinated { Vec::new() } else { self.fits(pairs) };
        if let Some(first) = fits.first() {
            let candidates = candidates(&fits, pairs, n);
            self.explain_by_one(first, &candidates, pairs);
            let found = Found { hypothesis: *first, candidates };
            self.components = parts(vec![found], pairs, self, observed);
        } else if n.get() == 1 {
            self.verdict = Verdict::TooFew;
        } else if let Some(found) = self.explain_by_kafka(form, pairs) {
            self.components = parts(vec![found], pairs, self, observed);
        } else if self.split_key_count > 0 || mixture::fit_a_smaller_count(pairs, n) {
            self.explain_by_parts(observed, pairs);
        } else if let Some(found) = self.explain_by_key_part(pairs) {
            self.components = parts(vec![found], pairs, self, observed);
        } else if let Some((by_hand, chance)) = ByHand::find(pairs, n) {
            (self.verdict, self.p_value, self.custom_formula) =
                (Verdict::ByHand, chance, Some(by_hand));
        } else {
            self.explain_by_parts(observed, pairs);
        }
    }

    /// Returns the rules that give every key's partition. Sets `chance` to that of the first one.
    fn fits(&mut self, pairs: &[&Pair<'_>]) -> Vec<Hypothesis> {
        let explains_all = |fit: &Hypothesis| pairs.iter().all(|pair| explains(fit, pair));
        let tried = simple(pairs, self.partition_count);
        let predictions = significance::predictions(&tried, pairs);
        let mut fits: Vec<Hypothesis> = tried.into_iter().filter(explains_all).collect();
        let chance = |fit: &Hypothesis| {
            significance::of_inputs(predictions, fit.inputs(pairs), self.partition_count)
        };
        // A rule that hashes most keys to the same value needs better evidence.
        fits.retain(|fit| {
            fit.inputs(pairs) * 2 > self.key_count || chance(fit) <= fit.max_chance()
        });
        self.p_value = fits.first().map_or(1.0, chance);
        fits
    }

    /// Finds a rule that gives every key's partition, if the topic has this one of Kafka's own forms.
    fn explain_by_kafka(&mut self, form: HashedForm, pairs: &[&Pair<'_>]) -> Option<Found> {
        // The form was chosen among all that the keys have, so that all count for the chance.
        let tried = of_kafka(pairs, self.partition_count);
        let is_fit =
            |it: &&Hypothesis| it.form == form && pairs.iter().all(|pair| explains(it, pair));
        let fits: Vec<Hypothesis> = tried.iter().filter(is_fit).copied().collect();
        let &first = fits.first()?;
        let chance = significance::of_inputs(
            significance::predictions(&tried, pairs),
            first.inputs(pairs),
            self.partition_count,
        );
        // Only the coordinators write such keys, so that few are enough.
        let is_enough = chance <= first.max_chance() || first.form == HashedForm::Coordinator;
        // Keys with a schema id can look like one foreign key, which explains any one partition.
        if !is_enough && first.form == HashedForm::ForeignKey && first.inputs(pairs) == 1 {
            return None;
        }
        self.p_value = chance;
        self.verdict = if is_enough { Verdict::OtherBytes } else { Verdict::TooFew };
        Some(Found {
            hypothesis: first,
            candidates: candidates(&fits, pairs, self.partition_count),
        })
    }

    /// Finds a rule over a part of the key that gives every key's partition, unless a simple formula does.
    fn explain_by_key_part(&mut self, pairs: &[&Pair<'_>]) -> Option<Found> {
        let tried = of_key_parts(pairs, self.partition_count);
        let fits = tried.iter().filter(|it| pairs.iter().all(|pair| explains(it, pair)));
        let (hypothesis, chance) = fits
            .map(|fit| (*fit, significance::of_groups(fit, pairs).0 * tried.len() as f64))
            .find(|(fit, chance)| *chance <= fit.max_chance())
            .filter(|_| custom_formula::formulas(pairs, self.partition_count).next().is_none())?;
        (self.verdict, self.p_value) = (Verdict::One, chance);
        Some(Found {
            hypothesis,
            candidates: candidates(&[hypothesis], pairs, self.partition_count),
        })
    }

    /// Decides whether one rule that fits is the answer.
    fn explain_by_one(
        &mut self,
        first: &Hypothesis,
        candidates: &[CandidateRule],
        pairs: &[&Pair<'_>],
    ) {
        let is_enough = self.p_value <= first.max_chance();
        // Inner keys of one length are also the key's first bytes.
        if is_enough && windows_of(first.rule).is_none() {
            self.custom_formula = ByHand::in_place_of_a_client(pairs, self.partition_count);
        }
        let several = (self.custom_formula.is_some() && !first.is_common())
            || candidates.len() > 1
            || candidates.iter().any(CandidateRule::is_of_two_defaults);
        self.verdict = match several {
            _ if !is_enough => Verdict::TooFew,
            true => Verdict::Several,
            false => Verdict::One,
        };
        if several {
            self.distinguishing_keys = deciding_keys(candidates, self.partition_count);
        }
    }

    fn explain_by_parts(&mut self, observed: &ObservedTopic, pairs: &[&Pair<'_>]) {
        let found = split_up(pairs, self.partition_count, &mut self.p_value);
        let hypotheses: Vec<Hypothesis> = found.iter().map(|found| found.hypothesis).collect();
        self.components = parts(found, pairs, self, observed);
        if is_coincidence(&hypotheses, pairs, self.partition_count, self.unexplained_share) {
            let is_likely = |it: &Hypothesis| it.is_common() && it.count == self.partition_count;
            if matches!(hypotheses.as_slice(), [it] if is_likely(it) && !is_matched(it, &screened(pairs)))
            {
                self.partial_fit =
                    self.components.first().map(|part| (part.describe_clients(), part.share));
            }
            self.components.clear();
            self.unexplained_share = 1.0;
            self.count_changes.clear();
        }
        if self.components.is_empty()
            && let Some((both, chance)) = small_mixture::two_producers(pairs, self.partition_count)
        {
            self.components = parts(both, pairs, self, observed);
            (self.verdict, self.p_value, self.partial_fit) = (Verdict::Mixture, chance, None);
            return;
        }
        self.verdict = match self.components.as_slice() {
            [] => {
                let (verdict, chance) = fallback_verdict::verdict(
                    observed,
                    pairs,
                    self.key_count,
                    self.partition_count,
                );
                self.p_value = chance;
                verdict
            }
            [part] if self.unexplained_share == 0.0 => match part.hashed_form {
                HashedForm::WholeKey
                    if part.partition_count == self.partition_count
                        && self.key_part_rule().is_some() =>
                {
                    Verdict::One
                }
                HashedForm::WholeKey => Verdict::OtherCount,
                _ => Verdict::OtherBytes,
            },
            _ => Verdict::Mixture,
        };
        self.custom_formula = match (self.verdict, hypotheses.as_slice()) {
            (_, [client]) if client.form.is_internal() || client.cuts_keys() => None,
            (Verdict::OtherBytes, [client]) => ByHand::in_place_of_other_bytes(client, pairs),
            (Verdict::Mixture, [client]) => ByHand::in_place_of_a_part(client, pairs),
            _ => None,
        };
    }

    /// Returns the form of Kafka's own topics that the biggest part has.
    pub(crate) fn internal_form(&self) -> Option<HashedForm> {
        let part = self.components.first()?;
        let of_rule = part.candidates.first().and_then(|first| windows_of(first.rule));
        of_rule.or(Some(part.hashed_form)).filter(|form| form.is_internal())
    }

    /// Returns the rule over a part of the key that placed the most records, if any did.
    pub(crate) fn key_part_rule(&self) -> Option<&'static Rule> {
        self.components.iter().filter_map(Part::rule).find(|rule| rule.key_part().is_some())
    }

    /// Returns the formula that placed all keys, if no client's partitioner did.
    pub(crate) fn sole_custom_formula(&self) -> Option<&ByHand> {
        self.custom_formula.as_ref().filter(|_| self.verdict == Verdict::ByHand)
    }

    /// Whether code of one's own is as likely as the one client that fits.
    pub(crate) fn has_competing_formula(&self) -> bool {
        let [part] = self.components.as_slice() else { return false };
        self.verdict == Verdict::Several
            && part.candidates.len() == 1
            && self.equivalent_defaults().is_none()
    }

    /// Two clients' defaults that are the same for every key with this count, and one with which they
    /// differ.
    pub(crate) fn equivalent_defaults(&self) -> Option<(&'static Rule, &'static Rule, u32)> {
        let [part] = self.components.as_slice() else { return None };
        let [candidate] = part.candidates.as_slice() else { return None };
        let default = |rule| rule_usage(rule) == Some(Usage::Default);
        let same = candidate.same_here.iter().find(|same| default(same.rule))?;
        Some((candidate.rule, same.rule, same.part_at?.get()))
    }
}

/// Returns the keys without an empty one. Each is hashed many times: of long keys only a sample is.
fn hashed_keys(observed: &ObservedTopic) -> Vec<(&[u8], &[KeyOccurrence])> {
    let mut keys = observed.sorted_keys();
    keys.retain(|(key, _)| !key.is_empty() && key.len() <= MAX_HASHED_KEY_BYTES);
    let bytes: usize = keys.iter().map(|(key, _)| key.len()).sum();
    let one_in = bytes.div_ceil(MAX_HASHED_BYTES).max(1) as u64;
    keys.retain(|(key, _)| digest(key) <= u64::MAX / one_in);
    keys
}

/// A key on more partitions is on any: these are enough to see that.
const MOST_PARTITIONS_OF_A_KEY: usize = 1000;

/// A key on a partition.
struct Pair<'a> {
    key: &'a [u8],
    partition: u32,
    records: u64,
    seen: Vec<&'a KeyOccurrence>,
}

impl<'a> Pair<'a> {
    fn period(&self) -> Option<Period> {
        Period::from_occurrences(self.seen.iter().copied())
    }

    fn all(observed: &'a ObservedTopic) -> Vec<Self> {
        let mut pairs: Vec<Self> = Vec::new();
        let mut places: HashMap<u32, usize> = HashMap::new();
        for (key, seen) in hashed_keys(observed) {
            places.clear();
            for seen in seen {
                let &KeyOccurrence { partition, records, .. } = seen;
                if places.len() == MOST_PARTITIONS_OF_A_KEY && !places.contains_key(&partition) {
                    continue;
                }
                let at = *places.entry(partition).or_insert(pairs.len());
                match pairs.get_mut(at) {
                    Some(pair) => {
                        pair.records = pair.records.saturating_add(records);
                        pair.seen.push(seen);
                    }
                    None => pairs.push(Pair { key, partition, records, seen: vec![seen] }),
                }
            }
        }
        // Otherwise the order of the records would decide which pairs are screened.
        pairs.sort_unstable_by_key(|pair| (pair.key, pair.partition));
        pairs
    }
}

impl CandidateRule {
    /// Whether two clients' defaults cannot be told apart at this count.
    fn is_of_two_defaults(&self) -> bool {
        self.same_here
            .iter()
            .any(|same| same.part_at.is_some() && rule_usage(same.rule) == Some(Usage::Default))
    }
}

/// What explains a part, before the records are shared out.
struct Found {
    hypothesis: Hypothesis,
    candidates: Vec<CandidateRule>,
}

impl Found {
    /// Puts another rule first that gives the same partitions for these keys.
    fn prefer(&mut self, rule: &'static Rule) {
        let Some(candidate) = self.candidates.first_mut() else { return };
        let place = candidate.same_here.iter().position(|same| same.rule.name() == rule.name());
        if let Some(same) = place.and_then(|place| candidate.same_here.get_mut(place)) {
            (candidate.rule, same.rule) = (same.rule, candidate.rule);
            self.hypothesis.rule = rule;
        }
    }

    /// The same client while the topic had one partition, if it wrote all of `rest` there before any
    /// other partition had records.
    fn before_growth(&self, rest: &[&Pair<'_>], all: &[&Pair<'_>]) -> Option<Self> {
        let times =
            |of: fn(&KeyOccurrence) -> RecordMetadata, pairs: &[&Pair<'_>]| -> Option<Vec<i64>> {
                pairs.iter().flat_map(|pair| &pair.seen).map(|seen| of(seen).timestamp).collect()
            };
        let others: Vec<&Pair<'_>> =
            all.iter().filter(|pair| pair.partition > 0).copied().collect();
        let (last, next) = (times(|seen| seen.last(), rest)?, times(|seen| seen.first(), &others)?);
        let is_before = last.iter().max()? <= next.iter().min()?;
        let by_accident = f64::from(self.hypothesis.count.get()).powf(-(rest.len() as f64));
        let is_on_one =
            by_accident <= MAX_CHANCE_OF_A_PART && rest.iter().all(|pair| pair.partition == 0);
        let count = PartitionCount::new(1).filter(|_| is_on_one && is_before)?;
        let hypothesis = Hypothesis { count, ..self.hypothesis };
        Some(Self { hypothesis, candidates: candidates(&[hypothesis], rest, count) })
    }

    fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        self.candidates.iter().map(|candidate| candidate.rule)
    }
}

/// If two rules fit a part equally, takes the one that another part has. Platformatic's rule, for example,
/// is the same as Java's with 16 partitions but not with 12: in a topic that grew from 12 to 16, both parts
/// are Platformatic's.
fn agree(found: &mut [Found]) {
    for i in 0..found.len() {
        let (before, after) = found.split_at_mut(i);
        let Some((this, after)) = after.split_first_mut() else { continue };
        let others = || before.iter().chain(after.iter()).flat_map(Found::rules);
        let [own] = this.candidates.as_slice() else { continue };
        if others().any(|rule| rule.name() == own.rule.name()) {
            continue;
        }
        let same = |rule: &&Rule| own.same_here.iter().any(|it| it.rule.name() == rule.name());
        if let Some(rule) = others().find(same) {
            this.prefer(rule);
        }
    }
}

/// Makes the parts of the answer, the biggest first, and shares the records out among them.
fn parts(
    mut found: Vec<Found>,
    pairs: &[&Pair<'_>],
    inference: &mut Inference,
    observed: &ObservedTopic,
) -> Vec<Part> {
    agree(&mut found);
    let hypotheses: Vec<Hypothesis> = found.iter().map(|found| found.hypothesis).collect();
    let fits = mixture_weights::Fits::new(&hypotheses, pairs);
    let shared = fits.shared(pairs, inference.partition_count);
    let all = records(pairs).max(1) as f64;
    let mut parts: Vec<Part> = Vec::new();
    for (i, Found { hypothesis, candidates }) in found.into_iter().enumerate() {
        let of_part = shared.get(i).cloned().unwrap_or_default();
        // The share is that of the number beside it.
        let records = of_part.records.round();
        parts.push(Part {
            candidates,
            hashed_form: hypothesis.form,
            partition_count: hypothesis.count,
            records: records as u64,
            share: records / all,
            since: None,
            until: None,
            activity: None,
            labels: named(&of_part.labels, observed),
            spans: log_spans::spans(&fits.alone(i, pairs)),
        });
    }
    let rest = shared.last().map_or(0.0, |rest| rest.records);
    // What the whole numbers of the parts leave, so that all shares together are 1.
    let left = all - parts.iter().map(|part| part.records as f64).sum::<f64>();
    inference.unexplained_share = if rest > 0.0 && left > 0.0 { left } else { rest } / all;
    inference.count_changes =
        count_change::changes(&hypotheses, &fits, pairs, inference.partition_count);
    parts.sort_by_key(|part| Reverse(part.records));
    parts
}

/// The number of records with each label.
fn labels(pairs: &[&Pair<'_>]) -> Vec<f64> {
    let mut labels: Vec<f64> = Vec::new();
    for seen in pairs.iter().flat_map(|pair| &pair.seen) {
        let Some(label) = seen.label.map(|label| label as usize) else { continue };
        labels.resize(labels.len().max(label + 1), 0.0);
        labels.iter_mut().skip(label).take(1).for_each(|of| *of += seen.records as f64);
    }
    labels
}

/// The records of each label by its name.
fn named(records: &[f64], observed: &ObservedTopic) -> BTreeMap<String, u64> {
    let records = records.iter().map(|records| records.round() as u64);
    observed.labels().iter().cloned().zip(records).collect()
}

fn records(pairs: &[&Pair<'_>]) -> u64 {
    pairs.iter().map(|pair| pair.records).sum()
}

/// Groups the rules that give the same partitions for keys like these, the most common first.
fn candidates(fits: &[Hypothesis], pairs: &[&Pair<'_>], n: PartitionCount) -> Vec<CandidateRule> {
    let like_these = distinguishing_keys::keys_like(pairs.iter().map(|pair| pair.key));
    let mut candidates: Vec<CandidateRule> = Vec::new();
    for fit in fits {
        let same = candidates.iter_mut().find_map(|candidate| {
            let rule = candidate.rule;
            if rule.agrees_with(fit.rule, n) {
                let part_at = Some(parting_count(rule, fit.rule, n));
                return Some((candidate, part_at));
            }
            let alike = like_these
                .iter()
                .filter_map(|key| fit.form.hashed_bytes(key))
                .all(|key| rule.partition(&key, n) == fit.rule.partition(&key, n));
            alike.then_some((candidate, None))
        });
        match same {
            Some((candidate, part_at)) => {
                candidate.same_here.push(SameRule { rule: fit.rule, part_at });
            }
            None => candidates.push(CandidateRule { rule: fit.rule, same_here: Vec::new() }),
        }
    }
    candidates
}

fn explains(hypothesis: &Hypothesis, pair: &Pair<'_>) -> bool {
    let Hypothesis { rule, count, .. } = *hypothesis;
    // librdkafka sends a key with an empty part to any partition.
    let is_unassigned = |by: &Partitioner| by.place(Some(pair.key), count) == Placement::Unassigned;
    hypothesis.partition(pair.key) == Some(pair.partition)
        || matches!(rule.key_part(), Some(part) if part.of(pair.key).is_empty())
            && display_names::with_key_part(rule).is_some_and(is_unassigned)
}

fn only_partition(pairs: &[&Pair<'_>]) -> Option<u32> {
    let first = pairs.first()?.partition;
    pairs.iter().all(|pair| pair.partition == first).then_some(first)
}

fn has_split_key(pairs: &[&Pair<'_>]) -> bool {
    pairs.chunk_by(|one, other| one.key == other.key).any(|places| places.len() > 1)
}
