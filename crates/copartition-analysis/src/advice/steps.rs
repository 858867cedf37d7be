//! Turns the actions of a remedy into steps, with what the records show.

use std::collections::BTreeSet;

use copartition::{Rule, resolve};

use super::table::{Action, Remedy, row};
use super::{Advice, keep};
use crate::clients::Fix;
use crate::defaults;
use crate::health::{FindingKind, Health};
use crate::inference::{Inference, Tool, Verdict, partitioner_name};
use crate::key::HashedForm;
use crate::observed::{Observed, Seen};

/// The name of the partitioner to match; `None` if the user must choose one.
type Like = Option<&'static str>;

/// One thing for the user to do.
#[derive(Clone, Debug)]
pub(super) enum Step {
    KeepDeletes { saves_list: bool },
    Match { fix: Fix, moved_keys: usize },
    DropOldCounts { counts: Vec<u32>, current: u32, is_stale: bool },
    FindProducers { lead: Lead, like: Like },
    OneKeyForm { fixes: BTreeSet<&'static str>, kept: String },
    StopOtherProducers { has_dead_letters: bool },
    DeleteAgain,
    Copy { remedy: Remedy, like: Like, is_compacted: Option<bool> },
    CopyTheRest,
    CompareWithSource { listed_by: Like, is_compacted: Option<bool> },
    ResetApplication,
    CheckCopy { like: Like },
    CheckCopyWithHeartbeats,
    CheckInPlace,
}

impl Step {
    /// Returns the steps of every move to a new topic.
    pub(super) fn of_copy(remedy: Remedy, like: Like, is_compacted: Option<bool>) -> Vec<Self> {
        let mut steps = vec![Self::Copy { remedy, like, is_compacted }, Self::CopyTheRest];
        // Windows are copied from their original topic, in which no delete has missed its value.
        if is_compacted != Some(false) && remedy != Remedy::CopiedWindows {
            let listed_by = like.filter(|_| remedy == Remedy::Placement);
            steps.push(Self::CompareWithSource { listed_by, is_compacted });
        }
        steps
    }
}

/// What the records show about producers without a known partitioner.
#[derive(Clone, Debug)]
pub(super) enum Lead {
    Nothing,
    OnePartition(u32),
    KeysIgnored,
    /// They hash a part of the key, which does not show their client.
    KeyPart(&'static Rule),
    /// The setting for a client that fits their few records.
    ProbableClient(Fix),
    /// The setting of a tool whose records look like theirs.
    Tool(String),
}

/// What advice is made from.
pub(super) struct Evidence<'a> {
    pub(super) observed: &'a Observed,
    pub(super) inference: &'a Inference,
    pub(super) health: &'a Health,
    /// The inference that shows the producers to change: that of all records, or that of the wrong ones.
    pub(super) writers: &'a Inference,
    pub(super) like: Like,
}

impl Evidence<'_> {
    /// Advises on the topic's faults, and on a check of the command that has `failed`.
    pub(super) fn advice(&self, failed: Option<FindingKind>) -> Advice {
        if self.health.sent_form().is_some() {
            return Advice::default();
        }
        let kinds = self.health.findings().iter().map(|finding| finding.kind).chain(failed);
        let of_faults = kinds.filter_map(row).map(|(remedy, _)| remedy).max();
        let of_topic = self.remedy_of_topic();
        // Without a fault, a setting would split the keys that come again.
        let has_fixes =
            of_topic.is_none() && (of_faults.is_some() || !self.health.may_keys_repeat());
        let fixes = if has_fixes { self.fixes() } else { Vec::new() };
        let remedy = of_faults.map(|remedy| of_topic.unwrap_or(remedy));
        let steps = remedy.into_iter().flat_map(|remedy| {
            let fixes = &fixes;
            remedy.actions().iter().flat_map(move |action| self.steps(*action, remedy, fixes))
        });
        Advice {
            partitioner: self.like,
            steps: steps.collect(),
            moved_keys: self.moved_keys(&fixes),
            fixes,
        }
    }

    /// Returns the remedy of a topic that a plain producer must not copy.
    fn remedy_of_topic(&self) -> Option<Remedy> {
        let is_kafkas = self.inference.kafkas_form().is_some()
            || self.health.forms.layout.is_some_and(|layout| layout.is_kept);
        self.health
            .forwarded
            .map(|_| Remedy::DeadLetters)
            .or(is_kafkas.then_some(Remedy::KafkasTopic))
    }

