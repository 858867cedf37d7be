//! Says what the client does with each of a producer's settings, such as "used" or "ignored".
//!
//! A **row** of the client table says which partitioner a setting selects, and a **fact** takes
//! priority over it. An **argument** is a setting that the caller passes directly, not in a file.

use copartition::Partitioner;

use super::super::facts::{FACTS, Fact, NESTJS_OPTIONS_HINT};
use super::super::reference::Reference;
use super::super::result::{Effect, SettingFinding};
use super::super::setting::{Setting, Uncertainty};
use super::super::{drop_ins, frameworks, java_class, nested_settings, suspicion};
use super::ClientConfig;

/// A [`SettingFinding`] without the setting's name.
pub(super) struct Assessment {
    effect: Effect,
    text: String,
    source: &'static str,
}

impl Assessment {
    /// Creates an assessment that cites no source.
    fn new(effect: Effect, text: &str) -> Self {
        Self { effect, text: text.into(), source: "" }
    }
}

impl ClientConfig<'_> {
    /// Returns whether any setting can affect the result: either it has a finding, or it may get or
    /// change one together with other settings.
    pub(in super::super) fn has_relevant_setting(&self) -> bool {
        let is_mentioned_by_fact = FACTS
            .iter()
            .filter(|fact| self.is_or_wraps(fact.client))
            .flat_map(Fact::mentioned_settings)
            .any(|name| self.settings.iter().any(|setting| setting.is_named(name)));
        let is_in_topic_config =
            |setting| nested_settings::is_in_topic_config(self.client, setting);
        is_mentioned_by_fact
            || self.settings.iter().any(is_in_topic_config)
            || self.settings.iter().any(|setting| self.assess(setting, None).is_some())
    }

    /// Returns whether any setting is wrong or not understood. References to other sources do not
    /// count.
    pub(in super::super) fn has_problem(&self) -> bool {
        self.settings
            .iter()
            .filter(|setting| setting.reference().is_none())
            .filter_map(|setting| self.assess(setting, None))
            .any(|assessment| assessment.effect != Effect::Used)
    }

    /// Returns the result of [`assess`](Self::assess) together with the setting's name.
    pub(super) fn build_finding(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<SettingFinding> {
        let mut assessment = self.assess(setting, partitioner)?;
        if self.is_unknown_version {
            assessment =
                Assessment::new(Effect::Unknown, "its effect in this version is not known");
        }
        let Assessment { effect, text, source } = assessment;
        Some(SettingFinding { setting: setting.display_name().into(), effect, text, source })
    }

    /// Returns what the client does with `setting`, or `None` if the setting is unrelated to
    /// partitioning. `partitioner` is the selected partitioner, if it is already known.
    fn assess(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<Assessment> {
        if let Some(reference) = setting.reference() {
            return self.assess_reference(reference);
        }
        if self.configures_copartition(setting) {
            let text = "copartition's partitioner; `unassigned` says where unassigned records go";
            return Some(Assessment::new(Effect::Used, text));
        }
        if let Some(caveat) = self.find_caveat(setting) {
            return Some(caveat);
        }
        if self.is_partitioner_placeholder(setting) {
            return Some(Assessment::new(Effect::Used, "another setting supplies its value"));
        }

        if let Some(fact) = self.find_fact(setting, partitioner) {
            return Some(Assessment {
                source: fact.source,
                ..Assessment::new(fact.effect, fact.text)
            });
        }
        if let Some(row) = self.find_row(setting) {
            let source = row.known.version().or(row.known.source()).unwrap_or_default();
            return Some(Assessment { source, ..Assessment::new(Effect::Used, "") });
        }
        self.assess_unlisted(setting)
    }

    /// Assesses a reference to another source. Returns `None` if that source cannot override the
    /// partitioner that is selected here.
    fn assess_reference(&self, reference: Reference) -> Option<Assessment> {
        let own = self.summarize_choices();
        if own.has_argument || (own.has_choice && !reference.overrides_own_settings()) {
            return None;
        }
        let text = format!(
            "{}, and may choose the partitioner: check them too. To check only this file, add \
             --ignore-references",
            reference.describe()
        );
        Some(Assessment::new(Effect::Unknown, &text))
    }

    /// Assesses a setting that matches neither a fact nor a row for this version.
    fn assess_unlisted(&self, setting: &Setting<'_>) -> Option<Assessment> {
        if let Some((client, since)) = self.find_required_version(setting) {
            let text = format!("this needs {client} {since} or later: update the client first");
            return Some(Assessment::new(Effect::Unknown, &text));
        }
        if self.has_partitioner_name(setting) {
            return Some(Assessment::new(Effect::Unknown, "unknown value"));
        }
        if setting.is_partitioner_variable() {
            return Some(self.assess_partitioner_variable());
        }
        suspicion::find_reason(setting).map(|reason| Assessment::new(Effect::Unknown, reason))
    }

    /// Assesses an environment variable such as `APP_PARTITIONER`. Only the application reads it,
    /// so its effect is unknown unless an argument states what the client receives.
    fn assess_partitioner_variable(&self) -> Assessment {
        const EXAMPLE: &str = "partitioner=murmur2_random";

        if self.summarize_choices().has_argument {
            return Assessment::new(Effect::Used, "an argument overrides it");
        }

        let hint = "it applies only if your program passes this variable to the client: pass the \
            resulting setting as an argument";
        let accepts_example = self.find_choice(&Setting::parse(EXAMPLE, self.client)).is_some();
        if accepts_example {
            Assessment::new(Effect::Unknown, &format!("{hint}, such as {EXAMPLE}"))
        } else {
            Assessment::new(Effect::Unknown, hint)
        }
    }

    /// Returns whether `setting` installs or configures one of copartition's own partitioners.
    fn configures_copartition(&self, setting: &Setting<'_>) -> bool {
        if drop_ins::is_drop_in_line(self.client, setting, || self.summarize_choices().has_drop_in)
        {
            return true;
        }
        self.is_or_wraps("java")
            && java_class::is_class_or_its_option(setting, &self.settings)
            && self.find_caveat(setting).is_none()
    }

    /// Returns the reason why `setting` cannot be taken at face value, if there is one. For
    /// example, its value is a placeholder, or its prefix keeps it from reaching the producer.
    pub(super) fn find_caveat(&self, setting: &Setting<'_>) -> Option<Assessment> {
        if setting.uncertainty == Some(Uncertainty::UnparsedSettings) {
            let text = "it contains settings that could not be read: check them with -F";
            return Some(Assessment::new(Effect::Unknown, text));
        }
        if setting.uncertainty == Some(Uncertainty::Quotes) && self.has_partitioner_name(setting) {
            let text = "the program that reads this file may keep the quotes: pass the value as an \
                argument";
            return Some(Assessment::new(Effect::Unknown, text));
        }
        if self.is_nestjs && setting.is_named("options.createPartitioner") {
            return Some(Assessment::new(Effect::Ignored, NESTJS_OPTIONS_HINT));
        }
        if let Some((effect, text)) =
            nested_settings::find_caveat(self.client, setting, &self.settings)
        {
            return Some(Assessment::new(effect, text));
        }
        if self.is_explicit_default(setting) {
            return None;
        }
        if let Some(text) = frameworks::describe_wrong_prefix(self.client, setting) {
            return Some(Assessment::new(Effect::Unknown, &text));
        }
        if self.is_partitioner_placeholder(setting) && !self.has_later_value(setting) {
            let text = "its value is a placeholder: pass the real value as an argument";
            return Some(Assessment::new(Effect::Unknown, text));
        }
        None
    }

    /// Returns whether `setting` would select the partitioner, but has a value such as `${CLASS}`.
    fn is_partitioner_placeholder(&self, setting: &Setting<'_>) -> bool {
        setting.is_placeholder() && self.has_partitioner_name(setting)
    }

    /// Returns whether a setting after `placeholder` supplies the real value for it.
    fn has_later_value(&self, placeholder: &Setting<'_>) -> bool {
        self.settings
            .iter()
            .skip_while(|setting| !std::ptr::eq(*setting, placeholder))
            .any(|later| !later.is_placeholder() && placeholder.is_named(later.name()))
    }
}
