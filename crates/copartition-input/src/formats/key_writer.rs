//! Writes the key of a row, and finds out whether the dump still has its bytes.

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{for_each_json_field, join_key, push_event_field};

use super::cell::{
    Cell, KEY, KEY_ENCODING, KEY_SCHEMA, KEY_SIZE, PARTITION, RAW_KEY, Row, SLOTS, VALUE, digits,
};
use super::key_text::{KeyText, compact_json};
use super::layout::{Key, Layout};
use super::tools::Keys;

/// What was written.
#[derive(Clone, Copy)]
pub(super) enum Written {
    Key,
    /// A key with a space at one of its ends.
    Padded,
    /// A key of a table that is not UTF-8.
    NotUtf8,
    Null,
    /// Nothing, since the text stands for a null key.
    NullText,
    /// The text of a key whose bytes are not known, and why.
    Lost(&'static str),
}

pub(super) const REPLACED: &str = "U+FFFD stands for bytes that are not UTF-8";
/// `kcat -J` replaces no bytes itself, but a tool such as jq may have read its output.
pub(super) const REPLACED_IN_KCAT: &str = "U+FFFD stands for bytes that are not UTF-8; if the dump is straight from kcat, a producer replaced them: add --exact-bytes";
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
pub(super) fn write(
    layout: &Layout,
    row: &Row<'_>,
    text: &mut Vec<u8>,
    key: &mut Vec<u8>,
) -> Result<Written, Error> {
    match &layout.key {
        Key::One => one(layout, row, text, key),
        Key::Joined(separator) => joined(layout, row.parts.iter().copied(), separator, key),
        Key::JoinedOfMessage(names, separator) => {
            let mut found = vec![None; names.len()];
            of_message(layout, row, &mut |name, value| {
                let wanted = names.iter().zip(&mut found).filter(|(it, _)| *it == name);
                wanted.for_each(|(_, found)| *found = value.map(<[u8]>::to_vec));
            });
            let parts = found.iter().map(|it| it.as_deref().map_or(Cell::Null, Cell::Text));
            joined(layout, parts, separator, key)
        }
        _ => event(layout, row, key).map(|()| Written::Key),
    }
}

#[inline]
fn one(
    layout: &Layout,
    row: &Row<'_>,
    decoded: &mut Vec<u8>,
    key: &mut Vec<u8>,
) -> Result<Written, Error> {
    let cell = row.get(KEY);
    if layout.has(KEY_SIZE)
        && let Some(written) = recovered(row, key)
    {
        return Ok(written);
    }
    let (text, lost) = match cell {
        Cell::Absent | Cell::Null => return Ok(Written::Null),
        Cell::Text(text) => (text, None),
        other => text_of(layout, row, other, decoded)?,
    };
    let text = layout.unpadded(text);
    if layout.is_null(text, || row.get(PARTITION).whole().ok()?) {
        return Ok(Written::NullText);
    }
    let start = key.len();
    let mut written = match lost {
        Some(why) => Written::Lost(why),
        None if matches!(cell, Cell::Bytes(_)) => Written::Key,
        None => look_at(layout, row, text),
    };
    let is_lost = matches!(written, Written::Lost(_));
    if is_lost || layout.text == KeyText::Format(KeyFormat::Utf8) {
        key.extend_from_slice(text);
    } else if !layout.text.write(text, key)? {
        written = Written::Lost(PERHAPS_BASE64);
    }
    let size = row.get(KEY_SIZE).whole().unwrap_or_default();
    if size.is_some_and(|size| size != (key.len() - start) as u64) && !is_lost {
        written = Written::Lost(OTHER_LENGTH);
    }
    Ok(if layout.fields.exact_bytes { Written::Key } else { written })
}

/// Writes a key from what a tool has beside its text.
fn recovered(row: &Row<'_>, key: &mut Vec<u8>) -> Option<Written> {
    let (cell, size) = (row.get(KEY), row.get(KEY_SIZE).text()?);
    if *size == *b"-1" {
        return Some(Written::Null);
    }
    if let Some(raw) = row.get(RAW_KEY).text().filter(|raw| !raw.is_empty()) {
        let mut bytes = Vec::new();
        KeyFormat::Base64.encode(&raw, &mut bytes).ok()?;
        key.append(&mut bytes);
        return Some(Written::Key);
    }
    let (Cell::Text(b"uint"), Cell::Number(number)) = (row.get(KEY_ENCODING), cell) else {
        return None;
    };
    let bytes = digits(number).filter(|_| number.len() <= EXACT_DIGITS)?.to_be_bytes();
    key.extend_from_slice(bytes.get(8_usize.checked_sub(digits(&size)? as usize)?..)?);
    Some(Written::Key)
}

/// A tool that parses numbers as doubles rounds those with more digits.
const EXACT_DIGITS: usize = 15;

/// Returns the text of a key that is not plain text, and why its bytes are lost, if they are.
fn text_of<'a>(
    layout: &Layout,
    row: &Row<'_>,
    cell: Cell<'a>,
    room: &'a mut Vec<u8>,
) -> Result<(&'a [u8], Option<&'static str>), Error> {
    use KeyFormat::{Boolean, Double, Float, Int, KafkajsNumber, Long, Short, Utf8};
    room.clear();
    match cell {
        Cell::Bytes(bytes) => return Ok((bytes, None)),
        Cell::Decoded(text) => return Ok((text, Some(DECODED))),
        Cell::Escaped(escaped, _) => super::json_string::decode(escaped, room),
        Cell::Nested(json) => compact_json(json, room),
        other => room.extend_from_slice(&other.text().unwrap_or_default()),
    }
    let is_whole = room.strip_prefix(b"-").unwrap_or(room).iter().all(u8::is_ascii_digit);
    let format = layout.fields.key_format;
    let fits = match (cell, format) {
        (Cell::Number(_), Utf8 | Int | Long | Short) => is_whole,
        (Cell::Number(_), Float | Double | KafkajsNumber) | (Cell::Boolean(_), Boolean) => true,
        _ => false,
    };
    let keys = if format == Utf8 { layout.tool.keys } else { Keys::AsText };
    let lost = match (cell, keys) {
        (Cell::Escaped(..), _) => None,
        // With the length of the key that was sent, JSON without spaces is that key.
        (Cell::Nested(_), _) => row.get(KEY_SIZE).is_absent().then_some(PARSED),
        (_, Keys::AsStrings) if layout.fields.key.is_none() => Some(DECODED),
        (_, Keys::Parsed) => (!fits || room.len() > EXACT_DIGITS).then_some(PARSED),
        _ if fits => None,
        _ => return Err(Error::got(format_args!("key must be {KEY_WANTED}"), cell)),
    };
    Ok((room, lost))
}

