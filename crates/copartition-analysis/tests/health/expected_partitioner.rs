//! Checks the advice of `watch` and `verify`, which compare a topic with an expected partitioner,
//! and what `scan` reports if it reads only some of a topic.
//!
//! `verify --history 8,12` accepts the partition counts that a topic had over time. That flag is
//! unrelated to the model's [`History`]. By default, that has 600 records about 80 entities on 12
//! partitions, and lasts 30 days.
//!
//! `JAVA` and `LIBRDKAFKA` are producers with those clients' default rules, murmur2 and crc32.
//! Unless a test changes it, a producer writes keys such as `user-7` on all days, with a relative
//! weight of 100.

use copartition_analysis::records::{Batch, RecordSource, SourceInfo};
use copartition_analysis::report::{Report, TerminalOptions};
use copartition_analysis::{
    Analysis, AnalysisResult, Error, ReadExtent, SampledSource, ScanOptions, Verified,
    VerifyOptions, WatchFinding,
};

use crate::history::Placement::Always;
use crate::history::{Growth, History, Producer, TODAY, partition_by_rule, start_of};
use crate::key_form::KeyForm::Apicurio;
use crate::support::{JAVA, LIBRDKAFKA};
use crate::topic::{Reader, Topic, fill_batch};
use crate::{TestResult, commands};

/// Renders a report on one line.
fn report_text(report: &Report) -> String {
    let terminal = TerminalOptions { width: 200, has_color: false, show_details: false };
    commands::collapse_whitespace(&report.clone().unabridged().to_text(terminal))
}

/// Runs `watch -P partitioner` on the entire topic as one batch, and returns its first finding and
/// that finding's report.
fn first_watch_finding(history: &History, partitioner: &str) -> TestResult<(WatchFinding, String)> {
    let topic = history.to_topic()?;
    let mut watcher = commands::new_watcher("orders", partitioner, topic.partition_count)?;
    let mut batch = Batch::new();
    fill_batch(&mut batch, &topic.records);
    watcher.add_batch(&batch);
    watcher.try_infer_partitioner();

    // The watcher holds records back for a while, so it is evaluated again a minute later.
    let mut findings =
        [0, 60_000].into_iter().flat_map(|now| watcher.evaluate(topic.partition_count, now));
    let finding = findings.next().ok_or("no finding")?;
    let text = report_text(&finding.to_report());
    Ok((finding, text))
}

/// Runs `verify` against Java's partitioner.
fn verify(topic: &Topic) -> TestResult<Verified> {
    run_verify(topic, VerifyOptions::default())
}

/// Runs `verify --history counts` against Java's partitioner.
fn verify_with_history(topic: &Topic, counts: &str) -> TestResult<Verified> {
    run_verify(topic, VerifyOptions { history: Some(counts.into()), ..VerifyOptions::default() })
}

fn run_verify(topic: &Topic, options: VerifyOptions) -> TestResult<Verified> {
    let mut analysis = options.start(topic.partition_count)?;
    analysis.read_source(&mut topic.reader())?;
    Ok(analysis.finish()?)
}

/// Returns the value of `--history` in the command that a report suggests.
fn suggested_history(text: &str) -> TestResult<&str> {
    let after = text.split_once("--history ").ok_or_else(|| format!("no --history in {text}"))?.1;
    Ok(after.split(' ').next().unwrap_or_default())
}

#[test]
fn watch_and_verify_give_the_same_warning_if_a_fix_moves_unsplit_keys() -> TestResult {
    for history in [
        History::new([LIBRDKAFKA]),
        History::new([JAVA.days(0..15), LIBRDKAFKA.days(15..TODAY)]),
        History::new([JAVA, LIBRDKAFKA.family("report")]),
    ] {
        let (finding, text) = first_watch_finding(&history, "java")?;
        let note = finding.note.unwrap_or_default();
        let warning = note.strip_prefix("in the records read so far, ").ok_or(text.clone())?;
        let verify_report = report_text(&verify(&history.to_topic()?)?.to_report("orders", 10));
        assert!(verify_report.contains(warning), "{warning}\n{verify_report}");
        assert!(text.contains(warning) && text.contains("copartition watch -P auto"), "{text}");
    }
    Ok(())
}

#[test]
fn watch_gives_a_plain_fix_for_split_keys_and_a_command_that_reads_all_records() -> TestResult {
    for partitioner in ["java", "auto"] {
        let (finding, text) =
            first_watch_finding(&History::new([JAVA, LIBRDKAFKA.weight(30)]), partitioner)?;
        assert_eq!(finding.fixes.len(), 1, "{text}");
        assert!(text.contains(". Make the librdkafka producers match java"), "{text}");
        assert!(text.ends_with("copartition identify") && !text.contains("-P auto"), "{text}");
    }
    Ok(())
}

#[test]
fn watch_auto_changes_no_producer_if_the_producers_share_no_keys() -> TestResult {
    let (finding, text) =
        first_watch_finding(&History::new([JAVA, LIBRDKAFKA.family("report")]), "auto")?;
    assert!(finding.fixes.is_empty() && !text.contains("What to do"), "{text}");
    assert!(text.contains("Change a producer only if the topic is joined"), "{text}");
    Ok(())
}

