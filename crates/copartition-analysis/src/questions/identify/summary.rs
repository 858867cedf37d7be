//! What was found, in words.

use copartition::{PartitionCount, RULES, Usage};

use crate::clients::rule_usage;
use crate::inference::{
    ByHand, Inference, MAX_P_VALUE, Part, Residual, Upgrade, Verdict, describe_rule,
    min_keys_for_even_mixture,
};
use crate::key::HashedForm;
use crate::observed::ObservedTopic;
use crate::report::{format_key_count, format_percent};

/// Says what was found in one sentence.
pub(crate) fn describe_inference(found: &Inference, observed: &ObservedTopic) -> String {
    let no_keys = why_no_keys(observed).filter(|_| found.key_count == 0);
    let of_keys = no_keys.map_or_else(|| found.sentence(), String::from);
    found.tool.as_ref().map(|tool| tool.describe(found, &of_keys)).unwrap_or(of_keys)
}

/// Says who placed some records that are not the whole topic. They cannot show its history.
pub(crate) fn describe_wrong_records(found: &Inference, observed: &ObservedTopic) -> String {
    if let Some(sentence) = describe_wrong_keyless_records(observed) {
        return sentence;
    }
    if found.verdict != Verdict::Mixture {
        return describe_inference(found, observed);
    }
    let parts = found.components.iter().map(|part| {
        let count = format!(" with {} partitions", part.partition_count.get());
        let count = if part.partition_count == found.partition_count { "" } else { &count };
        format!("{}{count} {}", part.describe_clients_and_form(), format_percent(part.share))
    });
    let parts = parts.collect::<Vec<_>>().join(", ");
    format!("the wrong records are placed like {parts}{}", found.rest())
}

/// Describes wrong records whose keys are all empty or null; `None` if one has another key.
pub(crate) fn describe_wrong_keyless_records(wrong: &ObservedTopic) -> Option<String> {
    let keys = match (wrong.empty_key_records(), wrong.null_key_records()) {
        (empty, null) if empty + null < wrong.record_count() => return None,
        (0, 0) => return None,
        (_, 0) => "empty",
        (0, _) => "null",
        _ => "empty and null",
    };
    Some(format!(
        "only the {keys} keys differ: clients that agree on all other keys can place these differently"
    ))
}

/// Why no key was looked at although the topic may have some.
fn why_no_keys(observed: &ObservedTopic) -> Option<&'static str> {
    match observed.key_count() - usize::from(!observed.occurrences(b"").is_empty()) {
        1.. => Some("cannot tell: all keys have more than a megabyte"),
        0 if observed.is_sampled() => Some("cannot tell: the sample has no keys"),
        0 => None,
    }
}

impl Inference {
    /// Says the answer in one sentence, such as `placed like java (murmur2), all 40 keys`.
    fn sentence(&self) -> String {
        let verdict = self.verdict_in_words();
        match &self.custom_formula {
            Some(ByHand { formula, .. }) if !self.components.is_empty() => {
                format!("{verdict}; {formula} gives the same partitions")
            }
            Some(ByHand { formula, .. }) => format!("{verdict}: {formula}"),
            None => verdict,
        }
    }

