//! One parsed setting, and the ways to compare it with the settings that a client is known to have.
//!
//! A name consists of **levels**, which are separated by dots. In `producer.partitioner.class`,
//! `partitioner.class` is the **known name**, which the client itself defines, and `producer.` is
//! the **prefix**. A setting comes either from a file or from an **argument**, which is a line that
//! the caller passes directly. A **row** is an entry of the core crate's client table.

use copartition::setting::{Location, Value};
use copartition::{CLIENTS, Client};

use super::file_setting::SettingValue;
use super::quotes::QuoteHandling;
use super::reference::Reference;
use super::syntax::{
    ends_with_quoted_whitespace, has_dotted_suffix, split_name_and_value, strip_code_comment,
    strip_code_syntax, strip_relaxed_suffix, to_dotted_words, trim_quotes, unwrap_nested_maps,
};
use crate::secret::may_be_base64_fragment;

/// The placeholder for a name that may be part of a password.
const NOT_SHOWN: &str = "(not shown)";

/// The property of the .NET client that selects the partitioner.
const DOTNET_PROPERTY: &str = "Partitioner";

/// The Node.js bindings of librdkafka, which take the topic configuration as a separate argument.
const CLIENTS_WITH_TOPIC_CONFIG: [&str; 2] = ["node-rdkafka", "confluent-kafka-javascript"];

/// The reason why a file does not reveal what the client receives for a setting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Uncertainty {
    /// The value is encrypted, or is stored in another file.
    ExternalValue,
    /// The value has quotes, which may or may not reach the client.
    Quotes,
    /// The value contains further settings, which could not be parsed.
    UnparsedSettings,
    /// The setting refers to another source of settings.
    OtherSource(Reference),
}

/// How specific a setting is to its producer. If two settings have the same known name, the one
/// with the greater precedence takes effect. The fields are compared in order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Precedence {
    /// How deeply the setting's block (its group of settings) is nested. For example, the settings
    /// of one Spring Cloud Stream binding override the defaults for all bindings.
    pub(super) block_depth: usize,
    /// Whether the name has the word `override` before its last level, as in Kafka Connect's
    /// `producer.override.partitioner.class`.
    pub(super) has_override_level: bool,
    /// Whether the name has the word `producer` before its last level. In Spring,
    /// `spring.kafka.producer.properties` overrides `spring.kafka.properties`.
    pub(super) has_producer_level: bool,
}

/// The names of a setting that comes from a file.
#[derive(Clone)]
pub(super) struct NamesInFile {
    /// The entire path from the root of the file, joined with dots.
    pub(super) full: String,
    /// The start of `full` that cannot be part of a password. It may be empty.
    pub(super) public: String,
}

/// One setting from a file or an argument.
#[derive(Clone, Default)]
pub(super) struct Setting<'a> {
    /// The entire line, without a trailing comma or semicolon.
    text: &'a str,
    /// The name that the client sees.
    name: &'a str,
    /// The names in the file, or `None` for an argument.
    names_in_file: Option<&'a NamesInFile>,
    /// The name with a dot between all its levels. An environment variable is in lower case here.
    normalized_name: String,
    /// The value, or `None` if the line is only a name. It may be a password.
    pub(super) value: Option<&'a str>,
    /// Whether the name is an environment variable, which has lost the case and the separators of
    /// the known name.
    is_env_variable: bool,
    /// Whether the client also accepts `a-name` and `a_name` for `aName`, as Spring does.
    has_relaxed_binding: bool,
    /// Where the setting is, if an argument says so.
    location: Option<Location>,
    /// Whether this is [`DOTNET_PROPERTY`], whose enum spells librdkafka's values in CamelCase.
    is_dotnet_enum: bool,
    /// Whether the client receives characters as part of the value that would be syntax in code,
    /// such as quotes or a semicolon. Such a value matches no known value.
    has_literal_syntax: bool,
    /// Whether the client receives whitespace after `value`. Some clients trim it.
    pub(super) has_trailing_whitespace: bool,
    pub(super) uncertainty: Option<Uncertainty>,
    pub(super) precedence: Precedence,
}

