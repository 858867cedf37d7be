//! How a key is written. It is cheap to find, since it is asked of every distinct key.

use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use crate::digest::digest;

/// How a key is written. One producer writes all its keys of one type in one form, or in very few.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct KeyForm {
    /// What a schema registry's serializer wrote before the body.
    pub(crate) schema_prefix: Option<SchemaIdPrefix>,
    pub(crate) body: KeyBody,
}

/// What a key is without its frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum KeyBody {
    Text,
    /// A UUID without its hyphens.
    UuidHex,
    /// A JSON string.
    Quoted,
    /// A JSON object or array, with a digest of all but its values.
    Json(u64),
    /// The schema and the payload of Connect's `JsonConverter`, with a digest of all but the payload's
    /// values.
    Envelope(u64),
    /// A struct as Connect's `StringConverter` writes it, with the number of its fields.
    Struct(usize),
    Int,
    Long,
    UuidBytes,
    /// Avro, Protobuf or something unknown.
    Binary,
}

/// The longest key whose form is looked at. Connect's envelope has some hundred bytes.
pub(crate) const MAX_CLASSIFIED_KEY_BYTES: usize = 4096;

impl KeyBody {
    /// Returns its name in answers, and how a sentence says it.
    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Text => ("text", "as text"),
            Self::UuidHex => ("uuid-hex", "as UUIDs without hyphens"),
            Self::Quoted => ("json", "as text in quotes"),
            Self::Json(_) => ("json-object", "as plain JSON"),
            Self::Envelope(_) => ("envelope", "in Connect's envelope of schema and payload"),
            Self::Struct(_) => ("struct", "as Connect's Struct{...}"),
            Self::Int => ("int", "as 4-byte numbers"),
            Self::Long => ("long", "as 8-byte numbers"),
            Self::UuidBytes => ("uuid-bytes", "as 16-byte UUIDs"),
            Self::Binary => ("binary", "without a schema id"),
        }
    }
}

impl KeyForm {
    /// Returns the form of a key.
    pub(crate) fn detect(key: &[u8], strictness: PrefixDetection) -> Self {
        let (frame, payload) = SchemaIdPrefix::split(key, strictness).unzip();
        let bytes = payload.unwrap_or(key);
        let body = match bytes {
            [b'{', .., b'}'] | [b'[', .., b']'] if is_text(bytes) => json(bytes),
            [b'"', .., b'"'] if is_text(bytes) => KeyBody::Quoted,
            // The length before an Avro string may be any character.
            _ if frame.is_some() => KeyBody::Binary,
            _ if !is_text(bytes) => match bytes.len() {
                4 => KeyBody::Int,
                8 => KeyBody::Long,
                16 => KeyBody::UuidBytes,
                _ => KeyBody::Binary,
            },
            [b'S', .., b'}'] if bytes.starts_with(STRUCT) => {
                KeyBody::Struct(memchr::memchr_iter(b'=', bytes).count())
            }
            _ if is_hex_uuid(bytes) => KeyBody::UuidHex,
            _ => KeyBody::Text,
        };
        Self { schema_prefix: frame, body }
    }

    /// Returns a key of this form without its frame.
    pub(crate) fn payload(self, key: &[u8]) -> &[u8] {
        key.get(self.schema_prefix.map_or(0, SchemaIdPrefix::byte_len)..).unwrap_or(key)
    }

    /// Returns the form's name in answers.
    pub(crate) fn name(self) -> &'static str {
        self.schema_prefix.map_or(self.body.names().0, |frame| frame.format().name)
    }

    /// Returns what tells this form from another one, such as `with schema id 7`. The keys are one of
    /// each form, and name the same entity.
    pub(crate) fn describe_difference(self, beside: Self, [key, other]: [&[u8]; 2]) -> String {
        if let Some(frame) =
            self.schema_prefix.filter(|_| self.schema_prefix != beside.schema_prefix)
        {
            return frame.describe();
        }
        match (self.body, beside.body) {
            _ if beside.payload(other) == key => "without a schema id".into(),
            (KeyBody::Json(_), KeyBody::Json(_)) => json_words(key, other).into(),
            (KeyBody::Envelope(_), KeyBody::Envelope(_)) => {
                format!("in Connect's envelope with the schema {:08x}", schema(key) >> 32)
            }
            (KeyBody::Struct(fields), KeyBody::Struct(_)) => {
                format!("as Connect's Struct{{...}} of {fields}")
            }
            (body, _) => body.names().1.into(),
        }
    }
}

