//! Records as the rows of a table: CSV and its dialects.

use csv_core::{ReaderBuilder, Terminator};

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;
use copartition_analysis::records::SkippedKind;

use super::byte_search;
use super::dump_tools::is_tool_message;
use super::parser::{
    LineError, RecordParser, RowSink, Span, SpanKind, excerpt, inconsistent_records_message,
    peek_line,
};
use super::printed_table::is_row_count;
use super::row::{Cell, FIXED_SLOT_COUNT, KEY_SLOT, PARTITION_SLOT, Row};
use super::special_rows::{self, is_separator_directive};
use super::text_bytes::{BYTE_ORDER_MARK, swap_line_endings};

/// How a table is written.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    pub(super) separator: u8,
    /// Whether a quote at the start of a field encloses it. Some tools never quote.
    pub(super) has_quotes: bool,
    /// Whether carriage returns and line feeds were swapped, since the file's lines end in the former.
    pub(super) has_swapped_line_endings: bool,
}

/// The rows after the header.
pub(super) struct DelimitedParser {
    shape: TableColumns,
    /// The column of the partition.
    partition: Option<usize>,
    splitter: RowSplitter,
    /// Whether no record has come since the last header.
    is_below_header: bool,
    /// How often a header brought other columns.
    changes: u64,
}

/// Which columns a table has.
#[derive(Clone)]
pub(super) struct TableColumns {
    pub(super) count: usize,
    /// Empty for a table without one. Its rows may have more fields, unless the last one is wanted.
    pub(super) header: Vec<Vec<u8>>,
    /// Each wanted slot, and its column.
    pub(super) slot_columns: Vec<(usize, usize)>,
}

/// Splits rows into fields.
pub(super) struct RowSplitter {
    dialect: Dialect,
    /// Where the fields of the last row end: in its text, or in `unquoted` if it has quotes.
    ends: Vec<usize>,
    has_quotes: bool,
    is_in_quotes: bool,
    unquoted: Vec<u8>,
    csv: Option<Box<csv_core::Reader>>,
}

impl TableColumns {
    fn column(&self, wanted: usize) -> Option<usize> {
        self.slot_columns.iter().find(|(slot, _)| *slot == wanted).map(|(_, column)| *column)
    }
}

impl DelimitedParser {
    pub(super) fn new(dialect: Dialect, shape: TableColumns) -> Self {
        let partition = shape.column(PARTITION_SLOT);
        Self {
            shape,
            partition,
            splitter: RowSplitter::new(dialect),
            is_below_header: true,
            changes: 0,
        }
    }

    /// The column of the key, or of its first part.
    fn key_column(&self) -> Option<usize> {
        self.shape.column(KEY_SLOT).or_else(|| self.shape.column(FIXED_SLOT_COUNT))
    }

    fn key_name(&self) -> Option<&[u8]> {
        self.shape.header.get(self.key_column()?).map(|name| name.trim_ascii())
    }

    /// Whether the last row may be something else than a record. Few records are like that.
    #[inline(always)]
    fn is_odd(&self, text: &[u8]) -> bool {
        let Self { shape, splitter, .. } = self;
        let first = splitter.field(text, 0);
        let is_usual = splitter.field_count() == shape.count
            && !matches!(first, [] | [b'#' | b' ' | b'\t' | b'[' | b'%' | b'{', ..])
            && shape
                .header
                .first()
                .is_none_or(|name| name.first() != first.first() || name != first);
        if !is_usual || self.is_below_header || special_rows::is_total_label(first) {
            return true;
        }
        match self.partition {
            Some(at) => !splitter.field(text, at).iter().all(u8::is_ascii_digit),
            None => self.key_name().is_some_and(|name| {
                (0..splitter.field_count())
                    .any(|at| splitter.field(text, at).eq_ignore_ascii_case(name))
            }),
        }
    }

