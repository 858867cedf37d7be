//! Reads the rows of one Arrow array as keys or integers, borrowing its buffers where possible.
//!
//! The entry points are [`ColumnType::with_keys`] and [`ColumnType::with_integers`]. Both locate
//! the column in the array as an [`ArraySlice`], which checks and reads the raw buffers. In every
//! layout but the null type, buffer 0 is the validity bitmap, and the values follow from buffer 1.

use std::borrow::Cow;
use std::ffi::c_void;
use std::ops::Range;

use copartition::column::{Integers, KeyStore, bitmap, reserve, with_nulls};
use copartition::key::KeyFormat;
use copartition::{Error, Keys, Validity};

use super::c_data::{ArrayView, ArrowArray, check_not_released};
use super::column_type::{ColumnType, IntegerType, TablePosition, ValueLayout};
use crate::convert::key_format::require_integer_format;

/// A row range that selects every row of an array, whatever its length.
pub(crate) const ALL_ROWS: Range<usize> = 0..usize::MAX;

/// The largest offset or length that an array may have. A row takes at least one bit, so more rows
/// would not fit in memory, and adding two such numbers cannot overflow.
const MAX_ROWS: i64 = i64::MAX / 4;

/// The largest address at which a buffer may end. No machine gives a program addresses of more than
/// 57 bits.
const MAX_ADDRESS: usize = if usize::BITS == 64 { 1 << 57 } else { isize::MAX.unsigned_abs() };

impl ColumnType {
    /// Returns the number of rows in an array.
    pub(crate) fn row_count(&self, array: &ArrowArray) -> Result<usize, Error> {
        RowRange::from_array(array).map(|rows| rows.len)
    }

