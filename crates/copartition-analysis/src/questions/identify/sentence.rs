//! What was found, in words.

use copartition::{PartitionCount, RULES, Usage};

use crate::clients::usage_of;
use crate::inference::{
    ByHand, Inference, MAX_CHANCE, Part, Unexplained, Upgrade, Verdict, keys_for_halves, rule_name,
};
use crate::key::HashedForm;
use crate::observed::Observed;
use crate::report::{key_count, percent};

/// Says what was found in one sentence.
pub(crate) fn describe(found: &Inference, observed: &Observed) -> String {
    let no_keys = why_no_keys(observed).filter(|_| found.keys == 0);
    let of_keys = no_keys.map_or_else(|| found.sentence(), String::from);
    found.tool.as_ref().map(|tool| tool.describe(found, &of_keys)).unwrap_or(of_keys)
}

/// Says who placed some records that are not the whole topic. They cannot show its history.
pub(crate) fn describe_wrong_records(found: &Inference, observed: &Observed) -> String {
    if let Some(sentence) = describe_wrong_keyless_records(observed) {
        return sentence;
    }
    if found.verdict != Verdict::Mixture {
        return describe(found, observed);
    }
    let parts = found.parts.iter().map(|part| {
        let count = format!(" with {} partitions", part.count.get());
        let count = if part.count == found.count { "" } else { &count };
        format!("{}{count} {}", part.who_by_what(), percent(part.share))
    });
    let parts = parts.collect::<Vec<_>>().join(", ");
    format!("the wrong records are placed like {parts}{}", found.rest())
}

