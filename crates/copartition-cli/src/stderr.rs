//! Notes and errors on stderr.

use std::io::{self, Write};

use copartition_analysis::escape_invisible;

/// An error may repeat a whole line of the input.
const MAX_NOTE_CHARS: usize = 2000;

/// Writes a line on stderr. If that is closed, the line is dropped.
pub(crate) fn print_note(text: &str) {
    let (text, more) = match text.char_indices().nth(MAX_NOTE_CHARS) {
        Some((end, _)) => (text.get(..end).unwrap_or_default(), "…"),
        None => (text, ""),
    };
    let _ = writeln!(io::stderr(), "copartition: {}{more}", escape_invisible(text));
}
