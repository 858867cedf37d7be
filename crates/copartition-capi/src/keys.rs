//! [`cop_keys`], which describes a column of keys in the C caller's memory for the batch functions.
//!
//! The constructors only store pointers and lengths. [`cop_keys::for_each_block`] validates them
//! and converts the column to the core's [`Keys`].

use core::ffi::c_void;
use core::ptr;

use copartition::{Keys, Validity};

use crate::cop_status;
use crate::partition::borrow_bytes;

/// Describes a column of keys in the caller's memory. This is the input of the batch functions.
///
/// Create it with one of the cop_keys_ functions. They only store their arguments, and each batch
/// function validates the column when it is called. The keys must not change during that call. The
/// fields are private. A zero-initialized struct is an empty column.
#[derive(Clone, Copy)]
#[repr(C)]
pub struct cop_keys {
    /// Identifies the constructor that was used, and with it the meaning of the other fields.
    layout: u32,
    /// The number of keys.
    len: usize,
    /// The key bytes, the integer keys, or the pointers to the keys.
    data: *const c_void,
    /// The number of elements in `data`.
    data_len: usize,
    /// The offsets of the keys, or their lengths if `data` contains pointers.
    places: *const c_void,
    /// The number of elements in `places`.
    places_len: usize,
    /// The size of each key in bytes, if the keys have a fixed width.
    width: usize,
    /// The validity bitmap, in which 0 marks a null key.
    validity: *const u8,
    /// The size of the bitmap in bytes.
    validity_len: usize,
    /// The index of the first key's bit in the bitmap.
    validity_first: usize,
}

/// Describes keys that are stored back to back in the `data_len` bytes at `data`. Key `i` starts at
/// `offsets[i]` and ends before `offsets[i + 1]`.
///
/// This is the layout of Arrow's Utf8 and Binary. `offsets_len` is the number of keys plus one, or
/// 0 for an empty column. The first offset need not be 0. `data` may be NULL if `data_len` is 0,
/// and `offsets` may be NULL if `offsets_len` is 0.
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

/// Describes keys like cop_keys_offsets32, but with 64-bit offsets. This is the layout of Arrow's
/// LargeUtf8 and LargeBinary.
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

/// Describes `len` keys of `width` bytes each that are stored back to back in the `data_len` bytes
/// at `data`. This is the layout of Arrow's FixedSizeBinary.
///
/// `data` may be NULL if `data_len` is 0.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_fixed(
    data: *const c_void,
    data_len: usize,
    width: usize,
    len: usize,
) -> cop_keys {
    cop_keys { layout: LAYOUT_FIXED, len, data, data_len, width, ..EMPTY_COLUMN }
}

/// Describes `len` keys that can be anywhere in memory. Key `i` is the `lens[i]` bytes at
/// `keys[i]`.
///
/// A NULL element of `keys` is a null key, and its length is ignored. A non-NULL element with
/// length 0 is an empty key. If cop_keys_set_validity marks a key as null, its pointer is not
/// dereferenced. Both arrays have `len` elements, and may be NULL if `len` is 0.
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

/// Describes `len` 32-bit integer keys. Each is treated as the bytes that cop_key_i32 writes for
/// it.
///
/// `values` may be NULL if `len` is 0.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_i32(values: *const i32, len: usize) -> cop_keys {
    cop_keys { layout: LAYOUT_I32, len, data: values.cast(), data_len: len, ..EMPTY_COLUMN }
}

/// Describes `len` 64-bit integer keys. Each is treated as the bytes that cop_key_i64 writes for
/// it.
///
/// `values` may be NULL if `len` is 0.
#[unsafe(no_mangle)]
pub extern "C" fn cop_keys_i64(values: *const i64, len: usize) -> cop_keys {
    cop_keys { layout: LAYOUT_I64, len, data: values.cast(), data_len: len, ..EMPTY_COLUMN }
}

