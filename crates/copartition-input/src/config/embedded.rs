//! Settings inside the value of another one: a whole file, JSON, or the options of a command or a JVM.

use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::kubernetes::is_secret_entry;
use super::limits::{BoundedSettings, check_token_count};
use super::syntax::ConfigSyntax;

/// A script in a command may start a JVM whose options have JSON. Anything deeper is not read.
const MOST_DEPTH: usize = 5;

/// Replaces each setting that holds other settings by these.
pub(super) fn expand_embedded_settings(
    settings: Vec<FileSetting>,
) -> Result<Vec<FileSetting>, String> {
    let (mut all, mut before) = (BoundedSettings::default(), "");
    for setting in &settings {
        let is_item = matches!(setting.path.last(), Some(PathSegment::Item(1..)));
        if is_item && announces_password(before) {
            all.push(FileSetting { value: SettingValue::None, ..setting.clone() })?;
        } else {
            add(&mut all, setting.clone(), is_secret_entry(setting, &settings), 0)?;
        }
        before = setting.value_text().unwrap_or_default();
    }
    Ok(all.settings)
}

/// What a value holds.
enum Content {
    /// Nothing but the value itself.
    Value,
    Settings(PathSegment, Vec<FileSetting>),
    /// Settings that cannot be read.
    Unread,
}

fn add(
    all: &mut BoundedSettings,
    mut outer: FileSetting,
    is_secret: bool,
    depth: usize,
) -> Result<(), String> {
    let (step, settings) = match content(&outer) {
        Content::Value => return all.push(outer),
        Content::Settings(_, settings) if settings.is_empty() => {
            return all.push(FileSetting { value: SettingValue::None, ..outer });
        }
        Content::Settings(step, settings) if depth < MOST_DEPTH => (step, settings),
        _ => return all.push(FileSetting { value: SettingValue::Unparsed, ..outer }),
    };
    // The items of a list of options are for one program.
    if step == PathSegment::Options {
        outer.path.pop_if(|last| matches!(last, PathSegment::Item(_)));
    }
    let has_names = step == PathSegment::File
        && !is_secret
        && outer.public_segment_count >= outer.path.len()
        && is_file_name(last_name(&outer));
    for FileSetting { path: place, value, public_segment_count: public_steps } in settings {
        let public_steps = match has_names {
            true => outer.path.len() + 1 + public_steps,
            false => outer.public_segment_count.min(outer.path.len()),
        };
        let place = [&outer.path, std::slice::from_ref(&step), &place].concat();
        add(
            all,
            FileSetting { path: place, value, public_segment_count: public_steps },
            is_secret,
            depth + 1,
        )?;
    }
    Ok(())
}

fn content(setting: &FileSetting) -> Content {
    let name = last_name(setting);
    let letters = name.to_ascii_lowercase().replace(['.', '_', '-'], "");
    let is_spring_json = letters == "springapplicationjson";
    let is_jvm_options = ["javaopts", "javaoptions", "javatooloptions", "jvmopts", "kafkaopts"]
        .iter()
        .any(|end| letters.ends_with(end));
    let holds_settings = is_spring_json || is_jvm_options || is_file_name(name);
    let text = match setting.value_text().map(str::trim) {
        None if holds_settings && setting.value == SettingValue::External => {
            return Content::Unread;
        }
        None | Some("") => return Content::Value,
        Some(text) => text,
    };
    if holds_settings && (text.starts_with('$') || text.starts_with("{{")) {
        return Content::Unread;
    }
    let lower = text.to_ascii_lowercase();
    let may_matter = ["partit", "balancer"].iter().any(|word| lower.contains(word));
    let is_about_kafka = may_matter || ["bootstrap", "broker"].iter().any(|it| lower.contains(it));
    let is_command = ["args", "command", "entrypoint"].contains(&name);
    let is_item = matches!(setting.path.last(), Some(PathSegment::Item(_)));
    let file = |step, syntax: ConfigSyntax| Some((step, syntax.parse(name, text).ok()?));
    let read = if is_spring_json {
        file(PathSegment::Options, ConfigSyntax::Json)
    } else if is_file_name(name) && text.contains(['\n', '=', '{']) {
        file(PathSegment::File, ConfigSyntax::detect(name, text))
    } else if !is_about_kafka && !lower.contains("spring") {
        return Content::Value;
    } else if text.starts_with('{') && text.contains('"') {
        file(PathSegment::File, ConfigSyntax::Json)
    } else if let Some(one) = pair(text).filter(|_| is_item) {
        Some((PathSegment::Options, vec![one]))
    } else if is_command
        || is_jvm_options
        || text.starts_with('-') && !text.starts_with("---")
        || text.contains(" -D")
    {
        options(text).map(|settings| (PathSegment::Options, settings))
    } else if text.contains('\n') {
        file(PathSegment::File, ConfigSyntax::detect("", text))
    } else {
        return Content::Value;
    };
    match read {
        Some((step, settings)) => Content::Settings(step, settings),
        None if is_spring_json || may_matter => Content::Unread,
        None => Content::Value,
    }
}

/// Returns the settings among the words of a command; `None` if a shell would not read it.
fn options(command: &str) -> Option<Vec<FileSetting>> {
    check_token_count(command).ok()?;
    let (words, mut settings) = (shlex::split(command)?, Vec::new());
    let befores = std::iter::once("").chain(words.iter().map(String::as_str));
    for (word, _) in words.iter().zip(befores).filter(|(_, before)| !announces_password(before)) {
        let named =
            |name: &str, value| FileSetting::new(vec![PathSegment::Name(name.into())], value);
        let other = || match word.strip_prefix("--").filter(|name| is_name(name)) {
            // Such a word is a script for `sh -c`.
            _ if word.contains(char::is_whitespace) => {
                Some(named("command", SettingValue::Exact(word.into())))
            }
            _ if word.to_ascii_lowercase().contains("partitioner") => {
                Some(named("argument", SettingValue::Exact(word.trim_start_matches('-').into())))
            }
            // Only the program knows whether the next word is the flag's value.
            flag => flag.map(|name| named(name, SettingValue::External)),
        };
        settings.extend(pair(word).or_else(other));
    }
    Some(settings)
}

/// Reads `name=value`, `--name=value`, `-Dname=value` or `-Xname=value`.
fn pair(word: &str) -> Option<FileSetting> {
    let word = ["--", "-D", "-X"].iter().find_map(|start| word.strip_prefix(start)).unwrap_or(word);
    let (name, value) = word.split_once('=').filter(|(name, _)| is_name(name))?;
    // Several options may share one item of a list.
    let is_one = !value.contains(" -");
    is_one.then(|| {
        FileSetting::new(vec![PathSegment::Name(name.into())], SettingValue::Exact(value.into()))
    })
}

fn is_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-:[]%".contains(c))
}

/// Whether the word behind this one is a password, whatever it looks like.
fn announces_password(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    let is_flag = word.starts_with('-') && !word.contains(['=', ' ']);
    is_flag && ["pass", "secret", "token", "key"].iter().any(|it| word.contains(it))
}

fn is_file_name(name: &str) -> bool {
    ConfigSyntax::from_file_name(name).is_some() || name.ends_with(".conf")
}

/// The name of the setting, or of the list that it is an item of.
fn last_name(setting: &FileSetting) -> &str {
    setting.path.iter().rev().find_map(PathSegment::name).unwrap_or_default()
}
