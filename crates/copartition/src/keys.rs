//! [`Keys`], the borrowed column of keys that the batch methods take as input.
//!
//! The layouts follow Apache Arrow, so that a binding can pass an array without copying it. A
//! column is validated once, when it is constructed.

use core::fmt;
use core::ops::Deref;

use crate::Error;
#[cfg(doc)]
use crate::ErrorId;

/// A borrowed column of keys, in one of Arrow's layouts.
///
/// The constructors check that offsets ascend and are in bounds, so reading a key cannot fail. A
/// key may be null, which is different from an empty key of length 0.
///
/// ```
/// use copartition::{Keys, Validity};
///
/// let keys = Keys::with_offsets(b"user-1user-2", &[0, 6, 6, 12])?;
/// assert_eq!(keys.len(), 3);
/// assert_eq!(keys.get(1).as_deref(), Some(&b""[..]));
///
/// // Bit 1 of the bitmap is 0: there is no key.
/// let keys = keys.with_validity(Validity::new(&[0b101], 0, 3)?)?;
/// assert_eq!(keys.get(1), None);
/// assert_eq!(keys.get(2).as_deref(), Some(&b"user-2"[..]));
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy)]
pub struct Keys<'a> {
    layout: KeyLayout<'a>,
    len: usize,
    validity: Option<Validity<'a>>,
}

/// How the keys of a column are stored in memory.
#[derive(Clone, Copy)]
pub(crate) enum KeyLayout<'a> {
    /// Key `i` is `bytes[offsets[i] .. offsets[i + 1]]`.
    Offsets32(&'a [u8], &'a [i32]),
    /// Key `i` is `bytes[offsets[i] .. offsets[i + 1]]`, with 64-bit offsets.
    Offsets64(&'a [u8], &'a [i64]),
    /// Key `i` is `bytes[separators[i] + 1 .. separators[i + 1]]`.
    Separated(&'a [u8], &'a [i32]),
    /// Key `i` is `bytes[i * width ..][.. width]`.
    Fixed(&'a [u8], usize),
    /// Key `i` is stored inline in view `i`, or in the buffer that the view points to.
    Views(&'a [[u8; 16]], &'a [&'a [u8]]),
    /// Each key is a slice, or null.
    Slices(&'a [Option<&'a [u8]>]),
    /// Key `i` is the four big-endian bytes of integer `i`.
    Ints(&'a [i32]),
    /// Key `i` is the eight big-endian bytes of integer `i`.
    Longs(&'a [i64]),
    /// Key `i` is key `indices[i]` of another column.
    Dictionary(&'a [u32], &'a Keys<'a>),
}

/// A bitmap of the keys that are not null, as in Arrow.
#[derive(Clone, Copy)]
pub struct Validity<'a> {
    bits: &'a [u8],
    /// The position in `bits` of the bit for row 0.
    first: usize,
    /// The number of rows.
    len: usize,
}

impl<'a> Validity<'a> {
    /// Borrows the bitmap for `len` keys. Key `i` is null if bit `first + i` of `bits` is 0,
    /// counting from the least significant bit of each byte.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if `bits` has fewer than `first + len` bits.
    pub fn new(bits: &'a [u8], first: usize, len: usize) -> Result<Self, Error> {
        let required_bits = first.checked_add(len);
        match required_bits {
            Some(required_bits) if required_bits.div_ceil(8) <= bits.len() => {
                Ok(Self { bits, first, len })
            }
            _ => Err(Error::short_validity(required_bits.unwrap_or(usize::MAX), bits.len())),
        }
    }

    /// Returns whether the key in `row` is not null. The result is meaningless if `row` is past the
    /// end of the column.
    #[inline]
    pub fn has(&self, row: usize) -> bool {
        let bit = self.first + row;
        self.bits.get(bit / 8).is_none_or(|byte| (byte >> (bit % 8)) & 1 == 1)
    }

    /// Returns the validity bits of the 64 rows starting at `row`, with `row` in the lowest bit.
    /// Bits past the end of the column are 1.
    pub(crate) fn mask_at(&self, row: usize) -> u64 {
        let first_bit = self.first + row;
        let row_count = self.len.saturating_sub(row).min(64);

        // 64 bits that do not start on a byte boundary span nine bytes.
        let mut window = 0_u128;
        for index in 0..9 {
            let byte = self.bits.get(first_bit / 8 + index).copied().unwrap_or_default();
            window |= u128::from(byte) << (8 * index);
        }

        // Set the bits from `row_count` upward. With 64 rows, the shift fails and none are set.
        let past_end = u64::MAX.checked_shl(row_count as u32).unwrap_or_default();
        (window >> (first_bit % 8)) as u64 | past_end
    }
}

/// One non-null key of a [`Keys`] column. It dereferences to the key's bytes.
#[derive(Clone, Copy)]
pub struct Key<'a>(KeyBytes<'a>);

/// The storage of a [`Key`]. An integer column is in native byte order, so the big-endian key bytes
/// cannot be borrowed from it and are stored inline.
#[derive(Clone, Copy)]
enum KeyBytes<'a> {
    Borrowed(&'a [u8]),
    Int([u8; 4]),
    Long([u8; 8]),
}

impl Deref for Key<'_> {
    type Target = [u8];

    #[inline]
    fn deref(&self) -> &[u8] {
        match &self.0 {
            KeyBytes::Borrowed(bytes) => bytes,
            KeyBytes::Int(bytes) => bytes,
            KeyBytes::Long(bytes) => bytes,
        }
    }
}

impl PartialEq for Key<'_> {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl Eq for Key<'_> {}

impl fmt::Debug for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}

