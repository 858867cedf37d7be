//! Which entity a key names: what is left of it without the choices of its serializer.

use std::collections::BTreeMap;

use copartition::key::uuid;
use serde_json::Value;

use super::key_form::{KeyBody, KeyForm, MAX_CLASSIFIED_KEY_BYTES, STRUCT, is_text};
use super::schema_id_prefix::PrefixDetection;
use super::spelling::{swapped, with_lower_uuids};
use crate::digest::digest;

/// An entity that a key may name. Without the schema, a payload has several readings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Entity {
    /// A digest of the value as text.
    pub(crate) digest: u64,
    /// Digests of the names of its schema and of its only field, where the key has them.
    names: [Option<u64>; 2],
    /// Whether the value is so long that the ids of two types are not the same by chance.
    pub(crate) is_distinctive: bool,
    /// Whether it is a guess at what a payload of Avro or Protobuf means.
    pub(crate) is_guess: bool,
}

/// Numbers that count up from 1 are shorter.
const DISTINCTIVE_BYTES: usize = 8;

impl Entity {
    fn new(value: &[u8]) -> Self {
        let value = with_lower_uuids(value);
        let is_distinctive = value.len() >= DISTINCTIVE_BYTES;
        Self { digest: digest(&value), names: [None; 2], is_distinctive, is_guess: false }
    }

    /// The same for bytes that are not decoded. The byte of Avro's 25 is not the text `2`.
    fn undecoded(bytes: &[u8]) -> Self {
        match bytes {
            &[byte] => Self::new(&[0xff, byte]),
            _ => Self::new(bytes),
        }
    }

    /// The same for the fields of an object, in any order. An only field is the same as its value.
    fn of_fields(fields: &Fields, schema: Option<u64>) -> Self {
        if let Some((name, value)) = fields.first_key_value().filter(|_| fields.len() == 1) {
            return Self {
                names: [schema, Some(digest(name.as_bytes()))],
                ..Self::new(value.as_bytes())
            };
        }
        let all: String = fields.iter().map(|(name, value)| format!("{name}\0{value}\0")).collect();
        let is_distinctive = fields.values().any(|value| value.len() >= DISTINCTIVE_BYTES);
        Self { names: [schema, None], is_distinctive, ..Self::new(all.as_bytes()) }
    }

    /// Whether names show that two keys are of different types, as `{"order":1}` and `{"user":1}` are.
    pub(crate) fn is_different_type(&self, other: &Self) -> bool {
        self.names
            .iter()
            .zip(other.names)
            .any(|(one, other)| one.zip(other).is_some_and(|(a, b)| a != b))
    }
}

/// Returns a digest of the entity that a key most likely names: the same in each form of the key.
pub(crate) fn entity_digest(key: &[u8]) -> u64 {
    let key = if is_text(key) { key.trim_ascii_end() } else { key };
    let form = (key.len() <= MAX_CLASSIFIED_KEY_BYTES)
        .then(|| KeyForm::detect(key, PrefixDetection::Strict));
    let named = form.map(|form| EntityCandidates::from_key(key, form, &[]));
    named.and_then(|named| Some(named.current.first()?.digest)).unwrap_or_else(|| digest(key))
}

/// What a key names.
#[derive(Default)]
pub(crate) struct EntityCandidates {
    /// Its readings, the most likely first.
    pub(crate) current: Vec<Entity>,
    /// What it would have been before a field was added to its schema, each with a number for that field's
    /// place, from 1 to [`MAX_KEY_FIELDS`].
    pub(crate) before_added_field: Vec<(usize, Entity)>,
}

type Fields = BTreeMap<String, String>;

/// A key with more fields is not tried without each of them.
pub(crate) const MAX_KEY_FIELDS: usize = 8;

impl EntityCandidates {
    /// Reads a key of this form. `lengths` are those of the payloads that it may have had before.
    pub(crate) fn from_key(key: &[u8], form: KeyForm, lengths: &[usize]) -> Self {
        let bytes = form.payload(key);
        let mut named = Self::default();
        match form.body {
            KeyBody::Quoted | KeyBody::Json(_) | KeyBody::Envelope(_) => {
                named.json(bytes, form.body)
            }
            KeyBody::Struct(_) => named.fields(&struct_fields(bytes), None),
            KeyBody::UuidHex => {
                let digits = std::str::from_utf8(bytes).unwrap_or_default();
                let number = u128::from_str_radix(digits, 16).unwrap_or(0);
                named.add(&uuid(number.to_be_bytes()));
            }
            KeyBody::Int | KeyBody::Long | KeyBody::UuidBytes => named.fixed_width(bytes),
            KeyBody::Binary if form.schema_prefix.is_some() => {
                named.payload(bytes);
                named.current.iter_mut().for_each(|entity| entity.is_guess = true);
                named.shorter_payloads(bytes, lengths);
            }
            KeyBody::Text | KeyBody::Binary => {}
        }
        // With the schema id in a header, the key is only the payload.
        named.current.push(match form.body {
            KeyBody::Binary => Entity::undecoded(bytes),
            _ => Entity::new(bytes),
        });
        if form.schema_prefix.is_some() && key.len() == 8 {
            named.fixed_width(key);
        }
        named
    }

