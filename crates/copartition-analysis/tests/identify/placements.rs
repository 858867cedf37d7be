//! Placements that no client uses: partitioners that people write themselves, and some that ignore
//! the key.

use copartition::{PartitionCount, Rule};
use fastrand::Rng;

/// A key of a topic, with the data that a placement may use.
pub(crate) struct Sent<'a> {
    pub(crate) key: &'a [u8],
    /// How many keys were sent before it.
    pub(crate) turn: u64,
    /// Where it is among all keys in ascending order, from 0 to 1.
    pub(crate) rank: f64,
    pub(crate) n: PartitionCount,
}

pub(crate) enum Placement {
    /// The partition is the remainder of a number.
    Remainder(fn(&Sent<'_>, &mut Rng) -> u64),
    /// A client's rule that hashes other bytes than the key.
    Hash(&'static str, fn(&[u8]) -> Vec<u8>),
}

impl Placement {
    pub(crate) fn partition(&self, sent: &Sent<'_>, rng: &mut Rng) -> u32 {
        match self {
            Self::Remainder(number) => (number(sent, rng) % u64::from(sent.n.get())) as u32,
            Self::Hash(rule, bytes) => {
                Rule::named(rule).map_or(0, |rule| rule.partition(&bytes(sent.key), sent.n))
            }
        }
    }

    /// Whether a rule is this placement's hash over a part of the key.
    pub(crate) fn is_hash_of_a_part(&self, rule: &Rule) -> bool {
        matches!((self, rule.name().split_once('+')), (Self::Hash(own, _), Some((hash, _))) if *own == hash)
    }

    /// Whether the client that has the hash puts the keys on the same partitions, so that naming it is
    /// right: it hashes the same bytes, or more than half of the keys are where it puts them, without
    /// those that are there by chance.
    pub(crate) fn is_the_clients(&self, keys: &[Vec<u8>], n: PartitionCount) -> bool {
        let Self::Hash(rule, bytes) = self else { return false };
        let partition = |key: &[u8]| Rule::named(rule).map(|rule| rule.partition(key, n));
        let same = keys.iter().filter(|key| partition(key) == partition(&bytes(key))).count();
        let unchanged = keys.iter().filter(|key| bytes(key) == **key).count();
        let by_chance = 1.0 / f64::from(n.get());
        unchanged * 50 > keys.len() || same as f64 > (1.0 + by_chance) / 2.0 * keys.len() as f64
    }
}

/// `h = factor * h + byte`, in 32 bits.
fn polynomial<'a>(key: impl Iterator<Item = &'a u8>, start: u32, factor: u32) -> u64 {
    key.fold(start, |h, byte| h.wrapping_mul(factor).wrapping_add(u32::from(*byte))).into()
}

/// The digits at the key's end, or its bytes, as a number.
fn number(key: &[u8]) -> u64 {
    let digits = key.iter().rev().take_while(|byte| byte.is_ascii_digit()).take(18).count();
    let digits = key.get(key.len() - digits..).unwrap_or_default();
    match std::str::from_utf8(digits).ok().and_then(|digits| digits.parse().ok()) {
        Some(number) => number,
        None => key.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)),
    }
}

fn adler32(key: &[u8]) -> u64 {
    let (a, b) = key.iter().fold((1, 0), |(a, b), byte| {
        let a = (a + u64::from(*byte)) % 65_521;
        (a, (a + b) % 65_521)
    });
    b << 16 | a
}

/// The check digit of a number, as on credit cards.
fn luhn(key: &[u8]) -> u64 {
    let digits = key.iter().rev().filter(|byte| byte.is_ascii_digit());
    let weighted = digits.enumerate().map(|(i, digit)| {
        let digit = u64::from(digit & 15) * (1 + i as u64 % 2);
        digit / 10 + digit % 10
    });
    weighted.sum()
}

fn fnv1a_64(key: &[u8]) -> u64 {
    let add = |h: u64, byte: &u8| (h ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
    key.iter().fold(0xcbf2_9ce4_8422_2325, add)
}

/// Redis Cluster's.
fn crc16(key: &[u8]) -> u64 {
    let shifted = |crc: u16| crc << 1 ^ if crc & 0x8000 == 0 { 0 } else { 0x1021 };
    let add = |crc, byte: &u8| (0..8).fold(crc ^ u16::from(*byte) << 8, |crc, _| shifted(crc));
    key.iter().fold(0, add).into()
}

fn reversed(key: &[u8]) -> Vec<u8> {
    key.iter().rev().copied().collect()
}

pub(crate) const PLACEMENTS: &[(&str, Placement)] = &[
    ("number", Placement::Remainder(|sent, _| number(sent.key))),
    ("number from 1", Placement::Remainder(|sent, _| number(sent.key).wrapping_sub(1))),
    ("number / 10", Placement::Remainder(|sent, _| number(sent.key) / 10)),
    (
        "sum of bytes",
        Placement::Remainder(|sent, _| sent.key.iter().map(|byte| u64::from(*byte)).sum()),
    ),
    (
        "xor of bytes",
        Placement::Remainder(|sent, _| sent.key.iter().fold(0, |all, it| all ^ u64::from(*it))),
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
            let at = key.iter().rposition(|byte| b":/-_.|".contains(byte)).unwrap_or(1);
            key.get(..at).unwrap_or_default().to_vec()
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
                .filter(|it| it.is_ascii_digit())
                .map(|digit| u64::from(digit & 15))
                .sum()
        }),
    ),
    (
        "number, but for a tenth",
        Placement::Remainder(
            |sent, rng| {
                if rng.u8(0..10) == 0 { rng.u64(..) } else { number(sent.key) }
            },
        ),
    ),
    ("batches of 16 in turn", Placement::Remainder(|sent, _| sent.turn / 16)),
    ("two halves", Placement::Remainder(|sent, _| u64::from(sent.rank >= 0.5))),
    ("in turn", Placement::Remainder(|sent, _| sent.turn)),
    ("ranges", Placement::Remainder(|sent, _| (sent.rank * f64::from(sent.n.get())) as u64)),
    ("random", Placement::Remainder(|_, rng| rng.u64(..))),
    ("constant", Placement::Remainder(|_, _| 0)),
    (
        "mostly one partition",
        Placement::Remainder(|_, rng| if rng.u8(0..10) == 0 { rng.u64(..) } else { 0 }),
    ),
];