impl<'a> Keys<'a> {
    /// Borrows contiguous keys, where key `i` is `bytes[offsets[i] .. offsets[i + 1]]`.
    ///
    /// `offsets` has one entry more than there are keys, or is empty. The first offset may be
    /// greater than 0. This is the layout of Arrow's Utf8 and Binary types.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if an offset is negative, less than the previous one, or
    /// past the end of `bytes`.
    pub fn with_offsets(bytes: &'a [u8], offsets: &'a [i32]) -> Result<Self, Error> {
        check_offsets(bytes, offsets, 0)?;
        let len = offsets.len().saturating_sub(1);
        Ok(Self::from_layout(KeyLayout::Offsets32(bytes, offsets), len))
    }

    /// Borrows contiguous keys with 64-bit offsets, as in Arrow's LargeUtf8 and LargeBinary types.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] in the same cases as [`with_offsets`](Self::with_offsets).
    pub fn with_large_offsets(bytes: &'a [u8], offsets: &'a [i64]) -> Result<Self, Error> {
        check_offsets(bytes, offsets, 0)?;
        let len = offsets.len().saturating_sub(1);
        Ok(Self::from_layout(KeyLayout::Offsets64(bytes, offsets), len))
    }

    /// Borrows keys that are separated by one byte, such as lines. Key `i` lies between the
    /// positions `separators[i]` and `separators[i + 1]`, excluding both.
    ///
    /// `separators` has one entry more than there are keys, or is empty. The first separator
    /// precedes the first key, and the last one may be `bytes.len()`. The values of the separator
    /// bytes are not checked.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if a position is negative, not greater than the previous
    /// one, or past the end of `bytes`.
    ///
    /// ```
    /// use copartition::Keys;
    ///
    /// let keys = Keys::separated(b"\nuser-1\n\nuser-2", &[0, 7, 8, 15])?;
    /// assert_eq!(keys.get(0).as_deref(), Some(&b"user-1"[..]));
    /// assert_eq!(keys.get(1).as_deref(), Some(&b""[..]));
    /// assert!(Keys::separated(b"\nuser-1", &[0, 0]).is_err());
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn separated(bytes: &'a [u8], separators: &'a [i32]) -> Result<Self, Error> {
        check_offsets(bytes, separators, 1)?;
        let len = separators.len().saturating_sub(1);
        Ok(Self::from_layout(KeyLayout::Separated(bytes, separators), len))
    }

    /// Borrows `len` keys of `width` bytes each, such as Arrow's FixedSizeBinary type or numbers
    /// that Kafka's serializers have written.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if `bytes` is shorter than `width * len`.
    ///
    /// ```
    /// use copartition::Keys;
    ///
    /// let keys = Keys::fixed(b"abcdef", 2, 3)?;
    /// assert_eq!(keys.get(2).as_deref(), Some(&b"ef"[..]));
    /// assert!(Keys::fixed(b"abcdef", 2, 4).is_err());
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn fixed(bytes: &'a [u8], width: usize, len: usize) -> Result<Self, Error> {
        match width.checked_mul(len) {
            Some(end) if end <= bytes.len() => {
                Ok(Self::from_layout(KeyLayout::Fixed(bytes, width), len))
            }
            _ => Err(Error::short_column(len, width, bytes.len())),
        }
    }

