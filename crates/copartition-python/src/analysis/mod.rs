//! The functions of the analysis: each reads its columns and returns the document's JSON.
//!
//! `copartition._analysis` has the public functions, with their docstrings.

mod arrow_blocks;
pub(crate) mod login;
mod records;

use std::collections::HashSet;

use copartition::key::KeyFormat;
use copartition::{ErrorId, PartitionCount, Placement, Resolved};
use copartition_analysis::records::JsonEventSource;
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{
    self as analysis, Analysis, AnalysisResult, CheckConfigOptions, ChooseKeyOptions,
    CompareOptions, ExplainOptions, IdentifyOptions, KeysForOptions, MismatchLimit, PlanOptions,
    SimulatedAssigner, SplitKeysOptions, SpreadOptions, VerifyOptions, defaults,
};
use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;
use pyo3::pybacked::PyBackedBytes;
use pyo3::types::{PyDict, PyString};

use self::records::RecordColumns;
use crate::columns::objects::iterate_argument;
use crate::convert::error::{input_error, to_py_err};
use crate::convert::hint::Argument;
use crate::convert::integer::{self, Integer};
use crate::convert::text::extract_str;
use crate::convert::{key, partition_count};
use crate::exports::settings::text;

/// A document's JSON; its report as a sentence, text, a part of a page, and a page; and whether the
/// command would exit with 0.
type AnalysisOutput = (String, (String, String, String, String), bool);

/// The text of a report has this many columns.
const SCREEN: TerminalOptions =
    TerminalOptions { width: 100, has_color: false, show_details: false };

/// The name of the given records in reports.
const NAME: &str = "the topic";

/// Which partitioners wrote a topic.
#[pyfunction]
pub(crate) fn identify(
    columns: RecordColumns,
    partitions: &Bound<'_, PyAny>,
) -> PyResult<AnalysisOutput> {
    let n = partition_count::extract(partitions)?;
    analyze(partitions.py(), &columns, IdentifyOptions::default().start(n))
}

/// The partition of each record, by what the partitioner hashes of its key.
#[pyfunction]
pub(crate) fn place_records(
    keys: Vec<Option<PyBackedBytes>>,
    partitions: &Bound<'_, PyAny>,
    partitioner: &Bound<'_, PyAny>,
) -> PyResult<Vec<Option<u32>>> {
    let (n, by) = (partition_count::extract(partitions)?, resolved(partitioner, "")?.partitioner);
    let place = |key: &Option<PyBackedBytes>| match analysis::place_record(by, key.as_deref(), n) {
        Ok(Placement::Partition(partition)) => Ok(Some(partition)),
        Ok(Placement::Unassigned | Placement::Refused) => Ok(None),
        Err(why) => Err(input_error(partitions.py(), &why)),
    };
    keys.iter().map(place).collect()
}

/// How keys are read for a partitioner that does not hash the key itself.
#[pyfunction]
pub(crate) fn input_note(partitioner: &Bound<'_, PyAny>) -> PyResult<Option<String>> {
    Ok(analysis::hashed_input_note(resolved(partitioner, "")?.partitioner))
}

/// The keys that are on more than one partition.
#[pyfunction]
pub(crate) fn split_keys(
    columns: RecordColumns,
    partitions: &Bound<'_, PyAny>,
) -> PyResult<AnalysisOutput> {
    let n = partition_count::extract(partitions)?;
    analyze(partitions.py(), &columns, SplitKeysOptions::default().start(n))
}

/// Whether records are where a partitioner puts them.
#[pyfunction]
pub(crate) fn verify(
    py: Python<'_>,
    columns: RecordColumns,
    asked: Arguments<'_>,
) -> PyResult<AnalysisOutput> {
    let n = asked.partitions()?;
    let options = VerifyOptions {
        partitioner: asked.get("partitioner", resolved)?,
        history: asked.nullable("history", string)?,
        max_mismatch: asked.get("max_mismatch", allowed)?,
        min_keys: asked.nullable("min_keys", count)?,
        top: asked.get("top", count)?,
        since: asked.nullable("since", time)?,
        only_keys: asked.nullable("only", |keys, _| only_keys(keys, columns.key_format(py)?))?,
        ..Default::default()
    };
    analyze(py, &columns, options.start(n))
}

