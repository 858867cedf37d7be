//! Checks each producer by itself, and merges the results.

use super::choice::Decision;
use super::client_config::{ClientConfig, Evaluation};
use super::scopes::Scopes;
use super::{ClientNote, Effect, SettingFinding};

const DOUBTFUL: &str =
    "it may be for something else than Kafka: give the producer's partitioner as an argument";

/// What the settings of all producers do.
pub(super) struct Merged {
    /// The partitioner of all producers, or "cannot tell" if they differ.
    pub(super) decision: Decision,
    /// A finding for each known setting.
    pub(super) findings: Vec<SettingFinding>,
    /// The names of the others.
    pub(super) not_known: Vec<String>,
    pub(super) notes: Vec<ClientNote>,
    /// Whether the tool's back end is known for every producer.
    pub(super) has_choice: bool,
    pub(super) producers: Vec<CheckedProducer>,
}

/// What the settings of one producer do.
pub(super) struct CheckedProducer {
    pub(super) name: String,
    pub(super) decision: Decision,
    /// The names of its settings that have a finding.
    pub(super) settings: Vec<String>,
    /// The lines that bring back the default of Java's producer, if only its settings choose another.
    pub(super) undo: Option<String>,
}

impl Merged {
    /// Checks each producer in `scopes`. `client` only gives the client's name and version.
    pub(super) fn new<'a>(client: &ClientConfig<'a>, scopes: &Scopes<'a>) -> Self {
        let mut found: Vec<Option<SettingFinding>> = vec![None; scopes.settings.len()];
        let (mut producers, mut notes, mut has_choice) =
            (Vec::new(), Vec::<ClientNote>::new(), true);
        for producer in &scopes.producers {
            let settings = producer.settings.iter().filter_map(|at| scopes.settings.get(*at));
            let given = client.with(settings.map(|(setting, _)| setting.clone()).collect());
            let Evaluation { mut decision, findings, undo } = given.evaluate();
            let mut names = Vec::new();
            for (at, finding) in producer.settings.iter().zip(findings) {
                let (Some(kept), Some(mut finding)) = (found.get_mut(*at), finding) else {
                    continue;
                };
                if producer.doubtful.contains(at) {
                    if matches!(finding.effect, Effect::Ignored | Effect::Refused) {
                        // The setting would be wrong for Kafka, but may belong to a cache or a
                        // database. So the result is "cannot tell", unless another setting chooses
                        // the partitioner.
                        if given.has_own_choice() {
                            continue;
                        }
                        (finding.effect, finding.source) = (Effect::Unknown, "");
                        decision = Decision::default();
                        finding.text = format!("{DOUBTFUL}. If it is Kafka's: {}", finding.text);
                    } else if finding.text.is_empty() && producer.doubtful == producer.settings {
                        finding.text = DOUBTFUL.into();
                    }
                }
                names.push(finding.setting.clone());
                if kept.as_ref().is_none_or(|it| severity(it.effect) < severity(finding.effect)) {
                    *kept = Some(finding);
                }
            }
            // A note is shown only if it is true of every producer.
            let own = given.notes(decision.partitioner);
            match producers.is_empty() {
                true => notes = own,
                false => notes.retain(|note| own.iter().any(|it| it.text == note.text)),
            }
            has_choice &= given.has_choice();
            let name = producer.name.clone();
            producers.push(CheckedProducer { name, decision, settings: names, undo });
        }
        let (mut findings, mut not_known) = (Vec::new(), Vec::<String>::new());
        for ((setting, role), finding) in scopes.settings.iter().zip(found) {
            let is_choice = || client.with(vec![setting.clone()]).has_own_choice();
            let elsewhere = role.effect().filter(|_| setting.says_partitioner() || is_choice());
            let elsewhere = elsewhere.map(|(effect, text)| SettingFinding {
                setting: setting.shown().into(),
                effect,
                text: text.into(),
                source: "",
            });
            match finding.or(elsewhere) {
                Some(finding) => findings.push(finding),
                // All settings inside one value are listed under the name of that value.
                None if setting.listed() != setting.shown()
                    && not_known.iter().any(|name| name == setting.listed()) => {}
                None => not_known.push(setting.listed().into()),
            }
        }
        let first = producers.first().map(|it| it.decision).unwrap_or_default();
        let are_equal = producers.iter().all(|it| it.decision.name() == first.name());
        let decision = if are_equal { first } else { Decision::default() };
        Self { decision, findings, not_known, notes, has_choice, producers }
    }

    /// The lines that bring back Java's default for all producers.
    pub(super) fn undo(&self) -> Option<String> {
        let mut lines: Vec<&str> = Vec::new();
        for producer in &self.producers {
            for line in producer.undo.as_ref()?.lines() {
                if !lines.contains(&line) {
                    lines.push(line);
                }
            }
        }
        Some(lines.join("\n"))
    }
}

/// If a setting has different effects on several producers, the most severe one is shown.
const fn severity(effect: Effect) -> u8 {
    match effect {
        Effect::Used => 0,
        Effect::Ignored => 1,
        Effect::Deprecated => 2,
        Effect::Refused => 3,
        Effect::Unknown => 4,
    }
}
