//! `key`: what each client's serializer writes for a JavaScript value, and the possible values of
//! given bytes.

use copartition::Error;
use copartition::key::{self as serializer, ByteBufferSerializer, Candidate, KeyFormat};
use napi::bindgen_prelude::{BufferSlice, Env, Object, PropertyAttributes, Utf16String};
use napi_derive::napi;

use crate::convert::argument::{KeyText, Optional, arguments};
use crate::convert::error::{CallError, throw_on_error};
use crate::convert::hint::KeyName;
use crate::convert::integer;
use crate::convert::key;
use crate::convert::list::List;
use crate::convert::options::OptionsReader;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;

arguments! {
    Utf16(Utf16String) = |it| it.to_utf16()?.ok_or_else(|| type_error("key", "a string", it));
    Bool(bool) = |it| it.as_bool()?.ok_or_else(|| type_error("key", "a boolean", it));
    Short(i16) = |it| Ok(integer::read_number(it, "short", i16::MIN.into()..=i16::MAX.into())? as _);
    Int(i32) = |it| Ok(integer::read_number(it, "int", i32::MIN.into()..=i32::MAX.into())? as _);
    Long(i64) = |it| integer::read_long(it, "long");
    Float(f32) = read_float;
    Double(f64) = read_double;
    Uuid([u8; 16]) = |it| read_uuid(it, "key");
    SchemaId(u32) = |it| integer::read_u32(it, "schema id");
    MessageIndexes(Vec<u32>) = read_message_indexes;
    WindowStart(i64) = |it| integer::read_long(it, "start");
    WindowEnd(i64) = |it| integer::read_long(it, "end");
}

#[napi(catch_unwind, namespace = "key")]
fn string(env: &Env, text: Utf16) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::string(text.0.iter().copied()))
}

#[napi(catch_unwind, namespace = "key")]
fn int(env: &Env, number: Int) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::int(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn long(env: &Env, number: Long) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::long(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn short(env: &Env, number: Short) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::short(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn float(env: &Env, number: Float) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::float(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn double(env: &Env, number: Double) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::double(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn raw_double(env: &Env, number: Double) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::raw_double(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn boolean(env: &Env, value: Bool) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::boolean(value.0))
}

#[napi(catch_unwind, namespace = "key")]
fn uuid(env: &Env, uuid: Uuid) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::uuid(uuid.0))
}

#[napi(catch_unwind, namespace = "key")]
fn kafkajs_string(env: &Env, text: Utf16) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::kafkajs_string(text.0.iter().copied()))
}

#[napi(catch_unwind, namespace = "key")]
fn kafkajs_number(env: &Env, number: Double) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::kafkajs_number(number.0))
}

#[napi(catch_unwind, namespace = "key")]
fn json_string(env: &Env, text: KeyText) -> napi::Result<BufferSlice<'_>> {
    BufferSlice::copy_from(env, serializer::json_string(&text.0))
}

/// The defaults are position 0, the array's length as the limit, and no flip.
#[napi(catch_unwind, namespace = "key")]
fn byte_buffer<'env>(
    env: &'env Env,
    array: Value<'_>,
    options: Value<'_>,
) -> napi::Result<BufferSlice<'env>> {
    throw_on_error(*env, || {
        let (position, limit, flips) = OptionsReader::read(options, |given| {
            Ok((
                given.get_value(c"position")?,
                given.get_value(c"limit")?,
                given.get_flag(c"flips")?,
            ))
        })?;
        let bytes = key::copy_uint8_array(array, "array", "a Uint8Array")?;
        let length = bytes.len() as i64;
        let limit = limit.map_or(Ok(length), |it| integer::read_number(it, "limit", 0..=length))?;
        let start = position.map_or(Ok(0), |it| integer::read_number(it, "position", 0..=limit))?;
        let kind = if flips { ByteBufferSerializer::Flips } else { ByteBufferSerializer::Rewinds };
        let sent = serializer::byte_buffer(&bytes, start as usize, limit as usize, kind);
        Ok(BufferSlice::copy_from(env, sent.unwrap_or_default())?)
    })
}

#[napi(catch_unwind, namespace = "key", js_name = "kafkajsUint8Array")]
fn kafkajs_uint8_array(env: Env, bytes: Value<'_>) -> napi::Result<BufferSlice<'_>> {
    throw_on_error(env, || {
        let bytes = key::copy_uint8_array(bytes, "key", "a Uint8Array")?;
        Ok(BufferSlice::copy_from(&env, serializer::kafkajs_uint8_array(&bytes))?)
    })
}

#[napi(catch_unwind, namespace = "key")]
fn schema_id_prefix(schema_id: SchemaId, payload: Value<'_>) -> napi::Result<BufferSlice<'_>> {
    wrap(payload, "payload", |payload| serializer::schema_id_prefix(schema_id.0, payload))
}

#[napi(catch_unwind, namespace = "key")]
fn schema_id_prefix_protobuf<'env>(
    env: Env,
    schema_id: SchemaId,
    indexes: MessageIndexes,
    payload: Value<'env>,
    options: Value<'env>,
) -> napi::Result<BufferSlice<'env>> {
    let serialize = match throw_on_error(env, || {
        OptionsReader::read(options, |it| it.get_flag(c"deprecated"))
    })? {
        true => serializer::schema_id_prefix_protobuf_deprecated,
        false => serializer::schema_id_prefix_protobuf,
    };
    wrap(payload, "payload", |payload| serialize(schema_id.0, &indexes.0, payload))
}

