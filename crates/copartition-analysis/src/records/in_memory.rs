//! A [`RecordSource`] for records that are already in memory.
//!
//! The language bindings use it to pass lists and arrays to an analysis.

use copartition::key::KeyFormat;

use super::{
    Batch, KeyFidelity, LabelInterner, LabelSource, RecordMetadata, RecordSource, SourceInfo,
};
use crate::arguments::epoch_to_millis;
use crate::error::{Error, ErrorKind};

/// A source whose records come from a callback, instead of from a file or a topic.
///
/// Records are numbered from 0, so that an error names its record like a list element: `keys[2]`.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::ObservedTopic;
/// use copartition_analysis::records::{InMemorySource, RecordMetadata};
///
/// let mut records = [("user-1", 2), ("user-2", 2), ("user-3", 6)].into_iter();
/// let mut source = InMemorySource::new("keys", |writer| {
///     while !writer.is_full()
///         && let Some((key, partition)) = records.next()
///     {
///         writer.push(Some(key.as_bytes()), Some(partition), 1, None, RecordMetadata::default());
///     }
///     Ok(())
/// });
/// let mut observed = ObservedTopic::new(PartitionCount::try_from(6)?, usize::MAX);
/// let result = observed.read_source(&mut source).map_err(|error| error.to_string());
/// let expected = "keys[2]: partition must be an integer below 6 (the partition count), got 6";
/// assert_eq!(result, Err(expected.into()));
/// # Ok::<(), copartition::Error>(())
/// ```
pub struct InMemorySource<F> {
    name: String,
    labels: LabelInterner,
    /// The index of the next record, counted over all batches.
    next_index: u64,
    key_fidelity: KeyFidelity,
    fill: F,
}

/// The handle through which the callback of an [`InMemorySource`] adds records to a batch.
pub struct RecordWriter<'a> {
    name: &'a str,
    batch: &'a mut Batch,
    labels: &'a mut LabelInterner,
    next_index: &'a mut u64,
    key_fidelity: &'a mut KeyFidelity,
}

impl<F: FnMut(&mut RecordWriter<'_>) -> Result<(), Error>> InMemorySource<F> {
    /// Creates a source that has `name` in error messages.
    ///
    /// `fill` is called once per batch to push the next records. The source ends when it pushes
    /// none.
    pub fn new(name: &str, fill: F) -> Self {
        let labels = LabelInterner::new_unchecked(Some(LabelSource::Field("label".into())));
        Self { name: name.into(), labels, next_index: 0, key_fidelity: KeyFidelity::Exact, fill }
    }

    /// Calls `consume` with this source.
    ///
    /// # Errors
    ///
    /// Returns the error of `consume`. If timestamps are missing, it names their option.
    pub fn pass_to(
        mut self,
        consume: impl FnOnce(&mut dyn RecordSource) -> Result<(), Error>,
    ) -> Result<(), Error> {
        consume(&mut self).map_err(|error| match error.kind() {
            ErrorKind::MissingTimestamp => error.with_hint(
                "; since needs a time of 0 or more for each record in the option timestamps. \
                 Leave out the records that have none, or leave out since",
            ),
            _ => error,
        })
    }
}

impl<F: FnMut(&mut RecordWriter<'_>) -> Result<(), Error>> RecordSource for InMemorySource<F> {
    fn name(&self) -> &str {
        &self.name
    }

    fn location(&self, line: u64) -> String {
        format_location(&self.name, line)
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let Self { name, labels, next_index, key_fidelity, fill } = self;
        fill(&mut RecordWriter { name, batch, labels, next_index, key_fidelity })?;
        self.labels.require_all_labels("pass fewer records, or coarser labels")?;
        Ok(!batch.is_empty())
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo {
            labels: self.labels.texts(),
            key_fidelity: self.key_fidelity,
            ..SourceInfo::default()
        }
    }
}

impl RecordWriter<'_> {
    /// Adds a record. `key`, `partition` and `weight` are as in [`Record`](super::Record).
    ///
    /// `label` replaces the label in `metadata`. With more than 1,000 distinct labels, reading
    /// the source fails. A negative offset or timestamp means that there is none, as in Kafka. A
    /// timestamp may have any unit of [`epoch_to_millis`].
    pub fn push(
        &mut self,
        key: Option<&[u8]>,
        partition: Option<u32>,
        weight: u64,
        label: Option<&str>,
        metadata: RecordMetadata,
    ) {
        let metadata = RecordMetadata {
            timestamp: metadata.timestamp.filter(|timestamp| *timestamp >= 0).map(epoch_to_millis),
            offset: metadata.offset.filter(|offset| *offset >= 0),
            // `intern` needs a timestamp only for grouping by hour, so it gets `None`.
            label: label.and_then(|label| self.labels.intern(None, Some(label.as_bytes()))),
            ..metadata
        };

        self.batch.key_buffer().extend_from_slice(key.unwrap_or_default());
        self.batch.push(key.is_some(), partition, weight, *self.next_index, metadata);
        *self.next_index += 1;
    }

    /// Notes that the user passed a key as text, with this key format. Without a format, the text
    /// may be what a deserializer made of other bytes, such as the digits of a `long`.
    pub fn note_text_key(&mut self, format: Option<KeyFormat>) {
        if format.is_none() {
            *self.key_fidelity = KeyFidelity::Printed;
        }
    }

    /// Returns whether the batch is full. The callback should then return, and will be called
    /// again.
    pub fn is_full(&self) -> bool {
        self.batch.is_full()
    }

    /// Returns the index of the next record, which is the number of records pushed so far.
    pub fn next_index(&self) -> u64 {
        *self.next_index
    }

    /// Creates an error about the record that would be pushed next, prefixed with its location.
    pub fn record_error(&self, message: impl std::fmt::Display) -> Error {
        Error::new(message).with_context(&format_location(self.name, *self.next_index))
    }
}

fn format_location(name: &str, index: u64) -> String {
    format!("{name}[{index}]")
}
