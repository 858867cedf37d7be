//! Tests the pages: they have the numbers of the analysis, and no markup from keys.

use copartition::{PartitionCount, Partitioner, Placement, resolve};
use copartition_analysis::records::{RecordMetadata, RecordSource};
use copartition_analysis::report::Report;
use copartition_analysis::{
    Analysis, AnalysisResult, Identified, KeyDisplay, MoveCounter, ObservedTopic, Partitioning,
    SimulatedAssigner, Spread, SpreadCounter, TopicToCompare, Verified, VerifyOptions, compare,
    find_split_keys, format_timestamp, identify, redacted_digest,
};
use copartition_input::{InputFormat, ReadOptions, open};

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

/// Keys that would be markup, or that would look like another key.
const HOSTILE: [&str; 6] = [
    "</style></title><script>alert(1)</script>",
    "\"><img src=x onerror=alert(1)>",
    "' onload='alert(1)",
    "user\u{202e}1-resu\u{2066}",
    "nul\u{0}bell\u{7}escape\u{1b}[31m\u{85}",
    "zero\u{200b}width\u{feff}\u{e0041}",
];

fn count(n: i64) -> Result<PartitionCount> {
    Ok(PartitionCount::try_from(n)?)
}

/// A topic whose keys java and librdkafka placed, some of them both; each on its own label.
fn observed(keys: &[&str], n: i64) -> Result<ObservedTopic> {
    let mut observed = ObservedTopic::new(count(n)?, usize::MAX);
    observed.read_source(topic_of_two(keys, n)?.as_mut())?;
    Ok(observed)
}

fn verified(keys: &[&str], n: i64, shown: &KeyDisplay) -> Result<Verified> {
    let mut verify =
        VerifyOptions { key_display: *shown, ..Default::default() }.start(count(n)?)?;
    verify.read_source(topic_of_two(keys, n)?.as_mut())?;
    Ok(verify.finish()?)
}

fn topic_of_two(keys: &[&str], n: i64) -> Result<Box<dyn RecordSource>> {
    let (n, mut csv) = (count(n)?, String::from("key,partition,by,offset,at,value\n"));
    let rows = keys.iter().map(|key| key.to_string()).chain((0..60).map(|i| format!("user-{i}")));
    for (i, key) in rows.enumerate() {
        for (name, label) in [("java", "orders"), ("librdkafka", "<b>billing</b>")] {
            let placed = Partitioner::named(name)?.place(Some(key.as_bytes()), n);
            let (Placement::Partition(partition), quoted) = (placed, key.replace('"', "\"\""))
            else {
                continue;
            };
            let (at, value) = (1_796_004_608_500 + i * 60_000, if i % 2 == 0 { label } else { "" });
            csv += &format!("\"{quoted}\",{partition},{label},{i},{at},{value}\n");
        }
    }
    let named = |name: &str| Some(name.to_string());
    let fields = ReadOptions {
        key_field: Some("key".into()),
        partition_field: named("partition"),
        offset_field: named("offset"),
        timestamp_field: named("at"),
        value_field: named("value"),
        group_by: copartition_analysis::records::LabelSource::from_name("field:by"),
        null_token: Some(Vec::new()),
        ..ReadOptions::default()
    };
    let input = Box::new(std::io::Cursor::new(csv.into_bytes()));
    Ok(open(InputFormat::Csv, "topic.csv", input, &fields)?)
}

fn lines(keys: &[&str]) -> Result<Box<dyn RecordSource>> {
    // A line feed would be two keys.
    let text: String = keys.iter().map(|key| format!("{key}\n")).collect();
    let input = Box::new(std::io::Cursor::new(text.into_bytes()));
    Ok(open(InputFormat::Lines, "keys.txt", input, &ReadOptions::default())?)
}

