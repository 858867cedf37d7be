//! Reads the rows of one Arrow array: finds and checks its buffers, and borrows them as keys.

use std::borrow::Cow;
use std::ffi::c_void;
use std::ops::Range;

use copartition::column::{Integers, KeyStore, bitmap, reserve, with_nulls};
use copartition::key::KeyFormat;
use copartition::{Error, Keys, Validity};

use super::c_data::{ArrayView, ArrowArray, check_not_released};
use super::column_type::{ColumnType, IntegerType, ValueLayout};
use crate::convert::key_format;

/// Every row of an array, whatever its length.
pub(crate) const ALL_ROWS: Range<usize> = 0..usize::MAX;

impl ColumnType {
    /// Returns how many rows an array has.
    pub(crate) fn row_count(&self, array: &ArrowArray) -> Result<usize, Error> {
        RowRange::from_array(array).map(|rows| rows.len)
    }

    /// Calls `then` with the keys in these rows of an array. They are only copied if they are
    /// UUIDs, or if a format encodes them. `name` is the column's name in messages.
    ///
    /// # Errors
    ///
    /// `offsets` if the array is invalid or does not match its schema, `key_type` if its values are
    /// not keys, and errors of `then`.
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
        then: impl FnOnce(&Keys<'_>) -> Result<R, Error>,
    ) -> Result<R, Error> {
        // SAFETY: the caller guarantees that the array has this type.
        let column = unsafe { self.slice_column(array, rows) }?;
        if column.rows.len == 0 {
            return then(&Keys::slices(&[]));
        }
        let Some(layout) = self.dictionary else {
            return column.with_keys(format, name, then);
        };
        // SAFETY: `layout` is that of the dictionary in the array's schema.
        let mut values = unsafe { column.dictionary(layout) }?;
        let indices = column.indices()?;
        let validity = column.validity()?;
        if format.is_some() {
            // A value that no row uses need not be valid in the format.
            let used = indices.iter().enumerate().filter(|(row, _)| !column.is_missing(*row));
            values = values.keep_only(used.map(|(_, &index)| index as usize))?;
        }
        values
            .with_keys(format, name, |values| then(&Keys::dictionary(&indices, values, validity)?))
    }

    /// Calls `then` with the whole numbers in these rows of an array, and with their nulls.
    ///
    /// # Errors
    ///
    /// As [`with_keys`](Self::with_keys), and `key_type` if it has no whole numbers.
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
        then: impl FnOnce(&Integers<'_>, &dyn Fn(usize) -> bool) -> Result<R, Error>,
    ) -> Result<R, Error> {
        // SAFETY: the caller guarantees that the array has this type.
        let column = unsafe { self.slice_column(array, rows) }?;
        let is_missing = |row| column.is_missing(row);
        match (self.layout, &self.dictionary) {
            (ValueLayout::Integer(_), None) => then(&column.integers()?, &is_missing),
            (_, Some(layout @ ValueLayout::Integer(_))) => {
                // SAFETY: `layout` is that of the dictionary in the array's schema.
                let values = unsafe { column.dictionary(*layout) }?;
                let indices = column.indices()?;
                // This checks that each index is inside the dictionary.
                Keys::dictionary(
                    &indices,
                    &Keys::fixed(&[], 0, values.rows.len)?,
                    column.validity()?,
                )?;
                let has_null_value =
                    |row| indices.get(row).is_some_and(|&at: &u32| values.is_missing(at as usize));
                then(&values.integers()?.take(&indices), &|row| {
                    is_missing(row) || has_null_value(row)
                })
            }
            (ValueLayout::Null, _) => {
                let mut nothing = reserve(column.rows.len)?;
                nothing.resize(column.rows.len, 0);
                then(&Integers::UInt8(Cow::Owned(nothing)), &|_| true)
            }
            _ => {
                Err(Error::argument_type(name, "whole numbers", "an Arrow column of another type"))
            }
        }
    }

