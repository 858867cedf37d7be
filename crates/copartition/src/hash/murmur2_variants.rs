//! Hashes that differ from Java's murmur2 in one detail: the seed, the treatment of the last bytes,
//! or the part of the key that is hashed.

use super::murmur2::{MULTIPLIER, SEED, finalize, mix_words, murmur2, resume};

/// Returns murmur2 with seed 0 instead of Kafka's seed, as some hand-written ports compute it.
pub(crate) fn murmur2_seed0(data: &[u8]) -> u32 {
    // murmur2 starts from `seed ^ length`, which is just the length for seed 0.
    resume(data, data.len() as u32)
}

/// Returns murmur2 with the last one to three bytes sign-extended, like C's signed `char`.
///
/// Behaviour: the Ruby gem digest-murmurhash 1.1.1 (`ext/digest/murmurhash/2.c`) where `char` is
/// signed, as on x86; ruby-kafka's murmur2.
pub(crate) fn murmur2_signed_tail(data: &[u8]) -> u32 {
    let (words, tail) = data.as_chunks::<4>();
    let hash = mix_words(words, SEED ^ data.len() as u32);
    if tail.is_empty() {
        return finalize(hash);
    }

    let mut tail_word = 0;
    for (index, byte) in tail.iter().enumerate() {
        let sign_extended = i32::from(byte.cast_signed()).cast_unsigned();
        tail_word ^= sign_extended << (8 * index);
    }
    finalize((hash ^ tail_word).wrapping_mul(MULTIPLIER))
}

/// Returns the murmur2 hash of a Kafka Streams time-windowed key, without its last eight bytes.
///
/// Such a key is the inner key followed by the window's start time, and Streams hashes only the
/// inner key. Streams rejects keys shorter than eight bytes, but this function hashes them whole.
///
/// Behaviour: apache/kafka `WindowedStreamPartitioner`, run at kafka-streams 3.9.2 and 4.4.0.
pub(crate) fn murmur2_windowed(key: &[u8]) -> u32 {
    murmur2(key.split_last_chunk::<8>().map_or(key, |(inner, _)| inner))
}

/// Returns the murmur2 hash of a Kafka Streams session-windowed key, without its last sixteen
/// bytes, which are the session's end and start times. A shorter key is hashed whole.
pub(crate) fn murmur2_session_windowed(key: &[u8]) -> u32 {
    murmur2(key.split_last_chunk::<16>().map_or(key, |(inner, _)| inner))
}
