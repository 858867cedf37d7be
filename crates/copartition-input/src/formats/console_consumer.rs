use copartition_analysis::Error;
use copartition_analysis::limits::MAX_LINE_BYTES;
use copartition_analysis::parse_unsigned;
use copartition_analysis::records::{LabelSource, SkippedKind};

use super::binary_keys::{BinaryKeyProfile, MAX_SAMPLED_LINES};
use super::dump_tools::{DUMP_HINT, is_tool_message};
use super::parser::{LineError, RecordParser, RowSink, Span, SpanKind, excerpt, parse_next_line};
use super::read_options::ReadOptions;
use super::record_headers::SeenHeaders;
use super::row::{
    Cell, KEY_SLOT, LABEL_SLOT, OFFSET_SLOT, PARTITION_SLOT, Row, TIMESTAMP_SLOT, VALUE_SLOT,
};
use super::text_bytes::strip_carriage_return;

/// The output of kafka-console-consumer with `print.key=true`, and optionally with
/// `print.timestamp`, `print.partition`, `print.offset` and `print.headers`.
///
/// The tool escapes nothing, and prints a null key as the text `null`. With one of the first three
/// optional settings, a line without any of these columns continues the value before it. A key with a
/// tab or a line end is cut there, which only a binary key can show. (Tested with the output of 2.8.2,
/// 4.1.0 and 4.4.0.)
#[derive(Clone)]
pub(super) struct ConsoleConsumerParser {
    columns: Columns,
    /// What the keys look like; `None` if they are text.
    binary_keys: Option<BinaryKeyProfile>,
    /// Whether the last record was skipped, because its key is cut.
    is_after_cut_key: bool,
    by: Option<LabelSource>,
    headers: SeenHeaders,
    /// The text for a null value.
    null: Vec<u8>,
    /// Whether a key is made of the fields of values.
    keeps_values: bool,
    /// Whether there was a record, and the last one, whose value may continue.
    has_records: bool,
    last: Option<Printed>,
}

/// Which columns come before the key.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Columns {
    start: Start,
    headers: Headers,
}

/// Whether there are columns that start with a name.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Start {
    timestamp: bool,
    partition: bool,
    offset: bool,
    delivery: bool,
    epoch: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Headers {
    None,
    Printed,
    /// Each of the first records seems to have headers, but this is not certain.
    Perhaps,
}

/// A record whose value may continue.
#[derive(Clone, Default)]
struct Printed {
    line: u64,
    key: Vec<u8>,
    /// Only kept if a key is made of its fields.
    value: Vec<u8>,
    value_bytes: u64,
    is_null: bool,
    /// Whether the value is indented JSON that has not ended yet.
    is_in_json: bool,
    /// Whether the key looks like headers, with the real key after it.
    may_have_headers: bool,
    timestamp: Option<i64>,
    partition: Option<Vec<u8>>,
    offset: Option<Vec<u8>>,
    header: Option<Vec<u8>>,
}

const NO_HEADERS: &[u8] = b"NO_HEADERS";

/// Whether a line starts with one of the columns that only this tool prints.
pub(super) fn is_record_line(line: &[u8]) -> bool {
    let start = Start::of(line);
    start.is_any() && start.strip(line, &mut Printed::default()).is_some()
}

/// Returns the first column without a label: the headers, or the key.
pub(super) fn first_unlabelled_column(line: &[u8]) -> Option<&[u8]> {
    Some(cut(Start::of(line).strip(line, &mut Printed::default())?)?.0)
}

impl ConsoleConsumerParser {
    /// Detects the columns from the first lines.
    pub(super) fn new<'a>(
        lines: impl Iterator<Item = &'a [u8]> + Clone,
        fields: &ReadOptions,
    ) -> Self {
        let columns = Columns::of(lines.clone());
        let records: Vec<_> =
            lines.take(MAX_SAMPLED_LINES).filter_map(|line| columns.key_and_value(line)).collect();
        Self {
            columns,
            binary_keys: BinaryKeyProfile::detect(&records, b"\t"),
            is_after_cut_key: false,
            by: fields.group_by.clone(),
            headers: SeenHeaders::default(),
            null: fields.null_token.clone().unwrap_or(b"null".into()),
            keeps_values: fields.key_field.is_some(),
            has_records: false,
            last: None,
        }
    }

    pub(super) fn has_partitions(&self) -> bool {
        self.columns.start.partition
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
        parse_next_line(text, is_end, |text, _| self.push(strip_carriage_return(text), line, sink))
    }

    fn finish(&mut self, _line: u64, sink: &mut dyn RowSink) -> Result<(), LineError> {
        self.end_record(sink)
    }

    fn warnings(&self) -> Vec<String> {
        let perhaps = "the text before the key's column was read as headers (print.headers)";
        let perhaps = (self.columns.headers == Headers::Perhaps).then(|| perhaps.into());
        let warnings =
            perhaps.into_iter().chain(self.headers.missing_header_warning(self.by.as_ref()));
        warnings.filter(|_| self.has_records).collect()
    }
}

