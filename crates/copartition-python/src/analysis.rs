//! The functions of the analysis: each reads its columns and returns the document's JSON.
//!
//! `copartition._analysis` has the public functions, with their docstrings.

use std::collections::HashSet;

use copartition::key::KeyFormat;
use copartition::{ErrorId, PartitionCount, Resolved};
use copartition_analysis::records::JsonEvents;
use copartition_analysis::report::Screen;
use copartition_analysis::{
    self as analysis, Allowed, Answer, Asked, ChooseKey, Era, Identified, Moves, Observed, Shown,
    Side, SimulatedAssigner, SpreadCounter, Topic, Verify,
};
use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;
use pyo3::types::PyString;

use crate::columns::Columns;
use crate::error::{raise, raise_input};
use crate::objects::iterator;
use crate::settings::text;
use crate::whole_number::{self, WholeNumber};
use crate::{key, partition_count};

/// A document's JSON, and its report: a sentence, text, a part of a page, and a page.
type Reported = (String, (String, String, String, String));

/// The text of a report has this many columns.
const SCREEN: Screen = Screen { width: 100, has_color: false, with_details: false };

/// Reports list this many keys.
const LISTED: usize = 10;

/// The name of the given records in reports.
const NAME: &str = "the topic";

/// Which partitioners wrote a topic.
#[pyfunction]
pub(crate) fn identify(columns: Columns, partitions: &Bound<'_, PyAny>) -> PyResult<Reported> {
    let py = partitions.py();
    let observed = observed(py, &columns, "keys", partitions, analysis::to_identify)?;
    told(py, NAME, || Identified::new(&observed))
}

/// The keys that are on more than one partition.
#[pyfunction]
pub(crate) fn split_keys(columns: Columns, partitions: &Bound<'_, PyAny>) -> PyResult<Reported> {
    let py = partitions.py();
    let start = |n| analysis::to_split(n, analysis::limits::KEY_MEMORY);
    let observed = observed(py, &columns, "keys", partitions, start)?;
    told(py, NAME, || analysis::split_keys(&observed, &Shown::default()))
}

/// The arguments of `verify`.
#[derive(FromPyObject)]
#[pyo3(from_item_all)]
pub(crate) struct VerifyAsked<'py> {
    partitions: Bound<'py, PyAny>,
    partitioner: Bound<'py, PyAny>,
    since: Option<Bound<'py, PyAny>>,
    history: Option<Bound<'py, PyAny>>,
    only: Option<Bound<'py, PyAny>>,
    max_mismatch: Bound<'py, PyAny>,
    min_keys: Option<Bound<'py, PyAny>>,
    top: Bound<'py, PyAny>,
}

/// Whether records are where a partitioner puts them.
#[pyfunction]
pub(crate) fn verify(
    py: Python<'_>,
    columns: Columns,
    asked: VerifyAsked<'_>,
) -> PyResult<Reported> {
    let now = partition_count::read(&asked.partitions)?;
    let resolved = resolved(&asked.partitioner)?;
    let history = asked.history.as_ref().map(|history| key::read_text(history, "history"));
    let history = Era::history_until(history.transpose()?, now);
    let history = history.map_err(|why| raise_input(py, &why))?;
    let allowed = allowed(&asked.max_mismatch)?;
    let min_keys = asked.min_keys.as_ref().map(|least| count(least, "min_keys")).transpose()?;
    let top = count(&asked.top, "top")?;
    let mut verify = Verify::new(resolved, history, top, &Shown::default());
    if let Some(since) = &asked.since {
        verify = verify.since(time(since, "since")?);
    }
    if let Some(only) = &asked.only {
        verify = verify.only(only_keys(only, columns.key_format(py)?)?);
    }
    columns.read(py, "keys", |source| verify.add(source))?;
    told(py, NAME, || verify.answer(allowed, min_keys))
}