    /// Finds the column in an array and checks that its buffers are those of its type.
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
        let Some((index, count)) = self.child else {
            // SAFETY: the caller guarantees the layout, and `rows` is a part of the array's rows.
            return unsafe { ArraySlice::new(array, rows, self.layout) };
        };
        // A table has no values of its own.
        let table = ArraySlice { array, rows, layout: ValueLayout::Null, validity: None };
        // SAFETY: the schema is that of a struct, whose first buffer is its validity bitmap.
        let table = unsafe { table.with_bitmap() }?;
        let array = ArrayView::new(array);
        if usize::try_from(array.n_children) != Ok(count) {
            let got = array.n_children;
            return Err(Error::column(format_args!(
                "the Arrow array has {got} of {count} columns"
            )));
        }
        let children = array.children()?;
        let child = children.get(index).ok_or_else(|| Error::column("no such column"))?;
        let inner = RowRange::from_array(child)?;
        let end = rows.first + rows.len;
        if end > inner.len {
            let got = inner.len;
            return Err(Error::column(format_args!("a column has {got} rows, its table {end}")));
        }
        let first = inner.first + rows.first;
        // SAFETY: the caller guarantees the child's layout, and its rows were checked above.
        let column =
            unsafe { ArraySlice::new(child, RowRange { first, len: rows.len }, self.layout) }?;
        column.masked_by(&table)
    }
}

/// The rows of the buffers that belong to an array. Their sum is far below the largest number.
#[derive(Clone, Copy)]
struct RowRange {
    first: usize,
    len: usize,
}

impl RowRange {
    fn from_array(array: &ArrowArray) -> Result<Self, Error> {
        let ArrayView { offset: first, length: len, .. } = *ArrayView::new(array);
        // A row has at least one bit, so that memory has no room for more; and twice this number
        // does not overflow.
        let most = i64::MAX / 4;
        match (usize::try_from(first), usize::try_from(len)) {
            (Ok(first_row), Ok(rows)) if first <= most && len <= most => {
                Ok(Self { first: first_row, len: rows })
            }
            _ => Err(Error::column(format_args!(
                "an Arrow array cannot have {len} rows from {first}"
            ))),
        }
    }

    /// Returns the rows of this range that exist.
    fn slice(self, range: Range<usize>) -> Self {
        let range = range.start.min(self.len)..range.end.min(self.len);
        Self { first: self.first + range.start, len: range.len() }
    }
}

/// The rows of one array, and which of them are null.
struct ArraySlice<'a> {
    array: &'a ArrowArray,
    rows: RowRange,
    layout: ValueLayout,
    validity: Option<Bitmap<'a>>,
}

/// Bit `first + i`, least significant first, is 0 if row `i` is null.
struct Bitmap<'a> {
    bits: Cow<'a, [u8]>,
    first: usize,
}

impl Bitmap<'_> {
    fn is_missing(&self, row: usize) -> bool {
        let bit = self.first + row;
        self.bits.get(bit / 8).is_none_or(|byte| byte >> (bit % 8) & 1 == 0)
    }
}

impl<'a> ArraySlice<'a> {
    fn view(&self) -> &ArrayView {
        ArrayView::new(self.array)
    }

    /// Wraps some rows of an array, and reads which of them are null.
    ///
    /// # Safety
    ///
    /// The array must have this layout and these rows.
    unsafe fn new(
        array: &'a ArrowArray,
        rows: RowRange,
        layout: ValueLayout,
    ) -> Result<Self, Error> {
        let column = Self { array, rows, layout, validity: None };
        if layout == ValueLayout::Null {
            return Ok(column);
        }
        // SAFETY: every other layout starts with a validity bitmap.
        unsafe { column.with_bitmap() }
    }

    /// Reads the array's own bitmap. An empty array may have none.
    ///
    /// # Safety
    ///
    /// The array's type must have a validity bitmap as its first buffer.
    unsafe fn with_bitmap(self) -> Result<Self, Error> {
        let (nulls, len) = (self.view().null_count, self.view().length);
        if nulls < -1 || nulls > len {
            return Err(Error::column(format_args!("{nulls} of {len} rows are null")));
        }
        // Without a bitmap all rows are there. The format only allows that if there are no nulls.
        let absent = nulls == 0 || self.view().n_buffers == 0 || {
            // SAFETY: there is at least one buffer.
            let bits = unsafe { self.buffer_pointer(0) }?;
            bits.is_null() && nulls == -1
        };
        if absent || self.rows.len == 0 {
            return Ok(self);
        }
        let bytes = (self.rows.first + self.rows.len).div_ceil(8);
        // SAFETY: a bitmap has a bit for each row.
        let bits = unsafe { self.buffer::<u8>(0, 0, bytes) }?;
        let validity = Some(Bitmap { bits, first: self.rows.first });
        Ok(Self { validity, ..self })
    }

    /// Makes rows null that are null in the table.
    fn masked_by(self, table: &Self) -> Result<Self, Error> {
        if table.validity.is_none() {
            return Ok(self);
        }
        let rows = 0..self.rows.len;
        self.keep_only(rows.filter(|&row| !table.is_missing(row)))
    }

