//! A list of keys, one per line.

use std::io::Read;

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{
    Batch, LineBlockReader, RecordMetadata, RecordSource, SkippedKind, SourceInfo,
};

use super::field_mapping::format_has_no_fields_error;
use super::input_head::InputHead;
use super::read_options::{KeyField, ReadOptions};
use super::skip_tracker::SkipTracker;
use super::text_bytes::{BYTE_ORDER_MARK, strip_carriage_return};

/// The first byte of a byte order mark.
const MARK_START: u8 = 0xef;

/// Reads lines as keys. Where it can, a batch takes the lines as they were read, without a copy.
pub(super) struct KeyLineSource {
    name: String,
    blocks: LineBlockReader,
    fields: ReadOptions,
    /// The lines, if each is converted to a key.
    texts: Batch,
    line: u64,
    /// What is suspicious about the first lines.
    doubts: Vec<String>,
    ledger: SkipTracker,
    padded_keys: u64,
    last_blank_lines: u64,
}

impl KeyLineSource {
    pub(super) fn new(
        start: InputHead,
        fields: &ReadOptions,
        doubt: Option<String>,
    ) -> Result<Self, Error> {
        let name = start.name.clone();
        let mut named =
            fields.key_field.iter().flat_map(KeyField::names).chain(fields.explicit_fields());
        match named.next() {
            Some(field) => {
                return Err(format_has_no_fields_error(
                    &name,
                    &format!("a field {field}"),
                    "lines",
                ));
            }
            None if fields.reads_all_fields() => {
                return Err(format_has_no_fields_error(&name, "fields", "lines"));
            }
            None if fields.group_by.is_some() => {
                let why = "one key per line has nothing for --by; name another format with --input";
                return Err(Error::in_source(&name, why));
            }
            None => {}
        }
        let is_other_text = |line: &[u8]| {
            std::str::from_utf8(line).is_err() && !line.iter().any(u8::is_ascii_control)
        };
        let not_utf8 = start.lines().any(is_other_text) && !fields.exact_bytes;
        let not_utf8 = not_utf8.then(|| {
            "keys that are not UTF-8 were hashed as they are; if they are text, save the file as UTF-8".into()
        });
        let literals = literal_warning(&start, fields);
        let input: Box<dyn Read> = start.into_reader_after(0).0;
        Ok(Self {
            name,
            blocks: LineBlockReader::new(input),
            fields: fields.clone(),
            texts: Batch::new(),
            line: 0,
            doubts: doubt.into_iter().chain(not_utf8).chain(literals).collect(),
            ledger: SkipTracker::new(None),
            padded_keys: 0,
            last_blank_lines: 0,
        })
    }

    fn convert(&mut self, batch: &mut Batch) -> Result<(), Error> {
        let Self { name, fields, texts, ledger, .. } = self;
        batch.clear();
        for record in texts.records() {
            let line = record.key.unwrap_or_default();
            let mut text = if fields.exact_bytes { line } else { strip_carriage_return(line) };
            if let Some(rest) = text.strip_prefix(BYTE_ORDER_MARK).filter(|_| !fields.exact_bytes) {
                ledger.count(SkippedKind::ByteOrderMark, record.line);
                text = rest;
            }
            let is_valid = fields.null_token.as_deref() != Some(text);
            if is_valid {
                let written = fields.key_format.encode(text, batch.key_buffer());
                written.map_err(|why| Error::at_line(name, record.line, why))?;
            }
            batch.push(is_valid, None, 1, record.line, RecordMetadata::default());
        }
        Ok(())
    }
}

/// Warns if all first lines look like values that a program printed, with more than the key's own text.
fn literal_warning(start: &InputHead, fields: &ReadOptions) -> Option<String> {
    let addition = |line: &[u8]| match line.strip_prefix(b"-").unwrap_or(line) {
        [b'"', .., b'"'] | [b'\'', .., b'\''] => Some("quotes around them"),
        [b'b', b'"', .., b'"'] | [b'b', b'\'', .., b'\''] => Some("b'...' around them"),
        [whole @ .., b'.', b'0'] if whole.iter().all(u8::is_ascii_digit) => Some(".0 at their end"),
        _ => None,
    };
    let is_key = |line: &&[u8]| !line.is_empty() && fields.null_token.as_deref() != Some(line);
    let mut additions = start.lines().map(<[u8]>::trim_ascii).filter(is_key).map(addition);
    let first = additions.next()?.filter(|_| !fields.has_key_format() && !fields.exact_bytes)?;
    additions.all(|it| it == Some(first)).then(|| {
        format!(
            "the lines have {first}, hashed as a part of the key; remove that, or add --key-format utf8 \
             if the keys were sent so"
        )
    })
}

impl RecordSource for KeyLineSource {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        if !batch.read_lines(&mut self.blocks, &self.name, self.line)? {
            return Ok(false);
        }
        self.line += batch.len() as u64;
        let text = batch.lines_text();
        let is_text = !self.fields.exact_bytes;
        let is_plain = !is_text || memchr::memchr3(b'\r', b' ', MARK_START, text).is_none();
        if is_text {
            // The text starts with the line end before its first line.
            let ends = text.iter().rev().take_while(|byte| b"\r\n".contains(byte));
            let blank = (ends.filter(|byte| **byte == b'\n').count() as u64).saturating_sub(1);
            let is_all = blank == batch.len() as u64;
            self.last_blank_lines = blank + if is_all { self.last_blank_lines } else { 0 };
        }
        if !is_plain {
            let lines = batch.records().filter_map(|record| record.key);
            let is_padded =
                |line: &&[u8]| matches!(strip_carriage_return(line), [b' ', ..] | [.., b' ']);
            self.padded_keys += lines.filter(is_padded).count() as u64;
        }
        if self.fields.key_format != KeyFormat::Utf8
            || !is_plain && memchr::memchr2(b'\r', MARK_START, text).is_some()
        {
            std::mem::swap(batch, &mut self.texts);
            self.convert(batch)?;
        } else if let Some(null_token) = &self.fields.null_token {
            batch.nullify_keys_equal_to(null_token);
        }
        Ok(true)
    }

    fn info(&self) -> SourceInfo<'_> {
        let is_null = self.fields.null_token.as_deref() == Some(b"");
        let counted = [
            (
                "keys with a space at their start or end, which is a part of the key",
                self.padded_keys,
            ),
            (
                "blank lines at the end, read as empty keys",
                if is_null { 0 } else { self.last_blank_lines },
            ),
        ];
        let counted = counted.into_iter().filter(|(_, count)| *count > 0);
        let counted = counted.map(|(what, count)| format!("{what}: {count}"));
        let skipped = self.ledger.skipped().to_vec();
        let warnings = self
            .doubts
            .iter()
            .cloned()
            .chain(counted)
            .chain(skipped.iter().map(ToString::to_string));
        let warnings = warnings.map(|warning| format!("{}: {warning}", self.name)).collect();
        SourceInfo { warnings, skipped, ..SourceInfo::default() }
    }
}
