//! The report of a spread: the cause first, then the load of each partition.

use serde::Serialize;

use super::key_health::{KeyHealth, KeyState};
use super::record_counts::RecordTotals;
use super::result::{KeyTotals, PartitionLoad, Spread};
use super::uniformity_test::ChanceVerdict;
use super::{skew_cause, statistics};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::report::{
    Bar, BarChart, CheckItem, MAX_SHOWN_KEYS, MAX_SHOWN_PARTITIONS, Report, ReportBlock, Severity,
    TableColumn, TableRow, add_partition_chart, format_partitions, format_percent, shell_quote,
    truncate_chars,
};
use crate::status::Status;

/// A row about all partitions.
#[derive(Serialize)]
struct Total<'a> {
    #[serde(flatten)]
    records: &'a RecordTotals,
    #[serde(flatten)]
    keys: &'a KeyTotals,
}

impl AnalysisResult for Spread {
    fn status(&self) -> Status {
        self.totals.status()
    }

    fn to_report(&self, name: &str, _most: usize) -> Report {
        let records: Vec<u64> = self.per_partition.iter().map(|load| load.records).collect();
        let mut report = self.totals.report(name, &records, self.is_chance());
        if !self.is_partial {
            report.add_facts(skew_cause::find_cause(self));
        }
        add_partition_chart(&mut report, &records, self.totals.partitions.into());
        self.add_hot_keys(&mut report);
        self.suggest_next(&mut report);
        report.start_details();
        let reasons = statistics::describe_statistics(self);
        if !reasons.is_empty() {
            report.add_heading("Statistics");
            report.add_facts(reasons);
        }
        self.add_key_bars(&mut report);
        self.add_bytes_and_rates(&mut report);
        report.add_heading("Key health");
        report
            .add_block(ReportBlock::CheckItems(self.keys.key_health.iter().map(finding).collect()));
        let estimate = if self.keys.keys_exact { "" } else { " (an estimate)" };
        self.totals.add_totals(&mut report, Some(format!("{}{estimate}", self.keys.keys)));
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for load in &self.per_partition {
            rows.write_row("partition", load)?;
        }
        for key in &self.hot_keys {
            rows.write_row("hot_key", key)?;
        }
        rows.write_row("total", &Total { records: &self.totals, keys: &self.keys })
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.per_partition.iter().map(|load| {
            let PartitionLoad { partition, records, share, keys, .. } = load;
            vec![partition.to_string(), records.to_string(), share.to_string(), keys.to_string()]
        });
        CsvTable::new(["partition", "records", "share", "keys"], rows)
    }
}

/// The most characters of a key that are printed.
const MOST_CHARACTERS: usize = 48;

/// The share of an average partition's records that a hot key has at least.
const LEAST_HOT_SHARE: f64 = 0.1;

impl Spread {
    /// Whether nothing is known that makes the load uneven, except for chance.
    pub(super) fn is_chance(&self) -> bool {
        let chance = self.keys.hash_chance.as_ref().map(|chance| chance.verdict);
        !matches!(chance, Some(ChanceVerdict::Uneven | ChanceVerdict::NotByKey))
    }

    fn add_hot_keys(&self, report: &mut Report) {
        // Unless the list has all keys, it only shows keys that are really hot: they have at least
        // twice the records of the average key, and a tenth of those of the average partition.
        let is_all = self.hot_keys.len() as u64 == self.keys.keys;
        let keyed = self.totals.records - self.totals.null_key_records;
        let hot = 2.0 * keyed as f64 / self.keys.keys.max(1) as f64;
        let hot = hot.max(LEAST_HOT_SHARE * self.totals.mean);
        let hot_keys = || self.hot_keys.iter().filter(|key| is_all || key.records as f64 >= hot);
        let bars = hot_keys().map(|hot| {
            let place = match hot.lies_on.as_slice() {
                [] => "no partition".into(),
                partitions => format_partitions(partitions),
            };
            Bar {
                label: format!("{}  ({place})", truncate_chars(MOST_CHARACTERS, hot.key.to_text())),
                value: hot.records,
                note: format_percent(hot.share),
            }
        });
        let bars: Vec<Bar> = bars.take(MAX_SHOWN_KEYS).collect();
        if bars.is_empty() {
            return;
        }
        report.add_block(ReportBlock::BarChart(BarChart {
            label_heading: "hot key (partition)",
            value_heading: "records",
            note_heading: "share",
            bars,
            expected_range: None,
            mean: None,
            has_long_labels: true,
        }));
        report.add_omitted_count(hot_keys().count(), MAX_SHOWN_KEYS, "hot keys");
    }