/// Whether topics are co-partitioned; each is its name, its columns and its count.
#[pyfunction]
pub(crate) fn compare(
    py: Python<'_>,
    topics: Vec<(String, RecordColumns, Bound<'_, PyAny>)>,
    top: &Bound<'_, PyAny>,
) -> PyResult<AnalysisOutput> {
    let options = CompareOptions { top: Some(count(top, "top")?), ..Default::default() };
    let mut read = Vec::new();
    for (name, columns, partitions) in topics {
        let keys = format!("{name}.keys");
        let mut topic = options.new_topic(name, partition_count::extract(&partitions)?);
        columns.read(py, &keys, |source| topic.read_source(source))?;
        read.push(topic);
    }
    report(py, NAME, || options.run(&read))
}

/// What moves when the count or the partitioner changes.
#[pyfunction]
#[pyo3(signature = (columns, asked))]
pub(crate) fn plan(
    py: Python<'_>,
    columns: Option<RecordColumns>,
    asked: Arguments<'_>,
) -> PyResult<AnalysisOutput> {
    let n = asked.partitions()?;
    let options = PlanOptions {
        partitioner: asked.nullable("partitioner", resolved)?,
        to_partitions: asked.nullable("to", |to, _| partition_count::extract(to))?,
        to_partitioner: asked.nullable("to_partitioner", resolved)?,
        ..Default::default()
    };
    match columns {
        Some(columns) => analyze(py, &columns, options.start(n)),
        None => report(py, "", || options.run_without_records(n)),
    }
}

/// How records spread over partitions.
#[pyfunction]
pub(crate) fn spread(
    py: Python<'_>,
    columns: RecordColumns,
    asked: Arguments<'_>,
) -> PyResult<AnalysisOutput> {
    let n = asked.partitions()?;
    let options = SpreadOptions {
        partitioner: asked.get("partitioner", resolved)?,
        unassigned: asked.get("unassigned", assigner)?,
        seed: asked
            .get("seed", |seed, name| integer::extract_in_range(seed, name, 0..=i64::MAX as u64))?,
        top: asked.get("top", count)?,
        ..Default::default()
    };
    analyze(py, &columns, options.start(n))
}

/// What every client does with a key.
#[pyfunction]
pub(crate) fn explain(
    key: &Bound<'_, PyAny>,
    partitions: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
    all: bool,
) -> PyResult<AnalysisOutput> {
    let n = partition_count::extract(partitions)?;
    let bytes = key::read_formatted(key, key_format)?;
    let options = ExplainOptions { all, ..Default::default() };
    report(key.py(), "", || Ok(options.run(bytes.as_deref(), n)))
}

/// Which field, or which fields together, make a good key; the columns' keys are events in JSON.
#[pyfunction]
pub(crate) fn choose_key(
    py: Python<'_>,
    columns: RecordColumns,
    asked: Arguments<'_>,
) -> PyResult<AnalysisOutput> {
    let options = ChooseKeyOptions {
        partitions: asked.get("partitions", |n, _| partition_count::extract(n))?,
        keys: asked.get("keys", |keys, _| keys.extract())?.unwrap_or_default(),
        entity: asked.nullable("entity", string)?,
        ..Default::default()
    };
    let weight = asked.nullable("weight", string)?;
    let mut analysis = options.start().map_err(|why| input_error(py, &why))?;
    columns.read(py, "events", |texts| {
        analysis.read_source(&mut JsonEventSource::new(texts, weight))
    })?;
    report(py, "the events", || analysis.finish())
}

/// Keys for the wanted partitions.
#[pyfunction]
pub(crate) fn keys_for(py: Python<'_>, asked: Arguments<'_>) -> PyResult<AnalysisOutput> {
    let n = asked.partitions()?;
    let options = KeysForOptions {
        partitioner: asked.get("partitioner", resolved)?,
        partitions: asked.get("partition", partition_list)?.unwrap_or_default(),
        keys_per_partition: asked
            .get("each", |it, name| integer::extract_in_range(it, name, 1..=u32::MAX as usize))?,
        prefix: asked.get("prefix", string)?,
    };
    report(py, "", || options.run(n))
}

/// Keys that show which partitioner a service uses.
#[pyfunction]
pub(crate) fn probe_keys(partitions: &Bound<'_, PyAny>) -> PyResult<AnalysisOutput> {
    let n = partition_count::extract(partitions)?;
    report(partitions.py(), "", || Ok(analysis::make_probe_keys(n)))
}

/// What a client's configuration does; each setting is `name=value`.
#[pyfunction]
pub(crate) fn check_config(
    client: &Bound<'_, PyAny>,
    settings: &Bound<'_, PyAny>,
    like: &Bound<'_, PyAny>,
) -> PyResult<AnalysisOutput> {
    let py = client.py();
    let name = text(client, ErrorId::UnknownClient)?;
    let setting = |(index, setting): (usize, PyResult<Bound<'_, PyAny>>)| {
        string(&setting?, &format!("settings[{index}]"))
    };
    let options = CheckConfigOptions {
        target_partitioner: Some(text(like, ErrorId::UnknownPartitioner)?.into()),
        settings: iterate_argument("settings", settings)?
            .enumerate()
            .map(setting)
            .collect::<PyResult<_>>()?,
    };
    let checked = options.run(name).map_err(|error| to_py_err(py, &error))?;
    report(py, "", || Ok(checked))
}

/// The arguments of a question, by their names.
#[derive(FromPyObject)]
pub(crate) struct Arguments<'py>(Bound<'py, PyDict>);

impl<'py> Arguments<'py> {
    fn partitions(&self) -> PyResult<PartitionCount> {
        partition_count::extract(&self.0.as_any().get_item("partitions")?)
    }