    /// Finds the role of an odd row of this length; `None` if it depends on text that has not come.
    #[cold]
    #[inline(never)]
    fn role(
        &mut self,
        text: &[u8],
        length: usize,
        is_end: bool,
    ) -> Result<Option<SpanKind>, Error> {
        let Self { shape, splitter, .. } = &*self;
        let fields = || (0..splitter.field_count()).map(|at| splitter.field(text, at));
        let (row, rest) = text.split_at(length);
        let partition =
            self.partition.map(|at| Cell::Text(splitter.field(text, at)).parse_integer());
        let has_number = matches!(partition, Some(Ok(Some(_))));
        let is_broken = splitter.field_count() != shape.count || partition == Some(Err(()));
        let is_blank = match (splitter.has_quotes, shape.count) {
            (true, _) => partition.is_some() && fields().all(<[u8]>::is_empty),
            (false, 1) => fields().all(<[u8]>::is_empty),
            (false, _) => fields().all(|field| field.trim_ascii().is_empty()),
        };
        let first = splitter.field(text, 0);
        let skipped = match first {
            _ if is_blank => Some(SkippedKind::Blank),
            _ if special_rows::is_spreadsheet_error(first) => None,
            [b'#', ..] if is_broken && shape.count > 1 => Some(SkippedKind::Comment),
            _ if !has_number
                && (is_broken || matches!(first, [b'[' | b'%', ..]))
                && is_tool_message(row.trim_ascii_end()) =>
            {
                Some(SkippedKind::Message)
            }
            _ => None,
        };
        if let Some(kind) = skipped {
            return Ok(Some(SpanKind::Skipped(kind)));
        }
        if shape.header.is_empty() {
            return Ok(Some(SpanKind::Record));
        }
        if shape.count > 1
            && fields().find(|it| !it.is_empty()).is_some_and(special_rows::is_total_label)
        {
            // A key may be that word too, but a row of sums has a sum and is the last of its table.
            let is_total = match peek_line(rest.trim_ascii_start(), is_end) {
                _ if is_broken || partition == Some(Ok(None)) => true,
                _ if !fields().any(special_rows::may_be_sum) => false,
                Some(next) => next.is_empty() || self.is_header(next),
                None => return Ok(None),
            };
            if is_total {
                return Ok(Some(SpanKind::Skipped(SkippedKind::Total)));
            }
        }
        if fields().eq(shape.header.iter().map(Vec::as_slice)) {
            self.is_below_header = true;
            return Ok(Some(SpanKind::Structure));
        }
        if has_number {
            return Ok(Some(SpanKind::Record));
        }
        if self.is_below_header
            && shape.count > 1
            && fields().all(special_rows::is_column_description)
        {
            return Ok(Some(SpanKind::Skipped(SkippedKind::Title)));
        }
        // psql counts the rows below a table that it has not aligned.
        let is_footer =
            splitter.field_count() == 1 && first.starts_with(b"(") && is_row_count(first);
        if is_broken && (is_separator_directive(row) || is_footer) {
            return Ok(Some(SpanKind::Structure));
        }
        let is_json = text.starts_with(b"{\"") && row.trim_ascii_end().ends_with(b"}");
        if is_json
            && splitter.dialect.separator == b','
            && splitter.field_count() > 1
            && splitter.field(text, 1).trim_ascii_start().starts_with(b"\"")
        {
            return Err(Error::invalid_value(
                inconsistent_records_message("the same format"),
                excerpt(row.trim_ascii_end()),
            ));
        }
        let has_key_name =
            self.key_name().is_some_and(|name| fields().any(|it| it.eq_ignore_ascii_case(name)));
        if !is_broken && !has_key_name {
            return Ok(Some(SpanKind::Record));
        }
        let names: Vec<_> = fields().collect();
        let Some(slots) =
            special_rows::map_slots_to_new_header(&names, &shape.header, &shape.slot_columns)?
        else {
            return Ok(Some(SpanKind::Record));
        };
        let header: Vec<_> = fields().map(<[u8]>::to_vec).collect();
        self.shape = TableColumns { count: header.len(), header, slot_columns: slots };
        self.partition = self.shape.column(PARTITION_SLOT);
        (self.is_below_header, self.changes) = (true, self.changes + 1);
        Ok(Some(SpanKind::Structure))
    }

    /// Gives the last row to the sink; `text` is that row with its line end.
    #[inline(always)]
    fn add(&mut self, text: &[u8], line: u64, sink: &mut dyn RowSink) -> Result<(), Error> {
        self.is_below_header = false;
        let Self { shape, splitter, .. } = &*self;
        if splitter.field_count() != shape.count {
            self.check_length(text)?;
        }
        let parts = shape
            .slot_columns
            .last()
            .map_or(0, |(slot, _)| (slot + 1).saturating_sub(FIXED_SLOT_COUNT));
        let mut row = Row::new(line, parts);
        for &(slot, column) in &shape.slot_columns {
            row.set(slot, Cell::Text(splitter.field(text, column)));
        }
        if shape.header.is_empty() {
            // Only the number of fields, and where the numbers are up to the key, can show that other
            // columns follow.
            let has_more =
                splitter.field_count() != shape.count && splitter.dialect.separator == b'\t';
            let key = shape.column(KEY_SLOT).unwrap_or(0);
            let columns = (key.saturating_sub(6)..=key).filter(|at| Some(*at) != self.partition);
            row.shape = columns.fold(has_more.into(), |bits, at| {
                bits << 1 | u8::from(splitter.field(text, at).iter().all(u8::is_ascii_digit))
            });
        }
        if !matches!(text, [.., b'\n' | b'\r' | b'"']) {
            let last =
                shape.slot_columns.iter().find(|(_, column)| column + 1 == splitter.field_count());
            row.unterminated_slot = last.map(|(slot, _)| (*slot).min(FIXED_SLOT_COUNT) as u8);
        }
        sink.add_row(&row)
    }

