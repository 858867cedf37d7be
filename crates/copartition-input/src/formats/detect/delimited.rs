//! Finds the dialect and the header of a table.

use copartition_analysis::Error;

use super::candidate_format::{CandidateFormat, Candidates};
use super::named_fields;
use super::sample::RecordSample;
use crate::formats::delimited::{
    DelimitedParser, Dialect, RowSplitter, TableColumns, separator_name,
};
use crate::formats::dump_tools::{self, DumpTool};
use crate::formats::field_mapping::{FieldChoice, FieldMapping, RowKind};
use crate::formats::field_names;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::read_options::{KeyField, ReadOptions};
use crate::formats::row::{Cell, FIXED_SLOT_COUNT, KEY_SLOT, PARTITION_SLOT};

/// A row that may be the header.
pub(super) struct HeaderRow {
    dialect: Dialect,
    fields: Vec<Vec<u8>>,
    names: Vec<String>,
    /// Its line, and where the next one starts.
    line: u64,
    end: usize,
    /// The rows with text above it.
    above: usize,
    /// How many of the wanted fields it has.
    wanted: usize,
    pub(super) has_key: bool,
    /// Whether the rows after it have as many fields.
    fits_rows: bool,
    /// Whether the row above it names groups of columns.
    is_below_groups: bool,
}

/// A header is looked for in this many rows.
const MOST_ROWS: usize = 50;

impl HeaderRow {
    /// Returns the best of the first rows, with any separator; `usual` wins a tie.
    pub(super) fn find(start: &InputHead, usual: u8, fields: &ReadOptions) -> Option<Self> {
        let first = start.lines().next().unwrap_or_default();
        // Excel reads the separator from such a line.
        let named = match first.strip_prefix(b"\"").unwrap_or(first) {
            [b's' | b'S', b'e' | b'E', b'p' | b'P', b'=', separator, ..] => Some(*separator),
            _ => None,
        };
        let separators =
            named.map_or(vec![usual, b',', b';', b'\t', b'|', b' '], |named| vec![named]);
        let all = separators.into_iter().flat_map(|separator| {
            let dialect = Dialect {
                separator,
                has_quotes: true,
                has_swapped_line_endings: start.has_swapped_line_endings,
            };
            Self::rows(start, dialect, usize::from(named.is_some()), fields)
        });
        // Titles have spaces too.
        let is_plain = |it: &Self| it.wanted == 3 && it.above == 0 && it.fits_rows;
        let all = all.filter(|it| it.dialect.separator != b' ' || named.is_some() || is_plain(it));
        // Without a known name, a row of names is wider than a title.
        let rating = |it: &Self| {
            let width = it.names.iter().filter(|name| !name.is_empty()).count();
            (it.wanted, it.fits_rows, if it.wanted == 0 { width } else { 0 })
        };
        all.reduce(|best, next| if rating(&next) > rating(&best) { next } else { best })
    }

    pub(super) fn has_partition(&self) -> bool {
        self.wanted % 2 == 1
    }

    pub(super) const fn line(&self) -> u64 {
        self.line
    }

    pub(super) fn column_count(&self) -> usize {
        self.names.len()
    }

    /// A small number names a column of a table without a header, unless the header counts the columns.
    fn may_have_named_key(&self, fields: &ReadOptions) -> bool {
        let number = |name: &String| name.parse::<usize>().ok();
        let is_column = |name| number(name).is_some_and(|number| number <= self.column_count());
        let mut pairs =
            self.names.iter().zip(self.names.iter().skip(1)).filter(|(one, _)| !one.is_empty());
        let counts = pairs
            .all(|(one, next)| number(next).is_some_and(|next| next.checked_sub(1) == number(one)));
        fields
            .key_field
            .as_ref()
            .is_some_and(|key| !key.names().iter().any(is_column) || counts && self.above == 0)
    }

