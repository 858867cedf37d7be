//! The error type of the topic analysis functions, the input readers and the CLI.

use std::{fmt, io};

use copartition::ErrorId;

use crate::secret::Secret;

/// An error of a tool, as a one-line message such as `a.csv:7: key must be a number, got ann`.
///
/// A typical message names the source, the line number if there is one, the requirement, and the
/// value that was found. That value may be a record key, so the error keeps two texts. `Display`
/// prints the full text, and [`redacted`](Self::redacted) returns the text without data from the
/// records.
#[derive(Debug)]
pub struct Error(Box<ErrorDetails>);

/// The content of an [`Error`]. It is boxed to keep each `Result` small.
#[derive(Debug)]
struct ErrorDetails {
    kind: ErrorKind,
    /// The message without any data from the records.
    redacted_text: String,
    /// The full message, or `None` if it quotes no record and so equals `redacted_text`.
    unredacted_text: Option<Secret>,
}

/// The category of an [`Error`]. A caller uses it to add a hint, such as the name of a CLI flag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// A record has no partition, but the analysis needs one.
    MissingPartition,
    /// A record has no timestamp, but the analysis needs one.
    MissingTimestamp,
    /// A line of a configuration file is not `name=value`.
    NotProperties,
    /// The analysis needs one of the listed options, and none of them was set.
    MissingOption(&'static [&'static str]),
    /// Any error that has no category of its own.
    Other,
    /// The input does not allow a verdict. For example, the partitioner hashes something that the
    /// record's key does not contain, or the input's format could not be confirmed.
    CannotTell,
    /// The input does not allow a verdict, and the message advises dumping the topic again in an
    /// unambiguous format.
    AmbiguousDump,
}

impl ErrorKind {
    /// Returns whether the error means "cannot tell", as opposed to invalid input or options.
    pub const fn is_inconclusive(self) -> bool {
        matches!(self, Self::CannotTell | Self::AmbiguousDump)
    }
}

impl Error {
    /// The stable error code of this type, in addition to the codes of [`copartition::ErrorId`]. It
    /// means that the records or the options of an analysis are invalid.
    pub const ID: &'static str = "input";

    /// Creates an error from a message. The message is never redacted, so it must not contain data
    /// from the records. Use [`invalid_value`](Self::invalid_value) to quote such data.
    #[cold]
    pub fn new(message: impl fmt::Display) -> Self {
        Self(Box::new(ErrorDetails {
            kind: ErrorKind::Other,
            redacted_text: message.to_string(),
            unredacted_text: None,
        }))
    }

    /// Creates an error about one line of a source, with the prefix `source:line: `.
    #[cold]
    pub fn at_line(source: &str, line: u64, error: impl Into<Self>) -> Self {
        error.into().with_context(&format!("{source}:{line}"))
    }

    /// Creates an error about a whole source, such as a file or a topic, with the prefix
    /// `source: `.
    #[cold]
    pub fn in_source(source: &str, error: impl Into<Self>) -> Self {
        error.into().with_context(source)
    }

    /// Creates an error that quotes a key or other data from the records. The redacted text omits
    /// the value.
    ///
    /// ```
    /// use copartition_message::Error;
    ///
    /// let error = Error::invalid_value("key must be a number", "ann").with_context("a.csv");
    /// assert_eq!(error.to_string(), "a.csv: key must be a number, got ann");
    /// assert_eq!(error.redacted(), "a.csv: key must be a number");
    /// ```
    #[cold]
    pub fn invalid_value(requirement: impl fmt::Display, value: impl Into<Secret>) -> Self {
        let unredacted_text = format!("{requirement}, got {}", value.into().expose());
        Self::new(requirement).with_unredacted_text(unredacted_text)
    }

    /// Creates the error for a list that does not have one value per key. The lengths can be any
    /// text, because a binding may not know them exactly.
    ///
    /// ```
    /// let error = copartition_message::Error::length_mismatch("weights", 5, "more than 5");
    /// assert_eq!(error.to_string(), "weights must have one value per key (5), got more than 5");
    /// ```
    #[cold]
    pub fn length_mismatch(
        list_name: &str,
        key_count: impl fmt::Display,
        list_length: impl fmt::Display,
    ) -> Self {
        Self::new(format_args!(
            "{list_name} must have one value per key ({key_count}), got {list_length}"
        ))
    }

