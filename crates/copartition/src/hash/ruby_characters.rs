//! The hashes that rdkafka-ruby computes for a `partition_key`.
//!
//! That client passes the key's length in characters (`str.size`) where librdkafka expects its
//! length in bytes. A key with non-ASCII characters is therefore truncated before it is hashed.
//!
//! Behaviour: karafka/rdkafka-ruby 0.29.0 `lib/rdkafka/bindings.rb`.

use super::{crc32, murmur2};

/// Returns the CRC-32 of the key's first `k` bytes, where `k` is its number of characters.
pub(crate) fn crc32_of_characters(key: &[u8]) -> u32 {
    crc32(truncate_to_char_count(key))
}

/// Returns the murmur2 hash of the key's first `k` bytes, where `k` is its number of characters.
pub(crate) fn murmur2_of_characters(key: &[u8]) -> u32 {
    murmur2(truncate_to_char_count(key))
}

/// Truncates the key to as many bytes as it has characters. Like Ruby, it counts each byte of
/// invalid UTF-8 as one character.
fn truncate_to_char_count(key: &[u8]) -> &[u8] {
    let char_count = key.utf8_chunks().fold(0, |char_count, chunk| {
        char_count + chunk.valid().chars().count() + chunk.invalid().len()
    });
    key.get(..char_count).unwrap_or(key)
}