/// Describes wrong records whose keys are all empty or null; `None` if one has another key.
pub(crate) fn describe_wrong_keyless_records(wrong: &Observed) -> Option<String> {
    let keys = match (wrong.empty_key_records(), wrong.null_key_records()) {
        (empty, null) if empty + null < wrong.records() => return None,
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
fn why_no_keys(observed: &Observed) -> Option<&'static str> {
    match observed.key_count() - usize::from(!observed.seen(b"").is_empty()) {
        1.. => Some("cannot tell: all keys have more than a megabyte"),
        0 if observed.is_sampled() => Some("cannot tell: the sample has no keys"),
        0 => None,
    }
}

impl Inference {
    /// Says the answer in one sentence, such as `placed like java (murmur2), all 40 keys`.
    fn sentence(&self) -> String {
        let verdict = self.verdict_in_words();
        match &self.by_hand {
            Some(ByHand { formula, .. }) if !self.parts.is_empty() => {
                format!("{verdict}; {formula} gives the same partitions")
            }
            Some(ByHand { formula, .. }) => format!("{verdict}: {formula}"),
            None => verdict,
        }
    }

    fn verdict_in_words(&self) -> String {
        let n = self.count.get();
        let all = match self.keys {
            1 => format!("the only key{}", self.of_a_sample()),
            keys => format!("all {keys} keys{}", self.of_a_sample()),
        };
        let part = self.parts.first();
        let who = part.map(Part::who).unwrap_or_default();
        match self.verdict {
            Verdict::NoKeys => "cannot tell: no record has a key of one byte or more".into(),
            Verdict::TooFew if n == 1 => {
                "cannot tell: with one partition, every partitioner puts every key there".into()
            }
            Verdict::TooFew => self.too_few(&who),
            Verdict::One => format!("placed like {who}{}, {all}", self.equal_fits()),
            Verdict::ByHand => format!("placed by code of your own, {all}"),
            Verdict::Several => match self.same_here() {
                Some((one, other, differ_at)) => format!(
                    "placed like {}, {all}; {} is the same with {n} partitions, and differs with \
                     {differ_at}",
                    rule_name(one),
                    rule_name(other)
                ),
                None if self.is_disputed() => {
                    format!("placed like {who} or by code of your own, {all}")
                }
                None => format!("cannot tell yet: {who} all fit the {} keys", self.keys),
            },
            Verdict::OtherCount => {
                let before = part.map_or(n, |part| part.count.get());
                format!("placed like {who} with {before} partitions, {all}, not with {n}")
            }
            Verdict::OtherBytes
                if part.is_some_and(|part| part.form == HashedForm::Coordinated) =>
            {
                format!(
                    "placed by the coordinators' formula, {all}: this is __consumer_offsets, \
                     __transaction_state or a copy of one"
                )
            }
            Verdict::OtherBytes
                if part.is_some_and(|part| part.form.is_kafkas() && part.count == self.count) =>
            {
                let form = part.map_or(HashedForm::Itself, |part| part.form).words();
                format!("placed like {who}, {all}, by {form}, as Kafka Streams does it")
            }
            Verdict::OtherBytes => {
                let form = part.map_or(HashedForm::Itself, |part| part.form).words();
                let over = part.map_or(n, |part| part.count.get());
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
                let there = if self.keys == 1 { "it is" } else { "they are" };
                let text =
                    format!("no known partitioner puts {all} where {there}{}", self.splits());
                if let Some(partition) = self.only_partition.filter(|_| self.keys > 1) {
                    return format!(
                        "{all} are on partition {partition}, and no known partitioner puts them there"
                    );
                }
                if let Some((who, share)) = &self.partial_fit {
                    let share = percent(*share);
                    return format!("{text}; {share} of the records are placed like {who}");
                }
                let enough = keys_for_halves(self.count);
                match (2..enough).contains(&(self.keys as u64)) {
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
        let fits = self.parts.iter().map(|part| part.candidates.len()).sum::<usize>();
        let fit = if fits == 1 { "fits" } else { "fit" };
        let keys = match self.keys {
            1 => "the only key".into(),
            keys => format!("the {keys} keys"),
        };
        let enough = keys_wanted(self.count);
        let chance = match self.chance > 0.5 {
            true => "that is probably a coincidence".into(),
            false => format!("the chance of coincidence is {}", one_in(self.chance)),
        };
        format!("cannot tell yet: {who} {fit} {keys}, but {chance}; {enough} keys are enough")
    }

    /// Names the other clients that fit as well as a rare one. Beside a client's default, they are too
    /// unlikely for the first sentence.
    fn equal_fits(&self) -> String {
        let candidates = self.parts.iter().flat_map(|part| &part.candidates);
        let same =
            candidates.filter(|it| it.usage() != Some(Usage::Default)).flat_map(|it| &it.same_here);
        let clients = same.filter(|it| usage_of(it.rule).is_some_and(|usage| usage != Usage::Port));
        clients.map(|it| format!(" or {}", rule_name(it.rule))).collect()
    }

    /// Tells the records that no part explains.
    fn rest(&self) -> String {
        let share = percent(self.unexplained_share);
        match self.unexplained {
            _ if self.unexplained_share == 0.0 => String::new(),
            Unexplained { is_one_stretch: true, .. } => {
                format!("; too little was read of the rest ({share}) to name its partitioner")
            }
            Unexplained { partition: Some(partition), .. } => {
                format!("; the rest ({share}) is all on partition {partition}")
            }
            Unexplained { are_heartbeats: true, keys, .. } => format!(
                "; the rest ({share}) has only {}, sent to every partition about equally",
                key_count(keys)
            ),
            Unexplained { probable_rule: Some(rule), .. } => {
                format!(
                    "; the rest ({share}) fits {}, but has too few keys to be sure",
                    rule_name(rule)
                )
            }
            Unexplained { keys, .. } => match self.possible_key_part {
                Some(rule) => format!(
                    "; the rest ({share}, {}) fits {}, but that may be a coincidence",
                    key_count(keys),
                    rule_name(rule)
                ),
                None => format!("; no known one fits the rest ({share}, {})", key_count(keys)),
            },
        }
    }

    fn mixture(&self) -> String {
        if let ([only], Unexplained { are_heartbeats: true, keys, .. }) =
            (self.parts.as_slice(), self.unexplained)
            && only.count == self.count
        {
            return format!(
                "{} {} sent to every partition about equally; all other keys{} are placed like {}",
                key_count(keys),
                if keys == 1 { "is" } else { "are" },
                self.of_a_sample(),
                only.who_by_what()
            );
        }
        let groups = self.partitioners();
        let shares = groups.iter().filter_map(|group| {
            let share: f64 = group.iter().map(|part| part.share).sum();
            Some(format!("{} {}", group.first()?.who_by_what(), percent(share)))
        });
        let shares = shares.collect::<Vec<_>>().join(", ")
            + if self.are_shares_sampled { " of a sample" } else { "" };
        let mut text = match (groups.as_slice(), self.unexplained_share > 0.0) {
            ([only], false) => {
                format!("placed like {}", only.first().map(|part| part.who()).unwrap_or_default())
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
        let counts: Vec<String> = self.counts().iter().map(ToString::to_string).collect();
        if let Some(stale) = self.stale_part() {
            let (old, n) = (stale.count.get(), self.count.get());
            // The records from before a growth are in the same part, and are not that producer's.
            let share = format!(" ({})", percent(stale.share));
            let share = if self.came_before_others(stale) { "" } else { &share };
            let used = if stale.since.is_some() { "began to use" } else { "kept using" };
            text += &format!("; a producer{share} {used} {old} partitions instead of {n}");
        } else if let [count] = self.counts().as_slice() {
            if *count != self.count.get() {
                text += &format!(
                    "; keys are hashed over {count} of the {} partitions",
                    self.count.get()
                );
            }
        } else if !self.is_growth_shown() {
            text += &format!(
                ", with {} partitions; cannot tell whether the topic grew or a producer has an old count",
                counts.join(" and ")
            );
        } else {
            text += &format!("; the topic grew: first {} partitions", counts.join(", then "));
            if self.parts.iter().all(|part| part.count != self.count) {
                text += &format!(", now {}", self.count.get());
            }
        }
        text + &self.splits()
    }

    fn splits(&self) -> String {
        let keys = format!("{}{}", key_count(self.keys), self.of_a_sample());
        match self.split_keys {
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
    let keys = (RULES.len() as f64 / MAX_CHANCE).ln() / f64::from(n.get()).ln();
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
