//! [`KeySchema`], a parsed Avro, Protobuf or JSON schema that converts between JSON values and the
//! key bytes that Confluent's serializers write.

use copartition::key::{schema_id_prefix, schema_id_prefix_protobuf};
use copartition_analysis::SchemaLanguage;
use serde_json::Value;

use super::avro::AvroSchema;
use super::ordered_json::OrderedJson;
use super::protobuf::ProtobufSchema;
use super::schema_source::SchemaSource;

/// The length of a key's prefix: a zero byte and a 4-byte schema id.
const PREFIX_BYTES: usize = 5;

/// A parsed schema in any of the three languages that a registry supports.
#[derive(Clone)]
pub(super) enum KeySchema {
    Avro(AvroSchema),
    Protobuf(ProtobufSchema),
    /// A JSON Schema. Its serializers write the value unchanged, so only types and required fields
    /// are checked.
    Json(Value),
}

/// A field of an Avro record, a Protobuf message or a JSON object.
pub(super) struct SchemaField {
    pub(super) name: String,
    /// Whether every value must have this field.
    pub(super) is_required: bool,
}

impl KeySchema {
    pub(super) fn parse(source: &SchemaSource) -> Result<Self, String> {
        let (language, parsed) = match source.language {
            SchemaLanguage::Avro => ("Avro", AvroSchema::parse(source).map(Self::Avro)),
            SchemaLanguage::Protobuf => {
                ("Protobuf", ProtobufSchema::parse(source).map(Self::Protobuf))
            }
            SchemaLanguage::JsonSchema => {
                let parsed = serde_json::from_str(&source.text).map_err(|error| error.to_string());
                ("JSON Schema", parsed.map(Self::Json))
            }
        };
        parsed.map_err(|error| format!("invalid schema ({language}): {error}"))
    }

    /// Returns the schema's language.
    pub(super) const fn language(&self) -> SchemaLanguage {
        match self {
            Self::Avro(_) => SchemaLanguage::Avro,
            Self::Protobuf(_) => SchemaLanguage::Protobuf,
            Self::Json(_) => SchemaLanguage::JsonSchema,
        }
    }

    /// Returns the top-level fields of the schema's values. The list is empty if the values have no
    /// fields, or if these are unknown. `message` names the Protobuf message.
    pub(super) fn fields(&self, message: Option<&str>) -> Vec<SchemaField> {
        let fields = match self {
            Self::Avro(schema) => schema.fields(),
            Self::Protobuf(schema) => {
                // No Protobuf field counts as required.
                schema.field_names(message).into_iter().map(|name| (name, false)).collect()
            }
            Self::Json(schema) => {
                let names =
                    schema.get("properties").and_then(Value::as_object).into_iter().flatten();
                let is_required =
                    |name: &str| required_fields(schema).any(|required| required == name);
                names.map(|(name, _)| (name.clone(), is_required(name))).collect()
            }
        };
        fields.into_iter().map(|(name, is_required)| SchemaField { name, is_required }).collect()
    }

    /// Encodes a value as key bytes, prefixed with the schema `id`. `message` names the Protobuf
    /// message.
    pub(super) fn encode(
        &self,
        id: u32,
        value: &OrderedJson,
        message: Option<&str>,
    ) -> Result<Vec<u8>, String> {
        match self {
            Self::Avro(schema) => Ok(schema_id_prefix(id, &schema.encode(value)?)),
            Self::Protobuf(schema) => {
                let (indexes, payload) = schema.encode(value, message)?;
                Ok(schema_id_prefix_protobuf(id, &indexes, &payload))
            }
            Self::Json(schema) => {
                check_json_value(schema, &value.to_value())?;
                Ok(schema_id_prefix(id, value.to_string().as_bytes()))
            }
        }
    }

    /// Decodes a key with its schema id prefix. Returns `None` if the key does not fit this schema.
    pub(super) fn decode(&self, key: &[u8]) -> Option<OrderedJson> {
        let payload = key.get(PREFIX_BYTES..)?;
        match self {
            Self::Avro(schema) => schema.decode(payload),
            Self::Protobuf(schema) => schema.decode(key),
            Self::Json(_) => serde_json::from_slice(payload).ok(),
        }
    }
}

/// Returns the names of the fields that a JSON Schema requires.
fn required_fields(schema: &Value) -> impl Iterator<Item = &str> {
    schema.get("required").and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
}

/// Checks a value against the types and required fields of a JSON Schema, and ignores all other
/// keywords. The type decides, for example, whether `42` is written as a number or a string.
fn check_json_value(schema: &Value, value: &Value) -> Result<(), String> {
    let has_type = |expected_type: &Value| match expected_type.as_str() {
        Some("string") => value.is_string(),
        Some("integer") => value.is_i64() || value.is_u64(),
        Some("number") => value.is_number(),
        Some("boolean") => value.is_boolean(),
        Some("object") => value.is_object(),
        Some("array") => value.is_array(),
        _ => value.is_null(),
    };
    if let Some(expected_type) = schema.get("type")
        && !expected_type
            .as_array()
            .map_or_else(|| has_type(expected_type), |types| types.iter().any(has_type))
    {
        return Err(format!("{value} is not of the type {expected_type}"));
    }

    let Some(fields) = value.as_object() else { return Ok(()) };
    if let Some(missing) = required_fields(schema).find(|name| !fields.contains_key(*name)) {
        return Err(format!("the required field {missing} is missing"));
    }

    for (name, field_value) in fields {
        if let Some(field_schema) = schema.get("properties").and_then(|schemas| schemas.get(name)) {
            check_json_value(field_schema, field_value)?;
        }
    }
    Ok(())
}
