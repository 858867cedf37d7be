//! Parses a setting as its users write it: a property, a keyword argument or a line of code.
//!
//! A name has **levels**, which dots separate. In `producer.partitioner.class`, the **known** name
//! `partitioner.class` is the client's own, and `producer.` is its **prefix**.

use copartition::Client;

use super::file_setting::SettingValue;
use super::quotes::Quotes;
use super::suspicion::words;
use crate::secret::may_be_base64_fragment;

/// Stands for the name of a setting that may be a password.
const NOT_SHOWN: &str = "(not shown)";

/// What a file leaves open about a setting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Gap {
    /// Its value is encrypted, or is in another file.
    Value,
    /// Its value has quotes, which the client may get or not.
    Quotes,
    /// Its value holds settings that could not be read.
    Unread,
    /// It names another file with variables.
    OtherFile,
}

/// One setting as it was given.
#[derive(Clone, Default)]
pub(super) struct Setting<'a> {
    text: &'a str,
    /// The name that the client sees.
    name: &'a str,
    /// The whole name in a file, and the start of it that is never a password; `None` for an argument.
    file_names: Option<[&'a str; 2]>,
    /// The name with a dot between all its levels. An environment variable is in lower case here.
    path: String,
    pub(super) value: Option<&'a str>,
    /// Whether it is an environment variable, which has neither the case nor the signs of a name.
    is_variable: bool,
    /// Whether the client also takes `a-name` and `a_name` for `aName`, as Spring does.
    is_relaxed: bool,
    /// Whether it is set in the topic configuration.
    is_for_topic: bool,
    /// Whether it is the .NET property, whose enum writes librdkafka's values in CamelCase.
    is_enum: bool,
    /// Whether the client gets signs with the value that are left out in code, such as quotes. It is then
    /// none of the known values.
    has_extra_signs: bool,
    pub(super) gap: Option<Gap>,
    /// Of two settings with the same meaning, the one with the greater number counts.
    pub(super) precedence: usize,
}

impl<'a> Setting<'a> {
    /// Takes `name=value`, `name: value`, `name => value`, `name(value)` or `name value`, quoted or
    /// not, and `name: {inner: value}`; any other text is a name without a value.
    pub(super) fn parse(text: &'a str, client: &str) -> Self {
        let text = text.trim().trim_end_matches([',', ';']).trim();
        let (name, value) = match written_pair(text) {
            Some((name, value)) => (name, Some(value)),
            None => (unquoted(text), None),
        };
        let (inner, value) = value.map(nested).unzip();
        let path = [vec![name], inner.unwrap_or_default()].concat().join(".");
        // Spring has `properties[a.b]` for a name in a map, and .NET `A__B` for `A:B`.
        let path = path.replace(".[", ".").replace('[', ".").replace(']', "").replace("__", ".");
        let (outer, last) = path.split_at(path.rfind('.').map_or(0, |at| at + 1));
        let is_variable = last.contains('_') && !last.contains(char::is_lowercase);
        // .NET's configuration ignores case, and librdkafka's own values are in lower case.
        let is_enum = client == "confluent-kafka-dotnet"
            && last.eq_ignore_ascii_case(DOTNET_PROPERTY)
            && (last != "partitioner" || value.is_some_and(|it| it.contains(char::is_uppercase)));
        let path = match (is_variable, is_enum) {
            (true, _) => outer.to_string() + &last.to_ascii_lowercase().replace('_', "."),
            (_, true) => outer.to_string() + DOTNET_PROPERTY,
            _ => path,
        };
        let has_two_configurations =
            ["node-rdkafka", "confluent-kafka-javascript"].contains(&client);
        let path = if has_two_configurations { with_topic_level(&path) } else { path };
        let is_for_topic = text.ends_with(" in the topic configuration");
        let is_relaxed = client.starts_with("spring-");
        Self {
            text,
            name,
            path,
            value,
            is_variable,
            is_relaxed,
            is_for_topic,
            is_enum,
            ..Self::default()
        }
    }

