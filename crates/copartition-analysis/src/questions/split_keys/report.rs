//! The wording of `split-keys`.

use super::{KeyPlace, SplitKey, SplitKeys, SplitTotals};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::health::{CheckCommand, FindingKind};
use crate::report::{
    MAX_SHOWN_KEYS, Report, Severity, TableColumn, TableRow, add_partition_chart, format_key_count,
    format_optional_number, format_time, truncate_for_display,
};
use crate::status::Status;

/// A key may be on every partition of many.
const MOST_PLACES: usize = 12;

impl AnalysisResult for SplitKeys {
    fn status(&self) -> Status {
        self.health.status(CheckCommand::SplitKeys)
    }

    fn to_report(&self, name: &str, most: usize) -> Report {
        let SplitTotals { records, keys, split_keys, undead_keys, sampled, .. } = self.totals;
        let misplaced = self.totals.misplaced_records;
        let of_sample = if sampled { " of a sample" } else { "" };
        let of_keys = format!("{keys} {}{of_sample}", if keys == 1 { "key" } else { "keys" });
        let verdict = match (keys, split_keys) {
            (0, _) if records == 0 => "cannot tell: there are no records".into(),
            _ if misplaced == Some(0) => {
                format!("each key of {records} records is on one partition")
            }
            (0, _) if sampled => "cannot tell: the sample has no keys".into(),
            (0, _) => "cannot tell: no record has a key".into(),
            (_, 0) if sampled => {
                "cannot tell: none of the keys in the sample is on more than one partition".into()
            }
            (_, 0) => format!("each of {of_keys} is on one partition"),
            (_, 1) => format!("1 of {of_keys} is on more than one partition"),
            _ => format!("{split_keys} of {of_keys} are on more than one partition"),
        };
        let mood = Severity::from_status(self.status(), split_keys > 0);
        let title = format!("Keys of {name} on more than one partition");
        let mut verdict = verdict + &self.health.key_forms.headline_suffix();
        if self.totals.undecided_keys > 0 {
            verdict += "; distinct timestamps would decide whether a delete missed the value of ";
            verdict += &format_key_count(self.totals.undecided_keys);
        }
        let mut report = Report::new(title, verdict, mood).with_subject(name);
        report.add_facts(self.health.key_forms.to_facts());
        if let (0, Some(misplaced @ 1..)) = (split_keys, misplaced) {
            let why = format!("{misplaced} of {records} records; their keys may be split");
            report.add_facts([("misplaced", why)]);
            report.add_next_step("who wrote them, and which setting fixes it", "identify");
        }
        if split_keys > 0 && self.health.has_finding(FindingKind::DeadLetters) {
            let why = "a dead-letter topic keeps the partitions of its sources: check those";
            report.add_facts([("why", why.into())]);
        } else if split_keys == 1 && self.health.has_finding(FindingKind::SplitEmptyKey) {
            let why = "only the empty key is split: some clients, such as librdkafka, spread it like a \
                       null key. That is fine unless its records need an order";
            report.add_facts([("why", why.into())]);
        }
        report.add_facts(self.notices.iter().cloned());
        self.keys(&mut report, most);
        self.advice.add_to_report(&self.health, "split-keys", &mut report);
        if self.health.has_finding(FindingKind::SplitKeys) {
            report.add_next_step("who wrote them, and when", "identify");
            report.add_next_step("if the topic is joined with another one", "compare OTHER");
        }
        report.start_details();
        report.add_heading("Records");
        add_partition_chart(&mut report, &self.per_partition, self.totals.partitions.into());
        report.add_heading("Totals");
        let sample = if sampled { " (a sample, each key with all its records)" } else { "" };
        report.add_facts([
            ("records", records.to_string()),
            ("partitions", self.totals.partitions.to_string()),
            ("keys", format!("{keys}{sample}")),
            ("split keys", split_keys.to_string()),
            ("deleted on one partition only", undead_keys.to_string()),
            ("no key", format!("{} records", self.totals.null_key_records)),
        ]);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for key in &self.split {
            rows.write_row("split_key", key)?;
        }
        rows.write_row("total", &self.totals)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let places = self.split.iter().flat_map(|key| {
            key.lies_on.iter().map(move |on| {
                let [shown, bytes] = key.key.csv_cells();
                vec![
                    shown,
                    bytes,
                    key.undead.to_string(),
                    on.partition.to_string(),
                    on.records.to_string(),
                    CsvTable::optional_cell(on.last_offset),
                    CsvTable::optional_cell(on.last_timestamp),
                    CsvTable::optional_cell(on.last_is_tombstone),
                ]
            })
        });
        let [key, bytes] = self.shown.csv_columns();
        let names = [
            "undead",
            "partition",
            "records",
            "last_offset",
            "last_timestamp",
            "last_is_tombstone",
        ];
        CsvTable::new([key, bytes].into_iter().chain(names), places)
    }
}

impl SplitKeys {
    /// Each key with its last record on each partition; keys with an ineffective delete come first.
    fn keys(&self, report: &mut Report, most: usize) {
        let mut keys: Vec<&SplitKey> = self.split.iter().collect();
        keys.sort_by_key(|key| !key.undead);
        let most = most.min(MAX_SHOWN_KEYS);
        let mut rows = Vec::new();
        for key in keys.iter().take(most) {
            rows.push(TableRow::KeyHeading(truncate_for_display(key.key.to_text())));
            rows.extend(key.lies_on.iter().take(MOST_PLACES).map(|on| cells(key, on)));
            match key.lies_on.len().checked_sub(MOST_PLACES) {
                None | Some(0) => {}
                Some(more) => rows.push(TableRow::Cells(vec![format!("and {more} more")])),
            }
        }
        if rows.is_empty() {
            return;
        }
        report.add_table(
            [
                TableColumn::number("partition"),
                TableColumn::number("records"),
                TableColumn::number("last offset"),
                TableColumn::text("last record"),
            ],
            rows,
        );
        report.add_omitted_count(keys.len(), most, "keys");
    }
}

fn cells(key: &SplitKey, on: &KeyPlace) -> TableRow {
    let state = match on.last_is_tombstone {
        Some(true) => ", deleted here",
        Some(false) if key.undead => ", not deleted here",
        _ => "",
    };
    TableRow::Cells(vec![
        on.partition.to_string(),
        on.records.to_string(),
        format_optional_number(on.last_offset),
        format_time(on.last_timestamp) + state,
    ])
}
