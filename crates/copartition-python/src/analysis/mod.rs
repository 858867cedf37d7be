//! The native side of the topic analysis functions, such as `copartition.identify` and `verify`.
//!
//! The public functions and their docstrings are in the Python module `copartition._analysis`. It
//! calls the functions in this file with two dicts: `columns` holds the records (see [`records`]),
//! and `asked` holds the options (see [`options`]). Each function runs an analysis of the crate
//! `copartition_analysis`, and returns an [`AnalysisOutput`], from which Python builds the result
//! object.
//!
//! [`place_records`] and [`input_note`] serve the topic copier, which is in `copier/`.

mod arrow_blocks;
mod cell;
mod options;
mod records;

use copartition::{ErrorId, Placement, Resolved};
use copartition_analysis::records::JsonEventSource;
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    self as analysis, Analysis, AnalysisResult, CheckConfigOptions, ChooseKeyOptions,
    CompareOptions, ExplainOptions, IdentifyOptions, InputContext, KeysForOptions, PlanOptions,
    SplitKeysOptions, SpreadOptions, VerifyOptions, defaults,
};
use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;
use pyo3::pybacked::PyBackedBytes;
use pyo3::types::{PyInt, PyTuple};

use self::options::{
    OptionDict, extract_assigner, extract_count, extract_key_set, extract_mismatch_limit,
    extract_partition_ids, extract_partitioner, extract_string, extract_timestamp,
};
use self::records::RecordColumns;
use crate::columns::objects::iterate_argument;
use crate::convert::argument::Argument;
use crate::convert::error::{input_error, to_py_err, type_error};
use crate::convert::key::extract_optional_key;
use crate::convert::text::extract_name;
use crate::convert::{integer, key_format, partition_count};

/// The result of an analysis. Python receives the tuple `(json, report)`.
pub(crate) struct AnalysisOutput {
    /// The result as a JSON document.
    json: String,
    report: RenderedReport,
}

/// A result's human-readable report in each format. Python receives a tuple of the fields.
struct RenderedReport {
    headline: String,
    text: String,
    html_fragment: String,
    html_page: String,
}

impl<'py> IntoPyObject<'py> for AnalysisOutput {
    type Target = PyTuple;
    type Output = Bound<'py, Self::Target>;
    type Error = PyErr;

    fn into_pyobject(self, py: Python<'py>) -> PyResult<Self::Output> {
        let RenderedReport { headline, text, html_fragment, html_page } = self.report;
        (self.json, (headline, text, html_fragment, html_page)).into_pyobject(py)
    }
}

/// How the plain-text report is formatted.
const TEXT_OPTIONS: TerminalOptions =
    TerminalOptions { width: 100, has_color: false, show_details: false };

/// What reports call the records that the user passed.
const TOPIC_INPUT_NAME: &str = "the topic";

/// The input name for an analysis that reads no records.
const NO_INPUT_NAME: &str = "";

/// Finds the partitioners that wrote a topic's records.
#[pyfunction]
pub(crate) fn identify(
    py: Python<'_>,
    columns: RecordColumns,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let count = asked.partition_count()?;
    let options = IdentifyOptions { key_memory: asked.key_memory()?, ..Default::default() };
    analyze_records(py, &columns, &[], options.start(count))
}

/// Returns the partition of each record key, or `None` if the key is unassigned or refused.
///
/// Unlike `partition`, this first extracts the part of the key that the partitioner hashes.
#[pyfunction]
pub(crate) fn place_records(
    keys: Vec<Option<PyBackedBytes>>,
    partitions: &Bound<'_, PyAny>,
    partitioner: &Bound<'_, PyAny>,
) -> PyResult<Vec<Option<u32>>> {
    let py = partitions.py();
    let count = partition_count::extract(partitions)?;
    let partitioner = extract_partitioner(partitioner, "partitioner")?.partitioner;

    keys.iter()
        .map(|key| match analysis::place_record(partitioner, key.as_deref(), count) {
            Ok(Placement::Partition(partition)) => Ok(Some(partition)),
            Ok(Placement::Unassigned | Placement::Refused) => Ok(None),
            Err(error) => Err(input_error(py, &error)),
        })
        .collect()
}

/// Explains how record keys are read for a partitioner that does not hash the key itself.
///
/// Returns `None` for a partitioner that does, or that has no hash rule.
#[pyfunction]
pub(crate) fn input_note(partitioner: &Bound<'_, PyAny>) -> PyResult<Option<String>> {
    let partitioner = extract_partitioner(partitioner, "partitioner")?.partitioner;
    Ok(analysis::hashed_input_note(partitioner))
}

