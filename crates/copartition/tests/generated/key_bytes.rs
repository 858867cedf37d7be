//! Makes the table of `docs/key-bytes.md`: what serializers write for a value, and its partition.

use std::path::Path;

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Partitioner};
use serde_json::{Value, json};

use super::page;

const PARTITIONS: i64 = 12;

const JAVA: &str = "kafka-clients";
const CONFLUENT: &str = "confluent-kafka";
const KAFKAJS: &str = "kafkajs";
const KAFKAJS_REGISTRY: &str = "@kafkajs/confluent-schema-registry 4.1.0 PROTOBUF";

/// Makes the table from what the serializers wrote, in `tests/vectors/key_bytes.json`.
pub(crate) fn table() -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors/key_bytes.json");
    let vectors: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    let rows = lines().into_iter().map(|(value, serializer, by, form, written)| {
        let is_by = |client: &Value| client.as_str().unwrap().starts_with(by);
        let row = vectors["rows"].as_array().unwrap().iter().find(|row| {
            row["form"] == form
                && row["value"] == written
                && row["by"].as_array().unwrap().iter().any(is_by)
        });
        let Some(bytes) = row.and_then(|row| row["bytes"].as_str()) else {
            panic!("no row of key_bytes.json says what {by} wrote for {form} {written}");
        };
        [value.into(), serializer.into(), format!("`{bytes}`"), partition(bytes).to_string()]
    });
    let head = format!("| value | written by | bytes | partition of {PARTITIONS} |");
    format!("\n{}\n", page::table(&head, rows))
}

/// Java's partition of a key in hex.
fn partition(hex: &str) -> u32 {
    let mut key = Vec::new();
    KeyFormat::named("hex").unwrap().encode(hex.as_bytes(), &mut key).unwrap();
    let n = PartitionCount::try_from(PARTITIONS).unwrap();
    Partitioner::named("java").unwrap().partition(Some(&key), n).unwrap().unwrap()
}

/// A value as people write it, its serializer, the client that was run for it, and the form and the
/// value of its row in `key_bytes.json`.
type Line = (&'static str, &'static str, &'static str, &'static str, Value);

#[rustfmt::skip]
fn lines() -> Vec<Line> {
    let uuid = "`123e4567-e89b-12d3-a456-426614174000`";
    let uuid_hex = || json!("123e4567e89b12d3a456426614174000");
    let message = "`user-1` in a Protobuf message";
    let in_schema = |id: u32| json!({"payload": "0a06757365722d31", "schema_id": id});
    let of_index = |index: u32| {
        json!({"message_indexes": [index], "payload": "0a06757365722d31", "schema_id": 100_001})
    };
    vec![
        ("42", "Java `StringSerializer`", JAVA, "string", utf16("42")),
        ("42", "kafkajs, the string `'42'`", KAFKAJS, "kafkajs_string", utf16("42")),
        ("42", "Java `ShortSerializer`", JAVA, "short", json!("42")),
        ("42", "Java `IntegerSerializer`", JAVA, "int", json!("42")),
        ("42", "confluent_kafka `IntegerSerializer`", CONFLUENT, "int", json!("42")),
        ("42", "Java `LongSerializer`", JAVA, "long", json!("42")),
        ("42", "Java `FloatSerializer`", JAVA, "float", json!("42280000")),
        ("42", "Java `DoubleSerializer`", JAVA, "double", json!("4045000000000000")),
        ("42", "confluent_kafka `DoubleSerializer`",
            CONFLUENT, "raw_double", json!("4045000000000000")),
        ("`user-1`", "Java `StringSerializer`", JAVA, "string", utf16("user-1")),
        ("`user-1`", "confluent_kafka `StringSerializer`", CONFLUENT, "string", utf16("user-1")),
        ("`user-1`", "`JSON.stringify`", KAFKAJS, "json_string", utf16("user-1")),
        ("`user-1`", "confluent_kafka `JSONSerializer`", CONFLUENT, "json_string", utf16("user-1")),
        (message, "confluent_kafka `ProtobufSerializer`, schema id 100001, message index 0",
            CONFLUENT, "schema_id_prefix_protobuf", of_index(0)),
        (message, "franz-go `sr`, schema id 100001, message index 0",
            "franz-go/pkg/sr", "schema_id_prefix_protobuf", of_index(0)),
        (message, "confluent_kafka `ProtobufSerializer`, schema id 100001, message index 1",
            CONFLUENT, "schema_id_prefix_protobuf", of_index(1)),
        (message, "`@kafkajs/confluent-schema-registry`, schema id 100001",
            KAFKAJS_REGISTRY, "schema_id_prefix", in_schema(100_001)),
        (message, "`@kafkajs/confluent-schema-registry`, schema id 7",
            KAFKAJS_REGISTRY, "schema_id_prefix", in_schema(7)),
        (uuid, "Java `UUIDSerializer`", JAVA, "uuid", uuid_hex()),
        (uuid, "the 16 bytes, by Java `ByteArraySerializer`", JAVA, "byte_array", uuid_hex()),
        ("true", "Java `BooleanSerializer`", JAVA, "boolean", json!("true")),
        ("true", "kafkajs, the string `'true'`", KAFKAJS, "kafkajs_string", utf16("true")),
        ("`a` and half a pair", "Java `StringSerializer`", JAVA, "string", json!("0061d800")),
        ("`a` and half a pair", "kafkajs", KAFKAJS, "kafkajs_string", json!("0061d800")),
        ("-NaN", "Java `DoubleSerializer`", JAVA, "double", json!("fff8000000000000")),
        ("-NaN", "confluent_kafka `DoubleSerializer`",
            CONFLUENT, "raw_double", json!("fff8000000000000")),
    ]
}

/// The UTF-16 units in hex, like text in the vectors.
fn utf16(text: &str) -> Value {
    text.encode_utf16().map(|unit| format!("{unit:04x}")).collect::<String>().into()
}
