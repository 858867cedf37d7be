use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_LINE_BYTES;
use copartition_analysis::parse_unsigned;
use copartition_analysis::records::SkippedKind;

use super::parser::{
    LineError, RecordParser, RowSink, Span, SpanKind, classify_filler_line, excerpt,
    parse_next_line,
};
use super::row::{
    Cell, KEY_SLOT, LABEL_SLOT, OFFSET_SLOT, PARTITION_SLOT, Row, TIMESTAMP_SLOT, TOPIC_SLOT,
    VALUE_SLOT,
};

/// The output of kafka-dump-log with `--print-data-log`.
///
/// The tool prints the length of each key and value, so they may have tabs, line ends and even lines
/// like its own. It also prints how many records a batch has, which shows a dump that was cut.
/// (Tested with the output of 2.3.1, 2.8.2, 4.1.0 and 4.4.0.)
#[derive(Default)]
pub(super) struct DumpLogParser {
    key_format: KeyFormat,
    topic: Option<Vec<u8>>,
    /// The segment that is being dumped.
    segment: Option<Segment>,
    batch: Option<LogBatch>,
    last: Option<Printed>,
    aborted: u64,
    unprinted: u64,
    /// The tool's message about a segment that does not end with a whole batch.
    invalid_bytes: Option<String>,
}

struct Segment {
    partition: Option<u32>,
    /// Whether it has records. An index has none, and neither has the text after the last segment.
    has_records: bool,
}

/// A batch of records, as far as it was printed.
struct LogBatch {
    line: u64,
    records: Option<u64>,
    printed: u64,
    producer_id: Option<i64>,
    is_control: bool,
}

/// A record whose key or value may go on in the next line.
struct Printed {
    line: u64,
    text: Vec<u8>,
    /// The value as far as it was read; `None` while the key continues.
    value: Option<Value>,
    key_bytes: Option<usize>,
    value_bytes: Option<u64>,
    /// Whether a line of the key or value looks like one of the tool's own.
    holds_dump: bool,
    /// Whether the key's text has the key's length; known once that many bytes were read.
    is_exact: Option<bool>,
    /// How much of the text was searched for the start of the value.
    searched: usize,
    producer_id: Option<i64>,
    offset: Option<i64>,
    timestamp: Option<i64>,
}

struct Value {
    /// How much of it was printed.
    printed: u64,
    is_lossy: bool,
}

impl RecordParser for DumpLogParser {
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        parse_next_line(text, is_end, |text, _| self.push(text, line, sink))
    }

    fn finish(&mut self, _line: u64, sink: &mut dyn RowSink) -> Result<(), LineError> {
        self.end_batch(sink)
    }

    fn is_file_start(&self, line: &[u8]) -> bool {
        line.starts_with(b"Dumping ")
    }

    fn warnings(&self) -> Vec<String> {
        let counted = [
            ("transactions that were aborted, whose records are counted too", self.aborted),
            (
                "records left out, since this old kafka-dump-log does not print the key of a record \
                 without a value",
                self.unprinted,
            ),
        ];
        let counted = counted.into_iter().filter(|(_, count)| *count > 0);
        let printed =
            self.invalid_bytes.iter().map(|text| format!("kafka-dump-log printed: {text}"));
        printed.chain(counted.map(|(what, count)| format!("{what}: {count}"))).collect()
    }
}

impl DumpLogParser {
    pub(super) fn new(key_format: KeyFormat) -> Self {
        Self { key_format, ..Self::default() }
    }

