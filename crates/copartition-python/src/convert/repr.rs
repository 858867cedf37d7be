//! Formats Python objects for `__repr__` methods and error messages.

use pyo3::prelude::*;
use pyo3::types::PyString;

/// Formats an object like a dataclass: `Class(first=1, second='a')`.
pub(crate) fn repr_with_fields(
    class_name: &str,
    object: &Bound<'_, PyAny>,
    field_names: &[&str],
) -> PyResult<String> {
    let mut fields = Vec::with_capacity(field_names.len());
    for &name in field_names {
        fields.push(format!("{name}={}", object.getattr(name)?.repr()?));
    }
    Ok(format!("{class_name}({})", fields.join(", ")))
}

/// Returns `text`, the result of `object.str()` or `object.repr()`, or the name of the object's
/// type if that call failed. For example, Python refuses to print an `int` of over 4,300 digits.
pub(crate) fn text_or_type_name(
    object: &Bound<'_, PyAny>,
    text: PyResult<Bound<'_, PyString>>,
) -> String {
    match text.or_else(|_| object.get_type().name()) {
        Ok(text) => text.to_string(),
        Err(_) => "?".into(),
    }
}
