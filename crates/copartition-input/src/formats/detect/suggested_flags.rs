//! The CLI flags that select one candidate format, for use in hints.

use std::fmt;

use copartition::key::KeyFormat;
use copartition_analysis::is_invisible;
use copartition_analysis::report::shell_quote_option;

use crate::formats::read_options::{KeyField, ReadOptions};

/// Flags that the user can add to the command line. `Display` prints them quoted for a shell.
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

    /// Returns the options that result from adding these flags to `options`.
    pub(super) fn apply_to(&self, options: &ReadOptions) -> ReadOptions {
        let (flags, options) = (self.clone(), options.clone());
        ReadOptions {
            line_format: flags.line_format.or(options.line_format),
            key_field: flags.key_field.map(KeyField::Single).or(options.key_field),
            partition_field: flags.partition_field.or(options.partition_field),
            key_format: flags.key_format.unwrap_or(options.key_format),
            is_key_format_explicit: flags.key_format.is_some() || options.is_key_format_explicit,
            null_token: flags.null_token.map(Into::into).or(options.null_token),
            ..options
        }
    }
}

impl fmt::Display for SuggestedFlags {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line_format = self.line_format.as_ref().map(|format| {
            let needs_escaping =
                format.starts_with('-') || format.contains(|c| c == '\'' || is_invisible(c));
            if needs_escaping {
                shell_quote_option("--line-format", format)
            } else {
                // Inside single quotes, the backslash of `\t` need not be doubled.
                format!("--line-format '{format}'")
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
        f.write_str(&line_format.into_iter().chain(others).collect::<Vec<_>>().join(" "))
    }
}
