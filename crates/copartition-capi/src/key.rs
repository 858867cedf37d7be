//! Key serializers for C. Each writes the bytes that a Kafka serializer produces for a value, so
//! that the caller can pass them to `cop_partition`.

use core::ffi::c_char;

use copartition::key;

use crate::cop_status;

/// Serializes a 16-bit integer like Java's `ShortSerializer`: two bytes, big-endian.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;2]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_i16(value: i16, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 2 writable bytes.
    unsafe { write_key(key::short(value), out) }
}

/// Serializes a 32-bit integer like the `IntegerSerializer` of Java and confluent_kafka: four
/// bytes, big-endian.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;4]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_i32(value: i32, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 4 writable bytes.
    unsafe { write_key(key::int(value), out) }
}

/// Serializes a 64-bit integer like Java's `LongSerializer`: eight bytes, big-endian.
///
/// A windowed key in Kafka Streams appends such integers to the inner key, as milliseconds since
/// 1970: the start of a time window, or the end and then the start of a session.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;8]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_i64(value: i64, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 8 writable bytes.
    unsafe { write_key(key::long(value), out) }
}

/// Serializes a float like Java's `FloatSerializer`: four bytes, big-endian.
///
/// A NaN keeps its payload, and -0.0 differs from 0.0.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;4]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_f32(value: f32, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 4 writable bytes.
    unsafe { write_key(key::float(value), out) }
}

/// Serializes a double like Java's `DoubleSerializer`: eight bytes, big-endian.
///
/// Every NaN becomes 7ff8000000000000, and -0.0 differs from 0.0.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;8]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_f64(value: f64, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 8 writable bytes.
    unsafe { write_key(key::double(value), out) }
}

/// Serializes a double like confluent_kafka's `DoubleSerializer`. Unlike in cop_key_f64, a NaN
/// keeps its sign and payload.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;8]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_raw_f64(value: f64, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 8 writable bytes.
    unsafe { write_key(key::raw_double(value), out) }
}

/// Serializes a boolean like Java's `BooleanSerializer`: one byte, 1 or 0.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;1]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_bool(value: bool, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 1 writable byte.
    unsafe { write_key(key::boolean(value), out) }
}

/// Serializes the 16 bytes of a UUID like Java's `UUIDSerializer`: 36 lowercase characters.
///
/// The output is not NUL-terminated. Other clients may send the 16 raw bytes instead.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `uuid` or `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[uuid;16], [out;36]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_uuid(uuid: *const u8, out: *mut c_char) -> cop_status {
    // SAFETY: the C caller guarantees that `uuid` is NULL or has 16 readable bytes.
    let Some(&uuid) = (unsafe { uuid.cast::<[u8; 16]>().as_ref() }) else {
        return cop_status::NullPointer;
    };
    // SAFETY: the C caller guarantees that `out` is NULL or has 36 writable bytes.
    unsafe { write_key(key::uuid(uuid), out.cast()) }
}

/// Writes the prefix that schema-registry serializers put before a payload: a zero byte, then the
/// schema id in four bytes, big-endian.
///
/// The key consists of these five bytes followed by the payload. A Protobuf key has its message
/// indexes between the two, which are a single 0 for the first message in the schema file.
///
/// Returns COP_STATUS_OK, or COP_STATUS_NULL_POINTER if `out` is NULL.
/// cbindgen:ptrs-as-arrays=[[out;5]]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn cop_key_schema_id_prefix(schema_id: u32, out: *mut u8) -> cop_status {
    // SAFETY: the C caller guarantees that `out` is NULL or has 5 writable bytes.
    unsafe { write_key(key::schema_id_prefix_bytes(schema_id), out) }
}

/// Copies a serialized key to `out`, or returns `NullPointer` if `out` is NULL.
///
/// # Safety
///
/// `out` must be NULL or point to `N` writable bytes.
unsafe fn write_key<const N: usize>(bytes: [u8; N], out: *mut u8) -> cop_status {
    if out.is_null() {
        return cop_status::NullPointer;
    }
    // SAFETY: `out` was checked for NULL, the caller guarantees `N` writable bytes, and a byte
    // array needs no alignment.
    unsafe { out.cast::<[u8; N]>().write(bytes) };
    cop_status::Ok
}
