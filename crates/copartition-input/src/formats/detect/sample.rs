//! The first records of an input, as one reading has them.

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

/// The first records of an input.
#[derive(Default)]
pub(super) struct RecordSample {
    records: Vec<Record>,
    /// Whether an error ended it. That is reported when the input is read.
    pub(super) is_malformed: bool,
    /// Whether one of the first values cannot be base64.
    pub(super) has_non_base64_value: bool,
    /// How many records seem to have a null key. Only the first ones are kept.
    nulls: usize,
}

struct Record {
    key: OwnedCell,
    partition: Option<u32>,
    time: OwnedCell,
}

/// The bytes of keys, each with its partition if the reading has one.
pub(super) type SampledKeys = Vec<(Vec<u8>, Option<u32>)>;

/// With fewer records, even one that may be cut is needed as evidence.
const ENOUGH_WHOLE_RECORDS: usize = 10;
const MOST_RECORDS: usize = 5000;
const MOST_NULLS: usize = 1000;

/// A longer key is no evidence, because hashing it with every rule would take too long.
pub(super) const MAX_KEY_BYTES: usize = 4096;

/// The start grows until it has this many records, or this many bytes after the first record.
pub(super) const TARGET_RECORD_COUNT: usize = 100;
pub(super) const TARGET_BYTES: usize = 4 << 20;

/// Reads more of an input of long records, so that their size does not decide how they are read.
///
/// `count` returns how many whole records the start has; `None` if more would not help.
pub(super) fn grow_head(
    start: &mut InputHead,
    mut count: impl FnMut(&InputHead) -> Option<usize>,
) -> Result<(), Error> {
    let mut before_first = 0;
    while let Some(records) = count(start) {
        let length = start.text().len();
        before_first = if records == 0 { length } else { before_first };
        let is_enough = records >= TARGET_RECORD_COUNT || length >= 2 * before_first + TARGET_BYTES;
        if is_enough || !start.may_block() || !start.grow()? {
            break;
        }
    }
    Ok(())
}

/// Returns the lines of the start that may be records. A program may log its records, so log lines count if
/// there is nothing else.
pub(super) fn record_lines(start: &InputHead) -> impl Iterator<Item = &[u8]> + Clone {
    let lines = start.lines().filter(|line| !line.is_empty());
    let is_log = lines.clone().all(is_tool_message);
    lines.filter(move |line| is_log || !is_tool_message(line))
}

impl RecordSample {
    pub(super) fn parse(container: &mut dyn RecordParser, text: &[u8], is_end: bool) -> Self {
        let mut sample = Self::default();
        sample.is_malformed = container.parse_chunk(text, is_end, &mut 0, &mut sample).is_err();
        sample
    }

    /// Reads the start of an input. If that is only a first line, no record goes on after it.
    pub(super) fn from_candidate(reading: &CandidateFormat, start: &InputHead) -> Self {
        let text = start.text().get(reading.preamble_bytes..).unwrap_or_default();
        Self::parse(
            &mut *(reading.make_parser)(),
            text,
            start.is_entire_input || !start.may_block(),
        )
    }

    pub(super) fn len(&self) -> usize {
        self.records.len()
    }

    /// Whether null keys leave too few others to show how keys are written.
    pub(super) fn has_too_few_keys(&self) -> bool {
        let keys = self.len() - self.nulls.min(MOST_NULLS);
        !self.is_malformed && keys < TARGET_RECORD_COUNT.min(self.nulls)
    }

    /// Returns the first text that stands for a null key.
    pub(super) fn first_null_token(&self, layout: &FieldMapping) -> Option<String> {
        let mut texts = self.key_cells().filter_map(Cell::text);
        String::from_utf8(texts.find(|text| layout.is_null(text, || None))?.into()).ok()
    }

    /// Returns the keys that are words such as `None`, each with its partition.
    pub(super) fn null_words(&self, layout: &FieldMapping) -> impl Iterator<Item = (Vec<u8>, u32)> {
        self.records.iter().filter_map(|record| {
            let text = record.key.as_cell().text()?;
            let word = Some(layout.strip_padding(&text)).filter(|it| is_null_word(it))?;
            Some((word.to_vec(), record.partition?))
        })
    }

    pub(super) fn key_cells(&self) -> impl Iterator<Item = Cell<'_>> {
        self.records.iter().map(|record| record.key.as_cell())
    }

    /// Returns the order of day and month, if a date shows it.
    pub(super) fn date_order(&self) -> Option<DateOrder> {
        let times: Vec<_> = self.records.iter().filter_map(|it| it.time.as_cell().text()).collect();
        DateOrder::infer(times.iter().map(|it| &**it))
    }

    /// Returns the keys whose bytes are certain; `None` if the layout cannot read every key.
    pub(super) fn decoded_keys(&self, layout: &FieldMapping) -> Option<SampledKeys> {
        let mut keys = SampledKeys::new();
        for (text, partition) in self.key_texts(layout) {
            let mut key = Vec::new();
            if layout.key_encoding.decode_into(&text, &mut key).ok()? && key.len() <= MAX_KEY_BYTES
            {
                keys.push((key, partition));
            }
        }
        Some(keys)
    }

    /// Returns the texts of the keys that are whole and not null, each with its partition.
    pub(super) fn key_texts(
        &self,
        layout: &FieldMapping,
    ) -> impl Iterator<Item = (Vec<u8>, Option<u32>)> {
        self.records.iter().filter_map(move |record| {
            let cell = record.key.as_cell();
            let text = cell.text().filter(|_| !matches!(cell, Cell::NestedJson(_)))?;
            let text = layout.strip_padding(&text);
            let is_key = !layout.is_null(text, || None) && !layout.is_truncated(text);
            is_key.then(|| (text.to_vec(), record.partition))
        })
    }
}

impl RowSink for RecordSample {
    fn add_row(&mut self, row: &Row<'_>) -> Result<(), Error> {
        // A key that is cut would rule out base64 and hex for all the whole ones.
        if row.unterminated_slot == Some(KEY_SLOT as u8)
            && self.records.len() >= ENOUGH_WHOLE_RECORDS
        {
            return Ok(());
        }
        let number = row.get(PARTITION_SLOT).parse_integer().ok();
        let partition = number.and_then(|number| number.map(u32::try_from).transpose().ok());
        let partition = partition.ok_or("partition must be a number")?;
        let is_null = row.get(KEY_SLOT).text().is_none_or(|text| may_be_null(&text));
        self.nulls += usize::from(is_null);
        if is_null && self.nulls > MOST_NULLS {
            return Ok(());
        }
        if !self.has_non_base64_value && self.records.len() < ENOUGH_WHOLE_RECORDS {
            let value = row.get(VALUE_SLOT).text().unwrap_or_default();
            self.has_non_base64_value = KeyFormat::Base64.encode(&value, &mut Vec::new()).is_err();
        }
        let [key, time] = [KEY_SLOT, TIMESTAMP_SLOT].map(|slot| row.get(slot).to_owned_cell());
        self.records.push(Record { key, partition, time });
        Ok(())
    }

    fn is_full(&self) -> bool {
        self.records.len() >= MOST_RECORDS
    }
}
