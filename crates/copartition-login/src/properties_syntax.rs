//! Parses the lines of a properties file, in the dialect of Java or of kcat.
//!
//! In a file for Java, `\` is an escape character. In a file for kcat it is an ordinary character,
//! except before `:` and `=`. A file does not declare its dialect, so [`parse_lines`] infers it
//! from the settings.
//!
//! The crate java-properties reads neither kcat's dialect nor JAAS, and rejects text that Java
//! accepts.

use copartition_message::{Error, MAX_SETTINGS};

/// The properties that exist in the Java client but not in librdkafka: whole names, prefixes and
/// suffixes.
const JAVA_ONLY_NAMES: [&str; 7] = [
    "default.api.timeout.ms",
    "sasl.jaas.config",
    "ssl.enabled.protocols",
    "ssl.keystore.certificate.chain",
    "ssl.keystore.key",
    "ssl.keystore.type",
    "ssl.protocol",
];
const JAVA_ONLY_PREFIXES: [&str; 3] = ["config.providers", "sasl.login.", "ssl.truststore."];
const JAVA_ONLY_SUFFIXES: [&str; 4] = ["serializer", ".class", ".classes", ".reporters"];

/// A line that is neither blank nor a comment, joined with its continuation lines.
pub struct LogicalLine {
    /// The number of its first physical line, from 1.
    pub number: u64,
    /// The setting's name and value, or `None` if the line is not a setting. Such a line may be
    /// part of a password.
    pub name_and_value: Option<(String, String)>,
}

/// A logical line before it is split and unescaped.
struct JoinedLine {
    /// The number of its first physical line, from 1.
    number: u64,
    text: String,
}

/// A logical line, split the way Java splits it. Its escapes are not resolved yet.
struct SplitLine<'a> {
    name: &'a str,
    value: &'a str,
    /// Whether `=` or `:` separates the name from the value, and not only white space.
    has_separator: bool,
}

/// Parses a properties file. It is read as kcat does, unless its settings show that it is for Java.
///
/// # Errors
///
/// The file has more than [`MAX_SETTINGS`] logical lines. The error starts with `file_name`.
pub fn parse_lines(file_name: &str, text: &str) -> Result<Vec<LogicalLine>, Error> {
    let lines = join_lines(file_name, text)?;
    let settings: Vec<_> = lines.iter().filter_map(|line| split_setting(&line.text)).collect();
    let decode = if is_java_dialect(&settings) { unescape } else { unescape_like_kcat };
    let parse_line = |line: &JoinedLine| LogicalLine {
        number: line.number,
        name_and_value: split_setting(&line.text)
            .map(|(name, value)| (decode(name), decode(value))),
    };
    Ok(lines.iter().map(parse_line).collect())
}

/// Parses a file in Java's dialect, and returns the name and value of every logical line.
pub(crate) fn parse_java(file_name: &str, text: &str) -> Result<Vec<(String, String)>, Error> {
    let lines = join_lines(file_name, text)?;
    let split_lines = lines.iter().map(|line| split_like_java(&line.text));
    Ok(split_lines.map(|line| (unescape(line.name), unescape(line.value))).collect())
}

/// Returns whether a file's settings show that it was written for Java.
///
/// This is true for `key.serializer=x`, which only Java has, and for `bootstrap.servers=a\:1`. It
/// is false for the latter beside `sasl.password`, which only librdkafka has.
fn is_java_dialect(settings: &[(&str, &str)]) -> bool {
    let has_java_only_name = settings.iter().any(|(name, _)| {
        JAVA_ONLY_NAMES.contains(name)
            || JAVA_ONLY_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
            || JAVA_ONLY_SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
    });

    // Java writes a `\` before each `:` and `=`. A secret may contain these pairs by chance.
    let has_escaped_separator = settings.iter().any(|(name, value)| {
        let is_secret = ["pass", "secret", "user.info"].iter().any(|word| name.contains(word));
        !is_secret && (value.contains("\\:") || value.contains("\\="))
    });
    let has_librdkafka_password = settings.iter().any(|(name, _)| *name == "sasl.password");

    has_java_only_name || (has_escaped_separator && !has_librdkafka_password)
}

