//! Splits lines without a header into columns, and tells what each column looks like.

use std::collections::{HashMap, HashSet};

use crate::formats::column_alignment::{ColumnAlignment, split_words};
use crate::formats::delimited::{Dialect, RowSplitter};
use crate::formats::dump_tools::is_tool_message;
use crate::formats::input_head::InputHead;
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::Cell;

/// The first rows, split at one separator.
pub(super) struct ColumnSplit {
    pub(super) separator: String,
    /// How a table has these columns; `None` unless the separator is one character.
    pub(super) dialect: Option<Dialect>,
    /// Where the columns are, if any number of spaces keeps them apart.
    pub(super) alignment: Option<ColumnAlignment>,
    /// As many as the shortest row has. The value, which is mostly last, may have separators.
    pub(super) column_count: usize,
    pub(super) rows: Vec<Vec<Vec<u8>>>,
}

const MOST_ROWS: usize = 300;
const MOST_COLUMNS: usize = 10;

/// The separators of one character, the likeliest first.
const SEPARATORS: &str = "\t,;|# :=~";

/// What a longer separator is made of, such as `, ` or ` -> `. It is looked for in the first line.
const SEPARATOR_PARTS: &[u8] = b"\t,;|# :=~->";
const MOST_LONG_SEPARATORS: usize = 4;
const LONGEST_LINE: usize = 2000;

/// A column must go upwards this many times before it counts as offsets. Fewer steps may be chance.
const STEPS_OF_OFFSETS: usize = 8;

/// A greater number is no partition, unless the topic has as many.
pub(super) const MAX_PLAUSIBLE_PARTITIONS: u64 = 1 << 12;

/// The console consumer's labels of columns, and their letters in a line format.
const LABELS: [(&str, &str); 4] =
    [("Partition:", "%p"), ("Offset:", "%o"), ("CreateTime:", "%T"), ("LogAppendTime:", "%T")];

/// Splits the first lines at each separator that they have.
pub(super) fn find_splits(start: &InputHead) -> Vec<ColumnSplit> {
    let first = records(start).next().unwrap_or_default();
    let runs = first.get(..LONGEST_LINE).unwrap_or(first).split(|it| !SEPARATOR_PARTS.contains(it));
    let mut separators = Vec::new();
    let is_separator = |run: &&[u8]| run.len() > 1 && run.iter().any(|it| *it != b' ');
    for run in runs.filter(is_separator).map(String::from_utf8_lossy) {
        if separators.len() < MOST_LONG_SEPARATORS && !separators.contains(&run) {
            separators.push(run);
        }
    }
    // Too many keys have a hyphen, unless a label shows that it is the console consumer's separator.
    let after_label = LABELS.iter().find_map(|(label, _)| first.strip_prefix(label.as_bytes()));
    let is_labelled =
        after_label.and_then(|it| it.iter().find(|it| !it.is_ascii_digit())) == Some(&b'-');
    let short = is_labelled.then_some('-').into_iter().chain(SEPARATORS.chars());
    let separators = separators.into_iter().chain(short.map(|it| it.to_string().into()));
    separators.filter_map(|it| ColumnSplit::new(start, &it)).chain(aligned(start)).collect()
}

/// Splits lines that are padded with spaces: at the places that are blank in all, and into words.
fn aligned(start: &InputHead) -> Vec<ColumnSplit> {
    if !records(start).any(|line| memchr::memmem::find(line, b"  ").is_some()) {
        return Vec::new();
    }
    let by_place =
        ColumnSplit::aligned(start, ColumnAlignment::from_rows(records(start), MOST_COLUMNS));
    // After an empty cell, each word would be in the wrong column.
    let is_full = by_place.as_ref().is_none_or(|it| !it.rows.iter().flatten().any(Vec::is_empty));
    let count =
        records(start).map(|line| split_words(line, MOST_COLUMNS).len()).min().filter(|_| is_full);
    let by_words = count
        .and_then(|count| ColumnSplit::aligned(start, ColumnAlignment::from_word_count(count)));
    by_place.into_iter().chain(by_words).collect()
}

