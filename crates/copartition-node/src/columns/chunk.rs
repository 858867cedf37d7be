//! A chunk is a run of keys in typed arrays, such as one piece of an Arrow vector. Its arrays are borrowed
//! as the core's [`Keys`], without a copy.
//!
//! JavaScript could free an array while it is borrowed. So [`Chunk::check`] first does all that may run
//! JavaScript, and [`Chunk::borrow_keys`] then borrows the arrays. It runs JavaScript only to describe an array
//! in an error, after which no borrowed memory is used.

use std::borrow::Cow;

use copartition::column::{Integers, KeyStore, bitmap, is_valid, with_nulls};
use copartition::key::KeyFormat;
use copartition::{Error, Keys, Validity};

use crate::convert::error::CallError;
use crate::convert::key_format;
use crate::convert::type_error::type_error;
use crate::convert::typed_array::Element;
use crate::convert::value::Value;

/// A piece of a column.
pub(crate) struct Chunk<'env> {
    /// Its name in messages.
    pub(crate) name: String,
    pub(crate) layout: ChunkLayout<'env>,
    /// The number of keys; `None`: as many as the arrays have.
    pub(crate) len: Option<usize>,
    /// A bitmap, and the first key's bit.
    pub(crate) validity: Option<(Array<'env>, usize)>,
}

