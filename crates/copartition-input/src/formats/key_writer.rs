//! Writes the key of a row, and finds out whether the dump still has its bytes.

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{for_each_json_field, join_key, push_event_field};

use super::dump_tools::KeyHandling;
use super::field_mapping::{FieldMapping, KeySource};
use super::key_encoding::{KeyEncoding, compact_json};
use super::row::{
    Cell, FIXED_SLOT_COUNT, KEY_ENCODING_SLOT, KEY_SCHEMA_SLOT, KEY_SIZE_SLOT, KEY_SLOT,
    PARTITION_SLOT, RAW_KEY_SLOT, Row, VALUE_SLOT, parse_digits,
};

/// What was written.
#[derive(Clone, Copy)]
pub(super) enum KeyOutcome {
    Exact,
    /// A key with a space at one of its ends.
    Padded,
    /// A key of a table that is not UTF-8.
    NotUtf8,
    Null,
    /// Nothing, since the text stands for a null key.
    NullToken,
    /// The text of a key whose bytes are not known, and why.
    Lost(&'static str),
}

pub(super) const REPLACEMENT_CHARACTER_REASON: &str = "U+FFFD stands for bytes that are not UTF-8";
/// `kcat -J` replaces no bytes itself, but a tool such as jq may have read its output.
pub(super) const KCAT_REPLACEMENT_CHARACTER_REASON: &str = "U+FFFD stands for bytes that are not UTF-8; if the dump is straight from kcat, a producer replaced them: add --exact-bytes";
const DECODED: &str = "they were decoded";
const PARSED: &str = "they were parsed as JSON";
const PERHAPS_DECODED: &str = "they look decoded, and fit no known partitioner; if they were sent as this JSON, add --exact-bytes";
const OTHER_LENGTH: &str = "their text has another length than the key";
const NO_COMMAS: &str = "a semicolon may stand for a comma";
const PERHAPS_BASE64: &str = "they may be text or base64; --key-format tells which";
const ROUNDED: &str = "a spreadsheet has rounded them, as in 1.23E+11";
const CUT: &str = "the printed table has cut them short; export it as CSV, or print it with show(truncate=False) in Spark or after .maxwidth 10000 in DuckDB";
const NOT_UTF8: &str = "the table is not in UTF-8; save it as UTF-8, or add --exact-bytes";

/// What a single key field may have. A whole number is its text by default, as in a CSV file.
const KEY_WANTED: &str = "text, or fit its --key-format: a whole number for utf8, int or long, a \
                          fraction for double, true or false for boolean";

/// Appends the key of a row to `key`; `text` is room for its text.
#[inline]
pub(super) fn write_key(
    layout: &FieldMapping,
    row: &Row<'_>,
    text: &mut Vec<u8>,
    key: &mut Vec<u8>,
) -> Result<KeyOutcome, Error> {
    match &layout.key_source {
        KeySource::KeySlot => one(layout, row, text, key),
        KeySource::JoinedFields(separator) => {
            joined(layout, row.key_fields.iter().copied(), separator, key)
        }
        KeySource::JoinedMessageFields(names, separator) => {
            let mut found = vec![None; names.len()];
            of_message(layout, row, &mut |name, value| {
                let wanted = names.iter().zip(&mut found).filter(|(it, _)| *it == name);
                wanted.for_each(|(_, found)| *found = value.map(<[u8]>::to_vec));
            });
            let parts = found.iter().map(|it| it.as_deref().map_or(Cell::Null, Cell::Text));
            joined(layout, parts, separator, key)
        }
        _ => event(layout, row, key).map(|()| KeyOutcome::Exact),
    }
}

#[inline]
fn one(
    layout: &FieldMapping,
    row: &Row<'_>,
    decoded: &mut Vec<u8>,
    key: &mut Vec<u8>,
) -> Result<KeyOutcome, Error> {
    let cell = row.get(KEY_SLOT);
    if layout.has_slot(KEY_SIZE_SLOT)
        && let Some(written) = recovered(row, key)
    {
        return Ok(written);
    }
    let (text, lost) = match cell {
        Cell::Absent | Cell::Null => return Ok(KeyOutcome::Null),
        Cell::Text(text) => (text, None),
        other => text_of(layout, row, other, decoded)?,
    };
    let text = layout.strip_padding(text);
    if layout.is_null(text, || row.get(PARTITION_SLOT).parse_integer().ok()?) {
        return Ok(KeyOutcome::NullToken);
    }
    let start = key.len();
    let mut written = match lost {
        Some(why) => KeyOutcome::Lost(why),
        None if matches!(cell, Cell::Bytes(_)) => KeyOutcome::Exact,
        None => look_at(layout, row, text),
    };
    let is_lost = matches!(written, KeyOutcome::Lost(_));
    if is_lost || layout.key_encoding == KeyEncoding::Format(KeyFormat::Utf8) {
        key.extend_from_slice(text);
    } else if !layout.key_encoding.decode_into(text, key)? {
        written = KeyOutcome::Lost(PERHAPS_BASE64);
    }
    let size = row.get(KEY_SIZE_SLOT).parse_integer().unwrap_or_default();
    if size.is_some_and(|size| size != (key.len() - start) as u64) && !is_lost {
        written = KeyOutcome::Lost(OTHER_LENGTH);
    }
    Ok(if layout.options.exact_bytes { KeyOutcome::Exact } else { written })
}

/// Writes a key from what a tool has beside its text.
fn recovered(row: &Row<'_>, key: &mut Vec<u8>) -> Option<KeyOutcome> {
    let (cell, size) = (row.get(KEY_SLOT), row.get(KEY_SIZE_SLOT).text()?);
    if *size == *b"-1" {
        return Some(KeyOutcome::Null);
    }
    if let Some(raw) = row.get(RAW_KEY_SLOT).text().filter(|raw| !raw.is_empty()) {
        let mut bytes = Vec::new();
        KeyFormat::Base64.encode(&raw, &mut bytes).ok()?;
        key.append(&mut bytes);
        return Some(KeyOutcome::Exact);
    }
    let (Cell::Text(b"uint"), Cell::Number(number)) = (row.get(KEY_ENCODING_SLOT), cell) else {
        return None;
    };
    let bytes = parse_digits(number).filter(|_| number.len() <= EXACT_DIGITS)?.to_be_bytes();
    key.extend_from_slice(bytes.get(8_usize.checked_sub(parse_digits(&size)? as usize)?..)?);
    Some(KeyOutcome::Exact)
}

/// A tool that parses numbers as doubles rounds those with more digits.
const EXACT_DIGITS: usize = 15;

/// Returns the text of a key that is not plain text, and why its bytes are lost, if they are.
fn text_of<'a>(
    layout: &FieldMapping,
    row: &Row<'_>,
    cell: Cell<'a>,
    room: &'a mut Vec<u8>,
) -> Result<(&'a [u8], Option<&'static str>), Error> {
    use KeyFormat::{Boolean, Double, Float, Int, KafkajsNumber, Long, Short, Utf8};
    room.clear();
    match cell {
        Cell::Bytes(bytes) => return Ok((bytes, None)),
        Cell::SchemaDecoded(text) => return Ok((text, Some(DECODED))),
        Cell::EscapedText(escaped, _) => super::json_string::decode(escaped, room),
        Cell::NestedJson(json) => compact_json(json, room),
        other => room.extend_from_slice(&other.text().unwrap_or_default()),
    }
    let is_whole = room.strip_prefix(b"-").unwrap_or(room).iter().all(u8::is_ascii_digit);
    let format = layout.options.key_format;
    let fits = match (cell, format) {
        (Cell::Number(_), Utf8 | Int | Long | Short) => is_whole,
        (Cell::Number(_), Float | Double | KafkajsNumber) | (Cell::Boolean(_), Boolean) => true,
        _ => false,
    };
    let keys = if format == Utf8 { layout.tool.key_handling } else { KeyHandling::AsText };
    let lost = match (cell, keys) {
        (Cell::EscapedText(..), _) => None,
        // With the length of the key that was sent, JSON without spaces is that key.
        (Cell::NestedJson(_), _) => row.get(KEY_SIZE_SLOT).is_absent().then_some(PARSED),
        (_, KeyHandling::AlwaysStrings) if layout.options.key_field.is_none() => Some(DECODED),
        (_, KeyHandling::ParsedAsJson) => (!fits || room.len() > EXACT_DIGITS).then_some(PARSED),
        _ if fits => None,
        _ => return Err(Error::invalid_value(format_args!("key must be {KEY_WANTED}"), cell)),
    };
    Ok((room, lost))
}

