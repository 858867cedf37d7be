//! Makes the Avro library accept what Confluent's clients accept.
//!
//! A registry checks names and defaults at most when a schema is registered, and its clients read a
//! stored schema without these checks. Neither changes the bytes of a value.

use apache_avro::AvroResult;
use apache_avro::schema::{NamesRef, RecordField, Schema};
use apache_avro::validator::{
    self, EnumSymbolNameValidator, RecordFieldNameValidator, SchemaNameValidator,
    SchemaNamespaceValidator,
};
use serde_json::Value;

/// The attribute that holds a field's default, where the library does not check it.
const DEFAULT: &str = "copartition.default";

/// A record whose default contains the record again would be filled in for ever.
const MOST_LEVELS: usize = 64;

/// Lets the library accept any name, such as a namespace with a hyphen. This holds for the whole process.
pub(super) fn accept_any_name() {
    // Each call after the first one fails, and changes nothing.
    let _ = validator::set_schema_name_validator(Box::new(AnyName));
    let _ = validator::set_schema_namespace_validator(Box::new(AnyName));
    let _ = validator::set_enum_symbol_name_validator(Box::new(AnyName));
    let _ = validator::set_record_field_name_validator(Box::new(AnyName));
}

/// Returns the text of a schema without what the library would refuse, or would encode differently.
pub(super) fn relax_schema_text(text: &str) -> Result<String, String> {
    let mut schema = serde_json::from_str(text).map_err(|why| why.to_string())?;
    relax(&mut schema);
    Ok(schema.to_string())
}

/// Returns the default of a field of a [`relax_schema_text`] schema. It may not fit the field's type.
pub(super) fn field_default(field: &RecordField) -> Option<&Value> {
    field.custom_attributes.get(DEFAULT)
}

/// Gives each record in a value the defaults of the fields that it lacks.
pub(super) fn add_defaults(
    value: &mut Value,
    schema: &Schema,
    names: &NamesRef<'_>,
    level: usize,
) -> Result<(), String> {
    if level > MOST_LEVELS {
        return Err(format!("a value with its defaults must have at most {MOST_LEVELS} levels"));
    }
    let add = |value: &mut Value, schema: &Schema| add_defaults(value, schema, names, level + 1);
    match (defined(schema, names), value) {
        (Schema::Record(record), Value::Object(members)) => {
            record.fields.iter().try_for_each(|field| {
                if let Some(default) = field_default(field) {
                    members.entry(&field.name).or_insert_with(|| default.clone());
                }
                members.get_mut(&field.name).map_or(Ok(()), |member| add(member, &field.schema))
            })
        }
        (Schema::Array(array), Value::Array(items)) => {
            items.iter_mut().try_for_each(|item| add(item, &array.items))
        }
        (Schema::Map(map), Value::Object(entries)) => {
            entries.values_mut().try_for_each(|entry| add(entry, &map.types))
        }
        (Schema::Union(union), value) => {
            let variant = union.variants().iter().find(|it| has_shape(value, defined(it, names)));
            variant.map_or(Ok(()), |variant| add(value, variant))
        }
        _ => Ok(()),
    }
}

fn relax(schema: &mut Value) {
    match schema {
        Value::Array(variants) => variants.iter_mut().for_each(relax),
        Value::Object(schema) => {
            // The library would write a UUID in lower case. Other clients write the string as it is.
            let is = |name, word: &str| schema.get(name).is_some_and(|value| value == word);
            if is("type", "string") && is("logicalType", "uuid") {
                schema.remove("logicalType");
            }
            // An enum's default is for readers. The library would write it for a misspelled symbol.
            schema.remove("default");
            let fields = schema.get_mut("fields").and_then(Value::as_array_mut);
            for field in fields.into_iter().flatten().filter_map(Value::as_object_mut) {
                if let Some(default) = field.remove("default") {
                    field.insert(DEFAULT.into(), default);
                }
                field.get_mut("type").into_iter().for_each(relax);
            }
            for inner in ["type", "items", "values"] {
                schema.get_mut(inner).into_iter().for_each(relax);
            }
        }
        _ => {}
    }
}

/// Returns the schema that a name stands for, or else the schema itself.
fn defined<'a>(schema: &'a Schema, names: &NamesRef<'a>) -> &'a Schema {
    match schema {
        Schema::Ref { name } => names.get(name).copied().unwrap_or(schema),
        _ => schema,
    }
}

/// Whether an object or an array can be meant as this variant of a union.
fn has_shape(value: &Value, variant: &Schema) -> bool {
    match (variant, value) {
        (Schema::Record(record), Value::Object(members)) => {
            let has_value =
                |it: &RecordField| members.contains_key(&it.name) || field_default(it).is_some();
            record.fields.iter().all(has_value)
                && members.keys().all(|name| record.lookup.contains_key(name))
        }
        (Schema::Array(_), Value::Array(_)) | (Schema::Map(_), Value::Object(_)) => true,
        _ => false,
    }
}

struct AnyName;

impl SchemaNameValidator for AnyName {
    /// Returns where the name starts after its namespace.
    fn validate(&self, full_name: &str) -> AvroResult<usize> {
        Ok(full_name.rfind('.').map_or(0, |dot| dot + 1))
    }
}

impl SchemaNamespaceValidator for AnyName {
    fn validate(&self, _: &str) -> AvroResult<()> {
        Ok(())
    }
}

impl EnumSymbolNameValidator for AnyName {
    fn validate(&self, _: &str) -> AvroResult<()> {
        Ok(())
    }
}

impl RecordFieldNameValidator for AnyName {
    fn validate(&self, _: &str) -> AvroResult<()> {
        Ok(())
    }
}
