//! The Python package's native module, `copartition._native`: types in, types out.
//!
//! One file per noun: how a [`key`], a [`partition_count`], an assigner's partitions
//! ([`topic_partitions`]) and other numbers ([`whole_number`]) are read, how an [`error`] is
//! raised, the classes of [`partitioner`], [`partitioner_info`], [`clients`] and [`settings`], and
//! the [`shortcut`] for the calls that are made for every record, with its [`used_names`]; for `copartition.key`
//! [`key_bytes`] and [`candidate`], for `copartition.assign` [`round_robin`], [`sticky_cache`] with
//! its [`draw`], and [`java_partition_order`]; for the clients' modules [`drop_in`]
//! and [`librdkafka_plugin`]; the questions about topics in `analysis` and the copy's `login`, behind
//! a cargo feature; for
//! Polars, which calls without Python, the plugin [`polars`]; for batches the [`given_keys`] from
//! [`arrow`], [`mod@numpy`] or Python's objects, as [`integers`] or [`encoded_keys`], the functions
//! of a [`batch`], and the returned [`column`]. Doc comments on `#[pyfunction]` and `#[pyclass]`
//! items are the docstrings; their examples are run against the installed wheel.

#![cfg_attr(
    not(feature = "analysis"),
    allow(dead_code, reason = "only the analysis calls some of the readers of values")
)]

#[cfg(feature = "analysis")]
mod analysis;
mod arrow;
mod batch;
mod candidate;
mod clients;
mod column;
mod deprecated;
mod draw;
mod drop_in;
mod encoded_keys;
mod error;
mod given_keys;
mod hash;
mod integers;
mod java_partition_order;
mod key;
mod key_bytes;
mod librdkafka_plugin;
#[cfg(feature = "analysis")]
mod login;
mod numpy;
mod objects;
mod partition_count;
mod partitioner;
mod partitioner_info;
mod pickle;
mod polars;
mod round_robin;
mod settings;
mod shortcut;
mod sticky_cache;
mod topic_partitions;
mod used_names;
mod whole_number;

/// Kafka partitioners: the partition each client gives a key, bit for bit.
#[pyo3::pymodule(gil_used = false)]
mod _native {
    use pyo3::prelude::*;

    #[cfg(feature = "analysis")]
    #[pymodule_export]
    use crate::analysis::{
        check_config, choose_key, compare, explain, identify, input_note, keys_for, place_records,
        plan, probe_keys, split_keys, spread, verify,
    };
    #[pymodule_export]
    use crate::clients::{ClientInfo, clients};
    #[pymodule_export]
    use crate::column::Column;
    #[pymodule_export]
    use crate::drop_in::DropIn;
    #[pymodule_export]
    use crate::error::{Error, KeyTypeError};
    #[pymodule_export]
    use crate::hash::{crc32, fnv1a, kafkajs_legacy, murmur2};
    #[pymodule_export]
    use crate::librdkafka_plugin::LibrdkafkaPlugin;
    #[cfg(feature = "analysis")]
    #[pymodule_export]
    use crate::login::Login;
    #[pymodule_export]
    use crate::partitioner::{Partitioner, group_partition, partition};
    #[pymodule_export]
    use crate::partitioner_info::{PartitionerInfo, partitioners};
    #[pymodule_export]
    use crate::settings::{Settings, settings};

    #[pymodule_export]
    #[expect(non_upper_case_globals, reason = "Python's own spelling")]
    const __version__: &str = env!("CARGO_PKG_VERSION");

    /// Key bytes: what each client's serializer writes for a value, and the possible values of
    /// given bytes.
    ///
    /// Two producers with the same partitioner still disagree if their key bytes differ: 42 is text
    /// in one language, four bytes in another and eight in a third. Every function returns the
    /// bytes of a key. Every serializer turns `None` into a null key, so that these functions do
    /// not accept it.
    ///
    /// >>> [copartition.partition(key, 12) for key in
    /// ...     ('42', copartition.key.int(42), copartition.key.long(42))]
    /// [4, 0, 4]
    #[pymodule(module = "copartition", gil_used = false)]
    mod key {
        #[pymodule_export]
        use crate::candidate::{Candidate, candidates};
        #[pymodule_export]
        use crate::key_bytes::{
            boolean, byte_buffer, double, float, int, json_string, kafkajs_number, kafkajs_string,
            kafkajs_uint8_array, long, raw_double, schema_id_header, schema_id_prefix,
            schema_id_prefix_protobuf, session_windowed, short, string, time_windowed, uuid,
        };
    }

    /// Assigners: how clients spread records whose key does not decide the partition.
    ///
    /// Each is the state of one topic of one producer. `partitions` is the topic's partition count,
    /// 1 to 2147483647. `available` lists the partitions that have a leader, distinct and in the
    /// client's own order; `None` means all of them, ascending, and an empty list means none.
    ///
    /// >>> assigner = copartition.assign.RoundRobin()
    /// >>> [assigner.partition(3) for _ in range(4)]
    /// [0, 1, 2, 0]
    #[pymodule(module = "copartition", gil_used = false)]
    mod assign {
        #[pymodule_export]
        use crate::java_partition_order::java_partition_order;
        #[pymodule_export]
        use crate::round_robin::RoundRobin;
        #[pymodule_export]
        use crate::sticky_cache::StickyCache;
    }

    #[pymodule_init]
    fn init(module: &Bound<'_, PyModule>) -> PyResult<()> {
        crate::deprecated::add_members(module)?;
        crate::shortcut::install(module)
    }
}
