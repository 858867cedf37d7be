//! Producers and assertions that the scenario tests share.

use crate::TestResult;
use crate::commands::{self, CommandOutput};
use crate::history::Placement::Rule;
use crate::history::{DAY, History, Producer, START};

/// A producer with the Java client's default rule.
pub(crate) const JAVA: Producer = Producer::new(Rule("murmur2"));
/// A producer with librdkafka's default rule.
pub(crate) const LIBRDKAFKA: Producer = Producer::new(Rule("crc32"));
/// A producer with Sarama's default rule.
pub(crate) const SARAMA: Producer = Producer::new(Rule("fnv1a-abs"));

/// Generates the topic of `history`, and runs `identify` on it.
pub(crate) fn identify(history: &History) -> TestResult<CommandOutput> {
    commands::identify(&history.to_topic()?)
}

/// Returns the day of the history that contains the timestamp at a JSON pointer.
pub(crate) fn day_at(output: &CommandOutput, pointer: &str) -> TestResult<i64> {
    let timestamp: i64 = output.text_at(pointer)?.parse()?;
    Ok((timestamp - START) / DAY)
}

#[track_caller]
pub(crate) fn assert_contains(text: &str, phrase: &str) {
    assert!(text.contains(phrase), "{phrase:?} is not in: {text}");
}

#[track_caller]
pub(crate) fn assert_not_contains(text: &str, phrase: &str) {
    assert!(!text.contains(phrase), "{phrase:?} is in: {text}");
}
