//! The order in which a Java producer lists partitions.

use copartition::assign;
use pyo3::prelude::*;

use crate::convert::error::to_py_err;
use crate::convert::text::extract_str;
use crate::convert::{integer, partition_count};

/// Returns a topic's partitions in the order of a Java producer's list.
///
/// Since kafka-clients 2.2 the order is that of a hash map. It depends on the topic's name and on
/// `total`: the number of partitions of all topics that the producer knows, including this one. The
/// default and the minimum of `total` is `partitions`. For `available` of the assigners, use this
/// list without the partitions that have no leader.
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
    let n = partition_count::extract(partitions)?;
    let total = match total {
        Some(total) => integer::extract_in_range(total, "total", 0..=i32::MAX as u32)?,
        None => n.get(),
    };
    assign::java_partition_order(topic, n, total).map_err(|why| to_py_err(py, &why))
}