/// Where the keys of a [`Chunk`] are.
pub(crate) enum ChunkLayout<'env> {
    /// Key `i` is `data[offsets[i] .. offsets[i + 1]]`.
    Offsets { data: Array<'env>, offsets: Array<'env> },
    /// Keys of one width.
    Fixed { data: Array<'env>, width: usize },
    /// UUIDs of 16 bytes, whose keys are their text.
    Uuids(Array<'env>),
    /// Arrow's views, and the buffers that they point into.
    Views { views: Array<'env>, buffers: Vec<Array<'env>> },
    /// Numbers; a format says what their keys are.
    Numbers(Array<'env>),
    /// Indices into the keys of other pieces.
    Dictionary { indices: Array<'env>, values: Vec<Chunk<'env>> },
    /// All keys are null.
    Missing,
}

/// A function that gets the borrowed keys.
pub(crate) type ChunkVisitor<'a> = dyn FnMut(&Keys<'_>) -> Result<(), CallError> + 'a;

/// A value that should be a typed array, and its name, which follows the chunk's name.
pub(crate) type Array<'env> = (&'static str, Value<'env>);

impl<'env> Chunk<'env> {
    /// For all keys in the caller's arrays.
    pub(crate) fn new(name: &str, layout: ChunkLayout<'env>) -> Self {
        Self { name: name.into(), layout, len: None, validity: None }
    }

    /// How many keys there are.
    pub(crate) fn len(&self) -> Result<usize, CallError> {
        let len_of = |(_, array): Array<'env>| {
            Ok::<_, CallError>(array.as_typed_array()?.map_or(0, |array| array.len()))
        };
        match (self.len, &self.layout) {
            (Some(len), _) => Ok(len),
            (None, ChunkLayout::Offsets { offsets, .. }) => Ok(len_of(*offsets)?.saturating_sub(1)),
            (None, ChunkLayout::Numbers(numbers)) => len_of(*numbers),
            (None, _) => Ok(0),
        }
    }

    /// Borrows its keys for `take`; the first is row `start` of the column.
    ///
    /// # Errors
    ///
    /// As [`KeyColumn::each`](crate::columns::key_column::KeyColumn::each).
    ///
    /// # Safety
    ///
    /// `take` must not run JavaScript, because its keys can point into typed arrays.
    pub(crate) unsafe fn with_keys(
        &self,
        start: usize,
        format: Option<KeyFormat>,
        take: &mut ChunkVisitor<'_>,
    ) -> Result<(), CallError> {
        self.check()?;
        // SAFETY: the caller guarantees that `take` runs no JavaScript.
        unsafe { self.borrow_keys(start, format, None, take) }
    }

    /// Checks that the memory of all its arrays is there, before the first is borrowed.
    fn check(&self) -> Result<(), CallError> {
        let require_memory = |array: &Array<'_>, wanted| match array.1.as_typed_array()? {
            Some(typed) if typed.has_lost_memory()? => Err(self.wrong_type(*array, wanted)),
            _ => Ok(()),
        };
        if let Some((bits, _)) = &self.validity {
            require_memory(bits, BYTES)?;
        }
        match &self.layout {
            ChunkLayout::Offsets { data, offsets } => {
                require_memory(data, BYTES)?;
                require_memory(offsets, OFFSETS)
            }
            ChunkLayout::Fixed { data, .. } | ChunkLayout::Uuids(data) => {
                require_memory(data, BYTES)
            }
            ChunkLayout::Views { views, buffers } => {
                require_memory(views, BYTES)?;
                buffers.iter().try_for_each(|buffer| require_memory(buffer, BYTES))
            }
            ChunkLayout::Numbers(numbers) => require_memory(numbers, NUMBERS),
            ChunkLayout::Dictionary { indices, values } => {
                require_memory(indices, NUMBERS)?;
                values.iter().try_for_each(Self::check)
            }
            ChunkLayout::Missing => Ok(()),
        }
    }

    /// Calls `take` with the keys of a chunk that was checked.
    ///
    /// For the values of a dictionary, `used` has those that a row refers to. The others become null,
    /// because they need not be valid in the format.
    ///
    /// # Safety
    ///
    /// `take` must not run JavaScript, because its keys can point into typed arrays.
    unsafe fn borrow_keys(
        &self,
        start: usize,
        format: Option<KeyFormat>,
        used: Option<&[u32]>,
        take: &mut ChunkVisitor<'_>,
    ) -> Result<(), CallError> {
        let len = self.len()?;
        // SAFETY: neither this function nor `take` runs JavaScript while the bitmap is in use.
        let bits =
            self.validity.map(|(bits, _)| unsafe { self.borrow(bits, BYTES) }).transpose()?;
        // apache-arrow's bitmap is empty if no key is null.
        let bits = bits.as_deref().filter(|bits| !bits.is_empty() || self.len.is_none());
        let first_bit = self.validity.map_or(0, |(_, first_bit)| first_bit);
        let mut validity = bits.map(|bits| Validity::new(bits, first_bit, len)).transpose()?;
        let used_bits;
        if let Some(used) = used {
            let rows = used.iter().filter_map(|&index| (index as usize).checked_sub(start));
            used_bits = bitmap(len, rows.filter(|&row| row < len && is_valid(validity, row)))?;
            validity = Some(Validity::new(&used_bits, 0, len)?);
        }
        let mut store = KeyStore::starting_at(start);
        let mut take_texts =
            |texts: Keys<'_>| take(&store.of_texts(with_nulls(texts, validity)?, format)?);
        // SAFETY: the borrowed arrays only go to the core and to `take`, and neither runs JavaScript.
        unsafe {
            match &self.layout {
                ChunkLayout::Offsets { data, offsets } if has::<i64>(*offsets)? => {
                    let (bytes, offsets) =
                        (self.borrow(*data, BYTES)?, self.borrow(*offsets, OFFSETS)?);
                    take_texts(Keys::with_large_offsets(&bytes, first_offsets(&offsets, len)?)?)
                }
                ChunkLayout::Offsets { data, offsets } => {
                    let (bytes, offsets) =
                        (self.borrow(*data, BYTES)?, self.borrow(*offsets, OFFSETS)?);
                    take_texts(Keys::with_offsets(&bytes, first_offsets(&offsets, len)?)?)
                }
                ChunkLayout::Fixed { data, width } => {
                    take_texts(Keys::fixed(&self.borrow(*data, BYTES)?, *width, len)?)
                }
                ChunkLayout::Uuids(data) => {
                    let bytes = self.borrow(*data, BYTES)?;
                    take_texts(KeyStore::default().of_uuids(first(bytes.as_chunks().0, len)?)?)
                }
                ChunkLayout::Views { views, buffers } => {
                    let views = self.borrow(*views, BYTES)?;
                    let buffers = buffers.iter().map(|buffer| self.borrow(*buffer, BYTES));
                    let buffers = buffers.collect::<Result<Vec<_>, _>>()?;
                    let buffers: Vec<&[u8]> = buffers.iter().map(AsRef::as_ref).collect();
                    let texts = Keys::views(first(views.as_chunks().0, len)?, &buffers, validity)?;
                    take(&store.of_texts(texts, format)?)
                }
                ChunkLayout::Numbers(numbers) => {
                    let format = key_format::require_numeric(format)?;
                    take(&store.of_integers(&self.integers(*numbers, len)?, validity, format)?)
                }
                ChunkLayout::Dictionary { indices, values } => {
                    // Indices of 32 bits need no copy: as unsigned, a negative one is too large.
                    let indices = match has::<u32>(*indices)? {
                        true => self.borrow(*indices, NUMBERS)?,
                        false => self.integers(*indices, len)?.into_indices(validity)?,
                    };
                    let indices = first(&indices, len)?;
                    let valid =
                        indices.iter().enumerate().filter(|(row, _)| is_valid(validity, *row));
                    let used: Option<Vec<u32>> = format.map(|_| valid.map(|(_, &at)| at).collect());
                    let mut look_up =
                        |values: &Keys<'_>| take(&Keys::dictionary(indices, values, validity)?);
                    match values.as_slice() {
                        [values] => values.borrow_keys(0, format, used.as_deref(), &mut look_up),
                        _ => look_up(&concatenate(values, format, used.as_deref())?.keys()?),
                    }
                }
                ChunkLayout::Missing => take(&store.of_nulls(len)?),
            }
        }
    }

    /// Borrows a typed array; `wanted` names its right type in the error.
    ///
    /// # Safety
    ///
    /// No JavaScript may run until the last use of the result.
    unsafe fn borrow<T: Element>(
        &self,
        array: Array<'env>,
        wanted: &str,
    ) -> Result<Cow<'env, [T]>, CallError> {
        // SAFETY: the array was just looked up, and the caller runs no JavaScript.
        let elements =
            array.1.as_typed_array()?.map_or(Ok(None), |array| unsafe { array.borrow() })?;
        elements.ok_or_else(|| self.wrong_type(array, wanted))
    }

    /// Borrows the first `len` numbers of a typed array.
    ///
    /// # Safety
    ///
    /// No JavaScript may run until the last use of the result.
    unsafe fn integers(&self, array: Array<'env>, len: usize) -> Result<Integers<'env>, CallError> {
        // SAFETY: the array was just looked up, and the caller runs no JavaScript.
        match array.1.as_typed_array()?.map_or(Ok(None), |array| unsafe { array.integers(len) })? {
            Some(numbers) if numbers.len() < len => Err(too_short(len, numbers.len()).into()),
            numbers => numbers.ok_or_else(|| self.wrong_type(array, NUMBERS)),
        }
    }

    #[cold]
    fn wrong_type(&self, (name, array): Array<'_>, wanted: &str) -> CallError {
        type_error(format_args!("{}{name}", self.name), wanted, array)
    }
}

