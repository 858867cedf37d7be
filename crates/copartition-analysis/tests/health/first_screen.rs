//! Checks what a user sees without `--details`, in a terminal of 80 columns.

use crate::commands::{self, CommandOutput, collapse_whitespace};
use crate::history::{History, Popularity, TODAY};
use crate::promises::Trial;
use crate::support::{JAVA, LIBRDKAFKA, assert_contains, assert_not_contains, day_at, identify};
use crate::{TestResult, kinds};

const MAX_ROWS: usize = 24;
const COLUMNS: usize = 80;

/// Phrases of the numbered steps, each with what the first screen must then say.
const SUMMARIES: [(&str, &str); 8] = [
    ("Stop all producers", "stop all producers and let the consumers catch up"),
    ("applies to all its topics", "other topics"),
    ("Raise delete.retention.ms", "tombstones expire"),
    ("you can keep the topic", "keep it, unless"),
    ("Create the topic NEW", "copy it to a new topic"),
    ("deliberately keeps related keys together", "keep its partitioner"),
    ("What to do", " fix "),
    ("What to do", "add --details"),
];

impl CommandOutput {
    /// Counts the rows of the first screen, including those of commands that the terminal wraps.
    /// The list of `split-keys` is its result, and may exceed the screen.
    fn count_rows(&self) -> usize {
        let is_list = |block: &str| {
            block.contains("last record\nkey ") || block.ends_with("keys are not shown.")
        };
        let blocks: Vec<&str> = self.screen.split("\n\n").filter(|block| !is_list(block)).collect();
        blocks.join("\n\n").lines().map(|line| line.chars().count().div_ceil(COLUMNS).max(1)).sum()
    }

    /// Returns the first screen's summary of the faults on one line, if it has one.
    fn summary(&self) -> Option<String> {
        let mut blocks = self.screen.split("\n\n");
        let (summary, _) = blocks.find_map(|block| block.split_once("\nsteps "))?;
        Some(collapse_whitespace(summary))
    }

    /// Returns whether the details have the summary of `other`.
    fn repeats_summary_of(&self, other: &Self) -> bool {
        other.summary().is_none_or(|summary| collapse_whitespace(&self.details).contains(&summary))
    }

    fn opens_like_a_healthy_topic(&self) -> bool {
        let headline = self.screen.trim_start_matches("orders: ");
        let openings = ["matches", "each key is on one", "PASS", "no fault", "a dead-letter"];
        openings.iter().any(|opening| headline.starts_with(opening))
    }

    fn has_false_pass(&self) -> bool {
        self.exit_code != 0 && (self.screen.contains("PASS") || self.details.contains("PASS"))
    }

    fn summarizes_its_steps(&self) -> bool {
        let screen = collapse_whitespace(&self.screen);
        SUMMARIES
            .iter()
            .all(|(step, summary)| !self.report.contains(step) || screen.contains(summary))
    }
}

impl Trial<'_> {
    /// Checks the promises that also hold for a topic with several faults, which needs more rows.
    pub(crate) fn check_first_screen(&mut self) {
        let outputs = [&self.scan, &self.identify, &self.verify, &self.split_keys];
        let has_false_pass = outputs.iter().any(|output| output.has_false_pass());
        let has_summaries = outputs.iter().all(|output| output.summarizes_its_steps());
        let has_one_summary = self.scan.repeats_summary_of(&self.identify)
            && outputs.iter().all(|output| output.repeats_summary_of(output));
        let looks_healthy = outputs
            .iter()
            .any(|output| output.exit_code == 1 && output.opens_like_a_healthy_topic());

        self.record_invariant("only a report that passes says PASS", true, !has_false_pass);
        self.record_invariant("the first screen has the fix and the warnings", true, has_summaries);
        self.record_invariant(
            "the details and scan have the summary of the first screen",
            self.identify.summary().is_some(),
            has_one_summary,
        );
        let is_faulty = self.scan.exit_code == 1;
        self.record_invariant(
            "a fault does not open like a healthy topic",
            is_faulty,
            !looks_healthy,
        );
    }
}

/// Describes what is wrong with the first screens of one of the well-known topics in [`kinds`].
pub(crate) fn find_problems(outputs: &[&CommandOutput], is_faulty: bool) -> Vec<String> {
    let mut problems = Vec::new();
    for output in outputs {
        let rows = output.count_rows();
        let reports_fault = is_faulty && output.exit_code == 1;
        for (problem, exists) in [
            ("is too long", output.exit_code == 1 && rows > MAX_ROWS),
            ("opens like a healthy topic", reports_fault && output.opens_like_a_healthy_topic()),
            ("says PASS", output.has_false_pass()),
            ("lacks a part of the steps", !output.summarizes_its_steps()),
        ] {
            if exists {
                problems.push(format!("this report of {rows} rows {problem}:\n{}", output.screen));
            }
        }
    }
    problems
}

