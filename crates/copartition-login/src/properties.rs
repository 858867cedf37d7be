//! Collects the user's client settings from properties files and from `name=value` arguments.
//!
//! The settings keep the names that the user wrote. `translation.rs` converts them for librdkafka.

use std::ffi::OsStr;
use std::sync::Arc;

use copartition_message::{Error, may_be_base64_fragment};

use crate::config_providers::ConfigProviders;
use crate::properties_syntax::{LogicalLine, parse_lines};
use crate::text_file;
use crate::token::TokenCommand;

/// The Java property that holds the JAAS login module with its options.
pub(crate) const JAAS_CONFIG: &str = "sasl.jaas.config";
/// The property of both clients that holds the URL of the OAuth token endpoint.
pub(crate) const TOKEN_ENDPOINT_URL: &str = "sasl.oauthbearer.token.endpoint.url";

/// A property is essential if its name contains one of these texts.
const ESSENTIAL_NAME_PARTS: [&str; 7] =
    ["bootstrap.", "broker.list", "https.", "isolation.", "sasl.", "security.", "ssl."];

/// The name suffixes of properties whose value may contain `name=value` pairs, or arbitrary text.
const FREE_TEXT_SUFFIXES: [&str; 10] = [
    "cmd",
    "config",
    "extensions",
    "pass",
    "passphrase",
    "password",
    "pem",
    "secret",
    "token",
    "user.info",
];

/// The settings of a Kafka client, from files and single arguments. If a name is set several times,
/// the last value wins.
///
/// The names may be those of librdkafka or of the Java client.
/// [`to_librdkafka_config`](Self::to_librdkafka_config) converts Java's settings, including the
/// login modules of `sasl.jaas.config` (PLAIN, SCRAM, OAUTHBEARER), truststores and keystores.
/// Error messages never quote a line of a file, because it may contain a password. They do name
/// paths, Java classes and the targets of unresolved references.
///
/// ```
/// use copartition_login::Properties;
///
/// let mut properties = Properties::default();
/// properties.add_file("a.properties", b"security.protocol=SASL_SSL\nclient.id = a\\\n  udit\n")?;
/// properties.add_pair("security.protocol=ssl")?;
/// assert_eq!(properties.get("client.id"), Some("audit"));
/// assert_eq!(properties.get("security.protocol"), Some("ssl"));
/// # Ok::<(), copartition_message::Error>(())
/// ```
#[derive(Clone, Default)]
pub struct Properties {
    /// All settings in the order in which they were added, including overridden ones.
    entries: Vec<Property>,
    unresolved_references: Vec<UnresolvedReference>,
    /// Whether a value in a file had a reference such as `${env:NAME}` that was resolved.
    pub(crate) has_references: bool,
    pub(crate) token_command: Option<Arc<TokenCommand>>,
    /// The flag that supplies the token command, or `None` for the usual one.
    token_flag: Option<String>,
}

/// One setting of a Kafka client.
#[derive(Clone)]
pub struct Property {
    /// The setting's name, such as `security.protocol`.
    pub name: String,
    /// The setting's value, which may be a password.
    pub value: String,
    /// Whether the setting comes from a file. Other programs may share the file, so an unknown name
    /// in it is not an error.
    pub is_from_file: bool,
}

/// A setting with a reference such as `${env:NAME}` that its config provider could not resolve.
#[derive(Clone)]
struct UnresolvedReference {
    /// The index of the setting in `Properties::entries`.
    entry_index: usize,
    error: String,
}

impl Properties {
    /// Creates empty properties whose messages name `flag` instead of `--token-command`.
    pub fn with_token_flag(flag: &str) -> Self {
        Self { token_flag: Some(flag.into()), ..Self::default() }
    }

    /// Returns the flag with which the user supplies a token command.
    pub(crate) fn token_flag(&self) -> &str {
        self.token_flag.as_deref().unwrap_or(TokenCommand::DEFAULT_FLAG)
    }

    /// Reads a file and adds its settings, like [`add_file`](Self::add_file). This also resolves
    /// the references `${file:PATH:NAME}`, `${dir:PATH:FILE}` and `${env:NAME}` in its values.
    ///
    /// A reference that cannot be resolved is not an error yet, because the setting may not be
    /// needed. See [`unresolved_reference_error`](Self::unresolved_reference_error).
    ///
    /// # Errors
    ///
    /// The file cannot be read or is larger than 4 MiB, or `add_file` rejects its content.
    pub fn read_file(&mut self, path: &OsStr) -> Result<(), Error> {
        let file_name = path.to_string_lossy();
        let first_new_index = self.entries.len();
        self.add_file(&file_name, &text_file::read_bytes(path)?)?;

        let settings = self.entries.iter().map(|entry| (&*entry.name, &*entry.value));
        let mut providers = ConfigProviders::new(settings);
        for (entry_index, entry) in self.entries.iter_mut().enumerate().skip(first_new_index) {
            match providers.resolve_references(&entry.value) {
                Ok(value) => {
                    self.has_references |= value != entry.value;
                    entry.value = value;
                }
                Err(error) => {
                    let error = format!("{file_name}: {}: {error}", entry.name);
                    self.unresolved_references.push(UnresolvedReference { entry_index, error });
                }
            }
        }
        Ok(())
    }