    /// Adds what a file says about the setting: its whole name and the public start of that, its
    /// value as it was read, and whether it names another file.
    pub(super) fn in_file(
        mut self,
        names: [&'a str; 2],
        value: &'a SettingValue,
        quotes: Quotes,
        is_other_file: bool,
    ) -> Self {
        self.file_names = Some(names);
        match value {
            _ if is_other_file => self.gap = Some(Gap::OtherFile),
            SettingValue::None => {}
            SettingValue::External => self.gap = Some(Gap::Value),
            SettingValue::Unparsed => self.gap = Some(Gap::Unread),
            SettingValue::Exact(text) | SettingValue::Property(text) | SettingValue::Ini(text) => {
                let text = text.expose().trim();
                match quotes {
                    _ if self.value == Some(text) || text.starts_with('{') => {}
                    Quotes::Kept => (self.value, self.has_extra_signs) = (Some(text), true),
                    Quotes::Unknown => self.gap = Some(Gap::Quotes),
                    Quotes::Removed => {}
                }
            }
        }
        self
    }

    /// Returns the name that the client sees. Never print it: a parsed "name" may hold a password.
    pub(super) const fn name(&self) -> &'a str {
        self.name
    }

    /// Returns the levels of that name.
    pub(super) fn levels(&self) -> impl Iterator<Item = &str> {
        self.path.split('.')
    }

    /// Returns the name for a finding; never the value, which might be a password.
    pub(super) fn shown(&self) -> &'a str {
        const SIGNS: [char; 3] = ['=', ':', '>'];
        match self.file_names {
            Some([whole, _]) => whole,
            // It is not known where the value starts in such a text.
            None if self.value.is_none() && self.name.contains(SIGNS) => {
                let start = self.name.split(SIGNS).next().and_then(|it| it.split(' ').next());
                start.filter(|start| !start.is_empty()).unwrap_or(NOT_SHOWN)
            }
            None => self.name,
        }
    }

    /// Returns the name for a setting of which nothing is known, and which may be no setting at all.
    pub(super) fn listed(&self) -> &'a str {
        match self.file_names {
            Some([_, ""]) => NOT_SHOWN,
            Some([_, public]) => public,
            None if self.value.is_some_and(|value| may_be_base64_fragment(self.name, value)) => {
                NOT_SHOWN
            }
            None => self.shown(),
        }
    }

    /// Returns what comes before a client's setting that this one is known to mean, even if it has
    /// another spelling, as .NET's `Partitioner` has. `known` is empty for a setting without a name.
    pub(super) fn outer(&self, known: &str) -> &str {
        let end = self.path.rfind('.').filter(|_| !known.is_empty()).map_or(0, |at| at + 1);
        self.prefix(known).or(self.path.get(..end)).unwrap_or_default()
    }

    /// Whether it is an argument with only the client's own name `known`.
    pub(super) fn is_bare_argument(&self, known: &str) -> bool {
        self.is_argument() && self.outer(known).is_empty()
    }

    pub(super) const fn is_argument(&self) -> bool {
        self.file_names.is_none()
    }

    /// Whether it is an environment variable whose name ends with the word partitioner.
    pub(super) fn is_partitioner_variable(&self) -> bool {
        self.name.rsplit(['.', '_']).next() == Some("PARTITIONER")
    }

    pub(super) fn is_other_file(&self) -> bool {
        self.gap == Some(Gap::OtherFile)
    }

    pub(super) fn is_quoted(&self) -> bool {
        self.has_extra_signs && self.value.is_some_and(|value| value.starts_with(['"', '\'']))
    }

    /// Whether the end of its name has the word partitioner.
    pub(super) fn says_partitioner(&self) -> bool {
        self.path.rsplit('.').take(3).any(|level| words(level).contains(".partitioner."))
    }

    /// Returns the text after the name. Never print it, since it may be a password.
    pub(super) fn value(&self) -> &'a str {
        self.text.split_once(self.name).map_or("", |(_, value)| value)
    }

    /// Whether a template, the environment or a config provider gives the value.
    pub(super) fn is_placeholder(&self) -> bool {
        let is_open = |value| unquoted(value).starts_with('$') || value.contains("{{");
        self.gap == Some(Gap::Value) || self.value.is_some_and(is_open)
    }

    /// Whether a client's setting of this name is meant.
    pub(super) fn is_named(&self, known: &str) -> bool {
        self.prefix(known).is_some()
    }

    /// Returns what comes before a client's setting, such as `producer.` before `partitioner.class`;
    /// `None` if this is another setting. `NAME.*` stands for all settings of a block.
    pub(super) fn prefix(&self, known: &str) -> Option<&str> {
        if let Some(block) = known.strip_suffix(".*") {
            return self.before_block(block);
        }
        if self.is_for_topic && known.strip_prefix("topic.") == Some(self.name) {
            return Some("");
        }
        let has_case = known.contains(char::is_uppercase);
        let prefix = match self.is_variable || self.is_relaxed && has_case {
            // Only its program knows what a variable such as APP_PARTITIONER is for.
            true if !known.contains(['.', '_'])
                && !known.chars().skip(1).any(char::is_uppercase) =>
            {
                return None;
            }
            true => before_letters(&self.path, known)?,
            false => self.path.strip_suffix(known)?,
        };
        (prefix.is_empty() || prefix.ends_with('.')).then_some(prefix)
    }

    fn before_block(&self, block: &str) -> Option<&str> {
        self.path.match_indices(block).find_map(|(at, _)| {
            let (before, rest) = self.path.split_at(at);
            let behind = rest.strip_prefix(block)?;
            let starts = before.is_empty() || before.ends_with('.');
            (starts && (behind.is_empty() || behind.starts_with('.'))).then_some(before)
        })
    }

    pub(super) fn value_is_one_of(&self, known: &[&str]) -> bool {
        let Some(value) = self.value.filter(|_| !self.has_extra_signs).map(bare) else {
            return false;
        };
        known.iter().any(|known| is_same(&value, &bare(known)))
    }

    /// Whether the whole setting equals `written`, apart from quotes, spaces and a final comma or
    /// semicolon.
    pub(super) fn is_exactly(&self, written: &str) -> bool {
        // A value may be a certificate of megabytes, and is compared with hundreds of texts.
        let may_be = !self.has_extra_signs && self.text.len() <= 4 * written.len();
        may_be && bare(self.text) == bare(written.trim_end_matches([',', ';']))
    }

    /// Whether the setting contains `part`, and is short enough to be the code of a drop-in.
    pub(super) fn code_contains(&self, part: &str) -> bool {
        const MAX_CODE_BYTES: usize = 2048;
        self.text.len() <= MAX_CODE_BYTES && self.text.contains(part)
    }

    /// Whether this sets what the row sets.
    pub(super) fn matches_row(&self, row: &Client) -> bool {
        let Some((_, known)) = row_pair(row) else {
            return self.has_name_of(row);
        };
        let Some(value) = self.value.filter(|_| !self.has_extra_signs && self.has_name_of(row))
        else {
            return false;
        };
        let mut known = known.split(" or ");
        known.any(|known| match row.name {
            // Java finds no class without its package.
            "java" => is_same(value, known),
            _ if self.is_enum => {
                let value = value.rsplit('.').next().unwrap_or_default();
                value.eq_ignore_ascii_case(&known.replace('_', ""))
            }
            // librdkafka takes its words as they are.
            _ if row.partitioner.starts_with("librdkafka:") => value == known,
            _ => {
                let (value, known) = (bare(value), bare(known));
                value == known || ends_with_path(&known, &value) || ends_with_path(&value, &known)
            }
        })
    }

    /// Whether this is the setting of the row, with any value.
    pub(super) fn has_name_of(&self, row: &Client) -> bool {
        match row_pair(row) {
            Some((known, _)) => {
                let short = self.name.to_ascii_lowercase().contains("partitioner")
                    && ends_with_path(known, self.name);
                self.is_named(known) || short || known == "partitioner" && self.is_enum
            }
            // A block, such as Beats' partition.hash.
            None => {
                let is_block = !row.written.contains(' ') && row.written.contains('.');
                is_block && self.before_block(row.written).is_some()
            }
        }
    }
}

