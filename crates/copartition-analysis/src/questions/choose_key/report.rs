//! The report of `choose-key`: the best key, then all keys in a table.

use super::redaction::is_hidden;
use super::result::{KeyChoice, KeyVerdict, PossibleKey};
use super::value_shapes::MadeFrom;
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::report::{Report, Severity, TableColumn, TableRow, format_percent, shell_quote_option};
use crate::status::Status;

/// With fewer records a key cannot be judged.
const LEAST_RECORDS: u64 = 100;
/// Names of fields that say how many records a row stands for.
const COUNTS: [&str; 3] = ["count", "records", "weight"];

impl AnalysisResult for KeyChoice {
    fn status(&self) -> Status {
        if self.keys.is_empty() || self.records < LEAST_RECORDS {
            Status::Unknown
        } else {
            Status::Passed
        }
    }

    fn to_report(&self, name: &str, most: usize) -> Report {
        let (mood, verdict) = self.verdict();
        let title = format!("A key for {name}");
        let mut report = Report::new(title, verdict, mood).with_subject(name);
        self.add_key_tables(&mut report, most, mood);
        if let Some(best) = self.keys.first().filter(|_| mood != Severity::Unknown) {
            self.add_next_steps(&mut report, best);
        }
        report.start_details();
        report.add_heading("Columns");
        let n = self.partitions;
        report.add_facts([
            ("values", "distinct keys; ~ marks an estimate".into()),
            ("heaviest", "the busiest key's share of the records".into()),
            (
                "skew",
                format!("the fullest of {n} partitions, divided by the average; placed like Java"),
            ),
            ("max partitions", "with more, the busiest key has more than an even share".into()),
            ("missing", "records without the field, or with an empty one".into()),
            ("over time", "how the values change with time, if they do".into()),
            ("splits", "the share of the entity's values that get several keys".into()),
        ]);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.keys.iter().try_for_each(|key| rows.write_row("key", key))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let header =
            ["fields", "verdict", "distinct_keys", "heaviest_share", "skew", "most_partitions"];
        let rows = self.keys.iter().map(|key| {
            vec![
                key.fields.join(","),
                key.verdict.word().into(),
                key.distinct_keys.to_string(),
                key.heaviest_share.to_string(),
                CsvTable::optional_cell(key.skew),
                key.most_partitions.to_string(),
            ]
        });
        CsvTable::new(header, rows).with_hex_column("fields_hex")
    }
}

impl KeyChoice {
    fn verdict(&self) -> (Severity, String) {
        let partitions = match self.partitions {
            1 => "1 partition".into(),
            n => format!("{n} partitions"),
        };
        let Some(best) = self.keys.first().filter(|_| self.records >= LEAST_RECORDS) else {
            let records = self.records;
            return (Severity::Unknown, format!("cannot tell: too few records ({records})"));
        };
        let key = best.fields.join(",");
        match best.verdict {
            KeyVerdict::Good if best.is_current() => {
                (Severity::Ok, format!("the current key is a good key for {partitions}"))
            }
            KeyVerdict::Good => (Severity::Ok, format!("{key} is a good key for {partitions}")),
            KeyVerdict::Fair => {
                let why = &best.sentence;
                (Severity::Notice, format!("{key} is the best key here for {partitions}: {why}"))
            }
            KeyVerdict::Poor => (Severity::Notice, format!("no good key here for {partitions}")),
        }
    }

    /// The verdicts, and below them the numbers side by side.
    fn add_key_tables(&self, report: &mut Report, most: usize, mood: Severity) {
        if self.keys.is_empty() {
            return;
        }
        let shown = || self.keys.iter().take(most);
        let verdict = |key: &PossibleKey| {
            let verdict = format!("{}: {}", key.verdict.word(), key.sentence);
            TableRow::Cells(vec![key.fields.join(","), verdict])
        };
        if mood != Severity::Unknown {
            report.add_table(["key", "verdict"].map(TableColumn::text), shown().map(verdict));
            report.add_omitted_count(
                self.keys.len() + self.left_out,
                most.min(self.keys.len()),
                "keys",
            );
            self.add_entity_note(report);
        }

        let mut columns = vec![TableColumn::text("key")];
        let numbers = ["values", "heaviest", "skew", "max partitions", "missing"];
        columns.extend(numbers.map(TableColumn::number));
        columns.push(TableColumn::text("over time"));
        columns.extend(
            self.entity.iter().map(|entity| TableColumn::number(format!("splits {entity}"))),
        );
        let numbers = |key: &PossibleKey| {
            let estimate = if key.keys_exact { "" } else { "~" };
            let mut cells = vec![
                key.fields.join(","),
                format!("{estimate}{}", key.distinct_keys),
                format_percent(key.heaviest_share),
                key.skew.map_or_else(|| "-".into(), |skew| format!("{skew:.1}")),
                key.most_partitions.to_string(),
                format_percent(key.missing_share(self.records)),
                key.made_from.map_or("-", MadeFrom::words).into(),
            ];
            let splits = || key.split_entities.map_or_else(|| "-".into(), format_percent);
            cells.extend(self.entity.is_some().then(splits));
            TableRow::Cells(cells)
        };
        report.add_table(columns, shown().map(numbers));
    }

    fn add_entity_note(&self, report: &mut Report) {
        let note = match &self.entity {
            Some(_) if !self.entity_assumed => return,
            Some(entity) => format!(
                "{entity} is assumed to be what must stay in order. If it is something else: --entity \
                 FIELD"
            ),
            None => {
                "not known. Name the field whose records must stay in order: --entity FIELD".into()
            }
        };
        report.add_facts([("entity", note)]);
    }

    fn add_next_steps(&self, report: &mut Report, best: &PossibleKey) {
        if best.verdict == KeyVerdict::Poor {
            if best.has_repeating_values() && best.most_partitions < u64::from(self.partitions) {
                let fix = "send the busiest value to a topic of its own; or add a field to the key \
                           (--key ONE,OTHER), if only records with the same two values need an order";
                report.add_facts([("fix", fix.into())]);
            }
        } else {
            let fields =
                best.fields.iter().map(|field| if is_hidden(field) { "NAME" } else { field });
            let fields =
                fields.map(|field| format!(" {}", shell_quote_option("--key-field", field)));
            let command = format!("spread{}", fields.collect::<String>());
            report.add_next_step("the load of each partition with this key", command);
        }
        let is_count = |key: &&PossibleKey| COUNTS.iter().any(|name| key.fields == [*name]);
        if let Some(count) = self.keys.iter().find(is_count).map(|key| key.fields.concat()) {
            let what = format!("if {count} is the number of records that a row stands for");
            report.add_next_step(
                what,
                format!("choose-key {}", shell_quote_option("--weight-field", &count)),
            );
        }
    }
}
