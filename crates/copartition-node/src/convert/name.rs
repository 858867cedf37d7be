//! The names of partitioners, clients and other rows of the core's tables.

use copartition::{ErrorId, Resolved};

use crate::convert::error::CallError;
use crate::convert::type_error::type_name;
use crate::convert::value::Value;

/// Reads a name; `id` is the error for an unknown name.
pub(crate) fn read(name: Value<'_>, id: ErrorId) -> Result<String, CallError> {
    match name.to_string_lossy()? {
        Some(text) => Ok(text),
        None => Err(CallError::NotText(id, type_name(name)?)),
    }
}

/// Finds the partitioner of this name.
pub(crate) fn partitioner(name: Value<'_>) -> Result<Resolved, CallError> {
    Ok(copartition::resolve(&read(name, ErrorId::UnknownPartitioner)?)?)
}