const WANTED: &str = "line must be a record as kafka-console-consumer prints it with \
                      print.key=true, a tab between its key and its value";
const NO_TAB: &str = ", got no tab";

impl Columns {
    fn of<'a>(lines: impl Iterator<Item = &'a [u8]> + Clone) -> Self {
        let start = Start::of(lines.clone().next().unwrap_or_default());
        let records = lines.filter_map(|line| start.strip(line, &mut Printed::default()));
        let (mut headers, mut all_perhaps) = (Headers::None, None);
        for record in records {
            let (first, rest) = cut(record).unwrap_or_default();
            if first == NO_HEADERS {
                headers = Headers::Printed;
            }
            *all_perhaps.get_or_insert(true) &= first.contains(&b':') && rest.contains(&b'\t');
        }
        if headers == Headers::None && all_perhaps == Some(true) {
            headers = Headers::Perhaps;
        }
        Self { start, headers }
    }

    /// Returns the key and the value of a record. The value is empty if the line ends inside the key.
    fn key_and_value(self, line: &[u8]) -> Option<(&[u8], &[u8])> {
        let mut rest = self.start.strip(line, &mut Printed::default())?;
        if self.headers != Headers::None {
            (_, rest) = cut(rest)?;
        }
        Some(cut(rest).unwrap_or((rest, b"")))
    }
}

impl Start {
    fn of(line: &[u8]) -> Self {
        let mut start = Self::default();
        let mut rest = line;
        let mut is_next = |names: &[&[u8]]| match cut(rest) {
            Some((column, behind)) if names.iter().any(|name| column.starts_with(name)) => {
                rest = behind;
                true
            }
            _ => false,
        };
        start.timestamp = is_next(&[b"CreateTime:", b"LogAppendTime:", b"NO_TIMESTAMP"]);
        start.partition = is_next(&[b"Partition:"]);
        start.offset = is_next(&[b"Offset:"]);
        start.delivery = is_next(&[b"Delivery:"]);
        start.epoch = is_next(&[b"Epoch:"]);
        start
    }

    const fn is_any(self) -> bool {
        self.timestamp || self.partition || self.offset || self.delivery || self.epoch
    }

    /// Removes these columns from a record; `None` if the line does not have all of them.
    fn strip<'a>(self, line: &'a [u8], printed: &mut Printed) -> Option<&'a [u8]> {
        let mut rest = line;
        if self.timestamp {
            let (column, behind) = cut(rest)?;
            rest = behind;
            printed.timestamp = match column {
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
            printed.partition = Some(named(&mut rest, b"Partition:")?);
        }
        if self.offset {
            printed.offset = Some(named(&mut rest, b"Offset:")?);
        }
        for (is_there, name) in [(self.delivery, &b"Delivery:"[..]), (self.epoch, b"Epoch:")] {
            if is_there {
                let (column, behind) = cut(rest)?;
                rest = behind;
                column.strip_prefix(name)?;
            }
        }
        Some(rest)
    }
}

/// Takes the digits of a column such as `Partition:3`.
fn named(rest: &mut &[u8], name: &[u8]) -> Option<Vec<u8>> {
    let (column, behind) = cut(rest)?;
    *rest = behind;
    let digits = column.strip_prefix(name)?;
    parse_unsigned::<u64>(digits).map(|_| digits.into())
}

/// Cuts at the first tab.
fn cut(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let at = memchr::memchr(b'\t', line)?;
    Some((line.get(..at)?, line.get(at + 1..)?))
}

