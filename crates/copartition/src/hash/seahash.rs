//! SeaHash, the hash of Materialize's Kafka sink.
//!
//! It keeps four 64-bit words of state, and mixes the key's eight-byte words into them in turn.

use crate::PartitionCount;

/// Returns the key's 64-bit SeaHash modulo `n`.
///
/// Behaviour: the crate seahash 4.1.0, as Materialize's Kafka sink calls it.
pub(crate) fn seahash_modulo(key: &[u8], n: PartitionCount) -> u32 {
    // SeaHash's default seeds.
    let mut state: [u64; 4] = [
        0x16f1_1fe8_9b0d_677c,
        0xb480_a793_d8e6_c86c,
        0x6fe2_e5aa_f078_ebc9,
        0x14f9_94a4_c525_9381,
    ];
    for block in key.chunks(32) {
        for (state_word, bytes) in state.iter_mut().zip(block.chunks(8)) {
            // Read up to eight bytes as a little-endian word.
            let key_word = bytes.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte));
            *state_word = diffuse(*state_word ^ key_word);
        }
    }

    let hash =
        diffuse(state.iter().fold(key.len() as u64, |combined, state_word| combined ^ state_word));
    (hash % u64::from(n.get())) as u32
}

/// Applies SeaHash's diffusion function, which spreads each input bit over the whole word.
fn diffuse(word: u64) -> u64 {
    const MULTIPLIER: u64 = 0x6eed_0e9d_a4d9_4a4f;
    let product = word.wrapping_mul(MULTIPLIER);
    // The top four bits of the product select an additional shift of 0 to 15 bits.
    (product ^ (product >> 32 >> (product >> 60))).wrapping_mul(MULTIPLIER)
}
