//! The best key must be the field that an experienced engineer would choose, with the reasons
//! against the others.

use std::fmt::Write as _;

use copartition::PartitionCount;
use copartition_analysis::{
    Analysis, ChooseKeyOptions, KeyChoice, KeyVerdict, MadeFrom, PossibleKey,
};
use copartition_input::{InputFormat, KeyField, ReadOptions, open};
use fastrand::Rng;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Returns the answer for events. Each key is its fields, separated by commas.
fn choice(
    format: InputFormat,
    events: String,
    keys: &[&str],
    entity: Option<&str>,
) -> Outcome<KeyChoice> {
    let keys: Vec<Vec<String>> =
        keys.iter().map(|key| key.split(',').map(Into::into).collect()).collect();
    let fields = ReadOptions {
        key_field: Some(KeyField::AllFields),
        weight_field: weight(&events),
        ..ReadOptions::default()
    };
    let (partitions, entity) = (PartitionCount::new(12), entity.map(Into::into));
    let mut choose = ChooseKeyOptions { partitions, keys, entity, ..Default::default() }.start()?;
    let events = Box::new(std::io::Cursor::new(events));
    choose.read_source(open(format, "events", events, &fields)?.as_mut())?;
    Ok(choose.finish()?)
}

/// A column `count` has the number of records that a row stands for.
fn weight(events: &str) -> Option<String> {
    events.lines().next()?.ends_with(",count").then(|| "count".into())
}

fn names(choice: &KeyChoice) -> Vec<String> {
    choice.keys.iter().map(|key| key.fields.join(",")).collect()
}

fn key<'a>(choice: &'a KeyChoice, name: &str) -> Outcome<&'a PossibleKey> {
    let mut keys = choice.keys.iter();
    keys.find(|key| key.fields.join(",") == name).ok_or_else(|| format!("no key {name}").into())
}

