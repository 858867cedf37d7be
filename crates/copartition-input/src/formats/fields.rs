use copartition::key::KeyFormat;

use copartition_analysis::records::{Batch, By, add_field, join_key};
use copartition_analysis::{Error, time_of, whole_number};

/// The fields of an input, and the format of its keys.
///
/// CSV fields are named by the header. NDJSON fields are named by their dotted path; a field with
/// dots in its own name is found too. Parquet columns are named by their dotted path. The other
/// formats have fixed fields, and refuse names.
#[derive(Clone, Debug, Default)]
pub struct Fields {
    /// The key. CSV, Parquet and NDJSON need it, except for the output of `kcat -J`. In the format
    /// `lines` each line is a key.
    pub key: Option<KeyField>,
    /// The record's partition, if the input has it.
    pub partition: Option<String>,
    /// How many records a row stands for; 1 by default.
    pub weight: Option<String>,
    /// The record's offset in its partition.
    pub offset: Option<String>,
    /// Its timestamp: milliseconds since 1970, or text as [`time_of`] reads it.
    pub timestamp: Option<String>,
    /// Its value. Only its length is used, and whether it exists.
    pub value: Option<String>,
    /// What records are grouped by.
    pub by: Option<By>,
    /// The text that stands for a null key.
    pub null_token: Option<Vec<u8>>,
    /// How to convert a key's text to bytes.
    pub key_format: KeyFormat,
}

/// Which fields of a record are its key.
#[derive(Clone, Debug)]
pub enum KeyField {
    /// One field, unchanged.
    One(String),
    /// Several fields: their text with a separator between them. If one of them is missing, the key
    /// is null.
    Joined(Vec<String>, String),
    /// Every field with its name, to choose a key from.
    Event,
}

impl KeyField {
    /// The fields' names; none for an event.
    pub(crate) fn names(&self) -> &[String] {
        match self {
            Self::One(name) => std::slice::from_ref(name),
            Self::Joined(names, _) => names,
            Self::Event => &[],
        }
    }
}

impl From<&str> for KeyField {
    fn from(name: &str) -> Self {
        Self::One(name.into())
    }
}

impl Fields {
    /// Writes a key's bytes into the batch's next key; `false` if `text` stands for a null key.
    pub(crate) fn key_into(
        &self,
        text: &[u8],
        batch: &mut Batch,
    ) -> Result<bool, copartition::Error> {
        if self.null_token.as_deref() == Some(text) {
            return Ok(false);
        }
        self.key_format.encode(text, batch.next_key())?;
        Ok(true)
    }

    /// The same for the values of all key fields.
    pub(crate) fn joined_into<'a>(
        &self,
        values: impl Iterator<Item = Option<&'a [u8]>>,
        separator: &str,
        batch: &mut Batch,
    ) -> Result<bool, copartition::Error> {
        let mut text = Vec::new();
        let is_there = join_key(values.map(|value| self.unless_null(value?)), separator, &mut text);
        if is_there {
            self.key_format.encode(&text, batch.next_key())?;
        }
        Ok(is_there)
    }

    /// Writes a field of an event into the batch's next key. The weight is not a part of the event.
    pub(crate) fn field_into(&self, name: &str, value: Option<&[u8]>, batch: &mut Batch) {
        if self.weight.as_deref() != Some(name) {
            let value = value.and_then(|value| self.unless_null(value));
            add_field(batch.next_key(), name.as_bytes(), value);
        }
    }

    fn unless_null<'a>(&self, value: &'a [u8]) -> Option<&'a [u8]> {
        Some(value).filter(|value| self.null_token.as_deref() != Some(value))
    }

    /// Refuses named fields if the format has fixed ones.
    pub(crate) fn none_named(&self, source: &str, format: &str) -> Result<(), Error> {
        let Self { key, partition, weight, offset, timestamp, value, .. } = self;
        let of_key = key.iter().flat_map(KeyField::names);
        let others = [partition, weight, offset, timestamp, value].into_iter().flatten();
        let what = match (key, of_key.chain(others).next()) {
            (Some(KeyField::Event), _) => "fields".into(),
            (_, Some(field)) => format!("a field {field}"),
            (_, None) => return Ok(()),
        };
        Err(Error::of(
            source,
            format_args!(
                "input format must be csv, tsv, ndjson or parquet to have {what}, got {format}"
            ),
        ))
    }

    /// Returns the key's field; the error without one names the options, and `has`, the fields that
    /// there are.
    pub(crate) fn needed_key(&self, source: &str, has: &[String]) -> Result<&KeyField, Error> {
        self.key.as_ref().ok_or_else(|| {
            let has_field = |name: &str| has.iter().any(|field| field == name);
            if has_field("key") {
                let partition = match self.partition.is_none() && has_field("partition") {
                    true => " --partition-field partition",
                    false => "",
                };
                return Error::of(source, format_args!("add --key-field key{partition}"));
            }
            let partition = match self.partition {
                None => {
                    ", and --partition-field NAME for the one with the partition, if there is one"
                }
                Some(_) => "",
            };
            let has = match has {
                [] => String::new(),
                has => format!("; the fields are: {}", has.join(", ")),
            };
            Error::of(
                source,
                format_args!("add --key-field NAME for the field with the key{partition}{has}"),
            )
        })
    }
}

/// What a single key field may have. A whole number is its text by default, as in a CSV file.
pub(crate) const KEY_WANTED: &str = "text, or fit its --key-format: a whole number for utf8, int or \
                                     long, a fraction for double, true or false for boolean";

pub(crate) fn weight_wanted(field: &str) -> String {
    format!("weight in field {field} must be a whole number from 0 to {}", u64::MAX)
}

/// Whether the partition is below the count is checked later, since the count is not known here.
pub(crate) fn partition_wanted(field: &str) -> String {
    format!("partition in field {field} must be a whole number of 0 or more")
}

pub(crate) fn offset_wanted(field: &str) -> String {
    format!("offset in field {field} must be a whole number from 0 to {}", i64::MAX)
}

pub(crate) fn timestamp_wanted(field: &str) -> String {
    format!(
        "timestamp in field {field} must be milliseconds since 1970 or like 2026-11-30T02:10:08"
    )
}

/// Finds a field whose name is usual for a time.
pub(crate) fn time_field(names: &[String]) -> Option<String> {
    let is_of_time = |name: &&String| {
        let lower = name.to_ascii_lowercase();
        let ends = ["time", "timestamp", "date", "_at", "_ts"];
        lower == "ts" || name.ends_with("At") || ends.iter().any(|end| lower.ends_with(end))
    };
    names.iter().find(is_of_time).cloned()
}

/// Reads a timestamp. For Kafka a negative one means that there is none.
pub(crate) fn timestamp(text: &[u8]) -> Result<Option<i64>, ()> {
    let text = std::str::from_utf8(text).map_err(|_| ())?;
    match text.strip_prefix('-').and_then(|digits| whole_number::<u64>(digits.as_bytes())) {
        Some(_) => Ok(None),
        None if text.is_empty() => Err(()),
        None => time_of(text).map(Some).map_err(|_| ()),
    }
}
