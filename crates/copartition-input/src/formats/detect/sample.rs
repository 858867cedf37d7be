//! Parses the input's head with one candidate format, and keeps what detection needs of each
//! record.
//!
//! A [`RecordSample`] holds keys as they are written in the input, so that the same sample can be
//! decoded with several key encodings.
//!
//! The *head* is the input's first bytes, which are kept in memory. Its `may_block` is false for an
//! *interactive* input, whose writer may be waiting for each line's result.

use copartition::key::KeyFormat;
use copartition_analysis::Error;

use super::candidate_format::CandidateFormat;
use crate::formats::dump_tools::is_tool_message;
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_head::InputHead;
use crate::formats::null_words::{is_null_word, may_be_null};
use crate::formats::parser::{RecordParser, RowSink};
use crate::formats::row::{
    Cell, KEY_SLOT, OwnedCell, PARTITION_SLOT, Row, TIMESTAMP_SLOT, VALUE_SLOT,
};
use crate::formats::timestamp::DateOrder;

/// The first records of an input, as one candidate format parses them.
#[derive(Default)]
pub(super) struct RecordSample {
    records: Vec<SampledRecord>,
    /// Whether a parse error ended the sample. Reading the input reports that error later.
    pub(super) is_malformed: bool,
    /// Whether any of the first [`CHECKED_VALUE_COUNT`] values is not valid base64.
    pub(super) has_non_base64_value: bool,
    /// The number of records whose key may be null, including those that were not kept.
    null_count: usize,
}

struct SampledRecord {
    key: OwnedCell,
    partition: Option<u32>,
    timestamp: OwnedCell,
}

/// The bytes of each sampled key, with its partition if the input has one.
pub(super) type SampledKeys = Vec<(Vec<u8>, Option<u32>)>;

/// Minimum number of records that a sample must have before a possibly truncated key is dropped.
/// With fewer, even that key is needed as evidence.
const MIN_COMPLETE_RECORDS: usize = 10;

/// Number of records whose values are checked for being base64.
const CHECKED_VALUE_COUNT: usize = 10;

/// Maximum number of records in a sample.
const MAX_RECORDS: usize = 5000;

/// Maximum number of records with a null key in a sample, which leaves room for other keys.
const MAX_NULL_KEYS: usize = 1000;

/// Maximum length of a key that is used as evidence. Hashing longer keys with every partitioner
/// would take too long.
pub(super) const MAX_KEY_BYTES: usize = 4096;

/// The number of records that the head should contain.
pub(super) const TARGET_RECORD_COUNT: usize = 100;

/// The size at which the head stops growing, even if it has fewer than [`TARGET_RECORD_COUNT`]
/// records. [`grow_head`] adds an allowance for a long first record.
pub(super) const TARGET_BYTES: usize = 4 << 20;

/// Grows the head until it has enough records, so that their size does not affect detection.
///
/// `count_records` returns the number of complete records in the head, or `None` if more input
/// would not help.
pub(super) fn grow_head(
    head: &mut InputHead,
    mut count_records: impl FnMut(&InputHead) -> Option<usize>,
) -> Result<(), Error> {
    // The largest size at which the head had no complete record yet.
    let mut bytes_without_record = 0;
    while let Some(record_count) = count_records(head) {
        let length = head.text().len();
        if record_count == 0 {
            bytes_without_record = length;
        }
        let is_enough = record_count >= TARGET_RECORD_COUNT
            || length >= 2 * bytes_without_record + TARGET_BYTES;
        if is_enough || !head.may_block() || !head.grow()? {
            break;
        }
    }
    Ok(())
}

/// Returns the non-empty lines of the head, without tool messages (log lines of the dump tool).
///
/// If every line looks like a tool message, all are returned, since a program may log its records.
pub(super) fn record_lines(head: &InputHead) -> impl Iterator<Item = &[u8]> + Clone {
    let lines = head.lines().filter(|line| !line.is_empty());
    let is_log = lines.clone().all(is_tool_message);
    lines.filter(move |line| is_log || !is_tool_message(line))
}

impl RecordSample {
    /// Parses `text` until the sample is full or an error occurs. `is_end` is whether the input
    /// ends with `text`.
    pub(super) fn parse(parser: &mut dyn RecordParser, text: &[u8], is_end: bool) -> Self {
        let mut sample = Self::default();
        // `&mut 0` is the line counter, which is not needed here.
        sample.is_malformed = parser.parse_chunk(text, is_end, &mut 0, &mut sample).is_err();
        sample
    }

    /// Parses the head with a candidate's parser. The head of an interactive input is treated as
    /// complete, because more lines may never come.
    pub(super) fn from_candidate(candidate: &CandidateFormat, head: &InputHead) -> Self {
        let text = head.text_after(candidate.preamble_bytes);
        Self::parse(
            &mut *(candidate.make_parser)(),
            text,
            head.is_entire_input || !head.may_block(),
        )
    }

