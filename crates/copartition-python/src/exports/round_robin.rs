//! Round robin.

use std::sync::{Mutex, PoisonError};

use copartition::assign;
use pyo3::prelude::*;

use crate::convert::integer;
use crate::convert::topic_partitions::TopicPartitions;
use crate::exports::partitioner::keep_explicit_none;

/// Places one record after the other on the next partition, with the counter of one topic.
///
/// Like `RoundRobinPartitioner` of kafka-clients 4, whose counter starts at 0 and drops its sign
/// bit. `counter` is another start, for kafka-clients up to 2.3 and kafkajs without a key.
/// `resetting` starts again at 0 if the list becomes shorter than the counter, like the round robin
/// of Sarama and franz-go.
///
/// Any number of threads may share one: each call uses one turn.
///
/// >>> assigner = copartition.assign.RoundRobin()
/// >>> [assigner.partition(3) for _ in range(4)]
/// [0, 1, 2, 0]
#[pyclass(frozen, module = "copartition.assign")]
pub(crate) struct RoundRobin(Mutex<assign::RoundRobin>);

#[pymethods]
impl RoundRobin {
    #[new]
    #[pyo3(
        signature = (counter = None, *, resetting = false),
        text_signature = "(counter=0, *, resetting=False)"
    )]
    fn new(
        #[pyo3(from_py_with = keep_explicit_none)] counter: Option<Bound<'_, PyAny>>,
        resetting: bool,
    ) -> PyResult<Self> {
        let counter = match &counter {
            Some(counter) => integer::extract_in_range(counter, "counter", 0..=u32::MAX)?,
            None => 0,
        };
        let assigner = match resetting {
            true => assign::RoundRobin::resetting_at(counter),
            false => assign::RoundRobin::starting_at(counter),
        };
        Ok(Self(Mutex::new(assigner)))
    }

    /// Returns the next record's partition and advances the counter.
    ///
    /// >>> assigner = copartition.assign.RoundRobin()
    /// >>> order = copartition.assign.java_partition_order('t', 3)
    /// >>> [assigner.partition(3, order) for _ in range(4)]
    /// [1, 0, 2, 1]
    #[pyo3(signature = (partitions, available = None))]
    fn partition(
        &self,
        partitions: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<u32> {
        let partitions = TopicPartitions::extract(partitions, available)?;
        // No Python code runs while it is locked.
        let mut assigner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(assigner.partition(partitions.as_partitions()))
    }
}
