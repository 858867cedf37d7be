//! Tests the report of `settings`, as the web page shows it: without the suggested commands.

use copartition::{CLIENTS, resolve};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, find_matching_settings};

type TestResult = Result<(), Box<dyn std::error::Error>>;

const TERMINAL: TerminalOptions =
    TerminalOptions { width: 200, has_color: false, show_details: false };

#[test]
fn every_client_is_told_what_works_and_what_moves() -> TestResult {
    let mut reports = 0;
    for row in CLIENTS.iter().filter(|row| row.default) {
        let name = row.full_name();
        for like in ["java", "librdkafka", "sarama", "maxwell"] {
            let report = find_matching_settings(&name, like)?.to_report("", 0);
            let html = report.to_folded_html();
            let needs_change = !report.headline().ends_with(" is needed");
            let has_remedy = ["<pre", "To choose the partition in code", "Instead, "]
                .iter()
                .any(|remedy| html.contains(remedy));
            assert!(has_remedy || !needs_change, "{name} like {like}: {html}");
            let moves_keys = needs_change && !report.headline().starts_with("keys already go");
            assert_eq!(html.contains("can move nearly every key"), moves_keys, "{name}: {html}");
            reports += 1;
        }
    }
    assert!(reports > 150, "{reports} reports");
    Ok(())
}

#[test]
fn the_command_that_changes_the_other_producers_shows_a_way() -> TestResult {
    for name in ["beats", "maxwell", "telegraf", "ticdc", "canal", "event-hubs"] {
        let text = find_matching_settings(name, "java")?.to_report("", 0).to_text(TERMINAL);
        assert!(text.contains(&format!("copartition settings java --like {name}\n")), "{text}");

        let reverse = find_matching_settings("java", name)?.to_report("", 0).to_folded_html();
        assert!(reverse.contains("<pre") || reverse.contains("partition() function"), "{reverse}");
    }

    // Neither of these tools can match the other, so the advice must not lead in a circle.
    let html = find_matching_settings("beats", "maxwell")?.to_report("", 0).to_folded_html();
    assert!(html.contains("forward its records") && !html.contains("other producers"), "{html}");
    Ok(())
}

#[test]
fn spring_cloud_stream_without_a_version_gets_an_answer_that_names_one() -> TestResult {
    for like in ["java", "spring-cloud-stream@5.0", "spring-cloud-stream@5.1"] {
        let report = find_matching_settings("spring-cloud-stream", like)?.to_report("", 0);
        let mut words = report.headline().split(' ');
        let client = words.find(|word| word.starts_with("spring-cloud-stream"));
        assert_eq!(client, Some("spring-cloud-stream@5.1"), "{}", report.headline());

        // Each name in a suggested command must be accepted as a partitioner.
        let text = report.to_text(TERMINAL);
        let commands = text.lines().filter(|line| line.trim_start().starts_with("copartition "));
        for word in commands.flat_map(str::split_whitespace) {
            assert!(!word.starts_with("spring") || resolve(word).is_ok(), "{text}");
        }
    }
    Ok(())
}