/// Without indexes, it is not Protobuf.
#[napi(catch_unwind, namespace = "key")]
fn schema_id_header<'env>(
    env: &'env Env,
    guid: Value<'_>,
    indexes: Optional<MessageIndexes>,
) -> napi::Result<BufferSlice<'env>> {
    let guid = throw_on_error(*env, || read_uuid(guid, "guid"))?;
    match indexes.0 {
        None => BufferSlice::copy_from(env, serializer::schema_id_header(guid)),
        Some(indexes) => {
            BufferSlice::copy_from(env, serializer::schema_id_header_protobuf(guid, &indexes.0))
        }
    }
}

#[napi(catch_unwind, namespace = "key")]
fn time_windowed(inner: Value<'_>, start: WindowStart) -> napi::Result<BufferSlice<'_>> {
    wrap(inner, "inner", |inner| serializer::time_windowed(inner, start.0))
}

#[napi(catch_unwind, namespace = "key")]
fn session_windowed(
    inner: Value<'_>,
    start: WindowStart,
    end: WindowEnd,
) -> napi::Result<BufferSlice<'_>> {
    wrap(inner, "inner", |inner| serializer::session_windowed(inner, start.0, end.0))
}

#[napi(catch_unwind, namespace = "key")]
fn candidates(env: Env, key: Value<'_>) -> napi::Result<List<Value<'_>>> {
    throw_on_error(env, || {
        let bytes = key::copy_required(key, KeyName::Single)?;
        let candidates = serializer::candidates(&bytes);
        candidates.iter().map(|it| to_object(env, it)).collect::<Result<_, _>>().map(List)
    })
}

/// Serializes a key that has text or bytes as a part; `what` is the part's name.
fn wrap<'env>(
    part: Value<'env>,
    what: &str,
    serialize: impl FnOnce(&[u8]) -> Vec<u8>,
) -> napi::Result<BufferSlice<'env>> {
    throw_on_error(part.env, || {
        let bytes = serialize(&key::copy_required(part, KeyName::Other(&what))?);
        Ok(BufferSlice::copy_from(&part.env, bytes)?)
    })
}

/// Converts a candidate for JavaScript. A window's times are far below 2^53, so doubles are exact.
fn to_object<'env>(env: Env, candidate: &Candidate<'_>) -> Result<Value<'env>, CallError> {
    let (object, plain) = (Value::new(env, Object::new(&env)?)?, PropertyAttributes::default());
    object.define_property("form", candidate.form(), plain)?;
    object.define_property("value", candidate.value(), plain)?;
    match candidate {
        Candidate::SchemaIdPrefix { schema_id, payload } => {
            object.define_property("schemaId", schema_id, plain)?;
            object.define_property("payload", BufferSlice::copy_from(&env, payload)?, plain)?;
        }
        Candidate::SchemaIdPrefixProtobuf { schema_id, message_indexes, payload }
        | Candidate::SchemaIdPrefixProtobufDeprecated { schema_id, message_indexes, payload } => {
            object.define_property("schemaId", schema_id, plain)?;
            object.define_property("messageIndexes", List(message_indexes.clone()), plain)?;
            object.define_property("payload", BufferSlice::copy_from(&env, payload)?, plain)?;
        }
        Candidate::TimeWindowed { inner, start } => {
            object.define_property("inner", BufferSlice::copy_from(&env, inner)?, plain)?;
            object.define_property("start", *start as f64, plain)?;
        }
        Candidate::SessionWindowed { inner, start, end } => {
            object.define_property("inner", BufferSlice::copy_from(&env, inner)?, plain)?;
            object.define_property("start", *start as f64, plain)?;
            object.define_property("end", *end as f64, plain)?;
        }
        _ => {}
    }
    Ok(object)
}

/// A number. JavaScript has only one NaN, but its bits depend on how it was computed.
fn read_double(value: Value<'_>) -> Result<f64, CallError> {
    match value.as_f64()? {
        Some(number) if number.is_nan() => Ok(f64::NAN),
        Some(number) => Ok(number),
        None => Err(type_error("key", "a number", value)),
    }
}

fn read_float(value: Value<'_>) -> Result<f32, CallError> {
    match serializer::float_of(read_double(value)?) {
        Some(rounded) => Ok(rounded),
        None => Err(Error::key_float_range("float", 32, value.coerce_to_string()?).into()),
    }
}

/// The 16 bytes of a UUID, given as 36 characters or as bytes; `what` is its name.
fn read_uuid(value: Value<'_>, what: &str) -> Result<[u8; 16], CallError> {
    let wanted = "a UUID of 36 characters or 16 bytes";
    let bytes = if let Some(text) = value.to_string_lossy()? {
        let mut parsed = Vec::new();
        let encoded = KeyFormat::UuidBytes.encode(text.as_bytes(), &mut parsed);
        encoded.map_err(|_| Error::argument_type(what, wanted, format_args!("{text:?}")))?;
        parsed
    } else {
        key::copy_uint8_array(value, what, wanted)?
    };
    let got = || format!("{} bytes", bytes.len());
    bytes.as_slice().try_into().map_err(|_| Error::argument_type(what, wanted, got()).into())
}

fn read_message_indexes(value: Value<'_>) -> Result<Vec<u32>, CallError> {
    let indexes = value.map_elements(|index| integer::read_index(index, "message index"))?;
    indexes.ok_or_else(|| type_error("message indexes", "an array of numbers", value))
}
