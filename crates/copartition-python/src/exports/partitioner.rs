//! The main Python API: `partition`, the class `Partitioner`, and `group_partition`.
//!
//! Each function converts its arguments with [`crate::convert`], and calls the core crate. For the
//! most common argument types, [`crate::raw::fast_path`] handles `partition` and
//! `Partitioner.partition` before the functions in this file are reached.

use std::hash::{Hash, Hasher};

use copartition::{ErrorId, PartitionCount};
use pyo3::exceptions::PyTypeError;
use pyo3::prelude::*;
use pyo3::types::{PyString, PyTuple};

use crate::columns::batch;
use crate::columns::key_batch::KeyBatch;
use crate::convert::argument::{Argument, keep_explicit_none};
use crate::convert::error::{to_py_err, type_error, type_name};
use crate::convert::key::{extract_optional_key, extract_required_key};
use crate::convert::key_format::key_error_for;
use crate::convert::pickle::{self, ReduceValue};
use crate::convert::text::{extract_name, extract_str};
use crate::convert::{key_format, partition_count};
use crate::raw::name_cache;

/// Returns the partition to which a client sends a key, or `None` if the key does not determine it.
///
/// The default is Java's `(murmur2(key) & 0x7fffffff) % partitions`, which kafka-python also uses.
///
/// `key` is `str` (its UTF-8), a bytes-like object, or `None` for a record without a key. An empty
/// key is still a key. `partitions` is the topic's partition count, 1 to 2147483647. `partitioner`
/// is `client[@version][:setting]`, an alias or a rule's name. The result is `None` if the client
/// or its caller chooses the partition at the time of sending.
///
/// `key_format` says how text, a number, a `bool` or a `uuid.UUID` becomes bytes: `int`, `long`,
/// `double`, `uuid`, `hex`, ... All of these types but text require a format. Leave it out for a
/// key that is already serialized: a format parses `bytes` as text, except a UUID's 16 bytes.
///
/// Raises `KeyTypeError`, or `Error` with the code `partition_count`, `unknown_partitioner`,
/// `key_not_hashed` or `refused`. A count or a name of the wrong type raises a plain `TypeError`,
/// and text with a lone surrogate raises `UnicodeEncodeError`.
///
/// >>> copartition.partition('user-3', 6)
/// 5
/// >>> copartition.partition(b'user-3', 6, partitioner='librdkafka')
/// 0
/// >>> copartition.partition(None, 6) is None
/// True
/// >>> copartition.partition(42, 6, key_format='long')
/// 4
// When the module is loaded, `raw/fast_path.rs` replaces this function. It handles the common calls
// itself, with the same steps, and falls back to this function for all others.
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
    let count = partition_count::extract(partitions)?;
    let partitioner = match &partitioner {
        Some(name) => extract_partitioner(name)?,
        None => find_partitioner(key.py(), copartition::Partitioner::DEFAULT_NAME)?,
    };
    let format = key_format::extract_for(partitioner, key_format)?;
    let bytes = extract_optional_key(key, format, Argument::Key)
        .map_err(|error| key_error_for(partitioner, key, error))?;
    partitioner.partition(bytes.as_deref(), count).map_err(|error| to_py_err(key.py(), &error))
}

/// Places keys like one client's partitioner, with a fixed number of partitions.
///
/// `name` is `client[@version][:setting]`, an alias or a rule's name, as `partitioners()` lists
/// them; `partitions` is the topic's partition count, 1 to 2147483647. Partitioners are immutable,
/// hashable, picklable and thread-safe. Two are equal if their canonical names and their partition
/// counts are equal. The name can also be passed as `partitioner=`.
///
/// Raises `Error` with the code `unknown_partitioner` or `partition_count`, and `TypeError` for a
/// name that is not a `str` or a count that is not an integer.
///
/// >>> java = copartition.Partitioner('java', 6)
/// >>> [java.partition(f'user-{n}') for n in range(1, 7)]
/// [2, 2, 5, 1, 4, 5]
/// >>> copartition.Partitioner('confluent-kafka', 6)
/// Partitioner('librdkafka:consistent_random', 6)
#[pyclass(frozen, eq, hash, module = "copartition")]
pub(crate) struct Partitioner {
    pub(crate) partitioner: &'static copartition::Partitioner,
    pub(crate) partition_count: PartitionCount,
}

