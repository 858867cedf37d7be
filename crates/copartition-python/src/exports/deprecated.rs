//! Deprecated attributes of the native classes, kept so that existing programs continue to work.
//!
//! They are attached when the module is loaded, so the class definitions only show current names.
//! The core's `deprecated_policy` translates a value to its old spelling, such as `sticky` to
//! `unkeyed:sticky`.

use copartition::deprecated_policy;
use pyo3::prelude::*;

/// Deprecated: use `null_key`.
#[pyfunction]
fn missing_key(instance: &Bound<'_, PyAny>) -> PyResult<String> {
    let policy: String = instance.getattr("null_key")?.extract()?;
    Ok(deprecated_policy(&policy))
}

/// Deprecated: use `null_key_differs`.
#[pyfunction]
fn missing_key_differs(instance: &Bound<'_, PyAny>) -> PyResult<Option<(String, String)>> {
    let differs: Option<(String, String)> = instance.getattr("null_key_differs")?.extract()?;
    Ok(differs.map(|(client, like)| (deprecated_policy(&client), deprecated_policy(&like))))
}

/// Adds the deprecated attributes to the module's classes.
pub(crate) fn add_attributes(module: &Bound<'_, PyModule>) -> PyResult<()> {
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
