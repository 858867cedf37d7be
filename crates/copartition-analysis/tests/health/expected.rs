//! Checks the advice of `watch` and `verify`, which expect a partitioner, and what `scan` says of a part
//! of a topic.

use copartition::resolve;
use copartition_analysis::records::{Batch, RecordSource, SourceInfo};
use copartition_analysis::report::{Report, TerminalOptions};
use copartition_analysis::{
    Analysis, AnalysisResult, Error, KeyDisplay, ReadExtent, SampledSource, ScanOptions,
    TopicWatcher, Verified, VerifyOptions, WatchFinding,
};

use crate::history::Placing::{Always, Rule};
use crate::history::{Growth, History, Producer, TODAY, start_of};
use crate::topic::{Reader, Topic, fill};
use crate::{Outcome, commands, draw};

const JAVA: Producer = Producer::new(Rule("murmur2"));
const LIBRDKAFKA: Producer = Producer::new(Rule("crc32"));

fn words(report: &Report) -> String {
    let text =
        report.to_text(TerminalOptions { width: 200, has_color: false, show_details: false });
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the first finding of a watch that reads the whole topic at once, and its text.
fn watched(history: &History, is_by_own: bool) -> Outcome<(WatchFinding, String)> {
    let (topic, mut batch) = (history.topic()?, Batch::new());
    let watch =
        TopicWatcher::new("orders", resolve("java")?, topic.count, 10_000, &KeyDisplay::default());
    let mut watch = if is_by_own { watch.with_inferred_partitioner() } else { watch };
    fill(&mut batch, &topic.records);
    watch.add_batch(&batch);
    watch.try_infer_partitioner();
    let mut findings = [0, 60_000].into_iter().flat_map(|now| watch.evaluate(topic.count, now));
    let finding = findings.next().ok_or("no finding")?;
    let text = words(&finding.to_report());
    Ok((finding, text))
}

fn verified(topic: &Topic, history: Option<&str>) -> Outcome<Verified> {
    let options = VerifyOptions { history: history.map(Into::into), ..VerifyOptions::default() };
    let mut verify = options.start(topic.count)?;
    verify.read_source(&mut topic.reader())?;
    Ok(verify.finish()?)
}

fn suggested_history(text: &str) -> Outcome<&str> {
    let after = text.split_once("--history ").ok_or_else(|| format!("no --history in {text}"))?.1;
    Ok(after.split(' ').next().unwrap_or_default())
}

#[test]
fn watch_warns_like_verify_of_a_fix_that_moves_whole_keys() -> Outcome {
    for history in [
        History::of([LIBRDKAFKA]),
        History::of([JAVA.days(0..15), LIBRDKAFKA.days(15..TODAY)]),
        History::of([JAVA, LIBRDKAFKA.family("report")]),
    ] {
        let (finding, text) = watched(&history, false)?;
        let note = finding.note.unwrap_or_default();
        let warning = note.strip_prefix("in the records read so far, ").ok_or(text.clone())?;
        let of_verify = words(&verified(&history.topic()?, None)?.to_report("orders", 10));
        assert!(of_verify.contains(warning), "{warning}\n{of_verify}");
        assert!(text.contains(warning) && text.contains("copartition watch -P auto"), "{text}");
    }
    Ok(())
}

#[test]
fn watch_gives_a_plain_fix_for_split_keys_and_a_command_that_reads_all_records() -> Outcome {
    for is_by_own in [false, true] {
        let (finding, text) = watched(&History::of([JAVA, LIBRDKAFKA.share(30)]), is_by_own)?;
        assert_eq!(finding.fixes.len(), 1, "{text}");
        assert!(text.contains(". Make the librdkafka producers match java"), "{text}");
        assert!(text.ends_with("copartition identify") && !text.contains("-P auto"), "{text}");
    }
    Ok(())
}

#[test]
fn watch_by_the_own_partitioner_changes_no_producer_of_separate_keys() -> Outcome {
    let (finding, text) = watched(&History::of([JAVA, LIBRDKAFKA.family("report")]), true)?;
    assert!(finding.fixes.is_empty() && !text.contains("What to do"), "{text}");
    assert!(text.contains("Change a producer only if the topic is joined"), "{text}");
    Ok(())
}

#[test]
fn watch_says_that_pinned_keys_may_be_meant() -> Outcome {
    for is_by_own in [false, true] {
        let (_, text) = watched(&History { pinned_tenants: 5, ..History::of([JAVA]) }, is_by_own)?;
        assert!(
            text.contains("only if the topic") && text.contains("What to do") != is_by_own,
            "{text}"
        );
    }
    Ok(())
}

#[test]
fn a_history_without_times_does_not_pass_a_stale_count() -> Outcome {
    let growth = Some(Growth { from: 8, day: 10 });
    let topic = History { growth, ..History::of([JAVA, JAVA.stale(8)]) }.topic()?;
    let answer = verified(&topic, Some("8,12"))?;
    assert_eq!((answer.totals.passed, answer.status().exit_code()), (None, 3));
    let text = words(&answer.to_report("orders", 10));
    assert!(text.contains("a producer kept using 8 partitions"), "{text}");
    assert_eq!(verified(&topic, Some(suggested_history(&text)?))?.totals.passed, Some(false));
    Ok(())
}

#[test]
fn the_suggested_history_of_a_grown_topic_passes() -> Outcome {
    let topic =
        History { growth: Some(Growth { from: 8, day: 10 }), ..History::of([JAVA]) }.topic()?;
    assert_eq!(verified(&topic, Some("8,12"))?.totals.passed, Some(true));
    let of_verify = words(&verified(&topic, None)?.to_report("orders", 10));
    for text in [of_verify, commands::identify_text(&topic)?] {
        let history = suggested_history(&text)?;
        assert_eq!(history, "8,12");
        assert_eq!(verified(&topic, Some(history))?.totals.passed, Some(true));
    }
    Ok(())
}

#[test]
fn watch_does_not_take_a_schema_id_of_eight_bytes_for_a_window() -> Outcome {
    let history = draw::plain_history(14056);
    let topic = history.topic()?;
    let watched = commands::watch(&history, &topic, "java")?.number("/wrong_records")?;
    assert_eq!(watched as u64, verified(&topic, None)?.totals.wrong_records);
    Ok(())
}

/// A topic of which some offsets were left out.
struct Stretches<'a>(Reader<'a>);

