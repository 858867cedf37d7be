//! Parses the output of kafka-console-consumer.
//!
//! A line has tab-separated columns, such as `Partition:3`, `Offset:7`, the key and the value. The
//! optional columns before the headers and the key are *labelled*: each starts with its name.

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_LINE_BYTES;
use copartition_analysis::parse_unsigned;
use copartition_analysis::records::{LabelSource, SkippedKind};

use super::binary_keys::{BinaryKeyProfile, MAX_SAMPLED_LINES};
use super::dump_tools::{DUMP_HINT, is_tool_message};
use super::null_words::is_null_value;
use super::parser::{LineError, RecordParser, RowSink, Span, SpanKind, excerpt, parse_next_line};
use super::read_options::ReadOptions;
use super::record_headers::SeenHeaders;
use super::row::{
    Cell, KEY_SLOT, LABEL_SLOT, OFFSET_SLOT, PARTITION_SLOT, Row, TIMESTAMP_SLOT, VALUE_SLOT,
};
use super::text_bytes::strip_carriage_return;

/// Parses the output of kafka-console-consumer with `print.key=true`, and optionally with
/// `print.timestamp`, `print.partition`, `print.offset` and `print.headers`.
///
/// The tool escapes nothing, and prints a null key as the text `null`. If records have labelled
/// columns, a line without them continues the value before it. A key with a tab or a line feed is
/// cut there, which is only noticed if the keys are binary. (Tested with the output of 2.8.2, 4.1.0
/// and 4.4.0.)
#[derive(Clone)]
pub(super) struct ConsoleConsumerParser {
    columns: Columns,
    /// What the keys look like; `None` if they are text.
    binary_keys: Option<BinaryKeyProfile>,
    /// Whether the last record was skipped, because its key is cut.
    is_after_cut_key: bool,
    group_by: Option<LabelSource>,
    headers: SeenHeaders,
    /// The text that the tool prints for a null value.
    null_token: Vec<u8>,
    /// Whether the text of values is kept, because `--key-field` may name a field of the value.
    keeps_values: bool,
    /// Whether any record has been read.
    has_records: bool,
    /// The last record, which is held back because its value may continue on the next line.
    pending: Option<PendingRecord>,
}

/// Which columns come before the key.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Columns {
    labelled: LabelledColumns,
    headers: HeadersColumn,
}

/// Which labelled columns a line starts with.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct LabelledColumns {
    timestamp: bool,
    partition: bool,
    offset: bool,
    delivery: bool,
    epoch: bool,
}

/// Whether there is a column with the record's headers before the key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum HeadersColumn {
    None,
    /// One of the first records has `NO_HEADERS` there.
    Present,
    /// Each of the first records seems to have headers, but this is not certain.
    Guessed,
}

/// A record whose value may continue.
#[derive(Clone, Default)]
struct PendingRecord {
    line: u64,
    key: Vec<u8>,
    /// The value's text. It is only kept if the key is built from its fields.
    value: Vec<u8>,
    value_bytes: u64,
    /// How many of `value_bytes` are blank lines at the value's end.
    trailing_blank_bytes: u64,
    /// Whether the value is the null token. Later lines never continue such a value.
    is_null: bool,
    /// Whether the value is indented JSON that has not ended yet.
    is_in_json: bool,
    /// Whether the key looks like headers, with the real key after it, as in
    /// `trace:7\tuser-1\tvalue`.
    may_have_headers: bool,
    timestamp: Option<i64>,
    partition: Option<Vec<u8>>,
    offset: Option<Vec<u8>>,
    /// The value of the header that records are grouped by.
    header: Option<Vec<u8>>,
}

const NO_HEADERS: &[u8] = b"NO_HEADERS";

/// Returns whether a line starts with one of the labelled columns that only this tool prints.
pub(super) fn is_record_line(line: &[u8]) -> bool {
    let labelled = LabelledColumns::detect(line);
    labelled.is_any() && labelled.strip(line, &mut PendingRecord::default()).is_some()
}