    fn suggest_next(&self, report: &mut Report) {
        let totals = &self.totals;
        // If one partition has everything, the cause says so already.
        let is_on_one = totals.max == totals.placed_records;
        if totals.placed_records == 0 && totals.null_key_records > 0 {
            let command =
                format!("spread -P {} --unassigned sticky:100", shell_quote(totals.partitioner));
            report.add_next_step(
                "how null keys spread if a client sends batches of 100 records",
                command,
            );
        } else if totals.explicit_records == totals.records && self.keys.keys > 0 && !is_on_one {
            report.add_next_step("which partitioner wrote this topic", "identify");
        }
    }

    /// The keys of each partition, and how many are expected.
    fn add_key_bars(&self, report: &mut Report) {
        if self.keys.keys == 0 {
            return;
        }
        let keys: u64 = self.per_partition.iter().map(|load| load.keys).sum();
        let bars = self.per_partition.iter().map(|load| Bar {
            label: load.partition.to_string(),
            value: load.keys,
            note: format_percent(load.keys as f64 / keys.max(1) as f64),
        });
        let chance = self.keys.hash_chance.as_ref();
        let chance = chance.filter(|chance| chance.verdict != ChanceVerdict::NotByKey);
        report.add_heading("Keys");
        report.add_block(ReportBlock::BarChart(BarChart {
            label_heading: "partition",
            value_heading: "keys",
            note_heading: "share",
            bars: bars.collect(),
            expected_range: chance.map(|chance| (chance.fewest, chance.most)),
            mean: None,
            has_long_labels: false,
        }));
    }

    /// The bytes and the rates of each partition, if the input has them.
    fn add_bytes_and_rates(&self, report: &mut Report) {
        type Cell = fn(&PartitionLoad) -> Option<String>;
        let columns: [(&str, Cell); 3] = [
            ("bytes", |load| Some(load.bytes?.to_string())),
            ("records/s", |load| Some(format!("{:.2}", load.records_per_second?))),
            ("bytes/s", |load| Some(format!("{:.2}", load.bytes_per_second?))),
        ];
        let first = self.per_partition.first();
        let is_known = |cell: Cell| first.and_then(cell).is_some();
        let known: Vec<_> = columns.into_iter().filter(|(_, cell)| is_known(*cell)).collect();
        if known.is_empty() {
            return;
        }
        let mut loads: Vec<&PartitionLoad> = self.per_partition.iter().collect();
        let all = loads.len();
        if all > MAX_SHOWN_PARTITIONS {
            loads.sort_by_key(|load| std::cmp::Reverse((load.bytes, load.records)));
            loads.truncate(MAX_SHOWN_PARTITIONS);
        }
        let row = |load: &PartitionLoad| {
            let cells = known.iter().map(|(_, cell)| cell(load).unwrap_or_default());
            TableRow::Cells(std::iter::once(load.partition.to_string()).chain(cells).collect())
        };
        let names = known.iter().map(|(name, _)| TableColumn::number(*name));
        let columns = std::iter::once(TableColumn::number("partition")).chain(names);
        let rows = loads.iter().map(|load| row(load));
        report.add_heading("Bytes and rates");
        report.add_table(columns, rows);
        report.add_omitted_count(all, MAX_SHOWN_PARTITIONS, "partitions");
    }
}

fn finding(finding: &KeyHealth) -> CheckItem {
    CheckItem {
        subject: finding.aspect.words().into(),
        severity: match finding.state {
            KeyState::Fine => Severity::Ok,
            KeyState::Poor => Severity::Failure,
            KeyState::CannotTell => Severity::Unknown,
        },
        outcome: finding.verdict.clone(),
        advice: finding.advice.clone(),
    }
}
