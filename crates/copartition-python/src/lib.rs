//! copartition for Python, `copartition._native`: converts Python's values, and calls the core.
//!
//! Start with `partition` in [`exports::partitioner`]. It reads its key with [`convert::key`], and the
//! core does the rest.
//!
//! [`exports`] has what users call, and [`raw`] a faster entry to the two calls that are made for every
//! record. They read single values with [`convert`], and many keys with [`columns`]. The functions about
//! topics are in `analysis`, a cargo feature. The wrapper for Node.js has the same folders.

#![cfg_attr(
    not(feature = "analysis"),
    allow(dead_code, reason = "only the analysis calls some of the readers of values")
)]

#[cfg(feature = "analysis")]
mod analysis;
mod columns;
mod convert;
mod exports;
mod raw;

/// Kafka partitioners: the partition each client gives a key, bit for bit.
#[pyo3::pymodule(gil_used = false)]
mod _native {
    use pyo3::prelude::*;

    #[pymodule_export]
    use crate::exports::partitioner::{Partitioner, group_partition, partition};

    #[cfg(feature = "analysis")]
    #[pymodule_export]
    use crate::analysis::{
        check_config, choose_key, compare, explain, identify, input_note, keys_for, login::Login,
        place_records, plan, probe_keys, split_keys, spread, verify,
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
        use crate::exports::candidate::{Candidate, candidates};
        #[pymodule_export]
        use crate::exports::key_bytes::{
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
        use crate::exports::java_partition_order::java_partition_order;
        #[pymodule_export]
        use crate::exports::round_robin::RoundRobin;
        #[pymodule_export]
        use crate::exports::sticky_cache::StickyCache;
    }

    #[pymodule_init]
    fn init(module: &Bound<'_, PyModule>) -> PyResult<()> {
        crate::exports::deprecated::add_members(module)?;
        // SAFETY: the module is being initialized, and only pyo3 has added functions to it.
        unsafe { crate::raw::fast_path::install(module) }
    }
}
