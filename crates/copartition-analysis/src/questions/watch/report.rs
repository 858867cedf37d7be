//! The wording of `watch`: each finding, and the state of all topics.

use copartition::{PartitionCount, Resolved, Rule};

use super::guidance::Guidance;
use super::{TopicWatcher, WatchFinding, WatchTotals};
use crate::advice::{Advice, Diagnosis};
use crate::answer::SCHEMA_VERSION;
use crate::health::{CheckCommand, FindingKind};
use crate::inference::{Inference, Part};
use crate::questions::verify::Mismatch;
use crate::report::{Report, ReportBlock, Severity, TableColumn, TableRow, format_time};
use crate::status::Status;

impl WatchFinding {
    /// A client puts records on a wrong partition.
    pub(super) fn wrong(
        part: &Part,
        expected: Resolved,
        found: &Inference,
        first: Mismatch,
        guidance: Guidance,
        now: i64,
    ) -> Self {
        let rule = part.rule().map(Rule::name);
        let count = match part.partition_count == found.partition_count {
            true => String::new(),
            false => format!(" with {} partitions", part.partition_count.get()),
        };
        Self {
            sentence: format!(
                "records are on a wrong partition, put there by {}{count}",
                part.describe_clients()
            ),
            rule,
            partitions: part.partition_count.get(),
            ..Self::of_record(expected, first, guidance, now)
        }
    }

    /// Records are on a wrong partition, and it is not known who put them there.
    pub(super) fn unknown(
        found: String,
        count: PartitionCount,
        expected: Resolved,
        first: Mismatch,
        guidance: Guidance,
        now: i64,
    ) -> Self {
        let mut finding = Self::of_record(expected, first, guidance, now);
        finding.partitions = count.get();
        finding.facts.insert(1, ("found".into(), found));
        finding
    }

    fn of_record(expected: Resolved, first: Mismatch, guidance: Guidance, now: i64) -> Self {
        let mut facts = vec![
            ("expected".into(), expected.partitioner.name().into()),
            ("example".into(), first.describe()),
        ];
        facts.extend(guidance.note.iter().map(|note| ("note".into(), note.clone())));
        Self {
            schema: SCHEMA_VERSION,
            finding: "wrong_partition",
            topic: first.source.clone(),
            found_at: now,
            sentence: "records are on a wrong partition".into(),
            rule: None,
            partitions: 0,
            first: Some(first),
            fixes: guidance.fixes.clone(),
            note: guidance.note.clone(),
            guidance,
            facts,
        }
    }

    /// Keys are split in a topic without a known partitioner.
    pub(super) fn split(topic: &str, diagnosis: Diagnosis, now: i64) -> Self {
        let Diagnosis { inference, health, advice } = diagnosis;
        let sentence = format!(
            "keys are on more than one partition ({} of {} so far), and no partitioner is known",
            inference.split_key_count, inference.key_count
        );
        Self {
            guidance: Guidance { health, advice, ..Guidance::default() },
            ..Self::of_topic("split_keys", sentence, topic, inference.partition_count, now)
        }
    }

    /// The topic has more partitions. `expected` is the partitioner that its records are judged by.
    pub(super) fn grown(
        topic: &str,
        [before, count]: [PartitionCount; 2],
        expected: Option<&'static str>,
        now: i64,
    ) -> Self {
        let sentence = format!(
            "the topic has {} partitions now, and had {} before",
            count.get(),
            before.get()
        );
        let mut guidance = Guidance {
            advice: Advice::for_grown_topic(before.get(), count.get(), expected),
            ..Guidance::default()
        };
        guidance.health.add_finding(FindingKind::Grown);
        Self { guidance, ..Self::of_topic("partitions_added", sentence, topic, count, now) }
    }

    /// The topic was deleted and created again.
    pub(super) fn recreated(topic: &str, count: PartitionCount, now: i64) -> Self {
        let sentence = format!("the topic was created again, with {} partitions", count.get());
        Self {
            facts: vec![("effect".into(), "the new topic is read from its start".into())],
            ..Self::of_topic("topic_recreated", sentence, topic, count, now)
        }
    }

    fn of_topic(
        finding: &'static str,
        sentence: String,
        topic: &str,
        count: PartitionCount,
        now: i64,
    ) -> Self {
        Self {
            schema: SCHEMA_VERSION,
            finding,
            topic: topic.into(),
            found_at: now,
            sentence,
            rule: None,
            partitions: count.get(),
            first: None,
            fixes: Vec::new(),
            note: None,
            guidance: Guidance::default(),
            facts: Vec::new(),
        }
    }

