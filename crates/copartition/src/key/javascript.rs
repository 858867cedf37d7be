//! The key bytes of JavaScript values. kafkajs converts a key that is not a `Buffer` with
//! `String(key)` and encodes the result as UTF-8.
//!
//! The kafkajs partitioner hashes this text for a key of any type, but only strings and `Buffer`s
//! can be sent. When a record for Kafka 0.11 or later is encoded, a number, a boolean or an object
//! throws, and a `Uint8Array` is sent with a wrong length (kafkajs 1.8 to 2.2.4). Brokers before
//! 0.11 receive `String(key)`.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Write;

use super::java::utf16_to_utf8;

/// The most digits before the decimal point that JavaScript prints without an exponent.
const MAX_INTEGER_DIGITS: usize = 21;

/// Returns what kafkajs writes for a string of UTF-16 code units: UTF-8, with U+FFFD (`EF BF BD`)
/// for each unpaired surrogate. Java's [`string`](super::string) writes `?` instead.
///
/// An empty string gives an empty key.
///
/// Behaviour: tulios/kafkajs 2.2.4 `protocol/encoder.js`, `Buffer.from(string)`.
///
/// ```
/// assert_eq!(copartition::key::kafkajs_string([0x61, 0xd800]), b"a\xef\xbf\xbd");
/// ```
pub fn kafkajs_string(units: impl IntoIterator<Item = u16>) -> Vec<u8> {
    utf16_to_utf8(units, char::REPLACEMENT_CHARACTER)
}

/// Returns the text that kafkajs hashes for a number: `String(number)`, so 42 is `42`, not Java's
/// four or eight bytes.
///
/// kafkajs cannot send a numeric key to Kafka 0.11 or later, so send this text instead. -0 becomes
/// `0`. Magnitudes of 1e21 or more, or below 1e-6, are written with an exponent.
///
/// Behaviour: ECMA-262 `Number::toString`, run by tulios/kafkajs 2.2.4.
///
/// ```
/// use copartition::key::kafkajs_number;
///
/// assert_eq!(kafkajs_number(42.0), "42");
/// assert_eq!(kafkajs_number(1e21), "1e+21");
/// assert_eq!(kafkajs_number(0.000_001_5), "0.0000015");
/// // A tie between two equally short texts goes to the even last digit.
/// assert_eq!(kafkajs_number(-1_516_318_680_667_805.25), "-1516318680667805.2");
/// assert_eq!(kafkajs_number(179_819_447_801_313.625), "179819447801313.62");
/// ```
pub fn kafkajs_number(number: f64) -> String {
    if number.is_nan() {
        return "NaN".to_string();
    }
    if number == 0.0 {
        return "0".to_string();
    }
    let sign = if number < 0.0 { "-" } else { "" };
    if number.is_infinite() {
        return format!("{sign}Infinity");
    }

    let scientific = format_shortest_scientific(number.abs());
    let (mantissa, exponent) = scientific.split_once('e').unwrap_or((&scientific, "0"));
    let digits = mantissa.replace('.', "");
    // The position of the decimal point, counted from the start of `digits`.
    let point = 1 + exponent.parse::<i32>().unwrap_or(0);
    let magnitude = match usize::try_from(point) {
        // An integer, padded with zeros: `1500`.
        Ok(point) if digits.len() <= point && point <= MAX_INTEGER_DIGITS => {
            format!("{digits:0<point$}")
        }
        // A point among the digits: `1.5`.
        Ok(point) if 0 < point && point <= MAX_INTEGER_DIGITS => {
            let (integer, fraction) = digits.split_at(point);
            format!("{integer}.{fraction}")
        }
        // Up to five zeros after the point: `0.0015`.
        _ if -6 < point && point <= 0 => {
            format!("0.{}{digits}", "0".repeat(point.unsigned_abs() as usize))
        }
        // Scientific notation: `1.5e+21`.
        _ => {
            let (first, rest) = digits.split_at(1);
            let dot = if rest.is_empty() { "" } else { "." };
            format!("{first}{dot}{rest}e{:+}", point - 1)
        }
    };
    format!("{sign}{magnitude}")
}

/// Formats `number` in scientific notation, with the fewest digits that parse back to it.
///
/// If two such texts are equally close, JavaScript chooses the even one. Rust rounds to even only
/// with an explicit precision, so the number is formatted twice.
fn format_shortest_scientific(number: f64) -> String {
    let shortest = format!("{number:e}");
    let digits = shortest.bytes().take_while(|byte| *byte != b'e').filter(u8::is_ascii_digit);
    let rounded_to_even = format!("{number:.*e}", digits.count().saturating_sub(1));
    // Floats are denser just below a power of two, so the nearest text may parse to another float.
    if rounded_to_even.parse().map(f64::to_bits) == Ok(number.to_bits()) {
        rounded_to_even
    } else {
        shortest
    }
}

/// Returns the text that kafkajs hashes for a `Uint8Array` that is not a Buffer: its elements in
/// decimal, separated by commas.
///
/// For Kafka 0.11 and later, kafkajs writes such a key with a wrong length, so send a `Buffer`
/// instead. An empty array gives an empty key.
///
/// Behaviour: ECMA-262 `%TypedArray%.prototype.toString`, run by tulios/kafkajs 2.2.4.
///
/// ```
/// assert_eq!(copartition::key::kafkajs_uint8_array(&[1, 2, 255]), "1,2,255");
/// ```
pub fn kafkajs_uint8_array(bytes: &[u8]) -> String {
    let elements: Vec<String> = bytes.iter().map(ToString::to_string).collect();
    elements.join(",")
}

/// Returns `text` as a quoted JSON string, as `JSON.stringify` writes it.
///
/// `"`, `\` and the characters below U+0020 are escaped; all others stay UTF-8. Python's
/// `json.dumps` would escape everything outside ASCII.
///
/// Behaviour: ECMA-262 `JSON.stringify`.
///
/// ```
/// assert_eq!(copartition::key::json_string("a\"é\n"), r#""a\"é\n""#);
/// ```
pub fn json_string(text: &str) -> String {
    let mut json = String::with_capacity(text.len() + 2);
    json.push('"');
    for character in text.chars() {
        match character {
            '"' => json.push_str("\\\""),
            '\\' => json.push_str("\\\\"),
            '\u{8}' => json.push_str("\\b"),
            '\t' => json.push_str("\\t"),
            '\n' => json.push_str("\\n"),
            '\u{c}' => json.push_str("\\f"),
            '\r' => json.push_str("\\r"),
            '\0'..='\x1f' => {
                // Writing to a String cannot fail.
                let _ = write!(json, "\\u{:04x}", u32::from(character));
            }
            _ => json.push(character),
        }
    }
    json.push('"');
    json
}
