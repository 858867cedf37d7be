//! The buffer in which records travel from a [`RecordSource`](super::RecordSource) to an analysis.
//!
//! A [`Batch`] stores its records in columns, so that the core crate can hash all keys in one call.
//! A source fills it in one of two ways:
//!
//! - record by record, with [`Batch::key_buffer`] and [`Batch::push`];
//! - with [`Batch::read_lines`], if each line of the input is a key. The lines are not copied.

use std::ops::Sub;

use copartition::{Kernel, Keys, Validity};

use super::dead_letter::DeadLetter;
use super::key_table::KEYS_PER_PREFETCH;
use super::line_blocks::LineBlockReader;
use crate::error::Error;

/// The number of records at which a batch is full.
const FULL_BATCH_RECORDS: usize = 16 * 1024;

/// The total size of the keys at which a batch is full.
const FULL_BATCH_KEY_BYTES: usize = 256 * 1024;

/// A group of records, stored in columns. The keys have Apache Arrow's layout: bytes, offsets and a
/// validity bitmap.
///
/// A batch is refilled many times while an input is read, and keeps its allocations.
#[derive(Debug)]
pub struct Batch {
    len: usize,
    /// The pushed keys. Key `i` is `key_bytes[key_offsets[i]..key_offsets[i + 1]]`.
    key_bytes: Vec<u8>,
    key_offsets: Vec<i64>,
    /// The keys from `read_lines`. If it has any, `key_bytes` and `line_numbers` are unused.
    line_block: LineBlock,
    /// One bit per key, the lowest bit first, which is 0 for a null key. Empty if no key is null.
    validity: Vec<u8>,
    line_numbers: Vec<u64>,

    // Each of these columns ends at the last record that has a value other than the default. They
    // stay empty for an input that has only keys, where defaults would just fill the CPU cache.
    partitions: Vec<Option<u32>>,
    weights: Vec<u64>,
    metadata: Vec<RecordMetadata>,
    dead_letters: Vec<Option<DeadLetter>>,
}

/// Consecutive lines of an input, each of which is a key.
#[derive(Debug, Default)]
struct LineBlock {
    /// The lines, each preceded by a line feed. Only `buffer[..end]` belongs to this block.
    buffer: Vec<u8>,
    end: usize,
    /// The positions of the line feeds: line `i` is `buffer[separators[i] + 1..separators[i + 1]]`.
    /// Empty if the block has no lines.
    separators: Vec<i32>,
    first_line_number: u64,
}

/// One record of a [`Batch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record<'a> {
    /// The key's bytes; `None` is a null key, and zero bytes are an empty key.
    pub key: Option<&'a [u8]>,
    /// The partition from the input, if it has one. It is not checked against the partition count.
    pub partition: Option<u32>,
    /// The number of records that this row of the input stands for; usually 1.
    pub weight: u64,
    /// The line on which the record starts in its file, from 1. For a live topic it is the offset.
    pub line: u64,
    /// The record's offset, timestamp and other optional data.
    pub metadata: RecordMetadata,
}

/// The optional data of a record. Each `Option` is `None` if the input does not have it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RecordMetadata {
    /// The record's offset in its partition.
    pub offset: Option<i64>,
    /// The timestamp in milliseconds since 1970. It comes from the producer, unless the topic uses
    /// `LogAppendTime`.
    pub timestamp: Option<i64>,
    /// The size of the value in bytes; 0 for a null value.
    pub value_bytes: Option<u64>,
    /// Whether the value is null. On a compacted topic, such a record deletes its key.
    pub tombstone: Option<bool>,
    /// The record's label, as an index into [`SourceInfo::labels`](super::SourceInfo::labels).
    pub label: Option<u32>,
    /// Why the key may include a message that follows it in a line of a log.
    pub logged_key_doubt: Option<LoggedKeyDoubt>,
    /// Whether the dump has altered the key, so that its bytes do not explain the partition.
    pub is_key_lost: bool,
}

/// Why a logged key may include a message, as in `key=user-7: timeout`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoggedKeyDoubt {
    /// The key has an unusual separator. It fits its partition, but possibly by chance.
    UnusualSeparator,
    /// The key has an unusual separator, and no rule of the other keys explains its partition.
    Unexplained,
}

impl RecordMetadata {
    /// Returns the key that sorts the records of a partition: by offset, and then by timestamp.
    pub(crate) fn sort_key(&self) -> (Option<i64>, Option<i64>) {
        (self.offset, self.timestamp)
    }

    /// Returns whether offsets or timestamps show that this record precedes another one on the
    /// same partition. It is `false` unless both have an offset or both have a timestamp.
    pub(crate) fn is_before(&self, other: &Self) -> bool {
        if self.offset.is_some() && other.offset.is_some() {
            return self.sort_key() < other.sort_key();
        }
        self.timestamp.zip(other.timestamp).is_some_and(|(time, other_time)| time < other_time)
    }
}

