//! Vectors and tables of apache-arrow, of any version, known by their properties.

use std::ffi::CStr;

use copartition::Error;
use copartition::key::ArrowExtension;
use napi::ValueType;

use crate::columns::chunk::{Array, Chunk, ChunkLayout};
use crate::convert::error::CallError;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;
use crate::convert::{integer, key};

/// Finds a table's column. Runs the table's code.
///
/// # Errors
///
/// `key_type` if it is not a table, or does not have this column.
pub(crate) fn child<'env>(
    table: Value<'env>,
    column: Value<'env>,
) -> Result<Value<'env>, CallError> {
    let name = key::read_text(column, "column")?;
    let wanted = "a table that has this column";
    if table.value_type()? != ValueType::Object {
        return Err(type_error("keys", wanted, table));
    }
    let get_child = table.get_property(c"getChild")?;
    if get_child.value_type()? != ValueType::Function {
        return Err(type_error("keys", wanted, table));
    }
    let child = get_child.call_with_this(table, column)?;
    match child.value_type()? {
        ValueType::Object => Ok(child),
        _ => {
            let got = format_args!("{name:?}");
            Err(Error::argument_type("column", "the name of a column of the table", got).into())
        }
    }
}

/// Reads the extension type of a column that [`child`] has found. Only the table's fields have it:
/// a vector does not know its own.
///
/// # Errors
///
/// `key_type` for an extension type that has no key bytes.
pub(crate) fn extension(table: Value<'_>, column: Value<'_>) -> Result<ArrowExtension, CallError> {
    let name = key::read_text(column, "column")?;
    // A vector of structs has its fields in its type.
    let fields = match member(member(table, c"schema")?, c"fields")?.as_defined()? {
        Some(fields) => fields,
        None => member(member(table, c"type")?, c"children")?,
    };
    for field in each(fields, |_, field| Ok(field))? {
        if member(field, c"name")?.to_string_lossy()?.as_ref() == Some(&name) {
            let metadata = member(field, c"metadata")?;
            let extension = entry(metadata, ArrowExtension::NAME)?;
            let parameters = entry(metadata, ArrowExtension::METADATA)?;
            return Ok(ArrowExtension::of(extension.as_bytes(), parameters.as_bytes(), "keys")?);
        }
    }
    Ok(ArrowExtension::Storage)
}

/// Like `object?.name`.
fn member<'env>(object: Value<'env>, name: &CStr) -> Result<Value<'env>, CallError> {
    if object.is_nullish()? { Value::new(object.env, ()) } else { object.get_property(name) }
}

/// The text in a `Map`; empty if it is missing.
fn entry(map: Value<'_>, name: &str) -> Result<String, CallError> {
    let Some(get) = member(map, c"get")?.as_defined()? else { return Ok(String::new()) };
    Ok(get.call_with_this(map, name)?.to_string_lossy()?.unwrap_or_default())
}

/// Reads a vector's `data`, an array of its pieces.
///
/// # Errors
///
/// `key_type` if its type has no key bytes, or if apache-arrow did not make it.
pub(crate) fn chunks<'env>(
    name: &str,
    data: Value<'env>,
    extension: ArrowExtension,
) -> Result<Vec<Chunk<'env>>, CallError> {
    each(data, |at, piece| chunk(format!("{name}.data[{at}]"), piece, extension, true))
}

/// The numbers of apache-arrow's types, `Type` there.
mod type_id {
    pub(super) const DICTIONARY: i64 = -1;
    pub(super) const NULL: i64 = 1;
    pub(super) const INT: i64 = 2;
    pub(super) const BINARY: i64 = 4;
    pub(super) const UTF8: i64 = 5;
    pub(super) const STRUCT: i64 = 13;
    pub(super) const FIXED_SIZE_BINARY: i64 = 15;
    pub(super) const LARGE_BINARY: i64 = 19;
    pub(super) const LARGE_UTF8: i64 = 20;
    pub(super) const BINARY_VIEW: i64 = 23;
    pub(super) const UTF8_VIEW: i64 = 24;
}

