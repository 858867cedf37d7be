//! Writes a key's id in the other forms that a topic has, so that those keys can be looked up by
//! their digests.
//!
//! The results are only guesses. A wrong guess is harmless, because the search for duplicate ids
//! decides afterwards whether two keys name the same entity.

use std::ops::Range;

use copartition::key::KeyFormat;

use super::byte_ranges::ByteRanges;
use crate::key::entity::{EntityCandidates, MAX_PAYLOAD_LENGTHS, decode_little_endian};
use crate::key::fields::{Field, find_fields};
use crate::key::key_form::is_text;
use crate::key::spelling::SPELLINGS;
use crate::key::{KeyForm, PrefixDetection, swap_guid_byte_order};
use crate::observed::StratumSample;

/// Serializes an id that is given as text, or returns `None` if the id has the wrong type.
type Encoder = fn(&str) -> Option<Vec<u8>>;

/// The ways in which a key can contain a single id.
const ENCODERS: [Encoder; 15] = [
    |id| Some(id.into()),
    |id| Some(id.to_ascii_uppercase().into()),
    |id| Some(id.replace('-', "").into()),
    |id| Some(id.encode_utf16().flat_map(u16::to_le_bytes).collect()),
    |id| Some(id.encode_utf16().flat_map(u16::to_be_bytes).collect()),
    |id| Some(id.parse::<i32>().ok()?.to_be_bytes().into()),
    |id| Some(id.parse::<i32>().ok()?.to_le_bytes().into()),
    |id| Some(id.parse::<i64>().ok()?.to_be_bytes().into()),
    |id| Some(id.parse::<i64>().ok()?.to_le_bytes().into()),
    |id| Some(parse_uuid(id)?.into()),
    |id| Some(swap_guid_byte_order(parse_uuid(id)?).into()),
    // These are Protobuf's integer and string.
    |id| Some(prepend_varint(id.parse().ok()?, "")),
    |id| Some(prepend_varint(id.len() as u64, id)),
    // Avro writes a non-negative number n as 2n.
    |id| Some(prepend_varint(id.parse::<u64>().ok()? << 1, "")),
    |id| Some(prepend_varint((id.len() as u64) << 1, id)),
];

/// A key, and the ids that it may contain.
pub(super) struct ParsedKey<'a> {
    bytes: &'a [u8],
    form: KeyForm,
    fields: Vec<Field>,
    /// The key without each spelling that it has.
    plain_keys: Vec<Vec<u8>>,
    /// Each value that may be the key's whole id, as text.
    ids: Vec<String>,
}

impl<'a> ParsedKey<'a> {
    pub(super) fn new(bytes: &'a [u8]) -> Self {
        let form = KeyForm::detect(bytes, PrefixDetection::Strict);
        let spellings = SPELLINGS.iter().filter(|spelling| (spelling.matches)(bytes));
        let plain_keys: Vec<_> = spellings.map(|spelling| (spelling.normalize)(bytes)).collect();

        // Of two fields, either may have been added to an id. More fields are no single id.
        let mut ids = EntityCandidates::from_key(bytes, form, &[]).values;
        let fields = find_fields(bytes, form);
        if fields.len() > 2 {
            ids.clear();
        } else if ids.is_empty() {
            ids.push(form.payload(bytes).into());
        }
        ids.extend(plain_keys.iter().cloned());
        if !is_text(bytes) {
            ids.extend(decode_little_endian(bytes));
        }

        let ids = ids.into_iter().filter_map(|id| String::from_utf8(id).ok()).collect();
        Self { bytes, form, fields, plain_keys, ids }
    }

    /// Returns the key's schema id prefix, which may be empty, and its payload.
    fn split_prefix(&self) -> (&'a [u8], &'a [u8]) {
        self.bytes.split_at(self.bytes.len() - self.form.payload(self.bytes).len())
    }

    /// Returns the value of the field with this path. Escapes such as `\u00fc` are resolved.
    fn field_value(&self, path: u64) -> Option<Vec<u8>> {
        let field = self.fields.iter().find(|field| field.path == path)?;
        let value = self.bytes.get(field.range.clone())?;
        let unescaped = serde_json::from_slice(&[b"\"", value, b"\""].concat());
        Some(unescaped.map_or_else(|_| value.into(), String::into_bytes))
    }
}

/// Writes keys of one form, after the pattern of an example.
pub(super) struct Template<'a> {
    pub(super) sample: &'a StratumSample,
    example: ParsedKey<'a>,
    /// Each place where the example has one of its ids, and how the id is encoded there.
    slots: Vec<(Range<usize>, Encoder)>,
    pub(super) ranges: ByteRanges,
}

