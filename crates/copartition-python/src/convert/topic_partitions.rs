//! Converts the `partitions` and `available` arguments of the assigners in `copartition.assign`.

use copartition::PartitionCount;
use copartition::assign::Partitions;
use pyo3::prelude::*;

use crate::convert::{integer, partition_count};

/// A topic's partition count and its available partitions: the owned form of [`Partitions`].
pub(crate) struct TopicPartitions {
    count: PartitionCount,
    /// The ids of the partitions that have a leader, or `None` if all partitions have one.
    available: Option<Vec<u32>>,
}

impl TopicPartitions {
    /// Extracts both arguments. Without `available`, all partitions are available.
    ///
    /// # Errors
    ///
    /// The errors of [`partition_count::extract`], and `Error` with the code `key_range` for an
    /// available partition that the topic does not have.
    pub(crate) fn extract(
        partitions: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Self> {
        let count = partition_count::extract(partitions)?;
        let valid_ids = 0..=count.get() - 1;
        let available = available
            .map(|ids| integer::extract_all_in_range(ids, "available partition", valid_ids))
            .transpose()?;
        Ok(Self { count, available })
    }

    /// Borrows the partitions in the form that the core's assigners take.
    pub(crate) fn as_partitions(&self) -> Partitions<'_> {
        match &self.available {
            Some(ids) => Partitions::available(self.count, ids),
            None => Partitions::all(self.count),
        }
    }
}
