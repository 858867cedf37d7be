//! The JSON protocol of the WebAssembly module. [`handle_request`] parses a [`Question`], runs the
//! matching analysis of `copartition-analysis`, and serializes a [`Response`] or an
//! [`ErrorResponse`].
//!
//! The JSON names are a public interface, and some differ from the terms in the Rust code. A
//! [`Question`] is a request. In a response, `answer` is the analysis result, `verdict` is the
//! report's headline, and `mood` is its [`Severity`].
//!
//! The `records` feature, which is on by default, adds the requests that read a file of records.
//! It also adds `key` and `clients`, which read none, but are left out with them to keep the module
//! small. Without the feature, the module has half the size.

use std::error::Error;

use copartition::key::KeyFormat;
use copartition_analysis::report::{Report, Severity};
use copartition_analysis::{
    AnalysisResult, ClientsOnPartition, ErrorKind, ExplainOptions, PlanOptions, defaults,
    find_matching_settings,
};
#[cfg(feature = "records")]
use copartition_analysis::{
    IdentifyOptions, KeyDisplay, KeyDisplayFormat, KeyOptions, SplitKeysOptions, list_clients,
};
use serde::{Deserialize, Serialize};

use crate::count::RawPartitionCount;
use crate::names::list_names;
#[cfg(feature = "records")]
use crate::records::{Records, TopicAnalysis};

/// A request to the module, such as `{"explain":{"key":"user-3","partitions":6}}`.
///
/// Each variant except `Names` corresponds to the CLI command of the same name, and `PlanTopic` to
/// `plan` with records. A partition count is a JSON integer or a string of digits.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Question {
    /// Shows the partition that each Kafka client gives a key.
    Explain {
        /// The key, as text in the key format. Leave it out for a record without a key.
        key: Option<String>,
        /// The name of the key format. The default is `utf8`.
        #[serde(default)]
        key_format: Option<String>,
        /// The topic's partition count.
        partitions: RawPartitionCount,
    },
    /// Shows the bytes that each serializer writes for a value.
    #[cfg(feature = "records")]
    Key {
        /// The value, as text in the key format.
        key: String,
        /// The name of the key format. The default is `utf8`.
        #[serde(default)]
        key_format: Option<String>,
        /// The topic's partition count.
        partitions: RawPartitionCount,
    },
    /// Computes the fraction of all possible keys that a new partition count moves.
    Plan {
        /// The partition count before the change.
        partitions: RawPartitionCount,
        /// The partition count after the change.
        to: RawPartitionCount,
    },
    /// Finds the keys of a topic that a new partition count moves. It accepts the same records as
    /// `Identify`.
    #[cfg(feature = "records")]
    PlanTopic {
        /// The partition count after the change.
        to: RawPartitionCount,
        /// The name of the file with the topic's records, and how to read it. The file's content is
        /// the `records` argument of [`handle_request`].
        topic: Records,
    },
    /// Finds the partitioners that wrote a topic's records.
    #[cfg(feature = "records")]
    Identify(Records),
    /// Finds the keys that are on more than one partition of a topic.
    #[cfg(feature = "records")]
    SplitKeys(Records),
    /// Finds the setting that makes one client choose the same partitions as another.
    Settings {
        /// The client to configure.
        client: String,
        /// The client or partitioner to match.
        like: String,
    },
    /// Lists names for both fields of `Settings`. The response has only the lists `clients` and
    /// `partitioners`.
    Names {},
    /// Lists the known Kafka clients and their partitioners.
    #[cfg(feature = "records")]
    Clients {},
}

/// The response to a request that succeeded.
#[derive(Serialize)]
struct Response<'a, R> {
    /// The result, as the CLI prints it with `--format json`.
    answer: &'a R,
    /// The result in one sentence.
    verdict: &'a str,
    /// The severity of the result: `fine`, `notable`, `differs` or `unsure`.
    mood: &'static str,
    /// The report as an HTML fragment.
    html: String,
    /// The clients that choose each partition. Only the response to `explain` has this field.
    #[serde(skip_serializing_if = "Option::is_none")]
    by_partition: Option<Vec<ClientsOnPartition>>,
    /// The detected format of the records, and warnings about them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
}

impl<'a, R: AnalysisResult> Response<'a, R> {
    /// Creates a response that has only the required fields.
    fn new(result: &'a R, report: &'a Report) -> Self {
        let mood = match report.severity() {
            Severity::Ok => "fine",
            Severity::Notice => "notable",
            Severity::Failure => "differs",
            Severity::Unknown => "unsure",
        };
        Self {
            answer: result,
            verdict: report.headline(),
            mood,
            html: report.to_folded_html(),
            by_partition: None,
            notes: Vec::new(),
        }
    }
}

/// The response to a request that failed.
#[derive(Serialize)]
struct ErrorResponse {
    error: String,
    /// Whether the input may be valid, but is too ambiguous to read. The topic's partition count
    /// can resolve that. The field is absent if it is false.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    cannot_tell: bool,
}