/// Returns the first column without a label: the headers, or the key.
pub(super) fn first_unlabelled_column(line: &[u8]) -> Option<&[u8]> {
    let rest = LabelledColumns::detect(line).strip(line, &mut PendingRecord::default())?;
    split_at_tab(rest).map(|(column, _)| column)
}

impl ConsoleConsumerParser {
    /// Detects the columns from the first lines.
    pub(super) fn new<'a>(
        lines: impl Iterator<Item = &'a [u8]> + Clone,
        options: &ReadOptions,
    ) -> Self {
        let columns = Columns::detect(lines.clone());
        let records: Vec<_> =
            lines.take(MAX_SAMPLED_LINES).filter_map(|line| columns.key_and_value(line)).collect();
        Self {
            columns,
            binary_keys: BinaryKeyProfile::detect(&records, b"\t"),
            is_after_cut_key: false,
            group_by: options.group_by.clone(),
            headers: SeenHeaders::default(),
            null_token: options.null_token.clone().unwrap_or(b"null".into()),
            keeps_values: options.key_field.is_some(),
            has_records: false,
            pending: None,
        }
    }

    pub(super) fn has_partitions(&self) -> bool {
        self.columns.labelled.partition
    }
}

impl RecordParser for ConsoleConsumerParser {
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        parse_next_line(text, is_end, |text, _| {
            self.parse_line(strip_carriage_return(text), line, sink)
        })
    }

    fn finish(&mut self, _line: u64, sink: &mut dyn RowSink) -> Result<(), LineError> {
        // Editors and shells add blank lines to the end of a file.
        if let Some(pending) = &mut self.pending {
            pending.value_bytes -= pending.trailing_blank_bytes;
        }
        self.flush_record(sink)
    }

    fn warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        if !self.has_records {
            return warnings;
        }
        if self.columns.headers == HeadersColumn::Guessed {
            warnings.push(
                "the column before the key was read as record headers (print.headers)".into(),
            );
        }
        warnings.extend(self.headers.missing_header_warning(self.group_by.as_ref()));
        warnings
    }
}

const MISSING_TAB_MESSAGE: &str = "the line has no tab between a key and a value, so it is not a \
    record that kafka-console-consumer printed with print.key=true";

impl Columns {
    /// Finds the columns of a dump from its first lines.
    ///
    /// Headers are guessed if every record has a colon in its first unlabelled column and two more
    /// columns after it. `trace:7`, a key and a value qualify; only `tenant:7` and a value do not.
    fn detect<'a>(lines: impl Iterator<Item = &'a [u8]> + Clone) -> Self {
        let labelled = LabelledColumns::detect(lines.clone().next().unwrap_or_default());
        let records = lines.filter_map(|line| labelled.strip(line, &mut PendingRecord::default()));
        let (mut headers, mut all_look_like_headers) = (HeadersColumn::None, None);
        for record in records {
            let (first, rest) = split_at_tab(record).unwrap_or_default();
            if first == NO_HEADERS {
                headers = HeadersColumn::Present;
            }
            *all_look_like_headers.get_or_insert(true) &=
                first.contains(&b':') && rest.contains(&b'\t');
        }
        if headers == HeadersColumn::None && all_look_like_headers == Some(true) {
            headers = HeadersColumn::Guessed;
        }
        Self { labelled, headers }
    }

    /// Returns the key and the value of a record. The value is empty if the line ends inside the
    /// key.
    fn key_and_value(self, line: &[u8]) -> Option<(&[u8], &[u8])> {
        let mut rest = self.labelled.strip(line, &mut PendingRecord::default())?;
        if self.headers != HeadersColumn::None {
            (_, rest) = split_at_tab(rest)?;
        }
        Some(split_at_tab(rest).unwrap_or((rest, b"")))
    }
}

