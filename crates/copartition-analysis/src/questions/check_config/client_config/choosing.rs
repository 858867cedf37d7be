//! Finds the partitioner that each of a producer's settings selects.
//!
//! A **row** of the client table says which partitioner a setting selects, and a **fact** takes
//! priority over it. A **drop-in** is code that installs one of copartition's own partitioners.

use super::super::choice::{Decision, PartitionerChoice};
use super::super::facts::Selection;
use super::super::result::Effect;
use super::super::setting::{Setting, format_unset};
use super::super::{drop_ins, java_class};
use super::{ChoiceSummary, ClientConfig};

impl ClientConfig<'_> {
    /// Finds the first setting that selects a partitioner, or tries to and is wrong. Returns the
    /// number of levels in its prefix, such as 2 for `app.orders.partitioner`.
    pub(in super::super) fn partitioner_prefix_depth(&self) -> Option<usize> {
        let prefix = self.settings.iter().find_map(|setting| {
            if let Some(choice) = self.find_choice(setting) {
                return Some(choice.prefix);
            }
            let fact = self.find_fact(setting, None)?;
            if fact.effect.is_wrong() && setting.name_mentions_partitioner() {
                setting.prefix_before(fact.setting)
            } else {
                None
            }
        })?;
        Some(prefix.matches('.').count())
    }

    /// Returns whether it is known which back end (Kafka library) a tool uses, for a tool that has
    /// several, as Fluentd has `kafka2` and `rdkafka2`. Either a setting selects the back end, or
    /// the configuration starts from a row other than the client's default.
    pub(in super::super) fn is_back_end_known(&self) -> bool {
        self.default_row.is_some_and(|row| !row.default) || self.has_partitioner_choice()
    }

    /// Returns whether any setting selects a partitioner.
    pub(in super::super) fn has_partitioner_choice(&self) -> bool {
        self.summarize_choices().has_choice
    }

    pub(super) fn summarize_choices(&self) -> &ChoiceSummary {
        self.choice_summary.get_or_init(|| {
            let mut summary = ChoiceSummary::default();
            for setting in self.settings.iter().filter(|setting| setting.reference().is_none()) {
                if self.find_choice(setting).is_some() {
                    summary.has_choice = true;
                    summary.has_argument |= setting.is_argument();
                    summary.has_drop_in |= drop_ins::find_installed(self.client, setting).is_some();
                }
            }
            summary
        })
    }

    /// Returns the partitioner that `setting` selects, or `None` if it selects none.
    pub(super) fn find_choice<'b>(
        &self,
        setting: &'b Setting<'_>,
    ) -> Option<PartitionerChoice<'b>> {
        let new_choice = |client: &str, known_name: &'static str, decision| PartitionerChoice {
            display_name: setting.display_name(),
            known_name,
            prefix: setting.prefix_or_parent(known_name),
            precedence: (!setting.is_bare_argument(known_name)).then_some(setting.precedence),
            is_java_setting: client == "java",
            decision,
        };
        let choice_from_row = || {
            let row = self.find_row(setting)?;
            let known_name = row.typed_setting().name.unwrap_or_default();
            Some(new_choice(row.name, known_name, Decision::from_row(row)))
        };

        if let Some(partitioner) = drop_ins::find_installed(self.client, setting) {
            // A drop-in is a line of code, and not a setting that a client defines. So the client's
            // name and the known name are both empty.
            return Some(new_choice("", "", Decision::from_name(partitioner.name())));
        }
        if self.find_caveat(setting).is_some() {
            return None;
        }

        let Some(fact) = self.find_fact(setting, None) else { return choice_from_row() };
        if matches!(fact.effect, Effect::Ignored | Effect::Refused) {
            return None;
        }
        let decision = match fact.selection {
            Selection::ModifiesOtherSetting => return None,
            Selection::FromClientTable => return choice_from_row(),
            Selection::CustomCode => Decision {
                row: None,
                partitioner: java_class::find_installed(setting, &self.settings),
            },
            // The name alone would mean the row of the newest version.
            Selection::Named(name) => self
                .rows_for_version()
                .find(|row| name.split_once(':') == Some((row.name, row.setting)))
                .filter(|row| !row.is_current())
                .map_or_else(|| Decision::from_name(name), Decision::from_row),
        };
        Some(new_choice(fact.client, fact.setting, decision))
    }

    /// Returns the lines that restore Java's default partitioner. Removing `partitioner.class` is
    /// not enough, because `partitioner.ignore.keys` then takes effect again.
    pub(super) fn format_java_reset_lines(&self, choices: &[PartitionerChoice<'_>]) -> String {
        let mut lines = Vec::new();
        for choice in choices {
            if choice.known_name == "partitioner.class" {
                lines.push(format_unset(choice.display_name));
            }
        }
        for setting in &self.settings {
            if setting.is_named("partitioner.ignore.keys") && setting.value_is_one_of(&["true"]) {
                lines.push(format!("{}=false", setting.display_name()));
            }
        }
        lines.join("\n")
    }
}