/// Whether topics are co-partitioned; each is its name, its columns and its count.
#[pyfunction]
pub(crate) fn compare(
    py: Python<'_>,
    topics: Vec<(String, Columns, Bound<'_, PyAny>)>,
    top: &Bound<'_, PyAny>,
) -> PyResult<Reported> {
    let top = count(top, "top")?;
    let topics: PyResult<Vec<Topic>> = topics
        .into_iter()
        .map(|(name, columns, partitions)| {
            let keys = format!("{name}.keys");
            let observed = observed(py, &columns, &keys, &partitions, all_keys)?;
            Ok(Topic { input: name.clone(), name, arguments: String::new(), observed })
        })
        .collect();
    let topics = topics?;
    told(py, NAME, || analysis::compare(&topics, &Shown::default(), top))
}

/// The arguments of `plan`.
#[derive(FromPyObject)]
#[pyo3(from_item_all)]
pub(crate) struct PlanAsked<'py> {
    partitions: Bound<'py, PyAny>,
    to: Option<Bound<'py, PyAny>>,
    partitioner: Option<Bound<'py, PyAny>>,
    to_partitioner: Option<Bound<'py, PyAny>>,
}

/// What moves when the count or the partitioner changes.
#[pyfunction]
#[pyo3(signature = (columns, asked))]
pub(crate) fn plan(
    py: Python<'_>,
    columns: Option<Columns>,
    asked: PlanAsked<'_>,
) -> PyResult<Reported> {
    let n = partition_count::read(&asked.partitions)?;
    let from = match &asked.partitioner {
        Some(name) => resolved(name)?,
        None => copartition::resolve("java").map_err(|error| raise(py, &error))?,
    };
    if asked.to.is_none() && asked.to_partitioner.is_none() {
        let why = analysis::Error::asked("to or to_partitioner must be given");
        return Err(raise_input(py, &why));
    }
    let m = asked.to.as_ref().map_or(Ok(n), partition_count::read)?;
    let to = asked.to_partitioner.as_ref().map_or(Ok(from), resolved)?;
    let mut moves = Moves::new(Side { resolved: from, count: n }, Side { resolved: to, count: m });
    if let Some(columns) = &columns {
        columns.read(py, "keys", |source| moves.add(source))?;
        if asked.partitioner.is_none() {
            moves.find_partitioner(asked.to_partitioner.is_none());
        }
    }
    told(py, if columns.is_some() { NAME } else { "" }, || moves.plan(&Shown::default()))
}

/// The arguments of `spread`.
#[derive(FromPyObject)]
#[pyo3(from_item_all)]
pub(crate) struct SpreadAsked<'py> {
    partitions: Bound<'py, PyAny>,
    partitioner: Bound<'py, PyAny>,
    unassigned: Bound<'py, PyAny>,
    seed: Bound<'py, PyAny>,
    top: Bound<'py, PyAny>,
}

/// How records spread over partitions.
#[pyfunction]
pub(crate) fn spread(
    py: Python<'_>,
    columns: Columns,
    asked: SpreadAsked<'_>,
) -> PyResult<Reported> {
    let n = partition_count::read(&asked.partitions)?;
    let resolved = resolved(&asked.partitioner)?;
    let assigner = assigner(&asked.unassigned)?;
    let seed = whole_number::read(&asked.seed, "seed", 0..=i64::MAX)?.unsigned_abs();
    let top = count(&asked.top, "top")?;
    let counter = SpreadCounter::new(&resolved, n, assigner, seed);
    let mut counter = counter.map_err(|why| raise_input(py, &why))?;
    columns.read(py, "keys", |source| counter.add(source))?;
    told(py, NAME, || counter.answer(top, &Shown::default()))
}

/// What every client does with a key.
#[pyfunction]
pub(crate) fn explain(
    key: &Bound<'_, PyAny>,
    partitions: &Bound<'_, PyAny>,
    key_format: Option<&Bound<'_, PyAny>>,
    all: bool,
) -> PyResult<Reported> {
    let n = partition_count::read(partitions)?;
    let format = key_format.map(key::read_format).transpose()?;
    let bytes = key::read_with(key, format, || "key".into())?;
    let asked = if all { Asked::All } else { Asked::Current };
    let bytes = bytes.as_deref();
    told(key.py(), "", || analysis::explain(bytes, n, asked, &Shown::default()))
}

