//! `copartition.clients` and its result class `ClientInfo`, which expose the core's client table.
//!
//! Each row says which partitioner a Kafka client uses with a given setting and in which versions,
//! and how that was verified.

use copartition::{CLIENTS, Client};
use pyo3::prelude::*;

use crate::convert::pickle::{self, ReduceValue};
use crate::convert::repr::repr_with_fields;

/// Describes one setting of a client over a range of its versions.
///
/// >>> kafkajs = next(row for row in copartition.clients() if row.client == 'kafkajs')
/// >>> kafkajs.since, kafkajs.default, kafkajs.partitioner, kafkajs.keyed
/// ('2.0.0', True, 'kafkajs', 'murmur2')
/// >>> kafkajs.known, kafkajs.version
/// ('run', 'kafkajs 2.2.4')
#[pyclass(frozen, get_all, eq, hash, module = "copartition")]
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct ClientInfo {
    /// The client's name.
    client: &'static str,
    /// The first version that behaves like this; `None` if all known earlier versions do too.
    since: Option<&'static str>,
    /// The first version that behaves differently; `None` if the current version is included.
    until: Option<&'static str>,
    /// The setting's short name, as in `client:setting`; `None` if the client has no other setting.
    setting: Option<&'static str>,
    /// The setting as it is written in the client's configuration, or named in its code.
    written: &'static str,
    /// Whether this is the client's default.
    default: bool,
    /// The partitioner's name.
    partitioner: &'static str,
    /// How a non-empty key is placed; see `Partitioner.keyed`.
    keyed: String,
    /// How an empty key is placed; see `Partitioner.empty_key`.
    empty_key: String,
    /// How a record without a key is placed; see `Partitioner.null_key`.
    null_key: String,
    /// What the client hashes; see `Partitioner.hashed_input`.
    hashed_input: &'static str,
    /// The setting that selects the hashed input; see `Partitioner.input_setting`.
    input_setting: Option<&'static str>,
    /// How common this configuration is today: `default`, `setting`, `retired` or `port`.
    usage: &'static str,
    /// How this was verified: `run` by running the unmodified client, `read` by reading its source.
    known: &'static str,
    /// The client versions that were run.
    version: Option<&'static str>,
    /// The source that was read: its project, version and file.
    source: Option<&'static str>,
    /// The reason why the client was not run.
    why_not_run: Option<&'static str>,
    /// The oldest version that was run or read; `None` if no versions are known.
    oldest_checked: Option<&'static str>,
    /// The newest version that was run or read; `None` if no versions are known.
    newest_checked: Option<&'static str>,
    /// Whose version numbers this row uses, if the client has two numbering schemes; else `None`.
    numbering: Option<&'static str>,
}

/// The attributes that `repr()` shows, in order.
const REPR_FIELDS: [&str; 20] = [
    "client",
    "since",
    "until",
    "setting",
    "written",
    "default",
    "partitioner",
    "keyed",
    "empty_key",
    "null_key",
    "hashed_input",
    "input_setting",
    "usage",
    "known",
    "version",
    "source",
    "why_not_run",
    "oldest_checked",
    "newest_checked",
    "numbering",
];

#[pymethods]
impl ClientInfo {
    fn __repr__(slf: &Bound<'_, Self>) -> PyResult<String> {
        repr_with_fields("ClientInfo", slf, &REPR_FIELDS)
    }

    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> PyResult<ReduceValue<'py>> {
        pickle::reduce_table_row(slf, "clients", &["client", "setting", "since"])
    }
}

/// Returns a `ClientInfo` for each setting of each client, in current and earlier versions.
///
/// >>> [row.setting for row in copartition.clients() if row.client == 'kafka-python']
/// [None, 'sticky', 'hashed']
#[pyfunction]
pub(crate) fn clients() -> Vec<ClientInfo> {
    CLIENTS.iter().filter_map(to_client_info).collect()
}

/// Converts a row of the client table. Returns `None` if the row's partitioner does not exist.
fn to_client_info(client: &'static Client) -> Option<ClientInfo> {
    let partitioner = client.partitioner()?;
    Some(ClientInfo {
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
    })
}
