//! `copartition.settings` and its result class `Settings`: how to configure a Kafka client so that
//! it sends keys to the same partitions as another client.

use copartition::{Error, ErrorId, MatchingSetting, Partitioner, drop_in, hook};
use pyo3::prelude::*;

use crate::convert::error::to_py_err;
use crate::convert::pickle::{self, ReduceValue};
use crate::convert::repr::repr_with_fields;
use crate::convert::text::extract_name;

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
    /// The name of the client to configure.
    #[pyo3(get)]
    client: &'static str,
    /// The client version that was requested; `None` for the current version.
    #[pyo3(get)]
    version: Option<String>,
    /// The name of the partitioner to match.
    #[pyo3(get)]
    like: &'static str,
    /// Whether this version has a setting that matches `like` for every non-empty key.
    #[pyo3(get)]
    possible: bool,
    /// The setting or the code, as the client expects it; `None` if no version has one. If it is
    /// set but `possible` is false, the client must be upgraded first.
    #[pyo3(get)]
    written: Option<&'static str>,
    /// The first client version in which this setting matches; `None` if all known versions do.
    #[pyo3(get)]
    since: Option<&'static str>,
    /// The partitioner that the setting gives the client; `None` if there is no such setting.
    #[pyo3(get)]
    partitioner: Option<&'static str>,
    /// The client's extension point for a custom partitioner, in the client's own terms; `None` if
    /// it has none.
    #[pyo3(get)]
    hook: Option<&'static str>,
    /// The line that installs copartition's partitioner in the client; `None` if copartition has
    /// none for this client, or if the partitioner can send one key to several partitions.
    #[pyo3(get)]
    drop_in: Option<String>,
    /// How an empty key is placed with the setting, and how `like` places it; `None` if they agree,
    /// or if there is no such setting.
    #[pyo3(get)]
    empty_key_differs: Option<(String, String)>,
    /// How a record without a key is placed with the setting, and how `like` places it; `None` if
    /// they agree, or if there is no such setting.
    #[pyo3(get)]
    null_key_differs: Option<(String, String)>,
    /// A warning that the result may be wrong for `client`, because its version was not checked or
    /// its name does not say which back end the tool uses; otherwise `None`.
    #[pyo3(get)]
    version_note: Option<String>,
    /// A warning like `version_note`, about a version in the name that was passed as `like`.
    #[pyo3(get)]
    like_version_note: Option<String>,
    /// What else must be true for the client to match, as the words after "only if"; `None` if the
    /// setting is enough. Without a setting, it is the condition of `drop_in` or `hook`.
    #[pyo3(get)]
    condition: Option<&'static str>,
    /// What must be true for the other client to use the partitioner `like`, as the words after
    /// "only if"; `None` if nothing else is needed.
    #[pyo3(get)]
    like_condition: Option<&'static str>,
    /// The arguments `client` and `like` as the caller spelled them, if the result depends on that
    /// spelling. Pickling needs them to reproduce the result.
    original_arguments: Option<(String, String)>,
}

/// The attributes that `repr()` shows, in order.
const REPR_FIELDS: [&str; 15] = [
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
    "like_condition",
];

#[pymethods]
impl Settings {
    fn __repr__(slf: &Bound<'_, Self>) -> PyResult<String> {
        repr_with_fields("Settings", slf, &REPR_FIELDS)
    }

    /// Pickles the result as the arguments of `copartition.settings` that produce it.
    fn __reduce__<'py>(&self, py: Python<'py>) -> PyResult<ReduceValue<'py>> {
        let arguments = match &self.original_arguments {
            Some(arguments) => arguments.clone(),
            None => (format_client(self.client, self.version.as_deref()), self.like.into()),
        };
        pickle::reduce(py, "settings", arguments)
    }
}

/// Returns a client's name with its version, if there is one, such as `kafkajs@1`.
fn format_client(client: &str, version: Option<&str>) -> String {
    version.map_or_else(|| client.into(), |version| format!("{client}@{version}"))
}

/// Finds the setting that makes a client match a partitioner.
///
/// `client` is a client's name from `clients()` other than `port`, optionally with a version
/// (`kafkajs@1`). `like` is any name of a partitioner.
///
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
/// 'an implementation of org.apache.kafka.clients.producer.Partitioner, named in partitioner.class'
/// >>> copartition.settings('kafka-python', like='sarama').drop_in
/// 'partitioner=copartition.kafka_python.partitioner("sarama:hash")'
#[pyfunction(name = "settings")]
fn find_settings(client: &Bound<'_, PyAny>, like: &Bound<'_, PyAny>) -> PyResult<Settings> {
    create(client, like, |client, like| MatchingSetting::find(client, like))
}

/// Adds the public function `copartition.settings` to the native module, as `find_settings`.
pub(crate) fn add_public_function(module: &Bound<'_, PyModule>) -> PyResult<()> {
    let function = wrap_pyfunction!(find_settings, module)?;
    function.setattr("__module__", "copartition")?;
    module.add("find_settings", function)
}

/// Rebuilds a pickled `Settings`, even if `copartition.settings` now refuses one of its names.
///
/// The pickles of 0.3.0 and earlier call this function by its name.
#[pyfunction]
pub(crate) fn settings(client: &Bound<'_, PyAny>, like: &Bound<'_, PyAny>) -> PyResult<Settings> {
    create(client, like, |client, like| MatchingSetting::find_stored(client, like))
}

fn create(
    client: &Bound<'_, PyAny>,
    like: &Bound<'_, PyAny>,
    find: for<'a> fn(&'a str, &str) -> Result<MatchingSetting<'a>, Error>,
) -> PyResult<Settings> {
    let client_name = extract_name(client, ErrorId::UnknownClient)?;
    let like_name = extract_name(like, ErrorId::UnknownPartitioner)?;
    let found = find(client_name, like_name).map_err(|error| to_py_err(client.py(), &error))?;

    let canonical_client = format_client(found.client, found.version);
    let canonical = MatchingSetting::find(&canonical_client, found.like.name());
    let has_same_advice = canonical.is_ok_and(|canonical| {
        canonical.like_condition == found.like_condition
            && canonical.condition() == found.condition()
            && canonical.row.map(|row| row.written) == found.row.map(|row| row.written)
    });
    let depends_on_spelling = !has_same_advice
        || found.version_note.is_some()
        || found.like_version_note.is_some()
        || found.framework_condition.is_some();
    let original_arguments =
        if depends_on_spelling { Some((client_name.into(), like_name.into())) } else { None };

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
        like_condition: found.like_condition,
        original_arguments,
    })
}
