//! Decides which repair a topic needs, and which of its producers must change.
//!
//! [`Advisor::advise`] picks a [`Remedy`] from the topic's faults. For most remedies it then builds
//! a [`TopicMigration`], a copy to a new topic, with one step for each group of producers that
//! differs from the target partitioner.
//!
//! The [glossary](crate#glossary) defines *component* and *residual*. A `Fix` is the client
//! settings that make the producers with `Fix::rule` match `Fix::target`.

use copartition::{Rule, resolve};

use super::custom_copy::CustomCopy;
use super::fault_period::FaultPeriod;
use super::procedure::{TopicMigration, in_place_steps};
use super::producer_changes::{self, OldCountCause, ProducerClue};
use super::remedies::{Remedy, distinct_faults, remedy_for};
use super::repair::{CHOOSE_PARTITIONER, Repair, basic_migration, choose_unknown_partitioner};
use super::{Advice, target};
use crate::clients::Fix;
use crate::defaults;
use crate::health::{FindingKind, Health};
use crate::inference::{
    Inference, Tool, Verdict, describe_possible_key_part, partitioner_name_for_rule,
};
use crate::key::HashedForm;
use crate::observed::{KeyEstimate, KeyStatus, ObservedTopic};
use crate::report::{Instruction, SuggestedCommand, SummaryRole, shell_quote};

/// The note below the steps for a topic whose producers ignore the keys, which may be intentional.
const IGNORED_KEYS_NOTE: &str = "if no consumer needs all records of a key on one partition, you \
    can leave the topic as it is. Otherwise, docs/tasks/new-topic.md explains the steps";

/// Everything that the advice about one topic is based on.
pub(super) struct Advisor<'a> {
    pub(super) observed: &'a ObservedTopic,
    /// The inference over all records.
    pub(super) inference: &'a Inference,
    pub(super) health: &'a Health,
    /// The inference that shows which producers to change. It is over all records, or over only the
    /// misplaced ones if the user expects a certain partitioner.
    pub(super) producers: &'a Inference,
    /// The name of the partitioner that all producers should match; `None` if the records show
    /// none.
    pub(super) target: Option<&'static str>,
}

