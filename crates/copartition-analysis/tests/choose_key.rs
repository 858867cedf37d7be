//! Tests `choose-key`, which ranks the fields of sample events as candidates for the record key.
//!
//! The best candidate must be the field that an experienced engineer would choose, and the result
//! must give the reasons against the others. The *entity* is the field whose records must stay in
//! order, such as the order id.

use std::fmt::Write as _;

use copartition::PartitionCount;
use copartition_analysis::records::JsonEventSource;
use copartition_analysis::{
    Analysis, ChooseKeyOptions, KeyChoice, KeyVerdict, MadeFrom, PossibleKey,
};
use copartition_input::{InputFormat, KeyField, ReadOptions, open};
use fastrand::Rng;

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Runs `choose-key` on `events` for a topic with 12 partitions.
///
/// Each entry of `keys` is a candidate, written as comma-separated field names. If `keys` is empty
/// or `entity` is `None`, the analysis chooses them itself.
fn choose_key(
    format: InputFormat,
    events: String,
    keys: &[&str],
    entity: Option<&str>,
) -> TestResult<KeyChoice> {
    let keys: Vec<Vec<String>> =
        keys.iter().map(|key| key.split(',').map(Into::into).collect()).collect();
    let options = ReadOptions {
        key_field: Some(KeyField::AllFields),
        weight_field: weight_column(&events),
        ..ReadOptions::default()
    };

    let (partitions, entity) = (PartitionCount::new(12), entity.map(Into::into));
    let mut analysis =
        ChooseKeyOptions { partitions, keys, entity, ..Default::default() }.start()?;
    let events = Box::new(std::io::Cursor::new(events));
    analysis.read_source(open(format, "events", events, &options)?.as_mut())?;
    Ok(analysis.finish()?)
}

/// Returns `count` if that is the last column of the CSV header. That column holds the number of
/// records that each row stands for.
fn weight_column(events: &str) -> Option<String> {
    let header = events.lines().next()?;
    if header.ends_with(",count") { Some("count".into()) } else { None }
}

/// Returns the candidates, best first, each as comma-separated field names.
fn ranked_key_names(choice: &KeyChoice) -> Vec<String> {
    choice.keys.iter().map(|key| key.fields.join(",")).collect()
}

/// Returns the candidate whose comma-separated field names are `name`.
fn find_key<'a>(choice: &'a KeyChoice, name: &str) -> TestResult<&'a PossibleKey> {
    let mut keys = choice.keys.iter();
    keys.find(|key| key.fields.join(",") == name).ok_or_else(|| format!("no key {name}").into())
}

/// Generates a CSV with four events per order, one second apart. Each order's user belongs to one
/// of 101 tenants, and tenant 0 has half of the traffic.
fn order_events_csv(order_count: u64) -> TestResult<String> {
    let mut rng = Rng::with_seed(7);
    let mut csv = String::from("event_id,occurred_at,tenant,user_id,order_id,status,price\n");
    for order in 0..order_count {
        let tenant = if rng.bool() { 0 } else { rng.u32(1..101) };
        let user = rng.u32(0..if tenant == 0 { 500 } else { 5 });
        for (event, status) in (order * 4..).zip(["created", "paid", "packed", "sent"]) {
            let (id, price) = (rng.u128(..), f64::from(rng.u32(100..100_000)) / 100.0);
            let (hour, minute, second) = (event / 3600, event / 60 % 60, event % 60);
            writeln!(
                csv,
                "{id:032x},2026-12-01T{hour:02}:{minute:02}:{second:02}Z,tenant-{tenant},\
                 user-{tenant}-{user},order-{order},{status},{price}",
            )?;
        }
    }
    Ok(csv)
}

#[test]
fn the_order_id_ranks_first_and_a_tenant_with_half_of_the_traffic_is_poor() -> TestResult {
    let choice = choose_key(InputFormat::Csv, order_events_csv(3000)?, &[], None)?;
    assert_eq!(choice.entity.as_deref(), Some("order_id"));
    assert!(choice.entity_assumed);
    let expected_ranking =
        ["order_id", "user_id", "tenant", "status", "event_id", "occurred_at", "price"];
    assert_eq!(ranked_key_names(&choice), expected_ranking);
    let verdicts: Vec<KeyVerdict> = choice.keys.iter().map(|key| key.verdict).collect();
    assert_eq!(verdicts, [vec![KeyVerdict::Good; 2], vec![KeyVerdict::Poor; 5]].concat());

    let tenant = find_key(&choice, "tenant")?;
    assert!((0.45..0.55).contains(&tenant.busiest_key_share), "{tenant:?}");
    assert_eq!(tenant.busiest_key.to_text(), "tenant-0");
    assert!(tenant.skew > Some(5.0));
    assert_eq!((tenant.distinct_keys, tenant.split_entities), (101, Some(0.0)));
    assert!(tenant.sentence.starts_with("tenant tenant-0 has "), "{}", tenant.sentence);
    assert_eq!(find_key(&choice, "occurred_at")?.time_dependence, Some(MadeFrom::Time));
    Ok(())
}

#[test]
#[ignore = "takes half a minute: cargo test --release -p copartition-analysis --test integration choose_key:: -- --ignored"]
fn a_million_events_have_the_same_answer_as_a_few_thousand() -> TestResult {
    let choice = choose_key(InputFormat::Csv, order_events_csv(250_000)?, &[], None)?;
    assert_eq!(ranked_key_names(&choice).first().map(String::as_str), Some("order_id"));
    let (user, tenant) = (find_key(&choice, "user_id")?, find_key(&choice, "tenant")?);
    assert_eq!([user.verdict, tenant.verdict], [KeyVerdict::Good, KeyVerdict::Poor]);
    assert_eq!(choice.records, 1_000_000);
    Ok(())
}