    /// Returns the values that the indices of this column stand for.
    ///
    /// # Safety
    ///
    /// The array's dictionary must have this layout.
    unsafe fn dictionary(&self, layout: ValueLayout) -> Result<Self, Error> {
        let values = self.array.dictionary().map(check_not_released).transpose()?;
        let values = values.ok_or_else(|| Error::column("the Arrow array has no dictionary"))?;
        // SAFETY: the caller guarantees the layout, and the rows are the dictionary's own.
        unsafe { Self::new(values, RowRange::from_array(values)?, layout) }
    }

    /// Makes all other rows null.
    fn keep_only(self, rows: impl Iterator<Item = usize>) -> Result<Self, Error> {
        let bits = bitmap(self.rows.len, rows.filter(|&row| !self.is_missing(row)))?;
        Ok(Self { validity: Some(Bitmap { bits: Cow::Owned(bits), first: 0 }), ..self })
    }

    fn validity(&self) -> Result<Option<Validity<'_>>, Error> {
        let bitmap = self.validity.as_ref();
        bitmap.map(|it| Validity::new(&it.bits, it.first, self.rows.len)).transpose()
    }

    fn is_missing(&self, row: usize) -> bool {
        self.validity.as_ref().is_some_and(|validity| validity.is_missing(row))
    }

    fn with_keys<R>(
        &self,
        format: Option<KeyFormat>,
        name: &str,
        then: impl FnOnce(&Keys<'_>) -> Result<R, Error>,
    ) -> Result<R, Error> {
        let (RowRange { first, len }, validity) = (self.rows, self.validity()?);
        let (mut store, mut uuid_texts) = (KeyStore::default(), KeyStore::default());
        if let ValueLayout::Integer(_) = self.layout {
            let (numbers, format) =
                (self.integers()?, key_format::require_integer_format(format, name)?);
            return then(&store.of_integers(&numbers, validity, format)?);
        }
        if len == 0 {
            // An array without rows may have no buffers.
            return then(&Keys::slices(&[]));
        }
        self.check_buffers()?;
        let (bytes, offsets, large_offsets, views, buffers);
        // SAFETY: each layout has these buffers. Offsets have one value more than there are rows, and
        // bytes go up to the last offset.
        let texts = unsafe {
            match self.layout {
                ValueLayout::Null | ValueLayout::Integer(_) => return then(&store.of_nulls(len)?),
                ValueLayout::Offsets => {
                    offsets = self.buffer::<i32>(1, first, len + 1)?;
                    bytes = self.buffer(2, 0, last_offset(&offsets))?;
                    Keys::with_offsets(&bytes, &offsets)?
                }
                ValueLayout::LargeOffsets => {
                    large_offsets = self.buffer::<i64>(1, first, len + 1)?;
                    bytes = self.buffer(2, 0, last_offset(&large_offsets))?;
                    Keys::with_large_offsets(&bytes, &large_offsets)?
                }
                ValueLayout::Fixed(width) => {
                    let range = first.checked_mul(width).zip(len.checked_mul(width));
                    let (start, size) = range.ok_or_else(|| buffer_too_large_error(1))?;
                    bytes = self.buffer(1, start, size)?;
                    Keys::fixed(&bytes, width, len)?
                }
                ValueLayout::Uuid => uuid_texts.of_uuids(&self.buffer(1, first, len)?)?,
                ValueLayout::Views => {
                    (views, buffers) = (self.buffer(1, first, len)?, self.variadic_buffers()?);
                    return then(
                        &store.of_texts(Keys::views(&views, &buffers, validity)?, format)?,
                    );
                }
            }
        };
        then(&store.of_texts(with_nulls(texts, validity)?, format)?)
    }

    /// Returns the buffers that views point to: the last one has their lengths.
    ///
    /// # Safety
    ///
    /// The column's layout must be [`ValueLayout::Views`].
    unsafe fn variadic_buffers(&self) -> Result<Vec<&'a [u8]>, Error> {
        let count = self.buffer_count()?.saturating_sub(3);
        // SAFETY: the layout has a length for each of them.
        let lengths = unsafe { self.buffer::<i64>(2 + count, 0, count) }?;
        let buffer = |(index, &length): (usize, &i64)| {
            let got = || Error::column(format_args!("buffer {} has {length} bytes", 2 + index));
            let length = usize::try_from(length).map_err(|_| got())?;
            // SAFETY: the producer guarantees it.
            match unsafe { self.buffer::<u8>(2 + index, 0, length) }? {
                Cow::Borrowed(bytes) => Ok(bytes),
                Cow::Owned(_) => Ok(&[][..]),
            }
        };
        lengths.iter().enumerate().map(buffer).collect()
    }

    fn integers(&self) -> Result<Integers<'a>, Error> {
        let ValueLayout::Integer(whole) = self.layout else {
            return Err(Error::column("the Arrow array has no integers"));
        };
        self.check_buffers()?;
        let RowRange { first, len } = self.rows;
        // SAFETY: the layout has a number of this type for each row.
        unsafe {
            Ok(match whole {
                IntegerType::Int8 => Integers::Int8(self.buffer(1, first, len)?),
                IntegerType::UInt8 => Integers::UInt8(self.buffer(1, first, len)?),
                IntegerType::Int16 => Integers::Int16(self.buffer(1, first, len)?),
                IntegerType::UInt16 => Integers::UInt16(self.buffer(1, first, len)?),
                IntegerType::Int32 => Integers::Int32(self.buffer(1, first, len)?),
                IntegerType::UInt32 => Integers::UInt32(self.buffer(1, first, len)?),
                IntegerType::Int64 => Integers::Int64(self.buffer(1, first, len)?),
                IntegerType::UInt64 => Integers::UInt64(self.buffer(1, first, len)?),
            })
        }
    }

    /// Returns the dictionary index of each row; any number for nulls.
    fn indices(&self) -> Result<Cow<'a, [u32]>, Error> {
        self.integers()?.into_indices(self.validity()?)
    }

    fn check_buffers(&self) -> Result<(), Error> {
        let count = self.buffer_count()?;
        if self.layout.has_buffers(count) {
            return Ok(());
        }
        Err(Error::column(format_args!("an Arrow array of this type cannot have {count} buffers")))
    }

    fn buffer_count(&self) -> Result<usize, Error> {
        let count = self.view().n_buffers;
        let negative = |_| Error::column(format_args!("the Arrow array has {count} buffers"));
        usize::try_from(count).map_err(negative)
    }

    /// Returns `len` values of a buffer from the value `first` on: a copy if they are not aligned,
    /// which the format allows.
    ///
    /// # Safety
    ///
    /// The layout has this buffer, with this many values of this type. The producer must guarantee
    /// this, since the interface does not have the length of buffers.
    unsafe fn buffer<T: Copy>(
        &self,
        index: usize,
        first: usize,
        len: usize,
    ) -> Result<Cow<'a, [T]>, Error> {
        if len == 0 {
            return Ok(Cow::Borrowed(&[]));
        }
        // SAFETY: the caller guarantees it.
        let start = unsafe { self.buffer_pointer(index) }?.cast::<T>();
        if start.is_null() {
            return Err(Error::column(format_args!("buffer {index} of the Arrow array is NULL")));
        }
        let bytes = first.checked_add(len).and_then(|end| end.checked_mul(size_of::<T>()));
        if bytes.is_none_or(|bytes| bytes > MAX_ADDRESS || start.addr() > MAX_ADDRESS - bytes) {
            return Err(buffer_too_large_error(index));
        }
        // SAFETY: the caller guarantees that it is inside the buffer, and it is not larger than
        // memory.
        let start = unsafe { start.add(first) };
        if start.is_aligned() {
            // SAFETY: the same; it does not change while the array is valid.
            return Ok(Cow::Borrowed(unsafe { std::slice::from_raw_parts(start, len) }));
        }
        // SAFETY: the same.
        let values = (0..len).map(|row| unsafe { start.add(row).read_unaligned() });
        let mut aligned = reserve(len)?;
        aligned.extend(values);
        Ok(Cow::Owned(aligned))
    }

    /// # Safety
    ///
    /// The array has this buffer, according to its producer.
    unsafe fn buffer_pointer(&self, index: usize) -> Result<*const c_void, Error> {
        let count = self.buffer_count()?;
        if self.view().buffers.is_null() || index >= count {
            return Err(Error::column(format_args!("the Arrow array has no buffer {index}")));
        }
        // SAFETY: the producer guarantees it.
        Ok(unsafe { *self.view().buffers.add(index) })
    }
}

/// A negative offset counts as 0 here, and [`Keys`] then refuses it.
fn last_offset<T: Copy + TryInto<usize>>(offsets: &[T]) -> usize {
    offsets.last().and_then(|&end| end.try_into().ok()).unwrap_or(0)
}

/// No machine gives a program addresses of more than 57 bits.
const MAX_ADDRESS: usize = if usize::BITS == 64 { 1 << 57 } else { isize::MAX.unsigned_abs() };

#[cold]
fn buffer_too_large_error(buffer: usize) -> Error {
    Error::column(format_args!("buffer {buffer} of the Arrow array is larger than memory"))
}