impl LabelledColumns {
    /// Finds the labelled columns of one line.
    fn detect(line: &[u8]) -> Self {
        let mut labelled = Self::default();
        let mut rest = line;
        let mut is_next = |names: &[&[u8]]| match split_at_tab(rest) {
            Some((column, after)) if names.iter().any(|name| column.starts_with(name)) => {
                rest = after;
                true
            }
            _ => false,
        };
        labelled.timestamp = is_next(&[b"CreateTime:", b"LogAppendTime:", b"NO_TIMESTAMP"]);
        labelled.partition = is_next(&[b"Partition:"]);
        labelled.offset = is_next(&[b"Offset:"]);
        labelled.delivery = is_next(&[b"Delivery:"]);
        labelled.epoch = is_next(&[b"Epoch:"]);
        labelled
    }

    const fn is_any(self) -> bool {
        self.timestamp || self.partition || self.offset || self.delivery || self.epoch
    }

    /// Stores these columns in `record`, and returns the rest of the line. Returns `None` if the
    /// line does not have all of them.
    fn strip<'a>(self, line: &'a [u8], record: &mut PendingRecord) -> Option<&'a [u8]> {
        let mut rest = line;
        if self.timestamp {
            let (column, after) = split_at_tab(rest)?;
            rest = after;
            record.timestamp = match column {
                b"NO_TIMESTAMP" => None,
                column => {
                    let time = column
                        .strip_prefix(b"CreateTime:")
                        .or_else(|| column.strip_prefix(b"LogAppendTime:"))?;
                    if time == b"-1" { None } else { Some(parse_unsigned(time)?) }
                }
            };
        }
        if self.partition {
            record.partition = Some(take_labelled_digits(&mut rest, b"Partition:")?);
        }
        if self.offset {
            record.offset = Some(take_labelled_digits(&mut rest, b"Offset:")?);
        }
        for (is_present, name) in [(self.delivery, &b"Delivery:"[..]), (self.epoch, b"Epoch:")] {
            if is_present {
                let (column, after) = split_at_tab(rest)?;
                rest = after;
                column.strip_prefix(name)?;
            }
        }
        Some(rest)
    }
}

/// Takes the digits of a column such as `Partition:3`.
fn take_labelled_digits(rest: &mut &[u8], name: &[u8]) -> Option<Vec<u8>> {
    let (column, after) = split_at_tab(rest)?;
    *rest = after;
    let digits = column.strip_prefix(name)?;
    parse_unsigned::<u64>(digits).map(|_| digits.into())
}

/// Returns whether a line has nothing but spaces. A tab would separate an empty key from its value.
fn is_blank(line: &[u8]) -> bool {
    line.iter().all(|byte| *byte == b' ')
}

/// Returns the text before and after the first tab.
fn split_at_tab(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let index = memchr::memchr(b'\t', line)?;
    Some((line.get(..index)?, line.get(index + 1..)?))
}