/// Looks for signs that a key's text is not its bytes.
#[inline]
fn look_at(layout: &Layout, row: &Row<'_>, text: &[u8]) -> Written {
    let has_schema = match row.get(KEY_SCHEMA) {
        Cell::Absent | Cell::Null | Cell::Number(b"0") | Cell::Text(b"" | b"0") => false,
        _ => !layout.is_encoded() && layout.fields.key_format != KeyFormat::Json,
    };
    let is_as_sent = matches!(row.get(KEY_ENCODING), Cell::Absent | Cell::Text(b"text" | b"json"));
    if has_schema || !is_as_sent {
        return Written::Lost(DECODED);
    }
    if !text.is_ascii() && memchr::memmem::find(text, "\u{fffd}".as_bytes()).is_some() {
        let is_kcat = layout.tool.keys == Keys::AsStrings;
        return Written::Lost(if is_kcat { REPLACED_IN_KCAT } else { REPLACED });
    }
    match text {
        [b'"' | b'{', ..] if layout.doubts_json => Written::Lost(PERHAPS_DECODED),
        _ if !layout.is_table => Written::Key,
        _ if layout.is_cut(text) => Written::Lost(CUT),
        _ if layout.tool.keys == Keys::WithoutCommas && text.contains(&b';') => {
            Written::Lost(NO_COMMAS)
        }
        [b'1'..=b'9', .., b'E', b'+', _, _] if is_rounded(layout, text) => Written::Lost(ROUNDED),
        _ if !text.is_ascii() && std::str::from_utf8(text).is_err() => match layout.fields.key {
            None => Written::Lost(NOT_UTF8),
            Some(_) => Written::NotUtf8,
        },
        [b' ', ..] | [.., b' '] => Written::Padded,
        _ => Written::Key,
    }
}