fn chunk<'env>(
    name: String,
    data: Value<'env>,
    extension: ArrowExtension,
    may_be_dictionary: bool,
) -> Result<Chunk<'env>, CallError> {
    if data.value_type()? != ValueType::Object {
        return Err(type_error(name, "an object", data));
    }
    let kind = data.get_property(c"type")?;
    if kind.value_type()? != ValueType::Object {
        return Err(type_error(format_args!("{name}.type"), "an object", kind));
    }
    let number = |value: Value<'env>, what: &str| {
        let range = 0..=u32::MAX.into();
        integer::read_number(value, format_args!("{name}.{what}"), range).map(|it| it as usize)
    };
    let len = number(data.get_property(c"length")?, "length")?;
    let first = number(data.get_property(c"offset")?, "offset")?;
    let bits = data.get_property(c"nullBitmap")?;
    let validity = match bits.value_type()? {
        ValueType::Null | ValueType::Undefined => None,
        _ => Some(((".nullBitmap", bits), first)),
    };
    let values: Array<'_> = (".values", data.get_property(c"values")?);
    let type_id = kind.get_property(c"typeId")?.as_f64()?.unwrap_or_default() as i64;
    let layout = match type_id {
        type_id::BINARY | type_id::UTF8 | type_id::LARGE_BINARY | type_id::LARGE_UTF8 => {
            let offsets = (".valueOffsets", data.get_property(c"valueOffsets")?);
            ChunkLayout::Offsets { data: values, offsets }
        }
        type_id::FIXED_SIZE_BINARY => {
            let width = number(kind.get_property(c"byteWidth")?, "type.byteWidth")?;
            match (extension, width) {
                (ArrowExtension::Uuid, 16) => ChunkLayout::Uuids(values),
                _ => ChunkLayout::Fixed { data: values, width },
            }
        }
        type_id::BINARY_VIEW | type_id::UTF8_VIEW => {
            let buffers = data.get_property(c"variadicBuffers")?;
            let buffers = each(buffers, |_, buffer| Ok((".variadicBuffers", buffer)))?;
            ChunkLayout::Views { views: values, buffers }
        }
        type_id::INT => ChunkLayout::Numbers(values),
        type_id::NULL => ChunkLayout::Missing,
        type_id::DICTIONARY if may_be_dictionary => {
            let dictionary = data.get_property(c"dictionary")?;
            if dictionary.value_type()? != ValueType::Object {
                let what = format_args!("{name}.dictionary");
                return Err(type_error(what, "an object", dictionary));
            }
            let values_of = |at: u32, piece: Value<'env>| {
                chunk(format!("{name}.dictionary.data[{at}]"), piece, extension, false)
            };
            let keys = each(dictionary.get_property(c"data")?, values_of)?;
            ChunkLayout::Dictionary { indices: values, values: keys }
        }
        type_id::STRUCT => {
            return Err(wrong_type(&name, "one column, which column names in a table", kind));
        }
        _ => return Err(wrong_type(&name, "text, bytes or whole numbers", kind)),
    };
    Ok(Chunk { name, layout, len: Some(len), validity })
}

fn each<'env, T>(
    array: Value<'env>,
    read: impl Fn(u32, Value<'env>) -> Result<T, CallError>,
) -> Result<Vec<T>, CallError> {
    let length = array.array_length()?.unwrap_or_default();
    (0..length).map(|at| read(at, array.get_element(at)?)).collect()
}

/// Returns the type as apache-arrow prints it.
#[cold]
fn wrong_type(name: &str, wanted: &str, kind: Value<'_>) -> CallError {
    let printed = kind.coerce_to_string();
    printed.map_or_else(|failure| failure, |got| Error::argument_type(name, wanted, got).into())
}