/// How the text of a struct starts.
pub(crate) const STRUCT: &[u8] = b"Struct{";

/// Returns whether bytes are UTF-8 without other control characters than tabs and line ends.
pub(crate) fn is_text(bytes: &[u8]) -> bool {
    let is_allowed = |c: char| !c.is_control() || matches!(c, '\n' | '\r' | '\t');
    bytes.iter().all(|byte| matches!(byte, b' '..=b'~'))
        || std::str::from_utf8(bytes).is_ok_and(|text| text.chars().all(is_allowed))
}

fn is_hex_uuid(bytes: &[u8]) -> bool {
    bytes.len() == 32 && bytes.iter().all(u8::is_ascii_hexdigit)
}

/// Returns the version of a UUID; `None` for bytes that RFC 9562 does not give one.
pub(crate) fn uuid_version(uuid: &[u8; 16]) -> Option<u8> {
    let [_, _, _, _, _, _, version @ 0x10..0x90, _, 0x80..0xc0, ..] = uuid else { return None };
    Some(version >> 4)
}

/// Returns where a text has UUIDs. One without hyphens counts only if it is the whole text.
pub(crate) fn uuids(text: &[u8]) -> impl Iterator<Item = std::ops::Range<usize>> {
    let is_uuid = |uuid: &[u8]| {
        uuid.iter().enumerate().all(|(at, byte)| match at {
            8 | 13 | 18 | 23 => *byte == b'-',
            _ => byte.is_ascii_hexdigit(),
        })
    };
    let starts = 0..text.len().saturating_sub(35);
    let starts = starts.filter(|at| text.get(at + 8) == Some(&b'-'));
    let all =
        starts.map(|at| at..at + 36).filter(move |at| text.get(at.clone()).is_some_and(is_uuid));
    all.chain(is_hex_uuid(text).then_some(0..32))
}

fn json(bytes: &[u8]) -> KeyBody {
    let start = bytes.get(1..).unwrap_or_default().trim_ascii_start();
    match start.starts_with(b"\"schema\"") && before_payload(bytes).is_some() {
        true => KeyBody::Envelope(skeleton(bytes) ^ schema(bytes)),
        false => KeyBody::Json(skeleton(bytes)),
    }
}

fn before_payload(envelope: &[u8]) -> Option<&[u8]> {
    envelope.get(..memchr::memmem::rfind(envelope, b"\"payload\"")?)
}

/// A digest of an envelope's schema.
fn schema(envelope: &[u8]) -> u64 {
    before_payload(envelope).map_or(0, digest)
}

/// A digest of a JSON text without its values: names, their order, spaces, quotes and escapes.
fn skeleton(json: &[u8]) -> u64 {
    let mix = |all: u64, byte: u8| (all ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    // `before` is the digest before the last string, which is kept only if a colon follows it.
    let (mut all, mut before, mut has_escapes) = (1, None, false);
    let mut bytes = json.iter().copied();
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => {
                all = mix(all, byte);
                before = Some(all);
                while let Some(byte) = bytes.next().filter(|byte| *byte != b'"') {
                    if byte == b'\\' {
                        has_escapes = true;
                        bytes.next();
                    }
                    all = mix(all, byte);
                }
            }
            b':' => (all, before) = (mix(all, byte), None),
            b',' | b'}' | b']' => all = mix(before.take().unwrap_or(all), byte),
            b'{' | b'[' | b' ' | b'\n' | b'\r' | b'\t' => all = mix(all, byte),
            _ => {}
        }
    }
    mix(all, has_escapes.into())
}

/// What tells one JSON text from another one for the same entity.
fn json_words(key: &[u8], other: &[u8]) -> &'static str {
    let count = |is_it: fn(&u8) -> bool| {
        let [here, there] = [key, other].map(|of| of.iter().filter(|byte| is_it(byte)).count());
        here.cmp(&there)
    };
    let differences = [
        (count(|byte| *byte == b':'), ["as JSON with fewer members", "as JSON with more members"]),
        (count(u8::is_ascii_whitespace), ["as JSON without spaces", "as JSON with spaces"]),
        (count(|byte| *byte == b'\\'), ["as JSON without escapes", "as JSON with escapes"]),
        (count(|byte| *byte == b'"'), ["as JSON with a number", "as JSON with a number in quotes"]),
        (key.cmp(other), ["as JSON with one order of members", "as JSON with another order"]),
    ];
    let first = differences.into_iter().find(|(order, _)| order.is_ne());
    first.map_or("as JSON", |(order, [less, more])| if order.is_lt() { less } else { more })
}