    /// Creates the error for a call that sets none of the options `names`. `format_name` converts
    /// each name to the caller's spelling, such as a CLI flag.
    pub fn missing_option(names: &'static [&'static str], format_name: fn(&str) -> String) -> Self {
        let formatted_names: Vec<String> = names.iter().copied().map(format_name).collect();
        Self::new(format_args!("{} must be given", formatted_names.join(" or ")))
            .with_kind(ErrorKind::MissingOption(names))
    }

    /// Creates the error for a record without a partition.
    #[cold]
    pub fn missing_partition() -> Self {
        Self::new("a record has no partition, but every record needs one")
            .with_kind(ErrorKind::MissingPartition)
    }

    /// Creates the error for a record without a timestamp.
    #[cold]
    pub fn missing_timestamp() -> Self {
        Self::new("a record has no timestamp, but every record needs one")
            .with_kind(ErrorKind::MissingTimestamp)
    }

    /// Returns the message without any data from the records.
    pub fn redacted(&self) -> &str {
        &self.0.redacted_text
    }

    /// Returns the error's category.
    pub const fn kind(&self) -> ErrorKind {
        self.0.kind
    }

    /// Sets the error's category.
    pub fn with_kind(mut self, kind: ErrorKind) -> Self {
        self.0.kind = kind;
        self
    }

    /// Sets the full message, which may quote the records. The redacted text does not change.
    #[cold]
    pub fn with_unredacted_text(mut self, text: impl Into<Secret>) -> Self {
        self.0.unredacted_text = Some(text.into());
        self
    }

    /// Rewrites a [`MissingOption`](ErrorKind::MissingOption) error with JavaScript's option names,
    /// such as `toPartitioner` for `to_partitioner`. Other errors are returned unchanged.
    pub fn with_camel_case_options(self) -> Self {
        match self.kind() {
            ErrorKind::MissingOption(names) => Self::missing_option(names, to_camel_case),
            _ => self,
        }
    }

    /// Prefixes the message with `context: `. The context is usually a file name or a line number.
    #[cold]
    pub fn with_context(self, context: &str) -> Self {
        self.map_texts(|text| format!("{context}: {text}"))
    }

    /// Appends a suggested fix to the message. `hint` must start with its separator, such as
    /// `"; "`.
    #[cold]
    pub fn with_hint(self, hint: &str) -> Self {
        self.map_texts(|text| format!("{text}{hint}"))
    }

    /// Appends `label` and data from the records to the full message. The redacted text does not
    /// change. `label` must start with its separator, such as `"; "`.
    ///
    /// ```
    /// use copartition_message::Error;
    ///
    /// let error = Error::new("there is no column id").with_value("; its columns are: ", "a");
    /// assert_eq!(error.to_string(), "there is no column id; its columns are: a");
    /// assert_eq!(error.redacted(), "there is no column id");
    /// ```
    #[cold]
    pub fn with_value(self, label: &str, value: impl Into<Secret>) -> Self {
        let unredacted_text = format!("{self}{label}{}", value.into().expose());
        self.with_unredacted_text(unredacted_text)
    }

    /// Applies `rewrite` to both the redacted and the unredacted text.
    fn map_texts(mut self, rewrite: impl Fn(&str) -> String) -> Self {
        self.0.redacted_text = rewrite(&self.0.redacted_text);
        if let Some(text) = &mut self.0.unredacted_text {
            *text = rewrite(text.expose()).into();
        }
        self
    }
}

impl From<String> for Error {
    fn from(message: String) -> Self {
        Self::new(message)
    }
}

impl From<&str> for Error {
    fn from(message: &str) -> Self {
        Self::new(message)
    }
}

impl From<fmt::Arguments<'_>> for Error {
    fn from(message: fmt::Arguments<'_>) -> Self {
        Self::new(message)
    }
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        Self::new(error)
    }
}

/// The `copartition` crate has only one text for each error, and its errors about a key quote that
/// key. This conversion gives those errors a redacted text.
impl From<copartition::Error> for Error {
    fn from(error: copartition::Error) -> Self {
        match error.id() {
            ErrorId::KeyType => {
                Self::new("key must fit its key format").with_unredacted_text(error)
            }
            ErrorId::KeyRange => Self::new(error.id().wanted()).with_unredacted_text(error),
            _ => Self::new(error),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0.unredacted_text {
            Some(text) => f.write_str(text.expose()),
            None => f.write_str(self.redacted()),
        }
    }
}

impl std::error::Error for Error {}

/// Converts a name such as `to_partitioner` to `toPartitioner`.
fn to_camel_case(snake_case: &str) -> String {
    let mut words = snake_case.split('_');
    let mut camel_case = words.next().unwrap_or_default().to_owned();
    for word in words {
        let mut letters = word.chars();
        if let Some(first) = letters.next() {
            camel_case.push(first.to_ascii_uppercase());
        }
        camel_case.extend(letters);
    }
    camel_case
}
