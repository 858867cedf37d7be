//! Reads settings from files and arguments.

use std::ffi::OsStr;
use std::sync::Arc;

use copartition_message::{Error, may_be_base64_fragment};

use crate::config_providers::ConfigProviders;
use crate::token::TokenCommand;
use crate::{properties_syntax, text_file};

/// The settings of a client, from files and single arguments. If a name is set several times, the
/// last one wins.
///
/// Names are those of librdkafka or of the Java client. Java's own ones are converted to
/// librdkafka's: the login modules of `sasl.jaas.config` (PLAIN, SCRAM, OAUTHBEARER), and
/// truststores and keystores. Messages never have a value or a line of a file, since it may
/// be a password.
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
    entries: Vec<Property>,
    /// The places in `given` of values that a config provider did not give, each with the reason.
    unresolved: Vec<(usize, String)>,
    pub(crate) token_command: Option<Arc<TokenCommand>>,
}

/// One setting of a client.
#[derive(Clone)]
pub struct Property {
    /// Its name.
    pub name: String,
    /// Its value, which may be a password.
    pub value: String,
    /// Whether it is from a file. Other programs may use the file too, so that an unknown name
    /// there is not an error.
    pub is_from_file: bool,
}

impl Properties {
    /// Reads a file, and adds its settings as [`add_file`](Self::add_file). It also reads what they refer
    /// to: `${file:PATH:NAME}`, `${dir:PATH:FILE}` and `${env:NAME}`.
    ///
    /// # Errors
    ///
    /// As for `add_file`, and a file that cannot be read or is above 4 MiB.
    pub fn read_file(&mut self, path: &OsStr) -> Result<(), Error> {
        let (name, before) = (path.to_string_lossy(), self.entries.len());
        self.add_file(&name, &text_file::read_bytes(path)?)?;
        let mut providers =
            ConfigProviders::new(self.entries.iter().map(|it| (&*it.name, &*it.value)));
        for (at, given) in self.entries.iter_mut().enumerate().skip(before) {
            match providers.resolve_references(&given.value) {
                Ok(value) => given.value = value,
                Err(why) => self.unresolved.push((at, format!("{name}: {}: {why}", given.name))),
            }
        }
        Ok(())
    }

    /// Adds the settings of a file; `name` is its name in messages.
    ///
    /// Lines are `name=value`, `name: value` or `name value`; `#` and `!` start a comment, and a `\` at a
    /// line's end joins it with the next. With names that only Java has, `\` is an escape character, as
    /// in Java's files; otherwise it is a normal character, as in kcat's. Java accepts any other line
    /// too: it is named by its number, like a setting that librdkafka does not have.
    ///
    /// # Errors
    ///
    /// More than [`MAX_SETTINGS`](copartition_message::MAX_SETTINGS), and several settings
    /// in one line, as for [`add_pair`](Self::add_pair).
    pub fn add_file(&mut self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        for properties_syntax::LogicalLine { number, name_and_value: pair } in
            properties_syntax::parse_lines(name, &text_file::decode(bytes))?
        {
            let pair = pair.filter(|(name, value)| !may_be_base64_fragment(name, value));
            let (own, value) = pair.unwrap_or_else(|| (format!("{name}:{number}"), String::new()));
            let property = Property { name: own, value, is_from_file: true };
            // The value of any other property is in no message, and may be for another program.
            if property.is_essential() && has_more_settings(&property.name, &property.value) {
                let why =
                    "line must be one name=value, got several: write each in a line of its own";
                return Err(Error::at_line(name, number, why));
            }
            self.entries.push(property);
        }
        Ok(())
    }

    /// Adds one setting, as `name=value`.
    ///
    /// # Errors
    ///
    /// A text without a `=`, or without a name before it, and several settings in one text: librdkafka
    /// would repeat them in its error, with their passwords.
    pub fn add_pair(&mut self, pair: &str) -> Result<(), Error> {
        match pair.split_once('=') {
            Some((name, value)) if has_more_settings(name.trim(), value) => Err(Error::new(
                "property must be one name=value, got several: give each one by itself",
            )),
            Some((name, value)) if !name.trim().is_empty() => {
                self.add(name.trim(), value);
                Ok(())
            }
            _ => Err(Error::new("property must be name=value, got something else")),
        }
    }

