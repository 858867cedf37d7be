//! A cell of CSV output that neither a spreadsheet nor a terminal executes.

use std::borrow::Cow;

use copartition_analysis::escape_invisible;

/// Returns the text with hidden characters escaped, and with `'` before a formula.
pub(crate) fn escape_cell(text: &str) -> Cow<'_, str> {
    let text = escape_invisible(text);
    // Where the decimal mark is a comma, a spreadsheet starts a new cell at each semicolon.
    if is_negative_number(&text) || !text.split(';').any(is_formula) {
        return text;
    }
    let guard = |part: &str| format!("{}{part}", if is_formula(part) { "'" } else { "" });
    text.split(';').map(guard).collect::<Vec<_>>().join(";").into()
}

fn is_formula(text: &str) -> bool {
    text.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

fn is_negative_number(text: &str) -> bool {
    matches!(text.as_bytes(), [b'-', b'0'..=b'9', ..]) && text.parse::<f64>().is_ok()
}
