//! [`KeyFormat`], which converts a key that a user supplies as text to the bytes that a producer
//! sends.
//!
//! For example, the text `42` is two bytes in the format `utf8`, and eight bytes in `long`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::java::{UUID_DIGIT_PAIRS, UUID_HYPHENS, UUID_TEXT_LEN};
use super::{KeyInput, KeyValue, ValueBuffer, float_of, json_string};
use crate::Error;
#[cfg(doc)]
use crate::ErrorId;

/// How to convert a key that is given as text to bytes. The user chooses it; it is never guessed
/// from the text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum KeyFormat {
    /// The bytes as they are. They are not checked: text in another encoding stays as it is.
    #[default]
    Utf8,
    /// Two hexadecimal digits per byte, in either case, without a prefix.
    Hex,
    /// RFC 4648's standard alphabet, padded with `=`.
    Base64,
    /// A signed 32-bit number as four big-endian bytes: Java's `IntegerSerializer`.
    Int,
    /// A signed 64-bit number as eight big-endian bytes: Java's `LongSerializer`.
    Long,
    /// A UUID as its 36 lowercase characters, not its 16 bytes: Java's `UUIDSerializer`.
    Uuid,
    /// A UUID's 16 bytes, given as its 36 characters.
    UuidBytes,
    /// A signed 16-bit number as two big-endian bytes: Java's `ShortSerializer`.
    Short,
    /// A 32-bit float as four big-endian bytes: Java's `FloatSerializer`.
    Float,
    /// A 64-bit float as eight big-endian bytes: Java's `DoubleSerializer`.
    Double,
    /// `true` or `false` as the byte 1 or 0: Java's `BooleanSerializer`.
    Boolean,
    /// The text in JSON's quotes, as `JSON.stringify` writes it.
    JsonString,
    /// A number as kafkajs hashes it, `String(number)`: `1e3` becomes `1000`.
    KafkajsNumber,
}

impl KeyFormat {
    /// Every format, the default first.
    pub const ALL: [Self; 13] = [
        Self::Utf8,
        Self::Hex,
        Self::Base64,
        Self::Int,
        Self::Long,
        Self::Uuid,
        Self::UuidBytes,
        Self::Short,
        Self::Float,
        Self::Double,
        Self::Boolean,
        Self::JsonString,
        Self::KafkajsNumber,
    ];