    /// Converts an argument if it is there; `convert` gets the value and its name.
    fn get<T>(
        &self,
        name: &str,
        convert: impl FnOnce(&Bound<'py, PyAny>, &str) -> PyResult<T>,
    ) -> PyResult<Option<T>> {
        self.0.get_item(name)?.map(|value| convert(&value, name)).transpose()
    }

    /// Converts an argument for which `None` means that it is not given.
    fn nullable<T>(
        &self,
        name: &str,
        convert: impl FnOnce(&Bound<'py, PyAny>, &str) -> PyResult<T>,
    ) -> PyResult<Option<T>> {
        let value = self.0.get_item(name)?.filter(|value| !value.is_none());
        value.map(|value| convert(&value, name)).transpose()
    }
}

/// Gives the columns to a question about a topic, and returns its answer.
fn analyze(
    py: Python<'_>,
    columns: &RecordColumns,
    started: Result<impl Analysis + Send, analysis::Error>,
) -> PyResult<AnalysisOutput> {
    let mut analysis = started.map_err(|why| input_error(py, &why))?;
    columns.read(py, "keys", |source| analysis.read_source(source))?;
    report(py, NAME, || analysis.finish())
}

/// Computes without Python's lock, and returns the answer as JSON, and its report; `name` is that of
/// the records.
fn report<A: AnalysisResult>(
    py: Python<'_>,
    name: &str,
    ask: impl FnOnce() -> Result<A, analysis::Error> + Send,
) -> PyResult<AnalysisOutput> {
    let reported: Result<_, analysis::Error> = py.detach(|| {
        let answer = ask()?;
        let [short, long] = [defaults::TOP, usize::MAX]
            .map(|most| answer.to_report(name, most).without_next_steps());
        let report = (
            long.headline().to_string(),
            short.to_text(SCREEN),
            long.to_html_fragment(),
            long.to_html_page(),
        );
        Ok((serde_json::to_string(&answer), report, answer.status() == analysis::Status::Passed))
    });
    let (json, report, passed) = reported.map_err(|why| input_error(py, &why))?;
    Ok((json.map_err(|why| PyValueError::new_err(why.to_string()))?, report, passed))
}

fn resolved(name: &Bound<'_, PyAny>, _what: &str) -> PyResult<Resolved> {
    let text = text(name, ErrorId::UnknownPartitioner)?;
    copartition::resolve(text).map_err(|error| to_py_err(name.py(), &error))
}

fn string(text: &Bound<'_, PyAny>, what: &str) -> PyResult<String> {
    extract_str(text, what).map(Into::into)
}

fn partition_list(partitions: &Bound<'_, PyAny>, what: &str) -> PyResult<Vec<u32>> {
    integer::extract_all_in_range(partitions, what, 0..=i32::MAX as u32)
}

fn count(number: &Bound<'_, PyAny>, what: &str) -> PyResult<usize> {
    let number: u32 = integer::extract_in_range(number, what, 0..=u32::MAX)?;
    Ok(number as usize)
}

/// Milliseconds since 1970, text, or Python's own `datetime`.
fn time(time: &Bound<'_, PyAny>, what: &str) -> PyResult<i64> {
    let refused = |why: String| input_error(time.py(), &analysis::Error::new(why));
    if let Ok(text) = time.cast::<PyString>() {
        return analysis::parse_timestamp_or_age(text.to_str()?)
            .map_err(|why| input_error(time.py(), &why));
    }
    let Some(seconds) = time.getattr_opt("timestamp")? else {
        return integer::extract_in_range(time, what, i64::MIN..=i64::MAX);
    };
    if time.getattr("tzinfo")?.is_none() {
        let got = time.str()?;
        return Err(refused(format!("{what} must have a time zone, such as UTC, got {got}")));
    }
    let seconds: f64 = seconds.call0()?.extract()?;
    Ok((seconds * 1000.0).floor() as i64)
}

fn allowed(allowed: &Bound<'_, PyAny>, what: &str) -> PyResult<MismatchLimit> {
    let given = match (Integer::from_py(allowed)?, allowed.cast::<PyString>()) {
        (_, Ok(text)) => text.to_str()?.to_string(),
        (Integer::I64(number), _) => number.to_string(),
        (Integer::TooLarge(got) | Integer::WrongType(got), _) => got,
    };
    MismatchLimit::parse_option(what, &given).map_err(|why| input_error(allowed.py(), &why))
}

fn assigner(text: &Bound<'_, PyAny>, what: &str) -> PyResult<SimulatedAssigner> {
    let assigner = SimulatedAssigner::parse_option(what, extract_str(text, what)?);
    assigner.map_err(|why| input_error(text.py(), &why))
}

fn only_keys(keys: &Bound<'_, PyAny>, format: Option<KeyFormat>) -> PyResult<HashSet<Vec<u8>>> {
    let read = |(index, key): (usize, PyResult<Bound<'_, PyAny>>)| {
        let (key, argument) = (key?, Argument::Row { column: "only", index: index as u64 });
        match format {
            Some(_) if !key.is_none() => {
                Ok(key::read_with(&key, format, argument)?.unwrap_or_default().into_owned())
            }
            _ => Ok(key::read_part(&key, argument)?.into_owned()),
        }
    };
    iterate_argument("only", keys)?.enumerate().map(read).collect()
}