impl<'a> Setting<'a> {
    /// Parses one line of `client`'s configuration, such as `name=value`, `name: value`,
    /// `name => value`, `name(value)`, `name value` or `name: {inner: value}`, with or without
    /// quotes. Any other text is treated as a name without a value.
    pub(super) fn parse(text: &'a str, client: &str) -> Self {
        let text = trim_line(text);
        let (name, inner_names, value) = match split_name_and_value(text) {
            Some((name, value)) => {
                let (inner_names, value) = unwrap_nested_maps(value);
                (name, inner_names, Some(value))
            }
            None => (trim_quotes(text), Vec::new(), None),
        };

        // Spring writes `properties[a.b]` for a key in a map, and .NET writes `A__B` for `A:B`.
        let dotted_name = [vec![name], inner_names]
            .concat()
            .join(".")
            .replace(".[", ".")
            .replace('[', ".")
            .replace(']', "")
            .replace("__", ".");
        let (parent, last_level) = split_last_level(&dotted_name);
        let is_env_variable = last_level.contains('_') && !last_level.contains(char::is_lowercase);
        let is_dotnet_enum = is_dotnet_enum_property(client, last_level, value);

        let mut normalized_name = if is_env_variable {
            parent.to_string() + &last_level.to_ascii_lowercase().replace('_', ".")
        } else if is_dotnet_enum {
            parent.to_string() + DOTNET_PROPERTY
        } else {
            dotted_name
        };
        if CLIENTS_WITH_TOPIC_CONFIG.contains(&client) {
            normalized_name = normalize_topic_config_level(&normalized_name);
        }

        Self {
            text,
            name,
            normalized_name,
            value,
            is_env_variable,
            has_relaxed_binding: client.starts_with("spring-"),
            is_dotnet_enum,
            has_trailing_whitespace: ends_with_quoted_whitespace(text),
            ..Self::default()
        }
    }

    /// Parses an argument. Unlike a line of a file, it may end with one of `client`'s locations, as
    /// the `settings` command prints them, or with a comment after code. Any other words are part
    /// of the value.
    pub(super) fn parse_argument(text: &'a str, client: &str) -> Self {
        let text = trim_line(strip_code_comment(text));
        for location in locations(client) {
            if let Some(line) = text.strip_suffix(&location.suffix().concat()) {
                return Self { text, location: Some(location), ..Self::parse(line, client) };
            }
        }
        Self::parse(text, client)
    }

    /// Marks the setting as coming from a file, and corrects its value with `file_value`, which is
    /// the value as the file's parser returned it.
    pub(super) fn with_file_context(
        mut self,
        names: &'a NamesInFile,
        file_value: &'a SettingValue,
        quote_handling: QuoteHandling,
        reference: Option<Reference>,
    ) -> Self {
        self.names_in_file = Some(names);
        if let Some(reference) = reference {
            self.uncertainty = Some(Uncertainty::OtherSource(reference));
            return self;
        }

        if let SettingValue::Exact(text) = file_value {
            self.has_trailing_whitespace |= text.expose().ends_with(char::is_whitespace);
        }
        match file_value {
            SettingValue::None => {}
            SettingValue::External | SettingValue::PassedOn => {
                self.uncertainty = Some(Uncertainty::ExternalValue);
            }
            SettingValue::Unparsed => self.uncertainty = Some(Uncertainty::UnparsedSettings),
            SettingValue::Exact(text) | SettingValue::Property(text) | SettingValue::Ini(text) => {
                self.restore_literal_value(text.expose().trim(), quote_handling);
            }
        }
        self
    }

    /// Restores the quotes and other syntax that [`parse`](Self::parse) removed from `raw_value`,
    /// if the client receives them. Maps in braces stay unwrapped.
    fn restore_literal_value(&mut self, raw_value: &'a str, quote_handling: QuoteHandling) {
        if self.value == Some(raw_value) || raw_value.starts_with('{') {
            return;
        }
        match quote_handling {
            QuoteHandling::Kept => {
                self.value = Some(raw_value);
                self.has_literal_syntax = true;
            }
            QuoteHandling::Unknown => self.uncertainty = Some(Uncertainty::Quotes),
            QuoteHandling::Removed => {}
        }
    }

