//! Finds the key bytes of a value, and the possible values of key bytes.

mod report;
mod result;
mod serializers;

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Resolved};

pub use self::result::{GivenKey, KeyQuery, Keys, PlacedBytes, PlacedForm, PlacedReading};
pub use self::serializers::{
    KeyWrapping, SerializedKey, describe_serializer, is_raw_bytes_format, serialize_in_all_forms,
};
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::key::{
    KeyDisplay, KeyInterpretation, RuleInput, SchemaKey, ShownKey, assigned_partition,
    interpret_key, key_hex, key_notes, placement_kind,
};

/// Asks which bytes serializers write for a value, and where these go.
#[derive(Clone, Debug, Default)]
pub struct KeyOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partition count; without it, the answer only has hashes.
    pub partitions: Option<PartitionCount>,
    /// How a text becomes key bytes.
    pub key_format: KeyFormat,
    /// The schema id and the window that wrap the key.
    pub wrapping: KeyWrapping,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl KeyOptions {
    /// Returns the key bytes of texts, and the partitions of these keys.
    ///
    /// # Errors
    ///
    /// A text that is invalid in the key format, and a window that ends before it starts.
    ///
    /// ```
    /// use copartition::PartitionCount;
    /// use copartition::key::KeyFormat;
    /// use copartition_analysis::KeyOptions;
    ///
    /// let partitions = PartitionCount::new(12);
    /// let options = KeyOptions { partitions, key_format: KeyFormat::Long, ..Default::default() };
    /// assert_eq!(options.run([b"42".as_slice()])?.keys[0].bytes.partition, Some(4));
    /// # Ok::<(), copartition_analysis::Error>(())
    /// ```
    pub fn run<'a>(&self, texts: impl IntoIterator<Item = &'a [u8]>) -> Result<Keys, Error> {
        let asked = self.question()?;
        let keys =
            texts.into_iter().map(|text| asked.describe_key(text, self.key_format, &self.wrapping));
        let keys = keys.collect::<Result<_, _>>()?;
        Ok(Keys { schema: SCHEMA_VERSION, query: asked, keys })
    }

    /// The same for texts with a key under each version of their schema, the oldest first. The bytes of
    /// a text are those of the newest version, and its forms are the versions.
    ///
    /// # Errors
    ///
    /// A text without a version, and a window that ends before it starts.
    pub fn run_with_versions(&self, texts: &[(&[u8], Vec<SchemaKey>)]) -> Result<Keys, Error> {
        let asked = self.question()?;
        let keys = texts
            .iter()
            .map(|(text, versions)| asked.describe_versions(text, versions, &self.wrapping));
        let keys = keys.collect::<Result<_, _>>()?;
        Ok(Keys { schema: SCHEMA_VERSION, query: asked, keys })
    }

    fn question(&self) -> Result<KeyQuery, Error> {
        if let (Some(start), Some(end)) = (self.wrapping.window_start, self.wrapping.window_end)
            && end < start
        {
            let why = format_args!("window end must not be before the start {start}, got {end}");
            return Err(Error::new(why));
        }
        let resolved = defaults::partitioner_or_default(self.partitioner)?;
        Ok(KeyQuery {
            partitions: self.partitions,
            partitioner: resolved.partitioner,
            resolved_to: resolved.client,
            version_note: resolved.version_note.map(|note| note.to_string()),
            shown: self.key_display,
        })
    }
}

impl KeyQuery {
    fn describe_key(
        &self,
        text: &[u8],
        format: KeyFormat,
        wrapping: &KeyWrapping,
    ) -> Result<GivenKey, copartition::Error> {
        let mut key = Vec::new();
        format.encode(text, &mut key)?;
        // A value gets its forms. Hex and base64 are bytes already, and get the values they may
        // encode.
        let is_raw_bytes = is_raw_bytes_format(format);
        let forms = match is_raw_bytes {
            true => wrapping.wrap(&key),
            false => [serialize_in_all_forms(text), wrapping.forms_of_value(text, &key)].concat(),
        };
        let read = is_raw_bytes.then(|| interpret_key(&key));
        let shown = std::str::from_utf8(text).ok().filter(|_| !self.shown.redact);
        Ok(GivenKey {
            text: shown.map(Into::into),
            key_format: format.name(),
            bytes: self.place(&key),
            forms: forms.into_iter().map(|form| self.form(form)).collect(),
            ambiguous: read.as_ref().map(|read| read.is_ambiguous()),
            readings: read
                .map(|read| read.interpretations.iter().map(|it| self.reading(it)).collect()),
            notes: key_notes(if is_raw_bytes { &key } else { text }),
        })
    }

    fn describe_versions(
        &self,
        text: &[u8],
        versions: &[SchemaKey],
        wrapping: &KeyWrapping,
    ) -> Result<GivenKey, Error> {
        let newest = SchemaKey::newest(versions)?;
        let forms = versions.iter().map(|SchemaKey { schema_id, version, format, key }| {
            let version = version.map(|version| format!(", version {version}")).unwrap_or_default();
            let names = vec![format!("schema id {schema_id}{version}")];
            SerializedKey { names, written_by: vec![describe_serializer(format)], key: key.clone() }
        });
        let forms = wrapping.in_windows(&newest.key, forms.collect());
        Ok(GivenKey {
            text: std::str::from_utf8(text).ok().filter(|_| !self.shown.redact).map(Into::into),
            key_format: newest.format,
            bytes: self.place(&newest.key),
            forms: forms.into_iter().map(|form| self.form(form)).collect(),
            ambiguous: None,
            readings: None,
            notes: Vec::new(),
        })
    }

    fn form(&self, SerializedKey { names, written_by, key }: SerializedKey) -> PlacedForm {
        PlacedForm { bytes: self.place(&key), names, written_by }
    }

    fn reading(&self, reading: &KeyInterpretation<'_>) -> PlacedReading {
        let form = reading.candidate.form();
        let value = reading.candidate.value();
        let value = match reading.inner() {
            _ if self.shown.redact => None,
            Some(inner) => Some(format!("{value}: {}", key_hex(inner))),
            None => Some(value),
        };
        let (within, bytes) = (reading.outer_forms.clone(), self.place(reading.key));
        PlacedReading { form, within, value, written_by: describe_serializer(form), bytes }
    }

    fn place(&self, key: &[u8]) -> PlacedBytes {
        let input = RuleInput::from_key(self.partitioner, Some(key));
        let placement = self.partitions.map(|n| input.place(self.partitioner, n));
        PlacedBytes {
            key: ShownKey::new(Some(key), &self.shown),
            bytes: key.len(),
            hash: self.shown.visible_hash(input.hash(self.partitioner)),
            placement: placement.map(placement_kind),
            partition: placement.and_then(assigned_partition),
        }
    }
}