fn spread_of(keys: &[&str], n: i64, shown: &KeyDisplay) -> Result<Spread> {
    let mut counter =
        SpreadCounter::new(&resolve("java")?, count(n)?, SimulatedAssigner::Apart, 0)?;
    counter.read_source(lines(keys)?.as_mut())?;
    Ok(counter.to_result(100, shown))
}

fn moves_of(keys: &[&str], n: i64, m: i64) -> Result<MoveCounter> {
    let side = |n| {
        Ok::<_, Box<dyn std::error::Error>>(Partitioning {
            resolved: resolve("java")?,
            partition_count: count(n)?,
        })
    };
    let mut moves = MoveCounter::new(side(n)?, side(m)?);
    moves.read_source(lines(keys)?.as_mut())?;
    Ok(moves)
}

fn topic(name: &str, observed: ObservedTopic) -> TopicToCompare {
    TopicToCompare { name: name.into(), input: name.into(), cli_arguments: name.into(), observed }
}

/// The six reports of a topic that holds these keys, under this name.
fn reports(name: &str, keys: &[&str], shown: &KeyDisplay) -> Result<Vec<Report>> {
    let topics = [topic(name, observed(keys, 6)?), topic(name, observed(keys, 8)?)];
    let observed = observed(keys, 6)?;
    Ok(vec![
        spread_of(keys, 6, shown)?.to_report(name, usize::MAX),
        Identified::new(&observed).to_report(name, usize::MAX),
        find_split_keys(&observed, shown).to_report(name, usize::MAX),
        verified(keys, 6, shown)?.to_report(name, usize::MAX),
        compare(&topics, shown, 10).to_report("", usize::MAX),
        moves_of(keys, 6, 12)?.to_plan(shown).to_report(name, usize::MAX),
    ])
}

/// The page's text without tags and with its characters unescaped.
fn text_of(page: &str) -> String {
    let body = page.split_once("<body").map_or(page, |(_, body)| body);
    let text: String = body
        .split('<')
        .map(|tag| tag.split_once('>').map_or(String::new(), |(_, text)| format!("{text} ")))
        .collect();
    text.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&")
}

/// Asserts that a page has a text, such as a number between two tags.
fn has(page: &str, text: &str) {
    assert!(text_of(page).contains(text), "{text:?} must be in {}", text_of(page));
}

#[test]
fn a_spread_s_page_has_every_partition_s_records_and_keys_the_hot_keys_and_the_reasons() -> Result {
    let keys: Vec<String> = (0..500).map(|i| format!("user-{}", i % 90)).collect();
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    let spread = spread_of(&keys, 12, &KeyDisplay::default())?;
    let page = spread.to_report("orders", usize::MAX).to_html_page();
    let mut rows = 0;
    for load in &spread.per_partition {
        for amount in [load.records, load.keys] {
            let row = format!("<th scope=\"row\" class=\"number\">{}</th>", load.partition);
            let is_row = |line: &&str| {
                line.contains(&row) && line.contains(&format!("<td class=\"number\">{amount}</td>"))
            };
            assert!(page.lines().any(|line| is_row(&line)), "{} {amount}", load.partition);
            rows += 1;
        }
    }
    assert_eq!(rows, 24);
    spread.hot_keys.iter().take(25).for_each(|hot| has(&page, &hot.key.to_text()));
    assert!(!spread.keys.key_health.is_empty());
    spread.keys.key_health.iter().for_each(|finding| has(&page, &finding.verdict));
    let chance = spread.keys.hash_chance.ok_or("the keys must be tested")?;
    has(&page, &format!("{:.0} to {:.0} keys per partition", chance.fewest, chance.most));
    has(&page, "500 in 500 rows");
    Ok(())
}

