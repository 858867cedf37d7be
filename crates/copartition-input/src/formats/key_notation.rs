//! The notations in which programs print a key, one row each.

use copartition::key::KeyFormat;

use super::json_string;
use super::row::Cell;

/// A way to print a key's bytes.
#[derive(PartialEq, Eq)]
pub(super) struct KeyNotation {
    /// What may stand before and after them.
    ends: &'static [(&'static str, &'static str)],
    inside: Inside,
    /// Names it in the note.
    pub(super) description: &'static str,
    /// Names it in the error about a key that is written in another way.
    wanted: &'static str,
}

/// What stands between the ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Inside {
    Text,
    WholeNumber,
    Hex,
    /// Two hexadecimal digits for each byte, with spaces between the bytes.
    HexPairs,
    /// Text with `\x00` for other bytes.
    HexEscapes,
    /// The same, and `\\`, `\'`, `\t`, `\n` and `\r`.
    BackslashEscapes,
    /// Text with the escapes of JSON.
    JsonEscapes,
    /// Text in single quotes. SQL doubles an apostrophe in it, and Python and Node.js use double quotes then.
    SingleQuotes,
}

/// Spark's `show()`.
pub(super) const HEX_IN_BRACKETS: KeyNotation = KeyNotation {
    ends: &[("[", "]")],
    inside: Inside::HexPairs,
    description: "keys in hexadecimal",
    wanted: "bytes such as [75 73], as the first keys are",
};

/// Viewers of binary data.
pub(super) const SPACED_HEX: KeyNotation = KeyNotation {
    ends: &[("", "")],
    inside: Inside::HexPairs,
    description: "keys in hexadecimal",
    wanted: "bytes such as 75 73, as the first keys are",
};

/// psql and MySQL.
pub(super) const PREFIXED_HEX: KeyNotation = KeyNotation {
    ends: &[("\\x", ""), ("0x", "")],
    inside: Inside::Hex,
    description: "keys in hexadecimal",
    wanted: "bytes such as \\x7573 or 0x7573, as the first keys are",
};

/// DuckDB and Kafka's `BytesDeserializer`.
pub(super) const HEX_ESCAPED: KeyNotation = KeyNotation {
    ends: &[("", "")],
    inside: Inside::HexEscapes,
    description: "keys with \\x before each byte that is not text",
    wanted: "text with two hexadecimal digits after each \\x",
};

/// Python's `repr`, and so pandas.
pub(super) const PYTHON_BYTES: KeyNotation = KeyNotation {
    ends: &[("b'", "'"), ("b\"", "\""), ("bytearray(b'", "')"), ("bytearray(b\"", "\")")],
    inside: Inside::BackslashEscapes,
    description: "keys as Python prints bytes",
    wanted: "bytes such as b'us', as the first keys are",
};

/// The same, where a line format has the `b` and the quotes.
pub(super) const INSIDE_PYTHON_BYTES: KeyNotation =
    KeyNotation { ends: &[("", "")], ..PYTHON_BYTES };

/// PostgreSQL's `COPY` and MySQL's `INTO OUTFILE`.
pub(super) const BACKSLASH_ESCAPED: KeyNotation = KeyNotation {
    ends: &[("", "")],
    inside: Inside::BackslashEscapes,
    description: "keys with a backslash before each backslash and tab",
    wanted: "text with two backslashes for each one, as the first keys are",
};

/// pandas, for a column of whole numbers with a gap in it.
pub(super) const INTEGER_AS_FLOAT: KeyNotation = KeyNotation {
    ends: &[("", ".0")],
    inside: Inside::WholeNumber,
    description: "keys without the .0 at their end",
    wanted: "a number such as 7.0, as the first keys are",
};

/// SQL, Python and Node.js.
pub(super) const SINGLE_QUOTED: KeyNotation = KeyNotation {
    ends: &[("", "")],
    inside: Inside::SingleQuotes,
    description: "keys without the single quotes around them",
    wanted: "text such as 'us', as the first keys are",
};

/// Loggers, Go's `%q` and `JSON.stringify`.
pub(super) const DOUBLE_QUOTED: KeyNotation = KeyNotation {
    ends: &[("\"", "\"")],
    inside: Inside::JsonEscapes,
    description: "keys without the double quotes around them",
    wanted: "text such as \"us\", as the first keys are",
};

/// Exports that keep a spreadsheet from making numbers of texts.
pub(super) const SPREADSHEET_FORMULA: KeyNotation = KeyNotation {
    ends: &[("=\"", "\"")],
    inside: Inside::Text,
    description: "keys without the =\"\" around them",
    wanted: "a formula such as =\"7\", as the first keys are",
};

impl KeyNotation {
    pub(super) const fn is_hex(&self) -> bool {
        matches!(self.inside, Inside::Hex | Inside::HexPairs)
    }

    /// Appends a key's bytes.
    pub(super) fn decode_into(
        &self,
        text: &[u8],
        key: &mut Vec<u8>,
    ) -> Result<(), copartition::Error> {
        let inside = self.ends.iter().find_map(|(before, after)| {
            text.strip_prefix(before.as_bytes())?.strip_suffix(after.as_bytes())
        });
        let written = inside.and_then(|inside| self.inside.write(inside, key));
        written.ok_or_else(|| copartition::Error::key_type(self.wanted, Cell::Text(text)))
    }
}

impl Inside {
    fn write(self, text: &[u8], key: &mut Vec<u8>) -> Option<()> {
        let is_number = || text.strip_prefix(b"-").unwrap_or(text).iter().all(u8::is_ascii_digit);
        match self {
            Self::WholeNumber if !is_number() => None,
            Self::Text | Self::WholeNumber => {
                key.extend_from_slice(text);
                Some(())
            }
            Self::JsonEscapes => {
                json_string::decode(text, key);
                Some(())
            }
            Self::SingleQuotes => {
                match text {
                    [b'"', inside @ .., b'"'] if inside.contains(&b'\'') => {
                        key.extend_from_slice(inside)
                    }
                    [b'\'', inside @ .., b'\''] => {
                        let runs = inside.chunk_by(|one, next| [one, next] == [&b'\''; 2]);
                        key.extend(runs.flat_map(|run| run.iter().step_by(2)));
                    }
                    _ => return None,
                }
                Some(())
            }
            Self::Hex => KeyFormat::Hex.encode(text, key).ok(),
            Self::HexPairs => text.chunks(3).try_for_each(|pair| match pair {
                [high, low] | [high, low, b' '] => KeyFormat::Hex.encode(&[*high, *low], key).ok(),
                _ => None,
            }),
            Self::HexEscapes | Self::BackslashEscapes => self.unescape(text, key),
        }
    }

    fn unescape(self, mut text: &[u8], key: &mut Vec<u8>) -> Option<()> {
        loop {
            text = match text {
                [] => return Some(()),
                [b'\\', b'x', high, low, rest @ ..] => {
                    KeyFormat::Hex.encode(&[*high, *low], key).ok()?;
                    rest
                }
                [b'\\', letter, rest @ ..] if self == Self::BackslashEscapes => {
                    key.push(match letter {
                        b't' => b'\t',
                        b'n' => b'\n',
                        b'r' => b'\r',
                        b'\\' | b'\'' => *letter,
                        _ => return None,
                    });
                    rest
                }
                [byte, rest @ ..] => {
                    key.push(*byte);
                    rest
                }
            };
        }
    }
}
