//! Pins each command's result for each well-known kind of topic. This file builds the topics, and
//! `kinds.txt` has the expected table.
//!
//! Scripts rely on these results, so no command regenerates the table. Change a cell by hand, and
//! explain in the commit why the old result was wrong.
//!
//! By default, a history has 600 records about 80 entities on 12 partitions, and lasts the 30 days
//! `0..TODAY`. A producer writes keys such as `user-7` on all days, with a weight of 100, which is
//! its traffic relative to other producers. Only producers of one `family` share entities, and
//! pinned entities go to partition 0 whatever the producer's placement is.

use std::collections::BTreeSet;

use crate::TestResult;
use crate::commands::{self, CommandOutput};
use crate::first_screen;
use crate::history::Placement::{Always, Coordinator, Custom, InnerKey, Modulo, Random};
use crate::history::{Growth, History, Producer, TODAY};
use crate::key_form::KeyForm::{self, *};
use crate::support::{JAVA, LIBRDKAFKA, SARAMA};

/// The header row of `kinds.txt`.
const COLUMNS: [&str; 9] = [
    "kind",
    "scan",
    "identify",
    "fixes of identify",
    "verify",
    "split-keys",
    "compare",
    "watch",
    "watch -p auto",
];

#[test]
fn each_kind_of_topic_gets_its_pinned_results() -> TestResult {
    commands::stop_the_clock();
    let kinds = [one_producer(), partitioners(), growth(), key_forms(), internal_topics(), joins()];
    let mut rows = vec![COLUMNS.map(String::from).to_vec()];
    let mut screen_problems = Vec::new();
    for kind in kinds.iter().flatten() {
        rows.push(kind.to_row(&mut screen_problems)?);
    }
    assert!(screen_problems.is_empty(), "{}", screen_problems.join("\n"));

    let lines = include_str!("kinds.txt").lines();
    let pinned: Vec<Vec<&str>> = lines
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| line.split('|').map(str::trim).collect())
        .collect();

    let mut changes = Vec::new();
    for row in &rows {
        let name = row.first().ok_or("a row is empty")?.as_str();
        match pinned.iter().find(|cells| cells.first() == Some(&name)) {
            Some(cells) if cells.len() == row.len() => {
                for ((column, expected), actual) in COLUMNS.iter().zip(cells).zip(row) {
                    if expected != actual {
                        changes.push(format!("{name} | {column} | {expected} -> {actual}"));
                    }
                }
            }
            _ => changes.push(format!("not in the table: {}", row.join(" | "))),
        }
    }
    assert!(changes.is_empty(), "results differ from kinds.txt:\n{}", changes.join("\n"));
    assert_eq!(pinned.len(), rows.len(), "kinds.txt has a row that no kind has");
    Ok(())
}

/// A topic that has one row in the table.
struct TopicKind {
    /// The row's first cell.
    name: &'static str,
    history: History,
    /// The key form of the healthy topic with which `compare` compares this topic.
    joined_form: KeyForm,
}

impl TopicKind {
    /// Runs the table's commands, and returns the cells in the order of [`COLUMNS`].
    /// Adds what is wrong with their first screens to `screen_problems`.
    fn to_row(&self, screen_problems: &mut Vec<String>) -> TestResult<Vec<String>> {
        let (history, topic) = (&self.history, self.history.to_topic()?);
        let joined = History {
            name: "customers",
            partition_count: history.partition_count,
            entity_count: history.entity_count,
            ..History::new([JAVA.form(self.joined_form)])
        };
        let identified = commands::identify(&topic)?;
        let compared = commands::compare(&joined.to_topic()?, &topic)?;
        let scanned = commands::scan(&topic)?;
        let verified = commands::verify(&topic)?;
        let split = commands::split_keys(&topic)?;

        let outputs = [&scanned, &identified, &verified, &split, &compared];
        screen_problems.extend(first_screen::find_problems(&outputs, scanned.exit_code == 1));
        Ok(vec![
            self.name.into(),
            cell(&scanned, &["/topics/0/state", "/topics/0/finding"])?,
            cell(&identified, &["/verdict"])?,
            fixes_cell(&identified)?,
            cell(&verified, &["/passed"])?,
            split_keys_cell(&split)?,
            cell(&compared, &["/comparisons/0/copartitioned"])?,
            watch_cell(&commands::watch(history, &topic, "java")?)?,
            watch_cell(&commands::watch(history, &topic, "auto")?)?,
        ])
    }
}