    /// Returns the first rows that may be a header, after the first lines.
    fn rows(
        start: &InputHead,
        dialect: Dialect,
        skipped: usize,
        fields: &ReadOptions,
    ) -> Vec<Self> {
        let (mut splitter, mut rows) = (RowSplitter::new(dialect), Vec::<Self>::new());
        let (mut end, mut line, mut widths, mut full_width) = (0, 1, Vec::new(), 0);
        while let Some(rest @ [_, ..]) =
            start.text().get(end..).filter(|_| widths.len() < MOST_ROWS)
        {
            let (length, lines, is_row) = match splitter.split(rest, start.is_entire_input) {
                Ok(Some((length, lines))) => (length, lines, true),
                Ok(None) => break,
                // A title may have quotes anywhere.
                Err(_) => (memchr::memchr(b'\n', rest).map_or(rest.len(), |end| end + 1), 1, false),
            };
            let cells = || (0..splitter.field_count()).map(|at| splitter.field(rest, at));
            end += length;
            if is_row && line > skipped as u64 && cells().any(|cell| !cell.trim_ascii().is_empty())
            {
                let row = Self::new(dialect, cells(), (line, end, widths.len()), fields);
                // A record may have the word `key` too, but it has a number or is below a row like itself.
                let is_named = row.may_have_named_key(fields) && (row.has_key || widths.is_empty());
                let is_in_table =
                    full_width == row.column_count() && row.column_count() > 1 && row.wanted < 3;
                full_width = if cells().any(<[u8]>::is_empty) || rest.starts_with(b"#") {
                    0
                } else {
                    row.column_count()
                };
                // librdkafka's messages start like `%3|`, which looks like the name of column 3.
                let is_message = matches!(rest, [b'%', b'0'..=b'7', b'|', ..]);
                if !is_message && (is_named || !is_in_table && !cells().any(ends_in_number)) {
                    rows.push(row);
                }
                widths.push(splitter.field_count());
            }
            line += lines;
        }
        for row in &mut rows {
            let mut after = widths.iter().skip(row.above + 1).take(3);
            row.fits_rows = after.all(|width| *width == row.column_count());
        }
        // Only a title or a comment stands above a header without a known name.
        let is_title = |row: &Self| row.names.iter().skip(1).all(String::is_empty);
        let is_comment = |row: &Self| row.names.first().is_some_and(|name| name.starts_with('#'));
        // The upper row of a header of two has gaps, where a group's name stands for several columns.
        if let [groups, names, ..] = rows.as_slice()
            && (groups.wanted, groups.above, names.above) == (0, 0, 1)
            && groups.names.iter().skip(1).any(String::is_empty)
            && !names.names.iter().any(String::is_empty)
            && groups.column_count() == names.column_count()
        {
            rows.remove(0);
            rows.iter_mut().take(1).for_each(|names| names.is_below_groups = true);
        }
        let titles = rows.iter().take_while(|row| is_title(row) || is_comment(row)).count();
        rows.retain(|row| {
            row.wanted > 0
                || row.above == 0
                || row.is_below_groups
                || row.above <= titles && !is_title(row)
        });
        rows
    }

    fn new<'a>(
        dialect: Dialect,
        cells: impl Iterator<Item = &'a [u8]>,
        (line, end, above): (u64, usize, usize),
        fields: &ReadOptions,
    ) -> Self {
        let cells: Vec<_> = cells.map(<[u8]>::to_vec).collect();
        let name = |cell: &Vec<u8>| String::from_utf8_lossy(cell).trim().to_string();
        let names: Vec<_> = cells.iter().map(name).collect();
        let has = |name: &String| names.contains(&field_names::resolve_explicit(&names, name));
        let has_usual = |slot| field_names::find_conventional(&names, slot) != Ok(None);
        let has_key = match &fields.key_field {
            None => has_usual(KEY_SLOT),
            Some(KeyField::AllFields) => false,
            Some(key) => key.names().iter().any(has),
        };
        let has_partition =
            fields.partition_field.as_ref().map_or_else(|| has_usual(PARTITION_SLOT), has);
        let wanted = usize::from(has_key) * 2 + usize::from(has_partition);
        Self {
            dialect,
            fields: cells,
            names,
            line,
            end,
            above,
            wanted,
            has_key,
            fits_rows: false,
            is_below_groups: false,
        }
    }

    /// Returns the readings of the table. `format` is the one that an option or the file's name has.
    pub(super) fn candidates(
        &self,
        start: &InputHead,
        fields: &ReadOptions,
        format: Option<InputFormat>,
    ) -> Candidates {
        named_fields::build_candidates(&self.names, fields, |choice| {
            self.reading(start, fields, format, choice)
        })
    }

    fn reading(
        &self,
        start: &InputHead,
        fields: &ReadOptions,
        format: Option<InputFormat>,
        choice: FieldChoice<'_>,
    ) -> Result<CandidateFormat, Error> {
        let (mut dialect, names) = (self.dialect, self.names.as_slice());
        let (source, tool) = (&start.name, DumpTool::from_table_header(names));
        // A spreadsheet that saved the tool's file again has added quotes.
        let has_quotes = || memchr::memmem::find(start.text(), b"\"{\"\"").is_some();
        dialect.has_quotes =
            tool.output_shape != dump_tools::OutputShape::UnquotedTable || has_quotes();
        let layout =
            FieldMapping::from_field_choice(source, (RowKind::Table, names), tool, fields, choice)?;
        let slots =
            slot_columns(&layout, names).map_err(|why| Error::at_line(source, self.line, why))?;
        let key_name = slots
            .iter()
            .find(|(slot, _)| *slot == KEY_SLOT)
            .and_then(|(_, at)| self.fields.get(*at));
        let is_name_padded = key_name.is_some_and(|name| name.trim_ascii() != *name);
        let shape =
            TableColumns { count: names.len(), header: self.fields.clone(), slot_columns: slots };
        let own = if dialect.separator == b'\t' { InputFormat::Tsv } else { InputFormat::Csv };
        let mut what = match dialect.separator {
            b',' => "CSV".into(),
            b'\t' => "TSV".into(),
            other => format!("a table with a {} between fields", separator_name(other)),
        };
        if !tool.name.is_empty() {
            what += &format!(" like that of {}", tool.name);
        }
        if self.above > 0 {
            what += &format!(", header in line {}", self.line);
        }
        let is_known = format == Some(own) && ["CSV", "TSV"].contains(&&*what);
        let reading = CandidateFormat::new(own, what, layout, move || {
            DelimitedParser::new(dialect, shape.clone())
        });
        let mut reading =
            CandidateFormat { is_expected: is_known, preamble_bytes: self.end, ..reading };
        reading.mapping.has_padded_keys = is_name_padded
            && !fields.exact_bytes
            && are_padded(&RecordSample::from_candidate(&reading, start));
        Ok(reading)
    }
}

