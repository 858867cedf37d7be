//! `DropIn`, the native class behind the partitioners that replace a Kafka client's own:
//! `copartition.kafka_python`, `copartition.aiokafka` and `copartition.confluent`.
//!
//! A record is *unassigned* if its key does not determine a partition, which usually means that it
//! has no key. The `unassigned` policy decides where such a record goes.

use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::Instant;

use copartition::assign::{Partitions, UnassignedTopics};
use copartition::{ErrorId, PartitionCount, Unassigned};
use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;
use pyo3::types::{PyList, PySequence};

use crate::convert::argument::Argument;
use crate::convert::draw::RandomDraws;
use crate::convert::error::to_py_err;
use crate::convert::key::extract_optional_key;
use crate::convert::partition_count;
use crate::convert::pickle::{self, ReduceValue};
use crate::convert::text::{extract_name, extract_str};

/// A partitioner that a Python client calls for each record.
///
/// `unassigned` is the policy for records whose key does not determine a partition. `client` is
/// the client's own partitioner, which is called with the same arguments if that policy is
/// `client`, but with `None` as the key.
///
/// It is thread-safe, and takes no lock for records that are placed by their key.
///
/// >>> java = copartition._native.DropIn('java', 'round_robin')
/// >>> java('user-3', [0, 1, 2, 3, 4, 5], [0, 1])
/// 5
/// >>> java(None, [0, 1, 2, 3, 4, 5], [3])
/// 3
#[pyclass(frozen, subclass, module = "copartition._native")]
pub(crate) struct DropIn {
    drop_in: copartition::DropIn,
    /// Each topic's round-robin or sticky state.
    topics: Mutex<UnassignedTopics>,
    /// The client's own partitioner, to which unassigned records can be delegated.
    client: Option<Py<PyAny>>,
}

#[pymethods]
impl DropIn {
    #[new]
    #[pyo3(signature = (partitioner, unassigned, client = None))]
    fn new(
        partitioner: &Bound<'_, PyAny>,
        unassigned: &Bound<'_, PyAny>,
        client: Option<Py<PyAny>>,
    ) -> PyResult<Self> {
        let partitioner_name = extract_name(partitioner, ErrorId::UnknownPartitioner)?;
        let policy_name = extract_name(unassigned, ErrorId::UnknownUnassigned)?;
        let drop_in = copartition::DropIn::named(partitioner_name, policy_name)
            .map_err(|error| to_py_err(partitioner.py(), &error))?;
        let topics = Mutex::new(UnassignedTopics::new(drop_in.unassigned()));
        Ok(Self { drop_in, topics, client })
    }

    /// Returns the record's partition, for a client that passes the topic's partitions but not its
    /// name. Unassigned records of all topics then share one round robin or sticky partition.
    ///
    /// As in the clients' own partitioners, the result is an element of `all_partitions`, so a
    /// caller can pass only some of a topic's partitions.
    fn __call__<'py>(
        &self,
        py: Python<'py>,
        key: &Bound<'py, PyAny>,
        all_partitions: &Bound<'py, PyAny>,
        available: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let candidates = to_sequence(all_partitions)?;
        let count = i64::try_from(candidates.len()?)?;
        let count = PartitionCount::try_from(count).map_err(|error| to_py_err(py, &error))?;

        if let Some(index) = self.place_by_key(key, count)? {
            return select_candidate(&candidates, index, count);
        }

