//! Presents the result of `compare` as a report, as JSON lines and as CSV.

use serde::Serialize;

use super::{
    Checked, CoPartitioned, Compared, ComparedTopic, Comparison, ComparisonCheck, DifferentKey,
    Remedy,
};
use crate::advice::key_field;
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::defaults;
use crate::health::{CheckCommand, FindingKind, ScanState, TopicFinding};
use crate::inference::Verdict;
use crate::observed::KeyEstimate;
use crate::questions::identify::Identified;
use crate::report::{
    CheckItem, InputContext, MAX_SHOWN_KEYS, Report, ReportBlock, Severity, TableColumn, TableRow,
    format_partitions, truncate_chars, truncate_for_display,
};
use crate::status::Status;

impl AnalysisResult for Compared {
    fn set_context(&mut self, context: &InputContext) {
        self.key_origin = context.key_origin;
        for remedy in self.comparisons.iter_mut().flat_map(|comparison| &mut comparison.remedies) {
            key_field::add_condition(&mut remedy.settings, context.key_origin);
        }
    }

    fn status(&self) -> Status {
        let findings =
            self.comparisons.iter().filter_map(|comparison| match comparison.copartitioned {
                CoPartitioned::Yes => None,
                CoPartitioned::No => Some(FindingKind::NotCopartitioned),
                CoPartitioned::NotTested => Some(FindingKind::NotChecked),
            });
        let no_comparisons = self.comparisons.is_empty().then_some(FindingKind::NotChecked);
        Status::from_findings(CheckCommand::Compare, findings.chain(no_comparisons))
    }

    fn to_report(&self, _name: &str, max_rows: usize) -> Report {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name.as_str()).collect();
        let remarks: Vec<_> = self.topics.iter().flat_map(|topic| topic.remarks.clone()).collect();
        let has_passed = self.status() == Status::Passed;
        // Remarks are findings about a single topic. They turn a pass into a notice.
        let severity = Severity::from_status(self.status(), !remarks.is_empty());
        let title = format!("Are {} co-partitioned?", names.join(", "));
        let mut report = Report::new(title, self.headline(), severity);

        if !remarks.is_empty() {
            report.add_block(ReportBlock::Facts(remarks));
        }
        for comparison in &self.comparisons {
            if self.comparisons.len() > 1 {
                report.add_heading(&comparison.sentence);
            }
            if comparison.deciding_gap().is_some() {
                continue;
            }
            report.add_facts(comparison.coverage_gap.clone().map(|gap| ("warning", gap)));
            report.add_abridged(
                |short| comparison.add_causes_and_advice(short, Remedy::summarize),
                |full| comparison.add_causes_and_advice(full, Remedy::to_facts),
            );
            if comparison.copartitioned == CoPartitioned::No {
                report.add_facts(key_field::condition_fact(self.key_origin));
            }
            report.add_abridged_list(comparison.describe_example(), |list| {
                comparison.add_key_table(list, max_rows)
            });

            // After a pass, the limits of the check matter most. Otherwise they go to the details.
            if has_passed {
                report.add_list("Not checked", comparison.not_checked.clone());
            }
        }
        if self.comparisons.iter().any(|comparison| comparison.keys_estimated) {
            report.add_paragraph(
                "Only a sample of the keys was counted, the same keys of each topic.",
            );
        }
        self.add_next_steps(&mut report);
        if severity == Severity::Failure && self.comparisons.len() == 1 {
            report.abridge_next_steps();
        }

