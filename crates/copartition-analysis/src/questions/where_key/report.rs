//! The wording of `where`.

use super::{ReadCommands, WhereKey};
use crate::answer::{Answer, Csv, Rows};
use crate::arguments::time_text;
use crate::key::{KeyVersion, RuleInput, Shown};
use crate::report::{Block, Mood, Report, Row, TableColumn};

impl WhereKey {
    /// Returns the names of [`cells`](Self::cells).
    pub fn cell_names(shown: &Shown) -> [&'static str; 7] {
        let [key, bytes] = shown.field_names();
        [key, bytes, "partitions", "partitioner", "hash", "placement", "partition"]
    }

    /// Returns the answer as a row of a table for programs.
    pub fn cells(&self) -> [String; 7] {
        let [key, bytes] = self.key.fields();
        [
            key,
            bytes,
            self.partitions.to_string(),
            self.partitioner.name().into(),
            Csv::cell(self.hash),
            self.placement.into(),
            Csv::cell(self.partition),
        ]
    }
}

impl Answer for WhereKey {
    /// The verdict is the partition alone, for scripts.
    fn report(&self, _name: &str, _most: usize) -> Report {
        let n = self.partitions;
        let title = format!("Partition of {} with {n} partitions", self.key.text());
        let mut report =
            Report::new(title, partition_text(self.partition, self.placement), Mood::Fine);
        KeyVersion::table(&self.versions, &mut report);
        if !self.history.is_empty() {
            let last = self.history.len() - 1;
            let rows = self.history.iter().enumerate().map(|(at, then)| {
                let until = match then.until {
                    Some(until) => time_text(until),
                    None if at == last => "now".into(),
                    None => "not known".into(),
                };
                let on = partition_text(then.partition, then.placement);
                Row::Cells(vec![then.partitions.to_string(), on, until])
            });
            let numbers = ["partitions", "partition"].map(TableColumn::number);
            report.table(numbers.into_iter().chain([TableColumn::text("until")]), rows);
        }
        for ReadCommands { kcat, console_consumer, .. } in &self.commands {
            report.put(Block::Code(format!("{kcat}\n{console_consumer}")));
        }
        report.details();
        report.facts([
            ("partitioner", self.partitioner.name().into()),
            ("hash", self.hash.map_or_else(|| "-".into(), |hash| hash.to_string())),
        ]);
        report
    }

    fn rows<R: Rows>(&self, rows: &mut R) -> Result<(), R::Error> {
        rows.whole(self)
    }

    fn csv(&self) -> Csv<'_> {
        // A row for each version, the newest first.
        let older =
            self.versions.iter().rev().skip(1).map(|KeyVersion { key, partition, .. }| {
                let input = RuleInput::of(self.partitioner, key.bytes());
                let hash = self.shown.hash(input.hash(self.partitioner));
                Self { key: key.clone(), hash, partition: *partition, ..self.clone() }.cells()
            });
        let rows = std::iter::once(self.cells()).chain(older);
        Csv::new(Self::cell_names(&self.shown), rows.map(Vec::from))
    }
}

fn partition_text(partition: Option<u32>, placement: &str) -> String {
    partition.map_or_else(|| placement.into(), |partition| partition.to_string())
}