/// Returns each wanted slot of a table, and its column.
pub(super) fn slot_columns(
    layout: &FieldMapping,
    names: &[String],
) -> Result<Vec<(usize, usize)>, Error> {
    let column = |(slot, name): (usize, &Option<String>)| {
        let name = name.as_ref()?;
        if layout.options.reads_all_fields() && slot >= FIXED_SLOT_COUNT {
            return Some(Ok((slot, slot - FIXED_SLOT_COUNT)));
        }
        let mut found = (0..).zip(names).filter(|(_, it)| *it == name);
        let wanted = match (found.next(), found.next()) {
            (Some((column, _)), None) => return Some(Ok((slot, column))),
            (None, _) => "a column",
            _ => "only one column",
        };
        Some(Err(Error::invalid_value(
            format_args!("header must have {wanted} {name}"),
            names.join(", "),
        )))
    };
    layout.slot_names.iter().enumerate().filter_map(column).collect()
}

/// Whether spaces are a part of the table's format: every key has one on the same side, or all have the
/// same width.
fn are_padded(sample: &RecordSample) -> bool {
    let keys: Vec<_> =
        sample.key_cells().filter_map(Cell::text).filter(|it| !it.is_empty()).collect();
    let width = |key: &[u8]| String::from_utf8_lossy(key).chars().count();
    let first = keys.first().map(|key| width(key));
    keys.iter().all(|key| key.starts_with(b" "))
        || keys.iter().all(|key| key.ends_with(b" "))
        || keys.iter().all(|key| Some(width(key)) == first)
}

/// Whether a field is like `7` or `Partition: 7`.
fn ends_in_number(field: &[u8]) -> bool {
    let last = field.rsplit(|byte| b":=".contains(byte)).next().unwrap_or_default();
    matches!(Cell::Text(last).parse_integer(), Ok(Some(_)))
}

/// Reads an input without a header that could be found: it is empty, or its first row is malformed.
pub(super) fn empty_table_candidate(
    start: &InputHead,
    separator: u8,
    fields: &ReadOptions,
) -> Result<Option<CandidateFormat>, Error> {
    let dialect = Dialect {
        separator,
        has_quotes: true,
        has_swapped_line_endings: start.has_swapped_line_endings,
    };
    let split = RowSplitter::new(dialect).split(start.text(), start.is_entire_input);
    split.map_err(|why| Error::at_line(&start.name, 1, why))?;
    if !start.text().trim_ascii().is_empty() {
        return Ok(None);
    }
    // An input without a header has no records, so that any column is right.
    let layout = FieldMapping::from_field_names(
        &start.name,
        (RowKind::Table, &["key".into()]),
        &dump_tools::UNKNOWN,
        fields,
    )?;
    let shape = TableColumns { count: 0, header: Vec::new(), slot_columns: Vec::new() };
    let container = move || DelimitedParser::new(dialect, shape.clone());
    let reading = CandidateFormat::new(InputFormat::Csv, "CSV".into(), layout, container);
    Ok(Some(CandidateFormat { is_expected: true, preamble_bytes: start.text().len(), ..reading }))
}
