//! The framings of the schema registries, and binary keys that only start like one.

use copartition::key::{Candidate, candidates, long};
use copartition_analysis::report::Severity;
use copartition_analysis::{AnalysisResult, HashedForm};

use super::{Outcome, bytes, topic};

// The Avro record `{"id":"P-1"}` under two schemas, from `AvroKafkaSerializer` of Apicurio 2.6.5, also with
// `as-confluent`, and from `SerializationDataEncoder` of AWS Glue's library 1.1.20, also with zlib.
const APICURIO: [&str; 2] = ["00000000000000002906502d31", "00000000000000002a06502d31"];
const AS_CONFLUENT: &str = "000000002906502d31";
const GLUE: [&str; 2] = [
    "0300b7b4a7f09c964e4aa687fb5de9ef0c6306502d31",
    "03005d1e0c527a3b4f089c412e6b8d7f1a9006502d31",
];
const ZLIB: [&str; 2] = [
    "0305b7b4a7f09c964e4aa687fb5de9ef0c63789c630bd0350400019700b5",
    "03055d1e0c527a3b4f089c412e6b8d7f1a90789c630bd0350400019700b5",
];

#[test]
fn the_keys_of_the_real_serializers_name_one_entity() -> Outcome {
    for (keys, expected) in [
        (APICURIO, [("apicurio", Some(41)), ("apicurio", Some(42))]),
        ([APICURIO[0], AS_CONFLUENT], [("apicurio", Some(41)), ("schema-id", Some(41))]),
        (GLUE, [("glue", None); 2]),
        (ZLIB, [("glue", None); 2]),
        ([AS_CONFLUENT, GLUE[0]], [("schema-id", Some(41)), ("glue", None)]),
        (["502d31", GLUE[0]], [("text", None), ("glue", None)]),
    ] {
        let found = topic([bytes(keys[0])?, bytes(keys[1])?])?.split_keys()?.totals.two_encodings;
        let forms = found.iter().flat_map(|it| &it.forms).map(|it| (it.encoding, it.schema_id));
        assert_eq!(forms.collect::<Vec<_>>(), expected, "{keys:?}");
    }
    Ok(())
}

#[test]
fn a_payload_starts_behind_each_framing() -> Outcome {
    for key in [APICURIO[0], AS_CONFLUENT, GLUE[0]] {
        assert_eq!(
            HashedForm::SchemaPayload.hashed_bytes(&bytes(key)?),
            Some(b"\x06P-1".to_vec()),
            "{key}"
        );
    }
    // Keys that are too short for another framing have the payload that the core finds.
    for key in (0..9).flat_map(|length| {
        [0, 1].map(|first| [first, 0, 0, 0, 0, 1, 2, 3].split_at(length).0.to_vec())
    }) {
        let of_core = candidates(&key).into_iter().find_map(|it| match it {
            Candidate::SchemaIdPrefix { payload, .. } => Some(payload.to_vec()),
            _ => None,
        });
        assert_eq!(HashedForm::SchemaPayload.hashed_bytes(&key), of_core, "{key:?}");
    }
    Ok(())
}

#[test]
fn random_keys_have_no_twins() -> Outcome {
    let mut random = fastrand::Rng::with_seed(1);
    for length in [4, 6, 8, 10, 16, 19, 20] {
        for count in [300, 3_000] {
            let keys = (0..count).map(|_| (0..length).map(|_| random.u8(..)).collect());
            let totals = topic(keys)?.split_keys()?.totals;
            assert_eq!([totals.two_encodings, totals.two_spellings], [[], []], "{length}");
        }
    }
    Ok(())
}

#[test]
fn a_tenant_before_an_id_is_no_schema_id() -> Outcome {
    for skipped in [0, 4] {
        let key = |tenant, i| {
            [long(tenant).split_at(skipped).1, format!("customer-{i}").as_bytes()].concat()
        };
        let tenants = topic((0..80).flat_map(|i| [key(1, i), key(2, i)]))?;
        assert_eq!(tenants.split_keys()?.to_report("", 10).severity(), Severity::Ok);
    }
    Ok(())
}
