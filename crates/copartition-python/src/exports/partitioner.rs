//! `partition` and `Partitioner`: each reads its arguments, and asks the core for the partition.

use std::hash::{Hash, Hasher};

use copartition::{ErrorId, PartitionCount};
use pyo3::prelude::*;
use pyo3::types::{PyString, PyType};

use crate::columns::batch;
use crate::columns::key_batch::KeyBatch;
use crate::convert::error::{raise_not_text, to_py_err, type_error};
use crate::convert::text::extract_str;
use crate::convert::{key, partition_count};
use crate::raw::name_cache;

/// Returns the partition to which a client sends a key, or `None` if the key does not decide it.
///
/// The default is Java's `(murmur2(key) & 0x7fffffff) % partitions`, which kafka-python has too.
///
/// `key` is `str` (its UTF-8), a bytes-like object, or `None` for no key; zero bytes are an empty
/// key, which is a key. `partitions` is the topic's partition count, 1 to 2147483647. `partitioner`
/// is `client[@version][:setting]`, an alias or a rule's name. It returns `None` if the client or
/// its caller chooses the partition when it sends. `key_format` is how text, a number, a `bool` or a
/// `uuid.UUID` becomes bytes: `int`, `long`, `double`, `uuid`, `hex`, ...; all but text need one.
/// `json` only puts text in JSON's quotes, and does not escape what is not ASCII. For other values,
/// or if the producer uses `json.dumps`, pass the serialized JSON as the key, without a format.
///
/// Raises `KeyTypeError`, or `Error` with the code `partition_count`, `unknown_partitioner` or
/// `refused`.
///
/// >>> copartition.partition('user-3', 6)
/// 5
/// >>> copartition.partition(b'user-3', 6, partitioner='librdkafka')
/// 0
/// >>> copartition.partition(None, 6) is None
/// True
/// >>> copartition.partition(42, 6, key_format='long')
/// 4
// When the module is loaded, `raw/fast_path.rs` takes this function's name. It answers the usual calls
// itself, by the same steps, and passes all others on to this function.
#[pyfunction]
#[pyo3(
    signature = (key, partitions, partitioner = None, *, key_format = None),
    text_signature = "(key, partitions, partitioner='java', *, key_format=None)"
)]
pub(crate) fn partition(
    key: &Bound<'_, PyAny>,
    partitions: &Bound<'_, PyAny>,
    #[pyo3(from_py_with = keep_explicit_none)] partitioner: Option<Bound<'_, PyAny>>,
    key_format: Option<&Bound<'_, PyAny>>,
) -> PyResult<Option<u32>> {
    let n = partition_count::extract(partitions)?;
    let partitioner = match &partitioner {
        Some(name) => extract_partitioner(name)?,
        None => find_partitioner(key.py(), copartition::Partitioner::DEFAULT_NAME)?,
    };
    let bytes = key::read_formatted(key, key_format)?;
    partitioner.partition(bytes.as_deref(), n).map_err(|error| to_py_err(key.py(), &error))
}

/// Places keys like one client's partitioner, with a fixed number of partitions.
///
/// `name` is `client[@version][:setting]`, an alias or a rule's name, as `partitioners()` lists
/// them; `partitions` is the topic's partition count, 1 to 2147483647. Partitioners are immutable,
/// hashable and picklable, and any number of threads may share one. Two are equal if their full
/// names and their counts are. The name can also be passed as `partitioner=`.
///
/// Raises `Error` with the code `unknown_partitioner` or `partition_count`, and `TypeError` for a
/// name that is not a `str`.
///
/// >>> java = copartition.Partitioner('java', 6)
/// >>> [java.partition(f'user-{n}') for n in range(1, 7)]
/// [2, 2, 5, 1, 4, 5]
/// >>> copartition.Partitioner('confluent-kafka', 6)
/// Partitioner('librdkafka:consistent_random', 6)
#[pyclass(frozen, eq, hash, module = "copartition")]
pub(crate) struct Partitioner {
    pub(crate) partitioner: &'static copartition::Partitioner,
    pub(crate) n: PartitionCount,
}