    /// Borrows keys stored as 16-byte views, as in Arrow's Utf8View and BinaryView types.
    ///
    /// A view starts with the key's length, an int32. A key of up to 12 bytes follows it. For
    /// longer keys, the key's first four bytes follow, then the index of a buffer and the offset in
    /// it. The view of a null key is not read, since Arrow does not define it.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if a view points outside `buffers`, or if `validity` has a
    /// different length than `views`.
    ///
    /// ```
    /// use copartition::Keys;
    ///
    /// let views = [*b"\x06\0\0\0user-1\0\0\0\0\0\0", *b"\x0e\0\0\0a lo\0\0\0\0\x01\0\0\0"];
    /// let buffers = [&b"-a longer key.."[..]];
    /// let keys = Keys::views(&views, &buffers, None)?;
    /// assert_eq!(keys.get(0).as_deref(), Some(&b"user-1"[..]));
    /// assert_eq!(keys.get(1).as_deref(), Some(&b"a longer key.."[..]));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn views(
        views: &'a [[u8; 16]],
        buffers: &'a [&'a [u8]],
        validity: Option<Validity<'a>>,
    ) -> Result<Self, Error> {
        let keys = Self::from_layout(KeyLayout::Views(views, buffers), views.len())
            .with_optional_validity(validity)?;
        let is_out_of_bounds =
            |(row, view)| resolve_view(view, buffers).is_none() && keys.is_valid(row);
        match views.iter().enumerate().position(is_out_of_bounds) {
            None => Ok(keys),
            Some(row) => Err(Error::invalid_view(row)),
        }
    }

    /// Borrows keys that are separate slices. `None` is a null key.
    ///
    /// ```
    /// use copartition::Keys;
    ///
    /// let keys = [Some(&b"user-1"[..]), None, Some(b"")];
    /// assert_eq!(Keys::slices(&keys).get(1), None);
    /// ```
    pub const fn slices(keys: &'a [Option<&'a [u8]>]) -> Self {
        Self::from_layout(KeyLayout::Slices(keys), keys.len())
    }

    /// Borrows 32-bit integers as keys of four big-endian bytes, as Kafka's `IntegerSerializer`
    /// writes them.
    ///
    /// ```
    /// use copartition::Keys;
    ///
    /// assert_eq!(Keys::ints(&[258]).get(0).as_deref(), Some(&[0, 0, 1, 2][..]));
    /// ```
    pub const fn ints(keys: &'a [i32]) -> Self {
        Self::from_layout(KeyLayout::Ints(keys), keys.len())
    }

    /// Borrows 64-bit integers as keys of eight big-endian bytes, as Kafka's `LongSerializer`
    /// writes them.
    pub const fn longs(keys: &'a [i64]) -> Self {
        Self::from_layout(KeyLayout::Longs(keys), keys.len())
    }

    /// Borrows keys stored as indices into the column `values`, as in Arrow's Dictionary type or a
    /// categorical column. A repeated value is hashed only once, unless `values` is longer than
    /// `indices`. The index of a null key is ignored.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if an index is out of bounds for `values`, or if `validity`
    /// has a different length than `indices`.
    ///
    /// ```
    /// use copartition::Keys;
    ///
    /// let values = Keys::with_offsets(b"user-1user-2", &[0, 6, 12])?;
    /// let keys = Keys::dictionary(&[1, 0, 1], &values, None)?;
    /// assert_eq!(keys.get(2).as_deref(), Some(&b"user-2"[..]));
    /// assert!(Keys::dictionary(&[2], &values, None).is_err());
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn dictionary(
        indices: &'a [u32],
        values: &'a Self,
        validity: Option<Validity<'a>>,
    ) -> Result<Self, Error> {
        let keys = Self::from_layout(KeyLayout::Dictionary(indices, values), indices.len())
            .with_optional_validity(validity)?;
        let is_out_of_bounds = |(row, &index)| index as usize >= values.len() && keys.is_valid(row);
        match indices.iter().enumerate().position(is_out_of_bounds) {
            None => Ok(keys),
            Some(row) => {
                Err(Error::invalid_dictionary_index(row, values.len(), indices.get(row).copied()))
            }
        }
    }

    /// Attaches a bitmap that marks which keys are null.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Offsets`] if the bitmap has a different length than the column.
    pub fn with_validity(self, validity: Validity<'a>) -> Result<Self, Error> {
        if validity.len == self.len {
            return Ok(Self { validity: Some(validity), ..self });
        }
        Err(Error::validity_length(self.len, validity.len))
    }

    /// Returns the number of keys, including null keys.
    pub const fn len(&self) -> usize {
        self.len
    }

    /// Returns whether there are no keys.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the key in `row`, or `None` if it is null or `row` is out of bounds.
    #[inline]
    pub fn get(&self, row: usize) -> Option<Key<'a>> {
        if row >= self.len || !self.is_valid(row) {
            return None;
        }
        let bytes = match self.layout {
            KeyLayout::Offsets32(bytes, offsets) => slice_at_offsets(bytes, offsets, row, 0),
            KeyLayout::Offsets64(bytes, offsets) => slice_at_offsets(bytes, offsets, row, 0),
            KeyLayout::Separated(bytes, separators) => slice_at_offsets(bytes, separators, row, 1),
            KeyLayout::Fixed(bytes, width) => {
                let (start, end) = (row * width, (row + 1) * width);
                bytes.get(start..end)
            }
            KeyLayout::Views(views, buffers) => resolve_view(views.get(row)?, buffers),
            KeyLayout::Slices(keys) => keys.get(row).copied()?,
            KeyLayout::Ints(keys) => return Some(Key(KeyBytes::Int(keys.get(row)?.to_be_bytes()))),
            KeyLayout::Longs(keys) => {
                return Some(Key(KeyBytes::Long(keys.get(row)?.to_be_bytes())));
            }
            KeyLayout::Dictionary(indices, values) => {
                return values.get(*indices.get(row)? as usize);
            }
        };
        Some(Key(KeyBytes::Borrowed(bytes?)))
    }

    /// Fills `out` with the results of `compute` for the keys starting at `row`.
    #[inline]
    pub(crate) fn map_into<T>(
        &self,
        row: usize,
        out: &mut [T],
        compute: impl Fn(Option<&[u8]>) -> T,
    ) {
        match self.layout {
            // Two common layouts have their own loops, which avoid the per-key dispatch in `get`.
            // That matters for small batches.
            KeyLayout::Offsets32(bytes, offsets) if self.validity.is_none() => {
                let (_, offsets) = offsets.split_at(row);
                let pairs = offsets.iter().zip(offsets.iter().skip(1));
                for (slot, (&start, &end)) in out.iter_mut().zip(pairs) {
                    *slot = compute(bytes.get(start as usize..end as usize));
                }
            }
            KeyLayout::Slices(keys) if self.validity.is_none() => {
                let (_, keys) = keys.split_at(row);
                for (slot, &key) in out.iter_mut().zip(keys) {
                    *slot = compute(key);
                }
            }
            _ => {
                for (slot, row) in out.iter_mut().zip(row..) {
                    *slot = compute(self.get(row).as_deref());
                }
            }
        }
    }

    /// Returns whether the validity bitmap, if any, marks `row` as not null.
    #[inline]
    fn is_valid(&self, row: usize) -> bool {
        self.validity.is_none_or(|validity| validity.has(row))
    }

    /// Returns whether the column may contain null keys, which this method's name calls missing. If
    /// not, callers can skip null checks.
    pub const fn may_be_missing(&self) -> bool {
        let layout_can_hold_nulls = match self.layout {
            KeyLayout::Slices(_) => true,
            KeyLayout::Dictionary(_, values) => values.may_be_missing(),
            _ => false,
        };
        self.validity.is_some() || layout_can_hold_nulls
    }

    pub(crate) const fn layout(&self) -> KeyLayout<'a> {
        self.layout
    }

    /// Returns a mask for the 64 rows starting at `row`, with `row` in the lowest bit. A bit is 0
    /// if the validity bitmap marks the row as null or its slice is `None`. Bits past the end of
    /// the column are 1.
    pub(crate) fn non_null_mask(&self, row: usize) -> u64 {
        let mut mask = self.validity.map_or(u64::MAX, |validity| validity.mask_at(row));
        if let KeyLayout::Slices(slices) = self.layout {
            let (_, slices) = slices.split_at(row);
            for (bit, slice) in slices.iter().take(64).enumerate() {
                mask &= !(u64::from(slice.is_none()) << bit);
            }
        }
        mask
    }

    const fn from_layout(layout: KeyLayout<'a>, len: usize) -> Self {
        Self { layout, len, validity: None }
    }

    /// Calls [`with_validity`](Self::with_validity) if there is a bitmap.
    pub(crate) fn with_optional_validity(
        self,
        validity: Option<Validity<'a>>,
    ) -> Result<Self, Error> {
        match validity {
            Some(validity) => self.with_validity(validity),
            None => Ok(self),
        }
    }
}