#[test]
fn a_key_that_splits_the_explicit_entity_is_poor() -> TestResult {
    let keys = ["tenant", "tenant,user_id", "order_id"];
    let choice = choose_key(InputFormat::Csv, order_events_csv(3000)?, &keys, Some("user_id"))?;
    assert_eq!(ranked_key_names(&choice), ["tenant,user_id", "order_id", "tenant"]);
    assert!(!choice.entity_assumed);
    assert_eq!(find_key(&choice, "tenant,user_id")?.split_entities, Some(0.0));
    let order = find_key(&choice, "order_id")?;
    assert_eq!(order.verdict, KeyVerdict::Poor);
    assert!(order.split_entities > Some(0.5));
    Ok(())
}

#[test]
fn a_pair_of_fields_ranks_first_if_no_single_field_is_good() -> TestResult {
    let mut rng = Rng::with_seed(9);
    let mut csv = String::from("tenant,property\n");
    for _ in 0..6000 {
        let tenant = if rng.bool() { 0 } else { rng.u32(1..10) };
        writeln!(csv, "tenant-{tenant},property-{}", rng.u32(0..10))?;
    }

    let choice = choose_key(InputFormat::Csv, csv, &[], None)?;
    assert_eq!(ranked_key_names(&choice), ["tenant,property", "tenant", "property"]);
    Ok(())
}

#[test]
fn flight_routes_are_a_better_key_than_airports() -> TestResult {
    let flights = include_str!("../../../examples/data/flights.csv");
    let choice = choose_key(InputFormat::Csv, flights.into(), &[], None)?;
    assert_eq!(ranked_key_names(&choice), ["origin,destination", "origin", "destination"]);
    let verdicts: Vec<KeyVerdict> = choice.keys.iter().map(|key| key.verdict).collect();
    assert_eq!(verdicts, [KeyVerdict::Good, KeyVerdict::Fair, KeyVerdict::Fair]);
    Ok(())
}

#[test]
fn values_that_change_with_time_are_reported() -> TestResult {
    let mut rng = Rng::with_seed(10);
    let mut ndjson = String::new();
    for event in 0..500_u64 {
        let (time, random) = (1_796_006_766_324 + event * 1000, rng.u64(..) >> 4);

        // A version 7 UUID starts with 48 bits of time. Changing only its version digit to 4 gives
        // a UUID that must not be reported as a time.
        let hex = format!("{time:012x}7abc8{random:015x}");
        let uuid7 = [&hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..]].join("-");
        let uuid4 = format!("{}4{}", &uuid7[..14], &uuid7[15..]);

        // A ULID has 26 base-32 digits: 10 for the time, then 16 random ones.
        let ulid: String = (0..26)
            .map(|digit| match digit {
                0..10 => time >> (45 - 5 * digit) & 31,
                _ => rng.u64(..32),
            })
            .filter_map(|digit| "0123456789ABCDEFGHJKMNPQRSTVWXYZ".chars().nth(digit as usize))
            .collect();

        writeln!(
            ndjson,
            r#"{{"at":{time},"uuid7":"{uuid7}","uuid4":"{uuid4}","ulid":"{ulid}","seq":{event}}}"#
        )?;
    }

    let choice = choose_key(InputFormat::Ndjson, ndjson, &[], None)?;
    let made_from = |name| find_key(&choice, name).map(|key| key.time_dependence);
    assert_eq!(made_from("at")?, Some(MadeFrom::Time));
    assert_eq!(made_from("uuid7")?, Some(MadeFrom::TimeUuid));
    assert_eq!(made_from("uuid4")?, None);
    assert_eq!(made_from("ulid")?, Some(MadeFrom::Ulid));
    assert_eq!(made_from("seq")?, Some(MadeFrom::Sequence));
    assert!(choice.keys.iter().all(|key| key.verdict == KeyVerdict::Poor));
    Ok(())
}

/// A JSON object that uses ids as field names adds a new field with every event.
#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn the_number_of_tracked_fields_is_limited() -> TestResult {
    let event =
        |event: u32| format!("{{\"user\":\"u{}\",\"seen\":{{\"{event}\":1}}}}\n", event % 500);
    let choice = choose_key(InputFormat::Ndjson, (0..5000).map(event).collect(), &[], None)?;
    assert_eq!(ranked_key_names(&choice).first().map(String::as_str), Some("user"));
    assert!(choice.keys.len() + choice.left_out <= 200);
    Ok(())
}

/// Flattening repeats the long name for each nested field, so one batch of these events grows far
/// beyond the size limit of a single event.
#[test]
fn the_size_limit_of_an_event_does_not_count_earlier_events() -> TestResult {
    let nested: Vec<String> = (0..20).map(|field| format!(r#""f{field}":1"#)).collect();
    let (name, nested) = ("n".repeat(200), nested.join(","));
    let mut events = String::new();
    for index in 0..1000 {
        writeln!(events, r#"{{"{name}":{{{nested}}},"user":"u{}"}}"#, index % 300)?;
    }

    let json_lines = Box::new(std::io::Cursor::new(events));
    let mut json_source = open(InputFormat::Lines, "events", json_lines, &ReadOptions::default())?;
    let keys = vec![vec!["user".into()]];
    let mut analysis = ChooseKeyOptions { keys, ..Default::default() }.start()?;
    analysis.read_source(&mut JsonEventSource::new(json_source.as_mut(), None))?;

    let choice = analysis.finish()?;
    assert_eq!(choice.keys.first().map(|key| key.null_key_records), Some(0));
    Ok(())
}