    /// Returns the name that the client sees. Never print it: if the line was split at the wrong
    /// position, the name may contain a password.
    pub(super) const fn name(&self) -> &'a str {
        self.name
    }

    /// Returns the levels of the name that the client sees.
    pub(super) fn levels(&self) -> impl Iterator<Item = &str> {
        self.normalized_name.split('.')
    }

    /// Returns the name to print in a finding. It never includes the value.
    pub(super) fn display_name(&self) -> &'a str {
        const SEPARATORS: [char; 3] = ['=', ':', '>'];

        if let Some(names) = self.names_in_file {
            return &names.full;
        }
        if self.value.is_some() || !self.name.contains(SEPARATORS) {
            return self.name;
        }

        // The line seems to have a value but could not be split, so only its first word is safe.
        let before_separator = self.name.split(SEPARATORS).next().unwrap_or_default();
        let first_word = before_separator.split(' ').next().unwrap_or_default();
        if first_word.is_empty() { NOT_SHOWN } else { first_word }
    }

    /// Returns the name to print for a setting without a finding. It hides more than
    /// [`display_name`](Self::display_name), because an unrecognized line may be a fragment of a
    /// secret instead of a setting.
    pub(super) fn redacted_name(&self) -> &'a str {
        match self.names_in_file {
            Some(names) if names.public.is_empty() => NOT_SHOWN,
            Some(names) => &names.public,
            None if self.value.is_some_and(|value| may_be_base64_fragment(self.name, value)) => {
                NOT_SHOWN
            }
            None => self.display_name(),
        }
    }

    /// Returns the prefix of a setting that is already known to mean `known_name`.
    ///
    /// If the name is spelled differently, as .NET's `Partitioner` is, the prefix is everything
    /// before the last level. `known_name` is empty for a setting without a name, such as a
    /// drop-in: a line of code that installs copartition's partitioner.
    pub(super) fn prefix_or_parent(&self, known_name: &str) -> &str {
        if let Some(prefix) = self.prefix_before(known_name) {
            return prefix;
        }
        // An argument can repeat a row's text, such as `partitioner.class unset (DefaultPartitioner)`.
        if known_name.is_empty() || self.name.starts_with(&format_unset(known_name)) {
            return "";
        }
        let (parent, _) = split_last_level(&self.normalized_name);
        parent
    }

    /// Returns whether this is an argument that consists of `known_name` without a prefix.
    pub(super) fn is_bare_argument(&self, known_name: &str) -> bool {
        self.is_argument() && self.prefix_or_parent(known_name).is_empty()
    }

    /// Returns whether the setting is an argument, and not part of a file.
    pub(super) const fn is_argument(&self) -> bool {
        self.names_in_file.is_none()
    }

    /// Returns whether this is an environment variable whose last word is `PARTITIONER`.
    pub(super) fn is_partitioner_variable(&self) -> bool {
        self.name.rsplit(['.', '_']).next() == Some("PARTITIONER")
    }

    /// Returns how the setting refers to another source of settings, if it does.
    pub(super) const fn reference(&self) -> Option<Reference> {
        match self.uncertainty {
            Some(Uncertainty::OtherSource(reference)) => Some(reference),
            _ => None,
        }
    }

    /// Returns whether the client receives quotes as part of the value.
    pub(super) fn has_literal_quotes(&self) -> bool {
        self.has_literal_syntax && self.value.is_some_and(|value| value.starts_with(['"', '\'']))
    }

    /// Returns whether the word "partitioner" occurs near the end of the name.
    pub(super) fn name_mentions_partitioner(&self) -> bool {
        /// The number of trailing levels to search, which covers `partitioner.ignore.keys`.
        const SEARCHED_LEVELS: usize = 3;

        self.normalized_name
            .rsplit('.')
            .take(SEARCHED_LEVELS)
            .any(|level| to_dotted_words(level).contains(".partitioner."))
    }

    /// Returns all the text after the name. Never print it, because it may be a password.
    pub(super) fn text_after_name(&self) -> &'a str {
        self.text.split_once(self.name).map_or("", |(_, rest)| rest)
    }

    /// Returns whether a template, the environment or a config provider supplies the value later,
    /// as with `${CLASS}` or `{{ class }}`.
    pub(super) fn is_placeholder(&self) -> bool {
        let is_reference =
            |value: &str| trim_quotes(value).starts_with('$') || value.contains("{{");
        self.uncertainty == Some(Uncertainty::ExternalValue) || self.value.is_some_and(is_reference)
    }

    /// Returns whether this is the setting `known_name`, with any prefix.
    pub(super) fn is_named(&self, known_name: &str) -> bool {
        self.prefix_before(known_name).is_some()
    }

    /// Returns the prefix before `known_name`, such as `producer.` before `partitioner.class`, or
    /// `None` if this is a different setting. `NAME.*` matches every setting under `NAME`.
    pub(super) fn prefix_before(&self, known_name: &str) -> Option<&str> {
        if let Some(block_name) = known_name.strip_suffix(".*") {
            return self.prefix_before_block(block_name);
        }
        if self.location == Some(Location::TopicConfig)
            && known_name.strip_prefix("topic.") == Some(self.name)
        {
            return Some("");
        }

        let ignores_spelling = self.is_env_variable
            || (self.has_relaxed_binding && known_name.contains(char::is_uppercase));
        let prefix = if ignores_spelling {
            // One word is too little evidence: only the application knows what a variable such as
            // APP_PARTITIONER is for.
            if is_single_word(known_name) {
                return None;
            }
            strip_relaxed_suffix(&self.normalized_name, known_name)?
        } else {
            self.normalized_name.strip_suffix(known_name)?
        };
        is_complete_prefix(prefix).then_some(prefix)
    }

    /// Returns the prefix before the first occurrence of `block_name` as entire levels. For
    /// `output.partition.hash.0` and the block `partition.hash`, that is `output.`.
    fn prefix_before_block(&self, block_name: &str) -> Option<&str> {
        self.normalized_name.match_indices(block_name).find_map(|(index, _)| {
            let (prefix, from_block) = self.normalized_name.split_at(index);
            let after_block = from_block.strip_prefix(block_name)?;
            let ends_at_level = after_block.is_empty() || after_block.starts_with('.');
            (is_complete_prefix(prefix) && ends_at_level).then_some(prefix)
        })
    }

    /// Returns the value if it can equal a known value, which it cannot with literal quotes.
    fn comparable_value(&self) -> Option<&'a str> {
        if self.has_literal_syntax { None } else { self.value }
    }

    /// Returns whether the value is one of `known_values`, ignoring the syntax of code around it.
    pub(super) fn value_is_one_of(&self, known_values: &[&str]) -> bool {
        let Some(value) = self.comparable_value().map(strip_code_syntax) else { return false };
        known_values.iter().any(|known| is_same_value(&value, &strip_code_syntax(known)))
    }

    /// Returns whether the entire line equals `line`, apart from quotes, whitespace and a trailing
    /// comma or semicolon.
    pub(super) fn is_written_as(&self, line: &str) -> bool {
        /// A setting that is more than this many times as long as `line` is rejected without being
        /// normalized. A value may be a certificate of megabytes, and is compared with hundreds of
        /// lines.
        const MAX_LENGTH_RATIO: usize = 4;

        if self.has_literal_syntax || self.text.len() > MAX_LENGTH_RATIO * line.len() {
            return false;
        }
        strip_code_syntax(self.text) == strip_code_syntax(line.trim_end_matches([',', ';']))
    }

    /// Returns whether the entire line is the text of `row`. Only an argument may repeat the words
    /// that the text has for people, because a file would pass them on to the client.
    pub(super) fn is_text_of(&self, row: &Client) -> bool {
        (self.is_argument() || row.typed_setting().is_verbatim()) && self.is_written_as(row.written)
    }

    /// Returns whether the line contains `needle`, and is short enough to be the code of a drop-in.
    pub(super) fn code_contains(&self, needle: &str) -> bool {
        const MAX_CODE_BYTES: usize = 2048;
        self.text.len() <= MAX_CODE_BYTES && self.text.contains(needle)
    }

    /// Returns whether this setting has both the name and the value of the setting in `row`.
    pub(super) fn matches_row(&self, row: &Client) -> bool {
        if !self.has_name_of(row) {
            return false;
        }
        let has_value = |row_value| {
            self.comparable_value()
                .is_some_and(|value| self.matches_row_value(value, row, row_value))
        };
        match row.typed_setting().value {
            Value::Present => true,
            Value::Unset => self.is_argument() && self.is_written_as(&format_unset(self.name)),
            Value::Literal(value) => has_value(value),
            Value::Either(first, second) => has_value(first) || has_value(second),
            Value::Described(_) => false,
        }
    }

    /// Compares this setting's `value` with `row_value` as strictly as the row's client does.
    fn matches_row_value(&self, value: &str, row: &Client, row_value: &str) -> bool {
        if row.name == "java" {
            // Java does not find a class without its package.
            is_same_value(value, row_value)
        } else if self.is_dotnet_enum {
            // `Partitioner.Murmur2Random` stands for `murmur2_random`.
            let variant = value.rsplit('.').next().unwrap_or_default();
            variant.eq_ignore_ascii_case(&row_value.replace('_', ""))
        } else if row.partitioner.starts_with("librdkafka:") {
            // librdkafka accepts only the exact spelling.
            value == row_value
        } else {
            // In code, either side may have a qualifier that the other one omits.
            let value = strip_code_syntax(value);
            let row_value = strip_code_syntax(row_value);
            value == row_value
                || has_dotted_suffix(&row_value, &value)
                || has_dotted_suffix(&value, &row_value)
        }
    }

    /// Returns whether this setting has the name of the setting in `row`, whatever its value is.
    pub(super) fn has_name_of(&self, row: &Client) -> bool {
        let row_setting = row.typed_setting();
        let Some(known_name) = row_setting.name else { return false };
        if row_setting.value == Value::Present {
            return self.prefix_before_block(known_name).is_some();
        }

        // For example, `Producer.Partitioner` abbreviates `config.Producer.Partitioner`.
        let is_abbreviation = self.name.to_ascii_lowercase().contains("partitioner")
            && has_dotted_suffix(known_name, self.name);
        self.is_named(known_name)
            || is_abbreviation
            || (known_name == "partitioner" && self.is_dotnet_enum)
    }
}

