use std::sync::atomic::{AtomicBool, Ordering};

use super::{Batch, KeySample, Record, RecordSource, SourceInfo};
use crate::error::Error;

/// Which records of a source are read: all by default.
#[derive(Clone, Copy, Debug, Default)]
pub struct RecordFilter {
    /// A share of the keys, each with all its records. The samples of two topics have the same keys.
    pub key_sample: Option<KeySample>,
    /// Those of this time or later, in milliseconds since 1970.
    pub since: Option<i64>,
    /// Those before this time.
    pub until: Option<i64>,
    /// Once this is true, no further ones.
    pub stop_flag: Option<&'static AtomicBool>,
}

impl RecordFilter {
    fn holds(&self, record: &Record<'_>) -> Result<bool, Error> {
        if self.since.is_some() || self.until.is_some() {
            let time = record.metadata.timestamp.ok_or_else(Error::missing_timestamp)?;
            let is_before = self.since.is_some_and(|since| time < since);
            if is_before || self.until.is_some_and(|until| time >= until) {
                return Ok(false);
            }
        }
        Ok(self.key_sample.is_none_or(|share| share.holds(record)))
    }

    fn is_stopped(&self) -> bool {
        self.stop_flag.is_some_and(|stopped| stopped.load(Ordering::Relaxed))
    }

    fn is_all(&self) -> bool {
        self.key_sample.is_none() && self.since.is_none() && self.until.is_none()
    }

    /// Calls `each` with this part of a source.
    ///
    /// ```
    /// use copartition_analysis::records::{Batch, RecordFilter, RecordSource};
    /// use copartition_input::{ReadOptions, InputFormat, open};
    ///
    /// let keys: String = (0..1000).map(|number| format!("user-{number}\n")).collect();
    /// let keys = Box::new(std::io::Cursor::new(keys));
    /// let mut lines = open(InputFormat::Lines, "keys.txt", keys, &ReadOptions::default())?;
    /// let sample = RecordFilter { key_sample: Some("10%".parse()?), ..RecordFilter::default() };
    /// let mut records = 0;
    /// sample.apply(lines.as_mut(), |source| {
    ///     let mut batch = Batch::new();
    ///     while source.read(&mut batch)? {
    ///         records += batch.len();
    ///     }
    ///     Ok::<_, copartition_analysis::Error>(())
    /// })?;
    /// assert_eq!(records, 92);
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn apply<T>(
        &self,
        source: &mut dyn RecordSource,
        each: impl FnOnce(&mut dyn RecordSource) -> T,
    ) -> T {
        each(&mut PartOf { source, part: *self, whole: Batch::new(), has_read: false })
    }
}

struct PartOf<'a> {
    source: &'a mut dyn RecordSource,
    part: RecordFilter,
    whole: Batch,
    has_read: bool,
}

impl RecordSource for PartOf<'_> {
    fn name(&self) -> &str {
        self.source.name()
    }

    fn location(&self, line: u64) -> String {
        self.source.location(line)
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        // A file's first records were read already, to detect its format.
        if std::mem::replace(&mut self.has_read, true) && self.part.is_stopped() {
            batch.clear();
            return Ok(false);
        }
        if self.part.is_all() {
            return self.source.read(batch);
        }
        let read = self.source.read(&mut self.whole);
        batch.clear();
        for (row, record) in self.whole.records().enumerate() {
            let is_held = self.part.holds(&record);
            if !is_held.map_err(|why| why.with_context(&self.source.location(record.line)))? {
                continue;
            }
            batch.key_buffer().extend_from_slice(record.key.unwrap_or_default());
            let Record { key, partition, weight, line, metadata: log } = record;
            batch.push(key.is_some(), partition, weight, line, log);
            if self.whole.is_on_source_partition(row) {
                batch.mark_on_source_partition();
            }
        }
        read
    }

    fn is_compacted(&self) -> Option<bool> {
        self.source.is_compacted()
    }

    fn info(&self) -> SourceInfo<'_> {
        let whole = self.source.info();
        SourceInfo {
            is_key_sample: whole.is_key_sample || self.part.key_sample.is_some(),
            skips_older_records: whole.skips_older_records || self.part.since.is_some(),
            is_interrupted: whole.is_interrupted || self.part.is_stopped(),
            ..whole
        }
    }
}
