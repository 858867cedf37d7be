//! Every error, with its id and its text. Each language maps the id to its own error types and
//! keeps the text.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use core::fmt;

/// What went wrong, as a stable id. Ids are never removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ErrorId {
    /// A partition count that is not a whole number in 1 ..= 2^31-1.
    PartitionCount,
    /// No partitioner has this name.
    UnknownPartitioner,
    /// The client itself refuses such a key.
    Refused,
    /// The rule has no 32-bit hash.
    NoHash,
    /// Offsets that are not monotonic, out of range or overflow.
    Offsets,
    /// An output shorter than the keys.
    OutputLength,
    /// A key of a type that has no single form as bytes.
    KeyType,
    /// A NULL pointer that C code must not pass.
    NullPointer,
    /// No client has this name.
    UnknownClient,
    /// A number is out of range.
    KeyRange,
    /// No choice for unassigned records has this name.
    UnknownUnassigned,
    /// A record is unassigned, but the choice `error` forbids that.
    Unassigned,
    /// The client does not know yet how many partitions a topic has.
    CountUnknown,
}

impl ErrorId {
    /// Every id, in the order in which they were added.
    pub const ALL: [Self; 13] = [
        Self::PartitionCount,
        Self::UnknownPartitioner,
        Self::Refused,
        Self::NoHash,
        Self::Offsets,
        Self::OutputLength,
        Self::KeyType,
        Self::NullPointer,
        Self::UnknownClient,
        Self::KeyRange,
        Self::UnknownUnassigned,
        Self::Unassigned,
        Self::CountUnknown,
    ];

    /// Returns the id's name, the same in every language, such as `partition_count`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::PartitionCount => "partition_count",
            Self::UnknownPartitioner => "unknown_partitioner",
            Self::Refused => "refused",
            Self::NoHash => "no_hash",
            Self::Offsets => "offsets",
            Self::OutputLength => "output_length",
            Self::KeyType => "key_type",
            Self::NullPointer => "null_pointer",
            Self::UnknownClient => "unknown_client",
            Self::KeyRange => "key_range",
            Self::UnknownUnassigned => "unknown_unassigned",
            Self::Unassigned => "unassigned",
            Self::CountUnknown => "count_unknown",
        }
    }

    /// Returns the text without the given value. In C this is the whole text, since a status has no
    /// room for more.
    pub const fn wanted(self) -> &'static str {
        match self {
            Self::PartitionCount => "partition count must be a whole number from 1 to 2147483647",
            Self::UnknownPartitioner => "unknown partitioner",
            Self::Refused => "this client refuses such a key",
            Self::NoHash => "this partitioner has no 32-bit hash",
            Self::Offsets => "offsets must ascend and stay inside the key bytes",
            Self::OutputLength => "output must have room for one partition per key",
            Self::KeyType => "key must be bytes, text or no key",
            Self::NullPointer => "a required pointer is NULL",
            Self::UnknownClient => "unknown client",
            Self::KeyRange => "a number is out of range",
            Self::UnknownUnassigned => "unassigned must be client, round_robin, sticky or error",
            Self::Unassigned => "a record has no partition, and unassigned=error forbids that",
            Self::CountUnknown => "the partition count of a topic is not known yet",
        }
    }
}

/// An error: a stable [`ErrorId`], and a text with what was expected and what was given.
///
/// ```
/// let error = copartition::PartitionCount::try_from(0_i32).unwrap_err();
/// assert_eq!(error.id().as_str(), "partition_count");
/// assert_eq!(
///     error.to_string(),
///     "partition count must be a whole number from 1 to 2147483647, got 0"
/// );
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    id: ErrorId,
    text: Box<str>,
    /// The index of the key in its batch.
    row: Option<usize>,
}

impl Error {
    /// Returns the stable id.
    pub const fn id(&self) -> ErrorId {
        self.id
    }

    /// Makes the error for a partition count; `got` is its text in the calling language.
    #[cold]
    pub fn partition_count(got: impl fmt::Display) -> Self {
        Self::new(
            ErrorId::PartitionCount,
            format!("{}, got {got}", ErrorId::PartitionCount.wanted()),
        )
    }

    /// Makes the error for a key of the wrong type; `wanted` and `got` are types of the calling
    /// language.
    ///
    /// ```
    /// let error = copartition::Error::key_type("str, a bytes-like object or None", "int");
    /// assert_eq!(error.to_string(), "key must be str, a bytes-like object or None, got int");
    /// ```
    #[cold]
    pub fn key_type(wanted: &str, got: impl fmt::Display) -> Self {
        Self::argument_type("key", wanted, got)
    }

