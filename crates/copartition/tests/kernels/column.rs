//! Builds a `Keys` column of any layout from the same list of keys. All its buffers are in guarded
//! memory, so a kernel that reads out of bounds crashes the test.

use copartition::{Keys, Validity};

use super::guarded::{Edge, Guarded};

/// The keys of a column, with `None` for a null key.
pub(crate) type KeyRows = Vec<Option<Vec<u8>>>;

/// The column layouts that can hold arbitrary keys, unlike fixed-width and integer columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ColumnKind {
    Offsets32,
    Offsets64,
    Separated,
    Views,
    Slices,
    Dictionary,
}

impl ColumnKind {
    pub(crate) const ALL: [Self; 6] = [
        Self::Offsets32,
        Self::Offsets64,
        Self::Separated,
        Self::Views,
        Self::Slices,
        Self::Dictionary,
    ];
}

/// Where a column's data lies within its buffers and their pages.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MemoryLayout {
    /// Which guard page each buffer touches.
    pub(crate) edge: Edge,
    /// The number of unrelated bytes before the first key, as in a slice of a larger column.
    pub(crate) bytes_before: usize,
    /// The number of unrelated bits before the first key's bit in the validity bitmap.
    pub(crate) bits_before: usize,
    /// Whether the column has a validity bitmap even if no key is null.
    pub(crate) force_bitmap: bool,
}

impl MemoryLayout {
    /// Returns the layout in which the buffers touch `edge` and contain only the column.
    pub(crate) const fn at(edge: Edge) -> Self {
        Self { edge, bytes_before: 0, bits_before: 0, force_bitmap: false }
    }
}

