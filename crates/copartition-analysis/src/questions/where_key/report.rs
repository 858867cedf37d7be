//! The wording of `where`.

use super::{ReadCommands, WhereKey};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::arguments::format_timestamp;
use crate::key::{KeyDisplay, KeyVersion, RuleInput};
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow};

impl WhereKey {
    /// Returns the names of [`csv_cells`](Self::csv_cells).
    pub fn csv_columns(shown: &KeyDisplay) -> [&'static str; 7] {
        let [key, bytes] = shown.csv_columns();
        [key, bytes, "partitions", "partitioner", "hash", "placement", "partition"]
    }

    /// Returns the answer as a row of a table for programs.
    pub fn csv_cells(&self) -> [String; 7] {
        let [key, bytes] = self.key.csv_cells();
        [
            key,
            bytes,
            self.partitions.to_string(),
            self.partitioner.name().into(),
            CsvTable::optional_cell(self.hash),
            self.placement.into(),
            CsvTable::optional_cell(self.partition),
        ]
    }
}

impl AnalysisResult for WhereKey {
    /// The verdict is the partition alone, for scripts.
    fn to_report(&self, _name: &str, _most: usize) -> Report {
        let n = self.partitions;
        let title = format!("Partition of {} with {n} partitions", self.key.to_text());
        let mut report =
            Report::new(title, partition_text(self.partition, self.placement), Severity::Ok);
        KeyVersion::add_table(&self.versions, &mut report);
        if !self.history.is_empty() {
            let last = self.history.len() - 1;
            let rows = self.history.iter().enumerate().map(|(at, then)| {
                let until = match then.until {
                    Some(until) => format_timestamp(until),
                    None if at == last => "now".into(),
                    None => "not known".into(),
                };
                let on = partition_text(then.partition, then.placement);
                TableRow::Cells(vec![then.partitions.to_string(), on, until])
            });
            let numbers = ["partitions", "partition"].map(TableColumn::number);
            report.add_table(numbers.into_iter().chain([TableColumn::text("until")]), rows);
        }
        for ReadCommands { kcat, console_consumer, .. } in &self.commands {
            report.add_block(ReportBlock::Code(format!("{kcat}\n{console_consumer}")));
        }
        report.start_details();
        report.add_facts([
            ("partitioner", self.partitioner.name().into()),
            ("hash", self.hash.map_or_else(|| "-".into(), |hash| hash.to_string())),
        ]);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        rows.write_standalone(self)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        // A row for each version, the newest first.
        let older =
            self.versions.iter().rev().skip(1).map(|KeyVersion { key, partition, .. }| {
                let input = RuleInput::from_key(self.partitioner, key.bytes());
                let hash = self.shown.visible_hash(input.hash(self.partitioner));
                Self { key: key.clone(), hash, partition: *partition, ..self.clone() }.csv_cells()
            });
        let rows = std::iter::once(self.csv_cells()).chain(older);
        CsvTable::new(Self::csv_columns(&self.shown), rows.map(Vec::from))
    }
}

fn partition_text(partition: Option<u32>, placement: &str) -> String {
    partition.map_or_else(|| placement.into(), |partition| partition.to_string())
}
