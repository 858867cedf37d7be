//! murmur2, the hash of Kafka's Java client. Its partition is `(murmur2(key) & 0x7fffffff) %
//! partitions`.
//!
//! The hash starts from a seed and the key's length. It mixes in each little-endian *word* of four
//! bytes, then the *tail* of up to three remaining bytes, and ends with a final mix. The SIMD
//! kernels and the variants of murmur2 reuse these steps.

/// The seed that Kafka uses.
pub(crate) const SEED: u32 = 0x9747_b28c;
/// The multiplier of every mixing step, called `m` in the reference implementation.
pub(crate) const MULTIPLIER: u32 = 0x5bd1_e995;

/// Hashes `data` with Kafka's murmur2 (32 bit, seed 0x9747b28c).
///
/// Behaviour: apache/kafka `Utils.murmur2`, unchanged from 0.8.2 to 4.2. Java shows the result as
/// a signed integer.
///
/// ```
/// use copartition::hash::murmur2;
///
/// assert_eq!(murmur2(b"ab"), 316155434);
/// assert_eq!(murmur2(b"21").cast_signed(), -973932308);
/// assert_eq!(murmur2(b""), 275646681);
/// ```
#[inline]
pub fn murmur2(data: &[u8]) -> u32 {
    // The length is truncated to 32 bits, the size of Java's `int`. A Kafka key cannot be longer.
    resume(data, SEED ^ data.len() as u32)
}

/// Continues the partial `hash` of a key with the key's remaining bytes, `data`, and returns the
/// final hash.
///
/// A SIMD kernel calls this after it has mixed in the key's first words itself.
#[inline]
pub(crate) fn resume(data: &[u8], hash: u32) -> u32 {
    let (words, tail) = data.as_chunks::<4>();
    let hash = mix_words(words, hash);

    let tail = match (tail, data.last_chunk()) {
        ([], _) => return finalize(hash),
        // Load the last four bytes, and shift out those before the tail. The CPU would mispredict a
        // match on the tail's length: with keys of mixed lengths, this is 20% faster.
        (_, Some(last_four)) => u32::from_le_bytes(*last_four) >> (32 - 8 * tail.len()),
        (&[a], None) => u32::from_le_bytes([a, 0, 0, 0]),
        (&[a, b], None) => u32::from_le_bytes([a, b, 0, 0]),
        (&[a, b, c, ..], None) => u32::from_le_bytes([a, b, c, 0]),
    };
    finalize((hash ^ tail).wrapping_mul(MULTIPLIER))
}

/// Mixes whole words into `hash`.
#[inline]
pub(crate) fn mix_words(words: &[[u8; 4]], mut hash: u32) -> u32 {
    for word in words {
        hash = hash.wrapping_mul(MULTIPLIER) ^ scramble(u32::from_le_bytes(*word));
    }
    hash
}

/// Scrambles a word of the key before it is XORed into the hash.
#[inline]
pub(crate) fn scramble(word: u32) -> u32 {
    let product = word.wrapping_mul(MULTIPLIER);
    (product ^ (product >> 24)).wrapping_mul(MULTIPLIER)
}

/// Applies the final mix, which lets the last bytes of the key affect all bits of the hash.
#[inline]
pub(crate) fn finalize(hash: u32) -> u32 {
    let hash = (hash ^ (hash >> 13)).wrapping_mul(MULTIPLIER);
    hash ^ (hash >> 15)
}

/// Returns the murmur2 hash of a key that consists of exactly these little-endian words.
#[inline]
pub(crate) fn hash_words<const WORDS: usize>(words: [u32; WORDS]) -> u32 {
    let seed = SEED ^ (4 * WORDS as u32);
    finalize(
        words.into_iter().fold(seed, |hash, word| hash.wrapping_mul(MULTIPLIER) ^ scramble(word)),
    )
}
