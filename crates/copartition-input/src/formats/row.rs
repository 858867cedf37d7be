//! [`Row`] and [`Cell`]: the raw fields of one record, as a record parser found them.
//!
//! Each cell has a fixed [slot](crate#glossary), so the record builder finds the key in `KEY_SLOT`
//! whichever column or JSON field it came from.

use std::borrow::Cow;
use std::fmt;

use super::json_string;

// The order matters: `ReadOptions::explicit_fields` iterates from `PARTITION_SLOT` to `VALUE_SLOT`,
// `FieldResolver::is_wanted` compares with `KEY_SCHEMA_SLOT`, and the JSON parser expects the key
// first.
pub(super) const KEY_SLOT: usize = 0;
pub(super) const PARTITION_SLOT: usize = 1;
/// How many records the row stands for.
pub(super) const WEIGHT_SLOT: usize = 2;
pub(super) const OFFSET_SLOT: usize = 3;
pub(super) const TIMESTAMP_SLOT: usize = 4;
pub(super) const VALUE_SLOT: usize = 5;
/// What `--by` groups records by.
pub(super) const LABEL_SLOT: usize = 6;
pub(super) const TOPIC_SLOT: usize = 7;
/// The id of the schema that decoded the key.
pub(super) const KEY_SCHEMA_SLOT: usize = 8;
/// The length of the key that was sent.
pub(super) const KEY_SIZE_SLOT: usize = 9;
/// The key that was sent, in base64.
pub(super) const RAW_KEY_SLOT: usize = 10;
/// How the tool made text of the key.
pub(super) const KEY_ENCODING_SLOT: usize = 11;
/// The record's headers, as JSON.
pub(super) const HEADERS_SLOT: usize = 12;
/// The number of slots above. The slots from here on hold the key fields, if a key has several, so
/// the pattern `KEY_SLOT | FIXED_SLOT_COUNT..` matches every slot that is a part of the key.
pub(super) const FIXED_SLOT_COUNT: usize = 13;

/// The cells of one record. They borrow from the input's text.
#[derive(Clone, Default)]
pub(super) struct Row<'a> {
    cells: [Cell<'a>; FIXED_SLOT_COUNT],
    /// The cells in the slots from `FIXED_SLOT_COUNT` on.
    pub(super) key_fields: Vec<Cell<'a>>,
    /// The line where the record starts.
    pub(super) line: u64,
    /// A fingerprint of the record's structure. It differs between records that may have their key
    /// in different fields or encodings, as far as the parser can see that.
    pub(super) shape: u8,
    /// The slot whose field is ended by the end of the input, and so may be truncated.
    /// `FIXED_SLOT_COUNT` stands for any of the key fields.
    pub(super) unterminated_slot: Option<u8>,
}

/// The value of a field.
#[derive(Clone, Copy, Default)]
pub(super) enum Cell<'a> {
    /// The record has no such field, or it is not read.
    #[default]
    Absent,
    Null,
    Text(&'a [u8]),
    /// A JSON string with escapes, without its quotes, and its decoded length.
    EscapedText(&'a [u8], u32),
    /// Bytes that were never text.
    Bytes(&'a [u8]),
    /// A number as JSON writes it.
    Number(&'a [u8]),
    /// A partition, an offset or a weight that was never text.
    Integer(u64),
    /// Milliseconds since 1970.
    Timestamp(i64),
    Boolean(bool),
    /// A JSON object or array.
    NestedJson(&'a [u8]),
    /// A value of which only the length is known.
    LengthOnly(u64),
    /// The text of a key that a schema decoded.
    SchemaDecoded(&'a [u8]),
}

/// A cell that owns its bytes, and so can outlive the text that it was parsed from.
pub(super) struct OwnedCell {
    /// The cell with empty bytes.
    kind: Cell<'static>,
    bytes: Vec<u8>,
}

/// Returns how many key fields a row needs for these slots, which are in ascending order.
#[inline]
pub(super) fn count_key_fields<T>(slot_columns: &[(usize, T)]) -> usize {
    slot_columns.last().map_or(0, |(slot, _)| (slot + 1).saturating_sub(FIXED_SLOT_COUNT))
}

impl<'a> Row<'a> {
    /// Creates a row whose cells are all absent. `key_field_count` is 0 unless the key is built
    /// from several fields of the row.
    #[inline]
    pub(super) fn new(line: u64, key_field_count: usize) -> Self {
        let key_fields =
            if key_field_count == 0 { Vec::new() } else { vec![Cell::Absent; key_field_count] };
        Self {
            cells: [Cell::Absent; FIXED_SLOT_COUNT],
            key_fields,
            line,
            shape: 0,
            unterminated_slot: None,
        }
    }

    #[inline]
    pub(super) fn get(&self, slot: usize) -> Cell<'a> {
        self.cells
            .get(slot)
            .or_else(|| self.key_fields.get(slot - FIXED_SLOT_COUNT))
            .copied()
            .unwrap_or_default()
    }

    #[inline]
    pub(super) fn get_mut(&mut self, slot: usize) -> Option<&mut Cell<'a>> {
        self.cells.get_mut(slot).or_else(|| self.key_fields.get_mut(slot - FIXED_SLOT_COUNT))
    }

    #[inline]
    pub(super) fn set(&mut self, slot: usize, cell: Cell<'a>) {
        if let Some(target) = self.get_mut(slot) {
            *target = cell;
        }
    }
}

impl<'a> Cell<'a> {
    #[inline]
    pub(super) const fn is_absent(self) -> bool {
        matches!(self, Self::Absent)
    }

    /// Returns the text of the value; `None` if there is no value.
    pub(super) fn text(self) -> Option<Cow<'a, [u8]>> {
        Some(match self {
            Self::Absent | Self::Null | Self::LengthOnly(_) => return None,
            Self::EscapedText(escaped, _) => {
                let mut text = Vec::new();
                json_string::decode(escaped, &mut text);
                text.into()
            }
            Self::Integer(number) => number.to_string().into_bytes().into(),
            Self::Timestamp(time) => time.to_string().into_bytes().into(),
            Self::Boolean(boolean) => boolean.to_string().into_bytes().into(),
            other => other.bytes().into(),
        })
    }

    /// Parses a non-negative integer. Returns `Ok(None)` for a null or empty field, and an error
    /// for any other value.
    #[inline(always)]
    pub(super) fn parse_integer(self) -> Result<Option<u64>, ()> {
        match self {
            Self::Absent | Self::Null => Ok(None),
            Self::Integer(number) => Ok(Some(number)),
            Self::Text(text) | Self::Number(text) | Self::Bytes(text) => match parse_digits(text) {
                Some(number) => Ok(Some(number)),
                None => parse_lenient_integer(text),
            },
            _ => Err(()),
        }
    }

    pub(super) fn is_negative_integer(self) -> bool {
        self.bytes().trim_ascii().strip_prefix(b"-").and_then(parse_digits).is_some()
    }

    pub(super) fn to_owned_cell(self) -> OwnedCell {
        OwnedCell { kind: self.with_bytes(b""), bytes: self.bytes().to_vec() }
    }

    fn bytes(self) -> &'a [u8] {
        match self {
            Self::Text(bytes)
            | Self::EscapedText(bytes, _)
            | Self::Bytes(bytes)
            | Self::Number(bytes)
            | Self::NestedJson(bytes)
            | Self::SchemaDecoded(bytes) => bytes,
            _ => b"",
        }
    }

    /// Returns the same kind of cell with other bytes.
    fn with_bytes<'b>(self, bytes: &'b [u8]) -> Cell<'b> {
        match self {
            Self::Absent => Cell::Absent,
            Self::Null => Cell::Null,
            Self::Text(_) => Cell::Text(bytes),
            Self::EscapedText(_, length) => Cell::EscapedText(bytes, length),
            Self::Bytes(_) => Cell::Bytes(bytes),
            Self::Number(_) => Cell::Number(bytes),
            Self::Integer(number) => Cell::Integer(number),
            Self::Timestamp(time) => Cell::Timestamp(time),
            Self::Boolean(boolean) => Cell::Boolean(boolean),
            Self::NestedJson(_) => Cell::NestedJson(bytes),
            Self::LengthOnly(length) => Cell::LengthOnly(length),
            Self::SchemaDecoded(_) => Cell::SchemaDecoded(bytes),
        }
    }
}

