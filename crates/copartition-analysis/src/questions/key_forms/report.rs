//! The wording of `key`.

use super::{GivenKey, Keys, PlacedBytes};
use crate::answer::{AnalysisResult, CsvTable, RowSink, StandaloneRow};
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow};

impl AnalysisResult for Keys {
    fn to_report(&self, _name: &str, _most: usize) -> Report {
        let title = "Which bytes a key is, and where they go";
        let verdict = match self.keys.as_slice() {
            [one] => self.sentence(one),
            several => format!("{} keys", several.len()),
        };
        let mut report = Report::new(title.into(), verdict, Severity::Ok);
        for key in &self.keys {
            if self.keys.len() > 1 {
                report.add_heading(self.sentence(key));
            }
            if key.readings.is_some() && key.bytes.key.decoded().is_some() {
                report.add_facts([("decoded", key.bytes.key.to_text())]);
            }
            self.forms(&mut report, key);
            key.notes.iter().for_each(|note| report.add_paragraph(note));
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.keys
            .iter()
            .try_for_each(|key| rows.write_standalone(&StandaloneRow::new(&self.query, key)))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let [_, bytes] = self.query.shown.csv_columns();
        let header = [
            "text",
            "as",
            "form",
            "within",
            "value",
            bytes,
            "bytes",
            "hash",
            "placement",
            "partition",
            "written_by",
        ];
        CsvTable::new(header, self.keys.iter().flat_map(GivenKey::cells))
            .with_hex_column("text_hex")
    }
}

impl GivenKey {
    /// A row for each reading, and then for each form.
    fn cells(&self) -> impl Iterator<Item = Vec<String>> {
        let row = |form: String, within: String, value: String, by: String, key: &PlacedBytes| {
            let [_, bytes] = key.key.csv_cells();
            vec![
                self.text.clone().unwrap_or_default(),
                self.key_format.into(),
                form,
                within,
                value,
                bytes,
                key.bytes.to_string(),
                CsvTable::optional_cell(key.hash),
                CsvTable::optional_cell(key.placement),
                CsvTable::optional_cell(key.partition),
                by,
            ]
        };
        let readings = self.readings.iter().flatten().map(move |it| {
            let value = it.value.clone().unwrap_or_default();
            row(it.form.into(), it.within.join("; "), value, it.written_by.into(), &it.bytes)
        });
        let forms = self.forms.iter().map(move |it| {
            let (names, by) = (it.names.join("; "), it.written_by.join("; "));
            row(names, String::new(), String::new(), by, &it.bytes)
        });
        readings.chain(forms)
    }
}

impl Keys {
    fn sentence(&self, key: &GivenKey) -> String {
        let shown = match &key.text {
            Some(text) if !text.is_empty() => text.clone(),
            _ => key.bytes.key.to_text(),
        };
        let bytes = match key.bytes.bytes {
            1 => "1 byte".into(),
            bytes => format!("{bytes} bytes"),
        };
        let place = match (key.bytes.partition, key.bytes.placement) {
            (Some(partition), _) => format!(", on partition {partition}"),
            (None, Some(placement)) => format!(", {placement}"),
            (None, None) => String::new(),
        };
        let readings = match (&key.readings, key.ambiguous) {
            (Some(readings), _) if readings.is_empty() => "; no known serializer writes them",
            (_, Some(true)) => "; several serializers write such bytes",
            _ => "",
        };
        format!("{shown} as {} is {bytes}{place}{readings}", key.key_format)
    }

    /// The value of each reading or the bytes of each form, where they go, and who writes them.
    fn forms(&self, report: &mut Report, key: &GivenKey) {
        let place = if self.query.partitions.is_some() { "partition" } else { "hash" };
        let placed = |bytes: &PlacedBytes| match (self.query.partitions, bytes.partition) {
            (None, _) => bytes.hash.map_or_else(|| "-".into(), |hash| hash.to_string()),
            (_, Some(partition)) => partition.to_string(),
            (_, None) => CsvTable::optional_cell(bytes.placement),
        };
        let readings = key.readings.iter().flatten().map(|it| {
            let around = it.within.iter().rev().map(|form| format!(" in {form}"));
            let form = it.form.to_owned() + &around.collect::<String>();
            let value = it.value.clone().unwrap_or_else(|| "-".into());
            ([placed(&it.bytes), form, value], vec![(it.form, it.written_by)])
        });
        add_table(report, [place, "could be", "value"], readings.collect());
        let forms = key.forms.iter().map(|it| {
            let [_, bytes] = it.bytes.key.csv_cells();
            let names = it.names.iter().map(String::as_str);
            let written_by = names.zip(it.written_by.iter().copied()).collect();
            ([placed(&it.bytes), it.names.join(", "), bytes], written_by)
        });
        add_table(report, [place, "as", "bytes"], forms.collect());
    }
}

/// Cells, and who writes each form that they name.
type FormRow<'a> = ([String; 3], Vec<(&'a str, &'a str)>);

/// Adds a table whose last column names the serializers. If that is too wide, they are listed
/// below.
fn add_table(report: &mut Report, [place, form, bytes]: [&str; 3], rows: Vec<FormRow<'_>>) {
    const ROOM: usize = 44;
    if rows.is_empty() {
        return;
    }
    let widest = |column: usize| {
        let cells = rows.iter().filter_map(|(cells, _)| cells.get(column));
        cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
    };
    let has_room = widest(1) + widest(2) <= ROOM;
    let mut columns =
        vec![TableColumn::number(place), TableColumn::text(form), TableColumn::text(bytes)];
    columns.extend(has_room.then(|| TableColumn::text("written by")));
    let mut below: Vec<(String, String)> = Vec::new();
    let mut cells = Vec::new();
    for (row, written_by) in rows {
        let mut row = Vec::from(row);
        if has_room {
            let written_by: Vec<&str> = written_by.iter().map(|(_, by)| *by).collect();
            row.push(written_by.join("; "));
        } else {
            for (form, by) in written_by {
                if below.iter().all(|(known, _)| known != form) {
                    below.push((form.into(), by.into()));
                }
            }
        }
        cells.push(TableRow::Cells(row));
    }
    report.add_table(columns, cells);
    if !below.is_empty() {
        report.add_block(ReportBlock::Facts(below));
    }
}