fn is_rounded(layout: &Layout, text: &[u8]) -> bool {
    let is_number = text.iter().all(|byte| byte.is_ascii_digit() || b".,E+".contains(byte));
    is_number && layout.fields.key_format == KeyFormat::Utf8
}

/// Writes several fields as one key. Fractions and booleans are refused, since languages write them
/// differently.
fn joined<'a>(
    layout: &Layout,
    parts: impl Iterator<Item = Cell<'a>>,
    separator: &str,
    key: &mut Vec<u8>,
) -> Result<Written, Error> {
    let part = |cell: Cell<'a>| match cell {
        Cell::Number(number) if !number.iter().any(|byte| b".eEI".contains(byte)) => {
            Ok(cell.text())
        }
        Cell::Number(_) | Cell::Boolean(_) | Cell::Nested(_) | Cell::Time(_) => {
            let wanted = "key must be text or whole numbers if it has several fields";
            Err(Error::got(wanted, cell))
        }
        _ => Ok(cell.text()),
    };
    let parts = parts.map(part).collect::<Result<Vec<_>, _>>()?;
    let parts = parts.iter().map(|part| unless_null(layout, part.as_deref()));
    let mut text = Vec::new();
    if !join_key(parts, separator, &mut text) {
        return Ok(Written::Null);
    }
    layout.fields.key_format.encode(&text, key)?;
    Ok(Written::Key)
}

/// Writes all fields with their names. The weight is not a part of an event.
fn event(layout: &Layout, row: &Row<'_>, key: &mut Vec<u8>) -> Result<(), Error> {
    let weight = layout.name(super::cell::WEIGHT);
    let mut put = |name: &str, value: Option<&[u8]>| {
        if weight != Some(name) {
            push_event_field(key, name.as_bytes(), unless_null(layout, value));
        }
    };
    match layout.key {
        Key::Message => of_message(layout, row, &mut put),
        Key::Members => {
            let members = serde_json::from_slice(&row.get(KEY).text().unwrap_or_default());
            let members = members.map_err(|why| Error::got("event must be JSON in UTF-8", why))?;
            for_each_json_field(&members, &mut put);
        }
        _ => {
            for (name, cell) in layout.names.iter().skip(SLOTS).flatten().zip(&row.parts) {
                put(name, cell.text().as_deref());
            }
        }
    }
    Ok(())
}

/// Calls `put` with what could be a key in a record of Kafka: its key, and the fields of a value that
/// is JSON.
fn of_message(layout: &Layout, row: &Row<'_>, put: &mut impl FnMut(&str, Option<&[u8]>)) {
    put(layout.name(KEY).unwrap_or_default(), row.get(KEY).text().as_deref());
    let value = layout.name(VALUE).unwrap_or_default();
    if let Ok(members) = serde_json::from_slice(&row.get(VALUE).text().unwrap_or_default()) {
        for_each_json_field(&members, &mut |name, text| put(&format!("{value}.{name}"), text));
    }
}

fn unless_null<'a>(layout: &Layout, text: Option<&'a [u8]>) -> Option<&'a [u8]> {
    text.filter(|text| !layout.nulls.iter().any(|null| null == text))
}
