//! Makes a `Partitioner`, and places a consumer group.

use copartition::{COORDINATOR_PARTITIONS, Partitioner};
use napi::bindgen_prelude::{Env, PropertyAttributes, Result};
use napi_derive::napi;

use crate::convert::argument::{Count, KeyText, Optional, PartitionerName};
use crate::convert::error::throw_on_error;
use crate::convert::handle;
use crate::convert::value::Value;

/// Returns a partitioner's handle. Its policies become read-only properties of `target`.
#[napi(catch_unwind)]
fn open(env: Env, target: Value<'_>, name: PartitionerName, partitions: Count) -> Result<f64> {
    let (partitioner, read_only) = (name.0.partitioner, PropertyAttributes::Enumerable);
    throw_on_error(env, || {
        target.define_property("name", partitioner.name(), read_only)?;
        target.define_property("partitions", partitions.0.get(), read_only)?;
        target.define_property("keyed", partitioner.keyed().to_string(), read_only)?;
        target.define_property("emptyKey", partitioner.empty_key().to_string(), read_only)?;
        target.define_property("nullKey", partitioner.null_key().to_string(), read_only)?;
        target.define_property("hashedInput", partitioner.hashed_input().name(), read_only)?;
        target.define_property("inputSetting", partitioner.input_setting(), read_only)?;
        Ok(handle::encode_with_count(partitioner, partitions.0))
    })
}

/// Returns the handle that `partition` takes for a name.
#[napi(catch_unwind)]
fn row(env: Env, name: Optional<PartitionerName>) -> Result<f64> {
    throw_on_error(env, || {
        let default = || Partitioner::named(Partitioner::DEFAULT_NAME);
        Ok(handle::encode_without_count(
            name.0.map_or_else(default, |name| Ok(name.0.partitioner))?,
        ))
    })
}

/// Returns whether a partitioner has this name.
#[napi(catch_unwind)]
fn is_partitioner(name: String) -> bool {
    Partitioner::find(&name).is_some()
}

#[napi(catch_unwind)]
fn group_partition(group: KeyText, partitions: Optional<Count>) -> u32 {
    copartition::group_partition(&group.0, partitions.0.map_or(COORDINATOR_PARTITIONS, |n| n.0))
}
