use hashbrown::HashMap;

use super::LabelSource;
use crate::arguments::format_timestamp;
use crate::error::Error;
use crate::key::redacted_digest;

/// Numbers the labels of records as they are first read. A label is the value that `--by` groups
/// records by: a header, a field, a producer id or an hour.
pub struct LabelInterner {
    by: Option<LabelSource>,
    texts: Vec<String>,
    known: HashMap<Vec<u8>, u32>,
    /// The last record's hour since 1970 and its label: the next record usually has the same hour.
    last_hour: Option<(i64, u32)>,
}

/// A header with another value in each record is useless as a label, and must not take all memory.
const MOST_LABELS: usize = 1000;
const OTHERS: &[u8] = b"(others)";
const NO_HEADER: &[u8] = b"(no such header)";
const NO_FIELD: &[u8] = b"(no such field)";
/// Of a longer label only the start counts.
const LONGEST_LABEL: usize = 1000;

const HOUR: i64 = 3_600_000;

impl LabelInterner {
    /// Starts without labels. `has` is whether records of this `format` have what `by` needs.
    ///
    /// # Errors
    ///
    /// A format that does not have this.
    pub fn new(
        by: Option<&LabelSource>,
        name: &str,
        format: &str,
        has: impl FnOnce(&LabelSource) -> bool,
    ) -> Result<Self, Error> {
        let Some(by) = by.filter(|by| !has(by)) else {
            return Ok(Self::new_unchecked(by.cloned()));
        };
        let why = match by {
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
        };
        Err(Error::in_source(name, why))
    }

    /// The same for records that always have what `by` needs.
    pub fn new_unchecked(by: Option<LabelSource>) -> Self {
        Self { by, texts: Vec::new(), known: HashMap::new(), last_hour: None }
    }

    /// Returns what the records are grouped by.
    pub fn label_source(&self) -> Option<&LabelSource> {
        self.by.as_ref()
    }

    /// Returns the labels, by their numbers.
    pub fn texts(&self) -> &[String] {
        &self.texts
    }

    /// Returns a record's label. `value` is that of its header or field, if it has one.
    pub fn intern(&mut self, timestamp: Option<i64>, value: Option<&[u8]>) -> Option<u32> {
        Some(match self.by.as_ref()? {
            LabelSource::Header(_) => self.index(value.unwrap_or(NO_HEADER)),
            LabelSource::Field(_) => self.index(value.unwrap_or(NO_FIELD)),
            LabelSource::ProducerId => self.index(value.unwrap_or(b"(no producer id)")),
            LabelSource::Hour => match timestamp.map(|timestamp| timestamp.div_euclid(HOUR)) {
                Some(hour) => match self.last_hour {
                    Some((last, label)) if last == hour => label,
                    _ => {
                        let label = self.index(hour_text(hour).as_bytes());
                        self.last_hour = Some((hour, label));
                        label
                    }
                },
                None => self.index(b"(no timestamp)"),
            },
        })
    }

    /// Returns a digest for the value of a header or a field, which may hold a key. The labels that stand
    /// for no value stay.
    pub(crate) fn redact(label: &str) -> String {
        match label.as_bytes() {
            OTHERS | NO_HEADER | NO_FIELD => label.into(),
            value => redacted_digest(value),
        }
    }

    fn index(&mut self, label: &[u8]) -> u32 {
        let label = label.get(..LONGEST_LABEL).unwrap_or(label);
        if let Some(&at) = self.known.get(label) {
            return at;
        }
        let label = if self.texts.len() < MOST_LABELS { label } else { OTHERS };
        *self.known.entry(label.to_vec()).or_insert_with(|| {
            self.texts.push(String::from_utf8_lossy(label).into_owned());
            (self.texts.len() - 1) as u32
        })
    }
}

/// Returns an hour since 1970 such as `2026-11-30T04:00Z`.
fn hour_text(hour: i64) -> String {
    let text = format_timestamp(hour.saturating_mul(HOUR));
    text.split_once(':').map(|(hour, _)| format!("{hour}:00Z")).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(by: &LabelSource) -> Result<LabelInterner, Error> {
        LabelInterner::new(Some(by), "in", "csv", |_| true)
    }

    #[test]
    fn an_hour_is_a_date_and_an_hour_in_utc() -> Result<(), Error> {
        let mut labels = labels(&LabelSource::Hour)?;
        for (at, milliseconds, expected) in [
            (0, 0, "1970-01-01T00:00Z"),
            (1, -1, "1969-12-31T23:00Z"),
            (2, 951_782_399_999, "2000-02-28T23:00Z"),
            (3, 951_782_400_000, "2000-02-29T00:00Z"),
            (3, 951_782_400_001, "2000-02-29T00:00Z"),
            (4, 1_796_011_199_999, "2026-11-30T03:00Z"),
            (1, -3_600_000, "1969-12-31T23:00Z"),
        ] {
            assert_eq!(labels.intern(Some(milliseconds), None), Some(at), "{milliseconds}");
            assert_eq!(labels.texts().get(at as usize).map(String::as_str), Some(expected));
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
    fn labels_beyond_a_thousand_are_one() -> Result<(), Error> {
        let mut labels = labels(&LabelSource::Field("f".into()))?;
        for number in 0..5000_u32 {
            let at = labels.intern(None, Some(number.to_string().as_bytes()));
            assert_eq!(at, Some(number.min(1000)));
        }
        assert_eq!(labels.texts().len(), 1001);
        assert_eq!(labels.texts().last().map(String::as_str), Some("(others)"));
        assert_eq!(labels.intern(None, Some(b"7")), Some(7));
        Ok(())
    }

    #[test]
    fn unsupported_fields_are_refused() {
        let by = LabelSource::Header("service".into());
        let refused = LabelInterner::new(Some(&by), "in", "csv", |_| false).err();
        let refused = refused.map(|why| why.to_string());
        let expected = "in: csv has no headers; for a column use --by field:service";
        assert_eq!(refused.as_deref(), Some(expected));
    }
}
