//! Columns of keys in the caller's memory.

use core::ffi::c_void;
use core::ptr;

use copartition::{Keys, Validity};

use crate::cop_status;
use crate::partition::borrow_bytes;

/// A column of keys in the caller's memory, for the batch functions.
///
/// Make it with one of the cop_keys_ functions. They only store their arguments; each batch
/// function checks the column when it is called. The data that it points to must not change during
/// that call. Do not use its fields. A struct of zeros is a column without keys.
#[derive(Clone, Copy)]
#[repr(C)]
pub struct cop_keys {
    /// The layout.
    layout: u32,
    /// The number of keys.
    len: usize,
    /// The keys, or pointers to them.
    data: *const c_void,
    /// The number of these bytes, numbers or pointers.
    data_len: usize,
    /// The offsets, or the lengths.
    places: *const c_void,
    /// The number of these.
    places_len: usize,
    /// The size of a key of fixed width.
    width: usize,
    /// The bitmap.
    validity: *const u8,
    /// How many bytes it has.
    validity_len: usize,
    /// The index of the first key's bit.
    validity_first: usize,
}

/// Takes contiguous keys: key `i` is the bytes from `offsets[i]` to before `offsets[i + 1]` of the
/// `data_len` bytes at `data`.
///
/// There is one offset more than there are keys, or none; the first need not be 0. This is Arrow's
/// Utf8 and Binary. `data` may be NULL when `data_len` is 0, and `offsets` when `offsets_len` is.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_offsets32(
    data: *const c_void,
    data_len: usize,
    offsets: *const i32,
    offsets_len: usize,
) -> cop_keys {
    cop_keys {
        layout: LAYOUT_OFFSETS32,
        len: offsets_len.saturating_sub(1),
        data,
        data_len,
        places: offsets.cast(),
        places_len: offsets_len,
        ..EMPTY_COLUMN
    }
}

/// Takes contiguous keys with 64-bit offsets, like cop_keys_offsets32: Arrow's LargeUtf8 and
/// LargeBinary.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_offsets64(
    data: *const c_void,
    data_len: usize,
    offsets: *const i64,
    offsets_len: usize,
) -> cop_keys {
    cop_keys {
        layout: LAYOUT_OFFSETS64,
        places: offsets.cast(),
        ..cop_keys_offsets32(data, data_len, ptr::null(), offsets_len)
    }
}

/// Takes `len` contiguous keys of `width` bytes each, from the `data_len` bytes at `data`: Arrow's
/// FixedSizeBinary.
///
/// `data` may be NULL when `data_len` is 0.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_fixed(
    data: *const c_void,
    data_len: usize,
    width: usize,
    len: usize,
) -> cop_keys {
    cop_keys { layout: LAYOUT_FIXED, len, data, data_len, width, ..EMPTY_COLUMN }
}

/// Takes `len` keys from anywhere in memory: key `i` is the `lens[i]` bytes at `keys[i]`.
///
/// A NULL in `keys` is a null key; its length is ignored. A pointer with length 0 is an empty key.
/// If cop_keys_set_validity makes a key null, its pointer is not read. Both arrays have `len`
/// elements, and may be NULL when that is 0.
///
/// An array of strings, or a `const char **`, needs a cast:
///
/// ```c
/// const char *users[] = {"user-1", "user-3"};
/// const size_t lens[] = {6, 6};
/// cop_keys keys = cop_keys_pointers((const void *const *)users, lens, 2);
/// ```
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_pointers(
    keys: *const *const c_void,
    lens: *const usize,
    len: usize,
) -> cop_keys {
    cop_keys {
        layout: LAYOUT_POINTERS,
        len,
        data: keys.cast(),
        data_len: len,
        places: lens.cast(),
        places_len: len,
        ..EMPTY_COLUMN
    }
}

/// Takes `len` numbers as keys, with the bytes that cop_key_i32 writes for them.
///
/// `values` may be NULL when `len` is 0.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_i32(values: *const i32, len: usize) -> cop_keys {
    cop_keys { layout: LAYOUT_I32, len, data: values.cast(), data_len: len, ..EMPTY_COLUMN }
}

/// Takes `len` numbers as keys, with the bytes that cop_key_i64 writes for them.
///
/// `values` may be NULL when `len` is 0.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_i64(values: *const i64, len: usize) -> cop_keys {
    cop_keys { layout: LAYOUT_I64, len, data: values.cast(), data_len: len, ..EMPTY_COLUMN }
}

/// Sets which keys of `keys` are null, with a bitmap like Arrow's: bit `first + i` of the
/// `bits_len` bytes at `bits`, the least significant bit of a byte first, is 0 if key `i` is null.
///
/// Does nothing if `keys` is NULL. NULL as `bits`, with length 0, removes the bitmap: then only the
/// NULLs in cop_keys_pointers are null keys.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_keys_set_validity(
    keys: *mut cop_keys,
    bits: *const u8,
    bits_len: usize,
    first: usize,
) {
    // SAFETY: the caller passes NULL or a cop_keys that nothing else uses during the call.
    if let Some(keys) = unsafe { keys.as_mut() } {
        keys.validity = bits;
        keys.validity_len = bits_len;
        keys.validity_first = first;
    }
}

const LAYOUT_OFFSETS32: u32 = 0;
const LAYOUT_OFFSETS64: u32 = 1;
const LAYOUT_FIXED: u32 = 2;
const LAYOUT_POINTERS: u32 = 3;
const LAYOUT_I32: u32 = 4;
const LAYOUT_I64: u32 = 5;

/// Keys from pointers are passed in blocks on the stack, since the core needs a slice for each.
const BLOCK_SIZE: usize = 256;

