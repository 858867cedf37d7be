//! Pickles a row of the core's tables as the call that finds it again, since it has no constructor.

use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;

/// What `__reduce__` returns: a function and its arguments.
pub(crate) type ReduceValue<'py> = (Bound<'py, PyAny>, Bound<'py, PyAny>);

/// Describes a row by the function of `copartition` that lists it, and by the fields that tell it
/// from the others.
pub(crate) fn reduce_table_row<'py>(
    row: &Bound<'py, PyAny>,
    listed_by: &str,
    fields: &[&str],
) -> PyResult<ReduceValue<'py>> {
    let py = row.py();
    let rows = py.import("copartition")?.getattr(listed_by)?;
    let fields = fields.iter().map(|field| Ok((*field, row.getattr(*field)?)));
    let arguments = (rows, fields.collect::<PyResult<Vec<_>>>()?).into_bound_py_any(py)?;
    Ok((py.import("copartition._unpickle")?.getattr("row")?, arguments))
}
