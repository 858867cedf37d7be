//! Fills the repair procedure in with what a topic's records show.

use copartition::{Rule, resolve};

use super::procedure::{CustomCopy, TopicMigration, in_place_steps};
use super::producer_changes::{self, Lead};
use super::remedies::{Remedy, row};
use super::{Advice, target};
use crate::clients::Fix;
use crate::defaults;
use crate::health::{FindingKind, Health};
use crate::inference::{
    Inference, Tool, Verdict, describe_possible_key_part, partitioner_name_for_rule,
};
use crate::key::HashedForm;
use crate::observed::{KeyOccurrence, ObservedTopic};
use crate::report::{Instruction, SuggestedCommand, shell_quote};

/// The name of the partitioner to match; `None` if the user must choose one.
type Like = Option<&'static str>;

/// The steps that repair a topic.
#[derive(Clone, Debug, Default)]
pub(super) struct Repair {
    /// The steps in a safe order; empty without a fault.
    pub(super) steps: Vec<Instruction>,
    /// The steps for a user who keeps the topic instead of moving it; empty if there is no such choice.
    pub(super) in_place: Vec<Instruction>,
    /// What the user should know before starting.
    pub(super) note: Option<&'static str>,
}

const MOVE_NOTE: &str = "prepare the producers' changes before you stop them. docs/tasks/new-topic.md \
    covers Kafka Streams, consumer lag, authentication and going back";
const IGNORED_KEYS_NOTE: &str = "if no consumer needs the records of a key together, you can leave the \
    topic as it is. Otherwise, docs/tasks/new-topic.md explains the steps";

impl Repair {
    /// Makes the repair of a topic that has just grown from `old_count` to `current` partitions.
    pub(super) fn after_growth(old_count: u32, current: u32, like: Like) -> Self {
        let mut topic_move = TopicMigration {
            producer_changes: vec![producer_changes::drop_old_counts(&[old_count], current, false)],
            ..plain_move(like, current)
        };
        if like.is_none() {
            topic_move.decisions.push(Instruction::new(CHOOSE_PARTITIONER));
        }
        Self::from_move(&topic_move)
    }

    fn from_move(topic_move: &TopicMigration) -> Self {
        let mut in_place = Vec::new();
        // A compacted topic keeps its misplaced records forever.
        if topic_move.is_compacted != Some(true) && !topic_move.producer_changes.is_empty() {
            in_place.extend_from_slice(&topic_move.decisions);
            in_place.extend(in_place_steps(&topic_move.producer_changes));
        }
        Self { steps: topic_move.steps(), in_place, note: Some(MOVE_NOTE) }
    }

    /// Makes the repair of a topic that must not be moved, and ends it with a check.
    fn without_move(mut steps: Vec<Instruction>) -> Self {
        steps.push(
            Instruction::new(
                "Check the topic again. While it has the old records, add --since TIME:",
            )
            .with_command(SuggestedCommand::OnInput("identify".into())),
        );
        Self { steps, ..Self::default() }
    }
}

const CHOOSE_PARTITIONER: &str =
    "Choose one PARTITIONER for all producers, from `copartition clients`.";

/// Returns a move with the topic copier, in which no producer changes yet.
fn plain_move(like: Like, partitions: u32) -> TopicMigration {
    let verify = like.map(|like| format!("verify -P {}", shell_quote(like)));
    TopicMigration {
        partitioner: like,
        partition_count: partitions,
        suspect_keys: verify
            .as_ref()
            .map(|verify| SuggestedCommand::OnInput(format!("{verify} --format csv"))),
        final_check: verify.unwrap_or_else(|| "split-keys".into()),
        ..TopicMigration::default()
    }
}

/// What advice is made from.
pub(super) struct Evidence<'a> {
    pub(super) observed: &'a ObservedTopic,
    pub(super) inference: &'a Inference,
    pub(super) health: &'a Health,
    /// The inference that shows the producers to change: that of all records, or that of the wrong ones.
    pub(super) writers: &'a Inference,
    pub(super) like: Like,
}

