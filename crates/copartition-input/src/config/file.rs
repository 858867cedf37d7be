//! The settings of any configuration file, for `check-config`.

use std::ffi::OsStr;

use copartition_analysis::limits::MOST_SETTINGS;
use copartition_analysis::{Error, ErrorKind};

use super::tree::{Setting, inside, too_many};
use super::{dotenv, json, lines, text, yaml};

/// Reads a file, and returns its settings as [`settings_of`] does.
///
/// # Errors
///
/// As for `settings_of`, and a file that cannot be read or is above 4 MiB.
pub fn read_settings(path: &OsStr) -> Result<Vec<String>, Error> {
    settings_of(&path.to_string_lossy(), &text::read(path)?)
}

/// Returns the settings of the file `name` as `name=value`, or only the name if there is no value. The
/// file has properties, JSON, YAML or environment variables. A nested name has a dot between its levels.
///
/// ```
/// let yaml = b"producer:\n  partitioner:\n    ignore.keys: true\n";
/// let settings = copartition_input::settings_of("a.yml", yaml)?;
/// assert_eq!(settings, ["producer.partitioner.ignore.keys=true"]);
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
///
/// # Errors
///
/// Invalid syntax, with the line's number but not its text, and more than [`MOST_SETTINGS`].
pub fn settings_of(name: &str, bytes: &[u8]) -> Result<Vec<String>, Error> {
    let mut settings = Vec::new();
    for (outer, value) in parse(name, &text::decoded(bytes))? {
        // A ConfigMap of Kubernetes has whole files as values. One that is invalid stays a value.
        let file = value.as_ref().filter(|_| Syntax::of_name(&outer).is_some());
        match file.filter(|it| it.contains('\n')).and_then(|it| parse(&outer, it).ok()) {
            Some(inner) => {
                for (own, value) in inner {
                    let own = inside(&outer, &own).map_err(|why| Error::of(name, why))?;
                    settings.push(written(&own, value));
                }
            }
            None => settings.push(written(&outer, value)),
        }
        if settings.len() > MOST_SETTINGS {
            return Err(Error::of(name, too_many()));
        }
    }
    Ok(settings)
}

#[derive(Clone, Copy)]
enum Syntax {
    Json,
    Yaml,
    Dotenv,
    Properties,
}

impl Syntax {
    fn of_name(name: &str) -> Option<Self> {
        let file = name.rsplit(['/', '\\']).next().unwrap_or(name).to_ascii_lowercase();
        match file.rsplit_once('.')?.1 {
            "json" | "jsonc" => Some(Self::Json),
            "yml" | "yaml" => Some(Self::Yaml),
            "properties" => Some(Self::Properties),
            end => (end == "env" || file.starts_with(".env.")).then_some(Self::Dotenv),
        }
    }

    /// Properties accept nearly any text, so that a file's content counts more than such a name.
    fn of(name: &str, text: &str) -> Self {
        let is_comment =
            |line: &&str| ["#", "!", "//"].iter().any(|start| line.trim_start().starts_with(start));
        let lines = || text.lines().filter(|line| !line.trim().is_empty() && !is_comment(line));
        let first = lines().next().unwrap_or_default().trim();
        let indent = |line: &str| line.len() - line.trim_start().len();
        let nests = |(line, next): (&str, &str)| {
            let is_inside = indent(next) > indent(line) || next.trim_start().starts_with("- ");
            line.trim_end().ends_with(':') && !line.contains('=') && is_inside
        };
        let is_variable = |line: &str| {
            let name = line.split('=').next().unwrap_or_default();
            line.starts_with("export ") || name.contains('_') && name == name.to_ascii_uppercase()
        };
        let is_list = first.strip_prefix('[').map(str::trim_start);
        let is_list = is_list.is_some_and(|rest| rest.is_empty() || rest.starts_with('{'));
        match Self::of_name(name) {
            Some(Self::Yaml) => Self::Yaml,
            _ if first.starts_with('{') || is_list => Self::Json,
            Some(syntax @ (Self::Json | Self::Dotenv)) => syntax,
            _ if first == "---" || lines().zip(lines().skip(1)).any(nests) => Self::Yaml,
            None if lines().all(is_variable) => Self::Dotenv,
            _ => Self::Properties,
        }
    }
}

fn parse(name: &str, text: &str) -> Result<Vec<Setting>, Error> {
    let syntax = Syntax::of(name, text);
    let settings = match syntax {
        Syntax::Json => json::parse(name, text)?,
        Syntax::Yaml => yaml::parse(name, text)?,
        Syntax::Dotenv => dotenv::parse(text),
        Syntax::Properties => None,
    };
    match (settings, syntax) {
        (Some(settings), _) => Ok(settings),
        (None, Syntax::Dotenv) => properties(name, &text.replace("export ", "")),
        (None, _) => properties(name, text),
    }
}

fn properties(name: &str, text: &str) -> Result<Vec<Setting>, Error> {
    let setting = |line: lines::Line| match line.pair {
        Some((name, value)) => Ok((name, Some(value))),
        None => Err(Error::at(name, line.number, "line must be name=value, got something else")
            .with_kind(ErrorKind::NotProperties)),
    };
    lines::parse(name, text)?.into_iter().map(setting).collect()
}

/// A name must not have a sign that ends one, or its value would be shown as a part of it. .NET writes
/// `:` between levels.
fn written(name: &str, value: Option<String>) -> String {
    let ends = |c: char| c.is_whitespace() || "=('\"".contains(c);
    let name = name.replace(':', ".").replace(ends, "_");
    match value {
        Some(value) => format!("{name}={}", value.trim()),
        None => name,
    }
}