/// Returns the splits whose columns can be named by their numbers, the likeliest first.
pub(super) fn numbered_splits(all: &[ColumnSplit]) -> impl Iterator<Item = &ColumnSplit> {
    let is_padded = |it: &ColumnSplit| {
        it.separator == " "
            && it
                .rows
                .iter()
                .all(|row| row.iter().any(|cell| cell.is_empty() || cell.trim_ascii() != cell))
    };
    let is_aligned = all.iter().any(is_padded) && !all.iter().any(ColumnSplit::is_tab_separated);
    let aligned = all.iter().filter(move |it| is_aligned && it.alignment.is_some());
    aligned.chain(all.iter().filter(|it| it.dialect.is_some()))
}

fn records(start: &InputHead) -> impl Iterator<Item = &[u8]> + Clone {
    let is_record =
        |line: &&[u8]| !line.is_empty() && !line.starts_with(b"#") && !is_tool_message(line);
    start.lines().filter(is_record).take(MOST_ROWS)
}

impl ColumnSplit {
    fn new(start: &InputHead, separator: &str) -> Option<Self> {
        let (lines, bytes) = (records(start), separator.as_bytes());
        memchr::memmem::find(lines.clone().next()?, bytes)?;
        let (dialect, mut rows) = match bytes {
            [byte] => split_table(start, *byte).map(|(dialect, rows)| (Some(dialect), rows))?,
            _ => (None, lines.map(|line| split_line(line, bytes)).collect()),
        };
        // A last line that was cut must not decide how many columns there are.
        let is_cut = start.is_entire_input && !start.text().ends_with(b"\n");
        if let [first, .., before, last] = rows.as_slice()
            && is_cut
            && last.len() < first.len().min(before.len())
        {
            rows.pop();
        }
        let lines = rows.len();
        // A few other lines are errors later, each with its number.
        rows.first().filter(|first| first.len() > 1)?;
        rows.retain(|row| row.len() > 1);
        let count = rows.iter().map(Vec::len).min().filter(|_| 2 * rows.len() >= lines)?;
        if count == 2 && dialect.is_none_or(|dialect| !dialect.has_quotes) {
            // The key is the rest of the line.
            let is_last = rows
                .iter()
                .all(|row| row.last().is_some_and(|it| parse_integer_cell(it).is_some()));
            for row in &mut rows {
                let (left, right) = row.split_at(if is_last { row.len() - 1 } else { 1 });
                *row = vec![left.join(bytes), right.join(bytes)];
            }
        }
        Some(Self {
            separator: separator.into(),
            dialect,
            alignment: None,
            column_count: count,
            rows,
        })
    }

    fn aligned(start: &InputHead, alignment: ColumnAlignment) -> Option<Self> {
        let count = Some(alignment.column_count()).filter(|count| *count > 1)?;
        let rows = records(start).filter_map(|line| alignment.split_row(line));
        let rows = rows.map(|row| row.into_iter().map(<[u8]>::to_vec).collect()).collect();
        Some(Self {
            separator: String::new(),
            dialect: None,
            alignment: Some(alignment),
            column_count: count,
            rows,
        })
    }

    pub(super) fn is_tab_separated(&self) -> bool {
        self.separator == "\t"
    }

    /// Whether a column counts upwards beside a column of partitions and one of keys. A key of several
    /// parts is not like that.
    pub(super) fn has_offset_column(&self, fields: &ReadOptions) -> bool {
        let distinct = |at| self.column(at).collect::<HashSet<_>>().len();
        let least_steps = if self.separator.trim().is_empty() { 0 } else { STEPS_OF_OFFSETS };
        let has_offsets = |partition| {
            let others = || self.column_indexes().filter(move |at| *at != partition);
            self.rows.len() >= distinct(partition) + least_steps
                && others().any(|at| self.is_increasing(at, partition))
                && others().filter(|at| distinct(*at) > 1).count() > 1
        };
        self.rows.len() > 2 && self.partition_columns(fields).into_iter().any(has_offsets)
    }

    pub(super) fn is_ragged(&self) -> bool {
        self.rows.iter().any(|row| row.len() > self.column_count)
    }

    pub(super) fn column(&self, at: usize) -> impl Iterator<Item = &[u8]> {
        self.rows.iter().filter_map(move |row| row.get(at).map(Vec::as_slice))
    }

    pub(super) fn column_indexes(&self) -> std::ops::Range<usize> {
        0..self.column_count.min(MOST_COLUMNS)
    }

