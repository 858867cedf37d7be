//! `copartition.assign.StickyCache`, which reproduces Kafka's sticky partitioner (KIP-480) for
//! records without a key. It wraps [`assign::StickyCache`], and takes random numbers from Python.

use std::sync::{Mutex, MutexGuard, PoisonError};

use copartition::assign;
use pyo3::prelude::*;

use crate::convert::draw::RandomDraws;
use crate::convert::integer;
use crate::convert::topic_partitions::TopicPartitions;

/// Sends a topic's records to the same partition until a record starts a new batch (KIP-480).
///
/// By default it behaves like kafka-clients 2.4 to 3.2 for records without a key, and like versions
/// up to 3.9 with `DefaultPartitioner` or `UniformStickyPartitioner` set. `kafka_python` selects
/// the `StickyPartitioner` of kafka-python 3, which also leaves a partition that is no longer
/// available.
///
/// A method's `draw` argument is called without arguments whenever the real client would draw a
/// random number. It must return a signed 32-bit integer, like Java's `nextInt()`. The default uses
/// `random.getrandbits(32)`, so `random.seed` makes it repeatable. If `draw` always returns the
/// same number, a call may never end. If `draw` raises, the state is unchanged.
///
/// It is thread-safe. If two threads choose a partition at the same time, the first choice is kept
/// and the second call tries again, as in Java.
///
/// >>> assigner = copartition.assign.StickyCache()
/// >>> sticky = assigner.partition(6)
/// >>> assigner.partition(6) == sticky, assigner.on_new_batch(sticky, 6) == sticky
/// (True, False)
#[pyclass(frozen, module = "copartition.assign")]
pub(crate) struct StickyCache(Mutex<assign::StickyCache>);

#[pymethods]
impl StickyCache {
    #[new]
    #[pyo3(signature = (*, kafka_python = false))]
    fn new(kafka_python: bool) -> Self {
        let cache = if kafka_python {
            assign::StickyCache::kafka_python()
        } else {
            assign::StickyCache::new()
        };
        Self(Mutex::new(cache))
    }

    /// Returns the sticky partition, and chooses it first if there is none.
    ///
    /// >>> copartition.assign.StickyCache().partition(6, draw=lambda: 10)
    /// 4
    #[pyo3(signature = (partitions, available = None, draw = None))]
    fn partition(
        &self,
        partitions: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
        draw: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<u32> {
        let py = partitions.py();
        let partitions = TopicPartitions::extract(partitions, available)?;
        self.update(py, draw, |cache, draws| {
            cache.partition(partitions.as_partitions(), || draws.next())
        })
    }

    /// Switches the sticky partition, because a record for partition `prev` starts a new batch.
    /// Returns the new sticky partition.
    ///
    /// If the sticky partition is no longer `prev`, another thread has already switched it, and it
    /// is kept. The result is `None` only with `kafka_python`, if no partition was chosen yet.
    ///
    /// >>> assigner = copartition.assign.StickyCache()
    /// >>> assigner.partition(6, draw=lambda: 10)
    /// 4
    /// >>> assigner.on_new_batch(4, 6, draw=lambda: 11)
    /// 5
    /// >>> assigner.on_new_batch(4, 6)
    /// 5
    #[pyo3(signature = (prev, partitions, available = None, draw = None))]
    fn on_new_batch(
        &self,
        prev: &Bound<'_, PyAny>,
        partitions: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
        draw: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Option<u32>> {
        let py = prev.py();
        let prev = integer::extract_in_range(prev, "prev", 0..=i32::MAX as u32)?;
        let partitions = TopicPartitions::extract(partitions, available)?;
        self.update(py, draw, |cache, draws| {
            cache.on_new_batch(prev, partitions.as_partitions(), || draws.next())
        })
    }

    /// Returns the partition to which the producer sends the next record without a key.
    ///
    /// `has_room` is called with a partition, and returns whether it has an open batch with room
    /// for the record. If not, the producer calls `on_new_batch` and asks again.
    ///
    /// >>> assigner = copartition.assign.StickyCache()
    /// >>> draws = iter([4, -1, 2])
    /// >>> assigner.place(3, lambda partition: False, draw=lambda: next(draws))
    /// 2
    #[pyo3(signature = (partitions, has_room, available = None, draw = None))]
    fn place(
        &self,
        partitions: &Bound<'_, PyAny>,
        has_room: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
        draw: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<u32> {
        let py = partitions.py();
        let partitions = TopicPartitions::extract(partitions, available)?;
        self.update(py, draw, |cache, draws| {
            // After an exception, report that there is room, so that the assigner stops asking.
            let has_room = |partition| {
                draws.try_call(|| has_room.call1((partition,))?.is_truthy()).unwrap_or(true)
            };
            cache.place(partitions.as_partitions(), has_room, || draws.next())
        })
    }
}

impl StickyCache {
    /// Runs `operation` on a copy of the cache, and stores the copy if no other thread has changed
    /// the cache meanwhile. Otherwise it retries, like a compare-and-swap loop.
    ///
    /// The lock cannot be held during `operation`, because drawing a number runs Python code. Two
    /// threads could then deadlock, and so could a `draw` callable that uses this cache itself.
    fn update<T>(
        &self,
        py: Python<'_>,
        draw: Option<&Bound<'_, PyAny>>,
        operation: impl Fn(&mut assign::StickyCache, &RandomDraws<'_, '_>) -> T,
    ) -> PyResult<T> {
        loop {
            let original = self.lock().clone();
            let mut updated = original.clone();

            let draws = RandomDraws::new(py, draw);
            let result = operation(&mut updated, &draws);
            let result = draws.finish(result)?;

            let mut current = self.lock();
            if *current == original {
                *current = updated;
                return Ok(result);
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, assign::StickyCache> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