/// Writes `topic` for each usual name of the topic configuration, such as `topicConf`. The Node.js
/// bindings of librdkafka take that configuration as an argument of its own.
fn with_topic_level(path: &str) -> String {
    let is_topics = |level: &str| {
        let words = words(level);
        let names = [".topic.conf", ".topic.opt", ".topic.settings", ".topic.prop"];
        names.iter().any(|name| words.contains(name))
    };
    let path = path.replace("topic.config.", "topic.").replace("topic.conf.", "topic.");
    let levels = path.split('.').map(|level| if is_topics(level) { "topic" } else { level });
    levels.collect::<Vec<_>>().join(".")
}

/// Returns the name of the setting in a row's words.
pub(super) fn name_of(row: &Client) -> &'static str {
    row_pair(row).map_or("", |(name, _)| name)
}

/// Returns what comes before the letters and digits of `end`, whatever their case and the signs between
/// them.
fn before_letters<'a>(text: &'a str, end: &str) -> Option<&'a str> {
    end.chars().rev().filter(char::is_ascii_alphanumeric).try_fold(text, |text, wanted| {
        let text = text.trim_end_matches(['.', '-', '_']);
        text.strip_suffix(|c: char| c.eq_ignore_ascii_case(&wanted))
    })
}

/// Only `true` and `false` may be in any case.
fn is_same(value: &str, known: &str) -> bool {
    value == known || ["true", "false"].contains(&known) && value.eq_ignore_ascii_case(known)
}

