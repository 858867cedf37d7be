use std::ops::Sub;

use copartition::{Kernel, Keys, Validity};

use super::LineBlockReader;
use super::key_table::PREFETCHED_KEYS;
use crate::error::Error;

/// Records in columns: key bytes with offsets and validity, in Arrow's layout.
///
/// One batch is reused for all records and keeps its memory.
#[derive(Debug)]
pub struct Batch {
    len: usize,
    /// Key `i` is `bytes[offsets[i] .. offsets[i + 1]]`, unless there are lines.
    bytes: Vec<u8>,
    offsets: Vec<i64>,
    /// The lines that are the keys, as they were read.
    block: Block,
    /// One bit per key, the lowest first: 0 for a null key. Empty if no key is null.
    validity: Vec<u8>,
    lines: Vec<u64>,
    // Ends at the last record that has such data. Files that have only keys have none, and empty
    // entries would fill the processor's cache.
    partitions: Vec<Option<u32>>,
    weights: Vec<u64>,
    log: Vec<RecordMetadata>,
    forwarded: Vec<bool>,
}

/// Lines, each after a line end.
#[derive(Debug, Default)]
struct Block {
    bytes: Vec<u8>,
    end: usize,
    /// Line `i` is `bytes[separators[i] + 1 .. separators[i + 1]]`; empty where there are no lines.
    separators: Vec<i32>,
    /// The number of the first line.
    first: u64,
}

/// One record of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record<'a> {
    /// The key's bytes; `None` is no key, zero bytes are an empty key.
    pub key: Option<&'a [u8]>,
    /// The partition from the input, unchecked; `None` if the input does not have it.
    pub partition: Option<u32>,
    /// How many records this one stands for.
    pub weight: u64,
    /// The line on which the record starts in its file, from 1; in a topic its offset.
    pub line: u64,
    /// Further data from the input.
    pub metadata: RecordMetadata,
}

/// The data of a record in a topic's log besides its key. Each is absent if the input does not have
/// it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RecordMetadata {
    /// The record's offset in its partition.
    pub offset: Option<i64>,
    /// Its timestamp in milliseconds since 1970: the producer's, unless the topic uses
    /// `LogAppendTime`.
    pub timestamp: Option<i64>,
    /// The bytes of its value; 0 without a value.
    pub value_bytes: Option<u64>,
    /// Whether it has no value: on a compacted topic it deletes its key.
    pub tombstone: Option<bool>,
    /// The record's label, as an index of [`SourceInfo::labels`](super::SourceInfo::labels).
    pub label: Option<u32>,
}

impl RecordMetadata {
    /// Returns what orders the records of a partition: the offset, or else the timestamp.
    pub(crate) fn sort_key(&self) -> (Option<i64>, Option<i64>) {
        (self.offset, self.timestamp)
    }

    /// Returns whether offsets or timestamps show that this record is before another one of the same
    /// partition. It is false if the two have neither in common.
    pub(crate) fn is_before(&self, other: &Self) -> bool {
        if self.offset.is_some() && other.offset.is_some() {
            return self.sort_key() < other.sort_key();
        }
        matches!((self.timestamp, other.timestamp), (Some(own), Some(other)) if own < other)
    }
}

impl Batch {
    /// Makes an empty batch.
    pub fn new() -> Self {
        Self {
            len: 0,
            bytes: Vec::new(),
            offsets: vec![0],
            block: Block::default(),
            validity: Vec::new(),
            lines: Vec::new(),
            partitions: Vec::new(),
            weights: Vec::new(),
            log: Vec::new(),
            forwarded: Vec::new(),
        }
    }

