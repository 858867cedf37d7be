//! The values that a manifest of Kubernetes encodes, or only refers to.

use copartition::key::KeyFormat;
use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::limits::BoundedSettings;
use copartition_login::text_file;

/// Decodes the values of Secrets, and gives each variable with `valueFrom` its value.
pub(super) fn resolve_values(mut settings: Vec<FileSetting>) -> Result<Vec<FileSetting>, String> {
    let values: Vec<_> = settings.iter().map(|setting| decoded(setting, &settings)).collect();
    for (setting, value) in settings.iter_mut().zip(values) {
        if let Some(value) = value {
            setting.value = value;
        }
    }
    let (mut all, mut last) = (BoundedSettings::default(), None);
    for setting in &settings {
        let at = setting.path.iter().position(|step| step.name() == Some("valueFrom"));
        let variable = at.and_then(|at| setting.path.get(..at));
        if let Some(variable) = variable.filter(|_| variable != last) {
            let value = referred(variable, &settings).unwrap_or(SettingValue::External);
            all.push(FileSetting::new(variable.to_vec(), value))?;
        }
        last = variable;
        all.push(setting.clone())?;
    }
    Ok(all.settings)
}

/// Whether the setting is an entry of a Secret.
pub(super) fn is_secret_entry(setting: &FileSetting, all: &[FileSetting]) -> bool {
    entry(setting).is_some_and(|(root, ..)| kind(root, all) == Some("Secret"))
}

/// Returns the place of the resource, the name of the list and the key, if the setting is an entry of a
/// ConfigMap or a Secret.
fn entry(setting: &FileSetting) -> Option<(&[PathSegment], &str, &str)> {
    let (root, [list, key]) = setting.path.split_last_chunk()?;
    let lists = ["binaryData", "data", "encryptedData", "stringData"];
    Some((root, list.name().filter(|list| lists.contains(list))?, key.name()?))
}

fn kind<'a>(root: &[PathSegment], all: &'a [FileSetting]) -> Option<&'a str> {
    FileSetting::find_value(all, root, &["kind"])
}

/// Returns the value of a setting that is not in plain text.
fn decoded(setting: &FileSetting, all: &[FileSetting]) -> Option<SettingValue> {
    let ((root, list, _), written) = (entry(setting)?, setting.value_text()?);
    // SOPS encrypts single values, and a SealedSecret all of them.
    if list == "encryptedData" || written.starts_with("ENC[") {
        return Some(SettingValue::External);
    }
    if list != "binaryData" && (list != "data" || kind(root, all) != Some("Secret")) {
        return None;
    }
    let (base64, mut bytes) = (written.replace(char::is_whitespace, ""), Vec::new());
    Some(match KeyFormat::Base64.encode(base64.as_bytes(), &mut bytes) {
        Ok(()) => SettingValue::Exact(text_file::decode(&bytes).into()),
        Err(_) => SettingValue::External,
    })
}

/// Returns the value that a variable takes from a ConfigMap or a Secret in the same file.
fn referred(variable: &[PathSegment], all: &[FileSetting]) -> Option<SettingValue> {
    let kinds = [("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")];
    kinds.into_iter().find_map(|(reference, wanted)| {
        let part = |name| FileSetting::find_value(all, variable, &["valueFrom", reference, name]);
        let (name, key) = (part("name")?, part("key")?);
        let is_it = |(root, _, own): (&[PathSegment], &str, &str)| {
            own == key
                && kind(root, all) == Some(wanted)
                && FileSetting::find_value(all, root, &["metadata", "name"]) == Some(name)
        };
        all.iter().find(|setting| entry(setting).is_some_and(is_it)).map(|it| it.value.clone())
    })
}
