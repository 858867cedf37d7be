//! Reads names that are looked up in the core's tables, such as those of partitioners and clients.

use copartition::{ErrorId, Resolved};

use crate::convert::error::CallError;
use crate::convert::type_error::type_name;
use crate::convert::value::Value;

/// Reads a name without looking it up.
///
/// # Errors
///
/// Fails with `error_id` if the value is not a string. Pass the id that an unknown name would get.
pub(crate) fn read(value: Value<'_>, error_id: ErrorId) -> Result<String, CallError> {
    match value.to_string_lossy()? {
        Some(name) => Ok(name),
        None => Err(CallError::NameNotString { id: error_id, actual_type: type_name(value)? }),
    }
}

/// Reads the name of a partitioner, and looks the partitioner up.
pub(crate) fn read_partitioner(value: Value<'_>) -> Result<Resolved, CallError> {
    let name = read(value, ErrorId::UnknownPartitioner)?;
    Ok(copartition::resolve(&name)?)
}