    fn verdict_in_words(&self) -> String {
        let n = self.partition_count.get();
        let all = match self.key_count {
            1 => format!("the only key{}", self.of_a_sample()),
            keys => format!("all {keys} keys{}", self.of_a_sample()),
        };
        let part = self.components.first();
        let who = part.map(Part::describe_clients).unwrap_or_default();
        match self.verdict {
            Verdict::NoKeys => "cannot tell: no record has a key of one byte or more".into(),
            Verdict::TooFew if n == 1 => {
                "cannot tell: with one partition, every partitioner puts every key there".into()
            }
            Verdict::TooFew => self.too_few(&who),
            Verdict::One => format!("placed like {who}{}, {all}", self.equal_fits()),
            Verdict::ByHand => format!("placed by code of your own, {all}"),
            Verdict::Several => match self.equivalent_defaults() {
                Some((one, other, differ_at)) => format!(
                    "placed like {}, {all}; {} is the same with {n} partitions, and differs with \
                     {differ_at}",
                    describe_rule(one),
                    describe_rule(other)
                ),
                None if self.has_competing_formula() => {
                    format!("placed like {who} or by code of your own, {all}")
                }
                None => format!("cannot tell yet: {who} all fit the {} keys", self.key_count),
            },
            Verdict::OtherCount => {
                let before = part.map_or(n, |part| part.partition_count.get());
                format!("placed like {who} with {before} partitions, {all}, not with {n}")
            }
            Verdict::OtherBytes
                if part.is_some_and(|part| part.hashed_form == HashedForm::Coordinator) =>
            {
                format!(
                    "placed by the coordinators' formula, {all}: this is __consumer_offsets, \
                     __transaction_state or a copy of one"
                )
            }
            Verdict::OtherBytes
                if part.is_some_and(|part| {
                    part.hashed_form.is_internal() && part.partition_count == self.partition_count
                }) =>
            {
                let form = part.map_or(HashedForm::WholeKey, |part| part.hashed_form).description();
                format!("placed like {who}, {all}, by {form}, as Kafka Streams does it")
            }
            Verdict::OtherBytes => {
                let form = part.map_or(HashedForm::WholeKey, |part| part.hashed_form).description();
                let over = part.map_or(n, |part| part.partition_count.get());
                let over = match over == n {
                    true => String::new(),
                    false => format!(", with {over} partitions"),
                };
                format!("placed like {who}, {all}, but by other bytes than the key's: {form}{over}")
            }
            Verdict::Mixture => self.mixture(),
            Verdict::Constant => {
                let partition = self.only_partition.unwrap_or(0);
                format!("keys are ignored: {all} are on partition {partition}")
            }
            Verdict::RoundRobin => {
                "keys are ignored: records go to one partition after the other (round robin)".into()
            }
            Verdict::KeysIgnored => "keys are ignored: the records of one key are on many \
                                     partitions, as random and sticky partitioners leave them"
                .into(),
            Verdict::None => {
                let there = if self.key_count == 1 { "it is" } else { "they are" };
                let text =
                    format!("no known partitioner puts {all} where {there}{}", self.splits());
                if let Some(partition) = self.only_partition.filter(|_| self.key_count > 1) {
                    return format!(
                        "{all} are on partition {partition}, and no known partitioner puts them there"
                    );
                }
                if let Some((who, share)) = &self.partial_fit {
                    let share = format_percent(*share);
                    return format!("{text}; {share} of the records are placed like {who}");
                }
                let enough = min_keys_for_even_mixture(self.partition_count);
                match (2..enough).contains(&(self.key_count as u64)) {
                    true => format!(
                        "{text}; if two partitioners wrote this topic, it takes about {enough} keys to \
                         name them"
                    ),
                    false => text,
                }
            }
        }
    }

    fn too_few(&self, who: &str) -> String {
        let fits = self.components.iter().map(|part| part.candidates.len()).sum::<usize>();
        let fit = if fits == 1 { "fits" } else { "fit" };
        let keys = match self.key_count {
            1 => "the only key".into(),
            keys => format!("the {keys} keys"),
        };
        let enough = keys_wanted(self.partition_count);
        let chance = match self.p_value > 0.5 {
            true => "that is probably a coincidence".into(),
            false => format!("the chance of coincidence is {}", one_in(self.p_value)),
        };
        format!("cannot tell yet: {who} {fit} {keys}, but {chance}; {enough} keys are enough")
    }

    /// Names the other clients that fit as well as a rare one. Beside a client's default, they are too
    /// unlikely for the first sentence.
    fn equal_fits(&self) -> String {
        let candidates = self.components.iter().flat_map(|part| &part.candidates);
        let same =
            candidates.filter(|it| it.usage() != Some(Usage::Default)).flat_map(|it| &it.same_here);
        let clients =
            same.filter(|it| rule_usage(it.rule).is_some_and(|usage| usage != Usage::Port));
        clients.map(|it| format!(" or {}", describe_rule(it.rule))).collect()
    }

    /// Tells the records that no part explains.
    fn rest(&self) -> String {
        let share = format_percent(self.unexplained_share);
        match self.residual {
            _ if self.unexplained_share == 0.0 => String::new(),
            Residual { is_undersampled: true, .. } => {
                format!("; too little was read of the rest ({share}) to name its partitioner")
            }
            Residual { only_partition: Some(partition), .. } => {
                format!("; the rest ({share}) is all on partition {partition}")
            }
            Residual { are_heartbeats: true, key_count: keys, .. } => format!(
                "; the rest ({share}) has only {}, sent to every partition about equally",
                format_key_count(keys)
            ),
            Residual { probable_rule: Some(rule), .. } => {
                format!(
                    "; the rest ({share}) fits {}, but has too few keys to be sure",
                    describe_rule(rule)
                )
            }
            Residual { key_count: keys, .. } => match self.possible_key_part_rule {
                Some(rule) => format!(
                    "; the rest ({share}, {}) fits {}, but that may be a coincidence",
                    format_key_count(keys),
                    describe_rule(rule)
                ),
                None => {
                    format!("; no known one fits the rest ({share}, {})", format_key_count(keys))
                }
            },
        }
    }