#[pymethods]
impl Partitioner {
    #[new]
    #[pyo3(signature = (name = None, partitions = None, *, partitioner = None), text_signature = "(name, partitions)")]
    fn new<'py>(
        py: Python<'py>,
        #[pyo3(from_py_with = keep_explicit_none)] name: Option<Bound<'py, PyAny>>,
        #[pyo3(from_py_with = keep_explicit_none)] partitions: Option<Bound<'py, PyAny>>,
        #[pyo3(from_py_with = keep_explicit_none)] partitioner: Option<Bound<'py, PyAny>>,
    ) -> PyResult<Self> {
        let is_text = |name: &Bound<'_, PyAny>| name.is_instance_of::<PyString>();
        let (name, partitions) = match (name, partitions, partitioner) {
            (Some(name), Some(count), None) | (None, Some(count), Some(name)) => (name, count),
            // The count comes first in `Partitioner(6, partitioner='java')`, as in `partition`.
            (Some(count), None, Some(name)) if !is_text(&count) => (name, count),
            (Some(_), _, Some(_)) => return Err(constructor_error(py, "two names")),
            (Some(name), None, None) | (None, None, Some(name)) if is_text(&name) => {
                return Err(constructor_error(py, "no partition count"));
            }
            _ => return Err(constructor_error(py, "no name")),
        };
        Ok(Self {
            partitioner: extract_partitioner(&name)?,
            n: partition_count::extract(&partitions)?,
        })
    }

    /// Returns the partition of the key, or `None` when the key does not decide it.
    ///
    /// `key` is `str` (its UTF-8), a bytes-like object, or `None` for no key; zero bytes are an empty
    /// key, which is a key. It returns `None` if the client or its caller chooses the partition when it
    /// sends. `key_format` is as in the function `partition`. Raises `KeyTypeError`, or `Error` with the
    /// code `refused`.
    ///
    /// >>> java = copartition.Partitioner('java', 12)
    /// >>> java.partition('kafka'), java.partition(b''), java.partition(None)
    /// (4, 9, None)
    /// >>> java.partition(42, key_format='long')
    /// 4
    // `raw/fast_path.rs` stands in front of this method too.
    #[pyo3(signature = (key, /, *, key_format = None))]
    fn partition(
        &self,
        key: &Bound<'_, PyAny>,
        key_format: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Option<u32>> {
        let bytes = key::read_formatted(key, key_format)?;
        let placed = self.partitioner.partition(bytes.as_deref(), self.n);
        placed.map_err(|error| to_py_err(key.py(), &error))
    }

    /// Returns the 32-bit hash of the key, unsigned.
    ///
    /// `key_format` is as in `partition`. Java prints the same 32 bits signed. Raises `Error` with the
    /// code `no_hash` if the client ignores keys, or if its hash has more than 32 bits.
    ///
    /// >>> copartition.Partitioner('java', 12).hash('kafka')
    /// 3496464228
    #[pyo3(signature = (key, /, *, key_format = None))]
    fn hash(&self, key: &Bound<'_, PyAny>, key_format: Option<&Bound<'_, PyAny>>) -> PyResult<u32> {
        let data = key::read_hashed(key, key_format)?;
        self.partitioner.hash(&data).map_err(|error| to_py_err(key.py(), &error))
    }

    /// Returns the partition of each key, in the same kind of object as the keys.
    ///
    /// For a list or another iterable of keys it returns a list of partitions, with `None` if the
    /// key does not decide it. For a NumPy array it returns an int32 array, with -1. For a column of
    /// pandas, Polars or pyarrow it returns a column of the same library, with nulls; in pandas it
    /// has the same index. For other objects with an Arrow column, such as DuckDB's, it returns a
    /// `Column`.
    ///
    /// `column` is the name of a table's column. `key_format` is how texts and whole numbers become
    /// bytes, as on the command line: `int`, `long`, `short`, `hex`, ...; numbers need one. Columns
    /// are not copied, and other threads can run at the same time.
    ///
    /// Raises `KeyTypeError`, and `Error` with the code `refused`, or `offsets` for an invalid
    /// column.
    ///
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> java.partition_batch(['user-1', b'user-3', None])
    /// [2, 5, None]
    /// >>> java.partition_batch([42, -1], key_format='long')
    /// [4, 5]
    #[pyo3(signature = (keys, /, *, column = None, key_format = None))]
    fn partition_batch<'py>(
        &self,
        keys: &Bound<'py, PyAny>,
        column: Option<&Bound<'py, PyAny>>,
        key_format: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let given = KeyBatch::extract(keys, column, key_format)?;
        batch::partition(keys.py(), self.partitioner, self.n, given)
    }

    /// Returns the 32-bit hash of each key, unsigned, in the same kind of object as the keys.
    ///
    /// `keys` is as in `partition_batch`. A null key has no hash: the result is `None` or null, and
    /// for NumPy `KeyTypeError`. Arrays are uint32. Raises `Error` with the code `no_hash`, like
    /// `hash`.
    ///
    /// >>> copartition.Partitioner('java', 12).hash_batch(['kafka', None])
    /// [3496464228, None]
    #[pyo3(signature = (keys, /, *, column = None, key_format = None))]
    fn hash_batch<'py>(
        &self,
        keys: &Bound<'py, PyAny>,
        column: Option<&Bound<'py, PyAny>>,
        key_format: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<Bound<'py, PyAny>> {
        let given = KeyBatch::extract(keys, column, key_format)?;
        batch::hash(keys.py(), self.partitioner, given)
    }

    /// Returns how many of the keys go to each partition, and how many do not decide it.
    ///
    /// `keys` is as in `partition_batch`.
    ///
    /// >>> java = copartition.Partitioner('java', 6)
    /// >>> java.count_batch(['user-1', 'user-2', 'user-3', None])
    /// ([0, 0, 2, 0, 0, 1], 1)
    #[pyo3(signature = (keys, /, *, column = None, key_format = None))]
    fn count_batch<'py>(
        &self,
        keys: &Bound<'py, PyAny>,
        column: Option<&Bound<'py, PyAny>>,
        key_format: Option<&Bound<'py, PyAny>>,
    ) -> PyResult<(Vec<u64>, u64)> {
        let given = KeyBatch::extract(keys, column, key_format)?;
        batch::count(keys.py(), self.partitioner, self.n, given)
    }

    /// The name that always means this partitioner.
    ///
    /// >>> copartition.Partitioner('murmur2_random', 6).name
    /// 'librdkafka:murmur2_random'
    #[getter]
    fn name(&self) -> &'static str {
        self.partitioner.name()
    }

    /// The number of partitions.
    ///
    /// >>> copartition.Partitioner('java', 6).partitions
    /// 6
    #[getter]
    fn partitions(&self) -> u32 {
        self.n.get()
    }

    /// What happens to a key: a rule's name, or `ignored:` and how the client chooses instead.
    ///
    /// >>> copartition.Partitioner('java', 6).keyed
    /// 'murmur2'
    /// >>> copartition.Partitioner('kafka-go', 6).keyed
    /// 'ignored:round_robin'
    #[getter]
    fn keyed(&self) -> String {
        self.partitioner.keyed().to_string()
    }

    /// What happens to an empty key: `hashed`, or how the client chooses, such as `sticky`.
    ///
    /// >>> copartition.Partitioner('java', 6).empty_key
    /// 'hashed'
    /// >>> copartition.Partitioner('librdkafka', 6).empty_key
    /// 'sticky'
    #[getter]
    fn empty_key(&self) -> String {
        self.partitioner.empty_key().to_string()
    }

    /// What happens without a key: how the client chooses, such as `sticky`, `hashed_as_empty`,
    /// `partition_0` or `refused`.
    ///
    /// >>> copartition.Partitioner('java', 6).null_key
    /// 'built_in'
    /// >>> copartition.Partitioner('librdkafka:murmur2', 6).null_key
    /// 'hashed_as_empty'
    #[getter]
    fn null_key(&self) -> String {
        self.partitioner.null_key().to_string()
    }

    /// What the client hashes: `key`, or another input such as `database` or `partition_key`.
    /// `partition` hashes the bytes that it gets, so pass it this input.
    ///
    /// >>> copartition.Partitioner('java', 6).hashed_input
    /// 'key'
    /// >>> copartition.Partitioner('maxwell', 6).hashed_input
    /// 'database'
    #[getter]
    fn hashed_input(&self) -> &'static str {
        self.partitioner.hashed_input().name()
    }

    /// The client's setting that chooses the hashed input; `None` if the key is hashed.
    ///
    /// >>> copartition.Partitioner('maxwell', 6).input_setting
    /// 'producer_partition_by'
    #[getter]
    fn input_setting(&self) -> Option<&'static str> {
        self.partitioner.input_setting()
    }

    fn __repr__(&self) -> String {
        format!("Partitioner('{}', {})", self.partitioner.name(), self.n.get())
    }

    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> (Bound<'py, PyType>, (&'static str, u32)) {
        (slf.get_type(), (slf.get().name(), slf.get().partitions()))
    }
}

