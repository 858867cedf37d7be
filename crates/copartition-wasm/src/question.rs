use std::error::Error;

use copartition::key::KeyFormat;
use copartition::{PartitionCount, resolve};
use copartition_analysis::report::Mood;
use copartition_analysis::{Answer, Asked, Moves, OnePartition, Shown, Side, explain, settings};
#[cfg(feature = "records")]
use copartition_analysis::{
    Identified, KeyQuestion, Wrapping, clients, limits, split_keys, to_identify, to_split,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;

#[cfg(feature = "records")]
use crate::records::Records;

/// A question: JSON such as `{"explain":{"key":"user-3","partitions":6}}`. Each is the command of the
/// same name.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Question {
    /// What every client does with a key; without `key`, with a record that has none.
    Explain {
        /// The key, as text in the key format.
        key: Option<String>,
        /// The name of the key format; `utf8` by default.
        #[serde(default)]
        key_format: Option<String>,
        /// The topic's partition count.
        partitions: Value,
    },
    /// Which bytes each serializer writes for a value.
    #[cfg(feature = "records")]
    Key {
        /// The value, as text in the key format.
        key: String,
        /// The name of the key format; `utf8` by default.
        #[serde(default)]
        key_format: Option<String>,
        /// The topic's partition count.
        partitions: Value,
    },
    /// Which share of all keys another partition count moves.
    Plan {
        /// The partition count before the change.
        partitions: Value,
        /// The one after it.
        to: Value,
    },
    /// Which keys of a topic it moves.
    #[cfg(feature = "records")]
    PlanTopic {
        /// The partition count after the change.
        to: Value,
        /// The topic.
        topic: Records,
    },
    /// Who wrote a topic.
    #[cfg(feature = "records")]
    Identify(Records),
    /// Which keys of a topic are on more than one partition.
    #[cfg(feature = "records")]
    SplitKeys(Records),
    /// The setting that makes a client match another.
    Settings {
        /// The client to be set.
        client: String,
        /// The client or partitioner to match.
        like: String,
    },
    /// The catalogue.
    #[cfg(feature = "records")]
    Clients {},
}

/// An answer, as JSON.
#[derive(Serialize)]
struct Told<'a, A> {
    /// The document of `--format json`.
    answer: &'a A,
    /// The answer in one sentence.
    verdict: &'a str,
    /// `fine`, `notable`, `differs` or `unsure`.
    mood: &'static str,
    /// The report, as a part of a page.
    html: String,
    /// The clients on each partition, where the question is about a key.
    #[serde(skip_serializing_if = "Option::is_none")]
    by_partition: Option<Vec<OnePartition>>,
}

/// Why there is no answer.
#[derive(Serialize)]
struct Failed {
    error: String,
}

/// Answers a question in JSON with JSON.
pub fn answer(question: &[u8], records: Vec<u8>) -> String {
    let answered = serde_json::from_slice(question).map_err(Into::into);
    let answered = answered.and_then(|question| answered_in_json(question, records));
    answered.unwrap_or_else(|why| {
        serde_json::to_string(&Failed { error: why.to_string() }).unwrap_or_default()
    })
}

#[cfg_attr(not(feature = "records"), expect(unused_variables, reason = "no question reads them"))]
fn answered_in_json(question: Question, records: Vec<u8>) -> Result<String, Box<dyn Error>> {
    let shown = Shown::default();
    match question {
        Question::Explain { key, key_format, partitions } => {
            let key = key.map(|key| bytes(&key, key_format.as_deref())).transpose()?;
            let explained = explain(key.as_deref(), count(&partitions)?, Asked::All, &shown);
            told(&explained, "", Some(explained.by_partition()))
        }
        #[cfg(feature = "records")]
        Question::Key { key, key_format, partitions } => {
            let asked = KeyQuestion::new(&resolve("java")?, Some(count(&partitions)?), &shown);
            let format = format(key_format.as_deref())?;
            told(&asked.answer([key.as_bytes()], format, &Wrapping::default())?, "", None)
        }
        Question::Plan { partitions, to } => {
            let moves = Moves::new(by_java(count(&partitions)?)?, by_java(count(&to)?)?);
            told(&moves.plan(&shown), "", None)
        }
        #[cfg(feature = "records")]
        Question::PlanTopic { to, topic } => {
            let (mut source, n) = topic.open(records)?;
            let mut moves = Moves::new(by_java(n)?, by_java(count(&to)?)?);
            moves.add(source.as_mut())?;
            moves.find_partitioner(true);
            told(&moves.plan(&shown), &topic.name, None)
        }
        #[cfg(feature = "records")]
        Question::Identify(topic) => {
            let (mut source, n) = topic.open(records)?;
            let mut observed = to_identify(n);
            observed.add(source.as_mut())?;
            told(&Identified::new(&observed), &topic.name, None)
        }
        #[cfg(feature = "records")]
        Question::SplitKeys(topic) => {
            let (mut source, n) = topic.open(records)?;
            let mut observed = to_split(n, limits::KEY_MEMORY);
            observed.add(source.as_mut())?;
            told(&split_keys(&observed, &shown), &topic.name, None)
        }
        Question::Settings { client, like } => told(&settings(&client, &like)?, "", None),
        #[cfg(feature = "records")]
        Question::Clients {} => told(&clients(), "", None),
    }
}

fn by_java(count: PartitionCount) -> Result<Side, copartition::Error> {
    Ok(Side { resolved: resolve("java")?, count })
}

/// The most rows of a list in a report.
const MOST_ROWS: usize = 10;

fn told(
    answer: &impl Answer,
    name: &str,
    by_partition: Option<Vec<OnePartition>>,
) -> Result<String, Box<dyn Error>> {
    let report = answer.report(name, MOST_ROWS);
    let mood = match report.mood() {
        Mood::Fine => "fine",
        Mood::Notable => "notable",
        Mood::Differs => "differs",
        Mood::Unsure => "unsure",
    };
    let (verdict, html) = (report.verdict(), report.folded());
    Ok(serde_json::to_string(&Told { answer, verdict, mood, html, by_partition })?)
}

fn bytes(text: &str, key_format: Option<&str>) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut key = Vec::new();
    format(key_format)?.encode(text.as_bytes(), &mut key)?;
    Ok(key)
}

fn format(name: Option<&str>) -> Result<KeyFormat, Box<dyn Error>> {
    let name = name.unwrap_or(KeyFormat::default().name());
    KeyFormat::named(name).ok_or_else(|| {
        let names = KeyFormat::ALL.map(KeyFormat::name).join(", ");
        format!("key format must be one of {names}, got {name:?}").into()
    })
}

/// Reads a partition count: a number, or the text of one.
pub(crate) fn count(given: &Value) -> Result<PartitionCount, copartition::Error> {
    let text = given.as_str().map_or_else(|| given.to_string(), Into::into);
    match copartition_analysis::whole_number::<i64>(text.as_bytes()) {
        Some(count) => PartitionCount::try_from(count),
        None => Err(copartition::Error::partition_count(text)),
    }
}
