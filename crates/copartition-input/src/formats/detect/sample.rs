//! The first records of an input, as one reading has them.

use copartition::key::KeyFormat;
use copartition_analysis::Error;

use super::reading::Reading;
use crate::formats::cell::{Cell, KEY, OwnedCell, PARTITION, Row, TIME, VALUE};
use crate::formats::container::{Container, Sink};
use crate::formats::encoding::Start;
use crate::formats::layout::Layout;
use crate::formats::null_words::{is_null_word, may_be_null};
use crate::formats::time::DateOrder;
use crate::formats::tools::is_notice;

/// The first records of an input.
#[derive(Default)]
pub(super) struct Sample {
    records: Vec<Record>,
    /// Whether an error ended it. That is reported when the input is read.
    pub(super) is_malformed: bool,
    /// Whether one of the first values cannot be base64.
    pub(super) has_plain_value: bool,
    /// How many records seem to have a null key. Only the first ones are kept.
    nulls: usize,
}

struct Record {
    key: OwnedCell,
    partition: Option<u32>,
    time: OwnedCell,
}

/// The bytes of keys, each with its partition if the reading has one.
pub(super) type Keys = Vec<(Vec<u8>, Option<u32>)>;

/// With fewer records, even one that may be cut is needed as evidence.
const ENOUGH_WHOLE_RECORDS: usize = 10;
const MOST_RECORDS: usize = 5000;
const MOST_NULLS: usize = 1000;

/// A longer key is no evidence, because hashing it with every rule would take too long.
pub(super) const LONGEST_KEY: usize = 4096;

/// The start grows until it has this many records, or this many bytes after the first record.
pub(super) const ENOUGH_RECORDS: usize = 100;
pub(super) const ENOUGH_BYTES: usize = 4 << 20;

/// Reads more of an input of long records, so that their size does not decide how they are read.
///
/// `count` returns how many whole records the start has; `None` if more would not help.
pub(super) fn grow(
    start: &mut Start,
    mut count: impl FnMut(&Start) -> Option<usize>,
) -> Result<(), Error> {
    let mut before_first = 0;
    while let Some(records) = count(start) {
        let length = start.text().len();
        before_first = if records == 0 { length } else { before_first };
        let is_enough = records >= ENOUGH_RECORDS || length >= 2 * before_first + ENOUGH_BYTES;
        if is_enough || !start.may_wait() || !start.grow()? {
            break;
        }
    }
    Ok(())
}

/// Returns the lines of the start that may be records. A program may log its records, so log lines count if
/// there is nothing else.
pub(super) fn record_lines(start: &Start) -> impl Iterator<Item = &[u8]> + Clone {
    let lines = start.lines().filter(|line| !line.is_empty());
    let is_log = lines.clone().all(is_notice);
    lines.filter(move |line| is_log || !is_notice(line))
}

impl Sample {
    pub(super) fn new(container: &mut dyn Container, text: &[u8], is_end: bool) -> Self {
        let mut sample = Self::default();
        sample.is_malformed = container.read(text, is_end, &mut 0, &mut sample).is_err();
        sample
    }

    /// Reads the start of an input. If that is only a first line, no record goes on after it.
    pub(super) fn of(reading: &Reading, start: &Start) -> Self {
        let text = start.text().get(reading.skipped..).unwrap_or_default();
        Self::new(&mut *(reading.container)(), text, start.is_whole || !start.may_wait())
    }

    pub(super) fn len(&self) -> usize {
        self.records.len()
    }

    /// Whether null keys leave too few others to show how keys are written.
    pub(super) fn lacks_keys(&self) -> bool {
        let keys = self.len() - self.nulls.min(MOST_NULLS);
        !self.is_malformed && keys < ENOUGH_RECORDS.min(self.nulls)
    }

    /// Returns the first text that stands for a null key.
    pub(super) fn null_text(&self, layout: &Layout) -> Option<String> {
        let mut texts = self.key_cells().filter_map(Cell::text);
        String::from_utf8(texts.find(|text| layout.is_null(text, || None))?.into()).ok()
    }

    /// Returns the keys that are words such as `None`, each with its partition.
    pub(super) fn null_words(&self, layout: &Layout) -> impl Iterator<Item = (Vec<u8>, u32)> {
        self.records.iter().filter_map(|record| {
            let text = record.key.cell().text()?;
            let word = Some(layout.unpadded(&text)).filter(|it| is_null_word(it))?;
            Some((word.to_vec(), record.partition?))
        })
    }

    pub(super) fn key_cells(&self) -> impl Iterator<Item = Cell<'_>> {
        self.records.iter().map(|record| record.key.cell())
    }

    /// Returns the order of day and month, if a date shows it.
    pub(super) fn date_order(&self) -> Option<DateOrder> {
        let times: Vec<_> = self.records.iter().filter_map(|it| it.time.cell().text()).collect();
        DateOrder::of(times.iter().map(|it| &**it))
    }

    /// Returns the keys whose bytes are certain; `None` if the layout cannot read every key.
    pub(super) fn keys(&self, layout: &Layout) -> Option<Keys> {
        let mut keys = Keys::new();
        for (text, partition) in self.key_texts(layout) {
            let mut key = Vec::new();
            if layout.text.write(&text, &mut key).ok()? && key.len() <= LONGEST_KEY {
                keys.push((key, partition));
            }
        }
        Some(keys)
    }

    /// Returns the texts of the keys that are whole and not null, each with its partition.
    pub(super) fn key_texts(
        &self,
        layout: &Layout,
    ) -> impl Iterator<Item = (Vec<u8>, Option<u32>)> {
        self.records.iter().filter_map(move |record| {
            let cell = record.key.cell();
            let text = cell.text().filter(|_| !matches!(cell, Cell::Nested(_)))?;
            let text = layout.unpadded(&text);
            let is_key = !layout.is_null(text, || None) && !layout.is_cut(text);
            is_key.then(|| (text.to_vec(), record.partition))
        })
    }
}

impl Sink for Sample {
    fn add(&mut self, row: &Row<'_>) -> Result<(), Error> {
        // A key that is cut would rule out base64 and hex for all the whole ones.
        if row.unfinished == Some(KEY as u8) && self.records.len() >= ENOUGH_WHOLE_RECORDS {
            return Ok(());
        }
        let number = row.get(PARTITION).whole().ok();
        let partition = number.and_then(|number| number.map(u32::try_from).transpose().ok());
        let partition = partition.ok_or("partition must be a number")?;
        let is_null = row.get(KEY).text().is_none_or(|text| may_be_null(&text));
        self.nulls += usize::from(is_null);
        if is_null && self.nulls > MOST_NULLS {
            return Ok(());
        }
        if !self.has_plain_value && self.records.len() < ENOUGH_WHOLE_RECORDS {
            let value = row.get(VALUE).text().unwrap_or_default();
            self.has_plain_value = KeyFormat::Base64.encode(&value, &mut Vec::new()).is_err();
        }
        let [key, time] = [KEY, TIME].map(|slot| row.get(slot).owned());
        self.records.push(Record { key, partition, time });
        Ok(())
    }

    fn is_full(&self) -> bool {
        self.records.len() >= MOST_RECORDS
    }
}