/// Builds a column of `rows`, and passes it to `check`. Null rows get junk data, as Arrow allows.
pub(crate) fn with_column(
    kind: ColumnKind,
    rows: &KeyRows,
    layout: MemoryLayout,
    check: impl FnOnce(Keys<'_>),
) {
    let has_nulls = rows.iter().any(Option::is_none);
    let bits = Guarded::new(&validity_bitmap(rows, layout.bits_before), layout.edge);
    let validity = if has_nulls || layout.force_bitmap {
        Some(Validity::new(&bits, layout.bits_before, rows.len()).unwrap())
    } else {
        None
    };

    match kind {
        ColumnKind::Offsets32 => {
            let (bytes, offsets) = concatenate(rows, layout, &[]);
            let offsets: Vec<i32> = offsets.iter().map(|&offset| offset as i32).collect();
            let (bytes, offsets) =
                (Guarded::new(&bytes, layout.edge), Guarded::new(&offsets, layout.edge));
            check(with_validity(Keys::with_offsets(&bytes, &offsets).unwrap(), validity));
        }
        ColumnKind::Offsets64 => {
            let (bytes, offsets) = concatenate(rows, layout, &[]);
            let (bytes, offsets) =
                (Guarded::new(&bytes, layout.edge), Guarded::new(&offsets, layout.edge));
            check(with_validity(Keys::with_large_offsets(&bytes, &offsets).unwrap(), validity));
        }
        ColumnKind::Separated => {
            let (bytes, offsets) = concatenate(rows, layout, b"\n");
            // No separator follows the last key, which ends at the end of the buffer.
            let offsets: Vec<i32> = offsets.iter().map(|&offset| offset as i32).collect();
            let (bytes, offsets) =
                (Guarded::new(&bytes, layout.edge), Guarded::new(&offsets, layout.edge));
            check(with_validity(Keys::separated(&bytes, &offsets).unwrap(), validity));
        }
        ColumnKind::Views => {
            let (bytes, offsets) = concatenate(rows, layout, &[]);
            let views: Vec<[u8; 16]> = rows.iter().zip(&offsets).map(make_view).collect();
            let (bytes, views) =
                (Guarded::new(&bytes, layout.edge), Guarded::new(&views, layout.edge));
            let buffers = [&b"no key is here"[..], &bytes];
            check(Keys::views(&views, &buffers, validity).unwrap());
        }
        ColumnKind::Slices => {
            let keys: Vec<Option<Guarded<u8>>> =
                rows.iter().map(|key| Some(Guarded::new(key.as_deref()?, layout.edge))).collect();
            let slices: Vec<Option<&[u8]>> =
                keys.iter().map(|key| Some(&**key.as_ref()?)).collect();
            check(Keys::slices(&Guarded::new(&slices, layout.edge)));
        }
        ColumnKind::Dictionary => {
            let (values, indices) = dictionary_encode(rows);
            let (bytes, offsets) = concatenate(&values, layout, &[]);
            let (bytes, offsets) =
                (Guarded::new(&bytes, layout.edge), Guarded::new(&offsets, layout.edge));
            let values = Keys::with_large_offsets(&bytes, &offsets).unwrap();
            let indices = Guarded::new(&indices, layout.edge);
            check(Keys::dictionary(&indices, &values, validity).unwrap());
        }
    }
}

fn with_validity<'a>(keys: Keys<'a>, validity: Option<Validity<'a>>) -> Keys<'a> {
    validity.map_or(keys, |validity| keys.with_validity(validity).unwrap())
}

/// Concatenates the keys, with `separator` before each and junk bytes for null rows. Returns the
/// bytes, and the offsets at which the first row starts and at which every row ends.
fn concatenate(rows: &KeyRows, layout: MemoryLayout, separator: &[u8]) -> (Vec<u8>, Vec<i64>) {
    let mut bytes = vec![0xaa; layout.bytes_before];
    let mut offsets = vec![layout.bytes_before as i64];
    for (row, key) in rows.iter().enumerate() {
        bytes.extend_from_slice(separator);
        match key {
            Some(key) => bytes.extend_from_slice(key),
            None => bytes.extend_from_slice(&b"random data of a null row"[..row % 22]),
        }
        offsets.push(bytes.len() as i64);
    }
    (bytes, offsets)
}

/// Returns an Arrow validity bitmap for `rows`, which starts after `bits_before` junk bits.
pub(crate) fn validity_bitmap(rows: &KeyRows, bits_before: usize) -> Vec<u8> {
    let mut bits = vec![0x55; (bits_before + rows.len()).div_ceil(8)];
    for (row, key) in rows.iter().enumerate() {
        let (byte, bit) = ((bits_before + row) / 8, (bits_before + row) % 8);
        bits[byte] = bits[byte] & !(1 << bit) | u8::from(key.is_some()) << bit;
    }
    bits
}

/// Returns the Arrow view of a key, or junk for a null key. A key that is too long to be stored
/// inline is at offset `start` of buffer 1.
fn make_view((key, start): (&Option<Vec<u8>>, &i64)) -> [u8; 16] {
    let Some(key) = key else { return [0xff; 16] };
    let mut view = [0; 16];
    view[..4].copy_from_slice(&(key.len() as u32).to_le_bytes());
    if key.len() <= 12 {
        view[4..4 + key.len()].copy_from_slice(key);
    } else {
        view[4..8].copy_from_slice(&key[..4]);
        view[8] = 1;
        view[12..].copy_from_slice(&(*start as u32).to_le_bytes());
    }
    view
}

/// Returns the distinct keys in order of first appearance, and each row's index into them. A null
/// row gets an invalid index.
fn dictionary_encode(rows: &KeyRows) -> (KeyRows, Vec<u32>) {
    let mut index_by_key = std::collections::HashMap::new();
    let mut values = Vec::new();
    let indices = rows.iter().map(|key| {
        let Some(key) = key else { return u32::MAX };
        *index_by_key.entry(key.clone()).or_insert_with(|| {
            values.push(Some(key.clone()));
            values.len() as u32 - 1
        })
    });
    let indices = indices.collect();
    (values, indices)
}
