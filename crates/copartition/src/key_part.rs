//! Partitioning by a part of the key, such as the tenant `shop7` in `shop7:order19`.
//!
//! A suffix on a partitioner's name selects the part: `java+before=:` hashes only the bytes before
//! the first colon.

/// Which side of a key to keep, and whether to split it at the first or the last separator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cut {
    /// The bytes before the first separator.
    Before,
    /// The bytes before the last separator.
    BeforeLast,
    /// The bytes after the first separator.
    After,
    /// The bytes after the last separator.
    AfterLast,
}

impl Cut {
    pub(crate) const ALL: [Self; 4] =
        [Self::Before, Self::BeforeLast, Self::After, Self::AfterLast];

    /// Returns the word in a partitioner's name, such as `before-last`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Before => "before",
            Self::BeforeLast => "before-last",
            Self::After => "after",
            Self::AfterLast => "after-last",
        }
    }
}

/// The part of a key that a partitioner such as `java+before=:` hashes instead of the whole key.
///
/// ```
/// use copartition::{PartitionCount, Partitioner};
///
/// let by_user = Partitioner::named("java+before=:")?;
/// assert_eq!(by_user.partition(Some(b"user-3:order19"), PartitionCount::try_from(6)?)?, Some(5));
///
/// let part = by_user.rule().unwrap().key_part().unwrap();
/// assert_eq!(part.of(b"shop7:order19:2"), b"shop7");
/// assert_eq!(part.of(b"shop7"), b"shop7");
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyPart {
    cut: Cut,
    separator: u8,
}

impl KeyPart {
    /// The bytes at which a key can be cut.
    pub const SEPARATORS: &[u8] = b":/-_.|@,;# ";

    /// The spelling of the space separator in a partitioner's name. A literal space would not work,
    /// because configuration files trim trailing whitespace.
    pub(crate) const SPACE: &str = "space";

    /// The number of combinations of a cut and a separator.
    pub(crate) const COUNT: usize = Self::SEPARATORS.len() * Cut::ALL.len();

    /// Returns every combination of a cut and a separator.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..Self::COUNT).map(Self::from_index)
    }

    /// Returns this part of `key`, which may be empty. If `key` does not contain the separator,
    /// returns the whole key.
    #[inline(never)]
    pub fn of(self, key: &[u8]) -> &[u8] {
        let first = || find_first(key, self.separator);
        let last = || find_last(key, self.separator);
        let part = match self.cut {
            Cut::Before => first().and_then(|index| key.get(..index)),
            Cut::BeforeLast => last().and_then(|index| key.get(..index)),
            Cut::After => first().and_then(|index| key.get(index + 1..)),
            Cut::AfterLast => last().and_then(|index| key.get(index + 1..)),
        };
        part.unwrap_or(key)
    }

    /// Returns which side of the key is kept, and at which occurrence of the separator.
    pub const fn cut(self) -> Cut {
        self.cut
    }

    /// Returns the byte at which a key is cut.
    pub const fn separator(self) -> u8 {
        self.separator
    }

    /// Parses the text after the `+` in a partitioner's name, such as `before=:`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (cut, separator) = text.split_once('=')?;
        let separator = if separator == Self::SPACE { " " } else { separator };
        Self::all().find(|part| part.cut.name() == cut && [part.separator] == separator.as_bytes())
    }

    /// Returns the combination at position `index` of [`all`](Self::all), wrapping around after
    /// [`COUNT`](Self::COUNT).
    #[expect(clippy::indexing_slicing, reason = "a remainder is less than the length")]
    pub(crate) const fn from_index(index: usize) -> Self {
        let separator = Self::SEPARATORS[index / Cut::ALL.len() % Self::SEPARATORS.len()];
        Self { cut: Cut::ALL[index % Cut::ALL.len()], separator }
    }
}

/// Returns the index of the first occurrence of `byte` in `key`.
///
/// It compares eight bytes at a time, because a bytewise search takes longer than the hash.
#[inline]
fn find_first(key: &[u8], byte: u8) -> Option<usize> {
    let (words, tail) = key.as_chunks();
    for (word_index, word) in words.iter().enumerate() {
        let mask = match_mask(*word, byte);
        if mask != 0 {
            // The lowest set bit is in the first matching byte.
            return Some(8 * word_index + mask.trailing_zeros() as usize / 8);
        }
    }
    let tail_index = tail.iter().position(|&candidate| candidate == byte)?;
    Some(8 * words.len() + tail_index)
}

/// Returns the index of the last occurrence of `byte` in `key`, comparing eight bytes at a time.
#[inline]
fn find_last(key: &[u8], byte: u8) -> Option<usize> {
    let (head, words) = key.as_rchunks();
    for (word_index, word) in words.iter().enumerate().rev() {
        let mask = match_mask(*word, byte);
        if mask != 0 {
            // `ilog2` is the position of the highest set bit, which is in the last matching byte.
            return Some(head.len() + 8 * word_index + mask.ilog2() as usize / 8);
        }
    }
    head.iter().rposition(|&candidate| candidate == byte)
}

/// Returns a little-endian mask with 0x80 in each position where `word` equals `byte`, and 0 in the
/// other positions.
#[inline]
fn match_mask(word: [u8; 8], byte: u8) -> u64 {
    const LOW_BITS: u64 = u64::from_le_bytes([0x7f; 8]);
    let differences = u64::from_le_bytes(word) ^ u64::from_le_bytes([byte; 8]);
    // Adding 0x7f to a byte's low seven bits carries into its high bit unless they are all 0. So
    // the high bit of each byte of `nonzero` is set exactly if that byte differs.
    let nonzero = ((differences & LOW_BITS) + LOW_BITS) | differences;
    !(nonzero | LOW_BITS)
}
