//! The options of the command that ask for one reading.

use std::fmt;

use copartition::key::KeyFormat;
use copartition_analysis::is_invisible;
use copartition_analysis::report::shell_quote_option;

use crate::formats::read_options::{KeyField, ReadOptions};

/// What a user adds to the command line. It prints as they would type it.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct SuggestedFlags {
    pub(super) line_format: Option<String>,
    pub(super) key_field: Option<String>,
    pub(super) partition_field: Option<String>,
    pub(super) key_format: Option<KeyFormat>,
    pub(super) null_token: Option<String>,
}

impl SuggestedFlags {
    pub(super) fn from_line_format(format: &str) -> Self {
        Self { line_format: Some(format.into()), ..Self::default() }
    }

    pub(super) fn from_field_names(key: Option<&str>, partition: Option<&str>) -> Self {
        Self {
            key_field: key.map(Into::into),
            partition_field: partition.map(Into::into),
            ..Self::default()
        }
    }

    /// Returns the fields of a command that has these options too.
    pub(super) fn apply_to(&self, fields: &ReadOptions) -> ReadOptions {
        let (own, given) = (self.clone(), fields.clone());
        ReadOptions {
            line_format: own.line_format.or(given.line_format),
            key_field: own.key_field.map(KeyField::Single).or(given.key_field),
            partition_field: own.partition_field.or(given.partition_field),
            key_format: own.key_format.unwrap_or(given.key_format),
            is_key_format_explicit: own.key_format.is_some() || given.is_key_format_explicit,
            null_token: own.null_token.map(Into::into).or(given.null_token),
            ..given
        }
    }
}

impl fmt::Display for SuggestedFlags {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let format = self.line_format.as_ref().map(|format| {
            // In single quotes, the backslash of a tab need not be doubled.
            match format.starts_with('-') || format.contains(|it| it == '\'' || is_invisible(it)) {
                true => shell_quote_option("--line-format", format),
                false => format!("--line-format '{format}'"),
            }
        });
        let others = [
            ("--key-field", self.key_field.as_deref()),
            ("--partition-field", self.partition_field.as_deref()),
            ("--key-format", self.key_format.map(KeyFormat::name)),
            ("--null-token", self.null_token.as_deref()),
        ];
        let others =
            others.into_iter().filter_map(|(flag, value)| Some(shell_quote_option(flag, value?)));
        f.write_str(&format.into_iter().chain(others).collect::<Vec<_>>().join(" "))
    }
}
