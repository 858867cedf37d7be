//! Pickle support. An object is stored as a call of a function in `copartition._unpickle`, which can
//! migrate a name that a later release changes.

use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;

/// The return value of `__reduce__`: a callable, and the tuple of its arguments.
pub(crate) type ReduceValue<'py> = (Bound<'py, PyAny>, Bound<'py, PyAny>);

/// Implements `__reduce__` as a call of `copartition._unpickle.FUNCTION` with `arguments`.
pub(crate) fn reduce<'py>(
    py: Python<'py>,
    function: &str,
    arguments: impl IntoPyObject<'py>,
) -> PyResult<ReduceValue<'py>> {
    Ok((py.import("copartition._unpickle")?.getattr(function)?, arguments.into_bound_py_any(py)?))
}

/// Implements `__reduce__` for a `ClientInfo` or `PartitionerInfo`, a row of the core's tables.
///
/// `table_function` names the function of `copartition` that lists all rows, such as `"clients"`.
/// `key_fields` names the attributes that together identify the row.
pub(crate) fn reduce_table_row<'py>(
    row: &Bound<'py, PyAny>,
    table_function: &str,
    key_fields: &[&str],
) -> PyResult<ReduceValue<'py>> {
    let py = row.py();
    let list_rows = py.import("copartition")?.getattr(table_function)?;

    let mut fields = Vec::with_capacity(key_fields.len());
    for &name in key_fields {
        fields.push((name, row.getattr(name)?));
    }
    reduce(py, "row", (list_rows, fields))
}