impl ConsoleConsumerParser {
    /// Parses one line, which starts a record, continues a value or is a tool message.
    fn parse_line(
        &mut self,
        line: &[u8],
        line_number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, LineError> {
        if is_tool_message(line) {
            return Ok(SpanKind::Skipped(SkippedKind::Message));
        }
        // Without labelled columns, a blank line may be the start of a binary key.
        if self.binary_keys.is_none() && is_blank(line) {
            return Ok(self.continue_value(line));
        }
        let Some((mut record, rest)) = self.parse_labelled_columns(line, line_number) else {
            return Ok(self.continue_value(line));
        };
        self.flush_record(sink)?;

        let at_line = |error: Error| (line_number, error);
        let (headers, rest) = self.split_off_headers(rest).map_err(at_line)?;
        self.is_after_cut_key = self.has_cut_key(rest);
        if self.is_after_cut_key {
            return Ok(SpanKind::Skipped(SkippedKind::CutKey));
        }

        let (key, value) = split_at_tab(rest).ok_or_else(|| at_line(self.missing_tab_error()))?;
        if headers.is_none() && key == NO_HEADERS {
            return Err(at_line(
                "this record has a column for headers, but the first records do not; use the same \
                 print.headers setting for the whole dump"
                    .into(),
            ));
        }
        if memchr::memchr(b'\t', value).is_some() {
            if has_record_inside(rest) {
                let requirement = "line must contain only one record (if you concatenated files, \
                    one of them lacks its final line break)";
                return Err(at_line(Error::invalid_value(requirement, excerpt(line))));
            }
            record.may_have_headers = key.contains(&b':');
        }

        record.header = self.find_grouping_header(headers).map_err(at_line)?.map(Into::into);
        record.key.extend_from_slice(key);
        if self.keeps_values {
            record.value.extend_from_slice(value);
        }
        record.value_bytes = value.len() as u64;
        record.is_null = is_null_value(value, &self.null_token);
        record.is_in_json = matches!(value.trim_ascii_end(), b"{" | b"[");
        self.has_records = true;
        self.pending = Some(record);
        Ok(SpanKind::Record)
    }

    /// Starts a record from the labelled columns of a line, and returns it with the rest of the
    /// line. Returns `None` if the line lacks these columns, and so continues a value.
    #[inline]
    fn parse_labelled_columns<'a>(
        &mut self,
        line: &'a [u8],
        line_number: u64,
    ) -> Option<(PendingRecord, &'a [u8])> {
        let new_record = || PendingRecord { line: line_number, ..PendingRecord::default() };
        let mut record = new_record();
        let rest = self.columns.labelled.strip(line, &mut record);

        // Each line has its own labels, so dumps with different columns may be concatenated.
        if rest.is_none_or(may_start_with_column) {
            let labelled = LabelledColumns::detect(line);
            let mut record = new_record();
            if labelled.is_any()
                && let Some(rest) = labelled.strip(line, &mut record)
            {
                self.columns.labelled = labelled;
                return Some((record, rest));
            }
        }
        Some((record, rest?))
    }

