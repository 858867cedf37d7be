//! Walks over JSON without building it.
//!
//! `serde_json` requires UTF-8, which `kcat -J` does not guarantee. Also, a record must be read from
//! a part of an array.

use super::row::Cell;
use super::{byte_search, json_string};

/// A place in a JSON text.
pub(super) struct JsonScanner<'a> {
    text: &'a [u8],
    pub(super) position: usize,
    /// The line ends before that place.
    pub(super) line_count: u64,
    /// A hash of the names that fields were looked for in.
    pub(super) names_hash: u64,
}

/// Why a value cannot be read.
#[derive(Clone, Copy)]
pub(super) enum ScanError {
    /// The text ends inside it.
    UnexpectedEnd,
    /// This was expected at the scanner's place.
    Expected(&'static &'static str),
    /// The field of this slot is there twice.
    DuplicateField(usize),
}

/// Deeper values could use up the stack.
const DEEPEST: usize = 128;

impl<'a> JsonScanner<'a> {
    pub(super) fn new(text: &'a [u8]) -> Self {
        Self { text, position: 0, line_count: 0, names_hash: 0 }
    }

    pub(super) fn rest(&self) -> &'a [u8] {
        self.text.get(self.position..).unwrap_or_default()
    }

    /// Returns the text from a place to the scanner's.
    #[inline]
    pub(super) fn text_since(&self, start: usize) -> &'a [u8] {
        self.text.get(start..self.position).unwrap_or_default()
    }

    /// Skips white space, and returns the next byte.
    #[inline(always)]
    pub(super) fn peek(&mut self) -> Result<u8, ScanError> {
        loop {
            let byte = *self.text.get(self.position).ok_or(ScanError::UnexpectedEnd)?;
            if byte > b' ' || !matches!(byte, b' ' | b'\t' | b'\r' | b'\n') {
                return Ok(byte);
            }
            self.line_count += u64::from(byte == b'\n');
            self.position += 1;
        }
    }

    /// Reads any value.
    #[inline(always)]
    pub(super) fn scan_value(&mut self, depth: usize) -> Result<Cell<'a>, ScanError> {
        match self.peek()? {
            b'"' => self.string(),
            b'0'..=b'9' => Ok(self.number()),
            b'{' | b'[' => self.nested(depth),
            _ => self.word(),
        }
    }

    /// Reads the object that starts here. `each` gets a member's name, and must read its value.
    #[inline(always)]
    pub(super) fn scan_object(
        &mut self,
        mut each: impl FnMut(&mut Self, &[u8]) -> Result<(), ScanError>,
    ) -> Result<(), ScanError> {
        self.position += 1;
        let mut is_more = !self.takes(b'}')?;
        while is_more {
            let decoded;
            let name = match self.scan_field_name()? {
                Cell::Text(name) => name,
                escaped => {
                    decoded = escaped.text().unwrap_or_default();
                    &decoded
                }
            };
            each(self, name)?;
            is_more = self.is_more(b'}')?;
        }
        Ok(())
    }

    /// Reads the array that starts here, whose elements are at this depth.
    pub(super) fn scan_array(
        &mut self,
        depth: usize,
        mut each: impl FnMut(Cell<'a>),
    ) -> Result<(), ScanError> {
        self.position += 1;
        let mut is_more = !self.takes(b']')?;
        while is_more {
            each(self.scan_value(depth)?);
            is_more = self.is_more(b']')?;
        }
        Ok(())
    }

    /// Reads a member's name and its colon.
    #[inline(always)]
    pub(super) fn scan_field_name(&mut self) -> Result<Cell<'a>, ScanError> {
        if self.peek()? != b'"' {
            return Err(ScanError::Expected(&"a name in double quotes"));
        }
        let name = self.string()?;
        self.takes(b':')?.then_some(name).ok_or(ScanError::Expected(&"a colon"))
    }

    #[inline(always)]
    fn takes(&mut self, byte: u8) -> Result<bool, ScanError> {
        let is_next = self.peek()? == byte;
        self.position += usize::from(is_next);
        Ok(is_next)
    }

    #[inline(always)]
    fn is_more(&mut self, end: u8) -> Result<bool, ScanError> {
        if self.takes(b',')? {
            return Ok(true);
        }
        self.takes(end)?
            .then_some(false)
            .ok_or(ScanError::Expected(&"a comma or a closing bracket"))
    }

    fn nested(&mut self, depth: usize) -> Result<Cell<'a>, ScanError> {
        let start = self.position;
        if depth >= DEEPEST {
            return Err(ScanError::Expected(&"at most 128 levels"));
        }
        if self.peek()? == b'[' {
            self.scan_array(depth + 1, drop)?;
        } else {
            self.scan_object(|scanner, _| scanner.scan_value(depth + 1).map(drop))?;
        }
        Ok(Cell::NestedJson(self.text_since(start)))
    }

    #[inline(always)]
    fn string(&mut self) -> Result<Cell<'a>, ScanError> {
        let start = self.position + 1;
        let end = byte_search::find_byte(self.text, start, [b'"', b'\\'], b' ');
        if self.text.get(end) != Some(&b'"') {
            return self.escaped_string(start, end);
        }
        self.position = end + 1;
        Ok(Cell::Text(self.text.get(start..end).unwrap_or_default()))
    }

    fn escaped_string(&mut self, start: usize, mut at: usize) -> Result<Cell<'a>, ScanError> {
        let mut length = at - start;
        loop {
            self.position = at;
            match self.rest() {
                [] | [b'\\'] => return Err(ScanError::UnexpectedEnd),
                [b'"', ..] => break,
                escape @ [b'\\', ..] => {
                    let (character, written) = json_string::decode_escape(escape);
                    length += character.len_utf8();
                    at += written;
                }
                _ => return Err(ScanError::Expected(&"a closing quote")),
            }
            let next = byte_search::find_byte(self.text, at, [b'"', b'\\'], b' ');
            length += next - at;
            at = next;
        }
        let escaped = self.text_since(start);
        self.position += 1;
        Ok(Cell::EscapedText(escaped, u32::try_from(length).unwrap_or(u32::MAX)))
    }

    /// The digits are checked where a number is used.
    #[inline(always)]
    fn number(&mut self) -> Cell<'a> {
        let start = self.position;
        self.position = byte_search::skip_digits(self.text, start);
        let rest = self.rest();
        let is_end = |byte: &u8| !matches!(byte, b'0'..=b'9' | b'.' | b'-' | b'+' | b'e' | b'E');
        self.position += rest.iter().position(is_end).unwrap_or(rest.len());
        Cell::Number(self.text_since(start))
    }

    fn word(&mut self) -> Result<Cell<'a>, ScanError> {
        // Python writes the last three.
        const WORDS: [(&[u8], Cell<'_>); 6] = [
            (b"null", Cell::Null),
            (b"true", Cell::Boolean(true)),
            (b"false", Cell::Boolean(false)),
            (b"NaN", Cell::Null),
            (b"Infinity", Cell::Number(b"Infinity")),
            (b"-Infinity", Cell::Number(b"-Infinity")),
        ];
        let rest = self.rest();
        if let [b'-', b'0'..=b'9', ..] = rest {
            return Ok(self.number());
        }
        if let Some((word, cell)) = WORDS.iter().find(|(word, _)| rest.starts_with(word)) {
            self.position += word.len();
            return Ok(*cell);
        }
        let is_cut = WORDS.iter().any(|(word, _)| word.starts_with(rest));
        Err(if is_cut { ScanError::UnexpectedEnd } else { ScanError::Expected(&"a value") })
    }
}