/// Returns a cell with the exit code and the values at some JSON pointers.
fn cell(output: &CommandOutput, pointers: &[&str]) -> TestResult<String> {
    let values: TestResult<Vec<_>> =
        pointers.iter().map(|pointer| output.text_at(pointer)).collect();
    Ok(format_cell(output, values?))
}

/// Returns a cell such as `crc32 to java`, or `-` if `identify` has no fix.
fn fixes_cell(identified: &CommandOutput) -> TestResult<String> {
    let fixes = identified
        .array_field("/fixes", "rule")?
        .into_iter()
        .zip(identified.array_field("/fixes", "like")?);
    let fixes: Vec<_> = fixes.map(|(rule, target)| format!("{rule} to {target}")).collect();
    Ok(if fixes.is_empty() { "-".into() } else { fixes.join(", ") })
}

/// Returns a cell with the exit code and the types of problem that `split-keys` found.
fn split_keys_cell(output: &CommandOutput) -> TestResult<String> {
    let counts = [
        ("split", output.integer_at("/split_keys")?),
        ("undead", output.integer_at("/undead_keys")?),
        ("inner", output.integer_at("/split_inner_keys")?),
        ("encodings", output.array_len("/two_encodings")?),
    ];
    let found = counts.into_iter().filter(|(_, count)| *count > 0);
    Ok(format_cell(output, found.map(|(name, _)| name.into())))
}

/// Returns a cell with the exit code and the distinct findings of `watch`. `unjudged` means that it
/// found no partitioner to check against.
fn watch_cell(output: &CommandOutput) -> TestResult<String> {
    let mut words = BTreeSet::from_iter(output.array_field("/findings", "finding")?);
    if output.text_at("/partitioner")? == "null" {
        words.insert("unjudged".into());
    }
    Ok(format_cell(output, words))
}

/// Joins the exit code and `words` with spaces.
fn format_cell(output: &CommandOutput, words: impl IntoIterator<Item = String>) -> String {
    words.into_iter().fold(output.exit_code.to_string(), |cell, word| format!("{cell} {word}"))
}

/// Creates a row whose topic is compared with a topic in its first producer's key form.
fn kind(name: &'static str, history: History) -> TopicKind {
    let joined_form = history.producers.first().map_or(Text, |producer| producer.form);
    TopicKind { name, history, joined_form }
}

/// Creates a row for the default history with these producers.
fn written_by(name: &'static str, producers: impl Into<Vec<Producer>>) -> TopicKind {
    kind(name, History::new(producers))
}

pub(crate) fn compacted(history: History) -> History {
    History { is_compacted: true, ..history }
}

fn with_unique_ids(history: History) -> History {
    History { entity_count: None, ..history }
}

fn with_entities(entity_count: u32, history: History) -> History {
    History { entity_count: Some(entity_count), ..history }
}

/// Returns the topics that have one placement for all their non-empty keys, apart from pinned
/// entities.
fn one_producer() -> Vec<TopicKind> {
    let by_java = || History::new([JAVA]);
    vec![
        kind("java", by_java()),
        kind("java, compacted", compacted(by_java())),
        kind("java, unique keys", with_unique_ids(by_java())),
        kind("java, 2 keys", with_entities(2, by_java())),
        kind("java, one partition", History { partition_count: 1, ..by_java() }),
        kind("java, pinned tenants", History { pinned_entities: 4, ..by_java() }),
        kind("no records", History { record_count: 0, ..by_java() }),
        written_by("crc32", [LIBRDKAFKA]),
        written_by("crc32, Avro", [LIBRDKAFKA.form(Avro(1))]),
        written_by("number modulo count", [Producer::new(Modulo).form(Digits)]),
        written_by("custom partitioner", [Producer::new(Custom)]),
        kind(
            "custom partitioner, unique keys",
            with_unique_ids(History::new([Producer::new(Custom)])),
        ),
        written_by("keys ignored", [Producer::new(Random)]),
        written_by("all keys on partition 0", [Producer::new(Always(0))]),
        written_by("null keys", [Producer::new(Random).form(Null)]),
        written_by("null keys on one partition", [JAVA, Producer::new(Always(0)).form(Null)]),
        written_by("empty keys on one partition", [JAVA, JAVA.form(Empty)]),
        written_by("only empty keys", [JAVA.form(Empty)]),
    ]
}

