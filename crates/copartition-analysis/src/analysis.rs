//! A question about records, while it reads them.

use crate::answer::AnalysisResult;
use crate::error::Error;
use crate::records::RecordSource;

/// Reads records, and then answers a question about them. The question's options start it, such as
/// [`VerifyOptions::start`](crate::VerifyOptions::start).
pub trait Analysis {
    /// The question's answer.
    type Output: AnalysisResult;

    /// Reads a source to its end. Several sources are read as one topic.
    ///
    /// # Errors
    ///
    /// What the source finds malformed, and a record that does not fit the question, such as one
    /// whose partition is not below the count. The error has the record's place.
    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error>;

    /// Returns the answer about all records that were added.
    ///
    /// # Errors
    ///
    /// An option that does not fit the records, such as a field that no event has.
    fn finish(self) -> Result<Self::Output, Error>;
}
