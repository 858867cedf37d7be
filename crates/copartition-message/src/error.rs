//! The error of the tools.

use std::{fmt, io};

use copartition::ErrorId;

use crate::secret::Secret;

/// Why a tool stopped, in one line: the input, the line number if there is one, what was
/// expected and what was found.
///
/// What was found may be a key. [`got`](Self::got) keeps it apart from the text, so that the error can
/// also be shown [`redacted`](Self::redacted).
#[derive(Debug)]
pub struct Error(Box<Parts>);

#[derive(Debug)]
struct Parts {
    kind: ErrorKind,
    /// The text without anything from the records.
    text: String,
    /// The whole text, if it quotes the records.
    with_value: Option<Secret>,
}

/// The kinds of [`Error`] for which a caller may know a way out, such as one of its flags.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// A record has no partition, but the question needs one.
    MissingPartition,
    /// A record has no time, but the question needs one.
    MissingTimestamp,
    /// A line of a configuration file is not `name=value`.
    NotProperties,
    /// None of these options was given, but the question needs one.
    MissingOption(&'static [&'static str]),
    /// Any other error.
    Other,
    /// The partitioner hashes something that the record's key does not contain.
    CannotTell,
}

impl Error {
    /// The stable id of such an error, beside those of [`copartition::ErrorId`]: something is wrong
    /// with the records or with the question.
    pub const ID: &'static str = "input";

    /// Makes the error for a list that must have the same length as the keys. The lengths are
    /// texts, since a host may not know them exactly.
    ///
    /// ```
    /// let error = copartition_message::Error::length_mismatch("weights", 5, "more than 5");
    /// assert_eq!(error.to_string(), "weights must have one value per key (5), got more than 5");
    /// ```
    #[cold]
    pub fn length_mismatch(list: &str, keys: impl fmt::Display, got: impl fmt::Display) -> Self {
        Self::new(format_args!("{list} must have one value per key ({keys}), got {got}"))
    }

    /// Makes the error about one record of an input.
    #[cold]
    pub fn at_line(source: &str, line: u64, why: impl Into<Self>) -> Self {
        why.into().with_context(&format!("{source}:{line}"))
    }

    /// Makes the error about an input as a whole.
    #[cold]
    pub fn in_source(source: &str, why: impl Into<Self>) -> Self {
        why.into().with_context(source)
    }

    /// Makes the error about the question. `why` must have nothing from the records.
    #[cold]
    pub fn new(why: impl fmt::Display) -> Self {
        Self(Box::new(Parts { kind: ErrorKind::Other, text: why.to_string(), with_value: None }))
    }

    /// Makes an error that quotes a key, or any other part of the records.
    ///
    /// ```
    /// let error = copartition_message::Error::invalid_value("key must be a number", "ann").with_context("a.csv");
    /// assert_eq!(error.to_string(), "a.csv: key must be a number, got ann");
    /// assert_eq!(error.redacted(), "a.csv: key must be a number");
    /// ```
    #[cold]
    pub fn invalid_value(wanted: impl fmt::Display, value: impl Into<Secret>) -> Self {
        let whole = format!("{wanted}, got {}", value.into().expose());
        Self::new(wanted).with_unredacted_text(whole)
    }

    /// Gives the error another text that quotes the records. Its own text is then the redacted one.
    #[cold]
    pub fn with_unredacted_text(mut self, whole: impl Into<Secret>) -> Self {
        self.0.with_value = Some(whole.into());
        self
    }

    /// Returns the text without anything from the records.
    pub fn redacted(&self) -> &str {
        &self.0.text
    }

    /// Returns the kind.
    pub const fn kind(&self) -> ErrorKind {
        self.0.kind
    }

    /// Sets the kind.
    pub fn with_kind(mut self, kind: ErrorKind) -> Self {
        self.0.kind = kind;
        self
    }

    /// Spells the options that the error names as JavaScript does: `toPartitioner`.
    pub fn with_camel_case_options(self) -> Self {
        match self.kind() {
            ErrorKind::MissingOption(names) => Self::missing_option(names, camel_case),
            _ => self,
        }
    }

    /// Makes the error for a call without any of these options; `spell` writes the name of each.
    pub fn missing_option(names: &'static [&'static str], spell: fn(&str) -> String) -> Self {
        let spelled: Vec<String> = names.iter().copied().map(spell).collect();
        Self::new(format_args!("{} must be given", spelled.join(" or ")))
            .with_kind(ErrorKind::MissingOption(names))
    }

    /// Makes the error for a record without a partition.
    #[cold]
    pub fn missing_partition() -> Self {
        Self::new("partition must be given for each record, got none")
            .with_kind(ErrorKind::MissingPartition)
    }

    /// Makes the error for a record without a time.
    #[cold]
    pub fn missing_timestamp() -> Self {
        Self::new("time must be given for each record, got none")
            .with_kind(ErrorKind::MissingTimestamp)
    }

    /// Puts a record's place in front of the text.
    #[cold]
    pub fn with_context(self, place: &str) -> Self {
        self.reworded(|text| format!("{place}: {text}"))
    }

    /// Puts a way out behind the text; `hint` starts with its own separator.
    #[cold]
    pub fn with_hint(self, hint: &str) -> Self {
        self.reworded(|text| format!("{text}{hint}"))
    }

    fn reworded(mut self, reword: impl Fn(&str) -> String) -> Self {
        self.0.text = reword(&self.0.text);
        self.0.with_value = self.0.with_value.take().map(|whole| reword(whole.expose()).into());
        self
    }
}

impl From<String> for Error {
    fn from(why: String) -> Self {
        Self::new(why)
    }
}

impl From<&str> for Error {
    fn from(why: &str) -> Self {
        Self::new(why)
    }
}

impl From<fmt::Arguments<'_>> for Error {
    fn from(why: fmt::Arguments<'_>) -> Self {
        Self::new(why)
    }
}

impl From<io::Error> for Error {
    fn from(why: io::Error) -> Self {
        Self::new(why)
    }
}

/// The core has one text for each error, and its errors about a key quote that key.
impl From<copartition::Error> for Error {
    fn from(why: copartition::Error) -> Self {
        match why.id() {
            ErrorId::KeyType => Self::new("key must fit its key format").with_unredacted_text(why),
            ErrorId::KeyRange => Self::new(why.id().wanted()).with_unredacted_text(why),
            _ => Self::new(why),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.with_value.as_ref().map_or(self.redacted(), Secret::expose))
    }
}

impl std::error::Error for Error {}

fn camel_case(name: &str) -> String {
    let mut words = name.split('_');
    let mut spelled = words.next().unwrap_or_default().to_owned();
    for mut letters in words.map(str::chars) {
        spelled.extend(letters.next().map(|first| first.to_ascii_uppercase()));
        spelled.extend(letters);
    }
    spelled
}
