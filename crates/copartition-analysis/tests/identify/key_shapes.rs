//! Generators of realistic keys, such as dates, UUIDs and paths.
//!
//! Unlike random keys, these are sequential or share a prefix. A simple hash of such keys can match
//! a custom partitioner by accident, which `structured_keys.rs` tests.

use fastrand::Rng;

/// Returns a topic's key for a sequential id.
pub(crate) type KeyShape = fn(u64, &mut Rng) -> Vec<u8>;

fn text(text: String) -> Vec<u8> {
    text.into_bytes()
}

/// Returns the year, month and day that are `id` days after 2020-01-01, in a calendar of twelve
/// months with 28 days each.
fn calendar_date(id: u64) -> (u64, u64, u64) {
    (2020 + id / 336, id / 28 % 12 + 1, id % 28 + 1)
}

/// Formats 128 bits as a UUID, and sets its version and variant.
fn uuid(version: u64, high: u64, low: u64) -> Vec<u8> {
    let (first, second, third) = (high >> 32, high >> 16 & 0xffff, high & 0xfff);
    let (fourth, last) = (low >> 48 & 0x3fff | 0x8000, low & 0xffff_ffff_ffff);
    text(format!("{first:08x}-{second:04x}-{version}{third:03x}-{fourth:04x}-{last:012x}"))
}

/// Returns a ULID: ten base-32 digits of a timestamp, and sixteen random digits.
fn ulid(time: u64, rng: &mut Rng) -> Vec<u8> {
    let digits = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    let digit = |value: u64| digits.get(value as usize % 32).copied().unwrap_or(b'0');
    let time = (0..10).rev().map(|position| digit(time >> (5 * position)));
    time.chain((0..16).map(|_| digit(rng.u64(..)))).collect()
}

/// The first timestamp in keys that contain one, in milliseconds since 1970.
const START_MILLIS: u64 = 1_700_000_000_000;

/// Each generator, with its name for failure messages.
pub(crate) const KEY_SHAPES: &[(&str, KeyShape)] = &[
    ("number", |id, _| text(id.to_string())),
    ("number from 1000", |id, _| text((1_000 + id).to_string())),
    ("padded number", |id, _| text(format!("{id:08}"))),
    ("user-17", |id, _| text(format!("user-{id}"))),
    ("random number", |_, rng| text(rng.u32(10_000_000..100_000_000).to_string())),
    ("date", |id, _| {
        let (year, month, day) = calendar_date(id);
        text(format!("{year}-{month:02}-{day:02}"))
    }),
    ("date without dashes", |id, _| {
        let (year, month, day) = calendar_date(id);
        text(format!("{year}{month:02}{day:02}"))
    }),
    ("seconds", |id, rng| text((START_MILLIS / 1000 + id * 60 + rng.u64(0..2)).to_string())),
    ("milliseconds", |id, rng| text((START_MILLIS + id * 1_000 + rng.u64(0..1_000)).to_string())),
    ("phone", |id, rng| text(format!("+49151{:08}", id * 1_000 + rng.u64(0..1_000)))),
    ("uuid v1", |id, _| uuid(1, id << 32 | 0x1234_11ee, 0x1a2b_3c4d_5e6f)),
    ("uuid v4", |_, rng| uuid(4, rng.u64(..), rng.u64(..))),
    ("uuid v7", |id, rng| uuid(7, (START_MILLIS + id) << 16 | rng.u64(0..1 << 12), rng.u64(..))),
    ("ulid", |id, rng| ulid(START_MILLIS + id, rng)),
    ("long", |id, _| id.to_be_bytes().to_vec()),
    ("int", |id, _| (id as u32).to_be_bytes().to_vec()),
    ("random long", |_, rng| rng.u64(0..1 << 40).to_be_bytes().to_vec()),
    ("JSON", |id, _| text(format!("{{\"tenant\":{},\"id\":{id}}}", id % 7))),
    ("tenant:id", |id, rng| text(format!("tenant-{}:{id}", rng.u8(0..20)))),
    ("path", |id, rng| text(format!("/eu/store-{}/order/{id}", rng.u8(0..40)))),
    ("e-mail", |id, rng| {
        let names = ["anna", "ben", "carla", "dmitri", "eve", "farid", "grace", "hugo"];
        let hosts = ["example.com", "example.org", "mail.example.net"];
        let name = rng.choice(names).unwrap_or_default();
        text(format!("{name}.{id}@{}", rng.choice(hosts).unwrap_or_default()))
    }),
    ("hex", |_, rng| text(format!("{:012x}", rng.u64(0..1 << 48)))),
    ("ObjectId", |id, _| {
        text(format!("{:08x}a1b2c3d4e5{:06x}", START_MILLIS / 1000 + id / 3, 7_000 + id))
    }),
    ("IBAN", |id, rng| text(format!("DE{:02}10010010{:010}", rng.u8(2..99), id * 37))),
    ("host", |id, _| text(format!("node-{:03}.rack{}.example.com", id, id / 16))),
    ("country", |id, _| {
        text([id / 26 % 26, id % 26].map(|letter| char::from(b'A' + letter as u8)).iter().collect())
    }),
    ("sku", |id, _| {
        text(format!("SKU_{}_{:04}", ["S", "M", "L"].get(id as usize % 3).unwrap_or(&""), id / 3))
    }),
    ("IP address", |id, _| text(format!("10.0.{}.{}", id / 256, id % 256))),
    ("time", |id, _| {
        let (year, month, day) = calendar_date(id / 24);
        text(format!("{year}-{month:02}-{day:02}T{:02}:{:02}:00Z", id % 24, id * 7 % 60))
    }),
    ("version", |id, _| text(format!("{}.{}.{}", id / 100, id / 10 % 10, id % 10))),
    ("price", |id, _| text(format!("{}.{:02}", id * 7 / 100, id * 7 % 100))),
    ("URL", |id, _| text(format!("https://shop.example.com/p/{id}?ref=mail"))),
    ("padded hex", |id, _| text(format!("{id:08x}"))),
    ("double", |id, _| (id as f64).to_be_bytes().to_vec()),
    ("text in JSON", |id, _| text(format!("\"order-{id}\""))),
    ("little-endian int", |id, _| (id as u32).to_le_bytes().to_vec()),
    ("two numbers", |id, _| text(format!("{}-{}", id / 10, id % 10))),
];
