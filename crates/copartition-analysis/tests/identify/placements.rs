//! Ways to choose a partition other than a client's hash of the entire key: custom partitioners,
//! and producers that ignore the key. `structured_keys.rs` checks that `identify` names no client
//! for them, unless a placement is equivalent to that client or applies its hash to a part of the
//! key.

use copartition::{PartitionCount, Rule};
use fastrand::Rng;

/// A key that is being sent, with everything that a placement may use to choose its partition.
pub(crate) struct SentKey<'a> {
    pub(crate) key: &'a [u8],
    /// The number of keys that were sent before this key.
    pub(crate) index: u64,
    /// The key's position among all keys in ascending order, from 0 to 1.
    pub(crate) rank: f64,
    pub(crate) partition_count: PartitionCount,
}

/// A way to choose a key's partition.
pub(crate) enum Placement {
    /// The partition is the function's result modulo the partition count.
    Remainder(fn(&SentKey<'_>, &mut Rng) -> u64),
    /// The named client rule, applied to the bytes that the function derives from the key.
    Hash(&'static str, fn(&[u8]) -> Vec<u8>),
}

impl Placement {
    pub(crate) fn partition(&self, sent: &SentKey<'_>, rng: &mut Rng) -> u32 {
        match self {
            Self::Remainder(number) => {
                (number(sent, rng) % u64::from(sent.partition_count.get())) as u32
            }
            Self::Hash(rule, hashed_bytes) => Rule::named(rule)
                .map_or(0, |rule| rule.partition(&hashed_bytes(sent.key), sent.partition_count)),
        }
    }

    /// Returns whether `rule` applies this placement's hash to a part of the key, as
    /// `murmur2+before=:` does for `murmur2`.
    pub(crate) fn is_hash_of_key_part(&self, rule: &Rule) -> bool {
        let Self::Hash(hash_name, _) = self else { return false };
        rule.name().split_once('+').is_some_and(|(rule_hash, _)| rule_hash == *hash_name)
    }

    /// Returns whether this placement behaves so much like the client whose hash it uses that
    /// naming the client is correct.
    ///
    /// That is so if more than 2% of the keys are hashed unchanged, or if more than half of the
    /// keys are on the client's partition, not counting those that are there by chance.
    pub(crate) fn is_equivalent_to_client(
        &self,
        keys: &[Vec<u8>],
        partition_count: PartitionCount,
    ) -> bool {
        let Self::Hash(rule, hashed_bytes) = self else { return false };
        let partition =
            |key: &[u8]| Rule::named(rule).map(|rule| rule.partition(key, partition_count));
        let same_partition =
            keys.iter().filter(|key| partition(key) == partition(&hashed_bytes(key))).count();
        let unchanged = keys.iter().filter(|key| hashed_bytes(key) == **key).count();
        let random_match_probability = 1.0 / f64::from(partition_count.get());
        let min_agreement = (1.0 + random_match_probability) / 2.0;
        unchanged * 50 > keys.len() || same_partition as f64 > min_agreement * keys.len() as f64
    }
}

/// Returns a 32-bit polynomial hash: `hash = factor * hash + byte` for each byte.
fn polynomial<'a>(key: impl Iterator<Item = &'a u8>, start: u32, factor: u32) -> u64 {
    key.fold(start, |hash, byte| hash.wrapping_mul(factor).wrapping_add(u32::from(*byte))).into()
}

/// Parses up to 18 digits at the end of the key. Without such digits, reads the key's last eight
/// bytes as a big-endian integer.
fn key_as_integer(key: &[u8]) -> u64 {
    let digit_count = key.iter().rev().take_while(|byte| byte.is_ascii_digit()).take(18).count();
    let (_, digits) = key.split_at(key.len() - digit_count);
    match std::str::from_utf8(digits).ok().and_then(|digits| digits.parse().ok()) {
        Some(number) => number,
        None => key.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)),
    }
}

fn adler32(key: &[u8]) -> u64 {
    let (low, high) = key.iter().fold((1, 0), |(low, high), byte| {
        let low = (low + u64::from(*byte)) % 65_521;
        (low, (low + high) % 65_521)
    });
    high << 16 | low
}

/// Returns the Luhn checksum of the key's digits, as used for credit card numbers.
fn luhn(key: &[u8]) -> u64 {
    let digits = key.iter().rev().filter(|byte| byte.is_ascii_digit());
    let weighted = digits.enumerate().map(|(index, digit)| {
        let digit = u64::from(digit & 15) * (1 + index as u64 % 2);
        digit / 10 + digit % 10
    });
    weighted.sum()
}

fn fnv1a_64(key: &[u8]) -> u64 {
    let add = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
    key.iter().fold(0xcbf2_9ce4_8422_2325, add)
}

