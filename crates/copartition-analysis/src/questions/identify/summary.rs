//! Words an inference as one sentence, such as `matches java (murmur2) for all 40 keys`.
//!
//! `identify` uses the sentence as its headline. `verify` and `watch` use it to say which
//! partitioner wrote their misplaced records. Functions whose names end in `_suffix` return text
//! that is appended to a sentence, or an empty string if they have nothing to add.
//!
//! The [glossary](crate#glossary) defines *component*. The *residual*, which the sentences call
//! "the rest", is the records that no component explains. The *p-value* is the probability that a
//! rule fits so well by coincidence. `ByHand` is a custom formula that no known client has.

use copartition::{PartitionCount, RULES, Usage};

use crate::clients::rule_usage;
use crate::inference::{
    ByHand, Inference, MAX_P_VALUE, Part, Residual, Upgrade, Verdict, describe_rule,
    min_keys_for_even_mixture,
};
use crate::key::HashedForm;
use crate::observed::ObservedTopic;
use crate::report::{format_key_count, format_partition_count, format_percent};

/// Above this p-value, the sentence calls a fit a probable coincidence instead of giving the odds.
const MAX_QUOTED_P_VALUE: f64 = 0.5;

/// Describes the inference for a whole topic in one sentence.
pub(crate) fn describe_inference(inference: &Inference, observed: &ObservedTopic) -> String {
    let sentence = if inference.key_count == 0
        && let Some(reason) = explain_unused_keys(observed)
    {
        reason.to_string()
    } else {
        inference.to_sentence()
    };
    match &inference.tool {
        Some(tool) => tool.describe(inference, &sentence),
        None => sentence,
    }
}

/// Describes the inference for a topic's misplaced records. Those are not the whole topic, so the
/// sentence makes no claim about the topic's history.
pub(crate) fn describe_wrong_records(inference: &Inference, observed: &ObservedTopic) -> String {
    if let Some(sentence) = describe_wrong_keyless_records(observed) {
        return sentence;
    }
    if inference.verdict != Verdict::Mixture {
        return describe_inference(inference, observed);
    }

    let components = inference.components.iter().map(|component| {
        let count = format!(" with {}", format_partition_count(component.partition_count.get()));
        let count =
            if component.partition_count == inference.partition_count { "" } else { &count };
        format!(
            "{}{count} {}",
            component.describe_clients_and_form(),
            format_percent(component.share)
        )
    });
    let components = components.collect::<Vec<_>>().join(", ");
    format!("the misplaced records match {components}{}", inference.residual_suffix())
}

/// Describes misplaced records whose keys are all empty or null; `None` if any has another key.
pub(crate) fn describe_wrong_keyless_records(misplaced: &ObservedTopic) -> Option<String> {
    let keys = match (misplaced.empty_key_records(), misplaced.null_key_records()) {
        (empty, null) if empty + null < misplaced.record_count() => return None,
        (0, 0) => return None,
        (_, 0) => "empty",
        (0, _) => "null",
        _ => "empty and null",
    };
    Some(format!(
        "only the {keys} keys differ: clients that agree on all other keys can handle these \
         differently"
    ))
}

/// Explains why the inference used no key, unless the reason is that all keys are null or empty.
fn explain_unused_keys(observed: &ObservedTopic) -> Option<&'static str> {
    let has_empty_key = !observed.occurrences(b"").is_empty();
    let nonempty_keys = observed.key_count() - usize::from(has_empty_key);
    if nonempty_keys > 0 {
        // The inference skips a non-empty key only if it is too long.
        Some("cannot tell: all keys are larger than a megabyte")
    } else if observed.is_sampled() {
        Some("cannot tell: the sample has no keys")
    } else if observed.record_count() == 0 {
        Some("cannot tell: there are no records")
    } else {
        None
    }
}

impl Inference {
    /// Describes the verdict, followed by the custom formula if one fits.
    fn to_sentence(&self) -> String {
        let verdict = self.describe_verdict();
        let sentence = match &self.custom_formula {
            Some(ByHand { formula, .. }) if !self.components.is_empty() => {
                format!("{verdict}; {formula} gives the same partitions")
            }
            Some(ByHand { formula, .. }) => format!("{verdict}: {formula}"),
            None => verdict,
        };
        if !self.may_have_grown_from_one {
            return sentence;
        }
        let reason = if self.period().is_none() { "without timestamps, " } else { "" };
        format!(
            "{sentence}; {reason}cannot tell whether the topic grew from 1 partition or a producer \
             chooses partition 0"
        )
    }