/// Drops blank lines and comments, and joins each line that ends with an unescaped `\` to the next
/// line. The line of `sasl.password` is never continued.
fn join_lines(file_name: &str, text: &str) -> Result<Vec<JoinedLine>, Error> {
    let mut joined_lines = Vec::new();
    let mut physical_lines = (1..).zip(text.lines().map(str::trim));
    while let Some((number, mut physical_line)) = physical_lines.next() {
        if physical_line.is_empty() || physical_line.starts_with(['#', '!']) {
            continue;
        }
        if joined_lines.len() == MAX_SETTINGS {
            let message = format_args!("the file exceeds the limit of {MAX_SETTINGS} settings");
            return Err(Error::at_line(file_name, number, message));
        }

        // Only librdkafka has this property, and in kcat's files a password may end with a
        // backslash.
        let may_continue = split_like_java(physical_line).name != "sasl.password";
        let mut text = String::from(physical_line);
        while may_continue && ends_with_unescaped_backslash(physical_line) {
            text.pop();
            physical_line = physical_lines.next().map_or("", |(_, next_line)| next_line);
            text.push_str(physical_line);
        }
        joined_lines.push(JoinedLine { number, text });
    }
    Ok(joined_lines)
}

fn ends_with_unescaped_backslash(line: &str) -> bool {
    let trailing_backslashes = line.len() - line.trim_end_matches('\\').len();
    trailing_backslashes % 2 == 1
}

/// Returns the name and value of a line, or `None` if the line is not a setting.
///
/// Java accepts any line as a setting. Here, a line without `=` or `:` needs a name that looks like
/// a Kafka property, because names appear in messages and the line may be part of a secret. So
/// `acks 1` is a setting, and `secret x=1` is not.
fn split_setting(line: &str) -> Option<(&str, &str)> {
    let SplitLine { name, value, has_separator } = split_like_java(line);
    if !name.is_empty() && (has_separator || looks_like_kafka_property(name, value)) {
        Some((name, value))
    } else {
        None
    }
}

/// Returns whether the first word of a line without `=` or `:` is probably a property name. A word
/// without a value must be in lower case and have dots, like `client.id`.
fn looks_like_kafka_property(name: &str, value: &str) -> bool {
    if !name.chars().all(|c| c.is_ascii_alphanumeric() || "._-[]%".contains(c)) {
        return false;
    }

    let is_dotted_name = name.contains('.') && name.starts_with(|c: char| c.is_ascii_lowercase());
    if value.is_empty() {
        is_dotted_name && !name.contains(char::is_uppercase)
    } else {
        is_dotted_name || ["acks", "retries"].contains(&name) || name.contains("partition")
    }
}

/// Splits a line at the first `=`, `:` or white space that is not escaped.
fn split_like_java(line: &str) -> SplitLine<'_> {
    let mut is_escaped = false;
    let name_end = line.find(|c: char| {
        let ends_name = !is_escaped && (c.is_whitespace() || c == '=' || c == ':');
        is_escaped = !is_escaped && c == '\\';
        ends_name
    });
    let (name, rest) = line.split_at(name_end.unwrap_or(line.len()));

    let after_separator = rest.trim().strip_prefix(['=', ':']);
    let value = after_separator.unwrap_or(rest).trim();
    SplitLine { name, value, has_separator: after_separator.is_some() }
}

/// Removes all backslashes directly before a `:` or `=`, and keeps the others.
fn unescape_like_kcat(escaped_text: &str) -> String {
    let mut text = String::with_capacity(escaped_text.len());
    for c in escaped_text.chars() {
        if c == ':' || c == '=' {
            text.truncate(text.trim_end_matches('\\').len());
        }
        text.push(c);
    }
    text
}

/// Resolves Java's backslash escapes. An invalid `\u` escape becomes U+FFFD.
fn unescape(escaped_text: &str) -> String {
    const REPLACEMENT_CHARACTER: u16 = 0xfffd;

    let mut text = String::with_capacity(escaped_text.len());
    let mut chars = escaped_text.chars();
    // Each `\uXXXX` is one UTF-16 code unit, and a character may need two. So consecutive units are
    // collected and decoded together.
    let mut pending_units = Vec::new();
    while let Some(c) = chars.next() {
        let escaped_char = if c == '\\' { chars.next() } else { None };
        if escaped_char == Some('u') {
            let digits: String = chars.by_ref().take(4).collect();
            pending_units.push(u16::from_str_radix(&digits, 16).unwrap_or(REPLACEMENT_CHARACTER));
            continue;
        }

        text.push_str(&String::from_utf16_lossy(&pending_units));
        pending_units.clear();
        text.push(match escaped_char {
            Some('t') => '\t',
            Some('n') => '\n',
            Some('r') => '\r',
            Some('f') => '\u{c}',
            Some(other) => other,
            None => c,
        });
    }
    text + &String::from_utf16_lossy(&pending_units)
}
