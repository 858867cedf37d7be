//! Feeds Kafka records from Python to the topic analysis functions.
//!
//! Python passes records as parallel columns: `keys`, `observed` (the partition of each record),
//! `offsets`, and so on. Each column is an iterable, a NumPy array or Arrow data. [`RecordColumns`]
//! reads them row by row, and presents them to the analysis crate as a [`RecordSource`].

use std::fmt::Display;
use std::ops::RangeInclusive;

use copartition::key::{KeyFormat, KeyInput};
use copartition::{Error, Resolved};
use copartition_analysis as analysis;
use copartition_analysis::records::{InMemorySource, RecordMetadata, RecordSource, RecordWriter};
use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyInt, PyIterator, PyList, PyString};

use super::arrow_blocks::{ArrowBlocks, ValueKind};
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
#[derive(FromPyObject)]
#[pyo3(from_item_all)]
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

impl RecordColumns {
    /// Returns the format that encodes the keys.
    pub(crate) fn key_format(&self, py: Python<'_>) -> PyResult<Option<KeyFormat>> {
        key_format::extract(self.key_format.as_ref().map(|name| name.bind(py)))
    }

    /// Checks that each of `partitioners` hashes keys in the format of these records.
    pub(crate) fn check_key_format(
        &self,
        py: Python<'_>,
        partitioners: &[Option<Resolved>],
    ) -> PyResult<()> {
        let name = self.key_format.as_ref().map(|name| name.bind(py));
        for resolved in partitioners.iter().flatten() {
            key_format::extract_for(resolved.partitioner, name)?;
        }
        Ok(())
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
    /// reads a batch. `keys_name` is the name of the key column in error messages.
    ///
    /// # Errors
    ///
    /// Any exception that an iterable raises, `KeyTypeError` for a value of the wrong type, and
    /// `Error` with the code `key_range` or `input`.
    pub(crate) fn with_source(
        &self,
        py: Python<'_>,
        keys_name: &str,
        consume: impl FnOnce(&mut dyn RecordSource) -> Result<(), analysis::Error> + Send,
    ) -> PyResult<()> {
        let mut reader = RecordReader::open(self, py, keys_name)?;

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
    observed: Option<ColumnReader>,
    weights: Option<ColumnReader>,
    labels: Option<ColumnReader>,
    offsets: Option<ColumnReader>,
    timestamps: Option<ColumnReader>,
    tombstones: Option<ColumnReader>,
}

impl RecordReader {
    fn open(columns: &RecordColumns, py: Python<'_>, keys_name: &str) -> PyResult<Self> {
        let open_optional = |name: &str, column: &Option<Py<PyAny>>, kind: Option<ValueKind>| {
            column
                .as_ref()
                .map(|column| ColumnReader::open(name, column.bind(py), kind))
                .transpose()
        };
        let integers = Some(ValueKind::Integers);

        Ok(Self {
            key_format: columns.key_format(py)?,
            keys: ColumnReader::open(keys_name, columns.keys.bind(py), Some(ValueKind::Keys))?,
            observed: open_optional("observed", &columns.observed, integers)?,
            weights: open_optional("weights", &columns.weights, integers)?,
            labels: open_optional("labels", &columns.labels, Some(ValueKind::Text))?,
            offsets: open_optional("offsets", &columns.offsets, integers)?,
            timestamps: open_optional("timestamps", &columns.timestamps_in_millis(py)?, integers)?,
            tombstones: open_optional("tombstones", &columns.tombstones, None)?,
        })
    }

    /// Writes records until the batch is full or the keys are exhausted.
    fn fill_batch(&mut self, py: Python<'_>, writer: &mut RecordWriter<'_>) -> PyResult<()> {
        py.check_signals()?;
        while !writer.is_full() {
            let Some(key) = self.keys.next_value(py)? else {
                return self.check_all_exhausted(py, writer.next_index());
            };
            self.write_record(&key, writer)?;
        }
        Ok(())
    }

    /// Reads the values that belong to `key` from the other columns, and writes the record.
    fn write_record(
        &mut self,
        key: &Bound<'_, PyAny>,
        writer: &mut RecordWriter<'_>,
    ) -> PyResult<()> {
        let py = key.py();
        let row = CurrentRow { index: writer.next_index(), keys: &self.keys };

        let observed = row.take_value(py, &mut self.observed)?;
        let weight = row.take_value(py, &mut self.weights)?;
        let label = row.take_value(py, &mut self.labels)?;
        let offset = row.take_value(py, &mut self.offsets)?;
        let timestamp = row.take_value(py, &mut self.timestamps)?;
        let tombstone = row.take_value(py, &mut self.tombstones)?;

        let partition = row.extract_integer(observed.as_ref(), "observed", 0..=i32::MAX as u32)?;
        let weight = row.extract_integer(weight.as_ref(), "weights", 0..=i64::MAX)?;
        let metadata = RecordMetadata {
            offset: row.extract_integer(offset.as_ref(), "offsets", i64::MIN..=i64::MAX)?,
            timestamp: row.extract_integer(
                timestamp.as_ref(),
                "timestamps",
                i64::MIN..=i64::MAX,
            )?,
            tombstone: tombstone.map(|flag| row.extract_bool(&flag, "tombstones")).transpose()?,
            ..RecordMetadata::default()
        };
        let label = label.as_ref().map(|label| row.extract_str(label, "labels")).transpose()?;
        let argument = Argument::Row { column: &self.keys.name, index: row.index };
        let is_arrow_text = self.keys.arrow_blocks.as_ref().is_some_and(ArrowBlocks::is_text);
        if is_arrow_text || key.is_instance_of::<PyString>() {
            writer.note_text_key(self.key_format);
        }
        let may_be_counts =
            row.index == 0 && self.weights.is_none() && key.is_exact_instance_of::<PyInt>();
        let key = match (self.key_format, key.cast::<PyBytes>()) {
            // The text of an Arrow column arrives as `bytes`.
            (Some(format), Ok(text)) if is_arrow_text => {
                Some(encode(py, &KeyInput::Text(text.as_bytes().into()), format)?.into())
            }
            (None, _) if may_be_counts => {
                let actual = format!("int{INTEGER_COLUMN_HINT}{WEIGHTS_SUFFIX}");
                let expected = key_format::accepted_types(None);
                return Err(to_py_err(
                    py,
                    &Error::argument_type(&argument.to_string(), expected, actual),
                ));
            }
            _ => extract_optional_key(key, self.key_format, argument)?,
        };

        let weight = weight.unwrap_or(1).unsigned_abs();
        writer.push(key.as_deref(), partition, weight, label, metadata);
        Ok(())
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
            if column.next_value(py)?.is_some() {
                let column_len = column.describe_len(key_count);
                let error = analysis::Error::length_mismatch(&column.name, key_count, column_len);
                return Err(input_error(py, &error));
            }
        }
        Ok(())
    }
}

/// Iterates over the values of one column as Python objects.
struct ColumnReader {
    /// The column's name in error messages.
    name: String,
    /// The column's `len()`, if it has one.
    len: Option<usize>,
    /// The iterator over the whole column or, for Arrow data, over its current block.
    values: Py<PyIterator>,
    /// The remaining blocks, if the column is Arrow data.
    arrow_blocks: Option<ArrowBlocks>,
}

impl ColumnReader {
    /// Opens a column. `kind` says how to convert Arrow data and NumPy arrays. Without a `kind`,
    /// they are iterated over like any other object.
    fn open(name: &str, column: &Bound<'_, PyAny>, kind: Option<ValueKind>) -> PyResult<Self> {
        let py = column.py();
        let len = column.len().ok();
        let column = unwrap_pandas(column, name)?;

        let arrow_blocks = match kind {
            Some(kind) => ArrowBlocks::from_py(&column, kind, name)?,
            None => None,
        };
        let values = match (NumpyArray::from_py(&column)?, kind) {
            // Start with an empty block, so that `next_value` fetches the first real block.
            _ if arrow_blocks.is_some() => PyList::empty(py).try_iter()?,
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
        Ok(Self { name: name.into(), len, values: values.unbind(), arrow_blocks })
    }

    /// Returns the next value, or `None` at the end of the column.
    fn next_value<'py>(&mut self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyAny>>> {
        loop {
            if let Some(value) = self.values.bind(py).clone().next() {
                return value.map(Some);
            }
            let Some(arrow_blocks) = &mut self.arrow_blocks else {
                return Ok(None);
            };
            let Some(block) = arrow_blocks.next_block(py)? else {
                return Ok(None);
            };
            self.values = block.try_iter()?.unbind();
        }
    }

