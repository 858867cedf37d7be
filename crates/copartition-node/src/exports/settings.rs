//! The function `settings(client, like)`, which finds the configuration that makes one Kafka client
//! choose the same partitions as another.

use copartition::{MatchingSetting, Partitioner, drop_in, hook};
use napi::{Env, Result};
use napi_derive::napi;

use crate::convert::argument::{ClientName, LikeName};
use crate::convert::error::throw_on_error;
use crate::convert::list::List;

/// The result of `settings`. `node/index.d.ts` documents each field.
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
    pub like_condition: Option<&'static str>,
}

/// Returns the setting with which `client` partitions keys like the client or partitioner `like`.
#[napi(catch_unwind)]
fn settings(env: Env, client: ClientName, like: LikeName) -> Result<Settings> {
    let setting = throw_on_error(env, || Ok(MatchingSetting::find(&client.0, &like.0)?))?;
    let pair_to_list = |(client_policy, like_policy)| List(vec![client_policy, like_policy]);

    Ok(Settings {
        client: setting.client,
        version: setting.version.map(Into::into),
        like: setting.like.name(),
        possible: setting.possible,
        written: setting.row.map(|row| row.written),
        since: setting.since,
        partitioner: setting.partitioner().map(Partitioner::name),
        hook: hook(setting.client),
        drop_in: drop_in(setting.client, setting.like),
        empty_key_differs: setting.empty_key_differs().map(pair_to_list),
        null_key_differs: setting.null_key_differs().map(pair_to_list),
        version_note: setting.version_note.map(|note| note.to_string()),
        like_version_note: setting.like_version_note.map(|note| note.to_string()),
        condition: setting.condition(),
        like_condition: setting.like_condition,
    })
}
