//! Tests the limits of `spread`.

use copartition::resolve;
use copartition_analysis::{
    KeyAspect, KeyDisplay, KeyHealth, KeyState, SimulatedAssigner, Spread, SpreadCounter,
    SpreadOptions,
};

use super::{Row, TestResult, analyze, count, report_text, source, user_keys};

/// The number of keys that [`small_spread`] counts exactly.
const MAX_KEYS: usize = 1000;

fn small_spread(partitions: u32, rows: impl Iterator<Item = Row>) -> TestResult<Spread> {
    let mut counter =
        SpreadCounter::new(&resolve("java")?, count(partitions)?, SimulatedAssigner::Apart, 0)?
            .with_limits(MAX_KEYS, usize::MAX);
    counter.read_source(&mut source(rows))?;
    Ok(counter.to_result(10, &KeyDisplay::default()))
}

fn unique_rows(keys: usize) -> impl Iterator<Item = Row> {
    user_keys(0..keys).map(|key| Row::new(key, None))
}

fn health(spread: &Spread, aspect: KeyAspect) -> TestResult<&KeyHealth> {
    Ok(spread.keys.key_health.iter().find(|health| health.aspect == aspect).ok_or("no check")?)
}

#[test]
fn estimated_keys_never_exceed_the_records() -> TestResult {
    for (keys, partitions) in [(MAX_KEYS, 12), (2000, 12), (3000, 12), (5000, 500)] {
        let spread = small_spread(partitions, unique_rows(keys))?;
        assert_eq!(spread.keys.keys_exact, keys == MAX_KEYS);
        assert!(spread.keys.keys <= keys as u64);
        assert!(spread.keys.key_weight.ok_or("no key weight")?.effective_keys <= keys as f64);
        for load in &spread.per_partition {
            assert!((load.records.min(1)..=load.records).contains(&load.keys), "{load:?}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn half_a_million_keys_are_counted_exactly() -> TestResult {
    for (keys, is_exact) in [(500_000, true), (1_000_000, false)] {
        let spread = analyze(SpreadOptions::default().start(count(1000)?)?, unique_rows(keys))?;
        assert_eq!(spread.keys.keys_exact, is_exact);
        assert!(spread.per_partition.iter().all(|load| load.keys <= load.records));
        let total: u64 = spread.per_partition.iter().map(|load| load.keys).sum();
        assert!(total as usize > keys / 100 * 98, "{total}");
    }
    Ok(())
}

#[test]
fn keys_beyond_the_key_memory_are_estimated() -> TestResult {
    for (keys, is_exact) in [(90, true), (900, false)] {
        let options = SpreadOptions { key_memory: Some(100_000), ..Default::default() };
        let rows = (0..keys).map(|id| Row::new(format!("{id:01000}"), None));
        let totals = analyze(options.start(count(6)?)?, rows)?.keys;
        assert_eq!(totals.keys_exact, is_exact);
        assert!(totals.keys.abs_diff(keys) <= keys / 50);
    }
    Ok(())
}

/// The last key evicts all heavy hitters, because they tie.
#[test]
fn equally_busy_keys_just_above_the_limit_have_a_busiest_key() -> TestResult {
    let spread = small_spread(6, unique_rows(MAX_KEYS + 1))?;
    assert_eq!(spread.hot_keys.first().map(|key| key.records), Some(1));
    assert_eq!(health(&spread, KeyAspect::Evenness)?.state, KeyState::Fine);
    Ok(())
}

/// The busiest key has one record in 50, which is too few to stay among the heavy hitters.
#[test]
fn the_largest_even_partition_count_is_never_overstated() -> TestResult {
    let rows =
        (0..5000).map(|id| Row::new(format!("u{}", if id % 50 == 0 { 0 } else { id }), None));
    let weight = small_spread(6, rows)?.keys.key_weight.ok_or("no key weight")?;
    assert!((6..=50).contains(&weight.most_even_partitions), "{weight:?}");
    Ok(())
}

#[test]
fn null_like_keys_are_counted_outside_the_sample() -> TestResult {
    for keys in [MAX_KEYS - 3, 5000] {
        let null_like = ["null", "None", "nil"].map(|key| Row::new(key, None));
        let spread = small_spread(6, null_like.into_iter().chain(unique_rows(keys)))?;
        let verdict = &health(&spread, KeyAspect::NullLike)?.verdict;
        assert!(verdict.starts_with("3 of "), "{verdict}");
    }
    Ok(())
}

#[test]
fn only_estimates_are_marked_as_estimates() -> TestResult {
    // All keys but one are on partition 1.
    let rows = |keys| (0..keys).map(|id| Row::new(format!("user-{id}"), Some(u32::from(id > 0))));
    assert!(!report_text(&small_spread(6, rows(MAX_KEYS))?).contains("estimate"));

    let text = report_text(&small_spread(6, rows(5000))?);
    for label in
        ["cause", "keys", "hot keys", "fullest", "Keys", "number of keys", "key reuse", "encoding"]
    {
        let lines: Vec<_> = text.lines().filter(|line| line.starts_with(label)).collect();
        assert!(
            !lines.is_empty() && lines.iter().all(|line| line.contains("estimate")),
            "{label}: {text}"
        );
    }
    Ok(())
}

#[test]
fn the_encodings_of_more_than_10000_keys_are_estimated() -> TestResult {
    for (keys, is_estimate) in [(10_000, false), (30_000, true)] {
        let quoted = (0..keys / 10).map(|id| Row::new(format!("\"user-{id}\""), None));
        let rows = unique_rows(keys / 10 * 9).chain(quoted);
        let spread = analyze(SpreadOptions::default().start(count(6)?)?, rows)?;
        let verdict = &health(&spread, KeyAspect::Encoding)?.verdict;
        assert!(verdict.contains("90.0% text, 10.0% text in quotes"), "{verdict}");
        assert_eq!(verdict.contains("estimate"), is_estimate);
    }
    Ok(())
}
