//! Records as lines that follow a format of `kcat -f`, such as `%p\t%k`.

use memchr::memmem;

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::dump_tools::is_tool_message;
use super::json_string;
use super::ksql::KsqlKeyDecoder;
use super::null_words::may_be_null;
use super::parser::{
    LineError, RecordParser, RowSink, Span, SpanKind, classify_filler_line, excerpt,
    parse_next_line,
};
use super::row::{
    Cell, KEY_SIZE_SLOT, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, Row, TIMESTAMP_SLOT, TOPIC_SLOT,
    VALUE_SLOT,
};
use super::text_bytes::strip_carriage_return;

/// The fields of a line, and the texts between them.
#[derive(Clone)]
pub(super) struct LineFormatParser {
    format: String,
    start: Vec<u8>,
    /// The slot of each field, if it is wanted, and the text after the field.
    fields: Vec<(Option<usize>, Vec<u8>)>,
    /// The field that may have any text: the value, or else the key. The others are found from the
    /// two ends of the line.
    widest: usize,
    /// A byte of the text between the key and the next field, or else the field before it.
    beside_key: u8,
    /// The sign that ends the label after the key, if there is one. Another field would have it too.
    label_sign: Option<u8>,
    /// If there is one, lines without this text are not records, but continue a value.
    marker: Option<&'static str>,
    /// Whether the lines are a program's log, in which only those with the word `key` are records.
    is_log: bool,
    /// The same format without the quotes around the key, which a null key does not have.
    unquoted: Option<Box<Self>>,
    /// Whether the key is inside double quotes, where a logger escapes it.
    has_double_quotes: bool,
    /// Whether any key may do without its quotes, as in logfmt.
    has_optional_quotes: bool,
    ksql: Option<KsqlKeyDecoder>,
    /// The usual length of the keys, if they are binary.
    binary_key_width: Option<usize>,
}

impl LineFormatParser {
    pub(super) fn new(format: &str) -> Result<Self, String> {
        let quoted = ["b'%k'", "'%k'", "\"%k\""].into_iter().find(|it| format.contains(it));
        let unquoted = quoted.and_then(|it| Self::parse(&format.replace(it, "%k")).ok());
        Ok(Self { unquoted: unquoted.map(Box::new), ..Self::parse(format)? })
    }

    fn parse(format: &str) -> Result<Self, String> {
        let wrong = |what: &str| format!("line format must {what}, got {format:?}");
        let (mut start, mut fields) = (Vec::new(), Vec::<(Option<usize>, Vec<u8>)>::new());
        let line = format.strip_suffix("\\n").or(format.strip_suffix('\n')).unwrap_or(format);
        let mut bytes = line.bytes();
        while let Some(byte) = bytes.next() {
            let next = if b"%\\".contains(&byte) { bytes.next() } else { None };
            let text = fields.last_mut().map_or(&mut start, |(_, text)| text);
            match (byte, next) {
                (b'\n', _) | (b'\\', Some(b'n')) => return Err(wrong("be one line")),
                (b'\\', Some(b't')) => text.push(b'\t'),
                (b'%', Some(letter)) if letter != b'%' => {
                    let slot = slot_of(letter);
                    let slot = slot.ok_or_else(|| wrong("only have %k %K %p %o %T %t %s %S %h"))?;
                    if fields.last().is_some_and(|(_, text)| text.is_empty()) {
                        return Err(wrong("have text between its fields"));
                    }
                    fields.push((slot, Vec::new()));
                }
                _ => text.push(next.unwrap_or(byte)),
            }
        }
        let place = |slot| fields.iter().position(|(it, _)| *it == Some(slot));
        let key = place(KEY_SLOT).ok_or_else(|| wrong("have %k for the key"))?;
        let widest = place(VALUE_SLOT).unwrap_or(key);
        let beside = [key, key.wrapping_sub(1)].into_iter().filter_map(|at| fields.get(at));
        let beside_key = beside.flat_map(|(_, text)| text).next().copied().unwrap_or(b'\t');
        let label = fields.get(key).map(|(_, text)| text.trim_ascii_end());
        let label_sign = match label {
            Some([.., b'a'..=b'z' | b'A'..=b'Z', sign @ (b'=' | b':')]) => Some(*sign),
            _ => None,
        };
        Ok(Self {
            format: format.into(),
            start,
            fields,
            widest,
            beside_key,
            label_sign,
            marker: None,
            is_log: false,
            unquoted: None,
            has_double_quotes: format.split("%k").next().is_some_and(is_in_quotes),
            has_optional_quotes: format.contains("=\"%k\""),
            ksql: None,
            binary_key_width: None,
        })
    }