    fn push(
        &mut self,
        line: &[u8],
        number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, LineError> {
        let fail = |why: Error| (number, why);
        if let Some(last) = &mut self.last
            && last.goes_on(self.key_format)
        {
            last.add(line, self.key_format).map_err(|why| (last.line, why))?;
            return Ok(SpanKind::Record);
        }
        if let Some(path) = line.strip_prefix(b"Dumping ") {
            self.end_batch(sink)?;
            return self
                .start_segment(path.trim_ascii_end())
                .map(|()| SpanKind::Structure)
                .map_err(fail);
        }
        let Some(segment) = &self.segment else {
            return Err(fail(Error::invalid_value(
                "line must be what kafka-dump-log prints, which starts with Dumping and a file",
                excerpt(line),
            )));
        };
        if line.starts_with(b"Log starting offset: ") || line.starts_with(b"Starting offset: ") {
            return Ok(SpanKind::Structure);
        }
        if !segment.has_records {
            return Ok(SpanKind::Skipped(
                classify_filler_line(line).unwrap_or(SkippedKind::Unknown),
            ));
        }
        if line.starts_with(b"baseOffset: ") {
            self.end_batch(sink)?;
            self.batch = Some(LogBatch::of(line, number).map_err(fail)?);
            return Ok(SpanKind::Structure);
        }
        if is_record(line) {
            self.end_record(sink)?;
            return self.start_record(line, number).map_err(fail);
        }
        if is_summary(line) {
            self.end_batch(sink)?;
            if line.starts_with(INVALID_BYTES) && self.invalid_bytes.is_none() {
                self.invalid_bytes = Some(String::from_utf8_lossy(line).into_owned());
            }
            self.segment = Some(Segment { partition: None, has_records: false });
            return Ok(SpanKind::Skipped(SkippedKind::Message));
        }
        if let Some(kind) = classify_filler_line(line) {
            return Ok(SpanKind::Skipped(kind));
        }
        match &self.last {
            // A value that was decoded or is not UTF-8 has another length than its text.
            Some(Printed { value: Some(value), value_bytes, .. })
                if value.is_lossy || value_bytes.is_some_and(|bytes| value.printed < bytes) =>
            {
                Ok(SpanKind::Skipped(SkippedKind::Continuation))
            }
            _ => Err(fail(Error::invalid_value(
                "line must be a batch or a record as kafka-dump-log prints them",
                excerpt(line),
            ))),
        }
    }

    fn start_segment(&mut self, path: &[u8]) -> Result<(), Error> {
        let mut names = path.rsplit(|byte| matches!(byte, b'/' | b'\\'));
        let file = names.next().unwrap_or_default();
        let folder = names.next().unwrap_or_default();
        let (topic, partition) = match topic_partition(folder) {
            Some((topic, partition)) => (Some(topic), Some(partition)),
            None => (None, None),
        };
        match (&self.topic, topic) {
            (None, Some(topic)) => self.topic = Some(topic.to_vec()),
            (Some(first), Some(topic)) if first != topic => {
                let [first, topic] = [first, topic].map(String::from_utf8_lossy);
                return Err(format!("topic must be {first} as before, got {topic}").into());
            }
            _ => {}
        }
        self.segment = Some(Segment { partition, has_records: file.ends_with(b".log") });
        Ok(())
    }

    fn start_record(&mut self, line: &[u8], number: u64) -> Result<SpanKind, Error> {
        let (mut printed, mut rest) = Printed::of(line, number)?;
        if let Some(batch) = &mut self.batch {
            batch.printed += 1;
            printed.producer_id = printed.producer_id.or(batch.producer_id);
            if batch.is_control {
                rest = Rest::Control;
            }
        }
        match rest {
            Rest::Control => {
                self.aborted += u64::from(memchr::memmem::find(line, b": ABORT ").is_some());
                return Ok(SpanKind::Skipped(SkippedKind::TransactionMarker));
            }
            Rest::Key(text) => {
                if printed.key_bytes.is_none() {
                    return Err(Error::invalid_value(
                        "key of keySize -1 must not be printed",
                        excerpt(text),
                    ));
                }
                self.last = Some(printed);
                if let Some(last) = &mut self.last {
                    last.start(text, self.key_format)?;
                }
                return Ok(SpanKind::Record);
            }
            Rest::Payload(text) => printed.start_value(text),
            Rest::Nothing => {}
        }
        match printed.key_bytes {
            None => self.last = Some(printed),
            Some(_) if printed.value_bytes.is_none() => {
                self.unprinted += 1;
                return Ok(SpanKind::Skipped(SkippedKind::LostKey));
            }
            Some(_) => {
                return Err(
                    "key must be printed, got none: run kafka-dump-log with --print-data-log"
                        .into(),
                );
            }
        }
        Ok(SpanKind::Record)
    }

    /// Adds the last record, which is complete.
    fn end_record(&mut self, sink: &mut dyn RowSink) -> Result<(), LineError> {
        let Some(last) = self.last.take() else {
            return Ok(());
        };
        if last.goes_on(self.key_format) || last.holds_dump && last.is_too_long() {
            return Err((last.line, last.is_cut()));
        }
        let partition = self.segment.as_ref().and_then(|segment| segment.partition);
        let numbers = [
            (PARTITION_SLOT, partition.map(i64::from)),
            (OFFSET_SLOT, last.offset),
            (LABEL_SLOT, last.producer_id),
        ];
        let numbers =
            numbers.map(|(slot, number)| (slot, number.map(|it| it.to_string().into_bytes())));
        let mut row = Row::new(last.line, 0);
        for (slot, number) in &numbers {
            row.set(*slot, number.as_deref().map_or(Cell::Absent, Cell::Number));
        }
        row.set(KEY_SLOT, last.key_bytes.map_or(Cell::Null, |_| Cell::Text(&last.text)));
        row.set(TIMESTAMP_SLOT, last.timestamp.map_or(Cell::Absent, Cell::Timestamp));
        row.set(VALUE_SLOT, last.value_bytes.map_or(Cell::Null, Cell::LengthOnly));
        row.set(TOPIC_SLOT, self.topic.as_deref().map_or(Cell::Absent, Cell::Text));
        sink.add_row(&row).map_err(|why| (last.line, why))
    }

    /// Ends the last record and its batch.
    fn end_batch(&mut self, sink: &mut dyn RowSink) -> Result<(), LineError> {
        self.end_record(sink)?;
        match self.batch.take() {
            Some(LogBatch { line, records: Some(wanted), printed, .. }) if printed != wanted => {
                let remedy = match printed {
                    0 => ": run kafka-dump-log with --print-data-log",
                    _ => ": the dump is cut",
                };
                Err((
                    line,
                    format!("batch must have {wanted} records, got {printed}{remedy}").into(),
                ))
            }
            _ => Ok(()),
        }
    }
}

/// What a record's line ends with.
enum Rest<'a> {
    Key(&'a [u8]),
    Payload(&'a [u8]),
    /// The broker's mark for the end of a transaction.
    Control,
    Nothing,
}

impl Printed {
    /// Reads a record's line up to the key, or to the value without one.
    fn of(line: &[u8], number: u64) -> Result<(Self, Rest<'_>), Error> {
        let wrong = || {
            Error::invalid_value(
                "record must be printed with its offset, keySize and valueSize (without \
                 --skip-record-metadata)",
                excerpt(line),
            )
        };
        let mut printed = Self {
            line: number,
            text: Vec::new(),
            value: None,
            key_bytes: None,
            value_bytes: None,
            holds_dump: false,
            is_exact: None,
            searched: 0,
            producer_id: None,
            offset: None,
            timestamp: None,
        };
        let mut rest = line.strip_prefix(b"| ").unwrap_or(line);
        let mut has_sizes = 0;
        let end = loop {
            let Some(colon) = memchr::memmem::find(rest, b": ") else {
                match rest.trim_ascii() {
                    b"" => break Rest::Nothing,
                    _ => return Err(wrong()),
                }
            };
            let (name, behind) = rest.split_at_checked(colon).ok_or_else(wrong)?;
            let behind = behind.get(2..).unwrap_or_default();
            match name {
                b"key" => break Rest::Key(behind),
                b"payload" => break Rest::Payload(behind),
                b"endTxnMarker" => break Rest::Control,
                b"headerKeys" => {
                    rest = behind_headers(behind).ok_or_else(wrong)?;
                    continue;
                }
                _ => {}
            }
            let space = memchr::memchr(b' ', behind).unwrap_or(behind.len());
            let (value, behind) = behind.split_at_checked(space).ok_or_else(wrong)?;
            rest = behind.get(1..).unwrap_or_default();
            match name {
                b"offset" => {
                    printed.offset = Some(parse_unsigned(value).ok_or_else(wrong)?);
                }
                b"CreateTime" | b"LogAppendTime" => {
                    printed.timestamp = size(value).ok_or_else(wrong)?;
                }
                b"keySize" | b"keysize" => {
                    has_sizes += 1;
                    printed.key_bytes = size(value).ok_or_else(wrong)?;
                }
                b"valueSize" | b"valuesize" => {
                    has_sizes += 1;
                    printed.value_bytes = size(value).ok_or_else(wrong)?;
                }
                b"producerId" => {
                    printed.producer_id = size(value).ok_or_else(wrong)?;
                }
                _ => {}
            }
        };
        if has_sizes != 2 || printed.offset.is_none() {
            return Err(wrong());
        }
        Ok((printed, end))
    }

    fn start(&mut self, text: &[u8], format: KeyFormat) -> Result<(), Error> {
        self.text.extend_from_slice(text);
        self.take_value(format)
    }

    /// Adds a line that the key or the value goes on with.
    fn add(&mut self, line: &[u8], format: KeyFormat) -> Result<(), Error> {
        let printed = self.value.as_ref().map_or(self.text.len() as u64, |value| value.printed);
        let wanted = match self.value {
            Some(_) => self.value_bytes,
            None => self.key_bytes.map(|bytes| bytes as u64),
        };
        if is_of_the_tool(line) {
            // A line like the tool's own belongs to this record only if it fits into its length.
            if printed + 1 + line.len() as u64 > wanted.unwrap_or(0) {
                return Err(self.is_cut());
            }
            self.holds_dump = true;
        }
        match &mut self.value {
            Some(value) => {
                value.printed += 1 + line.len() as u64;
                value.is_lossy |= is_lossy(line);
                Ok(())
            }
            None => {
                self.text.push(b'\n');
                self.text.extend_from_slice(line);
                if self.text.len() > MAX_LINE_BYTES {
                    return Err(
                        format!("key must have at most {MAX_LINE_BYTES} bytes, got more").into()
                    );
                }
                self.take_value(format)
            }
        }
    }

    /// Finds the end of the key, once all of it is there, and starts the value.
    fn take_value(&mut self, format: KeyFormat) -> Result<(), Error> {
        const VALUE: &[u8] = b" payload: ";
        let least = self.least_text(format);
        let Some(behind) = self.text.get(least..) else {
            return Ok(());
        };
        let key = self.text.get(..least).unwrap_or_default();
        let is_exact =
            *self.is_exact.get_or_insert_with(|| format == KeyFormat::Utf8 && !is_lossy(key));
        // The mark has no line end, so it cannot start in a line that was searched.
        let from = least.max(std::mem::replace(&mut self.searched, self.text.len()));
        match self.value_bytes {
            None if is_exact && !behind.trim_ascii().is_empty() => Err(self.is_cut()),
            None => {
                if is_exact {
                    self.text.truncate(least);
                }
                Ok(())
            }
            Some(_) => match memchr::memmem::find(self.text.get(from..).unwrap_or_default(), VALUE)
            {
                Some(at) if at == 0 || !is_exact => {
                    let value = self.text.split_off(from + at);
                    let value = value.get(VALUE.len()..).unwrap_or_default();
                    self.start_value(value);
                    Ok(())
                }
                None if !is_exact && format == KeyFormat::Utf8 => Ok(()),
                _ => Err(self.is_cut()),
            },
        }
    }

    fn start_value(&mut self, text: &[u8]) {
        self.value = Some(Value { printed: text.len() as u64, is_lossy: is_lossy(text) });
    }

    /// The key's text has at least as many bytes as the key, since U+FFFD has three. The text of a
    /// number can have any length.
    fn least_text(&self, format: KeyFormat) -> usize {
        match format {
            KeyFormat::Utf8 => self.key_bytes.unwrap_or(0),
            _ => 0,
        }
    }

    /// Whether the next line is certainly a part of this record.
    fn goes_on(&self, format: KeyFormat) -> bool {
        match (&self.value, self.value_bytes) {
            (Some(value), Some(wanted)) => value.printed < wanted && format == KeyFormat::Utf8,
            (None, _) if self.key_bytes.is_none() => false,
            (None, None) => self.text.len() < self.least_text(format),
            (None, Some(_)) => true,
            (Some(_), None) => false,
        }
    }

    fn is_too_long(&self) -> bool {
        match (&self.value, self.value_bytes) {
            (Some(value), Some(wanted)) => value.printed > wanted && !value.is_lossy,
            _ => false,
        }
    }

    fn is_cut(&self) -> Error {
        let [key, value] = [self.key_bytes, self.value_bytes.map(|bytes| bytes as usize)]
            .map(|bytes| bytes.map_or("none".into(), |bytes| format!("{bytes} bytes")));
        Error::new(format_args!(
            "record must be printed whole, a key of {key} and a value of {value}, got other text: \
             the dump is cut, or was made with a decoder class (use --key-format)"
        ))
    }
}

impl LogBatch {
    fn of(line: &[u8], number: u64) -> Result<Self, Error> {
        let value = |name: &[u8]| {
            let mut words = line.split(|byte| *byte == b' ');
            words.by_ref().find(|word| word.strip_suffix(b":") == Some(name))?;
            words.next()
        };
        let is_control = value(b"isControl") == Some(b"true");
        let records = match value(b"count") {
            Some(count) => Some(parse_unsigned(count).ok_or_else(|| {
                Error::invalid_value("batch must have a count of records", excerpt(count))
            })?),
            None => None,
        };
        let producer_id = value(b"producerId").and_then(size).flatten();
        Ok(Self { line: number, records, printed: 0, producer_id, is_control })
    }
}

/// Reads a length or an id: `Some(None)` for -1, which is none.
fn size<N: std::str::FromStr>(text: &[u8]) -> Option<Option<N>> {
    match text {
        b"-1" => Some(None),
        text => parse_unsigned(text).map(Some),
    }
}

fn is_record(line: &[u8]) -> bool {
    line.starts_with(b"| offset: ")
        || line.starts_with(b"offset: ")
        || line.starts_with(b"| key: ")
        || line.starts_with(b"| payload: ")
}

const INVALID_BYTES: &[u8] = b"Found ";

fn is_of_the_tool(line: &[u8]) -> bool {
    is_record(line) || line.starts_with(b"baseOffset: ") || line.starts_with(b"Dumping ")
}

/// Whether the line starts the tool's summary after all records.
fn is_summary(line: &[u8]) -> bool {
    [&b"Mismatches in :"[..], b"Non-consecutive offsets in ", INVALID_BYTES]
        .iter()
        .any(|start| line.starts_with(start))
}

/// Finds the end of the names of headers, which may hold anything.
fn behind_headers(text: &[u8]) -> Option<&[u8]> {
    let text = text.strip_prefix(b"[")?;
    let mut ends = memchr::memchr_iter(b']', text).filter_map(|at| text.get(at + 1..));
    ends.find(|rest| {
        rest.trim_ascii_start().is_empty()
            || [&b" key: "[..], b" payload: ", b" endTxnMarker: "]
                .iter()
                .any(|start| rest.starts_with(start))
    })
    .map(|rest| rest.strip_prefix(b" ").unwrap_or(rest))
}

/// Reads a partition's folder: `TOPIC-N`, with an ending such as `.ID-future` while it is moved or
/// deleted.
fn topic_partition(folder: &[u8]) -> Option<(&[u8], u32)> {
    let read = |folder: &[u8]| {
        let dash = memchr::memrchr(b'-', folder)?;
        Some((dash, parse_unsigned(folder.get(dash + 1..)?)?))
    };
    let (dash, partition) = read(folder).or_else(|| {
        let end = [&b"-delete"[..], b"-future", b"-stray"]
            .into_iter()
            .find_map(|end| folder.strip_suffix(end))?;
        read(end.get(..memchr::memrchr(b'.', end)?)?)
    })?;
    Some((folder.get(..dash)?, partition))
}

/// Whether U+FFFD is in a text.
fn is_lossy(text: &[u8]) -> bool {
    memchr::memmem::find(text, "\u{fffd}".as_bytes()).is_some()
}