const EMPTY_COLUMN: cop_keys = cop_keys {
    layout: LAYOUT_OFFSETS32,
    len: 0,
    data: ptr::null(),
    data_len: 0,
    places: ptr::null(),
    places_len: 0,
    width: 0,
    validity: ptr::null(),
    validity_len: 0,
    validity_first: 0,
};

impl cop_keys {
    /// The number of keys.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Checks the column, and calls `take` with it, in one piece or in blocks, each with its first
    /// row. Stops at the first error.
    ///
    /// # Safety
    ///
    /// Its pointers are NULL or point to data of the given lengths, which does not change during
    /// the call.
    pub(crate) unsafe fn for_each_block(
        &self,
        mut take: impl FnMut(usize, &Keys<'_>) -> Result<(), cop_status>,
    ) -> Result<(), cop_status> {
        // SAFETY: the caller guarantees it, here and below.
        let data = || unsafe { borrow_array::<u8>(self.data, self.data_len) };
        let keys = match self.layout {
            LAYOUT_OFFSETS32 => {
                // SAFETY: as above.
                let offsets = unsafe { borrow_array(self.places, self.places_len) }?;
                Keys::with_offsets(data()?, offsets)?
            }
            LAYOUT_OFFSETS64 => {
                // SAFETY: as above.
                let offsets = unsafe { borrow_array(self.places, self.places_len) }?;
                Keys::with_large_offsets(data()?, offsets)?
            }
            LAYOUT_FIXED => Keys::fixed(data()?, self.width, self.len)?,
            // SAFETY: as above.
            LAYOUT_I32 => Keys::ints(unsafe { borrow_array(self.data, self.data_len) }?),
            // SAFETY: as above.
            LAYOUT_I64 => Keys::longs(unsafe { borrow_array(self.data, self.data_len) }?),
            // SAFETY: as above.
            LAYOUT_POINTERS => return unsafe { self.for_each_pointer_block(take) },
            _ => return Err(cop_status::Offsets),
        };
        // SAFETY: the caller guarantees all pointers of the column, including its bitmap.
        let keys = match unsafe { self.borrow_validity(0, self.len) }? {
            Some(validity) => keys.with_validity(validity)?,
            None => keys,
        };
        take(0, &keys)
    }

    /// # Safety
    ///
    /// As [`for_each_block`](Self::for_each_block).
    unsafe fn for_each_pointer_block(
        &self,
        mut take: impl FnMut(usize, &Keys<'_>) -> Result<(), cop_status>,
    ) -> Result<(), cop_status> {
        // SAFETY: the caller guarantees it.
        let keys = unsafe { borrow_array::<*const c_void>(self.data, self.data_len) }?;
        // SAFETY: the caller guarantees it.
        let lens = unsafe { borrow_array::<usize>(self.places, self.places_len) }?;
        // SAFETY: the caller guarantees all pointers of the column, including its bitmap.
        unsafe { self.borrow_validity(0, self.len) }?;
        let mut first = 0;
        for (keys, lens) in keys.chunks(BLOCK_SIZE).zip(lens.chunks(BLOCK_SIZE)) {
            // SAFETY: the caller guarantees all pointers of the column, including its bitmap.
            let validity = unsafe { self.borrow_validity(first, keys.len()) }?;
            let mut slices = [None; BLOCK_SIZE];
            for (row, (slice, (key, len))) in
                slices.iter_mut().zip(keys.iter().zip(lens)).enumerate()
            {
                // The pointer of a null key may have any value, as in Arrow.
                if validity.is_none_or(|validity| validity.has(row)) {
                    // SAFETY: the caller guarantees it.
                    *slice = unsafe { borrow_bytes(*key, *len) };
                }
            }
            let block = Keys::slices(slices.get(..keys.len()).unwrap_or_default());
            let block = match validity {
                Some(validity) => block.with_validity(validity)?,
                None => block,
            };
            take(first, &block)?;
            first += keys.len();
        }
        Ok(())
    }

    /// Borrows the validity bits of `len` keys, from `row` on.
    ///
    /// # Safety
    ///
    /// `self.validity` is NULL or points to `self.validity_len` bytes that do not change while the
    /// result is used.
    unsafe fn borrow_validity(
        &self,
        row: usize,
        len: usize,
    ) -> Result<Option<Validity<'_>>, cop_status> {
        if self.validity.is_null() && self.validity_len == 0 {
            return Ok(None);
        }
        // SAFETY: the caller guarantees that the bitmap is readable and does not change.
        let bits = unsafe { borrow_array(self.validity.cast(), self.validity_len) }?;
        let first = self.validity_first.checked_add(row).ok_or(cop_status::Offsets)?;
        Ok(Some(Validity::new(bits, first, len)?))
    }
}

/// Borrows C's array for the length of one call.
///
/// # Errors
///
/// `Offsets` for an invalid array: longer than memory, or not aligned.
///
/// # Safety
///
/// `start` is NULL or points to `len` elements that nothing writes to during the call.
unsafe fn borrow_array<'a, T>(start: *const c_void, len: usize) -> Result<&'a [T], cop_status> {
    let start = start.cast::<T>();
    if start.is_null() {
        return if len == 0 { Ok(&[]) } else { Err(cop_status::NullPointer) };
    }
    let fits = len.checked_mul(size_of::<T>()).is_some_and(|size| isize::try_from(size).is_ok());
    if !fits || !start.is_aligned() {
        return Err(cop_status::Offsets);
    }
    // SAFETY: `start` is neither NULL nor unaligned, the array is not too large, and the caller
    // guarantees `len` elements.
    Ok(unsafe { core::slice::from_raw_parts(start, len) })
}
