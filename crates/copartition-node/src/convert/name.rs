//! The names of partitioners, clients and other rows of the core's tables.

use copartition::{ErrorId, Resolved};

use crate::convert::failure::Failure;
use crate::convert::type_error::class;
use crate::convert::value::Value;

/// Reads a name; `id` is the error for an unknown name.
pub(crate) fn read(name: Value<'_>, id: ErrorId) -> Result<String, Failure> {
    match name.string()? {
        Some(text) => Ok(text),
        None => Err(Failure::NotText(id, class(name)?)),
    }
}

/// Finds the partitioner of this name.
pub(crate) fn partitioner(name: Value<'_>) -> Result<Resolved, Failure> {
    Ok(copartition::resolve(&read(name, ErrorId::UnknownPartitioner)?)?)
}
