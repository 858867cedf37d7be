//! A topic as it is compared with another one.

use copartition::Rule;

use super::TopicToCompare;
use crate::clients::clients_using;
use crate::forms::InternalKeyLayout;
use crate::health::{FindingKind, Health};
use crate::inference::{Inference, Part, Verdict, partitioner_name_for_rule};
use crate::key::HashedForm;
use crate::observed::ObservedTopic;
use crate::questions::identify::Identified;
use crate::report::format_percent;

/// One of two topics. Of windowed keys and of Kafka's other own keys, the keys inside are compared.
pub(super) struct ComparedSide<'a> {
    topic: &'a TopicToCompare,
    identified: &'a Identified,
    inner: Option<(InternalKeyLayout, ObservedTopic, Identified)>,
}

impl<'a> ComparedSide<'a> {
    pub(super) fn both(topics: [(&'a TopicToCompare, &'a Identified); 2]) -> [Self; 2] {
        let layouts = topics.map(|(_, identified)| identified.health.key_forms.internal_layout);
        // Two topics in which whole windowed keys are hashed can be joined by those.
        let are_whole =
            layouts.iter().all(|it| it.is_some_and(|layout| !layout.is_inner_key_hashed));
        let side = |(topic, identified): (&'a TopicToCompare, _),
                    layout: Option<InternalKeyLayout>| {
            let inner = layout.filter(|_| !are_whole).map(|layout| {
                let observed = layout.unwrap_keys(&topic.observed);
                let identified = Identified::new(&observed);
                (layout, observed, identified)
            });
            Self { topic, identified, inner }
        };
        [side(topics[0], layouts[0]), side(topics[1], layouts[1])]
    }

    pub(super) fn name(&self) -> &str {
        &self.topic.name
    }

    pub(super) fn observed(&self) -> &ObservedTopic {
        self.inner.as_ref().map_or(&self.topic.observed, |(_, observed, _)| observed)
    }

    pub(super) fn identified(&self) -> &Identified {
        self.inner.as_ref().map_or(self.identified, |(_, _, identified)| identified)
    }

    pub(super) fn placed(&self) -> &Inference {
        &self.identified().inference
    }

    pub(super) fn health(&self) -> &Health {
        &self.identified().health
    }

    pub(super) fn has_any(&self, kinds: &[FindingKind]) -> bool {
        kinds.iter().any(|kind| self.health().has_finding(*kind))
    }

    /// Every rule that explains a topic with a single explanation, the most common first. A rule that fits
    /// the few keys of a tool does so by chance.
    pub(super) fn rules(&self) -> Vec<&'static Rule> {
        let placed = self.placed();
        match placed.components.as_slice() {
            // A part of these keys may be the whole key of the other topic, so only shared keys can tell.
            _ if placed.key_part_rule().is_some() => Vec::new(),
            [part] if placed.verdict != Verdict::Mixture && placed.tool.is_none() => {
                let candidates = part.candidates.iter();
                let firsts = candidates.clone().map(|candidate| candidate.rule);
                let same = candidates.flat_map(|candidate| candidate.same_here.iter());
                firsts.chain(same.map(|same| same.rule)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// What placed the keys, in a few words.
    pub(super) fn who(&self) -> String {
        let placed = self.placed();
        if let Some(tool) = &placed.tool {
            let (client, hashed) = (tool.client, tool.describe_hashed_input());
            return match tool.partitioner {
                Some(name) => format!("{name} (hashes {hashed})"),
                None => format!("perhaps {client} (can hash {hashed})"),
            };
        }
        match placed.verdict {
            Verdict::NoKeys => "no key".into(),
            Verdict::TooFew if placed.components.is_empty() => "too few keys".into(),
            Verdict::Constant => "one partition for every key".into(),
            Verdict::RoundRobin => "round robin, keys ignored".into(),
            Verdict::KeysIgnored => "keys ignored".into(),
            Verdict::None => "no known partitioner".into(),
            Verdict::ByHand => "code of its own".into(),
            _ => {
                let parts = placed.components.iter().map(|part| part_words(part, placed));
                parts.collect::<Vec<_>>().join(" and ")
            }
        }
    }

    /// What was compared in place of the keys.
    pub(super) fn compared_by(&self) -> Option<String> {
        let (layout, ..) = self.inner.as_ref()?;
        Some(format!("; in {}, that is {}", self.name(), layout.form.description()))
    }

    /// The advice for a topic whose partitions follow those of another one. A plain producer would move its
    /// records, so that the usual advice is wrong.
    pub(super) fn own_advice(&self) -> Option<String> {
        let name = self.name();
        match &self.inner {
            Some((InternalKeyLayout { is_inner_key_hashed: true, .. }, ..)) => Some(format!(
                "do not copy {name} with a plain producer: Kafka Streams hashes only a part of its keys. \
                 Make the application's input topics match, give {name} as many partitions, and reset the \
                 application"
            )),
            Some(_) => Some(format!(
                "a producer hashed the whole keys of {name} with their windows, as a plain copy does: copy \
                 the original topic again, and give each record its old partition"
            )),
            None if self.health().has_dead_letters => Some(format!(
                "none if {name} is not joined: a dead-letter topic keeps the partitions of its sources"
            )),
            None => None,
        }
    }
}

fn part_words(part: &Part, identified: &Inference) -> String {
    let mut text = part.rule().map(named).unwrap_or_default();
    let more = part.candidates.len().saturating_sub(1);
    if more > 0 {
        text += &format!(" or {more} more");
    }
    if part.hashed_form != HashedForm::WholeKey {
        text += &format!(" over {}", part.hashed_form.description());
    }
    if part.partition_count != identified.partition_count {
        text += &format!(" as for {} partitions", part.partition_count.get());
    }
    if identified.verdict == Verdict::Mixture {
        text += &format!(" {}", format_percent(part.share));
    }
    text
}

/// A rule with the most common client that has it.
fn named(rule: &'static Rule) -> String {
    match clients_using(rule).first() {
        Some(client) if client.name != rule.name() => format!("{} ({})", rule.name(), client.name),
        None => partitioner_name_for_rule(rule).into(),
        _ => rule.name().into(),
    }
}
