//! Runs the analysis behind each CLI command on a simulated topic.
//!
//! Tests see only what a user or a script sees: the exit code, the JSON document and the report.
//! The exception is `watch`, which has no single result. Its helper builds a document from the
//! watcher's findings and totals and leaves the report empty, and `new_watcher` returns the watcher
//! itself.

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::Batch;
use copartition_analysis::report::{Report, TerminalOptions};
use copartition_analysis::{
    Analysis, AnalysisResult, CompareOptions, IdentifyOptions, KeyDisplay, ScanOptions,
    SplitKeysOptions, TopicWatcher, VerifyOptions, defaults, find_matching_settings, set_clock,
};
use serde_json::{Value, json};

use crate::TestResult;
use crate::history::{History, TODAY, start_of};
use crate::topic::{Reader, Topic, fill_batch};

/// The key memory, in bytes, with which `identify` has to sample the keys of a large topic.
const SAMPLING_KEY_MEMORY: usize = 40_000;
/// The number of distinct keys that `watch` may store.
const MAX_WATCHED_KEYS: usize = 10_000;

/// A command's exit code, JSON document and terminal report.
pub(crate) struct CommandOutput {
    pub(crate) exit_code: u8,
    document: Value,
    /// The unabridged report, in which no sentence is wrapped.
    pub(crate) report: String,
    /// The default report at 80 columns.
    pub(crate) screen: String,
    /// The report with `--details` at 80 columns.
    pub(crate) details: String,
    /// The HTML page.
    pub(crate) page: String,
}

impl CommandOutput {
    fn from_result(result: &impl AnalysisResult) -> TestResult<Self> {
        let status = result.status().exit_code();
        let report = result
            .to_report("orders", defaults::TOP)
            .with_input("-b kafka:9092 -t orders")
            .with_live_input(true);
        let [screen, details] = [false, true].map(|show_details| {
            report.to_text(TerminalOptions { width: 80, has_color: false, show_details })
        });
        Ok(Self {
            exit_code: status,
            document: serde_json::to_value(result)?,
            report: render(result.to_report("orders", 1)),
            screen,
            details,
            page: report.to_html_page(),
        })
    }

    /// Returns the value at a JSON pointer as text. Strings have no quotes, and null is `"null"`.
    pub(crate) fn text_at(&self, pointer: &str) -> TestResult<String> {
        let value = self.value_at(pointer)?;
        Ok(value.as_str().map_or_else(|| value.to_string(), String::from))
    }

    pub(crate) fn integer_at(&self, pointer: &str) -> TestResult<usize> {
        Ok(self.text_at(pointer)?.parse()?)
    }

    pub(crate) fn array_len(&self, array_pointer: &str) -> TestResult<usize> {
        Ok(self
            .value_at(array_pointer)?
            .as_array()
            .ok_or_else(|| format!("{array_pointer} is not an array"))?
            .len())
    }

    /// Returns `field` of each element of an array, as text.
    pub(crate) fn array_field(&self, array_pointer: &str, field: &str) -> TestResult<Vec<String>> {
        (0..self.array_len(array_pointer)?)
            .map(|index| self.text_at(&format!("{array_pointer}/{index}/{field}")))
            .collect()
    }

    fn value_at(&self, pointer: &str) -> TestResult<&Value> {
        Ok(self
            .document
            .pointer(pointer)
            .ok_or_else(|| format!("the document has no {pointer}"))?)
    }
}

/// Fixes the analysis' clock at the start of [`TODAY`], so that no result depends on when the tests
/// run. This affects the entire process.
pub(crate) fn stop_the_clock() {
    set_clock(|| start_of(TODAY));
}

pub(crate) fn scan(topic: &Topic) -> TestResult<CommandOutput> {
    scan_all(vec![topic.reader()])
}

/// Runs one `scan` over several topics.
pub(crate) fn scan_all(topics: Vec<Reader<'_>>) -> TestResult<CommandOutput> {
    let mut scan = ScanOptions::default().start(topics.len());
    for mut topic in topics {
        scan.add_topic(&mut topic);
    }
    CommandOutput::from_result(&scan.finish())
}

