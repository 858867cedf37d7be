//! How a scan is told.

use super::result::{Scan, ScanHint, ScanTotals, ScannedTopic};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::arguments::now_millis;
use crate::health::{ScanFinding, ScanState};
use crate::records::Coverage;
use crate::report::{
    Report, ReportBlock, Severity, Table, TableColumn, TableRow, Timeline, TimelineLane,
    format_duration, format_percent, format_time,
};
use crate::status::Status;

impl AnalysisResult for Scan {
    fn status(&self) -> Status {
        let ScanTotals { faults, unread, notices, healthy, .. } = self.totals;
        // A dominant key is worth a notice, but leaves too few keys to judge the topic.
        let unjudged =
            self.topics.iter().filter(|topic| topic.finding == ScanFinding::DominantKey).count();
        match faults {
            1.. => Status::Failed,
            0 if !Coverage::has_enough_topics(unread, self.topics.len())
                || healthy + notices == unjudged =>
            {
                Status::Unknown
            }
            0 => Status::Passed,
        }
    }

    /// Lists every fault, and at most `most` rows of each other kind.
    fn to_report(&self, name: &str, most: usize) -> Report {
        let is_notable = self.totals.unread + self.totals.notices + self.hints.len() > 0;
        let (mood, verdict) = (Severity::from_status(self.status(), is_notable), self.verdict());
        let mut report =
            Report::new(format!("Which topics of {name} have a problem"), verdict, mood);
        let [faults, unread, notices, undecided, healthy] = [
            ScanState::Fault,
            ScanState::Unread,
            ScanState::Notice,
            ScanState::Undecided,
            ScanState::Healthy,
        ]
        .map(|state| self.topics.iter().filter(move |topic| topic.state == state));
        let [faults, notices]: [Vec<_>; 2] = [faults.collect(), notices.take(most).collect()];
        for (state, topics) in [("fault", &faults), ("notice", &notices)] {
            let mut columns =
                vec![TableColumn::TopicName("topic".into()), TableColumn::text(state)];
            columns.extend(["keys affected", "began", "last seen"].map(TableColumn::number));
            put(&mut report, columns, topics.iter().map(|it| it.line(self.totals.since)).collect());
        }
        report.add_omitted_count(self.totals.notices, most, "notices");
        let listed = [faults, notices].concat();
        if listed.iter().any(|topic| topic.is_sample() && topic.affected_share() > 0.0) {
            report.add_paragraph(
                "~ marks a share in a sample. In the whole topic, it can be much higher.",
            );
        }
        report.add_facts(listed.iter().filter(|it| it.missed_deletes > 0).map(|it| {
            let keys = counted(it.missed_deletes, "deleted key");
            let sample = if it.is_sample() { " in its sample" } else { "" };
            ("missed deletes", format!("{} still has a value for {keys}{sample}", it.topic))
        }));
        let unread = unread
            .take(most)
            .map(|it| TableRow::Cells(vec![it.topic.clone(), it.evidence.clone()]));
        put(
            &mut report,
            ["topic", "not read, because"].map(TableColumn::text).into(),
            unread.collect(),
        );
        report.add_omitted_count(self.totals.unread, most, "unread topics");
        report.add_facts(self.counts());
        if let Some(command) = listed.first().and_then(|worst| worst.next.clone()) {
            report
                .add_paragraph("For the cause and the steps to take, such as for the first topic:");
            report.add_block(ReportBlock::Code(command));
        }
        report.start_details();
        if !listed.is_empty() {
            report.add_heading("Who wrote when");
        }
        listed.iter().for_each(|topic| report.add_block(ReportBlock::Timeline(topic.timeline())));
        if !self.hints.is_empty() {
            report.add_heading("Hints about joins");
        }
        let hints = self.hints.iter().flat_map(ScanHint::rows).collect();
        put(&mut report, ["topic", "hint"].map(TableColumn::text).into(), hints);
        for (heading, topics) in [("Undecided", undecided), ("Healthy", healthy)] {
            let rows: Vec<TableRow> = topics.map(ScannedTopic::detail).collect();
            if !rows.is_empty() {
                report.add_heading(heading);
            }
            let read = TableColumn::number("records read");
            put(
                &mut report,
                vec![TableColumn::text("topic"), read, TableColumn::text("evidence")],
                rows,
            );
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.topics.iter().try_for_each(|topic| rows.write_row("topic", topic))?;
        self.hints.iter().try_for_each(|hint| rows.write_row("hint", hint))?;
        rows.write_row("total", &self.totals)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.topics.iter().map(|topic| {
            let finding = serde_json::to_value(topic.finding).unwrap_or_default();
            vec![
                topic.topic.clone(),
                topic.state.name().into(),
                CsvTable::optional_cell(finding.as_str()),
                topic.evidence.clone(),
                CsvTable::optional_cell(topic.next.as_ref()),
                CsvTable::optional_cell(topic.partitions),
                CsvTable::optional_cell(topic.partitioner),
                topic.records.to_string(),
                topic.whole.to_string(),
            ]
        });
        let header = [
            "topic",
            "state",
            "finding",
            "evidence",
            "next",
            "partitions",
            "partitioner",
            "records",
            "whole",
        ];
        CsvTable::new(header, rows).with_hex_column("topic_hex")
    }
}

fn put(report: &mut Report, columns: Vec<TableColumn>, rows: Vec<TableRow>) {
    if !rows.is_empty() {
        report.add_block(ReportBlock::Table(Table { columns, rows }));
    }
}

impl Scan {
    fn verdict(&self) -> String {
        let ScanTotals { faults, unread, .. } = self.totals;
        let all = counted(self.topics.len(), "topic");
        let but = match unread {
            0 => String::new(),
            _ => format!("; {unread} could not be read"),
        };
        match self.status() {
            Status::Failed if faults == 1 => format!("1 of {all} has a fault{but}"),
            Status::Failed => format!("{faults} of {all} have a fault{but}"),
            Status::Unknown if self.topics.is_empty() => "cannot tell: no topic was found".into(),
            Status::Unknown if !Coverage::has_enough_topics(unread, self.topics.len()) => {
                format!("cannot tell: {unread} of {all} could not be read")
            }
            Status::Unknown => format!("cannot tell: no topic has enough keys{but}"),
            Status::Passed => {
                format!("no fault found in {}{but}", counted(self.topics.len() - unread, "topic"))
            }
        }
    }

