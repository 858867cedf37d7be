//! Encodes and decodes the framing that schema-registry serializers add to a key.
//!
//! The framing is a zero byte, a big-endian schema id and, for Protobuf, a list of message indexes.
//! It is hashed with the rest of the key, so it affects the partition.

use alloc::vec::Vec;

/// Returns a key that consists of a zero byte, the four big-endian bytes of `schema_id`, and
/// `payload`.
///
/// Every client writes Avro and JSON Schema keys like this. For Protobuf keys only
/// `@kafkajs/confluent-schema-registry` does, since it leaves the message indexes out. With another
/// id for the same schema, the key is different and can go to another partition.
///
/// Behaviour: confluentinc/confluent-kafka-python `schema_registry/serde.py`
/// (`prefix_schema_id_serializer`), kafkajs/confluent-schema-registry 4.1.0 `wireEncoder.ts`.
///
/// ```
/// let key = copartition::key::schema_id_prefix(7, b"\x0auser-1");
/// assert_eq!(key, b"\x00\x00\x00\x00\x07\x0auser-1");
/// ```
pub fn schema_id_prefix(schema_id: u32, payload: &[u8]) -> Vec<u8> {
    build_key(schema_id, &[], payload)
}

/// Returns only the five bytes that [`schema_id_prefix`] writes before a payload, for callers with
/// their own buffer.
///
/// ```
/// assert_eq!(copartition::key::schema_id_prefix_bytes(7), [0, 0, 0, 0, 7]);
/// ```
pub const fn schema_id_prefix_bytes(schema_id: u32) -> [u8; 5] {
    let [a, b, c, d] = schema_id.to_be_bytes();
    [0, a, b, c, d]
}

/// Returns a Protobuf key: the schema id prefix, the message indexes, and `payload`.
///
/// `message_indexes` is the path to the message in its `.proto` file, with each index from 0 to
/// 2^31-1. The path is written as zig-zag varints: its length, then each index. The path `[0]`, the
/// file's first message, is abbreviated to the single byte 0. No serializer writes an empty path,
/// and this function writes it like `[0]`.
///
/// Behaviour: confluentinc/confluent-kafka-python `schema_registry/protobuf.py`.
///
/// ```
/// use copartition::key::schema_id_prefix_protobuf;
///
/// assert_eq!(schema_id_prefix_protobuf(100_001, &[0], b"x"), b"\x00\x00\x01\x86\xa1\x00x");
/// assert_eq!(schema_id_prefix_protobuf(7, &[2, 1], b"x"), b"\x00\x00\x00\x00\x07\x04\x04\x02x");
/// ```
pub fn schema_id_prefix_protobuf(
    schema_id: u32,
    message_indexes: &[u32],
    payload: &[u8],
) -> Vec<u8> {
    build_key(schema_id, &encode_indexes(message_indexes, VarintEncoding::ZigZag), payload)
}

/// Like [`schema_id_prefix_protobuf`], but writes the message indexes as plain varints, as
/// confluent_kafka does with `use.deprecated.format`.
///
/// ```
/// use copartition::key::schema_id_prefix_protobuf_deprecated as deprecated;
///
/// assert_eq!(deprecated(7, &[2, 1], b"x"), b"\x00\x00\x00\x00\x07\x02\x02\x01x");
/// ```
pub fn schema_id_prefix_protobuf_deprecated(
    schema_id: u32,
    message_indexes: &[u32],
    payload: &[u8],
) -> Vec<u8> {
    build_key(schema_id, &encode_indexes(message_indexes, VarintEncoding::Plain), payload)
}

/// Returns the value of the header `__key_schema_id` that a serializer in header mode sends: the
/// byte 1, then the schema's GUID, big-endian.
///
/// In this mode the key is only the payload: if a producer changes its mode, its keys move.
///
/// Behaviour: confluentinc/confluent-kafka-python `schema_registry/serde.py`
/// (`header_schema_id_serializer`).
///
/// ```
/// assert_eq!(copartition::key::schema_id_header([7; 16])[..2], [1, 7]);
/// ```
pub fn schema_id_header(guid: [u8; 16]) -> [u8; 17] {
    // The first byte stays 1, and the GUID overwrites the other sixteen.
    let mut header = [1; 17];
    for (slot, byte) in header.iter_mut().skip(1).zip(guid) {
        *slot = byte;
    }
    header
}

