//! Serializes the values of `tests/vectors/key_bytes.json` with the core's `key` functions.
//!
//! Each row of that file has a JSON value and a *form*, which is the name of the serialization
//! format that turns the value into a key's bytes. For example, the form `int` turns the value
//! `"1"` into the bytes `00 00 00 01`. `cargo xtask oracle` also uses this module, with random
//! values.

use copartition::key::{self, ByteBufferSerializer};
use serde_json::Value;

/// Serializes `value` in the format that `form` names, such as `int` or `uuid`. Returns `None` if
/// the format is unknown or the value is invalid.
pub(crate) fn serialize(form: &str, value: &Value) -> Option<Vec<u8>> {
    Some(match form {
        "string" => key::string(decode_code_units(value)?),
        "kafkajs_string" => key::kafkajs_string(decode_code_units(value)?),
        "json_string" => {
            key::json_string(&String::from_utf16(&decode_code_units(value)?).ok()?).into_bytes()
        }
        "int" => key::int(value.as_str()?.parse().ok()?).to_vec(),
        "long" => key::long(value.as_str()?.parse().ok()?).to_vec(),
        "short" => key::short(value.as_str()?.parse().ok()?).to_vec(),
        "float" => key::float(f32::from_be_bytes(hex_array(value)?)).to_vec(),
        "double" => key::double(f64::from_be_bytes(hex_array(value)?)).to_vec(),
        "raw_double" => key::raw_double(f64::from_be_bytes(hex_array(value)?)).to_vec(),
        "kafkajs_number" => key::kafkajs_number(f64::from_be_bytes(hex_array(value)?)).into_bytes(),
        "kafkajs_uint8_array" => key::kafkajs_uint8_array(&decode_hex(value)?).into_bytes(),
        "boolean" => key::boolean(value.as_str()?.parse().ok()?).to_vec(),
        "uuid" => key::uuid(hex_array(value)?).to_vec(),
        "bytes" | "byte_array" => decode_hex(value)?, // These are sent unchanged.
        "byte_buffer" => byte_buffer(value)?,
        "schema_id_prefix" => {
            key::schema_id_prefix(schema_id(value)?, &decode_hex(&value["payload"])?)
        }
        "schema_id_prefix_protobuf" => key::schema_id_prefix_protobuf(
            schema_id(value)?,
            &message_indexes(value)?,
            &decode_hex(&value["payload"])?,
        ),
        "schema_id_prefix_protobuf_deprecated" => key::schema_id_prefix_protobuf_deprecated(
            schema_id(value)?,
            &message_indexes(value)?,
            &decode_hex(&value["payload"])?,
        ),
        "schema_id_header" => key::schema_id_header(hex_array(&value["guid"])?).to_vec(),
        "schema_id_header_protobuf" => {
            key::schema_id_header_protobuf(hex_array(&value["guid"])?, &message_indexes(value)?)
        }
        "time_windowed" => {
            key::time_windowed(&decode_hex(&value["inner"])?, timestamp_ms(&value["start"])?)
        }
        "session_windowed" => key::session_windowed(
            &decode_hex(&value["inner"])?,
            timestamp_ms(&value["start"])?,
            timestamp_ms(&value["end"])?,
        ),
        _ => return None,
    })
}

/// Decodes a JSON string of hex digits.
pub(crate) fn decode_hex(value: &Value) -> Option<Vec<u8>> {
    let digits = value.as_str()?.as_bytes().chunks(2);
    digits.map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok()).collect()
}

/// Decodes a JSON string with four hex digits for each UTF-16 code unit.
pub(crate) fn decode_code_units(value: &Value) -> Option<Vec<u16>> {
    let bytes = decode_hex(value)?;
    let (pairs, remainder) = bytes.as_chunks::<2>();
    if !remainder.is_empty() {
        return None;
    }
    Some(pairs.iter().map(|pair| u16::from_be_bytes(*pair)).collect())
}

/// Decodes a JSON string of hex digits that stands for exactly `N` bytes.
fn hex_array<const N: usize>(value: &Value) -> Option<[u8; N]> {
    decode_hex(value)?.try_into().ok()
}

/// Serializes a Java `ByteBuffer`, given as its backing array, position and limit.
fn byte_buffer(value: &Value) -> Option<Vec<u8>> {
    let serializer = if value["flips"].as_bool()? {
        ByteBufferSerializer::Flips
    } else {
        ByteBufferSerializer::Rewinds
    };
    let [position, limit] =
        ["position", "limit"].map(|field| usize::try_from(value[field].as_u64()?).ok());
    key::byte_buffer(&decode_hex(&value["array"])?, position?, limit?, serializer)
        .map(<[u8]>::to_vec)
}

fn schema_id(value: &Value) -> Option<u32> {
    u32::try_from(value["schema_id"].as_u64()?).ok()
}

fn message_indexes(value: &Value) -> Option<Vec<u32>> {
    let indexes = value["message_indexes"].as_array()?.iter();
    indexes.map(|index| u32::try_from(index.as_u64()?).ok()).collect()
}

/// Parses a timestamp in milliseconds, which the file stores as a string.
fn timestamp_ms(value: &Value) -> Option<i64> {
    value.as_str()?.parse().ok()
}
