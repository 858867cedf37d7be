//! Expands settings that are embedded in the value of another setting.
//!
//! A value may hold an entire file (as in a ConfigMap), JSON (as in `SPRING_APPLICATION_JSON`), or
//! the options of a command or a JVM (as in `JAVA_OPTS=-Dpartitioner.class=...`). Text that is cut
//! out of a value may be a password, so such names are left out of `public_segment_count`, the
//! number of leading path segments that are safe to print.
//!
//! In a setting's path, `PathSegment::File` leads into an embedded file, and `PathSegment::Options`
//! into a program's options. `SettingValue::External` marks a value that the file does not reveal,
//! and `SettingValue::Unparsed` one whose embedded settings could not be read.

use copartition_analysis::{FileSetting, PathSegment, SettingValue};

use super::kubernetes::is_secret_entry;
use super::limits::{BoundedSettings, check_token_count};
use super::syntax::ConfigSyntax;

/// Maximum number of levels of embedding. For example, a command may run a script that starts a JVM
/// whose options contain JSON. Deeper values are marked as unparsed.
const MAX_EMBEDDING_DEPTH: usize = 5;

/// Replaces each setting whose value holds further settings with those settings.
pub(super) fn expand_embedded_settings(
    settings: Vec<FileSetting>,
) -> Result<Vec<FileSetting>, String> {
    let mut expanded = BoundedSettings::default();
    let mut previous_value = "";
    for setting in &settings {
        // In a list such as `["--password", "a=b"]`, the second item must not be parsed or shown.
        let follows_item = matches!(setting.path.last(), Some(PathSegment::Item(1..)));
        if follows_item && is_password_flag(previous_value) {
            expanded.push(FileSetting { value: SettingValue::None, ..setting.clone() })?;
        } else {
            add_expanded(&mut expanded, setting.clone(), is_secret_entry(setting, &settings), 0)?;
        }
        previous_value = setting.value_text().unwrap_or_default();
    }
    Ok(expanded.settings)
}

/// What a setting's value holds.
enum ValueContent {
    /// An ordinary value without embedded settings.
    Plain,
    /// Embedded settings, and the path segment that leads into the value.
    Settings(PathSegment, Vec<FileSetting>),
    /// Embedded settings that cannot be parsed, or an embedded file whose content is elsewhere.
    Unparsed,
    /// A program's startup options that are not in this file.
    PassedOn,
}

/// Adds `outer` to `expanded`, or else recursively the settings that its value holds.
///
/// `is_secret` is whether the outermost setting is an entry of a Kubernetes Secret. `depth` is the
/// number of values in which `outer` is embedded, so 0 for a setting of the file itself.
fn add_expanded(
    expanded: &mut BoundedSettings,
    mut outer: FileSetting,
    is_secret: bool,
    depth: usize,
) -> Result<(), String> {
    let (segment, settings) = match parse_content(&outer) {
        ValueContent::Plain => return expanded.push(outer),
        ValueContent::Settings(_, settings) if settings.is_empty() => {
            return expanded.push(FileSetting { value: SettingValue::None, ..outer });
        }
        ValueContent::Settings(segment, settings) if depth < MAX_EMBEDDING_DEPTH => {
            (segment, settings)
        }
        ValueContent::PassedOn => {
            return expanded.push(FileSetting { value: SettingValue::PassedOn, ..outer });
        }
        _ => return expanded.push(FileSetting { value: SettingValue::Unparsed, ..outer }),
    };

    // All items in a list of options configure the same program, so the item's index is dropped.
    if segment == PathSegment::Options {
        outer.path.pop_if(|last| matches!(last, PathSegment::Item(_)));
    }
    // The inner names are safe to print only if they come from a named file outside any Secret.
    let has_public_names = segment == PathSegment::File
        && !is_secret
        && outer.public_segment_count >= outer.path.len()
        && is_file_name(last_name(&outer));

    for inner in settings {
        let public_segment_count = if has_public_names {
            outer.path.len() + 1 + inner.public_segment_count
        } else {
            outer.public_segment_count.min(outer.path.len())
        };
        let path = [&outer.path, std::slice::from_ref(&segment), &inner.path].concat();
        let setting = FileSetting { path, value: inner.value, public_segment_count };
        add_expanded(expanded, setting, is_secret, depth + 1)?;
    }
    Ok(())
}