        let mut index = None;
        if self.drop_in.unassigned() != Unassigned::Client {
            let available = find_indices(&candidates, available)?;
            index = self.place_unassigned(py, "", Partitions::available(count, &available))?;
        }
        match (index, &self.client) {
            (Some(index), _) => candidates.get_item(index as usize),
            (None, Some(client)) => client.bind(py).call1((py.None(), all_partitions, available)),
            (None, None) => Ok(py.None().into_bound(py)),
        }
    }

    /// Returns the key's partition, or `None` if the key does not determine a partition.
    ///
    /// >>> copartition._native.DropIn('java', 'client').partition_of('user-3', 6)
    /// 5
    fn partition_of(
        &self,
        key: &Bound<'_, PyAny>,
        partitions: &Bound<'_, PyAny>,
    ) -> PyResult<Option<u32>> {
        self.place_by_key(key, partition_count::extract(partitions)?)
    }

    /// Returns the partition of the topic's next unassigned record, or `None` if the client itself
    /// must place it.
    ///
    /// `available` holds the ids of the partitions that have a leader; `None` means all.
    ///
    /// >>> java = copartition._native.DropIn('java', 'round_robin')
    /// >>> java.next_unassigned('orders', 6, {4})
    /// 4
    #[pyo3(signature = (topic, partitions, available = None))]
    fn next_unassigned(
        &self,
        topic: &Bound<'_, PyAny>,
        partitions: &Bound<'_, PyAny>,
        available: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Option<u32>> {
        let count = partition_count::extract(partitions)?;
        let name = extract_str(topic, "topic")?;
        if self.drop_in.unassigned() == Unassigned::Client {
            return Ok(None);
        }

        let available = available.map(|ids| extract_ids_below(ids, count)).transpose()?;
        let partitions = match &available {
            Some(ids) => Partitions::available(count, ids),
            None => Partitions::all(count),
        };
        self.place_unassigned(topic.py(), name, partitions)
    }

    /// The partitioner's canonical name.
    ///
    /// >>> copartition._native.DropIn('murmur2_random', 'client').partitioner
    /// 'librdkafka:murmur2_random'
    #[getter]
    fn partitioner(&self) -> &'static str {
        self.drop_in.partitioner().name()
    }

    /// The policy for records whose key does not determine a partition.
    ///
    /// >>> copartition._native.DropIn('java', 'sticky').unassigned
    /// 'sticky'
    #[getter(unassigned)]
    fn unassigned_name(&self) -> &'static str {
        self.drop_in.unassigned().name()
    }

    /// Whether the client itself places every record without a key.
    ///
    /// >>> [copartition._native.DropIn(name, 'client').leaves_keyless
    /// ...     for name in ('librdkafka:murmur2_random', 'librdkafka:murmur2')]
    /// [True, False]
    #[getter]
    fn leaves_keyless(&self) -> bool {
        self.drop_in.leaves_null_key()
    }

    /// The value of librdkafka's `partitioner` setting that behaves like this drop-in, if any.
    #[getter(_librdkafka_setting)]
    fn librdkafka_setting(&self) -> Option<&'static str> {
        self.drop_in.librdkafka_setting()
    }

    fn __repr__(&self) -> String {
        let (name, unassigned) = self.settings();
        format!("partitioner('{name}', unassigned='{unassigned}')")
    }

    /// Two instances are equal if they have the same class and settings. The round-robin or sticky
    /// state is ignored, so that an instance's hash never changes.
    fn __eq__(slf: &Bound<'_, Self>, other: &Bound<'_, Self>) -> bool {
        slf.get_type().is(other.get_type()) && slf.get().settings() == other.get().settings()
    }

    fn __hash__(&self, py: Python<'_>) -> PyResult<isize> {
        self.settings().into_pyobject(py)?.hash()
    }

    /// Pickles only the settings, so a copy starts with fresh round-robin or sticky state.
    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> PyResult<ReduceValue<'py>> {
        let (name, unassigned) = slf.get().settings();
        pickle::reduce(slf.py(), "partitioner", (slf.get_type(), name, unassigned))
    }
}

impl DropIn {
    /// Returns the core's drop-in: the partitioner, and the policy for unassigned records.
    pub(crate) const fn as_core(&self) -> &copartition::DropIn {
        &self.drop_in
    }

    /// Returns the names of the partitioner and of the policy for unassigned records.
    fn settings(&self) -> (&'static str, &'static str) {
        (self.partitioner(), self.unassigned_name())
    }