    /// Adds one setting.
    pub fn add(&mut self, name: &str, value: &str) {
        let (name, value) = (name.to_string(), value.to_string());
        self.entries.push(Property { name, value, is_from_file: false });
    }

    /// Returns these settings behind some defaults. The last setting wins, so a user can replace a default
    /// under each of its names, such as `max.partition.fetch.bytes` for `fetch.message.max.bytes`.
    #[must_use]
    pub fn with_defaults<'a>(&self, defaults: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        let mut all = Self { token_command: self.token_command.clone(), ..Self::default() };
        defaults.for_each(|(name, value)| all.add(name, value));
        let start = all.entries.len();
        all.entries.extend_from_slice(&self.entries);
        all.unresolved.extend(self.unresolved.iter().map(|(at, why)| (start + at, why.clone())));
        all
    }

    /// Returns the settings as they were given, in their order.
    pub fn entries(&self) -> &[Property] {
        &self.entries
    }

    /// Returns the current value of a name.
    pub fn get(&self, name: &str) -> Option<&str> {
        // librdkafka's other name for the same.
        let other = if name == "bootstrap.servers" { "metadata.broker.list" } else { name };
        let is_it = |given: &&Property| given.name == name || given.name == other;
        self.entries.iter().rev().find(is_it).map(|given| given.value.as_str())
    }

    /// Returns why a config provider did not give the value of a name, unless a later setting replaces
    /// it. The value is then the reference itself, which must not be sent as a password.
    pub fn unresolved_reference_error(&self, name: &str) -> Option<&str> {
        let last = self.entries.iter().rposition(|given| given.name == name)?;
        self.unresolved.iter().find(|(at, _)| *at == last).map(|(_, why)| why.as_str())
    }
}

impl Property {
    /// Returns whether it decides where to connect, as whom, or what is read, and not only how fast.
    pub fn is_essential(&self) -> bool {
        let words =
            ["bootstrap.", "broker.list", "https.", "isolation.", "sasl.", "security.", "ssl."];
        words.iter().any(|word| self.name.contains(word))
    }
}

/// How the names of properties end whose value may have pairs of its own, or any text at all.
const WITH_ANY_TEXT: [&str; 10] = [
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

/// Whether a value goes on with other settings. A pair such as `zone=a` in a client's id is none.
fn has_more_settings(name: &str, value: &str) -> bool {
    let is_setting = |name: &str| {
        let name = name.to_ascii_lowercase();
        name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
            && [".", "password", "secret", "token"].iter().any(|part| name.contains(part))
    };
    let mut before_signs = value.rsplit('=').skip(1).filter_map(|text| {
        text.trim_end().rsplit(|c: char| c.is_whitespace() || ",;".contains(c)).next()
    });
    !WITH_ANY_TEXT.iter().any(|end| name.ends_with(end)) && before_signs.any(is_setting)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn several_settings_in_one_pair_or_line_are_refused() {
        for (pair, is_one) in [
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
            assert_eq!(Properties::default().add_pair(pair).is_ok(), is_one, "{pair}");
            let as_line = Properties::default().add_file("f", pair.as_bytes());
            assert_eq!(as_line.is_ok(), is_one, "{pair}");
        }
    }

    #[test]
    fn a_line_that_is_no_setting_is_named_only_by_its_number() -> Result<(), Error> {
        for text in [
            "a=1\n\n\\\nsecret\n",
            "a=1\n\nsecret",
            "a=1\n#\nsecret x=1",
            "a=1\n\n=secret",
            "a=1\n\nc2VjcmV0cw==",
        ] {
            let mut properties = Properties::default();
            properties.add_file("f", text.as_bytes())?;
            let names: Vec<_> = properties.entries().iter().map(|given| &given.name).collect();
            assert_eq!(names, ["a", "f:3"]);
        }
        let got = Properties::default().add_pair("secret").err().map(|why| why.to_string());
        assert_eq!(got.as_deref(), Some("property must be name=value, got something else"));
        Ok(())
    }
}