impl RecordSource for Stretches<'_> {
    fn name(&self) -> &str {
        self.0.name()
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        self.0.read(batch)
    }

    fn info(&self) -> SourceInfo<'_> {
        self.0.info()
    }
}

impl SampledSource for Stretches<'_> {
    fn extent(&self) -> ReadExtent {
        ReadExtent { skipped: 100, ..self.0.extent() }
    }
}

#[test]
fn one_stretch_of_a_backfill_is_no_producer_of_one_partition() -> Outcome {
    let evidence = |other: Producer, is_one_stretch: bool| -> Outcome<String> {
        let both = History::of([JAVA, other.days(10..12)]);
        let mut topic = History { records: 3000, entities: Some(400), ..both }.topic()?;
        let is_then = |time| is_one_stretch && (start_of(10)..start_of(12)).contains(&time);
        topic.records.retain(|record| record.partition == 4 || !is_then(record.time));
        let mut scan = ScanOptions::default().start(1);
        scan.add_topic(&mut Stretches(topic.reader()));
        Ok(scan.finish().topics.remove(0).evidence)
    };
    let backfill = evidence(LIBRDKAFKA.share(300), true)?;
    assert!(backfill.contains("too little was read of the rest"), "{backfill}");
    let pinned = evidence(Producer::new(Always(4)), false)?;
    assert!(pinned.contains("is all on partition 4"), "{pinned}");
    Ok(())
}

#[test]
fn a_scan_since_a_time_does_not_know_the_start() -> Outcome {
    let mut topic = History::of([JAVA, LIBRDKAFKA]).topic()?;
    topic.records.retain(|record| record.time >= start_of(20));
    let mut scan = ScanOptions { since: Some(start_of(20)), ..ScanOptions::default() }.start(1);
    scan.add_topic(&mut topic.reader());
    let report = scan.finish().to_report("cluster", 10);
    let text = words(&report);
    assert!(text.contains(" earlier ") && !text.contains("log start"), "{text}");
    Ok(())
}

#[test]
fn a_history_whose_time_is_a_little_off_leads_to_one_that_passes() -> Outcome {
    let topic =
        History { growth: Some(Growth { from: 8, day: 10 }), ..History::of([JAVA]) }.topic()?;
    let text = words(&verified(&topic, Some("8,12@2026-01-11T03:00:00Z"))?.to_report("orders", 10));
    assert!(text.starts_with("FAIL") && !text.contains("Find the producers"), "{text}");
    assert_eq!(verified(&topic, Some(suggested_history(&text)?))?.totals.passed, Some(true));
    Ok(())
}

#[test]
fn scan_has_one_line_per_topic_and_counts_its_hints() -> Outcome {
    let long = "company.department.team.service.entity.events.v1.production";
    let mut scan = ScanOptions::default().start(4);
    for (name, producers) in [
        (long, vec![JAVA, JAVA.stale(8)]),
        ("mixed", vec![JAVA, LIBRDKAFKA]),
        ("a", vec![JAVA]),
        ("b", vec![LIBRDKAFKA]),
    ] {
        scan.add_topic(&mut History { name, ..History::of(producers) }.topic()?.reader());
    }
    let report = scan.finish().to_report("cluster", 10);
    let [text, details] = [false, true].map(|with_details| {
        report.to_text(TerminalOptions { width: 100, has_color: false, show_details: with_details })
    });
    let rows: Vec<&str> = text.split("\n\n").nth(1).ok_or("no table")?.lines().skip(1).collect();
    assert_eq!(rows.len(), 2, "{text}");
    assert!(rows.iter().all(|row| row.chars().count() <= 100 && row.ends_with(" ago")), "{text}");
    assert!(text.contains("1 hint") && !text.contains("copartition compare"), "{text}");
    assert!(details.contains(long) && details.contains("copartition compare"), "{details}");
    Ok(())
}
