//! MurmurHash3 (the x86 32-bit variant), the successor of the murmur2 hash that Kafka uses.

/// Returns MurmurHash3 with seed 0, which is sometimes used by mistake in place of Kafka's murmur2.
pub(crate) fn murmur3_seed0(key: &[u8]) -> u32 {
    murmur3(key, 0)
}

/// Returns MurmurHash3 with the seed of Maxwell, a tool that streams MySQL changes to Kafka.
///
/// Behaviour: zendesk/maxwell `MaxwellKafkaPartitioner`, `HashFunctionFactory`.
pub(crate) fn murmur3_maxwell(key: &[u8]) -> u32 {
    const MAXWELL_SEED: u32 = 25_342;
    murmur3(key, MAXWELL_SEED)
}

fn murmur3(key: &[u8], seed: u32) -> u32 {
    let (words, tail) = key.as_chunks::<4>();
    let mut hash = seed;
    for word in words {
        hash = (hash ^ scramble(u32::from_le_bytes(*word))).rotate_left(13);
        hash = hash.wrapping_mul(5).wrapping_add(0xe654_6b64);
    }

    // An empty tail scrambles to 0, so it needs no special case.
    let tail_word = tail.iter().rev().fold(0, |tail_word, &byte| tail_word << 8 | u32::from(byte));
    hash ^= scramble(tail_word) ^ key.len() as u32;

    // The final mix.
    hash = (hash ^ (hash >> 16)).wrapping_mul(0x85eb_ca6b);
    hash = (hash ^ (hash >> 13)).wrapping_mul(0xc2b2_ae35);
    hash ^ (hash >> 16)
}

/// Scrambles a word of the key before it is XORed into the hash.
fn scramble(word: u32) -> u32 {
    word.wrapping_mul(0xcc9e_2d51).rotate_left(15).wrapping_mul(0x1b87_3593)
}
