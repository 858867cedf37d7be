//! Copies keys to one buffer, since in JavaScript they are separate objects.

use copartition::key::KeyFormat;
use copartition::{Error, Keys, Validity};

use crate::convert::failure::Failure;

/// A column of copied keys.
#[derive(Default)]
pub(crate) struct WrittenKeys {
    bytes: Vec<u8>,
    /// Where each key ends.
    ends: Vec<i64>,
    /// A bitmap of the keys that are not null.
    validity: Vec<u8>,
}

impl WrittenKeys {
    /// The number of keys, including null keys.
    pub(crate) fn len(&self) -> usize {
        self.ends.len().saturating_sub(1)
    }

    /// Key `row`; `None` if it is null.
    pub(crate) fn get(&self, row: usize) -> Option<&[u8]> {
        let (start, end) = (*self.ends.get(row)? as usize, *self.ends.get(row + 1)? as usize);
        let is_there = self.validity.get(row / 8)? >> (row % 8) & 1 == 1;
        if is_there { self.bytes.get(start..end) } else { None }
    }

    /// Appends a key.
    pub(crate) fn push(&mut self, key: Option<&[u8]>) {
        self.bytes.extend_from_slice(key.unwrap_or_default());
        self.end(key.is_some());
    }

    /// Appends the key for `text` in a format; `row` is its index for errors.
    ///
    /// # Errors
    ///
    /// `key_type` if it is invalid in this format.
    pub(crate) fn encode(
        &mut self,
        text: Option<&[u8]>,
        format: KeyFormat,
        row: usize,
    ) -> Result<(), Failure> {
        if let Some(text) = text {
            format.encode(text, &mut self.bytes).map_err(|error| error.at_row(row))?;
        }
        self.end(text.is_some());
        Ok(())
    }

    /// All keys, as a column for the core.
    pub(crate) fn keys(&self) -> Result<Keys<'_>, Error> {
        let validity = Validity::new(&self.validity, 0, self.len())?;
        Keys::with_large_offsets(&self.bytes, &self.ends)?.with_validity(validity)
    }

    fn end(&mut self, is_there: bool) {
        if self.ends.is_empty() {
            self.ends.push(0);
        }
        let row = self.ends.len() - 1;
        if row.is_multiple_of(8) {
            self.validity.push(0);
        }
        if let Some(byte) = self.validity.last_mut() {
            *byte |= u8::from(is_there) << (row % 8);
        }
        self.ends.push(self.bytes.len() as i64);
    }
}