    #[cold]
    fn check_length(&self, text: &[u8]) -> Result<(), Error> {
        let Self { shape, splitter, .. } = self;
        let (wanted, got) = (shape.count, splitter.field_count());
        let is_last_wanted = shape.slot_columns.iter().any(|(_, column)| column + 1 == wanted);
        // A separator at the end of the header or of a row adds an empty field.
        let fits = match shape.header.get(got..).filter(|_| got < wanted) {
            Some(missing @ [_, ..]) => missing.iter().all(Vec::is_empty),
            _ if got < wanted => false,
            _ => {
                shape.header.is_empty() && !is_last_wanted
                    || (wanted..got).all(|at| splitter.field(text, at).is_empty())
            }
        };
        let other = if shape.header.is_empty() { "the first lines have" } else { "the header has" };
        match fits {
            true => Ok(()),
            false => Err(format!("line must have {wanted} fields as {other}, got {got}").into()),
        }
    }
}

impl RecordParser for DelimitedParser {
    #[inline(always)]
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        let fail = |why| (line, why);
        let Some((length, lines)) = self.splitter.split(text, is_end).map_err(fail)? else {
            return Ok(None);
        };
        let role = match self.is_odd(text) {
            true => self.role(text, length, is_end).map_err(fail)?,
            false => Some(SpanKind::Record),
        };
        if role == Some(SpanKind::Record) {
            self.add(text.get(..length).unwrap_or_default(), line, sink).map_err(fail)?;
        }
        Ok(role.map(|role| Span { kind: role, length, line_count: lines }))
    }

    fn is_header(&self, line: &[u8]) -> bool {
        let line = line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line);
        let mut splitter = RowSplitter::new(self.splitter.dialect);
        let is_row = matches!(splitter.split(line, true), Ok(Some(_)));
        let row: Vec<_> = (0..splitter.field_count()).map(|at| splitter.field(line, at)).collect();
        let TableColumns { header, slot_columns: slots, .. } = &self.shape;
        let is_other =
            || !matches!(special_rows::map_slots_to_new_header(&row, header, slots), Ok(None));
        is_separator_directive(line)
            || is_row && !header.is_empty() && (row == *header || is_other())
    }

    fn partition_if_record(&self, line: &[u8]) -> Option<u64> {
        let mut splitter = RowSplitter::new(self.splitter.dialect);
        splitter.split(line, true).ok()??;
        let named = self.shape.header.iter().rposition(|name| !name.is_empty())?;
        let partition = self.partition.filter(|_| splitter.field_count() > named)?;
        Cell::Text(splitter.field(line, partition)).parse_integer().ok()?
    }

    fn is_file_start(&self, line: &[u8]) -> bool {
        // Some .NET programs write keys that start with the mark.
        self.shape.header.is_empty()
            || self.key_column() != Some(0)
            || line.is_empty()
            || self.is_header(line)
    }

    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        let Self { is_below_header, changes, .. } = *self;
        let fork = Self::new(self.splitter.dialect, self.shape.clone());
        (!is_below_header).then(|| Box::new(Self { is_below_header, changes, ..fork }) as _)
    }

    fn state_version(&self) -> u64 {
        self.changes
    }

    fn unterminated_item(&self) -> &'static str {
        if self.splitter.is_in_quotes { "quoted field" } else { "row" }
    }
}

impl RowSplitter {
    pub(super) fn new(dialect: Dialect) -> Self {
        let (ends, unquoted) = (Vec::new(), Vec::new());
        Self { dialect, ends, has_quotes: false, is_in_quotes: false, unquoted, csv: None }
    }

    /// The number of fields of the last row.
    #[inline]
    pub(super) fn field_count(&self) -> usize {
        self.ends.len()
    }

    /// Returns a field of the last row, which is at the start of `text`.
    #[inline]
    pub(super) fn field<'a>(&'a self, text: &'a [u8], at: usize) -> &'a [u8] {
        let (text, gap) = if self.has_quotes { (&*self.unquoted, 0) } else { (text, 1) };
        let start = self.ends.get(at.wrapping_sub(1)).map_or(0, |end| end + gap);
        text.get(start..self.ends.get(at).copied().unwrap_or(0)).unwrap_or_default()
    }

