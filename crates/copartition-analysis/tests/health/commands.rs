//! Runs the commands on a topic, and keeps what a program or a reader can see of their answers.

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::Batch;
use copartition_analysis::report::{Report, TerminalOptions};
use copartition_analysis::{
    Analysis, AnalysisResult, CompareOptions, IdentifyOptions, KeyDisplay, ScanOptions,
    SplitKeysOptions, TopicWatcher, VerifyOptions, find_matching_settings, set_clock,
};
use serde_json::{Value, json};

use crate::Outcome;
use crate::history::{History, TODAY, start_of};
use crate::topic::{Reader, Topic, fill};

/// A command's exit status, JSON document and report.
pub(crate) struct Output {
    pub(crate) status: u8,
    document: Value,
    pub(crate) printed: String,
}

impl Output {
    fn of(answer: &impl AnalysisResult) -> Outcome<Self> {
        let status = answer.status().exit_code();
        Ok(Self {
            status,
            document: serde_json::to_value(answer)?,
            printed: printed(answer.to_report("orders", 1)),
        })
    }

    /// Returns the member at a JSON pointer as text, without quotes.
    pub(crate) fn text(&self, pointer: &str) -> Outcome<String> {
        let value = self.member(pointer)?;
        Ok(value.as_str().map_or_else(|| value.to_string(), String::from))
    }

    pub(crate) fn number(&self, pointer: &str) -> Outcome<usize> {
        Ok(self.text(pointer)?.parse()?)
    }

    pub(crate) fn length(&self, list: &str) -> Outcome<usize> {
        Ok(self.member(list)?.as_array().ok_or_else(|| format!("{list} is no list"))?.len())
    }

    /// Returns one member of each element of a list.
    pub(crate) fn each(&self, list: &str, member: &str) -> Outcome<Vec<String>> {
        (0..self.length(list)?).map(|at| self.text(&format!("{list}/{at}/{member}"))).collect()
    }

    fn member(&self, pointer: &str) -> Outcome<&Value> {
        Ok(self
            .document
            .pointer(pointer)
            .ok_or_else(|| format!("the document has no {pointer}"))?)
    }
}

/// Makes it the last day of the histories, so that no answer depends on when the tests run.
pub(crate) fn stop_the_clock() {
    set_clock(|| start_of(TODAY));
}

pub(crate) fn scan(topic: &Topic) -> Outcome<Output> {
    scan_all(vec![topic.reader()])
}

pub(crate) fn scan_all(topics: Vec<Reader<'_>>) -> Outcome<Output> {
    let mut scan = ScanOptions::default().start(topics.len());
    topics.into_iter().for_each(|mut topic| scan.add_topic(&mut topic));
    Output::of(&scan.finish())
}

pub(crate) fn identify(topic: &Topic) -> Outcome<Output> {
    ask(IdentifyOptions::default().start(topic.count)?, topic)
}

/// Returns what `identify` prints, with one space between all words.
pub(crate) fn identify_text(topic: &Topic) -> Outcome<String> {
    Ok(one_line(&identify(topic)?.printed))
}

pub(crate) fn split_keys_text(topic: &Topic) -> Outcome<String> {
    Ok(one_line(&split_keys(topic)?.printed))
}

/// Runs `identify` with memory for only a sample of the keys.
pub(crate) fn identify_sample(topic: &Topic) -> Outcome<Output> {
    let options = IdentifyOptions { key_memory: Some(40_000), ..IdentifyOptions::default() };
    ask(options.start(topic.count)?, topic)
}

