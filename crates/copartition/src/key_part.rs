//! The part of a key that decides the partition, such as the tenant in `shop7:order19`.

/// Which side of which separator is kept.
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

/// The part of a key that a name such as `java+before=:` places instead of the whole key.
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

    /// A name spells a space like this, because configuration files drop one at the end of a value.
    pub(crate) const SPACE: &str = "space";

    pub(crate) const COUNT: usize = Self::SEPARATORS.len() * Cut::ALL.len();

    /// Returns each cut with each separator.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..Self::COUNT).map(Self::from_index)
    }

    /// Returns the part of a key, which can be empty. A key without the separator stays whole.
    #[inline(never)]
    pub fn of(self, key: &[u8]) -> &[u8] {
        let (first, last) = (|| find_first(key, self.separator), || find_last(key, self.separator));
        let part = match self.cut {
            Cut::Before => first().and_then(|at| key.get(..at)),
            Cut::BeforeLast => last().and_then(|at| key.get(..at)),
            Cut::After => first().and_then(|at| key.get(at + 1..)),
            Cut::AfterLast => last().and_then(|at| key.get(at + 1..)),
        };
        part.unwrap_or(key)
    }

    /// Returns which side of which separator is kept.
    pub const fn cut(self) -> Cut {
        self.cut
    }

    /// Returns the byte at which a key is cut.
    pub const fn separator(self) -> u8 {
        self.separator
    }

    /// Reads the end of a name, such as `before=:`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (cut, separator) = text.split_once('=')?;
        let separator = if separator == Self::SPACE { " " } else { separator };
        Self::all().find(|part| part.cut.name() == cut && [part.separator] == separator.as_bytes())
    }

    #[expect(clippy::indexing_slicing, reason = "a remainder is less than the length")]
    pub(crate) const fn from_index(index: usize) -> Self {
        let separator = Self::SEPARATORS[index / Cut::ALL.len() % Self::SEPARATORS.len()];
        Self { cut: Cut::ALL[index % Cut::ALL.len()], separator }
    }
}

// Both searches read eight bytes at a time. Byte by byte, a search takes longer than the hash.

#[inline]
fn find_first(key: &[u8], byte: u8) -> Option<usize> {
    let (words, rest) = key.as_chunks();
    for (at, word) in words.iter().enumerate() {
        if let found @ 1.. = match_mask(*word, byte) {
            return Some(8 * at + found.trailing_zeros() as usize / 8);
        }
    }
    Some(8 * words.len() + rest.iter().position(|it| *it == byte)?)
}

#[inline]
fn find_last(key: &[u8], byte: u8) -> Option<usize> {
    let (rest, words) = key.as_rchunks();
    for (at, word) in words.iter().enumerate().rev() {
        if let found @ 1.. = match_mask(*word, byte) {
            return Some(rest.len() + 8 * at + found.ilog2() as usize / 8);
        }
    }
    rest.iter().rposition(|it| *it == byte)
}

/// Sets the highest bit of each byte that equals `byte`, and no other bit.
#[inline]
fn match_mask(word: [u8; 8], byte: u8) -> u64 {
    const LOW_BITS: u64 = u64::from_le_bytes([0x7f; 8]);
    let differences = u64::from_le_bytes(word) ^ u64::from_le_bytes([byte; 8]);
    !(((differences & LOW_BITS) + LOW_BITS) | differences | LOW_BITS)
}
