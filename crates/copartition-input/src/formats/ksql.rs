//! Recovers the bytes of the keys that ksqlDB's PRINT decoded.
//!
//! ksqlDB prints a key in the first format that could read all keys so far, and names it in a line
//! before. So a text of eight bytes may be printed as a number, and a longer one as a windowed key.
//! (Source: `RecordFormatter.java` of ksqlDB.)

use copartition::key::KeyFormat;

use copartition_analysis::Error;

use super::parser::RowSink;
use super::row::{Cell, KEY_SLOT, Row, TIMESTAMP_SLOT, VALUE_SLOT};

/// The format of the keys that follow, such as `HOPPING(KAFKA_STRING)`; `None` if an option names it.
#[derive(Clone)]
pub(super) struct KsqlKeyDecoder(Option<String>);

impl KsqlKeyDecoder {
    pub(super) fn new(recovers: bool) -> Self {
        Self(recovers.then(|| "KAFKA_STRING".into()))
    }

    /// Returns whether a line names the format of the keys or the values.
    pub(super) fn observe_format_line(&mut self, line: &[u8]) -> bool {
        if let (Some(format), Some(formats)) = (&mut self.0, line.strip_prefix(b"Key format: ")) {
            let first = formats.split(|byte| *byte == b' ').next().unwrap_or_default();
            *format = String::from_utf8_lossy(first).into();
        }
        line.starts_with(b"Key format: ") || line.starts_with(b"Value format: ")
    }

    pub(super) fn add_row(&self, row: Row<'_>, sink: &mut dyn RowSink) -> Result<(), Error> {
        let mut bytes = Vec::new();
        let mut row: Row<'_> = row;
        for slot in [KEY_SLOT, TIMESTAMP_SLOT, VALUE_SLOT] {
            if let Cell::Text(b"<null>") = row.get(slot) {
                row.set(slot, Cell::Null);
            }
        }
        if let Cell::Text(b"N/A") = row.get(TIMESTAMP_SLOT) {
            row.set(TIMESTAMP_SLOT, Cell::Null);
        }
        if let (Some(format), Cell::Text(text)) = (&self.0, row.get(KEY_SLOT)) {
            let key = match recover(format, text, &mut bytes) {
                Some(()) => Cell::Bytes(&bytes),
                None => Cell::SchemaDecoded(text),
            };
            row.set(KEY_SLOT, key);
        }
        sink.add_row(&row)
    }
}

fn recover(format: &str, text: &[u8], key: &mut Vec<u8>) -> Option<()> {
    let Some((window, inner)) = format.split_once('(') else { return plain(format, text, key) };
    let text = text.strip_prefix(b"[")?.strip_suffix(b"]")?;
    let (text, times) = text.split_at(memchr::memrchr(b'@', text)?);
    let (start, end) = std::str::from_utf8(times.get(1..)?).ok()?.split_once('/')?;
    plain(inner.strip_suffix(')')?, text, key)?;
    if window == "SESSION" {
        KeyFormat::Long.encode(end.as_bytes(), key).ok()?;
    }
    KeyFormat::Long.encode(start.as_bytes(), key).ok()
}

fn plain(format: &str, text: &[u8], key: &mut Vec<u8>) -> Option<()> {
    let format = match format {
        "KAFKA_STRING" | "JSON" => KeyFormat::Utf8,
        "KAFKA_INT" => KeyFormat::Int,
        "KAFKA_BIGINT" => KeyFormat::Long,
        "KAFKA_DOUBLE" => KeyFormat::Double,
        _ => return None,
    };
    format.encode(text, key).ok()
}