/// Handles a [`Question`] in JSON, and returns the JSON response. A request that fails gets the
/// response `{"error":"..."}`. `records` is the content of a file with a topic's records, and may
/// be empty if the request needs none.
pub fn handle_request(request: &[u8], records: Vec<u8>) -> String {
    try_handle_request(request, records).unwrap_or_else(|error| {
        let kind = error.downcast_ref().map(copartition_analysis::Error::kind);
        let cannot_tell = kind == Some(ErrorKind::CannotTell);
        let response = ErrorResponse { error: error.to_string(), cannot_tell };
        serde_json::to_string(&response).unwrap_or_default()
    })
}

#[cfg_attr(not(feature = "records"), expect(unused_variables, reason = "no request reads records"))]
fn try_handle_request(request: &[u8], records: Vec<u8>) -> Result<String, Box<dyn Error>> {
    match serde_json::from_slice(request)? {
        Question::Explain { key, key_format, partitions } => {
            let key = key.map(|key| encode_key(&key, key_format.as_deref())).transpose()?;
            let key_format = parse_key_format(key_format.as_deref())?;
            let options = ExplainOptions { all: true, key_format, ..Default::default() };
            let result = options.run(key.as_deref(), partitions.parse()?);
            serialize_response(&result, Some(result.clients_by_partition()))
        }
        #[cfg(feature = "records")]
        Question::Key { key, key_format, partitions } => {
            let options = KeyOptions {
                partitions: Some(partitions.parse()?),
                key_format: parse_key_format(key_format.as_deref())?,
                ..Default::default()
            };
            serialize_response(&options.run([key.as_bytes()])?, None)
        }
        Question::Plan { partitions, to } => {
            let partitions = partitions.parse()?;
            let to_partitions = Some(to.parse()?);
            let options = PlanOptions { to_partitions, ..Default::default() };
            serialize_response(&options.run_without_records(partitions)?, None)
        }
        #[cfg(feature = "records")]
        Question::PlanTopic { to, topic } => plan_topic(topic, &records.into(), to.parse()?),
        #[cfg(feature = "records")]
        Question::Identify(topic) => {
            let options = IdentifyOptions::default();
            let analysis = topic.analyze(&records.into(), |count| options.start(count))?;
            serialize_topic_response(analysis, &topic.name)
        }
        #[cfg(feature = "records")]
        Question::SplitKeys(topic) => {
            let options = SplitKeysOptions::default();
            let analysis = topic.analyze(&records.into(), |count| options.start(count))?;
            serialize_topic_response(analysis, &topic.name)
        }
        Question::Settings { client, like } => {
            serialize_response(&find_matching_settings(&client, &like)?, None)
        }
        Question::Names {} => Ok(serde_json::to_string(&list_names())?),
        #[cfg(feature = "records")]
        Question::Clients {} => serialize_response(&list_clients(), None),
    }
}

/// Plans a new partition count for a topic's records, and serializes the response.
#[cfg(feature = "records")]
fn plan_topic(
    mut topic: Records,
    records: &std::rc::Rc<[u8]>,
    to: copartition::PartitionCount,
) -> Result<String, Box<dyn Error>> {
    // A plan needs no partitions, so on its own it would take the lines of any text for keys.
    topic.analyze(records, |count| IdentifyOptions::default().start(count))?;

    let options = PlanOptions { to_partitions: Some(to), ..Default::default() };
    let mut analysis = topic.analyze(records, |count| options.clone().start(count))?;
    // A request has no key format, so the one that the partitions show is used.
    if let Some(key_format) = analysis.result.suggested_key_format() {
        topic.key_format = key_format;
        let format = KeyDisplayFormat::from_name(key_format.name()).unwrap_or_default();
        let options = PlanOptions { key_display: KeyDisplay { format, redact: false }, ..options };
        if let Ok(converted) = topic.analyze(records, |count| options.start(count)) {
            analysis = converted;
        }
    }
    serialize_topic_response(analysis, &topic.name)
}

/// Serializes the response to a request that reads no records.
fn serialize_response(
    result: &impl AnalysisResult,
    by_partition: Option<Vec<ClientsOnPartition>>,
) -> Result<String, Box<dyn Error>> {
    // There is no file of records that the report could name.
    let file_name = "";
    let report = result.to_report(file_name, defaults::TOP);
    Ok(serde_json::to_string(&Response { by_partition, ..Response::new(result, &report) })?)
}

/// Serializes the response to a request about the records in the file `file_name`.
#[cfg(feature = "records")]
fn serialize_topic_response(
    analysis: TopicAnalysis<impl AnalysisResult>,
    file_name: &str,
) -> Result<String, Box<dyn Error>> {
    let TopicAnalysis { result, notes, coverage, .. } = analysis;
    let report = result.to_report(file_name, defaults::TOP).with_coverage(&coverage);
    Ok(serde_json::to_string(&Response { notes, ..Response::new(&result, &report) })?)
}

/// Returns the bytes of a key that is written as `text` in the named key format.
fn encode_key(text: &str, format_name: Option<&str>) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut key = Vec::new();
    parse_key_format(format_name)?.encode(text.as_bytes(), &mut key)?;
    Ok(key)
}

/// Looks a key format up by its name. Without a name, it returns the default format.
fn parse_key_format(name: Option<&str>) -> Result<KeyFormat, Box<dyn Error>> {
    let name = name.unwrap_or(KeyFormat::default().name());
    KeyFormat::from_option("key format", name).map_err(|error| error.to_string().into())
}
