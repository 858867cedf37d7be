//! The hash of the `HashCRC32Partitioner` in no-kafka, a Node.js client.

use super::crc32::crc32_of_iter;
use super::utf16::decode_like_node;

/// Decodes the key as text, and returns the CRC-32 of the low byte of each UTF-16 code unit. For an
/// ASCII key, that is the CRC-32 of the key.
///
/// Behaviour: oleksiyk/kafka (no-kafka) 3.4.3 `lib/assignment/partitioners/hash_crc32.js`.
pub(crate) fn no_kafka_crc32(key: &[u8]) -> u32 {
    crc32_of_iter(decode_like_node(key).map(|unit| unit as u8))
}
