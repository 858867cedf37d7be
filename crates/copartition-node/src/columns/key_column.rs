//! Columns of keys from JavaScript: an array, packed bytes, numbers, or a vector of apache-arrow.
//!
//! First the column is read, which may run the user's code. Then its memory is borrowed. No
//! JavaScript can run during that time, since it could move or free the memory.

use std::ops::Range;

use copartition::Keys;
use copartition::column::KeyStore;
use copartition::key::ArrowExtension;
use copartition::key::KeyFormat;
use napi::bindgen_prelude::{FnArgs, JsValue, ValueType};

use crate::columns::arrow;
use crate::columns::chunk::{Chunk, ChunkLayout, copied};
use crate::convert::error::CallError;
use crate::convert::hint::KeyName;
use crate::convert::key;
use crate::convert::key_format;
use crate::convert::options::OptionsReader;
use crate::convert::text::KeyBuffer;
use crate::convert::type_error::type_error;
use crate::convert::value::{Value, with_handle_scope};

/// A column whose memory has not been read yet.
pub(crate) struct KeyColumn<'env> {
    shape: ColumnStorage<'env>,
    format: Option<KeyFormat>,
}

enum ColumnStorage<'env> {
    /// An array.
    Listed(Listed<'env>),
    /// Memory, in one piece or more.
    Chunks(Vec<Chunk<'env>>),
}

struct Listed<'env> {
    keys: Value<'env>,
    length: u32,
    /// The function of `pack.cjs`, which copies many elements into one buffer faster than Node-API can.
    pack: Value<'env>,
}

/// A function that gets a part of a column and its first row.
pub(crate) type BatchVisitor<'a> = dyn FnMut(usize, &Keys<'_>) -> Result<(), CallError> + 'a;

impl<'env> KeyColumn<'env> {
    /// Reads a column with the options `column` and `keyFormat`. `list` converts an iterable to an
    /// array, and `pack` packs a part of one. May run the user's code.
    ///
    /// # Errors
    ///
    /// `key_type` if it is not a column.
    pub(crate) fn read(
        host: [Value<'env>; 2],
        keys: Value<'env>,
        given: Value<'env>,
    ) -> Result<Self, CallError> {
        let (column, format) = OptionsReader::read(given, |given| {
            Ok((given.get_value(c"column")?, key_format::read_option(given)?))
        })?;
        let (keys, extension) = match column {
            Some(column) => (arrow::child(keys, column)?, arrow::extension(keys, column)?),
            None => (keys, ArrowExtension::Storage),
        };
        Ok(Self { shape: ColumnStorage::read(host, keys, extension)?, format })
    }

    /// The number of keys, including null keys.
    pub(crate) fn len(&self) -> Result<usize, CallError> {
        match &self.shape {
            ColumnStorage::Listed(listed) => Ok(listed.length as usize),
            ColumnStorage::Chunks(chunks) => {
                chunks.iter().try_fold(0_usize, |len, chunk| Ok(len.saturating_add(chunk.len()?)))
            }
        }
    }

    /// Calls `take` with all keys, in parts. Between the parts of an array its getters may run.
    ///
    /// # Errors
    ///
    /// `offsets` for invalid memory, `key_type` for a value that is not an array or not a key; and
    /// errors of `take`.
    ///
    /// # Safety
    ///
    /// `take` must not run JavaScript, because its keys can point into typed arrays. It must not
    /// keep a [`Value`] that it obtains, because each part can have its own handle scope.
    pub(crate) unsafe fn each(&self, take: &mut BatchVisitor<'_>) -> Result<(), CallError> {
        match &self.shape {
            // SAFETY: the caller guarantees the same for `take`.
            ColumnStorage::Listed(listed) => unsafe { listed.each(self.format, take) },
            ColumnStorage::Chunks(chunks) => {
                let mut start = 0;
                for chunk in chunks {
                    // SAFETY: the caller guarantees that `take` runs no JavaScript.
                    unsafe { chunk.with_keys(start, self.format, &mut |keys| take(start, keys)) }?;
                    start += chunk.len()?;
                }
                Ok(())
            }
        }
    }
}

impl<'env> ColumnStorage<'env> {
    fn read(
        [list, pack]: [Value<'env>; 2],
        keys: Value<'env>,
        extension: ArrowExtension,
    ) -> Result<Self, CallError> {
        if let Some(length) = keys.array_length()? {
            return Ok(Self::Listed(Listed { keys, length, pack }));
        }
        if let Some(array) = keys.as_typed_array()? {
            // A `Uint8Array` may be one key, or a column of small numbers.
            if array.has_element_type::<u8>() {
                return Err(not_a_column(keys));
            }
            return Ok(Self::Chunks(vec![Chunk::new("keys", ChunkLayout::Numbers(("", keys)))]));
        }
        if let Some(chunks) = chunks("keys", keys, extension)? {
            return Ok(Self::Chunks(chunks));
        }
        let listed = list.call(keys)?;
        let length = listed.array_length()?.ok_or_else(|| not_a_column(keys))?;
        Ok(Self::Listed(Listed { keys: listed, length, pack }))
    }
}

/// Reads all keys of packed bytes or of a vector of apache-arrow, and makes their bytes with a
/// format; `name` is its name in messages. Returns `None` for other values. May run the user's code.
///
/// # Errors
///
/// As [`KeyColumn::each`].
pub(crate) fn read_memory(
    name: &str,
    keys: Value<'_>,
    format: Option<KeyFormat>,
) -> Result<Option<KeyStore>, CallError> {
    match chunks(name, keys, ArrowExtension::Storage)? {
        Some(chunks) => copied(&chunks, format).map(Some),
        None => Ok(None),
    }
}

fn chunks<'env>(
    name: &str,
    keys: Value<'env>,
    extension: ArrowExtension,
) -> Result<Option<Vec<Chunk<'env>>>, CallError> {
    if keys.value_type()? != ValueType::Object {
        return Ok(None);
    }
    let data = keys.get_property(c"data")?;
    if data.as_object().is_array()? {
        return arrow::chunks(name, data, extension).map(Some);
    }
    match keys.get_property(c"offsets")?.value_type()? {
        ValueType::Undefined => Ok(None),
        _ => Ok(Some(vec![packed(name, keys)?])),
    }
}