#[test]
fn a_page_of_identify_has_the_shares_of_each_label() -> Result {
    let observed = observed(&[], 6)?;
    let answer = Identified::new(&observed);
    let page = answer.to_report("orders", usize::MAX).to_html_page();
    let identified = answer.identification;
    has(&page, &identified.sentence);
    assert_eq!(identified.parts.len(), 2);
    for part in &identified.parts {
        has(&page, &part.describe_clients());
        has(&page, &part.records.to_string());
        has(&page, &format!("{:.1}%", part.share * 100.0));
        assert!(!part.spans.is_empty());
        for span in &part.spans {
            let at = span.first.timestamp.ok_or("the input has times")?;
            has(&page, &format_timestamp(at).replace('T', " "));
        }
    }
    observed.labels().iter().for_each(|label| has(&page, label));
    has(&page, "120");
    Ok(())
}

#[test]
fn a_page_has_each_setting_of_a_step_on_its_own_line() -> Result {
    let page = Identified::new(&observed(&[], 6)?).to_report("orders", usize::MAX).to_html_page();
    assert!(page.contains("\nother clients: copartition settings"), "{page}");
    assert!(!page.contains('␊'), "{page}");
    Ok(())
}

#[test]
fn a_page_of_split_keys_has_their_last_records() -> Result {
    let mut observed = ObservedTopic::new(count(6)?, usize::MAX);
    for (partition, offset, tombstone) in [(1, 40, Some(false)), (4, 71, Some(true))] {
        let log = RecordMetadata {
            offset: Some(offset),
            timestamp: Some(1_796_004_608_500 + offset),
            tombstone,
            ..RecordMetadata::default()
        };
        observed.add_key(Some(b"user-1"), partition, 3, log);
    }
    let page = find_split_keys(&observed, &KeyDisplay::default())
        .to_report("orders", usize::MAX)
        .to_html_page();
    has(&page, "1 of 1 key is on more than one partition");
    has(&page, "user-1");
    has(&page, "40");
    has(&page, "2026-11-30 02:10:08.540Z, not deleted here");
    has(&page, "2026-11-30 02:10:08.571Z, deleted here");
    has(&page, "1 delete missed its value");
    Ok(())
}

#[test]
fn a_comparison_s_page_has_every_check_the_keys_that_differ_the_remedy_and_the_advice() -> Result {
    let placed_by = |name: &str| {
        let mut observed = ObservedTopic::new(count(12)?, usize::MAX);
        for i in 0..40 {
            let key = format!("user-{i}");
            let placed = Partitioner::named(name)?.place(Some(key.as_bytes()), count(12)?);
            if let Placement::Partition(partition) = placed {
                observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
            }
        }
        Ok::<_, Box<dyn std::error::Error>>(observed)
    };
    let topics = [
        topic("orders", placed_by("java")?),
        topic("invoices", placed_by("java")?),
        topic("payments", placed_by("librdkafka")?),
    ];
    let compared = compare(&topics, &KeyDisplay::default(), 30);
    let page = compared.to_report("", usize::MAX).to_html_page();
    let [same, differ] = &compared.comparisons[..] else {
        return Err("two comparisons must be made".into());
    };
    has(&page, "Are orders, invoices, payments co-partitioned?");
    let verdict = "not co-partitioned with orders: payments";
    assert!(page.contains(&format!("<p class=\"verdict differs\">{verdict}</p>")));
    has(&page, &same.sentence);
    has(&page, &differ.sentence);
    assert_eq!(differ.checks.len(), 5);
    differ.checks.iter().for_each(|check| has(&page, &check.found));
    differ.different_keys.iter().take(25).for_each(|different| {
        has(&page, &different.key.to_text());
    });
    has(
        &page,
        &format!(
            "{} more keys are left out here.",
            differ.shared_keys - differ.same_partition_keys - 25
        ),
    );
    has(&page, "partitioner=murmur2_random");
    topics.iter().for_each(|topic| has(&page, &identify(&topic.observed).sentence));
    same.not_checked.iter().for_each(|item| has(&page, item));
    Ok(())
}