    /// Returns the number of records.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether there is no record.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the records in the order in which they were read.
    pub fn records(&self) -> impl Iterator<Item = Record<'_>> {
        (0..self.len).map(|row| self.record(row))
    }

    /// Returns the keys as one column.
    ///
    /// # Errors
    ///
    /// None for a batch that a [`RecordSource`](super::RecordSource) filled: its columns are valid.
    pub fn keys(&self) -> Result<Keys<'_>, copartition::Error> {
        let keys = match self.block.is_empty() {
            true => Keys::with_large_offsets(&self.bytes, &self.offsets)?,
            false => Keys::separated(self.block.bytes(), &self.block.separators)?,
        };
        match self.validity.is_empty() {
            true => Ok(keys),
            false => keys.with_validity(Validity::new(&self.validity, 0, self.len)?),
        }
    }

    /// Returns whether the input has only keys: no partitions and no weights.
    pub fn has_only_keys(&self) -> bool {
        self.partitions.is_empty() && self.weights.is_empty()
    }

    /// Returns the number of null keys and the number of empty keys.
    pub(crate) fn count_null_and_empty_keys(&self) -> (u64, u64) {
        if !self.validity.is_empty() {
            let keys = || self.records().map(|record| record.key);
            let missing = keys().filter(Option::is_none).count();
            return (missing as u64, keys().filter(|key| *key == Some(b"")).count() as u64);
        }
        (
            0,
            match self.block.is_empty() {
                true => pairs_apart_by(0, &self.offsets),
                false => pairs_apart_by(1, &self.block.separators),
            },
        )
    }

    /// Returns the keys to prefetch before a row: those of the next few rows, once for all of them.
    #[inline]
    pub(crate) fn keys_to_prefetch(&self, row: usize) -> Option<impl Iterator<Item = &[u8]>> {
        let next = row..self.len.min(row + PREFETCHED_KEYS);
        row.is_multiple_of(PREFETCHED_KEYS).then(|| next.filter_map(|row| self.key(row)))
    }

    /// Returns the key of a row; `None` is a null key.
    #[inline]
    pub(crate) fn key(&self, row: usize) -> Option<&[u8]> {
        let is_missing = |validity: &u8| validity >> (row % 8) & 1 == 0;
        if !self.validity.is_empty() && self.validity.get(row / 8).is_some_and(is_missing) {
            return None;
        }
        if !self.block.is_empty() {
            return self.block.line(row);
        }
        let (start, end) = (self.offsets.get(row)?, self.offsets.get(row + 1)?);
        self.bytes.get(*start as usize..*end as usize)
    }

    #[inline]
    fn record(&self, row: usize) -> Record<'_> {
        Record {
            key: self.key(row),
            partition: self.partitions.get(row).copied().flatten(),
            weight: self.weights.get(row).copied().unwrap_or(1),
            line: self.lines.get(row).copied().unwrap_or(self.block.first + row as u64),
            metadata: self.log.get(row).copied().unwrap_or_default(),
        }
    }

    /// Removes all records; the memory is kept.
    pub fn clear(&mut self) {
        self.len = 0;
        self.bytes.clear();
        self.offsets.truncate(1);
        self.block.separators.clear();
        self.validity.clear();
        self.lines.clear();
        self.partitions.clear();
        self.weights.clear();
        self.log.clear();
        self.forwarded.clear();
    }

    /// Notes that the last record is on the partition that it had in its source, as one of
    /// [`SOURCE_PARTITION_HEADERS`](crate::SOURCE_PARTITION_HEADERS) says.
    pub fn mark_on_source_partition(&mut self) {
        self.forwarded.resize(self.len.saturating_sub(1), false);
        self.forwarded.push(true);
    }

    /// Returns whether [`mark_on_source_partition`](Self::mark_on_source_partition) was called for a row.
    #[inline]
    pub(crate) fn is_on_source_partition(&self, row: usize) -> bool {
        self.forwarded.get(row) == Some(&true)
    }

    /// Returns whether it was called for any row.
    pub(crate) fn has_any_on_source_partition(&self) -> bool {
        !self.forwarded.is_empty()
    }

    /// Reads the next whole lines of an input as keys; `false` at the end. `line` is the number of
    /// the last line before them, and `name` the input's.
    pub fn read_lines(
        &mut self,
        blocks: &mut LineBlockReader,
        name: &str,
        line: u64,
    ) -> Result<bool, Error> {
        self.clear();
        let Some(end) = blocks.next_into(&mut self.block.bytes, name, line)? else {
            return Ok(false);
        };
        self.block.end = end;
        self.block.first = line + 1;
        self.block.find_lines();
        self.len = self.block.separators.len() - 1;
        Ok(true)
    }

    /// Makes every key with this text a null key.
    pub fn nullify_keys_equal_to(&mut self, null_token: &[u8]) {
        for row in 0..self.len {
            let is_missing = self.key(row) == Some(null_token);
            self.set_validity(row, !is_missing);
        }
    }

    /// Returns the lines that [`read_lines`](Self::read_lines) read, after a line end.
    pub fn lines_text(&self) -> &[u8] {
        self.block.bytes()
    }

    /// The end of the key column, where the next record's key is written before it is pushed.
    #[inline]
    pub fn key_buffer(&mut self) -> &mut Vec<u8> {
        &mut self.bytes
    }

    /// Adds a record, whose key was written to [`key_buffer`](Self::key_buffer). Unknown data is
    /// `None`, and an unknown weight is 1.
    #[inline]
    pub fn push(
        &mut self,
        valid: bool,
        partition: Option<u32>,
        weight: u64,
        line: u64,
        log: RecordMetadata,
    ) {
        let row = self.len;
        self.len += 1;
        self.offsets.push(self.bytes.len() as i64);
        self.lines.push(line);
        self.set_validity(row, valid);
        if partition.is_some() {
            self.partitions.resize(row, None);
            self.partitions.push(partition);
        }
        if weight != 1 {
            self.weights.resize(row, 1);
            self.weights.push(weight);
        }
        if log != RecordMetadata::default() {
            self.log.resize(row, RecordMetadata::default());
            self.log.push(log);
        }
    }

    /// Sets whether the key of a row is there. Rows must be set in their order.
    #[inline]
    fn set_validity(&mut self, row: usize, valid: bool) {
        if valid && self.validity.is_empty() {
            return;
        }
        self.validity.resize(row / 8 + 1, u8::MAX);
        if let Some(bits) = self.validity.get_mut(row / 8).filter(|_| !valid) {
            *bits &= !(1 << (row % 8));
        }
    }

    /// Returns whether a source should return the batch before it reads more.
    #[inline]
    pub fn is_full(&self) -> bool {
        self.len() >= 16 * 1024 || self.bytes.len() >= 256 * 1024
    }
}

