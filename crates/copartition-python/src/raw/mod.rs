//! The calls per record, which bypass pyo3 for speed.

pub(crate) mod fast_path;
pub(crate) mod name_cache;
