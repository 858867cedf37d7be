//! Seeded random keys: every length, every last byte, and hashes at the edges of the sign.

use crate::vectors::Question;

/// The partition counts to ask for. Powers of two alone would hide a missing mask.
pub(crate) const COUNTS: [u32; 13] = [1, 2, 3, 6, 7, 8, 10, 12, 16, 50, 100, 1000, 2_147_483_647];

/// Hashes where signed and unsigned arithmetic differ, and their neighbors.
const EDGES: [u32; 8] =
    [0, 1, 0x7fff_fffe, 0x7fff_ffff, 0x8000_0000, 0x8000_0001, 0x8000_0002, 0xffff_ffff];

/// Makes so many random keys, each with one of [`COUNTS`].
pub(crate) fn questions(seed: u64, count: usize, longest: usize) -> Vec<Question> {
    let keys = random_keys(seed, count, longest).into_iter().enumerate();
    keys.map(|(i, key)| (Some(key), COUNTS[i / 3 % COUNTS.len()])).collect()
}

/// Makes `count` keys from a seed: one in nine has a murmur2, CRC-32 or FNV-1a hash at an edge.
///
/// Lengths run through 0 ..= `longest` with every last byte in turn; one key in 500 is long.
fn random_keys(seed: u64, count: usize, longest: usize) -> Vec<Vec<u8>> {
    let mut random = Random(seed);
    let fnv1a = EDGES.map(Fnv1a::of);
    (0..count)
        .map(|i| {
            let length = if i % 500 == 499 { 1000 + random.below(9000) } else { i % (longest + 1) };
            let mut key = random.bytes(length);
            if let Some(last) = key.last_mut() {
                *last = u8::try_from(i / (longest + 1) % 256).unwrap_or(0);
            }
            let turn = i / 18;
            match i % 18 {
                5 => with_murmur2(key, EDGES[turn % EDGES.len()]),
                11 => with_crc32(key, EDGES[turn % EDGES.len()]),
                // Found by trying: a hundred are enough.
                17 if turn % 10 == 0 && turn < 1000 => {
                    fnv1a[turn / 10 % EDGES.len()].key(&mut random)
                }
                _ => key,
            }
        })
        .collect()
}

/// SplitMix64: small, and the same everywhere.
pub(crate) struct Random(u64);

impl Random {
    /// Starts from a seed: the same seed gives the same numbers.
    pub(crate) fn new(seed: u64) -> Self {
        Self(seed)
    }

    /// Returns the next 64 bits.
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Returns a number below `bound`.
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.next() % bound as u64).unwrap_or(0)
    }

    pub(crate) fn bytes(&mut self, length: usize) -> Vec<u8> {
        (0..length).map(|_| self.next().to_le_bytes()[0]).collect()
    }
}

const M: u32 = 0x5bd1_e995;

/// Puts four bytes before the tail that give the key this murmur2 hash.
///
/// Each step of the hash can be reversed, so that the block follows from the wanted hash.
fn with_murmur2(mut key: Vec<u8>, hash: u32) -> Vec<u8> {
    let inverse = inverse(M);
    let blocks = key.len() / 4 * 4;
    let length = u32::try_from(key.len() + 4).unwrap_or(0);
    let mut before = 0x9747_b28c ^ length;
    for block in key[..blocks].as_chunks::<4>().0 {
        before = before.wrapping_mul(M) ^ murmur2_block(little_endian(block));
    }

    let mut after = hash ^ (hash >> 15) ^ (hash >> 30);
    after = after.wrapping_mul(inverse);
    after = after ^ (after >> 13) ^ (after >> 26);
    let tail = &key[blocks..];
    if !tail.is_empty() {
        after = after.wrapping_mul(inverse) ^ little_endian(tail);
    }

    let mut block = (after ^ before.wrapping_mul(M)).wrapping_mul(inverse);
    block = (block ^ (block >> 24)).wrapping_mul(inverse);
    key.splice(blocks..blocks, block.to_le_bytes());
    key
}

fn murmur2_block(word: u32) -> u32 {
    let word = word.wrapping_mul(M);
    (word ^ (word >> 24)).wrapping_mul(M)
}

/// Puts four bytes at the end that give the key this CRC-32: the register is run backwards.
fn with_crc32(mut key: Vec<u8>, hash: u32) -> Vec<u8> {
    let mut register = !hash;
    for _ in 0..32 {
        register = match register >> 31 {
            1 => ((register ^ 0xedb8_8320) << 1) | 1,
            _ => register << 1,
        };
    }
    let before = !copartition::hash::crc32(&key);
    key.extend((register ^ before).to_le_bytes());
    key
}

const FNV_PRIME: u32 = 0x0100_0193;

/// Ends a random key with two bytes that give it this FNV-1a hash: about one key in 65,536 has such.
struct Fnv1a {
    /// The hash, undone up to where the last byte is put in.
    undone: u32,
    /// One more than the last byte, by the upper 24 bits of the state before the last two. The byte
    /// before it changes the lower 8 alone, so there is one for each of them.
    last: Vec<u16>,
}

impl Fnv1a {
    fn of(hash: u32) -> Self {
        let mut found =
            Self { undone: hash.wrapping_mul(inverse(FNV_PRIME)), last: vec![0; 1 << 24] };
        for last in 0..=255 {
            let state = found.before(last);
            found.last[state as usize >> 8] = last + 1;
        }
        found
    }

    /// The state before the last byte, undone up to where the byte before it is put in.
    fn before(&self, last: u16) -> u32 {
        (self.undone ^ u32::from(last)).wrapping_mul(inverse(FNV_PRIME))
    }

    fn key(&self, random: &mut Random) -> Vec<u8> {
        loop {
            let key = random.next().to_le_bytes();
            let state = copartition::hash::fnv1a(&key);
            if let Some(last) = self.last[state as usize >> 8].checked_sub(1) {
                let before = state ^ self.before(last);
                return [&key[..], &[before as u8, last as u8]].concat();
            }
        }
    }
}

/// The number that multiplies `odd` to 1, modulo 2^32: each of Newton's steps doubles its bits.
fn inverse(odd: u32) -> u32 {
    (0..5)
        .fold(odd, |inverse, _| inverse.wrapping_mul(2_u32.wrapping_sub(odd.wrapping_mul(inverse))))
}

fn little_endian(bytes: &[u8]) -> u32 {
    bytes.iter().rev().fold(0, |word, byte| (word << 8) | u32::from(*byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_edge_is_met_by_each_hash() {
        let keys = random_keys(1, 20_000, 64);
        let functions: [fn(&[u8]) -> u32; 3] =
            [copartition::hash::murmur2, copartition::hash::crc32, copartition::hash::fnv1a];
        for function in functions {
            for edge in EDGES {
                let met = keys.iter().filter(|key| function(key) == edge).count();
                assert!(met >= 10, "{edge:#x} met {met} times");
            }
        }
    }

    #[test]
    fn every_length_ends_in_every_byte() {
        let keys = random_keys(1, 20_000, 64);
        let plain = keys.iter().filter(|key| (1..=64).contains(&key.len()));
        let seen: std::collections::HashSet<_> =
            plain.map(|key| (key.len() % 4, key.last())).collect();
        assert_eq!(seen.len(), 4 * 256);
    }
}