    /// Returns the label that each cell of a column starts with, and its letter.
    pub(super) fn column_label(&self, at: usize) -> Option<(&'static str, &'static str)> {
        let is_number = |text: &[u8]| text == b"-1" || parse_integer_cell(text).is_some();
        let has = |label: &str| {
            self.column(at).all(|it| it.strip_prefix(label.as_bytes()).is_some_and(is_number))
        };
        LABELS.into_iter().find(|(label, _)| has(label))
    }

    /// The columns that could be partitions.
    pub(super) fn partition_columns(&self, fields: &ReadOptions) -> Vec<usize> {
        if let Some(name) = &fields.partition_field {
            return self.column_indexes().filter(|at| (at + 1).to_string() == *name).collect();
        }
        if let Some(at) = self
            .column_indexes()
            .find(|at| self.column_label(*at).is_some_and(|(_, it)| it == "%p"))
        {
            return vec![at];
        }
        let below = |most: u64| -> Vec<usize> {
            let fits = |at: &usize| {
                self.column(*at).all(|it| parse_integer_cell(it).is_some_and(|it| it < most))
            };
            self.column_indexes().filter(fits).collect()
        };
        let fitting = below(
            fields.partition_count.map_or(MAX_PLAUSIBLE_PARTITIONS, |count| count.get().into()),
        );
        // If the count is too small, the error about a record shows that.
        if fitting.is_empty() && fields.purpose == ReadPurpose::KeysAndPartitions {
            below(MAX_PLAUSIBLE_PARTITIONS)
        } else {
            fitting
        }
    }

    /// Whether a column counts upwards in each partition, as offsets and times do.
    pub(super) fn is_increasing(&self, at: usize, partition: usize) -> bool {
        let mut last = HashMap::new();
        self.column(at).zip(self.column(partition)).all(|(cell, partition)| {
            let is_time = |it: u64| it >= 1_000_000_000_000 && cell.len() == 13;
            parse_integer_cell(cell)
                .is_some_and(|it| last.insert(partition, it) < Some(it) || is_time(it))
        })
    }
}

/// Splits the first lines as the rows of a table, with quotes if they have valid ones.
fn split_table(start: &InputHead, separator: u8) -> Option<(Dialect, Vec<Vec<Vec<u8>>>)> {
    let lines = records(start);
    // kcat never quotes, and a key that is JSON may start with a quote.
    let has_quote = |line: &[u8]| line.split(|it| *it == separator).any(|it| it.starts_with(b"\""));
    let has_quotes = b",;".contains(&separator) && lines.clone().any(has_quote);
    let split = |has_quotes| {
        let dialect = Dialect {
            separator,
            has_quotes,
            has_swapped_line_endings: start.has_swapped_line_endings,
        };
        let mut splitter = RowSplitter::new(dialect);
        let row = |line: &[u8]| {
            splitter.split(line, true).ok()?;
            let fields = (0..splitter.field_count()).map(|at| splitter.field(line, at).to_vec());
            Some(fields.collect::<Vec<_>>())
        };
        Some((dialect, lines.clone().map(row).collect::<Option<Vec<_>>>()?))
    };
    split(has_quotes).or_else(|| split(false))
}

/// Splits a line into its first columns, and the rest.
fn split_line(mut line: &[u8], separator: &[u8]) -> Vec<Vec<u8>> {
    let mut cells = Vec::new();
    while let Some(at) =
        memchr::memmem::find(line, separator).filter(|_| cells.len() < MOST_COLUMNS)
    {
        let (cell, rest) = line.split_at(at);
        cells.push(cell.to_vec());
        line = rest.get(separator.len()..).unwrap_or_default();
    }
    cells.push(line.to_vec());
    cells
}

pub(super) fn parse_integer_cell(cell: &[u8]) -> Option<u64> {
    Cell::Text(cell).parse_integer().ok()?
}

/// Whether a cell starts like `2026-11-30` or `02:10:08`.
pub(super) fn looks_like_time(cell: &[u8]) -> bool {
    matches!(cell, [_, _, _, _, b'-', _, _, b'-', ..] | [_, _, b':', _, _, b':', ..])
        && cell.iter().all(|byte| byte.is_ascii_digit() || b"-:.,+TZ ".contains(byte))
}

pub(super) const fn has_leading_zero(cell: &[u8]) -> bool {
    matches!(cell, [b'0', b'0'..=b'9', ..])
}

pub(super) fn is_integer_or_time(cell: &[u8]) -> bool {
    parse_integer_cell(cell).is_some() || looks_like_time(cell)
}
