//! Speeds up the calls that a program makes for every record, such as `partition` and `murmur2`,
//! by using CPython's C API instead of pyo3.
//!
//! [`fast_path`] has the entry points, and [`name_cache`] caches the lookup of partitioner names.

pub(crate) mod fast_path;
pub(crate) mod name_cache;
