//! Generates the columns of keys that `bench-batches` measures. The random seed is fixed, so every
//! run uses the same keys.

use std::io::Write as _;

use copartition::{Error, Keys, Validity};

/// The length and content of the keys in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyShape {
    /// `user-` and a number below a million: 6 to 11 bytes.
    User,
    /// The 36 characters of a UUID.
    Uuid,
    /// Random keys of this many bytes.
    Bytes(usize),
    /// Random keys whose lengths are uniformly distributed between these inclusive bounds.
    Mixed(usize, usize),
    /// The same key in every row.
    Equal,
    /// An empty key in every row.
    Empty,
    /// A null key in every row.
    Null,
    /// Random 32-bit integers in native byte order.
    Int,
    /// Random 64-bit integers in native byte order.
    Long,
}

impl KeyShape {
    /// The shapes that are used for comparisons with other implementations.
    pub(crate) const TYPICAL: [Self; 6] = [
        Self::User,
        Self::Uuid,
        Self::Bytes(8),
        Self::Mixed(1, 32),
        Self::Bytes(100),
        Self::Mixed(1, 100),
    ];

    /// The shapes on which no SIMD kernel may be slower than the portable kernel.
    pub(crate) const EDGE_CASES: [Self; 7] = [
        Self::User,
        Self::Uuid,
        Self::Mixed(1, 32),
        Self::Bytes(1000),
        Self::Equal,
        Self::Empty,
        Self::Null,
    ];

    /// Returns the label of the shape in the output.
    pub(crate) fn name(self) -> String {
        match self {
            Self::User => "user-N".into(),
            Self::Uuid => "UUID".into(),
            Self::Bytes(1000) => "1 KB".into(),
            Self::Bytes(bytes) => format!("{bytes} B"),
            Self::Mixed(min_length, max_length) => format!("{min_length}-{max_length} B"),
            Self::Equal => "all equal".into(),
            Self::Empty => "all empty".into(),
            Self::Null => "all null".into(),
            Self::Int => "int32".into(),
            Self::Long => "int64".into(),
        }
    }

    /// Returns the approximate mean length of a key in bytes.
    pub(crate) fn mean_length(self) -> usize {
        match self {
            Self::User | Self::Equal => 11,
            Self::Uuid => 36,
            Self::Bytes(bytes) => bytes,
            Self::Mixed(min_length, max_length) => (min_length + max_length) / 2,
            Self::Empty | Self::Null => 0,
            Self::Int => 4,
            Self::Long => 8,
        }
    }
}

/// A column of keys. Integer shapes use `ints` or `longs`, and all other shapes use `bytes` and
/// `offsets`.
pub(crate) struct Column {
    pub(crate) shape: KeyShape,
    pub(crate) bytes: Vec<u8>,
    /// Key `i` is `bytes[offsets[i]..offsets[i + 1]]`.
    pub(crate) offsets: Vec<i32>,
    ints: Vec<i32>,
    longs: Vec<i64>,
    /// A validity bitmap of zeros. It is present only for [`KeyShape::Null`].
    null_bitmap: Option<Vec<u8>>,
}

impl Column {
    pub(crate) fn new(shape: KeyShape, len: usize) -> Self {
        let mut rng = Rng(0x2545_f491_4f6c_dd1d);
        let mut column = Self {
            shape,
            bytes: Vec::with_capacity(len * shape.mean_length()),
            offsets: Vec::new(),
            ints: Vec::new(),
            longs: Vec::new(),
            null_bitmap: (shape == KeyShape::Null).then(|| vec![0; len.div_ceil(8)]),
        };
        match shape {
            KeyShape::Int => column.ints = (0..len).map(|_| rng.next_u64() as i32).collect(),
            KeyShape::Long => column.longs = (0..len).map(|_| rng.next_u64() as i64).collect(),
            _ => {
                column.offsets = Vec::with_capacity(len + 1);
                column.offsets.push(0);
                for _ in 0..len {
                    push_key(shape, &mut rng, &mut column.bytes);
                    let end = i32::try_from(column.bytes.len()).unwrap_or(i32::MAX);
                    column.offsets.push(end);
                }
            }
        }
        column
    }

    pub(crate) fn len(&self) -> usize {
        match self.shape {
            KeyShape::Int => self.ints.len(),
            KeyShape::Long => self.longs.len(),
            _ => self.offsets.len() - 1,
        }
    }

