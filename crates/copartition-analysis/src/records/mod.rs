//! Records in batches, read from any kind of input.
//!
//! A [`RecordSource`] returns them in batches, so that there is no call and no allocation per record.
//! Keys stay bytes from the input to the answer.

mod batch;
mod batch_placements;
mod coverage;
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

pub use batch::{Batch, Record, RecordMetadata};
pub(crate) use batch_placements::BatchPlacements;
pub use coverage::{Coverage, HiddenOffsets};
pub(crate) use event::event_fields;
pub use event::{JsonEventSource, KEY_SEPARATOR, for_each_json_field, join_key, push_event_field};
pub use filter::RecordFilter;
pub use first_values::FirstValues;
pub use in_memory::{InMemorySource, RecordWriter};
pub(crate) use key_digests::KeyDigestMap;
pub use key_sample::KeySample;
pub(crate) use key_table::{HeapBytes, KeyTable};
pub use label_source::LabelSource;
pub use labels::LabelInterner;
pub use line_blocks::{LineBlockReader, split_lines};
pub use lost_keys::LostKeys;
pub(crate) use read_ahead::{LineError, for_each_batch};
pub use skipped::{SkippedKind, SkippedLines};
pub use source_info::{KeyFidelity, SourceInfo};
pub(crate) use table_key::TableKey;
pub(crate) use validation::{checked_add_records, partition_range_error};

use crate::error::Error;

/// Returns records, batch by batch.
pub trait RecordSource {
    /// Returns the name that messages give this source, such as its file's.
    fn name(&self) -> &str;

    /// Returns the place of a record for messages, from its [`line`](Record::line).
    fn location(&self, line: u64) -> String {
        format!("{}:{line}", self.name())
    }

    /// Replaces the batch's records with the next ones; `false` when there are no more.
    ///
    /// A batch may be empty although more follow. If the input is interactive, the records that are
    /// ready are returned at once.
    ///
    /// # Errors
    ///
    /// An input that cannot be read, or a malformed record, with its line number. The batch then
    /// holds the records before it.
    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error>;

    /// Returns what the source knows besides its records, as far as it has read.
    fn info(&self) -> SourceInfo<'_> {
        SourceInfo::default()
    }

    /// Returns whether the topic's `cleanup.policy` has `compact`, if the source can find out.
    ///
    /// This is no part of the description, because a live topic has to ask its broker and wait.
    fn is_compacted(&self) -> Option<bool> {
        None
    }
}