/// Finds the keys that are on more than one partition.
#[pyfunction]
pub(crate) fn split_keys(
    py: Python<'_>,
    columns: RecordColumns,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let count = asked.partition_count()?;
    let options = SplitKeysOptions { key_memory: asked.key_memory()?, ..Default::default() };
    analyze_records(py, &columns, &[], options.start(count))
}

/// Checks that each record is on the partition where a partitioner puts its key.
#[pyfunction]
pub(crate) fn verify(
    py: Python<'_>,
    columns: RecordColumns,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let count = asked.partition_count()?;
    let options = VerifyOptions {
        partitioner: asked.get("partitioner", extract_partitioner)?,
        history: asked.get_nullable("history", extract_string)?,
        max_mismatch: asked.get_nullable("max_mismatch", extract_mismatch_limit)?,
        min_keys: asked.get_nullable("min_keys", extract_count)?,
        top: asked.get("top", extract_count)?,
        key_memory: asked.key_memory()?,
        since: asked.get_nullable("since", extract_timestamp)?,
        only_keys: asked.get_nullable("only", |keys, name| {
            extract_key_set(keys, name, columns.key_format(py)?)
        })?,
        ..Default::default()
    };
    analyze_records(py, &columns, &[options.partitioner], options.start(count))
}

/// Checks whether topics are co-partitioned. Each topic is `(name, columns, partitions)`.
#[pyfunction]
pub(crate) fn compare(
    py: Python<'_>,
    topics: Vec<(String, RecordColumns, Bound<'_, PyAny>)>,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let options = CompareOptions {
        top: asked.get("top", extract_count)?,
        key_memory: asked.key_memory()?,
        ..Default::default()
    };

    let mut loaded_topics = Vec::new();
    for (name, columns, partitions) in topics {
        let keys_name = format!("{name}.keys");
        let mut topic = options.new_topic(name, partition_count::extract(&partitions)?);
        columns.with_source(py, &keys_name, &[], |source| topic.read_source(source))?;
        loaded_topics.push(topic);
    }

    compute_output(py, TOPIC_INPUT_NAME, || options.run(&loaded_topics))
}

/// Computes which keys move when the partition count or the partitioner changes.
#[pyfunction]
#[pyo3(signature = (columns, asked))]
pub(crate) fn plan(
    py: Python<'_>,
    columns: Option<RecordColumns>,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let count = asked.partition_count()?;
    let options = PlanOptions {
        partitioner: asked.get_nullable("partitioner", extract_partitioner)?,
        to_partitions: asked.get_nullable("to", |value, _| partition_count::extract(value))?,
        to_partitioner: asked.get_nullable("to_partitioner", extract_partitioner)?,
        key_memory: asked.key_memory()?,
        ..Default::default()
    };
    match columns {
        Some(columns) => analyze_records(
            py,
            &columns,
            &[options.partitioner, options.to_partitioner],
            options.start(count),
        ),
        None => compute_output(py, NO_INPUT_NAME, || options.run_without_records(count)),
    }
}

/// Computes how evenly records are spread over the partitions.
#[pyfunction]
pub(crate) fn spread(
    py: Python<'_>,
    columns: RecordColumns,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let count = asked.partition_count()?;
    let options = SpreadOptions {
        partitioner: asked.get_nullable("partitioner", extract_partitioner)?,
        unassigned: asked.get("unassigned", extract_assigner)?,
        seed: asked.get("seed", |value, name| {
            integer::extract_in_range(value, name, 0..=i64::MAX as u64)
        })?,
        top: asked.get("top", extract_count)?,
        key_memory: asked.key_memory()?,
        ..Default::default()
    };
    analyze_records(py, &columns, &[options.partitioner], options.start(count))
}

/// Shows where each client sends a key.
#[pyfunction]
pub(crate) fn explain(
    key: &Bound<'_, PyAny>,
    partitions: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
    all: bool,
) -> PyResult<AnalysisOutput> {
    let count = partition_count::extract(partitions)?;
    let format = key_format::extract(key_format)?;
    let bytes = extract_optional_key(key, format, Argument::Key)?;
    let options =
        ExplainOptions { all, key_format: format.unwrap_or_default(), ..Default::default() };
    compute_output(key.py(), NO_INPUT_NAME, || Ok(options.run(bytes.as_deref(), count)))
}

/// Finds which fields of some events make a good key. The column `keys` holds the events as JSON.
#[pyfunction]
pub(crate) fn choose_key(
    py: Python<'_>,
    columns: RecordColumns,
    asked: OptionDict<'_>,
) -> PyResult<AnalysisOutput> {
    let options = ChooseKeyOptions {
        partitions: asked.get("partitions", |value, _| partition_count::extract(value))?,
        partitioner: asked.get("partitioner", extract_partitioner)?,
        keys: asked.get("keys", |value, _| value.extract())?.unwrap_or_default(),
        entity: asked.get_nullable("entity", extract_string)?,
        ..Default::default()
    };
    let weight_field = asked.get_nullable("weight", extract_string)?;

    let mut analysis = options.start().map_err(|error| input_error(py, &error))?;
    columns.with_source(py, "events", &[], |json_source| {
        analysis.read_source(&mut JsonEventSource::new(json_source, weight_field))
    })?;
    compute_output(py, "the events", || analysis.finish())
}