#[pymethods]
impl Partitioner {
    #[new]
    #[pyo3(
        signature = (name = None, partitions = None, *, partitioner = None),
        text_signature = "(name, partitions)"
    )]
    fn new<'py>(
        py: Python<'py>,
        #[pyo3(from_py_with = keep_explicit_none)] name: Option<Bound<'py, PyAny>>,
        #[pyo3(from_py_with = keep_explicit_none)] partitions: Option<Bound<'py, PyAny>>,
        #[pyo3(from_py_with = keep_explicit_none)] partitioner: Option<Bound<'py, PyAny>>,
    ) -> PyResult<Self> {
        let is_str = |name: &Bound<'_, PyAny>| name.is_instance_of::<PyString>();
        // The name is required, but may be passed as either `name` or `partitioner`.
        let (name, partitions) = match (name, partitions, partitioner) {
            (Some(count), Some(name), None) if !is_str(&count) && is_str(&name) => {
                return Err(swapped_arguments_error(&count)?);
            }
            (Some(name), Some(count), None) | (None, Some(count), Some(name)) => (name, count),
            // The count comes first in `Partitioner(6, partitioner='java')`, as in `partition`.
            (Some(count), None, Some(name)) if !is_str(&count) => (name, count),
            (Some(_), _, Some(_)) => return Err(constructor_error(py, "two names")),
            (Some(name), None, None) | (None, None, Some(name)) if is_str(&name) => {
                return Err(constructor_error(py, "no partition count"));
            }
            _ => return Err(constructor_error(py, "no name")),
        };

        Ok(Self {
            partitioner: extract_partitioner(&name)?,
            partition_count: partition_count::extract(&partitions)?,
        })
    }

    /// Returns the key's partition, or `None` if the key does not determine it.
    ///
    /// `key` is `str` (its UTF-8), a bytes-like object, or `None` for a record without a key. An
    /// empty key is still a key. The result is `None` if the client or its caller chooses the
    /// partition at the time of sending. `key_format` is as in the function `partition`.
    ///
    /// Raises `KeyTypeError`, or `Error` with the code `refused`.
    ///
    /// >>> java = copartition.Partitioner('java', 12)
    /// >>> java.partition('kafka'), java.partition(b''), java.partition(None)
    /// (4, 9, None)
    /// >>> java.partition(42, key_format='long')
    /// 4
    // `raw/fast_path.rs` replaces this method, and falls back to it for uncommon calls.
    #[pyo3(
        signature = (key, /, *extra, key_format = None),
        text_signature = "($self, key, /, *, key_format=None)"
    )]
    fn partition(
        &self,
        key: &Bound<'_, PyAny>,
        extra: &Bound<'_, PyTuple>,
        key_format: Option<&Bound<'_, PyAny>>,
    ) -> PyResult<Option<u32>> {
        // kafka-python 3 calls a method of this name with a topic, a key and the cluster.
        if !extra.is_empty() {
            let count = extra.len() + 1;
            return Err(self.not_a_drop_in(&format!(
                "Partitioner.partition() takes 1 positional argument but {count} were given"
            )));
        }
        let format = key_format::extract_for(self.partitioner, key_format)?;
        let bytes = extract_optional_key(key, format, Argument::Key)
            .map_err(|error| key_error_for(self.partitioner, key, error))?;
        self.partitioner
            .partition(bytes.as_deref(), self.partition_count)
            .map_err(|error| to_py_err(key.py(), &error))
    }

    /// Returns the 32-bit hash of the key, unsigned.
    ///
    /// `key_format` is as in `partition`. Java prints the same 32 bits signed. Raises `Error` with
    /// the code `no_hash` if the client ignores keys, or if its hash has more than 32 bits.
    ///
    /// >>> copartition.Partitioner('java', 12).hash('kafka')
    /// 3496464228
    // `raw/fast_path.rs` replaces this method, and falls back to it for uncommon calls.
    #[pyo3(signature = (key, /, *, key_format = None))]
    fn hash(&self, key: &Bound<'_, PyAny>, key_format: Option<&Bound<'_, PyAny>>) -> PyResult<u32> {
        let format = key_format::extract_for(self.partitioner, key_format)?;
        let bytes = extract_required_key(key, format, Argument::Key)
            .map_err(|error| key_error_for(self.partitioner, key, error))?;
        self.partitioner.hash(&bytes).map_err(|error| to_py_err(key.py(), &error))
    }

    /// Returns the partition of each key, in the same kind of object as the keys.
    ///
    /// For a list or another iterable, it returns a list, with `None` where the key does not
    /// determine the partition. For a column of pandas, Polars or pyarrow, it returns a column of
    /// the same library, with nulls; a pandas result has the same index. For other objects with an
    /// Arrow column, such as DuckDB's, it returns a `Column`. For a NumPy array, it returns an
    /// int32 array, which has no null, so every key must determine a partition.
    ///
    /// `column` selects a table's column by name. `key_format` says how text and integers become
    /// bytes, as in the CLI: `int`, `long`, `short`, `hex`, ... Numbers require a format. Leave
    /// it out for keys that are already serialized. Columns are not copied, and other threads can
    /// run while they are processed.
    ///
    /// Raises `KeyTypeError`, and `Error` with the code `refused`, `offsets` for an invalid column,
    /// or `unassigned` for a key of a NumPy array that determines no partition.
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
        let key_batch = KeyBatch::extract(self.partitioner, keys, column, key_format)?;
        batch::partition(keys.py(), self.partitioner, self.partition_count, key_batch)
    }

    /// Returns the 32-bit hash of each key, unsigned, in the same kind of object as the keys.
    ///
    /// `keys` is as in `partition_batch`. A null key has no hash, so its result is `None` or null;
    /// for a NumPy array, it raises `KeyTypeError`. Arrays are uint32. Like `hash`, this can raise
    /// `Error` with the code `no_hash`.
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
        let key_batch = KeyBatch::extract(self.partitioner, keys, column, key_format)?;
        batch::hash(keys.py(), self.partitioner, key_batch)
    }

    /// Returns the number of keys on each partition, and the number that determine no partition.
    ///
    /// `keys` is as in `partition_batch`. Raises `Error` above 1,048,576 partitions.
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
        let key_batch = KeyBatch::extract(self.partitioner, keys, column, key_format)?;
        batch::count(keys.py(), self.partitioner, self.partition_count, key_batch)
    }

    /// The partitioner's canonical name, whichever alias was used to create it.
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
        self.partition_count.get()
    }

    /// How a non-empty key is placed: a rule's name, or `ignored:` and the client's own strategy.
    ///
    /// >>> copartition.Partitioner('java', 6).keyed
    /// 'murmur2'
    /// >>> copartition.Partitioner('kafka-go', 6).keyed
    /// 'ignored:round_robin'
    #[getter]
    fn keyed(&self) -> String {
        self.partitioner.keyed().to_string()
    }

    /// How an empty key is placed: `hashed`, or the client's own strategy, such as `sticky`.
    ///
    /// >>> copartition.Partitioner('java', 6).empty_key
    /// 'hashed'
    /// >>> copartition.Partitioner('librdkafka', 6).empty_key
    /// 'sticky'
    #[getter]
    fn empty_key(&self) -> String {
        self.partitioner.empty_key().to_string()
    }

    /// How a record without a key is placed, such as `sticky`, `hashed_as_empty`, `partition_0` or
    /// `refused`.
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
    /// `partition` refuses a client that never hashes the key, such as Maxwell, and its error names
    /// the rule to use. For any other client, pass this input as the key.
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

    /// Raises `TypeError` for kafka-python 2 and aiokafka, which call their partitioner.
    #[pyo3(signature = (*_arguments))]
    fn __call__(&self, _arguments: &Bound<'_, PyTuple>) -> PyResult<()> {
        Err(self.not_a_drop_in("a Partitioner is not callable: use its method partition(key)"))
    }

    fn __repr__(&self) -> String {
        format!("Partitioner('{}', {})", self.partitioner.name(), self.partition_count.get())
    }

    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> PyResult<ReduceValue<'py>> {
        let arguments = (slf.get_type(), slf.get().name(), slf.get().partitions());
        pickle::reduce(slf.py(), "partitioner", arguments)
    }
}

