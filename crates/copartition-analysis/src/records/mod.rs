//! Records in batches, read from any kind of input.
//!
//! A [`Source`] returns them in batches, so that there is no call and no allocation per record.
//! Keys stay bytes from the input to the answer.

mod batch;
mod blocks;
mod bounds;
mod by;
mod coverage;
mod description;
mod event;
mod first_values;
mod given;
mod key_digests;
mod key_index;
mod key_share;
mod key_table;
mod labels;
mod lost_keys;
mod part;
mod placed;
mod read_ahead;
mod skipped;
mod table_key;

pub use batch::{Batch, LogEntry, Record};
pub use blocks::{Blocks, lines};
pub(crate) use bounds::{counted, outside};
pub use by::By;
pub use coverage::{Coverage, HiddenOffsets};
pub use description::{Description, KeyBytes};
pub(crate) use event::fields;
pub use event::{JsonEvents, KEY_SEPARATOR, add_field, join_key, json_fields};
pub use first_values::FirstValues;
pub use given::{Given, Rows};
pub(crate) use key_digests::KeyDigests;
pub use key_share::KeyShare;
pub(crate) use key_table::{HeapBytes, KeyTable};
pub use labels::Labels;
pub use lost_keys::LostKeys;
pub use part::Part;
pub(crate) use placed::Placed;
pub(crate) use read_ahead::{At, each_batch};
pub use skipped::{Skipped, SkippedKind};
pub(crate) use table_key::TableKey;

use crate::error::Error;

/// Returns records, batch by batch.
pub trait Source {
    /// Returns the name that messages give this source, such as its file's.
    fn name(&self) -> &str;

    /// Returns the place of a record for messages, from its [`line`](Record::line).
    fn place(&self, line: u64) -> String {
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
    fn describe(&self) -> Description<'_> {
        Description::default()
    }

    /// Returns whether the topic's `cleanup.policy` has `compact`, if the source can find out.
    ///
    /// This is no part of the description, because a live topic has to ask its broker and wait.
    fn is_compacted(&self) -> Option<bool> {
        None
    }
}
