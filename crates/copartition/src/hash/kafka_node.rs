//! The hash of the keyed partitioner in kafka-node, a Node.js client.

use super::java_string::hash_code_units;
use super::utf16::decode_like_node;

/// Hashes a key like kafka-node: `String.hashCode` without the sign bit, and 1 instead of 0.
///
/// Behaviour: SOHU-Co/kafka-node 5.0.0 `lib/partitioner.js`, which clears the sign bit after each
/// step. Clearing it once at the end is equivalent, because no lower bit depends on the sign bit.
pub(crate) fn kafka_node(key: &[u8]) -> u32 {
    match hash_code_units(decode_like_node(key)) & 0x7fff_ffff {
        0 => 1,
        masked => masked,
    }
}