    pub(super) fn with_binary_key_width(self, width: usize) -> Self {
        Self { binary_key_width: Some(width), ..self }
    }

    pub(super) fn with_marker(self, marker: &'static str) -> Self {
        Self { marker: Some(marker), ..self }
    }

    /// Skips a program's other lines, if the format has a label for the key and fits one of these lines.
    pub(super) fn with_log_detection<'a>(self, mut lines: impl Iterator<Item = &'a [u8]>) -> Self {
        let is_labelled = has_key_label(self.format.as_bytes()) && self.has_slot(PARTITION_SLOT);
        Self { is_log: is_labelled && lines.any(|line| self.split(line, 0).is_some()), ..self }
    }

    /// Reads ksqlDB's nulls; with `recovers` also its keys, in the format that it printed last.
    pub(super) fn with_ksql_keys(self, recovers: bool) -> Self {
        Self { ksql: Some(KsqlKeyDecoder::new(recovers)), ..self }
    }

    pub(super) fn has_slot(&self, slot: usize) -> bool {
        self.fields.iter().any(|(it, _)| *it == Some(slot))
    }

    /// Returns whether lines of another format are expected between the records, as in a log.
    pub(super) fn skips_other_lines(&self) -> bool {
        self.is_log || self.marker.is_some()
    }

    pub(super) fn starts_with_key(&self) -> bool {
        self.start.is_empty() && matches!(self.fields.first(), Some((Some(KEY_SLOT), _)))
    }

    pub(super) fn ends_with_key(&self) -> bool {
        matches!(self.fields.last(), Some((Some(KEY_SLOT), after)) if after.is_empty())
    }

    pub(super) fn text_after_key(&self) -> &[u8] {
        let key = self.fields.iter().find(|(slot, _)| *slot == Some(KEY_SLOT));
        key.map_or(&[], |(_, after)| after)
    }

    /// Returns the fields of a line; `None` if it has another format.
    pub(super) fn split<'a>(&self, line: &'a [u8], number: u64) -> Option<Row<'a>> {
        let Some(mut row) = self.split_exactly(line, number) else {
            let is_bare =
                |key: &[u8]| may_be_null(key) || self.has_optional_quotes && !key.contains(&b'"');
            let mut row = self.unquoted.as_ref()?.split_exactly(line, number)?;
            match row.get(KEY_SLOT) {
                Cell::Text(key) if is_bare(key) => {}
                // Python and Node.js change to double quotes for a key with an apostrophe.
                Cell::Text([b'"', key @ .., b'"'] | [b'b', b'"', key @ .., b'"'])
                    if key.contains(&b'\'') =>
                {
                    row.set(KEY_SLOT, Cell::Text(key));
                }
                _ => return None,
            }
            return Some(row);
        };
        if let Cell::Text(key) = row.get(KEY_SLOT)
            && self.has_double_quotes
            && json_string::is_escaped(key)
        {
            // Only the length of a value is ever used.
            row.set(KEY_SLOT, Cell::EscapedText(key, 0));
        }
        Some(row)
    }

    fn split_exactly<'a>(&self, line: &'a [u8], number: u64) -> Option<Row<'a>> {
        let mut row = Row::new(number, 0);
        let mut set = |slot: Option<usize>, text: &'a [u8]| {
            slot.inspect(|slot| row.set(*slot, Cell::Text(text)));
        };
        let rest = line.strip_prefix(&*self.start)?;
        let mut rest = rest.strip_suffix(&*self.fields.last()?.1)?;
        let (left, right) = self.fields.split_at_checked(self.widest)?;
        for (slot, after) in left {
            let (text, behind) = rest.split_at(memmem::find(rest, after)?);
            set(*slot, text);
            rest = behind.get(after.len()..)?;
        }
        for ((_, before), (slot, _)) in right.iter().zip(right.iter().skip(1)).rev() {
            let (ahead, text) = rest.split_at(memmem::rfind(rest, before)?);
            set(*slot, text.get(before.len()..)?);
            rest = ahead;
        }
        set(right.first()?.0, rest);
        row.get(PARTITION_SLOT).parse_integer().is_ok().then_some(row)
    }

    /// Returns whether a key has the width of the binary keys, in which a separator is a byte like any other.
    fn is_binary_key(&self, key: &[u8]) -> bool {
        self.binary_key_width == Some(key.len())
    }

    /// Reads a line; `is_whole` is whether it has a line end.
    #[inline]
    fn add(
        &mut self,
        line: &[u8],
        is_whole: bool,
        number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, Error> {
        if self.ksql.as_mut().is_some_and(|ksql| ksql.observe_format_line(line)) {
            return Ok(SpanKind::Structure);
        }
        // A message such as kcat's `% Reached end ... at offset 7` may fit a format too.
        let is_message = !self.is_log && matches!(line, [b'%' | b'[', ..]) && is_tool_message(line);
        let Some(mut row) = self.split(line, number).filter(|_| !is_message) else {
            let is_unmarked =
                self.marker.is_some_and(|it| memmem::find(line, it.as_bytes()).is_none());
            let kind =
                classify_filler_line(line).or(is_unmarked.then_some(SkippedKind::Continuation));
            let kind =
                kind.or((self.is_log && !has_key_label(line)).then_some(SkippedKind::Unknown));
            let wrong = || {
                Error::invalid_value(
                    format!("line must have the format '{}'", self.format),
                    excerpt(line),
                )
            };
            return kind.map(SpanKind::Skipped).ok_or_else(wrong);
        };
        if let (Cell::Text(key), None) = (row.get(KEY_SLOT), self.marker) {
            // Another column beside the key would become a part of it, or take its place.
            let has_column = key.contains(&self.beside_key)
                && !self.is_binary_key(key)
                && self.label_sign.is_none_or(|sign| key.contains(&sign));
            // A logger may put only some keys in quotes.
            let is_quoted = self.is_log && matches!(key, [b'"', .., b'"']);
            row.shape =
                u8::from(has_column || key.starts_with(b"Offset:")) | u8::from(is_quoted) << 1;
        }
        if let (false, Some((slot, after))) = (is_whole, self.fields.last()) {
            row.unterminated_slot = slot.filter(|_| after.is_empty()).map(|slot| slot as u8);
        }
        match &self.ksql {
            Some(ksql) => ksql.add_row(row, sink)?,
            None => sink.add_row(&row)?,
        }
        Ok(SpanKind::Record)
    }
}

