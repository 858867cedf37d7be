//! Quotes the words of a printed command.

use crate::invisible::is_invisible;

/// Quotes a word for a POSIX shell, where it needs to be.
///
/// ```
/// use copartition_message::shell_quote;
///
/// assert_eq!(shell_quote("orders.csv"), "orders.csv");
/// assert_eq!(shell_quote("my file.csv"), "'my file.csv'");
/// assert_eq!(shell_quote("a\x1b.csv"), r"$'a\033.csv'");
/// ```
pub fn shell_quote(word: &str) -> String {
    match shlex::try_quote(word) {
        // shlex leaves control characters as they are, and a terminal would execute them.
        Ok(quoted) if !word.contains(is_invisible) => quoted.into(),
        _ => format!("$'{}'", word.chars().map(escaped).collect::<String>()),
    }
}

/// Writes an option with its value. A value that starts with `-` would be read as another option.
///
/// ```
/// use copartition_message::shell_quote_option;
///
/// assert_eq!(shell_quote_option("--null-token", "no key"), "--null-token 'no key'");
/// assert_eq!(shell_quote_option("--null-token", "-1"), "--null-token=-1");
/// ```
pub fn shell_quote_option(flag: &str, value: &str) -> String {
    format!("{flag}{}{}", if looks_like_option(value) { '=' } else { ' ' }, shell_quote(value))
}

/// Quotes the name of a file, so that it is not read as an option. `-` stays stdin.
///
/// ```
/// use copartition_message::shell_quote_path;
///
/// assert_eq!(shell_quote_path("-old.csv"), "./-old.csv");
/// assert_eq!(shell_quote_path("-"), "-");
/// ```
pub fn shell_quote_path(path: &str) -> String {
    if looks_like_option(path) { shell_quote(&format!("./{path}")) } else { shell_quote(path) }
}

fn looks_like_option(word: &str) -> bool {
    word.starts_with('-') && word != "-"
}

fn escaped(character: char) -> String {
    let text = character.to_string();
    match is_invisible(character) || matches!(character, '\'' | '\\' | '!') {
        true => text.bytes().map(|byte| format!("\\{byte:03o}")).collect(),
        false => text,
    }
}