impl<'a> Template<'a> {
    /// Creates the template for a sample, unless the sample is empty.
    pub(super) fn new(sample: &'a StratumSample) -> Option<Self> {
        let example = ParsedKey::new(sample.keys().max_by_key(|key| (key.len(), *key))?);
        let mut slots = Vec::new();
        for (id, encode) in example.ids.iter().flat_map(|id| ENCODERS.map(|encode| (id, encode))) {
            if let Some(encoded) = encode(id)
                && let Some(start) = memchr::memmem::rfind(example.bytes, &encoded)
            {
                slots.push((start..start + encoded.len(), encode));
            }
        }
        let ranges = ByteRanges::from_keys(sample.keys().chain(sample.extremes.keys()));
        Some(Self { sample, example, slots, ranges })
    }

    /// Returns whether `key` may be one of this form's binary ids, whatever else it looks like. One
    /// random UUID in 65,536 starts like a schema id.
    pub(super) fn has_lookalike(&self, key: &[u8]) -> bool {
        !is_text(self.example.bytes) && self.ranges.contains(key)
    }

    /// Returns the keys that the id of `key` may have in this form.
    ///
    /// With the example `{"id":7}`, both `42` and `{"id":42,"region":"eu"}` give `{"id":42}`. With
    /// the example `{"id":7,"region":"eu"}`, `42` gives no JSON, because the region is unknown.
    pub(super) fn derive(&self, key: &ParsedKey<'_>) -> Vec<Vec<u8>> {
        let ((prefix, _), (_, payload)) = (self.example.split_prefix(), key.split_prefix());
        let mut keys = key.plain_keys.clone();
        keys.push([prefix, payload].concat());
        if let Some((filled, 0)) = self.fill_fields(key) {
            keys.push(filled);
        }
        if self.example.fields.len() <= 1 {
            keys.extend(self.fill_slots(key));
        }

        // Avro and Protobuf write their fields one after the other, so the payload before a field
        // was added is the start or the end of the new one.
        for shorter in self.other_payloads(key).filter(|other| other.len() < payload.len()) {
            let length = shorter.len();
            let parts = [payload.split_at(length).0, payload.split_at(payload.len() - length).1];
            keys.extend(parts.map(|part| [prefix, part].concat()));
        }
        keys.retain(|other| other != key.bytes && !other.is_empty());
        keys
    }

    /// Returns keys of this form that have the id of `key` and a further field. That field's value
    /// is taken from an example, so these keys only show what a counterpart would look like.
    pub(super) fn add_field(&self, key: &ParsedKey<'_>) -> Vec<Vec<u8>> {
        let mut keys = Vec::new();
        if let Some((filled, 1)) = self.fill_fields(key) {
            keys.push(filled);
        } else if self.example.fields.len() == 2 {
            keys.extend(self.fill_slots(key));
        }

        let ((prefix, _), (_, payload)) = (self.example.split_prefix(), key.split_prefix());
        for longer in self.other_payloads(key).filter(|other| other.len() > payload.len()) {
            let (first_field, _) = longer.split_at(longer.len() - payload.len());
            let (_, last_field) = longer.split_at(payload.len());
            keys.push([prefix, payload, last_field].concat());
            keys.push([prefix, first_field, payload].concat());
        }
        keys
    }

    /// Returns a payload of each of this form's shortest lengths, if the form may be another version
    /// of the binary schema of `key`.
    fn other_payloads(&self, key: &ParsedKey<'_>) -> impl Iterator<Item = &[u8]> {
        let prefixes = self.example.form.schema_prefix.zip(key.form.schema_prefix);
        let has_other_schema =
            key.fields.is_empty() && prefixes.is_some_and(|(own, other)| own != other);
        let count = if has_other_schema { MAX_PAYLOAD_LENGTHS } else { 0 };
        self.ranges.examples().take(count).map(|example| self.example.form.payload(example))
    }

    /// Returns the example with the values of the fields of `key`, and the number of its fields
    /// that `key` lacks. Returns `None` if they have no field in common.
    fn fill_fields(&self, key: &ParsedKey<'_>) -> Option<(Vec<u8>, usize)> {
        let mut filled = self.example.bytes.to_vec();
        let mut missing = self.example.fields.len();
        for field in self.example.fields.iter().rev() {
            if let Some(value) = key.field_value(field.path) {
                filled.splice(field.range.clone(), value);
                missing -= 1;
            }
        }
        (missing < self.example.fields.len()).then_some((filled, missing))
    }

    /// Returns the example with each id of `key` in each of its slots.
    fn fill_slots(&self, key: &ParsedKey<'_>) -> impl Iterator<Item = Vec<u8>> {
        let example = self.example.bytes;
        self.slots.iter().flat_map(move |(range, encode)| {
            let (before, after) = (example.split_at(range.start).0, example.split_at(range.end).1);
            key.ids.iter().filter_map(move |id| Some([before, &encode(id)?, after].concat()))
        })
    }
}

fn parse_uuid(text: &str) -> Option<[u8; 16]> {
    let mut bytes = Vec::new();
    KeyFormat::UuidBytes.encode(text.as_bytes(), &mut bytes).ok()?;
    bytes.try_into().ok()
}

/// Returns `number` with seven bits per byte, the lowest first, followed by `text`.
fn prepend_varint(mut number: u64, text: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes.extend(text.as_bytes());
    bytes
}
