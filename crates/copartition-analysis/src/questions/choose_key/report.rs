//! Turns the result of `choose-key` into an exit status, a report and CSV.
//!
//! The report names the best key, and then shows two tables: each key's verdict, and the
//! measurements behind those verdicts.
//!
//! The **entity** is the thing whose records must stay in order, such as a customer.

use super::events::MAX_FIELDS;
use super::redaction::is_placeholder;
use super::result::{KeyChoice, KeyVerdict, PossibleKey};
use super::value_shapes::MadeFrom;
use super::verdict::format_share;
use crate::advice::JOINED_TOPICS_NOTE;
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::report::{Report, Severity, TableColumn, TableRow, format_percent, shell_quote_option};
use crate::status::Status;

/// The number of records needed to recommend a key. With fewer, the status is "cannot tell".
const MIN_RECORDS: u64 = 100;

/// Field names which suggest that a row stands for several records, and says how many.
const WEIGHT_FIELD_NAMES: [&str; 3] = ["count", "records", "weight"];

impl AnalysisResult for KeyChoice {
    fn status(&self) -> Status {
        if self.best_key().is_some() { Status::Passed } else { Status::Unknown }
    }

    fn to_report(&self, name: &str, max_rows: usize) -> Report {
        let (severity, headline) = self.headline();
        let title = format!("A key for {name}");
        let mut report = Report::new(title, headline, severity).with_subject(name);

        let best_key = self.best_key();
        if best_key.is_some() {
            self.add_verdict_table(&mut report, max_rows);
            self.add_entity_note(&mut report);
        }
        report.add_facts(self.float_id_warning().map(|warning| ("warning", warning)));
        if self.ignored_values.is_some() {
            let note = format!(
                "some fields were not compared: the events have more than {MAX_FIELDS} fields (name \
                 one with --key FIELD), or the first events lack them (put other events first)"
            );
            report.add_facts([("note", note)]);
        }
        if !self.keys.is_empty() {
            self.add_measurement_table(&mut report, max_rows);
        }
        if let Some(best_key) = best_key {
            self.add_next_step(&mut report, best_key);
            self.add_weight_field_step(&mut report);
        }

        report.start_details();
        self.add_column_legend(&mut report);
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
                key.joined_fields(),
                key.verdict.as_str().into(),
                key.distinct_keys.to_string(),
                key.busiest_key_share.to_string(),
                CsvTable::optional_cell(key.skew),
                key.max_balanced_partitions.to_string(),
            ]
        });
        CsvTable::new(header, rows).with_hex_column("fields_hex")
    }
}

impl KeyChoice {
    /// Returns a warning about the best candidate whose ids are written as floats, if there is one.
    pub fn float_id_warning(&self) -> Option<String> {
        let key = self.keys.iter().find(|key| key.has_float_ids)?.joined_fields();
        Some(format!(
            "{key} has ids such as 5000.0, and the .0 is hashed as part of the key; remove it, \
             unless the producer really sends it"
        ))
    }

    /// Returns the best key, or `None` if there is too little data to recommend one.
    fn best_key(&self) -> Option<&PossibleKey> {
        if self.records < MIN_RECORDS { None } else { self.keys.first() }
    }

    /// Returns the report's severity and its first line.
    fn headline(&self) -> (Severity, String) {
        let Some(best) = self.best_key() else {
            return (Severity::Unknown, format!("cannot tell: too few records ({})", self.records));
        };

        let key = best.joined_fields();
        let partitions = match self.partitions {
            1 => format!("1 partition with {}", self.partitioner),
            count => format!("{count} partitions with {}", self.partitioner),
        };
        match best.verdict {
            KeyVerdict::Good if best.is_current_key() => {
                (Severity::Ok, format!("the current key is a good key for {partitions}"))
            }
            KeyVerdict::Good => (Severity::Ok, format!("{key} is a good key for {partitions}")),
            KeyVerdict::Fair => {
                let reason = &best.sentence;
                (
                    Severity::Notice,
                    format!("{key} is the best candidate for {partitions} ({reason})"),
                )
            }
            KeyVerdict::Poor => {
                (Severity::Notice, format!("no candidate is a good key for {partitions}"))
            }
        }
    }

    /// Adds a table with the verdict of each key and the reason for it.
    fn add_verdict_table(&self, report: &mut Report, max_rows: usize) {
        let rows = self.keys.iter().take(max_rows).map(|key| {
            let verdict = format!("{}: {}", key.verdict.as_str(), key.sentence);
            TableRow::Cells(vec![key.joined_fields(), verdict])
        });
        report.add_table(["key", "verdict"].map(TableColumn::text), rows);

        let total_count = self.keys.len() + self.left_out;
        report.add_omitted_count(total_count, max_rows.min(self.keys.len()), "keys");
    }