/// `{ data, offsets, validity }`.
fn packed<'env>(name: &str, keys: Value<'env>) -> Result<Chunk<'env>, CallError> {
    let (data, offsets) = (keys.get_property(c"data")?, keys.get_property(c"offsets")?);
    let validity = keys.get_property(c"validity")?;
    let validity = match validity.value_type()? {
        ValueType::Null | ValueType::Undefined => None,
        _ => Some(((".validity", validity), 0)),
    };
    let layout = ChunkLayout::Offsets { data: (".data", data), offsets: (".offsets", offsets) };
    Ok(Chunk { validity, ..Chunk::new(name, layout) })
}

#[cold]
fn not_a_column(keys: Value<'_>) -> CallError {
    type_error("keys", "an array or a column of keys", keys)
}

/// How many elements of an array are packed at once.
const MAX_BATCH_LEN: u32 = 4096;
/// Fewer elements are read one by one.
const MIN_PACKED_LEN: u32 = 32;

impl Listed<'_> {
    /// Calls `take` with the array's keys, in blocks.
    ///
    /// # Safety
    ///
    /// `take` must not run JavaScript, because its keys can point into typed arrays. It must not
    /// keep a [`Value`] that it obtains, because each part can have its own handle scope.
    unsafe fn each(
        &self,
        format: Option<KeyFormat>,
        take: &mut BatchVisitor<'_>,
    ) -> Result<(), CallError> {
        let env = self.keys.env;
        let mut start = 0;
        while start < self.length {
            let end = self.length.min(start.saturating_add(MAX_BATCH_LEN));
            let read_block = || {
                if end - start >= MIN_PACKED_LEN {
                    let packed = self.pack.call(FnArgs::from((self.keys, start, end)))?;
                    if packed.value_type()? == ValueType::Object {
                        let start = start as usize;
                        let chunk = self::packed("keys", packed)?;
                        // SAFETY: the caller guarantees that `take` runs no JavaScript.
                        return unsafe {
                            chunk.with_keys(start, format, &mut |keys| take(start, keys))
                        };
                    }
                }
                self.read_one_by_one(start..end, format, take)
            };
            // SAFETY: neither `read_block` nor `take` keeps a JavaScript value.
            unsafe { with_handle_scope(env, read_block) }?;
            start = end;
        }
        Ok(())
    }

    fn read_one_by_one(
        &self,
        rows: Range<u32>,
        format: Option<KeyFormat>,
        take: &mut BatchVisitor<'_>,
    ) -> Result<(), CallError> {
        let start = rows.start as usize;
        let (mut store, mut buffer) = (KeyStore::starting_at(start), KeyBuffer::new());
        for at in rows {
            let (key, place) = (self.keys.get_element(at)?, format_args!("keys[{at}]"));
            // SAFETY: `store.push` copies the text before the next element's getter can run.
            let text = unsafe {
                match format {
                    None => key::read_optional_named(key, KeyName::Row(&place), None, &mut buffer)?,
                    Some(format) => {
                        key_format::read_key_text(key, KeyName::Row(&place), format, &mut buffer)?
                    }
                }
            };
            store.push(text, format.unwrap_or_default())?;
        }
        take(start, &store.keys()?)
    }
}
