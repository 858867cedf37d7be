//! Records as lines that follow a format of `kcat -f`, such as `%p\t%k`.

use memchr::memmem;

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::cell::{Cell, KEY, KEY_SIZE, OFFSET, PARTITION, Row, TIME, TOPIC, VALUE};
use super::container::{
    At, Container, Piece, Role, Sink, between_records, next_line, shown, without_return,
};
use super::json_string;
use super::ksql::KsqlKeys;
use super::null_words::may_be_null;
use super::tools::is_notice;

/// The fields of a line, and the texts between them.
#[derive(Clone)]
pub(super) struct Template {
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
    ksql: Option<KsqlKeys>,
    /// The usual length of the keys, if they are binary.
    binary_key_width: Option<usize>,
}

impl Template {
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
        let key = place(KEY).ok_or_else(|| wrong("have %k for the key"))?;
        let widest = place(VALUE).unwrap_or(key);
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
    pub(super) fn in_log<'a>(self, mut lines: impl Iterator<Item = &'a [u8]>) -> Self {
        let is_labelled = names_key(self.format.as_bytes()) && self.has(PARTITION);
        Self { is_log: is_labelled && lines.any(|line| self.split(line, 0).is_some()), ..self }
    }

    /// Reads ksqlDB's nulls; with `recovers` also its keys, in the format that it printed last.
    pub(super) fn of_ksql(self, recovers: bool) -> Self {
        Self { ksql: Some(KsqlKeys::new(recovers)), ..self }
    }

    pub(super) fn has(&self, slot: usize) -> bool {
        self.fields.iter().any(|(it, _)| *it == Some(slot))
    }

    /// Returns whether lines of another format are expected between the records, as in a log.
    pub(super) fn skips_other_lines(&self) -> bool {
        self.is_log || self.marker.is_some()
    }

    pub(super) fn starts_with_key(&self) -> bool {
        self.start.is_empty() && matches!(self.fields.first(), Some((Some(KEY), _)))
    }

    pub(super) fn ends_with_key(&self) -> bool {
        matches!(self.fields.last(), Some((Some(KEY), after)) if after.is_empty())
    }

    pub(super) fn text_after_key(&self) -> &[u8] {
        let key = self.fields.iter().find(|(slot, _)| *slot == Some(KEY));
        key.map_or(&[], |(_, after)| after)
    }

    /// Returns the fields of a line; `None` if it has another format.
    pub(super) fn split<'a>(&self, line: &'a [u8], number: u64) -> Option<Row<'a>> {
        let Some(mut row) = self.split_exactly(line, number) else {
            let is_bare =
                |key: &[u8]| may_be_null(key) || self.has_optional_quotes && !key.contains(&b'"');
            let mut row = self.unquoted.as_ref()?.split_exactly(line, number)?;
            match row.get(KEY) {
                Cell::Text(key) if is_bare(key) => {}
                // Python and Node.js change to double quotes for a key with an apostrophe.
                Cell::Text([b'"', key @ .., b'"'] | [b'b', b'"', key @ .., b'"'])
                    if key.contains(&b'\'') =>
                {
                    row.set(KEY, Cell::Text(key));
                }
                _ => return None,
            }
            return Some(row);
        };
        if let Cell::Text(key) = row.get(KEY)
            && self.has_double_quotes
            && json_string::is_escaped(key)
        {
            // Only the length of a value is ever used.
            row.set(KEY, Cell::Escaped(key, 0));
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
        row.get(PARTITION).whole().is_ok().then_some(row)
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
        sink: &mut dyn Sink,
    ) -> Result<Role, Error> {
        if self.ksql.as_mut().is_some_and(|ksql| ksql.see(line)) {
            return Ok(Role::Header);
        }
        // A message such as kcat's `% Reached end ... at offset 7` may fit a format too.
        let is_message = !self.is_log && matches!(line, [b'%' | b'[', ..]) && is_notice(line);
        let Some(mut row) = self.split(line, number).filter(|_| !is_message) else {
            let is_unmarked =
                self.marker.is_some_and(|it| memmem::find(line, it.as_bytes()).is_none());
            let kind = between_records(line).or(is_unmarked.then_some(SkippedKind::Continuation));
            let kind = kind.or((self.is_log && !names_key(line)).then_some(SkippedKind::Unknown));
            let wrong =
                || Error::got(format!("line must have the format '{}'", self.format), shown(line));
            return kind.map(Role::Skipped).ok_or_else(wrong);
        };
        if let (Cell::Text(key), None) = (row.get(KEY), self.marker) {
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
            row.unfinished = slot.filter(|_| after.is_empty()).map(|slot| slot as u8);
        }
        match &self.ksql {
            Some(ksql) => ksql.add(row, sink)?,
            None => sink.add(&row)?,
        }
        Ok(Role::Record)
    }
}

impl Container for Template {
    #[inline(always)]
    fn next(
        &mut self,
        text: &[u8],
        is_end: bool,
        line: u64,
        sink: &mut dyn Sink,
    ) -> Result<Option<Piece>, At> {
        next_line(text, is_end, |text, has_end| {
            let is_whole = has_end || text.ends_with(b"\r");
            self.add(without_return(text), is_whole, line, sink).map_err(|why| (line, why))
        })
    }

    fn fork(&self) -> Option<Box<dyn Container>> {
        self.ksql.is_none().then(|| Box::new(self.clone()) as _)
    }
}

/// Whether the start of a format ends inside double quotes. In a line of JSON, a skipped field may open them.
fn is_in_quotes(start: &str) -> bool {
    start.matches('"').count() % 2 == 1 || start.starts_with("{\"")
}

/// Whether a word of a text ends in `key`, as the label of a key does. `key.serializer` is another word.
pub(super) fn names_key(text: &[u8]) -> bool {
    let mut words = text.windows(4).filter_map(<[u8]>::split_last);
    words.any(|(next, word)| word.eq_ignore_ascii_case(b"key") && b" :=\"'\\(".contains(next))
}

/// Writes a text so that a line format has it as it is.
pub(super) fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\").replace('%', "%%").replace('\t', "\\t")
}

/// Returns the slot of one of kcat's letters, if its field is wanted.
fn slot_of(letter: u8) -> Option<Option<usize>> {
    Some(Some(match letter {
        b'k' => KEY,
        b'K' => KEY_SIZE,
        b'p' => PARTITION,
        b'o' => OFFSET,
        b'T' => TIME,
        b't' => TOPIC,
        b's' => VALUE,
        b'S' | b'h' => return Some(None),
        _ => return None,
    }))
}
