//! Converts the values of a column to [`Keys`], for the language bindings.
//!
//! A binding locates the column's buffers, such as those of an Arrow array. Values that already are
//! key bytes are borrowed without copying. Other values, such as integers or hexadecimal text, are
//! converted according to a [`KeyFormat`] and kept in a [`KeyStore`].

mod integers;

use alloc::string::ToString;
use alloc::vec::Vec;

use crate::key::{KeyFormat, KeyInput, KeyValue, UUID_TEXT_LEN, uuid};
use crate::{Error, Keys, Validity};

pub use integers::Integers;
use integers::OutOfRange;

/// Owns the converted keys of one column. Its methods fail with `key_type` for a value that is
/// invalid in the key format.
///
/// Use a new store for each column, and fill it either with one `of_` method or with
/// the `push` methods. The methods share buffers and do not clear them.
#[derive(Default)]
pub struct KeyStore {
    /// The bytes of all keys, concatenated.
    bytes: Vec<u8>,
    /// Arrow-style offsets into `bytes`: a leading 0, then the end of each key. The vector is empty
    /// until the first key is pushed.
    offsets: Vec<i64>,
    /// A bitmap of the keys that are not null.
    validity: Vec<u8>,
    /// The values converted for [`KeyFormat::Int`].
    ints: Vec<i32>,
    /// The values converted for [`KeyFormat::Long`].
    longs: Vec<i64>,
    /// The row number that errors report for the first key, or `None` to report no rows.
    first_row: Option<usize>,
}

impl KeyStore {
    /// Creates a store whose errors include the key's row number, counted from `first_row`.
    pub fn starting_at(first_row: usize) -> Self {
        Self { first_row: Some(first_row), ..Self::default() }
    }

