use std::fmt;

/// What records are grouped by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabelSource {
    /// The text of the last header of this name.
    Header(String),
    /// The hour of their timestamp, in UTC.
    Hour,
    /// The text of the CSV column, JSON field or Parquet column of this name.
    Field(String),
    /// The id of an idempotent producer, which only kafka-dump-log prints.
    ProducerId,
}

impl LabelSource {
    /// Finds a choice by its name: `header:NAME`, `hour`, `producer-id` or `field:NAME`.
    ///
    /// ```
    /// use copartition_analysis::records::LabelSource;
    ///
    /// assert_eq!(LabelSource::from_name("header:service"), Some(LabelSource::Header("service".into())));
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
