//! The table that shows how one key is serialized under each version of its Schema Registry schema,
//! and which partition each serialization gets.

use super::{Report, TableColumn, TableRow, truncate_for_display};
use crate::key::KeyVersion;

impl KeyVersion {
    /// Adds a table with one row per schema version. Adds nothing if there are fewer than two.
    pub(crate) fn add_table(versions: &[Self], report: &mut Report) {
        if versions.len() < 2 {
            return;
        }
        let cell = |number: Option<u32>| number.map_or("-".into(), |number| number.to_string());
        let rows = versions.iter().map(|version| {
            let key = truncate_for_display(version.key.to_text());
            TableRow::Cells(vec![cell(version.version), cell(version.partition), key])
        });
        let columns = vec![
            TableColumn::number("version"),
            TableColumn::number("partition"),
            TableColumn::key(),
        ];
        report.add_table(columns, rows);
    }
}
