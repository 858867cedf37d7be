//! Avro's binary encoding of a key.

use apache_avro::Schema;
use apache_avro::reader::datum::GenericDatumReader;
use apache_avro::schema::ResolvedSchema;
use apache_avro::types::Value;
use apache_avro::writer::datum::GenericDatumWriter;
use copartition_analysis::limits::MAX_HASHED_KEY_BYTES;

use super::avro_leniency::{accept_any_name, add_defaults, field_default, relax_schema_text};
use super::ordered_json::OrderedJson;
use super::schema_source::SchemaSource;

#[derive(Clone)]
pub(super) struct AvroSchema {
    schema: Schema,
    references: Vec<Schema>,
}

impl AvroSchema {
    pub(super) fn parse(text: &SchemaSource) -> Result<Self, String> {
        // A key of a few bytes may claim to have a string of gigabytes.
        apache_avro::util::max_allocation_bytes(MAX_HASHED_KEY_BYTES);
        accept_any_name();
        let references = text.references.iter().map(|(_, text)| relax_schema_text(text));
        let references: Vec<String> = references.collect::<Result<_, _>>()?;
        let parsed = Schema::parse_str_with_list(&relax_schema_text(&text.text)?, references);
        let (schema, references) = parsed.map_err(|why| why.to_string())?;
        Ok(Self { schema, references })
    }

    /// Returns the name of each field of a record, and whether it lacks a default.
    pub(super) fn fields(&self) -> Vec<(String, bool)> {
        let Schema::Record(record) = &self.schema else { return Vec::new() };
        record
            .fields
            .iter()
            .map(|field| (field.name.clone(), field_default(field).is_none()))
            .collect()
    }

    pub(super) fn encode(&self, value: &OrderedJson) -> Result<Vec<u8>, String> {
        let told = |why: apache_avro::Error| why.to_string();
        let mut value = value.to_value();
        let resolved = ResolvedSchema::new_with_schemata(self.all()).map_err(told)?;
        add_defaults(&mut value, &self.schema, resolved.get_names(), 0)?;
        let value = Value::try_from(value).map_err(told)?;
        let value = value.resolve_schemata(&self.schema, self.all()).map_err(told)?;
        if has_no_fixed_order(&value) {
            return Err("a map with several entries has other bytes in each client".into());
        }
        // Confluent's serializers write a key of the type bytes without its length.
        if let (Schema::Bytes, Value::Bytes(bytes)) = (&self.schema, &value) {
            return Ok(bytes.clone());
        }
        let writer =
            GenericDatumWriter::builder(&self.schema).schemata(self.all()).map_err(told)?;
        writer.build().and_then(|writer| writer.write_value_to_vec(value)).map_err(told)
    }

    pub(super) fn decode(&self, mut payload: &[u8]) -> Option<OrderedJson> {
        if matches!(self.schema, Schema::Bytes) {
            return Some(OrderedJson::Scalar(str::from_utf8(payload).ok()?.into()));
        }
        let reader = GenericDatumReader::builder(&self.schema).writer_schemata(self.all()).ok()?;
        let value = reader.build().ok()?.read_value(&mut payload).ok()?;
        json(value).filter(|_| payload.is_empty())
    }

    fn all(&self) -> Vec<&Schema> {
        self.references.iter().chain([&self.schema]).collect()
    }
}

fn has_no_fixed_order(value: &Value) -> bool {
    match value {
        Value::Map(entries) => entries.len() > 1 || entries.values().any(has_no_fixed_order),
        Value::Record(fields) => fields.iter().any(|(_, value)| has_no_fixed_order(value)),
        Value::Array(items) => items.iter().any(has_no_fixed_order),
        Value::Union(_, value) => has_no_fixed_order(value),
        _ => false,
    }
}

/// The library's own conversion would sort the fields of a record.
fn json(value: Value) -> Option<OrderedJson> {
    match value {
        Value::Record(fields) => {
            let fields = fields.into_iter().map(|(name, value)| Some((name, json(value)?)));
            fields.collect::<Option<_>>().map(OrderedJson::Object)
        }
        Value::Array(items) => {
            items.into_iter().map(json).collect::<Option<_>>().map(OrderedJson::Array)
        }
        Value::Union(_, value) => json(*value),
        value => value.try_into().ok().map(OrderedJson::Scalar),
    }
}