impl PartialEq for Partitioner {
    fn eq(&self, other: &Self) -> bool {
        self.n == other.n && self.partitioner.name() == other.partitioner.name()
    }
}

impl Hash for Partitioner {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.partitioner.name().hash(state);
        self.n.hash(state);
    }
}

/// Returns the partition of `__consumer_offsets` that holds a consumer group.
///
/// The same formula gives the partition of a transactional id in `__transaction_state`.
/// `partitions` is that topic's partition count, 50 unless the brokers have another setting. The
/// formula is Apache Kafka's; other brokers may differ. Raises `KeyTypeError` for a group that is
/// not a `str`.
///
/// >>> copartition.group_partition('my-group')
/// 12
#[pyfunction]
#[pyo3(
    signature = (group, partitions = None),
    text_signature = "(group, partitions=50)"
)]
pub(crate) fn group_partition(
    group: &Bound<'_, PyAny>,
    #[pyo3(from_py_with = keep_explicit_none)] partitions: Option<Bound<'_, PyAny>>,
) -> PyResult<u32> {
    let n = match &partitions {
        Some(count) => partition_count::extract(count)?,
        None => copartition::COORDINATOR_PARTITIONS,
    };
    Ok(copartition::group_partition(extract_str(group, "key")?, n))
}

/// Reads the argument directly, so that an explicit `None` does not mean the default.
#[expect(clippy::unnecessary_wraps, reason = "pyo3 wants a result")]
pub(crate) fn keep_explicit_none<'py>(
    argument: &Bound<'py, PyAny>,
) -> PyResult<Option<Bound<'py, PyAny>>> {
    Ok(Some(argument.clone()))
}

fn extract_partitioner(name: &Bound<'_, PyAny>) -> PyResult<&'static copartition::Partitioner> {
    match name.cast::<PyString>() {
        Ok(text) => find_partitioner(name.py(), text.to_str()?),
        Err(_) => Err(raise_not_text(name, ErrorId::UnknownPartitioner)),
    }
}

fn find_partitioner(py: Python<'_>, name: &str) -> PyResult<&'static copartition::Partitioner> {
    let found = match name_cache::get(name.as_bytes()) {
        Some(found) => return Ok(found),
        None => copartition::Partitioner::named(name).map_err(|error| to_py_err(py, &error))?,
    };
    name_cache::insert(name.as_bytes(), found);
    Ok(found)
}

#[cold]
fn constructor_error(py: Python<'_>, got: &str) -> PyErr {
    let wanted = "a client's name and the partition count, as in Partitioner('java', 6)";
    type_error(py, &copartition::Error::argument_type("the arguments", wanted, got))
}
