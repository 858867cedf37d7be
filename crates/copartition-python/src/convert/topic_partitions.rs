//! A topic's partitions from Python: their count, and the available ones.

use copartition::PartitionCount;
use copartition::assign::Partitions;
use pyo3::prelude::*;

use crate::convert::{integer, partition_count};

/// A topic's partition count, and its available partitions.
pub(crate) struct TopicPartitions {
    n: PartitionCount,
    available: Option<Vec<u32>>,
}

impl TopicPartitions {
    /// Reads both; without `available` all are.
    ///
    /// # Errors
    ///
    /// As a partition count's; for an available partition that the topic does not have, `Error`
    /// with the code `key_range`.
    pub(crate) fn extract(
        partitions: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Self> {
        let n = partition_count::extract(partitions)?;
        let last = n.get() - 1;
        let read = |ids| integer::extract_all_in_range(ids, "available partition", 0..=last);
        let available = available.map(read).transpose()?;
        Ok(Self { n, available })
    }

    pub(crate) fn as_partitions(&self) -> Partitions<'_> {
        match &self.available {
            Some(ids) => Partitions::available(self.n, ids),
            None => Partitions::all(self.n),
        }
    }
}
