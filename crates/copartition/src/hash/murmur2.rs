//! The hash of Java's client. Its partition is `(murmur2(key) & 0x7fffffff) % partitions`.

pub(crate) const SEED: u32 = 0x9747_b28c;
pub(crate) const M: u32 = 0x5bd1_e995;

/// Hashes `data` with Kafka's murmur2 (32 bit, seed 0x9747b28c).
///
/// Behaviour: apache/kafka `Utils.murmur2`, unchanged from 0.8.2 to 4.2. Java prints the result
/// signed.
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
    // Lengths are cut to 32 bits, as Java's int is; a Kafka key cannot be longer.
    rest(data, SEED ^ data.len() as u32)
}

/// Mixes each word of four bytes into `h`, then the last one to three bytes, and finishes the hash.
/// A batch calls this for the rest of a key whose first words it has mixed itself.
#[inline]
pub(crate) fn rest(data: &[u8], h: u32) -> u32 {
    let (words, tail) = data.as_chunks::<4>();
    let h = blocks(words, h);
    let tail = match (tail, data.last_chunk()) {
        ([], _) => return finish(h),
        // One load and a shift. A match on the number of bytes would be mispredicted: with mixed
        // lengths this is 20 % faster.
        (_, Some(last)) => u32::from_le_bytes(*last) >> (32 - 8 * tail.len()),
        (&[a], None) => u32::from_le_bytes([a, 0, 0, 0]),
        (&[a, b], None) => u32::from_le_bytes([a, b, 0, 0]),
        (&[a, b, c, ..], None) => u32::from_le_bytes([a, b, c, 0]),
    };
    finish((h ^ tail).wrapping_mul(M))
}

#[inline]
pub(crate) fn blocks(words: &[[u8; 4]], mut h: u32) -> u32 {
    for word in words {
        h = h.wrapping_mul(M) ^ mix(u32::from_le_bytes(*word));
    }
    h
}

#[inline]
pub(crate) fn mix(word: u32) -> u32 {
    let k = word.wrapping_mul(M);
    (k ^ (k >> 24)).wrapping_mul(M)
}

#[inline]
pub(crate) fn finish(h: u32) -> u32 {
    let h = (h ^ (h >> 13)).wrapping_mul(M);
    h ^ (h >> 15)
}

/// The murmur2 of a key of whole words.
#[inline]
pub(crate) fn of_words<const WORDS: usize>(words: [u32; WORDS]) -> u32 {
    let seed = SEED ^ (4 * WORDS as u32);
    finish(words.into_iter().fold(seed, |h, word| h.wrapping_mul(M) ^ mix(word)))
}