#[test]
fn a_change_s_page_has_every_flow_the_busiest_keys_and_the_checklist() -> Result {
    let keys: Vec<String> = (0..200).map(|i| format!("user-{i}")).collect();
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    let plan = moves_of(&keys, 6, 9)?.to_plan(&KeyDisplay::default());
    let page = plan.to_report("orders", usize::MAX).to_html_page();
    has(&page, &plan.totals.sentence);
    let flows = plan.flows.ok_or("keys were counted")?;
    assert!(flows.len() > 12);
    for flow in flows {
        let title = format!(
            "<title>{} to {}: {} records, {} keys</title>",
            flow.from, flow.to, flow.records, flow.keys
        );
        assert!(page.contains(&title), "{title}");
    }
    assert!(!plan.totals.checklists.is_empty() && !plan.totals.counts_that_move_less.is_empty());
    for step in plan.totals.checklists.iter().flat_map(|checklist| &checklist.steps) {
        let step = step.replace("BOOTSTRAP", "BROKER").replace("OLD", "TOPIC");
        step.split(" Run: ").for_each(|text_or_command| has(&page, text_or_command));
    }
    let less = plan.totals.counts_that_move_less.iter();
    less.for_each(|less| has(&page, &format!("{} partitions", less.partitions)));
    has(&page, "The busiest keys that move");
    let side = |n| {
        Ok::<_, Box<dyn std::error::Error>>(Partitioning {
            resolved: resolve("java")?,
            partition_count: count(n)?,
        })
    };
    let expected = MoveCounter::new(side(6)?, side(9)?).to_plan(&KeyDisplay::default());
    has(&expected.to_report("", 10).to_html_page(), "66.7% of all keys are expected to move");
    Ok(())
}

#[test]
fn no_text_becomes_markup_or_is_hidden() -> Result {
    const TAGS: [&str; 36] = [
        "!doctype", "html", "head", "meta", "title", "style", "body", "main", "h1", "h2", "h3",
        "p", "ul", "ol", "li", "dl", "dt", "dd", "div", "span", "b", "br", "pre", "table", "thead",
        "tbody", "tr", "th", "td", "svg", "rect", "line", "path", "text", "tspan", "footer",
    ];
    let mut pages = 0;
    for hostile in HOSTILE {
        for report in reports(hostile, &HOSTILE, &KeyDisplay::default())? {
            let report = report.with_command(hostile).with_note(hostile);
            for page in [report.to_html_page(), report.to_html_fragment()] {
                for tag in page.split('<').skip(1) {
                    let name: String = tag
                        .trim_start_matches('/')
                        .chars()
                        .take_while(|c| c.is_ascii_alphanumeric() || *c == '!')
                        .collect();
                    assert!(TAGS.contains(&name.as_str()), "<{tag}");
                    let inside = tag.split('>').next().unwrap_or_default();
                    assert!(!inside.contains(" on"), "<{inside}>");
                }
                let hidden = |c: char| {
                    c.is_control() && c != '\n'
                        || matches!(
                            c,
                            '\u{200b}' | '\u{202e}' | '\u{2066}' | '\u{feff}' | '\u{e0041}'
                        )
                };
                assert!(!page.contains(hidden), "{page}");
                pages += 1;
            }
        }
    }
    assert_eq!(pages, HOSTILE.len() * 6 * 2);
    let page = reports("orders", &HOSTILE, &KeyDisplay::default())?.swap_remove(0).to_html_page();
    has(&page, "user\\u{202e}1-resu");
    assert!(page.contains("&lt;script&gt;alert(1)&lt;/script&gt;"), "{page}");
    Ok(())
}

#[test]
fn a_page_asks_for_nothing_from_elsewhere_and_runs_nothing() -> Result {
    let mut pages = 0;
    for report in reports("orders", &["user-1"], &KeyDisplay::default())? {
        let page = report.with_command("copartition").to_html_page();
        for asks in ["http:", "https:", "//", "src=", "href", "url(", "@import", "<script", "<link"]
        {
            assert!(!page.contains(asks), "{asks} in {page}");
        }
        assert!(page.contains("content=\"default-src 'none'; style-src 'unsafe-inline'\""));
        pages += 1;
    }
    assert_eq!(pages, 6);
    Ok(())
}