    /// Calls `consume` with the keys in the given rows of an array. The keys are only copied if
    /// they are UUIDs, or if `format` encodes them. `name` is the argument's name in errors.
    ///
    /// # Errors
    ///
    /// `offsets` if the array is invalid or does not match its schema, `key_type` if its values are
    /// not keys, and the errors of `consume`.
    ///
    /// # Safety
    ///
    /// `array` must have the schema from which this type was read, because the type determines how
    /// many bytes of each buffer are read.
    pub(crate) unsafe fn with_keys<R>(
        &self,
        array: &ArrowArray,
        rows: Range<usize>,
        format: Option<KeyFormat>,
        name: &str,
        consume: impl FnOnce(&Keys<'_>) -> Result<R, Error>,
    ) -> Result<R, Error> {
        // SAFETY: the array must have this type's schema, which the caller guarantees.
        let column = unsafe { self.slice_column(array, rows) }?;
        if column.rows.len == 0 {
            return consume(&Keys::slices(&[]));
        }
        let Some(dictionary_layout) = self.dictionary else {
            return column.with_keys(self.is_text, format, name, consume);
        };

        // SAFETY: the dictionary must have this layout, which was read from the array's schema.
        let mut dictionary = unsafe { column.dictionary(dictionary_layout) }?;
        let indices = column.dictionary_indices()?;
        let validity = column.validity()?;
        if format.is_some() {
            // Skip the dictionary values that no row uses, since they need not fit the format.
            let used_indices = indices
                .iter()
                .enumerate()
                .filter(|(row, _)| !column.is_null(*row))
                .map(|(_, &index)| index as usize);
            dictionary = dictionary.keep_only(used_indices)?;
        }
        dictionary.with_keys(self.is_text, format, name, |values| {
            consume(&Keys::dictionary(&indices, values, validity)?)
        })
    }

    /// Calls `consume` with the integers in the given rows of an array, and with a function that
    /// returns whether a row is null. `name` is the argument's name in errors.
    ///
    /// # Errors
    ///
    /// `offsets` if the array is invalid or does not match its schema, `key_type` if its values are
    /// not integers, and the errors of `consume`.
    ///
    /// # Safety
    ///
    /// `array` must have the schema from which this type was read, because the type determines how
    /// many bytes of each buffer are read.
    pub(crate) unsafe fn with_integers<R>(
        &self,
        array: &ArrowArray,
        rows: Range<usize>,
        name: &str,
        consume: impl FnOnce(&Integers<'_>, &dyn Fn(usize) -> bool) -> Result<R, Error>,
    ) -> Result<R, Error> {
        // SAFETY: the array must have this type's schema, which the caller guarantees.
        let column = unsafe { self.slice_column(array, rows) }?;

        match (self.layout, self.dictionary) {
            (ValueLayout::Integer(_), None) => {
                consume(&column.integers()?, &|row| column.is_null(row))
            }
            (_, Some(dictionary_layout @ ValueLayout::Integer(_))) => {
                // SAFETY: the dictionary must have this layout, which was read from the array's
                // schema.
                let dictionary = unsafe { column.dictionary(dictionary_layout) }?;
                let indices = column.dictionary_indices()?;

                // `Keys::dictionary` is called only to check that each index is in bounds.
                let placeholder_values = Keys::fixed(&[], 0, dictionary.rows.len)?;
                Keys::dictionary(&indices, &placeholder_values, column.validity()?)?;

                let is_null = |row| {
                    column.is_null(row)
                        || indices.get(row).is_some_and(|&index| dictionary.is_null(index as usize))
                };
                consume(&dictionary.integers()?.take(&indices), &is_null)
            }
            (ValueLayout::Null, _) => {
                let mut zeros = reserve(column.rows.len)?;
                zeros.resize(column.rows.len, 0);
                consume(&Integers::UInt8(Cow::Owned(zeros)), &|_| true)
            }
            _ => Err(Error::argument_type(name, "integers", "an Arrow column of another type")),
        }
    }

    /// Returns the given rows of the column, which is either `array` itself or, if `array` is a
    /// table, one of its children.
    ///
    /// # Safety
    ///
    /// `array` must have the schema from which this type was read, because the type determines how
    /// many bytes of each buffer are read.
    unsafe fn slice_column<'a>(
        &self,
        array: &'a ArrowArray,
        rows: Range<usize>,
    ) -> Result<ArraySlice<'a>, Error> {
        let rows = RowRange::from_array(array)?.slice(rows);
        let Some(position) = self.table_position else {
            // SAFETY: the array must have this layout, which the caller guarantees, and these rows,
            // which `slice` has clamped to its own.
            return unsafe { ArraySlice::new(array, rows, self.layout) };
        };

        // A table has no values of its own, but it can mark whole rows as null.
        let table = ArraySlice { array, rows, layout: ValueLayout::Null, validity: None };
        // SAFETY: buffer 0 must be a validity bitmap. The caller guarantees a struct array, whose
        // layout starts with one.
        let table = unsafe { table.with_validity_bitmap() }?;

        // The table's offset applies to its children, in addition to their own.
        let child = select_child(array, position)?;
        let child_rows = RowRange::from_array(child)?;
        let table_end = rows.offset + rows.len;
        if table_end > child_rows.len {
            let child_len = child_rows.len;
            return Err(Error::column(format_args!(
                "a column has {child_len} rows, its table {table_end}"
            )));
        }
        let rows = RowRange { offset: child_rows.offset + rows.offset, len: rows.len };

        // SAFETY: the child must have this layout, which the caller guarantees, and these rows,
        // which was checked above.
        let column = unsafe { ArraySlice::new(child, rows, self.layout) }?;
        column.with_nulls_of(&table)
    }
}

/// Returns a table's column, after checking that the table has as many columns as its schema.
fn select_child(table: &ArrowArray, position: TablePosition) -> Result<&ArrowArray, Error> {
    let table = ArrayView::new(table);
    let (actual, expected) = (table.n_children, position.column_count);
    if usize::try_from(actual) != Ok(expected) {
        return Err(Error::column(format_args!(
            "the Arrow array has {actual} of {expected} columns"
        )));
    }
    table.children()?.get(position.index).copied().ok_or_else(|| Error::column("no such column"))
}

