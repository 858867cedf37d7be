//! Renders a [`Spread`] as a report, as rows and as CSV.
//!
//! The report starts with the cause of any skew, then charts the partitions and the hot keys. Its
//! details have the statistics, the key health checklist and the totals.
//!
//! In the totals, `placed_records` are the records that are counted on a partition, and
//! `explicit_records` are those whose partition came from the input instead of being computed.
//! `self.keys` holds the statistics about keys, and `self.keys.keys` counts the distinct keys.

use std::cmp::Reverse;
use std::iter::once;

use serde::Serialize;

use super::key_health::{KeyHealth, KeyState};
use super::record_counts::{RecordTotals, fraction};
use super::result::{HotKey, KeyTotals, PartitionLoad, Spread};
use super::uniformity_test::ChanceVerdict;
use super::{skew_cause, statistics};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::report::{
    Bar, BarChart, CheckItem, MAX_SHOWN_KEYS, MAX_SHOWN_PARTITIONS, Report, ReportBlock, Severity,
    TableColumn, TableRow, add_busiest_partitions, add_partition_chart, format_partitions,
    format_percent, shell_quote, truncate_chars,
};
use crate::status::Status;

/// The length to which a hot key is truncated in the chart.
const MAX_KEY_LABEL_CHARS: usize = 48;

/// To be charted as hot, a key needs this many times the records of the average key. Lowering it
/// charts more ordinary keys.
const MIN_HOT_RATIO_TO_MEAN_KEY: f64 = 2.0;

/// To be charted as hot, a key also needs this fraction of the records of the average partition.
/// Lowering it charts keys that matter less to a partition's load.
const MIN_HOT_FRACTION_OF_MEAN_PARTITION: f64 = 0.1;

/// The last row of the row-based output, with the totals over all partitions.
#[derive(Serialize)]
struct TotalRow<'a> {
    #[serde(flatten)]
    records: &'a RecordTotals,
    #[serde(flatten)]
    keys: &'a KeyTotals,
}

impl AnalysisResult for Spread {
    fn status(&self) -> Status {
        self.totals.status()
    }

    fn to_report(&self, name: &str, _max_rows: usize) -> Report {
        let records: Vec<u64> = self.per_partition.iter().map(|load| load.records).collect();
        let mut report = self.totals.start_report(name, &records, self.may_skew_be_chance());
        if !self.is_partial {
            report.add_facts(skew_cause::explain_skew(self));
        }
        add_load_chart(&mut report, &records, self.totals.partitions.into());
        self.add_hot_key_chart(&mut report);
        self.add_next_step(&mut report);

        report.start_details();
        let statistics = statistics::describe_statistics(self);
        if !statistics.is_empty() {
            report.add_heading("Statistics");
            report.add_facts(statistics);
        }
        self.add_key_count_chart(&mut report);
        self.add_bytes_and_rates(&mut report);

        let checks = self.keys.key_health.iter().map(to_check_item).collect();
        report.add_heading("Key health");
        report.add_block(ReportBlock::CheckItems(checks));

        let estimate_note = self.estimate_note();
        self.totals.add_totals(&mut report, Some(format!("{}{estimate_note}", self.keys.keys)));
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for load in &self.per_partition {
            rows.write_row("partition", load)?;
        }
        for key in &self.hot_keys {
            rows.write_row("hot_key", key)?;
        }
        rows.write_row("total", &TotalRow { records: &self.totals, keys: &self.keys })
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.per_partition.iter().map(|load| {
            let PartitionLoad { partition, records, share, keys, .. } = load;
            vec![partition.to_string(), records.to_string(), share.to_string(), keys.to_string()]
        });
        CsvTable::new(["partition", "records", "share", "keys"], rows)
    }
}

/// Adds the records per partition. If all bars would push a problem off the screen, a terminal
/// prints only the longest.
fn add_load_chart(report: &mut Report, records: &[u64], partition_count: u64) {
    const MAX_UNABRIDGED_BARS: usize = 12;
    const ABRIDGED_BARS: usize = 6;

    let add_all = |report: &mut Report| add_partition_chart(report, records, partition_count);
    let has_problem = matches!(report.severity(), Severity::Notice | Severity::Failure);
    if !has_problem || records.len() <= MAX_UNABRIDGED_BARS {
        return add_all(report);
    }
    let add_busiest = |report: &mut Report| {
        add_busiest_partitions(report, records, partition_count, ABRIDGED_BARS);
        report.add_paragraph(format!(
            "These are the busiest of {partition_count} partitions. Add --details to see all."
        ));
    };
    report.add_abridged(add_busiest, add_all);
}

impl Spread {
    /// Returns the listed keys that are worth charting: those that stand out from the others, or
    /// all of them if the list has every key of the topic.
    fn keys_to_chart(&self) -> Vec<&HotKey> {
        let is_every_key_listed = self.hot_keys.len() as u64 == self.keys.keys;
        let keyed_records = self.totals.keyed_records() as f64;
        let min_records = f64::max(
            MIN_HOT_RATIO_TO_MEAN_KEY * keyed_records / self.keys.keys.max(1) as f64,
            MIN_HOT_FRACTION_OF_MEAN_PARTITION * self.totals.mean,
        );
        self.hot_keys
            .iter()
            .filter(|key| is_every_key_listed || key.records as f64 >= min_records)
            .collect()
    }

