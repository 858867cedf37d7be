//! The key bytes that Java's serializers in `org.apache.kafka.common.serialization` write, and
//! those of their equivalents in other clients.
//!
//! Each function's `Behaviour:` line names the source that it reproduces.

use alloc::string::String;
use alloc::vec::Vec;

/// Returns what Java's `StringSerializer` writes for a string of UTF-16 code units: UTF-8, with `?`
/// for each unpaired surrogate.
///
/// Python raises an exception for an unpaired surrogate, and JavaScript writes U+FFFD
/// ([`kafkajs_string`]), so the same text can go to different partitions. An empty string gives an
/// empty key.
///
/// Behaviour: apache/kafka `StringSerializer`.
///
/// ```
/// use copartition::key;
///
/// assert_eq!(key::string("né".encode_utf16()), "né".as_bytes());
/// assert_eq!(key::string([0x61, 0xd800, 0x62]), b"a?b");
/// ```
///
/// [`kafkajs_string`]: super::kafkajs_string
pub fn string(units: impl IntoIterator<Item = u16>) -> Vec<u8> {
    utf16_to_utf8(units, '?')
}

/// Converts UTF-16 code units to UTF-8, with `replacement` for each unpaired surrogate.
pub(super) fn utf16_to_utf8(units: impl IntoIterator<Item = u16>, replacement: char) -> Vec<u8> {
    char::decode_utf16(units)
        .map(|character| character.unwrap_or(replacement))
        .collect::<String>()
        .into_bytes()
}

/// Returns what `IntegerSerializer` writes: four bytes, big-endian, two's complement.
///
/// confluent_kafka's `IntegerSerializer` writes the same bytes. So does .NET's `Serializers.Int32`,
/// according to its source, which was read but not run.
///
/// Behaviour: apache/kafka `IntegerSerializer`.
///
/// ```
/// assert_eq!(copartition::key::int(-2), [0xff, 0xff, 0xff, 0xfe]);
/// ```
pub const fn int(value: i32) -> [u8; 4] {
    value.to_be_bytes()
}

/// Returns what `LongSerializer` writes: eight bytes, big-endian, two's complement.
///
/// Behaviour: apache/kafka `LongSerializer`.
///
/// ```
/// assert_eq!(copartition::key::long(42), [0, 0, 0, 0, 0, 0, 0, 42]);
/// ```
pub const fn long(value: i64) -> [u8; 8] {
    value.to_be_bytes()
}

/// Returns what `ShortSerializer` writes: two bytes, big-endian, two's complement.
///
/// Behaviour: apache/kafka `ShortSerializer`.
///
/// ```
/// assert_eq!(copartition::key::short(42), [0, 42]);
/// ```
pub const fn short(value: i16) -> [u8; 2] {
    value.to_be_bytes()
}

/// Returns what `FloatSerializer` writes: the four bytes of the IEEE 754 number, big-endian.
///
/// The payload of a NaN is kept, and -0.0 differs from 0.0.
///
/// Behaviour: apache/kafka `FloatSerializer` (`floatToRawIntBits`).
///
/// ```
/// assert_eq!(copartition::key::float(1.5), [0x3f, 0xc0, 0, 0]);
/// ```
pub const fn float(value: f32) -> [u8; 4] {
    value.to_be_bytes()
}

/// Rounds an `f64` to the `f32` that [`float`] takes, like Java's `(float)` cast, for languages
/// without a 32-bit float. Returns `None` if a finite number would become infinite.
///
/// A NaN keeps its sign and the upper 23 bits of its payload. If these bits are 0, it becomes
/// 7fc00000 or ffc00000.
///
/// ```
/// use copartition::key;
///
/// assert_eq!(key::float_of(0.1), Some(0.1));
/// assert_eq!(key::float_of(f64::INFINITY), Some(f32::INFINITY));
/// assert_eq!(key::float_of(1e39), None);
/// ```
pub const fn float_of(value: f64) -> Option<f32> {
    if value.is_nan() {
        // Convert the bits by hand, because an `as` cast may change a NaN's sign and payload.
        let bits = value.to_bits();
        // The payload has 52 bits in an `f64` and 23 in an `f32`, so the low 29 are dropped.
        let payload = (bits >> 29) as u32 & 0x007f_ffff;
        // With a payload of 0, the bits would mean infinity, so set the payload's highest bit.
        let payload = if payload == 0 { 0x0040_0000 } else { payload };
        let sign = (bits >> 32) as u32 & 0x8000_0000;
        // A NaN has all eight exponent bits set.
        let exponent = 0x7f80_0000;
        return Some(f32::from_bits(sign | exponent | payload));
    }
    let rounded = value as f32;
    if rounded.is_infinite() && value.is_finite() { None } else { Some(rounded) }
}

/// Returns what `DoubleSerializer` writes: the eight bytes of the IEEE 754 number, big-endian.
///
/// Every NaN becomes 7ff8000000000000, and -0.0 differs from 0.0. [`raw_double`] keeps a NaN's
/// payload.
///
/// Behaviour: apache/kafka `DoubleSerializer` (`doubleToLongBits`).
///
/// ```
/// use copartition::key;
///
/// assert_eq!(key::double(1.5), [0x3f, 0xf8, 0, 0, 0, 0, 0, 0]);
/// assert_eq!(key::double(-f64::NAN), [0x7f, 0xf8, 0, 0, 0, 0, 0, 0]);
/// ```
pub const fn double(value: f64) -> [u8; 8] {
    if value.is_nan() { 0x7ff8_0000_0000_0000_u64.to_be_bytes() } else { raw_double(value) }
}

