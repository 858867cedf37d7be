//! A client's setting as typed data, from which [`Client::written`](super::Client::written) is
//! derived.

use alloc::format;
use alloc::string::String;

use super::text_buffer::TextBuffer;

/// The syntax of a line in a properties file.
const PROPERTY_SYNTAX: &str = "NAME=VALUE";

/// What users configure to get the behaviour of one row of [`CLIENTS`](super::CLIENTS).
///
/// Its text consists of the prerequisite, the name and the value in the client's syntax, the
/// location and the remark, in that order.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The name that the client defines, such as `partitioner.class`.
    pub name: Option<&'static str>,
    /// What the name is set to.
    pub value: Value,
    /// Where the setting goes, if not into the producer's main configuration.
    pub location: Option<Location>,
    /// What must be configured as well.
    pub prerequisite: Option<&'static Self>,
    /// The imports and functions that the value refers to.
    pub declarations: Option<&'static str>,
    /// The client's notation, with the placeholders `NAME` and `VALUE`.
    syntax: &'static str,
    remark: Option<Remark>,
}

/// The value of a [`Setting`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    /// The name alone has the effect, as Beats' block `partition.hash` does.
    Present,
    /// The name is absent from the configuration.
    Unset,
    /// One value, without quotes.
    Literal(&'static str),
    /// Two values with the same effect. The first one is recommended.
    Either(&'static str, &'static str),
    /// Words for people, which the client does not accept as a value.
    Described(&'static str),
}

/// The part of a client's configuration that a [`Setting`] belongs in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Location {
    /// librdkafka's topic configuration, where a binding takes it as a separate argument.
    TopicConfig,
    /// Another argument or section, as the words that follow "in".
    Other(&'static str),
}

impl Location {
    /// Returns the parts of the text that follows a setting with this location.
    pub const fn suffix(self) -> [&'static str; 2] {
        let place = match self {
            Self::TopicConfig => "the topic configuration",
            Self::Other(place) => place,
        };
        [" in ", place]
    }
}

/// Words for people at the end of a [`Setting`], by the punctuation that introduces them.
#[derive(Clone, Copy, Debug)]
pub(super) enum Remark {
    InParentheses(&'static str),
    AfterComma(&'static str),
    AfterColon(&'static str),
}

impl Setting {
    /// Starts a setting with the name that the client defines.
    pub(super) const fn named(name: &'static str) -> Self {
        Self { name: Some(name), syntax: "NAME", ..Self::unnamed(Value::Present) }
    }

    /// Creates a setting that is recognized only as a whole, such as a flag or a piece of XML.
    pub(super) const fn code(code: &'static str) -> Self {
        Self::unnamed(Value::Literal(code))
    }

    /// Describes a behaviour for which there is nothing to write.
    pub(super) const fn described(words: &'static str) -> Self {
        Self::unnamed(Value::Described(words))
    }

    const fn unnamed(value: Value) -> Self {
        Self {
            name: None,
            value,
            location: None,
            prerequisite: None,
            declarations: None,
            syntax: "VALUE",
            remark: None,
        }
    }

    /// Sets the value, without quotes.
    pub(super) const fn value(self, value: &'static str) -> Self {
        Self { value: Value::Literal(value), syntax: PROPERTY_SYNTAX, ..self }
    }

    /// Sets two values with the same effect.
    pub(super) const fn either_value(self, recommended: &'static str, other: &'static str) -> Self {
        Self { value: Value::Either(recommended, other), syntax: PROPERTY_SYNTAX, ..self }
    }

    /// Describes the value in words, if no particular value selects the row.
    pub(super) const fn described_value(self, words: &'static str) -> Self {
        Self { value: Value::Described(words), syntax: "NAME VALUE", ..self }
    }

    /// Marks the name as absent from the configuration.
    pub(super) const fn unset(self) -> Self {
        Self { value: Value::Unset, syntax: "NAME unset", ..self }
    }

    /// Sets the client's notation, such as `'NAME': 'VALUE'`.
    pub(super) const fn syntax(self, syntax: &'static str) -> Self {
        assert!(!matches!(self.value, Value::Present), "write the value before `.syntax()`");
        Self { syntax, ..self }
    }

    /// Sets where the setting goes.
    pub(super) const fn location(self, location: Location) -> Self {
        Self { location: Some(location), ..self }
    }

    /// Adds words for people.
    pub(super) const fn remark(self, remark: Remark) -> Self {
        Self { remark: Some(remark), ..self }
    }

    /// Sets what must be configured as well.
    pub(super) const fn prerequisite(self, prerequisite: &'static Self) -> Self {
        Self { prerequisite: Some(prerequisite), ..self }
    }

    /// Sets the imports and functions that the value refers to.
    pub(super) const fn declarations(self, code: &'static str) -> Self {
        Self { declarations: Some(code), ..self }
    }

    /// Returns whether the setting has two values, a prerequisite or declarations.
    pub(super) const fn is_compound(&self) -> bool {
        matches!(self.value, Value::Either(..))
            || self.prerequisite.is_some()
            || self.declarations.is_some()
    }

    /// Returns whether the setting or its prerequisite has the name `name`.
    pub fn involves(&self, name: &str) -> bool {
        self.name == Some(name) || self.prerequisite.is_some_and(|other| other.involves(name))
    }

    /// Returns whether the setting's text is only the client's syntax, without words for people.
    pub const fn is_verbatim(&self) -> bool {
        matches!(self.value, Value::Present | Value::Literal(_))
            && self.location.is_none()
            && self.remark.is_none()
            && self.prerequisite.is_none()
    }

    /// Returns the prerequisite and the setting as lines of a properties file, or `None` if such
    /// lines cannot express them.
    pub fn to_properties(&self) -> Option<String> {
        let (Value::Literal(value) | Value::Either(value, _)) = self.value else { return None };
        if self.syntax != PROPERTY_SYNTAX || self.location.is_some() || self.remark.is_some() {
            return None;
        }
        let line = format!("{}={value}", self.name?);
        match self.prerequisite {
            Some(prerequisite) => Some(format!("{}\n{line}", prerequisite.to_properties()?)),
            None => Some(line),
        }
    }

    /// Appends the setting's text to `out`.
    pub(super) const fn write(&self, out: &mut TextBuffer) {
        if let Some(prerequisite) = self.prerequisite {
            prerequisite.write(out);
            out.push(&[", "]);
        }
        self.write_name_and_value(out);
        if let Some(location) = self.location {
            out.push(&location.suffix());
        }
        match self.remark {
            Some(Remark::InParentheses(words)) => out.push(&[" (", words, ")"]),
            Some(Remark::AfterComma(words)) => out.push(&[", ", words]),
            Some(Remark::AfterColon(words)) => out.push(&[": ", words]),
            None => {}
        }
    }

    /// Appends the syntax to `out`, with its placeholders replaced.
    const fn write_name_and_value(&self, out: &mut TextBuffer) {
        let mut syntax = self.syntax.as_bytes();
        loop {
            syntax = match syntax {
                [b'N', b'A', b'M', b'E', rest @ ..] => {
                    out.push(&[self.name.expect("a syntax with NAME needs `Setting::named`")]);
                    rest
                }
                [b'V', b'A', b'L', b'U', b'E', rest @ ..] => {
                    match self.value {
                        Value::Literal(text) | Value::Described(text) => out.push(&[text]),
                        Value::Either(first, second) => out.push(&[first, " or ", second]),
                        Value::Present | Value::Unset => {}
                    }
                    rest
                }
                [byte, rest @ ..] => {
                    out.push_byte(*byte);
                    rest
                }
                [] => return,
            };
        }
    }
}
