//! Parses lines that follow a line format in the syntax of `kcat -f`, such as `%p\t%k`.
//!
//! Each placeholder that is read fills a [slot](crate#glossary): `%k` fills `KEY_SLOT`.

use memchr::memmem;

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::dump_tools::is_tool_message;
use super::json_string;
use super::key_quoting::KeyQuoting;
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

/// The bit of a row's shape that is set if its key seems to include another column.
pub(super) const EXTRA_COLUMN: u8 = 1;

/// A field's slot, if the field is read, and the literal text that follows the field.
type Field = (Option<usize>, Vec<u8>);

/// The record parser for a line format: a sequence of fields with literal text between them.
#[derive(Clone)]
pub(super) struct LineFormatParser {
    format: String,
    /// The literal text before the first field.
    prefix: Vec<u8>,
    fields: Vec<Field>,
    /// The index of the field that may contain any text: the value, or else the key. The other
    /// fields are matched from the two ends of the line.
    greedy_field: usize,
    /// The first byte of the literal text after the key, or else of the text before it.
    key_separator: u8,
    /// The `=` or `:` that ends the label after the key, as in `%k partition=%p`. An extra labelled
    /// field that ended up in the key would contain it too.
    label_sign: Option<u8>,
    /// Text that every record's line contains, such as `rowtime: ` for ksqlDB's PRINT. Lines
    /// without it continue a value.
    marker: Option<&'static str>,
    /// Whether the input is a program's log, in which only lines with a key label must be records.
    is_log: bool,
    /// The quotes that end the key, if the format has any.
    key_quoting: Option<KeyQuoting>,
    /// The same format without the quotes around the key, which a null key does not have.
    unquoted: Option<Box<Self>>,
    /// The same format up to its value, for a log line whose value is truncated or continues on
    /// the next line.
    up_to_value: Option<Box<Self>>,
    /// Whether the key is inside double quotes, where a logger escapes it.
    has_double_quotes: bool,
    /// Whether any key may do without its quotes, as in logfmt.
    has_optional_quotes: bool,
    /// Converts the rows if the input is the output of ksqlDB's PRINT.
    ksql: Option<KsqlKeyDecoder>,
    /// The usual length of the keys, if they are binary.
    binary_key_width: Option<usize>,
}

impl LineFormatParser {
    /// Parses a line format. The error says what is wrong with it.
    pub(super) fn new(format: &str) -> Result<Self, String> {
        let mut parser = Self::parse(format)?;
        if let Some((pattern, quoting)) = KeyQuoting::find_in(format) {
            parser.key_quoting = Some(quoting);
            if let Ok(mut unquoted) = Self::parse(&format.replace(pattern, "%k")) {
                unquoted.key_quoting = Some(KeyQuoting::Other);
                parser.unquoted = Some(Box::new(unquoted));
            }
        }
        Ok(parser)
    }