    fn add(&mut self, value: &[u8]) {
        self.current.push(Entity::new(value));
    }

    fn fixed_width(&mut self, bytes: &[u8]) {
        if let Ok(bytes) = bytes.try_into() {
            self.add(i32::from_be_bytes(bytes).to_string().as_bytes());
        } else if let Ok(bytes) = bytes.try_into() {
            self.add(i64::from_be_bytes(bytes).to_string().as_bytes());
        } else if let Ok(bytes) = bytes.try_into() {
            self.add(&uuid(bytes));
            self.add(&uuid(swapped(bytes)));
        }
    }

    fn json(&mut self, bytes: &[u8], body: KeyBody) {
        let Ok(json) = serde_json::from_slice::<Value>(bytes) else { return };
        let payload = json.get("payload").filter(|_| matches!(body, KeyBody::Envelope(_)));
        let schema = payload.and(json.pointer("/schema/name")).and_then(Value::as_str);
        let schema = schema.map(|name| digest(name.as_bytes()));
        match payload.unwrap_or(&json) {
            Value::Object(members) => {
                let fields = members.iter().map(|(name, value)| (name.clone(), plain(value)));
                self.fields(&fields.collect(), schema);
            }
            value => self.add(plain(value).as_bytes()),
        }
    }

    fn fields(&mut self, fields: &Fields, schema: Option<u64>) {
        self.current.push(Entity::of_fields(fields, schema));
        let is_tried = (2..=MAX_KEY_FIELDS).contains(&fields.len());
        for (place, added) in (1..).zip(fields.keys()).filter(|_| is_tried) {
            let mut before = fields.clone();
            before.remove(added);
            self.before_added_field.push((place, Entity::of_fields(&before, schema)));
        }
    }

    /// Reads Avro or Protobuf with one field: a string or a number.
    fn payload(&mut self, bytes: &[u8]) {
        // Protobuf: the index of the file's first message, which kafkajs leaves out, and field 1.
        match bytes.strip_prefix(&[0]).unwrap_or(bytes) {
            [0x0a, rest @ ..] => self.string(rest, 1),
            [0x08, rest @ ..] => {
                if let Some((number, [])) = varint(rest) {
                    self.add(number.cast_signed().to_string().as_bytes());
                }
            }
            // Protobuf leaves out a field that is 0.
            [] => self.add(b"0"),
            _ => {}
        }
        // Avro: a field that may be null has the number of its branch before it.
        for bytes in [Some(bytes), bytes.strip_prefix(&[2])].into_iter().flatten() {
            let known = self.current.len();
            self.string(bytes, 2);
            if let Some((zigzag, [])) = varint(bytes).filter(|(zigzag, _)| zigzag % 2 == 0) {
                self.add((zigzag / 2).to_string().as_bytes());
            }
            if self.current.len() > known {
                break;
            }
        }
    }

    /// Reads a string after its length. Avro writes twice the length, and Protobuf the length.
    fn string(&mut self, bytes: &[u8], times: u64) {
        if let Some((length, text @ [_, ..])) = varint(bytes)
            && length == text.len() as u64 * times
        {
            self.add(text);
        }
    }

    /// Avro and Protobuf write one field after the other, so that an added one is at an end.
    fn shorter_payloads(&mut self, bytes: &[u8], lengths: &[usize]) {
        for &length in lengths.iter().rev().filter(|length| **length < bytes.len()) {
            let ends = [bytes.get(..length), bytes.get(bytes.len() - length..)];
            self.before_added_field
                .extend((1..).zip(ends.into_iter().flatten().map(Entity::undecoded)));
        }
    }
}

/// A value as people write it: a string has no quotes, and an object's members are sorted.
fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        _ => {
            let mut value = value.clone();
            value.sort_all_objects();
            value.to_string()
        }
    }
}

/// Reads `Struct{id=1,region=eu}`. Connect escapes nothing, so a comma may be a part of a value.
fn struct_fields(bytes: &[u8]) -> Fields {
    let inside = bytes.strip_prefix(STRUCT).and_then(|rest| rest.strip_suffix(b"}"));
    let mut fields: Vec<(String, String)> = Vec::new();
    for part in String::from_utf8_lossy(inside.unwrap_or(bytes)).split(',') {
        match part.split_once('=') {
            Some((name, value)) if !fields.iter().any(|(known, _)| known == name) => {
                fields.push((name.into(), value.into()));
            }
            _ => match fields.last_mut() {
                Some((_, value)) => value.extend([",", part]),
                None => fields.push((String::new(), part.into())),
            },
        }
    }
    fields.into_iter().collect()
}

/// Reads a number of seven bits per byte, the lowest first, and the bytes after it.
fn varint(bytes: &[u8]) -> Option<(u64, &[u8])> {
    let last = bytes.iter().take(10).position(|byte| *byte < 0x80)?;
    let (number, rest) = bytes.split_at_checked(last + 1)?;
    Some((number.iter().rev().fold(0, |all, byte| all << 7 | u64::from(byte & 0x7f)), rest))
}
