use copartition::{PartitionCount, Partitioner};

/// The texts that programs write in place of a null key.
pub(crate) const NULL_LIKE_TEXTS: [&str; 5] = ["null", "NULL", "None", "nil", "undefined"];

/// Returns what is suspicious about a key's bytes, one sentence each.
///
/// ```
/// use copartition_analysis::key_notes;
///
/// assert_eq!(key_notes(b"None"), [
///     "the key is the text None, not a null key: to send no key, give the client its own null"
/// ]);
/// assert!(key_notes(b"user-3").is_empty());
/// ```
pub fn key_notes(key: &[u8]) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(text) = NULL_LIKE_TEXTS.iter().find(|text| text.as_bytes() == key) {
        notes.push(format!(
            "the key is the text {text}, not a null key: to send no key, give the client its own \
             null"
        ));
    }
    let mut note = |is_so: bool, text: &str| notes.extend(is_so.then(|| text.to_string()));
    note(
        matches!(key, [b'"', .., b'"'] | [b'\'', .., b'\'']),
        "the quotes are part of the key: without them it is another key",
    );
    note(key.contains(&0), "probably binary: a number, a schema id or a windowed key");
    note(std::str::from_utf8(key).is_err(), "not UTF-8: binary, or text in another encoding");
    notes
}

/// Warns of a key that the client cannot deliver, although its rule gives a partition.
///
/// Old Beats negates a negative hash, which leaves the smallest number negative.
pub fn delivery_note(by: &Partitioner, key: &[u8], n: PartitionCount) -> Option<&'static str> {
    let is_stuck = by.name().starts_with("beats@7.12.0")
        && by.hash(key).is_ok_and(|hash| hash.cast_signed() == i32::MIN)
        && !n.get().is_power_of_two();
    is_stuck.then_some(
        "Beats up to 7.12.0 computes a negative partition for this key, and never delivers it: \
         update to 7.12.1 or later, which moves other keys",
    )
}
