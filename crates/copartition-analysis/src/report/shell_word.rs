//! Quotes the words of a printed command.

use crate::visible::is_hidden;

/// Quotes a word for a POSIX shell, where it needs to be.
///
/// ```
/// use copartition_analysis::report::quoted;
///
/// assert_eq!(quoted("orders.csv"), "orders.csv");
/// assert_eq!(quoted("my file.csv"), "'my file.csv'");
/// assert_eq!(quoted("a\x1b.csv"), r"$'a\033.csv'");
/// ```
pub fn quoted(word: &str) -> String {
    match shlex::try_quote(word) {
        // shlex leaves control characters as they are, and a terminal would execute them.
        Ok(quoted) if !word.contains(is_hidden) => quoted.into(),
        _ => format!("$'{}'", word.chars().map(escaped).collect::<String>()),
    }
}

fn escaped(character: char) -> String {
    let text = character.to_string();
    match is_hidden(character) || matches!(character, '\'' | '\\' | '!') {
        true => text.bytes().map(|byte| format!("\\{byte:03o}")).collect(),
        false => text,
    }
}
