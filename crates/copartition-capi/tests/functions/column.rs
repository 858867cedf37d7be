//! A column of keys in every layout that C callers may have.

use std::ffi::c_void;

use copartition_capi::{
    cop_keys, cop_keys_fixed, cop_keys_i32, cop_keys_i64, cop_keys_offsets32, cop_keys_offsets64,
    cop_keys_pointers, cop_keys_set_validity,
};

use super::guarded::{Edge, Guarded};
use super::to_raw_key;

/// Memory of exactly the size of the keys: any read outside ends the test.
pub(crate) struct GuardedColumn {
    data: Guarded<u8>,
    offsets32: Guarded<i32>,
    offsets64: Guarded<i64>,
    pointers: Guarded<*const c_void>,
    lens: Guarded<usize>,
    validity: Guarded<u8>,
    /// If all keys have one width: the width, and the keys, with zeros for null keys.
    fixed: Option<(usize, Guarded<u8>)>,
    ints: Guarded<i32>,
    longs: Guarded<i64>,
}

/// The bitmap starts in the middle of a byte.
const FIRST_BIT: usize = 3;

impl GuardedColumn {
    pub(crate) fn new(keys: &[Option<&[u8]>], edge: Edge) -> Self {
        let data = Guarded::new(&keys.iter().flatten().copied().collect::<Vec<_>>().concat(), edge);
        let (mut ends, mut pointers, mut end) = (vec![0], Vec::new(), 0);
        let mut bits = vec![0; (FIRST_BIT + keys.len()).div_ceil(8)];
        for (row, key) in keys.iter().enumerate() {
            let start = end;
            end += key.map_or(0, <[u8]>::len);
            ends.push(end);
            pointers.push(to_raw_key(key.map(|_| &data[start..end])));
            bits[(FIRST_BIT + row) / 8] |= u8::from(key.is_some()) << ((FIRST_BIT + row) % 8);
        }
        let (pointers, lens): (Vec<_>, Vec<_>) = pointers.into_iter().unzip();
        let offsets64: Vec<i64> = ends.into_iter().map(|end| end.try_into().unwrap()).collect();
        let offsets32: Vec<i32> = offsets64.iter().map(|&end| end.try_into().unwrap()).collect();

        let width = keys.iter().flatten().next().map_or(0, |key| key.len());
        let is_fixed = keys.iter().flatten().all(|key| key.len() == width);
        let zeros = vec![0; width];
        let fixed = keys.iter().map(|key| key.unwrap_or(&zeros)).collect::<Vec<_>>().concat();
        let ints = numbers(&fixed, is_fixed && width == 4, i32::from_be_bytes);
        let longs = numbers(&fixed, is_fixed && width == 8, i64::from_be_bytes);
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

    /// The column in each layout that can hold it, with the layout's name.
    pub(crate) fn layouts(&self) -> Vec<(&'static str, cop_keys)> {
        let (data, data_len) = to_raw_key(Some(&self.data));
        let (ends32, ends64) = (self.offsets32.as_ptr(), self.offsets64.as_ptr());
        let len = self.pointers.len();
        let mut layouts = vec![
            ("offsets32", cop_keys_offsets32(data, data_len, ends32, len + 1)),
            ("offsets64", cop_keys_offsets64(data, data_len, ends64, len + 1)),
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
            // SAFETY: `keys` is borrowed, and the bitmap is only stored.
            unsafe {
                cop_keys_set_validity(keys, self.validity.as_ptr(), self.validity.len(), FIRST_BIT)
            };
        }
        // Here a NULL is a null key.
        layouts
            .push(("pointers", cop_keys_pointers(self.pointers.as_ptr(), self.lens.as_ptr(), len)));
        layouts
    }
}

/// The keys as numbers with the same bytes; `None` if they have another width.
fn numbers<T, const N: usize>(keys: &[u8], are: bool, number: fn([u8; N]) -> T) -> Vec<T> {
    if are { keys.as_chunks().0.iter().copied().map(number).collect() } else { Vec::new() }
}