/// Marks keys of a column as null, with a validity bitmap in Arrow's format.
///
/// The bitmap is the `bits_len` bytes at `bits`. Key `i` is null if bit `first + i` is 0, where the
/// bits of each byte are counted from the least significant one.
///
/// To remove the bitmap, pass NULL for `bits` and 0 for `bits_len`. The only null keys are then the
/// NULL elements passed to cop_keys_pointers. The function does nothing if `keys` is NULL.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_keys_set_validity(
    keys: *mut cop_keys,
    bits: *const u8,
    bits_len: usize,
    first: usize,
) {
    // SAFETY: the C caller guarantees that `keys` is NULL or points to a `cop_keys` that nothing
    // else accesses during the call.
    if let Some(keys) = unsafe { keys.as_mut() } {
        keys.validity = bits;
        keys.validity_len = bits_len;
        keys.validity_first = first;
    }
}

// The values of `cop_keys::layout`, one for each constructor. A zeroed struct must be a valid empty
// column, which it is with `LAYOUT_OFFSETS32`.
const LAYOUT_OFFSETS32: u32 = 0;
const LAYOUT_OFFSETS64: u32 = 1;
const LAYOUT_FIXED: u32 = 2;
const LAYOUT_POINTERS: u32 = 3;
const LAYOUT_I32: u32 = 4;
const LAYOUT_I64: u32 = 5;

/// The number of keys per block for `LAYOUT_POINTERS`. The core needs a slice for each key, and
/// blocks let us build these slices on the stack, without allocating.
const BLOCK_SIZE: usize = 256;

