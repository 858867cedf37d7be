//! Turns a column's values into [`Keys`], for the wrappers.
//!
//! A wrapper finds a column's memory in its own language. Values that already are key bytes stay there.
//! Others, such as numbers or hexadecimal text, are converted into a [`KeyStore`].

mod integers;

use alloc::string::ToString;
use alloc::vec::Vec;

use crate::key::{KeyFormat, uuid};
use crate::{Error, Keys, Validity};

pub use integers::Integers;

/// Owns the converted keys of one column. Its methods fail with `key_type` for a value that is invalid
/// in the key format.
#[derive(Default)]
pub struct KeyStore {
    bytes: Vec<u8>,
    /// A 0, and then where each key ends.
    offsets: Vec<i64>,
    /// A bitmap of the keys that are not null.
    validity: Vec<u8>,
    ints: Vec<i32>,
    longs: Vec<i64>,
    first_row: Option<usize>,
}

impl KeyStore {
    /// Makes a store whose errors name the key's row, counted from `first_row`.
    pub fn starting_at(first_row: usize) -> Self {
        Self { first_row: Some(first_row), ..Self::default() }
    }

    /// Returns the keys that a format makes of texts. Without a format, the texts are the keys.
    pub fn of_texts<'a>(
        &'a mut self,
        texts: Keys<'a>,
        format: Option<KeyFormat>,
    ) -> Result<Keys<'a>, Error> {
        let Some(format) = format.filter(|format| *format != KeyFormat::Utf8) else {
            return Ok(texts);
        };
        (0..texts.len()).try_for_each(|row| self.push(texts.get(row).as_deref(), format))?;
        self.keys()
    }

    /// Returns the keys that a format makes of whole numbers.
    pub fn of_integers<'a>(
        &'a mut self,
        numbers: &'a Integers<'_>,
        validity: Option<Validity<'a>>,
        format: KeyFormat,
    ) -> Result<Keys<'a>, Error> {
        let first_row = self.first_row;
        let too_large = |(row, number): (usize, i128)| {
            at_row(format.invalid_text_error(number.to_string().as_bytes()), first_row, row)
        };
        let keys = match (format, numbers) {
            (KeyFormat::Int, Integers::Int32(numbers)) => Keys::ints(numbers),
            (KeyFormat::Long, Integers::Int64(numbers)) => Keys::longs(numbers),
            (KeyFormat::Int, _) => {
                self.ints = numbers.convert(validity).map_err(too_large)?;
                Keys::ints(&self.ints)
            }
            (KeyFormat::Long, _) => {
                self.longs = numbers.convert(validity).map_err(too_large)?;
                Keys::longs(&self.longs)
            }
            _ => {
                for row in 0..numbers.len() {
                    let number = numbers.get(row).filter(|_| is_valid(validity, row));
                    self.push(number.map(|it| it.to_string().into_bytes()).as_deref(), format)?;
                }
                return self.keys();
            }
        };
        with_nulls(keys, validity)
    }

    /// Returns the text of each UUID, which is what Java's serializer sends.
    pub fn of_uuids(&mut self, uuids: &[[u8; 16]]) -> Result<Keys<'_>, Error> {
        let mut texts = reserve(uuids.len())?;
        texts.extend(uuids.iter().copied().map(uuid));
        self.bytes = texts.into_flattened();
        Keys::fixed(&self.bytes, 36, uuids.len())
    }

    /// Returns so many null keys.
    pub fn of_nulls(&mut self, len: usize) -> Result<Keys<'_>, Error> {
        self.validity = bitmap(len, [])?;
        Keys::fixed(&[], 0, len)?.with_validity(Validity::new(&self.validity, 0, len)?)
    }

    /// Appends the key that a format makes of a text; `None` is a null key.
    #[inline]
    pub fn push(&mut self, text: Option<&[u8]>, format: KeyFormat) -> Result<(), Error> {
        let row = self.rows();
        match text {
            Some(text) if format == KeyFormat::Utf8 => self.bytes.extend_from_slice(text),
            Some(text) => format
                .encode(text, &mut self.bytes)
                .map_err(|why| at_row(why, self.first_row, row))?,
            None => {}
        }
        if row == 0 {
            self.offsets.push(0);
        }
        if row.is_multiple_of(8) {
            self.validity.push(0);
        }
        if let Some(byte) = self.validity.last_mut() {
            *byte |= u8::from(text.is_some()) << (row % 8);
        }
        self.offsets.push(self.bytes.len() as i64);
        Ok(())
    }

    /// Returns how many keys were appended, null keys too.
    pub fn rows(&self) -> usize {
        self.offsets.len().saturating_sub(1)
    }

    /// Returns an appended key; `None` if it is null.
    pub fn get(&self, row: usize) -> Option<&[u8]> {
        let (start, end) = (*self.offsets.get(row)? as usize, *self.offsets.get(row + 1)? as usize);
        let is_valid = self.validity.get(row / 8)? >> (row % 8) & 1 == 1;
        self.bytes.get(start..end).filter(|_| is_valid)
    }

    /// Returns all appended keys.
    pub fn keys(&self) -> Result<Keys<'_>, Error> {
        let validity = Validity::new(&self.validity, 0, self.rows())?;
        Keys::with_large_offsets(&self.bytes, &self.offsets)?.with_validity(validity)
    }
}

/// Marks the null keys, if the column has a bitmap.
pub fn with_nulls<'a>(keys: Keys<'a>, validity: Option<Validity<'a>>) -> Result<Keys<'a>, Error> {
    validity.map_or(Ok(keys), |validity| keys.with_validity(validity))
}

/// Returns whether a row is not null. A column without a bitmap has no nulls.
#[inline]
pub fn is_valid(validity: Option<Validity<'_>>, row: usize) -> bool {
    validity.is_none_or(|validity| validity.has(row))
}

/// Returns a bitmap of `len` rows, in which only `valid_rows` are not null.
pub fn bitmap(len: usize, valid_rows: impl IntoIterator<Item = usize>) -> Result<Vec<u8>, Error> {
    let mut bits = reserve(len.div_ceil(8))?;
    bits.resize(len.div_ceil(8), 0);
    for row in valid_rows {
        if let Some(byte) = bits.get_mut(row / 8) {
            *byte |= 1 << (row % 8);
        }
    }
    Ok(bits)
}

/// Makes room for `len` values. A column may claim any length, so this fails instead of aborting.
pub fn reserve<T>(len: usize) -> Result<Vec<T>, Error> {
    let mut room = Vec::new();
    let reserved = room.try_reserve_exact(len);
    reserved.map_err(|_| Error::column(format_args!("{len} rows do not fit into memory")))?;
    Ok(room)
}

fn at_row(error: Error, first_row: Option<usize>, row: usize) -> Error {
    match first_row {
        Some(first_row) => error.at_row(first_row + row),
        None => error,
    }
}