/// Four events per order. Its user belongs to one of 101 tenants; one tenant has half of the
/// traffic.
fn orders(orders: u64) -> Outcome<String> {
    let mut rng = Rng::with_seed(7);
    let mut csv = String::from("event_id,occurred_at,tenant,user_id,order_id,status,price\n");
    for order in 0..orders {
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
fn orders_are_the_key_and_not_the_tenant_with_half_of_the_traffic() -> Outcome {
    let choice = choice(InputFormat::Csv, orders(3000)?, &[], None)?;
    assert_eq!(choice.entity.as_deref(), Some("order_id"));
    assert!(choice.entity_assumed);
    let wanted = ["order_id", "user_id", "tenant", "status", "event_id", "occurred_at", "price"];
    assert_eq!(names(&choice), wanted);
    let verdicts: Vec<KeyVerdict> = choice.keys.iter().map(|key| key.verdict).collect();
    assert_eq!(verdicts, [vec![KeyVerdict::Good; 2], vec![KeyVerdict::Poor; 5]].concat());

    let tenant = key(&choice, "tenant")?;
    assert!((0.45..0.55).contains(&tenant.heaviest_share), "{tenant:?}");
    assert_eq!(tenant.heaviest.to_text(), "tenant-0");
    assert!(tenant.skew > Some(5.0));
    assert_eq!((tenant.distinct_keys, tenant.split_entities), (101, Some(0.0)));
    assert!(tenant.sentence.starts_with("tenant tenant-0 has "), "{}", tenant.sentence);
    assert_eq!(key(&choice, "occurred_at")?.made_from, Some(MadeFrom::Time));
    Ok(())
}

#[test]
#[ignore = "takes half a minute: cargo test --release -p copartition-analysis --test integration choose_key:: -- --ignored"]
fn a_million_events_have_the_same_answer_as_a_few_thousand() -> Outcome {
    let choice = choice(InputFormat::Csv, orders(250_000)?, &[], None)?;
    assert_eq!(names(&choice).first().map(String::as_str), Some("order_id"));
    let (user, tenant) = (key(&choice, "user_id")?, key(&choice, "tenant")?);
    assert_eq!([user.verdict, tenant.verdict], [KeyVerdict::Good, KeyVerdict::Poor]);
    assert_eq!(choice.records, 1_000_000);
    Ok(())
}

#[test]
fn the_given_entity_decides_which_keys_lose_its_order() -> Outcome {
    let keys = ["tenant", "tenant,user_id", "order_id"];
    let choice = choice(InputFormat::Csv, orders(3000)?, &keys, Some("user_id"))?;
    assert_eq!(names(&choice), ["tenant,user_id", "order_id", "tenant"]);
    assert!(!choice.entity_assumed);
    assert_eq!(key(&choice, "tenant,user_id")?.split_entities, Some(0.0));
    let order = key(&choice, "order_id")?;
    assert_eq!(order.verdict, KeyVerdict::Poor);
    assert!(order.split_entities > Some(0.5));
    Ok(())
}

#[test]
fn two_fields_are_a_key_where_no_field_is_good() -> Outcome {
    let mut rng = Rng::with_seed(9);
    let mut csv = String::from("tenant,property\n");
    for _ in 0..6000 {
        let tenant = if rng.bool() { 0 } else { rng.u32(1..10) };
        writeln!(csv, "tenant-{tenant},property-{}", rng.u32(0..10))?;
    }
    let choice = choice(InputFormat::Csv, csv, &[], None)?;
    assert_eq!(names(&choice), ["tenant,property", "tenant", "property"]);
    Ok(())
}

#[test]
fn flights_spread_by_route_and_less_by_airport() -> Outcome {
    let flights = include_str!("../../../examples/data/flights.csv");
    let choice = choice(InputFormat::Csv, flights.into(), &[], None)?;
    assert_eq!(names(&choice), ["origin,destination", "origin", "destination"]);
    let verdicts: Vec<KeyVerdict> = choice.keys.iter().map(|key| key.verdict).collect();
    assert_eq!(verdicts, [KeyVerdict::Good, KeyVerdict::Fair, KeyVerdict::Fair]);
    Ok(())
}

#[test]
fn values_that_change_with_time_are_reported() -> Outcome {
    let mut rng = Rng::with_seed(10);
    let mut ndjson = String::new();
    for event in 0..500_u64 {
        let (time, random) = (1_796_006_766_324 + event * 1000, rng.u64(..) >> 4);
        let hex = format!("{time:012x}7abc8{random:015x}");
        let id = [&hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..]].join("-");
        let random_id = format!("{}4{}", &id[..14], &id[15..]);
        let ulid: String = (0..26)
            .map(|digit| match digit {
                0..10 => time >> (45 - 5 * digit) & 31,
                _ => rng.u64(..32),
            })
            .filter_map(|digit| "0123456789ABCDEFGHJKMNPQRSTVWXYZ".chars().nth(digit as usize))
            .collect();
        writeln!(
            ndjson,
            r#"{{"at":{time},"uuid7":"{id}","uuid4":"{random_id}","ulid":"{ulid}","seq":{event}}}"#
        )?;
    }
    let choice = choice(InputFormat::Ndjson, ndjson, &[], None)?;
    let made_from = |name| key(&choice, name).map(|key| key.made_from);
    assert_eq!(made_from("at")?, Some(MadeFrom::Time));
    assert_eq!(made_from("uuid7")?, Some(MadeFrom::TimeUuid));
    assert_eq!(made_from("uuid4")?, None);
    assert_eq!(made_from("ulid")?, Some(MadeFrom::Ulid));
    assert_eq!(made_from("seq")?, Some(MadeFrom::Sequence));
    assert!(choice.keys.iter().all(|key| key.verdict == KeyVerdict::Poor));
    Ok(())
}

/// Objects with ids as field names have unlimited fields: only a limited number is kept.
#[test]
#[ignore = "is slow: `cargo xtask test --full` runs it"]
fn fields_without_end_do_not_fill_the_memory() -> Outcome {
    let event =
        |event: u32| format!("{{\"user\":\"u{}\",\"seen\":{{\"{event}\":1}}}}\n", event % 500);
    let choice = choice(InputFormat::Ndjson, (0..5000).map(event).collect(), &[], None)?;
    assert_eq!(names(&choice).first().map(String::as_str), Some("user"));
    assert!(choice.keys.len() + choice.left_out <= 200);
    Ok(())
}
