//! The wording of `compare`.

use serde::Serialize;

use super::{
    Checked, CoPartitioned, Compared, ComparedTopic, Comparison, ComparisonCheck, DifferentKey,
    Remedy,
};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::health::{CheckCommand, FindingKind, ScanState, TopicFinding};
use crate::inference::Verdict;
use crate::questions::identify::Identified;
use crate::report::{
    CheckItem, MAX_SHOWN_KEYS, Report, ReportBlock, Severity, TableColumn, TableRow,
    format_partitions, truncate_chars, truncate_for_display,
};
use crate::status::Status;

impl AnalysisResult for Compared {
    fn status(&self) -> Status {
        let findings = self.comparisons.iter().filter_map(|it| match it.copartitioned {
            CoPartitioned::Yes => None,
            CoPartitioned::No => Some(FindingKind::NotCopartitioned),
            CoPartitioned::NotTested => Some(FindingKind::NotChecked),
        });
        let nothing = self.comparisons.is_empty().then_some(FindingKind::NotChecked);
        Status::from_findings(CheckCommand::Compare, findings.chain(nothing))
    }

    fn to_report(&self, _: &str, most: usize) -> Report {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name.as_str()).collect();
        let remarks: Vec<_> = self.topics.iter().flat_map(|it| it.remarks.clone()).collect();
        let has_passed = self.status() == Status::Passed;
        let (mood, verdict) =
            (Severity::from_status(self.status(), !remarks.is_empty()), self.verdict());
        let title = format!("Are {} co-partitioned?", names.join(", "));
        let mut report = Report::new(title, verdict, mood);
        if !remarks.is_empty() {
            report.add_block(ReportBlock::Facts(remarks));
        }
        for comparison in &self.comparisons {
            if self.comparisons.len() > 1 {
                report.add_heading(&comparison.sentence);
            }
            comparison.causes(&mut report);
            comparison.keys(&mut report, most);
            if has_passed {
                report.add_list("Not checked", comparison.not_checked.clone());
            }
        }
        if self.topics.iter().any(|topic| topic.sampled) {
            report.add_paragraph(
                "Only a sample of the keys was compared, the same keys of each topic.",
            );
        }
        self.next(&mut report);
        report.start_details();
        for topic in &self.topics {
            report.add_heading(&topic.name);
            report.add_facts([
                ("partitions", topic.partitions.to_string()),
                ("records", topic.records.to_string()),
                ("keys", topic.keys.to_string()),
                ("no key", format!("{} records", topic.null_key_records)),
                ("partitioner", topic.who.clone()),
            ]);
        }
        for comparison in &self.comparisons {
            report.add_heading(format!("{} and {}", comparison.one, comparison.other));
            report.add_block(ReportBlock::CheckItems(
                comparison.checks.iter().map(finding).collect(),
            ));
            comparison.remedies.iter().for_each(|remedy| remedy.settings(&mut report));
            if !has_passed {
                report.add_list("Not checked", comparison.not_checked.clone());
            }
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        /// A key, and the topics that have it.
        #[derive(Serialize)]
        struct OfTopics<'a> {
            one: &'a str,
            other: &'a str,
            #[serde(flatten)]
            key: &'a DifferentKey,
        }
        for topic in &self.topics {
            rows.write_row("topic", topic)?;
        }
        for comparison in &self.comparisons {
            let Comparison { one, other, .. } = comparison;
            for key in comparison.all_different_keys() {
                rows.write_row("different_key", &OfTopics { one, other, key })?;
            }
            let (different_keys, more_different_keys) = (Vec::new(), Vec::new());
            let without = Comparison { different_keys, more_different_keys, ..comparison.clone() };
            rows.write_row("comparison", &without)?;
        }
        Ok(())
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let on = |partitions: &[u32]| {
            partitions.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
        };
        let rows = self.comparisons.iter().flat_map(move |comparison| {
            comparison.all_different_keys().map(move |different| {
                let [key, bytes] = different.key.csv_cells();
                let [one, other] = [&comparison.one, &comparison.other].map(String::clone);
                let [at, others] = [&different.one_lies_on, &different.other_lies_on];
                vec![one, other, key, bytes, on(at), on(others)]
            })
        });
        let [key, bytes] = self.shown.csv_columns();
        CsvTable::new(["one", "other", key, bytes, "one_lies_on", "other_lies_on"], rows)
            .with_hex_column("one_hex")
            .with_hex_column("other_hex")
    }
}