    /// Adds a table with the measurements of each key.
    fn add_measurement_table(&self, report: &mut Report, max_rows: usize) {
        let mut columns = vec![TableColumn::text("key")];
        let number_headings = ["distinct", "busiest", "skew", "max partitions", "missing"];
        columns.extend(number_headings.map(TableColumn::number));
        columns.push(TableColumn::text("trend"));
        if let Some(entity) = &self.entity {
            columns.push(TableColumn::number(format!("splits {entity}")));
        }

        let rows = self.keys.iter().take(max_rows).map(|key| self.to_measurement_row(key));
        report.add_table(columns, rows);
    }

    fn to_measurement_row(&self, key: &PossibleKey) -> TableRow {
        let bound_marker = if key.keys_exact { "" } else { "at least " };
        let mut cells = vec![
            key.joined_fields(),
            format!("{}{}", key.estimate_marker(), key.distinct_keys),
            format_share(key.busiest_key_share, key.keys_exact),
            key.skew.map_or_else(|| "-".into(), |skew| format!("{skew:.1}")),
            format!("{bound_marker}{}", key.max_balanced_partitions),
            format_percent(key.missing_fraction(self.records)),
            key.time_dependence.map_or("-", MadeFrom::label).into(),
        ];
        if self.entity.is_some() {
            let splits = key.split_entities.map(|fraction| self.format_split_fraction(fraction));
            cells.push(splits.unwrap_or_else(|| "-".into()));
        }
        TableRow::Cells(cells)
    }

    /// Explains the columns of the measurement table.
    fn add_column_legend(&self, report: &mut Report) {
        let skew = format!(
            "records on the fullest of {} partitions, divided by the average (with {})",
            self.partitions, self.partitioner
        );
        report.add_heading("Columns");
        report.add_facts([
            ("distinct", "number of distinct keys; ~ marks an estimate".into()),
            ("busiest", "the busiest key's share of the records".into()),
            ("skew", skew),
            (
                "max partitions",
                "above this count, the busiest key alone has more records than the average \
                 partition"
                    .into(),
            ),
            ("missing", "records without the field, or with an empty one".into()),
            ("trend", "how the values change with time, if they do".into()),
            ("splits", "the share of entities whose records get more than one key".into()),
        ]);
    }

    /// Suggests `--entity`, unless the user has already named the entity.
    fn add_entity_note(&self, report: &mut Report) {
        let note = match &self.entity {
            Some(_) if !self.entity_assumed => return,
            Some(entity) => format!(
                "assuming that records with the same {entity} must stay in order (change this with \
                 --entity FIELD)"
            ),
            None => {
                "unknown. Use --entity FIELD to name the field whose records must stay in order"
                    .into()
            }
        };
        report.add_facts([("entity", note)]);
    }

    /// Suggests the `spread` command for a usable key. If even the best key is poor and has a value
    /// that overloads a partition, suggests how to deal with that value.
    fn add_next_step(&self, report: &mut Report, best: &PossibleKey) {
        if best.verdict != KeyVerdict::Poor {
            let mut command = String::from("spread");
            for field in &best.fields {
                let name = if is_placeholder(field) { "NAME" } else { field };
                command += &format!(" {}", shell_quote_option("--key-field", name));
            }
            report.add_next_step("see the load of each partition with this key", command);
        } else if best.has_repeating_values() && best.has_hot_value(self.partitions.into()) {
            let hint = "send the busiest value to its own topic. Or add a second field to the key \
                (--key ONE,OTHER), if order matters only among records that share both values";
            report.add_facts([("fix", format!("{hint}. {JOINED_TOPICS_NOTE}"))]);
        }
    }

    /// Suggests `--weight-field` if a field's name looks like a record count.
    fn add_weight_field_step(&self, report: &mut Report) {
        let weight_key = self
            .keys
            .iter()
            .find(|key| WEIGHT_FIELD_NAMES.iter().any(|name| key.fields == [*name]));
        if let Some(field) = weight_key.map(PossibleKey::joined_fields) {
            report.add_next_step(
                format!(
                    "if {field} is the number of records that each row represents, use it as the \
                     weight"
                ),
                format!("choose-key {}", shell_quote_option("--weight-field", &field)),
            );
        }
    }
}