    /// Adds the settings in the content of a properties file. `file_name` is only used in messages.
    ///
    /// A line is `name=value`, `name: value` or `name value`. `#` and `!` start a comment, and a
    /// trailing `\` joins a line with the next, except in `sasl.password`. If the file has settings
    /// that only Java has, or `\:` or `\=` in a value that is not a secret, `\` is an escape
    /// character; the latter does not count beside `sasl.password`. Otherwise the file is read as
    /// kcat does: `\` is dropped before `:` and `=`, and is an ordinary character elsewhere.
    ///
    /// Java accepts any other line too. Such a line may be part of a secret, so it is added under
    /// the name `FILE:LINE`, and later ignored like any setting that librdkafka does not know.
    ///
    /// # Errors
    ///
    /// The file has more than [`MAX_SETTINGS`](copartition_message::MAX_SETTINGS) settings, a
    /// setting is not UTF-8, or the line of an [essential](Property::is_essential) setting contains
    /// further settings.
    pub fn add_file(&mut self, file_name: &str, bytes: &[u8]) -> Result<(), Error> {
        let lines = parse_lines(file_name, &text_file::decode_strictly(file_name, bytes)?)?;
        for LogicalLine { number, name_and_value } in lines {
            let (name, value) = match name_and_value {
                Some((name, value)) if !may_be_base64_fragment(&name, &value) => (name, value),
                _ => (format!("{file_name}:{number}"), String::new()),
            };
            let property = Property { name, value, is_from_file: true };

            // The value of a property that is not essential never appears in a message, and it may
            // be meant for another program.
            if property.is_essential() && contains_other_settings(&property.name, &property.value) {
                let message = "the line has several name=value pairs: write each on its own line";
                return Err(Error::at_line(file_name, number, message));
            }
            self.entries.push(property);
        }
        Ok(())
    }

    /// Adds one setting that is written as `name=value`.
    ///
    /// # Errors
    ///
    /// The text has no `=` or no name, or it contains several settings. librdkafka would take those
    /// for one value, and quote it in its error together with any password.
    pub fn add_pair(&mut self, pair: &str) -> Result<(), Error> {
        match pair.split_once('=') {
            Some((name, value)) if contains_other_settings(name.trim(), value) => Err(Error::new(
                "the property has several name=value pairs: pass each one separately",
            )),
            Some((name, value)) if !name.trim().is_empty() => {
                self.add(name.trim(), value);
                Ok(())
            }
            _ => Err(Error::new("property must have the form name=value")),
        }
    }

    /// Adds one setting, which overrides earlier settings of the same name.
    pub fn add(&mut self, name: &str, value: &str) {
        self.entries.push(Property { name: name.into(), value: value.into(), is_from_file: false });
    }

    /// Removes the settings for which `keep` returns false.
    pub fn retain(&mut self, keep: impl Fn(&Property) -> bool) {
        self.unresolved_references.retain_mut(|reference| {
            let index = reference.entry_index;
            reference.entry_index =
                self.entries.iter().take(index).filter(|entry| keep(entry)).count();
            self.entries.get(index).is_some_and(&keep)
        });
        self.entries.retain(keep);
    }

    /// Returns a copy of these settings with `defaults` inserted before them.
    ///
    /// The last setting wins, so a user can override a default under any of its aliases, such as
    /// `max.partition.fetch.bytes` for `fetch.message.max.bytes`.
    #[must_use]
    pub fn with_defaults<'a>(&self, defaults: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        let mut merged = Self {
            token_command: self.token_command.clone(),
            token_flag: self.token_flag.clone(),
            ..Self::default()
        };
        for (name, value) in defaults {
            merged.add(name, value);
        }
        let default_count = merged.entries.len();

        merged.entries.extend_from_slice(&self.entries);
        merged.unresolved_references.clone_from(&self.unresolved_references);
        for reference in &mut merged.unresolved_references {
            reference.entry_index += default_count;
        }
        merged
    }

    /// Returns all settings in the order in which they were added, including overridden ones.
    pub fn entries(&self) -> &[Property] {
        &self.entries
    }

    /// Returns the last value of the setting `name`. For `bootstrap.servers`, this also considers
    /// librdkafka's alias `metadata.broker.list`.
    pub fn get(&self, name: &str) -> Option<&str> {
        let alias = if name == "bootstrap.servers" { "metadata.broker.list" } else { name };
        let entry = self.entries.iter().rfind(|entry| entry.name == name || entry.name == alias)?;
        Some(&entry.value)
    }

    /// Returns whether the last value of the setting `name` exists and is not empty.
    pub fn is_set(&self, name: &str) -> bool {
        self.get(name).is_some_and(|value| !value.is_empty())
    }

    /// Returns the config provider's error if the last value of the setting `name` has a reference
    /// that could not be resolved. That value still contains the reference itself, and must not be
    /// sent as a password.
    pub fn unresolved_reference_error(&self, name: &str) -> Option<&str> {
        let last_index = self.entries.iter().rposition(|entry| entry.name == name)?;
        let mut references = self.unresolved_references.iter();
        let reference = references.find(|reference| reference.entry_index == last_index)?;
        Some(&reference.error)
    }
}