/// Decides whether a setting's value holds further settings, and parses them if so.
///
/// The setting's name may announce them, as `producer.properties` does. Otherwise the value must
/// mention Kafka's partitioning, brokers or Spring: `-Dpartitioner.class=X` is parsed, and `-Xmx1g`
/// stays a plain value.
fn parse_content(setting: &FileSetting) -> ValueContent {
    let name = last_name(setting);
    let normalized_name = name.to_ascii_lowercase().replace(['.', '_', '-'], "");
    let is_spring_json = normalized_name == "springapplicationjson";
    let is_jvm_options = ["javaopts", "javaoptions", "javatooloptions", "jvmopts", "kafkaopts"]
        .iter()
        .any(|suffix| normalized_name.ends_with(suffix));
    let holds_options = is_spring_json || is_jvm_options;
    let holds_settings = holds_options || is_file_name(name);

    let text = match setting.value_text().map(str::trim) {
        None if holds_settings && setting.value == SettingValue::External => {
            return if holds_options { ValueContent::PassedOn } else { ValueContent::Unparsed };
        }
        None | Some("") => return ValueContent::Plain,
        Some(text) => text,
    };
    let lowercase = text.to_ascii_lowercase();
    let mentions_partitioning = ["partit", "balancer"].iter().any(|word| lowercase.contains(word));
    let is_about_kafka = mentions_partitioning
        || ["bootstrap", "broker"].iter().any(|word| lowercase.contains(word));

    // A variable or a template is filled in only at deployment.
    let is_placeholder = text.starts_with('$') || text.starts_with("{{");
    if holds_options && is_placeholder && !mentions_partitioning {
        return ValueContent::PassedOn;
    }
    if is_jvm_options
        && is_placeholder
        && let Some(mut settings) = parse_command(text)
    {
        // The options that are written out count, and the others remain a reference.
        let path = vec![PathSegment::Name(name.into())];
        settings.push(FileSetting::new(path, SettingValue::PassedOn));
        return ValueContent::Settings(PathSegment::Options, settings);
    }
    // A Secret's file has NULs if it is in UTF-16 without a byte order mark.
    if holds_settings && (is_placeholder || text.contains('\0')) {
        return ValueContent::Unparsed;
    }

    let is_command = ["args", "command", "entrypoint"].contains(&name);
    let is_item = matches!(setting.path.last(), Some(PathSegment::Item(_)));

    let parse_as = |segment, syntax: ConfigSyntax| Some((segment, syntax.parse(name, text).ok()?));
    let parsed = if is_spring_json {
        parse_as(PathSegment::Options, ConfigSyntax::Json)
    } else if is_file_name(name) && text.contains(['\n', '=', '{']) {
        parse_as(PathSegment::File, ConfigSyntax::detect(name, text))
    } else if !is_about_kafka && !lowercase.contains("spring") {
        return ValueContent::Plain;
    } else if text.starts_with('{') && text.contains('"') {
        parse_as(PathSegment::File, ConfigSyntax::Json)
    } else if is_item && let Some(assignment) = parse_assignment(text) {
        Some((PathSegment::Options, vec![assignment]))
    } else if is_command
        || is_jvm_options
        || (text.starts_with('-') && !text.starts_with("---"))
        || text.contains(" -D")
    {
        parse_command(text).map(|settings| (PathSegment::Options, settings))
    } else if text.contains('\n') {
        // The setting is not named like a file, so only the content decides the syntax.
        parse_as(PathSegment::File, ConfigSyntax::detect("", text))
    } else {
        return ValueContent::Plain;
    };

    match parsed {
        Some((segment, settings)) => ValueContent::Settings(segment, settings),
        None if is_spring_json || mentions_partitioning => ValueContent::Unparsed,
        None => ValueContent::Plain,
    }
}

/// Returns the settings among a command's words, or `None` if it is not valid shell syntax or has
/// too many tokens.
fn parse_command(command: &str) -> Option<Vec<FileSetting>> {
    check_token_count(command).ok()?;
    let words = shlex::split(command)?;

    let mut settings = Vec::new();
    let mut previous_word = "";
    for word in &words {
        if !is_password_flag(previous_word) {
            settings.extend(parse_assignment(word).or_else(|| parse_other_word(word)));
        }
        previous_word = word;
    }
    Some(settings)
}

/// Returns the setting for a command's word that is not an assignment, if the word may matter.
fn parse_other_word(word: &str) -> Option<FileSetting> {
    let named = |name: &str, value| FileSetting::new(vec![PathSegment::Name(name.into())], value);
    if word.contains(char::is_whitespace) {
        // A quoted word with spaces may be a script for `sh -c`.
        Some(named("command", SettingValue::Exact(word.into())))
    } else if word.to_ascii_lowercase().contains("partitioner") {
        Some(named("argument", SettingValue::Exact(word.trim_start_matches('-').into())))
    } else {
        // Only the program knows whether the next word is the flag's value.
        let flag = word.strip_prefix("--").filter(|name| is_option_name(name))?;
        Some(named(flag, SettingValue::External))
    }
}

/// Parses `name=value`, `--name=value`, `-Dname=value` or `-Xname=value`.
fn parse_assignment(word: &str) -> Option<FileSetting> {
    let word =
        ["--", "-D", "-X"].iter().find_map(|prefix| word.strip_prefix(prefix)).unwrap_or(word);
    let (name, value) = word.split_once('=').filter(|(name, _)| is_option_name(name))?;
    // A list item such as `-Da=1 -Db=2` holds several options, and is parsed as a command instead.
    if value.contains(" -") {
        return None;
    }
    Some(FileSetting::new(vec![PathSegment::Name(name.into())], SettingValue::Exact(value.into())))
}

/// Returns whether a text has only the characters that occur in the names of options.
fn is_option_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-:[]%".contains(c))
}

/// Returns whether a word is a flag whose value, the next word, may be a password. `--password` is
/// such a flag, but `--password=x` is not, because it includes its value.
fn is_password_flag(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    let is_flag = word.starts_with('-') && !word.contains(['=', ' ']);
    is_flag && ["pass", "secret", "token", "key"].iter().any(|keyword| word.contains(keyword))
}

/// Returns whether a setting is named like a configuration file, such as `application.yml`.
fn is_file_name(name: &str) -> bool {
    ConfigSyntax::from_file_name(name).is_some() || name.ends_with(".conf")
}

/// Returns the name of a setting, or of the list in which the setting is an item.
fn last_name(setting: &FileSetting) -> &str {
    setting.path.iter().rev().find_map(PathSegment::name).unwrap_or_default()
}
