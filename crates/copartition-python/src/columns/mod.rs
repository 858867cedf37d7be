//! Many keys at once: lists, Arrow, NumPy, and the plugin that Polars calls.
//!
//! pyo3-arrow is not used: it adds many crates, and would not replace the mapping of values to keys.

pub(crate) mod arrow;
pub(crate) mod batch;
pub(crate) mod column;
pub(crate) mod key_batch;
pub(crate) mod numpy;
pub(crate) mod objects;
pub(crate) mod polars;