impl Property {
    /// Returns whether the setting decides where to connect, as whom, or which records are read.
    /// Other settings only tune the client.
    pub fn is_essential(&self) -> bool {
        ESSENTIAL_NAME_PARTS.iter().any(|part| self.name.contains(part))
    }
}

/// Returns whether the value of the setting `name` seems to contain further settings.
///
/// This is true for `sasl.mechanism=PLAIN,sasl.password=a`. It is false for `client.id=zone=a`,
/// because `zone` does not look like a property, and for any setting that takes free text.
fn contains_other_settings(name: &str, value: &str) -> bool {
    if FREE_TEXT_SUFFIXES.iter().any(|suffix| name.ends_with(suffix)) {
        return false;
    }

    let is_word_separator = |c: char| c.is_whitespace() || ",;".contains(c);
    let texts_before_equals_signs = value.rsplit('=').skip(1);
    texts_before_equals_signs
        .filter_map(|text| text.trim_end().rsplit(is_word_separator).next())
        .any(looks_like_property_name)
}

/// Returns whether a word has the characters of a property name, and either a dot or a word that
/// names a secret.
fn looks_like_property_name(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    word.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
        && [".", "password", "secret", "token"].iter().any(|part| word.contains(part))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pair_or_line_is_rejected_only_if_it_contains_several_settings() {
        for (pair, is_accepted) in [
            ("security.protocol=SASL_PLAINTEXT sasl.password=a", false),
            ("sasl.mechanism=PLAIN,sasl.password=a", false),
            ("sasl.mechanism=PLAIN; password = a", false),
            ("sasl.mechanism=sasl.password=a", false),
            ("sasl.jaas.config=a.B required username=\"a\" password=\"b\";", true),
            ("sasl.oauthbearer.config=principal=a extension_a.b=c", true),
            ("sasl.password=a,b.c=d", true),
            ("sasl.username=CN=a,OU=b", true),
            ("client.id=zone=a.b,rack=c", true),
            ("sasl.oauthbearer.token.endpoint.url=https://a.b/token?c.d=e", true),
        ] {
            let pair_result = Properties::default().add_pair(pair);
            assert_eq!(pair_result.is_ok(), is_accepted, "{pair}");
            let file_result = Properties::default().add_file("f", pair.as_bytes());
            assert_eq!(file_result.is_ok(), is_accepted, "{pair}");
        }
    }

    #[test]
    fn a_line_that_is_not_a_setting_is_named_by_its_number() -> Result<(), Error> {
        for text in [
            "a=1\n\n\\\nsecret\n",
            "a=1\n\nsecret",
            "a=1\n#\nsecret x=1",
            "a=1\n\n=secret",
            "a=1\n\nc2VjcmV0cw==",
        ] {
            let mut properties = Properties::default();
            properties.add_file("f", text.as_bytes())?;
            let names: Vec<_> = properties.entries().iter().map(|entry| &entry.name).collect();
            assert_eq!(names, ["a", "f:3"]);
        }
        Ok(())
    }

    #[test]
    fn an_unresolved_reference_stays_with_its_setting_when_others_are_removed() {
        let mut properties = Properties::default();
        for (entry_index, name) in ["a", "b", "c"].into_iter().enumerate() {
            properties.add(name, "");
            let reference = UnresolvedReference { entry_index, error: name.into() };
            properties.unresolved_references.push(reference);
        }
        properties.retain(|property| property.name != "b");
        let errors = ["a", "b", "c"].map(|name| properties.unresolved_reference_error(name));
        assert_eq!(errors, [Some("a"), None, Some("c")]);
    }

    #[test]
    fn the_error_for_a_pair_without_an_equals_sign_does_not_quote_it() {
        let message = Properties::default().add_pair("secret").err().map(|error| error.to_string());
        assert_eq!(message.as_deref(), Some("property must have the form name=value"));
    }
}