/// A range of rows within an array's buffers. [`MAX_ROWS`] ensures that `offset + len` cannot
/// overflow.
#[derive(Clone, Copy)]
struct RowRange {
    offset: usize,
    len: usize,
}

impl RowRange {
    /// Returns all rows of an array, or an error if its offset or length is impossible.
    fn from_array(array: &ArrowArray) -> Result<Self, Error> {
        let ArrayView { offset, length, .. } = *ArrayView::new(array);
        if offset <= MAX_ROWS
            && length <= MAX_ROWS
            && let Ok(offset) = usize::try_from(offset)
            && let Ok(len) = usize::try_from(length)
        {
            return Ok(Self { offset, len });
        }
        Err(Error::column(format_args!("an Arrow array cannot have {length} rows from {offset}")))
    }

    /// Returns a subrange. `range` is relative to this range, and is clamped to its length.
    fn slice(self, range: Range<usize>) -> Self {
        let range = range.start.min(self.len)..range.end.min(self.len);
        Self { offset: self.offset + range.start, len: range.len() }
    }
}

/// An Arrow validity bitmap. Row `i` is null if bit `offset + i` is 0, counting from the least
/// significant bit of each byte.
struct ValidityBitmap<'a> {
    bits: Cow<'a, [u8]>,
    offset: usize,
}

impl ValidityBitmap<'_> {
    fn is_null(&self, row: usize) -> bool {
        let bit = self.offset + row;
        self.bits.get(bit / 8).is_none_or(|byte| (byte >> (bit % 8)) & 1 == 0)
    }
}

/// Some consecutive rows of an array whose layout is known. Its methods count rows from 0.
///
/// The array really has this layout and these rows: [`new`](Self::new) requires that, and the
/// methods that read buffers rely on it.
struct ArraySlice<'a> {
    array: &'a ArrowArray,
    rows: RowRange,
    layout: ValueLayout,
    /// The bitmap that marks null rows, or `None` if no bitmap is needed.
    validity: Option<ValidityBitmap<'a>>,
}

impl<'a> ArraySlice<'a> {
    /// Wraps some rows of an array, and reads its validity bitmap.
    ///
    /// # Safety
    ///
    /// The array must have this layout and these rows.
    unsafe fn new(
        array: &'a ArrowArray,
        rows: RowRange,
        layout: ValueLayout,
    ) -> Result<Self, Error> {
        let slice = Self { array, rows, layout, validity: None };
        if layout == ValueLayout::Null {
            return Ok(slice);
        }
        // SAFETY: buffer 0 must be a validity bitmap, as it is in every layout but the null type.
        unsafe { slice.with_validity_bitmap() }
    }

    fn view(&self) -> &ArrayView {
        ArrayView::new(self.array)
    }

    /// Adds the array's validity bitmap, if it has one and the slice is not empty.
    ///
    /// # Safety
    ///
    /// The array's type must have a validity bitmap as buffer 0.
    unsafe fn with_validity_bitmap(self) -> Result<Self, Error> {
        /// The `null_count` of an array whose producer has not counted its nulls.
        const UNKNOWN_NULL_COUNT: i64 = -1;

        let ArrayView { null_count, length, n_buffers, .. } = *self.view();
        if null_count < UNKNOWN_NULL_COUNT || null_count > length {
            return Err(Error::column(format_args!("{null_count} of {length} rows are null")));
        }
        if null_count == 0 || n_buffers == 0 {
            return Ok(self);
        }

        // A NULL bitmap means that no row is null. If the array claims to have nulls, that is a
        // contradiction, which `buffer` reports below.
        // SAFETY: the array must have a list of buffers, which `n_buffers` declares.
        let is_bitmap_null = unsafe { self.buffer_pointer(0) }?.is_null();
        if (is_bitmap_null && null_count == UNKNOWN_NULL_COUNT) || self.rows.len == 0 {
            return Ok(self);
        }

        let byte_count = (self.rows.offset + self.rows.len).div_ceil(8);
        // SAFETY: buffer 0 must have `byte_count` bytes. The caller guarantees that it is a
        // validity bitmap, which has one bit per row.
        let bits = unsafe { self.buffer::<u8>(0, 0, byte_count) }?;
        let validity = Some(ValidityBitmap { bits, offset: self.rows.offset });
        Ok(Self { validity, ..self })
    }