    /// Parses a line format, without the fallback for unquoted keys.
    fn parse(format: &str) -> Result<Self, String> {
        let invalid = |requirement: &str| format!("line format must {requirement}, got {format:?}");
        let (prefix, fields) = parse_fields(format).map_err(invalid)?;

        let find_field = |slot| fields.iter().position(|(field_slot, _)| *field_slot == Some(slot));
        let key = find_field(KEY_SLOT).ok_or_else(|| invalid("have %k for the key"))?;
        let greedy_field = find_field(VALUE_SLOT).unwrap_or(key);
        let beside = [key, key.wrapping_sub(1)].into_iter().filter_map(|index| fields.get(index));
        let key_separator = beside.flat_map(|(_, text)| text).next().copied().unwrap_or(b'\t');
        let label = fields.get(key).map(|(_, text)| text.trim_ascii_end());
        let label_sign = match label {
            Some([.., b'a'..=b'z' | b'A'..=b'Z', sign @ (b'=' | b':')]) => Some(*sign),
            _ => None,
        };
        Ok(Self {
            format: format.into(),
            prefix,
            fields,
            greedy_field,
            key_separator,
            label_sign,
            marker: None,
            is_log: false,
            key_quoting: None,
            unquoted: None,
            up_to_value: None,
            has_double_quotes: format.split("%k").next().is_some_and(ends_inside_quotes),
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

    /// Treats the input as a log, whose other lines are skipped, if the format has a key label and
    /// a partition, and matches one of `lines`.
    pub(super) fn with_log_detection<'a>(
        mut self,
        mut lines: impl Iterator<Item = &'a [u8]>,
    ) -> Self {
        let is_labelled = has_key_label(self.format.as_bytes()) && self.has_slot(PARTITION_SLOT);
        if is_labelled {
            self.up_to_value = self.cut_after_value();
        }
        Self { is_log: is_labelled && lines.any(|line| self.split(line, 0).is_some()), ..self }
    }

    /// Returns this parser without the fields after the value, if there are some and none is read.
    fn cut_after_value(&self) -> Option<Box<Self>> {
        let [(Some(VALUE_SLOT), _), later @ ..] = self.fields.get(self.greedy_field..)? else {
            return None;
        };
        if later.is_empty() || later.iter().any(|(slot, _)| slot.is_some()) {
            return None;
        }

        let mut parser = self.clone();
        parser.fields.truncate(self.greedy_field);
        parser.fields.push((Some(VALUE_SLOT), Vec::new()));
        parser.unquoted = self.unquoted.as_deref().and_then(Self::cut_after_value);
        Some(Box::new(parser))
    }

    /// Reads ksqlDB's words for null. With `recovers_keys`, also converts its decoded keys to
    /// bytes.
    pub(super) fn with_ksql_keys(self, recovers_keys: bool) -> Self {
        Self { ksql: Some(KsqlKeyDecoder::new(recovers_keys)), ..self }
    }

    pub(super) fn has_slot(&self, slot: usize) -> bool {
        self.fields.iter().any(|(field_slot, _)| *field_slot == Some(slot))
    }

    /// Returns whether lines of another format are expected between the records, as in a log.
    pub(super) fn skips_other_lines(&self) -> bool {
        self.is_log || self.marker.is_some()
    }

    pub(super) fn starts_with_key(&self) -> bool {
        self.prefix.is_empty() && matches!(self.fields.first(), Some((Some(KEY_SLOT), _)))
    }

    pub(super) fn ends_with_key(&self) -> bool {
        matches!(self.fields.last(), Some((Some(KEY_SLOT), after)) if after.is_empty())
    }

    /// Returns the byte that separates the key from the field next to it.
    pub(super) fn key_separator(&self) -> u8 {
        self.key_separator
    }

    /// Returns the literal text that follows `%k` in the format.
    pub(super) fn text_after_key(&self) -> &[u8] {
        let key = self.fields.iter().find(|(slot, _)| *slot == Some(KEY_SLOT));
        key.map_or(&[], |(_, after)| after)
    }

    /// Returns the fields of a line; `None` if it has another format. `line_number` is only stored
    /// in the row, so callers that just test a line pass 0.
    pub(super) fn split<'a>(&self, line: &'a [u8], line_number: u64) -> Option<Row<'a>> {
        let Some(mut row) = self.split_exactly(line, line_number) else {
            return self
                .split_with_other_quotes(line, line_number)
                .or_else(|| self.up_to_value.as_ref()?.split(line, line_number));
        };
        if let Cell::Text(key) = row.get(KEY_SLOT)
            && self.has_double_quotes
            && json_string::is_escaped(key)
        {
            // The decoded length is left at 0, since it is only ever used for values.
            row.set(KEY_SLOT, Cell::EscapedText(key, 0));
        }
        Some(row)
    }

