use std::fmt;

use serde::Serialize;

/// The lines or elements of an input that were skipped for the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SkippedLines {
    /// What they are.
    pub kind: SkippedKind,
    /// How many they are.
    pub count: u64,
    /// The line of the first one.
    pub first_line: u64,
}

/// Why a part of an input is neither a record nor a header.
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
    /// A table's row of sums.
    Total,
    /// An element of a JSON document that is not in an array of records.
    Element,
    /// A byte order mark at the start of a later line, as in files that were joined.
    ByteOrderMark,
    /// The broker's mark for the end of a transaction.
    TransactionMarker,
    /// A record whose key the input does not have.
    LostKey,
    /// A last line without a line end, whose key or partition may be incomplete.
    CutLine,
    /// Any other line, such as one of an index that kafka-dump-log printed.
    Unknown,
    /// A line in the place of a title or of a row of sums that is a valid record too.
    PossibleRecord,
    /// A printed table's mark for the rows that it leaves out.
    OmittedRows,
    /// A line with a part of a binary key, which has a line end or a separator among its bytes.
    CutKey,
}

impl SkippedLines {
    /// Returns why an answer about the other records may not hold for the whole input. Lost keys
    /// are left to [`LostKeys`](super::LostKeys), which knows more about them.
    pub fn data_loss_warning(&self) -> Option<String> {
        let why = match self.kind {
            SkippedKind::CutLine => {
                "has no line end and may be cut, so it was not read. If it is whole, add a line end"
            }
            SkippedKind::PossibleRecord => {
                "may be a record, a title or a total, so it was not read. If it is a record, move it \
                 right below the header; if not, remove it"
            }
            SkippedKind::OmittedRows => {
                "shows that the printed table leaves out rows. Export it as CSV to read them all"
            }
            SkippedKind::CutKey => {
                "was not read, because a line-based dump cuts binary keys. For an exact dump: \
                 kcat -C -J -e -b BROKERS -t TOPIC"
            }
            _ => return None,
        };
        Some(format!("line {} {why}", self.first_line))
    }
}

impl fmt::Display for SkippedLines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let what = match self.kind {
            SkippedKind::Blank => "empty lines",
            SkippedKind::Comment => "comments",
            SkippedKind::Title => "lines above the records",
            SkippedKind::Message => "messages and log lines",
            SkippedKind::Continuation => "lines that seem to continue a value",
            SkippedKind::Total => "rows of totals",
            SkippedKind::Element => "JSON elements that are no records",
            SkippedKind::ByteOrderMark => "byte order marks inside the file",
            SkippedKind::TransactionMarker => "transaction markers",
            SkippedKind::LostKey => "records whose key is lost",
            SkippedKind::CutLine => "a last line that may be cut",
            SkippedKind::CutKey => "lines with a part of a binary key",
            SkippedKind::Unknown => "other lines without records",
            SkippedKind::PossibleRecord => "titles or totals that may be records",
            SkippedKind::OmittedRows => "marks where the printed table leaves out rows",
        };
        match self.count {
            1 => write!(f, "skipped {what}: 1, in line {}", self.first_line),
            count => write!(f, "skipped {what}: {count}, the first in line {}", self.first_line),
        }
    }
}
