use serde::Serialize;

use copartition_analysis::records::{RecordSource, SkippedLines};

/// What was skipped in the files of a command.
#[derive(Default, Serialize)]
pub(crate) struct SkipLog(Vec<SkippedIn>);

#[derive(Serialize)]
struct SkippedIn {
    input: String,
    #[serde(flatten)]
    skipped: SkippedLines,
}

impl SkipLog {
    /// Adds what a source has skipped, after it was read.
    pub(crate) fn add(&mut self, source: &dyn RecordSource) {
        let named = |skipped| SkippedIn { input: source.name().into(), skipped };
        self.0.extend(source.info().skipped.into_iter().map(named));
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