    /// Makes the same error for another argument, such as a schema id; `what` is its name.
    ///
    /// ```
    /// let error = copartition::Error::argument_type("schema id", "a number", "string");
    /// assert_eq!(error.id().as_str(), "key_type");
    /// assert_eq!(error.to_string(), "schema id must be a number, got string");
    /// ```
    #[cold]
    pub fn argument_type(what: &str, wanted: &str, got: impl fmt::Display) -> Self {
        Self::new(ErrorId::KeyType, format!("{what} must be {wanted}, got {got}"))
    }

    /// Makes the error for a number that is out of its range; `what` is its name, and `got` its
    /// text in the calling language.
    ///
    /// ```
    /// let error = copartition::Error::key_range("int", i32::MIN, i32::MAX, 2_147_483_648_u32);
    /// assert_eq!(
    ///     error.to_string(),
    ///     "int must be a whole number from -2147483648 to 2147483647, got 2147483648"
    /// );
    /// ```
    #[cold]
    pub fn key_range(
        what: &str,
        lowest: impl fmt::Display,
        highest: impl fmt::Display,
        got: impl fmt::Display,
    ) -> Self {
        let text = format!("{what} must be a whole number from {lowest} to {highest}, got {got}");
        Self::new(ErrorId::KeyRange, text)
    }

    /// Makes the error for a number that is too large for a float of this size; `got` is its text
    /// in the calling language.
    ///
    /// ```
    /// let error = copartition::Error::key_float_range("float", 32, 1e39);
    /// assert_eq!(error.id().as_str(), "key_range");
    /// assert!(error.to_string().starts_with("float must be a 32-bit number, got 1"));
    /// ```
    #[cold]
    pub fn key_float_range(what: &str, bits: u32, got: impl fmt::Display) -> Self {
        Self::new(ErrorId::KeyRange, format!("{what} must be a {bits}-bit number, got {got}"))
    }

    /// Makes the error for a name that is not text. `id` is the error for an unknown name of this
    /// kind; `wanted` and `got` are types of the calling language.
    ///
    /// ```
    /// use copartition::{Error, ErrorId};
    ///
    /// let error = Error::not_text(ErrorId::UnknownPartitioner, "a string", "number");
    /// assert_eq!(error.to_string(), "partitioner must be a string, got number");
    /// ```
    #[cold]
    pub fn not_text(id: ErrorId, wanted: &str, got: impl fmt::Display) -> Self {
        let what = match id {
            ErrorId::UnknownClient => "client",
            ErrorId::UnknownUnassigned => "unassigned",
            _ => "partitioner",
        };
        Self::new(id, format!("{what} must be {wanted}, got {got}"))
    }

    /// Makes the error for an unknown name; `remedy` is what to try instead.
    #[cold]
    pub(crate) fn unknown_name(id: ErrorId, name: &str, remedy: &str) -> Self {
        Self::new(id, format!("{} {:?}, {remedy}", id.wanted(), truncate_name(name)))
    }

    #[cold]
    pub(crate) fn refused(name: &str, what: &str) -> Self {
        Self::new(ErrorId::Refused, format!("{name} refuses {what}"))
    }

    #[cold]
    pub(crate) fn unknown_unassigned(name: &str) -> Self {
        let id = ErrorId::UnknownUnassigned;
        Self::new(id, format!("{}, got {:?}", id.wanted(), truncate_name(name)))
    }

    #[cold]
    pub(crate) fn unassigned(name: &str, what: &str) -> Self {
        Self::new(
            ErrorId::Unassigned,
            format!("{name} assigns no partition to {what}, and unassigned=error forbids that"),
        )
    }

    /// Makes the error for a topic whose partition count the client does not know yet; `remedy` is
    /// what to do, in the client's own words.
    ///
    /// ```
    /// let remedy = "await producer.metadata({ topics: ['orders'] }) first";
    /// let error = copartition::Error::count_unknown("orders", remedy);
    /// assert_eq!(error.id().as_str(), "count_unknown");
    /// assert_eq!(
    ///     error.to_string(),
    ///     "the partition count of topic \"orders\" is not known yet: await \
    ///      producer.metadata({ topics: ['orders'] }) first"
    /// );
    /// ```
    #[cold]
    pub fn count_unknown(topic: &str, remedy: &str) -> Self {
        let topic = truncate_name(topic);
        let text = format!("the partition count of topic {topic:?} is not known yet: {remedy}");
        Self::new(ErrorId::CountUnknown, text)
    }