pub(crate) fn identify(topic: &Topic) -> TestResult<CommandOutput> {
    run_analysis(IdentifyOptions::default().start(topic.partition_count)?, topic)
}

/// Returns the report of `identify` on one line.
pub(crate) fn identify_text(topic: &Topic) -> TestResult<String> {
    Ok(collapse_whitespace(&identify(topic)?.report))
}

/// Returns the report of `split-keys` on one line.
pub(crate) fn split_keys_text(topic: &Topic) -> TestResult<String> {
    Ok(collapse_whitespace(&split_keys(topic)?.report))
}

/// Runs `identify` with memory for only a sample of the keys.
pub(crate) fn identify_sample(topic: &Topic) -> TestResult<CommandOutput> {
    let options =
        IdentifyOptions { key_memory: Some(SAMPLING_KEY_MEMORY), ..IdentifyOptions::default() };
    run_analysis(options.start(topic.partition_count)?, topic)
}

/// Runs `identify` and `split-keys` with this many bytes of key memory.
pub(crate) fn check_with_memory(topic: &Topic, bytes: usize) -> TestResult<[CommandOutput; 2]> {
    let identify = IdentifyOptions { key_memory: Some(bytes), ..IdentifyOptions::default() };
    let split_keys = SplitKeysOptions { key_memory: Some(bytes), ..SplitKeysOptions::default() };
    Ok([
        run_analysis(identify.start(topic.partition_count)?, topic)?,
        run_analysis(split_keys.start(topic.partition_count)?, topic)?,
    ])
}

/// Runs a command line that a report has printed, with `topic` as its input. Fails for a command or
/// an option that the model does not know.
pub(crate) fn run(line: &str, topic: &Topic) -> TestResult<CommandOutput> {
    let words = shlex::split(line).ok_or("a quote is not closed")?;
    let verify = |name, history: Option<&str>| {
        let options = VerifyOptions {
            partitioner: Some(resolve(name)?),
            history: history.map(Into::into),
            ..VerifyOptions::default()
        };
        run_analysis(options.start(topic.partition_count)?, topic)
    };
    match words.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["copartition", "settings", client, "--like", like] => CommandOutput::from_result(
            &find_matching_settings(&client.replace("CLIENT", "librdkafka"), like)?,
        ),
        ["copartition", command @ .., "-b", "kafka:9092", "-t", "orders" | "NEW"] => {
            match command {
                ["identify"] => identify(topic),
                ["scan"] => scan(topic),
                ["split-keys"] | ["split-keys", "--top", _] | ["split-keys", "--format", "csv"] => {
                    split_keys(topic)
                }
                ["verify", "-P", name] | ["verify", "-P", name, "--format", "csv"] => {
                    verify(name, None)
                }
                ["verify", "-P", name, "--history", history] => verify(name, Some(history)),
                _ => Err(format!("unknown options in {line}").into()),
            }
        }
        _ => Err(format!("unknown command {line}").into()),
    }
}

/// Runs `watch -P auto` on the entire topic as one batch, and returns the report of its first
/// finding. The text is empty if it finds nothing.
pub(crate) fn watch_text(topic: &Topic) -> TestResult<String> {
    let mut watcher = new_watcher(topic.name, "auto", topic.partition_count)?;
    let mut batch = Batch::new();
    fill_batch(&mut batch, &topic.records);
    watcher.add_batch(&batch);

    // The watcher holds records back for a while, so it is evaluated again a minute later.
    let mut findings = Vec::new();
    for now in [0, 60_000] {
        watcher.try_infer_partitioner();
        findings.extend(watcher.evaluate(topic.partition_count, now));
    }
    Ok(findings.first().map(|finding| render(finding.to_report())).unwrap_or_default())
}

