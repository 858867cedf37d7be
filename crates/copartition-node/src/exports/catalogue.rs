//! Exports the core's catalogue as plain JavaScript objects: the table of partitioners, and the
//! table of the Kafka clients that use them. `node/index.d.ts` documents each field.

use copartition::{CLIENTS, PARTITIONERS};
use napi_derive::napi;

use crate::convert::list::List;

/// An element of the result of `partitioners`.
#[napi(object, object_from_js = false, use_nullable = true)]
struct PartitionerInfo {
    pub name: &'static str,
    pub aliases: List<&'static str>,
    pub keyed: String,
    pub empty_key: String,
    pub null_key: String,
    pub hashed_input: &'static str,
    pub input_setting: Option<&'static str>,
    pub clients: List<String>,
}

/// Lists the partitioners, each with its policies and the clients that use it.
#[napi(catch_unwind)]
fn partitioners() -> List<PartitionerInfo> {
    let rows = PARTITIONERS.iter().map(|partitioner| PartitionerInfo {
        name: partitioner.name(),
        aliases: List(partitioner.aliases().into()),
        keyed: partitioner.keyed().to_string(),
        empty_key: partitioner.empty_key().to_string(),
        null_key: partitioner.null_key().to_string(),
        hashed_input: partitioner.hashed_input().name(),
        input_setting: partitioner.input_setting(),
        clients: List(clients_using(partitioner.name())),
    });
    List(rows.collect())
}

/// Returns a description of each client that uses the named partitioner.
fn clients_using(partitioner_name: &str) -> Vec<String> {
    CLIENTS
        .iter()
        .filter(|client| client.partitioner == partitioner_name)
        .map(ToString::to_string)
        .collect()
}

/// An element of the result of `clients`.
#[napi(object, object_from_js = false, use_nullable = true)]
struct ClientInfo {
    pub client: &'static str,
    pub since: Option<&'static str>,
    pub until: Option<&'static str>,
    pub setting: Option<&'static str>,
    pub written: &'static str,
    pub default: bool,
    pub partitioner: &'static str,
    pub keyed: String,
    pub empty_key: String,
    pub null_key: String,
    pub hashed_input: &'static str,
    pub input_setting: Option<&'static str>,
    pub usage: &'static str,
    pub known: &'static str,
    pub version: Option<&'static str>,
    pub source: Option<&'static str>,
    pub why_not_run: Option<&'static str>,
    pub oldest_checked: Option<&'static str>,
    pub newest_checked: Option<&'static str>,
    pub numbering: Option<&'static str>,
}

/// Lists the Kafka clients, with one row for each setting and range of versions.
#[napi(catch_unwind)]
fn clients() -> List<ClientInfo> {
    let clients = CLIENTS.iter().filter_map(|client| Some((client, client.partitioner()?)));
    let rows = clients.map(|(client, partitioner)| ClientInfo {
        client: client.name,
        since: client.since,
        until: client.until,
        setting: client.setting_name(),
        written: client.written,
        default: client.default,
        partitioner: partitioner.name(),
        keyed: partitioner.keyed().to_string(),
        empty_key: partitioner.empty_key().to_string(),
        null_key: partitioner.null_key().to_string(),
        hashed_input: partitioner.hashed_input().name(),
        input_setting: partitioner.input_setting(),
        usage: client.usage.name(),
        known: client.known.name(),
        version: client.known.version(),
        source: client.known.source(),
        why_not_run: client.known.why_not_run(),
        oldest_checked: client.checked.map(|(oldest, _)| oldest),
        newest_checked: client.checked.map(|(_, newest)| newest),
        numbering: client.numbering(),
    });
    List(rows.collect())
}

/// Returns the version of copartition.
#[napi(catch_unwind)]
fn version() -> &'static str {
    env!("CARGO_PKG_VERSION")
}