    /// Returns the finding for people.
    pub fn to_report(&self) -> Report {
        let title = format!("{}, {}", self.topic, format_time(Some(self.found_at)));
        let mut report =
            Report::new(title, self.sentence.clone(), Severity::Failure).with_subject(&self.topic);
        if !self.facts.is_empty() {
            report.add_block(ReportBlock::Facts(self.facts.clone()));
        }
        self.guidance.advice.add_to_report(&self.guidance.health, "watch", &mut report);
        if self.guidance.suggests_own {
            report.add_next_step("to watch it by its own partitioner", "watch -P auto");
        }
        if self.first.is_some() || self.guidance.advice.has_steps() {
            // Only the older records show which keys are split.
            report.add_next_step("who writes the topic, and which keys are split", "identify");
        }
        report
    }
}

/// A watched topic, and how fast it is written and read.
pub struct WatchedTopic<'a> {
    /// What was counted.
    pub watch: &'a TopicWatcher,
    /// How many records were read in the last second.
    pub records_per_second: u64,
    /// How many records are written but not read yet; `None` if the cluster does not tell.
    pub lag: Option<u64>,
    /// Why the topic, or a part of it, cannot be read.
    pub read_error: Option<&'a str>,
}

/// More topics would not fit on a screen.
const MOST_TOPICS: usize = 15;

/// Returns the state of all watched topics, those with the most wrong records first.
pub fn watch_status_report(topics: &[WatchedTopic<'_>]) -> Report {
    let wrong = |it: &&WatchedTopic<'_>| it.watch.totals().wrong_records();
    let all: u64 = topics.iter().map(|it| it.watch.totals().records()).sum();
    let all_wrong: u64 = topics.iter().map(|it| wrong(&it)).sum();
    let unread = topics.iter().filter(|it| it.read_error.is_some()).count();
    let is_unjudged = |it: &WatchedTopic<'_>| {
        it.watch.expected_partitioner().is_none() && it.watch.totals().records() > 0
    };
    let unjudged = topics.iter().filter(|it| is_unjudged(it)).count();
    let cannot_tell = |count: usize, why: &str| {
        (
            format!("cannot tell: {count} of {} topics {why}", topics.len()),
            Some(FindingKind::NotChecked),
        )
    };
    let split = topics.iter().filter(|it| it.watch.are_splits_reported).count();
    let (verdict, finding) = match all_wrong {
        0 if split > 0 => (
            format!("keys are on more than one partition in {split} of {} topics", topics.len()),
            Some(FindingKind::WrongPartition),
        ),
        0 if unread > 0 => cannot_tell(unread, "cannot be read"),
        0 if unjudged > 0 => cannot_tell(unjudged, "have no known partitioner yet"),
        0 if all == 0 => (
            "no new records yet; --since 1h also reads older ones".into(),
            Some(FindingKind::NotChecked),
        ),
        0 => (format!("{all} records, none on a wrong partition"), None),
        _ => (
            format!("{all_wrong} of {all} records are on a wrong partition"),
            Some(FindingKind::WrongPartition),
        ),
    };
    // It asks of new records what `verify` asks of old ones.
    let mood = Severity::from_status(Status::from_findings(CheckCommand::Verify, finding), false);
    let mut report = Report::new("Watched topics".into(), verdict, mood);
    let mut rows: Vec<&WatchedTopic<'_>> = topics.iter().collect();
    rows.sort_by_key(|it| std::cmp::Reverse(wrong(it)));
    let rows = rows.into_iter().take(MOST_TOPICS).map(|it| {
        let WatchTotals { null_key_records, split_keys, .. } = it.watch.totals();
        let numbers = [
            it.watch.partition_count().get().into(),
            it.watch.totals().records(),
            it.records_per_second,
            wrong(&it),
            *split_keys as u64,
            *null_key_records,
        ];
        let behind = it.lag.map_or("?".into(), |behind| behind.to_string());
        let name = std::iter::once(it.watch.topic().into());
        let numbers = numbers.iter().map(ToString::to_string).chain([behind]);
        TableRow::Cells(name.chain(numbers).collect())
    });
    let numbers =
        ["partitions", "records", "per second", "wrong", "split keys", "no key", "not read yet"];
    let columns = std::iter::once(TableColumn::TopicName("topic".into()))
        .chain(numbers.map(TableColumn::number));
    report.add_table(columns, rows);
    report.add_omitted_count(topics.len(), MOST_TOPICS, "topics");
    let reasons = topics.iter().filter_map(|it| {
        let why =
            it.read_error.or(is_unjudged(it).then_some("its records show no partitioner yet"))?;
        Some((it.watch.topic().into(), why.into()))
    });
    if unread + unjudged > 0 {
        report.add_block(ReportBlock::Facts(reasons.take(MOST_TOPICS).collect()));
    }
    report
}