    /// Describes the verdict, with the clients that fit and the number of keys that show it.
    fn describe_verdict(&self) -> String {
        let partition_count = self.partition_count.get();
        let all_keys = match self.key_count {
            _ if !self.has_all_exceptions => format!("the {} sampled keys", self.tested_key_count),
            keys if self.are_key_counts_estimated => {
                format!("all keys{} (about {keys})", self.sample_suffix())
            }
            1 => format!("the only key{}", self.sample_suffix()),
            keys => format!("all {keys} keys{}", self.sample_suffix()),
        };
        let component = self.components.first();
        let clients = component.map(Part::describe_clients).unwrap_or_default();
        let equivalents = self.equivalent_clients_suffix();

        match self.verdict {
            Verdict::NoKeys => "cannot tell: all keys are null or empty".into(),
            Verdict::TooFew if partition_count == 1 => {
                "cannot tell: with one partition, every partitioner puts every key there".into()
            }
            Verdict::TooFew if self.split_key_count > 0 => format!(
                "{} of the {} keys are on two partitions, and they are too few to name the cause",
                self.split_key_count, self.key_count
            ),
            Verdict::TooFew => self.describe_too_few_keys(&clients),
            Verdict::One => {
                format!("matches {clients}{equivalents} for {all_keys}")
            }
            Verdict::ByHand => format!("a custom partitioner explains {all_keys}"),
            Verdict::Several => match self.equivalent_defaults() {
                Some((one, other, differ_at)) => format!(
                    "matches {} for {all_keys}; {} gives the same result with {partition_count} \
                     partitions, but not with {differ_at}",
                    describe_rule(one),
                    describe_rule(other)
                ),
                None if self.has_competing_formula() => {
                    format!("matches {clients}{equivalents} or a custom partitioner for {all_keys}")
                }
                None => format!(
                    "cannot tell yet: the {} keys match {clients} equally well",
                    self.tested_key_count
                ),
            },
            Verdict::OtherCount => {
                let earlier_count =
                    component.map_or(partition_count, |component| component.partition_count.get());
                format!(
                    "matches {clients} for {all_keys}, but with {earlier_count} partitions instead \
                     of {partition_count}"
                )
            }
            Verdict::OtherBytes => self.describe_other_hashed_form(&clients, &all_keys),
            Verdict::Mixture => self.describe_mixture(),
            Verdict::Constant => {
                let partition = self.only_partition.unwrap_or(0);
                format!("keys are ignored: {all_keys} are on partition {partition}")
            }
            Verdict::RoundRobin => {
                "keys are ignored: records go to each partition in turn (round robin)".into()
            }
            Verdict::KeysIgnored => "keys are ignored: the records of one key are on many \
                partitions, which is typical of a random or sticky partitioner"
                .into(),
            Verdict::None => self.describe_no_fit(&all_keys),
        }
    }

    /// Describes a rule that fits other bytes than the whole key.
    fn describe_other_hashed_form(&self, clients: &str, all_keys: &str) -> String {
        let (hashed_form, count) = match self.components.first() {
            Some(component) => (component.hashed_form, component.partition_count),
            None => (HashedForm::WholeKey, self.partition_count),
        };
        if hashed_form == HashedForm::Coordinator {
            return format!(
                "matches the formula of Kafka's coordinators for {all_keys}: this is \
                 __consumer_offsets, __transaction_state or a copy of one"
            );
        }

        let form = hashed_form.description();
        let is_current_count = count == self.partition_count;
        if hashed_form.is_internal() && is_current_count {
            return format!(
                "matches {clients} for {all_keys}, applied to {form}, as in Kafka Streams"
            );
        }

        let count_suffix = if is_current_count {
            String::new()
        } else {
            format!(", with {} partitions", count.get())
        };
        format!(
            "matches {clients} for {all_keys}, but the hash input is {form}, not the key \
             bytes{count_suffix}"
        )
    }

    /// Describes a topic that no known partitioner explains.
    fn describe_no_fit(&self, all_keys: &str) -> String {
        if self.key_count > 1
            && let Some(partition) = self.only_partition
        {
            return format!(
                "{all_keys} are on partition {partition}, and no known partitioner puts them there"
            );
        }

        let text = format!("no known partitioner explains {all_keys}{}", self.split_keys_suffix());
        if let Some((clients, share)) = &self.partial_fit {
            let share = format_percent(*share);
            return format!("{text}; {share} of the records match {clients}");
        }

        let enough = min_keys_for_even_mixture(self.partition_count);
        let may_be_mixture = (2..enough).contains(&(self.key_count as u64));
        if may_be_mixture && !self.may_have_grown_from_one {
            format!(
                "{text}; if two partitioners wrote this topic, about {enough} keys are needed to \
                 identify them"
            )
        } else {
            text
        }
    }

