//! The Python binding of copartition: the native extension module `copartition._native`.
//!
//! The binding converts Python values and calls the core crate, [`copartition`], which computes
//! Kafka partitions. A good place to start is `partition` in [`exports::partitioner`], which
//! converts its key with [`convert::key`].
//!
//! - [`exports`] has the classes and functions that users call.
//! - [`raw`] has fast paths for the calls that are made for every record.
//! - [`convert`] converts single values and errors.
//! - [`columns`] processes batches of keys: lists, NumPy arrays and Arrow columns.
//! - [`fork_safety`] and [`fork_hook`] initialize caches so that a forked process cannot hang.
//! - `analysis`, behind the cargo feature of that name, has the topic analysis functions.
//!
//! The Node.js binding has the same directory layout.

#![cfg_attr(
    not(feature = "analysis"),
    allow(dead_code, reason = "some conversions are only used by the analysis module")
)]

#[cfg(feature = "analysis")]
mod analysis;
mod columns;
mod convert;
mod exports;
mod fork_hook;
mod fork_safety;
mod raw;

#[cfg(feature = "workspace-hack")]
use workspace_hack as _;

/// Kafka partitioners: the partition each client gives a key, bit for bit.
#[pyo3::pymodule(gil_used = false)]
mod _native {
    use pyo3::prelude::*;

    #[pymodule_export]
    use crate::exports::partitioner::{Partitioner, group_partition, partition};

    #[cfg(feature = "analysis")]
    #[pymodule_export]
    use crate::analysis::{
        check_config, choose_key, compare, explain, identify, input_note, keys_for, place_records,
        plan, probe_keys, split_keys, spread, verify,
    };
    #[pymodule_export]
    use crate::{
        columns::column::Column,
        convert::error::{Error, KeyTypeError},
        exports::clients::{ClientInfo, clients},
        exports::drop_in::DropIn,
        exports::hash::{crc32, fnv1a, kafkajs_legacy, murmur2},
        exports::librdkafka_plugin::LibrdkafkaPlugin,
        exports::partitioner_info::{PartitionerInfo, partitioners},
        exports::settings::{Settings, settings},
    };

    #[pymodule_export]
    #[expect(non_upper_case_globals, reason = "Python's conventional name")]
    const __version__: &str = env!("CARGO_PKG_VERSION");

    /// Key serialization: the bytes that each client's serializer writes for a value, and the
    /// values that given bytes could represent.
    ///
    /// Two producers with the same partitioner still disagree if their key bytes differ: 42 is text
    /// in one language, four bytes in another and eight in a third. Each serializer function here
    /// returns the bytes of a key. None of them accepts `None`, because every serializer turns that
    /// into a null key.
    ///
    /// >>> [copartition.partition(key, 12) for key in
    /// ...     ('42', copartition.key.int(42), copartition.key.long(42))]
    /// [4, 0, 4]
    #[pymodule(module = "copartition", gil_used = false)]
    mod key {
        #[pymodule_export]
        use crate::exports::candidate::{Candidate, candidates};
        #[pymodule_export]
        use crate::exports::key_bytes::{
            boolean, byte_buffer, double, float, int, json_string, kafkajs_number, kafkajs_string,
            kafkajs_uint8_array, long, raw_double, schema_id_header, schema_id_prefix,
            schema_id_prefix_protobuf, session_windowed, short, string, time_windowed, uuid,
        };
    }

    /// Assigners: how clients spread records whose key does not determine the partition.
    ///
    /// An assigner holds one producer's state for one topic. In its methods, `partitions` is the
    /// topic's partition count, 1 to 2147483647. `available` lists the partitions that have a
    /// leader, without duplicates and in the client's own order. `None` means all partitions in
    /// ascending order, and an empty list means that no partition has a leader.
    ///
    /// >>> assigner = copartition.assign.RoundRobin()
    /// >>> [assigner.partition(3) for _ in range(4)]
    /// [0, 1, 2, 0]
    #[pymodule(module = "copartition", gil_used = false)]
    mod assign {
        #[pymodule_export]
        use crate::exports::java_partition_order::java_partition_order;
        #[pymodule_export]
        use crate::exports::round_robin::RoundRobin;
        #[pymodule_export]
        use crate::exports::sticky_cache::StickyCache;
    }

    #[pymodule_init]
    fn init(module: &Bound<'_, PyModule>) -> PyResult<()> {
        crate::convert::error::set_default_codes(module.py())?;
        crate::exports::settings::add_public_function(module)?;
        crate::fork_hook::register_hook(module)?;
        // SAFETY: `install` needs this module's functions to be those that pyo3
        // generated. This is the module's initializer, and nothing has replaced them yet.
        unsafe { crate::raw::fast_path::install(module) }
    }
}