impl fmt::Debug for Keys<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries((0..self.len).map(|row| self.get(row))).finish()
    }
}

/// Checks that every offset is in `0 ..= bytes.len()` and at least `gap` greater than the previous
/// one. `gap` is the length of the separator between keys: 1 for [`KeyLayout::Separated`], and 0
/// for contiguous keys.
fn check_offsets<O: Copy + Ord + Into<i64>>(
    bytes: &[u8],
    offsets: &[O],
    gap: i64,
) -> Result<(), Error> {
    let (Some(&first), Some(&last)) = (offsets.first(), offsets.last()) else {
        return Ok(());
    };

    // Fast path for valid offsets. It does not short-circuit, so the compiler can vectorize it.
    let pairs = offsets.iter().zip(offsets.iter().skip(1));
    let is_out_of_order = |previous, next| (next < previous) | ((gap > 0) & (next == previous));
    let is_ascending =
        !pairs.fold(false, |found, (previous, next)| found | is_out_of_order(previous, next));
    let is_last_in_bounds = usize::try_from(last.into()).is_ok_and(|last| last <= bytes.len());
    if is_ascending && first.into() >= 0 && is_last_in_bounds {
        return Ok(());
    }

    // Some offset is invalid. Find the first one for the error message.
    let mut min_offset = 0;
    for (index, &offset) in offsets.iter().enumerate() {
        let offset = offset.into();
        if offset < min_offset || !usize::try_from(offset).is_ok_and(|end| end <= bytes.len()) {
            return Err(Error::invalid_offset(index, min_offset, bytes.len(), offset));
        }
        min_offset = offset.saturating_add(gap);
    }
    Ok(())
}