impl Batch {
    /// Creates an empty batch.
    pub fn new() -> Self {
        Self {
            len: 0,
            key_bytes: Vec::new(),
            key_offsets: vec![0],
            line_block: LineBlock::default(),
            validity: Vec::new(),
            line_numbers: Vec::new(),
            partitions: Vec::new(),
            weights: Vec::new(),
            metadata: Vec::new(),
            dead_letters: Vec::new(),
        }
    }

    /// Returns the number of records.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns whether the batch has no records.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the records in the order in which they were read.
    pub fn records(&self) -> impl Iterator<Item = Record<'_>> {
        (0..self.len).map(|row| self.record(row))
    }

    /// Returns the keys as one column, for the core crate's batch functions.
    ///
    /// # Errors
    ///
    /// Fails if the columns are inconsistent. That never happens for a batch that a
    /// [`RecordSource`](super::RecordSource) filled.
    pub fn keys(&self) -> Result<Keys<'_>, copartition::Error> {
        let keys = if self.line_block.is_empty() {
            Keys::with_large_offsets(&self.key_bytes, &self.key_offsets)?
        } else {
            Keys::separated(self.line_block.bytes(), &self.line_block.separators)?
        };

        if self.validity.is_empty() {
            return Ok(keys);
        }
        // The bitmap starts at bit 0.
        keys.with_validity(Validity::new(&self.validity, 0, self.len)?)
    }

    /// Returns whether no record has a partition, or a weight other than 1.
    pub fn has_only_keys(&self) -> bool {
        self.partitions.is_empty() && self.weights.is_empty()
    }

    /// Returns the number of null keys and the number of empty keys.
    pub(crate) fn count_null_and_empty_keys(&self) -> (u64, u64) {
        if !self.validity.is_empty() {
            let keys = || self.records().map(|record| record.key);
            let null_keys = keys().filter(Option::is_none).count();
            let empty_keys = keys().filter(|key| *key == Some(b"")).count();
            return (null_keys as u64, empty_keys as u64);
        }

        // Without null keys, the boundaries alone show which keys are empty: two equal offsets, or
        // two line feeds that are 1 byte apart.
        let empty_keys = if self.line_block.is_empty() {
            count_gaps_of_size(&self.key_offsets, 0)
        } else {
            count_gaps_of_size(&self.line_block.separators, 1)
        };
        (0, empty_keys)
    }

    /// Returns the keys to prefetch before processing `row`.
    ///
    /// Rows are prefetched in groups of [`KEYS_PER_PREFETCH`]. This returns the group's keys for
    /// its first row, and `None` for its other rows.
    #[inline]
    pub(crate) fn keys_to_prefetch(&self, row: usize) -> Option<impl Iterator<Item = &[u8]>> {
        if !row.is_multiple_of(KEYS_PER_PREFETCH) {
            return None;
        }
        let group = row..self.len.min(row + KEYS_PER_PREFETCH);
        Some(group.filter_map(|row| self.key(row)))
    }

    /// Returns the key of a row; `None` is a null key.
    #[inline]
    pub(crate) fn key(&self, row: usize) -> Option<&[u8]> {
        let is_null = |bits: &u8| (bits >> (row % 8)) & 1 == 0;
        if !self.validity.is_empty() && self.validity.get(row / 8).is_some_and(is_null) {
            return None;
        }
        if !self.line_block.is_empty() {
            return self.line_block.line(row);
        }
        let (start, end) = (self.key_offsets.get(row)?, self.key_offsets.get(row + 1)?);
        self.key_bytes.get(*start as usize..*end as usize)
    }

    #[inline]
    fn record(&self, row: usize) -> Record<'_> {
        let line_in_block = self.line_block.first_line_number + row as u64;
        Record {
            key: self.key(row),
            partition: self.partitions.get(row).copied().flatten(),
            weight: self.weights.get(row).copied().unwrap_or(1),
            line: self.line_numbers.get(row).copied().unwrap_or(line_in_block),
            metadata: self.metadata.get(row).copied().unwrap_or_default(),
        }
    }

    /// Removes all records, and keeps the allocations.
    pub fn clear(&mut self) {
        self.len = 0;
        self.key_bytes.clear();
        self.key_offsets.truncate(1);
        self.line_block.separators.clear();
        self.validity.clear();
        self.line_numbers.clear();
        self.partitions.clear();
        self.weights.clear();
        self.metadata.clear();
        self.dead_letters.clear();
    }

    /// Marks the last record as a dead letter.
    pub fn mark_dead_letter(&mut self, mark: DeadLetter) {
        self.dead_letters.resize(self.len.saturating_sub(1), None);
        self.dead_letters.push(Some(mark));
    }

    /// Returns the [mark](Self::mark_dead_letter) of a row, or `None` if it is no dead letter.
    #[inline]
    pub(crate) fn dead_letter_mark(&self, row: usize) -> Option<DeadLetter> {
        *self.dead_letters.get(row)?
    }

    /// Returns whether a row is a [dead letter](Self::mark_dead_letter) on its source partition.
    #[inline]
    pub(crate) fn is_on_source_partition(&self, row: usize) -> bool {
        self.dead_letter_mark(row) == Some(DeadLetter::OnSourcePartition)
    }

    /// Replaces the records with the next lines of an input, one key per line. Returns `false` at
    /// the end of the input.
    ///
    /// `input_name` is for error messages, and `lines_read` is the number of lines read so far.
    pub fn read_lines(
        &mut self,
        reader: &mut LineBlockReader,
        input_name: &str,
        lines_read: u64,
    ) -> Result<bool, Error> {
        self.clear();
        let block = &mut self.line_block;
        let Some(end) = reader.swap_next_block(&mut block.buffer, input_name, lines_read)? else {
            return Ok(false);
        };

        block.end = end;
        block.first_line_number = lines_read + 1;
        block.find_separators();
        self.len = block.separators.len() - 1;
        Ok(true)
    }

    /// Turns every key that equals `null_token` into a null key. The batch must have no null keys
    /// yet, as after [`read_lines`](Self::read_lines), because this rebuilds the validity bitmap.
    pub fn nullify_keys_equal_to(&mut self, null_token: &[u8]) {
        for row in 0..self.len {
            let is_null = self.key(row) == Some(null_token);
            self.set_validity(row, !is_null);
        }
    }

    /// Returns the text that [`read_lines`](Self::read_lines) read, preceded by one line feed.
    pub fn lines_text(&self) -> &[u8] {
        self.line_block.bytes()
    }

    /// Returns the buffer to which the next record's key must be appended, before calling
    /// [`push`](Self::push). It already holds the earlier keys.
    #[inline]
    pub fn key_buffer(&mut self) -> &mut Vec<u8> {
        &mut self.key_bytes
    }

    /// Adds a record, whose key was appended to [`key_buffer`](Self::key_buffer).
    ///
    /// `has_key` is `false` for a null key. The other arguments are the fields of [`Record`].
    #[inline]
    pub fn push(
        &mut self,
        has_key: bool,
        partition: Option<u32>,
        weight: u64,
        line: u64,
        metadata: RecordMetadata,
    ) {
        let row = self.len;
        self.len += 1;
        self.key_offsets.push(self.key_bytes.len() as i64);
        self.line_numbers.push(line);
        self.set_validity(row, has_key);

        if partition.is_some() {
            self.partitions.resize(row, None);
            self.partitions.push(partition);
        }
        if weight != 1 {
            self.weights.resize(row, 1);
            self.weights.push(weight);
        }
        if metadata != RecordMetadata::default() {
            self.metadata.resize(row, RecordMetadata::default());
            self.metadata.push(metadata);
        }
    }

    /// Sets a row's bit in the validity bitmap. Rows must be set in ascending order.
    #[inline]
    fn set_validity(&mut self, row: usize, has_key: bool) {
        if has_key && self.validity.is_empty() {
            return;
        }
        self.validity.resize(row / 8 + 1, u8::MAX);
        if !has_key && let Some(bits) = self.validity.get_mut(row / 8) {
            *bits &= !(1 << (row % 8));
        }
    }

    /// Returns whether a source should return the batch instead of adding more records.
    #[inline]
    pub fn is_full(&self) -> bool {
        self.len() >= FULL_BATCH_RECORDS || self.key_bytes.len() >= FULL_BATCH_KEY_BYTES
    }
}