    /// Returns the key's partition, or `None` if the record is unassigned.
    #[inline]
    fn place_by_key(&self, key: &Bound<'_, PyAny>, count: PartitionCount) -> PyResult<Option<u32>> {
        let bytes = extract_optional_key(key, None, Argument::Key)?;
        self.drop_in.partition(bytes.as_deref(), count).map_err(|error| to_py_err(key.py(), &error))
    }

    /// Returns the partition for a topic's next unassigned record, or `None` if the client must
    /// choose it.
    fn place_unassigned(
        &self,
        py: Python<'_>,
        topic: &str,
        partitions: Partitions<'_>,
    ) -> PyResult<Option<u32>> {
        // Draw the random number first, because no Python code may run while the lock is held.
        let draws = RandomDraws::new(py, None);
        let random_number = draws.next();
        draws.finish(())?;

        let mut topics = self.topics.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(topics.partition(topic, partitions, now_ms(), || random_number))
    }
}

/// Returns the partitions as a sequence. A collection without an order, such as a set, is sorted.
#[inline]
fn to_sequence<'py>(partitions: &Bound<'py, PyAny>) -> PyResult<Bound<'py, PySequence>> {
    if let Ok(sequence) = partitions.cast::<PySequence>() {
        return Ok(sequence.clone());
    }
    let list = partitions.py().get_type::<PyList>().call1((partitions,))?.cast_into::<PyList>()?;
    list.sort()?;
    Ok(list.into_sequence())
}

/// Returns the partition of a key that hashes to `index` among `count` candidates.
///
/// The order of a list of all partitions is ignored, because aiokafka makes that list from a set.
#[inline]
fn select_candidate<'py>(
    candidates: &Bound<'py, PySequence>,
    index: u32,
    count: PartitionCount,
) -> PyResult<Bound<'py, PyAny>> {
    let candidate = candidates.get_item(index as usize)?;
    if candidate.extract::<u32>().is_ok_and(|id| id == index) {
        return Ok(candidate);
    }

    // An id beyond the count shows that partitions were left out. A sorted list ends with one.
    for position in (0..count.get() as usize).rev() {
        if candidates.get_item(position)?.extract::<u32>().is_ok_and(|id| id >= count.get()) {
            return Ok(candidate);
        }
    }
    index.into_bound_py_any(candidates.py())
}

/// Returns the index in `candidates` of each partition id, and skips the ids that are not there.
fn find_indices(candidates: &Bound<'_, PySequence>, ids: &Bound<'_, PyAny>) -> PyResult<Vec<u32>> {
    let count = candidates.len()?;
    let mut indices = Vec::with_capacity(ids.len().unwrap_or(0));
    for id in ids.try_iter()? {
        let id = id?;
        let number: u32 = id.extract()?;
        // In the list of all of a topic's partitions, each id is its own index.
        if (number as usize) < count && candidates.get_item(number as usize)?.eq(&id)? {
            indices.push(number);
        } else if candidates.contains(&id)? {
            indices.push(u32::try_from(candidates.index(&id)?)?);
        }
    }
    Ok(indices)
}

/// Extracts the partition ids that are below `count`, and skips the others.
///
/// A larger id is not an error: the client fetches all partitions and the available partitions at
/// different times, and the topic may have grown in between.
fn extract_ids_below(ids: &Bound<'_, PyAny>, count: PartitionCount) -> PyResult<Vec<u32>> {
    let mut valid_ids = Vec::with_capacity(ids.len().unwrap_or(0));
    for id in ids.try_iter()? {
        let id: u32 = id?.extract()?;
        if id < count.get() {
            valid_ids.push(id);
        }
    }
    Ok(valid_ids)
}

/// Returns the milliseconds since this function's first call, from a monotonic clock.
pub(crate) fn now_ms() -> u64 {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    u64::try_from(START.elapsed().as_millis()).unwrap_or(u64::MAX)
}