    /// Splits a line whose key lacks the quotes that the format has, or has other quotes.
    fn split_with_other_quotes<'a>(&self, line: &'a [u8], line_number: u64) -> Option<Row<'a>> {
        let may_be_unquoted =
            |key: &[u8]| may_be_null(key) || self.has_optional_quotes && !key.contains(&b'"');
        let mut row = self.unquoted.as_ref()?.split_exactly(line, line_number)?;
        match row.get(KEY_SLOT) {
            Cell::Text(key) if may_be_unquoted(key) => {}
            // Python and Node.js switch to double quotes for a key with an apostrophe.
            Cell::Text([b'"', key @ .., b'"'] | [b'b', b'"', key @ .., b'"'])
                if key.contains(&b'\'') =>
            {
                row.set(KEY_SLOT, Cell::Text(key));
            }
            _ => return None,
        }
        Some(row)
    }

    /// Splits a line at the format's literal texts. Returns `None` if a text is missing, or the
    /// partition is not a number.
    fn split_exactly<'a>(&self, line: &'a [u8], line_number: u64) -> Option<Row<'a>> {
        let mut row = Row::new(line_number, 0);
        // Comparing with an empty literal is very slow in glibc's `memcmp` for AVX-512.
        let text = if self.prefix.is_empty() { line } else { line.strip_prefix(&*self.prefix)? };
        split_fields(text, &self.fields, self.greedy_field, &mut row)?;

        // The literal text after a quoted key may also occur in the key, or in a later field.
        if let Some(quoting) = self.key_quoting
            && let Cell::Text(key) = row.get(KEY_SLOT)
        {
            let from_key = line.get(key.as_ptr().addr() - line.as_ptr().addr()..)?;
            let length = quoting.key_length(from_key, self.text_after_key());
            if length != Some(key.len()) {
                let corrected = length.and_then(|length| self.end_key_at(&row, from_key, length));
                // Python always escapes the quotes in a key, but `kcat -f` and many loggers do not.
                if corrected.is_some() || quoting == KeyQuoting::PythonBytes {
                    return corrected;
                }
            }
        }
        row.get(PARTITION_SLOT).parse_integer().is_ok().then_some(row)
    }

    /// Returns `row` with the first `length` bytes of `from_key` as its key, and the rest as the
    /// later fields. Returns `None` if the rest does not fit the format.
    fn end_key_at<'a>(&self, row: &Row<'a>, from_key: &'a [u8], length: usize) -> Option<Row<'a>> {
        let (key, rest) = from_key.split_at_checked(length)?;
        let rest = rest.strip_prefix(self.text_after_key())?;
        let later = self.fields.rsplit(|(slot, _)| *slot == Some(KEY_SLOT)).next()?;
        let find_last = |wanted| later.iter().rposition(|(slot, _)| *slot == wanted);
        let greedy_field = find_last(Some(VALUE_SLOT)).or(find_last(None))?;

        let mut row = row.clone();
        row.set(KEY_SLOT, Cell::Text(key));
        split_fields(rest, later, greedy_field, &mut row)?;
        row.get(PARTITION_SLOT).parse_integer().is_ok().then_some(row)
    }

    /// Returns whether a key has the length of the binary keys, in which a separator is a byte like
    /// any other.
    fn is_binary_key(&self, key: &[u8]) -> bool {
        self.binary_key_width == Some(key.len())
    }

    /// Parses one line, and passes it to the sink if it is a record.
    #[inline]
    fn parse_line(
        &mut self,
        line: &[u8],
        has_line_ending: bool,
        line_number: u64,
        sink: &mut dyn RowSink,
    ) -> Result<SpanKind, Error> {
        if self.ksql.as_mut().is_some_and(|ksql| ksql.observe_format_line(line)) {
            return Ok(SpanKind::Structure);
        }

        // A message such as kcat's `% Reached end ... at offset 7` may fit a format too.
        let is_message = !self.is_log && matches!(line, [b'%' | b'[', ..]) && is_tool_message(line);
        if is_message {
            return self.classify_other_line(line);
        }
        let Some(mut row) = self.split(line, line_number) else {
            return self.classify_other_line(line);
        };

        if self.marker.is_none()
            && let Cell::Text(key) = row.get(KEY_SLOT)
        {
            row.shape = self.key_shape(key);
        }
        if !has_line_ending
            && let Some((slot, after)) = self.fields.last()
            && after.is_empty()
        {
            row.unterminated_slot = slot.map(|slot| slot as u8);
        }
        match &self.ksql {
            Some(ksql) => ksql.add_row(row, sink)?,
            None => sink.add_row(&row)?,
        }
        Ok(SpanKind::Record)
    }

    /// Returns why a line that is not a record is skipped, or an error if it must not be skipped.
    fn classify_other_line(&self, line: &[u8]) -> Result<SpanKind, Error> {
        let kind = if let Some(kind) = classify_filler_line(line) {
            let may_be_record = self.is_log
                && kind == SkippedKind::Message
                && has_key_label(line)
                && memmem::find(&line.to_ascii_lowercase(), b"partition").is_some();
            if may_be_record { SkippedKind::Unknown } else { kind }
        } else if self.marker.is_some_and(|marker| memmem::find(line, marker.as_bytes()).is_none())
        {
            SkippedKind::Continuation
        } else if self.is_log && !has_key_label(line) {
            SkippedKind::Unknown
        } else {
            let requirement = format!("line must have the format '{}'", self.format);
            let hint = if self.is_log {
                "; pass a --line-format that fits all records (%h skips any text), and remove only \
                 lines that are not records"
            } else {
                ""
            };
            return Err(Error::invalid_value(requirement, excerpt(line)).with_hint(hint));
        };
        Ok(SpanKind::Skipped(kind))
    }

    /// Computes a row's shape from its key. The shape is a fingerprint that the record builder
    /// compares with the first row's. [`EXTRA_COLUMN`] is set if the key seems to include one, as
    /// `7\tuser-1` does under `%p\t%k`. Bit 1 is set if a logger has quoted the key.
    #[inline]
    fn key_shape(&self, key: &[u8]) -> u8 {
        // Another column next to the key would become a part of it, or take its place.
        let includes_column = key.contains(&self.key_separator)
            && !self.is_binary_key(key)
            && self.label_sign.is_none_or(|sign| key.contains(&sign));
        // A logger may put only some keys in quotes.
        let is_quoted = self.is_log && matches!(key, [b'"', .., b'"']);
        // kafka-console-consumer with `print.offset=true` has `Offset:7` where the key would be.
        let has_extra_column = includes_column || key.starts_with(b"Offset:");

        let column_bit = if has_extra_column { EXTRA_COLUMN } else { 0 };
        column_bit | u8::from(is_quoted) << 1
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
        parse_next_line(text, is_end, |text, has_line_feed| {
            let has_line_ending = has_line_feed || text.ends_with(b"\r");
            self.parse_line(strip_carriage_return(text), has_line_ending, line, sink)
                .map_err(|error| (line, error))
        })
    }

    fn fork(&self) -> Option<Box<dyn RecordParser>> {
        // ksqlDB's key format depends on earlier lines.
        if self.ksql.is_some() {
            return None;
        }
        Some(Box::new(self.clone()))
    }
}