impl Compared {
    /// The answer to all comparisons. If there are several, it names the topics that differ from
    /// the first one.
    fn verdict(&self) -> String {
        let (first, all) = match self.comparisons.as_slice() {
            [] => return "cannot tell: there is nothing to compare".into(),
            [one] => return one.sentence.clone(),
            all @ [first, ..] => (&first.one, all),
        };
        let of = |wanted| {
            let others = all.iter().filter(|one| one.copartitioned == wanted);
            others.map(|one| one.other.as_str()).collect::<Vec<_>>().join(", ")
        };
        match self.status() {
            Status::Failed => format!("not co-partitioned with {first}: {}", of(CoPartitioned::No)),
            Status::Unknown => {
                format!(
                    "cannot tell what is co-partitioned with {first}: {}",
                    of(CoPartitioned::NotTested)
                )
            }
            Status::Passed => format!("all {} topics are co-partitioned", all.len() + 1),
        }
    }

    fn next(&self, report: &mut Report) {
        let others = self.topics.iter().skip(1);
        let pairs = self.topics.iter().take(1).cycle().zip(others).zip(&self.comparisons);
        for ((one, other), comparison) in pairs {
            let split = comparison.all_different_keys().fold([false; 2], |[one, other], key| {
                [one || key.one_lies_on.len() > 1, other || key.other_lies_on.len() > 1]
            });
            for ((topic, beside), is_split) in [(one, other), (other, one)].into_iter().zip(split) {
                let ComparedTopic { name, arguments, .. } = topic;
                if is_split {
                    let what = format!("which keys of {name} are on more than one partition");
                    report.add_next_step(what, format!("split-keys {arguments}"));
                }
                if topic.verdict == Verdict::Mixture || !topic.remarks.is_empty() {
                    let what = format!("who wrote which part of {name}");
                    report.add_next_step(what, format!("identify {arguments}"));
                }
                let may_grow = comparison.remedies.is_empty() && !comparison.follows_another;
                if topic.partitions < beside.partitions && may_grow {
                    let what = format!("what more partitions change for {name}");
                    report.add_next_step(
                        what,
                        format!("plan {arguments} --to {}", beside.partitions),
                    );
                }
            }
            if let Some(Remedy { topic, like, .. }) = comparison.easiest_remedy() {
                let (changed, beside) =
                    if *topic == one.name { (one, other) } else { (other, one) };
                let mut arguments = changed.arguments.clone();
                if changed.partitions != beside.partitions {
                    arguments += &format!(" --to {}", beside.partitions);
                }
                let what = format!("what this changes for {topic}, and all steps in their order");
                report.add_next_step(
                    what,
                    format!("plan {arguments} --to-partitioner {like} --details"),
                );
            }
            let have_keys = [one, other].iter().all(|it| it.keys > 0 || it.records == 0);
            let is_damaged = one
                .findings
                .iter()
                .chain(&other.findings)
                .any(|finding| finding.kind == FindingKind::DamagedKeys);
            if comparison.copartitioned == CoPartitioned::NotTested && have_keys && !is_damaged {
                let what = "test keys to send to both: they show who uses which partitioner";
                report.add_next_step(what, format!("probe-keys -n {}", one.partitions));
            }
        }
    }
}