/// Returns the CRC-16 that Redis Cluster uses to choose a slot.
fn crc16(key: &[u8]) -> u64 {
    let shifted = |crc: u16| crc << 1 ^ if crc & 0x8000 == 0 { 0 } else { 0x1021 };
    let add = |crc, byte: &u8| (0..8).fold(crc ^ u16::from(*byte) << 8, |crc, _| shifted(crc));
    key.iter().fold(0, add).into()
}

fn reversed(key: &[u8]) -> Vec<u8> {
    key.iter().rev().copied().collect()
}

/// Each placement, with its name for failure messages.
pub(crate) const PLACEMENTS: &[(&str, Placement)] = &[
    ("number", Placement::Remainder(|sent, _| key_as_integer(sent.key))),
    ("number from 1", Placement::Remainder(|sent, _| key_as_integer(sent.key).wrapping_sub(1))),
    ("number / 10", Placement::Remainder(|sent, _| key_as_integer(sent.key) / 10)),
    (
        "sum of bytes",
        Placement::Remainder(|sent, _| sent.key.iter().map(|byte| u64::from(*byte)).sum()),
    ),
    (
        "xor of bytes",
        Placement::Remainder(|sent, _| sent.key.iter().fold(0, |all, byte| all ^ u64::from(*byte))),
    ),
    ("first byte", Placement::Remainder(|sent, _| sent.key.first().copied().map_or(0, u64::from))),
    ("last byte", Placement::Remainder(|sent, _| sent.key.last().copied().map_or(0, u64::from))),
    ("length", Placement::Remainder(|sent, _| sent.key.len() as u64)),
    ("check digit", Placement::Remainder(|sent, _| luhn(sent.key))),
    ("33 * h + byte", Placement::Remainder(|sent, _| polynomial(sent.key.iter(), 5381, 33))),
    ("37 * h + byte", Placement::Remainder(|sent, _| polynomial(sent.key.iter(), 0, 37))),
    ("131 * h + byte", Placement::Remainder(|sent, _| polynomial(sent.key.iter(), 0, 131))),
    (
        "31 * h + byte from the end",
        Placement::Remainder(|sent, _| polynomial(sent.key.iter().rev(), 0, 31)),
    ),
    ("Adler-32", Placement::Remainder(|sent, _| adler32(sent.key))),
    ("FNV-1a of 64 bits", Placement::Remainder(|sent, _| fnv1a_64(sent.key))),
    (
        "Java's of the part before the last separator",
        Placement::Hash("murmur2", |key| {
            let position = key.iter().rposition(|byte| b":/-_.|".contains(byte)).unwrap_or(1);
            key.get(..position).unwrap_or_default().to_vec()
        }),
    ),
    (
        "librdkafka's of the first three bytes",
        Placement::Hash("crc32", |key| key.get(..3).unwrap_or(key).to_vec()),
    ),
    (
        "librdkafka's of the key without its first byte",
        Placement::Hash("crc32", |key| key.get(1..).unwrap_or_default().to_vec()),
    ),
    (
        "librdkafka's of the key and a newline",
        Placement::Hash("crc32", |key| [key, b"\n"].concat()),
    ),
    ("librdkafka's of the key and a zero", Placement::Hash("crc32", |key| [key, b"\0"].concat())),
    (
        "String.hashCode of x and the key",
        Placement::Hash("java-string-abs", |key| [b"x", key].concat()),
    ),
    ("Java's of the reversed key", Placement::Hash("murmur2", reversed)),
    (
        "librdkafka's of the last four bytes",
        Placement::Hash("crc32", |key| {
            key.get(key.len().saturating_sub(4)..).unwrap_or(key).to_vec()
        }),
    ),
    (
        "String.hashCode of the key in capitals",
        Placement::Hash("java-string-abs", |key| key.to_ascii_uppercase()),
    ),
    ("CRC-16", Placement::Remainder(|sent, _| crc16(sent.key))),
    (
        "sum of digits",
        Placement::Remainder(|sent, _| {
            sent.key
                .iter()
                .filter(|byte| byte.is_ascii_digit())
                .map(|digit| u64::from(digit & 15))
                .sum()
        }),
    ),
    (
        "number, but for a tenth",
        Placement::Remainder(|sent, rng| {
            if rng.u8(0..10) == 0 { rng.u64(..) } else { key_as_integer(sent.key) }
        }),
    ),
    ("batches of 16 in turn", Placement::Remainder(|sent, _| sent.index / 16)),
    ("two halves", Placement::Remainder(|sent, _| u64::from(sent.rank >= 0.5))),
    ("in turn", Placement::Remainder(|sent, _| sent.index)),
    (
        "ranges",
        Placement::Remainder(|sent, _| (sent.rank * f64::from(sent.partition_count.get())) as u64),
    ),
    ("random", Placement::Remainder(|_, rng| rng.u64(..))),
    ("constant", Placement::Remainder(|_, _| 0)),
    (
        "mostly one partition",
        Placement::Remainder(|_, rng| if rng.u8(0..10) == 0 { rng.u64(..) } else { 0 }),
    ),
];
