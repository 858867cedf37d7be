//! Prints notes and errors on stderr, where they do not mix with the results on stdout.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::sync::Mutex;

use copartition_analysis::escape_invisible;

/// The number of characters after which a note is truncated. An error may quote a whole line of the
/// input, which can be very long.
const MAX_NOTE_CHARS: usize = 2000;

/// Prints `copartition: TEXT` on stderr, with invisible characters escaped. If stderr is closed,
/// the line is dropped.
pub(crate) fn print_note(text: &str) {
    let (text, ellipsis) = match text.char_indices().nth(MAX_NOTE_CHARS) {
        Some((end, _)) => (&text[..end], "…"),
        None => (text, ""),
    };
    let _ = writeln!(io::stderr(), "copartition: {}{ellipsis}", escape_invisible(text));
}

/// Prints a note like [`print_note`], unless this function has already printed the same text.
pub(crate) fn print_note_once(text: &str) {
    static PRINTED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    if PRINTED.lock().is_ok_and(|mut printed| printed.insert(text.into())) {
        print_note(text);
    }
}
