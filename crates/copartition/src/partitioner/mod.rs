//! Partitioners: a rule, and what the client does with an empty and with a null key.

use core::ptr;

use crate::hash::{fnv1a, murmur2};
use crate::rule::{FNV1A_ABS, MURMUR2};
use crate::{Error, KeyPart, PartitionCount, Reduction, Rule, client};

mod by_part;
mod defaults;
mod hashed_input;
mod policy;
mod table;

pub use hashed_input::HashedInput;
pub use policy::{Assigner, EmptyKey, Keyed, NullKey};
pub use table::{PARTITIONER_ROWS, PARTITIONERS};

/// The partition of a record, if its key decides it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Placement {
    /// A partition, in `0 .. n`.
    Partition(u32),
    /// The client or its caller chooses when it sends; the [`Assigner`] is how.
    Unassigned,
    /// The client itself fails for such a key.
    Refused,
}

/// A client's partitioner: a rule, and the policies for empty and null keys.
///
/// ```
/// use copartition::{PartitionCount, Partitioner, Placement};
///
/// let n = PartitionCount::try_from(12)?;
/// let murmur2_random = Partitioner::named("librdkafka:murmur2_random")?;
/// assert_eq!(murmur2_random.place(Some(b""), n), Placement::Partition(9));
/// assert_eq!(murmur2_random.place(None, n), Placement::Unassigned);
///
/// let murmur2 = Partitioner::named("librdkafka:murmur2")?;
/// assert_eq!(murmur2.place(None, n), Placement::Partition(9));
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Partitioner {
    name: &'static str,
    aliases: &'static [&'static str],
    keyed: Keyed,
    empty_key: EmptyKey,
    null_key: NullKey,
    hashed_input: HashedInput,
    input_setting: Option<&'static str>,
}

impl Partitioner {
    /// The name of the partitioner that every function uses if the caller names none.
    pub const DEFAULT_NAME: &str = "java";

    /// Places one record by its key; `None` is no key, zero bytes are an empty key.
    #[inline]
    pub fn place(&self, key: Option<&[u8]>, n: PartitionCount) -> Placement {
        match (self.keyed, key) {
            (Keyed::Rule(rule), Some(key))
                if self.empty_key == EmptyKey::Hashed || !rule.hashed_bytes(key).is_empty() =>
            {
                Placement::Partition(rule.partition(key, n))
            }
            (Keyed::Rule(_), Some(_)) | (_, Some([])) => self.place_empty(),
            (_, None) => self.place_null(n),
            (Keyed::Partition0, _) => Placement::Partition(0),
            _ => Placement::Unassigned,
        }
    }

