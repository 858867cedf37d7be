//! Walks over JSON without building it.
//!
//! `serde_json` requires UTF-8, which `kcat -J` does not guarantee. Also, a record must be read from
//! a part of an array.

use super::cell::Cell;
use super::{json_string, words};

/// A place in a JSON text.
pub(super) struct Scanner<'a> {
    text: &'a [u8],
    pub(super) at: usize,
    /// The line ends before that place.
    pub(super) lines: u64,
    /// A hash of the names that fields were looked for in.
    pub(super) names: u64,
}

/// Why a value cannot be read.
#[derive(Clone, Copy)]
pub(super) enum Stop {
    /// The text ends inside it.
    End,
    /// This was expected at the scanner's place.
    Expected(&'static &'static str),
    /// The field of this slot is there twice.
    Twice(usize),
}

/// Deeper values could use up the stack.
const DEEPEST: usize = 128;

impl<'a> Scanner<'a> {
    pub(super) fn new(text: &'a [u8]) -> Self {
        Self { text, at: 0, lines: 0, names: 0 }
    }

    pub(super) fn rest(&self) -> &'a [u8] {
        self.text.get(self.at..).unwrap_or_default()
    }

    /// Returns the text from a place to the scanner's.
    #[inline]
    pub(super) fn since(&self, start: usize) -> &'a [u8] {
        self.text.get(start..self.at).unwrap_or_default()
    }

    /// Skips white space, and returns the next byte.
    #[inline(always)]
    pub(super) fn peek(&mut self) -> Result<u8, Stop> {
        loop {
            let byte = *self.text.get(self.at).ok_or(Stop::End)?;
            if byte > b' ' || !matches!(byte, b' ' | b'\t' | b'\r' | b'\n') {
                return Ok(byte);
            }
            self.lines += u64::from(byte == b'\n');
            self.at += 1;
        }
    }

    /// Reads any value.
    #[inline(always)]
    pub(super) fn value(&mut self, depth: usize) -> Result<Cell<'a>, Stop> {
        match self.peek()? {
            b'"' => self.string(),
            b'0'..=b'9' => Ok(self.number()),
            b'{' | b'[' => self.nested(depth),
            _ => self.word(),
        }
    }

    /// Reads the object that starts here. `each` gets a member's name, and must read its value.
    #[inline(always)]
    pub(super) fn members(
        &mut self,
        mut each: impl FnMut(&mut Self, &[u8]) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        self.at += 1;
        let mut is_more = !self.takes(b'}')?;
        while is_more {
            let decoded;
            let name = match self.name()? {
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
    pub(super) fn elements(
        &mut self,
        depth: usize,
        mut each: impl FnMut(Cell<'a>),
    ) -> Result<(), Stop> {
        self.at += 1;
        let mut is_more = !self.takes(b']')?;
        while is_more {
            each(self.value(depth)?);
            is_more = self.is_more(b']')?;
        }
        Ok(())
    }

    /// Reads a member's name and its colon.
    #[inline(always)]
    pub(super) fn name(&mut self) -> Result<Cell<'a>, Stop> {
        if self.peek()? != b'"' {
            return Err(Stop::Expected(&"a name in double quotes"));
        }
        let name = self.string()?;
        self.takes(b':')?.then_some(name).ok_or(Stop::Expected(&"a colon"))
    }

    #[inline(always)]
    fn takes(&mut self, byte: u8) -> Result<bool, Stop> {
        let is_next = self.peek()? == byte;
        self.at += usize::from(is_next);
        Ok(is_next)
    }

    #[inline(always)]
    fn is_more(&mut self, end: u8) -> Result<bool, Stop> {
        if self.takes(b',')? {
            return Ok(true);
        }
        self.takes(end)?.then_some(false).ok_or(Stop::Expected(&"a comma or a closing bracket"))
    }

    fn nested(&mut self, depth: usize) -> Result<Cell<'a>, Stop> {
        let start = self.at;
        if depth >= DEEPEST {
            return Err(Stop::Expected(&"at most 128 levels"));
        }
        if self.peek()? == b'[' {
            self.elements(depth + 1, drop)?;
        } else {
            self.members(|scanner, _| scanner.value(depth + 1).map(drop))?;
        }
        Ok(Cell::Nested(self.since(start)))
    }

    #[inline(always)]
    fn string(&mut self) -> Result<Cell<'a>, Stop> {
        let start = self.at + 1;
        let end = words::find(self.text, start, [b'"', b'\\'], b' ');
        if self.text.get(end) != Some(&b'"') {
            return self.escaped_string(start, end);
        }
        self.at = end + 1;
        Ok(Cell::Text(self.text.get(start..end).unwrap_or_default()))
    }

    fn escaped_string(&mut self, start: usize, mut at: usize) -> Result<Cell<'a>, Stop> {
        let mut length = at - start;
        loop {
            self.at = at;
            match self.rest() {
                [] | [b'\\'] => return Err(Stop::End),
                [b'"', ..] => break,
                escape @ [b'\\', ..] => {
                    let (character, written) = json_string::escaped(escape);
                    length += character.len_utf8();
                    at += written;
                }
                _ => return Err(Stop::Expected(&"a closing quote")),
            }
            let next = words::find(self.text, at, [b'"', b'\\'], b' ');
            length += next - at;
            at = next;
        }
        let escaped = self.since(start);
        self.at += 1;
        Ok(Cell::Escaped(escaped, u32::try_from(length).unwrap_or(u32::MAX)))
    }

    /// The digits are checked where a number is used.
    #[inline(always)]
    fn number(&mut self) -> Cell<'a> {
        let start = self.at;
        self.at = words::skip_digits(self.text, start);
        let rest = self.rest();
        let is_end = |byte: &u8| !matches!(byte, b'0'..=b'9' | b'.' | b'-' | b'+' | b'e' | b'E');
        self.at += rest.iter().position(is_end).unwrap_or(rest.len());
        Cell::Number(self.since(start))
    }

    fn word(&mut self) -> Result<Cell<'a>, Stop> {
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
            self.at += word.len();
            return Ok(*cell);
        }
        let is_cut = WORDS.iter().any(|(word, _)| word.starts_with(rest));
        Err(if is_cut { Stop::End } else { Stop::Expected(&"a value") })
    }
}
