//! Assigns a small integer to each distinct label, so that a record can store its label cheaply.
//!
//! A *label* is the value by which `--by` groups records: a header, a field, a producer id or an
//! hour. Each source owns a [`LabelInterner`], and puts its indexes into the records' metadata.

use hashbrown::HashMap;

use super::{LabelSource, RecordFilter};
use crate::arguments::format_timestamp;
use crate::error::Error;
use crate::key::redacted_digest;

/// The most distinct headers, fields or producer ids. A header with a new value in every record is
/// useless as a label, and must not take all memory.
const MAX_LABELS: usize = 1000;

/// The most distinct hours, which cover 11 years.
const MAX_HOURS: usize = 100_000;

/// The length to which a label is truncated.
const MAX_LABEL_BYTES: usize = 1000;

// The placeholder labels.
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
    /// A record outside this filter's period gets no label, so that it does not use up the limit.
    filter: RecordFilter,
    /// Whether a record has got no label because there are too many.
    has_exceeded_limit: bool,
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
        Self {
            label_source,
            texts: Vec::new(),
            indexes: HashMap::new(),
            previous_hour: None,
            filter: RecordFilter::default(),
            has_exceeded_limit: false,
        }
    }

    /// Leaves the records without a label that `filter` will drop for their timestamps.
    #[must_use]
    pub fn with_filter(self, filter: RecordFilter) -> Self {
        Self { filter, ..self }
    }

    /// Checks that every record so far has got its label. `hint` says how to get fewer labels.
    ///
    /// # Errors
    ///
    /// There are more than 1,000 labels, or more than 100,000 hours.
    pub fn require_all_labels(&self, hint: &str) -> Result<(), Error> {
        if !self.has_exceeded_limit {
            return Ok(());
        }
        let limit = self.limit();
        Err(Error::new(format_args!("the records have more than {limit} different labels: {hint}")))
    }

    fn limit(&self) -> usize {
        if matches!(self.label_source, Some(LabelSource::Hour)) { MAX_HOURS } else { MAX_LABELS }
    }

    /// Returns what the records are grouped by.
    pub fn label_source(&self) -> Option<&LabelSource> {
        self.label_source.as_ref()
    }

    /// Returns the text of each label, by index.
    pub fn texts(&self) -> &[String] {
        &self.texts
    }

    /// Returns the index of a record's label, or `None` if records are not grouped, or if there are
    /// [too many labels](Self::require_all_labels).
    ///
    /// `value` is the record's header, field or producer id, if it has the one that is asked for.
    pub fn intern(&mut self, timestamp: Option<i64>, value: Option<&[u8]>) -> Option<u32> {
        let label_source = self.label_source.as_ref()?;
        if timestamp.is_some_and(|timestamp| !self.filter.contains_time(timestamp)) {
            return None;
        }
        match label_source {
            LabelSource::Header(_) => self.intern_text(value.unwrap_or(NO_HEADER)),
            LabelSource::Field(_) => self.intern_text(value.unwrap_or(NO_FIELD)),
            LabelSource::ProducerId => self.intern_text(value.unwrap_or(NO_PRODUCER_ID)),
            LabelSource::Hour => self.intern_hour(timestamp),
        }
    }

    /// Replaces a label from a header or a field with a digest, because it may contain a key.
    /// Placeholders such as `(no such header)` are returned unchanged.
    pub(crate) fn redact(label: &str) -> String {
        match label.as_bytes() {
            NO_HEADER | NO_FIELD => label.into(),
            value => redacted_digest(value),
        }
    }

    fn intern_hour(&mut self, timestamp: Option<i64>) -> Option<u32> {
        let Some(timestamp) = timestamp else { return self.intern_text(NO_TIMESTAMP) };
        let hour = timestamp.div_euclid(MILLIS_PER_HOUR);
        if let Some((previous_hour, index)) = self.previous_hour
            && previous_hour == hour
        {
            return Some(index);
        }

        let index = self.intern_text(format_hour(hour).as_bytes())?;
        self.previous_hour = Some((hour, index));
        Some(index)
    }

    fn intern_text(&mut self, label: &[u8]) -> Option<u32> {
        let label = label.get(..MAX_LABEL_BYTES).unwrap_or(label);
        if let Some(&index) = self.indexes.get(label) {
            return Some(index);
        }

        if self.texts.len() >= self.limit() {
            self.has_exceeded_limit = true;
            return None;
        }
        let index = self.texts.len() as u32;
        self.texts.push(String::from_utf8_lossy(label).into_owned());
        self.indexes.insert(label.to_vec(), index);
        Some(index)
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
    fn the_limit_is_1000_labels_or_100000_hours() -> Result<(), Error> {
        for (source, limit) in
            [(LabelSource::Field("f".into()), 1000), (LabelSource::Hour, 100_000)]
        {
            let mut labels = new_interner(&source)?;
            let intern = |labels: &mut LabelInterner, number: u32| {
                let time = i64::from(number) * MILLIS_PER_HOUR;
                labels.intern(Some(time), Some(number.to_string().as_bytes()))
            };
            for number in (0..limit).chain([7]) {
                assert_eq!(intern(&mut labels, number), Some(number));
            }
            labels.require_all_labels("")?;
            assert_eq!(intern(&mut labels, limit), None);
            assert!(labels.require_all_labels("").is_err());
        }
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