    fn mixture(&self) -> String {
        if let ([only], Residual { are_heartbeats: true, key_count: keys, .. }) =
            (self.components.as_slice(), self.residual)
            && only.partition_count == self.partition_count
        {
            return format!(
                "{} {} sent to every partition about equally; all other keys{} are placed like {}",
                format_key_count(keys),
                if keys == 1 { "is" } else { "are" },
                self.of_a_sample(),
                only.describe_clients_and_form()
            );
        }
        let groups = self.components_by_partitioner();
        let shares = groups.iter().filter_map(|group| {
            let share: f64 = group.iter().map(|part| part.share).sum();
            Some(format!(
                "{} {}",
                group.first()?.describe_clients_and_form(),
                format_percent(share)
            ))
        });
        let shares = shares.collect::<Vec<_>>().join(", ")
            + if self.are_shares_sampled { " of a sample" } else { "" };
        let mut text = match (groups.as_slice(), self.unexplained_share > 0.0) {
            ([only], false) => {
                format!(
                    "placed like {}",
                    only.first().map(|part| part.describe_clients()).unwrap_or_default()
                )
            }
            ([_], true) => format!("one known partitioner wrote a part of the records: {shares}"),
            _ => {
                let several = ["two", "three", "four", "five", "six"];
                let several = several.get(groups.len() - 2).copied().unwrap_or("several");
                format!("{several} partitioners wrote this topic: {shares}")
            }
        };
        text += &self.rest();
        if let Some(Upgrade { client, version, .. }) = self.upgrade {
            text += &format!("; an upgrade of {client} to {version} or later explains this too");
        }
        let counts: Vec<String> = self.partition_counts().iter().map(ToString::to_string).collect();
        if let Some(stale) = self.stale_component() {
            let (old, n) = (stale.partition_count.get(), self.partition_count.get());
            // The records from before a growth are in the same part, and are not that producer's.
            let share = format!(" ({})", format_percent(stale.share));
            let share = if self.predates_larger_counts(stale) { "" } else { &share };
            let used = if stale.since.is_some() { "began to use" } else { "kept using" };
            text += &format!("; a producer{share} {used} {old} partitions instead of {n}");
        } else if let [count] = self.partition_counts().as_slice() {
            if *count != self.partition_count.get() {
                text += &format!(
                    "; keys are hashed over {count} of the {} partitions",
                    self.partition_count.get()
                );
            }
        } else if !self.is_growth_confirmed() {
            text += &format!(
                ", with {} partitions; cannot tell whether the topic grew or a producer has an old count",
                counts.join(" and ")
            );
        } else {
            text += &format!("; the topic grew: first {} partitions", counts.join(", then "));
            if self.components.iter().all(|part| part.partition_count != self.partition_count) {
                text += &format!(", now {}", self.partition_count.get());
            }
        }
        text + &self.splits()
    }

    fn splits(&self) -> String {
        let keys = format!("{}{}", format_key_count(self.key_count), self.of_a_sample());
        match self.split_key_count {
            0 => String::new(),
            1 => format!("; 1 of {keys} is on more than one partition"),
            split => format!("; {split} of {keys} are on more than one partition"),
        }
    }

    fn of_a_sample(&self) -> &'static str {
        if self.is_sampled { " of a sample" } else { "" }
    }
}

/// How many distinct keys make a coincidence rare enough for an answer, if all rules place them
/// differently.
fn keys_wanted(n: PartitionCount) -> u64 {
    let keys = (RULES.len() as f64 / MAX_P_VALUE).ln() / f64::from(n.get()).ln();
    keys.ceil() as u64
}

/// A chance in words: `1 in 250`, or in powers of ten, rounded against the answer.
pub(super) fn one_in(chance: f64) -> String {
    // Below that a float has nothing.
    const LEAST: f64 = 1e-300;
    if chance < LEAST {
        return "less than 1 in 10^300".into();
    }
    let times = 1.0 / chance;
    match times < 1e6 {
        true => format!("1 in {}", times.floor().max(1.0)),
        false => format!("1 in 10^{}", times.log10().floor()),
    }
}
