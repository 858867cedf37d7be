//! `copartition.partitioners` and its result class `PartitionerInfo`, which expose the core's
//! partitioner table.

use copartition::{CLIENTS, PARTITIONERS};
use pyo3::prelude::*;
use pyo3::types::PyTuple;

use crate::convert::pickle::{self, ReduceValue};

/// Describes a partitioner: its names, how it places keys, and the clients that use it.
///
/// >>> java = copartition.partitioners()[0]
/// >>> java
/// PartitionerInfo('java')
/// >>> java.clients[0]
/// 'java 3.3.0 and later, partitioner.class unset (default)'
#[pyclass(frozen, module = "copartition")]
pub(crate) struct PartitionerInfo(&'static copartition::Partitioner);

#[pymethods]
impl PartitionerInfo {
    /// The partitioner's canonical name.
    #[getter]
    fn name(&self) -> &'static str {
        self.0.name()
    }

    /// The partitioner's other accepted names, such as settings and class names.
    #[getter]
    fn aliases<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyTuple>> {
        PyTuple::new(py, self.0.aliases())
    }

    /// How a non-empty key is placed; see `Partitioner.keyed`.
    #[getter]
    fn keyed(&self) -> String {
        self.0.keyed().to_string()
    }

    /// How an empty key is placed; see `Partitioner.empty_key`.
    #[getter]
    fn empty_key(&self) -> String {
        self.0.empty_key().to_string()
    }

    /// How a record without a key is placed; see `Partitioner.null_key`.
    #[getter]
    fn null_key(&self) -> String {
        self.0.null_key().to_string()
    }

    /// What the client hashes; see `Partitioner.hashed_input`.
    #[getter]
    fn hashed_input(&self) -> &'static str {
        self.0.hashed_input().name()
    }

    /// The setting that selects the hashed input; see `Partitioner.input_setting`.
    #[getter]
    fn input_setting(&self) -> Option<&'static str> {
        self.0.input_setting()
    }

    /// The clients that offer it, each with its versions, its setting, and whether that is default.
    #[getter]
    fn clients<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyTuple>> {
        let rows = CLIENTS.iter().filter(|row| row.partitioner == self.0.name());
        PyTuple::new(py, rows.map(ToString::to_string).collect::<Vec<_>>())
    }

    fn __repr__(&self) -> String {
        format!("PartitionerInfo('{}')", self.0.name())
    }

    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> PyResult<ReduceValue<'py>> {
        pickle::reduce_table_row(slf, "partitioners", &["name"])
    }
}

/// Returns a `PartitionerInfo` for each partitioner.
///
/// >>> [row.name for row in copartition.partitioners() if row.keyed == 'ignored:sticky']
/// ['java:uniform_sticky', 'franz-go:sticky']
#[pyfunction]
pub(crate) fn partitioners() -> Vec<PartitionerInfo> {
    PARTITIONERS.iter().map(PartitionerInfo).collect()
}
