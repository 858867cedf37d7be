//! How a key is written. It is cheap to find, since it is asked of every distinct key.

use super::hashed_form::text;
use crate::records::digest;

/// How a key is written. One producer writes all its keys of one type in one form, or in very few.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Form {
    /// The id that a Schema Registry's serializer wrote before the body.
    pub(super) schema_id: Option<u32>,
    pub(super) body: Body,
    /// Whether it has a UUID in upper case.
    pub(super) is_upper: bool,
}

/// What a key is without its schema id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Body {
    Text,
    /// A UUID without its hyphens.
    Hex,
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
pub(super) const LONGEST_KEY: usize = 4096;

impl Form {
    /// Returns the form of a key. `may_be_framed` is false where it only looks as if it had a schema id.
    pub(super) fn of(key: &[u8], may_be_framed: bool) -> Self {
        let frame = framed(key).filter(|_| may_be_framed);
        let bytes = frame.map_or(key, |(_, payload)| payload);
        let is_text = || {
            bytes.iter().all(|byte| matches!(byte, b' '..=b'~' | b'\n' | b'\r' | b'\t'))
                || text(bytes).is_some()
        };
        let body = match bytes {
            [b'{', .., b'}'] | [b'[', .., b']'] if is_text() => json(bytes),
            [b'"', .., b'"'] if is_text() => Body::Quoted,
            // The length before an Avro string may be any character.
            _ if frame.is_some() => Body::Binary,
            _ if !is_text() => match bytes.len() {
                4 => Body::Int,
                8 => Body::Long,
                16 => Body::UuidBytes,
                _ => Body::Binary,
            },
            [b'S', .., b'}'] if bytes.starts_with(STRUCT) => {
                Body::Struct(memchr::memchr_iter(b'=', bytes).count())
            }
            _ if bytes.len() == 32 && bytes.iter().all(u8::is_ascii_hexdigit) => Body::Hex,
            _ => Body::Text,
        };
        let has_upper = |bytes: &[u8]| bytes.iter().any(u8::is_ascii_uppercase);
        let is_upper = match body {
            Body::Hex => has_upper(bytes),
            _ => uuids(bytes).any(|at| bytes.get(at).is_some_and(has_upper)),
        };
        Self { schema_id: frame.map(|(id, _)| id), body, is_upper }
    }

    /// Returns the form's name in answers.
    pub(super) const fn name(self) -> &'static str {
        match self.body {
            _ if self.schema_id.is_some() => "schema-id",
            Body::Text if self.is_upper => "uuid-upper",
            Body::Text => "text",
            Body::Hex => "uuid-hex",
            Body::Quoted => "json",
            Body::Json(_) => "json-object",
            Body::Envelope(_) => "envelope",
            Body::Struct(_) => "struct",
            Body::Int => "int",
            Body::Long => "long",
            Body::UuidBytes => "uuid-bytes",
            Body::Binary => "binary",
        }
    }

    /// Returns what tells this form from another one, such as `with schema id 7`. The keys are one of
    /// each form, and name the same entity.
    pub(super) fn words(self, beside: Self, [key, other]: [&[u8]; 2]) -> String {
        if (self.schema_id, self.body) == (beside.schema_id, beside.body) {
            return format!("with UUIDs in {} case", if self.is_upper { "upper" } else { "lower" });
        }
        if let Some(id) = self.schema_id.filter(|id| Some(*id) != beside.schema_id) {
            return format!("with schema id {id}");
        }
        match (self.body, beside.body) {
            _ if framed(other).is_some_and(|(_, payload)| payload == key) => "without a schema id",
            (Body::Json(_), Body::Json(_)) => json_words(key, other),
            (Body::Envelope(_), Body::Envelope(_)) => {
                return format!("in Connect's envelope with the schema {:08x}", schema(key) >> 32);
            }
            (Body::Envelope(_), _) => "in Connect's envelope of schema and payload",
            (Body::Json(_), _) => "as plain JSON",
            (Body::Struct(fields), Body::Struct(_)) => {
                return format!("as Connect's Struct{{...}} of {fields}");
            }
            (Body::Struct(_), _) => "as Connect's Struct{...}",
            (Body::Text, _) => "as text",
            (Body::Hex, _) => "as UUIDs without hyphens",
            (Body::Quoted, _) => "as text in quotes",
            (Body::Int, _) => "as 4-byte numbers",
            (Body::Long, _) => "as 8-byte numbers",
            (Body::UuidBytes, _) => "as 16-byte UUIDs",
            (Body::Binary, _) => "without a schema id",
        }
        .into()
    }
}

/// How the text of a struct starts.
pub(super) const STRUCT: &[u8] = b"Struct{";

/// Splits a key into its schema id and its payload. No registry gives out the id 0, and a payload that
/// starts with two zeros is rather a number of fixed width.
pub(super) fn framed(key: &[u8]) -> Option<(u32, &[u8])> {
    let (&[0, a, b, c, d], payload) = key.split_first_chunk()? else { return None };
    let id = u32::from_be_bytes([a, b, c, d]);
    (id > 0 && !matches!(payload, [] | [0, 0, ..])).then_some((id, payload))
}

/// Returns where a text has UUIDs.
pub(super) fn uuids(text: &[u8]) -> impl Iterator<Item = std::ops::Range<usize>> {
    let is_uuid = |uuid: &[u8]| {
        uuid.iter().enumerate().all(|(at, byte)| match at {
            8 | 13 | 18 | 23 => *byte == b'-',
            _ => byte.is_ascii_hexdigit(),
        })
    };
    let starts = 0..text.len().saturating_sub(35);
    let starts = starts.filter(|at| text.get(at + 8) == Some(&b'-'));
    starts.map(|at| at..at + 36).filter(move |at| text.get(at.clone()).is_some_and(is_uuid))
}

fn json(bytes: &[u8]) -> Body {
    let start = bytes.get(1..).unwrap_or_default().trim_ascii_start();
    match start.starts_with(b"\"schema\"") && before_payload(bytes).is_some() {
        true => Body::Envelope(skeleton(bytes) ^ schema(bytes)),
        false => Body::Json(skeleton(bytes)),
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
