//! Pickle support for `ClientInfo` and `PartitionerInfo`, the rows of the core's static tables.
//!
//! These classes have no constructor. A row is pickled as a call of `copartition._unpickle.row`,
//! which looks the row up in its table again.

use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;

/// The return value of `__reduce__`: a callable, and the tuple of its arguments.
pub(crate) type ReduceValue<'py> = (Bound<'py, PyAny>, Bound<'py, PyAny>);

/// Implements `__reduce__` for a table row.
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
    let arguments = (list_rows, fields).into_bound_py_any(py)?;

    let find_row = py.import("copartition._unpickle")?.getattr("row")?;
    Ok((find_row, arguments))
}
