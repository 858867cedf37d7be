//! Reads columns of keys from the tables and vectors of the npm package apache-arrow.
//!
//! The objects are recognized by their properties, so any version of apache-arrow works. A vector
//! keeps its values in `vector.data`, an array of `Data` objects. Each of those becomes a
//! [`Chunk`].

use std::ffi::CStr;

use copartition::Error;
use copartition::key::ArrowExtension;
use napi::ValueType;

use crate::columns::chunk::{Chunk, ChunkLayout, NamedArray, ValidityBitmap};
use crate::convert::error::CallError;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;
use crate::convert::{integer, text};

/// The values of apache-arrow's enum `Type`, as they appear in `type.typeId`.
mod type_id {
    pub(super) const DICTIONARY: i64 = -1;
    pub(super) const NULL: i64 = 1;
    pub(super) const INT: i64 = 2;
    pub(super) const BINARY: i64 = 4;
    pub(super) const UTF8: i64 = 5;
    pub(super) const DECIMAL: i64 = 7;
    pub(super) const STRUCT: i64 = 13;
    pub(super) const FIXED_SIZE_BINARY: i64 = 15;
    pub(super) const LARGE_BINARY: i64 = 19;
    pub(super) const LARGE_UTF8: i64 = 20;
    pub(super) const BINARY_VIEW: i64 = 23;
    pub(super) const UTF8_VIEW: i64 = 24;
}

/// Returns the vector that `table.getChild(column_name)` returns. This runs JavaScript.
///
/// # Errors
///
/// Fails with the code `key_type` if `table` is not a table, or has no such column.
pub(crate) fn get_column<'env>(
    table: Value<'env>,
    column_name: Value<'env>,
) -> Result<Value<'env>, CallError> {
    let name = text::read_string(column_name, "column")?;

    let not_a_table = || type_error("keys", "a table that has this column", table);
    if table.value_type()? != ValueType::Object {
        return Err(not_a_table());
    }
    let get_child = table.get_property(c"getChild")?;
    if get_child.value_type()? != ValueType::Function {
        return Err(not_a_table());
    }

    let vector = get_child.call_with_this(table, column_name)?;
    if vector.value_type()? != ValueType::Object {
        let expected = "the name of a column of the table";
        return Err(Error::argument_type("column", expected, format_args!("{name:?}")).into());
    }
    Ok(vector)
}

/// Reads the extension type, such as `arrow.uuid`, of a column that [`get_column`] has found.
///
/// The extension type is stored in the metadata of the table's field. The vector does not have it.
///
/// # Errors
///
/// Fails with the code `key_type` for an extension type whose values cannot be used as keys.
pub(crate) fn read_extension_type(
    table: Value<'_>,
    column_name: Value<'_>,
) -> Result<ArrowExtension, CallError> {
    let name = text::read_string(column_name, "column")?;

    // A table has `schema.fields`. A vector of structs has `type.children` instead.
    let mut fields = optional_property(optional_property(table, c"schema")?, c"fields")?;
    if fields.is_undefined()? {
        fields = optional_property(optional_property(table, c"type")?, c"children")?;
    }

    for field in map_array(fields, |_, field| Ok(field))? {
        let field_name = optional_property(field, c"name")?.to_string_lossy()?;
        if field_name.as_ref() == Some(&name) {
            let metadata = optional_property(field, c"metadata")?;
            let extension = get_map_entry(metadata, ArrowExtension::NAME)?;
            let parameters = get_map_entry(metadata, ArrowExtension::METADATA)?;
            return Ok(ArrowExtension::of(extension.as_bytes(), parameters.as_bytes(), "keys")?);
        }
    }
    Ok(ArrowExtension::Storage)
}

/// Reads the array `vector.data` as chunks. `name` is the vector's name in error messages.
///
/// # Errors
///
/// Fails with the code `key_type` if the vector's type cannot be used for keys, or if the elements
/// of `data_array` are not `Data` objects of apache-arrow.
pub(crate) fn read_chunks<'env>(
    name: &str,
    data_array: Value<'env>,
    extension: ArrowExtension,
) -> Result<Vec<Chunk<'env>>, CallError> {
    map_array(data_array, |index, data| {
        read_chunk(format!("{name}.data[{index}]"), data, extension, ChunkRole::Column)
    })
}

/// Returns whether an object is a vector of strings, which may be dictionary-encoded.
#[cfg(feature = "analysis")]
pub(crate) fn is_text_vector(vector: Value<'_>) -> Result<bool, CallError> {
    let data_type = vector.get_property(c"type")?;
    let value_type =
        optional_property(data_type, c"dictionary")?.as_defined()?.unwrap_or(data_type);
    is_text_type(value_type)
}

/// Returns whether an Arrow type is one of the string types.
fn is_text_type(data_type: Value<'_>) -> Result<bool, CallError> {
    let type_id = optional_property(data_type, c"typeId")?.as_f64()?.unwrap_or_default() as i64;
    Ok(matches!(type_id, type_id::UTF8 | type_id::LARGE_UTF8 | type_id::UTF8_VIEW))
}

/// What a chunk is a part of.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ChunkRole {
    /// The column of keys itself.
    Column,
    /// The values of a dictionary, which must not be dictionary-encoded again.
    DictionaryValues,
}