    /// Returns the format's name, such as `base64`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Utf8 => "utf8",
            Self::Hex => "hex",
            Self::Base64 => "base64",
            Self::Int => "int",
            Self::Long => "long",
            Self::Uuid => "uuid",
            Self::UuidBytes => "uuid-bytes",
            Self::Short => "short",
            Self::Float => "float",
            Self::Double => "double",
            Self::Boolean => "boolean",
            Self::JsonString => "json-string",
            Self::KafkajsNumber => "kafkajs-number",
        }
    }

    /// Finds a format by its name.
    ///
    /// ```
    /// use copartition::key::KeyFormat;
    ///
    /// assert_eq!(KeyFormat::named("long"), Some(KeyFormat::Long));
    /// assert_eq!(KeyFormat::named("Long"), None);
    /// ```
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name)
    }

    /// Like [`named`](Self::named), for a name that a user gave. `option` is the name of the option
    /// in the calling language.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::KeyType`] if no format has this name.
    pub fn from_option(option: &str, name: &str) -> Result<Self, Error> {
        Self::named(name).ok_or_else(|| {
            let wanted = if name == "json" {
                "json-string for text that your producer puts into quotes, or left out for a key \
                 that is JSON already"
                    .into()
            } else {
                format!("one of {}", Self::ALL.map(Self::name).join(", "))
            };
            Error::argument_type(option, &wanted, format_args!("{name:?}"))
        })
    }

    /// Returns whether an integer is a valid and unambiguous key in this format. In `utf8`, an
    /// integer means its decimal text.
    ///
    /// ```
    /// use copartition::key::KeyFormat;
    ///
    /// assert!(KeyFormat::Long.takes_whole_numbers());
    /// assert!(!KeyFormat::Hex.takes_whole_numbers());
    /// ```
    pub const fn takes_whole_numbers(self) -> bool {
        matches!(
            self,
            Self::Utf8
                | Self::Int
                | Self::Long
                | Self::Short
                | Self::Float
                | Self::Double
                | Self::KafkajsNumber
        )
    }

    /// Returns whether a floating-point number is a valid key in this format.
    #[doc(hidden)]
    pub const fn takes_floats(self) -> bool {
        matches!(self, Self::Float | Self::Double | Self::KafkajsNumber)
    }

    /// Returns text that [`encode`](Self::encode) parses back to exactly `number`, or `None` if
    /// this is not a floating-point format. For `float`, the number is first rounded to 32 bits, as
    /// in Java.
    ///
    /// ```
    /// use copartition::key::KeyFormat;
    ///
    /// assert_eq!(KeyFormat::Double.text_of_float(-0.0).as_deref(), Some("-0e0"));
    /// assert_eq!(KeyFormat::Long.text_of_float(42.0), None);
    /// ```
    pub fn text_of_float(self, number: f64) -> Option<String> {
        match (self, float_of(number)) {
            (Self::Float, Some(rounded)) => Some(format!("{rounded:e}")),
            // A number that is too large for `float` is kept as it is, so that `encode` rejects it.
            (Self::Float | Self::Double | Self::KafkajsNumber, _) => Some(format!("{number:e}")),
            _ => None,
        }
    }

    /// Converts `text` according to this format, and appends the resulting bytes to `key`.
    ///
    /// Empty text is an empty key for `utf8`, `hex` and `base64`.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::KeyType`] if `text` is invalid in this format. Some bytes may already
    /// have been appended to `key`.
    ///
    /// ```
    /// use copartition::key::KeyFormat;
    ///
    /// let mut key = Vec::new();
    /// KeyFormat::Long.encode(b"42", &mut key)?;
    /// assert_eq!(key, [0, 0, 0, 0, 0, 0, 0, 42]);
    ///
    /// let error = KeyFormat::Int.encode(b"abc", &mut key).unwrap_err();
    /// assert_eq!(
    ///     error.to_string(),
    ///     r#"key must be a 32-bit integer for key format int, got "abc""#
    /// );
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn encode(self, text: &[u8], key: &mut Vec<u8>) -> Result<(), Error> {
        let encoded = match self {
            Self::Utf8 => {
                key.extend_from_slice(text);
                Some(())
            }
            Self::Hex => decode_hex(text, key),
            Self::Base64 => decode_base64(text, key),
            Self::JsonString => core::str::from_utf8(text)
                .ok()
                .map(|text| key.extend(json_string(text).into_bytes())),
            _ => self.parse(text).and_then(|value| {
                key.extend_from_slice(self.encode_value(value, &mut ValueBuffer::default())?);
                Some(())
            }),
        };
        encoded.ok_or_else(|| self.invalid_text_error(text))
    }

    /// Converts a key that a program has passed to a library, and appends its bytes to `key`.
    ///
    /// Binary data is parsed like text, with two exceptions. The formats for UUIDs take 16 bytes as
    /// the UUID itself. `json-string` takes no binary data, because a consumer's keys already have
    /// their quotes.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::KeyType`] if `input` is invalid in this format.
    #[doc(hidden)]
    pub fn encode_input(self, input: &KeyInput<'_>, key: &mut Vec<u8>) -> Result<(), Error> {
        match (self, input) {
            (_, KeyInput::Value(value)) => self.append_value(*value, key),
            (Self::Uuid | Self::UuidBytes, KeyInput::Binary(bytes))
                if bytes.len() != UUID_TEXT_LEN =>
            {
                let uuid = bytes.as_ref().try_into().map_err(|_| {
                    let wanted =
                        format!("16 bytes or 36 characters for key format {}", self.name());
                    Error::key_type(&wanted, format_args!("{} bytes", bytes.len()))
                })?;
                self.append_value(KeyValue::Uuid(uuid), key)
            }
            (Self::JsonString, KeyInput::Binary(_)) => Err(Error::key_type(
                "text for key format json-string",
                "bytes: leave out the format for a key that is already serialized, or decode the \
                 bytes if they are text without its quotes",
            )),
            (_, KeyInput::Text(text) | KeyInput::Binary(text)) => self.encode(text, key),
        }
    }

    /// Appends the bytes of `value` to `key`, or fails if this format rejects it.
    fn append_value(self, value: KeyValue, key: &mut Vec<u8>) -> Result<(), Error> {
        let mut buffer = ValueBuffer::default();
        let bytes = self.encode_value(value, &mut buffer);
        key.extend_from_slice(bytes.ok_or_else(|| self.invalid_value_error(value))?);
        Ok(())
    }

    /// Parses `text` as the number, boolean or UUID that this format takes. Returns `None` if it is
    /// invalid, or if the format takes no such value.
    fn parse(self, text: &[u8]) -> Option<KeyValue> {
        match self {
            Self::Int | Self::Long | Self::Short => parse_value(text).map(KeyValue::Integer),
            Self::Float => parse_float::<f32>(text).map(|number| KeyValue::Float(widen(number))),
            Self::Double | Self::KafkajsNumber => parse_float(text).map(KeyValue::Float),
            Self::Boolean => parse_value(text).map(KeyValue::Boolean),
            Self::Uuid | Self::UuidBytes => parse_uuid(text).map(KeyValue::Uuid),
            Self::Utf8 | Self::Hex | Self::Base64 | Self::JsonString => None,
        }
    }

    /// Creates the error for `text` that is invalid in this format.
    #[cold]
    pub(crate) fn invalid_text_error(self, text: &[u8]) -> Error {
        let wanted = match self {
            Self::Utf8 => "text",
            Self::Hex => "an even number of hexadecimal digits",
            Self::Base64 => "standard base64 with its padding",
            Self::Int => "a 32-bit integer",
            Self::Long => "a 64-bit integer",
            Self::Uuid | Self::UuidBytes => {
                "36 characters such as 123e4567-e89b-12d3-a456-426614174000"
            }
            Self::Short => "a 16-bit integer",
            Self::Float => "a 32-bit number",
            Self::Double | Self::KafkajsNumber => "a 64-bit number",
            Self::Boolean => "true or false",
            Self::JsonString => "UTF-8 text",
        };
        Error::key_type(
            &format!("{wanted} for key format {}", self.name()),
            format_args!("{:?}", String::from_utf8_lossy(text)),
        )
    }
}

