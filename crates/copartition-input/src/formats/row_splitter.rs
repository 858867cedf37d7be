//! Splits the text of a CSV or TSV file into rows and fields.
//!
//! Both format detection and `delimited`, the record parser for these files, use [`RowSplitter`].
//! It does not interpret the rows, so a header is split like a record.

use csv_core::{ReaderBuilder, Terminator};

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_FIELDS;

use super::byte_search;
use super::text_bytes::swap_line_endings;

/// The separator, quoting and line endings of a delimited table.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    pub(super) separator: u8,
    /// Whether a quote at the start of a field encloses it. Some tools never quote.
    pub(super) has_quotes: bool,
    /// Whether carriage returns and line feeds were swapped, because the file's lines end in
    /// carriage returns.
    pub(super) has_swapped_line_endings: bool,
}

/// Splits one row at a time into fields, without copying them unless the row has quotes.
pub(super) struct RowSplitter {
    dialect: Dialect,
    /// Where the fields of the last row end: in its text, or in `unquoted` if it has quotes.
    ends: Vec<usize>,
    /// Whether the last row has a quoted field.
    has_quotes: bool,
    /// Whether the last text ended inside a quoted field.
    is_in_quotes: bool,
    /// The fields of the last row without quotes and separators, if it has a quoted field.
    unquoted: Vec<u8>,
    /// Removes the quotes. It is created when the first quoted field is found.
    csv: Option<Box<csv_core::Reader>>,
}

impl RowSplitter {
    pub(super) fn new(dialect: Dialect) -> Self {
        let (ends, unquoted) = (Vec::new(), Vec::new());
        Self { dialect, ends, has_quotes: false, is_in_quotes: false, unquoted, csv: None }
    }

    #[inline]
    pub(super) const fn dialect(&self) -> Dialect {
        self.dialect
    }

    /// Returns whether the last row has a quoted field.
    pub(super) const fn has_quotes(&self) -> bool {
        self.has_quotes
    }

    /// Returns whether the last text ended inside a quoted field.
    pub(super) const fn is_in_quotes(&self) -> bool {
        self.is_in_quotes
    }

    /// Returns the number of fields of the last row.
    #[inline]
    pub(super) fn field_count(&self) -> usize {
        self.ends.len()
    }

    /// Returns a field of the last row, which is at the start of `text`. A field that the row
    /// does not have is empty. The last call of [`Self::split`] must have returned a row.
    #[inline]
    #[expect(clippy::indexing_slicing, reason = "`ends` has ascending positions within the row")]
    pub(super) fn field<'a>(&'a self, text: &'a [u8], index: usize) -> &'a [u8] {
        let Some(&end) = self.ends.get(index) else { return &[] };
        // In `unquoted`, no separators are left between the fields.
        let (text, separator_bytes) =
            if self.has_quotes { (&*self.unquoted, 0) } else { (text, 1) };
        let start = self.ends.get(index.wrapping_sub(1)).map_or(0, |end| end + separator_bytes);
        &text[start..end]
    }

    /// Returns all fields of the last row, which is at the start of `text`.
    pub(super) fn fields<'a>(&'a self, text: &'a [u8]) -> impl Iterator<Item = &'a [u8]> {
        (0..self.field_count()).map(move |index| self.field(text, index))
    }

