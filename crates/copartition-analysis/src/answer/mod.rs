//! What every answer about a topic can do.

pub(crate) mod as_json;

use serde::Serialize;

use crate::key::key_hex;
use crate::report::Report;
use crate::status::Status;

/// The version of every document's shape. It changes when a member is removed or changes its
/// meaning.
pub const SCHEMA_VERSION: u32 = 1;

/// An answer to a question: serialized, it is the JSON document that every host returns.
pub trait AnalysisResult: Serialize {
    /// Returns how the check ended, which is the command's exit status. An answer that checks nothing
    /// has passed.
    fn status(&self) -> Status {
        Status::Passed
    }

    /// Returns the answer as a report for people. `name` is the topic or the input; at most `most`
    /// keys and records are listed.
    fn to_report(&self, name: &str, most: usize) -> Report;

    /// Gives the parts of a long answer one by one, then its totals.
    ///
    /// # Errors
    ///
    /// What `rows` returns.
    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error>;

    /// Returns the answer as a table for programs.
    fn to_csv(&self) -> CsvTable<'_>;
}

/// Takes the parts of an answer.
pub trait RowSink {
    /// Why a part cannot be taken.
    type Error;

    /// Takes one part; `name` says what it is.
    ///
    /// # Errors
    ///
    /// What the implementation returns.
    fn write_row(&mut self, name: &'static str, part: &impl Serialize) -> Result<(), Self::Error>;

    /// Takes a short answer, or a part that repeats the whole question.
    ///
    /// # Errors
    ///
    /// What the implementation returns.
    fn write_standalone(&mut self, answer: &impl Serialize) -> Result<(), Self::Error>;
}

/// A part of an answer, with the question, so that each line can be read without the others.
#[derive(Serialize)]
pub(crate) struct StandaloneRow<'a, Q, P> {
    schema: u32,
    #[serde(flatten)]
    asked: &'a Q,
    #[serde(flatten)]
    part: &'a P,
}

impl<'a, Q, P> StandaloneRow<'a, Q, P> {
    pub(crate) const fn new(asked: &'a Q, part: &'a P) -> Self {
        Self { schema: SCHEMA_VERSION, asked, part }
    }
}

/// A table of text: a header, and rows of the same length.
pub struct CsvTable<'a> {
    /// The names of the columns.
    pub header: Vec<&'static str>,
    /// The rows, made while they are read.
    pub rows: Box<dyn Iterator<Item = Vec<String>> + 'a>,
}

impl<'a> CsvTable<'a> {
    pub(crate) fn new(
        header: impl IntoIterator<Item = &'static str>,
        rows: impl Iterator<Item = Vec<String>> + 'a,
    ) -> Self {
        Self { header: header.into_iter().collect(), rows: Box::new(rows) }
    }

    /// Adds last columns, so that the others keep their places.
    pub(crate) fn with_columns<const N: usize>(
        mut self,
        names: [&'static str; N],
        cells: impl Iterator<Item = [String; N]> + 'a,
    ) -> Self {
        self.header.extend(names);
        let rows = self.rows.zip(cells).map(|(row, cells)| [row, cells.into()].concat());
        Self::new(self.header, rows)
    }

    /// Appends the column `NAME_hex`, with the bytes of the column `NAME`. A user's text needs it,
    /// since it is escaped when it is printed.
    pub(crate) fn with_hex_column(mut self, name: &'static str) -> Self {
        let column = self.header.iter().position(|it| name.strip_suffix("_hex") == Some(it));
        self.header.push(name);
        let rows = self.rows.map(move |mut row| {
            let text = column.and_then(|column| row.get(column));
            row.push(Self::optional_cell(text.map(|text| key_hex(text.as_bytes()))));
            row
        });
        Self::new(self.header, rows)
    }

    /// A cell; empty for what is not known.
    pub(crate) fn optional_cell(value: Option<impl ToString>) -> String {
        value.map(|value| value.to_string()).unwrap_or_default()
    }
}