const DOTNET_PROPERTY: &str = "Partitioner";

/// Returns the name and the value of a row's setting. If the row has several, it is the last one.
fn row_pair(row: &Client) -> Option<(&'static str, &'static str)> {
    let last = row.written.rsplit_once(", ").map(|(_, last)| last);
    let last = last.filter(|last| last.contains([':', '=']) && !last.ends_with([')', '}']));
    let (name, value) = written_pair(last.unwrap_or(row.written))?;
    let (inner, value) = nested(value);
    Some((inner.last().unwrap_or(&name), value))
}

/// The names and the innermost value in `{a: {b: value}}`. A map of several entries stays one value.
fn nested(mut value: &str) -> (Vec<&str>, &str) {
    const MOST_LEVELS: usize = 8;
    let mut names = Vec::new();
    while let Some(entry) = value.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'))
        && names.len() < MOST_LEVELS
        && !entry.contains(',')
        && let Some((name, inner)) = split_pair(entry.trim())
    {
        names.push(name);
        value = inner;
    }
    (names, value)
}

/// Finds the name and the value, also in a setter's call, after kcat's `-X` and in SQL.
fn written_pair(text: &str) -> Option<(&str, &str)> {
    const SETTERS: [&str; 5] = [".put(", ".set(", ".Set(", "->set(", ".AddConfig("];
    let call = SETTERS.iter().find_map(|setter| text.split_once(setter));
    let call = call.filter(|(object, _)| !object.contains([' ', '=']));
    let call = call.and_then(|(_, rest)| rest.strip_suffix(')'));
    if let Some((name, value)) = call.and_then(|call| call.split_once(", ")) {
        return Some((unquoted(name), unquoted(value)));
    }
    let text = text.strip_prefix("-X ").unwrap_or(text);
    let is_sql = ["SET ", "CREATE ", "WITH "].iter().any(|word| text.starts_with(word));
    let option = text.rsplit_once("WITH ").or_else(|| text.split_once("SETTING "));
    let text = option.filter(|_| is_sql).map_or(text, |(_, option)| option);
    split_pair(text.split(" in ").next().unwrap_or(text))
}

/// Splits at the first sign between a name and a value. A name has no spaces.
fn split_pair(text: &str) -> Option<(&str, &str)> {
    // A name of Ruby's or Rust's may hold `::`.
    let colon = text.match_indices(':').map(|(at, _)| at).find(|&at| {
        let around = [at.checked_sub(1), Some(at + 1)];
        around.into_iter().flatten().all(|near| text.as_bytes().get(near) != Some(&b':'))
    });
    let at =
        [text.find('='), colon, text.find('(').filter(|_| text.ends_with(')')), text.find(" {")];
    let at = at.into_iter().flatten().min().or_else(|| text.find(' '))?;
    let (name, rest) = text.split_at_checked(at)?;
    let value = match rest.strip_prefix('(') {
        Some(rest) => rest.strip_suffix(')')?,
        None => rest.strip_prefix("=>").or_else(|| rest.get(1..))?,
    };
    let name = unquoted(name);
    (!name.is_empty() && !name.contains([' ', '\''])).then(|| (name, unquoted(value)))
}

fn unquoted(text: &str) -> &str {
    text.trim().trim_matches(['"', '\'']).trim()
}

/// Removes what a programming language adds to a value: quotes, spaces, `&`, `new` and empty
/// brackets.
fn bare(text: &str) -> String {
    let text = unquoted(text);
    let text = text.strip_prefix("new ").unwrap_or(text).trim_start_matches(['&', ':']);
    let text =
        ["()", "{}"].iter().fold(text, |text, empty| text.strip_suffix(empty).unwrap_or(text));
    text.chars().filter(|c| !c.is_whitespace() && !matches!(c, '"' | '\'')).collect()
}

fn ends_with_path(text: &str, end: &str) -> bool {
    text.strip_suffix(end).is_some_and(|head| head.ends_with('.'))
}