impl OwnedCell {
    pub(super) fn as_cell(&self) -> Cell<'_> {
        self.kind.with_bytes(&self.bytes)
    }
}

/// Shows the value in an error.
impl fmt::Display for Cell<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = self.text().unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        match self {
            Self::Absent => f.write_str("no such field"),
            Self::Null => f.write_str("null"),
            Self::NestedJson([b'[', ..]) => f.write_str("an array"),
            Self::NestedJson(_) => f.write_str("an object"),
            Self::Timestamp(_) => f.write_str("a time"),
            Self::Number(_) | Self::Integer(_) | Self::Boolean(_) => f.write_str(&text),
            _ => write!(f, "{text:?}"),
        }
    }
}

/// Parses a text of ASCII digits. Returns `None` if it has other bytes, is empty or overflows.
#[inline]
pub(super) fn parse_digits(text: &[u8]) -> Option<u64> {
    // Up to 19 digits cannot overflow.
    if text.is_empty() || text.len() > 19 {
        return copartition_analysis::parse_unsigned(text);
    }
    text.iter().try_fold(0, |number: u64, byte| {
        let digit = byte.wrapping_sub(b'0');
        (digit < 10).then(|| number * 10 + u64::from(digit))
    })
}

/// Numbers in scientific notation must be below this. A larger one, such as `1.23E+05`, has
/// probably been rounded.
const SCIENTIFIC_NOTATION_LIMIT: f64 = 1000.0;

/// Parses an integer as spreadsheets and data frames write it. `7.0`, `7,00` and `7E+00` are
/// accepted, but `7.5` and `7.000` are not.
#[cold]
fn parse_lenient_integer(text: &[u8]) -> Result<Option<u64>, ()> {
    let text = text.trim_ascii();
    if text.is_empty() {
        return Ok(None);
    }
    if text.iter().any(|byte| b"eE".contains(byte)) {
        let number = std::str::from_utf8(text).ok().and_then(|text| text.parse::<f64>().ok());
        let number = number.filter(|number| {
            (0.0..SCIENTIFIC_NOTATION_LIMIT).contains(number) && number.fract() == 0.0
        });
        return number.map(|number| Some(number as u64)).ok_or(());
    }

    let point = text.iter().position(|byte| b".,".contains(byte)).unwrap_or(text.len());
    let (integer, fraction) = text.split_at(point);
    // Without a decimal point, the fraction is empty.
    let zeros = fraction.get(1..).unwrap_or_default();
    // `1.000` is one in some countries, and a thousand in others.
    let is_integer =
        zeros.iter().all(|byte| *byte == b'0') && (zeros.len() != 3 || integer == b"0");
    if !is_integer {
        return Err(());
    }
    parse_digits(integer).map(Some).ok_or(())
}
