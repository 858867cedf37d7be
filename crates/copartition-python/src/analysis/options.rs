//! Converts the options of the topic analysis functions, which Python passes in a dict.
//!
//! The `extract_` functions all take a value and the option's name for error messages, so that any
//! of them can be passed to [`OptionDict::get`].

use std::collections::HashSet;

use copartition::key::KeyFormat;
use copartition::{ErrorId, PartitionCount, Resolved};
use copartition_analysis::{self as analysis, MemorySize, MismatchLimit, SimulatedAssigner};
use pyo3::prelude::*;
use pyo3::types::{PyDict, PyFloat, PyString};

use crate::columns::objects::{SELECT_KEYS_HINT, iterate_keys};
use crate::convert::argument::Argument;
use crate::convert::error::{input_error, to_py_err};
use crate::convert::integer::{self, Integer};
use crate::convert::key::extract_required_key;
use crate::convert::partition_count;
use crate::convert::text::{extract_name, extract_str};

/// The options of one call, keyed by the names of the public Python function's parameters.
#[derive(FromPyObject)]
pub(crate) struct OptionDict<'py>(Bound<'py, PyDict>);

impl<'py> OptionDict<'py> {
    /// Returns the required option `partitions`.
    pub(super) fn partition_count(&self) -> PyResult<PartitionCount> {
        partition_count::extract(&self.0.as_any().get_item("partitions")?)
    }

    /// Returns the option `key_memory` in bytes, which is an integer or text such as `"1G"`.
    pub(super) fn key_memory(&self) -> PyResult<Option<usize>> {
        self.get_nullable("key_memory", |value, name| {
            MemorySize::parse_option(name, &to_option_text(value)?)
                .map_err(|error| input_error(value.py(), &error))
        })
    }

    /// Converts an option with `extract`, or returns `None` if the dict has no such entry. Python's
    /// `None` is passed to `extract` like any other value.
    pub(super) fn get<T>(
        &self,
        name: &str,
        extract: impl FnOnce(&Bound<'py, PyAny>, &str) -> PyResult<T>,
    ) -> PyResult<Option<T>> {
        self.0.get_item(name)?.map(|value| extract(&value, name)).transpose()
    }

    /// Like [`get`](Self::get), but also returns `None` if the value is Python's `None`.
    pub(super) fn get_nullable<T>(
        &self,
        name: &str,
        extract: impl FnOnce(&Bound<'py, PyAny>, &str) -> PyResult<T>,
    ) -> PyResult<Option<T>> {
        match self.0.get_item(name)? {
            Some(value) if !value.is_none() => extract(&value, name).map(Some),
            _ => Ok(None),
        }
    }
}

/// Resolves the name of a partitioner. The errors do not mention the option's name.
pub(super) fn extract_partitioner(value: &Bound<'_, PyAny>, _name: &str) -> PyResult<Resolved> {
    let partitioner_name = extract_name(value, ErrorId::UnknownPartitioner)?;
    copartition::resolve(partitioner_name).map_err(|error| to_py_err(value.py(), &error))
}

pub(super) fn extract_string(value: &Bound<'_, PyAny>, name: &str) -> PyResult<String> {
    extract_str(value, name).map(Into::into)
}

/// Extracts an iterable of partition numbers.
pub(super) fn extract_partition_ids(value: &Bound<'_, PyAny>, name: &str) -> PyResult<Vec<u32>> {
    integer::extract_all_in_range(value, name, 0..=i32::MAX as u32)
}

/// Extracts a number of items, from 0 to `u32::MAX`.
pub(super) fn extract_count(value: &Bound<'_, PyAny>, name: &str) -> PyResult<usize> {
    let count: u32 = integer::extract_in_range(value, name, 0..=u32::MAX)?;
    Ok(count as usize)
}

/// Extracts a point in time as a number since 1970.
///
/// The value may be text in a form that the CLI accepts, an integer, which is not converted, a
/// float such as `time.time()`, or a `datetime` with a time zone.
pub(super) fn extract_timestamp(value: &Bound<'_, PyAny>, name: &str) -> PyResult<i64> {
    let py = value.py();
    if let Ok(text) = value.cast::<PyString>() {
        return analysis::parse_timestamp_or_age(text.to_str()?)
            .map_err(|error| input_error(py, &error));
    }
    if let Ok(number) = value.cast::<PyFloat>()
        && let Some(time) = analysis::fractional_epoch_to_millis(number.value())
    {
        return Ok(time);
    }

    // Any object with a `timestamp` method counts as a `datetime`.
    let Some(timestamp_method) = value.getattr_opt("timestamp")? else {
        return integer::extract_in_range(value, name, i64::MIN..=i64::MAX);
    };
    if value.getattr("tzinfo")?.is_none() {
        let message = format!("{name} must have a time zone, such as UTC, got {}", value.str()?);
        return Err(input_error(py, &analysis::Error::new(message)));
    }
    let seconds: f64 = timestamp_method.call0()?.extract()?;
    Ok((seconds * 1000.0).floor() as i64)
}

/// Extracts how many misplaced records `verify` tolerates: an integer, or text such as `"1%"`.
pub(super) fn extract_mismatch_limit(
    value: &Bound<'_, PyAny>,
    name: &str,
) -> PyResult<MismatchLimit> {
    MismatchLimit::parse_option(name, &to_option_text(value)?)
        .map_err(|error| input_error(value.py(), &error))
}

/// Turns any value into text, so that the CLI's parser validates it and words the error.
fn to_option_text(value: &Bound<'_, PyAny>) -> PyResult<String> {
    Ok(match (Integer::from_py(value)?, value.cast::<PyString>()) {
        (_, Ok(text)) => text.to_str()?.to_string(),
        (Integer::I64(number), _) => number.to_string(),
        (Integer::TooLarge(text) | Integer::WrongType(text), _) => text,
    })
}

/// Extracts the name of the assigner that `spread` simulates for unassigned records.
pub(super) fn extract_assigner(
    value: &Bound<'_, PyAny>,
    name: &str,
) -> PyResult<SimulatedAssigner> {
    SimulatedAssigner::parse_option(name, extract_str(value, name)?)
        .map_err(|error| input_error(value.py(), &error))
}

/// Extracts an iterable of keys, encoded with `format`. A null key is rejected.
pub(super) fn extract_key_set(
    value: &Bound<'_, PyAny>,
    name: &str,
    format: Option<KeyFormat>,
) -> PyResult<HashSet<Vec<u8>>> {
    let mut keys = HashSet::new();
    for (index, key) in iterate_keys(name, value, SELECT_KEYS_HINT)?.enumerate() {
        let key = key?;
        let argument = Argument::Row { column: name, index: index as u64 };
        keys.insert(extract_required_key(&key, format, argument)?.into_owned());
    }
    Ok(keys)
}
