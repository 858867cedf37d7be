//! The table of a key under each version of its schema.

use super::{Report, TableColumn, TableRow, truncate_for_display};
use crate::key::KeyVersion;

impl KeyVersion {
    /// Adds a table of the versions, if there are several.
    pub(crate) fn add_table(versions: &[Self], report: &mut Report) {
        if versions.len() < 2 {
            return;
        }
        let cell = |number: Option<u32>| number.map_or("-".into(), |number| number.to_string());
        let rows = versions.iter().map(|it| {
            let key = truncate_for_display(it.key.to_text());
            TableRow::Cells(vec![cell(it.version), cell(it.partition), key])
        });
        let columns = vec![
            TableColumn::number("version"),
            TableColumn::number("partition"),
            TableColumn::key(),
        ];
        report.add_table(columns, rows);
    }
}