impl Advisor<'_> {
    /// Returns the advice for the topic's faults. `failed_check` is a further fault that the
    /// calling command found, such as records that are not where `verify` expects them.
    pub(super) fn advise(&self, failed_check: Option<FindingKind>) -> Advice {
        let mut advice = self.choose_repair(failed_check);
        let mut findings = distinct_faults(self.health);
        if findings.is_empty() {
            findings.extend(self.health.findings().first());
        }
        for finding in findings {
            let period = FaultPeriod::new(finding, &advice.fixes, self.observed, self.inference);
            advice.periods.push(period);
        }
        advice
    }

    /// Returns the advice without the times of the faults.
    fn choose_repair(&self, failed_check: Option<FindingKind>) -> Advice {
        // If the input shows decoded keys, the user must read the exact ones before any change.
        if self.health.suspected_original_form().is_some() {
            return Advice::default();
        }
        // A copy cannot restore damaged keys, and a dump that damaged them shows faults that do not
        // exist.
        if self.health.has_finding(FindingKind::DamagedKeys) {
            return Advice { target_partitioner: self.target, ..Advice::default() };
        }

        let kinds = self.health.findings().iter().map(|finding| finding.kind).chain(failed_check);
        let fault_remedy = kinds.filter_map(remedy_for).max();
        let special_remedy = self.special_topic_remedy();

        // Without a fault, changing a producer would split the keys that repeat, so settings are
        // offered only if none do.
        let may_split_keys =
            self.health.may_keys_repeat() || self.health.has_finding(FindingKind::TooManyKeys);
        let offers_fixes = special_remedy.is_none() && (fault_remedy.is_some() || !may_split_keys);
        let fixes = if offers_fixes { self.find_fixes() } else { Vec::new() };
        let repair = match fault_remedy {
            Some(remedy) => self.build_repair(special_remedy.unwrap_or(remedy), &fixes),
            None => Repair::default(),
        };
        Advice {
            target_partitioner: self.target,
            repair,
            moved_keys: self.count_moved_keys(&fixes),
            fixes,
            ..Advice::default()
        }
    }

    /// Returns the remedy for any fault of a dead-letter or internal topic, which an ordinary
    /// producer must not copy. Returns `None` for other topics.
    fn special_topic_remedy(&self) -> Option<Remedy> {
        if self.health.dead_letter_topic.is_some() {
            return Some(Remedy::DeadLetters);
        }
        let layout = self.health.key_forms.internal_layout;
        let is_internal = self.inference.internal_form().is_some()
            || layout.is_some_and(|layout| layout.is_inner_key_hashed);
        is_internal.then_some(Remedy::InternalTopic)
    }

    /// Returns the steps of a remedy. `fixes` are the settings for the producers with known
    /// partitioners.
    fn build_repair(&self, remedy: Remedy, fixes: &[Fix]) -> Repair {
        let migration = match remedy {
            Remedy::Placement => self.migrate_and_match_producers(remedy, fixes),
            Remedy::KeyForms => self.migrate_and_convert_keys(fixes),
            Remedy::CopiedWindows => self.copy_windows_again(),
            Remedy::InternalTopic => {
                return Repair::without_migration(vec![
                    Instruction::new(
                        "Stop every other producer: only Kafka or Kafka Streams may write this \
                         topic, and no setting makes another producer match it.",
                    )
                    .with_summary(
                        SummaryRole::Fix,
                        "stop every producer other than Kafka or Kafka Streams",
                    ),
                    Instruction::new(
                        "If this is a Kafka Streams topic, reset the application so that it \
                         rebuilds the topic. Do not copy it with a plain producer, which would \
                         hash the whole keys.",
                    )
                    .with_summary(
                        SummaryRole::Fix,
                        "for a Kafka Streams topic, then reset the application",
                    )
                    .with_summary(
                        SummaryRole::Caution,
                        "do not copy the topic with a plain producer",
                    ),
                ]);
            }
            Remedy::DeadLetters => {
                return Repair::without_migration(in_place_steps(&[Instruction::new(
                    "Find the producer whose records are not on their source partition, and make \
                     it keep that partition.",
                )
                .with_summary(
                    SummaryRole::Fix,
                    "make every producer keep each record's source partition",
                )]));
            }
        };

        let mut repair = Repair::from_migration(TopicMigration {
            has_split_keys: self.health.has_fault(),
            ..migration
        });
        if remedy == Remedy::Placement && self.are_keys_ignored() {
            repair.note = Some(IGNORED_KEYS_NOTE);
            repair.is_optional = true;
        }
        repair
    }

    /// Returns a migration with a step for each way in which producers differ from the target: a
    /// known partitioner, an old partition count, or an unknown partitioner.
    fn migrate_and_match_producers(&self, remedy: Remedy, fixes: &[Fix]) -> TopicMigration {
        let target = self.target_or_default();
        let current_count = self.producers.partition_count.get();

        let mut changes = Vec::new();
        for fix in fixes {
            let moved_keys = self.count_moved_keys(std::slice::from_ref(fix));
            let is_silent = target::is_silent(fix.rule, self.inference, self.health);
            changes.push(producer_changes::match_partitioner(fix, moved_keys, is_silent));
        }

        let mut old_counts = self.producers.partition_counts();
        old_counts.retain(|count| *count != current_count);
        if !old_counts.is_empty() {
            let cause = match self.inference.stale_component() {
                Some(_) => OldCountCause::StaleProducer,
                None => OldCountCause::Growth,
            };
            changes.push(producer_changes::stop_using_old_counts(
                &old_counts,
                current_count,
                cause,
            ));
        }

        // Keys can be split although all known producers match the target, because the keys that
        // the inference sampled may lack the producer that is at fault.
        let is_fault_unexplained = changes.is_empty()
            && (remedy == Remedy::Placement || self.health.has_finding(FindingKind::SplitKeys));
        let clues = self.find_clues(is_fault_unexplained, &old_counts);
        for clue in &clues {
            changes.push(producer_changes::match_unknown_producers(clue, target));
        }

        let mut migration = TopicMigration {
            is_compacted: self.health.is_compacted,
            decisions: Vec::from_iter(self.partitioner_decision(&clues)),
            producer_changes: changes,
            ..basic_migration(target, current_count)
        };
        if self.health.has_finding(FindingKind::HeartbeatKeys)
            || self.health.has_finding(FindingKind::AmbiguousSchemas)
        {
            migration.final_check = self.key_check();
        }
        migration
    }

    /// Returns a migration that also converts all keys to one form. The topic copier cannot convert
    /// keys, so the user's own program makes the copy.
    fn migrate_and_convert_keys(&self, fixes: &[Fix]) -> TopicMigration {
        let mut migration = self.migrate_and_match_producers(Remedy::KeyForms, fixes);
        let mut decision = String::from("Choose one format for all keys.");
        let mut summary = String::from("choose one format");
        if let Some(form) = target::choose_key_form(self.health) {
            decision += &format!(" Most current records have their keys {form}.");
            summary += &format!("; most current keys are written {form}");
        }
        let decision = Instruction::new(decision).with_summary(SummaryRole::Fix, summary);
        migration.decisions.push(decision);

        let hints = self.health.key_forms.ids_in_two_forms.iter().map(|forms| forms.hint).collect();
        migration.producer_changes.push(producer_changes::use_one_key_form(hints));

        let copy = Instruction::new(format!(
            "Copy the records with your own program that converts every key to that format, \
             including the keys of tombstones. It must use {}, keep the records in timestamp \
             order, and save the offsets where it stops.",
            migration.partitioner.unwrap_or("PARTITIONER")
        ));
        let final_check = self.key_check();
        let check = Instruction::new("Check that each id has one format and one partition in NEW.")
            .with_command(SuggestedCommand::OnNewTopic(final_check.clone()));
        TopicMigration {
            custom_copy: Some(CustomCopy { copy, check }),
            suspect_keys: None,
            final_check,
            ..migration
        }
    }

    /// Returns a migration that repeats a faulty copy of a Kafka Streams topic from its original,
    /// and keeps each record's partition this time.
    fn copy_windows_again(&self) -> TopicMigration {
        let copy = Instruction::new(
            "Copy the original topic again, and give each record its old partition. A plain \
             producer hashes the whole key with its window; Kafka Streams hashes only the key \
             inside.",
        )
        .with_summary(
            SummaryRole::Fix,
            "copy the original topic again, and keep each record's partition",
        );
        let final_check = self.key_check();
        let check = Instruction::new("Check that each inner key has one partition in NEW.")
            .with_command(SuggestedCommand::OnNewTopic(final_check.clone()));
        TopicMigration {
            partition_count: self.producers.partition_count.get(),
            // No tombstone has missed its value in the original topic. Treating the topic as not
            // compacted omits the steps for tombstones.
            is_compacted: Some(false),
            custom_copy: Some(CustomCopy { copy, check }),
            final_check,
            ..TopicMigration::default()
        }
    }

    /// Returns a subcommand that checks the new topic's keys, and that a repaired topic can pass.
    fn key_check(&self) -> String {
        // A heartbeat key is on every partition, which makes `split-keys` fail, but not `scan`.
        if self.health.has_finding(FindingKind::HeartbeatKeys) {
            "scan".into()
        } else if self.health.has_finding(FindingKind::AmbiguousSchemas) {
            // `split-keys` cannot tell if two types of keys share their ids.
            format!("verify -P {}", shell_quote(self.target_or_default().unwrap_or("PARTITIONER")))
        } else {
            "split-keys".into()
        }
    }

    /// Returns the step in which the user settles the target partitioner before the copy, or `None`
    /// if the records settle it. The step is needed if there is no target, or if a producer may
    /// keep related keys together on purpose, since the copy would scatter them.
    fn partitioner_decision(&self, clues: &[ProducerClue]) -> Option<Instruction> {
        if let Some(rule) = self.inference.possible_key_part_rule
            && self.target != Some(partitioner_name_for_rule(rule))
        {
            let choice = match self.target_or_default() {
                Some(target) => {
                    format!("use its partitioner instead of {} in all steps.", shell_quote(target))
                }
                None => format!("choose its partitioner for all producers. {CHOOSE_PARTITIONER}"),
            };
            let possibility = describe_possible_key_part(rule);
            return Some(
                Instruction::new(format!("Find out whether {possibility}. If one does, {choice}"))
                    .with_summary(
                        SummaryRole::Check,
                        format!("keep the partitioner if {possibility}"),
                    ),
            );
        }

        let text = match self.target_or_default() {
            None => choose_unknown_partitioner().text,
            Some(target) if clues.iter().any(ProducerClue::may_be_intentional) => format!(
                "Find out whether a producer deliberately keeps related keys together, such as \
                 those of one tenant. If one does, use its partitioner instead of {} in all steps.",
                shell_quote(target)
            ),
            Some(_) => return None,
        };
        Some(Instruction::new(text).with_summary(
            SummaryRole::Check,
            "if a producer groups related keys on purpose, keep its partitioner",
        ))
    }

    /// Returns a clue for each group of producers that no client setting can fix.
    /// `is_fault_unexplained` means that no other step accounts for the fault.
    fn find_clues(&self, is_fault_unexplained: bool, old_counts: &[u32]) -> Vec<ProducerClue> {
        let producers = self.producers;
        let target = self.target_or_default();
        let mut clues = Vec::new();
        for rule in producers.whole_key_rules() {
            if rule.key_part().is_some() && Some(partitioner_name_for_rule(rule)) != target {
                clues.push(ProducerClue::KeyPart(rule));
            }
        }

        let has_residual =
            producers.unexplained_share > 0.0 && !self.inference.residual.are_heartbeats;
        let hashes_other_bytes = producers
            .components
            .iter()
            .any(|component| component.hashed_form != HashedForm::WholeKey);
        let has_unknown_producer =
            has_residual || hashes_other_bytes || !self.are_producers_known();
        if has_unknown_producer || (is_fault_unexplained && clues.is_empty()) || target.is_none() {
            clues.push(self.best_clue());
        } else if old_counts.contains(&1) {
            // A count of 1 looks the same as a producer that always names partition 0.
            clues.push(ProducerClue::BeforeGrowth);
        }
        clues
    }

    /// Returns the most specific clue about the producers whose partitioner is unknown.
    fn best_clue(&self) -> ProducerClue {
        let Inference { residual, tool, .. } = self.inference;
        // Keys that are too long to hash give the verdict `NoKeys` too.
        let has_seen_all_keys = !self.producers.is_sampled && self.producers.has_all_exceptions;
        if self.producers.verdict == Verdict::NoKeys && has_seen_all_keys {
            ProducerClue::EmptyKeys
        } else if let Some(hint) = tool.as_ref().and_then(Tool::setting_hint) {
            ProducerClue::Tool(hint)
        } else if self.are_keys_ignored() {
            ProducerClue::KeysIgnored
        } else if self.inference.has_reached_component_limit() {
            ProducerClue::NotExamined
        } else if let Some(partition) = residual.only_partition {
            ProducerClue::OnePartition(partition)
        } else if let Some(fix) = residual.probable_rule.and_then(|rule| self.fix_for_rule(rule)) {
            ProducerClue::ProbableClient(fix)
        } else {
            ProducerClue::Nothing
        }
    }

    /// Returns whether the producers spread the records of one key over many partitions.
    fn are_keys_ignored(&self) -> bool {
        matches!(self.inference.verdict, Verdict::KeysIgnored | Verdict::RoundRobin)
    }

    /// Returns the target partitioner. If there is none because the producers ignore the keys, no
    /// key has a partition to keep, so this returns the most common partitioner, Java's.
    fn target_or_default(&self) -> Option<&'static str> {
        let is_free_choice = self.are_keys_ignored() && self.inference.tool.is_none();
        self.target.or(is_free_choice.then_some(defaults::PARTITIONER))
    }

    /// Returns whether the inferred rules can be attributed to clients: there are enough keys, and
    /// no custom formula fits them.
    fn are_producers_known(&self) -> bool {
        self.producers.verdict != Verdict::TooFew && self.producers.custom_formula.is_none()
    }

    /// Returns the settings for each known rule that differs from the target. A rule that hashes a
    /// part of the key gets none, since it is not a client's own.
    fn find_fixes(&self) -> Vec<Fix> {
        if !self.are_producers_known() {
            return Vec::new();
        }
        let rules = self.producers.whole_key_rules().into_iter();
        rules
            .filter(|rule| rule.key_part().is_none())
            .filter_map(|rule| self.fix_for_rule(rule))
            .collect()
    }

    /// Returns the settings that make the producers with `rule` match the target. Returns `None` if
    /// they already do, or if there is no target.
    fn fix_for_rule(&self, rule: &'static Rule) -> Option<Fix> {
        let target = resolve(self.target?).ok()?.partitioner;
        if target.rule().map(Rule::name) == Some(rule.name()) {
            return None;
        }
        Some(Fix::new(rule, target))
    }

    /// Counts the keys that are on one partition now, and whose next record these fixes would send
    /// to another.
    fn count_moved_keys(&self, fixes: &[Fix]) -> KeyEstimate {
        if fixes.is_empty() {
            return KeyEstimate::default();
        }

        // `fix.rule` is the producers' current rule, and `fix.target` is the target partitioner.
        let is_moved = |fix: &Fix, key: &[u8], partition: u32| {
            let mut components = self.producers.components_with_rule(fix.rule);
            components.any(|component| component.explains(key, partition))
                && fix.target.rule().is_some_and(|target_rule| {
                    target_rule.partition(key, self.producers.partition_count) != partition
                })
        };
        let is_split = |key: &[u8]| {
            let status = self.observed.locate(key).map(|location| location.status);
            matches!(status, Some(KeyStatus::Split | KeyStatus::Broadcast))
        };
        self.observed.estimate_keys(|key, partition| {
            fixes.iter().any(|fix| is_moved(fix, key, partition)) && !is_split(key)
        })
    }
}
