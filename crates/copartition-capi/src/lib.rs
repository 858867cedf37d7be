//! The C library, `libcopartition`. Its functions convert between C and Rust types and call the
//! `copartition` crate. Start reading at `cop_partition` in `partition.rs`.
//!
//! cbindgen copies the doc comments of exported items into `include/copartition.h`, so write them
//! for C programmers. The conventions that all functions follow are at the top of that header, and
//! their source is `cbindgen.toml`.
//!
//! Panics are not caught. A panic cannot unwind out of an `extern "C"` function, so it aborts the
//! program.

#![expect(
    clippy::missing_safety_doc,
    reason = "these comments are for C programmers, without Rust's headings"
)]

mod c_string;
mod partition;
mod status;

// The header declares the remaining functions in the order of these modules. The blank lines keep
// rustfmt from sorting them.
mod version;

mod partitioner;

mod keys;

mod batch;

mod group;
mod hash;

mod key;

mod assign;

mod rdkafka;
mod rdkafka_callback;

pub use assign::{
    cop_round_robin, cop_round_robin_partition, cop_sticky_cache, cop_sticky_cache_on_new_batch,
    cop_sticky_cache_partition,
};
pub use batch::{cop_count_batch, cop_hash_batch, cop_partition_batch};
pub use group::cop_group_partition;
pub use hash::{cop_crc32, cop_fnv1a, cop_kafkajs_legacy, cop_murmur2};
pub use key::{
    cop_key_bool, cop_key_f32, cop_key_f64, cop_key_i16, cop_key_i32, cop_key_i64, cop_key_raw_f64,
    cop_key_schema_id_prefix, cop_key_uuid,
};
pub use keys::{
    cop_keys, cop_keys_fixed, cop_keys_i32, cop_keys_i64, cop_keys_offsets32, cop_keys_offsets64,
    cop_keys_pointers, cop_keys_set_validity,
};
pub use partition::{COP_UNASSIGNED, cop_partition, cop_partition_java, cop_partitioner_find};
pub use partitioner::{
    cop_hash, cop_partitioner_at, cop_partitioner_count, cop_partitioner_hashed_input,
    cop_partitioner_input_setting, cop_partitioner_name, cop_partitioner_version_note,
    cop_partitioner_why,
};
pub use rdkafka::{
    cop_rdkafka_available, cop_rdkafka_partitioner, cop_rdkafka_random, cop_rdkafka_state,
    cop_rdkafka_state_init, cop_unassigned, rd_kafka_topic_s,
};
pub use rdkafka_callback::{cop_rdkafka_callback, cop_rdkafka_callback_find};
pub use status::{cop_status, cop_status_message};
pub use version::cop_version;
