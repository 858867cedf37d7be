//! The deprecated members of the native classes, which programs still use.

use copartition::deprecated_policy as policy;
use pyo3::prelude::*;

/// Deprecated: use `null_key`.
#[pyfunction]
fn missing_key(of: &Bound<'_, PyAny>) -> PyResult<String> {
    Ok(policy(&of.getattr("null_key")?.extract::<String>()?))
}

/// Deprecated: use `null_key_differs`.
#[pyfunction]
fn missing_key_differs(of: &Bound<'_, PyAny>) -> PyResult<Option<(String, String)>> {
    let differs: Option<(String, String)> = of.getattr("null_key_differs")?.extract()?;
    Ok(differs.map(|(set, like)| (policy(&set), policy(&like))))
}

/// Adds them to the classes of the module.
pub(crate) fn add_members(module: &Bound<'_, PyModule>) -> PyResult<()> {
    let property = module.py().import("builtins")?.getattr("property")?;
    let getter = property.call1((wrap_pyfunction!(missing_key, module)?,))?;
    for class in ["ClientInfo", "Partitioner", "PartitionerInfo"] {
        module.getattr(class)?.setattr("missing_key", &getter)?;
    }
    let getter = property.call1((wrap_pyfunction!(missing_key_differs, module)?,))?;
    module.getattr("Settings")?.setattr("missing_key_differs", getter)?;
    let drop_in = module.getattr("DropIn")?;
    drop_in.setattr("unkeyed", drop_in.getattr("unassigned")?)?;
    drop_in.setattr("next_unkeyed", drop_in.getattr("next_unassigned")?)
}
