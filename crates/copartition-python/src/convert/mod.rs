//! Converts single Python arguments to the core crate's types, and its errors to exceptions.
//!
//! The exported functions take most arguments as `PyAny` and convert them here, because pyo3's own
//! conversions would not give an exception copartition's message and `code` attribute. Batches of
//! keys are converted in [`crate::columns`].

pub(crate) mod argument;
pub(crate) mod buffer;
pub(crate) mod draw;
pub(crate) mod error;
pub(crate) mod hint;
pub(crate) mod integer;
pub(crate) mod key;
pub(crate) mod key_format;
pub(crate) mod partition_count;
pub(crate) mod pickle;
pub(crate) mod repr;
pub(crate) mod text;
pub(crate) mod topic_partitions;
