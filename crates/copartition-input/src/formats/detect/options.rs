//! The options of the command that ask for one reading.

use std::fmt;

use copartition::key::KeyFormat;
use copartition_analysis::is_hidden;
use copartition_analysis::report::quoted_option;

use crate::formats::fields::{Fields, KeyField};

/// What a user adds to the command line. It prints as they would type it.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Options {
    pub(super) line_format: Option<String>,
    pub(super) key: Option<String>,
    pub(super) partition: Option<String>,
    pub(super) key_format: Option<KeyFormat>,
    pub(super) null_token: Option<String>,
}

impl Options {
    pub(super) fn of_format(format: &str) -> Self {
        Self { line_format: Some(format.into()), ..Self::default() }
    }

    pub(super) fn of_fields(key: Option<&str>, partition: Option<&str>) -> Self {
        Self { key: key.map(Into::into), partition: partition.map(Into::into), ..Self::default() }
    }

    /// Returns the fields of a command that has these options too.
    pub(super) fn added_to(&self, fields: &Fields) -> Fields {
        let (own, given) = (self.clone(), fields.clone());
        Fields {
            line_format: own.line_format.or(given.line_format),
            key: own.key.map(KeyField::One).or(given.key),
            partition: own.partition.or(given.partition),
            key_format: own.key_format.unwrap_or(given.key_format),
            is_key_format_given: own.key_format.is_some() || given.is_key_format_given,
            null_token: own.null_token.map(Into::into).or(given.null_token),
            ..given
        }
    }
}

impl fmt::Display for Options {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let format = self.line_format.as_ref().map(|format| {
            // In single quotes, the backslash of a tab need not be doubled.
            match format.starts_with('-') || format.contains(|it| it == '\'' || is_hidden(it)) {
                true => quoted_option("--line-format", format),
                false => format!("--line-format '{format}'"),
            }
        });
        let others = [
            ("--key-field", self.key.as_deref()),
            ("--partition-field", self.partition.as_deref()),
            ("--key-format", self.key_format.map(KeyFormat::name)),
            ("--null-token", self.null_token.as_deref()),
        ];
        let others =
            others.into_iter().filter_map(|(flag, value)| Some(quoted_option(flag, value?)));
        f.write_str(&format.into_iter().chain(others).collect::<Vec<_>>().join(" "))
    }
}