/// Returns the topics whose producers use different partitioners.
fn partitioners() -> Vec<TopicKind> {
    let both = |weight| History::new([JAVA, LIBRDKAFKA.weight(weight)]);

    let deletes = Producer { sends_only_tombstones: true, ..LIBRDKAFKA.weight(20).days(27..TODAY) };
    vec![
        kind("java and crc32", both(50)),
        kind("java and crc32, compacted", compacted(both(50))),
        kind(
            "java and rare crc32",
            History {
                record_count: 2000,
                ..History::new([JAVA.weight(700), LIBRDKAFKA.weight(1)])
            },
        ),
        written_by("crc32 and a little java", [LIBRDKAFKA, JAVA.weight(6)]),
        kind("java and crc32, 6 busy keys", with_entities(6, both(50))),
        kind("java and a little crc32, 12 busy keys", with_entities(12, both(3))),
        kind(
            "three partitioners, unique keys",
            with_unique_ids(History::new([JAVA, LIBRDKAFKA, SARAMA])),
        ),
        written_by("java and crc32, keys never meet", [JAVA, LIBRDKAFKA.family("report")]),
        written_by(
            "crc32 until a week ago, then java",
            [LIBRDKAFKA.days(0..23), JAVA.days(23..TODAY)],
        ),
        written_by(
            "java until a week ago, then crc32",
            [JAVA.days(0..23), LIBRDKAFKA.days(23..TODAY)],
        ),
        written_by("java, and a backfill by crc32", [JAVA, LIBRDKAFKA.days(12..15)]),
        kind("java, and deletes by crc32", compacted(History::new([JAVA, deletes]))),
        written_by("java, and strays on partition 0", [JAVA, Producer::new(Always(0)).weight(2)]),
    ]
}

/// Returns the topics that were written with more than one partition count.
fn growth() -> Vec<TopicKind> {
    let grown = |day, history| History { growth: Some(Growth { old_count: 6, day }), ..history };
    let by_java = || History::new([JAVA]);
    let stale = with_entities(400, History::new([JAVA, JAVA.stale_count(12).weight(4)]));
    vec![
        kind("grown", grown(15, by_java())),
        kind("grown, compacted", compacted(grown(15, by_java()))),
        kind("grown, unique keys", with_unique_ids(grown(15, by_java()))),
        kind("grown, idle since", grown(TODAY, by_java())),
        kind("grown, idle since, compacted", compacted(grown(TODAY, by_java()))),
        kind("grown, idle since, unique keys", with_unique_ids(grown(TODAY, by_java()))),
        kind(
            "grown, one producer keeps the old count",
            grown(15, History::new([JAVA, JAVA.stale_count(6).weight(20)])),
        ),
        kind(
            "never grown, one producer has a stale count",
            History { partition_count: 18, record_count: 1200, ..stale },
        ),
    ]
}