    /// Returns the number of sampled records.
    pub(super) fn len(&self) -> usize {
        self.records.len()
    }

    /// Returns whether null keys leave too few other keys to show how keys are encoded: fewer than
    /// there are null keys, and fewer than [`TARGET_RECORD_COUNT`].
    pub(super) fn has_too_few_keys(&self) -> bool {
        let key_count = self.len() - self.null_count.min(MAX_NULL_KEYS);
        !self.is_malformed && key_count < TARGET_RECORD_COUNT.min(self.null_count)
    }

    /// Returns the first key text that `mapping` treats as a null key, such as `NULL`.
    pub(super) fn first_null_token(&self, mapping: &FieldMapping) -> Option<String> {
        let mut texts = self.key_cells().filter_map(Cell::text);
        String::from_utf8(texts.find(|text| mapping.is_null(text, || None))?.into()).ok()
    }

    /// Returns each key that is a word for null, such as `None`, with its partition.
    pub(super) fn null_words(
        &self,
        mapping: &FieldMapping,
    ) -> impl Iterator<Item = (Vec<u8>, u32)> {
        self.records.iter().filter_map(|record| {
            let text = record.key.as_cell().text()?;
            let word = mapping.strip_padding(&text);
            if !is_null_word(word) {
                return None;
            }
            Some((word.to_vec(), record.partition?))
        })
    }

    /// Returns each record's key cell, as the parser produced it.
    pub(super) fn key_cells(&self) -> impl Iterator<Item = Cell<'_>> {
        self.records.iter().map(|record| record.key.as_cell())
    }

    /// Returns the order of day and month, if any sampled date reveals it.
    pub(super) fn date_order(&self) -> Option<DateOrder> {
        let times: Vec<_> =
            self.records.iter().filter_map(|record| record.timestamp.as_cell().text()).collect();
        DateOrder::infer(times.iter().map(|text| &**text))
    }

    /// Returns the decoded keys, without those that are lost (their original bytes cannot be
    /// recovered) or longer than [`MAX_KEY_BYTES`]. Returns `None` if any key is invalid in the key
    /// encoding of `mapping`.
    pub(super) fn decoded_keys(&self, mapping: &FieldMapping) -> Option<SampledKeys> {
        let mut keys = SampledKeys::new();
        for (text, partition) in self.key_texts(mapping) {
            let mut key = Vec::new();
            let is_recovered = mapping.key_encoding.decode_into(&text, &mut key).ok()?;
            if is_recovered && key.len() <= MAX_KEY_BYTES {
                keys.push((key, partition));
            }
        }
        Some(keys)
    }

    /// Returns the text and the partition of each key that is not null, truncated or nested JSON.
    pub(super) fn key_texts(
        &self,
        mapping: &FieldMapping,
    ) -> impl Iterator<Item = (Vec<u8>, Option<u32>)> {
        self.records.iter().filter_map(move |record| {
            let cell = record.key.as_cell();
            if matches!(cell, Cell::NestedJson(_)) {
                return None;
            }
            let text = cell.text()?;
            let text = mapping.strip_padding(&text);
            // `|| None` withholds the record's partition, so only the text decides what is null.
            let is_key = !mapping.is_null(text, || None) && !mapping.is_truncated(text);
            is_key.then(|| (text.to_vec(), record.partition))
        })
    }
}

impl RowSink for RecordSample {
    fn add_row(&mut self, row: &Row<'_>) -> Result<(), Error> {
        // One truncated key would rule out base64 and hex for all the complete keys.
        if row.unterminated_slot == Some(KEY_SLOT as u8)
            && self.records.len() >= MIN_COMPLETE_RECORDS
        {
            return Ok(());
        }

        // A missing partition is allowed, but an invalid one ends the sample.
        let number = row.get(PARTITION_SLOT).parse_integer().ok();
        let partition = number.and_then(|number| number.map(u32::try_from).transpose().ok());
        let partition = partition.ok_or("partition must be a number")?;

        let is_null = row.get(KEY_SLOT).text().is_none_or(|text| may_be_null(&text));
        self.null_count += usize::from(is_null);
        if is_null && self.null_count > MAX_NULL_KEYS {
            return Ok(());
        }

        if !self.has_non_base64_value && self.records.len() < CHECKED_VALUE_COUNT {
            let value = row.get(VALUE_SLOT).text().unwrap_or_default();
            self.has_non_base64_value = KeyFormat::Base64.encode(&value, &mut Vec::new()).is_err();
        }
        let [key, timestamp] = [KEY_SLOT, TIMESTAMP_SLOT].map(|slot| row.get(slot).to_owned_cell());
        self.records.push(SampledRecord { key, partition, timestamp });
        Ok(())
    }

    fn is_full(&self) -> bool {
        self.records.len() >= MAX_RECORDS
    }
}
