//! Feeds Kafka records from Python to the topic analysis functions.
//!
//! Python passes records as parallel columns: `keys`, `observed` (the partition of each record),
//! `offsets`, and so on. Each column is an iterable, a NumPy array or Arrow data. [`RecordColumns`]
//! reads them row by row, and presents them to the analysis crate as a [`RecordSource`].

use std::borrow::Cow;
use std::fmt::Display;
use std::ops::RangeInclusive;

use copartition::key::{KeyFormat, KeyInput, KeyValue};
use copartition::{Error, Partitioner, Resolved};
use copartition_analysis as analysis;
use copartition_analysis::records::{InMemorySource, RecordMetadata, RecordSource, RecordWriter};
use pyo3::prelude::*;
use pyo3::types::{PyInt, PyIterator, PyString};

use super::arrow_blocks::{ArrowBlocks, ValueKind};
use super::cell::Cell;
use crate::columns::key_batch::{import_columns_module, unwrap_pandas};
use crate::columns::numpy::NumpyArray;
use crate::columns::objects::{iterate_column, iterate_keys};
use crate::convert::argument::Argument;
use crate::convert::error::{input_error, to_py_err, type_name};
use crate::convert::hint::INTEGER_COLUMN_HINT;
use crate::convert::integer::{self, Integer};
use crate::convert::key::{encode, extract_optional_key};
use crate::convert::key_format;

/// Appended to the hint for integer keys, which may be the counts of the real keys.
const WEIGHTS_SUFFIX: &str = ". If the numbers are counts, such as counts = series.value_counts(), \
    pass counts.index with weights=counts";

/// The columns of a topic's records and the format of its keys, extracted from a Python dict with
/// these field names. A column that the user did not pass is `None`.
pub(crate) struct RecordColumns {
    keys: Py<PyAny>,
    observed: Option<Py<PyAny>>,
    key_format: Option<Py<PyAny>>,
    weights: Option<Py<PyAny>>,
    labels: Option<Py<PyAny>>,
    offsets: Option<Py<PyAny>>,
    timestamps: Option<Py<PyAny>>,
    tombstones: Option<Py<PyAny>>,
}

// The derived implementation would use pyo3's `intern!`: see `fork_safety.rs`.
impl FromPyObject<'_, '_> for RecordColumns {
    type Error = PyErr;

    fn extract(columns: Borrowed<'_, '_, PyAny>) -> PyResult<Self> {
        let get_optional = |name: &str| -> PyResult<_> {
            let column = columns.get_item(name)?;
            Ok((!column.is_none()).then(|| column.unbind()))
        };
        Ok(Self {
            keys: columns.get_item("keys")?.unbind(),
            observed: get_optional("observed")?,
            key_format: get_optional("key_format")?,
            weights: get_optional("weights")?,
            labels: get_optional("labels")?,
            offsets: get_optional("offsets")?,
            timestamps: get_optional("timestamps")?,
            tombstones: get_optional("tombstones")?,
        })
    }
}

impl RecordColumns {
    /// Returns the format that encodes the keys.
    pub(crate) fn key_format(&self, py: Python<'_>) -> PyResult<Option<KeyFormat>> {
        key_format::extract(self.key_format.as_ref().map(|name| name.bind(py)))
    }

    /// Returns the timestamp column. A datetime column of a dataframe library or of NumPy is
    /// converted to milliseconds since 1970.
    fn timestamps_in_millis(&self, py: Python<'_>) -> PyResult<Option<Py<PyAny>>> {
        let Some(timestamps) = &self.timestamps else {
            return Ok(None);
        };
        let converted = import_columns_module(py)?.call_method1("times", (timestamps,))?;
        Ok(Some(converted.unbind()))
    }

