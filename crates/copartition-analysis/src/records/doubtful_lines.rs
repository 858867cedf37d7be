//! Creates the error for a log whose verdict depends on its doubtful lines.
//!
//! A line is *doubtful* if its key may include a message, as in `key=user-7: timeout`. A source
//! marks such a record with a [`LoggedKeyDoubt`]. An analysis counts it like any other, and
//! decides at the end whether the doubt matters.

use std::collections::HashMap;

use super::{LoggedKeyDoubt, Record, RecordSource};
use crate::error::Error;
use crate::secret::Secret;

/// Counts the doubtful lines that no rule explains. It remembers the first one, and how to confirm
/// its log's format.
#[derive(Clone, Default)]
pub(crate) struct DoubtfulLines {
    first: Option<DoubtfulLine>,
    count: u64,
    /// The flags that confirm a source's guessed format, by the name of the source.
    confirming_flags: HashMap<String, String>,
}

#[derive(Clone)]
struct DoubtfulLine {
    source: String,
    line: u64,
    quoted_key: Secret,
}

impl DoubtfulLines {
    /// Notes a doubtful record of the source with this name.
    pub(crate) fn add(&mut self, source: &str, record: &Record<'_>) {
        if record.metadata.logged_key_doubt != Some(LoggedKeyDoubt::Unexplained) {
            return;
        }
        self.count += 1;
        if self.first.is_none() {
            let quoted_key = Secret::from_excerpt(record.key.unwrap_or_default());
            self.first =
                Some(DoubtfulLine { source: source.into(), line: record.line, quoted_key });
        }
    }

    /// Returns whether every doubtful line so far fits its partition.
    pub(crate) const fn is_empty(&self) -> bool {
        self.first.is_none()
    }

    /// Notes the flags that confirm the format of a source, if it was guessed.
    pub(crate) fn read_confirming_flags(&mut self, source: &dyn RecordSource) {
        if let Some(flags) = source.info().confirming_flags {
            self.confirming_flags.insert(source.name().into(), flags.into());
        }
    }

    /// Returns the error that names the first unexplained line, if there is one.
    pub(crate) fn to_error(&self) -> Option<Error> {
        let DoubtfulLine { source, line, quoted_key } = self.first.as_ref()?;
        let lines = match self.count {
            1 => "this line, the only one in doubt".into(),
            count => format!("all such lines ({count} are in doubt)"),
        };
        let describe = |key: &str, flags: &str| {
            format!(
                "{key} does not fit its partition, and may include a message. If it does, remove \
                 {lines}. If this key is correct, add: {flags}"
            )
        };

        // A guessed line format contains words of the input, so `--redact` must hide the flags.
        let placeholder = "--line-format FORMAT";
        let flags = self.confirming_flags.get(source).map_or(placeholder, String::as_str);
        let error = Error::new(describe("the key", placeholder))
            .with_unredacted_text(describe(&format!("the key {}", quoted_key.expose()), flags));
        Some(Error::at_line(source, *line, error))
    }
}
