//! Tests the limits of `choose-key`.

use copartition_analysis::records::push_event_field;
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{AnalysisResult, ChooseKeyOptions, KeyChoice, KeyVerdict, PossibleKey};

use super::{Row, TestResult, analyze, count, report_text};

/// Encodes an event that has `filler_count` fields with two values each, and then `fields`.
fn event(index: usize, filler_count: usize, fields: &[(&str, String)]) -> Row {
    let mut encoded = Vec::new();
    for filler in 0..filler_count {
        let value = if index.is_multiple_of(2) { b"a" } else { b"b" };
        push_event_field(&mut encoded, 0, format!("f{filler}").as_bytes(), Some(value));
    }
    for (name, value) in fields {
        push_event_field(&mut encoded, 0, name.as_bytes(), Some(value.as_bytes()));
    }
    Row::new(encoded, None)
}

fn search(events: impl Iterator<Item = Row>) -> TestResult<KeyChoice> {
    analyze(ChooseKeyOptions::default().start()?, events)
}

fn with_key(name: &str) -> ChooseKeyOptions {
    ChooseKeyOptions { keys: vec![vec![name.into()]], ..Default::default() }
}

fn best(choice: &KeyChoice) -> TestResult<&PossibleKey> {
    Ok(choice.keys.first().ok_or("no key")?)
}

/// While the customers look unique, `city` looks like the entity, and the fillers like better keys.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn an_id_that_repeats_only_after_the_sample_is_the_key_and_the_entity() -> TestResult {
    for customers in [49_000, 110_000] {
        let choice = search((0..2 * customers).map(|index| {
            let id = index % customers;
            event(id, 12, &[("city", format!("t{}", id % 500)), ("customer", format!("c{id}"))])
        }))?;
        assert_eq!(best(&choice)?.fields, ["customer"]);
        assert_eq!(best(&choice)?.verdict, KeyVerdict::Good);
        assert_eq!(choice.entity.as_deref(), Some("customer"));
        assert_eq!((choice.keys.len(), choice.left_out), (12, 2));
    }
    Ok(())
}

/// An event takes about 8 KiB, so about 8,500 of them fill the sample.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn large_events_fill_the_sample_sooner_and_have_the_same_answer() -> TestResult {
    let names: Vec<String> = (0..15).map(|field| format!("text{field}")).collect();
    for customers in [4000, 12_000] {
        let choice = search((0..2 * customers).map(|index| {
            let text = format!("{}{}", "x".repeat(500), index % 2);
            let mut fields: Vec<_> = names.iter().map(|name| (&**name, text.clone())).collect();
            fields.push(("customer", format!("c{}", index % customers)));
            event(index, 0, &fields)
        }))?;
        assert_eq!(best(&choice)?.fields, ["customer"]);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn a_pair_from_the_sample_is_listed_only_if_all_events_need_it() -> TestResult {
    for (later_shops, candidate_count) in [(11, 3), (1001, 2)] {
        let choice = search((0..400_000).map(|index| {
            let shop = index % if index < 120_000 { 11 } else { later_shops };
            event(index, 0, &[("shop", format!("s{shop}")), ("till", format!("t{}", index % 10))])
        }))?;
        assert_eq!(choice.keys.len(), candidate_count, "{choice:?}");
    }
    Ok(())
}

/// Each of ten fields may count 50,000 values. The busiest user has one record in 2,000.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn the_busiest_value_is_found_beyond_a_fields_share_of_the_keys() -> TestResult {
    for (users, is_exact) in [(48_000, true), (150_000, false)] {
        let choice = search((0..2 * users).map(|index| {
            let user = if index % 2000 == 0 { 0 } else { index % users };
            event(index, 9, &[("user", format!("u{user}"))])
        }))?;
        let user = best(&choice)?;
        assert_eq!((user.keys_exact, user.max_balanced_partitions), (is_exact, 2000));
        assert_eq!(user.busiest_key.to_text(), "u0");
        assert_eq!(report_text(&choice).contains("at least 2000"), !is_exact);
    }
    Ok(())
}

/// Each of 16 candidates has keys of 16 KiB, so about 1,000 keys fill its share of the memory.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn the_candidates_share_the_key_memory() -> TestResult {
    for (values, is_exact) in [(950, true), (2000, false)] {
        let options =
            ChooseKeyOptions { keys: vec![vec!["id".into(); 32]; 16], ..Default::default() };
        let events = (0..values).map(|index| event(index, 0, &[("id", format!("{index:0511}"))]));
        assert_eq!(best(&analyze(options.start()?, events)?)?.keys_exact, is_exact);
    }
    Ok(())
}

