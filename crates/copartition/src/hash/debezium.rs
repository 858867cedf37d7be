//! The hashes of Debezium's `PartitionRouting` transformation, for one text field.

use super::java_string::java_string_of_bytes;

/// Returns Debezium's default hash: Java's `String.hashCode`, passed through [`to_non_negative`].
///
/// Behaviour: debezium/debezium `PartitionRouting`, run at 2.7.4 and 3.4.3.
pub(crate) fn debezium_string(key: &[u8]) -> u32 {
    to_non_negative(java_string_of_bytes(key))
}

/// Returns Debezium's hash for `partition.hash.function=murmur`.
///
/// Debezium's `MurmurHash3` is an early draft of the 128-bit variant. It treats the bytes of the
/// last, partial block as signed, and its multipliers change with each block.
pub(crate) fn debezium_murmur(key: &[u8]) -> u32 {
    const SEED: u64 = 9001;

    let (blocks, tail) = key.as_chunks::<16>();
    let mut state = Murmur3State {
        h1: 0x9368_e53c_2f6a_f274 ^ SEED,
        h2: 0x586d_cd20_8f7c_d3fd ^ SEED,
        c1: 0x87c3_7b91_1142_53d5,
        c2: 0x4cf5_ad43_2745_937f,
    };
    for block in blocks {
        let block = u128::from_le_bytes(*block);
        state.mix_block(block as u64, (block >> 64) as u64);
    }
    if !tail.is_empty() {
        let (low, high) = tail.split_at_checked(8).unwrap_or((tail, &[]));
        state.mix_block(sign_extended_word(low), sign_extended_word(high));
    }

    let Murmur3State { mut h1, mut h2, .. } = state;
    h2 ^= key.len() as u64;
    h1 = h1.wrapping_add(h2);
    h2 = h2.wrapping_add(h1);
    h1 = finalize(h1).wrapping_add(finalize(h2));
    to_non_negative((h1 >> 32) as u32)
}

/// The state of Debezium's `MurmurHash3`: the two halves of the hash (`h1`, `h2`), and the two
/// multipliers (`c1`, `c2`).
struct Murmur3State {
    h1: u64,
    h2: u64,
    c1: u64,
    c2: u64,
}

impl Murmur3State {
    /// Mixes in one 16-byte block, given as its two little-endian halves.
    fn mix_block(&mut self, k1: u64, k2: u64) {
        let Self { h1, h2, c1, c2 } = *self;
        let k1 = k1.wrapping_mul(c1).rotate_left(23).wrapping_mul(c2);
        let h1 = (h1 ^ k1).wrapping_add(h2);
        let h2 = h2.rotate_left(41);
        let k2 = k2.wrapping_mul(c2).rotate_left(23).wrapping_mul(c1);
        let h2 = (h2 ^ k2).wrapping_add(h1);
        self.h1 = h1.wrapping_mul(3).wrapping_add(0x52dc_e729);
        self.h2 = h2.wrapping_mul(3).wrapping_add(0x3849_5ab5);
        self.c1 = c1.wrapping_mul(5).wrapping_add(0x7b7d_159c);
        self.c2 = c2.wrapping_mul(5).wrapping_add(0x6bce_6396);
    }
}

/// Combines up to eight bytes into a little-endian word. Each byte is sign-extended first, as in
/// Java, so a byte of 0x80 or more inverts all higher bytes.
fn sign_extended_word(bytes: &[u8]) -> u64 {
    bytes.iter().enumerate().fold(0, |word, (index, byte)| {
        let sign_extended = i64::from(byte.cast_signed()).cast_unsigned();
        word ^ (sign_extended << (8 * index))
    })
}

/// Applies MurmurHash3's final mix, which lets every input bit affect every output bit.
fn finalize(mut hash: u64) -> u64 {
    hash = (hash ^ (hash >> 33)).wrapping_mul(0xff51_afd7_ed55_8ccd);
    hash = (hash ^ (hash >> 33)).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
    hash ^ (hash >> 33)
}

/// Clears the sign bit, and maps `i32::MAX` to 0, as Debezium does.
fn to_non_negative(hash: u32) -> u32 {
    match hash & 0x7fff_ffff {
        0x7fff_ffff => 0,
        masked => masked,
    }
}
