//! Encodes a value, as people write it, under each version of its schema.

use copartition_analysis::{Error, SchemaKey};

use super::ordered_json::OrderedJson;
use super::schema::{KeySchema, SchemaField};

/// One version of a key's schema.
pub(super) struct SchemaVersion {
    pub(super) id: u32,
    /// Its number in the subject, if it was found by a subject.
    pub(super) number: Option<u32>,
    pub(super) schema: KeySchema,
}

/// Returns the key bytes of a text under each version that it fits, and gives `note` a line about each other one.
///
/// The text is JSON or a plain string. Each version takes the fields that it has, and its own defaults
/// for the rest. A single value is that of the key's only field.
pub(super) fn encode_with_versions(
    text: &str,
    versions: &[SchemaVersion],
    message: Option<&str>,
    note: fn(&str),
) -> Result<Vec<SchemaKey>, Error> {
    if message.is_some() && !versions.iter().any(|it| matches!(it.schema, KeySchema::Protobuf(_))) {
        return Err("--message is only for Protobuf, got another schema".into());
    }
    let fields: Vec<Vec<SchemaField>> =
        versions.iter().map(|it| it.schema.fields(message)).collect();
    let readings = readings(text, &fields)?;
    let (mut keys, mut unfit) = (Vec::<SchemaKey>::new(), Vec::new());
    for (SchemaVersion { id, number, schema }, own) in versions.iter().zip(&fields) {
        let mut tried =
            readings.iter().map(|value| schema.encode(*id, &shaped(value, own, &fields), message));
        let first = tried.next().unwrap_or_else(|| Err(String::new()));
        match first.or_else(|why| tried.find(Result::is_ok).unwrap_or(Err(why))) {
            Ok(key) => {
                // A schema that was deleted and registered again keeps its id.
                keys.retain(|known| known.schema_id != *id);
                keys.push(SchemaKey {
                    schema_id: *id,
                    version: *number,
                    format: schema.language_name(),
                    key,
                });
            }
            Err(why) => unfit.push((id, why)),
        }
    }
    match unfit.last() {
        Some((id, why)) if keys.is_empty() => Err(Error::invalid_value(
            format!("the key must fit its schema (id {id})"),
            format!("{text}: {why}"),
        )),
        None if keys.is_empty() => Err("the key's schema must have a version, got none".into()),
        _ => {
            for (id, _) in unfit {
                note(&format!(
                    "schema id {id} is left out, since the key does not fit it; --schema-id {id} tells why"
                ));
            }
            Ok(keys)
        }
    }
}

/// Returns what a text may mean, the likeliest first: 42 is a number, or else a string.
fn readings(text: &str, fields: &[Vec<SchemaField>]) -> Result<Vec<OrderedJson>, Error> {
    let string = OrderedJson::Scalar(text.into());
    match serde_json::from_str(text) {
        Ok(OrderedJson::Object(members)) if fields.iter().any(|fields| !fields.is_empty()) => {
            // A misspelled field would silently get its default.
            let known = || fields.iter().flatten().map(|field| field.name.as_str());
            if let Some(unknown) = members.keys().find(|name| known().all(|it| it != *name)) {
                let mut known: Vec<&str> = known().collect();
                known.sort_unstable();
                known.dedup();
                let known = known.join(", ");
                return Err(Error::invalid_value(
                    format!("the key's fields must be among {known}"),
                    unknown,
                ));
            }
            Ok(vec![OrderedJson::Object(members)])
        }
        Ok(value) => Ok(vec![value, string]),
        Err(why) if text.starts_with('{') => {
            let wanted = "a key in braces must be JSON, such as '{\"id\":42}'";
            Err(Error::invalid_value(wanted, format_args!("{text}: {why}")))
        }
        Err(_) => Ok(vec![string]),
    }
}

/// Gives a value the shape of a version with the fields `own`.
fn shaped(value: &OrderedJson, own: &[SchemaField], all: &[Vec<SchemaField>]) -> OrderedJson {
    let has = |name: &str| own.iter().any(|field| field.name == name);
    match value {
        _ if own.is_empty() => value.clone(),
        OrderedJson::Object(members) => {
            let members = members.iter().filter(|(name, _)| has(name));
            OrderedJson::Object(
                members.map(|(name, value)| (name.clone(), value.clone())).collect(),
            )
        }
        _ => {
            let versions = std::iter::once(own).chain(all.iter().map(Vec::as_slice));
            match versions.filter_map(only_field).find(|name| has(name)) {
                Some(name) => {
                    OrderedJson::Object([(name.into(), value.clone())].into_iter().collect())
                }
                None => value.clone(),
            }
        }
    }
}

/// Returns the only field, or the only one that is required.
fn only_field(fields: &[SchemaField]) -> Option<&str> {
    let mut wanted = fields.iter().filter(|field| field.is_required || fields.len() == 1);
    wanted.next().filter(|_| wanted.next().is_none()).map(|field| field.name.as_str())
}