#[test]
fn the_first_screen_says_who_since_when_and_what_to_set() -> TestResult {
    let topic = History::new([JAVA, LIBRDKAFKA.days(20..TODAY)]).to_topic()?;
    for command in [commands::identify, commands::verify, commands::split_keys] {
        let screen = collapse_whitespace(&command(&topic)?.screen);
        assert_contains(&screen, "fault split keys are read out of order");
        assert_contains(&screen, "when since 20");
        assert_contains(&screen, "make the librdkafka producers match java");
        assert_contains(&screen, "'partitioner': 'murmur2_random'");
    }
    Ok(())
}

#[test]
fn a_wrong_producer_that_wrote_last_is_not_called_silent() -> TestResult {
    let history = History::new([JAVA.days(0..20), LIBRDKAFKA.days(20..TODAY)]);
    let verified = commands::verify(&history.to_topic()?)?;
    for text in [verified.screen, verified.details, verified.page] {
        let text = collapse_whitespace(&text);
        assert_contains(&text, "make the librdkafka producers match java");
        assert_contains(&text, "last seen: ");
        assert_not_contains(&text, "days before the newest record");
    }
    Ok(())
}

#[test]
fn a_change_of_client_is_dated_and_says_whether_keys_still_move() -> TestResult {
    for (entities, popularity, are_moving) in [
        (1000, Popularity::Equal, true),
        (30, Popularity::Equal, false),
        (300, Popularity::ShortLived, false),
    ] {
        let history = History::new([JAVA.days(0..20), LIBRDKAFKA.days(20..TODAY)]);
        let topic =
            History { record_count: 3000, entity_count: Some(entities), popularity, ..history }
                .to_topic()?;
        let (identified, scanned) = (commands::identify(&topic)?, commands::scan(&topic)?);
        for text in [&identified.screen, &identified.details, &identified.page, &scanned.page] {
            let text = collapse_whitespace(text);
            assert_contains(&text, "the partitioner changed from java to librdkafka at 2026-01-21");
            assert_contains(&text, "if java producers remain, make them match librdkafka");
            assert_not_contains(&text, "before the newest record");
            assert_eq!(text.contains("keys are still moving"), are_moving, "{text}");
        }
        assert_eq!(scanned.screen.contains("still moving"), are_moving);

        // In JSON, the conflict still ends with Java's last record.
        assert_eq!(day_at(&identified, "/findings/0/last_seen")?, 19);
    }
    Ok(())
}

#[test]
fn a_page_has_the_fix_before_its_tables_and_steps() -> TestResult {
    let topic = History::new([JAVA, LIBRDKAFKA]).to_topic()?;
    for command in [commands::identify, commands::verify, commands::split_keys] {
        let page = command(&topic)?.page;
        for element in ["<table", "<ol>"] {
            assert_contains(page.split_once(element).ok_or(element)?.0, "murmur2_random");
        }
    }
    Ok(())
}

#[test]
fn split_keys_lists_ten_keys_without_any_option() -> TestResult {
    let screen = commands::split_keys(&History::new([JAVA, LIBRDKAFKA]).to_topic()?)?.screen;
    assert_eq!(screen.lines().filter(|line| line.starts_with("key user-")).count(), 10);
    Ok(())
}

#[test]
fn the_repair_in_place_comes_first_unless_the_topic_is_compacted() -> TestResult {
    let history = History::new([JAVA, LIBRDKAFKA]);
    let plain = identify(&history)?;
    assert_contains(&plain.screen, "keep it, unless it is joined");
    assert_not_contains(&plain.screen, "tombstones");
    let (before_steps, _) = plain.details.split_once("What to do").ok_or("there are no steps")?;
    assert_contains(before_steps, "you can keep the topic");

    let compacted = identify(&kinds::compacted(history))?;
    assert_contains(&compacted.screen, "it is compacted, so you must copy it");
    assert_not_contains(&compacted.details, "you can keep the topic");
    Ok(())
}

#[test]
fn a_column_without_room_leaves_the_header_on_one_line() -> TestResult {
    let details = identify(&History::new([JAVA, LIBRDKAFKA.days(10..20)]))?.details;
    assert_contains(&details, "  period\nmurmur2 ");
    assert_contains(&details, "\n  clients: librdkafka");
    Ok(())
}