/// Runs a command that a report has printed, on the topic that it names.
pub(crate) fn run(line: &str, topic: &Topic) -> Outcome<Output> {
    let words = shlex::split(line).ok_or("a quote is not closed")?;
    let verify = |name, history: Option<&str>| {
        let (partitioner, history) = (Some(resolve(name)?), history.map(Into::into));
        ask(
            VerifyOptions { partitioner, history, ..VerifyOptions::default() }
                .start(topic.count)?,
            topic,
        )
    };
    match words.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["copartition", "settings", client, "--like", like] => {
            Output::of(&find_matching_settings(&client.replace("CLIENT", "librdkafka"), like)?)
        }
        ["copartition", command @ .., "-b", "kafka:9092", "-t", "orders" | "NEW"] => {
            match command {
                ["identify"] => identify(topic),
                ["scan"] => scan(topic),
                ["split-keys"] | ["split-keys", "--format", "csv"] => split_keys(topic),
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

/// Returns the first finding of `watch -P auto` as it is printed, if it reads the whole topic at once.
pub(crate) fn watch_text(topic: &Topic) -> Outcome<String> {
    let watch = TopicWatcher::new(
        topic.name,
        resolve("java")?,
        topic.count,
        10_000,
        &KeyDisplay::default(),
    );
    let (mut watch, mut batch, mut findings) =
        (watch.with_inferred_partitioner(), Batch::new(), Vec::new());
    fill(&mut batch, &topic.records);
    watch.add_batch(&batch);
    for now in [0, 60_000] {
        watch.try_infer_partitioner();
        findings.extend(watch.evaluate(topic.count, now));
    }
    Ok(findings.first().map(|finding| printed(finding.to_report())).unwrap_or_default())
}

pub(crate) fn scan_text(topic: &Topic) -> String {
    let mut scan = ScanOptions::default().start(1);
    scan.add_topic(&mut topic.reader());
    one_line(&printed(scan.finish().to_report(topic.name, 10)))
}

/// The screen is so wide that no sentence is wrapped.
fn printed(report: Report) -> String {
    let screen = TerminalOptions { width: 1000, has_color: false, show_details: false };
    report.with_input("-b kafka:9092 -t orders").to_text(screen)
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Verifies against Java's partitioner, which is the default.
pub(crate) fn verify(topic: &Topic) -> Outcome<Output> {
    ask(VerifyOptions::default().start(topic.count)?, topic)
}

pub(crate) fn split_keys(topic: &Topic) -> Outcome<Output> {
    ask(SplitKeysOptions::default().start(topic.count)?, topic)
}

pub(crate) fn compare(one: &Topic, other: &Topic) -> Outcome<Output> {
    let options = CompareOptions::default();
    let mut topics = Vec::new();
    for topic in [one, other] {
        let mut read = options.new_topic(topic.name.into(), topic.count);
        read.read_source(&mut topic.reader())?;
        topics.push(read);
    }
    Output::of(&options.run(&topics)?)
}

/// Watches the topic from its first day on. `partitioner` is a name, or `auto` for the topic's own.
pub(crate) fn watch(history: &History, topic: &Topic, partitioner: &str) -> Outcome<Output> {
    let count_on = |day| PartitionCount::try_from(i64::from(history.partitions_at(start_of(day))));
    let is_by_own = partitioner == "auto";
    let expected = resolve(if is_by_own { "java" } else { partitioner })?;
    let mut watch =
        TopicWatcher::new(topic.name, expected, count_on(0)?, 10_000, &KeyDisplay::default());
    if is_by_own {
        watch = watch.with_inferred_partitioner();
    }
    let (mut batch, mut findings) = (Batch::new(), Vec::new());
    let mut unread = topic.records.as_slice();
    // Two more days without records let it judge those that it holds back.
    for day in 0..TODAY + 2 {
        let end = start_of(day + 1);
        let (records, later) = unread.split_at(unread.partition_point(|record| record.time < end));
        unread = later;
        // A real watch asks for the count every second, so it sees growth before the day's records.
        findings.extend(watch.evaluate(count_on(day)?, start_of(day)));
        fill(&mut batch, records);
        watch.add_batch(&batch);
        watch.try_infer_partitioner();
    }
    let document = json!({
        "findings": findings,
        "partitioner": watch.expected_partitioner(),
        "wrong_records": watch.totals().wrong_records(),
    });
    // The command runs until it is stopped, so wrong records do not change its exit status.
    Ok(Output {
        status: if watch.inconclusive_reason().is_some() { 3 } else { 0 },
        document,
        printed: String::new(),
    })
}

fn ask(mut analysis: impl Analysis, topic: &Topic) -> Outcome<Output> {
    analysis.read_source(&mut topic.reader())?;
    Output::of(&analysis.finish()?)
}
