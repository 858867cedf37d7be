//! Resolves values that a Kubernetes manifest encodes in base64, or refers to with `valueFrom`.

use std::collections::BTreeMap;

use copartition::key::KeyFormat;
use copartition_analysis::{FileSetting, PathSegment, SettingValue};
use copartition_login::text_file;

use super::limits::BoundedSettings;

/// The fields in which a ConfigMap, a Secret or a SealedSecret lists its entries.
const DATA_FIELDS: [&str; 4] = ["binaryData", "data", "encryptedData", "stringData"];

/// An entry of a ConfigMap or a Secret, such as `data: {partitioner: murmur2}`.
struct DataEntry<'a> {
    /// The path of the Kubernetes resource that has the entry.
    resource_path: &'a [PathSegment],
    /// The element of [`DATA_FIELDS`] that lists the entry.
    data_field: &'a str,
    key: &'a str,
}

/// Decodes base64 values, and adds a setting with the value of each variable that has `valueFrom`.
/// A value that is encrypted, invalid or not in this file becomes `SettingValue::External`.
pub(super) fn resolve_values(mut settings: Vec<FileSetting>) -> Result<Vec<FileSetting>, String> {
    let decoded_values: Vec<_> =
        settings.iter().map(|setting| decode_value(setting, &settings)).collect();
    for (setting, value) in settings.iter_mut().zip(decoded_values) {
        if let Some(value) = value {
            setting.value = value;
        }
    }

    let entries = index_entries(&settings);
    let mut resolved = BoundedSettings::default();
    let mut previous_variable = None;
    for setting in &settings {
        // One `valueFrom` spans several consecutive settings. The variable is added only once.
        let index = setting.path.iter().position(|segment| segment.name() == Some("valueFrom"));
        let variable = index.and_then(|index| setting.path.get(..index));
        if variable != previous_variable
            && let Some(variable) = variable
        {
            let value = find_referenced_value(variable, &settings, &entries)
                .unwrap_or(SettingValue::External);
            resolved.push(FileSetting::new(variable.to_vec(), value))?;
        }
        previous_variable = variable;
        resolved.push(setting.clone())?;
    }
    Ok(resolved.settings)
}

/// Returns whether a setting is an entry of a Secret. `settings` are all those of the file.
pub(super) fn is_secret_entry(setting: &FileSetting, settings: &[FileSetting]) -> bool {
    as_data_entry(setting)
        .is_some_and(|entry| resource_kind(entry.resource_path, settings) == Some("Secret"))
}

/// Interprets a setting as an entry of a ConfigMap or a Secret, judging only by its path.
fn as_data_entry(setting: &FileSetting) -> Option<DataEntry<'_>> {
    let (resource_path, [data_field, key]) = setting.path.split_last_chunk()?;
    let data_field = data_field.name().filter(|name| DATA_FIELDS.contains(name))?;
    Some(DataEntry { resource_path, data_field, key: key.name()? })
}

/// Returns the `kind` of the resource at a path, such as `ConfigMap`.
fn resource_kind<'a>(
    resource_path: &[PathSegment],
    settings: &'a [FileSetting],
) -> Option<&'a str> {
    FileSetting::find_value(settings, resource_path, &["kind"])
}

/// Returns the replacement for a value that is base64 or encrypted, or `None` for plain text.
fn decode_value(setting: &FileSetting, settings: &[FileSetting]) -> Option<SettingValue> {
    let DataEntry { resource_path, data_field, .. } = as_data_entry(setting)?;
    let text = setting.value_text()?;
    // SOPS encrypts individual values, and a SealedSecret encrypts all of them.
    if data_field == "encryptedData" || text.starts_with("ENC[") {
        return Some(SettingValue::External);
    }

    let is_base64 = data_field == "binaryData"
        || (data_field == "data" && resource_kind(resource_path, settings) == Some("Secret"));
    if !is_base64 {
        return None;
    }

    let base64 = text.replace(char::is_whitespace, "");
    let mut bytes = Vec::new();
    // `KeyFormat::encode` converts text to key bytes, so for base64 it decodes.
    Some(match KeyFormat::Base64.encode(base64.as_bytes(), &mut bytes) {
        Ok(()) => SettingValue::Exact(text_file::decode(&bytes).into()),
        Err(_) => SettingValue::External,
    })
}

/// The value of each entry of a resource, by the resource's kind, its name, and the entry's key.
type EntryIndex<'a> = BTreeMap<[&'a str; 3], &'a SettingValue>;

fn index_entries(settings: &[FileSetting]) -> EntryIndex<'_> {
    let (mut entries, mut resources) = (EntryIndex::new(), BTreeMap::new());
    for setting in settings {
        let Some(DataEntry { resource_path, key, .. }) = as_data_entry(setting) else { continue };
        let resource = resources.entry(resource_path).or_insert_with(|| {
            let name = FileSetting::find_value(settings, resource_path, &["metadata", "name"]);
            resource_kind(resource_path, settings).zip(name)
        });
        if let Some((kind, name)) = *resource {
            entries.entry([kind, name, key]).or_insert(&setting.value);
        }
    }
    entries
}

/// Returns the value that a variable takes from a ConfigMap or a Secret in the same file.
fn find_referenced_value(
    variable: &[PathSegment],
    settings: &[FileSetting],
    entries: &EntryIndex<'_>,
) -> Option<SettingValue> {
    let kinds = [("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")];
    kinds.into_iter().find_map(|(reference, kind)| {
        let reference_field =
            |name| FileSetting::find_value(settings, variable, &["valueFrom", reference, name]);
        let (name, key) = (reference_field("name")?, reference_field("key")?);
        entries.get(&[kind, name, key]).map(|value| (*value).clone())
    })
}