    /// Returns up to `len` rows, starting at row `first`.
    pub(crate) fn slice(&self, first: usize, len: usize) -> Result<ColumnSlice<'_>, String> {
        let end = (first + len).min(self.len());
        let out_of_range = || format!("the column has no row {first}");
        let (mut ints, mut longs, mut offsets): (&[i32], &[i64], &[i32]) = (&[], &[], &[]);
        let keys = match self.shape {
            KeyShape::Int => {
                ints = self.ints.get(first..end).ok_or_else(out_of_range)?;
                Keys::ints(ints)
            }
            KeyShape::Long => {
                longs = self.longs.get(first..end).ok_or_else(out_of_range)?;
                Keys::longs(longs)
            }
            _ => {
                offsets = self.offsets.get(first..=end).ok_or_else(out_of_range)?;
                self.to_keys(offsets, first).map_err(|error| error.to_string())?
            }
        };
        Ok(ColumnSlice { bytes: &self.bytes, offsets, ints, longs, keys })
    }

    fn to_keys<'a>(&'a self, offsets: &'a [i32], first: usize) -> Result<Keys<'a>, Error> {
        let keys = Keys::with_offsets(&self.bytes, offsets)?;
        match &self.null_bitmap {
            Some(bits) => keys.with_validity(Validity::new(bits, first, keys.len())?),
            None => Ok(keys),
        }
    }
}

/// A range of rows of a [`Column`]. The baselines read the raw buffers, and the core reads `keys`.
#[derive(Clone, Copy)]
pub(crate) struct ColumnSlice<'a> {
    pub(crate) bytes: &'a [u8],
    pub(crate) offsets: &'a [i32],
    pub(crate) ints: &'a [i32],
    pub(crate) longs: &'a [i64],
    /// The rows as the core's validated column type.
    pub(crate) keys: Keys<'a>,
}

impl ColumnSlice<'_> {
    pub(crate) fn len(&self) -> usize {
        self.keys.len()
    }

    /// Returns the part of `bytes` that these rows cover.
    pub(crate) fn key_bytes(&self) -> &[u8] {
        let (Some(&first), Some(&last)) = (self.offsets.first(), self.offsets.last()) else {
            return &[];
        };
        self.bytes.get(first as usize..last as usize).expect("`keys` has validated the offsets")
    }
}

/// Appends the bytes of one new key.
fn push_key(shape: KeyShape, rng: &mut Rng, bytes: &mut Vec<u8>) {
    match shape {
        KeyShape::User => push_user_key(rng.below(1_000_000), bytes),
        KeyShape::Uuid => {
            let high = rng.next_u64();
            let low = rng.next_u64();
            let (time, version, variant) = (high >> 32, high >> 16 & 0xffff, low >> 48);
            // Writing to a `Vec` cannot fail.
            let _ = write!(
                bytes,
                "{time:08x}-{version:04x}-4{:03x}-{variant:04x}-{:012x}",
                high & 0xfff,
                low & 0xffff_ffff_ffff
            );
        }
        KeyShape::Bytes(len) => push_random_bytes(len, rng, bytes),
        KeyShape::Mixed(min_length, max_length) => {
            let len = min_length + rng.below(max_length - min_length + 1);
            push_random_bytes(len, rng, bytes);
        }
        KeyShape::Equal => bytes.extend_from_slice(b"user-123456"),
        KeyShape::Empty | KeyShape::Null | KeyShape::Int | KeyShape::Long => {}
    }
}

/// Appends `user-` and the digits of `number`, which must be below a million. It avoids `write!` so
/// that a hundred million keys take only seconds.
fn push_user_key(mut number: usize, bytes: &mut Vec<u8>) {
    let mut digits = [b'0'; 6];
    let mut digit_count = 0;
    for digit in digits.iter_mut().rev() {
        *digit += (number % 10) as u8;
        number /= 10;
        digit_count += 1;
        if number == 0 {
            break;
        }
    }
    bytes.extend_from_slice(b"user-");
    bytes.extend(digits.iter().skip(digits.len() - digit_count));
}

fn push_random_bytes(len: usize, rng: &mut Rng, bytes: &mut Vec<u8>) {
    let end = bytes.len() + len;
    while bytes.len() < end {
        bytes.extend_from_slice(&rng.next_u64().to_le_bytes());
    }
    bytes.truncate(end);
}

/// The xorshift64* pseudorandom number generator.
pub(crate) struct Rng(pub(crate) u64);

impl Rng {
    pub(crate) fn next_u64(&mut self) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        self.0.wrapping_mul(0x2545_f491_4f6c_dd1d)
    }

    /// Returns a random integer in `0..end`.
    pub(crate) fn below(&mut self, end: usize) -> usize {
        ((u128::from(self.next_u64()) * end as u128) >> 64) as usize
    }
}
