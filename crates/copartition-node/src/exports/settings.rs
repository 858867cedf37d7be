//! `settings(client, like)`: the setting that makes one client match another.

use copartition_analysis::PolicyDifference;
use napi::{Env, Result};
use napi_derive::napi;

use crate::convert::argument::{ClientName, Like};
use crate::convert::failure::throwing;
use crate::convert::list::List;

#[napi(object, object_from_js = false, use_nullable = true)]
struct Settings {
    pub client: &'static str,
    pub version: Option<String>,
    pub like: &'static str,
    pub possible: bool,
    pub written: Option<&'static str>,
    pub since: Option<&'static str>,
    pub partitioner: Option<&'static str>,
    pub hook: Option<&'static str>,
    pub drop_in: Option<String>,
    pub empty_key_differs: Option<List<String>>,
    pub null_key_differs: Option<List<String>>,
}

#[napi(catch_unwind)]
fn settings(env: Env, client: ClientName, like: Like) -> Result<Settings> {
    let found = throwing(env, || Ok(copartition_analysis::settings(&client.0, &like.0)?))?;
    Ok(Settings {
        client: found.client,
        version: found.version,
        like: found.like,
        possible: found.possible,
        written: found.written,
        since: found.since,
        partitioner: found.partitioner,
        hook: found.hook,
        drop_in: found.drop_in,
        empty_key_differs: both(found.empty_key),
        null_key_differs: both(found.null_key),
    })
}

/// With the setting, and in the other client.
fn both(policy: PolicyDifference) -> Option<List<String>> {
    policy.differs?.then_some(List(vec![policy.set?, policy.like]))
}
