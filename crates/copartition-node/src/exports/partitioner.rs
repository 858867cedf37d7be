//! Makes a `Partitioner`, and places a consumer group.

use copartition::{COORDINATOR_PARTITIONS, Partitioner};
use napi::bindgen_prelude::{Env, PropertyAttributes, Result};
use napi_derive::napi;

use crate::convert::argument::{Count, KeyText, Optional, PartitionerName};
use crate::convert::failure::throwing;
use crate::convert::handle;
use crate::convert::value::Value;

/// Returns a partitioner's handle. Its policies become read-only properties of `target`.
#[napi(catch_unwind)]
fn open(env: Env, target: Value<'_>, name: PartitionerName, partitions: Count) -> Result<f64> {
    let (partitioner, read_only) = (name.0.partitioner, PropertyAttributes::Enumerable);
    throwing(env, || {
        target.define("name", partitioner.name(), read_only)?;
        target.define("partitions", partitions.0.get(), read_only)?;
        target.define("keyed", partitioner.keyed().to_string(), read_only)?;
        target.define("emptyKey", partitioner.empty_key().to_string(), read_only)?;
        target.define("nullKey", partitioner.null_key().to_string(), read_only)?;
        target.define("hashedInput", partitioner.hashed_input().name(), read_only)?;
        target.define("inputSetting", partitioner.input_setting(), read_only)?;
        Ok(handle::of_partitioner(partitioner, partitions.0))
    })
}

/// Returns the handle that `partition` takes for a name.
#[napi(catch_unwind)]
fn row(env: Env, name: Optional<PartitionerName>) -> Result<f64> {
    throwing(env, || {
        let default = || Partitioner::named(Partitioner::DEFAULT_NAME);
        Ok(handle::of_row(name.0.map_or_else(default, |name| Ok(name.0.partitioner))?))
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
