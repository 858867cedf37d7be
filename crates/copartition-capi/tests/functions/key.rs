//! Tests the `cop_key_*` serializers against `tests/vectors/key_bytes.json`, which has the output
//! of the real Kafka serializers.

use std::collections::BTreeMap;
use std::ptr::{null, null_mut};

use copartition_capi::{
    cop_key_bool, cop_key_f32, cop_key_f64, cop_key_i16, cop_key_i32, cop_key_i64, cop_key_raw_f64,
    cop_key_schema_id_prefix, cop_key_uuid, cop_status,
};
use serde_json::Value;

use super::guarded::{Edge, Guarded};
use super::vectors::{Comparison, as_array, decode_hex, read_test_file, to_integer};

/// The number of rows in the vectors for each format that the C library supports.
const ROWS_PER_FORMAT: [(&str, usize); 9] = [
    ("boolean", 2),
    ("double", 19),
    ("float", 17),
    ("int", 12),
    ("long", 13),
    ("raw_double", 19),
    ("schema_id_prefix", 17),
    ("short", 10),
    ("uuid", 10),
];

#[test]
fn serialized_keys_match_the_real_serializers() {
    let (mut comparison, mut rows_per_format) = (Comparison::default(), BTreeMap::new());
    for row in as_array(&read_test_file("vectors/key_bytes.json")["rows"]) {
        let (format_name, value) = (row["form"].as_str().unwrap(), &row["value"]);
        let mut expected = decode_hex(&row["bytes"]).unwrap();
        if format_name == "schema_id_prefix" {
            // The C function writes only the prefix, without the payload.
            expected.truncate(expected.len() - decode_hex(&value["payload"]).unwrap().len());
        }
        // The buffer ends at a guard page, so writing too many bytes crashes the test.
        let mut out = Guarded::new(&vec![0; expected.len()], Edge::End);
        let Some(status) = serialize_key(format_name, value, out.as_mut_ptr()) else { continue };
        assert_eq!(status, cop_status::Ok);
        comparison.check_equal(&out.to_vec(), &expected, || format!("{format_name} {value}"));
        *rows_per_format.entry(format_name.to_owned()).or_insert(0) += 1;
    }
    comparison.finish(119);
    assert_eq!(
        rows_per_format,
        ROWS_PER_FORMAT.map(|(format_name, rows)| (format_name.to_owned(), rows)).into()
    );
}

/// Serializes `value` to `out` with the C function for a format. Returns `None` if the C library
/// does not support the format.
fn serialize_key(format_name: &str, value: &Value, out: *mut u8) -> Option<cop_status> {
    let decimal = || value.as_str().unwrap().parse::<i64>().unwrap();
    let bits = || u64::from_str_radix(value.as_str().unwrap(), 16).unwrap();
    // SAFETY: the caller sizes `out` for the real serializer's output, which is the size that each
    // function documents. The UUIDs in the vectors have 16 bytes.
    Some(unsafe {
        match format_name {
            "short" => cop_key_i16(decimal().try_into().unwrap(), out),
            "int" => cop_key_i32(decimal().try_into().unwrap(), out),
            "long" => cop_key_i64(decimal(), out),
            "float" => cop_key_f32(f32::from_bits(bits().try_into().unwrap()), out),
            "double" => cop_key_f64(f64::from_bits(bits()), out),
            "raw_double" => cop_key_raw_f64(f64::from_bits(bits()), out),
            "boolean" => cop_key_bool(value == "true", out),
            "uuid" => {
                cop_key_uuid(Guarded::new(&decode_hex(value)?, Edge::End).as_ptr(), out.cast())
            }
            "schema_id_prefix" => cop_key_schema_id_prefix(to_integer(&value["schema_id"]), out),
            _ => return None,
        }
    })
}

#[test]
fn a_null_pointer_is_refused_and_nothing_is_written() {
    let mut text = [7; 36];
    // SAFETY: each call has a NULL argument, which is rejected before anything is read or written.
    let statuses = unsafe {
        [
            cop_key_i16(1, null_mut()),
            cop_key_i32(1, null_mut()),
            cop_key_i64(1, null_mut()),
            cop_key_f32(1.0, null_mut()),
            cop_key_f64(1.0, null_mut()),
            cop_key_raw_f64(1.0, null_mut()),
            cop_key_bool(true, null_mut()),
            cop_key_uuid([0; 16].as_ptr(), null_mut()),
            cop_key_uuid(null(), text.as_mut_ptr()),
            cop_key_schema_id_prefix(1, null_mut()),
        ]
    };
    assert_eq!(statuses, [cop_status::NullPointer; 10]);
    assert_eq!(text, [7; 36]);
}
