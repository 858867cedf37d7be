//! Assigns a small integer to each distinct label, so that a record can store its label cheaply.
//!
//! A *label* is the value by which `--by` groups records: a header, a field, a producer id or an
//! hour. Each source owns a [`LabelInterner`], and puts its indexes into the records' metadata.

use hashbrown::HashMap;

use super::LabelSource;
use crate::arguments::format_timestamp;
use crate::error::Error;
use crate::key::redacted_digest;

/// The number of distinct labels after which all further ones become [`OTHER_LABELS`]. A header
/// with a new value in every record is useless as a label, and must not take all memory.
const MAX_LABELS: usize = 1000;

/// The length to which a label is truncated.
const MAX_LABEL_BYTES: usize = 1000;

// The placeholder labels.
const OTHER_LABELS: &[u8] = b"(others)";
const NO_HEADER: &[u8] = b"(no such header)";
const NO_FIELD: &[u8] = b"(no such field)";
const NO_PRODUCER_ID: &[u8] = b"(no producer id)";
const NO_TIMESTAMP: &[u8] = b"(no timestamp)";

const MILLIS_PER_HOUR: i64 = 3_600_000;

/// Maps the labels of records to indexes, in the order in which the labels are first seen.
pub struct LabelInterner {
    /// `None` if records are not grouped.
    label_source: Option<LabelSource>,
    /// The text of each label, by index.
    texts: Vec<String>,
    indexes: HashMap<Vec<u8>, u32>,
    /// The previous record's hour since 1970, and that hour's index. The next record usually has
    /// the same hour, which then need not be formatted again.
    previous_hour: Option<(i64, u32)>,
}

impl LabelInterner {
    /// Creates an interner for an input, after checking that its format has the labels.
    ///
    /// `is_supported` returns whether the format has a label source. `input_name` and `format` are
    /// for the error message.
    ///
    /// # Errors
    ///
    /// Fails if the format does not have `label_source`, as CSV has no headers.
    pub fn new(
        label_source: Option<&LabelSource>,
        input_name: &str,
        format: &str,
        is_supported: impl FnOnce(&LabelSource) -> bool,
    ) -> Result<Self, Error> {
        if let Some(source) = label_source
            && !is_supported(source)
        {
            return Err(Error::in_source(input_name, Self::describe_unsupported(source, format)));
        }
        Ok(Self::new_unchecked(label_source.cloned()))
    }

    /// Explains that an input format does not have a label source, and what to use instead.
    fn describe_unsupported(label_source: &LabelSource, format: &str) -> String {
        match label_source {
            LabelSource::Header(header) => {
                format!("{format} has no headers; for a column use --by field:{header}")
            }
            LabelSource::Field(field) => {
                format!("{format} has no columns; for a header use --by header:{field}")
            }
            LabelSource::ProducerId => {
                format!("{format} has no producer ids; only the output of kafka-dump-log has them")
            }
            LabelSource::Hour => {
                "--by hour needs timestamps: name their field with --timestamp-field".into()
            }
        }
    }

    /// Creates an interner for an input that is known to have `label_source`.
    pub fn new_unchecked(label_source: Option<LabelSource>) -> Self {
        Self { label_source, texts: Vec::new(), indexes: HashMap::new(), previous_hour: None }
    }

    /// Returns what the records are grouped by.
    pub fn label_source(&self) -> Option<&LabelSource> {
        self.label_source.as_ref()
    }

    /// Returns the text of each label, by index.
    pub fn texts(&self) -> &[String] {
        &self.texts
    }

    /// Returns the index of a record's label, or `None` if records are not grouped.
    ///
    /// `value` is the record's header, field or producer id, if it has the one that is asked for.
    pub fn intern(&mut self, timestamp: Option<i64>, value: Option<&[u8]>) -> Option<u32> {
        Some(match self.label_source.as_ref()? {
            LabelSource::Header(_) => self.intern_text(value.unwrap_or(NO_HEADER)),
            LabelSource::Field(_) => self.intern_text(value.unwrap_or(NO_FIELD)),
            LabelSource::ProducerId => self.intern_text(value.unwrap_or(NO_PRODUCER_ID)),
            LabelSource::Hour => self.intern_hour(timestamp),
        })
    }

