//! What kafkajs does with a key that is not a Buffer: `String(key)` as UTF-8.
//!
//! Its partitioner hashes this text for every key. But only strings and Buffers can be sent: a
//! number, a boolean or an object throws when a record for Kafka 0.11 or later is encoded, and a
//! `Uint8Array` is sent with a wrong length (kafkajs 1.8 to 2.2.4). Brokers before 0.11 got
//! `String(key)`.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Write;

use super::java::utf16_to_utf8;

/// Returns what kafkajs writes for a string's UTF-16 units: UTF-8, and U+FFFD (`EF BF BD`) for each
/// surrogate without its pair, where Java's [`string`](super::string) writes `?`.
///
/// Without units the key is empty.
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
/// Since Kafka 0.11 kafkajs cannot send such a key: send the text. -0 is `0`, and from 1e21 up and
/// below 1e-6 the text has an exponent.
///
/// Behaviour: ECMA-262 `Number::toString`, run by tulios/kafkajs 2.2.4.
///
/// ```
/// use copartition::key::kafkajs_number;
///
/// assert_eq!(kafkajs_number(42.0), "42");
/// assert_eq!(kafkajs_number(1e21), "1e+21");
/// assert_eq!(kafkajs_number(0.000_001_5), "0.0000015");
/// // Halfway between two shortest texts, it is the even one.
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
    let point = 1 + exponent.parse::<i32>().unwrap_or(0);
    let unsigned = match usize::try_from(point) {
        Ok(point) if digits.len() <= point && point <= 21 => format!("{digits:0<point$}"),
        Ok(point) if 0 < point && point <= 21 => {
            let (whole, fraction) = digits.split_at(point);
            format!("{whole}.{fraction}")
        }
        _ if -6 < point && point <= 0 => {
            format!("0.{}{digits}", "0".repeat(point.unsigned_abs() as usize))
        }
        _ => {
            let (first, rest) = digits.split_at(1);
            let dot = if rest.is_empty() { "" } else { "." };
            format!("{first}{dot}{rest}e{:+}", point - 1)
        }
    };
    format!("{sign}{unsigned}")
}

/// Returns the fewest digits that give the same number when read, with an exponent.
///
/// If two such texts are equally near, JavaScript takes the even one. Rust does that only when it is
/// given the number of digits.
fn format_shortest_scientific(number: f64) -> String {
    let rounded_up = format!("{number:e}");
    let digits = rounded_up.bytes().take_while(|byte| *byte != b'e').filter(u8::is_ascii_digit);
    let even = format!("{number:.*e}", digits.count().saturating_sub(1));
    // Below a power of two the numbers are closer together, so the nearest text may read as another.
    if even.parse().map(f64::to_bits) == Ok(number.to_bits()) { even } else { rounded_up }
}

/// Returns the text that kafkajs hashes for a `Uint8Array` that is not a Buffer: its elements in
/// decimal, separated by commas.
///
/// Since Kafka 0.11 kafkajs writes such a key with a wrong length: send a `Buffer`. Without bytes
/// the text is empty, which is an empty key.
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

/// Returns a text in JSON's quotes, as `JSON.stringify` writes it.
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
