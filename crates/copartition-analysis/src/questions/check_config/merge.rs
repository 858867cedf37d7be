//! Evaluates each producer of a configuration separately, and merges the results.
//!
//! One setting can reach several producers, and have a different effect on each. The merged result
//! has at most one finding per setting, and names a partitioner only if all producers agree.
//!
//! A setting is **doubtful** if it may configure something other than Kafka, as `cache.partitioner`
//! may. `scopes/blocks.rs` decides that.

use super::choice::Decision;
use super::client_config::{ClientConfig, Evaluation};
use super::result::{ClientNote, Effect, SettingFinding};
use super::scopes::{Producer, ScopedSetting, Scopes};

/// The explanation for a partitioner setting that may belong to a cache or a database.
const DOUBTFUL_SETTING_HINT: &str =
    "it may not be a Kafka setting: pass the producer's partitioner as an argument";

/// The combined effect of the settings of all producers.
pub(super) struct MergedEvaluation {
    /// The partitioner that all producers use. It is unknown if they differ.
    pub(super) decision: Decision,
    /// A finding for each setting that concerns partitioning, in input order.
    pub(super) findings: Vec<SettingFinding>,
    /// The names of the settings that have no finding.
    pub(super) unrelated_names: Vec<String>,
    /// The notes that apply to every producer.
    pub(super) notes: Vec<ClientNote>,
    /// Whether [`ClientConfig::is_back_end_known`] is true for every producer.
    pub(super) is_back_end_known: bool,
    /// Whether a setting selects the partitioner of every producer.
    pub(super) has_partitioner_choice: bool,
    /// Whether a setting selects the partitioner of any producer.
    pub(super) has_any_partitioner_choice: bool,
    pub(super) producers: Vec<CheckedProducer>,
}

/// The result for one producer.
pub(super) struct CheckedProducer {
    pub(super) name: String,
    pub(super) decision: Decision,
    /// The names of the producer's settings that have a finding.
    pub(super) setting_names: Vec<String>,
    /// The lines that restore the default partitioner, as in [`Evaluation::java_reset_lines`].
    pub(super) java_reset_lines: Option<String>,
}

impl MergedEvaluation {
    /// Evaluates each producer in `scopes`. `client` supplies only the client's name and version.
    pub(super) fn new<'a>(client: &ClientConfig<'a>, scopes: &Scopes<'a>) -> Self {
        let mut worst_findings = vec![None; scopes.settings.len()];
        let mut producers = Vec::new();
        let mut common_notes: Vec<ClientNote> = Vec::new();
        let mut is_back_end_known = true;
        let mut producers_with_choice = 0;

        for producer in &scopes.producers {
            let config = client.with_settings(scopes.settings_of(producer));
            let checked = check_producer(producer, &config, &mut worst_findings);

            let notes = config.notes(checked.decision.partitioner);
            if producers.is_empty() {
                common_notes = notes;
            } else {
                common_notes.retain(|common| notes.iter().any(|note| note.text == common.text));
            }
            is_back_end_known &= config.is_back_end_known();
            producers_with_choice += usize::from(config.has_partitioner_choice());
            producers.push(checked);
        }

        let mut merged = Self {
            decision: common_decision(&producers),
            findings: Vec::new(),
            unrelated_names: Vec::new(),
            notes: common_notes,
            is_back_end_known,
            has_partitioner_choice: producers_with_choice == producers.len(),
            has_any_partitioner_choice: producers_with_choice > 0,
            producers,
        };
        for (scoped, finding) in scopes.settings.iter().zip(worst_findings) {
            // The items of a list of references have one name, and are reported once.
            let previous_name = merged.findings.last().map(|previous| previous.setting.as_str());
            if scoped.setting.reference().is_some()
                && previous_name == Some(scoped.setting.display_name())
            {
                continue;
            }
            match finding.or_else(|| build_role_finding(client, scoped)) {
                Some(finding) => merged.findings.push(finding),
                None => merged.add_unrelated_name(scoped),
            }
        }
        merged
    }

    /// Makes the partitioner of each producer unknown.
    pub(super) fn forget_decisions(&mut self) {
        self.decision = Decision::default();
        for producer in &mut self.producers {
            producer.decision = Decision::default();
        }
    }

    /// Lists a setting that has no finding. All settings that were parsed out of one value share
    /// that value's name, which is listed only once.
    fn add_unrelated_name(&mut self, ScopedSetting { setting, .. }: &ScopedSetting<'_>) {
        let name = setting.redacted_name();
        let is_redacted = name != setting.display_name();
        let is_duplicate = is_redacted && self.unrelated_names.iter().any(|listed| listed == name);
        if !is_duplicate {
            self.unrelated_names.push(name.into());
        }
    }

    /// Returns the distinct lines that restore Java's default partitioner in all producers, or
    /// `None` if any producer has no such lines.
    pub(super) fn java_reset_lines(&self) -> Option<String> {
        let mut lines: Vec<&str> = Vec::new();
        for producer in &self.producers {
            for line in producer.java_reset_lines.as_ref()?.lines() {
                if !lines.contains(&line) {
                    lines.push(line);
                }
            }
        }
        Some(lines.join("\n"))
    }
}

