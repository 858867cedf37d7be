//! The trait of the analyses that read records, such as those behind `identify` and `verify`.

use crate::answer::AnalysisResult;
use crate::error::Error;
use crate::records::RecordSource;

/// An analysis in progress, which reads records and then produces a result. Create one with the
/// `start` method of an options type, such as
/// [`VerifyOptions::start`](crate::VerifyOptions::start).
pub trait Analysis {
    /// The result of the analysis.
    type Output: AnalysisResult;

    /// Reads a source to its end. Several sources are read as one topic.
    ///
    /// # Errors
    ///
    /// Fails if the source has malformed input, or if a record is invalid for this analysis, such
    /// as one whose partition is not below the partition count. The error includes the record's
    /// location.
    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error>;

    /// Returns the result for all records that were read.
    ///
    /// # Errors
    ///
    /// Fails if an option does not fit the records, such as a field that no event has, or if the
    /// result depends on keys of a log that may include a message.
    fn finish(self) -> Result<Self::Output, Error>;
}
