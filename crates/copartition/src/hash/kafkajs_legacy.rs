//! The hash of kafkajs's `LegacyPartitioner`, which was its default before 2.0.0.

use super::murmur2::{MULTIPLIER, SEED};

/// Hashes `data` like kafkajs before 2.0.0: murmur2 with two bugs, reproduced exactly.
///
/// Behaviour: tulios/kafkajs 2.2.4 `src/producer/partitioners/legacy/murmur2.js`.
///
/// 1. Products are JavaScript doubles. They are rounded to 53 bits before they are truncated to 32.
/// 2. The number of four-byte words is not rounded down. The last one to three bytes are therefore
///    hashed twice: first as a whole word that is padded with zeros, and then as the tail.
///
/// ```
/// use copartition::hash::kafkajs_legacy;
///
/// assert_eq!(kafkajs_legacy(b"user-123"), 0x0c89_0212);
/// assert_eq!(kafkajs_legacy(b""), 0x106e_08dc);
/// ```
pub fn kafkajs_legacy(data: &[u8]) -> u32 {
    let mut hash = SEED ^ data.len() as u32;
    let (words, tail) = data.as_chunks::<4>();
    for word in words {
        hash = multiply_as_double(hash) ^ scramble(u32::from_le_bytes(*word));
    }

    let tail = match *tail {
        [] => return finalize(hash),
        [a] => u32::from_le_bytes([a, 0, 0, 0]),
        [a, b] => u32::from_le_bytes([a, b, 0, 0]),
        [a, b, c, ..] => u32::from_le_bytes([a, b, c, 0]),
    };
    // The second bug: the tail is first mixed in as a whole word, which murmur2 does not do.
    hash = multiply_as_double(hash) ^ scramble(tail);
    finalize(multiply_as_double(hash ^ tail))
}

/// Scrambles a word of the key before it is XORed into the hash.
fn scramble(word: u32) -> u32 {
    let product = multiply_as_double(word);
    multiply_as_double(product ^ (product >> 24))
}

/// Applies murmur2's final mix.
fn finalize(hash: u32) -> u32 {
    let hash = multiply_as_double(hash ^ (hash >> 13));
    hash ^ (hash >> 15)
}

/// Multiplies by murmur2's constant as JavaScript's `((value | 0) * m) | 0` does, in floating
/// point.
///
/// The rounded product is below 2^62, so `as i64` is exact. `as u32` then keeps the low 32 bits,
/// like JavaScript's ToInt32.
fn multiply_as_double(value: u32) -> u32 {
    (f64::from(value.cast_signed()) * f64::from(MULTIPLIER)) as i64 as u32
}
