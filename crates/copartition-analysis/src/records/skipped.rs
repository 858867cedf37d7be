//! Describes the lines of an input that a reader skipped, such as comments and log messages.
//!
//! Most skipped lines are harmless. Those that may have been records are a gap in the input's
//! [`Coverage`](super::Coverage), which keeps a check from passing.

use std::fmt;

use serde::Serialize;

/// The lines or elements of an input that were skipped for the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SkippedLines {
    /// The reason for skipping them.
    pub kind: SkippedKind,
    /// The number of skipped lines or elements.
    pub count: u64,
    /// The line number of the first of them.
    pub first_line: u64,
}

/// The reason why a line or element of an input was read neither as a record nor as a header.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SkippedKind {
    /// An empty line, or a row of empty fields.
    Blank,
    /// A comment.
    Comment,
    /// A line above the header or the first record.
    Title,
    /// A message or a log line of the program that wrote the input.
    Message,
    /// A line after a record, in a format that does not show where a value ends.
    Continuation,
    /// A table's row of totals.
    Total,
    /// An element of a JSON document that is not in an array of records.
    Element,
    /// A byte order mark at the start of a later line, as in concatenated files.
    ByteOrderMark,
    /// The control record that marks the end of a transaction.
    TransactionMarker,
    /// A record whose original key bytes cannot be recovered from the input, because the dump tool
    /// altered them, such as by replacing invalid UTF-8.
    LostKey,
    /// An unterminated last line, whose key or partition may be truncated. "Cut" means that the
    /// input may have been cut off, as when the line `user-1,1` was meant to be `user-1,12`.
    CutLine,
    /// Any other line, such as an index entry that kafka-dump-log printed.
    Unknown,
    /// A line that is positioned like a title or a row of totals, but is also a valid record.
    PossibleRecord,
    /// A printed table's marker for the rows that it omits.
    OmittedRows,
    /// A line with a fragment of a binary key whose bytes include a line ending or a separator.
    /// "Cut" means that the key was split in two, and not that the input is truncated. For example,
    /// the `long` 10 ends with the byte of a line feed, so a dump prints its record on two lines.
    CutKey,
}

impl SkippedLines {
    /// Returns a warning if these lines may have held records, so that a result may not apply to
    /// the entire input. Lost keys get no warning here, because [`LostKeys`](super::LostKeys)
    /// reports them in more detail.
    pub fn data_loss_warning(&self) -> Option<String> {
        let explanation = match self.kind {
            SkippedKind::CutLine => {
                "does not end with a newline and may be truncated, so it was not read. If it is \
                 complete, add a newline"
            }
            SkippedKind::PossibleRecord => {
                "may be a record, a title or a total, so it was not read. If it is a record, move \
                 it right below the header; if not, remove it"
            }
            SkippedKind::OmittedRows => {
                "shows that the printed table leaves out rows. Export it as CSV to read them all"
            }
            SkippedKind::CutKey => {
                "was not read, because a line-based dump truncates binary keys. For an exact dump: \
                 kcat -C -J -e -b BROKERS -t TOPIC"
            }
            _ => return None,
        };
        Some(format!("line {} {explanation}", self.first_line))
    }
}

impl fmt::Display for SkippedLines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let description = match self.kind {
            SkippedKind::Blank => "empty lines",
            SkippedKind::Comment => "comments",
            SkippedKind::Title => "lines above the records",
            SkippedKind::Message => "messages and log lines",
            SkippedKind::Continuation => "lines that seem to continue a value",
            SkippedKind::Total => "rows of totals",
            SkippedKind::Element => "JSON elements that are not records",
            SkippedKind::ByteOrderMark => "byte order marks inside the file",
            SkippedKind::TransactionMarker => "transaction markers",
            SkippedKind::LostKey => "records whose key is lost",
            SkippedKind::CutLine => "a last line that may be truncated",
            SkippedKind::CutKey => "lines with part of a binary key",
            SkippedKind::Unknown => "lines that were not understood",
            SkippedKind::PossibleRecord => "titles or totals that may be records",
            SkippedKind::OmittedRows => "marks where the printed table leaves out rows",
        };
        match self.count {
            1 => write!(f, "skipped {description} (line {})", self.first_line),
            count => {
                write!(
                    f,
                    "skipped {description} ({count} in total, the first in line {})",
                    self.first_line
                )
            }
        }
    }
}
