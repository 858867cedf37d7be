//! The JSON Schemas of all results. The JSON reference, Python's classes and TypeScript's
//! interfaces are generated from them.

use schemars::{JsonSchema, Schema, generate::SchemaSettings};

use crate::clients::{Clients, Settings};
use crate::questions::check_config::CheckedConfig;
use crate::questions::choose_key::KeyChoice;
use crate::questions::compare::{Compared, ComparedWithGroup};
use crate::questions::explain::Explanation;
use crate::questions::find::Find;
use crate::questions::group::GroupPartition;
use crate::questions::identify::Identified;
use crate::questions::key_forms::Keys;
use crate::questions::keys_for::KeysFor;
use crate::questions::plan::Plan;
use crate::questions::probe_keys::ProbeKeys;
use crate::questions::scan::Scan;
use crate::questions::split_keys::SplitKeys;
use crate::questions::spread::{Spread, SpreadCounts};
use crate::questions::verify::Verified;
use crate::questions::watch::WatchFinding;
use crate::questions::where_key::WhereKey;

/// Returns each CLI command with the JSON Schema of the result that it prints.
///
/// A schema's `title` is the name of the result type, and its `$defs` has the nested types. Nested
/// types with the same name are identical in all schemas.
pub fn schemas() -> Vec<(&'static str, Schema)> {
    vec![
        ("spread", schema::<Spread>()),
        ("spread --counts-only", schema::<SpreadCounts>()),
        ("identify", schema::<Identified>()),
        ("split-keys", schema::<SplitKeys>()),
        ("verify", schema::<Verified>()),
        ("keys-for", schema::<KeysFor>()),
        ("probe-keys", schema::<ProbeKeys>()),
        ("compare", schema::<Compared>()),
        ("compare --group", schema::<ComparedWithGroup>()),
        ("plan", schema::<Plan>()),
        ("choose-key", schema::<KeyChoice>()),
        ("settings", schema::<Settings>()),
        ("check-config", schema::<CheckedConfig>()),
        ("clients", schema::<Clients>()),
        ("where", schema::<WhereKey>()),
        ("explain", schema::<Explanation>()),
        ("key", schema::<Keys>()),
        ("find", schema::<Find>()),
        ("group", schema::<GroupPartition>()),
        ("scan", schema::<Scan>()),
        ("watch", schema::<WatchFinding>()),
    ]
}

/// Returns the schema of `T` as it is serialized: a field that may be omitted is optional, and a
/// field that may be null is required.
fn schema<T: JsonSchema>() -> Schema {
    SchemaSettings::draft2020_12().for_serialize().into_generator().into_root_schema_for::<T>()
}
