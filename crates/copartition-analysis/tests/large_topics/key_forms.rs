//! Scenarios in which a few ids of a large topic are also written in a second form.

use copartition::key::{schema_id_prefix, uuid};
use copartition_analysis::{AnalysisResult, FindingKind, Status};

use super::topic::{JAVA, Record, Topic};
use super::{SMALL, Scale, TestResult, new_rng};

type Serializer = fn(u64) -> Vec<u8>;

const FIRST_ID: u64 = 100_000_000;
const DUPLICATE_IDS: usize = 7;

const TEXT: Serializer = |id| id.to_string().into();
const LONG: Serializer = |id| id.to_be_bytes().into();
const INT: Serializer = |id| (id as u32).to_be_bytes().into();
const LITTLE_ENDIAN_INT: Serializer = |id| (id as u32).to_le_bytes().into();
const JSON: Serializer = |id| format!(r#"{{"id":{id}}}"#).into();
const UUID_BYTES: Serializer = |id| uuid_bytes(id).into();
const UUID: Serializer = |id| uuid(uuid_bytes(id)).into();

fn uuid_bytes(id: u64) -> [u8; 16] {
    u128::from(id).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835).to_be_bytes()
}

/// Returns an Avro string of nine digits after a schema id.
fn avro(schema_id: u32, id: u64) -> Vec<u8> {
    schema_id_prefix(schema_id, format!("\x12{id}").as_bytes())
}

/// Returns a topic with all ids in the `usual` form, and a few of them in the `rare` form too.
fn build_topic(scale: Scale, usual: Serializer, rare: Serializer) -> Topic {
    let mut rng = new_rng();
    let ids = (FIRST_ID..).take(scale.keys);
    let duplicates = ids.clone().skip(rng.usize(..100)).step_by(101).take(DUPLICATE_IDS);
    let keys = ids.map(usual).chain(duplicates.map(rare));
    Topic::shuffled(keys.map(|key| Record::new(JAVA, key)), &mut rng)
}

fn assert_duplicates_are_counted(scale: Scale, usual: Serializer, rare: Serializer) -> TestResult {
    let identified = scale.identify(&build_topic(scale, usual, rare))?;
    let found = identified.ids_in_two_forms.first().map(|pair| (pair.ids, pair.estimated));
    let forms = [usual, rare].map(|form| form(FIRST_ID).escape_ascii().to_string());
    assert_eq!(found, Some((DUPLICATE_IDS, false)), "{forms:?}");
    assert_eq!(identified.status(), Status::Failed);
    Ok(())
}

pub(super) fn rare_second_form_is_counted(scale: Scale) -> TestResult {
    assert_duplicates_are_counted(scale, TEXT, LONG)
}

pub(super) fn one_form_with_lookalikes_passes(scale: Scale) -> TestResult {
    // Some of these keys look like text with a trailing space, or like each other's reverse.
    let forms: [Serializer; 2] =
        [|id| INT(id - FIRST_ID + 0x6b31_6800), |id| ((id - FIRST_ID) as u32).to_le_bytes().into()];
    for form in forms {
        let identified = scale.identify(&build_topic(scale, form, form))?;
        assert_eq!(identified.status(), Status::Passed, "{:?}", identified.ids_in_two_forms);
    }
    Ok(())
}

