//! Tests the detection of duplicate ids: one entity that is written under two different keys, for
//! example before and after its key schema changed. Keys that only look alike must not be reported.
//!
//! `java_topic` puts keys on 6 partitions as Java does. Each record's timestamp is its index in the
//! topic.

use copartition::key::{long, schema_id_prefix, schema_id_prefix_protobuf};
use copartition_analysis::report::Severity;
use copartition_analysis::{CoPartitioned, KeyDisplay, SplitKeysOptions};

use super::{TestResult, ToReport, Topic, html_text, java_topic, user_keys};

/// Serializes an entity's id as a key.
type Serializer = fn(u32) -> Vec<u8>;

/// Encodes an integer in groups of seven bits, as Avro and Protobuf do. Avro first applies zigzag
/// encoding, which doubles a non-negative integer.
fn varint(number: u32) -> Vec<u8> {
    match number {
        ..0x80 => vec![number as u8],
        _ => [vec![number as u8 | 0x80], varint(number >> 7)].concat(),
    }
}

/// Returns an Avro integer after Confluent's schema id prefix.
fn avro_int(schema_id: u32, id: u32) -> Vec<u8> {
    schema_id_prefix(schema_id, &varint(id * 2))
}

/// Returns an Avro string after Confluent's schema id prefix.
fn avro_string(schema_id: u32, text: &str) -> Vec<u8> {
    schema_id_prefix(schema_id, &[&varint(text.len() as u32 * 2), text.as_bytes()].concat())
}

/// Returns a Protobuf message with `id` in field 1 (tag `0x08`), after Confluent's schema id prefix
/// and message index.
fn protobuf(schema_id: u32, id: u32) -> Vec<u8> {
    schema_id_prefix_protobuf(schema_id, &[0], &[vec![0x08], varint(id)].concat())
}