/// Like [`schema_id_header`], but for a Protobuf key, whose message indexes follow the GUID.
///
/// ```
/// assert_eq!(copartition::key::schema_id_header_protobuf([7; 16], &[0]).len(), 18);
/// ```
pub fn schema_id_header_protobuf(guid: [u8; 16], message_indexes: &[u32]) -> Vec<u8> {
    let mut header = schema_id_header(guid).to_vec();
    header.extend(encode_indexes(message_indexes, VarintEncoding::ZigZag));
    header
}

/// Splits a key into its schema id and the remaining bytes, or returns `None` if it does not start
/// with a schema id prefix.
pub(super) fn split_prefix(key: &[u8]) -> Option<(u32, &[u8])> {
    let (head, rest) = key.split_first_chunk::<5>()?;
    let [0, a, b, c, d] = *head else { return None };
    Some((u32::from_be_bytes([a, b, c, d]), rest))
}

/// How a non-negative integer is mapped to the value of a varint.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VarintEncoding {
    /// Protobuf's zig-zag encoding for signed integers, which doubles a non-negative value.
    ZigZag,
    /// The integer is written unchanged.
    Plain,
}

/// Splits `bytes` into the leading Protobuf message indexes and the payload after them, or returns
/// `None` if the indexes are malformed.
pub(super) fn split_indexes(bytes: &[u8], encoding: VarintEncoding) -> Option<(Vec<u32>, &[u8])> {
    let (count, mut rest) = split_varint(bytes, encoding)?;
    // A count of 0 is the abbreviation of the path `[0]`.
    if count == 0 {
        return Some((Vec::from([0]), rest));
    }
    let mut indexes = Vec::new();
    for _ in 0..count {
        let (index, after) = split_varint(rest, encoding)?;
        indexes.push(index);
        rest = after;
    }
    // Serializers always abbreviate `[0]` to a single byte, so its long form is not accepted.
    if indexes == [0] { None } else { Some((indexes, rest)) }
}

/// Concatenates the schema id prefix, the encoded message indexes and the payload.
fn build_key(schema_id: u32, indexes: &[u8], payload: &[u8]) -> Vec<u8> {
    [&schema_id_prefix_bytes(schema_id), indexes, payload].concat()
}

/// Encodes Protobuf message indexes as a count followed by each index, or `[0]` as a single 0.
fn encode_indexes(indexes: &[u32], encoding: VarintEncoding) -> Vec<u8> {
    let mut bytes = Vec::new();
    if indexes == [0] {
        write_varint(0, encoding, &mut bytes);
        return bytes;
    }

    write_varint(indexes.len() as u32, encoding, &mut bytes);
    for &index in indexes {
        write_varint(index, encoding, &mut bytes);
    }
    bytes
}

/// Appends a varint: seven bits per byte, lowest first, with the high bit set if more follow.
fn write_varint(value: u32, encoding: VarintEncoding, bytes: &mut Vec<u8>) {
    let mut number = match encoding {
        VarintEncoding::ZigZag => 2 * u64::from(value),
        VarintEncoding::Plain => u64::from(value),
    };
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

/// Splits `bytes` into a leading varint and the remaining bytes. Returns `None` if the varint is
/// incomplete or its value is outside `0 ..= i32::MAX`.
fn split_varint(bytes: &[u8], encoding: VarintEncoding) -> Option<(u32, &[u8])> {
    let mut encoded = 0_u64;
    let mut rest = bytes;
    // A 32-bit value takes at most five groups of seven bits.
    for group in 0..5 {
        let (&byte, after) = rest.split_first()?;
        encoded |= u64::from(byte & 0x7f) << (7 * group);
        rest = after;

        let is_last_byte = byte < 0x80;
        if is_last_byte {
            let value = match encoding {
                // Odd zig-zag values are negative.
                VarintEncoding::ZigZag if !encoded.is_multiple_of(2) => return None,
                VarintEncoding::ZigZag => encoded / 2,
                VarintEncoding::Plain => encoded,
            };
            let value = i32::try_from(value).ok()?;
            return Some((value.cast_unsigned(), rest));
        }
    }
    None
}
