//! A test helper that stores one list of keys in every memory layout that `cop_keys` supports.

use std::ffi::c_void;

use copartition_capi::{
    cop_keys, cop_keys_fixed, cop_keys_i32, cop_keys_i64, cop_keys_offsets32, cop_keys_offsets64,
    cop_keys_pointers, cop_keys_set_validity,
};

use super::guarded::{Edge, Guarded};
use super::to_raw_key;

/// The buffers of one column in all layouts. Each buffer has exactly the required size and borders
/// on a guard page, so an out-of-bounds read on that side crashes the test.
pub(crate) struct GuardedColumn {
    data: Guarded<u8>,
    offsets32: Guarded<i32>,
    offsets64: Guarded<i64>,
    pointers: Guarded<*const c_void>,
    lens: Guarded<usize>,
    validity: Guarded<u8>,
    /// The width and the concatenated keys, if all keys have the same width. Null keys are stored
    /// as zeros.
    fixed: Option<(usize, Guarded<u8>)>,
    /// The keys as integers if all have 4 bytes, and otherwise empty.
    ints: Guarded<i32>,
    /// The keys as integers if all have 8 bytes, and otherwise empty.
    longs: Guarded<i64>,
}

/// The index of the first key's bit in the bitmap. It is not 0, to test bitmaps that start in the
/// middle of a byte.
const FIRST_BIT: usize = 3;

impl GuardedColumn {
    /// Copies `keys` into guarded buffers. `edge` selects the side that has the guard page.
    pub(crate) fn new(keys: &[Option<&[u8]>], edge: Edge) -> Self {
        let data = Guarded::new(&keys.iter().flatten().copied().collect::<Vec<_>>().concat(), edge);
        let mut offsets = vec![0];
        // The pointer and the length of each key. The pointers refer to the bytes in `data`.
        let mut raw_keys = Vec::new();
        let mut end = 0;
        let mut bits = vec![0; (FIRST_BIT + keys.len()).div_ceil(8)];
        for (row, key) in keys.iter().enumerate() {
            let start = end;
            end += key.map_or(0, <[u8]>::len);
            offsets.push(end);
            raw_keys.push(to_raw_key(key.map(|_| &data[start..end])));
            bits[(FIRST_BIT + row) / 8] |= u8::from(key.is_some()) << ((FIRST_BIT + row) % 8);
        }
        let (pointers, lens): (Vec<_>, Vec<_>) = raw_keys.into_iter().unzip();
        let offsets64: Vec<i64> = offsets.into_iter().map(|end| end.try_into().unwrap()).collect();
        let offsets32: Vec<i32> = offsets64.iter().map(|&end| end.try_into().unwrap()).collect();

        let width = keys.iter().flatten().next().map_or(0, |key| key.len());
        let is_fixed = keys.iter().flatten().all(|key| key.len() == width);
        let zeros = vec![0; width];
        let fixed = keys.iter().map(|key| key.unwrap_or(&zeros)).collect::<Vec<_>>().concat();
        let ints = if is_fixed && width == 4 {
            decode_integers(&fixed, i32::from_be_bytes)
        } else {
            Vec::new()
        };
        let longs = if is_fixed && width == 8 {
            decode_integers(&fixed, i64::from_be_bytes)
        } else {
            Vec::new()
        };

        Self {
            offsets32: Guarded::new(&offsets32, edge),
            offsets64: Guarded::new(&offsets64, edge),
            pointers: Guarded::new(&pointers, edge),
            lens: Guarded::new(&lens, edge),
            validity: Guarded::new(&bits, edge),
            fixed: is_fixed.then(|| (width, Guarded::new(&fixed, edge))),
            ints: Guarded::new(&ints, edge),
            longs: Guarded::new(&longs, edge),
            data,
        }
    }

    /// Returns the name and the `cop_keys` of each layout that can represent the keys.
    pub(crate) fn layouts(&self) -> Vec<(&'static str, cop_keys)> {
        let (data, data_len) = to_raw_key(Some(&self.data));
        let (offsets32, offsets64) = (self.offsets32.as_ptr(), self.offsets64.as_ptr());
        let len = self.pointers.len();
        // An offsets array has one more entry than there are keys.
        let mut layouts = vec![
            ("offsets32", cop_keys_offsets32(data, data_len, offsets32, len + 1)),
            ("offsets64", cop_keys_offsets64(data, data_len, offsets64, len + 1)),
        ];
        if let Some((width, fixed)) = &self.fixed {
            let (data, data_len) = to_raw_key(Some(fixed));
            layouts.push(("fixed", cop_keys_fixed(data, data_len, *width, len)));
        }
        if !self.ints.is_empty() {
            layouts.push(("i32", cop_keys_i32(self.ints.as_ptr(), len)));
        }
        if !self.longs.is_empty() {
            layouts.push(("i64", cop_keys_i64(self.longs.as_ptr(), len)));
        }
        for (_, keys) in &mut layouts {
            // SAFETY: `keys` is an exclusive reference to a column, and the function only stores
            // the pointer to the bitmap.
            unsafe {
                cop_keys_set_validity(keys, self.validity.as_ptr(), self.validity.len(), FIRST_BIT)
            };
        }
        // This layout needs no bitmap, because a NULL pointer marks a null key.
        layouts
            .push(("pointers", cop_keys_pointers(self.pointers.as_ptr(), self.lens.as_ptr(), len)));
        layouts
    }
}

/// Splits `bytes` into chunks of `N` bytes, and decodes each as an integer.
fn decode_integers<T, const N: usize>(bytes: &[u8], decode: fn([u8; N]) -> T) -> Vec<T> {
    bytes.as_chunks().0.iter().copied().map(decode).collect()
}
