//! [`AnalysisResult`], the trait that converts the result of any analysis to its output formats: a
//! JSON document, a stream of JSON rows, CSV, or a report for people.

pub(crate) mod as_json;

use serde::Serialize;

use crate::key::key_hex;
use crate::report::{InputContext, Report};
use crate::status::Status;

/// The version of the JSON format of all results. It changes when a field is removed or changes its
/// meaning.
pub const SCHEMA_VERSION: u32 = 1;

/// The result of an analysis. Serializing it gives the JSON document that the CLI and every binding
/// return.
pub trait AnalysisResult: Serialize {
    /// Returns the outcome of the check, which determines the CLI's exit status. A result that
    /// checks nothing has passed.
    fn status(&self) -> Status {
        Status::Passed
    }

    /// Adapts the result's repair steps to its input. Most results have no such steps.
    fn set_context(&mut self, _context: &InputContext) {}

    /// Returns the result as a report for people. `name` is the name of the topic or input. The
    /// report lists at most `max_items` keys and records.
    fn to_report(&self, name: &str, max_items: usize) -> Report;

    /// Writes the result as a sequence of rows, for line-based JSON output: the items of a long
    /// result one by one, and then its totals.
    ///
    /// # Errors
    ///
    /// Returns the first error of `rows`.
    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error>;

    /// Returns the result as a table for CSV output.
    fn to_csv(&self) -> CsvTable<'_>;
}

/// A destination for the rows that [`AnalysisResult::write_rows`] produces.
pub trait RowSink {
    /// The error for a row that cannot be written.
    type Error;

    /// Writes one row of a result. `name` is the kind of row, such as `client`.
    ///
    /// # Errors
    ///
    /// Fails if the destination cannot take the row.
    fn write_row(&mut self, name: &'static str, row: &impl Serialize) -> Result<(), Self::Error>;

    /// Writes a value that is complete by itself: a short result, or a row that repeats the query.
    ///
    /// # Errors
    ///
    /// Fails if the destination cannot take the row.
    fn write_standalone(&mut self, value: &impl Serialize) -> Result<(), Self::Error>;
}

/// One row of a result, merged with the query that produced it, so that each output line can be
/// read without the others.
#[derive(Serialize)]
pub(crate) struct StandaloneRow<'a, Q, P> {
    schema: u32,
    #[serde(flatten)]
    query: &'a Q,
    #[serde(flatten)]
    row: &'a P,
}

impl<'a, Q, P> StandaloneRow<'a, Q, P> {
    pub(crate) const fn new(query: &'a Q, row: &'a P) -> Self {
        Self { schema: SCHEMA_VERSION, query, row }
    }
}

/// A table of text: a header, and rows of the same length.
pub struct CsvTable<'a> {
    /// The names of the columns.
    pub header: Vec<&'static str>,
    /// The rows, which are computed lazily.
    pub rows: Box<dyn Iterator<Item = Vec<String>> + 'a>,
}

impl<'a> CsvTable<'a> {
    pub(crate) fn new(
        header: impl IntoIterator<Item = &'static str>,
        rows: impl Iterator<Item = Vec<String>> + 'a,
    ) -> Self {
        Self { header: header.into_iter().collect(), rows: Box::new(rows) }
    }

    /// Appends the column `name`, such as `topic_hex`, with the bytes of the column without that
    /// suffix (`topic`) in hexadecimal. User-supplied text is escaped when it is printed, so
    /// scripts need this column to get the exact bytes.
    pub(crate) fn with_hex_column(mut self, name: &'static str) -> Self {
        let column =
            self.header.iter().position(|heading| name.strip_suffix("_hex") == Some(heading));
        self.header.push(name);
        let rows = self.rows.map(move |mut row| {
            let text = column.and_then(|column| row.get(column));
            row.push(Self::optional_cell(text.map(|text| key_hex(text.as_bytes()))));
            row
        });
        Self::new(self.header, rows)
    }

    /// Returns the text of a cell, which is empty for `None`.
    pub(crate) fn optional_cell(value: Option<impl ToString>) -> String {
        value.map(|value| value.to_string()).unwrap_or_default()
    }
}
