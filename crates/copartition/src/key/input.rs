//! [`KeyInput`], a key as a program passes it to a library.

use alloc::borrow::Cow;

#[cfg(doc)]
use super::KeyFormat;
use super::KeyValue;

/// A key that is not null, before a [`KeyFormat`] is applied to it.
#[derive(Clone, Debug)]
pub enum KeyInput<'a> {
    /// The UTF-8 of a string.
    Text(Cow<'a, [u8]>),
    /// The contents of a type for raw bytes, such as Python's `bytes` or Arrow's binary.
    Binary(Cow<'a, [u8]>),
    /// A number, a boolean or a UUID.
    Value(KeyValue),
}

impl<'a> KeyInput<'a> {
    /// Wraps the UTF-8 of a string or, if `is_text` is false, raw bytes.
    #[inline]
    pub fn from_bytes(bytes: Cow<'a, [u8]>, is_text: bool) -> Self {
        if is_text { Self::Text(bytes) } else { Self::Binary(bytes) }
    }

    /// Copies any borrowed bytes.
    pub fn into_owned(self) -> KeyInput<'static> {
        match self {
            Self::Text(text) => KeyInput::Text(text.into_owned().into()),
            Self::Binary(bytes) => KeyInput::Binary(bytes.into_owned().into()),
            Self::Value(value) => KeyInput::Value(value),
        }
    }
}