impl LineBlock {
    fn is_empty(&self) -> bool {
        self.separators.is_empty()
    }

    fn bytes(&self) -> &[u8] {
        self.buffer.get(..self.end).expect("the block ends within its buffer")
    }

    #[inline]
    fn line(&self, row: usize) -> Option<&[u8]> {
        let (before, after) = (self.separators.get(row)?, self.separators.get(row + 1)?);
        self.buffer.get(*before as usize + 1..*after as usize)
    }

    /// Fills `separators`, using the fastest SIMD kernel that the CPU supports.
    ///
    /// `memchr_iter` starts a new search for each line. With short keys, that doubles the CPU time
    /// of `spread --counts-only` (see `benches/results/files.md`).
    fn find_separators(&mut self) {
        let bytes = self.buffer.get(..self.end).expect("the block ends within its buffer");
        self.separators.clear();
        let kernel = Kernel::available().next().unwrap_or(Kernel::PORTABLE);
        // Positions count from 0, the start of the buffer.
        kernel.line_ends(bytes, 0, &mut self.separators);

        // The input's last line may be unterminated. The cast is safe: a block is far below 2 GiB.
        if bytes.last() != Some(&b'\n') {
            self.separators.push(bytes.len() as i32);
        }
    }
}

/// Counts the adjacent pairs of `positions` that are exactly `size` apart.
fn count_gaps_of_size<N: Copy + PartialEq + Sub<Output = N>>(positions: &[N], size: N) -> u64 {
    let pairs = positions.iter().zip(positions.iter().skip(1));
    // Summing `u32` instead of `u64` lets each SIMD instruction count twice as many pairs.
    let count: u32 = pairs.map(|(before, after)| u32::from(*after - *before == size)).sum();
    count.into()
}

impl Default for Batch {
    fn default() -> Self {
        Self::new()
    }
}
