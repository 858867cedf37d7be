//! `copartition.assign.RoundRobin`, which reproduces how round-robin producers place records whose
//! key does not determine a partition. It wraps [`assign::RoundRobin`] in a mutex.

use std::sync::{Mutex, PoisonError};

use copartition::assign;
use pyo3::prelude::*;

use crate::convert::argument::keep_explicit_none;
use crate::convert::integer;
use crate::convert::topic_partitions::TopicPartitions;

/// Places each record on the next partition in turn. An instance holds the counter of one topic.
///
/// By default it behaves like `RoundRobinPartitioner` of kafka-clients 4, whose counter starts at 0
/// and drops its sign bit. `counter` sets another initial value, as in kafka-clients up to 2.3 and
/// in kafkajs for records without a key. With `resetting`, the counter restarts at 0 if the list of
/// partitions becomes shorter than the counter, as in Sarama and franz-go.
///
/// It is thread-safe, and each call advances the counter once.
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
        let assigner = if resetting {
            assign::RoundRobin::resetting_at(counter)
        } else {
            assign::RoundRobin::starting_at(counter)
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
        // The arguments are extracted first, because no Python code may run while the lock is held.
        let mut assigner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(assigner.partition(partitions.as_partitions()))
    }
}
