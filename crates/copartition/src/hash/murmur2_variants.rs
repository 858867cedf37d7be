//! Hashes that differ from Java's murmur2 in one detail.

use super::murmur2::{M, SEED, blocks, finish, murmur2, rest};

/// Hashes with seed 0, as in ports that people write by hand.
pub(crate) fn murmur2_seed0(data: &[u8]) -> u32 {
    rest(data, data.len() as u32)
}

/// Hashes with the last one to three bytes read as C's signed `char`.
///
/// Behaviour: the Ruby gem digest-murmurhash 1.1.1 (`ext/digest/murmurhash/2.c`) where `char` is
/// signed, as on x86; ruby-kafka's murmur2.
pub(crate) fn murmur2_signed_tail(data: &[u8]) -> u32 {
    let (words, tail) = data.as_chunks::<4>();
    let h = blocks(words, SEED ^ data.len() as u32);
    if tail.is_empty() {
        return finish(h);
    }
    let shifted = tail.iter().enumerate();
    let tail = shifted.fold(0, |tail, (i, &byte)| {
        tail ^ i32::from(byte.cast_signed()).cast_unsigned() << (8 * i)
    });
    finish((h ^ tail).wrapping_mul(M))
}

/// Hashes all but the last eight bytes.
///
/// Behaviour: apache/kafka `WindowedStreamPartitioner`, run at kafka-streams 3.9.2 and 4.4.0: a
/// time-windowed key is the inner key and the window's start, and Streams hashes only the inner
/// key. Streams refuses shorter keys; here they are hashed whole.
pub(crate) fn murmur2_windowed(key: &[u8]) -> u32 {
    murmur2(key.split_last_chunk::<8>().map_or(key, |(inner, _)| inner))
}

/// Hashes all but the last sixteen bytes: a session's end and start.
pub(crate) fn murmur2_session_windowed(key: &[u8]) -> u32 {
    murmur2(key.split_last_chunk::<16>().map_or(key, |(inner, _)| inner))
}