    /// Calls `consume` with a source of all records. The GIL is released, except while the source
    /// reads a batch. `keys_name` is the name of the key column in error messages, and
    /// `partitioners` are those that the user has named for these keys.
    ///
    /// # Errors
    ///
    /// Any exception that an iterable raises, `KeyTypeError` for a value of the wrong type or a
    /// format that a partitioner does not hash, and `Error` with the code `key_range` or `input`.
    pub(crate) fn with_source(
        &self,
        py: Python<'_>,
        keys_name: &str,
        partitioners: &[Option<Resolved>],
        consume: impl FnOnce(&mut dyn RecordSource) -> Result<(), analysis::Error> + Send,
    ) -> PyResult<()> {
        let mut reader = RecordReader::open(self, py, keys_name, partitioners)?;
        reader.check_key_format().map_err(|error| to_py_err(py, &error))?;

        // The analysis crate cannot carry a Python exception. So it is stored here, and the source
        // fails with a placeholder error.
        let mut exception = None;
        let result = py.detach(|| {
            let source = InMemorySource::new(keys_name, |writer| {
                Python::attach(|py| reader.fill_batch(py, writer)).map_err(|error| {
                    exception = Some(error);
                    writer.record_error("the iterable has raised")
                })
            });
            source.pass_to(consume)
        });

        if let Some(exception) = exception {
            return Err(exception);
        }
        result.map_err(|error| input_error(py, &error))
    }
}

/// Iterates over all columns of a [`RecordColumns`] in lockstep.
struct RecordReader {
    keys: ColumnReader,
    key_format: Option<KeyFormat>,
    /// The partitioners that the user has named for these keys.
    partitioners: Vec<&'static Partitioner>,
    observed: Option<ColumnReader>,
    weights: Option<ColumnReader>,
    labels: Option<ColumnReader>,
    offsets: Option<ColumnReader>,
    timestamps: Option<ColumnReader>,
    tombstones: Option<ColumnReader>,
}

impl RecordReader {
    fn open(
        columns: &RecordColumns,
        py: Python<'_>,
        keys_name: &str,
        partitioners: &[Option<Resolved>],
    ) -> PyResult<Self> {
        let open_optional = |name: &str, column: &Option<Py<PyAny>>, kind: Option<ValueKind>| {
            column
                .as_ref()
                .map(|column| ColumnReader::open(name, column.bind(py), kind))
                .transpose()
        };
        let integers = Some(ValueKind::Integers);

        Ok(Self {
            key_format: columns.key_format(py)?,
            partitioners: partitioners.iter().flatten().map(|named| named.partitioner).collect(),
            keys: ColumnReader::open(keys_name, columns.keys.bind(py), Some(ValueKind::Keys))?,
            observed: open_optional("observed", &columns.observed, integers)?,
            weights: open_optional("weights", &columns.weights, integers)?,
            labels: open_optional("labels", &columns.labels, Some(ValueKind::Text))?,
            offsets: open_optional("offsets", &columns.offsets, integers)?,
            timestamps: open_optional("timestamps", &columns.timestamps_in_millis(py)?, integers)?,
            tombstones: open_optional("tombstones", &columns.tombstones, None)?,
        })
    }

    /// Checks that each partitioner hashes keys in the format, or in the type of their column.
    fn check_key_format(&self) -> Result<(), Error> {
        self.partitioners.iter().try_for_each(|partitioner| match &self.keys.values {
            Values::Arrow(blocks) => {
                blocks.column_type().check_key_format(partitioner, self.key_format)
            }
            Values::Objects(_) => partitioner.check_key_format(self.key_format.unwrap_or_default()),
        })
    }

    /// Writes records until the batch is full or the keys are exhausted.
    fn fill_batch(&mut self, py: Python<'_>, writer: &mut RecordWriter<'_>) -> PyResult<()> {
        py.check_signals()?;
        while !writer.is_full() {
            if !self.write_record(py, writer)? {
                return self.check_all_exhausted(py, writer.next_index());
            }
        }
        Ok(())
    }