impl Comparison {
    /// Why the topics are not co-partitioned, and what to do.
    fn causes(&self, report: &mut Report) {
        let differs = self.checks.iter().filter(|check| check.fine == Some(false));
        // The partitions of the keys are only the consequence.
        let causes = differs.filter(|check| check.check != Checked::SharedKeys);
        let mut facts: Vec<(String, String)> =
            causes.map(|it| ("cause".into(), it.describe_failure())).collect();
        let key_bytes = self.checks.iter().find(|check| check.check == Checked::KeyBytes);
        if let Some(check) = key_bytes.filter(|it| self.shared_keys == 0 && it.fine.is_none()) {
            facts.push(("keys".into(), check.found.clone()));
        }
        let label = match self.copartitioned {
            CoPartitioned::NotTested => "try",
            CoPartitioned::Yes => "check",
            CoPartitioned::No => "fix",
        };
        facts.extend(self.advice.iter().map(|advice| (label.into(), advice.clone())));
        if self.advice.iter().any(|it| it.contains("copy ") && !it.starts_with("do not")) {
            let order = "follow the steps in docs/tasks/new-topic.md, which change the producers only while \
                they are stopped. If the topic is compacted, start now: its deletes expire";
            facts.push(("how".into(), order.into()));
        }
        facts.extend(self.notice.clone().map(|notice| ("check".into(), notice)));
        // Last: whoever changes the live producers first moves their keys before the records.
        facts.extend(self.easiest_remedy().into_iter().flat_map(Remedy::facts));
        if !facts.is_empty() {
            report.add_block(ReportBlock::Facts(facts));
        }
    }

    fn keys(&self, report: &mut Report, most: usize) {
        /// Two columns of this width fit on a phone.
        const MOST_OF_A_HEAD: usize = 20;
        let (all, most) = (self.all_different_keys().count(), most.min(MAX_SHOWN_KEYS));
        if all.min(most) == 0 {
            return;
        }
        let row = |different: &DifferentKey| {
            let [at, others] = [&different.one_lies_on, &different.other_lies_on];
            TableRow::Cells(vec![
                format_partitions(at),
                format_partitions(others),
                truncate_for_display(different.key.to_text()),
            ])
        };
        let column =
            |name: &String| TableColumn::number(truncate_chars(MOST_OF_A_HEAD, name.clone()));
        report.add_table(
            [column(&self.one), column(&self.other), TableColumn::key()],
            self.all_different_keys().take(most).map(row),
        );
        report.add_omitted_count(all, most, "keys");
    }
}

impl ComparisonCheck {
    /// What is wrong and what was found, for a condition that is not met.
    pub(crate) fn describe_failure(&self) -> String {
        format!("{}: {}", self.difference, self.found)
    }
}

impl Checked {
    /// Returns what is checked, in words.
    const fn words(self) -> &'static str {
        match self {
            Self::Count => "partition count",
            Self::Partitioner => "partitioner",
            Self::KeyBytes => "key bytes",
            Self::SharedKeys => "shared keys",
            Self::SplitKeys => "split keys",
            Self::EmptyKey => "empty key",
        }
    }

    /// Returns what is wrong if the condition is not met.
    pub(super) const fn difference(self) -> &'static str {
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

fn finding(ComparisonCheck { check, fine, found, .. }: &ComparisonCheck) -> CheckItem {
    CheckItem {
        subject: check.words().into(),
        severity: match fine {
            Some(true) => Severity::Ok,
            Some(false) => Severity::Failure,
            None => Severity::Unknown,
        },
        outcome: found.clone(),
        advice: None,
    }
}

/// Says what `identify` says about a topic with a fault or a notice of its own; nothing for other topics.
pub(super) fn remarks(name: &str, identified: &Identified) -> Vec<(String, String)> {
    let is_notable = |it: &&TopicFinding| matches!(it.state, ScanState::Fault | ScanState::Notice);
    let worst = identified.findings.iter().find(is_notable);
    let found = worst.map(|worst| (worst.state.name(), identified.headline()));
    let all = found.into_iter().chain(identified.health.key_forms.notice_facts());
    all.map(|(label, text)| (label.into(), format!("in {name}: {text}"))).collect()
}