const BYTES: &str = "a Uint8Array";
const OFFSETS: &str = "an Int32Array or a BigInt64Array";
const NUMBERS: &str = "a typed array of whole numbers";

fn has<T: Element>((_, array): Array<'_>) -> Result<bool, CallError> {
    Ok(array.as_typed_array()?.is_some_and(|array| array.has_element_type::<T>()))
}

/// Only the first `len`, since Arrow's arrays may be longer.
fn first<T>(elements: &[T], len: usize) -> Result<&[T], Error> {
    elements.get(..len).ok_or_else(|| too_short(len, elements.len()))
}

/// The offsets of the first `len` keys.
fn first_offsets<T>(offsets: &[T], len: usize) -> Result<&[T], Error> {
    match offsets {
        [] if len == 0 => Ok(offsets),
        _ => {
            let wrong = || too_short(len, offsets.len().saturating_sub(1));
            offsets.get(..len.saturating_add(1)).ok_or_else(wrong)
        }
    }
}

#[cold]
fn too_short(wanted: usize, got: usize) -> Error {
    Error::column(format_args!("a column of {wanted} keys has offsets or values for {got}"))
}

/// Copies the keys of all pieces of a column.
///
/// # Errors
///
/// As [`Chunk::with_keys`].
pub(crate) fn copied(
    chunks: &[Chunk<'_>],
    format: Option<KeyFormat>,
) -> Result<KeyStore, CallError> {
    chunks.iter().try_for_each(Chunk::check)?;
    concatenate(chunks, format, None)
}

fn concatenate(
    chunks: &[Chunk<'_>],
    format: Option<KeyFormat>,
    used: Option<&[u32]>,
) -> Result<KeyStore, CallError> {
    let mut store = KeyStore::default();
    for chunk in chunks {
        let start = store.rows();
        let mut copy = |keys: &Keys<'_>| {
            let push = |row| store.push(keys.get(row).as_deref(), KeyFormat::Utf8);
            Ok((0..keys.len()).try_for_each(push)?)
        };
        // SAFETY: `copy` runs no JavaScript.
        unsafe { chunk.borrow_keys(start, format, used, &mut copy) }?;
    }
    Ok(store)
}
