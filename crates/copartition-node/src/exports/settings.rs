//! `settings(client, like)`: the setting that makes one client match another.

use copartition::{MatchingSetting, Partitioner, drop_in, hook};
use napi::{Env, Result};
use napi_derive::napi;

use crate::convert::argument::{ClientName, Like};
use crate::convert::error::throw_on_error;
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
    pub version_note: Option<String>,
    pub like_version_note: Option<String>,
    pub condition: Option<&'static str>,
}

#[napi(catch_unwind)]
fn settings(env: Env, client: ClientName, like: Like) -> Result<Settings> {
    let found = throw_on_error(env, || Ok(MatchingSetting::find(&client.0, &like.0)?))?;
    let both = |(set, like)| List(vec![set, like]);
    Ok(Settings {
        client: found.client,
        version: found.version.map(Into::into),
        like: found.like.name(),
        possible: found.possible,
        written: found.row.map(|row| row.written),
        since: found.since,
        partitioner: found.partitioner().map(Partitioner::name),
        hook: hook(found.client),
        drop_in: drop_in(found.client, found.like),
        empty_key_differs: found.empty_key_differs().map(both),
        null_key_differs: found.null_key_differs().map(both),
        version_note: found.version_note.map(|note| note.to_string()),
        like_version_note: found.like_version_note.map(|note| note.to_string()),
        condition: found.condition(),
    })
}