    /// How many topics are not listed, and what was read.
    fn counts(&self) -> Vec<(&'static str, String)> {
        let ScanTotals { healthy, undecided, records, sample, since, .. } = self.totals;
        if self.topics.len() == self.totals.unread {
            return Vec::new();
        }
        let mut counts = vec![("healthy", counted(healthy, "topic"))];
        if undecided > 0 {
            let topics = self.topics.iter().filter(|topic| topic.state == ScanState::Undecided);
            let findings: Vec<_> = topics.map(|topic| topic.finding).collect();
            let why = findings
                .chunk_by(PartialEq::eq)
                .filter_map(|same| Some(format!("{} ({})", same.first()?.label(), same.len())));
            let why = why.collect::<Vec<_>>().join(", ");
            counts.push(("undecided", format!("{}: {why}", counted(undecided, "topic"))));
        }
        if !self.hints.is_empty() {
            let hints = counted(self.hints.len(), "hint");
            counts.push((
                "joins",
                format!(
                    "{hints} on topics that share keys but are not co-partitioned: see --details"
                ),
            ));
        }
        let since =
            since.map(|since| format!(" since {}", format_time(Some(since)))).unwrap_or_default();
        let sum =
            |of: fn(&ScannedTopic) -> u64| self.topics.iter().map(of).fold(0, u64::saturating_add);
        let skipped = sum(|topic| topic.skipped_offsets);
        let behind = sum(|topic| topic.offsets_behind_transaction);
        let all = if skipped == 0 && behind == 0 { "all " } else { "" };
        let mut read = format!("{all}{records} records{since}");
        if skipped > 0 {
            let sampled = self.topics.iter().filter(|topic| topic.skipped_offsets > 0).count();
            read += &format!(
                ". Of {}, only the newest records and stretches of the older ones, at most {sample} \
                 per topic: a fault in the other {skipped} offsets is not seen",
                counted(sampled, "topic")
            );
        }
        if behind > 0 {
            read += &format!(". Not read: {behind} offsets behind open transactions");
        }
        counts.push(("read", read));
        counts
    }
}

impl ScannedTopic {
    /// The topic in one line, with the same columns as every other one. Records before `read_from` were
    /// not read.
    fn line(&self, read_from: Option<i64>) -> TableRow {
        let ago = |time: i64| {
            format!("{} ago", format_duration(now_millis().saturating_sub(time).max(0)))
        };
        let (since, last_seen) =
            self.findings.first().map_or((None, None), |it| (it.since, it.last_seen));
        let began = match (since, last_seen) {
            (Some(since), _) => ago(since),
            (None, None) => "-".into(),
            (None, Some(_)) if read_from.is_some() => "earlier".into(),
            (None, Some(_)) => "log start".into(),
        };
        let share = match self.affected_share() {
            0.0 => "-".into(),
            share => {
                format!("{}{}", if self.is_sample() { "~" } else { "" }, format_percent(share))
            }
        };
        let last_seen = last_seen.max(since).map_or("-".into(), ago);
        TableRow::Cells(vec![
            self.topic.clone(),
            self.finding.label().into(),
            share,
            began,
            last_seen,
        ])
    }