/// A column without keys, which supplies the unused fields in the constructors.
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
    /// Returns the number of keys.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Validates the column, and calls `visit` with the index of each block's first row and with
    /// the block's keys. Stops at the first error.
    ///
    /// A column of pointers is split into blocks of [`BLOCK_SIZE`] keys. Every other column is a
    /// single block.
    ///
    /// # Safety
    ///
    /// Each pointer in the column, including the bitmap and the pointers to single keys, must be
    /// NULL or point to data of the stated length. The data must not change during the call.
    pub(crate) unsafe fn for_each_block(
        &self,
        mut visit: impl FnMut(usize, &Keys<'_>) -> Result<(), cop_status>,
    ) -> Result<(), cop_status> {
        // SAFETY: the caller guarantees that `data` is NULL or has `data_len` elements, which are
        // bytes in the layouts that call this closure.
        let data = || unsafe { borrow_array::<u8>(self.data, self.data_len) };
        let keys = match self.layout {
            LAYOUT_OFFSETS32 => {
                // SAFETY: the caller guarantees that `places` is NULL or has `places_len` elements,
                // which are `i32` in this layout.
                let offsets = unsafe { borrow_array(self.places, self.places_len) }?;
                Keys::with_offsets(data()?, offsets)?
            }
            LAYOUT_OFFSETS64 => {
                // SAFETY: the caller guarantees that `places` is NULL or has `places_len` elements,
                // which are `i64` in this layout.
                let offsets = unsafe { borrow_array(self.places, self.places_len) }?;
                Keys::with_large_offsets(data()?, offsets)?
            }
            LAYOUT_FIXED => Keys::fixed(data()?, self.width, self.len)?,
            // SAFETY: the caller guarantees that `data` is NULL or has `data_len` `i32` values.
            LAYOUT_I32 => Keys::ints(unsafe { borrow_array(self.data, self.data_len) }?),
            // SAFETY: the caller guarantees that `data` is NULL or has `data_len` `i64` values.
            LAYOUT_I64 => Keys::longs(unsafe { borrow_array(self.data, self.data_len) }?),
            // SAFETY: the caller guarantees that all pointers in the column are NULL or valid.
            LAYOUT_POINTERS => return unsafe { self.for_each_pointer_block(visit) },
            _ => return Err(cop_status::Offsets),
        };

        // SAFETY: the caller guarantees that the bitmap is NULL or has `validity_len` bytes.
        let keys = match unsafe { self.borrow_validity(0, self.len) }? {
            Some(validity) => keys.with_validity(validity)?,
            None => keys,
        };
        visit(0, &keys)
    }

    /// Implements [`for_each_block`](Self::for_each_block) for `LAYOUT_POINTERS`.
    ///
    /// # Safety
    ///
    /// The column must meet the requirements of [`for_each_block`](Self::for_each_block).
    unsafe fn for_each_pointer_block(
        &self,
        mut visit: impl FnMut(usize, &Keys<'_>) -> Result<(), cop_status>,
    ) -> Result<(), cop_status> {
        // SAFETY: the caller guarantees that `data` is NULL or has `data_len` pointers.
        let pointers = unsafe { borrow_array::<*const c_void>(self.data, self.data_len) }?;
        // SAFETY: the caller guarantees that `places` is NULL or has `places_len` lengths.
        let lens = unsafe { borrow_array::<usize>(self.places, self.places_len) }?;
        // Check the bitmap for the whole column now, so that no later block can fail on it.
        // SAFETY: the caller guarantees that the bitmap is NULL or has `validity_len` bytes.
        unsafe { self.borrow_validity(0, self.len) }?;

        let mut first_row = 0;
        for (block_pointers, block_lens) in pointers.chunks(BLOCK_SIZE).zip(lens.chunks(BLOCK_SIZE))
        {
            // SAFETY: the caller guarantees that the bitmap is NULL or has `validity_len` bytes.
            let validity = unsafe { self.borrow_validity(first_row, block_pointers.len()) }?;
            let mut slices = [None; BLOCK_SIZE];
            let raw_keys = block_pointers.iter().zip(block_lens);
            for (row, (slice, (key, len))) in slices.iter_mut().zip(raw_keys).enumerate() {
                // The pointer of a null key may have any value, as in Arrow.
                if validity.is_none_or(|validity| validity.has(row)) {
                    // SAFETY: the caller guarantees that the pointer of a valid key is NULL or has
                    // `len` readable bytes.
                    *slice = unsafe { borrow_bytes(*key, *len) };
                }
            }

            let block =
                Keys::slices(slices.get(..block_pointers.len()).expect("a block fits the buffer"));
            let block = match validity {
                Some(validity) => block.with_validity(validity)?,
                None => block,
            };
            visit(first_row, &block)?;
            first_row += block_pointers.len();
        }
        Ok(())
    }

    /// Borrows the validity bits of `len` keys, starting at `row`. Returns `None` if the column has
    /// no bitmap.
    ///
    /// # Safety
    ///
    /// `self.validity` must be NULL or point to `self.validity_len` bytes that do not change while
    /// the result is used.
    unsafe fn borrow_validity(
        &self,
        row: usize,
        len: usize,
    ) -> Result<Option<Validity<'_>>, cop_status> {
        if self.validity.is_null() && self.validity_len == 0 {
            return Ok(None);
        }
        // SAFETY: the caller guarantees that the bitmap is NULL or has `validity_len` readable
        // bytes that do not change.
        let bits = unsafe { borrow_array(self.validity.cast(), self.validity_len) }?;
        let first = self.validity_first.checked_add(row).ok_or(cop_status::Offsets)?;
        Ok(Some(Validity::new(bits, first, len)?))
    }
}

/// Borrows a C array of `len` elements as a slice.
///
/// # Errors
///
/// `NullPointer` if `start` is NULL and `len` is not 0. `Offsets` if the array is misaligned or
/// larger than `isize::MAX` bytes.
///
/// # Safety
///
/// `start` must be NULL or point to `len` elements that do not change while the result is used.
unsafe fn borrow_array<'a, T>(start: *const c_void, len: usize) -> Result<&'a [T], cop_status> {
    let start = start.cast::<T>();
    if start.is_null() {
        return if len == 0 { Ok(&[]) } else { Err(cop_status::NullPointer) };
    }
    let is_addressable =
        len.checked_mul(size_of::<T>()).is_some_and(|size| isize::try_from(size).is_ok());
    if !is_addressable || !start.is_aligned() {
        return Err(cop_status::Offsets);
    }
    // SAFETY: the checks above show that `start` is non-NULL and aligned, and that the array is at
    // most `isize::MAX` bytes. The caller guarantees `len` elements that do not change.
    Ok(unsafe { core::slice::from_raw_parts(start, len) })
}
