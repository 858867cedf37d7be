//! Compares several new partition counts in one table.
//!
//! The fullest partition does not fall steadily as partitions are added, because busy keys can meet
//! again. So only trying the counts shows which of them gives an even load.

use super::report::{Fact, REDUCTION_NOTICE};
use super::result::PlanTotals;
use crate::report::{
    Report, Severity, TableColumn, TableRow, format_partition_count, format_percent,
};
use crate::status::Status;

/// The result of `plan` for several new partition counts. It has only a report, and no JSON.
#[derive(Clone, Debug)]
pub struct CountComparison {
    /// The totals of the plan for each count, in the user's order. There is at least one.
    pub(super) rows: Vec<PlanTotals>,
}

impl CountComparison {
    /// Returns "cannot tell" if that is the status of any count.
    pub fn status(&self) -> Status {
        self.most_doubtful_row().map_or(Status::Unknown, PlanTotals::status)
    }

    fn most_doubtful_row(&self) -> Option<&PlanTotals> {
        self.rows.iter().find(|row| row.status() != Status::Passed).or(self.rows.first())
    }

    /// Returns whether only a sample was counted because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.rows.iter().filter_map(|row| row.counted.as_ref()).any(|counts| counts.sampled)
    }

    /// Returns the report. `name` is the name of the input, or empty if there is none.
    pub fn to_report(&self, name: &str) -> Report {
        let mut headline = self.most_doubtful_row().map(format_headline).unwrap_or_default();
        let has_reduction = self.rows.iter().any(PlanTotals::is_reduction);
        if has_reduction {
            headline += REDUCTION_NOTICE;
        }
        let severity = Severity::from_status(self.status(), has_reduction);
        let mut report = Report::new(headline.clone(), headline, severity).with_subject(name);

        self.add_table(&mut report);
        report.add_facts(self.facts());
        report
    }

    /// Adds one row for each count. A column is left out if its values are not known.
    fn add_table(&self, report: &mut Report) {
        type Share = fn(&PlanTotals) -> Option<f64>;
        let mut shares: Vec<(&str, Share)> =
            vec![("keys that move", moved_share), ("fullest partition", fullest_share)];
        shares.retain(|(_, share)| self.rows.iter().any(|row| share(row).is_some()));
        if shares.is_empty() {
            return;
        }

        let mut columns = vec![TableColumn::number("partitions")];
        columns.extend(shares.iter().map(|(heading, _)| TableColumn::number(*heading)));
        let rows = self.rows.iter().map(|row| {
            let mut cells = vec![row.to.partitions.to_string()];
            cells.extend(
                shares.iter().map(|(_, share)| share(row).map_or("-".into(), format_percent)),
            );
            TableRow::Cells(cells)
        });
        report.add_table(columns, rows);
    }

    fn facts(&self) -> Vec<Fact> {
        // The facts about the input are the same in each row, but are complete only if keys move.
        let with_moves = self.rows.iter().find(|row| moved_share(row) != Some(0.0));
        let with_rivals = self.rows.iter().find(|row| row.other_partitioners_fact().is_some());
        let Some(example) = with_rivals.or(with_moves).or(self.rows.first()) else {
            return Vec::new();
        };

        let mut facts = Vec::new();
        let remarks = example.load_remarks();
        if fullest_share(example).is_some() && !remarks.is_empty() {
            facts.push(("load", remarks.join(". ")));
        }
        facts.extend(example.input_facts());

        // A count below the current one has another warning than a count above it.
        let suffix = ". To see the steps, pass one count and --details";
        for caution in self.rows.iter().filter_map(|row| row.caution_fact(suffix)) {
            if !facts.contains(&caution) {
                facts.push(caution);
            }
        }
        facts
    }
}

/// Describes the topic before the change, or says why the keys that move could not be counted.
fn format_headline(totals: &PlanTotals) -> String {
    let current_count = format_partition_count(totals.from.partitions);
    let Some(counts) = &totals.counted else {
        return format!("the share of all keys that is expected to move from {current_count}");
    };
    if counts.keys == 0 {
        return "cannot tell which keys move, because the input has none".into();
    }
    if counts.is_unexplained {
        return totals.sentence.clone();
    }

    let noun = if counts.keys == 1 { "key" } else { "keys" };
    let sample_note = if counts.sampled { " in a sample" } else { "" };
    let label = counts.label_for(totals.from.partitioner);
    let mut headline = format!("{label}{} {noun}{sample_note} on {current_count}", counts.keys);
    if let Some(share) = counts.fullest_share_before {
        headline += &format!("; the fullest gets {} of the records now", format_percent(share));
    }
    headline
}

/// Returns the share of the input's keys that moves, or without an input that of all possible keys.
fn moved_share(totals: &PlanTotals) -> Option<f64> {
    let Some(counts) = &totals.counted else { return Some(totals.expected_share) };
    counts.has_moves().then(|| counts.moved_keys as f64 / counts.keys as f64)
}

fn fullest_share(totals: &PlanTotals) -> Option<f64> {
    totals.counted.as_ref()?.fullest_share_after
}