impl Evidence<'_> {
    /// Advises on the topic's faults, and on a check of the command that has `failed`.
    pub(super) fn advice(&self, failed: Option<FindingKind>) -> Advice {
        if self.health.suspected_original_form().is_some() {
            return Advice::default();
        }
        // A copy cannot restore damaged keys, and a dump that damaged them shows faults that do not exist.
        if self.health.has_finding(FindingKind::DamagedKeys) {
            return Advice { target_partitioner: self.like, ..Advice::default() };
        }
        let kinds = self.health.findings().iter().map(|finding| finding.kind).chain(failed);
        let of_faults = kinds.filter_map(row).map(|(remedy, _)| remedy).max();
        let of_topic = self.remedy_of_topic();
        // Without a fault, a setting would split the keys that come again.
        let has_fixes =
            of_topic.is_none() && (of_faults.is_some() || !self.health.may_keys_repeat());
        let fixes = if has_fixes { self.fixes() } else { Vec::new() };
        let remedy = of_faults.map(|remedy| of_topic.unwrap_or(remedy));
        Advice {
            target_partitioner: self.like,
            repair: remedy.map(|remedy| self.repair(remedy, &fixes)).unwrap_or_default(),
            moved_key_count: self.moved_keys(&fixes),
            fixes,
        }
    }

    /// Returns the remedy of a topic that a plain producer must not copy.
    fn remedy_of_topic(&self) -> Option<Remedy> {
        let is_kafkas = self.inference.internal_form().is_some()
            || self
                .health
                .key_forms
                .internal_layout
                .is_some_and(|layout| layout.is_inner_key_hashed);
        self.health
            .dead_letter_topic
            .map(|_| Remedy::DeadLetters)
            .or(is_kafkas.then_some(Remedy::KafkasTopic))
    }

    fn repair(&self, remedy: Remedy, fixes: &[Fix]) -> Repair {
        let topic_move = match remedy {
            Remedy::Placement => self.move_and_match_producers(remedy, fixes),
            Remedy::KeyForms => self.move_and_convert_keys(fixes),
            Remedy::CopiedWindows => self.copy_windows_again(),
            Remedy::KafkasTopic => {
                return Repair::without_move(vec![
                    Instruction::new(
                        "Stop every other producer: only Kafka or Kafka Streams may write this topic, and no \
                         setting makes another producer match it.",
                    ),
                    Instruction::new(
                        "If it is a topic of Kafka Streams, reset the application, which then writes it again. \
                         Do not copy it with a plain producer, which would hash the whole keys.",
                    ),
                ]);
            }
            Remedy::DeadLetters => {
                return Repair::without_move(in_place_steps(&[Instruction::new(
                    "Change the producer of the records that are not on their source's partition, so that it \
                     keeps that partition.",
                )]));
            }
        };
        let mut repair = Repair::from_move(&topic_move);
        if remedy == Remedy::Placement && self.are_keys_ignored() {
            repair.note = Some(IGNORED_KEYS_NOTE);
        }
        repair
    }

    /// Returns a move with a step for each way in which producers differ from the partitioner to match.
    fn move_and_match_producers(&self, remedy: Remedy, fixes: &[Fix]) -> TopicMigration {
        let (like, current) = (self.like_or_default(), self.writers.partition_count.get());
        let mut changes = Vec::new();
        for fix in fixes {
            let moved_keys = self.moved_keys(std::slice::from_ref(fix));
            changes.push(producer_changes::match_partitioner(fix, moved_keys));
        }

        let mut old_counts = self.writers.partition_counts();
        old_counts.retain(|count| *count != current);
        if !old_counts.is_empty() {
            let is_stale = self.inference.stale_component().is_some();
            changes.push(producer_changes::drop_old_counts(&old_counts, current, is_stale));
        }

        // A sample of the keys can lack the producer that split one of the others.
        let needs_cause = changes.is_empty()
            && (remedy == Remedy::Placement || self.health.has_finding(FindingKind::SplitKeys));
        let leads = self.leads(needs_cause, &old_counts);
        changes
            .extend(leads.iter().map(|lead| producer_changes::match_unknown_producers(lead, like)));

        let mut topic_move = TopicMigration {
            is_compacted: self.health.is_compacted,
            decisions: Vec::from_iter(self.partitioner_choice(&leads)),
            producer_changes: changes,
            ..plain_move(like, current)
        };
        if self.health.has_finding(FindingKind::HeartbeatKeys) {
            topic_move.final_check = self.check_without_partitioner();
        }
        topic_move
    }

    fn move_and_convert_keys(&self, fixes: &[Fix]) -> TopicMigration {
        let mut topic_move = self.move_and_match_producers(Remedy::KeyForms, fixes);
        let common_form = target::key_form(self.health).unwrap_or_default();
        topic_move.decisions.push(Instruction::new(format!(
            "Choose one form for all keys. Most current records have their keys {common_form}."
        )));
        let form_fixes =
            self.health.key_forms.two_encodings.iter().map(|forms| forms.hint).collect();
        topic_move.producer_changes.push(producer_changes::use_one_key_form(form_fixes));

        let copy = Instruction::new(format!(
            "Copy the records with a program of your own that converts each key to that form, also in \
             deletes. It must use {}, keep the order of the timestamps, and save the offsets where it ends.",
            topic_move.partitioner.unwrap_or("PARTITIONER")
        ));
        let final_check = self.check_without_partitioner();
        let check = Instruction::new("Check that each id has one form and one partition in NEW.")
            .with_command(SuggestedCommand::OnNewTopic(final_check.clone()));
        TopicMigration {
            custom_copy: Some(CustomCopy { copy, check }),
            suspect_keys: None,
            final_check,
            ..topic_move
        }
    }

    fn copy_windows_again(&self) -> TopicMigration {
        let copy = Instruction::new(
            "Copy the original topic again, and give each record its old partition. A plain producer hashes \
             the whole key with its window; Kafka Streams hashes only the key inside.",
        );
        let final_check = self.check_without_partitioner();
        let check = Instruction::new("Check that each inner key has one partition in NEW.")
            .with_command(SuggestedCommand::OnNewTopic(final_check.clone()));
        TopicMigration {
            partition_count: self.writers.partition_count.get(),
            // No delete has missed its value in the original topic, so the steps for deletes do not apply.
            is_compacted: Some(false),
            custom_copy: Some(CustomCopy { copy, check }),
            final_check,
            ..TopicMigration::default()
        }
    }

    /// Returns the subcommand that checks a topic by its keys alone.
    fn check_without_partitioner(&self) -> String {
        // Only `scan` passes a topic with a heartbeat key.
        if self.health.has_finding(FindingKind::HeartbeatKeys) {
            "scan".into()
        } else {
            "split-keys".into()
        }
    }

    /// Returns the step that settles the partitioner before the copy; `None` if the records settle it.
    fn partitioner_choice(&self, leads: &[Lead]) -> Option<Instruction> {
        if let Some(rule) = self.inference.possible_key_part_rule
            && self.like != Some(partitioner_name_for_rule(rule))
        {
            let choice = match self.like_or_default() {
                Some(like) => {
                    format!("use its rule instead of {} in all steps.", shell_quote(like))
                }
                None => format!("use its rule instead of any other. {CHOOSE_PARTITIONER}"),
            };
            let possibility = describe_possible_key_part(rule);
            return Some(Instruction::new(format!(
                "Find out whether {possibility}. If one does, {choice}"
            )));
        }

        let text = match self.like_or_default() {
            None => format!(
                "{CHOOSE_PARTITIONER} If one keeps related keys together on purpose, such as a tenant's, \
                 use its rule instead."
            ),
            Some(like) if leads.iter().any(Lead::may_be_intended) => format!(
                "Find out whether a producer keeps related keys together on purpose, such as a tenant's. If \
                 one does, use its rule instead of {} in all steps.",
                shell_quote(like)
            ),
            Some(_) => return None,
        };
        Some(Instruction::new(text))
    }

    /// Returns what is known of each kind of producer for which there is no setting. `needs_cause` means
    /// that no other step explains the fault.
    fn leads(&self, needs_cause: bool, old_counts: &[u32]) -> Vec<Lead> {
        let (writers, like) = (self.writers, self.like_or_default());
        let mut leads = Vec::new();
        for rule in writers.whole_key_rules() {
            if rule.key_part().is_some() && Some(partitioner_name_for_rule(rule)) != like {
                leads.push(Lead::KeyPart(rule));
            }
        }

        let has_unexplained = writers.unexplained_share > 0.0
            && !self.inference.residual.are_heartbeats
            || writers.components.iter().any(|part| part.hashed_form != HashedForm::WholeKey)
            || !self.are_writers_known();
        if has_unexplained || needs_cause && leads.is_empty() || like.is_none() {
            leads.push(self.lead());
        } else if old_counts.contains(&1) {
            // A count of 1 looks the same as a producer that always names partition 0.
            leads.push(Lead::OnePartition(0));
        }
        leads
    }

    fn lead(&self) -> Lead {
        let Inference { residual: unexplained, tool, .. } = self.inference;
        let leads = [
            (self.writers.verdict == Verdict::NoKeys && !self.writers.is_sampled)
                .then_some(Lead::EmptyKeys),
            tool.as_ref().and_then(Tool::setting_hint).map(Lead::Tool),
            self.are_keys_ignored().then_some(Lead::KeysIgnored),
            unexplained.only_partition.map(Lead::OnePartition),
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
        self.writers.verdict != Verdict::TooFew && self.writers.custom_formula.is_none()
    }

    fn fixes(&self) -> Vec<Fix> {
        let rules = self.writers.whole_key_rules().into_iter().filter(|_| self.are_writers_known());
        rules.filter(|rule| rule.key_part().is_none()).filter_map(|rule| self.fix(rule)).collect()
    }

    /// Returns the settings for the producers of a rule; `None` if they need none.
    fn fix(&self, rule: &'static Rule) -> Option<Fix> {
        let like = resolve(self.like?).ok()?.partitioner;
        (like.rule().map(Rule::name) != Some(rule.name())).then(|| Fix::new(rule, like))
    }

    /// Counts the keys that are on one partition, and whose next record these fixes send to another.
    fn moved_keys(&self, fixes: &[Fix]) -> usize {
        let is_moved = |fix: &Fix, key: &[u8], on: &KeyOccurrence| {
            self.writers.components_with_rule(fix.rule).any(|part| part.explains(key, on.partition))
                && fix.like.rule().is_some_and(|like| {
                    like.partition(key, self.writers.partition_count) != on.partition
                })
        };
        let whole = self
            .observed
            .nonempty_keys()
            .filter(|(_, seen)| !KeyOccurrence::spans_partitions(seen));
        whole
            .filter(|(key, seen)| {
                fixes.iter().any(|fix| seen.iter().any(|on| is_moved(fix, key, on)))
            })
            .count()
    }
}