    #[cold]
    pub(crate) fn invalid_offset(index: usize, before: i64, bytes: usize, got: i64) -> Self {
        let wanted = ErrorId::Offsets.wanted();
        let text = format!("{wanted}: offset {index} must be from {before} to {bytes}, got {got}");
        Self::new(ErrorId::Offsets, text)
    }

    #[cold]
    pub(crate) fn short_column(len: usize, width: usize, bytes: usize) -> Self {
        let wanted = ErrorId::Offsets.wanted();
        let text = format!("{wanted}: {len} keys of {width} bytes do not fit into {bytes}");
        Self::new(ErrorId::Offsets, text)
    }

    #[cold]
    pub(crate) fn short_validity(bits: usize, bytes: usize) -> Self {
        let wanted = ErrorId::Offsets.wanted();
        let text = format!("{wanted}: {bits} bits of validity do not fit into {bytes} bytes");
        Self::new(ErrorId::Offsets, text)
    }

    #[cold]
    pub(crate) fn invalid_view(row: usize) -> Self {
        let wanted = ErrorId::Offsets.wanted();
        Self::new(ErrorId::Offsets, format!("{wanted}: view {row} points outside its buffers"))
    }

    /// Makes the error for an invalid column.
    ///
    /// ```
    /// let error = copartition::Error::column("buffer 1 of the Arrow array is NULL");
    /// assert_eq!(error.id().as_str(), "offsets");
    /// let text = "invalid key column: buffer 1 of the Arrow array is NULL";
    /// assert_eq!(error.to_string(), text);
    /// ```
    #[cold]
    pub fn column(why: impl fmt::Display) -> Self {
        Self::new(ErrorId::Offsets, format!("invalid key column: {why}"))
    }

    #[cold]
    pub(crate) fn invalid_dictionary_index(row: usize, values: usize, got: Option<u32>) -> Self {
        let (wanted, got) = (ErrorId::Offsets.wanted(), got.unwrap_or_default());
        let text = format!("{wanted}: index {row} must be below {values}, got {got}");
        Self::new(ErrorId::Offsets, text)
    }

    #[cold]
    pub(crate) fn validity_length(wanted: usize, got: usize) -> Self {
        let begin = ErrorId::Offsets.wanted();
        let text = format!("{begin}: validity must be for {wanted} keys, got {got}");
        Self::new(ErrorId::Offsets, text)
    }

    #[cold]
    pub(crate) fn output_length(wanted: usize, got: usize) -> Self {
        let text = format!("{}: {wanted} needed, got {got}", ErrorId::OutputLength.wanted());
        Self::new(ErrorId::OutputLength, text)
    }

    /// Adds the index of the key that caused the error.
    #[cold]
    pub fn at_row(self, row: usize) -> Self {
        Self { row: Some(row), ..self }
    }

    /// Adds `keys` to the index of the key, for a batch that is a part of a larger one. An error
    /// without an index stays as it is.
    ///
    /// ```
    /// use copartition::{Keys, PartitionCount, Partitioner};
    ///
    /// let (keys, n) = ([Some(&b"a"[..]), None], PartitionCount::try_from(3)?);
    /// let kaffe = Partitioner::named("kaffe")?;
    /// let refused = kaffe.place_batch(&Keys::slices(&keys), n, &mut [0; 2]).unwrap_err();
    /// let text = "kaffe refuses a record without a key, key 101 of the batch";
    /// assert_eq!(refused.behind(100).to_string(), text);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[cold]
    pub fn behind(self, keys: usize) -> Self {
        Self { row: self.row.map(|row| row + keys), ..self }
    }

    #[cold]
    pub(crate) fn no_hash(name: &str) -> Self {
        Self::new(ErrorId::NoHash, format!("{name} has no 32-bit hash"))
    }

    fn new(id: ErrorId, text: String) -> Self {
        Self { id, text: text.into_boxed_str(), row: None }
    }
}

/// The first 80 characters, so that errors stay readable.
fn truncate_name(name: &str) -> String {
    let mut characters = name.chars();
    let mut short: String = characters.by_ref().take(80).collect();
    if characters.next().is_some() {
        short.push_str("...");
    }
    short
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)?;
        self.row.map_or(Ok(()), |row| write!(f, ", key {row} of the batch"))
    }
}

impl core::error::Error for Error {}
