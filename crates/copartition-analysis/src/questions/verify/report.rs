//! Tells the answer of `verify`.

use super::{Mismatch, Verified, VerifiedTotals};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::health::{CheckCommand, FindingKind};
use crate::inference::Verdict;
use crate::key::HashedForm;
use crate::questions::identify::Identification;
use crate::report::{
    MAX_SHOWN_KEYS, Report, ReportBlock, Severity, Table, TableColumn, TableRow, format_key_count,
    format_percent, format_time, shell_quote, truncate_for_display,
};
use crate::status::Status;

impl AnalysisResult for Verified {
    fn status(&self) -> Status {
        self.health.status(CheckCommand::Verify)
    }

    fn to_report(&self, name: &str, most: usize) -> Report {
        let title =
            format!("Are the records of {name} where {} puts them?", self.totals.partitioner);
        let mut report = match self.status().passed() {
            None => {
                let why = self.cannot_tell.clone().unwrap_or_default();
                Report::new(title, why, Severity::Unknown).with_subject(name)
            }
            Some(true) => Report::new(title, format!("PASS {}", self.told(name)), Severity::Ok),
            Some(false) => {
                Report::new(title, format!("FAIL {}", self.told(name)), Severity::Failure)
            }
        };
        if let Some(found) =
            self.elsewhere.as_ref().filter(|_| self.health.suspected_original_form().is_none())
        {
            self.compared(&mut report, found);
        } else if let Some(checked) = self.checked_by() {
            report.add_facts([("checked", checked)]);
        }
        let split =
            self.health.finding(FindingKind::SplitKeys).filter(|_| !self.advice.has_steps());
        if let Some(split) = split {
            let (keys, are) =
                (format_key_count(split.keys), if split.keys == 1 { "is" } else { "are" });
            let at_least = if self.is_sampled { "at least " } else { "" };
            report.add_facts([("but", format!("{at_least}{keys} {are} split: the old records are on another partition than the new ones"))]);
            report.add_next_step(
                "the harm of split keys, and the steps that repair them",
                "split-keys",
            );
        }
        self.next(&mut report);
        if let Some(forms) = self.health.key_forms.fault_summary() {
            report.add_facts([("but", forms)]);
            report.add_next_step("what is wrong with the keys", "split-keys");
        }
        report.add_facts(self.health.key_forms.notice_facts());
        let command = format!("verify -P {}", shell_quote(self.totals.partitioner));
        self.advice.add_to_report(&self.health, &command, &mut report);
        report.start_details();
        self.wrong_records(&mut report, most);
        report.add_heading("Totals");
        let VerifiedTotals {
            records, right_records, wrong_records, unassigned_records, keys, ..
        } = self.totals;
        let all = self.totals.checked_records().max(1) as f64;
        let share = |records: u64| format!("{records} ({})", format_percent(records as f64 / all));
        report.add_facts([
            ("records", records.to_string()),
            ("right", share(right_records)),
            ("wrong", share(wrong_records)),
            ("unassigned", format!("{unassigned_records} (any partition is right)")),
            ("no key", self.totals.null_key_records.to_string()),
            ("keys", keys.to_string()),
            (
                "partitioner",
                self.totals.resolved_to.clone().unwrap_or(self.totals.partitioner.into()),
            ),
        ]);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for mismatch in &self.mismatches {
            rows.write_row("mismatch", mismatch)?;
        }
        if let Some(elsewhere) = &self.elsewhere {
            rows.write_row("elsewhere", elsewhere)?;
        }
        for fix in &self.fixes {
            rows.write_row("fix", fix)?;
        }
        rows.write_row("total", &self.totals)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let [key, bytes] = self.asked.shown.csv_columns();
        let rows = self.mismatches.iter().map(|mismatch| {
            let [key, bytes] = mismatch.key.csv_cells();
            vec![
                mismatch.source.clone(),
                mismatch.line.to_string(),
                CsvTable::optional_cell(mismatch.offset),
                CsvTable::optional_cell(mismatch.timestamp),
                key,
                bytes,
                mismatch.partition.to_string(),
                mismatch.wanted(" "),
            ]
        });
        let header = ["source", "line", "offset", "timestamp", key, bytes, "partition", "wanted"];
        CsvTable::new(header, rows).with_hex_column("source_hex")
    }
}

