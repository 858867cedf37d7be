//! `DropIn`, which all drop-in modules for Python clients use.

use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::Instant;

use copartition::assign::{Partitions, UnassignedTopics};
use copartition::{ErrorId, PartitionCount, Unassigned};
use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;
use pyo3::types::{PyString, PyTuple};

use crate::convert::draw::RandomDraws;
use crate::convert::error::{raise_not_text, to_py_err};
use crate::convert::text::extract_str;
use crate::convert::{key, partition_count};

/// A partitioner that Python clients call for each record. It places unassigned records too.
///
/// `client` is the client's own partitioner for records without a key. It is called with the same
/// arguments.
///
/// Any number of threads may share one. Keyed records need no lock.
///
/// >>> java = copartition._native.DropIn('java', 'round_robin')
/// >>> java('user-3', [0, 1, 2, 3, 4, 5], [0, 1])
/// 5
/// >>> java(None, [0, 1, 2, 3, 4, 5], [3])
/// 3
#[pyclass(frozen, subclass, module = "copartition._native")]
pub(crate) struct DropIn {
    drop_in: copartition::DropIn,
    topics: Mutex<UnassignedTopics>,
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
        let name = text(partitioner, ErrorId::UnknownPartitioner)?;
        let drop_in =
            copartition::DropIn::named(name, text(unassigned, ErrorId::UnknownUnassigned)?)
                .map_err(|error| to_py_err(partitioner.py(), &error))?;
        let topics = Mutex::new(UnassignedTopics::new(drop_in.unassigned()));
        Ok(Self { drop_in, topics, client })
    }

    /// Returns the record's partition, for a client that passes the topic's partitions but not its
    /// name. Unassigned records of all topics then share one round robin or sticky partition.
    fn __call__<'py>(
        &self,
        py: Python<'py>,
        key: &Bound<'py, PyAny>,
        all_partitions: &Bound<'py, PyAny>,
        available: &Bound<'py, PyAny>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let n = i64::try_from(all_partitions.len()?)?;
        let n = PartitionCount::try_from(n).map_err(|error| to_py_err(py, &error))?;
        let placed = match self.keyed(key, n)? {
            Some(partition) => Some(partition),
            None => self.unassigned(py, "", n, Some(available))?,
        };
        match (placed, &self.client) {
            (Some(partition), _) => partition.into_bound_py_any(py),
            (None, Some(client)) => client.bind(py).call1((py.None(), all_partitions, available)),
            (None, None) => Ok(py.None().into_bound(py)),
        }
    }

    /// Returns the partition of the key, or `None` when the key does not decide it.
    ///
    /// >>> copartition._native.DropIn('java', 'client').partition_of('user-3', 6)
    /// 5
    fn partition_of(
        &self,
        key: &Bound<'_, PyAny>,
        partitions: &Bound<'_, PyAny>,
    ) -> PyResult<Option<u32>> {
        self.keyed(key, partition_count::extract(partitions)?)
    }

    /// Returns the partition of the topic's next unassigned record, or `None` if the client itself
    /// must place it.
    ///
    /// `available` are the ids of the partitions that have a leader; `None` means all.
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
        let n = partition_count::extract(partitions)?;
        self.unassigned(topic.py(), extract_str(topic, "topic")?, n, available)
    }

    /// The name that always means this partitioner.
    ///
    /// >>> copartition._native.DropIn('murmur2_random', 'client').partitioner
    /// 'librdkafka:murmur2_random'
    #[getter]
    fn partitioner(&self) -> &'static str {
        self.drop_in.partitioner().name()
    }

    /// What happens to unassigned records.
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

    #[getter(_librdkafka_setting)]
    fn librdkafka_setting(&self) -> Option<&'static str> {
        self.drop_in.librdkafka_setting()
    }

    fn __repr__(&self) -> String {
        let (name, unassigned) = self.settings();
        format!("partitioner('{name}', unassigned='{unassigned}')")
    }

    /// Drop-ins of one class are equal if they have the same settings. The position of a round robin
    /// or sticky partition does not count, so that the hash never changes.
    fn __eq__(slf: &Bound<'_, Self>, other: &Bound<'_, Self>) -> bool {
        slf.get_type().is(other.get_type()) && slf.get().settings() == other.get().settings()
    }

    fn __hash__(&self, py: Python<'_>) -> PyResult<isize> {
        self.settings().into_pyobject(py)?.hash()
    }

    /// A copy, also one in another process, starts a new round robin or sticky partition.
    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> PyResult<Bound<'py, PyTuple>> {
        (slf.get_type(), slf.get().settings()).into_pyobject(slf.py())
    }
}

impl DropIn {
    /// Returns the partitioner and the choice for unassigned records.
    pub(crate) const fn get(&self) -> &copartition::DropIn {
        &self.drop_in
    }

    /// Returns the names of the partitioner and of the choice for unassigned records.
    fn settings(&self) -> (&'static str, &'static str) {
        (self.partitioner(), self.unassigned_name())
    }

    #[inline]
    fn keyed(&self, key: &Bound<'_, PyAny>, n: PartitionCount) -> PyResult<Option<u32>> {
        let bytes = key::read(key)?;
        self.drop_in.partition(bytes.as_deref(), n).map_err(|error| to_py_err(key.py(), &error))
    }

    fn unassigned(
        &self,
        py: Python<'_>,
        topic: &str,
        n: PartitionCount,
        available: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Option<u32>> {
        if self.drop_in.unassigned() == Unassigned::Client {
            return Ok(None);
        }
        let available = available.map(|ids| below(ids, n)).transpose()?;
        let partitions = match &available {
            Some(ids) => Partitions::available(n, ids),
            None => Partitions::all(n),
        };
        // No Python code runs while it is locked: the draw is made before.
        let draws = RandomDraws::new(py, None);
        let draw = draws.next();
        draws.finish(())?;
        let mut topics = self.topics.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(topics.partition(topic, partitions, now_ms(), || draw))
    }
}

/// Only ids below `n`: the client read its two lists at different times, and the topic may have
/// grown in between.
fn below(ids: &Bound<'_, PyAny>, n: PartitionCount) -> PyResult<Vec<u32>> {
    let mut below = Vec::with_capacity(ids.len().unwrap_or(0));
    for id in ids.try_iter()? {
        let id: u32 = id?.extract()?;
        if id < n.get() {
            below.push(id);
        }
    }
    Ok(below)
}

pub(crate) fn now_ms() -> u64 {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    u64::try_from(START.elapsed().as_millis()).unwrap_or(u64::MAX)
}

fn text<'a>(name: &'a Bound<'_, PyAny>, id: ErrorId) -> PyResult<&'a str> {
    name.cast::<PyString>().map_err(|_| raise_not_text(name, id))?.to_str()
}