impl ConsoleConsumerParser {
    fn push(
        &mut self,
        line: &[u8],
        number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, LineError> {
        if is_tool_message(line) {
            return Ok(SpanKind::Skipped(SkippedKind::Message));
        }
        // These columns have their names in each line, so dumps with different ones may be joined.
        let mut printed = Printed { line: number, ..Printed::default() };
        let mut rest = self.columns.start.strip(line, &mut printed);
        if rest.is_none_or(may_start_with_column) {
            let (start, mut other) =
                (Start::of(line), Printed { line: number, ..Printed::default() });
            if let Some(after) = start.strip(line, &mut other).filter(|_| start.is_any()) {
                (self.columns.start, printed, rest) = (start, other, Some(after));
            }
        }
        let Some(rest) = rest else { return Ok(self.continue_value(line)) };
        let columns = self.columns;
        self.end_record(sink)?;
        let fail = |why: String| (number, why.into());
        let (headers, rest) = match columns.headers {
            Headers::None => (None, rest),
            _ => {
                let (headers, rest) = cut(rest).ok_or_else(|| fail(WANTED.to_string() + NO_TAB))?;
                if headers != NO_HEADERS && !headers.contains(&b':') {
                    let wanted = "headers must be NO_HEADERS or like name:value";
                    return Err((number, Error::invalid_value(wanted, excerpt(headers))));
                }
                (Some(headers), rest)
            }
        };
        self.is_after_cut_key = self.binary_keys.as_ref().is_some_and(|keys| match cut(rest) {
            Some((key, value)) => keys.is_cut_at_separator(key, value),
            // Without a named column, the rest of the key would look like another record.
            None => columns.start.is_any(),
        });
        if self.is_after_cut_key {
            return Ok(SpanKind::Skipped(SkippedKind::CutKey));
        }
        let Some((key, value)) = cut(rest) else {
            let remedy = match columns.start.is_any() {
                true => "; a key with a line end cannot be read",
                false => "",
            };
            return Err(fail(format!("{WANTED}{NO_TAB}{remedy}. {DUMP_HINT}")));
        };
        if headers.is_none() && key == NO_HEADERS {
            return Err(fail("headers must be printed for each record or none".into()));
        }
        if memchr::memchr(b'\t', value).is_some() {
            if has_record_inside(rest) {
                let wanted =
                    "line must be one record (if files were joined, one lacked its last line end)";
                return Err((number, Error::invalid_value(wanted, excerpt(line))));
            }
            printed.may_have_headers = key.contains(&b':');
        }
        let value_of = match (&self.by, headers) {
            (Some(LabelSource::Header(_)), None) => {
                return Err(fail(
                    "headers must be printed (print.headers=true) to group records by them, \
                     got none"
                        .into(),
                ));
            }
            (Some(LabelSource::Header(name)), Some(headers)) => {
                last_header(headers, name, &mut self.headers)
            }
            _ => None,
        };
        printed.header = value_of.map(Into::into);
        printed.key.extend_from_slice(key);
        if self.keeps_values {
            printed.value.extend_from_slice(value);
        }
        printed.value_bytes = value.len() as u64;
        printed.is_null = self.null == value;
        printed.is_in_json = matches!(value, b"{" | b"[");
        (self.has_records, self.last) = (true, Some(printed));
        Ok(SpanKind::Record)
    }

    /// Adds a line to the last value. Only indented JSON shows that the line belongs there.
    fn continue_value(&mut self, line: &[u8]) -> SpanKind {
        if let (Some(keys), Some(last)) = (&self.binary_keys, &self.last)
            && !last.is_in_json
            && keys.may_continue_on_next_line(&last.key, line)
        {
            self.last = None;
            self.is_after_cut_key = true;
        }
        if self.is_after_cut_key {
            return SpanKind::Skipped(SkippedKind::CutKey);
        }
        let Some(last) = &mut self.last else { return SpanKind::Skipped(SkippedKind::Title) };
        last.value_bytes += 1 + line.len() as u64;
        if self.keeps_values && last.value.len() < MAX_LINE_BYTES {
            last.value.push(b'\n');
            last.value.extend_from_slice(line);
        }
        last.is_null = false;
        let is_in_json = last.is_in_json && matches!(line, [b' ' | b'\t' | b'}' | b']', ..]);
        last.is_in_json = is_in_json && matches!(line, [b' ' | b'\t', ..]);
        match line {
            _ if is_in_json => SpanKind::Record,
            [] => SpanKind::Skipped(SkippedKind::Blank),
            _ => SpanKind::Skipped(SkippedKind::Continuation),
        }
    }

    /// Adds the last record, whose value is complete.
    fn end_record(&mut self, sink: &mut dyn RowSink) -> Result<(), LineError> {
        let Some(last) = self.last.take() else {
            return Ok(());
        };
        let mut row = Row::new(last.line, 0);
        row.shape = last.may_have_headers.into();
        row.set(KEY_SLOT, Cell::Text(&last.key));
        for (slot, text) in [
            (PARTITION_SLOT, &last.partition),
            (OFFSET_SLOT, &last.offset),
            (LABEL_SLOT, &last.header),
        ] {
            row.set(slot, text.as_deref().map_or(Cell::Absent, Cell::Text));
        }
        row.set(TIMESTAMP_SLOT, last.timestamp.map_or(Cell::Absent, Cell::Timestamp));
        let value = match (last.is_null, self.keeps_values) {
            (true, _) => Cell::Null,
            (false, true) => Cell::Text(&last.value),
            (false, false) => Cell::LengthOnly(last.value_bytes),
        };
        row.set(VALUE_SLOT, value);
        sink.add_row(&row).map_err(|why| (last.line, why))
    }
}

/// Whether a text starts with the first letter of a named column. Few keys do.
fn may_start_with_column(text: &[u8]) -> bool {
    matches!(text, [b'C' | b'L' | b'N' | b'P' | b'O' | b'D' | b'E', ..])
}

/// Whether another record starts inside a text.
fn has_record_inside(text: &[u8]) -> bool {
    let starts = memchr::memmem::find_iter(text, b"Partition:").take(10);
    starts.filter_map(|at| text.get(at..)).any(is_record_line)
}

fn last_header<'a>(headers: &'a [u8], name: &str, names: &mut SeenHeaders) -> Option<&'a [u8]> {
    // A value with a comma is cut there.
    headers.rsplit(|byte| *byte == b',').find_map(|header| {
        let (of, value) = header.split_at_checked(memchr::memchr(b':', header)?)?;
        names.observe(of, name);
        (of == name.as_bytes()).then(|| value.get(1..)).flatten()
    })
}
