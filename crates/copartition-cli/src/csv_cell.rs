//! Escapes the cells of CSV output, so that a key cannot inject a formula into a spreadsheet or a
//! control sequence into a terminal.

use std::borrow::Cow;

use copartition_analysis::escape_invisible;

/// Escapes invisible characters, and puts `'` before text that a spreadsheet would run as a
/// formula. For example, `=1+1` becomes `'=1+1`, while the number `-42` stays unchanged.
///
/// In locales with a decimal comma, a spreadsheet starts a new cell at each semicolon. So every
/// segment between semicolons is checked, and `a;=1` becomes `a;'=1`.
pub(crate) fn escape_cell(text: &str) -> Cow<'_, str> {
    let text = escape_invisible(text);
    if is_negative_number(&text) || !text.split(';').any(is_formula) {
        return text;
    }
    let escape = |segment: &str| {
        if is_formula(segment) { format!("'{segment}") } else { segment.to_owned() }
    };
    text.split(';').map(escape).collect::<Vec<_>>().join(";").into()
}

/// Returns whether the text starts with a formula character, in its ASCII or full-width form.
fn is_formula(text: &str) -> bool {
    text.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

fn is_negative_number(text: &str) -> bool {
    matches!(text.as_bytes(), [b'-', b'0'..=b'9', ..]) && text.parse::<f64>().is_ok()
}