/// Splits `a.b.c` into `a.b.` and `c`.
fn split_last_level(name: &str) -> (&str, &str) {
    name.split_at(name.rfind('.').map_or(0, |index| index + 1))
}

/// Returns whether `prefix` consists of entire levels.
fn is_complete_prefix(prefix: &str) -> bool {
    prefix.is_empty() || prefix.ends_with('.')
}

/// Returns whether `name` has neither a separator nor a capital letter that starts a second word.
fn is_single_word(name: &str) -> bool {
    !name.contains(['.', '_']) && !name.chars().skip(1).any(char::is_uppercase)
}

/// Returns whether a setting is the .NET client's `Partitioner` property, and not the `partitioner`
/// property of the librdkafka inside it.
///
/// .NET's configuration ignores the case of names, so a lower-case name is decided by its value:
/// `partitioner=Murmur2` is the .NET enum, and `partitioner=murmur2` is librdkafka's property.
fn is_dotnet_enum_property(client: &str, last_level: &str, value: Option<&str>) -> bool {
    if client != "confluent-kafka-dotnet" || !last_level.eq_ignore_ascii_case(DOTNET_PROPERTY) {
        return false;
    }
    last_level != "partitioner" || value.is_some_and(|value| value.contains(char::is_uppercase))
}

/// Replaces each conventional name of the topic configuration, such as `topicConf` or
/// `default_topic_config`, with the level `topic`, which the facts use.
fn normalize_topic_config_level(name: &str) -> String {
    const TOPIC_CONFIG_WORDS: [&str; 4] =
        [".topic.conf", ".topic.opt", ".topic.settings", ".topic.prop"];

    let name = name.replace("topic.config.", "topic.").replace("topic.conf.", "topic.");
    let levels = name.split('.').map(|level| {
        let words = to_dotted_words(level);
        let is_topic_config = TOPIC_CONFIG_WORDS.iter().any(|phrase| words.contains(phrase));
        if is_topic_config { "topic" } else { level }
    });
    levels.collect::<Vec<_>>().join(".")
}

/// Returns whether `value` equals `known_value`. Only `true` and `false` may differ in case.
fn is_same_value(value: &str, known_value: &str) -> bool {
    let is_boolean = ["true", "false"].contains(&known_value);
    value == known_value || (is_boolean && value.eq_ignore_ascii_case(known_value))
}

/// Removes surrounding whitespace, and a trailing comma or semicolon.
fn trim_line(line: &str) -> &str {
    line.trim().trim_end_matches([',', ';']).trim()
}

/// Returns the places other than its main configuration where `client` takes settings.
fn locations(client: &str) -> impl Iterator<Item = Location> {
    let topic_config = CLIENTS_WITH_TOPIC_CONFIG.contains(&client).then_some(Location::TopicConfig);
    let rows = CLIENTS.iter().filter(move |row| row.name == client);
    rows.filter_map(|row| row.typed_setting().location).chain(topic_config)
}

/// Returns the line which says that the setting `name` is absent.
pub(super) fn format_unset(name: &str) -> String {
    format!("{name} unset")
}