impl Verified {
    /// `orders since 2026-11-30 02:11:00.000Z: 36 of 40 records are on the wrong partition`.
    fn told(&self, name: &str) -> String {
        let since = self.asked.since.map(|since| format!(" since {}", format_time(Some(since))));
        let since = since.unwrap_or_default();
        let (wrong, checked) = (self.totals.wrong_records, self.totals.checked_records());
        let records = format!("{checked} {}", if checked == 1 { "record" } else { "records" });
        let found = match wrong {
            0 if checked == 0 => "there are no records".into(),
            0 if checked == 1 => "the only record is on the right partition".into(),
            0 => format!("all {records} are on the right partition"),
            1 => format!("1 of {records} is on the wrong partition"),
            _ => format!("{wrong} of {records} are on the wrong partition"),
        };
        let allowed =
            if self.status() == Status::Passed && wrong > 0 { ", as allowed" } else { "" };
        let no_key = match self.totals.null_key_records {
            0 => String::new(),
            1 => "; 1 record has no key".into(),
            records => format!("; {records} records have no key"),
        };
        format!("{name}{since}: {found}{allowed}{no_key}")
    }

    /// The rule of one of Kafka's own topics, or of a dead-letter topic.
    fn checked_by(&self) -> Option<String> {
        match (self.totals.hashed, self.totals.forwarded_records) {
            (HashedForm::WholeKey, 0) => None,
            (HashedForm::WholeKey, kept) => Some(format!(
                "as a dead-letter topic: {kept} records keep their source's partition"
            )),
            (form, _) => {
                Some(format!("by {}, which is all that Kafka hashes here", form.description()))
            }
        }
    }

    /// Which partitioner was expected, which one wrote the wrong records, and one of them.
    fn compared(&self, report: &mut Report, found: &Identification) {
        let expected = self.asked.resolved.partitioner;
        let expected = match expected.rule() {
            Some(rule) if rule.name() != expected.name() => {
                format!("{} ({})", expected.name(), rule.name())
            }
            _ => expected.name().into(),
        };
        let mut facts = vec![("expected".into(), expected)];
        let found = match (found.verdict, found.parts.as_slice()) {
            (Verdict::One | Verdict::Several, [part]) if found.by_hand.is_none() => {
                part.describe_clients()
            }
            _ => found.sentence.clone(),
        };
        facts.push(("found".into(), found));
        if self.health.has_finding(FindingKind::StalePartitionCount) {
            let why = "a producer uses a smaller partition count than the others";
            facts.push(("why".into(), why.into()));
        }
        if let Some(first) = self.mismatches.first() {
            facts.push(("example".into(), first.describe()));
        }
        facts.extend(self.checked_by().map(|checked| ("checked".into(), checked)));
        facts.extend(self.why_optional.iter().map(|why| ("note".into(), why.clone())));
        report.add_block(ReportBlock::Facts(facts));
    }

    fn next(&self, report: &mut Report) {
        if self.health.suspected_original_form().is_some() {
            return;
        }
        if let Some(history) = &self.history {
            let what = match self.allows_stale_count {
                true => "to check each record with the partition count of its time",
                false => "if the topic had fewer partitions before, allow them at any time",
            };
            report.add_next_step(
                what,
                format!("verify -P {} --history {history}", shell_quote(self.totals.partitioner)),
            );
        }
        match self.written_by {
            Some(by) => report.add_next_step(
                "to check it by its own partitioner",
                format!("verify -P {}", shell_quote(by)),
            ),
            None if self.elsewhere.is_none() => {}
            None => report.add_next_step("since when, and who else writes the topic", "identify"),
        }
    }

    fn wrong_records(&self, report: &mut Report, most: usize) {
        let most = most.min(MAX_SHOWN_KEYS);
        let row = |mismatch: &Mismatch| {
            let wanted = match mismatch.wanted.as_slice() {
                [] => "refused".into(),
                _ => mismatch.wanted("|"),
            };
            TableRow::Cells(vec![
                mismatch.partition.to_string(),
                wanted,
                mismatch.place(),
                format_time(mismatch.timestamp),
                truncate_for_display(mismatch.key.to_text()),
            ])
        };
        let rows: Vec<TableRow> = self.mismatches.iter().take(most).map(row).collect();
        if rows.is_empty() {
            return;
        }
        report.add_heading("Records on a wrong partition");
        report.add_block(ReportBlock::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::number("should be"),
                TableColumn::text("record"),
                TableColumn::text("time"),
                TableColumn::key(),
            ],
            rows,
        }));
        let wrong = usize::try_from(self.totals.wrong_records).unwrap_or(usize::MAX);
        report.add_omitted_count(wrong, most.min(self.mismatches.len()), "records");
    }
}
