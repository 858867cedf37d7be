//! `copartition.assign.java_partition_order`, the order in which a Java producer lists a topic's
//! partitions. The assigners need this order to reproduce Java's choices for records without a key.

use copartition::assign;
use pyo3::prelude::*;

use crate::convert::error::to_py_err;
use crate::convert::text::extract_str;
use crate::convert::{integer, partition_count};

/// Returns a topic's partitions in the order in which a Java producer lists them.
///
/// Since kafka-clients 2.2 this is the iteration order of a hash map. It depends on the topic's
/// name and on `total`, the number of partitions in all topics that the producer knows, including
/// this topic. `total` defaults to `partitions`, which is also its minimum. To get an assigner's
/// `available` argument, remove the partitions that have no leader from this list.
///
/// Raises `Error` with the code `key_range` for more than 2^20 partitions.
///
/// >>> copartition.assign.java_partition_order('t', 3)
/// [1, 0, 2]
#[pyfunction]
#[pyo3(signature = (topic, partitions, total = None))]
pub(crate) fn java_partition_order(
    py: Python<'_>,
    topic: &Bound<'_, PyAny>,
    partitions: &Bound<'_, PyAny>,
    total: Option<&Bound<'_, PyAny>>,
) -> PyResult<Vec<u32>> {
    let topic = extract_str(topic, "topic")?;
    let count = partition_count::extract(partitions)?;
    let total = match total {
        Some(total) => integer::extract_in_range(total, "total", 0..=i32::MAX as u32)?,
        None => count.get(),
    };
    assign::java_partition_order(topic, count, total).map_err(|error| to_py_err(py, &error))
}