/// Looks for signs that a key's text is not its bytes.
#[inline]
fn look_at(layout: &FieldMapping, row: &Row<'_>, text: &[u8]) -> KeyOutcome {
    let has_schema = match row.get(KEY_SCHEMA_SLOT) {
        Cell::Absent | Cell::Null | Cell::Number(b"0") | Cell::Text(b"" | b"0") => false,
        _ => !layout.has_lossless_encoding() && layout.options.key_format != KeyFormat::Json,
    };
    let is_as_sent =
        matches!(row.get(KEY_ENCODING_SLOT), Cell::Absent | Cell::Text(b"text" | b"json"));
    if has_schema || !is_as_sent {
        return KeyOutcome::Lost(DECODED);
    }
    if !text.is_ascii() && memchr::memmem::find(text, "\u{fffd}".as_bytes()).is_some() {
        let is_kcat = layout.tool.key_handling == KeyHandling::AlwaysStrings;
        return KeyOutcome::Lost(if is_kcat {
            KCAT_REPLACEMENT_CHARACTER_REASON
        } else {
            REPLACEMENT_CHARACTER_REASON
        });
    }
    match text {
        [b'"' | b'{', ..] if layout.may_have_decoded_json => KeyOutcome::Lost(PERHAPS_DECODED),
        _ if !layout.is_table => KeyOutcome::Exact,
        _ if layout.is_truncated(text) => KeyOutcome::Lost(CUT),
        _ if layout.tool.key_handling == KeyHandling::CommasReplaced && text.contains(&b';') => {
            KeyOutcome::Lost(NO_COMMAS)
        }
        [b'1'..=b'9', .., b'E', b'+', _, _] if is_rounded(layout, text) => {
            KeyOutcome::Lost(ROUNDED)
        }
        _ if !text.is_ascii() && std::str::from_utf8(text).is_err() => {
            match layout.options.key_field {
                None => KeyOutcome::Lost(NOT_UTF8),
                Some(_) => KeyOutcome::NotUtf8,
            }
        }
        [b' ', ..] | [.., b' '] => KeyOutcome::Padded,
        _ => KeyOutcome::Exact,
    }
}

