//! The calls per record, which bypass pyo3 for speed.

pub(crate) mod shortcut;
pub(crate) mod used_names;