/// About 930,000 entities fit in memory. The first 100,000 repeat, and half of those change shops.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn splits_among_too_many_entities_are_a_marked_estimate() -> TestResult {
    for (users, is_sampled) in [(900_000, false), (1_500_000, true)] {
        let events = (0..users + 100_000).map(|index| {
            let shop = index / users * (index % 2);
            event(
                index,
                0,
                &[("user", format!("u{}", index % users)), ("shop", format!("s{shop}"))],
            )
        });
        let options = ChooseKeyOptions { entity: Some("user".into()), ..with_key("shop") };
        let choice = analyze(options.start()?, events)?;
        let shop = best(&choice)?;
        assert!(shop.split_entities.is_some_and(|share| (0.49..0.51).contains(&share)));
        assert_eq!(shop.sentence.starts_with('~'), is_sampled, "{shop:?}");
        assert_eq!(serde_json::to_value(&choice)?.get("sampled_entities").is_some(), is_sampled);
    }
    Ok(())
}

#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn a_field_that_the_sample_lacks_is_reported_and_works_if_it_comes_first() -> TestResult {
    let events = || {
        (0..150_000).map(|index| {
            let name = if index < 140_000 { "early" } else { "late" };
            event(index, 0, &[(name, format!("v{}", index % 100))])
        })
    };
    assert!(report_text(&search(events())?).contains("some fields were not compared"));
    let error = analyze(with_key("late").start()?, events()).err().ok_or("no error")?;
    assert!(error.to_string().contains("put them first"), "{error}");
    assert_eq!(best(&analyze(with_key("late").start()?, events().rev())?)?.distinct_keys, 100);
    Ok(())
}

#[test]
fn a_field_after_the_first_200_is_reported_and_works_if_it_is_named() -> TestResult {
    for (fillers, ignored_values) in [(199, None), (399, Some(200 * 20))] {
        let events = || (0..20).map(|index| event(index, fillers, &[("id", format!("u{index}"))]));
        let json = serde_json::to_value(search(events())?)?;
        assert_eq!(json.get("ignored_values").and_then(serde_json::Value::as_u64), ignored_values);
        assert_eq!(best(&analyze(with_key("id").start()?, events())?)?.distinct_keys, 20);
    }
    Ok(())
}

#[test]
fn values_that_differ_only_at_their_end_are_distinct_at_any_length() -> TestResult {
    for length in [512, 513, 5000] {
        let events =
            (0..100).map(|index| event(index, 0, &[("url", format!("{:x>length$}", index % 50))]));
        assert_eq!(best(&search(events)?)?.distinct_keys, 50);
    }
    Ok(())
}

#[test]
fn fields_after_the_first_mebibyte_of_an_event_are_dropped() {
    for (event_bytes, is_kept) in [((1 << 20) - 2, true), (2 << 20, false)] {
        let mut encoded = vec![0; event_bytes];
        push_event_field(&mut encoded, 0, b"id", Some(b"u1"));
        assert_eq!(encoded.ends_with(b"u1"), is_kept);
    }
}

#[test]
fn more_than_10000_partitions_are_an_error() -> TestResult {
    for (partitions, is_ok) in [(10_000, true), (10_001, false)] {
        let options =
            ChooseKeyOptions { partitions: Some(count(partitions)?), ..Default::default() };
        assert_eq!(options.start().is_ok(), is_ok);
    }
    Ok(())
}

/// With three candidates, 16 MiB hold about 190,000 ids that look unique in the sample.
#[test]
#[ignore = "is slow: `cargo xtask test --all` runs it"]
fn an_entity_is_guessed_from_more_ids_than_fit_in_16_mib() -> TestResult {
    for (customers, is_sampled) in [(150_000, false), (400_000, true)] {
        let customer = |index| [("customer", format!("c{}", index % customers))];
        let choice = search((0..2 * customers).map(|index| event(index, 2, &customer(index))))?;
        assert_eq!(choice.entity.as_deref(), Some("customer"));
        assert_eq!(choice.sampled_entities.is_some(), is_sampled);
    }
    Ok(())
}

#[test]
fn figures_beyond_the_width_of_the_terminal_continue_in_a_second_table() -> TestResult {
    let customer = |index| [("paying_customer_id", format!("c{}", index % 200))];
    let choice = search((0..1000).map(|index| event(index, 2, &customer(index))))?;
    for (width, tables) in [(120, 2), (80, 3)] {
        let terminal = TerminalOptions { width, has_color: false, show_details: false };
        let text = choice.to_report("events", 10).to_text(terminal);
        assert!(text.contains("splits paying_customer_id") && !text.contains('…'), "{text}");
        assert_eq!(text.matches("\nkey ").count(), tables, "{text}");
    }
    Ok(())
}