    /// Reads one value from each column, and writes the record. Returns false if no key is left.
    fn write_record(&mut self, py: Python<'_>, writer: &mut RecordWriter<'_>) -> PyResult<bool> {
        let Some(key) = self.keys.values.next(py)? else {
            return Ok(false);
        };
        let row = CurrentRow { py, index: writer.next_index(), key_count: self.keys.len };

        let observed = row.take_value(&mut self.observed)?;
        let weight = row.take_value(&mut self.weights)?;
        let label = row.take_value(&mut self.labels)?;
        let offset = row.take_value(&mut self.offsets)?;
        let timestamp = row.take_value(&mut self.timestamps)?;
        let tombstone = row.take_value(&mut self.tombstones)?;

        let partition = row.extract_integer(observed, "observed", 0..=i32::MAX as u32)?;
        let weight = row.extract_integer(weight, "weights", 0..=i64::MAX)?;
        let metadata = RecordMetadata {
            offset: row.extract_integer(offset, "offsets", i64::MIN..=i64::MAX)?,
            timestamp: row.extract_integer(timestamp, "timestamps", i64::MIN..=i64::MAX)?,
            tombstone: row.extract_bool(tombstone, "tombstones")?,
            ..RecordMetadata::default()
        };
        let label = row.extract_string(label, "labels")?;
        let label = label.as_ref().map(|label| label.to_str()).transpose()?;

        let format = self.key_format;
        let object;
        let key: Option<Cow<'_, [u8]>> = match (key, format) {
            (Cell::Null, _) => None,
            (Cell::Text(text), None) => {
                writer.note_text_key(format);
                Some(text.into())
            }
            (Cell::Text(text), Some(format)) => {
                Some(encode(py, &KeyInput::Text(text.into()), format)?.into())
            }
            (Cell::Binary(bytes), None) => Some(bytes.into()),
            (Cell::Integer(number), Some(format))
                if format.takes_whole_numbers()
                    && let Ok(number) = i64::try_from(number) =>
            {
                Some(encode(py, &KeyInput::Value(KeyValue::Integer(number)), format)?.into())
            }
            (key, _) => {
                object = key.into_object(py)?;
                let argument = Argument::Row { column: &self.keys.name, index: row.index };
                let may_be_count = row.index == 0 && format.is_none() && self.weights.is_none();
                let adapt_error = |error| {
                    self.partitioners.iter().fold(error, |error, partitioner| {
                        key_format::key_error_for(partitioner, &object, error)
                    })
                };
                if may_be_count && object.is_exact_instance_of::<PyInt>() {
                    let actual = format!("int{INTEGER_COLUMN_HINT}{WEIGHTS_SUFFIX}");
                    let expected = key_format::accepted_types(None);
                    let error = Error::argument_type(&argument.to_string(), expected, actual);
                    return Err(adapt_error(to_py_err(py, &error)));
                }
                if object.is_instance_of::<PyString>() {
                    writer.note_text_key(format);
                }
                extract_optional_key(&object, format, argument).map_err(adapt_error)?
            }
        };

        let weight = weight.unwrap_or(1).unsigned_abs();
        writer.push(key.as_deref(), partition, weight, label, metadata);
        Ok(true)
    }

    /// Checks, after the last key, that no other column has more values than there were keys.
    fn check_all_exhausted(&mut self, py: Python<'_>, key_count: u64) -> PyResult<()> {
        let other_columns = [
            &mut self.observed,
            &mut self.weights,
            &mut self.labels,
            &mut self.offsets,
            &mut self.timestamps,
            &mut self.tombstones,
        ];
        for column in other_columns.into_iter().flatten() {
            if column.values.next(py)?.is_some() {
                let column_len = describe_len(column.len, key_count);
                let error = analysis::Error::length_mismatch(&column.name, key_count, column_len);
                return Err(input_error(py, &error));
            }
        }
        Ok(())
    }
}

/// One column that is being read.
struct ColumnReader {
    /// The column's name in error messages.
    name: String,
    /// The column's `len()`, if it has one.
    len: Option<usize>,
    values: Values,
}

/// The values of a column that have not been read yet.
enum Values {
    Objects(Py<PyIterator>),
    Arrow(Box<ArrowBlocks>),
}

impl Values {
    /// Returns the next value, or `None` at the end of the column.
    #[inline]
    fn next<'py>(&mut self, py: Python<'py>) -> PyResult<Option<Cell<'_, 'py>>> {
        match self {
            Self::Objects(iterator) => {
                let object = iterator.bind(py).clone().next().transpose()?;
                Ok(object.map(|it| if it.is_none() { Cell::Null } else { Cell::Object(it) }))
            }
            Self::Arrow(blocks) => blocks.next_value(py),
        }
    }
}

impl ColumnReader {
    /// Opens a column. `kind` says how to convert Arrow data and NumPy arrays. Without a `kind`,
    /// they are iterated over like any other object.
    fn open(name: &str, column: &Bound<'_, PyAny>, kind: Option<ValueKind>) -> PyResult<Self> {
        let len = column.len().ok();
        let column = unwrap_pandas(column, name)?;

        if let Some(kind) = kind
            && let Some(blocks) = ArrowBlocks::from_py(&column, kind, name)?
        {
            return Ok(Self { name: name.into(), len, values: Values::Arrow(Box::new(blocks)) });
        }
        let iterator = match (NumpyArray::from_py(&column)?, kind) {
            (Some(array), Some(ValueKind::Keys)) => array.to_key_list(name)?.try_iter()?,
            (Some(array), Some(ValueKind::Integers)) => {
                array.to_integer_iterable(name)?.try_iter()?
            }
            (_, Some(ValueKind::Keys)) => {
                let hint = "for a count of each key, pass mapping.keys() with \
                            weights=mapping.values(); otherwise pass one column, such as \
                            mapping[\"id\"]";
                iterate_keys(name, &column, hint)?
            }
            _ => iterate_column(name, &column, "pass mapping.values(), in the order of the keys")?,
        };
        Ok(Self { name: name.into(), len, values: Values::Objects(iterator.unbind()) })
    }
}