/// Returns the topics with one key form, with a switch to a second form, or with a rare second
/// form.
fn key_forms() -> Vec<TopicKind> {
    let one_form = |name, form| written_by(name, [JAVA.form(form)]);
    let switched = |name, old, new| {
        written_by(name, [JAVA.form(old).days(0..20), JAVA.form(new).days(20..TODAY)])
    };
    let with_rare_form =
        |name, usual, rare| written_by(name, [JAVA.form(usual), JAVA.form(rare).weight(5)]);
    vec![
        one_form("Avro", Avro(1)),
        one_form("Protobuf", Protobuf),
        one_form("Glue", Glue(1)),
        one_form("Apicurio", Apicurio(1)),
        one_form("JSON", Json),
        one_form("JSON with spaces", SpacedJson),
        one_form("JSON in an envelope", Envelope),
        one_form("UUID", Uuid),
        one_form("UUID as bytes", UuidBytes),
        one_form("long", Long),
        one_form("different ids that differ in case", Base62),
        switched("Avro, new schema id", Avro(1), Avro(2)),
        switched("Glue, new schema version", Glue(1), Glue(2)),
        switched("Apicurio, new schema id", Apicurio(1), Apicurio(2)),
        switched("JSON, envelope turned off", Envelope, Json),
        switched("JSON, spaces dropped", SpacedJson, Json),
        switched("UUID, then upper case", Uuid, UpperUuid),
        switched("digits, then long", Digits, Long),
        with_rare_form("Protobuf, some without index", Protobuf, ProtobufWithoutIndex),
        with_rare_form("UUID as bytes, some in .NET's order", UuidBytes, GuidBytes),
        with_rare_form("text, some with a trailing space", Text, TrailingSpace),
        with_rare_form("text, some with a trailing newline", Text, TrailingNewline),
        with_rare_form("text, some capitalized", Text, Capitalized),
        with_rare_form("leading zeros, some without", LeadingZeros, Digits),
    ]
}

/// Returns the internal topics of Kafka and Kafka Streams, and dead-letter topics.
fn internal_topics() -> Vec<TopicKind> {
    let named = |name, topic, producers: &[Producer]| TopicKind {
        name,
        history: History { name: topic, ..History::new(producers) },
        joined_form: Text,
    };
    let streams = |form| Producer::new(InnerKey).form(form);
    let broker_topic = |name, form| {
        let history = History::new([Producer::new(Coordinator).form(form)]);
        kind(name, History { name, partition_count: 50, ..history })
    };
    let two_sources = [JAVA.stale_count(6), LIBRDKAFKA.stale_count(6).family("report")];
    let with_headers =
        two_sources.clone().map(|source| Producer { has_source_partition_header: true, ..source });
    let two_forms = [JAVA.form(Digits), JAVA.form(Long).family("product")];
    vec![
        broker_topic("__consumer_offsets", OffsetCommit),
        broker_topic("__transaction_state", Transaction),
        named("windows", "counts", &[streams(Window)]),
        named("windows, copied by a plain producer", "counts", &[JAVA.form(Window)]),
        named("window store", "shop-window-changelog", &[streams(WindowStore)]),
        named(
            "window store, and a foreign producer",
            "shop-window-changelog",
            &[streams(WindowStore), JAVA.weight(2)],
        ),
        named("join store", "shop-this-join-store-changelog", &[streams(JoinStore)]),
        named("session store", "shop-session-changelog", &[streams(Session)]),
        named("foreign-key store", "shop-subscription-store-changelog", &[streams(ForeignKey)]),
        named("dead letters", "orders.DLT", &[JAVA]),
        named("dead letters of a smaller topic", "orders.DLT", &[JAVA.stale_count(6)]),
        named("dead letters of two topics", "shared.DLT", &two_sources),
        named("dead letters of two topics, with headers", "failed", &with_headers),
        named("dead letters with digits and with longs", "dlq-sink", &two_forms),
    ]
}

/// Returns healthy topics that are compared with a topic that has their entities in another form.
fn joins() -> Vec<TopicKind> {
    let joined =
        |name, form, joined_form| TopicKind { joined_form, ..written_by(name, [JAVA.form(form)]) };
    vec![
        joined("Avro, joined with another schema id", Avro(2), Avro(1)),
        joined("Avro, joined with text", Avro(1), Text),
        joined("JSON, joined with an envelope", Json, Envelope),
        joined("JSON, joined with JSON with spaces", Json, SpacedJson),
        joined("long, joined with digits", Long, Digits),
    ]
}
