//! A JSON tokenizer that borrows from its input and builds no tree.
//!
//! `serde_json` cannot be used: it requires UTF-8, which `kcat -J` does not guarantee, and a record
//! must be readable from a part of an array.

use super::row::Cell;
use super::{byte_search, json_string};

/// A cursor in a JSON text.
pub(super) struct JsonScanner<'a> {
    text: &'a [u8],
    pub(super) position: usize,
    /// The number of line feeds before `position`.
    pub(super) line_count: u64,
    /// A hash of the field names that `FieldPaths` has seen, which identifies the object's set of
    /// fields.
    pub(super) names_hash: u64,
}

/// Why a value cannot be read.
#[derive(Clone, Copy)]
pub(super) enum ScanError {
    /// The text ends inside the value.
    UnexpectedEnd,
    /// This was expected at the scanner's position. The double reference keeps the error small.
    Expected(&'static &'static str),
    /// The field that fills this slot occurs twice.
    DuplicateField(usize),
}

/// The deepest nesting that is accepted. Deeper values could overflow the stack.
const MAX_DEPTH: usize = 128;

impl<'a> JsonScanner<'a> {
    pub(super) fn new(text: &'a [u8]) -> Self {
        Self { text, position: 0, line_count: 0, names_hash: 0 }
    }