impl Partitioner {
    /// Returns the error for a call that a producer makes if it gets this object as `partitioner=`.
    fn not_a_drop_in(&self, problem: &str) -> PyErr {
        let name = self.partitioner.name();
        PyTypeError::new_err(format!(
            "{problem}. A producer needs partitioner=copartition.kafka_python.partitioner('{name}') \
             or copartition.aiokafka.partitioner('{name}')"
        ))
    }
}

impl PartialEq for Partitioner {
    fn eq(&self, other: &Self) -> bool {
        self.partition_count == other.partition_count
            && self.partitioner.name() == other.partitioner.name()
    }
}

impl Hash for Partitioner {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.partitioner.name().hash(state);
        self.partition_count.hash(state);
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
    let count = match &partitions {
        Some(partitions) => partition_count::extract(partitions)?,
        None => copartition::COORDINATOR_PARTITIONS,
    };
    Ok(copartition::group_partition(extract_str(group, "key")?, count))
}

/// Returns the partitioner that a `str` argument names.
fn extract_partitioner(name: &Bound<'_, PyAny>) -> PyResult<&'static copartition::Partitioner> {
    find_partitioner(name.py(), extract_name(name, ErrorId::UnknownPartitioner)?)
}

/// Looks a partitioner up by name, and caches it for later calls and for the fast path.
fn find_partitioner(py: Python<'_>, name: &str) -> PyResult<&'static copartition::Partitioner> {
    if let Some(partitioner) = name_cache::get(name.as_bytes()) {
        return Ok(partitioner);
    }
    let partitioner =
        copartition::Partitioner::named(name).map_err(|error| to_py_err(py, &error))?;
    name_cache::insert(name.as_bytes(), partitioner);
    Ok(partitioner)
}

/// Creates the `TypeError` for an invalid combination of arguments to `Partitioner(...)`.
#[cold]
fn constructor_error(py: Python<'_>, actual: &str) -> PyErr {
    let expected = "a client's name and the partition count, as in Partitioner('java', 6)";
    type_error(py, &copartition::Error::argument_type("the arguments", expected, actual))
}

/// Creates the `TypeError` for `Partitioner(6, 'java')`. `count` is the first argument.
#[cold]
fn swapped_arguments_error(count: &Bound<'_, PyAny>) -> PyResult<PyErr> {
    let actual = type_name(count)? + ": the name comes first, as in Partitioner('java', 6)";
    let error = copartition::Error::not_text(ErrorId::UnknownPartitioner, "str", actual);
    Ok(type_error(count.py(), &error))
}