/// The arguments of `choose_key`.
#[derive(FromPyObject)]
#[pyo3(from_item_all)]
pub(crate) struct ChooseKeyAsked<'py> {
    partitions: Bound<'py, PyAny>,
    keys: Vec<Vec<String>>,
    entity: Option<String>,
    weight: Option<String>,
}

/// Which field, or which fields together, make a good key; the columns' keys are events in JSON.
#[pyfunction]
pub(crate) fn choose_key(
    py: Python<'_>,
    columns: Columns,
    asked: ChooseKeyAsked<'_>,
) -> PyResult<Reported> {
    let n = partition_count::read(&asked.partitions)?;
    let choose = ChooseKey::new(n, &asked.keys, asked.entity.as_deref());
    let mut choose = choose.map_err(|why| raise_input(py, &why))?;
    columns.read(py, "events", |texts| choose.add(&mut JsonEvents::new(texts, asked.weight)))?;
    let choice = py.detach(|| choose.answer(&Shown::default()));
    let choice = choice.map_err(|why| raise_input(py, &why))?;
    told(py, "the events", || choice)
}

/// The arguments of `keys_for`.
#[derive(FromPyObject)]
#[pyo3(from_item_all)]
pub(crate) struct KeysForAsked<'py> {
    partitions: Bound<'py, PyAny>,
    partitioner: Bound<'py, PyAny>,
    partition: Vec<Bound<'py, PyAny>>,
    each: Bound<'py, PyAny>,
    prefix: Bound<'py, PyAny>,
}

/// Keys for the wanted partitions.
#[pyfunction]
pub(crate) fn keys_for(py: Python<'_>, asked: KeysForAsked<'_>) -> PyResult<Reported> {
    let n = partition_count::read(&asked.partitions)?;
    let partitioner = resolved(&asked.partitioner)?.partitioner;
    let partition = |it| whole_number::read(it, "partition", 0..=i32::MAX as u32);
    let given: PyResult<Vec<u32>> = asked.partition.iter().map(partition).collect();
    let given = given?;
    let each: u32 = whole_number::read(&asked.each, "each", 1..=u32::MAX)?;
    let prefix = key::read_text(&asked.prefix, "prefix")?;
    let made = py.detach(|| analysis::keys_for(partitioner, n, &given, prefix, each as usize));
    let made = made.map_err(|why| raise_input(py, &why))?;
    told(py, "", || made)
}

/// Keys that show which partitioner a service uses.
#[pyfunction]
pub(crate) fn probe_keys(partitions: &Bound<'_, PyAny>) -> PyResult<Reported> {
    let n = partition_count::read(partitions)?;
    told(partitions.py(), "", || analysis::probe_keys(n))
}

/// What a client's configuration does; each setting is `name=value`.
#[pyfunction]
pub(crate) fn check_config(
    client: &Bound<'_, PyAny>,
    settings: &Bound<'_, PyAny>,
    like: &Bound<'_, PyAny>,
) -> PyResult<Reported> {
    let py = client.py();
    let name = text(client, ErrorId::UnknownClient)?;
    let like = text(like, ErrorId::UnknownPartitioner)?;
    let setting = |(index, setting): (usize, PyResult<Bound<'_, PyAny>>)| {
        Ok(key::read_text(&setting?, &format!("settings[{index}]"))?.to_string())
    };
    let settings: PyResult<Vec<String>> =
        iterator("settings", settings)?.enumerate().map(setting).collect();
    let checked = analysis::check_config(name, &settings?, like);
    let checked = checked.map_err(|error| raise(py, &error))?;
    told(py, "", || checked)
}

