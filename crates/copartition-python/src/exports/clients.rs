//! Which partitioner each client uses, with which setting, since when, and how that is known.

use copartition::{CLIENTS, Client};
use pyo3::prelude::*;

use crate::convert::pickle::{self, ReduceValue};
use crate::exports::settings::shown;

/// Describes one setting of a client over a range of its versions.
///
/// >>> kafkajs = next(it for it in copartition.clients() if it.client == 'kafkajs')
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
    /// The first version that no longer does; `None` if the current one still does.
    until: Option<&'static str>,
    /// The setting's short name, after the `:`; `None` when the client has no other.
    setting: Option<&'static str>,
    /// What a user of the client writes, or sees named in its code.
    written: &'static str,
    /// Whether the client does this when nothing is set.
    default: bool,
    /// The partitioner's name.
    partitioner: &'static str,
    /// What happens to a key, as `Partitioner.keyed`.
    keyed: String,
    /// What happens to an empty key, as `Partitioner.empty_key`.
    empty_key: String,
    /// What happens without a key, as `Partitioner.null_key`.
    null_key: String,
    /// What the client hashes, as `Partitioner.hashed_input`.
    hashed_input: &'static str,
    /// The setting that chooses this, as `Partitioner.input_setting`.
    input_setting: Option<&'static str>,
    /// How common it is today: `default`, `setting`, `retired` or `port`.
    usage: &'static str,
    /// `run` if the unmodified client was run, `read` if its source was read.
    known: &'static str,
    /// The versions that were run.
    version: Option<&'static str>,
    /// What was read.
    source: Option<&'static str>,
    /// Why the client is not run.
    why_not_run: Option<&'static str>,
    /// The oldest version that was run or read; `None` if no versions are known.
    oldest_checked: Option<&'static str>,
    /// The newest version that was run or read; `None` if no versions are known.
    newest_checked: Option<&'static str>,
    /// Whose version numbers these are, for a client that people know by two numberings; else `None`.
    numbering: Option<&'static str>,
}

const FIELDS: [&str; 20] = [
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
        shown("ClientInfo", slf, &FIELDS)
    }

    fn __reduce__<'py>(slf: &Bound<'py, Self>) -> PyResult<ReduceValue<'py>> {
        pickle::reduce_table_row(slf, "clients", &["client", "setting", "since"])
    }
}

/// Lists every client with its settings, as `ClientInfo`: current and earlier ones.
///
/// >>> [it.setting for it in copartition.clients() if it.client == 'kafka-python']
/// [None, 'sticky', 'hashed']
#[pyfunction]
pub(crate) fn clients() -> Vec<ClientInfo> {
    CLIENTS.iter().filter_map(info).collect()
}

fn info(client: &'static Client) -> Option<ClientInfo> {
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