    /// Splits the row at the start of `text`, and returns its length in bytes and its number of
    /// lines. Returns `None` if the row is incomplete.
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
        let (mut position, mut field_start) = (0, 0);
        let length = loop {
            // Both a line feed and a carriage return are less than `b'\r' + 1`.
            position = byte_search::find_byte(text, position, [separator, b'"'], b'\r' + 1);
            match text.get(position) {
                Some(byte) if *byte == separator => {
                    self.ends.push(position);
                    if self.ends.len() >= MAX_FIELDS {
                        return Err(
                            format!("the row exceeds the limit of {MAX_FIELDS} fields").into()
                        );
                    }
                    field_start = position + 1;
                }
                Some(b'\n') => break position + 1,
                Some(b'"') if has_quotes && position == field_start => {
                    match self.find_closing_quote(text, position, is_end)? {
                        Some(closing_quote) => position = closing_quote,
                        None => return Ok(None),
                    }
                }
                Some(b'\r') => {
                    let carriage_returns =
                        text.iter().skip(position).take_while(|byte| **byte == b'\r').count();
                    match text.get(position + carriage_returns) {
                        Some(b'\n') => break position + carriage_returns + 1,
                        None if is_end => break position + carriage_returns,
                        Some(next) if has_quotes => {
                            return Err(lone_carriage_return_message(*next).into());
                        }
                        _ => position += carriage_returns - 1,
                    }
                }
                Some(_) => {}
                None if is_end && position > 0 => break position,
                None => return Ok(None),
            }
            position += 1;
        };
        self.ends.push(position);
        let line_count = if self.has_quotes {
            let (row, _) = text.split_at(position);
            self.unquote(row)
        } else {
            1
        };
        Ok(Some((length, line_count)))
    }

    /// Returns the index of the quote that closes the one at `position`, or `None` if more text is
    /// needed.
    fn find_closing_quote(
        &mut self,
        text: &[u8],
        mut position: usize,
        is_end: bool,
    ) -> Result<Option<usize>, Error> {
        (self.has_quotes, self.is_in_quotes) = (true, true);
        loop {
            position = byte_search::find_byte(text, position + 1, *b"\"", 0);
            match (text.get(position), text.get(position + 1)) {
                (None, _) if is_end => {
                    return Err("a quoted field has no closing quote".into());
                }
                (_, None) if !is_end => return Ok(None),
                // Two quotes stand for one inside the field.
                (_, Some(b'"')) => position += 1,
                (_, Some(next)) if ![self.dialect.separator, b'\r', b'\n'].contains(next) => {
                    return Err(format!(
                        "a quoted field must be followed by a {} or a line break, got '{}'",
                        separator_name(self.dialect.separator),
                        next.escape_ascii()
                    )
                    .into());
                }
                _ => break,
            }
        }
        self.is_in_quotes = false;
        Ok(Some(position))
    }

    /// Copies the fields of a row with quotes to `unquoted`, and returns the row's number of lines.
    #[expect(clippy::indexing_slicing, reason = "the reader writes no more than the buffers hold")]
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
        let first_line = csv.line();
        let (_, _, written, field_count) = csv.read_record(row, unquoted, ends);
        csv.read_record(b"\n", &mut unquoted[written..], &mut ends[field_count..]);
        if dialect.has_swapped_line_endings {
            swap_line_endings(unquoted);
        }
        csv.line() - first_line
    }
}

/// Returns a separator's name for messages, such as `comma`.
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
fn lone_carriage_return_message(next: u8) -> String {
    let next = next.escape_ascii();
    format!("a carriage return outside quotes must be followed by a line feed, got '{next}'")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `split` and the CSV reader each find the fields of a quoted row, and must agree on them.
    #[test]
    fn the_fields_of_every_short_row_hold_all_its_letters() {
        let mut texts = vec![Vec::new()];
        for _ in 0..6 {
            let extend = |text: &Vec<u8>| b"a,\"\r\n".map(|byte| [text, &[byte][..]].concat());
            texts = texts.iter().flat_map(extend).collect();
        }
        let count_letters = |text: &[u8]| text.iter().filter(|byte| **byte == b'a').count();

        // A `sep=` line can name an unusual separator.
        for separator in *b",\"\r" {
            let dialect = Dialect { separator, has_quotes: true, has_swapped_line_endings: false };
            let mut splitter = RowSplitter::new(dialect);
            for text in &texts {
                let Ok(Some((length, _))) = splitter.split(text, true) else { continue };
                let (row, _) = text.split_at(length);
                let letters: usize = splitter.fields(row).map(count_letters).sum();
                assert_eq!(letters, count_letters(row), "{}", text.escape_ascii());
                assert_eq!(splitter.field(row, splitter.field_count()), b"");
            }
        }
    }
}