/// Creates the watcher of `watch -P partitioner`. With `auto`, it infers the partitioner.
pub(crate) fn new_watcher(
    topic_name: &str,
    partitioner: &str,
    partition_count: PartitionCount,
) -> TestResult<TopicWatcher> {
    let is_inferred = partitioner == "auto";
    let expected = resolve(if is_inferred { "java" } else { partitioner })?;
    let watcher = TopicWatcher::new(
        topic_name,
        expected,
        partition_count,
        MAX_WATCHED_KEYS,
        &KeyDisplay::default(),
    );
    Ok(if is_inferred { watcher.with_inferred_partitioner() } else { watcher })
}

/// Returns the report of `scan` on one line.
pub(crate) fn scan_text(topic: &Topic) -> String {
    let mut scan = ScanOptions::default().start(1);
    scan.add_topic(&mut topic.reader());
    collapse_whitespace(&render(scan.finish().to_report(topic.name, 10)))
}

/// Renders a report for a terminal that is so wide that no sentence is wrapped.
fn render(report: Report) -> String {
    let terminal = TerminalOptions { width: 1000, has_color: false, show_details: false };
    report
        .with_input("-b kafka:9092 -t orders")
        .with_live_input(true)
        .unabridged()
        .to_text(terminal)
}

/// Joins the words of `text` with single spaces, so that tests do not depend on the layout.
pub(crate) fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Verifies against Java's partitioner, which is the default.
pub(crate) fn verify(topic: &Topic) -> TestResult<CommandOutput> {
    run_analysis(VerifyOptions::default().start(topic.partition_count)?, topic)
}

pub(crate) fn split_keys(topic: &Topic) -> TestResult<CommandOutput> {
    run_analysis(SplitKeysOptions::default().start(topic.partition_count)?, topic)
}

pub(crate) fn compare(first: &Topic, second: &Topic) -> TestResult<CommandOutput> {
    let options = CompareOptions::default();
    let mut topics = Vec::new();
    for topic in [first, second] {
        let mut compared_topic = options.new_topic(topic.name.into(), topic.partition_count);
        compared_topic.read_source(&mut topic.reader())?;
        topics.push(compared_topic);
    }
    CommandOutput::from_result(&options.run(&topics)?)
}

/// Runs `watch` on the topic day by day. `partitioner` is the value of `-P`: a name, or `auto`.
pub(crate) fn watch(
    history: &History,
    topic: &Topic,
    partitioner: &str,
) -> TestResult<CommandOutput> {
    let partition_count_on =
        |day| PartitionCount::try_from(i64::from(history.partition_count_at(start_of(day))));
    let mut watcher = new_watcher(topic.name, partitioner, partition_count_on(0)?)?;
    let mut batch = Batch::new();
    let mut findings = Vec::new();
    let mut unread = topic.records.as_slice();

    // Two extra days without records let the watcher judge the records that it holds back.
    for day in 0..TODAY + 2 {
        let end = start_of(day + 1);
        let (records, later) =
            unread.split_at(unread.partition_point(|record| record.timestamp < end));
        unread = later;

        // The CLI polls the count every second, so it sees growth before the day's records.
        findings.extend(watcher.evaluate(partition_count_on(day)?, start_of(day)));
        fill_batch(&mut batch, records);
        watcher.add_batch(&batch);
        watcher.try_infer_partitioner();
    }

    let document = json!({
        "findings": findings,
        "partitioner": watcher.expected_partitioner(),
        "wrong_records": watcher.totals().wrong_records(),
    });

    // `watch` runs until it is stopped, so wrong records do not change its exit code.
    Ok(CommandOutput {
        exit_code: if watcher.inconclusive_reason().is_some() { 3 } else { 0 },
        document,
        report: String::new(),
        screen: String::new(),
        details: String::new(),
        page: String::new(),
    })
}

fn run_analysis(mut analysis: impl Analysis, topic: &Topic) -> TestResult<CommandOutput> {
    analysis.read_source(&mut topic.reader())?;
    CommandOutput::from_result(&analysis.finish()?)
}