/// Evaluates one producer, whose settings are in `config`.
///
/// `worst_findings` has one element per setting of the entire input. This function stores a finding
/// there if it is more severe than the findings of earlier producers for the same setting.
fn check_producer(
    producer: &Producer,
    config: &ClientConfig<'_>,
    worst_findings: &mut [Option<SettingFinding>],
) -> CheckedProducer {
    let Evaluation { mut decision, findings, java_reset_lines } = config.evaluate();
    let has_only_doubtful_settings = producer.doubtful_indexes == producer.setting_indexes;
    let mut setting_names = Vec::new();

    for (index, finding) in producer.setting_indexes.iter().zip(findings) {
        let (Some(mut finding), Some(worst)) = (finding, worst_findings.get_mut(*index)) else {
            continue;
        };

        let is_doubtful = producer.doubtful_indexes.contains(index);
        if is_doubtful && matches!(finding.effect, Effect::Ignored | Effect::Refused) {
            // The setting would be wrong for Kafka, but it may belong to a cache or a database. So
            // the partitioner is unknown, unless another setting selects it.
            if config.has_partitioner_choice() {
                continue;
            }
            decision = Decision::default();
            finding.effect = Effect::Unknown;
            finding.text =
                format!("{DOUBTFUL_SETTING_HINT}. If it is a Kafka setting: {}", finding.text);
            finding.source = "";
        } else if has_only_doubtful_settings && finding.text.is_empty() {
            finding.text = DOUBTFUL_SETTING_HINT.into();
        }

        setting_names.push(finding.setting.clone());
        if worst.as_ref().is_none_or(|worst| severity(finding.effect) > severity(worst.effect)) {
            *worst = Some(finding);
        }
    }
    setting_names.dedup();
    CheckedProducer { name: producer.name.clone(), decision, setting_names, java_reset_lines }
}

/// Returns a finding for a partitioner setting that belongs to another client than the main
/// producer, such as a consumer or the producer of dead letters.
fn build_role_finding<'a>(
    client: &ClientConfig<'a>,
    ScopedSetting { setting, role }: &ScopedSetting<'a>,
) -> Option<SettingFinding> {
    let (effect, text) = role.partitioner_effect()?;
    let is_partitioner_setting = setting.name_mentions_partitioner()
        || client.with_settings(vec![setting.clone()]).has_partitioner_choice();
    if !is_partitioner_setting {
        return None;
    }
    let setting = setting.display_name().into();
    Some(SettingFinding { setting, effect, text: text.into(), source: "" })
}

/// Returns the first producer's decision if all producers use the same partitioner. Otherwise the
/// partitioner is unknown.
fn common_decision(producers: &[CheckedProducer]) -> Decision {
    let first = producers.first().map(|producer| producer.decision).unwrap_or_default();
    let all_agree = producers
        .iter()
        .all(|producer| producer.decision.partitioner_name() == first.partitioner_name());
    if all_agree { first } else { Decision::default() }
}

/// Ranks the effects. If a setting has different effects on several producers, the result shows
/// the one with the highest rank.
const fn severity(effect: Effect) -> u8 {
    match effect {
        Effect::Used => 0,
        Effect::Ignored => 1,
        Effect::Deprecated => 2,
        Effect::Refused => 3,
        Effect::Unknown => 4,
    }
}