    /// Replaces a label from a header or a field with a digest, because it may contain a key.
    /// Placeholders such as `(no such header)` are returned unchanged.
    pub(crate) fn redact(label: &str) -> String {
        match label.as_bytes() {
            OTHER_LABELS | NO_HEADER | NO_FIELD => label.into(),
            value => redacted_digest(value),
        }
    }

    fn intern_hour(&mut self, timestamp: Option<i64>) -> u32 {
        let Some(timestamp) = timestamp else { return self.intern_text(NO_TIMESTAMP) };
        let hour = timestamp.div_euclid(MILLIS_PER_HOUR);
        if let Some((previous_hour, index)) = self.previous_hour
            && previous_hour == hour
        {
            return index;
        }

        let index = self.intern_text(format_hour(hour).as_bytes());
        self.previous_hour = Some((hour, index));
        index
    }

    fn intern_text(&mut self, label: &[u8]) -> u32 {
        let label = label.get(..MAX_LABEL_BYTES).unwrap_or(label);
        if let Some(&index) = self.indexes.get(label) {
            return index;
        }

        let label = if self.texts.len() < MAX_LABELS { label } else { OTHER_LABELS };
        *self.indexes.entry(label.to_vec()).or_insert_with(|| {
            self.texts.push(String::from_utf8_lossy(label).into_owned());
            (self.texts.len() - 1) as u32
        })
    }
}

/// Formats a number of hours since 1970 as a time such as `2026-11-30T04:00Z`.
fn format_hour(hour: i64) -> String {
    let timestamp = format_timestamp(hour.saturating_mul(MILLIS_PER_HOUR));
    match timestamp.split_once(':') {
        Some((date_and_hour, _)) => format!("{date_and_hour}:00Z"),
        None => timestamp,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn new_interner(label_source: &LabelSource) -> Result<LabelInterner, Error> {
        LabelInterner::new(Some(label_source), "in", "csv", |_| true)
    }

    #[test]
    fn timestamps_in_the_same_utc_hour_share_a_label() -> Result<(), Error> {
        let mut labels = new_interner(&LabelSource::Hour)?;
        for (index, milliseconds, expected) in [
            (0, 0, "1970-01-01T00:00Z"),
            (1, -1, "1969-12-31T23:00Z"),
            (2, 951_782_399_999, "2000-02-28T23:00Z"),
            (3, 951_782_400_000, "2000-02-29T00:00Z"),
            (3, 951_782_400_001, "2000-02-29T00:00Z"),
            (4, 1_796_011_199_999, "2026-11-30T03:00Z"),
            (1, -3_600_000, "1969-12-31T23:00Z"),
        ] {
            assert_eq!(labels.intern(Some(milliseconds), None), Some(index), "{milliseconds}");
            assert_eq!(labels.texts().get(index as usize).map(String::as_str), Some(expected));
        }
        assert_eq!(labels.intern(None, None), Some(5));
        assert_eq!(labels.texts().last().map(String::as_str), Some("(no timestamp)"));
        // A client can send any 64 bits as the timestamp.
        for milliseconds in [i64::MIN, i64::MAX] {
            assert!(labels.intern(Some(milliseconds), None).is_some());
        }
        Ok(())
    }

    #[test]
    fn labels_after_the_first_thousand_are_merged_into_others() -> Result<(), Error> {
        let mut labels = new_interner(&LabelSource::Field("f".into()))?;
        for number in 0..5000_u32 {
            let index = labels.intern(None, Some(number.to_string().as_bytes()));
            assert_eq!(index, Some(number.min(1000)));
        }
        assert_eq!(labels.texts().len(), 1001);
        assert_eq!(labels.texts().last().map(String::as_str), Some("(others)"));
        assert_eq!(labels.intern(None, Some(b"7")), Some(7));
        Ok(())
    }

    #[test]
    fn a_label_source_that_the_format_lacks_is_an_error_with_a_hint() {
        let header = LabelSource::Header("service".into());
        let error = LabelInterner::new(Some(&header), "in", "csv", |_| false).err();
        let message = error.map(|error| error.to_string());
        let expected = "in: csv has no headers; for a column use --by field:service";
        assert_eq!(message.as_deref(), Some(expected));
    }
}
