//! The hash functions that Kafka clients use to choose a partition.
//!
//! Each public function takes a key and returns 32 unsigned bits. Java shows the same bits as a
//! signed integer, so `hash as i32` gives Java's value. No function here can fail, and each accepts
//! an empty key. A function that hashes text decodes the key's bytes in the same way as its client.
//!
//! A doc line that starts with `Behaviour:` names the client, version and source that an item
//! reproduces. The seeds, multipliers and shift counts are copied from those sources.

mod crc32;
mod debezium;
#[cfg(feature = "digests")]
mod digest_to_integer;
pub(crate) mod fnv1a;
mod java_bytes;
mod java_string;
mod kafka_node;
mod kafkajs_legacy;
mod lookup3;
#[cfg(feature = "digests")]
mod md5;
mod multi_value;
pub(crate) mod murmur2;
mod murmur2_variants;
mod murmur3;
mod no_kafka;
mod phash2;
mod python2;
mod ruby_characters;
mod seahash;
#[cfg(feature = "digests")]
mod sha1;
mod siphash;
mod utf16;
#[cfg(feature = "digests")]
mod xxhash32;

pub use crc32::crc32;
pub use fnv1a::fnv1a;
pub use java_string::java_string;
pub use kafkajs_legacy::kafkajs_legacy;
pub use murmur2::murmur2;

pub(crate) use debezium::{debezium_murmur, debezium_string};
pub(crate) use java_bytes::java_bytes;
pub(crate) use java_string::java_string_of_bytes;
pub(crate) use kafka_node::kafka_node;
pub(crate) use lookup3::{lookup3_16, lookup3_python_modulo};
#[cfg(feature = "digests")]
pub(crate) use md5::{md5_modulo, md5_prefix, md5_sum};
pub(crate) use multi_value::{PART_SEPARATOR, crc32_xor, java_string_xor};
pub(crate) use murmur2_variants::{
    murmur2_seed0, murmur2_session_windowed, murmur2_signed_tail, murmur2_windowed,
};
pub(crate) use murmur3::{murmur3_maxwell, murmur3_seed0};
pub(crate) use no_kafka::no_kafka_crc32;
pub(crate) use phash2::{phash2, phash2_32};
pub(crate) use python2::python2_modulo;
pub(crate) use ruby_characters::{crc32_of_characters, murmur2_of_characters};
pub(crate) use seahash::seahash_modulo;
#[cfg(feature = "digests")]
pub(crate) use sha1::{sha1_modulo, sha1_prefix};
pub(crate) use siphash::siphash;
#[cfg(feature = "digests")]
pub(crate) use xxhash32::xxhash32;