impl Block {
    fn is_empty(&self) -> bool {
        self.separators.is_empty()
    }

    fn bytes(&self) -> &[u8] {
        self.bytes.get(..self.end).unwrap_or_default()
    }

    #[inline]
    fn line(&self, row: usize) -> Option<&[u8]> {
        let (before, end) = (self.separators.get(row)?, self.separators.get(row + 1)?);
        self.bytes.get(*before as usize + 1..*end as usize)
    }

    fn find_lines(&mut self) {
        let bytes = self.bytes.get(..self.end).unwrap_or_default();
        self.separators.clear();
        let kernel = Kernel::available().next().unwrap_or(Kernel::PORTABLE);
        kernel.line_ends(bytes, 0, &mut self.separators);
        if bytes.last() != Some(&b'\n') {
            // A block is far below 2^31 bytes.
            self.separators.push(bytes.len() as i32);
        }
    }
}

/// Counts the neighbors in `places` whose distance is `apart`.
fn pairs_apart_by<N: Copy + PartialEq + Sub<Output = N>>(apart: N, places: &[N]) -> u64 {
    let pairs = places.iter().zip(places.iter().skip(1));
    // 32 bits: with 64, the processor would count only half as many at once.
    let count: u32 = pairs.map(|(before, after)| u32::from(*after - *before == apart)).sum();
    count.into()
}

impl Default for Batch {
    fn default() -> Self {
        Self::new()
    }
}
