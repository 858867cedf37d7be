//! Recognises the rows of a table that are no records.

use copartition_analysis::Error;

use super::field_names;
use super::parser::inconsistent_records_message;
use super::row::{Cell, FIXED_SLOT_COUNT, KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT};

/// Each wanted slot, and its column.
pub(super) type SlotColumns = Vec<(usize, usize)>;

/// Whether a field is the label of a row of sums.
#[inline]
pub(super) fn is_total_label(field: &[u8]) -> bool {
    const LABELS: [&[u8]; 7] =
        [b"total", b"totals", b"subtotal", b"grand total", b"sum", b"summe", b"gesamt"];
    let label = field.strip_suffix(b":").unwrap_or(field);
    // Most keys end in a digit or start with another letter.
    matches!(label, [b't' | b'T' | b's' | b'S' | b'g' | b'G', .., b'A'..=b'z'])
        && LABELS.iter().any(|total| label.eq_ignore_ascii_case(total))
}

/// Whether a field may hold a sum. A formula that was never computed is exported as an empty field.
pub(super) fn may_be_sum(field: &[u8]) -> bool {
    matches!(field.trim_ascii(), [] | [b'=' | b'#', ..]) || field.iter().any(u8::is_ascii_digit)
}

/// Whether a line is Excel's `sep=`.
pub(super) fn is_separator_directive(line: &[u8]) -> bool {
    let line = line.strip_prefix(b"\"").unwrap_or(line);
    line.len() <= 8 && line.get(..4).is_some_and(|start| start.eq_ignore_ascii_case(b"sep="))
}

/// Whether a field has a type, a unit or a line, as the second row of a header does.
pub(super) fn is_column_description(field: &[u8]) -> bool {
    const WORDS: &str = "bigint binary blob bool boolean bytes date datetime double f32 f64 float \
                         float64 i32 i64 int int32 int64 integer long number object str string text \
                         timestamp varchar eur usd kb mb kg km min ms sec";
    let field = String::from_utf8_lossy(field.trim_ascii());
    matches!(field.as_bytes(), [b'(', .., b')'] | [b'[', b'a'..=b'z', .., b']'])
        || field.chars().all(|sign| "-=%$€£¥".contains(sign))
        || WORDS.split(' ').any(|word| field.eq_ignore_ascii_case(word))
}

/// Whether a field is a spreadsheet's error, such as `#N/A`. It starts like a comment, but is in a record.
pub(super) fn is_spreadsheet_error(field: &[u8]) -> bool {
    matches!(field, b"#N/A" | [b'#', b'A'..=b'Z', .., b'!' | b'?'])
}

/// Finds the wanted columns in a later header; `None` if the row is no header.
///
/// A record may have the name of a column as a value. So a header has two known names and no number.
pub(super) fn map_slots_to_new_header(
    row: &[&[u8]],
    header: &[Vec<u8>],
    slots: &SlotColumns,
) -> Result<Option<SlotColumns>, Error> {
    if row.iter().any(|field| matches!(Cell::Text(field).parse_integer(), Ok(Some(_)))) {
        return Ok(None);
    }
    let new: Vec<_> = row.iter().map(|field| name(field)).collect();
    let place = |name: &String| new.iter().position(|it| it == name);
    let same =
        |old: &String| place(&field_names::resolve_explicit(&new, old)).filter(|_| !old.is_empty());
    let usual = |slot| place(&field_names::find_conventional(&new, slot).ok()??);
    let old_names = header.iter().take(MOST_COMPARED).filter_map(|old| same(&name(old)));
    let mut known: Vec<_> =
        old_names.chain([KEY_SLOT, PARTITION_SLOT].into_iter().filter_map(usual)).collect();
    known.sort_unstable();
    known.dedup();
    if known.len() < header.len().min(2) {
        return Ok(None);
    }
    let mut found = SlotColumns::new();
    for &(slot, column) in slots {
        let old = name(header.get(column).map_or(&[], Vec::as_slice));
        match same(&old)
            .or_else(|| usual(slot).filter(|_| field_names::is_conventional(&old, slot)))
        {
            Some(column) => found.push((slot, column)),
            None if slot == TOPIC_SLOT => {}
            None => {
                let wanted = inconsistent_records_message(&format!("a column {old}"));
                return Err(Error::invalid_value(
                    wanted,
                    format_args!("the header {}", new.join(", ")),
                ));
            }
        }
    }
    if usual(PARTITION_SLOT).is_some() && found.iter().all(|(slot, _)| *slot != TOPIC_SLOT) {
        // The parts of a key stay at the end.
        let at = found.partition_point(|(slot, _)| *slot < FIXED_SLOT_COUNT);
        usual(TOPIC_SLOT).inspect(|column| found.insert(at, (TOPIC_SLOT, *column)));
    }
    Ok(Some(found))
}

/// Each name is compared with all names of the row.
const MOST_COMPARED: usize = 50;

fn name(field: &[u8]) -> String {
    String::from_utf8_lossy(field).trim().into()
}