/// Describes the length of a column that is known to be longer than `exceeded_len`.
fn describe_len(len: Option<usize>, exceeded_len: u64) -> String {
    match len {
        Some(len) => len.to_string(),
        None => format!("more than {exceeded_len}"),
    }
}

/// The record that is being read. Its methods fetch and convert the values other than the key, and
/// name the row in their errors, as in `offsets[3]`. A null value is converted to `None`.
struct CurrentRow<'py> {
    py: Python<'py>,
    index: u64,
    /// The `len()` of the keys, if they have one.
    key_count: Option<usize>,
}

impl<'py> CurrentRow<'py> {
    /// Takes this row's value from a column. If there is no such column, the value is null.
    ///
    /// # Errors
    ///
    /// `Error` with the code `input` if the column is shorter than the keys.
    #[inline]
    fn take_value<'a>(&self, column: &'a mut Option<ColumnReader>) -> PyResult<Cell<'a, 'py>> {
        let Some(column) = column else {
            return Ok(Cell::Null);
        };
        column.values.next(self.py)?.ok_or_else(|| {
            let key_count = describe_len(self.key_count, self.index);
            let error = analysis::Error::length_mismatch(&column.name, key_count, self.index);
            input_error(self.py, &error)
        })
    }

    /// Returns the name of this row's value in a column, such as `offsets[3]`.
    fn value_name(&self, column_name: &str) -> String {
        format!("{column_name}[{}]", self.index)
    }

    #[inline]
    fn extract_integer<N>(
        &self,
        value: Cell<'_, 'py>,
        column_name: &str,
        range: RangeInclusive<N>,
    ) -> PyResult<Option<N>>
    where
        N: Copy + Display + PartialOrd + TryFrom<i64>,
    {
        // Handle a valid value here, so that the value's name is only formatted for an error.
        let integer = match &value {
            Cell::Null => return Ok(None),
            Cell::Integer(integer) => i64::try_from(*integer).ok(),
            Cell::Object(object) => match Integer::from_py(object)? {
                Integer::I64(integer) => Some(integer),
                _ => None,
            },
            Cell::Text(_) | Cell::Binary(_) => None,
        };
        if let Some(number) = integer.and_then(|integer| N::try_from(integer).ok())
            && range.contains(&number)
        {
            return Ok(Some(number));
        }
        let object = value.into_object(self.py)?;
        integer::extract_in_range(&object, &self.value_name(column_name), range).map(Some)
    }

    #[inline]
    fn extract_string(
        &self,
        value: Cell<'_, 'py>,
        column_name: &str,
    ) -> PyResult<Option<Bound<'py, PyString>>> {
        let object = match value {
            Cell::Null => return Ok(None),
            Cell::Binary(utf8) => return PyString::from_bytes(self.py, utf8).map(Some),
            value => value.into_object(self.py)?,
        };
        match object.cast::<PyString>() {
            Ok(text) => Ok(Some(text.clone())),
            Err(_) => Err(self.wrong_type_error(&object, column_name, "str or None")),
        }
    }

    /// Extracts a `bool` or a `numpy.bool`.
    #[inline]
    fn extract_bool(&self, value: Cell<'_, 'py>, column_name: &str) -> PyResult<Option<bool>> {
        if matches!(value, Cell::Null) {
            return Ok(None);
        }
        let object = value.into_object(self.py)?;
        object.extract().map_err(|_| self.wrong_type_error(&object, column_name, "bool or None"))
    }

    fn wrong_type_error(
        &self,
        value: &Bound<'_, PyAny>,
        column_name: &str,
        expected: &str,
    ) -> PyErr {
        match type_name(value) {
            Ok(actual) => {
                let error = Error::argument_type(&self.value_name(column_name), expected, actual);
                to_py_err(value.py(), &error)
            }
            Err(error) => error,
        }
    }
}