#[test]
fn watch_says_that_pinned_keys_may_be_intentional() -> TestResult {
    for partitioner in ["java", "auto"] {
        let (_, text) = first_watch_finding(
            &History { pinned_entities: 5, ..History::new([JAVA]) },
            partitioner,
        )?;
        assert!(text.contains("only if the topic"), "{text}");
        assert_eq!(text.contains("What to do"), partitioner == "java", "{text}");
    }
    Ok(())
}

#[test]
fn verify_with_undated_counts_does_not_pass_a_stale_producer() -> TestResult {
    let growth = Some(Growth { old_count: 8, day: 10 });
    let topic = History { growth, ..History::new([JAVA, JAVA.stale_count(8)]) }.to_topic()?;
    let verified = verify_with_history(&topic, "8,12")?;
    assert_eq!((verified.totals.passed, verified.status().exit_code()), (None, 3));

    let text = report_text(&verified.to_report("orders", 10));
    assert!(text.contains("a producer kept using 8 partitions"), "{text}");
    assert_eq!(verify_with_history(&topic, suggested_history(&text)?)?.totals.passed, Some(false));
    Ok(())
}

#[test]
fn the_suggested_history_of_a_grown_topic_passes() -> TestResult {
    let topic = History { growth: Some(Growth { old_count: 8, day: 10 }), ..History::new([JAVA]) }
        .to_topic()?;
    assert_eq!(verify_with_history(&topic, "8,12")?.totals.passed, Some(true));

    let verify_report = report_text(&verify(&topic)?.to_report("orders", 10));
    for text in [verify_report, commands::identify_text(&topic)?] {
        let history = suggested_history(&text)?;
        assert_eq!(history, "8,12");
        assert_eq!(verify_with_history(&topic, history)?.totals.passed, Some(true));
    }
    Ok(())
}

/// With an id of three digits, keys with Apicurio's prefix have 18 bytes. They then look like a
/// window store's keys: an inner key of six zeros, a timestamp and a sequence number.
#[test]
fn watch_does_not_take_a_schema_id_of_eight_bytes_for_a_window() -> TestResult {
    // The busier producer uses the partition of that supposed inner key.
    let partition = partition_by_rule("murmur2", &[0; 6], 12)?;
    let producers = [JAVA, Producer::new(Always(partition)).weight(400)];
    let history = History::new(producers.map(|producer| producer.form(Apicurio(1))));
    let history = History { entity_count: None, ..history };
    let mut topic = history.to_topic()?;
    topic.records.retain(|record| record.entity.number >= 100);

    let mut misplaced_records = 0;
    for record in &topic.records {
        let key = record.key.as_deref().ok_or("no key")?;
        misplaced_records += u64::from(partition_by_rule("murmur2", key, 12)? != record.partition);
    }

    let wrong_in_watch = commands::watch(&history, &topic, "java")?.integer_at("/wrong_records")?;
    assert_eq!(wrong_in_watch as u64, misplaced_records);
    assert_eq!(verify(&topic)?.totals.wrong_records, misplaced_records);
    Ok(())
}

/// A reader that tells `scan` that it has skipped some offsets of the topic.
struct SampledReader<'a>(Reader<'a>);

impl RecordSource for SampledReader<'_> {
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

impl SampledSource for SampledReader<'_> {
    fn extent(&self) -> ReadExtent {
        ReadExtent { skipped: 100, ..self.0.extent() }
    }
}

#[test]
fn a_backfill_sampled_on_one_partition_is_not_taken_for_a_fixed_partition() -> TestResult {
    let topic_with = |producer: Producer| {
        let history = History::new([JAVA, producer.days(10..12)]);
        History { record_count: 3000, entity_count: Some(400), ..history }.to_topic()
    };
    let evidence = |topic: &Topic| {
        let mut scan = ScanOptions::default().start(1);
        scan.add_topic(&mut SampledReader(topic.reader()));
        scan.finish().topics.remove(0).evidence
    };

    // During the backfill, the sample has only partition 4.
    let mut topic = topic_with(LIBRDKAFKA.weight(300))?;
    let backfill_period = start_of(10)..start_of(12);
    topic
        .records
        .retain(|record| record.partition == 4 || !backfill_period.contains(&record.timestamp));
    let backfill = evidence(&topic);
    assert!(backfill.contains("too little was read of the rest"), "{backfill}");

    let pinned = evidence(&topic_with(Producer::new(Always(4)))?);
    assert!(pinned.contains("is all on partition 4"), "{pinned}");
    Ok(())
}

#[test]
fn scan_with_since_does_not_claim_that_a_fault_began_at_the_log_start() -> TestResult {
    let mut topic = History::new([JAVA, LIBRDKAFKA]).to_topic()?;
    topic.records.retain(|record| record.timestamp >= start_of(20));
    let mut scan = ScanOptions { since: Some(start_of(20)), ..ScanOptions::default() }.start(1);
    scan.add_topic(&mut topic.reader());
    let report = scan.finish().to_report("cluster", 10);
    let text = report_text(&report);
    assert!(text.contains(" earlier ") && !text.contains("log start"), "{text}");
    Ok(())
}

