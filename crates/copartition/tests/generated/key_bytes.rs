//! Generates the table in `docs/key-bytes.md`, which shows the bytes that different serializers
//! write for a value, and the resulting partition.
//!
//! The bytes come from `tests/vectors/key_bytes.json`, a recording of the real serializers.

use std::path::Path;

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Partitioner};
use serde_json::{Value, json};

use super::page;

const PARTITIONS: i64 = 12;

// Prefixes of the client names in the `by` field of `key_bytes.json`.
const JAVA: &str = "kafka-clients";
const CONFLUENT: &str = "confluent-kafka";
const KAFKAJS: &str = "kafkajs";
const KAFKAJS_REGISTRY: &str = "@kafkajs/confluent-schema-registry 4.1.0 PROTOBUF";

/// Returns the table as Markdown.
pub(crate) fn render_table() -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors/key_bytes.json");
    let vectors: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();

    let rows = examples().into_iter().map(|example| {
        let bytes = find_recorded_bytes(&vectors, &example);
        let partition = java_partition(bytes).to_string();
        [example.label.into(), example.serializer.into(), format!("`{bytes}`"), partition]
    });
    let header = format!("| value | written by | bytes | partition of {PARTITIONS} |");
    format!("\n{}\n", page::table(&header, rows))
}

/// Returns the bytes, in hex, that the example's client wrote for its value.
fn find_recorded_bytes<'a>(vectors: &'a Value, example: &Example) -> &'a str {
    let Example { client, form, value, .. } = example;
    let is_client = |name: &Value| name.as_str().unwrap().starts_with(client);
    let row = vectors["rows"].as_array().unwrap().iter().find(|row| {
        row["form"] == *form
            && row["value"] == *value
            && row["by"].as_array().unwrap().iter().any(is_client)
    });
    let Some(bytes) = row.and_then(|row| row["bytes"].as_str()) else {
        panic!("no row of key_bytes.json says what {client} wrote for {form} {value}");
    };
    bytes
}

/// Returns the partition that Java's client gives a key, which is written in hex.
fn java_partition(hex: &str) -> u32 {
    let mut key = Vec::new();
    KeyFormat::named("hex").unwrap().encode(hex.as_bytes(), &mut key).unwrap();
    let n = PartitionCount::try_from(PARTITIONS).unwrap();
    Partitioner::named("java").unwrap().partition(Some(&key), n).unwrap().unwrap()
}

/// One line of the table, and how to find its row in `key_bytes.json`.
struct Example {
    /// The value as the table shows it.
    label: &'static str,
    /// The serializer as the table shows it.
    serializer: &'static str,
    /// A prefix of one of the names in the row's `by` field.
    client: &'static str,
    /// The row's `form` field.
    form: &'static str,
    /// The row's `value` field.
    value: Value,
}

#[rustfmt::skip]
fn examples() -> Vec<Example> {
    let uuid = "`123e4567-e89b-12d3-a456-426614174000`";
    let uuid_hex = || json!("123e4567e89b12d3a456426614174000");
    let message = "`user-1` in a Protobuf message";
    let with_id = |id: u32| json!({"payload": "0a06757365722d31", "schema_id": id});
    let indexed = |index: u32| {
        json!({"message_indexes": [index], "payload": "0a06757365722d31", "schema_id": 100_001})
    };
    let examples = [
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
            CONFLUENT, "schema_id_prefix_protobuf", indexed(0)),
        (message, "franz-go `sr`, schema id 100001, message index 0",
            "franz-go/pkg/sr", "schema_id_prefix_protobuf", indexed(0)),
        (message, "confluent_kafka `ProtobufSerializer`, schema id 100001, message index 1",
            CONFLUENT, "schema_id_prefix_protobuf", indexed(1)),
        (message, "`@kafkajs/confluent-schema-registry`, schema id 100001",
            KAFKAJS_REGISTRY, "schema_id_prefix", with_id(100_001)),
        (message, "`@kafkajs/confluent-schema-registry`, schema id 7",
            KAFKAJS_REGISTRY, "schema_id_prefix", with_id(7)),
        (uuid, "Java `UUIDSerializer`", JAVA, "uuid", uuid_hex()),
        (uuid, "the 16 bytes, by Java `ByteArraySerializer`", JAVA, "byte_array", uuid_hex()),
        ("true", "Java `BooleanSerializer`", JAVA, "boolean", json!("true")),
        ("true", "kafkajs, the string `'true'`", KAFKAJS, "kafkajs_string", utf16("true")),
        ("`a` and half a pair", "Java `StringSerializer`", JAVA, "string", json!("0061d800")),
        ("`a` and half a pair", "kafkajs", KAFKAJS, "kafkajs_string", json!("0061d800")),
        ("-NaN", "Java `DoubleSerializer`", JAVA, "double", json!("fff8000000000000")),
        ("-NaN", "confluent_kafka `DoubleSerializer`",
            CONFLUENT, "raw_double", json!("fff8000000000000")),
    ];
    examples
        .map(|(label, serializer, client, form, value)| {
            Example { label, serializer, client, form, value }
        })
        .into()
}

/// Returns the UTF-16 code units of `text` in hex, which is how the vectors store text.
fn utf16(text: &str) -> Value {
    text.encode_utf16().map(|unit| format!("{unit:04x}")).collect::<String>().into()
}