    /// Splits the row at the start of a text, and returns its length and its number of lines; `None`
    /// if there is no whole row.
    ///
    /// The end of the row is found here, since the csv crate accepts a missing closing quote and
    /// then reads the following records as one field.
    #[inline]
    pub(super) fn split(
        &mut self,
        text: &[u8],
        is_end: bool,
    ) -> Result<Option<(usize, u64)>, Error> {
        let Dialect { separator, has_quotes, .. } = self.dialect;
        self.ends.clear();
        (self.has_quotes, self.is_in_quotes) = (false, false);
        let (mut at, mut start) = (0, 0);
        let length = loop {
            // Line feeds and carriage returns are below the bound.
            at = byte_search::find_byte(text, at, [separator, b'"'], b'\r' + 1);
            match text.get(at) {
                Some(byte) if *byte == separator => {
                    self.ends.push(at);
                    if self.ends.len() >= MAX_FIELDS {
                        return Err(
                            format!("row must have at most {MAX_FIELDS} fields, got more").into()
                        );
                    }
                    start = at + 1;
                }
                Some(b'\n') => break at + 1,
                Some(b'"') if has_quotes && at == start => match self.closing(text, at, is_end)? {
                    Some(closing) => at = closing,
                    None => return Ok(None),
                },
                Some(b'\r') => {
                    let returns = text.iter().skip(at).take_while(|byte| **byte == b'\r').count();
                    match text.get(at + returns) {
                        Some(b'\n') => break at + returns + 1,
                        None if is_end => break at + returns,
                        Some(got) if has_quotes => return Err(lone_return(*got).into()),
                        _ => at += returns - 1,
                    }
                }
                Some(_) => {}
                None if is_end && at > 0 => break at,
                None => return Ok(None),
            }
            at += 1;
        };
        self.ends.push(at);
        let lines =
            if self.has_quotes { self.unquote(text.get(..at).unwrap_or_default()) } else { 1 };
        Ok(Some((length, lines)))
    }

    /// Finds the quote that closes the one at `at`.
    fn closing(
        &mut self,
        text: &[u8],
        mut at: usize,
        is_end: bool,
    ) -> Result<Option<usize>, Error> {
        (self.has_quotes, self.is_in_quotes) = (true, true);
        loop {
            at = byte_search::find_byte(text, at + 1, [b'"'], 0);
            match (text.get(at), text.get(at + 1)) {
                (None, _) if is_end => {
                    return Err("quoted field must end, got the end of the input".into());
                }
                (_, None) if !is_end => return Ok(None),
                (_, Some(b'"')) => at += 1,
                (_, Some(got)) if ![self.dialect.separator, b'\r', b'\n'].contains(got) => {
                    return Err(format!(
                        "quoted field must have a {} or a line end after it, got '{}'",
                        separator_name(self.dialect.separator),
                        got.escape_ascii()
                    )
                    .into());
                }
                _ => break,
            }
        }
        self.is_in_quotes = false;
        Ok(Some(at))
    }

    /// Reads a row with quotes, and returns its number of lines.
    fn unquote(&mut self, row: &[u8]) -> u64 {
        let Self { dialect, ends, unquoted, csv, .. } = self;
        let csv = csv.get_or_insert_with(|| {
            let mut builder = ReaderBuilder::new();
            let mut csv =
                builder.delimiter(dialect.separator).terminator(Terminator::Any(b'\n')).build();
            // The first call would remove a byte order mark, which here belongs to a field.
            csv.read_record(b"\n", &mut [0], &mut [0]);
            Box::new(csv)
        });
        unquoted.resize(row.len() + 1, 0);
        let before = csv.line();
        let (_, _, written, ended) = csv.read_record(row, unquoted, ends);
        let (free, last) = (unquoted.get_mut(written..), ends.get_mut(ended..));
        csv.read_record(b"\n", free.unwrap_or_default(), last.unwrap_or_default());
        if dialect.has_swapped_line_endings {
            swap_line_endings(unquoted);
        }
        csv.line() - before
    }
}

/// Names a separator.
pub(super) fn separator_name(separator: u8) -> String {
    match separator {
        b',' => "comma".into(),
        b';' => "semicolon".into(),
        b'\t' => "tab".into(),
        b' ' => "space".into(),
        other => format!("'{}'", other.escape_ascii()),
    }
}

#[cold]
fn lone_return(got: u8) -> String {
    let got = got.escape_ascii();
    format!("carriage return outside quotes must have a line feed after it, got '{got}'")
}