/// Returns the bytes between offsets `row` and `row + 1`, skipping `gap` separator bytes.
#[inline]
fn slice_at_offsets<'a, O: Copy + Into<i64>>(
    bytes: &'a [u8],
    offsets: &[O],
    row: usize,
    gap: usize,
) -> Option<&'a [u8]> {
    let start: i64 = (*offsets.get(row)?).into();
    let end: i64 = (*offsets.get(row + 1)?).into();
    bytes.get(start as usize + gap..end as usize)
}

/// Returns the key that an Arrow view describes, or `None` if the view points outside `buffers`.
/// See [`Keys::views`] for the format.
#[inline]
pub(crate) fn resolve_view<'a>(view: &'a [u8; 16], buffers: &[&'a [u8]]) -> Option<&'a [u8]> {
    let (len, inline_bytes) = view.split_first_chunk::<4>()?;
    let len = read_view_field(len)?;
    // A key is stored inline exactly if it fits into the view's remaining 12 bytes.
    if let Some(key) = inline_bytes.get(..len) {
        return Some(key);
    }

    let ([_prefix, buffer_index, start], _) = inline_bytes.as_chunks::<4>() else { return None };
    let buffer_index = read_view_field(buffer_index)?;
    let start = read_view_field(start)?;
    buffers.get(buffer_index)?.get(start..)?.get(..len)
}

/// Reads a little-endian `i32` field of an Arrow view. Returns `None` if it is negative.
#[inline]
fn read_view_field(bytes: &[u8; 4]) -> Option<usize> {
    usize::try_from(i32::from_le_bytes(*bytes)).ok()
}