    /// Returns the text that has not been scanned yet.
    #[expect(clippy::indexing_slicing, reason = "the position only moves past bytes that exist")]
    pub(super) fn rest(&self) -> &'a [u8] {
        &self.text[self.position..]
    }

    /// Returns the text from `start` to the scanner's position.
    #[inline]
    #[expect(clippy::indexing_slicing, reason = "`start` is an earlier position of the scanner")]
    pub(super) fn text_since(&self, start: usize) -> &'a [u8] {
        &self.text[start..self.position]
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

    /// Reads any value. `depth` is the number of arrays and objects around it.
    #[inline(always)]
    pub(super) fn scan_value(&mut self, depth: usize) -> Result<Cell<'a>, ScanError> {
        match self.peek()? {
            b'"' => self.scan_string(),
            b'0'..=b'9' => Ok(self.scan_number()),
            b'{' | b'[' => self.scan_nested(depth),
            _ => self.scan_literal(),
        }
    }

    /// Reads the object that starts here. `visit` gets each field's name, and must read its value.
    #[inline(always)]
    pub(super) fn scan_object(
        &mut self,
        mut visit: impl FnMut(&mut Self, &[u8]) -> Result<(), ScanError>,
    ) -> Result<(), ScanError> {
        self.position += 1;
        let mut has_more = !self.consume_if(b'}')?;
        while has_more {
            let decoded;
            let name = match self.scan_field_name()? {
                Cell::Text(name) => name,
                escaped => {
                    decoded = escaped.text().unwrap_or_default();
                    &decoded
                }
            };
            visit(self, name)?;
            has_more = self.consume_separator(b'}')?;
        }
        Ok(())
    }

    /// Reads the array that starts here, and passes each element to `visit`. `depth` is that of the
    /// elements.
    pub(super) fn scan_array(
        &mut self,
        depth: usize,
        mut visit: impl FnMut(Cell<'a>),
    ) -> Result<(), ScanError> {
        self.position += 1;
        let mut has_more = !self.consume_if(b']')?;
        while has_more {
            visit(self.scan_value(depth)?);
            has_more = self.consume_separator(b']')?;
        }
        Ok(())
    }

    /// Reads a field's name and its colon.
    #[inline(always)]
    pub(super) fn scan_field_name(&mut self) -> Result<Cell<'a>, ScanError> {
        if self.peek()? != b'"' {
            return Err(ScanError::Expected(&"a name in double quotes"));
        }
        let name = self.scan_string()?;
        if self.consume_if(b':')? { Ok(name) } else { Err(ScanError::Expected(&"a colon")) }
    }

    /// Skips white space, and consumes the next byte if it is `byte`. Returns whether it was.
    #[inline(always)]
    fn consume_if(&mut self, byte: u8) -> Result<bool, ScanError> {
        let is_next = self.peek()? == byte;
        self.position += usize::from(is_next);
        Ok(is_next)
    }

    /// Consumes a comma or the closing bracket. Returns whether another item follows.
    #[inline(always)]
    fn consume_separator(&mut self, closing_bracket: u8) -> Result<bool, ScanError> {
        if self.consume_if(b',')? {
            return Ok(true);
        }
        if self.consume_if(closing_bracket)? {
            Ok(false)
        } else {
            Err(ScanError::Expected(&"a comma or a closing bracket"))
        }
    }

    /// Reads an array or an object, and returns its text.
    fn scan_nested(&mut self, depth: usize) -> Result<Cell<'a>, ScanError> {
        let start = self.position;
        if depth >= MAX_DEPTH {
            return Err(ScanError::Expected(&"at most 128 levels of nesting"));
        }
        if self.peek()? == b'[' {
            self.scan_array(depth + 1, drop)?;
        } else {
            self.scan_object(|scanner, _| scanner.scan_value(depth + 1).map(drop))?;
        }
        Ok(Cell::NestedJson(self.text_since(start)))
    }

    #[inline(always)]
    #[expect(clippy::indexing_slicing, reason = "the closing quote was found at `end`")]
    fn scan_string(&mut self) -> Result<Cell<'a>, ScanError> {
        let start = self.position + 1;
        let end = byte_search::find_byte(self.text, start, *br#""\"#, b' ');
        if self.text.get(end) != Some(&b'"') {
            return self.scan_escaped_string(start, end);
        }
        self.position = end + 1;
        Ok(Cell::Text(&self.text[start..end]))
    }

    /// Continues the string that began at `start`, from the first byte that is not plain text.
    fn scan_escaped_string(
        &mut self,
        start: usize,
        mut position: usize,
    ) -> Result<Cell<'a>, ScanError> {
        let mut decoded_length = position - start;
        loop {
            self.position = position;
            match self.rest() {
                [] | [b'\\'] => return Err(ScanError::UnexpectedEnd),
                [b'"', ..] => break,
                escape @ [b'\\', ..] => {
                    let (character, escape_length) = json_string::decode_escape(escape);
                    decoded_length += character.len_utf8();
                    position += escape_length;
                }
                _ => return Err(ScanError::Expected(&"a closing quote")),
            }
            let next = byte_search::find_byte(self.text, position, *br#""\"#, b' ');
            decoded_length += next - position;
            position = next;
        }
        let escaped = self.text_since(start);
        self.position += 1;
        Ok(Cell::EscapedText(escaped, u32::try_from(decoded_length).unwrap_or(u32::MAX)))
    }

    /// Reads the characters of a number. They are validated only where the number is used.
    #[inline(always)]
    fn scan_number(&mut self) -> Cell<'a> {
        let start = self.position;
        self.position = byte_search::skip_digits(self.text, start);
        let rest = self.rest();
        let is_end = |byte: &u8| !matches!(byte, b'0'..=b'9' | b'.' | b'-' | b'+' | b'e' | b'E');
        self.position += rest.iter().position(is_end).unwrap_or(rest.len());
        Cell::Number(self.text_since(start))
    }

    /// Reads a literal such as `null`, or a negative number.
    fn scan_literal(&mut self) -> Result<Cell<'a>, ScanError> {
        // The last three are not JSON, but Python writes them.
        const LITERALS: [(&[u8], Cell<'_>); 6] = [
            (b"null", Cell::Null),
            (b"true", Cell::Boolean(true)),
            (b"false", Cell::Boolean(false)),
            (b"NaN", Cell::Null),
            (b"Infinity", Cell::Number(b"Infinity")),
            (b"-Infinity", Cell::Number(b"-Infinity")),
        ];
        let rest = self.rest();
        if let [b'-', b'0'..=b'9', ..] = rest {
            return Ok(self.scan_number());
        }
        if let Some((literal, cell)) =
            LITERALS.iter().find(|(literal, _)| rest.starts_with(literal))
        {
            self.position += literal.len();
            return Ok(*cell);
        }
        let is_truncated = LITERALS.iter().any(|(literal, _)| literal.starts_with(rest));
        Err(if is_truncated { ScanError::UnexpectedEnd } else { ScanError::Expected(&"a value") })
    }
}