/// Reads one `Data` object of apache-arrow.
fn read_chunk<'env>(
    name: String,
    data: Value<'env>,
    extension: ArrowExtension,
    role: ChunkRole,
) -> Result<Chunk<'env>, CallError> {
    if data.value_type()? != ValueType::Object {
        return Err(type_error(name, "an object", data));
    }
    let data_type = data.get_property(c"type")?;
    if data_type.value_type()? != ValueType::Object {
        return Err(type_error(format_args!("{name}.type"), "an object", data_type));
    }

    let len = read_size(data.get_property(c"length")?, &name, "length")?;
    let first_bit = read_size(data.get_property(c"offset")?, &name, "offset")?;
    let bits = NamedArray::new(".nullBitmap", data.get_property(c"nullBitmap")?);
    let validity = ValidityBitmap::new(bits, first_bit)?;

    let layout = read_layout(&name, data, data_type, extension, role)?;
    let is_text = matches!(layout, ChunkLayout::Uuids(_)) || is_text_type(data_type)?;
    Ok(Chunk { name, layout, is_text, len: Some(len), validity })
}

/// Finds the typed arrays that hold the keys of a `Data` object whose `type` is `data_type`.
fn read_layout<'env>(
    name: &str,
    data: Value<'env>,
    data_type: Value<'env>,
    extension: ArrowExtension,
    role: ChunkRole,
) -> Result<ChunkLayout<'env>, CallError> {
    let values = NamedArray::new(".values", data.get_property(c"values")?);
    let type_id = data_type.get_property(c"typeId")?.as_f64()?.unwrap_or_default() as i64;

    match type_id {
        type_id::BINARY | type_id::UTF8 | type_id::LARGE_BINARY | type_id::LARGE_UTF8 => {
            let offsets = NamedArray::new(".valueOffsets", data.get_property(c"valueOffsets")?);
            Ok(ChunkLayout::Offsets { data: values, offsets })
        }
        type_id::FIXED_SIZE_BINARY => {
            let width = read_size(data_type.get_property(c"byteWidth")?, name, "type.byteWidth")?;
            match (extension, width) {
                (ArrowExtension::Uuid, 16) => Ok(ChunkLayout::Uuids(values)),
                _ => Ok(ChunkLayout::FixedWidth { data: values, width }),
            }
        }
        type_id::BINARY_VIEW | type_id::UTF8_VIEW => {
            let buffers = map_array(data.get_property(c"variadicBuffers")?, |_, buffer| {
                Ok(NamedArray::new(".variadicBuffers", buffer))
            })?;
            Ok(ChunkLayout::Views { views: values, buffers })
        }
        type_id::INT => Ok(ChunkLayout::Integers(values)),
        type_id::NULL => Ok(ChunkLayout::AllNull),
        type_id::DICTIONARY if role == ChunkRole::Column => {
            let dictionary_values = read_dictionary_values(name, data, extension)?;
            Ok(ChunkLayout::Dictionary { indices: values, values: dictionary_values })
        }
        type_id::DECIMAL => {
            let hint = "cast it to an integer or to text, whichever the producer sends";
            let actual = format!("{}: {hint}", data_type.coerce_to_string()?);
            Err(Error::argument_type(name, "text, bytes or integers", actual).into())
        }
        type_id::STRUCT => {
            let expected = "one column, which column names in a table";
            Err(unsupported_type_error(name, expected, data_type))
        }
        _ => Err(unsupported_type_error(name, "text, bytes or integers", data_type)),
    }
}

/// Reads the chunks of the vector `data.dictionary`.
fn read_dictionary_values<'env>(
    name: &str,
    data: Value<'env>,
    extension: ArrowExtension,
) -> Result<Vec<Chunk<'env>>, CallError> {
    let dictionary = data.get_property(c"dictionary")?;
    if dictionary.value_type()? != ValueType::Object {
        return Err(type_error(format_args!("{name}.dictionary"), "an object", dictionary));
    }
    map_array(dictionary.get_property(c"data")?, |index, values| {
        let chunk_name = format!("{name}.dictionary.data[{index}]");
        read_chunk(chunk_name, values, extension, ChunkRole::DictionaryValues)
    })
}

/// Reads a length, an offset or a width. Errors call the value `chunk_name.property`.
fn read_size(value: Value<'_>, chunk_name: &str, property: &str) -> Result<usize, CallError> {
    let range = 0..=u32::MAX.into();
    Ok(integer::read_number(value, format_args!("{chunk_name}.{property}"), range)? as usize)
}

/// Evaluates JavaScript's `object?.name`.
fn optional_property<'env>(object: Value<'env>, name: &CStr) -> Result<Value<'env>, CallError> {
    if object.is_nullish()? { object.new_in_same_call(()) } else { object.get_property(name) }
}

/// Returns the string that a JavaScript `Map` has for `key`, or an empty string if it has none.
fn get_map_entry(map: Value<'_>, key: &str) -> Result<String, CallError> {
    let Some(get) = optional_property(map, c"get")?.as_defined()? else {
        return Ok(String::new());
    };
    Ok(get.call_with_this(map, key)?.to_string_lossy()?.unwrap_or_default())
}

/// Calls `convert` with the index and the value of each element. A value that is not an array
/// counts as an empty array.
fn map_array<'env, T>(
    array: Value<'env>,
    convert: impl Fn(u32, Value<'env>) -> Result<T, CallError>,
) -> Result<Vec<T>, CallError> {
    let length = array.array_length()?.unwrap_or_default();
    (0..length).map(|index| convert(index, array.get_element(index)?)).collect()
}

/// Returns the error for an Arrow type that cannot be used for keys. The message shows the type as
/// apache-arrow prints it.
#[cold]
fn unsupported_type_error(name: &str, expected: &str, data_type: Value<'_>) -> CallError {
    match data_type.coerce_to_string() {
        Ok(actual) => Error::argument_type(name, expected, actual).into(),
        Err(error) => error,
    }
}
