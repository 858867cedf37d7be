//! Records from Python: one iterable or Arrow column per column, read in batches.

use copartition::Error;
use copartition::key::KeyFormat;
use copartition_analysis as analysis;
use copartition_analysis::records::{InMemorySource, RecordMetadata, RecordSource, RecordWriter};
use pyo3::prelude::*;
use pyo3::types::{PyIterator, PyList, PyString};

use super::arrow_blocks::{ArrowBlocks, ValueKind};
use crate::columns::key_batch::{self, unwrap_pandas};
use crate::columns::numpy::NumpyArray;
use crate::columns::objects::iterate_argument;
use crate::convert::error::{input_error, to_py_err, type_name};
use crate::convert::hint::Argument;
use crate::convert::integer::{self, Integer};
use crate::convert::{key, key_format};

/// The iterables, by their names; missing ones are `None`.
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
    /// Returns how the keys become bytes.
    pub(crate) fn key_format(&self, py: Python<'_>) -> PyResult<Option<KeyFormat>> {
        self.key_format.as_ref().map(|name| key_format::extract(name.bind(py))).transpose()
    }

    /// Returns the timestamps, in milliseconds where a library has them as points in time.
    fn times(&self, py: Python<'_>) -> PyResult<Option<Py<PyAny>>> {
        let convert = |column: &Py<PyAny>| {
            key_batch::import_columns_module(py)?.call_method1("times", (column,))
        };
        let times = self.timestamps.as_ref().map(convert).transpose()?;
        Ok(times.map(Bound::unbind))
    }

    /// Calls `add` with all records. Python's lock is only held while a batch is read. `name` is
    /// the keys' name in messages.
    ///
    /// # Errors
    ///
    /// Exceptions of an iterable, unchanged; `KeyTypeError` for a value of the wrong type, `Error`
    /// with the code `key_range` or `input`.
    pub(crate) fn read(
        &self,
        py: Python<'_>,
        name: &str,
        add: impl FnOnce(&mut dyn RecordSource) -> Result<(), analysis::Error> + Send,
    ) -> PyResult<()> {
        let mut open = RecordReader::new(self, py, name)?;
        let mut raised = None;
        let added = py.detach(|| {
            let mut given = InMemorySource::new(name, |rows| {
                Python::attach(|py| open.fill(py, rows)).map_err(|why| {
                    raised = Some(why);
                    rows.record_error("the iterable has raised")
                })
            });
            add(&mut given)
        });
        match (raised, added) {
            (Some(why), _) => Err(why),
            (None, added) => added.map_err(|why| input_error(py, &why)),
        }
    }
}

/// The columns while they are iterated.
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
    fn new(columns: &RecordColumns, py: Python<'_>, keys: &str) -> PyResult<Self> {
        let open = |name: &str, values: &Option<Py<PyAny>>, kind: Option<ValueKind>| {
            let values = values.as_ref().map(|values| values.bind(py));
            values.map(|values| ColumnReader::open(name, values, kind)).transpose()
        };
        let numbers = Some(ValueKind::Numbers);
        Ok(Self {
            key_format: columns.key_format(py)?,
            keys: ColumnReader::open(keys, columns.keys.bind(py), Some(ValueKind::Keys))?,
            observed: open("observed", &columns.observed, numbers)?,
            weights: open("weights", &columns.weights, numbers)?,
            labels: open("labels", &columns.labels, Some(ValueKind::Text))?,
            offsets: open("offsets", &columns.offsets, numbers)?,
            timestamps: open("timestamps", &columns.times(py)?, numbers)?,
            tombstones: open("tombstones", &columns.tombstones, None)?,
        })
    }

    fn fill(&mut self, py: Python<'_>, rows: &mut RecordWriter<'_>) -> PyResult<()> {
        py.check_signals()?;
        while !rows.is_full() {
            let Some(key) = self.keys.next(py)? else {
                return self.at_end(py, rows.next_index());
            };
            let row = Row { index: rows.next_index(), keys: &self.keys };
            let observed = row.of(py, &mut self.observed)?;
            let weight = row.of(py, &mut self.weights)?;
            let label = row.of(py, &mut self.labels)?;
            let offset = row.of(py, &mut self.offsets)?;
            let timestamp = row.of(py, &mut self.timestamps)?;
            let tombstone = row.of(py, &mut self.tombstones)?;

            let partition = row.number(observed.as_ref(), "observed", 0..=i32::MAX as u32)?;
            let weight = row.number(weight.as_ref(), "weights", 0..=i64::MAX)?;
            let log = RecordMetadata {
                offset: row.number(offset.as_ref(), "offsets", 0..=i64::MAX)?,
                timestamp: row.number(timestamp.as_ref(), "timestamps", i64::MIN..=i64::MAX)?,
                tombstone: tombstone.map(|it| row.flag(&it, "tombstones")).transpose()?,
                ..RecordMetadata::default()
            };
            let label = label.as_ref().map(|label| row.text(label, "labels")).transpose()?;
            let argument = Argument::Row { column: &self.keys.name, index: row.index };
            let key = key::read_with(&key, self.key_format, argument)?;
            rows.push(key.as_deref(), partition, weight.unwrap_or(1).unsigned_abs(), label, log);
        }
        Ok(())
    }

    /// After the last key the other columns must end too.
    fn at_end(&mut self, py: Python<'_>, keys: u64) -> PyResult<()> {
        let others = [
            &mut self.observed,
            &mut self.weights,
            &mut self.labels,
            &mut self.offsets,
            &mut self.timestamps,
            &mut self.tombstones,
        ];
        for column in others.into_iter().flatten() {
            if column.next(py)?.is_some() {
                let got = column.length_or_more_than(keys);
                return Err(input_error(
                    py,
                    &analysis::Error::length_mismatch(&column.name, keys, got),
                ));
            }
        }
        Ok(())
    }
}

