//! The lines of a properties file, in Java's dialect and in kcat's.

use copartition_message::{Error, MAX_SETTINGS};

/// A line that is no comment, with the lines that continue it.
pub struct LogicalLine {
    /// The number of its first line, from 1.
    pub number: u64,
    /// Its name and its value; `None` if it is no setting, such as a part of a password.
    pub name_and_value: Option<(String, String)>,
}

/// Parses the text of the file `name`. In a file for Java, `\` is an escape character; in one for kcat it
/// is a normal character.
pub fn parse_lines(name: &str, text: &str) -> Result<Vec<LogicalLine>, Error> {
    let lines = logical_lines(name, text)?;
    let is_java = lines.iter().filter_map(|(_, line)| split(line)).any(is_for_java);
    let read = |text: &str| if is_java { unescaped(text) } else { text.into() };
    let line = |(number, line): &(u64, String)| LogicalLine {
        number: *number,
        name_and_value: split(line).map(|(name, value)| (read(name), read(value))),
    };
    Ok(lines.iter().map(line).collect())
}

/// Parses a file in which `\` always is an escape character.
pub(crate) fn parse_java(name: &str, text: &str) -> Result<Vec<(String, String)>, Error> {
    let lines = logical_lines(name, text)?;
    let pairs = lines.iter().map(|(_, line)| split_java(line));
    Ok(pairs.map(|(name, value, _)| (unescaped(name), unescaped(value))).collect())
}

/// Whether a file with this setting is for Java.
fn is_for_java((name, value): (&str, &str)) -> bool {
    let names = [
        "default.api.timeout.ms",
        "sasl.jaas.config",
        "ssl.enabled.protocols",
        "ssl.keystore.certificate.chain",
        "ssl.keystore.key",
        "ssl.keystore.type",
        "ssl.protocol",
    ];
    let starts = ["config.providers", "sasl.login.", "ssl.truststore."];
    let ends = ["serializer", ".class", ".classes", ".reporters"];
    // Java writes a `\` before each of these signs. A secret may have both by chance.
    let is_secret = ["pass", "secret", "user.info"].iter().any(|word| name.contains(word));
    names.contains(&name)
        || starts.iter().any(|start| name.starts_with(start))
        || ends.iter().any(|end| name.ends_with(end))
        || !is_secret && (value.contains("\\:") || value.contains("\\="))
}

/// Returns the lines that are not empty, with their numbers. Lines that end with `\` are joined.
fn logical_lines(name: &str, text: &str) -> Result<Vec<(u64, String)>, Error> {
    let mut lines = Vec::new();
    let mut numbered = (1..).zip(text.lines().map(str::trim));
    while let Some((number, mut part)) = numbered.next() {
        if part.is_empty() || part.starts_with(['#', '!']) {
            continue;
        }
        if lines.len() == MAX_SETTINGS {
            let why = format_args!("file must have at most {MAX_SETTINGS} settings, got more");
            return Err(Error::at_line(name, number, why));
        }
        let mut line = String::from(part);
        // Only librdkafka has this name, and in kcat's files a password may end with a backslash.
        let may_continue = split_java(part).0 != "sasl.password";
        while may_continue && (part.len() - part.trim_end_matches('\\').len()) % 2 == 1 {
            line.pop();
            part = numbered.next().map_or("", |(_, next)| next);
            line.push_str(part);
        }
        lines.push((number, line));
    }
    Ok(lines)
}

/// Java takes any line for a setting. Without `=` or `:`, only one with a name like Kafka's is one
/// here, since names are shown and the line may be a part of a secret.
fn split(line: &str) -> Option<(&str, &str)> {
    let (name, value, has_sign) = split_java(line);
    let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "._-[]%".contains(c));
    let has_dots = name.contains('.') && name.starts_with(|c: char| c.is_ascii_lowercase());
    let is_name = is_plain
        && match value {
            "" => has_dots && !name.contains(char::is_uppercase),
            _ => has_dots || ["acks", "retries"].contains(&name) || name.contains("partition"),
        };
    (!name.is_empty() && (has_sign || is_name)).then_some((name, value))
}

/// Returns the name, the value, and whether `=` or `:` is between them and not only white space.
fn split_java(line: &str) -> (&str, &str, bool) {
    let mut is_escaped = false;
    let end = line.find(|c: char| {
        let ends = !is_escaped && (c.is_whitespace() || c == '=' || c == ':');
        is_escaped = !is_escaped && c == '\\';
        ends
    });
    let (name, rest) = line.split_at(end.unwrap_or(line.len()));
    let value = rest.trim().strip_prefix(['=', ':']);
    (name, value.unwrap_or(rest).trim(), value.is_some())
}

/// Resolves the escapes of Java's files.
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
