//! Hashes that people write themselves or copy from a textbook, and that no client uses.

use copartition::{PartitionCount, Reduction};

/// A hash that reads a key byte by byte.
pub(super) struct HomemadeHash {
    /// Its name, or what it does for each byte.
    pub(super) words: &'static str,
    start: u64,
    step: fn(u64, u8) -> u64,
    /// Whether it begins with the last byte.
    backwards: bool,
}

const fn forwards(words: &'static str, start: u64, step: fn(u64, u8) -> u64) -> HomemadeHash {
    HomemadeHash { words, start, step, backwards: false }
}

const fn backwards(words: &'static str, step: fn(u64, u8) -> u64) -> HomemadeHash {
    HomemadeHash { words, start: 0, step, backwards: true }
}

/// `factor * h + byte`.
fn times<const FACTOR: u64>(h: u64, byte: u8) -> u64 {
    h.wrapping_mul(FACTOR).wrapping_add(byte.into())
}

fn adler32(h: u64, byte: u8) -> u64 {
    let low = ((h & 0xffff) + u64::from(byte)) % 65_521;
    (((h >> 16) + low) % 65_521) << 16 | low
}

fn crc16(h: u64, byte: u8) -> u64 {
    let shifted = |h: u64| h << 1 ^ if h & 0x8000 == 0 { 0 } else { 0x1_1021 };
    (0..8).fold(h ^ u64::from(byte) << 8, |h, _| shifted(h))
}

/// `h = 31 * h + byte` from 0 or 1 is missing: clients use that, it is Java's.
const HASHES: [HomemadeHash; 23] = [
    forwards("h = h + byte", 0, times::<1>),
    forwards("h = 10 * h + byte", 0, times::<10>),
    forwards("h = 16 * h + byte", 0, times::<16>),
    forwards("h = 256 * h + byte", 0, times::<256>),
    forwards("h = 31 * h + byte from 7", 7, times::<31>),
    forwards("h = 31 * h + byte from 17", 17, times::<31>),
    forwards("h = 31 * h + byte - 'a'", 0, |h, byte| {
        times::<31>(h, byte).wrapping_sub(b'a'.into())
    }),
    forwards("h = 33 * h + byte", 0, times::<33>),
    forwards("h = 33 * h + byte from 5381", 5381, times::<33>),
    forwards("h = 33 * h ^ byte from 5381", 5381, |h, byte| times::<33>(h, 0) ^ u64::from(byte)),
    forwards("h = 37 * h + byte", 0, times::<37>),
    forwards("h = 131 * h + byte", 0, times::<131>),
    forwards("h = 65599 * h + byte", 0, times::<65_599>),
    forwards("FNV-1 of 32 bits", 0x811c_9dc5, |h, byte| {
        times::<0x0100_0193>(h, 0) ^ u64::from(byte)
    }),
    forwards("FNV-1a of 64 bits", 0xcbf2_9ce4_8422_2325, |h, byte| {
        times::<0x0100_0000_01b3>(h ^ u64::from(byte), 0)
    }),
    forwards("Adler-32", 1, adler32),
    forwards("CRC-16", 0, crc16),
    forwards("CRC-16 from 0xffff", 0xffff, crc16),
    backwards("h = h + byte * 31^place", times::<31>),
    backwards("h = h + byte * 33^place", times::<33>),
    backwards("h = h + byte * 37^place", times::<37>),
    backwards("h = h + byte * 131^place", times::<131>),
    backwards("h = h + byte * 256^place", times::<256>),
];

/// How 32 bits become a partition; `None` for all 64.
const REDUCTIONS: [Option<Reduction>; 4] =
    [None, Some(Reduction::Unsigned), Some(Reduction::Mask), Some(Reduction::Abs)];

/// The number of formulas in this file.
pub(super) const TRIED: usize = HASHES.len() * REDUCTIONS.len();

impl HomemadeHash {
    /// Returns one that gives every key's partition.
    pub(super) fn find(placed: &[(&[u8], u32)], n: PartitionCount) -> Option<&'static Self> {
        let places_all = |hash: &Self, reduction| {
            placed.iter().all(|(key, at)| reduced(hash.of(key), reduction, n) == *at)
        };
        HASHES.iter().find(|hash| REDUCTIONS.into_iter().any(|it| places_all(hash, it)))
    }

    /// Returns the hash that gives the right partition for the most keys, and for how many.
    pub(super) fn best(
        placed: &[(&[u8], u32)],
        n: PartitionCount,
    ) -> Option<(&'static Self, usize)> {
        let explained = HASHES.iter().flat_map(|hash| {
            let hashes: Vec<(u64, u32)> =
                placed.iter().map(|(key, at)| (hash.of(key), *at)).collect();
            REDUCTIONS.map(|reduction| {
                let right = |(of_key, at): &&(u64, u32)| reduced(*of_key, reduction, n) == *at;
                (hash, hashes.iter().filter(right).count())
            })
        });
        explained.max_by_key(|(_, explained)| *explained)
    }

    pub(super) fn of(&self, key: &[u8]) -> u64 {
        let add = |h, byte: &u8| (self.step)(h, *byte);
        match self.backwards {
            false => key.iter().fold(self.start, add),
            true => key.iter().rev().fold(self.start, add),
        }
    }
}

fn reduced(hash: u64, reduction: Option<Reduction>, n: PartitionCount) -> u32 {
    match reduction {
        Some(reduction) => reduction.partition(hash as u32, n),
        None => (hash % u64::from(n.get())) as u32,
    }
}
