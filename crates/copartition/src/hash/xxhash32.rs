//! xxHash, the hash of the Rust client kafka-rust since 0.6.0.

/// Returns the 32-bit xxHash of `key` with seed 0.
///
/// Behaviour: kafka-rust/kafka-rust 0.10.0 `src/producer.rs`, DefaultPartitioner.
pub(crate) fn xxhash32(key: &[u8]) -> u32 {
    twox_hash::XxHash32::oneshot(0, key)
}