        report.start_details();
        for topic in &self.topics {
            report.add_heading(&topic.name);
            report.add_facts([
                ("partitions", topic.partitions.to_string()),
                ("records", topic.records.to_string()),
                (
                    "keys",
                    KeyEstimate { count: topic.keys, is_estimate: topic.keys_estimated }
                        .to_string(),
                ),
                ("null keys", format!("{} records", topic.null_key_records)),
                ("partitioner", topic.headline.clone()),
            ]);
        }
        for comparison in &self.comparisons {
            // The checks of a dump with lost keys would mislead.
            if comparison.completeness.coverage.lost_keys.is_some() {
                continue;
            }
            report
                .add_heading(format!("{} and {}", comparison.first_topic, comparison.second_topic));
            report.add_block(ReportBlock::CheckItems(
                comparison.checks.iter().map(to_check_item).collect(),
            ));
            for remedy in &comparison.remedies {
                remedy.add_settings_to_report(&mut report);
            }
            if !has_passed {
                report.add_list("Not checked", comparison.not_checked.clone());
            }
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        /// A row for a key whose partitions differ, with the names of both topics.
        #[derive(Serialize)]
        struct DifferentKeyRow<'a> {
            one: &'a str,
            other: &'a str,
            #[serde(flatten)]
            key: &'a DifferentKey,
        }
        for topic in &self.topics {
            rows.write_row("topic", topic)?;
        }
        for comparison in &self.comparisons {
            let Comparison { first_topic: one, second_topic: other, .. } = comparison;
            for key in comparison.all_different_keys() {
                rows.write_row("different_key", &DifferentKeyRow { one, other, key })?;
            }

            // The keys have their own rows above, so leave them out of the comparison's row.
            let (different_keys, more_different_keys) = (Vec::new(), Vec::new());
            let without_keys =
                Comparison { different_keys, more_different_keys, ..comparison.clone() };
            rows.write_row("comparison", &without_keys)?;
        }
        Ok(())
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let join_partitions = |partitions: &[u32]| {
            partitions.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
        };
        let rows = self.comparisons.iter().flat_map(move |comparison| {
            comparison.all_different_keys().map(move |different| {
                let [key, bytes] = different.key.csv_cells();
                let [one, other] =
                    [&comparison.first_topic, &comparison.second_topic].map(String::clone);
                let [one_partitions, other_partitions] =
                    [&different.first_partitions, &different.second_partitions];
                vec![
                    one,
                    other,
                    key,
                    bytes,
                    join_partitions(one_partitions),
                    join_partitions(other_partitions),
                ]
            })
        });
        let [key, bytes] = self.key_display.csv_columns();
        CsvTable::new(["one", "other", key, bytes, "one_lies_on", "other_lies_on"], rows)
            .with_hex_column("one_hex")
            .with_hex_column("other_hex")
    }
}

impl Compared {
    /// Summarizes all comparisons in one sentence. If there are several, it names the topics that
    /// differ from the first topic.
    fn headline(&self) -> String {
        let (first, comparisons) = match self.comparisons.as_slice() {
            [] => return "cannot tell: there is nothing to compare".into(),
            [comparison] => return comparison.sentence.clone(),
            comparisons @ [first, ..] => (&first.first_topic, comparisons),
        };
        let names_with = |verdict| {
            let others =
                comparisons.iter().filter(|comparison| comparison.copartitioned == verdict);
            others.map(|comparison| comparison.second_topic.as_str()).collect::<Vec<_>>().join(", ")
        };
        match self.status() {
            Status::Failed => {
                format!("not co-partitioned with {first}: {}", names_with(CoPartitioned::No))
            }
            Status::Unknown => {
                format!(
                    "cannot tell whether these are co-partitioned with {first}: {}",
                    names_with(CoPartitioned::NotTested)
                )
            }
            Status::Passed => format!("all {} topics are co-partitioned", comparisons.len() + 1),
        }
    }

    /// Suggests follow-up commands for each comparison.
    fn add_next_steps(&self, report: &mut Report) {
        let Some((one, others)) = self.topics.split_first() else { return };
        for (other, comparison) in others.iter().zip(&self.comparisons) {
            if comparison.deciding_gap().is_some() {
                continue;
            }
            comparison.add_remedy_step(report, one, other);
            comparison.add_topic_steps(report, one, other, |key| &key.first_partitions);
            comparison.add_topic_steps(report, other, one, |key| &key.second_partitions);
            comparison.add_probe_step(report, one, other);
        }
    }
}

