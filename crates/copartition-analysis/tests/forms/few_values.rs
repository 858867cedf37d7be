//! Tests the reports for topics with few distinct hashed values: empty keys, one key for nearly all
//! records, or three tenants. So few values give little evidence about the partitioner.
//!
//! `java_topic` puts keys on 6 partitions as Java does, and `Topic::push` appends a record to an
//! explicit partition.

use std::iter::repeat_n;

use copartition::{Partitioner, group_partition};
use copartition_analysis::{
    AnalysisResult, IdentifyOptions, KeyDisplay, ScanFinding, ScanOptions, ScanState, Status,
};

use super::{TestResult, ToReport, html_text, java_topic, user_keys};

#[test]
fn verify_says_when_only_the_empty_keys_differ() -> TestResult {
    let mut orders = java_topic(user_keys(0..30))?;
    for index in 0..30 {
        orders.push(b"", index % 6);
    }

    let verified = orders.verify()?;
    assert_eq!(verified.status(), Status::Failed);

    let report = html_text(&verified.report());
    assert!(report.contains("only the empty keys differ") && !report.contains("tenant"));
    assert!(report.contains("Change the producers of the empty or null keys to match java."));

    let verified = orders.send("crc32", user_keys(0..9))?.verify()?;
    assert!(!html_text(&verified.report()).contains("only the empty keys differ"));
    Ok(())
}

#[test]
fn identify_and_scan_show_a_dominant_key_unless_it_is_redacted() -> TestResult {
    for (other_keys, redact) in [(0, false), (2, false), (0, true)] {
        let mut pod_logs =
            java_topic(repeat_n(b"$pod".to_vec(), 300).chain(user_keys(0..other_keys)))?;
        let key_display = KeyDisplay { redact, ..KeyDisplay::default() };
        let identified = pod_logs.analyze(
            IdentifyOptions { key_display, ..IdentifyOptions::default() }
                .start(pod_logs.partition_count)?,
        )?;
        assert_eq!(identified.status(), Status::Unknown);
        assert!(!html_text(&pod_logs.run_compare(&pod_logs)?.report()).contains("$pod"));

        let mut scan = ScanOptions { key_display, ..ScanOptions::default() }.start(1);
        scan.add_topic(&mut pod_logs);
        let scan = scan.finish();
        assert_eq!(scan.status(), Status::Unknown);
        assert_eq!(scan.topics.first().map(|topic| topic.finding), Some(ScanFinding::DominantKey));

        for text in [html_text(&identified.report()), serde_json::to_string(&scan)?] {
            assert!(text.contains("records have the same key"));
            assert_eq!(text.contains("$pod"), !redact);
        }
    }
    Ok(())
}

#[test]
fn one_busy_client_is_not_a_dominant_key_in_kafkas_internal_topics() -> TestResult {
    // The keys of `__transaction_state` and `__consumer_offsets` for the id `shop`.
    let transaction_key = b"\0\0\0\x04shop".as_slice();
    let offset_key = b"\0\x01\0\x04shop\0\x06orders\0\0\0\0".as_slice();
    for key in [transaction_key, offset_key] {
        for records in [1, 101, 5_000] {
            let mut internal = java_topic([])?;
            for _ in 0..records {
                internal.push(key, group_partition("shop", internal.partition_count));
            }

            let mut scan = ScanOptions::default().start(1);
            scan.add_topic(&mut internal);
            let state = scan.finish().topics.first().map(|topic| topic.state);
            assert!(matches!(state, Some(ScanState::Healthy | ScanState::Undecided)), "{state:?}");
        }
    }
    Ok(())
}

#[test]
fn a_possible_tenant_rule_is_mentioned_before_any_advice_to_copy() -> TestResult {
    let orders = |ids: std::ops::Range<u32>| {
        ids.flat_map(|id| {
            ["north", "south", "west"].map(|tenant| format!("{tenant}:order{id}").into_bytes())
        })
    };
    let by_tenant = Partitioner::named("java+before=:")?.rule().ok_or("no rule")?;
    let plain = java_topic(orders(0..60))?;
    for mut tenants in [plain.clone(), java_topic([])?] {
        for key in orders(0..20) {
            tenants.push(&key, by_tenant.partition(&key, tenants.partition_count));
        }

        let identified = tenants.identify()?;

        // Three tenants are too few to prove the rule, but a copy could scatter them.
        assert_ne!(identified.partitioner, Some("java+before=:"));

        for report in
            [identified.report(), tenants.verify()?.report(), plain.run_compare(&tenants)?.report()]
        {
            let text = html_text(&report);
            let rule_position = text.find("uses 'java+before=:'").ok_or_else(|| text.clone())?;
            assert!(
                text.find("copartition.copy")
                    .is_none_or(|copy_position| rule_position < copy_position)
            );
        }
    }
    Ok(())
}