    const fn new(
        name: &'static str,
        aliases: &'static [&'static str],
        rule: &'static Rule,
        empty_key: EmptyKey,
        null_key: NullKey,
    ) -> Self {
        let (keyed, hashed_input) = (Keyed::Rule(rule), HashedInput::Key);
        Self { name, aliases, keyed, empty_key, null_key, hashed_input, input_setting: None }
    }

    /// Finds a partitioner by `client[@version][:setting]`, by an alias or by a rule's name.
    ///
    /// Without a version it is the current one, and without a setting the client's default;
    /// [`resolve`](crate::resolve) also returns which ones these are. A rule's name stands for a partitioner that
    /// hashes keys and empty keys by this rule and leaves null keys unassigned. An ending such as
    /// `+before=:` places only a [`KeyPart`].
    ///
    /// # Errors
    ///
    /// `unknown_partitioner`, with the names that may have been meant.
    ///
    /// ```
    /// use copartition::Partitioner;
    ///
    /// assert_eq!(Partitioner::named("confluent-kafka")?.name(), "librdkafka:consistent_random");
    /// let error = Partitioner::named("jaba").unwrap_err();
    /// assert_eq!(error.to_string(), r#"unknown partitioner "jaba", did you mean java?"#);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn named(name: &str) -> Result<&'static Self, Error> {
        client::find(name).ok_or_else(|| client::unknown_partitioner(name))
    }

    /// Like [`named`](Self::named), but allocates nothing if there is no such partitioner.
    ///
    /// ```
    /// use copartition::Partitioner;
    ///
    /// assert_eq!(Partitioner::find("kafkajs@1.16.0").unwrap().name(), "kafkajs@1");
    /// assert!(Partitioner::find("jaba").is_none());
    /// ```
    pub fn find(name: &str) -> Option<&'static Self> {
        client::find(name)
    }

    /// Returns the partitioner that places a part of the key as this one places a key; `None` unless this
    /// one gives the partitions of Java's, librdkafka's or Sarama's default.
    pub fn by_part(&self, part: KeyPart) -> Option<&'static Self> {
        PARTITIONER_ROWS.get(PARTITIONERS.len() + by_part::find_row_index(self, part)?)
    }

    /// Returns the partition if the rule is Java's or Sarama's and the key is not empty, and otherwise `None`.
    ///
    /// Unlike [`place`](Self::place) it calls no function, so the caller saves no registers. For a
    /// short key, that would be a large part of the time.
    #[doc(hidden)]
    #[inline(always)]
    pub fn place_inline(&self, key: &[u8], n: PartitionCount) -> Option<u32> {
        match self.rule().filter(|_| !key.is_empty())? {
            rule if ptr::eq(rule, &MURMUR2) => Some(Reduction::Mask.partition(murmur2(key), n)),
            rule if ptr::eq(rule, &FNV1A_ABS) => Some(Reduction::Abs.partition(fnv1a(key), n)),
            _ => None,
        }
    }

    #[cold]
    fn place_empty(&self) -> Placement {
        match self.empty_key {
            EmptyKey::Hashed | EmptyKey::Unassigned(_) => Placement::Unassigned,
            EmptyKey::Partition0 => Placement::Partition(0),
            EmptyKey::Refused => Placement::Refused,
        }
    }

    #[cold]
    fn place_null(&self, n: PartitionCount) -> Placement {
        match (self.null_key, self.rule()) {
            (NullKey::HashedAsEmpty, Some(rule)) => Placement::Partition(rule.partition(b"", n)),
            (NullKey::HashedAs(hash), Some(rule)) => match rule.reduction() {
                Some(reduction) => Placement::Partition(reduction.partition(hash, n)),
                None => Placement::Unassigned,
            },
            (NullKey::Partition0, _) => Placement::Partition(0),
            (NullKey::Refused, _) => Placement::Refused,
            _ => Placement::Unassigned,
        }
    }

    /// Returns the partition, or `None` when the record is unassigned.
    ///
    /// # Errors
    ///
    /// `refused`, if [`place`](Self::place) returns [`Placement::Refused`].
    ///
    /// ```
    /// use copartition::{PartitionCount, Partitioner};
    ///
    /// let n = PartitionCount::try_from(12)?;
    /// assert_eq!(Partitioner::named("java")?.partition(Some(b"kafka"), n)?, Some(4));
    /// assert_eq!(Partitioner::named("java")?.partition(None, n)?, None);
    /// let error = Partitioner::named("pykafka:hashing")?.partition(None, n).unwrap_err();
    /// assert_eq!(error.to_string(), "pykafka:hashing refuses a record without a key");
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub fn partition(&self, key: Option<&[u8]>, n: PartitionCount) -> Result<Option<u32>, Error> {
        match self.place(key, n) {
            Placement::Partition(partition) => Ok(Some(partition)),
            Placement::Unassigned => Ok(None),
            Placement::Refused if key.is_none() => {
                Err(Error::refused(self.name, "a record without a key"))
            }
            Placement::Refused => Err(Error::refused(self.name, "an empty key")),
        }
    }

    /// Returns a number whose remainder by any partition count is the record's partition; `None`
    /// when the record is unassigned.
    ///
    /// # Errors
    ///
    /// `refused`, as [`partition`](Self::partition); `no_hash` if the rule uses a digest of more
    /// than 32 bits.
    ///
    /// ```
    /// use copartition::{PartitionCount, Partitioner};
    ///
    /// let java = Partitioner::named("java")?;
    /// let number = java.dividend(Some(b"kafka"))?.unwrap();
    /// for n in [1, 5, 12] {
    ///     let partition = java.partition(Some(b"kafka"), PartitionCount::try_from(n)?)?;
    ///     assert_eq!(partition, Some(number % n as u32));
    /// }
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub fn dividend(&self, key: Option<&[u8]>) -> Result<Option<u32>, Error> {
        let hashed = match (self.keyed, key) {
            (Keyed::Rule(rule), Some(key))
                if self.empty_key == EmptyKey::Hashed || !rule.hashed_bytes(key).is_empty() =>
            {
                rule.dividend(key)
            }
            (Keyed::Rule(rule), None) => match self.null_key {
                NullKey::HashedAsEmpty => rule.dividend(b""),
                NullKey::HashedAs(hash) => rule.reduction().map(|by| by.dividend(hash)),
                _ => return self.partition(key, PartitionCount::ONE),
            },
            // The other results do not depend on the count: partition 0, unassigned or refused.
            _ => return self.partition(key, PartitionCount::ONE),
        };
        hashed.map(Some).ok_or_else(|| Error::no_hash(self.name))
    }

    /// Returns the rule's 32-bit hash of `key`, unsigned.
    ///
    /// # Errors
    ///
    /// `no_hash` if the rule uses a digest of more than 32 bits, or if keys are ignored.
    ///
    /// ```
    /// use copartition::Partitioner;
    ///
    /// assert_eq!(Partitioner::named("java")?.hash(b"kunci-1")?, 3443998164);
    /// assert!(Partitioner::named("pykafka:hashing")?.hash(b"kunci-1").is_err());
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn hash(&self, key: &[u8]) -> Result<u32, Error> {
        self.rule().and_then(|rule| rule.hash(key)).ok_or_else(|| Error::no_hash(self.name))
    }

    /// Returns the name that always means this partitioner.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Returns the other names under which it is found, such as settings and class names.
    pub const fn aliases(&self) -> &'static [&'static str] {
        self.aliases
    }

    /// Returns the rule for keys, or `None` when keys are ignored.
    pub const fn rule(&self) -> Option<&'static Rule> {
        match self.keyed {
            Keyed::Rule(rule) => Some(rule),
            _ => None,
        }
    }

    /// Returns the policy for keys of one byte or more.
    pub const fn keyed(&self) -> Keyed {
        self.keyed
    }

    /// Returns the policy for empty keys.
    pub const fn empty_key(&self) -> EmptyKey {
        self.empty_key
    }

    /// Returns the policy for null keys.
    pub const fn null_key(&self) -> NullKey {
        self.null_key
    }

    /// Returns what the client hashes. Most hash the record's key.
    pub const fn hashed_input(&self) -> HashedInput {
        self.hashed_input
    }

    /// Returns the client's setting that chooses the input; `None` if the input is the key.
    pub const fn input_setting(&self) -> Option<&'static str> {
        self.input_setting
    }
}
