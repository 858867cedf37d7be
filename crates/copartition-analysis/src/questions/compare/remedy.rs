//! Settings with which the producers of one topic match those of the other.

use copartition::Rule;
use serde::Serialize;

use crate::clients::{Fix, RemedySetting, clients_using, likely_client_name};
use crate::report::{Report, ReportBlock};

/// Settings with which the producers of a topic match another partitioner.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Remedy {
    /// The topic's name.
    pub topic: String,
    /// The rule that placed its keys.
    pub rule: &'static str,
    /// The partitioner to match.
    pub like: &'static str,
    /// The settings that do so, for the clients that place keys by this rule by default, or else for
    /// those that did so by default or have a setting for it; the most common client first. Empty where
    /// none does.
    pub settings: Vec<RemedySetting>,
}

impl Remedy {
    /// Finds the settings with which the producers of a topic match another rule. They use `rule`
    /// now.
    pub(super) fn new(topic: &str, rule: &'static Rule, like: &Rule) -> Option<Self> {
        let Fix { rule, like, settings } =
            Fix::new(rule, clients_using(like).first()?.partitioner()?);
        Some(Self { topic: topic.into(), rule: rule.name(), like: like.name(), settings })
    }

    /// How many clients have such a setting.
    pub(super) fn clients(&self) -> usize {
        self.settings.iter().map(|setting| setting.clients.len()).sum()
    }

    /// The first settings, and how to find another client's.
    pub(super) fn facts(&self) -> Vec<(String, String)> {
        let who = format!("the producers of {}", self.topic);
        let client = Rule::named(self.rule).map_or_else(|| "CLIENT".into(), likely_client_name);
        let mut facts = RemedySetting::fix_facts(&self.settings, &who, &client, self.like);
        if let Some((label, text)) = facts.first_mut() {
            *label = "then".into();
            if !self.settings.is_empty() {
                text.insert_str(0, "at the switch, ");
            }
        }
        facts
    }

    /// Adds the settings of all clients, ready to be pasted.
    pub(super) fn settings(&self, report: &mut Report) {
        let Self { topic, rule, like, settings } = self;
        report.add_block(ReportBlock::Subheading(format!("To make {topic} ({rule}) match {like}")));
        let settings = settings.iter().map(|it| {
            let condition = it.describe_condition().map(|condition| format!("# {condition}\n"));
            format!(
                "# {}\n{}{}\n",
                it.describe_clients(),
                condition.unwrap_or_default(),
                it.written
            )
        });
        match settings.collect::<String>() {
            none if none.is_empty() => report.add_paragraph("No setting does this: it needs code."),
            settings => report.add_block(ReportBlock::Code(settings)),
        }
    }
}
