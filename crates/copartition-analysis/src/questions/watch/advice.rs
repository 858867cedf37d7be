//! Asks `health` what to do about wrong records, given all records that were read.

use copartition::{Placement, Rule};

use super::Watch;
use crate::clients::Fix;
use crate::health::{FixRisk, fixes_to_match};
use crate::inference::{Identification, Part, Verdict};
use crate::questions::identify::Identified;

/// What to do about the records of one finding.
#[derive(Default)]
pub(super) struct Advice {
    pub(super) fixes: Vec<Fix>,
    /// All of it for people, as names and values.
    pub(super) facts: Vec<(String, String)>,
    /// Whether the topic is better judged by its own partitioner.
    pub(super) suggests_own: bool,
}

impl Watch {
    /// Advises on the records of `writer`, which is a part of `wrong`; `None` stands for an unknown one.
    ///
    /// The topic's own partitioner gets the advice of `identify`, and one that the user expects gets that
    /// of `verify`.
    pub(super) fn advice(&self, writer: Option<&Part>, wrong: &Identification) -> Advice {
        let whole = Identified::new(self.sample.observed());
        let Identified { placed, health, .. } = &whole;
        let rule = writer.and_then(Part::rule);
        let is_its = |fix: &Fix| Some(fix.rule.name()) == rule.map(Rule::name);
        let expected = self.resolved.partitioner;
        // A sample can miss a producer that writes little.
        let is_seen = match rule {
            Some(rule) => placed.parts.len() > 1 && placed.parts_of(rule).next().is_some(),
            None => !placed.parts.is_empty() && placed.unexplained_share > 0.0,
        };
        let mut advice = Advice::default();
        let pinned = health.why_pinned().filter(|_| writer.is_none());
        advice.facts.extend(pinned.map(|why| ("why".into(), why.into())));
        // `identify` finds a part of the key only while no other partitioner writes the topic.
        let is_by_part = expected.rule().and_then(Rule::key_part).is_some();
        if self.is_by_own && is_seen && !is_by_part {
            let is_to_expected =
                |fix: &&Fix| fix.like.rule().map(Rule::name) == expected.rule().map(Rule::name);
            advice.fixes = placed.fixes.iter().filter(is_to_expected).cloned().collect();
            advice.facts.extend(health.advice(placed));
            if advice.fixes.len() < placed.fixes.len() {
                let then = format!("restart watch: until then it expects {}", expected.name());
                advice.facts.push(("then".into(), then));
            }
            advice.fixes.retain(is_its);
            return advice;
        }
        advice.fixes = fixes_to_match(wrong, &self.resolved).into_iter().filter(is_its).collect();
        let risk = match placed.verdict {
            _ if advice.fixes.is_empty() => None,
            Verdict::One | Verdict::Several => Some(FixRisk::Consistent)
                .filter(|_| rule.is_some_and(|rule| placed.parts_of(rule).next().is_some())),
            _ => FixRisk::of(&advice.fixes, placed, health),
        };
        if let Some(risk) = risk {
            let warning = risk.warning(self.wrong_share(), expected.name());
            advice.facts.push(("note".into(), format!("in the records read so far, {warning}")));
            advice.suggests_own = !self.is_by_own;
        }
        advice.facts.extend(advice.fixes.iter().flat_map(Fix::facts));
        advice
    }

    /// Returns the share of the sample's records that are not where they are expected.
    fn wrong_share(&self) -> f64 {
        let (mut wrong, mut all) = (0, 0);
        let (form, count) = (self.votes.form(), self.partition_count());
        for (key, seen) in self.sample.observed().unsorted_keys() {
            let wanted = form.place(self.resolved.partitioner, Some(key), count);
            for seen in seen.iter().filter(|_| wanted != Placement::Unassigned) {
                all += seen.records;
                wrong +=
                    if wanted == Placement::Partition(seen.partition) { 0 } else { seen.records };
            }
        }
        wrong as f64 / all.max(1) as f64
    }
}
