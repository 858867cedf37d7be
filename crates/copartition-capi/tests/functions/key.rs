use std::collections::BTreeMap;
use std::ptr::{null, null_mut};

use copartition_capi::{
    cop_key_bool, cop_key_f32, cop_key_f64, cop_key_i16, cop_key_i32, cop_key_i64, cop_key_raw_f64,
    cop_key_schema_id_prefix, cop_key_uuid, cop_status,
};
use serde_json::Value;

use super::guarded::{Edge, Guarded};
use super::vectors::{Comparison, as_array, decode_hex, read_test_file, to_integer};

/// How many values each form has that C can write.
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
fn every_value_is_written_as_its_serializer_does() {
    let (mut compared, mut ran) = (Comparison::default(), BTreeMap::new());
    for row in as_array(&read_test_file("vectors/key_bytes.json")["rows"]) {
        let (form, value) = (row["form"].as_str().unwrap(), &row["value"]);
        let mut wanted = decode_hex(&row["bytes"]).unwrap();
        if form == "schema_id_prefix" {
            // C only writes the prefix of the payload.
            wanted.truncate(wanted.len() - decode_hex(&value["payload"]).unwrap().len());
        }
        // Exactly as large, so that any write outside ends the test.
        let mut out = Guarded::new(&vec![0; wanted.len()], Edge::End);
        let Some(status) = serialize_key(form, value, out.as_mut_ptr()) else { continue };
        assert_eq!(status, cop_status::Ok);
        compared.check_equal(&out.to_vec(), &wanted, || format!("{form} {value}"));
        *ran.entry(form.to_owned()).or_insert(0) += 1;
    }
    compared.finish(119);
    assert_eq!(ran, ROWS_PER_FORMAT.map(|(form, rows)| (form.to_owned(), rows)).into());
}

/// Writes a value by the function of its form; `None` for a form that C does not have.
fn serialize_key(form: &str, value: &Value, out: *mut u8) -> Option<cop_status> {
    let decimal = || value.as_str().unwrap().parse::<i64>().unwrap();
    let bits = || u64::from_str_radix(value.as_str().unwrap(), 16).unwrap();
    // SAFETY: `out` has room for what the real serializer wrote, and a UUID has 16 bytes.
    Some(unsafe {
        match form {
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
fn nothing_is_written_through_null() {
    let mut text = [7; 36];
    // SAFETY: NULL is refused before anything is read or written.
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