impl Comparison {
    /// Suggests commands that examine `topic` alone. `partitions_in_topic` returns the partitions
    /// that a key has in that topic.
    fn add_topic_steps(
        &self,
        report: &mut Report,
        topic: &ComparedTopic,
        other: &ComparedTopic,
        partitions_in_topic: fn(&DifferentKey) -> &[u32],
    ) {
        let ComparedTopic { name, cli_arguments, .. } = topic;
        if topic.verdict == Verdict::Mixture || !topic.remarks.is_empty() {
            let purpose = format!("find out which partitioners wrote {name}");
            report.add_next_step(purpose, format!("identify {cli_arguments}"));
        }
        if self.all_different_keys().any(|key| partitions_in_topic(key).len() > 1) {
            let purpose = format!("list the keys of {name} that are on more than one partition");
            report.add_next_step(
                purpose,
                format!("split-keys {cli_arguments} --top {}", defaults::TOP),
            );
        }

        // With a remedy, the step of `add_remedy_step` already includes the new partition count.
        let may_grow = self.remedies.is_empty() && !self.follows_third_topic;
        if topic.partitions < other.partitions && may_grow {
            let purpose = format!("see which keys of {name} move if you add partitions");
            report
                .add_next_step(purpose, format!("plan {cli_arguments} --to {}", other.partitions));
        }
    }

    /// Suggests the `plan` command for the easiest remedy, if there is a remedy.
    fn add_remedy_step(&self, report: &mut Report, one: &ComparedTopic, other: &ComparedTopic) {
        let Some(Remedy { topic, target, .. }) = self.easiest_remedy() else { return };
        let (changed, unchanged) = if *topic == one.name { (one, other) } else { (other, one) };

        let mut arguments = changed.cli_arguments.clone();
        if changed.partitions != unchanged.partitions {
            arguments += &format!(" --to {}", unchanged.partitions);
        }
        report.add_next_step(
            format!("see which keys of {topic} move, and the migration steps"),
            format!("plan {arguments} --to-partitioner {target} --details"),
        );
    }

    /// Suggests `probe-keys` if the comparison is undecided and more shared keys would decide it.
    fn add_probe_step(&self, report: &mut Report, one: &ComparedTopic, other: &ComparedTopic) {
        let may_have_keys = [one, other].iter().all(|topic| topic.keys > 0 || topic.records == 0);
        let mut findings = one.findings.iter().chain(&other.findings);
        let has_damaged_keys = findings.any(|finding| finding.kind == FindingKind::DamagedKeys);
        if self.copartitioned == CoPartitioned::NotTested
            && may_have_keys
            && !has_damaged_keys
            && !self.has_ambiguous_values
            && !self.completeness.has_too_many_keys()
        {
            let purpose = "get probe keys to send to both topics: their partitions show each \
                producer's partitioner";
            report.add_next_step(purpose, format!("probe-keys -n {}", one.partitions));
        }
    }

    /// Adds the reasons why the topics are not co-partitioned, and the steps that repair them.
    fn add_causes_and_advice(
        &self,
        report: &mut Report,
        describe_remedy: fn(&Remedy) -> Vec<(String, String)>,
    ) {
        // Shared keys on different partitions are the consequence of the other checks, not a cause.
        let causes = self.failed_checks().filter(|check| check.check != Checked::SharedKeys);
        let mut facts: Vec<(String, String)> =
            causes.map(|check| ("cause".into(), check.describe_failure())).collect();
        if self.shared_keys == 0
            && let Some(check) = self.checks.iter().find(|check| check.check == Checked::KeyBytes)
            && check.passed.is_none()
        {
            facts.push(("keys".into(), check.description.clone()));
        }

        let label = match self.copartitioned {
            CoPartitioned::NotTested => "try",
            CoPartitioned::Yes => "check",
            CoPartitioned::No => "fix",
        };
        facts.extend(self.advice.iter().map(|advice| (label.into(), advice.clone())));
        if self.recommends_copy {
            let procedure = "follow the steps in docs/tasks/new-topic.md, and change the producers \
                only while they are stopped. If the topic is compacted, start now, because its \
                tombstones expire";
            facts.push(("how".into(), procedure.into()));
        }
        facts.extend(self.notice.clone().map(|notice| ("check".into(), notice)));

        // The settings come last. A user who applied them before copying would send a key's new
        // records to another partition than its old ones.
        facts.extend(self.easiest_remedy().into_iter().flat_map(describe_remedy));
        if !facts.is_empty() {
            report.add_block(ReportBlock::Facts(facts));
        }
    }