/// Splits `text` into `fields`, and stores them in `row`: from the left up to the greedy field, and
/// from the right after it. Returns `None` if a literal text is missing.
#[inline(always)]
fn split_fields<'a>(
    text: &'a [u8],
    fields: &[Field],
    greedy_field: usize,
    row: &mut Row<'a>,
) -> Option<()> {
    let mut set = |slot: Option<usize>, text: &'a [u8]| {
        if let Some(slot) = slot {
            row.set(slot, Cell::Text(text));
        }
    };
    // Comparing with an empty literal is very slow in glibc's `memcmp` for AVX-512.
    let (_, suffix) = fields.last()?;
    let mut rest = if suffix.is_empty() { text } else { text.strip_suffix(&**suffix)? };

    let (left, right) = fields.split_at_checked(greedy_field)?;
    for (slot, after) in left {
        let (text, remaining) = rest.split_at(memmem::find(rest, after)?);
        set(*slot, text);
        rest = remaining.get(after.len()..)?;
    }
    for ((_, before), (slot, _)) in right.iter().zip(right.iter().skip(1)).rev() {
        let (remaining, text) = rest.split_at(memmem::rfind(rest, before)?);
        set(*slot, text.get(before.len()..)?);
        rest = remaining;
    }
    set(right.first()?.0, rest);
    Some(())
}

/// Splits a line format into the literal text before its first field, and its fields. The error is
/// the requirement that the format violates.
fn parse_fields(format: &str) -> Result<(Vec<u8>, Vec<Field>), &'static str> {
    let mut prefix = Vec::new();
    let mut fields = Vec::<Field>::new();
    let line = format.strip_suffix("\\n").or(format.strip_suffix('\n')).unwrap_or(format);
    let mut bytes = line.bytes();
    while let Some(byte) = bytes.next() {
        let next = if b"%\\".contains(&byte) { bytes.next() } else { None };
        let literal = fields.last_mut().map_or(&mut prefix, |(_, literal)| literal);
        match (byte, next) {
            (b'\n', _) | (b'\\', Some(b'n')) => return Err("be one line"),
            (b'\\', Some(b't')) => literal.push(b'\t'),
            (b'%', Some(letter)) if letter != b'%' => {
                let slot = slot_for_letter(letter)
                    .ok_or("use only the placeholders %k %K %p %o %T %t %s %S %h")?;
                if fields.last().is_some_and(|(_, literal)| literal.is_empty()) {
                    return Err("have a separator between its placeholders");
                }
                fields.push((slot, Vec::new()));
            }
            _ => literal.push(next.unwrap_or(byte)),
        }
    }
    Ok((prefix, fields))
}

/// Returns whether the start of a format ends inside double quotes. In a line of JSON, a skipped
/// field may open them.
fn ends_inside_quotes(format_prefix: &str) -> bool {
    format_prefix.matches('"').count() % 2 == 1 || format_prefix.starts_with("{\"")
}

/// Returns whether a text has a label for a key: a word that ends in `key`, followed by a space, a
/// quote or a sign such as `=`. `messageKey=7` has one, and `key.serializer` does not.
pub(super) fn has_key_label(text: &[u8]) -> bool {
    let mut words = text.windows(4).filter_map(<[u8]>::split_last);
    words.any(|(next, word)| word.eq_ignore_ascii_case(b"key") && b" :=\"'\\(".contains(next))
}

/// Escapes a text so that a line format matches it literally.
pub(super) fn escape_literal(text: &str) -> String {
    text.replace('\\', "\\\\").replace('%', "%%").replace('\t', "\\t")
}

/// Returns the slot for a letter after `%`: `Some(None)` if the field is not read, and `None` if
/// the letter is not supported.
fn slot_for_letter(letter: u8) -> Option<Option<usize>> {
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
