//! The table of a key under each version of its schema.

use super::{Report, Row, TableColumn, shortened};
use crate::key::KeyVersion;

impl KeyVersion {
    /// Adds a table of the versions, if there are several.
    pub(crate) fn table(versions: &[Self], report: &mut Report) {
        if versions.len() < 2 {
            return;
        }
        let cell = |number: Option<u32>| number.map_or("-".into(), |number| number.to_string());
        let rows = versions.iter().map(|it| {
            let key = shortened(it.key.text());
            Row::Cells(vec![cell(it.version), cell(it.partition), key])
        });
        let columns = vec![
            TableColumn::number("version"),
            TableColumn::number("partition"),
            TableColumn::key(),
        ];
        report.table(columns, rows);
    }
}
