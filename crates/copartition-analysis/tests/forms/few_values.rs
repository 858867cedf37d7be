//! Tests the reports on keys with few values: the empty key, one key for all records, and three tenants.

use std::iter::repeat_n;

use copartition::{Partitioner, group_partition};
use copartition_analysis::{
    AnalysisResult, IdentifyOptions, KeyDisplay, ScanFinding, ScanOptions, ScanState, Status,
};

use super::{Outcome, topic, users, words};

#[test]
fn verify_says_when_only_the_empty_keys_differ() -> Outcome {
    let mut orders = topic(users(0..30))?;
    for record in 0..30 {
        orders.put(b"", record % 6);
    }
    let verified = orders.verify()?;
    assert_eq!(verified.status(), Status::Failed);
    let report = words(&verified.to_report("", 10));
    assert!(report.contains("only the empty keys differ") && !report.contains("tenant"));
    assert!(report.contains("Change the producers of the empty or null keys to match java."));

    let verified = orders.send("crc32", users(0..9))?.verify()?;
    assert!(!words(&verified.to_report("", 10)).contains("only the empty keys differ"));
    Ok(())
}

#[test]
fn identify_and_scan_show_a_dominant_key_unless_it_is_redacted() -> Outcome {
    for (other_keys, redact) in [(0, false), (2, false), (0, true)] {
        let mut logs = topic(repeat_n(b"$pod".to_vec(), 300).chain(users(0..other_keys)))?;
        let shown = KeyDisplay { redact, ..KeyDisplay::default() };
        let identified = logs.ask(
            IdentifyOptions { key_display: shown, ..IdentifyOptions::default() }
                .start(logs.count)?,
        )?;
        assert_eq!(identified.status(), Status::Unknown);
        assert!(!words(&logs.compared(&logs)?.to_report("", 10)).contains("$pod"));

        let mut scan = ScanOptions { key_display: shown, ..ScanOptions::default() }.start(1);
        scan.add_topic(&mut logs);
        let scan = scan.finish();
        assert_eq!(scan.status(), Status::Unknown);
        assert_eq!(scan.topics.first().map(|topic| topic.finding), Some(ScanFinding::DominantKey));
        for text in [words(&identified.to_report("", 10)), serde_json::to_string(&scan)?] {
            assert!(text.contains("records have the same key"));
            assert_eq!(text.contains("$pod"), !redact);
        }
    }
    Ok(())
}

#[test]
fn one_busy_client_is_not_a_dominant_key_in_kafkas_internal_topics() -> Outcome {
    let transaction_key = b"\0\0\0\x04shop".as_slice();
    let offset_key = b"\0\x01\0\x04shop\0\x06orders\0\0\0\0".as_slice();
    for key in [transaction_key, offset_key] {
        for records in [1, 101, 5_000] {
            let mut internal = topic([])?;
            for _ in 0..records {
                internal.put(key, group_partition("shop", internal.count));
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
fn the_rule_of_three_tenants_is_named_before_any_copy() -> Outcome {
    let orders = |ids: std::ops::Range<u32>| {
        ids.flat_map(|id| {
            ["north", "south", "west"].map(|tenant| format!("{tenant}:order{id}").into_bytes())
        })
    };
    let by_tenant = Partitioner::named("java+before=:")?.rule().ok_or("no rule")?;
    let plain = topic(orders(0..60))?;
    for mut tenants in [plain.clone(), topic([])?] {
        for key in orders(0..20) {
            tenants.put(&key, by_tenant.partition(&key, tenants.count));
        }
        let identified = tenants.identify()?;
        assert_ne!(identified.partitioner, Some("java+before=:"));
        for report in [
            identified.to_report("", 10),
            tenants.verify()?.to_report("", 10),
            plain.compared(&tenants)?.to_report("", 10),
        ] {
            let text = words(&report);
            let named = text.find("uses 'java+before=:'").ok_or_else(|| text.clone())?;
            assert!(text.find("copartition.copy").is_none_or(|copy| named < copy));
        }
    }
    Ok(())
}