fn is_rounded(layout: &FieldMapping, text: &[u8]) -> bool {
    let is_number = text.iter().all(|byte| byte.is_ascii_digit() || b".,E+".contains(byte));
    is_number && layout.options.key_format == KeyFormat::Utf8
}

/// Writes several fields as one key. Fractions and booleans are refused, since languages write them
/// differently.
fn joined<'a>(
    layout: &FieldMapping,
    parts: impl Iterator<Item = Cell<'a>>,
    separator: &str,
    key: &mut Vec<u8>,
) -> Result<KeyOutcome, Error> {
    let part = |cell: Cell<'a>| match cell {
        Cell::Number(number) if !number.iter().any(|byte| b".eEI".contains(byte)) => {
            Ok(cell.text())
        }
        Cell::Number(_) | Cell::Boolean(_) | Cell::NestedJson(_) | Cell::Timestamp(_) => {
            let wanted = "key must be text or whole numbers if it has several fields";
            Err(Error::invalid_value(wanted, cell))
        }
        _ => Ok(cell.text()),
    };
    let parts = parts.map(part).collect::<Result<Vec<_>, _>>()?;
    let parts = parts.iter().map(|part| unless_null(layout, part.as_deref()));
    let mut text = Vec::new();
    if !join_key(parts, separator, &mut text) {
        return Ok(KeyOutcome::Null);
    }
    layout.options.key_format.encode(&text, key)?;
    Ok(KeyOutcome::Exact)
}

/// Writes all fields with their names. The weight is not a part of an event.
fn event(layout: &FieldMapping, row: &Row<'_>, key: &mut Vec<u8>) -> Result<(), Error> {
    let weight = layout.field_name(super::row::WEIGHT_SLOT);
    let mut put = |name: &str, value: Option<&[u8]>| {
        if weight != Some(name) {
            push_event_field(key, name.as_bytes(), unless_null(layout, value));
        }
    };
    match layout.key_source {
        KeySource::AllMessageFields => of_message(layout, row, &mut put),
        KeySource::AllObjectFields => {
            let members = serde_json::from_slice(&row.get(KEY_SLOT).text().unwrap_or_default());
            let members =
                members.map_err(|why| Error::invalid_value("event must be JSON in UTF-8", why))?;
            for_each_json_field(&members, &mut put);
        }
        _ => {
            for (name, cell) in
                layout.slot_names.iter().skip(FIXED_SLOT_COUNT).flatten().zip(&row.key_fields)
            {
                put(name, cell.text().as_deref());
            }
        }
    }
    Ok(())
}

/// Calls `put` with what could be a key in a record of Kafka: its key, and the fields of a value that
/// is JSON.
fn of_message(layout: &FieldMapping, row: &Row<'_>, put: &mut impl FnMut(&str, Option<&[u8]>)) {
    put(layout.field_name(KEY_SLOT).unwrap_or_default(), row.get(KEY_SLOT).text().as_deref());
    let value = layout.field_name(VALUE_SLOT).unwrap_or_default();
    if let Ok(members) = serde_json::from_slice(&row.get(VALUE_SLOT).text().unwrap_or_default()) {
        for_each_json_field(&members, &mut |name, text| put(&format!("{value}.{name}"), text));
    }
}

fn unless_null<'a>(layout: &FieldMapping, text: Option<&'a [u8]>) -> Option<&'a [u8]> {
    text.filter(|text| !layout.null_tokens.iter().any(|null| null == text))
}