/// Returns what confluent_kafka's `DoubleSerializer` writes: the eight bytes as they are.
///
/// It differs from Java's [`double`] only for a NaN with a sign or a payload.
///
/// Behaviour: confluent-kafka-python `serialization/__init__.py`.
///
/// ```
/// assert_eq!(copartition::key::raw_double(-f64::NAN)[0], 0xff);
/// ```
pub const fn raw_double(value: f64) -> [u8; 8] {
    value.to_be_bytes()
}

/// Returns what `BooleanSerializer` writes: 1 or 0 in one byte.
///
/// Behaviour: apache/kafka `BooleanSerializer`.
///
/// ```
/// assert_eq!(copartition::key::boolean(true), [1]);
/// ```
pub const fn boolean(value: bool) -> [u8; 1] {
    [value as u8]
}

/// Returns what `UUIDSerializer` writes for a UUID's 16 bytes: 36 lower-case characters.
///
/// Behaviour: apache/kafka `UUIDSerializer`. Other clients may send the 16 bytes themselves.
///
/// ```
/// let uuid = 0x123e_4567_e89b_12d3_a456_4266_1417_4000_u128.to_be_bytes();
/// assert_eq!(&copartition::key::uuid(uuid), b"123e4567-e89b-12d3-a456-426614174000");
/// ```
pub fn uuid(uuid: [u8; 16]) -> [u8; 36] {
    let to_digit = |value: u8| b"0123456789abcdef".get(usize::from(value)).copied().unwrap_or(0);
    let mut text = [b'-'; 36];
    for (byte, index) in uuid.into_iter().zip(UUID_DIGIT_PAIRS) {
        if let Some(pair) = text.get_mut(index..index + 2) {
            pair.copy_from_slice(&[to_digit(byte >> 4), to_digit(byte & 15)]);
        }
    }
    text
}

/// The length of a UUID's text: 32 hexadecimal digits and four hyphens.
pub(crate) const UUID_TEXT_LEN: usize = 36;

/// The indices of the hyphens in a UUID's text. They separate groups of 8, 4, 4, 4 and 12 digits.
pub(super) const UUID_HYPHENS: [usize; 4] = [8, 13, 18, 23];

/// For each byte of a UUID, the index of its first digit in the UUID's text.
pub(super) const UUID_DIGIT_PAIRS: [usize; 16] =
    [0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34];

/// The two behaviours of Java's `ByteBufferSerializer`, which send different parts of a buffer. The
/// behaviour changed in kafka-clients 3.4.0, and the change was later reverted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ByteBufferSerializer {
    /// Calls `rewind()` and sends the bytes from 0 to the limit, ignoring the position. A buffer
    /// that was filled but not flipped sends its whole capacity. This applies to all versions
    /// except those of [`Self::Flips`].
    #[default]
    Rewinds,
    /// Calls `flip()` and sends the bytes from 0 to the position, or the whole array if the
    /// position is 0 and the limit is the capacity. This applies to kafka-clients 3.4.0 to 3.5.1,
    /// and 3.6.0 (KAFKA-4852, reverted by KAFKA-15602).
    Flips,
}

/// Returns the part of a heap buffer that `ByteBufferSerializer` sends.
///
/// `array` is the buffer's whole capacity. Returns `None` unless
/// `position <= limit <= array.len()`, as `java.nio.ByteBuffer` demands.
///
/// [`ByteBufferSerializer::Flips`] has one exception: if a heap buffer starts at offset 0 of its
/// array and all of the array remains to be read, it sends the whole array each time. It flips all
/// other buffers, including every direct or read-only buffer. A buffer at position 0 then gives an
/// empty key. So does a buffer that is sent a second time, because its limit has changed.
///
/// Behaviour: apache/kafka `ByteBufferSerializer` of the versions that [`ByteBufferSerializer`]
/// names.
///
/// ```
/// use copartition::key::{self, ByteBufferSerializer::{Flips, Rewinds}};
///
/// // Two of four bytes were put, and the buffer was not flipped.
/// assert_eq!(key::byte_buffer(b"ab\0\0", 2, 4, Rewinds), Some(&b"ab\0\0"[..]));
/// assert_eq!(key::byte_buffer(b"ab\0\0", 2, 4, Flips), Some(&b"ab"[..]));
/// // The same buffer after the caller has flipped it.
/// assert_eq!(key::byte_buffer(b"ab\0\0", 0, 2, Rewinds), Some(&b"ab"[..]));
/// assert_eq!(key::byte_buffer(b"ab\0\0", 0, 2, Flips), Some(&b""[..]));
/// ```
pub fn byte_buffer(
    array: &[u8],
    position: usize,
    limit: usize,
    serializer: ByteBufferSerializer,
) -> Option<&[u8]> {
    let covers_whole_array = limit.checked_sub(position)? == array.len();
    // If the limit is outside the array, the arguments are invalid for both serializers.
    let up_to_limit = array.get(..limit)?;
    match serializer {
        ByteBufferSerializer::Flips if !covers_whole_array => up_to_limit.get(..position),
        _ => Some(up_to_limit),
    }
}
