use super::{Batch, LabelInterner, LabelSource, RecordMetadata, RecordSource, SourceInfo};
use crate::error::Error;

/// Returns records from a program's memory, such as lists in another language, instead of from a
/// file or topic.
///
/// Records are counted from 0, like the places in those lists: messages have `keys[2]`.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_analysis::ObservedTopic;
/// use copartition_analysis::records::{InMemorySource, RecordMetadata};
///
/// let mut records = [("user-1", 2), ("user-2", 2), ("user-3", 6)].into_iter();
/// let mut given = InMemorySource::new("keys", |rows| {
///     while !rows.is_full()
///         && let Some((key, partition)) = records.next()
///     {
///         rows.push(Some(key.as_bytes()), Some(partition), 1, None, RecordMetadata::default());
///     }
///     Ok(())
/// });
/// let mut observed = ObservedTopic::new(PartitionCount::try_from(6)?, usize::MAX);
/// let why = observed.read_source(&mut given).map_err(|why| why.to_string());
/// assert_eq!(why, Err("keys[2]: partition must be a whole number below 6, the partition count, got 6".into()));
/// # Ok::<(), copartition::Error>(())
/// ```
pub struct InMemorySource<F> {
    name: String,
    labels: LabelInterner,
    given: u64,
    fill: F,
}

/// Takes the next records of a [`InMemorySource`].
pub struct RecordWriter<'a> {
    name: &'a str,
    batch: &'a mut Batch,
    labels: &'a mut LabelInterner,
    next: &'a mut u64,
}

impl<F: FnMut(&mut RecordWriter<'_>) -> Result<(), Error>> InMemorySource<F> {
    /// Makes a source of this name; `fill` is called for the next records until it pushes none.
    pub fn new(name: &str, fill: F) -> Self {
        let labels = LabelInterner::new_unchecked(Some(LabelSource::Field("label".into())));
        Self { name: name.into(), labels, given: 0, fill }
    }
}

impl<F: FnMut(&mut RecordWriter<'_>) -> Result<(), Error>> RecordSource for InMemorySource<F> {
    fn name(&self) -> &str {
        &self.name
    }

    fn location(&self, line: u64) -> String {
        place(&self.name, line)
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let Self { name, labels, given, fill } = self;
        fill(&mut RecordWriter { name, batch, labels, next: given })?;
        Ok(!batch.is_empty())
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { labels: self.labels.texts(), ..SourceInfo::default() }
    }
}

impl RecordWriter<'_> {
    /// Adds a record: its key, `None` for none; its partition, unchecked, `None` where it is not
    /// known; how many records it stands for; its label; and further data.
    ///
    /// `log` needs no label. After a thousand labels, all others share one. A negative timestamp
    /// means that there is none, as in Kafka.
    pub fn push(
        &mut self,
        key: Option<&[u8]>,
        partition: Option<u32>,
        weight: u64,
        label: Option<&str>,
        log: RecordMetadata,
    ) {
        let timestamp = log.timestamp.filter(|time| *time >= 0);
        let label = label.and_then(|label| self.labels.intern(None, Some(label.as_bytes())));
        self.batch.key_buffer().extend_from_slice(key.unwrap_or_default());
        self.batch.push(
            key.is_some(),
            partition,
            weight,
            *self.next,
            RecordMetadata { label, timestamp, ..log },
        );
        *self.next += 1;
    }

    /// Returns whether the batch is full and should be processed first.
    pub fn is_full(&self) -> bool {
        self.batch.is_full()
    }

    /// Returns the number of records so far, which is the index of the next one.
    pub fn next_index(&self) -> u64 {
        *self.next
    }

    /// Makes the error for the next record.
    pub fn record_error(&self, why: impl std::fmt::Display) -> Error {
        Error::new(why).with_context(&place(self.name, *self.next))
    }
}

fn place(name: &str, index: u64) -> String {
    format!("{name}[{index}]")
}
