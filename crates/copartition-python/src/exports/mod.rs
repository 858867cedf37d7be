//! The classes and functions that the native module exports to Python.
//!
//! The doc comment of an exported item is its Python docstring. The Python tests run its `>>>`
//! examples, and `python/tests/test_stubs.py` copies it into the `.pyi` stubs.

pub(crate) mod candidate;
pub(crate) mod clients;
pub(crate) mod drop_in;
pub(crate) mod hash;
pub(crate) mod java_partition_order;
pub(crate) mod key_bytes;
pub(crate) mod librdkafka_plugin;
pub(crate) mod partitioner;
pub(crate) mod partitioner_info;
pub(crate) mod round_robin;
pub(crate) mod settings;
pub(crate) mod sticky_cache;