    fn add_hot_key_chart(&self, report: &mut Report) {
        let hot_keys = self.keys_to_chart();
        if hot_keys.is_empty() {
            return;
        }

        let are_counts_exact = hot_keys.iter().all(|key| key.records == key.records_at_most);
        let bars = hot_keys.iter().copied().take(MAX_SHOWN_KEYS).map(to_hot_key_bar).collect();
        report.add_block(ReportBlock::BarChart(BarChart {
            label_heading: "hot key (partition)",
            value_heading: if are_counts_exact { "records" } else { "min. records" },
            note_heading: "share",
            bars,
            expected_range: None,
            mean: None,
            has_long_labels: true,
        }));
        report.add_omitted_count(hot_keys.len(), MAX_SHOWN_KEYS, "hot keys");
    }

    /// Suggests the commands to run next that would add information.
    fn add_next_step(&self, report: &mut Report) {
        let totals = &self.totals;
        let is_skewed = report.severity() == Severity::Notice && !self.is_partial;
        if is_skewed && skew_cause::depends_on_partition_count(self) {
            let mut command = format!("plan --to {}", 2 * totals.partitions);
            // If the records have partitions, `plan` detects the partitioner that chose them.
            if totals.is_partitioner_named && totals.explicit_records == 0 {
                command += &format!(" -P {}", shell_quote(totals.partitioner));
            }
            report.add_next_step("see whether more partitions help", command);
        }

        let are_all_explicit = totals.explicit_records == totals.records;
        if totals.placed_records == 0 && totals.null_key_records > 0 {
            let command =
                format!("spread -P {} --unassigned sticky:100", shell_quote(totals.partitioner));
            report.add_next_step(
                "simulate how null keys spread if a client sends batches of 100 records",
                command,
            );
        } else if are_all_explicit && self.keys.keys > 0 && totals.partitions > 1 {
            report.add_next_step("find out which partitioners wrote this topic", "identify");
        }
    }

    /// Charts the distinct keys of each partition, with the range that chance would give.
    fn add_key_count_chart(&self, report: &mut Report) {
        if self.keys.keys == 0 {
            return;
        }

        let total_keys: u64 = self.per_partition.iter().map(|load| load.keys).sum();
        let bars = self.per_partition.iter().map(|load| Bar {
            label: load.partition.to_string(),
            value: load.keys,
            note: format_percent(fraction(load.keys, total_keys)),
        });
        // The expected range means nothing if the key does not decide the partition (`NotByKey`).
        let expected_range = match &self.keys.uniformity_test {
            Some(test) if test.verdict != ChanceVerdict::NotByKey => {
                Some((test.min_expected_keys, test.max_expected_keys))
            }
            _ => None,
        };

        report.add_heading(if self.keys.keys_exact { "Keys" } else { "Keys (estimates)" });
        report.add_block(ReportBlock::BarChart(BarChart {
            label_heading: "partition",
            value_heading: "keys",
            note_heading: "share",
            bars: bars.collect(),
            expected_range,
            mean: None,
            has_long_labels: false,
        }));
    }

    /// Adds a table with the bytes and the rates of each partition, if the input has value sizes or
    /// timestamps. Of a topic with many partitions, only the largest ones are listed.
    fn add_bytes_and_rates(&self, report: &mut Report) {
        type FormatCell = fn(&PartitionLoad) -> Option<String>;
        let mut columns: Vec<(&str, FormatCell)> = vec![
            ("bytes", |load| Some(load.bytes?.to_string())),
            ("records/s", |load| Some(format!("{:.2}", load.records_per_second?))),
            ("bytes/s", |load| Some(format!("{:.2}", load.bytes_per_second?))),
        ];
        // A column has a value either for every partition or for none.
        let first_load = self.per_partition.first();
        columns.retain(|&(_, format_cell)| first_load.and_then(format_cell).is_some());
        if columns.is_empty() {
            return;
        }

        let mut loads: Vec<&PartitionLoad> = self.per_partition.iter().collect();
        if loads.len() > MAX_SHOWN_PARTITIONS {
            loads.sort_by_key(|load| Reverse((load.bytes, load.records)));
            loads.truncate(MAX_SHOWN_PARTITIONS);
        }

        let headings = once("partition").chain(columns.iter().map(|&(heading, _)| heading));
        let rows = loads.into_iter().map(|load| {
            let cells =
                columns.iter().map(|(_, format_cell)| format_cell(load).unwrap_or_default());
            TableRow::Cells(once(load.partition.to_string()).chain(cells).collect())
        });
        report.add_heading("Bytes and rates");
        report.add_table(headings.map(TableColumn::number), rows);
        report.add_omitted_count(self.per_partition.len(), MAX_SHOWN_PARTITIONS, "partitions");
    }
}

fn to_hot_key_bar(hot_key: &HotKey) -> Bar {
    let key = truncate_chars(MAX_KEY_LABEL_CHARS, hot_key.key.to_text());
    let partitions = match hot_key.locations.as_slice() {
        [] => "no partition".into(),
        partitions => format_partitions(partitions),
    };
    Bar {
        label: format!("{key}  ({partitions})"),
        value: hot_key.records,
        note: format_percent(hot_key.share),
    }
}

fn to_check_item(health: &KeyHealth) -> CheckItem {
    CheckItem {
        subject: health.aspect.label().into(),
        severity: match health.state {
            KeyState::Fine => Severity::Ok,
            KeyState::Poor => Severity::Failure,
            KeyState::CannotTell => Severity::Unknown,
        },
        outcome: health.verdict.clone(),
        advice: health.advice.clone(),
    }
}
