//! The setting that makes one client match another.

use copartition::{ErrorId, MatchingSetting, Partitioner, drop_in, hook};
use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;
use pyo3::types::PyString;

use crate::convert::error::{raise_not_text, to_py_err};
use crate::convert::pickle::ReduceValue;

/// Describes the setting that makes one client match another, and the remaining differences.
///
/// >>> settings = copartition.settings('franz-go', like='sarama')
/// >>> settings.written
/// 'kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(fnv1a)))'
/// >>> settings.empty_key_differs
/// >>> settings.null_key_differs
/// ('sticky', 'random')
#[pyclass(frozen, eq, hash, module = "copartition")]
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Settings {
    /// The client to be set.
    #[pyo3(get)]
    client: &'static str,
    /// The client version in the question; `None` for the current one.
    #[pyo3(get)]
    version: Option<String>,
    /// The name of the partitioner to match.
    #[pyo3(get)]
    like: &'static str,
    /// Whether this version has a setting that does this for every key of one byte or more.
    #[pyo3(get)]
    possible: bool,
    /// The setting or the code, as the client expects it; `None` if no version has one. If `possible`
    /// is false, the client must be updated first.
    #[pyo3(get)]
    written: Option<&'static str>,
    /// The first version of the client with which this setting matches; `None` if all known ones do.
    #[pyo3(get)]
    since: Option<&'static str>,
    /// The partitioner that the setting gives the client; `None` if there is no such setting.
    #[pyo3(get)]
    partitioner: Option<&'static str>,
    /// Where the client accepts code that does this, in the client's own words; `None` if it
    /// accepts none.
    #[pyo3(get)]
    hook: Option<&'static str>,
    /// The line that installs copartition's partitioner in the client; `None` if copartition has
    /// none for this client, and if the partitioner does not decide where a key goes.
    #[pyo3(get)]
    drop_in: Option<String>,
    /// What happens to an empty key with the setting, and in the other client; `None` if that is
    /// the same, or if there is no such setting.
    #[pyo3(get)]
    empty_key_differs: Option<(String, String)>,
    /// The same for a record without a key.
    #[pyo3(get)]
    null_key_differs: Option<(String, String)>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is `None` if there is no such doubt.
    #[pyo3(get)]
    version_note: Option<String>,
    /// The same for a version in the name of the other partitioner.
    #[pyo3(get)]
    like_version_note: Option<String>,
    /// What else must be true for the client to match, as the words after "only if"; `None` if the
    /// setting is enough. Without a setting, it is the condition of `drop_in`.
    #[pyo3(get)]
    condition: Option<&'static str>,
    /// The names as they were given, where a note or the condition depends on how they are written.
    asked: Option<(String, String)>,
}

const FIELDS: [&str; 14] = [
    "client",
    "version",
    "like",
    "possible",
    "written",
    "since",
    "partitioner",
    "hook",
    "drop_in",
    "empty_key_differs",
    "null_key_differs",
    "version_note",
    "like_version_note",
    "condition",
];

#[pymethods]
impl Settings {
    fn __repr__(slf: &Bound<'_, Self>) -> PyResult<String> {
        shown("Settings", slf, &FIELDS)
    }

    fn __reduce__<'py>(&self, py: Python<'py>) -> PyResult<ReduceValue<'py>> {
        let version = self.version.as_ref().map(|version| format!("@{version}"));
        let client = format!("{}{}", self.client, version.unwrap_or_default());
        let arguments = self.asked.clone().unwrap_or((client, self.like.into()));
        Ok((py.import("copartition")?.getattr("settings")?, arguments.into_bound_py_any(py)?))
    }
}

/// Finds the setting that makes a client match a partitioner.
///
/// `client` is a client's name, as `clients()` lists them, perhaps with a version (`kafkajs@1`), and
/// `like` any name of a partitioner.
/// Raises `Error` with the code `unknown_client` or `unknown_partitioner`, and `TypeError` for a
/// name that is not a `str`.
///
/// >>> copartition.settings('librdkafka', like='java').written
/// 'partitioner=murmur2_random'
/// >>> old = copartition.settings('sarama@1.40.0', like='java')
/// >>> old.possible, old.since
/// (False, '1.50.0')
/// >>> java = copartition.settings('java', like='librdkafka')
/// >>> java.possible, java.written
/// (False, None)
/// >>> java.hook
/// 'a class that implements org.apache.kafka.clients.producer.Partitioner, in partitioner.class'
/// >>> copartition.settings('kafka-python', like='sarama').drop_in
/// 'partitioner=copartition.kafka_python.partitioner("sarama:hash")'
#[pyfunction]
pub(crate) fn settings(client: &Bound<'_, PyAny>, like: &Bound<'_, PyAny>) -> PyResult<Settings> {
    let client_name = text(client, ErrorId::UnknownClient)?;
    let like = text(like, ErrorId::UnknownPartitioner)?;
    let found = MatchingSetting::find(client_name, like);
    let found = found.map_err(|error| to_py_err(client.py(), &error))?;
    let any_note = found.version_note.or(found.like_version_note);
    let depends_on_names = any_note.is_some() || found.framework_condition.is_some();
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
        empty_key_differs: found.empty_key_differs(),
        null_key_differs: found.null_key_differs(),
        version_note: found.version_note.map(|note| note.to_string()),
        like_version_note: found.like_version_note.map(|note| note.to_string()),
        condition: found.condition(),
        asked: depends_on_names.then(|| (client_name.into(), like.into())),
    })
}

/// Reads a name; `id` is the error for an unknown one.
pub(crate) fn text<'a>(name: &'a Bound<'_, PyAny>, id: ErrorId) -> PyResult<&'a str> {
    match name.cast::<PyString>() {
        Ok(text) => text.to_str(),
        Err(_) => Err(raise_not_text(name, id)),
    }
}

/// The text of a record, with the name of each field.
pub(crate) fn shown(class: &str, record: &Bound<'_, PyAny>, fields: &[&str]) -> PyResult<String> {
    let shown: PyResult<Vec<String>> = fields
        .iter()
        .map(|field| Ok(format!("{field}={}", record.getattr(*field)?.repr()?)))
        .collect();
    Ok(format!("{class}({})", shown?.join(", ")))
}
