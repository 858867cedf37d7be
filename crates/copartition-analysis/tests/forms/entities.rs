//! One entity under two keys, and keys that only look like that.

use copartition::key::{long, schema_id_prefix, schema_id_prefix_protobuf};
use copartition_analysis::report::Severity;
use copartition_analysis::{AnalysisResult, CoPartitioned, KeyDisplay, SplitKeysOptions};

use super::{Outcome, Topic, topic, users, words};

type Writer = fn(u32) -> Vec<u8>;

fn varint(number: u32) -> Vec<u8> {
    match number {
        ..0x80 => vec![number as u8],
        _ => [vec![number as u8 | 0x80], varint(number >> 7)].concat(),
    }
}

fn avro_int(id: u32, i: u32) -> Vec<u8> {
    schema_id_prefix(id, &varint(i * 2))
}

fn avro_string(id: u32, text: &str) -> Vec<u8> {
    schema_id_prefix(id, &[&varint(text.len() as u32 * 2), text.as_bytes()].concat())
}

fn protobuf(id: u32, i: u32) -> Vec<u8> {
    schema_id_prefix_protobuf(id, &[0], &[vec![0x08], varint(i)].concat())
}

fn envelope(name: &str, kind: &str, i: u32) -> Vec<u8> {
    let fields = format!(r#"[{{"type":"{kind}","optional":false,"field":"id"}}]"#);
    let schema =
        format!(r#"{{"type":"struct","fields":{fields},"optional":false,"name":"{name}"}}"#);
    format!(r#"{{"schema":{schema},"payload":{{"id":{i}}}}}"#).into()
}

fn uuid(i: u32) -> String {
    format!("{i:08x}-d8f1-4adf-91b7-584a2265b1f5")
}

fn uuid_bytes(i: u32) -> Vec<u8> {
    [&i.to_be_bytes(), b"\xd8\xf1\x4a\xdf\x91\xb7\x58\x4a\x22\x65\xb1\xf5".as_slice()].concat()
}

fn guid(i: u32) -> Vec<u8> {
    [&i.to_le_bytes(), b"\xf1\xd8\xdf\x4a\x91\xb7\x58\x4a\x22\x65\xb1\xf5".as_slice()].concat()
}

fn glue(version: u8, i: u32) -> Vec<u8> {
    [vec![3, 0], vec![version; 16], varint(i * 2)].concat()
}

fn apicurio(id: i64, i: u32) -> Vec<u8> {
    [&[0], long(id).as_slice(), &varint(i * 2)].concat()
}

fn text(i: u32) -> Vec<u8> {
    i.to_string().into()
}

/// The older form, the newer one, and the words for the newer one.
const TWO_FORMS: [(Writer, Writer, &str); 35] = [
    (|i| avro_int(1, i), |i| avro_int(2, i), "with schema id 2"),
    (|i| avro_int(300, i + 9_000), |i| avro_int(100_301, i + 9_000), "with schema id 100301"),
    (|i| avro_int(1, i), |i| [avro_int(2, i), b"\x04eu".to_vec()].concat(), "with schema id 2"),
    (
        |i| avro_int(1, i),
        |i| schema_id_prefix(2, &[b"\x04eu".to_vec(), varint(i * 2)].concat()),
        "with schema id 2",
    ),
    (|i| protobuf(1, i), |i| protobuf(2, i), "with schema id 2"),
    (|i| protobuf(1, i), |i| [protobuf(2, i), b"\x12\x02eu".to_vec()].concat(), "with schema id 2"),
    (
        |i| schema_id_prefix(1, format!(r#"{{"id":{i}}}"#).as_bytes()),
        |i| schema_id_prefix(2, format!(r#"{{"id":{i},"region":"eu"}}"#).as_bytes()),
        "with schema id 2",
    ),
    (text, |i| avro_int(7, i), "with schema id 7"),
    (text, |i| avro_string(7, &i.to_string()), "with schema id 7"),
    (text, |i| protobuf(7, i), "with schema id 7"),
    (
        |i| avro_string(7, &format!("u{i:06}")),
        |i| avro_string(7, &format!("u{i:06}")).split_off(5),
        "without a schema id",
    ),
    (text, |i| long(i.into()).into(), "as 8-byte numbers"),
    (
        |i| text(i * 77 + 50_000_000),
        |i| long((i * 77 + 50_000_000).into()).into(),
        "as 8-byte numbers",
    ),
    (text, |i| format!("\"{i}\"").into(), "as text in quotes"),
    (text, |i| format!("Struct{{id={i}}}").into(), "as Connect's Struct{...}"),
    (
        |i| format!("Struct{{a=x,id={i}}}").into(),
        |i| format!(r#"{{"id":{i},"a":"x"}}"#).into(),
        "as plain JSON",
    ),
    (|i| envelope("a.Key", "int32", i), |i| format!(r#"{{"id":{i}}}"#).into(), "as plain JSON"),
    (
        |i| envelope("a.Key", "int32", i),
        |i| envelope("a.Key", "int64", i),
        "in Connect's envelope with the schema",
    ),
    (
        |i| format!(r#"{{"id":{i}}}"#).into(),
        |i| format!(r#"{{"id": {i}}}"#).into(),
        "as JSON with spaces",
    ),
    (
        |i| format!(r#"{{"a":"x","id":{i}}}"#).into(),
        |i| format!(r#"{{"id":{i},"a":"x"}}"#).into(),
        "as JSON with another order",
    ),
    (
        |i| format!(r#"{{"id":"é{i}"}}"#).into(),
        |i| format!(r#"{{"id":"\u00e9{i}"}}"#).into(),
        "as JSON with escapes",
    ),
    (|i| uuid(i).into(), |i| uuid(i).to_uppercase().into(), "with UUIDs in upper case"),
    (|i| uuid(i).into(), |i| uuid(i).replace('-', "").into(), "as UUIDs without hyphens"),
    (
        |i| avro_string(7, &uuid(i)),
        |i| avro_string(7, &uuid(i).to_uppercase()),
        "with UUIDs in upper case",
    ),
    (|i| glue(0x11, i), |i| glue(0x22, i), "with Glue's schema version 22222222-2222-"),
    (text, |i| glue(0x11, i), "with Glue's schema version"),
    (|i| apicurio(1, i), |i| apicurio(2, i), "with Apicurio's 8-byte id 2"),
    (|i| apicurio(7, i), |i| avro_int(7, i), "with schema id 7"),
    (
        |i| protobuf(7, i),
        |i| schema_id_prefix(7, &[vec![0x08], varint(i)].concat()),
        "without Protobuf's message index",
    ),
    (
        |i| schema_id_prefix(7, &[vec![0x08], varint(i)].concat()),
        |i| schema_id_prefix_protobuf(7, &[2, 1], &[vec![0x08], varint(i)].concat()),
        "with Protobuf's message index",
    ),
    (text, |i| format!("{i}  ").into(), "with white space at the end"),
    (|i| format!("é{i}\r\n").into(), |i| format!("é{i}").into(), "without white space at the end"),
    (|i| uuid_bytes(i << 24 | 7), |i| guid(i << 24 | 7), "as 16-byte UUIDs in .NET's byte order"),
    (|i| uuid(i << 24 | 7).into(), |i| guid(i << 24 | 7), "as 16-byte UUIDs"),
    (
        |i| uuid(i).replace('-', "").into(),
        |i| uuid(i).replace('-', "").to_uppercase().into(),
        "with UUIDs in upper case",
    ),
];

#[test]
fn an_entity_in_two_forms_is_a_fault_in_every_question() -> Outcome {
    for (case, (old, new, written)) in TWO_FORMS.into_iter().enumerate() {
        let both = topic((1..81).map(old).chain((21..101).map(new)))?;
        let split = both.split_keys()?;
        let [found] = split.totals.two_encodings.as_slice() else {
            return Err(format!("{case}: {:?}", split.totals).into());
        };
        assert_eq!(found.ids, 60, "{case}");
        let on = |key: Vec<u8>| both.records.iter().find(|it| it.0 == key).map(|it| it.1);
        assert_eq!(
            found.split_ids,
            (21..81).filter(|i| on(old(*i)) != on(new(*i))).count(),
            "{case}"
        );
        let newer = found.forms.last().ok_or("no form")?;
        assert!(newer.written.starts_with(written), "{case}: {}", newer.written);
        assert_eq!(newer.first_timestamp, Some(80), "{case}");
        assert_eq!(split.to_report("", 10).severity(), Severity::Failure, "{case}");
        assert_eq!(both.identify()?.to_report("", 10).severity(), Severity::Failure, "{case}");
        let verified = both.verify()?;
        assert_eq!(
            (verified.totals.passed, verified.two_encodings.len()),
            (Some(true), 1),
            "{case}"
        );
        let before = topic((1..81).map(old))?;
        for other in [both, topic((21..101).map(new))?] {
            assert_eq!(before.compare(&other)?.copartitioned, CoPartitioned::No, "{case}");
        }
    }
    Ok(())
}

#[test]
fn the_real_serializer_writes_two_keys_after_the_schema_evolved() -> Outcome {
    let found = Topic::real("avro-evolved")?.split_keys()?.totals.two_encodings;
    let ids = found.iter().flat_map(|it| &it.forms).map(|form| form.schema_id);
    assert_eq!(ids.collect::<Vec<_>>(), [Some(2), Some(6)]);
    assert_eq!(found.first().map(|it| it.ids), Some(8));
    Ok(())
}

#[test]
fn keys_that_only_look_alike_are_healthy() -> Outcome {
    // Each pair is written one after the other, as an evolved schema would be.
    let in_turn: [(Writer, Writer); 9] = [
        (|i| format!("x7k{i}").into(), |i| format!("X7K{i}").into()),
        (|i| avro_string(1, &format!("user-{i}")), |i| avro_string(2, &format!("order-{i}"))),
        (|i| avro_int(1, i % 10), |i| avro_int(2, 24 + i)),
        (|i| format!(r#"{{"user":{i}}}"#).into(), |i| format!(r#"{{"order":{i}}}"#).into()),
        (|i| envelope("users.Key", "int32", i), |i| envelope("orders.Key", "int32", i)),
        // Orders and their lines.
        (|i| avro_int(1, i), |i| [avro_int(2, i / 4), varint(i % 4 * 2)].concat()),
        // Numbers of fixed width start with a zero too.
        (
            |i| long((1 << 24) + i64::from(i) * 3).into(),
            |i| long((2 << 24) + i64::from(i) * 3).into(),
        ),
        (
            |i| [1_u32, i].map(u32::to_be_bytes).concat(),
            |i| [2_u32, i].map(u32::to_be_bytes).concat(),
        ),
        (text, |i| long((i + 1_000).into()).into()),
    ];
    for (case, (one, other)) in in_turn.into_iter().enumerate() {
        let both = topic((1..81).map(one).chain((1..81).map(other)))?;
        assert_eq!(both.split_keys()?.totals.two_encodings, [], "{case}");
        assert_eq!(both.identify()?.to_report("", 10).severity(), Severity::Ok, "{case}");
        assert_eq!(both.compare(&both)?.copartitioned, CoPartitioned::Yes, "{case}");
    }
    Ok(())
}

#[test]
fn small_ids_in_two_schemas_side_by_side_may_be_two_types() -> Outcome {
    let types = topic((1..81).flat_map(|i| [avro_int(1, i), avro_int(2, i)]))?;
    let report = types.split_keys()?.to_report("", 10);
    assert_eq!(report.severity(), Severity::Ok);
    assert!(words(&report).contains("80 ids occur with schema id 1 and with schema id 2"));
    assert_eq!(types.compare(&types)?.copartitioned, CoPartitioned::Yes);
    // The same UUID is the same entity.
    let versions = topic((1..81).flat_map(|i| [1, 2].map(|id| avro_string(id, &uuid(i)))))?;
    assert_eq!(versions.split_keys()?.to_report("", 10).severity(), Severity::Failure);
    Ok(())
}

#[test]
fn five_tombstones_without_the_framing_delete_nothing() -> Outcome {
    let mut topic =
        topic((0..5_000).map(|i| avro_string(7, &i.to_string())).chain((1..6).map(text)))?;
    topic.records.iter_mut().skip(5_000).for_each(|record| record.2.tombstone = Some(true));
    let found = topic.split_keys()?.totals.two_encodings;
    assert_eq!(found.iter().map(|it| (it.ids, it.undead_ids)).collect::<Vec<_>>(), [(5, 5)]);
    Ok(())
}

#[test]
fn a_sample_gives_an_estimate() -> Outcome {
    let both = topic((0..8_000).map(text).chain((0..8_000).map(|i| avro_int(7, i))))?;
    let options = SplitKeysOptions { max_keys: Some(5_000), ..SplitKeysOptions::default() };
    let answer = both.ask(options.start(both.count)?)?;
    let found = answer.totals.two_encodings.first().ok_or("not found")?;
    assert!(found.estimated && (7_000..9_000).contains(&found.ids), "{found:?}");
    assert!(answer.to_report("", 10).headline().contains(&format!("about {} ids", found.ids)));
    Ok(())
}

#[test]
fn redacted_answers_have_no_example() -> Outcome {
    let quoted = (0..40).map(|i| format!("\"user-{i}\"").into());
    let both = topic(users(0..40).chain(quoted))?;
    for redact in [false, true] {
        let options = SplitKeysOptions {
            key_display: KeyDisplay { redact, ..KeyDisplay::default() },
            ..Default::default()
        };
        let answer = both.ask(options.start(both.count)?)?;
        assert_eq!(serde_json::to_string(&answer)?.contains("user-"), !redact);
        assert_eq!(answer.to_report("", 10).to_html_page().contains("user-"), !redact);
    }
    assert!(!serde_json::to_string(&both.identify()?)?.contains("user-"));
    Ok(())
}