#[test]
fn a_redacted_page_has_digests_and_no_key() -> Result {
    let keys = ["secret-1", "secret-2", "secret-3", "secret-4", "secret-5", "secret-6"];
    let redacted = KeyDisplay { redact: true, ..KeyDisplay::default() };
    let (mut hidden, mut digests) = (0, 0);
    for (shown, is_hidden) in [(KeyDisplay::default(), false), (redacted, true)] {
        for report in reports("orders", &keys, &shown)? {
            let page = report.to_html_page();
            if is_hidden {
                assert!(!page.contains("secret"), "{page}");
                hidden += 1;
                let has = |key: &&str| page.contains(&redacted_digest(key.as_bytes()));
                digests += usize::from(keys.iter().any(has));
            }
        }
    }
    // The partitioner is named without showing keys.
    assert_eq!((hidden, digests), (6, 5));
    Ok(())
}

#[test]
fn a_page_with_many_partitions_and_keys_is_cut() -> Result {
    let long = "x".repeat(100_000);
    let keys: Vec<String> = (0..2_000).map(|i| format!("user-{i}")).chain([long]).collect();
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    let shown = KeyDisplay::default();
    let many = || {
        let mut observed = ObservedTopic::new(count(100)?, usize::MAX);
        for (key, i) in keys.iter().zip(0..) {
            for partition in [i % 100, (i + 7) % 100] {
                observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
            }
        }
        for partition in 0..100 {
            observed.add_key(Some(b""), partition, 1, RecordMetadata::default());
        }
        Ok::<_, Box<dyn std::error::Error>>(observed)
    };
    let observed = many()?;
    let topics = [topic("orders", many()?), topic("payments", many()?)];
    let reports = [
        (
            spread_of(&keys, 1000, &shown)?.to_report("orders", usize::MAX),
            "These are the 64 fullest of 1000 partitions; the other 936 have",
        ),
        (
            Identified::new(&observed).to_report("orders", usize::MAX),
            "These are the 64 fullest of 100 partitions; the other 36 have",
        ),
        (
            find_split_keys(&observed, &shown).to_report("orders", usize::MAX),
            "1977 more keys are left out here.",
        ),
        (
            compare(&topics, &shown, 10).to_report("", usize::MAX),
            "1977 more keys are left out here.",
        ),
        (
            moves_of(&keys, 1000, 1500)?.to_plan(&shown).to_report("orders", usize::MAX),
            "more flows are left out here.",
        ),
    ];
    let mut pages = 0;
    for (report, says) in reports {
        let page = report.to_html_page();
        assert!(page.len() < 100_000, "{}", page.len());
        has(&page, says);
        pages += 1;
    }
    assert_eq!(pages, 5);
    Ok(())
}

#[test]
fn a_report_without_records_has_no_answer() -> Result {
    let (empty, shown) = (ObservedTopic::new(count(6)?, 10), KeyDisplay::default());
    let topics =
        ["orders", "payments"].map(|name| count(6).map(|n| topic(name, ObservedTopic::new(n, 10))));
    let topics = topics.into_iter().collect::<Result<Vec<_>>>()?;
    let reports = [
        spread_of(&[], 6, &shown)?.to_report("orders", usize::MAX),
        Identified::new(&empty).to_report("orders", usize::MAX),
        find_split_keys(&empty, &shown).to_report("orders", usize::MAX),
        compare(&topics, &shown, 10).to_report("", usize::MAX),
        moves_of(&[], 6, 12)?.to_plan(&shown).to_report("orders", usize::MAX),
    ];
    let unsure =
        reports.iter().filter(|report| report.to_html_page().contains("class=\"verdict unsure\""));
    assert_eq!(unsure.count(), 5);
    Ok(())
}
