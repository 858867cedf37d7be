//! Tests the limits of `identify`'s search for partitioners, other than its sample of the keys.

use copartition_analysis::limits::MAX_HASHED_KEY_BYTES;
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, Identified, Status};

use super::{Row, TestResult, identify, place, report_text, user_keys};

/// Returns the partition count of each explanation, in ascending order.
fn explained_counts(identified: &Identified) -> Vec<u32> {
    let parts = identified.identification.components.iter();
    let mut counts: Vec<u32> = parts.map(|part| part.partition_count.get()).collect();
    counts.sort_unstable();
    counts
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_rare_producer_is_found_beyond_the_256_scored_keys() -> TestResult {
    for keys in [250, 5000] {
        let mut rows = place("murmur2", 12, user_keys(30..keys))?;
        rows.extend(place("crc32", 12, user_keys(0..30))?);
        assert_eq!(explained_counts(&identify(12, rows)?), [12, 12]);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn an_earlier_count_is_named_only_among_the_1024_largest() -> TestResult {
    for (partitions, is_named) in [(160, true), (1120, true), (3001, false)] {
        let mut rows = place("murmur2", 101, user_keys(0..200))?;
        rows.extend(place("murmur2", partitions, user_keys(0..300))?);
        let identified = identify(partitions, rows)?;
        assert_eq!(explained_counts(&identified) == [101, partitions], is_named);
        assert_eq!(identified.status(), Status::Failed);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn records_beyond_six_explanations_stay_unexplained() -> TestResult {
    for (periods, is_explained) in [(6, true), (10, false)] {
        let mut rows = Vec::new();
        for partitions in [7, 11, 13, 17, 19, 23, 29, 31, 37, 41].into_iter().skip(10 - periods) {
            rows.extend(place("murmur2", partitions, user_keys(0..200))?);
        }
        let identified = identify(41, rows)?;
        assert_eq!(identified.identification.unexplained_share < 1e-9, is_explained);
        assert_eq!(identified.status(), Status::Failed);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_times_of_a_fault_cover_more_than_4096_occurrences() -> TestResult {
    for keys in [4000, 9000] {
        let mut rows = place("murmur2", 12, user_keys(0..keys))?;
        let second_producer = place("crc32", 12, user_keys(0..keys))?;
        let alternating = rows.clone().into_iter().zip(second_producer);
        rows.extend(alternating.flat_map(<[Row; 2]>::from));
        let newest = (rows.len() as i64 - 1) * 1000;
        let identified = identify(12, rows)?;
        let finding = identified.findings.first().ok_or("no finding")?;
        assert_eq!(finding.ongoing, Some(true));
        assert!(finding.last_seen >= Some(newest - 10_000), "{finding:?}");
    }
    Ok(())
}

#[test]
fn labels_beyond_the_first_1000_are_refused() -> TestResult {
    for (labels, expected) in [(1000, Some(1000)), (1001, None)] {
        let mut rows = place("murmur2", 12, (0..labels).map(|id| format!("user-{}", id % 20)))?;
        for (index, row) in rows.iter_mut().enumerate() {
            row.label = Some(format!("host-{index}"));
        }
        let identified = identify(12, rows).ok();
        assert_eq!(identified.map(|result| result.identification.labels.len()), expected);
    }
    Ok(())
}

#[test]
fn a_small_wrong_service_is_charted_among_more_than_48_labels() -> TestResult {
    for services in [3, 47, 100] {
        let mut rows = Vec::new();
        for service in 0..=services {
            let (rule, keys) = if service == services { ("crc32", 30) } else { ("murmur2", 40) };
            let label = Some(format!("{rule}-service-{service}"));
            let placed = place(rule, 12, user_keys(0..keys))?;
            rows.extend(placed.into_iter().map(|row| Row { label: label.clone(), ..row }));
        }
        let identified = identify(12, rows)?;
        assert!(report_text(&identified).contains("crc32-service"));

        let terminal = TerminalOptions { width: 80, has_color: false, show_details: false };
        let screen = identified.to_report("records", 10).to_text(terminal);
        assert!(screen.contains("crc32-service"), "{screen}");
        assert_eq!(screen.contains("murmur2-service"), services == 3, "{screen}");
    }
    Ok(())
}

#[test]
fn labels_are_compared_by_their_first_1000_bytes() -> TestResult {
    for (length, label_count) in [(1000, 2), (3000, 1)] {
        let mut rows = place("murmur2", 12, user_keys(0..20))?;
        for (index, row) in rows.iter_mut().enumerate() {
            row.label = Some(format!("{:x>length$}", index % 2));
        }
        assert_eq!(identify(12, rows)?.identification.labels.len(), label_count);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_split_key_that_is_too_long_to_hash_is_a_fault() -> TestResult {
    for length in [MAX_HASHED_KEY_BYTES, 2 * MAX_HASHED_KEY_BYTES] {
        let mut rows = place("murmur2", 3, user_keys(0..100))?;
        rows.extend([0, 1].map(|partition| Row::new(vec![b'x'; length], Some(partition))));
        let identified = identify(3, rows)?;
        assert_eq!(
            (identified.status(), identified.identification.split_keys),
            (Status::Failed, 1)
        );
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn a_key_on_more_than_1000_partitions_keeps_its_records() -> TestResult {
    for partitions in [1000, 3000] {
        let mut rows = place("murmur2", partitions, user_keys(0..9000))?;
        rows.extend((0..partitions).map(|partition| Row::new("everywhere", Some(partition))));
        let expected = f64::from(partitions - 1) / rows.len() as f64;
        let identification = identify(partitions, rows)?.identification;
        let share = identification.unexplained_share;
        assert!((share - expected).abs() < 0.001, "{share}, not {expected}");
    }
    Ok(())
}