    /// Returns the headers column, if the dump has one, and the text from the key on.
    #[inline]
    fn split_off_headers<'a>(&self, text: &'a [u8]) -> Result<(Option<&'a [u8]>, &'a [u8]), Error> {
        if self.columns.headers == HeadersColumn::None {
            return Ok((None, text));
        }
        let (headers, rest) = split_at_tab(text).ok_or(MISSING_TAB_MESSAGE)?;
        if headers != NO_HEADERS && !headers.contains(&b':') {
            let requirement = "headers must be NO_HEADERS or have the form name:value";
            return Err(Error::invalid_value(requirement, excerpt(headers)));
        }
        Ok((Some(headers), rest))
    }

    /// Returns whether `key_and_value` starts with a binary key that a tab or a line feed has cut.
    #[inline]
    fn has_cut_key(&self, key_and_value: &[u8]) -> bool {
        self.binary_keys.as_ref().is_some_and(|keys| match split_at_tab(key_and_value) {
            Some((key, value)) => keys.is_cut_at_separator(key, value),
            // Without a labelled column, the rest of the key would look like another record.
            None => self.columns.labelled.is_any(),
        })
    }

    #[cold]
    fn missing_tab_error(&self) -> Error {
        let hint = if self.columns.labelled.is_any() {
            "; a key that contains a line break cannot be read"
        } else {
            ""
        };
        format!("{MISSING_TAB_MESSAGE}{hint}. {DUMP_HINT}").into()
    }

    /// Returns the value of the header that `--by header:NAME` names, if that flag is used.
    #[inline]
    fn find_grouping_header<'a>(
        &mut self,
        headers: Option<&'a [u8]>,
    ) -> Result<Option<&'a [u8]>, Error> {
        let Some(LabelSource::Header(name)) = &self.group_by else { return Ok(None) };
        let Some(headers) = headers else {
            let message = "cannot group records by a header, because the dump has no headers; \
                dump the topic again with print.headers=true";
            return Err(message.into());
        };
        Ok(find_last_header(headers, name, &mut self.headers))
    }

    /// Appends a line to the pending value. The line is reported as skipped unless it is indented
    /// JSON, since nothing else shows that it belongs to the value.
    fn continue_value(&mut self, line: &[u8]) -> SpanKind {
        if let (Some(keys), Some(pending)) = (&self.binary_keys, &self.pending)
            && !pending.is_in_json
            && keys.may_continue_on_next_line(&pending.key, line)
        {
            self.pending = None;
            self.is_after_cut_key = true;
        }
        if self.is_after_cut_key {
            return SpanKind::Skipped(SkippedKind::CutKey);
        }

        let Some(pending) = &mut self.pending else { return SpanKind::Skipped(SkippedKind::Title) };
        pending.value_bytes += 1 + line.len() as u64;
        if self.keeps_values && pending.value.len() < MAX_LINE_BYTES {
            pending.value.push(b'\n');
            pending.value.extend_from_slice(line);
        }
        if is_blank(line) {
            pending.trailing_blank_bytes += 1 + line.len() as u64;
        } else {
            pending.trailing_blank_bytes = 0;
        }

        // The lines of indented JSON start with white space, until the closing bracket ends it.
        let is_in_json = pending.is_in_json && matches!(line, [b' ' | b'\t' | b'}' | b']', ..]);
        pending.is_in_json = is_in_json && matches!(line, [b' ' | b'\t', ..]);
        match line {
            _ if is_in_json => SpanKind::Record,
            _ if is_blank(line) => SpanKind::Skipped(SkippedKind::Blank),
            _ => SpanKind::Skipped(SkippedKind::Continuation),
        }
    }

    /// Passes the pending record, whose value is now complete, to the sink.
    fn flush_record(&mut self, sink: &mut dyn RowSink) -> Result<(), LineError> {
        let Some(pending) = self.pending.take() else {
            return Ok(());
        };
        let mut row = Row::new(pending.line, 0);
        // The shape is a fingerprint of the record's structure. If it differs from the first
        // record's, the record builder checks the key against its partition.
        row.shape = pending.may_have_headers.into();
        row.set(KEY_SLOT, Cell::Text(&pending.key));
        for (slot, text) in [
            (PARTITION_SLOT, &pending.partition),
            (OFFSET_SLOT, &pending.offset),
            (LABEL_SLOT, &pending.header),
        ] {
            row.set(slot, text.as_deref().map_or(Cell::Absent, Cell::Text));
        }
        row.set(TIMESTAMP_SLOT, pending.timestamp.map_or(Cell::Absent, Cell::Timestamp));
        let value = match (pending.is_null, self.keeps_values) {
            (true, _) => Cell::Null,
            (false, true) => Cell::Text(&pending.value),
            (false, false) => Cell::LengthOnly(pending.value_bytes),
        };
        row.set(VALUE_SLOT, value);
        sink.add_row(&row).map_err(|error| (pending.line, error))
    }
}

/// Returns whether a text starts with the first letter of a labelled column. This is a fast
/// pre-check, which few keys pass.
fn may_start_with_column(text: &[u8]) -> bool {
    matches!(text, [b'C' | b'L' | b'N' | b'P' | b'O' | b'D' | b'E', ..])
}

/// How many occurrences of `Partition:` in a line are tried as the start of another record.
const MAX_INNER_RECORD_STARTS: usize = 10;

/// Returns whether another record starts inside a text, as happens if a file without a final line
/// feed was concatenated with another.
fn has_record_inside(text: &[u8]) -> bool {
    let starts = memchr::memmem::find_iter(text, b"Partition:").take(MAX_INNER_RECORD_STARTS);
    starts.filter_map(|index| text.get(index..)).any(is_record_line)
}

/// Returns the value of the last header called `name` in a column such as `a:1,b:2`.
fn find_last_header<'a>(
    headers: &'a [u8],
    name: &str,
    seen_headers: &mut SeenHeaders,
) -> Option<&'a [u8]> {
    // A value with a comma is cut there.
    headers.rsplit(|byte| *byte == b',').find_map(|header| {
        let (header_name, value) = header.split_at_checked(memchr::memchr(b':', header)?)?;
        seen_headers.observe(header_name, name);
        if header_name == name.as_bytes() { value.get(1..) } else { None }
    })
}
