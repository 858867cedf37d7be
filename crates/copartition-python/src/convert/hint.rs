//! Hints that tell the user what to pass instead of a value that is not a valid key.
//!
//! A hint follows the value's type in the error message, as in
//! `got dict: pass the serialized JSON ...`. That is why each hint starts with a colon.

use copartition::key::KeyFormat;
use pyo3::prelude::*;
use pyo3::types::{PyDict, PyFloat, PyList, PyTuple};

use crate::convert::argument::Argument;
use crate::convert::error::type_name;
use crate::convert::integer::Integer;
use crate::fork_safety::find_class;

const INTEGER_HINT: &str = ": use copartition.key.long(42) for a Java Long, or str(42) for text";

/// The hint for a column of integers without a format.
pub(crate) const INTEGER_COLUMN_HINT: &str =
    ": use key_format=\"long\" for Java Longs, or key_format=\"utf8\" for text";

/// The pandas calls that read large ids exactly, although some are missing. `read_json` passes them
/// through floats with any `dtype`, unless pyarrow parses the file.
macro_rules! exact_pandas_readers {
    () => {
        "read_csv(file, dtype={\"id\": \"Int64\"}) or \
         read_json(file, lines=True, engine=\"pyarrow\", dtype_backend=\"pyarrow\")"
    };
}

/// The hint for a column of floats. It says to read the data again, because casting the column back
/// to integers would not restore the lost digits.
pub(crate) const FLOAT_COLUMN_HINT: &str = concat!(
    ": a float loses the last digits of a large id, so read the data again as integers, in pandas \
     with ",
    exact_pandas_readers!(),
    ". For Java Doubles, pass a list, with None for gaps"
);

/// The hint for a collection that was passed as one key.
pub(crate) const COLLECTION_HINT: &str =
    ": partition_batch and hash_batch of a Partitioner take many keys";

/// The hint for a tuple that was passed as one key. It is more often the parts of a key than a batch.
const TUPLE_HINT: &str = ": for a key of several parts, pass the text or the bytes that your \
    producer sends. For many keys, use partition_batch of a Partitioner";

const POLARS_EXPRESSION_HINT: &str = ": import copartition.polars, and use \
    copartition.polars.partition(expression, partitions)";

/// The hint for a value whose serializer we cannot guess.
pub(crate) const GENERIC_HINT: &str =
    ": pass the text or the bytes that your producer sends for it";

const FLOAT_HINT: &str = ": use key_format=\"double\" for a Java Double";

/// Appended to the hint for a float. pandas turns integers into floats if any value is missing.
const PANDAS_FLOAT_SUFFIX: &str = concat!(
    ". If pandas made this float of an id, read the data again with ",
    exact_pandas_readers!()
);

const MISSING_VALUE_HINT: &str =
    ": pass None for a null key, or the whole pandas column to partition_batch";

const UUID_HINT: &str =
    ": use key_format=\"uuid\" for its text, or \"uuid-bytes\" for its 16 bytes";

const BOOL_HINT: &str = ": use copartition.key.boolean(key) for a Java Boolean, or pass the text \
    that your producer sends, such as \"true\"";

const ENUM_HINT: &str = ": pass key.name or key.value, whichever your producer sends";

const JSON_HINT: &str =
    ": pass the serialized JSON that your producer sends, such as json.dumps(key, default=str)";

/// Returns the hint for a value that the requested format cannot convert.
pub(crate) fn for_format(format: KeyFormat) -> String {
    match format {
        KeyFormat::JsonString => {
            format!("{JSON_HINT}, without key_format=\"json-string\", which only quotes text")
        }
        _ => format!(
            "{GENERIC_HINT}, without key_format=\"{}\", which cannot convert this type",
            format.name()
        ),
    }
}

/// Returns the hint for a value that is not bytes-like, or an empty string if no hint applies.
#[cold]
pub(crate) fn for_value(
    value: &Bound<'_, PyAny>,
    argument: Argument<'_>,
    format: Option<KeyFormat>,
) -> PyResult<String> {
    let is_single_key = match argument {
        Argument::Key => true,
        Argument::Row { .. } => false,
        Argument::Other(_) => return Ok(String::new()),
    };

    if is_pandas_missing_value(value)? {
        return Ok(MISSING_VALUE_HINT.into());
    }
    if is_polars_expression(value)? {
        return Ok(POLARS_EXPRESSION_HINT.into());
    }
    // JSON can hold a value of any type, so even a list may be meant as one key.
    if format == Some(KeyFormat::JsonString) {
        return Ok(for_format(KeyFormat::JsonString));
    }
    if is_instance(value, "enum", "Enum")? {
        return Ok(ENUM_HINT.into());
    }
    if is_instance(value, "uuid", "UUID")? {
        return Ok(UUID_HINT.into());
    }
    if value.is_instance_of::<PyFloat>() {
        let hint = format.map_or_else(|| FLOAT_HINT.into(), for_format);
        return Ok(hint + PANDAS_FLOAT_SUFFIX);
    }

    let is_bool = value.extract::<bool>().is_ok();
    let is_integer = !is_bool && !matches!(Integer::from_py(value)?, Integer::WrongType(_));
    let hint = if is_single_key && value.is_instance_of::<PyTuple>() {
        TUPLE_HINT.into()
    } else if is_single_key && !is_integer && is_collection(value)? {
        COLLECTION_HINT.into()
    } else if let Some(format) = format {
        for_format(format)
    } else if is_bool {
        BOOL_HINT.into()
    } else if is_integer && is_single_key {
        INTEGER_HINT.into()
    } else if is_integer {
        INTEGER_COLUMN_HINT.into()
    } else if value.is_instance_of::<PyDict>() {
        JSON_HINT.into()
    } else if is_instance(value, "decimal", "Decimal")? {
        format!("{GENERIC_HINT}, such as str(key)")
    } else if is_instance(value, "datetime", "date")? || is_instance(value, "datetime", "time")? {
        format!("{GENERIC_HINT}, such as key.isoformat()")
    } else {
        String::new()
    };
    Ok(hint)
}

/// Returns whether a value is a list, a tuple or an array.
pub(crate) fn is_collection(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    if value.is_instance_of::<PyList>() || value.is_instance_of::<PyTuple>() {
        return Ok(true);
    }
    Ok(value.hasattr("__array__")? && value.hasattr("__len__")?)
}

/// Returns whether a value is one of pandas' markers for missing data: NaN, `NA` or `NaT`.
fn is_pandas_missing_value(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    let is_nan = value.cast::<PyFloat>().is_ok_and(|float| float.value().is_nan());
    Ok(is_nan || matches!(type_name(value)?.as_str(), "NAType" | "NaTType"))
}

/// Returns whether a value is an expression of Polars, without importing that library.
fn is_polars_expression(value: &Bound<'_, PyAny>) -> PyResult<bool> {
    Ok(type_name(value)? == "Expr" && value.get_type().module()?.to_str()?.starts_with("polars."))
}

/// Returns `isinstance(value, module.class)`, without importing the module.
fn is_instance(value: &Bound<'_, PyAny>, module: &str, class: &str) -> PyResult<bool> {
    find_class(value.py(), module, class)?.map_or(Ok(false), |class| value.is_instance(&class))
}