impl RecordParser for LineFormatParser {
    #[inline(always)]
    fn parse_next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn RowSink,
    ) -> Result<Option<Span>, LineError> {
        parse_next_line(text, is_end, |text, has_end| {
            let is_whole = has_end || text.ends_with(b"\r");
            self.add(strip_carriage_return(text), is_whole, line, sink).map_err(|why| (line, why))
        })
    }

    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        self.ksql.is_none().then(|| Box::new(self.clone()) as _)
    }
}

/// Whether the start of a format ends inside double quotes. In a line of JSON, a skipped field may open them.
fn is_in_quotes(start: &str) -> bool {
    start.matches('"').count() % 2 == 1 || start.starts_with("{\"")
}

/// Whether a word of a text ends in `key`, as the label of a key does. `key.serializer` is another word.
pub(super) fn has_key_label(text: &[u8]) -> bool {
    let mut words = text.windows(4).filter_map(<[u8]>::split_last);
    words.any(|(next, word)| word.eq_ignore_ascii_case(b"key") && b" :=\"'\\(".contains(next))
}

/// Writes a text so that a line format has it as it is.
pub(super) fn escape_literal(text: &str) -> String {
    text.replace('\\', "\\\\").replace('%', "%%").replace('\t', "\\t")
}

/// Returns the slot of one of kcat's letters, if its field is wanted.
fn slot_of(letter: u8) -> Option<Option<usize>> {
    Some(Some(match letter {
        b'k' => KEY_SLOT,
        b'K' => KEY_SIZE_SLOT,
        b'p' => PARTITION_SLOT,
        b'o' => OFFSET_SLOT,
        b'T' => TIMESTAMP_SLOT,
        b't' => TOPIC_SLOT,
        b's' => VALUE_SLOT,
        b'S' | b'h' => return Some(None),
        _ => return None,
    }))
}