    /// Also marks as null the rows that are null in `table`, the parent of this column.
    fn with_nulls_of(self, table: &Self) -> Result<Self, Error> {
        if table.validity.is_none() {
            return Ok(self);
        }
        let all_rows = 0..self.rows.len;
        self.keep_only(all_rows.filter(|&row| !table.is_null(row)))
    }

    /// Marks every row as null that is not in `rows`.
    fn keep_only(self, rows: impl Iterator<Item = usize>) -> Result<Self, Error> {
        let bits = bitmap(self.rows.len, rows.filter(|&row| !self.is_null(row)))?;
        Ok(Self { validity: Some(ValidityBitmap { bits: Cow::Owned(bits), offset: 0 }), ..self })
    }

    /// Returns the whole dictionary of a dictionary-encoded array.
    ///
    /// # Safety
    ///
    /// The dictionary must have this layout.
    unsafe fn dictionary(&self, layout: ValueLayout) -> Result<Self, Error> {
        let Some(dictionary) = self.array.dictionary() else {
            return Err(Error::column("the Arrow array has no dictionary"));
        };
        let dictionary = check_not_released(dictionary)?;
        // SAFETY: the dictionary must have this layout, which the caller guarantees, and these
        // rows, which are its own.
        unsafe { Self::new(dictionary, RowRange::from_array(dictionary)?, layout) }
    }