/// Generates keys that land on the requested partitions.
#[pyfunction]
pub(crate) fn keys_for(py: Python<'_>, asked: OptionDict<'_>) -> PyResult<AnalysisOutput> {
    let count = asked.partition_count()?;
    let options = KeysForOptions {
        partitioner: asked.get("partitioner", |value, name| {
            if value.is_instance_of::<PyInt>() {
                let actual = "int: for keys on partition 3 of 6, write keys_for(6, partition=3)";
                let error =
                    copartition::Error::not_text(ErrorId::UnknownPartitioner, "str", actual);
                return Err(type_error(py, &error));
            }
            extract_partitioner(value, name)
        })?,
        partitions: asked.get("partition", extract_partition_ids)?.unwrap_or_default(),
        keys_per_partition: asked.get("each", |value, name| {
            integer::extract_in_range(value, name, 1..=u32::MAX as usize)
        })?,
        prefix: asked.get("prefix", extract_string)?,
    };
    compute_output(py, NO_INPUT_NAME, || options.run(count))
}

/// Generates keys whose partitions reveal which partitioner a service uses.
#[pyfunction]
pub(crate) fn probe_keys(partitions: &Bound<'_, PyAny>) -> PyResult<AnalysisOutput> {
    let count = partition_count::extract(partitions)?;
    compute_output(partitions.py(), NO_INPUT_NAME, || Ok(analysis::make_probe_keys(count)))
}

/// Checks how a client's configuration partitions records. Each setting is `name=value`.
#[pyfunction]
pub(crate) fn check_config(
    client: &Bound<'_, PyAny>,
    settings: &Bound<'_, PyAny>,
    like: &Bound<'_, PyAny>,
) -> PyResult<AnalysisOutput> {
    let py = client.py();
    let client_name = extract_name(client, ErrorId::UnknownClient)?;
    let target_partitioner = Some(extract_name(like, ErrorId::UnknownPartitioner)?.into());
    let settings = iterate_argument("settings", settings)?
        .enumerate()
        .map(|(index, setting)| extract_string(&setting?, &format!("settings[{index}]")))
        .collect::<PyResult<_>>()?;

    let options = CheckConfigOptions { target_partitioner, settings };
    let result = options.run(client_name).map_err(|error| to_py_err(py, &error))?;
    compute_output(py, NO_INPUT_NAME, || Ok(result))
}

/// Feeds all records to an analysis, and returns its output. `started` is the result of starting
/// the analysis, which fails for invalid options. `partitioners` are those that the user has named.
fn analyze_records(
    py: Python<'_>,
    columns: &RecordColumns,
    partitioners: &[Option<Resolved>],
    started: Result<impl Analysis + Send, analysis::Error>,
) -> PyResult<AnalysisOutput> {
    let mut analysis = started.map_err(|error| input_error(py, &error))?;
    columns.with_source(py, "keys", partitioners, |source| analysis.read_source(source))?;
    compute_output(py, TOPIC_INPUT_NAME, || analysis.finish())
}

/// Runs `compute` and renders its result, both with the GIL released. `input_name` is what the
/// report calls the records.
fn compute_output<R: AnalysisResult>(
    py: Python<'_>,
    input_name: &str,
    compute: impl FnOnce() -> Result<R, analysis::Error> + Send,
) -> PyResult<AnalysisOutput> {
    py.detach(|| {
        let mut result = compute().map_err(|error| Python::attach(|py| input_error(py, &error)))?;
        result
            .set_context(&InputContext { has_keyword_arguments: true, ..InputContext::default() });
        let report = render_report(&result, input_name);
        let json = serde_json::to_string(&result)
            .map_err(|error| PyValueError::new_err(error.to_string()))?;
        Ok(AnalysisOutput { json, report })
    })
}

/// Renders a result's report. The text shows only the top rows of each list, and the HTML all rows.
fn render_report(result: &impl AnalysisResult, input_name: &str) -> RenderedReport {
    // The next steps are CLI commands, which cannot read records from a program's memory.
    let short_report = result.to_report(input_name, defaults::TOP).without_next_steps();
    let full_report = result.to_report(input_name, usize::MAX).without_next_steps();
    RenderedReport {
        headline: analysis::escape_invisible(full_report.headline()).into_owned(),
        text: short_report.unabridged().to_text(TEXT_OPTIONS),
        html_fragment: full_report.to_html_fragment(),
        html_page: full_report.to_html_page(),
    }
}
