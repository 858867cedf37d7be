//! Collects the lines of input files that were not records, so that JSON output can list them.

use copartition_analysis::records::{RecordSource, SkippedLines};
use serde::Serialize;

/// The lines that were skipped in all files of a command. It is the JSON field `skipped`.
#[derive(Default, Serialize)]
pub(crate) struct SkipLog(Vec<SkipEntry>);

/// One group of skipped lines, with the name of their file.
#[derive(Serialize)]
struct SkipEntry {
    input: String,
    #[serde(flatten)]
    skipped: SkippedLines,
}

impl SkipLog {
    /// Adds the lines that `source` has skipped. Call this after the source was read.
    pub(crate) fn add(&mut self, source: &dyn RecordSource) {
        for skipped in source.info().skipped {
            self.0.push(SkipEntry { input: source.name().into(), skipped });
        }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
