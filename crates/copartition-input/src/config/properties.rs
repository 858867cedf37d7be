//! Reads settings from files and arguments.

use std::ffi::OsStr;
use std::fs::File;
use std::io::Read;

use copartition_analysis::limits::MOST_SETTINGS;
use copartition_analysis::{Error, ErrorKind};

/// The settings of a client, from files and single arguments. If a name is set several times, the
/// last one wins.
///
/// Names are those of librdkafka or of the Java client. Java's own ones are converted to
/// librdkafka's: the login modules of `sasl.jaas.config` (PLAIN, SCRAM, OAUTHBEARER), and
/// truststores and keystores in PEM. Messages never have a value or a line of a file, since it may
/// be a password.
///
/// ```
/// use copartition_input::Properties;
///
/// let mut properties = Properties::default();
/// properties.add_file("a.properties", "security.protocol=SASL_SSL\nclient.id = a\\\n  udit\n")?;
/// properties.add_pair("security.protocol=ssl")?;
/// assert_eq!(properties.get("client.id"), Some("audit"));
/// assert_eq!(properties.get("security.protocol"), Some("ssl"));
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
#[derive(Clone, Default)]
pub struct Properties {
    given: Vec<Property>,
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
    pub in_file: bool,
}

/// The most bytes of a file, whose values may be certificates.
const MOST_FILE_BYTES: u64 = 4 << 20;

impl Properties {
    /// Reads a file, and adds its settings as [`add_file`](Self::add_file).
    ///
    /// # Errors
    ///
    /// As for `add_file`, and a file that cannot be read or is above 4 MiB.
    pub fn read_file(&mut self, path: &OsStr) -> Result<(), Error> {
        let name = path.to_string_lossy();
        let mut text = String::new();
        let read = File::open(path)
            .and_then(|file| file.take(MOST_FILE_BYTES + 1).read_to_string(&mut text));
        if read.map_err(|why| Error::of(&name, why))? as u64 > MOST_FILE_BYTES {
            let why =
                format_args!("properties must have at most {MOST_FILE_BYTES} bytes, got more");
            return Err(Error::of(&name, why));
        }
        self.add_file(&name, &text)
    }

    /// Adds the settings of a file; `name` is its name in messages.
    ///
    /// Lines are `name=value` or `name: value`; `#` and `!` start a comment, and a `\` at a line's
    /// end joins it with the next. For names that only Java has, `\` is an escape character, as in
    /// Java's files; for others it is a normal character, as in kcat's.
    ///
    /// # Errors
    ///
    /// An invalid line, with its number, and more than [`MOST_SETTINGS`].
    pub fn add_file(&mut self, name: &str, text: &str) -> Result<(), Error> {
        let mut pairs = Vec::new();
        for (number, line) in logical_lines(text) {
            let pair = split(&line).ok_or_else(|| {
                Error::at(name, number, "line must be name=value, got something else")
                    .with_kind(ErrorKind::NotProperties)
            })?;
            if pairs.len() == MOST_SETTINGS {
                let why = format_args!("file must have at most {MOST_SETTINGS} settings, got more");
                return Err(Error::at(name, number, why));
            }
            pairs.push((pair.0.to_string(), pair.1.to_string()));
        }
        let is_java = pairs.iter().any(|(name, _)| is_java(name));
        for (name, value) in pairs {
            let value = if is_java { unescaped(&value) } else { value };
            self.given.push(Property { name, value, in_file: true });
        }
        Ok(())
    }

    /// Adds one setting, as `name=value`.
    ///
    /// # Errors
    ///
    /// A text without a `=`, or without a name before it.
    pub fn add_pair(&mut self, pair: &str) -> Result<(), Error> {
        match pair.split_once('=') {
            Some((name, value)) if !name.trim().is_empty() => {
                self.add(name.trim(), value);
                Ok(())
            }
            _ => Err(Error::asked("property must be name=value, got something else")),
        }
    }

    /// Adds one setting.
    pub fn add(&mut self, name: &str, value: &str) {
        let (name, value) = (name.to_string(), value.to_string());
        self.given.push(Property { name, value, in_file: false });
    }

    /// Returns the settings as they were given, in their order.
    pub fn given(&self) -> &[Property] {
        &self.given
    }

    /// Returns the current value of a name.
    pub fn get(&self, name: &str) -> Option<&str> {
        // librdkafka's other name for the same.
        let other = if name == "bootstrap.servers" { "metadata.broker.list" } else { name };
        let is_it = |given: &&Property| given.name == name || given.name == other;
        self.given.iter().rev().find(is_it).map(|given| given.value.as_str())
    }
}

/// Whether a file with this property is for Java.
fn is_java(name: &str) -> bool {
    let ends = ["serializer", ".class", ".classes", ".reporters"];
    ["sasl.jaas.config", "ssl.keystore.type", "ssl.protocol", "default.api.timeout.ms"]
        .contains(&name)
        || name.starts_with("ssl.truststore.")
        || ends.iter().any(|end| name.ends_with(end))
}

/// Returns the lines that are not empty, with their numbers. Lines that end with `\` are joined.
fn logical_lines(text: &str) -> Vec<(u64, String)> {
    let mut lines = Vec::new();
    let mut numbered = (1..).zip(text.trim_start_matches('\u{feff}').lines());
    while let Some((number, line)) = numbered.next() {
        let mut line = line.trim().to_string();
        if line.is_empty() || line.starts_with(['#', '!']) {
            continue;
        }
        while (line.len() - line.trim_end_matches('\\').len()) % 2 == 1 {
            line.pop();
            match numbered.next() {
                Some((_, next)) => line.push_str(next.trim()),
                None => break,
            }
        }
        lines.push((number, line));
    }
    lines
}

fn split(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once(['=', ':'])?;
    let name = name.trim();
    let is_name = !name.is_empty() && !name.contains(char::is_whitespace);
    is_name.then_some((name, value.trim()))
}

/// Returns a value with the escapes of Java's files resolved.
fn unescaped(value: &str) -> String {
    let mut text = String::with_capacity(value.len());
    let mut rest = value.chars();
    // A \u is a UTF-16 unit, so that a character may need two.
    let mut units = Vec::new();
    while let Some(c) = rest.next() {
        let escaped = if c == '\\' { rest.next() } else { None };
        if escaped == Some('u') {
            let digits: String = rest.by_ref().take(4).collect();
            units.push(u16::from_str_radix(&digits, 16).unwrap_or(0xfffd));
            continue;
        }
        text.push_str(&String::from_utf16_lossy(&units));
        units.clear();
        text.push(match escaped {
            Some('t') => '\t',
            Some('n') => '\n',
            Some('r') => '\r',
            Some('f') => '\u{c}',
            Some(other) => other,
            None => c,
        });
    }
    text + &String::from_utf16_lossy(&units)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_error_for_an_invalid_line_has_only_its_number() {
        for text in ["a=1\n\\\nsecret\n", "a=1\n\nsecret", "a=1\n#\nsecret x=1", "\n\n=secret"] {
            let got = Properties::default().add_file("f.properties", text);
            let got = got.err().map(|why| why.to_string()).unwrap_or_default();
            let place = got.strip_suffix(": line must be name=value, got something else");
            assert!(place.is_some_and(|place| place.starts_with("f.properties:")), "{got}");
        }
        let got = Properties::default().add_pair("secret").err().map(|why| why.to_string());
        assert_eq!(got.as_deref(), Some("property must be name=value, got something else"));
    }
}
