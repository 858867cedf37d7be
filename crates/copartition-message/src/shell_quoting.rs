//! Quotes the arguments of a suggested command, so that a user can paste it into a POSIX shell.

use crate::invisible::is_invisible;

/// Quotes an argument for a POSIX shell, unless it is safe without quotes.
///
/// An argument with invisible characters is written as `$'...'` with octal escapes.
///
/// ```
/// use copartition_message::shell_quote;
///
/// assert_eq!(shell_quote("orders.csv"), "orders.csv");
/// assert_eq!(shell_quote("my file.csv"), "'my file.csv'");
/// assert_eq!(shell_quote("a\x1b.csv"), r"$'a\033.csv'");
/// ```
pub fn shell_quote(argument: &str) -> String {
    match shlex::try_quote(argument) {
        // shlex does not escape control characters, and a terminal would execute them.
        Ok(quoted) if !argument.contains(is_invisible) => quoted.into(),
        _ => {
            let escaped: String = argument.chars().map(escape_for_dollar_quotes).collect();
            format!("$'{escaped}'")
        }
    }
}

/// Formats a flag with its quoted value. A value that starts with `-` is attached with `=`, because
/// it would otherwise be parsed as another flag.
///
/// ```
/// use copartition_message::shell_quote_option;
///
/// assert_eq!(shell_quote_option("--null-token", "no key"), "--null-token 'no key'");
/// assert_eq!(shell_quote_option("--null-token", "-1"), "--null-token=-1");
/// ```
pub fn shell_quote_option(flag: &str, value: &str) -> String {
    let separator = if looks_like_flag(value) { '=' } else { ' ' };
    format!("{flag}{separator}{}", shell_quote(value))
}

/// Quotes a file path. A path that starts with `-` gets the prefix `./`, so that it is not parsed
/// as a flag. The path `-` means standard input, and is left unchanged.
///
/// ```
/// use copartition_message::shell_quote_path;
///
/// assert_eq!(shell_quote_path("-old.csv"), "./-old.csv");
/// assert_eq!(shell_quote_path("-"), "-");
/// ```
pub fn shell_quote_path(path: &str) -> String {
    if looks_like_flag(path) { shell_quote(&format!("./{path}")) } else { shell_quote(path) }
}

fn looks_like_flag(argument: &str) -> bool {
    argument.starts_with('-') && argument != "-"
}

/// Returns a character as it must be written inside `$'...'`. An invisible character, a single
/// quote, a backslash and `!` become one octal escape per UTF-8 byte.
fn escape_for_dollar_quotes(character: char) -> String {
    let text = character.to_string();
    if is_invisible(character) || matches!(character, '\'' | '\\' | '!') {
        text.bytes().map(|byte| format!("\\{byte:03o}")).collect()
    } else {
        text
    }
}
