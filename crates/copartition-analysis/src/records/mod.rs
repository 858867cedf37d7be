//! The interface between inputs and analyses.
//!
//! An input, such as a file or a live topic, implements [`RecordSource`]. It returns its records
//! one [`Batch`] at a time, so that there is no dynamic call and no allocation per record. Keys
//! stay bytes all the way from the input to the result.
//!
//! - [`SourceInfo`] and [`Coverage`] say what a source knows besides its records, and what it could
//!   not read.
//! - [`RecordFilter`] restricts a source, and [`InMemorySource`] turns a callback into one.
//! - [`LineBlockReader`] and [`LabelInterner`] help to implement a source.
//! - The crate-private `KeyTable` and `KeyDigestMap` hold per-key state in bounded memory.

mod batch;
mod batch_placements;
mod coverage;
mod dead_letter;
mod doubtful_lines;
mod event;
mod filter;
mod first_values;
mod in_memory;
mod key_digests;
mod key_index;
mod key_sample;
mod key_table;
mod label_source;
mod labels;
mod line_blocks;
mod lost_keys;
mod read_ahead;
mod skipped;
mod source_info;
mod table_key;
mod validation;

pub use batch::{Batch, LoggedKeyDoubt, Record, RecordMetadata};
pub(crate) use batch_placements::BatchPlacements;
pub use coverage::{Coverage, HiddenOffsets};
pub use dead_letter::DeadLetter;
pub(crate) use doubtful_lines::DoubtfulLines;
pub(crate) use event::event_fields;
pub use event::{JsonEventSource, KEY_SEPARATOR, for_each_json_field, join_key, push_event_field};
pub use filter::RecordFilter;
pub use first_values::FirstValues;
pub use in_memory::{InMemorySource, RecordWriter};
pub(crate) use key_digests::KeyDigestMap;
pub use key_sample::KeySample;
pub(crate) use key_table::{HeapBytes, KEYS_PER_PREFETCH, KeyTable};
pub use label_source::LabelSource;
pub use labels::LabelInterner;
pub use line_blocks::{LineBlockReader, split_lines};
pub use lost_keys::LostKeys;
pub(crate) use read_ahead::{LineError, for_each_batch};
pub use skipped::{SkippedKind, SkippedLines};
pub use source_info::{KeyFidelity, SourceInfo};
pub(crate) use validation::{checked_add_records, partition_range_error};

use crate::error::Error;

/// An input that returns its records in batches.
pub trait RecordSource {
    /// Returns the source's name in messages, such as a file name.
    fn name(&self) -> &str;

    /// Formats a record's [`line`](Record::line) for messages, such as `keys.csv:12`.
    fn location(&self, line: u64) -> String {
        format!("{}:{line}", self.name())
    }

    /// Replaces the batch's records with the next ones. Returns `false` at the end of the input.
    ///
    /// A batch may be empty although more follow. If the input is interactive, the records that are
    /// ready are returned at once.
    ///
    /// # Errors
    ///
    /// Fails if the input cannot be read, or with the line number if a record is malformed. The
    /// batch then holds the records before the error.
    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error>;

    /// Returns what the source knows besides its records, as far as it has read.
    fn info(&self) -> SourceInfo<'_> {
        SourceInfo::default()
    }

    /// Returns whether the topic's `cleanup.policy` includes `compact`, if the source can find out.
    ///
    /// This is not part of [`info`](Self::info), because a live topic must wait for a broker's
    /// response.
    fn is_compacted(&self) -> Option<bool> {
        None
    }
}
