//! Writes a key's id in the other forms that a topic has, so that those keys can be looked up by
//! their digests.
//!
//! The results are only guesses. A wrong guess is harmless, because the search for duplicate ids
//! decides afterwards whether two keys name the same entity.

use std::ops::Range;

use copartition::key::KeyFormat;

use crate::key::entity::{EntityCandidates, decode_little_endian};
use crate::key::spelling::SPELLINGS;
use crate::key::{KeyBody, KeyForm, PrefixDetection};

/// Rewrites keys after the pattern of some example keys.
pub(super) struct Respeller<'a> {
    templates: Vec<Template<'a>>,
}

/// An example key, and where it has its id.
struct Template<'a> {
    key: &'a [u8],
    form: KeyForm,
    /// The position of each field's value in `key`, with the field's index, from the end of the key
    /// to its start. Empty if the key does not have its values as text.
    slots: Vec<(Range<usize>, usize)>,
}

impl<'a> Respeller<'a> {
    /// Creates a respeller from one example key of each form.
    pub(super) fn new(examples: impl Iterator<Item = &'a [u8]>) -> Self {
        Self { templates: examples.map(Template::new).collect() }
    }

    /// Returns other keys that may have the same id as `key`.
    ///
    /// With the examples `{"id":7}` and the `long` 7, the text `42` gives `{"id":42}` and the
    /// `long` 42. With the example `{"id":7,"region":"eu"}`, it gives no JSON, because the region
    /// is unknown.
    pub(super) fn respell(&self, key: &[u8]) -> Vec<Vec<u8>> {
        let spellings = SPELLINGS.iter().filter(|spelling| (spelling.matches)(key));
        let mut keys: Vec<Vec<u8>> = spellings.map(|spelling| (spelling.normalize)(key)).collect();

        let form = KeyForm::detect(key, PrefixDetection::Strict);
        let values = decode_values(key, form);
        // A large `long` starts like a schema id.
        let number = key.try_into().ok().map(|bytes| i64::from_be_bytes(bytes).to_string());
        let is_number = matches!(form.body, KeyBody::Int | KeyBody::Long);
        let little_endian = if is_number { decode_little_endian(key) } else { None };
        for template in &self.templates {
            keys.push([template.schema_prefix(), form.payload(key)].concat());
            template.write(&values, &mut keys);
            if let Some(number) = &little_endian {
                template.write(std::slice::from_ref(number), &mut keys);
            }
            if form.schema_prefix.is_some()
                && let Some(number) = &number
            {
                template.write(&[number.as_bytes().into()], &mut keys);
            }
        }
        keys.retain(|other| other != key && !other.is_empty());
        keys
    }
}

impl<'a> Template<'a> {
    fn new(key: &'a [u8]) -> Self {
        let form = KeyForm::detect(key, PrefixDetection::Strict);
        let find_slot = |(index, value): (usize, &Vec<u8>)| {
            let start = memchr::memmem::rfind(key, value)?;
            Some((start..start + value.len(), index))
        };
        let slots: Option<Vec<_>> =
            decode_values(key, form).iter().enumerate().map(find_slot).collect();
        let mut slots = slots.unwrap_or_default();
        slots.sort_by_key(|(range, _)| std::cmp::Reverse(range.start));
        if !slots.is_sorted_by(|(later, _), (earlier, _)| earlier.end <= later.start) {
            slots.clear();
        }
        Self { key, form, slots }
    }

    fn schema_prefix(&self) -> &[u8] {
        self.key.split_at(self.key.len() - self.form.payload(self.key).len()).0
    }

    /// Appends the keys of this form that have these field values.
    fn write(&self, values: &[Vec<u8>], keys: &mut Vec<Vec<u8>>) {
        if self.slots.len() == values.len() {
            let mut key = self.key.to_vec();
            for (range, index) in &self.slots {
                key.splice(range.clone(), values.get(*index).into_iter().flatten().copied());
            }
            keys.push(key);
        }

        let [value] = values else { return };
        match self.form.body {
            KeyBody::Text => keys.push(value.to_ascii_uppercase()),
            KeyBody::UuidHex => keys.push(value.iter().copied().filter(|c| *c != b'-').collect()),
            KeyBody::Binary => keys.extend(self.write_avro(value)),
            _ => {}
        }

        let format = match self.key.len() {
            4 => KeyFormat::Int,
            8 => KeyFormat::Long,
            16 => KeyFormat::UuidBytes,
            _ => return,
        };
        let mut key = Vec::new();
        if self.form.body != KeyBody::Text && format.encode(value, &mut key).is_ok() {
            let little_endian = key.iter().rev().copied().collect();
            keys.extend([key, little_endian]);
        }
    }

    /// Returns the keys in which `value` is an Avro string and, if it is a number, an Avro `long`.
    fn write_avro(&self, value: &[u8]) -> impl Iterator<Item = Vec<u8>> {
        // Avro writes a non-negative number n as 2n, with seven bits per byte, the lowest first.
        let with_varint = |number: u64| {
            let mut key = self.schema_prefix().to_vec();
            let mut rest = number << 1;
            while rest >= 0x80 {
                key.push(rest as u8 | 0x80);
                rest >>= 7;
            }
            key.push(rest as u8);
            key
        };
        let string = [&with_varint(value.len() as u64), value].concat();
        let number = std::str::from_utf8(value).ok().and_then(|text| text.parse().ok());
        [string].into_iter().chain(number.map(with_varint))
    }
}

/// Returns the values of a key's fields as text, in the order of the fields' names. A key without
/// fields is its own value, apart from any padding at its end.
fn decode_values(key: &[u8], form: KeyForm) -> Vec<Vec<u8>> {
    let values = EntityCandidates::from_key(key, form, &[]).values;
    if !values.is_empty() {
        return values;
    }
    let text = form.payload(key).trim_ascii_end();
    vec![text.strip_suffix(&[0]).unwrap_or(text).into()]
}