fn observed(
    py: Python<'_>,
    columns: &Columns,
    keys: &str,
    partitions: &Bound<'_, PyAny>,
    start: impl FnOnce(PartitionCount) -> Observed,
) -> PyResult<Observed> {
    let mut observed = start(partition_count::read(partitions)?);
    columns.read(py, keys, |source| observed.add(source))?;
    Ok(observed)
}

/// Starts to keep all keys.
fn all_keys(n: PartitionCount) -> Observed {
    Observed::new(n, usize::MAX)
}

/// Computes without Python's lock, and returns the answer as JSON, and its report; `name` is that of
/// the records.
fn told<A: Answer + Send>(
    py: Python<'_>,
    name: &str,
    ask: impl FnOnce() -> A + Send,
) -> PyResult<Reported> {
    py.detach(|| {
        let answer = ask();
        let [short, long] = [LISTED, usize::MAX].map(|most| answer.report(name, most).alone());
        let sentence = long.verdict().to_string();
        let json = serde_json::to_string(&answer);
        let json = json.map_err(|why| PyValueError::new_err(why.to_string()))?;
        Ok((json, (sentence, short.text(SCREEN), long.fragment(), long.page())))
    })
}

fn resolved(name: &Bound<'_, PyAny>) -> PyResult<Resolved> {
    let text = text(name, ErrorId::UnknownPartitioner)?;
    copartition::resolve(text).map_err(|error| raise(name.py(), &error))
}

fn count(number: &Bound<'_, PyAny>, what: &str) -> PyResult<usize> {
    let number: u32 = whole_number::read(number, what, 0..=u32::MAX)?;
    Ok(number as usize)
}

/// Milliseconds since 1970, text, or Python's own `datetime`.
fn time(time: &Bound<'_, PyAny>, what: &str) -> PyResult<i64> {
    let refused = |why: String| raise_input(time.py(), &analysis::Error::asked(why));
    if let Ok(text) = time.cast::<PyString>() {
        return analysis::moment_of(text.to_str()?).map_err(|why| raise_input(time.py(), &why));
    }
    let Some(seconds) = time.getattr_opt("timestamp")? else {
        return whole_number::read(time, what, i64::MIN..=i64::MAX);
    };
    if time.getattr("tzinfo")?.is_none() {
        let got = time.str()?;
        return Err(refused(format!("{what} must have a time zone, such as UTC, got {got}")));
    }
    let seconds: f64 = seconds.call0()?.extract()?;
    Ok((seconds * 1000.0).floor() as i64)
}

fn allowed(allowed: &Bound<'_, PyAny>) -> PyResult<Allowed> {
    let given = match (WholeNumber::of(allowed)?, allowed.cast::<PyString>()) {
        (_, Ok(text)) => text.to_str()?.to_string(),
        (WholeNumber::Is(number), _) => number.to_string(),
        (WholeNumber::TooLarge(got) | WholeNumber::Not(got), _) => got,
    };
    given.parse().map_err(|why| {
        let why = analysis::Error::asked(format_args!("max_mismatch {why}, got {given}"));
        raise_input(allowed.py(), &why)
    })
}

fn assigner(unassigned: &Bound<'_, PyAny>) -> PyResult<SimulatedAssigner> {
    let given = key::read_text(unassigned, "unassigned")?;
    given.parse().map_err(|why| {
        let why = analysis::Error::asked(format_args!("unassigned: {why}, got {given:?}"));
        raise_input(unassigned.py(), &why)
    })
}

fn only_keys(keys: &Bound<'_, PyAny>, format: Option<KeyFormat>) -> PyResult<HashSet<Vec<u8>>> {
    let read = |(index, key): (usize, PyResult<Bound<'_, PyAny>>)| {
        let (key, name) = (key?, format!("only[{index}]"));
        match format {
            Some(_) if !key.is_none() => {
                Ok(key::read_with(&key, format, || name)?.unwrap_or_default().into_owned())
            }
            _ => Ok(key::read_part(&key, &name)?.into_owned()),
        }
    };
    iterator("only", keys)?.enumerate().map(read).collect()
}
