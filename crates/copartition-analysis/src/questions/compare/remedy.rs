//! Client settings that make the producers of one compared topic match the other topic's rule.
//!
//! "The cutover" in the messages is the moment when producers move to a new copy of the topic.

use copartition::{Partitioner, Rule};
use serde::Serialize;

use crate::clients::{Fix, OTHER_TOPICS_SUMMARY, RemedySetting, clients_using, likely_client_name};
use crate::report::{Report, ReportBlock};

/// Settings with which the producers of a topic match another partitioner.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Remedy {
    /// The topic's name.
    pub topic: String,
    /// The rule that its producers use now.
    pub rule: &'static str,
    /// The partitioner to match.
    #[serde(rename = "like")]
    pub target: &'static str,
    /// The settings that switch from `rule` to `like`, the most common client first. They cover the
    /// clients that use `rule` by default, or else those that once did or that offer it as a
    /// setting. Empty if no setting can do this.
    pub settings: Vec<RemedySetting>,
}

impl Remedy {
    /// Finds the settings that switch the producers of `topic` from `rule` to `target`. Returns
    /// `None` if no known client uses `target`.
    pub(super) fn new(topic: &str, rule: &'static Rule, target: &Rule) -> Option<Self> {
        let Fix { rule, target, settings } =
            Fix::new(rule, clients_using(target).first()?.partitioner()?);
        Some(Self { topic: topic.into(), rule: rule.name(), target: target.name(), settings })
    }

    /// Returns the number of clients that have a setting for this remedy.
    pub(super) fn client_count(&self) -> usize {
        self.settings.iter().map(|setting| setting.clients.len()).sum()
    }

    /// Returns the short form of [`Self::to_facts`], with one client's setting.
    pub(super) fn summarize(&self) -> Vec<(String, String)> {
        let (Some(rule), Ok(like), [_, ..]) =
            (Rule::named(self.rule), Partitioner::named(self.target), self.settings.as_slice())
        else {
            return self.to_facts();
        };
        let task =
            format!("at the cutover, make the producers of {} match {}", self.topic, self.target);
        let text = Fix::new(rule, like).summarize(&task).join("\n");
        let labels = std::iter::once("then").chain(std::iter::repeat(""));
        let facts = labels.zip(text.lines()).chain([("note", OTHER_TOPICS_SUMMARY)]);
        facts.map(|(label, line)| (label.into(), line.into())).collect()
    }

    /// Returns the first settings, and how to find those of other clients.
    pub(super) fn to_facts(&self) -> Vec<(String, String)> {
        let producers = format!("the producers of {}", self.topic);
        let client = Rule::named(self.rule).map_or_else(|| "CLIENT".into(), likely_client_name);
        let mut facts = RemedySetting::fix_facts(&self.settings, &producers, &client, self.target);

        // These facts follow the advice to copy the topic, so word them as the next step.
        if let Some((label, text)) = facts.first_mut() {
            *label = "then".into();
            if !self.settings.is_empty() {
                text.insert_str(0, "at the cutover, ");
            }
        }
        facts
    }

    /// Adds the settings of all clients to the report, as a code block that can be pasted.
    pub(super) fn add_settings_to_report(&self, report: &mut Report) {
        let Self { topic, rule, target, settings } = self;
        report
            .add_block(ReportBlock::Subheading(format!("To make {topic} ({rule}) match {target}")));
        if settings.is_empty() {
            report.add_paragraph("No setting does this. It needs a custom partitioner.");
            return;
        }

        let snippets = settings.iter().map(|setting| {
            let condition =
                setting.describe_condition().map(|condition| format!("# {condition}\n"));
            format!(
                "# {}\n{}{}\n",
                setting.describe_clients(),
                condition.unwrap_or_default(),
                setting.text
            )
        });
        report.add_block(ReportBlock::Code(snippets.collect()));
    }
}
