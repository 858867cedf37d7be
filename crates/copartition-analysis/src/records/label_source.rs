//! The value of the `--by` option: where the label that groups records comes from.
//!
//! Grouping by a header such as `service`, or by the hour, shows which producer wrote misplaced
//! records, or when. [`LabelInterner`](super::LabelInterner) turns each record's value into a
//! label.

use std::fmt;

/// The property of a record that is used as its label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabelSource {
    /// The text of the last header of this name.
    Header(String),
    /// The hour of the record's timestamp, in UTC.
    Hour,
    /// The text of the CSV column, JSON field or Parquet column of this name.
    Field(String),
    /// The id of an idempotent producer, which only kafka-dump-log prints.
    ProducerId,
}

impl LabelSource {
    /// Parses a label source: `header:NAME`, `hour`, `producer-id` or `field:NAME`.
    ///
    /// ```
    /// use copartition_analysis::records::LabelSource;
    ///
    /// let expected = LabelSource::Header("service".into());
    /// assert_eq!(LabelSource::from_name("header:service"), Some(expected));
    /// assert_eq!(LabelSource::from_name("header:"), None);
    /// ```
    pub fn from_name(name: &str) -> Option<Self> {
        match name {
            "hour" => Some(Self::Hour),
            "producer-id" => Some(Self::ProducerId),
            _ => match name.split_once(':')? {
                (_, "") => None,
                ("header", header) => Some(Self::Header(header.into())),
                ("field", field) => Some(Self::Field(field.into())),
                _ => None,
            },
        }
    }
}

impl fmt::Display for LabelSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Header(name) => write!(f, "header:{name}"),
            Self::Hour => f.write_str("hour"),
            Self::ProducerId => f.write_str("producer-id"),
            Self::Field(name) => write!(f, "field:{name}"),
        }
    }
}