#[test]
fn verify_with_a_slightly_wrong_growth_time_does_not_suggest_dropping_the_time() -> TestResult {
    let topic = History { growth: Some(Growth { old_count: 8, day: 10 }), ..History::new([JAVA]) }
        .to_topic()?;
    let text = report_text(
        &verify_with_history(&topic, "8,12@2026-01-11T03:00:00Z")?.to_report("orders", 10),
    );
    assert!(text.starts_with("FAIL") && !text.contains("the unexplained records"), "{text}");
    assert!(!text.contains("--history") && text.ends_with("copartition identify"), "{text}");
    Ok(())
}

#[test]
fn a_suggested_history_keeps_the_given_time() -> TestResult {
    let topic = History {
        earlier_growth: Some(Growth { old_count: 5, day: 5 }),
        growth: Some(Growth { old_count: 8, day: 10 }),
        ..History::new([JAVA])
    }
    .to_topic()?;
    let verified = verify_with_history(&topic, &format!("8,12@{}", start_of(10)))?;
    let text = report_text(&verified.to_report("orders", 10));
    let history = suggested_history(&text)?;
    assert!(history.starts_with("5,8,12@2026-01-11T00:00:00"), "{text}");
    assert_eq!(verify_with_history(&topic, history)?.totals.passed, Some(true));
    Ok(())
}

#[test]
fn a_history_needs_a_time_if_no_record_uses_the_new_count() -> TestResult {
    let growth = Some(Growth { old_count: 8, day: 10 });
    let idle = History { growth, ..History::new([JAVA.days(0..10)]) }.to_topic()?;
    let stale = History { growth, ..History::new([JAVA.stale_count(8)]) }.to_topic()?;

    for (topic, passes) in [(idle, true), (stale, false)] {
        let verified = verify_with_history(&topic, "8,12")?;
        assert_eq!((verified.totals.passed, verified.status().exit_code()), (None, 3));
        let text = report_text(&verified.to_report("orders", 10));
        assert!(text.contains("Add the time of the change to --history"), "{text}");

        let verify_report = report_text(&verify(&topic)?.to_report("orders", 10));
        for text in [verify_report, commands::identify_text(&topic)?] {
            let history = suggested_history(&text)?;
            assert_eq!(history, "8,12@TIME");
            let history = history.replace("TIME", &start_of(10).to_string());
            assert_eq!(verify_with_history(&topic, &history)?.totals.passed, Some(passes));
        }

        // A mirror of a topic with 8 partitions has the same records, and is checked with `-n 8`.
        let mirror = Topic { partition_count: 8.try_into()?, ..topic };
        assert_eq!(verify(&mirror)?.totals.passed, Some(true));
    }
    Ok(())
}

#[test]
fn scan_has_one_line_per_topic_and_counts_its_hints() -> TestResult {
    let long_name = "company.department.team.service.entity.events.v1.production";
    let mut scan = ScanOptions::default().start(4);
    for (name, producers) in [
        (long_name, vec![JAVA, JAVA.stale_count(8)]),
        ("mixed", vec![JAVA, LIBRDKAFKA]),
        ("a", vec![JAVA]),
        ("b", vec![LIBRDKAFKA]),
    ] {
        scan.add_topic(&mut History { name, ..History::new(producers) }.to_topic()?.reader());
    }

    let report = scan.finish().to_report("cluster", 10);
    let [text, details] = [false, true].map(|show_details| {
        report.to_text(TerminalOptions { width: 100, has_color: false, show_details })
    });
    let rows: Vec<&str> = text.split("\n\n").nth(1).ok_or("no table")?.lines().skip(1).collect();
    assert_eq!(rows.len(), 2, "{text}");
    assert!(rows.iter().all(|row| row.chars().count() <= 100 && row.ends_with(" ago")), "{text}");
    assert!(text.contains("1 hint") && !text.contains("copartition compare"), "{text}");
    assert!(text.contains("see --details") && !details.contains("--details"), "{details}");
    assert!(details.contains(long_name) && details.contains("copartition compare"), "{details}");
    Ok(())
}

/// Most of Java's records repeat a key, and come before the first misplaced record.
#[test]
fn verify_and_identify_give_the_same_times_if_only_the_last_records_are_misplaced() -> TestResult {
    let history = History::new([JAVA.days(0..TODAY - 1), LIBRDKAFKA.days(TODAY - 1..TODAY)]);
    let topic = history.to_topic()?;
    // Only `verify` changes the new producer, and adds when that was last seen.
    let times = |report: &str| -> TestResult<String> {
        let line = report.lines().find(|line| line.starts_with("when")).ok_or(report)?;
        let clauses = line.split("; ").filter(|clause| !clause.starts_with("last seen"));
        Ok(clauses.collect())
    };

    let verified = commands::verify(&topic)?;
    let identified = commands::identify(&topic)?;
    assert_eq!(times(&verified.report)?, times(&identified.report)?);
    Ok(())
}