/// Parses a number or a boolean. Unlike [`str::parse`], it rejects a leading `+`, because no
/// language prints one.
fn parse_value<N: core::str::FromStr>(text: &[u8]) -> Option<N> {
    let text = core::str::from_utf8(text).ok()?;
    if text.starts_with('+') { None } else { text.parse().ok() }
}

/// Parses a float, and rejects a number that overflows `N`, for which [`str::parse`] returns
/// infinity. So `inf` is accepted, and `1e999` is not.
///
/// An `f32` is parsed directly, because parsing it as `f64` first would round twice.
fn parse_float<N: core::str::FromStr + Into<f64> + Copy>(text: &[u8]) -> Option<N> {
    let has_digits = text.iter().any(u8::is_ascii_digit);
    let number: N = parse_value(text)?;
    let widened: f64 = number.into();
    if has_digits && widened.is_infinite() { None } else { Some(number) }
}

/// Converts an `f32` to the `f64` that [`float_of`] converts back to it. A plain conversion need not
/// keep the sign of a NaN.
fn widen(number: f32) -> f64 {
    f64::from(number).copysign(if number.is_sign_negative() { -1.0 } else { 1.0 })
}

/// Appends the bytes that the hexadecimal `text` encodes to `key`. Returns `None` if it is invalid.
fn decode_hex(text: &[u8], key: &mut Vec<u8>) -> Option<()> {
    let (pairs, remainder) = text.as_chunks::<2>();
    if !remainder.is_empty() {
        return None;
    }
    for &[high, low] in pairs {
        key.push(hex_digit(high)? << 4 | hex_digit(low)?);
    }
    Some(())
}

/// Returns the value of a hexadecimal digit. It uses a table, because a CPU cannot predict whether
/// a random digit is a letter.
fn hex_digit(digit: u8) -> Option<u8> {
    #[expect(clippy::indexing_slicing, reason = "the compiler evaluates the table")]
    static VALUES: [Option<u8>; 256] = {
        let mut values = [None; 256];
        let mut digit = 0;
        while digit < values.len() {
            if let Some(value) = (digit as u8 as char).to_digit(16) {
                values[digit] = Some(value as u8);
            }
            digit += 1;
        }
        values
    };
    *VALUES.get(usize::from(digit))?
}

/// Appends the bytes that the padded base64 `text` encodes to `key`. Returns `None` if it is
/// invalid.
///
/// The unused bits before the padding must be 0, so that each key has only one spelling.
fn decode_base64(text: &[u8], key: &mut Vec<u8>) -> Option<()> {
    let (groups, remainder) = text.as_chunks::<4>();
    if !remainder.is_empty() {
        return None;
    }
    // Four 6-bit digits make three bytes. Only the last group may end with padding.
    for (index, &[a, b, c, d]) in groups.iter().enumerate() {
        let is_last = index + 1 == groups.len();
        let (a, b) = (base64_digit(a)?, base64_digit(b)?);
        key.push(a << 2 | b >> 4);
        if is_last && c == b'=' && d == b'=' {
            // Two digits encode one byte, which leaves the low four bits of `b` unused.
            return (b & 0x0f == 0).then_some(());
        }
        let c = base64_digit(c)?;
        key.push(b << 4 | c >> 2);
        if is_last && d == b'=' {
            // Three digits encode two bytes, which leaves the low two bits of `c` unused.
            return (c & 0x03 == 0).then_some(());
        }
        key.push(c << 6 | base64_digit(d)?);
    }
    Some(())
}

fn base64_digit(digit: u8) -> Option<u8> {
    match digit {
        b'A'..=b'Z' => Some(digit - b'A'),
        b'a'..=b'z' => Some(digit - b'a' + 26),
        b'0'..=b'9' => Some(digit - b'0' + 52),
        b'+' => Some(62),
        b'/' => Some(63),
        _ => None,
    }
}

/// Parses the 36-character form of a UUID, in upper or lower case, to its 16 bytes.
pub(super) fn parse_uuid(text: &[u8]) -> Option<[u8; 16]> {
    let text: &[u8; UUID_TEXT_LEN] = text.try_into().ok()?;
    if UUID_HYPHENS.iter().any(|&index| text.get(index) != Some(&b'-')) {
        return None;
    }

    let mut bytes = [0; 16];
    for (byte, index) in bytes.iter_mut().zip(UUID_DIGIT_PAIRS) {
        *byte = hex_digit(*text.get(index)?)? << 4 | hex_digit(*text.get(index + 1)?)?;
    }
    Some(bytes)
}
