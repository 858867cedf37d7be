use std::error::Error;

use copartition::key::KeyFormat;
use copartition_analysis::report::{Report, Severity};
use copartition_analysis::{
    AnalysisResult, ClientsOnPartition, ExplainOptions, PlanOptions, defaults,
    find_matching_settings,
};
#[cfg(feature = "records")]
use copartition_analysis::{IdentifyOptions, KeyOptions, SplitKeysOptions, list_clients};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::count::count;
#[cfg(feature = "records")]
use crate::records::{Analyzed, Records};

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
struct Reply<'a, A> {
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
    by_partition: Option<Vec<ClientsOnPartition>>,
    /// What was detected in the records, and warnings about them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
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
    match question {
        Question::Explain { key, key_format, partitions } => {
            let key = key.map(|key| bytes(&key, key_format.as_deref())).transpose()?;
            let options = ExplainOptions { all: true, ..Default::default() };
            let explained = options.run(key.as_deref(), count(&partitions)?);
            reply(&explained, "", Some(explained.clients_by_partition()))
        }
        #[cfg(feature = "records")]
        Question::Key { key, key_format, partitions } => {
            let options = KeyOptions {
                partitions: Some(count(&partitions)?),
                key_format: format(key_format.as_deref())?,
                ..Default::default()
            };
            reply(&options.run([key.as_bytes()])?, "", None)
        }
        Question::Plan { partitions, to } => {
            let partitions = count(&partitions)?;
            let options = PlanOptions { to_partitions: Some(count(&to)?), ..Default::default() };
            reply(&options.run_without_records(partitions)?, "", None)
        }
        #[cfg(feature = "records")]
        Question::PlanTopic { to, topic } => {
            let options = PlanOptions { to_partitions: Some(count(&to)?), ..Default::default() };
            reply_about(topic.analyze(records, |n| options.start(n))?, &topic.name)
        }
        #[cfg(feature = "records")]
        Question::Identify(topic) => {
            let options = IdentifyOptions::default();
            reply_about(topic.analyze(records, |n| options.start(n))?, &topic.name)
        }
        #[cfg(feature = "records")]
        Question::SplitKeys(topic) => {
            let options = SplitKeysOptions::default();
            reply_about(topic.analyze(records, |n| options.start(n))?, &topic.name)
        }
        Question::Settings { client, like } => {
            reply(&find_matching_settings(&client, &like)?, "", None)
        }
        #[cfg(feature = "records")]
        Question::Clients {} => reply(&list_clients(), "", None),
    }
}

fn reply(
    answer: &impl AnalysisResult,
    name: &str,
    by_partition: Option<Vec<ClientsOnPartition>>,
) -> Result<String, Box<dyn Error>> {
    reply_with(answer, &answer.to_report(name, defaults::TOP), by_partition, Vec::new())
}

#[cfg(feature = "records")]
fn reply_about(
    analyzed: Analyzed<impl AnalysisResult>,
    name: &str,
) -> Result<String, Box<dyn Error>> {
    let report = analyzed.answer.to_report(name, defaults::TOP).with_coverage(&analyzed.coverage);
    reply_with(&analyzed.answer, &report, None, analyzed.notes)
}

fn reply_with(
    answer: &impl AnalysisResult,
    report: &Report,
    by_partition: Option<Vec<ClientsOnPartition>>,
    notes: Vec<String>,
) -> Result<String, Box<dyn Error>> {
    let mood = match report.severity() {
        Severity::Ok => "fine",
        Severity::Notice => "notable",
        Severity::Failure => "differs",
        Severity::Unknown => "unsure",
    };
    let (verdict, html) = (report.headline(), report.to_folded_html());
    Ok(serde_json::to_string(&Reply { answer, verdict, mood, html, by_partition, notes })?)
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