    /// Describes rules that fit too few keys to be trusted, and says how many keys would suffice.
    fn describe_too_few_keys(&self, clients: &str) -> String {
        let keys_match = match self.key_count {
            1 => "the only key matches".into(),
            keys => format!("the {keys} keys match"),
        };
        let enough = min_keys_for_verdict(self.partition_count);
        let chance = if self.p_value > MAX_QUOTED_P_VALUE {
            "that is probably a coincidence".into()
        } else {
            format!("the chance of coincidence is {}", format_odds(self.p_value))
        };
        format!(
            "cannot tell yet: {keys_match} {clients}, but {chance}; {enough} keys would be enough"
        )
    }

    /// Names the clients of equivalent rules, if the rule that fits is not a client's default.
    /// Beside a default rule, such clients are too unlikely to belong in the headline, unless it
    /// offers a custom partitioner, which is less likely still. Hand-written ports are never named.
    fn equivalent_clients_suffix(&self) -> String {
        self.components
            .iter()
            .flat_map(|component| &component.candidates)
            .filter(|candidate| {
                candidate.usage() != Some(Usage::Default) || self.has_competing_formula()
            })
            .flat_map(|candidate| &candidate.equivalent_rules)
            .filter(|equivalent| {
                rule_usage(equivalent.rule).is_some_and(|usage| usage != Usage::Port)
            })
            .map(|equivalent| format!(" or {}", describe_rule(equivalent.rule)))
            .collect()
    }

    /// Describes the residual: the records that no component explains.
    fn residual_suffix(&self) -> String {
        let share = format_percent(self.unexplained_share);
        let at_least = if self.has_all_exceptions { "" } else { "at least " };
        match self.residual {
            _ if self.unexplained_share == 0.0 => String::new(),
            _ if self.has_reached_component_limit() => format!(
                "; the rest ({share}) was not examined, because the limit of {} combinations of \
                 partitioner and partition count was reached",
                self.components.len()
            ),
            Residual { is_undersampled: true, .. } => {
                format!("; too little was read of the rest ({share}) to identify its partitioner")
            }
            Residual { only_partition: Some(partition), .. } => {
                let all = if self.has_all_exceptions { "all " } else { "" };
                format!("; the rest ({share}) is {all}on partition {partition}")
            }
            Residual { are_heartbeats: true, key_count: keys, .. } => format!(
                "; the rest ({share}) has only {}, sent to every partition about equally",
                format_key_count(keys)
            ),
            Residual { probable_rule: Some(rule), .. } => {
                format!(
                    "; the rest ({share}) matches {}, but has too few keys to be sure",
                    describe_rule(rule)
                )
            }
            Residual { key_count: keys, .. } => match self.possible_key_part_rule {
                Some(rule) => format!(
                    "; the rest ({share}, {at_least}{}) matches {}, but that may be a coincidence",
                    format_key_count(keys),
                    describe_rule(rule)
                ),
                None => {
                    format!(
                        "; the rest ({share}, {at_least}{}) is unexplained",
                        format_key_count(keys)
                    )
                }
            },
        }
    }

    /// Describes a topic that several partitioners, or several partition counts, wrote.
    fn describe_mixture(&self) -> String {
        // One partitioner plus a few heartbeat keys, which are sent to every partition, is
        // ordinary. So do not word it as a mixture.
        if let ([only], Residual { are_heartbeats: true, key_count: keys, .. }) =
            (self.components.as_slice(), self.residual)
            && only.partition_count == self.partition_count
        {
            return format!(
                "{} {} sent to every partition about equally; all other keys{} match {}",
                format_key_count(keys),
                if keys == 1 { "is" } else { "are" },
                self.sample_suffix(),
                only.describe_clients_and_form()
            );
        }

        let groups = self.components_by_partitioner();
        let shares = groups.iter().filter_map(|group| {
            let share: f64 = group.iter().map(|component| component.share).sum();
            Some(format!(
                "{} {}",
                group.first()?.describe_clients_and_form(),
                format_percent(share)
            ))
        });
        let shares = shares.collect::<Vec<_>>().join(", ")
            + if self.are_shares_estimated { " (estimated)" } else { "" };
        // The second value says whether there is a residual.
        let mut text = match (groups.as_slice(), self.unexplained_share > 0.0) {
            ([only], false) => {
                // The partitioner comes last, so that the sentence does not open like a healthy one.
                let clients =
                    only.first().map(|component| component.describe_clients()).unwrap_or_default();
                let counts = self
                    .describe_partition_counts()
                    .unwrap_or_else(|| "the records were placed in several ways".into());
                return format!(
                    "{counts}{}; the partitioner is {clients}",
                    self.split_keys_suffix()
                );
            }
            ([_], true) => format!("only some records match a partitioner: {shares}"),
            _ => {
                // A mixture has at least one group, and the arms above handle exactly one.
                let words_from_two = ["two", "three", "four", "five", "six"];
                let number_word =
                    words_from_two.get(groups.len() - 2).copied().unwrap_or("several");
                format!("{number_word} partitioners wrote this topic: {shares}")
            }
        };

        text += &self.residual_suffix();
        if let Some(Upgrade { client, version, .. }) = self.upgrade {
            text +=
                &format!("; an upgrade of {client} to {version} or later would also explain this");
        }
        text.extend(self.describe_partition_counts().map(|counts| format!("; {counts}")));
        text + &self.split_keys_suffix()
    }