    fn timeline(&self) -> Timeline {
        let lanes = self.writers.iter().filter_map(|writer| {
            let share = writer.share.map(|share| format!(", {}", format_percent(share)));
            let (first, last) = writer.first_timestamp.zip(writer.last_timestamp)?;
            Some(TimelineLane {
                name: writer.name.clone() + &share.unwrap_or_default(),
                first,
                last,
            })
        });
        Timeline {
            title: format!(
                "{}{}: {}",
                self.topic,
                if self.compacted == Some(true) { " (compacted)" } else { "" },
                self.finding.label()
            ),
            lanes: lanes.collect(),
            evidence: match self.is_sample() {
                true => format!("in a sample of {} records: {}", self.records, self.evidence),
                false => self.evidence.clone(),
            },
            command: self.next.clone(),
        }
    }

    fn detail(&self) -> TableRow {
        let read = match self.offsets.filter(|_| !self.whole) {
            Some(offsets) => format!("{} of {offsets}", self.records),
            None => self.records.to_string(),
        };
        TableRow::Cells(vec![self.topic.clone(), read, self.evidence.clone()])
    }
}

impl ScanHint {
    fn rows(&self) -> [TableRow; 2] {
        let (first, same) = self.topics.split_first().unzip();
        let same = match same.filter(|same| !same.is_empty()) {
            Some(same) => format!(". The same holds for {}", few(same)),
            None => String::new(),
        };
        let evidence = format!(
            "shares keys with {}, but a join would miss records: {}{same}",
            few(&self.others),
            self.evidence
        );
        let cells = vec![first.cloned().unwrap_or_default(), evidence];
        [TableRow::Cells(cells), TableRow::Command(self.next.clone())]
    }
}

/// The first names, and how many there are besides.
fn few(names: &[String]) -> String {
    const FEW: usize = 3;
    let first = names.iter().take(FEW).map(String::as_str).collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(FEW) {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}

fn counted(count: usize, what: &str) -> String {
    format!("{count} {what}{}", if count == 1 { "" } else { "s" })
}
