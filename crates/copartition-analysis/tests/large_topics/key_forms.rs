//! Scenarios in which a few ids of a large topic are also written in a second form.

use copartition::key::{schema_id_prefix, uuid};
use copartition_analysis::{AnalysisResult, FindingKind, MismatchLimit, Status, VerifyOptions};

use super::topic::{JAVA, PARTITIONS, Record, Topic, report_text};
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
const QUOTED_UUID: Serializer = |id| [b"\"", &UUID(id)[..], b"\""].concat();
const AVRO: Serializer = |id| avro(7, id);
const AVRO_WITH_REGION: Serializer = |id| [&avro(8, id)[..], b"\x04eu"].concat();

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

fn write_keys(keys: impl Iterator<Item = Vec<u8>>) -> Topic {
    Topic::new(keys.map(|key| Record::new(JAVA, key)))
}

/// Returns a topic with all ids in the `old` form, and then `count` of them in the `new` form.
fn change_form(scale: Scale, [old, new]: [Serializer; 2], count: usize) -> Topic {
    let ids = (FIRST_ID..).take(scale.keys);
    let rewritten = ids.clone().step_by(scale.keys / count).take(count);
    write_keys(ids.map(old).chain(rewritten.map(new)))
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

pub(super) fn changed_schema_is_counted(scale: Scale) -> TestResult {
    let field_orders: [Serializer; 2] = [
        |id| format!(r#"{{"shop":{},"id":{id}}}"#, id % 10).into(),
        |id| format!(r#"{{"id":{id},"shop":{}}}"#, id % 10).into(),
    ];
    for forms in [[AVRO, AVRO_WITH_REGION], field_orders] {
        let count = scale.keys / 50;
        let identified = scale.identify(&change_form(scale, forms, count))?;
        let found = identified.ids_in_two_forms.first().ok_or("no duplicate ids")?;
        assert!(found.ids.abs_diff(count) < count / 3, "{} of {count}", found.ids);
        assert_eq!(identified.status(), Status::Failed);
    }
    Ok(())
}

pub(super) fn random_bytes_pass(scale: Scale) -> TestResult {
    let mut rng = new_rng();
    let too_little_memory = Scale { key_memory: Some(4 * scale.keys), ..scale };
    for width in [16, 20] {
        // Some keys start like a schema id. In this quantity, that takes a million random keys.
        let topic = write_keys((0..scale.keys).map(|index| {
            let zeros = if index < 10 { 2 } else { 0 };
            (0..width).map(|position| if position < zeros { 0 } else { rng.u8(..) }).collect()
        }));
        assert_eq!(scale.identify(&topic)?.status(), Status::Passed, "{width}");
        assert_eq!(too_little_memory.identify(&topic)?.status(), Status::Passed, "{width}");
    }
    Ok(())
}

pub(super) fn minor_form_fails_a_comparison(scale: Scale) -> TestResult {
    let ids = (FIRST_ID..).take(scale.keys);
    for [usual, minor] in [[UUID, QUOTED_UUID], [AVRO, |id| avro(8, id)]] {
        let one = write_keys(ids.clone().map(usual));
        let other =
            write_keys(ids.clone().map(|id| if id % 1000 == 0 { minor(id) } else { usual(id) }));
        assert_eq!(scale.compare([&one, &other])?.status(), Status::Failed);
    }
    Ok(())
}

#[test]
fn minor_form_of_a_small_topic_is_looked_up_in_a_large_one() -> TestResult {
    let large = write_keys((FIRST_ID..).take(SMALL.keys).map(UUID));
    let little_memory = Scale { key_memory: Some(16 << 10), ..SMALL };
    let mut reports = String::new();
    for id in FIRST_ID + 100..FIRST_ID + 104 {
        let small = write_keys((FIRST_ID..).take(50).map(UUID).chain([QUOTED_UUID(id)]));
        assert_eq!(SMALL.compare([&large, &small])?.status(), Status::Failed);

        let compared = little_memory.compare([&large, &small])?;
        assert_ne!(compared.status(), Status::Passed);
        reports += &report_text(&compared);
    }
    assert!(
        reports.contains("too many keys to compare those written as text and as text in quotes")
    );
    Ok(())
}

#[test]
fn few_ids_with_an_added_or_moved_field_are_counted() -> TestResult {
    let changes: [[Serializer; 2]; 7] = [
        [AVRO, AVRO_WITH_REGION],
        [AVRO, |id| schema_id_prefix(8, format!("\x04eu\x12{id}").as_bytes())],
        [JSON, |id| format!(r#"{{"id":{id},"region":"r{}"}}"#, id % 7).into()],
        [|id| format!("Struct{{id={id}}}").into(), |id| format!("Struct{{id={id},shop=1}}").into()],
        [|id| format!(r#"[{id},"a"]"#).into(), |id| format!(r#"[{id}, "a"]"#).into()],
        [
            |id| format!(r#"{{"user":{{"id":{id},"v":1}},"shop":{{"id":1}}}}"#).into(),
            |id| format!(r#"{{"shop":{{"id":1}},"user":{{"v":1,"id":{id}}}}}"#).into(),
        ],
        [
            |id| format!(r#"{{"schema":{{"name":"a"}},"payload":{{"id":{id},"v":1}}}}"#).into(),
            |id| format!(r#"{{"v":1,"id":{id}}}"#).into(),
        ],
    ];
    for forms @ [_, new] in changes {
        let identified = SMALL.identify(&change_form(SMALL, forms, DUPLICATE_IDS))?;
        let found = identified.ids_in_two_forms.first().map(|pair| (pair.ids, pair.estimated));
        assert_eq!(found, Some((DUPLICATE_IDS, false)), "{}", new(FIRST_ID).escape_ascii());
    }
    Ok(())
}

#[test]
fn forms_that_cannot_be_compared_are_named_until_there_is_more_memory() -> TestResult {
    // The usual keys cannot be derived from the rare ones, which lack their region.
    let topic = change_form(SMALL, [AVRO_WITH_REGION, AVRO], DUPLICATE_IDS);
    let (identified, split_keys) = (SMALL.identify(&topic)?, SMALL.split_keys(&topic)?);
    let verified = SMALL.verify(&topic)?;
    assert_eq!([identified.status(), split_keys.status(), verified.status()], [Status::Unknown; 3]);
    for report in [report_text(&identified), report_text(&split_keys), report_text(&verified)] {
        assert!(report.contains("with schema id 8 and with schema id 7"), "{report}");
    }
    assert!(report_text(&verified).contains("Raise --key-memory"));
    assert_ne!(Scale { key_memory: None, ..SMALL }.identify(&topic)?.status(), Status::Unknown);
    assert_eq!(Scale { key_memory: None, ..SMALL }.split_keys(&topic)?.status(), Status::Failed);

    let other_ids = change_form(SMALL, [AVRO_WITH_REGION, |id| AVRO(id + FIRST_ID)], DUPLICATE_IDS);
    assert_eq!(SMALL.identify(&other_ids)?.status(), Status::Passed);
    assert_eq!(SMALL.verify(&other_ids)?.status(), Status::Passed);
    Ok(())
}

#[test]
fn compare_does_not_pass_if_some_ids_of_a_topic_lack_the_added_field() -> TestResult {
    let ids = (FIRST_ID..).take(SMALL.keys);
    let complete = write_keys(ids.clone().map(AVRO_WITH_REGION));
    let mixed = write_keys(ids.map(|id| if id % 4 == 0 { AVRO(id) } else { AVRO_WITH_REGION(id) }));
    let little_memory = Scale { key_memory: Some(16 << 10), ..SMALL };
    assert_ne!(little_memory.compare([&complete, &mixed])?.status(), Status::Passed);

    let default_memory = Scale { key_memory: None, ..SMALL };
    assert_eq!(default_memory.compare([&complete, &mixed])?.status(), Status::Failed);
    Ok(())
}

#[test]
fn lines_of_an_order_are_not_taken_for_an_added_field() -> TestResult {
    for (orders_with_lines, lines) in [(3000, 3), (100, 4)] {
        let to_lines = |id| (1..=lines).map(move |line| [avro(8, id), vec![2 * line]].concat());
        let orders = (FIRST_ID..).take(3000);
        let keys =
            orders.clone().map(AVRO).chain(orders.take(orders_with_lines).flat_map(to_lines));
        assert_eq!(SMALL.identify(&write_keys(keys))?.status(), Status::Passed, "{lines}");
    }
    Ok(())
}

#[test]
fn either_form_of_a_pair_may_be_the_rare_one() -> TestResult {
    let pairs: [[Serializer; 2]; 16] = [
        [TEXT, |id| TEXT(id).into_iter().flat_map(|byte| [byte, 0]).collect()],
        [TEXT, |id| schema_id_prefix(7, format!("\0\x0a\x09{id}").as_bytes())],
        [UUID, |id| UUID(id).into_iter().filter(|byte| *byte != b'-').collect()],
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
    // Only schema 1 has more keys than can be looked up.
    let schema_ids = (1..schemas).cycle().take(500).chain(std::iter::repeat(1));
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

/// More keys than the inference hashes, and fewer than fit in memory.
const STORED: Scale = Scale { keys: 21_000, key_memory: None };

#[test]
fn the_checks_compare_the_same_keys_if_the_first_have_two_forms() -> TestResult {
    let ids = || (FIRST_ID..).take(STORED.keys);
    // The payload is an Avro string of 36 bytes, which two types do not share by chance.
    let key = |schema: u64, id| [&[0, 0, 0, 0, 7 + schema as u8, 72], &UUID(id)[..]].concat();
    let duplicates = ids().take(100).map(|id| key(1 - id % 2, id));
    let topic = write_keys(ids().map(|id| key(id % 2, id)).chain(duplicates));

    let split_keys = STORED.split_keys(&topic)?;
    let identified = STORED.identify(&topic)?;
    let verified = STORED.verify(&topic)?;
    assert_eq!([split_keys.status(), identified.status()], [Status::Failed; 2]);
    assert_ne!(verified.status(), Status::Passed);
    for report in [report_text(&identified), report_text(&split_keys), report_text(&verified)] {
        assert!(report.contains("100 ids") && !report.contains("about 100"), "{report}");
    }
    Ok(())
}

/// Returns the statuses of `verify`, `identify` and `split-keys`.
fn statuses(scale: Scale, topic: &Topic) -> TestResult<[Status; 3]> {
    let (verified, identified) = (scale.verify(topic)?, scale.identify(topic)?);
    Ok([verified.status(), identified.status(), scale.split_keys(topic)?.status()])
}

/// Returns a topic whose serializer changes once. The `in_flight` newest ids have both forms.
fn change_serializer([old, new]: [Serializer; 2], counts: [u64; 2], in_flight: u64) -> Topic {
    let change = FIRST_ID + counts[0];
    let later_ids = change - in_flight..change + counts[1];
    write_keys((FIRST_ID..change).map(old).chain(later_ids.map(new)))
}

#[test]
fn ids_in_flight_are_found_if_the_second_form_starts_late() -> TestResult {
    // Each form has more keys than its sample holds.
    let topic = change_serializer([TEXT, LONG], [21_000, 21_000], 3);
    assert_eq!(statuses(STORED, &topic)?, [Status::Failed; 3]);
    Ok(())
}

#[test]
fn overlapping_forms_do_not_pass_until_every_key_is_looked_up() -> TestResult {
    let more_memory = Scale { key_memory: None, ..SMALL };
    for forms in [
        [TEXT, LONG],
        [TEXT, LITTLE_ENDIAN_INT],
        [AVRO, |id| avro(8, id)],
        [AVRO, AVRO_WITH_REGION],
    ] {
        // Either form may be the rarer one.
        for counts in [[1000, 2500], [2500, 1000]] {
            let faulty = change_serializer(forms, counts, 4);
            assert_ne!(SMALL.split_keys(&faulty)?.status(), Status::Passed, "{counts:?}");
            assert_eq!(more_memory.split_keys(&faulty)?.status(), Status::Failed);
            let healthy = change_serializer(forms, counts, 0);
            assert_eq!(more_memory.split_keys(&healthy)?.status(), Status::Passed);
        }
    }
    Ok(())
}

#[test]
fn ranges_overlap_even_if_only_their_last_keys_do() -> TestResult {
    // Only the one key that has both forms starts with the digits of the old ids. Several ids are
    // tried, because a sample can have one of them by chance.
    for id in FIRST_ID + 77..FIRST_ID + 81 {
        let later_ids = (3 * FIRST_ID..).take(2000).chain([id]);
        let topic = write_keys((FIRST_ID..).take(5000).map(TEXT).chain(later_ids.map(JSON)));
        assert!(!statuses(SMALL, &topic)?.contains(&Status::Passed), "{id}");
        assert_ne!(SMALL.compare([&topic, &topic])?.status(), Status::Passed, "{id}");
    }
    Ok(())
}

#[test]
fn unrelated_forms_and_random_bytes_pass_although_their_keys_do_not_fit() -> TestResult {
    let random_long: Serializer = |id| LONG(id.wrapping_mul(0x9e37_79b9_7f4a_7c15));
    let far_long: Serializer = |id| LONG(id + 5 * FIRST_ID);
    // PHP escapes each slash, so these keys look like keys without escapes once they are decoded.
    let php: Serializer = |id| match id % 3 {
        0 => format!(r#""+{id}""#).into(),
        1 => format!(r#""z{id}""#).into(),
        _ => format!(r#""\/{id}""#).into(),
    };
    let go: Serializer = |id| match id % 3 {
        0 => format!(r#"{{"id":"!{id}"}}"#).into(),
        1 => format!(r#"{{"id":"z{id}"}}"#).into(),
        _ => format!(r#"{{"id":"\u0026{id}"}}"#).into(),
    };
    for forms in [
        [go; 2],
        [TEXT, UUID],
        [TEXT, far_long],
        [TEXT, random_long],
        [TEXT, LONG],
        [UUID_BYTES; 2],
        [random_long; 2],
        [php; 2],
    ] {
        let topic = change_serializer(forms, [3000, 3000], 0);
        let example = forms[1](FIRST_ID).escape_ascii().to_string();
        assert_eq!(SMALL.split_keys(&topic)?.status(), Status::Passed, "{example}");
    }
    Ok(())
}

#[test]
fn random_bytes_pass_if_the_largest_key_is_a_valid_uuid() -> TestResult {
    // About one random key in eight is a valid UUID in .NET's byte order.
    let largest = 0xffff_e922_2732_29cb_af9f_8c1c_5daa_0bb7_u128.to_be_bytes().to_vec();
    let mut rng = new_rng();
    let random_key = |_| rng.u128(..u128::MAX / 100 * 99).to_be_bytes().to_vec();
    let topic = write_keys((0..6000).map(random_key).chain([largest]));
    assert_eq!(statuses(SMALL, &topic)?, [Status::Passed; 3]);
    Ok(())
}

#[test]
fn each_doubt_about_many_schemas_names_a_step_that_ends_it() -> TestResult {
    let with_schemas = |schemas: u64| {
        write_keys((0..6000).map(|index| avro(1 + (index % schemas) as u32, FIRST_ID + index)))
    };
    let verify_partitions = |scale: Scale, topic: &Topic| -> TestResult<Status> {
        let max_mismatch = Some(MismatchLimit::Records(0));
        let options =
            VerifyOptions { max_mismatch, key_memory: scale.key_memory, ..Default::default() };
        Ok(topic.analyze(options.start(PARTITIONS)?)?.status())
    };

    assert!(report_text(&SMALL.verify(&with_schemas(17))?).contains("Raise --key-memory"));
    assert_eq!(statuses(STORED, &with_schemas(17))?, [Status::Passed; 3]);

    for scale in [SMALL, STORED] {
        let mut topic = with_schemas(70);
        assert_eq!(statuses(scale, &topic)?, [Status::Unknown; 3]);
        assert!(report_text(&scale.verify(&topic)?).contains("verify with --max-mismatch 0"));
        assert_eq!(verify_partitions(scale, &topic)?, Status::Passed);

        let record = topic.records.first_mut().ok_or("no record")?;
        record.partition = (record.partition + 1) % PARTITIONS.get();
        assert_eq!(verify_partitions(scale, &topic)?, Status::Failed);
    }
    Ok(())
}
