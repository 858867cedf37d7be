//! Tests the prefixes that schema registries put before a key's payload (Confluent, Apicurio and
//! AWS Glue), and binary keys that only start like such a prefix.

use copartition::key::{Candidate, candidates, long};
use copartition_analysis::HashedForm;
use copartition_analysis::report::Severity;

use super::{TestResult, ToReport, decode_hex, java_topic};

// These keys are the Avro record `{"id":"P-1"}` in hex. Each array has it under two schemas.

/// The keys of `AvroKafkaSerializer` in Apicurio 2.6.5.
const APICURIO: [&str; 2] = ["00000000000000002906502d31", "00000000000000002a06502d31"];
/// The key of Apicurio's serializer with `as-confluent`, which writes a 4-byte schema id.
const AS_CONFLUENT: &str = "000000002906502d31";
/// The keys of `SerializationDataEncoder` in AWS Glue's library 1.1.20.
const GLUE: [&str; 2] = [
    "0300b7b4a7f09c964e4aa687fb5de9ef0c6306502d31",
    "03005d1e0c527a3b4f089c412e6b8d7f1a9006502d31",
];
/// The keys of AWS Glue's encoder with zlib compression.
const GLUE_ZLIB: [&str; 2] = [
    "0305b7b4a7f09c964e4aa687fb5de9ef0c63789c630bd0350400019700b5",
    "03055d1e0c527a3b4f089c412e6b8d7f1a90789c630bd0350400019700b5",
];

#[test]
fn keys_of_real_serializers_with_one_payload_are_duplicates() -> TestResult {
    for (keys, expected) in [
        (APICURIO, [("apicurio", Some(41)), ("apicurio", Some(42))]),
        ([APICURIO[0], AS_CONFLUENT], [("apicurio", Some(41)), ("schema-id", Some(41))]),
        (GLUE, [("glue", None); 2]),
        (GLUE_ZLIB, [("glue", None); 2]),
        ([AS_CONFLUENT, GLUE[0]], [("schema-id", Some(41)), ("glue", None)]),
        (["502d31", GLUE[0]], [("text", None), ("glue", None)]),
    ] {
        let found = java_topic([decode_hex(keys[0])?, decode_hex(keys[1])?])?
            .split_keys()?
            .totals
            .ids_in_two_forms;
        let forms = found
            .iter()
            .flat_map(|duplicates| &duplicates.forms)
            .map(|form| (form.encoding.name(), form.schema_id));
        assert_eq!(forms.collect::<Vec<_>>(), expected, "{keys:?}");
    }
    Ok(())
}

#[test]
fn the_payload_is_found_after_each_registry_prefix() -> TestResult {
    for key in [APICURIO[0], AS_CONFLUENT, GLUE[0]] {
        assert_eq!(
            HashedForm::SchemaPayload.hashed_bytes(&decode_hex(key)?),
            Some(b"\x06P-1".to_vec()),
            "{key}"
        );
    }

    // In keys too short for Apicurio's or Glue's prefix, the payload is the one that the core
    // library finds.
    for key in (0..9).flat_map(|length| {
        [0, 1].map(|first_byte| [first_byte, 0, 0, 0, 0, 1, 2, 3].split_at(length).0.to_vec())
    }) {
        let core_payload = candidates(&key).into_iter().find_map(|candidate| match candidate {
            Candidate::SchemaIdPrefix { payload, .. } => Some(payload.to_vec()),
            _ => None,
        });
        assert_eq!(HashedForm::SchemaPayload.hashed_bytes(&key), core_payload, "{key:?}");
    }
    Ok(())
}

#[test]
fn random_keys_have_no_duplicate_ids() -> TestResult {
    let mut rng = fastrand::Rng::with_seed(1);
    for length in [4, 6, 8, 10, 16, 19, 20] {
        for count in [300, 3_000] {
            let keys = (0..count).map(|_| (0..length).map(|_| rng.u8(..)).collect());
            let totals = java_topic(keys)?.split_keys()?.totals;
            assert_eq!(
                [totals.ids_in_two_forms, totals.ids_in_two_spellings],
                [[], []],
                "{length}"
            );
        }
    }
    Ok(())
}

#[test]
fn an_integer_tenant_before_an_id_is_not_taken_for_a_schema_id() -> TestResult {
    // The tenant is a big-endian integer of 8 or 4 bytes, so the key starts with a zero byte.
    for skipped_bytes in [0, 4] {
        let key = |tenant, id| {
            [long(tenant).split_at(skipped_bytes).1, format!("customer-{id}").as_bytes()].concat()
        };
        let tenants = java_topic((0..80).flat_map(|id| [key(1, id), key(2, id)]))?;
        assert_eq!(tenants.split_keys()?.report().severity(), Severity::Ok);
    }
    Ok(())
}

#[test]
fn ids_under_a_concurrent_schema_that_the_other_topic_lacks_do_not_pass() -> TestResult {
    let key = |schema: u8, id: u32| vec![0, 0, 0, 0, schema, (id % 61 * 2) as u8];
    let schema_at = |index: u32| if index % 10 == 9 { 57 } else { 41 };
    let mut orders = java_topic((0..1000).map(|index| key(schema_at(index), index)))?;
    let customers = java_topic((0..61).map(|id| key(41, id)))?;

    for compared in [orders.run_compare(&customers)?, customers.run_compare(&orders)?] {
        assert_eq!(compared.passed, None);
        let comparison = compared.comparisons.first().expect("two topics have one comparison");
        assert!(comparison.sentence.contains("with schema id 57"));
        assert!(comparison.advice.concat().contains("compare only the records of the type"));
    }
    let with_new_customer = customers.clone().send("murmur2", [vec![0, 0, 0, 0, 57, 126]])?;
    assert_eq!(orders.run_compare(&with_new_customer)?.passed, None);
    assert_eq!(orders.run_compare(&orders)?.passed, Some(true));

    orders.records.retain(|record| record.key.get(4) == Some(&41));
    assert_eq!(orders.run_compare(&customers)?.passed, Some(true));
    Ok(())
}