/// Returns JSON with an embedded schema, as Connect's `JsonConverter` writes it.
fn envelope(schema_name: &str, id_type: &str, id: u32) -> Vec<u8> {
    let fields = format!(r#"[{{"type":"{id_type}","optional":false,"field":"id"}}]"#);
    let schema =
        format!(r#"{{"type":"struct","fields":{fields},"optional":false,"name":"{schema_name}"}}"#);
    format!(r#"{{"schema":{schema},"payload":{{"id":{id}}}}}"#).into()
}

/// Returns the text of a UUID that starts with `id`.
fn uuid(id: u32) -> String {
    format!("{id:08x}-d8f1-4adf-91b7-584a2265b1f5")
}

/// Returns the 16 bytes of [`uuid`] in the standard order.
fn uuid_bytes(id: u32) -> Vec<u8> {
    [&id.to_be_bytes(), b"\xd8\xf1\x4a\xdf\x91\xb7\x58\x4a\x22\x65\xb1\xf5".as_slice()].concat()
}

/// Returns the 16 bytes of [`uuid`] in .NET's order, where the first three groups are
/// little-endian.
fn guid(id: u32) -> Vec<u8> {
    [&id.to_le_bytes(), b"\xf1\xd8\xdf\x4a\x91\xb7\x58\x4a\x22\x65\xb1\xf5".as_slice()].concat()
}

/// Returns an Avro integer after AWS Glue's prefix. The schema version's UUID repeats `version`.
fn glue(version: u8, id: u32) -> Vec<u8> {
    [vec![3, 0], vec![version; 16], varint(id * 2)].concat()
}

/// Returns an Avro integer after Apicurio's prefix, whose schema id has eight bytes.
fn apicurio(schema_id: i64, id: u32) -> Vec<u8> {
    [&[0], long(schema_id).as_slice(), &varint(id * 2)].concat()
}

fn text(id: u32) -> Vec<u8> {
    id.to_string().into()
}

/// Changes of a key's form. Each has the old serializer, the new serializer, and the start of the
/// new form's description in the result.
const TWO_FORMS: [(Serializer, Serializer, &str); 35] = [
    (|id| avro_int(1, id), |id| avro_int(2, id), "with schema id 2"),
    (|id| avro_int(300, id + 9_000), |id| avro_int(100_301, id + 9_000), "with schema id 100301"),
    (|id| avro_int(1, id), |id| [avro_int(2, id), b"\x04eu".to_vec()].concat(), "with schema id 2"),
    (
        |id| avro_int(1, id),
        |id| schema_id_prefix(2, &[b"\x04eu".to_vec(), varint(id * 2)].concat()),
        "with schema id 2",
    ),
    (|id| protobuf(1, id), |id| protobuf(2, id), "with schema id 2"),
    (
        |id| protobuf(1, id),
        |id| [protobuf(2, id), b"\x12\x02eu".to_vec()].concat(),
        "with schema id 2",
    ),
    (
        |id| schema_id_prefix(1, format!(r#"{{"id":{id}}}"#).as_bytes()),
        |id| schema_id_prefix(2, format!(r#"{{"id":{id},"region":"eu"}}"#).as_bytes()),
        "with schema id 2",
    ),
    (text, |id| avro_int(7, id), "with schema id 7"),
    (text, |id| avro_string(7, &id.to_string()), "with schema id 7"),
    (text, |id| protobuf(7, id), "with schema id 7"),
    (
        |id| avro_string(7, &format!("u{id:06}")),
        |id| avro_string(7, &format!("u{id:06}")).split_off(5),
        "without a schema id",
    ),
    (text, |id| long(id.into()).into(), "as 8-byte numbers"),
    (
        |id| text(id * 77 + 50_000_000),
        |id| long((id * 77 + 50_000_000).into()).into(),
        "as 8-byte numbers",
    ),
    (text, |id| format!("\"{id}\"").into(), "as text in quotes"),
    (text, |id| format!("Struct{{id={id}}}").into(), "as Connect's Struct{...}"),
    (
        |id| format!("Struct{{a=x,id={id}}}").into(),
        |id| format!(r#"{{"id":{id},"a":"x"}}"#).into(),
        "as plain JSON",
    ),
    (|id| envelope("a.Key", "int32", id), |id| format!(r#"{{"id":{id}}}"#).into(), "as plain JSON"),
    (
        |id| envelope("a.Key", "int32", id),
        |id| envelope("a.Key", "int64", id),
        "in Connect's envelope with the schema",
    ),
    (
        |id| format!(r#"{{"id":{id}}}"#).into(),
        |id| format!(r#"{{"id": {id}}}"#).into(),
        "as JSON with spaces",
    ),
    (
        |id| format!(r#"{{"a":"x","id":{id}}}"#).into(),
        |id| format!(r#"{{"id":{id},"a":"x"}}"#).into(),
        "as JSON with another order",
    ),
    (
        |id| format!(r#"{{"id":"é{id}"}}"#).into(),
        |id| format!(r#"{{"id":"\u00e9{id}"}}"#).into(),
        "as JSON with escapes",
    ),
    (|id| uuid(id).into(), |id| uuid(id).to_uppercase().into(), "with UUIDs in upper case"),
    (|id| uuid(id).into(), |id| uuid(id).replace('-', "").into(), "as UUIDs without hyphens"),
    (
        |id| avro_string(7, &uuid(id)),
        |id| avro_string(7, &uuid(id).to_uppercase()),
        "with UUIDs in upper case",
    ),
    (|id| glue(0x11, id), |id| glue(0x22, id), "with Glue's schema version 22222222-2222-"),
    (text, |id| glue(0x11, id), "with Glue's schema version"),
    (|id| apicurio(1, id), |id| apicurio(2, id), "with Apicurio's 8-byte id 2"),
    (|id| apicurio(7, id), |id| avro_int(7, id), "with schema id 7"),
    (
        |id| protobuf(7, id),
        |id| schema_id_prefix(7, &[vec![0x08], varint(id)].concat()),
        "without Protobuf's message index",
    ),
    (
        |id| schema_id_prefix(7, &[vec![0x08], varint(id)].concat()),
        |id| schema_id_prefix_protobuf(7, &[2, 1], &[vec![0x08], varint(id)].concat()),
        "with Protobuf's message index",
    ),
    (text, |id| format!("{id}  ").into(), "with white space at the end"),
    (
        |id| format!("é{id}\r\n").into(),
        |id| format!("é{id}").into(),
        "without white space at the end",
    ),
    (
        |id| uuid_bytes(id << 24 | 7),
        |id| guid(id << 24 | 7),
        "as 16-byte UUIDs in .NET's byte order",
    ),
    (|id| uuid(id << 24 | 7).into(), |id| guid(id << 24 | 7), "as 16-byte UUIDs"),
    (
        |id| uuid(id).replace('-', "").into(),
        |id| uuid(id).replace('-', "").to_uppercase().into(),
        "with UUIDs in upper case",
    ),
];

#[test]
fn an_entity_in_two_forms_is_reported_by_every_question() -> TestResult {
    for (case, (old, new, description)) in TWO_FORMS.into_iter().enumerate() {
        // The 60 ids from 21 to 80 occur in both forms. The new form starts at timestamp 80.
        let both = java_topic((1..81).map(old).chain((21..101).map(new)))?;
        let split = both.split_keys()?;
        let [found] = split.totals.ids_in_two_forms.as_slice() else {
            return Err(format!("{case}: {:?}", split.totals).into());
        };
        assert_eq!(found.ids, 60, "{case}");

        let partition_of = |key: Vec<u8>| {
            both.records.iter().find(|record| record.key == key).map(|record| record.partition)
        };
        assert_eq!(
            found.split_ids,
            (21..81).filter(|id| partition_of(old(*id)) != partition_of(new(*id))).count(),
            "{case}"
        );

        let newer = found.forms.last().ok_or("no form")?;
        assert!(newer.description.starts_with(description), "{case}: {}", newer.description);
        assert_eq!(newer.first_timestamp, Some(80), "{case}");
        assert_eq!(split.report().severity(), Severity::Failure, "{case}");
        assert_eq!(both.identify()?.report().severity(), Severity::Failure, "{case}");

        // Each key is on its correct partition, but the new form has moved the ids.
        let verified = both.verify()?;
        assert_eq!(
            (verified.totals.passed, verified.ids_in_two_forms.len()),
            (Some(false), 1),
            "{case}"
        );

        let before = java_topic((1..81).map(old))?;
        for other in [both, java_topic((21..101).map(new))?] {
            assert_eq!(before.compare(&other)?.copartitioned, CoPartitioned::No, "{case}");
        }
    }
    Ok(())
}

#[test]
fn duplicates_are_found_in_recorded_avro_keys_after_the_schema_evolved() -> TestResult {
    let found = Topic::recorded("avro-evolved")?.split_keys()?.totals.ids_in_two_forms;
    let ids = found.iter().flat_map(|duplicates| &duplicates.forms).map(|form| form.schema_id);
    assert_eq!(ids.collect::<Vec<_>>(), [Some(2), Some(6)]);
    assert_eq!(found.first().map(|duplicates| duplicates.ids), Some(8));
    Ok(())
}

#[test]
fn keys_that_only_look_alike_are_healthy() -> TestResult {
    // The second form of each pair is written after the first, as after a schema change.
    let unrelated_forms: [(Serializer, Serializer); 9] = [
        (|id| format!("x7k{id}").into(), |id| format!("X7K{id}").into()),
        (|id| avro_string(1, &format!("user-{id}")), |id| avro_string(2, &format!("order-{id}"))),
        (|id| avro_int(1, id % 10), |id| avro_int(2, 24 + id)),
        (|id| format!(r#"{{"user":{id}}}"#).into(), |id| format!(r#"{{"order":{id}}}"#).into()),
        (|id| envelope("users.Key", "int32", id), |id| envelope("orders.Key", "int32", id)),
        // Orders and their lines.
        (|id| avro_int(1, id), |id| [avro_int(2, id / 4), varint(id % 4 * 2)].concat()),
        // Fixed-width integers start with a zero byte, as a schema id prefix does.
        (
            |id| long((1 << 24) + i64::from(id) * 3).into(),
            |id| long((2 << 24) + i64::from(id) * 3).into(),
        ),
        (
            |id| [1_u32, id].map(u32::to_be_bytes).concat(),
            |id| [2_u32, id].map(u32::to_be_bytes).concat(),
        ),
        (text, |id| long((id + 1_000).into()).into()),
    ];
    for (case, (first, other)) in unrelated_forms.into_iter().enumerate() {
        let both = java_topic((1..81).map(first).chain((1..81).map(other)))?;
        assert_eq!(both.split_keys()?.totals.ids_in_two_forms, [], "{case}");
        assert_eq!(both.identify()?.report().severity(), Severity::Ok, "{case}");
        assert_eq!(both.compare(&both)?.copartitioned, CoPartitioned::Yes, "{case}");
    }
    Ok(())
}

#[test]
fn small_ids_in_two_concurrent_schemas_are_undecided_but_uuids_are_a_fault() -> TestResult {
    let two_entity_types = java_topic((1..81).flat_map(|id| [avro_int(1, id), avro_int(2, id)]))?;
    let report = two_entity_types.split_keys()?.report();
    assert_eq!(report.severity(), Severity::Unknown);
    assert!(html_text(&report).contains("80 ids occur with schema id 1 and with schema id 2"));
    assert_eq!(two_entity_types.compare(&two_entity_types)?.copartitioned, CoPartitioned::Yes);

    // Unlike small integers, equal UUIDs must identify the same entity.
    let versions = java_topic(
        (1..81).flat_map(|id| [1, 2].map(|schema_id| avro_string(schema_id, &uuid(id)))),
    )?;
    assert_eq!(versions.split_keys()?.report().severity(), Severity::Failure);
    Ok(())
}

#[test]
fn tombstones_without_the_schema_id_prefix_are_reported_as_ineffective() -> TestResult {
    let mut topic =
        java_topic((0..5_000).map(|id| avro_string(7, &id.to_string())).chain((1..6).map(text)))?;
    topic.records.iter_mut().skip(5_000).for_each(|record| record.metadata.tombstone = Some(true));
    let found = topic.split_keys()?.totals.ids_in_two_forms;
    assert_eq!(
        found
            .iter()
            .map(|duplicates| (duplicates.ids, duplicates.ineffective_tombstones))
            .collect::<Vec<_>>(),
        [(5, 5)]
    );
    Ok(())
}

#[test]
fn the_number_of_duplicates_is_estimated_if_keys_are_sampled() -> TestResult {
    let both = java_topic((0..8_000).map(text).chain((0..8_000).map(|id| avro_int(7, id))))?;
    let options = SplitKeysOptions { key_memory: Some(1 << 20), ..SplitKeysOptions::default() };
    let result = both.analyze(options.start(both.partition_count)?)?;
    let found = result.totals.ids_in_two_forms.first().ok_or("not found")?;
    assert!(found.estimated && (7_000..9_000).contains(&found.ids), "{found:?}");
    assert!(result.report().headline().contains(&format!("about {} ids", found.ids)));
    Ok(())
}

#[test]
fn redacted_results_contain_no_example_key() -> TestResult {
    let quoted = (0..40).map(|id| format!("\"user-{id}\"").into());
    let both = java_topic(user_keys(0..40).chain(quoted))?;
    for redact in [false, true] {
        let options = SplitKeysOptions {
            key_display: KeyDisplay { redact, ..KeyDisplay::default() },
            ..Default::default()
        };
        let result = both.analyze(options.start(both.partition_count)?)?;
        assert_eq!(serde_json::to_string(&result)?.contains("user-"), !redact);
        assert_eq!(result.report().to_html_page().contains("user-"), !redact);
    }
    assert!(!serde_json::to_string(&both.identify()?)?.contains("user-"));
    Ok(())
}

#[test]
fn the_times_of_a_form_are_its_earliest_and_latest_even_if_a_clock_goes_back() -> TestResult {
    let keys = |schema_id| (1..51).chain(1..51).map(move |id| avro_int(schema_id, id));
    let mut topic = java_topic(keys(1).chain(keys(2)))?;
    for (offset, record) in (0..).zip(&mut topic.records) {
        record.metadata.offset = Some(offset);
        record.metadata.timestamp = Some(1000 - offset);
    }

    let split = topic.split_keys()?;
    let forms = split.totals.ids_in_two_forms.iter().flat_map(|found| &found.forms);
    let times: Vec<_> = forms.map(|form| form.first_timestamp.zip(form.last_timestamp)).collect();
    assert_eq!(times, [Some((801, 900)), Some((901, 1000))]);
    Ok(())
}