    fn steps(&self, action: Action, remedy: Remedy, fixes: &[Fix]) -> Vec<Step> {
        let &Health { is_compacted, missed_deletes, ref forms, .. } = self.health;
        let has_deletes = self.health.all_missed_deletes() + self.health.unordered_deletes > 0;
        let like = self.like_or_default();
        let step = match action {
            Action::KeepDeletes if has_deletes || is_compacted == Some(true) => {
                Step::KeepDeletes { saves_list: missed_deletes > 0 && remedy == Remedy::Placement }
            }
            Action::KeepDeletes => return Vec::new(),
            Action::AgreeOnPartitioner => return self.producer_steps(remedy, fixes),
            Action::AgreeOnKeyForm => {
                let fixes = forms.two_encodings.iter().map(|it| it.fix).collect();
                Step::OneKeyForm {
                    fixes,
                    kept: keep::key_form(self.health).unwrap_or_default().into(),
                }
            }
            Action::StopOtherProducers => {
                Step::StopOtherProducers { has_dead_letters: remedy == Remedy::DeadLetters }
            }
            Action::DeleteAgain if missed_deletes == 0 => return Vec::new(),
            Action::DeleteAgain => Step::DeleteAgain,
            Action::Copy => return Step::of_copy(remedy, like, is_compacted),
            Action::ResetApplication => Step::ResetApplication,
            Action::Check => match remedy {
                Remedy::KafkasTopic | Remedy::DeadLetters => Step::CheckInPlace,
                _ if self.health.has(FindingKind::HeartbeatKeys) => Step::CheckCopyWithHeartbeats,
                Remedy::Placement => Step::CheckCopy { like },
                Remedy::KeyForms | Remedy::CopiedWindows => Step::CheckCopy { like: None },
            },
        };
        vec![step]
    }

    /// Returns a step for each way in which producers differ from the partitioner to match.
    fn producer_steps(&self, remedy: Remedy, fixes: &[Fix]) -> Vec<Step> {
        let (writers, like) = (self.writers, self.like_or_default());
        let matched = |fix: &Fix| Step::Match {
            fix: fix.clone(),
            moved_keys: self.moved_keys(std::slice::from_ref(fix)),
        };
        let mut steps: Vec<Step> = fixes.iter().map(matched).collect();
        let others =
            writers.rules().into_iter().filter(|rule| Some(partitioner_name(rule)) != like);
        let leads = others.filter(|rule| rule.key_part().is_some()).map(Lead::KeyPart);
        steps.extend(leads.map(|lead| Step::FindProducers { lead, like }));
        let (mut counts, current) = (writers.counts(), writers.count.get());
        counts.retain(|count| *count != current);
        // A count of 1 looks the same as a producer that always names partition 0.
        let may_name_zero = counts.contains(&1);
        if !counts.is_empty() {
            steps.push(Step::DropOldCounts {
                counts,
                current,
                is_stale: self.inference.stale_part().is_some(),
            });
        }
        let has_unexplained = writers.unexplained_share > 0.0
            && !self.inference.unexplained.are_heartbeats
            || writers.parts.iter().any(|part| part.form != HashedForm::Itself)
            || !self.are_writers_known();
        // A sample of the keys can lack the producer that split one of the others.
        let is_cause_missing = steps.is_empty()
            && (remedy == Remedy::Placement || self.health.has(FindingKind::SplitKeys));
        if has_unexplained || is_cause_missing || like.is_none() {
            steps.push(Step::FindProducers { lead: self.lead(), like });
        } else if may_name_zero {
            steps.push(Step::FindProducers { lead: Lead::OnePartition(0), like });
        }
        steps
    }

    fn lead(&self) -> Lead {
        let Inference { unexplained, tool, .. } = self.inference;
        let leads = [
            tool.as_ref().and_then(Tool::fix).map(Lead::Tool),
            self.are_keys_ignored().then_some(Lead::KeysIgnored),
            unexplained.partition.map(Lead::OnePartition),
            unexplained.probable_rule.and_then(|rule| self.fix(rule)).map(Lead::ProbableClient),
        ];
        leads.into_iter().flatten().next().unwrap_or(Lead::Nothing)
    }

    fn are_keys_ignored(&self) -> bool {
        matches!(self.inference.verdict, Verdict::KeysIgnored | Verdict::RoundRobin)
    }

    /// Keys that are ignored have no partition to keep, so the most common partitioner is the best one.
    fn like_or_default(&self) -> Like {
        let is_free = self.are_keys_ignored() && self.inference.tool.is_none();
        self.like.or(is_free.then_some(defaults::PARTITIONER))
    }

    fn are_writers_known(&self) -> bool {
        self.writers.verdict != Verdict::TooFew && self.writers.by_hand.is_none()
    }

    fn fixes(&self) -> Vec<Fix> {
        let rules = self.writers.rules().into_iter().filter(|_| self.are_writers_known());
        rules.filter(|rule| rule.key_part().is_none()).filter_map(|rule| self.fix(rule)).collect()
    }

    /// Returns the settings for the producers of a rule; `None` if they need none.
    fn fix(&self, rule: &'static Rule) -> Option<Fix> {
        let like = resolve(self.like?).ok()?.partitioner;
        (like.rule().map(Rule::name) != Some(rule.name())).then(|| Fix::new(rule, like))
    }

    /// Counts the keys that are on one partition, and whose next record these fixes send to another.
    fn moved_keys(&self, fixes: &[Fix]) -> usize {
        let is_moved = |fix: &Fix, key: &[u8], on: &Seen| {
            self.writers.parts_of(fix.rule).any(|part| part.puts(key, on.partition))
                && fix
                    .like
                    .rule()
                    .is_some_and(|like| like.partition(key, self.writers.count) != on.partition)
        };
        let whole = self.observed.nonempty_keys().filter(|(_, seen)| !Seen::is_split(seen));
        whole
            .filter(|(key, seen)| {
                fixes.iter().any(|fix| seen.iter().any(|on| is_moved(fix, key, on)))
            })
            .count()
    }
}
