//! Hashes that people write themselves or copy from a textbook, and that no known client uses.
//!
//! `custom_formula` uses them to name a producer's formula. `coincidence` uses them as a control
//! group: if they also fit the keys, a client's partial fit means little.

use copartition::{PartitionCount, Reduction};

/// A hash that folds a key into a 64-bit state, one byte at a time.
pub(super) struct CustomHash {
    /// The hash's name, or its update step as a formula. Reports show this text.
    pub(super) description: &'static str,
    seed: u64,
    /// Returns the next state, given the current state and a byte.
    update: fn(u64, u8) -> u64,
    /// Whether the hash begins with the key's last byte.
    is_reversed: bool,
}

/// The hashes that are tried. `h = 31 * h + byte` from 0 or 1 is absent, because it is Java's hash,
/// which clients use.
const HASHES: [CustomHash; 23] = [
    CustomHash::forward("h = h + byte", 0, multiply_add::<1>),
    CustomHash::forward("h = 10 * h + byte", 0, multiply_add::<10>),
    CustomHash::forward("h = 16 * h + byte", 0, multiply_add::<16>),
    CustomHash::forward("h = 256 * h + byte", 0, multiply_add::<256>),
    CustomHash::forward("h = 31 * h + byte from 7", 7, multiply_add::<31>),
    CustomHash::forward("h = 31 * h + byte from 17", 17, multiply_add::<31>),
    CustomHash::forward("h = 31 * h + byte - 'a'", 0, |state, byte| {
        multiply_add::<31>(state, byte).wrapping_sub(b'a'.into())
    }),
    CustomHash::forward("h = 33 * h + byte", 0, multiply_add::<33>),
    CustomHash::forward("h = 33 * h + byte from 5381", 5381, multiply_add::<33>),
    CustomHash::forward("h = 33 * h ^ byte from 5381", 5381, |state, byte| {
        state.wrapping_mul(33) ^ u64::from(byte)
    }),
    CustomHash::forward("h = 37 * h + byte", 0, multiply_add::<37>),
    CustomHash::forward("h = 131 * h + byte", 0, multiply_add::<131>),
    CustomHash::forward("h = 65599 * h + byte", 0, multiply_add::<65_599>),
    CustomHash::forward("FNV-1 of 32 bits", 0x811c_9dc5, |state, byte| {
        state.wrapping_mul(0x0100_0193) ^ u64::from(byte)
    }),
    CustomHash::forward("FNV-1a of 64 bits", 0xcbf2_9ce4_8422_2325, |state, byte| {
        (state ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    }),
    CustomHash::forward("Adler-32", 1, update_adler32),
    CustomHash::forward("CRC-16", 0, update_crc16),
    CustomHash::forward("CRC-16 from 0xffff", 0xffff, update_crc16),
    CustomHash::reversed("h = h + byte * 31^place", multiply_add::<31>),
    CustomHash::reversed("h = h + byte * 33^place", multiply_add::<33>),
    CustomHash::reversed("h = h + byte * 37^place", multiply_add::<37>),
    CustomHash::reversed("h = h + byte * 131^place", multiply_add::<131>),
    CustomHash::reversed("h = h + byte * 256^place", multiply_add::<256>),
];

/// The ways to turn a hash into a partition. `None` takes the remainder of all 64 bits, and the
/// others use the low 32 bits.
const REDUCTIONS: [Option<Reduction>; 4] =
    [None, Some(Reduction::Unsigned), Some(Reduction::Mask), Some(Reduction::Abs)];

/// The number of tested combinations of a hash and a reduction, for correcting a p-value.
pub(super) const TESTED_HASH_VARIANTS: usize = HASHES.len() * REDUCTIONS.len();

impl CustomHash {
    const fn forward(description: &'static str, seed: u64, update: fn(u64, u8) -> u64) -> Self {
        Self { description, seed, update, is_reversed: false }
    }

    const fn reversed(description: &'static str, update: fn(u64, u8) -> u64) -> Self {
        Self { description, seed: 0, update, is_reversed: true }
    }

    /// Returns the first hash that, with one reduction, maps every key in `inputs` to its
    /// partition.
    pub(super) fn find_exact_fit(
        inputs: &[(&[u8], u32)],
        partition_count: PartitionCount,
    ) -> Option<&'static Self> {
        let explains_all = |hash: &Self, reduction| {
            inputs.iter().all(|(key, partition)| {
                reduce(hash.compute(key), reduction, partition_count) == *partition
            })
        };
        HASHES
            .iter()
            .find(|hash| REDUCTIONS.into_iter().any(|reduction| explains_all(hash, reduction)))
    }

    /// Returns the hash that maps the most keys in `inputs` to their partitions, and the number of
    /// those keys. The last hash wins a tie.
    pub(super) fn find_best_fit(
        inputs: &[(&[u8], u32)],
        partition_count: PartitionCount,
    ) -> Option<(&'static Self, usize)> {
        let scores = HASHES.iter().flat_map(|hash| {
            let values: Vec<(u64, u32)> =
                inputs.iter().map(|(key, partition)| (hash.compute(key), *partition)).collect();
            REDUCTIONS.map(|reduction| {
                let matches = values.iter().filter(|(value, partition)| {
                    reduce(*value, reduction, partition_count) == *partition
                });
                (hash, matches.count())
            })
        });
        scores.max_by_key(|(_, explained)| *explained)
    }

    /// Returns the hash of a key.
    pub(super) fn compute(&self, key: &[u8]) -> u64 {
        let bytes = key.iter().copied();
        if self.is_reversed {
            bytes.rev().fold(self.seed, self.update)
        } else {
            bytes.fold(self.seed, self.update)
        }
    }
}

/// Turns a hash into a partition with one of [`REDUCTIONS`].
fn reduce(hash: u64, reduction: Option<Reduction>, partition_count: PartitionCount) -> u32 {
    match reduction {
        Some(reduction) => reduction.partition(hash as u32, partition_count),
        None => (hash % u64::from(partition_count.get())) as u32,
    }
}

/// Returns `FACTOR * state + byte`, the update step of a polynomial hash.
fn multiply_add<const FACTOR: u64>(state: u64, byte: u8) -> u64 {
    state.wrapping_mul(FACTOR).wrapping_add(byte.into())
}

/// Adds a byte to an Adler-32 checksum, whose state is two 16-bit sums.
fn update_adler32(state: u64, byte: u8) -> u64 {
    const MODULUS: u64 = 65_521;
    let low = ((state & 0xffff) + u64::from(byte)) % MODULUS;
    let high = ((state >> 16) + low) % MODULUS;
    (high << 16) | low
}

/// Adds a byte to a CRC-16 with the CCITT polynomial.
fn update_crc16(state: u64, byte: u8) -> u64 {
    const POLYNOMIAL: u64 = 0x1_1021;
    let mut crc = state ^ (u64::from(byte) << 8);
    for _ in 0..8 {
        crc = if crc & 0x8000 == 0 { crc << 1 } else { (crc << 1) ^ POLYNOMIAL };
    }
    crc
}