    /// Describes the partition counts of a mixture's components, unless all use the current count.
    fn describe_partition_counts(&self) -> Option<String> {
        let partition_count = self.partition_count.get();
        // A stale component comes from a producer that used an old count long after others used a
        // larger one.
        if let Some(stale) = self.stale_component() {
            let old = stale.partition_count.get();
            // Omit the share if the component also holds the records from before the topic grew,
            // because other producers wrote those too.
            let share = if self.predates_larger_counts(stale) {
                String::new()
            } else {
                format!(" ({})", format_percent(stale.share))
            };
            let used = if stale.since.is_some() { "began to use" } else { "kept using" };
            return Some(format!(
                "a producer{share} {used} {old} partitions instead of {partition_count}"
            ));
        }

        let counts = self.partition_counts();
        match counts.as_slice() {
            [count] if *count == partition_count => return None,
            [count] => {
                return Some(format!(
                    "keys are hashed over {count} of the {partition_count} partitions"
                ));
            }
            _ => {}
        }

        let counts: Vec<String> = counts.iter().map(ToString::to_string).collect();
        if !self.is_growth_confirmed() {
            return Some(format!(
                "keys were placed with {} partitions; cannot tell whether the topic grew or \
                 a producer has an old count",
                counts.join(" and ")
            ));
        }
        let mut text = format!("the topic grew: first {} partitions", counts.join(", then "));
        if self.components.iter().all(|component| component.partition_count != self.partition_count)
        {
            text += &format!(", now {partition_count}");
        }
        if self.partition_counts().contains(&1) {
            text += " (or at first a producer wrote only to partition 0)";
        }
        Some(text)
    }

    fn split_keys_suffix(&self) -> String {
        let keys = format!("{}{}", self.keys().describe(), self.sample_suffix());
        match self.split_key_count {
            0 => String::new(),
            1 => format!("; 1 of {keys} is on more than one partition"),
            _ => format!("; {} of {keys} are on more than one partition", self.split_keys()),
        }
    }

    fn sample_suffix(&self) -> &'static str {
        if self.is_sampled { " in a sample" } else { "" }
    }
}

/// Returns how many distinct keys bring the p-value of a fit down to [`MAX_P_VALUE`].
///
/// One wrong rule fits `k` keys with probability `n^-k`, and every rule is tried. So this solves
/// `rules * n^-k <= MAX_P_VALUE` for `k`, assuming that all rules place the keys differently.
fn min_keys_for_verdict(partition_count: PartitionCount) -> u64 {
    let keys = (RULES.len() as f64 / MAX_P_VALUE).ln() / f64::from(partition_count.get()).ln();
    keys.ceil() as u64
}

/// Formats a probability as `1 in 250` or `1 in 10^9`. It rounds toward the higher probability, so
/// that a fit never looks more certain than it is.
pub(super) fn format_odds(probability: f64) -> String {
    /// The reciprocal of a much smaller probability would overflow an `f64`.
    const MIN_PROBABILITY: f64 = 1e-300;
    /// Odds from this value on are written as a power of ten.
    const MIN_ODDS_WITH_EXPONENT: f64 = 1e6;

    if probability < MIN_PROBABILITY {
        return "less than 1 in 10^300".into();
    }
    let odds = 1.0 / probability;
    if odds < MIN_ODDS_WITH_EXPONENT {
        format!("1 in {}", odds.floor().max(1.0))
    } else {
        format!("1 in 10^{}", odds.log10().floor())
    }
}
