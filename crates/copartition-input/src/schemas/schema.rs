//! A schema in any of the three languages, and the key bytes that its serializer writes.

use copartition::key::{schema_id_prefix, schema_id_prefix_protobuf};
use serde_json::Value;

use super::avro::AvroSchema;
use super::ordered_json::OrderedJson;
use super::protobuf::ProtobufSchema;
use super::schema_source::{SchemaLanguage, SchemaSource};

/// The zero byte and the schema id.
const PREFIX_BYTES: usize = 5;

#[derive(Clone)]
pub(super) enum KeySchema {
    Avro(AvroSchema),
    Protobuf(ProtobufSchema),
    /// Its serializers write the value as it is. So only its type and its required members are checked.
    Json(Value),
}

/// A field of a record, a message or an object.
pub(super) struct SchemaField {
    pub(super) name: String,
    /// Whether a value must have it.
    pub(super) is_required: bool,
}

impl KeySchema {
    pub(super) fn parse(text: &SchemaSource) -> Result<Self, String> {
        let (language, parsed) = match text.language {
            SchemaLanguage::Avro => ("Avro", AvroSchema::parse(text).map(Self::Avro)),
            SchemaLanguage::Protobuf => {
                ("Protobuf", ProtobufSchema::parse(text).map(Self::Protobuf))
            }
            SchemaLanguage::JsonSchema => {
                let parsed = serde_json::from_str(&text.text).map_err(|why| why.to_string());
                ("JSON Schema", parsed.map(Self::Json))
            }
        };
        parsed.map_err(|why| format!("not a valid schema of {language}: {why}"))
    }

    pub(super) const fn language_name(&self) -> &'static str {
        match self {
            Self::Avro(_) => "avro",
            Self::Protobuf(_) => "protobuf",
            Self::Json(_) => "json-schema",
        }
    }

    /// Returns the fields of its values; none if these have no fields, or if they are not known.
    pub(super) fn fields(&self, message: Option<&str>) -> Vec<SchemaField> {
        let fields = match self {
            Self::Avro(schema) => schema.fields(),
            Self::Protobuf(schema) => {
                schema.field_names(message).into_iter().map(|name| (name, false)).collect()
            }
            Self::Json(schema) => {
                let names =
                    schema.get("properties").and_then(Value::as_object).into_iter().flatten();
                let is_required = |name: &str| required(schema).any(|it| it == name);
                names.map(|(name, _)| (name.clone(), is_required(name))).collect()
            }
        };
        fields.into_iter().map(|(name, is_required)| SchemaField { name, is_required }).collect()
    }

    /// Returns the key bytes of a value, with the schema's id.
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
                check(schema, &value.to_value())?;
                Ok(schema_id_prefix(id, value.to_string().as_bytes()))
            }
        }
    }

    /// Returns the value of key bytes with a schema id; `None` if they are not of this schema.
    pub(super) fn decode(&self, key: &[u8]) -> Option<OrderedJson> {
        let payload = key.get(PREFIX_BYTES..)?;
        match self {
            Self::Avro(schema) => schema.decode(payload),
            Self::Protobuf(schema) => schema.decode(key),
            Self::Json(_) => serde_json::from_slice(payload).ok(),
        }
    }
}

fn required(schema: &Value) -> impl Iterator<Item = &str> {
    schema.get("required").and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
}

/// Checks the types of a JSON Schema: they decide whether 42 is a number or a string.
fn check(schema: &Value, value: &Value) -> Result<(), String> {
    let is_of = |kind: &Value| match kind.as_str() {
        Some("string") => value.is_string(),
        Some("integer") => value.is_i64() || value.is_u64(),
        Some("number") => value.is_number(),
        Some("boolean") => value.is_boolean(),
        Some("object") => value.is_object(),
        Some("array") => value.is_array(),
        _ => value.is_null(),
    };
    if let Some(kind) = schema.get("type")
        && !kind.as_array().map_or_else(|| is_of(kind), |kinds| kinds.iter().any(is_of))
    {
        return Err(format!("{value} is not of the type {kind}"));
    }
    let Some(members) = value.as_object() else { return Ok(()) };
    if let Some(missing) = required(schema).find(|name| !members.contains_key(*name)) {
        return Err(format!("the member {missing} is missing"));
    }
    let property = |name: &str| schema.get("properties")?.get(name);
    members
        .iter()
        .try_for_each(|(name, value)| property(name).map_or(Ok(()), |it| check(it, value)))
}
