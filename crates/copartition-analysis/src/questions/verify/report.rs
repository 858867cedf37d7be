//! Tells the answer of `verify`.

use super::{Mismatch, Verified, VerifiedTotals};
use crate::answer::{Answer, Csv, Rows};
use crate::health::{Check, FindingKind};
use crate::inference::Verdict;
use crate::key::HashedForm;
use crate::questions::identify::Identification;
use crate::report::{
    Block, MAX_KEYS, Mood, Report, Row, Table, TableColumn, key_count, percent, quoted, shortened,
    time,
};
use crate::status::Status;

impl Answer for Verified {
    fn status(&self) -> Status {
        self.health.status(Check::Verify)
    }

    fn report(&self, name: &str, most: usize) -> Report {
        let title =
            format!("Are the records of {name} where {} puts them?", self.totals.partitioner);
        let mut report = match self.status().passed() {
            None => {
                let why = self.cannot_tell.clone().unwrap_or_default();
                Report::new(title, why, Mood::Unsure).about(name)
            }
            Some(true) => Report::new(title, format!("PASS {}", self.told(name)), Mood::Fine),
            Some(false) => Report::new(title, format!("FAIL {}", self.told(name)), Mood::Differs),
        };
        if let Some(found) = self.elsewhere.as_ref().filter(|_| self.health.sent_form().is_none()) {
            self.compared(&mut report, found);
        } else if let Some(checked) = self.checked_by() {
            report.facts([("checked", checked)]);
        }
        let split =
            self.health.finding(FindingKind::SplitKeys).filter(|_| !self.advice.has_steps());
        if let Some(split) = split {
            let (keys, are) = (key_count(split.keys), if split.keys == 1 { "is" } else { "are" });
            let at_least = if self.is_sampled { "at least " } else { "" };
            report.facts([("but", format!("{at_least}{keys} {are} split: the old records are on another partition than the new ones"))]);
            report.next("the harm of split keys, and the steps that repair them", "split-keys");
        }
        self.next(&mut report);
        if let Some(forms) = self.health.forms.mention() {
            report.facts([("but", forms)]);
            report.next("what is wrong with the keys", "split-keys");
        }
        report.facts(self.health.forms.notices());
        let command = format!("verify -P {}", quoted(self.totals.partitioner));
        self.advice.report(&self.health, &command, &mut report);
        report.details();
        self.wrong_records(&mut report, most);
        report.heading("Totals");
        let VerifiedTotals {
            records, right_records, wrong_records, unassigned_records, keys, ..
        } = self.totals;
        let all = self.totals.checked_records().max(1) as f64;
        let share = |records: u64| format!("{records} ({})", percent(records as f64 / all));
        report.facts([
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

    fn rows<R: Rows>(&self, rows: &mut R) -> Result<(), R::Error> {
        for mismatch in &self.mismatches {
            rows.row("mismatch", mismatch)?;
        }
        if let Some(elsewhere) = &self.elsewhere {
            rows.row("elsewhere", elsewhere)?;
        }
        for fix in &self.fixes {
            rows.row("fix", fix)?;
        }
        rows.row("total", &self.totals)
    }

    fn csv(&self) -> Csv<'_> {
        let [key, bytes] = self.asked.shown.field_names();
        let rows = self.mismatches.iter().map(|mismatch| {
            let [key, bytes] = mismatch.key.fields();
            vec![
                mismatch.source.clone(),
                mismatch.line.to_string(),
                Csv::cell(mismatch.offset),
                Csv::cell(mismatch.timestamp),
                key,
                bytes,
                mismatch.partition.to_string(),
                mismatch.wanted(" "),
            ]
        });
        let header = ["source", "line", "offset", "timestamp", key, bytes, "partition", "wanted"];
        Csv::new(header, rows).with_hex("source_hex")
    }
}

impl Verified {
    /// `orders since 2026-11-30 02:11:00.000Z: 36 of 40 records are on the wrong partition`.
    fn told(&self, name: &str) -> String {
        let since = self.asked.since.map(|since| format!(" since {}", time(Some(since))));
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
            (HashedForm::Itself, 0) => None,
            (HashedForm::Itself, kept) => Some(format!(
                "as a dead-letter topic: {kept} records keep their source's partition"
            )),
            (form, _) => Some(format!("by {}, which is all that Kafka hashes here", form.words())),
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
            (Verdict::One | Verdict::Several, [part]) if found.by_hand.is_none() => part.who(),
            _ => found.sentence.clone(),
        };
        facts.push(("found".into(), found));
        if self.health.has(FindingKind::StalePartitionCount) {
            let why = "a producer uses a smaller partition count than the others";
            facts.push(("why".into(), why.into()));
        }
        if let Some(first) = self.mismatches.first() {
            facts.push(("example".into(), first.describe()));
        }
        facts.extend(self.checked_by().map(|checked| ("checked".into(), checked)));
        facts.extend(self.why_optional.iter().map(|why| ("note".into(), why.clone())));
        report.put(Block::Facts(facts));
    }

    fn next(&self, report: &mut Report) {
        if self.health.sent_form().is_some() {
            return;
        }
        if let Some(history) = &self.history {
            let what = match self.allows_stale_count {
                true => "to check each record with the partition count of its time",
                false => "if the topic had fewer partitions before, allow them at any time",
            };
            report.next(
                what,
                format!("verify -P {} --history {history}", quoted(self.totals.partitioner)),
            );
        }
        match self.written_by {
            Some(by) => report
                .next("to check it by its own partitioner", format!("verify -P {}", quoted(by))),
            None if self.elsewhere.is_none() => {}
            None => report.next("since when, and who else writes the topic", "identify"),
        }
    }

    fn wrong_records(&self, report: &mut Report, most: usize) {
        let most = most.min(MAX_KEYS);
        let row = |mismatch: &Mismatch| {
            let wanted = match mismatch.wanted.as_slice() {
                [] => "refused".into(),
                _ => mismatch.wanted("|"),
            };
            Row::Cells(vec![
                mismatch.partition.to_string(),
                wanted,
                mismatch.place(),
                time(mismatch.timestamp),
                shortened(mismatch.key.text()),
            ])
        };
        let rows: Vec<Row> = self.mismatches.iter().take(most).map(row).collect();
        if rows.is_empty() {
            return;
        }
        report.heading("Records on a wrong partition");
        report.put(Block::Table(Table {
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
        report.left_out(wrong, most.min(self.mismatches.len()), "records");
    }
}
