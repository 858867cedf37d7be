//! The result of a detection.

use crate::formats::container::Container;
use crate::formats::format::InputFormat;
use crate::formats::layout::Layout;

/// A container of records, and its fields.
pub(in crate::formats) struct Found {
    pub(in crate::formats) format: InputFormat,
    /// What it is, in the note.
    pub(super) what: String,
    /// Whether the options or the file's name say as much as that.
    pub(super) is_known: bool,
    /// The bytes before the first record.
    pub(in crate::formats) skipped: usize,
    pub(in crate::formats) layout: Layout,
    /// Makes the container, once for the sample and once for all records.
    pub(in crate::formats) container: Box<dyn Fn() -> Box<dyn Container>>,
}
