//! Keeps the values of a source's first few records.
//!
//! Batches do not carry values. These few are kept because their structure can show which tool
//! wrote the topic.

/// The number of records whose values are examined.
const MAX_RECORDS: usize = 16;

/// The size above which a value is not kept, which bounds memory.
const MAX_VALUE_BYTES: usize = 256 * 1024;

/// Collects the values of the first records that a source reads.
#[derive(Clone, Debug, Default)]
pub struct FirstValues {
    values: Vec<Vec<u8>>,
    /// The number of calls to `add`, including those whose value was not kept.
    records_seen: usize,
}

impl FirstValues {
    /// Returns whether [`add`](Self::add) may still keep a value. Once it is `false`, a source need
    /// not extract values any more.
    #[inline]
    pub const fn wants_more(&self) -> bool {
        self.records_seen < MAX_RECORDS
    }

    /// Adds the value of the next record. Pass an empty slice for a record without a value. Empty
    /// and very large values are not kept.
    pub fn add(&mut self, value: &[u8]) {
        if self.wants_more() && (1..=MAX_VALUE_BYTES).contains(&value.len()) {
            self.values.push(value.to_vec());
        }
        self.records_seen = self.records_seen.saturating_add(1);
    }

    /// Returns the values that were kept.
    pub fn values(&self) -> &[Vec<u8>] {
        &self.values
    }
}
