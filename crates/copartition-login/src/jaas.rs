//! Parses the value of the Java client's `sasl.jaas.config` property.
//!
//! The value names a login module class, a control flag and the module's options:
//!
//! ```text
//! org.apache.kafka.common.security.plain.PlainLoginModule required username="u" password="p";
//! ```

use std::collections::HashSet;
use std::iter::Peekable;
use std::str::Chars;

/// The control flags of JAAS, one of which must follow the class name.
const CONTROL_FLAGS: [&str; 4] = ["required", "requisite", "sufficient", "optional"];

/// One login module of a JAAS configuration.
#[derive(Default)]
pub(crate) struct LoginModule {
    /// The Java class, with its package.
    pub(crate) class: String,
    /// The name and value of each option. No name occurs twice.
    pub(crate) options: Vec<(String, String)>,
}

impl LoginModule {
    /// Returns the value of the option `name`.
    pub(crate) fn option(&self, name: &str) -> Option<&str> {
        let (_, value) = self.options.iter().find(|(option_name, _)| option_name == name)?;
        Some(value)
    }
}

/// Parses the login module of a JAAS configuration. Returns `None` if the syntax is invalid, or if
/// there are several modules, which Kafka rejects too.
pub(crate) fn parse_login_module(jaas_config: &str) -> Option<LoginModule> {
    let mut tokens = tokenize(jaas_config)?.into_iter();
    let class = tokens.next()?;
    let control_flag = tokens.next()?.to_ascii_lowercase();
    if !CONTROL_FLAGS.contains(&control_flag.as_str()) {
        return None;
    }

    let mut options = Vec::new();
    loop {
        let name = tokens.next()?;
        if name == ";" {
            if tokens.next().is_some() {
                return None;
            }
            keep_last_of_each_name(&mut options);
            return Some(LoginModule { class, options });
        }
        if tokens.next()? != "=" {
            return None;
        }
        options.push((name, tokens.next()?));
    }
}

/// Removes each option that a later option of the same name overrides, as Java does.
fn keep_last_of_each_name(options: &mut Vec<(String, String)>) {
    let mut seen_names = HashSet::new();
    options.reverse();
    options.retain(|(name, _)| seen_names.insert(name.clone()));
    options.reverse();
}

/// Splits a JAAS configuration into tokens, and skips comments. Outside quotes, `=` and `;` are
/// tokens of their own. Returns `None` if a quoted string does not end.
fn tokenize(jaas_config: &str) -> Option<Vec<String>> {
    let mut tokens = Vec::new();
    let mut chars = jaas_config.chars().peekable();
    while let Some(first) = chars.next() {
        match first {
            _ if first.is_whitespace() => {}
            '/' if chars.next_if_eq(&'*').is_some() => skip_block_comment(&mut chars),
            // As in Kafka's `JaasConfig`, even one slash starts a comment.
            '/' => skip_line_comment(&mut chars),
            '=' | ';' => tokens.push(first.to_string()),
            '"' | '\'' => tokens.push(read_quoted_string(first, &mut chars)?),
            _ => tokens.push(read_bare_word(first, &mut chars)),
        }
    }
    Some(tokens)
}

/// Skips a comment up to the end of its line.
fn skip_line_comment(chars: &mut Peekable<Chars<'_>>) {
    while chars.next_if(|c| !['\n', '\r'].contains(c)).is_some() {}
}

/// Skips the rest of a `/*` comment, which ends after `*/` or with the text.
fn skip_block_comment(chars: &mut Peekable<Chars<'_>>) {
    while let Some(c) = chars.next() {
        if c == '*' && chars.next_if_eq(&'/').is_some() {
            return;
        }
    }
}

/// Reads the rest of a string that started with `quote`, and resolves its backslash escapes.
/// Returns `None` if there is no closing quote.
fn read_quoted_string(quote: char, chars: &mut Peekable<Chars<'_>>) -> Option<String> {
    let mut string = String::new();
    loop {
        match chars.next()? {
            c if c == quote => return Some(string),
            '\\' => string.push(match chars.next()? {
                'n' => '\n',
                't' => '\t',
                'r' => '\r',
                other => other,
            }),
            other => string.push(other),
        }
    }
}

/// Reads an unquoted word that starts with `first`.
fn read_bare_word(first: char, chars: &mut Peekable<Chars<'_>>) -> String {
    let is_delimiter = |c: &char| matches!(c, '=' | ';' | '/' | '"' | '\'') || c.is_whitespace();
    let mut word = first.to_string();
    while let Some(c) = chars.next_if(|c| !is_delimiter(c)) {
        word.push(c);
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_option(jaas_config: &str, value: &str) {
        let module = parse_login_module(jaas_config).unwrap_or_default();
        assert_eq!(module.class, "M", "{jaas_config:?}");
        assert_eq!(module.options, [("a".into(), value.into())], "{jaas_config:?}");
    }

    /// The expected values are those of `JaasContext.loadClientContext` in kafka-clients 4.4.0.
    #[test]
    fn comments_are_read_as_in_kafka() {
        for jaas_config in [
            "M/* c */required/* c */a/* c */=/* c */b/* c */;",
            "M required// c\na=b// c\n;",
            "M required // c\ra=b;",
            "M required / c\na=b;",
            "M required a=b/ c\n;",
            "M required a=b/**/;",
            "M required a=b;/* c",
            "M required a=b; / it's",
            "M required\"a\"=b;",
        ] {
            assert_option(jaas_config, "b");
        }
        assert_option("M required a=\"b/*c*/d//e\";", "b/*c*/d//e");
    }

    #[test]
    fn unquoted_slashes_and_further_modules_are_refused_as_in_kafka() {
        for value in ["b/c", "/b/c", "https://h/p", "b/*c", "b'c", "b; N required a=c"] {
            assert!(parse_login_module(&format!("M required a={value};")).is_none(), "{value}");
        }
    }
}
