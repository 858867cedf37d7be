//! The results of a partitioner for a batch of keys, as an object of the same kind as the keys.

use copartition::{Error, PartitionCount, Partitioner};
use pyo3::exceptions::PyMemoryError;
use pyo3::prelude::*;
use pyo3::types::PyList;

use crate::columns::arrow::ResultArray;
use crate::columns::column::{Column, to_numpy};
use crate::columns::key_batch::{KeyBatch, OutputKind, import_columns_module};
use crate::convert::error::to_py_err;

/// Returns the partition of each key.
pub(crate) fn partition<'py>(
    py: Python<'py>,
    partitioner: &Partitioner,
    n: PartitionCount,
    keys: KeyBatch<'py>,
) -> PyResult<Bound<'py, PyAny>> {
    let host = keys.host();
    let mut placed = Vec::new();
    keys.for_each_chunk(py, |keys| {
        let first = placed.len();
        let out = more(&mut placed, keys.len())?;
        partitioner.place_batch(keys, n, out).map_err(|why| raised(why.behind(first)))
    })?;
    answer(py, host, ResultArray::from_partitions(placed))
}

/// Returns the hash of each key.
pub(crate) fn hash<'py>(
    py: Python<'py>,
    partitioner: &Partitioner,
    keys: KeyBatch<'py>,
) -> PyResult<Bound<'py, PyAny>> {
    let host = keys.host();
    let mut hashes = Vec::new();
    let mut are_there = Vec::new();
    keys.for_each_chunk(py, |keys| {
        let out = more(&mut hashes, keys.len())?;
        partitioner.hash_batch(keys, out).map_err(raised)?;
        let is_there = more(&mut are_there, keys.len())?;
        is_there.fill(true);
        if keys.may_be_missing() {
            for (row, is_there) in is_there.iter_mut().enumerate() {
                *is_there = keys.get(row).is_some();
            }
        }
        Ok(())
    })?;
    let hashes = hashes.into_iter().map(u32::cast_signed).collect();
    answer(py, host, ResultArray::from_hashes(hashes, &are_there))
}

/// Returns the number of keys on each partition, and of the unassigned ones.
pub(crate) fn count<'py>(
    py: Python<'py>,
    partitioner: &Partitioner,
    n: PartitionCount,
    keys: KeyBatch<'py>,
) -> PyResult<(Vec<u64>, u64)> {
    let mut counts = Vec::new();
    more(&mut counts, n.get() as usize)?;
    let (mut first, mut unassigned) = (0, 0);
    keys.for_each_chunk(py, |keys| {
        let counted = partitioner.count_batch(keys, n, &mut counts);
        unassigned += counted.map_err(|why| raised(why.behind(first)))?;
        first += keys.len();
        Ok(())
    })?;
    Ok((counts, unassigned))
}

fn answer<'py>(
    py: Python<'py>,
    host: OutputKind<'py>,
    numbers: ResultArray,
) -> PyResult<Bound<'py, PyAny>> {
    match host {
        OutputKind::Library(keys, column) => {
            import_columns_module(py)?.call_method1("like", (keys, column, Column::new(numbers)))
        }
        OutputKind::Arrow => Ok(Bound::new(py, Column::new(numbers))?.into_any()),
        OutputKind::NumPy => to_numpy(py, &numbers),
        // Most lists have no null, and a test of each number would slow them down.
        OutputKind::Python if numbers.is_signed() && numbers.null_count() == 0 => {
            Ok(PyList::new(py, &*numbers.values)?.into_any())
        }
        OutputKind::Python => Ok(PyList::new(py, numbers.iter())?.into_any()),
    }
}

/// Makes room for more, all zero.
///
/// # Errors
///
/// `MemoryError`, since a column may claim any length.
fn more<T: Copy + Default>(values: &mut Vec<T>, count: usize) -> PyResult<&mut [T]> {
    let first = values.len();
    values.try_reserve(count).map_err(|why| PyMemoryError::new_err(why.to_string()))?;
    values.resize(first + count, T::default());
    Ok(values.get_mut(first..).unwrap_or_default())
}

#[cold]
fn raised(why: Error) -> PyErr {
    Python::attach(|py| to_py_err(py, &why))
}