/// One iterable.
struct ColumnReader {
    name: String,
    /// Where it has one.
    length: Option<usize>,
    values: Py<PyIterator>,
    /// The next blocks, if the values are from an Arrow column.
    blocks: Option<ArrowBlocks>,
}

impl ColumnReader {
    /// `kind` is the type for reading an Arrow column; `None` only iterates.
    fn open(name: &str, values: &Bound<'_, PyAny>, kind: Option<ValueKind>) -> PyResult<Self> {
        let py = values.py();
        let length = values.len().ok();
        let values = &unwrap_pandas(values, name)?;
        let blocks = kind.map_or(Ok(None), |kind| ArrowBlocks::from_py(values, kind, name))?;
        let values = match (&blocks, kind, NumpyArray::from_py(values)?) {
            (Some(_), _, _) => PyList::empty(py).try_iter()?,
            (None, Some(ValueKind::Keys), Some(array)) => array.to_list(name)?.try_iter()?,
            (None, Some(ValueKind::Numbers), Some(array)) => array.numbers(name)?.try_iter()?,
            _ => iterate_argument(name, values)?,
        };
        Ok(Self { name: name.into(), length, values: values.unbind(), blocks })
    }

    fn next<'py>(&mut self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyAny>>> {
        loop {
            if let Some(value) = self.values.bind(py).clone().next() {
                return value.map(Some);
            }
            match self.blocks.as_mut().map(|blocks| blocks.next(py)).transpose()?.flatten() {
                Some(block) => self.values = block.try_iter()?.unbind(),
                None => return Ok(None),
            }
        }
    }

    fn length_or_more_than(&self, read: u64) -> String {
        self.length.map_or_else(|| format!("more than {read}"), |length| length.to_string())
    }
}

/// The other values of one record.
struct Row<'a> {
    index: u64,
    keys: &'a ColumnReader,
}

impl Row<'_> {
    /// The column's next value; `None` for Python's `None`, and without the column.
    fn of<'py>(
        &self,
        py: Python<'py>,
        column: &mut Option<ColumnReader>,
    ) -> PyResult<Option<Bound<'py, PyAny>>> {
        let Some(column) = column else {
            return Ok(None);
        };
        match column.next(py)? {
            Some(value) => Ok(Some(value).filter(|value| !value.is_none())),
            None => {
                let keys = self.keys.length_or_more_than(self.index);
                Err(input_error(
                    py,
                    &analysis::Error::length_mismatch(&column.name, keys, self.index),
                ))
            }
        }
    }

    fn name(&self, column: &str) -> String {
        format!("{column}[{}]", self.index)
    }

    fn number<N>(
        &self,
        value: Option<&Bound<'_, PyAny>>,
        column: &str,
        range: std::ops::RangeInclusive<N>,
    ) -> PyResult<Option<N>>
    where
        N: Copy + std::fmt::Display + PartialOrd + TryFrom<i64>,
    {
        let Some(value) = value else {
            return Ok(None);
        };
        // The name is only made for errors.
        if let Integer::I64(given) = Integer::from_py(value)?
            && let Ok(number) = N::try_from(given)
            && range.contains(&number)
        {
            return Ok(Some(number));
        }
        integer::extract_in_range(value, &self.name(column), range).map(Some)
    }

    fn text<'v>(&self, value: &'v Bound<'_, PyAny>, column: &str) -> PyResult<&'v str> {
        match value.cast::<PyString>() {
            Ok(text) => text.to_str(),
            Err(_) => Err(self.not(value, column, "str or None")),
        }
    }

    fn flag(&self, value: &Bound<'_, PyAny>, column: &str) -> PyResult<bool> {
        // NumPy's type is accepted too.
        value.extract().map_err(|_| self.not(value, column, "bool or None"))
    }

    fn not(&self, value: &Bound<'_, PyAny>, column: &str, wanted: &str) -> PyErr {
        match type_name(value) {
            Ok(got) => {
                to_py_err(value.py(), &Error::argument_type(&self.name(column), wanted, got))
            }
            Err(failed) => failed,
        }
    }
}