    /// Returns the validity bitmap in the form that the core takes.
    fn validity(&self) -> Result<Option<Validity<'_>>, Error> {
        self.validity
            .as_ref()
            .map(|validity| Validity::new(&validity.bits, validity.offset, self.rows.len))
            .transpose()
    }

    fn is_null(&self, row: usize) -> bool {
        self.validity.as_ref().is_some_and(|validity| validity.is_null(row))
    }

    /// Calls `consume` with the slice's own values as keys, encoded with `format`. `is_text` is
    /// [`ColumnType::is_text`].
    fn with_keys<R>(
        &self,
        is_text: bool,
        format: Option<KeyFormat>,
        name: &str,
        consume: impl FnOnce(&Keys<'_>) -> Result<R, Error>,
    ) -> Result<R, Error> {
        let RowRange { offset, len } = self.rows;
        let validity = self.validity()?;
        let mut store = KeyStore::default();

        if let ValueLayout::Integer(_) = self.layout {
            let integers = self.integers()?;
            let format = require_integer_format(format, name)?;
            return consume(&store.of_integers(&integers, validity, format)?);
        }
        if len == 0 {
            // An array without rows may have no buffers.
            return consume(&Keys::slices(&[]));
        }
        self.check_buffer_count()?;

        // The keys borrow from these variables, so they are declared outside the `match`.
        let (data, offsets, large_offsets, views, view_data);
        let mut uuid_store = KeyStore::default();

        // SAFETY: each buffer must hold the values that are read from it. The array has this layout
        // and these rows, and the Arrow format defines the rest: there is one more offset than
        // there are rows, and the data extends to the last offset.
        let keys = unsafe {
            match self.layout {
                // Integers were handled above.
                ValueLayout::Null | ValueLayout::Integer(_) => {
                    return consume(&store.of_nulls(len)?);
                }
                ValueLayout::Offsets => {
                    offsets = self.buffer::<i32>(1, offset, len + 1)?;
                    data = self.buffer(2, 0, last_offset(&offsets))?;
                    with_nulls(Keys::with_offsets(&data, &offsets)?, validity)?
                }
                ValueLayout::LargeOffsets => {
                    large_offsets = self.buffer::<i64>(1, offset, len + 1)?;
                    data = self.buffer(2, 0, last_offset(&large_offsets))?;
                    with_nulls(Keys::with_large_offsets(&data, &large_offsets)?, validity)?
                }
                ValueLayout::Fixed(width) => {
                    let too_large = || buffer_too_large_error(1);
                    let byte_offset = offset.checked_mul(width).ok_or_else(too_large)?;
                    let byte_count = len.checked_mul(width).ok_or_else(too_large)?;
                    data = self.buffer(1, byte_offset, byte_count)?;
                    with_nulls(Keys::fixed(&data, width, len)?, validity)?
                }
                ValueLayout::Uuid => {
                    let uuid_texts = uuid_store.of_uuids(&self.buffer(1, offset, len)?)?;
                    with_nulls(uuid_texts, validity)?
                }
                ValueLayout::Views => {
                    views = self.buffer(1, offset, len)?;
                    view_data = self.variadic_buffers()?;
                    Keys::views(&views, &view_data, validity)?
                }
            }
        };
        consume(&store.of_byte_strings(keys, is_text, format)?)
    }

    /// Returns the data buffers that views point into.
    ///
    /// A view array's buffers are the validity bitmap, the views, any number of data buffers, and
    /// finally the length of each data buffer.
    ///
    /// # Safety
    ///
    /// The slice's layout must be [`ValueLayout::Views`].
    unsafe fn variadic_buffers(&self) -> Result<Vec<&'a [u8]>, Error> {
        const FIRST_DATA_BUFFER: usize = 2;

        let data_buffer_count = self.buffer_count()?.saturating_sub(3);
        let lengths_buffer = FIRST_DATA_BUFFER + data_buffer_count;
        // SAFETY: the last buffer must hold one `i64` per data buffer, as it does in the layout
        // that the caller guarantees.
        let lengths = unsafe { self.buffer::<i64>(lengths_buffer, 0, data_buffer_count) }?;

        let mut buffers = Vec::new();
        for (index, &length) in (FIRST_DATA_BUFFER..).zip(lengths.iter()) {
            let length = usize::try_from(length)
                .map_err(|_| Error::column(format_args!("buffer {index} has {length} bytes")))?;
            // SAFETY: the buffer must have `length` bytes, which is what the producer has declared.
            let bytes: &[u8] = match unsafe { self.buffer::<u8>(index, 0, length) }? {
                Cow::Borrowed(bytes) => bytes,
                // This cannot happen: bytes are always aligned, so they are never copied.
                Cow::Owned(_) => &[],
            };
            buffers.push(bytes);
        }
        Ok(buffers)
    }

    /// Returns the values of an integer array. Null rows hold arbitrary values.
    fn integers(&self) -> Result<Integers<'a>, Error> {
        let ValueLayout::Integer(integer_type) = self.layout else {
            return Err(Error::column("the Arrow array has no integers"));
        };
        self.check_buffer_count()?;

        let RowRange { offset, len } = self.rows;
        // SAFETY: buffer 1 must hold an integer of this type for each row, as it does in an array
        // with this layout and these rows.
        unsafe {
            Ok(match integer_type {
                IntegerType::Int8 => Integers::Int8(self.buffer(1, offset, len)?),
                IntegerType::UInt8 => Integers::UInt8(self.buffer(1, offset, len)?),
                IntegerType::Int16 => Integers::Int16(self.buffer(1, offset, len)?),
                IntegerType::UInt16 => Integers::UInt16(self.buffer(1, offset, len)?),
                IntegerType::Int32 => Integers::Int32(self.buffer(1, offset, len)?),
                IntegerType::UInt32 => Integers::UInt32(self.buffer(1, offset, len)?),
                IntegerType::Int64 => Integers::Int64(self.buffer(1, offset, len)?),
                IntegerType::UInt64 => Integers::UInt64(self.buffer(1, offset, len)?),
            })
        }
    }

    /// Returns the dictionary index of each row. Null rows hold arbitrary values.
    fn dictionary_indices(&self) -> Result<Cow<'a, [u32]>, Error> {
        self.integers()?.into_indices(self.validity()?)
    }

    fn check_buffer_count(&self) -> Result<(), Error> {
        let count = self.buffer_count()?;
        if self.layout.is_valid_buffer_count(count) {
            return Ok(());
        }
        Err(Error::column(format_args!("an Arrow array of this type cannot have {count} buffers")))
    }

    fn buffer_count(&self) -> Result<usize, Error> {
        let count = self.view().n_buffers;
        usize::try_from(count)
            .map_err(|_| Error::column(format_args!("the Arrow array has {count} buffers")))
    }

    /// Returns the values `offset..offset + len` of buffer number `index`. They are copied only if
    /// they are not aligned, which the interface allows.
    ///
    /// # Safety
    ///
    /// The buffer must hold at least `offset + len` values of type `T`. The interface does not
    /// carry buffer sizes, so this has to follow from the array's layout and length.
    unsafe fn buffer<T: Copy>(
        &self,
        index: usize,
        offset: usize,
        len: usize,
    ) -> Result<Cow<'a, [T]>, Error> {
        if len == 0 {
            return Ok(Cow::Borrowed(&[]));
        }

        // SAFETY: the array must have a list of buffers, and the caller guarantees this buffer.
        let base = unsafe { self.buffer_pointer(index) }?.cast::<T>();
        if base.is_null() {
            return Err(Error::column(format_args!("buffer {index} of the Arrow array is NULL")));
        }
        let byte_count = offset.checked_add(len).and_then(|end| end.checked_mul(size_of::<T>()));
        let fits_in_memory = byte_count
            .is_some_and(|bytes| bytes <= MAX_ADDRESS && base.addr() <= MAX_ADDRESS - bytes);
        if !fits_in_memory {
            return Err(buffer_too_large_error(index));
        }

        // SAFETY: the result must be inside the buffer, which the caller guarantees, and must not
        // overflow, which was checked above.
        let start = unsafe { base.add(offset) };
        if start.is_aligned() {
            // SAFETY: the `len` values must be readable, which the caller guarantees, and must not
            // change while the array lives, which the interface requires of the producer.
            return Ok(Cow::Borrowed(unsafe { std::slice::from_raw_parts(start, len) }));
        }

        // SAFETY: the `len` values from `start` must be readable, which the caller guarantees.
        let values = (0..len).map(|row| unsafe { start.add(row).read_unaligned() });
        let mut aligned = reserve(len)?;
        aligned.extend(values);
        Ok(Cow::Owned(aligned))
    }

    /// Returns the address of buffer number `index`, which may be NULL.
    ///
    /// # Safety
    ///
    /// The array's `buffers` must be NULL or hold `n_buffers` pointers, as its producer declares.
    unsafe fn buffer_pointer(&self, index: usize) -> Result<*const c_void, Error> {
        let count = self.buffer_count()?;
        if self.view().buffers.is_null() || index >= count {
            return Err(Error::column(format_args!("the Arrow array has no buffer {index}")));
        }
        // SAFETY: the list must have an entry at `index`. It is not NULL, `index < n_buffers`, and
        // the caller guarantees that many entries.
        Ok(unsafe { *self.view().buffers.add(index) })
    }
}

/// Returns the last offset, which is the number of data bytes that the rows need. A negative offset
/// counts as 0 here, and [`Keys`] rejects it later.
fn last_offset<T: Copy + TryInto<usize>>(offsets: &[T]) -> usize {
    offsets.last().and_then(|&end| end.try_into().ok()).unwrap_or(0)
}

#[cold]
fn buffer_too_large_error(index: usize) -> Error {
    Error::column(format_args!("buffer {index} of the Arrow array is larger than memory"))
}