#[test]
fn either_form_of_a_pair_may_be_the_rare_one() -> TestResult {
    let pairs: [[Serializer; 2]; 13] = [
        [TEXT, LITTLE_ENDIAN_INT],
        [JSON, LITTLE_ENDIAN_INT],
        [TEXT, |id| id.to_le_bytes().into()],
        [TEXT, LONG],
        [INT, LONG],
        [TEXT, JSON],
        [TEXT, |id| format!("\"{id}\"").into()],
        [TEXT, |id| format!("{id} ").into()],
        [TEXT, |id| avro(7, id)],
        [|id| avro(7, id), |id| avro(8, id)],
        [UUID, UUID_BYTES],
        [UUID, |id| UUID(id).to_ascii_uppercase()],
        [
            |id| format!(r#"{{"id":{id},"shop":"eu"}}"#).into(),
            |id| format!(r#"{{"shop": "eu", "id": {id}}}"#).into(),
        ],
    ];
    for [one, other] in pairs {
        assert_duplicates_are_counted(SMALL, one, other)?;
        assert_duplicates_are_counted(SMALL, other, one)?;
    }
    Ok(())
}

#[test]
fn two_types_of_keys_with_equal_numbers_pass() -> TestResult {
    let topic = build_topic(SMALL, JSON, |id| format!(r#"{{"order":{id}}}"#).into());
    assert_eq!(SMALL.identify(&topic)?.status(), Status::Passed);
    Ok(())
}

#[test]
fn rare_form_does_not_pass_if_its_counterpart_has_no_digest() -> TestResult {
    let scale = Scale { key_memory: Some(16 << 10), ..SMALL };
    let status_with = |key: Vec<u8>| -> TestResult<Status> {
        let keys = (FIRST_ID..).take(scale.keys).map(TEXT).chain([key]);
        let topic = Topic::new(keys.map(|key| Record::new(JAVA, key)));
        let status = scale.identify(&topic)?.status();
        assert_eq!(scale.split_keys(&topic)?.status(), status);
        Ok(status)
    };

    let statuses = [status_with(LONG(FIRST_ID + 3000))?, status_with(LONG(FIRST_ID + 3001))?];
    assert!(statuses.contains(&Status::Unknown) && !statuses.contains(&Status::Passed));
    assert_eq!(status_with(LONG(7))?, Status::Passed);
    assert_eq!(status_with("HEALTH CHECK ".into())?, Status::Passed);
    Ok(())
}

#[test]
fn few_damaged_keys_are_counted() -> TestResult {
    let damaged: Serializer = |id| [0, 1, id as u8 & 0x7f, 0xef, 0xbf, 0xbd].into();
    let identified = SMALL.identify(&build_topic(SMALL, INT, damaged))?;
    let finding = identified.findings.first().map(|finding| (finding.kind, finding.keys));
    assert_eq!(finding, Some((FindingKind::DamagedKeys, DUPLICATE_IDS)));
    Ok(())
}

#[test]
fn little_endian_ids_beside_other_ids_as_text_pass() -> TestResult {
    let topic = build_topic(SMALL, LITTLE_ENDIAN_INT, |id| TEXT(id + FIRST_ID));
    assert_eq!(SMALL.identify(&topic)?.status(), Status::Passed);
    Ok(())
}

/// Returns the status of a topic whose last schema id has only one key. With `has_duplicate`, that
/// key's id also occurs with the schema id before it.
fn check_schemas(scale: Scale, schemas: u32, has_duplicate: bool) -> TestResult<Status> {
    let schema_ids = (1..schemas).cycle();
    let keys = schema_ids.zip(FIRST_ID..).take(scale.keys).map(|(schema, id)| avro(schema, id));
    let last_id = if has_duplicate { FIRST_ID + u64::from(schemas) - 2 } else { 2 * FIRST_ID };
    let records = keys.chain([avro(schemas, last_id)]).map(|key| Record::new(JAVA, key));
    let topic = Topic::shuffled(records, &mut new_rng());

    let status = scale.split_keys(&topic)?.status();
    assert_eq!(scale.identify(&topic)?.status(), status);
    Ok(status)
}

#[test]
fn up_to_64_schema_ids_are_compared_if_the_keys_fit_in_memory() -> TestResult {
    let scale = Scale { keys: 600, key_memory: None };
    for schemas in [16, 17, 64] {
        assert_eq!(check_schemas(scale, schemas, true)?, Status::Failed, "{schemas}");
        assert_eq!(check_schemas(scale, schemas, false)?, Status::Passed, "{schemas}");
    }
    assert_eq!(check_schemas(scale, 65, true)?, Status::Unknown);
    Ok(())
}

#[test]
fn a_large_topic_does_not_pass_with_more_than_16_schema_ids() -> TestResult {
    assert_eq!(check_schemas(SMALL, 16, true)?, Status::Failed);
    assert_eq!(check_schemas(SMALL, 16, false)?, Status::Passed);
    assert_eq!(check_schemas(SMALL, 17, true)?, Status::Failed);
    assert_eq!(check_schemas(SMALL, 17, false)?, Status::Unknown);
    assert_ne!(check_schemas(SMALL, 40, true)?, Status::Passed);
    Ok(())
}