    /// Says where the first of the keys whose partitions differ is in each topic.
    fn describe_example(&self) -> Option<String> {
        let DifferentKey { key, first_partitions, second_partitions, .. } =
            self.all_different_keys().next()?;
        let key = truncate_for_display(key.to_text());
        let [one, other] =
            [first_partitions, second_partitions].map(|list| format_partitions(list));
        Some(format!(
            "{key} is on {one} in {}, but on {other} in {}",
            self.first_topic, self.second_topic
        ))
    }

    /// Adds a table of the keys whose partitions differ, with a column for each topic.
    fn add_key_table(&self, report: &mut Report, max_rows: usize) {
        /// Topic names are cut to this many characters, so that two columns fit on a phone.
        const MAX_HEADING_CHARS: usize = 20;

        let key_count = self.all_different_keys().count();
        let max_rows = max_rows.min(MAX_SHOWN_KEYS);
        if key_count == 0 || max_rows == 0 {
            return;
        }

        let row = |different: &DifferentKey| {
            let [one_partitions, other_partitions] =
                [&different.first_partitions, &different.second_partitions];
            TableRow::Cells(vec![
                format_partitions(one_partitions),
                format_partitions(other_partitions),
                truncate_for_display(different.key.to_text()),
            ])
        };
        let column =
            |name: &String| TableColumn::number(truncate_chars(MAX_HEADING_CHARS, name.clone()));
        report.add_table(
            [column(&self.first_topic), column(&self.second_topic), TableColumn::key()],
            self.all_different_keys().take(max_rows).map(row),
        );
        report.add_omitted_count(key_count, max_rows, "keys");
    }
}

impl ComparisonCheck {
    /// Describes a failed check: its cause, and then what was found.
    pub(crate) fn describe_failure(&self) -> String {
        format!("{}: {}", self.failure_cause, self.description)
    }
}

impl Checked {
    /// Returns the check's label in the report.
    const fn label(self) -> &'static str {
        match self {
            Self::Count => "partition count",
            Self::Partitioner => "partitioner",
            Self::KeyBytes => "key bytes",
            Self::SharedKeys => "shared keys",
            Self::SplitKeys => "split keys",
            Self::EmptyKey => "empty key",
        }
    }

    /// Returns the cause that the report names if this check fails.
    pub(super) const fn failure_cause(self) -> &'static str {
        match self {
            Self::Count => "different partition counts",
            Self::Partitioner => "different partitioners",
            Self::KeyBytes => "the same values are written as different key bytes",
            Self::SharedKeys => "shared keys on different partitions",
            Self::SplitKeys => "keys on more than one partition of a topic",
            Self::EmptyKey => "the empty key is on different partitions",
        }
    }
}

fn to_check_item(
    ComparisonCheck { check, passed, description, .. }: &ComparisonCheck,
) -> CheckItem {
    CheckItem {
        subject: check.label().into(),
        severity: match passed {
            Some(true) => Severity::Ok,
            Some(false) => Severity::Failure,
            None => Severity::Unknown,
        },
        outcome: description.clone(),
        advice: None,
    }
}

/// Returns labeled lines with the headline of `identify`, if the topic has a fault or a notice of
/// its own, and with any notices about its key forms.
pub(super) fn describe_topic_findings(
    name: &str,
    identified: &Identified,
) -> Vec<(String, String)> {
    let is_notable =
        |finding: &&TopicFinding| matches!(finding.state, ScanState::Fault | ScanState::Notice);
    let worst = identified.findings.iter().find(is_notable);
    let headline = worst.map(|worst| (worst.state.name(), identified.headline()));
    let facts = headline.into_iter().chain(identified.health.key_forms.notice_facts());
    facts.map(|(label, text)| (label.into(), format!("in {name}: {text}"))).collect()
}