    /// Converts a column of text, or of binary values if `is_text` is false, to keys according to
    /// `format`. If `format` is `None` or `utf8`, the column is returned unchanged.
    pub fn of_byte_strings<'a>(
        &'a mut self,
        values: Keys<'a>,
        is_text: bool,
        format: Option<KeyFormat>,
    ) -> Result<Keys<'a>, Error> {
        let format = format.unwrap_or(KeyFormat::Utf8);
        if format == KeyFormat::Utf8 {
            return Ok(values);
        }

        for row in 0..values.len() {
            let value = values.get(row);
            let input = value.as_deref().map(|bytes| KeyInput::from_bytes(bytes.into(), is_text));
            self.push(input.as_ref(), format)?;
        }
        self.keys()
    }

    /// Converts a column of integers to keys according to `format`.
    pub fn of_integers<'a>(
        &'a mut self,
        numbers: &'a Integers<'_>,
        validity: Option<Validity<'a>>,
        format: KeyFormat,
    ) -> Result<Keys<'a>, Error> {
        let first_row = self.first_row;
        let out_of_range_error = |OutOfRange { row, value }| {
            add_row_number(format.invalid_text_error(value.to_string().as_bytes()), first_row, row)
        };
        let keys = match (format, numbers) {
            (KeyFormat::Int, Integers::Int32(numbers)) => Keys::ints(numbers),
            (KeyFormat::Long, Integers::Int64(numbers)) => Keys::longs(numbers),
            (KeyFormat::Int, _) => {
                self.ints = numbers.convert(validity).map_err(out_of_range_error)?;
                Keys::ints(&self.ints)
            }
            (KeyFormat::Long, _) => {
                self.longs = numbers.convert(validity).map_err(out_of_range_error)?;
                Keys::longs(&self.longs)
            }
            _ => {
                for row in 0..numbers.len() {
                    let number = if is_valid(validity, row) { numbers.get(row) } else { None };
                    self.push(number.map(integer_to_input).as_ref(), format)?;
                }
                return self.keys();
            }
        };
        with_nulls(keys, validity)
    }

    /// Converts binary UUIDs to their 36-character text, which Java's `UUIDSerializer` sends.
    pub fn of_uuids(&mut self, uuids: &[[u8; 16]]) -> Result<Keys<'_>, Error> {
        let mut texts = reserve(uuids.len())?;
        texts.extend(uuids.iter().copied().map(uuid));
        self.bytes = texts.into_flattened();
        Keys::fixed(&self.bytes, UUID_TEXT_LEN, uuids.len())
    }

    /// Returns a column of `len` null keys.
    pub fn of_nulls(&mut self, len: usize) -> Result<Keys<'_>, Error> {
        self.validity = bitmap(len, [])?;
        // Keys of width 0 need no bytes, and the bitmap marks each of them as null.
        Keys::fixed(&[], 0, len)?.with_validity(Validity::new(&self.validity, 0, len)?)
    }

    /// Converts `input` according to `format` and appends the key. `None` appends a null key.
    #[inline]
    pub fn push(&mut self, input: Option<&KeyInput<'_>>, format: KeyFormat) -> Result<(), Error> {
        if let Some(input) = input {
            format
                .encode_input(input, &mut self.bytes)
                .map_err(|error| add_row_number(error, self.first_row, self.rows()))?;
        }
        self.end_key(input.is_some());
        Ok(())
    }

    /// Appends a key that needs no conversion. `None` appends a null key.
    #[inline]
    pub fn push_encoded(&mut self, key: Option<&[u8]>) {
        self.bytes.extend_from_slice(key.unwrap_or_default());
        self.end_key(key.is_some());
    }

    /// Completes the key whose bytes have just been appended to `bytes`.
    #[inline]
    fn end_key(&mut self, is_valid: bool) {
        let row = self.rows();
        if row == 0 {
            self.offsets.push(0);
        }

        // Append one bit to the validity bitmap, starting a new byte every eight rows.
        if row.is_multiple_of(8) {
            self.validity.push(0);
        }
        if let Some(byte) = self.validity.last_mut() {
            *byte |= u8::from(is_valid) << (row % 8);
        }
        self.offsets.push(self.bytes.len() as i64);
    }

    /// Returns the number of appended keys, including null keys.
    pub fn rows(&self) -> usize {
        self.offsets.len().saturating_sub(1)
    }

    /// Returns the appended key in `row`, or `None` if it is null or `row` is out of bounds.
    pub fn get(&self, row: usize) -> Option<&[u8]> {
        let start = *self.offsets.get(row)? as usize;
        let end = *self.offsets.get(row + 1)? as usize;
        let is_valid = (self.validity.get(row / 8)? >> (row % 8)) & 1 == 1;
        if is_valid { self.bytes.get(start..end) } else { None }
    }

    /// Returns all appended keys.
    pub fn keys(&self) -> Result<Keys<'_>, Error> {
        let validity = Validity::new(&self.validity, 0, self.rows())?;
        Keys::with_large_offsets(&self.bytes, &self.offsets)?.with_validity(validity)
    }
}

/// Attaches the validity bitmap to `keys`, if the column has one.
pub fn with_nulls<'a>(keys: Keys<'a>, validity: Option<Validity<'a>>) -> Result<Keys<'a>, Error> {
    keys.with_optional_validity(validity)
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

/// Returns an empty vector with capacity for `len` values. A column can claim any length, so a
/// failed allocation returns an error instead of aborting the process.
pub fn reserve<T>(len: usize) -> Result<Vec<T>, Error> {
    let mut values = Vec::new();
    let reserved = values.try_reserve_exact(len);
    reserved.map_err(|_| Error::column(format_args!("{len} rows do not fit into memory")))?;
    Ok(values)
}

/// Converts an element of [`Integers`]. A `u64` above the range of `i64` becomes its decimal text.
fn integer_to_input(number: i128) -> KeyInput<'static> {
    match i64::try_from(number) {
        Ok(number) => KeyInput::Value(KeyValue::Integer(number)),
        Err(_) => KeyInput::Text(number.to_string().into_bytes().into()),
    }
}

/// Adds the row number `first_row + row` to `error`, unless `first_row` is `None`.
fn add_row_number(error: Error, first_row: Option<usize>, row: usize) -> Error {
    match first_row {
        Some(first_row) => error.at_row(first_row + row),
        None => error,
    }
}