    /// Describes the length of a column that is known to be longer than `exceeded_len`.
    fn describe_len(&self, exceeded_len: u64) -> String {
        match self.len {
            Some(len) => len.to_string(),
            None => format!("more than {exceeded_len}"),
        }
    }
}

/// The record that is being read. Its methods fetch and convert the values other than the key, and
/// name the row in their errors, as in `offsets[3]`.
struct CurrentRow<'a> {
    index: u64,
    keys: &'a ColumnReader,
}

impl CurrentRow<'_> {
    /// Takes this row's value from a column. Returns `None` if there is no such column, or if the
    /// value is Python's `None`.
    ///
    /// # Errors
    ///
    /// `Error` with the code `input` if the column is shorter than the keys.
    fn take_value<'py>(
        &self,
        py: Python<'py>,
        column: &mut Option<ColumnReader>,
    ) -> PyResult<Option<Bound<'py, PyAny>>> {
        let Some(column) = column else {
            return Ok(None);
        };
        match column.next_value(py)? {
            Some(value) if value.is_none() => Ok(None),
            Some(value) => Ok(Some(value)),
            None => {
                let key_count = self.keys.describe_len(self.index);
                Err(input_error(
                    py,
                    &analysis::Error::length_mismatch(&column.name, key_count, self.index),
                ))
            }
        }
    }

    /// Returns the name of this row's value in a column, such as `offsets[3]`.
    fn value_name(&self, column_name: &str) -> String {
        format!("{column_name}[{}]", self.index)
    }

    fn extract_integer<N>(
        &self,
        value: Option<&Bound<'_, PyAny>>,
        column_name: &str,
        range: RangeInclusive<N>,
    ) -> PyResult<Option<N>>
    where
        N: Copy + Display + PartialOrd + TryFrom<i64>,
    {
        let Some(value) = value else {
            return Ok(None);
        };
        // Handle a valid value here, so that the value's name is only formatted for an error.
        if let Integer::I64(integer) = Integer::from_py(value)?
            && let Ok(number) = N::try_from(integer)
            && range.contains(&number)
        {
            return Ok(Some(number));
        }
        integer::extract_in_range(value, &self.value_name(column_name), range).map(Some)
    }

    fn extract_str<'v>(&self, value: &'v Bound<'_, PyAny>, column_name: &str) -> PyResult<&'v str> {
        match value.cast::<PyString>() {
            Ok(text) => text.to_str(),
            Err(_) => Err(self.wrong_type_error(value, column_name, "str or None")),
        }
    }

    /// Extracts a `bool` or a `numpy.bool`.
    fn extract_bool(&self, value: &Bound<'_, PyAny>, column_name: &str) -> PyResult<bool> {
        value.extract().map_err(|_| self.wrong_type_error(value, column_name, "bool or None"))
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
